// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/hash.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "database/parts.h"
#include "database/query.h"
#include "sim/fingerprint.h"

static void feed_u64(XXH3_state_t *state, uint64_t value)
{
    unsigned char bytes[8];

    for (uint32_t i = 0; i < sizeof(bytes); i++) {
        bytes[i] = (unsigned char)(value >> (8 * i));
    }
    (void)XXH3_128bits_update(state, bytes, sizeof(bytes));
}

static void feed_text(XXH3_state_t *state, const char *text, size_t size)
{
    feed_u64(state, size);
    (void)XXH3_128bits_update(state, text, size);
}

// A value with its type before it; all are integers, texts or null.
static void feed_value(XXH3_state_t *state, sqlite3_stmt *statement, int column)
{
    int type = sqlite3_column_type(statement, column);

    feed_u64(state, (uint64_t)type);
    if (type == SQLITE_INTEGER) {
        feed_u64(state, (uint64_t)sqlite3_column_int64(statement, column));
    } else if (type != SQLITE_NULL) {
        const char *text = database_column_text(statement, column);

        feed_text(state, text, (size_t)sqlite3_column_bytes(statement, column));
    }
}

static void feed_rows(struct database *database, XXH3_state_t *state, const char *sql)
{
    uint64_t rows = 0;

    struct database_statement s = DATABASE_PREPARE(database, sql);
    while (database_statement_row(&s)) {
        int columns = sqlite3_column_count(s.statement);

        for (int i = 0; i < columns; i++) {
            feed_value(state, s.statement, i);
        }
        rows++;
    }
    feed_u64(state, rows);
    database_statement_release(&s);
}

// Whether no run has a value there: a metric that is newer than the runs.
static bool is_empty(struct database *database, const char *column)
{
    struct util_text sql;

    util_text_init(&sql);
    util_text_format(&sql, "SELECT EXISTS (SELECT 1 FROM run WHERE \"%s\" IS NOT NULL)", column);
    int64_t values = DATABASE_QUERY(database, util_text_string(&sql));
    util_text_release(&sql);
    return values == 0;
}

// All columns of `run` but the row numbers, by name: a migrated file has them in another order. The
// same runs have the same hash in every release: of the program that made them only its model
// counts, and a metric that they lack does not.
static void feed_runs(struct database *database, XXH3_state_t *state)
{
    struct util_text sql;

    util_text_init(&sql);
    util_text_add(&sql, "SELECT point_key");
    struct database_statement s = DATABASE_PREPARE(
        database, "SELECT name, \"notnull\" OR name IN ('job_faultless_makespan_ns',"
                  " 'job_delay_ns') FROM pragma_table_info('run') WHERE name NOT IN"
                  " ('id', 'point_id', 'model', 'source_digest') ORDER BY name");
    while (database_statement_row(&s)) {
        const char *name = database_column_text(s.statement, 0);

        if (sqlite3_column_int(s.statement, 1) == 0 && is_empty(database, name)) {
            continue;
        }
        if (strcmp(name, "recoup") == 0) {
            util_text_add(&sql, ", iif(run.model = 1, '0.1.0', 'model ' || run.model)");
        } else {
            util_text_format(&sql, ", run.\"%s\"", name);
        }
        feed_text(state, name, strlen(name));
    }
    database_statement_release(&s);
    util_text_add(&sql, " FROM run JOIN point ON point.id = run.point_id ORDER BY run_key");
    feed_rows(database, state, util_text_string(&sql));
    util_text_release(&sql);
}

// Runs of earlier releases have no such rows, and keep their hash.
static void feed_faults(struct database *database, XXH3_state_t *state)
{
    if (DATABASE_QUERY(database, "SELECT EXISTS (SELECT 1 FROM fault)") != 0) {
        feed_rows(database, state,
                  "SELECT run_key, n, name, injections, at_ns, operations FROM fault"
                  " JOIN run ON run.id = run_id ORDER BY run_key, n");
    }
}

bool database_content_hash(struct database *database, char hash[DATABASE_KEY_SIZE])
{
    static const char *const queries[] = {
        // The origin has paths, which depend on where the sweep ran.
        "SELECT sweep_key, kind, name, about, iif(instr(definition, ',\"origin\":{'),"
        " substr(definition, 1, instr(definition, ',\"origin\":{') - 1) || '}', definition)"
        " FROM sweep ORDER BY sweep_key",
        "SELECT point_key, sweep_key, label, profile, scenario, n FROM point"
        " JOIN sweep ON sweep.id = sweep_id ORDER BY point_key",
        "SELECT sweep_key, n, axis.name, path, axis.kind, unit FROM axis"
        " JOIN sweep ON sweep.id = sweep_id ORDER BY sweep_key, n",
        "SELECT point_key, axis.n, text, value FROM axis_value JOIN axis ON axis.id = axis_id"
        " JOIN point ON point.id = point_id ORDER BY point_key, axis.n",
        "SELECT run_key, stage, cause, ns, attempts FROM lost_work JOIN run ON run.id = run_id"
        " ORDER BY run_key, stage, cause",
        "SELECT run_key, n, at_ns, outage_ns, detect_ns, elect_ns, start_ns, replay_ns,"
        " wait_workers_ns, reconcile_ns, redeploy_ns, result, failover.events_replayed,"
        " finished_recovered, failover.finished_forgotten FROM failover"
        " JOIN run ON run.id = run_id ORDER BY run_key, n",
        "SELECT run_key, n, invariant, hazard, at_ns, event, message FROM finding"
        " JOIN run ON run.id = run_id ORDER BY run_key, n"};
    XXH128_canonical_t digest;
    XXH3_state_t state;

    XXH3_INITSTATE(&state);
    (void)XXH3_128bits_reset(&state);
    feed_runs(database, &state);
    for (size_t i = 0; i < sizeof(queries) / sizeof(queries[0]); i++) {
        feed_rows(database, &state, queries[i]);
    }
    feed_faults(database, &state);
    if (database->code != SQLITE_OK) {
        database_fail(database, database->code);
        return false;
    }
    XXH128_canonicalFromHash(&digest, XXH3_128bits_digest(&state));
    sim_fingerprint_hex(digest.digest, hash);
    return true;
}
