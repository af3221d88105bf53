// SPDX-License-Identifier: GPL-3.0-or-later
//
// Loads a scenario with overrides and runs it once in this process. To run many seeds in parallel,
// use experiment/table.h.
#ifndef RECOUP_LOADER_RUN_ONCE_H
#define RECOUP_LOADER_RUN_ONCE_H

#include "loader/scenario.h"
#include "models/result.h"
#include "sim/arena.h"
#include "util/text.h"

struct scenario_run_once { // all pointers are borrowed
    const char *path;
    const struct util_text *text;        // the file's content, or NULL to read `path`
    struct scenario_overrides overrides; // values, faults and seed
    bool replace_faults;                 // inject only the faults of `overrides`
    struct sim_arena *arena;             // the memory of the runs, with its limit
};

// Makes the run and its fault-free run, without checking invariants. `result` must be zeroed, and
// released afterwards. `faultless_ns` may be NULL; see model_run_pair. On failure, appends messages
// to `errors` and returns false.
bool scenario_run_once(const struct scenario_run_once *request, struct model_result *result,
                       int64_t *faultless_ns, struct util_text *errors);

#endif
