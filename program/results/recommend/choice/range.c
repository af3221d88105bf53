// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values of a recovery setting that lose about the same work, and those that more runs could
// choose.
#include "results/recommend/choice/choice.h"
#include "results/recommend/choice/earlier_rules.h"
#include "util/shown.h"

enum value_grade { UNTRIED, POOR, GOOD };

bool tradeoff_has_range(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_axis *values = &survey->axes[axis];
    // An objective has its own rule. Where the choice was overruled, its equally good values are no
    // longer an alternative.
    bool stands = tradeoff->verdict == TRADEOFF_KEEP || tradeoff->verdict == TRADEOFF_CONFIRMED ||
                  tradeoff->verdict == TRADEOFF_UNCONFIRMED ||
                  tradeoff->verdict == TRADEOFF_ONE_MOMENT ||
                  tradeoff->verdict == TRADEOFF_KNOWN_ISSUE ||
                  (tradeoff->verdict == TRADEOFF_UNCLEAR && !selection_is_earlier(survey));
    return stands && values->is_log_setting && !values->is_condition && values->numeric &&
           values->n_values <= SURVEY_GROUPS_MAX && !selection_rule_of(survey)->has_stopped &&
           !survey->is_sensitivity &&
           survey->points[tradeoff->balanced].values[axis] != SURVEY_NONE;
}

// A current value that stays for lack of evidence does not lose about as little as the best one.
static bool has_guess(const struct tradeoff *t, uint32_t axis)
{
    for (uint32_t i = 0; i < t->survey->n_points; i++) {
        if (t->rows[i].grade == TRADEOFF_BEST_GUESS &&
            (!t->survey->is_stepwise || tradeoff_is_in_table(t, axis, i))) {
            return true;
        }
    }
    return false;
}

// Returns false if the axis has no equally good values.
static bool grade(const struct tradeoff *tradeoff, uint32_t axis,
                  enum value_grade grades[SURVEY_GROUPS_MAX])
{
    const struct survey *survey = tradeoff->survey;
    if (!tradeoff_has_range(tradeoff, axis)) {
        return false;
    }
    const bool is_choice_good = !has_guess(tradeoff, axis);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        uint32_t value = survey->points[i].values[axis];
        // The choice of a step has the grade of a later step.
        bool is_good = tradeoff->rows[i].grade == TRADEOFF_EQUALLY_GOOD ||
                       tradeoff->rows[i].grade == TRADEOFF_BEST_GUESS ||
                       (is_choice_good && value == survey->points[tradeoff->balanced].values[axis]);
        if (value != SURVEY_NONE && tradeoff_is_in_table(tradeoff, axis, i)) {
            grades[value] = is_good ? GOOD : POOR;
        }
    }
    return true;
}

uint32_t tradeoff_find_good_values(const struct tradeoff *tradeoff, uint32_t axis,
                                   bool is_good[SURVEY_GROUPS_MAX])
{
    enum value_grade grades[SURVEY_GROUPS_MAX] = {UNTRIED};
    uint32_t n_good = 0;
    (void)grade(tradeoff, axis, grades);
    for (uint32_t v = 0; v < SURVEY_GROUPS_MAX; v++) {
        is_good[v] = grades[v] == GOOD;
        n_good += is_good[v] ? 1 : 0;
    }
    return n_good;
}

uint32_t tradeoff_describe_range(const struct tradeoff *tradeoff, uint32_t axis,
                                 struct results_text *text)
{
    const struct survey_axis *values = &tradeoff->survey->axes[axis];
    enum value_grade grades[SURVEY_GROUPS_MAX] = {UNTRIED};
    uint32_t n_good = 0;
    // Next to a guess, a range that omits the current value would suggest a clear difference.
    if (!grade(tradeoff, axis, grades) || has_guess(tradeoff, axis)) {
        return 0;
    }
    for (uint32_t first = 0, end = 0; first < values->n_values; first = end + 1) {
        uint32_t last = first;
        end = first;
        if (grades[first] != GOOD) {
            continue;
        }
        results_text_add(text, n_good > 0 ? ", " : "");
        for (; end < values->n_values && grades[end] != POOR; end++) {
            last = grades[end] == GOOD ? end : last;
            n_good += grades[end] == GOOD ? 1 : 0;
        }
        results_shown(text, values->texts[first]);
        if (last > first) {
            results_text_add(text, " to ");
            results_shown(text, values->texts[last]);
        }
    }
    return n_good;
}

bool tradeoff_find_possible_choices(const struct tradeoff *tradeoff, uint32_t axis, uint32_t *low,
                                    uint32_t *high)
{
    const struct survey *survey = tradeoff->survey;
    bool is_contender[SURVEY_GROUPS_MAX] = {false};
    *low = *high = survey->points[tradeoff->balanced].values[axis];
    if (!tradeoff_has_range(tradeoff, axis) || selection_is_earlier(survey)) {
        return false;
    }
    choice_find_contenders(tradeoff, axis, is_contender);
    for (uint32_t value = 0; value < SURVEY_GROUPS_MAX; value++) {
        *low = is_contender[value] && value < *low ? value : *low;
        *high = is_contender[value] && value > *high ? value : *high;
    }
    return true;
}
