// SPDX-License-Identifier: GPL-3.0-or-later
//
// Text that is not SQL, as a wiki or a terminal adds it. Flink rejects such a script. The scanner
// would pass over a statement instead, and with it perhaps a sink.
#include <string.h>

#include "config/sql/sql.h"
#include "util/array.h"
#include "util/names.h"

#define STRAIGHT_QUOTES "SQL has no curly quotes; use straight ones"

struct stray {
    const char *at; // NULL: there is none
    const char *problem;
};

static struct stray find_character(struct sql_token token)
{
    static const struct {
        const char *bytes, *problem;
    } characters[] = {{"\xc2\xa0", "SQL has no no-break space; use an ordinary space"},
                      {"\xe2\x80\xaf", "SQL has no no-break space; use an ordinary space"},
                      {"\xe2\x80\x8b", "this is a zero-width space; remove it"},
                      {"\x1b", "this is a terminal's escape code; remove it"},
                      {"\xe2\x80\x98", STRAIGHT_QUOTES},
                      {"\xe2\x80\x99", STRAIGHT_QUOTES},
                      {"\xe2\x80\x9c", STRAIGHT_QUOTES},
                      {"\xe2\x80\x9d", STRAIGHT_QUOTES}};
    for (const char *at = token.at; at < token.end && strchr("'\"`", *at) == NULL; at++) {
        for (size_t i = 0; i < UTIL_COUNT(characters); i++) {
            if (util_starts_with(at, characters[i].bytes)) {
                return (struct stray){at, characters[i].problem};
            }
        }
    }
    return (struct stray){0};
}

static bool begins_line(const char *text, const char *at)
{
    while (at > text && (at[-1] == ' ' || at[-1] == '\t')) {
        at--;
    }
    return at == text || at[-1] == '\n';
}

// Whether the token can only begin a statement, but stands within the one that `first` begins.
static bool is_hidden_statement(struct sql_token first, struct sql_token token)
{
    if (token.at == first.at || sql_begins_with_variable(first)) {
        return false; // a template can put anything before a statement
    }
    if (sql_is(token, "SET")) {
        return *sql_token_at(token.end).at == '\'';
    }
    return sql_is(token, "CREATE INSERT") &&
           !sql_is(first, "INSERT EXECUTE EXPLAIN COMPILE BEGIN WITH FROM MERGE SHOW");
}

static struct stray find_stray(const char *text, struct sql_token first, struct sql_token token)
{
    const char *problem = NULL;
    if (*token.at == '#' && util_starts_with(sql_token_at(token.end).at, "recoup:")) {
        problem = "'#' does not start a comment in SQL; write '-- recoup: allow ...'";
    } else if (token.at == first.at && util_starts_with(token.at, "```")) {
        problem = "this is a code fence of Markdown; remove it";
    } else if (token.at == first.at && util_starts_with(token.at, "Flink SQL>")) {
        problem = "this is the SQL client's prompt; remove it";
    } else if (is_hidden_statement(first, token) && begins_line(text, token.at)) {
        problem = "the text before this statement does not end with ';'";
    }
    return problem != NULL ? (struct stray){token.at, problem} : find_character(token);
}

bool sql_refuse_stray_text(struct config_reader *reader)
{
    struct config_position position = config_position_start(reader);
    const char *text = position.at;
    struct sql_token first = sql_token_at(text);
    for (struct sql_token token = first; *token.at != '\0'; token = sql_token_at(token.end)) {
        const struct stray stray = find_stray(text, first, token);
        if (stray.at != NULL) {
            config_position_advance(&position, stray.at);
            config_complain(reader, true, position.line,
                            (uint32_t)(stray.at - position.line_start) + 1, "%s", stray.problem);
            return true;
        }
        first = *token.at == ';' ? sql_token_at(token.end) : first;
    }
    return false;
}
