// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs that a limit of the simulation cut off while the job still made progress. They count as
// hung, but their costs are incomplete. A job that really hangs has another cause than the limit.
#ifndef RECOUP_RESULTS_RUN_CUT_OFF_H
#define RECOUP_RESULTS_RUN_CUT_OFF_H

#include "results/run/cost.h"

// Whether a run was cut off before it was as late as a hung job is assumed to be. Its costs can
// then also be too high, so they are not lower bounds. `faultless_ns` is at most 0 if unknown.
bool results_is_cut_early(enum model_root_cause cause, int64_t duration_ns, int64_t faultless_ns);
// The same for a recorded run.
bool results_record_is_cut_early(const struct results_record *record);
// Returns the outcomes of a single run, for the functions below.
struct results_outcomes results_outcomes_of_run(const struct results_run *run);

// Returns the number of runs that were cut off.
uint32_t results_cut_off_count(const struct results_outcomes *outcomes);
// If runs were cut off, appends sentences with the effect on the means and the limit to raise.
// `runs` names those runs, as in "some runs"; NULL gives their number.
void results_cut_off_describe(const struct results_outcomes *outcomes, const char *runs,
                              struct results_text *text);
// If runs were cut off, writes the member "cut_off" into the open object.
void results_cut_off_json(const struct results_outcomes *outcomes, struct results_json *json);

#endif
