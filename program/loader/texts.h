// SPDX-License-Identifier: GPL-3.0-or-later
//
// The texts from which a scenario itself was read. Those of its configuration are in struct config.
#ifndef RECOUP_LOADER_TEXTS_H
#define RECOUP_LOADER_TEXTS_H

#include "loader/scenario.h"

// Returns the text of a valid scenario's file.
const char *scenario_own_text(const struct scenario *scenario);
// Returns the text of its base, or "" if it has none.
const char *scenario_base_text(const struct scenario *scenario);

#endif
