// SPDX-License-Identifier: GPL-3.0-or-later
//
// Words of commands that are printed to be typed again.
#ifndef RECOUP_UTIL_SHELL_H
#define RECOUP_UTIL_SHELL_H

#include "util/text.h"

// One word, quoted where a shell would not take it as it stands.
void util_shell_word(struct util_text *text, const char *word);
// A file as an argument: one whose name begins with a dash would be taken for an option. "-" alone
// stays: it is standard input.
void util_shell_file(struct util_text *text, const char *path);

#endif
