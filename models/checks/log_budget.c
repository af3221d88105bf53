// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bounds on the bytes that a master writes, and on the size of its log (S19). N6 bounds the
// snapshots that it asks for. A fault adds to the budget when it begins, not while it lasts.
#include "models/checks/internal.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

// These repeat what the manual promises.
#define COMPACTION_FACTOR 3u
#define STATES_PER_FAULT 2u // the first checkpoint may fail too
#define FILE_BYTES 512u
#define FILES_PER_RECORD 1024u // each file pays for 64 KiB of a compaction
#define FILE_BYTES_PER_EARLIER_FILE 60u

// Upper bounds of the records of the disk format.
#define FINISH_BYTES 128u // with the mark that a checkpoint adds
#define RECORD_BYTES 64u  // any other record, or one snapshot in it
#define RANGE_BYTES 12u

static struct watch_log_budget *budget_of(const struct model_world *w)
{
    return &w->invariants.own->watch.audit.budget;
}

static uint64_t finish_bytes(const struct model_world *w)
{
    return FINISH_BYTES + w->config->engine.payload_bytes;
}

// 0 if the log cannot hold it.
static uint64_t snapshot_bytes(const struct model_world *w, uint32_t coordinator)
{
    const struct model_coordinator_state *c = &w->coordinators.list[coordinator];

    return model_snapshot_coordinators(w->config, c->stage) > 0 &&
                   watch_snapshot_fits(w, c->snapshot_bytes)
               ? RECORD_BYTES + c->snapshot_bytes
               : 0;
}

static uint64_t state_bytes(const struct model_world *w)
{
    uint64_t bytes = w->n_subtasks * finish_bytes(w) + (uint64_t)w->config->n_stages * RECORD_BYTES;

    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        bytes += snapshot_bytes(w, i);
    }
    return bytes + RECORD_BYTES;
}

static void add_event(struct model_world *w, uint64_t bytes)
{
    budget_of(w)->record_bytes += bytes;
    budget_of(w)->has_progress = true;
}

// A snapshot that is saved late repeats a finish, and the other snapshots of its stage. Asking
// again for the same finishes must not write more.
static void add_request(struct model_world *w, uint32_t coordinator, bool is_timer)
{
    bool is_shuffle = coordinator == RECOUP_SHUFFLE;
    uint32_t index = is_shuffle ? w->coordinators.count : coordinator;
    struct watch_component *component = &w->invariants.own->watch.points.components[index];
    uint32_t needed = watch_component_needed(w, index);

    if (is_timer && component->budgeted == needed) {
        return;
    }
    component->budgeted = needed;
    budget_of(w)->record_bytes += finish_bytes(w);
    for (uint32_t i = 0; !is_shuffle && i < w->coordinators.count; i++) {
        if (w->coordinators.list[i].stage == w->coordinators.list[index].stage) {
            budget_of(w)->record_bytes += snapshot_bytes(w, i);
        }
    }
}

// A limit interrupts logging for the sake of the checkpoint that follows, or to report once that a
// component's snapshot is too large.
static void add_overflow(struct model_world *w)
{
    struct watch_log_budget *budget = budget_of(w);

    if (!budget->has_progress &&
        budget->n_reported++ >= w->invariants.own->watch.points.n_oversize) {
        budget->has_violation = true;
        invariants_report(w, "S19", NULL,
                          "JobManager %u interrupts logging again, although a checkpoint can cover "
                          "nothing more",
                          w->master.incarnation);
    }
    budget->has_progress = false;
    budget->states += STATES_PER_FAULT;
}

static void add_action(struct model_world *w, const struct recoup_action *action, bool is_timer)
{
    struct watch_log_budget *budget = budget_of(w);

    if (action->type == RECOUP_ACTION_TAKE_SNAPSHOT) {
        add_request(w, action->take_snapshot.coordinator, is_timer);
    } else if (action->type == RECOUP_ACTION_RESET_SUBTASKS) {
        add_event(w, RECORD_BYTES + (uint64_t)action->reset_subtasks.n_ranges * RANGE_BYTES);
    } else if (action->type == RECOUP_ACTION_ADOPT_SUBTASKS) {
        for (uint32_t i = 0; i < action->adopt_subtasks.n_ranges; i++) {
            add_event(w, action->adopt_subtasks.ranges[i].count * finish_bytes(w));
        }
    } else if (action->type == RECOUP_ACTION_CREATE) {
        budget->files++;
    }
}

// An interruption can precede the action that tells of its cause, such as an adoption.
static void add_update(struct model_world *w, const struct recoup_update *update, bool is_timer)
{
    for (uint32_t i = 0; i < update->n_actions; i++) {
        add_action(w, &update->actions[i], is_timer);
    }
    for (uint32_t i = 0; i < update->n_actions; i++) {
        if (update->actions[i].type == RECOUP_ACTION_PROTECTION_LOST &&
            update->actions[i].protection_lost.error == RECOUP_ELIMIT) {
            add_overflow(w);
        }
    }
}

// An error is a new fault only if the storage has made something durable since the last one.
static void add_operation(struct model_world *w, const struct recoup_event *event)
{
    static const enum recoup_action_type persisting[] = {
        [RECOUP_DURABLE_AT_FLUSH] = RECOUP_ACTION_FLUSH,
        [RECOUP_DURABLE_AT_SYNC] = RECOUP_ACTION_SYNC,
        [RECOUP_DURABLE_AT_CLOSE] = RECOUP_ACTION_CLOSE};
    struct watch_log_budget *budget = budget_of(w);

    if (event->io.error != 0) {
        budget->states += budget->is_failing ? 0 : STATES_PER_FAULT;
        budget->is_failing = true;
        budget->must_remove = false; // the next checkpoint tries again
    } else if (budget->operation == persisting[w->config->storage.durable_at]) {
        budget->is_failing = false;
    }
    if (recoup_phase(w->master.job) < RECOUP_PHASE_RUNNING &&
        event->io.n_names > budget->earlier_files) {
        budget->earlier_files = event->io.n_names;
    }
}

static void check_written(struct model_world *w, const struct recoup_stats *stats)
{
    struct watch_log_budget *budget = budget_of(w);
    uint64_t file_bytes = FILE_BYTES + model_record_bytes_max(w->config) / FILES_PER_RECORD +
                          (uint64_t)FILE_BYTES_PER_EARLIER_FILE * budget->earlier_files;
    uint64_t limit_bytes = COMPACTION_FACTOR * budget->record_bytes + budget->files * file_bytes +
                           (STATES_PER_FAULT + budget->states) * state_bytes(w);

    if (stats->bytes_appended > limit_bytes) {
        budget->has_violation = true;
        invariants_report(w, "S19", NULL,
                          "JobManager %u has written %llu bytes, but its events, snapshots and "
                          "faults permit %llu",
                          w->master.incarnation, (unsigned long long)stats->bytes_appended,
                          (unsigned long long)limit_bytes);
    }
}

// Once the writer rests after a checkpoint, the log has nothing that was written before it.
static void check_size(struct model_world *w, const struct recoup_stats *stats)
{
    struct watch_log_budget *budget = budget_of(w);
    bool is_in_checkpoint = recoup__job_in_checkpoint(w->master.job);

    if (is_in_checkpoint && !budget->is_in_checkpoint) {
        budget->earlier_bytes = stats->bytes_appended;
        budget->must_remove = !w->config->engine.distrusts_storage && w->zombies.newest == 0;
    }
    budget->is_in_checkpoint = is_in_checkpoint;
    if (!budget->must_remove || is_in_checkpoint || !stats->protected_now ||
        stats->bytes_waiting > 0 || w->invariants.own->watch.writer.is_busy ||
        recoup_deadline(w->master.job) <= w->now_ns) {
        return;
    }
    budget->must_remove = false;
    if (storage_bytes_held(w) > stats->bytes_appended - budget->earlier_bytes) {
        budget->has_violation = true;
        invariants_report(w, "S19", NULL,
                          "JobManager %u keeps files that a checkpoint has replaced",
                          w->master.incarnation);
    }
}

void watch_log_budget_step(struct model_world *w, const struct recoup_event *event,
                           const struct recoup_update *update, const struct recoup_stats *stats)
{
    struct watch_log_budget *budget = budget_of(w);
    uint64_t overflows = recoup__job_overflows(w->master.job);

    if (budget->has_violation) {
        return;
    }
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        add_event(w, finish_bytes(w));
    } else if (event->type == RECOUP_EVENT_STAGE_INITIALIZED || event->type == RECOUP_EVENT_START) {
        add_event(w, RECORD_BYTES);
    } else if (event->type == RECOUP_EVENT_IO) {
        add_operation(w, event);
    }
    // A compaction can make a late snapshot unusable, which is then taken again.
    budget->has_progress |=
        budget->new_snapshots != w->invariants.own->watch.points.new_snapshots ||
        (stats->protected_now && budget->is_in_checkpoint &&
         recoup__job_in_checkpoint(w->master.job));
    budget->new_snapshots = w->invariants.own->watch.points.new_snapshots;
    // A full queue also ends the checkpoint that would resume logging, without a second report.
    if (overflows > budget->overflows && budget->is_in_checkpoint && !stats->protected_now &&
        !recoup__job_in_checkpoint(w->master.job)) {
        budget->states++;
    }
    budget->overflows = overflows;
    add_update(w, update, event->type == RECOUP_EVENT_TIMER);
    budget->operation = w->invariants.own->watch.writer.operation.type;
    if (event->type == RECOUP_EVENT_IO) {
        check_written(w, stats);
    }
    check_size(w, stats);
}
