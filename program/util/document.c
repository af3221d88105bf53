// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/document.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"
#include "util/array.h"
#include "util/table.h"

#define LABEL_COLUMNS 9u

void document_add(struct document *document, enum document_kind kind, enum document_level level,
                  const char *label, struct util_text *text)
{
    if (text->size > 0) {
        UTIL_ARRAY_RESERVE(document->blocks, document->capacity, document->n_blocks + 1);
        document->blocks[document->n_blocks++] =
            (struct document_block){.kind = kind,
                                    .level = level,
                                    .label = util_strdup(label != NULL ? label : ""),
                                    .text = util_strdup(util_text_string(text))};
    }
    util_text_release(text);
}

void document_format(struct document *document, enum document_kind kind, enum document_level level,
                     const char *format, ...)
{
    struct util_text text = {0};
    va_list arguments;

    va_start(arguments, format);
    util_text_arguments(&text, format, arguments);
    va_end(arguments);
    document_add(document, kind, level, NULL, &text);
}

void document_add_colored(struct document *document, enum document_kind kind, const char *label,
                          enum util_color color, struct util_text *text)
{
    const uint32_t index = document->n_blocks;

    document_add(document, kind, DOCUMENT_ALWAYS, label, text);
    if (index < document->n_blocks) {
        document->blocks[index].color = color;
    }
}

void document_append(struct document *document, const struct document *other, uint32_t first,
                     uint32_t end)
{
    for (uint32_t i = first; i < end; i++) {
        const struct document_block *block = &other->blocks[i];
        struct util_text text = {0};

        util_text_add(&text, block->text);
        document_add(document, block->kind, block->level, block->label, &text);
    }
}

bool document_shows(const struct document_block *block, bool is_verbose)
{
    return block->level != (is_verbose ? DOCUMENT_BRIEF : DOCUMENT_VERBOSE);
}

const char *document_kind_name(enum document_kind kind)
{
    static const char *const names[DOCUMENT_KINDS] = {"heading", "answer",  "text", "lead",
                                                      "warning", "note",    "code", "command",
                                                      "table",   "verbatim"};

    return names[kind];
}

void document_release(struct document *document)
{
    for (uint32_t i = 0; i < document->n_blocks; i++) {
        free(document->blocks[i].label);
        free(document->blocks[i].text);
    }
    free(document->blocks);
    *document = (struct document){0};
}

// --- for a terminal ------------------------------------------------------------------------------

// Adds the cells of one line of a table, or else their units.
static void add_row(struct util_table *table, const char *line, bool are_units)
{
    for (size_t column = 0; table->alignment[column] != '\0'; column++) {
        line += strspn(line, DOCUMENT_STRONG);
        const size_t size = strcspn(line, DOCUMENT_CELL "\n");
        const size_t name_size = strcspn(line, DOCUMENT_UNIT DOCUMENT_CELL "\n");
        const size_t unit_start = name_size < size ? name_size + 1 : size;

        util_table_format(table, "%.*s", (int)(are_units ? size - unit_start : name_size),
                          are_units ? line + unit_start : line);
        line += size + (line[size] == DOCUMENT_CELL[0] ? 1 : 0);
    }
}

static void print_table(const struct document_block *block, struct util_page *page)
{
    struct util_table table;

    util_table_init(&table, block->label);
    for (const char *line = block->text; *line != '\0';) {
        const size_t size = strcspn(line, "\n");

        add_row(&table, line, false);
        if (memchr(line, DOCUMENT_UNIT[0], size) != NULL) {
            add_row(&table, line, true);
        }
        line += size + (line[size] == '\n' ? 1 : 0);
    }
    util_table_finish(&table, 0, page->text);
}

static void print_paragraphs(const struct document_block *block, uint32_t indent,
                             enum util_color color, struct util_page *page)
{
    for (const char *line = block->text; *line != '\0';) {
        const size_t size = strcspn(line, "\n");
        struct util_text words = {0};

        util_text_bytes(&words, line, size);
        util_page_paragraph(page, line == block->text ? block->label : "", indent,
                            block->color != UTIL_PLAIN ? block->color : color, &words);
        line += size + (line[size] == '\n' ? 1 : 0);
    }
}

static void print_block(const struct document_block *block, uint32_t label_columns,
                        struct util_page *page)
{
    switch (block->kind) {
    case DOCUMENT_HEADING:
    case DOCUMENT_ANSWER:
        print_paragraphs(block, 0, UTIL_BOLD, page);
        break;
    case DOCUMENT_TEXT:
    case DOCUMENT_LEAD:
        print_paragraphs(block, 0, UTIL_PLAIN, page);
        break;
    case DOCUMENT_WARNING:
        print_paragraphs(block, 0, UTIL_YELLOW, page);
        break;
    case DOCUMENT_NOTE:
        print_paragraphs(block, label_columns, UTIL_PLAIN, page);
        break;
    case DOCUMENT_CODE:
        util_page_color(page, UTIL_GREEN, block->text);
        break;
    case DOCUMENT_COMMAND:
        util_page_left(page, block->label, block->label[0] != '\0' ? label_columns : 2);
        util_text_format(page->text, "%s\n", block->text);
        break;
    case DOCUMENT_TABLE:
        print_table(block, page);
        break;
    case DOCUMENT_VERBATIM:
    case DOCUMENT_KINDS:
        util_text_add(page->text, block->text);
        break;
    }
}

static bool follows_closely(enum document_kind previous, enum document_kind next)
{
    return previous == DOCUMENT_LEAD || next == DOCUMENT_COMMAND ||
           (next == DOCUMENT_NOTE && (previous == next || previous == DOCUMENT_COMMAND)) ||
           (next == DOCUMENT_WARNING && (previous == DOCUMENT_ANSWER || previous == next));
}

void document_print(const struct document *document, struct util_page *page)
{
    enum document_kind previous = DOCUMENT_LEAD;

    for (uint32_t i = 0; i < document->n_blocks; i++) {
        const struct document_block *block = &document->blocks[i];

        if (document_shows(block, page->style.verbose)) {
            util_text_add(page->text, follows_closely(previous, block->kind) ? "" : "\n");
            print_block(
                block, document->label_columns > 0 ? document->label_columns : LABEL_COLUMNS, page);
            previous = block->kind;
        }
    }
}

void document_finish(struct document *document, const struct util_style *style,
                     struct util_text *text)
{
    struct util_page page;

    util_page_init(&page, text, style);
    document_print(document, &page);
    document_release(document);
}
