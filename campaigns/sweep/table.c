// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a sweep prints at its end: its points with their key metrics, and what to do next.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "models/version.h"
#include "results/database/parts.h"
#include "results/survey/parts.h"
#include "results/survey/review.h"
#include "util/page.h"
#include "util/shell.h"
#include "util/table.h"
#include "util/units.h"

#define TABLE_ROWS 40u
#define TABLE_LABEL_MAX 23u // what the numbers leave of 80 columns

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

static void add_label(const struct scenario_sweep *sweep, const struct scenario_point *point,
                      struct util_table *table)
{
    struct results_text text;

    results_text_init(&text);
    if (label_width(sweep) > TABLE_LABEL_MAX) {
        brief_label(sweep, point, &text);
    } else {
        results_text_add(&text, point != NULL ? point->label : "point");
    }
    util_table_add(table, results_text_string(&text));
    results_text_release(&text);
}

static void add_row(const struct survey_point *point, struct util_table *table)
{
    const struct survey_estimate *all = point->all;
    char value[RESULTS_UNITS_SIZE];

    util_table_format(table, "%" PRIu32 " of %" PRIu32, point->outcomes.bad, point->n_runs);
    util_table_add(table, all[SURVEY_DELAY].n > 0
                              ? results_duration(value, llround(all[SURVEY_DELAY].mean))
                              : "-");
    util_table_add(table, results_duration(value, llround(all[SURVEY_LOST_WORK].mean)));
    util_table_add(table, results_size(value, (uint64_t)llround(all[SURVEY_BYTES].mean)));
    util_table_format(table, "%" PRIu32, point->n_unmet);
}

static void add_head(const struct scenario_sweep *sweep, struct util_table *table)
{
    static const char *const upper[] = {"", "bad", "effective", "lost work", "", ""};
    static const char *const lower[] = {"outcomes", "delay", "(slot time)", "written", "unmet"};

    util_table_init(table, "lrrrrr");
    for (size_t i = 0; i < sizeof(upper) / sizeof(upper[0]); i++) {
        util_table_add(table, upper[i]);
    }
    add_label(sweep, NULL, table);
    for (size_t i = 0; i < sizeof(lower) / sizeof(lower[0]); i++) {
        util_table_add(table, lower[i]);
    }
}

// Returns the stored point with this key, or NULL. The first match loads the survey of its sweep.
static const struct survey_point *find_point(struct survey *survey, struct results_statement *s,
                                             const char *key)
{
    uint32_t index = SURVEY_NONE;

    results_statement_text(s, key);
    if (results_statement_row(s)) {
        if (survey->points == NULL) {
            s->code = survey_read_points(survey, sqlite3_column_int64(s->statement, 1));
        }
        if (s->code == SQLITE_OK) {
            index = survey_point_index(survey, sqlite3_column_int64(s->statement, 0));
        }
    }
    results_statement_again(s);
    return index != SURVEY_NONE ? &survey->points[index] : NULL;
}

static void print_violations(const struct survey *survey, struct results_page *page)
{
    const struct survey_point *point = survey_most_affected(survey);
    struct results_text lines = {0};

    if (point == NULL) {
        return;
    }
    results_text_format(&lines, "Findings at the most affected point (%s):", point->label);
    results_page_line(page);
    results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&lines));
    results_text_clear(&lines);
    survey_describe_violations(survey, point, &lines);
    results_violations_print(page, "", 2, &lines);
}

static int print_points(const struct campaign_sweep_options *options, struct survey *survey,
                        const struct results_plan *plan, struct results_page *page)
{
    struct results_statement s;
    struct util_table table;
    uint32_t rows = 0;
    bool hit = false;

    add_head(options->sweep, &table);
    results_statement_init(&s, survey->database.connection,
                           "SELECT id, sweep_id FROM point WHERE point_key = ?");
    for (uint32_t i = 0; s.code == SQLITE_OK && i < options->sweep->n_points; i++) {
        const struct scenario_point *planned = &options->sweep->points[i];
        const struct survey_point *point = find_point(survey, &s, plan->point_keys[i]);

        if (point == NULL || point->n_runs == 0 ||
            (options->where != NULL && !scenario_where_holds(options->where, planned))) {
            continue;
        }
        hit = hit || point->n_failover > 0;
        if (rows++ < TABLE_ROWS) {
            add_label(options->sweep, planned, &table);
            add_row(point, &table);
        }
    }
    util_table_finish(&table, 0, page->text);
    if (rows > TABLE_ROWS) {
        results_text_format(page->text, "... and %" PRIu32 " more: SELECT * FROM v_summary\n",
                            rows - TABLE_ROWS);
    }
    if (survey->outcomes.bad > 0) {
        struct results_text total = {0};

        results_text_add(&total, "In the whole sweep, ");
        results_outcomes_describe(&survey->outcomes, &total);
        results_text_char(&total, '.');
        results_page_paragraph(page, "", 0, RESULTS_PLAIN, &total);
    }
    results_page_wrap(page, "", 0, RESULTS_PLAIN,
                      survey->outcomes.bad > 0
                          ? "Costs are means over all runs. " RESULTS_EFFECTIVE_DELAY_NOTE
                          : "Costs are means over all runs.");
    if (rows > 0 && !hit) {
        results_text_add(page->text, "No master died: these runs say nothing about recovery.\n");
    }
    if (s.code == SQLITE_OK) {
        print_violations(survey, page);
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
    struct results_style style = {.utf8 = true, .color = false, .width = 80};
    struct survey survey;
    struct results_plan plan;
    struct results_page page;
    int code;

    if (survey_open(&survey, options->database) != SURVEY_OK) {
        results_text_add(&outcome->message, results_text_string(&survey.database.message));
        survey_release(&survey);
        return false;
    }
    results_page_init(&page, text, &style);
    code = results_plan_keys(&plan, options->sweep, &plan_options) ? SQLITE_OK : SQLITE_NOMEM;
    // What the campaign has just written is the same sweep.
    if (code == SQLITE_OK && results_plan_match(&plan, &survey.database, &code) &&
        code == SQLITE_OK) {
        code = print_points(options, &survey, &plan, &page);
    }
    results_plan_release(&plan);
    if (code != SQLITE_OK) {
        results_database_fail(&survey.database, code);
        results_text_add(&outcome->message, results_text_string(&survey.database.message));
        survey_release(&survey);
        return false;
    }
    survey_release(&survey);
    print_states(outcome, text);
    results_text_add(text, "Next: recoup report ");
    results_shell_word(text, options->database);
    results_text_add(text, " -o report.html\n      recoup recommend ");
    results_shell_word(text, options->database);
    results_text_add(text, " --minimize lost-work\n");
    return true;
}
