// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rows that place each point in its condition: axis.role, point_origin and axis_with. They are
// not part of a sweep's definition or content hash.
#include "database/definition.h"
#include "database/parts.h"
#include "database/plan.h"
#include "database/query.h"
#include "loader/units.h"
#include "util/label.h"
#include "util/shell.h"

static const char *role_name(bool is_condition)
{
    return is_condition ? "condition" : "setting";
}

// --- from a loaded sweep -------------------------------------------------------------------------

static void write_roles(const struct database_plan *plan, struct database *database)
{
    for (uint32_t a = 0; a < plan->sweep->n_axes; a++) {
        DATABASE_QUERY(database, "UPDATE axis SET role = ? WHERE sweep_id = ? AND n = ?",
                       role_name(plan->sweep->axes[a].is_condition), plan->sweep_id, a);
    }
}

// The arguments that give another command the job of a point's condition, without the fixes.
static void describe_job(const struct scenario_sweep *sweep, const struct scenario_point *point,
                         struct util_text *text)
{
    const struct scenario_condition *condition = &sweep->conditions[point->condition];

    util_shell_file(text, point->scenario);
    for (uint32_t i = 0; i < condition->n_sets; i++) {
        bool is_fix = false;

        for (uint32_t k = 0; k < sweep->n_fixes; k++) {
            is_fix |= condition->sets[i] == sweep->fixes[k];
        }
        if (!is_fix) {
            util_text_add(text, " --set ");
            util_shell_word(text, condition->sets[i]);
        }
    }
    if (sweep->pause_ns > 0) {
        char pause[SCENARIO_UNITS_TEXT];

        scenario_units_duration_text(sweep->pause_ns, pause);
        util_text_add(text, " --longest-pause ");
        util_shell_word(text, pause);
    }
}

static void write_origins(const struct database_plan *plan, struct database *database)
{
    const struct scenario_sweep *sweep = plan->sweep;

    struct database_statement s = DATABASE_PREPARE(
        database, "INSERT OR REPLACE INTO point_origin VALUES(?, ?, ?, ?, NULL, ?, ?)");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        uint32_t condition = sweep->points[p].condition;
        uint64_t current_axes = 0;

        for (uint32_t a = 0; a < sweep->n_axes; a++) {
            const uint32_t own = sweep->conditions[condition].own_values[a];
            current_axes |= (uint64_t)(sweep->points[p].values[a] == own) << a;
        }

        if (plan->point_ids[p] != 0) {
            struct util_text job = {0};

            describe_job(sweep, &sweep->points[p], &job);
            DATABASE_EXECUTE(
                &s, plan->point_ids[p], p == sweep->conditions[condition].current_point,
                p == sweep->conditions[condition].fixed_point, condition == sweep->own_condition,
                current_axes, util_text_string(&job));
            util_text_release(&job);
        }
    }
    database_statement_release(&s);
}

static void write_with(const struct database_plan *plan, struct database *database, uint32_t a)
{
    const struct scenario_sweep *sweep = plan->sweep;
    const struct scenario_axis *axis = &sweep->axes[a];

    struct database_statement s = DATABASE_PREPARE(
        database, "INSERT OR REPLACE INTO axis_with SELECT ?, id, ?, ?, ? FROM axis"
                  " WHERE sweep_id = ? AND n = ?");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        const bool has_with = plan->point_ids[p] != 0 &&
                              !(axis->with_needs_fixes && scenario_point_lacks_fixes(sweep, p));

        for (uint32_t i = 0; has_with && i < axis->n_with; i++) {
            DATABASE_EXECUTE(&s, plan->point_ids[p], i, axis->with_paths[i],
                             axis->values[sweep->points[p].values[a]].with_texts[i], plan->sweep_id,
                             a);
        }
    }
    database_statement_release(&s);
}

void database_write_conditions(struct database *database, const struct database_plan *plan)
{
    write_roles(plan, database);
    for (uint32_t a = 0; a < plan->sweep->n_axes; a++) {
        write_with(plan, database, a);
    }
    write_origins(plan, database);
    database_label_conditions(database);
}

// --- from the stored points ----------------------------------------------------------------------

static const char *text_argument(sqlite3_value *argument)
{
    const char *text = (const char *)sqlite3_value_text(argument);

    return text != NULL ? text : "";
}

// The SQL function label_value(label, name).
static void label_value(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    size_t size = 0;
    const char *value =
        util_label_value(text_argument(arguments[0]), text_argument(arguments[1]), &size);

    (void)n_arguments;
    sqlite3_result_text(context, value != NULL ? value : "", (int)size, SQLITE_TRANSIENT);
}

// Creating a function again would fail while any statement is running.
void database_define_label_value(struct database *database)
{
    if (database->code == SQLITE_OK &&
        database_execute(database, "SELECT label_value('', '')") != SQLITE_OK) {
        database_define_function(database, "label_value", 2, label_value);
    }
}

void database_label_conditions(struct database *database)
{
    static const char sql[] =
        "UPDATE point_origin SET condition_label = coalesce((SELECT group_concat(part, ', ') FROM"
        " (SELECT name || '=' || label_value(label, name) AS part FROM point JOIN axis"
        "  USING (sweep_id) WHERE point.id = point_id AND role = 'condition' ORDER BY axis.n)), '')"
        " WHERE condition_label IS NULL";

    database_define_label_value(database);
    database_script(database, sql);
}
