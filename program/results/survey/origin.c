// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the points of a sweep relate to its scenario, and what was noted about them after their runs.
#include <string.h>

#include "results/database/definition.h"
#include "results/survey/parts.h"

static int load_marks(struct survey *survey)
{
    struct results_statement s;
    survey->rejected = SURVEY_NONE;
    survey_statement(
        survey, &s,
        "WITH noted AS MATERIALIZED (SELECT id,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.rejected') AS rejected,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.rejected_after') AS failure,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL
        ", '$.origin.replaced_faults') AS replaced FROM sweep)"
        " SELECT point.id, is_current, is_fixed, coalesce(is_own_condition, 1),"
        " iif(label = rejected, failure, ''), replaced, condition_label, current_axes,"
        " job_arguments"
        " FROM point JOIN noted ON noted.id = sweep_id"
        " LEFT JOIN point_origin ON point_id = point.id WHERE %s");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        enum scenario_failure_type harmed =
            scenario_failure_find(results_column_text(s.statement, 4));
        if (index == SURVEY_NONE) {
            continue;
        }
        survey->points[index].is_current = sqlite3_column_int(s.statement, 1) != 0;
        survey->points[index].is_fixed = sqlite3_column_int(s.statement, 2) != 0;
        survey->points[index].has_own_condition = sqlite3_column_int(s.statement, 3) != 0;
        survey->points[index].condition_label = survey_column(survey, &s, 6);
        survey->points[index].job_arguments = survey_column(survey, &s, 8);
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            survey->points[index].settings[a].is_current =
                ((uint64_t)sqlite3_column_int64(s.statement, 7) >> a & 1) != 0;
        }
        survey->changes_faults = sqlite3_column_type(s.statement, 5) != SQLITE_NULL;
        survey->n_replaced_faults = (uint32_t)sqlite3_column_int(s.statement, 5);
        if (harmed != SCENARIO_FAILURE_COUNT) {
            survey->rejected = index;
            survey->rejected_after = harmed;
        }
    }
    return results_statement_release(&s);
}

// Tuning sweeps of Recoup 0.4.0 and earlier gave only their finalists all runs.
static void mark_stopped(struct survey *survey)
{
    bool has_finalists = false;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        has_finalists = has_finalists || survey->points[i].n_runs > survey->tuning;
    }
    for (uint32_t i = 0; has_finalists && i < survey->n_points; i++) {
        struct survey_point *point = &survey->points[i];
        point->is_stopped = point->n_runs > 0 && point->n_runs <= survey->tuning &&
                            !point->is_current && !point->is_fixed;
    }
}

static int load_with(struct survey *survey, uint32_t axis)
{
    struct results_statement s;
    struct survey_with *with = NULL;
    uint32_t previous = SURVEY_NONE;
    survey_statement(survey, &s,
                     "SELECT point_id, path, text, count(*) OVER (PARTITION BY point_id)"
                     " FROM axis_with JOIN point ON point.id = point_id WHERE %s AND axis_id = ?"
                     " ORDER BY point_id, axis_with.n");
    results_statement_i64(&s, survey->axes[axis].id);
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        if (index != previous) {
            with = SURVEY_NEW(survey, struct survey_with,
                              (uint64_t)sqlite3_column_int64(s.statement, 3));
            previous = index;
        }
        if (with == NULL || index == SURVEY_NONE) {
            s.code = SQLITE_CORRUPT;
            break;
        }
        struct survey_setting *setting = &survey->points[index].settings[axis];
        with[setting->n_with].path = survey_column(survey, &s, 1);
        with[setting->n_with++].text = survey_column(survey, &s, 2);
        setting->with = with;
    }
    return results_statement_release(&s);
}

// The reasons are in the order of the values of the first axis.
static int load_reasons(struct survey *survey)
{
    struct results_statement s;
    results_statement_init(
        &s, survey->database.connection,
        "SELECT json_extract(definition, '$.axes[0].values[' || key || ']'), value"
        " FROM sweep, json_each(definition, '$.origin.value_reasons')"
        " WHERE sweep_key = ? AND value <> ''");
    results_statement_text(&s, survey->key);
    while (results_statement_row(&s)) {
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const char *value = survey->points[i].settings[0].text;
            if (value != NULL && strcmp(value, results_column_text(s.statement, 0)) == 0) {
                survey->points[i].reason = survey_column(survey, &s, 1);
            }
        }
    }
    return results_statement_release(&s);
}

int survey_load_origins(struct survey *survey)
{
    int code = load_marks(survey);
    code = code == SQLITE_OK ? survey_load_tests(survey) : code;
    if (code == SQLITE_OK && survey->is_sensitivity && survey->n_axes > 0) {
        code = load_reasons(survey);
    }
    if (survey->selection == 1) {
        mark_stopped(survey);
    }
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        code = load_with(survey, a);
    }
    return code;
}

int survey_read_advice(const struct survey *survey, const char *kind, struct results_text *text)
{
    struct results_statement s;
    results_statement_init(&s, survey->database.connection,
                           "SELECT content FROM sweep_advice"
                           " WHERE sweep_key = ? AND condition_label = ? AND kind = ?");
    RESULTS_BIND(&s, survey->key, survey->points[0].condition_label, kind);
    if (results_statement_row(&s)) {
        results_text_add(text, results_column_text(s.statement, 0));
    }
    return results_statement_release(&s);
}
