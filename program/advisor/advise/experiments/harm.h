// SPDX-License-Identifier: GPL-3.0-or-later
//
// What counts as harm and as a gain when two trials are compared. Fixes are tested here, the
// rows of a sink in output.h, and the costs of tuned values in change.h.
#ifndef RECOUP_ADVISOR_ADVISE_EXPERIMENTS_HARM_H
#define RECOUP_ADVISOR_ADVISE_EXPERIMENTS_HARM_H

#include "advisor/advise/experiments/window.h"

#define ADVISE_BLOCKS_MAX 8u // of the runs of one test
// The added share of all failures that may end badly without an alarm.
#define ADVISE_SILENT_TOLERANCE 0.003

enum advise_harm {
    ADVISE_HARM_SLOWER,        // every run of some job takes over 5% longer
    ADVISE_HARM_WRONG_OUTPUT,  // some job writes wrong output more often
    ADVISE_HARM_FAILURES,      // clearly more runs fail, hang or write wrong output
    ADVISE_HARM_DELAY,         // the same, or else clearly more delay or lost work
    ADVISE_HARM_SECOND_COMMIT, // runs that had failed or hung now write wrong output
    ADVISE_HARM_ANY_BAD_RUN    // one more such run, even if chance could explain it
};

struct advise_test {
    struct advise_variant baseline, candidate;
    enum advise_harm harm; // WRONG_OUTPUT, FAILURES or DELAY
    bool needs_gain;       // DELAY: it is also a harm if the candidate gains nothing
    bool is_strict;        // FAILURES: tolerate 1% more of them instead of 5%
    unsigned types;        // of failure
    struct advise_window window;
};

// Returns the trials of a variant with the seeds of one block. The first has the usual seeds.
struct advise_trials advise_simulate_block(struct advise_job *job, struct advise_variant variant,
                                           uint32_t block, unsigned types);
// Adds blocks of paired runs until the harm is clear or ruled out, up to 320 runs. Returns the
// type with the largest harm, or SCENARIO_FAILURE_COUNT.
enum scenario_failure_type advise_test_harm(struct advise_job *job, const struct advise_test *test);

// Whether two trials show this harm, which is not one of wrong output.
bool advise_does_harm(struct advise_job *job, enum advise_harm harm,
                      const struct advise_trial *baseline, const struct advise_trial *candidate);
// The largest share by which the candidate prolongs the fault-free run of a job, or 0.
double advise_slowdown(struct advise_job *job, const struct advise_trial *baseline,
                       const struct advise_trial *candidate);

// Whether a change clearly reduces bad outcomes, effective delay or lost work without clearly
// increasing one that comes earlier in this list.
bool advise_is_worthwhile(const struct results_comparison *change);

#endif
