// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers: processes with slots that run attempts and hold the partitions of finished ones. How a
// worker learns that its master is gone decides what it keeps.
//
//   learns by                              its partitions
//   being told (leader lost), heartbeats   are kept, if worker_policy.recovery_enabled (H37), until
//                                          worker_registration_timeout (H36)
//   its master's orderly good-bye          are dropped, unless worker_policy.retention_by_job (H35)
//   meeting the new leader first           are reported to it and dropped then, unless
//                                          worker_policy.retention_by_job (H35)
//
// Whatever it learns, its orphans end at that instant, and their slots are free. Heartbeats are not
// simulated one by one: the instant at which a silence is noticed is computed when it begins.
//
// Two views must be told apart. `alive`, `connected` and `leader` are the worker's own;
// `registered` and `usable` are the master's. A dead worker whose death is not noticed yet is
// still registered, and the master may deploy to it: such attempts end at once, unseen.
#ifndef RECOUP_MODELS_WORKER_H
#define RECOUP_MODELS_WORKER_H

#include <stdbool.h>
#include <stdint.h>

#include "models/config.h"
#include "models/diagnosis.h"
#include "models/held.h"
#include "models/result.h"
#include "recovery/recoup.h"
#include "sim/arena.h"
#include "sim/event.h"

struct model_world;

struct model_slowdown {
    int64_t until_ns;
    int64_t factor_nano; // on the time that any work takes until then
    uint32_t fault;
    struct model_slowdown *next;
};

struct model_worker {
    bool alive;
    bool connected;  // believes to be connected to `leader`
    bool in_cleanup; // H36: orphaned, and not asked since
    bool forgot_job; // it had no slot and no partition left when its master came
    bool frozen;     // it does nothing until it thaws
    bool told;       // while frozen: there is news of the leader for it
    bool timed_out;  // while frozen: its own heartbeat timeout for the master expires meanwhile
    bool dropping;   // it has met a new leader: all that it holds goes once it is reported
    bool clearing;   // H36: all that it holds goes once the tasks before `clears_from` have ended
    bool awaits_request; // it is dead, and no master has requested its replacement yet
    bool usable;         // the master may place on its slots
    uint32_t leader;     // incarnation it is, or was last, connected to; 0: none yet
    uint32_t registered; // incarnation that counts it as registered; 0: none
    uint32_t connection; // serial of the connection, grows at each connect and disconnect
    uint32_t deaths;
    uint32_t clears_from;        // the first attempt that began after its timer had ended
    uint32_t messages_to_master; // n of the next latency draw
    uint32_t messages_to_worker;
    uint32_t registrations; // with any master; time 0 counts as the first
    uint32_t reconnects;    // n of the next draw of cluster.reconnect
    uint32_t listed;        // entries of its list of partitions
    struct model_held held; // the list's first block
    int64_t thaws_ns;       // while frozen
    int64_t awake_ns;       // when its process started, or last thawed
    int64_t connected_ns;   // since when; anchors its heartbeats
    int64_t seen_ns;        // when it first tried to register with the leader it knows of
    uint64_t refused_by;    // leader that refused it while it hung, and that it asks later
    int64_t reported_ns;    // its last answer to the question for its partitions; -1: none
    uint32_t reported_to;   // the incarnation that got that answer
    int64_t disconnected_ns;
    int64_t expired_ns;    // when it last dropped all after its full retention time; -1: never
    uint64_t held_bytes;   // of its partitions
    bool has_read;         // this process has connections to the other workers,
    int64_t first_read_ns; // since then
    int64_t connection_tried_ns, connection_fails_ns; // its last connection to a vanished host
    struct model_slowdown *slowdowns;                 // of its host; some may have ended
    struct model_diagnosis disruption; // why it last died, or it and its master gave each other up
};

// Whether the worker is dead because its master has stopped it, as on YARN.
static inline bool worker_was_stopped(const struct model_worker *worker)
{
    return !worker->alive && (worker->disruption.root == MODEL_ROOT_STOP ||
                              worker->disruption.root == MODEL_ROOT_ZOOKEEPER_BREAK);
}

struct model_workers {
    struct model_worker *list; // config->cluster.workers
    // worker * slots + slot: the attempt that occupies it, MODEL_NONE. Those of a dead worker stay
    // until its death is noticed: the master's view.
    uint32_t *slot_attempt;
    uint32_t n_alive;
    struct {
        uint64_t restart, reconnect, exit_notice;
    } rows;                          // the next value, if that key of the cluster is a list
    uint32_t freezes;                // so far
    int64_t last_thaw_ns;            // no worker is frozen after that
    int64_t last_slow_ns;            // and none is slow after that
    uint64_t peak_held_bytes;        // of any one worker
    uint32_t published;              // incarnation whose address is published, 0: none
    uint32_t telling;                // WORKERS_TOLD events under way (counted by election.c)
    struct sim_chunks held_blocks;   // struct model_held
    uint32_t held_free;              // first free one, MODEL_NONE: none
    struct recoup_partition *report; // scratch: the report being delivered, or what is dropped
    uint32_t *report_attempts;
    uint32_t report_capacity;
};

[[nodiscard]]
int workers_init(struct model_world *w); // all alive, connected to incarnation 1, slots free

// --- the process (worker.c)
enum model_worker_end {
    MODEL_WORKER_STOPS,    // it cancels its tasks at once, and tells its master
    MODEL_WORKER_CRASHES,  // its host refuses connections, so heartbeats fail
    MODEL_WORKER_VANISHES, // with its host, so only timeouts reveal it
};
// The process dies now: what it runs ends (worker-failure), what it holds is lost. No-op when it is
// dead. `root` is why it dies.
void worker_kill(struct model_world *w, uint32_t worker, enum model_worker_end end,
                 enum model_root_cause root);
// The master has finished its recovery, and requests the workers that were lost without a master.
void workers_request_missing(struct model_world *w);
void worker_back(struct model_world *w, uint32_t worker); // event: a new process, without data
// The process does nothing for so long (a long collection, a stopped host): what it runs takes that
// much longer, and what reaches it waits.
void worker_freeze(struct model_world *w, uint32_t worker, int64_t lasts_ns);
void worker_thaw(struct model_world *w, uint32_t worker); // it goes on
// The fault slows down all attempts on its host for this time, also after the process is replaced.
void worker_slow_down(struct model_world *w, uint32_t index, uint32_t fault, int64_t lasts_ns);
// The time that an attempt on it needs for work that begins at `from_ns`, which is not in the past.
int64_t worker_slowed_ns(struct model_world *w, uint32_t index, int64_t from_ns, int64_t work_ns);
// An event for a frozen worker: true if it was put off until the worker goes on.
bool worker_puts_off(struct model_world *w, const struct sim_event *event);

// --- attempts and partitions (worker.c; called by schedule.c and master.c)
// Its slot, from the decision to deploy.
void worker_occupy(struct model_world *w, uint32_t attempt);
// Its slot is free again, also for the master if it may use it. No-op when it has none (any more).
void worker_vacate(struct model_world *w, uint32_t attempt);
void worker_hold(struct model_world *w, uint32_t attempt); // its output is complete and kept
// Ordered by a master; at once. `why` is zeroed if the partition is no longer needed.
void worker_release(struct model_world *w, uint32_t attempt, struct model_diagnosis why);
// Event: the order to cancel arrived. An attempt that did not finish in the eyes of its master is
// lost for downstream-of-reset; its output, if complete, is dropped.
void worker_cancel(struct model_world *w, uint32_t attempt);
// The master no longer waits for an attempt, because another one has taken its place. It is lost
// for `cause` at once, and keeps its slot until the order to cancel it arrives.
void worker_discard(struct model_world *w, uint32_t attempt, enum model_cause cause);
// Event: that order has arrived.
void worker_displaced(struct model_world *w, uint32_t attempt);
// The master gives up a worker that is frozen: what runs there counts as lost with it.
void workers_abandon_slots(struct model_world *w, uint32_t worker);
// The master will not accept the finishes that the worker has reported: they count as lost.
void workers_discard_finishes(struct model_world *w, uint32_t worker);
// Ends what the worker runs for a master that is gone (orphans), and drops or keeps what it holds.
void worker_disconnect(struct model_world *w, uint32_t worker, bool keep_partitions,
                       struct model_diagnosis why);
void worker_retention_expired(struct model_world *w, uint32_t worker, uint64_t life); // event
void worker_task_ended(struct model_world *w, uint32_t worker); // one that had begun to run
// A worker that has met a new leader lets go of what it holds.
void worker_drop(struct model_world *w, uint32_t worker);

// The arg of events that must reach one life and one connection of a worker only.
uint64_t worker_life(const struct model_worker *worker);

// --- the connection to the master (worker_connection.c)
// The master is gone now: killed, so that heartbeat timeouts run, or in order, with a good-bye to
// all workers.
void workers_master_killed(struct model_world *w);
void workers_master_disconnects(struct model_world *w);
// The master is frozen until its thaws_ns: schedules the heartbeat timeouts that expire before.
void workers_master_frozen(struct model_world *w);
// Event: such a timeout. The worker fails its tasks and disconnects.
void worker_master_silent(struct model_world *w, uint32_t worker, uint64_t life);
void workers_told(struct model_world *w); // event: they learn that leadership is lost
// Event: the good-bye arrives.
void worker_master_goodbye(struct model_world *w, uint32_t worker, uint64_t life);
// The present master's address is published now: schedules each worker's registration.
void workers_leader_published(struct model_world *w);
// Event: a master wakes up that hung for longer than it led.
void workers_old_master_wakes(struct model_world *w, uint32_t incarnation);
// It learns that its master is gone, and drops its partitions only without job recovery.
void worker_notices_loss(struct model_world *w, uint32_t worker);
// The time without a heartbeat after which the master gives up a worker.
int64_t workers_heartbeat_timeout_ns(const struct model_world *w);
// The time for which the master waits for a worker's answer to a call.
int64_t workers_ask_timeout_ns(const struct model_world *w);
// Event: its heartbeat timeout.
void worker_notice(struct model_world *w, uint32_t worker, uint64_t life);
// It sees the leader's address and registers with it.
void worker_leader_seen(struct model_world *w, uint32_t worker, uint64_t incarnation);
// Event: the registration of one of its lives (high half of arg) reaches an incarnation (low half).
void worker_register(struct model_world *w, uint32_t worker, uint64_t arg);
void worker_slots_ready(struct model_world *w, uint32_t worker, uint64_t life); // event
// When a registration comes about that a hanging master, or a hanging worker, holds up now.
int64_t worker_finds_master_ns(struct model_world *w, uint32_t worker, int64_t thaws_ns);
int64_t worker_takes_refusal_ns(struct model_world *w, uint32_t worker);

// The worker is frozen from now on: when its master takes it for dead, or else whether it gives up
// its master as it thaws.
void worker_silence_unnoticed(struct model_world *w, uint32_t worker);
// The worker died now: when its master learns of it.
void worker_death_unnoticed(struct model_world *w, uint32_t worker, enum model_worker_end end);
// Events DEAD_NOTICED and GOODBYE: the master learns that the worker of a registration is gone.
void worker_dead_noticed(struct model_world *w, uint32_t worker, uint64_t registration);

// --- asking for partitions (worker_report.c)
// The question, its arrival, the arrival of the answer, which lists what the worker holds then. A
// worker that dies meanwhile does not answer.
void worker_ask(struct model_world *w, uint32_t worker);
// The same so many times, one question after the other.
void worker_ask_times(struct model_world *w, uint32_t worker, uint32_t times);
void worker_asked(struct model_world *w, uint32_t worker, uint64_t life);
void worker_report(struct model_world *w, uint32_t worker, uint64_t life);
// Makes room for n entries in the scratch of reports; false sets w->error.
bool worker_reserve_report(struct model_world *w, uint32_t n);

int64_t worker_latency_to_master(struct model_world *w, uint32_t worker); // draws
int64_t worker_latency_to_worker(struct model_world *w, uint32_t worker);

#endif
