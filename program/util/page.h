// SPDX-License-Identifier: GPL-3.0-or-later
//
// A page of text for a terminal: wrapped sentences, colours and bars, within a width. Bars are of
// eighths of a block where the terminal shows UTF-8, of '#' elsewhere.
#ifndef RECOUP_UTIL_PAGE_H
#define RECOUP_UTIL_PAGE_H

#include "util/text.h"

#define UTIL_PAGE_WIDTH_MIN 40u
#define UTIL_PAGE_WIDTH_MAX 100u

struct util_style {
    bool utf8;
    bool color;
    uint32_t width; // columns; brought within the bounds above
    bool verbose;   // --verbose: details that do not fit on one screen
};

enum util_color { UTIL_PLAIN, UTIL_BOLD, UTIL_DIM, UTIL_RED, UTIL_GREEN, UTIL_YELLOW, UTIL_CYAN };

struct util_page {
    struct util_text *text; // borrowed
    struct util_style style;
};

void util_page_init(struct util_page *page, struct util_text *text, const struct util_style *style);

// Text in a colour (nothing but the text where colours are off).
void util_page_color(struct util_page *page, enum util_color color, const char *text);
// Words wrapped to the width. The first line starts behind `label`, which is padded to `indent`
// columns; later lines are indented as far. Ends with a line feed.
void util_page_wrap(struct util_page *page, const char *label, uint32_t indent,
                    enum util_color color, const char *words);
// The same for a text that was built for this call. Releases it.
void util_page_paragraph(struct util_page *page, const char *label, uint32_t indent,
                         enum util_color color, struct util_text *words);
// Lines that were written without a width, each wrapped under its own first word.
void util_page_lines(struct util_page *page, const char *lines);
// `text` padded with blanks to `columns` (by code points), cut with an ellipsis if it is longer.
void util_page_left(struct util_page *page, const char *text, uint32_t columns);
void util_page_right(struct util_page *page, const char *text, uint32_t columns);
// A bar of value / largest of `columns`, padded to them. Every value above 0 shows.
void util_page_bar(struct util_page *page, uint64_t value, uint64_t largest, uint32_t columns,
                   enum util_color color);
void util_page_line(struct util_page *page); // ends the line; no blanks stay before its end

// Columns that a text takes: its code points (wide characters count as one).
uint32_t util_columns_of(const char *text);

#endif
