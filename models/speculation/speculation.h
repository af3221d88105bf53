// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's speculative execution. The detector finds slow attempts (detector.c), their nodes are
// blocked (blocks.c), and their subtasks get copies (copies.c). The first attempt to finish wins,
// and only that one reaches librecoup.
//
// An attempt is *live* while its master waits for it. One live attempt of a subtask is its
// `attempt`, and owns its splits. The others are its *copies*, whichever was deployed first.
// If the last one fails while a copy waits for a slot, that copy is its *heir*. The subtask is then
// READY, but is deployed with the other copies of its check, and not from the ready set.
//
// Nothing here may be called unless config->speculation.enabled.
#ifndef RECOUP_MODELS_SPECULATION_H
#define RECOUP_MODELS_SPECULATION_H

#include <stdbool.h>
#include <stdint.h>

#include "models/bitset.h"
#include "models/result.h"
#include "sim/arena.h"

struct model_config;
struct model_world;

struct model_contender { // one for each attempt, at the same index
    int64_t deployed_ns;
    int64_t weight; // stands for its input bytes: its score is its time divided by this
    int64_t score;  // once it has finished
    uint32_t next;  // the next live attempt of its subtask, or MODEL_NONE
    uint32_t splits_read; // of those that its subtask has pulled
    uint64_t held_inputs; // that it keeps from being released after it has won (shuffle.h)
    bool is_live;
    bool is_copy;
    bool is_speculative; // it was deployed as a copy
    bool is_suspect;     // it is in the list of suspects
    bool is_slow;        // a check has found it slow, so it keeps its node blocked
    bool has_all_splits; // the enumerator has told it that none is left
};

struct model_stage_watch {
    // The lowest scores, as a max-heap whose top is the median that sets the baseline.
    int64_t *scores;
    uint32_t n_scores;
    uint32_t finished;
    bool is_checked; // enough subtasks have finished
    bool is_stale;   // the next check must derive all this from the subtasks again
    int64_t baseline;
    int64_t floor; // at most the baseline; attempts become suspects when their score reaches it
};

struct model_node_block {
    bool is_blocked;
    uint32_t n_slow;  // live attempts that renew the block with each check
    int64_t until_ns; // once there are none
};

struct model_copy_request { // of a subtask that is `wanted`
    int64_t at_ns;          // the check that has made it
    uint32_t count;
    uint32_t predecessor; // of an heir: the failed attempt, which still has the subtask's splits
};

struct model_speculation_state {
    struct sim_chunks contenders;
    struct sim_chunks suspects; // uint32_t: attempts that the checks look at
    struct model_stage_watch *stages;
    struct model_node_block *nodes;
    struct model_bitset wanted; // gids whose copy waits for a slot
    struct model_copy_request *requests; // by gid
    int64_t origin_ns;          // the checks follow it by multiples of their interval
    int64_t checked_ns;         // the last check that was simulated
    int64_t due_ns;             // the next one; INT64_MAX: nothing can change
    int64_t blocked_ns;         // when a node was last blocked
    bool has_lost_timer;        // this master never ends a block
    bool awaits_slots;          // and has blocked all nodes, so its slot requests will time out
};

// --- the detector (detector.c) -------------------------------------------------------------------

// Returns 0 or SIM_ENOMEM.
[[nodiscard]] int speculation_init(struct model_world *w);
// What speculation knows of an attempt.
struct model_contender *speculation_contender(const struct model_world *w, uint32_t attempt);
// Whether the job's first master can lose the timer that ends blocks. That is like a fault, so a
// run `without_faults` keeps the timer. Unlike the other functions, this needs no speculation.
bool speculation_endangers_start(const struct model_config *config);
// A master begins to schedule.
void speculation_begin(struct model_world *w);
// The attempt has just been deployed, and is live.
void speculation_deployed(struct model_world *w, uint32_t attempt);
// The master has accepted the attempt's finish.
void speculation_finished(struct model_world *w, uint32_t attempt);
// The stage was initialized, or its finished subtasks have changed in another way.
void speculation_stage_changed(struct model_world *w, uint32_t stage);
// The next check looks at a live attempt. This is also an event, when the attempt may be slow.
void speculation_suspect(struct model_world *w, uint32_t attempt);
// The attempt is no longer live.
void speculation_forget(struct model_world *w, uint32_t attempt);
// Event: a check of the master with this incarnation.
void speculation_check(struct model_world *w, uint64_t incarnation);
// The first check at or after a time.
int64_t speculation_tick_ns(const struct model_world *w, int64_t at_ns);

// --- blocked nodes (blocks.c) --------------------------------------------------------------------

// An attempt on this worker is slow from now on, or is no longer.
void blocks_hold(struct model_world *w, uint32_t worker);
void blocks_release(struct model_world *w, uint32_t worker);
// Event: the block of a node may have expired.
void blocks_expire(struct model_world *w, uint32_t node, uint64_t incarnation);
// Whether the master refuses the worker's slots.
bool blocks_has_worker(const struct model_world *w, uint32_t worker);
// A master has ended, and its blocks with it.
void blocks_clear(struct model_world *w);
// Whether subtasks are ready, and every node is blocked for good.
bool blocks_stall_job(const struct model_world *w);
// Starts the timeout of the slot requests if the job is stalled in that way, and cannot restart.
void blocks_await_slots(struct model_world *w);
// Event: that timeout has passed for the master with this incarnation.
void blocks_fail_job(struct model_world *w, uint64_t incarnation);

// --- copies (copies.c) ---------------------------------------------------------------------------

// A check requests copies for the subtask, unless it has enough or its sink forbids that.
void copies_want(struct model_world *w, uint32_t gid);
// Finds the earliest check whose copies wait for slots, and returns their number.
uint64_t copies_find_batch(const struct model_world *w, int64_t *at_ns);
// Answers a request with a deployed attempt, which becomes a copy or the heir.
void copies_add(struct model_world *w, uint32_t attempt);
// Whether the attempt is a live copy. Unlike the other functions, this needs no speculation.
bool copies_is_live(const struct model_world *w, uint32_t attempt);
// Exchanges the roles of a live copy and its subtask's attempt.
void copies_promote(struct model_world *w, uint32_t attempt);
// The live attempt has finished first. The others are cancelled. Returns whether any was deployed.
bool copies_decide(struct model_world *w, uint32_t winner);
// The active subtask is given up. Its copies are cancelled and lost for `cause`.
void copies_cancel(struct model_world *w, uint32_t gid, enum model_cause cause);
// Removes a failed attempt if its subtask has another or an heir, and returns whether it did.
bool copies_survive(struct model_world *w, uint32_t attempt);
// Whether some heir waits for its slot.
bool copies_have_heir(const struct model_world *w);
// Removes one copy of the subtask and returns it, or MODEL_NONE if it has none.
uint32_t copies_take(struct model_world *w, uint32_t gid);

#endif
