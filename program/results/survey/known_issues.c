// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/survey/known_issues.h"

#include "flink/hazards/check.h"
#include "results/database/query.h"
#include "results/run/diagnosis.h"
#include "util/sort.h"

// Leftover files cost only disk space, and a late flush has a fix of its own.
static uint32_t count_hits(const struct survey_point *point, enum model_root_cause root)
{
    uint32_t runs = (uint32_t)point->outcomes.causes.runs[root];
    for (uint32_t i = 0; root != MODEL_ROOT_LEFT_OVERS && i < point->n_violations; i++) {
        const struct results_violation *violation = &point->violations[i];
        if (violation->root == root && !results_is_late_flush(root, violation->invariant) &&
            violation->runs > runs) {
            runs = violation->runs;
        }
    }
    return runs;
}

static bool hits_more_runs(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct survey_issue *)a)->runs > ((const struct survey_issue *)b)->runs;
}

struct survey_issues survey_find_hits(const struct survey_point *point)
{
    struct survey_issues issues = {0};
    if (point->causes[MODEL_CAUSE_RECOVERY_DISABLED] > 0) {
        issues.list[issues.count++] = (struct survey_issue){
            .rule = hazard_find("RECOVERY-OFF"), .runs = point->n_failover, .spoils_runs = true};
    }
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const uint32_t runs = count_hits(point, root);
        const struct hazard *rule = runs > 0 ? hazard_of_root(root) : NULL;
        if (rule != NULL && !rule->is_manual) {
            issues.list[issues.count++] = (struct survey_issue){
                .rule = rule, .runs = runs, .spoils_runs = point->outcomes.causes.runs[root] > 0};
        }
    }
    util_sort(issues.list, issues.count, sizeof(*issues.list), hits_more_runs, NULL);
    return issues;
}

// A fix that is the user's decision, or a suppressed rule, must not stand in the way of tuning.
static bool is_open(const struct hazard_context *context, const struct hazard *rule)
{
    struct hazard_finding finding;
    if (rule == hazard_find("RECOVERY-OFF")
            ? hazard_lookup(context, CONFIG_MASTER, KEY_RECOVERY).is_set
            : (rule->harms & HAZARD_HARM_SECOND_COMMIT) != 0 &&
                  hazard_forbids_duplicates(context)) {
        return false;
    }
    return hazard_test(context, rule, &finding) && hazard_finding_is_open(&finding) &&
           finding.fix.n_options > 0;
}

void survey_keep_open_issues(struct survey_issues *issues, const struct hazard_context *context)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < issues->count; i++) {
        if (is_open(context, issues->list[i].rule)) {
            issues->list[n++] = issues->list[i];
        }
    }
    issues->count = n;
}

const struct survey_issue *survey_find_issue(const struct survey_issues *issues,
                                             const struct hazard *rule)
{
    for (uint32_t i = 0; i < issues->count; i++) {
        if (issues->list[i].rule == rule) {
            return &issues->list[i];
        }
    }
    return NULL;
}

void survey_store_issues(struct survey *survey, const struct survey_point *point,
                         const struct survey_issues *issues)
{
    RESULTS_QUERY(&survey->database, "DELETE FROM known_issue WHERE point_id = ?", point->id);
    for (uint32_t i = 0; i < issues->count; i++) {
        RESULTS_QUERY(&survey->database, "INSERT OR REPLACE INTO known_issue VALUES(?, ?, ?)",
                      point->id, issues->list[i].rule->name, issues->list[i].is_withheld);
    }
}

int survey_keep_stored_issues(struct survey_issues *issues, const struct survey *survey,
                              const struct survey_point *point)
{
    struct results_statement s;
    uint32_t n = 0;
    results_statement_init(&s, survey->database.connection,
                           "SELECT is_withheld FROM known_issue WHERE point_id = ? AND rule = ?");
    for (uint32_t i = 0; i < issues->count; i++) {
        struct survey_issue issue = issues->list[i];
        bool is_stored = false;
        issue.is_withheld = true;
        for (uint32_t m = 0; m == 0 || m < point->n_members; m++) {
            RESULTS_BIND(&s, point->n_members > 0 ? point->members[m]->id : point->id,
                         issue.rule->name);
            if (results_statement_row(&s)) {
                is_stored = true;
                issue.is_withheld &= sqlite3_column_int(s.statement, 0) != 0;
            }
            results_statement_again(&s);
        }
        if (is_stored) {
            issues->list[n++] = issue;
        }
    }
    issues->count = n;
    return results_statement_release(&s);
}
