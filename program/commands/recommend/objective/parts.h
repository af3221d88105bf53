// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a recommendation share. Internal to results/.
#ifndef RECOUP_COMMANDS_RECOMMEND_OBJECTIVE_PARTS_H
#define RECOUP_COMMANDS_RECOMMEND_OBJECTIVE_PARTS_H

#include "commands/recommend/objective/recommend.h"

// Returns cleared memory that belongs to the recommendation.
void *recommend_alloc(struct recommendation *r, size_t count, size_t size);
// Lists the candidates, and measures their goal and bounds. Sets `missing` if the runs lack a
// metric. Returns a SQLite code.
int recommend_measure(struct recommendation *r);
// Returns the crash positions of a point's runs as struct stats_sample takes them, from malloc.
uint32_t *recommend_positions(const struct grid *grid, const struct grid_point *point);
// Finds the answer and the runner-up among the candidates. Returns a SQLite code.
int recommend_judge(struct recommendation *r);
// Finds the share of the goal's variance that each axis explains.
void recommend_find_effects(struct recommendation *r);
// Writes the column of the goal for the sweep's tables, unless they have the goal anyway.
void recommend_make_column(struct recommendation *r);
// The label of a point. Single runs have the name of their file.
const char *recommend_label(const struct grid_point *point);
// The number of a point's runs with a failover, in all its conditions.
uint32_t recommend_count_failovers(const struct grid_point *point);

#endif
