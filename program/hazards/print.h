// SPDX-License-Identifier: GPL-3.0-or-later
//
// Findings and remedies as text and JSON. All commands print them through these functions.
#ifndef RECOUP_HAZARDS_PRINT_H
#define RECOUP_HAZARDS_PRINT_H

#include "hazards/catalogue.h"
#include "util/json.h"
#include "util/page.h"
#include "util/verdict.h"

#define HAZARD_LABEL_COLUMNS 18u // of a list whose labels are rule names
#define HAZARD_COSTS_COLUMNS 9u  // of the label of the costs, and of the lines that follow them
#define HAZARD_COST_LABEL "Cost: "
#define HAZARD_REASONS_TITLE "Reasons and costs, by rule name"

// "error", "warning" or "note".
const char *hazard_severity_name(enum hazard_severity severity);
// Appends "JobManager and TaskManagers" for a set of enum hazard_process.
void hazard_print_processes(unsigned processes, struct util_text *text);
// Writes an option in the syntax of its place, without indentation. Returns the line whose option
// it replaces, or 0.
uint32_t hazard_option_text(const struct hazard_option *option, char text[HAZARD_TEXT_SIZE]);
// Appends the place of a block, such as "spec.flinkConfiguration (deployment.yaml:10)".
void hazard_print_place(const struct hazard_context *context, const struct config_block *block,
                        struct util_text *text);
// Appends "every TaskManager (a, b)" for a role that has several processes.
void hazard_print_process_names(const struct hazard_context *context, enum config_role role,
                                struct util_text *text);

// Appends the options of a fix for use in a sentence: "a: 1 and b: 2 (JobManager)".
void hazard_print_options(const struct hazard_fix *fix, struct util_text *text);
// Appends what a fix prevents, a line feed, and the first sentence of its cost, with the rule last.
void hazard_print_purpose(const struct hazard_finding *finding, struct util_text *text);
// Appends the same as comment lines of 80 columns.
void hazard_print_comment(const struct hazard_finding *finding, uint32_t indent,
                          struct util_text *text);
// Appends sentences with the remedy of a finding and its cost.
void hazard_print_remedy(const struct hazard_finding *finding, struct util_text *text);
// Appends a space and a sentence if the hazard's rate in this scenario rests on an estimate.
void hazard_print_estimate(const struct scenario *scenario, const struct hazard *hazard,
                           struct util_text *text);
// Appends the sentences about an incomplete configuration, unless `missing` is NULL.
void hazard_print_incomplete(const char *missing, struct util_text *text);
// Appends a sentence and a space for each way in which a recovery is known to lose or duplicate
// rows with these settings.
void hazard_print_output_risks(const struct hazard_context *context, struct util_text *text);
// Appends a sentence on a comment that suppresses the finding for a false reason, if there is one.
void hazard_print_refuted(const struct hazard_finding *finding, struct util_text *text);
// Prints a finding as lint does.
void hazard_print_finding(const struct hazard_context *context,
                          const struct hazard_finding *finding, struct util_page *page);

enum hazard_part {
    HAZARD_PART_INSTRUCTION, // where the following code goes; it ends with a colon
    HAZARD_PART_CODE,        // lines to paste, each with its indentation and line feed
    HAZARD_PART_REMARK,
    HAZARD_PART_COST,  // the purpose of a rule's fix, if no snippet has it as a comment
    HAZARD_PART_REASON // of the rule `label`
};
// Receives the parts of a plan's text in order. `label` is NULL except for a reason.
typedef void hazard_part_sink(void *context, enum hazard_part part, const char *label,
                              const char *text);
// Whether every option of a plan is printed as a line that can have a comment above it.
bool hazard_plan_has_comments(const struct hazard_report *plan);
// Passes on what hazard_print_changes prints. `steps` is NULL, or ends with NULL. It has the
// comment that begins each step of such a plan, and an empty line separates their code.
void hazard_describe_changes(const struct hazard_context *context, const struct hazard_report *plan,
                             const char *const *steps, hazard_part_sink *sink, void *sink_context);
// Prints the options of a plan by place, ready to paste, with a line of cost for each rule. A
// verbose page also gets the reasons. A finding with an exemption gets a comment that suppresses
// it. One with a fix for the job alone does not, because nothing shows that the jobs have the fix.
// A fix that disables job recovery gets a comment that suppresses RECOVERY-OFF.
void hazard_print_changes(const struct hazard_context *context, const struct hazard_report *plan,
                          struct util_page *page);
// Writes that comment, valid for a year, and returns the rule that it suppresses. Returns NULL if
// the finding gets none, or if the file cannot contain comments.
const struct hazard *hazard_suppression_text(const struct hazard_context *context,
                                             const struct hazard_finding *finding,
                                             char text[HAZARD_TEXT_SIZE]);
// Writes such a comment for any rule. Returns false if the file cannot contain comments.
bool hazard_allowance_text(const struct hazard_context *context, const struct hazard *rule,
                           bool is_limit, const char *reason, char text[HAZARD_TEXT_SIZE]);
// The file that it belongs in.
const char *hazard_allowance_path(const struct hazard_context *context);

// Names the version of Flink that a plan needs, if neither the file nor a scenario states one.
void hazard_describe_assumed_version(const struct hazard_context *context,
                                     const struct hazard_report *plan, struct util_text *text);

// Writes key, value, text, replaces, where, elsewhere, file, place, place_line and for_job into
// the open object.
void hazard_option_json(const struct hazard_context *context, const struct hazard_option *option,
                        struct util_json *json);
// Writes the member `incomplete`: a list with `missing`, unless that is NULL.
void hazard_incomplete_json(const char *missing, struct util_json *json);
// Writes the options of a fix as the array `key` of such objects. Without a context they have
// only key, value and where.
void hazard_fix_json(const struct hazard_context *context, const struct hazard_fix *fix,
                     const char *key, struct util_json *json);
// Writes the comments of a plan as the array "suppressions".
void hazard_suppressions_json(const struct hazard_context *context,
                              const struct hazard_report *plan, struct util_json *json);
// Writes rule, what, line, lines, cost and page for the root cause of an invariant violation into
// the open object.
void hazard_violation_json(const struct hazard_context *context, enum model_root_cause root,
                           struct util_json *json);

// The result of lint for one configuration.
struct hazard_case {
    struct hazard_context context;
    struct hazard_report report;
    bool is_named; // its file has several configurations
    enum util_verdict verdict;
};
// Fills the report and the verdict of a case that has its context. With `is_strict`, warnings fail.
void hazard_lint_case(struct hazard_case *item, bool is_strict);
// Takes a finding out of the counts of its report.
void hazard_report_uncount(struct hazard_report *report, const struct hazard_finding *finding);
// Prints the findings of a case and a summary line.
void hazard_print_case(const struct hazard_case *item, struct util_page *page);
// Writes the members of a lint finding into the open object.
void hazard_finding_json(const struct hazard_context *context, const struct hazard_finding *finding,
                         struct util_json *json);
// Append all cases as one JSON document, as SARIF 2.1.0, or as annotations for GitHub Actions.
// With `is_partial`, some file could not be read, so the verdict is not a pass.
void hazard_cases_json(const struct hazard_case *cases, uint32_t n, bool is_partial,
                       struct util_text *text);
void hazard_cases_sarif(const struct hazard_case *cases, uint32_t n, struct util_text *text);
void hazard_cases_github(const struct hazard_case *cases, uint32_t n, struct util_text *text);

// Prints an entry as `recoup help NAME` does.
void hazard_print_help(const struct hazard *hazard, struct util_page *page);
// Prints the name and title of every entry.
void hazard_print_index(struct util_page *page);
// Appends docs/flink-hazards.md.
void hazard_print_manual(struct util_text *text);
// Appends validation/known-issues.md.
void hazard_print_evidence(struct util_text *text);

#endif
