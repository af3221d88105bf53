// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/experiment.h"

#include <string.h>

#include "sim/assert.h"

static bool has_same_sets(const struct campaign_trial *a, const struct campaign_trial *b)
{
    uint32_t i = 0;
    while (i < a->n_sets && i < b->n_sets && strcmp(a->sets[i], b->sets[i]) == 0) {
        i++;
    }
    return i == a->n_sets && i == b->n_sets;
}

int campaign_experiment_load(struct campaign_many *many,
                             const struct campaign_experiment *experiment,
                             struct scenario **invalid)
{
    SIM_ASSERT(experiment->n_trials > 0);
    SIM_ASSERT(experiment->trial_seeds == NULL || experiment->runs == 1);
    if (!campaign_many_init(many, experiment->n_trials, 0, experiment->runs)) {
        return SCENARIO_ENOMEM;
    }
    for (uint32_t i = 0; i < experiment->n_trials; i++) {
        const struct campaign_trial *trial = &experiment->trials[i];
        struct scenario_overrides overrides = *experiment->overrides;
        overrides.failure = &trial->failure;
        if (experiment->trial_seeds != NULL) {
            overrides.seed_given = true;
            overrides.seed = experiment->trial_seeds[i];
        }
        *invalid = &many->cases[i].scenario;
        int status =
            scenario_load_with(*invalid, experiment->path, &overrides, trial->sets, trial->n_sets);
        if (status != SCENARIO_OK) {
            return status;
        }
        many->cases[i].is_usual_run = trial->failure.type == SCENARIO_FAILURE_NONE;
        many->cases[i].has_own_seed = experiment->trial_seeds != NULL;
        many->cases[i].differs_only_in_failure =
            i > 0 && experiment->trial_seeds == NULL && has_same_sets(trial, trial - 1);
    }
    *invalid = NULL;
    many->invariants_on = experiment->checks_invariants;
    many->version = RECOUP_VERSION;
    if (experiment->trial_seeds == NULL) {
        campaign_many_stratify(many, many->cases[0].scenario.config.seed);
    }
    return SCENARIO_OK;
}

// The scenario's own faults can end or repeat a job, which would distort its usual I/O.
static void use_fault_free_io(const struct results_record *record, struct results_observation *run)
{
    const struct results_value *values = record->facts.values;
    if (!values[RESULTS_COLUMN_io_faultless_event_store_bytes].null) {
        run->costs[RESULTS_COST_BYTES] =
            values[RESULTS_COLUMN_io_faultless_event_store_bytes].value;
        run->costs[RESULTS_COST_REQUESTS] =
            values[RESULTS_COLUMN_io_faultless_server_requests].value;
        run->costs[RESULTS_COST_PRICE] = values[RESULTS_COLUMN_io_faultless_cost_nanousd].value;
    }
}

uint32_t campaign_experiment_observe(const struct campaign_many *many, uint32_t trial,
                                     struct results_observation *runs)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < many->n_seeds; i++) {
        const struct campaign_many_run *run = &many->runs[(uint64_t)trial * many->n_seeds + i];
        if (!run->ended) {
            continue;
        }
        runs[n] = results_observe(&run->record, many->seeds[i]);
        if (many->cases[trial].is_usual_run) {
            use_fault_free_io(&run->record, &runs[n]);
        }
        n++;
    }
    return n;
}
