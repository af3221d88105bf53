// SPDX-License-Identifier: GPL-3.0-or-later
//
// The summary by metric of a check in which many single-seed baselines changed.
#ifndef RECOUP_COMMANDS_CHECK_DRIFT_H
#define RECOUP_COMMANDS_CHECK_DRIFT_H

#include "commands/check/baseline_check.h"
#include "commands/check/check_report.h"

#define CHECK_DRIFT_BASELINES_MIN 5u // fewer are easy to read one by one

// How one scenario differs from its baseline.
struct check_drift {
    // By metric, the largest change of any seed: 0 within the tolerance, and infinite from 0.
    double percent[CHECK_BASELINE_METRICS_MAX];
};

// Adds one seed. The first one that differs allocates `*drift`, which the caller frees.
void check_drift_add(struct check_drift **drift, const struct check_baseline_check *check);
// Appends the summary, or nothing if too few cases have a drift.
void check_drift_summary(struct check_report *const *cases, uint32_t count,
                         struct document *document);

#endif
