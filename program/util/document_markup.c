// SPDX-License-Identifier: GPL-3.0-or-later
//
// A document as HTML and as Markdown.
#include <string.h>

#include "util/document.h"
#include "util/markup.h"

struct writer {
    enum document_markup markup;
    struct util_text *text;
};

static void add(const struct writer *w, const char *html, const char *markdown)
{
    util_text_add(w->text, w->markup == DOCUMENT_HTML ? html : markdown);
}

static void add_escaped(const struct writer *w, const char *words, size_t size)
{
    struct util_text part = {0};

    util_text_bytes(&part, words, size);
    (w->markup == DOCUMENT_HTML ? util_markup : util_markup_markdown)(w->text,
                                                                      util_text_string(&part));
    util_text_release(&part);
}

// The fence of Markdown is longer than any run of backticks in the code.
static void add_code(const struct writer *w, const char *code, bool is_copied)
{
    size_t fence = 3;

    if (w->markup == DOCUMENT_HTML) {
        util_text_add(w->text, is_copied ? "<pre class=\"paste\">" : "<pre>");
        for (const char *line = code; *line != '\0';) {
            const size_t size = strcspn(line, "\n");

            add_escaped(w, line, size);
            line += size + (line[size] == '\n' ? 1 : 0);
            // Without its last line break, a pasted block would run into the next one.
            util_text_add(w->text, *line != '\0' || is_copied ? "\n" : "");
        }
        util_text_add(w->text, "</pre>\n");
        return;
    }
    for (const char *at = strchr(code, '`'); at != NULL; at = strchr(at + strspn(at, "`"), '`')) {
        fence = strspn(at, "`") >= fence ? strspn(at, "`") + 1 : fence;
    }
    util_text_repeat(w->text, "`", fence);
    util_text_format(w->text, "\n%s%s", code, code[strlen(code) - 1] == '\n' ? "" : "\n");
    util_text_repeat(w->text, "`", fence);
    util_text_add(w->text, "\n\n");
}

static void add_cell(const struct writer *w, const char *cell, size_t size, bool is_heading,
                     char alignment)
{
    const bool is_strong = cell[0] == DOCUMENT_STRONG[0];
    const char *unit = memchr(cell, DOCUMENT_UNIT[0], size);
    const size_t indent = strspn(cell, " " DOCUMENT_STRONG);

    if (w->markup == DOCUMENT_HTML) {
        util_text_format(w->text, "<%s%s>", is_heading ? "th scope=\"col\"" : "td",
                         alignment == 'r' ? " class=\"number\""
                         : cell[0] == ' ' ? " class=\"value\""
                                          : "");
    }
    add(w, "", " ");
    add(w, is_strong ? "<b>" : "", is_strong ? "**" : "");
    add_escaped(w, cell + indent, (unit != NULL ? (size_t)(unit - cell) : size) - indent);
    add(w, is_strong ? "</b>" : "", is_strong ? "**" : "");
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

// `words` is a part of the block's text. Only the first part of a note gets its label.
static void add_paragraph(const struct writer *w, const struct document_block *block,
                          const char *words, size_t size)
{
    if (w->markup == DOCUMENT_HTML) {
        util_text_format(w->text, "<p class=\"%s\">", document_kind_name(block->kind));
    }
    add(w, "", block->kind == DOCUMENT_HEADING ? "#### " : "");
    if (block->kind == DOCUMENT_NOTE && words == block->text) {
        add(w, "<b>", "**");
        add_escaped(w, block->label, strlen(block->label));
        // A label of one character is a mark that a table uses.
        util_text_add(w->text, strlen(block->label) > 1 ? ":" : "");
        add(w, "</b> ", "** ");
    }
    add_escaped(w, words, size);
    add(w, "</p>\n", "\n\n");
}

void document_markup_block(const struct document_block *block, enum document_markup markup,
                           struct util_text *text)
{
    const struct writer *w = &(struct writer){markup, text};

    if (block->kind == DOCUMENT_TABLE) {
        add_table(w, block);
        return;
    }
    if (block->kind >= DOCUMENT_CODE) {
        add_code(w, block->text, block->kind != DOCUMENT_VERBATIM);
        return;
    }
    for (const char *line = block->text; *line != '\0';) {
        const size_t size = block->kind == DOCUMENT_NOTE ? strcspn(line, "\n") : strlen(line);

        add_paragraph(w, block, line, size);
        line += size + (line[size] == '\n' ? 1 : 0);
    }
}

void document_finish_markup(struct document *document, enum document_markup markup,
                            struct util_text *text)
{
    for (uint32_t i = 0; i < document->n_blocks; i++) {
        if (document_shows(&document->blocks[i], true)) {
            document_markup_block(&document->blocks[i], markup, text);
        }
    }
    document_release(document);
}
