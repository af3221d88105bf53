// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes the runs that depend on earlier results: the steps of a stepwise sweep, in all its
// conditions at once, and the further runs of a race. The rules are in tuning/choice/.
//
// Each decision uses only complete rounds, so it does not depend on the number of workers, on
// shards or on interruptions.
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
    bool has_grown;    // the last round of a race has given some point more runs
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

static void promote_contenders(const struct sweep_runner *runner, const struct ranking *t,
                               struct search *search)
{
    const uint32_t most = search->sweep->replications.at_most;

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        const uint32_t point =
            t->rows[i].needs_runs ? point_of(runner, t->grid, i) : SCENARIO_SWEEP_NO_POINT;

        if (point != SCENARIO_SWEEP_NO_POINT && search->runs[point] < most) {
            search->runs[point] = most;
            search->has_grown = true;
        }
    }
}

// Chooses after `n_steps` steps, or among all points if that is 0, and plans what follows from it.
static bool decide(struct sweep_runner *runner, uint32_t n_steps, struct search *search)
{
    struct grid grid;
    int code = grid_read_alone(&grid, &runner->database, runner->plan.sweep_id);

    for (uint32_t c = 0; code == SQLITE_OK && grid.n_runs > 0 && c < grid.n_conditions; c++) {
        const struct grid *part = grid.conditions[c].grid;
        struct ranking t = ranking_begin(part, util_calloc(part->n_points, sizeof(*t.rows)));

        code = n_steps > 0 ? ranking_follow_steps(&t, n_steps) : ranking_choose_among_all(&t);
        const uint32_t point = point_of(runner, part, t.best);

        if (code == SQLITE_OK && point != SCENARIO_SWEEP_NO_POINT) {
            search->centers[search->sweep->points[point].condition] = point;
        }
        promote_contenders(runner, &t, search);
        free(t.rows);
    }
    grid_release(&grid);
    database_check(&runner->database, code);
    return sweep_check(runner);
}

static bool run_round(struct sweep_runner *runner, const struct search *search)
{
    struct sweep_outcome *outcome = runner->outcome;

    // Each round counts all runs of the sweep again.
    memset(outcome->states, 0, sizeof(outcome->states));
    outcome->bugs = 0;
    outcome->wrong = 0;
    return sweep_run_one(runner, search->sweep, search->runs);
}

// Runs the marked points and, if the sweep `decides`, whatever that asks for. A point gains runs
// only once, so the rounds end.
static bool run_rounds(struct sweep_runner *runner, uint32_t n_steps, bool decides,
                       struct search *search)
{
    bool ok;

    do {
        search->has_grown = false;
        ok = run_round(runner, search) &&
             (!decides || runner->outcome->drained || decide(runner, n_steps, search));
    } while (ok && search->has_grown);
    return ok;
}

static void mark_point(struct search *search, uint32_t point)
{
    if (point != SCENARIO_SWEEP_NO_POINT && search->runs[point] == 0) {
        search->runs[point] = database_point_least_runs(search->sweep, point);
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

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (database_point_is_in_step(sweep, search->centers[sweep->points[p].condition], axis,
                                      p)) {
            mark_point(search, p);
        }
    }
    return run_rounds(runner, step + 1, step + 1 < sweep->n_axes || sweep->replications.is_raced,
                      search);
}

static bool take_steps(struct sweep_runner *runner, struct search *search)
{
    const struct scenario_sweep *sweep = search->sweep;
    bool has_run = false;
    bool ok = true;

    sweep_search_mark_start(sweep, search->runs);
    for (uint32_t c = 0; c < sweep->n_conditions; c++) {
        search->centers[c] = sweep->conditions[c].fixed_point;
    }
    for (uint32_t step = 0; ok && !runner->outcome->drained && step < sweep->n_axes; step++) {
        if (has_step(sweep, axis_of(sweep, step))) {
            ok = take_step(runner, step, search);
            has_run = true;
        }
    }
    return has_run ? ok : run_round(runner, search);
}

// A shard has only a part of the first runs, so the merged database goes on with the race.
static bool run_grid(struct sweep_runner *runner, struct search *search)
{
    for (uint32_t p = 0; p < search->sweep->n_points; p++) {
        mark_point(search, p);
    }
    return run_rounds(runner, 0,
                      search->sweep->replications.is_raced && runner->options->shards == 1, search);
}

bool sweep_search(struct sweep_runner *runner)
{
    const struct scenario_sweep *sweep = runner->options->sweep;
    struct search search = {.sweep = sweep,
                            .runs = util_calloc((size_t)sweep->n_points + 1, sizeof(uint32_t)),
                            .centers = util_calloc(sweep->n_conditions, sizeof(uint32_t))};
    const bool ok =
        sweep->replications.is_stepwise ? take_steps(runner, &search) : run_grid(runner, &search);

    free(search.runs);
    free(search.centers);
    return ok;
}
