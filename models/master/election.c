// SPDX-License-Identifier: GPL-3.0-or-later
//
// From a master's death to the next master; see election.h.
#include "models/election.h"

#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

#define DEATHS_FIRST 4u // of masters, that there is room for
// Kubernetes starts a container again at once, after its next death later and later, and forgets
// its deaths once it has lived for some time.
#define BACKOFF_FIRST_NS INT64_C(10000000000)
#define BACKOFF_LAST_NS INT64_C(300000000000)
#define BACKOFF_FORGOTTEN_NS INT64_C(600000000000)
#define EXIT_NS INT64_C(1000000000) // after a fatal error; 0.7 to 1.3 s on Flink 1.20.5
#define ZOOKEEPER_PINGS 3  // in one session timeout
#define POLLS_MAX 1024u    // of a contender until the claim is free
#define ZOOKEEPER_RETRY_NS INT64_C(1000000000)
#define ZOOKEEPER_TICKS 20 // in the longest session that a server grants; the shortest has two

// How long ago something happened that happens every `period_ns`, at a uniform phase.
static int64_t phase_ns(struct model_world *w, enum model_stream stream, int64_t period_ns)
{
    struct sim_law law = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = period_ns - 1};

    SIM_ASSERT(stream == MODEL_STREAM_ELECTION_RENEW || stream == MODEL_STREAM_TICK);
    if (period_ns <= 0) {
        return 0;
    }
    return world_sample(w, &law, stream, 0, w->election.incarnation, 0);
}

// How long a claim that is renewed every `period_ns` and lives for `life_ns` outlives its holder.
static int64_t claim_ns(struct model_world *w, int64_t life_ns, int64_t period_ns)
{
    struct model_election *e = &w->election;
    int64_t since_ns = phase_ns(w, MODEL_STREAM_ELECTION_RENEW, period_ns);

    SIM_ASSERT(life_ns >= 0);
    SIM_ASSERT(e->granted_ns <= w->now_ns);
    // Being granted renews it; the first leader has been there for ever.
    if (e->incarnation > 1 && since_ns > w->now_ns - e->granted_ns) {
        since_ns = w->now_ns - e->granted_ns;
    }
    return life_ns > since_ns ? life_ns - since_ns : 0;
}

// A session lives from 2 to 20 ticks of the server, whatever was asked for
// (ZooKeeperServer.processConnectRequest).
static int64_t granted_session_ns(const struct model_world *w)
{
    int64_t asked_ns = world_option(w, MODEL_OPTION_SESSION_TIMEOUT);
    int64_t max_ns = w->config->ha.session_granted_max_ns, min_ns = 2 * (max_ns / ZOOKEEPER_TICKS);

    SIM_ASSERT(w->config->ha.kind == MODEL_HA_ZOOKEEPER);
    if (max_ns > 0 && asked_ns > max_ns) {
        return max_ns;
    }
    return asked_ns > min_ns ? asked_ns : min_ns;
}

// A session ends with a tick (ExpiryQueue.roundToNextInterval).
static int64_t session_end_ns(struct model_world *w, const struct model_ha *ha)
{
    int64_t session_ns = granted_session_ns(w);
    int64_t end_ns = claim_ns(w, session_ns, session_ns / ZOOKEEPER_PINGS);

    SIM_ASSERT(end_ns >= 0);
    return end_ns + phase_ns(w, MODEL_STREAM_TICK, ha->session_granted_max_ns / ZOOKEEPER_TICKS);
}

// A JobManager that shuts down releases its Kubernetes lease, but may acquire it again.
static bool reacquires_lease(struct model_world *w)
{
    SIM_ASSERT(w->election.graceful);
    return w->config->ha.kind == MODEL_HA_KUBERNETES && w->election.held_until_ns == 0 &&
           w->config->profile == RECOUP_PROFILE_FLINK_1_20 &&
           world_happens(w, w->config->estimates.lease_reacquired_nano, MODEL_STREAM_DETECT, 1,
                         w->election.incarnation);
}

static int64_t detection_ns(struct model_world *w)
{
    const struct model_ha *ha = &w->config->ha;

    SIM_ASSERT(ha->kind != MODEL_HA_NONE);
    if (w->election.graceful && !reacquires_lease(w)) {
        return w->election.held_until_ns > w->now_ns ? w->election.held_until_ns - w->now_ns : 0;
    }
    if (ha->kind == MODEL_HA_FIXED) {
        return world_sample(w, &ha->detect, MODEL_STREAM_DETECT, 0, w->election.incarnation,
                            w->election.incarnation - 1);
    }
    if (ha->kind == MODEL_HA_KUBERNETES) {
        return claim_ns(w, world_option(w, MODEL_OPTION_LEASE_DURATION), ha->retry_period_ns);
    }
    SIM_ASSERT(ha->kind == MODEL_HA_ZOOKEEPER);
    return session_end_ns(w, ha);
}

static void back_off(struct model_election *e, int64_t now_ns)
{
    int64_t lived_ns = e->deaths > 0 ? now_ns - e->deaths_ns[e->deaths - 1] : INT64_MAX;

    SIM_ASSERT(lived_ns >= 0);
    if (lived_ns > BACKOFF_FORGOTTEN_NS) {
        e->backoff_ns = 0;
    } else if (e->backoff_ns == 0) {
        e->backoff_ns = BACKOFF_FIRST_NS;
    } else {
        e->backoff_ns = 2 * e->backoff_ns < BACKOFF_LAST_NS ? 2 * e->backoff_ns : BACKOFF_LAST_NS;
    }
    SIM_ASSERT(e->backoff_ns <= BACKOFF_LAST_NS);
}

static void count_death(struct model_world *w)
{
    struct model_election *e = &w->election;

    if (w->config->master.backoff) {
        back_off(e, w->now_ns);
    }
    if (e->deaths == e->deaths_capacity) {
        uint32_t capacity = e->deaths == 0 ? DEATHS_FIRST : 2 * e->deaths;
        int64_t *grown = world_alloc(w, capacity, sizeof(*grown));
        if (grown == NULL) {
            return;
        }
        if (e->deaths > 0) {
            memcpy(grown, e->deaths_ns, e->deaths * sizeof(*grown));
        }
        e->deaths_ns = grown;
        e->deaths_capacity = capacity;
    }
    e->deaths_ns[e->deaths++] = w->now_ns;
    SIM_ASSERT(e->deaths <= e->deaths_capacity);
}

// YARN counts every exit, even a graceful one, but not the loss of a node or a preemption. With
// one attempt, it never starts another (RMAppImpl.AttemptFailedTransition).
static void count_attempt(struct model_world *w, uint32_t attempts)
{
    const struct model_master *master = &w->config->master;
    struct model_election *e = &w->election;

    SIM_ASSERT(master->attempts_interval_ns >= 0);
    e->is_last_attempt = attempts == 1;
    if (e->is_last_attempt || e->node_lost || e->is_evicted) {
        return;
    }
    count_death(w);
    e->is_last_attempt = e->deaths >= attempts && (master->attempts_interval_ns == 0 ||
                                                   w->now_ns - e->deaths_ns[e->deaths - attempts] <=
                                                       master->attempts_interval_ns);
}

void election_process_ended(struct model_world *w, bool has_crashed)
{
    struct model_election *e = &w->election;
    const struct model_master asked = {.attempts =
                                           (uint32_t)world_option(w, MODEL_OPTION_MASTER_ATTEMPTS),
                                       .attempts_max = w->config->master.attempts_max};
    uint32_t attempts = model_granted_attempts(&asked);

    SIM_ASSERT(!w->master.alive);
    // It may have been stepping down, but now it does not contend again.
    e->back_ns = 0;
    e->suspended = e->suspended && w->config->ha.kind != MODEL_HA_KUBERNETES;
    if (attempts > 0) {
        count_attempt(w, attempts);
    } else if (has_crashed) {
        count_death(w);
    }
}

void election_leader_gone(struct model_world *w, bool graceful)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(e->leading);
    SIM_ASSERT(!w->master.alive);
    e->leading = false;
    e->graceful = graceful;
    e->died_ns = w->now_ns;
    (void)sim_queue_cancel(&w->queue, e->start);
    e->start = SIM_NO_HANDLE;
    if (w->config->ha.kind == MODEL_HA_NONE || e->is_last_attempt) {
        world_end_badly(w, MODEL_JOB_FAILED,
                        incident_now(w, MODEL_INCIDENT_JOBMANAGER_LOST,
                                     w->config->ha.kind == MODEL_HA_NONE ? MODEL_ROOT_NO_HA
                                                                         : MODEL_ROOT_YARN_ONCE));
        return;
    }
    SIM_ASSERT(!sim_queue_pending(&w->queue, e->handle));
    e->handle = world_push_cancellable(w, w->now_ns + detection_ns(w), MODEL_EVENT_LEADERSHIP_LOST,
                                       0, e->incarnation);
}

// When there is a process that could lead; false: there will never be one.
static bool contender_at(struct model_world *w, int64_t *at_ns)
{
    const struct model_master *master = &w->config->master;
    struct model_election *e = &w->election;

    *at_ns = w->now_ns;
    SIM_ASSERT(e->died_ns <= w->now_ns);
    // The standby exits too if the storage is still down.
    if (master->standby && e->exits < 2) {
        return true;
    }
    if (e->back_ns > 0 && !e->node_lost) { // the process lives, and finds the election again
        *at_ns = e->back_ns > w->now_ns ? e->back_ns : w->now_ns;
        return true;
    }
    if (e->node_lost ? master->replace_never : master->restart_never) {
        return false;
    }
    *at_ns = e->died_ns + (e->node_lost ? 0 : e->backoff_ns) +
             world_sample(w, e->node_lost ? &master->replace : &master->restart,
                          MODEL_STREAM_MASTER_RESTART, 0, e->incarnation, e->incarnation - 1);
    if (w->config->ha.kind != MODEL_HA_FIXED) { // its process starts while the claim still holds
        *at_ns += world_sample(w, &master->boot, MODEL_STREAM_MASTER_RESTART, 1, e->incarnation,
                               e->incarnation - 1);
    }
    SIM_ASSERT(*at_ns >= e->died_ns);
    return true;
}

// One of the draws that a contender's polls take; from 0 to `to_ns`.
static int64_t poll_draw_ns(struct model_world *w, uint32_t k, int64_t to_ns)
{
    struct sim_law law = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = to_ns};

    SIM_ASSERT(to_ns >= 0 && k < POLLS_MAX);
    return world_sample(w, &law, MODEL_STREAM_ELECTION_POLL, 0,
                        (uint64_t)w->election.incarnation * POLLS_MAX + k, 0);
}

// A contender tries every retry period and up to 1.2 of it more (fabric8's LeaderElector.acquire,
// jitter 1.2), so every 5 to 11 s by default. How long is left of such a pause at an instant when
// it has gone on for ever: less than the period p with the density 1 / (1.6 p), then falling to 0
// at 2.2 p, as the lesser of two uniform draws does.
static int64_t pause_left_ns(struct model_world *w, int64_t period_ns)
{
    int64_t spread_ns = period_ns / 5 * 6;
    int64_t left_ns = poll_draw_ns(w, 0, period_ns + spread_ns / 2);

    SIM_ASSERT(period_ns >= 0);
    if (left_ns < period_ns) {
        return left_ns;
    }
    int64_t one_ns = poll_draw_ns(w, 1, spread_ns), other_ns = poll_draw_ns(w, 2, spread_ns);
    return period_ns + (one_ns < other_ns ? one_ns : other_ns);
}

// When the contender notices that the claim is free: at its next try, or when it starts.
static int64_t noticed_ns(struct model_world *w, int64_t there_ns)
{
    const struct model_ha *ha = &w->config->ha;
    int64_t period_ns = ha->retry_period_ns, at_ns = there_ns;

    SIM_ASSERT(ha->kind != MODEL_HA_NONE);
    if (there_ns > w->now_ns) {
        return there_ns;
    }
    if (ha->kind != MODEL_HA_KUBERNETES || period_ns <= 0) {
        return w->now_ns;
    }
    if (w->config->master.standby && !w->election.suspended) {
        return w->now_ns + pause_left_ns(w, period_ns);
    }
    for (uint32_t k = 0; at_ns < w->now_ns && k < POLLS_MAX; k++) {
        at_ns += period_ns + poll_draw_ns(w, k, period_ns / 5 * 6);
    }
    return at_ns > w->now_ns ? at_ns : w->now_ns;
}

// The workers learn, one latency after `at_ns`, that there is no leader.
static void tell_workers(struct model_world *w, int64_t at_ns)
{
    int64_t latency_ns = world_sample(w, &w->config->network_latency, MODEL_STREAM_LATENCY_HA, 0,
                                      w->election.incarnation, w->election.incarnation);

    SIM_ASSERT(w->workers.published == 0);
    SIM_ASSERT(at_ns >= w->now_ns);
    w->workers.telling++;
    world_push(w, at_ns + latency_ns, MODEL_EVENT_WORKERS_TOLD, 0, w->election.incarnation);
}

// When the session of the only contender expires, its latch node becomes an empty container. If
// the server removes that before the client is back, Curator's LeaderLatch gives up (CURATOR-724).
static bool loses_latch_node(struct model_world *w)
{
    const struct model_ha *ha = &w->config->ha;
    const struct model_election *e = &w->election;
    int64_t expired_ns = e->graceful ? e->held_until_ns : w->now_ns;

    // A server that is down removes nothing, and renews the sessions when it is back.
    if (ha->kind != MODEL_HA_ZOOKEEPER || !ha->needs_latch_node || w->config->master.standby ||
        e->suspended || expired_ns < e->down_until_ns || e->back_ns <= expired_ns) {
        return false;
    }
    const struct sim_law phase = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = ha->container_check_ns - 1};
    SIM_ASSERT(ha->container_check_ns > 0);
    int64_t first_ns = world_sample(w, &phase, MODEL_STREAM_TICK, 1, 0, 0);
    int64_t since_check_ns =
        (e->back_ns + ha->container_check_ns - first_ns) % ha->container_check_ns;
    return e->back_ns - since_check_ns > expired_ns;
}

static void elect_next(struct model_world *w)
{
    struct model_election *e = &w->election;
    int64_t there_ns;

    if (!contender_at(w, &there_ns)) {
        world_end_badly(w, MODEL_JOB_SUSPENDED,
                        (struct model_diagnosis){MODEL_INCIDENT_JOBMANAGER_LOST,
                                                 MODEL_ROOT_NO_SUCCESSOR, e->died_ns});
        return;
    }
    if (e->exits > 0 && there_ns < e->died_ns + EXIT_NS) {
        there_ns = e->died_ns + EXIT_NS;
    }
    e->handle = world_push_cancellable(w, noticed_ns(w, there_ns), MODEL_EVENT_LEADERSHIP_GRANTED,
                                       0, e->incarnation + 1);
}

void election_lost(struct model_world *w)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(!e->leading);
    SIM_ASSERT(w->now_ns >= e->died_ns);
    if (w->now_ns < e->down_until_ns && !e->suspended) {
        // A server that comes back gives each session its whole time again.
        e->handle = world_push_cancellable(
            w, e->down_until_ns + world_option(w, MODEL_OPTION_SESSION_TIMEOUT),
            MODEL_EVENT_LEADERSHIP_LOST, 0, e->incarnation);
        return;
    }
    outage_enter(w, MODEL_PHASE_ELECT);
    if (w->zombies.alive > 0) {
        zombie_leadership_lost(w, e->incarnation);
    }
    if (w->config->ha.kind != MODEL_HA_KUBERNETES || e->graceful) {
        tell_workers(w, w->now_ns);
    }
    e->is_stranded = loses_latch_node(w);
    if (!e->is_stranded) {
        elect_next(w);
    }
}

bool election_is_stranded(const struct model_world *w)
{
    return w->election.is_stranded && w->now_ns >= w->election.back_ns;
}

void election_stranded_ends(struct model_world *w, bool has_crashed)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(election_is_stranded(w) && !e->leading);
    e->is_stranded = false;
    e->died_ns = w->now_ns;
    election_process_ended(w, has_crashed);
    elect_next(w);
}

// What fetching the job's jar from the HA storage takes.
static int64_t fetch_ns(const struct model_world *w)
{
    const struct model_storage *storage = &w->config->storage;
    uint64_t bytes = w->config->jar_bytes;

    if (bytes == 0) {
        return 0;
    }
    return sim_law_mean_approximate(&storage->latency[MODEL_STORAGE_READ]) +
           (storage->bandwidth > 0
                ? (int64_t)wide_muldiv(bytes, (uint64_t)SIM_LAW_NANO, storage->bandwidth)
                : 0);
}

// Kubernetes: a dead leader's address stands in the ConfigMap until the next one's is written over
// it, unless some change of the ConfigMap is handled while the new process contends for the job and
// has not confirmed yet (DefaultLeaderElectionService.notifyLeaderInformationChangeInternal).
// Such changes are renewals of the lease and the dispatcher's own address, which is usually written
// too early. Returns when the address is removed, or -1.
static int64_t address_removed_ns(struct model_world *w, int64_t start_ns, int64_t jar_ns)
{
    const struct model_ha *ha = &w->config->ha;
    int64_t contends_ns = w->now_ns + start_ns / 2 + jar_ns,
            ends_ns = w->now_ns + start_ns + jar_ns;
    int64_t renewal_ns = ends_ns;

    SIM_ASSERT(contends_ns <= ends_ns);
    if (ha->old_address == MODEL_OLD_ADDRESS_REPLACED) {
        return -1;
    }
    if (ha->retry_period_ns > 0) {
        renewal_ns = w->now_ns + ((contends_ns - w->now_ns) / ha->retry_period_ns + 1) *
                                     ha->retry_period_ns;
    }
    if (world_happens(w, w->config->estimates.address_removed_nano, MODEL_STREAM_ADDRESS, 0,
                      w->election.incarnation)) {
        return contends_ns;
    }
    if (renewal_ns < ends_ns) {
        return renewal_ns;
    }
    return ha->old_address == MODEL_OLD_ADDRESS_REMOVED ? contends_ns : -1;
}

void election_granted(struct model_world *w)
{
    struct model_election *e = &w->election;
    int64_t jar_ns = fetch_ns(w), start_ns;

    SIM_ASSERT(!e->leading);
    if (w->now_ns < e->down_until_ns) {
        e->handle = world_push_cancellable(w, e->down_until_ns, MODEL_EVENT_LEADERSHIP_GRANTED, 0,
                                           e->incarnation + 1);
        return;
    }
    SIM_ASSERT(e->incarnation < UINT32_MAX);
    e->incarnation++;
    e->leading = true;
    e->held_until_ns = e->back_ns = 0;
    e->suspended = e->node_lost = e->stops_workers = e->got_sigterm = e->is_evicted = false;
    e->granted_ns = w->now_ns;
    outage_enter(w, MODEL_PHASE_START);
    // The first value of a list belongs to the first failover, whose leader is the second.
    start_ns = world_sample(w, &w->config->master.start, MODEL_STREAM_MASTER_START, 0,
                            e->incarnation, e->incarnation - 2);
    start_ns += w->config->preparation_ns;
    storage_load_job(w, jar_ns);
    // A process that cannot list the storage exits before it does anything else.
    e->start_ns = w->now_ns + (w->storage.load.error != 0 ? 0 : start_ns + jar_ns);
    if (w->config->ha.kind == MODEL_HA_KUBERNETES && !e->graceful && w->storage.load.error == 0) {
        int64_t removed_ns = address_removed_ns(w, start_ns, jar_ns + storage_load_delay_ns(w));
        if (removed_ns >= 0) {
            tell_workers(w, removed_ns);
        }
    }
    // Scheduled first: a fault that strikes at the grant must find it to cancel it.
    e->start = world_push_cancellable(w, e->start_ns, MODEL_EVENT_MASTER_START, 0, e->incarnation);
    master_granted(w);
    SIM_ASSERT(SIM_ERGO(w->master.alive, w->master.incarnation == e->incarnation));
}

void election_job_loaded(struct model_world *w)
{
    struct model_election *e = &w->election;

    if (!w->master.alive || w->master.started || w->ended) {
        return;
    }
    int64_t delay_ns = storage_load_delay_ns(w);
    if (delay_ns > 0 && w->now_ns - e->start_ns < delay_ns) {
        (void)sim_queue_cancel(&w->queue, e->start);
        e->start = world_push_cancellable(w, e->start_ns + delay_ns, MODEL_EVENT_MASTER_START, 0,
                                          e->incarnation);
        return;
    }
    w->storage.load.busy = false;
    storage_count_expiry(w, &w->storage.load);
    if (w->storage.load.error != 0) {
        master_exits(w);
    } else {
        e->exits = 0;
        master_start(w);
    }
}

// --- a leader without its election ---------------------------------------------------------------

int64_t election_claim_left_ns(struct model_world *w)
{
    SIM_ASSERT(w->election.leading);
    w->election.graceful = false;
    return w->config->ha.kind == MODEL_HA_NONE ? INT64_MAX : detection_ns(w);
}

// When a client whose connection was closed has a new one: it tries every 1 to 2 s (ClientCnxn).
static int64_t found_again_ns(struct model_world *w, int64_t lasts_ns)
{
    int64_t at_ns = 0;

    SIM_ASSERT(lasts_ns >= 0);
    for (uint32_t k = 0; k == 0 || (at_ns < lasts_ns && k < POLLS_MAX); k++) {
        at_ns += ZOOKEEPER_RETRY_NS + poll_draw_ns(w, k, ZOOKEEPER_RETRY_NS);
    }
    return at_ns > lasts_ns ? at_ns : lasts_ns;
}

// How long a leader goes on without the service. It gives up when Curator suspends the connection,
// two thirds of the session after the last ping (ClientCnxn.SendThread), or at the renew deadline,
// which counts from the last renewal (fabric8's LeaderElector.renewWithTimeout).
static int64_t patience_ns(struct model_world *w)
{
    const struct model_ha *ha = &w->config->ha;

    SIM_ASSERT(ha->kind != MODEL_HA_NONE);
    if (ha->kind == MODEL_HA_KUBERNETES) {
        return claim_ns(w, world_option(w, MODEL_OPTION_RENEW_DEADLINE), ha->retry_period_ns);
    }
    if (ha->kind == MODEL_HA_FIXED) {
        return election_claim_left_ns(w);
    }
    int64_t session_ns = granted_session_ns(w);
    return world_option(w, MODEL_OPTION_TOLERATES_SUSPENDED) != 0
               ? session_ns
               : claim_ns(w, session_ns / 3 * 2, session_ns / ZOOKEEPER_PINGS);
}

void election_unreachable(struct model_world *w, int64_t lasts_ns)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(w->master.alive && lasts_ns >= 0);
    if (w->config->ha.kind == MODEL_HA_NONE || patience_ns(w) >= lasts_ns) {
        return;
    }
    e->held_until_ns = w->now_ns + election_claim_left_ns(w);
    e->back_ns = w->now_ns + lasts_ns;
    world_push(w, w->now_ns + patience_ns(w), MODEL_EVENT_STEPS_DOWN, e->incarnation, 0);
    SIM_ASSERT(e->back_ns > w->now_ns);
}

// On YARN, a leader that steps down stops its workers and exits
// (ResourceManagerServiceImpl.revokeLeadership). Returns whether it does.
static bool exits_with_workers(struct model_world *w)
{
    struct model_election *e = &w->election;

    if (!w->config->master.stops_workers || w->master.terminating) {
        return false;
    }
    e->stops_workers = true;
    e->back_ns = 0;
    master_terminate(w, workers_heartbeat_timeout_ns(w));
    return true;
}

void election_steps_down(struct model_world *w, uint32_t incarnation, bool was_frozen)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(incarnation <= e->incarnation);
    if (!w->master.alive || w->master.incarnation != incarnation || exits_with_workers(w)) {
        return;
    }
    // Seen on Flink 1.20.5. With Kubernetes, the workers learn of it from the election and keep
    // their partitions, and the same process leads again within 0.1 s. With ZooKeeper, the leader's
    // address stays until the client has reconnected, so its disconnect reaches the workers first.
    if (was_frozen && !w->master.terminating && e->back_ns <= w->now_ns) {
        e->suspended = w->config->ha.kind == MODEL_HA_KUBERNETES;
        e->held_until_ns = e->back_ns = w->now_ns + (e->suspended ? 0 : found_again_ns(w, 0));
    }
    master_terminate(w, workers_heartbeat_timeout_ns(w));
    SIM_ASSERT(SIM_ERGO(w->master.alive, e->leading));
}

bool election_misses_renewal(struct model_world *w, int64_t lasts_ns)
{
    const struct model_ha *ha = &w->config->ha;

    SIM_ASSERT(w->election.leading && lasts_ns >= 0);
    if (ha->kind == MODEL_HA_ZOOKEEPER && election_waits_for_leader(w) &&
        election_claim_left_ns(w) <= lasts_ns) {
        return true;
    }
    return (ha->kind == MODEL_HA_KUBERNETES ||
            (ha->kind == MODEL_HA_ZOOKEEPER &&
             world_option(w, MODEL_OPTION_TOLERATES_SUSPENDED) == 0)) &&
           patience_ns(w) < lasts_ns;
}

bool election_waits_for_leader(const struct model_world *w)
{
    const struct model_config *config = w->config;

    return !config->master.standby &&
           (config->ha.kind == MODEL_HA_KUBERNETES ||
            (config->ha.kind == MODEL_HA_ZOOKEEPER && config->master.stops_workers));
}

void election_hangs(struct model_world *w, int64_t wakes_ns)
{
    SIM_ASSERT(wakes_ns >= w->now_ns);
    w->election.back_ns = wakes_ns + found_again_ns(w, 0);
}

void election_restarts(struct model_world *w, int64_t lasts_ns)
{
    struct model_election *e = &w->election;

    SIM_ASSERT(w->config->ha.kind == MODEL_HA_ZOOKEEPER && lasts_ns >= 0);
    e->down_until_ns = w->now_ns + lasts_ns;
    if (!w->master.alive) {
        return;
    }
    if (world_option(w, MODEL_OPTION_TOLERATES_SUSPENDED) != 0) {
        election_unreachable(w, lasts_ns);
        return;
    }
    e->held_until_ns = 0;
    if (exits_with_workers(w)) {
        return;
    }
    e->down_until_ns = w->now_ns + found_again_ns(w, lasts_ns);
    e->back_ns = e->down_until_ns;
    e->suspended = true;
    master_terminate(w, workers_heartbeat_timeout_ns(w));
    SIM_ASSERT(SIM_ERGO(w->master.alive, w->election.leading));
}

// Leadership that is given and taken by hand (`ha: {detect}`) is Flink's embedded election: masters
// and workers in one process, where the workers have learnt of the loss first in every run.
bool election_tells_first(const struct model_world *w)
{
    SIM_ASSERT(!w->master.alive);
    return w->election.suspended || w->config->ha.kind == MODEL_HA_FIXED;
}
