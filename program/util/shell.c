// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/shell.h"

#include <string.h>

#include "util/shown.h"

// What a terminal or a CI runner must not see is written as bash, zsh and ksh read it: $'a\nb'.
static bool put_hidden(struct util_text *text, const char *word)
{
    struct util_text shown;
    bool hidden;

    util_text_init(&shown);
    util_shown(&shown, word);
    hidden = strcmp(util_text_string(&shown), word) != 0;
    if (hidden) {
        util_text_add(text, "$'");
        for (const char *c = word; *c != '\0'; c++) {
            bool plain = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z') ||
                         (*c >= '0' && *c <= '9') || strchr(" _@%+=,./-", *c) != NULL;

            // Three octal digits, so that no digit behind them is taken for a part of them.
            util_text_format(text, plain ? "%c" : "\\%03o", (unsigned char)*c);
        }
        util_text_char(text, '\'');
    }
    util_text_release(&shown);
    return hidden;
}

void util_shell_word(struct util_text *text, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "_@%+=:,./-";

    if (word[0] != '\0' && strspn(word, plain) == strlen(word)) {
        util_text_add(text, word);
        return;
    }
    if (put_hidden(text, word)) {
        return;
    }
    util_text_char(text, '\'');
    for (; *word != '\0'; word++) {
        if (*word == '\'') {
            util_text_add(text, "'\\''");
        } else {
            util_text_char(text, *word);
        }
    }
    util_text_char(text, '\'');
}

void util_shell_file(struct util_text *text, const char *path)
{
    util_text_add(text, path[0] == '-' && path[1] != '\0' ? "./" : "");
    util_shell_word(text, path);
}
