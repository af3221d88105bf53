// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tests of a check. It compares several measures for each failure type, so their significance
// levels are corrected: all of them together raise a false alarm in at most 1% of checks.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_SIGNIFICANCE_H
#define RECOUP_CAMPAIGNS_REGRESSION_SIGNIFICANCE_H

#include "results/statistics/compare.h"

// One-sided levels of a single test. Zeroed levels select the uncorrected tests with which
// crash-only baselines were released: McNemar's statistic and the 95% interval.
struct campaign_levels {
    double outcomes;
    double costs;
};

// Returns the levels for the outcomes of n comparisons and for `n_costs` costs that changed.
struct campaign_levels campaign_levels_correct(const struct results_comparison *const *comparisons,
                                               uint32_t n, uint32_t n_costs);
// Whether significantly more pairs gained an outcome than lost it.
bool campaign_levels_confirm_rise(const struct campaign_levels *levels,
                                  const struct results_shift *shift);
// Returns the lower confidence limit of a change in a cost; NAN with fewer than two pairs.
double campaign_levels_lower_limit(const struct campaign_levels *levels,
                                   const struct results_difference *cost);
// Whether an unconfirmed rise in bad outcomes is more than the few runs that any change in timing
// moves into the window of a known issue.
bool campaign_rise_is_suspect(const struct results_shift *shift);

#endif
