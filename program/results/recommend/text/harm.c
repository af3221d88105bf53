// SPDX-License-Identifier: GPL-3.0-or-later
//
// What stands between a sweep's best values and the options to paste: known issues, and the tests
// for harm.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/check.h"
#include "flink/hazards/print.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/text/parts.h"
#include "util/allocate.h"
#include "util/shell.h"
#include "util/shown.h"

#define RARE_SHARE 0.05 // of the runs of one failure type

// --- known issues --------------------------------------------------------------------------------

void tradeoff_describe_issues(const struct tradeoff_changes *changes, const struct survey *survey,
                              struct results_text *text)
{
    bool has_command = false;
    for (uint32_t i = 0; i < changes->n_issues; i++) {
        const struct tradeoff_issue *issue = &changes->issues[i];
        // The comment on its fix names it.
        if (hazard_report_find(&changes->plan, issue->finding.hazard) != NULL ||
            (survey->adds_current && !issue->is_open)) {
            continue;
        }
        results_text_format(text, "%s hits %" PRIu32 " of %" PRIu32 " runs with the %s values: %s.",
                            issue->finding.hazard->name, issue->runs, issue->point->n_runs,
                            issue->point->is_current ? "current" : "best swept",
                            issue->finding.hazard->title);
        if (issue->is_fixed) {
            results_text_add(text, " The options below fix it.");
        } else if (issue->is_open) {
            results_text_add(text, " Its fix was not simulated: ");
            hazard_print_options(&issue->finding.fix, text);
            results_text_char(text, '.');
        }
        if (!issue->is_fixed && !has_command) {
            has_command = true;
            results_text_add(text, " To test the fixes, run: ");
            original_command(survey, "advise", text);
        }
        table_end_note(text);
    }
}

// --- tests ---------------------------------------------------------------------------------------

static const struct survey_axis *find_axis(const struct survey *survey, const char *path)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (strcmp(survey->axes[a].path, path) == 0) {
            return &survey->axes[a];
        }
    }
    return NULL;
}

static void describe_values(const struct survey *survey, const struct survey_test *test,
                            struct results_text *text)
{
    for (uint32_t i = 0; i < test->n_values; i++) {
        const struct survey_axis *axis = find_axis(survey, test->values[i].path);
        results_shown(text, axis != NULL ? survey_axis_title(axis) : test->values[i].path);
        results_text_char(text, ' ');
        results_shown(text, test->values[i].text);
        table_separate(test->n_values - i - 1, text);
    }
}

// A harm often starts from zero, which has no percentage.
static void describe_rise(const struct survey_effect *effect, struct results_text *text)
{
    static const struct {
        enum survey_metric metric;
        enum results_cost cost;
        const char *name;
    } costs[] = {{SURVEY_MAKESPAN, RESULTS_COST_FAULTLESS, "duration"},
                 {SURVEY_DELAY, RESULTS_COST_EFFECTIVE_DELAY, "delay"},
                 {SURVEY_LOST_WORK, RESULTS_COST_LOST_WORK, "lost work"}};
    const char *separator = "";
    if (effect->added_wrong_share > 0) {
        results_text_format(text, "wrong output in another %.1f%% of the runs",
                            100 * effect->added_wrong_share);
        return;
    }
    if (effect->outcomes.state == CLAIM_WORSE) {
        results_text_format(
            text, "runs end worse (%" PRIu32 " of %" PRIu32 " badly, instead of %" PRIu32 ")",
            effect->bad_after, effect->runs, effect->bad_before);
        return;
    }
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        const enum survey_metric metric = costs[i].metric;
        char before[RESULTS_PAGE_WIDTH_MIN];
        char after[RESULTS_PAGE_WIDTH_MIN];
        if (effect->claims[metric].state == CLAIM_WORSE) {
            results_text_format(
                text, "%s%s %s instead of %s", separator, costs[i].name,
                results_cost_format(after, costs[i].cost, llround(effect->after[metric])),
                results_cost_format(before, costs[i].cost, llround(effect->before[metric])));
            separator = " and ";
        }
    }
}

static void describe_occasion(const struct survey_test *test, enum scenario_failure_type type,
                              struct results_text *text)
{
    results_text_add(text, scenario_failure_occasion(type).text);
    if (type == SCENARIO_FAILURE_PAUSED) {
        results_text_format(text, " of %s", hazard_duration(test->pause_ns).text);
    }
}

static double added_delay_ns(const struct survey_effect *effect)
{
    return effect->outcomes.state == CLAIM_WORSE
               ? (double)INFINITY
               : effect->after[SURVEY_DELAY] - effect->before[SURVEY_DELAY];
}

void tradeoff_describe_harm(const struct survey_test *test, const char *lead,
                            struct results_text *text)
{
    enum scenario_failure_type worst = SCENARIO_FAILURE_COUNT;
    uint32_t n_others = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (test->effects[type].is_harm) {
            n_others += worst != SCENARIO_FAILURE_COUNT;
            const bool is_worse =
                worst == SCENARIO_FAILURE_COUNT ||
                added_delay_ns(&test->effects[type]) > added_delay_ns(&test->effects[worst]);
            worst = is_worse ? type : worst;
        }
    }
    if (worst == SCENARIO_FAILURE_COUNT) {
        return;
    }
    results_text_add(text, lead);
    describe_rise(&test->effects[worst], text);
    results_text_char(text, ' ');
    describe_occasion(test, worst, text);
    results_text_add(text, n_others > 0 ? ", and also worse results after " : "");
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (test->effects[type].is_harm && type != worst) {
            results_text_add(text, scenario_failure_info(type)->phrase);
            table_separate(--n_others, text);
        }
    }
}

void tradeoff_describe_rejection(const struct survey *survey, const struct survey_test *test,
                                 struct results_text *text)
{
    const struct claims claims = claims_of_test(test);
    const unsigned gains = claims_with_state(&claims, CLAIM_BETTER) & ~CLAIM_IO;
    table_begin_sentence(text);
    results_text_add(text, "Not recommended: ");
    describe_values(survey, test, text);
    // Such a value was rejected without runs.
    if (test->effects[test->swept].runs == 0) {
        results_text_add(text, ", because `recoup advise` decides against it.");
        return;
    }
    results_text_add(text, ". That gives ");
    claims_describe_gains(&claims, gains, text);
    tradeoff_describe_harm(test, gains != 0 ? ", but " : "", text);
    if (!survey_test_ran_under(test, &survey->points[0])) {
        results_text_add(text, ", in a test with ");
        results_shown(text, test->condition_label);
    }
    results_text_char(text, '.');
}

void tradeoff_describe_remaining(const struct tradeoff *tradeoff,
                                 const struct survey_effect *effects, bool is_rare,
                                 struct results_text *text)
{
    const char *lead = is_rare ? "A few runs still end badly: " : "Runs still end badly: ";
    const size_t start = text->size;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const bool is_frequent = effects[type].bad_after > RARE_SHARE * effects[type].runs;
        if (effects[type].bad_after > 0 && type != tradeoff->setup.failure &&
            is_frequent != is_rare) {
            results_text_format(text, "%s%" PRIu32 " of %" PRIu32 " %s",
                                text->size == start ? lead : ", ", effects[type].bad_after,
                                effects[type].runs, scenario_failure_occasion(type).text);
        }
    }
    results_text_add(text, text->size > start ? ". `recoup advise` has the causes." : "");
}

void tradeoff_describe_tests(const struct survey *survey, struct results_text *text)
{
    bool names_pause = false;
    for (uint32_t i = 0; survey->tests != NULL && i < survey->tests->count; i++) {
        const struct survey_test *test = &survey->tests->list[i];
        if (test->result == SURVEY_TEST_GAVE_UP) {
            results_text_add(text, "No further setting was tested. Sweep fewer values.");
        } else if (test->result != SURVEY_TEST_PASSED && test->n_values > 0) {
            tradeoff_describe_rejection(survey, test, text);
            if (!names_pause && test->effects[SCENARIO_FAILURE_PAUSED].is_harm &&
                !test->effects[test->swept].is_harm) {
                results_text_add(text,
                                 " If your pauses are shorter, state that with --longest-pause.");
                names_pause = true;
            }
        }
        table_end_note(text);
    }
}

// A sweep tests only its own choice, so any other one needs a sweep of just its values. The
// database of an earlier release takes no further runs.
static void describe_test_command(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    if (survey_has_tests(survey) && survey_predates_one_test(survey) && !survey->is_selection &&
        t->verdict != TRADEOFF_CHOSEN) {
        results_shown(text, survey->tests->command);
        return;
    }
    if (survey_has_tests(survey) && survey->tests->count == 0 && !survey->is_selection &&
        t->verdict != TRADEOFF_CHOSEN) {
        results_shown(text, survey->tests->command);
        results_text_add(text, " --db ");
        results_shell_file(text, survey->database.path);
        return;
    }
    original_command(survey, "sweep", text);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        struct results_text vary = {0};
        if (tradeoff_changes_axis(t, a)) {
            results_text_format(&vary, "%s=%s", survey->axes[a].path,
                                survey->points[t->balanced].settings[a].text);
            results_text_add(text, " --vary ");
            results_shell_word(text, results_text_string(&vary));
        }
        results_text_release(&vary);
    }
    if (t->setup.failure != SCENARIO_FAILURE_COUNT && t->setup.failure != SCENARIO_FAILURE_KILLED &&
        t->setup.failure != SCENARIO_FAILURE_NONE) {
        results_text_format(text, " --failure %s", scenario_failure_info(t->setup.failure)->word);
    }
}

// A file with fixes of its own, or with several jobs or configurations, cannot take advised ones.
static void describe_sweep_with_fixes(const struct survey *survey, struct results_text *text)
{
    bool takes_fixes = !survey->has_fixes;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        takes_fixes &= strcmp(survey->axes[a].path, "scenario") != 0 &&
                       strcmp(survey->axes[a].path, SCENARIO_SWEEP_CONFIG_AXIS) != 0;
    }
    results_text_add(text, "The rows lack these fixes. To sweep with them, run: ");
    if (takes_fixes) {
        results_shown(text, survey->tests->command);
        // The rows with the fixes cannot join those without them.
        char *other = util_format("%s-fixes.db", survey->name);
        results_text_add(text, " --fixes advised --db ");
        results_shell_file(text, other);
        free(other);
    } else {
        original_command(survey, "sweep", text);
    }
}

void study_describe_missing_test(const struct study *study, const struct tradeoff_changes *changes,
                                 struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct sweep_recommendation *r = &t->recommendation;
    if (changes->has_advised) {
        describe_sweep_with_fixes(t->survey, text);
    }
    if (r->changed_axes == 0 || !study_has_options(study) ||
        (r->test != NULL && study_find_untested(study) == SURVEY_NONE)) {
        return;
    }
    if (r->gap != NULL) {
        results_text_format(text, "An earlier release tested these values, and could miss %s. ",
                            r->gap);
    } else {
        results_text_format(text, "These values were not tested for harm under %s. ",
                            r->test != NULL ? "every condition" : "other failures");
    }
    if (tradeoff_option_axes(t, r->changed_axes) == 0) {
        results_text_add(text,
                         "A sweep tests only options, so use `recoup bless` and `recoup check`.");
        return;
    }
    results_text_add(text, "To test them, run: ");
    describe_test_command(t, text);
}

void study_print_missing_test(const struct study *study, const struct tradeoff_changes *changes,
                              struct results_page *page)
{
    struct results_text text = {0};
    study_describe_missing_test(study, changes, &text);
    table_end_note(&text);
    table_print_lines("", results_text_string(&text), page);
    results_text_release(&text);
}
