// SPDX-License-Identifier: GPL-3.0-or-later
//
// The plan in memory, and the order in which it is worked off.
//
// A group is a few points whose runs can share their beginning (experiment/trunk.h). A block is a
// few seeds of one group, whose scenarios are then loaded once, and it goes seed by seed. The
// blocks have an order that looks random, so that a sweep that is ended early covers all points.
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/query.h"
#include "tuning/runner/parts.h"
#include "util/allocate.h"
#include "util/array.h"

#define QUEUE_BLOCK 8u
#define GROUPS_PER_WORKER 4u // at least, so that no worker idles for long

struct ordered {
    uint64_t hash;
    uint64_t item;
};

// --- reading the plan ----------------------------------------------------------------------------

static struct sweep_run *make_run(struct sweep_point_runs *point, uint32_t replication)
{
    UTIL_ARRAY_RESERVE(point->runs, point->capacity, (size_t)replication + 1);
    while (point->n <= replication) {
        memset(&point->runs[point->n++], 0, sizeof(*point->runs));
    }
    return &point->runs[replication];
}

void sweep_queue_read_point(struct sweep_runner *runner, uint32_t index, uint32_t from)
{
    struct sweep_point_runs *point = &runner->points[index];
    // By the key: --dry-run knows no row numbers.
    struct database_statement s =
        DATABASE_PREPARE(&runner->database,
                         "SELECT plan.id, replication, state, repeated, attempts FROM plan"
                         " JOIN point ON point.id = point_id WHERE point_key = ? AND"
                         " replication >= ? ORDER BY replication",
                         runner->plan.point_keys[index], from);

    while (database_statement_row(&s)) {
        uint32_t replication = (uint32_t)sqlite3_column_int64(s.statement, 1);
        struct sweep_run *run = make_run(point, replication);
        enum database_plan_state state =
            database_plan_state_find(database_column_text(s.statement, 2));
        bool retry = state == runner->options->retry && state != DATABASE_PLAN_NOT_MINE;
        bool exhausted = retry && sqlite3_column_int64(s.statement, 4) >= SWEEP_ATTEMPTS_MAX;

        run->row = sqlite3_column_int64(s.statement, 0);
        run->state = (uint8_t)state;
        run->repeated = sqlite3_column_int64(s.statement, 3) != 0;
        run->wanted = point->selected && (state == DATABASE_PLAN_PLANNED || (retry && !exhausted));
        runner->exhausted += point->selected && exhausted ? 1 : 0;
        point->wanted += run->wanted ? 1 : 0;
        runner->outcome->states[state] += point->selected ? 1 : 0;
    }
    (void)database_statement_release(&s);
}

// --- the order -----------------------------------------------------------------------------------

static uint64_t scramble(uint64_t value)
{
    value = (value ^ value >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    value = (value ^ value >> 27) * UINT64_C(0x94d049bb133111eb);
    return value ^ value >> 31;
}

static int compare(const void *a, const void *b)
{
    const struct ordered *x = a;
    const struct ordered *y = b;

    if (x->hash != y->hash) {
        return x->hash < y->hash ? -1 : 1;
    }
    if (experiment_item_replication(x->item) != experiment_item_replication(y->item)) {
        return experiment_item_replication(x->item) < experiment_item_replication(y->item) ? -1 : 1;
    }
    return x->item < y->item ? -1 : x->item > y->item;
}

static uint64_t seed_of(const struct sweep_runner *runner, uint64_t item)
{
    const struct scenario_sweep *sweep = runner->sweep;

    return scenario_replication_seed(sweep, &sweep->points[experiment_item_cell(item)],
                                     experiment_item_replication(item));
}

static uint64_t find_group_size(const struct sweep_runner *runner, uint64_t n_runs)
{
    uint64_t workers =
        runner->options->workers != 0 ? runner->options->workers : pool_default_workers();
    uint64_t size = n_runs / (GROUPS_PER_WORKER * workers);

    return size < 1 ? 1 : size > SWEEP_GROUP_MAX ? SWEEP_GROUP_MAX : size;
}

static size_t collect(const struct sweep_runner *runner, uint64_t group_size, struct ordered *out)
{
    struct ordered *points = util_calloc((size_t)runner->sweep->n_points + 1, sizeof(*points));
    uint32_t n_points = 0;
    size_t n = 0;

    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        if (runner->points[p].wanted > 0) {
            points[n_points++] =
                (struct ordered){runner->sweep->points[p].setup, experiment_item(p, 0)};
        }
    }
    qsort(points, n_points, sizeof(*points), compare);
    for (uint32_t i = 0, first = 0; i < n_points; i++) {
        const uint32_t p = experiment_item_cell(points[i].item);
        const struct sweep_point_runs *point = &runner->points[p];

        first = points[i].hash == points[first].hash && i - first < group_size ? first : i;
        uint64_t key =
            database_key_bits(runner->plan.point_keys[experiment_item_cell(points[first].item)]);
        for (uint32_t r = 0; r < point->n; r++) {
            if (point->runs[r].wanted) {
                out[n].hash = scramble(key + (r / QUEUE_BLOCK + 1) * UINT64_C(0x9e3779b97f4a7c15));
                out[n].item = experiment_item(p, r);
                n++;
            }
        }
    }
    free(points);
    return n;
}

static void put_in_order(struct sweep_runner *runner)
{
    struct ordered *all;
    uint64_t wanted = 0;

    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        wanted += runner->points[p].wanted;
    }
    all = util_malloc((size_t)wanted * sizeof(*all) + 1);
    UTIL_ARRAY_RESERVE(runner->order, runner->capacity, (size_t)wanted + 1);
    runner->n_order = collect(runner, find_group_size(runner, wanted), all);
    qsort(all, runner->n_order, sizeof(*all), compare);
    for (size_t i = 0; i < runner->n_order; i++) {
        bool is_continued = i + 1 < runner->n_order && all[i + 1].hash == all[i].hash &&
                            seed_of(runner, all[i + 1].item) == seed_of(runner, all[i].item);

        runner->order[i] = all[i].item | (is_continued ? EXPERIMENT_CONTINUED : 0);
    }
    runner->total = runner->n_order;
    free(all);
}

// The rows that would be written for a point that has none.
static void imagine_point(struct sweep_runner *runner, uint32_t index)
{
    struct sweep_point_runs *point = &runner->points[index];
    const uint32_t least = database_point_least_runs(runner->sweep, index);

    for (uint32_t r = 0; r < least; r++) {
        uint64_t seed = scenario_replication_seed(runner->sweep, &runner->sweep->points[index], r);
        char key[DATABASE_KEY_SIZE];
        struct sweep_run *run;

        database_plan_run_key(&runner->plan, index, r, seed, key);
        if ((r < point->n && point->runs[r].state != DATABASE_PLAN_NOT_MINE) ||
            !database_plan_is_mine(&runner->plan, index, key)) {
            continue;
        }
        run = make_run(point, r);
        run->state = DATABASE_PLAN_PLANNED;
        run->wanted = point->selected;
        point->wanted += run->wanted ? 1 : 0;
    }
}

static void load_points(struct sweep_runner *runner, bool imagine)
{
    const struct scenario_sweep *sweep = runner->sweep;
    uint32_t stored = 0;

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        stored += runner->plan.point_ids[p] != 0 ? 1 : 0;
    }
    // Until a search has taken all its steps, the first path stands for the one that it will take.
    bool guesses_path = imagine && stored < database_sweep_count_points(sweep);

    runner->points = util_calloc((size_t)sweep->n_points + 1, sizeof(*runner->points));
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (runner->plan.point_ids[p] == 0 &&
            !(guesses_path && database_point_is_in_first_path(sweep, p))) {
            continue;
        }
        runner->points[p].selected =
            runner->options->where == NULL ||
            scenario_where_holds(runner->options->where, &sweep->points[p]);
        if (runner->database.connection != NULL) {
            sweep_queue_read_point(runner, p, 0);
        }
        if (imagine) {
            imagine_point(runner, p);
        }
    }
    put_in_order(runner);
}

void sweep_queue_load(struct sweep_runner *runner)
{
    load_points(runner, false);
}

void sweep_queue_imagine(struct sweep_runner *runner)
{
    load_points(runner, true);
}

void sweep_queue_release(struct sweep_runner *runner)
{
    for (uint32_t p = 0; runner->points != NULL && p < runner->sweep->n_points; p++) {
        free(runner->points[p].runs);
    }
    free(runner->points);
    free(runner->order);
    free(runner->repeats);
    runner->points = NULL;
    runner->order = runner->repeats = NULL;
    runner->n_order = runner->capacity = runner->next = 0;
    runner->n_repeats = runner->repeats_capacity = 0;
    runner->total = runner->ended = runner->exhausted = 0;
}

// --- while it runs -------------------------------------------------------------------------------

void sweep_queue_add(struct sweep_runner *runner, uint32_t point, uint32_t replication)
{
    UTIL_ARRAY_RESERVE(runner->order, runner->capacity, runner->n_order + 1);
    runner->order[runner->n_order++] = experiment_item(point, replication);
    runner->total++;
}

void sweep_queue_repeat(struct sweep_runner *runner, uint64_t item)
{
    UTIL_ARRAY_RESERVE(runner->repeats, runner->repeats_capacity, runner->n_repeats + 1);
    runner->repeats[runner->n_repeats++] = (item & ~EXPERIMENT_CONTINUED) | EXPERIMENT_REPEAT;
}

bool sweep_queue_next(struct sweep_runner *runner, uint64_t *item)
{
    if (runner->next < runner->n_order) {
        *item = runner->order[runner->next++];
        return true;
    }
    if (runner->n_repeats > 0) {
        *item = runner->repeats[--runner->n_repeats];
        return true;
    }
    return false;
}

static bool is_sample(const struct sweep_runner *runner, uint32_t point, uint32_t replication)
{
    uint64_t key = database_key_bits(runner->plan.point_keys[point]);

    return scramble(key ^ scramble(replication)) % SWEEP_SAMPLE_ONE_IN == 0;
}

void sweep_queue_samples(struct sweep_runner *runner)
{
    struct sweep_run *least = NULL;
    uint64_t least_item = 0;
    bool any = false;

    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        struct sweep_point_runs *point = &runner->points[p];

        for (uint32_t r = 0; point->selected && r < point->n; r++) {
            struct sweep_run *run = &point->runs[r];
            bool done = run->state == DATABASE_PLAN_DONE || run->state == DATABASE_PLAN_FINDING;

            run->sample = (run->wanted || done) && is_sample(runner, p, r);
            any = any || run->sample || run->repeated;
            if (run->sample && done && !run->repeated) {
                sweep_queue_repeat(runner, experiment_item(p, r));
            }
            if (least == NULL && (run->wanted || done)) {
                least = run;
                least_item = experiment_item(p, r);
            }
        }
    }
    if (!any && least != NULL) {
        least->sample = true;
        if (!least->wanted) {
            sweep_queue_repeat(runner, least_item);
        }
    }
}
