// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the options and the plan that a sweep stored. Internal to results/recommend/.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_PLAN_H
#define RECOUP_RESULTS_RECOMMEND_STORED_PLAN_H

#include "flink/hazards/check.h"
#include "results/survey/survey.h"
#include "sim/arena.h"

#define RECOMMEND_TEXT 160u

// Copies a stored YAML scalar without its quotes. Returns false if it does not fit.
bool recommend_unquote(const char *text, char *value, size_t size);
// Writes a stored value of a Flink option in Flink's syntax. A sampled value is rounded.
void recommend_flink_value(const char *key, const char *text, bool is_sampled,
                           char value[RECOMMEND_TEXT]);
// Adds a stored option to a fix, placed in the user's files. Of JVM options, only -Xrs is stored,
// so it is added to those that the files have. Without a context, the option has no place.
void recommend_place_option(const struct hazard_context *context, struct hazard_fix *fix,
                            const struct hazard_option *stored);
// Reads a member of the sweep's origin: a list of texts, or one text. Returns a SQLite code.
int recommend_read_origin(const struct survey *survey, const char *path,
                          struct hazard_overrides *list);
// Appends the fixes that the sweep stored to a plan, whose texts are kept in `arena`. They are
// placed in the files of `context`, unless that is NULL. Returns a SQLite code.
int recommend_read_plan(const struct survey *survey, const struct hazard_context *context,
                        struct sim_arena *arena, struct hazard_report *plan);
// The same for the fixes that were advised after the runs of a sweep without them.
int recommend_read_advised(const struct survey *survey, const struct hazard_context *context,
                           struct sim_arena *arena, struct hazard_report *plan);

#endif
