// SPDX-License-Identifier: GPL-3.0-or-later
//
// The default sweep of a job: `recoup sweep JOB` runs it, and `recoup advise` takes its result.
#ifndef RECOUP_ADVISOR_ADVISE_TUNING_H
#define RECOUP_ADVISOR_ADVISE_TUNING_H

#include "advisor/advise/advice.h"

#define ADVICE_SWEEP_NAME "<default sweep>" // of its file, in messages

// The Flink option that a KEY of --vary stands for; NULL if it is none.
const char *advice_axis_option(const char *name);
// Appends the sweep file for the job, the axes and the plan of the advice. `path` is how the file
// refers to the job. Errors go to the status of the advice's job.
void advice_write_sweep(struct advice *advice, const char *path, struct results_text *text);
// Runs the default sweep and adds the balanced setting to the plan. Does nothing unless the input
// asks for tuning and the plan leaves the job with recovery.
void advice_tune(struct advice *advice);

#endif
