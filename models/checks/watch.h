// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks that only watch the steps of the leading master and keep their own state: what a replay
// consumed and restored, removals, the life of snapshots and recovery points, the time to
// durability, the counters, and the reach of resets.
#ifndef RECOUP_MODELS_CHECKS_WATCH_H
#define RECOUP_MODELS_CHECKS_WATCH_H

#include "models/world.h"

// A snapshot of one coordinator that a master asked for.
struct watch_snapshot {
    uint64_t digest; // of its content; 0: not delivered
    uint32_t incarnation;
    uint32_t id; // the library's
    uint32_t coordinator;
    uint32_t attempt; // whose finish it belongs to; MODEL_NONE: a timer asked for it
    uint32_t event;   // of that finish
};

struct watch_restores {
    struct sim_chunks snapshots; // struct watch_snapshot
    uint64_t *restored;          // by coordinator: the digest that this master restored; 0: none
    uint32_t failed_event;       // this master's last event with a failed snapshot; 0: none
};

struct watch_budget {
    int64_t taken_ns; // this master's last snapshot
    bool is_forced;   // the next snapshot need not wait for the pause
    bool has_request;
    int64_t requested_ns; // likewise, but including retries
    uint32_t retries;     // requests of the timer since anything could have completed a point
};

// Whom a step asks for snapshots.
enum watch_request {
    WATCH_REQUEST_NONE,
    WATCH_REQUEST_RETRY, // only components that have failed
    WATCH_REQUEST_POINT,
};

// A coordinator or the shuffle master. The numbers are those of this master's points.
struct watch_component {
    uint32_t requested, delivered;
    bool has_failed; // since the last request
    bool is_oversize;
    uint32_t budgeted; // S19: what it needed when a request last added to the budget
    // L7, after the previous step:
    uint32_t seen_requested, seen_delivered;
    bool is_waiting;    // a finish needs a snapshot of it
    int64_t waiting_ns; // without a request since then, by the clock of coverage.c
};

struct watch_closure {
    uint64_t takings_seen;
    uint64_t *edge_seen; // by edge: takings_seen after the last check of all its consumers
};

// The snapshots that one finish or timer asked for. They are numbered from 1 for each master.
struct watch_point {
    int64_t requested_ns;
    uint64_t event;         // of the finish
    uint64_t carrier;       // the event that must be durable first; 0: it never will be a point
    uint64_t first_request; // in watch_restores.snapshots
    uint32_t id;            // the library's
    uint32_t missing;       // snapshots that were not answered yet
    bool has_failure;       // or it is a retry, which omits the components that had not failed
};

struct watch_stage_cover {
    uint32_t needed;  // the first point after the last finish of the stage
    uint32_t durable; // the last durable point with a snapshot of its coordinator
};

struct watch_points {
    struct sim_chunks list; // struct watch_point; emptied when all are settled
    uint64_t settled;       // those before this index need no further attention
    uint32_t count;         // that this master has asked for
    uint32_t incomplete;
    uint32_t durable;     // the last durable one
    // The last one that was complete in time while logging was on, and the event of its finish.
    uint32_t promised;
    uint64_t promised_event;
    int64_t requested_ns; // of the last one
    int64_t timer_ns;     // the last TIMER event
    uint32_t last_needed; // the first point after the last finish
    uint32_t answered;       // the last one for which all have delivered
    int64_t answered_ns;
    int64_t incomplete_ns; // since when some point has been incomplete
    bool has_missed;       // a point did not reach the log together with a finish
    struct watch_component *components;
    uint64_t changes;       // requests and deliveries
    uint64_t new_snapshots; // deliveries that give the log something to save
    uint32_t n_oversize;    // components whose snapshot was too large
    // NULL unless releases wait for recovery points.
    uint32_t *needed; // by gid: the first point after its finish; 0: it was recovered
    struct watch_stage_cover *stages;
};

struct watch_event {
    uint64_t number;
    int64_t at_ns;
};

// What this master has asked of the storage, and what came of it. Zeroed at START.
struct watch_writer {
    struct recoup_action operation; // the last one
    bool is_busy;
    bool is_overdue;  // reported already
    bool has_failure; // of an operation or the recovery, since protection was last restored
    bool has_failed_snapshot;
    bool has_lost_worker; // so a reset may follow RECOVERED in the same step
    bool has_global_failure;
    bool is_fenced;
    bool is_throttled;
    uint64_t appended; // the last event that an append has completed
    uint64_t stored;   // the last of those that the storage has made durable
    uint64_t urgent;   // the last event that may not wait for a timer
    uint64_t interrupted_event; // the last one before logging last stopped
    struct watch_event oldest, newest; // of the events that are not durable yet
    int64_t step_ns;
    int64_t deadline_ns; // after the last step; only kept if timers can be late
    int64_t late_ns;     // for how long a timer has been overdue in total
    int64_t idle_ns;    // when the last operation ended
    int64_t created_ns; // when the last file was created
    int64_t blocked_ns; // until when a snapshot or late timer was entitled to hold up the log
    int64_t started_ns, waiting_ns; // START, and the beginning of the wait for workers
    bool has_waited;
    struct recoup_stats counted; // the counters that follow from the steps
};

// The points of this master that a snapshot can be from, judged by its content. 0: an earlier
// master.
struct watch_origin {
    uint32_t first, last;
};

struct audit_subtask {
    uint64_t changed; // its state is durable with this event
    uint32_t awaited; // the attempt whose partition the recovery needs, or MODEL_NONE
    bool is_restored; // by the last probe
    bool is_same;     // with the finish that the master has
};

struct audit_stage {
    uint64_t changed;
    uint32_t parallelism;       // in the last probe
    uint32_t n_restored;        // coordinators
    struct watch_origin origin; // of the oldest snapshot that it restored
    uint32_t n_lost;            // finishes of the master that it did not keep
};

// What the audit expects of a stage.
struct audit_promise {
    uint32_t marked; // the last point whose snapshots of it were usable at the mark
    int64_t covered; // its finishes up to this point must be recoverable; -1: none must
    bool restarts;   // scratch: it follows a stage that a successor would restart
    bool is_held;    // scratch: a successor may keep it and restart a consumer
};

struct watch_coverage {
    int64_t idle_ns;              // the clock of coverage.c
    int64_t step_ns, deadline_ns; // of the previous step
    bool is_idle;                 // the clock runs since then
    uint32_t checkpoint_point;    // the last point requested before repairs became possible
    bool has_mark;
    int64_t marked_ns;
    uint64_t marked_changes;
    uint32_t marked_shuffle;
};

struct watch_log_budget {
    uint64_t record_bytes;  // that events and snapshots need
    uint64_t states;        // checkpoints that faults permit
    uint64_t files;         // that this master has tried to create
    uint32_t earlier_files; // which the head of each may list
    bool has_progress;      // since a limit last interrupted logging
    uint32_t n_reported;    // interruptions that only an oversize snapshot explains
    bool is_failing;        // nothing has become durable since an error
    bool must_remove;       // what preceded the last checkpoint
    uint64_t earlier_bytes; // written before it
    bool has_violation;
    // After the previous step:
    enum recoup_action_type operation;
    uint64_t overflows, new_snapshots;
    bool is_in_checkpoint;
};

struct watch_latency {
    struct watch_event event; // that the check follows
    bool is_ready;            // no snapshot holds it up any longer
    int64_t ready_ns;
    int64_t commits_ns;                           // spent on commits since then
    int64_t longest_ns[RECOUP_ACTION_REMOVE + 1]; // of their operations, by type
    bool has_violation;
    // After the previous step:
    bool is_busy;
    enum recoup_action_type operation;
    int64_t issued_ns;
};

struct watch_audit {
    bool is_on;
    struct audit_subtask *subtasks; // by gid
    struct audit_stage *stages;
    struct audit_promise *promises; // by stage
    // Of this master:
    struct watch_coverage coverage;
    struct watch_log_budget budget;
    struct watch_latency latency;
    uint64_t durable;
    uint64_t acknowledgements, releases, late_points; // occasions for a probe
    uint32_t checkpoint_point; // the last point requested before a checkpoint ended
    bool has_checked_inputs;
    bool has_state, is_due, has_violation, has_tried_rejections;
    bool is_waiting, has_concluded; // the wait for workers
};

struct invariant_watch {
    uint32_t loss_reports; // RECORDS_LOST actions of this master
    uint64_t loss_epoch, loss_event; // up to which the last of them says that the log was read
    bool has_other_loss;             // in this run, than that of a master
    struct watch_restores restores;
    struct watch_budget budget;
    struct watch_closure closure;
    struct watch_points points;
    struct watch_writer writer;
    struct watch_audit audit;
};

// --- watch.c: the hooks --------------------------------------------------------------------------

// Allocates the state. Out of memory sets w->error.
void watch_init(struct model_world *w);
// After each step, before its actions are carried out.
void watch_step(struct model_world *w, const struct recoup_event *event,
                const struct recoup_update *update);
// At RECOVERED. `is_comparable`: the independent reader has read what this master replayed.
void watch_recovered(struct model_world *w, bool is_comparable);

// --- the checks ----------------------------------------------------------------------------------

// S4 and S6, at RECOVERED.
void watch_check_replay_totals(struct model_world *w);
// S3: the counts of `job`, which is the master's or a probe's, equal those of its entries.
void watch_check_counts(struct model_world *w, const struct recoup_job *job);
// S14, for a REMOVE action.
void watch_check_removal(struct model_world *w, const struct recoup_action *action);
// Records a TAKE_SNAPSHOT action of the step with `event`.
void watch_snapshot_requested(struct model_world *w, const struct recoup_event *event,
                              const struct recoup_update *update,
                              const struct recoup_action *action);
// Records a SNAPSHOT event.
void watch_snapshot_delivered(struct model_world *w, const struct recoup_event *event);
// Records a RESTORE_COORDINATOR action.
void watch_snapshot_restored(struct model_world *w, const struct recoup_action *action);
// Identifies the snapshot of a RESTORE_COORDINATOR action.
struct watch_origin watch_snapshot_origin(struct model_world *w,
                                          const struct recoup_action *action);
// N5, after each step.
void watch_check_failed_snapshot(struct model_world *w);
// N2, at RECOVERED.
void watch_check_restored_snapshots(struct model_world *w);
// N3, at RECOVERED.
void watch_check_restored_splits(struct model_world *w);
// N6, after a step that reported a finish or asked for snapshots.
void watch_check_budget(struct model_world *w, const struct recoup_event *event,
                        enum watch_request request);
// Records a SNAPSHOT event for N6.
void watch_budget_answer(struct model_world *w, const struct recoup_event *event);
// T2, for the resets that were carried out since the last call.
void watch_check_closure(struct model_world *w);

// --- points.c ------------------------------------------------------------------------------------

// Forgets the points of the previous master.
void watch_points_start(struct model_world *w);
// Records that subtasks have finished, or were adopted, and need the next point.
void watch_points_finished(struct model_world *w, struct recoup_range range);
// Records a TAKE_SNAPSHOT action for the finish with the number `event`.
void watch_point_requested(struct model_world *w, uint32_t id, uint64_t event, bool is_retry);
// Records a SNAPSHOT event.
void watch_point_answered(struct model_world *w, const struct recoup_event *event);
// Records a TIMER event.
void watch_points_timer(struct model_world *w);
// Follows the storage, which has made more events durable.
void watch_points_stored(struct model_world *w);
// Follows PROTECTION_RESTORED, whose checkpoint has the last snapshots that were delivered.
void watch_points_restored(struct model_world *w);
// The first point that covers all consumers of a partition on one edge.
uint32_t watch_points_needed_on(const struct model_world *w, const struct recoup_edge_spec *edge,
                                uint32_t subtask);
// W9, for the release of a partition whose consumers have all finished.
void watch_check_release_covered(struct model_world *w, const struct recoup_partition *partition);

// --- components.c --------------------------------------------------------------------------------

// The name of a coordinator's stage, or of the shuffle master.
const char *watch_component_name(const struct model_world *w, uint32_t index);
// The first point whose snapshot of a component covers all finishes; 0: none is needed.
uint32_t watch_component_needed(const struct model_world *w, uint32_t index);
// Records a TAKE_SNAPSHOT action. Returns whether it is a retry after a failure.
bool watch_component_asked(struct model_world *w, const struct recoup_action *action);
// Records a SNAPSHOT event.
void watch_component_answered(struct model_world *w, const struct recoup_event *event);
// Whether a record can hold a snapshot of this size.
bool watch_snapshot_fits(const struct model_world *w, uint64_t bytes);
// Whether a checkpoint is being written that no longer waits for missed snapshots.
bool watch_fills_checkpoint(const struct model_world *w);

// --- coverage.c, log_budget.c, latency.c ---------------------------------------------------------

// The longest time until a finish is covered, if snapshots and the storage answer at once.
int64_t watch_coverage_delay_ns(const struct model_world *w);
// L7 and W10, after each step of an audited master during the run.
void watch_coverage_step(struct model_world *w, const struct recoup_update *update,
                         const struct recoup_stats *stats);
// S19, likewise.
void watch_log_budget_step(struct model_world *w, const struct recoup_event *event,
                           const struct recoup_update *update, const struct recoup_stats *stats);
// S20, likewise.
void watch_latency_step(struct model_world *w, const struct recoup_event *event,
                        const struct recoup_stats *stats);

// --- durability.c --------------------------------------------------------------------------------

// S17 and L6, for the time since the last step.
void watch_check_deadlines(struct model_world *w);
// Records an event and its number in the log (S10).
void watch_writer_event(struct model_world *w, const struct recoup_event *event,
                        const struct recoup_update *update);
// Records an action (S1, S11).
void watch_writer_action(struct model_world *w, const struct recoup_action *action);
// S10: compares recoup_stats() with the steps, when a master or the run ends.
void watch_check_counters(struct model_world *w);

// --- audit.c, wait.c -----------------------------------------------------------------------------

// Allocates the state if engine.audit applies. Out of memory sets w->error.
void watch_audit_init(struct model_world *w);
// S18 and R15, after each step of an audited master.
void watch_audit_step(struct model_world *w, const struct recoup_event *event,
                      const struct recoup_update *update);
// Counts an occasion for a probe. A probe reads the whole log, so the intervals between them
// double.
void watch_audit_sample(struct watch_audit *audit, uint64_t *occasions);
// S18: a successor must recover the events up to `durable`, or with UINT64_MAX, every change.
// Returns whether a probe ran and found no violation.
bool watch_audit_probe(struct model_world *w, uint64_t durable);
// R5, W2 and W3, after watch_audit_step().
void watch_audit_wait(struct model_world *w, const struct recoup_event *event);

// --- kept_work.c ---------------------------------------------------------------------------------

// R17, for a master or a probe that has just replayed the log.
void watch_check_inputs_kept(struct model_world *w, const struct recoup_job *successor);
// R17 and L7, after each step of an audited master.
void watch_kept_work_step(struct model_world *w, const struct recoup_update *update,
                          const struct recoup_stats *stats);
// S18, after a probe: recoup_uncovered_finishes() is not too low, nor with `is_exact` too high.
void watch_check_uncovered(struct model_world *w, bool is_exact);
// Whether a successor restarts a whole stage because of its own coordinator, if the log covers the
// finishes up to `point`.
bool watch_stage_restarts(const struct model_world *w, uint32_t stage, int64_t point);
// W10: the partitions that a durable recovery point `point` makes unnecessary are released.
void watch_check_released(struct model_world *w, uint32_t point);
// L7 and W10, when the promised time has passed after the run.
void watch_check_caught_up(struct model_world *w, bool is_logging);

// --- restored.c ----------------------------------------------------------------------------------

// R14, for subtasks that are marked as finished or adopted.
void watch_check_restored_subtasks(struct model_world *w, const struct recoup_range *range);
// R5, for a finished attempt that the recovery resets because nobody has reported its partition.
void watch_check_waited(struct model_world *w, uint32_t attempt);

#endif
