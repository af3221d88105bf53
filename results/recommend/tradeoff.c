// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/tradeoff.h"

#include <sqlite3.h>
#include <string.h>

#include "results/recommend/selection.h"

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
        if (point->n_runs > 0 && !point->is_stopped &&
            survey_count_ended(point) < 2 * survey->tuning) {
            return true;
        }
    }
    // Of another sweep, --where may have selected a part on purpose.
    return survey->is_interrupted || (survey->tuning > 0 && survey->lacks_runs);
}

// A lost TaskManager causes no failover, so a sweep for it counts by its lost work.
static bool has_failures(const struct survey *survey)
{
    return survey->n_failover_runs > 0 ||
           ((survey->tuning > 0 || survey->selection >= 3) && survey->n_causes > 0);
}

// A difference below the three digits that are shown does not justify a separate setting.
static bool loses_as_little(const struct selection *s, uint32_t point, uint32_t least)
{
    struct results_comparison change = selection_compare(s, least, point);
    const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
    return s->scores[point].is_candidate && change.bad.after <= change.bad.before &&
           lost->mean <= 0.001 * lost->baseline_mean;
}

static int select_and_confirm(struct selection *s, struct tradeoff *t)
{
    int code = selection_choose(s, t);
    if (tradeoff_is_incomplete(s->survey) || t->path.lacks_runs) {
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
        selection_confirm(s, t);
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
               (!survey->is_sensitivity && survey->axes[axis].is_varied &&
                !tradeoff->has_no_effect[axis]);
    }
    return value != survey->points[survey->fixed].values[axis];
}
