// SPDX-License-Identifier: GPL-3.0-or-later
//
// A screen as a list of blocks. The terminal, reports and stored sweeps show the same document, so
// they have the same words.
#ifndef RECOUP_UTIL_DOCUMENT_H
#define RECOUP_UTIL_DOCUMENT_H

#include "util/page.h"

// A table is text. Its first line has the headings, each of which may have a unit.
#define DOCUMENT_CELL "\t"
#define DOCUMENT_UNIT "\v"
#define DOCUMENT_STRONG "\f" // begins a cell that Markdown and HTML show in bold

enum document_markup { DOCUMENT_HTML, DOCUMENT_MARKDOWN };

enum document_kind {
    DOCUMENT_HEADING,  // of the blocks that follow
    DOCUMENT_ANSWER,   // the paragraph that matters most
    DOCUMENT_TEXT,     // a paragraph
    DOCUMENT_LEAD,     // a paragraph that introduces the next block
    DOCUMENT_WARNING,  // a paragraph
    DOCUMENT_NOTE,     // a paragraph for each line, behind one label
    DOCUMENT_CODE,     // lines to paste
    DOCUMENT_COMMAND,  // a command to run; it may have a label
    DOCUMENT_TABLE,    // its label has 'l' or 'r' for each column
    DOCUMENT_VERBATIM, // lines that have their layout
    DOCUMENT_KINDS
};

// The screens that have a block.
enum document_level {
    DOCUMENT_ALWAYS,
    DOCUMENT_BRIEF,  // only without --verbose
    DOCUMENT_VERBOSE // only with it
};

struct document_block {
    enum document_kind kind;
    enum document_level level;
    char *label, *text;
    enum util_color color; // on a terminal, in place of that of its kind; it is not stored
};

struct document { // starts zeroed
    struct document_block *blocks;
    uint32_t n_blocks, capacity;
    uint32_t label_columns; // on a terminal; 0 leaves room for labels of 8 characters
};

// Appends a block, and releases `text`. An empty text adds nothing. `label` may be NULL.
void document_add(struct document *document, enum document_kind kind, enum document_level level,
                  const char *label, struct util_text *text);
// The same for a text that is formatted as by printf, without a label.
void document_format(struct document *document, enum document_kind kind, enum document_level level,
                     const char *format, ...) __attribute__((format(printf, 4, 5)));
// The same as document_add for a block that is always shown, in a colour.
void document_add_colored(struct document *document, enum document_kind kind, const char *label,
                          enum util_color color, struct util_text *text);
// Appends copies of the blocks of another document, from the index `first` up to `end`.
void document_append(struct document *document, const struct document *other, uint32_t first,
                     uint32_t end);
// Whether a screen with or without --verbose has a block.
bool document_shows(const struct document_block *block, bool is_verbose);
// The name under which a kind is stored.
const char *document_kind_name(enum document_kind kind);
// Prints a document with the blocks that the page's style asks for.
void document_print(const struct document *document, struct util_page *page);
// Appends a document as for a terminal, and releases it.
void document_finish(struct document *document, const struct util_style *style,
                     struct util_text *text);
// Appends a block as HTML or Markdown, with its text escaped.
void document_markup_block(const struct document_block *block, enum document_markup markup,
                           struct util_text *text);
// Appends the blocks of the verbose screen in that way, and releases it.
void document_finish_markup(struct document *document, enum document_markup markup,
                            struct util_text *text);
// Frees the blocks. Accepts a zeroed document.
void document_release(struct document *document);

#endif
