// SPDX-License-Identifier: GPL-3.0-or-later
//
// What had no effect on the runs of a grid: faults that stayed away, and options that the cluster
// does not use.
#include <stdio.h>
#include <string.h>

#include "database/grid/parts.h"
#include "loader/flink_keys.h"
#include "util/names.h"
#include "util/stored.h"

// Conditions on a point's resolved scenario. A path has a fault's name, or else its index.
#define IS_RANDOM_SQL                                                                              \
    "(instr(point.scenario, char(10) || 'history-start = random') OR"                              \
    " instr(point.scenario, char(10) || 'history-start.every = '))"
#define LISTS_SQL(fault) "point.scenario GLOB '*faults.' || " fault " || '.at = {[tv]*'"
#define STARTS_RANDOMLY_SQL IS_RANDOM_SQL " AND (" LISTS_SQL("f.name") " OR " LISTS_SQL("f.n") ")"

static void load_faults(struct grid *grid)
{
    // The scenario is joined last, so that the grouping does not copy it for every run.
    struct database_statement s = grid_statement(
        grid,
        "SELECT point_id, f.name, is_storage, runs, missed, idle,"
        " count(*) OVER (PARTITION BY point_id), hits, " STARTS_RANDOMLY_SQL
        " FROM (SELECT point_id, fault.n, fault.name, count(operations) > 0 AS is_storage,"
        "  count(*) AS runs, sum(injections = 0) AS missed,"
        "  total(injections > 0 AND operations = 0) AS idle, total(history_failures > 0) AS hits"
        "  FROM fault" GRID_OF_RUNS_SQL
        "  GROUP BY point_id, fault.n) AS f JOIN point ON point.id = point_id"
        " ORDER BY point_id, f.n");
    for (struct grid_point *point; (point = grid_next_point(grid, &s)) != NULL;) {
        struct run_fault_counts *counts = &point->faults;
        if (counts->list == NULL) {
            counts->list = GRID_NEW(grid, struct run_fault_count,
                                    (uint64_t)sqlite3_column_int64(s.statement, 6));
        }
        struct run_fault_count *count = &counts->list[counts->n++];
        (void)snprintf(count->name, sizeof(count->name), "%s",
                       database_column_text(s.statement, 1));
        count->is_storage = sqlite3_column_int(s.statement, 2) != 0;
        count->runs = (uint32_t)sqlite3_column_int64(s.statement, 3);
        count->idle[RUN_NOT_INJECTED] = (uint32_t)sqlite3_column_int64(s.statement, 4);
        count->idle[RUN_NO_OPERATION] = (uint32_t)sqlite3_column_int64(s.statement, 5);
        count->has_random_start = sqlite3_column_int(s.statement, 8) != 0;
        if (count->has_random_start) {
            counts->hits = (struct run_hits){.runs = count->runs,
                                             .hit = (uint32_t)sqlite3_column_int64(s.statement, 7),
                                             .is_weighted = point->outcomes.is_weighted};
        }
    }
}

// The options of the adaptive parallelism decide nothing if each such stage has a recorded one.
static bool find_pinned(const char *canonical, const char *key, struct scenario_unused *out)
{
    static const char prefix[] = "execution.batch.adaptive.auto-parallelism.";
    struct stored_line line;
    uint32_t n_auto = 0;
    uint32_t n_recorded = 0;

    if (!util_starts_with(key, prefix) || util_ends_with(key, ".enabled")) {
        return false;
    }
    while (stored_next(&canonical, "job.stages.", &line)) {
        n_auto += stored_path_ends_with(&line, ".parallelism") && stored_value_is(&line, "auto");
        n_recorded += stored_path_ends_with(&line, ".recorded-parallelism");
    }
    (void)snprintf(out->user, sizeof(out->user), "A stage with recorded-parallelism");
    (void)snprintf(out->instead, sizeof(out->instead), "job.stages.NAME.parallelism");
    out->name = key + strlen(prefix);
    return n_auto > 0 && n_auto == n_recorded;
}

static void find_unused(struct grid *grid, struct grid_axis *axis)
{
    struct util_text text = {0};
    struct scenario_unused unused;
    bool is_unused = axis->key != NULL && grid->n_points > 0;
    for (uint32_t i = 0; is_unused && i < grid->n_points; i++) {
        util_text_clear(&text);
        is_unused = grid_read_scenario(grid, &grid->points[i], &text) == SQLITE_OK &&
                    (scenario_flink_find_unused(util_text_string(&text), axis->key, &unused) ||
                     find_pinned(util_text_string(&text), axis->key, &unused));
    }
    if (is_unused) {
        util_text_clear(&text);
        util_text_format(&text, "%s does not use %s; vary %s.", unused.user, unused.name,
                         unused.instead);
        axis->unused = grid_copy(grid, util_text_string(&text));
    }
    util_text_release(&text);
}

void grid_load_idle(struct grid *grid)
{
    load_faults(grid);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        find_unused(grid, &grid->axes[a]);
    }
}
