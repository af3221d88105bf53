// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a loaded scenario as one self-contained text, optionally with one simplification. As in
// export.h, the text has only values that the simulation uses. It has no `version`, `name`, `about`
// or `expect`; the caller adds them.
#ifndef RECOUP_LOADER_SIMPLIFY_H
#define RECOUP_LOADER_SIMPLIFY_H

#include "loader/scenario.h"

enum scenario_edit {
    SCENARIO_EDIT_NONE,
    SCENARIO_EDIT_FAULT,   // removes a fault
    SCENARIO_EDIT_STAGE,   // removes a stage; its consumers read its first input instead
    SCENARIO_EDIT_DEFAULT, // removes a key or an input
    SCENARIO_EDIT_SIZE,    // lowers a number, or replaces a distribution with a constant
    SCENARIO_EDIT_COUNT
};

// Appends the scenario with the edit number `index` of a kind. Returns false if there is no such
// edit. An edited scenario may be invalid. `is_compact` puts each top-level key on one line.
bool scenario_simplify(const struct scenario *scenario, enum scenario_edit edit, uint32_t index,
                       bool is_compact, struct util_text *text);

#endif
