// SPDX-License-Identifier: GPL-3.0-or-later
//
// The text output of one run: the result, the failover, lost work by cause and stage, event log
// I/O, problems and checks. The verbose form adds all phases, invariants and assumptions.
#ifndef RECOUP_RESULTS_RUN_REPORT_H
#define RECOUP_RESULTS_RUN_REPORT_H

#include "results/run/run.h"
#include "util/page.h"

#define RESULTS_REPORT_LINES 35u // that a page aims at, on a terminal of 80 columns or more

// Appends the page. Lists that would make it longer than RESULTS_REPORT_LINES are cut, unless the
// run is verbose.
void results_run_report(const struct results_run *run, const struct results_style *style,
                        struct results_text *text);

// Appends what a headline must add: that Flink cannot recover the job, or that its configuration is
// incomplete. Each sentence begins with a space.
void results_describe_limits(const struct scenario *scenario, struct results_text *text);
// The verdict alone, as sentences (also the first lines of the page).
void results_run_verdict(const struct results_run *run, struct results_text *text);

#endif
