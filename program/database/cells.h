// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of the advice, in the tables `cell`, `cell_run` and `cell_fault`. A cell has the runs of
// one job with one set of options under one failure type. They have no fingerprints and no details,
// because those would make the advice far slower.
//
// The id of a cell is a hash of everything that its runs depend on, so it is valid in any database.
#ifndef RECOUP_DATABASE_CELLS_H
#define RECOUP_DATABASE_CELLS_H

#include "database/database.h"
#include "experiment/run/fault_counts.h"
#include "experiment/run/observation.h"

struct database_runs { // plain data: it is copied between processes
    int64_t cell;     // its id
    uint64_t n;
    struct run_observation runs[]; // by replication
};

struct database_cell_entry { // everything is borrowed
    const char *job, *failure;
    const char *options; // a JSON object of paths and values, without secrets
    const struct database_runs *runs;
    // May be empty. The counts are of all runs, so a cell that has them is never extended.
    struct run_fault_counts faults;
};

// The size of n runs with their header.
size_t database_runs_size(uint64_t n);
// Returns a copy of the first n runs, to be freed.
struct database_runs *database_runs_copy(const struct database_runs *runs, uint64_t n);
// The id for these texts and the sources of this program.
int64_t database_cell_id(const char *scenario, const char *variant, const char *failure);
// Appends the statements that create the tables.
void database_cells_schema(struct util_text *sql);
// Adds or extends a cell, within the caller's transaction. An error goes to the database's code.
void database_cell_write(struct database *database, const struct database_cell_entry *cell);
// Reads at most `limit` runs. Returns NULL if the cell is unknown, or if one of those runs is
// missing or invalid. The caller frees the result.
struct database_runs *database_cell_read(struct database *database, int64_t id, uint32_t limit);
// Reads the counts of the faults in all runs of a cell. Returns false if one is missing or invalid.
// `faults` is to be released in any case.
bool database_cell_read_faults(struct database *database, const struct database_runs *runs,
                               struct run_fault_counts *faults);

#endif
