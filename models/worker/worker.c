// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker process: its slots, its partitions, its death and return.
#include "models/worker.h"

#include "models/world.h"

#include "sim/banned.h"

int workers_init(struct model_world *w)
{
    const struct model_cluster *cluster = &w->config->cluster;
    struct model_workers *workers = &w->workers;
    size_t slots = (size_t)cluster->workers * cluster->slots;

    SIM_ASSERT(cluster->workers > 0 && cluster->workers <= MODEL_WORKERS_MAX);
    SIM_ASSERT(cluster->slots > 0 && cluster->slots <= MODEL_SLOTS_MAX);
    *workers = (struct model_workers){.n_alive = cluster->workers, .published = 1};
    workers->list = world_alloc(w, cluster->workers, sizeof(struct model_worker));
    workers->slot_attempt = world_alloc(w, slots, sizeof(uint32_t));
    if (workers->list == NULL || workers->slot_attempt == NULL) {
        return SIM_ENOMEM;
    }
    held_init(w);
    for (uint32_t i = 0; i < cluster->workers; i++) {
        workers->list[i] = (struct model_worker){.alive = true,
                                                 .connected = true,
                                                 .usable = true,
                                                 .leader = 1,
                                                 .registered = 1,
                                                 .connection = 1,
                                                 .registrations = 1,
                                                 .held = {.older = MODEL_NONE},
                                                 .reported_ns = -1,
                                                 .expired_ns = -1};
    }
    for (size_t i = 0; i < slots; i++) {
        workers->slot_attempt[i] = MODEL_NONE;
    }
    return 0;
}

static struct model_worker *worker_of(struct model_world *w, uint32_t worker)
{
    SIM_DEBUG_ASSERT(worker < w->config->cluster.workers);
    return &w->workers.list[worker];
}

// The slots of one worker.
static uint32_t *slots_of(struct model_world *w, uint32_t worker)
{
    SIM_DEBUG_ASSERT(worker < w->config->cluster.workers);
    return w->workers.slot_attempt + (size_t)worker * w->config->cluster.slots;
}

uint64_t worker_life(const struct model_worker *worker)
{
    SIM_DEBUG_ASSERT(worker->connection > 0);
    return (uint64_t)worker->deaths << 32 | worker->connection;
}

int64_t worker_latency_to_master(struct model_world *w, uint32_t worker)
{
    uint32_t n = worker_of(w, worker)->messages_to_master++;

    SIM_DEBUG_ASSERT(n < UINT32_MAX);
    return world_sample(w, &w->config->network_latency, MODEL_STREAM_LATENCY_TO_MASTER, worker, n,
                        n);
}

int64_t worker_latency_to_worker(struct model_world *w, uint32_t worker)
{
    uint32_t n = worker_of(w, worker)->messages_to_worker++;

    SIM_DEBUG_ASSERT(n < UINT32_MAX);
    return world_sample(w, &w->config->network_latency, MODEL_STREAM_LATENCY_TO_WORKER, worker, n,
                        n);
}

// --- slots --------------------------------------------------------------------------------------

void worker_occupy(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);
    const struct model_worker *worker = worker_of(w, a->worker);
    uint32_t *slot = slots_of(w, a->worker) + a->slot;

    SIM_ASSERT(a->state == MODEL_ATTEMPT_DEPLOYING || a->state == MODEL_ATTEMPT_ENDED);
    SIM_ASSERT(a->slot < w->config->cluster.slots);
    SIM_ASSERT(*slot == MODEL_NONE);
    *slot = attempt;
    if (a->state == MODEL_ATTEMPT_DEPLOYING &&
        (!worker->connected || worker->leader != a->incarnation)) {
        a->state = MODEL_ATTEMPT_ENDED;  // the order reaches nobody
        master_attempt_refused(w, attempt);
    }
    SIM_ASSERT(SIM_ERGO(worker->connected, worker->alive));
}

void worker_vacate(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_worker *worker = worker_of(w, a->worker);
    uint32_t *slot = slots_of(w, a->worker) + a->slot;

    SIM_ASSERT(a->slot < w->config->cluster.slots);
    if (*slot != attempt) {
        return;
    }
    *slot = MODEL_NONE;
    if (worker->usable && w->master.alive && worker->registered == w->master.incarnation) {
        SIM_ASSERT(a->incarnation == w->master.incarnation);
        schedule_slot_free(w, a->worker, a->slot);
    }
}

static bool runs(const struct model_world *w, uint32_t attempt)
{
    enum model_attempt_state state = world_attempt(w, attempt)->state;

    SIM_DEBUG_ASSERT(attempt < w->n_attempts);
    return state == MODEL_ATTEMPT_RUNNING || state == MODEL_ATTEMPT_ORPHANED;
}

// --- partitions ---------------------------------------------------------------------------------

void worker_hold(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);
    struct model_worker *worker = worker_of(w, a->worker);

    SIM_ASSERT(a->partition == MODEL_PARTITION_NONE);
    SIM_ASSERT(worker->alive);
    a->partition = MODEL_PARTITION_HELD;
    // A TaskManager reports the partitions of a tier to the next JobManager, but stores none.
    if (!w->config->has_remote_shuffle || w->config->has_shuffle_tier) {
        held_add(w, worker, attempt);
    }
    if (w->config->has_remote_shuffle) {
        return;
    }
    uint64_t bytes = schedule_stored_bytes(w, a);
    worker->held_bytes =
        bytes < INT64_MAX - worker->held_bytes ? worker->held_bytes + bytes : INT64_MAX;
    if (worker->held_bytes > w->workers.peak_held_bytes) {
        w->workers.peak_held_bytes = worker->held_bytes;
    }
}

// A held partition is gone, for ever.
static void drop(struct model_world *w, uint32_t attempt, enum model_drop_reason reason,
                 struct model_diagnosis why)
{
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(a->partition == MODEL_PARTITION_HELD);
    SIM_ASSERT(reason < MODEL_DROP_REASONS);
    a->partition = reason == MODEL_DROP_KILLED ? MODEL_PARTITION_LOST : MODEL_PARTITION_RELEASED;
    // A source's bytes depend on its parallelism, which a new master may decide differently.
    uint64_t *held_bytes = &worker_of(w, a->worker)->held_bytes;
    uint64_t bytes = schedule_stored_bytes(w, a);
    *held_bytes -= bytes < *held_bytes ? bytes : *held_bytes;
    if (why.incident != MODEL_INCIDENT_NONE) {
        incident_mark(w, attempt, why);
    }
    if (w->steps != NULL) {
        steps_write(w, "%s attempt=%" PRIu32, reason == MODEL_DROP_ORDERED ? "release" : "drop",
                    attempt);
    }
    if (w->observer != NULL) {
        observe_drop(w, attempt, reason, why.root);
    }
    schedule_partition_gone(w, attempt);
}

void worker_release(struct model_world *w, uint32_t attempt, struct model_diagnosis why)
{
    SIM_ASSERT(attempt < w->n_attempts);
    // A worker that is gone cannot drop anything, nor one that the master only thinks is there.
    if (world_attempt(w, attempt)->partition == MODEL_PARTITION_HELD) {
        SIM_ASSERT(worker_of(w, world_attempt(w, attempt)->worker)->alive ||
                   w->config->has_remote_shuffle);
        drop(w, attempt, MODEL_DROP_ORDERED, why);
    }
}

static void drop_all(struct model_world *w, uint32_t worker, enum model_drop_reason reason,
                     struct model_diagnosis why)
{
    struct model_worker *self = worker_of(w, worker);

    if (!worker_reserve_report(w, self->listed)) {
        return;
    }
    uint32_t n = w->config->has_remote_shuffle ? 0 : held_list(w, self, w->workers.report_attempts);
    // In the other cases the worker is dead or on its own, so no master counts on its outputs.
    if (reason == MODEL_DROP_NEW_LEADER || reason == MODEL_DROP_TIMER) {
        invariants_worker_drops(w, worker, why.root, w->workers.report_attempts, n);
    }
    for (uint32_t i = 0; i < n; i++) {
        SIM_ASSERT(world_attempt(w, w->workers.report_attempts[i])->worker == worker);
        drop(w, w->workers.report_attempts[i], reason, why);
    }
    held_clear(w, self);
    self->held_bytes = 0;
    SIM_ASSERT(self->listed == 0);
}

// --- the ends of attempts -----------------------------------------------------------------------

void worker_cancel(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);
    bool finished = a->state == MODEL_ATTEMPT_REPORTING;

    SIM_ASSERT(attempt < w->n_attempts);
    // It has failed meanwhile. Its master ignores that report if the confirmation comes first.
    if (a->state == MODEL_ATTEMPT_ENDED && a->incarnation == w->master.incarnation &&
        worker_of(w, a->worker)->connected) {
        worker_vacate(w, attempt);
    }
    if (a->state != MODEL_ATTEMPT_DEPLOYING && a->state != MODEL_ATTEMPT_RUNNING && !finished) {
        return;  // it ended by itself, or with its worker or master
    }
    SIM_ASSERT(a->incarnation == w->master.incarnation);
    if (a->state == MODEL_ATTEMPT_RUNNING) {
        ledger_stopped(w, attempt);
    }
    if (a->state != MODEL_ATTEMPT_DEPLOYING) {
        ledger_lose_unfinished(w, attempt, MODEL_CAUSE_DOWNSTREAM_OF_RESET);
    }
    a->state = MODEL_ATTEMPT_ENDED;
    if (a->partition == MODEL_PARTITION_HELD) {
        drop(w, attempt, MODEL_DROP_ORDERED, (struct model_diagnosis){0});
    }
    worker_vacate(w, attempt);
    worker_task_ended(w, a->worker);
}

void worker_discard(struct model_world *w, uint32_t attempt, enum model_cause cause)
{
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(a->incarnation == w->master.incarnation);
    if (a->state == MODEL_ATTEMPT_RUNNING) {
        ledger_stopped(w, attempt);
        ledger_lose_unfinished(w, attempt, cause);
        a->state = MODEL_ATTEMPT_ORPHANED;
        world_push(w, w->now_ns + worker_latency_to_worker(w, a->worker),
                   MODEL_EVENT_WORKER_CANCEL, attempt, 1);
        return;
    }
    if (a->state == MODEL_ATTEMPT_REPORTING) {
        ledger_lose_unfinished(w, attempt, cause);
        worker_release(w, attempt, (struct model_diagnosis){0});
    }
    a->state = MODEL_ATTEMPT_ENDED;
    worker_vacate(w, attempt);
}

static void end_orphan(struct model_world *w, uint32_t attempt);

void worker_displaced(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(attempt < w->n_attempts);
    if (a->state == MODEL_ATTEMPT_ORPHANED) {
        end_orphan(w, attempt);
    } else if (a->partition == MODEL_PARTITION_HELD) {
        drop(w, attempt, MODEL_DROP_ORDERED,
             (struct model_diagnosis){0}); // it came to its end first
    }
    SIM_ASSERT(a->state == MODEL_ATTEMPT_ENDED);
    if (w->master.running && !w->ended) {
        schedule_deploy(w);
    }
}

static void end_orphan(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(a->state == MODEL_ATTEMPT_ORPHANED);
    SIM_ASSERT(a->partition == MODEL_PARTITION_NONE);
    ledger_orphan_ends(w, attempt);
    a->state = MODEL_ATTEMPT_ENDED;
    worker_vacate(w, attempt);
}

// An attempt whose worker dies. Its slot keeps it, for the master does not know yet. A finish
// report on its way arrives all the same, unless the master dies, too.
static void kill_attempt(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(attempt < w->n_attempts);
    if (a->state == MODEL_ATTEMPT_ORPHANED) {
        end_orphan(w, attempt);
    } else if (a->state == MODEL_ATTEMPT_RUNNING) {
        SIM_ASSERT(w->master.alive);
        ledger_stopped(w, attempt);
        ledger_lose_unfinished(w, attempt, MODEL_CAUSE_WORKER_FAILURE);
        a->state = MODEL_ATTEMPT_ENDED;
    } else if (a->state == MODEL_ATTEMPT_DEPLOYING) {
        a->state = MODEL_ATTEMPT_ENDED;
    } else if (a->state == MODEL_ATTEMPT_REPORTING) {
        a->worker_died = true;
    }
}

void workers_abandon_slots(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(worker_of(w, worker)->alive);
    for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];

        if (attempt != MODEL_NONE) {
            kill_attempt(w, attempt);
        }
    }
    SIM_ASSERT(w->master.alive);
}

void workers_discard_finishes(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(worker_of(w, worker)->alive && w->master.alive);
    for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];
        struct model_attempt *a = attempt != MODEL_NONE ? world_attempt(w, attempt) : NULL;

        if (a == NULL || a->state != MODEL_ATTEMPT_REPORTING) {
            continue;
        }
        ledger_lose_unfinished(w, attempt, MODEL_CAUSE_WORKER_FAILURE);
        a->state = MODEL_ATTEMPT_ENDED;
        if (a->partition == MODEL_PARTITION_HELD) {
            drop(w, attempt, MODEL_DROP_ORDERED, (struct model_diagnosis){0});
        }
    }
}

// --- death and return ---------------------------------------------------------------------------

static void replace(struct model_world *w, uint32_t worker, int64_t after_ns)
{
    const struct model_cluster *cluster = &w->config->cluster;

    SIM_ASSERT(!worker_of(w, worker)->alive);
    if (!cluster->restart_never) {
        after_ns += world_sample(w, &cluster->restart, MODEL_STREAM_WORKER_RESTART, worker,
                                 worker_of(w, worker)->deaths - 1, w->workers.rows.restart++);
        world_push(w, w->now_ns + after_ns, MODEL_EVENT_WORKER_BACK, worker, 0);
    }
}

void worker_kill(struct model_world *w, uint32_t worker, enum model_worker_end end,
                 enum model_root_cause root)
{
    const struct model_cluster *cluster = &w->config->cluster;
    struct model_worker *self = worker_of(w, worker);

    if (!self->alive || w->ended) {
        return;
    }
    SIM_ASSERT(w->workers.n_alive > 0);
    for (uint32_t slot = 0; slot < cluster->slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];

        if (attempt != MODEL_NONE) {
            kill_attempt(w, attempt);
        }
    }
    bool vanishes = end == MODEL_WORKER_VANISHES;
    self->disruption = incident_now(
        w, vanishes ? MODEL_INCIDENT_TASKMANAGER_VANISHED : MODEL_INCIDENT_TASKMANAGER_LOST, root);
    drop_all(w, worker, MODEL_DROP_KILLED, self->disruption);
    worker_death_unnoticed(w, worker, end);
    w->coordinators.worker_died_ns = w->now_ns;
    self->alive = false;
    self->connected = false;
    self->in_cleanup = false;
    self->dropping = self->clearing = self->frozen = self->told = false;
    self->has_read = false;
    self->connection_fails_ns = 0;
    self->connection++;
    self->deaths++;
    w->workers.n_alive--;
    inputs_worker_died(w, worker);
    faults_worker_dead(w, worker);
    self->awaits_request = cluster->is_on_demand && !w->master.running;
    if (!self->awaits_request) {
        // Nobody orders a replacement before the silence is noticed.
        replace(w, worker, vanishes ? workers_heartbeat_timeout_ns(w) : 0);
    }
    SIM_ASSERT(self->listed == 0 || w->error != 0);
}

void workers_request_missing(struct model_world *w)
{
    SIM_ASSERT(w->master.running);
    for (uint32_t i = 0; w->config->cluster.is_on_demand && i < w->config->cluster.workers; i++) {
        if (worker_of(w, i)->awaits_request) {
            worker_of(w, i)->awaits_request = false;
            replace(w, i, 0);
        }
    }
}

void worker_back(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(!self->alive);
    SIM_ASSERT(!self->connected);
    self->alive = true;
    self->awake_ns = w->now_ns;
    self->leader = 0;
    w->workers.n_alive++;
    SIM_ASSERT(w->workers.n_alive <= w->config->cluster.workers);
    faults_worker_alive(w, worker);
    if (w->workers.published != 0) {
        worker_leader_seen(w, worker, w->workers.published);
    }
}

// --- disconnects --------------------------------------------------------------------------------

void worker_disconnect(struct model_world *w, uint32_t worker, bool keep_partitions,
                       struct model_diagnosis why)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->alive);
    SIM_ASSERT(self->connected);
    if (self->dropping) {
        worker_drop(w, worker); // the release does not wait for a master that is gone
    }
    for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];

        if (attempt != MODEL_NONE &&
            world_attempt(w, attempt)->state == MODEL_ATTEMPT_ORPHANED) {
            end_orphan(w, attempt);
        }
    }
    worker_task_ended(w, worker);
    self->connected = false;
    self->connection++;
    self->disconnected_ns = w->now_ns;
    self->disruption = why;
    if (!keep_partitions) {
        drop_all(w, worker, MODEL_DROP_DISCONNECT, why);
        return;
    }
    self->in_cleanup = true;
    if (world_option(w, MODEL_OPTION_RETENTION) > 0) {
        world_push(w, w->now_ns + world_option(w, MODEL_OPTION_RETENTION),
                   MODEL_EVENT_WORKER_RETENTION, worker, worker_life(self));
    }
}

void worker_drop(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->alive);
    SIM_ASSERT(self->dropping);
    self->dropping = false;
    self->in_cleanup = false;
    drop_all(w, worker, MODEL_DROP_NEW_LEADER,
             incident_now(w, MODEL_INCIDENT_PARTITION_RELEASED, self->disruption.root));
}

// --- the retention timer ------------------------------------------------------------------------

// True while a task runs that the worker had when its timer ended.
static bool awaits_tasks(struct model_world *w, uint32_t worker)
{
    const struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->clearing);
    for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];

        if (attempt < self->clears_from && (runs(w, attempt) ||
             world_attempt(w, attempt)->state == MODEL_ATTEMPT_DEPLOYING)) {
            return true;
        }
    }
    SIM_ASSERT(self->clears_from <= w->n_attempts);
    return false;
}

static struct model_diagnosis timer_incident(const struct model_world *w)
{
    return incident_now(w, MODEL_INCIDENT_PARTITION_RELEASED, MODEL_ROOT_WORKER_TIMER);
}

// The outputs of running tasks go, too: each fails when it writes, which is at its end here.
static void close_outputs(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(!worker_of(w, worker)->clearing);
    for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++) {
        uint32_t attempt = slots_of(w, worker)[slot];

        if (attempt != MODEL_NONE && runs(w, attempt)) {
            world_attempt(w, attempt)->closed = true;
            incident_mark(w, attempt, timer_incident(w));
        }
    }
    SIM_ASSERT(worker_of(w, worker)->alive);
}

void worker_task_ended(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_DEBUG_ASSERT(SIM_ERGO(self->clearing, self->alive));
    if (!self->clearing || awaits_tasks(w, worker)) {
        return;
    }
    self->clearing = false;
    drop_all(w, worker, MODEL_DROP_TIMER, timer_incident(w));
    close_outputs(w, worker);
}

// Flink's timer belongs to no disconnect: it looks only at the present state (H36). A worker that
// is back with a master, who never asked for what it holds, lets its tasks come to their end before
// it drops all outputs of the job, those of later tasks, too
// (TaskExecutor.scheduleResultPartitionCleanup).
void worker_retention_expired(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);
    bool same_life = self->alive && life >> 32 == self->deaths;
    bool keyed = w->config->worker_policy.retention_timer_keyed;

    SIM_ASSERT((uint32_t)life > 0);
    SIM_ASSERT(SIM_ERGO(same_life, (uint32_t)life <= self->connection));
    if (!same_life || (keyed && life != worker_life(self)) ||
        (self->connected && (!self->in_cleanup || keyed))) {
        return;
    }
    self->in_cleanup = false;
    int64_t alone_ns = self->connected ? 0 : w->now_ns - self->disconnected_ns;
    if (!self->connected && alone_ns >= world_option(w, MODEL_OPTION_RETENTION)) {
        self->expired_ns = w->now_ns;
        drop_all(w, worker, MODEL_DROP_EXPIRED, timer_incident(w));
        return;
    }
    self->clearing = true;
    self->clears_from = w->n_attempts;
    worker_task_ended(w, worker);
}
