// SPDX-License-Identifier: GPL-3.0-or-later
//
// One fault-free run for several scenarios that have the same seed and differ only in their
// failure (scenarios/loader/failure.h). Each of them continues from the state that was saved before
// the first failure, and has the result and the fingerprint of model_run_pair.
#ifndef RECOUP_CAMPAIGNS_TRUNK_H
#define RECOUP_CAMPAIGNS_TRUNK_H

#include "models/run.h"

struct campaign_trunk {
    // Set by the caller, who zeroes the rest. Only this trunk may use them until it is released.
    enum model_invariants invariants;
    struct sim_arena *arena;
    struct model_prefix *prefix; // may be kept from seed to seed, which improves its estimate

    bool has_run;
    int64_t faultless_ns;     // as model_run_pair reports it
    struct model_result twin; // the duration and the findings of the fault-free run
    uint32_t n_saved_faults;  // of the scenarios that can use the saved state; 0: none is saved
};

// Simulates one of the scenarios and returns the codes of model_run. A scenario without faults
// should come first, because its run then serves as the fault-free run of the others.
int campaign_trunk_run(struct campaign_trunk *trunk, const struct model_config *config,
                       struct model_result *result);
// Forgets the fault-free run. The trunk can be used again afterwards.
void campaign_trunk_release(struct campaign_trunk *trunk);

#endif
