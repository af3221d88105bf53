// SPDX-License-Identifier: GPL-3.0-or-later
//
// Operator coordinators: the enumerator of a source, which assigns splits to its readers (splits.c)
// and remembers who holds them (enumerator.c), and their snapshots (coordinator.c). A plain
// coordinator has only state.
//
// Splits are kept as ranges. Every change of an enumerator is appended to a history that is never
// modified, so a snapshot is a position in that history, however many splits the source has.
#ifndef RECOUP_MODELS_COORDINATOR_H
#define RECOUP_MODELS_COORDINATOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "models/bitset.h"
#include "sim/arena.h"

struct model_attempt;
struct model_world;

struct model_coordinator_state {
    uint32_t stage;
    uint32_t splits;           // 0: a coordinator with state only
    uint64_t snapshot_bytes;   // nominal size of a snapshot
    struct model_bitset pool;  // splits that no subtask holds
    struct sim_chunks history; // struct model_assignment_change
    uint32_t history_start;    // the changes from here on lead from a full pool to its state
    uint32_t *held;            // per subtask: the last change that assigned it splits, MODEL_NONE
    uint32_t holders;          // subtasks that hold splits
    int64_t mean_ns;           // of the stage's duration; -1: its variance is infinite
    struct model_pooled_work *pooled; // per subtask, from the first rerun on (pooling.c)
    // Built only when a late result is offered for adoption.
    uint32_t *last_reader; // per split: 1 + the last subtask that pulled it; 0: none
    uint32_t *last_read;   // per subtask: how many splits name it there
    uint32_t changes_seen; // of the history, in these two
};

// A change of an enumerator: a subtask receives a range of splits, or returns all that it holds.
struct model_assignment_change {
    uint32_t first;
    uint32_t count; // 0: the subtask returns its splits
    uint32_t subtask;
    uint32_t attempt;    // that reads the range; MODEL_NONE: it is restored or adopted
    uint32_t older_held; // the range that the subtask had received before, MODEL_NONE
    uint32_t older_read; // the range that its attempt had received before, MODEL_NONE
    uint32_t read;       // splits in this range and those
    // The splits are handed out at an even pace, the first at `from_ns`. Until then they are only
    // reserved, and a snapshot has them in the pool.
    int64_t from_ns;
    int64_t until_ns;
};

struct model_snapshot {     // taken, on its way to the master
    uint64_t bytes;         // that it has in the log
    int64_t at_ns;          // splits that are handed out later are in its pool
    uint32_t history_start; // the enumerator's changes that it holds
    uint32_t history_end;
    uint32_t id;          // the library's
    uint32_t coordinator; // or RECOUP_SHUFFLE
    bool used;
    bool failed;
};

#define COORDINATOR_HEAD_BYTES 24u // of a snapshot's content; only zeros follow

struct model_coordinators {
    struct model_coordinator_state *list;
    uint32_t count;
    int64_t round_trip_ns;       // mean, between the master and a worker
    int64_t worker_died_ns;      // the last time that a worker died; -1: never
    struct sim_chunks snapshots; // struct model_snapshot; emptied when none is on its way
    uint32_t snapshots_pending;
    uint8_t *content; // of the snapshot that is being delivered: its header, then zeros
    size_t content_size;
};

[[nodiscard]] int coordinators_init(struct model_world *w);
void coordinators_fresh(
    struct model_world *w); // a new master: every coordinator starts with all splits
// TAKE_SNAPSHOT: captures the state now and schedules its delivery; it fails when a split that is
// on its way can never be acknowledged, because its worker died unnoticed.
void coordinator_snapshot(struct model_world *w, uint32_t snapshot, uint32_t coordinator);
// The state of a coordinator as it is now, with all reserved splits counting as handed out.
struct model_snapshot coordinator_state(const struct model_world *w, uint32_t coordinator);
// The event that delivers a snapshot. Its data is valid until the next call.
struct recoup_event coordinator_snapshot_event(struct model_world *w,
                                               const struct model_snapshot *snapshot);
// Takes the snapshot in a slot off its way. False: it was dropped, or has been taken before.
bool coordinator_snapshot_take(struct model_world *w, uint32_t slot, struct model_snapshot *taken);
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

// --- who holds which split (enumerator.c) --------------------------------------------------------

// Allocates the enumerator of a source. 0 or SIM_ENOMEM.
[[nodiscard]] int enumerator_init(struct model_world *w, struct model_coordinator_state *c);
// Puts all splits into the pool, and starts a new history.
void enumerator_clear(struct model_world *w, struct model_coordinator_state *c);
// Assigns the range in `change` to its subtask, and fills in `older_held`. Returns its position
// in the history; MODEL_NONE when out of memory.
uint32_t enumerator_assign(struct model_world *w, struct model_coordinator_state *c,
                           struct model_assignment_change change);
// Returns the splits that the subtask holds to the pool.
void enumerator_release(struct model_world *w, struct model_coordinator_state *c, uint32_t subtask);
// Goes back to the state that the changes start .. end - 1 had reached at `at_ns`.
void enumerator_restore(struct model_world *w, struct model_coordinator_state *c, uint32_t start,
                        uint32_t end, int64_t at_ns);

// A change in the history. model_attempt.splits is the last range that an attempt received.
static inline struct model_assignment_change *
enumerator_change(const struct model_coordinator_state *c, uint32_t position)
{
    return sim_chunks_at(&c->history, position);
}

// --- readers (splits.c) --------------------------------------------------------------------------

// Whether the subtasks of the stage read splits until none is left. Otherwise each takes its drawn
// duration, over which a `fixed` share of splits is handed out at an even pace.
bool splits_are_pulled(const struct model_world *w, uint32_t stage);
// The duration of a starting attempt of a source with `pools_reruns` (pooling.c).
int64_t pooling_duration_ns(struct model_world *w, uint32_t attempt);
// An attempt of a stage with a coordinator starts. Its end is planned, unless it pulls.
void splits_attempt_started(struct model_world *w, uint32_t attempt);
// Event: its request for a split reaches the master.
void splits_requested(struct model_world *w, uint32_t attempt);
// Another attempt of the subtask becomes the owner of its splits.
void splits_hand_over(struct model_world *w, uint32_t from, uint32_t to);
// The attempt has finished first, also with the splits that a slower one was still to receive.
void splits_all_read(struct model_world *w, uint32_t attempt);
// The master pauses: readers stall when they have finished their current split.
void splits_master_frozen(struct model_world *w, int64_t lasts_ns);
// The attempt's request has reached the paused master, and waits for the end of the pause.
void splits_request_delayed(struct model_world *w, uint32_t attempt);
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

// How often the finished subtasks of a source have read its splits.
struct model_split_census {
    uint32_t missing;        // splits that none has read
    uint32_t repeated;       // splits that were read more than once
    uint32_t first_missing;  // if there is one
    uint32_t first_repeated; // likewise
    uint32_t repeating;      // subtasks that have read a split after another one
};

// Counts the splits of the attempt that `attempt_of` names for each subtask (MODEL_NONE: none).
struct model_split_census splits_census(struct model_world *w, uint32_t stage,
                                        uint32_t (*attempt_of)(const struct model_world *w,
                                                               uint32_t gid));

#endif
