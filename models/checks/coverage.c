// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks during a run that finishes become recoverable (L7) and that partitions are released (W10)
// within the times that the manual states.
//
// The promises exclude the time of the I/O, so these checks have a clock of their own. It runs only
// while logging works, the storage is idle, no timer is overdue and no checkpoint is being filled.
// They also exclude the time of the snapshots, so they have two steps. Whoever lacks a snapshot
// must be asked in time. What has been delivered at one moment, the *mark*, must soon be in effect.
#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/time_units.h"

#include "sim/banned.h"

// These repeat what the manual promises, so that a change of the library's constants is noticed.
#define RETRY_MAX_NS (80 * NS_PER_S)
#define SAVE_NS (2 * NS_PER_S)
// A snapshot can wait for its own recovery point, and then twice behind others in the queue.
#define SAVE_TIMEOUTS 3

static struct watch_audit *audit_of(const struct model_world *w)
{
    return &w->invariants.own->watch.audit;
}

static const struct watch_points *points_of(const struct model_world *w)
{
    return &w->invariants.own->watch.points;
}

int64_t watch_coverage_delay_ns(const struct model_world *w)
{
    int64_t pause_ns = w->config->options.snapshot_min_pause_ns;
    int64_t timeout_ns = w->config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
    int64_t longer_ns = pause_ns > timeout_ns ? pause_ns : timeout_ns;
    int64_t margin_ns = RETRY_MAX_NS + SAVE_NS;

    return longer_ns < RECOUP_NEVER - margin_ns ? longer_ns + margin_ns : RECOUP_NEVER;
}

// The finishes of a stage that need a later point than `point`.
static uint32_t count_after(const struct model_world *w, uint32_t stage, int64_t point)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < w->stages[stage].parallelism; i++) {
        struct recoup_subtask held;

        if (points_of(w)->needed[w->stages[stage].gid_first + i] > point) {
            recoup_subtask(w->master.job, stage, i, &held);
            count += held.finished ? 1 : 0;
        }
    }
    return count;
}

// --- requests ------------------------------------------------------------------------------------

// A finish that has been reset since needs no snapshot.
static bool lacks_snapshot(const struct model_world *w, uint32_t index)
{
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        bool is_asked = index == w->coordinators.count || w->coordinators.list[index].stage == s;

        if (is_asked && count_after(w, s, points_of(w)->components[index].delivered) > 0) {
            return true;
        }
    }
    return false;
}

static bool has_reset(const struct recoup_update *update)
{
    for (uint32_t i = 0; i < update->n_actions; i++) {
        if (update->actions[i].type == RECOUP_ACTION_RESET_SUBTASKS) {
            return true;
        }
    }
    return false;
}

static void check_requests(struct model_world *w, const struct recoup_update *update)
{
    struct watch_audit *audit = audit_of(w);
    int64_t idle_ns = audit->coverage.idle_ns;

    for (uint32_t i = 0; i <= w->coordinators.count && !audit->has_violation; i++) {
        struct watch_component *component = &points_of(w)->components[i];

        if (component->is_waiting && idle_ns - component->waiting_ns > watch_coverage_delay_ns(w)) {
            audit->has_violation = true;
            invariants_report(w, "L7", NULL,
                              "JobManager %u does not ask in time for a snapshot of %s",
                              w->master.incarnation, watch_component_name(w, i));
        }
        if (!component->is_waiting || component->requested != component->seen_requested) {
            component->waiting_ns = idle_ns;
        }
        // That takes a pass over the subtasks, so it is not repeated in every step.
        bool is_unchanged = component->is_waiting && !has_reset(update) &&
                            component->delivered == component->seen_delivered;
        component->is_waiting = watch_component_needed(w, i) > component->delivered &&
                                (is_unchanged || lacks_snapshot(w, i));
        component->seen_requested = component->requested;
        component->seen_delivered = component->delivered;
    }
}

// --- marks ---------------------------------------------------------------------------------------

static void mark(struct model_world *w)
{
    struct watch_audit *audit = audit_of(w);
    const struct watch_points *points = points_of(w);

    // A stage without snapshots only needs a durable log, which every request must bring about.
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        audit->promises[s].marked = points->count;
    }
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        uint32_t s = w->coordinators.list[i].stage;
        uint32_t delivered = points->components[i].delivered;

        if (w->config->stages[s].coordinator.batch_snapshot &&
            delivered < audit->promises[s].marked) {
            audit->promises[s].marked = delivered;
        }
    }
    // A checkpoint can make a snapshot unusable that does not cover all of its stage.
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        if (audit->promises[s].marked <= audit->coverage.checkpoint_point &&
            audit->promises[s].marked < points->stages[s].needed) {
            audit->promises[s].marked = 0;
        }
    }
    audit->coverage.marked_shuffle = points->components[w->coordinators.count].delivered;
    audit->coverage.marked_ns = audit->coverage.idle_ns;
    audit->coverage.marked_changes = points->changes;
    audit->coverage.has_mark = true;
}

// Sets `covered` of a stage, once its inputs have theirs. A finish depends only on earlier ones.
static void find_covered(struct model_world *w, uint32_t s)
{
    struct audit_promise *stages = audit_of(w)->promises;
    int64_t covered = stages[s].marked;

    for (uint32_t e = 0; e < w->stages[s].n_in_edges; e++) {
        uint32_t input = w->edges[w->stages[s].in_edges[e]].producer;

        if (points_of(w)->stages[input].needed > stages[input].covered &&
            stages[input].covered < covered) {
            covered = stages[input].covered;
        }
    }
    stages[s].covered = watch_stage_restarts(w, s, covered) ? -1 : covered;
}

// S18 checks with probes that the library's count is not too low.
static void check_covered(struct model_world *w)
{
    uint64_t uncovered = recoup_uncovered_finishes(w->master.job);
    uint64_t excused = 0;

    for (uint32_t s = 0; uncovered > 0 && s < w->config->n_stages; s++) {
        find_covered(w, s);
        excused += count_after(w, s, audit_of(w)->promises[s].covered);
    }
    if (uncovered > excused) {
        audit_of(w)->has_violation = true;
        invariants_report(w, "L7", NULL,
                          "JobManager %u leaves %llu finishes unrecoverable for too long, although "
                          "they lack no snapshot",
                          w->master.incarnation, (unsigned long long)(uncovered - excused));
    }
}

// A release needs a recovery point, and thus the snapshots of the whole job.
static uint32_t marked_point(const struct model_world *w)
{
    const struct watch_audit *audit = audit_of(w);
    uint32_t point = audit->coverage.marked_shuffle;

    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        if (points_of(w)->stages[s].needed > audit->promises[s].marked &&
            audit->promises[s].marked < point) {
            point = audit->promises[s].marked;
        }
    }
    return point;
}

static bool is_mark_due(const struct model_world *w)
{
    const struct watch_coverage *coverage = &audit_of(w)->coverage;

    return coverage->has_mark &&
           (coverage->idle_ns - coverage->marked_ns - SAVE_NS) / SAVE_TIMEOUTS >
               w->config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
}

void watch_coverage_step(struct model_world *w, const struct recoup_update *update,
                         const struct recoup_stats *stats)
{
    struct watch_coverage *coverage = &audit_of(w)->coverage;
    struct recoup_job *job = w->master.job;
    int64_t until_ns = w->now_ns < coverage->deadline_ns ? w->now_ns : coverage->deadline_ns;
    bool can_repair = stats->protected_now && recoup_phase(job) == RECOUP_PHASE_RUNNING &&
                      !watch_fills_checkpoint(w);

    coverage->idle_ns += coverage->is_idle ? until_ns - coverage->step_ns : 0;
    coverage->step_ns = w->now_ns;
    coverage->deadline_ns = recoup_deadline(job);
    coverage->is_idle = can_repair && !w->invariants.own->watch.writer.is_busy;
    check_requests(w, update);
    if (!can_repair) {
        coverage->checkpoint_point = points_of(w)->count;
        coverage->marked_changes = 0;
        coverage->has_mark = false;
        return;
    }
    if (is_mark_due(w) && !audit_of(w)->has_violation) {
        coverage->has_mark = false;
        check_covered(w);
        watch_check_released(w, marked_point(w));
    }
    if (!coverage->has_mark && coverage->marked_changes != points_of(w)->changes) {
        mark(w);
    }
}
