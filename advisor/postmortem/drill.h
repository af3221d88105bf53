// SPDX-License-Identifier: GPL-3.0-or-later
//
// Instructions for crashing one JobManager on a staging cluster, with the simulated outcome.
#ifndef RECOUP_ADVISOR_POSTMORTEM_DRILL_H
#define RECOUP_ADVISOR_POSTMORTEM_DRILL_H

#include "results/run/cost.h"
#include "scenarios/config/config.h"
#include "util/page.h"

// The time of the crash, as a percentage of the fault-free duration.
#define DRILL_PERCENT 60

struct drill {                  // everything here is borrowed
    const struct config_file *file;
    const struct config *config;
    const char *job;                // the scenario's path, or NULL
    struct results_summary summary; // of runs with that crash; has no runs without a job
};

// Appends the instructions.
void drill_text(const struct drill *drill, const struct results_style *style,
                struct results_text *text);

#endif
