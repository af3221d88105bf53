// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/engine.h"

#include <string.h>

#include "models/world.h"
#include "recovery/imitation.h"
#include "recovery/view.h"

#include "sim/banned.h"

#define DEFERRED_CHUNK_SHIFT 6u

void engine_init(struct model_world *w)
{
    const struct model_engine *config = &w->config->engine;

    sim_chunks_init(&w->engine.deferred, w->arena, sizeof(uint32_t), DEFERRED_CHUNK_SHIFT);
    if (config->payload_bytes > 0)
        w->engine.payload = world_alloc(w, (size_t)config->payload_bytes, 1);
    if (config->batches_failures)
        w->engine.failed = world_alloc(w, w->n_subtasks, sizeof(*w->engine.failed));
}

bool engine_happens(struct model_world *w, enum model_engine_draw draw, int64_t probability_nano)
{
    return probability_nano > 0 &&
           world_happens(w, probability_nano, MODEL_STREAM_ENGINE, draw, w->engine.draws[draw]++);
}

int64_t engine_snapshot_ns(struct model_world *w)
{
    uint64_t n = w->engine.draws[ENGINE_DRAW_SNAPSHOT_TIME]++;

    return world_sample(w, &w->config->engine.snapshot_time, MODEL_STREAM_ENGINE,
                        ENGINE_DRAW_SNAPSHOT_TIME, n, n);
}

int64_t engine_timer_ns(struct model_world *w, int64_t deadline_ns)
{
    int64_t delay_ns = w->config->engine.timer_delay_ns;
    bool is_late = engine_happens(w, ENGINE_DRAW_LATE_TIMER, SIM_LAW_NANO / 2);

    return is_late && deadline_ns < SIM_LAW_MAX - delay_ns ? deadline_ns + delay_ns : deadline_ns;
}

// --- creation ------------------------------------------------------------------------------------

static void *allocate(void *context, size_t size)
{
    struct model_world *w = context;

    if (w->engine.may_fail_allocation &&
        engine_happens(w, ENGINE_DRAW_ALLOCATION, w->config->engine.allocation_failures_nano))
        return NULL;
    return memory_allocate(&w->master.memory, size);
}

static void release(void *context, void *block, size_t size)
{
    struct model_world *w = context;

    memory_release(&w->master.memory, block, size);
}

static struct recoup_storage capabilities_of(const struct model_world *w)
{
    return (struct recoup_storage){.durable_at = w->config->storage.durable_at,
                                   .can_sync = !w->storage.object_store,
                                   .create_exclusive = !w->config->engine.distrusts_storage,
                                   .list_consistent = !w->config->engine.distrusts_storage};
}

static struct recoup_limits limits_of(const struct model_config *config)
{
    const struct model_engine *engine = &config->engine;
    // Flink's queue of unwritten events is limited only by the heap.
    uint64_t default_bytes =
        config->profile == RECOUP_PROFILE_FLINK_1_20 ? INT64_MAX : engine->record_bytes;

    return (struct recoup_limits){
        .waiting_bytes = engine->queue_bytes > 0 ? engine->queue_bytes : default_bytes,
        .read_bytes = engine->read_bytes > 0 ? (uint32_t)engine->read_bytes : MODEL_READ_BYTES,
        .opening_ns = engine->opening_ns,
        .accept_ns = engine->accept_ns};
}

struct recoup_config engine_config(struct model_world *w, uint32_t incarnation,
                                   struct recoup_graph *graph)
{
    *graph = (struct recoup_graph){.n_stages = w->config->n_stages,
                                   .n_edges = w->n_edges,
                                   .edges = w->edges,
                                   .n_coordinators = w->coordinators.count,
                                   .stages = w->master.stage_specs,
                                   .coordinators = w->master.coordinator_specs};
    memcpy(graph->digest, "recoup-simulated", sizeof(graph->digest));
    if (w->config->engine.changes_plan)
        sim_fingerprint_put(graph->digest + 8, incarnation, 8);
    return (struct recoup_config){.graph = graph,
                                  .options = &w->library_options,
                                  .storage = capabilities_of(w),
                                  .allocator = {allocate, release, w},
                                  .limits = limits_of(w->config)};
}

int engine_create(struct model_world *w, uint32_t incarnation, struct recoup_job **job)
{
    struct recoup_graph graph;
    struct recoup_config config = engine_config(w, incarnation, &graph);

    // The library reads these when it waits for the workers of an earlier master.
    if (incarnation > 1) {
        (void)world_option(w, MODEL_OPTION_WORKER_WAIT);
        (void)world_option(w, MODEL_OPTION_WORKER_DETECTION);
    }
    w->engine.may_fail_allocation = true;
    int error = recoup_create(&config, job);
    w->engine.may_fail_allocation = false;
    error = error == RECOUP_ENOMEM ? recoup_create(&config, job) : error;
    if (error == 0)
        recoup__job_limit_records(*job, (size_t)model_record_bytes_max(w->config));
    return error;
}

// --- steps ---------------------------------------------------------------------------------------

// A step that the library may reject, in which case it must not change anything.
static int try_step(struct model_world *w, struct recoup_job *job, const struct recoup_event *event,
                    struct recoup_update *update)
{
    struct recoup__view before;

    recoup__view_take(&before, job);
    int error = observe_library_step(w, job, event, update);
    if (error == 0)
        return 0;

    const char *change =
        update->n_actions != 0 ? "update" : recoup__view_change(&before, job, event, w->now_ns);
    if (change != NULL)
        invariants_report(w, "R15", NULL, "a step fails with %s, but changes the job's %s",
                          recoup_error_name(error), change);
    return error;
}

bool engine_step(struct model_world *w, struct recoup_job *job, const struct recoup_event *event,
                 struct recoup_update *update)
{
    int error = RECOUP_ENOMEM;

    if (w->config->engine.allocation_failures_nano > 0) {
        w->engine.may_fail_allocation = true;
        error = try_step(w, job, event, update);
        w->engine.may_fail_allocation = false;
    }
    if (error == RECOUP_ENOMEM)
        error = observe_library_step(w, job, event, update);
    if (error == 0)
        return true;
    SIM_ALWAYS_AT(error == RECOUP_ENOMEM, w->now_ns); // the simulated master keeps all its duties
    w->error = SIM_ENOMEM;
    return false;
}

// The events that a host may step only once.
static bool is_unique(enum recoup_event_type type)
{
    return type == RECOUP_EVENT_START || type == RECOUP_EVENT_IO ||
           type == RECOUP_EVENT_STAGE_INITIALIZED || type == RECOUP_EVENT_SUBTASK_FINISHED ||
           type == RECOUP_EVENT_RESETS_DONE || type == RECOUP_EVENT_STOP;
}

void engine_duplicate(struct model_world *w, const struct recoup_event *event)
{
    static const struct recoup_event timer = {.type = RECOUP_EVENT_TIMER};
    struct recoup_job *job = w->master.job;
    struct recoup_update update;

    if (!is_unique(event->type) ||
        !engine_happens(w, ENGINE_DRAW_DUPLICATE, w->config->engine.duplicates_nano))
        return;
    int error = try_step(w, job, event, &update);
    // A timer is acceptable until the job has stopped, so its text gives no reason.
    bool has_reason = recoup_phase(job) == RECOUP_PHASE_STOPPED ||
                      strcmp(recoup_refusal(job, event), recoup_refusal(job, &timer)) != 0;
    if (error == RECOUP_ENOMEM)
        w->error = SIM_ENOMEM;
    else if (error != RECOUP_EMISUSE || !has_reason)
        invariants_report(w, "R15", NULL, "a duplicate event returns %s: %s",
                          recoup_error_name(error), recoup_refusal(job, event));
}

// --- finishes ------------------------------------------------------------------------------------

const uint8_t *engine_payload(struct model_world *w, uint32_t attempt)
{
    uint64_t size = w->config->engine.payload_bytes;

    // Both ends identify the attempt. The zeros between them take no memory in a simulated file.
    for (uint32_t i = 0; i < sizeof(attempt) && 2 * i < size; i++)
        w->engine.payload[i] = w->engine.payload[size - 1 - i] = (uint8_t)(~attempt >> (8 * i));
    return w->engine.payload;
}

void engine_throttle(struct model_world *w, bool on)
{
    struct sim_chunks *deferred = &w->engine.deferred;

    w->engine.is_throttled = on && w->config->engine.obeys_throttle;
    if (on)
        return;
    for (uint64_t i = 0; w->master.alive && i < sim_chunks_count(deferred); i++)
        world_push(w, w->now_ns, MODEL_EVENT_FINISH_REPORT,
                   *(const uint32_t *)sim_chunks_at(deferred, i), 0);
    sim_chunks_truncate(deferred, 0);
}

void engine_defer_finish(struct model_world *w, uint32_t attempt)
{
    uint32_t *entry = sim_chunks_push(&w->engine.deferred);

    if (entry == NULL)
        w->error = SIM_ENOMEM;
    else
        *entry = attempt;
}
