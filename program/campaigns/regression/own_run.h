// SPDX-License-Identifier: GPL-3.0-or-later
//
// The run of a scenario with its own seed and faults, on which a statistical check tests the plain
// expectations. No baseline accepts a miss.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_OWN_RUN_H
#define RECOUP_CAMPAIGNS_REGRESSION_OWN_RUN_H

#include "campaigns/regression/check.h"

struct campaign_own_run {
    enum model_outcome outcome;
    enum model_root_cause cause;
    bool rejects_output;          // it is wrong, and no file accepts that
    bool fails;                   // because of that, or because it misses a written `expect`
    struct results_text unmet;    // lines: why
    struct results_text warnings; // lines: what the run does not test
};

// Makes that run. `own` must be released.
void campaign_own_run_make(struct campaign_own_run *own, struct campaign_check_item *item);
// Frees the texts.
void campaign_own_run_release(struct campaign_own_run *own);

#endif
