// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's side of a sweep: makes runs in one trunk, and keeps the scenarios of the last
// points.
#define _XOPEN_SOURCE 700
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "campaigns/sweep/parts.h"
#include "campaigns/trunk.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/units.h"

#define WORK_SCENARIOS (2 * SWEEP_GROUP_MAX) // kept loaded

struct work_scenario {
    struct scenario scenario;
    bool loaded;
    uint32_t point;
    uint64_t used;       // when, in runs
    int64_t expected_ns; // the duration of its job
};

struct sweep_worker {
    struct campaign_trunk trunk;
    struct results_text bytes;
    uint64_t runs;
    struct work_scenario scenarios[WORK_SCENARIOS];
};

void sweep_work_workers(struct sweep_campaign *campaign, uint32_t workers)
{
    campaign->workers = workers != 0 ? workers : campaign_pool_default_workers();
    campaign->memory_bytes = campaign->sweep->memory_bytes > 0
                                 ? (uint64_t)campaign->sweep->memory_bytes
                                 : results_memory_share(campaign->workers);
}

bool sweep_work_start(void *context, void **out)
{
    struct sweep_campaign *campaign = context;
    struct sweep_worker *worker = util_calloc(1, sizeof(*worker));
    // A sensitivity sweep also stores trials of the advisor, which have no checks, and its content
    // must not depend on who made a run. A sweep in memory serves the advisor, which reads none.
    bool is_unchecked = campaign->sweep->parent != NULL || campaign->options->database == NULL;
    const struct campaign_trunk_options options = {
        .invariants = is_unchecked ? MODEL_INVARIANTS_OFF : MODEL_INVARIANTS_ON,
        .omits_fingerprints = campaign->options->database == NULL,
        .version = campaign->options->version,
        .memory_bytes = campaign->memory_bytes,
        .cache = campaign->options->cache,
        .simulations = campaign->options->simulations};

    // The lock is the parent's: it must end with the parent.
    if (campaign->lock >= 0) {
        (void)close(campaign->lock);
    }
    campaign_trunk_init(&worker->trunk, &options);
    results_text_init(&worker->bytes);
    *out = worker;
    return true;
}

void sweep_work_end(void *context, void *out)
{
    struct sweep_worker *worker = out;

    (void)context;
    for (uint32_t i = 0; i < WORK_SCENARIOS; i++) {
        if (worker->scenarios[i].loaded) {
            scenario_release(&worker->scenarios[i].scenario);
        }
    }
    campaign_trunk_release(&worker->trunk);
    results_text_release(&worker->bytes);
    free(worker);
}

static void answer_error(struct campaign_reply *reply, const char *text)
{
    campaign_reply_u32(reply, SWEEP_ANSWER_ERROR);
    campaign_reply_text(reply, text);
}

// --- scenarios -----------------------------------------------------------------------------------

static struct work_scenario *oldest(struct sweep_worker *worker)
{
    struct work_scenario *found = &worker->scenarios[0];

    for (uint32_t i = 0; i < WORK_SCENARIOS; i++) {
        if (!worker->scenarios[i].loaded) {
            return &worker->scenarios[i];
        }
        if (worker->scenarios[i].used < found->used) {
            found = &worker->scenarios[i];
        }
    }
    return found;
}

static struct work_scenario *find(struct sweep_worker *worker, uint32_t point)
{
    for (uint32_t i = 0; i < WORK_SCENARIOS; i++) {
        if (worker->scenarios[i].loaded && worker->scenarios[i].point == point) {
            return &worker->scenarios[i];
        }
    }
    return NULL;
}

static void answer_load_error(const struct scenario *scenario, int error,
                              struct campaign_reply *reply)
{
    char text[2048] = "the scenario can no longer be loaded";

    if (error == SCENARIO_ENOMEM) {
        reply->failed = true;
        return;
    }
    if (scenario->n_errors > 0) {
        (void)scenario_message_format(&scenario->errors[0], NULL, text, sizeof(text));
    }
    answer_error(reply, text);
}

// The scenario of a point with this seed; NULL after an answer that says why not.
static struct work_scenario *load(struct sweep_worker *worker, const struct scenario_sweep *sweep,
                                  uint32_t point, uint64_t seed, struct campaign_reply *reply)
{
    struct work_scenario *entry = find(worker, point);
    int error = SCENARIO_OK;

    if (entry == NULL) {
        entry = oldest(worker);
        if (entry->loaded) {
            campaign_trunk_forget(&worker->trunk);
            scenario_release(&entry->scenario);
        }
        entry->loaded = false;
        entry->point = point;
        entry->expected_ns = 0;
        error = scenario_point_load(sweep, &sweep->points[point], seed, &entry->scenario);
        if (error != SCENARIO_OK) {
            answer_load_error(&entry->scenario, error, reply);
            scenario_release(&entry->scenario);
            return NULL;
        }
        entry->loaded = true;
    } else if (scenario_reseed(&entry->scenario, seed) != SCENARIO_OK) {
        reply->failed = true;
        return NULL;
    }
    entry->used = ++worker->runs;
    return entry;
}

// --- runs ----------------------------------------------------------------------------------------

static void answer_memory(const struct sweep_campaign *campaign, struct campaign_reply *reply)
{
    char size[RESULTS_UNITS_SIZE];
    char text[256];

    (void)results_size(size, campaign->memory_bytes);
    if (campaign->memory_bytes == 0) {
        (void)snprintf(text, sizeof(text), "out of memory");
    } else if (campaign->sweep->memory_bytes > 0) {
        (void)snprintf(text, sizeof(text),
                       "out of memory: the run exceeded the sweep's limit of %s", size);
    } else {
        (void)snprintf(text, sizeof(text),
                       "out of memory: the run exceeded %s, the share of each of %" PRIu32 " "
                       "processes; use a smaller -j, or set limits: {memory: ...}",
                       size, campaign->workers);
    }
    answer_error(reply, text);
}

void sweep_work_run(void *context, void *out, uint64_t item, struct campaign_reply *reply)
{
    const struct sweep_campaign *campaign = context;
    const struct scenario_sweep *sweep = campaign->sweep;
    struct sweep_worker *worker = out;
    uint32_t point = sweep_item_point(item);
    uint64_t seed =
        scenario_replication_seed(sweep, &sweep->points[point], sweep_item_replication(item));
    struct work_scenario *entry = load(worker, sweep, point, seed, reply);

    if (entry == NULL) {
        return;
    }
    const struct campaign_request request = {.scenario = &entry->scenario,
                                             .has_successors = (item & SWEEP_CONTINUED) != 0,
                                             .is_repetition = (item & SWEEP_REPEAT) != 0,
                                             .is_own_twin = true,
                                             .expected_ns = &entry->expected_ns};
    int error = campaign_trunk_record(&worker->trunk, &request, &worker->bytes);

    if (error == 0) {
        campaign_reply_u32(reply, SWEEP_ANSWER_RECORD);
        campaign_reply_add(reply, worker->bytes.data, worker->bytes.size);
    } else if (error == SIM_ENOMEM) {
        answer_memory(campaign, reply);
    } else {
        answer_error(reply, sim_strerror(error));
    }
}
