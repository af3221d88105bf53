// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/stored/original.h"

#include <ctype.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/query.h"
#include "tuning/stored/jobs.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/shell.h"
#include "util/shown.h"

// Appends the value, or the items, of a member of the sweep's definition. Returns a SQLite code.
static int read_origin(const struct grid *grid, const char *path, struct hazard_overrides *list)
{

    struct database_statement s =
        DATABASE_PREPARE(grid->queries,
                         "SELECT value FROM sweep, json_each(" DATABASE_SWEEP_DEFINITION_SQL
                         ", ?) WHERE sweep_key = ?",
                         path, grid->key);
    while (database_statement_row(&s)) {
        hazard_overrides_add(list, "%s", database_column_text(s.statement, 0));
    }
    return database_statement_release(&s);
}

int original_read_fixes(const struct grid *grid, struct hazard_overrides *fixes)
{
    return read_origin(grid, "$.origin.fixes", fixes);
}

static void describe_job(const struct grid *grid, const char *name, const char *arguments,
                         struct util_text *text)
{
    if (arguments != NULL && arguments[0] != '\0') {
        util_text_format(text, "recoup %s ", name);
        util_shown(text, arguments);
        return;
    }
    struct hazard_overrides path = {0};
    struct hazard_overrides sets = {0};
    read_origin(grid, "$.origin.scenario", &path);
    int code = read_origin(grid, "$.origin.set", &sets);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    struct util_text command = {0};
    util_text_format(&command, "recoup %s ", name);
    util_shell_file(&command, path.n_sets == 1 && path.sets[0][0] != '\0' ? path.sets[0] : "JOB");
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        // The last one is the failure of the sweep, which the command replaces by its own.
        if (i + 1 < sets.n_sets || !util_starts_with(sets.sets[i], "faults=")) {
            util_text_add(&command, " --set ");
            util_shell_word(&command, sets.sets[i]);
        }
    }
    util_shown(text, util_text_string(&command));
    util_text_release(&command);
    hazard_overrides_release(&path);
    hazard_overrides_release(&sets);
}

void original_command(const struct grid *grid, const char *name, struct util_text *text)
{
    describe_job(grid, name, grid->points[0].job_arguments, text);
    util_text_add(text, grid->accepts_duplicates ? " --accept SINK-TWICE" : "");
}

void original_plain_command(const struct grid *grid, const char *name, struct util_text *text)
{
    // Only such a sweep is sure to have one scenario and one configuration.
    describe_job(grid, name, grid->is_advised ? NULL : grid->points[0].job_arguments, text);
    util_text_add(text, grid->accepts_duplicates ? " --accept SINK-TWICE" : "");
}

// --- the newer database --------------------------------------------------------------------------

static bool has_current_sweep(const char *path, const char *name, const char *today)
{
    struct grid other = {0};
    struct hazard_overrides jobs = {0};
    bool is_current = grid_read_one(&other, path, name) == GRID_OK &&
                      read_origin(&other, "$.origin.jobs", &jobs) == SQLITE_OK && jobs.n_sets > 0 &&
                      sweep_jobs_compare(&other, today) == SQLITE_OK && !other.has_changed_job;
    hazard_overrides_release(&jobs);
    grid_release(&other);
    return is_current;
}

// Searches STEM.db, STEM-2.db and so on, as `sweep` names them. The caller frees the result.
static char *search_series(const struct grid *grid, int stem_size, const char *today)
{
    const char *stem = grid->database.path;
    for (unsigned n = 1;; n++) {
        char *path = n == 1 ? util_format("%.*s.db", stem_size, stem)
                            : util_format("%.*s-%u.db", stem_size, stem, n);
        bool exists = util_is_file(path);
        if (exists && strcmp(path, stem) != 0 && has_current_sweep(path, grid->name, today)) {
            return path;
        }
        free(path);
        if (!exists) {
            return NULL;
        }
    }
}

// A number at the end of the database's name may belong to the job or to the series.
static char *find_newer_database(const struct grid *grid, const char *today)
{
    const char *path = grid->database.path;
    const char *suffix = strrchr(path, '.');
    if (suffix == NULL || strcmp(suffix, ".db") != 0) {
        return NULL;
    }
    int size = (int)(suffix - path);
    char *found = search_series(grid, size, today);
    while (size > 0 && isdigit((unsigned char)path[size - 1]) != 0) {
        size--;
    }
    bool has_number = size > 0 && path[size - 1] == '-';
    return found == NULL && has_number ? search_series(grid, size - 1, today) : found;
}

void original_describe_change(const struct grid *grid, struct util_text *text)
{
    struct hazard_overrides path = {0};
    char *newer = find_newer_database(grid, grid->today);

    if (read_origin(grid, "$.origin.scenario", &path) == SQLITE_OK && path.n_sets == 1 &&
        path.sets[0][0] != '\0') {
        util_shown(text, path.sets[0]);
    } else {
        util_text_add(text, "A scenario");
    }
    util_text_add(text, " or its configuration has changed since this sweep, or a comment that "
                        "accepts a rule has expired. For current results, ");
    util_text_add(text, newer != NULL ? "use " : "run the sweep again");
    util_shown(text, newer != NULL ? newer : "");
    util_text_char(text, '.');
    hazard_overrides_release(&path);
    free(newer);
}
