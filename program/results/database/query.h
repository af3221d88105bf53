// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queries that take their arguments in the call. The database keeps their first error in `code`,
// and they do nothing until results_database_fail has reported it. So check that code before you
// use what was read, and end a transaction with results_database_commit.
#ifndef RECOUP_RESULTS_DATABASE_QUERY_H
#define RECOUP_RESULTS_DATABASE_QUERY_H

#include "results/database/database.h"
#include "results/database/statement.h"

// Each macro takes at most 12 values, including the SQL. A value is an integer, a double, a string
// or a struct results_argument. A null pointer to char and NaN become NULL.

// RESULTS_QUERY(database, sql, values...) executes a statement. It returns the first column of the
// last row as an integer, or 0 if there is no row.
#define RESULTS_QUERY(database, ...) results_query(database, RESULTS_ARGUMENTS(__VA_ARGS__))
// RESULTS_PREPARE(database, sql, values...) returns a statement, which the caller releases.
#define RESULTS_PREPARE(database, ...) results_prepare(database, RESULTS_ARGUMENTS(__VA_ARGS__))
// Binds the next parameters of a statement.
#define RESULTS_BIND(statement, ...) results_bind(statement, RESULTS_ARGUMENTS(__VA_ARGS__))
// Binds the remaining parameters, executes the statement and readies it for the next values.
#define RESULTS_EXECUTE(statement, ...) results_execute(statement, RESULTS_ARGUMENTS(__VA_ARGS__))

struct results_argument {
    int type; // such as SQLITE_INTEGER; 0 ends a list
    union {
        int64_t integer;
        double real;
        const char *text;
    };
};

// An integer, or NULL unless it is known.
struct results_argument results_optional(bool is_known, int64_t value);
// Executes any number of statements without parameters.
void results_script(struct results_database *database, const char *sql);
// The same for a text, which it releases.
void results_script_text(struct results_database *database, struct results_text *sql);
// Defines a SQL function.
void results_define_function(struct results_database *database, const char *name, int n_arguments,
                             void (*function)(sqlite3_context *, int, sqlite3_value **));
// Keeps a SQLite code if it is the first error.
void results_database_check(struct results_database *database, int code);
// Commits the transaction. After any error, it writes the message, rolls back and returns false.
bool results_database_commit(struct results_database *database);

// --- used by the macros --------------------------------------------------------------------------

// Each implements the macro of its name.
int64_t results_query(struct results_database *database, const struct results_argument *list);
struct results_statement results_prepare(struct results_database *database,
                                         const struct results_argument *list);
void results_bind(struct results_statement *s, const struct results_argument *list);
void results_execute(struct results_statement *s, const struct results_argument *list);

// Each converts a value of one type.
struct results_argument results_argument_i64(int64_t value);
struct results_argument results_argument_u64(uint64_t value); // clamped to INT64_MAX
struct results_argument results_argument_real(double value);
struct results_argument results_argument_text(const char *value);
struct results_argument results_argument_copy(struct results_argument value);

// clang-format off
#define RESULTS_ARGUMENT(value)                             \
    _Generic((value),                                       \
        char *: results_argument_text,                      \
        const char *: results_argument_text,                \
        double: results_argument_real,                      \
        unsigned long: results_argument_u64,                \
        unsigned long long: results_argument_u64,           \
        struct results_argument: results_argument_copy,     \
        default: results_argument_i64)(value)
// clang-format on

#define RESULTS_MAP_1(a) RESULTS_ARGUMENT(a)
#define RESULTS_MAP_2(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_1(__VA_ARGS__)
#define RESULTS_MAP_3(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_2(__VA_ARGS__)
#define RESULTS_MAP_4(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_3(__VA_ARGS__)
#define RESULTS_MAP_5(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_4(__VA_ARGS__)
#define RESULTS_MAP_6(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_5(__VA_ARGS__)
#define RESULTS_MAP_7(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_6(__VA_ARGS__)
#define RESULTS_MAP_8(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_7(__VA_ARGS__)
#define RESULTS_MAP_9(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_8(__VA_ARGS__)
#define RESULTS_MAP_10(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_9(__VA_ARGS__)
#define RESULTS_MAP_11(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_10(__VA_ARGS__)
#define RESULTS_MAP_12(a, ...) RESULTS_ARGUMENT(a), RESULTS_MAP_11(__VA_ARGS__)
#define RESULTS_MAP_SELECT(a, b, c, d, e, f, g, h, i, j, k, l, count, ...) RESULTS_MAP_##count
#define RESULTS_MAP(...)                                                                           \
    RESULTS_MAP_SELECT(__VA_ARGS__, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)(__VA_ARGS__)
#define RESULTS_ARGUMENTS(...) ((const struct results_argument[]){RESULTS_MAP(__VA_ARGS__), {0}})

#endif
