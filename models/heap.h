// SPDX-License-Identifier: GPL-3.0-or-later
//
// The heap of Flink's JobManager, as far as job recovery fills it. It holds:
//
//   the graph    a fixed part, and a part for each subtask and each split
//   the replay   the last finish of each subtask with its snapshots, until the process ends
//   the queue    the events that wait for the storage
//   the reports  the size of each subpartition that the TaskManagers kept
//
// master/heap.c follows these through a run. master/heap_estimate.c computes them without one.
#ifndef RECOUP_MODELS_HEAP_H
#define RECOUP_MODELS_HEAP_H

#include "models/config.h"
#include "models/result.h"

// What Flink's distribution gives a JobManager. Advice keeps to it unless the heap is stated.
#define MODEL_HEAP_ASSUMED_BYTES (UINT64_C(1) << 30)
// The copies of a snapshot that exist for a moment while it is read, and while it is written.
#define HEAP_READ_COPIES 2u
#define HEAP_WRITE_COPIES 5u
#define HEAP_REPORT_BYTES 2655u // of a report without partitions
#define MODEL_FRAME_DEFAULT_BYTES (UINT64_C(10) << 20)

// --- without a run (master/heap_estimate.c) ------------------------------------------------------

struct model_heap_estimate { // of a run without faults
    uint64_t log_bytes;
    uint64_t heap_bytes; // for a replay of the whole log; it ignores a queue before slow storage
};

// The parallelism that Flink would choose for an `auto` stage at the mean output of its producers,
// or that of any other stage. `earlier` has the results for the stages before it.
uint32_t model_expected_parallelism(const struct model_config *config, uint32_t stage,
                                    const uint32_t *earlier);
// Estimates what the job needs with this snapshot pause, if job recovery is enabled.
struct model_heap_estimate model_heap_estimate(const struct model_config *config, int64_t pause_ns);
// The same for several pauses, in about the time of one. `sums` has room for `n_pauses`.
void model_heap_estimates(const struct model_config *config, const int64_t *pauses_ns,
                          uint32_t n_pauses, struct model_heap_estimate *sums);
// Whether runs of this configuration have Flink's event log, and so account for the heap.
bool model_heap_applies(const struct model_config *config);
// The heap that a recommended setting must fit: the stated one, or MODEL_HEAP_ASSUMED_BYTES.
uint64_t model_heap_limit_bytes(const struct model_config *config);
// The largest report that arrives: pekko.framesize, or its default.
uint64_t model_frame_bytes(const struct model_config *config);
// Estimates the largest partition report of one TaskManager, for any time of a crash.
uint64_t model_report_estimate_bytes(const struct model_config *config);

// The heap of a JobManager with so many subtasks, before it has read or queued any event.
uint64_t heap_graph_bytes(uint64_t subtasks);
// What the enumerators of all sources add to that.
uint64_t heap_splits_bytes(const struct model_config *config);
// The size of one snapshot of a stage's coordinator in the log; 0 if it takes none.
uint64_t heap_snapshot_bytes(const struct model_stage *stage);
// The heap that an array of this size occupies.
uint64_t heap_array_bytes(const struct model_config *config, uint64_t bytes);
// What the partitions of one producer add to a report, for one stage that reads them.
uint64_t heap_partition_bytes(const struct model_config *config, uint32_t producers,
                              const struct model_stage *consumer, enum recoup_exchange exchange);
// The reports of all TaskManagers together, for the worst time of a crash.
// `parallelism` is that of each stage, or 0.
uint64_t heap_reports_bytes(const struct model_config *config, const uint32_t *parallelism);

// --- within a run (master/heap.c) ----------------------------------------------------------------

struct model_heap {
    bool applies;
    uint64_t splits_bytes;
    uint64_t *kept;    // by gid: heap of the snapshots in its last finish; NULL: the job takes none
    uint32_t finished; // the gid whose finish is being recorded
    uint64_t kept_bytes, kept_peak_bytes;   // the sum of `kept` in the present log
    uint64_t taken_bytes, taken_heap_bytes; // all snapshots so far, in the log and in the heap
    uint64_t largest_bytes;                 // of one snapshot
    // Of the present master:
    uint64_t read_bytes, replayed_bytes, reported_bytes;
    uint64_t queued_bytes, appended_bytes; // in the log's bytes, at the last snapshot
    bool is_writer_failing, has_writer_failed;
    // Of the run:
    uint64_t kept_most_bytes, subtasks_most, peak_bytes, after_replay_bytes, largest_report_bytes;
    bool is_log_cut; // logging has stopped for want of heap
};

struct model_world;

// Sets the accounts up. Returns 0 or SIM_ENOMEM.
[[nodiscard]] int heap_init(struct model_world *w);
// A new master starts with an empty heap.
void heap_master_starts(struct model_world *w);
// The master is about to step this event. Returns false if it runs out of heap, and the job ends.
bool heap_takes(struct model_world *w, const struct recoup_event *event);
// The master takes a snapshot of a coordinator, or of RECOUP_SHUFFLE.
void heap_snapshot_taken(struct model_world *w, uint32_t coordinator);
// Whether an operation that is issued now fails, because the queue has filled the heap.
bool heap_fails_write(struct model_world *w, enum model_storage_op op, uint32_t incarnation);
// A report of this size has arrived. Fails the job if that exhausts the heap.
void heap_report_received(struct model_world *w, uint64_t bytes);
// The recovery has failed, and the log is removed.
void heap_log_removed(struct model_world *w);
// Fills result->jobmanager, after result->stage_parallelism.
void heap_finish(struct model_world *w, struct model_result *result);

#endif
