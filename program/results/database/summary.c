// SPDX-License-Identifier: GPL-3.0-or-later
//
// Statistics of the runs of a point, per metric (table `summary`), by GSL: over all runs, and over
// those alone that a failure of a master hit. They are derived from the integers of tables `run`
// and `lost_work` and are no part of any content hash. The runs are read once, into a matrix.

#include <stdlib.h>
#include <string.h>

#include "models/strata.h"
#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/statistics/compare.h"
#include "results/statistics/warnings.h"
#include "scenarios/loader/metrics.h"
#include "util/array.h"

struct matrix_run {
    int64_t id;
    uint32_t position; // 0 unless the sweep is stratified
    bool failed_over;
    bool censored;
};

struct matrix {
    uint32_t n_metrics;
    size_t n_runs;
    struct matrix_run *runs;     // ascending by id
    struct results_value *cells; // [run * n_metrics + metric]
    int64_t *picked;             // one metric of some runs
    uint32_t *positions;         // of those runs
    size_t runs_capacity, cells_capacity, picked_capacity, positions_capacity;
};

static void matrix_grow(struct matrix *m)
{
    uint64_t n = (uint64_t)m->n_runs + 1;

    UTIL_ARRAY_RESERVE(m->runs, m->runs_capacity, n);
    UTIL_ARRAY_RESERVE(m->cells, m->cells_capacity, n * m->n_metrics);
    UTIL_ARRAY_RESERVE(m->picked, m->picked_capacity, n);
    UTIL_ARRAY_RESERVE(m->positions, m->positions_capacity, n);
}

static void matrix_release(struct matrix *m)
{
    free(m->runs);
    free(m->cells);
    free(m->picked);
    free(m->positions);
}

// Columns come from table `run`; a metric that is none stands there as NULL.
static void runs_query(struct results_text *sql)
{
    results_text_add(sql, "SELECT id, job_failovers > 0, state = 'TIMEOUT', (SELECT seed FROM sweep"
                          " WHERE id = (SELECT sweep_id FROM point WHERE id = ?1)"
                          " AND history_failures IS NULL AND " RESULTS_SWEEP_IS_STRATIFIED_SQL ")");
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        const struct model_metric *metric = scenario_metric_at(i);

        results_text_add(sql, ", ");
        if (strcmp(metric->name, "makespan") == 0 || strcmp(metric->name, "outage") == 0) {
            // A failed job seems short, and the outage of a hung one lasts until the time limit.
            results_text_format(sql, "iif(state = 'FINISHED', %s, NULL)", metric->column);
        } else if (metric->column != NULL) {
            results_metric_sql(metric, sql);
        } else {
            results_text_add(sql, "NULL");
        }
    }
    results_text_add(sql, " FROM run WHERE point_id = ?1 ORDER BY id");
}

static void add_run(struct matrix *m, sqlite3_stmt *row)
{
    struct results_value *cells;

    matrix_grow(m);
    cells = &m->cells[m->n_runs * m->n_metrics];
    m->runs[m->n_runs].id = sqlite3_column_int64(row, 0);
    m->runs[m->n_runs].position = sqlite3_column_type(row, 3) != SQLITE_NULL
                                      ? model_crash_position((uint64_t)sqlite3_column_int64(row, 3))
                                      : 0;
    m->runs[m->n_runs].failed_over = sqlite3_column_int(row, 1) != 0;
    m->runs[m->n_runs].censored = sqlite3_column_int(row, 2) != 0;
    for (uint32_t i = 0; i < m->n_metrics; i++) {
        const struct model_metric *metric = scenario_metric_at(i);
        int column = 4 + (int)i;

        // A cause that did not occur has no row: its lost work is 0.
        cells[i].null = sqlite3_column_type(row, column) == SQLITE_NULL && metric->column != NULL;
        cells[i].value = sqlite3_column_int64(row, column);
    }
    m->n_runs++;
}

static void read_runs(struct results_database *database, int64_t point, struct matrix *m)
{
    struct results_text sql;

    results_text_init(&sql);
    runs_query(&sql);
    struct results_statement s = RESULTS_PREPARE(database, results_text_string(&sql), point);
    results_text_release(&sql);
    while (results_statement_row(&s)) {
        add_run(m, s.statement);
    }
    results_statement_release(&s);
}

static void add_cause(struct matrix *m, size_t run, const char *cause, int64_t ns)
{
    for (uint32_t i = 0; cause != NULL && i < m->n_metrics; i++) {
        const char *name = strchr(scenario_metric_at(i)->name, '.');

        if (name != NULL && strcmp(name + 1, cause) == 0) {
            m->cells[run * m->n_metrics + i].value += ns;
            return;
        }
    }
}

// Both queries are in the order of the runs' ids, so one walk over both finds each run.
static void read_causes(struct results_database *database, int64_t point, struct matrix *m)
{
    size_t run = 0;

    struct results_statement s =
        RESULTS_PREPARE(database,
                        "SELECT run_id, cause, ns FROM lost_work WHERE run_id IN"
                        " (SELECT id FROM run WHERE point_id = ?1) ORDER BY run_id",
                        point);
    while (results_statement_row(&s)) {
        int64_t id = sqlite3_column_int64(s.statement, 0);

        while (run < m->n_runs && m->runs[run].id < id) {
            run++;
        }
        if (run < m->n_runs && m->runs[run].id == id) {
            add_cause(m, run, results_column_text(s.statement, 1),
                      sqlite3_column_int64(s.statement, 2));
        }
    }
    results_statement_release(&s);
}

static void bind_statistics(struct results_statement *s, const struct results_sample *sample)
{
    struct results_spread spread;

    results_sample_spread(sample, &spread);
    RESULTS_BIND(s, spread.mean, spread.sd, spread.low_95, spread.high_95, spread.p50, spread.p95,
                 spread.p99, spread.min, spread.max);
}

static void bind_warnings(struct results_statement *s, unsigned warnings)
{
    struct results_text text;

    results_text_init(&text);
    results_warnings_add(&text, warnings);
    RESULTS_BIND(s, results_text_string(&text));
    results_text_release(&text);
}

// One row: a metric over all runs, or over those alone that had a failover.
static void insert_row(struct results_statement *s, struct matrix *m, int64_t point,
                       uint32_t metric, bool failover)
{
    struct results_sample sample;
    size_t n = 0;
    unsigned warnings = RESULTS_WARNING_NO_FAILURE; // until one is seen
    bool censored = false;

    for (size_t run = 0; run < m->n_runs; run++) {
        size_t cell = run * m->n_metrics + metric;

        if (m->cells[cell].null || (failover && !m->runs[run].failed_over)) {
            continue;
        }
        m->positions[n] = m->runs[run].position;
        m->picked[n++] = m->cells[cell].value;
        censored = censored || m->runs[run].censored;
        warnings &= m->runs[run].failed_over ? 0 : RESULTS_WARNING_NO_FAILURE;
    }
    if (n == 0) {
        return;
    }
    results_sample_init(&sample, m->picked, n);
    sample.positions = m->positions[0] != 0 ? m->positions : NULL;
    warnings |= results_sample_warnings(&sample) | (censored ? RESULTS_WARNING_CENSORED : 0);
    RESULTS_BIND(s, point, scenario_metric_at(metric)->name, failover ? "failover" : "all", n,
                 censored ? "censored" : "finite");
    bind_statistics(s, &sample);
    bind_warnings(s, warnings);
    results_statement_execute(s);
    results_sample_release(&sample);
}

static void insert_rows(struct results_database *database, int64_t point, struct matrix *m)
{
    struct results_statement s = RESULTS_PREPARE(
        database, "INSERT INTO summary VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
                  " ?)");
    for (uint32_t i = 0; i < m->n_metrics; i++) {
        insert_row(&s, m, point, i, false);
        insert_row(&s, m, point, i, true);
    }
    results_statement_release(&s);
}

int results_database_summarize(struct results_database *database, int64_t point)
{
    struct matrix m;

    memset(&m, 0, sizeof(m));
    m.n_metrics = scenario_metric_count();
    RESULTS_QUERY(database, "DELETE FROM summary WHERE point_id = ?", point);
    read_runs(database, point, &m);
    read_causes(database, point, &m);
    insert_rows(database, point, &m);
    matrix_release(&m);
    return database->code;
}
