// SPDX-License-Identifier: GPL-3.0-or-later
//
// The summary by metric of a check in which many single-seed baselines changed.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_DRIFT_H
#define RECOUP_CAMPAIGNS_REGRESSION_DRIFT_H

#include "campaigns/regression/baseline_check.h"
#include "campaigns/regression/check_report.h"

#define CAMPAIGN_DRIFT_BASELINES_MIN 5u // fewer are easy to read one by one

// How one scenario differs from its baseline.
struct campaign_drift {
    // By metric, the largest change of any seed: 0 within the tolerance, and infinite from 0.
    double percent[RESULTS_BASELINE_METRICS_MAX];
};

// Adds one seed. The first one that differs allocates `*drift`, which the caller frees.
void campaign_drift_add(struct campaign_drift **drift, const struct results_baseline_check *check);
// Appends the summary, or nothing if too few cases have a drift.
void campaign_drift_summary(struct campaign_check_report *const *cases, uint32_t count,
                            struct document *document);

#endif
