// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/text/month.h"

#include <stdio.h>

#include "util/table.h"

const char *advise_expected_count(char text[RESULTS_UNITS_SIZE], double value)
{
    if (value > 0 && value < 0.001) {
        (void)snprintf(text, RESULTS_UNITS_SIZE, "<0.001");
    } else {
        (void)snprintf(text, RESULTS_UNITS_SIZE, value >= 10 ? "%.0f" : "%.2g", value);
    }
    return text;
}

static struct util_unit unit_of(enum advise_total total)
{
    bool is_time = total == ADVISE_TOTAL_DELAY_NS || total == ADVISE_TOTAL_LOST_NS;
    return (struct util_unit){is_time ? (double)NS_PER_HOUR : 1, ""};
}

bool advise_monthly_is_tiny(const struct advise_monthly *month, enum advise_total total)
{
    double value = month->totals[total] / unit_of(total).size;
    return value > 0 && value < 0.001;
}

struct util_estimate advise_monthly_total(const struct results_style *style,
                                          const struct advise_monthly *month,
                                          enum advise_total total)
{
    // A rare failure must not read as one that cannot happen.
    if (advise_monthly_is_tiny(month, total)) {
        return (struct util_estimate){"<0.001"};
    }
    return util_estimate(style, unit_of(total), month->totals[total], month->margins[total]);
}

static void add_price(const struct advise_input *input, const struct advise_monthly *month,
                      const struct results_style *style, struct util_table *table)
{
    double margin_usd =
        month->margins[ADVISE_TOTAL_LOST_NS] / (double)NS_PER_HOUR * input->rates.slot_hour_usd;
    util_table_add(table, util_estimate(style, (struct util_unit){1, "USD"},
                                        advise_monthly_usd(month, &input->rates), margin_usd)
                              .text);
}

void advise_monthly_print(const struct advise_input *input, const struct advise_month_row *rows,
                          int n_rows, struct results_page *page)
{
    bool has_wrong_output = false;
    bool has_added_time = false;

    for (const struct advise_month_row *row = rows; row < rows + n_rows; row++) {
        has_wrong_output |= row->month->totals[ADVISE_TOTAL_WRONG_OUTPUT] > 0;
        has_added_time |=
            row->month->added_slot_ns > 0.01 * row->month->totals[ADVISE_TOTAL_LOST_NS];
    }
    const struct {
        const char *heading;
        enum advise_total total;
        bool is_shown;
    } columns[] = {{"Failed", ADVISE_TOTAL_UNFINISHED, true},
                   {"Wrong", ADVISE_TOTAL_WRONG_OUTPUT, has_wrong_output},
                   {"Late", ADVISE_TOTAL_DEADLINE_MISSED, input->deadline_ns > 0},
                   {"Delay (h)", ADVISE_TOTAL_DELAY_NS, true},
                   {"Lost slot-h", ADVISE_TOTAL_LOST_NS, true}};
    char alignment[] = "lrrrrrrr";
    size_t n = 1 + (size_t)has_added_time + (size_t)input->rates.has_slot_price;
    char added[RESULTS_UNITS_SIZE];
    struct util_table table;
    for (size_t c = 0; c < sizeof(columns) / sizeof(columns[0]); c++) {
        n += columns[c].is_shown ? 1 : 0;
    }
    alignment[n] = '\0';
    util_table_init(&table, alignment);
    for (int row = -1; row < n_rows; row++) {
        util_table_add(&table, row < 0 ? "Per month" : rows[row].label);
        for (size_t c = 0; c < sizeof(columns) / sizeof(columns[0]); c++) {
            if (columns[c].is_shown && row < 0) {
                util_table_add(&table, columns[c].heading);
            } else if (columns[c].is_shown) {
                util_table_add(
                    &table,
                    advise_monthly_total(&page->style, rows[row].month, columns[c].total).text);
            }
        }
        if (has_added_time) {
            util_table_add(&table,
                           row < 0 ? "Added slot-h"
                                   : advise_expected_count(added, rows[row].month->added_slot_ns /
                                                                      (double)NS_PER_HOUR));
        }
        if (input->rates.has_slot_price && row < 0) {
            util_table_add(&table, "USD");
        } else if (input->rates.has_slot_price) {
            add_price(input, rows[row].month, &page->style, &table);
        }
    }
    util_table_finish(&table, 0, page->text);
}

void advise_monthly_describe_limits(const struct advise_input *input,
                                    const struct advise_monthly *current, struct results_text *text)
{
    if ((input->rates.types | ADVISE_ONLY(SCENARIO_FAILURE_NONE)) !=
        ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO) - 1) {
        results_text_add(text, " Types without a rate are not counted.");
    }
    if (current->totals[ADVISE_TOTAL_UNFINISHED] > 0) {
        results_text_format(text,
                            " Delay and lost work assume that a failed job is resubmitted at once, "
                            "up to %d times.",
                            ADVISE_SUBMISSIONS_MAX - 1);
    }
}

// JSON has only integers here, so expected numbers are in thousandths.
static void put_scaled(struct results_json *json, const char *key, bool is_known, double value)
{
    results_json_put_optional(json, key, is_known, is_known ? advise_whole(value + 0.5) : 0);
}

void advise_monthly_json(const struct advise_input *input, const char *key,
                         const struct advise_monthly *month, struct results_json *json)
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
    results_json_key(json, key);
    if (month->runs <= 0) {
        results_json_null(json);
        return;
    }
    results_json_object(json);
    put_scaled(json, "runs_milli", true, 1000 * month->runs);
    put_scaled(json, "failures_milli", true, 1000 * month->failures);
    put_scaled(json, "crashes_milli", true, 1000 * month->failures_of[SCENARIO_FAILURE_KILLED]);
    put_scaled(json, "added_slot_time_ns", true, month->added_slot_ns);
    put_scaled(json, "cost_nanousd", input->rates.has_slot_price,
               1e9 * advise_monthly_usd(month, &input->rates));
    for (int pass = 0; pass < 2; pass++) {
        if (pass == 1) {
            results_json_put_object(json, "margins");
        }
        for (enum advise_total i = 0; i < ADVISE_TOTALS; i++) {
            put_scaled(json, totals[i].name,
                       i != ADVISE_TOTAL_DEADLINE_MISSED || input->deadline_ns > 0,
                       totals[i].scale * (pass == 0 ? month->totals[i] : month->margins[i]));
        }
    }
    results_json_end_object(json);
    results_json_end_object(json);
}
