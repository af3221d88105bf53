// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sweep of a job, with or without --vary, as the sweep file that it equals.
#ifndef RECOUP_ADVISOR_ADVISE_SWEEP_FILE_H
#define RECOUP_ADVISOR_ADVISE_SWEEP_FILE_H

#include "advisor/advise/advice.h"
#include "scenarios/loader/sweep/sweep.h"

#define ADVICE_SWEEP_NAME "<default sweep>" // of that file in messages

// The name of the job's sweep.
const char *advice_sweep_name(const struct advise_job *job);
// Writes a sweep file that has the job, but no axes and no fixes.
void advice_write_bare_job(struct advise_job *job, struct results_text *text);
// Writes the sweep file of the job at `path`, once its fixes are proposed. `has_timeouts`: the
// default sweep gets the tables of the timeouts.
void advice_write_sweep(struct advice *advice, const char *path, bool has_timeouts,
                        struct results_text *text);
// Writes the proposed fixes for scenario_sweep_add_plan, with the options that move with the axes
// of `varied`, which may be NULL.
void advice_write_fixes(struct advice *advice, const struct scenario_sweep *varied,
                        struct results_text *text);
// Loads such a file with those fixes. Returns as scenario_sweep_load does.
int advice_load_sweep(struct advice *advice, const struct results_text *text,
                      const struct scenario_sweep *varied, scenario_importer *importer,
                      struct scenario_sweep *sweep);

#endif
