// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/trunk.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/error.h"
#include "util/allocate.h"

static struct model_finding *copy_findings(const struct model_finding *findings, uint32_t n)
{
    return n > 0 ? memcpy(util_calloc(n, sizeof(*findings)), findings, n * sizeof(*findings))
                 : NULL;
}

static struct model_run_options options_of(const struct campaign_trunk *trunk,
                                           struct model_prefix *prefix)
{
    return (struct model_run_options){.invariants = trunk->invariants,
                                      .omits_fingerprint = trunk->omits_fingerprints,
                                      .prefix = prefix};
}

static int run_twin(struct campaign_trunk *trunk, const struct model_config *scenario_config,
                    struct model_result *result)
{
    // A twin that saves its state for other scenarios gives up its fingerprint. It can therefore be
    // the run of a scenario without faults only if nobody needs that.
    bool stands_in =
        scenario_config->n_faults == 0 && trunk->omits_fingerprints && trunk->with_faults != NULL;
    const struct model_config *config = stands_in ? trunk->with_faults : scenario_config;
    struct model_run_options options =
        options_of(trunk, config->n_faults > 0 ? trunk->prefix : NULL);
    options.without_faults = true;
    campaign_trunk_release(trunk);
    trunk->prefix->world = NULL;
    int error = model_run(config, &options, trunk->arena, result);
    trunk->twin = (struct campaign_twin){.is_known = error == 0,
                                         .has_finished = result->state == MODEL_JOB_FINISHED,
                                         .makespan_ns = result->makespan_ns,
                                         .io = result->faultless_io};
    trunk->findings = copy_findings(result->findings, result->n_findings);
    trunk->n_findings = result->n_findings;
    trunk->n_saved_faults = config->n_faults;
    result->n_fired = stands_in ? 0 : result->n_fired;
    return error;
}

// `prefix` is NULL for a run from the start.
static int run_beside(struct campaign_trunk *trunk, const struct model_config *config,
                      struct model_prefix *prefix, struct model_result *result)
{
    const struct model_run_options options = options_of(trunk, prefix);
    model_result_release(result);
    *result = (struct model_result){.makespan_ns = trunk->twin.makespan_ns,
                                    .faultless_io = trunk->twin.io,
                                    .findings = copy_findings(trunk->findings, trunk->n_findings),
                                    .n_findings = trunk->n_findings};
    return model_run_beside(config, &options, trunk->arena, result);
}

// The twin's duration gives the exact time of the failure, so this run saves the state there.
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

static int simulate(struct campaign_trunk *trunk, const struct model_config *config,
                    struct model_result *result)
{
    const struct model_run_options options = options_of(trunk, NULL);
    uint64_t limit_bytes = trunk->arena->bytes_limit;

    if (trunk->use == CAMPAIGN_TRUNK_ALONE) {
        return model_run(config, &options, trunk->arena, result);
    }
    // Failing now spares a run that would fill the memory first.
    if (limit_bytes != 0 && model_run_memory_floor(config, &options) > limit_bytes) {
        return SIM_ENOMEM;
    }
    if (!trunk->twin.is_known || config->n_faults == 0) {
        SIM_ASSERT(trunk->use != CAMPAIGN_TRUNK_BRANCHES);
        int error = run_twin(trunk, config, result);
        if (error != 0 || config->n_faults == 0) {
            return error;
        }
    }
    if (trunk->use == CAMPAIGN_TRUNK_BRANCHES) {
        return run_and_save(trunk, config, result); // from where the previous one saved
    }
    if (trunk->use == CAMPAIGN_TRUNK_SHARED && trunk->n_saved_faults == 0 &&
        config->n_faults == 1) {
        trunk->prefix->world = NULL; // that of another seed
        return run_and_save(trunk, config, result);
    }
    // The saved state has room for its own number of faults only.
    return run_beside(trunk, config,
                      config->n_faults == trunk->n_saved_faults ? trunk->prefix : NULL, result);
}

static int64_t faultless_ns_of(const struct campaign_trunk *trunk,
                               const struct model_config *config, const struct model_result *result)
{
    if (trunk->use == CAMPAIGN_TRUNK_ALONE) {
        return config->n_faults == 0 && result->state != MODEL_JOB_FAILED ? result->makespan_ns
                                                                          : MODEL_MAKESPAN_UNKNOWN;
    }
    return trunk->twin.has_finished ? trunk->twin.makespan_ns : MODEL_MAKESPAN_UNKNOWN;
}

int campaign_evaluate(struct results_run *run, const struct model_result *result,
                      int64_t faultless_ns, struct scenario_verdict *verdict)
{
    run->result = result;
    run->verdict = verdict;
    run->faultless_known = faultless_ns >= 0;
    run->faultless_makespan_ns = faultless_ns;
    return scenario_evaluate(run->scenario, result, faultless_ns, verdict) == SCENARIO_OK
               ? 0
               : SIM_ENOMEM;
}

int campaign_trunk_record(struct campaign_trunk *trunk, const struct scenario *scenario,
                          struct results_text *record)
{
    const struct model_config *config = &scenario->config;
    struct results_run run = {.scenario = scenario,
                              .invariants_on = trunk->invariants == MODEL_INVARIANTS_ON,
                              .version = trunk->version};
    struct model_result result = {0};
    struct scenario_verdict verdict;
    int error = simulate(trunk, config, &result);

    // Earlier runs leave blocks in the arena. Whether a run fits must not depend on them.
    if (error == SIM_ENOMEM) {
        sim_arena_release(trunk->arena);
        trunk->prefix->world = NULL;
        error = simulate(trunk, config, &result);
    }
    if (error == 0) {
        error = campaign_evaluate(&run, &result, faultless_ns_of(trunk, config, &result), &verdict);
    }
    if (error == 0) {
        results_text_clear(record);
        results_record_write(&run, record);
        scenario_verdict_release(&verdict);
    }
    model_result_release(&result);
    return error;
}

void campaign_trunk_forget_state(struct campaign_trunk *trunk)
{
    trunk->n_saved_faults = UINT32_MAX; // no scenario has so many
}

struct campaign_twin campaign_trunk_twin(const struct campaign_trunk *trunk)
{
    return trunk->n_findings == 0 ? trunk->twin : (struct campaign_twin){.is_known = false};
}

void campaign_trunk_release(struct campaign_trunk *trunk)
{
    free(trunk->findings);
    trunk->findings = NULL;
    trunk->n_findings = 0;
}
