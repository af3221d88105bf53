// SPDX-License-Identifier: GPL-3.0-or-later
//
// The race of a job with a sink. All points have their first runs, and only those that could still
// win get the others. The choice is among the points that have all runs.
#include <math.h>
#include <stdlib.h>

#include "tuning/choice/parts.h"
#include "util/allocate.h"

// A point that repeats so many bad runs of its rival is unlikely to avoid the others.
#define TELLING_BAD_RUNS 5u

struct race {
    struct ranking *all;
    struct ranking first; // of the first runs
    double *first_costs;
    uint32_t axis, current;
};

static struct choice_cell count_runs(const struct ranking *t, uint32_t point)
{
    return choice_cell_of(ranking_sample(t->grid, &t->grid->points[point]),
                          t->terms.accepted_causes);
}

// The verdict on a point if it had only one rival. Others may have been lucky in the first runs.
static struct ranking_row compare_alone(const struct race *race, uint32_t point, uint32_t rival)
{
    const uint32_t n = race->first.grid->n_points;
    struct ranking_row *rows = util_calloc((size_t)n + 1, sizeof(*rows));
    double *costs = util_calloc((size_t)n + 1, sizeof(*costs));
    uint32_t best;

    for (uint32_t i = 0; i < n; i++) {
        costs[i] = i == point || i == rival ? race->first_costs[i] : (double)NAN;
    }
    ranking_choose_by_own_costs(&race->first, race->current, costs, rows, &best);
    struct ranking_row row = rows[point];

    row.step = row.step == CHOICE_CHOSEN ? CHOICE_EQUALLY_GOOD : row.step;
    free(costs);
    free(rows);
    return row;
}

// Most bad runs of the rival can have later seeds. A value that stores more work may avoid those.
static bool may_be_safer_later(const struct race *race, uint32_t point, uint32_t rival)
{
    const struct grid_point *points = race->first.grid->points;

    return count_runs(&race->first, rival).bad < TELLING_BAD_RUNS &&
           count_runs(race->all, rival).bad >= TELLING_BAD_RUNS &&
           points[point].all[GRID_LOST_WORK].mean < points[rival].all[GRID_LOST_WORK].mean;
}

static bool could_win(const struct race *race, uint32_t point, uint32_t rival,
                      enum choice_step step)
{
    const struct ranking *first = &race->first;

    if (step == CHOICE_REJECTED || step == CHOICE_SLOWS_JOB) {
        return false;
    }
    if (rival == GRID_NONE) {
        return true;
    }
    const struct choice_cell own = count_runs(first, point);
    const struct choice_cell other = count_runs(first, rival);
    const struct rating rating = ranking_rate(first, &first->grid->points[rival],
                                              &first->grid->points[point], RATING_OUTCOMES);

    if (own.wrong < other.wrong) {
        return true;
    }
    if (rating.overall == CLAIM_WORSE) {
        return false;
    }
    if (own.failed < other.failed || may_be_safer_later(race, point, rival)) {
        return true;
    }
    return step != CHOICE_HARMFUL_TUNING && ranking_lowest_cost(first, race->axis, point, rival) *
                                                    (1 + CHOICE_SAME_COST_PERCENT / 100.0) <
                                                race->first_costs[rival];
}

static bool is_short(const struct race *race, uint32_t point)
{
    return point != GRID_NONE && race->all->grid->points[point].has_fewer_runs &&
           !isnan(race->first_costs[point]);
}

static void choose_among_full(const struct race *race)
{
    struct ranking *t = race->all;
    double *costs = ranking_list_costs(t, race->axis);

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        costs[i] = is_short(race, i) ? (double)NAN : costs[i];
    }
    ranking_choose_by_own_costs(t, race->current, costs, t->rows, &t->best);
    free(costs);
}

// Returns whether some point needs its other runs.
static bool judge_short_points(const struct race *race)
{
    struct ranking *t = race->all;
    const uint32_t leader = race->first.best;
    const uint32_t rival = is_short(race, leader) ? leader : t->best;
    bool lacks_runs = false;

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        if (is_short(race, i)) {
            t->rows[i] = compare_alone(race, i, rival);
            t->rows[i].needs_runs =
                i == leader || i == race->current || could_win(race, i, rival, t->rows[i].step);
            lacks_runs |= t->rows[i].needs_runs;
        }
    }
    return lacks_runs;
}

// No further run will come, so the runs that all points have must decide.
static void adopt_first_choice(const struct race *race)
{
    for (uint32_t i = 0; i < race->all->grid->n_points; i++) {
        if (!isnan(race->first_costs[i])) {
            race->all->rows[i] = race->first.rows[i];
        }
    }
    race->all->best = race->first.best;
}

void race_choose(struct ranking *t, uint32_t axis, uint32_t current)
{
    const struct grid *grid = t->grid;
    struct race race = {.all = t, .first = *t, .axis = axis, .current = current};

    race.first.grid = grid->first;
    race.first.rows = util_calloc((size_t)grid->n_points + 1, sizeof(*race.first.rows));
    race.first_costs = ranking_list_costs(&race.first, axis);
    ranking_choose_by_own_costs(&race.first, current, race.first_costs, race.first.rows,
                                &race.first.best);
    choose_among_full(&race);
    if (judge_short_points(&race) && (grid->raced_runs == 0 || grid->is_selection)) {
        adopt_first_choice(&race);
    }
    free(race.first_costs);
    free(race.first.rows);
}
