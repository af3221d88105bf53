// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/lint.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "experiment/run/run.h"
#include "hazards/print.h"
#include "hazards/verdict.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/json.h"
#include "util/page.h"
#include "util/shown.h"

// Shares of the width in percent; with two blanks between them they fill a line of 100 columns.
#define LINT_PATH_PERCENT 48u
#define LINT_VALUE_PERCENT 20u
#define LINT_ORIGIN_PERCENT 28u
#define LINT_INDENT 4u

static const char *origin_name(enum scenario_origin origin)
{
    switch (origin) {
    case SCENARIO_GIVEN:
        return "given";
    case SCENARIO_OVERRIDE:
        return "command line";
    case SCENARIO_CONFIG:
        return "config";
    case SCENARIO_BASE:
        return "base";
    case SCENARIO_PRESET:
        return "preset";
    case SCENARIO_DEFAULT:
        return "default";
    }
    return "";
}

// "given (q72.yaml:12)", "default".
static void origin_text(const struct scenario_value *value, struct util_text *text)
{
    const char *name = origin_name(value->origin);
    const char *detail = value->origin_detail != NULL ? value->origin_detail : "";

    util_text_clear(text);
    if (strncmp(detail, name, strlen(name)) == 0) {
        util_shown(text, detail);
    } else {
        util_text_add(text, name);
        if (detail[0] != '\0') {
            util_text_add(text, " (");
            util_shown(text, detail);
            util_text_char(text, ')');
        }
    }
}

static bool chosen(const struct run_lint_choice *choice, const struct scenario_value *value)
{
    bool written = value->origin != SCENARIO_PRESET && value->origin != SCENARIO_DEFAULT;

    return (!choice->given && !choice->assumed) || (choice->given && written) ||
           (choice->assumed && value->assumed);
}

struct lint_line {
    struct util_page page;
    uint32_t starts[4]; // of path, value, origin and source
    uint32_t column;    // where the line ends by now
};

static uint32_t widen(uint32_t width, uint32_t columns, uint32_t limit)
{
    columns = columns > limit ? limit : columns;
    return columns > width ? columns : width;
}

static void measure(const struct scenario *scenario, const struct run_lint_choice *choice,
                    struct lint_line *line, struct util_text *scratch)
{
    uint32_t width = line->page.style.width;
    uint32_t path = 0;
    uint32_t word = 0;
    uint32_t origin = 0;

    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (chosen(choice, value)) {
            origin_text(value, scratch);
            path = widen(path, util_columns_of(value->path), width * LINT_PATH_PERCENT / 100);
            word = widen(word, util_columns_of(value->value), width * LINT_VALUE_PERCENT / 100);
            origin = widen(origin, util_columns_of(util_text_string(scratch)),
                           width * LINT_ORIGIN_PERCENT / 100);
        }
    }
    line->starts[0] = 0;
    line->starts[1] = path + 2;
    line->starts[2] = line->starts[1] + word + 2;
    line->starts[3] = line->starts[2] + origin + 2;
}

static void end_line(struct lint_line *line)
{
    if (line->column > 0) {
        util_page_line(&line->page);
        line->column = 0;
    }
}

// A word in its column, on the next line where the one before reaches into it; wrapped on lines of
// its own where it is too long for the rest of a line.
static void add_cell(struct lint_line *line, uint32_t cell, const char *words)
{
    uint32_t start = line->starts[cell];
    uint32_t columns = util_columns_of(words);

    if (columns == 0) {
        return;
    }
    if (start + columns > line->page.style.width) {
        end_line(line);
        util_page_wrap(&line->page, "", cell == 0 ? 0 : LINT_INDENT, UTIL_PLAIN, words);
        return;
    }
    if (line->column > 0 && line->column + 2 > start) {
        end_line(line);
    }
    util_text_repeat(line->page.text, " ", start - line->column);
    util_text_add(line->page.text, words);
    line->column = start + columns;
}

static void add_value(struct lint_line *line, const struct scenario_value *value,
                      struct util_text *scratch)
{
    const char *source = value->source != NULL ? value->source : "";

    add_cell(line, 0, value->path);
    add_cell(line, 1, value->value);
    origin_text(value, scratch);
    add_cell(line, 2, util_text_string(scratch));
    util_text_clear(scratch);
    if (value->assumed && strncmp(source, "assum", 5) != 0) {
        util_text_add(scratch, source[0] == '\0' ? "assumed" : "assumed: ");
    }
    util_text_add(scratch, source);
    add_cell(line, 3, util_text_string(scratch));
    end_line(line);
}

void run_lint_text(const struct scenario *scenario, const struct run_lint_choice *choice,
                   uint32_t width, struct util_text *text)
{
    struct util_style plain = {.utf8 = false, .color = false, .width = width};
    struct util_text scratch;
    struct lint_line line;

    memset(&line, 0, sizeof(line));
    util_text_init(&scratch);
    util_page_init(&line.page, text, &plain);
    measure(scenario, choice, &line, &scratch);
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        if (chosen(choice, &scenario->values[i])) {
            add_value(&line, &scenario->values[i], &scratch);
        }
    }
    util_text_release(&scratch);
}

static void write_messages(struct util_json *json, const struct scenario_message *messages,
                           uint32_t n_messages)
{
    for (uint32_t i = 0; i < n_messages; i++) {
        util_json_object(json);
        util_json_put_string(json, "file", messages[i].file);
        util_json_put_u64(json, "line", messages[i].line);
        util_json_put_u64(json, "column", messages[i].column);
        util_json_put_string(json, "message", messages[i].text);
        util_json_end_object(json);
    }
}

static void write_errors_and_warnings(struct util_json *json, const struct scenario *scenario)
{
    util_json_put_array(json, "errors");
    write_messages(json, scenario->errors, scenario->n_errors);
    util_json_end_array(json);
    util_json_put_array(json, "warnings");
    write_messages(json, scenario->warnings, scenario->n_warnings);
    util_json_end_array(json);
}

static void write_values(struct util_json *json, const struct scenario *scenario,
                         const struct run_lint_choice *choice)
{
    util_json_put_array(json, "values");
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (!chosen(choice, value)) {
            continue;
        }
        util_json_object(json);
        util_json_put_string(json, "path", value->path);
        util_json_put_string(json, "value", value->value);
        util_json_put_string(json, "origin", origin_name(value->origin));
        util_json_put_string(json, "detail", value->origin_detail);
        util_json_put_string(json, "source", value->source);
        util_json_put_bool(json, "assumed", value->assumed);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

// The caller releases the report.
static struct hazard_case find_hazards(const struct scenario *scenario, const char *today,
                                       bool is_strict)
{
    struct hazard_case found = {.verdict = UTIL_CANNOT_TELL};

    if (scenario->n_errors == 0 && scenario->name != NULL) {
        found.context = hazard_context_of_scenario(scenario);
        found.context.today = today;
        hazard_lint_case(&found, is_strict);
    }
    return found;
}

void run_printed_release(struct run_printed *printed)
{
    for (uint32_t i = 0; i < printed->count; i++) {
        free(printed->keys[i]);
    }
    free(printed->keys);
    *printed = (struct run_printed){0};
}

bool run_printed_add(struct run_printed *printed, const struct scenario_message *message)
{
    const char *path = message->file != NULL ? message->file : "";
    struct stat file = {0};
    bool is_file = stat(path, &file) == 0;
    char *key = util_format("%ju:%ju:%s:%u:%u:%s", (uintmax_t)file.st_ino, (uintmax_t)file.st_dev,
                            is_file ? "" : path, (unsigned)message->line, (unsigned)message->column,
                            message->text);

    for (uint32_t i = 0; i < printed->count; i++) {
        if (strcmp(printed->keys[i], key) == 0) {
            free(key);
            return false;
        }
    }
    UTIL_ARRAY_RESERVE(printed->keys, printed->capacity, printed->count + 1);
    printed->keys[printed->count++] = key;
    return true;
}

// A job can need another explanation or fix than its configuration alone, so both are compared.
static bool add_finding(struct run_printed *printed, const struct hazard_finding *finding)
{
    struct util_text text = {0};

    util_text_format(&text, "%s %d %s %s", finding->hazard->name, (int)finding->severity,
                     finding->message, finding->warning != NULL ? finding->warning : "");
    for (uint32_t i = 0; i < finding->fix.n_options; i++) {
        util_text_format(&text, " %s", finding->fix.options[i].value);
    }
    const struct scenario_message message = {finding->path, finding->line, 0,
                                             util_text_string(&text), NULL};
    bool is_new = run_printed_add(printed, &message);

    util_text_release(&text);
    return is_new;
}

void run_printed_add_case(struct run_printed *printed, const struct hazard_case *item)
{
    for (uint32_t i = 0; i < item->report.n_findings; i++) {
        (void)add_finding(printed, &item->report.findings[i]);
    }
}

static bool is_shown(const struct hazard_finding *finding)
{
    return hazard_finding_is_open(finding) || hazard_finding_is_always_shown(finding);
}

enum util_verdict run_lint_hazards(const struct scenario *scenario, const char *today,
                                   bool is_strict, struct run_printed *printed,
                                   struct util_page *page, uint32_t *n_issues)
{
    struct hazard_case found = find_hazards(scenario, today, is_strict);

    *n_issues = 0;
    for (uint32_t i = 0; i < found.report.n_findings; i++) {
        const struct hazard_finding *finding = &found.report.findings[i];

        *n_issues += is_shown(finding) ? 1 : 0;
        if (is_shown(finding) && add_finding(printed, finding)) {
            hazard_print_finding(&found.context, finding, page);
        }
    }
    hazard_report_release(&found.report);
    return found.verdict;
}

static void write_advice(struct util_json *json, const struct scenario *scenario, const char *today,
                         bool is_strict)
{
    struct hazard_case found = find_hazards(scenario, today, is_strict);

    util_json_put_string(json, "verdict", util_verdict_name(found.verdict));
    util_json_put_array(json, "advice");
    for (uint32_t i = 0; i < found.report.n_findings; i++) {
        const struct hazard_finding *finding = &found.report.findings[i];
        char number[HAZARD_NUMBER_SIZE];

        if (is_shown(finding)) {
            util_json_object(json);
            util_json_put_string(json, "hazard", hazard_first_number(finding->hazard, number));
            util_json_put_string(json, "message", finding->message);
            hazard_finding_json(&found.context, finding, json);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
    if (found.context.scenario != NULL) {
        hazard_verdict_json(&found.context, NULL, json);
    }
    hazard_report_release(&found.report);
}

void run_lint_json(const struct scenario *scenario, const struct run_lint_choice *choice,
                   const char *today, bool is_strict, struct util_text *text)
{
    bool valid = scenario->n_errors == 0;
    struct util_json json;

    util_json_begin(&json, text);
    util_json_put_i64(&json, "schema", 1);
    util_json_put_bool(&json, "valid", valid);
    util_json_put_string(&json, "scenario", scenario->name);
    util_json_put_string(&json, "profile", valid ? run_scenario_profile(scenario) : NULL);
    write_errors_and_warnings(&json, scenario);
    write_advice(&json, scenario, today, is_strict);
    write_values(&json, scenario, choice);
    util_json_put_strings(&json, "not_modelled", scenario->not_modelled, scenario->n_not_modelled);
    util_json_end(&json);
}
