// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which a job finishes without some of its rows, and only if job recovery is enabled.
#include "flink/hazards/check.h"

#define RESTART_COST "A crash then restarts the job from the beginning."

// --- OUTPUT-FORMAT -------------------------------------------------------------------------------

static bool output_format_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job writes with a FileOutputFormat that overwrites. A new JobManager "
                    "deletes the files of finished writers, which do not run again.");
    return check->context->job.has_output_format && hazard_recovers(check);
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
    .applies = output_format_applies,
    .fix = hazard_disable_recovery,
};

// --- OVERWRITE -----------------------------------------------------------------------------------

static bool overwrite_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    const struct config *file = hazard_file(check->context);
    bool is_in_script = file != NULL && file->script.overwrite_line != 0;
    hazard_describe(check, KEY_RECOVERY,
                    "The job overwrites a table. If that is a filesystem or Hive table, a crash "
                    "while it is published deletes the rows of recovered writers.");
    if (is_in_script) {
        check->finding->path = file->script.overwrite_path;
        check->finding->line = file->script.overwrite_line;
    }
    if (!job->overwrites && job->may_overwrite && (file == NULL || !file->script.has_insert)) {
        hazard_describe(check, KEY_RECOVERY,
                        "If a sink overwrites files, a recovery can lose rows.");
        check->finding->severity = HAZARD_NOTE;
        return hazard_recovers(check);
    }
    // A job has taken the script into account, and may say that its table is of another kind.
    return (job->is_known ? job->overwrites : is_in_script) && hazard_recovers(check);
}

static const char *overwrite_doubt(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    const struct config *file = hazard_file(check->context);
    bool shows_sinks =
        (file != NULL && file->script.has_insert) || (job->is_known && !job->has_unknown_sink);
    return shows_sinks ? NULL : "no sink overwrites files";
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
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H46",
    .severity = HAZARD_WARNING,
    .title = "a crash while INSERT OVERWRITE publishes loses rows",
    .benefit = "Prevents missing rows from INSERT OVERWRITE.",
    .description = "For a filesystem or Hive table, the JobManager moves the files into place "
                   "after the last writer has finished. If it crashes meanwhile, its successor "
                   "publishes again, and first deletes the files that were already moved. "
                   "Recovered writers do not write them again, and the job ends as FINISHED. A "
                   "shorter snapshot pause loses more rows. For a DataStream job that overwrites, "
                   "see OUTPUT-FORMAT.",
    .evidence = "Flink 1.20.5 and 2.3.0, with 1,000 partitions: 4 of 4 crashes during the "
                "publication lost 3% to 17% of the rows. None were lost without job recovery (one "
                "run), or with INSERT INTO (four runs). Hive was read in the source.",
    .remedy = "Do not use job recovery, or write to an empty table or partition with INSERT INTO.",
    .cost = RESTART_COST,
    .caveat = "An archive does not show the statement. Pass the script with --overlay, or set "
              "job.overwrite. A table whose connector the script does not show counts as a Hive "
              "table. This warning does not fail `lint --strict`.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .passes_strict = true,
    .applies = overwrite_applies,
    .doubt = overwrite_doubt,
    .fix = overwrite_fix,
};

// --- FORWARD-EDGE --------------------------------------------------------------------------------

static bool forgets_forward_groups(struct hazard_check *check)
{
    return hazard_version(check) < 200 && hazard_recovers(check) &&
           hazard_decides_parallelism(check);
}

static bool forward_edge_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (context->job.has_forward_edge) {
        hazard_describe(check, KEY_AUTO_PARALLELISM,
                        "Flink decides the parallelism of a forward edge of this job. If that is "
                        "below its maximum, a recovery on Flink 1.20 can lose all its rows.");
        return forgets_forward_groups(check);
    }
    hazard_describe(check, KEY_RECOVERY,
                    "On Flink 1.20, a recovery can lose all rows of a FileSink or another forward "
                    "edge, unless the job sets its parallelism.");
    bool has_job = context->job.is_known || context->scenario != NULL;
    check->finding->severity = has_job ? HAZARD_NOTE : HAZARD_WARNING;
    bool has_committer = context->job.has_committer || context->job.commits_by_job_id;
    return (has_job ? context->job.may_hide_forward_edge && has_committer
                    : !hazard_is_streaming(check)) &&
           forgets_forward_groups(check);
}

static const char *forward_edge_doubt(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    bool is_open = !job->is_known || (job->may_hide_forward_edge && !job->has_forward_edge);
    return is_open && hazard_version(check) < 200 && hazard_decides_parallelism(check)
               ? "every FileSink and forward edge has its parallelism set"
               : NULL;
}

// Only a job shows which parallelism to set, and most SQL jobs need no change at all.
static void forward_edge_fix(struct hazard_check *check)
{
    if (check->context->job.has_forward_edge) {
        hazard_disable_auto_parallelism(check);
    }
}

static const struct hazard forward_edge = {
    .name = "FORWARD-EDGE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H45",
    .severity = HAZARD_ERROR,
    .title = "on Flink 1.20, a recovered job can finish with missing rows",
    .benefit = "Prevents missing rows after a recovery; Flink 2.x does not need it.",
    .description = "Vertices that a forward edge connects, such as a FileSink's writer and "
                   "committer, share one parallelism. If Flink 1.20 decided it, the new JobManager "
                   "prepares the producer for the consumer's maximum parallelism instead. The "
                   "producer spreads its rows over several subpartitions, of which the consumer "
                   "reads one. The job ends as FINISHED with few or no rows, or its committer "
                   "keeps failing. If finished producers are still needed, the recovery fails "
                   "first.",
    .evidence = "Flink 1.20.5: 5 of 5 crashes left a FileSink without rows. Nothing was missing "
                "without job recovery, at the maximum parallelism, or on 2.0.1 and 2.3.0. "
                "validation/flink/rows/ has the runs of both fixes.",
    .remedy = "Set " KEY_AUTO_PARALLELISM " to false and set parallelism.default in the client. "
              "Alternatively, call setParallelism on the FileSink and on every other forward edge, "
              "or use Flink 2.x.",
    .cost = HAZARD_FIXED_PARALLELISM_COST,
    .caveat = "A run at the maximum parallelism loses nothing, but a smaller input lowers the "
              "parallelism. SQL has a forward edge with a committing Sink V2, but none of 94 "
              "TPC-DS queries had one. Without a job that shows "
              "one, this rule is a warning that does not fail `lint --strict`.",
    .side_effects = HAZARD_FIXED_PARALLELISM_EFFECTS,
    .harms = HAZARD_HARM_SLOWER,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .keeps_recovery = true,
    .passes_strict = true,
    .has_policy = true,
    .applies = forward_edge_applies,
    .doubt = forward_edge_doubt,
    .fix = forward_edge_fix,
};

// The fixes that disable job recovery come first, because they make the last one unnecessary.
const struct hazard *const hazards_of_missing_rows[] = {&output_format, &overwrite, &forward_edge,
                                                        NULL};
