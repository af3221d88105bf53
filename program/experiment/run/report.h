// SPDX-License-Identifier: GPL-3.0-or-later
//
// The text output of one run: the result, the failover, lost work by cause and stage, event log
// I/O, problems and checks. The verbose form adds all phases, invariants and assumptions.
#ifndef RECOUP_EXPERIMENT_RUN_REPORT_H
#define RECOUP_EXPERIMENT_RUN_REPORT_H

#include "experiment/run/run.h"
#include "util/page.h"

#define RUN_REPORT_LINES 35u // that a page aims at, on a terminal of 80 columns or more

// Appends the page. Lists that would make it longer than RUN_REPORT_LINES are cut, unless the
// run is verbose.
void run_report(const struct run_view *run, const struct util_style *style, struct util_text *text);

// Appends what a headline must add: that Flink cannot recover the job, or that its configuration is
// incomplete. Each sentence begins with a space.
void run_describe_limits(const struct scenario *scenario, struct util_text *text);
// The verdict alone, as sentences (also the first lines of the page).
void run_verdict(const struct run_view *run, struct util_text *text);

#endif
