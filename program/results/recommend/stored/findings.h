// SPDX-License-Identifier: GPL-3.0-or-later
//
// The findings of a sweep's points as they are stored. A database has neither the scripts nor the
// comments of a job, and the judge needs what they say.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_FINDINGS_H
#define RECOUP_RESULTS_RECOMMEND_STORED_FINDINGS_H

#include "results/run/findings.h"
#include "results/survey/survey.h"

// Stores the findings of the point with this label. Returns a SQLite code.
int sweep_findings_store(struct results_findings *findings, const struct survey *survey,
                         const char *label);
// Reads them, and returns whether there are any. `findings` must be released in any case.
bool sweep_findings_read(struct results_findings *findings, const struct survey *survey,
                         const char *label);

#endif
