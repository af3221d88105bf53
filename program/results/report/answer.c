// SPDX-License-Identifier: GPL-3.0-or-later
//
// The opening of the report in HTML and Markdown. Its selections, sentences and numbers are those
// of results/recommend/choice/study.h; this file only adds markup.
#include <string.h>

#include "flink/hazards/print.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/text.h"
#include "results/report/parts.h"

// --- markup --------------------------------------------------------------------------------------

static void add_escaped(enum overview_markup markup, const char *from, size_t size,
                        struct results_text *text)
{
    struct results_text copy = {0};
    results_text_bytes(&copy, from, size);
    (markup == OVERVIEW_HTML ? results_markup
                             : results_markup_markdown)(text, results_text_string(&copy));
    results_text_release(&copy);
}

// Escapes a sentence. Only a quoted subcommand becomes code, because the rest may be a user's text.
static void add_sentence(enum overview_markup markup, const char *line, size_t size,
                         struct results_text *text)
{
    const char *end = line + size;
    for (const char *at = line; at < end; at++) {
        size_t n = *at == '`' ? strspn(at + 1, "abcdefghijklmnopqrstuvwxyz ") : 0;
        if (n > 0 && at[n + 1] == '`' && strncmp(at, "`recoup ", 8) == 0) {
            add_escaped(markup, line, (size_t)(at - line), text);
            results_text_format(text, markup == OVERVIEW_HTML ? "<code>%.*s</code>" : "`%.*s`",
                                (int)n, at + 1);
            at += n + 1;
            line = at + 1;
        }
    }
    add_escaped(markup, line, (size_t)(end - line), text);
}

void overview_lines(enum overview_markup markup, const char *before, const char *after,
                    struct results_text *lines, struct results_text *text)
{
    for (const char *line = results_text_string(lines); *line != '\0';) {
        size_t size = strcspn(line, "\n");
        results_text_add(text, before);
        add_sentence(markup, line, size, text);
        results_text_add(text, after);
        line += size + (line[size] == '\n' ? 1 : 0);
    }
    results_text_release(lines);
    results_text_init(lines);
}

static void add_code_line(const char *line, size_t size, struct results_text *text)
{
    size_t indent = 0;
    while (indent < size && line[indent] == ' ') {
        indent++;
    }
    const bool is_comment = indent < size && line[indent] == '#';
    results_text_add(text, is_comment ? "<span class=\"comment\">" : "");
    add_escaped(OVERVIEW_HTML, line, size, text);
    results_text_add(text, is_comment ? "</span>" : "");
}

void overview_code(enum overview_markup markup, const char *code, size_t size,
                   struct results_text *text)
{
    const char *end = code + size;
    size_t fence = 3; // longer than any run of backticks in the code
    for (size_t i = 0, run = 0; i < size; i++) {
        run = code[i] == '`' ? run + 1 : 0;
        fence = run >= fence ? run + 1 : fence;
    }
    results_text_repeat(text, "`", markup == OVERVIEW_HTML ? 0 : fence);
    results_text_add(text, markup == OVERVIEW_HTML ? "<pre tabindex=\"0\">" : "\n");
    while (code < end) {
        const char *stop = memchr(code, '\n', (size_t)(end - code));
        size_t length = (size_t)((stop != NULL ? stop : end) - code);
        if (markup == OVERVIEW_HTML) {
            add_code_line(code, length, text);
        } else {
            results_text_bytes(text, code, length);
        }
        results_text_char(text, '\n');
        code += length + (stop != NULL ? 1 : 0);
    }
    results_text_repeat(text, "`", markup == OVERVIEW_HTML ? 0 : fence);
    results_text_add(text, markup == OVERVIEW_HTML ? "</pre>\n" : "\n\n");
}

// --- the answer ----------------------------------------------------------------------------------

static void add_answer(const struct overview *overview, enum overview_markup markup,
                       struct results_text *text)
{
    const bool html = markup == OVERVIEW_HTML;
    const char *before = html ? "<p class=\"note\">" : "";
    const char *after = html ? "</p>\n" : "\n\n";
    struct sweep_answer answer;
    sweep_answer_init(&answer, &overview->study, &overview->changes, &overview->tables);
    overview_lines(markup, html ? "<p class=\"verdict\">" : "**", html ? "</p>\n" : "**\n\n",
                   &answer.action, text);
    for (uint32_t i = 0; i < answer.comparison.n; i++) {
        overview_table(&answer.comparison.tables[i], markup, text);
    }
    for (uint32_t i = 0; i < answer.sink.n; i++) {
        overview_table(&answer.sink.tables[i], markup, text);
    }
    overview_lines(markup, before, after, &answer.notes, text);
    if (answer.further_notes.size > 0) {
        results_text_add(text, "<details><summary>More notes</summary>\n\n");
        overview_lines(markup, before, after, &answer.further_notes, text);
        results_text_add(text, "</details>\n\n");
    }
    sweep_answer_release(&answer);
}

void overview_headline(const struct overview *overview, enum overview_markup markup,
                       struct results_text *text)
{
    const struct survey *survey = overview->survey;
    bool html = markup == OVERVIEW_HTML;
    struct results_text lines = {0};
    if (survey->n_points > 1) {
        add_answer(overview, markup, text);
    } else {
        survey_describe(&survey->points[0], &(struct results_style){.utf8 = true}, &lines);
        results_text_format(&lines, " A failover occurred in %u of %u runs.",
                            survey->points[0].n_failover, survey->points[0].n_runs);
        study_describe_point_bounds(&survey->points[0], "In these runs", &lines);
        overview_lines(markup, html ? "<p class=\"verdict\">" : "**", html ? "</p>\n" : "**\n\n",
                       &lines, text);
    }
    overview_alerts(overview, &lines);
    overview_lines(markup, html ? "<p class=\"alert\">" : "> ", html ? "</p>\n" : "\n\n", &lines,
                   text);
}

struct changes_writer {
    enum overview_markup markup;
    struct results_text *text;
    bool has_reasons;
};

static void write_part(void *context, enum hazard_part part, const char *label, const char *words)
{
    struct changes_writer *w = context;
    bool html = w->markup == OVERVIEW_HTML;
    if (part == HAZARD_PART_CODE) {
        overview_code(w->markup, words, strlen(words), w->text);
        return;
    }
    if (part == HAZARD_PART_REASON && !w->has_reasons) {
        results_text_add(w->text, "<details><summary>" HAZARD_REASONS_TITLE "</summary>\n\n");
        w->has_reasons = true;
    }
    results_text_add(w->text, html ? "<p>" : "");
    if (label != NULL) {
        results_text_format(w->text, html ? "<b>%s</b> " : "**%s** ", label);
    }
    add_escaped(w->markup, words, strlen(words), w->text);
    results_text_add(w->text, html ? "</p>\n" : "\n\n");
}

void overview_changes(const struct overview *overview, enum overview_markup markup,
                      struct results_text *text)
{
    struct changes_writer writer = {.markup = markup, .text = text};
    hazard_describe_changes(&overview->changes.context, &overview->changes.plan, write_part,
                            &writer);
    results_text_add(text, writer.has_reasons ? "</details>\n\n" : "");
    struct results_text note = {0};
    study_describe_missing_test(&overview->study, &overview->changes, &note);
    overview_lines(markup, markup == OVERVIEW_HTML ? "<p>" : "",
                   markup == OVERVIEW_HTML ? "</p>\n" : "\n\n", &note, text);
}
