// SPDX-License-Identifier: GPL-3.0-or-later
//
// Relative changes: the ratio of two means, its confidence interval, and their text.
#ifndef RECOUP_EXPERIMENT_STATISTICS_RATIO_H
#define RECOUP_EXPERIMENT_STATISTICS_RATIO_H

#include "experiment/statistics/statistics.h"

struct stats_change_percent {   // of the candidate's mean from the baseline's
    double value;               // NAN unless the baseline's mean is positive
    // 95%. It is NAN with fewer than two runs, and has no upper end if the baseline's mean could be
    // zero. It never extends below -100% unless `value` does.
    struct stats_interval interval;
};

// Compares n pairs of values with Fieller's method. `positions` is as in struct stats_sample.
struct stats_change_percent stats_change_of_pairs(const int64_t *baseline, const int64_t *candidate,
                                                  const uint32_t *positions, size_t n);
// The same for two independent samples.
struct stats_change_percent stats_change_of_samples(const struct stats_sample *baseline,
                                                    const struct stats_sample *candidate);

struct stats_change_text {
    char text[64];
};

// Writes the interval, as in "-18 to -11%". If it is unknown or narrower than its digits, this is
// the value alone.
struct stats_change_text stats_change_range(struct stats_change_percent change);

#endif
