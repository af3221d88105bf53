// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an objective adds to the JSON of a sweep's answer. Means of counts are in thousandths.
#include <sqlite3.h>
#include <string.h>

#include "results/recommend/objective/parts.h"
#include "results/recommend/text/text.h"
#include "results/survey/review.h"
#include "util/allocate.h"

static void put_value(struct results_json *json, const char *key, const char *unit, double value)
{
    results_json_put_rounded(json, key, strcmp(unit, "count") == 0 ? 1e3 * value : value);
}

static void put_unit(struct results_json *json, const char *unit)
{
    results_json_put_string(json, "unit", strcmp(unit, "count") == 0 ? "milli-count" : unit);
}

static void put_estimate(struct results_json *json, const char *key, const char *unit, double value,
                         struct results_interval interval)
{
    put_value(json, key, unit, value);
    put_value(json, "low_95", unit, interval.low);
    put_value(json, "high_95", unit, interval.high);
}

static void put_question(const struct recommend_question *q, struct results_json *json)
{
    results_json_put_string(json, "minimize", q->goal.text);
    results_json_put_string(json, "across", q->across);
    put_unit(json, q->goal.unit);
    results_json_put_array(json, "at_most");
    for (const struct recommend_bound *b = q->bounds; b < q->bounds + q->n_bounds; b++) {
        results_json_object(json);
        results_json_put_string(json, "bound", b->text);
        put_unit(json, b->metric->unit);
        put_value(json, "limit", b->metric->unit, (double)b->limit);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_measured(const struct recommendation *r, const char *key, const char *unit,
                         const struct recommend_measured *measured, struct results_json *json)
{
    put_estimate(json, key, unit, measured->value, measured->interval);
    if (r->question->across != NULL) {
        results_json_put_string(json, "worst_condition",
                                r->opened.conditions[measured->worst->condition].label);
        put_value(json, "worst", unit, measured->worst_value);
    }
}

static void put_bounds(const struct recommendation *r, uint32_t index, struct results_json *json)
{
    results_json_put_array(json, "bounds");
    for (uint32_t b = 0; b < r->question->n_bounds; b++) {
        const struct recommend_bound *bound = &r->question->bounds[b];
        const struct recommend_measured *measured = &r->points[index].bounds[b];

        results_json_object(json);
        put_measured(r, "value", bound->metric->unit, measured, json);
        if (!survey_measures(&r->survey->points[index], bound->metric)) {
            results_json_put_bool(json, "not_tested", true);
        }
        results_json_put_bool(json, "meets", measured->value <= (double)bound->limit);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_difference(const struct recommendation *r, struct results_json *json)
{
    const struct recommend_difference *d = &r->difference;

    results_json_put_object(json, "difference");
    results_json_put_u64(json, "pairs", d->goal.n);
    put_estimate(json, "mean", r->question->goal.unit, d->goal.mean, d->goal.interval);
    results_json_put_bool(json, "clear", d->goal.clear);
    results_json_put_string(json, "claim", claim_state_name(d->claim.state));
    results_json_put_bool(json, "too_few_common_runs", d->lacks_common_runs);
    results_json_end_object(json);
}

static void put_point(const struct recommendation *r, const char *key, uint32_t index,
                      struct results_json *json)
{
    const struct recommend_goal *goal = &r->question->goal;

    if (index == SURVEY_NONE) {
        results_json_put_string(json, key, NULL);
        return;
    }
    const struct survey_point *point = &r->survey->points[index];

    results_json_put_object(json, key);
    results_json_put_string(json, "point", recommend_label(point));
    results_json_put_string(json, "command", point->command[0] != '\0' ? point->command : NULL);
    study_point_json(r->survey, point, "axes", json);
    results_json_put_string(json, "flagged", point->flagged != NULL ? point->flagged->name : NULL);
    results_json_put_u64(json, "failed_over", recommend_count_failovers(point));
    put_measured(r, goal->statistic.kind == SCENARIO_MEAN ? "mean" : "value", goal->unit,
                 &r->points[index].goal, json);
    put_bounds(r, index, json);
    if (index == r->runner_up) {
        put_difference(r, json);
    }
    results_json_end_object(json);
}

static void put_findings(const struct recommendation *r, struct results_json *json)
{
    const struct survey_point *answer = &r->survey->points[r->answer];
    struct survey_review review;
    const int code = survey_review_init(&review, r->survey, answer);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    results_violations_json(review.restored ? &review.context : NULL, answer->violations,
                            answer->n_violations, json);
    survey_review_release(&review);
}

void recommend_json(const struct recommendation *r, struct results_text *text)
{
    struct results_json json;

    results_json_begin(&json, text);
    study_members_json(&r->study, &json);
    if (r->study.objective != NULL) {
        const bool is_found = r->objective.point != SURVEY_NONE;

        put_question(r->question, &json);
        results_json_put_bool(&json, "selects_condition", r->selects_condition);
        results_json_put_bool(&json, "found", is_found);
        put_point(r, "best", r->objective.point, &json);
        put_point(r, "nearest", is_found ? SURVEY_NONE : r->answer, &json);
        put_point(r, "runner_up", r->runner_up, &json);
        put_findings(r, &json);
    }
    results_json_end(&json);
}
