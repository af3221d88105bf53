// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "database/advice.h"
#include "database/definition.h"
#include "database/identity.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/source_digest.h"
#include "util/allocate.h"

// The rows of a sweep, given by id and name, and those of its sensitivity sweeps and confirmation.
#define OF_FAMILY_SQL                                                                              \
    " point_id IN (SELECT point.id FROM point JOIN sweep ON sweep.id = sweep_id"                   \
    " WHERE sweep.id = ? OR " DATABASE_SWEEP_PARENT_SQL " = ?)"

static const char *const state_names[DATABASE_PLAN_STATES] = {
    "", "planned", "running", "done", "finding", "crashed", "timeout", "skipped", "differs"};

const char *database_plan_state_name(enum database_plan_state state)
{
    return state_names[state];
}

enum database_plan_state database_plan_state_find(const char *name)
{
    for (uint32_t i = 1; i < DATABASE_PLAN_STATES; i++) {
        if (strcmp(state_names[i], name) == 0) {
            return (enum database_plan_state)i;
        }
    }
    return DATABASE_PLAN_NOT_MINE;
}

// --- keys ----------------------------------------------------------------------------------------

uint64_t database_key_bits(const char *key)
{
    char digits[17];

    (void)snprintf(digits, sizeof(digits), "%.16s", key);
    return strtoull(digits, NULL, 16);
}

void database_plan_run_key(const struct database_plan *plan, uint32_t point, uint32_t replication,
                           uint64_t seed, char key[DATABASE_KEY_SIZE])
{
    char numbers[64];
    const char *const parts[] = {"sweep run", plan->point_keys[point], numbers};

    (void)snprintf(numbers, sizeof(numbers), "%" PRIu32 " %" PRIu64, replication, seed);
    database_key(parts, sizeof(parts) / sizeof(parts[0]), key);
}

bool database_plan_is_mine(const struct database_plan *plan, uint32_t point, const char *run_key)
{
    const char *key = plan->sweep->replications.until ? plan->point_keys[point] : run_key;

    // Shards cannot communicate, and each step of a search needs all runs of the one before.
    if (plan->options.shards <= 1 ||
        (plan->sweep->replications.is_stepwise && plan->sweep->parent == NULL)) {
        return true;
    }
    return database_key_bits(key) % plan->options.shards == plan->options.shard - 1;
}

void database_plan_keys(struct database_plan *plan, const struct scenario_sweep *sweep,
                        const struct database_plan_options *options)
{
    char seed[48];
    char model[DATABASE_MODEL_NAME_SIZE];

    memset(plan, 0, sizeof(*plan));
    plan->sweep = sweep;
    plan->options = *options;
    plan->point_ids = util_calloc((size_t)sweep->n_points + 1, sizeof(*plan->point_ids));
    plan->point_keys = util_calloc((size_t)sweep->n_points + 1, sizeof(*plan->point_keys));
    (void)snprintf(seed, sizeof(seed), "%s %" PRIu64, scenario_sweep_random_numbers(sweep),
                   sweep->seed);
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        const char *const parts[] = {"sweep point", database_model_name(options->model, model),
                                     sweep->name, sweep->points[i].key, seed};

        database_key(parts, sizeof(parts) / sizeof(parts[0]), plan->point_keys[i]);
    }
}

void database_plan_release(struct database_plan *plan)
{
    free(plan->point_ids);
    free(plan->point_keys);
    memset(plan, 0, sizeof(*plan));
}

// --- the sweep and its axes ----------------------------------------------------------------------

// The runs of such a sweep stay valid, but not what the rules have found in its files.
static void remove_findings_of_other_files(struct database *database, const char *key,
                                           const char *identity)
{
    DATABASE_QUERY(database,
                   "DELETE FROM sweep_advice WHERE sweep_key IN (SELECT sweep_key FROM sweep"
                   " WHERE sweep_key = ? AND json_extract(" DATABASE_SWEEP_DEFINITION_SQL
                   ", '$.origin.identity') <> ?)",
                   key, identity);
}

// `*changed`: the definition is not the one that the database holds.
static void write_sweep(struct database_plan *plan, struct database *database, bool *changed)
{
    const struct scenario_sweep *sweep = plan->sweep;
    const char *const parts[] = {"sweep", sweep->name};
    char key[DATABASE_KEY_SIZE];
    struct util_text definition;

    database_key(parts, 2, key);
    remove_findings_of_other_files(database, key, sweep->identity);
    util_text_init(&definition);
    database_sweep_definition(sweep, &definition);
    DATABASE_QUERY(database,
                   "INSERT INTO sweep(sweep_key, kind, name, about, definition,"
                   " model, selection, source_digest) VALUES(?1, 'sweep', ?2, ?3, ?4, ?5, ?6, ?7)"
                   " ON CONFLICT(sweep_key)"
                   " DO UPDATE SET about = ?3, definition = ?4, selection = ?6, source_digest = ?7"
                   " WHERE about <> ?3 OR definition <> ?4 OR selection IS NOT ?6"
                   " OR source_digest IS NOT ?7",
                   key, sweep->name, sweep->about, util_text_string(&definition),
                   plan->options.model, DATABASE_SELECTION_VERSION, database_source_digest());
    *changed = sqlite3_changes(database->connection) > 0;
    util_text_release(&definition);
    const bool has_other_arguments =
        plan->options.arguments != NULL &&
        DATABASE_QUERY(database,
                       "UPDATE sweep SET arguments = ?1 WHERE sweep_key = ?2"
                       " AND arguments IS NOT ?1 RETURNING 1",
                       plan->options.arguments, key) != 0;

    // The advice can depend on an argument that changes no run, such as --longest-pause.
    if (*changed || has_other_arguments) {
        database_advice_remove(database, key);
    }
    plan->sweep_id = DATABASE_QUERY(database, "SELECT id FROM sweep WHERE sweep_key = ?", key);
}

static void write_axis_values(struct database_plan *plan, struct database *database,
                              const int64_t *axis_ids)
{
    const struct scenario_sweep *sweep = plan->sweep;

    struct database_statement s =
        DATABASE_PREPARE(database, "INSERT INTO axis_value VALUES(?, ?, ?, ?)");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        for (uint32_t a = 0; plan->point_ids[p] != 0 && a < sweep->n_axes; a++) {
            const struct scenario_axis *axis = &sweep->axes[a];
            const struct scenario_axis_value *value = &axis->values[sweep->points[p].values[a]];

            DATABASE_EXECUTE(&s, plan->point_ids[p], axis_ids[a], value->text,
                             database_optional(axis->kind != SCENARIO_AXIS_TEXT, value->number));
        }
    }
    database_statement_release(&s);
}

// Anew: a sweep that has grown may have other axes.
static void write_axes(struct database_plan *plan, struct database *database)
{
    const struct scenario_sweep *sweep = plan->sweep;
    int64_t ids[SCENARIO_SWEEP_AXES_MAX] = {0};
    DATABASE_QUERY(database,
                   "DELETE FROM axis_value WHERE axis_id IN"
                   " (SELECT id FROM axis WHERE sweep_id = ?)",
                   plan->sweep_id);

    DATABASE_QUERY(database, "DELETE FROM axis WHERE sweep_id = ?", plan->sweep_id);
    struct database_statement s =
        DATABASE_PREPARE(database, "INSERT INTO axis(sweep_id, n, name, path, kind, unit)"
                                   " VALUES(?, ?, ?, ?, ?, ?)");
    for (uint32_t a = 0; a < sweep->n_axes && a < SCENARIO_SWEEP_AXES_MAX; a++) {
        DATABASE_EXECUTE(&s, plan->sweep_id, a, sweep->axes[a].name, sweep->axes[a].path,
                         database_axis_kind_name(sweep->axes[a].kind), sweep->axes[a].unit);
        ids[a] = sqlite3_last_insert_rowid(database->connection);
    }
    database_statement_release(&s);
    write_axis_values(plan, database, ids);
    database_views(database);
}

// --- points --------------------------------------------------------------------------------------

// A new point is loaded once more for its canonical text, which alone says what it is.
static void insert_point(struct database_plan *plan, struct database *database,
                         struct database_statement *s, uint32_t i)
{
    const struct scenario_point *point = &plan->sweep->points[i];
    struct scenario scenario;

    if (scenario_or_exit(scenario_point_load(plan->sweep, point, 0, &scenario)) == SCENARIO_OK) {
        char *text = database_without_seed(scenario.canonical);
        struct util_text command = {0};

        scenario_point_command(point, &command);
        DATABASE_EXECUTE(s, plan->point_keys[i], plan->sweep_id, point->label,
                         run_scenario_profile(&scenario), text, i, util_text_string(&command));
        plan->point_ids[i] = sqlite3_last_insert_rowid(database->connection);
        util_text_release(&command);
        free(text);
    } else {
        util_text_format(&database->message, "%s: %s", point->label, scenario.errors[0].text);
        database_check(database, SQLITE_ABORT);
    }
    scenario_release(&scenario);
}

// Sets `*has_grown` if a point is new.
static void write_points(struct database_plan *plan, struct database *database, bool *has_grown)
{
    struct database_statement update =
        DATABASE_PREPARE(database, "UPDATE point SET n = ?, label = ? WHERE id = ?");
    struct database_statement insert = DATABASE_PREPARE(
        database, "INSERT INTO point(point_key, sweep_id, label, profile, scenario, n,"
                  " command) VALUES(?, ?, ?, ?, ?, ?, ?)");
    for (uint32_t i = 0; database->code == SQLITE_OK && i < plan->sweep->n_points; i++) {
        if (plan->point_ids[i] != 0) {
            DATABASE_EXECUTE(&update, i, plan->sweep->points[i].label, plan->point_ids[i]);
        } else if (plan->options.runs == NULL || plan->options.runs[i] > 0) {
            insert_point(plan, database, &insert, i);
            *has_grown = true;
        }
    }
    database_statement_release(&update);
    database_statement_release(&insert);
}

// --- runs ----------------------------------------------------------------------------------------

int database_plan_add(const struct database_plan *plan, struct database *database, uint32_t point,
                      uint32_t from, uint32_t to)
{
    struct database_statement s =
        DATABASE_PREPARE(database, "INSERT INTO plan(run_key, point_id, replication, seed, state)"
                                   " VALUES(?, ?, ?, ?, 'planned') ON CONFLICT DO NOTHING");
    for (uint32_t r = from; r < to; r++) {
        uint64_t seed = scenario_replication_seed(plan->sweep, &plan->sweep->points[point], r);
        char key[DATABASE_KEY_SIZE];

        database_plan_run_key(plan, point, r, seed, key);
        if (!database_plan_is_mine(plan, point, key)) {
            continue;
        }
        DATABASE_EXECUTE(&s, key, plan->point_ids[point], r, seed);
    }
    return database_statement_release(&s);
}

// What an earlier program left: runs that it had begun, and replications that the file no longer
// has, or has again.
static void settle_rows(struct database_plan *plan, struct database *database)
{
    const struct scenario_replications *replications = &plan->sweep->replications;
    static const char *const changes[] = {
        "UPDATE plan SET state = 'planned' WHERE state = 'running' AND ?2 >= 0 AND point_id IN"
        " (SELECT id FROM point WHERE sweep_id = ?1)",
        "UPDATE plan SET state = 'skipped' WHERE state = 'planned' AND replication >= ?2 AND"
        " point_id IN (SELECT id FROM point WHERE sweep_id = ?1)",
        "UPDATE plan SET state = 'planned' WHERE state = 'skipped' AND replication < ?2 AND"
        " point_id IN (SELECT id FROM point WHERE sweep_id = ?1)"};

    for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
        DATABASE_QUERY(database, changes[i], plan->sweep_id, replications->at_most);
    }
}

int database_plan_set_resume_command(struct database *database, int64_t sweep_id,
                                     const char *command)
{
    DATABASE_QUERY(database, "UPDATE sweep SET resume_command = nullif(?, '') WHERE id = ?",
                   command, sweep_id);
    return database->code;
}

// From now on the sweep is incomplete, however the process ends. It decides again after its runs.
static void withdraw_answer(const struct database_plan *plan, struct database *database)
{
    static const char *const deletions[] = {"DELETE FROM point_role WHERE" OF_FAMILY_SQL,
                                            "DELETE FROM decision WHERE" OF_FAMILY_SQL,
                                            "DELETE FROM step WHERE" OF_FAMILY_SQL};

    for (size_t i = 0; i < sizeof(deletions) / sizeof(deletions[0]); i++) {
        DATABASE_QUERY(database, deletions[i], plan->sweep_id, plan->sweep->name);
    }
}

static void write_all(struct database_plan *plan, struct database *database)
{
    bool changed = false;

    write_sweep(plan, database, &changed);
    write_points(plan, database, &changed);
    // The file can change `role` and `with` without changing the definition or any point.
    DATABASE_QUERY(database,
                   "DELETE FROM axis_with WHERE axis_id IN"
                   " (SELECT id FROM axis WHERE sweep_id = ?)",
                   plan->sweep_id);
    if (changed) {
        write_axes(plan, database);
    }
    database_write_conditions(database, plan);
    for (uint32_t i = 0; i < plan->sweep->n_points; i++) {
        const uint32_t least = database_point_least_runs(plan->sweep, i);
        const uint32_t wanted = plan->options.runs != NULL ? plan->options.runs[i] : 0;

        if (plan->point_ids[i] != 0) {
            database_plan_add(plan, database, i, 0, wanted > least ? wanted : least);
        }
    }
    settle_rows(plan, database);
    withdraw_answer(plan, database);
    if (plan->options.command != NULL) {
        database_plan_set_resume_command(database, plan->sweep_id, plan->options.command);
    }
}

bool database_plan_write(struct database_plan *plan, struct database *database,
                         const struct scenario_sweep *sweep,
                         const struct database_plan_options *options)
{
    util_text_clear(&database->message);
    database_plan_keys(plan, sweep, options);
    int code = database_begin(database);

    plan->refused = !database_plan_match(plan, database, &code);
    if (!plan->refused) {
        write_all(plan, database);
    }
    // A refusal and a point that no longer loads have their own messages.
    if (database->message.size > 0) {
        database->code = SQLITE_OK;
        (void)database_execute(database, "ROLLBACK");
        return false;
    }
    return database_commit(database);
}
