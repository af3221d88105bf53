// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/expectations.h"

#include <inttypes.h>

#include "sim/assert.h"
#include "util/shown.h"

static enum expectations_state judge_point(const struct survey_point *point)
{
    if (!point->states_expectations) {
        return EXPECTATIONS_NOT_STATED;
    }
    if (point->n_unmet > 0 || survey_misses_bound(point)) {
        return EXPECTATIONS_MISSED;
    }
    const bool has_gap =
        point->has_unmeasured_expectation || results_hits_are_few(point->faults.hits) ||
        results_bounds_have(point->bounds, point->n_bounds, RESULTS_BOUND_UNTESTED);
    return has_gap ? EXPECTATIONS_UNTESTED : EXPECTATIONS_MET;
}

// Without a recommendation, the user stays with the current values. Returns NULL if the sweep has
// no row with those.
static const struct survey_point *find_answer(const struct study *study, uint32_t condition)
{
    const struct tradeoff *t = &study->tradeoffs[condition];
    const struct survey *survey = t->survey;
    if (t->recommendation.point != SURVEY_NONE) {
        return &survey->points[t->recommendation.point];
    }
    if (survey->current != SURVEY_NONE && survey->points[survey->current].n_runs > 0) {
        return &survey->points[survey->current];
    }
    return study->has_choice ? NULL : &survey->points[t->balanced];
}

static enum expectations_state judge_condition(const struct study *study, uint32_t condition)
{
    if (!study_has_runs(study, condition)) {
        return EXPECTATIONS_NOT_STATED;
    }
    const struct tradeoff *t = &study->tradeoffs[condition];
    const struct survey_point *answer = find_answer(study, condition);
    if (answer != NULL) {
        return judge_point(answer);
    }
    return t->survey->points[t->balanced].states_expectations ? EXPECTATIONS_UNTESTED
                                                              : EXPECTATIONS_NOT_STATED;
}

enum expectations_state expectations_judge(const struct study *study)
{
    enum expectations_state worst = EXPECTATIONS_NOT_STATED;
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const enum expectations_state state = judge_condition(study, c);
        worst = state > worst ? state : worst;
    }
    const bool lacks_runs = study_is_incomplete(study) || study->survey->lacks_runs;
    return worst == EXPECTATIONS_MET && lacks_runs ? EXPECTATIONS_UNTESTED : worst;
}

static void describe_point(const struct study *study, uint32_t condition, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[condition];
    const struct survey_point *point = find_answer(study, condition);
    SIM_ALWAYS(point != NULL);
    const char *label = study->survey->conditions[condition].label;
    results_text_add(text, "With ");
    if (recommendation_is_final(&t->recommendation) && t->recommendation.point != SURVEY_NONE) {
        results_text_format(text, "the recommended values%s", label[0] != '\0' ? " and " : "");
        results_shown(text, label);
    } else {
        results_shown(text, point->label);
    }
    if (point->n_unmet > 0 && point->n_members > 0) {
        results_text_add(text, ", runs of some conditions miss the scenario's `expect`.");
    } else if (point->n_unmet > 0) {
        results_text_format(text, ", %" PRIu32 " of %" PRIu32 " runs miss the scenario's `expect`.",
                            point->n_unmet, point->n_runs);
    } else {
        results_text_add(text, ", the runs miss a bound of the scenario's `expect`.");
    }
}

void expectations_describe_miss(const struct study *study, struct results_text *text)
{
    const uint32_t n = study->survey->n_conditions;
    // The action is about the shown condition, so that comes first.
    for (uint32_t i = 0; i < n; i++) {
        const uint32_t c = (study->shown + i) % n;
        if (judge_condition(study, c) == EXPECTATIONS_MISSED) {
            results_text_add(text, text->size > 0 && text->data[text->size - 1] != '\n' ? " " : "");
            describe_point(study, c, text);
            return;
        }
    }
}
