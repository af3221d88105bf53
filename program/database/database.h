// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result database: a SQLite file of STRICT tables with integers, to
// which a run is appended. Identity is content: the same run again changes nothing. Every change
// is one transaction, so a file is never half-written.
#ifndef RECOUP_DATABASE_DATABASE_H
#define RECOUP_DATABASE_DATABASE_H

#include <stdbool.h>
#include <stdint.h>

#include "experiment/run/run.h"
#include "util/text.h"

#define DATABASE_APPLICATION_ID 0x52435550 // "RCUP"
#define DATABASE_VERSION 17                // PRAGMA user_version
#define DATABASE_WAIT_MS 5000              // for another writer, by default
#define DATABASE_KEY_SIZE 33u              // 32 hex digits and a zero

enum database_status {
    DATABASE_ADDED,   // the run is in the file now
    DATABASE_PRESENT, // it was already; nothing changed
    DATABASE_DIFFERS, // it was already, with another fingerprint; nothing changed
    DATABASE_FAILED   // see `message`; nothing changed
};

struct sqlite3;
struct run_record;

struct database {
    struct sqlite3 *connection;
    const char *path;            // borrowed
    int code;                    // the first error that has not been reported; see query.h
    struct util_text message;    // what went wrong and what to do
    struct util_text reason;     // why database_plan_match refused: no path, and no advice
    bool refused;                // another program's or a later version's: not what was meant
    bool empty;                  // reading: refused because nothing is in it yet
    bool created;                // by database_open
    bool log_missing;            // reading: no write-ahead log stands beside it, though one belongs
                                 // there until a sweep ends in order
};

// Wall-clock facts of a run, kept apart from its content (table `execution`).
struct database_execution {
    const char *started_at; // UTC, "2025-01-31T12:34:56Z"
    int64_t wall_ns;        // from the program's start
    uint64_t process;
};

// Opens `path` for appending and creates the tables in a new or empty file. A file of an earlier
// version is brought up to date with the first that is added. Waits up to `wait_ms` for other
// writers. Returns
// true; else `message` says why (no database, another program's, a later version's, read-only,
// locked, disk full) and the file is unchanged. To be closed in both cases.
bool database_open(struct database *database, const char *path, uint32_t wait_ms);

enum database_reading {
    DATABASE_READING,         // open
    DATABASE_READING_REFUSED, // empty, another program's, another version's: not what was meant
    DATABASE_READING_FAILED   // it cannot be read
};

// Opens an existing file for reading alone, of any version up to this one, also where nothing may
// be written: the file stays as it is. `message` says what is wrong. To be closed in all cases.
enum database_reading database_open_reading(struct database *database, const char *path);
// False with `message` where a database that was opened for reading is empty because the log of a
// killed sweep was left behind when the file was copied.
bool database_has_its_log(struct database *database);
// After a failure (a full disk): removes the file if database_open created it and it holds
// nothing. Nothing more can be added; the database stays to be closed.
void database_discard(struct database *database);
void database_close(struct database *database); // accepts a zeroed one

// Appends one run that `recoup run` made.
enum database_status database_append(struct database *database, const struct run_view *run,
                                     const struct database_execution *execution);

// A run that some process made.
struct database_appended {
    const struct run_record *record;
    uint64_t seed;
    struct database_execution execution;
};

// Appends runs of one scenario that differ by their seeds, all or none. `like` says what else they
// share (version, invariants_on). `counts` receives how many were added, were there already, and
// were there with another fingerprint (by status); `message` is then about the first of these.
// It can also be a warning. False: nothing was changed, and `message` says why.
bool database_append_runs(struct database *database, struct scenario *scenario,
                          const struct run_view *like, const struct database_appended *runs,
                          uint32_t n, uint32_t counts[DATABASE_FAILED]);

// The identity of a run: hash of the resolved scenario, its seed, whether the invariants were on,
// and the version of the model.
void database_run_key(const struct run_view *run, char key[DATABASE_KEY_SIZE]);
// The identity of its point: the resolved scenario without the seed.
void database_point_key(const struct run_view *run, char key[DATABASE_KEY_SIZE]);

#endif
