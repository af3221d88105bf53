// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opening a result database to read it, and which of its sweeps is meant.
#include "database/grid/grid.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "database/choice.h"
#include "database/definition.h"
#include "database/grid/parts.h"
#include "database/parts.h"
#include "loader/options.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/sort.h"

void *grid_allocated(void *memory)
{
    if (memory == NULL) {
        util_out_of_memory();
    }
    return memory;
}

const char *grid_copy(struct grid *grid, const char *string)
{
    size_t size = strlen(string) + 1;

    return memcpy(GRID_NEW(grid, char, size), string, size);
}

const char *grid_column(struct grid *grid, struct database_statement *s, int column)
{
    return grid_copy(grid, database_column_text(s->statement, column));
}

struct database_statement grid_statement(const struct grid *grid, const char *format)
{
    const char *hole = strstr(format, "%s");

    SIM_ASSERT(hole != NULL);
    char *sql = util_format("%.*s%s%s", (int)(hole - format), format, grid->where, hole + 2);
    const struct database_statement s = DATABASE_PREPARE(grid->queries, sql);

    free(sql);
    return s;
}

uint64_t grid_count(const struct grid *grid, const char *format)
{
    struct database_statement s = grid_statement(grid, format);
    const int64_t n = database_statement_row(&s) ? sqlite3_column_int64(s.statement, 0) : 0;

    database_statement_release(&s);
    return (uint64_t)n;
}

struct grid_point *grid_next_point(const struct grid *grid, struct database_statement *s)
{
    while (database_statement_row(s)) {
        const uint32_t index = grid_point_index(grid, sqlite3_column_int64(s->statement, 0));

        if (index != GRID_NONE) {
            return &grid->points[index];
        }
    }
    database_statement_release(s);
    return NULL;
}

enum grid_status grid_report_error(struct grid *grid)
{
    if (grid->queries->code == SQLITE_OK) {
        return GRID_OK;
    }
    database_fail(&grid->database, grid->queries->code);
    return GRID_OUTSIDE;
}

static bool has_lower_id(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct grid_id *)a)->id < ((const struct grid_id *)b)->id;
}

void grid_index_points(struct grid *owner, struct grid *grid)
{
    grid->ids = GRID_NEW(owner, struct grid_id, (uint64_t)grid->n_points + 1);
    for (uint32_t i = 0; i < grid->n_points; i++) {
        grid->ids[i] = (struct grid_id){grid->points[i].id, i};
    }
    util_sort(grid->ids, grid->n_points, sizeof(*grid->ids), has_lower_id, NULL);
}

uint32_t grid_point_index(const struct grid *grid, int64_t id)
{
    uint32_t low = 0;
    uint32_t high = grid->n_points;

    while (low < high) {
        uint32_t middle = low + (high - low) / 2;

        if (grid->ids[middle].id < id) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < grid->n_points && grid->ids[low].id == id ? grid->ids[low].index : GRID_NONE;
}

// --- which sweep ---------------------------------------------------------------------------------

#define ORIGIN_SQL(member) "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.origin." member "')"
#define REPLICATIONS_SQL(member)                                                                   \
    "json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.replications." member "')"

static void take_sweep(struct grid *grid, int64_t id)
{
    char where[64];

    (void)snprintf(where, sizeof(where), "point.sweep_id = %" PRId64, id);
    grid->where = grid_copy(grid, where);
    // clang-format off
    struct database_statement s = DATABASE_PREPARE(grid->queries,
        "SELECT name, about, sweep_key, kind = 'sweep', resume_command, selection, model,"
        " source_digest, " DATABASE_SWEEP_IS_STRATIFIED_SQL ", " DATABASE_SWEEP_TUNING_SQL ","
        " " DATABASE_SWEEP_IS_STEPWISE_SQL ", " DATABASE_SWEEP_PARENT_SQL " IS NOT NULL,"
        " " ORIGIN_SQL("current_value") ", " ORIGIN_SQL("fixed_value") ","
        " " ORIGIN_SQL("accepts_duplicates") ", " ORIGIN_SQL("fixes[0]") " IS NOT NULL,"
        " " ORIGIN_SQL("advised") ", " ORIGIN_SQL("replaced_faults") ", arguments,"
        " " ORIGIN_SQL("fixed_rules") ","
        " (SELECT min(profile = 'hardened') FROM point WHERE sweep_id = sweep.id),"
        " " ORIGIN_SQL("accepted_causes") ","
        " iif(" REPLICATIONS_SQL("at_most") " IS NULL, " REPLICATIONS_SQL("at_least") ", 0),"
        " " REPLICATIONS_SQL("raced_to")
        " FROM sweep WHERE id = ?", id);
    // clang-format on
    if (database_statement_row(&s)) {
        grid->name = grid_column(grid, &s, 0);
        grid->about = grid_column(grid, &s, 1);
        grid->key = grid_column(grid, &s, 2);
        grid->is_sweep = sqlite3_column_int(s.statement, 3) != 0;
        grid->resume_command = grid_column(grid, &s, 4);
        grid->is_interrupted = grid->resume_command[0] != '\0';
        grid->has_earlier_rule =
            grid->is_sweep && sqlite3_column_int64(s.statement, 5) != DATABASE_SELECTION_VERSION;
        grid->model = (uint32_t)sqlite3_column_int64(s.statement, 6);
        grid->source_digest = grid_column(grid, &s, 7);
        grid->is_stratified = sqlite3_column_int(s.statement, 8) != 0;
        grid->tuning = (uint32_t)sqlite3_column_int64(s.statement, 9);
        grid->least_runs = (uint32_t)sqlite3_column_int64(s.statement, 22);
        grid->raced_runs = (uint32_t)sqlite3_column_int64(s.statement, 23);
        grid->is_stepwise = sqlite3_column_int(s.statement, 10) != 0;
        grid->is_sensitivity = sqlite3_column_int(s.statement, 11) != 0;
        grid->current_value = grid_column(grid, &s, 12);
        grid->fixed_value = grid_column(grid, &s, 13);
        grid->accepts_duplicates = sqlite3_column_int(s.statement, 14) != 0;
        grid->accepted_causes = (uint64_t)sqlite3_column_int64(s.statement, 21);
        grid->has_fixes = sqlite3_column_int(s.statement, 15) != 0;
        grid->is_advised = sqlite3_column_int(s.statement, 16) != 0;
        grid->adds_current = grid->tuning > 0 || grid->is_advised;
        grid->changes_faults = sqlite3_column_type(s.statement, 17) != SQLITE_NULL;
        grid->n_replaced_faults = (uint32_t)sqlite3_column_int(s.statement, 17);
        grid->arguments = grid_column(grid, &s, 18);
        grid->n_fixed_rules = (uint32_t)sqlite3_column_int(s.statement, 19);
        grid->is_hardened = sqlite3_column_int(s.statement, 20) != 0;
    }
    database_statement_release(&s);
}

// All single runs: named after their scenario when there is but one.
static void take_single_runs(struct grid *grid)
{
    struct database_statement s = DATABASE_PREPARE(
        grid->queries,
        "SELECT min(name) FROM sweep WHERE kind = 'run' GROUP BY kind HAVING count(*) = 1");
    const bool is_one = database_statement_row(&s);

    grid->where = "point.sweep_id IN (SELECT id FROM sweep WHERE kind = 'run')";
    grid->name = is_one ? grid_column(grid, &s, 0) : "single runs";
    grid->about = is_one ? "Single runs of this scenario." : "All single runs of this database.";
    grid->key = "";
    grid->resume_command = "";
    database_statement_release(&s);
}

// --- opening -------------------------------------------------------------------------------------

static void begin_queries(struct grid *grid)
{
    sim_arena_init(&grid->arena, 0);
    grid->queries = GRID_NEW(grid, struct database, 1);
    grid->queries->connection = grid->database.connection;
}

static void load(struct grid *grid)
{
    grid_load(grid);
    if (grid->queries->code == SQLITE_OK) {
        grid_split(grid);
        grid_scale_short_points(grid);
    }
}

int grid_read_alone(struct grid *grid, const struct database *database, int64_t sweep_id)
{
    *grid = (struct grid){.is_borrowed = true,
                          .database = {.connection = database->connection, .path = database->path}};
    begin_queries(grid);
    take_sweep(grid, sweep_id);
    load(grid);
    return grid->queries->code;
}

// Reads the sensitivity sweeps, as far as they have runs. Unlike their parent, they are grids.
static void read_sensitivities(struct grid *grid)
{
    if (grid->tuning == 0) {
        return;
    }
    struct database_statement s =
        DATABASE_PREPARE(grid->queries,
                         "SELECT id FROM sweep WHERE " DATABASE_SWEEP_PARENT_SQL " = ?"
                         " AND NOT (" DATABASE_SWEEP_IS_STEPWISE_SQL ") AND EXISTS"
                         " (SELECT 1 FROM point JOIN run ON point_id = point.id"
                         "  WHERE sweep_id = sweep.id) ORDER BY name",
                         grid->name);

    grid->sensitivities = GRID_NEW(grid, struct grid, SCENARIO_SWEEP_SENSITIVITIES_MAX);
    while (database_statement_row(&s)) {
        database_check(grid->queries,
                       grid->n_sensitivities == SCENARIO_SWEEP_SENSITIVITIES_MAX
                           ? SQLITE_TOOBIG
                           : grid_read_alone(&grid->sensitivities[grid->n_sensitivities++],
                                             &grid->database,
                                             sqlite3_column_int64(s.statement, 0)));
    }
    database_statement_release(&s);
}

int grid_read_open(struct grid *grid, const struct database *database, int64_t sweep_id)
{
    if (grid_read_alone(grid, database, sweep_id) == SQLITE_OK) {
        read_sensitivities(grid);
    }
    return grid->queries->code;
}

// Returns whether there is a sweep to read.
static bool choose_sweep(struct grid *grid, const char *sweep, bool one)
{
    struct database_sweep_choice choice;

    // One transaction: a sweep that goes on meanwhile does not show in half of the figures.
    database_script(grid->queries, "BEGIN");
    database_check(grid->queries, database_sweep_choose(&grid->database, sweep, one, &choice));
    if (grid->queries->code != SQLITE_OK || !choice.found) {
        return false;
    }
    if (!one && sweep == NULL && choice.single) {
        take_single_runs(grid);
    } else {
        take_sweep(grid, choice.sweep_id);
    }
    grid->mixes_sources =
        !grid->is_sweep &&
        grid_count(grid, "SELECT count(DISTINCT source_digest) FROM" GRID_RUNS_SQL) > 1;
    return true;
}

static enum grid_status read_all(struct grid *grid, const char *path, const char *sweep, bool one)
{
    *grid = (struct grid){0};
    const enum database_reading reading = database_open_reading(&grid->database, path);

    begin_queries(grid);
    if (reading != DATABASE_READING) {
        return reading == DATABASE_READING_REFUSED ? GRID_USAGE : GRID_OUTSIDE;
    }
    const bool is_found = choose_sweep(grid, sweep, one);

    if (is_found) {
        load(grid);
        read_sensitivities(grid);
    }
    if (grid_report_error(grid) != GRID_OK) {
        return GRID_OUTSIDE;
    }
    if (is_found && grid->n_runs == 0) {
        util_text_format(&grid->database.message, "%s: '%s' has no runs yet; run the sweep first",
                         path, grid->name);
    }
    return grid->n_runs > 0 ? GRID_OK : GRID_USAGE;
}

enum grid_status grid_read(struct grid *grid, const char *path, const char *sweep)
{
    return read_all(grid, path, sweep, false);
}

enum grid_status grid_read_one(struct grid *grid, const char *path, const char *sweep)
{
    return read_all(grid, path, sweep, true);
}

static void release_child(struct grid *child)
{
    util_text_release(&child->database.message);
    sim_arena_release(&child->arena);
}

void grid_release(struct grid *grid)
{
    for (uint32_t i = 0; i < grid->n_sensitivities; i++) {
        release_child(&grid->sensitivities[i]);
    }
    grid->n_sensitivities = 0;
    if (grid->is_borrowed) {
        grid->database.connection = NULL;
    }
    database_close(&grid->database);
    sim_arena_release(&grid->arena);
}

const char *grid_axis_title(const struct grid_axis *axis)
{
    const char *last = strrchr(axis->path, '.');

    // The last word of an option that is not modelled, such as "jobmanager", says nothing.
    if (axis->key == NULL && scenario_path_is_setting(axis->path) && last != NULL &&
        strcmp(last + 1, axis->name) == 0) {
        return axis->path + (util_starts_with(axis->path, "config.") ? strlen("config.") : 0);
    }
    // Nor does the parameter of a distribution.
    const char *parameters = "mean|median|sigma|from|to|shape|scale|alpha";
    if (last != NULL && strcmp(last + 1, axis->name) == 0 &&
        scenario_choice_index(parameters, axis->name, false) >= 0) {
        const char *rest = strchr(axis->path, '.') + 1;

        return *rest >= '0' && *rest <= '9' ? axis->path : rest;
    }
    return database_axis_title(axis->name, axis->path);
}

struct grid_totals grid_count_runs(const struct grid *grid)
{
    struct grid_totals totals = {grid->n_runs, grid->n_failover_runs};

    for (uint32_t i = 0; i < grid->n_sensitivities; i++) {
        totals.runs += grid->sensitivities[i].n_runs;
        totals.failover_runs += grid->sensitivities[i].n_failover_runs;
    }
    return totals;
}

uint32_t grid_find_axis(const struct grid *grid, const char *name)
{
    uint32_t found = GRID_NONE;
    uint32_t n_paths = 0;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (strcmp(grid->axes[a].name, name) == 0) {
            return a;
        }
        if (scenario_path_is_called(grid->axes[a].path, name) ||
            strcmp(grid_axis_title(&grid->axes[a]), name) == 0) {
            found = a;
            n_paths++;
        }
    }
    return n_paths == 1 ? found : GRID_NONE;
}
