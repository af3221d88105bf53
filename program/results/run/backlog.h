// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every command says about work that was lost to slow storage (models/storage/backlog.h).
#ifndef RECOUP_RESULTS_RUN_BACKLOG_H
#define RECOUP_RESULTS_RUN_BACKLOG_H

#include "results/run/columns.h"
#include "util/text.h"

struct results_backlog { // of one run, or the sums or means of several
    double loss_ns[MODEL_BACKLOG_REMEDIES];
    double all_lost_ns; // with any cause
    double longest_lag_ns;
};

// The backlog of one run.
struct results_backlog results_backlog_of(const struct model_result *result);
// Adds the run with these columns.
void results_backlog_add_run(struct results_backlog *sum, const struct results_value *values);
// Adds a share of another backlog.
void results_backlog_add(struct results_backlog *sum, const struct results_backlog *other,
                         double share);
// The share of all lost work that the backlog caused.
double results_backlog_share(const struct results_backlog *backlog);
// Whether that share is worth a note on several runs.
bool results_backlog_matters(const struct results_backlog *backlog);
// Appends sentences on the loss and its remedy, if there is a loss. `where` follows "too slow".
void results_backlog_describe(const struct results_backlog *backlog, const char *where,
                              struct results_text *text);

#endif
