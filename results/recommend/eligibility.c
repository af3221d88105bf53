// SPDX-License-Identifier: GPL-3.0-or-later
//
// What keeps a point from being recommended, however little work it loses.
#include <string.h>

#include "results/recommend/earlier_rules.h"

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

// Whether a value lies between the current one and one that no rule rejects.
static bool is_toward_sound_value(const struct survey *survey, uint32_t axis, uint32_t value)
{
    uint32_t current = survey->points[survey->fixed].values[axis];
    for (uint32_t i = 0; survey->axes[axis].numeric && i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        if (other->n_runs > 0 && !other->pending && other->settings[axis].flagged == NULL &&
            (value < current ? other->values[axis] < value : other->values[axis] > value)) {
            return true;
        }
    }
    return false;
}

// The fixes of a tuning sweep have dealt with the current values, which the user may have accepted.
// A value that has less of the same problem is then acceptable too.
static const struct hazard *rule_against_value(const struct survey *survey,
                                               const struct survey_point *point, uint32_t axis)
{
    const struct hazard *rule = point->settings[axis].flagged;
    if (rule == NULL || survey->tuning == 0 || survey->fixed == SURVEY_NONE) {
        return rule;
    }
    const struct survey_point *fixed = &survey->points[survey->fixed];
    bool is_milder = selection_rule_of(survey)->checks_output && rule->is_milder_if_shorter &&
                     survey->axes[axis].numeric && point->values[axis] < fixed->values[axis];
    bool is_accepted =
        point->values[axis] == fixed->values[axis] ||
        (selection_rule_of(survey)->has_safeguards && rule == fixed->settings[axis].flagged &&
         (is_milder || is_toward_sound_value(survey, axis, point->values[axis])));
    return is_accepted ? NULL : rule;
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
    return introduces_zero_pause(survey, point) ? hazard_find("ZERO-PAUSE") : NULL;
}

// Frequent large snapshots slow every run down, which neither lost work nor delay shows.
bool tradeoff_slows_job(const struct survey *survey, const struct survey_point *point)
{
    return survey->tuning > 0 && survey->fixed != SURVEY_NONE &&
           survey_slowdown(&survey->points[survey->fixed], point) > RESULTS_SLOWDOWN_MAX;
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
