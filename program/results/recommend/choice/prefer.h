// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts two sets of runs under one failure type before the rule (choose.h).
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_PREFER_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_PREFER_H

#include "results/statistics/compare.h"

// Judges the candidate of a comparison by its outcomes, and then by a cost. Only the differences
// that are clear count.
enum results_preference results_prefer(const struct results_comparison *comparison,
                                       enum results_cost cost);

#endif
