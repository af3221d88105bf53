// SPDX-License-Identifier: GPL-3.0-or-later
//
// The views of the database. They are rebuilt when a sweep is added, since the axes of the sweeps
// are columns of them.
#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "util/allocate.h"

static const char *const view_names[] = {
    "v_summary_failover", "v_summary",        "v_run",        "v_fault", "v_point", "v_setting",
    "v_advice",           "v_advice_failure", "v_advice_run", "v_table"};

// Appends SQL as formatted by SQLite, in which %w is a name between double quotes and %Q a string.
static void add_quoted(struct util_text *sql, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    char *text = sqlite3_vmprintf(format, arguments);
    va_end(arguments);
    util_text_add(sql, util_allocated(text));
    sqlite3_free(text);
}

// One column per name of an axis: its number, or its text where it has none. An axis that is named
// like a column of these views gets "axis_" before its name.
static void add_axes(struct database *database, struct util_text *columns, struct util_text *names)
{
    struct database_statement s = DATABASE_PREPARE(
        database,
        "SELECT name, lower(name) IN (SELECT lower(name) FROM pragma_table_xinfo('run')"
        "  UNION SELECT lower(name) FROM pragma_table_info('summary')"
        "  UNION VALUES ('sweep'), ('point'), ('profile'), ('point_id'), ('job_state'), ('unit'),"
        "    ('better'))"
        " FROM axis WHERE sweep_id NOT IN (" DATABASE_SENSITIVITY_SWEEPS_SQL ")"
        " GROUP BY name ORDER BY name");
    while (database_statement_row(&s)) {
        const char *name = database_column_text(s.statement, 0);
        const char *prefix = sqlite3_column_int(s.statement, 1) != 0 ? "axis_" : "";

        add_quoted(columns,
                   ", (SELECT coalesce(axis_value.value, axis_value.text)"
                   " FROM axis JOIN axis_value ON axis_value.axis_id = axis.id"
                   " AND axis_value.point_id = point.id"
                   " WHERE axis.sweep_id = point.sweep_id AND axis.name = %Q) AS \"%w%w\"",
                   name, prefix, name);
        add_quoted(names, ", v_point.\"%w%w\"", prefix, name);
    }
    database_statement_release(&s);
}

// The SQL function setting_column(name, path, kind, unit): the column of an axis in v_setting,
// which needs no quotes and ends with its unit.
static void name_setting(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *texts[4] = {"", "", "", ""};
    struct util_text name = {0};

    for (int i = 0; i < n_arguments && i < 4; i++) {
        const char *text = (const char *)sqlite3_value_text(arguments[i]);

        texts[i] = text != NULL ? text : "";
    }
    for (const char *at = database_axis_title(texts[0], texts[1]); *at != '\0'; at++) {
        util_text_char(&name,
                       isalnum((unsigned char)*at) ? (char)tolower((unsigned char)*at) : '_');
    }
    util_text_add(&name, strcmp(texts[2], "ns") == 0         ? "_s"
                         : strcmp(texts[3], "b/s") == 0      ? "_bytes_per_s"
                         : strcmp(texts[2], "bytes") == 0    ? "_bytes"
                         : strcmp(texts[3], "%") == 0        ? "_percent"
                         : strcmp(texts[3], "nano-usd") == 0 ? "_nanousd"
                                                             : "");
    sqlite3_result_text(context, util_text_string(&name), -1, SQLITE_TRANSIENT);
    util_text_release(&name);
}

// In v_table, a row has only the values that the screen shows for it. A GROUP BY of one setting
// then mixes in neither the rows of other sections nor the job as written.
static void add_table_column(struct util_text *columns, const char *name, const char *axis_ids)
{
    add_quoted(columns,
               ", iif(lacks_fixes OR (section_id NOT IN (%s) AND NOT EXISTS (SELECT 1 FROM axis"
               " WHERE id IN (%s) AND role = 'condition')), NULL, v_setting.\"%w\") AS \"%w\"",
               axis_ids, axis_ids, name, name);
}

// Axes of different sweeps share a column if it has the same name. The axis `failure` needs
// none, because every row has its failure type.
static void add_settings(struct database *database, struct util_text *columns,
                         struct util_text *advised_columns, struct util_text *table_columns)
{
    database_define_function(database, "setting_column", 4, name_setting);
    struct database_statement s = DATABASE_PREPARE(
        database,
        "WITH named AS (SELECT *, setting_column(name, path, kind, unit) AS title FROM axis"
        "  WHERE name <> 'failure' OR path NOT IN ('faults', 'failure')),"
        " ranked AS (SELECT *, row_number() OVER (PARTITION BY sweep_id, title ORDER BY n) AS k"
        "  FROM named)"
        " SELECT iif(title IN ('sweep', 'failure', 'runs', 'failed', 'wrong_output',"
        "  'lost_slot_hours',"
        "  'delay_min', 'bytes_written', 'requests', 'is_current', 'is_recommended', "
        "  'point_id', 'lost_change_percent', 'weight', 'section', 'is_as_written',"
        "  'finished_wrong_output'), 'axis_', '')"
        " || title || iif(k > 1, '_' || k, ''), group_concat(id),"
        " max(path <> '" SCENARIO_SWEEP_FIXES_AXIS
        "' AND sweep_id NOT IN (" DATABASE_SENSITIVITY_SWEEPS_SQL "))"
        " FROM ranked GROUP BY title, k ORDER BY min(id)");
    while (database_statement_row(&s)) {
        const size_t start = columns->size;

        util_text_format(columns,
                         ", (SELECT CASE WHEN axis.unit = '%%' THEN value / 1e7"
                         " WHEN axis.kind IN ('ns', 'nano') THEN value / 1e9"
                         " ELSE coalesce(value, text) END FROM axis_value JOIN axis"
                         " ON axis.id = axis_id WHERE point_id = point.id AND axis_id IN (%s)) AS ",
                         database_column_text(s.statement, 1));
        add_quoted(columns, "\"%w\"", database_column_text(s.statement, 0));
        util_text_add(advised_columns,
                      strcmp(database_column_text(s.statement, 0), SCENARIO_SWEEP_FIXES_AXIS) == 0
                          ? ", 'advised'"
                          : util_text_string(columns) + start);
        if (sqlite3_column_int(s.statement, 2) != 0) {
            add_table_column(table_columns, database_column_text(s.statement, 0),
                             database_column_text(s.statement, 1));
        }
    }
    database_statement_release(&s);
}

#define LOST_WORK_SQL DATABASE_MEAN_SQL("job_lost_work_ns")
#define DELAY_SQL DATABASE_MEAN_SQL("effective_delay_ns")

// The stored advice that still describes its sweep.
#define ADVICE_SQL                                                                                 \
    "SELECT sweep.id AS sweep_id, name AS sweep, selection, advice.* FROM sweep"                   \
    " JOIN advice USING (sweep_key) WHERE resume_command IS NULL AND runs ="                       \
    " (SELECT count(*) FROM run JOIN point ON point.id = point_id WHERE sweep_id = sweep.id)"

// The options of an earlier rule can be harmful, so only its figures are shown. The format takes
// today's rule twice.
#define CHOICE_COLUMNS_SQL                                                                         \
    "sweep, choice, iif(selection = %u, options, NULL) AS options, verdict,"                       \
    " verdict = 'recommended' AND status <> 'none' AND selection = %u AS is_recommended,"          \
    " used.failure"
#define CHOICE_CELLS_SQL                                                                           \
    "(" ADVICE_SQL ") CROSS JOIN advice_choice USING (sweep_key)"                                  \
    " CROSS JOIN advice_cell AS used USING (sweep_key, choice)"

static void define_advice(struct util_text *sql)
{
    util_text_format(sql,
                     "CREATE VIEW v_advice_run AS SELECT " CHOICE_COLUMNS_SQL ", cell_run.*"
                     "  FROM " CHOICE_CELLS_SQL " CROSS JOIN cell_run"
                     "  ON cell_run.cell_id = used.cell_id AND replication < used.runs;\n",
                     DATABASE_SELECTION_VERSION, DATABASE_SELECTION_VERSION);
    util_text_format(
        sql,
        "CREATE VIEW v_advice_failure AS SELECT " CHOICE_COLUMNS_SQL ", used.runs, failed,"
        "    wrong_output, mean_lost_work_ns / 3.6e12 AS lost_slot_hours,"
        "    mean_delay_ns / 6e10 AS delay_min, mean_bytes AS bytes_written,"
        "    mean_requests AS requests, mean_weight AS weight"
        "  FROM " CHOICE_CELLS_SQL ";\n"
        "CREATE VIEW v_advice AS"
        "  SELECT sweep, choice, options, verdict, is_recommended,"
        "    avg(100.0 * failed / runs) FILTER (WHERE failure <> 'none') AS failed_percent,"
        "    avg(100.0 * wrong_output / runs) FILTER (WHERE failure <> 'none')"
        "      AS wrong_output_percent,"
        "    avg(lost_slot_hours) FILTER (WHERE failure <> 'none') AS lost_slot_hours,"
        "    avg(delay_min) FILTER (WHERE failure <> 'none') AS delay_min,"
        "    max(bytes_written) FILTER (WHERE failure = 'none') AS bytes_written,"
        "    max(requests) FILTER (WHERE failure = 'none') AS requests"
        "  FROM v_advice_failure GROUP BY sweep, choice;\n",
        DATABASE_SELECTION_VERSION, DATABASE_SELECTION_VERSION);
}

// `columns` are the expressions of the axes, each after a comma. If no point has the advised
// options, a last row has their runs. Its `advised_columns` are those of the most similar point.
static void define_settings(struct util_text *sql, const char *columns, const char *advised_columns)
{
    util_text_format(
        sql,
        "CREATE VIEW v_setting AS"
        "  SELECT sweep.name AS sweep%s, point_role.failure, count(*) AS runs,"
        "    sum(state <> 'FINISHED') AS failed, sum(" DATABASE_WRONG_OUTPUT_SQL
        ") AS wrong_output,"
        "    coalesce(scaled_lost_work_ns, avg(" LOST_WORK_SQL ")) / 3.6e12 AS lost_slot_hours,"
        "    coalesce(scaled_delay_ns, avg(" DELAY_SQL ")) / 6e10 AS delay_min,"
        "    coalesce(scaled_bytes,"
        "      avg(coalesce(io_faultless_event_store_bytes, io_event_store_bytes))) AS "
        "bytes_written,"
        "    coalesce(scaled_requests,"
        "      avg(coalesce(io_faultless_server_requests, " DATABASE_REQUESTS_SQL "))) AS requests,"
        "    point_role.is_current, is_recommended, point.id AS point_id, lost_change_percent,"
        "    lost_change_low_percent, lost_change_high_percent, point_role.verdict,"
        "    point_role.reason, is_common, condition_label,"
        "    avg(io_faultless_event_store_bytes) AS faultless_bytes,"
        "    avg(io_faultless_server_requests) AS faultless_requests,"
        "    lost_change_state, is_on_front,"
        // The advice of an earlier rule can be harmful.
        "    iif(sweep.selection <> %u, 'none', point_role.status) AS status,"
        "    avg(weight) AS weight, change_state"
        "  FROM point JOIN sweep ON sweep.id = point.sweep_id JOIN run ON run.point_id = point.id"
        "  LEFT JOIN point_origin ON point_origin.point_id = point.id"
        "  LEFT JOIN point_role ON point_role.point_id = point.id GROUP BY point.id",
        columns, DATABASE_SELECTION_VERSION);
    util_text_format(
        sql,
        "  UNION ALL SELECT advice.sweep%s, a.failure, a.runs, a.failed, a.wrong_output,"
        "    a.lost_slot_hours, a.delay_min, usual.bytes_written, usual.requests, 0, 1, NULL,"
        "    NULL, NULL, NULL, 'recommended', 'the sweep lacks the advised configuration', 0,"
        "    condition_label, usual.bytes_written, usual.requests, NULL, NULL,"
        "    iif(advice.selection <> %u, 'none', point_role.status), a.weight, NULL"
        "  FROM (" ADVICE_SQL ") AS advice"
        "  JOIN point ON point.sweep_id = advice.sweep_id AND label = similar_point"
        "  JOIN point_origin ON point_origin.point_id = point.id"
        "  JOIN point_role ON point_role.point_id = point.id AND point_role.status = 'change'"
        "  JOIN v_advice AS usual ON usual.sweep = advice.sweep AND usual.verdict = 'recommended'"
        "  JOIN v_advice_failure AS a ON a.sweep = advice.sweep AND a.choice = usual.choice"
        "    AND a.failure = advice.failure WHERE advice.point IS NULL;\n",
        advised_columns, DATABASE_SELECTION_VERSION);
}

// A sweep with steps has a section for each setting, and the center of a step is in several.
static void define_table(struct util_text *sql, const char *columns)
{
    util_text_format(
        sql,
        "CREATE VIEW v_table AS WITH listed AS ("
        "  SELECT point.id AS point_id, point.sweep_id, EXISTS (SELECT 1 FROM axis_value JOIN axis"
        "    ON axis.id = axis_id WHERE point_id = point.id AND text = 'none'"
        "    AND path = '" SCENARIO_SWEEP_FIXES_AXIS "') AS lacks_fixes,"
        // A compared file has no fixes either, but keeps its name.
        "    EXISTS (SELECT 1 FROM point_origin, axis WHERE point_id = point.id AND is_current"
        "    AND axis.sweep_id = point.sweep_id AND role = 'setting'"
        "    AND path = '" SCENARIO_SWEEP_CONFIG_AXIS "') AS is_own_file"
        "  FROM point WHERE sweep_id NOT IN (" DATABASE_SENSITIVITY_SWEEPS_SQL ")),"
        " section AS ("
        "  SELECT point_id, axis.id AS section_id, name AS section,"
        "    count(*) OVER (PARTITION BY axis.id, center_point_id) AS n_rows"
        "  FROM step JOIN listed USING (point_id)"
        "  JOIN axis ON axis.sweep_id = listed.sweep_id AND axis.n = axis_n"
        "  WHERE NOT lacks_fixes),"
        " shown AS ("
        "  SELECT point_id, lacks_fixes, is_own_file, section_id, section FROM listed"
        "  LEFT JOIN (SELECT * FROM section WHERE n_rows > 1) USING (point_id))"
        " SELECT sweep, section%s, lacks_fixes OR is_own_file AS is_as_written,"
        "   condition_label, failure, runs, failed, wrong_output,"
        "   (SELECT count(*) FROM run WHERE run.point_id = shown.point_id AND state = 'FINISHED'"
        "     AND " DATABASE_WRONG_OUTPUT_SQL ") AS finished_wrong_output,"
        "   lost_slot_hours, delay_min, bytes_written, requests, verdict,"
        "   change_state, point_id"
        " FROM shown JOIN v_setting USING (point_id);\n",
        columns);
}

// `columns` selects a point's value of each axis, and `names` lists these columns of v_point. Both
// start with ", " unless they are empty.
static void define_runs(struct util_text *sql, const char *columns, const char *names)
{
    util_text_format(
        sql,
        "CREATE VIEW v_point AS"
        "  SELECT point.id AS point_id, sweep.name AS sweep, point.label AS point, point.profile%s"
        // Queries that rank or average these views must not mix in other types of failure.
        "  FROM point JOIN sweep ON sweep.id = point.sweep_id"
        "  WHERE sweep.id NOT IN (" DATABASE_SENSITIVITY_SWEEPS_SQL ");\n"
        "CREATE VIEW v_run AS"
        "  SELECT v_point.sweep, v_point.point%s, run.*"
        "  FROM run JOIN v_point ON v_point.point_id = run.point_id;\n"
        "CREATE VIEW v_summary_failover AS"
        "  SELECT v_point.sweep, v_point.point, v_point.profile%s, summary.*, metric.unit,"
        "    metric.better"
        "  FROM summary JOIN v_point ON v_point.point_id = summary.point_id"
        "  JOIN metric ON metric.name = summary.metric WHERE summary.given = 'failover';\n"
        "CREATE VIEW v_summary AS"
        "  SELECT v_point.sweep, v_point.point, v_point.profile%s, summary.*, metric.unit,"
        "    metric.better"
        "  FROM summary JOIN v_point ON v_point.point_id = summary.point_id"
        "  JOIN metric ON metric.name = summary.metric WHERE summary.given = 'all';\n",
        columns, names, names, names);
    util_text_add(sql, "CREATE VIEW v_fault AS"
                       "  SELECT v_point.sweep, v_point.point, run.point_id, fault.n, fault.name,"
                       "    count(*) AS runs, sum(injections > 0) AS injected,"
                       "    iif(count(operations), sum(injections > 0 AND operations = 0), NULL)"
                       "      AS without_operation"
                       "  FROM fault JOIN run ON run.id = run_id JOIN v_point USING (point_id)"
                       "  GROUP BY run.point_id, fault.n;\n");
}

static void add_drops(struct util_text *sql)
{
    for (size_t i = 0; i < sizeof(view_names) / sizeof(view_names[0]); i++) {
        util_text_format(sql, "DROP VIEW IF EXISTS %s;\n", view_names[i]);
    }
}

void database_drop_views(struct database *database)
{
    struct util_text sql;

    util_text_init(&sql);
    add_drops(&sql);
    database_script_text(database, &sql);
}

int database_views(struct database *database)
{
    struct util_text sql = {0};
    struct util_text columns = {0};
    struct util_text other = {0};
    struct util_text table = {0};

    add_drops(&sql);
    define_advice(&sql);
    add_axes(database, &columns, &other);
    define_runs(&sql, util_text_string(&columns), util_text_string(&other));
    util_text_clear(&columns);
    util_text_clear(&other);
    add_settings(database, &columns, &other, &table);
    define_settings(&sql, util_text_string(&columns), util_text_string(&other));
    define_table(&sql, util_text_string(&table));
    util_text_release(&table);
    util_text_release(&columns);
    util_text_release(&other);
    database_script_text(database, &sql);
    return database->code;
}
