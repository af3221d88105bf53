// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues that have a fix, and hit the current or the recommended point of a sweep.
#include <sqlite3.h>
#include <stdlib.h>

#include "flink/hazards/print.h"
#include "results/recommend/changes.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/choice/tradeoff.h"
#include "results/survey/harm_tests.h"
#include "util/allocate.h"

int tradeoff_find_issues(struct tradeoff_changes *changes, const struct tradeoff *tradeoff)
{
    const struct survey *survey = tradeoff->survey;
    const uint32_t pasted = tradeoff_pasted_point(tradeoff);
    const uint32_t current = survey->current != SURVEY_NONE ? survey->current : pasted;
    struct survey_issues before = {0};
    struct survey_issues after = {0};
    struct hazard_context changed = changes->context;
    changed.applied = &changes->plan;
    int code = tradeoff_read_issues(survey, current, &before);
    code = code == SQLITE_OK ? tradeoff_read_issues(survey, pasted, &after) : code;
    struct survey_issues unfixed = before;
    survey_keep_open_issues(&unfixed, &changed);
    changes->issues = util_calloc((size_t)before.count + after.count + 1, sizeof(*changes->issues));
    for (uint32_t i = 0; i < before.count + after.count; i++) {
        const bool is_current = i < before.count;
        const struct survey_issue *hit =
            is_current ? &before.list[i] : &after.list[i - before.count];
        const struct survey_issue *left = survey_find_issue(&after, hit->rule);
        if (is_current || survey_find_issue(&before, hit->rule) == NULL) {
            struct tradeoff_issue *issue = &changes->issues[changes->n_issues++];
            hazard_remedy(&changes->context, hit->rule, &issue->finding);
            issue->point = &survey->points[is_current ? current : pasted];
            issue->runs = hit->runs;
            issue->is_fixed = left == NULL && !changes->has_advised &&
                              survey_find_issue(&unfixed, hit->rule) == NULL;
            issue->is_open = left != NULL && !left->is_withheld;
        }
    }
    return code;
}

void tradeoff_issues_json(const struct tradeoff_changes *changes, const struct survey *survey,
                          struct results_json *json)
{
    struct results_text command = {0};
    original_command(survey, "advise", &command);
    results_json_put_array(json, "known_issues");
    for (uint32_t i = 0; i < changes->n_issues; i++) {
        const struct tradeoff_issue *issue = &changes->issues[i];
        results_json_object(json);
        results_json_put_string(json, "rule", issue->finding.hazard->name);
        results_json_put_string(json, "point", issue->point->stored_label);
        results_json_put_u64(json, "runs", issue->runs);
        hazard_fix_json(&changes->context, &issue->finding.fix, "fix", json);
        results_json_put_bool(json, "is_fix_simulated", issue->is_fixed);
        results_json_put_bool(json, "comes_first", issue->is_open);
        results_json_put_string(json, "command", results_text_string(&command));
        results_json_end_object(json);
    }
    results_json_end_array(json);
    results_text_release(&command);
}
