// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of results/recommend/text/tables.h in HTML and Markdown.
#include <string.h>

#include "results/report/parts.h"
#include "util/markup.h"

static void add_sentences(enum overview_markup markup, const struct results_text *sentences,
                          struct results_text *text)
{
    struct results_text lines = {0};
    results_text_bytes(&lines, sentences->data, sentences->size);
    overview_lines(markup, markup == OVERVIEW_HTML ? "<p class=\"aside\">" : "",
                   markup == OVERVIEW_HTML ? "</p>\n" : "\n\n", &lines, text);
}

static bool has_sides(const struct sweep_table *table)
{
    return table->sides[0][0] != '\0' || table->sides[1][0] != '\0';
}

// An indented label is a part of the row above. HTML and Markdown both drop leading spaces.
static size_t count_indent(const char *cell, size_t column)
{
    return column == 0 ? strspn(cell, " ") : 0;
}

static void add_html(const struct sweep_table *table, struct results_text *text)
{
    const struct results_text *cells = &table->cells.cells;
    size_t n = strlen(table->alignment);
    results_text_add(text, "<div class=\"scroll\"><table class=\"values\">\n");
    for (uint32_t side = 0; has_sides(table) && side < 2; side++) {
        results_text_format(text, "%s<th scope=\"colgroup\" colspan=\"%u\">",
                            side == 0 ? "<tr><td></td>" : "", SWEEP_TABLE_SIDE_COLUMNS);
        results_markup(text, table->sides[side]);
        results_text_add(text, side == 0 ? "</th>" : "</th></tr>\n");
    }
    for (size_t at = 0, i = 0; at < cells->size; at += strlen(cells->data + at) + 1, i++) {
        bool is_label = table->alignment[i % n] == 'l';
        const size_t indent = count_indent(cells->data + at, i % n);
        if (i % n == 0) {
            results_text_add(text, indent > 0 ? "<tr class=\"part\">" : "<tr>");
        }
        results_text_format(text, "<%s%s>",
                            i < n      ? "th scope=\"col\""
                            : is_label ? "th scope=\"row\""
                                       : "td",
                            is_label ? " class=\"label\"" : "");
        results_markup(text, cells->data + at + indent);
        if (i < n && table->units[i] != NULL) {
            results_text_format(text, "<br>(%s)", table->units[i]);
        }
        results_text_add(text, i < n || is_label ? "</th>" : "</td>");
        results_text_add(text, i % n == n - 1 ? "</tr>\n" : "");
    }
    results_text_add(text, "</table></div>\n");
}

// Markdown has no cells that span columns, so the first heading of each side names it.
static void add_markdown(const struct sweep_table *table, struct results_text *text)
{
    const struct results_text *cells = &table->cells.cells;
    size_t n = strlen(table->alignment);
    for (size_t at = 0, i = 0; at < cells->size; at += strlen(cells->data + at) + 1, i++) {
        results_text_add(text, i % n == 0 ? "| " : " ");
        if (i < n && has_sides(table) && i % SWEEP_TABLE_SIDE_COLUMNS == 1) {
            results_markup_markdown(text, table->sides[i / SWEEP_TABLE_SIDE_COLUMNS]);
            results_text_add(text, ": ");
        }
        const size_t indent = count_indent(cells->data + at, i % n);
        results_text_add(text, indent > 0 ? "&emsp;" : "");
        results_markup_markdown(text, cells->data + at + indent);
        if (i < n && table->units[i] != NULL) {
            results_text_format(text, " (%s)", table->units[i]);
        }
        results_text_add(text, i % n == n - 1 ? " |\n" : " |");
        for (size_t c = 0; i == n - 1 && c < n; c++) {
            results_text_format(
                text, "|%s%s", table->alignment[c] == 'l' ? "---" : "--:", c == n - 1 ? "|\n" : "");
        }
    }
    results_text_char(text, '\n');
}

void overview_table(const struct sweep_table *table, enum overview_markup markup,
                    struct results_text *text)
{
    add_sentences(markup, &table->caption, text);
    add_sentences(markup, &table->others, text);
    if (table->cells.cells.size > 0) {
        (markup == OVERVIEW_HTML ? add_html : add_markdown)(table, text);
    }
    add_sentences(markup, &table->notes, text);
    add_sentences(markup, &table->lines, text);
}
