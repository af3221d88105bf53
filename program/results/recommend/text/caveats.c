// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notes of a sweep's answer. Each takes one line of the text.
#include <inttypes.h>
#include <sqlite3.h>

#include "flink/hazards/print.h"
#include "results/recommend/choice/earlier_rules.h"
#include "results/recommend/expectations.h"
#include "results/recommend/text/losses.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/parts.h"
#include "results/run/assumptions.h"
#include "results/run/cut_off.h"
#include "scenarios/loader/flink_keys.h"
#include "util/allocate.h"
#include "util/shown.h"

#define MORE_RUNS_MIN 40u

// Appends the values in which a point differs from another, as in "min-pause 30 s".
static void describe_differences(const struct survey *survey, uint32_t from, uint32_t point,
                                 struct results_text *text)
{
    uint64_t axes = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        axes |= (uint64_t)(survey->points[point].values[a] != survey->points[from].values[a]) << a;
    }
    table_describe_values(survey, point, axes, " ", text);
}

// --- why the values stay -------------------------------------------------------------------------

// Percentages of a small log make a cheap gain look expensive.
static void describe_trade(const struct tradeoff *t, struct results_text *text)
{
    const struct survey_estimate *kept = t->forgone.baseline->all;
    const struct survey_estimate *rival = t->forgone.candidate->all;
    const double saved_ns = kept[SURVEY_LOST_WORK].mean - rival[SURVEY_LOST_WORK].mean;
    const double added_bytes = rival[SURVEY_BYTES].mean - kept[SURVEY_BYTES].mean;
    const double added_requests = rival[SURVEY_REQUESTS].mean - kept[SURVEY_REQUESTS].mean;
    char size[RESULTS_UNITS_SIZE];
    results_text_format(
        text, "the tuning rule finds %s per failure too little for ",
        util_estimate_in(NULL, sweep_find_unit(t->survey, SURVEY_LOST_WORK), saved_ns, (double)NAN)
            .text);
    if (t->forgone.of[CLAIM_BYTES].state == CLAIM_WORSE) {
        results_text_format(text, "%s more in every run",
                            results_size(size, (uint64_t)added_bytes));
    } else if (t->forgone.of[CLAIM_REQUESTS].state == CLAIM_WORSE) {
        results_text_format(text, "%.0f more requests in every run", added_requests);
    } else {
        results_text_add(text, "a change");
    }
}

// Appends "With min-pause 5 s, there is 20% less lost work ..., but" and why that is not advised.
static void describe_forgone(const struct tradeoff *t, struct results_text *text)
{
    const uint32_t point = (uint32_t)(t->forgone.candidate - t->survey->points);
    const enum tradeoff_grade grade = t->rows[point].grade;
    const bool is_trade = (grade == TRADEOFF_EQUALLY_GOOD || grade == TRADEOFF_MORE_IO) &&
                          t->forgone.of[CLAIM_LOST_WORK].state == CLAIM_BETTER;
    results_text_add(text, "With ");
    describe_differences(t->survey, t->balanced, point, text);
    results_text_add(text, ", there is ");
    claims_describe_gains(&t->forgone,
                          claims_select_gains(&t->forgone, point != t->least && !is_trade), text);
    results_text_add(text, ", but ");
    if (is_trade) {
        describe_trade(t, text);
    } else {
        tradeoff_describe_reason(t->survey, point, t->rows[point], text);
    }
    results_text_char(text, '.');
}

static void describe_dilemma(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t safer = tradeoff_find_safer(survey, t->balanced);
    if (safer == SURVEY_NONE) {
        return;
    }
    results_text_add(text, "Runs end better with ");
    describe_differences(survey, t->balanced, safer, text);
    results_text_add(text, ", but that setting is ruled out: ");
    if (t->rows[safer].grade == TRADEOFF_MORE_FAILURES) {
        results_outcomes_explain(&survey->points[safer].outcomes, text);
    } else {
        tradeoff_describe_reason(survey, safer, t->rows[safer], text);
    }
    results_text_char(text, '.');
}

// A test for harm has a note of its own.
static void describe_alternative(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t rejected = survey->rejected;
    if (t->recommendation.blocker != NULL && !recommendation_is_blocked(&t->recommendation)) {
        results_text_format(text,
                            "No tuning is recommended: %s spoils these runs, and `recoup advise` "
                            "withholds its fix.",
                            t->recommendation.blocker->name);
    } else if (t->forgone.candidate != NULL) {
        describe_forgone(t, text);
    } else if (t->verdict == TRADEOFF_HARMFUL) {
        describe_dilemma(t, text);
    } else if (rejected != SURVEY_NONE && t->rows[rejected].grade == TRADEOFF_OVERRULED) {
        results_text_add(text, "The row with ");
        describe_differences(survey, survey->fixed != SURVEY_NONE ? survey->fixed : t->balanced,
                             rejected, text);
        results_text_add(text, " seemed better, but ");
        tradeoff_describe_reason(survey, rejected, t->rows[rejected], text);
        results_text_char(text, '.');
    } else if (t->verdict == TRADEOFF_REFUTED &&
               survey_find_test(survey, NULL, SURVEY_TEST_HARMFUL) == NULL) {
        results_text_format(
            text, "Another setting seemed better, but %" PRIu32 " new seeds did not confirm it.",
            t->n_new_seeds);
    } else if (t->verdict == TRADEOFF_UNCLEAR && selection_is_earlier(survey)) {
        results_text_add(text, "Another setting seems to lose less work, but the difference is not "
                               "clear. Repeat the sweep with more runs.");
    }
    table_end_note(text);
}

// --- what more runs could change -----------------------------------------------------------------

// The point that a best guess was compared with.
static uint32_t find_rival(const struct tradeoff *t, uint32_t guess)
{
    const struct survey *survey = t->survey;
    for (uint32_t a = 0; t->balanced != survey->fixed && a < survey->n_axes; a++) {
        if (tradeoff_is_in_table(t, a, guess)) {
            return tradeoff_center(t, a);
        }
    }
    return survey->fixed;
}

static void describe_guess(const struct tradeoff *t, uint32_t guess, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t rival = find_rival(t, guess);
    const struct claim lost =
        claims_compare_metric(&survey->points[rival], &survey->points[guess], SURVEY_LOST_WORK);
    table_begin_sentence(text);
    results_text_add(text, "The best guess is ");
    describe_differences(survey, rival, guess, text);
    if (t->verdict == TRADEOFF_UNCLEAR && t->n_new_seeds > 0) {
        results_text_format(text, ", but %" PRIu32 " new seeds showed no gain.", t->n_new_seeds);
    } else if (lost.state == CLAIM_UNCLEAR) {
        results_text_format(text, ", but its gain is not clear (95%% CI of lost work: %s).",
                            results_change_range(lost.change).text);
    } else {
        results_text_add(text, ", but its gain is not clear.");
    }
}

void tradeoff_describe_guesses(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    uint32_t runs = 0;
    for (uint32_t i = 0; survey->fixed != SURVEY_NONE && i < survey->n_points; i++) {
        if (t->rows[i].grade == TRADEOFF_BEST_GUESS && t->recommendation.point != SURVEY_NONE) {
            describe_guess(t, i, text);
            runs = survey->tuning > 0 ? survey->tuning : survey->points[i].n_runs;
        }
    }
    // Four times the runs halve the intervals.
    uint64_t more = 4 * (uint64_t)runs > MORE_RUNS_MIN ? 4 * (uint64_t)runs : MORE_RUNS_MIN;
    if (runs > 0) {
        results_text_format(text, " For a clearer answer, sweep%s with --runs %" PRIu64 ".",
                            survey->tuning > 0 ? " the job" : "", more);
    }
}

static void describe_certainty(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const size_t start = text->size;
    tradeoff_describe_guesses(t, text);
    // A best guess has already asked for more runs.
    const uint32_t runs = survey->points[t->balanced].n_runs;
    if (survey->adds_current && runs < RESULTS_CHOICE_RUNS && text->size == start) {
        results_text_format(text,
                            "These are too few runs to choose reliably; use --runs %u or more.",
                            RESULTS_CHOICE_RUNS);
    } else if (survey->is_sweep && runs == 1 && text->size == start) {
        results_text_add(text, "One run is too few to choose; raise `replications`.");
    }
    table_end_note(text);
    if (t->verdict == TRADEOFF_UNCONFIRMED && t->n_new_seeds > 0) {
        results_text_format(text, "A test with %" PRIu32 " new seeds was inconclusive.\n",
                            t->n_new_seeds);
    }
}

// --- what limits the answer ----------------------------------------------------------------------

void tradeoff_describe_gaps(const struct survey *survey, struct results_text *text)
{
    if (survey->lacks_runs || survey->is_interrupted) {
        table_begin_sentence(text);
        results_text_add(text, "The sweep is incomplete, so this rests on only some of its runs.");
    }
}

void tradeoff_print_resume(const struct survey *survey, struct results_page *page)
{
    if (survey->is_interrupted && survey->resume_command[0] != '\0') {
        results_text_add(page->text, "To resume it, run: ");
        results_shown(page->text, survey->resume_command);
        results_page_line(page);
    }
}

static bool recommends_policy(const struct tradeoff *tradeoff)
{
    for (uint32_t a = 0; a < tradeoff->survey->n_axes; a++) {
        const char *key = tradeoff_option_of(tradeoff->survey->axes[a].path, "");
        if (key != NULL && scenario_key_is_policy(key) && tradeoff_changes_axis(tradeoff, a)) {
            return true;
        }
    }
    return false;
}

static void describe_limits(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const uint32_t own = survey->fixed != SURVEY_NONE ? survey->fixed : t->balanced;
    if (t->recommendation.best != SURVEY_NONE &&
        (results_cut_off_count(&survey->points[own].outcomes) > 0 ||
         results_cut_off_count(&survey->points[t->balanced].outcomes) > 0)) {
        results_text_add(text, "Runs that were cut off count as hung here, so the answer can "
                               "change with a higher limit.\n");
    }
    if (survey->has_fixes && t->recommendation.has_fixes && !survey->points[0].has_own_condition) {
        results_text_add(text, "The fixes were chosen for the scenario as written. For those of "
                               "this condition, run: ");
        original_command(survey, "advise", text);
        table_end_note(text);
    }
    if (recommends_policy(t)) {
        results_text_add(text, "This needs a policy that Flink lacks.\n");
    }
    if (survey->fixed == SURVEY_NONE && t->recommendation.status == RECOMMENDATION_KEEP) {
        results_text_add(text, "The sweep lacks the current values. A separate test found no gain "
                               "over them that is worth its cost.\n");
    }
    if (t->recommendation.changed_axes == 0) {
        return;
    }
    const struct survey_test *test = t->recommendation.test;
    const size_t start = text->size;
    if (test != NULL) {
        tradeoff_describe_harm(test, "The change also has a cost: ", text);
        results_text_add(text, text->size > start ? ".\n" : "");
    }
    if (survey->fixed == SURVEY_NONE) {
        results_text_add(text, test != NULL ? "The sweep lacks the current values, so the table "
                                              "has the runs of a separate test.\n"
                                            : "The sweep does not include the current values, "
                                              "which may be better.\n");
    } else if (t->rows[survey->fixed].rule != NULL) {
        results_text_format(text, "The current values have a known issue (%s).\n",
                            t->rows[survey->fixed].rule->name);
    }
}

static void describe_slowdown(const struct tradeoff *t, struct results_text *text)
{
    const struct claims *claims = t->overall.baseline != NULL ? &t->overall : &t->change;
    if (claims->slowdown_percent > 0 &&
        (claims == &t->overall || t->recommendation.changed_axes != 0)) {
        results_text_format(text, "A run without a failure takes %u%% longer.\n",
                            claims->slowdown_percent);
    }
}

// The table would otherwise suggest that such fixes are useless.
static void describe_idle_fixes(const struct tradeoff *t, const struct hazard_report *plan,
                                struct results_text *text)
{
    for (uint32_t i = 0; !tradeoff_fixes_matter(t->survey) && i < plan->n_findings; i++) {
        const struct hazard *rule = plan->findings[i].hazard;
        if (t->overall.baseline != NULL && plan->findings[i].fix.n_options > 0 &&
            rule->failure != t->setup.failure && rule->failure != SCENARIO_FAILURE_KILLED) {
            results_text_format(text, "The fix of %s helps %s, which `recoup advise` simulates.\n",
                                rule->name, scenario_failure_occasion(rule->failure).text);
            return;
        }
    }
}

// Whether the tables and the comments on the fixes say all about the failed runs.
static bool fixes_explain_failures(const struct tradeoff *t, const struct tradeoff_changes *changes)
{
    const struct survey *survey = t->survey;
    const struct results_outcomes *own =
        &survey->points[survey->current != SURVEY_NONE ? survey->current : t->balanced].outcomes;
    uint64_t explained = 0;
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        if (own->causes.runs[root] > 0 &&
            hazard_report_find(&changes->plan, hazard_of_root(root)) != NULL) {
            explained += own->causes.runs[root];
        }
    }
    return changes->sink.status != SINK_NO_CHOICE ||
           ((explained >= own->bad || survey->has_steps) &&
            own->counts[MODEL_OUTCOME_WRONG_OUTPUT] == 0 &&
            (changes->has_advised || survey->points[t->balanced].outcomes.bad == 0));
}

static void describe_stored(const struct tradeoff *t, const char *kind, struct results_text *text)
{
    struct results_text stored = {0};
    const int code = survey_read_advice(t->survey, kind, &stored);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    results_shown(text, results_text_string(&stored));
    table_end_note(text);
    results_text_release(&stored);
}

// The table has one type of failure. The others have run with exactly the advised options.
static void describe_remaining_failures(const struct tradeoff *t, bool is_rare,
                                        struct results_text *text)
{
    const struct sweep_recommendation *r = &t->recommendation;
    if (recommendation_is_final(r) && r->test != NULL) {
        tradeoff_describe_remaining(t, r->test->effects, is_rare, text);
        table_end_note(text);
    } else if (recommendation_is_final(r)) {
        describe_stored(t, is_rare ? "rare" : "remaining", text);
    }
}

// Wrong output and known issues come first, because no tuning makes up for them.
static void describe_risks(const struct study *study, const struct tradeoff_changes *changes,
                           struct results_text *text)
{
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    if (changes->context.scenario != NULL) {
        hazard_print_output_risks(&changes->context, text);
        table_end_note(text);
    }
    // The table of a sweep without settings has one row for each condition, with its failures.
    if ((study->has_choice || shown->survey->fixed != shown->survey->current) &&
        !fixes_explain_failures(shown, changes)) {
        tradeoff_describe_failures(shown, text);
    }
    table_end_note(text);
    if (changes->sink.status == SINK_NO_CHOICE) {
        describe_remaining_failures(shown, false, text);
    }
    tradeoff_describe_issues(changes, shown->survey, text);
    if (study->survey->has_held_fixes) {
        results_text_add(text, "Fixes that can duplicate rows were withheld (SINK-TWICE).\n");
    }
}

void sweep_describe_caveats(const struct study *study, const struct tradeoff_changes *changes,
                            struct results_text *text)
{
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    const bool is_complete = !study_is_incomplete(study);
    if (is_complete) {
        tradeoff_describe_gaps(study->survey, text);
    } else if (study->survey->resume_command[0] == '\0') {
        results_text_add(text, "Run it again to resume it, or merge its shards.");
    }
    table_end_note(text);
    // A missed expectation can decide the exit code, so it must be among the first notes.
    expectations_describe_miss(study, text);
    study_describe_bounds(study, text);
    table_end_note(text);
    const bool has_own_backlog = losses_describe_backlog(shown, text);
    table_end_note(text);
    // It is about the current values, which another objective may replace.
    if (shown->recommendation.status == RECOMMENDATION_KEEP) {
        describe_stored(shown, "warning", text);
    }
    losses_describe_flat(shown, &changes->context, text);
    table_end_note(text);
    describe_stored(shown, "remedy", text); // of 0.12.0
    describe_risks(study, changes, text);
    if (!has_own_backlog) {
        losses_describe_worst_backlog(study->survey, text);
        table_end_note(text);
    }
    study_describe_unused_options(study->survey, text);
    table_end_note(text);
    study_describe_moment(study, text);
    table_end_note(text);
    if (changes->context.scenario != NULL) {
        hazard_print_notes(&changes->context, text);
        table_end_note(text);
    }
    describe_limits(shown, text);
    describe_slowdown(shown, text);
    table_end_note(text);
    if (is_complete) {
        study_describe_conditions(study, text);
        table_end_note(text);
        describe_alternative(shown, text);
        tradeoff_describe_tests(shown->survey, text);
        describe_certainty(shown, text);
        describe_idle_fixes(shown, &changes->plan, text);
    }
}

void sweep_describe_details(const struct study *study, const struct tradeoff_changes *changes,
                            struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    if (t->verdict == TRADEOFF_CONFIRMED && t->n_new_seeds > 0) {
        results_text_format(text, "A test with %" PRIu32 " new seeds confirmed a gain.\n",
                            t->n_new_seeds);
    }
    describe_remaining_failures(t, true, text);
    if (fixes_explain_failures(t, changes)) {
        tradeoff_describe_failures(t, text);
        table_end_note(text);
    }
    // The stored scenario does not tell an assumed value from a stated one.
    if (changes->context.scenario != NULL && !changes->stored.restored) {
        struct results_text assumed = {0};
        results_print_assumed_splits(changes->context.scenario, &assumed);
        results_describe_assumed_assignment(changes->context.scenario, &assumed);
        results_text_add(text, results_text_string(&assumed));
        results_text_release(&assumed);
        table_end_note(text);
    }
}
