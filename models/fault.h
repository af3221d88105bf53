// SPDX-License-Identifier: GPL-3.0-or-later
//
// Faults: triggers (time, share of the makespan, law, progress, store operation) and targets.
//
// A fault strikes a process that is alive: a master from leadership granted to its death, a worker
// from its start to its death. One that finds its target dead does not fire. Whatever triggers a
// fault, it strikes as an event of class FAULT: one triggered by progress or by a store operation
// (before, mid) as the next event of that instant. Only `after` strikes within IO_DONE.
#ifndef RECOUP_MODELS_FAULT_H
#define RECOUP_MODELS_FAULT_H

#include <stdbool.h>
#include <stdint.h>

#include "models/config.h"
#include "models/result.h"

struct model_world;

struct model_fault_state {
    bool fired;
    bool has_slowed; // a slowdown has met an attempt
    bool spent;    // progress: it has been triggered, whether or not it found its target
    int64_t at_ns; // when it first struck; until then when it first missed
    uint64_t times;
    uint64_t misses;   // how often its moment came while its target was not alive
    uint64_t steps;    // of librecoup, in the activity that it waits for
    uint32_t worker;   // that it first struck; RECOUP_NONE: the master
    uint64_t draws;    // n of the next draw of its law (random target)
    uint64_t rows;     // values of its list that have been scheduled (AT_TIMES, each worker)
    int64_t shift_ns;  // from the times of that list to those of the job
    int64_t rest_ns;   // of the scheduled row, if that began before the job; otherwise 0
    uint64_t targets;  // n of the next draw of a random target
    uint64_t handle;   // pending FAULT event of an `every` fault on a single target
    uint64_t *handles; // per worker, of an `every` fault on each; else NULL
    bool owed;         // asleep, it was triggered by the last event, and has not struck
    uint64_t number;   // that its strike then has in the queue
    int64_t until_ns;  // a storage fault is active before this time
    struct model_storage_hits hits[MODEL_USES];
};

struct model_faults {
    struct model_fault_state *state;      // per fault of the config
    uint64_t op_count[MODEL_STORAGE_OPS]; // store operations issued so far in the run
    bool op_armed[MODEL_STORAGE_OPS];     // some fault waits for an operation of the kind
    bool progress_armed;                  // some fault waits for progress
    bool steps_armed;                     // some fault waits for an activity of librecoup
    // The run without faults goes through the same steps, with faults that sleep: they are armed,
    // draw, and take their numbers, but never strike. So both runs are one up to the first fault,
    // and the run with faults can go on from there (models/prefix.h).
    bool asleep;
    bool waking;            // their events are scheduled now, under the numbers taken then
    bool is_triggered;      // an event has triggered a sleeping fault
    uint64_t number;        // waking: of the next event
    uint64_t first_number;  // taken when the run was set up
    uint64_t master_number; // taken when its first master became alive
    int64_t start_ns, weight_nano; // of the job in its history, as in struct model_start
};

// Wakes the faults of a run without faults that is gone on with as one with faults: the world's
// options and config are those of the latter. Nothing has struck yet. 0, SIM_ENOMEM, or SIM_ELIMIT
// when a fault should have struck before now.
[[nodiscard]] int faults_wake(struct model_world *w);

// The same world, still asleep, is that of another run now, whose faults strike at other times; the
// first of them is looked for. Returns as faults_wake.
[[nodiscard]] int faults_plan(struct model_world *w);

// Schedules faults by time and by law. 0, SIM_ENOMEM, or SIM_EINVAL for a fault that the loader
// should have refused (a share of an unknown makespan, a missing TaskManager).
[[nodiscard]] int faults_init(struct model_world *w);

void faults_event(struct model_world *w, uint32_t fault, uint64_t arg); // MODEL_EVENT_FAULT
// The entity of MODEL_EVENT_GRACE_END.
enum {
    MODEL_GRACE_SHUTDOWN, // the master is shutting down
    MODEL_GRACE_IGNORED,  // the master ignored SIGTERM and still leads
    MODEL_GRACE_STORE     // the master is shutting down, and waits for its job event store
};
// MODEL_EVENT_GRACE_END: ends the master that got SIGTERM, if it is still there.
void faults_grace_end(struct model_world *w, uint32_t entity, uint64_t incarnation);

// The process is alive (again): arms `every` faults on it, with a fresh draw. A master is alive
// from leadership granted. Dead: disarms them.
void faults_master_alive(struct model_world *w);
void faults_worker_alive(struct model_world *w, uint32_t worker);
void faults_master_dead(struct model_world *w);
void faults_worker_dead(struct model_world *w, uint32_t worker);

// The master's count of finished subtasks of `stage` is now `finished` (called after a finish is
// stepped, while progress_armed).
void faults_progress(struct model_world *w, uint32_t stage, uint32_t finished,
                     uint32_t parallelism);

// The leading master has stepped librecoup (called while steps_armed).
void faults_library_step(struct model_world *w);

// A store operation is about to be issued: counts it, and says what its faults do to it. Those that
// strike before or in its midst strike as the next event of this instant, after everything that the
// present event causes.
struct model_op_fault {
    uint64_t nth; // of its kind in the run, from 1
    int error;    // RECOUP_E... code that it is to report, without any effect; 0: none
};
struct model_op_fault faults_store_op(struct model_world *w, enum model_storage_op op);
// The operation took effect: faults of moment after strike now, before its client learns of it.
void faults_store_op_done(struct model_world *w, enum model_storage_op op, uint64_t nth);

// Fills result->fired, one entry a fault of the config, in their order.
void faults_finish(struct model_world *w, struct model_result *result);

// Event: a frozen worker goes on.
void faults_thaw(struct model_world *w, uint32_t entity, uint64_t life);

#endif
