// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs and the statistics of a survey as CSV or JSON, in a stable order. CSV is in SI base
// units (s, bytes, USD), exact to the nanosecond; JSON keeps the integers of the database, with
// their units in the names.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "results/recommend/choice/result.h"
#include "results/recommend/text/text.h"
#include "results/report/parts.h"
#include "results/run/columns.h"
#include "results/survey/parts.h"
#include "util/json.h"
#include "util/names.h"

#define FIXED_COLUMNS 9

#define VALUE_COLUMNS (RESULTS_COLUMN_COUNT + 1)

// The stored columns, then the derived one.
static const char *column_name(uint32_t i)
{
    return i < RESULTS_COLUMN_COUNT ? results_column(i)->name : "effective_delay_ns";
}

static void export_query(struct results_text *sql)
{
    results_text_add(sql, "SELECT point.id, sweep.name, point.label, run.profile, run.seed,"
                          " run.replication, run.state, run.run_key, run.fingerprint");
    for (uint32_t i = 0; i < VALUE_COLUMNS; i++) {
        results_text_format(sql, ", run.%s", column_name(i));
    }
    results_text_add(sql, " FROM run JOIN point ON point.id = run.point_id JOIN sweep ON"
                          " sweep.id = point.sweep_id WHERE %s"
                          " ORDER BY " SURVEY_POINT_ORDER ", run.seed, run.run_key");
}

static void prepare(struct survey *survey, struct results_statement *s)
{
    struct results_text sql;

    results_text_init(&sql);
    export_query(&sql);
    *s = survey_statement(survey, results_text_string(&sql));
    results_text_release(&sql);
}

// --- CSV -----------------------------------------------------------------------------------------

// Whether a spreadsheet would evaluate the cell. A number with a sign is harmless.
static bool is_formula(const char *value)
{
    if (value[0] == '+' || value[0] == '-') {
        return value[1 + strspn(value + 1, "0123456789.")] != '\0';
    }
    return value[0] != '\0' && strchr("=@\t\r", value[0]) != NULL;
}

static void csv_text(struct results_text *text, const char *value)
{
    value = value != NULL ? value : "";
    const char *text_mark = is_formula(value) ? "'" : "";

    if (strpbrk(value, ",\"\r\n") == NULL) {
        results_text_format(text, "%s%s", text_mark, value);
        return;
    }
    results_text_format(text, "\"%s", text_mark);
    for (; *value != '\0'; value++) {
        results_text_add(text, *value == '"' ? "\"" : "");
        results_text_char(text, *value);
    }
    results_text_char(text, '"');
}

// A count of 10^-9 units as a decimal number, exactly.
static void csv_nano(struct results_text *text, int64_t value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;

    results_text_format(text, "%s%" PRIu64 ".%09" PRIu64, value < 0 ? "-" : "", size / 1000000000,
                        size % 1000000000);
}

static void csv_column_name(struct results_text *text, const char *name)
{
    if (util_ends_with(name, "_ns")) {
        results_text_format(text, ",%.*s_s", (int)(strlen(name) - 3), name);
    } else if (util_ends_with(name, "_nanousd")) {
        results_text_format(text, ",%.*s_usd", (int)(strlen(name) - 8), name);
    } else {
        results_text_format(text, ",%s", name);
    }
}

static void csv_head(const struct survey *survey, struct results_text *text)
{
    results_text_add(text, "point_number,sweep,point");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        results_text_char(text, ',');
        csv_text(text, survey->axes[a].name);
    }
    results_text_add(text, ",profile,seed,replication,state,run_key,fingerprint");
    for (uint32_t i = 0; i < VALUE_COLUMNS; i++) {
        csv_column_name(text, column_name(i));
    }
    results_text_add(text, "\r\n");
}

static void csv_row(const struct survey *survey, sqlite3_stmt *row, struct results_text *text)
{
    uint32_t index = survey_point_index(survey, sqlite3_column_int64(row, 0));

    results_text_u64(text, index + UINT64_C(1));
    for (int i = 1; i < FIXED_COLUMNS; i++) {
        results_text_char(text, ',');
        csv_text(text, (const char *)sqlite3_column_text(row, i));
        for (uint32_t a = 0; i == 2 && a < survey->n_axes; a++) {
            uint32_t value = survey->points[index].values[a];

            results_text_char(text, ',');
            csv_text(text, value == SURVEY_NONE ? "" : survey->axes[a].texts[value]);
        }
    }
    for (uint32_t i = 0; i < VALUE_COLUMNS; i++) {
        const char *name = column_name(i);
        int column = FIXED_COLUMNS + (int)i;

        results_text_char(text, ',');
        if (sqlite3_column_type(row, column) == SQLITE_NULL) {
            continue;
        }
        if (util_ends_with(name, "_ns") || util_ends_with(name, "_nanousd")) {
            csv_nano(text, sqlite3_column_int64(row, column));
        } else {
            results_text_i64(text, sqlite3_column_int64(row, column));
        }
    }
    results_text_add(text, "\r\n");
}

int overview_csv(struct survey *survey, struct results_text *text)
{
    struct results_statement s;

    csv_head(survey, text);
    prepare(survey, &s);
    while (results_statement_row(&s)) {
        csv_row(survey, s.statement, text);
    }
    return results_statement_release(&s);
}

// --- JSON ----------------------------------------------------------------------------------------

static void json_estimate(struct results_json *json, const char *key,
                          const struct results_spread *e)
{
    results_json_key(json, key);
    if (e->n == 0) {
        results_json_null(json);
        return;
    }
    results_json_object(json);
    results_json_put_u64(json, "n", e->n);
    results_json_put_i64(json, "mean", llround(e->mean));
    results_json_key(json, "interval_95");
    if (isfinite(e->low_95)) {
        results_json_array(json);
        results_json_i64(json, llround(e->low_95));
        results_json_i64(json, llround(e->high_95));
        results_json_end_array(json);
    } else {
        results_json_null(json);
    }
    results_json_put_i64(json, "p50", llround(e->p50));
    results_json_put_i64(json, "p95", llround(e->p95));
    results_json_put_i64(json, "max", e->max);
    results_json_end_object(json);
}

static void json_axes(const struct survey *survey, const struct survey_point *point,
                      struct results_json *json)
{
    results_json_put_object(json, "axes");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t value = point->values[a];

        results_json_put_string(json, survey->axes[a].name,
                                value == SURVEY_NONE ? NULL : survey->axes[a].texts[value]);
    }
    results_json_end_object(json);
}

// Only `effective_delay_ns` and `all_runs` include hung runs.
static void json_estimates(const struct survey_point *point, unsigned filter,
                           struct results_json *json)
{
    static const char *const names[SURVEY_METRICS] = {"lost_work_ns", "delay_ns",    "makespan_ns",
                                                      "outage_ns",    "log_lag_ns",  "bytes",
                                                      "requests",     "cost_nanousd"};
    const struct results_spread delay = survey_summarize(point, SURVEY_DELAY, filter);

    json_estimate(json, "effective_delay_ns", &delay);
    for (enum survey_metric m = 0; m < SURVEY_METRICS; m++) {
        const struct results_spread ended = survey_summarize(point, m, filter | RESULTS_NOT_HUNG);

        json_estimate(json, names[m], &ended);
    }
    results_json_put_object(json, "all_runs");
    for (enum survey_metric m = 0; m < SURVEY_METRICS; m++) {
        if (m != SURVEY_DELAY && m != SURVEY_MAKESPAN) {
            const struct results_spread with_hung = survey_summarize(point, m, filter);

            json_estimate(json, names[m], &with_hung);
        }
    }
    results_json_end_object(json);
}

// The index of a condition's best point in the whole survey; SURVEY_NONE if it has no runs.
static uint32_t best_of(const struct survey *survey, uint32_t c)
{
    const struct survey_condition *condition = &survey->conditions[c];

    return condition->survey->least_lost_work != SURVEY_NONE
               ? condition->points[condition->survey->least_lost_work]
               : SURVEY_NONE;
}

// Without a setting, a condition has no alternatives, and the points are compared with each other.
static uint32_t best_beside(const struct study *study, uint32_t condition)
{
    return study->has_choice ? best_of(study->survey, condition) : study->survey->least_lost_work;
}

static void json_point(const struct study *study, uint32_t index, struct results_json *json)
{
    const struct survey *survey = study->survey;
    const struct survey_point *point = &survey->points[index];
    uint32_t best = best_beside(study, point->condition);
    struct results_spread difference;

    results_json_object(json);
    results_json_put_u64(json, "number", index + UINT64_C(1));
    results_json_put_string(json, "point", point->label);
    json_axes(survey, point, json);
    results_json_put_string(json, "condition", survey->conditions[point->condition].label);
    results_json_put_u64(json, "runs", point->n_runs);
    if (!point->pending) {
        results_json_put_string(json, "flagged",
                                point->flagged != NULL ? point->flagged->name : NULL);
    }
    study_row_json(study, index, json);
    results_outcomes_json(&point->outcomes, json);
    results_json_put_u64(json, "runs_with_failover", point->n_failover);
    results_json_put_u64(json, "runs_with_findings", point->n_findings);
    results_json_put_bool(json, "front", point->front[SURVEY_BYTES]);
    results_json_put_bool(json, "near_front", point->is_near_front);
    json_estimates(point, 0, json);
    if (index != best && best != SURVEY_NONE) {
        difference =
            survey_difference(point, &survey->points[best], SURVEY_LOST_WORK, RESULTS_NOT_HUNG);
        json_estimate(json, "lost_work_less_best_ns", &difference);
    }
    results_json_put_object(json, "given_failover");
    json_estimates(point, RESULTS_WITH_FAILOVER, json);
    results_json_end_object(json);
    results_json_end_object(json);
}

static void json_run(const struct survey *survey, sqlite3_stmt *row, struct results_json *json)
{
    static const char *const names[FIXED_COLUMNS] = {
        NULL, NULL, NULL, "profile", "seed", "replication", "state", "run_key", "fingerprint"};

    results_json_object(json);
    results_json_put_u64(json, "point",
                         survey_point_index(survey, sqlite3_column_int64(row, 0)) + UINT64_C(1));
    for (int i = 3; i < FIXED_COLUMNS; i++) {
        if (sqlite3_column_type(row, i) == SQLITE_INTEGER) {
            results_json_put_i64(json, names[i], sqlite3_column_int64(row, i));
        } else {
            results_json_put_string(json, names[i], (const char *)sqlite3_column_text(row, i));
        }
    }
    for (uint32_t i = 0; i < VALUE_COLUMNS; i++) {
        int column = FIXED_COLUMNS + (int)i;

        bool is_known = sqlite3_column_type(row, column) != SQLITE_NULL;
        results_json_put_optional(json, column_name(i), is_known,
                                  sqlite3_column_int64(row, column));
    }
    results_json_end_object(json);
}

static void json_conditions(const struct survey *survey, struct results_json *json)
{
    results_json_put_array(json, "conditions");
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        uint32_t best = best_of(survey, c);

        results_json_object(json);
        results_json_put_string(json, "condition", survey->conditions[c].label);
        results_json_put_optional(json, "best", best != SURVEY_NONE, best + INT64_C(1));
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void json_head(const struct study *study, struct results_json *json)
{
    const struct survey *survey = study->survey;

    results_json_put_i64(json, "schema", 1);
    results_json_put_string(json, "sweep", survey->name);
    results_json_put_string(json, "about", survey->about);
    results_json_put_string(json, "recoup", survey->versions);
    results_json_put_u64(json, "best", best_beside(study, study->shown) + UINT64_C(1));
    results_json_put_string(json, "status", tradeoff_status_name(study_status(study)));
    study_result_json(study, json);
    json_conditions(survey, json);
    study_validity_json(survey, json);
    results_json_put_array(json, "points");
    for (uint32_t i = 0; i < survey->n_points; i++) {
        json_point(study, i, json);
    }
    results_json_end_array(json);
}

int overview_json(struct survey *survey, struct results_text *text)
{
    struct results_statement s;
    struct results_json json;
    struct study study;
    int code = study_decide(&study, survey, NULL);

    code = code == SQLITE_OK ? study_judge(&study) : code;
    if (code == SQLITE_OK) {
        results_json_begin(&json, text);
        json_head(&study, &json);
    }
    study_release(&study);
    if (code != SQLITE_OK) {
        return code;
    }
    results_json_put_array(&json, "runs");
    prepare(survey, &s);
    while (results_statement_row(&s)) {
        json_run(survey, s.statement, &json);
    }
    results_json_end_array(&json);
    results_json_end(&json);
    return results_statement_release(&s);
}
