// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/database/cells.h"

#include <string.h>

#include "results/database/identity.h"
#include "results/database/plan.h"
#include "results/database/query.h"
#include "results/database/source_digest.h"
#include "util/allocate.h"

// The columns of `cell_run`, which continue with the costs.
enum {
    CELL,
    REPLICATION,
    SEED,
    POSITION,
    OUTCOME,
    CAUSE,
    FLAGS, // several
    DAMAGED = FLAGS + 6,
    BUSY,
    FIRST_COST
};

void results_cells_schema(struct results_text *sql)
{
    results_text_add(
        sql,
        "CREATE TABLE cell("
        "  id INTEGER PRIMARY KEY, job TEXT NOT NULL, options TEXT NOT NULL,"
        "  failure TEXT NOT NULL, runs INTEGER NOT NULL, source_digest TEXT NOT NULL) STRICT;\n"
        "CREATE TABLE cell_run("
        "  cell_id INTEGER NOT NULL, replication INTEGER NOT NULL, seed INTEGER NOT NULL,"
        "  position INTEGER NOT NULL, outcome TEXT NOT NULL, cause TEXT,"
        "  is_cut_early INTEGER NOT NULL, wrong_output INTEGER NOT NULL,"
        "  lacks_rows INTEGER NOT NULL, is_hit INTEGER NOT NULL,"
        "  has_failover INTEGER NOT NULL, misses_expect INTEGER NOT NULL,"
        "  damaged INTEGER NOT NULL, busy_ns INTEGER NOT NULL");
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        results_text_format(sql, ", %s INTEGER", results_cost_name(cost));
    }
    results_text_add(sql, ", PRIMARY KEY(cell_id, replication)) STRICT, WITHOUT ROWID;\n");
}

size_t results_runs_size(uint64_t n)
{
    return sizeof(struct results_runs) + (size_t)n * sizeof(struct results_observation);
}

struct results_runs *results_runs_copy(const struct results_runs *runs, uint64_t n)
{
    struct results_runs *copy = util_malloc(results_runs_size(n));

    memcpy(copy, runs, results_runs_size(n));
    copy->n = n;
    return copy;
}

int64_t results_cell_id(const char *scenario, const char *variant, const char *failure)
{
    const char *const parts[] = {"cell", results_source_digest(), scenario, variant, failure};
    char key[RESULTS_KEY_SIZE];

    results_key(parts, sizeof(parts) / sizeof(parts[0]), key);
    return (int64_t)(results_key_bits(key) >> 1);
}

static void write_run(struct results_statement *s, const struct results_observation *run)
{
    RESULTS_BIND(s, run->seed, run->position, model_outcome_name(run->outcome),
                 model_root_cause_name(run->cause));
    RESULTS_BIND(s, run->is_cut_early, run->has_wrong_output, run->lacks_rows, run->is_hit,
                 run->has_failover, run->misses_expect, run->damaged, run->busy_ns);
    // The monthly estimate needs the time at which a run has failed, although no summary has it.
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        RESULTS_BIND(s, results_optional(run->has_cost[cost] || cost == RESULTS_COST_MAKESPAN,
                                         run->costs[cost]));
    }
    results_statement_execute(s);
}

void results_cell_write(struct results_database *database, const struct results_cell_entry *cell)
{
    struct results_text sql = {0};

    RESULTS_QUERY(database,
                  "INSERT INTO cell VALUES(?, ?, ?, ?, ?, ?)"
                  " ON CONFLICT DO UPDATE SET runs = max(runs, excluded.runs)",
                  cell->runs->cell, cell->job, cell->options, cell->failure, cell->runs->n,
                  results_source_digest());
    results_text_add(&sql, "INSERT OR REPLACE INTO cell_run VALUES(?");
    results_text_repeat(&sql, ", ?", FIRST_COST + RESULTS_COST_COUNT - 1);
    results_text_add(&sql, ")");
    struct results_statement s = RESULTS_PREPARE(database, results_text_string(&sql));

    for (uint64_t i = 0; i < cell->runs->n; i++) {
        RESULTS_BIND(&s, cell->runs->cell, i);
        write_run(&s, &cell->runs->runs[i]);
    }
    (void)results_statement_release(&s);
    results_text_release(&sql);
}

static bool read_run(sqlite3_stmt *row, struct results_observation *run)
{
    bool *const flags[] = {&run->is_cut_early, &run->has_wrong_output, &run->lacks_rows,
                           &run->is_hit,       &run->has_failover,     &run->misses_expect};

    *run = (struct results_observation){.seed = (uint64_t)sqlite3_column_int64(row, SEED),
                                        .position = (uint32_t)sqlite3_column_int64(row, POSITION),
                                        .cause =
                                            model_root_cause_named(results_column_text(row, CAUSE)),
                                        .damaged = (uint32_t)sqlite3_column_int64(row, DAMAGED),
                                        .busy_ns = sqlite3_column_int64(row, BUSY)};
    while (run->outcome < MODEL_OUTCOME_COUNT &&
           strcmp(model_outcome_name(run->outcome), results_column_text(row, OUTCOME)) != 0) {
        run->outcome++;
    }
    for (int column = FLAGS; column < DAMAGED; column++) {
        *flags[column - FLAGS] = sqlite3_column_int(row, column) != 0;
    }
    for (int cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        run->has_cost[cost] = sqlite3_column_type(row, FIRST_COST + cost) != SQLITE_NULL;
        run->costs[cost] = sqlite3_column_int64(row, FIRST_COST + cost);
    }
    results_censor(run);
    return run->outcome < MODEL_OUTCOME_COUNT;
}

struct results_runs *results_cell_read(struct results_database *database, int64_t id,
                                       uint32_t limit)
{
    // The count keeps a damaged row from causing a huge allocation.
    const int64_t stored =
        RESULTS_QUERY(database,
                      "SELECT 1 + min(runs, ?2) FROM cell WHERE id = ?1 AND min(runs, ?2)"
                      " BETWEEN 0 AND (SELECT count(*) FROM cell_run WHERE cell_id = ?1)",
                      id, limit);

    if (stored == 0) {
        return NULL;
    }
    const uint64_t n = (uint64_t)stored - 1;
    struct results_runs *runs = util_calloc(1, results_runs_size(n));
    struct results_statement s = RESULTS_PREPARE(
        database, "SELECT * FROM cell_run WHERE cell_id = ? ORDER BY replication LIMIT ?", id, n);

    runs->cell = id;
    while (results_statement_row(&s) &&
           sqlite3_column_int64(s.statement, REPLICATION) == (int64_t)runs->n &&
           read_run(s.statement, &runs->runs[runs->n])) {
        runs->n++;
    }
    (void)results_statement_release(&s);
    if (runs->n < n) {
        free(runs);
        return NULL;
    }
    return runs;
}
