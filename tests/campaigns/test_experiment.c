// SPDX-License-Identifier: GPL-3.0-or-later
//
// Trials that share their fault-free run have the records of separate runs.
#include "check.h"

#include <string.h>

#include "campaigns/experiment.h"

#define RUNS 12u
#define TRIALS_MAX (2 * SCENARIO_FAILURE_COUNT)
#define JOB                                                                                        \
    "version: 1\nname: job\nprofile: flink-1.20\nstorage: hdfs\n"                                  \
    "config: {execution.batch.job-recovery.enabled: true}\n"                                       \
    "cluster: {workers: 3, slots: 2}\njob:\n  stages:\n"                                           \
    "  - {name: a, parallelism: 16, duration: {lognormal: {median: 1 min, sigma: 0.3}}}\n"         \
    "  - {name: b, parallelism: 16, duration: {lognormal: {median: 2 min, sigma: 0.3}},\n"         \
    "     inputs: [{from: a}]}\n"

struct setup {
    const char *faults; // of the scenario
    const char *at;     // of the failures
    uint32_t n_types;   // the first ones
};

static void load(struct campaign_many *many, const struct setup *setup)
{
    static const char *const sets[] = {"execution.batch.job-recovery.snapshot.min-pause=3min",
                                       "execution.batch.job-recovery.snapshot.min-pause=20s"};
    struct campaign_trial trials[TRIALS_MAX];
    struct results_text text = {0};
    struct scenario *invalid;
    results_text_format(&text, JOB "faults: [%s]\n", setup->faults);
    for (uint32_t i = 0; i < 2 * setup->n_types; i++) {
        trials[i] = (struct campaign_trial){
            .sets = &sets[i / setup->n_types],
            .n_sets = 1,
            .failure = {.type = (enum scenario_failure_type)(i % setup->n_types), .at = setup->at}};
    }
    const struct scenario_overrides overrides = {.text = &text};
    const struct campaign_experiment experiment = {.path = "job.yaml",
                                                   .overrides = &overrides,
                                                   .trials = trials,
                                                   .n_trials = 2 * setup->n_types,
                                                   .runs = RUNS,
                                                   .checks_invariants = true};
    assert_int_equal(campaign_experiment_load(many, &experiment, &invalid), SCENARIO_OK);
    results_text_release(&text);
}

static void assert_same_records(const struct campaign_many *a, const struct campaign_many *b)
{
    assert_int_equal(a->ended, a->n_cases * RUNS);
    for (uint32_t i = 0; i < a->n_cases * RUNS; i++) {
        const struct results_record *x = &a->runs[i].record, *y = &b->runs[i].record;
        assert_true(a->runs[i].ended && b->runs[i].ended);
        assert_memory_equal(x->facts.fingerprint, y->facts.fingerprint, 16);
        assert_memory_equal(x->facts.values, y->facts.values, sizeof(x->facts.values));
        assert_int_equal(x->facts.findings_total, y->facts.findings_total);
        assert_int_equal(x->facts.n_findings, y->facts.n_findings);
        assert_int_equal(x->position, y->position);
        for (uint32_t k = 0; k < x->facts.n_findings; k++) {
            assert_memory_equal(&x->findings[k], &y->findings[k], sizeof(x->findings[k]));
        }
    }
}

static void shared_runs_equal_separate_runs(void **state)
{
    static const struct setup setups[] = {
        {"", NULL, SCENARIO_FAILURE_COUNT},
        {"", NULL, SCENARIO_FAILURE_NONE},
        {"", "0 s", SCENARIO_FAILURE_COUNT},
        {"", "10 h", SCENARIO_FAILURE_COUNT},
        {"{at: 30%, kill: worker}", NULL, SCENARIO_FAILURE_COUNT},
        {"{every: {exponential: {mean: 10 min}}, kill: worker}", NULL, SCENARIO_FAILURE_COUNT}};
    const struct campaign_many_events events = {0};
    (void)state;
    for (size_t s = 0; s < sizeof(setups) / sizeof(setups[0]); s++) {
        struct campaign_many shared, here, separate;
        load(&shared, &setups[s]);
        load(&here, &setups[s]);
        load(&separate, &setups[s]);
        for (uint32_t i = 0; i < separate.n_cases; i++) {
            assert_int_equal(separate.cases[i].differs_only_in_failure, i % setups[s].n_types != 0);
            separate.cases[i].differs_only_in_failure = false;
        }
        assert_int_equal(campaign_many_execute(&shared, 0, 2, &events), CAMPAIGN_MANY_COMPLETE);
        assert_int_equal(campaign_many_execute(&separate, 0, 2, &events), CAMPAIGN_MANY_COMPLETE);
        assert_true(campaign_many_execute_here(&here, 0));
        assert_same_records(&shared, &separate);
        assert_same_records(&here, &separate);
        campaign_many_release(&shared);
        campaign_many_release(&here);
        campaign_many_release(&separate);
    }
}

static void running_in_process_reports_a_lack_of_memory(void **state)
{
    const struct setup setup = {"", NULL, SCENARIO_FAILURE_COUNT};
    struct campaign_many many;
    (void)state;
    load(&many, &setup);
    assert_false(campaign_many_execute_here(&many, 1024));
    campaign_many_release(&many);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shared_runs_equal_separate_runs),
        cmocka_unit_test(running_in_process_reports_a_lack_of_memory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
