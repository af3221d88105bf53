// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first line of a sweep's answer: what to apply or set, that the current values stay, or the
// one reason why nothing is recommended.
#include <inttypes.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "results/recommend/expectations.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/parts.h"
#include "results/recommend/text/trend.h"
#include "util/shown.h"

// A finding without options only suppresses a rule.
static uint32_t count_fixes(const struct hazard_report *plan, bool names_tuning)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_finding *finding = &plan->findings[i];
        n += finding->fix.n_options > 0 &&
             !(names_tuning && finding->hazard == hazard_find("TUNING"));
    }
    return n;
}

static const char *explain_no_advice(const struct tradeoff *t)
{
    static const char *const reasons[] = {
        [TRADEOFF_ONE_MOMENT] = "every run has its failure at the same moment",
        [TRADEOFF_INCOMPLETE] = "the sweep is incomplete",
        [TRADEOFF_NO_FAILOVER] = "no JobManager failed, so these runs say nothing about recovery",
        [TRADEOFF_ALL_FLAGGED] = "every compared setting has a known issue",
        [TRADEOFF_HARMFUL] = "every swept value is ruled out, or too many of its runs end badly",
        [TRADEOFF_NO_CHOICE] = "the sweep varies only conditions"};
    const struct survey *survey = t->survey;
    if (reasons[t->verdict] != NULL) {
        return reasons[t->verdict];
    }
    if (survey->is_sensitivity) {
        return "this sweep only shows the effect of a setting";
    }
    return survey->is_sweep ? "the swept values do not clearly differ"
                            : "the database has only single runs";
}

// The shown condition speaks for all only if they agree. A change that was tested under the
// scenario's own condition says nothing about the others. That includes the fixes of a job with a
// sink, which `is_local` stands for.
static void describe_scope(const struct study *study, bool is_local, struct results_text *text)
{
    const struct survey_condition *shown = &study->survey->conditions[study->shown];
    const struct sweep_recommendation *own = &study->tradeoffs[study->shown].recommendation;
    uint32_t n_best = 0;
    uint32_t n_alike = 0;
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const struct sweep_recommendation *r = &study->tradeoffs[c].recommendation;
        n_best += r->best != SURVEY_NONE;
        n_alike += r->best != SURVEY_NONE && r->blocker == own->blocker &&
                   r->changed_axes == own->changed_axes &&
                   (r->status == own->status || !shown->is_own);
    }
    if (!is_local && study->agrees && n_alike > 1 && n_alike == study->n_with_runs) {
        results_text_add(text, " for every value of ");
        table_name_conditions(study->survey, ", ", " and ", text);
    } else if (n_best > 0 && shown->label[0] != '\0' && !study_is_incomplete(study)) {
        results_text_add(text, " for ");
        results_shown(text, shown->label);
    }
}

// The snapshot pause of the fixes was chosen by simulation, so it is named like a tuned value.
// Returns its axis as a set, which is empty unless the chosen row has that value.
static uint64_t find_fixed_pause(const struct tradeoff *t, const struct hazard_report *plan)
{
    const uint32_t axis = tradeoff_find_searched_pause(t->survey);
    const bool is_pasted = axis != SURVEY_NONE && !recommendation_is_blocked(&t->recommendation) &&
                           hazard_report_find(plan, hazard_find("SNAPSHOT-PAUSE")) != NULL;
    const struct survey_point *points = t->survey->points;
    return is_pasted && points[t->balanced].values[axis] == points[t->survey->fixed].values[axis]
               ? SURVEY_AXIS(axis)
               : 0;
}

// That is the rule of the fix that disables job recovery for this reason.
static bool prevents_duplicates(const struct hazard_report *plan)
{
    return hazard_report_find(plan, hazard_find("SINK-TWICE")) != NULL;
}

static void describe_change(const struct tradeoff *t, const struct hazard_report *plan,
                            struct results_text *text)
{
    const struct sweep_recommendation *r = &t->recommendation;
    const uint64_t fixed_pause = find_fixed_pause(t, plan);
    const uint64_t axes = r->changed_axes | fixed_pause;
    const bool has_tuning = axes != 0;
    const uint32_t n_fixes = count_fixes(plan, r->changed_axes != 0) - (fixed_pause != 0 ? 1 : 0);
    if (n_fixes > 0) {
        const struct hazard_option *recovery = hazard_plan_option(plan, KEY_RECOVERY);
        const char *verb = recovery == NULL                       ? "Apply"
                           : strcmp(recovery->value, "true") == 0 ? "Enable job recovery with"
                                                                  : "Disable job recovery with";
        results_text_format(text, "%s %" PRIu32 " fix%s", verb, n_fixes, n_fixes == 1 ? "" : "es");
        results_text_add(text,
                         prevents_duplicates(plan) ? " to prevent wrong output (SINK-TWICE)" : "");
        // The user has asked about these options, and the table shows their costs.
        const uint64_t fixed_axes = tradeoff_fixed_axes(t) & ~axes;
        results_text_add(text, fixed_axes != 0 ? ", including " : "");
        table_describe_values(t->survey, t->balanced, fixed_axes, " ", text);
        results_text_add(text, has_tuning ? ", and set " : "");
    } else {
        results_text_add(text, has_tuning ? "Set " : "Apply the `fixes` of the sweep file");
    }
    table_describe_values(t->survey, t->balanced, axes, " to ", text);
}

static void describe_no_advice(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const bool is_complete = !study_is_incomplete(study);
    results_text_add(text, "No recommendation");
    if (is_complete && !study->has_choice && study_varies_a_setting(study->survey)) {
        // As in a sample of both settings and conditions.
        results_text_add(text, ": each condition has only one setting");
    } else if (is_complete && study->has_choice && !study_has_options(study)) {
        results_text_add(text, ": the answer depends on ");
        table_name_conditions(study->survey, ", ", " and ", text);
    } else if (t->recommendation.blocker != NULL) {
        results_text_format(text, ": %s spoils these runs, and `recoup advise` withholds its fix",
                            t->recommendation.blocker->name);
    } else if (t->verdict == TRADEOFF_FEW_HITS) {
        describe_scope(study, false, text);
        results_text_add(text, ": ");
        tradeoff_describe_few_hits(t, text);
    } else {
        describe_scope(study, false, text);
        results_text_format(text, ": %s", explain_no_advice(t));
    }
}

// No change of options matters as much as an issue that still fails most runs.
static void describe_fatal_issue(const struct tradeoff *t, struct results_text *text)
{
    const struct survey_point *point = &t->survey->points[tradeoff_pasted_point(t)];
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const uint64_t runs = point->outcomes.causes.runs[root];
        const struct hazard *rule = runs > point->outcomes.runs / 2 ? hazard_of_root(root) : NULL;
        if (rule == NULL) {
            continue;
        }
        results_text_format(
            text, "%s runs %s (%s). ", runs == point->outcomes.runs ? "All" : "Most",
            point->outcomes.counts[MODEL_OUTCOME_FAILED] == point->outcomes.bad ? "fail"
                                                                                : "end badly",
            rule->name);
        // The remedy of any other rule can be an option that the advice withholds.
        if (rule->fix == NULL) {
            const char *end = strstr(rule->remedy, ". ");
            results_text_bytes(text, rule->remedy,
                               end != NULL ? (size_t)(end + 1 - rule->remedy)
                                           : strlen(rule->remedy));
            results_text_char(text, ' ');
        }
        return;
    }
}

void sweep_describe_action(const struct study *study, const struct tradeoff_changes *changes,
                           struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct hazard *blocker =
        recommendation_is_blocked(&t->recommendation) ? t->recommendation.blocker : NULL;
    const enum recommendation_status status = study_status(study);
    if (t->verdict == TRADEOFF_HARMFUL && blocker == NULL && study_has_options(study)) {
        describe_fatal_issue(t, text);
    }
    if (trend_is_the_answer(study)) {
        trend_describe(study, text);
    } else if (status == RECOMMENDATION_NONE) {
        describe_no_advice(study, text);
    } else if (blocker == hazard_find("RECOVERY-OFF")) {
        results_text_add(text, "Enable job recovery before you tune");
    } else if (blocker == hazard_find("SINK-TWICE")) {
        if (count_fixes(&changes->plan, true) > 0) {
            describe_change(t, &changes->plan, text);
            results_text_add(text, ". ");
        }
        sink_choice_describe_action(&changes->sink, text);
        results_text_add(text, " before you tune");
    } else if (blocker != NULL) {
        results_text_format(text, "Fix %s%s before you tune", blocker->name,
                            changes->n_issues > 1 || count_fixes(&changes->plan, true) > 1
                                ? " and the other known issues"
                                : "");
    } else if (status == RECOMMENDATION_KEEP) {
        results_text_format(text, "Keep the current values%s",
                            t->verdict == TRADEOFF_UNCLEAR ? " for now" : "");
        describe_scope(study, false, text);
    } else {
        describe_change(t, &changes->plan, text);
        describe_scope(study, t->survey->has_fixes && hazard_forbids_duplicates(&changes->context),
                       text);
    }
    results_text_add(text,
                     status == RECOMMENDATION_UNTESTED ? ", but test that for harm first." : ".");
}

void study_print_closing(const struct study *study, const struct tradeoff_changes *changes,
                         struct results_page *page)
{
    struct results_text text = {0};
    results_text_add(&text, "Result: ");
    if (changes->has_advised && changes->sink.status == SINK_NO_CHOICE) {
        describe_change(&study->tradeoffs[study->shown], &changes->plan, &text);
        results_text_add(&text, " before you tune.");
    } else {
        sweep_describe_action(study, changes, &text);
        study_describe_gain(study, " That gives ", &text);
    }
    expectations_describe_miss(study, &text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
}
