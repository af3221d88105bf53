// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/tracked.h"

#include <string.h>
#include <xxhash.h>

#include "sim/banned.h"

_Static_assert(MODEL_OPTIONS < 32, "a set of options has 32 bits");

// --- tracked options -----------------------------------------------------------------------------

void model_tracked_read(struct model_tracked *tracked, const struct model_config *config)
{
#define X(name, type, member) tracked->values[MODEL_OPTION_##name] = (int64_t)config->member;
    MODEL_TRACKED_OPTIONS(X)
#undef X
}

void model_tracked_write(const struct model_tracked *tracked, struct model_config *config)
{
#define X(name, type, member) config->member = (type)tracked->values[MODEL_OPTION_##name];
    MODEL_TRACKED_OPTIONS(X)
#undef X
}

bool model_tracked_agree(const struct model_tracked *a, const struct model_tracked *b,
                         uint32_t options)
{
    for (enum model_option option = 0; option < MODEL_OPTIONS; option++) {
        if ((options & MODEL_OPTION_BIT(option)) != 0 && a->values[option] != b->values[option]) {
            return false;
        }
    }
    return true;
}

// --- digests -------------------------------------------------------------------------------------
//
// Structures are hashed as bytes, so a new member needs no change here unless it has a pointer.
// What a pointer leads to is hashed in its place; a test compares those below with config.h.
// Padding can make equal configurations look different, which costs only time.

void model_digest_add(struct model_digest *digest, const void *bytes, size_t size)
{
    const XXH128_hash_t part = XXH3_128bits(bytes, size);
    const uint64_t both[] = {digest->low, digest->high, part.low64, part.high64};
    const XXH128_hash_t sum = XXH3_128bits(both, sizeof(both));

    *digest = (struct model_digest){sum.low64, sum.high64};
}

bool model_digest_equals(struct model_digest a, struct model_digest b)
{
    return a.low == b.low && a.high == b.high;
}

static void take_points(struct model_digest *digest, struct sim_law *law)
{
    if (law->kind == SIM_LAW_QUANTILES || law->kind == SIM_LAW_TRACE) {
        model_digest_add(digest, law->points, law->count * sizeof(*law->points));
    }
    law->points = NULL;
    law->parts = NULL;
    law->weights_nano = NULL;
}

// Hashes what the copy of a distribution points to, and clears its pointers.
static void take_law(struct model_digest *digest, struct sim_law *law)
{
    for (uint32_t i = 0; law->kind == SIM_LAW_MIXTURE && i < law->count; i++) {
        struct sim_law part = law->parts[i];

        take_points(digest, &part);
        model_digest_add(digest, &part, sizeof(part));
        model_digest_add(digest, &law->weights_nano[i], sizeof(law->weights_nano[i]));
    }
    take_points(digest, law);
}

static void add_stage(struct model_digest *digest, const struct model_stage *original)
{
    struct model_stage stage;

    memcpy(&stage, original, sizeof(stage));
    take_law(digest, &stage.duration);
    take_law(digest, &stage.rerun_duration);
    take_law(digest, &stage.output);
    model_digest_add(digest, stage.inputs, stage.n_inputs * sizeof(*stage.inputs));
    stage.inputs = NULL;
    // The names are not simulated, and other members hold what they stand for.
    stage.source.connector = NULL;
    stage.sink_connector = NULL;
    model_digest_add(digest, &stage, sizeof(stage));
}

struct model_digest model_digest_setup(const struct model_config *config)
{
    struct model_digest digest = {0, 0};
    struct model_config copy;

    memcpy(&copy, config, sizeof(copy));
    model_tracked_write(&(struct model_tracked){{0}}, &copy);
    for (uint32_t i = 0; i < config->n_stages; i++) {
        add_stage(&digest, &config->stages[i]);
    }
    take_law(&digest, &copy.scheduling_delay);
    take_law(&digest, &copy.network_latency);
    take_law(&digest, &copy.estimates.busy_reply);
    take_law(&digest, &copy.estimates.jobmaster_start);
    take_law(&digest, &copy.cluster.deploy);
    take_law(&digest, &copy.cluster.restart);
    take_law(&digest, &copy.cluster.exit_notice);
    take_law(&digest, &copy.cluster.reconnect);
    take_law(&digest, &copy.master.start);
    take_law(&digest, &copy.master.restart);
    take_law(&digest, &copy.master.boot);
    take_law(&digest, &copy.master.replace);
    take_law(&digest, &copy.engine.snapshot_time);
    take_law(&digest, &copy.ha.detect);
    for (int op = 0; op < MODEL_STORAGE_OPS; op++) {
        take_law(&digest, &copy.storage.latency[op]);
    }
    copy.name = NULL;
    copy.stages = NULL;
    copy.faults = NULL;
    copy.n_faults = 0;
    memset(&copy.history, 0, sizeof(copy.history));
    copy.seed = 0;
    model_digest_add(&digest, &copy, sizeof(copy));
    return digest;
}

uint64_t model_digest_lists(const struct model_fault *fault)
{
    struct model_digest digest = {0, 0};
    struct sim_law times = fault->law;
    struct sim_law lengths = fault->length;

    take_law(&digest, &times);
    take_law(&digest, &lengths);
    return digest.low;
}

// A history can have millions of rows, and a run meets few of them. They are hashed only once.
static void take_fault_law(struct model_digest *digest, const struct model_fault *fault,
                           struct sim_law *law)
{
    if (fault->is_recorded && law->kind == SIM_LAW_TRACE) {
        model_digest_add(digest, &fault->lists_digest, sizeof(fault->lists_digest));
        law->points = NULL;
    } else {
        take_law(digest, law);
    }
}

static void add_fault(struct model_digest *digest, const struct model_fault *original)
{
    struct model_fault fault;

    memcpy(&fault, original, sizeof(fault));
    take_fault_law(digest, original, &fault.length);
    take_fault_law(digest, original, &fault.law);
    model_digest_add(digest, &fault, sizeof(fault));
}

// The rest of a history follows from these and from its lists.
static void add_history(struct model_digest *digest, const struct model_history *history)
{
    const int64_t numbers[] = {history->is_random, history->sampling, history->start_ns,
                               history->every_ns};

    model_digest_add(digest, numbers, sizeof(numbers));
}

void model_digest_faults(struct model_digest *digest, const struct model_config *config)
{
    add_history(digest, &config->history);
    for (uint32_t i = 0; i < config->n_faults; i++) {
        add_fault(digest, &config->faults[i]);
    }
}

// Random numbers go by a fault's index.
void model_digest_unspread_faults(struct model_digest *digest, const struct model_config *config)
{
    add_history(digest, &config->history);
    for (uint32_t i = 0; i < config->n_faults; i++) {
        if (!config->faults[i].is_spread) {
            model_digest_add(digest, &i, sizeof(i));
            add_fault(digest, &config->faults[i]);
        }
    }
}

// A fault that strikes a process at a time leaves only its draws and the numbers of its events.
// Any other one can count what happens, or is looked up by the storage.
void model_digest_sleeping_faults(struct model_digest *digest, const struct model_config *config)
{
    add_history(digest, &config->history);
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        const uint32_t traces[] = {fault->trigger, sim_law_draws(&fault->law)};

        if ((fault->trigger == MODEL_TRIGGER_AT || fault->trigger == MODEL_TRIGGER_AT_SHARE) &&
            fault->process != MODEL_PROCESS_STORAGE && fault->target != MODEL_TARGET_EACH) {
            model_digest_add(digest, traces, sizeof(traces));
        } else {
            add_fault(digest, fault);
        }
    }
}

void model_digest_fault_times(struct model_digest *digest, const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_faults; i++) {
        struct sim_law when = config->faults[i].law;

        take_fault_law(digest, &config->faults[i], &when);
        model_digest_add(digest, &when, sizeof(when));
    }
}
