// SPDX-License-Identifier: GPL-3.0-or-later
//
// The default sweep of a job, as a sweep file with the plan of the advice.
#ifndef RECOUP_ADVISOR_ADVISE_SWEEP_FILE_H
#define RECOUP_ADVISOR_ADVISE_SWEEP_FILE_H

#include "advisor/advise/advice.h"

#define ADVICE_SWEEP_NAME "<default sweep>" // of its file, in messages

// The name of a job's default sweep.
const char *advice_sweep_name(const struct advise_job *job);
// Appends the sweep file for the job, the axes and the plan of the advice. `path` is how the file
// refers to the job. With `has_timeouts`, the default axes are followed by a sensitivity sweep of
// each timeout. Errors go to the status of the advice's job.
void advice_write_sweep(struct advice *advice, const char *path, bool has_timeouts,
                        struct results_text *text);
// Appends a sweep file with only the job, which needs no simulation.
void advice_write_bare_job(struct advise_job *job, struct results_text *text);
// Appends the plan, as scenario_sweep_add_plan takes it.
void advice_write_fixes(struct advice *advice, struct results_text *text);
// Appends a sweep file with the job and the plan, but without axes.
void advice_write_fixed_job(struct advice *advice, struct results_text *text);

#endif
