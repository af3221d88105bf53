// SPDX-License-Identifier: GPL-3.0-or-later
//
// Readiness: ready subtasks get free slots in the order of stage and index, and master/placement.h
// chooses the slot. Both sets are 64-way bit tries: O(log n) a step.
#ifndef RECOUP_MODELS_SCHEDULE_H
#define RECOUP_MODELS_SCHEDULE_H

#include <stdbool.h>
#include <stdint.h>

#include "models/bitset.h"
#include "models/master/placement.h"

struct model_world;

struct model_schedule {
    struct model_bitset ready;        // gids
    struct model_bitset free_workers; // workers that have a free slot which the master may use
    uint64_t *free_slots;             // words_per_worker words a worker; bit set: free
    uint32_t words_per_worker;
    struct model_slot_pool pool;
    bool has_taken_back; // a finished subtask, since the last schedule_recompute
};

[[nodiscard]] int schedule_init(struct model_world *w);
void schedule_worker_usable(struct model_world *w,
                            uint32_t worker); // all its unoccupied slots may be used
void schedule_worker_gone(struct model_world *w, uint32_t worker); // none may be used
void schedule_slot_free(struct model_world *w, uint32_t worker, uint32_t slot);
// Whether the master may use this slot.
bool schedule_is_slot_free(const struct model_world *w, uint32_t worker, uint32_t slot);
void schedule_clear(struct model_world *w); // a new master knows of nothing
// With hybrid shuffle, Flink 1.20 waits until this JobManager has scheduled each producer. It never
// schedules a recovered one. Counts those among `count` subtasks.
uint32_t schedule_unscheduled_producers(const struct model_world *w, uint32_t gid, uint32_t count);
// Sets the readiness of every subtask from the library's state. `only_canceled` promises that no
// subtask has begun to wait since the last call, which spares most of the work.
void schedule_recompute(struct model_world *w, bool only_canceled);
// One more of the stage is finished, or with it all of them: its consumers may be ready.
void schedule_finished(struct model_world *w, uint32_t index, uint32_t gid, bool complete);
void schedule_deploy(struct model_world *w); // places what can be placed

void schedule_stage_initialized(struct model_world *w,
                                uint32_t stage); // its subtasks may become ready

struct model_attempt;
// Bytes that the attempt produces (law `output` of its stage; drawn once per subtask unless rerun:
// fresh).
uint64_t schedule_output_bytes(struct model_world *w, const struct model_attempt *attempt);
// A held partition of the attempt is gone (released, expired, lost with its worker): consumers that
// start later must look before they read. Called by whoever changes the partition's state away from
// HELD.
void schedule_partition_gone(struct model_world *w, uint32_t attempt);

// --- what consumers read (inputs.c) --------------------------------------------------------------

// True if all that the attempt, which has just started, reads is there. Else it fails: at once if
// the worker that held it is gone, or when it has asked in vain for long enough.
bool inputs_found(struct model_world *w, uint32_t attempt);
// Event: that time is over.
void inputs_given_up(struct model_world *w, uint32_t attempt, uint64_t missing);
// The worker is dead: attempts elsewhere that still read from it fail.
void inputs_worker_died(struct model_world *w, uint32_t worker);
// A running attempt waits until the frozen workers that hold its inputs continue.
void inputs_await_frozen(struct model_world *w, uint32_t attempt);
// Until when a running attempt waits for such workers; now if it does not wait.
int64_t inputs_wait_end_ns(struct model_world *w, uint32_t attempt);
// The same for all attempts that still read, after this worker froze.
void inputs_worker_froze(struct model_world *w, uint32_t worker);
// A frozen worker continues. Its readers fail if it has dropped their inputs.
void inputs_worker_thawed(struct model_world *w);
// The size of an attempt's partition, as schedule_output_bytes gives it.
uint64_t schedule_stored_bytes(struct model_world *w, const struct model_attempt *attempt);

void schedule_attempt_start(struct model_world *w, uint32_t attempt); // event
void schedule_attempt_end(struct model_world *w, uint32_t attempt);   // event

#endif
