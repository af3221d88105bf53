// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/master/regions.h"

#include <string.h>

#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

#define RESTARTS_SHIFT 5u // log2 of the restarts in a chunk

enum { CROSSED_UP = 1, CROSSED_DOWN = 2 };

struct model_region {
    int64_t confirmed_ns;   // when the master hears that its cancelled attempt has ended
    uint32_t confirmations; // of the master, when it cancelled that attempt
    uint32_t n_events;      // in the log, at that time
    uint32_t restart;       // 1 + the one that it waits for; 0: none
    uint8_t reason;         // enum recoup_reset_reason
    bool was_running;       // it had a slot, and did not fail by itself
    bool is_visited;
};

struct restart {
    int64_t canceled_ns; // when all its attempts are known to have ended
    int64_t due_ns;
    uint32_t first, end; // the gids between which its subtasks are
    uint32_t n_subtasks; // that no later restart has taken over
    bool is_canceled, is_due;
    bool is_global;
    bool spares_consumers; // of a stage that it restarts as a whole
};

bool regions_apply(const struct model_world *w)
{
    const int64_t *policy = w->config->options.policy;

    return w->config->profile == RECOUP_PROFILE_FLINK_1_20 && policy[RECOUP_POLICY_CLOSURE] == 0 &&
           policy[RECOUP_POLICY_RESET_EARLY] == 0 && policy[RECOUP_POLICY_LATE_REPORT] == 0 &&
           !w->config->engine.batches_failures;
}

static bool allocate(struct model_world *w)
{
    struct model_regions *r = &w->regions;

    if (r->list == NULL) {
        r->visited = world_alloc_uncleared(w, w->n_subtasks, sizeof(*r->visited));
        r->ranges = world_alloc_uncleared(w, w->n_subtasks, sizeof(*r->ranges));
        r->crossed = world_alloc(w, w->n_edges + 1, sizeof(*r->crossed));
        r->list = world_alloc(w, w->n_subtasks, sizeof(*r->list));
        sim_chunks_init(&r->restarts, w->arena, sizeof(struct restart), RESTARTS_SHIFT);
    }
    return w->error == 0;
}

static struct restart *restart_at(const struct model_world *w, uint32_t index)
{
    return sim_chunks_at(&w->regions.restarts, index);
}

int64_t regions_restart_ns(const struct model_world *w, uint32_t gid)
{
    const uint32_t restart = w->regions.n_pending > 0 ? w->regions.list[gid].restart : 0;

    return restart > 0 ? restart_at(w, restart - 1)->due_ns : -1;
}

// --- which subtasks a failure restarts -----------------------------------------------------------

static void visit(struct model_world *w, uint32_t gid, enum recoup_reset_reason reason)
{
    struct model_regions *r = &w->regions;
    struct model_region *region = &r->list[gid];

    if (region->is_visited) {
        return;
    }
    SIM_ASSERT(r->n_visited < w->n_subtasks);
    region->is_visited = true;
    region->reason = region->restart == 0 ? (uint8_t)reason : region->reason;
    r->visited[r->n_visited++] = gid;
}

static bool is_confirmed(const struct model_regions *r, const struct model_region *region)
{
    return r->confirmations > region->confirmations && r->confirmed_ns >= region->confirmed_ns;
}

// Flink tracks a partition from the moment when its producer has a slot. A producer that still
// waits for one therefore counts as lost, and so does one whose output Flink rejects.
static bool has_registered(const struct model_world *w, uint32_t gid)
{
    return w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE &&
           !shuffle_rejects_output(w, world_stage_of(w, gid));
}

static bool is_tracked(const struct model_world *w, uint32_t stage, uint32_t index)
{
    const uint32_t gid = w->stages[stage].gid_first + index;
    const struct model_region *region = &w->regions.list[gid];
    struct recoup_subtask known;

    if (w->subtasks[gid].state == MODEL_SUBTASK_CANCELING) {
        return region->was_running && !is_confirmed(&w->regions, region);
    }
    if (w->subtasks[gid].state != MODEL_SUBTASK_FINISHED) {
        return has_registered(w, gid);
    }
    recoup_subtask(w->master.job, stage, index, &known);
    return known.available;
}

// Whether the search has yet to cross an all-to-all edge. One subtask does that for its stage.
static bool cross(struct model_world *w, uint32_t edge, uint8_t direction)
{
    const bool is_new = (w->regions.crossed[edge] & direction) == 0;

    w->regions.crossed[edge] |= direction;
    return is_new && w->edges[edge].exchange == RECOUP_ALL_TO_ALL;
}

static void visit_producers(struct model_world *w, uint32_t edge, uint32_t index, bool is_pointwise)
{
    const struct recoup_edge_spec *spec = &w->edges[edge];
    const struct model_world_stage *producer = &w->stages[spec->producer];
    uint32_t first = 0;
    uint32_t count = producer->parallelism;
    const bool are_given_up = !is_pointwise && count > 0 && shuffle_is_given_up(w, edge, 0, false);

    if (is_pointwise) {
        recoup_pointwise_producers(count, w->stages[spec->consumer].parallelism, index, &first,
                                   &count);
    }
    for (uint32_t i = first; i < first + count; i++) {
        const uint32_t gid = producer->gid_first + i;

        // Most pointwise consumers are reached through their producer.
        if (w->regions.list[gid].is_visited) {
            continue;
        }
        if ((w->subtasks[gid].state == MODEL_SUBTASK_FINISHED &&
             (is_pointwise ? shuffle_is_given_up(w, edge, i, true) : are_given_up)) ||
            !is_tracked(w, spec->producer, i)) {
            visit(w, gid, RECOUP_RESET_PARTITION_MISSING);
        }
    }
}

static void visit_consumers(struct model_world *w, uint32_t edge, uint32_t index)
{
    const struct recoup_edge_spec *spec = &w->edges[edge];
    const struct model_world_stage *consumer = &w->stages[spec->consumer];
    uint32_t first = 0;
    uint32_t count = consumer->parallelism;

    if (spec->exchange == RECOUP_POINTWISE) {
        recoup_pointwise_consumers(w->stages[spec->producer].parallelism, count, index, &first,
                                   &count);
    }
    for (uint32_t i = first; i < first + count; i++) {
        visit(w, consumer->gid_first + i, RECOUP_RESET_DOWNSTREAM);
    }
}

// Returns whether a pointwise edge can lead elsewhere from the stage's other subtasks.
static bool visit_neighbours(struct model_world *w, const struct model_world_stage *stage,
                             uint32_t index)
{
    bool has_pointwise = false;

    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const uint32_t edge = stage->in_edges[e];

        if (cross(w, edge, CROSSED_UP)) {
            visit_producers(w, edge, index, false);
        }
        if (w->edges[edge].exchange == RECOUP_POINTWISE || w->shuffle.is_also_pointwise[edge]) {
            visit_producers(w, edge, index, true);
            has_pointwise = true;
        }
    }
    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const uint32_t edge = stage->out_edges[e];
        const bool is_pointwise = w->edges[edge].exchange == RECOUP_POINTWISE;

        if (cross(w, edge, CROSSED_DOWN) || is_pointwise) {
            visit_consumers(w, edge, index);
        }
        has_pointwise |= is_pointwise;
    }
    return has_pointwise;
}

// Returns the position of the last visited subtask that follows `at` within the same stage.
static uint32_t last_of_stage(const struct model_regions *r, uint32_t at,
                              const struct model_world_stage *stage)
{
    while (at + 1 < r->n_visited && r->visited[at + 1] - stage->gid_first < stage->parallelism) {
        at++;
    }
    return at;
}

// The search also passes through subtasks that have not started, to their other producers.
static void search(struct model_world *w)
{
    for (uint32_t at = 0; at < w->regions.n_visited; at++) {
        const uint32_t gid = w->regions.visited[at];
        const struct model_world_stage *stage = &w->stages[world_stage_of(w, gid)];

        if (!visit_neighbours(w, stage, gid - stage->gid_first)) {
            at = last_of_stage(&w->regions, at, stage);
        }
    }
    memset(w->regions.crossed, 0, w->n_edges);
}

// Keeps the visited subtasks that Flink has scheduled. One that librecoup resets is left to it.
static void keep_scheduled(struct model_world *w, bool keeps_waiting)
{
    struct model_regions *r = &w->regions;
    uint32_t n = 0;

    for (uint32_t at = 0; at < r->n_visited; at++) {
        const uint32_t gid = r->visited[at];
        const uint8_t state = w->subtasks[gid].state;

        if (state == MODEL_SUBTASK_WAITING ? keeps_waiting
                                           : state != MODEL_SUBTASK_CANCELING ||
                                                 r->list[gid].restart != 0) {
            r->visited[n++] = gid;
        } else {
            r->list[gid].is_visited = false;
        }
    }
    r->n_visited = n;
}

static void visit_stage(struct model_world *w, uint32_t stage, enum recoup_reset_reason reason)
{
    for (uint32_t i = 0; i < w->stages[stage].parallelism; i++) {
        visit(w, w->stages[stage].gid_first + i, reason);
    }
}

// A recovered stage whose coordinator has no snapshot restarts as a whole. Flink does not search on
// from the subtasks that this adds (AdaptiveBatchScheduler.maybeRestartTasks).
static void add_unrestored_stages(struct model_world *w)
{
    for (uint32_t at = 0, n = w->regions.n_visited; at < n; at++) {
        const uint32_t stage = world_stage_of(w, w->regions.visited[at]);

        if (recoup__job_take_unrestored(w->master.job, stage)) {
            unrestored_stage_restarts(w, stage);
            visit_stage(w, stage, RECOUP_RESET_COORDINATOR_UNSUPPORTED);
            invariants_stage_restarts(w, stage);
        }
        at = last_of_stage(&w->regions, at, &w->stages[stage]);
    }
}

// --- the wait for the restart --------------------------------------------------------------------

static void cancel(struct model_world *w, uint32_t gid, uint32_t failed)
{
    struct model_subtask *subtask = &w->subtasks[gid];
    struct model_region *region = &w->regions.list[gid];

    region->was_running = has_registered(w, gid) && gid != failed;
    region->confirmations = w->regions.confirmations;
    region->n_events = invariants_events_accepted(w);
    region->confirmed_ns = w->now_ns;
    if (subtask->state == MODEL_SUBTASK_ACTIVE) {
        region->confirmed_ns = failover_cancel(w, gid);
    } else if (subtask->state != MODEL_SUBTASK_FINISHED) {
        bitset_remove(&w->schedule.ready, gid);
        if (w->config->speculation.enabled) {
            bitset_remove(&w->speculation.wanted, gid); // the request of an heir
        }
        subtask->state = MODEL_SUBTASK_CANCELING;
    } else if (w->observer != NULL && region->reason == RECOUP_RESET_PARTITION_MISSING) {
        observe_missing(w, subtask->attempt);
    }
    w->regions.n_pending++;
}

// Cancels the visited subtasks, and asks the restart strategy when they may run again.
static void plan(struct model_world *w, uint32_t failed, bool is_global)
{
    struct model_regions *r = &w->regions;
    struct restart *restart = sim_chunks_push(&r->restarts);

    if (restart == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    const uint32_t number = (uint32_t)sim_chunks_count(&r->restarts);
    // A lost TaskManager can fail thousands of tasks, each of which takes over the last restart.
    struct restart next = {.canceled_ns = w->now_ns,
                           .first = MODEL_NONE,
                           .n_subtasks = r->n_visited,
                           .is_global = is_global};
    uint32_t n_from_last = 0;

    for (uint32_t at = 0; at < r->n_visited; at++) {
        const uint32_t gid = r->visited[at];
        struct model_region *region = &r->list[gid];

        if (region->restart == 0) {
            cancel(w, gid, failed);
        } else if (region->restart == number - 1) {
            n_from_last++;
        } else {
            restart_at(w, region->restart - 1)->n_subtasks--;
        }
        region->restart = number;
        region->is_visited = false;
        next.spares_consumers |= region->reason == RECOUP_RESET_COORDINATOR_UNSUPPORTED;
        if (region->confirmed_ns > next.canceled_ns) {
            next.canceled_ns = region->confirmed_ns;
        }
        next.first = gid < next.first ? gid : next.first;
        next.end = gid >= next.end ? gid + 1 : next.end;
    }
    if (n_from_last > 0) {
        restart_at(w, number - 2)->n_subtasks -= n_from_last;
    }
    *restart = next;
    r->n_visited = 0;
    if (failover_may_restart(w)) {
        restart->due_ns = w->now_ns + w->master.restart_delay_ns;
        failover_await(w, restart->canceled_ns);
    }
}

void regions_fail(struct model_world *w, uint32_t gid, uint64_t missing)
{
    SIM_ASSERT(w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE);
    if (!allocate(w)) {
        return;
    }
    visit(w, gid, RECOUP_RESET_FAILED);
    // Flink goes by the subtask, even if the reader has missed the output of an earlier attempt.
    if (missing != MODEL_INPUTS_THERE) {
        visit(w, w->stages[missing >> 32].gid_first + (uint32_t)missing,
              RECOUP_RESET_PARTITION_MISSING);
    }
    search(w);
    keep_scheduled(w, false);
    add_unrestored_stages(w);
    plan(w, gid, false);
}

void regions_fail_all(struct model_world *w)
{
    if (!allocate(w)) {
        return;
    }
    for (uint32_t stage = 0; stage < w->config->n_stages; stage++) {
        (void)recoup__job_take_unrestored(w->master.job, stage);
        visit_stage(w, stage, RECOUP_RESET_GLOBAL);
    }
    keep_scheduled(w, true);
    plan(w, MODEL_NONE, true);
}

// --- the restart ---------------------------------------------------------------------------------

void regions_reset(struct model_world *w, const struct recoup_action *action)
{
    SIM_ASSERT(w->regions.is_resetting && action->reset_subtasks.confirm);
    w->regions.reset = action->reset_subtasks.reset;
    for (uint32_t k = 0; k < action->reset_subtasks.n_ranges; k++) {
        const struct recoup_range *range = &action->reset_subtasks.ranges[k].range;
        const uint32_t first = w->stages[range->stage].gid_first + range->first;

        for (uint32_t gid = first; gid < first + range->count; gid++) {
            if (w->subtasks[gid].state == MODEL_SUBTASK_FINISHED) {
                failover_take_back(w, gid, w->regions.list[gid].reason);
            }
            if (w->regions.list[gid].reason == RECOUP_RESET_COORDINATOR_UNSUPPORTED) {
                shuffle_restarts_alone(w, range->stage, gid - w->stages[range->stage].gid_first);
            }
            bitset_remove(&w->schedule.ready, gid);
            w->regions.n_pending -= w->regions.list[gid].restart != 0 ? 1 : 0;
            w->subtasks[gid].state = MODEL_SUBTASK_WAITING;
            w->subtasks[gid].attempt = MODEL_NONE;
            w->regions.list[gid] = (struct model_region){0};
        }
        splits_subtasks_reset(w, range->stage, range->first, range->count);
    }
}

// Has librecoup reset and record the first `n` of the ranges.
static void reset(struct model_world *w, uint32_t n, bool is_global)
{
    struct model_regions *r = &w->regions;
    struct recoup_event event = {.type = RECOUP_EVENT_SUBTASKS_FAILED};

    event.subtasks_failed.ranges = r->ranges;
    event.subtasks_failed.n_ranges = n;
    r->is_resetting = true;
    master_step(w, &event);
    r->is_resetting = false;
    if (!w->master.running || w->ended || w->error != 0) {
        return;
    }
    if (is_global) {
        coordinators_fresh(w);
    }
    master_step(w, &(struct recoup_event){.type = RECOUP_EVENT_RESETS_DONE,
                                          .resets_done.reset = r->reset});
}

static void carry_out(struct model_world *w, uint32_t index)
{
    struct model_regions *r = &w->regions;
    struct restart *restart = restart_at(w, index);
    uint32_t n = 0;

    for (uint32_t gid = restart->first; gid < restart->end; gid++) {
        if (r->list[gid].restart == index + 1) {
            const uint32_t stage = world_stage_of(w, gid);

            n = failover_add_range(r->ranges, n, stage, gid - w->stages[stage].gid_first);
        }
    }
    restart->n_subtasks = 0;
    reset(w, n, restart->is_global);
}

void regions_start_over(struct model_world *w)
{
    uint32_t n = 0;

    if (!allocate(w)) {
        return;
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        if (w->stages[i].parallelism > 0) {
            w->regions.ranges[n++] = (struct recoup_range){i, 0, w->stages[i].parallelism};
        }
    }
    reset(w, n, true);
    if (w->master.running) {
        schedule_recompute(w, false);
    }
}

static void restart_what_may(struct model_world *w, bool is_timer)
{
    struct model_regions *r = &w->regions;
    bool has_restarted = false;

    for (uint32_t i = r->first_open;
         r->n_pending > 0 && i < sim_chunks_count(&r->restarts) && w->master.running && !w->ended;
         i++) {
        struct restart *restart = restart_at(w, i);

        restart->is_due |= is_timer && restart->due_ns <= w->now_ns;
        restart->is_canceled |= !is_timer && restart->canceled_ns <= w->now_ns;
        if (restart->n_subtasks > 0 && restart->is_due && restart->is_canceled) {
            r->first_open += r->first_open == i ? 1 : 0;
            // Flink schedules after each restart, which matters only before such a one.
            if (has_restarted && restart->spares_consumers) {
                schedule_recompute(w, false);
            }
            carry_out(w, i);
            has_restarted = true;
        } else if (restart->n_subtasks == 0 && r->first_open == i) {
            r->first_open++;
        }
    }
    if (has_restarted && w->master.running) {
        schedule_recompute(w, false);
        unrestored_tasks_restart(w);
        schedule_deploy(w);
    }
}

void regions_canceled(struct model_world *w)
{
    w->regions.confirmations++;
    w->regions.confirmed_ns = w->now_ns;
    restart_what_may(w, false);
}

void regions_delay_over(struct model_world *w)
{
    restart_what_may(w, true);
}

// The finished subtasks count as reset, because the master had given them up. Its log and their
// workers know nothing of that, so a successor can recover them.
void regions_abandon(struct model_world *w)
{
    struct model_regions *r = &w->regions;

    if (r->list == NULL) {
        return;
    }
    for (uint32_t gid = 0; r->n_pending > 0 && gid < w->n_subtasks; gid++) {
        if (r->list[gid].restart != 0 && w->subtasks[gid].state == MODEL_SUBTASK_FINISHED) {
            const uint32_t attempt = w->subtasks[gid].attempt;

            failover_take_back(w, gid, r->list[gid].reason);
            invariants_reset_was_decided(w, attempt, r->list[gid].n_events);
            w->subtasks[gid].is_reset_late = true;
        }
        r->list[gid] = (struct model_region){0};
    }
    sim_chunks_truncate(&r->restarts, 0);
    r->first_open = r->n_pending = 0;
}
