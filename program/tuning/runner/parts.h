// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a sweep share. Internal to experiment/.
//
// Each point is a cell of the executor.
#ifndef RECOUP_TUNING_RUNNER_PARTS_H
#define RECOUP_TUNING_RUNNER_PARTS_H

#include "database/writer.h"
#include "experiment/executor.h"
#include "tuning/runner/sweep.h"

#define SWEEP_GROUP_MAX 32u // points whose runs of one seed go to one process
#define SWEEP_SAMPLE_ONE_IN 100u

struct sweep_run {
    int64_t row;       // in table `plan`
    uint8_t state;     // enum database_plan_state
    bool wanted : 1;   // to be run now, or running
    bool sample : 1;   // to be made twice
    bool repeated : 1; // it was
};

struct sweep_point_runs {
    struct sweep_run *runs; // by replication
    uint32_t n, capacity;
    uint32_t wanted; // of these, not yet ended
    bool selected;   // by --where
};

struct sweep_scenario { // of a point, in a worker
    struct scenario scenario;
    uint32_t point;
    uint64_t used; // when it last was, in runs; 0: it is not loaded
};

struct sweep_runner {
    struct experiment_executor executor;
    struct sweep_scenario *scenarios; // that this worker has loaded last
    uint64_t n_prepared;              // runs of this worker
    const struct sweep_options *options;
    const struct scenario_sweep *sweep;
    struct sweep_outcome *outcome;
    struct database database;
    struct database_plan plan;
    struct database_writer writer;
    struct database_statement mark_running, mark_ended, mark_repeated, fingerprint;
    bool prepared;
    bool in_transaction;
    int64_t began_ns; // of the transaction
    int lock;         // descriptor that holds it; -1: none
    bool network;     // the database lies on a network file system
    struct sweep_point_runs *points;
    uint64_t *order; // items, the next first
    size_t n_order, capacity, next;
    uint64_t *repeats;
    size_t n_repeats, repeats_capacity;
    struct sweep_trials *trials; // of --dry-run
    uint64_t exhausted;          // runs that --retry means, but that were tried too often
    uint64_t total;              // runs wanted so far
    uint64_t ended;              // of these
    uint64_t expected;           // runs of all steps and sensitivity sweeps; an estimate
    int64_t started_ns;          // of the current round
    char started_at[32]; // UTC, of the second below
    int64_t started_at_s;
};

// The sensitivity sweeps to run. A condition names the axes of the main sweep, and so omits them.
static inline uint32_t sweep_count_sensitivities(const struct sweep_options *options)
{
    return options->where == NULL ? options->sweep->n_sensitivities : 0;
}

// lock.c: one sweep at a time writes to a database. False with a message.
bool sweep_lock(struct sweep_runner *runner);
void sweep_unlock(struct sweep_runner *runner);
bool sweep_is_network(uint64_t file_system_type); // by Linux's magic number

// queue.c: the runs in memory. Errors stay in the database's code.
void sweep_queue_load(struct sweep_runner *runner);
// The same without rows for what is not planned yet; without a database, too.
void sweep_queue_imagine(struct sweep_runner *runner);
void sweep_queue_add(struct sweep_runner *runner, uint32_t point, uint32_t replication);
void sweep_queue_repeat(struct sweep_runner *runner, uint64_t item);
bool sweep_queue_next(struct sweep_runner *runner, uint64_t *item);
// Frees the runs in memory, after which the runner can load another sweep.
void sweep_queue_release(struct sweep_runner *runner);
// Reads the rows of one point from replication `from` on.
void sweep_queue_read_point(struct sweep_runner *runner, uint32_t point, uint32_t from);
// The samples of what is done and was not repeated, and at least one run.
void sweep_queue_samples(struct sweep_runner *runner);

// stop.c: after a point's runs have all ended, plans more if it needs them.
void sweep_stop_decide(struct sweep_runner *runner, uint32_t point);

// sweep.c: plans a sweep and makes its missing runs. `runs` has the replications of each point, 0
// for one to leave out; NULL plans all points as the sweep defines. False after an error.
bool sweep_run_one(struct sweep_runner *runner, const struct scenario_sweep *sweep,
                   const uint32_t *runs);

// search.c: makes the runs of the main sweep, in as many rounds as its steps and its race need.
// False after an error.
bool sweep_search(struct sweep_runner *runner);
// Sets the runs of the points that a stepwise sweep has before its first step.
void sweep_search_mark_start(const struct scenario_sweep *sweep, uint32_t *runs);

// record.c: writes what runs and what has ended. Errors stay in the database's code.
void sweep_record_prepare(struct sweep_runner *runner);
void sweep_record_running(struct sweep_runner *runner, uint64_t item);
void sweep_record_end(struct sweep_runner *runner, uint64_t item,
                      const struct experiment_run *result);
void sweep_record_commit(struct sweep_runner *runner);
// The same, if the transaction is old enough.
void sweep_record_commit_due(struct sweep_runner *runner);
void sweep_record_release(struct sweep_runner *runner);
// Moves an error of the database into the outcome. Returns whether the sweep has not failed.
bool sweep_check(struct sweep_runner *runner);
// Ends the sweep with a message, unless it has one. Returns false.
bool sweep_fail(struct sweep_runner *runner, const char *message);

// work.c: readies the executor for the runner's sweep, with one process per processor if
// `workers` is 0. The caller adds `next` and `keep`.
void sweep_prepare_executor(struct sweep_runner *runner, uint32_t workers);

// progress.c: sets `expected`, once the database is open.
void sweep_progress_estimate(struct sweep_runner *runner);
// Passes the counts of the whole sweep to its events.
void sweep_progress_report(const struct sweep_runner *runner);
// A remark with printf's format, at most about a thousand bytes.
void sweep_remark(struct sweep_runner *runner, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
// The command that repeats a run: "recoup run a.yaml --set 'x=1 s' --seed 7".
void sweep_command(const struct sweep_runner *runner, uint64_t item, struct util_text *text);

#endif
