// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/prefix.h"

#include "models/world.h"
#include "recovery/idle.h"

#include "sim/banned.h"

#define IDLE_MAX 64u
// Shares of the makespan are looked for a little early: a world that is saved after the fault is of
// no use.
#define EARLY_PERCENT 4

// --- saving --------------------------------------------------------------------------------------

int world_save(struct model_world *w)
{
    struct sim_arena_idle idle[IDLE_MAX];
    uint32_t n = 0;

    SIM_ASSERT(w->error == 0 && !w->ended);
    idle[n++] = sim_queue_idle(&w->queue);
    idle[n++] = sim_fingerprint_idle(&w->fingerprint);
    idle[n++] = sim_chunks_idle(&w->attempts);
    if (w->invariants.on)
        n += invariants_idle(w, idle + n);
    if (w->master.job != NULL) {
        struct recoup__idle rooms[RECOUP__IDLE_MAX];
        uint32_t n_rooms = recoup__job_idle(w->master.job, rooms);
        for (uint32_t i = 0; i < n_rooms; i++)
            idle[n++] = (struct sim_arena_idle){rooms[i].start, rooms[i].bytes};
    }
    n += memory_idle(&w->master.memory, idle + n, IDLE_MAX - n);
    SIM_ASSERT(n <= IDLE_MAX);
    return sim_arena_save(w->arena, idle, n);
}

struct model_world *world_restore(struct model_world *saved, struct sim_arena *arena,
                                  const struct model_config *config,
                                  const struct model_run_options *options)
{
    SIM_ASSERT(options->tie_seed == 0);
    if (saved == NULL || !sim_arena_restore(arena))
        return NULL;
    SIM_ASSERT(saved->arena == arena && saved->config->n_faults == config->n_faults);
    world_configure(saved, config);
    if (saved->master.job != NULL && saved->master.incarnation == 1)
        recoup__job_retime_wait(saved->master.job, &config->options);
    saved->options = options;
    saved->observer = options->observer;
    if (options->observer == NULL)
        saved->last_draws = NULL;
    return saved;
}

// --- when to save --------------------------------------------------------------------------------

// A job takes no less than its work on all slots, and than its longest chain of stages. `ends_ns`
// has room for one value a stage.
static int64_t shortest_ns(const struct model_config *config, int64_t *ends_ns)
{
    int64_t slots = (int64_t)config->cluster.workers * config->cluster.slots;
    int64_t work_ns = 0, longest_ns = 0;

    SIM_ASSERT(slots > 0);
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        int64_t mean_ns = sim_law_mean_approximate(&stage->duration), from_ns = 0;

        if (mean_ns > (SIM_LAW_MAX / 2 - work_ns) / ((int64_t)stage->parallelism + 1))
            return 0; // it will not be over in a lifetime, whatever is shared
        for (uint32_t k = 0; k < stage->n_inputs; k++)
            if (ends_ns[stage->inputs[k].stage] > from_ns)
                from_ns = ends_ns[stage->inputs[k].stage];
        ends_ns[i] = from_ns + mean_ns;
        longest_ns = ends_ns[i] > longest_ns ? ends_ns[i] : longest_ns;
        work_ns += mean_ns * stage->parallelism;
    }
    return work_ns / slots > longest_ns ? work_ns / slots : longest_ns;
}

bool prefix_sleeps(const struct model_run_options *options)
{
    SIM_ASSERT(SIM_ERGO(options->prefix != NULL, options->prefix->expected_ns >= 0));
    return options->without_faults ||
           (options->prefix != NULL && options->prefix->branches && options->tie_seed == 0 &&
            options->observer == NULL && !sim_trace_on(options->trace));
}

int prefix_begin(struct model_world *w)
{
    struct model_prefix *prefix = w->options->prefix;

    SIM_ASSERT(w->faults.asleep && prefix != NULL);
    prefix->world = NULL;
    prefix->has_woken = false;
    prefix->at_ns = INT64_MAX;
    prefix->share_ns = prefix->expected_ns - prefix->expected_ns / 100 * EARLY_PERCENT;
    if (prefix->branches) {
        prefix->share_ns = w->options->faultless_makespan_ns;
    } else if (prefix->expected_ns == 0) {
        int64_t *ends_ns = world_alloc_uncleared(w, w->config->n_stages, sizeof(*ends_ns));
        if (ends_ns == NULL)
            return SIM_ENOMEM;
        prefix->share_ns = shortest_ns(w->config, ends_ns);
    }
    return 0;
}

int64_t prefix_expected_ns(const struct model_world *w)
{
    SIM_ASSERT(w->faults.asleep);
    return w->options->prefix != NULL ? w->options->prefix->share_ns : 0;
}

void prefix_learn(struct model_prefix *prefix, int64_t makespan_ns)
{
    SIM_ASSERT(makespan_ns >= 0);
    // Seeds differ: the shortest of the last ones counts.
    if (makespan_ns <= prefix->expected_ns || prefix->expected_ns == 0)
        prefix->expected_ns = makespan_ns;
    else
        prefix->expected_ns += (makespan_ns - prefix->expected_ns) / 8;
}

void prefix_strike(struct model_world *w, int64_t at_ns)
{
    struct model_prefix *prefix = w->options->prefix;

    SIM_ASSERT(at_ns >= 0);
    // Only the first strike counts; before one at the start there is nothing to save.
    if (prefix == NULL || prefix->world != NULL || at_ns >= prefix->at_ns)
        return;
    prefix->at_ns = at_ns;
    if (at_ns == 0)
        return;
    int error = sim_queue_push_numbered(&w->queue, at_ns, SIM_CLASS_FAULT, MODEL_EVENT_SAVE, 0, 0,
                                        0, NULL);
    if (error != 0)
        w->error = error;
}

// Whoever can go on from the saved world has seen enough of the run without faults.
static void watch_no_more(struct model_world *w)
{
    SIM_ASSERT(w->faults.asleep);
    if (w->observer != NULL && w->observer->begin != NULL) {
        w->observer = NULL;
        w->last_draws = NULL;
    }
}

void prefix_save(struct model_world *w)
{
    struct model_prefix *prefix = w->options->prefix;

    SIM_ASSERT(w->faults.asleep || prefix == NULL || prefix->world == w);
    if (!w->faults.asleep || prefix->world != NULL || prefix->at_ns < sim_queue_now(&w->queue))
        return; // an earlier strike came first; or it is the run with faults that passes by
    prefix->events = w->events;
    prefix->used_options = *w->used_options;
    prefix->scheduled = w->queue.sequence >> SIM_ORDER_SEQUENCE_SHIFT;
    prefix->watched = w->observer != NULL;
    if (world_save(w) == 0)
        prefix->world = w;
    watch_no_more(w);
    if (!prefix->branches) {
        if (!w->options->omits_fingerprint)
            sim_fingerprint_stop(&w->fingerprint); // of the run without faults nobody wants one
        return;
    }
    prefix->has_woken = true;
    int error = faults_wake(w);
    if (error != 0)
        w->error = error;
}
