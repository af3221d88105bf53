// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scalars of a run's result as columns of the table `run`: every number of its JSON, with the
// path joined by `_` (docs/sql.md). The table, its rows and that JSON come from this list.
#ifndef RECOUP_EXPERIMENT_RUN_COLUMNS_H
#define RECOUP_EXPERIMENT_RUN_COLUMNS_H

#include "experiment/run/run.h"

// X(metric, is_added), in the released order. The metric is an identifier of models/metrics.h.
// Rows of earlier releases have NULL in a column that was added.
#define RUN_COLUMNS(X)                                                                             \
    X(events, false)                                                                               \
    X(job_makespan_ns, false)                                                                      \
    X(job_faultless_makespan_ns, false)                                                            \
    X(job_delay_ns, false)                                                                         \
    X(job_tasks, false)                                                                            \
    X(job_attempts, false)                                                                         \
    X(job_tasks_rerun, false)                                                                      \
    X(job_failovers, false)                                                                        \
    X(job_outage_ns, false)                                                                        \
    X(job_finished_forgotten, false)                                                               \
    X(job_busy_ns, false)                                                                          \
    X(job_useful_ns, false)                                                                        \
    X(job_lost_work_ns, false)                                                                     \
    X(job_orphaned_ns, false)                                                                      \
    X(io_event_store_events, false)                                                                \
    X(io_event_store_bytes, false)                                                                 \
    X(io_event_store_appends, false)                                                               \
    X(io_event_store_flushes, false)                                                               \
    X(io_event_store_syncs, false)                                                                 \
    X(io_event_store_files, false)                                                                 \
    X(io_event_store_snapshots, false)                                                             \
    X(io_event_store_snapshot_bytes, false)                                                        \
    X(io_replay_bytes, false)                                                                      \
    X(io_replay_reads, false)                                                                      \
    X(io_requests_create, false)                                                                   \
    X(io_requests_append, false)                                                                   \
    X(io_requests_flush, false)                                                                    \
    X(io_requests_sync, false)                                                                     \
    X(io_requests_close, false)                                                                    \
    X(io_requests_read, false)                                                                     \
    X(io_requests_list, false)                                                                     \
    X(io_requests_remove, false)                                                                   \
    X(io_requests_mkdir, false)                                                                    \
    X(io_cost_nanousd, false)                                                                      \
    X(protection_recording_ns, false)                                                              \
    X(protection_unprotected_ns, false)                                                            \
    X(job_tasks_duplicated, true)                                                                  \
    X(io_server_requests, true)                                                                    \
    X(job_splits_missing, true)                                                                    \
    X(io_faultless_event_store_bytes, true)                                                        \
    X(io_faultless_server_requests, true)                                                          \
    X(io_faultless_cost_nanousd, true)                                                             \
    X(io_overflows, true)                                                                          \
    X(jobmanager_heap_needed_bytes, true)                                                          \
    X(jobmanager_heap_peak_bytes, true)                                                            \
    X(jobmanager_heap_replayed_bytes, true)                                                        \
    X(jobmanager_heap_limit_bytes, true)                                                           \
    X(jobmanager_partition_report_bytes, true)                                                     \
    X(taskmanager_shuffle_peak_bytes, true)                                                        \
    X(io_event_store_lag_ns, true)                                                                 \
    X(io_backlog_loss_pause_ns, true)                                                              \
    X(io_backlog_loss_interval_ns, true)                                                           \
    X(io_backlog_loss_buffer_ns, true)                                                             \
    X(io_backlog_loss_storage_ns, true)                                                            \
    X(history_start_ns, true)                                                                      \
    X(history_failures, true)                                                                      \
    X(job_wrong_output, true)                                                                      \
    X(job_leftover_writers, true)                                                                  \
    X(history_weight_nano, true)

enum run_column_id {
#define X(metric, is_added) RUN_COLUMN_##metric,
    RUN_COLUMNS(X)
#undef X
        RUN_COLUMN_COUNT
};

struct run_column {
    const char *name; // "job_makespan_ns"
    enum model_metric_id metric;
    bool is_added;
};

struct run_value {
    bool null;
    int64_t value; // counts and bytes above INT64_MAX are clamped to it
};

// A figure of a run, and the same figure of its spared run (models/faults/history.h).
struct run_weighted {
    struct run_value own, spared;
    double spared_share; // 1 minus the run's weight
};

// The mean per start of those of the two values that are known; 0 if neither is.
double run_weighted_mean(struct run_weighted figure);
// That mean as an integer. It is exact for a run without a weight.
int64_t run_weighted_round(struct run_weighted figure);

// The row of one column (id < RUN_COLUMN_COUNT); never NULL.
const struct run_column *run_column(uint32_t id);
// Whether a column can be NULL.
bool run_column_is_nullable(const struct run_column *column);
// Returns the column of a metric, which must have one.
enum run_column_id run_column_of(enum model_metric_id metric);
// The values of a run, in the order of the columns.
void run_columns_fill(const struct run_view *run, struct run_value values[RUN_COLUMN_COUNT]);

#endif
