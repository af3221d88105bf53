// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep whose points differ in their numbers of runs, as after a race. Only the first runs have
// the same seeds in all points.
#include <math.h>
#include <string.h>

#include "database/grid/parts.h"

static uint32_t count_most_runs(const struct grid *grid)
{
    uint32_t most = grid->raced_runs;

    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        most = grid_count_ended(p) > most ? grid_count_ended(p) : most;
    }
    return most;
}

// A race can be continued with a number of runs between its two, which leaves the points unequal.
static bool can_differ(const struct grid *grid)
{
    bool has_least = false;

    if (!grid->adds_current || grid->has_earlier_rule || grid->has_first_runs_only ||
        grid->n_conditions > 1 || grid->least_runs == 0) {
        return false;
    }
    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        has_least |= grid_count_ended(p) == grid->least_runs;
    }
    return grid->raced_runs > 0 || (has_least && count_most_runs(grid) > grid->least_runs);
}

static void keep_first(struct grid *owner, struct grid_point *point)
{
    struct run_observation *runs = GRID_NEW(owner, struct run_observation, owner->least_runs + 1);
    uint32_t n = 0;

    point->n_failover = 0;
    for (uint32_t i = 0; i < point->n_runs && n < owner->least_runs; i++) {
        if (point->runs[i].replication < owner->least_runs) {
            runs[n++] = point->runs[i];
            point->n_failover += point->runs[i].has_failover;
        }
    }
    point->runs = runs;
    point->n_omitted_runs += point->n_runs - n;
    point->n_runs = n;
    point->has_fewer_runs = false;
    grid_summarize_point(point);
}

void grid_find_first_runs(struct grid *grid)
{
    grid->first = NULL;
    if (!can_differ(grid)) {
        return;
    }
    struct grid *first = GRID_NEW(grid, struct grid, 1);

    *first = *grid;
    // It owns nothing, and is never released.
    memset(&first->arena, 0, sizeof(first->arena));
    first->has_first_runs_only = true;
    first->points = GRID_NEW(grid, struct grid_point, grid->n_points + 1);
    for (uint32_t i = 0; i < grid->n_points; i++) {
        first->points[i] = grid->points[i];
        keep_first(grid, &first->points[i]);
    }
    grid->first = first;
}

void grid_keep_first_runs(struct grid *grid)
{
    if (grid->first == NULL) {
        return;
    }
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const double before_ns = grid->points[i].all[GRID_LOST_WORK].mean;
        struct grid_point *point = &grid->first->points[i];

        for (enum model_cause cause = 0; before_ns > 0 && cause < MODEL_CAUSE_COUNT; cause++) {
            point->causes[cause] =
                grid->points[i].causes[cause] * point->all[GRID_LOST_WORK].mean / before_ns;
        }
    }
    grid->points = grid->first->points;
    grid->first = NULL;
    grid->has_first_runs_only = true;
    grid_digest(grid);
}

// --- comparable means ----------------------------------------------------------------------------

// The point with all runs whose first ones are most like those of a short point, or GRID_NONE.
static uint32_t find_similar(const struct grid *grid, uint32_t index)
{
    static const enum grid_metric metrics[] = {GRID_LOST_WORK, GRID_DELAY};
    const struct grid_point *first = grid->first->points;
    uint32_t similar = GRID_NONE;
    double least = HUGE_VAL;

    for (uint32_t i = 0; i < grid->n_points; i++) {
        const bool lacks_fixes = i == grid->current && i != grid->fixed;
        double distance = 0;

        if (grid->points[i].has_fewer_runs || first[i].n_runs == 0 || lacks_fixes) {
            continue;
        }
        for (size_t m = 0; m < sizeof(metrics) / sizeof(metrics[0]); m++) {
            const double own = first[index].all[metrics[m]].mean;
            const double other = first[i].all[metrics[m]].mean;

            distance += fabs(own - other) / fmax(1, fabs(own) + fabs(other));
        }
        if (distance < least) {
            least = distance;
            similar = i;
        }
    }
    return similar;
}

// The first seeds can be 10% luckier than all, for every point alike. Plain means would show that
// as an effect of the values.
static void scale_point(struct grid *grid, uint32_t index, uint32_t similar)
{
    struct grid_point *point = &grid->points[index];
    const double first_ns = grid_summarize_faultless(&grid->first->points[similar]).mean;

    if (first_ns > 0) {
        point->scaled_faultless_ns = grid_summarize_faultless(&grid->points[similar]).mean *
                                     grid_summarize_faultless(&grid->first->points[index]).mean /
                                     first_ns;
    }
    for (enum grid_metric m = 0; m < GRID_METRICS; m++) {
        const double own_first = grid->first->points[index].all[m].mean;
        const double first = grid->first->points[similar].all[m].mean;
        const double all = grid->points[similar].all[m].mean;
        struct run_spread *spread = &point->all[m];

        if (own_first <= 0 || first <= 0 || all <= 0 || spread->mean <= 0) {
            continue;
        }
        const double mean = all * (own_first / first);
        const double factor = mean / spread->mean;

        spread->mean = mean;
        spread->low_95 *= factor;
        spread->high_95 *= factor;
        for (enum model_cause cause = 0; m == GRID_LOST_WORK && cause < MODEL_CAUSE_COUNT;
             cause++) {
            point->causes[cause] *= factor;
        }
    }
}

void grid_scale_short_points(struct grid *grid)
{
    if (grid->first == NULL) {
        return;
    }
    const uint32_t most = count_most_runs(grid);

    for (struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        p->has_fewer_runs = grid_count_ended(p) < most;
    }
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const uint32_t similar = grid->points[i].has_fewer_runs ? find_similar(grid, i) : GRID_NONE;

        if (similar != GRID_NONE) {
            scale_point(grid, i, similar);
        }
    }
    grid_digest(grid);
}
