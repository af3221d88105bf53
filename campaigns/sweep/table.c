// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a sweep prints at its end: its points with their key metrics, and what to do next.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "models/version.h"
#include "results/database/parts.h"
#include "util/page.h"
#include "util/shell.h"
#include "util/units.h"

#define TABLE_ROWS 40u
#define TABLE_LABEL_MAX 23u // what the numbers leave of 80 columns
#define TABLE_TIME 12u
#define TABLE_SIZE 9u

static bool table_failed(struct campaign_sweep_outcome *outcome, struct results_database *database,
                         int code)
{
    results_database_fail(database, code);
    results_text_add(&outcome->message, results_text_string(&database->message));
    return false;
}

static uint32_t label_width(const struct scenario_sweep *sweep)
{
    uint32_t width = 5;

    for (uint32_t i = 0; i < sweep->n_points; i++) {
        uint32_t columns = results_columns_of(sweep->points[i].label);

        width = columns > width ? columns : width;
    }
    return width;
}

// "668ms" for a sampled "667.980297ms"; any other label as it is.
static void brief_value(const char *label, struct results_text *text)
{
    char *unit = NULL;
    double number = strtod(label, &unit);

    if (unit != label && unit - label > 4 && strchr(label, '.') != NULL && number < 1000 &&
        strspn(unit, "abcdefghijklmnopqrstuvwxyz%") == strlen(unit)) {
        results_text_format(text, "%.3g%s", number, unit);
    } else {
        results_text_add(text, label);
    }
}

// "30s, s3", where "min-pause=30s, store=s3" has no room; the head then has the names.
static void brief_label(const struct scenario_sweep *sweep, const struct scenario_point *point,
                        struct results_text *text)
{
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        const struct scenario_axis *axis = &sweep->axes[a];

        results_text_add(text, a > 0 ? ", " : "");
        brief_value(point != NULL ? axis->values[point->values[a]].label : axis->name, text);
    }
}

static void print_label(const struct scenario_sweep *sweep, const struct scenario_point *point,
                        struct results_page *page)
{
    uint32_t width = label_width(sweep);
    struct results_text text;

    results_text_init(&text);
    if (width > TABLE_LABEL_MAX) {
        brief_label(sweep, point, &text);
    } else {
        results_text_add(&text, point != NULL ? point->label : "point");
    }
    results_page_left(page, results_text_string(&text),
                      width < TABLE_LABEL_MAX ? width : TABLE_LABEL_MAX);
    results_text_release(&text);
}

static void cell(struct results_page *page, sqlite3_stmt *row, int column, uint32_t width)
{
    char text[RESULTS_UNITS_SIZE] = "-";
    bool bytes = column == 5;

    if (sqlite3_column_type(row, column) != SQLITE_NULL && bytes) {
        (void)results_size(text, (uint64_t)sqlite3_column_int64(row, column));
    } else if (sqlite3_column_type(row, column) != SQLITE_NULL) {
        (void)results_duration(text, sqlite3_column_int64(row, column));
    }
    results_page_right(page, text, width);
}

static void print_row(struct results_page *page, sqlite3_stmt *row)
{
    char count[32];

    (void)snprintf(count, sizeof(count), "%" PRId64, (int64_t)sqlite3_column_int64(row, 1));
    results_page_right(page, count, 5);
    for (int column = 2; column <= 5; column++) {
        cell(page, row, column, column < 5 ? TABLE_TIME : TABLE_SIZE);
    }
    (void)snprintf(count, sizeof(count), "%" PRId64, (int64_t)sqlite3_column_int64(row, 6));
    results_page_right(page, count, 7);
    results_page_line(page);
}

static void print_head(struct results_page *page)
{
    static const char *const titles[] = {"lost work", "its p95", "delay", "written"};

    results_page_right(page, "runs", 5);
    for (size_t i = 0; i < sizeof(titles) / sizeof(titles[0]); i++) {
        results_page_right(page, titles[i], i < 3 ? TABLE_TIME : TABLE_SIZE);
    }
    results_page_right(page, "unmet", 7);
    results_page_line(page);
}

// Over the runs that ended: one that was cut would bring its limit into the means. They are rounded
// to whole units; table `summary` has them in full.
static const char points_sql[] =
    "SELECT point.id, count(*),"
    " CAST(avg(job_lost_work_ns) FILTER (WHERE state <> 'TIMEOUT') AS INTEGER),"
    " iif(sum(state = 'TIMEOUT') > 0, NULL, (SELECT CAST(max(p95) AS INTEGER) FROM summary WHERE"
    "   point_id = point.id AND metric = 'lost-work' AND \"given\" = 'all')),"
    " CAST(avg(" RESULTS_DELAY_SQL ") FILTER (WHERE state <> 'TIMEOUT') AS INTEGER),"
    " CAST(avg(io_event_store_bytes) FILTER (WHERE state <> 'TIMEOUT') AS INTEGER),"
    " sum(expectations_met = 0), sum(state = 'TIMEOUT'), sum(job_failovers > 0)"
    " FROM run JOIN point ON point.id = run.point_id WHERE point_key = ?";

static int print_points(const struct campaign_sweep_options *options,
                        struct results_database *database, const struct results_plan *plan,
                        struct results_page *page, uint32_t *more)
{
    struct results_statement s;
    uint32_t rows = 0;
    int64_t cut = 0;
    int64_t hit = 0;

    print_label(options->sweep, NULL, page);
    print_head(page);
    results_statement_init(&s, database->connection, points_sql);
    for (uint32_t i = 0; s.code == SQLITE_OK && i < options->sweep->n_points; i++) {
        bool selected = options->where == NULL ||
                        scenario_where_holds(options->where, &options->sweep->points[i]);

        results_statement_text(&s, plan->point_keys[i]);
        if (selected && results_statement_row(&s) && sqlite3_column_int64(s.statement, 1) > 0) {
            *more += rows >= TABLE_ROWS ? 1 : 0;
            cut += sqlite3_column_int64(s.statement, 7);
            hit += sqlite3_column_int64(s.statement, 8);
            if (rows < TABLE_ROWS) {
                print_label(options->sweep, &options->sweep->points[i], page);
                print_row(page, s.statement);
            }
            rows++;
        }
        results_statement_again(&s);
    }
    if (cut > 0) {
        results_text_format(page->text,
                            "-: some runs did not end within their limits (%" PRId64 " in all): "
                            "the job may hang.\n   Means are over the others.\n",
                            cut);
    }
    if (rows > 0 && hit == 0) {
        results_text_add(page->text, "No master died: these runs say nothing about recovery.\n");
    }
    return results_statement_release(&s);
}

static void print_states(const struct campaign_sweep_outcome *outcome, struct results_text *text)
{
    static const struct {
        enum results_plan_state state;
        const char *words;
    } states[] = {{RESULTS_PLAN_DONE, "as expected"},
                  {RESULTS_PLAN_FINDING, "with findings or unmet expectations"},
                  {RESULTS_PLAN_CRASHED, "crashed (--retry crashed)"},
                  {RESULTS_PLAN_TIMEOUT, "took too long (--retry timeout)"},
                  {RESULTS_PLAN_DIFFERS, "NOT DETERMINISTIC"},
                  {RESULTS_PLAN_PLANNED, "not run yet"}};
    const char *separator = "";

    results_text_add(text, "\nRuns: ");
    for (size_t i = 0; i < sizeof(states) / sizeof(states[0]); i++) {
        uint64_t n = outcome->states[states[i].state];

        if (n > 0) {
            results_text_format(text, "%s%" PRIu64 " %s", separator, n, states[i].words);
            separator = ", ";
        }
    }
    results_text_format(text, "%s.\nNow: %" PRIu64 " run, %" PRIu64 " repeated as a check.\n",
                        separator[0] == '\0' ? "none" : "", outcome->ran, outcome->repeated);
    if (outcome->bugs > 0) {
        results_text_format(text,
                            "%" PRIu64 " runs broke an invariant that no active policy explains:\n"
                            "  sqlite3 FILE \"SELECT DISTINCT point.command || ' --seed ' || seed"
                            " FROM finding JOIN run ON run.id = run_id\n"
                            "    JOIN point ON point.id = point_id WHERE hazard IS NULL\"\n",
                            outcome->bugs);
    }
}

bool campaign_sweep_table(const struct campaign_sweep_options *options,
                          struct campaign_sweep_outcome *outcome, struct results_text *text)
{
    struct results_plan_options plan_options = {MODEL_VERSION, options->shard, options->shards};
    struct results_style style = {.utf8 = true, .color = false, .width = RESULTS_PAGE_WIDTH_MAX};
    struct results_database database;
    struct results_plan plan;
    struct results_page page;
    uint32_t more = 0;
    int code;

    if (results_database_open_reading(&database, options->database) != RESULTS_READING) {
        results_text_add(&outcome->message, results_text_string(&database.message));
        results_database_close(&database);
        return false;
    }
    results_page_init(&page, text, &style);
    code = results_plan_keys(&plan, options->sweep, &plan_options) ? SQLITE_OK : SQLITE_NOMEM;
    // What the campaign has just written is the same sweep.
    if (code == SQLITE_OK && results_plan_match(&plan, &database, &code) && code == SQLITE_OK) {
        code = print_points(options, &database, &plan, &page, &more);
    }
    results_plan_release(&plan);
    if (code != SQLITE_OK) {
        (void)table_failed(outcome, &database, code);
        results_database_close(&database);
        return false;
    }
    results_database_close(&database);
    if (more > 0) {
        results_text_format(text, "... and %" PRIu32 " more: SELECT * FROM v_summary\n", more);
    }
    print_states(outcome, text);
    results_text_add(text, "Next: recoup report ");
    results_shell_word(text, options->database);
    results_text_add(text, " -o report.html\n      recoup recommend ");
    results_shell_word(text, options->database);
    results_text_add(text, " --minimize lost-work\n");
    return true;
}
