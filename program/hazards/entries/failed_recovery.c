// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bugs by which Flink fails a recovery although its storage and its TaskManagers are healthy.
#include "hazards/check.h"
#include "models/report_race.h"

static bool report_race_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    if ((job->is_known && !hazard_job_has(job, JOB_REPORT_RACE)) || !hazard_recovers(check) ||
        hazard_value(check, SCENARIO_REMOTE_THREADS_MAX_KEY).number == 1) {
        return false;
    }
    hazard_describe(check, SCENARIO_REMOTE_THREADS_MAX_KEY,
                    "The JobManager handles partition reports in several threads. With over %u "
                    "partitions on several TaskManagers, up to about half of all recoveries lose "
                    "all finished work.",
                    MODEL_RACE_PARTITIONS_MIN);
    return true;
}

// Pekko applies the maximum last, but only this pair was tested on Flink.
static void report_race_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_REMOTE_THREADS_MAX_KEY, "1");
    hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_REMOTE_THREADS_MIN_KEY, "1");
}

static const struct hazard report_race = {
    .name = "REPORT-RACE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H43",
    .severity = HAZARD_WARNING,
    .title = "simultaneous partition reports can fail a recovery",
    .benefit = "Keeps partition reports from failing the recovery of a large job.",
    .description =
        "The JobManager collects the TaskManagers' partition reports in a map that is not "
        "thread-safe. If two arrive at once, it usually logs `recover failed from JM failover` "
        "without a cause and deletes the event log. The job then fails, or starts over if its "
        "restart strategy allows two failures. It hangs instead if Flink has yet to decide the "
        "parallelism of a stage whose first input has finished. Sometimes the JobManager only "
        "waits for the whole recovery timeout, or misses some partitions. The risk grows with "
        "TaskManagers and partitions.",
    .evidence = "Flink 1.20.5 and 2.3.0, with 600 partitions on six TaskManagers: 27 of 54 "
                "recoveries lost all work, and 0 of 61 with one remote thread. With 40 partitions "
                "on four TaskManagers, 0 of 16 did.",
    .remedy = "Set " SCENARIO_REMOTE_THREADS_MAX_KEY " and parallelism-min to 1 in the "
              "configuration with which the JobManager starts.",
    .cost = "One RPC thread; untested with over 6 TaskManagers.",
    .caveat = "The simulated rate comes from one machine with two cores; estimates.report-race "
              "replaces it.",
    .side_effects = "One thread sends and receives the remote messages of all jobs on the cluster.",
    .estimate = "estimates.report-race-max",
    .estimate_event = "the reports of a large job collide, and less for a small job",
    .estimate_overrides = "estimates.report-race",
    .is_verified = true,
    .has_policy = true,
    .applies = report_race_applies,
    .fix = report_race_fix,
};

static const struct hazard next_recovery = {
    .name = "NEXT-RECOVERY",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H44",
    .severity = HAZARD_NOTE,
    .title = "after a failed recovery, the next one fails or hangs the job",
    .description =
        "A failed recovery starts a new event log, which lacks the stages that the replay had "
        "initialized. After another failover, the replay fails at their first finished subtask, "
        "and all work is lost again. If none has finished yet, the job hangs.",
    .evidence = "Flink 1.20.5 and 2.3.0: the replay after REPORT-RACE failed in 26 of 26 cases, "
                "and the one after that worked. One job on 1.20.5 hung.",
    .remedy = "Prevent the first failure, which is usually REPORT-RACE. Cancel a job that hangs, "
              "and submit it again.",
};

const struct hazard *const hazards_of_failed_recovery[] = {&report_race, &next_recovery, NULL};
