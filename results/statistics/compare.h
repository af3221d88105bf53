// SPDX-License-Identifier: GPL-3.0-or-later
//
// The summary of a set of runs and the comparison of two sets, shared by all commands.
// Functions that return bool return false when out of memory, unless stated otherwise.
#ifndef RECOUP_RESULTS_STATISTICS_COMPARE_H
#define RECOUP_RESULTS_STATISTICS_COMPARE_H

#include "results/run/cost.h"
#include "results/statistics/statistics.h"

// A difference is clear if it is at least this share of the baseline's mean and its 95% confidence
// interval excludes zero.
#define RESULTS_CLEAR_SHARE 0.05

// Describes the distribution of a sample.
void results_sample_spread(const struct results_sample *sample, struct results_spread *spread);
// Describes the distribution of n values; n may be 0. `positions` is as in struct results_sample.
bool results_spread_of(const int64_t *values, const uint32_t *positions, size_t n,
                       struct results_spread *spread);
// Summarizes n runs. NULL entries are skipped.
bool results_summarize(const struct results_record *const *records, size_t n,
                       struct results_summary *summary);

struct results_many;
struct results_many_summary;
// Summarizes the runs of `recoup run --runs`, including their causes of lost work and findings.
bool results_many_summarize(const struct results_many *many, struct results_many_summary *summary);

// Candidate minus baseline: a negative mean is an improvement.
struct results_difference {
    size_t n; // pairs of values; the means are NAN without any
    double baseline_mean;
    double mean, sd;
    struct results_interval interval; // 95%; NAN with fewer than two pairs
    bool any;                         // at least one pair differs
    bool clear;                       // see RESULTS_CLEAR_SHARE
};

// Returns whether a difference with this 95% interval is clear.
bool results_is_clear(double difference, struct results_interval interval, double baseline_mean);
// Compares n pairs of values. baseline[i] and candidate[i] come from runs with the same seed.
// `positions` is as in struct results_sample.
bool results_difference_of(const int64_t *baseline, const int64_t *candidate,
                           const uint32_t *positions, size_t n,
                           struct results_difference *difference);

struct results_comparison {
    uint32_t pairs;                // seeds for which both runs exist
    uint32_t rescued;              // pairs in which only the baseline has a bad outcome
    uint32_t broken;               // pairs in which only the candidate has a bad outcome
    struct results_difference bad; // of the share of bad outcomes, in [-1, 1]
    struct results_difference costs[RESULTS_COST_COUNT];
};

// Compares two sets of n runs with the same seeds. Pairs with a NULL entry are skipped.
bool results_compare(const struct results_record *const *baseline,
                     const struct results_record *const *candidate, size_t n,
                     struct results_comparison *comparison);

enum results_preference {
    RESULTS_CLEARLY_BETTER,
    RESULTS_NO_CLEAR_DIFFERENCE,
    RESULTS_CLEARLY_WORSE
};

// Judges the candidate. A clear difference in bad outcomes decides. Otherwise a clear difference in
// the cost decides, unless the bad outcomes point the other way.
enum results_preference results_prefer(const struct results_difference *bad,
                                       const struct results_difference *cost);

#endif
