// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the variables of a template in a statement may stand for, as in INSERT INTO ${db}.orders.
#define _POSIX_C_SOURCE 200809L
#include <ctype.h>
#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "config/sql/scanner.h"

#define COMPARED_MAX 256u // names; any further one counts as a match

bool sql_has_variable(struct sql_token token)
{
    return *token.at != '\'' && memchr(token.at, '{', (size_t)(token.end - token.at)) != NULL;
}

static bool is_open(const char *part)
{
    return strchr(part, '{') != NULL;
}

bool sql_is_open_name(struct name name)
{
    return is_open(name.catalog) || is_open(name.database) || is_open(name.table);
}

// Returns the text in lower case, with * for all from its first variable to its last.
static const char *to_pattern(struct scanner *s, const char *part)
{
    char *pattern = scenario_copy_text(s->memory, part);

    if (is_open(part)) {
        const char *close = strrchr(part, '}');

        pattern = (char *)scenario_print(s->memory, "%.*s*%s", (int)strcspn(part, "${"), part,
                                         close != NULL ? close + 1 : "");
    }
    for (char *at = pattern; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    return pattern;
}

static bool may_equal(struct scanner *s, const char *a, const char *b)
{
    if (!is_open(a) && !is_open(b)) {
        return strcasecmp(a, b) == 0;
    }
    return fnmatch(to_pattern(s, a), to_pattern(s, b), 0) == 0 ||
           fnmatch(to_pattern(s, b), to_pattern(s, a), 0) == 0;
}

// A variable that is the whole name can include its database and its catalog.
static bool is_one_variable(struct scanner *s, struct name name)
{
    return name.parts == 1 && strcmp(to_pattern(s, name.table), "*") == 0;
}

static bool may_be_same(struct scanner *s, struct name a, struct name b)
{
    return is_one_variable(s, a) || is_one_variable(s, b) ||
           (may_equal(s, a.table, b.table) && may_equal(s, a.database, b.database) &&
            may_equal(s, a.catalog, b.catalog));
}

void sql_list_name(struct scanner *s, const struct listed_name **list, struct name name)
{
    struct listed_name *item = scenario_allocate(s->memory, sizeof(*item));

    *item = (struct listed_name){name, {s->path, s->position.line}, *list};
    *list = item;
}

const struct listed_name *sql_find_open_match(struct scanner *s, const struct listed_name *list,
                                              struct name name)
{
    for (uint32_t n = 0; list != NULL; list = list->previous) {
        if ((sql_is_open_name(name) || sql_is_open_name(list->name)) &&
            (n++ == COMPARED_MAX || may_be_same(s, name, list->name))) {
            return list;
        }
    }
    return NULL;
}

bool sql_has_open_options(const struct table *table)
{
    const struct option_clause *clause = table->options;

    for (uint32_t i = 0; i < SQL_CLAUSES_MAX && clause != NULL; i++, clause = clause->previous) {
        struct sql_token before = sql_token_at(clause->at != NULL ? clause->at : "");

        while (strchr(";*", *before.at) == NULL && !sql_is(before, "AS")) {
            const struct sql_token token = sql_token_at(before.end);

            if (sql_has_variable(token) && !sql_is(before, "=")) {
                return true;
            }
            before = token;
        }
    }
    return false;
}
