// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes the runs that a stepwise sweep needs, in all its conditions at once. The rule that chooses
// the values is in tuning/choice/ranking.c.
//
// Each decision uses only complete steps, so it does not depend on the number of workers, on shards
// or on interruptions.
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/query.h"
#include "tuning/choice/ranking.h"
#include "tuning/runner/parts.h"
#include "util/allocate.h"

struct search {
    const struct scenario_sweep *sweep;
    uint32_t *runs;    // by point: the replications that it needs; 0 if it does not run
    uint32_t *centers; // by condition: the point that the last step has chosen
};

// The sweep's point for one of a grid, or SCENARIO_SWEEP_NO_POINT.
static uint32_t point_of(const struct sweep_runner *runner, const struct grid *grid, uint32_t index)
{
    for (uint32_t p = 0; index != GRID_NONE && p < runner->sweep->n_points; p++) {
        if (runner->plan.point_ids[p] == grid->points[index].id) {
            return p;
        }
    }
    return SCENARIO_SWEEP_NO_POINT;
}

// Moves each condition to the choice of a step.
static bool choose_centers(struct sweep_runner *runner, uint32_t step, struct search *search)
{
    struct grid grid;
    int code = grid_read_alone(&grid, &runner->database, runner->plan.sweep_id);
    for (uint32_t c = 0; code == SQLITE_OK && c < grid.n_conditions; c++) {
        const struct grid *part = grid.conditions[c].grid;
        struct ranking t = ranking_begin(part, util_calloc(part->n_points, sizeof(*t.rows)));

        code = ranking_follow_steps(&t, step + 1);
        uint32_t point = point_of(runner, part, t.best);

        free(t.rows);
        if (code == SQLITE_OK && point != SCENARIO_SWEEP_NO_POINT) {
            search->centers[search->sweep->points[point].condition] = point;
        }
    }
    grid_release(&grid);
    database_check(&runner->database, code);
    return sweep_check(runner);
}

// Every point has the same runs, so that a configuration has one figure in all tables.
static void mark_point(struct search *search, uint32_t point)
{
    if (point != SCENARIO_SWEEP_NO_POINT) {
        search->runs[point] = search->sweep->replications.tuning;
    }
}

static bool has_step(const struct scenario_sweep *sweep, uint32_t axis)
{
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        uint32_t fixed = sweep->conditions[sweep->points[p].condition].fixed_point;
        if (p != fixed && database_point_is_in_step(sweep, fixed, axis, p)) {
            return true;
        }
    }
    return false;
}

uint32_t sweep_search_count_steps(const struct scenario_sweep *sweep)
{
    uint32_t n = 0;
    for (uint32_t axis = 0; axis < sweep->n_axes; axis++) {
        n += has_step(sweep, axis) ? 1 : 0;
    }
    return n;
}

void sweep_search_mark_start(const struct scenario_sweep *sweep, uint32_t *runs)
{
    struct search search = {.sweep = sweep, .runs = runs};
    for (uint32_t c = 0; c < sweep->n_conditions; c++) {
        mark_point(&search, sweep->conditions[c].fixed_point);
        mark_point(&search, sweep->conditions[c].current_point);
    }
}

static uint32_t axis_of(const struct scenario_sweep *sweep, uint32_t step)
{
    uint32_t last = sweep->n_axes;

    for (uint32_t axis = 0; axis < sweep->n_axes; axis++) {
        last = database_axis_is_tuned_last(sweep->axes[axis].path) ? axis : last;
    }
    return database_step_axis(step, sweep->n_axes, last);
}

static bool take_step(struct sweep_runner *runner, uint32_t step, struct search *search)
{
    const struct scenario_sweep *sweep = search->sweep;
    const uint32_t axis = axis_of(sweep, step);
    struct sweep_outcome *outcome = runner->outcome;
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (database_point_is_in_step(sweep, search->centers[sweep->points[p].condition], axis,
                                      p)) {
            mark_point(search, p);
        }
    }
    sweep_progress_begin_step(runner, sweep->axes[axis].name);
    // Each step counts all runs of the sweep again.
    memset(outcome->states, 0, sizeof(outcome->states));
    outcome->bugs = 0;
    outcome->wrong = 0;
    return sweep_run_one(runner, sweep, search->runs) &&
           (step + 1 == sweep->n_axes || choose_centers(runner, step, search));
}

bool sweep_search(struct sweep_runner *runner)
{
    struct scenario_sweep *sweep = &runner->derived;
    *sweep = *runner->options->sweep;
    struct search search = {sweep, util_calloc((size_t)sweep->n_points + 1, sizeof(uint32_t)),
                            util_calloc(sweep->n_conditions, sizeof(uint32_t))};
    sweep_search_mark_start(sweep, search.runs);
    for (uint32_t c = 0; c < sweep->n_conditions; c++) {
        search.centers[c] = sweep->conditions[c].fixed_point;
    }
    bool ok = sweep_search_count_steps(sweep) > 0 || sweep_run_one(runner, sweep, search.runs);
    for (uint32_t step = 0; ok && !runner->outcome->drained && step < sweep->n_axes; step++) {
        ok = !has_step(sweep, axis_of(sweep, step)) || take_step(runner, step, &search);
    }
    free(search.runs);
    free(search.centers);
    return ok;
}
