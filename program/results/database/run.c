// SPDX-License-Identifier: GPL-3.0-or-later
//
// Appending one run to the result database, in one transaction.
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/database/identity.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/writer.h"
#include "scenarios/config/config.h"

// Single runs of one scenario are the points of one sweep of kind 'run'.
static int64_t upsert_sweep(struct results_database *database, const struct results_run *run)
{
    char key[RESULTS_KEY_SIZE];

    results_single_runs_key(run->scenario->name, key);
    RESULTS_QUERY(database,
                  "INSERT INTO sweep(sweep_key, kind, name, about, definition, selection)"
                  " VALUES(?, 'run', ?, 'Single runs of this scenario.', '', ?)"
                  " ON CONFLICT DO NOTHING",
                  key, run->scenario->name, RESULTS_SELECTION_VERSION);
    return RESULTS_QUERY(database, "SELECT id FROM sweep WHERE sweep_key = ?", key);
}

// What distinguishes the point for people: the values that the command line set.
static void point_label(const struct scenario *scenario, struct results_text *label)
{
    for (uint32_t i = 0; scenario->cluster_set && i < scenario->n_config_paths; i++) {
        results_text_format(label, i == 0 ? "config-file=%s" : " + %s", scenario->config_paths[i]);
    }
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (value->origin == SCENARIO_OVERRIDE && strcmp(value->path, "seed") != 0) {
            results_text_format(label, "%s%s=%s", label->size > 0 ? ", " : "", value->path,
                                value->value);
        }
    }
}

static int64_t upsert_point(struct results_database *database, const struct results_run *run,
                            int64_t sweep)
{
    struct results_text label;
    char key[RESULTS_KEY_SIZE];
    char *text = results_without_seed(run->scenario->canonical);

    results_point_key(run, key);
    results_text_init(&label);
    point_label(run->scenario, &label);
    RESULTS_QUERY(database,
                  "INSERT INTO point(point_key, sweep_id, label, profile, scenario,"
                  " command) VALUES(?, ?, ?, ?, ?, ?) ON CONFLICT(point_key) DO UPDATE SET"
                  " command = excluded.command WHERE command = ''",
                  key, sweep, results_text_string(&label), results_scenario_profile(run->scenario),
                  text, run->words != NULL ? run->words : "");
    results_text_release(&label);
    free(text);
    return RESULTS_QUERY(database, "SELECT id FROM point WHERE point_key = ?", key);
}

// A run of this key that the file holds already: is it the same?
static void find_run(struct results_database *database, const struct results_record *record,
                     const char *key, enum results_database_status *status)
{
    struct results_text hex;

    results_text_init(&hex);
    results_text_hex(&hex, record->facts.fingerprint, sizeof(record->facts.fingerprint));
    struct results_statement s =
        RESULTS_PREPARE(database, "SELECT fingerprint FROM run WHERE run_key = ?", key);
    *status = RESULTS_DATABASE_ADDED;
    if (results_statement_row(&s)) {
        const char *held = results_column_text(s.statement, 0);
        bool same = strcmp(held, results_text_string(&hex)) == 0;

        *status = same ? RESULTS_DATABASE_PRESENT : RESULTS_DATABASE_DIFFERS;
        results_text_format(&database->message, "%s: run %s is already stored%s", database->path,
                            key, same ? "; nothing was changed" : " with another fingerprint: ");
        if (!same) {
            results_text_format(&database->message,
                                "%s before, %s now. Either Recoup has changed, or the simulation "
                                "is not deterministic; nothing was changed",
                                held, results_text_string(&hex));
        }
    }
    results_text_release(&hex);
    results_statement_release(&s);
}

static void write_run(struct results_database *database, const struct results_run *run,
                      const struct results_record *record,
                      const struct results_execution *execution, const char *key, int64_t point)
{
    struct results_place place = {key, point, 0, run->scenario->config.seed};
    struct results_writer writer;

    results_writer_init(&writer, database, run->version);
    results_writer_add(&writer, record, &place, execution);
    results_writer_release(&writer);
}

// One run within the caller's transaction. The point is looked for once.
static void append_record(struct results_database *database, const struct results_run *run,
                          const struct results_record *record,
                          const struct results_execution *execution, int64_t *point,
                          enum results_database_status *status)
{
    char key[RESULTS_KEY_SIZE];

    results_run_key(run, key);
    find_run(database, record, key, status);
    if (*status == RESULTS_DATABASE_ADDED && *point == 0) {
        *point = upsert_point(database, run, upsert_sweep(database, run));
    }
    if (*status == RESULTS_DATABASE_ADDED) {
        write_run(database, run, record, execution, key, *point);
        results_text_format(&database->message, "%s: run %s was added", database->path, key);
    }
}

// The means of a point must not mix the results of different code.
static bool mixes_sources(struct results_database *database, int64_t point)
{
    return RESULTS_QUERY(
               database,
               "SELECT count(DISTINCT coalesce(source_digest, '')) FROM run WHERE point_id = ?",
               point) > 1;
}

// Ends the transaction. False: nothing was changed, and the message says why.
static bool finish(struct results_database *database, int64_t point)
{
    if (point != 0 && mixes_sources(database, point)) {
        results_database_discard(database);
        database->refused = true;
        results_text_clear(&database->message);
        results_text_format(&database->message,
                            "%s has runs of this scenario from a build with another source digest; "
                            "nothing was stored, so use another database",
                            database->path);
        return false;
    }
    if (point != 0) {
        results_database_summarize(database, point);
    }
    if (!results_database_commit(database)) {
        results_database_discard(database);
        return false;
    }
    return true;
}

enum results_database_status results_database_append(struct results_database *database,
                                                     const struct results_run *run,
                                                     const struct results_execution *execution)
{
    enum results_database_status status = RESULTS_DATABASE_ADDED;
    struct results_record record;
    struct results_text bytes;
    int64_t point = 0;
    int code;

    results_text_clear(&database->message);
    results_text_init(&bytes);
    results_record_write(run, &bytes);
    code = results_record_read(&record, bytes.data, bytes.size) ? SQLITE_OK : SQLITE_INTERNAL;
    results_text_release(&bytes);
    if (code != SQLITE_OK) {
        results_database_fail(database, code);
        return RESULTS_DATABASE_FAILED;
    }
    results_database_begin(database);
    append_record(database, run, &record, execution, &point, &status);
    results_record_release(&record);
    return finish(database, point) ? status : RESULTS_DATABASE_FAILED;
}

bool results_database_append_runs(struct results_database *database, struct scenario *scenario,
                                  const struct results_run *like, const struct results_append *runs,
                                  uint32_t n, uint32_t counts[RESULTS_DATABASE_FAILED])
{
    struct results_run run = *like;
    struct results_text differs;
    int64_t point = 0;

    results_database_begin(database);
    run.scenario = scenario;
    memset(counts, 0, RESULTS_DATABASE_FAILED * sizeof(*counts));
    results_text_init(&differs);
    for (uint32_t i = 0; i < n && database->code == SQLITE_OK; i++) {
        enum results_database_status status = RESULTS_DATABASE_ADDED;

        results_text_clear(&database->message);
        if (scenario_reseed(scenario, runs[i].seed) != SCENARIO_OK) {
            results_database_check(database, SQLITE_NOMEM);
            break;
        }
        append_record(database, &run, runs[i].record, &runs[i].execution, &point, &status);
        counts[status] += database->code == SQLITE_OK && status != RESULTS_DATABASE_FAILED ? 1 : 0;
        if (status == RESULTS_DATABASE_DIFFERS && differs.size == 0) {
            results_text_add(&differs, results_text_string(&database->message));
        }
    }
    results_text_clear(&database->message);
    results_text_add(&database->message, results_text_string(&differs));
    results_text_release(&differs);
    return finish(database, point);
}
