// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/check_report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "campaigns/regression/check.h"
#include "results/run/judge.h"
#include "util/json.h"
#include "util/markup.h"
#include "util/shown.h"

struct counts {
    uint32_t of[UTIL_FAIL + 1]; // by verdict, without the two below
    uint32_t skipped, open;
    enum util_verdict verdict;
};

static bool is_skipped(const struct campaign_check_report *one)
{
    return one->status == CAMPAIGN_CHECK_SKIPPED;
}

static bool is_open(const struct campaign_check_report *one)
{
    return one->status == CAMPAIGN_CHECK_OPEN;
}

static struct counts count_all(struct campaign_check_report *const *cases, uint32_t count)
{
    struct counts n = {0};

    for (uint32_t i = 0; i < count; i++) {
        n.skipped += is_skipped(cases[i]) ? 1 : 0;
        n.open += is_open(cases[i]) ? 1 : 0;
        n.of[cases[i]->verdict] += cases[i]->status == CAMPAIGN_CHECK_JUDGED ? 1 : 0;
        n.verdict = util_verdict_worse(n.verdict, cases[i]->verdict);
    }
    return n;
}

void results_check_indent(struct results_text *text, const char *head, const char *lines)
{
    while (*lines != '\0') {
        size_t size = strcspn(lines, "\n");

        results_text_add(text, head);
        results_text_bytes(text, lines, size);
        results_text_char(text, '\n');
        lines += size + (lines[size] == '\n' ? 1 : 0);
    }
}

void results_check_line(struct campaign_check_report *one, const struct results_style *style,
                        struct results_text *text)
{
    static const char *const labels[] = {
        [UTIL_PASS] = "ok  ", [UTIL_CANNOT_TELL] = "cannot tell", [UTIL_FAIL] = "FAIL"};
    struct results_page page;

    if (is_open(one) || (one->verdict == UTIL_PASS && one->details.size == 0)) {
        return;
    }
    results_page_init(&page, text, style);
    if (is_skipped(one)) {
        results_text_add(text, "skipped");
    } else {
        results_page_color(&page, results_verdict_color(one->verdict), labels[one->verdict]);
    }
    results_text_add(text, "  ");
    results_shown(text, one->path);
    results_text_char(text, '\n');
    results_check_indent(text, "      ", results_text_string(&one->details));
}

void results_check_total(struct campaign_check_report *const *cases, uint32_t count,
                         const struct results_style *style, struct results_text *text)
{
    struct counts n = count_all(cases, count);
    struct results_page page;
    char number[48];

    results_page_init(&page, text, style);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " passed", n.of[UTIL_PASS]);
    results_page_color(&page, n.verdict == UTIL_PASS ? RESULTS_GREEN : RESULTS_PLAIN, number);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " failed", n.of[UTIL_FAIL]);
    results_text_add(text, ", ");
    results_page_color(&page, n.verdict == UTIL_FAIL ? RESULTS_RED : RESULTS_PLAIN, number);
    if (n.of[UTIL_CANNOT_TELL] > 0) {
        results_text_format(text, ", %" PRIu32 " cannot tell", n.of[UTIL_CANNOT_TELL]);
    }
    if (n.skipped > 0) {
        results_text_format(text, ", %" PRIu32 " skipped", n.skipped);
    }
    if (n.open > 0) {
        results_text_format(text, ", %" PRIu32 " not run", n.open);
    }
    results_text_char(text, '\n');
}

static void put_orphans(struct campaign_check_report *const *cases, uint32_t count,
                        struct results_text *text)
{
    struct results_json json;

    results_json_init(&json, text);
    results_json_array(&json);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i]->is_orphan) {
            results_json_object(&json);
            results_json_put_string(&json, "baseline", cases[i]->path);
            results_json_put_string(&json, "name", cases[i]->name);
            results_json_put_string(&json, "details", results_text_string(&cases[i]->details));
            results_json_end_object(&json);
        }
    }
    results_json_end_array(&json);
}

void results_check_json(struct campaign_check_report *const *cases, uint32_t count,
                        const char *version, struct results_text *text)
{
    struct counts n = count_all(cases, count);
    bool first = true;

    results_text_add(text, "{\"schema\":1,\"recoup\":");
    util_json_quote(text, version);
    results_text_format(text,
                        ",\"verdict\":\"%s\",\"passed\":%" PRIu32 ",\"failed\":%" PRIu32
                        ",\"cannot_tell\":%" PRIu32 ",\"skipped\":%" PRIu32 ",\"not_run\":%" PRIu32
                        ",\"scenarios\":[",
                        util_verdict_name(n.verdict), n.of[UTIL_PASS], n.of[UTIL_FAIL],
                        n.of[UTIL_CANNOT_TELL], n.skipped, n.open);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i]->json.size > 0) {
            results_text_add(text, first ? "" : ",");
            results_text_add(text, results_text_string(&cases[i]->json));
            first = false;
        }
    }
    results_text_add(text, "],\"no_scenario\":");
    put_orphans(cases, count, text);
    results_text_add(text, "}\n");
}

// As code, the details have no markup, and their commands can be pasted.
static void add_details(const char *lines, size_t size, struct document *document)
{
    struct results_text shown = {0};

    results_shown_lines(&shown, lines, size);
    document_add(document, DOCUMENT_VERBATIM, DOCUMENT_SHORTEST, NULL, &shown);
}

static void add_case(struct campaign_check_report *one, struct document *document)
{
    static const char *const titles[] = {
        [UTIL_PASS] = "Passed", [UTIL_CANNOT_TELL] = "Cannot tell", [UTIL_FAIL] = "Failed"};
    const char *details = results_text_string(&one->details);

    document_format(document, DOCUMENT_HEADING, DOCUMENT_SHORTEST, "%s: %s",
                    is_skipped(one) ? "Skipped" : titles[one->verdict], one->path);
    add_details(details, one->tables_from, document);
    document_append(document, &one->tables, 0, one->tables.n_blocks);
    add_details(details + one->tables_to, one->details.size - one->tables_to, document);
}

void results_check_markdown(struct campaign_check_report *const *cases, uint32_t count,
                            struct results_text *text)
{
    struct document document = {0};

    results_text_add(text, "### recoup check: ");
    results_check_total(cases, count, &(struct results_style){0}, text);
    results_text_char(text, '\n');
    campaign_drift_summary(cases, count, &document);
    for (int verdict = UTIL_FAIL; verdict >= UTIL_PASS; verdict--) {
        for (uint32_t i = 0; i < count; i++) {
            if ((int)cases[i]->verdict == verdict && cases[i]->details.size > 0) {
                add_case(cases[i], &document);
            }
        }
    }
    campaign_trend_summary(cases, count, &document);
    document_finish_markup(&document, DOCUMENT_MARKDOWN, text);
}

// A '#' would begin a directive.
static void put_tap_name(struct results_text *text, const char *path)
{
    size_t from = text->size;

    results_shown(text, path);
    for (size_t i = from; i < text->size; i++) {
        text->data[i] = text->data[i] == '#' ? '_' : text->data[i];
    }
}

void results_check_tap(struct campaign_check_report *const *cases, uint32_t count,
                       struct results_text *text)
{
    results_text_format(text, "TAP version 13\n1..%" PRIu32 "\n", count);
    for (uint32_t i = 0; i < count; i++) {
        struct campaign_check_report *one = cases[i];

        results_text_format(text, "%s %" PRIu32 " - ", one->verdict == UTIL_PASS ? "ok" : "not ok",
                            i + 1);
        put_tap_name(text, one->path);
        results_text_add(text, is_skipped(one) ? " # SKIP not selected\n" : "\n");
        if (one->verdict == UTIL_CANNOT_TELL) {
            results_text_add(text, is_open(one) ? "# cannot tell: not run\n" : "# cannot tell\n");
        }
        results_check_indent(text, "# ", results_text_string(&one->details));
    }
}

static void put_first_line(struct results_text *text, const char *details)
{
    struct results_text line;

    results_text_init(&line);
    results_text_bytes(&line, details, strcspn(details, "\n"));
    results_markup_lines(text, results_text_string(&line));
    results_text_release(&line);
}

static void put_seconds(struct results_text *text, int64_t ns)
{
    results_text_format(text, "%" PRId64 ".%03" PRId64, ns / 1000000000, ns / 1000000 % 1000);
}

static void put_xml_path(struct results_text *text, const char *path)
{
    struct results_text shown;

    results_text_init(&shown);
    results_shown(&shown, path);
    results_markup_lines(text, results_text_string(&shown));
    results_text_release(&shown);
}

static void junit_case(struct campaign_check_report *one, struct results_text *text)
{
    static const char *const elements[] = {
        [UTIL_PASS] = "system-out", [UTIL_CANNOT_TELL] = "error", [UTIL_FAIL] = "failure"};

    results_text_add(text, "  <testcase classname=\"recoup\" name=\"");
    put_xml_path(text, one->path);
    results_text_add(text, "\" file=\"");
    put_xml_path(text, one->path);
    results_text_add(text, "\" time=\"");
    put_seconds(text, one->wall_ns);
    if (one->status != CAMPAIGN_CHECK_JUDGED) {
        results_text_format(text, "\">%s</testcase>\n",
                            is_skipped(one) ? "<skipped message=\"not selected\"/>"
                                            : "<error message=\"not run\" type=\"exit-code-4\"/>");
        return;
    }
    if (one->details.size == 0 && one->verdict == UTIL_PASS) {
        results_text_add(text, "\"/>\n");
        return;
    }
    results_text_format(text, "\">\n    <%s", elements[one->verdict]);
    if (one->verdict != UTIL_PASS) {
        results_text_add(text, " message=\"");
        put_first_line(text, results_text_string(&one->details));
        results_text_format(text, "\" type=\"exit-code-%" PRIu32 "\"", one->code);
    }
    results_text_char(text, '>');
    results_markup_lines(text, results_text_string(&one->details));
    results_text_format(text, "</%s>\n  </testcase>\n", elements[one->verdict]);
}

void results_check_junit(struct campaign_check_report *const *cases, uint32_t count,
                         struct results_text *text)
{
    struct counts n = count_all(cases, count);
    int64_t wall_ns = 0;

    for (uint32_t i = 0; i < count; i++) {
        wall_ns += cases[i]->wall_ns;
    }
    results_text_format(text,
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
                        "<testsuite name=\"recoup check\" tests=\"%" PRIu32 "\" failures=\"%" PRIu32
                        "\" errors=\"%" PRIu32 "\" skipped=\"%" PRIu32 "\" time=\"",
                        count, n.of[UTIL_FAIL], n.of[UTIL_CANNOT_TELL] + n.open, n.skipped);
    put_seconds(text, wall_ns);
    results_text_add(text, "\">\n");
    for (uint32_t i = 0; i < count; i++) {
        junit_case(cases[i], text);
    }
    results_text_add(text, "</testsuite>\n</testsuites>\n");
}

// The warnings in the details of a scenario, which are their last lines; NULL: there are none.
static const char *warnings_of(const char *details)
{
    static const char head[] = "warning: ";

    while (*details != '\0' && strncmp(details, head, sizeof(head) - 1) != 0) {
        details += strcspn(details, "\n");
        details += *details == '\n' ? 1 : 0;
    }
    return *details == '\0' ? NULL : details;
}

// Returns the number of annotations.
static uint32_t annotate(struct campaign_check_report *const *cases, uint32_t count,
                         enum util_verdict verdict, struct results_text *text)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < count; i++) {
        const char *details = results_text_string(&cases[i]->details);
        const char *said = verdict == UTIL_PASS ? warnings_of(details) : details;

        if (cases[i]->verdict == verdict && said != NULL &&
            cases[i]->status == CAMPAIGN_CHECK_JUDGED) {
            results_text_add(text, verdict == UTIL_PASS ? "::warning file=" : "::error file=");
            results_markup_annotation(text, cases[i]->path, true);
            results_text_add(text, ",line=1,title=recoup check::");
            results_text_add(text, verdict == UTIL_CANNOT_TELL ? "cannot tell: " : "");
            results_markup_annotation(text, said, false);
            results_text_char(text, '\n');
            n++;
        }
    }
    return n;
}

// GitHub keeps only the first annotations of each kind, so the failures come first.
void results_check_annotations(struct campaign_check_report *const *cases, uint32_t count,
                               struct results_text *text)
{
    uint32_t n_errors = annotate(cases, count, UTIL_FAIL, text);

    n_errors += annotate(cases, count, UTIL_CANNOT_TELL, text);
    const uint32_t n_warnings = annotate(cases, count, UTIL_PASS, text);

    results_markup_hidden_annotations(text, n_errors, "error");
    results_markup_hidden_annotations(text, n_warnings, "warning");
}
