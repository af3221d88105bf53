// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a statement writes the same primary keys in each attempt. Only the items of a plain
// INSERT ... SELECT are matched with the table's columns.
#define _POSIX_C_SOURCE 200809L
#include <string.h>
#include <strings.h>

#include "config/sql/scanner.h"
#include "config/symbols.h"

#define KEY_COLUMNS_MAX 32u
#define UUID_FUNCTIONS "UUID UUID_V4 UUID_V7"

// Flink evaluates these for each record. In batch mode, NOW() and CURRENT_TIMESTAMP are part of
// the plan, and UNIX_TIMESTAMP with an argument only converts it.
static bool is_changing_call(struct sql_token token)
{
    if (!sql_is(token, UUID_FUNCTIONS
                " RAND RAND_INTEGER CURRENT_ROW_TIMESTAMP UNIX_TIMESTAMP PROCTIME")) {
        return false;
    }
    const struct sql_token next = sql_token_at(token.end);
    return *next.at == '(' &&
           (!sql_is(token, "UNIX_TIMESTAMP") || *sql_token_at(next.end).at == ')');
}

// Returns the name that `pt AS PROCTIME()` or `PROCTIME() AS pt` defines at this token, or NULL.
static const char *find_proctime_name(struct scanner *s, struct sql_token token)
{
    const struct sql_token second = sql_token_at(token.end);
    if (sql_is(second, "AS") && sql_is(sql_token_at(second.end), "PROCTIME")) {
        return sql_text(s->memory, token);
    }
    if (!sql_is(token, "PROCTIME") || *second.at != '(') {
        return NULL;
    }
    const struct sql_token as = sql_token_at(sql_token_at(second.end).end);
    return sql_is(as, "AS") ? sql_text(s->memory, sql_token_at(as.end)) : NULL;
}

static bool is_proctime_column(struct scanner *s, struct sql_token token)
{
    return s->proctime_columns != NULL &&
           config_symbols_find(s->proctime_columns, sql_text(s->memory, token)) != NULL;
}

// A lookup join needs the processing time after AS OF, and does not write it.
void sql_count_changing_calls(struct scanner *s, struct sql_token token, bool defines)
{
    struct changing_calls *calls = defines ? &s->in_definitions : &s->in_statement;
    bool is_join_time = false;
    for (; strchr(";", *token.at) == NULL; token = sql_token_at(token.end)) {
        const char *name = defines ? find_proctime_name(s, token) : NULL;
        if (name != NULL && config_symbols_find(s->proctime_columns, name) == NULL) {
            config_symbols_add(s->memory, &s->proctime_columns, name, s);
        }
        if (name != NULL && !sql_is(token, "PROCTIME")) {
            token = sql_token_at(sql_token_at(token.end).end);
        } else if (name == NULL && !is_join_time &&
                   (is_changing_call(token) || (!defines && is_proctime_column(s, token)))) {
            calls->count++;
            calls->has_uuid = calls->has_uuid || sql_is(token, UUID_FUNCTIONS);
        }
        is_join_time = sql_is(token, "OF") ||
                       (is_join_time && (*token.at == '.' || *sql_token_at(token.end).at == '.'));
    }
}

// --- columns -------------------------------------------------------------------------------------

// The comma or parenthesis after a column's definition. A type can have commas between < and >.
static struct sql_token skip_column(struct sql_token token)
{
    const bool has_type = !sql_is(token, "WATERMARK") && !sql_is(sql_token_at(token.end), "AS");
    int depth = 0;
    for (token = sql_find(token, ", ) < >"); strchr(";)", *token.at) == NULL;
         token = sql_find(sql_token_at(token.end), ", ) < >")) {
        depth += has_type ? (*token.at == '<') - (*token.at == '>') : 0;
        if (*token.at == ',' && depth <= 0) {
            break;
        }
    }
    return token;
}

static bool takes_value(struct sql_token column)
{
    return !sql_is(column, "PRIMARY CONSTRAINT WATERMARK") &&
           !sql_is(sql_token_at(column.end), "AS") &&
           !sql_is(sql_find(column, ", ) VIRTUAL"), "VIRTUAL");
}

// Moves past the next column that an INSERT fills, and returns its name. `separator` is the token
// before it. Returns false after the last one.
static bool take_column(struct sql_token *separator, struct sql_token *name)
{
    while (sql_is(*separator, "( ,")) {
        *name = sql_token_at(separator->end);
        *separator = skip_column(*name);
        if (takes_value(*name)) {
            return true;
        }
    }
    return false;
}

struct key {
    const char *columns[KEY_COLUMNS_MAX];
    uint32_t n_columns; // 0: they are unknown
};

static struct key read_key_columns(struct scanner *s, const char *columns)
{
    struct key key = {0};
    struct sql_token column = sql_token_at(sql_token_at(columns).end);
    const struct sql_token primary = sql_find(column, "PRIMARY )");
    struct sql_token token = sql_skip(primary, "PRIMARY KEY");
    if (!sql_is(primary, "PRIMARY")) {
        return key;
    }
    if (*token.at != '(') { // it is a part of one column's definition
        for (token = skip_column(column); token.at < primary.at; token = skip_column(column)) {
            column = sql_token_at(token.end);
        }
        key.columns[key.n_columns++] = sql_text(s->memory, column);
        return key;
    }
    while (key.n_columns < KEY_COLUMNS_MAX && take_column(&token, &column)) {
        key.columns[key.n_columns++] = sql_text(s->memory, column);
    }
    key.n_columns = *token.at == ')' ? key.n_columns : 0;
    return key;
}

static bool is_in_key(struct scanner *s, const struct key *key, struct sql_token column)
{
    const char *name = sql_text(s->memory, column);
    for (uint32_t i = 0; i < key->n_columns; i++) {
        if (strcasecmp(key->columns[i], name) == 0) {
            return true;
        }
    }
    return false;
}

// --- the query -----------------------------------------------------------------------------------

// Moves from the token before an item of a SELECT to the one after it. Returns its changing calls.
static uint32_t take_item(struct scanner *s, struct sql_token *token)
{
    uint32_t calls = 0;
    int depth = 0;
    for (*token = sql_token_at(token->end);
         strchr(";", *token->at) == NULL && !sql_is(*token, "INSERT") &&
         (depth > 0 || !sql_is(*token, ", FROM UNION"));
         *token = sql_token_at(token->end)) {
        depth += (int)sql_is(*token, "( [") - (int)sql_is(*token, ") ]");
        calls += is_changing_call(*token) || is_proctime_column(s, *token) ? 1 : 0;
    }
    return calls;
}

struct matched_calls {
    uint32_t in_key, outside_key;
};

// Both counts are 0 unless each column has one item.
static struct matched_calls match_items(struct scanner *s, const struct table *table,
                                        struct sql_token rest)
{
    const struct matched_calls none = {0};
    const struct key key =
        table->columns != NULL ? read_key_columns(s, table->columns) : (struct key){0};
    if (key.n_columns == 0) {
        return none;
    }
    const bool lists_columns = *rest.at == '(';
    struct sql_token columns = lists_columns ? rest : sql_token_at(table->columns);
    struct sql_token item =
        lists_columns ? sql_token_at(sql_find(sql_token_at(rest.end), ")").end) : rest;
    struct matched_calls calls = {0};
    struct sql_token column;
    while (take_column(&columns, &column)) {
        if (!sql_is(item, "SELECT ,")) {
            return none;
        }
        *(is_in_key(s, &key, column) ? &calls.in_key : &calls.outside_key) += take_item(s, &item);
    }
    return *item.at != ',' ? calls : none;
}

// Elasticsearch and OpenSearch can name the index after the time of the write, as in
// 'logs-{now()|yyyy-MM-dd}'. Equal keys in two indices are two documents.
static bool has_timed_index(struct scanner *s, const struct table *table)
{
    const char *index = sql_option_of(s, table, "index");
    for (const char *at = index != NULL ? strchr(index, '{') : NULL; at != NULL;
         at = strchr(at + 1, '{')) {
        const char *name = at + 1 + strspn(at + 1, " ");
        const size_t size = strcspn(name, " |{");
        if (strncasecmp(name, "now(", strlen("now(")) == 0 ||
            sql_is((struct sql_token){.at = name, .end = name + size}, "CURRENT_TIMESTAMP")) {
            return true;
        }
    }
    return false;
}

enum key_kind sql_judge_key(struct scanner *s, const struct table *table, struct sql_token rest)
{
    const struct matched_calls calls =
        s->in_statement.count > 0 ? match_items(s, table, rest) : (struct matched_calls){0};
    const bool has_unmatched = calls.outside_key < s->in_statement.count;
    if (calls.in_key > 0) {
        return KEY_CHANGES;
    }
    // The usual purpose of UUID() is to make a key.
    if (s->in_definitions.has_uuid || (has_unmatched && s->in_statement.has_uuid)) {
        return KEY_LIKELY_CHANGES;
    }
    return has_unmatched || s->in_definitions.count > 0 || has_timed_index(s, table)
               ? KEY_IS_DOUBTFUL
               : KEY_REPEATS;
}
