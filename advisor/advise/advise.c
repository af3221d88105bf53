// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "advisor/advise/advise.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"

// --- cases ---------------------------------------------------------------------------------------

static int load(const struct campaign_advise *a, const struct advise_sets *sets,
                struct scenario *scenario)
{
    return campaign_many_load(scenario, a->options.path, a->options.overrides, sets->list, sets->n);
}

// Adds the case of one kind of death with all remedies that are still in, or with none. False when
// it cannot be loaded.
static bool add_case(struct campaign_advise *a, enum advise_death death, bool remedies,
                     uint32_t *index)
{
    struct advise_sets *sets = malloc(sizeof(*sets));
    int error = SCENARIO_ENOMEM;

    if (sets != NULL) {
        advise_sets_begin(sets, &a->config, a->options.config_path, death);
        for (uint32_t i = 0; remedies && i < a->n_remedies; i++) {
            if (a->remedies[i].sure != ADVISE_UNNEEDED) {
                advise_sets_add(sets, &a->remedies[i]);
            }
        }
        *index = a->many.n_cases;
        error = load(a, sets, &a->many.cases[*index].scenario);
        a->many.n_cases++;
    }
    free(sets);
    a->failed = a->failed || error == SCENARIO_ENOMEM;
    return error == SCENARIO_OK;
}

// A remedy that the simulator does not take is not advised.
static bool try_remedy(struct campaign_advise *a, struct advise_remedy *remedy)
{
    struct advise_sets *sets = malloc(sizeof(*sets));
    struct scenario scenario;
    int error = SCENARIO_ENOMEM;

    if (sets != NULL) {
        advise_sets_begin(sets, &a->config, a->options.config_path, ADVISE_KILLED);
        advise_sets_add(sets, remedy);
        error = load(a, sets, &scenario);
        if (error == SCENARIO_INVALID) {
            (void)snprintf(remedy->refused, sizeof(remedy->refused), "%s",
                           scenario.n_errors > 0 ? scenario.errors[0].text : "refused");
            remedy->sure = ADVISE_UNNEEDED;
        }
        scenario_release(&scenario);
    }
    free(sets);
    a->failed = a->failed || error == SCENARIO_ENOMEM;
    return !a->failed;
}

static uint32_t remedies_in(const struct campaign_advise *a)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_remedies; i++) {
        n += a->remedies[i].sure != ADVISE_UNNEEDED ? 1 : 0;
    }
    return n;
}

static bool prepare_runs(struct campaign_advise *a)
{
    struct advise_sets *sets = malloc(sizeof(*sets));
    int error = SCENARIO_ENOMEM;

    if (sets != NULL) {
        advise_sets_begin(sets, &a->config, a->options.config_path, ADVISE_KILLED);
        error = load(a, sets, &a->scenario);
        free(sets);
    }
    if (error != SCENARIO_OK) {
        a->failed = error == SCENARIO_ENOMEM;
        return false;
    }
    if (!advise_note_storage(a)) {
        return false;
    }
    if (!campaign_many_init(&a->many, CAMPAIGN_ADVISE_CASES, a->scenario.config.seed,
                            a->options.seeds)) {
        a->many.n_cases = 0;
        a->failed = true;
        return false;
    }
    a->many.n_cases = 0;
    a->many.invariants_on = false; // a question about costs; run tells of findings
    a->many.version = a->options.version;
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        if (!advise_is_of_job(&a->remedies[i], &a->scenario.config)) {
            a->remedies[i].foreign = true;
            a->remedies[i].sure = ADVISE_UNNEEDED;
        } else if (!try_remedy(a, &a->remedies[i])) {
            return false;
        }
    }
    for (uint32_t d = 0; d < ADVISE_DEATHS; d++) {
        enum advise_death death = (enum advise_death)d;

        if (!add_case(a, death, false, &a->cases[d][ADVISE_TODAY])) {
            return false;
        }
        a->cases[d][ADVISE_LINES] = a->cases[d][ADVISE_TODAY];
    }
    for (uint32_t d = 0; remedies_in(a) > 0 && d < ADVISE_DEATHS; d++) {
        if (!add_case(a, (enum advise_death)d, true, &a->cases[d][ADVISE_LINES])) {
            return false;
        }
    }
    return true;
}

bool campaign_advise_init(struct campaign_advise *a, const struct campaign_advise_options *options)
{
    memset(a, 0, sizeof(*a));
    a->options = *options;
    if (!advise_read_config(a)) {
        return false;
    }
    advise_find_remedies(a);
    return options->path == NULL || prepare_runs(a);
}

void campaign_advise_release(struct campaign_advise *a)
{
    campaign_many_release(&a->many);
    scenario_release(&a->scenario);
    config_release(&a->own);
    memset(a, 0, sizeof(*a));
}

// --- step by step --------------------------------------------------------------------------------

// The next remedy that is only simulated, the mildest first; n_remedies when all have been tried.
static uint32_t next_to_leave(const struct campaign_advise *a, uint32_t from)
{
    for (uint32_t i = from; i > 0; i--) {
        if (a->remedies[i - 1].sure == ADVISE_SIMULATED) {
            return i - 1;
        }
    }
    return a->n_remedies;
}

// After the runs without remedy `reducing`: it goes when the job does as well.
static void judge_reduced(struct campaign_advise *a)
{
    uint32_t without = a->many.n_cases - 1;

    if (!advise_is_worse(a, without, a->cases[ADVISE_KILLED][ADVISE_LINES])) {
        a->cases[ADVISE_KILLED][ADVISE_LINES] = without;
        a->changed = true;
    } else {
        a->remedies[a->reducing].sure = ADVISE_SIMULATED;
    }
}

bool campaign_advise_next(struct campaign_advise *a, uint32_t *first)
{
    *first = a->many.n_cases;
    if (a->options.path == NULL || a->failed || a->step == CAMPAIGN_ADVISE_DONE) {
        return false;
    }
    if (a->step == CAMPAIGN_ADVISE_COMPARE) {
        a->step = CAMPAIGN_ADVISE_REDUCE;
        a->reducing = a->n_remedies;
        *first = 0;
        return true;
    }
    if (a->step == CAMPAIGN_ADVISE_REDUCE) {
        if (a->reducing < a->n_remedies) {
            judge_reduced(a);
        }
        a->reducing = next_to_leave(a, a->reducing);
        if (a->reducing < a->n_remedies) {
            uint32_t index;

            a->remedies[a->reducing].sure = ADVISE_UNNEEDED;
            return add_case(a, ADVISE_KILLED, true, &index);
        }
        a->step = CAMPAIGN_ADVISE_STOPS;
        advise_drop_moot(a);
    }
    a->step = CAMPAIGN_ADVISE_DONE;
    return a->changed && add_case(a, ADVISE_STOPPED, true, &a->cases[ADVISE_STOPPED][ADVISE_LINES]);
}
