// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the commands that make many runs of one scenario share: --runs, -j, progress, SIGINT.
#ifndef RECOUP_CLI_MANY_H
#define RECOUP_CLI_MANY_H

#include "cli/command.h"
#include "cli/overrides.h"
#include "cli/progress.h"
#include "cli/signals.h"
#include "experiment/pool/pool.h"
#include "experiment/table.h"

#define CLI_DEADLINE_OPTION                                                                        \
    {                                                                                              \
        "deadline", "TIME", CLI_DURATION, false,                                                   \
            "count the runs that take longer than this, fail or hang"                              \
    }

struct cli_many {
    const struct cli_program *program;
    const struct cli_arguments *arguments;
    struct cli_overrides overrides;
    struct cli_signals signals;
    uint32_t workers;
    uint32_t runs;
    bool terminal;
    bool line_open;                       // of the progress, on the terminal
    bool drained;                         // a signal came before all runs were made; some were
    bool waiting;                         // it was said that what runs is waited for
    uint64_t made;                        // runs, by all calls of cli_many_execute
    struct experiment_counter *simulations; // borrowed; may be NULL
    struct cli_progress progress;
    uint64_t runs_after_sweep; // that the command expects to make
    int64_t said_ns;
};

// Reads the options; `runs` where --runs is not given. Returns CLI_DONE, or another code after a
// message. To be released in both cases.
int cli_many_init(struct cli_many *many, const struct cli_program *program,
                  const struct cli_arguments *arguments, uint32_t runs);
void cli_many_release(struct cli_many *many);

// Loads the scenario with the options of the command line and further `sets`, and says what is
// wrong with it.
int cli_many_load(struct cli_many *many, const char *const *sets, uint32_t n_sets,
                  struct scenario *scenario);
// Progress and interruption of a batch of work. `counted` is as in struct cli_progress, and another
// one starts a new count. The line of the progress is to be closed before anything else is printed.
struct pool_events cli_many_events(struct cli_many *many, const char *counted);
// Shows a line of progress: in place on a terminal, and every ten seconds elsewhere. `context` is a
// struct cli_many.
void cli_many_progress(void *context, const char *line, int64_t now_ns);
void cli_many_close_line(struct cli_many *many);
// Makes all runs. CLI_DONE: at least one has been made, and all unless `drained`.
int cli_many_execute(struct cli_many *many, struct experiment_table *table);
// The exit code for a case's runs that have no result, show a bug or met the event limit. It prints
// a message for the first kind.
int cli_many_check_runs(const struct experiment_table *table, uint32_t one);

// `recoup run` with --runs.
int cli_run_many(const struct cli_program *program, const struct cli_arguments *arguments);

#endif
