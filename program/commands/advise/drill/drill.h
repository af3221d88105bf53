// SPDX-License-Identifier: GPL-3.0-or-later
//
// Instructions for crashing one JobManager on a staging cluster, with the simulated outcome.
#ifndef RECOUP_COMMANDS_ADVISE_DRILL_DRILL_H
#define RECOUP_COMMANDS_ADVISE_DRILL_DRILL_H

#include "config/config.h"
#include "experiment/run/cost.h"
#include "util/page.h"

struct drill {                  // everything here is borrowed
    const struct config_file *file;
    const struct config *config;
    const char *job;                // the scenario's path, or NULL
    char sink[MODEL_NAME_MAX];      // the stage that writes the output; "" without a job
    double start_share;             // of the job's duration, at which that stage starts
    struct util_text output_risks;  // lost or duplicate rows; the caller releases it
    struct run_summary summary;     // of runs with that crash; has no runs without a job
};

// Sets the sink and the time of its start, for a job that takes `duration_ns` without a failure.
void drill_aim(struct drill *drill, const struct model_config *config, double duration_ns);

// Appends the instructions.
void drill_text(const struct drill *drill, const struct util_style *style, struct util_text *text);

#endif
