// SPDX-License-Identifier: GPL-3.0-or-later
//
// Follows each snapshot from its request to the coordinator that is restored from it (N2, N3, N5).
// The independent reader skips the content of snapshots, so S3 cannot see a wrong one.
#include "models/checks/internal.h"
#include "sim/banned.h"

// The header that identifies a simulated snapshot. Only zeros follow it.
#define HEADER_BYTES 24u

// Never 0.
static uint64_t digest_of(const void *data, size_t size)
{
    const uint8_t *bytes = data;
    uint64_t digest = size;

    for (size_t i = 0; i < size && i < HEADER_BYTES; i++) {
        digest = (digest ^ bytes[i]) * UINT64_C(0x100000001b3); // FNV-1a
    }
    return digest != 0 ? digest : 1;
}

void watch_snapshot_requested(struct model_world *w, const struct recoup_event *event,
                              const struct recoup_update *update,
                              const struct recoup_action *action)
{
    if (action->take_snapshot.coordinator == RECOUP_SHUFFLE) {
        return; // its snapshot has no content
    }
    struct watch_snapshot *snapshot = sim_chunks_push(&w->invariants.own->watch.restores.snapshots);
    if (snapshot == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    uint32_t attempt = event->type == RECOUP_EVENT_SUBTASK_FINISHED
                           ? (uint32_t)event->subtask_finished.attempt
                           : MODEL_NONE;
    *snapshot = (struct watch_snapshot){.incarnation = w->master.incarnation,
                                        .id = action->take_snapshot.snapshot,
                                        .coordinator = action->take_snapshot.coordinator,
                                        .attempt = attempt,
                                        .event = (uint32_t)update->event};
}

// The request that a SNAPSHOT event answers, or NULL. Requests are ordered by master and id.
static struct watch_snapshot *request_of(struct model_world *w, const struct recoup_event *event)
{
    struct sim_chunks *snapshots = &w->invariants.own->watch.restores.snapshots;
    uint64_t low = 0;

    for (uint64_t high = sim_chunks_count(snapshots); low < high;) {
        uint64_t middle = low + (high - low) / 2;
        const struct watch_snapshot *at = sim_chunks_at(snapshots, middle);

        if (at->incarnation < w->master.incarnation || at->id < event->snapshot.snapshot) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    for (; low < sim_chunks_count(snapshots); low++) {
        struct watch_snapshot *at = sim_chunks_at(snapshots, low);

        if (at->id != event->snapshot.snapshot || at->coordinator == event->snapshot.coordinator) {
            return at->id == event->snapshot.snapshot ? at : NULL;
        }
    }
    return NULL;
}

void watch_snapshot_delivered(struct model_world *w, const struct recoup_event *event)
{
    struct watch_snapshot *snapshot =
        event->snapshot.coordinator != RECOUP_SHUFFLE ? request_of(w, event) : NULL;

    if (snapshot != NULL && event->snapshot.failed) {
        w->invariants.own->watch.restores.failed_event = snapshot->event;
    } else if (snapshot != NULL) {
        snapshot->digest = digest_of(event->snapshot.data, event->snapshot.size);
    }
}

void watch_snapshot_restored(struct model_world *w, const struct recoup_action *action)
{
    uint32_t coordinator = action->restore_coordinator.coordinator;

    if (coordinator != RECOUP_SHUFFLE) {
        SIM_ASSERT(coordinator < w->coordinators.count);
        w->invariants.own->watch.restores.restored[coordinator] =
            digest_of(action->restore_coordinator.data, action->restore_coordinator.size);
    }
}

struct watch_origin watch_snapshot_origin(struct model_world *w, const struct recoup_action *action)
{
    const struct sim_chunks *snapshots = &w->invariants.own->watch.restores.snapshots;
    uint64_t digest = digest_of(action->restore_coordinator.data, action->restore_coordinator.size);
    struct watch_origin origin = {0};

    for (uint64_t i = sim_chunks_count(snapshots); i-- > 0;) {
        const struct watch_snapshot *snapshot = sim_chunks_at(snapshots, i);

        if (snapshot->coordinator == action->restore_coordinator.coordinator &&
            snapshot->digest == digest) {
            origin.first = snapshot->incarnation == w->master.incarnation ? snapshot->id : 0;
            origin.last = origin.first > origin.last ? origin.first : origin.last;
        }
    }
    // A short snapshot has no time in it, so it may also be one that a deposed master took.
    origin.first = action->restore_coordinator.size < HEADER_BYTES ? 0 : origin.first;
    return origin;
}

// --- N5 ------------------------------------------------------------------------------------------

void watch_check_failed_snapshot(struct model_world *w)
{
    uint32_t *failed_event = &w->invariants.own->watch.restores.failed_event;
    struct recoup_stats stats;

    recoup_stats(w->master.job, &stats);
    if (stats.recovery_point_event == *failed_event) {
        invariants_report(
            w, "N5", NULL,
            "JobManager %u makes event %u a recovery point although its snapshot failed",
            w->master.incarnation, *failed_event);
    }
    if (stats.recovery_point_event >= *failed_event) {
        *failed_event = 0;
    }
}

// --- N2 ------------------------------------------------------------------------------------------

// A checkpoint keeps a snapshot, but omits its finish if an earlier master has reset that subtask.
static bool has_its_event(const struct model_world *w, const struct watch_snapshot *snapshot)
{
    const struct model_invariant_private *own = w->invariants.own;
    const struct invariant_shadow *shadow = invariant_shadow_of(w, snapshot->attempt);

    // An adopted attempt had been reset before.
    return reference_readable(w, snapshot->attempt) || shadow->adopted != 0 ||
           (shadow->taking != 0 && shadow->taking <= own->takings_first);
}

static void check_restored(struct model_world *w, uint32_t coordinator, uint64_t digest)
{
    const struct sim_chunks *snapshots = &w->invariants.own->watch.restores.snapshots;
    bool is_known = false;

    for (uint64_t i = sim_chunks_count(snapshots); i-- > 0;) {
        const struct watch_snapshot *snapshot = sim_chunks_at(snapshots, i);

        if (snapshot->coordinator == coordinator && snapshot->digest == digest) {
            if (snapshot->attempt == MODEL_NONE || has_its_event(w, snapshot)) {
                return;
            }
            is_known = true;
        }
    }
    // The snapshots and resets of a deposed master are not watched.
    if (w->zombies.newest == 0) {
        invariants_report(
            w, "N2", NULL, "JobManager %u restores the coordinator of %s from a snapshot %s",
            w->master.incarnation, w->config->stages[w->coordinators.list[coordinator].stage].name,
            is_known ? "whose event is not in the log" : "that it never delivered");
    }
}

void watch_check_restored_snapshots(struct model_world *w)
{
    const uint64_t *restored = w->invariants.own->watch.restores.restored;

    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        if (restored[i] != 0) {
            check_restored(w, i, restored[i]);
        }
    }
}

// --- N3 ------------------------------------------------------------------------------------------

// A digest of a set of splits that does not depend on its division into ranges. `position` is the
// last range of an attempt if `is_read`, and otherwise the last one that a subtask holds.
static uint64_t splits_digest(const struct model_coordinator_state *c, uint32_t position,
                              bool is_read)
{
    uint64_t digest = 0;

    while (position != MODEL_NONE) {
        const struct model_assignment_change *range = enumerator_change(c, position);

        digest += invariant_mix(range->first + range->count, 0) - invariant_mix(range->first, 0);
        position = is_read ? range->older_read : range->older_held;
    }
    return digest;
}

// All events together say that a finished subtask has the splits that it read, and others have
// none.
static void check_enumerator(struct model_world *w, const struct model_coordinator_state *c)
{
    const struct model_world_stage *stage = &w->stages[c->stage];

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        uint32_t attempt = invariant_held(w, stage->gid_first + i);
        uint32_t read = attempt != MODEL_NONE ? world_attempt(w, attempt)->splits : MODEL_NONE;

        if (splits_digest(c, c->held[i], false) == splits_digest(c, read, true)) {
            continue;
        }
        // A known issue that has restored the wrong subtasks is already reported.
        if (invariant_stage_taint(w, c->stage).blame.hazard != NULL) {
            return;
        }
        // The snapshot that covers a restored finish precedes it in its master's log.
        const struct model_attempt *a = attempt != MODEL_NONE ? world_attempt(w, attempt) : NULL;
        struct invariant_blame blame = a != NULL && a->event != 0
                                           ? invariant_records_blame(w, a->incarnation, 1, a->event)
                                           : (struct invariant_blame){0};

        invariant_taint(w, stage->gid_first + i, blame);
        invariants_report_blamed(w, "N3", blame, "JobManager %u: the restored enumerator %s %s[%u]",
                                 w->master.incarnation,
                                 a != NULL ? "has other splits than those read by"
                                           : "keeps splits for the unfinished subtask",
                                 w->config->stages[c->stage].name, i);
        return;
    }
}

void watch_check_restored_splits(struct model_world *w)
{
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        const struct model_coordinator_state *c = &w->coordinators.list[i];

        if (coordinator_has_splits(c) && w->config->stages[c->stage].coordinator.batch_snapshot) {
            check_enumerator(w, c);
        }
    }
}
