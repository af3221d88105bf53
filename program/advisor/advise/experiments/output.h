// SPDX-License-Identifier: GPL-3.0-or-later
//
// The test for wrong output, which judges fixes, job recovery and tuned values alike.
#ifndef RECOUP_ADVISOR_ADVISE_EXPERIMENTS_OUTPUT_H
#define RECOUP_ADVISOR_ADVISE_EXPERIMENTS_OUTPUT_H

#include "advisor/advise/experiments/harm.h"

struct advise_output_test {
    struct advise_variant baseline, candidate;
    unsigned types; // of failure
    // By type, or NULL. With them, the test is only a screening: a type passes once this many
    // blocks of runs show no rise.
    const uint32_t *screening_blocks;
};

struct advise_output_harm {
    enum scenario_failure_type type;  // SCENARIO_FAILURE_COUNT: there is no harm
    double share_before, share_after; // of all failures of that type, that give wrong output
    uint32_t n_blocks;                // that have shown it
};

// Aims paired failures at the commits, and adds blocks of them until the harm is clear or unlikely.
// A result that is close to the limit gets up to 2,560 pairs. Returns the largest harm.
struct advise_output_harm advise_test_output(struct advise_job *job,
                                             const struct advise_output_test *test);

#endif
