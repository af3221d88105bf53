// SPDX-License-Identifier: GPL-3.0-or-later
//
// The catalogue as help texts, as a page of the manual and as the page of its evidence.
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "hazards/bugs.h"
#include "hazards/print.h"
#include "sim/assert.h"

#define HELP_LABEL_COLUMNS 10u

static bool is_lint_rule(const struct hazard *hazard)
{
    return (hazard->applies != NULL || hazard->applies_to != NULL) && !hazard->is_advice_only;
}

struct sections {
    struct {
        const char *label, *text;
    } list[4];
};

static struct sections sections_of(const struct hazard *hazard)
{
    const char *releases = hazard->defect != NULL ? hazard->defect->releases : NULL;
    return (struct sections){{{"Releases", releases},
                              {"Fix", hazard->remedy},
                              {"Cost", hazard->cost},
                              {"Caveat", hazard->caveat}}};
}

// `quote` surrounds code.
static void add_defect(const struct hazard_bug *bug, const char *quote, struct util_text *text)
{
    for (size_t i = 0; i < HAZARD_BUG_METHODS_MAX && bug->methods[i] != NULL; i++) {
        util_text_format(text, "%s%s%s%s", i == 0 ? "" : ", ", quote, bug->methods[i], quote);
    }
    util_text_format(text, " (Flink %s). %s", bug->versions, bug->change);
}

static void add_command(const struct hazard_bug *bug, struct util_text *text)
{
    util_text_format(text, "recoup run bugs/%s", bug->scenario);
}

// Commands are not wrapped, so that they can be pasted.
static void print_bug_help(const struct hazard_bug *bug, struct util_page *page)
{
    struct util_text defect = {0};
    add_defect(bug, "", &defect);
    util_page_line(page);
    util_page_paragraph(page, "Bug", HELP_LABEL_COLUMNS, UTIL_PLAIN, &defect);
    util_text_format(page->text, "%-*s", (int)HELP_LABEL_COLUMNS, "Scenario");
    if (bug->scenario != NULL) {
        add_command(bug, page->text);
    } else {
        util_text_add(page->text, "Recoup does not simulate this bug.");
    }
    util_text_format(page->text, "\n%-*s", (int)HELP_LABEL_COLUMNS, "Policy");
    if (bug->policy != NULL) {
        util_text_format(page->text, "--set %s\n", bug->policy);
    } else {
        util_text_add(page->text, bug->is_absent_from_hardened
                                      ? "None is needed: the profile hardened lacks this bug.\n"
                                      : "No policy of hardened fixes it.\n");
    }
    if (bug->policy_limit != NULL) {
        util_page_wrap(page, "", HELP_LABEL_COLUMNS, UTIL_PLAIN, bug->policy_limit);
    }
}

void hazard_print_help(const struct hazard *hazard, struct util_page *page)
{
    const struct sections sections = sections_of(hazard);
    struct util_text heading = {0};
    util_text_format(&heading, "%s (%s): %s", hazard->name, hazard_severity_name(hazard->severity),
                     hazard->title);
    util_page_paragraph(page, "", 0, UTIL_BOLD, &heading);
    util_page_line(page);
    util_page_wrap(page, "", 0, UTIL_PLAIN, hazard->description);
    util_page_line(page);
    for (size_t i = 0; i < sizeof(sections.list) / sizeof(sections.list[0]); i++) {
        if (sections.list[i].text != NULL) {
            util_page_wrap(page, sections.list[i].label, HELP_LABEL_COLUMNS, UTIL_PLAIN,
                           sections.list[i].text);
        }
    }
    if (hazard->side_effects != NULL) {
        util_page_wrap(page, "Effects", HELP_LABEL_COLUMNS, UTIL_PLAIN, hazard->side_effects);
    }
    util_page_wrap(page, "Evidence", HELP_LABEL_COLUMNS, UTIL_PLAIN, hazard->evidence);
    if (hazard->ticket != NULL) {
        util_page_wrap(page, "Related", HELP_LABEL_COLUMNS, UTIL_PLAIN, hazard->ticket);
    }
    if (hazard->is_advice_only) {
        util_page_wrap(page, "Lint", HELP_LABEL_COLUMNS, UTIL_PLAIN,
                       "`recoup lint` never reports this rule, because it is not a "
                       "configuration error. `recoup advise` recommends the fix.");
    }
    for (const struct hazard_bug *bug = NULL; (bug = hazard_bug_next(hazard, bug)) != NULL;) {
        print_bug_help(bug, page);
    }
    if (is_lint_rule(hazard)) {
        util_text_format(
            page->text,
            "\nTo suppress this rule in lint, add a comment to the configuration or scenario:\n"
            "# recoup: allow %s until YYYY-MM-DD, the reason\n"
            "In a SQL script:\n"
            "-- recoup: allow %s until YYYY-MM-DD, the reason\n",
            hazard->name, hazard->name);
    }
    if (hazard == hazard_of_root(MODEL_ROOT_SINK_TWICE)) {
        util_text_add(page->text, "To accept today's duplicates but no more, write limit in place "
                                  "of allow.\n");
    }
}

void hazard_print_index(struct util_page *page)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        util_page_wrap(page, hazard_at(i)->name, HAZARD_LABEL_COLUMNS, UTIL_PLAIN,
                       hazard_at(i)->title);
    }
    util_text_add(page->text, "\nFor details, run for example: recoup help K8S-RACE\n");
}

static void print_bug(const struct hazard *hazard, const struct hazard_bug *bug,
                      struct util_text *text)
{
    util_text_add(text, "- **Bug**: ");
    if (strcmp(bug->rule, hazard->name) != 0) {
        util_text_format(text, "The same as in %s.\n", bug->rule);
        return;
    }
    add_defect(bug, "`", text);
    if (bug->scenario != NULL) {
        util_text_add(text, " Scenario: `");
        add_command(bug, text);
        util_text_add(text, "`.");
    } else {
        util_text_add(text, " Not simulated.");
    }
    if (bug->policy != NULL) {
        util_text_format(text, " Policy: `--set %s`.%s%s\n", bug->policy,
                         bug->policy_limit != NULL ? " " : "",
                         bug->policy_limit != NULL ? bug->policy_limit : "");
    } else {
        util_text_add(text, bug->is_absent_from_hardened ? " The profile `hardened` lacks it.\n"
                                                         : " No policy.\n");
    }
}

static void print_basis(const struct hazard *hazard, struct util_text *text)
{
    static const char *const bases[] = {
        [HAZARD_WAS_READ] = "Read in the source or documentation, not run",
        [HAZARD_WAS_PARTLY_RUN] = "Partly observed on Flink, partly inferred from its source",
        [HAZARD_IS_OWN] = "A rule of Recoup, not run on Flink"};
    // The head of the page states what holds for most rules, so that the exceptions stand out.
    if (hazard->basis != HAZARD_WAS_RUN) {
        util_text_format(text, "- **Basis**: %s.\n", bases[hazard->basis]);
    }
    if (hazard->ticket != NULL) {
        util_text_format(text, "- **Related**: [%s](https://issues.apache.org/jira/browse/%s)\n",
                         hazard->ticket, hazard->ticket);
    }
    if (is_lint_rule(hazard)) {
        util_text_format(text, "- **Lint**: %s\n", hazard_severity_name(hazard->severity));
    }
}

static void print_entry(const struct hazard *hazard, struct util_text *text)
{
    const struct sections sections = sections_of(hazard);
    util_text_format(text, "\n### %s\n\n**%c%s.** %s\n\n", hazard->name,
                     toupper((unsigned char)hazard->title[0]), hazard->title + 1,
                     hazard->description);
    for (size_t i = 0; i < sizeof(sections.list) / sizeof(sections.list[0]); i++) {
        if (sections.list[i].text != NULL) {
            util_text_format(text, "- **%s**: %s\n", sections.list[i].label, sections.list[i].text);
        }
    }
    print_basis(hazard, text);
}

static void print_evidence(const struct hazard *hazard, struct util_text *text)
{
    util_text_format(text, "\n### %s\n\n- **Evidence**: %s\n", hazard->name, hazard->evidence);
    if (hazard->side_effects != NULL) {
        util_text_format(text, "- **Effects**: %s\n", hazard->side_effects);
    }
    for (const struct hazard_bug *bug = NULL; (bug = hazard_bug_next(hazard, bug)) != NULL;) {
        print_bug(hazard, bug, text);
    }
    if (hazard->numbers != NULL) {
        util_text_format(text, "- **Codes**: %s\n", hazard->numbers);
    }
    if (hazard->example != NULL) {
        util_text_format(text, "- **Reproduce**: `recoup run %s` prints \"%s\".\n", hazard->example,
                         hazard->example_result);
    }
}

static void print_groups(void (*print)(const struct hazard *, struct util_text *),
                         struct util_text *text)
{
    static const char *const groups[] = {[HAZARD_WRONG_OUTPUT] = "Wrong output",
                                         [HAZARD_FAILED_JOB] = "Failed or hung jobs",
                                         [HAZARD_LOST_WORK] = "Lost work, time or disk space",
                                         [HAZARD_MISCONFIGURATION] = "Mistakes in a configuration"};
    for (enum hazard_impact impact = HAZARD_WRONG_OUTPUT; impact <= HAZARD_MISCONFIGURATION;
         impact++) {
        util_text_format(text, "\n## %s\n", groups[impact]);
        for (enum hazard_severity severity = HAZARD_ERROR; severity <= HAZARD_NOTE; severity++) {
            for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
                const struct hazard *hazard = hazard_at(i);
                SIM_ASSERT(hazard->impact >= HAZARD_WRONG_OUTPUT);
                if (hazard->impact == impact && hazard->severity == severity) {
                    print(hazard, text);
                }
            }
        }
    }
}

void hazard_print_manual(struct util_text *text)
{
    util_text_add(text,
                  "# Rules for Flink's batch job recovery\n\n"
                  "<!-- Generated by `recoup help rules --format markdown`. -->\n\n"
                  "This page covers Flink 1.20 to 2.4. A rule describes a known issue (a defect "
                  "in Flink or a connector), a normal behaviour that costs work, or a mistake "
                  "in a configuration. The rules are in the order of their "
                  "harm, and then of their severity. Each was run on Flink, unless its entry "
                  "gives another basis. "
                  "[`recoup lint`](ci.md#lint-configurations) reports those that have a line "
                  "\"Lint\", and\n"
                  "[`recoup advise`](tuning.md) computes the fixes for your job.\n"
                  "`recoup help NAME` prints one entry with its "
                  "[evidence and the bug in Flink](../validation/known-issues.md).\n");
    print_groups(print_entry, text);
}

void hazard_print_evidence(struct util_text *text)
{
    util_text_add(
        text,
        "# Evidence for the rules\n\n"
        "<!-- Generated by `recoup help rules --format evidence`. -->\n\n"
        "The manual describes each [rule](../docs/flink-hazards.md) and its fix. "
        "Codes identify a rule in JSON and SQL. Run the commands under Reproduce in a "
        "clone of the repository.\n\n"
        "An **Effects** line says what the fix changes in a run without a failure, and in the "
        "job's next run. Those of JOB-ID and ONE-EXECUTE were run on Flink. The others follow from "
        "how the option works, and were not tested one by one.\n\n"
        "A **Bug** line marks a defect in Flink's code. It names the methods at "
        "fault, the change that they need, the smallest scenario, and the "
        "[policy](../docs/reference/scenario.md#policies) of `hardened` that fixes that "
        "scenario. For a range of versions, the methods were read in "
        "Flink " HAZARD_BUG_VERSIONS_READ ". Single versions are those that were run. "
        "The changes were not tested in Flink.\n");
    print_groups(print_evidence, text);
}
