// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/checks/evidence.h"

#include "models/checks/internal.h"
#include "models/checks/reference.h"
#include "sim/banned.h"

void invariant_tally_add(struct invariant_tally *tally, struct invariant_blame blame, uint32_t gid,
                         uint32_t attempt)
{
    struct invariant_tally_row *row = tally->rows;

    while (row < tally->rows + tally->n_rows &&
           (row->blame.hazard != blame.hazard || row->blame.root != blame.root)) {
        row++;
    }
    if (row == tally->rows + tally->n_rows) {
        SIM_ALWAYS(tally->n_rows < INVARIANT_TALLY_ROWS);
        *row = (struct invariant_tally_row){.blame = blame, .gid = gid, .attempt = attempt};
        tally->n_rows++;
    }
    row->n++;
}

// --- files ---------------------------------------------------------------------------------------

static struct invariant_file *file_entry(struct model_world *w, const struct model_file *file)
{
    struct sim_chunks *files = &w->invariants.own->files;
    uint64_t epoch = 0;

    SIM_ASSERT(file->number > 0);
    while (sim_chunks_count(files) < file->number) {
        if (sim_chunks_push(files) == NULL) {
            w->error = SIM_ENOMEM;
            return NULL;
        }
    }
    struct invariant_file *entry = sim_chunks_at(files, file->number - 1);
    if (entry->incarnation == 0) {
        entry->incarnation = file->incarnation;
        (void)reference_file_name(w, file->name, &epoch, &entry->index); // S15 reports other names
    }
    return entry;
}

void invariants_file_appended(struct model_world *w, const struct model_file *file, uint64_t event)
{
    struct invariant_file *entry = w->invariants.on ? file_entry(w, file) : NULL;

    if (entry != NULL && event > entry->last_event) {
        struct invariant_incarnation *writer = invariant_incarnation_of(w, file->incarnation);

        entry->last_event = event;
        // librecoup also numbers records of its own, which no step returns.
        writer->accepted = event > writer->accepted ? event : writer->accepted;
    }
}

void invariants_file_vanished(struct model_world *w, const struct model_file *file)
{
    if (w->invariants.on && invariants_reserve(w) &&
        invariant_incarnation_of(w, file->incarnation)->has_io_error) {
        w->invariants.own->has_lost_abandoned_file = true;
    }
}

void invariants_file_harmed(struct model_world *w, const struct model_file *file,
                            enum model_file_fate fate)
{
    struct invariant_file *entry = w->invariants.on ? file_entry(w, file) : NULL;

    // A deposed master can remove a file before its successor has started.
    if (entry != NULL && invariants_reserve(w) &&
        (fate != MODEL_FILE_COMPACTED || entry->fate == MODEL_FILE_INTACT)) {
        struct invariant_incarnation *own = invariant_incarnation_of(w, w->master.incarnation);

        // If a deposed master still runs, the removal may be its own.
        if (fate == MODEL_FILE_WIPED && !own->wipes && w->zombies.alive == 0) {
            own->wipes = true;
            own->wipes_sound_log = invariant_log_blame(w).hazard == NULL;
        }
        entry->fate = fate;
        w->invariants.own->has_lost_power |= fate == MODEL_FILE_LOST_POWER;
    }
}

// A replay that stops at holes is a remedy only if sequence numbers show where a file lost its end.
struct invariant_blame invariant_power_blame(const struct model_world *w)
{
    return invariant_blame(w, invariants_hazard_active(w, "H9")    ? "H9"
                              : invariants_hazard_active(w, "H13") ? "H5"
                                                                   : NULL);
}

static struct invariant_blame file_blame(const struct model_world *w,
                                         const struct invariant_file *file)
{
    const struct model_reference *reference = w->invariants.reference;

    switch (file->fate) {
    case MODEL_FILE_REPLACED:
        return invariant_blame(w, "H16");
    case MODEL_FILE_WIPED:
        return invariant_blame(w, "H11");
    case MODEL_FILE_LOST_POWER:
        return invariant_power_blame(w);
    case MODEL_FILE_INTACT:
    case MODEL_FILE_COMPACTED:
        break;
    }
    return invariant_blame(w, reference->gap && file->index >= reference->gap_index ? "H12" : NULL);
}

struct invariant_blame invariant_records_blame(struct model_world *w, uint32_t incarnation,
                                               uint64_t first_event, uint64_t last_event)
{
    const struct sim_chunks *files = &w->invariants.own->files;
    struct invariant_blame blame = {0};

    SIM_ASSERT(first_event <= last_event);
    for (uint64_t i = 0; i < sim_chunks_count(files) && blame.hazard == NULL; i++) {
        const struct invariant_file *file = sim_chunks_at(files, i);

        if (file->incarnation != incarnation || file->last_event < first_event) {
            // A replay that stops at holes does not get past an earlier file that was replaced.
            if (file->fate == MODEL_FILE_REPLACED && file->incarnation <= incarnation &&
                !invariants_hazard_active(w, "H9")) {
                blame = file_blame(w, file);
            }
            continue;
        }
        blame = file_blame(w, file);
        // Its records share the fate of the checkpoint, which is in later files.
        for (uint64_t k = i + 1; file->fate == MODEL_FILE_COMPACTED && blame.hazard == NULL &&
                                 k < sim_chunks_count(files);
             k++) {
            blame = file_blame(w, sim_chunks_at(files, k));
        }
        if (file->last_event >= last_event) {
            break;
        }
    }
    return blame;
}

struct invariant_blame invariant_log_blame(struct model_world *w)
{
    const struct sim_chunks *files = &w->invariants.own->files;
    struct invariant_blame blame = {0};

    for (uint64_t i = sim_chunks_count(files); i > 0 && blame.hazard == NULL; i--) {
        const struct invariant_file *file = sim_chunks_at(files, i - 1);

        blame = file->incarnation != 0 ? file_blame(w, file) : blame;
    }
    return blame;
}

// --- taints --------------------------------------------------------------------------------------

void invariant_taint(struct model_world *w, uint32_t gid, struct invariant_blame blame)
{
    struct model_invariant_private *own = w->invariants.own;

    if (blame.hazard == NULL) {
        return;
    }
    if (own->taints == NULL) {
        own->taints =
            world_alloc(w, (size_t)w->n_subtasks + w->config->n_stages, sizeof(*own->taints));
    }
    if (own->taints != NULL) {
        own->taints[gid] = (struct invariant_taint){blame, w->now_ns, w->n_attempts};
        own->taints[w->n_subtasks + world_stage_of(w, gid)] = own->taints[gid];
    }
}

// A restored attempt outlives its input if the record of a producer was destroyed, even if no
// master in between knew either of them.
static struct invariant_blame destroyed_producer_blame(struct model_world *w, uint32_t attempt,
                                                       uint32_t first_gid, uint32_t n_gids)
{
    struct invariant_blame blame = {0};

    if (world_attempt(w, attempt)->incarnation == w->master.incarnation) {
        return blame;
    }
    for (uint32_t i = 0; i < attempt && blame.hazard == NULL; i++) {
        const struct model_attempt *a = world_attempt(w, i);

        if (a->gid - first_gid < n_gids && a->event != 0 && !reference_readable(w, i)) {
            blame = invariant_records_blame(w, a->incarnation, a->event, a->event);
        }
    }
    return blame;
}

static struct invariant_blame producers_blame(struct model_world *w,
                                              const struct recoup_edge_spec *edge, uint32_t attempt)
{
    const struct invariant_taint *taints = w->invariants.own->taints;
    const struct model_world_stage *producer = &w->stages[edge->producer];
    const struct model_world_stage *consumer = &w->stages[edge->consumer];
    bool is_pointwise = edge->exchange == RECOUP_POINTWISE;
    uint32_t first = 0;
    uint32_t count = producer->capacity;

    if (is_pointwise) {
        recoup_pointwise_producers(producer->parallelism, consumer->parallelism,
                                   world_attempt(w, attempt)->gid - consumer->gid_first, &first,
                                   &count);
    }
    first += producer->gid_first;
    for (uint32_t i = 0; taints != NULL && i < (is_pointwise ? count : 1); i++) {
        uint32_t index = is_pointwise ? first + i : w->n_subtasks + edge->producer;

        if (attempt < taints[index].n_attempts) {
            return taints[index].blame;
        }
    }
    return destroyed_producer_blame(w, attempt, first, count);
}

// A deposed master that had reset the attempt in its recovery does not name it in a later reset of
// its producer. That record can arrive after a successor has restored the attempt once, and the
// history of a replay then knows only the successor's decision.
static struct invariant_blame late_reset_blame(struct model_world *w, uint32_t attempt)
{
    const struct sim_chunks *takings = &w->invariants.own->takings;

    for (uint32_t i = 0; w->zombies.newest > 0 && i < sim_chunks_count(takings); i++) {
        const struct invariant_taking *taking = sim_chunks_at(takings, i);

        if (taking->attempt == attempt && taking->how != INVARIANT_RUNNING &&
            taking->incarnation <= w->zombies.newest &&
            reference_readable_event(w, taking->incarnation) > taking->event) {
            return invariant_blame(w, "H16");
        }
    }
    return (struct invariant_blame){0};
}

// The attempt counts again, without an adoption, because the recovery that dropped it logged no
// reset. A later reset of its producer then omits it, even if no finish follows in the log.
static struct invariant_blame unlogged_reset_blame(struct model_world *w, uint32_t attempt)
{
    const struct sim_chunks *takings = &w->invariants.own->takings;

    for (uint32_t i = 0; i < sim_chunks_count(takings); i++) {
        const struct invariant_taking *taking = sim_chunks_at(takings, i);

        if (taking->attempt == attempt && taking->how <= INVARIANT_IN_RECOVERY &&
            invariant_shadow_of(w, attempt)->adopted == 0) {
            return invariant_blame(w, "H19");
        }
    }
    return (struct invariant_blame){0};
}

struct invariant_blame invariant_mixing_blame(struct model_world *w, uint32_t attempt)
{
    const struct invariant_taint *taints = w->invariants.own->taints;
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_world_stage *stage = &w->stages[a->stage];
    struct invariant_blame blame = {0};

    // H29 has reset the subtask itself, so it explains only its consumers.
    if (taints != NULL && attempt < taints[a->gid].n_attempts &&
        taints[a->gid].blame.hazard != invariant_blame(w, "H29").hazard) {
        return taints[a->gid].blame;
    }
    for (uint32_t e = 0; e < stage->n_in_edges && blame.hazard == NULL; e++) {
        blame = producers_blame(w, &w->edges[stage->in_edges[e]], attempt);
    }
    blame = blame.hazard != NULL ? blame : late_reset_blame(w, attempt);
    return blame.hazard != NULL ? blame : unlogged_reset_blame(w, attempt);
}

struct invariant_taint invariant_subtask_taint(const struct model_world *w, uint32_t gid)
{
    const struct invariant_taint *taints = w->invariants.own->taints;

    return taints != NULL ? taints[gid] : (struct invariant_taint){0};
}

struct invariant_taint invariant_stage_taint(const struct model_world *w, uint32_t stage)
{
    const struct invariant_taint *taints = w->invariants.on ? w->invariants.own->taints : NULL;

    for (uint32_t i = 0; taints != NULL && i < w->stages[stage].parallelism; i++) {
        const struct model_subtask *subtask = &w->subtasks[w->stages[stage].gid_first + i];

        if (subtask->state == MODEL_SUBTASK_FINISHED &&
            subtask->attempt < taints[w->n_subtasks + stage].n_attempts) {
            return taints[w->n_subtasks + stage];
        }
    }
    return (struct invariant_taint){0};
}
