// SPDX-License-Identifier: GPL-3.0-or-later
//
// What keeps a point from being recommended, however little work it loses.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/keys.h"
#include "results/recommend/choice/earlier_rules.h"
#include "util/allocate.h"

bool tradeoff_is_given(const struct survey_axis *axis)
{
    return axis->is_condition || strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
}

bool tradeoff_are_comparable(const struct survey *survey, const struct survey_point *a,
                             const struct survey_point *b)
{
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        if (tradeoff_is_given(&survey->axes[axis]) && a->values[axis] != b->values[axis]) {
            return false;
        }
    }
    return true;
}

uint32_t tradeoff_find_searched_pause(const struct survey *survey)
{
    if (!survey->has_searched_pause || survey->fixed == SURVEY_NONE ||
        survey->current == SURVEY_NONE) {
        return SURVEY_NONE;
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (axis->is_log_setting && !axis->is_condition && strcmp(axis->key, KEY_MIN_PAUSE) == 0 &&
            survey->points[survey->fixed].values[a] != survey->points[survey->current].values[a]) {
            return a;
        }
    }
    return SURVEY_NONE;
}

// Checks one point with each value of an axis.
static int flag_values(const struct survey *survey, uint32_t axis)
{
    bool *is_checked = util_calloc((size_t)survey->axes[axis].n_values + 1, sizeof(*is_checked));
    int code = SQLITE_OK;
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        const uint32_t value = point->values[axis];
        if (point->n_runs > 0 && value != SURVEY_NONE && !is_checked[value]) {
            is_checked[value] = true;
            code = survey_flag_point(survey, point);
        }
    }
    free(is_checked);
    return code;
}

int tradeoff_flag_current(const struct survey *survey)
{
    if (!survey_has_unified_rule(survey) || survey->fixed == SURVEY_NONE) {
        return SQLITE_OK;
    }
    const struct survey_point *fixed = &survey->points[survey->fixed];
    int code = survey_flag_point(survey, fixed);
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        code = fixed->settings[a].flagged != NULL ? flag_values(survey, a) : SQLITE_OK;
    }
    return code;
}

// Whether a swept value of the axis has no known issue.
static bool has_sound_value(const struct survey *survey, uint32_t axis)
{
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        const struct survey_setting *setting = &point->settings[axis];
        if (point->n_runs > 0 && !point->pending && setting->flagged == NULL &&
            !setting->can_stop_logging) {
            return true;
        }
    }
    return false;
}

// An issue with several options in its fix can show on another axis in each point.
static const struct survey_setting *find_current_issue(const struct survey *survey,
                                                       const struct hazard *rule)
{
    const struct survey_setting *settings = survey->points[survey->fixed].settings;
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        if (settings[axis].flagged == rule) {
            return &settings[axis];
        }
    }
    return NULL;
}

// Whether the job has the known issue of a value anyway, so that it does not separate the values.
static bool shares_issue(const struct survey *survey, const struct survey_setting *setting,
                         uint32_t axis)
{
    const struct hazard *rule = setting->flagged;
    // The current value is unknown. But no advice fixes such an issue, and no value removes it.
    if (survey->fixed == SURVEY_NONE) {
        return rule->is_manual && rule->is_partial;
    }
    const struct survey_setting *current = find_current_issue(survey, rule);
    // A value that turns a warning into an error would make `lint` fail.
    if (current == NULL || (setting->is_error && !current->is_error)) {
        return false;
    }
    // A sweep of a job begins by fixing what it can. A file that has the fixing value must not
    // come to another answer for lack of that step.
    return survey->adds_current || rule->is_manual || !has_sound_value(survey, axis);
}

static const struct hazard *rule_against_value(const struct survey *survey,
                                               const struct survey_point *point, uint32_t axis)
{
    const struct survey_setting *setting = &point->settings[axis];
    if (!survey_has_unified_rule(survey)) {
        return selection_rule_against_value(survey, point, axis);
    }
    return setting->flagged != NULL && !shares_issue(survey, setting, axis) ? setting->flagged
                                                                            : NULL;
}

static bool prevents_wrong_output(const struct survey *survey, const struct survey_point *point)
{
    const struct survey_point *fixed = &survey->points[survey->fixed];
    return point->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] <
               fixed->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] &&
           survey_judge_outcomes(fixed, point) == RESULTS_CLEARLY_BETTER;
}

// The runs do not show the risk of that value. Sweeps of earlier releases keep their choice.
static bool introduces_zero_pause(const struct survey *survey, const struct survey_point *point)
{
    for (uint32_t a = 0; !selection_is_earlier(survey) && a < survey->n_axes; a++) {
        if (point->settings[a].can_stop_logging && !tradeoff_is_given(&survey->axes[a])) {
            // A source that is only presumed weighs less than wrong output that the runs show.
            return survey->fixed == SURVEY_NONE ||
                   (point->values[a] != survey->points[survey->fixed].values[a] &&
                    (point->has_source || !prevents_wrong_output(survey, point)));
        }
    }
    return false;
}

// Without the current values, the row that needs the least takes their place.
static bool leaves_heap_to_spare(const struct survey *survey, const struct survey_point *point)
{
    uint64_t before_bytes = point->heap_needed_bytes;
    if (hazard_heap_has_spare(0, point->heap_needed_bytes, point->heap_stated_bytes) ||
        survey_predates_one_test(survey) || survey->is_sensitivity || point->is_current) {
        return true;
    }
    if (survey->fixed != SURVEY_NONE) {
        before_bytes = survey->points[survey->fixed].heap_needed_bytes;
    }
    for (uint32_t i = 0; survey->fixed == SURVEY_NONE && i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        if (other->n_runs > 0 && other->heap_needed_bytes < before_bytes) {
            before_bytes = other->heap_needed_bytes;
        }
    }
    return hazard_heap_has_spare(before_bytes, point->heap_needed_bytes, point->heap_stated_bytes);
}

const struct hazard *tradeoff_rejecting_rule(const struct survey *survey,
                                             const struct survey_point *point)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (rule_against_value(survey, point, a) != NULL) {
            return rule_against_value(survey, point, a);
        }
    }
    if (survey_exceeds_heap(point)) {
        return hazard_find("HEAP");
    }
    if (introduces_zero_pause(survey, point)) {
        return hazard_find("ZERO-PAUSE");
    }
    return leaves_heap_to_spare(survey, point) ? NULL : hazard_find("HEAP");
}

// Frequent large snapshots slow every run down, which neither lost work nor delay shows.
bool tradeoff_slows_job(const struct survey *survey, const struct survey_point *point)
{
    return (survey_has_unified_rule(survey) || survey->tuning > 0) &&
           survey->fixed != SURVEY_NONE &&
           survey_slowdown(&survey->points[survey->fixed], point) > RESULTS_SLOWDOWN_MAX;
}

bool tradeoff_mostly_fails(const struct survey *survey, const struct survey_point *point)
{
    return survey_has_unified_rule(survey) && point->outcomes.bad > point->outcomes.runs / 2;
}

uint32_t tradeoff_find_safer(const struct survey *survey, uint32_t point)
{
    const struct survey_point *own = &survey->points[point];
    uint32_t safest = SURVEY_NONE;
    double least_share = (double)INFINITY;
    for (uint32_t i = 0; own->outcomes.bad > 0 && i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        double share = results_outcomes_bad_share(&other->outcomes);
        if (share < least_share && other->n_runs > 0 &&
            tradeoff_are_comparable(survey, own, other) &&
            survey_judge_outcomes(other, own) == RESULTS_CLEARLY_WORSE) {
            safest = i;
            least_share = share;
        }
    }
    return safest;
}
