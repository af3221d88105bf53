// SPDX-License-Identifier: GPL-3.0-or-later
//
// The summary of a set of runs and the comparison of two sets, shared by all commands.
#ifndef RECOUP_RESULTS_STATISTICS_COMPARE_H
#define RECOUP_RESULTS_STATISTICS_COMPARE_H

#include "results/run/observation.h"
#include "results/statistics/ratio.h"

// A difference is clear if it is at least this share of the baseline's mean and its 95% confidence
// interval excludes zero.
#define RESULTS_CLEAR_SHARE 0.05

// Describes the distribution of a sample.
void results_sample_spread(const struct results_sample *sample, struct results_spread *spread);
// Describes means, which are no integers. Skips NAN, and reorders both arrays. `positions` is as in
// struct results_sample. The mean of no values is 0.
struct results_spread results_spread_of_means(double *means, uint32_t *positions, size_t n);
// Describes one cost in those of n runs that have it and that `filter` selects.
struct results_spread results_summarize_cost(const struct results_observation *runs, size_t n,
                                             enum results_cost cost, unsigned filter);
// Counts the outcomes of n runs.
struct results_outcomes results_summarize_outcomes(const struct results_observation *runs,
                                                   size_t n);
// Summarizes n runs. `deadline_ns` may be 0.
void results_summarize_runs(const struct results_observation *runs, size_t n, int64_t deadline_ns,
                            struct results_summary *summary);
// The same for records, without a deadline. NULL entries are skipped.
void results_summarize(const struct results_record *const *records, size_t n,
                       struct results_summary *summary);

struct results_many;
struct results_many_summary;
// Summarizes the runs of `recoup run --runs`, including their causes of lost work and findings.
void results_many_summarize(const struct results_many *many, struct results_many_summary *summary);

// Candidate minus baseline: a negative mean is an improvement.
struct results_difference {
    size_t n; // pairs of values; the means are NAN without any
    double baseline_mean;
    double mean, sd;
    struct results_interval interval; // 95%; NAN with fewer than two pairs
    struct results_change_percent percent;
    bool any;   // at least one pair differs
    bool clear; // see RESULTS_CLEAR_SHARE
};

// Returns whether a difference with this 95% interval is clear.
bool results_is_clear(double difference, struct results_interval interval, double baseline_mean);
// Compares n pairs of values. baseline[i] and candidate[i] come from runs with the same seed.
// `positions` is as in struct results_sample.
void results_difference_of(const int64_t *baseline, const int64_t *candidate,
                           const uint32_t *positions, size_t n, enum results_method method,
                           struct results_difference *difference);
// Compares two independent samples with Welch's interval. `sd` is NAN.
void results_difference_of_samples(const int64_t *baseline, size_t n_baseline,
                                   const int64_t *candidate, size_t n_candidate,
                                   struct results_difference *difference);

// The change in the runs whose outcome is at least as severe as a given one.
struct results_shift {
    uint32_t before, after;          // such runs of the baseline and of the candidate
    uint32_t n_before, n_after;      // all their runs that were compared
    uint32_t added, removed;         // pairs in which only the candidate, or the baseline, has one
    struct results_difference share; // in [-1, 1]
};

struct results_comparison {
    uint32_t pairs; // seeds for which both runs exist, or the size of the smaller set
    bool is_paired; // false: the sets share no seed, and `added` and `removed` are net counts
    struct results_shift bad;   // failed, hung or wrong output
    struct results_shift hung;  // hung or wrong output, which raise no alarm on a cluster
    struct results_shift wrong; // wrong output
    struct results_shift any_wrong; // that, or what a failed run has left
    struct results_difference costs[RESULTS_COST_COUNT];
};

// The parts of a comparison.
#define RESULTS_COMPARE_COST(cost) (1U << (cost))
#define RESULTS_COMPARE_OUTCOMES (1U << RESULTS_COST_COUNT)
#define RESULTS_COMPARE_ALL (2 * RESULTS_COMPARE_OUTCOMES - 1)

// Compares two sets of runs. Runs with the same seed form a pair, and the others are skipped. Sets
// without any common seed are compared as independent samples, with Welch's interval.
void results_compare_runs(const struct results_observation *baseline, size_t n_baseline,
                          const struct results_observation *candidate, size_t n_candidate,
                          struct results_comparison *comparison);
// The same with this method for the intervals of paired costs, and only for a set of parts. The
// other parts are zero.
void results_compare_runs_with(const struct results_observation *baseline, size_t n_baseline,
                               const struct results_observation *candidate, size_t n_candidate,
                               enum results_method method, unsigned parts,
                               struct results_comparison *comparison);
// Describes the differences of one cost in those pairs of which `filter` selects both runs.
struct results_spread results_summarize_pairs(const struct results_observation *baseline,
                                              size_t n_baseline,
                                              const struct results_observation *candidate,
                                              size_t n_candidate, enum results_cost cost,
                                              unsigned filter);

struct results_cell { // the runs of one variant under one condition; borrowed
    const struct results_observation *runs;
    size_t n;
};

// Compares two variants over n jobs, whose runs have the same seeds in the same order. Each job
// counts in proportion to its duration, as its chance of a failure does. The counts of outcomes are
// not weighted, so that a bad outcome of a short job cannot be rounded away.
// `any_wrong` is zero if several jobs have runs.
void results_compare_jobs(const struct results_cell *baseline, const struct results_cell *candidate,
                          uint32_t n, struct results_comparison *comparison);

// A gain in time below this is not worth a change for a job of this duration, however clear it is.
double results_negligible_ns(double duration_ns);
// No command recommends a change that prolongs the run without a failure by more than this share.
#define RESULTS_SLOWDOWN_MAX 0.05
// The share by which the candidate prolongs the fault-free run; 0 if that is not known.
double results_slowdown(const struct results_comparison *comparison);

enum results_preference {
    RESULTS_CLEARLY_BETTER,
    RESULTS_NO_CLEAR_DIFFERENCE,
    RESULTS_CLEARLY_WORSE
};

// Tests one shift at a significance level of the caller's choice.
typedef enum results_preference results_shift_test(const struct results_shift *shift,
                                                   const void *context);
// Judges the outcomes with such a test. A candidate is worse if it has more wrong output or more
// bad outcomes, or if failures turn into hangs. It is never better if any wrong output was added on
// balance, however many failures it prevents.
enum results_preference results_judge_outcomes_by(const struct results_comparison *comparison,
                                                  results_shift_test *test, const void *context);

#endif
