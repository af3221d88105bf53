// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queries that take their arguments in the call. The database keeps their first error in `code`,
// and they do nothing until database_fail has reported it. So check that code before you
// use what was read, and end a transaction with database_commit.
#ifndef RECOUP_DATABASE_QUERY_H
#define RECOUP_DATABASE_QUERY_H

#include "database/database.h"
#include "database/statement.h"

// Each macro takes at most 12 values, including the SQL. A value is an integer, a double, a string
// or a struct database_argument. A null pointer to char and NaN become NULL.

// DATABASE_QUERY(database, sql, values...) executes a statement. It returns the first column of the
// last row as an integer, or 0 if there is no row.
#define DATABASE_QUERY(database, ...) database_query(database, DATABASE_ARGUMENTS(__VA_ARGS__))
// DATABASE_PREPARE(database, sql, values...) returns a statement, which the caller releases.
#define DATABASE_PREPARE(database, ...) database_prepare(database, DATABASE_ARGUMENTS(__VA_ARGS__))
// Binds the next parameters of a statement.
#define DATABASE_BIND(statement, ...) database_bind(statement, DATABASE_ARGUMENTS(__VA_ARGS__))
// Binds the remaining parameters, executes the statement and readies it for the next values.
#define DATABASE_EXECUTE(statement, ...)                                                           \
    database_execute_with(statement, DATABASE_ARGUMENTS(__VA_ARGS__))

struct database_argument {
    int type; // such as SQLITE_INTEGER; 0 ends a list
    union {
        int64_t integer;
        double real;
        const char *text;
    };
};

// An integer, or NULL unless it is known.
struct database_argument database_optional(bool is_known, int64_t value);
// Executes any number of statements without parameters.
void database_script(struct database *database, const char *sql);
// The same for a text, which it releases.
void database_script_text(struct database *database, struct util_text *sql);
// Defines a SQL function.
void database_define_function(struct database *database, const char *name, int n_arguments,
                              void (*function)(sqlite3_context *, int, sqlite3_value **));
// Keeps a SQLite code if it is the first error.
void database_check(struct database *database, int code);
// Commits the transaction. After any error, it writes the message, rolls back and returns false.
bool database_commit(struct database *database);

// --- used by the macros --------------------------------------------------------------------------

// Each implements the macro of its name.
int64_t database_query(struct database *database, const struct database_argument *list);
struct database_statement database_prepare(struct database *database,
                                           const struct database_argument *list);
void database_bind(struct database_statement *s, const struct database_argument *list);
void database_execute_with(struct database_statement *s, const struct database_argument *list);

// Each converts a value of one type.
struct database_argument database_argument_i64(int64_t value);
struct database_argument database_argument_u64(uint64_t value); // clamped to INT64_MAX
struct database_argument database_argument_real(double value);
struct database_argument database_argument_text(const char *value);
struct database_argument database_argument_copy(struct database_argument value);

// clang-format off
#define DATABASE_ARGUMENT(value)                             \
    _Generic((value),                                       \
        char *: database_argument_text,                      \
        const char *: database_argument_text,                \
        double: database_argument_real,                      \
        unsigned long: database_argument_u64,                \
        unsigned long long: database_argument_u64,           \
        struct database_argument: database_argument_copy,     \
        default: database_argument_i64)(value)
// clang-format on

#define DATABASE_MAP_1(a) DATABASE_ARGUMENT(a)
#define DATABASE_MAP_2(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_1(__VA_ARGS__)
#define DATABASE_MAP_3(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_2(__VA_ARGS__)
#define DATABASE_MAP_4(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_3(__VA_ARGS__)
#define DATABASE_MAP_5(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_4(__VA_ARGS__)
#define DATABASE_MAP_6(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_5(__VA_ARGS__)
#define DATABASE_MAP_7(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_6(__VA_ARGS__)
#define DATABASE_MAP_8(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_7(__VA_ARGS__)
#define DATABASE_MAP_9(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_8(__VA_ARGS__)
#define DATABASE_MAP_10(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_9(__VA_ARGS__)
#define DATABASE_MAP_11(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_10(__VA_ARGS__)
#define DATABASE_MAP_12(a, ...) DATABASE_ARGUMENT(a), DATABASE_MAP_11(__VA_ARGS__)
#define DATABASE_MAP_SELECT(a, b, c, d, e, f, g, h, i, j, k, l, count, ...) DATABASE_MAP_##count
#define DATABASE_MAP(...)                                                                          \
    DATABASE_MAP_SELECT(__VA_ARGS__, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)(__VA_ARGS__)
#define DATABASE_ARGUMENTS(...) ((const struct database_argument[]){DATABASE_MAP(__VA_ARGS__), {0}})

#endif
