// SPDX-License-Identifier: GPL-3.0-or-later
//
// Result databases made apart (shards, other machines) put together. In any order, any number of
// times: the content is the same.
#ifndef RECOUP_DATABASE_MERGE_H
#define RECOUP_DATABASE_MERGE_H

#include "database/database.h"

// The advice for a user who tries to compare two databases.
#define DATABASE_COMPARE_HINT                                                                      \
    "To compare two configurations, run one sweep with the axis config-file: recoup sweep JOB "    \
    "--vary config-file=a.yaml,b.yaml"

enum database_merge_status {
    DATABASE_MERGE_DONE,
    DATABASE_MERGE_DIFFERS, // both hold a run with different fingerprints; nothing was changed
    DATABASE_MERGE_REFUSED, // no database of ours, or both hold a sweep that is defined
                            // differently; nothing was changed
    DATABASE_MERGE_FAILED // see database->message; nothing was changed
};

struct database_merge_counts {
    int64_t runs_added;
    int64_t runs_present;
};

// Adds all that the file at `path` holds to `database`, in one transaction. `path` is not changed.
enum database_merge_status database_merge(struct database *database, const char *path,
                                          struct database_merge_counts *counts);
// Rebuilds the statistics and views after the last merge. Returns false with a message.
bool database_merge_finish(struct database *database);

#endif
