// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opening a result database to read it alone.
#define _XOPEN_SOURCE 700
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <sqlite3.h>

#include "database/parts.h"
#include "database/query.h"

// SQLite would say "unable to open" of all of these.
static bool is_file(struct database *database)
{
    struct stat facts;

    if (stat(database->path, &facts) != 0) {
        util_text_format(&database->message, "%s: the database cannot be read: %s", database->path,
                         strerror(errno));
        return false;
    }
    if (!S_ISREG(facts.st_mode)) {
        util_text_format(&database->message, "%s: the database is not a regular file",
                         database->path);
        return false;
    }
    return true;
}

// Appends the name of the journal or the write-ahead log. SQLite keeps them beside the target of a
// symbolic link.
static void add_name_beside(struct util_text *name, const char *path, const char *suffix)
{
    struct stat facts;
    char *target = lstat(path, &facts) == 0 && S_ISLNK(facts.st_mode) ? realpath(path, NULL) : NULL;

    util_text_format(name, "%s%s", target != NULL ? target : path, suffix);
    free(target);
}

// The size of the file beside the database whose name ends so; 0 where there is none.
static int64_t size_beside(const struct database *database, const char *suffix)
{
    struct util_text name;
    struct stat facts;
    int64_t size = 0;

    util_text_init(&name);
    add_name_beside(&name, database->path, suffix);
    if (stat(util_text_string(&name), &facts) == 0) {
        size = facts.st_size;
    }
    util_text_release(&name);
    return size;
}

// Whether the file says that it is written through a write-ahead log (its byte 18 is 2, and not 1).
static bool has_write_ahead_log(const char *path)
{
    unsigned char head[19] = {0};
    FILE *file = fopen(path, "rb");
    bool whole = file != NULL && fread(head, 1, sizeof(head), file) == sizeof(head);

    if (file != NULL) {
        (void)fclose(file);
    }
    return whole && head[18] == 2;
}

// What identifies a file.
struct facts {
    int64_t application;
    int64_t objects;
};

// --- ways to open a file -------------------------------------------------------------------------

// SQLite says nothing of a file that was opened read-only before it reads.
static int open_with(struct database *database, const char *name, int flags, const char *vfs,
                     const char *pragma, struct facts *facts)
{
    (void)sqlite3_close(database->connection);
    // This also forgets the error of an earlier attempt.
    database->code = sqlite3_open_v2(name, &database->connection, flags, vfs);
    if (database->code == SQLITE_OK) {
        // Only the extended code tells an interrupted write from a file that is read-only.
        database->code = sqlite3_extended_result_codes(database->connection, 1);
    }
    if (database->code == SQLITE_OK) {
        database->code = sqlite3_busy_timeout(database->connection, DATABASE_WAIT_MS);
    }
    database_script(database, pragma);
    database_skip_unparsed_views(database);
    facts->application = DATABASE_QUERY(database, "PRAGMA application_id");
    facts->objects = DATABASE_QUERY(database, "SELECT count(*) FROM sqlite_master");
    return database->code;
}

// As a file that nobody changes, which needs no lock and no file beside it.
static int open_immutable(struct database *database, struct facts *facts)
{
    struct util_text name;

    util_text_init(&name);
    util_text_add(&name, "file:");
    for (const char *c = database->path; *c != '\0'; c++) {
        util_text_format(&name, "%%%02x", (unsigned char)*c);
    }
    util_text_add(&name, "?immutable=1");
    int code = open_with(database, util_text_string(&name), SQLITE_OPEN_READONLY | SQLITE_OPEN_URI,
                         NULL, "", facts);
    util_text_release(&name);
    return code;
}

// Where the usual way needs a file that cannot be made. A running sweep has all of its files, so
// nobody writes here: what a sweep that was killed left in its write-ahead log is read without
// locks and with the log's index in memory.
static int open_without_writing(struct database *database, struct facts *facts)
{
    if (size_beside(database, "-wal") == 0) {
        return open_immutable(database, facts);
    }
    return open_with(database, database->path, SQLITE_OPEN_READONLY, "unix-none",
                     "PRAGMA locking_mode = EXCLUSIVE", facts);
}

static int open_somehow(struct database *database, struct facts *facts)
{
    int code = open_with(database, database->path, SQLITE_OPEN_READONLY, NULL, "", facts);

    if (code == SQLITE_READONLY_ROLLBACK) {
        // A program died while it wrote. To undo that is to have the file as it was before.
        code = open_with(database, database->path, SQLITE_OPEN_READWRITE, NULL, "", facts);
    }
    if (code != SQLITE_OK && (code & 0xff) != SQLITE_BUSY &&
        size_beside(database, "-journal") > 0) {
        // Reading past the journal would show rows that were never committed.
        return SQLITE_READONLY_ROLLBACK;
    }
    if ((code & 0xff) == SQLITE_CANTOPEN || (code & 0xff) == SQLITE_READONLY) {
        int other = open_without_writing(database, facts);

        code = other == SQLITE_OK ? other : code;
    }
    return code;
}

// --- what is in it -------------------------------------------------------------------------------

static bool is_readable(struct database *database, const struct facts *facts)
{
    if (facts->objects > 0 ||
        (facts->application != 0 && facts->application != DATABASE_APPLICATION_ID)) {
        return database_is_supported(database);
    }
    database->empty = database->refused = true;
    util_text_format(&database->message,
                     "%s: the database is empty; add results with recoup sweep or recoup run --db",
                     database->path);
    return false;
}

static enum database_reading fail(struct database *database, int code)
{
    int error = sqlite3_system_errno(database->connection);

    if (code == SQLITE_READONLY_ROLLBACK) {
        util_text_format(&database->message, "%s: a write to the database was interrupted, and ",
                         database->path);
        add_name_beside(&database->message, database->path, "-journal");
        util_text_add(
            &database->message,
            " must be rolled back. Copy both files to a writable folder and read the copy");
    } else if ((code & 0xff) == SQLITE_IOERR && error != 0) {
        util_text_format(&database->message, "%s: the database cannot be read: %s", database->path,
                         strerror(error));
    } else {
        database_fail(database, code);
    }
    return database->refused ? DATABASE_READING_REFUSED : DATABASE_READING_FAILED;
}

void database_copy(struct database *database, const char *schema, sqlite3 *source)
{
    if (database->code != SQLITE_OK) {
        return;
    }
    sqlite3_backup *backup = sqlite3_backup_init(database->connection, schema, source, "main");

    if (backup != NULL) {
        (void)sqlite3_backup_step(backup, -1);
        (void)sqlite3_backup_finish(backup);
    }
    database->code = sqlite3_extended_errcode(database->connection);
}

// Puts a copy that ends with the connection in the place of a file of an earlier version, and
// brings that up to date: the file itself stays as it is.
static void read_as_current(struct database *database)
{
    sqlite3 *file = database->connection;

    database_check(database, sqlite3_open_v2("", &database->connection,
                                             SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, NULL));
    database_copy(database, "main", file);
    (void)sqlite3_close(file);
    database_begin(database);
    database_script(database, "COMMIT");
}

enum database_reading database_open_reading(struct database *database, const char *path)
{
    struct facts facts = {0};
    int code;

    memset(database, 0, sizeof(*database));
    database->path = path;
    if (!is_file(database)) {
        return DATABASE_READING_FAILED;
    }
    database->log_missing = has_write_ahead_log(path) && size_beside(database, "-wal") == 0;
    code = open_somehow(database, &facts);
    if (code != SQLITE_OK) {
        return fail(database, code);
    }
    if (!is_readable(database, &facts)) {
        return DATABASE_READING_REFUSED;
    }
    if (!database_is_current(database)) {
        read_as_current(database);
    }
    return database->code == SQLITE_OK ? DATABASE_READING : fail(database, database->code);
}

bool database_has_its_log(struct database *database)
{
    int64_t sweeps = 0;

    if (!database->log_missing ||
        database_number(database, "SELECT count(*) FROM sweep", &sweeps) != SQLITE_OK ||
        sweeps > 0) {
        return true;
    }
    database->refused = true;
    util_text_format(&database->message, "%s: the database is empty because ", database->path);
    add_name_beside(&database->message, database->path, "-wal");
    util_text_add(
        &database->message,
        " is missing, which contains the results of an interrupted sweep; copy that file too");
    return false;
}
