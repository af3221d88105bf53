// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reading a grid from the database: aggregates by SQL, and of each run the few columns that
// paired differences need.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/grid/parts.h"
#include "database/grid/review.h"
#include "experiment/run/cut_off.h"
#include "models/heap.h"
#include "models/strata.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/label.h"

#define FACT(cost, id, usual, title, axis)                                                         \
    {                                                                                              \
        RUN_COST_##cost, MODEL_METRIC_##id, MODEL_METRIC_##usual, title, axis,                     \
            (enum model_quantity)MODEL_QUANTITY_OF_##id                                            \
    }

const struct grid_metric_fact *grid_metric_fact(enum grid_metric metric)
{
    static const struct grid_metric_fact facts[GRID_METRICS] = {
        FACT(LOST_WORK, job_lost_work_ns, job_lost_work_ns, "lost work",
             "lost work per run (slot time)"),
        FACT(EFFECTIVE_DELAY, effective_delay_ns, effective_delay_ns, "effective delay",
             "effective delay"),
        FACT(MAKESPAN, job_makespan_ns, job_makespan_ns, "makespan", "job duration"),
        FACT(OUTAGE, job_outage_ns, job_outage_ns, "outage", "outage per run"),
        FACT(LOG_LAG, io_event_store_lag_ns, io_event_store_lag_ns, "log lag", "log lag per run"),
        FACT(BYTES, io_event_store_bytes, io_faultless_event_store_bytes, "bytes",
             "event log bytes written per run"),
        FACT(REQUESTS, io_server_requests, io_faultless_server_requests, "requests",
             "storage requests per run"),
        FACT(PRICE, io_cost_nanousd, io_faultless_cost_nanousd, "price",
             "price of the requests per run"),
    };

    SIM_ASSERT(metric < GRID_METRICS);
    return &facts[metric];
}

const char *grid_broken_name(enum grid_broken broken)
{
    static const char *const names[GRID_BROKEN] = {
        "not run yet", "crashed", "stopped at the wall-clock time limit", "skipped",
        "gave a different result when repeated"};

    SIM_ASSERT(broken < GRID_BROKEN);
    return names[broken];
}

static void load_points(struct grid *grid)
{
    const uint64_t n = grid_count(grid, "SELECT count(*) FROM point WHERE %s");

    if (n > GRID_POINTS_MAX) {
        database_check(grid->queries, SQLITE_TOOBIG);
        return;
    }
    struct database_statement s = grid_statement(
        grid, "SELECT point.id, point.label, sweep.name, point.command FROM point"
              " JOIN sweep ON sweep.id = point.sweep_id WHERE %s ORDER BY " GRID_POINT_ORDER);

    grid->points = GRID_NEW(grid, struct grid_point, n + 1);
    while (grid->n_points < n && database_statement_row(&s)) {
        struct grid_point *point = &grid->points[grid->n_points++];
        char number[16];

        (void)snprintf(number, sizeof(number), "#%u", grid->n_points);
        point->id = sqlite3_column_int64(s.statement, 0);
        point->label = point->stored_label = grid_column(grid, &s, 1);
        point->scenario = grid_column(grid, &s, 2);
        point->command = grid_column(grid, &s, 3);
        point->short_name = grid_copy(grid, number);
    }
    database_statement_release(&s);
    grid_index_points(grid, grid);
}

// `shared`: other files go by this scenario's name, so that only the file tells them apart.
static void name_point(struct grid *grid, struct grid_point *point, bool shared)
{
    const char *more = point->label;

    if (grid->is_sweep && more[0] != '\0') {
        return;
    }
    if (more[0] == '\0' && shared) {
        more = util_label_of_command(point->command);
    }
    char *label = util_format("%s%s%s", point->scenario, more[0] != '\0' ? ": " : "", more);

    point->label = grid_copy(grid, label);
    free(label);
}

// A point of single runs is known by its scenario, too; that of a sweep by its axes alone. Those of
// one scenario stand side by side.
static void name_points(struct grid *grid)
{
    for (uint32_t from = 0, to = 0; from < grid->n_points; from = to) {
        uint32_t n_bare = 0;

        while (to < grid->n_points &&
               strcmp(grid->points[to].scenario, grid->points[from].scenario) == 0) {
            n_bare += grid->points[to++].label[0] == '\0' ? 1 : 0;
        }
        for (uint32_t i = from; i < to; i++) {
            name_point(grid, &grid->points[i], n_bare > 1);
        }
    }
}

static enum model_outcome outcome_named(const char *name)
{
    const enum model_outcome outcome = model_outcome_named(name);

    // A damaged row must not count as a success.
    return outcome < MODEL_OUTCOME_COUNT ? outcome : MODEL_OUTCOME_FAILED;
}

// The columns of runs_query.
enum read_column {
    RUN_POINT,
    RUN_ID,
    RUN_SEED,
    RUN_REPLICATION,
    RUN_OUTCOME,
    RUN_CAUSE,
    RUN_FAILOVERS,
    RUN_HISTORY_FAILURES,
    RUN_WRONG_OUTPUT,
    RUN_SPLITS_MISSING,
    RUN_MEETS_EXPECT,
    RUN_FAULTLESS,
    RUN_FINDINGS,
    RUN_LACKS_HEAP_MODEL,
    RUN_METRICS,
    RUN_WEIGHT = RUN_METRICS + GRID_METRICS,
    RUN_SPARED_OUTCOME,
    RUN_SPARED_FAILOVERS,
    RUN_SPARED_CAUSE,
    RUN_SPARED_WRONG_OUTPUT,
    RUN_SPARED_SPLITS_MISSING,
    RUN_SPARED_METRICS
};

static double real_or_unknown(sqlite3_stmt *row, int column)
{
    return sqlite3_column_type(row, column) != SQLITE_NULL ? sqlite3_column_double(row, column)
                                                           : STATS_UNKNOWN;
}

static void read_cost(struct run_observation *run, enum run_cost cost, sqlite3_stmt *row,
                      int column)
{
    run->has_cost[cost] = sqlite3_column_type(row, column) != SQLITE_NULL;
    run->costs[cost] = sqlite3_column_int64(row, column);
}

static void read_spared(sqlite3_stmt *row, struct run_observation *run)
{
    run->is_weighted = true;
    run->spared.share = 1 - fmax(0, fmin(1, sqlite3_column_double(row, RUN_WEIGHT) / 1e9));
    run->spared.outcome = outcome_named(database_column_text(row, RUN_SPARED_OUTCOME));
    run->spared.has_failover = sqlite3_column_int64(row, RUN_SPARED_FAILOVERS) > 0;
    run->spared.cause = model_root_cause_named(database_column_text(row, RUN_SPARED_CAUSE));
    run->spared.has_wrong_output = sqlite3_column_int64(row, RUN_SPARED_WRONG_OUTPUT) > 0;
    run->spared.lacks_rows = sqlite3_column_int64(row, RUN_SPARED_SPLITS_MISSING) > 0;
    run->spared.costs[RUN_COST_FAULTLESS] = sqlite3_column_int64(row, RUN_FAULTLESS);
    for (enum grid_metric m = 0; m < GRID_METRICS; m++) {
        run->spared.costs[grid_metric_fact(m)->cost] =
            sqlite3_column_int64(row, RUN_SPARED_METRICS + (int)m);
    }
}

static struct run_observation read_run(const struct grid *grid, sqlite3_stmt *row)
{
    struct run_observation run = {
        .id = sqlite3_column_int64(row, RUN_ID),
        .seed = (uint64_t)sqlite3_column_int64(row, RUN_SEED),
        .replication = (uint32_t)sqlite3_column_int64(row, RUN_REPLICATION),
        .outcome = outcome_named(database_column_text(row, RUN_OUTCOME)),
        .cause = model_root_cause_named(database_column_text(row, RUN_CAUSE)),
        .has_wrong_output = sqlite3_column_int64(row, RUN_WRONG_OUTPUT) != 0,
        .lacks_rows = sqlite3_column_int64(row, RUN_SPLITS_MISSING) > 0,
        .has_failover = sqlite3_column_int64(row, RUN_FAILOVERS) > 0,
        .misses_expect = sqlite3_column_int64(row, RUN_MEETS_EXPECT) == 0};

    run.is_hit = sqlite3_column_int64(row, RUN_HISTORY_FAILURES) > 0;
    if (sqlite3_column_type(row, RUN_WEIGHT) != SQLITE_NULL) {
        read_spared(row, &run);
    }
    if (grid->is_stratified &&
        (run.is_weighted || sqlite3_column_type(row, RUN_HISTORY_FAILURES) == SQLITE_NULL)) {
        run.position = model_crash_position(run.seed);
    }
    for (enum grid_metric m = 0; m < GRID_METRICS; m++) {
        read_cost(&run, grid_metric_fact(m)->cost, row, RUN_METRICS + (int)m);
    }
    read_cost(&run, RUN_COST_FAULTLESS, row, RUN_FAULTLESS);
    run.is_cut_early =
        run_is_cut_early(run.cause, run.costs[RUN_COST_MAKESPAN], run.costs[RUN_COST_FAULTLESS]);
    // A sweep measures the slowdown of a job only in the runs that finish.
    run.has_cost[RUN_COST_FAULTLESS] &= run_has_finished(&run);
    run_censor(&run);
    return run;
}

// The metric of the table `run` from which a metric of this grid is read.
static const struct model_metric *stored_metric(const struct grid *grid, enum grid_metric metric)
{
    const struct grid_metric_fact *fact = grid_metric_fact(metric);

    return model_metric(grid->has_usual_io ? fact->usual : fact->id);
}

static const char *metric_expression(const struct grid *grid, enum grid_metric metric)
{
    const struct model_metric *stored = stored_metric(grid, metric);

    return stored->id == MODEL_METRIC_io_server_requests ? DATABASE_REQUESTS_SQL : stored->column;
}

static void runs_query(const struct grid *grid, struct util_text *sql)
{
    util_text_add(sql, "SELECT run.point_id, run.id, run.seed, replication, job_outcome,"
                       " job_cause_name, job_failovers, history_failures,"
                       " " DATABASE_WRONG_OUTPUT_SQL ", job_splits_missing, expectations_met,"
                       " job_faultless_makespan_ns, findings_total,"
                       " jobmanager_heap_peak_bytes IS NULL");
    for (uint32_t m = 0; m < GRID_METRICS; m++) {
        util_text_format(sql, ", %s", metric_expression(grid, (enum grid_metric)m));
    }
    util_text_add(sql, ", history_weight_nano, " DATABASE_SPARED_SQL("outcome"));
    util_text_add(sql, ", " DATABASE_SPARED_SQL("job_failovers"));
    util_text_add(sql, ", " DATABASE_SPARED_SQL("cause"));
    util_text_add(sql, ", " DATABASE_SPARED_SQL("job_wrong_output"));
    util_text_add(sql, ", " DATABASE_SPARED_SQL("job_splits_missing"));
    for (enum grid_metric m = 0; m < GRID_METRICS; m++) {
        util_text_add(sql, ", ");
        database_spared_metric_sql(stored_metric(grid, m), sql);
    }
    util_text_add(sql, " FROM" GRID_RUNS_SQL " ORDER BY run.point_id, run.seed, run.id");
}

static void load_runs(struct grid *grid)
{
    const uint64_t n = grid_count(grid, "SELECT count(*) FROM" GRID_RUNS_SQL);
    struct run_observation *run = GRID_NEW(grid, struct run_observation, n + 1);
    const struct run_observation *end = run + n;
    struct util_text sql = {0};
    struct grid_point *point;

    grid->has_usual_io = grid_count(grid, "SELECT count(*) FROM" GRID_RUNS_SQL
                                          " AND io_faultless_event_store_bytes IS NULL") == 0;
    runs_query(grid, &sql);
    struct database_statement s = grid_statement(grid, util_text_string(&sql));

    for (; run < end && (point = grid_next_point(grid, &s)) != NULL; run++) {
        *run = read_run(grid, s.statement);
        point->runs = point->n_runs++ == 0 ? run : point->runs;
        point->n_failover += run->has_failover;
        point->n_findings += sqlite3_column_int64(s.statement, RUN_FINDINGS) > 0;
        point->lacks_heap_model |= sqlite3_column_int64(s.statement, RUN_LACKS_HEAP_MODEL) != 0;
    }
    database_statement_release(&s);
    util_text_release(&sql);
}

bool grid_measures(const struct grid_point *point, const struct model_metric *metric)
{
    bool lacks_heap_model = point->lacks_heap_model;

    for (uint32_t m = 0; m < point->n_members; m++) {
        lacks_heap_model |= point->members[m]->lacks_heap_model;
    }
    return metric->known != MODEL_KNOWN_HEAP_MODEL || !lacks_heap_model;
}

// Selects the metric of a run and of its spared run.
static void add_metric_sql(const struct grid *grid, const struct model_metric *metric,
                           struct util_text *sql)
{
    for (enum grid_metric m = 0; grid->has_usual_io && m < GRID_METRICS; m++) {
        if (metric->id == grid_metric_fact(m)->id) {
            util_text_format(sql, "%s, ", metric_expression(grid, m));
            database_spared_metric_sql(stored_metric(grid, m), sql);
            return;
        }
    }
    database_metric_sql(metric, sql);
    util_text_add(sql, ", ");
    database_spared_metric_sql(metric, sql);
}

int grid_read_metric(const struct grid *grid, const struct grid_point *point,
                     const struct model_metric *metric, struct run_weighted *values)
{
    struct util_text sql = {0};

    if (point->n_members > 0) {
        grid_pool_metric(grid, point, metric, values);
        return grid->queries->code;
    }
    util_text_add(&sql, "SELECT ");
    add_metric_sql(grid, metric, &sql);
    util_text_add(&sql, " FROM run WHERE point_id = ? AND replication < ? ORDER BY seed, id");
    struct database_statement s =
        DATABASE_PREPARE(grid->queries, util_text_string(&sql), point->id,
                         grid->has_first_runs_only ? (int64_t)grid->least_runs : INT64_MAX);

    util_text_release(&sql);
    for (uint32_t i = 0; i < point->n_runs && database_statement_row(&s); i++) {
        const bool is_null = sqlite3_column_type(s.statement, 0) == SQLITE_NULL;

        values[i] = (struct run_weighted){{is_null, sqlite3_column_int64(s.statement, 0)},
                                          {is_null, sqlite3_column_int64(s.statement, 1)},
                                          point->runs[i].spared.share};
    }
    return database_statement_release(&s);
}

int grid_read_scenario(const struct grid *grid, const struct grid_point *point,
                       struct util_text *canonical)
{
    struct database_statement s =
        DATABASE_PREPARE(grid->queries, "SELECT scenario FROM point WHERE id = ?", point->id);

    if (database_statement_row(&s)) {
        util_text_add(canonical, database_column_text(s.statement, 0));
    }
    return database_statement_release(&s);
}

void grid_summarize_point(struct grid_point *point)
{
    point->outcomes = stats_summarize_outcomes(point->runs, point->n_runs);
    for (enum grid_metric m = 0; m < GRID_METRICS; m++) {
        point->all[m] = grid_summarize(point, m, 0);
    }
}

// Shards plan only their own runs, so the plan is compared with the definition.
static bool lacks_runs(const struct grid *grid)
{
    return DATABASE_QUERY(grid->queries,
                          "WITH part AS MATERIALIZED (SELECT id,"
                          " json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.points') AS points,"
                          " json_extract(" DATABASE_SWEEP_DEFINITION_SQL
                          ", '$.replications.at_least') AS runs FROM sweep"
                          "  WHERE sweep_key = ?1 OR " DATABASE_SWEEP_PARENT_SQL " = ?2)"
                          " SELECT 1 FROM part WHERE points > (SELECT count(*) FROM point WHERE "
                          "sweep_id = part.id)"
                          " OR EXISTS (SELECT 1 FROM point WHERE sweep_id = part.id AND runs > "
                          "(SELECT count(*)"
                          "  FROM plan WHERE point_id = point.id AND state NOT IN ('planned', "
                          "'running'))) LIMIT 1",
                          grid->key, grid->name) != 0;
}

bool grid_exceeds_heap(const struct grid_point *point)
{
    return point->heap_needed_bytes >
           (point->heap_stated_bytes != 0 ? point->heap_stated_bytes : MODEL_HEAP_ASSUMED_BYTES);
}

uint64_t grid_heap_need_bytes(const struct grid_point *point)
{
    return point->heap_needed_bytes > point->heap_estimated_bytes ? point->heap_needed_bytes
                                                                  : point->heap_estimated_bytes;
}

// What is needed of each point, but not of each run.
static void load_aggregates(struct grid *grid)
{
    // clang-format off
    struct database_statement s = grid_statement(
        grid, "SELECT point.id, max(jobmanager_heap_needed_bytes),"
                " max(jobmanager_heap_limit_bytes), avg(io_faultless_event_store_bytes),"
                " avg(io_faultless_server_requests),"
                " avg(" DATABASE_MEAN_SQL("job_lost_work_ns") "), max(io_event_store_lag_ns),"
                " avg(" DATABASE_MEAN_SQL("io_backlog_loss_pause_ns") "),"
                " avg(" DATABASE_MEAN_SQL("io_backlog_loss_interval_ns") "),"
                " avg(" DATABASE_MEAN_SQL("io_backlog_loss_buffer_ns") "),"
                " avg(" DATABASE_MEAN_SQL("io_backlog_loss_storage_ns") ")"
                " FROM" GRID_RUNS_SQL " GROUP BY 1");
    // clang-format on

    for (struct grid_point *point; (point = grid_next_point(grid, &s)) != NULL;) {
        point->heap_needed_bytes = (uint64_t)sqlite3_column_int64(s.statement, 1);
        point->heap_stated_bytes = (uint64_t)sqlite3_column_int64(s.statement, 2);
        point->faultless_bytes = real_or_unknown(s.statement, 3);
        point->faultless_requests = real_or_unknown(s.statement, 4);
        point->backlog.all_lost_ns = sqlite3_column_double(s.statement, 5);
        point->backlog.longest_lag_ns = sqlite3_column_double(s.statement, 6);
        for (int i = 0; i < MODEL_BACKLOG_REMEDIES; i++) {
            point->backlog.loss_ns[i] = sqlite3_column_double(s.statement, 7 + i);
        }
        point->flagged = grid_exceeds_heap(point) ? hazard_find("HEAP") : NULL;
    }
}

void grid_load(struct grid *grid)
{
    load_points(grid);
    name_points(grid);
    load_runs(grid);
    for (uint32_t i = 0; i < grid->n_points; i++) {
        grid_summarize_point(&grid->points[i]);
    }
    load_aggregates(grid);
    grid->lacks_runs = grid->is_sweep && lacks_runs(grid);
    grid_load_axes(grid);
    grid_load_origins(grid);
    grid_flag_points(grid);
    grid_load_details(grid);
    grid_load_idle(grid);
    grid_load_bounds(grid);
}
