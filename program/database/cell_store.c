// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE
#include "database/cell_store.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "database/parts.h"
#include "database/query.h"
#include "database/source_digest.h"
#include "util/allocate.h"
#include "util/array.h"

struct database_stored_cell {
    char *job, *failure, *options;
    struct database_runs *runs;
    struct run_fault_counts faults;
    char *path; // of a file that has all these runs; "" if none has
    bool is_used;
};

// --- in memory -----------------------------------------------------------------------------------

// A sweep has about a hundred cells.
static struct database_stored_cell *find(struct database_cell_store *store, int64_t id)
{
    for (uint32_t i = 0; i < store->count; i++) {
        if (store->cells[i].runs->cell == id) {
            return &store->cells[i];
        }
    }
    return NULL;
}

static void release_cell(struct database_stored_cell *cell)
{
    free(cell->job);
    free(cell->failure);
    free(cell->options);
    free(cell->runs);
    run_fault_counts_release(&cell->faults);
    free(cell->path);
}

static struct database_stored_cell *put(struct database_cell_store *store,
                                        const struct database_cell_entry *cell, const char *path)
{
    struct database_stored_cell *kept = find(store, cell->runs->cell);

    if (kept != NULL && kept->runs->n >= cell->runs->n) {
        return kept;
    }
    if (kept != NULL) {
        release_cell(kept);
    } else {
        UTIL_ARRAY_RESERVE(store->cells, store->capacity, store->count + 1);
        kept = &store->cells[store->count++];
    }
    *kept = (struct database_stored_cell){.job = util_strdup(cell->job),
                                          .failure = util_strdup(cell->failure),
                                          .options = util_strdup(cell->options),
                                          .runs = database_runs_copy(cell->runs, cell->runs->n),
                                          .faults = run_fault_counts_copy(&cell->faults),
                                          .path = util_strdup(path)};
    return kept;
}

struct database_runs *database_cell_store_find(struct database_cell_store *store, int64_t id,
                                               uint32_t n, struct run_fault_counts *faults)
{
    struct database_stored_cell *cell = find(store, id);

    if (cell == NULL || cell->runs->n < n) {
        return NULL;
    }
    cell->is_used = true;
    *faults = run_fault_counts_copy(&cell->faults);
    return database_runs_copy(cell->runs, n);
}

void database_cell_store_add(struct database_cell_store *store,
                             const struct database_cell_entry *cell)
{
    put(store, cell, "")->is_used = true;
}

uint64_t database_cell_store_count_new(const struct database_cell_store *store)
{
    uint64_t runs = 0;

    for (uint32_t i = 0; i < store->count; i++) {
        runs += store->cells[i].path[0] == '\0' ? store->cells[i].runs->n : 0;
    }
    return runs;
}

// --- reading -------------------------------------------------------------------------------------

static bool open_with(struct database *database, const char *path, int flags)
{
    *database = (struct database){.path = path};
    return sqlite3_open_v2(path, &database->connection, flags, NULL) == SQLITE_OK;
}

static bool has_hot_journal(sqlite3 *connection)
{
    return sqlite3_exec(connection, "PRAGMA schema_version", NULL, NULL, NULL) != SQLITE_OK &&
           sqlite3_extended_errcode(connection) == SQLITE_READONLY_ROLLBACK;
}

// Unlike database_open_reading, it spends no time on upgrading an earlier version. The
// database is to be closed in any case.
static bool open_current_version(struct database *database, const char *path)
{
    struct stat file;
    *database = (struct database){.path = path};
    // Opening a pipe could block.
    bool is_open = stat(path, &file) == 0 && S_ISREG(file.st_mode) &&
                   open_with(database, path, SQLITE_OPEN_READONLY);
    // A sweep was killed within a commit, and only a writer can roll that back.
    if (is_open && has_hot_journal(database->connection)) {
        database_close(database);
        is_open = open_with(database, path, SQLITE_OPEN_READWRITE);
    }
    return is_open &&
           DATABASE_QUERY(database, "PRAGMA application_id") == DATABASE_APPLICATION_ID &&
           database_is_current(database);
}

void database_cell_store_read(struct database_cell_store *store, const char *path)
{
    struct database database;

    if (open_current_version(&database, path)) {
        struct database_statement s = DATABASE_PREPARE(
            &database, "SELECT id, job, failure, options FROM cell WHERE source_digest = ?",
            database_source_digest());

        while (database_statement_row(&s)) {
            struct database_runs *runs =
                database_cell_read(&database, sqlite3_column_int64(s.statement, 0), UINT32_MAX);
            struct database_cell_entry cell = {.job = database_column_text(s.statement, 1),
                                               .failure = database_column_text(s.statement, 2),
                                               .options = database_column_text(s.statement, 3),
                                               .runs = runs};

            if (runs != NULL && database_cell_read_faults(&database, runs, &cell.faults)) {
                (void)put(store, &cell, path);
            }
            run_fault_counts_release(&cell.faults);
            free(runs);
        }
        (void)database_statement_release(&s);
    }
    database_close(&database);
}

bool database_cell_store_fits(const char *path, const char *sweep)
{
    struct database database;
    struct stat file;
    if (stat(path, &file) != 0 || (S_ISREG(file.st_mode) && file.st_size == 0)) {
        return true;
    }
    const bool fits =
        open_current_version(&database, path) &&
        DATABASE_QUERY(&database, "SELECT count(*) FROM sweep WHERE name = ? AND kind = 'sweep'",
                       sweep) == 0 &&
        database.code == SQLITE_OK;
    database_close(&database);
    return fits;
}

// --- saving --------------------------------------------------------------------------------------

static bool write_cells(struct database_cell_store *store, struct database *database)
{
    database_script(database, "BEGIN IMMEDIATE");
    for (uint32_t i = 0; i < store->count; i++) {
        const struct database_stored_cell *cell = &store->cells[i];

        if (cell->is_used && strcmp(cell->path, database->path) != 0) {
            database_cell_write(database, &(struct database_cell_entry){cell->job, cell->failure,
                                                                        cell->options, cell->runs,
                                                                        cell->faults});
        }
    }
    database_script(database, "COMMIT");
    for (uint32_t i = 0; database->code == SQLITE_OK && i < store->count; i++) {
        if (store->cells[i].is_used) {
            free(store->cells[i].path);
            store->cells[i].path = util_strdup(database->path);
        }
    }
    return database->code == SQLITE_OK;
}

// After an error, the cells stay in memory. The sweep then opens the same file, and either reports
// that error or takes the cells.
static void save_to_file(struct database_cell_store *store)
{
    struct database database;
    bool is_saved = database_open(&database, store->path, DATABASE_WAIT_MS);

    if (is_saved && database.created && store->created == NULL) {
        store->created = util_strdup(store->path);
    }
    is_saved = is_saved && write_cells(store, &database);
    database_close(&database);
    if (!is_saved) {
        free(store->path);
        store->path = NULL;
    }
}

void database_cell_store_save(struct database_cell_store *store)
{
    bool has_new = false;

    for (uint32_t i = 0; i < store->count; i++) {
        has_new |= store->cells[i].path[0] == '\0';
    }
    if (store->database != NULL) {
        (void)write_cells(store, store->database);
        return;
    }
    if (has_new && store->find_path != NULL) {
        const char *path = store->find_path(store->context);

        store->path = path != NULL ? util_strdup(path) : NULL;
        store->find_path = NULL;
    }
    if (has_new && store->path != NULL) {
        save_to_file(store);
    }
}

// Another command may have locked the new file for a sweep that it has not stored yet.
static void discard_unless_locked(const char *path)
{
    const int lock = open(path, O_RDWR | O_CLOEXEC);
    struct database database;

    if (lock < 0) {
        return;
    }
    if (flock(lock, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) {
        if (database_open(&database, path, 0)) {
            database.created = true;
            database_discard(&database);
        }
        database_close(&database);
    }
    (void)close(lock);
}

void database_cell_store_release(struct database_cell_store *store, bool can_resume)
{
    if (store->created != NULL && !can_resume) {
        discard_unless_locked(store->created);
    }
    for (uint32_t i = 0; i < store->count; i++) {
        release_cell(&store->cells[i]);
    }
    free(store->cells);
    free(store->path);
    free(store->created);
}
