// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results before and after a change, as tables for a terminal or in Markdown. No cell contains
// text of the user.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "campaigns/regression/paired.h"
#include "sim/time_units.h"
#include "util/table.h"

#define CELL_SIZE 96u
#define WIDTH_MAX 74u // 80 columns, less the indentation of a scenario's details

// The columns of a table of failure types, as a bit set.
enum columns { COLUMNS_OUTCOMES = 1, COLUMNS_MEANS = 2, COLUMNS_ALL = 3 };

struct table {
    bool is_markdown;
    bool has_short_labels;
    const char *alignment;
    uint32_t n_cells;
    struct util_table plain;
    struct results_text *text;
};

static void begin_table(struct table *table, const char *alignment)
{
    table->alignment = alignment;
    table->n_cells = 0;
    if (!table->is_markdown) {
        util_table_init(&table->plain, alignment);
    }
}

static void add_cell(struct table *table, const char *cell, enum campaign_rating rating)
{
    const char *emphasis = rating == CAMPAIGN_RATING_WORSE ? "**" : "";
    size_t columns = strlen(table->alignment);

    if (!table->is_markdown) {
        util_table_add(&table->plain, cell);
        return;
    }
    results_text_format(table->text, "| %s%s%s ", emphasis, cell, emphasis);
    if (++table->n_cells % columns == 0) {
        results_text_add(table->text, "|\n");
    }
    if (table->n_cells == columns) {
        for (size_t i = 0; i < columns; i++) {
            results_text_add(table->text, table->alignment[i] == 'r' ? "|--:" : "|---");
        }
        results_text_add(table->text, "|\n");
    }
}

static void add_label(struct table *table, const char *label)
{
    add_cell(table, label, CAMPAIGN_RATING_TOLERATED);
}

static void add_rating(struct table *table, enum campaign_rating rating)
{
    bool is_shortened = table->has_short_labels && rating == CAMPAIGN_RATING_PRICE;

    add_cell(table, is_shortened ? "offset" : campaign_rating_label(rating), rating);
}

static void end_table(struct table *table)
{
    if (table->is_markdown) {
        results_text_char(table->text, '\n');
    } else {
        util_table_finish(&table->plain, 0, table->text);
    }
}

// Removes the table that begins at `start` if a terminal would wrap it. Its cells are ASCII.
static bool discard_if_wide(struct table *table, size_t start)
{
    size_t width = 0;

    for (size_t i = start; !table->is_markdown && i < table->text->size; i++) {
        width = table->text->data[i] == '\n' ? 0 : width + 1;
        if (width > WIDTH_MAX) {
            table->text->size = start;
            return true;
        }
    }
    return false;
}

// --- one row per failure type --------------------------------------------------------------------

// Values that read the same are shown once.
static void add_change(struct table *table, double before, double after, int decimals,
                       enum campaign_rating rating)
{
    char values[2][CELL_SIZE / 3];
    char cell[CELL_SIZE];

    (void)snprintf(values[0], sizeof(values[0]), "%.*f", decimals, before);
    (void)snprintf(values[1], sizeof(values[1]), "%.*f", decimals, after);
    (void)snprintf(cell, sizeof(cell), "%s %s %s", values[0], table->is_markdown ? "→" : "->",
                   values[1]);
    add_cell(table, strcmp(values[0], values[1]) == 0 ? values[0] : cell, rating);
}

// Returns the decimals that give the largest mean of a column three significant digits.
static int find_decimals(const struct campaign_paired *paired, enum scenario_measure measure,
                         int64_t unit_ns)
{
    double largest = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct results_difference *cost = campaign_paired_cost(&paired->types[i], measure);

        largest = fmax(largest, (cost->baseline_mean + fmax(0, cost->mean)) / (double)unit_ns);
    }
    return largest >= 10 ? 1 : largest >= 1 ? 2 : largest >= 0.1 ? 3 : 4;
}

static void add_mean(struct table *table, const struct campaign_paired *paired,
                     const struct campaign_paired_type *type, enum scenario_measure measure,
                     int64_t unit_ns)
{
    const struct results_difference *cost = campaign_paired_cost(type, measure);

    add_change(table, cost->baseline_mean / (double)unit_ns,
               (cost->baseline_mean + cost->mean) / (double)unit_ns,
               find_decimals(paired, measure, unit_ns), type->ratings[measure]);
}

static bool has_column(const struct campaign_paired *paired, enum model_outcome outcome)
{
    uint32_t runs = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        runs += campaign_paired_count(&paired->types[i], outcome, false) +
                campaign_paired_count(&paired->types[i], outcome, true);
    }
    return runs > 0 || outcome == MODEL_OUTCOME_FAILED;
}

static void add_outcomes(struct table *table, const struct campaign_paired *paired,
                         const struct campaign_paired_type *type)
{
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        uint32_t before = campaign_paired_count(type, k, false);
        uint32_t after = campaign_paired_count(type, k, true);

        if (has_column(paired, k)) {
            add_change(table, before, after, 0,
                       after > before ? type->ratings[SCENARIO_MEASURE_OUTCOME]
                                      : CAMPAIGN_RATING_TOLERATED);
        }
    }
}

static void add_means_and_rating(struct table *table, const struct campaign_paired *paired,
                                 const struct campaign_paired_type *type)
{
    enum campaign_rating rating = CAMPAIGN_RATING_TOLERATED;

    add_mean(table, paired, type, SCENARIO_MEASURE_DELAY, 60 * NS_PER_S);
    add_mean(table, paired, type, SCENARIO_MEASURE_LOST_WORK, NS_PER_HOUR);
    for (uint32_t k = 0; k <= SCENARIO_MEASURE_LOST_WORK; k++) {
        rating = type->ratings[k] > rating ? type->ratings[k] : rating;
    }
    add_rating(table, rating);
}

// Without a failure, only the scenario's other faults can fail or delay a job.
static bool has_row(const struct campaign_paired_type *type)
{
    const struct results_difference *delay = campaign_paired_cost(type, SCENARIO_MEASURE_DELAY);
    const struct results_difference *lost = campaign_paired_cost(type, SCENARIO_MEASURE_LOST_WORK);

    return type->type != SCENARIO_FAILURE_NONE || delay->any || lost->any ||
           lost->baseline_mean > 0 || type->comparison.bad.before + type->comparison.bad.after > 0;
}

static void add_type(struct table *table, const struct campaign_paired *paired,
                     const struct campaign_paired_type *type, enum columns columns)
{
    add_label(table, scenario_failure_row_label(type->type));
    if (columns & COLUMNS_OUTCOMES) {
        add_outcomes(table, paired, type);
    }
    if (columns & COLUMNS_MEANS) {
        add_means_and_rating(table, paired, type);
    }
}

static bool has_bad_runs(const struct campaign_paired *paired)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct results_shift *bad = &paired->types[i].comparison.bad;

        if (bad->before + bad->after > 0) {
            return true;
        }
    }
    return false;
}

static void put_failures(struct table *table, const struct campaign_paired *paired,
                         enum columns columns)
{
    static const char *const labels[MODEL_OUTCOME_COUNT] = {[MODEL_OUTCOME_FAILED] = "Failed",
                                                            [MODEL_OUTCOME_HUNG] = "Hung",
                                                            [MODEL_OUTCOME_WRONG_OUTPUT] =
                                                                "Wrong output"};
    static const char *const alignments[][3] = {[COLUMNS_OUTCOMES] = {"lr", "lrr", "lrrr"},
                                                [COLUMNS_MEANS] = {"lrrl", "lrrl", "lrrl"},
                                                [COLUMNS_ALL] = {"lrrrl", "lrrrrl", "lrrrrrl"}};
    char title[CELL_SIZE];

    begin_table(table, alignments[columns][has_column(paired, MODEL_OUTCOME_HUNG) +
                                           has_column(paired, MODEL_OUTCOME_WRONG_OUTPUT)]);
    (void)snprintf(title, sizeof(title), "%" PRIu32 " runs each%s", paired->n_pairs,
                   table->has_short_labels ? ", means" : "");
    add_label(table, title);
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        if ((columns & COLUMNS_OUTCOMES) && has_column(paired, k)) {
            add_label(table, labels[k]);
        }
    }
    if (columns & COLUMNS_MEANS) {
        add_label(table, table->has_short_labels ? "Delay (min)" : "Mean delay (min)");
        add_label(table, table->has_short_labels ? "Lost slot-h" : "Mean lost slot-h");
        add_label(table, "Rating");
    }
    for (uint32_t i = 0; i < paired->n_types; i++) {
        if (has_row(&paired->types[i])) {
            add_type(table, paired, &paired->types[i], columns);
        }
    }
    end_table(table);
}

// --- the cost of every run -----------------------------------------------------------------------

static void add_cost(struct table *table, const struct campaign_paired_type *type,
                     enum scenario_measure measure, const char *label)
{
    const struct results_difference *change = campaign_paired_cost(type, measure);
    enum results_cost cost = campaign_sample_cost(measure);
    bool has_change = change->baseline_mean > 0 && change->n > 1 && change->any;
    char value[RESULTS_PAGE_WIDTH_MIN];

    add_label(table, label);
    add_label(table,
              results_cost_format(value, cost, campaign_paired_round(change->baseline_mean)));
    add_label(table, results_cost_format(
                         value, cost, campaign_paired_round(change->baseline_mean + change->mean)));
    add_label(table, has_change ? results_change_range(change->percent).text : "");
    add_rating(table, type->ratings[measure]);
}

static void put_costs(struct table *table, const struct campaign_paired_type *type)
{
    bool has_failure = type->type != SCENARIO_FAILURE_NONE;
    const char *faultless = table->has_short_labels ? "Mean, no failure" : "Mean without a failure";

    begin_table(table, "lrrrl");
    add_label(table, has_failure ? "Mean with a crash" : faultless);
    add_label(table, "Baseline");
    add_label(table, "Now");
    add_label(table, "Change (95% CI)");
    add_label(table, "Rating");
    if (!has_failure) {
        add_cost(table, type, SCENARIO_MEASURE_DURATION, "Job duration");
    }
    add_cost(table, type, SCENARIO_MEASURE_BYTES, "Event log written");
    add_cost(table, type, SCENARIO_MEASURE_REQUESTS, "Event log requests");
    end_table(table);
}

void campaign_paired_tables(const struct campaign_paired *paired, bool is_markdown,
                            struct results_text *text)
{
    const struct campaign_paired_type *usual = &paired->types[paired->io_type];
    struct table table = {.is_markdown = is_markdown, .text = text};
    size_t start = text->size;

    if (paired->n_changed == 0) {
        return;
    }
    put_failures(&table, paired, COLUMNS_ALL);
    // Short labels come first, because a second table can push the verdict off the screen.
    if (discard_if_wide(&table, start)) {
        table.has_short_labels = true;
        put_failures(&table, paired, COLUMNS_ALL);
        table.has_short_labels = false;
    }
    if (discard_if_wide(&table, start)) {
        if (has_bad_runs(paired)) {
            put_failures(&table, paired, COLUMNS_OUTCOMES);
        }
        put_failures(&table, paired, COLUMNS_MEANS);
    }
    start = text->size;
    if (is_markdown || usual->n_changed > 0) {
        put_costs(&table, usual);
    }
    if (discard_if_wide(&table, start)) {
        table.has_short_labels = true;
        put_costs(&table, usual);
    }
}
