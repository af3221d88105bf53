// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asking workers for the partitions they hold. See the steps of a recovery in docs/concepts.md.
#include "models/world.h"

#include "sim/banned.h"

#define REPORT_CAPACITY_MIN 64u

static struct model_worker *worker_of(struct model_world *w, uint32_t worker)
{
    SIM_DEBUG_ASSERT(worker < w->config->cluster.workers);
    return &w->workers.list[worker];
}

void worker_ask_times(struct model_world *w, uint32_t worker, uint32_t times)
{
    struct model_worker *self = worker_of(w, worker);
    int64_t at_ns = w->now_ns;

    SIM_ASSERT(w->master.alive);
    SIM_ASSERT(self->registered == w->master.incarnation);
    invariants_worker_asked(w, worker);
    // A worker that is not connected is dead, and the question reaches nobody.
    for (uint32_t i = 0; i < times && self->connected; i++) {
        at_ns += worker_latency_to_worker(w, worker);
        world_push(w, at_ns, MODEL_EVENT_WORKER_ASKED, worker, worker_life(self));
    }
}

void worker_ask(struct model_world *w, uint32_t worker)
{
    worker_ask_times(w, worker, 1);
}

void worker_asked(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);

    if (!self->connected || life != worker_life(self)) {
        return;
    }
    SIM_ASSERT(self->alive);
    // Flink never asks such a worker, which returns only for new slots. Its empty answer here
    // changes nothing else.
    self->in_cleanup = self->in_cleanup && self->forgot_job;
    world_push(w, w->now_ns + worker_latency_to_master(w, worker), MODEL_EVENT_WORKER_REPORT,
               worker, life);
}

bool worker_reserve_report(struct model_world *w, uint32_t n)
{
    struct model_workers *workers = &w->workers;
    uint32_t capacity = workers->report_capacity;

    SIM_ASSERT(n <= UINT32_MAX / 2);
    if (n <= capacity && capacity > 0) {
        return true;
    }
    capacity = capacity < REPORT_CAPACITY_MIN ? REPORT_CAPACITY_MIN : capacity;
    while (capacity < n) {
        capacity *= 2;
    }
    workers->report_capacity = 0;
    workers->report = world_alloc(w, capacity, sizeof(struct recoup_partition));
    workers->report_attempts = world_alloc(w, capacity, sizeof(uint32_t));
    if (workers->report == NULL || workers->report_attempts == NULL) {
        SIM_ASSERT(w->error != 0);
        return false;
    }
    workers->report_capacity = capacity;
    return true;
}

static struct recoup_partition partition_of(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t stage = a->stage;

    SIM_ASSERT(a->partition == MODEL_PARTITION_HELD);
    SIM_ASSERT(a->gid >= w->stages[stage].gid_first);
    return (struct recoup_partition){.stage = stage,
                                     .subtask = a->gid - w->stages[stage].gid_first,
                                     .attempt = (uint64_t)a->incarnation << 32 | attempt,
                                     .bytes = schedule_output_bytes(w, a),
                                     .worker = a->worker};
}

// Lists what the worker holds. The scratch has room for the whole list.
static uint32_t list_held(struct model_world *w, struct model_worker *self)
{
    SIM_ASSERT(self->listed <= w->workers.report_capacity);
    uint32_t n = held_list(w, self, w->workers.report_attempts);

    for (uint32_t i = 0; i < n; i++) {
        w->workers.report[i] = partition_of(w, w->workers.report_attempts[i]);
    }
    SIM_ASSERT(n == self->listed);
    return n;
}

// The size of the message that lists the first `n` partitions of the scratch.
static uint64_t report_bytes(const struct model_world *w, uint32_t n)
{
    uint64_t bytes = HEAP_REPORT_BYTES;

    for (uint32_t i = 0; i < n; i++) {
        const struct model_world_stage *stage = &w->stages[w->workers.report[i].stage];
        // A new master may not know the parallelism of the stage.
        uint32_t producers = stage->parallelism != 0 ? stage->parallelism : stage->capacity;

        for (uint32_t e = 0; e < stage->n_out_edges; e++) {
            const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
            bytes += heap_partition_bytes(w->config, producers, &w->config->stages[edge->consumer],
                                          edge->exchange);
        }
    }
    return bytes;
}

// Flink sends the report as one reply. The master ignores the failure of a reply that is too large.
static bool report_arrives(struct model_world *w, uint32_t worker, uint32_t n)
{
    if (!w->heap.applies) {
        return true;
    }
    uint64_t bytes = report_bytes(w, n);
    if (bytes > w->heap.largest_report_bytes) {
        w->heap.largest_report_bytes = bytes;
    }
    if (bytes > model_frame_bytes(w->config)) {
        invariants_report_lost(w, worker, bytes);
        return false;
    }
    // A second report of a worker replaces its first, and a late one is not kept.
    if (worker_of(w, worker)->reported_ns <= w->master.granted_ns && !w->master.running) {
        heap_report_received(w, bytes);
    }
    return !w->ended;
}

// Flink has a worker drop everything in a report that comes after the wait for workers.
static struct model_diagnosis late_release(const struct model_world *w,
                                           const struct model_worker *self)
{
    if (w->master.job == NULL || recoup_phase(w->master.job) <= RECOUP_PHASE_WAITING ||
        w->config->options.policy[RECOUP_POLICY_LATE_REPORT] != 0) {
        return (struct model_diagnosis){0};
    }
    return incident_now(w, MODEL_INCIDENT_PARTITION_RELEASED,
                        self->reported_ns >= self->connected_ns ? MODEL_ROOT_REG_TWICE
                                                                : MODEL_ROOT_WAIT_SHORT);
}

// The library cannot tell the output of an attempt that this master has reset from that of one
// whose finish is on its way, so the engine releases it (duty D9).
static void release_superseded(struct model_world *w, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        uint32_t index = (uint32_t)w->workers.report[i].attempt;
        const struct model_attempt *a = world_attempt(w, index);

        if (a->incarnation == w->master.incarnation && a->state == MODEL_ATTEMPT_FINISHED &&
            w->subtasks[a->gid].attempt != index) {
            worker_release(w, index, (struct model_diagnosis){0});
        }
    }
}

void worker_report(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);
    struct recoup_event event = {.type = RECOUP_EVENT_WORKER_REPORT};

    if (!self->connected || life != worker_life(self) || !w->master.alive ||
        w->master.terminating || self->leader != w->master.incarnation) {
        return;
    }
    SIM_ASSERT(self->registered == self->leader);
    // A recovery that has failed or found nothing has forgotten an early report, and asks again.
    bool is_forgotten = w->config->engine.takes_early_reports &&
                        (w->master.failed || (w->master.running && w->master.todo.nothing_there));
    if (self->reported_ns == w->now_ns && self->reported_to == self->leader && !is_forgotten) {
        return;  // the same answer at the same instant: messages take no time in this world
    }
    shuffle_before_report(w);
    if (!worker_reserve_report(w, self->listed)) {
        return;
    }
    event.worker_report.worker = worker;
    event.worker_report.n_partitions = list_held(w, self);
    event.worker_report.partitions = w->workers.report;
    bool is_first = self->reported_ns <= w->master.granted_ns;
    if (report_arrives(w, worker, event.worker_report.n_partitions) &&
        !(is_first && report_race_loses(w, &event))) {
        unrestored_report_arrives(w, &event);
        w->incidents.release = late_release(w, self);
        self->reported_ns = w->now_ns;
        self->reported_to = self->leader;
        invariants_worker_report(w, worker, w->workers.report, event.worker_report.n_partitions);
        master_step(w, &event);
        w->incidents.release = (struct model_diagnosis){0};
        release_superseded(w, event.worker_report.n_partitions);
    }
    if (self->dropping && self->alive) {
        worker_drop(w, worker);
    }
}
