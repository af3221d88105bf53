// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies the printed remedy to fuzzed runs with a bad outcome and repeats them: the cause is gone.
// `campaigns_test_remedies RUNS SEED` tries other runs and prints the counts.
#include "check.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/run/diagnosis.h"
#include "experiment/run/rules.h"
#include "experiment/run/run.h"
#include "hazards/print.h"
#include "models/invariants.h"
#include "models/run.h"
#include "tools/fuzz/generate.h"

struct counts {
    uint32_t caused, with_options, gone, needed_more;
};

struct campaign {
    uint64_t runs, seed;
    bool is_verbose;
    struct sim_arena arena;
    struct counts counts[MODEL_ROOT_COUNT];
};

static void simulate(struct campaign *c, const struct util_text *text,
                     const struct hazard_overrides *sets, struct scenario *scenario,
                     struct model_result *result)
{
    const struct scenario_overrides overrides = {.sets = sets->sets, .n_sets = sets->n_sets};
    const struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON};

    if (scenario_parse(scenario, "a.yaml", text->data, text->size, &overrides) != SCENARIO_OK) {
        fail_msg("%s", scenario->errors[0].text);
    }
    assert_int_equal(model_run_pair(&scenario->config, &options, &c->arena, result, NULL), 0);
}

// `recoup help` lists the known issues that can violate each invariant.
static void assert_findings_are_listed(const struct model_result *result)
{
    for (uint32_t i = 0; i < result->n_findings; i++) {
        const struct model_finding *finding = &result->findings[i];

        if (!hazard_numbers_include(model_invariant_find(finding->invariant)->hazards,
                                    finding->hazard)) {
            fail_msg("%s is not listed for %s: %s", finding->hazard ? finding->hazard : "NULL",
                     finding->invariant, finding->message);
        }
    }
}

// Once a fix is applied, its remedy repeats none of its options, not even in general terms.
static void assert_not_repeated(const struct scenario *fixed, const struct hazard_finding *applied)
{
    const struct hazard_context context = hazard_context_of_scenario(fixed);
    struct hazard_finding again;
    struct util_text text = {0};

    hazard_remedy(&context, applied->hazard, &again);
    for (uint32_t i = 0; i < again.fix.n_options; i++) {
        for (uint32_t k = 0; k < applied->fix.n_options; k++) {
            assert_false(strcmp(again.fix.options[i].key, applied->fix.options[k].key) == 0 &&
                         strcmp(again.fix.options[i].value, applied->fix.options[k].value) == 0);
        }
    }
    hazard_print_remedy(&again, &text);
    assert_string_not_equal(util_text_string(&text), applied->hazard->remedy);
    util_text_release(&text);
}

static uint64_t count_strikes(const struct model_result *result)
{
    uint64_t n = 0;

    for (uint32_t i = 0; i < result->n_fired; i++) {
        n += result->fired[i].times;
    }
    return n;
}

static void try_remedy(struct campaign *c, uint64_t run, const struct util_text *text,
                       const struct run_view *bad)
{
    const struct hazard_context context = run_context(bad);
    enum model_root_cause root = bad->result->diagnosis.root;
    struct hazard_overrides sets = {0};
    struct hazard_finding remedy;
    struct model_result result = {0};
    struct scenario fixed;

    assert_non_null(hazard_of_root(root));
    hazard_remedy(&context, hazard_of_root(root), &remedy);
    c->counts[root].caused++;
    if (remedy.fix.n_options == 0) {
        return;
    }
    hazard_overrides_add_fix(&sets, &context, &remedy.fix);
    simulate(c, text, &sets, &fixed, &result);
    assert_not_repeated(&fixed, &remedy);
    // The limit on restarts suits one lost TaskManager. After more, the remedy is to raise it.
    if (root == MODEL_ROOT_NO_RESTART && result.diagnosis.root == root) {
        assert_true(count_strikes(&result) > 1);
        c->counts[root].needed_more++;
        model_result_release(&result);
        scenario_release(&fixed);
        hazard_overrides_add(
            &sets, "restart-strategy.exponential-delay.attempts-before-reset-backoff=1000");
        simulate(c, text, &sets, &fixed, &result);
    }
    c->counts[root].with_options++;
    c->counts[root].gone += result.diagnosis.root != root;
    if (result.diagnosis.root == root && !remedy.hazard->is_partial) {
        (void)printf("run %" PRIu64 ": %s remains with %s\n%s\n", run, remedy.hazard->name,
                     sets.sets[0], text->data);
    }
    model_result_release(&result);
    scenario_release(&fixed);
    hazard_overrides_release(&sets);
}

static void remedies_remove_their_cause(void **state)
{
    struct campaign *c = *state;
    uint32_t n_tested = 0;

    sim_arena_init(&c->arena, 0);
    for (uint64_t run = 0; run < c->runs; run++) {
        struct util_text text = {0};
        struct model_result result = {0};
        struct scenario scenario;
        struct fuzz_draw draw;

        fuzz_draw_scenario(c->seed, run, "flink-1.20", &draw, &text);
        (void)util_text_string(&text);
        simulate(c, &text, &(struct hazard_overrides){0}, &scenario, &result);
        assert_findings_are_listed(&result);
        if (result.diagnosis.incident != MODEL_INCIDENT_NONE) {
            try_remedy(c, run, &text, &(struct run_view){.scenario = &scenario, .result = &result});
        }
        model_result_release(&result);
        scenario_release(&scenario);
        util_text_release(&text);
    }
    sim_arena_release(&c->arena);
    for (int root = 0; c->is_verbose && root < MODEL_ROOT_COUNT; root++) {
        const struct counts *n = &c->counts[root];

        if (n->caused > 0) {
            print_message("%-14s caused %5u, options for %5u, gone in %5u (%u in two steps)\n",
                          model_root_cause_name((enum model_root_cause)root), n->caused,
                          n->with_options, n->gone, n->needed_more);
        }
    }
    for (int root = 0; root < MODEL_ROOT_COUNT; root++) {
        const struct counts *n = &c->counts[root];

        // Nearly all generated runs with duplicate rows have a second reason for them, so the tests
        // of `advise` measure that remedy, with single failures.
        if (root == MODEL_ROOT_SINK_TWICE) {
            continue;
        }
        if (n->with_options > 0 && hazard_of_root((enum model_root_cause)root)->is_partial) {
            assert_true(4 * n->gone >= n->with_options); // it only claims to make the cause rarer
        } else {
            assert_int_equal(n->gone, n->with_options);
        }
        assert_true(20 * n->needed_more <= n->with_options);
        n_tested += n->with_options > 0;
    }
    assert_true(n_tested >= 11);
}

static void every_root_cause_has_a_title_and_a_remedy(void **state)
{
    const struct hazard_context context = hazard_context_of_config(NULL);

    (void)state;
    for (int i = MODEL_ROOT_UNKNOWN + 1; i < MODEL_ROOT_COUNT; i++) {
        enum model_root_cause root = (enum model_root_cause)i;
        struct util_text text = {0};

        assert_int_equal(hazard_of_root(root) != NULL, model_root_cause_is_rule(root));
        assert_int_equal(model_root_cause_named(model_root_cause_name(root)), root);
        assert_non_null(run_root_title(root));
        run_root_remedy(&context, root, &text);
        assert_true(text.size > 0);
        util_text_release(&text);
    }
}

int main(int argc, char **argv)
{
    struct campaign campaign = {.runs = argc > 1 ? strtoull(argv[1], NULL, 10) : 1500,
                                .seed = argc > 2 ? strtoull(argv[2], NULL, 10) : 1,
                                .is_verbose = argc > 1};
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(remedies_remove_their_cause, &campaign),
        cmocka_unit_test(every_root_cause_has_a_title_and_a_remedy)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
