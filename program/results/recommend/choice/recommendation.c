// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/recommendation.h"

#include <sqlite3.h>

#include "results/recommend/choice/earlier_rules.h"
#include "results/recommend/stored/sink_choice.h"
#include "results/recommend/choice/tradeoff.h"

// --- the options ---------------------------------------------------------------------------------

static uint64_t find_differing_axes(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *point = &survey->points[t->balanced];
    uint64_t axes = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const bool is_current = survey->fixed != SURVEY_NONE
                                    ? point->values[a] == survey->points[survey->fixed].values[a]
                                    : point->settings[a].is_current;
        if (!is_current && point->values[a] != SURVEY_NONE &&
            !tradeoff_is_given(&survey->axes[a])) {
            axes |= SURVEY_AXIS(a);
        }
    }
    return axes;
}

// The test that the values of a set of axes have passed under this condition. Without a current
// point, the test itself has selected the values that are a gain, and so it may have fewer.
static const struct survey_test *find_passed_test(const struct tradeoff *t, uint64_t axes,
                                                  bool may_have_fewer)
{
    const struct survey *survey = t->survey;
    const struct survey_point *point = &survey->points[t->balanced];
    for (uint32_t i = 0; survey->tests != NULL && i < survey->tests->count; i++) {
        const struct survey_test *test = &survey->tests->list[i];
        const uint64_t tested = survey_test_axes(test, survey);
        if (test->result == SURVEY_TEST_PASSED && survey_test_ran_under(test, point) &&
            survey_test_covers(test, survey, point) &&
            (may_have_fewer ? (tested & ~axes) == 0 : tested == tradeoff_option_axes(t, axes))) {
            return test;
        }
    }
    return NULL;
}

// An objective's sound values are printed even if a rule rejects another of its values.
static uint64_t keep_sound_axes(const struct tradeoff *t, uint64_t axes)
{
    const struct survey_point *point = &t->survey->points[t->balanced];
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        axes &= point->settings[a].flagged != NULL ? ~SURVEY_AXIS(a) : axes;
    }
    return survey_exceeds_heap(point) || tradeoff_failed_test(t) != NULL ? 0 : axes;
}

// A sweep without a current point has no row to fall back on, so it leaves values out instead.
static uint64_t keep_useful_axes(const struct tradeoff *t, uint64_t axes)
{
    const struct survey *survey = t->survey;
    const struct survey_point *point = &survey->points[t->balanced];
    for (uint32_t i = 0; survey->tests != NULL && i < survey->tests->count; i++) {
        const struct survey_test *test = &survey->tests->list[i];
        if (test->result != SURVEY_TEST_PASSED && survey_test_covers(test, survey, point)) {
            axes &= test->result == SURVEY_TEST_HARMFUL ? ~survey_test_axes(test, survey) : 0;
        }
    }
    const struct survey_test *passed = find_passed_test(t, axes, true);
    return passed != NULL
               ? (axes & ~tradeoff_option_axes(t, axes)) | survey_test_axes(passed, survey)
               : axes;
}

static void find_options(struct tradeoff *t, bool has_objective)
{
    struct sweep_recommendation *r = &t->recommendation;
    const struct survey *survey = t->survey;
    // A sensitivity sweep has nothing to paste, unless it has the current values to compare with.
    const bool only_describes =
        survey->is_sensitivity && survey->fixed == SURVEY_NONE && !has_objective;
    const uint64_t differing = only_describes ? 0 : find_differing_axes(t);
    const bool is_general = r->best != SURVEY_NONE && !tradeoff_is_for_one_moment(t);
    bool is_exact = is_general;
    if (has_objective) {
        r->changed_axes = keep_sound_axes(t, differing);
    } else if (is_general && survey->fixed != SURVEY_NONE) {
        r->changed_axes = differing;
    } else if (is_general && survey_predates_status(survey)) {
        r->changed_axes = selection_find_pasted_axes(t, differing, &is_exact);
        r->point = is_exact ? r->best : SURVEY_NONE;
        return;
    } else if (is_general) {
        r->changed_axes = keep_useful_axes(t, differing);
    }
    r->point = is_exact && r->changed_axes == differing ? r->best : SURVEY_NONE;
}

// --- the status ----------------------------------------------------------------------------------

static enum recommendation_status find_status(const struct tradeoff *t, bool has_objective)
{
    const struct sweep_recommendation *r = &t->recommendation;
    const struct survey *survey = t->survey;
    if (has_objective && r->point == SURVEY_NONE) {
        return RECOMMENDATION_NONE;
    }
    if (r->changed_axes != 0) {
        return find_passed_test(t, r->changed_axes, false) != NULL ? RECOMMENDATION_CHANGE
                                                                   : RECOMMENDATION_UNTESTED;
    }
    if (r->has_fixes && survey->has_fixes) {
        return RECOMMENDATION_CHANGE;
    }
    const bool knows_current = has_objective || survey->fixed != SURVEY_NONE ||
                               (survey->tests != NULL && survey->tests->count > 0);
    return knows_current && tradeoff_is_conclusive(t) && !tradeoff_is_for_one_moment(t) &&
                   !survey->is_sensitivity
               ? RECOMMENDATION_KEEP
               : RECOMMENDATION_NONE;
}

// An issue whose fix the advice withholds can make a value look better than it is: the runs that it
// fails can give wrong output instead. It blocks only the verdict on the values, since the fixes
// have passed their veto. Sweeps up to 0.10.0 keep their changes.
static int find_blocker(struct tradeoff *t)
{
    struct sweep_recommendation *r = &t->recommendation;
    const bool judges_values =
        r->best != SURVEY_NONE &&
        (r->changed_axes != 0 ? !survey_predates_status(t->survey) : !t->survey->has_fixes);
    struct survey_issues issues;
    int code = tradeoff_read_issues(t->survey, t->balanced, &issues);
    for (uint32_t i = 0; i < issues.count && r->status != RECOMMENDATION_FIX_FIRST; i++) {
        if (!issues.list[i].is_withheld) {
            r->blocker = issues.list[i].rule;
            r->status = RECOMMENDATION_FIX_FIRST;
        } else if (judges_values && issues.list[i].spoils_runs && r->blocker == NULL) {
            r->blocker = issues.list[i].rule;
        }
    }
    return code;
}

// If duplicate rows, or the fixes that are withheld for them, spoil the runs, no value can help.
static int find_sink_blocker(struct tradeoff *t)
{
    struct sweep_recommendation *r = &t->recommendation;
    struct sink_choice choice;
    struct survey_issues issues = {0};
    int code = sink_choice_read(t->survey, &choice);
    if (code == SQLITE_OK && choice.status != SINK_NO_CHOICE) {
        code = tradeoff_read_issues(t->survey, t->balanced, &issues);
    }
    bool is_spoiled = t->verdict == TRADEOFF_HARMFUL;
    for (uint32_t i = 0; i < issues.count; i++) {
        is_spoiled = is_spoiled || (issues.list[i].is_withheld && issues.list[i].spoils_runs);
    }
    // An issue whose fix is not withheld comes first.
    is_spoiled = is_spoiled && r->status != RECOMMENDATION_FIX_FIRST;
    if (choice.status == SINK_EXCHANGE_UNSTATED ||
        (choice.status != SINK_NO_CHOICE && is_spoiled)) {
        r->blocker = hazard_find("SINK-TWICE");
        r->status = RECOMMENDATION_FIX_FIRST;
    }
    sink_choice_release(&choice);
    return code;
}

static void grade_best(struct tradeoff *t, bool has_objective)
{
    const struct sweep_recommendation *r = &t->recommendation;
    enum tradeoff_grade *grade = &t->rows[r->best].grade;
    if (tradeoff_is_for_one_moment(t) && !has_objective) {
        t->verdict = TRADEOFF_ONE_MOMENT;
        *grade = TRADEOFF_BEST_AT_MOMENT;
    } else if (r->point != SURVEY_NONE || (has_objective && survey_predates_status(t->survey))) {
        *grade = TRADEOFF_RECOMMENDED;
    } else {
        *grade = TRADEOFF_BEST;
        t->verdict = has_objective                      ? t->verdict
                     : r->blocker != NULL               ? TRADEOFF_KNOWN_ISSUE
                     : r->status == RECOMMENDATION_KEEP ? TRADEOFF_KEEP
                                                        : t->verdict;
    }
}

static void advise_fixes_alone(struct tradeoff *t)
{
    struct sweep_recommendation *r = &t->recommendation;
    t->rows[r->best].grade = TRADEOFF_BEST;
    t->verdict = TRADEOFF_KNOWN_ISSUE;
    t->balanced = r->best = r->point = t->survey->fixed;
    r->changed_axes = 0;
    r->status = RECOMMENDATION_CHANGE;
}

static int decide(struct tradeoff *t, bool has_objective)
{
    struct sweep_recommendation *r = &t->recommendation;
    find_options(t, has_objective);
    // Whoever compares configurations with --vary wants to see what their issues cost.
    const bool only_compares = t->verdict == TRADEOFF_NO_CHOICE && t->survey->adds_current;
    int code = SQLITE_OK;
    if (t->verdict != TRADEOFF_INCOMPLETE && !only_compares) {
        code = find_blocker(t);
        code = code == SQLITE_OK ? find_sink_blocker(t) : code;
    }
    // Tuning that was chosen for a job with a known issue need not suit the job with its fix.
    // Sweeps up to 0.10.0 keep their marked row, and those up to 0.9.0 also their options. So does
    // the user's own objective.
    if (r->blocker == NULL) {
        r->status = find_status(t, has_objective);
    } else if (has_objective) {
        r->point = SURVEY_NONE;
    } else if (r->status != RECOMMENDATION_FIX_FIRST && t->survey->has_fixes &&
               t->survey->fixed != SURVEY_NONE) {
        advise_fixes_alone(t);
    } else if (!survey_predates_status(t->survey)) {
        r->changed_axes = 0;
        r->point = SURVEY_NONE;
    } else if (survey_has_tests(t->survey)) {
        r->changed_axes = 0;
    }
    if (r->best != SURVEY_NONE) {
        grade_best(t, has_objective);
    }
    return code;
}

// A sweep without the current values does not tell in which direction a timeout moves.
static bool may_shorten_timeout(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    bool shortens = false;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        shortens |=
            survey->axes[a].is_timeout && tradeoff_changes_axis(t, a) &&
            (survey->fixed == SURVEY_NONE || survey->points[t->balanced].settings[a].number <
                                                 survey->points[survey->fixed].settings[a].number);
    }
    return shortens;
}

// What the test of an earlier release could miss for these values, or NULL.
static const char *find_gap_in_test(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    if (survey_predates_status(survey) && may_shorten_timeout(t)) {
        return "the harm of a shorter timeout after a short JobManager pause";
    }
    const bool can_be_wrong =
        survey->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 || survey->has_held_fixes;
    return survey_predates_one_test(survey) && can_be_wrong ? "a rise in wrong output" : NULL;
}

int recommendation_build(struct tradeoff *t, bool has_objective)
{
    struct sweep_recommendation *r = &t->recommendation;
    const struct survey *survey = t->survey;
    r->best = tradeoff_is_conclusive(t) && !selection_has_no_best(t) ? t->balanced : SURVEY_NONE;
    // The advice has tested the fixes, which do not depend on a choice among the swept values.
    r->has_fixes = (has_objective || tradeoff_is_conclusive(t) ||
                    (t->verdict == TRADEOFF_HARMFUL && !selection_is_earlier(survey))) &&
                   (t->balanced != survey->current || survey->current == survey->fixed);
    int code = r->is_stored ? SQLITE_OK : decide(t, has_objective);
    r->test = r->changed_axes != 0 ? find_passed_test(t, r->changed_axes, false) : NULL;
    r->gap = r->test != NULL ? find_gap_in_test(t) : NULL;
    if (r->gap != NULL) {
        r->test = NULL;
        r->status = r->status == RECOMMENDATION_CHANGE ? RECOMMENDATION_UNTESTED : r->status;
    }
    return code;
}

// --- names ---------------------------------------------------------------------------------------

const char *recommendation_status_name(enum recommendation_status status)
{
    static const char *const names[] = {"none", "fix-first", "untested", "keep", "change"};
    return names[status];
}

bool recommendation_is_final(const struct sweep_recommendation *r)
{
    return r->status == RECOMMENDATION_KEEP || r->status == RECOMMENDATION_CHANGE;
}

bool recommendation_is_blocked(const struct sweep_recommendation *r)
{
    return r->blocker != NULL && r->status != RECOMMENDATION_CHANGE;
}

static const char *name_best(const struct sweep_recommendation *r, bool is_advised)
{
    if (r->best == SURVEY_NONE || recommendation_is_blocked(r)) {
        return NULL;
    }
    if (is_advised && r->status == RECOMMENDATION_UNTESTED) {
        return "best, untested";
    }
    return is_advised && recommendation_is_final(r) ? "recommended" : "best";
}

const char *recommendation_label(const struct sweep_recommendation *r, uint32_t point)
{
    return point == r->best ? name_best(r, point == r->point) : NULL;
}

const char *recommendation_value_label(const struct sweep_recommendation *r, uint32_t axis)
{
    const bool is_advised = r->point != SURVEY_NONE || (r->changed_axes & SURVEY_AXIS(axis)) != 0;
    const bool is_left_out =
        !is_advised && (r->changed_axes != 0 || r->status == RECOMMENDATION_KEEP);
    return is_left_out ? NULL : name_best(r, is_advised);
}
