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

uint32_t campaign_experiment_observe(const struct campaign_many *many, uint32_t trial,
                                     struct results_observation *runs)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < many->n_seeds; i++) {
        const struct campaign_many_run *run = &many->runs[(uint64_t)trial * many->n_seeds + i];
        if (run->ended) {
            runs[n++] = results_observe(&run->record, many->seeds[i]);
        }
    }
    return n;
}
