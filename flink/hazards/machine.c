// SPDX-License-Identifier: GPL-3.0-or-later
//
// Findings for programs: our own JSON, SARIF for code scanning, annotations for GitHub's log.
#include <stdio.h>
#include <string.h>

#include "flink/hazards/doctor.h"
#include "util/json.h"

#define LINE_BYTES 512u
#define MESSAGE_BYTES 2048u

static const char *const levels[] = {"error", "warning", "note"};

// "Title. Sentence. Write: line": the whole finding in one text.
static void message_text(const struct doctor_finding *finding, char text[MESSAGE_BYTES])
{
    size_t at =
        (size_t)snprintf(text, MESSAGE_BYTES, "%s: %s", finding->rule->title, finding->sentence);
    for (uint32_t i = 0; i < finding->n_lines && at < MESSAGE_BYTES; i++) {
        char line[LINE_BYTES];
        uint32_t old = doctor_line_in_place(&finding->lines[i], line, sizeof(line));
        at += (size_t)snprintf(text + at, MESSAGE_BYTES - at, "%s%s",
                               i == 0 ? ". Write: " : " and ", line);
        if (old != 0 && at < MESSAGE_BYTES) {
            at += (size_t)snprintf(text + at, MESSAGE_BYTES - at,
                                   " (in place of the one in line %u)", (unsigned)old);
        }
    }
}

void doctor_put_replaces(struct results_json *json, uint32_t line)
{
    results_json_key(json, "replaces");
    if (line != 0) {
        results_json_u64(json, line);
    } else {
        results_json_null(json);
    }
}

static void put_lines(struct results_json *json, const struct doctor_finding *finding)
{
    results_json_key(json, "lines");
    results_json_array(json);
    for (uint32_t i = 0; i < finding->n_lines; i++) {
        char line[LINE_BYTES];
        uint32_t old = doctor_line_in_place(&finding->lines[i], line, sizeof(line));
        results_json_object(json);
        results_json_put_string(json, "key", finding->lines[i].key);
        results_json_put_string(json, "value", finding->lines[i].value);
        results_json_put_string(json, "text", line);
        doctor_put_replaces(json, old);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_finding(struct results_json *json, const struct doctor_finding *finding)
{
    results_json_object(json);
    results_json_put_string(json, "rule", finding->rule->id);
    results_json_put_string(json, "severity", levels[finding->rule->severity]);
    results_json_put_i64(json, "line", finding->line);
    results_json_put_string(json, "title", finding->rule->title);
    results_json_put_string(json, "sentence", finding->sentence);
    put_lines(json, finding);
    results_json_put_string(json, "cost", finding->rule->cost);
    results_json_put_string(json, "unless", finding->rule->unless);
    results_json_put_string(json, "evidence", finding->rule->evidence);
    results_json_put_string(json, "accepted_until",
                            finding->accepted != NULL ? finding->accepted->until : NULL);
    results_json_end_object(json);
}

void doctor_json(const struct doctor_case *cases, uint32_t n, struct results_text *text)
{
    struct results_json json;
    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_i64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", RECOUP_VERSION);
    results_json_key(&json, "configurations");
    results_json_array(&json);
    for (uint32_t i = 0; i < n; i++) {
        const struct doctor_report *report = cases[i].report;
        results_json_object(&json);
        results_json_put_string(&json, "file", cases[i].file->path);
        results_json_put_string(&json, "name", cases[i].config->name);
        results_json_put_i64(&json, "errors", report->n_errors);
        results_json_put_i64(&json, "warnings", report->n_warnings);
        results_json_put_i64(&json, "rules_passed", report->n_passed);
        results_json_key(&json, "findings");
        results_json_array(&json);
        for (uint32_t k = 0; k < report->n_findings; k++) {
            put_finding(&json, &report->findings[k]);
        }
        results_json_end_array(&json);
        results_json_end_object(&json);
    }
    results_json_end_array(&json);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}

// --- SARIF 2.1.0 ---------------------------------------------------------------------------------

static void put_text(struct results_json *json, const char *key, const char *value)
{
    results_json_key(json, key);
    results_json_object(json);
    results_json_put_string(json, "text", value);
    results_json_end_object(json);
}

static void put_driver(struct results_json *json)
{
    results_json_key(json, "tool");
    results_json_object(json);
    results_json_key(json, "driver");
    results_json_object(json);
    results_json_put_string(json, "name", "recoup");
    results_json_put_string(json, "version", RECOUP_VERSION);
    results_json_key(json, "rules");
    results_json_array(json);
    for (uint32_t i = 0; i < doctor_rules_count(); i++) {
        const struct doctor_rule *rule = doctor_rules_at(i);
        results_json_object(json);
        results_json_put_string(json, "id", rule->id);
        put_text(json, "shortDescription", rule->title);
        put_text(json, "fullDescription", rule->when);
        results_json_end_object(json);
    }
    results_json_end_array(json);
    results_json_end_object(json);
    results_json_end_object(json);
}

static void put_location(struct results_json *json, const char *path, uint32_t line)
{
    results_json_key(json, "locations");
    results_json_array(json);
    results_json_object(json);
    results_json_key(json, "physicalLocation");
    results_json_object(json);
    results_json_key(json, "artifactLocation");
    results_json_object(json);
    results_json_put_string(json, "uri", path);
    results_json_end_object(json);
    results_json_key(json, "region");
    results_json_object(json);
    results_json_put_i64(json, "startLine", line != 0 ? line : 1);
    results_json_end_object(json);
    results_json_end_object(json);
    results_json_end_object(json);
    results_json_end_array(json);
}

static void put_result(struct results_json *json, const struct doctor_case *item,
                       const struct doctor_finding *finding)
{
    char message[MESSAGE_BYTES];
    message_text(finding, message);
    results_json_object(json);
    results_json_put_string(json, "ruleId", finding->rule->id);
    results_json_put_string(json, "level", levels[finding->rule->severity]);
    put_text(json, "message", message);
    put_location(json, item->file->path, finding->line);
    if (finding->accepted != NULL) {
        results_json_key(json, "suppressions");
        results_json_array(json);
        results_json_object(json);
        results_json_put_string(json, "kind", "inSource");
        results_json_put_string(json, "justification", finding->accepted->reason);
        results_json_end_object(json);
        results_json_end_array(json);
    }
    results_json_end_object(json);
}

void doctor_sarif(const struct doctor_case *cases, uint32_t n, struct results_text *text)
{
    struct results_json json;
    results_json_init(&json, text);
    results_json_object(&json);
    results_json_put_string(&json, "$schema", "https://json.schemastore.org/sarif-2.1.0.json");
    results_json_put_string(&json, "version", "2.1.0");
    results_json_key(&json, "runs");
    results_json_array(&json);
    results_json_object(&json);
    put_driver(&json);
    results_json_key(&json, "results");
    results_json_array(&json);
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < cases[i].report->n_findings; k++) {
            put_result(&json, &cases[i], &cases[i].report->findings[k]);
        }
    }
    results_json_end_array(&json);
    results_json_end_object(&json);
    results_json_end_array(&json);
    results_json_end_object(&json);
    results_text_char(text, '\n');
}

// --- GitHub --------------------------------------------------------------------------------------

// GitHub's log reads its commands from lines: what would end one, or a property, is escaped.
static void put_escaped(struct results_text *text, const char *value, bool property)
{
    for (; *value != '\0'; value++) {
        bool special =
            strchr("%\r\n", *value) != NULL || (property && strchr(":,", *value) != NULL);
        if (special) {
            results_text_format(text, "%%%02X", (unsigned)(unsigned char)*value);
        } else {
            results_text_char(text, *value);
        }
    }
}

void doctor_github(const struct doctor_case *cases, uint32_t n, struct results_text *text)
{
    static const char *const commands[] = {"error", "warning", "notice"};
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < cases[i].report->n_findings; k++) {
            const struct doctor_finding *finding = &cases[i].report->findings[k];
            char message[MESSAGE_BYTES];
            if (finding->accepted != NULL) {
                continue;
            }
            message_text(finding, message);
            results_text_format(text, "::%s file=", commands[finding->rule->severity]);
            put_escaped(text, cases[i].file->path, true);
            results_text_format(text, ",line=%u,title=%s::", (unsigned)finding->line,
                                finding->rule->id);
            put_escaped(text, message, false);
            results_text_char(text, '\n');
        }
    }
}
