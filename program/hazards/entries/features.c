// SPDX-License-Identifier: GPL-3.0-or-later
//
// Features of Flink and of its connectors with which a recovered job fails or hangs. None of them
// is simulated.
#include "hazards/check.h"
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

// Any new JobMaster can lose the timer. Without a recovery, only uneven subtasks look slow.
static bool speculation_hang_applies(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;

    hazard_describe(check, SCENARIO_SPECULATION_KEY,
                    "With speculative execution, a new JobManager can block the job's nodes "
                    "indefinitely.");
    return hazard_value_is(check, SCENARIO_SPECULATION_KEY, "true") &&
           (hazard_recovers(check) || (job->is_known && !hazard_job_has(job, JOB_EQUAL_DURATIONS) &&
                                       hazard_ha(check) != MODEL_HA_NONE)) &&
           hazard_value(check, SCENARIO_BLOCK_DURATION_KEY).number != 0;
}

static void speculation_hang_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_JOBMANAGER, SCENARIO_BLOCK_DURATION_KEY, "0 s");
}

static const struct hazard speculation_hang = {
    .name = "SPECULATION-HANG",
    .numbers = "H54",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "with speculative execution, a job can hang after a failover",
    .benefit = "Keeps a new JobManager from blocking the job's nodes indefinitely.",
    .description = "Recovered subtasks count as having taken no time, so healthy subtasks of their "
                   "stage look slow, and their nodes are blocked. If the JobMaster takes longer to "
                   "start than slow-task-detector.check-interval (1 s), the timer that ends these "
                   "blocks is lost. The job then rejects the slots of those nodes. Without job "
                   "recovery, that needs subtasks that are really slow on every node, or a source "
                   "whose first subtasks pull all splits. The latter was only simulated.",
    .evidence = "Flink 1.20.5 and 2.3.0, with two nodes and a slow start of the JobMaster: 6 of 6 "
                "jobs never finished. With the fix, 7 of 7 finished, and without job recovery, 3 "
                "of 3. With uneven subtasks and no job recovery, Flink 2.4.0 hung in 3 of 3 runs, "
                "and finished 3 of 3 with the fix. The rows of 22 other recoveries with "
                "speculative execution were right.",
    .remedy = "Set " SCENARIO_BLOCK_DURATION_KEY " to 0 s on the JobManager.",
    .cost = "Slow nodes are no longer avoided.",
    .caveat = "The fix does not prevent the useless copies of subtasks that look slow after a "
              "recovery; they cost about 60 slot-s in 3 of 3 runs. A platform that adds other "
              "nodes should only lose capacity, but the simulated job hangs. How often the timer "
              "is lost depends on estimates.jobmaster-start.",
    .side_effects = "A speculative attempt can run on the same slow node as the first attempt.",
    .is_verified = true,
    .applies = speculation_hang_applies,
    .fix = speculation_hang_fix,
};

const struct hazard *const hazards_of_features[] = {&precommit_compact, &speculation_hang, NULL};
