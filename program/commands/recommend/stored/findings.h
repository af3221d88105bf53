// SPDX-License-Identifier: GPL-3.0-or-later
//
// The findings of a sweep's points as they are stored. A database has neither the scripts nor the
// comments of a job, and the judge needs what they say.
#ifndef RECOUP_COMMANDS_RECOMMEND_STORED_FINDINGS_H
#define RECOUP_COMMANDS_RECOMMEND_STORED_FINDINGS_H

#include "database/grid/grid.h"
#include "experiment/run/findings.h"

// Stores the findings of the point with this label. Returns a SQLite code.
int sweep_findings_store(struct run_findings *findings, const struct grid *grid, const char *label);
// Reads them, and returns whether there are any. `findings` must be released in any case.
bool sweep_findings_read(struct run_findings *findings, const struct grid *grid, const char *label);

#endif
