// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts two sets of runs under one failure type before the rule (choose.h).
#ifndef RECOUP_EXPERIMENT_PREFER_H
#define RECOUP_EXPERIMENT_PREFER_H

#include "experiment/statistics/compare.h"

// Judges the candidate of a comparison by its outcomes, and then by a cost. Only the differences
// that are clear count.
enum stats_preference choice_prefer(const struct stats_comparison *comparison, enum run_cost cost);

#endif
