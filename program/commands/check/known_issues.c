// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/known_issues.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/array.h"

// `key` may be NULL.
static void add(struct check_known_issues *issues, const struct hazard *hazard, const char *key)
{
    struct check_known_issue issue = {.hazard = hazard};

    (void)snprintf(issue.id, sizeof(issue.id), "%s%s%s", hazard->name, key != NULL ? " " : "",
                   key != NULL ? key : "");
    for (uint32_t i = 0; i < issues->count; i++) {
        if (strcmp(issues->list[i].id, issue.id) == 0) {
            return;
        }
    }
    UTIL_ARRAY_RESERVE(issues->list, issues->capacity, issues->count + 1);
    issues->list[issues->count++] = issue;
}

static void add_report(struct check_known_issues *issues, const struct hazard_report *report)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        const struct hazard_finding *finding = &report->findings[i];

        if (!hazard_finding_is_open(finding)) {
            continue;
        }
        add(issues, finding->hazard, NULL);
        // A rule that tests each setting may repeat a key that the user wrote.
        for (uint32_t k = 0; finding->hazard->applies_to == NULL && k < finding->fix.n_options;
             k++) {
            add(issues, finding->hazard, finding->fix.options[k].key);
        }
    }
}

// Only the findings of lint count, because a plan also has the issues that its fixes bring in.
static void mark_severe(struct check_known_issues *issues, const struct hazard_report *lint)
{
    for (uint32_t i = 0; i < lint->n_findings; i++) {
        const struct hazard_finding *finding = &lint->findings[i];

        for (uint32_t k = 0; hazard_finding_is_severe(finding) && k < issues->count; k++) {
            issues->list[k].is_severe |= issues->list[k].hazard == finding->hazard;
        }
    }
}

void check_known_issues_collect(struct check_known_issues *issues, const struct scenario *scenario)
{
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    struct hazard_report lint = {0};
    struct hazard_report plan = {0};

    *issues = (struct check_known_issues){0};
    hazard_lint(&context, &lint);
    hazard_plan(&context, NULL, &plan);
    add_report(issues, &lint);
    add_report(issues, &plan);
    mark_severe(issues, &lint);
    if (scenario->unsimulated_damage != NULL) {
        UTIL_ARRAY_RESERVE(issues->list, issues->capacity, issues->count + 1);
        issues->list[issues->count++] = (struct check_known_issue){.id = CHECK_UNSIMULATED_DAMAGE};
    }
    hazard_report_release(&lint);
    hazard_report_release(&plan);
}

void check_known_issues_release(struct check_known_issues *issues)
{
    free(issues->list);
    *issues = (struct check_known_issues){0};
}

bool check_known_issue_is_new(const struct check_known_issues *issues,
                              const struct scenario_baseline *baseline, const struct hazard *hazard)
{
    for (uint32_t i = 0; i < issues->count; i++) {
        if (issues->list[i].hazard == hazard &&
            !scenario_baseline_lists(&baseline->known_issues, issues->list[i].id)) {
            return true;
        }
    }
    return false;
}

bool check_known_issue_is_new_and_severe(const struct check_known_issues *issues,
                                         const struct scenario_baseline *baseline,
                                         const struct hazard *hazard)
{
    for (uint32_t i = 0; baseline->lists_known_issues && i < issues->count; i++) {
        if (issues->list[i].hazard == hazard && issues->list[i].is_severe) {
            return !scenario_baseline_lists(&baseline->known_issues, hazard->name);
        }
    }
    return false;
}

bool check_known_issues_match(const struct check_known_issues *issues,
                              const struct scenario_baseline *baseline)
{
    uint32_t n = 0;

    while (n < issues->count &&
           scenario_baseline_lists(&baseline->known_issues, issues->list[n].id)) {
        n++;
    }
    return n == issues->count && n == baseline->known_issues.count;
}
