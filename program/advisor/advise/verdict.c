// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/verdict.h"

#include <stdlib.h>

#include "results/statistics/bounds.h"
#include "util/allocate.h"

static void tally_trial(const struct advise_trial *trial, struct results_tally *tally)
{
    const struct results_runs *runs = advise_trial_runs(trial, 0);

    for (const struct results_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
        results_tally_add(tally, run);
    }
}

// `scenario` has the advised options, and `trial` its runs with the scenario's own faults.
static void judge_runs(const struct advice *advice, const struct scenario *scenario,
                       const struct advise_trial *trial, struct results_judgement *judgement)
{
    const struct results_runs *runs = advise_trial_runs(trial, 0);
    const struct results_record **records = util_calloc(runs->n, sizeof(void *));
    struct results_tally tallies[SCENARIO_FAILURE_COUNT] = {{0}};
    struct scenario_failure_occasion occasions[SCENARIO_FAILURE_COUNT];
    struct results_tally *own = &tallies[SCENARIO_FAILURE_SCENARIO];
    struct results_fault_counts faults = {.hits.needed = results_history_runs(scenario)};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        occasions[type] = scenario_failure_occasion(type);
        tallies[type].occasion = occasions[type].text;
        if (&tallies[type] != own) {
            tally_trial(advice->rows[advice->chosen].trials.of[type], &tallies[type]);
        }
    }
    for (uint32_t i = 0; i < runs->n; i++) {
        records[i] = &trial->records[i];
        results_tally_add_record(own, records[i], runs->runs[i].seed);
        results_fault_counts_add(&faults, records[i]);
    }
    struct results_bound *bounds = results_bounds_test(scenario, records, (uint32_t)runs->n);

    own->tests_expect = true;
    own->bounds = bounds;
    results_tally_note_faults(own, &faults);
    results_judge_scenario(scenario, tallies, SCENARIO_FAILURE_COUNT, judgement);
    judgement->wrong = NULL;
    results_fault_counts_release(&faults);
    free(bounds);
    free((void *)records);
}

void advice_judge(struct advice *advice, struct results_judgement *judgement)
{
    struct advise_job *job = &advice->job;
    const uint32_t own_runs = advice->runs[SCENARIO_FAILURE_SCENARIO];
    // Only a written `expect` can fail a run for its findings.
    const struct advise_variant variant = {
        .plan = &advice->plan,
        .runs = own_runs > 0 ? own_runs : advice->runs[SCENARIO_FAILURE_KILLED],
        .needs_records = true,
        .checks_invariants = job->scenario.expects};
    const struct advise_trials trials =
        advise_simulate(job, &variant, ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO));
    struct scenario scenario;

    if (advise_job_load(job, &variant, SCENARIO_FAILURE_SCENARIO, &scenario)) {
        judge_runs(advice, &scenario, trials.of[SCENARIO_FAILURE_SCENARIO], judgement);
    }
    scenario_release(&scenario);
}
