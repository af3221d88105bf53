// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/loss_causes.h"

#include "experiment/run/backlog.h"
#include "models/heap.h"
#include "sim/assert.h"

static const struct {
    const char *phrase;
    const char *rule;
} causes[MODEL_CAUSE_COUNT] = {
    [MODEL_CAUSE_SPECULATION] = {"cancelled because another attempt finished first", NULL},
    [MODEL_CAUSE_TASK_FAILURE] = {"ended by a task failure", NULL},
    [MODEL_CAUSE_WORKER_FAILURE] = {"running on a TaskManager that failed", NULL},
    [MODEL_CAUSE_RUNNING_AT_CRASH] = {"still running when the JobManager failed", NULL},
    [MODEL_CAUSE_RECOVERY_DISABLED] = {"finished, but job recovery is not active", NULL},
    [MODEL_CAUSE_RECOVERY_FAILED] = {"finished, but the recovery failed", NULL},
    [MODEL_CAUSE_RECORDING_STOPPED] = {"finished after event logging had stopped", "WRITE-ERROR"},
    [MODEL_CAUSE_NOT_RECORDED] = {"finished, but not yet persisted in the event log",
                                  "NOT-FLUSHED"},
    [MODEL_CAUSE_LOG_DAMAGED] = {"recorded in an unreadable part of the event log", "LOG-DAMAGE"},
    [MODEL_CAUSE_NOT_SNAPSHOTTED] = {"finished after the last snapshot", "SNAPSHOT-PAUSE"},
    [MODEL_CAUSE_COORDINATOR_UNSUPPORTED] = {"in a stage whose coordinator cannot be restored",
                                             "SOURCE-RESTART"},
    [MODEL_CAUSE_WORKER_LATE] = {"finished, but the partition was not reported in time",
                                 "WAIT-SHORT"},
    [MODEL_CAUSE_PARTITION_RELEASED] = {"finished, but the partition was released", NULL},
    [MODEL_CAUSE_PARTITION_LOST] = {"finished, but the partition was lost with its TaskManager",
                                    "WORKER-LOST"},
    [MODEL_CAUSE_DOWNSTREAM_OF_RESET] = {"reset by an upstream or global failure", NULL},
    [MODEL_CAUSE_JOB_FAILED] = {"discarded because the job did not finish", NULL},
};

const char *run_loss_phrase(enum model_cause cause)
{
    SIM_ALWAYS(cause < MODEL_CAUSE_COUNT);
    return causes[cause].phrase;
}

const char *run_loss_label(enum model_cause cause)
{
    static const char *const labels[MODEL_CAUSE_COUNT] = {
        [MODEL_CAUSE_SPECULATION] = "speculative attempts",
        [MODEL_CAUSE_TASK_FAILURE] = "failed subtask",
        [MODEL_CAUSE_WORKER_FAILURE] = "failed TaskManager",
        [MODEL_CAUSE_RUNNING_AT_CRASH] = "still running",
        [MODEL_CAUSE_RECOVERY_DISABLED] = "no job recovery",
        [MODEL_CAUSE_RECOVERY_FAILED] = "recovery failed",
        [MODEL_CAUSE_RECORDING_STOPPED] = "logging had stopped",
        [MODEL_CAUSE_NOT_RECORDED] = "not yet stored",
        [MODEL_CAUSE_LOG_DAMAGED] = "damaged event log",
        [MODEL_CAUSE_NOT_SNAPSHOTTED] = "after the last snapshot",
        [MODEL_CAUSE_COORDINATOR_UNSUPPORTED] = "operator without snapshots",
        [MODEL_CAUSE_WORKER_LATE] = "late TaskManager",
        [MODEL_CAUSE_PARTITION_RELEASED] = "released partition",
        [MODEL_CAUSE_PARTITION_LOST] = "lost partition",
        [MODEL_CAUSE_DOWNSTREAM_OF_RESET] = "input was rerun",
        [MODEL_CAUSE_JOB_FAILED] = "failed job"};

    SIM_ALWAYS(cause < MODEL_CAUSE_COUNT && labels[cause] != NULL);
    return labels[cause];
}

// Several options deactivate recovery; lint knows which one is set.
static const struct hazard *deactivating_rule(const struct hazard_report *lint)
{
    static const char *const names[] = {"RECOVERY-OFF", "SCHEDULER", "SHUFFLE", "REMOTE-SHUFFLE",
                                        "NO-HA"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (hazard_report_find(lint, hazard_find(names[i])) != NULL) {
            return hazard_find(names[i]);
        }
    }
    return NULL;
}

static bool loses_worker_node(const struct model_fault *fault)
{
    return fault->loses_node && fault->process == MODEL_PROCESS_WORKER;
}

static bool interrupts_election(const struct model_fault *fault)
{
    return fault->kind == MODEL_FAULT_RESTART || fault->kind == MODEL_FAULT_UNREACHABLE ||
           (fault->kind == MODEL_FAULT_FREEZE && fault->process == MODEL_PROCESS_MASTER);
}

static bool has_fired(const struct model_config *config, const struct model_result *result,
                      bool (*matches)(const struct model_fault *fault))
{
    for (uint32_t i = 0; i < result->n_fired; i++) {
        if (result->fired[i].fired && matches(&config->faults[result->fired[i].fault])) {
            return true;
        }
    }
    return false;
}

// Whether the scenario's own slow, failed or dropped snapshots may have caused the loss. The fix of
// the usual rule would not help then.
static bool may_be_of_engine(const struct model_config *config, const struct model_result *result,
                             enum model_cause cause)
{
    bool is_slow = sim_law_mean_approximate(&config->engine.snapshot_time) > 0;
    bool fails = config->engine.snapshot_failures_nano > 0;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        fails = fails || config->stages[i].coordinator.failures_nano > 0;
    }
    return (cause == MODEL_CAUSE_NOT_RECORDED && is_slow) ||
           (cause == MODEL_CAUSE_NOT_SNAPSHOTTED && (is_slow || fails || result->io.overflows > 0));
}

// The usual rules advise shorter intervals, which make a backlog worse.
static bool is_of_backlog(const struct model_result *result, enum model_cause cause)
{
    const struct run_backlog backlog = run_backlog_of(result);

    return (cause == MODEL_CAUSE_NOT_RECORDED || cause == MODEL_CAUSE_NOT_SNAPSHOTTED) &&
           run_backlog_share(&backlog) > 0;
}

// Returns NULL if the run alone identifies no rule.
static const char *rule_name(const struct model_config *config, const struct model_result *result,
                             enum model_cause cause)
{
    SIM_ALWAYS(cause < MODEL_CAUSE_COUNT);
    if (result->loss_roots[cause] != MODEL_ROOT_UNKNOWN) {
        return model_root_cause_name(result->loss_roots[cause]);
    }
    if (may_be_of_engine(config, result, cause) || is_of_backlog(result, cause)) {
        return NULL;
    }
    // The readers that waited for the node fail, or are reset when the first one has failed.
    if ((cause == MODEL_CAUSE_TASK_FAILURE || cause == MODEL_CAUSE_DOWNSTREAM_OF_RESET) &&
        !config->has_remote_shuffle && has_fired(config, result, loses_worker_node)) {
        return "SILENT-HOST";
    }
    if (cause == MODEL_CAUSE_PARTITION_RELEASED && config->master.stops_workers &&
        result->n_failovers > 0 && has_fired(config, result, interrupts_election)) {
        return "ZOOKEEPER-BREAK";
    }
    if (cause == MODEL_CAUSE_NOT_RECORDED &&
        config->storage.durable_at == RECOUP_DURABLE_AT_CLOSE) {
        return "OPEN-FILE";
    }
    if (cause == MODEL_CAUSE_WORKER_LATE &&
        result->jobmanager.partition_report_bytes > model_frame_bytes(config)) {
        return "FRAME-SIZE";
    }
    return causes[cause].rule;
}

enum model_root_cause run_loss_root(const struct model_config *config,
                                    const struct model_result *result, enum model_cause cause)
{
    return model_root_cause_named(rule_name(config, result, cause));
}

const struct hazard *run_loss_rule(const struct hazard_context *context,
                                   const struct hazard_report *lint,
                                   const struct model_result *result, enum model_cause cause)
{
    const char *name = rule_name(&context->scenario->config, result, cause);

    if (name != NULL) {
        return hazard_find(name);
    }
    return cause == MODEL_CAUSE_RECOVERY_DISABLED ? deactivating_rule(lint) : NULL;
}
