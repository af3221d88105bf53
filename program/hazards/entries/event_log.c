// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which the event log lacks events or misleads the next JobManager.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "hazards/timeouts.h"
#include "loader/storage_profiles.h"

// --- STORE-HANG and NO-PARALLELISM ---------------------------------------------------------------

static const char *fixed_parallelism_exemption(const struct hazard_job *job)
{
    return job->auto_parallelism == 0 ? "every stage has a fixed parallelism" : NULL;
}

// A number in a scenario says how many subtasks a stage has, but not who chose that number.
static const char *store_hang_exemption(const struct hazard_job *job)
{
    return job->has_fixed_parallelism ? fixed_parallelism_exemption(job) : NULL;
}

static bool has_sql_parallelism(struct hazard_check *check)
{
    return hazard_value(check, SCENARIO_SQL_PARALLELISM_KEY).number > 0;
}

// For a SQL job, SQL's own option overrides parallelism.default.
static struct scenario_flink_value default_parallelism(struct hazard_check *check)
{
    return hazard_value(check, has_sql_parallelism(check) ? SCENARIO_SQL_PARALLELISM_KEY
                                                          : KEY_DEFAULT_PARALLELISM);
}

// The slots of one TaskManager if the operator derives their number from this setting; otherwise 0.
static int64_t operator_slots(struct hazard_check *check, const struct config_setting *setting)
{
    const struct config *file = hazard_file(check->context);
    if (setting != NULL && setting->field_unit > 0) {
        return (int64_t)setting->field_unit;
    }
    int64_t slots = strtoll(hazard_value(check, "taskmanager.numberOfTaskSlots").text, NULL, 10);
    return file == NULL || !file->is_standalone ? 0 : slots > 0 && slots < INT32_MAX ? slots : 1;
}

// Screens show only the first sentence, so that must name a larger cluster.
static void parallelism_cost(struct hazard_check *check, struct scenario_flink_value current,
                             int64_t subtasks)
{
    int64_t slots = operator_slots(check, current.setting);
    int64_t before = slots > 0 && current.number > 0 ? (current.number + slots - 1) / slots : 1;
    int64_t after = slots > 0 ? (subtasks + slots - 1) / slots : 1;
    char growth[96] = "";
    if (after > before) {
        (void)snprintf(growth, sizeof(growth), ", on %" PRId64 " TaskManagers instead of %" PRId64,
                       after, before);
    }
    hazard_cost(&check->finding->fix,
                "Stages without a parallelism always get %" PRId64
                " subtasks%s. Their input size no longer counts.",
                subtasks, growth);
}

// The operator turns the parallelism into TaskManagers, but the runs have those of the scenario. A
// larger cluster would not give the simulated figures, and would contradict `cluster.workers`.
static int64_t fit_to_cluster(struct hazard_check *check, struct scenario_flink_value current,
                              int64_t subtasks)
{
    const int64_t slots = operator_slots(check, current.setting);
    const int64_t all_slots = slots * check->context->job.workers;
    if (all_slots == 0) {
        return subtasks;
    }
    // Replicas give only multiples of the slots, and those that match the scenario must stay.
    if (current.setting != NULL && current.setting->field_unit > 0) {
        subtasks = current.number == all_slots ? all_slots : (subtasks + slots - 1) / slots * slots;
    }
    return subtasks < all_slots ? subtasks : all_slots;
}

static void default_parallelism_fix(struct hazard_check *check)
{
    struct scenario_flink_value current = default_parallelism(check);
    struct scenario_flink_value maximum = hazard_value(check, KEY_MAX_PARALLELISM);
    const struct hazard_job *job = &check->context->job;
    int64_t subtasks = job->fixed_parallelism > 0 ? job->fixed_parallelism : job->auto_parallelism;
    // Without an `auto` stage, Flink may have chosen the parallelism of any stage, up to its bound.
    if (subtasks == 0) {
        int64_t bound = maximum.is_set ? maximum.number : current.number;
        subtasks = bound > 0 && bound < job->max_parallelism ? bound : job->max_parallelism;
    }
    char text[24];
    subtasks = fit_to_cluster(check, current, subtasks != 0 ? subtasks : maximum.number);
    // Flink's distribution sets 1, so that value is not a decision. Nor is any value while
    // max-parallelism is set, because auto-parallelism then ignores it.
    bool is_too_low = maximum.is_set || job->needs_parallelism;
    if (subtasks == 1 && !current.is_set) {
        // That is the default. Writing it would override a value that the client sets elsewhere.
        hazard_cost(&check->finding->fix,
                    "In every run, stages without their own parallelism get the job's default "
                    "parallelism, which is 1 unless the client sets it.");
        return;
    }
    // In standalone mode, taskManager.replicas is the size of the cluster, which its owner chose.
    bool fills_cluster = current.setting != NULL && current.setting->field_unit > 0 &&
                         hazard_file(check->context)->is_standalone;
    // Without a record, each further subtask would add its whole duration to the simulated job.
    bool is_too_high = hazard_job_has(job, JOB_UNSCALED_STAGE) && current.number > subtasks;
    if (fills_cluster ||
        (current.number > 1 && !is_too_high && (!is_too_low || current.number >= subtasks))) {
        subtasks = current.number;
    } else {
        (void)snprintf(text, sizeof(text), "%" PRId64, subtasks);
        hazard_set(check, HAZARD_CLIENT,
                   has_sql_parallelism(check) ? SCENARIO_SQL_PARALLELISM_KEY
                                              : KEY_DEFAULT_PARALLELISM,
                   text);
    }
    // A DataStream job ignores SQL's option, and must not be left with a single subtask.
    if (has_sql_parallelism(check) && hazard_value(check, KEY_DEFAULT_PARALLELISM).number <= 1) {
        (void)snprintf(text, sizeof(text), "%" PRId64, subtasks);
        hazard_set(check, HAZARD_CLIENT, KEY_DEFAULT_PARALLELISM, text);
    }
    parallelism_cost(check, current, subtasks);
}

bool hazard_decides_parallelism(struct hazard_check *check)
{
    return hazard_value(check, KEY_AUTO_PARALLELISM).number != 0 ||
           default_parallelism(check).number < 0;
}

void hazard_disable_auto_parallelism(struct hazard_check *check)
{
    hazard_set(check, HAZARD_CLIENT, KEY_AUTO_PARALLELISM, "false");
    default_parallelism_fix(check);
}

// Only `auto` stages hang in a run. The author of a scenario chooses between that and a number,
// but an import may not know, and Flink chooses for a SQL job.
static bool hides_store_hang(const struct hazard_context *context)
{
    return context->scenario != NULL && context->job.auto_parallelism == 0 &&
           !context->job.has_fixed_parallelism &&
           (context->scenario->is_imported || hazard_script(context)->sinks != NULL);
}

static bool store_hang_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_AUTO_PARALLELISM,
                    "On an object store, a crash loses the parallelism that Flink chose for the "
                    "current stage.");
    if (!hazard_recovers(check)) {
        return false;
    }
    bool is_object_store = hazard_is_object_store(check);
    struct scenario_flink_value directory = hazard_value(check, KEY_STORAGE_DIR);
    if (is_object_store && directory.is_set && hides_store_hang(check->context)) {
        check->finding->run_doubt =
            "the job can hang if Flink chooses a parallelism; give such stages `parallelism: "
            "auto`, or add `job.fixed-parallelism: true`";
    }
    if (!directory.is_set || !scenario_storage_is_foreign(directory.text) ||
        (is_object_store && hazard_states_storage(check->context->scenario))) {
        return is_object_store && hazard_decides_parallelism(check);
    }
    // Recoup has no measurement of this storage.
    check->finding->severity = HAZARD_WARNING;
    if (scenario_storage_scheme_of(directory.text) == NULL) {
        check->finding->is_uncertain = true;
        hazard_describe(check, KEY_STORAGE_DIR,
                        "This rule may apply, because Recoup does not know the scheme %.*s://. "
                        "Check whether a file there is readable before it is closed.",
                        (int)strcspn(directory.text, ":"), directory.text);
    }
    return hazard_decides_parallelism(check);
}

static void store_hang_fix(struct hazard_check *check)
{
    hazard_disable_auto_parallelism(check);
    hazard_fix_set(check->context, &check->finding->alternative, HAZARD_CLUSTER, KEY_STORAGE_DIR,
                   "hdfs://YOUR-NAMENODE/flink-ha");
    hazard_cost(&check->finding->alternative, "Needs replicated HDFS, without erasure coding.");
}

static const struct hazard store_hang = {
    .name = "STORE-HANG",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H24 H7 H18",
    .severity = HAZARD_ERROR,
    .title = "the job can hang after a failover",
    .benefit = "Prevents a hang after a failover.",
    .description = "S3, GCS, OSS, Tencent COS and Azure Blob Storage make a file readable only "
                   "when it is closed. "
                   "Flink closes an event file at the end of a stage, so a crash loses the "
                   "parallelism that it chose for the next stage. The new JobManager never chooses "
                   "it again, and the job stays RUNNING with nothing to run.",
    .evidence =
        "Flink 1.20.5 on an imitated object store: 1 of 1, and 0 of 1 with a fixed parallelism. "
        "Flink 1.20.1 on the S3 API: 2 of 2. The fix worked for a SQL job (one run).",
    .remedy =
        "Set " KEY_AUTO_PARALLELISM
        " to false and set parallelism.default. The client reads both options, so a session "
        "cluster's file is not enough. Alternatively, move " KEY_STORAGE_DIR " to replicated HDFS.",
    .cost = HAZARD_FIXED_PARALLELISM_COST,
    .caveat = "For a SQL job, " SCENARIO_SQL_PARALLELISM_KEY " overrides parallelism.default. "
              "A job that sets the parallelism of every stage is not affected. Recoup assumes that "
              "only if a recorded job shows it, or if the scenario has `job.fixed-parallelism: "
              "true`. On cosn:// and on a scheme that Recoup does not know, this rule is a "
              "warning. For an unknown scheme, `advise` does not apply the fix.",
    .side_effects = HAZARD_FIXED_PARALLELISM_EFFECTS,
    .is_verified = true,
    .has_policy = true,
    .applies = store_hang_applies,
    .exemption = store_hang_exemption,
    .fix = store_hang_fix,
};

static bool no_parallelism_applies(struct hazard_check *check)
{
    hazard_describe(
        check, KEY_AUTO_PARALLELISM,
        "Auto-parallelism is disabled, and parallelism.default is missing. Its default is 1.");
    return hazard_value(check, KEY_AUTO_PARALLELISM).number == 0 &&
           !default_parallelism(check).is_set && !hazard_is_streaming(check) &&
           check->context->job.auto_parallelism != 1;
}

static const struct hazard no_parallelism = {
    .name = "NO-PARALLELISM",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_WARNING,
    .title = "stages run with a single subtask",
    .benefit = "Keeps stages from running with a single subtask.",
    .description = "With auto-parallelism disabled, a stage without its own parallelism uses "
                   "parallelism.default, which is 1 unless it is set.",
    .evidence = "Flink's documentation.",
    .remedy = "Set parallelism.default in the client.",
    .caveat = "A job that is submitted with a parallelism is not affected.",
    .side_effects = "Every job that reads the option and sets no parallelism gets more subtasks, "
                    "and so more TaskManagers on native Kubernetes and YARN.",
    .applies = no_parallelism_applies,
    .exemption = fixed_parallelism_exemption,
    .fix = default_parallelism_fix,
};

// --- the write buffer ----------------------------------------------------------------------------

static bool flush_long_applies(struct hazard_check *check)
{
    int64_t interval_ns = hazard_value(check, KEY_FLUSH_INTERVAL).number;
    if (interval_ns <= NS_PER_S || !hazard_recovers(check)) {
        return false;
    }
    bool is_object_store = hazard_is_object_store(check);
    hazard_describe(
        check, KEY_FLUSH_INTERVAL, KEY_FLUSH_INTERVAL " is %s. %s",
        hazard_duration(interval_ns).text,
        is_object_store
            ? "This saves no requests on an object store, and can hang jobs on other storage."
            : "A crash within that time after the start of the job or of a stage can hang the "
              "job.");
    if (is_object_store || interval_ns < 10 * NS_PER_S) {
        check->finding->severity = HAZARD_WARNING;
    }
    return true;
}

static void flush_long_fix(struct hazard_check *check)
{
    if (hazard_value(check, KEY_FLUSH_INTERVAL).number > NS_PER_S) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_FLUSH_INTERVAL, "1 s");
    }
}

static const struct hazard flush_long = {
    .name = "FLUSH-LONG",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H24 H7 H18",
    .severity = HAZARD_ERROR,
    .title = "a long flush interval can hang the job",
    .benefit = "Prevents a hang after a crash that loses unflushed events.",
    .description = "The window of FIRST-SECOND lasts as long as " KEY_FLUSH_INTERVAL
                   ". Any value above the default of 1 s is a warning. From 10 s on it is an "
                   "error, except on an object store, where a flush has no effect.",
    .evidence = "One job hung with 60 s on Flink 1.20.5, and one with 2 min on 2.3.0. The first "
                "job finished with 1 s.",
    .remedy = "Set " KEY_FLUSH_INTERVAL " to 1 s.",
    .cost = "Up to one flush per second in every run, as by default.",
    .side_effects = "The JobManager sends more requests to the storage.",
    .example = "scenarios/defaults.yaml --set " KEY_FLUSH_INTERVAL
               "=1min --set 'faults=[{at: 5 s, kill: jobmanager}]'",
    .example_result = "DID NOT FINISH",
    .is_verified = true,
    .is_partial = true,
    .is_milder_if_shorter = true,
    .has_policy = true,
    .applies = flush_long_applies,
    .fix = flush_long_fix,
};

// More flushes would only add to a backlog.
#define BACKLOG_REMEDY "Relieve the storage first, because it is too slow for more flushes."

static void shorter_flush_fix(struct hazard_check *check)
{
    int64_t interval_ns = hazard_value(check, KEY_FLUSH_INTERVAL).number;
    if (check->context->job.has_backlog ||
        (interval_ns <= NS_PER_S && !hazard_can_flush_often(check))) {
        check->finding->remedy = BACKLOG_REMEDY;
    } else if (interval_ns > 100 * NS_PER_MS && !hazard_is_object_store(check)) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_FLUSH_INTERVAL,
                   interval_ns > NS_PER_S ? "1 s" : "100 ms");
    }
}

// A fix has shortened the flush interval against this hang, which is too rare for a sweep's runs.
static bool first_second_rejects(const struct hazard_change *change, struct util_text *reason)
{
    if (change->key == NULL || strcmp(change->key, KEY_FLUSH_INTERVAL) != 0 ||
        change->after <= change->before || change->unfixed <= change->before) {
        return false;
    }
    util_text_format(reason, "An interval over %s makes that hang more likely.",
                     hazard_duration(change->before).text);
    return true;
}

static const struct hazard first_second = {
    .name = "FIRST-SECOND",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H24 H7 H18",
    .severity = HAZARD_NOTE,
    .title = "a crash just after the start of a job or stage hangs the job",
    .benefit = "Makes a hang after a crash at the start of a stage rarer.",
    .description =
        "The start of a stage is buffered until the next flush (1 s by default). If the JobManager "
        "crashes in that time, the job stays RUNNING with nothing to run. This concerns the first "
        "stage and every stage whose parallelism Flink chooses at run time.",
    .evidence = "Flink 1.20.5: 4 of 4. On HDFS, one run also hung with an interval of 100 ms.",
    .remedy = "Cancel and resubmit a job that hangs. A " KEY_FLUSH_INTERVAL
              " of 100 ms shortens the window, but no interval closes it: on HDFS, closing the "
              "previous stage's file can block the log for 0.4 s.",
    .last_resort = "No option removes the remaining risk. Cancel and resubmit a job that hangs.",
    .cost = "Up to ten flushes per second in every run.",
    .residual = "A crash just after the start of the job or of a stage can hang the job.",
    .side_effects = "The JobManager sends more requests to the storage.",
    .is_partial = true,
    .is_milder_if_shorter = true,
    .fix = shorter_flush_fix,
    .rejects_change = first_second_rejects,
};

static void not_flushed_fix(struct hazard_check *check)
{
    if (check->context->job.has_backlog) {
        check->finding->remedy = BACKLOG_REMEDY;
        return;
    }
    flush_long_fix(check);
    if (check->context->job.incidents[MODEL_INCIDENT_STAGE_NOT_INITIALIZED] &&
        hazard_value(check, KEY_BUFFER_SIZE).number < INT64_C(1) << 20) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_BUFFER_SIZE, "1 mb");
        hazard_cost(&check->finding->fix, "The start of a stage then fits into the buffer.");
    }
}

static const struct hazard not_flushed = {
    .name = "NOT-FLUSHED",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .option = KEY_FLUSH_INTERVAL,
    .numbers = "H23 H14",
    .severity = HAZARD_NOTE,
    .title = "a crash loses the events that are not yet flushed",
    .benefit = "Keeps more of the recent events in a crash.",
    .description =
        "A task-finished event stays in the write buffer until the next flush. A record that is "
        "larger than the buffer can stay longer, and a lost start of a stage hangs the job. Flink "
        "releases the subtask's input at once, so "
        "after a crash the producers may run again too. The new JobManager first waits for their "
        "partitions, and a longer worker recovery timeout only prolongs that wait.",
    .evidence = "Flink 1.20.5: observed in three runs with a snapshot pause of 0 s. In one "
                "comparison, a flush interval of 10 ms gained nothing over 1 s.",
    .remedy =
        "Keep " KEY_FLUSH_INTERVAL " between the duration of a flush and 1 s. A shorter "
        "interval builds a backlog, which loses more. No option removes this loss completely.",
    .last_resort = "No option removes this loss completely.",
    .cost = "Up to one flush per second in every run, as by default.",
    .side_effects =
        "The JobManager sends more requests to the storage, and its write buffer can be larger.",
    .is_partial = true,
    .is_milder_if_shorter = true,
    .fix = not_flushed_fix,
};

// --- events that are missing or wrong ------------------------------------------------------------

static const struct hazard snapshot_pause = {
    .name = "SNAPSHOT-PAUSE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .option = KEY_MIN_PAUSE,
    .numbers = "H22",
    .severity = HAZARD_NOTE,
    .title = "subtasks that finished after the last snapshot run again",
    .description = "Flink recovers the state of the last snapshot. It takes one at the end of each "
                   "stage, and otherwise at most once per " KEY_MIN_PAUSE " (3 min).",
    .evidence = "Flink 1.20.1 on HDFS: all 8 finished subtasks of the running stage ran again with "
                "the default, and none with 0 s.",
    .remedy = "Shorten " KEY_MIN_PAUSE ". `recoup sweep` shows the gain and the I/O for your job.",
    .cost = "Each snapshot writes the state of the running sources, in every run, and takes heap "
            "in a recovery (HEAP).",
};

static const struct hazard open_file = {
    .name = "OPEN-FILE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H6",
    .severity = HAZARD_NOTE,
    .title = "on an object store, the finished subtasks of a running stage run again",
    .description = "An object store or erasure-coded HDFS makes an event file readable only when "
                   "it is closed, at the end of a stage. The snapshot pause and the flush interval "
                   "do not change this.",
    .evidence = "Flink 1.20.1 and 2.3.0 on the S3 API: 2 of 2 with a snapshot pause of 0 s.",
    .remedy = "No option prevents it on this storage. `recoup advise` simulates whether other "
              "storage is worthwhile for your job.",
};

static const struct hazard write_error = {
    .name = "WRITE-ERROR",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H1 H2 H3 H4",
    .severity = HAZARD_WARNING,
    .title = "event logging stops at the first error",
    .description = "Flink stops recording after one failed write or source snapshot, and a slow "
                   "snapshot blocks the log. A snapshot can fail when a TaskManager is lost, "
                   "and also in a healthy job (ZERO-PAUSE). A "
                   "later crash loses everything that finished since. Subtasks that were reset in "
                   "the meantime can count as finished, and the job can hang as in FIRST-SECOND. "
                   "It also hangs if a failed flush has written the start of a stage twice.",
    .evidence = "Flink 1.20.5: 3 of 3. In one further run, a TaskManager loss caused it. On "
                "1.20.6, a failed first flush hung 1 of 1 jobs.",
    .remedy = "Alert on the log message `Do not record events any more`.",
    .residual = "One failed write stops event logging for the rest of the run.",
};

static const struct hazard storage_down = {
    .name = "STORAGE-DOWN",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_NOTE,
    .title = "a storage outage can stop a JobManager, or run a finished job again",
    .description =
        "A new JobManager reads the job from " KEY_STORAGE_DIR ". It waits during a stall. It "
        "exits on an error, which uses up a YARN attempt, and fails the job if it cannot list the "
        "event log. A JobManager also exits if it cannot write the result of a finished job, as on "
        "a full disk. Its successor runs the job again, which can duplicate rows (SINK-TWICE), or "
        "hangs if the log is complete. An HDFS quota instead leaves an empty result file, which "
        "stops every successor.",
    .evidence = "Flink 1.20.5 and 2.3.0: waited in 2 of 2 stalls, exited after 4 of 4 read errors, "
                "and ran the finished job again in 3 of 3. The one rerun that was watched to its "
                "end wrote every row twice. A failed listing and an empty result file were run "
                "once each. The hang and YARN were not run.",
    .remedy =
        "Monitor the free space and quota of " KEY_STORAGE_DIR
        ". To recover after an outage, allow enough JobManager restarts, and keep " KEY_RETENTION
        " above its length. If job-result-store has an empty JOBID_DIRTY.json, delete it; the job "
        "then runs again.",
};

static const struct hazard log_damage = {
    .name = "LOG-DAMAGE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H5 H8 H9 H10 H11 H12 H13 H16 H21 H25 H26 H27",
    .severity = HAZARD_WARNING,
    .title = "the event log is incomplete, damaged or has two writers",
    .description = "Flink's event log has no checksums, is never synced and does not exclude a "
                   "former leader. Resets are logged late. Replay skips a torn record, stops at a "
                   "missing file, does not check which job wrote the log, and deletes a log that "
                   "it cannot read. Finished work then runs again, or the job fails.",
    .evidence = "Flink 1.20.5, one run each: a torn record and a missing file lost all later "
                "stages, and a record of an unknown type failed the job.",
    .remedy = "Keep " KEY_STORAGE_DIR
              " on replicated storage. With a restart strategy, a job whose log is unreadable "
              "starts over instead of failing. `recoup store verify` examines a copy of the log.",
};

static const struct hazard log_growth = {
    .name = "LOG-GROWTH",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_READ,
    .numbers = "H15",
    .severity = HAZARD_NOTE,
    .title = "replay takes longer as the job proceeds",
    .description = "Flink never compacts the event log, so each recovery reads all of it. The log "
                   "must also fit into the heap (HEAP). If the replay outlasts pekko.ask.timeout, "
                   "TaskManagers register up to cluster.registration.error-delay after its end.",
    .evidence = "Read in Flink's source. After a replay of 13 s on Flink, TaskManagers were 7 s "
                "late. With a recovery timeout of 5 s, 59 subtasks ran again instead of 3.",
    .remedy = "Avoid a very short snapshot pause for sources with many splits. If the replay is "
              "long, keep the recovery timeout above cluster.registration.error-delay.",
};

// The simulation selects the values, so the entry has no condition and no fix.
static const struct hazard tuning = {
    .name = "TUNING",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_IS_OWN,
    .severity = HAZARD_NOTE,
    .title = "the job loses more work or writes more than necessary",
    .benefit = "Balances lost work against I/O.",
    .description = "Frequent snapshots and flushes reduce the work that a crash loses, but make "
                   "the event log larger in every run. The best values depend on the job.",
    .evidence = "The values are selected by simulation. See SNAPSHOT-PAUSE and NOT-FLUSHED for the "
                "runs on Flink.",
    .remedy = "Run `recoup sweep JOB` or `recoup advise JOB`, and apply the recommended setting.",
    .caveat = "Other jobs on the same cluster may need other values.",
    .side_effects = "The event log changes its size and its number of requests. Snapshots that "
                    "wait to be written take heap (HEAP).",
};

// The fixes fit these timeouts to every pause up to the longest. The advice simulates only the
// longest, which another timeout can dominate.
static bool timeouts_rejects(const struct hazard_change *change, struct util_text *reason)
{
    if (!change->is_from_advice || change->after >= change->before ||
        hazard_timeout_sides(change->key).harmed_if_shorter != SCENARIO_FAILURE_PAUSED) {
        return false;
    }
    util_text_format(reason, "%s tolerates shorter pauses of a process than %s.",
                     hazard_duration(change->after).text, hazard_duration(change->before).text);
    return true;
}

static const struct hazard timeouts = {
    .name = "TIMEOUTS",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .failure = SCENARIO_FAILURE_PAUSED,
    .severity = HAZARD_NOTE,
    .title = "a GC pause counts as a failure, or a failover takes longer than necessary",
    .benefit = "Fits the timeouts to the longest pause of a process.",
    .description =
        "A JobManager that pauses for longer than heartbeat.timeout fails all running tasks. One "
        "that pauses for longer than renew-deadline, or than a third of its ZooKeeper session, can "
        "lose its leadership. With ZooKeeper, that usually loses all finished work. Longer "
        "timeouts prevent this, but delay the detection of real failures.",
    .evidence =
        "The values are selected by simulation. Flink 1.20.5 on Kubernetes, two runs each: a pause "
        "of 30 s restarted the running subtasks with the default renew-deadline, and did no harm "
        "with 60 s. A pause of 90 s failed the job unless it had a restart strategy. Flink 1.20.5 "
        "and 2.3.0 with ZooKeeper: a session of 25 s lost all finished work in 2 of 5 pauses of "
        "10 s. A session of 40 s lost it in 0 of 6 pauses of 10 s (two runs) and in 2 of 2 of "
        "30 s. With tolerate-suspended-connections, it survived 2 of 2 pauses of 27 s.",
    .remedy = "Find the longest pause in your GC logs, and run `recoup advise JOB --longest-pause "
              "TIME`. Without that option, `advise` assumes 30 s and never shortens a timeout.",
    .caveat = "The timeouts also apply to the TaskManagers, and to other jobs on the same cluster. "
              "A ZooKeeper server grants at most its maxSessionTimeout. With "
              "tolerate-suspended-connections (see ZOOKEEPER-BREAK), a session outlasts a pause "
              "of two thirds of its timeout.",
    .side_effects = "Heartbeats and lease renewals change their frequency. A shorter timeout turns "
                    "a pause above the stated one into a failure. A longer pekko.ask.timeout "
                    "delays the errors of calls that get no answer. Unless "
                    "taskmanager.slot.timeout is set, inactive slots are also freed that late.",
    .rejects_change = timeouts_rejects,
};

const struct hazard *const hazards_of_event_log[] = {
    &store_hang,     &no_parallelism, &flush_long,  &first_second, &not_flushed,
    &snapshot_pause, &open_file,      &write_error, &storage_down, &log_damage,
    &log_growth,     &tuning,         &timeouts,    NULL};
