// SPDX-License-Identifier: GPL-3.0-or-later
//
// Users' text on its way to a terminal, a log or a CI runner. A file may be named anything: a line
// feed, a colour, a command that a runner obeys ("::error::", "##[error]"). What is printed shows
// these as \n, \x1b, \x3a: and \x23.
#ifndef RECOUP_UTIL_SHOWN_H
#define RECOUP_UTIL_SHOWN_H

#include "util/text.h"

// Appends one piece of a user's text (a path, a word of the command line), which stays on its line.
void util_shown(struct util_text *text, const char *string);
// Appends a whole output as it leaves: its lines and the colours of util/page.h stay.
void util_shown_lines(struct util_text *text, const char *bytes, size_t size);
// The same for a JSON document, whose values stay the same.
void util_shown_json(struct util_text *text, const char *bytes, size_t size);

#endif
