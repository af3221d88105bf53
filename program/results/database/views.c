// SPDX-License-Identifier: GPL-3.0-or-later
//
// The views of the database. They are made anew when a sweep is added, since the axes of the sweeps
// are columns of them.
#include <ctype.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/database/schema.h"

static const char *const view_names[] = {
    "v_summary_failover", "v_summary", "v_run", "v_fault", "v_point", "v_setting"};

// A name between double quotes, those in it doubled.
static void add_identifier(struct results_text *sql, const char *prefix, const char *name)
{
    results_text_add(sql, "\"");
    results_text_add(sql, prefix);
    for (; *name != '\0'; name++) {
        results_text_char(sql, *name);
        if (*name == '"') {
            results_text_char(sql, *name);
        }
    }
    results_text_add(sql, "\"");
}

static void add_literal(struct results_text *sql, const char *text)
{
    results_text_char(sql, '\'');
    for (; *text != '\0'; text++) {
        results_text_char(sql, *text);
        if (*text == '\'') {
            results_text_char(sql, *text);
        }
    }
    results_text_char(sql, '\'');
}

// One column per name of an axis: its number, or its text where it has none. An axis that is named
// like a column of these views gets "axis_" before its name.
static void add_axes(struct results_database *database, struct results_text *columns,
                     struct results_text *names)
{
    struct results_statement s = RESULTS_PREPARE(
        database,
        "SELECT name, lower(name) IN (SELECT lower(name) FROM pragma_table_xinfo('run')"
        "  UNION SELECT lower(name) FROM pragma_table_info('summary')"
        "  UNION VALUES ('sweep'), ('point'), ('profile'), ('point_id'), ('job_state'), ('unit'),"
        "    ('better'))"
        " FROM axis WHERE sweep_id NOT IN (" RESULTS_SENSITIVITY_SWEEPS_SQL ")"
        " GROUP BY name ORDER BY name");
    while (results_statement_row(&s)) {
        const char *name = results_column_text(s.statement, 0);
        const char *prefix = sqlite3_column_int(s.statement, 1) != 0 ? "axis_" : "";

        results_text_add(columns, ", (SELECT coalesce(axis_value.value, axis_value.text)"
                                  " FROM axis JOIN axis_value ON axis_value.axis_id = axis.id"
                                  " AND axis_value.point_id = point.id"
                                  " WHERE axis.sweep_id = point.sweep_id AND axis.name = ");
        add_literal(columns, name);
        results_text_add(columns, ") AS ");
        add_identifier(columns, prefix, name);
        results_text_add(names, ", v_point.");
        add_identifier(names, prefix, name);
    }
    results_statement_release(&s);
}

// The SQL function setting_column(name, path, kind, unit): the column of an axis in v_setting,
// which needs no quotes and ends with its unit.
static void name_setting(sqlite3_context *context, int n_arguments, sqlite3_value **arguments)
{
    const char *texts[4] = {"", "", "", ""};
    struct results_text name = {0};

    for (int i = 0; i < n_arguments && i < 4; i++) {
        const char *text = (const char *)sqlite3_value_text(arguments[i]);

        texts[i] = text != NULL ? text : "";
    }
    for (const char *at = results_axis_title(texts[0], texts[1]); *at != '\0'; at++) {
        results_text_char(&name,
                          isalnum((unsigned char)*at) ? (char)tolower((unsigned char)*at) : '_');
    }
    results_text_add(&name, strcmp(texts[2], "ns") == 0         ? "_s"
                            : strcmp(texts[3], "b/s") == 0      ? "_bytes_per_s"
                            : strcmp(texts[2], "bytes") == 0    ? "_bytes"
                            : strcmp(texts[3], "%") == 0        ? "_percent"
                            : strcmp(texts[3], "nano-usd") == 0 ? "_nanousd"
                                                                : "");
    sqlite3_result_text(context, results_text_string(&name), -1, SQLITE_TRANSIENT);
    results_text_release(&name);
}

// Axes of different sweeps share a column if it has the same name. The axis `failure` needs
// none, because every row has its failure type.
static void add_settings(struct results_database *database, struct results_text *columns)
{
    results_define_function(database, "setting_column", 4, name_setting);
    struct results_statement s = RESULTS_PREPARE(
        database,
        "WITH named AS (SELECT *, setting_column(name, path, kind, unit) AS title FROM axis"
        "  WHERE name <> 'failure' OR path NOT IN ('faults', 'failure')),"
        " ranked AS (SELECT *, row_number() OVER (PARTITION BY sweep_id, title ORDER BY n) AS k"
        "  FROM named)"
        " SELECT iif(title IN ('sweep', 'failure', 'runs', 'failed', 'wrong_output',"
        "  'lost_slot_hours',"
        "  'delay_min', 'bytes_written', 'requests', 'is_current', 'is_recommended', "
        "  'point_id', 'lost_change_percent'), 'axis_', '')"
        " || title || iif(k > 1, '_' || k, ''), group_concat(id)"
        " FROM ranked GROUP BY title, k ORDER BY min(id)");
    while (results_statement_row(&s)) {
        results_text_format(
            columns,
            ", (SELECT CASE WHEN axis.unit = '%%' THEN value / 1e7"
            " WHEN axis.kind IN ('ns', 'nano') THEN value / 1e9"
            " ELSE coalesce(value, text) END FROM axis_value JOIN axis"
            " ON axis.id = axis_id WHERE point_id = point.id AND axis_id IN (%s)) AS ",
            results_column_text(s.statement, 1));
        add_identifier(columns, "", results_column_text(s.statement, 0));
    }
    results_statement_release(&s);
}

static void add_drops(struct results_text *sql)
{
    for (size_t i = 0; i < sizeof(view_names) / sizeof(view_names[0]); i++) {
        results_text_format(sql, "DROP VIEW IF EXISTS %s;\n", view_names[i]);
    }
}

void results_database_drop_views(struct results_database *database)
{
    struct results_text sql;

    results_text_init(&sql);
    add_drops(&sql);
    results_script_text(database, &sql);
}

int results_database_views(struct results_database *database)
{
    struct results_text sql;
    struct results_text columns;
    struct results_text names;

    results_text_init(&sql);
    results_text_init(&columns);
    results_text_init(&names);
    add_axes(database, &columns, &names);
    add_drops(&sql);
    results_schema_views(&sql, results_text_string(&columns), results_text_string(&names));
    results_text_clear(&columns);
    add_settings(database, &columns);
    results_schema_settings(&sql, results_text_string(&columns));
    results_text_release(&columns);
    results_text_release(&names);
    results_script_text(database, &sql);
    return database->code;
}
