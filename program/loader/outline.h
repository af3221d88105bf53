// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises scenarios and sweeps by their top-level keys, without loading them.
#ifndef RECOUP_LOADER_OUTLINE_H
#define RECOUP_LOADER_OUTLINE_H

#include <stdbool.h>

enum scenario_file_kind { SCENARIO_FILE_OTHER, SCENARIO_FILE_SCENARIO, SCENARIO_FILE_SWEEP };

struct scenario_outline {
    enum scenario_file_kind kind;
    bool is_readable;
    bool has_about;
    char *base;     // the value of `base`, or NULL
    char *scenario; // the value of `scenario`, or NULL
};

// Reads the outline of a YAML or JSON file. A scenario with a syntax error or without `version` is
// still recognised, so that its error is reported. Exits if memory runs out, because a guess could
// make a command skip the file.
void scenario_outline_read(struct scenario_outline *outline, const char *path);
// Frees the outline's strings.
void scenario_outline_release(struct scenario_outline *outline);

#endif
