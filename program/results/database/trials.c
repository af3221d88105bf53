// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "results/database/trials.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <zlib.h>

#include "results/database/identity.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/source_digest.h"
#include "util/allocate.h"
#include "util/array.h"

// The 64-bit words of a run. They are stored least significant byte first, and compressed.
enum {
    SEED,
    POSITION,
    OUTCOME,
    CAUSE,
    IS_CUT_EARLY,
    IS_WRONG,
    LACKS_ROWS,
    IS_HIT,
    DAMAGED,
    BUSY,
    HAS_COSTS,
    FIRST_COST
};
#define WORDS ((size_t)FIRST_COST + RESULTS_COST_COUNT)
#define RUN_BYTES (WORDS * sizeof(uint64_t))

struct results_trial {
    char key[RESULTS_KEY_SIZE];
    unsigned char *bytes;
    size_t size;
    bool is_used, is_pending;
};

void results_trial_key(const char *canonical, const char *failure, uint32_t n,
                       char key[RESULTS_KEY_SIZE])
{
    char runs[16];
    const char *const parts[] = {"trial", results_source_digest(), canonical, failure, runs};
    (void)snprintf(runs, sizeof(runs), "%" PRIu32, n);
    results_key(parts, sizeof(parts) / sizeof(parts[0]), key);
}

// --- the bytes of a trial ------------------------------------------------------------------------

static void encode_run(const struct results_observation *run, unsigned char *bytes)
{
    uint64_t words[WORDS] = {[SEED] = run->seed,
                             [POSITION] = run->position,
                             [OUTCOME] = run->outcome,
                             [CAUSE] = run->cause,
                             [IS_CUT_EARLY] = run->is_cut_early,
                             [IS_WRONG] = run->has_wrong_output,
                             [LACKS_ROWS] = run->lacks_rows,
                             [IS_HIT] = run->is_hit,
                             [DAMAGED] = run->damaged,
                             [BUSY] = (uint64_t)run->busy_ns};
    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        words[HAS_COSTS] |= (uint64_t)run->has_cost[cost] << cost;
        words[FIRST_COST + cost] = (uint64_t)run->costs[cost];
    }
    for (size_t i = 0; i < RUN_BYTES; i++) {
        bytes[i] = (unsigned char)(words[i / sizeof(uint64_t)] >> 8 * (i % sizeof(uint64_t)));
    }
}

static bool decode_run(const unsigned char *bytes, struct results_observation *run)
{
    uint64_t words[WORDS] = {0};
    for (size_t i = 0; i < RUN_BYTES; i++) {
        words[i / sizeof(uint64_t)] |= (uint64_t)bytes[i] << 8 * (i % sizeof(uint64_t));
    }
    // Both are used as indices.
    if (words[OUTCOME] >= MODEL_OUTCOME_COUNT || words[CAUSE] >= MODEL_ROOT_COUNT) {
        return false;
    }
    *run = (struct results_observation){.seed = words[SEED],
                                        .position = (uint32_t)words[POSITION],
                                        .outcome = (enum model_outcome)words[OUTCOME],
                                        .cause = (enum model_root_cause)words[CAUSE],
                                        .is_cut_early = words[IS_CUT_EARLY] != 0,
                                        .has_wrong_output = words[IS_WRONG] != 0,
                                        .lacks_rows = words[LACKS_ROWS] != 0,
                                        .is_hit = words[IS_HIT] != 0,
                                        .damaged = (uint32_t)words[DAMAGED],
                                        .busy_ns = (int64_t)words[BUSY]};
    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        run->has_cost[cost] = (words[HAS_COSTS] >> cost & 1) != 0;
        run->costs[cost] = (int64_t)words[FIRST_COST + cost];
    }
    return true;
}

// --- in memory -----------------------------------------------------------------------------------

// A sweep has a few hundred trials.
static struct results_trial *find(struct results_trials *trials, const char *key)
{
    for (uint32_t i = 0; i < trials->count; i++) {
        if (strcmp(trials->list[i].key, key) == 0) {
            return &trials->list[i];
        }
    }
    return NULL;
}

static struct results_trial *put(struct results_trials *trials, const char *key, const void *bytes,
                                 size_t size)
{
    struct results_trial *trial = find(trials, key);
    if (trial == NULL) {
        UTIL_ARRAY_RESERVE(trials->list, trials->capacity, trials->count + 1);
        trial = &trials->list[trials->count++];
    } else {
        free(trial->bytes);
    }
    *trial = (struct results_trial){.bytes = memcpy(util_malloc(size), bytes, size), .size = size};
    (void)snprintf(trial->key, sizeof(trial->key), "%s", key);
    return trial;
}

// zlib's checksum reveals damage.
bool results_trials_find(struct results_trials *trials, const char *key,
                         struct results_observation *runs, uint32_t n)
{
    struct results_trial *trial = find(trials, key);
    if (trial == NULL) {
        return false;
    }
    unsigned char *bytes = util_calloc(n, RUN_BYTES);
    uLongf size = n * RUN_BYTES;
    bool is_valid =
        uncompress(bytes, &size, trial->bytes, trial->size) == Z_OK && size == n * RUN_BYTES;
    for (uint32_t i = 0; is_valid && i < n; i++) {
        is_valid = decode_run(bytes + i * RUN_BYTES, &runs[i]);
    }
    free(bytes);
    trial->is_used |= is_valid;
    return is_valid;
}

void results_trials_add(struct results_trials *trials, const char *key,
                        const struct results_observation *runs, uint32_t n)
{
    unsigned char *bytes = util_calloc(n, RUN_BYTES);
    uLongf size = compressBound(n * RUN_BYTES);
    unsigned char *compressed = util_malloc(size);
    for (uint32_t i = 0; i < n; i++) {
        encode_run(&runs[i], bytes + i * RUN_BYTES);
    }
    // With that much room, it can only lack memory.
    if (compress2(compressed, &size, bytes, n * RUN_BYTES, Z_BEST_SPEED) != Z_OK) {
        util_out_of_memory();
    }
    struct results_trial *trial = put(trials, key, compressed, size);
    trial->is_used = trial->is_pending = true;
    free(compressed);
    free(bytes);
}

void results_trials_release(struct results_trials *trials)
{
    for (uint32_t i = 0; i < trials->count; i++) {
        free(trials->list[i].bytes);
    }
    free(trials->list);
    *trials = (struct results_trials){0};
}

// --- in a database -------------------------------------------------------------------------------

static bool open_with(struct results_database *database, const char *path, int flags)
{
    *database = (struct results_database){.path = path};
    return sqlite3_open_v2(path, &database->connection, flags, NULL) == SQLITE_OK;
}

static bool has_hot_journal(sqlite3 *connection)
{
    return sqlite3_exec(connection, "PRAGMA schema_version", NULL, NULL, NULL) != SQLITE_OK &&
           sqlite3_extended_errcode(connection) == SQLITE_READONLY_ROLLBACK;
}

// Unlike results_database_open_reading, it spends no time on upgrading an earlier version. The
// database is to be closed in any case.
static bool open_current_version(struct results_database *database, const char *path)
{
    struct stat file;
    *database = (struct results_database){.path = path};
    // Opening a pipe could block.
    bool is_open = stat(path, &file) == 0 && S_ISREG(file.st_mode) &&
                   open_with(database, path, SQLITE_OPEN_READONLY);
    // A sweep was killed within a commit, and only a writer can roll that back.
    if (is_open && has_hot_journal(database->connection)) {
        results_database_close(database);
        is_open = open_with(database, path, SQLITE_OPEN_READWRITE);
    }
    return is_open &&
           RESULTS_QUERY(database, "PRAGMA application_id") == RESULTS_DATABASE_APPLICATION_ID &&
           results_database_is_current(database);
}

void results_trials_read(struct results_trials *trials, const char *path)
{
    struct results_database database;
    if (open_current_version(&database, path)) {
        struct results_statement s =
            RESULTS_PREPARE(&database, "SELECT trial_key, runs FROM trial WHERE length(runs) > 0");
        while (results_statement_row(&s)) {
            const void *bytes = sqlite3_column_blob(s.statement, 1);
            if (bytes == NULL) {
                util_out_of_memory();
            }
            (void)put(trials, results_column_text(s.statement, 0), bytes,
                      (size_t)sqlite3_column_bytes(s.statement, 1));
        }
        (void)results_statement_release(&s);
    }
    results_database_close(&database);
}

bool results_trials_fit_into(const char *path, const char *sweep)
{
    struct results_database database;
    struct stat file;
    if (stat(path, &file) != 0 || (S_ISREG(file.st_mode) && file.st_size == 0)) {
        return true;
    }
    const bool fits =
        open_current_version(&database, path) &&
        RESULTS_QUERY(&database, "SELECT count(*) FROM sweep WHERE name = ? AND kind = 'sweep'",
                      sweep) == 0 &&
        database.code == SQLITE_OK;
    results_database_close(&database);
    return fits;
}

bool results_trials_are_pending(const struct results_trials *trials)
{
    bool is_pending = false;
    for (uint32_t i = 0; i < trials->count; i++) {
        is_pending |= trials->list[i].is_pending;
    }
    return is_pending;
}

void results_trials_rewind(struct results_trials *trials)
{
    for (uint32_t i = 0; i < trials->count; i++) {
        trials->list[i].is_pending = trials->list[i].is_used;
    }
}

void results_trials_write(struct results_trials *trials, struct results_database *database)
{
    results_script(database, "BEGIN IMMEDIATE");
    struct results_statement s =
        RESULTS_PREPARE(database, "INSERT INTO trial VALUES(?1, ?2) ON CONFLICT(trial_key)"
                                  " DO UPDATE SET runs = ?2 WHERE runs <> ?2");
    for (uint32_t i = 0; database->code == SQLITE_OK && i < trials->count; i++) {
        struct results_trial *trial = &trials->list[i];
        if (trial->is_pending) {
            results_database_check(
                database, sqlite3_bind_blob64(s.statement, 2, trial->bytes, trial->size, NULL));
            RESULTS_EXECUTE(&s, trial->key);
            trial->is_pending = false;
        }
    }
    (void)results_statement_release(&s);
    results_script(database, "COMMIT");
}
