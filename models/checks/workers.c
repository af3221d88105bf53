// SPDX-License-Identifier: GPL-3.0-or-later
//
// Partitions on workers (W1, W3, W7, W8). What a worker holds is the world's truth; what masters
// asked, were told and ordered is known from the hooks.
#include "models/checks/internal.h"
#include "sim/banned.h"

// True if every stage that reads this one is finished, as far as the library knows.
static bool consumed_wholly(const struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];

    SIM_ASSERT(w->master.job != NULL);
    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        struct recoup_stage consumer;

        recoup_stage(w->master.job, w->edges[stage->out_edges[e]].consumer, &consumer);
        if (!consumer.initialized || consumer.finished != consumer.parallelism) {
            return false;
        }
    }
    return true;
}

// The same of the subtasks that read the output of `gid` on one edge.
static bool consumed_on(const struct model_world *w, const struct recoup_edge_spec *edge,
                        uint32_t gid)
{
    const struct model_world_stage *stage = &w->stages[edge->producer];
    struct recoup_stage consumer;
    uint32_t first = 0;
    uint32_t count;

    recoup_stage(w->master.job, edge->consumer, &consumer);
    if (!consumer.initialized || consumer.finished == consumer.parallelism ||
        edge->exchange == RECOUP_ALL_TO_ALL) {
        return consumer.initialized && consumer.finished == consumer.parallelism;
    }
    recoup_pointwise_consumers(stage->parallelism, consumer.parallelism, gid - stage->gid_first,
                               &first, &count);
    SIM_ASSERT(first + count <= consumer.parallelism);
    for (uint32_t i = first; i < first + count; i++) {
        struct recoup_subtask subtask;

        recoup_subtask(w->master.job, edge->consumer, i, &subtask);
        if (!subtask.finished) {
            return false;
        }
    }
    return true;
}

static uint32_t count_consumed_edges(const struct model_world *w, uint32_t gid)
{
    const struct model_world_stage *stage = &w->stages[world_stage_of(w, gid)];
    uint32_t n = 0;

    SIM_ASSERT(w->master.job != NULL);
    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        n += consumed_on(w, &w->edges[stage->out_edges[e]], gid) ? 1 : 0;
    }
    return n;
}

static bool consumed(const struct model_world *w, uint32_t gid)
{
    return count_consumed_edges(w, gid) == w->stages[world_stage_of(w, gid)].n_out_edges;
}

// H33: Flink ignores the report of an output whose consumers count as finished. Its subtasks have
// an output for each stage that reads them.
static bool is_optional(const struct model_world *w, const struct recoup_partition *partition)
{
    const struct model_world_stage *stage = &w->stages[partition->stage];
    uint32_t gid = stage->gid_first + partition->subtask;
    bool is_flink = w->config->profile == RECOUP_PROFILE_FLINK_1_20;
    bool has_several = is_flink && stage->n_out_edges > 1;

    // Before the end of the replay, any consumer may turn out to be finished.
    if (recoup_phase(w->master.job) < RECOUP_PHASE_WAITING) {
        return has_several || invariants_hazard_active(w, "H33");
    }
    if (partition->subtask >= stage->parallelism) {
        return false;
    }
    for (uint32_t e = 0; is_flink && e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        const struct recoup_edge_spec second = {edge->producer, edge->consumer, RECOUP_POINTWISE};

        if (w->shuffle.is_also_pointwise[stage->out_edges[e]] && consumed_on(w, &second, gid)) {
            return true;
        }
    }
    if (has_several) {
        return count_consumed_edges(w, gid) > 0;
    }
    return invariants_hazard_active(w, "H33") && consumed(w, gid);
}

// --- reports -------------------------------------------------------------------------------------

void invariants_worker_report(struct model_world *w, uint32_t worker,
                              const struct recoup_partition *partitions, uint32_t n)
{
    if (!w->invariants.on || !invariants_reserve(w) || w->master.job == NULL) {
        return;
    }
    SIM_ASSERT(worker < w->config->cluster.workers);
    SIM_ASSERT(n == 0 || partitions != NULL);
    w->invariants.own->workers[worker].asked_registration = 0;
    if (recoup_phase(w->master.job) > RECOUP_PHASE_WAITING) {
        w->invariants.own->late_report_event = w->events;
        w->invariants.own->late_reporter = worker;
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        struct invariant_shadow *shadow =
            invariant_shadow_change(w, (uint32_t)partitions[i].attempt);

        if (shadow == NULL) {
            return;
        }
        shadow->reported = w->master.incarnation;
        shadow->is_optional = is_optional(w, &partitions[i]);
    }
}

void invariants_worker_asked(struct model_world *w, uint32_t worker)
{
    if (w->invariants.on) {
        w->invariants.own->workers[worker].asked_registration =
            w->workers.list[worker].registrations;
    }
}

void invariants_report_lost(struct model_world *w, uint32_t worker, uint64_t bytes)
{
    if (!w->invariants.on) {
        return;
    }
    w->invariants.own->workers[worker].report_lost_to = w->master.incarnation;
    w->invariants.own->workers[worker].report_lost_by = "H42";
    invariants_report(
        w, "W7", "H42",
        "the partition report of TaskManager %u has %llu bytes, which exceeds pekko.framesize",
        worker, (unsigned long long)bytes);
}

void invariants_reports_collide(struct model_world *w, uint32_t worker, const char *effect)
{
    if (!w->invariants.on) {
        return;
    }
    if (worker != MODEL_NONE) {
        w->invariants.own->workers[worker].report_lost_to = w->master.incarnation;
        w->invariants.own->workers[worker].report_lost_by = "H43";
    }
    invariants_report(w, "W8", "H43", "JobManager %u handles two partition reports at once, so %s",
                      w->master.incarnation, effect);
}

bool invariant_is_on_worker(const struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_worker *worker = &w->workers.list[a->worker];

    SIM_ASSERT(a->worker < w->config->cluster.workers);
    return a->partition == MODEL_PARTITION_HELD && worker->alive &&
           worker->registered == w->master.incarnation;
}

// W3: a producer is reset for want of its output, which its worker holds and has reported in time.
// A report no longer counts once the master has lost that worker.
void invariants_check_missing(struct model_world *w, const struct recoup_range *range)
{
    const struct model_world_stage *stage = &w->stages[range->stage];

    SIM_ASSERT(range->stage < w->config->n_stages);
    for (uint32_t i = range->first; i < range->first + range->count; i++) {
        uint32_t gid = stage->gid_first + i;
        uint32_t held = invariant_held(w, gid);

        SIM_ASSERT(i < stage->capacity);
        if (held != MODEL_NONE) {
            watch_check_waited(w, held);
        }
        if (held != MODEL_NONE && invariant_is_on_worker(w, held) &&
            invariant_shadow_of(w, held)->reported == w->master.incarnation &&
            w->invariants.own->workers[world_attempt(w, held)->worker].lost_by !=
                w->master.incarnation &&
            (!invariant_shadow_of(w, held)->is_optional || invariants_hazard_active(w, "H33"))) {
            invariants_report(w, "W3", invariant_shadow_of(w, held)->is_optional ? "H33" : NULL,
                              "JobManager %u resets %s[%u] as missing, although TaskManager %u "
                              "reported attempt %u in time",
                              w->master.incarnation, invariant_stage_name(w, gid), i,
                              world_attempt(w, held)->worker, held);
        }
    }
}

// --- releases ------------------------------------------------------------------------------------

// True if this master took the attempt back for want of its output, nobody makes it anew yet, and
// it could count again: its inputs are still those that it consumed, and its splits are free.
static bool still_wanted(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t stage = a->stage;
    uint32_t index = invariant_shadow_of(w, attempt)->taking;
    const struct invariant_taking *taking;
    uint8_t state = w->subtasks[a->gid].state;

    // After a failed recovery, the job starts over and nothing can be adopted.
    if (invariant_incarnation_of(w, w->master.incarnation)->failed) {
        return false;
    }
    // Once a newer attempt has finished, consumers may have read it, even if it is lost again.
    if (w->invariants.own->held[a->gid] != (attempt | INVARIANT_TAKEN)) {
        return false;
    }
    if (index == 0 || a->cause != MODEL_CAUSE_WORKER_LATE ||
        (state != MODEL_SUBTASK_WAITING && state != MODEL_SUBTASK_READY)) {
        return false;
    }
    taking = sim_chunks_at(&w->invariants.own->takings, index - 1);
    SIM_ASSERT(taking->attempt == attempt);
    SIM_ASSERT(a->gid < w->n_subtasks);
    if (w->stages[stage].coordinator != MODEL_NONE &&
        (!w->config->stages[stage].coordinator.batch_snapshot ||
         !splits_may_retake(w, attempt))) {
        return false;
    }
    // A reset by a running master is an ordinary failover, which no report can undo.
    return taking->incarnation == w->master.incarnation && taking->how == INVARIANT_IN_RECOVERY &&
           !w->invariants.own->watch.writer.has_global_failure &&
           *invariant_lineage(w, attempt) == invariant_inputs_lineage(w, stage, a->gid);
}

// True if the library holds the attempt as finished, too: else it has just taken it back, and the
// release belongs to that.
static bool library_holds(const struct model_world *w, const struct recoup_partition *partition)
{
    struct recoup_subtask subtask;

    SIM_ASSERT(w->master.job != NULL);
    recoup_subtask(w->master.job, partition->stage, partition->subtask, &subtask);
    SIM_ASSERT(!subtask.finished || !subtask.resetting);
    return subtask.finished && subtask.attempt == partition->attempt;
}

void invariants_check_release(struct model_world *w, const struct recoup_partition *partition,
                              struct invariant_consumed *known)
{
    uint32_t attempt = (uint32_t)partition->attempt;
    struct model_attempt *a = world_attempt(w, attempt);

    SIM_ASSERT(attempt < w->n_attempts);
    SIM_ASSERT(a->gid < w->n_subtasks);
    a->checks |= INVARIANT_RELEASED;
    if (w->zombies.alive > 0 && !w->master.running && !library_holds(w, partition)) {
        a->checks |= INVARIANT_UNKNOWN;
    }
    if (!w->master.settled || a->partition != MODEL_PARTITION_HELD) {
        return;
    }
    if (!w->master.running) {
        return;
    }
    // What this very update adopts is held by the library already, and may be consumed, too.
    bool holds_it = library_holds(w, partition);
    bool held = invariant_held(w, a->gid) == attempt || w->invariants.own->adopting;
    // H30 only explains the release of what a late or repeated report has just listed.
    const struct model_diagnosis *late = &w->incidents.release;
    bool is_late =
        late->incident != MODEL_INCIDENT_NONE && w->invariants.own->late_reporter == a->worker;
    struct invariant_blame blame = invariant_blame_as(w, is_late ? "H30" : NULL, late->root);

    if (known->stage != partition->stage) {
        *known = (struct invariant_consumed){partition->stage,
                                             consumed_wholly(w, partition->stage)};
    }
    if (held && holds_it && !known->wholly && !consumed(w, a->gid)) {
        invariants_report_blamed(w, "W3", blame,
                                 "the partition of %s[%u] (attempt %u) is released before all its "
                                 "consumers have finished",
                                 invariant_stage_name(w, a->gid), partition->subtask, attempt);
    } else if (held && holds_it && !is_late) {
        watch_check_release_covered(w, partition);
    } else if (!holds_it && still_wanted(w, attempt)) {
        invariants_report_blamed(
            w, "W3", blame,
            "TaskManager %u reports the partition of %s[%u] late and must release "
            "it, although no rerun has started",
            a->worker, invariant_stage_name(w, a->gid), partition->subtask);
    }
}

// --- W1 ------------------------------------------------------------------------------------------

// True if the worker dropped the output by itself, within the time for which it has to keep it, and
// is back with the present master.
static bool dropped_early(struct model_world *w, const struct invariant_taking *taking)
{
    const struct model_attempt *a = world_attempt(w, taking->attempt);
    const struct model_worker *worker = &w->workers.list[a->worker];

    SIM_ASSERT(worker->expired_ns <= w->now_ns);
    SIM_ASSERT(taking->incarnation == w->master.incarnation);
    if (incident_of(w, taking->attempt).root == MODEL_ROOT_ZOOKEEPER_BREAK) {
        return false; // YARN has stopped the worker, and a new process took its place
    }
    if (incident_of(w, taking->attempt).root == MODEL_ROOT_STORAGE_DOWN) {
        return false; // the master released it at the end of the job
    }
    return taking->how == INVARIANT_IN_RECOVERY && a->cause == MODEL_CAUSE_PARTITION_RELEASED &&
           a->partition == MODEL_PARTITION_RELEASED && (a->checks & INVARIANT_RELEASED) == 0 &&
           incident_of(w, taking->attempt).incident != MODEL_INCIDENT_NONE &&
           (worker_was_stopped(worker) ||
            (worker->alive && worker->registered == w->master.incarnation)) &&
           worker->expired_ns < a->end_ns; // else its time was over
}

// By a timer that belonged to an earlier disconnect, or else by the way it learned of the loss.
static struct invariant_blame drop_blame(const struct model_world *w, enum model_root_cause root)
{
    bool is_by_connection = root == MODEL_ROOT_K8S_RACE || root == MODEL_ROOT_LEADER_FIRST ||
                            root == MODEL_ROOT_STOP || root == MODEL_ROOT_MASTER_WAKES ||
                            root == MODEL_ROOT_GC_PAUSE;

    return invariant_blame_as(w,
                              root == MODEL_ROOT_WORKER_TIMER ? "H36"
                              : is_by_connection              ? "H35"
                                                              : NULL,
                              root);
}

void invariants_check_retention(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;
    struct invariant_tally tally = {0};

    if (!w->outage.open || !w->config->worker_policy.recovery_enabled) {
        return; // H37: a worker that keeps nothing breaks no promise
    }
    SIM_ASSERT(w->outage.n_failovers > 0);
    for (uint64_t i = own->takings_first; i < sim_chunks_count(&own->takings); i++) {
        const struct invariant_taking *taking = sim_chunks_at(&own->takings, i);

        if (dropped_early(w, taking)) {
            invariant_tally_add(&tally, drop_blame(w, incident_of(w, taking->attempt).root),
                                world_attempt(w, taking->attempt)->gid, taking->attempt);
        }
    }
    for (const struct invariant_tally_row *row = tally.rows; row < tally.rows + tally.n_rows;
         row++) {
        invariants_report_blamed(w, "W1", row->blame,
                                 "%u partition%s released by TaskManagers that reconnected in "
                                 "time; the first is attempt %u on TaskManager %u",
                                 row->n, row->n == 1 ? " was" : "s were", row->attempt,
                                 world_attempt(w, row->attempt)->worker);
    }
}

// It registered in time, and the master counts on what goes now.
void invariants_worker_drops(struct model_world *w, uint32_t worker, enum model_root_cause root,
                             const uint32_t *attempts, uint32_t n_attempts)
{
    uint32_t n = 0;
    uint32_t first = MODEL_NONE;

    if (!w->invariants.on || !invariants_reserve(w) || !w->config->worker_policy.recovery_enabled ||
        !w->master.running || w->workers.list[worker].registered != w->master.incarnation) {
        return;
    }
    SIM_ASSERT(w->workers.list[worker].alive);
    for (uint32_t i = 0; i < n_attempts; i++) {
        uint32_t gid = world_attempt(w, attempts[i])->gid;

        SIM_ASSERT(world_attempt(w, attempts[i])->worker == worker);
        if (invariant_held(w, gid) == attempts[i] && !consumed(w, gid)) {
            // The one that is told is the first of the job, not of the worker's list.
            first = n++ == 0 || gid < world_attempt(w, first)->gid ? attempts[i] : first;
        }
    }
    if (n > 0) {
        SIM_ASSERT(first != MODEL_NONE);
        invariants_report_blamed(
            w, "W1", drop_blame(w, root),
            "TaskManager %u releases %u partition%s that JobManager %u needs; the "
            "first is attempt %u of %s[%u]",
            worker, n, n == 1 ? "" : "s", w->master.incarnation, first,
            invariant_stage_name(w, world_attempt(w, first)->gid),
            invariant_index(w, world_attempt(w, first)->gid));
    }
}
