// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/text/trend.h"

#include <math.h>
#include <string.h>

#include "util/estimate.h"
#include "util/names.h"
#include "util/shown.h"

bool trend_is_the_answer(const struct study *study)
{
    const struct survey *survey = study->survey;
    bool is_answer = survey->n_conditions > 1 && !study_varies_a_setting(survey) &&
                     study_status(study) == RECOMMENDATION_NONE;
    for (uint32_t c = 0; is_answer && c < survey->n_conditions; c++) {
        is_answer = study->tradeoffs[c].verdict == TRADEOFF_NO_CHOICE;
    }
    return is_answer;
}

// It has the fixes, if the sweep has any.
static const struct survey_point *trend_point(const struct study *study, uint32_t condition)
{
    const struct tradeoff *t = &study->tradeoffs[condition];
    return &t->survey->points[t->balanced];
}

static double lost_ns(const struct study *study, uint32_t condition)
{
    return trend_point(study, condition)->all[SURVEY_LOST_WORK].mean;
}

// The only varied condition if its values are numbers, and so ascend with the conditions; or NULL.
static const struct survey_axis *find_numeric_axis(const struct survey *survey)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (axis->is_condition && axis->numeric && axis->n_values == survey->n_conditions) {
            return axis;
        }
    }
    return NULL;
}

// Whether no step between neighbours clearly goes against a direction.
static bool is_monotonic(const struct study *study, enum claim_state against)
{
    for (uint32_t c = 1; c < study->survey->n_conditions; c++) {
        const struct claim step = claims_compare_metric(trend_point(study, c - 1),
                                                        trend_point(study, c), SURVEY_LOST_WORK);
        if (step.state == against) {
            return false;
        }
    }
    return true;
}

static void name_axis(const struct survey_axis *axis, struct results_text *text)
{
    const char *every = strstr(axis->path, ".every");
    const bool is_interval = util_starts_with(axis->path, "faults.") && every != NULL &&
                             strstr(every, "sigma") == NULL && strstr(every, "shape") == NULL;
    if (!is_interval) {
        results_shown(text, survey_axis_title(axis));
        return;
    }
    const char *name = axis->path + strlen("faults.");
    // A fault without a name has its index in the path.
    const bool is_index = name + strspn(name, "0123456789") == every;
    results_text_add(text, is_index ? "the time between `fault-" : "the time between `");
    results_shown_lines(text, name, every > name ? (size_t)(every - name) : 0);
    results_text_add(text, "` faults");
}

// Returns false, and appends nothing, unless the lost work clearly rises or falls along one axis.
static bool describe_slope(const struct study *study, struct util_unit unit,
                           struct results_text *text)
{
    const struct survey_axis *axis = find_numeric_axis(study->survey);
    const uint32_t last = study->survey->n_conditions - 1;
    const struct claim change =
        claims_compare_metric(trend_point(study, 0), trend_point(study, last), SURVEY_LOST_WORK);
    const bool falls = change.state == CLAIM_BETTER;
    char value[RESULTS_UNITS_SIZE];
    if (axis == NULL || !claim_is_clear(&change) ||
        !is_monotonic(study, falls ? CLAIM_WORSE : CLAIM_BETTER)) {
        return false;
    }
    results_text_format(text, "Lost work %s from %s to %s as ", falls ? "falls" : "rises",
                        util_estimate(NULL, unit, lost_ns(study, 0), (double)NAN).text,
                        util_estimate_in(NULL, unit, lost_ns(study, last), (double)NAN).text);
    name_axis(axis, text);
    results_text_add(text, " grows from ");
    results_shown(text, survey_value(axis, 0, value));
    results_text_add(text, " to ");
    results_shown(text, survey_value(axis, last, value));
    return true;
}

static void compare_two_conditions(const struct study *study, struct results_text *text)
{
    const struct claims claims = claims_compare(trend_point(study, study->shown),
                                                trend_point(study, 1 - study->shown), NULL);
    const unsigned clear =
        (claims_with_state(&claims, CLAIM_BETTER) | claims_with_state(&claims, CLAIM_WORSE)) &
        ~CLAIM_IO;
    results_text_add(text, "Compared with ");
    results_shown(text, study->survey->conditions[study->shown].label);
    results_text_add(text, ", ");
    results_shown(text, study->survey->conditions[1 - study->shown].label);
    results_text_add(text, clear != 0 ? " has " : " has no clear difference in lost work or delay");
    claims_list(&claims, clear, text);
}

static void compare_many_conditions(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    uint32_t least = 0;
    uint32_t most = 0;
    for (uint32_t c = 1; c < survey->n_conditions; c++) {
        least = lost_ns(study, c) < lost_ns(study, least) ? c : least;
        most = lost_ns(study, c) > lost_ns(study, most) ? c : most;
    }
    const struct util_unit unit = util_slot_time_unit(lost_ns(study, most));
    if (describe_slope(study, unit, text)) {
        return;
    }
    const struct claim spread = claims_compare_metric(trend_point(study, most),
                                                      trend_point(study, least), SURVEY_LOST_WORK);
    const struct util_estimate high =
        util_estimate_in(NULL, unit, lost_ns(study, most), (double)NAN);
    if (spread.state == CLAIM_SAME) {
        results_text_format(text, "Lost work is about %s in all conditions", high.text);
        return;
    }
    results_text_format(text, "Lost work ranges from %s with ",
                        util_estimate_in(NULL, unit, lost_ns(study, least), (double)NAN).text);
    results_shown(text, survey->conditions[least].label);
    results_text_format(text, " to %s with ", high.text);
    results_shown(text, survey->conditions[most].label);
    results_text_add(text, claim_is_clear(&spread) ? "" : ", but more runs must confirm that");
}

// A run that fails early loses little work, so lost work alone can favour the worst condition.
static void describe_bad_runs(const struct study *study, struct results_text *text)
{
    uint32_t worst = 0;
    for (uint32_t c = 1; c < study->survey->n_conditions; c++) {
        worst = results_outcomes_bad_share(&trend_point(study, c)->outcomes) >
                        results_outcomes_bad_share(&trend_point(study, worst)->outcomes)
                    ? c
                    : worst;
    }
    if (trend_point(study, worst)->outcomes.bad > 0) {
        results_text_add(text, ". With ");
        results_shown(text, study->survey->conditions[worst].label);
        results_text_add(text, ", ");
        results_outcomes_explain(&trend_point(study, worst)->outcomes, text);
    }
}

void trend_describe(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    if (survey->n_conditions == 2) {
        compare_two_conditions(study, text);
    } else {
        compare_many_conditions(study, text);
    }
    results_text_add(text, survey->fixed != survey->current ? ", with the fixes in each" : "");
    describe_bad_runs(study, text);
}
