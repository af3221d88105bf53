// SPDX-License-Identifier: GPL-3.0-or-later
//
// The comparison of two points of a sweep: a claim on the mean of each metric, with its baseline
// and its scope.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_CLAIMS_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_CLAIMS_H

#include "results/statistics/claim.h"
#include "results/survey/harm_tests.h"

enum claim_metric { // in the order of a sentence
    CLAIM_OUTCOMES,
    CLAIM_LOST_WORK,
    CLAIM_DELAY,
    CLAIM_BYTES,
    CLAIM_REQUESTS,
    CLAIM_METRICS
};

#define CLAIM_ONLY(metric) (1U << (metric))
#define CLAIM_IO (CLAIM_ONLY(CLAIM_BYTES) | CLAIM_ONLY(CLAIM_REQUESTS))
#define CLAIM_ALL (CLAIM_ONLY(CLAIM_METRICS) - 1)

struct claims {
    const struct survey_point *baseline, *candidate; // NULL unless two points were compared
    // The scope. The type is SCENARIO_FAILURE_SCENARIO unless every run has just that failure.
    enum scenario_failure_type failure;
    bool is_pooled; // the means are over several conditions
    struct claim of[CLAIM_METRICS];
    // The runs behind CLAIM_OUTCOMES: those with wrong output if that decides, or else all bad
    // ones.
    struct results_shift counts;
    bool counts_wrong_output;
    unsigned slowdown_percent; // of a run without a failure
};

// Compares two points. `setup` gives the scope, and may be NULL if that is not needed.
struct claims claims_compare(const struct survey_point *baseline,
                             const struct survey_point *candidate,
                             const struct survey_setup *setup);
// The claims of a test for harm: under the swept failure, and on the I/O without a failure.
struct claims claims_of_test(const struct survey_test *test);
// As claims_compare for one metric, which takes a fraction of the time.
struct claim claims_compare_metric(const struct survey_point *baseline,
                                   const struct survey_point *candidate, enum survey_metric metric);
// Judges a difference that the caller has computed from the runs of two points.
struct claim claims_judge(const struct survey_point *baseline, const struct survey_point *candidate,
                          const struct results_difference *difference);
// The change in lost work from the survey's `fixed` point. It is unknown without such a point.
struct claim claims_lost_change(const struct survey *survey, uint32_t point);
// The set of the metrics that have a state.
unsigned claims_with_state(const struct claims *claims, enum claim_state state);
// The clear gains. Less lost work usually means less delay, which is then left out unless it is
// asked for.
unsigned claims_select_gains(const struct claims *claims, bool names_delay);
// The failure type of every run of a point, or SCENARIO_FAILURE_SCENARIO. `setup` may be NULL.
enum scenario_failure_type claims_find_scope(const struct survey_point *point,
                                             const struct survey_setup *setup);

// Appends a set of clear changes, as in "40% more bytes and 9% more requests" (text/claims.c).
void claims_list(const struct claims *claims, unsigned metrics, struct results_text *text);
// The same with their scope, as in "26% less lost work after a JobManager crash".
void claims_describe_gains(const struct claims *claims, unsigned metrics,
                           struct results_text *text);

#endif
