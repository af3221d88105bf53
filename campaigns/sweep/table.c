// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a sweep prints at its end: its points with their key metrics, and the states of its runs.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "results/survey/review.h"
#include "util/sort.h"
#include "util/table.h"

#define TABLE_ROWS 20u
#define COST_COLUMNS 4u

static bool ranks_before(const void *a, const void *b, const void *context)
{
    const struct survey_point *points = context;
    const struct survey_point *p = &points[*(const uint32_t *)a];
    const struct survey_point *q = &points[*(const uint32_t *)b];

    return survey_ranks_before(p, p->all[SURVEY_LOST_WORK].mean, q, q->all[SURVEY_LOST_WORK].mean);
}

static void add_mean(const struct survey_estimate *estimate, enum results_cost cost,
                     struct util_table *table)
{
    char value[RESULTS_PAGE_WIDTH_MIN];

    util_table_add(
        table, estimate->n > 0 ? results_cost_format(value, cost, llround(estimate->mean)) : "-");
}

static void add_row(const struct survey *survey, const struct survey_point *point,
                    struct util_table *table)
{
    char value[RESULTS_PAGE_WIDTH_MIN];

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        util_table_add(table, point->values[a] != SURVEY_NONE
                                  ? survey_value(&survey->axes[a], point->values[a], value)
                                  : "-");
    }
    util_table_format(table, "%" PRIu32 " of %" PRIu32, point->outcomes.bad, point->n_runs);
    add_mean(&point->all[SURVEY_DELAY], RESULTS_COST_EFFECTIVE_DELAY, table);
    util_table_add(table, results_slot_time_like(
                              value, llround(point->all[SURVEY_LOST_WORK].mean),
                              llround(survey->points[survey->best].all[SURVEY_LOST_WORK].mean)));
    add_mean(&point->all[SURVEY_BYTES], RESULTS_COST_BYTES, table);
}

// The heading has two lines. The name of an axis is split at its first hyphen.
static void add_head(const struct survey *survey, struct util_table *table)
{
    bool has_wrong_output = survey->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0;
    const char *const costs[2][COST_COLUMNS] = {
        {has_wrong_output ? "failed, hung" : "failed", "effective", "lost", "bytes"},
        {has_wrong_output ? "or wrong" : "or hung", "delay", "work", "written"}};

    for (int line = 0; line < 2; line++) {
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            const char *name = survey->axes[a].name;
            const char *hyphen = survey->n_axes > 2 ? strchr(name, '-') : NULL;
            int upper = hyphen != NULL ? (int)(hyphen - name) + 1 : 0;

            if (line == 0) {
                util_table_format(table, "%.*s", upper, name);
            } else {
                util_table_add(table, name + upper);
            }
        }
        for (uint32_t c = 0; c < COST_COLUMNS; c++) {
            util_table_add(table, costs[line][c]);
        }
    }
}

static void print_table(const struct survey *survey, const uint32_t *order, uint32_t n,
                        struct results_page *page)
{
    char alignment[SCENARIO_SWEEP_AXES_MAX + COST_COLUMNS + 1] = "";
    struct util_table table;

    memset(alignment, 'r', survey->n_axes + COST_COLUMNS);
    memset(alignment, 'l', survey->n_axes);
    util_table_init(&table, alignment);
    add_head(survey, &table);
    for (uint32_t i = 0; i < n && i < TABLE_ROWS; i++) {
        add_row(survey, &survey->points[order[i]], &table);
    }
    util_table_finish(&table, 0, page->text);
    if (n > TABLE_ROWS) {
        results_text_format(page->text, "... and %" PRIu32 " more: SELECT * FROM v_summary\n",
                            n - TABLE_ROWS);
    }
}

static void print_violations(const struct survey *survey, struct results_page *page)
{
    const struct survey_point *point = survey_most_affected(survey);
    struct results_text lines = {0};

    if (point == NULL) {
        return;
    }
    results_text_format(&lines, "Known issues at the most affected point (%s):", point->label);
    results_page_line(page);
    results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&lines));
    results_text_clear(&lines);
    survey_describe_violations(survey, point, &lines);
    results_violations_print(page, "", 2, &lines);
}

static void print_notes(const struct survey *survey, struct results_page *page)
{
    struct results_text text = {0};

    if (survey->outcomes.bad > 0) {
        results_text_add(&text, "In the whole sweep, ");
        results_outcomes_explain(&survey->outcomes, &text);
        results_text_add(&text, ". ");
    }
    results_text_add(&text,
                     "Costs are means over all runs. The points with the fewest failures and "
                     "the least lost work come first.");
    results_text_add(&text, survey->outcomes.bad > 0 ? " " RESULTS_EFFECTIVE_DELAY_NOTE : "");
    if (survey->n_failover_runs == 0) {
        results_text_add(&text, " No JobManager failed, so these runs say nothing about recovery.");
    }
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    print_violations(survey, page);
}

void campaign_sweep_print_points(const struct campaign_sweep_options *options,
                                 const struct survey *survey, struct results_page *page)
{
    uint32_t *order = calloc((size_t)survey->n_points + 1, sizeof(*order));
    uint32_t n = 0;

    if (order == NULL) {
        page->text->failed = true;
        return;
    }
    // The survey has the points of the sweep, in the same order.
    for (uint32_t i = 0; i < survey->n_points && i < options->sweep->n_points; i++) {
        if (survey->points[i].n_runs > 0 &&
            (options->where == NULL ||
             scenario_where_holds(options->where, &options->sweep->points[i]))) {
            order[n++] = i;
        }
    }
    util_sort(order, n, sizeof(*order), ranks_before, survey->points);
    print_table(survey, order, n, page);
    print_notes(survey, page);
    free(order);
}

void campaign_sweep_print_states(const struct campaign_sweep_outcome *outcome,
                                 struct results_text *text)
{
    static const struct {
        enum results_plan_state state;
        const char *words;
    } states[] = {{RESULTS_PLAN_DONE, "as expected"},
                  {RESULTS_PLAN_FINDING, "with unexpected results"},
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
    results_text_format(text,
                        "%s.\n"
                        "This invocation: %" PRIu64 " new, %" PRIu64 " repeated to check "
                        "determinism.\n",
                        separator[0] == '\0' ? "none" : "", outcome->ran, outcome->repeated);
    if (outcome->bugs > 0) {
        results_text_format(text,
                            "Runs that violated an invariant for no known reason, which is a bug "
                            "in Recoup: %" PRIu64 ". To list them:\n"
                            "  sqlite3 FILE \"SELECT DISTINCT point.command || ' --seed ' || seed "
                            "FROM finding JOIN run ON run.id = run_id\n"
                            "    JOIN point ON point.id = point_id WHERE hazard IS NULL\"\n",
                            outcome->bugs);
    }
}
