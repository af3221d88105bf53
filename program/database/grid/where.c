// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies a `where` expression to stored points.
#include <stdlib.h>
#include <string.h>

#include "database/grid/parts.h"
#include "util/allocate.h"

// Describes an axis as the sweep loader does.
static void restore_axis(struct grid *grid, uint32_t a, struct scenario_axis *restored)
{
    const struct grid_axis *axis = &grid->axes[a];
    struct scenario_axis_value *values =
        GRID_NEW(grid, struct scenario_axis_value, (uint64_t)axis->n_values + 1);
    *restored = (struct scenario_axis){.name = axis->name,
                                       .path = axis->path,
                                       .kind = axis->kind,
                                       .unit = axis->unit,
                                       .values = values,
                                       .n_values = axis->n_values};
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        if (point->values[a] != GRID_NONE) {
            values[point->values[a]] =
                (struct scenario_axis_value){.text = point->settings[a].text,
                                             .label = axis->texts[point->values[a]],
                                             .number = point->settings[a].number};
        }
    }
}

static bool holds(const struct scenario_where *where, const struct grid *grid,
                  const struct grid_point *point)
{
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (point->values[a] == GRID_NONE) {
            return false;
        }
    }
    return scenario_where_holds(where, &(struct scenario_point){.values = point->values});
}

enum grid_status grid_where(struct grid *grid, const char *text, struct scenario_where *where)
{
    struct scenario_axis *axes = GRID_NEW(grid, struct scenario_axis, (uint64_t)grid->n_axes + 1);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        restore_axis(grid, a, &axes[a]);
    }
    int status = scenario_where_parse_axes(where, axes, grid->n_axes, "--where", text);
    if (scenario_or_exit(status) != SCENARIO_OK) {
        return GRID_USAGE;
    }
    bool *is_selected = util_calloc((size_t)grid->n_points + 1, sizeof(*is_selected));
    bool has_runs = false;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        is_selected[i] = holds(where, grid, &grid->points[i]);
        has_runs = has_runs || (is_selected[i] && grid->points[i].n_runs > 0);
    }
    if (has_runs) {
        grid_select(grid, is_selected);
    } else {
        util_text_format(
            &grid->database.message,
            "--where matches no configuration of '%s' that has runs; the view v_setting "
            "lists the configurations",
            grid->name);
    }
    free(is_selected);
    return has_runs ? grid_report_error(grid) : GRID_USAGE;
}
