// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opening the result database: whose file is it, of which version, and may it be written?
#define _XOPEN_SOURCE 700
#include "database/database.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "database/parts.h"
#include "database/query.h"
#include "database/schema.h"
#include "loader/metrics.h"

// Where SQLite may not create a file it tries to read it, and then tells only that there is none:
// 0, or why nothing can be created in the file's folder.
static int folder_error(const char *path)
{
    struct util_text folder;
    const char *slash = strrchr(path, '/');
    int error;

    util_text_init(&folder);
    if (slash == NULL) {
        util_text_char(&folder, '.');
    } else {
        util_text_bytes(&folder, path, (size_t)(slash - path) + 1);
    }
    error = access(util_text_string(&folder), W_OK) != 0 ? errno : 0;
    util_text_release(&folder);
    return error;
}

// Returns the last errno of the database file or, with SQLITE_FCNTL_JOURNAL_POINTER, of its journal
// or write-ahead log; 0 if there is none.
static int file_error(struct database *database, int pointer)
{
    sqlite3_file *file = NULL;
    int error = 0;

    if (sqlite3_file_control(database->connection, "main", pointer, (void *)&file) != SQLITE_OK ||
        file == NULL || file->pMethods == NULL ||
        file->pMethods->xFileControl(file, SQLITE_FCNTL_LAST_ERRNO, &error) != SQLITE_OK) {
        return 0;
    }
    return error;
}

// The connection does not keep the errno of a failed commit, but the file does.
static const char *system_reason(struct database *database, int code)
{
    int error = sqlite3_system_errno(database->connection);

    if (error == 0 && (code & 0xff) == SQLITE_IOERR) {
        error = file_error(database, SQLITE_FCNTL_JOURNAL_POINTER);
        error = error != 0 ? error : file_error(database, SQLITE_FCNTL_FILE_POINTER);
    }
    const int folder = error == ENOENT ? folder_error(database->path) : 0;

    error = folder != 0 ? folder : error;
    return error != 0 ? strerror(error) : sqlite3_errstr(code);
}

// SQLite calls a file read-only once it has lost its name.
static bool has_moved(struct database *database)
{
    int moved = 0;

    return sqlite3_file_control(database->connection, "main", SQLITE_FCNTL_HAS_MOVED, &moved) ==
               SQLITE_OK &&
           moved != 0;
}

// Whether it was a temporary file that could not grow: this one is only read.
static bool writes_elsewhere(struct database *database)
{
    int error = sqlite3_system_errno(database->connection);

    return sqlite3_db_readonly(database->connection, "main") == 1 &&
           (error == EFBIG || error == ENOSPC || error == EDQUOT);
}

void database_fail(struct database *database, int code)
{
    struct util_text *message = &database->message;

    database->code = SQLITE_OK;
    util_text_clear(message);
    util_text_format(message, "%s: ", database->path);
    switch (code & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        util_text_add(message, "the database is locked by another program; try again later, or "
                               "use another file");
        break;
    case SQLITE_NOTADB:
        database->refused = true;
        util_text_add(message, "the file is not a SQLite database; use another file");
        break;
    case SQLITE_CORRUPT:
        util_text_add(message, "the database is damaged; restore it, or use another file");
        break;
    case SQLITE_READONLY:
        util_text_add(message,
                      has_moved(database)
                          ? "the database was moved or deleted while in use; repeat the command"
                          : "the database is read-only; make it writable, or use another file");
        break;
    case SQLITE_FULL:
        util_text_add(message,
                      "the disk is full; earlier results are kept; free some space and repeat "
                      "the command");
        break;
    case SQLITE_CANTOPEN:
    case SQLITE_IOERR:
        if (writes_elsewhere(database)) {
            util_text_format(message,
                             "reading it needs a temporary file, which cannot be written: %s",
                             system_reason(database, code));
            break;
        }
        util_text_format(message, "the file cannot be %s: %s",
                         (code & 0xff) == SQLITE_IOERR ? "written" : "opened",
                         system_reason(database, code));
        break;
    case SQLITE_NOMEM:
        util_text_add(message, "out of memory");
        break;
    default:
        // Releasing another statement can have cleared the details.
        util_text_add(message, sqlite3_errcode(database->connection) != SQLITE_OK
                                   ? sqlite3_errmsg(database->connection)
                                   : sqlite3_errstr(code));
        break;
    }
}

int database_execute(struct database *database, const char *sql)
{
    return sqlite3_exec(database->connection, sql, NULL, NULL, NULL);
}

int database_number(struct database *database, const char *sql, int64_t *value)
{
    struct database_statement s;

    database_statement_init(&s, database->connection, sql);
    if (database_statement_row(&s)) {
        *value = sqlite3_column_int64(s.statement, 0);
    }
    return database_statement_release(&s);
}

void database_metrics(struct database *database)
{
    struct database_statement s = DATABASE_PREPARE(
        database, "INSERT INTO metric VALUES(?, ?, ?, ?, ?) ON CONFLICT(name) DO UPDATE"
                  " SET column_name = excluded.column_name, unit = excluded.unit,"
                  " better = excluded.better, definition = excluded.definition");
    for (uint32_t i = 0; i < scenario_metric_count(); i++) {
        const struct model_metric *metric = scenario_metric_at(i);

        DATABASE_EXECUTE(&s, metric->name, metric->column, metric->unit, metric->better,
                         metric->definition);
    }
    database_statement_release(&s);
}

static void create_tables(struct database *database)
{
    struct util_text sql;

    util_text_init(&sql);
    database_schema(&sql);
    database_script_text(database, &sql);
    database_views(database);
    database_metrics(database);
}

// Within a transaction: whose file it is. Creates the tables in an empty one. Returns false if the
// file is refused; an error is left in the handle.
static bool identify(struct database *database)
{
    int64_t application = DATABASE_QUERY(database, "PRAGMA application_id");

    int64_t objects = DATABASE_QUERY(database, "SELECT count(*) FROM sqlite_master");

    if (database->code != SQLITE_OK) {
        return true;
    }
    if (objects == 0 && (application == 0 || application == DATABASE_APPLICATION_ID)) {
        create_tables(database);
        return true;
    }
    return database_is_supported(database);
}

// SQLite reads the missing end of a page as zeros, and would write to the damaged file. Only a
// write-ahead log can complete that page.
static bool is_truncated(struct database *database)
{
    struct stat file;
    const int64_t page_bytes = DATABASE_QUERY(database, "PRAGMA page_size");
    const char *path = sqlite3_db_filename(database->connection, "main");

    if (database->code != SQLITE_OK || stat(path, &file) != 0 || file.st_size % page_bytes == 0) {
        return false;
    }
    return stat(sqlite3_filename_wal(path), &file) != 0 || file.st_size == 0;
}

static bool open_or_create(struct database *database, const char *path, uint32_t wait_ms)
{
    int code =
        sqlite3_open_v2(path, &database->connection,
                        SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX, NULL);
    if (code != SQLITE_OK) {
        database_fail(database, code);
        return false;
    }
    database_check(database, sqlite3_busy_timeout(database->connection, (int)wait_ms));
    database_skip_unparsed_views(database);
    database_script(database, "PRAGMA foreign_keys = ON; BEGIN IMMEDIATE");
    database_check(database, is_truncated(database) ? SQLITE_CORRUPT : SQLITE_OK);
    if (!identify(database)) {
        (void)database_execute(database, "ROLLBACK");
        return false;
    }
    return database_commit(database);
}

bool database_open(struct database *database, const char *path, uint32_t wait_ms)
{
    struct stat file;

    memset(database, 0, sizeof(*database));
    database->path = path;
    // An empty one was made by whoever locks it before it is opened.
    database->created = stat(path, &file) != 0 || file.st_size == 0;
    if (open_or_create(database, path, wait_ms)) {
        return true;
    }
    database_discard(database);
    return false;
}

void database_discard(struct database *database)
{
    int64_t sweeps = 0;

    // Nobody adds anything between the look and the end of the file.
    if (database->connection == NULL || !database->created ||
        database_execute(database, "BEGIN EXCLUSIVE") != SQLITE_OK) {
        return;
    }
    // Without its tables it has no sweep either.
    (void)database_number(database, "SELECT count(*) FROM sweep", &sweeps);
    if (sweeps == 0) {
        (void)unlink(database->path);
    }
    (void)database_execute(database, "ROLLBACK");
}

void database_close(struct database *database)
{
    if (database->connection != NULL) {
        (void)sqlite3_close(database->connection);
        database->connection = NULL;
    }
    util_text_release(&database->message);
    util_text_release(&database->reason);
}
