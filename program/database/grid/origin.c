// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the points of a sweep relate to its scenario.
#include "database/grid/parts.h"

static void load_marks(struct grid *grid)
{
    struct database_statement s =
        grid_statement(grid, "SELECT point.id, is_current, is_fixed, coalesce(is_own_condition, 1),"
                             " job_arguments, current_axes"
                             " FROM point LEFT JOIN point_origin ON point_id = point.id WHERE %s");

    for (struct grid_point *point; (point = grid_next_point(grid, &s)) != NULL;) {
        point->is_current = sqlite3_column_int(s.statement, 1) != 0;
        point->is_fixed = sqlite3_column_int(s.statement, 2) != 0;
        point->has_own_condition = sqlite3_column_int(s.statement, 3) != 0;
        point->job_arguments = grid_column(grid, &s, 4);
        for (uint32_t a = 0; a < grid->n_axes; a++) {
            point->settings[a].is_current =
                ((uint64_t)sqlite3_column_int64(s.statement, 5) >> a & 1) != 0;
        }
    }
}

static void load_with(struct grid *grid, uint32_t axis)
{
    struct database_statement s = grid_statement(
        grid, "SELECT point_id, path, text, count(*) OVER (PARTITION BY point_id)"
              " FROM axis_with JOIN point ON point.id = point_id WHERE %s AND axis_id = ?"
              " ORDER BY point_id, axis_with.n");

    DATABASE_BIND(&s, grid->axes[axis].id);
    for (struct grid_point *point; (point = grid_next_point(grid, &s)) != NULL;) {
        struct grid_setting *setting = &point->settings[axis];

        if (setting->with == NULL) {
            setting->with =
                GRID_NEW(grid, struct grid_with, (uint64_t)sqlite3_column_int64(s.statement, 3));
        }
        setting->with[setting->n_with++] =
            (struct grid_with){grid_column(grid, &s, 1), grid_column(grid, &s, 2)};
    }
}

static void load_earlier_verdicts(struct grid *grid)
{
    struct database_statement s =
        grid_statement(grid, "SELECT point_id, verdict, rule, reason, is_recommended, is_on_front,"
                             " is_common"
                             " FROM point_role JOIN point ON point.id = point_id WHERE %s");

    for (struct grid_point *point; (point = grid_next_point(grid, &s)) != NULL;) {
        const bool has_name = sqlite3_column_type(s.statement, 1) != SQLITE_NULL;

        point->earlier =
            (struct grid_verdict){.name = has_name ? grid_column(grid, &s, 1) : NULL,
                                  .rule = grid_column(grid, &s, 2),
                                  .reason = grid_column(grid, &s, 3),
                                  .is_recommended = sqlite3_column_int(s.statement, 4) != 0,
                                  .is_common = sqlite3_column_int(s.statement, 6) != 0,
                                  .has_front = sqlite3_column_type(s.statement, 5) != SQLITE_NULL,
                                  .is_on_front = sqlite3_column_int(s.statement, 5) != 0};
    }
}

void grid_load_origins(struct grid *grid)
{
    load_marks(grid);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        load_with(grid, a);
    }
    if (grid->has_earlier_rule) {
        load_earlier_verdicts(grid);
    }
}
