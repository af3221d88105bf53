// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/stored/jobs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "database/definition.h"
#include "database/identity.h"
#include "database/job_identity.h"
#include "database/query.h"
#include "hazards/catalogue.h"
#include "import/import.h"
#include "util/allocate.h"
#include "util/input/memo.h"
#include "util/json.h"
#include "util/names.h"
#include "util/replace_file.h"

struct job {
    const char *path;
    const char *const *sets;
    uint32_t n_sets;
    const char *today;
};

// The sweep and its reader both call this, so they see the same overrides without their secrets.
// Returns false if the job does not load.
static bool identify_files(const struct job *job, char identity[DATABASE_KEY_SIZE])
{
    struct util_text imported = {0};
    struct util_text errors = {0};
    struct scenario scenario;

    (void)import_scenario(job->path, &imported, &errors); // a damaged record then fails to load
    struct scenario_overrides overrides = {
        .sets = job->sets, .n_sets = job->n_sets, .text = imported.size > 0 ? &imported : NULL};

    (void)snprintf(overrides.today, sizeof(overrides.today), "%s", job->today);
    const bool is_valid =
        scenario_or_exit(scenario_load(&scenario, job->path, &overrides)) == SCENARIO_OK;

    if (is_valid) {
        database_job_identity(&scenario, identity);
    }
    scenario_release(&scenario);
    util_text_release(&imported);
    util_text_release(&errors);
    return is_valid;
}

// --- when the sweep runs -------------------------------------------------------------------------

// Such a path leads to other content in each process, or to a copy that ends with the sweep.
static bool is_temporary(const char *text)
{
    return strstr(text, "/dev/stdin") != NULL || strstr(text, "/dev/fd/") != NULL ||
           strstr(text, "/proc/self/fd/") != NULL || strstr(text, UTIL_TEMPORARY_MARK) != NULL;
}

static bool names_file(const char *set)
{
    return util_starts_with(set, SCENARIO_SWEEP_CONFIG_AXIS "=") || strstr(set, "trace") != NULL;
}

// Reading a pipe or a terminal again could block.
static bool can_be_read_again(const struct job *job, const struct scenario *scenario)
{
    bool is_lasting = !is_temporary(job->path) && util_is_file(job->path);

    for (uint32_t i = 0; i < job->n_sets; i++) {
        is_lasting = is_lasting && !(names_file(job->sets[i]) && is_temporary(job->sets[i]));
    }
    for (const struct config_include *file = scenario->flink->texts; file != NULL;
         file = file->next) {
        is_lasting = is_lasting && !is_temporary(file->path) && util_is_file(file->path);
    }
    return is_lasting;
}

static void list_job(const struct job *job, struct util_json *json)
{
    char identity[DATABASE_KEY_SIZE];

    if (identify_files(job, identity)) {
        util_json_object(json);
        util_json_put_string(json, "scenario", job->path);
        util_json_put_strings(json, "set", job->sets, job->n_sets);
        util_json_put_string(json, "identity", identity);
        util_json_end_object(json);
    }
}

// Whether no earlier point has the files of this one.
static bool has_new_files(const struct scenario_point *point, struct util_memo *seen)
{
    struct util_text files = {0};

    util_text_add(&files, point->scenario);
    for (uint32_t i = 0; i < point->n_own_sets; i++) {
        if (names_file(point->sets[i])) {
            util_text_format(&files, "\n%s", point->sets[i]);
        }
    }
    const bool is_new = util_memo_find(seen, util_text_string(&files)) == NULL;

    if (is_new) {
        util_memo_add(seen, util_text_string(&files), &is_new, sizeof(is_new));
    }
    util_text_release(&files);
    return is_new;
}

// Appends the identity of a point as the sweep has loaded it. Returns whether the point is listed.
static bool add_point(const struct scenario_sweep *sweep, const struct scenario_point *point,
                      struct util_text *identities, struct util_json *json)
{
    const struct job job = {point->scenario, point->sets, point->n_sets, sweep->today};
    char identity[DATABASE_KEY_SIZE];
    struct scenario scenario;
    bool is_listed = false;

    // The sweep reports a point that no longer loads when it stores its plan.
    if (scenario_or_exit(scenario_point_load(sweep, point, 0, &scenario)) == SCENARIO_OK) {
        database_job_identity(&scenario, identity);
        util_text_add(identities, identity);
        is_listed = can_be_read_again(&job, &scenario);
    }
    if (is_listed) {
        list_job(&job, json);
    }
    scenario_release(&scenario);
    return is_listed;
}

void sweep_jobs_identify(struct sweep_jobs *jobs, struct scenario_sweep *sweep)
{
    struct util_memo *seen = util_memo_create();
    struct util_text identities = {0};
    struct util_json json;
    bool lists_all = true;

    util_json_init(&json, &jobs->list);
    util_json_array(&json);
    for (const struct scenario_point *p = sweep->points; p < sweep->points + sweep->n_points; p++) {
        if (has_new_files(p, seen)) {
            lists_all = add_point(sweep, p, &identities, &json) && lists_all;
        }
    }
    // The fixes and the axes replace values of the job, which the advice starts from.
    const struct job own = {sweep->scenario, sweep->sets, sweep->n_sets, sweep->today};

    if (lists_all && sweep->current_key[0] != '\0' && util_is_file(own.path)) {
        list_job(&own, &json);
    }
    util_json_end_array(&json);
    const char *const parts[] = {"jobs", sweep->current_key, util_text_string(&identities)};

    database_key(parts, sizeof(parts) / sizeof(parts[0]), jobs->identity);
    sweep->identity = jobs->identity;
    sweep->jobs = util_text_string(&jobs->list);
    util_text_release(&identities);
    util_memo_free(seen);
}

// --- when the sweep is read ----------------------------------------------------------------------

static void read_sets(const struct grid *grid, const char *job, struct hazard_overrides *sets)
{
    struct database_statement s =
        DATABASE_PREPARE(grid->queries, "SELECT value FROM json_each(?, '$.set')", job);

    while (database_statement_row(&s)) {
        hazard_overrides_add(sets, "%s", database_column_text(s.statement, 0));
    }
    database_statement_release(&s);
}

// The sweep may have run in the folder of its database, or in one above it. Returns a path from
// malloc, or NULL.
static char *find_scenario(const struct grid *grid, const char *stored)
{
    static const char *const steps[] = {"", "../", "../../", "../../../"};
    const char *database = grid->database.path;
    char *path = util_strdup(stored);

    for (size_t i = 0;
         stored[0] != '/' && !util_is_file(path) && i < sizeof(steps) / sizeof(*steps); i++) {
        free(path);
        path = util_format("%.*s%s%s", (int)(util_base_name(database) - database), database,
                           steps[i], stored);
    }
    if (is_temporary(path) || !util_is_file(path)) {
        free(path);
        return NULL;
    }
    return path;
}

static void compare_job(struct grid *grid, sqlite3_stmt *row, const char *today)
{
    char *path = find_scenario(grid, database_column_text(row, 1));
    struct hazard_overrides sets = {0};
    char identity[DATABASE_KEY_SIZE];

    read_sets(grid, database_column_text(row, 0), &sets);
    const struct job job = {path, sets.sets, sets.n_sets, today};

    grid->lacks_job |= path == NULL;
    grid->has_changed_job = path != NULL && (!identify_files(&job, identity) ||
                                             strcmp(identity, database_column_text(row, 2)) != 0);

    hazard_overrides_release(&sets);
    free(path);
}

int sweep_jobs_compare(struct grid *grid, const char *today)
{
    // A sensitivity sweep has the jobs of its parent.
    struct database_statement s = DATABASE_PREPARE(
        grid->queries,
        "SELECT value, json_extract(value, '$.scenario'), json_extract(value, '$.identity')"
        " FROM sweep, json_each(" DATABASE_SWEEP_DEFINITION_SQL ", '$.origin.jobs')"
        " WHERE kind = 'sweep' AND type = 'object' AND name = (SELECT "
        "coalesce(" DATABASE_SWEEP_PARENT_SQL ", name) FROM sweep WHERE sweep_key = ?)",
        grid->key);

    bool has_jobs = false;

    (void)snprintf(grid->today, sizeof(grid->today), "%s", today);
    while (!grid->has_changed_job && database_statement_row(&s)) {
        has_jobs = true;
        compare_job(grid, s.statement, today);
    }
    // A job from a pipe or a URL is not listed.
    grid->lacks_job |= !has_jobs && grid->is_sweep && !grid->has_earlier_rule;
    return database_statement_release(&s);
}
