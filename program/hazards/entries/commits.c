// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards of a sink's commit that need no job recovery: it adds nothing, comes too late, or is
// repeated by another job.
#include "hazards/releases.h"
#include "util/names.h"

#define FIXED_BUILD_CAVEAT                                                                         \
    "A comment on this rule says that your build has the fix. The runs then commit, and show "     \
    "what else can happen to the rows."

// Puts the finding at the first statement that writes with this connector, if a script has one.
static void locate_sink(struct hazard_check *check, const char *name)
{
    const struct hazard_context *context = check->context;
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        if (config_sink_connector(context->config, at) == scenario_connectors_find(name)) {
            check->finding->path = at->place.path;
            check->finding->line = at->place.line;
            return;
        }
    }
}

static bool is_batch(const struct hazard_check *check)
{
    struct hazard_check reading = *check; // the rules also apply if these values are not known
    return !hazard_is_streaming(&reading);
}

// --- ICEBERG-EMPTY -------------------------------------------------------------------------------

static bool iceberg_empty_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job writes with Iceberg's Sink V2, and %s as FINISHED without rows, even "
                    "without a failure.",
                    hazard_exposure_to(check, &flink_skips_final_commit) == FLINK_AFFECTED
                        ? "on this release it ends"
                        : "can end");
    locate_sink(check, "iceberg");
    check->finding->damage = HAZARD_DAMAGE_ALWAYS;
    return hazard_has_sink(check->context, "iceberg") && is_batch(check) &&
           hazard_is_exposed(check);
}

static const struct hazard iceberg_empty = {
    .name = "ICEBERG-EMPTY",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H50",
    .ticket = "FLINK-38370",
    .defect = &flink_skips_final_commit,
    .severity = HAZARD_ERROR,
    .title = "Iceberg's Sink V2 commits no rows on Flink 1.19.3, 1.20.2 and 2.1.0",
    .description = "In a batch job, these releases commit only the files of checkpoint 1, and "
                   "Iceberg labels its files with another number. The data files are written, "
                   "nothing is logged, and the job ends as FINISHED. Iceberg's module for Flink "
                   "2.1, which exists from Iceberg 1.11 on, is not affected.",
    .evidence = "Flink 1.20.2 with Iceberg 1.10.1: 2 of 2 jobs left an empty table. All rows "
                "arrived on 1.20.1, 1.20.3 and 1.20.6, and with the default sink on 1.20.2 (seven "
                "runs). Flink 2.1.0 with the module for 2.0: 2 of 2 left an empty table, and 2.1.1 "
                "had all rows. Flink 1.19.3, the other releases up to 2.4.0, and the modules up to "
                "Iceberg 1.12.0 were read in the source.",
    .remedy = "Use Flink 1.20.3, 2.1.1 or a later patch release, or Iceberg's default sink. If you "
              "have Iceberg's module for Flink 2.1, name its JAR in ADD JAR or pipeline.jars.",
    .caveat = "If the files show no patch release, the runs commit, and the verdict is \"cannot "
              "tell\". " FIXED_BUILD_CAVEAT,
    .is_silent = true,
    .loses_rows = true,
    .has_policy = true,
    .applies = iceberg_empty_applies,
};

// --- KAFKA-EMPTY ---------------------------------------------------------------------------------

bool hazard_has_transactions(const struct hazard_context *context)
{
    return hazard_script(context)->transaction_timeout_ns != 0 ||
           context->job.transaction.timeout_ns != 0;
}

static void locate_transactions(struct hazard_check *check)
{
    locate_sink(check, "kafka-upsert-exactly-once");
    locate_sink(check, "kafka-exactly-once");
}

static bool kafka_empty_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job writes to Kafka exactly once. On Flink 1.x, it ends as FINISHED "
                    "without rows, even without a failure.");
    locate_transactions(check);
    check->finding->damage = HAZARD_DAMAGE_ALWAYS;
    return hazard_has_transactions(check->context) && is_batch(check) && hazard_is_exposed(check);
}

static const struct hazard kafka_empty = {
    .name = "KAFKA-EMPTY",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H51",
    .ticket = "FLINK-37622",
    .defect = &flink_aborts_transactions,
    .severity = HAZARD_ERROR,
    .title = "an exactly-once Kafka sink commits no rows on Flink 1.x",
    .description = "In a batch job, a writer closes before its committer starts, and connector 3.x "
                   "then aborts its transaction. The committer only logs the error, and the job "
                   "ends as FINISHED. No transaction timeout helps. Connector 4.0 has the fix, and "
                   "needs Flink 2.0.",
    .evidence = "Flink 1.20.5 with connector 3.4.0: no rows in 3 of 3 runs, with timeouts of 20 s "
                "and 15 min. At-least-once delivery had all rows (one run).",
    .remedy = "Use Flink 2.0 or later with connector 4.0 or later. Otherwise, set "
              "sink.delivery-guarantee to at-least-once, and let the readers remove duplicates.",
    .caveat = FIXED_BUILD_CAVEAT,
    .is_silent = true,
    .loses_rows = true,
    .has_policy = true,
    .applies = kafka_empty_applies,
};

// --- KAFKA-TIMEOUT -------------------------------------------------------------------------------

static int64_t find_timeout_ns(const struct hazard_context *context)
{
    const int64_t script_ns = hazard_script(context)->transaction_timeout_ns;
    return context->job.transaction.timeout_ns != 0 ? context->job.transaction.timeout_ns
           : script_ns != 0                         ? script_ns
                                                    : CONFIG_TRANSACTION_TIMEOUT_NS;
}

static bool kafka_timeout_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    struct hazard_finding *finding = check->finding;
    const int64_t timeout_ns = find_timeout_ns(check->context);
    const struct hazard_duration timeout = hazard_duration(timeout_ns);
    const bool is_short = timeout_ns < CONFIG_TRANSACTION_TIMEOUT_NS;
    struct hazard_check reading = *check; // an unknown value must not hide an expiry without faults
    if (!hazard_has_transactions(check->context) || !is_batch(check) ||
        (hazard_exposure_to(check, &flink_aborts_transactions) == FLINK_AFFECTED &&
         !hazard_is_suppressed(check->context, &kafka_empty))) {
        return false;
    }
    if (job->transaction.min_open_ns > timeout_ns) {
        hazard_describe(check, KEY_RECOVERY,
                        "The first writers start about %s before their commit, and Kafka's "
                        "transaction.timeout.ms is %s%s. Their rows are lost without any failure.",
                        hazard_duration(job->transaction.min_open_ns / NS_PER_S * NS_PER_S).text,
                        hazard_script(check->context)->has_unread_timeout ? "taken as " : "",
                        timeout.text);
        finding->damage = HAZARD_DAMAGE_ALWAYS;
    } else if (hazard_recovers(&reading)) {
        hazard_describe(check, KEY_RECOVERY,
                        "Kafka's transaction.timeout.ms (taken as %s) must cover the writers and a "
                        "failover, or the rows of recovered writers are lost.",
                        timeout.text);
        // No failover has a bound, so a long timeout keeps the warning.
        if (!is_short && timeout_ns > job->transaction.max_open_ns + job->restart_ns) {
            finding->damage = HAZARD_DAMAGE_NONE;
            finding->severity = HAZARD_WARNING;
        }
    } else if (job->transaction.max_open_ns > timeout_ns || job->transaction.timeout_ns == 0) {
        hazard_describe(check, KEY_RECOVERY,
                        "Kafka's transaction.timeout.ms (taken as %s) must cover the time from the "
                        "first writer's start to its commit, or its rows are lost.",
                        timeout.text);
        finding->damage = HAZARD_DAMAGE_BY_RERUN;
        finding->severity = is_short || job->is_known ? HAZARD_WARNING : HAZARD_NOTE;
    } else {
        return false;
    }
    if (job->is_known && job->transaction.timeout_ns == 0 &&
        job->max_duration_ns + (hazard_recovers(&reading) ? job->restart_ns : 0) > timeout_ns) {
        hazard_doubt_rows(check,
                          "the script's Kafka transactions may expire before the job ends, and no "
                          "stage simulates them",
                          "give that table a last stage of its own, and name its sink");
    }
    locate_transactions(check);
    return true;
}

static const struct hazard kafka_timeout = {
    .name = "KAFKA-TIMEOUT",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H52",
    .severity = HAZARD_ERROR,
    .title = "Kafka transactions that expire before their commit lose their rows",
    .description =
        "Kafka aborts a transaction that is not committed in time. The committer only logs the "
        "error, and the job ends as FINISHED. Committers start when no writer waits for a slot, so "
        "the first writers of a long stage can lose their rows without any failure. With job "
        "recovery, a failover adds to that time, because recovered writers do not write again.",
    .evidence = "Flink 2.3.0 and 2.4.0 with connector 5.0 and a timeout of 20 s: in 3 of 3 runs, "
                "writers that started 25 s or more before their commit lost all rows, and those "
                "within 18 s none. With 15 min, 2 of 2 runs were right. On 2.3.0, 2 of 2 failovers "
                "that outlasted a timeout of 60 s left no rows. upsert-kafka has the same "
                "committer, which was read in the source.",
    .remedy = "Set the sink's properties.transaction.timeout.ms above the time from the first "
              "writer's start to its commit, plus the longest failover. The brokers' "
              "transaction.max.timeout.ms must allow that.",
    .caveat = "The runs count from a writer's start, but its first row starts the clock. A writer "
              "that sends rows after the timeout fails the job instead.",
    .is_silent = true,
    .loses_rows = true,
    .applies = kafka_timeout_applies,
};

// --- RESUBMITTED ---------------------------------------------------------------------------------

// The first table that a new submission of the script appends to again; or NULL.
static const struct config_sink *find_repeated_append(const struct hazard_context *context)
{
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        const struct scenario_connector *sink = config_sink_connector(context->config, at);
        if (sink != NULL && scenario_connector_commits_once(sink) && !at->overwrites &&
            !at->upserts &&
            !(sink->commit == SCENARIO_COMMIT_BY_JOB_ID && config_fixes_job_id(context->config))) {
            return at;
        }
    }
    return NULL;
}

// The operator draws a new job ID for such a submission, unless the user has fixed one.
static bool has_failed_job_repeated(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    bool can_leave_rows = hazard_has_repeating_sink(context) || hazard_has_unknown_sink(context) ||
                          hazard_job_has(&context->job, JOB_APPENDS_ONCE);
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        const struct scenario_connector *sink = config_sink_connector(context->config, at);
        can_leave_rows = can_leave_rows ||
                         (!context->job.is_known && sink != NULL &&
                          scenario_connector_commits_once(sink) && !at->overwrites && !at->upserts);
    }
    return can_leave_rows && is_batch(check) &&
           hazard_value(check, SCENARIO_RESTART_FAILED_KEY).number != 0;
}

static void resubmitted_fix(struct hazard_check *check)
{
    if (has_failed_job_repeated(check)) {
        hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_RESTART_FAILED_KEY, "false");
    }
}

static bool resubmitted_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (has_failed_job_repeated(check)) {
        hazard_describe(check, SCENARIO_RESTART_FAILED_KEY,
                        "The operator submits a failed job again, which repeats the rows that the "
                        "job has left, and ends as FINISHED.");
        check->finding->remedy = "Set " SCENARIO_RESTART_FAILED_KEY " to false. The operator's "
                                 "own configuration can also set it.";
        return true;
    }
    const struct config_sink *table = find_repeated_append(context);
    const bool is_application = context->config->mode == CONFIG_MODE_APPLICATION;
    const bool is_assumed = context->job.is_known
                                ? hazard_job_has(&context->job, JOB_ASSUMED_APPEND)
                                : table != NULL && !table->is_described;
    hazard_describe(check, KEY_HA_TYPE,
                    "Each new JobManager submits the job again, and a table that has already "
                    "committed gets its rows twice.%s",
                    is_assumed ? " The files do not show whether the job appends; an overwrite or "
                                 "an upsert is safe (write-mode)."
                               : "");
    if (context->job.is_known ? !hazard_job_has(&context->job, JOB_RESUBMITTED_APPEND)
                              : table == NULL || !is_application) {
        return false;
    }
    // A fix can add high availability to an application.
    return (!is_application || hazard_ha(check) == MODEL_HA_NONE ||
            hazard_job_has(&context->job, JOB_CHANGING_NAME)) &&
           is_batch(check);
}

static const struct hazard resubmitted = {
    .name = "RESUBMITTED",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H53",
    .severity = HAZARD_WARNING,
    .title = "a resubmitted job repeats the rows that the first one has left",
    .benefit = "Keeps a failed job from repeating its rows, whatever the operator's own "
               "configuration says.",
    .description =
        "Each Paimon or Iceberg table commits when its own writers have finished, which can be "
        "long before the job ends. A job that fails afterwards leaves those rows, and the next "
        "submission appends them again. An application without high availability does that by "
        "itself after a JobManager failure, and ends as FINISHED. Iceberg's Sink V2 skips the "
        "second commit if the job ID stays the same, as under the Kubernetes operator. Paimon does "
        "not. Overwrites and upserts are not affected, unless Paimon aggregates the rows of a key "
        "with a function such as sum. "
        "With " SCENARIO_RESTART_FAILED_KEY ", the operator submits every FAILED job again under a "
        "new ID, and so repeats what any sink has left. The operator's own configuration can also "
        "set that option, where Recoup does not see it.",
    .evidence = "Flink 1.20.5 and 2.3.0: the first of two tables kept its rows and got them again "
                "in 5 of 5 runs with Paimon, and in 4 of 4 with Iceberg. With a fixed job ID, only "
                "Paimon did. A primary key, an overwrite and a failure before the commit gave the "
                "right rows (one run each). Paimon 1.3.1 doubled the sum of a partial update (one "
                "run). Its other functions, and the operator 1.16.1, were read in the source.",
    .remedy = "Enable high availability (NO-HA) and a restart strategy (NO-RESTART), so that the "
              "same job continues. Or overwrite the table, or give it a primary key. Before you "
              "resubmit a failed job, roll back the tables that have committed. "
              "Set " SCENARIO_RESTART_FAILED_KEY " to false.",
    .cost = "A failed job stays failed until you resubmit it.",
    .side_effects = "None.",
    .caveat = "If no file shows the write mode, Recoup assumes an append. The stage key write-mode "
              "states it.",
    .applies = resubmitted_applies,
    .fix = resubmitted_fix,
};

const char *hazard_doubt_leftovers(const struct hazard_context *context)
{
    struct hazard_check check = {.context = context};
    const struct config *file = hazard_file(context);
    // YARN starts no second JobManager without high availability.
    if (file == NULL || !hazard_job_has(&context->job, JOB_APPENDS_ONCE) ||
        hazard_main_mode(context) != CONFIG_MODE_UNKNOWN || hazard_ha(&check) != MODEL_HA_NONE ||
        util_starts_with(context->scenario->preset, "yarn") ||
        hazard_is_suppressed(context, &resubmitted)) {
        return NULL;
    }
    return "an application starts again by itself and repeats the rows of a lost job, and no file "
           "shows the deployment mode; set execution.target, which is remote for a session cluster "
           "(RESUBMITTED)";
}

const struct hazard *const hazards_of_commits[] = {&iceberg_empty, &kafka_empty, &kafka_timeout,
                                                   &resubmitted, NULL};
