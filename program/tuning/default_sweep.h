// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sweep of a job, with or without --vary.
#ifndef RECOUP_TUNING_DEFAULT_SWEEP_H
#define RECOUP_TUNING_DEFAULT_SWEEP_H

#include "fixes/proposal.h"
#include "loader/sweep/sweep.h"

#define ADVICE_SWEEP_NAME "<default sweep>" // in messages

// The name of the job's sweep.
const char *tuning_sweep_name(const struct advise_job *job);
// Reads and checks the axes of --vary, which the fixes depend on. Returns as scenario_sweep_load
// does, and `varied` gets only axes and messages.
int tuning_read_varied(struct advise_job *job, struct scenario_sweep *varied);
// Wrong output is rare, so this raises the default number of runs for a job with a sink. If the
// sweep chooses among values, only those that could win get that many.
void tuning_adapt_runs(const struct hazard_context *context, struct scenario_sweep *sweep);
// Fills an empty draft with the proposed fixes, as the plan of struct scenario_sweep_source. It has
// the options that move with the axes of `varied`, which may be NULL.
void tuning_draft_plan(struct proposal *proposal, const struct scenario_sweep *varied,
                       struct scenario_sweep_draft *plan);
// Builds the sweep of the job at `path`, once its fixes are proposed. `varied` may be NULL. If it
// `is_shown`, a default sweep also gets the rows and tables that choose nothing.
// Returns as scenario_sweep_load does.
int tuning_load_sweep(struct proposal *proposal, const char *path,
                      const struct scenario_sweep *varied, bool is_shown,
                      struct scenario_sweep *sweep);

#endif
