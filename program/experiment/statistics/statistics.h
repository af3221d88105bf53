// SPDX-License-Identifier: GPL-3.0-or-later
//
// Statistics of the runs of a point: moments, Student's t interval, quantiles with intervals from
// order statistics, and paired differences between two points whose runs share their random
// numbers. All by GSL, from integers. validation/statistics.md says of each method what it
// assumes and when it misleads.
//
// What cannot be known is NAN (the sd of one run, an interval that one run would have); what is
// doubtful is a warning, a value that stands beside the number (experiment/statistics/warnings.h).
#ifndef RECOUP_EXPERIMENT_STATISTICS_STATISTICS_H
#define RECOUP_EXPERIMENT_STATISTICS_STATISTICS_H

#include <math.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "experiment/run/columns.h"

#define STATS_UNKNOWN ((double)NAN) // what the runs cannot tell
#define STATS_CONFIDENCE 0.95       // of every interval for which nothing else was asked

enum stats_method {     // for the degrees of freedom of an interval
    STATS_STUDENT,      // for means
    STATS_SATTERTHWAITE // for paired differences: fewer if a few values dominate
};

struct stats_atom { // a value of a weighted sample
    int64_t value;
    double share; // of the whole distribution
    size_t run;
};

// Observations of one metric. Doubles keep their distance from the smallest observation, so that
// small differences between huge values (10^18 ns) are not rounded away.
struct stats_sample {
    size_t n;
    int64_t base; // the smallest observation; 0 when n is 0
    int64_t min;  // the same
    int64_t max;
    double *above;  // observation less base, in the order given
    double *sorted; // the same, ascending
    // Of a stratified sample: model_crash_position of each observation, borrowed. Otherwise NULL.
    const uint32_t *positions;
    enum stats_method method;
    // Only if some observation has a weight: the distribution, ascending. `above` then has each
    // run's contribution to the mean, so the moments describe the error of that mean.
    struct stats_atom *atoms;
    size_t n_atoms;
};

// Copies n observations. To be released; n may be 0.
void stats_sample_init(struct stats_sample *sample, const int64_t *values, size_t n);
// The same for runs that can have weights. Skips those without any value, also in `positions`. That
// may be NULL, and becomes the sample's unless its first entry is 0.
void stats_sample_init_weighted(struct stats_sample *sample, const struct run_weighted *values,
                                uint32_t *positions, size_t n);
void stats_sample_release(struct stats_sample *sample); // accepts a zeroed one

struct stats_interval {
    double low;  // NAN: unknown; -INFINITY: the sample bounds it on the other side only
    double high; // NAN or INFINITY likewise
};

struct stats_moments {
    double mean;     // NAN when n is 0
    double sd;       // with n - 1; NAN when n < 2
    double skewness; // m3 / sd^3 as GSL's; NAN when n < 3, 0 when all values are equal
};

void stats_sample_moments(const struct stats_sample *sample, struct stats_moments *moments);

struct stats_mean_error {
    double variance; // of the mean
    double freedom;  // the degrees of freedom of that estimate
};

// Estimates the error of the mean of n >= 2 paired differences, with STATS_SATTERTHWAITE.
// `crash_positions` is as in struct stats_sample.
struct stats_mean_error stats_difference_error(const double *values,
                                               const uint32_t *crash_positions, size_t n);
// Half the width of Student's t interval of a mean: t(n - 1) sd / sqrt(n). n at least 2, confidence
// in (0, 1).
double stats_t_half_width(double sd, size_t n, double confidence);
// The same for n values of a stratified sample, with the model_crash_position of each. 0 if n is 1.
double stats_stratified_half_width(const double *observed, const uint32_t *crash_positions,
                                   size_t n, double confidence);
// Student's t interval of the mean: mean -+ t(n - 1) sd / sqrt(n). NAN when n < 2; of no width when
// all values are equal. confidence in (0, 1). For a stratified sample, the variance is estimated
// from the differences between runs with neighbouring crash times.
void stats_sample_mean_interval(const struct stats_sample *sample, double confidence,
                                struct stats_interval *interval);

// The quantile of a share in [0, 1], linear between order statistics (GSL's rule, type 7 of Hyndman
// and Fan). NAN when n is 0.
double stats_sample_quantile(const struct stats_sample *sample, double share);
// Interval of the quantile between two order statistics, exact for any continuous law and
// conservative for others: their ranks come from the binomial law, each side misses with
// probability (1 - confidence) / 2 at most. A side that the sample is too small to bound is
// infinite.
void stats_sample_quantile_interval(const struct stats_sample *sample, double share,
                                    double confidence, struct stats_interval *interval);
// The standard deviation, a quantile and its interval for a sample with `atoms`.
double stats_weighted_sd(const struct stats_sample *sample);
double stats_weighted_quantile(const struct stats_sample *sample, double share);
struct stats_interval stats_weighted_quantile_interval(const struct stats_sample *sample,
                                                       double share, double confidence);
// The fewest runs with which such an interval is bounded on both sides (72 for 0.95 at 95 %).
uint64_t stats_quantile_runs_needed(double share, double confidence);

// The sample of a - b, run by run, which is to be released. A difference that does not fit 64 bits
// is cut to the nearest that does.
void stats_differences_init(struct stats_sample *sample, const int64_t *a, const int64_t *b,
                            size_t n);

// Two points without common random numbers: the difference of their means and Welch's t interval of
// it. NAN when one of them has fewer than 2 runs.
void stats_difference_interval(const struct stats_sample *a, const struct stats_sample *b,
                               double confidence, double *difference,
                               struct stats_interval *interval);

#endif
