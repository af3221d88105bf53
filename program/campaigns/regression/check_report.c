// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/check_report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "campaigns/regression/drift.h"
#include "campaigns/regression/trend.h"
#include "util/json.h"
#include "util/markup.h"
#include "util/shown.h"

struct counts {
    uint32_t passed, failed, skipped, open;
    uint32_t no_baseline, no_scenario, not_tested; // and not failed
    uint32_t unclear;                              // in none of the counts above
    uint32_t unclear_not_tested;                   // those of them with an untested bound
};

// The label of a case that was not fully judged and did not fail; NULL for any other.
static const char *gap_of(const struct results_check_case *one)
{
    static const char *const labels[] = {[RESULTS_CHECK_NO_BASELINE] = "no baseline",
                                         [RESULTS_CHECK_NO_SCENARIO] = "no scenario",
                                         [RESULTS_CHECK_NOT_TESTED] = "not tested"};

    if (one->is_unclear) {
        return "unclear";
    }
    return one->passed ? labels[one->gap] : NULL;
}

static struct counts count_all(const struct results_check_case *cases, uint32_t count)
{
    struct counts n = {0};

    for (uint32_t i = 0; i < count; i++) {
        if (cases[i].is_unclear) {
            n.unclear++;
            n.unclear_not_tested += cases[i].gap == RESULTS_CHECK_NOT_TESTED ? 1 : 0;
            continue;
        }
        n.skipped += cases[i].skipped ? 1 : 0;
        n.open += cases[i].open ? 1 : 0;
        n.passed += cases[i].passed && cases[i].gap == RESULTS_CHECK_COMPLETE ? 1 : 0;
        n.no_baseline += cases[i].passed && cases[i].gap == RESULTS_CHECK_NO_BASELINE ? 1 : 0;
        n.no_scenario += cases[i].passed && cases[i].gap == RESULTS_CHECK_NO_SCENARIO ? 1 : 0;
        n.not_tested += cases[i].passed && cases[i].gap == RESULTS_CHECK_NOT_TESTED ? 1 : 0;
        n.failed += !cases[i].passed && !cases[i].skipped && !cases[i].open ? 1 : 0;
    }
    return n;
}

// Every line of `lines` behind `head`.
static void put_lines(struct results_text *text, const char *head, const char *lines)
{
    while (*lines != '\0') {
        size_t size = strcspn(lines, "\n");

        results_text_add(text, head);
        results_text_bytes(text, lines, size);
        results_text_char(text, '\n');
        lines += size + (lines[size] == '\n' ? 1 : 0);
    }
}

void results_check_line(const struct results_check_case *one, const struct results_style *style,
                        struct results_text *text)
{
    struct results_page page;
    const char *gap = gap_of(one);

    if (one->skipped || one->open || (one->passed && gap == NULL && one->details[0] == '\0')) {
        return;
    }
    results_page_init(&page, text, style);
    if (gap != NULL) {
        results_text_add(text, gap);
    } else {
        results_page_color(&page, one->passed ? RESULTS_GREEN : RESULTS_RED,
                           one->passed ? "ok  " : "FAIL");
    }
    results_text_add(text, "  ");
    results_shown(text, one->path);
    results_text_char(text, '\n');
    put_lines(text, "      ", one->details);
}

void results_check_total(const struct results_check_case *cases, uint32_t count,
                         const struct results_style *style, struct results_text *text)
{
    struct counts n = count_all(cases, count);
    struct results_page page;
    bool is_green = n.failed + n.no_baseline + n.no_scenario + n.not_tested + n.unclear == 0;
    char number[48];

    results_page_init(&page, text, style);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " passed", n.passed);
    results_page_color(&page, is_green ? RESULTS_GREEN : RESULTS_PLAIN, number);
    (void)snprintf(number, sizeof(number), "%" PRIu32 " failed", n.failed);
    results_text_add(text, ", ");
    results_page_color(&page, n.failed > 0 ? RESULTS_RED : RESULTS_PLAIN, number);
    if (n.unclear > 0) {
        results_text_format(text, ", %" PRIu32 " unclear", n.unclear);
    }
    if (n.no_baseline > 0) {
        results_text_format(text, ", %" PRIu32 " with no baseline", n.no_baseline);
    }
    if (n.no_scenario > 0) {
        results_text_format(text, ", %" PRIu32 " baseline%s with no scenario", n.no_scenario,
                            n.no_scenario == 1 ? "" : "s");
    }
    if (n.not_tested > 0) {
        results_text_format(text, ", %" PRIu32 " not tested", n.not_tested);
    }
    if (n.skipped > 0) {
        results_text_format(text, ", %" PRIu32 " skipped", n.skipped);
    }
    if (n.open > 0) {
        results_text_format(text, ", %" PRIu32 " not run", n.open);
    }
    results_text_char(text, '\n');
}

static void put_orphans(const struct results_check_case *cases, uint32_t count,
                        struct results_text *text)
{
    struct results_json json;

    results_json_init(&json, text);
    results_json_array(&json);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i].gap == RESULTS_CHECK_NO_SCENARIO) {
            results_json_object(&json);
            results_json_put_string(&json, "baseline", cases[i].path);
            results_json_put_string(&json, "name", cases[i].name);
            results_json_put_string(&json, "details", cases[i].details);
            results_json_end_object(&json);
        }
    }
    results_json_end_array(&json);
}

// In schema 1, `passed` includes the scenarios without a baseline or with an untested bound.
// Unclear scenarios also count as they would if they were clear.
void results_check_json(const struct results_check_case *cases, uint32_t count, const char *version,
                        struct results_text *text)
{
    struct counts n = count_all(cases, count);
    bool first = true;

    n.passed += n.unclear - n.unclear_not_tested;
    n.not_tested += n.unclear_not_tested;
    results_text_add(text, "{\"schema\":1,\"recoup\":");
    util_json_quote(text, version);
    results_text_format(text,
                        ",\"passed\":%" PRIu32 ",\"failed\":%" PRIu32 ",\"skipped\":%" PRIu32
                        ",\"not_run\":%" PRIu32 ",\"no_baseline\":%" PRIu32
                        ",\"not_tested\":%" PRIu32 ",\"passed_without_gaps\":%" PRIu32
                        ",\"unclear\":%" PRIu32 ",\"scenarios\":[",
                        n.passed + n.no_baseline + n.not_tested, n.failed, n.skipped, n.open,
                        n.no_baseline, n.not_tested, n.passed, n.unclear);
    for (uint32_t i = 0; i < count; i++) {
        if (cases[i].json[0] != '\0') {
            results_text_add(text, first ? "" : ",");
            results_text_add(text, cases[i].json);
            first = false;
        }
    }
    results_text_add(text, "],\"no_scenario\":");
    put_orphans(cases, count, text);
    results_text_add(text, "}\n");
}

// Indented lines are a code block, which no text inside can end, and whose commands can be pasted.
static void put_code_block(struct results_text *text, const char *lines, size_t size)
{
    struct results_text shown = {0};

    results_shown_lines(&shown, lines, size);
    put_lines(text, "    ", results_text_string(&shown));
    results_text_release(&shown);
}

static void markdown_case(const struct results_check_case *one, struct results_text *text)
{
    size_t size = strlen(one->details);
    size_t from = one->tables[0] != '\0' ? one->tables_from : size;
    size_t to = one->tables[0] != '\0' ? one->tables_to : size;
    static const char *const titles[] = {[RESULTS_CHECK_COMPLETE] = "Passed",
                                         [RESULTS_CHECK_NO_BASELINE] = "No baseline",
                                         [RESULTS_CHECK_NO_SCENARIO] = "No scenario",
                                         [RESULTS_CHECK_NOT_TESTED] = "Not tested"};
    const char *title = one->is_unclear ? "Unclear" : titles[one->gap];

    results_text_format(text, "\n#### %s: ", one->passed ? title : "Failed");
    results_markup_markdown(text, one->path);
    results_text_add(text, "\n\n");
    put_code_block(text, one->details, from);
    if (one->tables[0] != '\0') {
        results_text_format(text, "\n%s", one->tables);
        put_code_block(text, one->details + to, size - to);
    }
}

void results_check_markdown(const struct results_check_case *cases, uint32_t count,
                            struct results_text *text)
{
    const struct results_style plain = {0};

    results_text_add(text, "### recoup check: ");
    results_check_total(cases, count, &plain, text);
    campaign_drift_summary(cases, count, text);
    for (int passed = 0; passed <= 1; passed++) {
        for (uint32_t i = 0; i < count; i++) {
            if (cases[i].passed == passed && !cases[i].skipped && !cases[i].open &&
                (cases[i].details[0] != '\0' || gap_of(&cases[i]) != NULL)) {
                markdown_case(&cases[i], text);
            }
        }
    }
    campaign_trend_markdown(cases, count, text);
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

void results_check_tap(const struct results_check_case *cases, uint32_t count,
                       struct results_text *text)
{
    results_text_format(text, "TAP version 13\n1..%" PRIu32 "\n", count);
    for (uint32_t i = 0; i < count; i++) {
        bool ran = !cases[i].skipped && !cases[i].open;

        results_text_format(text, "%s %" PRIu32 " - ", cases[i].passed || !ran ? "ok" : "not ok",
                            i + 1);
        put_tap_name(text, cases[i].path);
        results_text_add(text, cases[i].skipped ? " # SKIP not selected"
                               : cases[i].open  ? " # SKIP not run"
                                                : "");
        if (gap_of(&cases[i]) != NULL) {
            results_text_format(text, " # SKIP %s", gap_of(&cases[i]));
        }
        results_text_char(text, '\n');
        put_lines(text, "# ", ran ? cases[i].details : "");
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

static void junit_case(const struct results_check_case *one, struct results_text *text)
{
    results_text_add(text, "  <testcase classname=\"recoup\" name=\"");
    put_xml_path(text, one->path);
    results_text_add(text, "\" file=\"");
    put_xml_path(text, one->path);
    results_text_add(text, "\" time=\"");
    put_seconds(text, one->wall_ns);
    if (one->skipped || one->open) {
        results_text_format(text, "\"><skipped message=\"%s\"/></testcase>\n",
                            one->skipped ? "not selected" : "not run");
        return;
    }
    if (one->passed && one->details[0] == '\0' && gap_of(one) == NULL) {
        results_text_add(text, "\"/>\n");
        return;
    }
    if (one->passed) {
        results_text_add(text, "\">\n");
        if (gap_of(one) != NULL) {
            results_text_format(text, "    <skipped message=\"%s\"/>\n", gap_of(one));
        }
        results_text_add(text, "    <system-out>");
        results_markup_lines(text, one->details);
        results_text_add(text, "</system-out>\n  </testcase>\n");
        return;
    }
    results_text_add(text, "\">\n    <failure message=\"");
    put_first_line(text, one->details);
    results_text_format(text, "\" type=\"exit-code-%" PRIu32 "\">", one->code);
    results_markup_lines(text, one->details);
    results_text_add(text, "</failure>\n  </testcase>\n");
}

void results_check_junit(const struct results_check_case *cases, uint32_t count,
                         struct results_text *text)
{
    struct counts n = count_all(cases, count);
    int64_t wall_ns = 0;

    for (uint32_t i = 0; i < count; i++) {
        wall_ns += cases[i].wall_ns;
    }
    results_text_format(text,
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
                        "<testsuite name=\"recoup check\" tests=\"%" PRIu32 "\" failures=\"%" PRIu32
                        "\" errors=\"0\" skipped=\"%" PRIu32 "\" time=\"",
                        count, n.failed,
                        n.skipped + n.open + n.no_baseline + n.no_scenario + n.not_tested +
                            n.unclear);
    put_seconds(text, wall_ns);
    results_text_add(text, "\">\n");
    for (uint32_t i = 0; i < count; i++) {
        junit_case(&cases[i], text);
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

void results_check_annotations(const struct results_check_case *cases, uint32_t count,
                               struct results_text *text)
{
    for (uint32_t i = 0; i < count; i++) {
        bool is_settled = cases[i].passed && !cases[i].is_unclear;
        const char *said = is_settled ? warnings_of(cases[i].details) : cases[i].details;

        if (said == NULL && gap_of(&cases[i]) != NULL) {
            said = cases[i].gap == RESULTS_CHECK_NO_SCENARIO ? cases[i].details : gap_of(&cases[i]);
        }
        if (said != NULL && !cases[i].skipped && !cases[i].open) {
            results_text_add(text, cases[i].passed ? "::warning file=" : "::error file=");
            results_markup_annotation(text, cases[i].path, true);
            results_text_add(text, ",line=1,title=recoup check::");
            results_text_add(text, cases[i].is_unclear ? "unclear: " : "");
            results_markup_annotation(text, said, false);
            results_text_char(text, '\n');
        }
    }
}
