// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files from which a stored sweep was made, as they are today.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_ORIGINAL_H
#define RECOUP_RESULTS_RECOMMEND_STORED_ORIGINAL_H

#include "results/survey/survey.h"

// Appends a warning if the files now describe another job or configuration. Files that are missing
// or invalid give none, because a database is often read elsewhere.
void original_describe_change(const struct survey *survey, struct results_text *text);
// Appends the command `recoup NAME` for the job of one condition, with its overrides.
void original_command(const struct survey *survey, const char *name, struct results_text *text);
// Appends the overrides under the sweep's key `fixes`. Returns a SQLite code.
int original_read_fixes(const struct survey *survey, struct hazard_overrides *fixes);

#endif
