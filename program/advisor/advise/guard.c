// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep has one type of failure, so its choice is compared with the current values under all
// types, and in each condition for which it is printed.
//
//   1. If the sweep lacks the current values, each value must first show a gain over the current
//      one. The others are left out.
//   2. A choice without harm passes. Otherwise each changed value is undone in turn, to find the
//      ones that cause the harm.
//   3. Such a value stays only if it adds no bad outcomes, and prevents some, fixes a known issue,
//      or makes job recovery help without adding delay. The harm is then its cost.
//   4. Any other one is ruled out, and the sweep chooses again.
#include "advisor/advise/guard.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/experiments/change.h"
#include "advisor/advise/recovery.h"
#include "flink/hazards/keys.h"
#include "results/recommend/changes.h"
#include "results/recommend/choice/decision.h"
#include "results/recommend/choice/study.h"
#include "results/run/rules.h"

// A sampled sweep has hundreds of values, and each attempt takes hundreds of runs.
#define ATTEMPTS_MAX 8u

struct guard {
    struct advice *advice;
    struct survey *survey;
    const struct tradeoff *tradeoff;
    int code;
};

// --- plans ---------------------------------------------------------------------------------------

// The advice's plan with the chosen values of a set of axes, and without the fix of `omitted`,
// which may be NULL. To be released.
static struct hazard_report build_plan(struct guard *g, uint64_t axes, const struct hazard *omitted)
{
    struct hazard_report plan = {0};
    for (uint32_t i = 0; i < g->advice->plan.n_findings; i++) {
        if (g->advice->plan.findings[i].hazard != omitted) {
            hazard_report_add(&plan, &g->advice->plan.findings[i]);
        }
    }
    int code = tradeoff_add_options(g->tradeoff, axes, &g->advice->job.context, &plan);
    g->code = g->code == SQLITE_OK ? code : g->code;
    return plan;
}

// A tuned snapshot pause is compared with the user's own, and not with the one that has only shown
// that job recovery can help. If job recovery does not help with it, it must stand against that.
static bool replaces_searched_pause(struct guard *g, const struct hazard_report *after)
{
    const struct hazard *search = hazard_find("SNAPSHOT-PAUSE");
    return hazard_report_find(&g->advice->plan, search) != NULL &&
           hazard_report_find(after, search) == NULL && !advice_recovery_loses(g->advice, after);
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
        if ((axes & SURVEY_AXIS(a)) != 0) {
            test.values[test.n_values++] = (struct survey_with){
                survey->axes[a].path, survey->points[g->tradeoff->balanced].settings[a].text};
        }
    }
    return test;
}

static bool adds_delay(const struct survey_test *test)
{
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (test->effects[type].claims[SURVEY_DELAY].state == CLAIM_WORSE) {
            return true;
        }
    }
    return false;
}

// Compares the choice with the same options, but without the values of the axes `undone`. Returns
// whether those values justify a harm, as step 3 describes.
static bool compare(struct guard *g, uint64_t axes, uint64_t undone, struct advise_change change,
                    struct survey_test *test)
{
    struct hazard_report after = build_plan(g, axes, NULL);
    const struct hazard *omitted =
        replaces_searched_pause(g, &after) ? hazard_find("SNAPSHOT-PAUSE") : NULL;
    struct hazard_report before = build_plan(g, axes & ~undone, omitted);
    // A backlog can turn a graceful shutdown into a crash, which loses less. That is no reason to
    // keep values with which job recovery does not help, whether or not the sweep has the fixes.
    const bool rescues_recovery =
        advice_recovery_loses(g->advice, &before) && !advice_recovery_loses(g->advice, &after);
    change.before = &before;
    change.after = &after;
    const bool fixes_issue = fixes_known_issue(&g->advice->job, &change);
    change.needs_all_costs = fixes_issue || rescues_recovery;
    for (uint32_t a = 0; a < g->tradeoff->survey->n_axes; a++) {
        const struct survey *survey = g->tradeoff->survey;
        // The paths of `with` can be timeouts too.
        change.has_timeout |=
            (undone & SURVEY_AXIS(a)) != 0 &&
            (survey->axes[a].is_timeout || survey->points[0].settings[a].n_with > 0);
    }
    *test = begin_test(g, undone);
    change.gain_types = g->tradeoff->survey->fixed == SURVEY_NONE ? ADVISE_ONLY(test->swept) : 0;
    test->pause_ns = advise_compare_change(&g->advice->job, &change, test->effects);
    hazard_report_release(&before);
    hazard_report_release(&after);
    return fixes_issue || advise_types_with_outcomes(test->effects, CLAIM_BETTER) != 0 ||
           (rescues_recovery && !adds_delay(test));
}

// Nothing justifies a slower job. The type without a failure can have the scenario's own faults, so
// its other costs count like those of any type.
static bool is_harmful(const struct survey_test *test, bool is_justified)
{
    const struct survey_effect *usual = &test->effects[SCENARIO_FAILURE_NONE];
    const bool slows_job =
        usual->after[SURVEY_MAKESPAN] > (1 + RESULTS_SLOWDOWN_MAX) * usual->before[SURVEY_MAKESPAN];
    return advise_harmed_types(test->effects) != 0 &&
           (!is_justified || advise_types_with_outcomes(test->effects, CLAIM_WORSE) != 0 ||
            slows_job);
}

// As in a table, job recovery that is off does not win by writing nothing.
static bool lowers_cost(const struct survey_test *test)
{
    const struct survey_effect *loss = &test->effects[test->swept];
    const double *after = test->effects[SCENARIO_FAILURE_NONE].after;
    const double *before = test->effects[SCENARIO_FAILURE_NONE].before;
    before = before[SURVEY_BYTES] > 0 ? before : after;
    return decision_cost(loss->after[SURVEY_LOST_WORK], after[SURVEY_BYTES], after[SURVEY_REQUESTS],
                         1) < decision_cost(loss->before[SURVEY_LOST_WORK], before[SURVEY_BYTES],
                                            before[SURVEY_REQUESTS], 0);
}

static bool has_gain(struct guard *g, uint64_t axes, uint32_t axis)
{
    const unsigned types = ADVISE_ONLY(find_swept_type(g)) | ADVISE_ONLY(SCENARIO_FAILURE_NONE);
    const struct advise_change change = {.types = types};
    struct survey_test test;
    const bool is_justified = compare(g, axes, SURVEY_AXIS(axis), change, &test);
    const struct claim *claims = test.effects[test.swept].claims;
    return is_justified || (claims[SURVEY_LOST_WORK].state == CLAIM_BETTER && lowers_cost(&test)) ||
           (claims[SURVEY_DELAY].state == CLAIM_BETTER &&
            g->tradeoff->survey->axes[axis].is_timeout);
}

// One value can owe its gain to another, so the search starts over when it has dropped one.
static uint64_t keep_gains(struct guard *g, uint64_t axes)
{
    uint64_t open = axes;
    while (open != 0) {
        const uint32_t axis = (uint32_t)__builtin_ctzll(open);
        open &= ~SURVEY_AXIS(axis);
        if (!has_gain(g, axes, axis)) {
            axes &= ~SURVEY_AXIS(axis);
            open = axes;
        }
    }
    return axes;
}

// --- verdicts ------------------------------------------------------------------------------------

static void record(struct guard *g, struct survey_test *test, enum survey_test_result result)
{
    test->result = result;
    if (g->code == SQLITE_OK && g->advice->job.status == ADVISE_OK) {
        g->code = survey_add_test(g->survey, test);
    }
}

// Rejects the first value that does harm without a justification. Returns whether there is one.
static bool reject_harmful_value(struct guard *g, uint64_t axes, const struct survey_test *whole)
{
    const unsigned types = advise_harmed_types(whole->effects) | ADVISE_ONLY(whole->swept) |
                           advise_types_with_outcomes(whole->effects, CLAIM_BETTER);
    for (uint32_t a = 0; a < g->tradeoff->survey->n_axes; a++) {
        if ((axes & SURVEY_AXIS(a)) == 0 || axes == SURVEY_AXIS(a)) {
            continue;
        }
        struct survey_test test;
        const struct advise_change change = {.types = types, .tests_output = true};
        const bool is_justified = compare(g, axes, SURVEY_AXIS(a), change, &test);
        if (is_harmful(&test, is_justified)) {
            record(g, &test, SURVEY_TEST_HARMFUL);
            return true;
        }
    }
    return false;
}

static void test_choice(struct guard *g, uint64_t axes)
{
    const struct advise_change change = {.types = advise_tested_types(&g->advice->job) |
                                                  ADVISE_ONLY(find_swept_type(g)),
                                         .tests_output = true};
    struct survey_test test;
    const bool is_justified = compare(g, axes, axes, change, &test);
    if (advise_harmed_types(test.effects) == 0 || !reject_harmful_value(g, axes, &test)) {
        record(g, &test,
               is_harmful(&test, is_justified) ? SURVEY_TEST_HARMFUL : SURVEY_TEST_PASSED);
    }
}

uint32_t advice_find_unguarded(const struct study *study)
{
    const uint32_t condition = study_find_untested(study);
    if (condition == SURVEY_NONE) {
        return SURVEY_NONE;
    }
    const struct tradeoff *t = &study->tradeoffs[condition];
    return tradeoff_option_axes(t, t->recommendation.changed_axes) != 0 ? condition : SURVEY_NONE;
}

// The advice has decided against job recovery, with tests that this one lacks. Returns whether the
// choice would enable it.
static bool reject_recovery(struct guard *g, uint64_t axes)
{
    const struct survey *survey = g->tradeoff->survey;
    for (uint32_t a = 0; g->advice->has_recovery_axis && a < survey->n_axes; a++) {
        const char *key = survey->axes[a].key;
        if ((axes & SURVEY_AXIS(a)) != 0 && key != NULL && strcmp(key, KEY_RECOVERY) == 0) {
            struct survey_test test = begin_test(g, SURVEY_AXIS(a));
            record(g, &test, SURVEY_TEST_HARMFUL);
            return true;
        }
    }
    return false;
}

// A passed test without values records that none is a gain.
static void attempt(struct guard *g, bool gives_up)
{
    const struct tradeoff *t = g->tradeoff;
    struct survey_test none = begin_test(g, 0);
    uint64_t axes = gives_up ? 0 : tradeoff_option_axes(t, t->recommendation.changed_axes);
    if (reject_recovery(g, axes)) {
        return;
    }
    axes = t->survey->fixed == SURVEY_NONE ? keep_gains(g, axes) : axes;
    if (axes != 0) {
        test_choice(g, axes);
    } else {
        record(g, &none, gives_up ? SURVEY_TEST_GAVE_UP : SURVEY_TEST_PASSED);
    }
}

int advice_guard_choice(struct advice *advice, struct survey *survey, struct study *study)
{
    struct advise_job *job = &advice->job;
    struct guard g = {.advice = advice, .survey = survey};
    const uint32_t condition = advice_find_unguarded(study);
    const bool was_choosing = job->is_choosing;
    job->is_choosing = true;
    for (uint32_t n = 0; n <= ATTEMPTS_MAX && g.code == SQLITE_OK && job->status == ADVISE_OK &&
                         condition != SURVEY_NONE && advice_find_unguarded(study) == condition;
         n++) {
        g.tradeoff = &study->tradeoffs[condition];
        attempt(&g, n == ATTEMPTS_MAX);
        g.code = g.code == SQLITE_OK ? study_decide_again(study) : g.code;
    }
    job->is_choosing = was_choosing;
    return g.code;
}
