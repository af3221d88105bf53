// SPDX-License-Identifier: GPL-3.0-or-later
//
// Operator coordinators: the enumerator of a source, which hands splits to its readers and takes
// them back (splits.c), and plain coordinators that have state only (coordinator.c). Snapshots hold
// what was handed out; a restored one continues from there.
#ifndef RECOUP_MODELS_COORDINATOR_H
#define RECOUP_MODELS_COORDINATOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "models/bitset.h"
#include "sim/arena.h"

struct model_attempt;
struct model_world;

#define MODEL_SNAPSHOTS_MAX                                                                        \
    4096u // snapshots under way at one time: more than stages is never asked for

struct model_coordinator_state {
    uint32_t stage;
    uint32_t splits;          // 0: a coordinator with state only
    uint64_t snapshot_bytes;  // nominal size of a snapshot
    struct model_bitset pool; // splits that nobody has
    uint32_t *owner;          // per split: index of the subtask that has it, MODEL_NONE
    uint32_t *pulled_by;      // per split: 1 + the last subtask that pulled it; 0: none
    uint32_t *handed;         // scratch of a snapshot: owner, of splits already handed out
};

struct model_split { // given to an attempt; 8 bytes
    uint32_t number;
    uint32_t older; // the one that it was given before, in model_coordinators.given; MODEL_NONE
};

struct model_snapshot { // taken, on its way to the master
    uint8_t *data;      // from w->master.memory; NULL when failed or empty
    size_t size;
    uint64_t unsaid;      // bytes that it has besides in the log, as padding alone
    uint32_t id;          // the library's
    uint32_t coordinator; // or RECOUP_SHUFFLE
    bool used;
    bool failed;
};

struct model_coordinators {
    struct model_coordinator_state *list;
    uint32_t count;
    struct sim_chunks given; // struct model_split: what attempts of sources were ever given
    struct model_snapshot *snapshots; // MODEL_SNAPSHOTS_MAX
    uint32_t snapshots_used;          // slots below this were ever used
};

int coordinators_init(struct model_world *w);
void coordinators_fresh(
    struct model_world *w); // a new master: every coordinator starts with all splits
// TAKE_SNAPSHOT: captures the state now and schedules its delivery; it fails when a split that is
// on its way can never be acknowledged, because its worker died unnoticed (flink-recovery.md 2.5).
void coordinator_snapshot(struct model_world *w, uint32_t snapshot, uint32_t coordinator);
// The state of a coordinator as it is now, all splits counting as handed out that readers were
// given. Its data is the caller's, to be released into w->master.memory.
struct model_snapshot coordinator_state(struct model_world *w, uint32_t coordinator);
struct recoup_event coordinator_snapshot_event(const struct model_snapshot *snapshot);
struct sim_arena_idle coordinators_idle(const struct model_coordinators *all); // room never used
bool coordinators_busy(const struct model_world *w); // a snapshot is on its way to the master
void coordinator_snapshot_deliver(struct model_world *w, uint32_t slot); // event: steps SNAPSHOT
// Bytes that a snapshot's content says it has in the log, where records are padded (padding.c).
uint64_t coordinator_nominal_bytes(const uint8_t *data, size_t size);
void coordinators_master_gone(struct model_world *w); // snapshots under way are dropped
void coordinator_restore(struct model_world *w, uint32_t coordinator, const void *data,
                         size_t size);
static inline bool coordinator_has_splits(const struct model_coordinator_state *c)
{
    return c->splits > 0;
}

// --- splits (splits.c; contract.md "Splits") -----------------------------------------------------

// The attempt, of a stage with a coordinator, runs from now on. True: it reads splits until there
// are none left, and ends then. False: it takes its duration, over which the quota of an assignment
// `fixed` is handed out at an equal pace, the first split at once.
bool splits_attempt_started(struct model_world *w, uint32_t attempt);
// Event: its request for a split reaches the master.
void splits_requested(struct model_world *w, uint32_t attempt);
// How many of the splits last given to a running attempt are only earmarked for it.
uint32_t splits_held_back(struct model_world *w, uint32_t attempt);
// The bytes that an attempt writes, of the output drawn for a subtask with an even share.
uint64_t splits_output_bytes(struct model_world *w, const struct model_attempt *attempt,
                             uint64_t drawn);
// The subtasks first .. first + count - 1 of the stage are reset: their splits go back.
void splits_subtasks_reset(struct model_world *w, uint32_t stage, uint32_t first, uint32_t count);
// The splits that the attempt, of a subtask that was reset, once had: true if all are in the pool,
// or its subtask's again, so that it may have them back.
bool splits_may_retake(struct model_world *w, uint32_t attempt);
// Gives them back to it; its subtask must have none.
void splits_retake(struct model_world *w, uint32_t attempt);
// Whether the attempt's subtask was the last to pull a split that the attempt did not read. If the
// attempt were adopted, no reader might be left to ask for that split.
bool splits_would_strand(struct model_world *w, uint32_t attempt);
// One that an attempt was given: model_attempt.splits is the last, `older` leads to the others.
const struct model_split *splits_at(const struct model_world *w, uint32_t index);

#endif
