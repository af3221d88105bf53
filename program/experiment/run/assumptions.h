// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sentences on the assumed values of a job that can decide a result.
#ifndef RECOUP_EXPERIMENT_RUN_ASSUMPTIONS_H
#define RECOUP_EXPERIMENT_RUN_ASSUMPTIONS_H

#include "loader/scenario.h"
#include "util/text.h"

// Appends a sentence if the time for which a stage reads partitions of TaskManagers is assumed.
void run_describe_assumed_reading(const struct scenario *scenario, struct util_text *text);
// Appends sentences if the job writes an event log, and only the preset names its storage.
void run_describe_assumed_storage(const struct scenario *scenario, struct util_text *text);
// Appends one sentence if event log bytes rest on an assumed number or size of
// splits.
void run_print_assumed_splits(const struct scenario *scenario, struct util_text *text);

// The consequence of pulled splits, as a format for the name of the stage.
#define RUN_PULLED_SPLITS                                                                          \
    "The subtasks of %s pull their splits, so all finish at the end of the stage "                 \
    "(source.assignment)"
// Appends that sentence if a source with several waves pulls its splits by default. A failure then
// loses far more work than its subtasks' duration suggests.
void run_describe_assumed_assignment(const struct scenario *scenario, struct util_text *text);

#endif
