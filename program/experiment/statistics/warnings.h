// SPDX-License-Identifier: GPL-3.0-or-later
//
// What makes a number doubtful, as values that stand beside it: in table `summary`, in reports and
// in recommendations.
#ifndef RECOUP_EXPERIMENT_STATISTICS_WARNINGS_H
#define RECOUP_EXPERIMENT_STATISTICS_WARNINGS_H

#include <stdint.h>

#include "experiment/statistics/statistics.h"
#include "util/text.h"

// X(NAME, "name", "what it means and what to do")
#define STATS_WARNINGS(X)                                                                          \
    X(FEW_RUNS, "few-runs",                                                                        \
      "The confidence interval is based on fewer than 10 runs. Increase --runs "                   \
      "(`replications` in a sweep file).")                                                         \
    X(SKEWED, "skewed",                                                                            \
      "The results are skewed, so the confidence interval may be too narrow. Increase "            \
      "--runs (`replications` in a sweep file), or use the quantiles.")                            \
    X(HEAVY_TAIL, "heavy-tail",                                                                    \
      "Outliers dominate the mean, so its confidence interval is unreliable even with more "       \
      "runs. Use the quantiles.")                                                                  \
    X(CENSORED, "censored",                                                                        \
      "Some runs stopped at a time or event limit, so the true values are larger. Raise the "      \
      "limit.")                                                                                    \
    X(NO_FAILURE, "no-failure", "No JobManager failed, so these runs say nothing about recovery.") \
    X(FEW_FOR_P95, "few-for-p95",                                                                  \
      "A confidence interval for p95 needs at least 72 runs. Increase --runs "                     \
      "(`replications` in a sweep file).")                                                         \
    X(FEW_FOR_P99, "few-for-p99",                                                                  \
      "A confidence interval for p99 needs at least 368 runs. Increase --runs "                    \
      "(`replications` in a sweep file).")

enum stats_warning_id {
#define X(id, name, text) STATS_WARNING_ID_##id,
    STATS_WARNINGS(X)
#undef X
        STATS_WARNING_COUNT
};

enum stats_warning { // a set: one bit each
#define X(id, name, text) STATS_WARNING_##id = 1 << STATS_WARNING_ID_##id,
    STATS_WARNINGS(X)
#undef X
};

#define STATS_FEW_RUNS 10u  // below this the t interval rests on its normal law
#define STATS_HILL_RUNS 50u // Hill's estimator is not asked below this

// Hill's estimate of the tail index alpha from the k = floor(sqrt n) largest distances above the
// median: P(X > x) ~ x^-alpha, where alpha <= 2 means no variance and alpha <= 1 no mean. INFINITY
// where the tail does not vary; NAN when n < STATS_HILL_RUNS or less than k + 1 values lie above
// the median.
double stats_sample_tail_index(const struct stats_sample *sample);

// The warnings that follow from the sample itself: few runs, skewed, heavy tail (index less than
// 2 by more than one standard error, alpha / sqrt k), few for p95 and p99. A sample of equal
// values, or of fewer than STATS_FEW_RUNS, has none but the counts. The caller adds CENSORED and
// NO_FAILURE.
unsigned stats_sample_warnings(const struct stats_sample *sample);

const char *stats_warning_name(enum stats_warning_id id);     // "few-runs"
const char *stats_warning_sentence(enum stats_warning_id id); // what it means
// Their names with ", " between them; nothing for none.
void stats_warnings_add(struct util_text *text, unsigned warnings);

#endif
