// SPDX-License-Identifier: GPL-3.0-or-later
//
// A crash to be tried on a staging cluster: the commands for the place where the configuration was
// found, and what the simulation expects, so that `recoup postmortem` can hold it against the logs.
#ifndef RECOUP_ADVISOR_POSTMORTEM_DRILL_H
#define RECOUP_ADVISOR_POSTMORTEM_DRILL_H

#include "results/run/record.h"
#include "scenarios/config/config.h"
#include "scenarios/loader/scenario.h"
#include "util/page.h"

// The moment of the crash, as a share of the undisturbed job: most of the work is done by then.
#define DRILL_PERCENT 60

struct drill {                  // everything here is borrowed
    const struct config_file *file;
    const struct config *config;
    const char *job;                // the scenario's path; NULL: none, and nothing is expected
    const struct results_record *runs; // with the crash at that moment
    uint32_t n_runs;
};

// False when out of memory.
bool drill_text(const struct drill *drill, const struct results_style *style,
                struct results_text *text);

#endif
