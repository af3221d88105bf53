// SPDX-License-Identifier: GPL-3.0-or-later
//
// The oracles: findings, shadow state, and the hooks about attempts and masters. The others stand
// in invariants_lineage.c, invariants_recovery.c, invariants_store.c and invariants_workers.c.
//
// The shadow state is built from the hooks alone: which attempt is held as finished, and when and
// by whom one was taken back. It is the history against which recoveries are judged.
#include "models/invariants.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

#define ATTEMPTS_CHUNK_SHIFT 12u
#define LINEAGES_AHEAD 32u
#define TAKINGS_CHUNK_SHIFT 8u
#define INCARNATIONS_CHUNK_SHIFT 5u
#define FILES_CHUNK_SHIFT 5u

// Events at one instant of virtual time beyond which it is a busy loop (L5): this many, and so many
// more for each subtask and worker, since a job of zero durations may run in one instant.
#define INSTANT_EVENTS_BASE UINT64_C(1000000)
#define INSTANT_EVENTS_EACH UINT64_C(200)

// --- findings ------------------------------------------------------------------------------------

__attribute__((format(printf, 4, 0))) static void finding_add(struct model_world *w,
                                                              const char *invariant,
                                                              struct invariant_blame blame,
                                                              const char *format, va_list arguments)
{
    struct model_invariant_state *state = &w->invariants;
    struct model_finding finding;

    if (!state->on) {
        return;
    }
    const struct model_invariant_info *info = model_invariant_find(invariant);
    SIM_ALWAYS_AT(info != NULL, w->now_ns);
    SIM_ASSERT(info->checked);
    state->total++;
    memset(&finding, 0, sizeof(finding));
    finding.invariant = info->id;
    finding.hazard = blame.hazard;
    finding.root = blame.root;
    finding.at_ns = w->now_ns;
    finding.event = w->events;
    vsnprintf(finding.message, sizeof(finding.message), format, arguments);
    model_findings_keep(state->findings, &state->n_findings, &finding);
    sim_trace_instant(w->options->trace, MODEL_TRACK_MASTER, 0, info->id, w->now_ns);
}

void invariants_report(struct model_world *w, const char *invariant, const char *hazard,
                       const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    finding_add(w, invariant, invariant_blame(w, hazard), format, arguments);
    va_end(arguments);
}

void invariants_report_blamed(struct model_world *w, const char *invariant,
                              struct invariant_blame blame, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    finding_add(w, invariant, blame, format, arguments);
    va_end(arguments);
}

uint32_t invariant_index(const struct model_world *w, uint32_t gid)
{
    uint32_t stage = world_stage_of(w, gid);

    SIM_ASSERT(stage < w->config->n_stages);
    SIM_ASSERT(gid >= w->stages[stage].gid_first);
    return gid - w->stages[stage].gid_first;
}

const char *invariant_stage_name(const struct model_world *w, uint32_t gid)
{
    uint32_t stage = world_stage_of(w, gid);

    SIM_ASSERT(stage < w->config->n_stages);
    SIM_ASSERT(w->config->stages != NULL);
    return w->config->stages[stage].name;
}

// --- set-up --------------------------------------------------------------------------------------

static uint32_t *array_of(struct model_world *w, uint32_t n, uint32_t value)
{
    uint32_t *array = world_alloc(w, n > 0 ? n : 1, sizeof(uint32_t));

    SIM_ASSERT(value == 0 || value == MODEL_NONE);
    for (uint32_t i = 0; array != NULL && i < n; i++) {
        array[i] = value;
    }
    SIM_ASSERT(array != NULL || w->error != 0);
    return array;
}

int invariants_init(struct model_world *w)
{
    struct model_invariant_private *own;
    const struct model_config *config = w->config;

    memset(&w->invariants, 0, sizeof(w->invariants));
    w->invariants.reference = world_alloc(w, 1, sizeof(*w->invariants.reference));
    if (w->invariants.reference == NULL) {
        return SIM_ENOMEM;
    }
    if (w->options->invariants != MODEL_INVARIANTS_ON) {
        return 0;
    }
    own = w->invariants.own = world_alloc(w, 1, sizeof(*own));
    w->invariants.findings =
        world_alloc_uncleared(w, MODEL_FINDINGS_MAX, sizeof(struct model_finding));
    if (own == NULL || w->invariants.findings == NULL) {
        return SIM_ENOMEM;
    }
    SIM_ASSERT(config->cluster.workers <= UINT32_MAX / config->cluster.slots);
    own->held = array_of(w, w->n_subtasks, MODEL_NONE);
    own->slots = array_of(w, config->cluster.workers * config->cluster.slots, MODEL_NONE);
    own->workers = world_alloc(w, config->cluster.workers, sizeof(*own->workers));
    own->parallelism = array_of(w, config->n_stages, 0);
    own->stage_starts = world_alloc(w, config->n_stages, sizeof(*own->stage_starts));
    own->limits = array_of(w, config->n_stages, 0);
    own->limits_log = array_of(w, config->n_stages, 0);
    own->cursor = array_of(w, w->n_edges, 0);
    sim_chunks_init(&own->lineages, w->arena, sizeof(uint64_t), ATTEMPTS_CHUNK_SHIFT);
    sim_chunks_init(&own->shadows, w->arena, sizeof(struct invariant_shadow), ATTEMPTS_CHUNK_SHIFT);
    sim_chunks_init(&own->takings, w->arena, sizeof(struct invariant_taking), TAKINGS_CHUNK_SHIFT);
    sim_chunks_init(&own->incarnations, w->arena, sizeof(struct invariant_incarnation),
                    INCARNATIONS_CHUNK_SHIFT);
    watch_init(w);
    sim_chunks_init(&own->files, w->arena, sizeof(struct invariant_file), FILES_CHUNK_SHIFT);
    own->idle_since_ns = -1;
    w->invariants.on = w->error == 0;
    return w->error;
}

uint32_t invariants_idle(const struct model_world *w, struct sim_arena_idle *idle)
{
    const struct model_invariant_state *state = &w->invariants;

    SIM_ASSERT(state->on);
    SIM_ASSERT(state->n_findings <= MODEL_FINDINGS_MAX);
    idle[0] = (struct sim_arena_idle){state->findings + state->n_findings,
                                      (MODEL_FINDINGS_MAX - state->n_findings) *
                                          sizeof(struct model_finding)};
    idle[1] = sim_chunks_idle(&state->own->lineages);
    idle[2] = sim_chunks_idle(&state->own->shadows);
    return 3;
}

bool invariants_reserve_more(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;

    SIM_ASSERT(w->invariants.on);
    SIM_ASSERT(w->n_attempts < INVARIANT_TAKEN);
    // A few in advance: attempts start one by one.
    while (sim_chunks_count(&own->lineages) < w->n_attempts + LINEAGES_AHEAD && w->error == 0) {
        uint64_t *lineage = sim_chunks_push_uncleared(&own->lineages);

        if (lineage == NULL) {
            w->error = SIM_ENOMEM;
        } else {
            *lineage = 0;
        }
    }
    while (sim_chunks_count(&own->incarnations) <= w->master.incarnation && w->error == 0) {
        w->error = sim_chunks_push(&own->incarnations) == NULL ? SIM_ENOMEM : 0;
    }
    return w->error == 0;
}

// --- what is held --------------------------------------------------------------------------------

struct invariant_shadow *invariant_shadow_change(struct model_world *w, uint32_t attempt)
{
    struct sim_chunks *shadows = &w->invariants.own->shadows;

    SIM_ASSERT(attempt < w->n_attempts);
    while (sim_chunks_count(shadows) <= attempt) {
        if (sim_chunks_push(shadows) == NULL) {
            w->error = SIM_ENOMEM;
            return NULL;
        }
    }
    return sim_chunks_at(shadows, attempt);
}

void invariant_hold(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t gid = a->gid;

    SIM_DEBUG_ASSERT(invariant_held(w, gid) == MODEL_NONE);
    w->invariants.own->held[gid] = attempt;
    if (invariant_shadow_of(w, attempt)->taking != 0) {
        invariant_shadow_change(w, attempt)->taking = 0;
    }
    invariant_add_to_sum(w, a->stage, invariant_mix(gid, attempt));
    SIM_DEBUG_ASSERT(invariant_held(w, gid) == attempt);
}

struct invariant_taking *invariant_take(struct model_world *w, uint32_t attempt,
                                        enum invariant_how how)
{
    struct model_invariant_private *own = w->invariants.own;
    uint32_t gid = world_attempt(w, attempt)->gid;
    struct invariant_taking *taking = sim_chunks_push(&own->takings);
    struct invariant_shadow *shadow = invariant_shadow_change(w, attempt);

    SIM_ASSERT(invariant_held(w, gid) == attempt);
    if (taking == NULL || shadow == NULL) {
        w->error = SIM_ENOMEM;
        return NULL;
    }
    taking->attempt = attempt;
    taking->incarnation = w->master.incarnation;
    taking->event = (uint32_t)invariant_incarnation_of(w, w->master.incarnation)->accepted;
    taking->how = (uint32_t)how;
    own->held[gid] |= INVARIANT_TAKEN;
    shadow->taking = (uint32_t)sim_chunks_count(&own->takings);
    invariant_add_to_sum(w, world_attempt(w, attempt)->stage, 0 - invariant_mix(gid, attempt));
    SIM_ASSERT(invariant_held(w, gid) == MODEL_NONE);
    return taking;
}

// --- attempts ------------------------------------------------------------------------------------

static uint32_t slot_of(const struct model_world *w, const struct model_attempt *a)
{
    SIM_DEBUG_ASSERT(a->slot < w->config->cluster.slots);
    return a->worker * w->config->cluster.slots + a->slot;
}

static bool runs(const struct model_attempt *a)
{
    SIM_DEBUG_ASSERT(a->incarnation > 0);
    return a->state == MODEL_ATTEMPT_RUNNING || a->state == MODEL_ATTEMPT_ORPHANED;
}

// W6: a slot runs one attempt at a time.
static void check_slot(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t slot = slot_of(w, a);
    uint32_t before = w->invariants.own->slots[slot];
    const struct model_attempt *other = before != MODEL_NONE ? world_attempt(w, before) : NULL;

    SIM_ASSERT(a->worker < w->config->cluster.workers);
    SIM_ASSERT(a->slot < w->config->cluster.slots);
    if (other != NULL && before != attempt && runs(other)) {
        invariants_report(w, "W6", NULL,
                          "attempt %u starts in slot %u of TaskManager %u while attempt %u still "
                          "runs there",
                          attempt, a->slot, a->worker, before);
    }
    if (!w->workers.list[a->worker].alive || w->workers.slot_attempt[slot] != attempt) {
        invariants_report(w, "W6", NULL,
                          "attempt %u starts in slot %u of TaskManager %u, which it does not "
                          "occupy",
                          attempt, a->slot, a->worker);
    }
    w->invariants.own->slots[slot] = attempt;
}

// The next attempt in the slot need not look at one that runs no more.
static void leave_slot(struct model_world *w, const struct model_attempt *a, uint32_t attempt)
{
    uint32_t *last = &w->invariants.own->slots[slot_of(w, a)];

    SIM_DEBUG_ASSERT(attempt < w->n_attempts);
    if (*last == attempt && !runs(a)) {
        *last = MODEL_NONE;
    }
}

void invariants_expect_slot(const struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);

    SIM_DEBUG_ASSERT(w->invariants.on);
    SIM_DEBUG_ASSERT(a->worker < w->config->cluster.workers);
    __builtin_prefetch(&w->invariants.own->slots[slot_of(w, a)], 1);
    __builtin_prefetch(&w->invariants.own->held[a->gid]);
}

// A master records a reset before it runs the subtask again, whatever its policies.
static void note_rerun(struct model_world *w, uint32_t attempt)
{
    uint32_t index = invariant_shadow_of(w, attempt)->taking;
    struct invariant_taking *taking =
        index != 0 ? sim_chunks_at(&w->invariants.own->takings, index - 1) : NULL;

    if (taking != NULL && taking->incarnation == w->master.incarnation &&
        taking->rerun_event == 0) {
        taking->rerun_event = (uint32_t)invariant_incarnation_of(w, taking->incarnation)->accepted;
    }
}

// T9: whoever runs again was taken back, for a reason.
static void check_rerun(struct model_world *w, uint32_t attempt)
{
    uint32_t gid = world_attempt(w, attempt)->gid;
    uint32_t held = w->invariants.own->held[gid];
    uint32_t before = held & ~INVARIANT_TAKEN;

    SIM_ASSERT(gid < w->n_subtasks);
    if (held == MODEL_NONE) {
        return;
    }
    SIM_ASSERT(before < w->n_attempts);
    note_rerun(w, before);
    if (before == held) {
        invariants_report(w, "T9", NULL,
                          "%s[%u] runs again (attempt %u) although attempt %u counts as finished",
                          invariant_stage_name(w, gid), invariant_index(w, gid), attempt, before);
    } else if (world_attempt(w, before)->cause == MODEL_CAUSE_COUNT) {
        invariants_report(w, "T9", NULL,
                          "%s[%u] runs again (attempt %u), but attempt %u has no cause of loss",
                          invariant_stage_name(w, gid), invariant_index(w, gid), attempt, before);
    }
}

void invariants_attempt_started(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);
    uint32_t stage;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    stage = a->stage;
    SIM_ASSERT(a->state == MODEL_ATTEMPT_RUNNING);
    SIM_ASSERT(w->stages[stage].parallelism > 0);
    check_slot(w, attempt);
    check_rerun(w, attempt);
    // A deployment can arrive before the cancellation that a reset of its inputs has sent after it.
    if (w->subtasks[a->gid].state != MODEL_SUBTASK_CANCELING) {
        invariants_check_inputs(w, attempt);
    }
    w->invariants.own->parallelism[stage] = w->stages[stage].parallelism;
    *invariant_lineage(w, attempt) = invariant_inputs_lineage(w, a->stage, a->gid);
}

// T1, T5, R9: one finish a subtask and attempt, and none from an earlier master's time.
static void check_finish(struct model_world *w, uint32_t attempt)
{
    struct model_attempt *a = world_attempt(w, attempt);
    uint32_t held = invariant_held(w, a->gid);

    SIM_ASSERT(a->incarnation > 0);
    if (held != MODEL_NONE) {
        invariants_report(
            w, "T1", NULL, "%s[%u] finishes with attempt %u while attempt %u counts as finished",
            invariant_stage_name(w, a->gid), invariant_index(w, a->gid), attempt, held);
    }
    if ((a->checks & INVARIANT_FINISHED) != 0) {
        invariants_report(w, "T5", NULL, "attempt %u of %s[%u] finishes for the second time",
                          attempt, invariant_stage_name(w, a->gid), invariant_index(w, a->gid));
    }
    if (a->incarnation != w->master.incarnation) {
        invariants_report(w, "R9", NULL,
                          "JobManager %u accepts attempt %u, which JobManager %u started",
                          w->master.incarnation, attempt, a->incarnation);
    }
    a->checks |= INVARIANT_FINISHED;
}

void invariants_expect_finish(const struct model_world *w, uint32_t attempt)
{
    SIM_DEBUG_ASSERT(w->invariants.on);
    __builtin_prefetch(&w->invariants.own->held[world_attempt(w, attempt)->gid], 1);
    if (attempt < sim_chunks_count(&w->invariants.own->lineages)) {
        __builtin_prefetch(invariant_lineage(w, attempt));
    }
}

void invariants_attempt_finished(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t held;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    SIM_ASSERT(w->master.alive);
    check_finish(w, attempt);
    if (*invariant_lineage(w, attempt) != invariant_inputs_lineage(w, a->stage, a->gid)) {
        invariants_report_blamed(
            w, "T4", invariant_mixing_blame(w, attempt),
            "%s[%u]: an input was reset or produced again while attempt %u ran",
            invariant_stage_name(w, a->gid), invariant_index(w, a->gid), attempt);
    }
    held = invariant_held(w, a->gid);
    if (held != MODEL_NONE) {
        invariant_take(w, held, INVARIANT_RUNNING);
    }
    invariant_hold(w, attempt);
    leave_slot(w, a, attempt);
    SIM_ASSERT(invariant_held(w, a->gid) == attempt || w->error != 0);
}

void invariants_attempt_adopted(struct model_world *w, uint32_t attempt, uint32_t event)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    struct invariant_shadow *shadow;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    if (invariant_held(w, a->gid) != MODEL_NONE || (a->checks & INVARIANT_FINISHED) == 0) {
        invariants_report(w, "T1", NULL,
                          "%s[%u] is restored with attempt %u, which never finished or competes "
                          "with another attempt",
                          invariant_stage_name(w, a->gid), invariant_index(w, a->gid), attempt);
        return;
    }
    SIM_ASSERT(w->master.running);
    invariant_hold(w, attempt);
    shadow = invariant_shadow_change(w, attempt);
    if (shadow != NULL) {
        shadow->adopted = w->master.incarnation;
        shadow->adopted_event = event;
    }
}

void invariants_check_adopted(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t gid = a->gid;

    if (!w->invariants.on || w->error != 0) {
        return;
    }
    SIM_ASSERT(invariant_held(w, gid) != MODEL_NONE);
    if (*invariant_lineage(w, attempt) != invariant_inputs_lineage(w, a->stage, gid)) {
        invariants_report_blamed(
            w, "T4", invariant_mixing_blame(w, attempt),
            "%s[%u] is restored with attempt %u, whose inputs have been replaced",
            invariant_stage_name(w, gid), invariant_index(w, gid), attempt);
    }
}

void invariants_attempt_reset(struct model_world *w, uint32_t attempt)
{
    enum invariant_how how = INVARIANT_IN_RECOVERY;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    // What was lost during the recovery is reset right after RECOVERED, like any later loss.
    if (w->master.running || w->master.todo.recovered) {
        how = invariant_incarnation_of(w, w->master.incarnation)->lost ? INVARIANT_UNPROTECTED
                                                                       : INVARIANT_RUNNING;
    }
    SIM_ASSERT(w->master.incarnation > 0);
    if (invariant_held(w, world_attempt(w, attempt)->gid) == attempt) {
        invariant_take(w, attempt, how);
    }
    SIM_ASSERT(invariant_held(w, world_attempt(w, attempt)->gid) != attempt || w->error != 0);
}

uint32_t invariants_events_accepted(struct model_world *w)
{
    if (!w->invariants.on || !invariants_reserve(w)) {
        return 0;
    }
    return (uint32_t)invariant_incarnation_of(w, w->master.incarnation)->accepted;
}

void invariants_reset_was_decided(struct model_world *w, uint32_t attempt, uint32_t n_events)
{
    const uint32_t index =
        w->invariants.on && w->error == 0 ? invariant_shadow_of(w, attempt)->taking : 0;

    if (index != 0) {
        struct invariant_taking *taking = sim_chunks_at(&w->invariants.own->takings, index - 1);

        taking->event = n_events;
    }
}

// --- the end -------------------------------------------------------------------------------------

// L5. Mostly time has moved on since the last look.
void invariants_check_instant(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;

    SIM_ASSERT(w->events >= own->instant_event);
    if (own->instant_ns != w->now_ns) {
        own->instant_ns = w->now_ns;
        own->instant_event = w->events;
        own->instant_reported = false;
        return;
    }
    uint64_t limit = INSTANT_EVENTS_BASE +
                     INSTANT_EVENTS_EACH * ((uint64_t)w->n_subtasks + w->config->cluster.workers);
    if (w->events - own->instant_event > limit && !own->instant_reported) {
        own->instant_reported = true;
        invariants_report(w, "L5", NULL, "more than %llu events at one instant",
                          (unsigned long long)limit);
    }
}

static void hand_over(struct model_world *w, struct model_result *result)
{
    const struct model_invariant_state *state = &w->invariants;

    SIM_ASSERT(result->findings == NULL);
    SIM_ASSERT(state->n_findings <= MODEL_FINDINGS_MAX);
    result->findings_total = state->total;
    if (state->n_findings == 0) {
        return;
    }
    result->findings = malloc(state->n_findings * sizeof(*result->findings));
    if (result->findings == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    memcpy(result->findings, state->findings, state->n_findings * sizeof(*result->findings));
    result->n_findings = state->n_findings;
}

void invariants_finish(struct model_world *w, struct model_result *result)
{
    SIM_ASSERT(w->ended);
    if (w->state == MODEL_JOB_TIMEOUT) {
        invariants_check_hang(w);
    }
    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    if (w->state == MODEL_JOB_FINISHED) {
        invariants_check_lineage(w);
        invariants_check_leaks(w);
    }
    invariants_check_store(w);
    if (w->master.job != NULL) {
        watch_check_counters(w);
        invariants_check_shutdown(w);
    }
    hand_over(w, result);
    SIM_ASSERT(result->n_findings <= result->findings_total);
}
