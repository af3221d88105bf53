// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/effect.h"

#include <stdlib.h>

#include "util/allocate.h"
#include "util/sort.h"

struct grouping {
    const struct survey *survey;
    uint32_t axis;
    uint32_t own_value;
};

static int compare_other_axes(const struct grouping *g, uint32_t a, uint32_t b)
{
    const uint32_t *left = g->survey->points[a].values;
    const uint32_t *right = g->survey->points[b].values;
    for (uint32_t axis = 0; axis < g->survey->n_axes; axis++) {
        if (axis != g->axis && left[axis] != right[axis]) {
            return left[axis] < right[axis] ? -1 : 1;
        }
    }
    return 0;
}

static bool has_own_value(const struct grouping *g, uint32_t point)
{
    return g->survey->points[point].values[g->axis] == g->own_value;
}

// Points that differ only in the axis follow each other, beginning with their baseline.
static bool comes_first(const void *left, const void *right, const void *context)
{
    const uint32_t a = *(const uint32_t *)left;
    const uint32_t b = *(const uint32_t *)right;
    const int order = compare_other_axes(context, a, b);
    return order != 0 ? order < 0 : has_own_value(context, a) && !has_own_value(context, b);
}

static enum effect compare(const struct survey_point *baseline, const struct survey_point *point)
{
    const struct claims claims = claims_compare(baseline, point, NULL);
    const unsigned same = claims_with_state(&claims, CLAIM_SAME);
    // The points can also have runs that form no pair.
    if ((same | CLAIM_IO) != CLAIM_ALL || baseline->outcomes.bad != point->outcomes.bad ||
        survey_misses_bound(baseline) != survey_misses_bound(point)) {
        return EFFECT_OTHER;
    }
    if (same != CLAIM_ALL || claims.slowdown_percent > 0) {
        return EFFECT_IO;
    }
    for (enum claim_metric metric = 0; metric < CLAIM_METRICS; metric++) {
        if (!claims.of[metric].is_identical) {
            return EFFECT_SMALL;
        }
    }
    return EFFECT_NONE;
}

enum effect effect_of_axis(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    const struct grouping g = {survey, axis, survey->points[tradeoff->balanced].values[axis]};
    uint32_t *order = util_calloc(survey->n_points, sizeof(*order));
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (tradeoff_is_in_grid(survey, i)) {
            order[n++] = i;
        }
    }
    util_sort(order, n, sizeof(*order), comes_first, &g);
    enum effect largest = tradeoff->verdict == TRADEOFF_INCOMPLETE ? EFFECT_OTHER : EFFECT_NONE;
    uint32_t baseline = SURVEY_NONE;
    for (uint32_t i = 0; i < n && largest != EFFECT_OTHER; i++) {
        if (has_own_value(&g, order[i])) {
            baseline = order[i];
        } else if (baseline == SURVEY_NONE || compare_other_axes(&g, baseline, order[i]) != 0) {
            largest = EFFECT_OTHER;
        } else {
            const enum effect own = compare(&survey->points[baseline], &survey->points[order[i]]);
            largest = own > largest ? own : largest;
        }
    }
    free(order);
    return largest;
}
