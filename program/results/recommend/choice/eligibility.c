// SPDX-License-Identifier: GPL-3.0-or-later
//
// What keeps a point from being recommended, however little work it loses.
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/keys.h"
#include "flink/hazards/timeouts.h"
#include "results/recommend/choice/tradeoff.h"
#include "results/survey/review.h"
#include "util/allocate.h"

bool tradeoff_is_given(const struct survey_axis *axis)
{
    return axis->is_condition || strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
}

bool tradeoff_is_varied(const struct survey_axis *axis)
{
    return !tradeoff_is_given(axis) && axis->n_values > 1;
}

bool tradeoff_is_set(const struct survey *survey, const struct survey_point *point, uint32_t axis)
{
    return !tradeoff_is_given(&survey->axes[axis]) && point->values[axis] != SURVEY_NONE &&
           (survey->axes[axis].n_values > 1 || !point->settings[axis].is_current);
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

// Checks one point with each value of an axis.
static void flag_values(const struct survey *survey, uint32_t axis)
{
    bool *is_checked = util_calloc((size_t)survey->axes[axis].n_values + 1, sizeof(*is_checked));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        const uint32_t value = point->values[axis];
        if (point->n_runs > 0 && value != SURVEY_NONE && !is_checked[value]) {
            is_checked[value] = true;
            survey_flag_point(survey, point);
        }
    }
    free(is_checked);
}

void tradeoff_flag_current(const struct survey *survey)
{
    if (survey->fixed == SURVEY_NONE) {
        return;
    }
    const struct survey_point *fixed = &survey->points[survey->fixed];
    survey_flag_point(survey, fixed);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (fixed->settings[a].flagged != NULL) {
            flag_values(survey, a);
        }
    }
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
    return setting->flagged != NULL && !shares_issue(survey, setting, axis) ? setting->flagged
                                                                            : NULL;
}

// The runs are too few to show the risks of these changes.
static const struct hazard *rule_against_change(const struct survey *survey,
                                                const struct survey_point *point, uint32_t axis)
{
    const struct survey_setting *setting = &point->settings[axis];
    const struct survey_point *fixed =
        survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed] : NULL;
    const char *key = survey->axes[axis].key;

    if (tradeoff_is_given(&survey->axes[axis]) ||
        (fixed != NULL && fixed->values[axis] == point->values[axis])) {
        return NULL;
    }
    if (setting->can_stop_logging) {
        return hazard_find("ZERO-PAUSE");
    }
    // The fixes fit these timeouts to every pause up to the longest. The advice simulates only the
    // longest, which another timeout can dominate.
    if (survey->is_advised && fixed != NULL && setting->number < fixed->settings[axis].number &&
        hazard_timeout_sides(key).harmed_if_shorter == SCENARIO_FAILURE_PAUSED) {
        return hazard_find("TIMEOUTS");
    }
    // A fix has shortened the flush interval against a rare hang.
    const bool undoes_fix =
        fixed != NULL && survey->current != SURVEY_NONE && key != NULL &&
        strcmp(key, KEY_FLUSH_INTERVAL) == 0 && setting->number > fixed->settings[axis].number &&
        survey->points[survey->current].settings[axis].number > fixed->settings[axis].number;

    return undoes_fix ? hazard_find("FIRST-SECOND") : NULL;
}

// The estimate decides, so that no seed does. Without the current values, the row that needs the
// least takes their place.
static bool leaves_heap_to_spare(const struct survey *survey, const struct survey_point *point)
{
    uint64_t before_bytes = survey->fixed != SURVEY_NONE
                                ? survey->points[survey->fixed].heap_estimated_bytes
                                : point->heap_estimated_bytes;

    for (uint32_t i = 0; survey->fixed == SURVEY_NONE && i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];

        if (other->n_runs > 0 && !other->pending && other->heap_estimated_bytes < before_bytes) {
            before_bytes = other->heap_estimated_bytes;
        }
    }
    return point->is_current || hazard_heap_has_spare(before_bytes, point->heap_estimated_bytes,
                                                      point->heap_stated_bytes);
}

const struct hazard *tradeoff_rejecting_rule(const struct survey *survey,
                                             const struct survey_point *point)
{
    const struct hazard *rule = NULL;

    for (uint32_t a = 0; rule == NULL && a < survey->n_axes; a++) {
        rule = rule_against_value(survey, point, a);
    }
    if (rule == NULL && (survey_exceeds_heap(point) || !leaves_heap_to_spare(survey, point))) {
        return hazard_find("HEAP");
    }
    for (uint32_t a = 0; rule == NULL && a < survey->n_axes; a++) {
        rule = rule_against_change(survey, point, a);
    }
    return rule;
}
