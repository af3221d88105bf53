// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which job recovery is disabled or does not suit the job.
#include <string.h>

#include "hazards/check.h"
#include "loader/scenario.h"

#define KEY_CONSTRAINT SCENARIO_CONSTRAINT_KEY

#define ADAPTIVE_JOIN_COST                                                                         \
    "On Flink 2.x, job recovery disables adaptive joins in every run. One skewed join took 137 s " \
    "instead of 72 s (one run each)."

// --- enabling recovery ---------------------------------------------------------------------------

static bool recovery_off_applies(struct hazard_check *check)
{
    const char *version = check->context->config->version;
    if (hazard_is_streaming(check) || hazard_ha(check) == MODEL_HA_NONE ||
        !hazard_supports_recovery(check)) {
        return false;
    }
    if (scenario_flink_recovers_nothing(version)) {
        hazard_describe(
            check, KEY_RECOVERY,
            "Flink %.10s recovers no batch job. Job recovery needs Flink 1.20 or later.", version);
        return true;
    }
    hazard_describe(check, KEY_RECOVERY,
                    "Job recovery is disabled. `recoup advise` lists the other options that it "
                    "needs, and says whether a recovery can make the output wrong.");
    return hazard_value(check, KEY_RECOVERY).number == 0;
}

static void recovery_off_fix(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    struct hazard_fix *fix = &check->finding->fix;
    unsigned version = hazard_version(check);
    if (scenario_flink_recovers_nothing(check->context->config->version)) {
        return;
    }
    // A scenario's profile does not prove which version runs with the user's file.
    bool is_unstated =
        hazard_file(check->context) != NULL && check->context->config->version[0] == '\0';
    bool may_be_2x = is_unstated || version >= 200 || hazard_job_has(job, JOB_ADAPTIVE_JOIN);
    hazard_set(check, HAZARD_CLUSTER | (may_be_2x ? HAZARD_CLIENT : 0), KEY_RECOVERY, "true");
    hazard_cost(fix, "Every run writes an event log.");
    if (may_be_2x) {
        hazard_cost(fix, ADAPTIVE_JOIN_COST);
    }
    if (hazard_job_has(job, JOB_ADAPTIVE_JOIN)) {
        check->finding->warning =
            "This job has an adaptive join. " ADAPTIVE_JOIN_COST
            " Recoup does not simulate this cost, so measure the job before you enable recovery.";
    }
    hazard_limit_early_hangs(check);
}

static const struct hazard recovery_off = {
    .name = "RECOVERY-OFF",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "a JobManager crash loses all finished work",
    .benefit = "Keeps finished work when the JobManager crashes.",
    .description = "Job recovery is disabled by default, and does not exist before Flink 1.20. A "
                   "new JobManager then restarts a batch job from the beginning.",
    .evidence = "Observed on Flink 1.20.5. The cost for joins was measured on 2.3.0.",
    .remedy = "On Flink 1.20 or later, set " KEY_RECOVERY
              " to true on the JobManager and the TaskManagers. On Flink 2.x, also set it in every "
              "client.",
    .cost = "Every run writes an event log. " ADAPTIVE_JOIN_COST,
    .caveat = "Some jobs must run without it; see docs/enable.md. If the files show such a job, "
              "the fix is held back, and `lint --strict` passes. Streaming jobs use checkpoints "
              "instead.",
    .side_effects = "Every run writes an event log, and deletes it at its end. On Flink 2.x, joins "
                    "are no longer adaptive, and they fail unless the client has the option too "
                    "(CLIENT-OFF). A job that was healthy after a restart from the beginning can "
                    "now duplicate or lose rows. A storage error at the job's start now "
                    "fails the job, despite a restart strategy.",
    .enables_recovery = true,
    .example = "scenarios/recovery-off.yaml",
    .example_result = "Recovered 0 of 80 finished subtasks",
    .applies = recovery_off_applies,
    .fix = recovery_off_fix,
};

bool hazard_forgoes_recovery(const struct scenario *scenario, struct scenario_message *warning)
{
    const struct model_config *config = &scenario->config;
    bool fails_over = false;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        fails_over = fails_over || (config->faults[i].process == MODEL_PROCESS_MASTER &&
                                    config->faults[i].kind != MODEL_FAULT_GLOBAL);
    }
    if (!fails_over || config->options.recovery_enabled || scenario->no_recovery != NULL) {
        return false;
    }
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    *warning = (struct scenario_message){
        .file = scenario->path,
        .text = "recovery is off, so each JobManager failure loses all finished work; see "
                "recoup help RECOVERY-OFF"};
    return hazard_applies(&context, &recovery_off);
}

static bool workers_off_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    KEY_RECOVERY " is true for the JobManager, but not for the TaskManagers.");
    hazard_locate(check, CONFIG_WORKERS, KEY_RECOVERY);
    if (hazard_value(check, KEY_WORKER_RECOVERY).is_set) {
        return hazard_recovers(check) && hazard_value_is(check, KEY_WORKER_RECOVERY, "false");
    }
    if (hazard_lacks_worker_options(check->context) && hazard_recovers(check)) {
        hazard_describe(check, KEY_RECOVERY,
                        "Unknown: a standalone JobManager does not show the TaskManagers' options. "
                        "This rule, REG-TWICE and WORKER-TIMER depend on them.");
        check->finding->remedy = "Check the TaskManagers' config.yaml too.";
        check->finding->severity = HAZARD_NOTE;
        return true;
    }
    return config_has_role(check->context->config, CONFIG_WORKERS) && hazard_recovers(check) &&
           hazard_value_for(check, CONFIG_WORKERS, KEY_RECOVERY).number == 0;
}

static void workers_off_fix(struct hazard_check *check)
{
    bool is_simulated = hazard_value(check, KEY_WORKER_RECOVERY).is_set;
    hazard_set(check, HAZARD_TASKMANAGER, is_simulated ? KEY_WORKER_RECOVERY : KEY_RECOVERY,
               "true");
}

static const struct hazard workers_off = {
    .name = "WORKERS-OFF",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .numbers = "H37",
    .severity = HAZARD_ERROR,
    .title = "the TaskManagers do not keep their partitions",
    .benefit = "Lets the TaskManagers keep their partitions in a failover.",
    .description = "A TaskManager keeps its partitions for a new JobManager only if job recovery "
                   "is enabled in its own configuration.",
    .evidence = "Read in Flink's source; simulated.",
    .remedy = "Set " KEY_RECOVERY " to true on the TaskManagers.",
    .side_effects = "A TaskManager that loses its JobManager keeps its partitions until "
                    "taskmanager.registration.timeout.",
    .example = "scenarios/defaults.yaml --set config.recoup.worker.recovery-enabled=false",
    .example_result = "Recovered 0 of 88 finished subtasks",
    .applies = workers_off_applies,
    .fix = workers_off_fix,
};

static bool client_off_applies(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    if (file == NULL || file->mode == CONFIG_MODE_APPLICATION || hazard_version(check) < 200 ||
        hazard_value(check, KEY_RECOVERY).number == 0) {
        return false;
    }
    if (!config_has_role(file, CONFIG_CLIENT)) {
        hazard_describe(check, KEY_RECOVERY,
                        "This file does not show the configuration of the clients.");
        check->finding->severity = HAZARD_NOTE;
        return true;
    }
    hazard_describe(check, KEY_RECOVERY,
                    KEY_RECOVERY " is true for the cluster, but not for the client.");
    hazard_locate(check, CONFIG_CLIENT, KEY_RECOVERY);
    return hazard_value_for(check, CONFIG_CLIENT, KEY_RECOVERY).number == 0;
}

static void client_off_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_CLIENT, KEY_RECOVERY, "true");
}

static const struct hazard client_off = {
    .name = "CLIENT-OFF",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .ticket = "FLINK-37082",
    .severity = HAZARD_ERROR,
    .title = "SQL joins fail unless the client enables job recovery too",
    .benefit = "Keeps SQL joins from failing with job recovery.",
    .description = "On Flink 2.x, a client without job recovery plans adaptive joins, which a "
                   "cluster with job recovery cannot run. The job fails without any crash. This "
                   "concerns the SQL client, the SQL gateway and `flink run`, but not application "
                   "mode. The rule is a note if the file describes no client.",
    .evidence = "Flink 2.3.0, one run each: a join failed with the option in the cluster only, and "
                "finished with it in both or in neither.",
    .remedy = "Set " KEY_RECOVERY " to true in every client.",
    .cost = ADAPTIVE_JOIN_COST,
    .side_effects = "The client no longer plans adaptive joins, for any batch job that it submits.",
    .is_verified = true,
    .applies = client_off_applies,
    .fix = client_off_fix,
};

// Nobody relies on recovery while it is disabled.
static void weigh_by_use(struct hazard_check *check)
{
    if (hazard_value(check, KEY_RECOVERY).number == 0) {
        check->finding->severity = HAZARD_WARNING;
    }
}

static bool scheduler_applies(struct hazard_check *check)
{
    if (hazard_has_dataset_scheduler(check)) {
        hazard_describe(check, KEY_RECOVERY,
                        "A DataSet job gets the Default scheduler, so a JobManager crash loses all "
                        "finished work.");
        check->finding->remedy =
            "Port the job to the DataStream or Table API. Setting " KEY_SCHEDULER
            " to AdaptiveBatch is unsafe, because DataSet sources are InputFormats (INPUT-TWICE).";
        weigh_by_use(check);
        return true;
    }
    hazard_describe(check, KEY_SCHEDULER, KEY_SCHEDULER " is Default, which records no events.");
    return hazard_value_is(check, KEY_SCHEDULER, "Default|Ng") &&
           (hazard_recovers(check) ||
            hazard_value_for(check, CONFIG_CLIENT, KEY_RECOVERY).number != 0);
}

static void scheduler_fix(struct hazard_check *check)
{
    if (check->finding->remedy == NULL) {
        hazard_set(check, HAZARD_JOBMANAGER | HAZARD_CLIENT, KEY_SCHEDULER, "AdaptiveBatch");
    }
}

static const struct hazard scheduler = {
    .name = "SCHEDULER",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "this scheduler does not support job recovery",
    .benefit = "Selects a scheduler that supports job recovery.",
    .description = "Only AdaptiveBatch, the default scheduler for batch jobs, records events. The "
                   "value Default disables job recovery without a message, whether it is set in "
                   "the cluster or in the client. It is also the default for DataSet jobs.",
    .evidence = "Observed on Flink 1.20.1. With Default in the client only, 1.20.5 kept 0 of 7 "
                "finished subtasks.",
    .remedy = "Set jobmanager.scheduler to AdaptiveBatch, or remove the option.",
    .cost = "Flink then chooses the parallelism of stages that have none. If streaming jobs share "
            "this configuration, remove the option instead.",
    .side_effects =
        "Flink chooses the parallelism of stages that have none, and accepts only blocking and "
        "hybrid exchanges (SHUFFLE). Streaming jobs must not get this value.",
    .example = "scenarios/defaults.yaml --set jobmanager.scheduler=Default",
    .example_result = "Recovered 0 of 88 finished subtasks",
    .applies = scheduler_applies,
    .fix = scheduler_fix,
};

static bool rejects_exchanges(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct hazard_check reading = *check; // an unknown scheduler alone leaves the rule decided
    const struct scenario_flink_exchanges exchanges = {
        .version = scenario_flink_release(context->config->version),
        .scheduler = hazard_value(&reading, KEY_SCHEDULER).text,
        .shuffle_mode = hazard_value(check, KEY_SHUFFLE_MODE).text,
        .is_dataset = context->job.is_dataset,
        .is_pipelined = context->job.is_pipelined};
    return scenario_flink_rejects_exchanges(&exchanges) && !reading.is_unknown &&
           !hazard_is_streaming(&reading);
}

static bool shuffle_applies(struct hazard_check *check)
{
    if (rejects_exchanges(check)) {
        hazard_describe(check, check->context->job.is_pipelined ? KEY_SCHEDULER : KEY_SHUFFLE_MODE,
                        "Flink rejects the job at its submission, because only the Default "
                        "scheduler accepts pipelined exchanges.");
        return true;
    }
    if (check->context->job.is_pipelined && !hazard_has_dataset_scheduler(check)) {
        hazard_describe(check, KEY_SHUFFLE_MODE,
                        "The job has pipelined exchanges, so a JobManager crash loses all finished "
                        "work.");
        check->finding->remedy =
            "Run the job with the AdaptiveBatch scheduler and " KEY_SHUFFLE_MODE
            " ALL_EXCHANGES_BLOCKING, and import that run.";
        weigh_by_use(check);
        return true;
    }
    if (!hazard_recovers(check)) {
        return false;
    }
    if (!hazard_is_hybrid(check)) {
        hazard_describe(check, KEY_SHUFFLE_MODE, "Flink cannot recover pipelined exchanges.");
        return hazard_value_is(check, KEY_SHUFFLE_MODE, "ALL_EXCHANGES_PIPELINED");
    }
    hazard_describe(check, KEY_SHUFFLE_MODE,
                    "With hybrid exchanges, a recovered job hangs on Flink 1.20, and Flink 2.x "
                    "recovers nothing.");
    bool awaits_producers =
        hazard_value_is(check, KEY_CONSTRAINT, "ALL_PRODUCERS_FINISHED|ONLY_FINISHED_PRODUCERS") ||
        hazard_value_is(check, SCENARIO_SPECULATION_KEY, "true");
    return hazard_version(check) >= 200 || !awaits_producers;
}

static void shuffle_fix(struct hazard_check *check)
{
    if (check->finding->remedy != NULL) {
        return;
    }
    // No option changes the exchanges that the job's own plan has.
    if (check->context->job.is_pipelined) {
        hazard_set(check, HAZARD_JOBMANAGER | HAZARD_CLIENT, KEY_SCHEDULER, "Default");
        hazard_cost(&check->finding->fix, "This scheduler does not support job recovery.");
        return;
    }
    if (hazard_is_hybrid(check) && hazard_version(check) < 200) {
        struct hazard_fix *alternative = &check->finding->alternative;
        hazard_fix_set(check->context, alternative, HAZARD_JOBMANAGER, KEY_CONSTRAINT,
                       "ALL_PRODUCERS_FINISHED");
        hazard_cost(alternative,
                    "Works only on Flink 1.20, and also keeps stages from overlapping.");
    }
    hazard_set(check, HAZARD_JOBMANAGER | HAZARD_CLIENT, KEY_SHUFFLE_MODE,
               "ALL_EXCHANGES_BLOCKING");
}

static const struct hazard shuffle = {
    .name = "SHUFFLE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .ticket = "FLINK-36880",
    .numbers = "H40",
    .severity = HAZARD_ERROR,
    .title = "this shuffle mode does not work with job recovery or the scheduler",
    .benefit = "Selects a shuffle mode that supports job recovery.",
    .description =
        "Pipelined exchanges leave no partitions to recover, and Flink rejects a batch job "
        "that has them unless " KEY_SCHEDULER " is Default. With hybrid exchanges, "
        "Flink 1.20 never schedules the consumers of a recovered subtask, so the job "
        "hangs. Flink 2.x restarts such a job from the beginning.",
    .evidence = "With hybrid shuffle, Flink 1.20.5 hung in 2 of 2 crashes, and kept 7 of 7 "
                "finished subtasks with ALL_PRODUCERS_FINISHED. 2.3.0 kept 0 of 7. "
                "ONLY_FINISHED_PRODUCERS was not tested.",
    .remedy = "Set execution.batch-shuffle-mode to ALL_EXCHANGES_BLOCKING. On Flink 1.20 you can "
              "instead set " KEY_CONSTRAINT " to ALL_PRODUCERS_FINISHED.",
    .cost = "Stages no longer overlap, so every run may take longer.",
    .side_effects =
        "Every intermediate result is written to the TaskManagers' disks before it is read.",
    .example = "scenarios/defaults.yaml --set execution.batch-shuffle-mode=ALL_EXCHANGES_PIPELINED",
    .example_result = "Flink rejected the job",
    .applies = shuffle_applies,
    .fix = shuffle_fix,
};

static bool shuffle_tier_applies(struct hazard_check *check)
{
    const char *key = hazard_remote_shuffle_key(check);
    const unsigned version = hazard_version(check);
    hazard_describe(check, KEY_RECOVERY, "With job recovery and an external shuffle tier, %s.",
                    version >= 200 ? "the JobManager does not start"
                    : version != 0 ? "a recovered job fails at each restart"
                                   : "a recovered job fails, or the JobManager does not start");
    return key != NULL && strcmp(key, SCENARIO_REMOTE_TIER_KEY) == 0 &&
           hazard_value(check, KEY_RECOVERY).number != 0 &&
           !scenario_flink_recovers_nothing(check->context->config->version);
}

static const struct hazard shuffle_tier = {
    .name = "SHUFFLE-TIER",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H55",
    .topics = "celeborn",
    .severity = HAZARD_ERROR,
    .title = "job recovery with Celeborn's tier fails the job or the JobManager",
    .benefit = "Lets the job start over after a crash, instead of failing.",
    .description =
        "Celeborn's tier for hybrid shuffle keeps its state in the JobManager's memory. Flink 1.20 "
        "recovers the finished subtasks all the same. Their consumers then fail at each start with "
        "\"Driver reinitialized or changed\", and the producers never run again. On Flink 2.x, the "
        "JobManager exits at its start. Recoup assumes the same of any other external tier.",
    .evidence = "Celeborn 0.7.0, compiled without shading. Flink 1.20.6: 3 of 3 crashed jobs never "
                "finished, and 2 of 2 did without job recovery. Flink 2.3.0: 2 of 2 JobManagers "
                "exited, and one started without job recovery. The other releases from 2.0.0 to "
                "2.4.0 were read in the source.",
    .remedy = "Disable job recovery. The tier still keeps the partitions of a lost TaskManager.",
    .cost = "A crash then restarts the job from the beginning.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .example = "scenarios/defaults.yaml --set " KEY_SHUFFLE_MODE "=ALL_EXCHANGES_HYBRID_FULL "
               "--set " KEY_CONSTRAINT "=ALL_PRODUCERS_FINISHED "
               "--set " SCENARIO_REMOTE_TIER_KEY "=CelebornTierFactory",
    .example_result = "Cause: SHUFFLE-TIER",
    .is_verified = true,
    .rules_out_recovery = true,
    .applies = shuffle_tier_applies,
    .fix = hazard_disable_recovery,
};

static bool remote_shuffle_applies(struct hazard_check *check)
{
    const char *key = hazard_remote_shuffle_key(check);
    if (key == NULL || hazard_is_streaming(check) || shuffle_tier_applies(check)) {
        return false;
    }
    hazard_describe(check, key,
                    "%s is not Flink's built-in service, so a JobManager crash loses all finished "
                    "work.",
                    key);
    // The service may well be worth more than job recovery, so only unused recovery is a fault.
    check->finding->severity =
        hazard_value(check, KEY_RECOVERY).number != 0 ? HAZARD_WARNING : HAZARD_NOTE;
    return true;
}

static const struct hazard remote_shuffle = {
    .name = "REMOTE-SHUFFLE",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .ticket = "FLINK-36873",
    .severity = HAZARD_WARNING,
    .title = "this shuffle service does not support job recovery",
    .description =
        "Flink records job events only if the shuffle master supports batch snapshots. That of "
        "Apache Celeborn does not, and Recoup assumes the same of any unknown service. "
        "With Celeborn's tier for hybrid shuffle, job recovery must be off (SHUFFLE-TIER).",
    .evidence = "Flink 1.20.5 and 2.3.0, with a shuffle master without batch snapshots: in 4 of 4 "
                "crashes, nothing was logged, all subtasks ran again, and the rows were right. "
                "Celeborn 0.7.0 on Flink 1.20.6: two crashes recovered nothing, and two "
                "TaskManager losses reran no finished subtask. It was compiled without shading, "
                "and not run on Flink 2.x or with replication. Vendors' builds may differ.",
    .remedy = "Do not rely on job recovery here. A remote service protects against lost "
              "TaskManagers instead, which is worth more if they fail far more "
              "often. " HAZARD_SHUFFLE_WORKERS,
    .example = "scenarios/defaults.yaml --set "
               "config.shuffle-service-factory.class=RemoteShuffleServiceFactory",
    .example_result = "Recovered 0 of 88 finished subtasks",
    .applies = remote_shuffle_applies,
};

// --- properties of the job -----------------------------------------------------------------------

static const struct hazard twice = {
    .name = "TWICE",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H19 H20 H29",
    .severity = HAZARD_ERROR,
    .title = "after two failures, the job can finish with wrong output",
    .description =
        "A recovery does not log which subtasks it reset, so the next recovery can count them as "
        "finished. Some splits are then missing and others are read twice. For a source without "
        "batch snapshots, one failover and a lost TaskManager are enough. If a subtask then runs "
        "again without its recovered consumer or producer, the job can fail instead, whatever its "
        "restart strategy.",
    .evidence = "Flink 1.20.5: 2 of 2 with a source that assigns its splits in a different order "
                "after a restart, and 1 of 5 with a fixed order. On 1.20.6, a recovered consumer "
                "failed 1 of 1 jobs. The failure for a recovered producer was only replayed.",
    .remedy = "After a second failure, check the job's output or run the job again.",
    .residual = "A second failure in the same run can lose or duplicate rows.",
};

static const struct hazard accumulator = {
    .name = "ACCUMULATOR",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "a custom accumulator class makes every recovery fail",
    .description = "Flink replays the event log without the job's jar. If the log contains an "
                   "accumulator class from that jar, Flink deletes the log and fails the job.",
    .evidence = "Flink 1.20.5: 1 of 1.",
    .remedy = "Use Flink's built-in accumulators. With a restart strategy, the job restarts from "
              "the beginning instead of failing.",
    .example = "scenarios/upstream/c5-7-replay-fails.yaml --set restart-strategy.type=none",
    .example_result = "FAILED after",
};

static const struct hazard source_restart = {
    .name = "SOURCE-RESTART",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .ticket = "FLINK-33984",
    .numbers = "H28",
    .severity = HAZARD_NOTE,
    .title = "a source without batch snapshots restarts from the beginning",
    .description = "A new JobManager restores a source's enumerator from its snapshot. If the "
                   "enumerator does not implement SupportsBatchSnapshot, the source's subtasks are "
                   "kept only if all of them had finished.",
    .evidence = "Flink 1.20.5 with Paimon 1.2.0: 0 of 14 finished subtasks were kept.",
    .remedy = "No option prevents it. `recoup list connectors` shows which sources resume.",
};

const struct hazard *const hazards_of_recovery[] = {
    &recovery_off,   &workers_off, &client_off,  &scheduler,      &shuffle, &shuffle_tier,
    &remote_shuffle, &twice,       &accumulator, &source_restart, NULL};
