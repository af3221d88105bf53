// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the completions of all shells need to know, read from the usage of a command.
#include <string.h>

#include "packaging/manual/manual.h"

static bool begins(const char *text, const char *word)
{
    return strncmp(text, word, strlen(word)) == 0;
}

enum manual_words manual_words_of(const struct cli_command *command)
{
    if (command->takes_shipped) {
        return MANUAL_SCENARIOS;
    }
    if (begins(command->usage, "[COMMAND")) {
        return MANUAL_COMMANDS;
    }
    if (command->words_max == 0) {
        return MANUAL_OTHER;
    }
    // "dump|verify|recover DIR": a choice is in small letters.
    if (command->usage[0] >= 'a' && command->usage[0] <= 'z') {
        return MANUAL_CHOICES;
    }
    return MANUAL_FILES;
}

bool manual_takes_file(const struct cli_option *option)
{
    static const char *const files[] = {"FILE", "DIR", "DB", "PROGRAM", "SCENARIO", "PATH"};

    for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
        if (option->argument != NULL && begins(option->argument, files[i]) &&
            strchr(option->argument, '=') == NULL) {
            return true;
        }
    }
    return false;
}

void manual_choices(struct util_text *text, const char *choices)
{
    for (const char *c = choices; *c != '\0' && *c != ' '; c++) {
        util_text_char(text, *c == '|' ? ' ' : *c);
    }
}

void manual_quoted(struct util_text *out, const char *text, const char *quote)
{
    util_text_char(out, '\'');
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '\'') {
            util_text_add(out, quote);
        } else {
            util_text_char(out, *c);
        }
    }
    util_text_char(out, '\'');
}
