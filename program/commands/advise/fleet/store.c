// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/fleet/store.h"

#include <inttypes.h>
#include <string.h>
#include <xxhash.h>

#include "database/identity.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/source_digest.h"
#include "experiment/pool/pool.h"
#include "util/allocate.h"

#define COMMIT_NS INT64_C(250000000)
// Increase this when the rule of the advice or struct fleet_decision changes.
#define DECISION_VERSION 6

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
    "  STRICT, WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS fleet_decision("
    "  id INTEGER PRIMARY KEY, checksum INTEGER NOT NULL, content BLOB NOT NULL) STRICT;";

static const char *const state_names[] = {
    [FLEET_NEW] = "",         [FLEET_JOB] = "tried",    [FLEET_PART] = "part",
    [FLEET_OTHER] = "no job", [FLEET_OUT] = "left out",
};

void fleet_store_begin(struct fleet_store *store)
{
    if (store->began_ns == 0) {
        (void)database_begin(&store->database);
        store->began_ns = pool_clock_ns();
    }
}

void fleet_store_commit(struct fleet_store *store)
{
    if (store->began_ns != 0) {
        database_script(&store->database, "COMMIT");
    }
    store->began_ns = 0;
}

void fleet_store_commit_if_due(struct fleet_store *store, int64_t now_ns)
{
    if (now_ns - store->began_ns >= COMMIT_NS) {
        fleet_store_commit(store);
    }
}

// --- the cache -----------------------------------------------------------------------------------

bool fleet_store_open(struct fleet_store *store, const char *path, const struct advise_input *input)
{
    const struct config *config = input->config;
    struct util_text text = {0};
    memset(store, 0, sizeof(*store));
    if (!database_open(&store->database, path, DATABASE_WAIT_MS)) {
        return false;
    }
    fleet_store_begin(store);
    database_script(&store->database, schema);
    fleet_store_commit(store);
    util_text_format(&text, "%s %s\n", input->version, database_source_digest());
    util_text_format(&text, "%" PRIu32 " %d %" PRIu64 "\n", input->seeds,
                     input->overrides->seed_given, input->overrides->seed);
    util_text_format(&text, "%s %d %" PRIu32 " %d\n", config->version, (int)config->mode,
                     config->masters, (int)config_platform(config));
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        util_text_format(&text, "%" PRIu32 " %s: %s\n", setting->block, setting->key,
                         setting->value);
    }
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        util_text_format(&text, "%d %" PRIu32 " %d\n", (int)block->role, block->process.number,
                         (int)block->process.kind);
    }
    for (uint32_t i = 0; i < input->overrides->n_sets; i++) {
        util_text_format(&text, "%s\n", input->overrides->sets[i]);
    }
    const char *whole = util_text_string(&text);

    database_key(&whole, 1, store->key);
    util_text_release(&text);
    return true;
}

int64_t fleet_store_decision_id(const struct fleet_store *store, const struct advise_input *input,
                                const struct fleet_job *job)
{
    struct util_text text = {0};

    // A decision has the layout of this machine.
    util_text_format(&text, "%s %s %d %" PRId64 " %d %d %zu", store->key, job->facts.identity,
                     input->accepts_duplicates, input->failure.pause_ns, DECISION_VERSION,
                     __BYTE_ORDER__, sizeof(struct fleet_decision));
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        util_text_format(&text, " %a", input->rates.per_month[type]);
    }
    const int64_t id = database_cell_id(job->name, util_text_string(&text), "decision");

    util_text_release(&text);
    return id;
}

int64_t fleet_store_cell_id(const struct fleet_store *store, const struct fleet_job *job,
                            int64_t decision_id, const struct advise_cell *cell)
{
    char *scenario = util_format("%s %s %" PRId64 " %s", store->key, job->facts.identity,
                                 decision_id, job->name);
    const int64_t id =
        database_cell_id(scenario, cell->key, scenario_failure_info(cell->type)->word);

    free(scenario);
    return id;
}

static int64_t checksum(const void *bytes, size_t size)
{
    return (int64_t)(XXH3_64bits(bytes, size) >> 1);
}

struct fleet_decision *fleet_store_read_decision(struct fleet_store *store, int64_t id)
{
    struct fleet_decision *decision = NULL;
    struct database_statement s = DATABASE_PREPARE(
        &store->database, "SELECT content, checksum FROM fleet_decision WHERE id = ?", id);

    if (database_statement_row(&s)) {
        const void *bytes = sqlite3_column_blob(s.statement, 0);
        const size_t size = (size_t)sqlite3_column_bytes(s.statement, 0);

        if (bytes != NULL && checksum(bytes, size) == sqlite3_column_int64(s.statement, 1)) {
            decision = fleet_decision_read(bytes, size);
        }
    }
    (void)database_statement_release(&s);
    return decision;
}

void fleet_store_write_decision(struct fleet_store *store, int64_t id, const void *bytes,
                                size_t size)
{
    struct database_statement s =
        DATABASE_PREPARE(&store->database, "INSERT OR REPLACE INTO fleet_decision VALUES(?, ?, ?)",
                         id, checksum(bytes, size));

    database_check(&store->database,
                   sqlite3_bind_blob64(s.statement, 3, bytes, size, SQLITE_STATIC));
    database_statement_execute(&s);
    (void)database_statement_release(&s);
}

// --- results -------------------------------------------------------------------------------------

static int64_t write_fleet(struct fleet_store *store, const struct advice *advice)
{
    char *plan = advise_variant_key(&advice->job, &(struct advise_variant){.plan = &advice->plan});
    const char *const parts[] = {store->key, plan};
    char key[DATABASE_KEY_SIZE];

    database_key(parts, 2, key);
    free(plan);
    return DATABASE_QUERY(&store->database,
                          "INSERT INTO fleet(fleet_key, recoup, config, runs) VALUES(?, ?, ?, ?)"
                          " ON CONFLICT(fleet_key) DO UPDATE SET runs = excluded.runs RETURNING id",
                          key, advice->job.input.version, advice->job.context.config_path,
                          advice->job.input.seeds);
}

// Writes a job without cases, and returns its id.
static int64_t write_job(struct fleet_store *store, int64_t fleet_id, const struct fleet_job *job)
{
    const struct fleet_facts *facts = &job->facts;
    struct database_statement s = DATABASE_PREPARE(
        &store->database, "INSERT INTO fleet_job(fleet_id, name, size, modified_ns, state, stages,"
                          " subtasks, slots, start_ns, end_ns, makespan_ns, message)"
                          " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
                          " ON CONFLICT(fleet_id, name) DO UPDATE SET size = excluded.size,"
                          " modified_ns = excluded.modified_ns, state = excluded.state,"
                          " stages = excluded.stages, subtasks = excluded.subtasks,"
                          " slots = excluded.slots, start_ns = excluded.start_ns,"
                          " end_ns = excluded.end_ns, makespan_ns = excluded.makespan_ns,"
                          " message = excluded.message RETURNING id");
    DATABASE_BIND(&s, fleet_id, job->name, job->size, job->modified_ns, state_names[facts->state],
                  facts->stages, facts->subtasks, facts->slots,
                  database_optional(facts->start_ns != FLEET_NO_TIME, facts->start_ns),
                  database_optional(facts->end_ns != FLEET_NO_TIME, facts->end_ns),
                  facts->makespan_ns, facts->message);
    const int64_t id = database_statement_row(&s) ? sqlite3_column_int64(s.statement, 0) : 0;

    (void)database_statement_release(&s);
    DATABASE_QUERY(&store->database, "DELETE FROM fleet_case WHERE job_id = ?", id);
    return id;
}

static void write_cases(struct fleet_store *store, int64_t job_id, const struct hazard_report *plan,
                        const struct fleet_case *cases)
{
    struct database_statement s = DATABASE_PREPARE(
        &store->database, "INSERT INTO fleet_case VALUES(?, ?, ? || ?, ?, ?, ?, ?, ?, ?, ?)");
    for (uint32_t n = 0; n < FLEET_WITHOUT + plan->n_findings; n++) {
        DATABASE_EXECUTE(&s, job_id, n,
                         n == FLEET_TODAY   ? "today"
                         : n == FLEET_LINES ? "all lines"
                                            : "without ",
                         n >= FLEET_WITHOUT ? plan->findings[n - FLEET_WITHOUT].hazard->name : "",
                         cases[n].runs, cases[n].unfinished, cases[n].faultless_ns,
                         cases[n].delay_ns, cases[n].lost_ns, cases[n].later_ns,
                         cases[n].later_sd_ns);
    }
    (void)database_statement_release(&s);
}

void fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer)
{
    fleet_store_begin(store);
    int64_t fleet_id = write_fleet(store, answer->advice);
    for (uint32_t i = 0; i < answer->n_jobs; i++) {
        const struct fleet_job *job = &answer->jobs[i];
        if (job->cases != NULL) {
            write_cases(store, write_job(store, fleet_id, job), &answer->advice->plan, job->cases);
        } else if (job->facts.state != FLEET_NEW && job->facts.state != FLEET_JOB) {
            (void)write_job(store, fleet_id, job);
        }
    }
    fleet_store_commit(store);
}
