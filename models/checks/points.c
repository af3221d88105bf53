// SPDX-License-Identifier: GPL-3.0-or-later
//
// Follows each recovery point from its request to the storage, and checks that no partition is
// released before a durable one covers its consumers (W9).
#include <string.h>

#include "models/checks/internal.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

void watch_points_start(struct model_world *w)
{
    struct watch_points *points = &w->invariants.own->watch.points;

    sim_chunks_truncate(&points->list, 0);
    *points = (struct watch_points){.list = points->list,
                                    .components = points->components,
                                    .needed = points->needed,
                                    .stages = points->stages,
                                    .requested_ns = w->now_ns};
    memset(points->components, 0, (w->coordinators.count + 1) * sizeof(*points->components));
    if (points->needed != NULL) {
        memset(points->needed, 0, w->n_subtasks * sizeof(*points->needed));
        memset(points->stages, 0, w->config->n_stages * sizeof(*points->stages));
    }
}

void watch_points_finished(struct model_world *w, struct recoup_range range)
{
    struct watch_points *points = &w->invariants.own->watch.points;

    if (points->needed == NULL) {
        return;
    }
    points->last_needed = points->count + 1;
    points->stages[range.stage].needed = points->count + 1;
    for (uint32_t i = range.first; i < range.first + range.count; i++) {
        points->needed[w->stages[range.stage].gid_first + i] = points->count + 1;
    }
}

void watch_point_requested(struct model_world *w, uint32_t id, uint64_t event, bool is_retry)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    struct watch_points *points = &watch->points;
    uint64_t n = sim_chunks_count(&points->list);
    struct watch_point *point = n > 0 ? sim_chunks_at(&points->list, n - 1) : NULL;

    if (point != NULL && point->id == id) {
        point->missing++;
        point->has_failure &= is_retry;
        return;
    }
    point = sim_chunks_push(&points->list);
    if (point == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    *point = (struct watch_point){.requested_ns = w->now_ns,
                                  .event = event,
                                  .carrier = event,
                                  .first_request = sim_chunks_count(&watch->restores.snapshots),
                                  .id = id,
                                  .missing = 1,
                                  .has_failure = is_retry};
    points->count++;
    points->incomplete_ns = points->incomplete == 0 ? w->now_ns : points->incomplete_ns;
    points->incomplete++;
    points->requested_ns = w->now_ns;
    points->has_missed = points->has_missed || event == 0;
}

void watch_points_timer(struct model_world *w)
{
    struct watch_points *points = &w->invariants.own->watch.points;
    int64_t timeout_ns = w->config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];

    points->timer_ns = w->now_ns;
    if (timeout_ns > 0 && points->incomplete > 0 &&
        w->now_ns - points->incomplete_ns >= timeout_ns) {
        points->has_missed = true;
    }
}

static struct watch_point *find(struct watch_points *points, uint32_t id)
{
    uint64_t low = points->settled;

    SIM_ALWAYS(low < sim_chunks_count(&points->list));
    for (uint64_t high = sim_chunks_count(&points->list) - 1; low < high;) {
        uint64_t middle = low + (high - low) / 2;

        if (((const struct watch_point *)sim_chunks_at(&points->list, middle))->id < id) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return sim_chunks_at(&points->list, low);
}

static void note_answer(struct model_world *w, struct watch_point *point,
                        const struct recoup_event *event)
{
    struct watch_points *points = &w->invariants.own->watch.points;

    points->has_missed |= event->snapshot.failed || recoup__job_overflows(w->master.job) > 0;
    if (event->snapshot.failed || !watch_snapshot_fits(w, event->snapshot.size)) {
        point->has_failure = true;
        point->carrier = 0;
    }
    watch_component_answered(w, event);
    if (point->missing == 0 && !point->has_failure && point->id > points->answered) {
        points->answered = point->id;
        points->answered_ns = w->now_ns;
    }
}

void watch_point_answered(struct model_world *w, const struct recoup_event *event)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    const int64_t *policy = w->config->options.policy;
    int64_t timeout_ns = policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
    struct watch_point *point = find(&watch->points, event->snapshot.snapshot);
    bool closes = w->config->storage.durable_at == RECOUP_DURABLE_AT_CLOSE;

    SIM_ALWAYS(point->id == event->snapshot.snapshot && point->missing > 0);
    point->missing--;
    watch->points.incomplete -= point->missing == 0 ? 1 : 0;
    note_answer(w, point, event);
    if (point->missing > 0 || point->carrier == 0) {
        return;
    }
    if (timeout_ns > 0 && watch->points.timer_ns - point->requested_ns >= timeout_ns) {
        // A late snapshot is a record of its own, whose number the host is not told.
        point->carrier = invariant_incarnation_of(w, w->master.incarnation)->accepted + 1;
    } else if (policy[closes ? RECOUP_POLICY_ROLL : RECOUP_POLICY_SYNC] != 0 &&
               point->carrier > watch->writer.urgent && recoup__job_overflows(w->master.job) == 0) {
        watch->writer.urgent = point->carrier;
        if (point->event > watch->writer.interrupted_event) {
            watch->points.promised = point->id;
            watch->points.promised_event = point->event;
        }
    }
}

static void note_durable(struct model_world *w, const struct watch_point *point, uint32_t number)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    const struct sim_chunks *requests = &watch->restores.snapshots;

    watch->points.durable = number > watch->points.durable ? number : watch->points.durable;
    for (uint64_t i = point->first_request; i < sim_chunks_count(requests); i++) {
        const struct watch_snapshot *request = sim_chunks_at(requests, i);
        uint32_t stage = w->coordinators.list[request->coordinator].stage;

        if (request->id != point->id) {
            return;
        }
        if (number > watch->points.stages[stage].durable) {
            watch->points.stages[stage].durable = number;
        }
    }
}

void watch_points_stored(struct model_world *w)
{
    struct watch_points *points = &w->invariants.own->watch.points;
    uint64_t stored = w->invariants.own->watch.writer.stored;
    uint64_t n = sim_chunks_count(&points->list);

    for (uint64_t i = points->settled; i < n; i++) {
        struct watch_point *point = sim_chunks_at(&points->list, i);

        // Behind a slow storage, thousands can wait. None precedes the event of its finish.
        if (point->event > stored) {
            break;
        }
        if (point->missing > 0 || point->carrier > stored) {
            continue;
        }
        if (point->carrier != 0 && points->needed != NULL) {
            note_durable(w, point, points->count - (uint32_t)(n - 1 - i));
        }
        point->carrier = 0;
        points->settled += points->settled == i ? 1 : 0;
    }
    if (n > 0 && points->settled == n) {
        sim_chunks_truncate(&points->list, 0);
        points->settled = 0;
    }
}

void watch_points_restored(struct model_world *w)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    const struct sim_chunks *requests = &watch->restores.snapshots;

    for (uint64_t i = sim_chunks_count(requests); watch->points.needed != NULL && i-- > 0;) {
        const struct watch_snapshot *request = sim_chunks_at(requests, i);
        struct watch_stage_cover *cover =
            &watch->points.stages[w->coordinators.list[request->coordinator].stage];

        if (request->incarnation != w->master.incarnation) {
            return;
        }
        if (request->digest != 0 && request->id > cover->durable) {
            cover->durable = request->id;
        }
    }
}

uint32_t watch_points_needed_on(const struct model_world *w, const struct recoup_edge_spec *edge,
                                uint32_t subtask)
{
    const struct watch_points *points = &w->invariants.own->watch.points;
    const struct model_world_stage *consumer = &w->stages[edge->consumer];
    uint32_t first = 0, count = 0, needed = 0;

    if (edge->exchange == RECOUP_ALL_TO_ALL) {
        return points->stages[edge->consumer].needed;
    }
    recoup_pointwise_consumers(w->stages[edge->producer].parallelism, consumer->parallelism,
                               subtask, &first, &count);
    for (uint32_t gid = consumer->gid_first + first; count > 0; count--, gid++) {
        needed = points->needed[gid] > needed ? points->needed[gid] : needed;
    }
    return needed;
}

// The last point that can be durable for a stage. The host is not told which records save the
// snapshots of a missed point. From then on, only their delivery is checked here, and R17 reads the
// log.
static uint32_t last_durable(const struct model_world *w, uint32_t stage)
{
    const struct watch_points *points = &w->invariants.own->watch.points;
    bool has_missed =
        points->has_missed && w->config->options.policy[RECOUP_POLICY_SNAPSHOT_FAILURE] != 0;

    if (w->config->stages[stage].coordinator.batch_snapshot) {
        return has_missed ? points->components[w->stages[stage].coordinator].delivered
                          : points->stages[stage].durable;
    }
    return has_missed ? points->components[w->coordinators.count].delivered : points->durable;
}

static bool has_ended_logging(struct model_world *w)
{
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);

    return master->lost && !w->invariants.own->watch.writer.is_fenced &&
           (master->failed || w->config->options.policy[RECOUP_POLICY_ON_ERROR] == 0);
}

void watch_check_release_covered(struct model_world *w, const struct recoup_partition *partition)
{
    const struct watch_points *points = &w->invariants.own->watch.points;
    const struct model_world_stage *stage = &w->stages[partition->stage];

    for (uint32_t e = 0; points->needed != NULL && e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        const struct model_stage *consumer = &w->config->stages[edge->consumer];

        if (watch_points_needed_on(w, edge, partition->subtask) > last_durable(w, edge->consumer) &&
            !has_ended_logging(w)) {
            invariants_report(w, "W9", NULL,
                              "the partition of %s[%u] is released before a durable recovery "
                              "point covers its consumers in %s",
                              w->config->stages[partition->stage].name, partition->subtask,
                              consumer->name);
            return;
        }
    }
}
