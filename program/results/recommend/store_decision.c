// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the decision of a sweep into the tables point_role, decision and step, for queries.
#include "results/recommend/store_decision.h"

#include <math.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/recommend/choice/result.h"
#include "results/recommend/text/text.h"

#define OF_SWEEP_SQL                                                                               \
    " point_id IN (SELECT point.id FROM point JOIN sweep ON sweep.id = sweep_id WHERE sweep_key "  \
    "= ?)"

static bool has_value(const struct survey *survey, uint32_t point, const char *text)
{
    const char *value = survey->n_axes > 0 ? survey->points[point].settings[0].text : NULL;

    return value != NULL && strcmp(value, text) == 0;
}

struct role {
    struct tradeoff_row row;
    bool is_recommended;
    enum tradeoff_status status;
};

// `survey` is the one in which the point is compared. SQLite stores NAN as NULL.
static void store_row(struct results_statement *s, const struct survey *survey, uint32_t index,
                      struct role role)
{
    const struct survey_point *point = &survey->points[index];
    const struct claim lost = tradeoff_lost_change(survey, index);
    const struct results_interval *interval = &lost.change.interval;
    struct results_text reason = {0};
    struct survey_setup setup;

    survey_read_setup(survey, point, &setup);
    tradeoff_describe_reason(point, role.row, &reason);
    RESULTS_BIND(s, point->id,
                 setup.failure != SCENARIO_FAILURE_COUNT
                     ? scenario_failure_info(setup.failure)->word
                     : "other",
                 survey->is_sensitivity ? has_value(survey, index, survey->current_value)
                                        : index == survey->current,
                 role.is_recommended);
    RESULTS_BIND(s, lost.change.value, interval->low,
                 isfinite(interval->high) ? interval->high : RESULTS_UNKNOWN,
                 claim_state_name(lost.state));
    RESULTS_EXECUTE(s, tradeoff_verdict_name(role.row, role.is_recommended),
                    role.row.rule != NULL ? role.row.rule->name : "", results_text_string(&reason),
                    point->n_runs, point->front[SURVEY_BYTES] && !survey->is_sensitivity,
                    tradeoff_status_name(role.status));
    results_text_release(&reason);
}

// A sensitivity sweep starts from the point with the fixes, and chooses nothing. Its row with that
// point's value has the advised value only if the advice has those fixes.
static struct role dependent_role(const struct study *study, const struct survey *survey,
                                  uint32_t point)
{
    const struct tradeoff *t = study != NULL ? &study->tradeoffs[study->shown] : NULL;

    return (struct role){.is_recommended =
                             t != NULL && t->recommended != SURVEY_NONE &&
                             has_value(survey, point,
                                       t->recommended == t->survey->current ? survey->current_value
                                                                            : survey->fixed_value),
                         .status = t != NULL ? t->status : TRADEOFF_NONE};
}

// What an earlier rule has stored is data, and stays as it is.
static int store_rows(const struct survey *survey, const struct study *study)
{
    struct results_text sql = {0};

    results_text_format(
        &sql,
        "INSERT OR %s INTO point_role(point_id, failure, is_current, is_recommended,"
        " lost_change_percent, lost_change_low_percent, lost_change_high_percent,"
        " lost_change_state, verdict, rule, reason, judged_runs, is_on_front, status, is_common,"
        " is_stopped) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?, ''), ?, ?, ?, ?, 0, 0)",
        survey->has_earlier_rule ? "IGNORE" : "REPLACE");
    struct results_statement s = RESULTS_PREPARE(survey->queries, results_text_string(&sql));
    results_text_release(&sql);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];

        if (study != NULL && survey == study->survey) {
            const struct survey *part = study_compared_in(study, point->condition);

            store_row(&s, part, survey_point_index(part, point->id),
                      (struct role){study_row(study, i), study_recommends(study, i),
                                    study->tradeoffs[point->condition].status});
        } else {
            store_row(&s, survey, i, dependent_role(study, survey, i));
        }
    }
    return results_statement_release(&s);
}

static void store_tradeoff(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *points = survey->points;
    const bool has_point = t->recommended != SURVEY_NONE;

    RESULTS_QUERY(survey->queries,
                  "INSERT INTO decision(point_id, least_point_id, verdict, new_seeds,"
                  " status, recommended_point_id) VALUES(?, ?, ?, 0, ?, ?)",
                  points[t->center].id, points[survey->least_lost_work].id,
                  t->gap != TRADEOFF_NO_GAP ? tradeoff_gap_name(t->gap) : "chosen",
                  tradeoff_status_name(t->status),
                  results_optional(has_point, has_point ? points[t->recommended].id : 0));
    for (uint32_t a = 0; survey->is_stepwise && a < survey->n_axes; a++) {
        for (uint32_t i = 0; i < survey->n_points; i++) {
            if (tradeoff_is_in_table(t, a, i)) {
                RESULTS_QUERY(survey->queries, "INSERT INTO step VALUES(?, ?, ?, ?)", points[i].id,
                              a, points[t->centers[a]].id, points[i].n_runs);
            }
        }
    }
}

static void store_decisions(const struct study *study)
{
    const struct survey *survey = study->survey;
    const struct survey_point *common =
        study->common != SURVEY_NONE ? &study->pooled->points[study->common] : NULL;

    for (uint32_t c = 0; study->has_choice && c < survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            store_tradeoff(&study->tradeoffs[c]);
        }
    }
    for (uint32_t m = 0; common != NULL && m < common->n_members; m++) {
        RESULTS_QUERY(survey->queries, "UPDATE point_role SET is_common = 1 WHERE point_id = ?",
                      common->members[m]->id);
    }
}

int study_store(const struct survey *survey, const struct study *study)
{
    int code = store_rows(survey, study);

    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_sensitivities; i++) {
        code = store_rows(&survey->sensitivities[i], study);
    }
    if (code != SQLITE_OK || survey->has_earlier_rule) {
        return code;
    }
    RESULTS_QUERY(survey->queries, "DELETE FROM decision WHERE" OF_SWEEP_SQL, survey->key);
    RESULTS_QUERY(survey->queries, "DELETE FROM step WHERE" OF_SWEEP_SQL, survey->key);
    if (study != NULL) {
        store_decisions(study);
    }
    return survey->queries->code;
}

int study_store_all(struct results_database *database, bool is_missing_only)
{
    struct results_statement s;

    if (!results_database_is_current(database)) {
        return database->code;
    }
    results_statement_init(&s, database->connection,
                           "SELECT sweep.id FROM sweep JOIN point ON sweep_id = sweep.id"
                           " LEFT JOIN point_role ON point_id = point.id WHERE kind = 'sweep'"
                           " AND " RESULTS_SWEEP_PARENT_SQL " IS NULL GROUP BY sweep.id"
                           " HAVING NOT ? OR count(point_id) = 0");
    results_statement_i64(&s, is_missing_only);
    while (results_statement_row(&s)) {
        struct survey survey;
        struct study study = {0};
        int code = survey_read_open(&survey, database, sqlite3_column_int64(s.statement, 0));

        code = code == SQLITE_OK && survey.n_runs > 0 ? study_decide(&study, &survey, NULL) : code;
        code = code == SQLITE_OK && survey.n_runs > 0 ? study_judge(&study) : code;
        s.code = code == SQLITE_OK ? study_store(&survey, survey.n_runs > 0 ? &study : NULL) : code;
        study_release(&study);
        survey_release(&survey);
    }
    return results_statement_release(&s);
}
