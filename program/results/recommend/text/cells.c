// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cells that all tables of a sweep have.
#include <inttypes.h>
#include <string.h>

#include "results/recommend/text/parts.h"
#include "results/run/cut_off.h"
#include "util/shown.h"

#define COST_COLUMNS 5u

static struct survey_estimate estimate_of(struct row row, enum survey_metric metric)
{
    struct survey_estimate estimate;
    survey_average(row.survey, row.points, row.n, metric, &estimate);
    return estimate;
}

struct results_outcomes table_count_outcomes(struct row row)
{
    struct results_outcomes sum = {0};
    for (uint32_t i = 0; i < row.n; i++) {
        results_outcomes_merge(&sum, &row.survey->points[row.points[i]].outcomes);
    }
    return sum;
}

static bool shows_objective(const struct table_builder *b)
{
    return b->study->objective != NULL && b->study->objective->name != NULL;
}

void table_add_change(struct util_table *cells, const struct claim *claim)
{
    // An interval without width would claim that there is certainly no effect.
    if (claim->is_identical) {
        util_table_add(cells, "same");
    } else if (!isnan(claim->change.value)) {
        util_table_add(cells, results_change_range(claim->change).text);
    } else {
        util_table_add(cells, claim->state == CLAIM_UNKNOWN ? "too few runs" : "-");
    }
}

void table_add_io(struct util_table *cells, enum survey_metric metric, double mean)
{
    const enum results_cost cost =
        metric == SURVEY_BYTES ? RESULTS_COST_BYTES : RESULTS_COST_REQUESTS;
    char value[RESULTS_PAGE_WIDTH_MIN];
    util_table_add(cells, isnan(mean) ? "-" : results_cost_format(value, cost, llround(mean)));
}

bool table_has_lower_bound(const struct results_outcomes *outcomes)
{
    return results_cut_off_count(outcomes) > 0 && !outcomes->has_early_cut;
}

static void add_change(const struct table_builder *b, struct row row, struct sweep_table *table)
{
    struct util_table *cells = &table->cells;
    if (shows_objective(b) && row.n == 1) {
        uint32_t point = survey_point_index(b->study->survey, row.survey->points[row.points[0]].id);
        const char *cell = b->study->objective->cells[point];
        util_table_add(cells, cell != NULL ? cell : "-");
        return;
    }
    if (row.n != 1 || row.points[0] == row.survey->fixed || row.survey->fixed == SURVEY_NONE) {
        util_table_add(cells, "-");
        return;
    }
    const struct claim lost = claims_lost_change(row.survey, row.points[0]);
    table->has_same |= lost.is_identical;
    table_add_change(cells, &lost);
}

void table_add_losses(const struct table_builder *b, struct row row, struct sweep_table *table)
{
    static const enum survey_metric metrics[] = {SURVEY_LOST_WORK, SURVEY_DELAY};
    struct results_outcomes outcomes = table_count_outcomes(row);
    bool is_lower_bound = table_has_lower_bound(&outcomes);
    results_outcomes_merge(&table->outcomes, &outcomes);
    util_table_format(&table->cells, "%" PRIu32 "/%" PRIu32, outcomes.bad, outcomes.runs);
    for (size_t m = 0; m < sizeof(metrics) / sizeof(metrics[0]); m++) {
        struct survey_estimate e = estimate_of(row, metrics[m]);
        double margin = b->omits_margins[table->kind] ? (double)NAN : (e.high - e.low) / 2;
        bool is_delay = metrics[m] == SURVEY_DELAY;
        util_table_format(&table->cells, "%s%s", is_delay && is_lower_bound && e.n > 0 ? ">" : "",
                          util_estimate(b->style, is_delay ? b->delay_unit : b->work_unit,
                                        e.n > 0 ? e.mean : (double)NAN, margin)
                              .text);
        if (table->kind == SWEEP_TABLE_CHANGES && metrics[m] == SURVEY_LOST_WORK) {
            add_change(b, row, table);
        }
    }
}

void table_add_costs(const struct table_builder *b, struct row row, struct sweep_table *table)
{
    table_add_losses(b, row, table);
    for (enum survey_metric metric = SURVEY_BYTES; metric <= SURVEY_REQUESTS; metric++) {
        const struct survey_estimate e = estimate_of(row, metric);
        table_add_io(&table->cells, metric, e.n > 0 ? e.mean : (double)NAN);
    }
}

void table_add_label(struct util_table *cells, const char *value, struct results_text *rest)
{
    struct results_text label = {0};
    results_shown(&label, value);
    if (rest != NULL) {
        results_text_add(&label, results_text_string(rest));
        results_text_release(rest);
    }
    util_table_add(cells, results_text_string(&label));
    results_text_release(&label);
}

void table_describe_marks(const char *origin, const char *choice, struct results_text *text)
{
    if (origin != NULL) {
        results_text_format(text, " %s", origin);
    }
    if (choice != NULL) {
        results_text_format(text, "%s %s", origin != NULL ? "," : "", choice);
    }
}

struct sweep_table *table_begin(struct table_builder *b, uint32_t n_labels,
                                enum sweep_table_kind kind)
{
    static const uint32_t numbers[SWEEP_TABLE_KINDS] = {[SWEEP_TABLE_COSTS] = COST_COLUMNS,
                                                        [SWEEP_TABLE_CHANGES] = COST_COLUMNS + 1,
                                                        [SWEEP_TABLE_SIDES] =
                                                            2 * SWEEP_TABLE_SIDE_COLUMNS};
    return table_begin_with(b, n_labels, numbers[kind], kind);
}

struct sweep_table *table_begin_with(struct table_builder *b, uint32_t n_labels, uint32_t n_figures,
                                     enum sweep_table_kind kind)
{
    struct sweep_table *table = &b->out->tables[b->out->n++];
    table->kind = kind;
    table->condition = b->condition;
    memset(table->alignment, 'r', n_labels + n_figures);
    memset(table->alignment, 'l', n_labels);
    util_table_init(&table->cells, table->alignment);
    return table;
}

enum sweep_table_kind table_kind_of(const struct table_builder *b, const struct survey *survey)
{
    bool has_changes =
        survey->n_points > 1 && !isnan(claims_lost_change(survey, survey->fixed).change.value);
    return has_changes || shows_objective(b) ? SWEEP_TABLE_CHANGES : SWEEP_TABLE_COSTS;
}

static bool has_wrong_output(const struct survey *survey)
{
    bool found = false;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        found |= survey->points[i].outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0;
    }
    return found;
}

const char *table_outcome_heading(const struct table_builder *b)
{
    const struct survey *whole = b->study->survey;
    bool is_wider = has_wrong_output(whole);
    for (uint32_t i = 0; i < whole->n_sensitivities; i++) {
        is_wider |= has_wrong_output(&whole->sensitivities[i]);
    }
    return is_wider ? "Not OK" : "Failed";
}

void table_add_heading(struct sweep_table *table, const char *heading, const char *unit)
{
    table->units[table->cells.column] = unit;
    util_table_add(&table->cells, heading);
}

// Next to the change, the units need a line of their own.
void table_add_cost_headings(const struct table_builder *b, struct sweep_table *table)
{
    struct util_table *cells = &table->cells;
    util_table_add(cells, table_outcome_heading(b));
    if (table->kind == SWEEP_TABLE_CHANGES) {
        bool has_interval = !shows_objective(b) && b->center->n_runs > 1;
        table_add_heading(table, "Lost", b->work_unit.name);
        table_add_heading(table, shows_objective(b) ? "Objective" : "Change",
                          has_interval ? "95% CI" : NULL);
        table_add_heading(table, "Delay", b->delay_unit.name);
    } else {
        util_table_format(cells, "Lost %s", b->work_unit.name);
        util_table_format(cells, "Delay (%s)", b->delay_unit.name);
    }
    util_table_add(cells, "Written");
    util_table_add(cells, "Requests");
}
