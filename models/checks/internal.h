// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the invariants_*.c files share: the shadow state, kept from the hooks alone.
#ifndef RECOUP_MODELS_CHECKS_INTERNAL_H
#define RECOUP_MODELS_CHECKS_INTERNAL_H

#include "models/checks/evidence.h"
#include "models/checks/reference.h"
#include "models/checks/watch.h"
#include "models/world.h"

// Marks in `held`: the attempt was held as finished, and is not now.
#define INVARIANT_TAKEN ((uint32_t)1 << 31)

// What the hooks have told of an attempt (model_attempt.checks).
#define INVARIANT_FINISHED 1u // its finish was accepted once
#define INVARIANT_RELEASED 2u // a master ordered its partition to be released
#define INVARIANT_LATE 4u     // only a master that had lost its leadership saw its finish
#define INVARIANT_UNKNOWN 8u  // a successor released it, and a deposed master may log it later

enum invariant_how {       // an attempt was taken back
    INVARIANT_FORGOTTEN,   // by a replay: trimmed, not recorded, unreadable
    INVARIANT_IN_RECOVERY, // by a reset before RECOVERED
    INVARIANT_RUNNING,     // by a reset of a running master
    INVARIANT_UNPROTECTED, // the same, while recording was off
};

struct invariant_shadow { // of an attempt whose finish or output has a history
    uint32_t taking;      // 1 + index of its last taking back, 0: none or held again
    uint32_t reported;    // incarnation to which a worker last reported its partition in time
    uint32_t tracked;     // last incarnation that took its partition over from a report
    uint32_t adopted;       // incarnation that holds it as finished again, 0: none
    uint32_t adopted_event; // the event of that in its log, 0: not recorded
    uint32_t zombie_reset;  // last incarnation that reset it while cut off, 0: none
    uint32_t announced;     // audit: the master that has a report of it and has not lost its worker
    uint32_t lost_by;       // the master that was told of its loss after its last report, 0: none
    bool is_tracked_late;   // by a master that was running already
    bool is_optional;       // when it was reported, its consumers counted as finished (H33)
};

struct invariant_taking {
    uint32_t attempt;
    uint32_t incarnation; // whose decision it was
    uint32_t event;       // last event that this incarnation had accepted by then
    uint32_t how;         // enum invariant_how
    uint32_t rerun_event; // its last event when it ran the subtask again, 0: it has not
    struct invariant_blame blame; // of a forgotten one: what destroyed or hid its record
};

struct invariant_incarnation {
    uint64_t accepted; // last event number given
    uint64_t acked;    // last event reported durable
    uint64_t sealed;   // last of them that carries a recovery point
    uint64_t lost_at;  // last event accepted when recording stopped
    bool lost;         // recording is off
    enum model_root_cause lost_root; // and why
    struct invariant_blame lost_blame; // the known issue that stopped it
    uint64_t unflushed_event; // last one of an append that bypassed the buffer, until a flush; or 0
    int64_t stopped_ns;       // when it died, or froze for the last time
    bool has_io_error;
    bool has_failed_snapshot;
    bool replaced;     // a checkpoint took the place of events that were lost
    uint64_t fence; // last event of it that its first successor read
    bool fenced;    // a successor has read its log, and recovered
    bool replayed;
    bool recovered;
    bool failed;
    bool told; // that records of the log are lost
    bool wipes;           // it has begun to remove the log that it could not read
    bool wipes_sound_log; // and no known issue had damaged or hidden a file by then
    bool must_list;        // a write has failed, and it has not looked for a successor since
    uint64_t newest_index; // 1 + the index of the last file that it began to create
    uint64_t listed_index; // the same at its last listing after the opening; 0: none
    bool has_snapshot;
    int64_t snapshot_ns; // time of its last snapshot
};

struct invariant_worker {
    uint32_t lost_by;            // the master that lost it after its last report, 0: none
    uint32_t heard_by;           // the last master that got its report or lost it
    uint32_t excused_by;         // audit: the last master that knew not to wait for it
    uint32_t report_lost_to;     // the last master that missed a report, 0: none
    const char *report_lost_by;  // the known issue that lost it
    uint32_t asked_registration; // the registration in which it owes a report, 0: none
};

struct invariant_stage_start { // the last record of it; zeroed: there is none
    uint32_t incarnation;
    uint64_t event; // 0: recording was off
    int64_t at_ns;
};

struct invariant_omission { // what the last recovery should have done next, and did not
    struct invariant_blame blame;
    struct model_diagnosis diagnosis;
    uint32_t stage; // that it did not initialize, or MODEL_NONE
};

struct model_invariant_private {
    uint32_t *held;            // by gid: attempt held; TAKEN: the last one; MODEL_NONE
    struct sim_chunks lineages; // by attempt: a digest of those whose output it consumed (T10)
    struct sim_chunks shadows;  // by attempt, up to the last that has a history
    struct sim_chunks takings;
    struct sim_chunks incarnations;
    uint64_t takings_first; // of the present incarnation's recovery
    uint32_t *slots;        // by slot: the last attempt to start there, until it is seen ended
    struct invariant_worker *workers;
    struct invariant_stage_start *stage_starts;
    struct sim_chunks files;        // struct invariant_file, by number
    bool has_two_writers;           // a deposed master without fencing wrote after its successor
    bool has_lost_power;            // and that damaged or removed a file
    bool has_lost_abandoned_file;   // in a power loss; its writer had seen an I/O error
    bool has_skipped_name;          // without exclusive creation, a failed one is not used again
    struct invariant_taint *taints; // by gid, then by stage; NULL before the first
    struct invariant_omission omission;
    int64_t recovered_ns;   // when the last master began to schedule
    int64_t finished_ns;    // when a finish last completed a stage
    uint32_t *parallelism;  // by stage: with which attempts of it last started
    uint32_t *cursor;       // by edge: the producer that is looked at next
    uint32_t *limits;       // by stage, scratch
    uint32_t *limits_log;
    uint64_t late_report_event; // the last event in which a worker reported after the wait
    uint32_t late_reporter;     // that worker
    bool adopting;              // the update at hand adopts: its hook looks at what it tracks

    char file[MODEL_FILE_NAME_MAX]; // that the present incarnation writes
    bool file_open;
    bool file_failed; // its creation or close: its name may be used again
    bool begins_new_log; // a master has deleted a log to which it may have written
    uint32_t file_incarnation;
    uint64_t file_epoch, file_index; // of the last file created by it
    uint64_t appended;               // bytes of APPEND operations issued

    int64_t idle_since_ns;   // the store has had no operation since then, -1: it has one

    int64_t instant_ns; // busy loop
    uint64_t instant_event;
    bool instant_reported;

    struct invariant_watch watch;
};

static inline const struct invariant_shadow *invariant_shadow_of(const struct model_world *w,
                                                                 uint32_t attempt)
{
    static const struct invariant_shadow none = {0};
    const struct sim_chunks *shadows = &w->invariants.own->shadows;

    SIM_DEBUG_ASSERT(attempt < w->n_attempts);
    return attempt < sim_chunks_count(shadows) ? sim_chunks_at(shadows, attempt) : &none;
}

static inline struct invariant_incarnation *invariant_incarnation_of(struct model_world *w,
                                                                     uint32_t incarnation)
{
    SIM_DEBUG_ASSERT(incarnation < sim_chunks_count(&w->invariants.own->incarnations));
    return sim_chunks_at(&w->invariants.own->incarnations, incarnation);
}

// A digest of the attempts whose output the attempt consumed (T10).
static inline uint64_t *invariant_lineage(const struct model_world *w, uint32_t attempt)
{
    return sim_chunks_at(&w->invariants.own->lineages, attempt);
}

// The attempt that is held as finished, MODEL_NONE: none.
static inline uint32_t invariant_held(const struct model_world *w, uint32_t gid)
{
    uint32_t held = w->invariants.own->held[gid];

    SIM_DEBUG_ASSERT(gid < w->n_subtasks);
    return (held & INVARIANT_TAKEN) != 0 ? MODEL_NONE : held;
}

// invariants.c
void invariants_check_instant(struct model_world *w); // L5
bool invariants_reserve_more(struct model_world *w);
// The shadow to be changed; NULL: no memory, and w->error says so.
struct invariant_shadow *invariant_shadow_change(struct model_world *w, uint32_t attempt);
// Lineages for all attempts; false: no memory.
static inline bool invariants_reserve(struct model_world *w)
{
    const struct model_invariant_private *own = w->invariants.own;

    SIM_DEBUG_ASSERT(w->invariants.on);
    return sim_chunks_count(&own->lineages) >= w->n_attempts &&
                   sim_chunks_count(&own->incarnations) > w->master.incarnation
               ? w->error == 0
               : invariants_reserve_more(w);
}
void invariants_report_blamed(struct model_world *w, const char *invariant,
                              struct invariant_blame blame, const char *format, ...)
    __attribute__((format(printf, 4, 5), cold));
uint32_t invariant_index(const struct model_world *w, uint32_t gid); // within its stage
const char *invariant_stage_name(const struct model_world *w, uint32_t gid);
void invariant_hold(struct model_world *w, uint32_t attempt);
// Returns the record of it; NULL when out of memory.
struct invariant_taking *invariant_take(struct model_world *w, uint32_t attempt,
                                        enum invariant_how how);

// invariants_lineage.c
uint64_t invariant_mix(uint32_t gid, uint32_t attempt);
uint64_t invariant_inputs_lineage_anew(struct model_world *w, uint32_t index, uint32_t gid);
// That of the inputs that the subtask has now. Subtasks that read all of other stages share it.
static inline uint64_t invariant_inputs_lineage(struct model_world *w, uint32_t index, uint32_t gid)
{
    const struct model_world_stage *stage = &w->stages[index];

    SIM_DEBUG_ASSERT(gid >= stage->gid_first);
    return stage->lineage_known ? stage->lineage : invariant_inputs_lineage_anew(w, index, gid);
}
// The attempts held of a stage have changed: adds to their digest, which goes into the lineages of
// those who read them.
void invariant_add_to_sum(struct model_world *w, uint32_t stage, uint64_t difference);
void invariants_check_lineage(struct model_world *w); // T10, at the end of a finished job
void invariants_check_inputs(struct model_world *w, uint32_t attempt);

// invariants_workers.c
struct invariant_consumed { // looked up once for neighbours in a list
    uint32_t stage; // MODEL_NONE: none yet
    bool wholly;    // all who read the stage are finished
};
void invariants_check_release(struct model_world *w, const struct recoup_partition *partition,
                              struct invariant_consumed *known);
void invariants_check_missing(struct model_world *w, const struct recoup_range *range);
void invariants_check_retention(struct model_world *w); // W1
// Whether the attempt's partition is on a worker that is registered with the present master.
bool invariant_is_on_worker(const struct model_world *w, uint32_t attempt);

// fencing.c
// Whether the action removes the empty claim of a master that has not taken over the log.
bool invariant_withdraws_claim(const struct model_world *w, const struct recoup_action *action,
                               uint32_t incarnation, const struct recoup_job *job);
// R10, before an operation of the master of `incarnation`, deposed or not.
void invariants_check_fencing(struct model_world *w, const struct recoup_action *action,
                              uint32_t incarnation, const struct recoup_job *job);

// shutdown.c
// L6 and S14. Changes the storage, so it must be the last check.
void invariants_check_shutdown(struct model_world *w);

// leaks.c
void invariants_check_leaks(struct model_world *w); // W4

// hangs.c
void invariants_note_omission(struct model_world *w); // at RECOVERED
void invariants_check_hang(struct model_world *w);    // L1, L4; sets the run's diagnosis

// snapshots.c
// N1, after the step that reported a finish of `stage`.
void invariants_check_snapshot(struct model_world *w, uint32_t stage,
                               const struct recoup_update *update);

// The first known issue with this root cause, which must have one.
const char *invariants_hazard_of_root(enum model_root_cause root);

// invariants_store.c
void invariants_check_store(struct model_world *w); // S16, at the end
// The known issue for which the present JobManager's recovery has failed.
const char *invariant_failed_recovery_hazard(const struct model_world *w);

#endif
