// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a fleet in a result database. fleet_runs holds the replies of workers; a job is
// identified by its name and its resolved scenario. fleet, fleet_job and fleet_case hold the
// results for users' queries, and are never read back.
#ifndef RECOUP_ADVISOR_FLEET_STORE_H
#define RECOUP_ADVISOR_FLEET_STORE_H

#include "advisor/fleet/answer.h"
#include "results/database/database.h"
#include "results/database/identity.h"

struct fleet_store {
    struct results_database database;
    char key[RESULTS_KEY_SIZE]; // of the program, the configuration and the command's options
    int64_t began_ns;           // of the open transaction, or 0
    bool failed;                // the database has the message, and later calls do nothing
};

// Opens the database and creates missing tables. Returns false after an error. The caller closes
// `database` in both cases.
bool fleet_store_open(struct fleet_store *store, const char *path,
                      const struct advise_input *input);
// Computes the key of the runs of a variant with a set of failure types.
void fleet_store_key(struct fleet_store *store, const struct advise_job *job,
                     const struct advise_variant *variant, unsigned types,
                     char key[RESULTS_KEY_SIZE]);
// Computes the key of a job's own advice.
void fleet_store_decision_key(struct fleet_store *store, const struct advise_input *input,
                              const struct fleet_job *job, char key[RESULTS_KEY_SIZE]);
// Appends the cached reply for an unchanged job. Returns false if it is absent or damaged.
bool fleet_store_get(struct fleet_store *store, const char *key, const struct fleet_job *job,
                     struct results_text *reply);
// Caches a reply. Begins a transaction if none is open.
void fleet_store_put(struct fleet_store *store, const char *key, const struct fleet_job *job,
                     const void *reply, size_t size);
// Commits the open transaction, if there is one.
void fleet_store_commit(struct fleet_store *store);
// Commits it if it is old enough, which limits what a killed command loses.
void fleet_store_commit_if_due(struct fleet_store *store, int64_t now_ns);
// Writes and commits the results.
void fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer);

#endif
