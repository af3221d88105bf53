// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues by H-number: which policies permit each, and the rule that it belongs to.
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

// Conditions other than a policy of librecoup.
enum {
    NEVER = -1, // no build has it
    ALWAYS = -2,
    IN_FLINK = -3, // its JVM and its RPC
    RETENTION_BY_CONNECTION = -4,
    RETENTION_TIMER_UNKEYED = -5,
    WORKER_RECOVERY_OFF = -6,
    HYBRID_SHUFFLE = -7
};

struct known_issue {
    const char *id;
    int condition;              // enum recoup_policy, or one of the above
    enum model_root_cause root; // unknown if the check must tell it, or no check reports the issue
};

static const struct known_issue issues[] = {
    {"H1", RECOUP_POLICY_ON_ERROR, MODEL_ROOT_WRITE_ERROR},
    {"H2", RECOUP_POLICY_ON_ERROR, MODEL_ROOT_WRITE_ERROR},
    {"H3", RECOUP_POLICY_SNAPSHOT_TIMEOUT, MODEL_ROOT_WRITE_ERROR},
    {"H4", RECOUP_POLICY_SNAPSHOT_FAILURE, MODEL_ROOT_WRITE_ERROR},
    {"H5", RECOUP_POLICY_SYNC, MODEL_ROOT_LOG_DAMAGE},
    {"H6", RECOUP_POLICY_ROLL, MODEL_ROOT_UNKNOWN},
    {"H7", RECOUP_POLICY_BOUNDARY, MODEL_ROOT_UNKNOWN},
    {"H8", RECOUP_POLICY_CHECKSUM, MODEL_ROOT_LOG_DAMAGE},
    {"H9", RECOUP_POLICY_HOLES, MODEL_ROOT_LOG_DAMAGE},
    {"H10", NEVER, MODEL_ROOT_LOG_DAMAGE},
    {"H11", RECOUP_POLICY_ON_DAMAGE, MODEL_ROOT_LOG_DAMAGE},
    {"H12", RECOUP_POLICY_ON_GAP, MODEL_ROOT_LOG_DAMAGE},
    {"H13", RECOUP_POLICY_FRAMING, MODEL_ROOT_LOG_DAMAGE},
    {"H14", RECOUP_POLICY_FRAMING, MODEL_ROOT_NOT_FLUSHED},
    {"H15", RECOUP_POLICY_COMPACTION, MODEL_ROOT_UNKNOWN},
    {"H16", RECOUP_POLICY_FENCING, MODEL_ROOT_LOG_DAMAGE},
    {"H17", NEVER, MODEL_ROOT_STOP},
    {"H18", RECOUP_POLICY_EMPTY, MODEL_ROOT_UNKNOWN},
    {"H19", RECOUP_POLICY_LOG_RESETS, MODEL_ROOT_TWICE},
    {"H20", RECOUP_POLICY_ORDER, MODEL_ROOT_TWICE},
    {"H21", RECOUP_POLICY_RESET_EARLY, MODEL_ROOT_LOG_DAMAGE},
    {"H22", RECOUP_POLICY_TRIM, MODEL_ROOT_UNKNOWN},
    {"H23", RECOUP_POLICY_RELEASE_AFTER, MODEL_ROOT_NOT_FLUSHED},
    {"H24", RECOUP_POLICY_LIVENESS_CHECKS, MODEL_ROOT_UNKNOWN},
    {"H25", NEVER, MODEL_ROOT_LOG_DAMAGE},
    {"H26", RECOUP_POLICY_GRAPH_CHECK, MODEL_ROOT_LOG_DAMAGE},
    {"H27", NEVER, MODEL_ROOT_LOG_DAMAGE},
    {"H28", NEVER, MODEL_ROOT_UNKNOWN},
    {"H29", RECOUP_POLICY_CLOSURE, MODEL_ROOT_TWICE},
    {"H30", RECOUP_POLICY_LATE_REPORT, MODEL_ROOT_UNKNOWN},
    {"H31", RECOUP_POLICY_LATE_WORKER, MODEL_ROOT_LEFT_OVERS},
    {"H32", RECOUP_POLICY_WAIT, MODEL_ROOT_WAIT_SHORT},
    {"H33", RECOUP_POLICY_OPTIONAL, MODEL_ROOT_LEFT_OVERS},
    {"H34", RECOUP_POLICY_RELEASE_RECOVERED, MODEL_ROOT_LEFT_OVERS},
    {"H35", RETENTION_BY_CONNECTION, MODEL_ROOT_UNKNOWN},
    {"H36", RETENTION_TIMER_UNKEYED, MODEL_ROOT_WORKER_TIMER},
    {"H37", WORKER_RECOVERY_OFF, MODEL_ROOT_WORKERS_OFF},
    {"H38", ALWAYS, MODEL_ROOT_SINK_TWICE},
    {"H39", ALWAYS, MODEL_ROOT_INPUT_TWICE},
    {"H40", HYBRID_SHUFFLE, MODEL_ROOT_SHUFFLE},
    {"H41", IN_FLINK, MODEL_ROOT_HEAP},
    {"H42", IN_FLINK, MODEL_ROOT_FRAME_SIZE},
    {"H43", IN_FLINK, MODEL_ROOT_REPORT_RACE},
    {"H44", RECOUP_POLICY_ON_DAMAGE, MODEL_ROOT_NEXT_RECOVERY},
    {"H45", IN_FLINK, MODEL_ROOT_FORWARD_EDGE},
    {"H46", ALWAYS, MODEL_ROOT_OVERWRITE},
    {"H47", ALWAYS, MODEL_ROOT_OUTPUT_FORMAT},
    {"H48", ALWAYS, MODEL_ROOT_PRUNING_LOST},
    {"H49", ALWAYS, MODEL_ROOT_HYBRID_SOURCE},
    {"H50", IN_FLINK, MODEL_ROOT_ICEBERG_EMPTY},
    {"H51", IN_FLINK, MODEL_ROOT_KAFKA_EMPTY},
    {"H52", ALWAYS, MODEL_ROOT_KAFKA_TIMEOUT},
    {"H53", ALWAYS, MODEL_ROOT_RESUBMITTED},
    {"H54", IN_FLINK, MODEL_ROOT_SPECULATION_HANG},
    {"H55", IN_FLINK, MODEL_ROOT_SHUFFLE_TIER},
    {"H56", IN_FLINK, MODEL_ROOT_SHARED_OUTPUT},
};

static const struct known_issue *find_issue(const char *id)
{
    size_t number = 0;

    SIM_ALWAYS(id[0] == 'H');
    for (const char *digit = id + 1; *digit != '\0'; digit++) {
        number = number * 10 + (size_t)(*digit - '0');
    }
    SIM_ALWAYS(number >= 1 && number <= sizeof(issues) / sizeof(issues[0]));
    SIM_ASSERT(strcmp(issues[number - 1].id, id) == 0);
    return &issues[number - 1];
}

const char *invariants_hazard_of_root(enum model_root_cause root)
{
    size_t i = 0;

    while (issues[i].root != root) {
        i++;
        SIM_ALWAYS(i < sizeof(issues) / sizeof(issues[0]));
    }
    return issues[i].id;
}

static bool is_active(const struct model_config *config, const char *hazard)
{
    int condition = find_issue(hazard)->condition;

    switch (condition) {
    case NEVER:
        return false;
    case ALWAYS:
        return true;
    case IN_FLINK:
        return config->profile == RECOUP_PROFILE_FLINK_1_20;
    case RETENTION_BY_CONNECTION:
        return !config->worker_policy.retention_by_job;
    case RETENTION_TIMER_UNKEYED:
        return !config->worker_policy.retention_timer_keyed;
    case WORKER_RECOVERY_OFF:
        return !config->worker_policy.recovery_enabled;
    case HYBRID_SHUFFLE:
        return config->hybrid_hangs;
    default:
        return config->options.policy[condition] ==
               recoup_policy_info((enum recoup_policy)condition)->flink;
    }
}

// The losses of partitions that no retention policy prevents. A worker may be stopped with its
// master. And it obeys a deposed master, whose orders are safe only if that master is fenced and
// waits for a durable recovery point.
static bool defeats_retention(const struct model_config *config, enum model_root_cause root)
{
    return (root == MODEL_ROOT_STOP && config->master.stops_workers) ||
           (root == MODEL_ROOT_MASTER_WAKES &&
            (is_active(config, "H16") || is_active(config, "H23")));
}

bool model_hazard_permits(const struct model_config *config, const char *hazard,
                          enum model_root_cause root)
{
    return is_active(config, hazard) || (find_issue(hazard)->condition == RETENTION_BY_CONNECTION &&
                                         defeats_retention(config, root));
}

bool invariants_hazard_active(const struct model_world *w, const char *hazard)
{
    return is_active(w->config, hazard);
}

struct invariant_blame invariant_blame_as(const struct model_world *w, const char *hazard,
                                          enum model_root_cause root)
{
    if (hazard == NULL || !model_hazard_permits(w->config, hazard, root)) {
        return (struct invariant_blame){0};
    }
    SIM_ASSERT(root != MODEL_ROOT_UNKNOWN);
    return (struct invariant_blame){find_issue(hazard)->id, root};
}

struct invariant_blame invariant_blame(const struct model_world *w, const char *hazard)
{
    return invariant_blame_as(w, hazard,
                              hazard != NULL ? find_issue(hazard)->root : MODEL_ROOT_UNKNOWN);
}
