// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a recommendation share. Internal to results/.
#ifndef RECOUP_RESULTS_RECOMMEND_OBJECTIVE_PARTS_H
#define RECOUP_RESULTS_RECOMMEND_OBJECTIVE_PARTS_H

#include "results/recommend/objective/recommend.h"

// Selects the points that the question covers, with the values of the goal and the bounds in each
// run. Sets `missing` if a metric was not measured. Returns a SQLite code.
int recommend_select(struct recommendation *r);
// Causes of lost work, phases of the outage and the scenario of a point. A SQLite code.
int recommend_read_point(struct recommendation *r, uint32_t point);

// Returns cleared memory that belongs to the recommendation.
void *recommend_alloc(struct recommendation *r, size_t count, size_t size);

// The statistic of a bound, or of RECOMMEND_GOAL.
struct scenario_statistic recommend_statistic(const struct recommend_question *q, uint32_t index);
// Writes the goal of each candidate for the tables, by its index in the survey. A slot time has the
// unit of their lost work. The texts are in the recommendation's memory.
void recommend_goal_cells(struct recommendation *r, const char **cells);
// Measures every point and finds the best, the nearest and the runner-up. Returns a SQLite code.
int recommend_judge(struct recommendation *r);
// The difference of two points in the goal.
void recommend_compare(const struct recommendation *r, uint32_t point, uint32_t other,
                       struct recommend_difference *difference);
// The points that differ from the answer in one axis. False: out of memory.
bool recommend_find_neighbours(struct recommendation *r);
// Which axis matters for the goal.
void recommend_find_effects(struct recommendation *r);

// The answer: the best point, or the nearest where none meets.
uint32_t recommend_answer(const struct recommendation *r);

#endif
