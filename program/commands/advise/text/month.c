// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/text/month.h"

#include <stdio.h>

#define TAB DOCUMENT_CELL

const char *advise_expected_count(char text[UTIL_UNITS_SIZE], double value)
{
    if (value > 0 && value < 0.001) {
        (void)snprintf(text, UTIL_UNITS_SIZE, "<0.001");
    } else {
        (void)snprintf(text, UTIL_UNITS_SIZE, value >= 10 ? "%.0f" : "%.2g", value);
    }
    return text;
}

static const struct {
    const char *heading;
    enum advise_total total;
    double unit_size;
} columns[] = {{"Failed", ADVISE_TOTAL_UNFINISHED, 1},
               {"Wrong", ADVISE_TOTAL_WRONG_OUTPUT, 1},
               {"Late", ADVISE_TOTAL_DEADLINE_MISSED, 1},
               {"Delay (h)", ADVISE_TOTAL_DELAY_NS, NS_PER_HOUR},
               {"Lost slot-h", ADVISE_TOTAL_LOST_NS, NS_PER_HOUR}};
#define N_COLUMNS (sizeof(columns) / sizeof(columns[0]))

struct month_table {
    const struct advise_input *input;
    const struct util_style *style;
    bool has_total[ADVISE_TOTALS];
    bool has_added_time, has_price;
    struct util_text text;
};

static void add_row(struct month_table *table, const struct advise_month_row *row)
{
    const struct advise_monthly *month = row->month;
    const struct advise_rates *rates = &table->input->rates;
    char added[UTIL_UNITS_SIZE];

    util_text_add(&table->text, row->label);
    for (size_t c = 0; c < N_COLUMNS; c++) {
        const struct util_unit unit = {columns[c].unit_size, ""};
        const double value = month->totals[columns[c].total];
        const double margin = month->margins[columns[c].total];
        // A rare failure must not read as one that cannot happen.
        const bool is_tiny = value > 0 && value / unit.size < 0.001;

        if (table->has_total[columns[c].total]) {
            util_text_format(&table->text, TAB "%s",
                             is_tiny ? "<0.001"
                                     : util_estimate(table->style, unit, value, margin).text);
        }
    }
    if (table->has_added_time) {
        util_text_format(&table->text, TAB "%s",
                         advise_expected_count(added, month->added_slot_ns / NS_PER_HOUR));
    }
    if (table->has_price) {
        const double margin_usd =
            month->margins[ADVISE_TOTAL_LOST_NS] / NS_PER_HOUR * rates->slot_hour_usd;

        util_text_format(&table->text, TAB "%s",
                         util_estimate(table->style, (struct util_unit){1, "USD"},
                                       advise_monthly_usd(month, rates), margin_usd)
                             .text);
    }
    util_text_format(&table->text, "%s%s\n", row->condition != NULL ? TAB : "",
                     row->condition != NULL ? row->condition : "");
}

void advise_monthly_add_table(const struct advise_input *input, const struct advise_month_row *rows,
                              uint32_t n_rows, uint32_t n_shown, const struct util_style *style,
                              enum document_length from, struct document *document)
{
    const bool are_remedies = rows[0].condition != NULL;
    struct month_table table = {
        .input = input,
        .style = style,
        .has_total = {[ADVISE_TOTAL_UNFINISHED] = !are_remedies,
                      [ADVISE_TOTAL_DEADLINE_MISSED] = input->deadline_ns > 0,
                      [ADVISE_TOTAL_DELAY_NS] = true,
                      [ADVISE_TOTAL_LOST_NS] = true},
        .has_price = !are_remedies && input->rates.has_slot_price};
    char alignment[N_COLUMNS + 5] = "l";
    size_t n = 1;

    // A row that ends runs badly must not look like one that only saves time.
    for (const struct advise_month_row *row = rows; row < rows + n_rows; row++) {
        const double *totals = row->month->totals;

        table.has_total[ADVISE_TOTAL_UNFINISHED] |= totals[ADVISE_TOTAL_UNFINISHED] > 0;
        table.has_total[ADVISE_TOTAL_WRONG_OUTPUT] |= totals[ADVISE_TOTAL_WRONG_OUTPUT] > 0;
        table.has_added_time |=
            !are_remedies && row->month->added_slot_ns > 0.01 * totals[ADVISE_TOTAL_LOST_NS];
    }
    util_text_add(&table.text, are_remedies ? "Remedy, monthly" : "Per month");
    for (size_t c = 0; c < N_COLUMNS; c++) {
        if (table.has_total[columns[c].total]) {
            util_text_format(&table.text, TAB "%s", columns[c].heading);
            alignment[n++] = 'r';
        }
    }
    util_text_format(&table.text, "%s%s%s\n", table.has_added_time ? TAB "Added slot-h" : "",
                     table.has_price ? TAB "USD" : "", are_remedies ? TAB "Condition" : "");
    (void)snprintf(alignment + n, sizeof(alignment) - n, "%s%s%s", table.has_added_time ? "r" : "",
                   table.has_price ? "r" : "", are_remedies ? "l" : "");
    for (uint32_t i = 0; i < n_shown; i++) {
        add_row(&table, &rows[i]);
    }
    document_add(document, DOCUMENT_TABLE, from, alignment, &table.text);
}

void advise_monthly_describe_limits(const struct advise_input *input,
                                    const struct advise_monthly *current, struct util_text *text)
{
    if ((input->rates.types | ADVISE_ONLY(SCENARIO_FAILURE_NONE)) !=
        ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO) - 1) {
        util_text_add(text, " Types without a rate are not counted.");
    }
    if (current->totals[ADVISE_TOTAL_UNFINISHED] > 0) {
        util_text_format(text,
                         " Delay and lost work assume that a failed job is resubmitted at once, "
                         "up to %d times.",
                         ADVISE_SUBMISSIONS_MAX - 1);
    }
}

// JSON has only integers here, so expected numbers are in thousandths.
static void put_scaled(struct util_json *json, const char *key, bool is_known, double value)
{
    util_json_put_optional(json, key, is_known, is_known ? advise_whole(value + 0.5) : 0);
}

void advise_monthly_json(const struct advise_input *input, const char *key,
                         const struct advise_monthly *month, struct util_json *json)
{
    static const struct {
        const char *name;
        double scale;
    } totals[ADVISE_TOTALS] = {[ADVISE_TOTAL_UNFINISHED] = {"unfinished_milli", 1000},
                               [ADVISE_TOTAL_WRONG_OUTPUT] = {"wrong_output_milli", 1000},
                               [ADVISE_TOTAL_DEADLINE_MISSED] = {"deadline_missed_milli", 1000},
                               [ADVISE_TOTAL_LOST_NS] = {"lost_work_ns", 1},
                               [ADVISE_TOTAL_DELAY_NS] = {"delay_ns", 1},
                               [ADVISE_TOTAL_LOG_NANOUSD] = {"io_cost_nanousd", 1}};
    util_json_key(json, key);
    if (month->runs <= 0) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    put_scaled(json, "runs_milli", true, 1000 * month->runs);
    put_scaled(json, "failures_milli", true, 1000 * month->failures);
    put_scaled(json, "crashes_milli", true, 1000 * month->failures_of[SCENARIO_FAILURE_KILLED]);
    put_scaled(json, "added_slot_time_ns", true, month->added_slot_ns);
    put_scaled(json, "cost_nanousd", input->rates.has_slot_price,
               1e9 * advise_monthly_usd(month, &input->rates));
    for (int pass = 0; pass < 2; pass++) {
        if (pass == 1) {
            util_json_put_object(json, "margins");
        }
        for (enum advise_total i = 0; i < ADVISE_TOTALS; i++) {
            put_scaled(json, totals[i].name,
                       i != ADVISE_TOTAL_DEADLINE_MISSED || input->deadline_ns > 0,
                       totals[i].scale * (pass == 0 ? month->totals[i] : month->margins[i]));
        }
    }
    util_json_end_object(json);
    util_json_end_object(json);
}
