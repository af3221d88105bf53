// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the points of a sweep relate to its scenario.
#include <string.h>

#include "results/database/definition.h"
#include "results/survey/parts.h"

static int load_marks(struct survey *survey)
{
    struct results_statement s;
    survey_statement(survey, &s,
                     "WITH noted AS MATERIALIZED (SELECT id,"
                     " json_extract(" RESULTS_SWEEP_DEFINITION_SQL
                     ", '$.origin.replaced_faults') AS replaced FROM sweep)"
                     " SELECT point.id, is_current, is_fixed, coalesce(is_own_condition, 1),"
                     " replaced, condition_label, current_axes,"
                     " job_arguments"
                     " FROM point JOIN noted ON noted.id = sweep_id"
                     " LEFT JOIN point_origin ON point_id = point.id WHERE %s");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));

        if (index == SURVEY_NONE) {
            continue;
        }
        survey->points[index].is_current = sqlite3_column_int(s.statement, 1) != 0;
        survey->points[index].is_fixed = sqlite3_column_int(s.statement, 2) != 0;
        survey->points[index].has_own_condition = sqlite3_column_int(s.statement, 3) != 0;
        survey->points[index].condition_label = survey_column(survey, &s, 5);
        survey->points[index].job_arguments = survey_column(survey, &s, 7);
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            survey->points[index].settings[a].is_current =
                ((uint64_t)sqlite3_column_int64(s.statement, 6) >> a & 1) != 0;
        }
        survey->changes_faults = sqlite3_column_type(s.statement, 4) != SQLITE_NULL;
        survey->n_replaced_faults = (uint32_t)sqlite3_column_int(s.statement, 4);
    }
    return results_statement_release(&s);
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

int survey_load_origins(struct survey *survey)
{
    int code = load_marks(survey);
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        code = load_with(survey, a);
    }
    return code;
}
