// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/check_report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "commands/check/check.h"
#include "experiment/run/judge.h"
#include "util/json.h"
#include "util/markup.h"
#include "util/shown.h"

struct counts {
    uint32_t of[UTIL_FAIL + 1]; // by verdict, without the two below
    uint32_t skipped, open;
    enum util_verdict verdict;
};

static bool is_skipped(const struct check_report *one)
{
    return one->status == CHECK_SKIPPED;
}

static bool is_open(const struct check_report *one)
{
    return one->status == CHECK_OPEN;
}

static struct counts count_all(struct check_report *const *cases, uint32_t count)
{
    struct counts n = {0};

    for (uint32_t i = 0; i < count; i++) {
        n.skipped += is_skipped(cases[i]) ? 1 : 0;
        n.open += is_open(cases[i]) ? 1 : 0;
        n.of[cases[i]->verdict] += cases[i]->status == CHECK_JUDGED ? 1 : 0;
        n.verdict = util_verdict_worse(n.verdict, cases[i]->verdict);
    }
    return n;
}

void check_indent(struct util_text *text, const char *head, const char *lines)
{
    while (*lines != '\0') {
        size_t size = strcspn(lines, "\n");

        util_text_add(text, head);
        util_text_bytes(text, lines, size);
        util_text_char(text, '\n');
        lines += size + (lines[size] == '\n' ? 1 : 0);
    }
}

void check_line(struct check_report *one, const struct util_style *style, struct util_text *text)
{
    static const char *const labels[] = {
        [UTIL_PASS] = "ok  ", [UTIL_CANNOT_TELL] = "cannot tell", [UTIL_FAIL] = "FAIL"};
    struct util_page page;

    if (is_open(one) || (one->verdict == UTIL_PASS && one->details.size == 0)) {
        return;
    }
    util_page_init(&page, text, style);
    if (is_skipped(one)) {
        util_text_add(text, "skipped");
    } else {
        util_page_color(&page, run_verdict_color(one->verdict), labels[one->verdict]);
    }
    util_text_add(text, "  ");
    util_shown(text, one->path);
    util_text_char(text, '\n');
    check_indent(text, "      ", util_text_string(&one->details));
}

void check_total(struct check_report *const *cases, uint32_t count, const struct util_style *style,
                 struct util_text *text)
{
    struct counts n = count_all(cases, count);
    struct util_page page;
    char number[48];

    util_page_init(&page, text, style);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " passed", n.of[UTIL_PASS]);
    util_page_color(&page, n.verdict == UTIL_PASS ? UTIL_GREEN : UTIL_PLAIN, number);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " failed", n.of[UTIL_FAIL]);
    util_text_add(text, ", ");
    util_page_color(&page, n.verdict == UTIL_FAIL ? UTIL_RED : UTIL_PLAIN, number);
    if (n.of[UTIL_CANNOT_TELL] > 0) {
        util_text_format(text, ", %" PRIu32 " cannot tell", n.of[UTIL_CANNOT_TELL]);
    }
    if (n.skipped > 0) {
        util_text_format(text, ", %" PRIu32 " skipped", n.skipped);
    }
    if (n.open > 0) {
        util_text_format(text, ", %" PRIu32 " not run", n.open);
    }
    util_text_char(text, '\n');
}

static void put_orphans(struct check_report *const *cases, uint32_t count, struct util_text *text)
{
    struct util_json json;

    util_json_init(&json, text);
    util_json_array(&json);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i]->is_orphan) {
            util_json_object(&json);
            util_json_put_string(&json, "baseline", cases[i]->path);
            util_json_put_string(&json, "name", cases[i]->name);
            util_json_put_string(&json, "details", util_text_string(&cases[i]->details));
            util_json_end_object(&json);
        }
    }
    util_json_end_array(&json);
}

void check_write_json(struct check_report *const *cases, uint32_t count, const char *version,
                      struct util_text *text)
{
    struct counts n = count_all(cases, count);
    bool first = true;

    util_text_add(text, "{\"schema\":1,\"recoup\":");
    util_json_quote(text, version);
    util_text_format(text,
                     ",\"verdict\":\"%s\",\"passed\":%" PRIu32 ",\"failed\":%" PRIu32
                     ",\"cannot_tell\":%" PRIu32 ",\"skipped\":%" PRIu32 ",\"not_run\":%" PRIu32
                     ",\"scenarios\":[",
                     util_verdict_name(n.verdict), n.of[UTIL_PASS], n.of[UTIL_FAIL],
                     n.of[UTIL_CANNOT_TELL], n.skipped, n.open);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i]->json.size > 0) {
            util_text_add(text, first ? "" : ",");
            util_text_add(text, util_text_string(&cases[i]->json));
            first = false;
        }
    }
    util_text_add(text, "],\"no_scenario\":");
    put_orphans(cases, count, text);
    util_text_add(text, "}\n");
}

// As code, the details have no markup, and their commands can be pasted.
static void add_details(const char *lines, size_t size, struct document *document)
{
    struct util_text shown = {0};

    util_shown_lines(&shown, lines, size);
    document_add(document, DOCUMENT_VERBATIM, DOCUMENT_ALWAYS, NULL, &shown);
}

static void add_case(struct check_report *one, struct document *document)
{
    static const char *const titles[] = {
        [UTIL_PASS] = "Passed", [UTIL_CANNOT_TELL] = "Cannot tell", [UTIL_FAIL] = "Failed"};
    const char *details = util_text_string(&one->details);

    document_format(document, DOCUMENT_HEADING, DOCUMENT_ALWAYS, "%s: %s",
                    is_skipped(one) ? "Skipped" : titles[one->verdict], one->path);
    add_details(details, one->tables_from, document);
    document_append(document, &one->tables, 0, one->tables.n_blocks);
    add_details(details + one->tables_to, one->details.size - one->tables_to, document);
}

void check_markdown(struct check_report *const *cases, uint32_t count, struct util_text *text)
{
    struct document document = {0};

    util_text_add(text, "### recoup check: ");
    check_total(cases, count, &(struct util_style){0}, text);
    util_text_char(text, '\n');
    check_drift_summary(cases, count, &document);
    for (int verdict = UTIL_FAIL; verdict >= UTIL_PASS; verdict--) {
        for (uint32_t i = 0; i < count; i++) {
            if ((int)cases[i]->verdict == verdict && cases[i]->details.size > 0) {
                add_case(cases[i], &document);
            }
        }
    }
    check_trend_summary(cases, count, &document);
    document_finish_markup(&document, DOCUMENT_MARKDOWN, text);
}

// A '#' would begin a directive.
static void put_tap_name(struct util_text *text, const char *path)
{
    size_t from = text->size;

    util_shown(text, path);
    for (size_t i = from; i < text->size; i++) {
        text->data[i] = text->data[i] == '#' ? '_' : text->data[i];
    }
}

void check_tap(struct check_report *const *cases, uint32_t count, struct util_text *text)
{
    util_text_format(text, "TAP version 13\n1..%" PRIu32 "\n", count);
    for (uint32_t i = 0; i < count; i++) {
        struct check_report *one = cases[i];

        util_text_format(text, "%s %" PRIu32 " - ", one->verdict == UTIL_PASS ? "ok" : "not ok",
                         i + 1);
        put_tap_name(text, one->path);
        util_text_add(text, is_skipped(one) ? " # SKIP not selected\n" : "\n");
        if (one->verdict == UTIL_CANNOT_TELL) {
            util_text_add(text, is_open(one) ? "# cannot tell: not run\n" : "# cannot tell\n");
        }
        check_indent(text, "# ", util_text_string(&one->details));
    }
}

static void put_first_line(struct util_text *text, const char *details)
{
    struct util_text line;

    util_text_init(&line);
    util_text_bytes(&line, details, strcspn(details, "\n"));
    util_markup_lines(text, util_text_string(&line));
    util_text_release(&line);
}

static void put_seconds(struct util_text *text, int64_t ns)
{
    util_text_format(text, "%" PRId64 ".%03" PRId64, ns / 1000000000, ns / 1000000 % 1000);
}

static void put_xml_path(struct util_text *text, const char *path)
{
    struct util_text shown;

    util_text_init(&shown);
    util_shown(&shown, path);
    util_markup_lines(text, util_text_string(&shown));
    util_text_release(&shown);
}

static void junit_case(struct check_report *one, struct util_text *text)
{
    static const char *const elements[] = {
        [UTIL_PASS] = "system-out", [UTIL_CANNOT_TELL] = "error", [UTIL_FAIL] = "failure"};

    util_text_add(text, "  <testcase classname=\"recoup\" name=\"");
    put_xml_path(text, one->path);
    util_text_add(text, "\" file=\"");
    put_xml_path(text, one->path);
    util_text_add(text, "\" time=\"");
    put_seconds(text, one->wall_ns);
    if (one->status != CHECK_JUDGED) {
        util_text_format(text, "\">%s</testcase>\n",
                         is_skipped(one) ? "<skipped message=\"not selected\"/>"
                                         : "<error message=\"not run\" type=\"exit-code-4\"/>");
        return;
    }
    if (one->details.size == 0 && one->verdict == UTIL_PASS) {
        util_text_add(text, "\"/>\n");
        return;
    }
    util_text_format(text, "\">\n    <%s", elements[one->verdict]);
    if (one->verdict != UTIL_PASS) {
        util_text_add(text, " message=\"");
        put_first_line(text, util_text_string(&one->details));
        util_text_format(text, "\" type=\"exit-code-%" PRIu32 "\"", one->code);
    }
    util_text_char(text, '>');
    util_markup_lines(text, util_text_string(&one->details));
    util_text_format(text, "</%s>\n  </testcase>\n", elements[one->verdict]);
}

void check_junit(struct check_report *const *cases, uint32_t count, struct util_text *text)
{
    struct counts n = count_all(cases, count);
    int64_t wall_ns = 0;

    for (uint32_t i = 0; i < count; i++) {
        wall_ns += cases[i]->wall_ns;
    }
    util_text_format(text,
                     "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
                     "<testsuite name=\"recoup check\" tests=\"%" PRIu32 "\" failures=\"%" PRIu32
                     "\" errors=\"%" PRIu32 "\" skipped=\"%" PRIu32 "\" time=\"",
                     count, n.of[UTIL_FAIL], n.of[UTIL_CANNOT_TELL] + n.open, n.skipped);
    put_seconds(text, wall_ns);
    util_text_add(text, "\">\n");
    for (uint32_t i = 0; i < count; i++) {
        junit_case(cases[i], text);
    }
    util_text_add(text, "</testsuite>\n</testsuites>\n");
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
static uint32_t annotate(struct check_report *const *cases, uint32_t count,
                         enum util_verdict verdict, struct util_text *text)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < count; i++) {
        const char *details = util_text_string(&cases[i]->details);
        const char *said = verdict == UTIL_PASS ? warnings_of(details) : details;

        if (cases[i]->verdict == verdict && said != NULL && cases[i]->status == CHECK_JUDGED) {
            util_text_add(text, verdict == UTIL_PASS ? "::warning file=" : "::error file=");
            util_markup_annotation(text, cases[i]->path, true);
            util_text_add(text, ",line=1,title=recoup check::");
            util_text_add(text, verdict == UTIL_CANNOT_TELL ? "cannot tell: " : "");
            util_markup_annotation(text, said, false);
            util_text_char(text, '\n');
            n++;
        }
    }
    return n;
}

// GitHub keeps only the first annotations of each kind, so the failures come first.
void check_annotations(struct check_report *const *cases, uint32_t count, struct util_text *text)
{
    uint32_t n_errors = annotate(cases, count, UTIL_FAIL, text);

    n_errors += annotate(cases, count, UTIL_CANNOT_TELL, text);
    const uint32_t n_warnings = annotate(cases, count, UTIL_PASS, text);

    util_markup_hidden_annotations(text, n_errors, "error");
    util_markup_hidden_annotations(text, n_warnings, "warning");
}
