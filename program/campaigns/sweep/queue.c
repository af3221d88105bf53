// SPDX-License-Identifier: GPL-3.0-or-later
//
// The plan in memory, and the order in which it is worked off.
//
// A group is a few points whose runs can share their beginning (campaigns/trunk.h). A block is a
// few seeds of one group, whose scenarios are then loaded once, and it goes seed by seed. The
// blocks have an order that looks random, so that a sweep that is ended early covers all points.
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "results/database/definition.h"
#include "results/database/query.h"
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

void sweep_queue_read_point(struct sweep_campaign *campaign, uint32_t index, uint32_t from)
{
    struct sweep_point_runs *point = &campaign->points[index];
    // By the key: --dry-run knows no row numbers.
    struct results_statement s =
        RESULTS_PREPARE(&campaign->database,
                        "SELECT plan.id, replication, state, repeated, attempts FROM plan"
                        " JOIN point ON point.id = point_id WHERE point_key = ? AND"
                        " replication >= ? ORDER BY replication",
                        campaign->plan.point_keys[index], from);

    while (results_statement_row(&s)) {
        uint32_t replication = (uint32_t)sqlite3_column_int64(s.statement, 1);
        struct sweep_run *run = make_run(point, replication);
        enum results_plan_state state =
            results_plan_state_find(results_column_text(s.statement, 2));
        bool retry = state == campaign->options->retry && state != RESULTS_PLAN_NOT_MINE;
        bool exhausted = retry && sqlite3_column_int64(s.statement, 4) >= CAMPAIGN_ATTEMPTS_MAX;

        run->row = sqlite3_column_int64(s.statement, 0);
        run->state = (uint8_t)state;
        run->repeated = sqlite3_column_int64(s.statement, 3) != 0;
        run->wanted = point->selected && (state == RESULTS_PLAN_PLANNED || (retry && !exhausted));
        campaign->exhausted += point->selected && exhausted ? 1 : 0;
        point->wanted += run->wanted ? 1 : 0;
        campaign->outcome->states[state] += point->selected ? 1 : 0;
    }
    (void)results_statement_release(&s);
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
    if (campaign_item_replication(x->item) != campaign_item_replication(y->item)) {
        return campaign_item_replication(x->item) < campaign_item_replication(y->item) ? -1 : 1;
    }
    return x->item < y->item ? -1 : x->item > y->item;
}

static uint64_t seed_of(const struct sweep_campaign *campaign, uint64_t item)
{
    const struct scenario_sweep *sweep = campaign->sweep;

    return scenario_replication_seed(sweep, &sweep->points[campaign_item_cell(item)],
                                     campaign_item_replication(item));
}

static uint64_t find_group_size(const struct sweep_campaign *campaign, uint64_t n_runs)
{
    uint64_t workers = campaign->options->workers != 0 ? campaign->options->workers
                                                       : campaign_pool_default_workers();
    uint64_t size = n_runs / (GROUPS_PER_WORKER * workers);

    return size < 1 ? 1 : size > SWEEP_GROUP_MAX ? SWEEP_GROUP_MAX : size;
}

static size_t collect(const struct sweep_campaign *campaign, uint64_t group_size,
                      struct ordered *out)
{
    struct ordered *points = util_calloc((size_t)campaign->sweep->n_points + 1, sizeof(*points));
    uint32_t n_points = 0;
    size_t n = 0;

    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        if (campaign->points[p].wanted > 0) {
            points[n_points++] =
                (struct ordered){campaign->sweep->points[p].setup, campaign_item(p, 0)};
        }
    }
    qsort(points, n_points, sizeof(*points), compare);
    for (uint32_t i = 0, first = 0; i < n_points; i++) {
        const uint32_t p = campaign_item_cell(points[i].item);
        const struct sweep_point_runs *point = &campaign->points[p];

        first = points[i].hash == points[first].hash && i - first < group_size ? first : i;
        uint64_t key =
            results_key_bits(campaign->plan.point_keys[campaign_item_cell(points[first].item)]);
        for (uint32_t r = 0; r < point->n; r++) {
            if (point->runs[r].wanted) {
                out[n].hash = scramble(key + (r / QUEUE_BLOCK + 1) * UINT64_C(0x9e3779b97f4a7c15));
                out[n].item = campaign_item(p, r);
                n++;
            }
        }
    }
    free(points);
    return n;
}

static void put_in_order(struct sweep_campaign *campaign)
{
    struct ordered *all;
    uint64_t wanted = 0;

    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        wanted += campaign->points[p].wanted;
    }
    all = util_malloc((size_t)wanted * sizeof(*all) + 1);
    UTIL_ARRAY_RESERVE(campaign->order, campaign->capacity, (size_t)wanted + 1);
    campaign->n_order = collect(campaign, find_group_size(campaign, wanted), all);
    qsort(all, campaign->n_order, sizeof(*all), compare);
    for (size_t i = 0; i < campaign->n_order; i++) {
        bool is_continued = i + 1 < campaign->n_order && all[i + 1].hash == all[i].hash &&
                            seed_of(campaign, all[i + 1].item) == seed_of(campaign, all[i].item);

        campaign->order[i] = all[i].item | (is_continued ? CAMPAIGN_CONTINUED : 0);
    }
    campaign->total = campaign->n_order;
    free(all);
}

// The rows that would be written for a point that has none.
static void imagine_point(struct sweep_campaign *campaign, uint32_t index)
{
    struct sweep_point_runs *point = &campaign->points[index];
    const struct scenario_replications *runs = &campaign->sweep->replications;

    for (uint32_t r = 0; r < runs->at_least; r++) {
        uint64_t seed =
            scenario_replication_seed(campaign->sweep, &campaign->sweep->points[index], r);
        char key[RESULTS_KEY_SIZE];
        struct sweep_run *run;

        results_plan_run_key(&campaign->plan, index, r, seed, key);
        if ((r < point->n && point->runs[r].state != RESULTS_PLAN_NOT_MINE) ||
            !results_plan_is_mine(&campaign->plan, index, key)) {
            continue;
        }
        run = make_run(point, r);
        run->state = RESULTS_PLAN_PLANNED;
        run->wanted = point->selected;
        point->wanted += run->wanted ? 1 : 0;
    }
}

static void load_points(struct sweep_campaign *campaign, bool imagine)
{
    const struct scenario_sweep *sweep = campaign->sweep;
    uint32_t stored = 0;

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        stored += campaign->plan.point_ids[p] != 0 ? 1 : 0;
    }
    // Until a search has taken all its steps, the first path stands for the one that it will take.
    bool guesses_path = imagine && stored < results_sweep_count_points(sweep);

    campaign->points = util_calloc((size_t)sweep->n_points + 1, sizeof(*campaign->points));
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (campaign->plan.point_ids[p] == 0 &&
            !(guesses_path && results_point_is_in_first_path(sweep, p))) {
            continue;
        }
        campaign->points[p].selected =
            campaign->options->where == NULL ||
            scenario_where_holds(campaign->options->where, &sweep->points[p]);
        if (campaign->database.connection != NULL) {
            sweep_queue_read_point(campaign, p, 0);
        }
        if (imagine) {
            imagine_point(campaign, p);
        }
    }
    put_in_order(campaign);
}

void sweep_queue_load(struct sweep_campaign *campaign)
{
    load_points(campaign, false);
}

void sweep_queue_imagine(struct sweep_campaign *campaign)
{
    load_points(campaign, true);
}

void sweep_queue_release(struct sweep_campaign *campaign)
{
    for (uint32_t p = 0; campaign->points != NULL && p < campaign->sweep->n_points; p++) {
        free(campaign->points[p].runs);
    }
    free(campaign->points);
    free(campaign->order);
    free(campaign->repeats);
    campaign->points = NULL;
    campaign->order = campaign->repeats = NULL;
    campaign->n_order = campaign->capacity = campaign->next = 0;
    campaign->n_repeats = campaign->repeats_capacity = 0;
    campaign->total = campaign->ended = campaign->exhausted = 0;
}

// --- while it runs -------------------------------------------------------------------------------

void sweep_queue_add(struct sweep_campaign *campaign, uint32_t point, uint32_t replication)
{
    UTIL_ARRAY_RESERVE(campaign->order, campaign->capacity, campaign->n_order + 1);
    campaign->order[campaign->n_order++] = campaign_item(point, replication);
    campaign->total++;
}

void sweep_queue_repeat(struct sweep_campaign *campaign, uint64_t item)
{
    UTIL_ARRAY_RESERVE(campaign->repeats, campaign->repeats_capacity, campaign->n_repeats + 1);
    campaign->repeats[campaign->n_repeats++] = (item & ~CAMPAIGN_CONTINUED) | CAMPAIGN_REPEAT;
}

bool sweep_queue_next(struct sweep_campaign *campaign, uint64_t *item)
{
    if (campaign->next < campaign->n_order) {
        *item = campaign->order[campaign->next++];
        return true;
    }
    if (campaign->n_repeats > 0) {
        *item = campaign->repeats[--campaign->n_repeats];
        return true;
    }
    return false;
}

static bool is_sample(const struct sweep_campaign *campaign, uint32_t point, uint32_t replication)
{
    uint64_t key = results_key_bits(campaign->plan.point_keys[point]);

    return scramble(key ^ scramble(replication)) % SWEEP_SAMPLE_ONE_IN == 0;
}

void sweep_queue_samples(struct sweep_campaign *campaign)
{
    struct sweep_run *least = NULL;
    uint64_t least_item = 0;
    bool any = false;

    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        struct sweep_point_runs *point = &campaign->points[p];

        for (uint32_t r = 0; point->selected && r < point->n; r++) {
            struct sweep_run *run = &point->runs[r];
            bool done = run->state == RESULTS_PLAN_DONE || run->state == RESULTS_PLAN_FINDING;

            run->sample = (run->wanted || done) && is_sample(campaign, p, r);
            any = any || run->sample || run->repeated;
            if (run->sample && done && !run->repeated) {
                sweep_queue_repeat(campaign, campaign_item(p, r));
            }
            if (least == NULL && (run->wanted || done)) {
                least = run;
                least_item = campaign_item(p, r);
            }
        }
    }
    if (!any && least != NULL) {
        least->sample = true;
        if (!least->wanted) {
            sweep_queue_repeat(campaign, least_item);
        }
    }
}
