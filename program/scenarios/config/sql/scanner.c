// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "scenarios/config/sql/scanner.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

struct symbol *sql_symbol_of(struct scanner *s, const char *key)
{
    uint64_t hash = 0;
    for (const char *at = key; *at != '\0'; at++) {
        hash = (hash ^ (uint64_t)tolower((unsigned char)*at)) * UINT64_C(0x9e3779b97f4a7c15);
    }
    struct symbol **link = &s->symbols;
    for (; *link != NULL && strcasecmp((*link)->key, key) != 0; hash <<= 2) {
        link = &(*link)->children[hash >> 62];
    }
    if (*link == NULL) {
        *link = scenario_allocate(s->memory, sizeof(**link));
        (*link)->key = key;
    }
    return *link;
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
