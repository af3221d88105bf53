// SPDX-License-Identifier: GPL-3.0-or-later
//
// A prepared SQLite statement that is bound from left to right. The first error sticks: later calls
// do nothing, and the end reports it. Internal to results/ and experiment/.
#ifndef RECOUP_DATABASE_STATEMENT_H
#define RECOUP_DATABASE_STATEMENT_H

#include <stdbool.h>
#include <stdint.h>

#include <sqlite3.h>

struct util_text;
struct model_metric;

// The value of a metric in a query over table `run`.
void database_metric_sql(const struct model_metric *metric, struct util_text *sql);
// The same for the run's spared run. It is 0 without one.
void database_spared_metric_sql(const struct model_metric *metric, struct util_text *sql);

// A figure of the spared run of a row of `run` or `cell_run`, and the mean per start of a column.
#define DATABASE_SPARED_SQL(name) "coalesce(json_extract(spared, '$.\"" name "\"'), 0)"
#define DATABASE_MEAN_SQL(name) "(weight * " name " + (1 - weight) * " DATABASE_SPARED_SQL(name) ")"

struct database_statement {
    sqlite3_stmt *statement;
    int next;         // parameter to be bound
    int code;         // SQLITE_OK, or the first error
    int *shared_code; // the first error of its database (query.h), or NULL
};

void database_statement_init(struct database_statement *s, sqlite3 *connection, const char *sql);
void database_statement_i64(struct database_statement *s, int64_t value);
void database_statement_real(struct database_statement *s, double value);
void database_statement_text(struct database_statement *s, const char *value); // NULL: null
void database_statement_hex(struct database_statement *s, const uint8_t *bytes, uint32_t size);
void database_statement_null(struct database_statement *s);

// Whether neither the statement nor its database has an error.
bool database_statement_is_usable(const struct database_statement *s);
// True while there is a row to be read.
bool database_statement_row(struct database_statement *s);
// A text of the row; "" where it is null, as it may be in a file that another program wrote. Valid
// as long as the row.
const char *database_column_text(sqlite3_stmt *row, int column);
// Executes a statement without rows and readies it for the next set of values.
void database_statement_execute(struct database_statement *s);
// Readies it for the next set of values after rows have been read.
void database_statement_again(struct database_statement *s);
// Gives it up. Returns SQLITE_OK or the first error.
int database_statement_release(struct database_statement *s);

#endif
