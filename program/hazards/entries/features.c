// SPDX-License-Identifier: GPL-3.0-or-later
//
// Features of Flink and of its connectors with which a job fails or hangs.
#include "hazards/releases.h"
#include "loader/units.h"

// --- PRECOMMIT-COMPACT ---------------------------------------------------------------------------

static bool finds_compaction_option(struct hazard_check *check, const struct config_table *table)
{
    const struct config *config = check->context->config;
    struct config_cause cause;
    if (!config_compacts_before_commit(config, table, &cause)) {
        return false;
    }
    if (cause.setting != NULL) {
        hazard_locate(check, config->blocks[cause.setting->block].role, cause.setting->key);
    } else {
        check->finding->path = cause.place.path;
        check->finding->line = cause.place.line;
    }
    return true;
}

// Only Paimon has this option, so it shows the sink unless the files name another one.
static bool compacts_before_commit(struct hazard_check *check)
{
    const struct config_sink *sinks = hazard_script(check->context)->sinks;
    const struct scenario_connector *paimon = scenario_connectors_find("paimon");
    for (const struct config_sink *at = sinks; at != NULL; at = at->next) {
        if (at->connector != paimon && at->connector != NULL) {
            continue;
        }
        for (const struct config_table *table = at->tables; table != NULL; table = table->next) {
            if (finds_compaction_option(check, table)) {
                return true;
            }
        }
    }
    const struct hazard_job *job = &check->context->job;
    return sinks == NULL && (job->sinks == 0 || hazard_job_has_sink(job, paimon)) &&
           finds_compaction_option(check, NULL);
}

static bool precommit_compact_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_RECOVERY,
                    "The job writes to Paimon with precommit-compact. After a crash during that "
                    "compaction, a recovered job fails without rows.");
    return compacts_before_commit(check) && hazard_recovers(check);
}

static const struct hazard precommit_compact = {
    .name = "PRECOMMIT-COMPACT",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "Paimon's precommit-compact fails a recovered job",
    .benefit = "Keeps Paimon's precommit-compact from failing the job after a crash.",
    .description =
        "The compaction deletes the files of the writers, and recovered writers do not write them "
        "again. If the compaction runs again after a recovery, every restart therefore fails with "
        "a FileNotFoundException. The option's older name is changelog.precommit-compact. A SET "
        "before the statement overrides the table's option.",
    .evidence = "Flink 1.20.5 and 2.3.0: 6 of 6 jobs failed without rows after a crash in that "
                "stage. Five runs without job recovery had the right rows.",
    .remedy = "Do not use job recovery, or remove precommit-compact and compact in a separate job.",
    .cost = "A crash then restarts the job; to keep job recovery, remove precommit-compact.",
    .caveat = "Recoup does not simulate it, and does not see the options that only a catalog "
              "stores.",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .rules_out_recovery = true,
    .applies = precommit_compact_applies,
    .fix = hazard_disable_recovery,
};

// --- SPECULATION-HANG ----------------------------------------------------------------------------

// An interval of 10 s outlasted the start of every JobMaster that was not overloaded.
static int64_t find_safe_interval_ns(const struct hazard_check *check)
{
    const int64_t start_ns = 2 * (check->context->job.jobmaster_start_ns / NS_PER_S + 1) * NS_PER_S;

    return start_ns > 10 * NS_PER_S ? start_ns : 10 * NS_PER_S;
}

static bool speculates(struct hazard_check *check)
{
    return hazard_value_is(check, SCENARIO_SPECULATION_KEY, "true") &&
           !hazard_value_is(check, KEY_SCHEDULER, "Default|Ng");
}

// Any JobMaster in a new JVM can lose the timer. Even a job with equal durations can then meet a
// slow node, or be recovered.
static bool speculation_hang_applies(struct hazard_check *check)
{
    const bool is_session = config_is_session(check->context->config);

    hazard_describe(check, SCENARIO_SPECULATION_KEY,
                    "With speculative execution, %s can block the job's nodes indefinitely.",
                    is_session ? "a new JobManager" : "the JobManager");
    return speculates(check) && (!is_session || hazard_ha(check) != MODEL_HA_NONE) &&
           hazard_value(check, SCENARIO_BLOCK_DURATION_KEY).number != 0 &&
           hazard_value(check, SCENARIO_CHECK_INTERVAL_KEY).number < find_safe_interval_ns(check);
}

// No attempt is slow before the lower bound, so half of that adds little to its detection.
static void speculation_hang_fix(struct hazard_check *check)
{
    const int64_t half_ns =
        hazard_value(check, SCENARIO_LOWER_BOUND_KEY).number / (2 * NS_PER_S) * NS_PER_S;
    const int64_t safe_ns = find_safe_interval_ns(check);
    const struct hazard_duration interval = hazard_duration(half_ns > safe_ns ? half_ns : safe_ns);

    hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_CHECK_INTERVAL_KEY, interval.text);
    hazard_cost(&check->finding->fix,
                "Slow subtasks are found up to %s later, and the JobMaster must start in that "
                "time.",
                interval.text);
}

static const struct hazard speculation_hang = {
    .name = "SPECULATION-HANG",
    .numbers = "H54",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "with speculative execution, a job can block its nodes for good",
    .benefit = "Keeps the JobManager from blocking the job's nodes indefinitely.",
    .description =
        "If the JobMaster takes longer to start than " SCENARIO_CHECK_INTERVAL_KEY " (1 s), the "
        "timer that ends the blocks of slow nodes is lost. The job then loses each blocked node "
        "for good. Once it has none left, it hangs, or without restarts fails after "
        "slot.request.timeout. A JobMaster starts that slowly in a new JVM: after a failover, and "
        "at the start of an application. After a recovery, the recovered subtasks also count as "
        "having taken no time, so healthy subtasks of their stage look slow.",
    .evidence = "Flink 1.20.5 and 2.3.0, with two nodes and a slow start of the JobMaster: 6 of 6 "
                "recovered jobs never finished. With uneven subtasks and no job recovery, Flink "
                "2.4.0 hung in 3 of 3 runs. Without any fault, 4 of 4 jobs on one node failed on "
                "1.20.6 and 2.4.0. With an interval of 10 s, 6 of 6 such jobs finished. Without "
                "blocks, 10 of 10 did. The rows of 22 other recoveries with speculative execution "
                "were right.",
    .remedy = "Set " SCENARIO_CHECK_INTERVAL_KEY " to half of the detector's lower bound, and to "
              "at least 10 s.",
    .cost = "Slow subtasks are found up to that much later.",
    .caveat = "A large job or a slow catalog can need longer to start. The JobManager's log shows "
              "that time between \"Initializing job\" and \"Starting execution\"; state it as "
              "estimates.jobmaster-start. With " SCENARIO_BLOCK_DURATION_KEY " at 0 s, no start is "
              "too slow, but slow nodes are no longer avoided. No fix prevents the useless copies "
              "of subtasks that look slow after a recovery. A platform that adds other nodes "
              "should only lose capacity, but the simulated job hangs.",
    .side_effects = "Copies start later, and blocks end later, by up to one interval.",
    .is_verified = true,
    .applies = speculation_hang_applies,
    .fix = speculation_hang_fix,
};

// --- SPECULATION-SLOTS ---------------------------------------------------------------------------

#define KEY_ATTEMPTS_MAX "execution.batch.speculative.max-concurrent-executions"

// With one copy each, the slow subtasks of a check need no more slots than they have themselves.
static bool speculation_slots_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_ATTEMPTS_MAX,
                    "With several copies for each slow subtask, one check can request more slots "
                    "than the cluster has. If such a subtask fails, the job hangs.");
    return speculates(check) && hazard_value(check, KEY_ATTEMPTS_MAX).number > 2;
}

static void speculation_slots_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_JOBMANAGER, KEY_ATTEMPTS_MAX, "2");
}

static const struct hazard speculation_slots = {
    .name = "SPECULATION-SLOTS",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "speculative copies can wait for more slots than there are",
    .benefit = "Keeps the job from waiting for more slots than there are.",
    .description =
        "Flink starts the copies of one check only when all of them have slots, and those requests "
        "do not time out. If a slow attempt fails meanwhile, Flink does not restart its subtask, "
        "but waits for those copies. The job then hangs if they outnumber the slots.",
    .evidence = "With four concurrent executions on two slots, one job hung on 1.20.6, and one on "
                "2.4.0. With two, it finished on 1.20.6.",
    .remedy = "Set " KEY_ATTEMPTS_MAX " to 2, which is its default.",
    .cost = "A slow subtask gets only one copy at a time.",
    .caveat = "A platform that adds TaskManagers on demand should supply the slots, but the "
              "simulated job hangs.",
    .side_effects = "A subtask whose copy is slow too gets no further one.",
    .example = "docs/examples/slow-node.yaml --failure taskmanager-loss --runs 100 "
               "--set cluster.workers=2 --set restart-strategy.type=exponential-delay "
               "--set " SCENARIO_BLOCK_DURATION_KEY "=0s --set " KEY_ATTEMPTS_MAX "=64",
    .example_result = "SPECULATION-SLOTS",
    .is_verified = true,
    .applies = speculation_slots_applies,
    .fix = speculation_slots_fix,
};

// --- SPECULATION-SOURCE --------------------------------------------------------------------------

static bool speculation_source_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    struct config_place place;
    const char *shown = config_find_unattributed_source(
        check->context->config, hazard_job_has(job, JOB_FORBIDS_SPECULATION), &place);
    const char *source = hazard_job_has(job, JOB_HYBRID_SOURCE) ? "a HybridSource"
                         : shown != NULL                        ? shown
                                                                : "its source";

    hazard_describe(check, SCENARIO_SPECULATION_KEY,
                    "With " SCENARIO_SPECULATION_KEY ", the job fails in every run because of %s.",
                    source);
    return (job->is_known ? hazard_job_has(job, JOB_FORBIDS_SPECULATION) : shown != NULL) &&
           speculates(check);
}

static void speculation_source_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_SPECULATION_KEY, "false");
}

static const struct hazard speculation_source = {
    .name = "SPECULATION-SOURCE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_ERROR,
    .title = "speculative execution fails a job with this source",
    .benefit = "Lets the job's source run.",
    .description =
        "With speculative execution, a source's enumerator must know from which attempt an event "
        "comes. If it does not implement SupportsHandleExecutionAttemptSourceEvent, the first "
        "event of a reader fails the job, and so does every restart. No subtask needs to be slow. "
        "That affects HybridSource, Paimon before 1.0, the incremental sources of Flink CDC, and "
        "DynamicKafkaSource. The file, Kafka, JDBC and Iceberg sources are not affected.",
    .evidence = "HybridSource on Flink 1.20.6 and 2.4.0: 4 of 4 jobs failed despite three "
                "restarts, and 2 of 2 finished without speculation. Paimon 0.9.0: 3 of 4 failed, "
                "and with 1.3.1, 0 of 2. Flink CDC 3.7.0 and the Kafka connector 5.1.0 were read "
                "in the source.",
    .remedy = "Set " SCENARIO_SPECULATION_KEY " to false.",
    .cost = "Slow subtasks get no copies.",
    .caveat = "If no file shows such a source, state it with job.forbids-speculation.",
    .side_effects = "A slow node delays the job for as long as its subtasks take.",
    .example = "scenarios/defaults.yaml --set job.forbids-speculation=true "
               "--set " SCENARIO_SPECULATION_KEY "=true",
    .example_result = "Cause: SPECULATION-SOURCE",
    .is_verified = true,
    .applies = speculation_source_applies,
    .fix = speculation_source_fix,
};

// --- SHARED-OUTPUT -------------------------------------------------------------------------------

static bool shared_output_applies(struct hazard_check *check)
{
    const enum flink_exposure exposure = hazard_exposure_to(check, &flink_rejects_shared_outputs);

    hazard_describe(check, KEY_AUTO_PARALLELISM,
                    "Two stages whose parallelism Flink decides share an output. %s, its producer "
                    "can then neither run again nor be recovered.%s",
                    exposure == FLINK_AFFECTED ? "On this release" : "On the latest patch release",
                    exposure == FLINK_AFFECTED
                        ? ""
                        : " If yours is older, state it with the scenario key " FLINK_RELEASE_KEY
                          ".");
    return hazard_job_has(&check->context->job, JOB_SHARED_OUTPUT) &&
           exposure != FLINK_UNAFFECTED && hazard_decides_parallelism(check) &&
           !hazard_value_is(check, KEY_SCHEDULER, "Default|Ng");
}

static const struct hazard shared_output = {
    .name = "SHARED-OUTPUT",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H56",
    .defect = &flink_rejects_shared_outputs,
    .severity = HAZARD_WARNING,
    .title = "the producer of a shared output cannot run again",
    .benefit = "Lets the producer of a shared output run again.",
    .description =
        "Two vertices share an output if they read it with the same partitioner, and Flink decides "
        "the parallelism of both. If their parallelisms differ, or only one is decided so far, "
        "each deployment of the producer fails with \"Consumers must have the same parallelism\". "
        "So does a recovery that needs its partitions. The job then fails, restarts endlessly or "
        "hangs.",
    .evidence = "A task failure with the failover strategy full failed a job on 1.20.6 and on "
                "2.4.0, one run each. With equal parallelisms, it finished. After a JobManager "
                "crash on 1.20.6, 2 of 2 jobs failed, and one with an undecided consumer hung. "
                "Flink 2.3.1 was only replayed, and 1.20.5, 2.2.1 and 2.3.0 lack the check.",
    .remedy = "Set " KEY_AUTO_PARALLELISM " to false and set parallelism.default in the client. "
              "Alternatively, set the parallelism of those consumers.",
    .cost = HAZARD_FIXED_PARALLELISM_COST,
    .caveat = "In a scenario, consumers share an output unless their producer has "
              "separate-outputs, or their inputs have different numbers in output. Stages that "
              "differ in their keys or their maximum parallelism need one of the two.",
    .side_effects = HAZARD_FIXED_PARALLELISM_EFFECTS,
    .has_policy = true,
    .applies = shared_output_applies,
    .fix = hazard_disable_auto_parallelism,
};

// The fix that turns speculative execution off makes the next two unnecessary.
const struct hazard *const hazards_of_features[] = {&precommit_compact, &speculation_source,
                                                    &speculation_hang,  &speculation_slots,
                                                    &shared_output,     NULL};
