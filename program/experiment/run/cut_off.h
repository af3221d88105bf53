// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs that a limit of the simulation cut off while the job still made progress. They count as
// hung, but their costs are incomplete. A job that really hangs has another cause than the limit.
#ifndef RECOUP_EXPERIMENT_RUN_CUT_OFF_H
#define RECOUP_EXPERIMENT_RUN_CUT_OFF_H

#include "experiment/run/cost.h"

// Whether a run was cut off before it was as late as a hung job is assumed to be. Its costs can
// then also be too high, so they are not lower bounds. `faultless_ns` is at most 0 if unknown.
bool run_is_cut_early(enum model_root_cause cause, int64_t duration_ns, int64_t faultless_ns);
// The same for a recorded run.
bool run_record_is_cut_early(const struct run_record *record);
// Returns the outcomes of a single run, for the functions below.
struct run_outcomes run_outcomes_of_run(const struct run_view *run);

// Returns the number of runs that were cut off.
uint32_t run_cut_off_count(const struct run_outcomes *outcomes);
// If runs were cut off, appends sentences with the effect on the means and the limit to raise.
// `runs` names those runs, as in "some runs"; NULL gives their number.
void run_cut_off_describe(const struct run_outcomes *outcomes, const char *runs,
                          struct util_text *text);
// If runs were cut off, writes the member "cut_off" into the open object.
void run_cut_off_json(const struct run_outcomes *outcomes, struct util_json *json);

#endif
