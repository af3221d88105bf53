// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sweeps: all points of a sweep file, all replications, into one database. The plan is written
// first; what runs, and what has run, is known from it at any time. Running a sweep again goes on
// where it ended.
#ifndef RECOUP_CAMPAIGNS_SWEEP_SWEEP_H
#define RECOUP_CAMPAIGNS_SWEEP_SWEEP_H

#include "campaigns/cache.h"
#include "campaigns/counter.h"
#include "campaigns/pool/pool.h"
#include "results/database/plan.h"
#include "results/recommend/choice/study.h"
#include "util/page.h"

#define CAMPAIGN_ATTEMPTS_MAX 5u // of one run, by --retry

struct campaign_sweep_options {
    const struct scenario_sweep *sweep;
    const struct scenario_where *where; // only the points for which it holds; NULL: all
    const char *database;               // path; NULL: in memory, without checks and fingerprints
    const char *command;                // that resumes it, without secrets; may be NULL
    const char *version;                // of recoup
    uint32_t workers;                   // 0: one per processor
    uint32_t shard, shards;             // 1 of 1: all
    enum results_plan_state retry;      // runs that ended so are run again; NOT_MINE: none
    struct campaign_many_events events;
    // Receives the results and their decision before it is stored, unless there is no run. It may
    // add the advice, or set `is_interrupted` if it could not finish its own work, and must then
    // decide again. Returns a SQLite code. May be NULL.
    int (*finished)(void *context, struct survey *survey, struct study *study);
    struct campaign_cache *cache;         // of the runs that the caller has made; may be NULL
    struct campaign_counter *simulations; // may be NULL
    void *context;                        // of `finished`
};

struct campaign_sweep_outcome {
    uint64_t states[RESULTS_PLAN_STATES]; // runs of this sweep (and shard and condition) by state
    uint64_t ran;                         // now
    uint64_t repeated;                    // runs made twice, as a check
    uint64_t bugs;                        // runs with a finding that no policy explains
    uint64_t wrong;                       // runs in the state DONE that have wrong output
    bool drained;                         // the events said so
    bool refused;                         // the database holds another sweep: nothing ran
    bool failed;                          // the outside world: see `message`
    struct results_text message;          // what went wrong and what to do
    struct results_text reason;           // of a refusal, as in struct results_database
};

// Runs what is not done, including the sensitivity sweeps. True unless refused or failed; `outcome`
// is to be released in any case.
bool campaign_sweep_run(const struct campaign_sweep_options *options,
                        struct campaign_sweep_outcome *outcome);
void campaign_sweep_outcome_release(struct campaign_sweep_outcome *outcome);

// What a sweep would do: points, runs, what is done, time and disk, measured by a few trial runs.
// Changes nothing. False with outcome->message.
bool campaign_sweep_look(const struct campaign_sweep_options *options,
                         struct campaign_sweep_outcome *outcome, struct results_text *text);

// Appends the number of runs in each state, and if verbose, of those that were made now.
void campaign_sweep_print_states(const struct campaign_sweep_outcome *outcome, bool is_verbose,
                                 struct results_text *text);

#endif
