// SPDX-License-Identifier: GPL-3.0-or-later
//
// Divides a grid by its conditions. Each condition becomes a grid of its own, so that the code
// which compares settings never meets two different jobs, clusters or failures.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/grid/parts.h"
#include "util/allocate.h"
#include "util/sort.h"

// --- a grid of some points ---------------------------------------------------------------------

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
static void narrow_axis(struct grid *owner, struct grid *part, uint32_t a, uint32_t *values)
{
    struct grid_axis *axis = &part->axes[a];
    int64_t *used = util_calloc((size_t)part->n_points + 1, sizeof(*used));
    uint32_t n_set = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < part->n_points; i++) {
        used[n_set] = values[(size_t)i * part->n_axes + a];
        n_set += used[n_set] != GRID_NONE ? 1 : 0;
    }
    util_sort_i64(used, n_set);
    for (uint32_t i = 0; i < n_set; i++) {
        if (n == 0 || used[i] != used[n - 1]) {
            used[n++] = used[i];
        }
    }
    const char **texts = GRID_NEW(owner, const char *, (uint64_t)n + 1);
    double *numbers = GRID_NEW(owner, double, (uint64_t)n + 1);
    for (uint32_t v = 0; v < n; v++) {
        texts[v] = axis->texts[used[v]];
        numbers[v] = axis->numbers[used[v]];
    }
    for (uint32_t i = 0; i < part->n_points; i++) {
        uint32_t *value = &values[(size_t)i * part->n_axes + a];
        *value = *value != GRID_NONE ? find_value(used, n, *value) : GRID_NONE;
    }
    free(used);
    axis->texts = texts;
    axis->numbers = numbers;
    axis->n_values = n;
    grid_group_values(owner, axis);
}

static const char *select_in_sql(struct grid *owner, const struct grid *part)
{
    struct util_text sql = {0};
    for (uint32_t i = 0; i < part->n_points; i++) {
        util_text_format(&sql, "%s%" PRId64, i > 0 ? ", " : "point.id IN (", part->ids[i].id);
    }
    util_text_char(&sql, ')');
    const char *copy = grid_copy(owner, util_text_string(&sql));
    util_text_release(&sql);
    return copy;
}

void grid_take_points(struct grid *owner, const struct grid *whole, const uint32_t *points,
                      uint32_t n, struct grid *part)
{
    uint32_t *values = GRID_NEW(owner, uint32_t, (uint64_t)n * whole->n_axes + 1);
    part->axes = GRID_NEW(owner, struct grid_axis, (uint64_t)whole->n_axes + 1);
    part->points = GRID_NEW(owner, struct grid_point, n);
    memcpy(part->axes, whole->axes, whole->n_axes * sizeof(*part->axes));
    part->n_points = n;
    part->n_crashes = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t *row = &values[(size_t)i * whole->n_axes];
        part->points[i] = whole->points[points[i]];
        memcpy(row, part->points[i].values, whole->n_axes * sizeof(*row));
        part->points[i].values = row;
    }
    grid_index_points(owner, part);
    part->where = select_in_sql(owner, part);
    for (uint32_t a = 0; a < part->n_axes; a++) {
        narrow_axis(owner, part, a, values);
    }
}

// With `is_own_only`, the points of other conditions do not count.
static void find_current(struct grid *grid, bool is_own_only)
{
    grid->current = grid->fixed = GRID_NONE;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        if (point->n_runs > 0 && (point->has_own_condition || !is_own_only)) {
            grid->current = point->is_current ? i : grid->current;
            grid->fixed = point->is_fixed ? i : grid->fixed;
        }
    }
}

// --- conditions ----------------------------------------------------------------------------------

static bool has_earlier_condition(const void *a, const void *b, const void *context)
{
    const struct grid *grid = context;
    const uint32_t *left = grid->points[*(const uint32_t *)a].values;
    const uint32_t *right = grid->points[*(const uint32_t *)b].values;
    // A sensitivity sweep shows its failure types side by side, and compares nothing.
    for (uint32_t axis = 0; !grid->is_sensitivity && axis < grid->n_axes; axis++) {
        if (grid->axes[axis].is_condition && left[axis] != right[axis]) {
            return left[axis] < right[axis];
        }
    }
    return false;
}

static const char *name_condition(struct grid *grid, const struct grid_point *point)
{
    struct util_text label = {0};
    for (uint32_t a = 0; !grid->is_sensitivity && a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        char words[UTIL_UNITS_SIZE];
        if (axis->is_condition && point->values[a] != GRID_NONE) {
            util_text_format(&label, "%s%s=%s", label.size > 0 ? ", " : "", grid_axis_title(axis),
                             grid_value(axis, point->values[a], words));
        }
    }
    const char *copy = grid_copy(grid, util_text_string(&label));
    util_text_release(&label);
    return copy;
}

static void list_conditions(struct grid *grid)
{
    uint32_t n = grid->n_points;
    uint32_t *order = GRID_NEW(grid, uint32_t, (uint64_t)n + 1);
    grid->conditions = GRID_NEW(grid, struct grid_condition, (uint64_t)n + 1);
    for (uint32_t i = 0; i < n; i++) {
        order[i] = i;
    }
    util_sort(order, n, sizeof(*order), has_earlier_condition, grid);
    grid->conditions[0] = (struct grid_condition){.label = "", .points = order};
    grid->n_conditions = 1;
    for (uint32_t i = 0; i < n; i++) {
        struct grid_point *point = &grid->points[order[i]];
        bool is_new = i > 0 && has_earlier_condition(&order[i - 1], &order[i], grid);
        grid->n_conditions += is_new ? 1 : 0;
        point->condition = grid->n_conditions - 1;
        struct grid_condition *condition = &grid->conditions[point->condition];
        if (condition->n_points++ == 0) {
            condition->points = &order[i];
            condition->label = name_condition(grid, point);
        }
        condition->is_own = condition->is_own || point->has_own_condition;
    }
}

static void make_part(struct grid *whole, struct grid_condition *condition)
{
    struct grid *part = condition->grid = GRID_NEW(whole, struct grid, 1);
    *part = *whole;
    // It owns nothing, and is never released.
    memset(&part->arena, 0, sizeof(part->arena));
    part->conditions = NULL;
    part->first = NULL;
    part->n_conditions = part->n_sensitivities = 0;
    grid_take_points(whole, whole, condition->points, condition->n_points, part);
    find_current(part, false);
    // Checking a point is slow, and a sample can have thousands that have no alternative.
    part->points[0].pending = part->points[0].pending && part->n_points > 1;
    grid_digest(part);
}

void grid_split(struct grid *grid)
{
    list_conditions(grid);
    find_current(grid, grid->n_conditions > 1);
    grid->conditions[0].grid = grid;
    grid_digest(grid);
    for (uint32_t c = 0; grid->n_conditions > 1 && c < grid->n_conditions; c++) {
        make_part(grid, &grid->conditions[c]);
    }
    grid_find_first_runs(grid);
}

void grid_set_interrupted(struct grid *grid, bool is_interrupted)
{
    grid->is_interrupted = is_interrupted;
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        grid->conditions[c].grid->is_interrupted = is_interrupted;
    }
}

// --- a selection ---------------------------------------------------------------------------------

// Marks the points that stay, and returns whether all points of their conditions are selected.
static bool mark_kept(struct grid *grid, const bool *is_selected, bool *is_kept)
{
    bool has_all = true;
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        const struct grid_condition *condition = &grid->conditions[c];
        bool has_any = false;
        for (uint32_t i = 0; i < condition->n_points; i++) {
            has_any = has_any || is_selected[condition->points[i]];
        }
        for (uint32_t i = 0; has_any && i < condition->n_points; i++) {
            uint32_t index = condition->points[i];
            struct grid_point *point = &grid->points[index];
            point->is_excluded = !is_selected[index];
            is_kept[index] = is_selected[index] || point->is_current || point->is_fixed;
            has_all = has_all && is_selected[index];
        }
    }
    return has_all;
}

void grid_select(struct grid *grid, const bool *is_selected)
{
    bool *is_kept = util_calloc((size_t)grid->n_points + 1, sizeof(*is_kept));
    uint32_t *points = util_calloc((size_t)grid->n_points + 1, sizeof(*points));
    uint32_t n = 0;
    bool has_own = false;
    // The steps cannot be repeated without all their points, so the rest is judged as a grid.
    grid->is_stepwise = mark_kept(grid, is_selected, is_kept) && grid->is_stepwise;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        points[n] = i;
        n += is_kept[i] ? 1 : 0;
        has_own = has_own || (is_kept[i] && grid->points[i].has_own_condition);
    }
    const struct grid whole = *grid;
    grid_take_points(grid, &whole, points, n, grid);
    free(is_kept);
    free(points);
    // They were simulated under the scenario's own condition.
    grid->hides_sensitivities = !has_own;
    grid->is_selection = true;
    grid_split(grid);
}
