// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares stored points with each other.
#include <math.h>

#include "results/survey/survey.h"
#include "sim/assert.h"

static struct results_comparison compare(const struct survey_point *baseline,
                                         const struct survey_point *candidate,
                                         enum results_cost cost)
{
    struct results_comparison comparison;

    results_compare_runs_with(baseline->runs, baseline->n_runs, candidate->runs, candidate->n_runs,
                              RESULTS_SATTERTHWAITE, RESULTS_COMPARE_COST(cost), &comparison);
    return comparison;
}

struct results_difference survey_compare_metric(const struct survey_point *baseline,
                                                const struct survey_point *candidate,
                                                enum survey_metric metric)
{
    const enum results_cost cost = survey_metric_fact(metric)->cost;

    SIM_ASSERT(cost < RESULTS_COST_COUNT);
    return compare(baseline, candidate, cost).costs[cost];
}

double survey_slowdown(const struct survey_point *baseline, const struct survey_point *candidate)
{
    const struct results_comparison comparison =
        compare(baseline, candidate, RESULTS_COST_FAULTLESS);

    return results_slowdown(&comparison);
}

struct results_spread survey_difference(const struct survey_point *a, const struct survey_point *b,
                                        enum survey_metric metric, unsigned filter)
{
    return results_summarize_pairs(b->runs, b->n_runs, a->runs, a->n_runs,
                                   survey_metric_fact(metric)->cost, filter);
}

bool survey_clearly_less(const struct survey *survey, uint32_t a, uint32_t b,
                         enum survey_metric metric)
{
    const struct results_spread *own = &survey->points[a].all[metric];
    const struct results_spread *other = &survey->points[b].all[metric];
    struct results_spread d = survey_difference(&survey->points[a], &survey->points[b], metric, 0);

    // Without common seeds, the variances of the two means add up.
    if (d.n == 0 && !survey->common_seeds && own->n > 0 && other->n > 0) {
        const double half = hypot(own->high_95 - own->mean, other->high_95 - other->mean);

        d.mean = own->mean - other->mean;
        d.low_95 = d.mean - half;
        d.high_95 = d.mean + half;
    }
    return d.mean < 0 &&
           results_is_clear(d.mean, (struct results_interval){d.low_95, d.high_95}, other->mean);
}

// The number of replications that a point has ended, with or without a result.
static uint32_t count_ended(const struct survey_point *point)
{
    return point->n_runs + point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT];
}

bool survey_has_gaps(const struct survey *survey)
{
    for (uint32_t i = 0; survey->lacks_runs && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        for (uint32_t k = 0; k < point->n_runs; k++) {
            if (point->runs[k].replication >= count_ended(point)) {
                return true;
            }
        }
    }
    return false;
}

uint32_t survey_distance(const struct survey *survey, const struct survey_point *a,
                         const struct survey_point *b)
{
    uint32_t n = 0;
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        n += a->values[axis] != b->values[axis] ? 1 : 0;
    }
    return n;
}

uint32_t survey_count_changes(const struct survey *survey, const struct survey_point *point)
{
    return survey->fixed != SURVEY_NONE
               ? survey_distance(survey, point, &survey->points[survey->fixed])
               : 0;
}
