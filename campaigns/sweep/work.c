// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's side of a sweep: makes runs in one arena, keeps the scenarios of the last points,
// and remembers what jobs without faults took.
#define _XOPEN_SOURCE 700
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "campaigns/sweep/parts.h"
#include "campaigns/trunk.h"
#include "results/database/identity.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/units.h"

#define WORK_SCENARIOS 64u    // kept loaded
#define WORK_TWINS (1u << 16) // makespans without faults that are remembered

struct work_scenario {
    struct scenario scenario;
    bool loaded;
    uint32_t point;
    uint64_t used;               // when, in runs
    struct model_prefix prefix;  // the time before the first fault, and how long the job takes
    char twin[RESULTS_KEY_SIZE]; // what its makespan without faults depends on, besides the seed
};

struct work_twin {
    uint64_t key[2];
    struct campaign_twin twin;
};

struct sweep_worker {
    struct sim_arena arena;
    struct results_text bytes;
    struct work_twin *twins;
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

    // The lock is the parent's: it must end with the parent.
    if (campaign->lock >= 0) {
        (void)close(campaign->lock);
    }
    worker->twins = util_calloc(WORK_TWINS, sizeof(*worker->twins));
    sim_arena_init(&worker->arena, campaign->memory_bytes);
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
    sim_arena_release(&worker->arena);
    results_text_release(&worker->bytes);
    free(worker->twins);
    free(worker);
}

static void answer_error(struct campaign_reply *reply, const char *text)
{
    campaign_reply_u32(reply, SWEEP_ANSWER_ERROR);
    campaign_reply_text(reply, text);
}

// --- scenarios -----------------------------------------------------------------------------------

static bool starts_with(const char *line, const char *word)
{
    return strncmp(line, word, strlen(word)) == 0;
}

// The canonical text has one "path = value" line per value. Faults, expectations, names and the
// seed do not change what a job without faults takes.
static void twin_key(const char *canonical, char key[RESULTS_KEY_SIZE])
{
    static const char *const left_out[] = {"faults", "expect", "name ", "about ", "seed "};
    char *rest = util_malloc(strlen(canonical) + 1);
    const char *const parts[] = {"twin", rest};
    char *to = rest;

    while (*canonical != '\0') {
        size_t size = strcspn(canonical, "\n");
        bool keep = true;

        size += canonical[size] == '\n' ? 1 : 0;
        for (size_t i = 0; i < sizeof(left_out) / sizeof(left_out[0]); i++) {
            keep = keep && !starts_with(canonical, left_out[i]);
        }
        if (keep) {
            memcpy(to, canonical, size);
            to += size;
        }
        canonical += size;
    }
    *to = '\0';
    results_key(parts, 2, key);
    free(rest);
}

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
            scenario_release(&entry->scenario);
        }
        entry->loaded = false;
        entry->point = point;
        entry->prefix = (struct model_prefix){0};
        error = scenario_point_load(sweep, &sweep->points[point], seed, &entry->scenario);
        if (error != SCENARIO_OK) {
            answer_load_error(&entry->scenario, error, reply);
            scenario_release(&entry->scenario);
            return NULL;
        }
        twin_key(entry->scenario.canonical, entry->twin);
        entry->loaded = true;
    } else if (scenario_reseed(&entry->scenario, seed) != SCENARIO_OK) {
        reply->failed = true;
        return NULL;
    }
    entry->used = ++worker->runs;
    return entry;
}

// --- runs ----------------------------------------------------------------------------------------

bool sweep_work_is_unchecked(const struct sweep_campaign *campaign)
{
    // A sensitivity sweep also stores trials of the advisor, which have no checks, and its content
    // must not depend on who made a run. A sweep in memory serves the advisor, which reads none.
    return campaign->sweep->parent != NULL || campaign->options->database == NULL;
}

// Points that differ only in their faults have the same twin. A new entry replaces the one in its
// place.
static struct campaign_twin *find_twin(struct sweep_worker *worker,
                                       const struct work_scenario *entry)
{
    uint64_t seed = entry->scenario.config.seed;
    const uint64_t key[2] = {results_key_bits(entry->twin) ^ (seed * UINT64_C(0x9e3779b97f4a7c15)),
                             results_key_bits(entry->twin + 16) ^ seed};
    struct work_twin *found = &worker->twins[(key[0] ^ key[0] >> 32) % WORK_TWINS];

    if (found->key[0] != key[0] || found->key[1] != key[1]) {
        *found = (struct work_twin){.key = {key[0], key[1]}};
    }
    return &found->twin;
}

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
    const struct model_config *config = &entry->scenario.config;
    bool has_twin = config->n_faults > 0; // every sweep has the I/O without a failure
    struct campaign_twin *twin = find_twin(worker, entry);
    struct campaign_trunk trunk = {.use = has_twin ? CAMPAIGN_TRUNK_ONCE : CAMPAIGN_TRUNK_ALONE,
                                   .invariants = sweep_work_is_unchecked(campaign)
                                                     ? MODEL_INVARIANTS_OFF
                                                     : MODEL_INVARIANTS_ON,
                                   .omits_fingerprints = campaign->options->database == NULL,
                                   .version = campaign->options->version,
                                   .arena = &worker->arena,
                                   .prefix = &entry->prefix,
                                   .twin = *twin};
    int error = campaign_trunk_record(&trunk, &entry->scenario, &worker->bytes);

    *twin = campaign_trunk_twin(&trunk);
    campaign_trunk_release(&trunk);
    if (error == 0) {
        campaign_reply_u32(reply, SWEEP_ANSWER_RECORD);
        campaign_reply_add(reply, worker->bytes.data, worker->bytes.size);
    } else if (error == SIM_ENOMEM) {
        answer_memory(campaign, reply);
    } else {
        answer_error(reply, sim_strerror(error));
    }
}
