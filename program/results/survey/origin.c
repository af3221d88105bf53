// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the points of a sweep relate to its scenario.
#include "results/survey/parts.h"

static void load_marks(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT point.id, is_current, is_fixed, coalesce(is_own_condition, 1),"
                " job_arguments, current_axes"
                " FROM point LEFT JOIN point_origin ON point_id = point.id WHERE %s");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        point->is_current = sqlite3_column_int(s.statement, 1) != 0;
        point->is_fixed = sqlite3_column_int(s.statement, 2) != 0;
        point->has_own_condition = sqlite3_column_int(s.statement, 3) != 0;
        point->job_arguments = survey_column(survey, &s, 4);
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            point->settings[a].is_current =
                ((uint64_t)sqlite3_column_int64(s.statement, 5) >> a & 1) != 0;
        }
    }
}

static void load_with(struct survey *survey, uint32_t axis)
{
    struct results_statement s = survey_statement(
        survey, "SELECT point_id, path, text, count(*) OVER (PARTITION BY point_id)"
                " FROM axis_with JOIN point ON point.id = point_id WHERE %s AND axis_id = ?"
                " ORDER BY point_id, axis_with.n");

    RESULTS_BIND(&s, survey->axes[axis].id);
    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        struct survey_setting *setting = &point->settings[axis];

        if (setting->with == NULL) {
            setting->with = SURVEY_NEW(survey, struct survey_with,
                                       (uint64_t)sqlite3_column_int64(s.statement, 3));
        }
        setting->with[setting->n_with++] =
            (struct survey_with){survey_column(survey, &s, 1), survey_column(survey, &s, 2)};
    }
}

static void load_earlier_verdicts(struct survey *survey)
{
    struct results_statement s =
        survey_statement(survey, "SELECT point_id, verdict, rule, reason, is_recommended"
                                 " FROM point_role JOIN point ON point.id = point_id WHERE %s");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        const bool has_name = sqlite3_column_type(s.statement, 1) != SQLITE_NULL;

        point->earlier =
            (struct survey_verdict){.name = has_name ? survey_column(survey, &s, 1) : NULL,
                                    .rule = survey_column(survey, &s, 2),
                                    .reason = survey_column(survey, &s, 3),
                                    .is_recommended = sqlite3_column_int(s.statement, 4) != 0};
    }
}

void survey_load_origins(struct survey *survey)
{
    load_marks(survey);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        load_with(survey, a);
    }
    if (survey->has_earlier_rule) {
        load_earlier_verdicts(survey);
    }
}
