// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the decision of a sweep into the tables point_role, decision and step.
#include "results/recommend/store_decision.h"

#include <string.h>

#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/statement.h"
#include "results/recommend/choice/earlier_rules.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/text/text.h"

#define OF_SWEEP_SQL                                                                               \
    " point_id IN (SELECT point.id FROM point JOIN sweep ON sweep.id = sweep_id WHERE sweep_key "  \
    "= ?)"

static bool is_current(const struct survey *survey, uint32_t point)
{
    const char *value = survey->n_axes > 0 ? survey->points[point].settings[0].text : NULL;
    return survey->is_sensitivity ? value != NULL && strcmp(value, survey->current_value) == 0
                                  : point == survey->current;
}

// `survey` is the one in which the point is compared. SQLite stores NAN as NULL.
static void store_row(struct results_statement *s, const struct survey *survey, uint32_t index,
                      struct tradeoff_row row, enum recommendation_status status)
{
    const struct survey_point *point = &survey->points[index];
    const struct claim lost = claims_lost_change(survey, index);
    const struct results_change_percent change = lost.change;
    const struct results_interval *interval = &change.interval;
    struct results_text reason = {0};
    struct survey_setup setup;
    s->code = survey_read_setup(survey, point, &setup);
    tradeoff_describe_reason(survey, index, row, &reason);
    results_statement_i64(s, point->id);
    results_statement_text(s, setup.failure != SCENARIO_FAILURE_COUNT
                                  ? scenario_failure_info(setup.failure)->word
                                  : "other");
    results_statement_i64(s, is_current(survey, index));
    results_statement_i64(s, row.grade == TRADEOFF_RECOMMENDED);
    results_statement_i64(s, point->is_stopped);
    results_statement_real(s, change.value);
    // The interval is not symmetric, and its margin must not suggest a saving of over 100%.
    double margin = (interval->high - interval->low) / 2;
    results_statement_real(s,
                           isfinite(margin) ? fmin(margin, 100 + change.value) : RESULTS_UNKNOWN);
    results_statement_real(s, interval->low);
    results_statement_real(s, isfinite(interval->high) ? interval->high : RESULTS_UNKNOWN);
    results_statement_text(s, tradeoff_grade_name(row.grade));
    results_statement_text(s, row.rule != NULL ? row.rule->name : "");
    results_statement_text(s, results_text_string(&reason));
    results_statement_i64(s, point->n_runs);
    results_statement_text(s, claim_state_name(lost.state));
    results_statement_i64(s, point->front[SURVEY_BYTES] && !survey->is_sensitivity);
    RESULTS_EXECUTE(s, recommendation_status_name(status));
    results_text_release(&reason);
}

// The table of a timeout can be complete while its sweep is not, which then recommends nothing.
static struct tradeoff_row dependent_row(const struct study *study, const struct survey *survey,
                                         uint32_t point)
{
    const bool has_answer = study != NULL && !study_is_incomplete(study);
    return has_answer || survey_predates_status(survey)
               ? study_sensitivity_row(study, survey, point)
               : (struct tradeoff_row){0};
}

static int store_rows(const struct survey *survey, const struct study *study)
{
    struct results_statement s;
    results_statement_init(
        &s, survey->database.connection,
        "INSERT OR REPLACE INTO point_role"
        " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?, ''), ?, 0, ?, ?, ?, ?)");
    for (uint32_t i = 0; s.code == SQLITE_OK && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (study != NULL && survey == study->survey) {
            const struct survey *part = study_compared_in(study, point->condition);
            store_row(&s, part, survey_point_index(part, point->id), study_row(study, i),
                      study->tradeoffs[point->condition].recommendation.status);
        } else {
            store_row(&s, survey, i, dependent_row(study, survey, i),
                      study != NULL ? study_status(study) : RECOMMENDATION_NONE);
        }
    }
    return results_statement_release(&s);
}

// Executes a statement with one text and some numbers.
static int execute(const struct survey *survey, const char *sql, const char *text,
                   const int64_t *numbers, size_t n)
{
    struct results_statement s;
    results_statement_init(&s, survey->database.connection, sql);
    results_statement_text(&s, text);
    for (size_t i = 0; i < n; i++) {
        results_statement_i64(&s, numbers[i]);
    }
    results_statement_execute(&s);
    return results_statement_release(&s);
}

static int store_tradeoff(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *points = survey->points;
    const struct sweep_recommendation *r = &t->recommendation;
    struct results_statement s;
    results_statement_init(&s, survey->database.connection,
                           "INSERT INTO decision VALUES(?, ?, ?, ?, ?, ?, ?, ?)");
    RESULTS_EXECUTE(&s, points[t->balanced].id, points[t->least].id,
                    tradeoff_verdict_name(t->verdict), t->n_new_seeds,
                    recommendation_status_name(r->status),
                    results_optional(r->point != SURVEY_NONE, points[t->balanced].id),
                    r->changed_axes, r->blocker != NULL ? r->blocker->name : NULL);
    int code = results_statement_release(&s);
    bool has_steps = survey->is_stepwise && survey->fixed != SURVEY_NONE;
    for (uint32_t a = 0; has_steps && a < survey->n_axes; a++) {
        for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
            const int64_t row[] = {points[i].id, a, points[t->path.centers[a]].id, t->path.runs[a]};
            code = tradeoff_is_in_table(t, a, i)
                       ? execute(survey, "INSERT INTO step VALUES(?2, ?3, ?4, ?5)", "", row, 4)
                       : code;
        }
    }
    return code;
}

int study_store(const struct survey *survey, const struct study *study)
{
    int code = execute(survey, "DELETE FROM decision WHERE" OF_SWEEP_SQL, survey->key, NULL, 0);
    code = code == SQLITE_OK
               ? execute(survey, "DELETE FROM step WHERE" OF_SWEEP_SQL, survey->key, NULL, 0)
               : code;
    code = code == SQLITE_OK ? store_rows(survey, study) : code;
    for (uint32_t c = 0; code == SQLITE_OK && study != NULL && c < survey->n_conditions; c++) {
        code = study->has_choice && study_has_runs(study, c) ? store_tradeoff(&study->tradeoffs[c])
                                                             : code;
    }
    const struct survey_point *common = study != NULL && study->common != SURVEY_NONE
                                            ? &study->pooled->points[study->common]
                                            : NULL;
    for (uint32_t m = 0; code == SQLITE_OK && common != NULL && m < common->n_members; m++) {
        code = execute(survey, "UPDATE point_role SET is_common = 1 WHERE point_id = ?2", "",
                       &common->members[m]->id, 1);
    }
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_sensitivities; i++) {
        code = store_rows(&survey->sensitivities[i], study);
    }
    return code == SQLITE_OK && survey->confirmation != NULL
               ? store_rows(survey->confirmation, study)
               : code;
}

int study_store_all(struct results_database *database, bool is_missing_only)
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
                           " HAVING NOT ? OR count(status) = 0");
    results_statement_i64(&s, is_missing_only);
    while (results_statement_row(&s)) {
        struct survey survey;
        struct study study = {0};
        code = survey_read_open(&survey, database, sqlite3_column_int64(s.statement, 0));
        if (code == SQLITE_OK && survey.n_runs > 0) {
            // The rule of 0.8.0 to 0.11.0 survives only in the decisions that it stored.
            const bool is_kept =
                survey_predates_one_test(&survey) && !selection_is_earlier(&survey);
            code = is_kept ? study_read(&study, &survey) : study_decide(&study, &survey, NULL);
        }
        s.code = code == SQLITE_OK ? study_store(&survey, survey.n_runs > 0 ? &study : NULL) : code;
        study_release(&study);
        survey_release(&survey);
    }
    return results_statement_release(&s);
}
