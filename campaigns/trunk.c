// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/trunk.h"

#include <stdlib.h>
#include <string.h>

#include "sim/error.h"

// Copies what model_run_beside reads of a fault-free run.
static int copy_twin(const struct model_result *twin, struct model_result *copy)
{
    memset(copy, 0, sizeof(*copy));
    copy->makespan_ns = twin->makespan_ns;
    copy->faultless_io = twin->faultless_io;
    if (twin->n_findings == 0) {
        return 0;
    }
    copy->findings = malloc(twin->n_findings * sizeof(*copy->findings));
    if (copy->findings == NULL) {
        return SIM_ENOMEM;
    }
    memcpy(copy->findings, twin->findings, twin->n_findings * sizeof(*copy->findings));
    copy->n_findings = twin->n_findings;
    return 0;
}

static int run_twin(struct campaign_trunk *trunk, const struct model_config *config,
                    struct model_result *result)
{
    const struct model_run_options options = {.invariants = trunk->invariants,
                                              .without_faults = true,
                                              .prefix =
                                                  config->n_faults > 0 ? trunk->prefix : NULL};
    trunk->prefix->world = NULL;
    trunk->prefix->branches = false;
    int error = model_run(config, &options, trunk->arena, result);
    if (error == 0) {
        error = copy_twin(result, &trunk->twin);
    }
    trunk->has_run = error == 0;
    trunk->faultless_ns =
        result->state != MODEL_JOB_FINISHED ? MODEL_MAKESPAN_UNKNOWN : result->makespan_ns;
    trunk->n_saved_faults = config->n_faults;
    return error;
}

static int run_beside(struct campaign_trunk *trunk, const struct model_config *config,
                      struct model_prefix *prefix, struct model_result *result)
{
    const struct model_run_options options = {.invariants = trunk->invariants, .prefix = prefix};
    model_result_release(result);
    int error = copy_twin(&trunk->twin, result);
    return error != 0 ? error : model_run_beside(config, &options, trunk->arena, result);
}

// The fault-free run saved nothing, because it needed a fingerprint of its own. Its duration gives
// the exact time of the failure, so this run saves the state there on its way.
static int run_and_save(struct campaign_trunk *trunk, const struct model_config *config,
                        struct model_result *result)
{
    trunk->prefix->branches = true;
    int error = run_beside(trunk, config, trunk->prefix, result);
    trunk->prefix->branches = false;
    trunk->n_saved_faults = config->n_faults;
    // Nothing is saved before a failure at time 0, and a branch wakes its faults only at the save.
    return error == 0 && trunk->prefix->at_ns == 0 ? run_beside(trunk, config, NULL, result)
                                                   : error;
}

int campaign_trunk_run(struct campaign_trunk *trunk, const struct model_config *config,
                       struct model_result *result)
{
    const struct model_run_options options = {.invariants = trunk->invariants};
    uint64_t limit_bytes = trunk->arena->bytes_limit;

    memset(result, 0, sizeof(*result));
    if (limit_bytes != 0 && model_run_memory_floor(config, &options) > limit_bytes) {
        return SIM_ENOMEM;
    }
    if (!trunk->has_run || config->n_faults == 0) {
        campaign_trunk_release(trunk);
        int error = run_twin(trunk, config, result);
        if (error != 0 || config->n_faults == 0) {
            return error;
        }
    }
    if (trunk->n_saved_faults == 0 && config->n_faults == 1) {
        return run_and_save(trunk, config, result);
    }
    return run_beside(trunk, config,
                      config->n_faults == trunk->n_saved_faults ? trunk->prefix : NULL, result);
}

void campaign_trunk_release(struct campaign_trunk *trunk)
{
    model_result_release(&trunk->twin);
    memset(&trunk->twin, 0, sizeof(trunk->twin));
    trunk->has_run = false;
}
