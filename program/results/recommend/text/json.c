// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a sweep as JSON. docs/results.md describes the fields.
#include "flink/hazards/print.h"
#include "flink/hazards/verdict.h"
#include "results/recommend/text/losses.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/text/text.h"

static void put_setting(struct results_json *json, const struct survey *survey,
                        const struct tradeoff_column *column)
{
    static const char *const names[SURVEY_METRICS] = {[SURVEY_LOST_WORK] = "lost_work_ns",
                                                      [SURVEY_DELAY] = "effective_delay_ns",
                                                      [SURVEY_BYTES] = "io_event_store_bytes",
                                                      [SURVEY_REQUESTS] = "io_server_requests"};
    static const char *const groups[LOSS_GROUPS] = {"running", "after_snapshot", "not_stored",
                                                    "restarts"};
    const struct survey_point *point = column->point;
    results_json_key(json, column->name);
    results_json_object(json);
    results_json_put_string(json, "point", point->stored_label);
    results_json_key(json, "values");
    results_json_object(json);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        results_json_put_string(json, survey->axes[a].name, point->settings[a].text);
    }
    results_json_end_object(json);
    results_json_put_u64(json, "runs", point->n_members > 0 ? point->outcomes.runs : point->n_runs);
    results_outcomes_json(&point->outcomes, json);
    for (enum survey_metric m = 0; m < SURVEY_METRICS; m++) {
        if (names[m] != NULL) {
            struct survey_estimate e;
            survey_estimate_exported(point, m, 0, &e);
            results_json_put_rounded(json, names[m], e.n > 0 ? e.mean : RESULTS_UNKNOWN);
        }
    }
    results_json_put_object(json, "lost_work_by_group_ns");
    for (enum loss_group group = 0; group < LOSS_GROUPS; group++) {
        results_json_put_rounded(json, groups[group], loss_group_ns(point, group));
    }
    results_json_end_object(json);
    results_json_put_rounded(json, "faultless_bytes", point->faultless_bytes);
    results_json_put_rounded(json, "faultless_requests", point->faultless_requests);
    results_json_put_rounded(json, "heap_needed_bytes",
                             point->heap_needed_bytes > 0 ? (double)point->heap_needed_bytes
                                                          : RESULTS_UNKNOWN);
    results_json_end_object(json);
}

static void put_lines(struct results_json *json, const struct tradeoff_changes *changes)
{
    results_json_key(json, "lines");
    results_json_array(json);
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        const struct hazard_finding *finding = &changes->plan.findings[i];
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (hazard_plan_sets_again(&changes->plan, &finding->fix.options[k])) {
                continue;
            }
            results_json_object(json);
            hazard_option_json(&changes->context, &finding->fix.options[k], json);
            results_json_put_string(json, "rule", finding->hazard->name);
            results_json_put_string(json, "cost", finding->fix.cost);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}

// Scripts look up a setting in these lists even if most of its runs fail.
static bool has_empty_range(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    return tradeoff->verdict == TRADEOFF_HARMFUL && survey_has_unified_rule(survey) &&
           survey->axes[axis].is_log_setting;
}

static void put_possible_choices(struct results_json *json, const struct tradeoff *tradeoff)
{
    const struct survey *survey = tradeoff->survey;
    results_json_put_object(json, "possible_choices");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t low = 0;
        uint32_t high = 0;
        if (tradeoff_find_possible_choices(tradeoff, a, &low, &high)) {
            results_json_put_array(json, survey->axes[a].name);
            for (uint32_t v = low; v <= high; v++) {
                results_json_string(json, survey_stored_value(survey, a, v));
            }
            results_json_end_array(json);
        } else if (has_empty_range(tradeoff, a)) {
            results_json_put_array(json, survey->axes[a].name);
            results_json_end_array(json);
        }
    }
    results_json_end_object(json);
}

static void put_claim(struct results_json *json, const char *key, const struct claim *claim)
{
    const double ppm_per_percent = 1e4;
    const struct results_interval *interval = &claim->change.interval;
    results_json_put_object(json, key);
    results_json_put_string(json, "state", claim_state_name(claim->state));
    results_json_put_rounded(json, "change_ppm", ppm_per_percent * claim->change.value);
    results_json_put_rounded(json, "low_ppm", ppm_per_percent * interval->low);
    results_json_put_rounded(json, "high_ppm", ppm_per_percent * interval->high);
    results_json_end_object(json);
}

static void put_claims(struct results_json *json, const char *key, const struct claims *claims)
{
    static const char *const names[CLAIM_METRICS] = {"outcomes", "lost_work", "delay", "bytes",
                                                     "requests"};
    if (claims->baseline == NULL) {
        return;
    }
    results_json_put_object(json, key);
    results_json_put_string(json, "baseline", claims->baseline->stored_label);
    results_json_put_string(json, "point", claims->candidate->stored_label);
    results_json_put_string(json, "failure", scenario_failure_info(claims->failure)->word);
    for (enum claim_metric metric = 0; metric < CLAIM_METRICS; metric++) {
        put_claim(json, names[metric], &claims->of[metric]);
    }
    results_json_end_object(json);
}

static void put_tradeoff(struct results_json *json, const struct tradeoff *tradeoff,
                         enum recommendation_status status)
{
    const struct survey *survey = tradeoff->survey;
    struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX];
    const struct sweep_recommendation *r = &tradeoff->recommendation;
    const bool has_point =
        r->point != SURVEY_NONE && !recommendation_is_blocked(r) && status != RECOMMENDATION_NONE;
    results_json_put_string(json, "status", recommendation_status_name(status));
    results_json_put_string(json, "recommended",
                            has_point ? survey->points[r->point].stored_label : NULL);
    results_json_put_string(json, "blocker", r->blocker != NULL ? r->blocker->name : NULL);
    results_json_put_string(json, "verdict", tradeoff_verdict_name(tradeoff->verdict));
    results_json_put_string(json, "moment",
                            tradeoff->setup.moment[0] != '\0' ? tradeoff->setup.moment : NULL);
    for (uint32_t c = 0, n = tradeoff_columns(tradeoff, columns); c < n; c++) {
        put_setting(json, survey, &columns[c]);
    }
    results_json_put_array(json, "no_effect");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (tradeoff->has_no_effect[a] && !tradeoff_is_given(&survey->axes[a])) {
            results_json_string(json, survey->axes[a].name);
        }
    }
    results_json_end_array(json);
    results_json_put_object(json, "equally_good");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        bool is_good[SURVEY_GROUPS_MAX];
        if (!tradeoff_has_range(tradeoff, a) && !has_empty_range(tradeoff, a)) {
            continue;
        }
        (void)tradeoff_find_good_values(tradeoff, a, is_good);
        results_json_put_array(json, survey->axes[a].name);
        for (uint32_t v = 0; v < SURVEY_GROUPS_MAX; v++) {
            if (is_good[v]) {
                results_json_string(json, survey_stored_value(survey, a, v));
            }
        }
        results_json_end_array(json);
    }
    results_json_end_object(json);
    put_possible_choices(json, tradeoff);
    results_json_put_object(json, "comparisons");
    put_claims(json, "tuning", &tradeoff->change);
    put_claims(json, "overall", &tradeoff->overall);
    put_claims(json, "forgone", &tradeoff->forgone);
    results_json_end_object(json);
}

static void put_condition(struct results_json *json, const struct study *study, uint32_t index)
{
    const struct survey_condition *condition = &study->survey->conditions[index];
    const struct survey *survey = condition->survey;
    results_json_object(json);
    results_json_put_object(json, "values");
    for (uint32_t a = 0; !survey->is_sensitivity && a < survey->n_axes; a++) {
        if (survey->axes[a].is_condition) {
            results_json_put_string(json, survey->axes[a].name, survey->points[0].settings[a].text);
        }
    }
    results_json_end_object(json);
    results_json_put_bool(json, "is_own", condition->is_own);
    put_tradeoff(json, &study->tradeoffs[index], study->tradeoffs[index].recommendation.status);
    results_json_end_object(json);
}

void study_row_json(const struct survey *survey, uint32_t point, struct tradeoff_row row,
                    struct results_json *json)
{
    struct results_text reason = {0};
    tradeoff_describe_reason(survey, point, row, &reason);
    results_json_put_string(json, "verdict", tradeoff_grade_name(row.grade));
    results_json_put_string(json, "rule", row.rule != NULL ? row.rule->name : NULL);
    results_json_put_string(json, "reason", results_text_string(&reason));
    results_json_put_rounded(json, "faultless_bytes", survey->points[point].faultless_bytes);
    results_json_put_rounded(json, "faultless_requests", survey->points[point].faultless_requests);
    results_text_release(&reason);
}

static void put_standing(struct results_json *json, const struct study *study,
                         const struct survey_point *point)
{
    const struct survey *part = study_compared_in(study, point->condition);
    const struct claim lost = claims_lost_change(part, survey_point_index(part, point->id));
    put_claim(json, "lost_change", &lost);
    results_json_put_bool(json, "is_on_front", point->front[SURVEY_BYTES]);
}

static void put_rows(struct results_json *json, const struct study *study)
{
    const struct survey *whole = study->survey;
    results_json_put_array(json, "rows");
    for (uint32_t k = 0; k <= (whole->hides_sensitivities ? 0 : whole->n_sensitivities); k++) {
        const struct survey *survey = k > 0 ? &whole->sensitivities[k - 1] : whole;
        for (uint32_t i = 0; i < survey->n_points; i++) {
            results_json_object(json);
            results_json_put_string(json, "sweep", survey->name);
            results_json_put_string(json, "point", survey->points[i].stored_label);
            study_row_json(survey, i,
                           k == 0 ? study_row(study, i) : study_sensitivity_row(study, survey, i),
                           json);
            if (k == 0) {
                put_standing(json, study, &survey->points[i]);
            }
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}

void study_json(const struct study *study, const struct tradeoff_changes *changes,
                struct results_text *text)
{
    const struct survey *survey = study->survey;
    struct results_json json;
    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "sweep", survey->name);
    put_tradeoff(&json, &study->tradeoffs[study->shown], study_status(study));
    put_lines(&json, changes);
    tradeoff_issues_json(changes, study->tradeoffs[study->shown].survey, &json);
    sink_choice_json(&changes->sink, &json);
    results_json_put_bool(&json, "is_tested_for_harm",
                          study->tradeoffs[study->shown].recommendation.test != NULL &&
                              study_find_untested(study) == SURVEY_NONE);
    results_json_key(&json, "harm_tests");
    survey_tests_json(survey->tests, &json);
    hazard_verdict_json(&changes->context, &changes->plan, &json);
    hazard_suppressions_json(&changes->context, &changes->plan, &json);
    results_json_put_bool(&json, "depends_on_condition", !study->agrees);
    results_json_put_array(&json, "conditions");
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            put_condition(&json, study, c);
        }
    }
    results_json_end_array(&json);
    if (study->common != SURVEY_NONE) {
        put_setting(
            &json, study->pooled,
            &(struct tradeoff_column){"common", NULL, &study->pooled->points[study->common]});
    }
    put_rows(&json, study);
    study_validity_json(survey, &json);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}
