// SPDX-License-Identifier: GPL-3.0-or-later
#ifndef RECOUP_DATABASE_DEFINITION_H
#define RECOUP_DATABASE_DEFINITION_H

#include "loader/sweep/sweep.h"
#include "util/text.h"

// The rule by which a sweep selects its setting, as in column `selection` of table `sweep`. A sweep
// with another number shows what it has stored, and recommends nothing.
#define DATABASE_SELECTION_VERSION 12u

// Whether a point belongs to the step of a stepwise sweep that varies `axis` around `center`. A
// step on a condition axis or on the fixes has only its center.
bool database_point_is_in_step(const struct scenario_sweep *sweep, uint32_t center, uint32_t axis,
                               uint32_t point);
// Whether a stepwise sweep varies the axis with this path after all others.
bool database_axis_is_tuned_last(const char *path);
// The axis of a step. They go from the last to the first, but `last` ends them if it is an axis.
uint32_t database_step_axis(uint32_t step, uint32_t n_axes, uint32_t last);
// Whether a point runs if each condition keeps its current values. Only a stepwise sweep omits
// some.
bool database_point_is_in_first_path(const struct scenario_sweep *sweep, uint32_t point);
// The runs that a point has whatever the results. A race gives all runs to the job as written and
// to its current values.
uint32_t database_point_least_runs(const struct scenario_sweep *sweep, uint32_t point);
// The number of points that a complete sweep has run. It does not depend on what is chosen.
uint32_t database_sweep_count_points(const struct scenario_sweep *sweep);

// What a sweep asks, as one JSON object: axes with their values, `where`, replications, random
// numbers, measures. Column `definition` of table `sweep`. No paths of files, which depend on where
// the sweep was started.
void database_sweep_definition(const struct scenario_sweep *sweep, struct util_text *text);

const char *database_axis_kind_name(enum scenario_axis_kind kind); // "ns"

// What tables call an axis: its name, unless that is only the last word of a Flink option. Then
// the last two, as in "heartbeat.timeout". Points into `name` or `path`.
const char *database_axis_title(const char *name, const char *path);

// SQL over table `sweep`. Single runs have no JSON definition.
#define DATABASE_SWEEP_DEFINITION_SQL "iif(json_valid(definition), definition, '{}')"
#define DATABASE_SWEEP_IS_STRATIFIED_SQL                                                           \
    "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.random_numbers') = 'stratified'"
// The number of runs that select the point of a tuning sweep; NULL for any other sweep.
#define DATABASE_SWEEP_TUNING_SQL                                                                  \
    "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.replications.tuning')"
#define DATABASE_SWEEP_IS_STEPWISE_SQL                                                             \
    "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.replications.one_at_a_time') IS NOT NULL"
// The name of the sweep that a sensitivity sweep belongs to; NULL for any other.
#define DATABASE_SWEEP_PARENT_SQL                                                                  \
    "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.origin.parent')"
#define DATABASE_SENSITIVITY_SWEEPS_SQL                                                            \
    "SELECT id FROM sweep WHERE " DATABASE_SWEEP_PARENT_SQL " IS NOT NULL"
// SQL over table `run`. A column that a run has not measured is NULL.
#define DATABASE_WRONG_OUTPUT_SQL "coalesce(job_wrong_output, job_outcome = 'wrong-output')"
#define DATABASE_REQUESTS_SQL                                                                      \
    "coalesce(io_server_requests, io_requests_create + io_requests_append + io_requests_flush +"   \
    " io_requests_sync + io_requests_close + io_requests_read + io_requests_list +"                \
    " io_requests_remove + io_requests_mkdir)"
// Returns scenario_accepted_causes of a sweep's job, as its definition stores them. Only the same
// build can compare such numbers.
int64_t database_sweep_accepted_causes(const struct scenario_sweep *sweep);

#endif
