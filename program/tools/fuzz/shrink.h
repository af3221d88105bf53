// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reduces a scenario to a smaller one with the same failure and the same values from --set.
#ifndef RECOUP_TOOLS_FUZZ_SHRINK_H
#define RECOUP_TOOLS_FUZZ_SHRINK_H

#include "tools/fuzz/verdict.h"

#define FUZZ_FILE_LINES_MAX 40u

struct fuzz_shrunk {
    struct fuzz_failure failure; // with the message of the shrunk scenario
    enum model_outcome outcome;
    bool has_result;
    bool is_minimal; // no single edit keeps the failure; false: the work limit was reached
    uint32_t n_stages, n_faults;
};

// Appends the shrunk scenario, without `version`, `name` and `about`, to `body`. `is_isolated` runs
// each candidate in a child process, which is slower and gives the same result. Returns false if
// the self-contained form of `scenario` does not show the failure.
bool fuzz_shrink(const struct scenario *scenario, const struct fuzz_failure *failure,
                 bool is_isolated, struct sim_arena *arena, struct fuzz_shrunk *shrunk,
                 struct util_text *body);

#endif
