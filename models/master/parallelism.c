// SPDX-License-Identifier: GPL-3.0-or-later
//
// How many subtasks a stage gets whose parallelism Flink decides at run time
// (DefaultVertexParallelismAndInputInfosDecider). Each producer writes one subpartition for every
// subtask that there could be. Behind all-to-all edges whole subpartitions go to the subtasks, in
// their order, until the next would exceed the volume; so the parallelism is more than bytes by
// volume, the more so if records are few and lie unevenly.
#include "models/master.h"
#include "models/world.h"
#include "sim/wide.h"

#include "sim/banned.h"

// Subpartitions of one input that a subtask reads at most.
#define READ_MAX 32768u
// A record's length and kind; sources add its time. What ends each subpartition: the last
// watermark, the end of the data, the end of the partition.
#define RECORD_BYTES 9u
#define RECORD_TIME_BYTES 8u
#define ENDS_BYTES 22u

uint32_t world_auto_limit(const struct model_config *config, uint32_t stage)
{
    const struct model_auto_parallelism *rule = &config->auto_parallelism;
    uint32_t sources = rule->default_source_parallelism;

    SIM_ASSERT(config->stages[stage].parallelism == 0);
    SIM_ASSERT(rule->max > 0);
    if (config->stages[stage].recorded_parallelism != 0)
        return config->stages[stage].recorded_parallelism;
    return config->stages[stage].n_inputs == 0 && sources != 0 && sources < rule->max ? sources
                                                                                       : rule->max;
}

// --- subpartitions that differ -------------------------------------------------------------------

// Adds `bytes` to `count` subpartitions, the first of which follows on the last. `steps` holds by
// how much each differs from the one before it.
static void add_range(uint64_t *steps, uint32_t n, uint32_t from, uint32_t count, uint64_t bytes)
{
    SIM_ASSERT(from < n && count < n);
    steps[from] += bytes;
    if (count < n - from) {
        steps[from + count] -= bytes;
    } else {
        steps[0] += bytes;
        steps[count - (n - from)] -= bytes;
    }
}

// A producer deals its records to the subpartitions in turn, from one on that chance decides.
static void deal_records(struct model_world *w, uint32_t producer, uint64_t *steps)
{
    const struct model_world_stage *s = &w->stages[producer];
    const struct model_stage *stage = &w->config->stages[producer];
    uint32_t n = w->config->auto_parallelism.max;
    const struct sim_law any = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = (int64_t)n - 1};
    uint64_t record = s->output_bytes / ((uint64_t)stage->records * s->parallelism) + RECORD_BYTES +
                      (stage->n_inputs == 0 ? RECORD_TIME_BYTES : 0);

    SIM_ASSERT(stage->records > 0 && s->parallelism > 0);
    steps[0] += s->parallelism * (record * (stage->records / n) + ENDS_BYTES);
    for (uint32_t i = 0; i < s->parallelism && stage->records % n != 0; i++) {
        int64_t from = world_sample(w, &any, MODEL_STREAM_RECORDS, s->gid_first + i, 0, 0);
        add_range(steps, n, (uint32_t)from, stage->records % n, record);
    }
}

// The bytes of each subpartition, all inputs together. NULL: out of memory.
static const uint64_t *uneven_parts(struct model_world *w, uint32_t stage)
{
    const struct model_world_stage *s = &w->stages[stage];
    uint32_t n = w->config->auto_parallelism.max;

    SIM_ASSERT(s->n_in_edges > 0);
    SIM_ALWAYS(n > 0);
    if (w->subpartitions == NULL)
        w->subpartitions = world_alloc_uncleared(w, n, sizeof(*w->subpartitions));
    if (w->subpartitions == NULL)
        return NULL;
    for (uint32_t i = 0; i < n; i++)
        w->subpartitions[i] = 0;
    for (uint32_t e = 0; e < s->n_in_edges; e++) {
        uint32_t producer = w->edges[s->in_edges[e]].producer;
        if (w->config->stages[producer].records > 0)
            deal_records(w, producer, w->subpartitions);
        else
            w->subpartitions[0] += w->stages[producer].output_bytes / n;
    }
    for (uint32_t i = 1; i < n; i++)
        w->subpartitions[i] += w->subpartitions[i - 1];
    SIM_ASSERT(n > 0);
    return w->subpartitions;
}

static uint32_t pack(const uint64_t *parts, uint32_t n, uint32_t together, uint64_t volume)
{
    uint32_t subtasks = 1, first = 0;
    uint64_t held = 0;

    SIM_ASSERT(n > 0 && together > 0);
    for (uint32_t i = 0; i < n; i++) {
        if (i > first && (held > volume || parts[i] > volume - held || i - first == together)) {
            subtasks++;
            first = i;
            held = 0;
        }
        held += parts[i];
    }
    SIM_ASSERT(subtasks <= n);
    return subtasks;
}

// The parallelism of that volume, or of the greatest smaller one that gives `min` subtasks. 0: none
// does, as too many subpartitions are alike.
static uint32_t pack_uneven(const uint64_t *parts, uint32_t n, uint32_t together, uint64_t volume,
                            uint32_t min)
{
    uint32_t subtasks = pack(parts, n, together, volume);
    uint64_t low = 0, high = volume;

    SIM_ASSERT(min > 0);
    if (subtasks >= min)
        return subtasks;
    subtasks = pack(parts, n, together, low);
    if (subtasks < min)
        return 0;
    while (high - low > 1) {
        uint64_t middle = low + (high - low) / 2;
        uint32_t found = pack(parts, n, together, middle);
        if (found >= min) {
            low = middle;
            subtasks = found;
        } else {
            high = middle;
        }
    }
    SIM_ASSERT(subtasks >= min);
    return subtasks;
}

// --- subpartitions that are alike ----------------------------------------------------------------

static uint32_t pack_even(struct sim_wide bytes, uint32_t n, uint32_t together, uint64_t volume,
                          uint32_t min)
{
    uint64_t each = sim_wide_quotient(sim_wide_add(bytes, n - 1), n);
    uint64_t fit = each == 0 ? n : volume / each;

    SIM_ASSERT(together > 0);
    SIM_ASSERT(min > 0 && min <= n);
    fit = fit < together ? fit : together;
    if (min > 1 && fit > (n - 1) / (min - 1))
        fit = (n - 1) / (min - 1);
    fit = fit > 0 ? fit : 1;
    return fit >= n ? 1 : (uint32_t)((n + fit - 1) / fit);
}

// --- the decision --------------------------------------------------------------------------------

// What decides, of all inputs.
struct inputs {
    struct sim_wide bytes;
    uint32_t producers;     // subtasks of the largest producer
    uint64_t subpartitions; // of the input that has most
    bool pointwise, uneven;
};

static struct inputs look_at_inputs(const struct model_world *w, uint32_t stage)
{
    const struct model_world_stage *s = &w->stages[stage];
    struct inputs found = {.producers = 1};
    uint64_t n = w->config->auto_parallelism.max;

    SIM_ASSERT(s->n_in_edges > 0);
    for (uint32_t e = 0; e < s->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[s->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        bool pointwise = edge->exchange == RECOUP_POINTWISE;
        uint64_t each = pointwise ? (n + producer->parallelism - 1) / producer->parallelism : n;

        found.bytes = sim_wide_add(found.bytes, producer->output_bytes);
        found.pointwise = found.pointwise || pointwise;
        found.uneven = found.uneven || w->config->stages[edge->producer].records > 0;
        if (producer->parallelism > found.producers)
            found.producers = producer->parallelism;
        if (each * producer->parallelism > found.subpartitions)
            found.subpartitions = each * producer->parallelism;
    }
    SIM_ASSERT(found.subpartitions > 0);
    return found;
}

// Where an input is pointwise, and where subpartitions cannot be packed.
static uint32_t divide(const struct model_auto_parallelism *rule, const struct inputs *inputs)
{
    uint64_t wanted = sim_wide_quotient(sim_wide_add(inputs->bytes, rule->bytes_per_subtask - 1),
                                        rule->bytes_per_subtask);
    uint64_t least = (inputs->subpartitions + READ_MAX - 1) / READ_MAX;

    SIM_ASSERT(rule->min <= rule->max);
    wanted = wanted > least ? wanted : least;
    if (wanted < rule->min)
        return rule->min;
    return wanted > rule->max ? rule->max : (uint32_t)wanted;
}

uint32_t master_decide_parallelism(struct model_world *w, uint32_t stage)
{
    const struct model_auto_parallelism *rule = &w->config->auto_parallelism;
    uint64_t volume = rule->bytes_per_subtask;
    const uint64_t *parts;

    if (w->config->stages[stage].parallelism != 0)
        return w->config->stages[stage].parallelism;
    if (w->stages[stage].n_in_edges == 0 || w->config->stages[stage].recorded_parallelism != 0)
        return world_auto_limit(w->config, stage);
    SIM_ASSERT(volume > 0 && rule->min > 0);
    struct inputs inputs = look_at_inputs(w, stage);
    uint32_t together = inputs.producers < READ_MAX ? READ_MAX / inputs.producers : 1;
    if (inputs.pointwise)
        return divide(rule, &inputs);
    if (!inputs.uneven)
        return pack_even(inputs.bytes, rule->max, together, volume, rule->min);
    parts = uneven_parts(w, stage);
    uint32_t subtasks =
        parts == NULL ? 0 : pack_uneven(parts, rule->max, together, volume, rule->min);
    SIM_ASSERT(subtasks <= rule->max);
    return subtasks > 0 ? subtasks : divide(rule, &inputs);
}
