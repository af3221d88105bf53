// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/claims.h"

// The rows of a shard have few seeds in common, and only those are compared.
static bool lacks_pairs(size_t n_pairs, uint64_t n_baseline, uint64_t n_candidate)
{
    // One row may have a subset of the other's seeds, unless that is a single seed.
    return n_pairs > 1 ? n_pairs < n_baseline && n_pairs < n_candidate
                       : n_pairs < n_baseline || n_pairs < n_candidate;
}

// A few pairs can agree by chance. Their interval then has no width, and would claim certainty.
struct claim claims_judge(const struct survey_point *baseline, const struct survey_point *candidate,
                          const struct results_difference *difference)
{
    const bool has_width = difference->interval.low < difference->interval.high;
    return !has_width && lacks_pairs(difference->n, baseline->n_runs, candidate->n_runs)
               ? claim_unknown()
               : claim_of_cost(difference);
}

// Any of several faults can be the cause, and the members of a pooled point can differ in theirs.
enum scenario_failure_type claims_find_scope(const struct survey_point *point,
                                             const struct survey_setup *setup)
{
    const bool has_one_type = setup != NULL && (setup->n_faults == 1 || setup->adds_failure) &&
                              point->n_members == 0 && setup->failure != SCENARIO_FAILURE_COUNT &&
                              setup->failure != SCENARIO_FAILURE_NONE;
    return has_one_type ? setup->failure : SCENARIO_FAILURE_SCENARIO;
}

struct claims claims_compare(const struct survey_point *baseline,
                             const struct survey_point *candidate, const struct survey_setup *setup)
{
    static const enum results_cost costs[CLAIM_METRICS] = {
        [CLAIM_LOST_WORK] = RESULTS_COST_LOST_WORK,
        [CLAIM_DELAY] = RESULTS_COST_EFFECTIVE_DELAY,
        [CLAIM_BYTES] = RESULTS_COST_BYTES,
        [CLAIM_REQUESTS] = RESULTS_COST_REQUESTS};
    struct results_comparison comparison;
    survey_compare(baseline, candidate, 0, UINT32_MAX, &comparison);
    const double slowdown_percent = 100 * results_slowdown(&comparison);
    struct claims claims = {.baseline = baseline,
                            .candidate = candidate,
                            .failure = claims_find_scope(candidate, setup),
                            .is_pooled = candidate->n_members > 0,
                            .of = {[CLAIM_OUTCOMES] = claim_of_outcomes(&comparison)},
                            .counts_wrong_output = comparison.wrong.share.clear};
    claims.counts = claims.counts_wrong_output ? comparison.wrong : comparison.bad;
    claims.slowdown_percent = slowdown_percent >= 1 ? (unsigned)llround(slowdown_percent) : 0;
    for (enum claim_metric metric = CLAIM_LOST_WORK; metric < CLAIM_METRICS; metric++) {
        claims.of[metric] = claims_judge(baseline, candidate, &comparison.costs[costs[metric]]);
    }
    return claims;
}

struct claims claims_of_test(const struct survey_test *test)
{
    const struct survey_effect *swept = &test->effects[test->swept];
    const struct survey_effect *usual = &test->effects[SCENARIO_FAILURE_NONE];
    return (struct claims){.failure = test->swept,
                           .of = {swept->outcomes, swept->claims[SURVEY_LOST_WORK],
                                  swept->claims[SURVEY_DELAY], usual->claims[SURVEY_BYTES],
                                  usual->claims[SURVEY_REQUESTS]},
                           .counts = {.before = swept->bad_before,
                                      .after = swept->bad_after,
                                      .n_before = swept->runs,
                                      .n_after = swept->runs}};
}

struct claim claims_compare_metric(const struct survey_point *baseline,
                                   const struct survey_point *candidate, enum survey_metric metric)
{
    const struct results_difference difference = survey_compare_metric(baseline, candidate, metric);
    return claims_judge(baseline, candidate, &difference);
}

struct claim claims_lost_change(const struct survey *survey, uint32_t point)
{
    if (survey->fixed == SURVEY_NONE || survey->is_sensitivity) {
        return claim_unknown();
    }
    return claims_compare_metric(&survey->points[survey->fixed], &survey->points[point],
                                 SURVEY_LOST_WORK);
}

unsigned claims_with_state(const struct claims *claims, enum claim_state state)
{
    unsigned metrics = 0;
    for (enum claim_metric metric = 0; metric < CLAIM_METRICS; metric++) {
        metrics |= claims->of[metric].state == state ? CLAIM_ONLY(metric) : 0;
    }
    return metrics;
}

unsigned claims_select_gains(const struct claims *claims, bool names_delay)
{
    const unsigned gains = claims_with_state(claims, CLAIM_BETTER);
    const bool implies_delay = claims->of[CLAIM_LOST_WORK].state == CLAIM_BETTER && !names_delay;
    return implies_delay ? gains & ~CLAIM_ONLY(CLAIM_DELAY) : gains;
}
