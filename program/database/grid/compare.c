// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares stored points with each other.
#include <math.h>

#include "database/grid/grid.h"
#include "sim/assert.h"

static struct stats_comparison compare(const struct grid_point *baseline,
                                       const struct grid_point *candidate, enum run_cost cost)
{
    struct stats_comparison comparison;

    stats_compare_runs_with(baseline->runs, baseline->n_runs, candidate->runs, candidate->n_runs,
                            STATS_SATTERTHWAITE, STATS_COMPARE_COST(cost), &comparison);
    return comparison;
}

struct stats_difference grid_compare_metric(const struct grid_point *baseline,
                                            const struct grid_point *candidate,
                                            enum grid_metric metric)
{
    const enum run_cost cost = grid_metric_fact(metric)->cost;

    SIM_ASSERT(cost < RUN_COST_COUNT);
    return compare(baseline, candidate, cost).costs[cost];
}

double grid_slowdown(const struct grid_point *baseline, const struct grid_point *candidate)
{
    const struct stats_comparison comparison = compare(baseline, candidate, RUN_COST_FAULTLESS);

    return stats_slowdown(&comparison);
}

struct run_spread grid_difference(const struct grid_point *a, const struct grid_point *b,
                                  enum grid_metric metric, unsigned filter)
{
    return stats_summarize_pairs(b->runs, b->n_runs, a->runs, a->n_runs,
                                 grid_metric_fact(metric)->cost, filter);
}

bool grid_clearly_less(const struct grid *grid, uint32_t a, uint32_t b, enum grid_metric metric)
{
    const struct run_spread *own = &grid->points[a].all[metric];
    const struct run_spread *other = &grid->points[b].all[metric];
    struct run_spread d = grid_difference(&grid->points[a], &grid->points[b], metric, 0);

    // Without common seeds, the variances of the two means add up.
    if (d.n == 0 && !grid->common_seeds && own->n > 0 && other->n > 0) {
        const double half = hypot(own->high_95 - own->mean, other->high_95 - other->mean);

        d.mean = own->mean - other->mean;
        d.low_95 = d.mean - half;
        d.high_95 = d.mean + half;
    }
    return d.mean < 0 &&
           stats_is_clear(d.mean, (struct stats_interval){d.low_95, d.high_95}, other->mean);
}

uint32_t grid_count_ended(const struct grid_point *point)
{
    return point->n_runs + point->n_broken[GRID_CRASHED] + point->n_broken[GRID_CUT];
}

bool grid_has_gaps(const struct grid *grid)
{
    for (uint32_t i = 0; grid->lacks_runs && i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        for (uint32_t k = 0; k < point->n_runs; k++) {
            if (point->runs[k].replication >= grid_count_ended(point)) {
                return true;
            }
        }
    }
    return false;
}

uint32_t grid_distance(const struct grid *grid, const struct grid_point *a,
                       const struct grid_point *b)
{
    uint32_t n = 0;
    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        n += a->values[axis] != b->values[axis] ? 1 : 0;
    }
    return n;
}

uint32_t grid_count_changes(const struct grid *grid, const struct grid_point *point)
{
    return grid->fixed != GRID_NONE ? grid_distance(grid, point, &grid->points[grid->fixed]) : 0;
}
