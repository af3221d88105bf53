// SPDX-License-Identifier: GPL-3.0-or-later
//
// The blocks of the sweep's screen as HTML and as Markdown.
#include <inttypes.h>
#include <string.h>

#include "results/report/parts.h"
#include "util/markup.h"
#include "util/shell.h"
#include "util/shown.h"

struct writer {
    enum overview_markup markup;
    struct results_text *text;
};

static void add(const struct writer *w, const char *html, const char *markdown)
{
    results_text_add(w->text, w->markup == OVERVIEW_HTML ? html : markdown);
}

static void add_escaped(const struct writer *w, const char *words, size_t size)
{
    struct results_text part = {0};

    results_text_bytes(&part, words, size);
    (w->markup == OVERVIEW_HTML ? results_markup
                                : results_markup_markdown)(w->text, results_text_string(&part));
    results_text_release(&part);
}

// The fence of Markdown is longer than any run of backticks in the code.
static void add_code(const struct writer *w, const char *code, bool is_copied)
{
    size_t fence = 3;

    if (w->markup == OVERVIEW_HTML) {
        results_text_add(w->text, is_copied ? "<pre class=\"paste\">" : "<pre>");
        for (const char *line = code; *line != '\0';) {
            const size_t size = strcspn(line, "\n");

            add_escaped(w, line, size);
            line += size + (line[size] == '\n' ? 1 : 0);
            results_text_add(w->text, *line != '\0' ? "\n" : "");
        }
        results_text_add(w->text, "</pre>\n");
        return;
    }
    for (const char *at = strchr(code, '`'); at != NULL; at = strchr(at + strspn(at, "`"), '`')) {
        fence = strspn(at, "`") >= fence ? strspn(at, "`") + 1 : fence;
    }
    results_text_repeat(w->text, "`", fence);
    results_text_format(w->text, "\n%s%s", code, code[strlen(code) - 1] == '\n' ? "" : "\n");
    results_text_repeat(w->text, "`", fence);
    results_text_add(w->text, "\n\n");
}

static void add_cell(const struct writer *w, const char *cell, size_t size, bool is_heading,
                     char alignment)
{
    const char *unit = memchr(cell, DOCUMENT_UNIT[0], size);
    const size_t indent = strspn(cell, " ") < size ? strspn(cell, " ") : size;

    if (w->markup == OVERVIEW_HTML) {
        results_text_format(w->text, "<%s%s>", is_heading ? "th scope=\"col\"" : "td",
                            alignment == 'r' ? " class=\"number\""
                            : indent > 0     ? " class=\"value\""
                                             : "");
    }
    add(w, "", " ");
    add_escaped(w, cell + indent, (unit != NULL ? (size_t)(unit - cell) : size) - indent);
    if (unit != NULL) {
        add(w, " <small>", " (");
        add_escaped(w, unit + 1, size - (size_t)(unit + 1 - cell));
        add(w, "</small>", ")");
    }
    add(w, is_heading ? "</th>" : "</td>", " |");
}

static void add_table(const struct writer *w, const struct document_block *table)
{
    add(w, "<div class=\"scroll\"><table>\n", "");
    for (const char *line = table->text; *line != '\0';) {
        const bool is_heading = line == table->text;

        add(w, "<tr>", "|");
        for (const char *alignment = table->label; *alignment != '\0'; alignment++) {
            const size_t size = strcspn(line, DOCUMENT_CELL "\n");

            add_cell(w, line, size, is_heading, *alignment);
            line += size + (line[size] == DOCUMENT_CELL[0] ? 1 : 0);
        }
        line += strcspn(line, "\n");
        line += *line == '\n' ? 1 : 0;
        add(w, "</tr>\n", is_heading ? "\n|" : "\n");
        for (const char *alignment = table->label; is_heading && *alignment != '\0'; alignment++) {
            add(w, "", *alignment == 'r' ? "--:|" : "---|");
        }
        add(w, "", is_heading ? "\n" : "");
    }
    add(w, "</table></div>\n", "\n");
}

static void add_block(const struct writer *w, const struct document_block *block)
{
    if (block->kind == DOCUMENT_TABLE) {
        add_table(w, block);
        return;
    }
    if (block->kind >= DOCUMENT_CODE) {
        add_code(w, block->text, block->kind != DOCUMENT_VERBATIM);
        return;
    }
    if (w->markup == OVERVIEW_HTML) {
        results_text_format(w->text, "<p class=\"%s\">", document_kind_name(block->kind));
    }
    if (block->kind == DOCUMENT_NOTE) {
        add(w, "<b>", "**");
        add_escaped(w, block->label, strlen(block->label));
        add(w, ":</b> ", ":** ");
    }
    add_escaped(w, block->text, strlen(block->text));
    add(w, "</p>\n", "\n\n");
}

void overview_blocks(const struct overview *overview, uint32_t first, uint32_t end,
                     bool are_details, enum overview_markup markup, struct results_text *text)
{
    const struct document_block *blocks = overview->screen.blocks;
    const struct writer w = {markup, text};
    const struct document_block *caption = NULL; // of the tables that follow

    for (uint32_t i = first; i < end; i++) {
        if (blocks[i].kind != DOCUMENT_TABLE && blocks[i].kind != DOCUMENT_TEXT) {
            caption = blocks[i].kind == DOCUMENT_LEAD ? &blocks[i] : NULL;
        }
        // The long form of a table shares its caption with the short one.
        if (are_details && caption != NULL && caption->from != DOCUMENT_VERBOSE &&
            blocks[i].kind == DOCUMENT_TABLE && blocks[i].from == DOCUMENT_VERBOSE) {
            add_block(&w, caption);
            caption = NULL;
        }
        if (are_details ? blocks[i].from == DOCUMENT_VERBOSE
                        : document_shows(&blocks[i], DOCUMENT_FULL)) {
            add_block(&w, &blocks[i]);
        }
    }
}

void overview_reproduce(const struct overview *overview, enum overview_markup markup,
                        struct results_text *text)
{
    const struct survey_point *point = &overview->survey->points[overview->focus.center];
    const struct writer w = {markup, text};
    struct results_text command = {0};

    if (point->command[0] == '\0' || point->n_runs == 0) {
        return;
    }
    results_shell_word(&command, overview->program);
    results_text_char(&command, ' ');
    results_shown(&command, point->command);
    results_text_format(&command, " --seed %" PRId64, point->runs[0].seed);
    add(&w, "<p>", "");
    results_text_add(text, overview->focus.recommends ? "To reproduce a run of the recommended row:"
                           : overview->study.advice.screen.n_blocks > 0
                               ? "To reproduce a run of a row that lacks the advised options:"
                               : "To reproduce one run:");
    add(&w, "</p>\n", "\n\n");
    add_code(&w, results_text_string(&command), true);
    results_text_release(&command);
}
