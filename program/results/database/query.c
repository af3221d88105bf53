// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/database/query.h"

#include "results/database/parts.h"
#include "sim/assert.h"

struct results_argument results_optional(bool is_known, int64_t value)
{
    return (struct results_argument){.type = is_known ? SQLITE_INTEGER : SQLITE_NULL,
                                     .integer = value};
}

struct results_argument results_argument_i64(int64_t value)
{
    return results_optional(true, value);
}

struct results_argument results_argument_u64(uint64_t value)
{
    return results_argument_i64(value > INT64_MAX ? INT64_MAX : (int64_t)value);
}

struct results_argument results_argument_real(double value)
{
    return (struct results_argument){.type = SQLITE_FLOAT, .real = value};
}

struct results_argument results_argument_text(const char *value)
{
    return (struct results_argument){.type = SQLITE_TEXT, .text = value};
}

struct results_argument results_argument_copy(struct results_argument value)
{
    return value;
}

void results_bind(struct results_statement *s, const struct results_argument *list)
{
    for (; list->type != 0 && results_statement_is_usable(s); list++) {
        switch (list->type) {
        case SQLITE_INTEGER:
            results_statement_i64(s, list->integer);
            break;
        case SQLITE_FLOAT:
            results_statement_real(s, list->real);
            break;
        case SQLITE_TEXT:
            results_statement_text(s, list->text);
            break;
        default:
            results_statement_null(s);
            break;
        }
    }
}

void results_execute(struct results_statement *s, const struct results_argument *list)
{
    results_bind(s, list);
    results_statement_execute(s);
}

struct results_statement results_prepare(struct results_database *database,
                                         const struct results_argument *list)
{
    struct results_statement s = {.code = database->code};

    SIM_ASSERT(list->type == SQLITE_TEXT);
    if (database->code == SQLITE_OK) {
        results_statement_init(&s, database->connection, list->text);
        database->code = s.code;
    }
    s.shared_code = &database->code;
    results_bind(&s, list + 1);
    return s;
}

int64_t results_query(struct results_database *database, const struct results_argument *list)
{
    struct results_statement s = results_prepare(database, list);
    int64_t value = 0;

    while (results_statement_row(&s)) {
        value = sqlite3_column_int64(s.statement, 0);
    }
    return results_statement_release(&s) == SQLITE_OK ? value : 0;
}

void results_script(struct results_database *database, const char *sql)
{
    if (database->code == SQLITE_OK) {
        database->code = results_database_execute(database, sql);
    }
}

void results_script_text(struct results_database *database, struct results_text *sql)
{
    results_script(database, results_text_string(sql));
    results_text_release(sql);
}

void results_define_function(struct results_database *database, const char *name, int n_arguments,
                             void (*function)(sqlite3_context *, int, sqlite3_value **))
{
    if (database->code == SQLITE_OK) {
        database->code = sqlite3_create_function(database->connection, name, n_arguments,
                                                 SQLITE_UTF8, NULL, function, NULL, NULL);
    }
}

void results_database_check(struct results_database *database, int code)
{
    if (database->code == SQLITE_OK) {
        database->code = code;
    }
}

bool results_database_commit(struct results_database *database)
{
    results_script(database, "COMMIT");
    if (database->code == SQLITE_OK) {
        return true;
    }
    results_database_fail(database, database->code);
    (void)results_database_execute(database, "ROLLBACK");
    return false;
}
