// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lines of a chart along one axis. A mean over different jobs or storage systems describes none
// of them, so each condition gets a line of its own. A chart that cannot show them all says so.
#include <stdlib.h>
#include <string.h>

#include "charts/figures.h"
#include "util/allocate.h"

#define SEARCHED_MAX 1024u // more combinations than this come from a sample

bool figure_is_condition(const struct grid *grid, uint32_t axis)
{
    return axis != GRID_NONE && (grid->n_conditions > 1 || grid->is_sensitivity) &&
           grid->axes[axis].is_condition && grid->axes[axis].n_values > 1;
}

bool figure_is_alike(const struct grid *grid, uint32_t a, uint32_t b, uint32_t axis, uint32_t other)
{
    for (uint32_t i = 0; i < grid->n_axes; i++) {
        if (i != axis && i != other && figure_is_condition(grid, i) &&
            grid->points[a].values[i] != grid->points[b].values[i]) {
            return false;
        }
    }
    return true;
}

static uint32_t count_other_conditions(const struct grid *grid, uint32_t axis, uint32_t other)
{
    uint32_t n = 0;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        n += a != axis && a != other && figure_is_condition(grid, a);
    }
    return n;
}

// Lists a point for each combination of the conditions on the other axes. `found` has room for all
// points. Returns their number, or 0 for a sample, whose combinations do not repeat.
static uint32_t list_combinations(const struct figure_focus *focus, uint32_t axis, uint32_t other,
                                  uint32_t *found)
{
    const struct grid *grid = focus->grid;
    bool spans = figure_is_condition(grid, axis) || figure_is_condition(grid, other);
    // A sensitivity sweep decides nothing, so its failure types are not split into conditions.
    const bool is_split = !grid->is_sensitivity;
    uint32_t n = 0;
    for (uint32_t c = 0; c < (is_split ? grid->n_conditions : grid->n_points); c++) {
        const uint32_t point = is_split ? focus->centers[c] : c;
        bool is_new = point != GRID_NONE;
        for (uint32_t i = 0; is_new && (spans || !is_split) && i < n; i++) {
            is_new = !figure_is_alike(grid, found[i], point, axis, other);
        }
        if (is_new) {
            found[n++] = point;
        }
        if (spans && n > SEARCHED_MAX) {
            return 0;
        }
    }
    uint32_t n_markers = spans ? grid->n_conditions : grid->n_points;
    return n > FIGURE_LINES_MAX && n > n_markers / 2 ? 0 : n;
}

bool figure_must_pool(const struct figure_focus *focus, uint32_t axis, uint32_t other)
{
    if (count_other_conditions(focus->grid, axis, other) == 0) {
        return false;
    }
    uint32_t *found = util_calloc(focus->grid->n_points, sizeof(*found));
    uint32_t n = list_combinations(focus, axis, other, found);
    free(found);
    return n == 0;
}

// Takes evenly spaced combinations. The focused one replaces its nearest neighbour.
static void choose_conditions(struct figure_lines *lines, const struct figure_focus *focus,
                              const uint32_t *found)
{
    const struct grid *grid = focus->grid;
    uint32_t axis = lines->axis;
    uint32_t last = lines->n_all - 1;
    uint32_t own = 0;
    while (own < last && !figure_is_alike(grid, found[own], focus->center, axis, GRID_NONE)) {
        own++;
    }
    lines->n = lines->n_all < FIGURE_LINES_MAX ? lines->n_all : FIGURE_LINES_MAX;
    uint32_t steps = lines->n - 1;
    for (uint32_t i = 0; i < lines->n; i++) {
        bool is_own = last == 0 || i == (own * steps + last / 2) / last;
        uint32_t like = found[is_own ? own : i * last / steps];
        uint32_t anchor = figure_is_condition(grid, axis)
                              ? focus->anchors[axis]
                              : figure_hold(grid, like, axis, GRID_NONE);
        lines->cells[i] =
            (struct figure_cell){.axis = axis, .other = GRID_NONE, .anchor = anchor, .like = like};
    }
}

void figure_lines_init(struct figure_lines *lines, const struct figure_focus *focus, uint32_t axis)
{
    const struct grid *grid = focus->grid;
    *lines = (struct figure_lines){.focus = focus, .grid = grid, .axis = axis};
    if (count_other_conditions(grid, axis, GRID_NONE) > 0) {
        uint32_t *found = util_calloc(grid->n_points, sizeof(*found));
        lines->n_all = list_combinations(focus, axis, GRID_NONE, found);
        lines->is_pooled = lines->n_all == 0;
        lines->are_conditions = lines->n_all > 0;
        if (lines->are_conditions) {
            choose_conditions(lines, focus, found);
        }
        free(found);
    }
    if (!lines->are_conditions) {
        lines->n = lines->n_all = 1;
        lines->cells[0] = (struct figure_cell){
            .axis = axis, .other = GRID_NONE, .anchor = focus->anchors[axis], .like = GRID_NONE};
    }
}

void figure_name_conditions(const struct grid *grid, uint32_t axis, uint32_t other, uint32_t point,
                            bool with_names, struct util_text *text)
{
    const char *separator = "";
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (a == axis || a == other || !figure_is_condition(grid, a)) {
            continue;
        }
        uint32_t value = point != GRID_NONE ? grid->points[point].values[a] : GRID_NONE;
        char words[UTIL_UNITS_SIZE];
        util_text_format(text, "%s%s%s%s", separator,
                         with_names ? grid_axis_title(&grid->axes[a]) : "",
                         with_names && value != GRID_NONE ? "=" : "",
                         value != GRID_NONE ? grid_value(&grid->axes[a], value, words) : "");
        separator = ", ";
    }
}

// With several axes, their names would fill the legend. The note has them.
static bool has_names(const struct figure_lines *lines)
{
    return count_other_conditions(lines->grid, lines->axis, GRID_NONE) == 1;
}

void figure_name_line(const struct figure_lines *lines, uint32_t line, struct util_text *text)
{
    const struct figure_cell *cell = &lines->cells[line];
    if (lines->are_conditions) {
        figure_name_conditions(lines->grid, lines->axis, GRID_NONE, cell->like, has_names(lines),
                               text);
    }
}

// Each condition has its own recommended values.
static void explain_held(const struct figure_lines *lines, struct util_text *text)
{
    const struct grid *grid = lines->grid;
    struct util_text first = {0};
    struct util_text other = {0};
    bool differs = false;
    figure_explain_held(lines->focus, &lines->cells[0], NULL, &first);
    for (uint32_t i = 1; i < lines->n; i++) {
        util_text_clear(&other);
        figure_explain_held(lines->focus, &lines->cells[i], NULL, &other);
        differs = differs || strcmp(util_text_string(&first), util_text_string(&other)) != 0;
    }
    util_text_add(text, differs ? "" : util_text_string(&first));
    for (uint32_t i = 0; differs && i < lines->n; i++) {
        const uint32_t condition = grid->points[lines->cells[i].like].condition;
        figure_explain_held(lines->focus, &lines->cells[i], grid->conditions[condition].label,
                            text);
    }
    util_text_release(&first);
    util_text_release(&other);
}

void figure_explain_lines(const struct figure_lines *lines, struct util_text *text)
{
    const struct grid *grid = lines->grid;
    const struct grid_axis *axis = &grid->axes[lines->axis];
    explain_held(lines, text);
    if (lines->is_pooled || (lines->are_conditions && !has_names(lines))) {
        util_text_add(text,
                      lines->is_pooled ? "Averaged over all values of " : "The legend gives ");
        figure_name_conditions(grid, lines->axis, GRID_NONE, GRID_NONE, true, text);
        util_text_add(text, ".\n");
    }
    if (lines->n < lines->n_all) {
        util_text_format(text, "%u of %u conditions are drawn.\n", lines->n, lines->n_all);
    }
    if (axis->n_groups < axis->n_values) {
        util_text_format(text, "Each marker is the mean over a range of %s.\n",
                         grid_axis_title(axis));
    }
}

double figure_lines_change(const struct figure_lines *lines, enum grid_metric metric)
{
    double most = 0;
    for (uint32_t i = 0; i < lines->n; i++) {
        double low;
        double high;
        figure_line_range(lines->grid, &lines->cells[i], metric, &low, &high);
        if (high > 0 && (high - low) / high > most) {
            most = (high - low) / high;
        }
    }
    return most;
}
