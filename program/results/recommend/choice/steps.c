// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps from the runs of one condition to its recommendation: decide, grade, recommend,
// measure.
#include <math.h>
#include <sqlite3.h>

#include "results/recommend/choice/choice.h"
#include "results/recommend/choice/decision.h"
#include "results/recommend/choice/earlier_rules.h"

// --- options without an effect -------------------------------------------------------------------

static bool has_effect(const struct results_comparison *change)
{
    return results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE ||
           change->costs[RESULTS_COST_LOST_WORK].clear ||
           change->costs[RESULTS_COST_EFFECTIVE_DELAY].clear ||
           change->costs[RESULTS_COST_BYTES].clear;
}

static bool is_moved(const struct tradeoff *t, uint32_t axis)
{
    const struct survey *survey = t->survey;
    return survey->fixed != SURVEY_NONE && !tradeoff_is_for_one_moment(t) &&
           survey->points[t->balanced].values[axis] != survey->points[survey->fixed].values[axis];
}

// Compares the shown settings with the points that differ from them in one axis.
static void find_effects(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t shown[] = {t->balanced, t->least, survey->fixed};
    bool is_effective[SURVEY_AXES_MAX] = {false};
    for (size_t k = 0; k < sizeof(shown) / sizeof(shown[0]) && shown[k] != SURVEY_NONE; k++) {
        const struct survey_point *center = &survey->points[shown[k]];
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *other = &survey->points[i];
            struct results_comparison change;
            uint32_t axis = 0;
            if (other->n_runs == 0 || survey_distance(survey, center, other) != 1) {
                continue;
            }
            survey_compare(center, other, 0, UINT32_MAX, &change);
            while (center->values[axis] == other->values[axis]) {
                axis++;
            }
            is_effective[axis] |= has_effect(&change) || is_moved(t, axis);
            t->has_no_effect[axis] = !is_effective[axis] && change.pairs > 1;
        }
    }
}

// --- the steps -----------------------------------------------------------------------------------

int tradeoff_follow_path(const struct survey *survey, struct tradeoff_path *path)
{
    return selection_is_earlier(survey) ? selection_follow_path(survey, path)
                                        : choice_follow_path(survey, path);
}

// One failure type shows only one side of a timeout, so a sensitivity sweep selects nothing.
static void keep_fixed_value(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    for (uint32_t i = survey->n_points; i-- > 0;) {
        t->rows[i] = tradeoff_sensitivity_row(survey, i);
        if (survey->points[i].n_runs > 0 && t->rows[i].grade == TRADEOFF_RECOMMENDED) {
            t->balanced = i;
        }
    }
    t->verdict = survey->lacks_runs ? TRADEOFF_INCOMPLETE : TRADEOFF_KEEP;
}

int tradeoff_decide(struct tradeoff *tradeoff)
{
    int code =
        selection_is_earlier(tradeoff->survey) ? selection_decide(tradeoff) : choice_make(tradeoff);
    if (code == SQLITE_OK && tradeoff->survey->is_sensitivity) {
        keep_fixed_value(tradeoff);
    }
    return code == SQLITE_OK ? tradeoff_grade_rows(tradeoff) : code;
}

int tradeoff_grade_rows(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    int code = SQLITE_OK;
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        struct tradeoff_row *row = &t->rows[i];
        if (t->verdict == TRADEOFF_INCOMPLETE && row->grade != TRADEOFF_MORE_FAILURES &&
            !survey->is_sensitivity) {
            row->grade = TRADEOFF_NOT_COMPARED;
        }
        bool is_shown = row->grade == TRADEOFF_EQUALLY_GOOD;
        for (uint32_t a = 0; !is_shown && a < survey->n_axes; a++) {
            is_shown = tradeoff_is_in_table(t, a, i);
        }
        code = is_shown ? survey_flag_point(survey, &survey->points[i]) : SQLITE_OK;
        row->rule = tradeoff_rejecting_rule(survey, &survey->points[i]);
        if (row->rule != NULL && row->grade != TRADEOFF_MORE_FAILURES && !survey->is_sensitivity) {
            row->grade = TRADEOFF_FLAGGED;
        }
    }
    return code;
}

// The point with the least delay among those that differ only in timeouts and were ruled out.
static uint32_t find_fastest(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    uint32_t fastest = t->balanced;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_estimate *delay = &survey->points[i].all[SURVEY_DELAY];
        if (delay->n > 0 && delay->mean < survey->points[fastest].all[SURVEY_DELAY].mean &&
            t->rows[i].grade > TRADEOFF_EQUALLY_GOOD &&
            selection_differ_in_timeouts(survey, t->balanced, i)) {
            fastest = i;
        }
    }
    // Slower rows were compared with the overruled one, so only its reason explains the answer.
    if (survey_find_test(survey, NULL, SURVEY_TEST_HARMFUL) != NULL) {
        return t->balanced;
    }
    bool has_overruled =
        survey->rejected != SURVEY_NONE && t->rows[survey->rejected].grade == TRADEOFF_OVERRULED;
    return has_overruled && survey->rejected != fastest ? t->balanced : fastest;
}

// Of the rows with clearly less lost work, a permitted one with the lowest cost came closest.
static uint32_t find_rival(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *kept = &survey->points[t->balanced];
    uint32_t rival = t->least;
    double least_cost = (double)INFINITY;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        const enum tradeoff_grade grade = t->rows[i].grade;
        const double cost =
            decision_cost(point->all[SURVEY_LOST_WORK].mean, point->all[SURVEY_BYTES].mean,
                          point->all[SURVEY_REQUESTS].mean, survey_distance(survey, kept, point));
        if ((grade == TRADEOFF_MORE_IO || grade == TRADEOFF_EQUALLY_GOOD) && cost < least_cost &&
            claims_compare_metric(kept, point, SURVEY_LOST_WORK).state == CLAIM_BETTER) {
            rival = i;
            least_cost = cost;
        }
    }
    return rival;
}

// The fixed point with the user's own values on the changed axes. Without such a row, the current
// point has those values too.
static uint32_t find_start_of_tuning(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t searched = tradeoff_find_searched_pause(survey);
    for (uint32_t i = 0; survey->current != SURVEY_NONE && i < survey->n_points; i++) {
        bool matches = survey->points[i].n_runs > 0;
        for (uint32_t a = 0; matches && a < survey->n_axes; a++) {
            const bool is_changed = tradeoff_changes_axis(t, a) || a == searched;
            const uint32_t source = is_changed ? survey->current : survey->fixed;
            matches = survey->points[i].values[a] == survey->points[source].values[a];
        }
        if (matches) {
            return i;
        }
    }
    return survey->current != SURVEY_NONE ? survey->current : survey->fixed;
}

static struct claims find_forgone(const struct tradeoff *t)
{
    const struct survey_point *points = t->survey->points;
    struct claims gain = claims_compare(&points[t->balanced], &points[find_fastest(t)], &t->setup);
    // A run that fails early has little delay.
    if (gain.of[CLAIM_DELAY].state == CLAIM_BETTER && gain.counts.added <= gain.counts.removed) {
        return gain;
    }
    if (t->verdict != TRADEOFF_KEEP) {
        return (struct claims){0};
    }
    gain = claims_compare(&points[t->balanced], &points[find_rival(t)], &t->setup);
    return gain.of[CLAIM_LOST_WORK].state == CLAIM_BETTER ? gain : (struct claims){0};
}

static bool has_compared_rows(const struct tradeoff *t)
{
    return t->verdict != TRADEOFF_CHOSEN &&
           (tradeoff_is_conclusive(t) || t->verdict == TRADEOFF_HARMFUL);
}

int tradeoff_recommend(struct tradeoff *t, bool has_objective)
{
    int code = survey_read_setup(t->survey, &t->survey->points[t->balanced], &t->setup);
    if (has_compared_rows(t)) {
        find_effects(t);
    }
    return code == SQLITE_OK ? recommendation_build(t, has_objective) : code;
}

void tradeoff_measure(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *points = survey->points;
    if (!has_compared_rows(t)) {
        return;
    }
    if (survey->fixed != SURVEY_NONE && t->balanced != survey->fixed) {
        t->change = claims_compare(&points[survey->fixed], &points[t->balanced], &t->setup);
    }
    if (survey->fixed != SURVEY_NONE) {
        const uint32_t start = find_start_of_tuning(t);
        t->tuning = start == survey->fixed
                        ? t->change
                        : claims_compare(&points[start], &points[t->balanced], &t->setup);
    }
    if (survey->fixed == SURVEY_NONE && t->recommendation.test != NULL) {
        t->change = t->tuning = claims_of_test(t->recommendation.test);
    }
    if (survey->current != SURVEY_NONE && survey->fixed != SURVEY_NONE &&
        survey->current != survey->fixed && t->recommendation.has_fixes) {
        t->overall =
            claims_compare(&points[survey->current], &points[tradeoff_pasted_point(t)], &t->setup);
    }
    if ((t->verdict == TRADEOFF_KEEP || t->verdict == TRADEOFF_REFUTED) &&
        !survey->is_sensitivity) {
        t->forgone = find_forgone(t);
    }
}
