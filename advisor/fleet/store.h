// SPDX-License-Identifier: GPL-3.0-or-later
//
// What was found out of each job of a fleet, in three tables of a result database, beside what
// sweeps keep there. A fleet is known by what its costs depend on: configuration, lines, crashes
// and model; a file by its name, size and time of change.
#ifndef RECOUP_ADVISOR_FLEET_STORE_H
#define RECOUP_ADVISOR_FLEET_STORE_H

#include "advisor/fleet/answer.h"
#include "results/database/database.h"
#include "results/database/statement.h"

struct fleet_store {
    struct results_database *database; // open; borrowed
    int64_t fleet;                     // its row
    struct results_statement find, cases, add_job, add_case, remove_cases;
};

// Finds the fleet, or adds it, and makes the tables where they are missing. False with the
// database's message. To be released in both cases, before the database is closed.
bool fleet_store_open(struct fleet_store *store, struct results_database *database,
                      const char *key, const struct fleet_answer *answer);
void fleet_store_release(struct fleet_store *store);

// Fills in the facts of a job whose file is as it was; it stays FLEET_NEW where nothing is known.
bool fleet_store_read(struct fleet_store *store, struct fleet_job *job);
// Writes the facts, within the caller's transaction.
bool fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer,
                       const struct fleet_job *job);

#endif
