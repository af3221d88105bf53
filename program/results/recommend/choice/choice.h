// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies the rule of decision.h to the points of one condition. Internal to results/recommend/.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_CHOICE_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_CHOICE_H

#include "results/recommend/choice/tradeoff.h"

// Sets `least`, `balanced`, the path, the grades and the verdict. Returns a SQLite code.
int choice_make(struct tradeoff *t);
// Makes only the choices of the steps of a stepwise sweep. Returns a SQLite code.
int choice_follow_path(const struct survey *survey, struct tradeoff_path *path);
// Marks the values of an axis that more runs could choose.
void choice_find_contenders(const struct tradeoff *t, uint32_t axis, bool *is_contender);

#endif
