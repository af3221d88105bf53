// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which a job finishes with duplicate rows after one JobManager failure.
#include "hazards/check.h"
#include "hazards/heap.h"
#include "hazards/iceberg.h"
#include "util/text.h"

#define DIRECT_REMEDY                                                                              \
    "Give a table or index a primary key that a retry repeats; with JDBC, the database needs it "  \
    "too. For a stream, let the readers remove duplicates."
#define HUDI_REMEDY "For Hudi, use INSERT OVERWRITE, or an upsert with a key that a retry repeats."
#define FILE_REMEDY                                                                                \
    "Call enableCompact on the FileSink's builder, with a size threshold of 1 byte and a "         \
    "ConcatFileCompactor for row formats. No file is then committed before all writers have "      \
    "finished."

// `import` names the newer versions of a connector "other".
static bool is_recorded_with_source_api(const struct hazard_job *job)
{
    return hazard_job_has(job, JOB_OTHER_SOURCE) && !hazard_job_has(job, JOB_UNRECORDED_STAGES) &&
           !hazard_job_has(job, JOB_UNKNOWN_SOURCE);
}

// A script does not show a connector's version, so a table that depends on it is only a note.
static bool describe_script(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    const struct config_source *source = file != NULL ? config_find_input_format(file) : NULL;
    if (source != NULL && source->connector->input_format_versions != NULL &&
        is_recorded_with_source_api(&check->context->job)) {
        source = NULL;
    }
    if (file == NULL || (source == NULL && file->script.unknown.count == 0)) {
        return false;
    }
    const struct config_unknown_tables *unknown = &file->script.unknown;
    bool is_certain = source != NULL && source->connector->input_format_versions == NULL;
    struct util_text text = {0};
    if (source != NULL) {
        util_text_format(&text,
                         "The script reads a table with the connector %s, whose source %s an "
                         "InputFormat. ",
                         source->connector->name, is_certain ? "is" : "can be");
    }
    if (!is_certain && unknown->count > 0) {
        util_text_format(&text, "The source of %s (%s) is unknown, and may be an InputFormat. ",
                         unknown->count == 1 ? "a table" : "some tables", unknown->names);
    }
    hazard_describe(check, KEY_RECOVERY, "%sA recovery reads all splits of such a source again.",
                    util_text_string(&text));
    util_text_release(&text);
    // Only the user can rule out that version, so no fix may enable job recovery for it.
    bool is_new = source != NULL && hazard_recovery_was_off(check);
    if (is_new && !is_certain) {
        check->finding->remedy = "If `recoup help INPUT-TWICE` does not list your version of the "
                                 "connector, enable job recovery yourself.";
    }
    check->finding->severity = is_certain ? HAZARD_ERROR : is_new ? HAZARD_WARNING : HAZARD_NOTE;
    check->finding->path = source != NULL ? source->path : unknown->path;
    check->finding->line = source != NULL ? source->line : unknown->line;
    return true;
}

static bool input_twice_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job has an InputFormat source, whose splits are all read again after a "
                    "recovery.");
    return (hazard_job_has(&check->context->job, JOB_INPUT_FORMAT) || describe_script(check)) &&
           hazard_recovers(check);
}

void hazard_disable_recovery(struct hazard_check *check)
{
    hazard_set(check, HAZARD_CLUSTER, KEY_RECOVERY, "false");
}

static const struct hazard input_twice = {
    .name = "INPUT-TWICE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H39",
    .severity = HAZARD_ERROR,
    .title = "a recovered job can finish with duplicate rows",
    .benefit = "Prevents duplicate rows from an InputFormat source.",
    .description = "An InputFormat source has no operator coordinator. The new JobManager keeps "
                   "its finished subtasks, but assigns all splits again to the remaining ones. The "
                   "job ends as FINISHED. Hudi, HBase and JDBC up to 3.3 and in 4.0 have such a "
                   "source; see `recoup list connectors`. For a table in a SQL script, the rule is "
                   "only a note if the connector or its version is unknown.",
    .evidence = "12 rows instead of 8 in 2 of 2 crashes on Flink 1.20.5 and 1 of 1 on 2.3.0. With "
                "job recovery disabled: 8 rows. Iceberg 1.9.2 with its legacy source: 1,500 rows "
                "instead of 800. JDBC 3.3 duplicated rows, and 4.1 did not. Hudi 1.0.1, compiled "
                "without shading: 751 and 758 rows instead of 400, and 400 without job recovery. "
                "HBase was read in the source.",
    .remedy = "Disable job recovery until the job uses a connector with the Source API (FLIP-27).",
    .cost = "A crash then restarts the job from the beginning. To keep job recovery, replace the "
            "InputFormat source instead.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .rules_out_recovery = true,
    .applies = input_twice_applies,
    .fix = hazard_disable_recovery,
};

// A script does not show the write mode of a table that only its catalog defines, but a stage can.
static bool has_other_iceberg_mode(const struct hazard_job *job)
{
    return hazard_job_has_sink(job, scenario_connectors_find("iceberg-upsert")) ||
           hazard_job_has_sink(job, scenario_connectors_find("iceberg-overwrite"));
}

static bool appends_again(const struct hazard_context *context)
{
    if (hazard_job_has(&context->job, JOB_APPENDING_COMMIT)) {
        return true;
    }
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        const bool is_assumed = !at->is_described || at->template_key != NULL;
        if (config_sink_connector(context->config, at) ==
                scenario_connectors_find("iceberg-append") &&
            !(is_assumed && has_other_iceberg_mode(&context->job))) {
            return !hazard_has_sink(context, "iceberg");
        }
    }
    return false;
}

static bool commits_files(const struct hazard_context *context)
{
    return hazard_job_has(&context->job, JOB_COMMITTER) && !appends_again(context) &&
           !hazard_has_sink(context, "kafka-exactly-once");
}

// An object store loses the events of the running stage whatever the options are.
static bool can_narrow_window(struct hazard_check *check)
{
    if (!commits_files(check->context)) {
        return false;
    }
    return hazard_recovers(check) && !hazard_is_object_store(check);
}

// As with enableCompact.
static bool waits_for_all_writers(const struct hazard_job *job)
{
    return !hazard_job_has(job, JOB_EARLY_COMMITTER) && !hazard_job_has(job, JOB_SCRIPT_SINK);
}

// Flink 2.x then creates the committers only after all writers have finished.
static bool plans_committers_late(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_check reading = *check; // the rule applies whatever these values are
    const bool is_complete = context->scenario != NULL || config_missing(context->config) == NULL;
    return hazard_version(check) >= 200 && is_complete &&
           hazard_value(&reading, KEY_RECOVERY).number == 0 &&
           !hazard_value_is(&reading, KEY_SCHEDULER, "Default|Ng") && !reading.is_unknown;
}

static void describe_committer(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_finding *finding = check->finding;
    const bool is_kafka = hazard_has_sink(context, "kafka-exactly-once");
    const char *risk = "The sink commits while other writers run, so a failure can duplicate rows. "
                       "Check the output after a failover.";
    struct hazard_check reading = *check; // the rule applies whatever these values are
    finding->remedy = is_kafka ? "Let the topic's readers remove duplicates. On Flink 2.x, "
                                 "disabling job recovery limits the risk to the final commit."
                               : FILE_REMEDY;
    if ((commits_files(context) && waits_for_all_writers(&context->job)) ||
        plans_committers_late(check)) {
        finding->severity = HAZARD_WARNING;
        finding->remedy = "The committer already waits for all writers. Keep its commit short.";
        risk = "A failure just before or during the final commit can duplicate rows. Check the "
               "output after a failover.";
    } else if (hazard_version(check) >= 200 && hazard_recovers(&reading)) {
        finding->damage = HAZARD_DAMAGE_BY_RECOVERY;
        risk = "With job recovery, Flink 2.x commits while other writers run, so a crash can "
               "duplicate rows. Check the output after a failover.";
    }
    if (can_narrow_window(check) && !hazard_heap_fits(context, 0)) {
        hazard_describe(check, KEY_MIN_PAUSE,
                        "%s A snapshot pause of 0 s would make it rarer, but needs %s.", risk,
                        hazard_heap_words_for(context, 0).text);
    } else {
        hazard_describe(check, KEY_MIN_PAUSE, "%s", risk);
    }
}

static bool publishes_source(const struct hazard_context *context)
{
    return hazard_job_has(&context->job, JOB_PUBLISHED_SOURCE) &&
           (hazard_job_has(&context->job, JOB_PUBLICATION) ||
            hazard_has_sink(context, "sql-filesystem") || hazard_has_sink(context, "hive"));
}

static bool publishes_rebalanced_rows(const struct hazard_context *context)
{
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        if (at->is_rebalanced && !at->overwrites && at->connector != NULL &&
            at->connector->writer == SCENARIO_WRITER_PUBLISHED) {
            return true;
        }
    }
    return false;
}

static bool writes_without_transactions(const struct hazard_context *context)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        if (connector->commit == SCENARIO_COMMIT_DIRECT &&
            hazard_has_sink(context, connector->name)) {
            return true;
        }
    }
    return false;
}

static bool appends_to_hudi(const struct hazard_context *context)
{
    const struct scenario_connector *append = scenario_connectors_find("hudi");
    // A catalog hides the write operation of its tables, which a stage can then name.
    bool is_named_upsert =
        hazard_job_has_sink(&context->job, scenario_connectors_find("hudi-upsert")) &&
        !hazard_job_has_sink(&context->job, append);

    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        is_named_upsert &=
            !at->is_described || config_sink_connector(context->config, at) != append;
    }
    return (hazard_has_sink(context, "hudi") && !is_named_upsert) ||
           hazard_has_sink(context, "hudi-bulk");
}

static void describe_hudi(struct hazard_check *check)
{
    check->finding->remedy = HUDI_REMEDY;
    hazard_describe(check, KEY_RECOVERY, "An append to Hudi repeats %s.",
                    hazard_has_sink(check->context, "hudi")
                        ? "the rows of a finished writer that runs again, and all rows if the job "
                          "starts over after its commit"
                        : "all rows if the job starts over after its commit");
}

// `scenario` may be NULL.
static bool expects_duplicates(const struct scenario *scenario)
{
    return scenario != NULL &&
           ((scenario->allowed_outcomes >> MODEL_OUTCOME_WRONG_OUTPUT & 1) != 0 ||
            (scenario->allowed_roots >> MODEL_ROOT_SINK_TWICE & 1) != 0 ||
            (scenario->expects_outcome &&
             scenario->expected_outcome == MODEL_OUTCOME_WRONG_OUTPUT));
}

// Every failure then ends the job, which alerts its owner before a resubmission repeats rows.
static bool chooses_failures(const struct hazard_check *check)
{
    struct hazard_check reading = *check;
    return hazard_is_suppressed(check->context, hazard_find("NO-HA")) &&
           hazard_ha(&reading) == MODEL_HA_NONE && !hazard_has_restart_strategy(&reading);
}

// Whether the runs repeat rows if the failure comes at the wrong moment.
static bool shows_duplicates(const struct hazard_job *job)
{
    return hazard_job_has(job, JOB_COMMITTER) || hazard_job_has(job, JOB_DIRECT_WRITER) ||
           hazard_job_has(job, JOB_COLLECTED_WRITER) ||
           (hazard_job_has(job, JOB_PUBLISHED_SOURCE) && hazard_job_has(job, JOB_PUBLICATION));
}

// The verdict on duplicates is left to the runs, so runs that cannot show any must not pass.
static void doubt_runs(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_check reading = *check;
    const char *remedy = "give that table a last stage of its own, and name its sink";
    if (!context->job.is_known || shows_duplicates(&context->job) ||
        expects_duplicates(context->scenario) ||
        (hazard_ha(&reading) == MODEL_HA_NONE && !hazard_has_restart_strategy(&reading))) {
        return;
    }
    if (appends_again(context)) {
        remedy = "add the committer as a last stage with parallelism 1";
    } else if (publishes_source(context)) {
        remedy = "add the time that the publication takes, as in job.publish: 30 s";
    } else if (publishes_rebalanced_rows(context)) {
        remedy = "remove sink.parallelism, or accept duplicates with the comment `# recoup: allow "
                 "SINK-TWICE until YYYY-MM-DD, REASON`";
    }
    hazard_doubt_rows(check, "the sink can write rows twice, which the runs do not show", remedy);
}

static bool sink_twice_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_finding *finding = check->finding;
    struct hazard_check reading = *check;
    bool has_committer = hazard_job_has(&context->job, JOB_COMMITTER);
    // Of several sinks, the one with the widest window decides.
    if (writes_without_transactions(context)) {
        finding->remedy = DIRECT_REMEDY;
        hazard_describe(check, KEY_RECOVERY,
                        "The sink has no transactions, so every writer that runs again repeats its "
                        "rows, with or without job recovery.");
    } else if (appends_to_hudi(context)) {
        describe_hudi(check);
    } else if (appends_again(context)) {
        const bool has_other = hazard_has_sink(context, SCENARIO_FILESYSTEM) ||
                               hazard_has_sink(context, "kafka-exactly-once");
        finding->severity = has_other ? HAZARD_ERROR : HAZARD_WARNING;
        finding->remedy = hazard_iceberg_remedy(context->config);
        hazard_describe(check, KEY_MIN_PAUSE,
                        "A failure during the commit of Iceberg's default sink (sink: "
                        "iceberg-append) can append all rows again.");
        hazard_mention_old_iceberg(check);
    } else if (has_committer || hazard_has_sink(context, "kafka-exactly-once")) {
        describe_committer(check);
    } else if (publishes_rebalanced_rows(context) && hazard_ha(check) != MODEL_HA_NONE) {
        finding->severity = HAZARD_WARNING;
        finding->remedy = "Remove sink.parallelism, or check the output after a failover at the "
                          "end of the job.";
        hazard_describe(check, KEY_HA_TYPE,
                        "A crash while INSERT INTO publishes its files can duplicate rows, because "
                        "with sink.parallelism, writers that run again get other rows.");
    } else if (publishes_source(context) && hazard_ha(check) != MODEL_HA_NONE) {
        finding->severity = HAZARD_WARNING;
        finding->remedy = "Check the output after a failover at the end of the job.";
        hazard_describe(check, KEY_HA_TYPE,
                        "A crash while INSERT INTO publishes its files can duplicate rows, because "
                        "writers that run again get other splits.");
    } else {
        return hazard_doubts_iceberg_version(check, false) && !hazard_is_streaming(&reading);
    }
    doubt_runs(check);
    if (finding->severity == HAZARD_ERROR &&
        (expects_duplicates(context->scenario) || chooses_failures(check))) {
        finding->severity = HAZARD_WARNING;
    }
    return !hazard_is_streaming(&reading);
}

#define ZERO_PAUSE_COST                                                                            \
    "Every finished subtask then writes a snapshot of all sources, which can stop event logging "  \
    "(ZERO-PAUSE). FileSink's enableCompact is the better remedy."

static void sink_twice_fix(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    // A more recent log does not keep a writer from being reset.
    bool is_after_reset = context->job.incidents[MODEL_INCIDENT_COMMITTED_AFTER_RESET] &&
                          !context->job.incidents[MODEL_INCIDENT_COMMITTED_AFTER_REPLAY];
    if (!can_narrow_window(check) || !hazard_heap_fits(context, 0) || is_after_reset) {
        return;
    }
    if (hazard_value(check, KEY_MIN_PAUSE).number > 0) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_MIN_PAUSE, "0 s");
    }
    if (context->job.is_known) {
        hazard_cost(&check->finding->fix, ZERO_PAUSE_COST " A recovery needs %s.",
                    hazard_heap_words_for(context, 0).text);
    } else {
        hazard_cost(&check->finding->fix, ZERO_PAUSE_COST);
    }
    if (hazard_value(check, KEY_FLUSH_INTERVAL).number > 100 * NS_PER_MS &&
        hazard_can_flush_often(check)) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_FLUSH_INTERVAL, "100 ms");
    }
}

static const struct hazard sink_twice = {
    .name = "SINK-TWICE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H38",
    .severity = HAZARD_ERROR,
    .title = "a sink can commit rows twice",
    .benefit = "Makes duplicate rows after a crash rarer.",
    .description =
        "A FileSink commits the files of one writer while other writers still run. A "
        "writer that runs again after that writes the same rows under new file names, "
        "and the job ends as FINISHED. So does Kafka with transactions. On Flink 2.x, only "
        "job recovery makes them commit that early. Without it, duplicates are rare, but a failure "
        "near the start of the commit still causes them. "
        "Kafka's default sink, Kinesis and Firehose "
        "repeat the rows of every writer that runs again. So do JDBC, Elasticsearch and OpenSearch "
        "without a primary key, or with one from a function such as UUID() or RAND(). "
        "Iceberg's default sink appends all rows again if its committer runs twice. "
        "So does an append to Hudi, whose commit also has both attempts of a writer that finished "
        "twice. "
        "INSERT INTO a filesystem or Hive table can duplicate rows after a crash during "
        "its publication, if the writers also read the source or the table has sink.parallelism. "
        "Upserts are not affected, and IcebergSink and Paimon only by a new job (RESUBMITTED).",
    .evidence =
        "Flink 1.20 and 2.3, for 15,000 rows: about 23,450 in 3 of 3 crashes with the "
        "default snapshot pause or without recovery, 15,892 with a snapshot pause of 0 s, and "
        "15,000 with a flush interval of 10 ms as well (one run each). With enableCompact, "
        "0 of 6 failures before the commit duplicated rows, on both versions. During the "
        "commit on 2.3.0, 2 of 2 TaskManager losses did, and 3 of 3 crashes failed the job. "
        "Iceberg's FlinkSink doubled all rows after a crash just after its commit, on 1.20.5 and "
        "2.3.0, with and without job recovery. On 2.3.0, a FileSink or Kafka duplicated rows in 8 "
        "of 8 crashes among the writers, and in 0 of 8 without job recovery. Without it, 2 of 6 "
        "failures that were aimed at the start of the commit left or duplicated rows. "
        "JDBC appends, Kafka's "
        "default sink and an interrupted publication duplicated rows either way. So did "
        "sink.parallelism on 1.20.5, in 2 of 3 runs with job recovery and 2 of 2 without. "
        "Hudi 1.0.1 on Flink 1.20.6, for 400 rows: 589 in 3 of 3 TaskManager losses after one "
        "writer had finished, and 800 in 2 of 2 crashes after the commit without job recovery. "
        "With job recovery, both crashes gave 400. Hudi was compiled without shading. Its "
        "bulk_insert, overwrites and merge-on-read tables were read in the source.",
    .remedy = FILE_REMEDY " " HAZARD_ICEBERG_REMEDY
                          " That sink needs Flink 1.19 or later. " HUDI_REMEDY " " DIRECT_REMEDY,
    .caveat = "A failure during the commit of the compacted files still duplicates rows or fails "
              "the job, so check the output after a failover. Recoup cannot change the job's code. "
              "With the event log on replicated HDFS, it may therefore narrow the window with "
              "options, and states their cost (ZERO-PAUSE). The rule is a warning if only the "
              "final commit or publication is at risk, or if `expect` allows wrong output.",
    .last_resort = "Use FileSink's enableCompact, or check the output after a failover.",
    .cost = "Compaction copies every file: for 600 MB on a local disk, it doubled the bytes and "
            "added 0.9 s.",
    .side_effects =
        "The event log grows with every finished subtask, and its snapshots take heap (HEAP).",
    .example = "scenarios/file-sink-commits-twice.yaml",
    .example_result = "WRONG OUTPUT",
    .is_partial = true,
    .is_milder_if_shorter = true,
    .is_manual = true,
    .applies = sink_twice_applies,
    .fix = sink_twice_fix,
};

bool hazard_can_duplicate(const struct hazard_job *job)
{
    return hazard_job_has(job, JOB_COMMITTER) || hazard_job_has(job, JOB_DIRECT_WRITER) ||
           hazard_job_has(job, JOB_PUBLISHED_SOURCE) || hazard_job_has(job, JOB_COLLECTED_WRITER);
}

// Unlike the rule, this ignores high availability, because a fix can enable it.
static bool can_script_duplicate(const struct hazard_context *context)
{
    struct hazard_check check = {.context = context};
    return (appends_again(context) || hazard_has_sink(context, "kafka-exactly-once") ||
            writes_without_transactions(context) || publishes_rebalanced_rows(context) ||
            appends_to_hudi(context)) &&
           !hazard_is_streaming(&check);
}

bool hazard_has_repeating_sink(const struct hazard_context *context)
{
    return context->job.is_known ? hazard_can_duplicate(&context->job)
                                 : can_script_duplicate(context);
}

bool hazard_has_unknown_sink(const struct hazard_context *context)
{
    if (context->scenario != NULL) {
        return context->scenario->has_unknown_sink;
    }
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        const struct scenario_connector *sink = config_sink_connector(context->config, at);

        if (sink == NULL ? !at->keeps_no_rows
                         : sink->commit == SCENARIO_COMMIT_UNKNOWN || at->has_doubtful_key) {
            return !hazard_is_streaming(&(struct hazard_check){.context = context});
        }
    }
    return false;
}

// On Flink 2.x, job recovery lets a sink commit before all its writers have finished.
bool hazard_retries_unknown_sink(const struct hazard_context *before,
                                 const struct hazard_context *after)
{
    struct hazard_check old = {.context = before};
    struct hazard_check new = {.context = after};

    return hazard_has_unknown_sink(after) &&
           ((hazard_ha(&new) != MODEL_HA_NONE && hazard_ha(&old) == MODEL_HA_NONE) ||
            (hazard_has_restart_strategy(&new) && !hazard_has_restart_strategy(&old)) ||
            (hazard_version(&new) >= 200 && hazard_recovers(&new) && !hazard_recovers(&old)));
}

bool hazard_forbids_duplicates(const struct hazard_context *context)
{
    const bool is_accepted =
        context->accepts_duplicates || hazard_is_suppressed(context, &sink_twice);

    return (hazard_has_repeating_sink(context) || hazard_has_unknown_sink(context)) &&
           (!is_accepted || hazard_find_limit(context) != NULL);
}

const struct hazard *const hazards_of_output[] = {&input_twice, &sink_twice, NULL};
