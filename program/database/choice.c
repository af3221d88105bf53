// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/choice.h"

#include <inttypes.h>
#include <string.h>

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"

#define KEY_PREFIX_MIN 4u // of a sweep's key, so that a short name is no key by chance
#define KEY_SHOWN 8

struct candidates {
    uint32_t n_sweeps; // of kind 'sweep'
    uint32_t n_single; // of kind 'run'
    int64_t single;    // the last one of them
    uint32_t n_matching;
    int64_t matching; // the last one that matches
    bool matching_single;
};

static bool is_named(const char *sweep, const char *name, const char *key)
{
    size_t size = strlen(sweep);

    return strcmp(sweep, name) == 0 || (size >= KEY_PREFIX_MIN && strncmp(sweep, key, size) == 0);
}

static void list_sweep(struct util_text *list, struct database_statement *s)
{
    util_text_format(list, "\n  %s (%s, %" PRId64 " configurations, key %.*s)",
                     database_column_text(s->statement, 2),
                     strcmp(database_column_text(s->statement, 1), "run") == 0 ? "single runs"
                                                                               : "sweep",
                     (int64_t)sqlite3_column_int64(s->statement, 4), KEY_SHOWN,
                     database_column_text(s->statement, 3));
}

// Counts what there is; `list` gets a line for each candidate.
static int look(struct database *database, const char *sweep, struct candidates *found,
                struct util_text *list)
{
    struct database_statement s = DATABASE_PREPARE(
        database, "SELECT id, kind, name, sweep_key, (SELECT count(*) FROM point"
                  " WHERE sweep_id = sweep.id), " DATABASE_SWEEP_PARENT_SQL " IS NULL"
                  " FROM sweep ORDER BY kind DESC, name, id");
    while (database_statement_row(&s)) {
        const char *kind = database_column_text(s.statement, 1);
        bool single = kind != NULL && strcmp(kind, "run") == 0;
        bool matches = sweep == NULL ? !single && sqlite3_column_int(s.statement, 5) != 0
                                     : is_named(sweep, database_column_text(s.statement, 2),
                                                database_column_text(s.statement, 3));

        found->n_single += single ? 1 : 0;
        found->n_sweeps += single ? 0 : 1;
        if (matches) {
            found->n_matching++;
            found->matching = sqlite3_column_int64(s.statement, 0);
            found->matching_single = single;
        }
        found->single = single ? sqlite3_column_int64(s.statement, 0) : found->single;
        list_sweep(list, &s);
    }
    return database_statement_release(&s);
}

static bool has_fleet(struct database *database)
{
    int64_t n = 0;

    return database_number(database, "SELECT count(*) FROM sqlite_schema WHERE name = 'fleet'",
                           &n) == SQLITE_OK &&
           n > 0;
}

static void refuse(struct database *database, const char *sweep, const struct candidates *found,
                   struct util_text *list)
{
    struct util_text *message = &database->message;
    const char *path = database->path;

    if (!database_has_its_log(database)) {
        return;
    }
    if (found->n_single + found->n_sweeps == 0 && has_fleet(database)) {
        util_text_format(message,
                         "%s: the database has the results of recoup advise --jobs, but no sweep; "
                         "repeat that command to see them, or query the table fleet_job",
                         path);
    } else if (found->n_single + found->n_sweeps == 0) {
        util_text_format(message,
                         "%s: the database is empty; add results with recoup sweep or recoup "
                         "run --db",
                         path);
    } else if (sweep != NULL && found->n_matching == 0) {
        util_text_format(message, "%s: unknown sweep '%s'; the database contains%s", path, sweep,
                         util_text_string(list));
    } else if (sweep != NULL) {
        util_text_format(message,
                         "%s: '%s' matches %" PRIu32 " sweeps; select one by the start of its "
                         "key, --sweep KEY%s",
                         path, sweep, found->n_matching, util_text_string(list));
    } else {
        util_text_format(
            message, "%s: the database contains %s; select one with --sweep NAME%s", path,
            found->n_sweeps > 0 ? "several sweeps" : "single runs of several scenarios",
            util_text_string(list));
    }
}

int database_sweep_choose(struct database *database, const char *sweep, bool one,
                          struct database_sweep_choice *choice)
{
    struct candidates found = {0};
    struct util_text list;
    int code;

    memset(choice, 0, sizeof(*choice));
    util_text_init(&list);
    code = look(database, sweep, &found, &list);
    if (code == SQLITE_OK && found.n_matching == 1) {
        choice->found = true;
        choice->sweep_id = found.matching;
        choice->single = found.matching_single;
    } else if (code == SQLITE_OK && sweep == NULL && found.n_matching == 0 &&
               (found.n_single == 1 || (found.n_single > 1 && !one))) {
        choice->found = true;
        choice->sweep_id = found.n_single == 1 ? found.single : 0;
        choice->single = true;
    } else if (code == SQLITE_OK) {
        refuse(database, sweep, &found, &list);
    }
    util_text_release(&list);
    return code;
}
