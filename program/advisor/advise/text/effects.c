// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the failure types, with the current and the recommended options.
#include <inttypes.h>
#include <string.h>
#include <stdio.h>

#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "util/sort.h"
#include "util/table.h"

#define NONE SCENARIO_FAILURE_NONE

#define WIDTH 80u

enum column { COLUMN_RATE, COLUMN_BAD, COLUMN_DEADLINE, COLUMN_DELAY, COLUMN_LOST, COLUMNS };

struct layout {
    const struct advice *advice;
    const struct results_style *style;
    enum scenario_failure_type rows[SCENARIO_FAILURE_COUNT];
    uint32_t n_rows;
    bool is_shown[COLUMNS];
    struct util_unit units[COLUMNS];
};

static enum results_cost cost_of(enum column column)
{
    return column == COLUMN_DELAY ? RESULTS_COST_EFFECTIVE_DELAY : RESULTS_COST_LOST_WORK;
}

static double largest_mean(const struct advice *advice, enum results_cost cost)
{
    double largest = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        largest = fmax(largest, fmax(advice->effects[type].current.costs[cost].mean,
                                     advice->effects[type].recommended.costs[cost].mean));
    }
    return largest;
}

static double monthly_delay_ns(const struct advice *advice, enum scenario_failure_type type)
{
    const struct results_spread *delay =
        &advice->effects[type].current.costs[RESULTS_COST_EFFECTIVE_DELAY];
    return delay->n > 0 ? advice->month_current.failures_of[type] * delay->mean : 0;
}

// By the delay per month, and without a rate by the result of one failure.
static bool costs_more(const void *a, const void *b, const void *context)
{
    enum scenario_failure_type type = *(const enum scenario_failure_type *)a;
    enum scenario_failure_type other = *(const enum scenario_failure_type *)b;
    double difference_ns = monthly_delay_ns(context, type) - monthly_delay_ns(context, other);
    return fabs(difference_ns) > 0 ? difference_ns > 0
                                   : advice_is_worse_type(context, false, type, other);
}

static bool is_uneventful(const struct results_summary *summary)
{
    return summary->outcomes.bad + summary->deadline_missed == 0 &&
           summary->costs[RESULTS_COST_LOST_WORK].max == 0;
}

// The remedies take the room of the types without a rate, unless these end badly or get worse.
static bool gives_way(const struct advice *advice, enum scenario_failure_type type)
{
    const struct advice_effect *effect = &advice->effects[type];
    return advice->n_remedies > 0 && (advice->job.input.rates.types & ADVISE_ONLY(type)) == 0 &&
           !effect->has_cost && effect->recommended.outcomes.bad == 0;
}

static struct layout lay_out(const struct advice *advice, const struct results_style *style)
{
    bool has_month = advice->month_current.runs > 0;
    const struct advice_effect *usual = &advice->effects[NONE];
    struct layout layout = {
        .advice = advice,
        .style = style,
        // The month has the lost work, and the line has no room for both columns.
        .is_shown = {has_month, true, advice->job.input.deadline_ns > 0, true,
                     !has_month || style->verbose},
        .units = {[COLUMN_DELAY] = util_time_unit(largest_mean(advice, cost_of(COLUMN_DELAY))),
                  [COLUMN_LOST] = util_slot_time_unit(largest_mean(advice, cost_of(COLUMN_LOST)))}};
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) && (style->verbose || !gives_way(advice, type))) {
            layout.rows[layout.n_rows++] = type;
        }
    }
    if (has_month) {
        util_sort(layout.rows, layout.n_rows, sizeof(layout.rows[0]), costs_more, advice);
    }
    if (!is_uneventful(&usual->current) || !is_uneventful(&usual->recommended)) {
        layout.rows[layout.n_rows++] = NONE;
    }
    return layout;
}

static struct util_estimate format_cell(const struct layout *layout, enum column column,
                                        const struct results_summary *summary)
{
    const struct results_spread *spread = &summary->costs[cost_of(column)];
    struct util_estimate cell = {"-"};
    if (summary->outcomes.runs > 0 && column < COLUMN_DELAY) {
        (void)snprintf(cell.text, sizeof(cell.text), "%" PRIu32,
                       column == COLUMN_BAD ? summary->outcomes.bad : summary->deadline_missed);
    } else if (summary->outcomes.runs > 0 && spread->n > 0) {
        cell = util_estimate(layout->style, layout->units[column], spread->mean,
                             (spread->high_95 - spread->low_95) / 2);
    }
    return cell;
}

// The arrows of a column line up.
static void add_change(const struct layout *layout, enum column column,
                       const struct advice_effect *effect, struct util_table *table)
{
    struct util_estimate after = format_cell(layout, column, &effect->recommended);
    uint32_t width = 0;
    for (uint32_t r = 0; r < layout->n_rows; r++) {
        const struct results_summary *other = &layout->advice->effects[layout->rows[r]].recommended;
        uint32_t columns = results_columns_of(format_cell(layout, column, other).text);
        width = columns > width ? columns : width;
    }
    util_table_format(table, "%s -> %*s%s", format_cell(layout, column, &effect->current).text,
                      (int)(width - results_columns_of(after.text)), "", after.text);
}

static void add_row(const struct layout *layout, enum scenario_failure_type type,
                    struct util_table *table)
{
    const struct advice *advice = layout->advice;
    char count[RESULTS_UNITS_SIZE];
    util_table_add(table, scenario_failure_row_label(type));
    if (layout->is_shown[COLUMN_RATE]) {
        bool has_rate = (advice->job.input.rates.types & ADVISE_ONLY(type)) != 0;
        util_table_add(
            table,
            has_rate ? advise_expected_count(count, advice->month_current.failures_of[type]) : "-");
    }
    for (enum column column = COLUMN_BAD; column < COLUMNS; column++) {
        if (layout->is_shown[column] && advice->plan.n_findings > 0) {
            add_change(layout, column, &advice->effects[type], table);
        } else if (layout->is_shown[column]) {
            util_table_add(table, format_cell(layout, column, &advice->effects[type].current).text);
        }
    }
}

static void add_headings(const struct layout *layout, struct util_table *table)
{
    const struct advice_effect *effects = layout->advice->effects;
    uint32_t wrong = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        wrong += effects[type].current.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] +
                 effects[type].recommended.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    }
    util_table_format(table, "%" PRIu32 " runs each",
                      effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs);
    if (layout->is_shown[COLUMN_RATE]) {
        util_table_add(table, "Per month");
    }
    util_table_add(table, wrong > 0 ? "Failed or wrong" : "Failed");
    if (layout->is_shown[COLUMN_DEADLINE]) {
        util_table_add(table, "Missed");
    }
    util_table_format(table, "Delay (%s)", layout->units[COLUMN_DELAY].name);
    if (layout->is_shown[COLUMN_LOST]) {
        util_table_format(table, "Lost %s", layout->units[COLUMN_LOST].name);
    }
}

static void print_table(const struct layout *layout, struct results_text *text)
{
    char alignment[COLUMNS + 2] = "l";
    struct util_table table;
    for (uint32_t column = 0, n = 1; column < COLUMNS; column++) {
        if (layout->is_shown[column]) {
            alignment[n++] = 'r';
        }
    }
    util_table_init(&table, alignment);
    add_headings(layout, &table);
    for (uint32_t r = 0; r < layout->n_rows; r++) {
        add_row(layout, layout->rows[r], &table);
    }
    util_table_finish(&table, 0, text);
}

void advice_print_effects(const struct advice *advice, struct results_page *page)
{
    struct layout layout = lay_out(advice, &page->style);
    results_page_line(page);
    size_t start = page->text->size;
    print_table(&layout, page->text);
    // The heading is in ASCII, and as wide as the table.
    if (strcspn(results_text_string(page->text) + start, "\n") > WIDTH && !page->style.verbose) {
        page->text->size = start;
        layout.is_shown[COLUMN_LOST] = false;
        print_table(&layout, page->text);
    }
}
