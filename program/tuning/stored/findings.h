// SPDX-License-Identifier: GPL-3.0-or-later
//
// The findings of a sweep's points as they are stored. A database has neither the scripts nor the
// comments of a job, and the judge needs what they say.
#ifndef RECOUP_TUNING_STORED_FINDINGS_H
#define RECOUP_TUNING_STORED_FINDINGS_H

#include "database/grid/grid.h"
#include "experiment/run/judge.h"

struct sweep_findings { // starts zeroed
    struct run_findings of_files;
    struct util_text assumed_splits; // what the bytes rest on, as a sentence; may be empty
    struct util_text assumed_storage; // of the event log, if nothing names it; may be empty
    uint64_t allowed_causes;          // of failed runs, whose rules a comment suppresses
    const struct hazard *rejecting_rule; // of a value in a compared file; or NULL
    const struct hazard *new_issue;  // a severe one of that file, which the job as written lacks
    bool limits_duplicates;          // a comment accepts only those of the job as written
    bool has_expect;                 // that was tested apart, with the scenario's own faults
    struct run_judgement expect;     // of those runs
};

// Stores the findings of the point with this label. Returns a SQLite code.
int sweep_findings_store(struct sweep_findings *findings, const struct grid *grid,
                         const char *label);
// Reads them, and returns whether there are any. They must be released in any case.
bool sweep_findings_read(struct sweep_findings *findings, const struct grid *grid,
                         const char *label);
// Frees the findings. Accepts zeroed ones.
void sweep_findings_release(struct sweep_findings *findings);

#endif
