// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the grid share. Internal to results/.
#ifndef RECOUP_DATABASE_GRID_PARTS_H
#define RECOUP_DATABASE_GRID_PARTS_H

#include "database/grid/grid.h"
#include "database/query.h"

// ids are row numbers and mean nothing; this is the order of the plan.
#define GRID_POINT_ORDER "point.sweep_id, point.n, point.id"

// A zeroed array in the grid's memory. Exits when out of memory.
#define GRID_NEW(grid, type, count)                                                                \
    ((type *)grid_allocated(SIM_ARENA_NEW(&(grid)->arena, type, count)))
// Returns `memory`, or exits if it is NULL.
void *grid_allocated(void *memory);

// The tables and the condition of a query for the runs of a grid; see grid_statement.
#define GRID_RUNS_SQL " run JOIN point ON point.id = run.point_id WHERE %s"
// The same after the name of a table that has rows for each run.
#define GRID_OF_RUNS_SQL                                                                           \
    " JOIN run ON run.id = run_id JOIN point ON point.id = run.point_id WHERE %s"

// The loaders leave their errors in `grid->queries`, and load nothing after one.
void grid_load(struct grid *grid); // everything
void grid_load_axes(struct grid *grid);
void grid_load_origins(struct grid *grid); // the current points, and `with`
void grid_load_details(struct grid *grid); // causes, phases, crashes, findings, builds, plan
void grid_load_idle(struct grid *grid);    // the counts of faults, and unused options
void grid_load_bounds(struct grid *grid);  // after the plan and the origins

// Everything that follows from the points.
void grid_digest(struct grid *grid);
// Finds the conditions and the current points, and digests them all.
void grid_split(struct grid *grid);
// Sets the outcomes and the costs of a point from its runs.
void grid_summarize_point(struct grid_point *point);
// Sets `first`, once the grid has its conditions.
void grid_find_first_runs(struct grid *grid);
// Sets `has_fewer_runs`, and scales the means of such points. It must be called only once.
void grid_scale_short_points(struct grid *grid);
// Does what grid_where describes, for at least one selected point.
void grid_select(struct grid *grid, const bool *is_selected);
// Sets the `ids` of a grid from its points. Their memory is that of `owner`.
void grid_index_points(struct grid *owner, struct grid *grid);
// Makes `part` the grid of n > 0 points of `whole`, without its digest and without crashes. Its
// memory is that of `owner`.
void grid_take_points(struct grid *owner, const struct grid *whole, const uint32_t *points,
                      uint32_t n, struct grid *part);
// Labels a point by the axes that have several values, if there are any.
void grid_label_point(struct grid *grid, struct grid_point *point);
// Gives a pooled point the known issues that its members have so far.
void grid_pool_flags(const struct grid *pooled, struct grid_point *point);
// Does what grid_read_metric describes, for a pooled point.
void grid_pool_metric(const struct grid *pooled, const struct grid_point *point,
                      const struct model_metric *metric, struct run_weighted *values);
// Sets the groups of an axis from its values.
void grid_group_values(struct grid *grid, struct grid_axis *axis);

// Prepares `format` with the grid's condition on `point` in place of its %s.
struct database_statement grid_statement(const struct grid *grid, const char *format);
// Returns the number that such a query selects, or 0 after an error.
uint64_t grid_count(const struct grid *grid, const char *format);
// Steps to the next row, and returns the point whose id is in its first column. After the last row,
// it releases the statement and returns NULL.
struct grid_point *grid_next_point(const struct grid *grid, struct database_statement *s);
// A column as text that the grid owns; "" for null.
const char *grid_column(struct grid *grid, struct database_statement *s, int column);
// Turns the error of the grid's queries, if there is one, into its message and a status.
enum grid_status grid_report_error(struct grid *grid);

#endif
