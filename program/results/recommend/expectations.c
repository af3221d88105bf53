// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/expectations.h"

#include <inttypes.h>

#include "sim/assert.h"
#include "util/shown.h"

static bool misses(const struct survey_point *point)
{
    return point->states_expectations && (point->n_unmet > 0 || survey_misses_bound(point));
}

// Appends why the runs of a point that is not pooled leave `expect` untested, if they do.
static void describe_gap(const struct survey_point *point, bool needs_failure,
                         struct results_text *text)
{
    const struct results_fault_count *absent = results_fault_counts_find_absent(&point->faults);

    if (needs_failure && point->faults.n == 0) {
        results_text_add(
            text,
            "the runs have no failure; add `failure: crash` to the sweep file, or `failure: none`");
    } else if (results_hits_are_few(point->faults.hits)) {
        results_hits_describe_lack(point->faults.hits, text);
    } else if (absent != NULL) {
        results_text_add(text, "the fault ");
        results_fault_count_describe(absent, RESULTS_NOT_INJECTED, text);
    } else if (point->has_unmeasured_expectation) {
        results_text_add(text, "a bound is not tested: " SCENARIO_UNMEASURED_REASON);
    }
    for (uint32_t i = 0; text->size == 0 && i < point->n_bounds; i++) {
        if (point->bounds[i].state == RESULTS_BOUND_UNTESTED) {
            results_text_add(text, "a bound is not tested: ");
            results_text_add(text, point->bounds[i].detail);
        }
    }
}

// `gap` keeps the first reason of an untested row.
static enum expectations_state judge_point(const struct survey_point *point, bool needs_failure,
                                           struct results_text *gap)
{
    if (!point->states_expectations) {
        return EXPECTATIONS_NOT_STATED;
    }
    if (misses(point)) {
        return EXPECTATIONS_MISSED;
    }
    if (point->n_members == 0 && gap->size == 0) {
        describe_gap(point, needs_failure, gap);
    }
    for (uint32_t i = 0; i < point->n_members && gap->size == 0; i++) {
        describe_gap(point->members[i], needs_failure, gap);
    }
    return gap->size > 0 ? EXPECTATIONS_UNTESTED : EXPECTATIONS_MET;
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

static enum expectations_state judge_condition(const struct study *study, uint32_t condition,
                                               bool needs_failure, struct results_text *gap)
{
    if (!study_has_runs(study, condition)) {
        return EXPECTATIONS_NOT_STATED;
    }
    const struct tradeoff *t = &study->tradeoffs[condition];
    const struct survey_point *answer = find_answer(study, condition);
    if (answer != NULL) {
        return judge_point(answer, needs_failure, gap);
    }
    if (!t->survey->points[t->balanced].states_expectations) {
        return EXPECTATIONS_NOT_STATED;
    }
    results_text_add(gap, gap->size == 0 ? "no row is recommended, and none has the current values"
                                         : "");
    return EXPECTATIONS_UNTESTED;
}

enum expectations_state expectations_judge(const struct study *study, bool needs_failure,
                                           struct results_text *gap)
{
    enum expectations_state worst = EXPECTATIONS_NOT_STATED;
    SIM_ASSERT(gap->size == 0);
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const enum expectations_state state = judge_condition(study, c, needs_failure, gap);
        worst = state > worst ? state : worst;
    }
    if (worst == EXPECTATIONS_MET && (study_is_incomplete(study) || study->survey->lacks_runs)) {
        results_text_add(gap, "the sweep lacks runs");
        return EXPECTATIONS_UNTESTED;
    }
    return worst;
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
        const struct survey_point *answer = study_has_runs(study, c) ? find_answer(study, c) : NULL;
        if (answer != NULL && misses(answer)) {
            results_text_add(text, text->size > 0 && text->data[text->size - 1] != '\n' ? " " : "");
            describe_point(study, c, text);
            return;
        }
    }
}
