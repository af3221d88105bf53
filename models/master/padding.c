// SPDX-License-Identifier: GPL-3.0-or-later
//
// How long Flink's records are. Nearly all of them is Java's description of classes; the library
// pads its own records up to that, so that a simulated log has Flink's bytes. The lengths are those
// of records that Flink 1.20.5 wrote; its own classes give the same (serialized JobEvents).
#include "recovery/padding.h"
#include "models/coordinator.h"
#include "models/master.h"
#include "models/storage.h"
#include "models/world.h"

#include "sim/banned.h"

// A finish, and what a recovery point adds without and with coordinators.
#define FINISHED_BYTES 3249u
// Measured in a MiniCluster, which `ha: {detect}` stands for. Separate processes write less.
#define MINI_CLUSTER_BYTES 11u
#define POINT_BYTES 80u
#define COORDINATORS_BYTES 139u
#define COORDINATOR_BYTES 32u
// Names beyond those of the measured records: each finish holds the host's four times, the id of a
// worker twice.
#define HOST_NAME_TIMES 4u
#define WORKER_ID_TIMES 2u
#define HOST_NAME_BYTES 9u // localhost
#define WORKER_ID_BYTES 36u

static uint64_t snapshot_bytes(const struct recoup__record *record)
{
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < record->finished.n_snapshots; i++)
        bytes += coordinator_nominal_bytes(record->finished.snapshots[i].data,
                                           record->finished.snapshots[i].size);
    return bytes;
}

static uint64_t finished_bytes(const struct model_world *w, const struct recoup__record *record)
{
    const struct model_cluster *cluster = &w->config->cluster;
    uint64_t names = (uint64_t)HOST_NAME_TIMES * cluster->host_name_bytes +
                     (uint64_t)WORKER_ID_TIMES * cluster->worker_id_bytes;
    uint64_t bytes = FINISHED_BYTES + names - HOST_NAME_TIMES * HOST_NAME_BYTES -
                     WORKER_ID_TIMES * WORKER_ID_BYTES;
    uint32_t n = record->finished.n_snapshots, coordinators = 0;

    SIM_ASSERT(record->type == RECOUP__RECORD_FINISHED);
    for (uint32_t i = 0; i < n; i++)
        coordinators += record->finished.snapshots[i].coordinator != RECOUP_SHUFFLE ? 1u : 0u;
    bytes += snapshot_bytes(record);
    bytes -= w->config->ha.kind != MODEL_HA_FIXED ? MINI_CLUSTER_BYTES : 0;
    bytes += n > 0 ? POINT_BYTES : 0;
    bytes += coordinators > 0 ? COORDINATORS_BYTES + COORDINATOR_BYTES * coordinators : 0;
    SIM_ASSERT(bytes >= n);
    return bytes;
}

// What each of `n` subtasks reads of an input. Subtasks with the same producers share that range.
static uint64_t input_bytes(const struct model_world *w, uint32_t edge, uint64_t n, bool pointwise)
{
    const bool is_flink_2 = !w->config->forgets_forward_groups;
    const uint64_t producers = w->stages[w->edges[edge].producer].parallelism;
    const uint64_t ranges = !pointwise ? 1 : producers > 0 && producers < n ? producers : n;

    // The decider of Flink 2.x gives each subtask a map and ranges of its own.
    if (is_flink_2 && w->config->stages[w->edges[edge].consumer].parallelism == 0)
        return 45 + 55 * n;
    return 45 + (is_flink_2 ? 35 : 29) * n + 9 * ranges;
}

// An initialized stage's record lists which part of each input every subtask reads.
static uint64_t initialized_bytes(const struct model_world *w, const struct recoup__record *record)
{
    const struct model_world_stage *stage = &w->stages[record->initialized.stage];
    uint64_t n = record->initialized.parallelism, bytes = stage->n_in_edges > 0 ? 1003 : 498;

    SIM_ASSERT(record->initialized.stage < w->config->n_stages);
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const uint32_t edge = stage->in_edges[e];

        bytes += input_bytes(w, edge, n, w->edges[edge].exchange == RECOUP_POINTWISE);
        bytes += w->shuffle.is_also_pointwise[edge] ? input_bytes(w, edge, n, true) : 0;
    }
    SIM_ASSERT(bytes >= 498);
    return bytes;
}

static uint64_t reset_bytes(const struct recoup__record *record)
{
    uint64_t bytes = 459;

    SIM_ASSERT(record->type == RECOUP__RECORD_RESET);
    for (uint32_t i = 0; i < record->reset.n_ranges; i++) {
        const struct recoup_range *range = &record->reset.ranges[i];
        bool same = i > 0 && range->stage == range[-1].stage;
        bytes += 15 * (uint64_t)range->count + (same ? 0 : 17);
    }
    return bytes;
}

static uint32_t length(void *context, const struct recoup__record *record)
{
    struct model_world *w = context;
    uint64_t bytes = 0;

    if (record->type == RECOUP__RECORD_FINISHED)
        bytes = finished_bytes(w, record);
    else if (record->type == RECOUP__RECORD_INITIALIZED)
        bytes = initialized_bytes(w, record);
    else if (record->type == RECOUP__RECORD_RESET)
        bytes = reset_bytes(record);
    else if (record->type == RECOUP__RECORD_SNAPSHOT) // a late one, or those of a checkpoint
        bytes = snapshot_bytes(record);
    SIM_ASSERT(w->config->profile == RECOUP_PROFILE_FLINK_1_20);
    if (w->steps != NULL)
        steps_record(w, record, bytes);
    // The loader rejects larger snapshots. Other events are this large only at a parallelism that
    // Flink does not accept.
    return bytes <= RECOUP__PADDED_SIZE_MAX ? (uint32_t)bytes : RECOUP__PADDED_SIZE_MAX;
}

bool master_pads(const struct model_world *w)
{
    SIM_DEBUG_ASSERT(w->config != NULL);
    return w->config->profile == RECOUP_PROFILE_FLINK_1_20 && w->config->options.recovery_enabled &&
           w->config->cluster.host_name_bytes > 0;
}

int master_pad(struct model_world *w)
{
    struct recoup__padding padding = {w, length};

    SIM_ASSERT(w->master.job != NULL);
    return master_pads(w) ? recoup__job_pad(w->master.job, &padding) : 0;
}

// True if the event is one that ends the master's log; all others come too late.
static void drain_one(struct model_world *w, const struct sim_event *event)
{
    uint32_t incarnation = w->master.incarnation;

    SIM_ASSERT(event->time_ns >= w->now_ns);
    w->now_ns = event->time_ns;
    if (event->kind == MODEL_EVENT_IO_DONE && event->arg == incarnation)
        storage_complete(w, event->entity, incarnation);
    else if (event->kind == MODEL_EVENT_SNAPSHOT_DONE && event->arg == incarnation)
        coordinator_snapshot_deliver(w, event->entity);
    else if (event->kind == MODEL_EVENT_MASTER_TIMER)
        master_timer(w, event->entity);
}

// Flink's scheduler records a finish after the job has switched to its final state, and the log is
// closed before it is removed. So what the last stage finished goes to one more file, which delays
// nobody: all this happens after the end, by the clock of which everything else is measured.
void master_drain(struct model_world *w)
{
    struct model_master_state *m = &w->master;
    const struct recoup_event stop = {.type = RECOUP_EVENT_STOP};
    int64_t end_ns = w->now_ns;
    struct sim_event event;
    bool stopping = false;

    SIM_ASSERT(w->ended);
    if (!master_pads(w) || w->state != MODEL_JOB_FINISHED || !m->alive || !m->running)
        return;
    m->stopped = false;
    while (!m->stopped && w->error == 0) {
        if (!stopping && !coordinators_busy(w)) {
            stopping = true;
            master_step(w, &stop);
        } else if (sim_queue_pop(&w->queue, &event) &&
                   event.time_ns - end_ns <= w->config->timeouts.store_stop_ns) {
            drain_one(w, &event);
        } else {
            break;
        }
    }
    w->now_ns = end_ns;
    SIM_ASSERT(w->now_ns == w->end_ns);
}
