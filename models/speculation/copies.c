// SPDX-License-Identifier: GPL-3.0-or-later
//
// The concurrent attempts of a subtask, as in Flink's DefaultSpeculativeExecutionHandler.
#include "models/world.h"

#include "sim/banned.h"

void copies_want(struct model_world *w, uint32_t gid)
{
    uint32_t attempt = w->subtasks[gid].attempt;
    uint32_t n = 0;

    SIM_ASSERT(w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE);
    if (w->config->stages[world_attempt(w, attempt)->stage].forbids_copies) {
        return;
    }
    for (; attempt != MODEL_NONE; attempt = speculation_contender(w, attempt)->next) {
        n++;
    }
    if (n < w->config->speculation.attempts_max) {
        struct model_copy_request *request = &w->speculation.requests[gid];

        request->at_ns = bitset_has(&w->speculation.wanted, gid) ? request->at_ns : w->now_ns;
        request->count = w->config->speculation.attempts_max - n;
        bitset_add(&w->speculation.wanted, gid);
    }
}

uint64_t copies_find_batch(const struct model_world *w, int64_t *at_ns)
{
    const struct model_speculation_state *s = &w->speculation;
    uint64_t count = 0;

    SIM_ASSERT(s->wanted.count > 0);
    *at_ns = INT64_MAX;
    for (uint32_t gid = bitset_first(&s->wanted); gid != MODEL_BITSET_END;
         gid = bitset_next(&s->wanted, gid + 1)) {
        if (s->requests[gid].at_ns < *at_ns) {
            *at_ns = s->requests[gid].at_ns;
            count = 0;
        }
        count += s->requests[gid].at_ns == *at_ns ? s->requests[gid].count : 0;
    }
    return count;
}

void copies_add(struct model_world *w, uint32_t attempt)
{
    const uint32_t gid = world_attempt(w, attempt)->gid;
    struct model_copy_request *request = &w->speculation.requests[gid];
    struct model_contender *copy = speculation_contender(w, attempt);

    copy->is_speculative = true;
    if (w->subtasks[gid].attempt == MODEL_NONE) {
        splits_hand_over(w, request->predecessor, attempt);
        world_set_attempt(w, &w->subtasks[gid], attempt);
    } else {
        struct model_contender *first = speculation_contender(w, w->subtasks[gid].attempt);

        SIM_ASSERT(first->is_live && !first->is_copy);
        copy->is_copy = true;
        copy->next = first->next;
        first->next = attempt;
    }
    if (--request->count == 0) {
        bitset_remove(&w->speculation.wanted, gid);
    }
}

bool copies_have_heir(const struct model_world *w)
{
    const struct model_bitset *wanted = &w->speculation.wanted;

    for (uint32_t gid = bitset_first(wanted); gid != MODEL_BITSET_END;
         gid = bitset_next(wanted, gid + 1)) {
        if (w->subtasks[gid].state == MODEL_SUBTASK_READY) {
            return true;
        }
    }
    return false;
}

bool copies_is_live(const struct model_world *w, uint32_t attempt)
{
    const struct model_contender *c =
        w->config->speculation.enabled ? speculation_contender(w, attempt) : NULL;

    return c != NULL && c->is_copy && c->is_live;
}

static void unlink_copy(struct model_world *w, uint32_t attempt)
{
    struct model_contender *copy = speculation_contender(w, attempt);
    struct model_contender *before =
        speculation_contender(w, w->subtasks[world_attempt(w, attempt)->gid].attempt);

    SIM_ASSERT(copy->is_copy && copy->is_live);
    while (before->next != attempt) {
        before = speculation_contender(w, before->next);
    }
    before->next = copy->next;
    copy->next = MODEL_NONE;
}

void copies_promote(struct model_world *w, uint32_t attempt)
{
    struct model_subtask *subtask = &w->subtasks[world_attempt(w, attempt)->gid];
    const uint32_t former = subtask->attempt;

    unlink_copy(w, attempt);
    speculation_contender(w, attempt)->is_copy = false;
    speculation_contender(w, attempt)->next = former;
    speculation_contender(w, former)->is_copy = true;
    splits_hand_over(w, former, attempt);
    world_set_attempt(w, subtask, attempt);
}

uint32_t copies_take(struct model_world *w, uint32_t gid)
{
    const uint32_t copy = speculation_contender(w, w->subtasks[gid].attempt)->next;

    if (copy != MODEL_NONE) {
        unlink_copy(w, copy);
        speculation_forget(w, copy);
    }
    return copy;
}

static void discard_copies(struct model_world *w, uint32_t gid, enum model_cause cause)
{
    bitset_remove(&w->speculation.wanted, gid);
    for (uint32_t copy = copies_take(w, gid); copy != MODEL_NONE; copy = copies_take(w, gid)) {
        // It leaves no partition, even if it ends before the order arrives.
        world_attempt(w, copy)->cut = true;
        worker_discard(w, copy, cause);
    }
}

bool copies_decide(struct model_world *w, uint32_t winner)
{
    if (speculation_contender(w, winner)->is_copy) {
        copies_promote(w, winner);
    }
    const bool has_loser = speculation_contender(w, winner)->next != MODEL_NONE;
    splits_all_read(w, winner);
    discard_copies(w, world_attempt(w, winner)->gid, MODEL_CAUSE_SPECULATION);
    return has_loser;
}

void copies_cancel(struct model_world *w, uint32_t gid, enum model_cause cause)
{
    discard_copies(w, gid, cause);
    speculation_forget(w, w->subtasks[gid].attempt);
}

// Flink does not reset a subtask while one of its executions waits for a slot.
static bool leave_to_heir(struct model_world *w, uint32_t attempt)
{
    const uint32_t gid = world_attempt(w, attempt)->gid;

    if (!bitset_has(&w->speculation.wanted, gid) || !regions_apply(w)) {
        return false;
    }
    speculation_forget(w, attempt);
    worker_vacate(w, attempt);
    w->speculation.requests[gid].predecessor = attempt;
    w->subtasks[gid].state = MODEL_SUBTASK_READY;
    w->subtasks[gid].attempt = MODEL_NONE;
    return true;
}

bool copies_survive(struct model_world *w, uint32_t attempt)
{
    const struct model_subtask *subtask = &w->subtasks[world_attempt(w, attempt)->gid];
    const struct model_contender *failed = speculation_contender(w, attempt);

    if (!failed->is_live) {
        return false;
    }
    if (!failed->is_copy && failed->next == MODEL_NONE) {
        return leave_to_heir(w, attempt);
    }
    if (!failed->is_copy) {
        copies_promote(w, failed->next);
    }
    unlink_copy(w, attempt);
    speculation_forget(w, attempt);
    worker_vacate(w, attempt);
    // The next check replaces it if another attempt is slow.
    for (uint32_t at = subtask->attempt; at != MODEL_NONE;
         at = speculation_contender(w, at)->next) {
        if (speculation_contender(w, at)->is_slow) {
            speculation_suspect(w, at);
        }
    }
    return true;
}
