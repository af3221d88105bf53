// SPDX-License-Identifier: GPL-3.0-or-later
//
// Describes a plan as text to paste. Each snippet follows an instruction that names a place, and
// has the syntax and indentation of that place.
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "hazards/print.h"
#include "hazards/superseded.h"
#include "hazards/verdict.h"
#include "util/shown.h"

#define COMMENT_COLUMNS 80u
#define SEPARATORS " \t\r\n"

struct printer {
    const struct hazard_context *context;
    const struct hazard_report *plan;
    struct util_text *instruction, *code; // of the snippet that is being written
    hazard_part_sink *sink;
    void *sink_context;
    const char *const *steps;
};

// Passes on the snippet if it has any code, and starts the next one.
static void end_snippet(const struct printer *p)
{
    util_text_char(p->instruction, ':');
    if (p->code->size > 0) {
        p->sink(p->sink_context, HAZARD_PART_INSTRUCTION, NULL, util_text_string(p->instruction));
        p->sink(p->sink_context, HAZARD_PART_CODE, NULL, util_text_string(p->code));
    }
    util_text_clear(p->instruction);
    util_text_clear(p->code);
}

static void remark(const struct printer *p, const char *text)
{
    p->sink(p->sink_context, HAZARD_PART_REMARK, NULL, text);
}

// Iterates over the options of a plan. Starts zeroed.
struct cursor {
    const struct hazard_finding *finding;
    const struct hazard_option *option;
    char text[HAZARD_TEXT_SIZE];
    uint32_t replaces;
    uint32_t finding_index, option_index; // of the next option
};

// Such a line would not start Java, so a remark takes its place.
static bool is_hidden(const struct hazard_option *option)
{
    return strcmp(option->value, HAZARD_HIDDEN_XRS) == 0;
}

// Flink rejects a key that appears twice, so only the last value of an option is printed.
static bool next_option(const struct hazard_report *plan, struct cursor *at)
{
    for (; at->finding_index < plan->n_findings; at->finding_index++, at->option_index = 0) {
        at->finding = &plan->findings[at->finding_index];
        while (at->finding->exemption == NULL && at->option_index < at->finding->fix.n_options) {
            at->option = &at->finding->fix.options[at->option_index++];
            if (!hazard_plan_sets_again(plan, at->option) && !is_hidden(at->option)) {
                at->replaces = hazard_option_text(at->option, at->text);
                return true;
            }
        }
    }
    return false;
}

// The place of suppressions: the Flink file, or else the scenario's own options.
static const struct config_block *main_block(const struct hazard_context *context)
{
    const struct config *file = hazard_file(context);
    file = file != NULL ? file : context->config;
    return file != NULL ? config_target(file, CONFIG_MASTER) : NULL;
}

static bool is_for_job(const struct hazard_finding *finding)
{
    return finding->fix.n_options > 0 && finding->fix.options[0].is_for_job;
}

// Whether lint and later advice would ask to undo the fix, because it disables job recovery.
static bool brings_recovery_off(const struct hazard_context *context,
                                const struct hazard_finding *finding)
{
    for (uint32_t i = 0; finding->exemption == NULL && i < finding->fix.n_options; i++) {
        const struct hazard_option *option = &finding->fix.options[i];
        if (option->block != NULL && hazard_option_is(option, KEY_RECOVERY) &&
            scenario_flink_value_parse(KEY_RECOVERY, option->value).number == 0) {
            return !hazard_is_suppressed(context, hazard_find("RECOVERY-OFF"));
        }
    }
    return false;
}

// Returns the rule that a finding of a plan needs to have suppressed, or NULL.
static const struct hazard *find_suppression(const struct hazard_context *context,
                                             const struct hazard_finding *finding,
                                             char reason[HAZARD_VALUE_SIZE])
{
    const struct hazard *cause = finding->hazard;
    const bool is_duplicates = cause == hazard_find("SINK-TWICE");
    // An exemption is for the files that lint reads without the job.
    if (finding->exemption != NULL && hazard_file(context) != NULL) {
        (void)snprintf(reason, HAZARD_VALUE_SIZE, "%s", finding->exemption);
        return cause;
    }
    if (is_duplicates && context->accepts_duplicates) {
        (void)snprintf(reason, HAZARD_VALUE_SIZE, "duplicate rows are accepted");
        return cause;
    }
    if (cause->rules_out_recovery || is_duplicates) {
        (void)snprintf(reason, HAZARD_VALUE_SIZE, "job recovery would bring in %s", cause->name);
    } else if (hazard_job_has(&context->job, JOB_COMMITTER)) {
        (void)snprintf(reason, HAZARD_VALUE_SIZE, "a recovery can duplicate rows");
    } else {
        (void)snprintf(reason, HAZARD_VALUE_SIZE, "starting over is better");
    }
    return brings_recovery_off(context, finding) ? hazard_find("RECOVERY-OFF") : NULL;
}

bool hazard_allowance_text(const struct hazard_context *context, const struct hazard *rule,
                           bool is_limit, const char *reason, char text[HAZARD_TEXT_SIZE])
{
    const struct config_block *block = main_block(context);
    if ((block != NULL && block->style == CONFIG_STYLE_JSON) || context->today == NULL) {
        return false;
    }
    char *month = NULL;
    long year = strtol(context->today, &month, 10);
    (void)snprintf(text, HAZARD_TEXT_SIZE, "%s recoup: %s %s until %ld%.3s-01, %s",
                   block != NULL && block->style == CONFIG_STYLE_SQL ? "--" : "#",
                   is_limit ? "limit" : "allow", rule->name, year + 1, month, reason);
    return true;
}

const char *hazard_allowance_path(const struct hazard_context *context)
{
    const struct config_block *block = main_block(context);
    return block != NULL ? hazard_path(context, block) : context->config_path;
}

const struct hazard *hazard_suppression_text(const struct hazard_context *context,
                                             const struct hazard_finding *finding,
                                             char text[HAZARD_TEXT_SIZE])
{
    char reason[HAZARD_VALUE_SIZE];
    const struct hazard *rule = find_suppression(context, finding, reason);
    return rule != NULL && main_block(context) != NULL &&
                   hazard_allowance_text(context, rule, false, reason, text)
               ? rule
               : NULL;
}

static void print_line(const struct printer *p, uint32_t indent, const char *line)
{
    util_text_repeat(p->code, " ", indent);
    util_text_format(p->code, "%s\n", line);
}

static void print_suppressions(const struct printer *p, uint32_t indent)
{
    for (uint32_t i = 0; i < p->plan->n_findings; i++) {
        char comment[HAZARD_TEXT_SIZE];
        if (hazard_suppression_text(p->context, &p->plan->findings[i], comment) != NULL) {
            print_line(p, indent, comment);
        }
    }
}

// Whether options for this block go to the cluster's config.yaml, which Recoup has not seen.
static bool is_unseen(const struct config_block *block)
{
    return block == NULL || !block->writable;
}

// Whether a setting is a line of its own with its whole key, which can move within its block.
static bool is_plain_line(const struct config_block *block, const struct config_setting *setting)
{
    return block->layout == CONFIG_LAYOUT_LINES && config_block_has_comments(block) &&
           setting->outer == 0 && setting->field == NULL;
}

static bool is_replaced_in_place(const struct cursor *at)
{
    return at->replaces != 0 && !is_plain_line(at->option->block, at->option->replaces);
}

// Whether the option is a policy for a scenario file that Recoup has not seen.
static bool is_unplaced_policy(const struct hazard_option *option)
{
    return is_unseen(option->block) && scenario_key_is_policy(option->key);
}

// Whether the option belongs to the one snippet of this block.
static bool adds_to(const struct cursor *at, const struct config_block *block)
{
    const struct config_block *own = at->option->block;
    return !is_replaced_in_place(at) && !at->option->is_for_job &&
           !is_unplaced_policy(at->option) &&
           (own == block || (is_unseen(own) && is_unseen(block)));
}

static const struct hazard_option *first_addition(const struct hazard_report *plan,
                                                  const struct config_block *block)
{
    for (struct cursor at = {0}; next_option(plan, &at);) {
        if (adds_to(&at, block)) {
            return at.option;
        }
    }
    return NULL;
}

static uint32_t earlier_line(uint32_t found, uint32_t line, uint32_t after)
{
    return line > after && (found == 0 || line < found) ? line : found;
}

// The first line below `after` that the snippet of a block replaces, or 0.
static uint32_t next_replaced_line(const struct printer *p, const struct config_block *block,
                                   uint32_t after)
{
    uint32_t found = 0;
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (!adds_to(&at, block) || is_unseen(block)) {
            continue;
        }
        found = earlier_line(found, at.replaces, after);
        for (const struct config_setting *old = NULL;
             (old = hazard_next_superseded(p->context, at.finding, old)) != NULL;) {
            // A scenario has copies of its file's blocks.
            const struct config_block *own = hazard_superseded_block(p->context, old);
            if (own->file == block->file && own->line == block->line && is_plain_line(block, old)) {
                found = earlier_line(found, old->line, after);
            }
        }
    }
    return found;
}

// "Replace the options at flink.yaml:5,18-21 with". Returns false if there are none.
static bool describe_replaced_lines(const struct printer *p, const struct config_block *block)
{
    uint32_t first = next_replaced_line(p, block, 0);
    if (first == 0) {
        return false;
    }
    util_text_format(p->instruction, "Replace the option%s at ",
                     next_replaced_line(p, block, first) != 0 ? "s" : "");
    util_shown(p->instruction, hazard_path(p->context, block));
    for (char separator = ':'; first != 0; separator = ',') {
        uint32_t last = first;
        while (next_replaced_line(p, block, last) == last + 1) {
            last++;
        }
        util_text_format(p->instruction, "%c%" PRIu32, separator, first);
        if (last > first) {
            util_text_format(p->instruction, "-%" PRIu32, last);
        }
        first = next_replaced_line(p, block, last);
    }
    util_text_add(p->instruction, " with");
    return true;
}

static void print_first_sentence(const char *sentences, struct util_text *text)
{
    const char *end = strstr(sentences, ". ");
    util_text_bytes(text, sentences,
                    end != NULL ? (size_t)(end + 1 - sentences) : strlen(sentences));
}

static void print_checks(const char *cost, struct util_text *text)
{
    for (const char *at = strstr(cost, HAZARD_CHECK_LEAD); at != NULL;
         at = strstr(at + 1, HAZARD_CHECK_LEAD)) {
        util_text_char(text, '\n');
        print_first_sentence(at, text);
    }
}

static void print_cost(const char *cost, struct util_text *text)
{
    bool is_name =
        strncmp(cost, "Flink", strlen("Flink")) == 0 || (cost[1] >= 'A' && cost[1] <= 'Z');
    util_text_format(text, HAZARD_COST_LABEL "%c",
                     is_name ? cost[0] : tolower((unsigned char)cost[0]));
    print_first_sentence(cost + 1, text);
}

// A sweep measures the benefit of its choice, and begins the cost with it.
static bool has_benefit_in_cost(const struct hazard_finding *finding)
{
    return finding->hazard->benefit == NULL ||
           (finding->hazard == hazard_find("TUNING") && finding->fix.cost[0] != '\0');
}

void hazard_print_purpose(const struct hazard_finding *finding, struct util_text *text)
{
    const struct hazard *hazard = finding->hazard;
    const char *cost = finding->fix.cost;
    const char *rest = strstr(cost, ". ");
    if (has_benefit_in_cost(finding)) {
        print_first_sentence(cost, text);
        cost = rest != NULL && strncmp(rest + 2, HAZARD_COST_LABEL, strlen(HAZARD_COST_LABEL)) == 0
                   ? rest + 2 + strlen(HAZARD_COST_LABEL)
                   : "";
    } else {
        util_text_add(text, hazard->benefit);
    }
    if (cost[0] != '\0') {
        util_text_char(text, '\n');
        print_cost(cost, text);
    }
    // The benefit does not explain that option.
    if (rest != NULL && strstr(rest, HAZARD_SHORT_FLUSH_COST) != NULL) {
        util_text_add(text, " " HAZARD_SHORT_FLUSH_COST);
    }
    util_text_format(text, "%s(%s)", text->size > 0 ? " " : "", hazard->name);
    print_checks(cost, text);
}

// Wraps at the line feeds too, unless all fits into one line.
static void print_as_comment(const char *first, uint32_t indent, struct util_text *text)
{
    size_t column = COMMENT_COLUMNS;
    bool breaks = indent + strlen("# ") + strlen(first) > COMMENT_COLUMNS;
    for (const char *word = first; *word != '\0';) {
        size_t size = strcspn(word, SEPARATORS);
        if (column + 1 + size > COMMENT_COLUMNS || (word[-1] != ' ' && breaks)) {
            util_text_add(text, word > first ? "\n" : "");
            util_text_repeat(text, " ", indent);
            util_text_char(text, '#');
            column = indent + 1;
        }
        util_text_char(text, ' ');
        // A sweep file can bring its own text, which must not end the comment.
        for (size_t i = 0; i < size; i++) {
            util_text_char(text, (unsigned char)word[i] < ' ' ? '?' : word[i]);
        }
        column += 1 + size;
        word += size + strspn(word + size, SEPARATORS);
    }
    util_text_char(text, '\n');
}

void hazard_print_comment(const struct hazard_finding *finding, uint32_t indent,
                          struct util_text *text)
{
    struct util_text purpose = {0};
    hazard_print_purpose(finding, &purpose);
    print_as_comment(util_text_string(&purpose), indent, text);
    util_text_release(&purpose);
}

static bool can_comment(const struct config_block *block)
{
    return config_block_has_comments(block) &&
           (block == NULL || block->layout != CONFIG_LAYOUT_VARIABLE);
}

// The option that has the cost of a finding as a comment above it, or NULL.
static const struct hazard_option *commented_option(const struct printer *p,
                                                    const struct hazard_finding *finding)
{
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        bool is_job_snippet = at.option->is_for_job && (at.option->elsewhere & HAZARD_CLIENT) != 0;
        if (at.finding == finding &&
            (is_job_snippet || (adds_to(&at, at.option->block) && can_comment(at.option->block)))) {
            return at.option;
        }
    }
    return NULL;
}

static const char *instruction_for(const struct config_block *block)
{
    if (block->layout == CONFIG_LAYOUT_ABSENT) {
        return "Create ";
    }
    if (block->layout == CONFIG_LAYOUT_VARIABLE) {
        return "Add these lines to the environment variable ";
    }
    if (block->layout == CONFIG_LAYOUT_FLOW || block->style == CONFIG_STYLE_JSON) {
        return "Add after the opening brace of ";
    }
    return config_block_is_command(block) ? "Add these arguments to " : "Add to ";
}

// Arguments, or the items of a map in braces, on one line.
static void print_items(const struct printer *p, const struct config_block *block)
{
    bool creates_json = block->layout == CONFIG_LAYOUT_ABSENT;
    const char *separator = "";
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (!adds_to(&at, block)) {
            continue;
        }
        if (!config_block_is_command(block)) {
            (void)snprintf(at.text, sizeof(at.text),
                           creates_json ? "\"%s\": \"%s\"" : "%s: \"%s\",", at.option->key,
                           at.option->value);
        }
        util_text_format(p->code, "%s%s", separator, at.text);
        separator = creates_json ? ", " : " ";
    }
    util_text_add(p->code, creates_json ? "},\n" : "\n");
}

// A scenario that has Flink options is invalid without a profile.
static void print_missing_profile(const struct printer *p)
{
    const struct scenario *scenario = p->context->scenario;
    char line[64];
    if (scenario == NULL || scenario->cluster != NULL || !scenario->lacks_profile) {
        return;
    }
    (void)snprintf(line, sizeof(line), "profile: %s", scenario->profile);
    print_line(p, 0, line);
}

static bool has_items(const struct config_block *block)
{
    return config_block_is_command(block) || block->layout == CONFIG_LAYOUT_FLOW ||
           (block->layout == CONFIG_LAYOUT_ABSENT && block->style == CONFIG_STYLE_JSON);
}

bool hazard_plan_has_comments(const struct hazard_report *plan)
{
    for (struct cursor at = {0}; next_option(plan, &at);) {
        const struct config_block *block = at.option->block;

        if (!adds_to(&at, block) || !can_comment(block) || (block != NULL && has_items(block))) {
            return false;
        }
    }
    return true;
}

// Prints the lines of a block that belong to a step, or all of them if the plan has no steps.
// Returns whether there are any.
static bool print_step(const struct printer *p, const struct config_block *block,
                       const struct config_block *form, uint32_t step, bool is_first)
{
    bool has_lines = false;

    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (!adds_to(&at, block) || (p->steps != NULL && at.finding->step != step)) {
            continue;
        }
        if (p->steps != NULL && !has_lines) {
            util_text_add(p->code, is_first ? "" : "\n");
            print_as_comment(p->steps[step], form->indent, p->code);
        }
        has_lines = true;
        if (at.option == commented_option(p, at.finding)) {
            hazard_print_comment(at.finding, form->indent, p->code);
        }
        print_line(p, form->layout == CONFIG_LAYOUT_VARIABLE ? 0 : form->indent, at.text);
    }
    return has_lines;
}

// The suppressions end the first step, because a user may stop there.
static void print_lines(const struct printer *p, const struct config_block *block,
                        const struct config_block *form)
{
    bool is_first = true;

    for (uint32_t step = 0; step == 0 || (p->steps != NULL && p->steps[step] != NULL); step++) {
        if (!print_step(p, block, form, step, is_first)) {
            continue;
        }
        if (is_first && block == main_block(p->context) && config_block_has_comments(block)) {
            print_suppressions(p, form->indent);
        }
        is_first = false;
    }
}

static void print_additions(const struct printer *p, const struct config_block *block)
{
    static const struct config_block config_yaml = {.path = ""};
    const struct config_block *form = block != NULL ? block : &config_yaml;
    bool is_absent = form->layout == CONFIG_LAYOUT_ABSENT;
    bool is_json = form->style == CONFIG_STYLE_JSON;
    const char *dot = strrchr(form->path, '.');
    if (is_absent && strcmp(form->path, "config") == 0) { // of a scenario
        util_text_add(p->instruction, "Add this section to ");
        util_shown(p->instruction, hazard_path(p->context, block));
        print_missing_profile(p);
    } else {
        print_missing_profile(p);
        if (p->code->size > 0) {
            util_text_add(p->instruction, "Add at the end of ");
            util_shown(p->instruction, p->context->scenario->path);
            end_snippet(p);
        }
        if (!describe_replaced_lines(p, block)) {
            util_text_add(p->instruction, instruction_for(form));
            hazard_print_place(p->context, block, p->instruction);
        }
    }
    if (is_absent) {
        util_text_repeat(p->code, " ", form->indent - 2);
        util_text_format(p->code, is_json ? "\"%s\": {" : "%s:\n",
                         dot != NULL ? dot + 1 : form->path);
    }
    if (has_items(form)) {
        print_items(p, form);
    } else {
        print_lines(p, block, form);
    }
}

// Whether the line of a setting also has an earlier value of it.
static bool is_repeated(const struct config *config, const struct config_setting *setting)
{
    for (uint32_t i = 0; config != NULL && i < config->n_settings; i++) {
        const struct config_setting *other = &config->settings[i];
        if (other->block == setting->block && other->line == setting->line &&
            other->column < setting->column && (other->field == NULL) == (setting->field == NULL) &&
            strcmp(other->key, setting->key) == 0) {
            return true;
        }
    }
    return false;
}

static void print_replacement(const struct printer *p, struct cursor *at)
{
    const struct config_block *block = at->option->block;
    uint32_t column = at->option->replaces->column;
    bool is_keyed = block->style == CONFIG_STYLE_YAML || block->style == CONFIG_STYLE_STRINGS;
    uint32_t indent = is_keyed && column > 0 ? column - 1 : block->indent;
    util_text_add(p->instruction, block->is_unprinted ? "Change " : "Replace ");
    util_text_add(p->instruction, is_repeated(hazard_file(p->context), at->option->replaces)
                                      ? "each copy of the option at "
                                      : "the option at ");
    util_shown(p->instruction, hazard_path(p->context, block));
    util_text_format(p->instruction, ":%" PRIu32, at->replaces);
    if (block->is_unprinted) {
        util_text_add(p->instruction, ", which overrides config.yaml, to this value");
        print_line(p, 0, at->text);
        return;
    }
    if (block->style == CONFIG_STYLE_JSON) {
        at->text[strlen(at->text) - 1] = '\0'; // the old member keeps its comma, if it has one
    }
    util_text_add(p->instruction, " with");
    // A field is outside the block, whose layout therefore says nothing about it.
    bool is_in_line = block->layout != CONFIG_LAYOUT_LINES && at->option->replaces->field == NULL;
    print_line(p, is_in_line ? 0 : indent, at->text);
}

static void print_separate_suppressions(const struct printer *p)
{
    const struct config_block *block = main_block(p->context);
    bool has_comments = config_block_has_comments(block);
    if (block == NULL || (has_comments && first_addition(p->plan, block) != NULL)) {
        return;
    }
    if (has_comments) {
        util_text_add(p->instruction, "Add to ");
        hazard_print_place(p->context, block, p->instruction);
    } else if (config_block_is_command(block) && !p->context->config->is_unnamed &&
               block->path[0] == '\0') {
        util_text_add(p->instruction, "Add above the command at ");
        util_shown(p->instruction, hazard_path(p->context, block));
        util_text_format(p->instruction, ":%" PRIu32, block->line);
    } else {
        util_text_add(p->instruction, "Add at the end of ");
        util_text_add(p->instruction,
                      block->layout == CONFIG_LAYOUT_FLOW && hazard_file(p->context) != NULL
                          ? "this cluster's document in "
                          : "");
        util_shown(p->instruction, p->context->config_path);
    }
    print_suppressions(p, has_comments ? block->indent : 0);
    end_snippet(p);
}

static void remark_on_missing_suppression(const struct printer *p)
{
    const struct config_block *block = main_block(p->context);
    for (uint32_t i = 0; i < p->plan->n_findings; i++) {
        if (block != NULL && block->style == CONFIG_STYLE_JSON &&
            brings_recovery_off(p->context, &p->plan->findings[i])) {
            remark(p, "This file cannot hold a comment that suppresses RECOVERY-OFF. Do not apply "
                      "the fix that lint then reports for it.");
        }
    }
}

// Returns whether there are such options.
static bool print_elsewhere(const struct printer *p, unsigned process, bool for_job,
                            const char *instruction)
{
    const char *previous = "";
    util_text_add(p->instruction, instruction);
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if ((at.option->elsewhere & process) != 0 && at.option->is_for_job == for_job &&
            strcmp(at.option->key, previous) != 0) {
            previous = at.option->key;
            if (for_job && at.option == commented_option(p, at.finding)) {
                hazard_print_comment(at.finding, 0, p->code);
            }
            (void)config_line(NULL, at.option->key, at.option->value, at.text, sizeof(at.text));
            print_line(p, 0, at.text);
        }
    }
    end_snippet(p);
    return previous[0] != '\0';
}

static void print_unlisted(const struct printer *p, enum config_role role)
{
    util_text_add(p->instruction, "Unless it has them by now, set these options on ");
    hazard_print_process_names(p->context, role, p->instruction);
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if ((at.option->unlisted & hazard_process_of(role)) != 0) {
            (void)config_line(NULL, at.option->key, at.option->value, at.text, sizeof(at.text));
            print_line(p, 0, at.text);
        }
    }
    end_snippet(p);
}

static void print_other_places(const struct printer *p)
{
    print_unlisted(p, CONFIG_MASTER);
    print_unlisted(p, CONFIG_WORKERS);
    (void)print_elsewhere(p, HAZARD_JOBMANAGER, false,
                          "Also set on the JobManager, which is not in this file");
    (void)print_elsewhere(p, HAZARD_TASKMANAGER, false,
                          "Also set on the TaskManagers, which are not in this file");
    (void)print_elsewhere(
        p, HAZARD_CLIENT, false,
        "Also set in every client with its own configuration (flink run, SQL client)");
    if (print_elsewhere(
            p, HAZARD_CLIENT, true,
            "Set for each batch job alone (flink run -D, SQL SET), not for streaming jobs")) {
        remark(p, "Set these first. lint still reports their rules, as it cannot see the jobs.");
    }
}

static void print_unplaced_policies(const struct printer *p)
{
    util_text_add(p->instruction, "Set in the config section of a scenario file");
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (is_unplaced_policy(at.option)) {
            print_line(p, 2, at.text);
        }
    }
    end_snippet(p);
}

static void remark_on_policies(const struct printer *p)
{
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (scenario_key_is_policy(at.option->key)) {
            struct util_text text = {0};
            util_text_format(&text,
                             "%s is not available in Flink. The results assume this policy, "
                             "which changes only the simulation.",
                             at.option->key);
            remark(p, util_text_string(&text));
            util_text_release(&text);
        }
    }
}

// The purposes that no comment in a snippet has shown.
static void print_other_costs(const struct printer *p)
{
    for (uint32_t i = 0; i < p->plan->n_findings; i++) {
        const struct hazard_finding *finding = &p->plan->findings[i];
        struct util_text cost = {0};
        if (finding->exemption == NULL && hazard_plan_keeps(p->plan, &finding->fix) &&
            commented_option(p, finding) == NULL) {
            hazard_print_purpose(finding, &cost);
            for (size_t k = 0; k < cost.size; k++) {
                cost.data[k] = cost.data[k] == '\n' ? ' ' : cost.data[k];
            }
            p->sink(p->sink_context, HAZARD_PART_COST, NULL, util_text_string(&cost));
        }
        util_text_release(&cost);
    }
}

// Recoup has not seen this file, so the snippet cannot repeat the JVM options in it.
static void remark_on_unseen_file(const struct printer *p)
{
    bool has_xrs = false;
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        has_xrs = has_xrs || (adds_to(&at, NULL) && strcmp(at.option->value, "-Xrs") == 0);
    }
    remark(p, has_xrs ? "If that file has JVM options under this key, append -Xrs to them. For the "
                        "other options, replace the value."
                      : "If that file already has one of these options, replace its value.");
}

// An argument replaces the value in the client's config.yaml.
static void remark_on_hidden_jvm_options(const struct printer *p, const struct config_block *block)
{
    const struct config *file = hazard_file(p->context);
    if (!config_block_is_command(block) || file == NULL || file->n_overlays > 0) {
        return;
    }
    for (struct cursor at = {0}; next_option(p->plan, &at);) {
        if (adds_to(&at, block) && strcmp(at.option->value, "-Xrs") == 0) {
            remark(p, "If config.yaml has JVM options under the key of -Xrs, append -Xrs there "
                      "instead.");
        }
    }
}

static void remark_on_own_jvm_options(const struct printer *p, const struct hazard_finding *finding)
{
    const struct hazard_fix *fix = &finding->fix;

    for (const struct hazard_option *o = fix->options; o < fix->options + fix->n_options; o++) {
        struct util_text text = {0};

        if (!is_hidden(o) || hazard_plan_sets_again(p->plan, o)) {
            continue;
        }
        util_text_format(&text, "Also append -Xrs to the value of %s", o->key);
        if (o->replaces != NULL && !is_unseen(o->block)) {
            util_text_add(&text, " in ");
            util_shown(&text, hazard_path(p->context, o->block));
        }
        util_text_add(&text, ". Your JVM options are not shown, because they can hold secrets.");
        remark(p, util_text_string(&text));
        util_text_release(&text);
    }
}

static void remark_on_output(const struct printer *p)
{
    struct util_text verdict = {0};
    if (hazard_plan_needs_verdict(p->context, p->plan)) {
        hazard_describe_verdict(p->context, p->plan, &verdict);
    }
    if (verdict.size > 0) {
        remark(p, util_text_string(&verdict));
    }
    util_text_release(&verdict);
}

static void print_reasons(const struct printer *p)
{
    for (uint32_t i = 0; i < p->plan->n_findings; i++) {
        const struct hazard_finding *finding = &p->plan->findings[i];
        struct util_text sentence = {0};
        unsigned processes = 0;
        if (finding->exemption != NULL || !hazard_plan_keeps(p->plan, &finding->fix)) {
            continue;
        }
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            processes |= finding->fix.options[k].processes;
        }
        util_text_format(&sentence, "Without this fix, %s. %s%sThe fix is for the ",
                         finding->hazard->title, finding->fix.cost,
                         finding->fix.cost[0] != '\0' ? " " : "");
        hazard_print_processes(is_for_job(finding) ? 0 : processes, &sentence);
        util_text_add(&sentence, is_for_job(finding) ? "batch job." : ".");
        p->sink(p->sink_context, HAZARD_PART_REASON, finding->hazard->name,
                util_text_string(&sentence));
        util_text_release(&sentence);
    }
}

void hazard_describe_changes(const struct hazard_context *context, const struct hazard_report *plan,
                             const char *const *steps, hazard_part_sink *sink, void *sink_context)
{
    struct util_text instruction = {0};
    struct util_text code = {0};
    const struct printer p = {context, plan, &instruction, &code, sink, sink_context, steps};
    bool has_placeholder = false;
    // Replacements come first, because additions would shift their line numbers.
    for (struct cursor at = {0}; next_option(plan, &at);) {
        has_placeholder = has_placeholder || hazard_has_placeholder(at.option);
        if (is_replaced_in_place(&at)) {
            print_replacement(&p, &at);
            end_snippet(&p);
        }
    }
    for (struct cursor at = {0}; next_option(plan, &at);) {
        if (at.option == first_addition(plan, at.option->block)) {
            print_additions(&p, at.option->block);
            end_snippet(&p);
            if (is_unseen(at.option->block)) {
                remark_on_unseen_file(&p);
            } else {
                remark_on_hidden_jvm_options(&p, at.option->block);
            }
        }
    }
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        remark_on_own_jvm_options(&p, &plan->findings[i]);
    }
    print_separate_suppressions(&p);
    remark_on_missing_suppression(&p);
    print_other_places(&p);
    print_unplaced_policies(&p);
    remark_on_policies(&p);
    if (has_placeholder) {
        remark(&p, "Replace each YOUR-... placeholder with your own value.");
    }
    remark_on_output(&p);
    print_other_costs(&p);
    print_reasons(&p);
    util_text_release(&instruction);
    util_text_release(&code);
}

// --- for a terminal ------------------------------------------------------------------------------

struct terminal {
    struct util_page *page;
    enum hazard_part previous;
};

static void print_part(void *context, enum hazard_part part, const char *label, const char *text)
{
    struct terminal *terminal = context;
    struct util_page *page = terminal->page;
    char indented[32];
    bool is_first = part != terminal->previous;
    terminal->previous = part;
    if (part == HAZARD_PART_INSTRUCTION) {
        util_text_format(page->text, "\n%s\n", text);
    } else if (part == HAZARD_PART_CODE) {
        util_page_color(page, UTIL_GREEN, text);
    } else if (part == HAZARD_PART_REMARK) {
        util_page_line(page);
        util_page_wrap(page, "", 0, UTIL_PLAIN, text);
    } else if (part == HAZARD_PART_COST && !page->style.verbose) {
        util_text_add(page->text, is_first ? "\n" : "");
        util_page_wrap(page, is_first ? "Why" : "", HAZARD_COSTS_COLUMNS, UTIL_PLAIN, text);
    } else if (part == HAZARD_PART_REASON && page->style.verbose) {
        util_text_add(page->text, is_first ? "\n" HAZARD_REASONS_TITLE ":\n" : "");
        (void)snprintf(indented, sizeof(indented), "  %s", label);
        util_page_wrap(page, indented, HAZARD_LABEL_COLUMNS, UTIL_PLAIN, text);
    }
}

void hazard_print_changes(const struct hazard_context *context, const struct hazard_report *plan,
                          struct util_page *page)
{
    struct terminal terminal = {.page = page};
    hazard_describe_changes(context, plan, NULL, print_part, &terminal);
}
