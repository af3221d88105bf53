// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/outcome.h"

#include <string.h>

#include "sim/assert.h"

#include "sim/banned.h"

static const struct {
    const char *name;
    enum model_delay_rule rule;
} outcomes[MODEL_OUTCOME_COUNT] = {
#define X(id, name, rule) {name, rule},
    MODEL_OUTCOMES(X)
#undef X
};

enum model_outcome model_outcome_of(enum model_job_state state, bool is_output_wrong)
{
    switch (state) {
    case MODEL_JOB_FINISHED:
        return is_output_wrong ? MODEL_OUTCOME_WRONG_OUTPUT : MODEL_OUTCOME_FINISHED;
    case MODEL_JOB_FAILED:
    case MODEL_JOB_SUSPENDED:
        return MODEL_OUTCOME_FAILED;
    case MODEL_JOB_RUNNING:
    case MODEL_JOB_TIMEOUT:
        break;
    }
    return MODEL_OUTCOME_HUNG;
}

bool model_has_wrong_output(const struct model_result *result)
{
    return result->tasks_duplicated > 0 || result->splits_missing > 0 || result->leaves_rows;
}

enum model_outcome model_result_outcome(const struct model_result *result)
{
    return model_outcome_of(result->state, model_has_wrong_output(result));
}

const char *model_outcome_name(enum model_outcome outcome)
{
    SIM_ASSERT(outcome < MODEL_OUTCOME_COUNT);
    return outcomes[outcome].name;
}

enum model_outcome model_outcome_named(const char *name)
{
    enum model_outcome outcome = 0;

    while (outcome < MODEL_OUTCOME_COUNT && strcmp(name, model_outcome_name(outcome)) != 0) {
        outcome++;
    }
    return outcome;
}

enum model_delay_rule model_outcome_delay_rule(enum model_outcome outcome)
{
    SIM_ASSERT(outcome < MODEL_OUTCOME_COUNT);
    return outcomes[outcome].rule;
}

int64_t model_effective_delay_ns(enum model_outcome outcome, int64_t duration_ns,
                                 int64_t faultless_ns)
{
    switch (model_outcome_delay_rule(outcome)) {
    case MODEL_DELAY_ELAPSED:
        return duration_ns;
    case MODEL_DELAY_FAULTLESS:
        return faultless_ns;
    case MODEL_DELAY_EXTRA:
        break;
    }
    return duration_ns - faultless_ns;
}

bool model_is_cut_off(enum model_root_cause cause)
{
    return cause == MODEL_ROOT_STOP_AT || cause == MODEL_ROOT_EVENTS_MAX;
}
