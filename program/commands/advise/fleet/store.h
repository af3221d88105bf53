// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a fleet in a result database. Its runs are cells (database/cells.h), and
// fleet_decision caches the advice of each job alone. A job is identified by its name and by
// database_job_identity. fleet, fleet_job and fleet_case are only for users' queries.
//
// Errors stay in the code of the database, as in database/query.h.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_STORE_H
#define RECOUP_COMMANDS_ADVISE_FLEET_STORE_H

#include "commands/advise/fleet/answer.h"

struct fleet_store {
    struct database database;
    char key[DATABASE_KEY_SIZE]; // of the program, the configuration and the command's options
    int64_t began_ns;           // of the open transaction, or 0
};

// Opens the database and creates missing tables. Returns false with its message if it cannot be
// opened. The caller closes `database` in both cases.
bool fleet_store_open(struct fleet_store *store, const char *path,
                      const struct advise_input *input);
// The id of a job's own advice.
int64_t fleet_store_decision_id(const struct fleet_store *store, const struct advise_input *input,
                                const struct fleet_job *job);
// The id of a job's cell. `decision_id` is 0 unless it also has the options of that advice.
int64_t fleet_store_cell_id(const struct fleet_store *store, const struct fleet_job *job,
                            int64_t decision_id, const struct advise_cell *cell);
// Returns a cached decision, to be freed; NULL if it is absent or damaged.
struct fleet_decision *fleet_store_read_decision(struct fleet_store *store, int64_t id);
// Caches the bytes of a decision, within a transaction.
void fleet_store_write_decision(struct fleet_store *store, int64_t id, const void *bytes,
                                size_t size);
// Begins a transaction, unless one is open.
void fleet_store_begin(struct fleet_store *store);
// Commits the open transaction, if there is one.
void fleet_store_commit(struct fleet_store *store);
// Commits it if it is old enough, which limits what a killed command loses.
void fleet_store_commit_if_due(struct fleet_store *store, int64_t now_ns);
// Writes and commits the results.
void fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer);

#endif
