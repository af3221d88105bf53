// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/store.h"

#include <stdio.h>
#include <string.h>

#include "results/database/parts.h"

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS fleet("
    "  id INTEGER PRIMARY KEY, fleet_key TEXT NOT NULL UNIQUE, recoup TEXT NOT NULL,"
    "  config TEXT NOT NULL, runs INTEGER NOT NULL) STRICT;"
    "CREATE TABLE IF NOT EXISTS fleet_job("
    "  id INTEGER PRIMARY KEY, fleet_id INTEGER NOT NULL REFERENCES fleet(id),"
    "  name TEXT NOT NULL, size INTEGER NOT NULL, modified_ns INTEGER NOT NULL,"
    "  state TEXT NOT NULL CHECK(state IN ('tried', 'part', 'no job', 'left out')),"
    "  stages INTEGER NOT NULL, subtasks INTEGER NOT NULL, slots INTEGER NOT NULL,"
    "  start_ns INTEGER, end_ns INTEGER, makespan_ns INTEGER NOT NULL, message TEXT NOT NULL,"
    "  UNIQUE(fleet_id, name)) STRICT;"
    "CREATE TABLE IF NOT EXISTS fleet_case("
    "  job_id INTEGER NOT NULL REFERENCES fleet_job(id), n INTEGER NOT NULL,"
    "  configuration TEXT NOT NULL, runs INTEGER NOT NULL, unfinished INTEGER NOT NULL,"
    "  undisturbed_ns INTEGER NOT NULL, delay_ns INTEGER NOT NULL, lost_work_ns INTEGER NOT NULL,"
    "  later_ns INTEGER NOT NULL, later_sd_ns INTEGER NOT NULL, PRIMARY KEY(job_id, n))"
    "  STRICT, WITHOUT ROWID;";

static const char *const state_names[] = {
    [FLEET_NEW] = "",          [FLEET_TRIED] = "tried",  [FLEET_PART] = "part",
    [FLEET_OTHER] = "no job", [FLEET_OUT] = "left out",
};

static enum fleet_state find_state(const char *name)
{
    enum fleet_state state = FLEET_OUT;

    while (state != FLEET_NEW && strcmp(name, state_names[state]) != 0) {
        state--;
    }
    return state;
}

static bool failed(struct fleet_store *store, int code)
{
    if (code != SQLITE_OK) {
        results_database_fail(store->database, code);
    }
    return code != SQLITE_OK;
}

static int add_fleet(struct fleet_store *store, const char *key, const struct fleet_answer *answer)
{
    struct results_statement s;
    int code;

    results_statement_init(&s, store->database->connection,
                           "INSERT INTO fleet(fleet_key, recoup, config, runs) VALUES(?, ?, ?, ?)"
                           " ON CONFLICT DO NOTHING");
    results_statement_text(&s, key);
    results_statement_text(&s, answer->advice.version);
    results_statement_text(&s, answer->advice.file->path);
    results_statement_i64(&s, answer->runs);
    results_statement_execute(&s);
    code = results_statement_release(&s);
    if (code != SQLITE_OK) {
        return code;
    }
    results_statement_init(&s, store->database->connection,
                           "SELECT id FROM fleet WHERE fleet_key = ?");
    results_statement_text(&s, key);
    if (results_statement_row(&s)) {
        store->fleet = sqlite3_column_int64(s.statement, 0);
    }
    return results_statement_release(&s);
}

bool fleet_store_open(struct fleet_store *store, struct results_database *database, const char *key,
                      const struct fleet_answer *answer)
{
    int code = results_database_execute(database, schema);

    memset(store, 0, sizeof *store);
    store->database = database;
    if (failed(store, code) || failed(store, add_fleet(store, key, answer))) {
        return false;
    }
    results_statement_init(&store->find, database->connection,
                           "SELECT id, state, stages, subtasks, slots, start_ns, end_ns,"
                           " makespan_ns, message FROM fleet_job"
                           " WHERE fleet_id = ? AND name = ? AND size = ? AND modified_ns = ?");
    results_statement_init(&store->cases, database->connection,
                           "SELECT n, runs, unfinished, undisturbed_ns, delay_ns, lost_work_ns,"
                           " later_ns, later_sd_ns FROM fleet_case WHERE job_id = ? ORDER BY n");
    results_statement_init(&store->remove_cases, database->connection,
                           "DELETE FROM fleet_case WHERE job_id IN"
                           " (SELECT id FROM fleet_job WHERE fleet_id = ? AND name = ?)");
    results_statement_init(&store->add_job, database->connection,
                           "INSERT INTO fleet_job(fleet_id, name, size, modified_ns, state, stages,"
                           " subtasks, slots, start_ns, end_ns, makespan_ns, message)"
                           " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
                           " ON CONFLICT(fleet_id, name) DO UPDATE SET size = excluded.size,"
                           " modified_ns = excluded.modified_ns, state = excluded.state,"
                           " stages = excluded.stages, subtasks = excluded.subtasks,"
                           " slots = excluded.slots, start_ns = excluded.start_ns,"
                           " end_ns = excluded.end_ns, makespan_ns = excluded.makespan_ns,"
                           " message = excluded.message");
    results_statement_init(&store->add_case, database->connection,
                           "INSERT INTO fleet_case SELECT id, ?, ?, ?, ?, ?, ?, ?, ?, ?"
                           " FROM fleet_job WHERE fleet_id = ? AND name = ?");
    return !failed(store, store->find.code) && !failed(store, store->cases.code) &&
           !failed(store, store->remove_cases.code) && !failed(store, store->add_job.code) &&
           !failed(store, store->add_case.code);
}

void fleet_store_release(struct fleet_store *store)
{
    // Their errors have been reported where they came.
    (void)results_statement_release(&store->find);
    (void)results_statement_release(&store->cases);
    (void)results_statement_release(&store->remove_cases);
    (void)results_statement_release(&store->add_job);
    (void)results_statement_release(&store->add_case);
}

// --- reading -------------------------------------------------------------------------------------

static uint32_t column_u32(sqlite3_stmt *row, int column)
{
    int64_t value = sqlite3_column_int64(row, column);

    return value < 0 ? 0 : value > UINT32_MAX ? UINT32_MAX : (uint32_t)value;
}

static int64_t column_time(sqlite3_stmt *row, int column)
{
    return sqlite3_column_type(row, column) == SQLITE_NULL ? FLEET_NO_TIME
                                                           : sqlite3_column_int64(row, column);
}

static void read_cases(struct fleet_store *store, int64_t row, struct fleet_facts *facts)
{
    struct results_statement *s = &store->cases;

    results_statement_i64(s, row);
    while (results_statement_row(s)) {
        // The tables may be another program's by now.
        if (sqlite3_column_int64(s->statement, 0) != facts->n_cases ||
            facts->n_cases == FLEET_CASES_MAX) {
            facts->state = FLEET_NEW;
            break;
        }
        facts->cases[facts->n_cases++] =
            (struct fleet_case){column_u32(s->statement, 1),
                                column_u32(s->statement, 2),
                                sqlite3_column_int64(s->statement, 3),
                                sqlite3_column_int64(s->statement, 4),
                                sqlite3_column_int64(s->statement, 5),
                                sqlite3_column_int64(s->statement, 6),
                                sqlite3_column_int64(s->statement, 7)};
    }
    results_statement_again(s);
}

bool fleet_store_read(struct fleet_store *store, struct fleet_job *job)
{
    struct results_statement *s = &store->find;
    struct fleet_facts *facts = &job->facts;

    results_statement_i64(s, store->fleet);
    results_statement_text(s, job->name);
    results_statement_u64(s, job->size);
    results_statement_i64(s, job->modified_ns);
    if (results_statement_row(s)) {
        sqlite3_stmt *row = s->statement;

        facts->state = find_state(results_column_text(row, 1));
        facts->stages = column_u32(row, 2);
        facts->subtasks = (uint64_t)sqlite3_column_int64(row, 3);
        facts->slots = (uint64_t)sqlite3_column_int64(row, 4);
        facts->start_ns = column_time(row, 5);
        facts->end_ns = column_time(row, 6);
        facts->makespan_ns = sqlite3_column_int64(row, 7);
        (void)snprintf(facts->message, sizeof facts->message, "%s", results_column_text(row, 8));
        read_cases(store, sqlite3_column_int64(row, 0), facts);
    }
    results_statement_again(s);
    return !failed(store, s->code) && !failed(store, store->cases.code);
}

// --- writing -------------------------------------------------------------------------------------

static void put_time(struct results_statement *s, int64_t time_ns)
{
    if (time_ns == FLEET_NO_TIME) {
        results_statement_null(s);
    } else {
        results_statement_i64(s, time_ns);
    }
}

static void write_case(struct fleet_store *store, const struct fleet_answer *answer,
                       const struct fleet_job *job, uint32_t n)
{
    const struct fleet_case *one = &job->facts.cases[n];
    struct results_statement *s = &store->add_case;
    char name[64] = "today";

    if (n == FLEET_LINES) {
        (void)snprintf(name, sizeof name, "all lines");
    } else if (n >= FLEET_WITHOUT) {
        (void)snprintf(name, sizeof name, "without %s",
                       answer->advice.remedies[n - FLEET_WITHOUT].finding.rule->id);
    }
    results_statement_i64(s, n);
    results_statement_text(s, name);
    results_statement_i64(s, one->runs);
    results_statement_i64(s, one->unfinished);
    results_statement_i64(s, one->undisturbed_ns);
    results_statement_i64(s, one->delay_ns);
    results_statement_i64(s, one->lost_ns);
    results_statement_i64(s, one->later_ns);
    results_statement_i64(s, one->later_sd_ns);
    results_statement_i64(s, store->fleet);
    results_statement_text(s, job->name);
    results_statement_execute(s);
}

bool fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer,
                       const struct fleet_job *job)
{
    const struct fleet_facts *facts = &job->facts;
    struct results_statement *s = &store->remove_cases;

    results_statement_i64(s, store->fleet);
    results_statement_text(s, job->name);
    results_statement_execute(s);
    s = &store->add_job;
    results_statement_i64(s, store->fleet);
    results_statement_text(s, job->name);
    results_statement_u64(s, job->size);
    results_statement_i64(s, job->modified_ns);
    results_statement_text(s, state_names[facts->state]);
    results_statement_i64(s, facts->stages);
    results_statement_u64(s, facts->subtasks);
    results_statement_u64(s, facts->slots);
    put_time(s, facts->start_ns);
    put_time(s, facts->end_ns);
    results_statement_i64(s, facts->makespan_ns);
    results_statement_text(s, facts->message);
    results_statement_execute(s);
    for (uint32_t n = 0; n < facts->n_cases; n++) {
        write_case(store, answer, job, n);
    }
    return !failed(store, store->remove_cases.code) && !failed(store, s->code) &&
           !failed(store, store->add_case.code);
}
