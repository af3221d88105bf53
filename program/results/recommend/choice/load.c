// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the decision of a sweep from the tables point_role, decision and step.
#include <string.h>

#include "results/database/query.h"
#include "results/database/statement.h"
#include "results/recommend/choice/study.h"

static void prepare(struct results_statement *s, const struct survey *survey, const char *sql)
{
    results_statement_init(s, survey->database.connection, sql);
    results_statement_text(s, survey->key);
}

// --- writing -------------------------------------------------------------------------------------

// The index in a condition of the point whose id is in a column, or SURVEY_NONE.
static uint32_t index_in(const struct survey *survey, sqlite3_stmt *row, int column)
{
    return survey_point_index(survey, sqlite3_column_int64(row, column));
}

// Up to 0.10.0, a decision has no status, and the recommendation is built from its other columns.
static void load_recommendation(struct tradeoff *t, sqlite3_stmt *row)
{
    const uint64_t axes = (uint64_t)sqlite3_column_int64(row, 11);
    const struct hazard *blocker = hazard_find(results_column_text(row, 12));
    const bool has_known_axes =
        t->survey->n_axes < SURVEY_AXES_MAX && axes >> t->survey->n_axes == 0;
    for (enum recommendation_status status = 0; status < RECOMMENDATION_STATUSES; status++) {
        if (strcmp(recommendation_status_name(status), results_column_text(row, 9)) == 0 &&
            has_known_axes && (status != RECOMMENDATION_FIX_FIRST || blocker != NULL)) {
            t->recommendation = (struct sweep_recommendation){.status = status,
                                                              .point = index_in(t->survey, row, 10),
                                                              .changed_axes = axes,
                                                              .blocker = blocker,
                                                              .is_stored = true};
        }
    }
}

// Returns whether the row has a known verdict and fits the runs. Any other one is decided again.
static bool load_row(struct tradeoff *t, sqlite3_stmt *row)
{
    const struct survey *survey = t->survey;
    uint32_t i = index_in(survey, row, 0);
    enum tradeoff_grade grade = 0;
    while (grade < TRADEOFF_GRADES &&
           strcmp(tradeoff_grade_name(grade), results_column_text(row, 1)) != 0) {
        grade++;
    }
    t->rows[i] = (struct tradeoff_row){grade, hazard_find(results_column_text(row, 2))};
    for (enum tradeoff_verdict v = 0; v <= TRADEOFF_NO_CHOICE; v++) {
        if (strcmp(tradeoff_verdict_name(v), results_column_text(row, 5)) == 0) {
            t->verdict = v;
            t->balanced = i;
            t->least = index_in(survey, row, 6);
            t->n_new_seeds = (uint32_t)sqlite3_column_int64(row, 7);
            load_recommendation(t, row);
        }
    }
    uint32_t axis = (uint32_t)sqlite3_column_int64(row, 8);
    if (sqlite3_column_type(row, 8) != SQLITE_NULL && axis < survey->n_axes) {
        t->path.centers[axis] = i;
    }
    return grade < TRADEOFF_GRADES && t->least != SURVEY_NONE &&
           sqlite3_column_int64(row, 3) == survey->points[i].n_runs;
}

int study_load(struct study *study, bool *is_complete, uint32_t *common)
{
    const struct survey *survey = study->survey;
    struct results_statement s;
    prepare(&s, survey,
            "SELECT point.id, point_role.verdict, rule, judged_runs, is_common, decision.verdict,"
            " least_point_id, new_seeds, axis_n, decision.status, recommended_point_id,"
            " changed_axes, blocker FROM point JOIN sweep ON sweep.id = sweep_id"
            " LEFT JOIN point_role ON point_role.point_id = point.id"
            " LEFT JOIN decision ON decision.point_id = point.id"
            " LEFT JOIN step ON step.point_id = point.id AND center_point_id = point.id"
            " WHERE sweep_key = ?");
    *is_complete = true;
    while (*is_complete && results_statement_row(&s)) {
        uint32_t i = index_in(survey, s.statement, 0);
        *is_complete = i != SURVEY_NONE &&
                       load_row(&study->tradeoffs[survey->points[i].condition], s.statement);
        // A pooled point has the id of its member in the first condition.
        if (*is_complete && sqlite3_column_int(s.statement, 4) != 0 &&
            (*common == SURVEY_NONE ||
             survey->points[i].condition < survey->points[*common].condition)) {
            *common = i;
        }
    }
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        *is_complete &=
            !study_has_runs(study, c) || study->tradeoffs[c].verdict != TRADEOFF_INCOMPLETE;
    }
    return results_statement_release(&s);
}
