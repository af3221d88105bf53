// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores the decision of a sweep, with the reason for each row in words.
#ifndef RECOUP_RESULTS_RECOMMEND_STORE_DECISION_H
#define RECOUP_RESULTS_RECOMMEND_STORE_DECISION_H

#include "results/recommend/choice/study.h"

// Stores a decision, with the rows of the sensitivity sweeps. `study` is NULL for a survey without
// runs. Returns a SQLite code.
int study_store(const struct survey *survey, const struct study *study);
// Decides and stores every sweep of a database or, with `is_missing_only`, those that lack a
// decision. It does nothing in a file that was not upgraded.
int study_store_all(struct results_database *database, bool is_missing_only);

#endif
