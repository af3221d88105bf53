// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tests of a check. It compares several measures for each failure type, so their significance
// levels are corrected: all of them together raise a false alarm in at most 1% of checks.
#ifndef RECOUP_COMMANDS_CHECK_SIGNIFICANCE_H
#define RECOUP_COMMANDS_CHECK_SIGNIFICANCE_H

#include "experiment/statistics/compare.h"

// One-sided levels of a single test. Zeroed levels select the uncorrected tests with which
// crash-only baselines were released: McNemar's statistic and the 95% interval.
struct check_levels {
    double outcomes;
    double costs;
};

// Returns the levels for the outcomes of n comparisons and for `n_costs` costs that changed.
struct check_levels check_levels_correct(const struct stats_comparison *const *comparisons,
                                         uint32_t n, uint32_t n_costs);
// Whether significantly more pairs gained an outcome than lost it.
bool check_levels_confirm_rise(const struct check_levels *levels, const struct stats_shift *shift);
// Returns the lower confidence limit of a change in a cost; NAN with fewer than two pairs.
double check_levels_lower_limit(const struct check_levels *levels,
                                const struct stats_difference *cost);
// Whether an unconfirmed rise in bad outcomes is more than the few runs that any change in timing
// moves into the window of a known issue.
bool check_rise_is_suspect(const struct stats_shift *shift);

#endif
