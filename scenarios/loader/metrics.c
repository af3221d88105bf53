// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenarios/loader/metrics.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "models/outcome.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/vocabulary.h"

#define NS "ns", RESULTS_QUANTITY_DURATION
#define SLOT_NS "ns", RESULTS_QUANTITY_SLOT_TIME
#define BYTES "bytes", RESULTS_QUANTITY_SIZE
#define COUNT "count", RESULTS_QUANTITY_COUNT
#define USD "nano-usd", RESULTS_QUANTITY_PRICE
#define LOW "lower"
#define HIGH "higher"
#define NEITHER ""

// Where a fixed metric stands in the result: 64-bit fields only, whose values are never negative.
#define R(field) offsetof(struct model_result, field)
#define MAKESPAN (SIZE_MAX - 1)
#define FAULTLESS (SIZE_MAX - 2)
#define DELAY (SIZE_MAX - 3)
#define FAILOVERS (SIZE_MAX - 4)
#define EFFECTIVE_DELAY (SIZE_MAX - 5)

struct row {
    struct scenario_metric metric;
    size_t offset;
};

#define REQUEST(op, name)                                                                          \
    {{"io-requests-" name, "io_requests_" name, COUNT, LOW, "Operations of type " name "."},      \
     R(io.requests[op])}

static const struct row rows[] = {
    {{"events", "events", COUNT, NEITHER, "Simulation events dispatched."}, R(events)},
    {{"makespan", "job_makespan_ns", NS, LOW, "Job duration, until its final state."}, MAKESPAN},
    {{"faultless-makespan", "job_faultless_makespan_ns", NS, LOW,
      "Job duration with the same seed and no faults."},
     FAULTLESS},
    {{"delay", "job_delay_ns", NS, LOW,
      "Job duration minus the fault-free duration. Summaries use "
      "effective-delay instead."},
     DELAY},
    {{"effective-delay", "effective_delay_ns", NS, LOW,
      "The delay of a finished job, the time until failure of a failed job, or the fault-free "
      "duration of a hung job."},
     EFFECTIVE_DELAY},
    {{"tasks", "job_tasks", COUNT, NEITHER, "Subtasks of all initialized stages."}, R(tasks)},
    {{"attempts", "job_attempts", COUNT, LOW, "Attempts deployed."}, R(attempts)},
    {{"tasks-rerun", "job_tasks_rerun", COUNT, LOW, "Reruns of subtasks that had finished."},
     R(tasks_rerun)},
    {{"tasks-duplicated", "job_tasks_duplicated", COUNT, LOW,
      "Subtasks whose rows appear twice in the output."},
     R(tasks_duplicated)},
    {{"splits-missing", "job_splits_missing", COUNT, LOW,
      "Source splits whose rows are missing from the output. Rows that are lost after the source "
      "count as one per subtask."},
     R(splits_missing)},
    {{"failovers", "job_failovers", COUNT, LOW, "JobManager failovers."}, FAILOVERS},
    {{"outage", "job_outage_ns", NS, LOW,
      "Total time from each JobManager failure to the next deployment."},
     R(outage_ns)},
    {{"finished-forgotten", "job_finished_forgotten", COUNT, LOW,
      "Finished subtasks that failovers did not recover."},
     R(finished_forgotten)},
    {{"busy", "job_busy_ns", SLOT_NS, LOW, "Slot time of all attempts."}, R(busy_ns)},
    {{"useful", "job_useful_ns", SLOT_NS, NEITHER,
      "Slot time of the attempts in the final result."},
     R(useful_ns)},
    {{"lost-work", "job_lost_work_ns", SLOT_NS, LOW,
      "Slot time of the attempts that are not in the final result."},
     R(lost_ns)},
    {{"orphaned", "job_orphaned_ns", SLOT_NS, LOW,
      "Slot time that TaskManagers spend on attempts after these were abandoned."},
     R(orphaned_ns)},
    {{"io-event-store-events", "io_event_store_events", COUNT, NEITHER, "Events written."},
     R(io.events)},
    {{"io-event-store-bytes", "io_event_store_bytes", BYTES, LOW,
      "Bytes written to the event log."},
     R(io.bytes)},
    {{"io-event-store-appends", "io_event_store_appends", COUNT, LOW, "Appends."}, R(io.appends)},
    {{"io-event-store-flushes", "io_event_store_flushes", COUNT, LOW, "Flushes."}, R(io.flushes)},
    {{"io-event-store-syncs", "io_event_store_syncs", COUNT, LOW, "Syncs."}, R(io.syncs)},
    {{"io-event-store-files", "io_event_store_files", COUNT, LOW, "Files created."}, R(io.files)},
    {{"io-event-store-snapshots", "io_event_store_snapshots", COUNT, NEITHER, "Snapshots taken."},
     R(io.snapshots)},
    {{"io-event-store-snapshot-bytes", "io_event_store_snapshot_bytes", BYTES, LOW,
      "Bytes of snapshots."},
     R(io.snapshot_bytes)},
    {{"io-replay-bytes", "io_replay_bytes", BYTES, LOW, "Bytes read by replays."},
     R(io.replay_bytes)},
    {{"io-replay-reads", "io_replay_reads", COUNT, LOW, "Read operations of replays."},
     R(io.replay_reads)},
    REQUEST(MODEL_STORAGE_MKDIR, "mkdir"),
    REQUEST(MODEL_STORAGE_LIST, "list"),
    REQUEST(MODEL_STORAGE_CREATE, "create"),
    REQUEST(MODEL_STORAGE_APPEND, "append"),
    REQUEST(MODEL_STORAGE_FLUSH, "flush"),
    REQUEST(MODEL_STORAGE_SYNC, "sync"),
    REQUEST(MODEL_STORAGE_CLOSE, "close"),
    REQUEST(MODEL_STORAGE_READ, "read"),
    REQUEST(MODEL_STORAGE_REMOVE, "remove"),
    {{"io-server-requests", "io_server_requests", COUNT, LOW,
      "Requests that the storage server receives for the event log, without the clean-up."},
     R(io.server_requests)},
    {{"io-cost-nanousd", "io_cost_nanousd", USD, LOW, "Price of all requests."},
     R(io.cost_nanousd)},
    {{"protection-recording", "protection_recording_ns", NS, HIGH,
      "Time during which a leader logs events."},
     R(recording_ns)},
    {{"protection-unprotected", "protection_unprotected_ns", NS, LOW,
      "Time during which a leader does not log events."},
     R(unprotected_ns)},
    {{"heap-needed", "jobmanager_heap_needed_bytes", BYTES, LOW,
      "JobManager heap for a crash at the worst time, which replays the whole event log. Only "
      "Flink's job recovery has it, like the next two."},
     R(jobmanager.heap_needed_bytes)},
    {{"heap-peak", "jobmanager_heap_peak_bytes", BYTES, LOW,
      "The most heap that a JobManager of this run held."},
     R(jobmanager.heap_peak_bytes)},
    {{"partition-report", "jobmanager_partition_report_bytes", BYTES, LOW,
      "The largest partition report of one TaskManager."},
     R(jobmanager.partition_report_bytes)},
    {{"shuffle-peak", "taskmanager_shuffle_peak_bytes", BYTES, LOW,
      "The most bytes of finished partitions that one TaskManager held, before compression."},
     R(shuffle_peak_bytes)},
};
#define FIXED ((uint32_t)(sizeof(rows) / sizeof(rows[0])))

_Static_assert(sizeof(((struct model_result *)0)->makespan_ns) == 8, "metrics are read as 64 bits");

#define CAUSE(name, text)                                                                          \
    {"lost-work." text, NULL, SLOT_NS, LOW, "Lost work with the cause " text "."},

static const struct scenario_metric causes[] = {MODEL_CAUSES(CAUSE)};

uint32_t scenario_metric_count(void)
{
    return FIXED + MODEL_CAUSE_COUNT;
}

const struct scenario_metric *scenario_metric_at(uint32_t index)
{
    return index < FIXED ? &rows[index].metric : &causes[index - FIXED];
}

static uint32_t metric_index(const char *name)
{
    name = scenario_full_name(SCENARIO_NAMES_METRIC, name);
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        const struct scenario_metric *metric = scenario_metric_at(i);
        if (scenario_name_matches(name, metric->name) ||
            (metric->column != NULL && scenario_name_matches(name, metric->column))) {
            return i;
        }
    }
    return UINT32_MAX;
}

const struct scenario_metric *scenario_metric_find(const char *name)
{
    uint32_t index = metric_index(name);
    return index != UINT32_MAX ? scenario_metric_at(index) : NULL;
}

const char *scenario_metric_unknown(struct scenario_nearest *nearest, const char *shown,
                                    char message[SCENARIO_METRIC_MESSAGE_SIZE])
{
    const struct scenario_short_name *row;
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        scenario_nearest_offer(nearest, scenario_metric_at(i)->name);
    }
    for (uint32_t i = 0; (row = scenario_short_name_at(i)) != NULL; i++) {
        if (row->kind == SCENARIO_NAMES_METRIC) {
            scenario_nearest_offer(nearest, row->name);
        }
    }
    // Screens count the recovered subtasks, but the metric counts the others.
    if (scenario_name_matches(nearest->written, "recovered") ||
        scenario_name_matches(nearest->written, "subtasks-recovered")) {
        nearest->best = "subtasks-lost";
    }
    (void)snprintf(message, SCENARIO_METRIC_MESSAGE_SIZE,
                   nearest->best != NULL ? "unknown metric '%.100s'; did you mean '%s'?"
                                         : "unknown metric '%.100s'; see `%s`",
                   shown, nearest->best != NULL ? nearest->best : "recoup list metrics");
    return message;
}

const char *scenario_metric_whole(const struct scenario_metric *metric)
{
    if (metric->quantity == RESULTS_QUANTITY_SLOT_TIME) {
        return "busy";
    }
    bool is_delay =
        strcmp(metric->name, "delay") == 0 || strcmp(metric->name, "effective-delay") == 0;
    return is_delay ? "faultless-makespan" : NULL;
}

static int64_t lost_by_cause(const struct model_result *result, uint32_t cause)
{
    int64_t sum = 0;
    for (uint32_t s = 0; result->lost != NULL && s < result->n_stages; s++) {
        sum += result->lost[(size_t)s * MODEL_CAUSE_COUNT + cause].ns;
    }
    return sum;
}

static int special_value(const struct model_result *result, int64_t faultless_ns, size_t which,
                         int64_t *value)
{
    switch (which) {
    case MAKESPAN:
        *value = result->makespan_ns;
        return 0;
    case FAILOVERS:
        *value = (int64_t)result->n_failovers;
        return 0;
    case FAULTLESS:
        *value = faultless_ns;
        return faultless_ns < 0 ? 1 : 0;
    case DELAY:
        *value = result->makespan_ns - faultless_ns;
        return faultless_ns < 0 ? 1 : 0;
    case EFFECTIVE_DELAY:
        *value = model_effective_delay_ns(model_result_outcome(result), result->makespan_ns,
                                          faultless_ns);
        return faultless_ns < 0 ? 1 : 0;
    default:
        return -1;
    }
}

int scenario_metric_value(const struct model_result *result, int64_t faultless_ns,
                          const char *metric, int64_t *value)
{
    uint32_t index = metric_index(metric);
    if (index == UINT32_MAX) {
        return -1;
    }
    if (index >= FIXED) {
        *value = lost_by_cause(result, index - FIXED);
        return 0;
    }
    size_t offset = rows[index].offset;
    if (offset >= sizeof(struct model_result)) {
        return special_value(result, faultless_ns, offset, value);
    }
    memcpy(value, (const unsigned char *)result + offset, sizeof(*value));
    return 0;
}

bool scenario_metric_needs_heap_model(const char *metric)
{
    uint32_t index = metric_index(metric);
    return index < FIXED && rows[index].offset >= R(jobmanager) &&
           rows[index].offset < R(jobmanager) + sizeof(((struct model_result *)0)->jobmanager);
}

bool scenario_metric_is_measured(const struct model_result *result, const char *metric)
{
    return result->jobmanager.heap_peak_bytes > 0 || !scenario_metric_needs_heap_model(metric);
}

bool scenario_statistic_parse(const char *word, struct scenario_statistic *statistic)
{
    int64_t percent_nano = 0;
    if (strcmp(word, "mean") == 0 || strcmp(word, "max") == 0) {
        *statistic = (struct scenario_statistic){word[1] == 'e' ? SCENARIO_MEAN : SCENARIO_MAX, 0};
        return true;
    }
    if (word[0] != 'p' || scenario_units_decimal(word + 1, &percent_nano) != SCENARIO_UNITS_OK ||
        percent_nano <= 0 || percent_nano >= 100 * SIM_LAW_NANO) {
        return false;
    }
    *statistic = (struct scenario_statistic){SCENARIO_QUANTILE, (double)percent_nano / 1e9 / 100};
    return true;
}
