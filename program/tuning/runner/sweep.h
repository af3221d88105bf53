// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sweeps: all points of a sweep file, all replications, into one database. The plan is written
// first; what runs, and what has run, is known from it at any time. Running a sweep again goes on
// where it ended.
#ifndef RECOUP_TUNING_RUNNER_SWEEP_H
#define RECOUP_TUNING_RUNNER_SWEEP_H

#include "database/plan.h"
#include "experiment/cache.h"
#include "experiment/counter.h"
#include "experiment/pool/pool.h"
#include "tuning/choice/selection.h"
#include "util/page.h"

#define SWEEP_ATTEMPTS_MAX 5u // of one run, by --retry

struct sweep_options {
    const struct scenario_sweep *sweep;
    const struct scenario_where *where; // only the points for which it holds; NULL: all
    const char *database;               // path; NULL: in memory, without checks and fingerprints
    const char *command;                // that resumes it, without secrets; may be NULL
    const char *arguments;              // as in struct database_plan_options
    const char *version;                // of recoup
    uint32_t workers;                   // 0: one per processor
    uint32_t shard, shards;             // 1 of 1: all
    enum database_plan_state retry;     // runs that ended so are run again; NOT_MINE: none
    struct pool_events events;
    // Stores what the decision needs besides the runs, unless there is no run. Returns a SQLite
    // code. May be NULL.
    int (*prepare)(const struct scenario_sweep *sweep, struct grid *grid);
    // Receives the results and their decision before it is stored, unless there is no run. The
    // decision ignores stored advice, which the function may replace. Returns a SQLite code. May be
    // NULL.
    int (*finished)(void *context, struct grid *grid, struct selection *selection);
    struct experiment_cache *cache;         // of the runs that the caller has made; may be NULL
    struct experiment_counter *simulations; // may be NULL
    void *context;                        // of `finished`
    uint64_t further_runs; // for sweep_look: those that the command makes besides the sweep's
};

struct sweep_outcome {
    uint64_t states[DATABASE_PLAN_STATES]; // runs of this sweep (and shard and condition) by state
    uint64_t ran;                         // now
    uint64_t repeated;                    // runs made twice, as a check
    uint64_t bugs;                        // runs with a finding that no policy explains
    uint64_t wrong;                       // runs in the state DONE that have wrong output
    bool drained;                         // the events said so
    bool refused;                         // the database holds another sweep: nothing ran
    bool failed;                          // the outside world: see `message`
    struct util_text message;             // what went wrong and what to do
    struct util_text reason;              // of a refusal, as in struct database
};

// Runs what is not done, including the sensitivity sweeps. True unless refused or failed; `outcome`
// is to be released in any case.
bool sweep_run_all(const struct sweep_options *options, struct sweep_outcome *outcome);
void sweep_outcome_release(struct sweep_outcome *outcome);

// What a sweep would do: points, runs, what is done, time and disk, measured by a few trial runs.
// Changes nothing. False with outcome->message.
bool sweep_look(const struct sweep_options *options, struct sweep_outcome *outcome,
                struct util_text *text);

// Appends the number of runs in each state, and if verbose, of those that were made now.
void sweep_print_states(const struct sweep_outcome *outcome, bool is_verbose,
                        struct util_text *text);

#endif
