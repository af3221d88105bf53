// SPDX-License-Identifier: GPL-3.0-or-later
//
// The summary of a set of runs and the comparison of two sets, shared by all commands. Costs
// follow the weights of the runs. Counts of outcomes do not, so that no rare risk is rounded away.
#ifndef RECOUP_EXPERIMENT_STATISTICS_COMPARE_H
#define RECOUP_EXPERIMENT_STATISTICS_COMPARE_H

#include "experiment/run/observation.h"
#include "experiment/statistics/ratio.h"

// A difference is clear if it is at least this share of the baseline's mean and its 95% confidence
// interval excludes zero.
#define STATS_CLEAR_SHARE 0.05

// Describes the distribution of a sample.
void stats_sample_spread(const struct stats_sample *sample, struct run_spread *spread);
// Describes means, which are no integers. Skips NAN, and reorders both arrays. `positions` is as in
// struct stats_sample. The mean of no values is 0.
struct run_spread stats_spread_of_means(double *means, uint32_t *positions, size_t n);
// Describes one cost in those of n runs that have it and that `filter` selects.
struct run_spread stats_summarize_cost(const struct run_observation *runs, size_t n,
                                       enum run_cost cost, unsigned filter);
// Counts the outcomes of n runs.
struct run_outcomes stats_summarize_outcomes(const struct run_observation *runs, size_t n);
// The mean share of the starts that n weighted runs leave to their spared runs; otherwise 0.
double stats_spared_share(const struct run_observation *runs, size_t n);
// Summarizes n runs. `deadline_ns` may be 0.
void stats_summarize_runs(const struct run_observation *runs, size_t n, int64_t deadline_ns,
                          struct run_summary *summary);
// The same for records, without a deadline. NULL entries are skipped.
void stats_summarize(const struct run_record *const *records, size_t n,
                     struct run_summary *summary);

struct run_many;
struct run_many_summary;
// Summarizes the runs of `recoup run --runs`, including their causes of lost work and findings.
void stats_many_summarize(const struct run_many *many, struct run_many_summary *summary);

// Candidate minus baseline: a negative mean is an improvement.
struct stats_difference {
    size_t n; // pairs of values; the means are NAN without any
    double baseline_mean;
    double mean, sd;
    struct stats_interval interval; // 95%; NAN with fewer than two pairs
    struct stats_change_percent percent;
    bool any;   // at least one pair differs
    bool clear; // see STATS_CLEAR_SHARE
};

// Returns whether a difference with this 95% interval is clear.
bool stats_is_clear(double difference, struct stats_interval interval, double baseline_mean);
// Compares n pairs of values. baseline[i] and candidate[i] come from runs with the same seed.
// `positions` is as in struct stats_sample.
void stats_difference_of(const int64_t *baseline, const int64_t *candidate,
                         const uint32_t *positions, size_t n, enum stats_method method,
                         struct stats_difference *difference);
// Compares two independent samples with Welch's interval. `sd` is NAN.
void stats_difference_of_samples(const int64_t *baseline, size_t n_baseline,
                                 const int64_t *candidate, size_t n_candidate,
                                 struct stats_difference *difference);

// The change in the runs whose outcome is at least as severe as a given one.
struct stats_shift {
    uint32_t before, after;          // such runs of the baseline and of the candidate
    uint32_t n_before, n_after;      // all their runs that were compared
    uint32_t added, removed;         // pairs in which only the candidate, or the baseline, has one
    struct stats_difference share;   // in [-1, 1]
};

struct stats_comparison {
    uint32_t pairs; // seeds for which both runs exist, or the size of the smaller set
    bool is_paired; // false: the sets share no seed, and `added` and `removed` are net counts
    double spared_share;          // of the baseline of a single job, as by stats_spared_share
    struct stats_shift bad;       // failed, hung or wrong output
    struct stats_shift hung;      // hung or wrong output, which raise no alarm on a cluster
    struct stats_shift wrong;     // wrong output
    struct stats_shift any_wrong; // that, or what a failed run has left
    struct stats_difference costs[RUN_COST_COUNT];
};

// The parts of a comparison.
#define STATS_COMPARE_COST(cost) (1U << (cost))
#define STATS_COMPARE_OUTCOMES (1U << RUN_COST_COUNT)
#define STATS_COMPARE_ALL (2 * STATS_COMPARE_OUTCOMES - 1)

// Compares two sets of runs. Runs with the same seed form a pair, and the others are skipped. Sets
// without any common seed are compared as independent samples, with Welch's interval.
void stats_compare_runs(const struct run_observation *baseline, size_t n_baseline,
                        const struct run_observation *candidate, size_t n_candidate,
                        struct stats_comparison *comparison);
// The same with this method for the intervals of paired costs, and only for a set of parts. The
// other parts are zero.
void stats_compare_runs_with(const struct run_observation *baseline, size_t n_baseline,
                             const struct run_observation *candidate, size_t n_candidate,
                             enum stats_method method, unsigned parts,
                             struct stats_comparison *comparison);
// Describes the differences of one cost in those pairs of which `filter` selects both runs.
struct run_spread stats_summarize_pairs(const struct run_observation *baseline, size_t n_baseline,
                                        const struct run_observation *candidate, size_t n_candidate,
                                        enum run_cost cost, unsigned filter);

struct stats_cell { // the runs of one variant under one condition; borrowed
    const struct run_observation *runs;
    size_t n;
};

// Compares two variants over n jobs, whose runs have the same seeds in the same order. Each job
// counts in proportion to its duration, as its chance of a failure does. The counts of outcomes are
// not weighted, so that a bad outcome of a short job cannot be rounded away.
// `any_wrong` is zero if several jobs have runs.
void stats_compare_jobs(const struct stats_cell *baseline, const struct stats_cell *candidate,
                        uint32_t n, struct stats_comparison *comparison);

// A gain in time below this is not worth a change for a job of this duration, however clear it is.
double stats_negligible_ns(double duration_ns, double spared_share);
// No command recommends a change that prolongs the run without a failure by more than this share.
#define STATS_SLOWDOWN_MAX 0.05
// Durations without a failure that differ by at most this share count as equal.
#define STATS_SAME_DURATION 0.01
// The share by which the candidate prolongs the fault-free run; 0 if that is not known.
double stats_slowdown(const struct stats_comparison *comparison);

enum stats_preference { STATS_CLEARLY_BETTER, STATS_NO_CLEAR_DIFFERENCE, STATS_CLEARLY_WORSE };

// Tests one shift at a significance level of the caller's choice.
typedef enum stats_preference stats_shift_test(const struct stats_shift *shift,
                                               const void *context);
// Judges the outcomes with such a test. A candidate is worse if it has more wrong output or more
// bad outcomes, or if failures turn into hangs. It is never better if any wrong output was added on
// balance, however many failures it prevents.
enum stats_preference stats_judge_outcomes_by(const struct stats_comparison *comparison,
                                              stats_shift_test *test, const void *context);

#endif
