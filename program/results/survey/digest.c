// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from the runs of a survey: its totals, averages over points, and the points with the
// least and the most lost work.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/statistics/compare.h"
#include "results/survey/parts.h"
#include "results/survey/review.h"
#include "util/allocate.h"

double survey_shown_low(const struct results_spread *estimate)
{
    return estimate->min >= 0 && estimate->low_95 < 0 ? 0 : estimate->low_95;
}

struct results_spread survey_summarize(const struct survey_point *point, enum survey_metric metric,
                                       unsigned filter)
{
    struct results_spread spread = results_summarize_cost(point->runs, point->n_runs,
                                                          survey_metric_fact(metric)->cost, filter);

    spread.mean = spread.n > 0 ? spread.mean : 0;
    return spread;
}

void survey_describe(const struct survey_point *point, const struct results_style *style,
                     struct results_text *text)
{
    struct results_summary summary = {.outcomes = point->outcomes,
                                      .has_usual_bytes = point->faultless_bytes > 0};

    summary.costs[RESULTS_COST_EFFECTIVE_DELAY] = point->all[SURVEY_DELAY];
    summary.costs[RESULTS_COST_LOST_WORK] = point->all[SURVEY_LOST_WORK];
    summary.costs[RESULTS_COST_BYTES] = point->all[SURVEY_BYTES];
    results_summary_describe(&summary, style, text);
}

// --- averages over points ------------------------------------------------------------------------

static bool same_seeds(const struct survey_point *a, const struct survey_point *b)
{
    bool same = a->n_runs == b->n_runs;

    for (uint32_t i = 0; same && i < a->n_runs; i++) {
        same = a->runs[i].seed == b->runs[i].seed;
    }
    return same;
}

// Averages each seed over the points at which its run has the metric.
static struct results_spread average_paired(const struct survey *survey, const uint32_t *points,
                                            uint32_t n, enum results_cost cost)
{
    const uint32_t n_runs = survey->points[points[0]].n_runs;
    double *means = util_calloc((size_t)n_runs + 1, sizeof(*means));

    for (uint32_t i = 0; i < n_runs; i++) {
        uint32_t known = 0;

        for (uint32_t p = 0; p < n; p++) {
            const struct results_observation *run = &survey->points[points[p]].runs[i];

            means[i] += run->has_cost[cost] ? (double)run->costs[cost] : 0;
            known += run->has_cost[cost];
        }
        means[i] = known > 0 ? means[i] / known : RESULTS_UNKNOWN;
    }
    const struct results_spread spread = results_spread_of_means(means, NULL, n_runs);
    free(means);
    return spread;
}

// Means of different draws: their variances add up. The interval is the normal one.
static struct results_spread average_independent(const struct survey *survey,
                                                 const uint32_t *points, uint32_t n,
                                                 enum survey_metric metric)
{
    struct results_spread average = {.low_95 = RESULTS_UNKNOWN, .high_95 = RESULTS_UNKNOWN};
    double squares = 0;
    uint32_t known = 0;

    for (uint32_t p = 0; p < n; p++) {
        const struct results_spread *one = &survey->points[points[p]].all[metric];

        if (one->n > 0) {
            known++;
            average.n += one->n;
            average.mean += one->mean;
            average.min = one->min < average.min ? one->min : average.min;
            squares += (one->high_95 - one->mean) * (one->high_95 - one->mean);
        }
    }
    if (known > 0) {
        average.mean /= known;
        average.low_95 = average.mean - sqrt(squares) / known;
        average.high_95 = average.mean + sqrt(squares) / known;
    }
    return average;
}

void survey_average(const struct survey *survey, const uint32_t *points, uint32_t n,
                    enum survey_metric metric, struct results_spread *estimate)
{
    if (n == 1) {
        *estimate = survey->points[points[0]].all[metric];
    } else if (n > 1 && survey->common_seeds) {
        *estimate = average_paired(survey, points, n, survey_metric_fact(metric)->cost);
    } else {
        *estimate = average_independent(survey, points, n, metric);
    }
}

// --- all of it -----------------------------------------------------------------------------------

// A run that fails early loses little work, so bad outcomes and flagged values come first.
static bool loses_less(const struct survey_point *a, const struct survey_point *b)
{
    double bad_a = results_outcomes_bad_share(&a->outcomes);
    double bad_b = results_outcomes_bad_share(&b->outcomes);
    int order = results_rank(bad_a, a->flagged != NULL, bad_b, b->flagged != NULL);

    if (order == 0) {
        order = results_rank(bad_a, a->all[SURVEY_LOST_WORK].mean, bad_b,
                             b->all[SURVEY_LOST_WORK].mean);
    }
    return order != 0 ? order < 0 : a->all[SURVEY_BYTES].mean < b->all[SURVEY_BYTES].mean;
}

static void find_least_lost_work(struct survey *survey)
{
    const struct survey_point *least = NULL;

    // Checking a point can flag it, and another one may then come first.
    do {
        if (least != NULL) {
            survey_flag_point(survey, least);
        }
        least = NULL;
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *point = &survey->points[i];

            least =
                point->n_runs > 0 && (least == NULL || loses_less(point, least)) ? point : least;
        }
    } while (least != NULL && least->pending);
    survey->least_lost_work = least != NULL ? (uint32_t)(least - survey->points) : SURVEY_NONE;
}

static void count_runs(struct survey *survey)
{
    survey->n_runs = survey->n_failover_runs = survey->n_bugs = 0;
    survey->outcomes = (struct results_outcomes){0};
    memset(survey->n_broken, 0, sizeof(survey->n_broken));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];

        survey->n_runs += point->n_runs;
        survey->n_failover_runs += point->n_failover;
        survey->n_bugs += point->n_bugs;
        results_outcomes_merge(&survey->outcomes, &point->outcomes);
        for (int state = 0; state < SURVEY_BROKEN; state++) {
            survey->n_broken[state] += point->n_broken[state];
        }
    }
}

static void compare_points(struct survey *survey)
{
    survey->common_seeds = true;
    survey->worst = SURVEY_NONE;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];

        survey->common_seeds &= point->n_runs > 0 && same_seeds(&survey->points[0], point);
        if (point->n_runs > 0 && (survey->worst == SURVEY_NONE ||
                                  point->all[SURVEY_LOST_WORK].mean >
                                      survey->points[survey->worst].all[SURVEY_LOST_WORK].mean)) {
            survey->worst = i;
        }
    }
}

// The causes that occurred, by their lost work over all points.
static void rank_causes(struct survey *survey)
{
    double sums[MODEL_CAUSE_COUNT] = {0};

    survey->n_causes = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            sums[c] += survey->points[i].causes[c];
        }
    }
    for (uint32_t n = 0; n < MODEL_CAUSE_COUNT; n++) {
        uint32_t most = 0;

        for (uint32_t c = 1; c < MODEL_CAUSE_COUNT; c++) {
            most = sums[c] > sums[most] ? c : most;
        }
        if (sums[most] <= 0) {
            break;
        }
        survey->causes[survey->n_causes++] = most;
        sums[most] = 0;
    }
}

void survey_digest(struct survey *survey)
{
    find_least_lost_work(survey);
    count_runs(survey);
    compare_points(survey);
    rank_causes(survey);
}
