// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues that hit the runs of a point, and are not suppressed.
#include <sqlite3.h>

#include "results/recommend/stored/original.h"
#include "results/recommend/choice/tradeoff.h"

// Only the user's files show whether a rule was suppressed in such a sweep.
static int keep_open_in_earlier_sweep(struct survey_issues *issues, const struct survey *survey,
                                      const struct survey_point *point)
{
    struct survey_review review;
    struct scenario original = {0};
    int code = survey_review_init(&review, survey, point);
    code = code == SQLITE_OK ? original_load(survey, &original) : code;
    if (review.context.scenario == NULL) {
        issues->count = 0;
    }
    survey_keep_open_issues(issues, &review.context);
    if (original.canonical != NULL) {
        const struct hazard_context context = hazard_context_of_scenario(&original);
        survey_keep_open_issues(issues, &context);
    }
    for (uint32_t i = 0; i < issues->count; i++) {
        issues->list[i].is_withheld = survey->tuning > 0;
    }
    scenario_release(&original);
    survey_review_release(&review);
    return code;
}

int tradeoff_read_issues(const struct survey *survey, uint32_t index, struct survey_issues *issues)
{
    const struct survey_point *point = &survey->points[index];
    *issues = survey_find_hits(point);
    if (issues->count == 0) {
        return SQLITE_OK;
    }
    return survey_predates_status(survey) ? keep_open_in_earlier_sweep(issues, survey, point)
                                          : survey_keep_stored_issues(issues, survey, point);
}
