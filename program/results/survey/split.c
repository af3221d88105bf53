// SPDX-License-Identifier: GPL-3.0-or-later
//
// Divides a survey by its conditions. Each condition becomes a survey of its own, so that the code
// which compares settings never meets two different jobs, clusters or failures.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "results/survey/parts.h"
#include "util/allocate.h"
#include "util/sort.h"

// --- a survey of some points ---------------------------------------------------------------------

static uint32_t find_value(const int64_t *sorted, uint32_t n, uint32_t value)
{
    uint32_t low = 0;
    while (low < n) {
        uint32_t middle = low + (n - low) / 2;
        low = sorted[middle] < value ? middle + 1 : low;
        n = sorted[middle] < value ? n : middle;
    }
    return low;
}

// Keeps the values of an axis that the points of `part` have. `values` has a row for each point.
static void narrow_axis(struct survey *owner, struct survey *part, uint32_t a, uint32_t *values)
{
    struct survey_axis *axis = &part->axes[a];
    int64_t *used = util_calloc((size_t)part->n_points + 1, sizeof(*used));
    uint32_t n_set = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < part->n_points; i++) {
        used[n_set] = values[(size_t)i * part->n_axes + a];
        n_set += used[n_set] != SURVEY_NONE ? 1 : 0;
    }
    util_sort_i64(used, n_set);
    for (uint32_t i = 0; i < n_set; i++) {
        if (n == 0 || used[i] != used[n - 1]) {
            used[n++] = used[i];
        }
    }
    const char **texts = SURVEY_NEW(owner, const char *, (uint64_t)n + 1);
    double *numbers = SURVEY_NEW(owner, double, (uint64_t)n + 1);
    for (uint32_t v = 0; v < n; v++) {
        texts[v] = axis->texts[used[v]];
        numbers[v] = axis->numbers[used[v]];
    }
    for (uint32_t i = 0; i < part->n_points; i++) {
        uint32_t *value = &values[(size_t)i * part->n_axes + a];
        *value = *value != SURVEY_NONE ? find_value(used, n, *value) : SURVEY_NONE;
    }
    free(used);
    axis->texts = texts;
    axis->numbers = numbers;
    axis->n_values = n;
    survey_group_values(owner, axis);
}

static const char *select_in_sql(struct survey *owner, const struct survey *part)
{
    struct results_text sql = {0};
    for (uint32_t i = 0; i < part->n_points; i++) {
        results_text_format(&sql, "%s%" PRId64, i > 0 ? ", " : "point.id IN (", part->ids[i].id);
    }
    results_text_char(&sql, ')');
    const char *copy = survey_copy(owner, results_text_string(&sql));
    results_text_release(&sql);
    return copy;
}

void survey_take_points(struct survey *owner, const struct survey *whole, const uint32_t *points,
                        uint32_t n, struct survey *part)
{
    uint32_t *values = SURVEY_NEW(owner, uint32_t, (uint64_t)n * whole->n_axes + 1);
    part->axes = SURVEY_NEW(owner, struct survey_axis, (uint64_t)whole->n_axes + 1);
    part->points = SURVEY_NEW(owner, struct survey_point, n);
    memcpy(part->axes, whole->axes, whole->n_axes * sizeof(*part->axes));
    part->n_points = n;
    part->n_crashes = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t *row = &values[(size_t)i * whole->n_axes];
        part->points[i] = whole->points[points[i]];
        memcpy(row, part->points[i].values, whole->n_axes * sizeof(*row));
        part->points[i].values = row;
    }
    survey_index_points(owner, part);
    part->where = select_in_sql(owner, part);
    for (uint32_t a = 0; a < part->n_axes; a++) {
        narrow_axis(owner, part, a, values);
    }
}

// With `is_own_only`, the points of other conditions do not count.
static void find_current(struct survey *survey, bool is_own_only)
{
    survey->current = survey->fixed = SURVEY_NONE;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && (point->has_own_condition || !is_own_only)) {
            survey->current = point->is_current ? i : survey->current;
            survey->fixed = point->is_fixed ? i : survey->fixed;
        }
    }
}

// --- conditions ----------------------------------------------------------------------------------

static bool has_earlier_condition(const void *a, const void *b, const void *context)
{
    const struct survey *survey = context;
    const uint32_t *left = survey->points[*(const uint32_t *)a].values;
    const uint32_t *right = survey->points[*(const uint32_t *)b].values;
    // A sensitivity sweep shows its failure types side by side, and compares nothing.
    for (uint32_t axis = 0; !survey->is_sensitivity && axis < survey->n_axes; axis++) {
        if (survey->axes[axis].is_condition && left[axis] != right[axis]) {
            return left[axis] < right[axis];
        }
    }
    return false;
}

static const char *name_condition(struct survey *survey, const struct survey_point *point)
{
    struct results_text label = {0};
    for (uint32_t a = 0; !survey->is_sensitivity && a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        char words[RESULTS_UNITS_SIZE];
        if (axis->is_condition && point->values[a] != SURVEY_NONE) {
            results_text_format(&label, "%s%s=%s", label.size > 0 ? ", " : "",
                                survey_axis_title(axis),
                                survey_value(axis, point->values[a], words));
        }
    }
    const char *copy = survey_copy(survey, results_text_string(&label));
    results_text_release(&label);
    return copy;
}

static void list_conditions(struct survey *survey)
{
    uint32_t n = survey->n_points;
    uint32_t *order = SURVEY_NEW(survey, uint32_t, (uint64_t)n + 1);
    survey->conditions = SURVEY_NEW(survey, struct survey_condition, (uint64_t)n + 1);
    for (uint32_t i = 0; i < n; i++) {
        order[i] = i;
    }
    util_sort(order, n, sizeof(*order), has_earlier_condition, survey);
    survey->conditions[0] = (struct survey_condition){.label = "", .points = order};
    survey->n_conditions = 1;
    for (uint32_t i = 0; i < n; i++) {
        struct survey_point *point = &survey->points[order[i]];
        bool is_new = i > 0 && has_earlier_condition(&order[i - 1], &order[i], survey);
        survey->n_conditions += is_new ? 1 : 0;
        point->condition = survey->n_conditions - 1;
        struct survey_condition *condition = &survey->conditions[point->condition];
        if (condition->n_points++ == 0) {
            condition->points = &order[i];
            condition->label = name_condition(survey, point);
        }
        condition->is_own = condition->is_own || point->has_own_condition;
    }
}

static void make_part(struct survey *whole, struct survey_condition *condition)
{
    struct survey *part = condition->survey = SURVEY_NEW(whole, struct survey, 1);
    *part = *whole;
    // It owns nothing, and is never released.
    memset(&part->arena, 0, sizeof(part->arena));
    part->conditions = NULL;
    part->n_conditions = part->n_sensitivities = 0;
    survey_take_points(whole, whole, condition->points, condition->n_points, part);
    find_current(part, false);
    // Checking a point is slow, and a sample can have thousands that have no alternative.
    part->points[0].pending = part->points[0].pending && part->n_points > 1;
    survey_digest(part);
}

void survey_split(struct survey *survey)
{
    list_conditions(survey);
    find_current(survey, survey->n_conditions > 1);
    survey->conditions[0].survey = survey;
    survey_digest(survey);
    for (uint32_t c = 0; survey->n_conditions > 1 && c < survey->n_conditions; c++) {
        make_part(survey, &survey->conditions[c]);
    }
}

void survey_set_interrupted(struct survey *survey, bool is_interrupted)
{
    survey->is_interrupted = is_interrupted;
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        survey->conditions[c].survey->is_interrupted = is_interrupted;
    }
}

// --- a selection ---------------------------------------------------------------------------------

// Marks the points that stay, and returns whether all points of their conditions are selected.
static bool mark_kept(struct survey *survey, const bool *is_selected, bool *is_kept)
{
    bool has_all = true;
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        const struct survey_condition *condition = &survey->conditions[c];
        bool has_any = false;
        for (uint32_t i = 0; i < condition->n_points; i++) {
            has_any = has_any || is_selected[condition->points[i]];
        }
        for (uint32_t i = 0; has_any && i < condition->n_points; i++) {
            uint32_t index = condition->points[i];
            struct survey_point *point = &survey->points[index];
            point->is_excluded = !is_selected[index];
            is_kept[index] = is_selected[index] || point->is_current || point->is_fixed;
            has_all = has_all && is_selected[index];
        }
    }
    return has_all;
}

void survey_select(struct survey *survey, const bool *is_selected)
{
    bool *is_kept = util_calloc((size_t)survey->n_points + 1, sizeof(*is_kept));
    uint32_t *points = util_calloc((size_t)survey->n_points + 1, sizeof(*points));
    uint32_t n = 0;
    bool has_own = false;
    // The steps cannot be repeated without all their points, so the rest is judged as a grid.
    survey->is_stepwise = mark_kept(survey, is_selected, is_kept) && survey->is_stepwise;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        points[n] = i;
        n += is_kept[i] ? 1 : 0;
        has_own = has_own || (is_kept[i] && survey->points[i].has_own_condition);
    }
    const struct survey whole = *survey;
    survey_take_points(survey, &whole, points, n, survey);
    free(is_kept);
    free(points);
    // They were simulated under the scenario's own condition.
    survey->hides_sensitivities = !has_own;
    survey->is_selection = true;
    survey_split(survey);
}
