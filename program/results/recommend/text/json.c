// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer of a sweep as JSON. docs/results.md describes the fields.
#include <math.h>

#include "results/recommend/text/text.h"

void study_point_json(const struct survey *survey, const struct survey_point *point,
                      const char *key, struct results_json *json)
{
    results_json_put_object(json, key);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        results_json_put_string(json, survey->axes[a].name,
                                point->values[a] != SURVEY_NONE ? point->settings[a].text : NULL);
    }
    results_json_end_object(json);
    results_json_put_u64(json, "runs", tradeoff_count(point).runs);
    results_outcomes_json(&point->outcomes, json);
}

static void put_point(struct results_json *json, const char *key, const struct survey *survey,
                      uint32_t index)
{
    static const char *const names[SURVEY_METRICS] = {[SURVEY_LOST_WORK] = "lost_work_ns",
                                                      [SURVEY_DELAY] = "effective_delay_ns",
                                                      [SURVEY_BYTES] = "io_event_store_bytes",
                                                      [SURVEY_REQUESTS] = "io_server_requests"};
    static const char *const groups[LOSS_GROUPS] = {"running", "after_snapshot", "not_stored",
                                                    "restarts"};

    if (index == SURVEY_NONE || survey->points[index].n_runs == 0) {
        results_json_put_string(json, key, NULL);
        return;
    }
    const struct survey_point *point = &survey->points[index];

    results_json_put_object(json, key);
    results_json_put_string(json, "point", point->stored_label);
    study_point_json(survey, point, "values", json);
    for (enum survey_metric m = 0; m < SURVEY_METRICS; m++) {
        if (names[m] != NULL) {
            results_json_put_rounded(json, names[m],
                                     point->all[m].n > 0 ? point->all[m].mean : RESULTS_UNKNOWN);
        }
    }
    results_json_put_object(json, "lost_work_by_group_ns");
    for (enum loss_group group = 0; group < LOSS_GROUPS; group++) {
        results_json_put_rounded(json, groups[group], loss_group_ns(point, group));
    }
    results_json_end_object(json);
    results_json_put_rounded(json, "faultless_bytes", point->faultless_bytes);
    results_json_put_rounded(json, "faultless_requests", point->faultless_requests);
    results_json_put_optional(json, "heap_needed_bytes", point->heap_needed_bytes > 0,
                              (int64_t)point->heap_needed_bytes);
    results_json_end_object(json);
}

// Of the safest rows, that with the least lost work.
static uint32_t find_least_loss(const struct tradeoff *t)
{
    const struct survey_point *points = t->survey->points;
    uint32_t least = t->center;

    for (uint32_t i = 0; i < t->survey->n_points; i++) {
        if (t->rows[i].step >= CHOICE_COSTS_MORE &&
            points[i].all[SURVEY_LOST_WORK].mean < points[least].all[SURVEY_LOST_WORK].mean) {
            least = i;
        }
    }
    return least;
}

static void put_tradeoff(struct results_json *json, const struct tradeoff *t, bool has_best)
{
    const struct survey *survey = t->survey;

    results_json_put_string(json, "status", tradeoff_status_name(t->status));
    results_json_put_string(json, "reason", tradeoff_gap_name(t->gap));
    results_json_put_string(
        json, "recommended",
        t->recommended != SURVEY_NONE ? survey->points[t->recommended].stored_label : NULL);
    if (has_best) {
        results_json_put_string(
            json, "best", t->best != SURVEY_NONE ? survey->points[t->best].stored_label : NULL);
    }
    results_json_put_string(json, "moment", t->setup.moment[0] != '\0' ? t->setup.moment : NULL);
    put_point(json, "current", survey, survey->current);
    put_point(json, "fixed", survey, survey->fixed);
    put_point(json, "least_lost_work", survey,
              t->best != SURVEY_NONE ? find_least_loss(t) : survey->least_lost_work);
    put_point(json, "balanced", survey, t->center);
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
    put_tradeoff(json, &study->tradeoffs[index], true);
    results_json_end_object(json);
}

void study_row_json(const struct study *study, uint32_t index, struct results_json *json)
{
    const struct survey_point *point = &study->survey->points[index];
    const struct tradeoff_row row = study_row(study, index);
    const struct survey_verdict *earlier = study_earlier_verdict(study, index);
    struct results_text reason = {0};

    tradeoff_describe_reason(point, row, &reason);
    if (earlier != NULL) {
        results_json_put_string(json, "verdict", earlier->name);
        results_json_put_string(json, "rule", earlier->rule[0] != '\0' ? earlier->rule : NULL);
        results_json_put_string(json, "reason", earlier->reason);
    } else {
        results_json_put_string(json, "verdict",
                                tradeoff_verdict_name(row, study_recommends(study, index)));
        results_json_put_string(json, "rule", row.rule != NULL ? row.rule->name : NULL);
        results_json_put_string(json, "reason", results_text_string(&reason));
    }
    results_json_put_rounded(json, "faultless_bytes", point->faultless_bytes);
    results_json_put_rounded(json, "faultless_requests", point->faultless_requests);
    results_text_release(&reason);
}

static void put_row(struct results_json *json, const struct study *study, uint32_t index)
{
    const struct survey_point *point = &study->survey->points[index];
    const struct survey *part = study_compared_in(study, point->condition);
    const struct claim lost = tradeoff_lost_change(part, survey_point_index(part, point->id));

    results_json_object(json);
    results_json_put_string(json, "sweep", study->survey->name);
    results_json_put_string(json, "point", point->stored_label);
    study_row_json(study, index, json);
    results_json_put_object(json, "lost_change");
    results_json_put_string(json, "state", claim_state_name(lost.state));
    results_json_put_rounded(json, "change_ppm", 1e4 * lost.change.value);
    results_json_put_rounded(json, "low_ppm", 1e4 * lost.change.interval.low);
    results_json_put_rounded(json, "high_ppm", 1e4 * lost.change.interval.high);
    results_json_end_object(json);
    results_json_put_bool(json, "is_on_front", point->front[SURVEY_BYTES]);
    results_json_end_object(json);
}

// The stored members follow those that were written before them.
static void put_advice(struct results_json *json, const struct study *study)
{
    const struct results_text *members = &study->advice.json;
    struct results_text command = {0};

    study_describe_command(study, &command);
    results_json_put_string(json, "command",
                            command.size > 0 ? results_text_string(&command) : NULL);
    results_text_release(&command);
    size_t size = members->size;

    while (size > 0 && members->data[size - 1] != '}') {
        size--;
    }
    if (size > 2) {
        results_text_char(json->text, ',');
        results_text_bytes(json->text, members->data + 1, size - 2);
        return;
    }
    study_own_options_json(study, json);
    results_json_put_strings(json, "choices", NULL, 0);
}

void study_result_json(const struct study *study, struct results_json *json)
{
    if (!study->is_judged) {
        results_json_put_string(json, "result", NULL);
        return;
    }
    results_json_put_object(json, "result");
    results_judgement_json(&study->result, json);
    results_json_end_object(json);
}

void study_members_json(const struct study *study, struct results_json *json)
{
    const struct survey *survey = study->survey;

    results_json_put_u64(json, "schema", 1);
    results_json_put_string(json, "sweep", survey->name);
    put_tradeoff(json, &study->tradeoffs[study->shown], study->objective == NULL);
    study_result_json(study, json);
    put_advice(json, study);
    results_json_put_bool(json, "depends_on_condition", !study->agrees);
    results_json_put_array(json, "conditions");
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            put_condition(json, study, c);
        }
    }
    results_json_end_array(json);
    if (study->common != SURVEY_NONE) {
        put_point(json, "common", study->pooled, study->common);
    }
    results_json_put_array(json, "rows");
    for (uint32_t i = 0; i < survey->n_points; i++) {
        put_row(json, study, i);
    }
    results_json_end_array(json);
    study_validity_json(survey, json);
}
