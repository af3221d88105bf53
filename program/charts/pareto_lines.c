// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lines of the trade-off chart. They join points that were simulated, and never averages.
#include "charts/pareto.h"

static bool can_have_line(const struct figure_focus *focus, uint32_t axis)
{
    return focus->is_shown[axis] && !figure_is_condition(focus->grid, axis) &&
           focus->grid->axes[axis].n_values <= GRID_GROUPS_MAX;
}

// Lists the settings by their effect on lost work, and returns their number. Those of the event log
// come first, because they trade lost work for I/O.
static uint32_t rank_settings(const struct figure_focus *focus, uint32_t axes[GRID_AXES_MAX])
{
    const struct grid_axis *all = focus->grid->axes;
    double effects[GRID_AXES_MAX];
    uint32_t n = 0;
    for (uint32_t a = 0; a < focus->grid->n_axes; a++) {
        if (!can_have_line(focus, a)) {
            continue;
        }
        effects[a] = figure_axis_range(focus, a, GRID_LOST_WORK);
        uint32_t place = n++;
        for (; place > 0; place--) {
            const uint32_t before = axes[place - 1];
            bool is_alike = all[before].is_log_setting == all[a].is_log_setting;
            if (is_alike ? effects[before] >= effects[a] : all[before].is_log_setting) {
                break;
            }
            axes[place] = before;
        }
        axes[place] = a;
    }
    return n;
}

// The line along `axis` through an anchor, but with `value` on the axis `across`, if there is one.
static struct pareto_line find_line(const struct figure_focus *focus, uint32_t anchor,
                                    uint32_t axis, uint32_t across, uint32_t value)
{
    const struct grid *grid = focus->grid;
    struct pareto_line line = {.axis = axis};
    for (uint32_t step = 0; step < grid->axes[axis].n_values; step++) {
        for (uint32_t i = 0; i < grid->n_points; i++) {
            const uint32_t *values = grid->points[i].values;
            bool is_on_line = values[axis] == step && figure_is_plotted(focus, i);
            for (uint32_t a = 0; is_on_line && a < grid->n_axes; a++) {
                is_on_line = a == axis ||
                             values[a] == (a == across ? value : grid->points[anchor].values[a]);
            }
            if (is_on_line) {
                line.points[line.n_points++] = i;
                break;
            }
        }
    }
    return line;
}

// Of too many lines, the last one gives way to that of the focused setting.
static void add_line(struct pareto_lines *lines, struct pareto_line line, bool is_focused)
{
    if (line.n_points < 2) {
        return;
    }
    lines->n_all++;
    if (lines->n < FIGURE_LINES_MAX) {
        lines->lines[lines->n++] = line;
    }
    if (is_focused) {
        lines->first = lines->n - 1;
        lines->lines[lines->first] = line;
    }
}

static void add_conditions(struct pareto_lines *lines, const struct figure_focus *focus,
                           uint32_t axis)
{
    const struct grid *grid = focus->grid;
    *lines = (struct pareto_lines){.across = GRID_NONE, .are_conditions = true};
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        if (focus->centers[c] != GRID_NONE) {
            const uint32_t anchor = figure_anchor(grid, focus->centers[c], axis, GRID_NONE);
            add_line(lines, find_line(focus, anchor, axis, GRID_NONE, 0),
                     focus->centers[c] == focus->center);
        }
    }
}

void pareto_lines_init(struct pareto_lines *lines, const struct figure_focus *focus)
{
    const struct grid *grid = focus->grid;
    uint32_t axes[GRID_AXES_MAX];
    const uint32_t n = focus->has_alternatives ? rank_settings(focus, axes) : 0;
    if (n > 0 && focus->has_few_conditions) {
        add_conditions(lines, focus, axes[0]);
        return;
    }
    if (n >= 2) {
        const uint32_t anchor = figure_anchor(grid, focus->center, axes[0], axes[1]);
        *lines = (struct pareto_lines){.across = axes[1]};
        for (uint32_t value = 0; value < grid->axes[axes[1]].n_values; value++) {
            add_line(lines, find_line(focus, anchor, axes[0], axes[1], value),
                     value == grid->points[focus->center].values[axes[1]]);
        }
        if (lines->n >= 2) {
            return;
        }
    }
    // The sweep is not a grid, but may vary one setting at a time.
    *lines = (struct pareto_lines){.across = GRID_NONE};
    for (uint32_t i = 0; i < n; i++) {
        const uint32_t anchor = figure_anchor(grid, focus->center, axes[i], GRID_NONE);
        add_line(lines, find_line(focus, anchor, axes[i], GRID_NONE, 0), false);
    }
}

uint32_t pareto_line_of(const struct pareto_lines *lines, uint32_t point)
{
    for (uint32_t line = 0; line < lines->n; line++) {
        for (uint32_t i = 0; i < lines->lines[line].n_points; i++) {
            if (lines->lines[line].points[i] == point) {
                return line;
            }
        }
    }
    return GRID_NONE;
}

bool pareto_line_is_ruled_out(const struct grid *grid, const struct pareto_line *line)
{
    for (uint32_t i = 1; i < line->n_points; i++) {
        if (grid->points[line->points[i - 1]].exclusion == NULL &&
            grid->points[line->points[i]].exclusion == NULL) {
            return false;
        }
    }
    return true;
}

bool pareto_lines_share_axis(const struct pareto_lines *lines)
{
    return lines->n == 1 || (lines->n > 0 && lines->are_conditions) || lines->across != GRID_NONE;
}
