// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores records in the tables of a result database with prepared statements, many in one
// transaction. Internal to results/ and experiment/.
#ifndef RECOUP_DATABASE_WRITER_H
#define RECOUP_DATABASE_WRITER_H

#include "database/database.h"
#include "database/statement.h"
#include "experiment/run/record.h"

struct database_writer {
    struct database *database; // borrowed
    struct database_statement run, lost, failover, finding, fault, execution;
    int64_t build;       // the row of this program
    const char *version; // of recoup, as it stands in `run`
};

// Whose run it is.
struct database_place {
    const char *run_key;
    int64_t point; // its row
    uint32_t replication;
    uint64_t seed;
};

// All return a SQLite code.
int database_writer_init(struct database_writer *writer, struct database *database,
                         const char *version);
// Adds a run that is not there yet, within the caller's transaction.
int database_writer_add(struct database_writer *writer, const struct run_record *record,
                        const struct database_place *place,
                        const struct database_execution *execution);
int database_writer_release(struct database_writer *writer); // accepts a zeroed one

#endif
