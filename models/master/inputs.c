// SPDX-License-Identifier: GPL-3.0-or-later
//
// What consumers read, and how they find out that it is gone. A consumer asks the worker that is
// said to hold a partition. A process that is gone refuses the connection at once; one that lives
// and does not have it is asked again for as long as the request back-off lasts (Flink's
// PartitionConnectionException and PartitionNotFoundException). A worker that dies while others
// still read from it fails them, whoever has read everything goes on.
//
// Reads have no timeout, and the master cancels no reader when it gives a worker up. A reader
// therefore waits for a frozen worker, and for a host that has vanished until its connection fails.
#include "models/master.h"
#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

void schedule_partition_gone(struct model_world *w, uint32_t attempt)
{
    SIM_ASSERT(attempt < w->n_attempts);
    SIM_ASSERT(world_attempt(w, attempt)->partition != MODEL_PARTITION_HELD);
    w->stages[world_attempt(w, attempt)->stage].damage++;
}

static bool output_present(struct model_world *w, uint32_t gid)
{
    const struct model_subtask *subtask = &w->subtasks[gid];

    SIM_ASSERT(gid < w->n_subtasks);
    return subtask->state == MODEL_SUBTASK_FINISHED &&
           world_attempt(w, subtask->attempt)->partition == MODEL_PARTITION_HELD;
}

// The first subtask of a stage, at or after `from` and before `to`, whose finished output is not
// there; else `to`.
static uint32_t first_missing(struct model_world *w, const struct model_world_stage *stage,
                              uint32_t from, uint32_t to)
{
    SIM_ASSERT(to <= stage->parallelism);
    while (from < to && output_present(w, stage->gid_first + from))
        from++;
    return from;
}

// The same of the whole stage. All its consumers ask, so that the answer is kept until more is
// lost.
static uint32_t first_missing_of_all(struct model_world *w, struct model_world_stage *stage)
{
    uint32_t from = stage->damage_checked == stage->damage ? stage->missing : 0;

    if (from == MODEL_NONE)
        return stage->parallelism;
    uint32_t found = first_missing(w, stage, from, stage->parallelism);
    stage->damage_checked = stage->damage;
    stage->missing = found < stage->parallelism ? found : MODEL_NONE;
    SIM_ASSERT(found <= stage->parallelism);
    return found;
}

// The producers that an attempt reads over an edge: `first` and those after it, before `end`.
static void producers_of(const struct model_world *w, const struct model_attempt *attempt,
                         const struct recoup_edge_spec *edge, uint32_t *first, uint32_t *end)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];
    uint32_t count = w->stages[edge->producer].parallelism;

    *first = 0;
    if (edge->exchange == RECOUP_POINTWISE)
        recoup_pointwise_producers(count, stage->parallelism, attempt->gid - stage->gid_first,
                                   first, &count);
    *end = *first + count;
}

// The first producer, as stage << 32 | subtask, whose output the attempt reads and which is not
// there; MODEL_INPUTS_THERE: none.
static uint64_t missing_input(struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];

    SIM_DEBUG_ASSERT(stage->parallelism > 0);
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t first, end;
        producers_of(w, attempt, edge, &first, &end);
        uint32_t found = edge->exchange == RECOUP_POINTWISE ? first_missing(w, producer, first, end)
                                                            : first_missing_of_all(w, producer);
        if (found < end)
            return (uint64_t)edge->producer << 32 | found;
    }
    return MODEL_INPUTS_THERE;
}

// True if the worker that held the output died with it.
static bool lost_with_worker(const struct model_world *w, uint64_t missing)
{
    uint32_t gid = w->stages[missing >> 32].gid_first + (uint32_t)missing;
    const struct model_subtask *subtask = &w->subtasks[gid];

    SIM_ASSERT(missing != MODEL_INPUTS_THERE);
    SIM_ASSERT(gid < w->n_subtasks);
    return subtask->state == MODEL_SUBTASK_FINISHED &&
           world_attempt(w, subtask->attempt)->partition == MODEL_PARTITION_LOST;
}

// How long a partition that is not there is asked for: the pause doubles up to its greatest value.
static int64_t asking_ns(const struct model_timeouts *timeouts)
{
    int64_t pause_ns = timeouts->request_backoff_initial_ns, sum_ns = pause_ns;

    SIM_ASSERT(pause_ns >= 0);
    while (pause_ns > 0 && pause_ns < timeouts->request_backoff_max_ns) {
        pause_ns = pause_ns > timeouts->request_backoff_max_ns / 2
                       ? timeouts->request_backoff_max_ns
                       : 2 * pause_ns;
        sum_ns += pause_ns;
    }
    SIM_ASSERT(sum_ns >= pause_ns);
    return sum_ns;
}

// Passes the reason why an input is missing on to the attempt that fails of it. Flink releases a
// consumed partition, and a restarted consumer then needs one more restart to get it back.
static void inherit_incident(struct model_world *w, uint32_t index, uint64_t missing)
{
    const struct model_subtask *producer =
        &w->subtasks[w->stages[missing >> 32].gid_first + (uint32_t)missing];
    struct model_diagnosis diagnosis = producer->state == MODEL_SUBTASK_FINISHED
                                           ? incident_of(w, producer->attempt)
                                           : (struct model_diagnosis){0};

    if (diagnosis.incident == MODEL_INCIDENT_NONE)
        diagnosis = incident_now(w, MODEL_INCIDENT_PARTITION_RELEASED, MODEL_ROOT_NO_RESTART);
    incident_mark(w, index, diagnosis);
}

// When a reader that asks a vanished host now gets its error. The readers of a worker share one
// connection to each host, and so its end. An open one ends when TCP gives up, and a new one after
// the connect timeout.
static int64_t connection_fails_ns(struct model_world *w, uint32_t index)
{
    struct model_worker *worker = &w->workers.list[world_attempt(w, index)->worker];
    int64_t vanished_ns = incident_of(w, index).at_ns;
    const struct model_timeouts *timeouts = &w->config->timeouts;
    bool has_tried = worker->connection_tried_ns >= vanished_ns && worker->connection_fails_ns > 0;

    if (has_tried && worker->connection_fails_ns > w->now_ns)
        return worker->connection_fails_ns;
    bool is_open = !has_tried && worker->has_read && worker->first_read_ns < vanished_ns;
    worker->connection_tried_ns = w->now_ns;
    worker->connection_fails_ns =
        w->now_ns + (is_open ? timeouts->tcp_timeout_ns : timeouts->connect_timeout_ns);
    return worker->connection_fails_ns;
}

static bool reads_vanished_host(const struct model_world *w, uint32_t index)
{
    return incident_of(w, index).incident == MODEL_INCIDENT_TASKMANAGER_VANISHED;
}

// Whether the attempt reads a partition that an earlier master has registered with the tier.
static bool reads_recovered_output(const struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];

    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t at, end;
        if (producer->replayed_by != w->master.incarnation)
            continue;
        for (producers_of(w, attempt, edge, &at, &end); at < end; at++) {
            uint32_t output = w->subtasks[producer->gid_first + at].attempt;
            if (world_attempt(w, output)->incarnation < attempt->incarnation)
                return true;
        }
    }
    return false;
}

// The error names no partition, so Flink restarts only the reader, which then fails again.
static bool fails_on_tier(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    if (!w->config->has_shuffle_tier || !reads_recovered_output(w, attempt))
        return false;
    invariants_report(w, "R16", "H55", "the shuffle tier refuses the recovered inputs of %s",
                      w->config->stages[attempt->stage].name);
    incident_mark(w, index,
                  incident_now(w, MODEL_INCIDENT_TIER_REJECTED_READ, MODEL_ROOT_SHUFFLE_TIER));
    master_attempt_failed(w, index, MODEL_INPUTS_THERE);
    return true;
}

// When the first of the attempt's producers is restarted; -1 if none waits for that.
static int64_t first_restart_ns(const struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];
    int64_t first_ns = -1;

    for (uint32_t e = 0; w->regions.n_pending > 0 && e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        uint32_t at, end;
        for (producers_of(w, attempt, edge, &at, &end); at < end; at++) {
            int64_t ns = regions_restart_ns(w, w->stages[edge->producer].gid_first + at);
            first_ns = ns >= 0 && (first_ns < 0 || ns < first_ns) ? ns : first_ns;
        }
    }
    return first_ns;
}

// Flink can start a reader while a finished producer waits for its restart. That restart releases
// the partition. The model assumes that the reader has not read all of it by then, and so fails.
static bool keeps_inputs(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    int64_t restart_ns = w->subtasks[attempt->gid].state == MODEL_SUBTASK_ACTIVE
                             ? first_restart_ns(w, attempt)
                             : -1;

    if (restart_ns < 0)
        return true;
    incident_mark(w, index,
                  incident_now(w, MODEL_INCIDENT_PARTITION_RELEASED, MODEL_ROOT_NO_RESTART));
    world_push(w, (restart_ns > w->now_ns ? restart_ns : w->now_ns) + 1, MODEL_EVENT_INPUT_MISSING,
               index, MODEL_INPUTS_THERE);
    return false;
}

bool inputs_found(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    struct model_worker *worker = &w->workers.list[attempt->worker];
    uint64_t missing = missing_input(w, attempt);

    SIM_DEBUG_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    if (!worker->has_read && w->stages[attempt->stage].n_in_edges > 0) {
        worker->has_read = true;
        worker->first_read_ns = w->now_ns;
    }
    if (missing == MODEL_INPUTS_THERE)
        return !fails_on_tier(w, index) && (w->regions.n_pending == 0 || keeps_inputs(w, index));
    inherit_incident(w, index, missing);
    int64_t left_ns = reads_vanished_host(w, index)  ? connection_fails_ns(w, index) - w->now_ns
                      : lost_with_worker(w, missing) ? 0
                                                     : asking_ns(&w->config->timeouts);
    if (left_ns == 0)
        master_attempt_failed(w, index, missing);
    else
        world_push(w, w->now_ns + left_ns, MODEL_EVENT_INPUT_MISSING, index, missing);
    return false;
}

void inputs_given_up(struct model_world *w, uint32_t index, uint64_t missing)
{
    if (world_attempt(w, index)->state == MODEL_ATTEMPT_RUNNING)
        master_attempt_failed(w, index, missing);
    SIM_ASSERT(world_attempt(w, index)->state != MODEL_ATTEMPT_RUNNING);
}

static void fail_at(struct model_world *w, uint32_t index, int64_t at_ns)
{
    struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    SIM_ASSERT(at_ns >= w->now_ns);
    // An event that comes too early schedules itself again.
    if (at_ns < attempt->end_ns)
        world_push(w, at_ns, MODEL_EVENT_ATTEMPT_END, index, 0);
    attempt->cut = true;
    attempt->end_ns = at_ns;
}

static int64_t reading_end_ns(const struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_stage *stage = &w->config->stages[attempt->stage];
    // An attempt that fails during its deployment ends before its start.
    int64_t runs_ns = attempt->end_ns > attempt->start_ns ? attempt->end_ns - attempt->start_ns : 0;
    int64_t share_ns =
        (int64_t)wide_muldiv((uint64_t)runs_ns, (uint64_t)stage->reading_share_nano, SIM_LAW_NANO);

    return attempt->start_ns + (share_ns > stage->reading_ns ? share_ns : stage->reading_ns);
}

// A closed connection marks every unfinished channel, and the task fails when it next polls one
// (CreditBasedPartitionRequestClientHandler.channelInactive).
static void cut(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    int64_t read_ns = reading_end_ns(w, attempt);

    if (reads_vanished_host(w, index))
        fail_at(w, index, connection_fails_ns(w, index));
    else if (attempt->stalled || !w->config->stages[attempt->stage].notices_late)
        fail_at(w, index, w->now_ns);
    else if (read_ns < attempt->end_ns)
        fail_at(w, index, read_ns);
    attempt->cut = true;
}

// The attempt in a slot of the cluster, if it still reads its inputs; else MODEL_NONE.
static uint32_t reader_in(const struct model_world *w, uint32_t slot)
{
    uint32_t index = w->workers.slot_attempt[slot];

    if (index == MODEL_NONE)
        return MODEL_NONE;
    const struct model_attempt *attempt = world_attempt(w, index);
    bool reads = attempt->state == MODEL_ATTEMPT_RUNNING &&
                 w->stages[attempt->stage].n_in_edges > 0 &&
                 (attempt->stalled || w->now_ns < reading_end_ns(w, attempt));
    return reads ? index : MODEL_NONE;
}

static uint32_t count_slots(const struct model_world *w)
{
    return w->master.running ? w->config->cluster.workers * w->config->cluster.slots : 0;
}

void inputs_worker_died(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(!w->workers.list[worker].alive);
    for (uint32_t slot = 0; slot < count_slots(w); slot++) {
        uint32_t index = reader_in(w, slot);
        uint64_t missing =
            index != MODEL_NONE ? missing_input(w, world_attempt(w, index)) : MODEL_INPUTS_THERE;
        if (missing != MODEL_INPUTS_THERE && lost_with_worker(w, missing)) {
            inherit_incident(w, index, missing);
            cut(w, index);
        }
    }
}

// --- frozen workers ------------------------------------------------------------------------------

// When all workers that hold the attempt's inputs run again, but for `ignored`; now at the
// earliest.
static int64_t inputs_thaw_ns(struct model_world *w, const struct model_attempt *attempt,
                              uint32_t ignored)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];
    int64_t thaws_ns = w->now_ns;

    for (uint32_t e = 0; e < stage->n_in_edges && !w->config->has_remote_shuffle; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        struct model_world_stage *producer = &w->stages[edge->producer];
        bool any_frozen = false;
        uint32_t at, end;
        // A frozen worker finishes nothing, so a stage without output there stays so.
        if (producer->freezes_checked == w->workers.freezes)
            continue;
        producers_of(w, attempt, edge, &at, &end);
        for (; at < end && thaws_ns < w->workers.last_thaw_ns; at++) {
            uint32_t gid = producer->gid_first + at;
            uint32_t holder = output_present(w, gid)
                                  ? world_attempt(w, w->subtasks[gid].attempt)->worker
                                  : MODEL_NONE;
            if (holder == MODEL_NONE || !w->workers.list[holder].frozen)
                continue;
            any_frozen = true;
            if (holder != ignored && w->workers.list[holder].thaws_ns > thaws_ns)
                thaws_ns = w->workers.list[holder].thaws_ns;
        }
        if (!any_frozen && at == end && edge->exchange == RECOUP_ALL_TO_ALL)
            producer->freezes_checked = w->workers.freezes;
    }
    return thaws_ns;
}

// The attempt's end already allows for a wait until `waits_ns`.
static void stall(struct model_world *w, uint32_t index, int64_t waits_ns)
{
    struct model_attempt *attempt = world_attempt(w, index);
    int64_t thaws_ns = inputs_thaw_ns(w, attempt, MODEL_NONE);

    if (w->observer != NULL && !attempt->stalled && thaws_ns > w->now_ns &&
        !w->workers.list[attempt->worker].frozen)
        observe_stall(w, index);
    attempt->stalled = thaws_ns > w->now_ns;
    // A reader that is going to fail keeps its time.
    if (thaws_ns > waits_ns && !attempt->cut)
        attempt->end_ns += thaws_ns - waits_ns;
}

int64_t inputs_wait_end_ns(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    return attempt->stalled && !attempt->cut ? inputs_thaw_ns(w, attempt, MODEL_NONE) : w->now_ns;
}

void inputs_await_frozen(struct model_world *w, uint32_t index)
{
    stall(w, index, w->now_ns);
}

void inputs_worker_froze(struct model_world *w, uint32_t worker)
{
    for (uint32_t slot = 0; slot < count_slots(w); slot++) {
        uint32_t index = reader_in(w, slot);
        if (index == MODEL_NONE)
            continue;
        struct model_attempt *attempt = world_attempt(w, index);
        const struct model_worker *own = &w->workers.list[attempt->worker];
        int64_t waits_ns = attempt->stalled ? inputs_thaw_ns(w, attempt, worker) : w->now_ns;
        stall(w, index, own->frozen && own->thaws_ns > waits_ns ? own->thaws_ns : waits_ns);
    }
}

void inputs_worker_thawed(struct model_world *w)
{
    for (uint32_t slot = 0; slot < count_slots(w); slot++) {
        uint32_t index = reader_in(w, slot);
        if (index == MODEL_NONE || !world_attempt(w, index)->stalled)
            continue;
        struct model_attempt *attempt = world_attempt(w, index);
        uint64_t missing = missing_input(w, attempt);
        if (missing != MODEL_INPUTS_THERE && !attempt->cut) {
            inherit_incident(w, index, missing);
            cut(w, index);
        }
        attempt->stalled = inputs_thaw_ns(w, attempt, MODEL_NONE) > w->now_ns;
    }
}
