// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which known issues the policies of a configuration permit.
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

// Hazards and the policies that remove them. Those that no build shows (H10, H13 in part, H17, H25,
// H27, H28: "always") have none, and so explain nothing.
struct invariant_hazard {
    const char *id;
    int policy; // enum recoup_policy, or one of the worker's
};

enum {
    HAZARD_NONE = -1,
    HAZARD_H35 = -2,
    HAZARD_H36 = -3,
    HAZARD_H37 = -4,
    HAZARD_OF_CONNECTOR = -5, // no policy of the recovery code removes it
    HAZARD_H40 = -6,
    HAZARD_OF_FLINK = -7 // of its JVM and its RPC, which only its profiles have
};

static const struct invariant_hazard hazards[] = {
    {"H1", RECOUP_POLICY_ON_ERROR},
    {"H2", RECOUP_POLICY_ON_ERROR},
    {"H3", RECOUP_POLICY_SNAPSHOT_TIMEOUT},
    {"H4", RECOUP_POLICY_SNAPSHOT_FAILURE},
    {"H5", RECOUP_POLICY_SYNC},
    {"H6", RECOUP_POLICY_ROLL},
    {"H7", RECOUP_POLICY_BOUNDARY},
    {"H8", RECOUP_POLICY_CHECKSUM},
    {"H9", RECOUP_POLICY_HOLES},
    {"H10", HAZARD_NONE},
    {"H11", RECOUP_POLICY_ON_DAMAGE},
    {"H12", RECOUP_POLICY_ON_GAP},
    {"H13", RECOUP_POLICY_FRAMING},
    {"H14", RECOUP_POLICY_FRAMING},
    {"H15", RECOUP_POLICY_COMPACTION},
    {"H16", RECOUP_POLICY_FENCING},
    {"H17", HAZARD_NONE},
    {"H18", RECOUP_POLICY_EMPTY},
    {"H19", RECOUP_POLICY_LOG_RESETS},
    {"H20", RECOUP_POLICY_ORDER},
    {"H21", RECOUP_POLICY_RESET_EARLY},
    {"H22", RECOUP_POLICY_TRIM},
    {"H23", RECOUP_POLICY_RELEASE_AFTER},
    {"H24", RECOUP_POLICY_LIVENESS_CHECKS},
    {"H25", HAZARD_NONE},
    {"H26", RECOUP_POLICY_GRAPH_CHECK},
    {"H27", HAZARD_NONE},
    {"H28", HAZARD_NONE},
    {"H29", RECOUP_POLICY_CLOSURE},
    {"H30", RECOUP_POLICY_LATE_REPORT},
    {"H31", RECOUP_POLICY_LATE_WORKER},
    {"H32", RECOUP_POLICY_WAIT},
    {"H33", RECOUP_POLICY_OPTIONAL},
    {"H34", RECOUP_POLICY_RELEASE_RECOVERED},
    {"H35", HAZARD_H35},
    {"H36", HAZARD_H36},
    {"H37", HAZARD_H37},
    {"H38", HAZARD_OF_CONNECTOR},
    {"H39", HAZARD_OF_CONNECTOR},
    {"H40", HAZARD_H40},
    {"H41", HAZARD_OF_FLINK},
    {"H42", HAZARD_OF_FLINK},
};

static const struct invariant_hazard *hazard_find(const char *id, size_t size)
{
    SIM_ASSERT(size > 0);
    for (size_t i = 0; i < sizeof(hazards) / sizeof(hazards[0]); i++) {
        if (strlen(hazards[i].id) == size && memcmp(hazards[i].id, id, size) == 0) {
            return &hazards[i];
        }
    }
    SIM_ASSERT(id != NULL);
    return NULL;
}

static bool hazard_active(const struct model_config *config, const struct invariant_hazard *hazard)
{
    const struct model_worker_policy *worker = &config->worker_policy;
    const struct recoup_policy_info *info;

    SIM_ASSERT(hazard != NULL);
    if (hazard->policy == HAZARD_H35) {
        return !worker->retention_by_job;
    }
    if (hazard->policy == HAZARD_H36) {
        return !worker->retention_timer_keyed;
    }
    if (hazard->policy == HAZARD_H37) {
        return !worker->recovery_enabled;
    }
    if (hazard->policy == HAZARD_H40) {
        return config->hybrid_hangs;
    }
    if (hazard->policy == HAZARD_OF_FLINK) {
        return config->profile == RECOUP_PROFILE_FLINK_1_20;
    }
    if (hazard->policy == HAZARD_NONE || hazard->policy == HAZARD_OF_CONNECTOR) {
        return hazard->policy == HAZARD_OF_CONNECTOR;
    }
    info = recoup_policy_info((enum recoup_policy)hazard->policy);
    SIM_ASSERT(info->flink != info->hardened);
    return config->options.policy[hazard->policy] == info->flink;
}

bool model_hazard_active(const struct model_config *config, const char *hazard)
{
    const struct invariant_hazard *found = hazard_find(hazard, strlen(hazard));

    SIM_ASSERT(found != NULL);
    return hazard_active(config, found);
}

bool invariants_hazard_active(const struct model_world *w, const char *hazard)
{
    return model_hazard_active(w->config, hazard);
}

const char *invariants_hazard(const struct model_world *w, const char *invariant,
                              const char *prefer)
{
    const struct model_invariant_info *info = model_invariant_find(invariant);
    const struct invariant_hazard *hazard;
    const char *at;

    SIM_ASSERT(info != NULL);
    if (prefer != NULL && prefer[0] == '\0') {
        return NULL;
    }
    if (prefer != NULL) {
        hazard = hazard_find(prefer, strlen(prefer));
        SIM_ASSERT(hazard != NULL);
        if (hazard_active(w->config, hazard)) {
            return hazard->id;
        }
    }
    for (at = info->hazards; *at != '\0';) {
        size_t size = strcspn(at, " ");

        hazard = hazard_find(at, size);
        SIM_ASSERT(hazard != NULL);
        if (hazard_active(w->config, hazard)) {
            return hazard->id;
        }
        at += size + (at[size] == ' ' ? 1 : 0);
    }
    return NULL;
}
