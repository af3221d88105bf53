// SPDX-License-Identifier: GPL-3.0-or-later
//
// Findings and rules for people.
#include <string.h>

#include "flink/hazards/doctor.h"
#include "util/page.h"
#include "util/shown.h"

#define LINE_BYTES 512u
#define WIDTH 80u // of a terminal that nobody has widened

static const char *severity_text(enum doctor_severity severity)
{
    static const char *const texts[] = {"error", "warning", "note"};
    return texts[severity];
}

void doctor_line_text(const struct doctor_line *line, char *text, size_t size)
{
    (void)config_line(line->block, line->key, line->value, text, size);
}

uint32_t doctor_line_in_place(const struct doctor_line *line, char *text, size_t size)
{
    return config_line_in_place(line->block, line->replaces, line->key, line->value, text, size);
}

// Where JobManager and TaskManagers have places of their own, a line may belong into another one
// than its finding stands in.
static bool is_elsewhere(const struct config *config, const struct doctor_finding *finding,
                         const struct config_block *block)
{
    uint32_t nearest = 0;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        uint32_t line = config->blocks[i].line;
        nearest = line <= finding->line && line > nearest ? line : nearest;
    }
    return block != NULL && block->writable && config->n_blocks > 1 && block->line != nearest;
}

static void put_lines(const struct config *config, const struct doctor_finding *finding,
                      struct results_text *text)
{
    for (uint32_t i = 0; i < finding->n_lines; i++) {
        const struct doctor_line *line = &finding->lines[i];
        char written[LINE_BYTES];
        uint32_t old = doctor_line_in_place(line, written, sizeof(written));
        results_text_format(text, "    + %s", written);
        if (old != 0) {
            results_text_format(text, "   (in place of the one in line %u)", (unsigned)old);
        } else if (is_elsewhere(config, finding, line->block)) {
            results_text_format(text, "   (at line %u)", (unsigned)line->block->line);
        }
        results_text_char(text, '\n');
    }
}

static void put_exception(const struct doctor_finding *finding, struct results_text *text)
{
    const struct config_allowance *expired = finding->expired;
    if (finding->accepted != NULL) {
        results_text_format(text, "    accepted until %s: %s (line %u)\n", finding->accepted->until,
                            finding->accepted->reason, (unsigned)finding->accepted->line);
    } else if (expired != NULL && expired->until[0] != '\0' && expired->reason[0] != '\0') {
        results_text_format(text, "    accepted at line %u, but only until %s\n",
                            (unsigned)expired->line, expired->until);
    } else if (expired != NULL) {
        results_text_format(text, "    line %u accepts it without a %s, so it does not count\n",
                            (unsigned)expired->line, expired->until[0] == '\0' ? "date" : "reason");
    }
}

void doctor_finding_text(const struct doctor_finding *finding, const struct config_file *file,
                         const struct config *config, struct results_text *text)
{
    results_shown(text, file->path);
    results_text_format(text, ":%u: %s %s: %s\n", (unsigned)finding->line,
                        finding->accepted != NULL ? "accepted"
                                                  : severity_text(finding->rule->severity),
                        finding->rule->id, finding->rule->title);
    if (finding->accepted == NULL) {
        struct results_style style = {.width = WIDTH};
        struct results_page page;
        results_page_init(&page, text, &style);
        results_page_wrap(&page, "", 4, RESULTS_PLAIN, finding->sentence);
        put_lines(config, finding, text);
        if (finding->n_lines == 0 && finding->rule->severity != DOCTOR_NOTE) {
            results_text_format(text, "    no line to paste: recoup help %s\n", finding->rule->id);
        }
    }
    put_exception(finding, text);
}

static void put_count(struct results_text *text, uint32_t n, const char *what)
{
    results_text_format(text, "%u %s%s, ", (unsigned)n, what, n == 1 ? "" : "s");
}

void doctor_report_text(const struct doctor_report *report, const struct config_file *file,
                        const struct config *config, struct results_text *text)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        doctor_finding_text(&report->findings[i], file, config, text);
    }
    results_shown(text, file->path);
    results_text_format(text, "%s%s: ", file->n_configs > 1 ? "#" : "",
                        file->n_configs > 1 ? config->name : "");
    put_count(text, report->n_errors, "error");
    put_count(text, report->n_warnings, "warning");
    if (report->n_notes != 0) {
        put_count(text, report->n_notes, "note");
    }
    if (report->n_accepted != 0) {
        results_text_format(text, "%u accepted, ", (unsigned)report->n_accepted);
    }
    results_text_format(text, "%u of %u rules passed", (unsigned)report->n_passed,
                        (unsigned)doctor_rules_count());
    if (report->n_unknown != 0) {
        results_text_format(text, ", %u %s filled in later", (unsigned)report->n_unknown,
                            report->n_unknown == 1 ? "needs a value that is"
                                                   : "need values that are");
    }
    results_text_char(text, '\n');
}

static void put_part(struct results_page *page, const char *label, const char *words)
{
    if (words[0] != '\0') {
        results_page_wrap(page, label, 10, RESULTS_PLAIN, words);
    }
}

void doctor_rule_text(const struct doctor_rule *rule, uint32_t width, struct results_text *text)
{
    struct results_style style = {.width = width};
    struct results_page page;
    results_page_init(&page, text, &style);
    results_text_format(text, "%s (%s): %s\n\n", rule->id, severity_text(rule->severity),
                        rule->title);
    put_part(&page, "What", rule->when);
    put_part(&page, "Sure?", rule->evidence);
    put_part(&page, "Cost", rule->cost);
    put_part(&page, "Not for", rule->unless);
    results_text_format(text,
                        "\nrecoup lint --config FILE writes the line for your configuration.\n");
}
