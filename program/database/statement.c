// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/statement.h"

#include <string.h>

#include "loader/metrics.h"
#include "sim/assert.h"
#include "util/text.h"

void database_metric_sql(const struct model_metric *metric, struct util_text *sql)
{
    if (metric->column == NULL) {
        util_text_format(sql,
                         "(SELECT coalesce(sum(ns), 0) FROM lost_work WHERE run_id = run.id"
                         " AND cause = '%s')",
                         strchr(metric->name, '.') + 1);
    } else if (strcmp(metric->name, "delay") == 0) {
        // The released meaning in summaries and stopping rules: a hung run counts up to its limit.
        util_text_add(sql, "iif(job_outcome = 'failed', effective_delay_ns, job_delay_ns)");
    } else {
        util_text_add(sql, metric->column);
    }
}

void database_spared_metric_sql(const struct model_metric *metric, struct util_text *sql)
{
    if (metric->id == MODEL_METRIC_job_delay_ns) {
        util_text_add(sql, "iif(" DATABASE_SPARED_SQL("outcome") " = 'failed', ");
        util_text_add(sql, DATABASE_SPARED_SQL("effective_delay_ns") ", ");
        util_text_add(sql, DATABASE_SPARED_SQL("job_delay_ns") ")");
    } else {
        util_text_format(sql, DATABASE_SPARED_SQL("%s"),
                         metric->column != NULL ? metric->column : metric->name);
    }
}

void database_statement_init(struct database_statement *s, sqlite3 *connection, const char *sql)
{
    *s = (struct database_statement){.next = 1};
    s->code = sqlite3_prepare_v2(connection, sql, -1, &s->statement, NULL);
}

static void keep_error(struct database_statement *s, int code)
{
    if (s->code == SQLITE_OK) {
        s->code = code;
    }
    if (s->shared_code != NULL && *s->shared_code == SQLITE_OK) {
        *s->shared_code = code;
    }
}

bool database_statement_is_usable(const struct database_statement *s)
{
    return s->code == SQLITE_OK && (s->shared_code == NULL || *s->shared_code == SQLITE_OK);
}

static void statement_bound(struct database_statement *s, int code)
{
    s->next++;
    keep_error(s, code);
}

void database_statement_i64(struct database_statement *s, int64_t value)
{
    statement_bound(s, sqlite3_bind_int64(s->statement, s->next, value));
}

void database_statement_real(struct database_statement *s, double value)
{
    statement_bound(s, sqlite3_bind_double(s->statement, s->next, value));
}

void database_statement_text(struct database_statement *s, const char *value)
{
    statement_bound(s, sqlite3_bind_text(s->statement, s->next, value, -1, SQLITE_TRANSIENT));
}

void database_statement_hex(struct database_statement *s, const uint8_t *bytes, uint32_t size)
{
    static const char digits[] = "0123456789abcdef";
    char text[65];

    SIM_ASSERT(size <= 32);
    for (uint32_t i = 0; i < size; i++) {
        text[2 * i] = digits[bytes[i] >> 4];
        text[2 * i + 1] = digits[bytes[i] & 15];
    }
    text[2 * size] = '\0';
    database_statement_text(s, text);
}

void database_statement_null(struct database_statement *s)
{
    statement_bound(s, sqlite3_bind_null(s->statement, s->next));
}

bool database_statement_row(struct database_statement *s)
{
    int code = database_statement_is_usable(s) ? sqlite3_step(s->statement) : s->code;

    if (code != SQLITE_ROW && code != SQLITE_DONE) {
        keep_error(s, code);
    }
    return code == SQLITE_ROW;
}

const char *database_column_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);

    return text != NULL ? text : "";
}

void database_statement_execute(struct database_statement *s)
{
    // A statement that yields rows here would be a mistake of ours.
    bool row = database_statement_row(s);

    SIM_ASSERT(!row);
    database_statement_again(s);
}

void database_statement_again(struct database_statement *s)
{
    if (s->statement != NULL) {
        keep_error(s, sqlite3_reset(s->statement));
    }
    s->next = 1;
}

int database_statement_release(struct database_statement *s)
{
    keep_error(s, sqlite3_finalize(s->statement));
    s->statement = NULL;
    return s->code == SQLITE_OK && s->shared_code != NULL ? *s->shared_code : s->code;
}
