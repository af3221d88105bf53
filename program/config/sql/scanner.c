// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "config/sql/scanner.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

struct symbol *sql_symbol_of(struct scanner *s, const char *key)
{
    const size_t size = strlen(key);
    char *folded = scenario_allocate(s->memory, size + 1);
    for (size_t i = 0; i < size; i++) {
        folded[i] = (char)tolower((unsigned char)key[i]);
    }
    struct symbol *symbol = config_symbols_find(s->symbols, folded);
    if (symbol == NULL) {
        symbol = scenario_allocate(s->memory, sizeof(*symbol));
        symbol->key = key;
        config_symbols_add(s->memory, &s->symbols, folded, symbol);
    }
    return symbol;
}

struct symbol *sql_qualified(struct scanner *s, struct name name)
{
    return sql_symbol_of(
        s, scenario_print(s->memory, "%.99s.%.99s.%s", name.catalog, name.database, name.table));
}

struct symbol *sql_catalog_of(struct scanner *s, const char *name)
{
    return sql_symbol_of(s, scenario_print(s->memory, "%.99s.", name));
}

struct name sql_take_name(struct scanner *s, struct sql_token *token)
{
    struct name name = {s->catalog, s->database, "", 0};
    for (bool continues = true; continues && sql_is_name(*token); name.parts++) {
        name.catalog = name.parts >= 2 ? name.database : name.catalog;
        name.database = name.parts >= 1 ? name.table : name.database;
        name.table = sql_text(s->memory, *token);
        *token = sql_token_at(token->end);
        continues = *token->at == '.';
        *token = sql_skip(*token, ".");
    }
    return name;
}

bool sql_is_template(const char *value)
{
    return value != NULL && strpbrk(value, "${}<>%@#") != NULL;
}

const char *sql_find_option(struct scanner *s, const char *from, const char *key)
{
    const char *value = NULL;
    struct sql_token token = sql_token_at(from != NULL && key != NULL ? from : "");
    while (key != NULL && strchr(";*", *token.at) == NULL && !sql_is(token, "AS")) {
        struct sql_token next = sql_token_at(token.end);
        if (*next.at == '=' && strcasecmp(sql_text(s->memory, token), key) == 0) {
            value = sql_text(s->memory, sql_token_at(next.end));
        }
        token = next;
    }
    return value;
}
