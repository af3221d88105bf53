// SPDX-License-Identifier: GPL-3.0-or-later
//
// Text that becomes part of a page: escaped, so that no name of a user's turns into markup.
#ifndef RECOUP_UTIL_MARKUP_H
#define RECOUP_UTIL_MARKUP_H

#include "util/text.h"

// Appends `string` for HTML and SVG, as content or within quotes: & < > " ' become references;
// control characters and bytes that are not UTF-8 become U+FFFD (a line feed becomes a blank).
void util_markup(struct util_text *text, const char *string);
// The same for a text of several lines, whose line feeds become references.
void util_markup_lines(struct util_text *text, const char *string);
// As util_markup, of at most `columns` characters (at least 2); a longer one ends with an
// ellipsis.
void util_markup_cut(struct util_text *text, const char *string, uint32_t columns);
// A coordinate: one decimal, "12.5", "12"; a value that is not finite is 0.
void util_markup_coordinate(struct util_text *text, double value);

// Appends `string` for one cell of a table in Markdown: | and markup characters are escaped, line
// feeds become blanks.
void util_markup_markdown(struct util_text *text, const char *string);

// Appends `string` for a workflow command of GitHub Actions, which is one line. The value of a
// property also has ':' and ',' escaped.
void util_markup_annotation(struct util_text *text, const char *string, bool is_property);
// Appends a line if GitHub shows fewer than `count` annotations of a kind, such as "error".
void util_markup_hidden_annotations(struct util_text *text, uint32_t count, const char *kind);

#endif
