// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the survey share. Internal to results/.
#ifndef RECOUP_RESULTS_SURVEY_PARTS_H
#define RECOUP_RESULTS_SURVEY_PARTS_H

#include "results/database/query.h"
#include "results/survey/survey.h"

// ids are row numbers and mean nothing; this is the order of the plan.
#define SURVEY_POINT_ORDER "point.sweep_id, point.n, point.id"

// A zeroed array in the survey's memory. Exits when out of memory.
#define SURVEY_NEW(survey, type, count)                                                            \
    ((type *)survey_allocated(SIM_ARENA_NEW(&(survey)->arena, type, count)))
// Returns `memory`, or exits if it is NULL.
void *survey_allocated(void *memory);

// The tables and the condition of a query for the runs of a survey; see survey_statement.
#define SURVEY_RUNS_SQL " run JOIN point ON point.id = run.point_id WHERE %s"
// The same after the name of a table that has rows for each run.
#define SURVEY_OF_RUNS_SQL                                                                         \
    " JOIN run ON run.id = run_id JOIN point ON point.id = run.point_id WHERE %s"

// The loaders leave their errors in `survey->queries`, and load nothing after one.
void survey_load(struct survey *survey); // everything
void survey_load_axes(struct survey *survey);
void survey_load_origins(struct survey *survey); // the current points, and `with`
void survey_load_details(struct survey *survey); // causes, phases, crashes, findings, builds, plan
void survey_load_idle(struct survey *survey);    // the counts of faults, and unused options
void survey_load_bounds(struct survey *survey);  // after the plan and the origins

// Everything that follows from the points.
void survey_digest(struct survey *survey);
// Finds the conditions and the current points, and digests them all.
void survey_split(struct survey *survey);
// Does what survey_where describes, for at least one selected point.
void survey_select(struct survey *survey, const bool *is_selected);
// Sets the `ids` of a survey from its points. Their memory is that of `owner`.
void survey_index_points(struct survey *owner, struct survey *survey);
// Makes `part` the survey of n > 0 points of `whole`, without its digest and without crashes. Its
// memory is that of `owner`.
void survey_take_points(struct survey *owner, const struct survey *whole, const uint32_t *points,
                        uint32_t n, struct survey *part);
// Labels a point by the axes that have several values, if there are any.
void survey_label_point(struct survey *survey, struct survey_point *point);
// Gives a pooled point the known issues that its members have so far.
void survey_pool_flags(const struct survey *pooled, struct survey_point *point);
// Does what survey_read_metric describes, for a pooled point.
void survey_pool_metric(const struct survey *pooled, const struct survey_point *point,
                        const struct model_metric *metric, struct results_value *values);
// Sets the groups of an axis from its values.
void survey_group_values(struct survey *survey, struct survey_axis *axis);

// Prepares `format` with the survey's condition on `point` in place of its %s.
struct results_statement survey_statement(const struct survey *survey, const char *format);
// Returns the number that such a query selects, or 0 after an error.
uint64_t survey_count(const struct survey *survey, const char *format);
// Steps to the next row, and returns the point whose id is in its first column. After the last row,
// it releases the statement and returns NULL.
struct survey_point *survey_next_point(const struct survey *survey, struct results_statement *s);
// A column as text that the survey owns; "" for null.
const char *survey_column(struct survey *survey, struct results_statement *s, int column);
// Turns the error of the survey's queries, if there is one, into its message and a status.
enum survey_status survey_report_error(struct survey *survey);

#endif
