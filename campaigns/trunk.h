// SPDX-License-Identifier: GPL-3.0-or-later
//
// The way from a scenario to the record of its run. Scenarios that have the same seed and differ
// only in their failure (scenarios/loader/failure.h) share a trunk: the fault-free run, and the
// state that was saved before the first failure. Each has the result and the fingerprint of
// model_run_pair.
#ifndef RECOUP_CAMPAIGNS_TRUNK_H
#define RECOUP_CAMPAIGNS_TRUNK_H

#include "models/run.h"
#include "results/run/record.h"

// What a run with faults needs from its fault-free run. It is plain data.
struct campaign_twin {
    bool is_known;
    bool has_finished;
    int64_t makespan_ns; // or the time that it was given
    struct model_usual_io io;
};

enum campaign_trunk_use {
    CAMPAIGN_TRUNK_ONCE,     // by one scenario
    CAMPAIGN_TRUNK_SHARED,   // by several, whose first faults strike at the same time
    CAMPAIGN_TRUNK_BRANCHES, // by several whose faults differ only in time; the twin is known
    CAMPAIGN_TRUNK_ALONE     // by one scenario that needs no twin
};

struct campaign_trunk {
    // Set by the caller, who zeroes the rest. Only this trunk may use them until it is released.
    enum campaign_trunk_use use;
    enum model_invariants invariants;
    bool omits_fingerprints;
    const char *version;
    const struct model_config *with_faults; // of one of its scenarios that has some; may be NULL
    struct sim_arena *arena;
    struct model_prefix *prefix; // may be kept from seed to seed, which improves its estimate
    struct campaign_twin twin;   // may be that of an earlier trunk; otherwise it is simulated

    struct model_finding *findings; // of the twin
    uint32_t n_findings;
    uint32_t n_saved_faults; // of the scenarios that can use the saved state; 0: none is saved
};

// Simulates a scenario and replaces `record` by the bytes of its record. Returns the codes of
// model_run. A scenario without faults should come first, because its run then serves as the twin.
int campaign_trunk_record(struct campaign_trunk *trunk, const struct scenario *scenario,
                          struct results_text *record);
// Makes the next run start from the beginning, because its faults can precede the saved state.
void campaign_trunk_forget_state(struct campaign_trunk *trunk);
// The twin for a later trunk. It is unknown if it has findings, which each run must report.
struct campaign_twin campaign_trunk_twin(const struct campaign_trunk *trunk);
// Frees the findings of the twin.
void campaign_trunk_release(struct campaign_trunk *trunk);

// Tests a result against the expectations of run->scenario, and completes `run`, which borrows the
// result and the verdict. `faultless_ns` is as in model_run_pair. Returns 0 or SIM_ENOMEM.
int campaign_evaluate(struct results_run *run, const struct model_result *result,
                      int64_t faultless_ns, struct scenario_verdict *verdict);

#endif
