// SPDX-License-Identifier: Apache-2.0
//
// When consumed partitions are released (specification 2.9): once every consumer is finished, and,
// by policy, once the recovery point that covers the last consumer's finish is durable.
//
// A finish queues the producers that it may have been the last consumer of, as one range per input
// edge: point-wise its own producers, all-to-all the whole producer stage, once the consumer stage
// is complete. Whether a partition may really go is looked at when its range leaves the queue, so
// that a reset in between needs no search here.
//
// A successor can discard a whole stage despite a recovery point (coverage.h). The inputs of such a
// stage are held back unless they would be discarded with it, and are queued again when a later
// recovery point ends that risk.
#ifndef RECOUP_RECOVERY_RELEASE_H
#define RECOUP_RECOVERY_RELEASE_H

#include "recovery/log/actions.h"
#include "recovery/state.h"

#define RECOUP__RELEASE_MAX 65536u // subtasks looked at in one step; the rest follows in the next
#define RECOUP__POINTS_MAX 64u     // settled recovery points that wait to be durable

struct recoup__release_range {
    uint32_t stage;
    uint32_t first;
    uint32_t count;
    uint32_t take; // may go when this recovery point is durable
};

struct recoup__point {
    uint32_t take;
    uint64_t carrier; // event that carries it
};

struct recoup__releases {
    struct recoup__state *state;
    bool after_point;                    // policy partitions.release-after
    bool recovered_too;                  // policy partitions.release-recovered
    bool keeps_all;                      // see recoup__job_keeps_partitions
    bool may_hold_back;                  // the job has a stage that a successor can discard
    bool must_requeue;                   // partitions that were held back may have become free
    struct recoup__release_range *queue; // ring
    uint32_t capacity;
    uint32_t head;
    uint32_t n;
    uint32_t covered; // every take up to this one is durable
    struct recoup__point points[RECOUP__POINTS_MAX];
    uint32_t n_points;
    uint64_t carrier_min; // no point has an earlier carrier
};

void recoup__releases_init(struct recoup__releases *releases, struct recoup__state *state,
                           bool after_point, bool recovered_too);
void recoup__releases_release(struct recoup__releases *releases);
void recoup__releases_clear(struct recoup__releases *releases);

// Room for what one finish of `stage` may queue.
[[nodiscard]] int recoup__releases_reserve(struct recoup__releases *releases, uint32_t stage);

// Room for `n` ranges more.
[[nodiscard]] int recoup__releases_reserve_more(struct recoup__releases *releases, uint32_t n);

// A finish, covered by recovery point `take`, has been applied to the state. Room must be reserved.
void recoup__releases_finished(struct recoup__releases *releases, uint32_t stage, uint32_t subtask,
                               uint32_t take);

// Finds the stages that a successor would discard. Must precede recoup__releases_covered() in a
// step.
void recoup__releases_prepare(struct recoup__releases *releases);
// Whether the policy permits a release now, if all consumers of the partition have finished.
bool recoup__releases_covered(const struct recoup__releases *releases, uint32_t stage,
                              uint32_t subtask);
// Queues a partition that was reported after its consumers had finished. Room must be reserved.
void recoup__releases_defer(struct recoup__releases *releases, uint32_t stage, uint32_t subtask);

// Recovery is over: every partition that is tracked and not needed may go, where finishes of
// earlier masters count (H34). RECOUP_ENOMEM changes nothing.
[[nodiscard]] int recoup__releases_recovered(struct recoup__releases *releases);

// Recovery point `take` is carried by event `carrier`.
void recoup__releases_point(struct recoup__releases *releases, uint32_t take, uint64_t carrier);
// Every event up to `durable` is durable.
void recoup__releases_durable(struct recoup__releases *releases, uint64_t durable);

// No recovery point will follow, so releases no longer wait for one.
void recoup__releases_stop_waiting(struct recoup__releases *releases);

// True if something may be released now.
bool recoup__releases_ready(const struct recoup__releases *releases);

// Pushes at most one RELEASE action (room must be reserved) with what may go now, bounded by
// RECOUP__RELEASE_MAX. RECOUP_ENOMEM changes nothing.
[[nodiscard]] int recoup__releases_drain_some(struct recoup__releases *releases,
                                              struct recoup__actions *actions);
[[nodiscard]]
static inline int recoup__releases_drain(struct recoup__releases *releases,
                                         struct recoup__actions *actions)
{
    RECOUP_ASSERT(actions != NULL);
    return releases->n == 0 && !releases->must_requeue
               ? 0
               : recoup__releases_drain_some(releases, actions);
}

#endif
