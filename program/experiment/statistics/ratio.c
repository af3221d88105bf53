// SPDX-License-Identifier: GPL-3.0-or-later
//
// Fieller's interval (JRSS B 16, 1954) has each ratio r for which the mean of candidate - r *
// baseline does not differ from zero. Dividing the interval of the difference by the baseline's
// mean would ignore the error of that mean, which dominates for a large change.
#include "experiment/statistics/ratio.h"

#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "util/allocate.h"

// The residual is candidate - ratio * baseline, whose mean is zero. In its terms, nothing cancels
// if the two sets of runs are nearly equal.
struct ratio_estimate {
    double ratio, baseline_mean;
    struct stats_mean_error residual;
    double baseline_variance, covariance; // of the means of the baseline and the residual
    double skewness;                      // of the residual's mean
};

static struct stats_change_percent without_interval(double ratio)
{
    return (struct stats_change_percent){100 * (ratio - 1), {STATS_UNKNOWN, STATS_UNKNOWN}};
}

// Solves a d^2 + 2 b d - c = 0 for the distance d from the estimated ratio.
static struct stats_change_percent solve(const struct ratio_estimate *e)
{
    struct stats_change_percent change = without_interval(e->ratio);
    if (e->residual.variance <= 0) {
        change.interval = (struct stats_interval){change.value, change.value};
        return change;
    }
    double t = gsl_cdf_tdist_Qinv((1 - STATS_CONFIDENCE) / 2, e->residual.freedom);
    double a = e->baseline_mean * e->baseline_mean - t * t * e->baseline_variance;
    double b = t * t * e->covariance;
    double c = t * t * e->residual.variance;
    change.interval = (struct stats_interval){-HUGE_VAL, HUGE_VAL};
    if (a > 0) {
        double root = sqrt(b * b + a * c);
        // If few pairs differ, a sample with small differences also has a small variance. The side
        // of the long tail is extended by the first term of the Cornish-Fisher expansion.
        double z = gsl_cdf_ugaussian_Qinv((1 - STATS_CONFIDENCE) / 2);
        double shift = e->skewness * (2 * z * z + 1) / 6 * sqrt(e->residual.variance);
        change.interval.low =
            change.value + 100 * ((-b - root) / a + fmin(shift, 0) / e->baseline_mean);
        change.interval.high =
            change.value + 100 * ((-b + root) / a + fmax(shift, 0) / e->baseline_mean);
    }
    change.interval.low = e->ratio >= 0 ? fmax(change.interval.low, -100) : change.interval.low;
    return change;
}

struct stats_change_percent stats_change_of_pairs(const int64_t *baseline, const int64_t *candidate,
                                                  const uint32_t *positions, size_t n)
{
    double sums[2] = {0, 0};
    for (size_t i = 0; i < n; i++) {
        sums[0] += (double)baseline[i];
        sums[1] += (double)candidate[i];
    }
    if (sums[0] <= 0 || n < 2) {
        return without_interval(sums[0] > 0 ? sums[1] / sums[0] : STATS_UNKNOWN);
    }
    struct ratio_estimate e = {.ratio = sums[1] / sums[0], .baseline_mean = sums[0] / (double)n};
    double *bases = util_calloc(3 * n, sizeof(*bases));
    double *residuals = bases + n;
    double *totals = residuals + n;
    for (size_t i = 0; i < n; i++) {
        bases[i] = (double)baseline[i];
        residuals[i] = (double)candidate[i] - e.ratio * bases[i];
        totals[i] = bases[i] + residuals[i];
    }
    e.residual = stats_difference_error(residuals, positions, n);
    if (e.residual.variance > 0) {
        e.skewness = gsl_stats_skew(residuals, 1, n) / sqrt((double)n);
        e.baseline_variance = stats_difference_error(bases, positions, n).variance;
        e.covariance = (stats_difference_error(totals, positions, n).variance -
                        e.baseline_variance - e.residual.variance) /
                       2;
    }
    free(bases);
    return solve(&e);
}

struct stats_change_percent stats_change_of_samples(const struct stats_sample *baseline,
                                                    const struct stats_sample *candidate)
{
    struct stats_moments before;
    struct stats_moments after;
    stats_sample_moments(baseline, &before);
    stats_sample_moments(candidate, &after);
    if (!(before.mean > 0) || baseline->n < 2 || candidate->n < 2) {
        return without_interval(before.mean > 0 ? after.mean / before.mean : STATS_UNKNOWN);
    }
    struct ratio_estimate e = {.ratio = after.mean / before.mean,
                               .baseline_mean = before.mean,
                               .baseline_variance = before.sd * before.sd / (double)baseline->n};
    double scaled = e.ratio * e.ratio * e.baseline_variance;
    double own = after.sd * after.sd / (double)candidate->n;
    e.covariance = -e.ratio * e.baseline_variance;
    e.residual.variance = scaled + own;
    // Welch's degrees of freedom.
    e.residual.freedom =
        e.residual.variance * e.residual.variance /
        (scaled * scaled / (double)(baseline->n - 1) + own * own / (double)(candidate->n - 1));
    return solve(&e);
}

struct stats_change_text stats_change_range(struct stats_change_percent change)
{
    struct stats_change_text range;
    bool has_interval = !isnan(change.interval.low);
    // Adding zero turns a negative zero into a positive one.
    double low = round(has_interval ? change.interval.low : change.value) + 0.0;
    double high = round(has_interval ? change.interval.high : change.value) + 0.0;
    if (isinf(high)) {
        (void)snprintf(range.text, sizeof(range.text), "too few runs");
    } else if (low < high) {
        (void)snprintf(range.text, sizeof(range.text), "%s%.0f to %s%.0f%%", low > 0 ? "+" : "",
                       low, high > 0 && low <= 0 ? "+" : "", high);
    } else {
        (void)snprintf(range.text, sizeof(range.text), "%s%.0f%%", low > 0 ? "+" : "", low);
    }
    return range;
}
