// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/schedule.h"

#include <string.h>

#include "models/duration.h"
#include "models/world.h"

#include "sim/banned.h"

// How often a waiting attempt checks for its input. Such attempts are rare, so polling is cheap.
#define INPUT_POLL_NS INT64_C(1000000000)

// --- slots --------------------------------------------------------------------------------------

int schedule_init(struct model_world *w)
{
    struct model_schedule *s = &w->schedule;
    uint32_t workers = w->config->cluster.workers;

    SIM_ASSERT(workers > 0 && w->config->cluster.slots > 0);
    s->words_per_worker = (w->config->cluster.slots + 63u) / 64u;
    s->free_slots = world_alloc(w, (size_t)workers * s->words_per_worker, sizeof(uint64_t));
    if (s->free_slots == NULL || bitset_init(&s->free_workers, w->arena, workers) != 0 ||
        bitset_init(&s->ready, w->arena, w->n_subtasks) != 0 || placement_init(w) != 0)
        return SIM_ENOMEM;
    SIM_ASSERT(s->ready.size == w->n_subtasks);
    return 0;
}

static uint64_t *slots_of(const struct model_world *w, uint32_t worker)
{
    SIM_DEBUG_ASSERT(worker < w->config->cluster.workers);
    return w->schedule.free_slots + (size_t)worker * w->schedule.words_per_worker;
}

bool schedule_is_slot_free(const struct model_world *w, uint32_t worker, uint32_t slot)
{
    return (slots_of(w, worker)[slot / 64u] >> (slot % 64u) & 1u) != 0;
}

static bool any_slot_free(struct model_world *w, uint32_t worker)
{
    const uint64_t *words = slots_of(w, worker);

    for (uint32_t i = 0; i < w->schedule.words_per_worker; i++)
        if (words[i] != 0)
            return true;
    return false;
}

static bool is_blocked(const struct model_world *w, uint32_t worker)
{
    return w->config->speculation.enabled && blocks_has_worker(w, worker);
}

void schedule_worker_usable(struct model_world *w, uint32_t worker)
{
    uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(w->workers.list[worker].registered == w->master.incarnation);
    for (uint32_t slot = 0; slot < slots && !is_blocked(w, worker); slot++)
        if (w->workers.slot_attempt[(size_t)worker * slots + slot] == MODEL_NONE)
            slots_of(w, worker)[slot / 64u] |= UINT64_C(1) << (slot % 64u);
    if (any_slot_free(w, worker))
        bitset_add(&w->schedule.free_workers, worker);
    schedule_deploy(w);
}

void schedule_worker_gone(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(worker < w->config->cluster.workers);
    memset(slots_of(w, worker), 0, w->schedule.words_per_worker * sizeof(uint64_t));
    bitset_remove(&w->schedule.free_workers, worker);
    placement_release(w, worker, 1);
    SIM_DEBUG_ASSERT(!any_slot_free(w, worker));
}

void schedule_slot_free(struct model_world *w, uint32_t worker, uint32_t slot)
{
    SIM_ASSERT(slot < w->config->cluster.slots);
    if (w->workers.list[worker].registered != w->master.incarnation || is_blocked(w, worker))
        return;
    SIM_ASSERT(!schedule_is_slot_free(w, worker, slot));
    placement_keep(w, worker, slot);
    slots_of(w, worker)[slot / 64u] |= UINT64_C(1) << (slot % 64u);
    bitset_add(&w->schedule.free_workers, worker);
}

static uint32_t take_slot(struct model_world *w, struct model_slot place)
{
    uint64_t *words = slots_of(w, place.worker);
    uint32_t i = place.slot != MODEL_NONE ? place.slot / 64u : 0;

    while (i < w->schedule.words_per_worker && words[i] == 0)
        i++;
    SIM_ALWAYS(i < w->schedule.words_per_worker);
    uint32_t slot =
        place.slot != MODEL_NONE ? place.slot : i * 64u + (uint32_t)__builtin_ctzll(words[i]);
    SIM_ASSERT(slot < w->config->cluster.slots && schedule_is_slot_free(w, place.worker, slot));
    words[i] &= ~(UINT64_C(1) << (slot % 64u));
    if (words[i] == 0 && !any_slot_free(w, place.worker))
        bitset_remove(&w->schedule.free_workers, place.worker);
    return slot;
}

void schedule_clear(struct model_world *w)
{
    struct model_schedule *s = &w->schedule;

    bitset_clear(&s->ready);
    bitset_clear(&s->free_workers);
    memset(s->free_slots, 0,
           (size_t)w->config->cluster.workers * s->words_per_worker * sizeof(uint64_t));
    placement_release(w, 0, w->config->cluster.workers);
    if (w->config->speculation.enabled) {
        bitset_clear(&w->speculation.wanted);
        blocks_clear(w);
    }
    SIM_ASSERT(s->ready.count == 0 && s->free_workers.count == 0);
}

// --- readiness ----------------------------------------------------------------------------------

static bool stage_complete(const struct model_world *w, uint32_t stage)
{
    struct recoup_stage state;

    SIM_DEBUG_ASSERT(stage < w->config->n_stages);
    recoup_stage(w->master.job, stage, &state);
    return state.initialized && state.finished == state.parallelism;
}

uint32_t schedule_unscheduled_producers(const struct model_world *w, uint32_t gid, uint32_t count)
{
    uint32_t n = 0;

    for (uint32_t i = gid; w->config->hybrid_hangs && i < gid + count; i++)
        if (w->subtasks[i].state == MODEL_SUBTASK_FINISHED &&
            world_attempt(w, w->subtasks[i].attempt)->incarnation != w->master.incarnation)
            n++;
    return n;
}

static uint32_t unfinished_producers(const struct model_world *w,
                                     const struct recoup_edge_spec *edge, uint32_t index)
{
    const struct model_world_stage *producer = &w->stages[edge->producer];
    uint32_t first, count, unfinished = 0;

    SIM_ASSERT(edge->exchange == RECOUP_POINTWISE);
    recoup_pointwise_producers(producer->parallelism, w->stages[edge->consumer].parallelism, index,
                               &first, &count);
    for (uint32_t i = first; i < first + count; i++)
        unfinished +=
            w->subtasks[producer->gid_first + i].state == MODEL_SUBTASK_FINISHED ? 0u : 1u;
    return unfinished + schedule_unscheduled_producers(w, producer->gid_first + first, count);
}

// A waiting subtask whose inputs are complete becomes ready.
static void settle(struct model_world *w, const struct model_world_stage *stage, uint32_t gid)
{
    struct model_subtask *subtask = &w->subtasks[gid];

    SIM_DEBUG_ASSERT(gid >= stage->gid_first && gid < stage->gid_first + stage->capacity);
    if (subtask->state != MODEL_SUBTASK_WAITING || stage->blocked_inputs != 0 ||
        subtask->waiting_for != 0)
        return;
    subtask->state = MODEL_SUBTASK_READY;
    bitset_add(&w->schedule.ready, gid);
    if (subtask->lacks_size)
        unrestored_subtask_is_ready(w, gid);
}

static uint32_t count_awaited(const struct model_world *w, const struct model_world_stage *stage,
                              uint32_t index)
{
    uint32_t n = 0;

    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        if (edge->exchange == RECOUP_POINTWISE)
            n += unfinished_producers(w, edge, index);
    }
    return n;
}

// Only an assertion calls this.
__attribute__((unused)) static bool is_settled(const struct model_world *w,
                                               const struct model_world_stage *stage)
{
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        const struct model_subtask *subtask = &w->subtasks[stage->gid_first + i];
        bool waits = stage->blocked_inputs != 0 || subtask->waiting_for != 0;

        if (subtask->waiting_for != count_awaited(w, stage, i) ||
            (waits ? subtask->state == MODEL_SUBTASK_READY && !regions_apply(w)
                   : subtask->state == MODEL_SUBTASK_WAITING))
            return false;
    }
    return true;
}

static void recompute_stage(struct model_world *w, uint32_t index, bool only_canceled)
{
    struct model_world_stage *stage = &w->stages[index];
    bool has_pointwise = false, was_blocked = stage->blocked_inputs != 0;

    SIM_ASSERT(stage->parallelism <= stage->capacity);
    stage->blocked_inputs = 0;
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        has_pointwise = has_pointwise || edge->exchange == RECOUP_POINTWISE;
        if (edge->exchange != RECOUP_ALL_TO_ALL)
            continue;
        if (!stage_complete(w, edge->producer))
            stage->blocked_inputs++;
        if (schedule_unscheduled_producers(w, producer->gid_first, producer->parallelism) > 0)
            stage->blocked_inputs++;
    }
    // A lost worker causes a failure for each reader, so visiting every subtask would be quadratic.
    if (!has_pointwise && stage->blocked_inputs != 0 &&
        bitset_count_range(&w->schedule.ready, stage->gid_first, stage->parallelism) == 0)
        return;
    if (only_canceled && was_blocked == (stage->blocked_inputs != 0) &&
        !(has_pointwise && w->schedule.has_taken_back)) {
        SIM_DEBUG_ASSERT(is_settled(w, stage));
        return;
    }
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        struct model_subtask *subtask = &w->subtasks[stage->gid_first + i];
        subtask->waiting_for = has_pointwise ? count_awaited(w, stage, i) : 0;
        // Flink leaves a subtask scheduled if a restart that does not include it resets an input.
        if (subtask->state == MODEL_SUBTASK_READY && !regions_apply(w) &&
            (stage->blocked_inputs != 0 || subtask->waiting_for != 0)) {
            subtask->state = MODEL_SUBTASK_WAITING;
            bitset_remove(&w->schedule.ready, stage->gid_first + i);
        }
        settle(w, stage, stage->gid_first + i);
    }
}

void schedule_recompute(struct model_world *w, bool only_canceled)
{
    SIM_ASSERT(w->master.job != NULL);
    for (uint32_t i = 0; i < w->config->n_stages; i++)
        recompute_stage(w, i, only_canceled);
    w->schedule.has_taken_back = false;
    SIM_ASSERT(SIM_ERGO(w->schedule.ready.count > 0, w->n_subtasks > 0));
}

static void unblock_stage(struct model_world *w, uint32_t consumer)
{
    struct model_world_stage *stage = &w->stages[consumer];

    SIM_ASSERT(stage->blocked_inputs > 0);
    stage->blocked_inputs--;
    if (stage->blocked_inputs != 0)
        return;
    for (uint32_t i = 0; i < stage->parallelism; i++)
        settle(w, stage, stage->gid_first + i);
}

static void unblock_pointwise(struct model_world *w, const struct recoup_edge_spec *edge,
                              uint32_t index)
{
    const struct model_world_stage *producer = &w->stages[edge->producer];
    const struct model_world_stage *consumer = &w->stages[edge->consumer];
    uint32_t first, count;

    SIM_ASSERT(edge->exchange == RECOUP_POINTWISE);
    recoup_pointwise_consumers(producer->parallelism, consumer->parallelism, index, &first, &count);
    for (uint32_t i = first; i < first + count; i++) {
        struct model_subtask *subtask = &w->subtasks[consumer->gid_first + i];
        SIM_ASSERT(subtask->waiting_for > 0);
        subtask->waiting_for--;
        settle(w, consumer, consumer->gid_first + i);
    }
}

void schedule_finished(struct model_world *w, uint32_t index, uint32_t gid, bool complete)
{
    const struct model_world_stage *stage = &w->stages[index];

    SIM_DEBUG_ASSERT(complete == stage_complete(w, index));
    SIM_ASSERT(w->subtasks[gid].state == MODEL_SUBTASK_FINISHED);
    if (complete && w->config->stages[index].appends_once)
        output_append(w, index, true);
    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        if (w->stages[edge->consumer].parallelism == 0)
            continue; // it counts its inputs when it is initialized
        if (edge->exchange == RECOUP_POINTWISE)
            unblock_pointwise(w, edge, gid - stage->gid_first);
        else if (complete)
            unblock_stage(w, edge->consumer);
    }
}

void schedule_stage_initialized(struct model_world *w, uint32_t stage)
{
    SIM_ASSERT(w->stages[stage].parallelism > 0);
    recompute_stage(w, stage, false);
    if (w->config->speculation.enabled)
        speculation_stage_changed(w, stage);
}

// --- deployment ---------------------------------------------------------------------------------

uint64_t schedule_output_bytes(struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];
    const struct model_stage *spec = &w->config->stages[stage - w->stages];
    int64_t drawn = world_sample(w, &spec->output, MODEL_STREAM_OUTPUT, attempt->gid,
                                 spec->rerun_fresh ? attempt->number : 0,
                                 attempt->gid - stage->gid_first);

    SIM_DEBUG_ASSERT(attempt->gid >= stage->gid_first);
    return stage->coordinator == MODEL_NONE ? (uint64_t)drawn
                                            : splits_output_bytes(w, attempt, (uint64_t)drawn);
}

uint64_t schedule_stored_bytes(struct model_world *w, const struct model_attempt *attempt)
{
    // This repeats the draw of the finish report, so it is neither counted nor observed.
    uint64_t drawn = w->draws.counts[MODEL_STREAM_OUTPUT];
    struct model_draw *last_draws = w->last_draws;

    w->last_draws = NULL;
    uint64_t bytes = schedule_output_bytes(w, attempt);
    w->draws.counts[MODEL_STREAM_OUTPUT] = drawn;
    w->last_draws = last_draws;
    return bytes;
}

// Flink deploys such a subtask with an unknown channel, and tells it when the producer finishes.
static bool lacks_input(const struct model_world *w, uint32_t gid)
{
    return w->stages[world_stage_of(w, gid)].blocked_inputs != 0 ||
           w->subtasks[gid].waiting_for != 0;
}

static void deploy(struct model_world *w, uint32_t gid)
{
    const struct model_slot place = placement_choose(w, gid);
    const uint32_t worker = place.worker;
    struct model_subtask *subtask = &w->subtasks[gid];
    struct model_attempt *attempt = sim_chunks_push_uncleared(&w->attempts);
    const bool is_copy = w->speculation.wanted.count > 0 && bitset_has(&w->speculation.wanted, gid);

    SIM_ASSERT(is_copy || subtask->state == MODEL_SUBTASK_READY);
    if (attempt == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    uint32_t index = w->n_attempts++, stage = world_stage_of(w, gid);
    *attempt = (struct model_attempt){.gid = gid,
                                      .worker = worker,
                                      .incarnation = w->master.incarnation,
                                      .splits = MODEL_NONE,
                                      .slot = (uint16_t)take_slot(w, place),
                                      .stage = (uint16_t)stage,
                                      .state = MODEL_ATTEMPT_DEPLOYING,
                                      .cause = MODEL_CAUSE_COUNT,
                                      .number = subtask->attempts};
    if (subtask->attempts < UINT16_MAX)
        subtask->attempts++;
    subtask->state = MODEL_SUBTASK_ACTIVE;
    if (w->config->speculation.enabled)
        speculation_deployed(w, index);
    if (w->error != 0)
        return;
    if (is_copy)
        copies_add(w, index);
    else
        world_set_attempt(w, subtask, index);
    attempt->awaits_input = lacks_input(w, gid);
    const bool fails = shuffle_rejects_output(w, stage);
    if (w->steps != NULL)
        steps_slot(w, index, fails);
    attempt->start_ns = w->now_ns + w->scheduling_delay_ns +
                        world_sample(w, &w->config->cluster.deploy, MODEL_STREAM_DEPLOY, gid,
                                     attempt->number, gid - w->stages[stage].gid_first);
    // A reader gets its first split only when the coordinator has time for it.
    if (attempt->start_ns < cpu_coordinator_free_ns(w, stage))
        attempt->start_ns = cpu_coordinator_free_ns(w, stage);
    if (fails)
        master_deployment_fails(w, index);
    worker_occupy(w, index);
    if (attempt->state == MODEL_ATTEMPT_DEPLOYING)
        ledger_deployed(w, index);
    if (attempt->state == MODEL_ATTEMPT_DEPLOYING && w->workers.list[worker].frozen)
        master_deployment_waits(w, index);
    world_push(w, attempt->start_ns, MODEL_EVENT_ATTEMPT_START, index, 0);
}

static bool has_free_slots(struct model_world *w, uint64_t needed)
{
    const struct model_bitset *workers = &w->schedule.free_workers;
    uint64_t n = 0;

    for (uint32_t worker = bitset_first(workers); worker != MODEL_BITSET_END && n < needed;
         worker = bitset_next(workers, worker + 1)) {
        for (uint32_t slot = 0; slot < w->config->cluster.slots; slot++)
            n += schedule_is_slot_free(w, worker, slot) ? 1 : 0;
    }
    return n >= needed;
}

// Flink deploys the copies of one check only when all of them have slots
// (DefaultExecutionDeployer.waitForAllSlotsAndDeploy). Returns whether the earliest ones did.
static bool deploy_copies(struct model_world *w)
{
    struct model_speculation_state *s = &w->speculation;
    int64_t at_ns;

    if (!has_free_slots(w, copies_find_batch(w, &at_ns)))
        return false;
    for (uint32_t gid = bitset_first(&s->wanted); gid != MODEL_BITSET_END;
         gid = bitset_next(&s->wanted, gid + 1)) {
        while (bitset_has(&s->wanted, gid) && s->requests[gid].at_ns == at_ns && w->error == 0 &&
               w->schedule.free_workers.count > 0)
            deploy(w, gid);
    }
    return w->error == 0;
}

void schedule_deploy(struct model_world *w)
{
    struct model_schedule *s = &w->schedule;

    if (!w->master.running || w->ended)
        return;
    SIM_ASSERT(w->master.alive && w->master.started);
    placement_begin(w);
    while (s->ready.count > 0 && s->free_workers.count > 0 && w->error == 0) {
        deploy(w, bitset_take(&s->ready));
        if (w->outage.open)
            outage_end(w);
    }
    while (w->speculation.wanted.count > 0 && s->free_workers.count > 0 && deploy_copies(w))
        continue;
    if (w->speculation.has_lost_timer)
        blocks_await_slots(w);
}

// --- attempts ------------------------------------------------------------------------------------

static int64_t find_duration_ns(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    const int64_t ns = w->config->stages[attempt->stage].source.pools_reruns
                           ? pooling_duration_ns(w, index)
                           : duration_sample_ns(w, attempt, MODEL_STREAM_DURATION, attempt->gid,
                                                attempt->gid - w->stages[attempt->stage].gid_first);

    return w->workers.last_slow_ns > w->now_ns ? worker_slowed_ns(w, attempt->worker, w->now_ns, ns)
                                               : ns;
}

void schedule_attempt_start(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    uint32_t stage = attempt->stage;

    if (attempt->state != MODEL_ATTEMPT_DEPLOYING)
        return; // its worker or its master died meanwhile, or it was cancelled
    SIM_ASSERT(attempt->start_ns == w->now_ns);
    SIM_ASSERT(w->workers.list[attempt->worker].alive);
    if (w->workers.list[attempt->worker].frozen) {
        attempt->start_ns = w->workers.list[attempt->worker].thaws_ns;
        world_push(w, attempt->start_ns, MODEL_EVENT_ATTEMPT_START, index, 0);
        return;
    }
    if (attempt->awaits_input && lacks_input(w, attempt->gid)) {
        attempt->start_ns += INPUT_POLL_NS;
        world_push(w, attempt->start_ns, MODEL_EVENT_ATTEMPT_START, index, 0);
        return;
    }
    attempt->state = MODEL_ATTEMPT_RUNNING;
    ledger_started(w, index);
    if (w->steps != NULL)
        steps_write(w, "run attempt=%" PRIu32, index);
    // The worker reports the start and expects an answer (TaskExecutor.updateTaskExecutionState).
    if (w->master.thaws_ns > w->now_ns)
        master_call_waits(w, index, w->now_ns, MODEL_INCIDENT_START_TIMED_OUT);
    if (!inputs_found(w, index))
        return;
    if (w->config->stages[stage].commits)
        output_commit(w, index);
    if (w->config->stages[stage].appends_once)
        output_append(w, stage, false);
    if (w->config->stages[stage].writes_directly)
        output_write(w, index);
    if (attempt->incarnation > 1)
        unrestored_attempt_starts(w, index);
    bool pulls = splits_are_pulled(w, stage);
    // A draw is a long chain of dependent operations: before the checks the processor does both at
    // once.
    if (!pulls)
        attempt->end_ns = w->now_ns + find_duration_ns(w, index);
    if (w->stages[stage].coordinator != MODEL_NONE)
        splits_attempt_started(w, index);
    if (w->workers.last_thaw_ns > w->now_ns)
        inputs_await_frozen(w, index);
    invariants_attempt_started(w, index);
    if (!pulls)
        world_push(w, attempt->end_ns, MODEL_EVENT_ATTEMPT_END, index, 0);
    if (attempt->incarnation > 1)
        unrestored_reader_registers(w, stage);
}

void schedule_attempt_end(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    bool writes = w->stages[attempt->stage].has_consumers;

    if (attempt->state == MODEL_ATTEMPT_RUNNING && attempt->end_ns > w->now_ns) {
        world_push(w, attempt->end_ns, MODEL_EVENT_ATTEMPT_END, index,
                   0); // its worker froze or slowed
    } else if (attempt->state == MODEL_ATTEMPT_RUNNING &&
               (attempt->cut || (attempt->closed && writes))) {
        master_attempt_failed(w, index, MODEL_INPUTS_THERE);
    } else if (attempt->state == MODEL_ATTEMPT_RUNNING) {
        attempt->state = MODEL_ATTEMPT_REPORTING;
        ledger_stopped(w, index);
        if (writes)
            worker_hold(w, index);
        world_push(w, w->now_ns + worker_latency_to_master(w, attempt->worker),
                   MODEL_EVENT_FINISH_REPORT, index, 0);
        worker_task_ended(w, attempt->worker);
    } else if (attempt->state == MODEL_ATTEMPT_ORPHANED) {
        // It finishes with nobody to tell, or a master that hangs; the data exists, and the next
        // master will be told of it.
        ledger_orphan_ends(w, index);
        attempt->state = MODEL_ATTEMPT_ENDED;
        if (writes && !attempt->closed && !attempt->cut)
            worker_hold(w, index);
        worker_vacate(w, index);
        worker_task_ended(w, attempt->worker);
        if (w->zombies.alive > 0)
            (void)zombie_reported(w, index);
    }
}
