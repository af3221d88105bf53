// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a sweep is the one that a database holds under its name, and if not, why.
#include "database/plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/identity.h"
#include "database/query.h"
#include "database/source_digest.h"
#include "util/names.h"
#include "util/stored.h"

// What the database holds under the sweep's name.
struct held {
    int64_t sweep_id; // 0: nothing
    uint32_t model;
    char source_digest[DATABASE_SOURCE_DIGEST_SIZE];
    char random_numbers[16];
    uint64_t seed;
    int64_t accepted_causes;
    int64_t points; // that the sweep has not, as far as is known
};

static void read_held(struct database *database, const char *name, struct held *held)
{
    struct database_statement s =
        DATABASE_PREPARE(database,
                         "SELECT id, model, json_extract(definition, '$.random_numbers'),"
                         " json_extract(definition, '$.seed'),"
                         " (SELECT count(*) FROM point WHERE sweep_id = sweep.id), source_digest,"
                         " json_extract(definition, '$.origin.accepted_causes')"
                         " FROM sweep WHERE kind = 'sweep' AND name = ?",
                         name);
    if (database_statement_row(&s)) {
        held->sweep_id = sqlite3_column_int64(s.statement, 0);
        held->model = (uint32_t)sqlite3_column_int64(s.statement, 1);
        (void)snprintf(held->random_numbers, sizeof(held->random_numbers), "%s",
                       database_column_text(s.statement, 2));
        held->seed = (uint64_t)sqlite3_column_int64(s.statement, 3);
        held->accepted_causes = sqlite3_column_int64(s.statement, 6);
        held->points = sqlite3_column_int64(s.statement, 4);
        (void)snprintf(held->source_digest, sizeof(held->source_digest), "%s",
                       database_column_text(s.statement, 5));
    }
    database_statement_release(&s);
}

// Finds the row of each of the sweep's points by its key.
static void match_keys(struct database_plan *plan, struct database *database, struct held *held)
{
    struct database_statement s =
        DATABASE_PREPARE(database, "SELECT id FROM point WHERE point_key = ? AND sweep_id = ?");
    for (uint32_t i = 0; i < plan->sweep->n_points; i++) {
        DATABASE_BIND(&s, plan->point_keys[i], held->sweep_id);
        if (database_statement_row(&s)) {
            plan->point_ids[i] = sqlite3_column_int64(s.statement, 0);
            held->points--;
        }
        database_statement_again(&s);
    }
    database_statement_release(&s);
}

// --- scenarios of another release ----------------------------------------------------------------

static bool is_default(const struct scenario *scenario, const struct stored_line *line)
{
    size_t size = (size_t)line->path_size;

    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (strlen(value->path) == size && memcmp(value->path, line->path, size) == 0) {
            return value->origin == SCENARIO_DEFAULT || value->origin == SCENARIO_PRESET;
        }
    }
    return false;
}

// What is different in two canonical texts, as a sentence. Nothing where `now` only has more keys,
// all at their defaults: those of a later release, which mean what was so before they could be set.
static void compare_scenarios(const struct scenario *scenario, const char *then, const char *now,
                              struct util_text *difference)
{
    struct stored_line line, other;

    for (const char *at = then; stored_next(&at, "", &line);) {
        if (!stored_find_same_path(now, &line, &other)) {
            util_text_format(difference, "'%.*s' before, removed now", line.size, line.path);
            return;
        }
        if (!stored_values_equal(&line, &other)) {
            util_text_format(difference, "'%.*s' before, '%.*s' now", line.size, line.path,
                             other.size, other.path);
            return;
        }
    }
    for (const char *at = now; stored_next(&at, "", &line);) {
        if (!stored_find_same_path(then, &line, &other) && !is_default(scenario, &line)) {
            util_text_format(difference, "'%.*s' is new", line.size, line.path);
            return;
        }
    }
}

// Compares a point that was not found by its key with the row that has its label.
static int match_label(struct database_plan *plan, struct database_statement *find, uint32_t i,
                       struct held *held, struct util_text *difference)
{
    const struct scenario_point *point = &plan->sweep->points[i];
    struct scenario scenario;
    char *now = NULL;
    int code = SQLITE_OK;

    DATABASE_BIND(find, held->sweep_id, point->label);
    if (!database_statement_row(find)) {
        database_statement_again(find);
        return find->code;
    }
    if (scenario_point_load(plan->sweep, point, 0, &scenario) == SCENARIO_OK) {
        now = database_without_seed(scenario.canonical);
    }
    if (now == NULL) {
        code = SQLITE_NOMEM;
    } else {
        compare_scenarios(&scenario, database_column_text(find->statement, 1), now, difference);
    }
    if (difference->size > 0) {
        util_text_format(difference, " at the configuration '%s'", point->label);
    } else if (now != NULL) {
        (void)snprintf(plan->point_keys[i], DATABASE_KEY_SIZE, "%s",
                       database_column_text(find->statement, 2));
        plan->point_ids[i] = sqlite3_column_int64(find->statement, 0);
        held->points--;
    }
    free(now);
    scenario_release(&scenario);
    database_statement_again(find);
    return code;
}

// A later release may know more keys, so that the same point has another key there. Seeds that come
// from a point's content would be others, too.
static void match_labels(struct database_plan *plan, struct database *database, struct held *held,
                         struct util_text *difference)
{
    struct database_statement find = DATABASE_PREPARE(
        database, "SELECT id, scenario, point_key FROM point WHERE sweep_id = ? AND"
                  " label = ?");
    for (uint32_t i = 0; held->points > 0 && difference->size == 0 && i < plan->sweep->n_points;
         i++) {
        if (plan->point_ids[i] == 0) {
            database_check(database, match_label(plan, &find, i, held, difference));
        }
    }
    database_statement_release(&find);
}

// --- why not -------------------------------------------------------------------------------------

// The program that made the sweep's last run, or else the file.
static void read_program(struct database *database, int64_t sweep, struct util_text *program)
{
    struct database_statement s =
        DATABASE_PREPARE(database,
                         "SELECT coalesce((SELECT run.recoup FROM run JOIN point"
                         " ON point.id = point_id WHERE sweep_id = ? ORDER BY run.id DESC"
                         " LIMIT 1), (SELECT recoup FROM info))",
                         sweep);
    if (database_statement_row(&s)) {
        util_text_add(program, database_column_text(s.statement, 0));
    }
    database_statement_release(&s);
}

// The sweep's axes then and now; nothing where they are the same.
static void compare_axes(const struct database_plan *plan, struct database *database, int64_t sweep,
                         struct util_text *difference)
{
    struct util_text now;

    util_text_init(&now);
    for (uint32_t a = 0; a < plan->sweep->n_axes; a++) {
        util_text_format(&now, "%s%s", a > 0 ? ", " : "", plan->sweep->axes[a].name);
    }
    struct database_statement s =
        DATABASE_PREPARE(database,
                         "SELECT group_concat(name, ', ') FROM"
                         " (SELECT name FROM axis WHERE sweep_id = ? ORDER BY n)",
                         sweep);
    if (database_statement_row(&s)) {
        const char *then = database_column_text(s.statement, 0);

        if (strcmp(then, util_text_string(&now)) != 0) {
            util_text_format(difference, "its axes changed from %s to %s", then,
                             util_text_string(&now));
        }
    }
    util_text_release(&now);
    database_statement_release(&s);
}

// Whether the sweep, or a sweep that belongs to it, has runs left to do.
static bool has_runs_left(struct database *database, const char *name)
{
    return DATABASE_QUERY(
               database,
               "SELECT 1 FROM sweep WHERE kind = 'sweep' AND ? IN (name, " DATABASE_SWEEP_PARENT_SQL
               ") AND (resume_command IS NOT NULL OR EXISTS"
               " (SELECT 1 FROM plan JOIN point ON point.id = point_id"
               " WHERE sweep_id = sweep.id AND state IN ('planned', 'running')))",
               name) != 0;
}

static void refuse_program(const struct database_plan *plan, struct database *database,
                           const struct held *held)
{
    bool is_unfinished = has_runs_left(database, plan->sweep->name);
    struct util_text program;

    util_text_init(&program);
    read_program(database, held->sweep_id, &program);
    util_text_format(&database->reason, "the sweep '%s' was %s by Recoup %s with ",
                     plan->sweep->name, is_unfinished ? "started" : "run",
                     util_text_string(&program));
    if (held->model != plan->options.model) {
        util_text_format(&database->reason,
                         "model version %" PRIu32 ", but this program has model version %" PRIu32
                         ", which gives different results",
                         held->model, plan->options.model);
    } else {
        util_text_format(&database->reason,
                         "source digest %s, but this program has source digest %s, which can "
                         "give different results",
                         held->source_digest, database_source_digest());
        util_text_format(&program, " (source digest %s)", held->source_digest);
    }
    util_text_format(&database->message, "%s: %s. ", database->path,
                     util_text_string(&database->reason));
    if (is_unfinished) {
        util_text_format(&database->message, "Finish it with Recoup %s, or run",
                         util_text_string(&program));
    } else {
        util_text_add(&database->message, "Run");
    }
    util_text_add(&database->message, " it again with another database or sweep name");
    util_text_release(&program);
}

static void refuse_points(const struct database_plan *plan, struct database *database,
                          const struct held *held, struct util_text *difference,
                          struct util_text *axes)
{
    const struct scenario_sweep *sweep = plan->sweep;
    struct util_text *reason = &database->reason;

    util_text_format(reason,
                     "the database has a sweep '%s' with %" PRId64
                     " configuration%s that this file no longer has: ",
                     sweep->name, held->points, held->points == 1 ? "" : "s");
    if (held->seed != sweep->seed) {
        util_text_format(reason, "its seed changed from %" PRIu64 " to %" PRIu64, held->seed,
                         sweep->seed);
    } else if (strcmp(held->random_numbers, scenario_sweep_random_numbers(sweep)) != 0) {
        util_text_format(reason, "its random-numbers changed from %s to %s", held->random_numbers,
                         scenario_sweep_random_numbers(sweep));
    } else if (difference->size > 0) {
        util_text_format(reason, "the scenario has changed: %s", util_text_string(difference));
    } else if (axes->size > 0) {
        util_text_add(reason, util_text_string(axes));
    } else {
        util_text_add(reason, "values were removed");
    }
    util_text_format(&database->message,
                     "%s: %s; undo the change to resume, or use another database or sweep name",
                     database->path, util_text_string(reason));
}

// Each stored run says whether it met its expectations, and comments can change that.
static bool match_acceptance(const struct database_plan *plan, struct database *database,
                             const struct held *held)
{
    if (held->accepted_causes == database_sweep_accepted_causes(plan->sweep)) {
        return true;
    }
    util_text_format(&database->reason,
                     "the job's files accepted other wrong output when the sweep '%s' ran",
                     plan->sweep->name);
    util_text_format(&database->message, "%s: %s; use another database or sweep name",
                     database->path, util_text_string(&database->reason));
    return false;
}

static bool match(struct database_plan *plan, struct database *database)
{
    struct held held = {0};
    struct util_text difference;
    struct util_text axes;

    util_text_clear(&database->reason);
    read_held(database, plan->sweep->name, &held);
    if (held.sweep_id == 0) {
        return true;
    }
    if (held.points > 0 &&
        (held.model != plan->options.model || database_sources_differ(held.source_digest))) {
        refuse_program(plan, database, &held);
        return false;
    }
    util_text_init(&difference);
    util_text_init(&axes);
    match_keys(plan, database, &held);
    if (held.points > 0 && plan->sweep->common &&
        strcmp(held.random_numbers, scenario_sweep_random_numbers(plan->sweep)) == 0 &&
        held.seed == plan->sweep->seed) {
        match_labels(plan, database, &held, &difference);
    }
    if (held.points > 0) {
        compare_axes(plan, database, held.sweep_id, &axes);
        refuse_points(plan, database, &held, &difference, &axes);
    }
    util_text_release(&axes);
    util_text_release(&difference);
    return held.points == 0 && match_acceptance(plan, database, &held);
}

bool database_plan_match(struct database_plan *plan, struct database *database, int *code)
{
    bool matches = match(plan, database);

    *code = database->code;
    if (*code == SQLITE_OK) {
        return matches;
    }
    // A refusal would rest on rows that could not be read.
    util_text_clear(&database->reason);
    util_text_clear(&database->message);
    return true;
}

bool database_holds_other_sweep(const char *path, const struct scenario_sweep *sweep,
                                struct util_text *arguments)
{
    struct util_text definition = {0};
    struct database database = {0};
    bool is_other = false;

    if (util_is_file(path) && database_open_reading(&database, path) == DATABASE_READING) {
        if (sweep != NULL) {
            database_sweep_definition(sweep, &definition);
        }
        // Runs of another build get a message of their own from database_plan_match.
        struct database_statement s = DATABASE_PREPARE(
            &database,
            "SELECT name = ?1 AND (source_digest IS NOT ?3 OR "
            "json_extract(" DATABASE_SWEEP_DEFINITION_SQL
            ", '$.axes') = json_extract(?2, '$.axes')) AS is_same, arguments FROM sweep"
            " WHERE kind = 'sweep' AND " DATABASE_SWEEP_PARENT_SQL " IS NULL"
            " ORDER BY is_same DESC, name = ?1 DESC, id",
            sweep != NULL ? sweep->name : "", sweep != NULL ? util_text_string(&definition) : "{}",
            database_source_digest());

        is_other = database_statement_row(&s) && sqlite3_column_int(s.statement, 0) == 0;
        if (is_other && arguments != NULL) {
            util_text_add(arguments, database_column_text(s.statement, 1));
        }
        database_statement_release(&s);
    }
    database_close(&database);
    util_text_release(&definition);
    return is_other;
}
