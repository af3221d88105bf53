// SPDX-License-Identifier: GPL-3.0-or-later
//
// Findings for programs: JSON, SARIF for code scanning, and annotations for GitHub Actions.
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "hazards/check.h"
#include "hazards/print.h"
#include "hazards/verdict.h"
#include "util/markup.h"

static void put_processes(struct util_json *json, const char *key, unsigned processes)
{
    static const char *const names[] = {"jobmanager", "taskmanager", "client"};
    util_json_put_array(json, key);
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if ((processes >> i & 1) != 0) {
            util_json_string(json, names[i]);
        }
    }
    util_json_end_array(json);
}

static void put_option(struct util_json *json, const struct hazard_option *option)
{
    util_json_put_string(json, "key", option->key);
    util_json_put_string(json, "value", option->value);
    put_processes(json, "where", option->processes);
}

void hazard_option_json(const struct hazard_context *context, const struct hazard_option *option,
                        struct util_json *json)
{
    const struct config_block *block = option->block;
    bool has_place = block != NULL && block->writable;
    char text[HAZARD_TEXT_SIZE];
    uint32_t replaces = hazard_option_text(option, text);
    put_option(json, option);
    put_processes(json, "elsewhere", option->elsewhere | option->unlisted);
    util_json_put_string(json, "text", text);
    util_json_put_optional(json, "replaces", replaces != 0, replaces);
    util_json_put_string(json, "file", has_place ? hazard_path(context, block) : NULL);
    util_json_put_string(json, "place", has_place ? block->path : NULL);
    uint32_t line = has_place ? block->line : 0;
    util_json_put_optional(json, "place_line", line != 0, line);
    util_json_put_bool(json, "for_job", option->is_for_job);
    util_json_put_bool(json, "in_flink", !scenario_key_is_policy(option->key));
}

void hazard_incomplete_json(const char *missing, struct util_json *json)
{
    util_json_put_array(json, "incomplete");
    if (missing != NULL) {
        util_json_string(json, missing);
    }
    util_json_end_array(json);
}

void hazard_fix_json(const struct hazard_context *context, const struct hazard_fix *fix,
                     const char *key, struct util_json *json)
{
    util_json_put_array(json, key);
    for (uint32_t i = 0; i < fix->n_options; i++) {
        util_json_object(json);
        if (context != NULL) {
            hazard_option_json(context, &fix->options[i], json);
        } else {
            put_option(json, &fix->options[i]);
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void hazard_suppressions_json(const struct hazard_context *context,
                              const struct hazard_report *plan, struct util_json *json)
{
    util_json_put_array(json, "suppressions");
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        char comment[HAZARD_TEXT_SIZE];
        const struct hazard *rule = hazard_suppression_text(context, &plan->findings[i], comment);
        if (rule != NULL) {
            util_json_object(json);
            util_json_put_string(json, "rule", rule->name);
            util_json_put_string(json, "text", comment);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
}

void hazard_violation_json(const struct hazard_context *context, enum model_root_cause root,
                           struct util_json *json)
{
    const struct hazard *hazard = hazard_of_root(root);
    struct hazard_finding finding = {0};
    char line[HAZARD_TEXT_SIZE];
    char page[64];
    if (hazard != NULL) {
        hazard_remedy(context, hazard, &finding);
        hazard_defer_to_advice(context, &finding);
        (void)snprintf(page, sizeof(page), "docs/flink-hazards.md#%s", hazard->name);
        for (char *at = page; *at != '\0'; at++) {
            *at = (char)tolower((unsigned char)*at);
        }
    }
    const struct hazard_fix *fix = &finding.fix;
    if (fix->n_options > 0) {
        (void)config_line(NULL, fix->options[0].key, fix->options[0].value, line, sizeof(line));
    }
    util_json_put_string(json, "rule", hazard != NULL ? hazard->name : NULL);
    util_json_put_string(json, "what", hazard != NULL ? hazard->title : NULL);
    util_json_put_string(json, "line", fix->n_options > 0 ? line : NULL);
    hazard_fix_json(NULL, fix, "lines", json); // a run's result does not depend on file names
    util_json_put_string(json, "cost", fix->n_options > 0 ? fix->cost : NULL);
    util_json_put_string(json, "page", hazard != NULL ? page : NULL);
}

void hazard_finding_json(const struct hazard_context *context, const struct hazard_finding *finding,
                         struct util_json *json)
{
    const struct hazard *hazard = finding->hazard;
    util_json_put_string(json, "rule", hazard->name);
    util_json_put_string(json, "severity", hazard_severity_name(finding->severity));
    util_json_put_string(json, "file", finding->path);
    util_json_put_i64(json, "line", finding->line);
    util_json_put_string(json, "title", hazard->title);
    util_json_put_string(json, "sentence", finding->message);
    const struct hazard_fix *fix = &finding->fix;
    hazard_fix_json(context, fix, "lines", json);
    hazard_fix_json(context, &finding->alternative, "alternative", json);
    util_json_put_string(json, "remedy",
                         finding->remedy != NULL ? finding->remedy : hazard->remedy);
    util_json_put_string(json, "cost", fix->cost);
    if (finding->held_by != NULL) {
        util_json_put_string(json, "held_by", finding->held_by->name);
    }
    util_json_put_string(json, "unless", hazard->caveat != NULL ? hazard->caveat : "");
    util_json_put_string(json, "evidence", hazard->evidence);
    util_json_put_string(json, "accepted_until",
                         finding->accepted != NULL ? finding->accepted->until : NULL);
}

// The whole finding as one text, which the caller releases.
static struct util_text message_of(const struct hazard_finding *finding)
{
    struct util_text message = {0};
    util_text_format(&message, "%s: %s ", finding->hazard->title, finding->message);
    hazard_print_remedy(finding, &message);
    return message;
}

void hazard_cases_json(const struct hazard_case *cases, uint32_t n, bool is_partial,
                       struct util_text *text)
{
    struct util_json json;
    enum util_verdict verdict = is_partial ? UTIL_CANNOT_TELL : UTIL_PASS;
    for (uint32_t i = 0; i < n; i++) {
        verdict = util_verdict_worse(verdict, cases[i].verdict);
    }
    util_json_begin(&json, text);
    util_json_put_i64(&json, "schema", 1);
    util_json_put_string(&json, "recoup", RECOUP_VERSION);
    util_json_put_string(&json, "verdict", util_verdict_name(verdict));
    util_json_put_array(&json, "configurations");
    for (uint32_t i = 0; i < n; i++) {
        const struct hazard_report *report = &cases[i].report;
        util_json_object(&json);
        util_json_put_string(&json, "file", cases[i].context.config_path);
        util_json_put_string(&json, "name", cases[i].context.config->name);
        util_json_put_string(&json, "verdict", util_verdict_name(cases[i].verdict));
        hazard_incomplete_json(config_missing(cases[i].context.config), &json);
        util_json_put_i64(&json, "errors", report->n_errors);
        util_json_put_i64(&json, "warnings", report->n_warnings);
        util_json_put_i64(&json, "rules_passed", report->n_passed);
        hazard_verdict_json(&cases[i].context, NULL, &json);
        util_json_put_array(&json, "findings");
        for (uint32_t k = 0; k < report->n_findings; k++) {
            util_json_object(&json);
            hazard_finding_json(&cases[i].context, &report->findings[k], &json);
            util_json_end_object(&json);
        }
        util_json_end_array(&json);
        util_json_end_object(&json);
    }
    util_json_end_array(&json);
    util_json_end(&json);
}

// --- SARIF 2.1.0 ---------------------------------------------------------------------------------

static void put_text(struct util_json *json, const char *key, const char *value)
{
    util_json_put_object(json, key);
    util_json_put_string(json, "text", value);
    util_json_end_object(json);
}

static void put_driver(struct util_json *json)
{
    util_json_put_object(json, "tool");
    util_json_put_object(json, "driver");
    util_json_put_string(json, "name", "recoup");
    util_json_put_string(json, "version", RECOUP_VERSION);
    util_json_put_array(json, "rules");
    for (uint32_t i = 0; i < hazard_count(); i++) {
        const struct hazard *rule = hazard_at(i);
        util_json_object(json);
        util_json_put_string(json, "id", rule->name);
        put_text(json, "shortDescription", rule->title);
        put_text(json, "fullDescription", rule->description);
        util_json_end_object(json);
    }
    util_json_end_array(json);
    util_json_end_object(json);
    util_json_end_object(json);
}

static void put_uri(struct util_json *json, const char *path)
{
    struct util_text uri = {0};
    for (const unsigned char *at = (const unsigned char *)path; *at != '\0'; at++) {
        bool is_plain = *at < 0x80 && (isalnum(*at) != 0 || strchr("-._~/", *at) != NULL);
        util_text_format(&uri, is_plain ? "%c" : "%%%02X", *at);
    }
    util_json_put_string(json, "uri", util_text_string(&uri));
    util_text_release(&uri);
}

static void put_location(struct util_json *json, const char *path, uint32_t line)
{
    util_json_put_array(json, "locations");
    util_json_object(json);
    util_json_put_object(json, "physicalLocation");
    util_json_put_object(json, "artifactLocation");
    put_uri(json, path);
    util_json_end_object(json);
    util_json_put_object(json, "region");
    util_json_put_i64(json, "startLine", line != 0 ? line : 1);
    util_json_end_object(json);
    util_json_end_object(json);
    util_json_end_object(json);
    util_json_end_array(json);
}

static void put_result(struct util_json *json, const struct hazard_finding *finding)
{
    struct util_text message = message_of(finding);
    util_json_object(json);
    util_json_put_string(json, "ruleId", finding->hazard->name);
    util_json_put_string(json, "level", hazard_severity_name(finding->severity));
    put_text(json, "message", util_text_string(&message));
    util_text_release(&message);
    put_location(json, finding->path, finding->line);
    if (finding->accepted != NULL) {
        util_json_put_array(json, "suppressions");
        util_json_object(json);
        util_json_put_string(json, "kind", "inSource");
        util_json_put_string(json, "justification", finding->accepted->reason);
        util_json_end_object(json);
        util_json_end_array(json);
    }
    util_json_end_object(json);
}

void hazard_cases_sarif(const struct hazard_case *cases, uint32_t n, struct util_text *text)
{
    struct util_json json;
    util_json_begin(&json, text);
    util_json_put_string(&json, "$schema", "https://json.schemastore.org/sarif-2.1.0.json");
    util_json_put_string(&json, "version", "2.1.0");
    util_json_put_array(&json, "runs");
    util_json_object(&json);
    put_driver(&json);
    util_json_put_array(&json, "results");
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < cases[i].report.n_findings; k++) {
            put_result(&json, &cases[i].report.findings[k]);
        }
    }
    util_json_end_array(&json);
    util_json_end_object(&json);
    util_json_end_array(&json);
    util_json_end(&json);
}

// --- GitHub --------------------------------------------------------------------------------------

void hazard_cases_github(const struct hazard_case *cases, uint32_t n, struct util_text *text)
{
    static const char *const commands[] = {"error", "warning", "notice"};
    uint32_t counts[HAZARD_NOTE + 1] = {0};
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < cases[i].report.n_findings; k++) {
            const struct hazard_finding *finding = &cases[i].report.findings[k];
            if (finding->accepted != NULL) {
                continue;
            }
            struct util_text message = message_of(finding);
            util_text_format(text, "::%s file=", commands[finding->severity]);
            util_markup_annotation(text, cases[i].context.config_path, true);
            util_text_format(text, ",line=%u,title=%s::", (unsigned)finding->line,
                             finding->hazard->name);
            util_markup_annotation(text, util_text_string(&message), false);
            util_text_release(&message);
            util_text_char(text, '\n');
            counts[finding->severity]++;
        }
    }
    for (enum hazard_severity kind = HAZARD_ERROR; kind <= HAZARD_NOTE; kind++) {
        util_markup_hidden_annotations(text, counts[kind], hazard_severity_name(kind));
    }
}
