// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/diagnosis.h"

#include <string.h>

#include "sim/assert.h"

#include "sim/banned.h"

static const struct {
    const char *name;
    bool is_rule;
} roots[MODEL_ROOT_COUNT] = {
#define X(id, name, is_rule) [MODEL_ROOT_##id] = {name, is_rule},
    MODEL_ROOT_CAUSES(X)
#undef X
};

const char *model_root_cause_name(enum model_root_cause root)
{
    SIM_ASSERT(root < MODEL_ROOT_COUNT);
    return roots[root].name;
}

bool model_root_cause_is_rule(enum model_root_cause root)
{
    SIM_ASSERT(root < MODEL_ROOT_COUNT);
    return roots[root].is_rule;
}

enum model_root_cause model_root_cause_named(const char *name)
{
    for (int root = MODEL_ROOT_UNKNOWN + 1; name != NULL && root < MODEL_ROOT_COUNT; root++) {
        if (strcmp(roots[root].name, name) == 0) {
            return (enum model_root_cause)root;
        }
    }
    return MODEL_ROOT_UNKNOWN;
}

const char *model_incident_name(enum model_incident incident)
{
    static const char *const names[MODEL_INCIDENT_COUNT] = {
#define X(id, name) [MODEL_INCIDENT_##id] = (name),
        MODEL_INCIDENTS(X)
#undef X
    };

    SIM_ASSERT(incident < MODEL_INCIDENT_COUNT);
    return names[incident];
}

bool model_incident_is_restartable(enum model_incident incident)
{
    return incident >= MODEL_INCIDENT_RECOVERY_FAILED &&
           incident <= MODEL_INCIDENT_PARTITION_RELEASED;
}
