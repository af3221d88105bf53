// SPDX-License-Identifier: GPL-3.0-or-later
//
// How workers and masters detect each other's failure, and how workers register with the next
// master. See K8S-RACE, REG-TWICE and WORKER-TIMER in docs/flink-hazards.md.
#include "models/world.h"

#include "sim/banned.h"

#define REGISTRATIONS_MAX                                                                          \
    64u // of one worker with one master; every further question changes nothing

static struct model_worker *worker_of(struct model_world *w, uint32_t worker)
{
    SIM_DEBUG_ASSERT(worker < w->config->cluster.workers);
    return &w->workers.list[worker];
}

// What a worker keeps when it notices the loss, and when it does not notice in time.
static bool keeps_when_noticed(const struct model_world *w)
{
    SIM_DEBUG_ASSERT(w->config != NULL);
    return w->config->worker_policy.recovery_enabled;
}

static bool keeps_always(const struct model_world *w)
{
    SIM_DEBUG_ASSERT(w->config != NULL);
    return w->config->worker_policy.recovery_enabled && w->config->worker_policy.retention_by_job;
}

static struct model_diagnosis disconnect_incident(const struct model_world *w,
                                                  enum model_root_cause root)
{
    return incident_now(w, MODEL_INCIDENT_TASKMANAGER_DISCONNECTED, root);
}

// Without job recovery, a worker drops its partitions however it learns that its master is gone.
static struct model_diagnosis master_gone_incident(const struct model_world *w,
                                                   enum model_root_cause root)
{
    if (!keeps_when_noticed(w)) {
        root =
            w->config->options.recovery_enabled ? MODEL_ROOT_WORKERS_OFF : MODEL_ROOT_RECOVERY_OFF;
    }
    return disconnect_incident(w, root);
}

void worker_notices_loss(struct model_world *w, uint32_t worker)
{
    worker_disconnect(w, worker, keeps_when_noticed(w),
                      master_gone_incident(w, MODEL_ROOT_UNKNOWN));
}

// --- heartbeats ---------------------------------------------------------------------------------

int64_t workers_heartbeat_timeout_ns(const struct model_world *w)
{
    const int64_t own_ns = world_option(w, MODEL_OPTION_MASTER_HEARTBEAT_TIMEOUT);

    return own_ns > 0 ? own_ns : world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT);
}

// The first heartbeat request to a worker at or after an instant. They are sent every interval,
// from a phase on that is drawn once a connection.
static int64_t heartbeat_from(struct model_world *w, uint32_t worker, int64_t at_ns)
{
    const struct model_worker *self = worker_of(w, worker);
    int64_t interval_ns = world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL);
    struct sim_law phase;
    int64_t first_ns;

    SIM_ASSERT(interval_ns > 0);
    SIM_ASSERT(at_ns >= self->connected_ns);
    phase = (struct sim_law){.kind = SIM_LAW_UNIFORM, .a = 0, .b = interval_ns - 1};
    first_ns = self->connected_ns +
               world_sample(w, &phase, MODEL_STREAM_HEARTBEAT, worker, self->registrations, worker);
    if (first_ns >= at_ns) {
        return first_ns;
    }
    return first_ns + (at_ns - first_ns + interval_ns - 1) / interval_ns * interval_ns;
}

// The last heartbeat before an instant (one at that instant fails), or the connection's begin.
static int64_t heartbeat_before(const struct model_world *w, const struct model_worker *self,
                                int64_t next_ns)
{
    int64_t last_ns = next_ns - world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL);

    SIM_ASSERT(next_ns >= self->connected_ns);
    return last_ns > self->connected_ns ? last_ns : self->connected_ns;
}

// True if the worker is connected to the present or, between two, to the last master.
static bool counts_on(const struct model_world *w, const struct model_worker *self)
{
    SIM_DEBUG_ASSERT(SIM_ERGO(self->connected, self->alive));
    SIM_DEBUG_ASSERT(self->leader <= w->master.incarnation);
    return self->connected && self->leader == w->master.incarnation;
}

// --- the master is gone -------------------------------------------------------------------------

// The dead master's view of a worker dies with it: so do the entries that a dead worker's slots
// kept.
static void forget(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);
    uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(!w->master.alive);
    self->usable = false;
    if (self->alive && self->connected) {
        return;
    }
    self->registered = 0;
    for (uint32_t slot = 0; slot < slots; slot++) {
        w->workers.slot_attempt[(size_t)worker * slots + slot] = MODEL_NONE;
    }
}

void workers_master_killed(struct model_world *w)
{
    SIM_ASSERT(!w->master.alive);
    w->workers.published = 0;
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        struct model_worker *self = worker_of(w, i);
        int64_t last_ns;

        forget(w, i);
        if (!counts_on(w, self) || world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT) <= 0 ||
            world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL) <= 0) {
            continue;
        }
        last_ns = heartbeat_before(w, self, heartbeat_from(w, i, w->now_ns));
        if (last_ns > self->connected_ns) {
            last_ns += worker_latency_to_worker(w, i);
        }
        if (last_ns + world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT) < w->now_ns) {
            last_ns = w->now_ns - world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT);
        }
        world_push(w, last_ns + world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT),
                   MODEL_EVENT_WORKER_NOTICE, i, worker_life(self));
    }
}

// When a worker and the frozen master lose each other: the shorter of their heartbeat timeouts
// after the last request.
static int64_t master_silent_ns(struct model_world *w, uint32_t worker)
{
    const struct model_worker *self = worker_of(w, worker);
    int64_t since_ns =
        w->master.froze_ns > self->connected_ns ? w->master.froze_ns : self->connected_ns;
    const int64_t own_ns = world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT);
    const int64_t masters_ns = workers_heartbeat_timeout_ns(w);

    SIM_ASSERT(w->master.thaws_ns >= w->now_ns);
    return heartbeat_before(w, self, heartbeat_from(w, worker, since_ns)) +
           (own_ns < masters_ns ? own_ns : masters_ns);
}

void workers_master_frozen(struct model_world *w)
{
    SIM_ASSERT(w->master.alive);
    if (world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT) <= 0 ||
        world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL) <= 0) {
        return;
    }
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        const struct model_worker *self = worker_of(w, i);
        int64_t silent_ns = counts_on(w, self) ? master_silent_ns(w, i) : INT64_MAX;

        if (silent_ns < w->master.thaws_ns) {
            world_push(w, silent_ns > w->now_ns ? silent_ns : w->now_ns, MODEL_EVENT_MASTER_SILENT,
                       i, worker_life(self));
        }
    }
}

// The master's own timeout for the worker expires, too. It handles that first when it continues,
// so tasks that finished during the freeze fail with the others (seen on Flink 1.20.5).
void worker_master_silent(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);

    if (!w->master.alive || !counts_on(w, self) || life != worker_life(self) ||
        self->registered != w->master.incarnation) {
        return;
    }
    SIM_ASSERT(w->master.thaws_ns >= w->now_ns);
    self->disruption = incident_now(w, MODEL_INCIDENT_JOBMANAGER_PAUSED, MODEL_ROOT_GC_PAUSE);
    w->master.silent_ns = w->now_ns;
    workers_discard_finishes(w, worker);
    if (!self->frozen) {
        workers_abandon_slots(w, worker);
        worker_disconnect(w, worker, keeps_when_noticed(w), self->disruption);
        // It tries to reconnect at once, and may be between two tries when the master continues.
        self->seen_ns = w->now_ns;
        if (w->master.thaws_ns > w->now_ns) {
            (void)worker_finds_master_ns(w, worker, w->master.thaws_ns);
        }
    }
    world_push(w, w->master.thaws_ns, MODEL_EVENT_WORKER_DEAD_NOTICED, worker, self->registrations);
}

// A master that shuts down disconnects its workers and gives up its leadership at about the same
// time. A worker keeps its partitions if the election notifies it first.
static bool is_notified_by_election(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(worker < w->config->cluster.workers);
    return election_tells_first(w) ||
           (w->config->ha.kind == MODEL_HA_ZOOKEEPER &&
            world_happens(w, w->config->estimates.election_first_nano, MODEL_STREAM_ADDRESS,
                          2 + worker, w->election.incarnation));
}

void workers_master_disconnects(struct model_world *w)
{
    SIM_ASSERT(!w->master.alive);
    w->workers.published = 0;
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        struct model_worker *self = worker_of(w, i);

        if (w->election.stops_workers && self->alive) {
            enum model_root_cause root =
                w->election.got_sigterm ? MODEL_ROOT_STOP : MODEL_ROOT_ZOOKEEPER_BREAK;

            if (self->connected) {
                worker_disconnect(w, i, false, disconnect_incident(w, root));
            }
            worker_kill(w, i, MODEL_WORKER_STOPS, root);
        }
        forget(w, i);
        if (counts_on(w, self)) {
            // A master also disconnects its workers when it loses the leadership.
            self->disruption = master_gone_incident(
                w, w->election.got_sigterm ? MODEL_ROOT_STOP : MODEL_ROOT_LEADER_FIRST);
            world_push(w, w->now_ns + worker_latency_to_worker(w, i),
                       is_notified_by_election(w, i) ? MODEL_EVENT_WORKER_NOTICE
                                                     : MODEL_EVENT_MASTER_GOODBYE,
                       i, worker_life(self));
        }
    }
}

void worker_master_goodbye(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);

    if (self->connected && life == worker_life(self)) {
        SIM_ASSERT(self->alive);
        SIM_ASSERT(!w->master.alive || self->leader != w->master.incarnation);
        worker_disconnect(w, worker, keeps_always(w), self->disruption);
    }
}

void worker_notice(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);

    if (self->connected && life == worker_life(self)) {
        SIM_ASSERT(self->alive);
        SIM_ASSERT(!w->master.alive || self->leader != w->master.incarnation);
        worker_notices_loss(w, worker);
    }
}

void workers_told(struct model_world *w)
{
    SIM_ASSERT(w->workers.telling > 0);
    w->workers.telling--;
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        struct model_worker *self = worker_of(w, i);

        // A worker that came back meanwhile may have found the new master by itself.
        if (self->frozen) {
            self->told = true;
        } else if (self->connected && !(w->master.alive && counts_on(w, self))) {
            worker_notices_loss(w, i);
        }
    }
    if (w->workers.telling == 0 && w->workers.published != 0) {
        workers_leader_published(w);  // it came before this news; notices arrive in their order
    }
}

// --- registration -------------------------------------------------------------------------------

// The time per worker that a new master needs to reply to a registration, unless it is busy.
static const struct sim_law answer_idle = {.kind = SIM_LAW_CONSTANT, .a = 1000000};

static int64_t answer_ns(struct model_world *w, uint32_t worker)
{
    const struct model_cluster *cluster = &w->config->cluster;
    const struct model_estimates *estimates = &w->config->estimates;
    struct model_worker *self = worker_of(w, worker);
    uint64_t n = w->master.incarnation;
    int64_t each_ns, share;

    if (cluster->reconnect_given) {
        return world_sample(w, &cluster->reconnect, MODEL_STREAM_RECONNECT, worker,
                            self->reconnects++, w->workers.rows.reconnect++);
    }
    if (!cluster->answers_by_load) {
        return worker_latency_to_master(w, worker);
    }
    bool busy =
        !world_happens(w, SIM_LAW_NANO - estimates->busy_master_nano, MODEL_STREAM_LOAD, 0, n);
    each_ns = world_sample(w, busy ? &estimates->busy_reply : &answer_idle, MODEL_STREAM_LOAD, 1, n,
                           n > 1 ? n - 2 : 0); // one value of a list per failover
    struct sim_law half = {.kind = SIM_LAW_UNIFORM, .a = 500, .b = 1000};
    share = world_sample(w, &half, MODEL_STREAM_RECONNECT, worker, self->reconnects++, worker);
    uint32_t workers = busy && cluster->workers > estimates->busy_workers ? estimates->busy_workers
                                                                          : cluster->workers;
    int64_t all_ns = each_ns < SIM_LAW_MAX / 2 / workers ? each_ns * workers : SIM_LAW_MAX / 2;
    return worker_latency_to_master(w, worker) + all_ns / 1000 * share;
}

// How often a worker had sent its registration when the master entered it, `answered_ns` after the
// first: one that is not answered in time is sent again, and waits twice as long (Flink's
// RetryingRegistration). The master enters a worker somewhere within that time, once it has
// connected back.
static uint32_t registrations_sent(struct model_world *w, int64_t answered_ns)
{
    const struct model_timeouts *timeouts = &w->config->timeouts;
    const struct sim_law share = {.kind = SIM_LAW_UNIFORM, .a = 1, .b = 1000};
    int64_t timeout_ns = world_option(w, MODEL_OPTION_FIRST_REGISTRATION), sent_ns = 0;
    uint32_t sent = 1;

    if (w->config->cluster.asked != MODEL_ASKED_BY_TIME || timeout_ns <= 0) {
        return w->config->cluster.asked == MODEL_ASKED_TWICE ? 2 : 1;
    }
    if (answered_ns <= timeout_ns) {
        return 1;
    }
    int64_t entered_ns = answered_ns / 1000 * world_sample(w, &share, MODEL_STREAM_ENTRY, 0,
                                                           w->master.incarnation, 0);
    while (sent_ns + timeout_ns < entered_ns && sent < REGISTRATIONS_MAX) {
        sent_ns += timeout_ns;
        sent++;
        timeout_ns = timeout_ns < timeouts->registration_max_timeout_ns / 2
                         ? 2 * timeout_ns
                         : timeouts->registration_max_timeout_ns;
    }
    SIM_ASSERT(sent > 0);
    return sent;
}

void workers_leader_published(struct model_world *w)
{
    SIM_ASSERT(w->master.alive);
    w->workers.published = w->master.incarnation;
    if (w->workers.telling > 0) {
        return;  // whoever waits for the news of the loss learns of the new leader right after it
    }
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        const struct model_worker *self = worker_of(w, i);

        if (self->alive && !self->frozen && !counts_on(w, self)) {
            worker_leader_seen(w, i, w->master.incarnation);
        }
    }
}

int64_t workers_ask_timeout_ns(const struct model_world *w)
{
    const int64_t own_ns = w->config->timeouts.master_ask_timeout_ns;

    return own_ns > 0 ? own_ns : world_option(w, MODEL_OPTION_ASK_TIMEOUT);
}

// A worker first looks up the address of its leader. A master that is blocked does not answer, so
// that this fails and is tried again after a pause (RetryingRegistration.startRegistration).
static int64_t lookup_ends_ns(struct model_world *w, int64_t tried_ns, int64_t unblocked_ns)
{
    int64_t timeout_ns = world_option(w, MODEL_OPTION_ASK_TIMEOUT);
    int64_t period_ns = timeout_ns + w->config->timeouts.registration_error_delay_ns;
    int64_t late_ns = unblocked_ns - tried_ns - timeout_ns;

    SIM_ASSERT(period_ns > 0);
    if (late_ns > 0) {
        tried_ns += (late_ns + period_ns - 1) / period_ns * period_ns;
    }
    return tried_ns > unblocked_ns ? tried_ns : unblocked_ns;
}

// Flink's replay blocks the main thread, so it can end while the worker is between two lookups.
// librecoup does not block its host.
static int64_t reaches_leader_ns(struct model_world *w, const struct model_worker *self)
{
    const struct model_master_state *m = &w->master;
    int64_t tried_ns = self->awake_ns > m->started_ns ? self->awake_ns : m->started_ns;

    if (w->config->profile != RECOUP_PROFILE_FLINK_1_20 || tried_ns >= m->answers_ns) {
        return w->now_ns;
    }
    int64_t found_ns = lookup_ends_ns(w, tried_ns, m->answers_ns);
    return found_ns > w->now_ns ? found_ns : w->now_ns;
}

void worker_leader_seen(struct model_world *w, uint32_t worker, uint64_t incarnation)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(incarnation > 0 && incarnation <= UINT32_MAX);
    if (!self->alive || incarnation != w->workers.published) {
        return;
    }
    // Only the news of another leader ends the pause between two tries.
    if (incarnation != self->leader || self->seen_ns < w->now_ns) {
        self->seen_ns = reaches_leader_ns(w, self);
    }
    world_push(w, self->seen_ns + answer_ns(w, worker), MODEL_EVENT_WORKER_REGISTER, worker,
               (uint64_t)self->deaths << 32 | incarnation);
}

int64_t worker_finds_master_ns(struct model_world *w, uint32_t worker, int64_t thaws_ns)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(thaws_ns > w->now_ns);
    self->seen_ns = lookup_ends_ns(w, self->seen_ns, thaws_ns);
    return self->seen_ns;
}

// A master connects back to who registers. To a worker that hangs it cannot, and refuses it; who
// still waits for an answer when it wakes up pauses then (RetryingRegistration.register).
int64_t worker_takes_refusal_ns(struct model_world *w, uint32_t worker)
{
    const struct model_timeouts *timeouts = &w->config->timeouts;
    struct model_worker *self = worker_of(w, worker);
    bool refused = self->thaws_ns - w->now_ns > workers_ask_timeout_ns(w);
    bool waits = self->thaws_ns - self->seen_ns < world_option(w, MODEL_OPTION_FIRST_REGISTRATION);

    SIM_ASSERT(self->frozen && self->thaws_ns >= w->now_ns);
    if (!refused || !waits) {
        return self->thaws_ns;
    }
    self->refused_by = w->workers.published;
    self->seen_ns = self->thaws_ns + timeouts->registration_refused_delay_ns;
    return self->seen_ns;
}

// The registration that the master has of a worker ends; it learns of the death, if only now.
static void lose_registration(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);
    uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(self->registered == w->master.incarnation);
    SIM_ASSERT(!self->connected || self->frozen);
    self->usable = false;
    if (!w->master.publishing) { // by then the job needs no worker
        master_worker_lost(w, worker);
    }
    self->registered = 0;
    for (uint32_t slot = 0; slot < slots; slot++) {
        w->workers.slot_attempt[(size_t)worker * slots + slot] = MODEL_NONE;
    }
}

static void begin_connection(struct model_world *w, struct model_worker *self)
{
    SIM_ASSERT(self->alive);
    SIM_ASSERT(!self->connected);
    self->connected = true;
    self->leader = w->master.incarnation;
    self->registered = w->master.incarnation;
    self->connection++;
    self->connected_ns = w->now_ns;
    self->registrations++;
    if (w->config->worker_policy.retention_timer_keyed) {
        self->in_cleanup = false;
    }
}

// True if the master that the worker registered with is still there to go on with it.
static bool still_registered(const struct model_world *w, const struct model_worker *self)
{
    SIM_DEBUG_ASSERT(self->connection > 0);
    return w->error == 0 && !w->ended && w->master.alive && self->connected &&
           self->registered == w->master.incarnation;
}

// Slots that the worker kept for the job since it lost its last master serve at once; else they are
// asked for again, which takes a round trip. A new process has given nothing away yet, but has no
// slot of the job either.
static void offer_slots(struct model_world *w, uint32_t worker, bool kept)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->connected);
    SIM_ASSERT(!self->usable);
    if (kept) {
        self->usable = true;
        schedule_worker_usable(w, worker);
        return;
    }
    world_push(w, w->now_ns + worker_latency_to_worker(w, worker) +
                      worker_latency_to_master(w, worker),
               MODEL_EVENT_WORKER_SLOTS_READY, worker, worker_life(self));
}

// Workers that have found a new leader release their partitions within a moment, but the master
// usually asks for them first. A scenario that sets cluster.asked wants them asked in time.
static bool is_asked_too_late(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(w->master.alive);
    return w->config->ha.kind == MODEL_HA_KUBERNETES &&
           w->config->cluster.asked == MODEL_ASKED_BY_TIME &&
           world_happens(w, w->config->estimates.asked_late_nano, MODEL_STREAM_ENTRY, 1 + worker,
                         w->master.incarnation);
}

// A worker without partitions forgets the job when its slots time out, but its retention timer
// keeps running (TaskExecutor.closeJobManagerConnectionIfNoAllocatedResources).
static bool has_forgotten_job(struct model_world *w, struct model_worker *self)
{
    return !self->connected && self->in_cleanup &&
           self->seen_ns - self->disconnected_ns > world_option(w, MODEL_OPTION_SLOT_TIMEOUT) &&
           worker_reserve_report(w, self->listed) &&
           held_list(w, self, w->workers.report_attempts) == 0;
}

void worker_register(struct model_world *w, uint32_t worker, uint64_t arg)
{
    struct model_worker *self = worker_of(w, worker);
    bool same_life = self->alive && arg >> 32 == self->deaths;
    bool fresh = self->leader == 0;

    SIM_ASSERT((uint32_t)arg > 0);
    if (!same_life || w->ended || !w->master.started || w->master.terminating ||
        w->master.publishing || (uint32_t)arg != w->master.incarnation || counts_on(w, self)) {
        return;
    }
    if (self->registered == w->master.incarnation) {
        return;  // the process before it still counts as alive; its death being noticed tells both
    }
    self->forgot_job = has_forgotten_job(w, self);
    if (self->connected) {
        // It "found a new job leader": the new master is told what it holds before that goes.
        bool is_race = w->config->ha.kind == MODEL_HA_KUBERNETES && !w->election.graceful;
        worker_disconnect(
            w, worker, true,
            master_gone_incident(w, is_race ? MODEL_ROOT_K8S_RACE : MODEL_ROOT_LEADER_FIRST));
        self->dropping = !keeps_always(w);
    }
    begin_connection(w, self);
    master_worker_registered(w, worker);
    if (self->dropping && is_asked_too_late(w, worker)) {
        worker_drop(w, worker);
    }
    if (still_registered(w, self) && w->master.asking) {
        worker_ask_times(w, worker, registrations_sent(w, w->now_ns - self->seen_ns));
    } else if (self->dropping) {
        worker_drop(w, worker);
    }
    if (still_registered(w, self)) {
        offer_slots(w, worker,
                    !fresh && w->now_ns - self->disconnected_ns <=
                                  world_option(w, MODEL_OPTION_SLOT_TIMEOUT));
    }
}

void worker_slots_ready(struct model_world *w, uint32_t worker, uint64_t life)
{
    struct model_worker *self = worker_of(w, worker);

    if (still_registered(w, self) && life == worker_life(self)) {
        SIM_ASSERT(!self->usable);
        self->usable = true;
        schedule_worker_usable(w, worker);
    }
}

// --- the worker is gone -------------------------------------------------------------------------

// When failed heartbeats tell the master: at the last of the tolerated number of failed requests,
// or after a whole heartbeat timeout without an answer.
static int64_t silence_noticed(struct model_world *w, uint32_t worker, bool is_refused)
{
    int64_t next_ns, by_timeout_ns, by_failures_ns;

    if (world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL) <= 0) {
        return w->now_ns;  // no heartbeats are modelled: the broken connection tells
    }
    next_ns = heartbeat_from(w, worker, w->now_ns);
    by_timeout_ns = heartbeat_before(w, worker_of(w, worker), next_ns) +
                    workers_heartbeat_timeout_ns(w);
    if (by_timeout_ns < w->now_ns) {
        by_timeout_ns = w->now_ns;
    }
    if (world_option(w, MODEL_OPTION_HEARTBEAT_FAILURES) <= 0 || !is_refused) {
        return by_timeout_ns;
    }
    by_failures_ns = next_ns + (world_option(w, MODEL_OPTION_HEARTBEAT_FAILURES) - 1) *
                                   world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL);
    SIM_ASSERT(by_failures_ns >= w->now_ns);
    return by_failures_ns < by_timeout_ns ? by_failures_ns : by_timeout_ns;
}

// A stopped process accepts calls and answers none, so that only the timeout tells.
void worker_silence_unnoticed(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->frozen);
    self->timed_out = false;
    if (!w->master.alive || !counts_on(w, self) ||
        world_option(w, MODEL_OPTION_HEARTBEAT_INTERVAL) <= 0) {
        return;
    }
    int64_t last_ns = heartbeat_before(w, self, heartbeat_from(w, worker, w->now_ns));
    int64_t lost_ns = last_ns + workers_heartbeat_timeout_ns(w);
    if (lost_ns < self->thaws_ns) {
        world_push(w, lost_ns > w->now_ns ? lost_ns : w->now_ns, MODEL_EVENT_WORKER_DEAD_NOTICED,
                   worker, self->registrations);
        return;
    }
    int64_t own_ns = world_option(w, MODEL_OPTION_HEARTBEAT_TIMEOUT);
    self->timed_out = own_ns > 0 && last_ns + own_ns < self->thaws_ns;
}

void worker_death_unnoticed(struct model_world *w, uint32_t worker, enum model_worker_end end)
{
    const struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(self->alive);
    if (!w->master.alive || !counts_on(w, self)) {
        return;  // nobody waits for it
    }
    if (self->registered != w->master.incarnation) {
        SIM_ASSERT(self->frozen);
        return;  // the master has already removed it after a heartbeat timeout
    }
    if (end == MODEL_WORKER_STOPS) {
        world_push(w, w->now_ns + worker_latency_to_master(w, worker), MODEL_EVENT_WORKER_GOODBYE,
                   worker, self->registrations);
        return;
    }
    int64_t noticed_ns = silence_noticed(w, worker, end == MODEL_WORKER_CRASHES);
    // The platform sees a process exit, but not a node that is silent
    // (ActiveResourceManager.onWorkerTerminated).
    if (end == MODEL_WORKER_CRASHES && w->config->cluster.reports_exits) {
        int64_t reported_ns =
            w->now_ns + world_sample(w, &w->config->cluster.exit_notice, MODEL_STREAM_EXIT_NOTICE,
                                     worker, self->deaths, w->workers.rows.exit_notice++);
        noticed_ns = reported_ns < noticed_ns ? reported_ns : noticed_ns;
    }
    world_push(w, noticed_ns, MODEL_EVENT_WORKER_DEAD_NOTICED, worker, self->registrations);
}

void worker_dead_noticed(struct model_world *w, uint32_t worker, uint64_t registration)
{
    struct model_worker *self = worker_of(w, worker);

    SIM_ASSERT(registration > 0);
    if (w->ended || !w->master.alive || self->registered != w->master.incarnation ||
        self->registrations != registration) {
        return;  // its master is gone, or the worker came back first
    }
    if (self->connected) { // else it has died, and a new process may have frozen since
        self->disruption = incident_now(w, MODEL_INCIDENT_TASKMANAGER_PAUSED, MODEL_ROOT_GC_PAUSE);
    }
    if (self->frozen || self->connected) {
        workers_abandon_slots(w, worker);
    }
    // A frozen master handles an expired timeout only when it thaws, which may be after the worker.
    if (self->connected && !self->frozen) {
        worker_disconnect(w, worker, keeps_always(w), self->disruption);
    }
    lose_registration(w, worker);
    // The platform deletes it, which ends the wait of its readers (stopWorkerIfSupported).
    if (self->frozen && self->connected && w->config->cluster.reports_exits) {
        worker_kill(w, worker, MODEL_WORKER_CRASHES, MODEL_ROOT_GC_PAUSE);
    }
    if (self->alive && !self->frozen && w->master.alive && !w->ended && w->workers.published != 0) {
        worker_leader_seen(w, worker, w->workers.published);
    }
}

// Each worker had taken leave of the old leader's resource manager, which answers when it wakes up.
// The answer does not say whose it is (TaskExecutor.disconnectResourceManager): the workers leave
// the new leader, too, whose master then gives up what they run and hold, and has them drop it.
void workers_old_master_wakes(struct model_world *w, uint32_t incarnation)
{
    SIM_ASSERT(incarnation > 0 && incarnation <= w->election.incarnation);
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        struct model_worker *self = worker_of(w, i);

        if (w->ended || !w->master.alive || w->master.incarnation == incarnation) {
            return;
        }
        if (self->frozen || !counts_on(w, self) || self->registered != w->master.incarnation) {
            continue;
        }
        workers_abandon_slots(w, i);
        worker_disconnect(w, i, keeps_always(w), disconnect_incident(w, MODEL_ROOT_MASTER_WAKES));
        lose_registration(w, i);
        if (w->master.alive && !w->ended && w->workers.published != 0) {
            worker_leader_seen(w, i, w->workers.published);
        }
    }
}
