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

void survey_statement(struct survey *survey, struct results_statement *s, const char *format)
{
    const char *hole = strstr(format, "%s");
    struct results_text sql;

    SIM_ASSERT(hole != NULL);
    results_text_init(&sql);
    results_text_bytes(&sql, format, (size_t)(hole - format));
    results_text_add(&sql, survey->where);
    results_text_add(&sql, hole + 2);
    results_statement_init(s, survey->database.connection, results_text_string(&sql));
    results_text_release(&sql);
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

static int take_sweep(struct survey *survey, int64_t id)
{
    struct results_statement s;
    char where[64];

    (void)snprintf(where, sizeof(where), "point.sweep_id = %" PRId64, id);
    survey->where = survey_copy(survey, where);
    results_statement_init(
        &s, survey->database.connection,
        "SELECT name, about, sweep_key, definition, kind,"
        " " RESULTS_SWEEP_IS_STRATIFIED_SQL ", " RESULTS_SWEEP_TUNING_SQL
        ", " RESULTS_SWEEP_PARENT_SQL " IS NOT NULL,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.current_value'),"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.fixed_value'),"
        " " RESULTS_SWEEP_IS_STEPWISE_SQL ", resume_command,"
        " selection, model,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL
        ", '$.origin.accepts_duplicates'), source_digest,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.fixes[0]') IS NOT NULL,"
        " json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.advised')"
        " FROM sweep WHERE id = ?");
    results_statement_i64(&s, id);
    if (results_statement_row(&s)) {
        survey->name = survey_column(survey, &s, 0);
        survey->about = survey_column(survey, &s, 1);
        survey->key = survey_column(survey, &s, 2);
        survey->definition = survey_column(survey, &s, 3);
        survey->is_sweep = strcmp(survey_column(survey, &s, 4), "sweep") == 0;
        survey->is_stratified = sqlite3_column_int(s.statement, 5) != 0;
        survey->tuning = (uint32_t)sqlite3_column_int64(s.statement, 6);
        survey->is_sensitivity = sqlite3_column_int(s.statement, 7) != 0;
        survey->current_value = survey_column(survey, &s, 8);
        survey->fixed_value = survey_column(survey, &s, 9);
        survey->is_stepwise = sqlite3_column_int(s.statement, 10) != 0;
        survey->resume_command = survey_column(survey, &s, 11);
        survey->is_interrupted = survey->resume_command[0] != '\0';
        survey->has_earlier_rule =
            survey->is_sweep && sqlite3_column_int64(s.statement, 12) != RESULTS_SELECTION_VERSION;
        survey->model = (uint32_t)sqlite3_column_int64(s.statement, 13);
        survey->accepts_duplicates = sqlite3_column_int(s.statement, 14) != 0;
        survey->source_digest = survey_column(survey, &s, 15);
        survey->has_fixes = sqlite3_column_int(s.statement, 16) != 0;
        survey->is_advised = sqlite3_column_int(s.statement, 17) != 0;
        survey->adds_current = survey->tuning > 0 || survey->is_advised;
    }
    return results_statement_release(&s);
}

// All single runs: named after their scenario when there is but one.
static int take_single_runs(struct survey *survey)
{
    struct results_statement s;
    uint32_t n = 0;

    survey->where = "point.sweep_id IN (SELECT id FROM sweep WHERE kind = 'run')";
    survey->name = "single runs";
    survey->about = "All single runs of this database.";
    survey->key = "";
    survey->definition = "";
    survey->resume_command = "";
    results_statement_init(&s, survey->database.connection,
                           "SELECT name FROM sweep WHERE kind = 'run' ORDER BY id LIMIT 2");
    while (results_statement_row(&s)) {
        const char *name = survey_column(survey, &s, 0);

        survey->name = n == 0 ? name : "single runs";
        n++;
    }
    if (n == 1) {
        survey->about = "Single runs of this scenario.";
    }
    return results_statement_release(&s);
}

static int find_mixed_sources(struct survey *survey)
{
    struct results_text sql = {0};
    int64_t n = 0;

    results_text_format(&sql,
                        "SELECT count(DISTINCT source_digest) FROM run"
                        " JOIN point ON point.id = point_id WHERE %s",
                        survey->where);
    int code = results_database_number(&survey->database, results_text_string(&sql), &n);

    results_text_release(&sql);
    survey->mixes_sources = n > 1;
    return code;
}

static bool survey_choose(struct survey *survey, const char *sweep, bool one,
                          enum survey_status *status)
{
    struct results_sweep_choice choice;
    int code = results_sweep_choose(&survey->database, sweep, one, &choice);

    *status = choice.found ? SURVEY_OK : SURVEY_USAGE;
    if (code == SQLITE_OK && choice.found) {
        code = !one && sweep == NULL && choice.single ? take_single_runs(survey)
                                                      : take_sweep(survey, choice.sweep_id);
        survey->n_left_out = choice.n_left;
    }
    if (code == SQLITE_OK && survey->where != NULL && !survey->is_sweep) {
        code = find_mixed_sources(survey);
    }
    if (code != SQLITE_OK) {
        results_database_fail(&survey->database, code);
        *status = SURVEY_OUTSIDE;
    }
    return *status == SURVEY_OK;
}

// --- opening -------------------------------------------------------------------------------------

static enum survey_status survey_open(struct survey *survey, const char *path)
{
    enum results_reading reading;
    int code;

    memset(survey, 0, sizeof(*survey));
    sim_arena_init(&survey->arena, 0);
    reading = results_database_open_reading(&survey->database, path);
    if (reading != RESULTS_READING) {
        return reading == RESULTS_READING_REFUSED ? SURVEY_USAGE : SURVEY_OUTSIDE;
    }
    // One transaction: a sweep that goes on meanwhile does not show in half of the figures.
    code = results_database_execute(&survey->database, "BEGIN");
    if (code != SQLITE_OK) {
        results_database_fail(&survey->database, code);
        return SURVEY_OUTSIDE;
    }
    return SURVEY_OK;
}

int survey_read_alone(struct survey *survey, const struct results_database *database,
                      int64_t sweep_id)
{
    *survey =
        (struct survey){.is_borrowed = true,
                        .database = {.connection = database->connection, .path = database->path}};
    sim_arena_init(&survey->arena, 0);
    int code = take_sweep(survey, sweep_id);

    code = code == SQLITE_OK ? survey_load(survey) : code;
    return code == SQLITE_OK ? survey_split(survey) : code;
}

// Reads the sensitivity sweeps, as far as they have runs. Unlike their parent, they are grids.
static int read_sensitivities(struct survey *survey)
{
    struct results_statement s;

    survey->sensitivities = SURVEY_NEW(survey, struct survey, SCENARIO_SWEEP_SENSITIVITIES_MAX);
    results_statement_init(&s, survey->database.connection,
                           "SELECT id FROM sweep WHERE " RESULTS_SWEEP_PARENT_SQL " = ?"
                           " AND NOT (" RESULTS_SWEEP_IS_STEPWISE_SQL ") AND EXISTS"
                           " (SELECT 1 FROM point JOIN run ON point_id = point.id"
                           "  WHERE sweep_id = sweep.id) ORDER BY name");
    results_statement_text(&s, survey->name);
    while (results_statement_row(&s)) {
        s.code = survey->n_sensitivities == SCENARIO_SWEEP_SENSITIVITIES_MAX
                     ? SQLITE_TOOBIG
                     : survey_read_alone(&survey->sensitivities[survey->n_sensitivities++],
                                         &survey->database, sqlite3_column_int64(s.statement, 0));
    }
    return results_statement_release(&s);
}

int survey_read_open(struct survey *survey, const struct results_database *database,
                     int64_t sweep_id)
{
    int code = survey_read_alone(survey, database, sweep_id);

    return code == SQLITE_OK && survey->tuning > 0 ? read_sensitivities(survey) : code;
}

static enum survey_status read_all(struct survey *survey, const char *path, const char *sweep,
                                   bool one)
{
    enum survey_status status = survey_open(survey, path);
    int code;

    if (status != SURVEY_OK || !survey_choose(survey, sweep, one, &status)) {
        return status;
    }
    code = survey_load(survey);
    if (code == SQLITE_OK) {
        code = survey_split(survey);
    }
    if (code == SQLITE_OK && survey->tuning > 0) {
        code = read_sensitivities(survey);
    }
    if (code != SQLITE_OK) {
        results_database_fail(&survey->database, code);
        return SURVEY_OUTSIDE;
    }
    if (survey->n_runs == 0) {
        results_text_format(&survey->database.message,
                            "%s: '%s' has no runs yet; run the sweep "
                            "first",
                            path, survey->name);
        return SURVEY_USAGE;
    }
    return SURVEY_OK;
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
