// SPDX-License-Identifier: GPL-3.0-or-later
//
// Findings and remedies as text.
#include "hazards/print.h"

#include <inttypes.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/options.h"
#include "util/names.h"
#include "util/shown.h"

const char *hazard_severity_name(enum hazard_severity severity)
{
    static const char *const names[] = {"error", "warning", "note"};
    return names[severity];
}

void hazard_print_processes(unsigned processes, struct util_text *text)
{
    static const char *const names[] = {"JobManager", "TaskManagers", "client"};
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        unsigned rest = processes >> (i + 1);
        if ((processes >> i & 1) != 0) {
            util_text_add(text, names[i]);
            util_text_add(text, rest == 0 ? "" : (rest & (rest - 1)) == 0 ? " and " : ", ");
        }
    }
}

uint32_t hazard_option_text(const struct hazard_option *option, char text[HAZARD_TEXT_SIZE])
{
    return config_line_in_place(option->block, option->replaces, option->key, option->value, text,
                                HAZARD_TEXT_SIZE);
}

void hazard_print_place(const struct hazard_context *context, const struct config_block *block,
                        struct util_text *text)
{
    if (block == NULL || !block->writable) {
        util_text_add(text, "the cluster's config.yaml");
        return;
    }
    if (block->path[0] == '\0') {
        util_shown(text, hazard_path(context, block));
        if (block->position != NULL || (config_block_is_command(block) && block->line > 1)) {
            util_text_format(text, ":%" PRIu32, block->line);
        }
    } else {
        util_shown(text, block->path);
        // The containers of different objects often have the same name.
        if (block->process.name != NULL && config_is_for_kubernetes(context->config) &&
            config_next_process(context->config, block->role, NULL) != NULL) {
            util_text_add(text, " of ");
            util_shown(text, block->process.name);
        }
        util_text_add(text, " (");
        util_shown(text, hazard_path(context, block));
        util_text_format(text, ":%" PRIu32 ")", block->line);
    }
    if (block->position != NULL) {
        util_text_format(text, ", %s", block->position);
    }
}

void hazard_print_process_names(const struct hazard_context *context, enum config_role role,
                                struct util_text *text)
{
    const char *separator = " (";
    util_text_add(text, role == CONFIG_MASTER ? "every JobManager" : "every TaskManager");
    for (const struct config_block *block = NULL;
         (block = config_next_process(context->config, role, block)) != NULL &&
         block->process.name != NULL;
         separator = ", ") {
        util_text_add(text, separator);
        util_shown(text, block->process.name);
    }
    util_text_add(text, separator[0] == ',' ? ")" : "");
}

void hazard_print_options(const struct hazard_fix *fix, struct util_text *text)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        const struct hazard_option *option = &fix->options[i];
        unsigned processes = option->processes;
        util_text_format(text, "%s%s: %s", i == 0 ? "" : " and ", option->key, option->value);
        while (i + 1 < fix->n_options && strcmp(fix->options[i + 1].key, option->key) == 0) {
            processes |= fix->options[++i].processes;
        }
        if (i + 1 == fix->n_options || fix->options[i + 1].processes != processes) {
            util_text_add(text, " (");
            hazard_print_processes(option->is_for_job ? 0 : processes, text);
            util_text_add(text, option->is_for_job ? "the batch job alone)" : ")");
        }
    }
}

static void print_fix_sentence(const char *label, const struct hazard_fix *fix,
                               struct util_text *text)
{
    util_text_add(text, label);
    hazard_print_options(fix, text);
    util_text_format(text, ".%s%s", fix->cost[0] != '\0' ? " " : "", fix->cost);
}

void hazard_print_remedy(const struct hazard_finding *finding, struct util_text *text)
{
    const struct hazard *hazard = finding->hazard;
    // The general remedy names the options, so it must not be printed where they are set.
    bool is_fixed = hazard->fix != NULL && finding->message[0] == '\0';
    if (finding->remedy != NULL) {
        util_text_add(text, finding->remedy);
    } else if (finding->fix.n_options == 0 && hazard->last_resort != NULL) {
        util_text_add(text, hazard->last_resort);
    } else if (finding->fix.n_options == 0 && is_fixed) {
        util_text_format(text, "The usual fix is already applied; see recoup help %s.",
                         hazard->name);
    } else if (finding->fix.n_options == 0) {
        util_text_add(text, hazard->remedy);
    } else {
        print_fix_sentence(
            finding->hazard->is_partial ? "To make it rarer: " : "Fix: ", &finding->fix, text);
    }
}

void hazard_print_estimate(const struct scenario *scenario, const struct hazard *hazard,
                           struct util_text *text)
{
    const struct scenario_value *estimate = NULL;
    for (uint32_t i = 0; hazard->estimate != NULL && i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strcmp(value->path, hazard->estimate) == 0 && value->assumed) {
            estimate = value;
        } else if (value->origin != SCENARIO_DEFAULT && strncmp(value->value, "by-", 3) != 0 &&
                   scenario_choice_index(hazard->estimate_overrides, value->path, false) >= 0) {
            return;
        }
    }
    if (estimate != NULL) {
        util_text_format(text, " For %s, Recoup assumes a probability of %s that %s (%s; %s).",
                         hazard->name, estimate->value, hazard->estimate_event, estimate->path,
                         estimate->source);
    }
}

// Runs may not show it: the window can be short, or today's parallelism at its maximum.
void hazard_print_output_risks(const struct hazard_context *context, struct util_text *text)
{
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct hazard_finding finding;
        if ((!hazard->loses_rows && !hazard->rules_out_recovery) ||
            !hazard_test(context, hazard, &finding) || finding.damage == HAZARD_DAMAGE_NONE) {
            continue;
        }
        if (hazard_finding_is_open(&finding) && finding.fix.n_options > 0) {
            util_text_format(text, "With the current settings, a recovery can %s rows (%s). ",
                             hazard->loses_rows ? "lose" : "duplicate", hazard->name);
        }
    }
}

void hazard_print_incomplete(const char *missing, struct util_text *text)
{
    if (missing != NULL) {
        util_text_add(text, text->size > 0 ? " " : "");
        util_text_add(text, "The configuration is incomplete: Recoup cannot see ");
        util_shown(text, missing);
        util_text_add(text, ", and assumes Flink's defaults. To read the running cluster, use "
                            "--config URL.");
    }
}

void hazard_describe_assumed_version(const struct hazard_context *context,
                                     const struct hazard_report *plan, struct util_text *text)
{
    const struct config *file = hazard_file(context);
    if (plan->n_findings == 0 || file == NULL || context->config->version[0] != '\0' ||
        (context->scenario != NULL && !context->scenario->lacks_profile)) {
        return;
    }
    util_text_add(text,
                  "The changes need Flink 1.20 or later, and the file shows no version. To "
                  "state yours, add --overlay FILE with a line such as `flinkVersion: v1_20`.");
}

void hazard_print_refuted(const struct hazard_finding *finding, struct util_text *text)
{
    if (finding->refuted != NULL && finding->accepted == NULL) {
        util_text_format(text,
                         "Line %" PRIu32 " suppresses the fix for %s, but its reason does not "
                         "hold for this job.",
                         finding->refuted->line, finding->hazard->name);
    }
}

// --- lint ----------------------------------------------------------------------------------------

static void print_unlisted(const struct hazard_context *context, const struct hazard_fix *fix,
                           enum config_role role, struct util_page *page)
{
    struct util_text sentence = {0};
    for (uint32_t i = 0; i < fix->n_options; i++) {
        if ((fix->options[i].unlisted & hazard_process_of(role)) != 0) {
            util_text_add(&sentence, sentence.size == 0 ? "Set " : " and ");
            util_text_format(&sentence, "%s: %s", fix->options[i].key, fix->options[i].value);
        }
    }
    if (sentence.size > 0) {
        util_text_add(&sentence, " on ");
        hazard_print_process_names(context, role, &sentence);
        util_text_char(&sentence, '.');
        util_page_paragraph(page, "", 2, UTIL_PLAIN, &sentence);
    }
}

// An option has a line of its own, so that nothing but the option is copied with it.
static void print_fix(const struct hazard_context *context, const struct hazard_finding *finding,
                      struct util_page *page)
{
    const struct hazard_option *previous = NULL;
    const uint32_t n_options = finding->fix.n_options;
    for (uint32_t i = 0; i < n_options; i++) {
        const struct hazard_option *option = &finding->fix.options[i];
        char line[HAZARD_TEXT_SIZE];
        uint32_t replaces = hazard_option_text(option, line);
        bool is_elsewhere = hazard_path(context, option->block) != finding->path ||
                            option->block == NULL || option->block->role != CONFIG_ALL ||
                            !option->block->writable ||
                            (option->block->position != NULL && replaces == 0);
        if (previous == NULL || replaces != 0 || previous->block != option->block ||
            previous->processes != option->processes ||
            previous->is_for_job != option->is_for_job) {
            util_text_add(page->text, i == 0 ? "  Fix, for the " : "  and for the ");
            hazard_print_processes(option->is_for_job ? 0 : option->processes, page->text);
            if (option->is_for_job) {
                util_text_add(page->text,
                              "batch job alone, because streaming jobs may share the cluster");
            } else if (is_elsewhere) {
                util_text_add(page->text, ", in ");
                hazard_print_place(context, option->block, page->text);
            }
            util_text_format(
                page->text, replaces != 0 ? ", instead of the value in line %" PRIu32 ":\n" : ":\n",
                replaces);
        }
        util_text_format(page->text, "    %s\n", line);
        previous = replaces == 0 ? option : NULL;
    }
    if (n_options > 0) {
        print_unlisted(context, &finding->fix, CONFIG_MASTER, page);
        print_unlisted(context, &finding->fix, CONFIG_WORKERS, page);
    }
    if (n_options == 0) {
        util_page_wrap(page, "", 2, UTIL_PLAIN,
                       finding->remedy != NULL ? finding->remedy : finding->hazard->remedy);
    } else if (finding->fix.cost[0] != '\0') {
        util_page_wrap(page, "", 2, UTIL_PLAIN, finding->fix.cost);
    }
}

// "line 3", and the comment's file unless the finding is in the same one.
static void print_comment_place(const struct hazard_finding *finding,
                                const struct config_allowance *comment, struct util_text *text)
{
    util_text_format(text, "line %" PRIu32, comment->line);
    if (strcmp(util_base_name(comment->path), util_base_name(finding->path)) != 0) {
        util_text_add(text, " of ");
        util_shown(text, comment->path);
    }
}

static void print_suppression(const struct hazard_finding *finding, struct util_text *text)
{
    const struct config_allowance *expired = finding->expired;
    if (finding->accepted != NULL) {
        util_text_format(text, "  Suppressed until %s in ", finding->accepted->until);
        print_comment_place(finding, finding->accepted, text);
        util_text_add(text, ": ");
        util_shown(text, finding->accepted->reason);
        util_text_char(text, '\n');
    } else if (expired != NULL) {
        util_text_add(text, "  The suppression in ");
        print_comment_place(finding, expired, text);
        if (expired->until[0] != '\0' && expired->reason[0] != '\0') {
            util_text_format(text, " expired on %s.\n", expired->until);
        } else {
            util_text_format(text, " needs a %s.\n", expired->until[0] == '\0' ? "date" : "reason");
        }
    } else if (finding->hazard->is_manual && finding->severity == HAZARD_ERROR) {
        // No option removes such a risk.
        util_text_format(text,
                         "  To accept the risk: %s recoup: allow %s until YYYY-MM-DD, REASON\n",
                         util_ends_with(finding->path, ".sql") ? "--" : "#", finding->hazard->name);
    }
}

void hazard_print_finding(const struct hazard_context *context,
                          const struct hazard_finding *finding, struct util_page *page)
{
    if (finding->path != NULL) {
        util_shown(page->text, finding->path);
        util_text_format(page->text, ":%" PRIu32 ": ", finding->line);
    }
    util_text_format(page->text, "%s %s: %s\n",
                     finding->accepted != NULL ? "accepted"
                                               : hazard_severity_name(finding->severity),
                     finding->hazard->name, finding->hazard->title);
    if (finding->accepted == NULL) {
        util_page_wrap(page, "", 2, UTIL_PLAIN, finding->message);
        print_fix(context, finding, page);
    }
    if (finding->accepted == NULL && finding->alternative.n_options > 0) {
        struct util_text sentence = {0};
        print_fix_sentence(finding->prefers_alternative ? "Consider first: " : "Alternative: ",
                           &finding->alternative, &sentence);
        util_page_paragraph(page, "", 2, UTIL_PLAIN, &sentence);
    }
    if (finding->refuted != NULL && finding->accepted == NULL) {
        struct util_text sentence = {0};
        hazard_print_refuted(finding, &sentence);
        util_page_paragraph(page, "", 2, UTIL_PLAIN, &sentence);
    }
    print_suppression(finding, page->text);
    util_page_line(page);
}

static void print_count(struct util_text *text, uint32_t n, const char *noun)
{
    util_text_format(text, "%" PRIu32 " %s%s, ", n, noun, n == 1 ? "" : "s");
}

void hazard_print_case(const struct hazard_case *item, struct util_page *page)
{
    const struct hazard_report *report = &item->report;
    struct util_text *text = page->text;
    for (uint32_t i = 0; i < report->n_findings; i++) {
        hazard_print_finding(&item->context, &report->findings[i], page);
    }
    util_shown(text, item->context.config_path);
    if (item->is_named) {
        util_text_char(text, '#');
        util_shown(text, item->context.config->name);
    }
    util_text_add(text, ": ");
    print_count(text, report->n_errors, "error");
    print_count(text, report->n_warnings, "warning");
    if (report->n_notes != 0) {
        print_count(text, report->n_notes, "note");
    }
    if (report->n_accepted != 0) {
        util_text_format(text, "%" PRIu32 " accepted, ", report->n_accepted);
    }
    util_text_format(text, "%" PRIu32 " of %" PRIu32 " rules passed", report->n_passed,
                     report->n_rules);
    if (report->n_unknown != 0) {
        util_text_format(text, ", %" PRIu32 " skipped because of unknown values",
                         report->n_unknown);
    }
    util_text_add(text, item->verdict == UTIL_CANNOT_TELL ? "; cannot tell\n" : "\n");
    if (config_missing(item->context.config) != NULL) {
        struct util_text sentence = {0};
        hazard_print_incomplete(config_missing(item->context.config), &sentence);
        util_page_paragraph(page, "", 2, UTIL_PLAIN, &sentence);
    }
}
