// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every metric of a run: its names, its quantity, its value, and when that value is known.
// Database columns, summaries and sweeps select from this table by identifier.
#ifndef RECOUP_MODELS_METRICS_H
#define RECOUP_MODELS_METRICS_H

#include "models/result.h"
#include "sim/quantity.h"

// When a run has a value for a metric.
enum model_known {
    MODEL_KNOWN_ALWAYS,
    MODEL_KNOWN_FAULTLESS_RUN, // the job was also run without faults
    MODEL_KNOWN_FAULTLESS_END, // and that run finished
    MODEL_KNOWN_HEAP_MODEL,    // model_heap_applies
    MODEL_KNOWN_HISTORY,       // the job started within a failure history
    MODEL_KNOWN_WEIGHT,        // at a weighted start
    MODEL_KNOWN_NOT_ZERO       // the result has 0 in place of a missing value
};

// A row is X(column, name, quantity, better, known, value, definition). The column is also the
// identifier. `value` may use the result `r` and the fault-free duration `faultless_ns`.
// clang-format off

// Baselines, trails and a database's summaries store these, and then the lost work by cause.
// Another row or another order changes those files.
#define MODEL_STORED_METRICS(X)                                                                    \
    X(events, "events", COUNT, NEITHER, ALWAYS, r->events,                                         \
      "Simulation events dispatched.")                                                             \
    X(job_makespan_ns, "makespan", DURATION, LOWER, ALWAYS, r->makespan_ns,                        \
      "Job duration, until its final state.")                                                      \
    X(job_faultless_makespan_ns, "faultless-makespan", DURATION, LOWER, FAULTLESS_END,             \
      faultless_ns,                                                                                \
      "Job duration with the same seed and no faults.")                                            \
    X(job_delay_ns, "delay", DURATION, LOWER, FAULTLESS_END, r->makespan_ns - faultless_ns,        \
      "Job duration minus the fault-free duration. Summaries use effective-delay instead.")        \
    X(effective_delay_ns, "effective-delay", DURATION, LOWER, FAULTLESS_END,                       \
      model_effective_delay_ns(model_result_outcome(r), r->makespan_ns, faultless_ns),             \
      "The delay of a finished job, the time until failure of a failed job, or the fault-free "    \
      "duration of a hung job.")                                                                   \
    X(job_tasks, "tasks", COUNT, NEITHER, ALWAYS, r->tasks,                                        \
      "Subtasks of all initialized stages.")                                                       \
    X(job_attempts, "attempts", COUNT, LOWER, ALWAYS, r->attempts,                                 \
      "Attempts deployed.")                                                                        \
    X(job_tasks_rerun, "tasks-rerun", COUNT, LOWER, ALWAYS, r->tasks_rerun,                        \
      "Reruns of subtasks that had finished.")                                                     \
    X(job_tasks_duplicated, "tasks-duplicated", COUNT, LOWER, ALWAYS, r->tasks_duplicated,         \
      "Subtasks whose rows appear twice in the output.")                                           \
    X(job_splits_missing, "splits-missing", COUNT, LOWER, ALWAYS, r->splits_missing,               \
      "Source splits whose rows are missing from the output. Rows that are lost after the "        \
      "source count as one per subtask.")                                                          \
    X(job_failovers, "failovers", COUNT, LOWER, ALWAYS, r->n_failovers,                            \
      "JobManager failovers.")                                                                     \
    X(job_outage_ns, "outage", DURATION, LOWER, ALWAYS, r->outage_ns,                              \
      "Total time from each JobManager failure to the next deployment.")                           \
    X(job_finished_forgotten, "finished-forgotten", COUNT, LOWER, ALWAYS, r->finished_forgotten,   \
      "Finished subtasks that failovers did not recover.")                                         \
    X(job_busy_ns, "busy", SLOT_TIME, LOWER, ALWAYS, r->busy_ns,                                   \
      "Slot time of all attempts.")                                                                \
    X(job_useful_ns, "useful", SLOT_TIME, NEITHER, ALWAYS, r->useful_ns,                           \
      "Slot time of the attempts in the final result.")                                            \
    X(job_lost_work_ns, "lost-work", SLOT_TIME, LOWER, ALWAYS, r->lost_ns,                         \
      "Slot time of the attempts that are not in the final result.")                               \
    X(job_orphaned_ns, "orphaned", SLOT_TIME, LOWER, ALWAYS, r->orphaned_ns,                       \
      "Slot time that TaskManagers spend on attempts after these were abandoned.")                 \
    X(io_event_store_events, "io-event-store-events", COUNT, NEITHER, ALWAYS, r->io.events,        \
      "Events written.")                                                                           \
    X(io_event_store_bytes, "io-event-store-bytes", SIZE, LOWER, ALWAYS, r->io.bytes,              \
      "Bytes written to the event log.")                                                           \
    X(io_event_store_appends, "io-event-store-appends", COUNT, LOWER, ALWAYS, r->io.appends,       \
      "Appends.")                                                                                  \
    X(io_event_store_flushes, "io-event-store-flushes", COUNT, LOWER, ALWAYS, r->io.flushes,       \
      "Flushes.")                                                                                  \
    X(io_event_store_syncs, "io-event-store-syncs", COUNT, LOWER, ALWAYS, r->io.syncs,             \
      "Syncs.")                                                                                    \
    X(io_event_store_files, "io-event-store-files", COUNT, LOWER, ALWAYS, r->io.files,             \
      "Files created.")                                                                            \
    X(io_event_store_snapshots, "io-event-store-snapshots", COUNT, NEITHER, ALWAYS,                \
      r->io.snapshots,                                                                             \
      "Snapshots taken. Each coordinator and the shuffle master count separately, so one "         \
      "recovery point can add several.")                                                           \
    X(io_event_store_snapshot_bytes, "io-event-store-snapshot-bytes", SIZE, LOWER, ALWAYS,         \
      r->io.snapshot_bytes,                                                                        \
      "Bytes of snapshots.")                                                                       \
    X(io_replay_bytes, "io-replay-bytes", SIZE, LOWER, ALWAYS, r->io.replay_bytes,                 \
      "Bytes read by replays.")                                                                    \
    X(io_replay_reads, "io-replay-reads", COUNT, LOWER, ALWAYS, r->io.replay_reads,                \
      "Read operations of replays.")                                                               \
    X(io_requests_mkdir, "io-requests-mkdir", COUNT, LOWER, ALWAYS,                                \
      r->io.requests[MODEL_STORAGE_MKDIR],                                                         \
      "Operations of type mkdir.")                                                                 \
    X(io_requests_list, "io-requests-list", COUNT, LOWER, ALWAYS,                                  \
      r->io.requests[MODEL_STORAGE_LIST],                                                          \
      "Operations of type list.")                                                                  \
    X(io_requests_create, "io-requests-create", COUNT, LOWER, ALWAYS,                              \
      r->io.requests[MODEL_STORAGE_CREATE],                                                        \
      "Operations of type create.")                                                                \
    X(io_requests_append, "io-requests-append", COUNT, LOWER, ALWAYS,                              \
      r->io.requests[MODEL_STORAGE_APPEND],                                                        \
      "Operations of type append.")                                                                \
    X(io_requests_flush, "io-requests-flush", COUNT, LOWER, ALWAYS,                                \
      r->io.requests[MODEL_STORAGE_FLUSH],                                                         \
      "Operations of type flush.")                                                                 \
    X(io_requests_sync, "io-requests-sync", COUNT, LOWER, ALWAYS,                                  \
      r->io.requests[MODEL_STORAGE_SYNC],                                                          \
      "Operations of type sync.")                                                                  \
    X(io_requests_close, "io-requests-close", COUNT, LOWER, ALWAYS,                                \
      r->io.requests[MODEL_STORAGE_CLOSE],                                                         \
      "Operations of type close.")                                                                 \
    X(io_requests_read, "io-requests-read", COUNT, LOWER, ALWAYS,                                  \
      r->io.requests[MODEL_STORAGE_READ],                                                          \
      "Operations of type read.")                                                                  \
    X(io_requests_remove, "io-requests-remove", COUNT, LOWER, ALWAYS,                              \
      r->io.requests[MODEL_STORAGE_REMOVE],                                                        \
      "Operations of type remove.")                                                                \
    X(io_server_requests, "io-server-requests", COUNT, LOWER, ALWAYS, r->io.server_requests,       \
      "Requests that the storage server receives for the event log, without the clean-up.")        \
    X(io_cost_nanousd, "io-cost-nanousd", PRICE, LOWER, ALWAYS, r->io.cost_nanousd,                \
      "Price of all requests.")                                                                    \
    X(protection_recording_ns, "protection-recording", DURATION, HIGHER, ALWAYS, r->recording_ns,  \
      "Time during which a leader logs events.")                                                   \
    X(protection_unprotected_ns, "protection-unprotected", DURATION, LOWER, ALWAYS,                \
      r->unprotected_ns,                                                                           \
      "Time during which a leader does not log events.")                                           \
    X(jobmanager_heap_needed_bytes, "heap-needed", SIZE, LOWER, HEAP_MODEL,                        \
      r->jobmanager.heap_needed_bytes,                                                             \
      "JobManager heap for a crash at the worst time, which replays the whole event log. Only "    \
      "Flink's job recovery has it, like the next two.")                                           \
    X(jobmanager_heap_peak_bytes, "heap-peak", SIZE, LOWER, HEAP_MODEL,                            \
      r->jobmanager.heap_peak_bytes,                                                               \
      "The most heap that a JobManager of this run held.")                                         \
    X(jobmanager_partition_report_bytes, "partition-report", SIZE, LOWER, HEAP_MODEL,              \
      r->jobmanager.partition_report_bytes,                                                        \
      "The largest partition report of one TaskManager.")                                          \
    X(taskmanager_shuffle_peak_bytes, "shuffle-peak", SIZE, LOWER, ALWAYS, r->shuffle_peak_bytes,  \
      "The most bytes of finished partitions that one TaskManager held, before compression.")

// Users can name these too, but only the row of a run stores them.
#define MODEL_EXTRA_METRICS(X)                                                                     \
    X(io_event_store_lag_ns, "log-lag", DURATION, LOWER, ALWAYS, r->io.lag_ns,                     \
      "The longest time that a written event waited to become durable, so that it survives a "     \
      "JobManager crash. On posix and nfs, a power loss can still destroy it. A wait also ends "   \
      "when logging stops, the JobManager fails or the job ends. It is 0 without an event log.")   \
    X(io_faultless_event_store_bytes, "faultless-bytes", SIZE, LOWER, FAULTLESS_RUN,               \
      r->faultless_io.bytes,                                                                       \
      "Bytes written to the event log with the same seed and no faults.")                          \
    X(io_faultless_server_requests, "faultless-requests", COUNT, LOWER, FAULTLESS_RUN,             \
      r->faultless_io.server_requests,                                                             \
      "Requests that the storage server receives with the same seed and no faults.")               \
    X(io_faultless_cost_nanousd, "faultless-price", PRICE, LOWER, FAULTLESS_RUN,                   \
      r->faultless_io.cost_nanousd,                                                                \
      "Price of all requests with the same seed and no faults.")                                   \
    X(job_leftover_writers, "leftover-writers", COUNT, LOWER, ALWAYS, r->leftover_writers,         \
      "Writer subtasks whose rows a failed or hung job leaves in the output, so that its "         \
      "resubmission repeats them. It is 0 for a finished job.")

// These appear only in JSON and SQL.
#define MODEL_UNNAMED_METRICS(X)                                                                   \
    X(io_overflows, NULL, COUNT, LOWER, ALWAYS, r->io.overflows,                                   \
      "Events and snapshots beyond a limit.")                                                      \
    X(io_backlog_loss_pause_ns, NULL, SLOT_TIME, LOWER, ALWAYS,                                    \
      r->io.backlog_loss_ns[MODEL_BACKLOG_PAUSE],                                                  \
      "Work lost to a backlog that a longer snapshot pause relieves.")                             \
    X(io_backlog_loss_interval_ns, NULL, SLOT_TIME, LOWER, ALWAYS,                                 \
      r->io.backlog_loss_ns[MODEL_BACKLOG_INTERVAL],                                               \
      "Work lost to a backlog that a longer flush interval relieves.")                             \
    X(io_backlog_loss_buffer_ns, NULL, SLOT_TIME, LOWER, ALWAYS,                                   \
      r->io.backlog_loss_ns[MODEL_BACKLOG_BUFFER],                                                 \
      "Work lost to a backlog that a larger write buffer relieves.")                               \
    X(io_backlog_loss_storage_ns, NULL, SLOT_TIME, LOWER, ALWAYS,                                  \
      r->io.backlog_loss_ns[MODEL_BACKLOG_STORAGE],                                                \
      "Work lost to a backlog that a faster storage relieves.")                                    \
    X(jobmanager_heap_replayed_bytes, NULL, SIZE, LOWER, NOT_ZERO,                                 \
      r->jobmanager.heap_replayed_bytes,                                                           \
      "Heap in use after the last replay.")                                                        \
    X(jobmanager_heap_limit_bytes, NULL, SIZE, NEITHER, NOT_ZERO, r->jobmanager.heap_limit_bytes,  \
      "The stated heap.")                                                                          \
    X(history_start_ns, NULL, DURATION, NEITHER, HISTORY, r->history.start_ns,                     \
      "Where in the failure history the job started. A date counts from 1970.")                    \
    X(history_failures, NULL, COUNT, NEITHER, HISTORY, r->history.failures,                        \
      "Failures of the history that were injected.")                                               \
    X(history_weight_nano, NULL, COUNT, NEITHER, WEIGHT, r->history.weight_nano,                   \
      "The share of all starts that meet a failure of the history, in billionths.")                \
    X(job_wrong_output, NULL, COUNT, LOWER, ALWAYS, (uint32_t)model_has_wrong_output(r),           \
      "1 if the job finished with missing or duplicate rows, or if it failed or hung and left "    \
      "rows that a resubmission repeats. Otherwise 0.")

#define MODEL_METRIC_ID(column, ...) MODEL_METRIC_##column,
enum model_metric_id {
    MODEL_STORED_METRICS(MODEL_METRIC_ID)
    MODEL_METRIC_FIRST_CAUSE, // lost work, in the order of enum model_cause
    MODEL_METRIC_LAST_CAUSE = MODEL_METRIC_FIRST_CAUSE + MODEL_CAUSE_COUNT - 1,
    MODEL_EXTRA_METRICS(MODEL_METRIC_ID)
    MODEL_METRIC_finished_kept, // a sum over the failovers, without a name or a column
    MODEL_UNNAMED_METRICS(MODEL_METRIC_ID)
    MODEL_METRIC_COUNT
};
#undef MODEL_METRIC_ID

// The quantities as constants, for static tables.
#define MODEL_METRIC_QUANTITY(column, name, quantity, ...)                                         \
    MODEL_QUANTITY_OF_##column = MODEL_QUANTITY_##quantity,
enum { MODEL_STORED_METRICS(MODEL_METRIC_QUANTITY) MODEL_EXTRA_METRICS(MODEL_METRIC_QUANTITY) };
#undef MODEL_METRIC_QUANTITY
// clang-format on

// The number of leading metrics that have a name.
#define MODEL_METRIC_NAMED_COUNT ((uint32_t)MODEL_METRIC_finished_kept)

struct model_metric {
    enum model_metric_id id;
    const char *name;               // as in `expect`: "lost-work", "lost-work.not-recorded"
    const char *column;             // of the table `run`; NULL for a sum over another table
    const char *unit;               // in JSON and SQL: "ns", "bytes", "count" or "nano-usd"
    enum model_quantity quantity;   // decides in which units people read and write it
    const char *better;             // "lower", "higher" or "" where neither is better
    enum model_known known;
    const char *definition;
};

// Returns the row of a metric (id < MODEL_METRIC_COUNT).
const struct model_metric *model_metric(uint32_t id);
// Gets the value of a metric, clamped to INT64_MAX. If it is unknown, gets 0 and returns false.
// `faultless_ns` is the fault-free duration, or negative if that is unknown.
bool model_metric_value(enum model_metric_id id, const struct model_result *result,
                        int64_t faultless_ns, int64_t *value);

#endif
