// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the JobManager's heap holds during a run, and what happens when it is full; see heap.h.
#include "models/heap.h"

#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

int heap_init(struct model_world *w)
{
    struct model_heap *heap = &w->heap;

    heap->applies = model_heap_applies(w->config);
    heap->splits_bytes = heap_splits_bytes(w->config);
    for (uint32_t i = 0; heap->applies && heap->kept == NULL && i < w->config->n_stages; i++) {
        if (heap_snapshot_bytes(&w->config->stages[i]) == 0)
            continue;
        heap->kept = world_alloc(w, w->n_subtasks, sizeof(*heap->kept));
        if (heap->kept == NULL)
            return SIM_ENOMEM;
    }
    return 0;
}

void heap_master_starts(struct model_world *w)
{
    struct model_heap *heap = &w->heap;

    heap->read_bytes = heap->replayed_bytes = heap->reported_bytes = 0;
    heap->queued_bytes = heap->appended_bytes = 0;
    heap->is_writer_failing = heap->has_writer_failed = false;
}

static uint64_t resident_bytes(const struct model_heap *heap)
{
    return heap_graph_bytes(heap->subtasks_most) + heap->splits_bytes + heap->replayed_bytes +
           heap->reported_bytes;
}

// Notes that the master needs so much besides what it keeps. False: its heap is stated, and
// smaller.
static bool fits(struct model_world *w, uint64_t bytes, const char *occasion)
{
    struct model_heap *heap = &w->heap;
    uint64_t limit = w->config->master.heap_bytes;

    bytes += resident_bytes(heap);
    heap->peak_bytes = larger(heap->peak_bytes, bytes);
    if (limit == 0 || bytes <= limit)
        return true;
    invariants_report(w, "R13", "H41", "JobManager %u runs out of its %llu bytes of heap %s",
                      w->master.incarnation, (unsigned long long)limit, occasion);
    return false;
}

static void fail_job(struct model_world *w)
{
    world_end_badly(w, MODEL_JOB_FAILED,
                    incident_now(w, MODEL_INCIDENT_OUT_OF_HEAP, MODEL_ROOT_HEAP));
}

// So many bytes of snapshots, as they lie in the heap.
static uint64_t in_heap(const struct model_heap *heap, uint64_t bytes)
{
    return heap->taken_bytes == 0 ? 0
                                  : wide_muldiv(bytes, heap->taken_heap_bytes, heap->taken_bytes);
}

// A later finish of a subtask replaces the earlier one, so a replay can hold less than it has read.
//
// Flink catches the OutOfMemoryError and fails the job globally. The replayed events stay in the
// heap, so every restart fails at its first snapshot, until the restart strategy gives up.
static bool replay(struct model_world *w, uint64_t size)
{
    struct model_heap *heap = &w->heap;

    heap->read_bytes += size;
    heap->replayed_bytes = smaller(in_heap(heap, heap->read_bytes), heap->kept_peak_bytes);
    heap->after_replay_bytes = resident_bytes(heap);
    uint64_t record = heap_array_bytes(w->config, smaller(heap->read_bytes, heap->largest_bytes));
    if (fits(w, HEAP_READ_COPIES * record, "while it replays the event log"))
        return true;
    fail_job(w);
    return false;
}

// The writer makes the most copies, so the OutOfMemoryError hits it. It then drops its queue.
static void enqueue(struct model_world *w, const struct recoup_event *event)
{
    struct model_heap *heap = &w->heap;
    struct recoup_stats stats;

    if (heap->has_writer_failed || event->snapshot.size == 0)
        return;
    recoup_stats(w->master.job, &stats);
    heap->queued_bytes -= smaller(heap->queued_bytes, stats.bytes_appended - heap->appended_bytes);
    heap->appended_bytes = stats.bytes_appended;
    uint64_t bytes = master_pads(w)
                         ? coordinator_nominal_bytes(event->snapshot.data, event->snapshot.size)
                         : event->snapshot.size;
    heap->queued_bytes += bytes;
    if (!fits(w,
              smaller(in_heap(heap, heap->queued_bytes), heap->kept_peak_bytes) +
                  HEAP_WRITE_COPIES * heap_array_bytes(w->config, bytes),
              "while it writes snapshots"))
        heap->is_writer_failing = heap->has_writer_failed = heap->is_log_cut = true;
}

bool heap_takes(struct model_world *w, const struct recoup_event *event)
{
    struct model_heap *heap = &w->heap;

    SIM_ASSERT(heap->applies);
    heap->subtasks_most = larger(heap->subtasks_most, w->master.subtasks_total);
    if (event->type == RECOUP_EVENT_START && !fits(w, 0, "while it lists the splits")) {
        heap->is_log_cut = true;
        fail_job(w);
        return false;
    }
    if (event->type == RECOUP_EVENT_IO && event->io.data != NULL)
        return replay(w, event->io.size);
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED && heap->kept != NULL) {
        heap->finished =
            w->stages[event->subtask_finished.stage].gid_first + event->subtask_finished.subtask;
        heap->kept_bytes -= heap->kept[heap->finished];
        heap->kept[heap->finished] = 0;
    } else if (event->type == RECOUP_EVENT_SNAPSHOT && heap->kept != NULL) {
        enqueue(w, event);
    }
    return true;
}

void heap_snapshot_taken(struct model_world *w, uint32_t coordinator)
{
    struct model_heap *heap = &w->heap;

    if (heap->kept == NULL || coordinator == RECOUP_SHUFFLE)
        return;
    uint32_t stage = w->coordinators.list[coordinator].stage;
    uint64_t bytes = heap_snapshot_bytes(&w->config->stages[stage]);
    uint64_t held = heap_array_bytes(w->config, bytes);
    heap->kept[heap->finished] += held;
    heap->kept_bytes += held;
    heap->kept_peak_bytes = larger(heap->kept_peak_bytes, heap->kept_bytes);
    heap->kept_most_bytes = larger(heap->kept_most_bytes, heap->kept_bytes);
    heap->taken_bytes += bytes;
    heap->taken_heap_bytes += held;
    heap->largest_bytes = larger(heap->largest_bytes, bytes);
}

bool heap_fails_write(struct model_world *w, enum model_storage_op op, uint32_t incarnation)
{
    if (!w->heap.is_writer_failing || op != MODEL_STORAGE_APPEND ||
        incarnation != w->master.incarnation)
        return false;
    w->heap.is_writer_failing = false;
    return true;
}

void heap_report_received(struct model_world *w, uint64_t bytes)
{
    if (!w->heap.applies)
        return;
    w->heap.reported_bytes += bytes;
    if (!fits(w, 0, "on the partition reports"))
        fail_job(w);
}

void heap_log_removed(struct model_world *w)
{
    struct model_heap *heap = &w->heap;

    if (heap->kept != NULL)
        memset(heap->kept, 0, w->n_subtasks * sizeof(*heap->kept));
    heap->kept_bytes = heap->kept_peak_bytes = 0;
}

// After a crash at the worst time, a master holds nearly the whole log and writes another snapshot.
void heap_finish(struct model_world *w, struct model_result *result)
{
    const struct model_heap *heap = &w->heap;
    const struct model_config *config = w->config;
    uint64_t graph = heap_graph_bytes(heap->subtasks_most) + heap->splits_bytes;

    if (!heap->applies)
        return;
    uint64_t needed = graph + heap->kept_most_bytes +
                      heap_reports_bytes(config, result->stage_parallelism) +
                      HEAP_WRITE_COPIES * heap_array_bytes(config, heap->largest_bytes);
    if (heap->is_log_cut) // the run does not show how many snapshots would have followed
        needed = larger(
            needed, model_heap_estimate(config, config->options.snapshot_min_pause_ns).heap_bytes);
    result->jobmanager.heap_needed_bytes = larger(needed, heap->peak_bytes);
    result->jobmanager.heap_peak_bytes = larger(graph, heap->peak_bytes);
    result->jobmanager.heap_replayed_bytes = heap->after_replay_bytes;
    result->jobmanager.heap_limit_bytes = config->master.heap_bytes;
    result->jobmanager.partition_report_bytes = heap->largest_report_bytes;
}
