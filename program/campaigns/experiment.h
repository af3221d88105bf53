// SPDX-License-Identifier: GPL-3.0-or-later
//
// The experiment behind the advice and statistical baselines: one variant of a job under several
// failures. All have the same seeds, whose failure times are spread evenly over the job, so any two
// cells can be compared run by run, also between variants.
#ifndef RECOUP_CAMPAIGNS_EXPERIMENT_H
#define RECOUP_CAMPAIGNS_EXPERIMENT_H

#include "campaigns/many.h"
#include "results/statistics/compare.h"

struct campaign_strike {
    enum scenario_failure_type type;
    int64_t share_nano; // its time, as a share of the fault-free duration
};

// The failures of one run.
struct campaign_sequence {
    uint64_t seed;
    struct campaign_strike *strikes;
    uint32_t n_strikes;
    int64_t faultless_ns; // the duration of its twin, which is then not simulated; 0: unknown
    bool repeats_trial;   // the first failure is exactly that of a trial's run with this seed
};

struct campaign_experiment { // everything is borrowed
    const char *path;        // of the job's scenario
    const struct scenario_overrides *overrides;
    const char *const *sets; // the variant, as overrides that follow those
    uint32_t n_sets;
    const struct scenario_failure *failures; // one for each cell
    uint32_t n_failures;
    uint32_t runs; // of each cell
    // Or NULL. They become the cases instead, with one run each. There must be one failure,
    // whose list has each of their types.
    const struct campaign_sequence *sequences;
    uint32_t n_sequences;
    bool checks_invariants;
};

// Loads the trials as the cases of `many`, with seeds that derive from the scenario's. Returns
// SCENARIO_OK, SCENARIO_ENOMEM, or SCENARIO_INVALID with the errors in `*invalid`, which belongs to
// `many`. `many` must be released in all cases.
int campaign_experiment_load(struct campaign_many *many,
                             const struct campaign_experiment *experiment,
                             struct scenario **invalid);
// Spares the simulation of the twins. `usual` are n earlier runs of the trials' configuration
// without a failure.
void campaign_experiment_reuse(struct campaign_many *many, const struct results_observation *usual,
                               size_t n);
// Writes the runs of a trial that have a result, at most many->n_seeds, and returns their number.
// The I/O of a trial without a failure is that of its fault-free runs.
uint32_t campaign_experiment_observe(const struct campaign_many *many, uint32_t trial,
                                     struct results_observation *runs);

#endif
