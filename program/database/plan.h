// SPDX-License-Identifier: GPL-3.0-or-later
//
// The plan of a sweep in the result database: what is to be run is written down before anything
// runs, so that a sweep goes on after an interruption and says at any time what is done.
//
// Identity is content. A sweep is known by its name. The key of a point hashes the version of the
// model, the sweep's name, master seed and measures, and the resolved scenario (as the release that
// began the sweep resolved it: keys that a later one adds move nothing at their defaults); the key
// of a run adds replication and seed. A sweep whose file has grown (more values, more replications)
// keeps what is done.
#ifndef RECOUP_DATABASE_PLAN_H
#define RECOUP_DATABASE_PLAN_H

#include "database/database.h"
#include "loader/sweep/sweep.h"

enum database_plan_state {
    DATABASE_PLAN_NOT_MINE, // no row: another shard's
    DATABASE_PLAN_PLANNED,
    DATABASE_PLAN_RUNNING,
    DATABASE_PLAN_DONE,
    DATABASE_PLAN_FINDING, // it has a result: an expectation or an invariant failed
    DATABASE_PLAN_CRASHED, // its worker died; no result
    DATABASE_PLAN_TIMEOUT, // it took longer than the sweep's wall-time; no result
    DATABASE_PLAN_SKIPPED, // the file has fewer replications than it once had
    DATABASE_PLAN_DIFFERS  // run again, it had another fingerprint
};
#define DATABASE_PLAN_STATES 9u

const char *database_plan_state_name(enum database_plan_state state); // "planned"; "" for NOT_MINE
// By name; DATABASE_PLAN_NOT_MINE if there is none.
enum database_plan_state database_plan_state_find(const char *name);

struct database_plan_options {
    uint32_t model;  // its version
    uint32_t shard;  // 1 to shards
    uint32_t shards; // 1: all
    // By point: its replications, or 0 to leave it out. Points that the database holds are always
    // planned. NULL: all points, as the sweep defines.
    const uint32_t *runs;
    const char *command; // for database_plan_set_resume_command; may be NULL
    const char *arguments; // with which `sweep` and `advise` make this sweep; may be NULL
};

struct database_plan {
    const struct scenario_sweep *sweep; // borrowed
    struct database_plan_options options;
    int64_t sweep_id;
    bool refused;                         // by database_plan_write, because of other points
    int64_t *point_ids;                   // of each point of the sweep; 0: it is not stored
    char (*point_keys)[DATABASE_KEY_SIZE]; // the same
};

// Writes sweep, axes, points and the runs that are known to be needed, as far as they are not there
// yet, in one transaction; runs that a dead program left as running are planned again. False with
// `database->message` when that failed or when the database holds a sweep of this name with points
// that this one has not; `plan` is to be released in both cases.
bool database_plan_write(struct database_plan *plan, struct database *database,
                         const struct scenario_sweep *sweep,
                         const struct database_plan_options *options);
// The keys alone, without a database (--dry-run).
void database_plan_keys(struct database_plan *plan, const struct scenario_sweep *sweep,
                        const struct database_plan_options *options);
// Finds the points of `plan`, whose keys are known, in a database. False where the database holds
// another sweep of this name: `message` says what differs and what to do, and `reason` only what
// differs. `*code`: a SQLite code.
bool database_plan_match(struct database_plan *plan, struct database *database, int *code);
// Whether the file at `path` holds a sweep, but none with the name and the values of `sweep`, which
// may be NULL. If so, it appends the arguments that made a stored one, as far as they are known.
bool database_holds_other_sweep(const char *path, const struct scenario_sweep *sweep,
                                struct util_text *arguments);
void database_plan_release(struct database_plan *plan); // accepts a zeroed one

// The key of a run.
void database_plan_run_key(const struct database_plan *plan, uint32_t point, uint32_t replication,
                           uint64_t seed, char key[DATABASE_KEY_SIZE]);
// Whether a run belongs to this shard: by its key, or by its point's where the number of
// replications depends on the results of all of them. Every shard has all runs of a stepwise
// search.
bool database_plan_is_mine(const struct database_plan *plan, uint32_t point, const char *run_key);
// Stores the command that resumes a sweep, which counts as interrupted until this is set to "".
// Returns a SQLite code.
int database_plan_set_resume_command(struct database *database, int64_t sweep_id,
                                     const char *command);
// Adds rows for the replications from <= r < to of a point, within the caller's transaction.
// Returns a SQLite code.
int database_plan_add(const struct database_plan *plan, struct database *database, uint32_t point,
                      uint32_t from, uint32_t to);
// 64 bits of a key, for orders and samples that look random and are the same everywhere.
uint64_t database_key_bits(const char *key);

#endif
