// SPDX-License-Identifier: GPL-3.0-or-later
//
// The jobs of a sweep by their identities (database/job_identity.h), so that a reader of the sweep
// can tell whether their files have changed. A sweep has one job, and one more for each combination
// of the files that its axes name.
#ifndef RECOUP_TUNING_STORED_JOBS_H
#define RECOUP_TUNING_STORED_JOBS_H

#include "database/grid/grid.h"
#include "loader/sweep/sweep.h"

struct sweep_jobs { // starts zeroed; `list` is to be released
    char identity[DATABASE_KEY_SIZE];
    struct util_text list;
};

// Identifies the jobs of a loaded sweep, and sets its `identity` and `jobs`, which point into
// `jobs`.
void sweep_jobs_identify(struct sweep_jobs *jobs, struct scenario_sweep *sweep);
// Loads the jobs of a stored sweep as they are `today`, and sets `has_changed_job`. A job that no
// longer loads has changed. One whose scenario file is missing has not, because a database is often
// read elsewhere; that sets `lacks_job`. Returns a SQLite code.
int sweep_jobs_compare(struct grid *grid, const char *today);

#endif
