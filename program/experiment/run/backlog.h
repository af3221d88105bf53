// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every command says about work that was lost to slow storage (models/storage/backlog.h).
#ifndef RECOUP_EXPERIMENT_RUN_BACKLOG_H
#define RECOUP_EXPERIMENT_RUN_BACKLOG_H

#include "experiment/run/columns.h"
#include "util/text.h"

struct run_backlog { // of one run, or the sums or means of several
    double loss_ns[MODEL_BACKLOG_REMEDIES];
    double all_lost_ns; // with any cause
    double longest_lag_ns;
};

// The backlog of one run.
struct run_backlog run_backlog_of(const struct model_result *result);
// Adds the run with these columns.
void run_backlog_add_run(struct run_backlog *sum, const struct run_value *values);
// Adds a share of another backlog.
void run_backlog_add(struct run_backlog *sum, const struct run_backlog *other, double share);
// The share of all lost work that the backlog caused.
double run_backlog_share(const struct run_backlog *backlog);
// Whether that share is worth a note on several runs.
bool run_backlog_matters(const struct run_backlog *backlog);
// Appends sentences on the loss and its remedy, if there is a loss. `where` follows "too slow".
void run_backlog_describe(const struct run_backlog *backlog, const char *where,
                          struct util_text *text);

#endif
