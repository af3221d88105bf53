// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "config/sql/sql.h"
#include "util/names.h"

static bool is_word_character(char c)
{
    return isalnum((unsigned char)c) != 0 || c == '_' || c == '$' || (unsigned char)c >= 0x80;
}

static bool is_quote(char c)
{
    return c == '\'' || c == '"' || c == '`';
}

// Returns NULL if a quote is never closed.
static const char *token_end(const char *at)
{
    bool has_escapes = toupper((unsigned char)at[0]) == 'E' && at[1] == '\'';
    const char *end = at += has_escapes;
    if (is_quote(*at)) {
        for (end++; *end != '\0' && (*end != *at || end[1] == *at); end++) {
            end += *end == *at || (has_escapes && *end == '\\' && end[1] != '\0');
        }
        return *end != '\0' ? end + 1 : NULL;
    }
    // A variable of a template, ${name} or {{ name }}, is part of a word.
    while (is_word_character(*end) || *end == '{' || *end == '}') {
        end += *end == '{' ? strcspn(end, "};\n") : 1;
    }
    // The slashes of an unquoted URL start no comment.
    return end > at || *at == '\0' ? end : at + 1 + (*at == ':' ? strspn(at + 1, "/") : 0);
}

// Returns the end of a dbt model's {{ config(...) }}, which expands to nothing, or NULL.
static const char *dbt_header_end(const char *at)
{
    if (at[0] != '{' || at[1] != '{') {
        return NULL;
    }
    at += 2 + strspn(at + 2, CONFIG_BLANKS);
    if (!util_starts_with(at, "config(")) {
        return NULL;
    }
    // Stopping at the next header keeps the time linear if none is closed.
    int depth = 2;
    for (; depth > 0 && *at != '\0' && !util_starts_with(at, "{{"); at++) {
        depth += (*at == '{') - (*at == '}');
    }
    return depth == 0 ? at : NULL;
}

// Whether the text after the opening of a template's tag begins with one of `words`.
static bool begins_tag(const char *at, const char *words)
{
    at += strspn(at, "+-" CONFIG_BLANKS);
    const size_t size = strspn(at, "abcdefghijklmnopqrstuvwxyz");
    return !is_word_character(at[size]) && at[size] != '.' &&
           sql_is((struct sql_token){.at = at, .end = at + size}, words);
}

// Returns the end of an action of Helm that expands to nothing, or NULL.
static const char *helm_action_end(const char *at)
{
    if (at[0] != '{' || at[1] != '{') {
        return NULL;
    }
    const char *word = at + 2 + strspn(at + 2, "-" CONFIG_BLANKS);
    const char *after = word + (*word == '$' ? strcspn(word, ":=}{" CONFIG_BLANKS) : 0);
    const bool assigns = *word == '$' && strspn(after + strspn(after, " "), ":=") > 0;
    if (!assigns && !util_starts_with(word, "/*") &&
        !begins_tag(word, "IF ELSE END RANGE WITH DEFINE")) {
        return NULL;
    }
    // Stopping at the next action keeps the time linear if none is closed.
    while (*word != '\0' && !util_starts_with(word, "}}") && !util_starts_with(word, "{{")) {
        word++;
    }
    return *word == '}' ? word + 2 : NULL;
}

bool sql_has_tag(const char *from, const char *to, const char *words)
{
    for (const char *at = from; at + 1 < to; at++) {
        if (at[0] == '{' && (at[1] == '%' || at[1] == '{') && begins_tag(at + 2, words)) {
            return true;
        }
    }
    return false;
}

bool sql_begins_with_variable(struct sql_token first)
{
    return first.end > first.at && strchr("{$<%@", *first.at) != NULL;
}

struct sql_token sql_token_at(const char *from)
{
    const char *hint = NULL;
    for (const char *at = from;;) {
        at += strspn(at, CONFIG_BLANKS "\f");
        if ((at[0] == '-' || at[0] == '/') && at[1] == at[0]) {
            at += strcspn(at, "\r\n");
            continue;
        }
        const char *action_end = dbt_header_end(at);
        action_end = action_end != NULL ? action_end : helm_action_end(at);
        if (action_end != NULL) {
            at = action_end;
            continue;
        }
        // The comments and tags of a Jinja template are skipped too, unless they add a file.
        bool is_tag =
            at[0] == '{' && (at[1] == '#' || (at[1] == '%' && !begins_tag(at + 2, "INCLUDE")));
        bool is_comment = is_tag || (at[0] == '/' && at[1] == '*');
        const char *end = is_comment ? at + 2 : token_end(at);
        bool is_hint = is_comment && !is_tag && at[2] == '+';
        hint = is_hint ? at + 3 : hint;
        while (is_comment && end != NULL && (end[0] != at[1] || end[1] != (is_tag ? '}' : '/'))) {
            // Unlike a comment, a hint has strings, and a path in one may contain "*/".
            end = *end == '\0' ? NULL : is_hint ? token_end(end) : end + 1;
        }
        if (end == NULL || !is_comment) {
            return (struct sql_token){at, end != NULL ? end : at + strlen(at), hint, end == NULL};
        }
        at = end + 2;
    }
}

bool sql_is(struct sql_token token, const char *words)
{
    size_t size = (size_t)(token.end - token.at);
    if (size == 0) {
        return false;
    }
    // Every token is tested many times, and most tests end at its first character.
    int first = toupper((unsigned char)*token.at);
    for (const char *at = strchr(words, first); at != NULL; at = strchr(at + 1, first)) {
        if ((at == words || at[-1] == ' ') && strncasecmp(at, token.at, size) == 0 &&
            (at[size] == ' ' || at[size] == '\0')) {
            return true;
        }
    }
    return false;
}

bool sql_is_name(struct sql_token token)
{
    return is_word_character(*token.at) || *token.at == '`' || *token.at == '{';
}

struct sql_token sql_skip(struct sql_token token, const char *words)
{
    while (sql_is(token, words)) {
        token = sql_token_at(token.end);
    }
    return token;
}

struct sql_token sql_find(struct sql_token token, const char *words)
{
    for (int depth = 0; strchr(";", *token.at) == NULL && (depth > 0 || !sql_is(token, words));) {
        depth += (*token.at == '(') - (*token.at == ')');
        token = sql_token_at(token.end);
    }
    return token;
}

struct sql_token sql_next_statement(struct sql_token token)
{
    return sql_token_at(sql_find(token, "").end);
}

char *sql_text(struct scenario_memory *memory, struct sql_token token)
{
    size_t size = (size_t)(token.end - token.at);
    size_t quote = size >= 2 && is_quote(*token.at) && token.end[-1] == *token.at;
    return scenario_copy(memory, token.at + quote, size - 2 * quote);
}
