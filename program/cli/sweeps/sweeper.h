// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sweep of a command line, which `sweep` and `advise` load and run in the same way. Either
// command therefore continues from the runs that the other has stored.
#ifndef RECOUP_CLI_SWEEPS_SWEEPER_H
#define RECOUP_CLI_SWEEPS_SWEEPER_H

#include "cli/advisor.h"
#include "fixes/proposal.h"
#include "tuning/job.h"
#include "tuning/judgement.h"
#include "tuning/stored/jobs.h"

#define CLI_VARY_OPTION                                                                            \
    {"vary", "KEY=V1,V2,...", CLI_TEXT, true,                                                      \
     "sweep this option, policy or path, including its current value"}

#define CLI_FIXES_OPTION                                                                           \
    {"fixes", "advised", CLI_CHOICE("advised"), false,                                             \
     "run a sweep file with the fixes of known issues"}

#define CLI_WHERE_OPTION                                                                           \
    {"where", "EXPR", CLI_TEXT, false, "run only the configurations that match: 'min-pause > 30 s'"}

struct cli_sweeper { // must not be moved
    // The caller sets these, and may change `options` and `cells` after cli_sweeper_init.
    struct cli_advisor *advisor;
    struct advise_input input; // of the command line
    struct proposal *proposal; // with a zeroed job, which a plain sweep file leaves so
    bool is_shown;             // as for tuning_load_sweep
    bool only_continues;       // a database with a sweep gets no other one, and no other values

    struct sweep_options options; // without a database, the sweep runs in memory
    struct database_cell_store cells;
    struct sweep_job source;
    struct hazard_overrides vary;
    struct scenario_sweep sweep;
    struct sweep_jobs jobs;
    struct scenario_where where;
    struct sweep_outcome outcome;
    struct util_text arguments, resume_command;
};

// Functions that return int return an exit code, after a message if that is not CLI_DONE.

// Takes the database of --db, and reads its cells. The sweeper is to be released in any case.
int cli_sweeper_init(struct cli_sweeper *sweeper);
// Loads the sweep and --where. That makes the runs which the proposal of fixes needs.
int cli_sweeper_load(struct cli_sweeper *sweeper);
// Makes the runs that the database lacks. Returns false if `outcome` has an error message.
bool cli_sweeper_run(struct cli_sweeper *sweeper);
// Frees the sweeper, but not its proposal. Accepts a zeroed one.
void cli_sweeper_release(struct cli_sweeper *sweeper);

// The name that the sweep has in a database, as soon as its job is open.
const char *cli_sweeper_name(const struct cli_sweeper *sweeper);
// The means to prepare the verdict on the loaded sweep.
struct sweep_judge cli_sweeper_judge(const struct cli_sweeper *sweeper);
// Returns the exit code for runs that differ, crashed or are missing, and says how to resume. It
// ignores what the runs show.
int cli_sweeper_check_runs(struct cli_sweeper *sweeper);

#endif
