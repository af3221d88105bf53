// SPDX-License-Identifier: GPL-3.0-or-later
//
// The run of a scenario with its own seed and faults. A statistical baseline tests the plain
// expectations on it, and accepts each one that it missed when the baseline was recorded.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_OWN_RUN_H
#define RECOUP_CAMPAIGNS_REGRESSION_OWN_RUN_H

#include "campaigns/regression/check.h"

struct campaign_miss {
    char name[SCENARIO_EXPECTATION_NAME_SIZE]; // "lost-work at most 1 slot-h", "outcome"
};

struct campaign_own_run {
    enum model_outcome outcome;
    enum model_root_cause cause;
    bool rejects_output;          // which no baseline can accept
    struct campaign_miss *misses; // none without `expect`
    uint32_t n_misses, misses_capacity;
    struct results_text unmet;    // lines: why it misses its `expect`
    struct results_text warnings; // lines: what the run does not test
};

// Makes that run. `own` must be released.
void campaign_own_run_make(struct campaign_own_run *own, struct campaign_check_item *item);
// Frees the misses and the texts.
void campaign_own_run_release(struct campaign_own_run *own);
// Whether the run misses an expectation, and the baseline does not accept that.
bool campaign_own_run_has_new_miss(const struct campaign_own_run *own,
                                   const struct scenario_baseline *baseline);
// Appends a warning with the misses that a baseline accepts. NULL stands for a new baseline.
void campaign_own_run_warn(const struct campaign_own_run *own,
                           const struct scenario_baseline *baseline, struct results_text *text);

#endif
