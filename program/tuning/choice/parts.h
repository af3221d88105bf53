// SPDX-License-Identifier: GPL-3.0-or-later
//
// What ranking.c and race.c share. `axis` is the one that a step varies, or GRID_NONE for all.
#ifndef RECOUP_TUNING_CHOICE_PARTS_H
#define RECOUP_TUNING_CHOICE_PARTS_H

#include "tuning/choice/ranking.h"

// Returns the costs by point, with NAN for a point that takes no part. The caller frees them.
double *ranking_list_costs(const struct ranking *ranking, uint32_t axis);
// The cost of a point if its change from a rival is halfway to the better end of its 95% interval,
// which is about one standard error.
double ranking_lowest_cost(const struct ranking *ranking, uint32_t axis, uint32_t point,
                           uint32_t rival);
// As ranking_choose, but a point that only adds lost work or delay to the current values is out.
int ranking_choose_by_own_costs(const struct ranking *ranking, uint32_t current,
                                const double *costs, struct ranking_row *rows, uint32_t *best);
// Sets `best` and the rows of a grid that has a `first` one.
void race_choose(struct ranking *ranking, uint32_t axis, uint32_t current);

#endif
