// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tokenizer of SQL scripts, and what is derived from its tokens. There is no parser.
#ifndef RECOUP_CONFIG_SQL_SQL_H
#define RECOUP_CONFIG_SQL_SQL_H

#include "config/parts.h"

// A word, a string, a quoted name or one other character. It is empty at the end of the text.
struct sql_token {
    const char *at, *end;
    const char *hint; // the content of a hint between the previous token and this one, or NULL
    bool is_unclosed; // a quote or comment that takes the rest of the text
};

// The first token from `from` on.
struct sql_token sql_token_at(const char *from);
// Whether the token is one of `words`, which are in capitals and separated by spaces.
bool sql_is(struct sql_token token, const char *words);
// Whether a text has a tag of Jinja or an action of Helm that begins with one of `words`.
bool sql_has_tag(const char *from, const char *to, const char *words);
// Whether a template fills in the start of the statement at `first`, or all of it.
bool sql_begins_with_variable(struct sql_token first);
// Whether the token is a word or a quoted name.
bool sql_is_name(struct sql_token token);
// The first token from this one on that is none of `words`.
struct sql_token sql_skip(struct sql_token token, const char *words);
// The first of `words` outside parentheses, or else the end of the statement.
struct sql_token sql_find(struct sql_token token, const char *words);
// The AS before the query of a definition, or else the end of the statement.
struct sql_token sql_find_query(struct sql_token token);
// Whether a statement runs or schedules the full refresh of a materialized table, which is a batch
// job that overwrites it.
bool sql_refreshes_table(struct sql_token first);
// The first token of the following statement.
struct sql_token sql_next_statement(struct sql_token token);
// The token's text without its quotes.
char *sql_text(struct scenario_memory *memory, struct sql_token token);
// Whether the statement at `first` sets an option, and if so its key and value.
bool sql_read_set(struct scenario_memory *memory, struct sql_token first, const char **key,
                  const char **value);
// The key of the RESET statement whose operand follows `at`; "" if it resets all options.
const char *sql_read_reset(struct scenario_memory *memory, const char *at);

// Finds the tables that `script` and the scripts before it read and write.
void config_sql_find_tables(struct scenario_memory *memory, struct config_script *script);

// Reports the first text of the script that is not SQL, and returns whether there is any.
bool sql_refuse_stray_text(struct config_reader *reader);

#endif
