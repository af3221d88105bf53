// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/tradeoff.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/selection.h"
#include "util/allocate.h"

// --- the choice ----------------------------------------------------------------------------------

static int follow_path(struct selection *s, struct tradeoff_path *path)
{
    const struct survey *survey = s->survey;
    uint32_t *row = util_calloc((size_t)survey->n_points + 1, sizeof(*row));
    int code = SQLITE_OK;
    for (uint32_t axis = 0; axis < SURVEY_AXES_MAX; axis++) {
        path->centers[axis] = SURVEY_NONE;
    }
    path->end = survey->fixed;
    for (uint32_t axis = survey->n_axes;
         code == SQLITE_OK && path->end != SURVEY_NONE && axis-- > 0;) {
        struct selection_choice choice;
        path->centers[axis] = path->end;
        code = selection_choose(s, row, selection_list_row(survey, path->end, axis, row), path->end,
                                &choice);
        path->end = choice.chosen != SURVEY_NONE ? choice.chosen : path->end;
    }
    free(row);
    return code;
}

int tradeoff_follow_path(const struct survey *survey, struct tradeoff_path *path)
{
    struct selection s;
    selection_init(&s, survey);
    int code = follow_path(&s, path);
    selection_release(&s);
    return code;
}

int tradeoff_is_close(const struct survey *survey, bool *is_close)
{
    struct tradeoff_path strict;
    struct tradeoff_path lenient;
    struct selection s;
    selection_init(&s, survey);
    s.allowance -= 2;
    int code = follow_path(&s, &strict);
    s.allowance += 4;
    code = code == SQLITE_OK ? follow_path(&s, &lenient) : code;
    *is_close = code == SQLITE_OK && strict.end != lenient.end;
    selection_release(&s);
    return code;
}

// Sets `least` and `balanced`. If every point is flagged, both are the best of these.
static int choose(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    uint32_t *all = util_calloc((size_t)survey->n_points + 1, sizeof(*all));
    uint32_t fallback = selection_find_least(s);
    struct selection_choice choice;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        all[i] = i;
    }
    int code = selection_choose(s, all, survey->n_points, survey->fixed, &choice);
    free(all);
    t->balanced = choice.chosen;
    t->least = selection_find_least(s);
    while (code == SQLITE_OK && t->least != SURVEY_NONE && survey->points[t->least].pending) {
        code = survey_flag_point(survey, &survey->points[t->least]);
        s->scores[t->least].is_candidate = !selection_is_flagged(s, &survey->points[t->least]);
        t->least = selection_find_least(s);
    }
    if (code == SQLITE_OK && survey->is_stepwise && survey->fixed != SURVEY_NONE) {
        struct tradeoff_path path;
        code = follow_path(s, &path);
        t->balanced = s->scores[path.end].is_candidate ? path.end : SURVEY_NONE;
    }
    if (t->balanced == SURVEY_NONE) {
        t->least = t->balanced = fallback != SURVEY_NONE ? fallback : survey->best;
        t->verdict = TRADEOFF_ALL_FLAGGED;
    }
    return code;
}

// --- the confirmation ----------------------------------------------------------------------------

static const struct survey_point *find_same_point(const struct survey *other,
                                                  const struct survey_point *point)
{
    for (uint32_t i = 0; other != NULL && i < other->n_points; i++) {
        if (strcmp(other->points[i].stored_label, point->stored_label) == 0) {
            return &other->points[i];
        }
    }
    return NULL;
}

// Compares the choice with the current values, by seeds that did not select it if there are any.
// Returns false if such runs are missing.
static bool compare_with_new_seeds(const struct tradeoff *t, struct results_comparison *change)
{
    const struct survey *survey = t->survey;
    const struct survey_point *before = &survey->points[survey->fixed];
    const struct survey_point *after = &survey->points[t->balanced];
    if (survey->is_stepwise) {
        before = find_same_point(survey->confirmation, before);
        after = find_same_point(survey->confirmation, after);
    }
    if (before != NULL && after != NULL) {
        survey_compare(before, after, survey->is_stepwise ? 0 : survey->tuning, SELECTION_ALL_RUNS,
                       change);
    }
    return before != NULL && after != NULL;
}

// The choice may be only a little better than a current value just outside the equally good ones,
// so any gain counts that is not due to chance.
static bool is_improvement(const struct results_comparison *change)
{
    if (results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE) {
        return results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER;
    }
    return change->costs[RESULTS_COST_LOST_WORK].interval.high < 0 &&
           change->wrong.after <= change->wrong.before;
}

static void confirm(const struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    t->verdict = t->balanced == survey->fixed ? TRADEOFF_KEEP : TRADEOFF_UNCONFIRMED;
    if (survey->fixed == SURVEY_NONE || t->verdict == TRADEOFF_KEEP) {
        return;
    }
    struct results_comparison test;
    if (!compare_with_new_seeds(t, &test)) {
        t->verdict = TRADEOFF_INCOMPLETE;
        return;
    }
    t->n_new_seeds = test.pairs;
    // Sentences quote the figures of the tables.
    survey_compare(&survey->points[survey->fixed], &survey->points[t->balanced], 0,
                   SELECTION_ALL_RUNS, &t->change);
    bool is_better = !s->scores[survey->fixed].is_candidate || is_improvement(&test);
    if (survey->tuning > 0 && is_better) {
        t->verdict = TRADEOFF_CONFIRMED;
    } else if (!is_better) {
        bool is_gain = test.costs[RESULTS_COST_LOST_WORK].mean < 0;
        t->verdict = is_gain || survey->tuning == 0 ? TRADEOFF_UNCLEAR : TRADEOFF_REFUTED;
        t->balanced = survey->fixed;
    }
}

// --- options without an effect -------------------------------------------------------------------

static bool has_effect(const struct results_comparison *change)
{
    return results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE ||
           change->costs[RESULTS_COST_LOST_WORK].clear ||
           change->costs[RESULTS_COST_EFFECTIVE_DELAY].clear ||
           change->costs[RESULTS_COST_BYTES].clear;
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
            survey_compare(center, other, 0, SELECTION_ALL_RUNS, &change);
            while (center->values[axis] == other->values[axis]) {
                axis++;
            }
            is_effective[axis] = is_effective[axis] || has_effect(&change) ||
                                 (survey->fixed != SURVEY_NONE && tradeoff_changes_axis(t, axis));
            t->has_no_effect[axis] = !is_effective[axis] && change.pairs > 1;
        }
    }
}

// --- the whole -----------------------------------------------------------------------------------

bool tradeoff_is_incomplete(const struct survey *survey)
{
    // The definition of an older tuning sweep does not give the runs of each point.
    for (uint32_t i = 0; survey->selection == 1 && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        uint32_t ended =
            point->n_runs + point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT];
        if (point->n_runs > 0 && !point->is_stopped && ended < 2 * survey->tuning) {
            return true;
        }
    }
    // Of another sweep, --where may have selected a part on purpose.
    return survey->is_interrupted || (survey->tuning > 0 && survey->lacks_runs);
}

// A lost TaskManager causes no failover, so a tuning sweep for it counts by its lost work.
static bool has_failures(const struct survey *survey)
{
    return survey->n_failover_runs > 0 || (survey->tuning > 0 && survey->n_causes > 0);
}

// A difference below the three digits that are shown does not justify a separate setting.
static bool loses_as_little(const struct selection *s, uint32_t point, uint32_t least)
{
    return s->scores[point].is_candidate && s->scores[point].bad <= s->scores[least].bad &&
           s->scores[point].lost_ns <= 1.001 * s->scores[least].lost_ns;
}

static int select_and_confirm(struct selection *s, struct tradeoff *t)
{
    int code = choose(s, t);
    if (tradeoff_is_incomplete(s->survey)) {
        t->verdict = TRADEOFF_INCOMPLETE;
    } else if (!has_failures(s->survey)) {
        t->verdict = TRADEOFF_NO_FAILOVER;
    }
    if (code != SQLITE_OK || !tradeoff_is_conclusive(t)) {
        return code;
    }
    if (s->survey->selection == 1) {
        code = selection_repeat_version_1(s, t);
    } else {
        confirm(s, t);
    }
    t->least = loses_as_little(s, t->balanced, t->least) ? t->balanced : t->least;
    find_effects(t);
    return code;
}

// One failure type shows only one side of a timeout, so a sensitivity sweep selects nothing.
static void keep_fixed_value(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    for (uint32_t i = survey->n_points; survey->n_axes > 0 && i-- > 0;) {
        const char *value = survey->points[i].settings[0].text;
        if (survey->points[i].n_runs > 0 && value != NULL &&
            strcmp(value, survey->fixed_value) == 0) {
            t->balanced = i;
        }
    }
    t->verdict = survey->lacks_runs ? TRADEOFF_INCOMPLETE : TRADEOFF_KEEP;
}

int tradeoff_find(struct tradeoff *tradeoff, const struct survey *survey)
{
    struct selection s;
    *tradeoff = (struct tradeoff){.survey = survey};
    selection_init(&s, survey);
    int code = select_and_confirm(&s, tradeoff);
    if (code == SQLITE_OK && tradeoff_is_conclusive(tradeoff) && survey->fixed != SURVEY_NONE &&
        tradeoff->balanced == survey->rejected) {
        tradeoff->verdict = TRADEOFF_REFUTED;
        tradeoff->balanced = survey->fixed;
        tradeoff->is_rejected = true;
    }
    if (code == SQLITE_OK && survey->is_sensitivity) {
        keep_fixed_value(tradeoff);
    }
    if (code == SQLITE_OK && survey->current != SURVEY_NONE && tradeoff_is_conclusive(tradeoff)) {
        survey_compare(&survey->points[survey->current], &survey->points[tradeoff->balanced], 0,
                       SELECTION_ALL_RUNS, &tradeoff->overall);
    }
    selection_release(&s);
    return code;
}

bool tradeoff_is_conclusive(const struct tradeoff *tradeoff)
{
    return tradeoff->verdict < TRADEOFF_INCOMPLETE;
}

bool tradeoff_changes_axis(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    uint32_t value = survey->points[tradeoff->balanced].values[axis];
    if (!tradeoff_is_conclusive(tradeoff) || value == SURVEY_NONE ||
        tradeoff_is_given(&survey->axes[axis])) {
        return false;
    }
    if (survey->fixed == SURVEY_NONE) {
        return tradeoff->verdict == TRADEOFF_CHOSEN ||
               (!survey->is_sensitivity && survey->axes[axis].n_values > 1 &&
                !tradeoff->has_no_effect[axis]);
    }
    return value != survey->points[survey->fixed].values[axis];
}
