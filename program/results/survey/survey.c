// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opening a result database to read it, and which of its sweeps is meant.
#include "results/survey/survey.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/choice.h"
#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/survey/parts.h"
#include "scenarios/loader/loader.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/sort.h"

void *survey_allocated(void *memory)
{
    if (memory == NULL) {
        util_out_of_memory();
    }
    return memory;
}

const char *survey_copy(struct survey *survey, const char *string)
{
    size_t size = strlen(string) + 1;

    return memcpy(SURVEY_NEW(survey, char, size), string, size);
}

const char *survey_column(struct survey *survey, struct results_statement *s, int column)
{
    return survey_copy(survey, results_column_text(s->statement, column));
}

struct results_statement survey_statement(const struct survey *survey, const char *format)
{
    const char *hole = strstr(format, "%s");

    SIM_ASSERT(hole != NULL);
    char *sql = util_format("%.*s%s%s", (int)(hole - format), format, survey->where, hole + 2);
    const struct results_statement s = RESULTS_PREPARE(survey->queries, sql);

    free(sql);
    return s;
}

uint64_t survey_count(const struct survey *survey, const char *format)
{
    struct results_statement s = survey_statement(survey, format);
    const int64_t n = results_statement_row(&s) ? sqlite3_column_int64(s.statement, 0) : 0;

    results_statement_release(&s);
    return (uint64_t)n;
}

struct survey_point *survey_next_point(const struct survey *survey, struct results_statement *s)
{
    while (results_statement_row(s)) {
        const uint32_t index = survey_point_index(survey, sqlite3_column_int64(s->statement, 0));

        if (index != SURVEY_NONE) {
            return &survey->points[index];
        }
    }
    results_statement_release(s);
    return NULL;
}

enum survey_status survey_report_error(struct survey *survey)
{
    if (survey->queries->code == SQLITE_OK) {
        return SURVEY_OK;
    }
    results_database_fail(&survey->database, survey->queries->code);
    return SURVEY_OUTSIDE;
}

static bool has_lower_id(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct survey_id *)a)->id < ((const struct survey_id *)b)->id;
}

void survey_index_points(struct survey *owner, struct survey *survey)
{
    survey->ids = SURVEY_NEW(owner, struct survey_id, (uint64_t)survey->n_points + 1);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        survey->ids[i] = (struct survey_id){survey->points[i].id, i};
    }
    util_sort(survey->ids, survey->n_points, sizeof(*survey->ids), has_lower_id, NULL);
}

uint32_t survey_point_index(const struct survey *survey, int64_t id)
{
    uint32_t low = 0;
    uint32_t high = survey->n_points;

    while (low < high) {
        uint32_t middle = low + (high - low) / 2;

        if (survey->ids[middle].id < id) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < survey->n_points && survey->ids[low].id == id ? survey->ids[low].index
                                                               : SURVEY_NONE;
}

// --- which sweep ---------------------------------------------------------------------------------

#define ORIGIN_SQL(member) "json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin." member "')"

static void take_sweep(struct survey *survey, int64_t id)
{
    char where[64];

    (void)snprintf(where, sizeof(where), "point.sweep_id = %" PRId64, id);
    survey->where = survey_copy(survey, where);
    // clang-format off
    struct results_statement s = RESULTS_PREPARE(survey->queries,
        "SELECT name, about, sweep_key, kind = 'sweep', resume_command, selection, model,"
        " source_digest, " RESULTS_SWEEP_IS_STRATIFIED_SQL ", " RESULTS_SWEEP_TUNING_SQL ","
        " " RESULTS_SWEEP_IS_STEPWISE_SQL ", " RESULTS_SWEEP_PARENT_SQL " IS NOT NULL,"
        " " ORIGIN_SQL("current_value") ", " ORIGIN_SQL("fixed_value") ","
        " " ORIGIN_SQL("accepts_duplicates") ", " ORIGIN_SQL("fixes[0]") " IS NOT NULL,"
        " " ORIGIN_SQL("advised") ", " ORIGIN_SQL("replaced_faults") ","
        " " ORIGIN_SQL("history_runs") " FROM sweep WHERE id = ?", id);
    // clang-format on
    if (results_statement_row(&s)) {
        survey->name = survey_column(survey, &s, 0);
        survey->about = survey_column(survey, &s, 1);
        survey->key = survey_column(survey, &s, 2);
        survey->is_sweep = sqlite3_column_int(s.statement, 3) != 0;
        survey->resume_command = survey_column(survey, &s, 4);
        survey->is_interrupted = survey->resume_command[0] != '\0';
        survey->has_earlier_rule =
            survey->is_sweep && sqlite3_column_int64(s.statement, 5) != RESULTS_SELECTION_VERSION;
        survey->model = (uint32_t)sqlite3_column_int64(s.statement, 6);
        survey->source_digest = survey_column(survey, &s, 7);
        survey->is_stratified = sqlite3_column_int(s.statement, 8) != 0;
        survey->tuning = (uint32_t)sqlite3_column_int64(s.statement, 9);
        survey->is_stepwise = sqlite3_column_int(s.statement, 10) != 0;
        survey->is_sensitivity = sqlite3_column_int(s.statement, 11) != 0;
        survey->current_value = survey_column(survey, &s, 12);
        survey->fixed_value = survey_column(survey, &s, 13);
        survey->accepts_duplicates = sqlite3_column_int(s.statement, 14) != 0;
        survey->has_fixes = sqlite3_column_int(s.statement, 15) != 0;
        survey->is_advised = sqlite3_column_int(s.statement, 16) != 0;
        survey->adds_current = survey->tuning > 0 || survey->is_advised;
        survey->changes_faults = sqlite3_column_type(s.statement, 17) != SQLITE_NULL;
        survey->n_replaced_faults = (uint32_t)sqlite3_column_int(s.statement, 17);
        survey->history_runs = (uint32_t)sqlite3_column_int64(s.statement, 18);
    }
    results_statement_release(&s);
}

// All single runs: named after their scenario when there is but one.
static void take_single_runs(struct survey *survey)
{
    struct results_statement s = RESULTS_PREPARE(
        survey->queries,
        "SELECT min(name) FROM sweep WHERE kind = 'run' GROUP BY kind HAVING count(*) = 1");
    const bool is_one = results_statement_row(&s);

    survey->where = "point.sweep_id IN (SELECT id FROM sweep WHERE kind = 'run')";
    survey->name = is_one ? survey_column(survey, &s, 0) : "single runs";
    survey->about = is_one ? "Single runs of this scenario." : "All single runs of this database.";
    survey->key = "";
    survey->resume_command = "";
    results_statement_release(&s);
}

// --- opening -------------------------------------------------------------------------------------

static void begin_queries(struct survey *survey)
{
    sim_arena_init(&survey->arena, 0);
    survey->queries = SURVEY_NEW(survey, struct results_database, 1);
    survey->queries->connection = survey->database.connection;
}

static void load(struct survey *survey)
{
    survey_load(survey);
    if (survey->queries->code == SQLITE_OK) {
        survey_split(survey);
    }
}

int survey_read_alone(struct survey *survey, const struct results_database *database,
                      int64_t sweep_id)
{
    *survey =
        (struct survey){.is_borrowed = true,
                        .database = {.connection = database->connection, .path = database->path}};
    begin_queries(survey);
    take_sweep(survey, sweep_id);
    load(survey);
    return survey->queries->code;
}

// Reads the sensitivity sweeps, as far as they have runs. Unlike their parent, they are grids.
static void read_sensitivities(struct survey *survey)
{
    if (survey->tuning == 0) {
        return;
    }
    struct results_statement s =
        RESULTS_PREPARE(survey->queries,
                        "SELECT id FROM sweep WHERE " RESULTS_SWEEP_PARENT_SQL " = ?"
                        " AND NOT (" RESULTS_SWEEP_IS_STEPWISE_SQL ") AND EXISTS"
                        " (SELECT 1 FROM point JOIN run ON point_id = point.id"
                        "  WHERE sweep_id = sweep.id) ORDER BY name",
                        survey->name);

    survey->sensitivities = SURVEY_NEW(survey, struct survey, SCENARIO_SWEEP_SENSITIVITIES_MAX);
    while (results_statement_row(&s)) {
        results_database_check(
            survey->queries,
            survey->n_sensitivities == SCENARIO_SWEEP_SENSITIVITIES_MAX
                ? SQLITE_TOOBIG
                : survey_read_alone(&survey->sensitivities[survey->n_sensitivities++],
                                    &survey->database, sqlite3_column_int64(s.statement, 0)));
    }
    results_statement_release(&s);
}

int survey_read_open(struct survey *survey, const struct results_database *database,
                     int64_t sweep_id)
{
    if (survey_read_alone(survey, database, sweep_id) == SQLITE_OK) {
        read_sensitivities(survey);
    }
    return survey->queries->code;
}

// Returns whether there is a sweep to read.
static bool choose_sweep(struct survey *survey, const char *sweep, bool one)
{
    struct results_sweep_choice choice;

    // One transaction: a sweep that goes on meanwhile does not show in half of the figures.
    results_script(survey->queries, "BEGIN");
    results_database_check(survey->queries,
                           results_sweep_choose(&survey->database, sweep, one, &choice));
    if (survey->queries->code != SQLITE_OK || !choice.found) {
        return false;
    }
    if (!one && sweep == NULL && choice.single) {
        take_single_runs(survey);
    } else {
        take_sweep(survey, choice.sweep_id);
    }
    survey->mixes_sources =
        !survey->is_sweep &&
        survey_count(survey, "SELECT count(DISTINCT source_digest) FROM" SURVEY_RUNS_SQL) > 1;
    return true;
}

static enum survey_status read_all(struct survey *survey, const char *path, const char *sweep,
                                   bool one)
{
    *survey = (struct survey){0};
    const enum results_reading reading = results_database_open_reading(&survey->database, path);

    begin_queries(survey);
    if (reading != RESULTS_READING) {
        return reading == RESULTS_READING_REFUSED ? SURVEY_USAGE : SURVEY_OUTSIDE;
    }
    const bool is_found = choose_sweep(survey, sweep, one);

    if (is_found) {
        load(survey);
        read_sensitivities(survey);
    }
    if (survey_report_error(survey) != SURVEY_OK) {
        return SURVEY_OUTSIDE;
    }
    if (is_found && survey->n_runs == 0) {
        results_text_format(&survey->database.message,
                            "%s: '%s' has no runs yet; run the sweep first", path, survey->name);
    }
    return survey->n_runs > 0 ? SURVEY_OK : SURVEY_USAGE;
}

enum survey_status survey_read(struct survey *survey, const char *path, const char *sweep)
{
    return read_all(survey, path, sweep, false);
}

enum survey_status survey_read_one(struct survey *survey, const char *path, const char *sweep)
{
    return read_all(survey, path, sweep, true);
}

static void release_child(struct survey *child)
{
    results_text_release(&child->database.message);
    sim_arena_release(&child->arena);
}

void survey_release(struct survey *survey)
{
    for (uint32_t i = 0; i < survey->n_sensitivities; i++) {
        release_child(&survey->sensitivities[i]);
    }
    survey->n_sensitivities = 0;
    if (survey->is_borrowed) {
        survey->database.connection = NULL;
    }
    results_database_close(&survey->database);
    sim_arena_release(&survey->arena);
}

const char *survey_axis_title(const struct survey_axis *axis)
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
    return results_axis_title(axis->name, axis->path);
}

struct survey_totals survey_count_runs(const struct survey *survey)
{
    struct survey_totals totals = {survey->n_runs, survey->n_failover_runs};

    for (uint32_t i = 0; i < survey->n_sensitivities; i++) {
        totals.runs += survey->sensitivities[i].n_runs;
        totals.failover_runs += survey->sensitivities[i].n_failover_runs;
    }
    return totals;
}

uint32_t survey_find_axis(const struct survey *survey, const char *name)
{
    uint32_t found = SURVEY_NONE;
    uint32_t n_paths = 0;

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (strcmp(survey->axes[a].name, name) == 0) {
            return a;
        }
        if (scenario_path_is_called(survey->axes[a].path, name) ||
            strcmp(survey_axis_title(&survey->axes[a]), name) == 0) {
            found = a;
            n_paths++;
        }
    }
    return n_paths == 1 ? found : SURVEY_NONE;
}
