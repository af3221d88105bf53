// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rows that place each point in its condition: axis.role, point_origin and axis_with. They are
// not part of a sweep's definition or content hash.
#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/plan.h"
#include "results/database/statement.h"
#include "util/label.h"

static const char *role_name(bool is_condition)
{
    return is_condition ? "condition" : "setting";
}

// --- from a loaded sweep -------------------------------------------------------------------------

static int write_roles(const struct results_plan *plan, struct results_database *database)
{
    struct results_statement s;

    results_statement_init(&s, database->connection,
                           "UPDATE axis SET role = ? WHERE sweep_id = ? AND n = ?");
    for (uint32_t a = 0; a < plan->sweep->n_axes; a++) {
        results_statement_text(&s, role_name(plan->sweep->axes[a].is_condition));
        results_statement_i64(&s, plan->sweep_id);
        results_statement_i64(&s, a);
        results_statement_execute(&s);
    }
    return results_statement_release(&s);
}

static int write_origins(const struct results_plan *plan, struct results_database *database)
{
    const struct scenario_sweep *sweep = plan->sweep;
    struct results_statement s;

    results_statement_init(&s, database->connection,
                           "INSERT OR REPLACE INTO point_origin VALUES(?, ?, ?, ?, NULL)");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        uint32_t condition = sweep->points[p].condition;

        if (plan->point_ids[p] != 0) {
            results_statement_i64(&s, plan->point_ids[p]);
            results_statement_i64(&s, p == sweep->conditions[condition].current_point);
            results_statement_i64(&s, p == sweep->conditions[condition].fixed_point);
            results_statement_i64(&s, condition == sweep->own_condition);
            results_statement_execute(&s);
        }
    }
    return results_statement_release(&s);
}

static int write_with(const struct results_plan *plan, struct results_database *database,
                      uint32_t a)
{
    const struct scenario_sweep *sweep = plan->sweep;
    const struct scenario_axis *axis = &sweep->axes[a];
    struct results_statement s;

    results_statement_init(&s, database->connection,
                           "INSERT OR REPLACE INTO axis_with SELECT ?, id, ?, ?, ? FROM axis"
                           " WHERE sweep_id = ? AND n = ?");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        for (uint32_t i = 0; plan->point_ids[p] != 0 && i < axis->n_with; i++) {
            results_statement_i64(&s, plan->point_ids[p]);
            results_statement_i64(&s, i);
            results_statement_text(&s, axis->with_paths[i]);
            results_statement_text(&s, axis->values[sweep->points[p].values[a]].with_texts[i]);
            results_statement_i64(&s, plan->sweep_id);
            results_statement_i64(&s, a);
            results_statement_execute(&s);
        }
    }
    return results_statement_release(&s);
}

int results_database_write_conditions(struct results_database *database,
                                      const struct results_plan *plan)
{
    int code = write_roles(plan, database);

    for (uint32_t a = 0; code == SQLITE_OK && a < plan->sweep->n_axes; a++) {
        code = write_with(plan, database, a);
    }
    code = code == SQLITE_OK ? write_origins(plan, database) : code;
    return code == SQLITE_OK ? results_database_label_conditions(database) : code;
}

// --- from the stored points ----------------------------------------------------------------------

static const char *text_argument(sqlite3_value *argument)
{
    const char *text = (const char *)sqlite3_value_text(argument);

    return text != NULL ? text : "";
}

// The SQL function default_role(path).
static void default_role(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    (void)n_arguments;
    sqlite3_result_text(context, role_name(!scenario_path_is_setting(text_argument(arguments[0]))),
                        -1, SQLITE_STATIC);
}

// The SQL function label_value(label, name).
static void label_value(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    size_t size = 0;
    const char *value =
        results_label_value(text_argument(arguments[0]), text_argument(arguments[1]), &size);

    (void)n_arguments;
    sqlite3_result_text(context, value != NULL ? value : "", (int)size, SQLITE_TRANSIENT);
}

// Creating a function again would fail while any statement is running.
static int add_functions(struct results_database *database)
{
    if (results_database_execute(database, "SELECT default_role(''), label_value('', '')") ==
        SQLITE_OK) {
        return SQLITE_OK;
    }
    int code = sqlite3_create_function(database->connection, "default_role", 1, SQLITE_UTF8, NULL,
                                       default_role, NULL, NULL);

    return code == SQLITE_OK ? sqlite3_create_function(database->connection, "label_value", 2,
                                                       SQLITE_UTF8, NULL, label_value, NULL, NULL)
                             : code;
}

int results_database_label_conditions(struct results_database *database)
{
    static const char sql[] =
        "UPDATE point_origin SET condition_label = coalesce((SELECT group_concat(part, ', ') FROM"
        " (SELECT name || '=' || label_value(label, name) AS part FROM point JOIN axis"
        "  USING (sweep_id) WHERE point.id = point_id AND role = 'condition' ORDER BY axis.n)), '')"
        " WHERE condition_label IS NULL";
    int code = add_functions(database);

    return code == SQLITE_OK ? results_database_execute(database, sql) : code;
}

// A point's values on the axes of one role. Only their labels distinguish two values that differ
// in `with` alone.
#define VALUES_SQL(role)                                                                           \
    "(SELECT group_concat(part, char(31)) FROM (SELECT text || char(30) ||"                        \
    " label_value(point.label, name) AS part FROM axis_value JOIN axis ON axis.id = axis_id"       \
    " WHERE point_id = point.id AND role = '" role "' ORDER BY axis.n))"
#define SETTINGS_SQL VALUES_SQL("setting")
#define CONDITIONS_SQL VALUES_SQL("condition")

int results_database_derive_conditions(struct results_database *database)
{
    static const char sql[] =
        "UPDATE axis SET role = default_role(path);"
        "CREATE TEMP TABLE place(id INTEGER PRIMARY KEY, sweep_id, label, settings, conditions);"
        "INSERT INTO place SELECT point.id, sweep_id, label, " SETTINGS_SQL ", " CONDITIONS_SQL
        "  FROM point JOIN sweep ON sweep.id = sweep_id WHERE kind = 'sweep';"
        "WITH origin AS (SELECT id, " RESULTS_SWEEP_DEFINITION_SQL " -> '$.origin' AS json"
        "    FROM sweep),"
        "  start AS MATERIALIZED (SELECT id, json ->> '$.fixes[0]' IS NOT NULL AS has_fixes,"
        "    (SELECT min(id) FROM place WHERE sweep_id = origin.id"
        "      AND label = json ->> '$.current') AS current_id,"
        "    (SELECT min(id) FROM place WHERE sweep_id = origin.id"
        "      AND label = json ->> '$.fixed') AS fixed_id FROM origin)"
        // Without setting axes, a point is the whole of its condition.
        " INSERT INTO point_origin SELECT p.id,"
        "  coalesce(p.settings = c.settings, p.settings IS NULL AND NOT has_fixes),"
        "  coalesce(p.settings = f.settings, p.settings IS NULL),"
        "  coalesce(p.conditions = coalesce(c.conditions, f.conditions), p.conditions IS NULL)"
        " FROM place AS p JOIN start ON start.id = p.sweep_id"
        " LEFT JOIN place AS c ON c.id = current_id LEFT JOIN place AS f ON f.id = fixed_id;"
        "DROP TABLE temp.place;";
    int code = add_functions(database);

    return code == SQLITE_OK ? results_database_execute(database, sql) : code;
}
