// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which a source or a cache makes a recovery slow or useless, without wrong output.
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/scenario.h"

static bool pruning_lost_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "After a recovery, a pruned scan reads its whole table. That can take longer "
                    "than a restart of the job.");
    return hazard_job_has(&check->context->job, JOB_PRUNED_SCAN) && hazard_recovers(check);
}

static const struct hazard pruning_lost = {
    .name = "PRUNING-LOST",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H48",
    .severity = HAZARD_WARNING,
    .title = "a recovery disables dynamic partition pruning",
    .description = "The JobManager keeps a dynamic filter only in memory. The subtask that "
                   "computed it is recovered and does not run again, so the scan reads all "
                   "partitions. The output is right.",
    .evidence = "Paimon on Flink 1.20.5: a job of 29 slot-seconds took 204 after a crash with job "
                "recovery, and 53 without (one run each). Hive was read in the source.",
    .remedy = "Set source.filter-keeps, and compare the delay with and without job recovery.",
    .caveat = "The longer scan counts as delay, but not as lost work.",
    .applies = pruning_lost_applies,
};

static bool hybrid_source_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "A crash after the first reader of the HybridSource has finished, and before "
                    "the last, restarts the whole job.");
    return hazard_job_has(&check->context->job, JOB_HYBRID_SOURCE) && hazard_recovers(check);
}

static const struct hazard hybrid_source = {
    .name = "HYBRID-SOURCE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H49",
    .severity = HAZARD_WARNING,
    .title = "a recovered HybridSource restarts the whole job",
    .description = "The restored enumerator knows only its current source, and cannot assign the "
                   "splits of an earlier one. The first reader that runs again therefore causes a "
                   "global failure. Without a restart strategy, the job fails.",
    .evidence = "Flink 1.20.5 and 2.3.0: the job restarted once after its recovery, and its rows "
                "were right.",
    .remedy = "Set a restart strategy. To keep finished work, read the sources separately and "
              "combine them with union.",
    .applies = hybrid_source_applies,
};

static bool cache_hang_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job caches a result. After a recovery, a subtask that reads a recovered "
                    "part of it waits indefinitely. The simulated runs do not show that.");
    return hazard_job_has(&check->context->job, JOB_CACHE) && hazard_recovers(check);
}

static const struct hazard cache_hang = {
    .name = "CACHE-HANG",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "a recovered job that caches a result can hang",
    .benefit = "Keeps a job that calls cache() from hanging after a crash.",
    .description = "DataStream.cache() writes partitions that outlive the job. The new JobManager "
                   "recovers their producers, but not their locations. A CacheWrite subtask that "
                   "had not finished then stays RUNNING without input.",
    .evidence = "Flink 1.20.5 and 2.3.0: the job hung after a crash while CacheWrite ran, and "
                "finished without job recovery.",
    .remedy = "Do not use job recovery, or write the result to files instead of caching it.",
    .cost = "A crash then restarts the job from the beginning.",
    .caveat = "A later job that reads the cache can fail after a crash, also without job "
              "recovery. An attached client then runs it again without the cache.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .rules_out_recovery = true,
    .applies = cache_hang_applies,
    .fix = hazard_disable_recovery,
};

static bool zero_pause_applies(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    bool is_flink = scenario == NULL || scenario->config.profile == RECOUP_PROFILE_FLINK_1_20;
    const int64_t pause_ns = hazard_value(check, KEY_MIN_PAUSE).number;
    hazard_describe(check, KEY_MIN_PAUSE,
                    "A snapshot pause of %s can stop event logging. Prefer 1 s, unless "
                    "Recoup chose less to prevent wrong output. Logging can stop at any pause, so "
                    "also set the alert of WRITE-ERROR.",
                    hazard_duration(pause_ns).text);
    return is_flink && hazard_recovers(check) && pause_ns < HAZARD_SAFE_PAUSE_MIN_NS;
}

static const struct hazard zero_pause = {
    .name = "ZERO-PAUSE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_NOTE,
    .title = "a snapshot pause below 1 s can stop event logging",
    .description = "A source's snapshot fails if a reader finishes before it has acknowledged an "
                   "event. Logging then stops for the rest of the job (WRITE-ERROR). This can "
                   "happen in a healthy job at any snapshot pause, but 0 s takes the most "
                   "snapshots. Recoup does not simulate it, so tuning chooses less than 1 s "
                   "only to prevent wrong output, and only if the scenario describes no source.",
    .evidence = "Logging stopped in 3 of 245 jobs with a snapshot pause of 0 s, and in 0 of 235 "
                "with 1 s to 3 min. On an overloaded machine and with short files, it stopped in "
                "5 of 55 jobs with 0.1 to 18 s, in 0 of 50 with 1 s, and in 3 of 120 with 3 min. "
                "Seven of those eight failed at their first snapshot.",
    .remedy = "Set " KEY_MIN_PAUSE " to at least 1 s, unless Recoup chose less. Alert on the log "
              "message `Do not record events any more`.",
    .caveat = "No snapshot pause prevents the failure of the first snapshot.",
    .is_always_shown = true,
    .applies = zero_pause_applies,
};

// A value from a base or from --set has no line in this file, and gets the first.
static uint32_t find_line(const struct scenario *scenario, const struct model_stage *stage,
                          const char *path)
{
    const struct scenario_value *value = scenario_find_stage_value(scenario, stage, path);
    const size_t length = strlen(scenario->path);
    const char *place = value != NULL ? value->origin_detail : NULL;
    const bool is_here =
        place != NULL && strncmp(place, scenario->path, length) == 0 && place[length] == ':';
    return is_here ? (uint32_t)strtoul(place + length + 1, NULL, 10) : 1;
}

static bool fixed_shares_applies(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    hazard_describe(check, KEY_MIN_PAUSE,
                    "A file source has `assignment: fixed`, but Flink's pulls its splits. That "
                    "can overstate the gain of a short snapshot pause.");
    for (uint32_t i = 0; scenario != NULL && i < scenario->config.n_stages; i++) {
        if (hazard_has_fixed_file_shares(&scenario->config.stages[i])) {
            check->finding->path = scenario->path;
            check->finding->line =
                find_line(scenario, &scenario->config.stages[i], "source.assignment");
            break;
        }
    }
    return hazard_job_has(&check->context->job, JOB_FIXED_FILE_SHARES);
}

static const struct hazard fixed_shares = {
    .name = "FIXED-SHARES",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_NOTE,
    .title = "Flink's file source has no fixed shares",
    .description = "The subtasks of Flink's file and Hive sources request splits until none is "
                   "left. The first ones therefore read nearly everything and finish together, so "
                   "a snapshot saves little of that stage. With fixed shares, subtasks finish "
                   "throughout the stage.",
    .evidence = "Flink 1.20.5, one run per setting: a shorter snapshot pause lost 81% less work "
                "with a test source that has fixed shares, and 36% less with FileSource.",
    .remedy = "Remove `assignment: fixed` from the source. If yours really has fixed shares, "
              "replace `connector` with `batch-snapshot: true`.",
    .caveat = "A stage with recorded durations is exempt, because they show which subtasks "
              "pulled the splits.",
    .is_always_shown = true,
    .applies = fixed_shares_applies,
};

static bool equal_durations_apply(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    hazard_describe(check, KEY_MIN_PAUSE,
                    "Subtasks with equal durations finish together, which hides the effect of the "
                    "snapshot pause. Give them a spread, as in "
                    "`duration: {lognormal: {median: 4 min, sigma: 0.3}}`.");
    if (scenario != NULL && scenario->config.n_stages > 0) {
        check->finding->path = scenario->path;
        check->finding->line = find_line(scenario, &scenario->config.stages[0], "duration");
    }
    return hazard_job_has(&check->context->job, JOB_EQUAL_DURATIONS) && hazard_recovers(check);
}

static const struct hazard equal_durations = {
    .name = "EQUAL-DURATIONS",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_IS_OWN,
    .severity = HAZARD_NOTE,
    .title = "equal durations hide the effect of the snapshot pause",
    .description = "Flink takes a snapshot only when a subtask finishes. If all subtasks of a "
                   "stage have one duration, each wave of them finishes at once. Its first "
                   "subtask triggers the snapshot, and the others wait for the next wave, however "
                   "short the snapshot pause is. Real subtasks differ in their durations.",
    .evidence = "Simulated. A `sigma` of 0.1 is enough to restore the effect.",
    .remedy = "Use a distribution, or the durations that `recoup import` takes from a real run.",
    .is_always_shown = true,
    .applies = equal_durations_apply,
};

const struct hazard *const hazards_of_sources[] = {
    &pruning_lost, &hybrid_source, &cache_hang, &zero_pause, &fixed_shares, &equal_durations, NULL};
