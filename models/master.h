// SPDX-License-Identifier: GPL-3.0-or-later
//
// A master incarnation: hosts the real recovery code (recovery/), and carries out what it says.
#ifndef RECOUP_MODELS_MASTER_H
#define RECOUP_MODELS_MASTER_H

#include <stdbool.h>
#include <stdint.h>

#include "models/config.h"
#include "models/diagnosis.h"
#include "models/memory.h"
#include "models/report_race.h"
#include "recovery/recoup.h"
#include "sim/event.h"

struct model_world;

// What a RESTART_DELAY event is for.
enum { MODEL_RESTART_OF_TASKS, MODEL_RESTART_OF_ALL };

#define MODEL_RESETS_MAX 64u // that wait apart from each other; further ones join the last

// Tasks that were reset and wait to be cancelled, and for the back-off. Failures that come
// meanwhile and concern the same readers join them, and the wait begins anew.
struct model_reset {
    bool canceled;       // every attempt of it has ended
    bool delayed;        // the back-off is over
    uint32_t id;         // the library's
    int64_t canceled_ns; // when the last attempt is known to have ended
    int64_t due_ns;      // when the back-off is over
};

struct model_master_state {
    bool alive;       // the process lives and leads (from leadership granted)
    bool started;     // START was stepped
    bool running;     // RECOVERED was seen and the master schedules
    bool terminating; // SIGTERM: stopping in an orderly way
    bool asking;      // ASK_WORKERS(on)
    bool answering;   // it has read the log, and its address leads to somebody who answers
    bool failed;      // RECOVERY_FAILED was seen: the outage ends as `restarted`
    bool settled;     // what the one before held, and this one does not, has been accounted for
    bool stepping; // inside recoup_step's update: no other step, no death until it is carried out
    bool kill_pending;    // killed while stepping
    bool stop_pending;    // terminated while stepping
    bool cut_pending;     // cut off while stepping
    bool is_paused_out;   // it ends because a freeze outlasts its leadership
    int64_t unaware_ns;   // then: how long it will not notice
    bool publishing;      // all subtasks have finished, but the last finish is not recorded yet
    bool awaits_result;   // all subtasks have finished, but the result is not stored yet
    int64_t result_wait_ns; // at the end of the run, and no part of the job's duration
    bool stopped;         // STOPPED was seen
    bool was_busy_at_end; // librecoup wanted another step when the job finished
    uint32_t incarnation; // from 1
    int64_t granted_ns;
    int64_t started_ns, answers_ns; // when it became `started`, and `answering`
    int64_t froze_ns; // when its last freeze began
    int64_t thaws_ns; // frozen until then
    int64_t steps_down_ns; // when it learns that a freeze has cost its leadership; 0: it has not
    int64_t silent_ns;     // when a worker's heartbeat last timed out during a freeze; 0: never
    int64_t frozen_ns; // total length of this incarnation's freezes
    struct model_report_race race;
    enum model_root_cause report_bug; // that fails the recovery when the wait for reports ends
    enum model_root_cause failure_root; // with `failed`: see failover_failure_root
    struct model_diagnosis stall;       // why it will never finish the job; zeroed: it may
    uint64_t rejections;                // of deployments, for a shared output
    struct recoup_job *job;
    struct recoup_stage_spec *stage_specs;
    struct recoup_coordinator_spec *coordinator_specs;
    struct model_memory memory; // of the library; freed blocks serve the next incarnation
    int64_t deadline_ns;        // armed TIMER, RECOUP_NEVER: none
    uint64_t timer;             // its handle
    struct model_reset resets[MODEL_RESETS_MAX + 1];
    uint32_t n_resets;
    uint64_t finished;       // subtasks held as finished
    uint64_t subtasks_total; // of initialized stages
    uint32_t restarts;       // of the restart strategy: in all, or since its back-off started over
    struct sim_chunks failure_times; // failure-rate: int64_t each, in ns
    int64_t backoff_ns;              // exponential-delay: the last pause, 0 before the first
    int64_t restart_ns;              // and its end
    int64_t restart_delay_ns;        // of the failover being decided
    uint32_t step_event;   // number that the log gave to the step whose update is carried out
    bool has_met_unknown_size; // it has scheduled a subtask that `lacks_size`
    bool may_lack_stage;   // it has not looked for stages to initialize since its recovery
    bool recompute;        // a reset took something back: readiness is to be computed anew
    uint64_t traced_bytes; // last value of the trace's buffer counter; no part of the state
    struct {               // what the last step asked for that needs further steps
        bool recovered, initialize_possible, check_completion, nothing_there, failed;
        bool adopted;      // subtasks are finished again: what may run now is looked at
        uint32_t adoption; // question to be answered with `agreed`, 0: none
    } todo;
    struct recoup_range *agreed;
    uint32_t n_agreed;
    uint32_t agreed_capacity;
    uint32_t n_answers; // to questions about adoption
};

[[nodiscard]]
int master_init(struct model_world *w); // the first master, leading and started at time 0

// Faults. A killed master is gone now; a terminated one stops in order within its grace.
void master_kill(struct model_world *w);
void master_terminate(struct model_world *w, int64_t grace_ns);
// Cut off from workers and election: gone for them, and going on as a zombie (zombie.h). One that
// has not started, or is stopping, has nothing to go on with, and dies.
void master_cut_off(struct model_world *w, int64_t unaware_ns);
// It does nothing for so long. One that outlives its claim that way is dead for everybody else, and
// wakes up as a zombie. Otherwise it may still miss its workers' heartbeat timeout, which fails
// their tasks, and the renewal of its claim, which makes it step down when it continues.
void master_freeze(struct model_world *w, int64_t lasts_ns);
// An event that reaches the frozen master: true if it was put off until it goes on.
bool master_puts_off(struct model_world *w, const struct sim_event *event);
void master_grace_end(struct model_world *w, uint32_t incarnation);
// A stopping master drops the events that it has not written, and completes its orderly end.
void master_store_times_out(struct model_world *w, uint32_t incarnation);

void master_granted(
    struct model_world *w);               // a new incarnation leads; faults may strike it from here
void master_start(struct model_world *w); // the job is loaded
// The master exits after a fatal storage error, which the platform counts as a failure.
void master_exits(struct model_world *w);
uint32_t master_decide_parallelism(struct model_world *w, uint32_t stage);
bool master_pads(const struct model_world *w); // records get the length of Flink's
[[nodiscard]] int master_pad(struct model_world *w);
// After the job's end: writes the waiting events, for at most timeouts.store_stop_ns.
void master_drain(struct model_world *w);

// Keeps the library's counters for the result; called before its job is destroyed and at the end of
// the run.
void master_collect_stats(struct model_world *w);
void master_collect_job(struct model_world *w, const struct recoup_job *job);
void master_restart_over(struct model_world *w); // the back-off of a global failover is over
void master_stopped(struct model_world *w);      // an orderly end is complete: the process exits
void master_action(struct model_world *w,
                   const struct recoup_action *action); // carries out one action
// Without job recovery, Flink 2.x creates a vertex only once each of its inputs has been complete.
bool master_has_vertex(const struct model_world *w, uint32_t stage);
// Whether the stage is not initialized yet and its inputs, as `job` knows them, allow it.
bool master_may_initialize(const struct model_world *w, const struct recoup_job *job,
                           uint32_t stage);
void master_initialize_possible(struct model_world *w); // every stage whose inputs allow it
void master_check_completion(struct model_world *w);    // ends the job if every subtask is finished

// Event: the write of the job's result is due, or is tried again after a storage fault.
void master_retry_result(struct model_world *w, uint32_t incarnation);

// The restart strategy (restart.c). Each master begins with one that has seen no failure. It is
// asked at each failure, and sets restart_delay_ns; false: it is exhausted, and the job has failed.
void restart_init(struct model_world *w); // at the first master's begin, for the whole run
void restart_begin(struct model_world *w);
bool restart_allowed(struct model_world *w, enum model_incident incident);
// Whether the strategy has restarts left for so many tasks that fail together. Changes nothing.
bool restart_covers(const struct model_world *w, uint64_t failures);

// Races in Flink between a task failure and the end of a master's leadership (races.c). A master
// that is suspended first leaves the job to its successor. Each race is drawn once for a master.
enum model_race { MODEL_RACE_DRAIN, MODEL_RACE_PAUSE, MODEL_RACE_RESET, MODEL_RACE_TIMER };
// What a master does when it wakes up with an expired ZooKeeper session, before it steps down.
enum model_waking { MODEL_WAKING_STEPS_DOWN, MODEL_WAKING_FAILS_JOB, MODEL_WAKING_RESETS_JOB };
// Whether the master sees so many workers of a drained node stop before it suspends the job. False
// if the restart strategy covers their tasks, because the order then decides nothing.
bool race_stops_workers_first(struct model_world *w, uint32_t workers);
// The master learns now of the workers that have just stopped.
void race_notice_stopped_workers(struct model_world *w);
// Whether a task failure after a pause ends the job, although the master is about to step down.
bool race_fails_first(struct model_world *w);
// Decides for the running master, whose pause begins now and outlasts its session.
enum model_waking race_decide_waking(struct model_world *w);

// CPU time of snapshots and replay (cpu.c).
// What the master adds to an operation that reads or appends so many bytes.
int64_t cpu_io_ns(const struct model_world *w, enum model_storage_op op, uint64_t bytes);
// The thread of a coordinator serializes a snapshot; RECOUP_SHUFFLE takes no time.
void cpu_snapshot_taken(struct model_world *w, uint32_t coordinator);
// When that thread gets to a request that arrives now. For a stage without one, that is now.
int64_t cpu_coordinator_free_ns(const struct model_world *w, uint32_t stage);

// Failover (failover.c).
void failover_reset(struct model_world *w, const struct recoup_action *action); // RESET_SUBTASKS
// A finished subtask is taken back.
void failover_take_back(struct model_world *w, uint32_t gid, enum recoup_reset_reason reason);
// Cancels the attempt of an active subtask. Returns when the master hears that it has ended.
int64_t failover_cancel(struct model_world *w, uint32_t gid);
// Decides on the failure in w->incidents.failure, and sets restart_delay_ns. False: the job fails.
bool failover_may_restart(struct model_world *w);
// Schedules the two events that a restart waits for: its cancellations, and the restart delay.
void failover_await(struct model_world *w, int64_t canceled_ns);
// Adds a subtask behind `n` ascending ranges, and returns their new number.
uint32_t failover_add_range(struct recoup_range *ranges, uint32_t n, uint32_t stage,
                            uint32_t subtask);
void failover_void(struct model_world *w);   // RECOVERY_FAILED: takes back what it had recovered
void failover_global(struct model_world *w); // after RECOVERY_FAILED: the job starts over, or fails
// Whether the master is scheduling subtasks, so that a global failure can restart them.
bool failover_can_restart_all(const struct model_world *w);
// A global failure: restarts all subtasks, or fails the job if the restart strategy forbids that.
void failover_restart_all(struct model_world *w, enum model_root_cause root);
// The bug of Flink for which the present recovery fails with `error`. Unknown if the storage or a
// damaged log is the cause.
enum model_root_cause failover_failure_root(const struct model_world *w, int error);
// Whether it fails at the second start of a stage, which a deposed master can have written.
bool failover_has_read_two_writers(const struct model_world *w);

// Outputs that come back late (adoption.c): ASK_ADOPTION, its answer, ADOPT_SUBTASKS, what follows.
void adoption_asked(struct model_world *w, const struct recoup_action *action);
void adoption_answer(struct model_world *w);
void adoption_adopt(struct model_world *w, const struct recoup_action *action);
void adoption_resume(struct model_world *w);

// What happens to the present master; no-ops when it is not there to see it.
// Steps `event` now and carries the update out. Returns the number that the log gave to it, 0 for
// none.
uint64_t master_step(struct model_world *w, const struct recoup_event *event);
void master_timer(struct model_world *w, uint32_t incarnation);
void master_finish_report(struct model_world *w, uint32_t attempt);
// The output is published: records the finish of the job's last attempt and ends the job.
void master_published(struct model_world *w, uint32_t attempt);
struct recoup_event master_finish_event(struct model_world *w, uint32_t attempt); // for the library
// The running attempt fails, for want of an input (`missing`: stage << 32 | subtask) or not
// (MODEL_INPUTS_THERE). The master learns of it one latency later.
void master_attempt_failed(struct model_world *w, uint32_t attempt, uint64_t missing);
// The attempt called the frozen master at `asked_ns`. It fails with this incident if the pause
// outlasts pekko.ask.timeout.
void master_call_waits(struct model_world *w, uint32_t attempt, int64_t asked_ns,
                       enum model_incident incident);
// The attempt is deployed to a frozen worker. It fails if the pause outlasts the master's timeout.
void master_deployment_waits(struct model_world *w, uint32_t attempt);
// Event: one of those two timeouts expires.
void master_call_timed_out(struct model_world *w, uint32_t attempt, enum model_incident incident);
// The attempt has got a slot, but Flink rejects one of its outputs (shuffle.h).
void master_deployment_fails(struct model_world *w, uint32_t attempt);
// The attempt was deployed to a worker that was gone.
void master_attempt_refused(struct model_world *w, uint32_t attempt);
void master_failure_report(struct model_world *w, uint32_t attempt, uint64_t missing); // event
void master_worker_registered(struct model_world *w, uint32_t worker);
void master_worker_lost(struct model_world *w, uint32_t worker); // its death is noticed
void master_canceled(struct model_world *w, uint64_t incarnation);
void master_restart_delay(struct model_world *w, uint32_t what, uint64_t incarnation);

#endif
