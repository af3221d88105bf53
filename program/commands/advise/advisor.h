// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects the advisor to the command line: its runs, progress, signals and errors.
#ifndef RECOUP_COMMANDS_ADVISE_ADVISOR_H
#define RECOUP_COMMANDS_ADVISE_ADVISOR_H

#include "cli/lint_config.h"
#include "cli/many.h"
#include "commands/advise/advice.h"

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
    bool has_sweep_file;       // in place of a job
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

#endif
