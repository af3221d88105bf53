// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep has one type of failure, so its choice is compared with the current values under all
// types that it can harm.
//
//   1. A choice without harm passes. If the sweep lacks the current values, it also needs a gain.
//   2. Otherwise each changed value is undone in turn, to find the ones that cause the harm.
//   3. Such a value stays only if it prevents bad outcomes or fixes a known issue, and adds no bad
//      outcomes. The harm is then its cost.
//   4. Any other one is ruled out, and the sweep chooses again.
#include "advisor/advise/guard.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/experiments/change.h"
#include "flink/hazards/keys.h"
#include "importers/import.h"
#include "results/recommend/study.h"
#include "results/run/rules.h"

// A sampled sweep has hundreds of values, and each attempt takes hundreds of runs.
#define ATTEMPTS_MAX 8u
#define AXIS(index) (UINT64_C(1) << (index))

struct guard {
    struct advice *advice;
    struct survey *survey;
    const struct tradeoff *tradeoff;
    uint64_t withheld; // axes that keep a current value which the sweep lacks
    int code;
};

// --- plans ---------------------------------------------------------------------------------------

// The advice's plan with the chosen values of a set of axes. To be released.
static struct hazard_report build_plan(struct guard *g, uint64_t axes)
{
    struct hazard_report plan = {0};
    for (uint32_t i = 0; i < g->advice->plan.n_findings; i++) {
        hazard_report_add(&plan, &g->advice->plan.findings[i]);
    }
    int code = tradeoff_add_options(g->tradeoff, axes, &g->advice->job.context, &plan);
    g->code = g->code == SQLITE_OK ? code : g->code;
    return plan;
}

static bool are_same_plans(const struct advise_job *job, const struct hazard_report *a,
                           const struct hazard_report *b)
{
    struct results_text keys[2] = {{0}};
    advise_variant_key(job, &(struct advise_variant){.plan = a}, &keys[0]);
    advise_variant_key(job, &(struct advise_variant){.plan = b}, &keys[1]);
    const bool are_same = strcmp(results_text_string(&keys[0]), results_text_string(&keys[1])) == 0;
    results_text_release(&keys[0]);
    results_text_release(&keys[1]);
    return are_same;
}

// The axes whose chosen value changes an option that is pasted.
static uint64_t find_changed_axes(struct guard *g)
{
    uint64_t axes = 0;
    for (uint32_t a = 0; a < g->tradeoff->survey->n_axes; a++) {
        if ((g->withheld & AXIS(a)) == 0 && tradeoff_changes_axis(g->tradeoff, a)) {
            struct hazard_report plan = build_plan(g, AXIS(a));
            axes |= are_same_plans(&g->advice->job, &g->advice->plan, &plan) ? 0 : AXIS(a);
            hazard_report_release(&plan);
        }
    }
    return axes;
}

static bool fixes_known_issue(const struct advise_job *job, const struct advise_change *change)
{
    struct hazard_context context = job->context;
    struct hazard_report before;
    struct hazard_report after;
    bool fixes = false;
    context.applied = change->before;
    hazard_lint(&context, &before);
    context.applied = change->after;
    hazard_lint(&context, &after);
    for (uint32_t i = 0; i < before.n_findings; i++) {
        fixes |= results_rule_is_new(&before.findings[i], &after);
    }
    hazard_report_release(&before);
    hazard_report_release(&after);
    return fixes;
}

// --- comparisons ---------------------------------------------------------------------------------

// Logging sooner keeps more work under every type of failure, so only its outcomes need a test.
static bool only_logs_sooner(const struct tradeoff *t, uint64_t axes)
{
    const struct survey *survey = t->survey;
    bool is_sooner = survey->fixed != SURVEY_NONE;
    for (uint32_t a = 0; is_sooner && a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        const struct survey_setting *chosen = &survey->points[t->balanced].settings[a];
        is_sooner = (axes & AXIS(a)) == 0 ||
                    (axis->is_log_setting && chosen->n_with == 0 &&
                     (strcmp(axis->key, KEY_BUFFER_SIZE) == 0 ||
                      chosen->number < survey->points[survey->fixed].settings[a].number));
    }
    return is_sooner;
}

static enum scenario_failure_type find_swept_type(const struct guard *g)
{
    const enum scenario_failure_type type = g->tradeoff->setup.failure;
    if (type != SCENARIO_FAILURE_COUNT && scenario_failure_info(type)->action != NULL) {
        return type;
    }
    return g->advice->job.scenario.config.n_faults > 0 ? SCENARIO_FAILURE_SCENARIO
                                                       : SCENARIO_FAILURE_KILLED;
}

static struct survey_test begin_test(const struct guard *g, uint64_t axes)
{
    const struct survey *survey = g->tradeoff->survey;
    struct survey_test test = {.swept = find_swept_type(g),
                               .condition_label = survey->points[0].condition_label,
                               .pause_ns =
                                   scenario_failure_pause_ns(&g->advice->job.input.failure)};
    for (uint32_t a = 0; a < survey->n_axes && test.n_values < SCENARIO_SWEEP_AXES_MAX; a++) {
        if ((axes & AXIS(a)) != 0) {
            test.values[test.n_values++] = (struct survey_with){
                survey->axes[a].path, survey->points[g->tradeoff->balanced].settings[a].text};
        }
    }
    return test;
}

// Compares the choice with the same options, but without the values of the axes `undone`. Returns
// whether those values prevent bad outcomes or fix a known issue.
static bool compare(struct guard *g, uint64_t axes, uint64_t undone, struct advise_change change,
                    struct survey_test *test)
{
    struct hazard_report before = build_plan(g, axes & ~undone);
    struct hazard_report after = build_plan(g, axes);
    change.before = &before;
    change.after = &after;
    change.needs_all_costs = fixes_known_issue(&g->advice->job, &change);
    change.has_timeout = tradeoff_changes_timeout(g->tradeoff);
    *test = begin_test(g, undone);
    test->pause_ns = advise_compare_change(&g->advice->job, &change, test->effects);
    hazard_report_release(&before);
    hazard_report_release(&after);
    return change.needs_all_costs || advise_types_with_outcomes(test->effects, CLAIM_BETTER) != 0;
}

static bool is_harmful(const struct survey_test *test, bool is_justified)
{
    return advise_harmed_types(test->effects) != 0 &&
           (!is_justified || advise_types_with_outcomes(test->effects, CLAIM_WORSE) != 0 ||
            test->effects[SCENARIO_FAILURE_NONE].is_harm);
}

static bool has_gain(const struct survey_test *test)
{
    const struct claim *claims = test->effects[test->swept].claims;
    return claims[SURVEY_LOST_WORK].state == CLAIM_BETTER ||
           claims[SURVEY_DELAY].state == CLAIM_BETTER;
}

// --- verdicts ------------------------------------------------------------------------------------

static void record(struct guard *g, struct survey_test *test, enum survey_test_result result)
{
    test->result = result;
    if (g->code == SQLITE_OK && g->advice->job.status == ADVISE_OK) {
        g->code = survey_add_test(g->survey, test);
    }
}

// Whether some point that no test has ruled out lacks a value of this test.
static bool has_other_point(const struct survey *survey, const struct survey_test *test)
{
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && !survey_test_covers(test, survey, point) &&
            tradeoff_rejecting_rule(survey, point) == NULL &&
            survey_find_test(survey, point, SURVEY_TEST_HARMFUL) == NULL) {
            return true;
        }
    }
    return false;
}

// A sweep without the current values cannot fall back on them, so the axes are left out instead. So
// are they if their best values lose under the swept failure, because the others lose more.
static void reject(struct guard *g, uint64_t axes, struct survey_test *test)
{
    const struct survey *survey = g->tradeoff->survey;
    const bool withholds = survey->fixed == SURVEY_NONE &&
                           (test->effects[test->swept].is_harm || !has_other_point(survey, test));
    g->withheld |= withholds ? axes : 0;
    record(g, test, withholds ? SURVEY_TEST_WITHHELD : SURVEY_TEST_HARMFUL);
}

// Rejects the first value that does harm without a justification. Returns whether there is one.
static bool reject_harmful_value(struct guard *g, uint64_t axes, const struct survey_test *whole)
{
    const unsigned types = advise_harmed_types(whole->effects) | ADVISE_ONLY(whole->swept) |
                           advise_types_with_outcomes(whole->effects, CLAIM_BETTER);
    for (uint32_t a = 0; a < g->tradeoff->survey->n_axes; a++) {
        if ((axes & AXIS(a)) == 0 || axes == AXIS(a)) {
            continue;
        }
        struct survey_test test;
        const struct advise_change change = {.types = types, .cost_types = types};
        const bool is_justified = compare(g, axes, AXIS(a), change, &test);
        if (is_harmful(&test, is_justified)) {
            reject(g, AXIS(a), &test);
            return true;
        }
    }
    return false;
}

// Returns whether the present choice is final.
static bool test_choice(struct guard *g, uint64_t axes)
{
    const bool is_sooner = only_logs_sooner(g->tradeoff, axes);
    struct advise_change change = {.types = advise_usual_types(&g->advice->job)};
    struct survey_test test;
    if (!is_sooner) {
        change.types |=
            ADVISE_ONLY(SCENARIO_FAILURE_WORKER_NODE_LOST) | ADVISE_ONLY(find_swept_type(g));
        change.cost_types = change.types;
    }
    const bool is_justified = compare(g, axes, axes, change, &test);
    if (advise_harmed_types(test.effects) != 0 && reject_harmful_value(g, axes, &test)) {
        return false;
    }
    if (is_harmful(&test, is_justified)) {
        reject(g, axes, &test);
        return false;
    }
    const bool passes =
        g->tradeoff->survey->fixed != SURVEY_NONE || is_justified || has_gain(&test);
    record(g, &test, passes ? SURVEY_TEST_PASSED : SURVEY_TEST_NO_GAIN);
    return true;
}

// Of a choice that changes no option: whether it would still be printed as a change.
static bool pastes_only_current_values(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    bool has_option = false;
    for (uint32_t a = 0; survey->fixed == SURVEY_NONE && a < survey->n_axes; a++) {
        if (tradeoff_changes_axis(t, a) && tradeoff_option_of(survey->axes[a].path, "") == NULL) {
            return false;
        }
        has_option |= tradeoff_changes_axis(t, a);
    }
    return has_option;
}

// Returns whether the choice is final.
static bool attempt(struct guard *g, uint32_t number)
{
    const uint64_t axes = find_changed_axes(g);
    struct survey_test none = begin_test(g, 0);
    if (axes != 0 && number < ATTEMPTS_MAX) {
        return test_choice(g, axes);
    }
    if (axes != 0 || g->withheld != 0 || pastes_only_current_values(g->tradeoff)) {
        record(g, &none, axes != 0 ? SURVEY_TEST_GAVE_UP : SURVEY_TEST_NO_GAIN);
    }
    return true;
}

int advice_guard_choice(struct advice *advice, struct survey *survey, struct study *study)
{
    struct advise_job *job = &advice->job;
    struct guard g = {.advice = advice, .survey = survey};
    const bool was_choosing = job->is_choosing;
    job->is_choosing = true;
    bool is_final = false;
    for (uint32_t n = 0; !is_final && g.code == SQLITE_OK && study_has_options(study); n++) {
        const uint32_t n_tests = survey->tests->count;
        g.tradeoff = &study->tradeoffs[study->shown];
        is_final = attempt(&g, n) || job->status != ADVISE_OK;
        // Options whose test was cut short must not be printed.
        const bool is_cut_short =
            job->status == ADVISE_INTERRUPTED || job->status == ADVISE_ABORTED;
        survey_set_interrupted(survey, survey->is_interrupted || is_cut_short);
        if (g.code == SQLITE_OK && (is_cut_short || survey->tests->count > n_tests)) {
            g.code = study_decide_again(study);
        }
    }
    job->is_choosing = was_choosing;
    return g.code;
}

// --- sweep files ---------------------------------------------------------------------------------

// With an axis of scenario files, the options are for that of the shown condition.
static const char *find_scenario(const struct scenario_sweep *sweep, const struct survey_point *own)
{
    for (uint32_t i = 0; sweep->scenario[0] == '\0' && i < sweep->n_points; i++) {
        if (strcmp(sweep->points[i].label, own->stored_label) == 0) {
            return sweep->points[i].scenario;
        }
    }
    return sweep->scenario;
}

int advice_guard_sweep_file(const struct scenario_sweep *sweep, struct advise_input input,
                            struct survey *survey, struct study *study, enum advise_status *status)
{
    *status = ADVISE_OK;
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    if (tradeoff_changed_axes(shown) == 0 || !study_has_options(study)) {
        return SQLITE_OK;
    }
    const struct survey_point *point = &shown->survey->points[shown->balanced];
    struct hazard_overrides sets = {0};
    struct results_text imported = {0};
    struct results_text errors = {0};
    // A scenario without a profile would otherwise be simulated as Flink.
    hazard_overrides_add(&sets, "profile=%s", point->profile);
    for (uint32_t i = 0; i < sweep->n_own_sets + sweep->n_fixes; i++) {
        const bool is_fix = i >= sweep->n_own_sets;
        hazard_overrides_add(&sets, "%s",
                             is_fix ? sweep->fixes[i - sweep->n_own_sets] : sweep->sets[i]);
    }
    input.path = find_scenario(sweep, point);
    results_import_scenario(input.path, &imported, &errors);
    const struct scenario_overrides overrides = {.sets = sets.sets,
                                                 .n_sets = sets.n_sets,
                                                 .text = imported.size > 0 ? &imported : NULL,
                                                 .held = input.overrides->held};
    input.overrides = &overrides;
    input.config = NULL;
    input.failure = (struct scenario_failure){.pause_ns = sweep->pause_ns};
    input.chooses_failure = false;
    input.keeps_profile = true;
    struct advice advice = {0};
    int code = advise_job_open(&advice.job, &input) == ADVISE_OK
                   ? advice_guard_choice(&advice, survey, study)
                   : SQLITE_OK;
    // The sweep's own points are valid, so that is no error. The screen says that no test ran.
    *status = advice.job.status == ADVISE_INVALID ? ADVISE_OK : advice.job.status;
    advice_release(&advice);
    hazard_overrides_release(&sets);
    results_text_release(&imported);
    results_text_release(&errors);
    return code;
}
