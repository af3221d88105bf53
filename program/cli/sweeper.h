// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects a sweep to the command line: its errors, progress and signals.
#ifndef RECOUP_CLI_SWEEPER_H
#define RECOUP_CLI_SWEEPER_H

#include "advisor/advise/experiments/trial.h"
#include "campaigns/sweep/sweep.h"
#include "cli/many.h"

struct cli_sweeper { // must not be moved
    struct cli_many *shared;
    struct campaign_sweep_options options; // with one shard and without a database at first
    struct campaign_sweep_outcome outcome; // to be released
    int (*finished)(void *context, struct survey *survey, struct study *study); // as in the options
    void *finished_context;
    const struct advise_job *job; // whose trials are stored instead of being repeated; or NULL
};

// Prepares the options of a sweep. `finished` is left to the caller.
void cli_sweeper_init(struct cli_sweeper *sweeper, struct cli_many *shared,
                      const struct scenario_sweep *sweep);
// Runs the sweep. Returns false if the outcome has an error message.
bool cli_sweeper_run(struct cli_sweeper *sweeper);
// Prints that message and returns its exit code.
int cli_sweeper_fail(struct cli_sweeper *sweeper);
// Prints the errors of a sweep that was loaded with this status. Returns the exit code.
int cli_complain_sweep(const struct scenario_sweep *sweep, int error);
// Prints a sweep's errors or warnings, as cli_complain_input does.
void cli_complain_sweep_messages(const struct scenario_message *messages, uint32_t n_messages,
                                 const char *severity);

#endif
