// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects the advisor to the command line: its runs, progress, signals and errors.
#ifndef RECOUP_CLI_ADVISOR_H
#define RECOUP_CLI_ADVISOR_H

#include "cli/lint_config.h"
#include "cli/many.h"
#include "fixes/cells/job.h"
#include "tuning/runner/sweep.h"

#define CLI_ADVISOR_RUNS 40u // the default for one job

#define CLI_ACCEPT_OPTION                                                                          \
    {                                                                                              \
        "accept", "SINK-TWICE", CLI_CHOICE("SINK-TWICE"), false,                                   \
            "do not count duplicate rows against any option"                                       \
    }

struct cli_advisor {
    struct cli_many shared;
    struct database_cell_store *cells; // borrowed; NULL unless the command keeps them
    int64_t saved_ns;                 // when they last were
    int code;                         // of the last table
    bool expects_runs;                // the progress has its estimate
    char today[CLI_DATE_SIZE];
};

// Returns the input of the command line. It points into `advisor`, whose member `shared`
// must be initialized.
struct advise_input cli_advisor_input(struct cli_advisor *advisor);
// Reads --rate, --crashes, --period and --slot-price into zeroed rates. Returns an exit code, after
// a message if that is not CLI_DONE.
int cli_advisor_rates(const struct cli_arguments *arguments, struct advise_rates *rates);
// Reports the error of a job and returns its exit code. An interruption gives CLI_DONE.
int cli_advisor_check(const struct cli_advisor *advisor, const struct advise_job *job);

// Completes the options of a sweep, and runs it. `outcome` must be zeroed or from an earlier call,
// and is to be released. Returns false if it has an error message.
bool cli_many_sweep(struct cli_many *many, struct sweep_options *options,
                    struct sweep_outcome *outcome);
// Prints that message and returns its exit code.
int cli_many_complain_of_sweep(struct sweep_outcome *outcome);
// Prints the errors of a sweep that was loaded with this status. Returns the exit code.
int cli_complain_sweep(const struct scenario_sweep *sweep, int error);
// Prints a sweep's errors or warnings, as cli_complain_input does.
void cli_complain_sweep_messages(const struct scenario_message *messages, uint32_t n_messages,
                                 const char *severity);

#endif
