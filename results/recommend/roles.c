// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores the marks of the points and their change in lost work, for the view v_setting.
#include <string.h>

#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/statement.h"
#include "results/recommend/study.h"

static bool has_value(const struct survey *survey, const struct survey_point *point,
                      const char *value)
{
    return survey->n_axes > 0 && point->settings[0].text != NULL &&
           strcmp(point->settings[0].text, value) == 0;
}

// `recommended` is a point or SURVEY_NONE. In a sensitivity sweep, a value has the role.
static int store(const struct survey *survey, uint32_t recommended)
{
    struct results_statement s;
    results_statement_init(&s, survey->database.connection,
                           "INSERT OR REPLACE INTO point_role VALUES(?, ?, ?, ?, ?, ?, ?)");
    for (uint32_t i = 0; s.code == SQLITE_OK && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        struct survey_setup setup;
        // SQLite stores NAN as NULL.
        const struct results_change_percent change = survey_lost_change(survey, i);
        s.code = survey_read_setup(survey, point, &setup);
        results_statement_i64(&s, point->id);
        results_statement_text(&s, setup.failure != SCENARIO_FAILURE_COUNT
                                       ? scenario_failure_info(setup.failure)->word
                                       : "other");
        results_statement_i64(&s, survey->is_sensitivity
                                      ? has_value(survey, point, survey->current_value)
                                      : i == survey->current);
        results_statement_i64(&s, survey->is_sensitivity
                                      ? has_value(survey, point, survey->fixed_value)
                                      : i == recommended);
        results_statement_i64(&s, point->is_stopped);
        results_statement_real(&s, change.value);
        results_statement_real(&s, (change.interval.high - change.interval.low) / 2);
        results_statement_execute(&s);
    }
    return results_statement_release(&s);
}

static int store_conditions(const struct survey *survey)
{
    struct study study = {0};
    int code = survey->n_runs > 0 ? study_init(&study, survey) : SQLITE_OK;
    if (survey->n_runs > 0 && !study.has_choice) {
        study_release(&study);
        return code == SQLITE_OK ? store(survey, SURVEY_NONE) : code;
    }
    for (uint32_t c = 0; code == SQLITE_OK && c < survey->n_conditions; c++) {
        bool recommends = survey->n_runs > 0 && tradeoff_is_conclusive(&study.tradeoffs[c]);
        code = store(survey->conditions[c].survey,
                     recommends ? study.tradeoffs[c].balanced : SURVEY_NONE);
    }
    study_release(&study);
    return code;
}

int study_store_roles(const struct survey *survey)
{
    int code = store_conditions(survey);
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_sensitivities; i++) {
        code = store(&survey->sensitivities[i], SURVEY_NONE);
    }
    return code == SQLITE_OK && survey->confirmation != NULL
               ? store(survey->confirmation, SURVEY_NONE)
               : code;
}

int study_store_all_roles(struct results_database *database, bool is_missing_only)
{
    struct results_statement s;
    int64_t version = 0;
    int code = results_database_number(database, "PRAGMA user_version", &version);
    if (code != SQLITE_OK || version < RESULTS_DATABASE_VERSION) {
        return code;
    }
    results_statement_init(&s, database->connection,
                           "SELECT sweep.id FROM sweep JOIN point ON sweep_id = sweep.id"
                           " LEFT JOIN point_role ON point_id = point.id WHERE kind = 'sweep'"
                           " AND " RESULTS_SWEEP_PARENT_SQL " IS NULL GROUP BY sweep.id"
                           " HAVING NOT ? OR count(lost_change_percent) = 0");
    results_statement_i64(&s, is_missing_only);
    while (results_statement_row(&s)) {
        struct survey survey;
        s.code = survey_read_open(&survey, database, sqlite3_column_int64(s.statement, 0));
        s.code = s.code == SQLITE_OK ? study_store_roles(&survey) : s.code;
        survey_release(&survey);
    }
    return results_statement_release(&s);
}
