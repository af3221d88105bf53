// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which points the figures show, and at which values. A mean over the other axes is a value that
// no setting has, so the figures hold those axes fixed. Only a sample leaves no choice.
#include <stdlib.h>
#include <string.h>

#include "charts/figures.h"
#include "loader/sweep/sweep.h"
#include "util/allocate.h"

static bool is_in_group(const struct grid *grid, const struct grid_point *point, uint32_t axis,
                        uint32_t group)
{
    return axis == GRID_NONE || (point->values[axis] != GRID_NONE &&
                                 grid->axes[axis].group_of[point->values[axis]] == group);
}

bool figure_is_drawn(const struct grid_point *point)
{
    return point->n_runs > 0;
}

bool figure_is_compared(const struct figure_focus *focus, uint32_t point)
{
    const struct grid_point *points = focus->grid->points;
    return figure_is_drawn(&points[point]) &&
           (!focus->has_alternatives || points[point].condition == points[focus->center].condition);
}

bool figure_is_plotted(const struct figure_focus *focus, uint32_t point)
{
    return focus->has_few_conditions ? figure_is_drawn(&focus->grid->points[point])
                                     : figure_is_compared(focus, point);
}

// The number of settings, except `axis` and `other`, in which two points differ.
static uint32_t count_differences(const struct grid *grid, uint32_t a, uint32_t b, uint32_t axis,
                                  uint32_t other)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < grid->n_axes; i++) {
        n += i != axis && i != other && !figure_is_condition(grid, i) &&
             grid->points[a].values[i] != grid->points[b].values[i];
    }
    return n;
}

// The number of points along `axis`, or in its plane with `other`, through a point.
static uint32_t count_through(const struct grid *grid, uint32_t through, uint32_t axis,
                              uint32_t other)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        n += figure_is_drawn(&grid->points[i]) && figure_is_alike(grid, i, through, axis, other) &&
             count_differences(grid, i, through, axis, other) == 0;
    }
    return n;
}

uint32_t figure_anchor(const struct grid *grid, uint32_t center, uint32_t axis, uint32_t other)
{
    if (grid->tuning == 0) {
        return center;
    }
    uint32_t anchor = center;
    uint32_t most = count_through(grid, anchor, axis, other);
    uint32_t nearest = 0;
    bool is_complete = most >= (uint64_t)grid->axes[axis].n_values *
                                   (other != GRID_NONE ? grid->axes[other].n_values : 1);
    for (uint32_t i = 0; !is_complete && i < grid->n_points; i++) {
        bool is_candidate = figure_is_drawn(&grid->points[i]) &&
                            grid->points[i].condition == grid->points[center].condition;
        uint32_t n = is_candidate ? count_through(grid, i, axis, other) : 0;
        uint32_t distance = count_differences(grid, i, center, axis, other);
        if (n > most || (n == most && distance < nearest)) {
            anchor = i;
            most = n;
            nearest = distance;
        }
    }
    return anchor;
}

uint32_t figure_hold(const struct grid *grid, uint32_t center, uint32_t axis, uint32_t other)
{
    const bool is_sample = grid->tuning == 0 && count_through(grid, center, axis, other) < 2;
    return is_sample ? GRID_NONE : figure_anchor(grid, center, axis, other);
}

void figure_choose_lines(struct figure_focus *focus)
{
    const struct grid *grid = focus->grid;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        focus->anchors[a] = figure_hold(grid, focus->center, a, GRID_NONE);
        if (grid->tuning > 0 && count_through(grid, focus->anchors[a], a, GRID_NONE) < 2) {
            focus->is_shown[a] = false;
        }
    }
}

struct figure_cell figure_plane(const struct figure_focus *focus, uint32_t across, uint32_t down)
{
    return (struct figure_cell){.axis = across,
                                .other = down,
                                .anchor = figure_hold(focus->grid, focus->center, across, down),
                                .like = figure_must_pool(focus, across, down) ? GRID_NONE
                                                                              : focus->center};
}

void figure_explain_held(const struct figure_focus *focus, const struct figure_cell *cell,
                         const char *condition, struct util_text *text)
{
    const struct grid *grid = focus->grid;
    const bool is_held = cell->anchor != GRID_NONE;
    const struct grid_point *anchor = &grid->points[is_held ? cell->anchor : focus->center];
    const uint32_t center = focus->centers[anchor->condition];
    bool is_recommended = focus->verdicts[center] == FIGURE_RECOMMENDED;
    struct util_text names = {0};
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        char words[UTIL_UNITS_SIZE];
        if (a == cell->axis || a == cell->other || figure_is_condition(grid, a) ||
            axis->n_values < 2 || anchor->values[a] == GRID_NONE) {
            continue;
        }
        util_text_format(&names, "%s%s%s%s", names.size > 0 ? ", " : "", grid_axis_title(axis),
                         is_held ? "=" : "",
                         is_held ? grid_value(axis, anchor->values[a], words) : "");
        is_recommended = is_recommended && anchor->values[a] == grid->points[center].values[a];
    }
    if (names.size > 0) {
        util_text_format(
            text, "%s %s%s%s%s.\n", is_held ? "Simulated with" : "Averaged over all values of",
            util_text_string(&names), is_held && is_recommended ? ", as recommended" : "",
            condition != NULL ? " for " : "", condition != NULL ? condition : "");
    }
    util_text_release(&names);
}

uint32_t figure_select(const struct grid *grid, const struct figure_cell *cell, uint32_t *points)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        if (figure_is_drawn(point) && is_in_group(grid, point, cell->axis, cell->group) &&
            is_in_group(grid, point, cell->other, cell->other_group) &&
            (cell->like == GRID_NONE ||
             figure_is_alike(grid, i, cell->like, cell->axis, cell->other)) &&
            (cell->anchor == GRID_NONE ||
             count_differences(grid, i, cell->anchor, cell->axis, cell->other) == 0)) {
            points[n++] = i;
        }
    }
    return n;
}

void figure_average(const struct grid *grid, const struct figure_cell *cell,
                    enum grid_metric metric, uint32_t *points, struct run_spread *estimate)
{
    grid_average(grid, points, figure_select(grid, cell, points), metric, estimate);
}

bool figure_is_crossed(const struct figure_focus *focus, uint32_t axis, uint32_t other)
{
    const struct grid *grid = focus->grid;
    if (grid->tuning == 0) {
        return true;
    }
    uint32_t *points = util_malloc(((size_t)grid->n_points + 1) * sizeof(*points));
    bool is_crossed = true;
    for (uint32_t line = 0; is_crossed && line < grid->axes[other].n_groups; line++) {
        uint32_t n = 0;
        for (uint32_t group = 0; group < grid->axes[axis].n_groups; group++) {
            struct figure_cell cell = {axis,         group, other, line, focus->anchors[axis],
                                       focus->center};
            struct run_spread e;
            figure_average(grid, &cell, GRID_LOST_WORK, points, &e);
            n += e.n > 0;
        }
        is_crossed = n > 1;
    }
    free(points);
    return is_crossed;
}

// Returns "with fixes" or "without fixes"; NULL if the sweep has none or the point's label says it.
static const char *figure_fixes_phrase(const struct figure_focus *focus, uint32_t point)
{
    const struct grid *grid = focus->grid;
    if (focus->current == GRID_NONE || focus->fixed == GRID_NONE) {
        return NULL;
    }
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point && focus->marks[m].names_fixes) {
            return NULL;
        }
    }
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        uint32_t applied = grid->points[focus->fixed].values[a];
        if (strcmp(grid->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) == 0 &&
            grid->points[focus->current].values[a] != applied) {
            return grid->points[point].values[a] == applied ? "with fixes" : "without fixes";
        }
    }
    return NULL;
}

void figure_name_marks(const struct figure_focus *focus, uint32_t point, struct util_text *text)
{
    size_t start = text->size;
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point) {
            util_text_format(text, "%s%s", text->size > start ? " = " : "", focus->marks[m].label);
        }
    }
    if (text->size == start) {
        util_text_add(text, focus->grid->points[point].short_name);
    }
}

void figure_name_point(const struct figure_focus *focus, uint32_t point, struct util_text *text)
{
    const char *fixes = figure_fixes_phrase(focus, point);
    figure_name_marks(focus, point, text);
    if (fixes != NULL) {
        util_text_format(text, ", %s", fixes);
    }
}

bool figure_is_marked(const struct figure_focus *focus, uint32_t point)
{
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point) {
            return true;
        }
    }
    return false;
}

const char *figure_metric_title(const struct grid *grid, enum grid_metric metric)
{
    static const char *const usual[GRID_METRICS] = {
        [GRID_BYTES] = "bytes written without a failure",
        [GRID_REQUESTS] = "storage requests without a failure",
        [GRID_COST] = "price of the requests without a failure"};
    return grid->has_usual_io && usual[metric] != NULL ? usual[metric]
                                                       : grid_metric_fact(metric)->axis;
}
