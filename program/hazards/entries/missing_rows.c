// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which a job finishes without some of its rows.
#include "hazards/check.h"
#include "hazards/iceberg.h"
#include "hazards/releases.h"

#define RESTART_COST "A crash then restarts the job from the beginning."

// --- OUTPUT-FORMAT -------------------------------------------------------------------------------

static bool output_format_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job writes with a FileOutputFormat that overwrites. A new JobManager "
                    "deletes the files of finished writers, which do not run again.");
    return hazard_job_has(&check->context->job, JOB_OUTPUT_FORMAT) && hazard_recovers(check);
}

static const struct hazard output_format = {
    .name = "OUTPUT-FORMAT",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H47",
    .severity = HAZARD_ERROR,
    .title = "a recovery loses the rows of an OutputFormat",
    .benefit = "Prevents missing rows from an OutputFormat.",
    .description = "A FileOutputFormat in the mode OVERWRITE empties its folder on a distributed "
                   "file system whenever a JobManager loads the job. Recovered writers do not run "
                   "again, so the job ends as FINISHED without their rows. writeAsText and "
                   "writeAsCsv use such a format.",
    .evidence = "Flink 1.20.5 on HDFS: rows were missing after 2 of 2 crashes, and after 0 of 2 "
                "without job recovery. Also seen on a MiniCluster of 2.3.0.",
    .remedy = "Do not use job recovery until the job has another sink.",
    .cost = RESTART_COST,
    .caveat = "An archive does not show this sink. Give its stage `sink: output-format`.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .loses_rows = true,
    .rules_out_recovery = true,
    .applies = output_format_applies,
    .fix = hazard_disable_recovery,
};

// --- OVERWRITE -----------------------------------------------------------------------------------

static bool overwrite_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    const struct config_script *script = hazard_script(check->context);
    const struct config_sink *sink = config_find_overwrite(script);
    const bool names_table = hazard_has_sink(check->context, "sql-filesystem") ||
                             hazard_has_sink(check->context, "hive");
    hazard_describe(check, KEY_RECOVERY, "%s",
                    sink != NULL && sink->compacts
                        ? "The job overwrites a Hive table with compaction. If its committer runs "
                          "again after a recovery, it deletes all published rows."
                        : "The job overwrites a table. If that is a filesystem or Hive table, a "
                          "crash while it is published deletes the rows of recovered writers.");
    if (sink != NULL) {
        check->finding->path = sink->place.path;
        check->finding->line = sink->place.line;
        if (sink->connector == NULL && !hazard_job_has(job, JOB_STATED_OVERWRITE)) {
            check->finding->severity = HAZARD_WARNING;
            hazard_doubt_rows(
                check,
                "a recovery loses rows if the overwritten table is one of files or "
                "Hive, and the script does not show its connector",
                job->is_known
                    ? "give its stage a 'sink', or pass the script that creates its catalog"
                    : "pass the script that creates its catalog");
        }
    }
    if (!hazard_job_has(job, JOB_OVERWRITE) && hazard_job_has(job, JOB_UNKNOWN_WRITE_MODE) &&
        (hazard_job_has(job, JOB_PUBLICATION) || names_table) && script->sinks == NULL) {
        hazard_describe(check, KEY_RECOVERY,
                        "If a sink overwrites files, a recovery can lose rows.");
        check->finding->severity = HAZARD_NOTE;
        if (names_table) {
            hazard_doubt_rows(check,
                              "a recovery loses rows if the job overwrites its table, and no file "
                              "shows whether it does",
                              "set job.overwrite, or pass the job's SQL script");
        }
        return hazard_recovers(check);
    }
    // A job has taken the script into account, and may say that its table is of another kind.
    return (job->is_known ? hazard_job_has(job, JOB_OVERWRITE) : sink != NULL) &&
           hazard_recovers(check);
}

static void overwrite_fix(struct hazard_check *check)
{
    if (check->finding->severity != HAZARD_NOTE) {
        hazard_disable_recovery(check);
    }
}

static const struct hazard overwrite = {
    .name = "OVERWRITE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H46",
    .severity = HAZARD_ERROR,
    .title = "a crash while INSERT OVERWRITE publishes loses rows",
    .benefit = "Prevents missing rows from INSERT OVERWRITE.",
    .description =
        "For a filesystem or Hive table, the JobManager moves the files into place "
        "after the last writer has finished. If it crashes meanwhile, its successor "
        "publishes again, and first deletes the files that were already moved. "
        "Recovered writers do not write them again, and the job ends as FINISHED. A "
        "shorter snapshot pause loses more rows. With auto-compaction, Hive publishes in "
        "a subtask, which empties the table if it runs again after its commit. For a "
        "DataStream job that overwrites, see OUTPUT-FORMAT.",
    .evidence = "Flink 1.20.5 and 2.3.0, with 1,000 partitions: 4 of 4 crashes during the "
                "publication lost 3% to 17% of the rows. None were lost without job recovery (one "
                "run), or with INSERT INTO (four runs). Hive on 1.20.5 lost rows too. With "
                "compaction on HDFS, 2 of 2 crashes after the commit left no rows.",
    .remedy = "Do not use job recovery, or write to a new table or partition with INSERT INTO. "
              "Do not empty it in an application's main() or script (MAIN-AGAIN).",
    .cost = RESTART_COST,
    .caveat = "An archive does not show the statement. Pass the script with --overlay, or set "
              "job.overwrite. A table whose connector the script does not show is simulated as a "
              "Hive table, and the verdict is \"cannot tell\" until its stage has a `sink`.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .rules_out_recovery = true,
    .applies = overwrite_applies,
    .fix = overwrite_fix,
};

// --- ICEBERG-OVERWRITE ---------------------------------------------------------------------------

static bool iceberg_overwrite_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    const struct scenario_connector *connector = scenario_connectors_find("iceberg-overwrite");
    struct hazard_finding *finding = check->finding;
    if (!hazard_has_sink(context, connector->name)) {
        return hazard_doubts_iceberg_version(check, true) && hazard_recovers(check);
    }
    hazard_describe(check, KEY_RECOVERY,
                    "The job overwrites an Iceberg table with the default sink. If a recovered job "
                    "commits twice, a later snapshot expiry deletes all its files.");
    hazard_mention_old_iceberg(check);
    if (hazard_exposure_to(check, &flink_skips_final_commit) == FLINK_AFFECTED) {
        finding->remedy = "Do not use job recovery. " HAZARD_ICEBERG_UPGRADE_REMEDY;
    }
    bool is_first = true;
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        if (config_sink_connector(context->config, at) == connector &&
            (is_first || finding->severity == HAZARD_WARNING)) {
            finding->path = at->place.path;
            finding->line = at->place.line;
            // The next run replaces such a table anyway, so only another writer brings the loss.
            finding->severity = at->is_unpartitioned ? HAZARD_WARNING : HAZARD_ERROR;
            is_first = false;
        }
    }
    if (finding->severity == HAZARD_WARNING) {
        hazard_doubt_rows(check,
                          "snapshot expiry can delete a recovered overwrite of this table if "
                          "another job writes it too",
                          NULL);
    }
    return hazard_recovers(check);
}

static const char *iceberg_overwrite_doubt(struct hazard_check *check)
{
    return check->finding->doubts_remedy ? "the job has Iceberg 1.8 or later" : NULL;
}

static const struct hazard iceberg_overwrite = {
    .name = "ICEBERG-OVERWRITE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "snapshot expiry can delete the files of a recovered Iceberg overwrite",
    .benefit = "Keeps Iceberg's snapshot expiry from deleting the job's files.",
    .description = "If the JobManager crashes between the commit and the committer's finish, the "
                   "recovered job commits the same files again. One snapshot then both deletes and "
                   "adds them. The rows are right at first. Once that snapshot expires, Iceberg "
                   "deletes the files, and the table is unreadable. If such a job has had a "
                   "failover, run it again before you expire snapshots.",
    .evidence = "Flink 1.20.5 with Iceberg 1.10.1, and 2.3.0 with 1.11.0: Table.expireSnapshots() "
                "deleted all data files after 4 of 4 such crashes, and after 0 of 4 without job "
                "recovery. An overwrite with Sink V2 survived (one run).",
    .remedy = "Do not use job recovery, or use " HAZARD_ICEBERG_V2 ", but see JOB-ID.",
    .cost = "A crash then restarts the job; to keep job recovery, use " HAZARD_ICEBERG_V2
            ", but see JOB-ID.",
    .caveat = "Recoup does not simulate it, and a drill does not show it before snapshots expire. "
              "If the script defines the table in an Iceberg catalog and without partitions, only "
              "another writer brings the loss, so a comment must rule that out. Sink V2 on Flink "
              "1.20 passes only if a JAR or the stage's `sink` shows Iceberg's version.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .rules_out_recovery = true,
    .applies = iceberg_overwrite_applies,
    .doubt = iceberg_overwrite_doubt,
    .fix = overwrite_fix,
};

// --- FORWARD-EDGE --------------------------------------------------------------------------------

static bool forgets_forward_groups(struct hazard_check *check)
{
    bool is_affected =
        hazard_version(check) < 200 || hazard_job_has(&check->context->job, JOB_FORWARD_UNION);
    return is_affected && hazard_recovers(check) && hazard_decides_parallelism(check);
}

// Why the job has forward edges that its stages need not show, as a clause; or NULL.
static const char *find_hidden_forward_edge(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_check reading = *check; // the rule also applies if these values are not known
    const char *key =
        hazard_value(&reading, CONFIG_CHAINING).is_set ? CONFIG_CHAINING : CONFIG_CHAINING_OLD;
    if (context->job.has_fixed_parallelism || hazard_is_streaming(&reading)) {
        return NULL;
    }
    if (hazard_script(context)->disables_chaining || hazard_value_is(&reading, key, "false")) {
        return "Operator chaining is off";
    }
    if (config_is_later(context->config, CONFIG_CHAINING) ||
        config_is_later(context->config, CONFIG_CHAINING_OLD)) {
        return "A template may turn operator chaining off";
    }
    // The stages of a job already have the committer of Kafka's other transactional sink.
    return hazard_has_transactions(context) && hazard_has_sink(context, "kafka-upsert")
               ? "The sink has a committer"
               : NULL;
}

static bool describe_forward_edge(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (hazard_job_has(&context->job, JOB_FORWARD_EDGE)) {
        hazard_describe(check, KEY_AUTO_PARALLELISM,
                        "Flink decides the parallelism of a forward edge of this job. If that is "
                        "below its maximum, a recovery can lose all its rows.");
        return forgets_forward_groups(check);
    }
    const char *reason = find_hidden_forward_edge(check);
    if (reason != NULL) {
        hazard_describe(check, KEY_AUTO_PARALLELISM,
                        "%s, so the job has forward edges. On Flink 1.20, a recovery can lose "
                        "their rows if Flink decides their parallelism.",
                        reason);
        // Without a stage that Flink sizes, the files do not show that rows can be lost.
        bool is_certain = context->job.auto_parallelism > 0 && hazard_version(check) != 0 &&
                          !config_is_later(context->config, CONFIG_CHAINING) &&
                          !config_is_later(context->config, CONFIG_CHAINING_OLD);
        check->finding->severity = is_certain ? HAZARD_ERROR : HAZARD_WARNING;
        return forgets_forward_groups(check);
    }
    hazard_describe(check, KEY_RECOVERY,
                    "On Flink 1.20, a recovery can lose all rows of a FileSink or another forward "
                    "edge, unless the job sets its parallelism.");
    check->finding->damage = HAZARD_DAMAGE_NONE;
    bool has_job = context->job.is_known || context->scenario != NULL;
    check->finding->severity = HAZARD_NOTE;
    bool has_committer = hazard_job_has(&context->job, JOB_COMMITTER) ||
                         hazard_job_has(&context->job, JOB_REPLACING_COMMITTER) ||
                         hazard_job_has(&context->job, JOB_COMMIT_BY_JOB_ID);
    return (has_job ? hazard_job_has(&context->job, JOB_UNKNOWN_EDGES) && has_committer
                    : !hazard_is_streaming(check)) &&
           forgets_forward_groups(check);
}

static bool forward_edge_applies(struct hazard_check *check)
{
    if (!describe_forward_edge(check)) {
        return false;
    }
    const enum flink_exposure exposure = hazard_exposure_to(check, &flink_spreads_forward_rows);
    if (check->finding->severity == HAZARD_WARNING && exposure == FLINK_AFFECTED) {
        hazard_doubt_rows(check,
                          "a recovery loses the rows of a forward edge if Flink decides its "
                          "parallelism, and the files do not show whether it does",
                          "set " KEY_AUTO_PARALLELISM
                          " to false, or job.fixed-parallelism to true");
    }
    if (hazard_job_has(&check->context->job, JOB_FORWARD_UNION) ||
        (check->finding->severity == HAZARD_NOTE && exposure != FLINK_UNAFFECTED)) {
        return true;
    }
    // Without a patch number the runs lose the rows, so a known edge stays an error.
    const enum hazard_severity severity = check->finding->severity;
    if (hazard_is_exposed(check)) {
        check->finding->severity = severity;
        return true;
    }
    hazard_describe(check, KEY_AUTO_PARALLELISM,
                    "If Flink decides the parallelism of a forward edge, a recovery that needs "
                    "its finished producers fails. This release keeps the rows.");
    check->finding->damage = HAZARD_DAMAGE_NONE;
    return true;
}

// Most SQL jobs have no forward edge, and need no change at all.
static void forward_edge_fix(struct hazard_check *check)
{
    if (hazard_job_has(&check->context->job, JOB_FORWARD_EDGE) ||
        find_hidden_forward_edge(check) != NULL) {
        hazard_disable_auto_parallelism(check);
    }
}

static const struct hazard forward_edge = {
    .name = "FORWARD-EDGE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H45",
    .defect = &flink_spreads_forward_rows,
    .severity = HAZARD_ERROR,
    .title = "a recovered job with a forward edge can finish with missing rows",
    .benefit = "Prevents missing rows after a recovery.",
    .description = "Vertices that a forward edge connects, such as a FileSink's writer and "
                   "committer, share one parallelism. If Flink 1.20 decided it, the new JobManager "
                   "prepares the producer for the consumer's maximum parallelism instead. The "
                   "producer spreads its rows over several subpartitions, of which the consumer "
                   "reads one. The job ends as FINISHED with few or no rows, or its committer "
                   "keeps failing. If finished producers are still needed, the recovery fails "
                   "first. From 1.20.6 on, only that failure remains. A consumer with a second "
                   "input loses rows on every release, also on 2.x.",
    .evidence = "Flink 1.20.5: 5 of 5 crashes left a FileSink without rows. Nothing was missing "
                "without job recovery, at the maximum parallelism, or on 2.0.1 and 2.3.0. "
                "With a second input, 2.3.0 lost 73% of the rows in 2 of 2 crashes. "
                "On 1.20.6, 8 of 8 FileSinks had all rows, but 4 of 4 recoveries with waiting "
                "writers failed. A second input lost 85% on 1.20.6 and 2.4.0 (two runs each). "
                "With operator chaining off, 3 of 3 SQL jobs kept at most 7 of 2,000 rows. "
                "validation/flink/rows/ has the runs of both fixes.",
    .remedy = "Set " KEY_AUTO_PARALLELISM " to false and set parallelism.default in the client. "
              "Alternatively, call setParallelism on the FileSink and on every other forward edge. "
              "Flink 2.x fixes a FileSink, but not a consumer with a second input.",
    .cost = HAZARD_FIXED_PARALLELISM_COST,
    .caveat = "A run at the maximum parallelism loses nothing, but a smaller input lowers the "
              "parallelism. SQL has forward edges with a committing Sink V2, or if " CONFIG_CHAINING
              " is false. None of 94 TPC-DS queries had one otherwise. "
              "Without a job that shows one, this rule is a note.",
    .side_effects = HAZARD_FIXED_PARALLELISM_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .has_policy = true,
    .applies = forward_edge_applies,
    .fix = forward_edge_fix,
};

// --- KAFKA-OFFSETS -------------------------------------------------------------------------------

static bool kafka_offsets_applies(struct hazard_check *check)
{
    const struct config_script *script = hazard_script(check->context);
    bool only_ends = script->offset_commit.line == 0 && script->offset_end.line != 0;
    const struct config_place *place = only_ends ? &script->offset_end : &script->offset_commit;
    struct hazard_check reading = *check; // the rule also applies if these values are not known
    if (place->line == 0 && script->open_offsets.line != 0) {
        hazard_describe(check, KEY_RECOVERY,
                        "A template decides whether this Kafka source commits its own offsets.");
        hazard_doubt_remedy(check, script->open_offsets, "Turn off properties.enable.auto.commit.");
        hazard_doubt_rows(check, "a rerun skips rows if the Kafka source commits its own offsets",
                          "pass the script with the value of properties.enable.auto.commit");
        return !hazard_is_streaming(&reading);
    }
    if (place->line == 0 && script->listed_offsets.line != 0) {
        hazard_describe(check, KEY_RECOVERY,
                        "With specific-offsets, the table must list every partition. Any other "
                        "starts or ends at the offset that the source commits itself, so a rerun "
                        "skips rows.");
        hazard_doubt_remedy(check, script->listed_offsets,
                            "List every partition, or turn off properties.enable.auto.commit.");
        hazard_doubt_rows(check, "a rerun skips rows of a Kafka partition that the script omits",
                          NULL);
        return !hazard_is_streaming(&reading);
    }
    hazard_describe(check, KEY_RECOVERY,
                    "A Kafka source %s at the offsets that it commits itself. A reader that "
                    "runs again %s, with or without job recovery.",
                    only_ends ? "ends" : "starts", only_ends ? "can end early" : "skips rows");
    check->finding->path = place->path;
    check->finding->line = place->line;
    check->finding->damage = HAZARD_DAMAGE_BY_RERUN;
    return place->line != 0 && !hazard_is_streaming(&reading);
}

static const struct hazard kafka_offsets = {
    .name = "KAFKA-OFFSETS",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_ERROR,
    .title = "a Kafka source that commits its own offsets loses rows in a rerun",
    .description = "With properties.enable.auto.commit, Kafka's client stores its offsets while it "
                   "reads. With scan.startup.mode group-offsets, which is the default, a reader "
                   "that runs again starts at those offsets. Flink has discarded its earlier "
                   "output, and the job ends as FINISHED. With scan.bounded.mode group-offsets, "
                   "such a reader stops at those offsets, which can be too early.",
    .evidence = "Flink 1.20.1 with connector 3.4.0: a failover left 10,500 of 30,000 rows in 2 of "
                "2 runs with job recovery, and in 1 of 1 without. All rows arrived without "
                "automatic commits, and with earliest-offset (one run each). The effect of "
                "scan.bounded.mode was read in the source, and not run.",
    .remedy = "Turn off properties.enable.auto.commit, or set scan.startup.mode to timestamp or "
              "specific-offsets, and scan.bounded.mode to one of these or latest-offset. With "
              "specific-offsets, list every partition, because the others use their committed "
              "offsets.",
    .caveat = "Recoup does not simulate it, and sees it only in a SQL script.",
    .applies = kafka_offsets_applies,
};

// The fixes that disable job recovery come first, because they make the others unnecessary.
const struct hazard *const hazards_of_missing_rows[] = {
    &output_format, &overwrite, &iceberg_overwrite, &forward_edge, &kafka_offsets, NULL};
