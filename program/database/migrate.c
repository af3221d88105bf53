// SPDX-License-Identifier: GPL-3.0-or-later
//
// Databases of earlier versions, brought up to date. Forward only, one step per version, within the
// first transaction that adds something: a file to which nothing is added stays one with which the
// release that made it can go on.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/advice.h"
#include "database/cells.h"
#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/schema.h"
#include "experiment/run/columns.h"
#include "hazards/catalogue.h"
#include "loader/sweep/sweep.h"
#include "util/allocate.h"
#include "util/secrets.h"

_Static_assert(RUN_COLUMN_COUNT == 59 && RUN_COST_COUNT == 12 && DATABASE_VERSION == 17,
               "Stored databases get a new column only with a new version. Raise "
               "DATABASE_VERSION in database.h, and then update the numbers here.");

// A metric that the earlier version did not know stays null in its runs.
static void add_missing_columns(struct database *database)
{
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        const char *name = run_column(i)->name;

        if (DATABASE_QUERY(database, "SELECT 1 FROM pragma_table_info('run') WHERE name = ?",
                           name) == 0) {
            struct util_text sql;

            util_text_init(&sql);
            util_text_format(&sql, "ALTER TABLE run ADD COLUMN %s INTEGER", name);
            database_script_text(database, &sql);
        }
    }
}

void database_summarize_all(struct database *database)
{
    struct database_statement s = DATABASE_PREPARE(database, "SELECT id FROM point");
    while (database_statement_row(&s)) {
        database_summarize(database, sqlite3_column_int64(s.statement, 0));
    }
    database_statement_release(&s);
}

// Version 1 knew single runs only.
static void from_version_1(struct database *database)
{
    struct util_text sql;

    util_text_init(&sql);
    util_text_add(&sql, "DROP VIEW v_summary; DROP VIEW v_run; DROP VIEW v_point;"
                        "DROP TABLE summary;"
                        "ALTER TABLE point ADD COLUMN n INTEGER NOT NULL DEFAULT 0;"
                        "ALTER TABLE point ADD COLUMN command TEXT NOT NULL DEFAULT '';"
                        // The seed is the run's; a point had that of its first run.
                        "UPDATE point SET scenario ="
                        "  substr(scenario, 1, instr(scenario, char(10) || 'seed = ')) ||"
                        "  substr(substr(scenario, instr(scenario, char(10) || 'seed = ') + 1),"
                        "    instr(substr(scenario, instr(scenario, char(10) || 'seed = ') + 1),"
                        "      char(10)) + 1)"
                        "  WHERE instr(scenario, char(10) || 'seed = ') > 0;");
    database_schema_sweep(&sql);
    database_schema_summary(&sql);
    database_script_text(database, &sql);
}

// Until version 2 there was one version of the model.
static void from_version_2(struct database *database)
{
    database_script(database, "ALTER TABLE sweep ADD COLUMN model INTEGER;"
                              "UPDATE sweep SET model = 1 WHERE kind = 'sweep';"
                              "ALTER TABLE run ADD COLUMN model INTEGER NOT NULL DEFAULT 1;");
}

// The outcomes of version 4 ignored missing rows. A generated column cannot be redefined.
// writable_schema lets a user's view that names one of them outlast the moment without it.
static void drop_outcomes(struct database *database)
{
    database_drop_views(database);
    database_script(database, "PRAGMA writable_schema = ON;"
                              "ALTER TABLE run DROP COLUMN job_effective_delay_ns;"
                              "ALTER TABLE run DROP COLUMN effective_delay_ns;"
                              "ALTER TABLE run DROP COLUMN job_outcome;"
                              "PRAGMA writable_schema = OFF;");
}

// Version 3 had no outcomes and no effective delay, and version 4 no causes.
static void from_version_3(struct database *database)
{
    struct util_text sql;

    add_missing_columns(database);
    util_text_init(&sql);
    database_schema_outcomes(&sql);
    database_schema_causes(&sql);
    database_script_text(database, &sql);
}

// Version 5 had no v_setting and no peak of shuffle bytes. The next sweep or merge fills in the
// roles of the points.
static void from_version_5(struct database *database)
{
    struct util_text sql = {0};

    database_schema_roles(&sql);
    database_script_text(database, &sql);
}

// Version 6 had no changes in lost work, which the next sweep or merge fills in as well.
static void from_version_6(struct database *database)
{
    struct util_text sql = {0};

    add_missing_columns(database);
    database_schema_changes(&sql);
    util_text_add(&sql, "ALTER TABLE sweep ADD COLUMN resume_command TEXT;");
    database_script_text(database, &sql);
}

// The SQL function default_role(path).
static void default_role(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *path = (const char *)sqlite3_value_text(arguments[0]);

    (void)n_arguments;
    sqlite3_result_text(context,
                        path != NULL && scenario_path_is_setting(path) ? "setting" : "condition",
                        -1, SQLITE_STATIC);
}

// A point's values on the axes of one role. Only their labels distinguish two values that differ
// in `with` alone.
#define VALUES_SQL(role)                                                                           \
    "(SELECT group_concat(part, char(31)) FROM (SELECT text || char(30) ||"                        \
    " label_value(point.label, name) AS part FROM axis_value JOIN axis ON axis.id = axis_id"       \
    " WHERE point_id = point.id AND role = '" role "' ORDER BY axis.n))"
#define SETTINGS_SQL VALUES_SQL("setting")
#define CONDITIONS_SQL VALUES_SQL("condition")

static void derive_conditions(struct database *database)
{
    static const char sql[] =
        "UPDATE axis SET role = default_role(path);"
        "CREATE TEMP TABLE place(id INTEGER PRIMARY KEY, sweep_id, label, settings, conditions);"
        "INSERT INTO place SELECT point.id, sweep_id, label, " SETTINGS_SQL ", " CONDITIONS_SQL
        "  FROM point JOIN sweep ON sweep.id = sweep_id WHERE kind = 'sweep';"
        "WITH origin AS (SELECT id,"
        " json_extract(" DATABASE_SWEEP_DEFINITION_SQL ", '$.origin') AS json"
        "    FROM sweep),"
        "  start AS MATERIALIZED (SELECT id,"
        " json_extract(json, '$.fixes[0]') IS NOT NULL AS has_fixes,"
        "    (SELECT min(id) FROM place WHERE sweep_id = origin.id"
        "      AND label = json_extract(json, '$.current')) AS current_id,"
        "    (SELECT min(id) FROM place WHERE sweep_id = origin.id"
        "      AND label = json_extract(json, '$.fixed')) AS fixed_id FROM origin)"
        // Without setting axes, a point is the whole of its condition.
        " INSERT INTO point_origin SELECT p.id,"
        "  coalesce(p.settings = c.settings, p.settings IS NULL AND NOT has_fixes),"
        "  coalesce(p.settings = f.settings, p.settings IS NULL),"
        "  coalesce(p.conditions = coalesce(c.conditions, f.conditions), p.conditions IS NULL)"
        " FROM place AS p JOIN start ON start.id = p.sweep_id"
        " LEFT JOIN place AS c ON c.id = current_id LEFT JOIN place AS f ON f.id = fixed_id;"
        "DROP TABLE temp.place;";

    database_define_function(database, "default_role", 1, default_role);
    database_define_label_value(database);
    database_script(database, sql);
}

// Version 7 had no conditions, and only a tuning sweep recorded its rule, from the second one on.
static void from_version_7(struct database *database)
{
    struct util_text sql = {0};

    database_schema_conditions(&sql);
    util_text_add(&sql, "UPDATE sweep SET selection = iif(" DATABASE_SWEEP_TUNING_SQL " > 0 AND"
                        " json_extract(" DATABASE_SWEEP_DEFINITION_SQL
                        ", '$.replications.selection') IS NULL, 1, 2);");
    database_script_text(database, &sql);
    derive_conditions(database);
}

// The SQL function masked(text).
static void mask_urls(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *text = (const char *)sqlite3_value_text(arguments[0]);
    char *copy = util_strdup(text != NULL ? text : "");

    (void)n_arguments;
    scenario_mask_urls(copy, strlen(copy));
    sqlite3_result_text(context, copy, -1, free);
}

// Version 8 did not record the faults of a run, so its runs have no rows there. Its commands could
// have the credentials of a swept URL. The next sweep or merge stores its decisions.
static void from_version_8(struct database *database)
{
    struct util_text sql = {0};

    database_define_function(database, "masked", 1, mask_urls);
    database_schema_faults(&sql);
    database_schema_decisions(&sql);
    database_schema_digests(&sql);
    util_text_add(&sql, "UPDATE point SET command = masked(command) WHERE instr(command, '://');"
                        "UPDATE sweep SET resume_command = masked(resume_command)"
                        "  WHERE instr(resume_command, '://');");
    database_script_text(database, &sql);
    database_label_conditions(database);
}

// Version 9 had neither the front nor the state of a change. The next sweep or merge stores them.
static void from_version_9(struct database *database)
{
    struct util_text sql = {0};

    database_schema_claims(&sql);
    database_script_text(database, &sql);
}

// Version 10 had the tests for harm in the definition. They ran on the scenario as written, which
// need not be one of the sweep's conditions. Its runs had no log lag.
static void from_version_10(struct database *database)
{
    struct util_text sql = {0};

    add_missing_columns(database);
    database_schema_recommendations(&sql);
    database_schema_earlier_findings(&sql);
    util_text_add(
        &sql,
        "INSERT OR IGNORE INTO harm_test SELECT sweep_key,"
        "  coalesce((SELECT condition_label FROM point JOIN point_origin ON point_id = point.id"
        "    WHERE sweep_id = sweep.id AND is_own_condition), 'the scenario as written'),"
        "  json_extract(value, '$.values'), json_extract(value, '$.pause_ns'),"
        "  json_extract(value, '$.result'), json_extract(value, '$.swept'),"
        "  json_extract(value, '$.effects'), key"
        " FROM sweep, json_each(" DATABASE_SWEEP_DEFINITION_SQL ", '$.origin.tests')"
        " WHERE type = 'object';");
    database_script_text(database, &sql);
}

// The SQL function rule_of(number): the only rule that has a hazard's number, or NULL.
static void name_rule(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *number = (const char *)sqlite3_value_text(arguments[0]);
    const char *name = NULL;
    uint32_t matches = 0;

    (void)n_arguments;
    for (uint32_t i = 0; number != NULL && i < hazard_count(); i++) {
        if (hazard_numbers_include(hazard_at(i)->numbers, number)) {
            name = hazard_at(i)->name;
            matches++;
        }
    }
    sqlite3_result_text(context, matches == 1 ? name : NULL, -1, SQLITE_STATIC);
}

// Up to version 13, the findings that version 4 had stored kept only the number of their hazard.
static void from_version_13(struct database *database)
{
    database_define_function(database, "rule_of", 1, name_rule);
    database_script(database, "UPDATE finding SET rule = rule_of(hazard)"
                              " WHERE rule IS NULL AND hazard IS NOT NULL");
}

// Version 14 kept the runs of the advice as blobs in `trial`. No other build can use those, and the
// table stays as it is. Its runs had no weights.
static void from_version_14(struct database *database)
{
    struct util_text sql = {0};

    add_missing_columns(database);
    database_schema_weights(&sql);
    database_cells_schema(&sql);
    database_script_text(database, &sql);
}

// The SQL function failure_word(name): the other name of a failure type, or NULL.
static void name_failure(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *name = (const char *)sqlite3_value_text(arguments[0]);
    const enum scenario_failure_type type =
        name != NULL ? scenario_failure_find(name) : SCENARIO_FAILURE_COUNT;

    (void)n_arguments;
    sqlite3_result_text(context,
                        type != SCENARIO_FAILURE_COUNT ? scenario_failure_info(type)->word : NULL,
                        -1, SQLITE_STATIC);
}

// A damaged answer can have any type in any member.
#define MEMBER_SQL(json, name, type) "CAST(json_extract(" json ", '$." name "') AS " type ")"

// Version 14 had the figures of each choice in the JSON of its answer, and version 15 also its
// cells.
static void extract_choices(struct database *database)
{
    // clang-format off
    static const char sql[] =
        "CREATE TEMP TABLE answer AS SELECT sweep_key, content FROM sweep_advice"
        "  WHERE kind = 'answer' AND json_valid(content);"
        "CREATE TEMP TABLE listed AS SELECT sweep_key, content, value AS json,"
        "  " MEMBER_SQL("value", "row", "TEXT") " AS choice"
        "  FROM answer, json_each(content, '$.members.choices') WHERE type = 'object';"
        "INSERT OR IGNORE INTO advice SELECT sweep_key,"
        "  " MEMBER_SQL("content", "runs", "INTEGER") ","
        "  " MEMBER_SQL("content", "status", "TEXT") ", " MEMBER_SQL("content", "point", "TEXT") ","
        "  " MEMBER_SQL("content", "similar_point", "TEXT") ","
        "  " MEMBER_SQL("content", "failure", "TEXT") " FROM answer;"
        "INSERT OR IGNORE INTO advice_cell(sweep_key, choice, failure, cell_id, runs)"
        "  SELECT sweep_key, choice, failure, cell.id, " MEMBER_SQL("used.value", "runs", "INTEGER")
        "  FROM listed JOIN json_each(content, '$.cells') AS of_choice"
        "    ON of_choice.key = choice AND of_choice.type = 'array'"
        "  JOIN json_each(iif(of_choice.type = 'array', of_choice.value, '[]')) AS used"
        "  JOIN cell"
        "  ON cell.id = json_extract(iif(used.type = 'object', used.value, '{}'), '$.id');"
        "INSERT OR IGNORE INTO advice_cell SELECT sweep_key, choice, failure_word(key), NULL,"
        "  " MEMBER_SQL("value", "runs", "INTEGER") ","
        "  " MEMBER_SQL("value", "failed", "INTEGER") ","
        "  " MEMBER_SQL("value", "wrong_output", "INTEGER") ", NULL,"
        "  " MEMBER_SQL("value", "lost_work_ns", "REAL") ","
        "  " MEMBER_SQL("value", "effective_delay_ns", "REAL") ", NULL, NULL, 1"
        "  FROM listed, json_each(listed.json, '$.failures') WHERE type = 'object';"
        "INSERT OR IGNORE INTO advice_choice SELECT sweep_key, choice,"
        "  (SELECT options FROM advice_cell AS used JOIN cell ON cell.id = cell_id"
        "    WHERE used.sweep_key = listed.sweep_key AND used.choice = listed.choice"
        "    AND used.failure = 'none'), " MEMBER_SQL("json", "verdict", "TEXT") " FROM listed;"
        "DROP TABLE temp.listed; DROP TABLE temp.answer;";
    // clang-format on

    database_define_function(database, "failure_word", 1, name_failure);
    database_script(database, sql);
    database_advice_summarize(database);
}

// Version 15 had no tables for the advice. A column gets a default only with a new table.
static void from_version_15(struct database *database)
{
    struct util_text sql = {0};

    database_schema_arguments(&sql);
    database_advice_schema(&sql);
    util_text_add(&sql, "CREATE TEMP TABLE earlier AS SELECT * FROM decision; DROP TABLE decision;"
                        "CREATE TABLE decision("
                        "  point_id INTEGER PRIMARY KEY, least_point_id INTEGER NOT NULL,"
                        "  verdict TEXT NOT NULL, new_seeds INTEGER NOT NULL DEFAULT 0,"
                        "  status TEXT, recommended_point_id INTEGER, changed_axes INTEGER,"
                        "  blocker TEXT) STRICT;"
                        "INSERT INTO decision SELECT * FROM earlier; DROP TABLE temp.earlier;");
    database_script_text(database, &sql);
    extract_choices(database);
}

// Version 16 raced no values.
static void from_version_16(struct database *database)
{
    struct util_text sql = {0};

    database_schema_races(&sql);
    database_script_text(database, &sql);
}

static bool lacks_json_operators(void)
{
    return sqlite3_libversion_number() < 3038000;
}

void database_skip_unparsed_views(struct database *database)
{
    if (lacks_json_operators()) {
        // writable_schema also turns off the check for missing pages. Reading the header first runs
        // that check, after any rollback, and parses no view.
        database_script(database, "PRAGMA schema_version; PRAGMA writable_schema = ON");
    }
}

static void drop_earlier_views(struct database *database)
{
    // DROP VIEW does not find a view that was skipped.
    if (lacks_json_operators()) {
        database_skip_unparsed_views(database);
        database_script(database,
                        "DELETE FROM sqlite_master WHERE type = 'view' AND instr(sql, '->>') AND"
                        " name IN ('v_pareto', 'v_summary_failover', 'v_summary', 'v_run',"
                        " 'v_fault', 'v_point', 'v_setting')");
    }
    database_script(database, "DROP VIEW IF EXISTS v_pareto");
}

// A later version whose only change is a metric needs no step of its own.
static void complete(struct database *database)
{
    struct util_text sql = {0};

    add_missing_columns(database);
    util_text_format(&sql, "UPDATE info SET schema = %d; PRAGMA user_version = %d;",
                     DATABASE_VERSION, DATABASE_VERSION);
    database_script_text(database, &sql);
}

static int64_t read_version(struct database *database)
{
    return DATABASE_QUERY(database, "PRAGMA user_version");
}

// Within a transaction.
static void migrate(struct database *database, int64_t version)
{
    drop_earlier_views(database);
    if (version == 1) {
        from_version_1(database);
    }
    if (version <= 2) {
        from_version_2(database);
    }
    if (version == 4) {
        drop_outcomes(database);
    }
    if (version <= 4) {
        from_version_3(database);
    }
    if (version <= 5) {
        from_version_5(database);
    }
    if (version <= 6) {
        from_version_6(database);
    }
    if (version <= 7) {
        from_version_7(database);
    }
    if (version <= 8) {
        from_version_8(database);
    }
    if (version <= 9) {
        from_version_9(database);
    }
    if (version <= 10) {
        from_version_10(database);
    }
    if (version <= 13) {
        from_version_13(database);
    }
    if (version <= 14) {
        from_version_14(database);
    }
    if (version <= 15) {
        from_version_15(database);
    }
    if (version <= 16) {
        from_version_16(database);
    }
    complete(database);
    database_metrics(database);
    database_views(database);
    // The summaries of version 7 are still valid, and computing them reads every run.
    if (version < 7) {
        database_summarize_all(database);
    }
}

static bool has_tables(struct database *database, int64_t version)
{
    static const char *const tables[] = {
        "sweep",      "point",        "run",       "lost_work", "failover", "finding", "execution",
        "build",      "metric",       "summary",   "info",      "plan",     "axis",    "axis_value",
        "point_role", "point_origin", "axis_with", "fault",     "decision", "step"};
    uint32_t n = version == 1   ? 10
                 : version <= 5 ? 14
                 : version <= 7 ? 15
                 : version == 8 ? 17
                                : sizeof(tables) / sizeof(tables[0]);

    for (uint32_t i = 0; i < n; i++) {
        int64_t count = DATABASE_QUERY(
            database, "SELECT count(*) FROM sqlite_master WHERE type = 'table' AND name = ?",
            tables[i]);

        if (database->code == SQLITE_OK && count == 0) {
            database->refused = true;
            util_text_format(&database->message,
                             "%s: the database lacks the table '%s', so it is damaged or not a "
                             "Recoup database; restore it, or use another file",
                             database->path, tables[i]);
            return false;
        }
    }
    return true;
}

bool database_is_supported(struct database *database)
{
    const int64_t application = DATABASE_QUERY(database, "PRAGMA application_id");
    const int64_t version = read_version(database);

    if (database->code != SQLITE_OK) {
        return true;
    }
    if (application != DATABASE_APPLICATION_ID) {
        util_text_format(&database->message,
                         "%s: the database belongs to another program (application id "
                         "%" PRId64 "); use another file",
                         database->path, application);
    } else if (version < 1 || version > DATABASE_VERSION) {
        util_text_format(&database->message,
                         "%s: the database has version %" PRId64 ", but this Recoup supports "
                         "versions up to %d; upgrade Recoup, or use another file",
                         database->path, version, DATABASE_VERSION);
    } else {
        return has_tables(database, version);
    }
    database->refused = true;
    return false;
}

bool database_is_current(struct database *database)
{
    return read_version(database) == DATABASE_VERSION;
}

int database_begin(struct database *database)
{
    database_script(database, "BEGIN IMMEDIATE");
    const int64_t version = read_version(database);

    if (database->code == SQLITE_OK && version < DATABASE_VERSION) {
        migrate(database, version);
    }
    return database->code;
}
