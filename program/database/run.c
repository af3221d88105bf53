// SPDX-License-Identifier: GPL-3.0-or-later
//
// Appending one run to the result database, in one transaction.
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "database/definition.h"
#include "database/identity.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/writer.h"

// Single runs of one scenario are the points of one sweep of kind 'run'.
static int64_t upsert_sweep(struct database *database, const struct run_view *run)
{
    char key[DATABASE_KEY_SIZE];

    database_single_runs_key(run->scenario->name, key);
    DATABASE_QUERY(database,
                   "INSERT INTO sweep(sweep_key, kind, name, about, definition, selection)"
                   " VALUES(?, 'run', ?, 'Single runs of this scenario.', '', ?)"
                   " ON CONFLICT DO NOTHING",
                   key, run->scenario->name, DATABASE_SELECTION_VERSION);
    return DATABASE_QUERY(database, "SELECT id FROM sweep WHERE sweep_key = ?", key);
}

// What distinguishes the point for people: the values that the command line set.
static void point_label(const struct scenario *scenario, struct util_text *label)
{
    for (uint32_t i = 0; scenario->cluster_set && i < scenario->n_config_paths; i++) {
        util_text_format(label, i == 0 ? "config-file=%s" : " + %s", scenario->config_paths[i]);
    }
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (value->origin == SCENARIO_OVERRIDE && strcmp(value->path, "seed") != 0) {
            util_text_format(label, "%s%s=%s", label->size > 0 ? ", " : "", value->path,
                             value->value);
        }
    }
}

static int64_t upsert_point(struct database *database, const struct run_view *run, int64_t sweep)
{
    struct util_text label;
    char key[DATABASE_KEY_SIZE];
    char *text = database_without_seed(run->scenario->canonical);

    database_point_key(run, key);
    util_text_init(&label);
    point_label(run->scenario, &label);
    DATABASE_QUERY(database,
                   "INSERT INTO point(point_key, sweep_id, label, profile, scenario,"
                   " command) VALUES(?, ?, ?, ?, ?, ?) ON CONFLICT(point_key) DO UPDATE SET"
                   " command = excluded.command WHERE command = ''",
                   key, sweep, util_text_string(&label), run_scenario_profile(run->scenario), text,
                   run->words != NULL ? run->words : "");
    util_text_release(&label);
    free(text);
    return DATABASE_QUERY(database, "SELECT id FROM point WHERE point_key = ?", key);
}

// A run of this key that the file holds already: is it the same?
static void find_run(struct database *database, const struct run_record *record, const char *key,
                     enum database_status *status)
{
    struct util_text hex;

    util_text_init(&hex);
    util_text_hex(&hex, record->facts.fingerprint, sizeof(record->facts.fingerprint));
    struct database_statement s =
        DATABASE_PREPARE(database, "SELECT fingerprint FROM run WHERE run_key = ?", key);
    *status = DATABASE_ADDED;
    if (database_statement_row(&s)) {
        const char *held = database_column_text(s.statement, 0);
        bool same = strcmp(held, util_text_string(&hex)) == 0;

        *status = same ? DATABASE_PRESENT : DATABASE_DIFFERS;
        util_text_format(&database->message, "%s: run %s is already stored%s", database->path, key,
                         same ? "; nothing was changed" : " with another fingerprint: ");
        if (!same) {
            util_text_format(&database->message,
                             "%s before, %s now. Either Recoup has changed, or the simulation "
                             "is not deterministic; nothing was changed",
                             held, util_text_string(&hex));
        }
    }
    util_text_release(&hex);
    database_statement_release(&s);
}

static void write_run(struct database *database, const struct run_view *run,
                      const struct run_record *record, const struct database_execution *execution,
                      const char *key, int64_t point)
{
    struct database_place place = {key, point, 0, run->scenario->config.seed};
    struct database_writer writer;

    database_writer_init(&writer, database, run->version);
    database_writer_add(&writer, record, &place, execution);
    database_writer_release(&writer);
}

// One run within the caller's transaction. The point is looked for once.
static void append_record(struct database *database, const struct run_view *run,
                          const struct run_record *record,
                          const struct database_execution *execution, int64_t *point,
                          enum database_status *status)
{
    char key[DATABASE_KEY_SIZE];

    database_run_key(run, key);
    find_run(database, record, key, status);
    if (*status == DATABASE_ADDED && *point == 0) {
        *point = upsert_point(database, run, upsert_sweep(database, run));
    }
    if (*status == DATABASE_ADDED) {
        write_run(database, run, record, execution, key, *point);
        util_text_format(&database->message, "%s: run %s was added", database->path, key);
    }
}

// The means of a point must not mix the results of different code.
static bool mixes_sources(struct database *database, int64_t point)
{
    return DATABASE_QUERY(
               database,
               "SELECT count(DISTINCT coalesce(source_digest, '')) FROM run WHERE point_id = ?",
               point) > 1;
}

// Ends the transaction. False: nothing was changed, and the message says why.
static bool finish(struct database *database, int64_t point)
{
    if (point != 0 && mixes_sources(database, point)) {
        database_discard(database);
        database->refused = true;
        util_text_clear(&database->message);
        util_text_format(&database->message,
                         "%s has runs of this scenario from a build with another source digest; "
                         "nothing was stored, so use another database",
                         database->path);
        return false;
    }
    if (point != 0) {
        database_summarize(database, point);
    }
    if (!database_commit(database)) {
        database_discard(database);
        return false;
    }
    return true;
}

enum database_status database_append(struct database *database, const struct run_view *run,
                                     const struct database_execution *execution)
{
    enum database_status status = DATABASE_ADDED;
    struct run_record record;
    struct util_text bytes;
    int64_t point = 0;
    int code;

    util_text_clear(&database->message);
    util_text_init(&bytes);
    run_record_write(run, &bytes);
    code = run_record_read(&record, bytes.data, bytes.size) ? SQLITE_OK : SQLITE_INTERNAL;
    util_text_release(&bytes);
    if (code != SQLITE_OK) {
        database_fail(database, code);
        return DATABASE_FAILED;
    }
    database_begin(database);
    append_record(database, run, &record, execution, &point, &status);
    run_record_release(&record);
    return finish(database, point) ? status : DATABASE_FAILED;
}

bool database_append_runs(struct database *database, struct scenario *scenario,
                          const struct run_view *like, const struct database_appended *runs,
                          uint32_t n, uint32_t counts[DATABASE_FAILED])
{
    struct run_view run = *like;
    struct util_text differs;
    int64_t point = 0;

    database_begin(database);
    run.scenario = scenario;
    memset(counts, 0, DATABASE_FAILED * sizeof(*counts));
    util_text_init(&differs);
    for (uint32_t i = 0; i < n && database->code == SQLITE_OK; i++) {
        enum database_status status = DATABASE_ADDED;

        util_text_clear(&database->message);
        if (scenario_reseed(scenario, runs[i].seed) != SCENARIO_OK) {
            database_check(database, SQLITE_NOMEM);
            break;
        }
        append_record(database, &run, runs[i].record, &runs[i].execution, &point, &status);
        counts[status] += database->code == SQLITE_OK && status != DATABASE_FAILED ? 1 : 0;
        if (status == DATABASE_DIFFERS && differs.size == 0) {
            util_text_add(&differs, util_text_string(&database->message));
        }
    }
    util_text_clear(&database->message);
    util_text_add(&database->message, util_text_string(&differs));
    util_text_release(&differs);
    return finish(database, point);
}
