// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/store.h"

#include <inttypes.h>
#include <string.h>
#include <xxhash.h>

#include "campaigns/pool/pool.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/source_digest.h"

#define COMMIT_NS INT64_C(250000000)
// Increase this when the replies of workers change.
#define CACHE_VERSION 3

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
    "CREATE TABLE IF NOT EXISTS fleet_runs("
    "  cache_key TEXT NOT NULL, name TEXT NOT NULL, content_key TEXT NOT NULL,"
    "  checksum INTEGER NOT NULL, reply BLOB NOT NULL, PRIMARY KEY(cache_key, name)) STRICT;";

static const char *const state_names[] = {
    [FLEET_NEW] = "",         [FLEET_JOB] = "tried",    [FLEET_PART] = "part",
    [FLEET_OTHER] = "no job", [FLEET_OUT] = "left out",
};

static void check(struct fleet_store *store, int code)
{
    if (code != SQLITE_OK && !store->failed) {
        results_database_fail(&store->database, code);
        store->failed = true;
    }
}

static void prepare(struct fleet_store *store, struct results_statement *s, const char *sql)
{
    *s = (struct results_statement){.code = SQLITE_ABORT};
    if (!store->failed) {
        results_statement_init(s, store->database.connection, sql);
    }
}

// Executes and releases a statement. Returns the integer that it selects, or 0.
static int64_t finish(struct fleet_store *store, struct results_statement *s)
{
    int64_t value = 0;
    while (results_statement_row(s)) {
        value = sqlite3_column_int64(s->statement, 0);
    }
    check(store, results_statement_release(s));
    return value;
}

static void begin(struct fleet_store *store)
{
    if (store->began_ns == 0 && !store->failed) {
        check(store, results_database_execute(&store->database, "BEGIN IMMEDIATE"));
        store->began_ns = campaign_clock_ns();
    }
}

void fleet_store_commit(struct fleet_store *store)
{
    if (store->began_ns != 0 && !store->failed) {
        check(store, results_database_execute(&store->database, "COMMIT"));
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

// Hashes and releases a text.
static void make_key(struct results_text *text, char key[RESULTS_KEY_SIZE])
{
    const char *part = results_text_string(text);
    results_key(&part, 1, key);
    results_text_release(text);
}

bool fleet_store_open(struct fleet_store *store, const char *path, const struct advise_input *input)
{
    const struct config *config = input->config;
    struct results_text text = {0};
    memset(store, 0, sizeof(*store));
    if (!results_database_open(&store->database, path, RESULTS_DATABASE_WAIT_MS)) {
        store->failed = true;
        return false;
    }
    check(store, results_database_execute(&store->database, schema));
    // Replies are in the layout of the machine, so that is a part of the key.
    results_text_format(&text, "%s %s %d %d\n", input->version, results_source_digest(),
                        CACHE_VERSION, __BYTE_ORDER__);
    results_text_format(&text, "%" PRIu32 " %d %" PRIu64 "\n", input->seeds,
                        input->overrides->seed_given, input->overrides->seed);
    results_text_format(&text, "%s %d %" PRIu32 " %d\n", config->version, (int)config->mode,
                        config->masters, (int)config_platform(config));
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        results_text_format(&text, "%" PRIu32 " %s: %s\n", setting->block, setting->key,
                            setting->value);
    }
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        results_text_format(&text, "%d %" PRIu32 " %d\n", (int)block->role, block->process.number,
                            (int)block->process.kind);
    }
    for (uint32_t i = 0; i < input->overrides->n_sets; i++) {
        results_text_format(&text, "%s\n", input->overrides->sets[i]);
    }
    make_key(&text, store->key);
    return !store->failed;
}

void fleet_store_key(struct fleet_store *store, const struct advise_job *job,
                     const struct advise_variant *variant, unsigned types,
                     char key[RESULTS_KEY_SIZE])
{
    struct results_text text = {0};
    results_text_format(&text, "%s %u %zu ", store->key, types, sizeof(struct results_observation));
    advise_variant_key(job, variant, &text);
    make_key(&text, key);
}

void fleet_store_decision_key(struct fleet_store *store, const struct advise_input *input,
                              const struct fleet_job *job, char key[RESULTS_KEY_SIZE])
{
    struct results_text text = {0};
    results_text_format(&text, "%s decision %s %d %" PRId64 " %zu", store->key,
                        job->facts.files_key, input->accepts_duplicates, input->failure.pause_ns,
                        sizeof(struct fleet_decision));
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        results_text_format(&text, " %a", input->rates.per_month[type]);
    }
    make_key(&text, key);
}

static void put_cache_keys(struct results_statement *s, const char *key,
                           const struct fleet_job *job)
{
    RESULTS_BIND(s, key, job->name, job->facts.content_key);
}

static int64_t checksum(const void *bytes, size_t size)
{
    return (int64_t)(XXH3_64bits(bytes, size) >> 1);
}

bool fleet_store_get(struct fleet_store *store, const char *key, const struct fleet_job *job,
                     struct results_text *reply)
{
    struct results_statement s;
    bool found = false;
    prepare(store, &s,
            "SELECT reply, checksum FROM fleet_runs"
            " WHERE cache_key = ? AND name = ? AND content_key = ?");
    put_cache_keys(&s, key, job);
    if (results_statement_row(&s)) {
        const void *bytes = sqlite3_column_blob(s.statement, 0);
        size_t size = (size_t)sqlite3_column_bytes(s.statement, 0);
        found = bytes != NULL && checksum(bytes, size) == sqlite3_column_int64(s.statement, 1);
        if (found) {
            results_text_bytes(reply, bytes, size);
        }
    }
    check(store, results_statement_release(&s));
    return found;
}

void fleet_store_put(struct fleet_store *store, const char *key, const struct fleet_job *job,
                     const void *reply, size_t size)
{
    struct results_statement s;
    begin(store);
    prepare(store, &s, "INSERT OR REPLACE INTO fleet_runs VALUES(?, ?, ?, ?, ?)");
    put_cache_keys(&s, key, job);
    RESULTS_BIND(&s, checksum(reply, size));
    if (s.code == SQLITE_OK) {
        s.code = sqlite3_bind_blob64(s.statement, s.next++, reply, size, SQLITE_STATIC);
    }
    (void)finish(store, &s);
}

// --- results -------------------------------------------------------------------------------------

static int64_t write_fleet(struct fleet_store *store, const struct advice *advice)
{
    struct results_statement s;
    char key[RESULTS_KEY_SIZE];
    fleet_store_key(store, &advice->job, &(struct advise_variant){.plan = &advice->plan}, 0, key);
    prepare(store, &s,
            "INSERT INTO fleet(fleet_key, recoup, config, runs) VALUES(?, ?, ?, ?)"
            " ON CONFLICT(fleet_key) DO UPDATE SET runs = excluded.runs RETURNING id");
    RESULTS_BIND(&s, key, advice->job.input.version, advice->job.context.config_path,
                 advice->job.input.seeds);
    return finish(store, &s);
}

// Writes a job without cases, and returns its id.
static int64_t write_job(struct fleet_store *store, int64_t fleet_id, const struct fleet_job *job)
{
    const struct fleet_facts *facts = &job->facts;
    struct results_statement s;
    prepare(store, &s,
            "INSERT INTO fleet_job(fleet_id, name, size, modified_ns, state, stages,"
            " subtasks, slots, start_ns, end_ns, makespan_ns, message)"
            " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
            " ON CONFLICT(fleet_id, name) DO UPDATE SET size = excluded.size,"
            " modified_ns = excluded.modified_ns, state = excluded.state,"
            " stages = excluded.stages, subtasks = excluded.subtasks,"
            " slots = excluded.slots, start_ns = excluded.start_ns,"
            " end_ns = excluded.end_ns, makespan_ns = excluded.makespan_ns,"
            " message = excluded.message RETURNING id");
    RESULTS_BIND(&s, fleet_id, job->name, job->size, job->modified_ns, state_names[facts->state],
                 facts->stages, facts->subtasks, facts->slots,
                 results_optional(facts->start_ns != FLEET_NO_TIME, facts->start_ns),
                 results_optional(facts->end_ns != FLEET_NO_TIME, facts->end_ns),
                 facts->makespan_ns, facts->message);
    int64_t id = finish(store, &s);
    prepare(store, &s, "DELETE FROM fleet_case WHERE job_id = ?");
    RESULTS_BIND(&s, id);
    (void)finish(store, &s);
    return id;
}

static void write_cases(struct fleet_store *store, int64_t job_id, const struct hazard_report *plan,
                        const struct fleet_case *cases)
{
    struct results_statement s;
    prepare(store, &s, "INSERT INTO fleet_case VALUES(?, ?, ? || ?, ?, ?, ?, ?, ?, ?, ?)");
    for (uint32_t n = 0; n < FLEET_WITHOUT + plan->n_findings; n++) {
        RESULTS_EXECUTE(&s, job_id, n,
                        n == FLEET_TODAY   ? "today"
                        : n == FLEET_LINES ? "all lines"
                                           : "without ",
                        n >= FLEET_WITHOUT ? plan->findings[n - FLEET_WITHOUT].hazard->name : "",
                        cases[n].runs, cases[n].unfinished, cases[n].faultless_ns,
                        cases[n].delay_ns, cases[n].lost_ns, cases[n].later_ns,
                        cases[n].later_sd_ns);
    }
    check(store, results_statement_release(&s));
}

void fleet_store_write(struct fleet_store *store, const struct fleet_answer *answer)
{
    begin(store);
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
