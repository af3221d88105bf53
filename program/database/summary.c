// SPDX-License-Identifier: GPL-3.0-or-later
//
// Statistics of the runs of a point, per metric (table `summary`), by GSL: over all runs, and over
// those alone that a failure of a master hit. They are derived from the integers of tables `run`
// and `lost_work` and are no part of any content hash. The runs are read once, into a matrix.

#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "experiment/statistics/compare.h"
#include "experiment/statistics/warnings.h"
#include "loader/metrics.h"
#include "models/strata.h"
#include "util/allocate.h"

// The columns of runs_query. Those of the metrics follow, and then those of the spared run.
enum column {
    ID,
    HAS_FAILOVER,
    IS_CENSORED,
    STRATIFIED_SEED,
    WEIGHT,
    SPARED_FAILOVER,
    SPARED_ENDS,
    METRICS
};

struct matrix {
    size_t n_runs, n_columns;
    bool has_weights;            // otherwise it lacks the metrics of the spared runs
    struct run_value *cells;     // [run * n_columns + column]
    struct run_weighted *picked; // one metric
    uint32_t *positions;         // of those runs
};

// A failed job seems short, and the outage of a hung one lasts until the time limit.
static bool needs_end(const struct model_metric *metric)
{
    return metric->id == MODEL_METRIC_job_makespan_ns || metric->id == MODEL_METRIC_job_outage_ns;
}

static void runs_query(bool has_weights, struct util_text *sql)
{
    util_text_add(sql, "SELECT id, job_failovers > 0, state = 'TIMEOUT',"
                       " (SELECT run.seed FROM sweep"
                       " WHERE id = (SELECT sweep_id FROM point WHERE id = ?1)"
                       " AND (history_failures IS NULL OR spared IS NOT NULL)"
                       " AND " DATABASE_SWEEP_IS_STRATIFIED_SQL "), history_weight_nano");
    util_text_add(sql, ", " DATABASE_SPARED_SQL("job_failovers"));
    util_text_add(sql, ", " DATABASE_SPARED_SQL("outcome") " NOT IN ('failed', 'hung')");
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        const struct model_metric *metric = scenario_metric_at(i);

        util_text_add(sql, ", ");
        if (needs_end(metric)) {
            util_text_format(sql, "iif(state = 'FINISHED', %s, NULL)", metric->column);
        } else if (metric->column != NULL) {
            database_metric_sql(metric, sql);
        } else {
            util_text_add(sql, "0"); // until read_causes adds to it
        }
    }
    for (uint32_t i = 0; has_weights && i < scenario_metric_count(); i++) {
        util_text_add(sql, ", ");
        database_spared_metric_sql(scenario_metric_at(i), sql);
    }
    util_text_add(sql, " FROM run WHERE point_id = ?1 ORDER BY id");
}

static void read_runs(struct database *database, int64_t point, struct matrix *m)
{
    struct util_text sql = {0};

    runs_query(m->has_weights, &sql);
    struct database_statement s = DATABASE_PREPARE(database, util_text_string(&sql), point);
    util_text_release(&sql);
    for (size_t run = 0; run < m->n_runs && database_statement_row(&s); run++) {
        for (size_t i = 0; i < m->n_columns; i++) {
            m->cells[run * m->n_columns + i] =
                (struct run_value){sqlite3_column_type(s.statement, (int)i) == SQLITE_NULL,
                                   sqlite3_column_int64(s.statement, (int)i)};
        }
    }
    database_statement_release(&s);
}

// A subquery for each cause would slow a merge down. Both queries are in the order of the runs'
// ids, so one walk over both finds each run.
static void read_causes(struct database *database, int64_t point, struct matrix *m)
{
    struct database_statement s =
        DATABASE_PREPARE(database,
                         "SELECT run_id, 'lost-work.' || cause, ns FROM lost_work WHERE run_id IN"
                         " (SELECT id FROM run WHERE point_id = ?1) ORDER BY run_id",
                         point);
    struct run_value *row = m->cells;
    const struct run_value *end = m->cells + m->n_runs * m->n_columns;

    while (database_statement_row(&s)) {
        while (row < end && row[ID].value < sqlite3_column_int64(s.statement, 0)) {
            row += m->n_columns;
        }
        for (uint32_t i = 0; row < end && i < scenario_metric_count(); i++) {
            const struct model_metric *metric = scenario_metric_at(i);

            if (metric->column == NULL &&
                strcmp(metric->name, database_column_text(s.statement, 1)) == 0) {
                row[METRICS + i].value += sqlite3_column_int64(s.statement, 2);
            }
        }
    }
    database_statement_release(&s);
}

static struct run_weighted pick(const struct run_value *row, uint32_t metric, bool failover)
{
    struct run_weighted figure = {.own = row[METRICS + metric]};

    if (!row[WEIGHT].null) {
        figure.spared_share = 1 - (double)row[WEIGHT].value / 1e9;
        figure.spared = row[METRICS + scenario_metric_count() + metric];
        figure.spared.null = (needs_end(scenario_metric_at(metric)) ? row[SPARED_ENDS].value == 0
                                                                    : figure.own.null) ||
                             (failover && row[SPARED_FAILOVER].value == 0);
    }
    figure.own.null |= failover && row[HAS_FAILOVER].value == 0;
    return figure;
}

// One row: a metric over all runs, or over those alone that had a failover.
static void insert_row(struct database_statement *s, struct matrix *m, int64_t point,
                       uint32_t metric, bool failover)
{
    struct stats_sample sample;
    struct run_spread spread;
    struct util_text names = {0};
    unsigned warnings = STATS_WARNING_NO_FAILURE; // until one is seen
    bool censored = false;

    for (size_t run = 0; run < m->n_runs; run++) {
        const struct run_value *row = &m->cells[run * m->n_columns];
        const struct run_value seed = row[STRATIFIED_SEED];

        m->positions[run] = seed.null ? 0 : model_crash_position((uint64_t)seed.value);
        m->picked[run] = pick(row, metric, failover);
        if (!m->picked[run].own.null) {
            censored = censored || row[IS_CENSORED].value != 0;
            warnings &= row[HAS_FAILOVER].value != 0 ? 0 : STATS_WARNING_NO_FAILURE;
        }
    }
    stats_sample_init_weighted(&sample, m->picked, m->positions, m->n_runs);
    if (sample.n == 0) {
        stats_sample_release(&sample);
        return;
    }
    stats_sample_spread(&sample, &spread);
    warnings |= stats_sample_warnings(&sample) | (censored ? STATS_WARNING_CENSORED : 0);
    stats_warnings_add(&names, warnings);
    DATABASE_BIND(s, point, scenario_metric_at(metric)->name, failover ? "failover" : "all",
                  sample.n, censored ? "censored" : "finite");
    DATABASE_EXECUTE(s, spread.mean, spread.sd, spread.low_95, spread.high_95, spread.p50,
                     spread.p95, spread.p99, spread.min, spread.max, util_text_string(&names));
    util_text_release(&names);
    stats_sample_release(&sample);
}

int database_summarize(struct database *database, int64_t point)
{
    const size_t n =
        (size_t)DATABASE_QUERY(database, "SELECT count(*) FROM run WHERE point_id = ?", point);
    const bool has_weights =
        DATABASE_QUERY(database, "SELECT count(history_weight_nano) FROM run WHERE point_id = ?",
                       point) > 0;
    const size_t n_columns = METRICS + (size_t)scenario_metric_count() * (has_weights ? 2 : 1);
    struct matrix m = {.n_runs = n,
                       .n_columns = n_columns,
                       .has_weights = has_weights,
                       .cells = util_calloc(n * n_columns + 1, sizeof(*m.cells)),
                       .picked = util_calloc(n + 1, sizeof(*m.picked)),
                       .positions = util_calloc(n + 1, sizeof(*m.positions))};

    DATABASE_QUERY(database, "DELETE FROM summary WHERE point_id = ?", point);
    read_runs(database, point, &m);
    read_causes(database, point, &m);
    struct database_statement s = DATABASE_PREPARE(
        database, "INSERT INTO summary VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        insert_row(&s, &m, point, i, false);
        insert_row(&s, &m, point, i, true);
    }
    database_statement_release(&s);
    free(m.cells);
    free(m.picked);
    free(m.positions);
    return database->code;
}
