// SPDX-License-Identifier: GPL-3.0-or-later
//
// What consumers read, and how they find out that it is gone. A consumer asks the worker that is
// said to hold a partition. A process that is gone refuses the connection at once; one that lives
// and does not have it is asked again for as long as the request back-off lasts (Flink's
// PartitionConnectionException and PartitionNotFoundException). A worker that dies while others
// still read from it fails them, whoever has read everything goes on.
#include "models/master.h"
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

// The first producer, as stage << 32 | subtask, whose output the attempt reads and which is not
// there; MODEL_INPUTS_THERE: none.
static uint64_t missing_input(struct model_world *w, const struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[attempt->stage];

    SIM_DEBUG_ASSERT(stage->parallelism > 0);
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t end = producer->parallelism, found;
        if (edge->exchange == RECOUP_POINTWISE) {
            uint32_t first, count;
            recoup_pointwise_producers(producer->parallelism, stage->parallelism,
                                       attempt->gid - stage->gid_first, &first, &count);
            end = first + count;
            found = first_missing(w, producer, first, end);
        } else {
            found = first_missing_of_all(w, producer);
        }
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

bool inputs_found(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint64_t missing = missing_input(w, attempt);

    SIM_DEBUG_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    if (missing == MODEL_INPUTS_THERE)
        return true;
    inherit_incident(w, index, missing);
    int64_t left_ns = lost_with_worker(w, missing) ? 0 : asking_ns(&w->config->timeouts);
    if (left_ns == 0)
        master_attempt_failed(w, index, missing);
    else
        world_push(w, w->now_ns + left_ns, MODEL_EVENT_INPUT_MISSING, index, missing);
    return false;
}

void inputs_given_up(struct model_world *w, uint32_t index, uint64_t missing)
{
    SIM_ASSERT(missing != MODEL_INPUTS_THERE);
    if (world_attempt(w, index)->state == MODEL_ATTEMPT_RUNNING)
        master_attempt_failed(w, index, missing);
    SIM_ASSERT(world_attempt(w, index)->state != MODEL_ATTEMPT_RUNNING);
}

// The attempt fails when it asks for more of its inputs: a sort or a join may work for long before.
static void cut(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    int64_t read_ns = attempt->start_ns + w->config->stages[attempt->stage].reading_ns;

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    SIM_ASSERT(read_ns > w->now_ns);
    attempt->cut = true;
    if (read_ns < attempt->end_ns) {
        attempt->end_ns = read_ns;
        world_push(w, read_ns, MODEL_EVENT_ATTEMPT_END, index, 0);
    }
}

static bool still_reads(const struct model_world *w, const struct model_attempt *attempt)
{
    uint32_t stage = attempt->stage;

    SIM_ASSERT(attempt->start_ns <= w->now_ns || attempt->state != MODEL_ATTEMPT_RUNNING);
    return attempt->state == MODEL_ATTEMPT_RUNNING && w->stages[stage].n_in_edges > 0 &&
           w->now_ns - attempt->start_ns < w->config->stages[stage].reading_ns;
}

void inputs_worker_died(struct model_world *w, uint32_t worker)
{
    uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(!w->workers.list[worker].alive);
    for (uint32_t i = 0; w->master.running && i < w->config->cluster.workers * slots; i++) {
        uint32_t attempt = w->workers.slot_attempt[i];
        if (i / slots == worker || attempt == MODEL_NONE ||
            !still_reads(w, world_attempt(w, attempt)))
            continue;
        uint64_t missing = missing_input(w, world_attempt(w, attempt));
        if (missing != MODEL_INPUTS_THERE && lost_with_worker(w, missing)) {
            inherit_incident(w, attempt, missing);
            cut(w, attempt);
        }
    }
}
