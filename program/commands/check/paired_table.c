// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results before and after a change, as tables. No cell contains text of the user.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "commands/check/paired.h"
#include "sim/time_units.h"

#define TAB DOCUMENT_CELL
#define NUMBER_SIZE 32u
#define WIDTH_MAX 74u // 80 columns, less the indentation of a scenario's details

// The columns of a table of failure types, as a bit set.
enum columns { COLUMNS_OUTCOMES = 1, COLUMNS_MEANS = 2, COLUMNS_ALL = 3 };

static void add_cell(struct util_text *table, const char *cell, enum check_rating rating)
{
    util_text_format(table, TAB "%s%s", rating == CHECK_RATING_WORSE ? DOCUMENT_STRONG : "", cell);
}

static void end_row(struct util_text *table, enum check_rating rating)
{
    add_cell(table, rating == CHECK_RATING_PRICE ? "offset" : check_rating_name(rating), rating);
    util_text_char(table, '\n');
}

// Appends a table to the document, and as text to the lines, and releases it. Returns false, and
// appends nothing, if it `must_fit` and a terminal would wrap it. Its cells are ASCII.
static bool add_table(struct util_text *table, const char *alignment, bool must_fit,
                      struct document *document, struct util_text *lines)
{
    const size_t start = lines->size;
    struct document own = {0};
    struct util_page page;
    bool fits = true;

    document_add(&own, DOCUMENT_TABLE, DOCUMENT_ALWAYS, alignment, table);
    util_page_init(&page, lines, &(struct util_style){0});
    document_print(&own, &page);
    for (size_t i = start, width = 0; must_fit && fits && i < lines->size; i++) {
        width = lines->data[i] == '\n' ? 0 : width + 1;
        fits = width <= WIDTH_MAX;
    }
    lines->size = fits ? lines->size : start;
    document_append(document, &own, 0, fits ? 1 : 0);
    document_release(&own);
    return fits;
}

// --- one row per failure type --------------------------------------------------------------------

// Values that read the same are shown once.
static void add_change(struct util_text *table, double before, double after, int decimals,
                       enum check_rating rating)
{
    char values[2][NUMBER_SIZE];

    (void)snprintf(values[0], sizeof(values[0]), "%.*f", decimals, before);
    (void)snprintf(values[1], sizeof(values[1]), "%.*f", decimals, after);
    add_cell(table, values[0], rating);
    if (strcmp(values[0], values[1]) != 0) {
        util_text_format(table, " -> %s", values[1]);
    }
}

// Returns the decimals that give the largest mean of a column three significant digits.
static int find_decimals(const struct check_paired *paired, enum scenario_measure measure,
                         int64_t unit_ns)
{
    double largest = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct stats_difference *cost = check_paired_cost(&paired->types[i], measure);

        largest = fmax(largest, (cost->baseline_mean + fmax(0, cost->mean)) / (double)unit_ns);
    }
    return largest >= 10 ? 1 : largest >= 1 ? 2 : largest >= 0.1 ? 3 : 4;
}

static void add_mean(struct util_text *table, const struct check_paired *paired,
                     const struct check_paired_type *type, enum scenario_measure measure,
                     int64_t unit_ns)
{
    const struct stats_difference *cost = check_paired_cost(type, measure);

    add_change(table, cost->baseline_mean / (double)unit_ns,
               (cost->baseline_mean + cost->mean) / (double)unit_ns,
               find_decimals(paired, measure, unit_ns), type->ratings[measure]);
}

static bool has_column(const struct check_paired *paired, enum model_outcome outcome)
{
    uint32_t runs = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        runs += check_paired_count(&paired->types[i], outcome, false) +
                check_paired_count(&paired->types[i], outcome, true);
    }
    return runs > 0 || outcome == MODEL_OUTCOME_FAILED;
}

static void add_outcomes(struct util_text *table, const struct check_paired *paired,
                         const struct check_paired_type *type)
{
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        uint32_t before = check_paired_count(type, k, false);
        uint32_t after = check_paired_count(type, k, true);

        if (has_column(paired, k)) {
            add_change(table, before, after, 0,
                       after > before ? type->ratings[SCENARIO_MEASURE_OUTCOME]
                                      : CHECK_RATING_TOLERATED);
        }
    }
}

static void add_means_and_rating(struct util_text *table, const struct check_paired *paired,
                                 const struct check_paired_type *type)
{
    enum check_rating rating = CHECK_RATING_TOLERATED;

    add_mean(table, paired, type, SCENARIO_MEASURE_DELAY, 60 * NS_PER_S);
    add_mean(table, paired, type, SCENARIO_MEASURE_LOST_WORK, NS_PER_HOUR);
    for (uint32_t k = 0; k <= SCENARIO_MEASURE_LOST_WORK; k++) {
        rating = type->ratings[k] > rating ? type->ratings[k] : rating;
    }
    end_row(table, rating);
}

// Without a failure, only the scenario's other faults can fail or delay a job.
static bool has_row(const struct check_paired_type *type)
{
    const struct stats_difference *delay = check_paired_cost(type, SCENARIO_MEASURE_DELAY);
    const struct stats_difference *lost = check_paired_cost(type, SCENARIO_MEASURE_LOST_WORK);

    return type->type != SCENARIO_FAILURE_NONE || delay->any || lost->any ||
           lost->baseline_mean > 0 || type->comparison.bad.before + type->comparison.bad.after > 0;
}

static void add_type(struct util_text *table, const struct check_paired *paired,
                     const struct check_paired_type *type, enum columns columns)
{
    util_text_add(table, scenario_failure_row_label(type->type));
    if (columns & COLUMNS_OUTCOMES) {
        add_outcomes(table, paired, type);
    }
    if (columns & COLUMNS_MEANS) {
        add_means_and_rating(table, paired, type);
    } else {
        util_text_char(table, '\n');
    }
}

static bool has_bad_runs(const struct check_paired *paired)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct stats_shift *bad = &paired->types[i].comparison.bad;

        if (bad->before + bad->after > 0) {
            return true;
        }
    }
    return false;
}

// Returns as add_table does. Only a table with all columns must fit.
static bool add_failures(const struct check_paired *paired, enum columns columns,
                         struct document *document, struct util_text *lines)
{
    static const char *const labels[MODEL_OUTCOME_COUNT] = {[MODEL_OUTCOME_FAILED] = "Failed",
                                                            [MODEL_OUTCOME_HUNG] = "Hung",
                                                            [MODEL_OUTCOME_WRONG_OUTPUT] =
                                                                "Wrong output"};
    static const char *const alignments[][3] = {[COLUMNS_OUTCOMES] = {"lr", "lrr", "lrrr"},
                                                [COLUMNS_MEANS] = {"lrrl", "lrrl", "lrrl"},
                                                [COLUMNS_ALL] = {"lrrrl", "lrrrrl", "lrrrrrl"}};
    const int n_more =
        has_column(paired, MODEL_OUTCOME_HUNG) + has_column(paired, MODEL_OUTCOME_WRONG_OUTPUT);
    struct util_text table = {0};

    util_text_format(&table, "%" PRIu32 " runs each%s", paired->n_pairs,
                     columns & COLUMNS_MEANS ? ", means" : "");
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        if ((columns & COLUMNS_OUTCOMES) && has_column(paired, k)) {
            util_text_format(&table, TAB "%s", labels[k]);
        }
    }
    util_text_add(&table, columns & COLUMNS_MEANS ? TAB "Delay (min)" TAB "Lost slot-h" TAB
                                                        "Rating\n"
                                                  : "\n");
    for (uint32_t i = 0; i < paired->n_types; i++) {
        if (has_row(&paired->types[i])) {
            add_type(&table, paired, &paired->types[i], columns);
        }
    }
    return add_table(&table, alignments[columns][n_more], columns == COLUMNS_ALL, document, lines);
}

// --- the cost of every run -----------------------------------------------------------------------

static void add_cost(struct util_text *table, const struct check_paired_type *type,
                     enum scenario_measure measure, const char *label)
{
    const struct stats_difference *change = check_paired_cost(type, measure);
    enum run_cost cost = check_sample_cost(measure);
    bool has_change = change->baseline_mean > 0 && change->n > 1 && change->any;
    char before[UTIL_PAGE_WIDTH_MIN];
    char after[UTIL_PAGE_WIDTH_MIN];

    util_text_format(
        table, "%s" TAB "%s" TAB "%s" TAB "%s", label,
        run_cost_format(before, cost, check_paired_round(change->baseline_mean)),
        run_cost_format(after, cost, check_paired_round(change->baseline_mean + change->mean)),
        has_change ? stats_change_range(change->percent).text : "");
    end_row(table, type->ratings[measure]);
}

void check_paired_tables(const struct check_paired *paired, struct document *document,
                         struct util_text *lines)
{
    const struct check_paired_type *usual = &paired->types[paired->io_type];
    struct util_text table = {0};
    struct util_text unprinted = {0};

    if (paired->n_changed == 0) {
        return;
    }
    // One table is tried first, because a second one can push the verdict off the screen.
    if (!add_failures(paired, COLUMNS_ALL, document, lines)) {
        if (has_bad_runs(paired)) {
            (void)add_failures(paired, COLUMNS_OUTCOMES, document, lines);
        }
        (void)add_failures(paired, COLUMNS_MEANS, document, lines);
    }
    util_text_format(&table, "%s" TAB "Baseline" TAB "Now" TAB "Change (95%% CI)" TAB "Rating\n",
                     usual->type != SCENARIO_FAILURE_NONE ? "Mean with a crash"
                                                          : "Mean, no failure");
    if (usual->type == SCENARIO_FAILURE_NONE) {
        add_cost(&table, usual, SCENARIO_MEASURE_DURATION, "Job duration");
    }
    add_cost(&table, usual, SCENARIO_MEASURE_BYTES, "Event log written");
    add_cost(&table, usual, SCENARIO_MEASURE_REQUESTS, "Event log requests");
    (void)add_table(&table, "lrrrl", false, document, usual->n_changed > 0 ? lines : &unprinted);
    util_text_release(&unprinted);
}
