// SPDX-License-Identifier: GPL-3.0-or-later
//
// Man pages and completions of shells, from the same table of commands as --help.
#ifndef RECOUP_PACKAGING_MANUAL_H
#define RECOUP_PACKAGING_MANUAL_H

#include "cli/command.h"
#include "util/text.h"

// recoup(1), and recoup-COMMAND(1).
void manual_program(struct util_text *page, const char *version);
void manual_command(struct util_text *page, const char *version, const struct cli_command *command);

// Appends docs/reference/cli.md.
void manual_reference(struct util_text *page);

// Scripts that bash, zsh and fish load by themselves from where they are installed.
void manual_bash(struct util_text *script);
void manual_zsh(struct util_text *script);
void manual_fish(struct util_text *script);

// What the words of a command or the value of an option may be.
enum manual_words {
    MANUAL_SCENARIOS, // files, and the scenarios that are installed
    MANUAL_FILES,
    MANUAL_CHOICES, // the alternatives that the usage begins with: dump|verify|recover
    MANUAL_COMMANDS,
    MANUAL_OTHER // nothing that could be listed
};

enum manual_words manual_words_of(const struct cli_command *command);
bool manual_takes_file(const struct cli_option *option);
// Alternatives "a|b|c" with blanks between them; ends at the first blank of `choices`.
void manual_choices(struct util_text *text, const char *choices);
// `text` within single quotes of a shell; `quote` is what stands for a single quote.
void manual_quoted(struct util_text *out, const char *text, const char *quote);

#endif
