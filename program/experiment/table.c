// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/table.h"

#include <stdlib.h>
#include <string.h>

#include "loader/sweep/sweep.h"
#include "models/strata.h"
#include "util/allocate.h"

void experiment_init(struct experiment_table *many, uint32_t n_cases, uint64_t seed,
                     uint32_t n_seeds)
{
    memset(many, 0, sizeof(*many));
    many->cases = util_calloc(n_cases, sizeof(*many->cases));
    many->seeds = util_calloc(n_seeds, sizeof(*many->seeds));
    many->runs = util_calloc((size_t)n_cases * n_seeds, sizeof(*many->runs));
    many->n_cases = n_cases;
    many->n_seeds = n_seeds;
    for (uint32_t r = 0; r < n_seeds; r++) {
        many->seeds[r] = r == 0 ? seed : scenario_seed_common(seed, r);
    }
}

void experiment_stratify(struct experiment_table *many, uint64_t seed)
{
    many->is_stratified = true;
    for (uint32_t r = 0; r < many->n_seeds; r++) {
        many->seeds[r] = model_stratified_seed(seed, r);
    }
}

void experiment_release(struct experiment_table *many)
{
    for (uint32_t i = 0; many->cases != NULL && i < many->n_cases; i++) {
        scenario_release(&many->cases[i].scenario);
        free(many->cases[i].faults);
    }
    scenario_release(&many->lender);
    for (uint64_t i = 0; many->runs != NULL && i < (uint64_t)many->n_cases * many->n_seeds; i++) {
        experiment_run_release(&many->runs[i]);
    }
    free(many->cases);
    free(many->seeds);
    free(many->runs);
    memset(many, 0, sizeof(*many));
}

// --- making the runs -----------------------------------------------------------------------------

// A group is a series of cases that differ only in their failure, and so share a fault-free run.
struct execution {
    struct experiment_executor executor;
    struct experiment_table *many;
    const struct pool_events *events;
    uint32_t *order;     // of the cases for each seed
    uint64_t n_given;    // runs that have been handed out
    int64_t expected_ns; // for cases that are copies of one scenario
};

static uint32_t group_start(const struct experiment_table *many, uint32_t index)
{
    while (index > 0 && many->cases[index].differs_only_in_failure) {
        index--;
    }
    return index;
}

static uint32_t group_end(const struct experiment_table *many, uint32_t index)
{
    do {
        index++;
    } while (index < many->n_cases && many->cases[index].differs_only_in_failure);
    return index;
}

static bool has_faults(const struct experiment_table *many, uint32_t index)
{
    return many->cases[index].scenario.config.n_faults > 0;
}

// Within a group, a case without faults goes first: it is the fault-free run of the others.
static uint32_t *order_cases(const struct experiment_table *many)
{
    uint32_t *order = util_calloc((size_t)many->n_cases + 1, sizeof(*order));

    for (uint32_t first = 0, n = 0; first < many->n_cases; first = n) {
        for (int with_faults = 0; with_faults <= 1; with_faults++) {
            for (uint32_t i = first; i < group_end(many, first); i++) {
                if (has_faults(many, i) == with_faults) {
                    order[n++] = i;
                }
            }
        }
    }
    return order;
}

// Seed by seed, so that an interrupted experiment says something about every case.
static bool next_item(void *context, uint64_t *item)
{
    struct execution *e = context;
    const struct experiment_table *many = e->many;

    if (e->n_given == (uint64_t)many->n_cases * many->n_seeds) {
        return false;
    }
    const uint32_t position = (uint32_t)(e->n_given % many->n_cases);

    *item = experiment_item(e->order[position], (uint32_t)(e->n_given++ / many->n_cases)) |
            (position + 1 < group_end(many, position) ? EXPERIMENT_CONTINUED : 0);
    return true;
}

static int reseed(struct experiment_table *many, uint32_t index, uint32_t replication)
{
    struct experiment_cell *one = &many->cases[index];

    return one->faults == NULL ? scenario_reseed(&one->scenario, many->seeds[replication])
                               : SCENARIO_OK;
}

static int prepare(void *context, uint64_t item, struct experiment_trunk *trunk,
                   struct experiment_request *request, struct util_text *error)
{
    struct execution *e = context;
    struct experiment_table *many = e->many;
    const uint32_t index = experiment_item_cell(item);
    const uint32_t replication = experiment_item_replication(item);
    const uint32_t first = group_start(many, index);
    uint32_t faulty = first;

    (void)trunk;
    (void)error;
    request->scenario = &many->cases[index].scenario;
    request->twin = many->runs[(uint64_t)first * many->n_seeds + replication].twin;
    request->has_successors |= many->branches;
    request->waives_fingerprint = many->cases[index].is_usual_run && many->cache != NULL;
    if (many->cases[index].faults != NULL) {
        request->expected_ns = &e->expected_ns;
    }
    while (faulty < group_end(many, first) && !has_faults(many, faulty)) {
        faulty++;
    }
    if (!has_faults(many, index) && faulty < group_end(many, first)) {
        request->with_faults = &many->cases[faulty].scenario.config;
        if (reseed(many, faulty, replication) != SCENARIO_OK) {
            return SCENARIO_ENOMEM;
        }
    }
    return reseed(many, index, replication);
}

static bool keep(void *context, uint64_t item, struct experiment_run *run)
{
    struct experiment_table *many = ((struct execution *)context)->many;
    const uint32_t index = experiment_item_cell(item);
    const uint32_t replication = experiment_item_replication(item);
    struct experiment_run *kept = &many->runs[(uint64_t)index * many->n_seeds + replication];

    if (many->is_stratified &&
        (!many->cases[index].scenario.config.history.has_start || run->record.facts.n_spared > 0)) {
        run->record.position = model_crash_position(many->seeds[replication]);
    }
    run->twin = kept->twin;
    *kept = *run;
    many->ended++;
    return true;
}

static void tick(void *context, int64_t now_ns)
{
    const struct execution *e = context;

    (void)now_ns;
    e->events->tick(e->events->context, e->many->ended,
                    (uint64_t)e->many->n_cases * e->many->n_seeds);
}

static bool drain(void *context)
{
    const struct execution *e = context;

    return e->events->drain(e->events->context);
}

enum experiment_status experiment_fill(struct experiment_table *many, uint32_t workers,
                                       const struct pool_events *events)
{
    uint64_t chains = 0;
    struct execution e = {
        .executor = {.trunk = {.invariants =
                                   many->invariants_on ? MODEL_INVARIANTS_ON : MODEL_INVARIANTS_OFF,
                               .omits_fingerprints = many->omits_fingerprints,
                               .version = many->version,
                               .memory_bytes = many->memory_bytes,
                               .cache = many->cache,
                               .simulations = many->simulations},
                     .n_cells = many->n_cases,
                     .prepare = prepare,
                     .keep = keep,
                     .next = next_item,
                     .tick = events->tick != NULL ? tick : NULL,
                     .drain = events->drain != NULL ? drain : NULL},
        .many = many,
        .events = events,
        .order = order_cases(many)};

    for (uint32_t i = 0; i < many->n_cases; i = group_end(many, i)) {
        chains += many->n_seeds;
    }
    e.executor.pool.workers = chains < workers ? (uint32_t)chains : workers;
    const enum pool_result result = experiment_execute(&e.executor);

    free(e.order);
    memcpy(many->message, e.executor.message, sizeof(many->message));
    if (result == POOL_OUTSIDE) {
        return EXPERIMENT_OUTSIDE;
    }
    return many->ended == (uint64_t)many->n_cases * many->n_seeds ? EXPERIMENT_COMPLETE
                                                                  : EXPERIMENT_DRAINED;
}
