// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/query.h"

#include "database/parts.h"
#include "sim/assert.h"

struct database_argument database_optional(bool is_known, int64_t value)
{
    return (struct database_argument){.type = is_known ? SQLITE_INTEGER : SQLITE_NULL,
                                      .integer = value};
}

struct database_argument database_argument_i64(int64_t value)
{
    return database_optional(true, value);
}

struct database_argument database_argument_u64(uint64_t value)
{
    return database_argument_i64(value > INT64_MAX ? INT64_MAX : (int64_t)value);
}

struct database_argument database_argument_real(double value)
{
    return (struct database_argument){.type = SQLITE_FLOAT, .real = value};
}

struct database_argument database_argument_text(const char *value)
{
    return (struct database_argument){.type = SQLITE_TEXT, .text = value};
}

struct database_argument database_argument_copy(struct database_argument value)
{
    return value;
}

void database_bind(struct database_statement *s, const struct database_argument *list)
{
    for (; list->type != 0 && database_statement_is_usable(s); list++) {
        switch (list->type) {
        case SQLITE_INTEGER:
            database_statement_i64(s, list->integer);
            break;
        case SQLITE_FLOAT:
            database_statement_real(s, list->real);
            break;
        case SQLITE_TEXT:
            database_statement_text(s, list->text);
            break;
        default:
            database_statement_null(s);
            break;
        }
    }
}

void database_execute_with(struct database_statement *s, const struct database_argument *list)
{
    database_bind(s, list);
    database_statement_execute(s);
}

struct database_statement database_prepare(struct database *database,
                                           const struct database_argument *list)
{
    struct database_statement s = {.code = database->code};

    SIM_ASSERT(list->type == SQLITE_TEXT);
    if (database->code == SQLITE_OK) {
        database_statement_init(&s, database->connection, list->text);
        database->code = s.code;
    }
    s.shared_code = &database->code;
    database_bind(&s, list + 1);
    return s;
}

int64_t database_query(struct database *database, const struct database_argument *list)
{
    struct database_statement s = database_prepare(database, list);
    int64_t value = 0;

    while (database_statement_row(&s)) {
        value = sqlite3_column_int64(s.statement, 0);
    }
    return database_statement_release(&s) == SQLITE_OK ? value : 0;
}

void database_script(struct database *database, const char *sql)
{
    if (database->code == SQLITE_OK) {
        database->code = database_execute(database, sql);
    }
}

void database_script_text(struct database *database, struct util_text *sql)
{
    database_script(database, util_text_string(sql));
    util_text_release(sql);
}

void database_define_function(struct database *database, const char *name, int n_arguments,
                              void (*function)(sqlite3_context *, int, sqlite3_value **))
{
    if (database->code == SQLITE_OK) {
        database->code = sqlite3_create_function(database->connection, name, n_arguments,
                                                 SQLITE_UTF8, NULL, function, NULL, NULL);
    }
}

void database_check(struct database *database, int code)
{
    if (database->code == SQLITE_OK) {
        database->code = code;
    }
}

bool database_commit(struct database *database)
{
    database_script(database, "COMMIT");
    if (database->code == SQLITE_OK) {
        return true;
    }
    database_fail(database, database->code);
    (void)database_execute(database, "ROLLBACK");
    return false;
}
