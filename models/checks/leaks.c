// SPDX-License-Identifier: GPL-3.0-or-later
//
// Partitions that are still on a TaskManager of the last JobManager when the job has finished, and
// whose release nobody ordered (W4).
#include "models/checks/internal.h"
#include "sim/banned.h"

// What the finished consumers of a partition have in common.
struct consumers {
    bool is_known;
    bool any_recovered;        // from the log of an earlier JobManager, or adopted later
    bool any_holding;          // it has beaten a copy, so the job's end releases its inputs
    uint32_t last_stage_event; // the last event of their stages in the present log; 0: none
    const char *twice;         // the known issue that wrongly restored one of them, or NULL
};

static void add_consumers(struct model_world *w, uint32_t gid_first, uint32_t count,
                          struct consumers *sum)
{
    for (uint32_t gid = gid_first; gid < gid_first + count; gid++) {
        uint32_t held = invariant_held(w, gid);

        if (held == MODEL_NONE) {
            continue; // T10 reports it
        }
        const struct model_attempt *a = world_attempt(w, held);
        const struct invariant_shadow *shadow = invariant_shadow_of(w, held);
        bool is_adopted = shadow->adopted == w->master.incarnation;

        if (a->incarnation < w->master.incarnation && !is_adopted) {
            struct invariant_taint taint = invariant_subtask_taint(w, gid);

            sum->any_recovered = true;
            if (taint.blame.root == MODEL_ROOT_TWICE && held < taint.n_attempts) {
                sum->twice = taint.blame.hazard;
            }
            continue;
        }
        sum->any_recovered = sum->any_recovered || is_adopted;
        sum->any_holding = sum->any_holding || shuffle_holds_inputs(w, held);
        uint32_t event = is_adopted ? shadow->adopted_event : a->event;
        event = event != 0 ? event : UINT32_MAX; // not recorded, so never durable
        sum->last_stage_event = event > sum->last_stage_event ? event : sum->last_stage_event;
    }
}

static struct consumers consumers_of(struct model_world *w, struct consumers *by_stage,
                                     const struct model_attempt *a)
{
    const struct model_world_stage *stage = &w->stages[a->stage];
    struct consumers sum = {0};

    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        const struct model_world_stage *consumer = &w->stages[edge->consumer];
        struct consumers *all = &by_stage[edge->consumer];
        uint32_t first = 0;
        uint32_t count = 0;

        if (!all->is_known) {
            all->is_known = true;
            add_consumers(w, consumer->gid_first, consumer->parallelism, all);
        }
        if (all->last_stage_event > sum.last_stage_event) {
            sum.last_stage_event = all->last_stage_event;
        }
        if (edge->exchange == RECOUP_ALL_TO_ALL) {
            sum.any_recovered = sum.any_recovered || all->any_recovered;
            sum.any_holding = sum.any_holding || all->any_holding;
            sum.twice = sum.twice != NULL ? sum.twice : all->twice;
            continue;
        }
        recoup_pointwise_consumers(stage->parallelism, consumer->parallelism,
                                   a->gid - stage->gid_first, &first, &count);
        add_consumers(w, consumer->gid_first + first, count, &sum);
    }
    return sum;
}

// The job's end waits neither for a durable recovery point, nor for the further steps in which
// librecoup releases a very wide stage.
static bool is_release_pending(struct model_world *w, const struct consumers *consumers)
{
    if (w->master.was_busy_at_end || consumers->any_holding) {
        return true;
    }
    return w->config->options.policy[RECOUP_POLICY_RELEASE_AFTER] != 0 &&
           consumers->last_stage_event > invariant_incarnation_of(w, w->master.incarnation)->sealed;
}

// The JobManager knows nothing of a partition that was there when its TaskManager registered,
// until the TaskManager has reported it.
static bool is_unreported(const struct model_world *w, const struct model_attempt *a)
{
    const struct model_worker *worker = &w->workers.list[a->worker];

    return worker->registrations > 1 && a->start_ns < worker->connected_ns &&
           worker->reported_ns < worker->connected_ns;
}

// A failed recovery forgets the reports. Flink's policy gives up the log with them. Otherwise the
// JobManager learns of their partitions again only if it still asks its TaskManagers.
const char *invariant_failed_recovery_hazard(const struct model_world *w)
{
    if (w->master.failure_root != MODEL_ROOT_UNKNOWN) {
        return invariants_hazard_of_root(w->master.failure_root);
    }
    return invariants_hazard_active(w, "H11") ? "H11" : "H31";
}

enum verdict { LEAK, NO_LEAK };

static enum verdict judge(struct model_world *w, struct consumers *by_stage, uint32_t attempt,
                          const char **hazard)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct invariant_worker *worker = &w->invariants.own->workers[a->worker];
    const struct invariant_shadow *shadow = invariant_shadow_of(w, attempt);
    uint32_t master = w->master.incarnation;
    bool is_held = invariant_held(w, a->gid) == attempt;
    bool is_asked = worker->asked_registration == w->workers.list[a->worker].registrations;

    if (is_unreported(w, a)) {
        *hazard = worker->report_lost_to == master ? worker->report_lost_by
                  : is_asked                       ? NULL
                                                   : "H31";
        return is_asked && *hazard == NULL ? NO_LEAK : LEAK; // the answer is on its way
    }
    if (shadow->reported == master && shadow->tracked != master) {
        // A JobManager that finds no log forgets the early reports too, and must ask again.
        if (is_asked && worker->report_lost_to != master) {
            return NO_LEAK;
        }
        bool is_forgotten =
            !w->invariants.reference->has_record && !invariants_hazard_active(w, "H33");

        *hazard = invariant_incarnation_of(w, master)->failed ? invariant_failed_recovery_hazard(w)
                  : is_forgotten                              ? "H31"
                                                              : "H33";
        // Every recovery of Flink leaves the partitions of the attempts that it discards.
        return !is_held && !invariant_incarnation_of(w, master)->failed &&
                       invariants_hazard_active(w, "H33")
                   ? NO_LEAK
                   : LEAK;
    }
    if (!is_held) {
        *hazard = shadow->reported == master && invariant_incarnation_of(w, master)->failed
                      ? invariant_failed_recovery_hazard(w)
                      : NULL;
        return LEAK;
    }
    struct consumers consumers = consumers_of(w, by_stage, a);
    struct invariant_taint taint = invariant_subtask_taint(w, a->gid);
    if ((consumers.any_recovered || (shadow->tracked == master && shadow->is_tracked_late)) &&
        invariants_hazard_active(w, "H34")) {
        *hazard = "H34";
    } else if (taint.blame.root == MODEL_ROOT_TWICE && attempt >= taint.n_attempts) {
        *hazard = taint.blame.hazard; // produced again for consumers that were not restarted
    } else if (consumers.twice != NULL && a->incarnation == master &&
               !is_release_pending(w, &consumers)) {
        *hazard = consumers.twice; // produced for a consumer that counted as finished already
    }
    return *hazard == NULL && is_release_pending(w, &consumers) ? NO_LEAK : LEAK;
}

void invariants_check_leaks(struct model_world *w)
{
    struct invariant_tally tally = {0};
    struct consumers *by_stage = NULL;

    SIM_ASSERT(w->state == MODEL_JOB_FINISHED);
    if (!w->config->release_partitions || !w->config->options.recovery_enabled ||
        w->config->has_remote_shuffle) {
        return;
    }
    for (uint32_t i = 0; i < w->n_attempts; i++) {
        const struct model_attempt *a = world_attempt(w, i);
        const char *hazard = NULL;

        if (!invariant_is_on_worker(w, i) || (a->checks & INVARIANT_RELEASED) != 0) {
            continue;
        }
        by_stage =
            by_stage != NULL ? by_stage : world_alloc(w, w->config->n_stages, sizeof(*by_stage));
        if (by_stage != NULL && judge(w, by_stage, i, &hazard) == LEAK) {
            invariant_tally_add(&tally, invariant_blame(w, hazard), a->gid, i);
        }
    }
    for (const struct invariant_tally_row *row = tally.rows; row < tally.rows + tally.n_rows;
         row++) {
        invariants_report_blamed(w, "W4", row->blame,
                                 "%u partition%s left on TaskManagers at the job's end; the first "
                                 "is attempt %u of %s[%u] on TaskManager %u",
                                 row->n, row->n == 1 ? " is" : "s are", row->attempt,
                                 invariant_stage_name(w, row->gid), invariant_index(w, row->gid),
                                 world_attempt(w, row->attempt)->worker);
    }
}
