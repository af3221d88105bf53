// SPDX-License-Identifier: Apache-2.0
//
// For tests and simulations: what a host can see of a job, to check that a rejected event has
// changed none of it. The library itself does not use this file.
#ifndef RECOUP_RECOVERY_VIEW_H
#define RECOUP_RECOVERY_VIEW_H

#include <string.h>

#include "recovery/recoup.h"

struct recoup__view {
    uint8_t hash[16];
    enum recoup_phase phase;
    int64_t deadline_ns;
    struct recoup_stats stats;
};

// Fills `view` before a step.
static inline void recoup__view_take(struct recoup__view *view, const struct recoup_job *job)
{
    recoup_state_hash(job, view->hash);
    view->phase = recoup_phase(job);
    view->deadline_ns = recoup_deadline(job);
    recoup_stats(job, &view->stats);
}

// Compares all counters but those of the replay, which keeps the records that it has applied.
static inline bool recoup__same_stats(const struct recoup_stats *a, const struct recoup_stats *b)
{
    return a->protected_now == b->protected_now &&
           a->protection_since_ns == b->protection_since_ns &&
           a->unprotected_ns == b->unprotected_ns && a->interruptions == b->interruptions &&
           a->events_accepted == b->events_accepted && a->events_durable == b->events_durable &&
           a->events_dropped == b->events_dropped && a->bytes_appended == b->bytes_appended &&
           a->bytes_waiting == b->bytes_waiting && a->appends == b->appends &&
           a->flushes == b->flushes && a->syncs == b->syncs && a->files == b->files &&
           a->snapshots == b->snapshots && a->snapshot_bytes == b->snapshot_bytes &&
           a->recovery_point_event == b->recovery_point_event &&
           a->oldest_not_durable_ns == b->oldest_not_durable_ns &&
           a->finished_recovered == b->finished_recovered;
}

// Names what `event`, which was rejected at `now_ns`, has changed. NULL if it changed nothing.
static inline const char *recoup__view_change(const struct recoup__view *before,
                                              const struct recoup_job *job,
                                              const struct recoup_event *event, int64_t now_ns)
{
    struct recoup__view after;

    recoup__view_take(&after, job);
    if (memcmp(before->hash, after.hash, sizeof after.hash) != 0) {
        return "state";
    }
    // A timer does the work that it has memory for, and must stay due for the rest.
    if (event->type == RECOUP_EVENT_TIMER) {
        return before->deadline_ns <= now_ns && after.deadline_ns > now_ns ? "deadline" : NULL;
    }
    if (before->phase != after.phase) {
        return "phase";
    }
    if (before->deadline_ns != after.deadline_ns) {
        return "deadline";
    }
    return recoup__same_stats(&before->stats, &after.stats) ? NULL : "statistics";
}

#endif
