// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/text/month.h"

#include <math.h>
#include <stdio.h>

#define TAB DOCUMENT_CELL

const char *advice_expected_count(char text[UTIL_UNITS_SIZE], double value)
{
    if (value > 0 && value < 0.001) {
        (void)snprintf(text, UTIL_UNITS_SIZE, "<0.001");
    } else {
        (void)snprintf(text, UTIL_UNITS_SIZE, value >= 10 ? "%.0f" : "%.2g", value);
    }
    return text;
}

// --- the table -----------------------------------------------------------------------------------

#define TABLE_COLUMNS_MAX 80u // of the terminal

static const struct {
    const char *heading, *unit;
    enum advise_total total;
    double unit_size;
} columns[] = {{"Failed", NULL, ADVISE_TOTAL_UNFINISHED, 1},
               {"Wrong", NULL, ADVISE_TOTAL_WRONG_OUTPUT, 1},
               {"Late", NULL, ADVISE_TOTAL_DEADLINE_MISSED, 1},
               {"Delay", "h", ADVISE_TOTAL_DELAY_NS, NS_PER_HOUR},
               {"Lost", "slot-h", ADVISE_TOTAL_LOST_NS, NS_PER_HOUR},
               {"Added", "slot-h", ADVISE_TOTAL_ADDED_SLOT_NS, NS_PER_HOUR},
               {"USD", NULL, ADVISE_TOTAL_NANOUSD, 1e9}};
#define N_COLUMNS (sizeof(columns) / sizeof(columns[0]))

struct month_table {
    const struct advice_month_row *rows;
    uint32_t n_rows;
    const struct util_style *style;
    bool has_total[ADVISE_TOTALS];
    size_t first_margin; // the columns before it have none
    bool stacks_units;   // below the headings, which costs a line
};

// A rare failure must not read as one that cannot happen.
static struct util_estimate word_total(const struct util_style *style, double unit_size,
                                       double value, double margin)
{
    if (value > 0 && value / unit_size < 0.001) {
        return (struct util_estimate){"<0.001"};
    }
    return util_estimate(style, (struct util_unit){unit_size, ""}, value, margin);
}

static void add_row(const struct month_table *table, const struct advice_month_row *row,
                    struct util_text *text)
{
    util_text_add(text, row->label);
    for (size_t c = 0; c < N_COLUMNS; c++) {
        const enum advise_total total = columns[c].total;
        const double margin = c >= table->first_margin ? row->month->margins[total] : (double)NAN;

        if (table->has_total[total]) {
            util_text_format(
                text, TAB "%s",
                word_total(table->style, columns[c].unit_size, row->month->totals[total], margin)
                    .text);
        }
    }
    util_text_format(text, "%s%s\n", row->condition != NULL ? TAB : "",
                     row->condition != NULL ? row->condition : "");
}

static void add_table(const struct month_table *table, enum document_level level,
                      struct document *document)
{
    const bool are_remedies = table->rows[0].condition != NULL;
    const char *before_unit = table->stacks_units ? DOCUMENT_UNIT : " ";
    struct util_text text = {0};
    char alignment[N_COLUMNS + 3] = "l";
    size_t n = 1;

    util_text_add(&text, are_remedies ? "Remedy, monthly" : "Per month");
    for (size_t c = 0; c < N_COLUMNS; c++) {
        if (!table->has_total[columns[c].total]) {
            continue;
        }
        util_text_format(&text, TAB "%s", columns[c].heading);
        if (columns[c].unit != NULL) {
            util_text_format(&text, "%s%s", before_unit, columns[c].unit);
        }
        alignment[n++] = 'r';
    }
    util_text_add(&text, are_remedies ? TAB "Condition\n" : "\n");
    alignment[n] = are_remedies ? 'l' : '\0';
    for (uint32_t i = 0; i < table->n_rows; i++) {
        add_row(table, &table->rows[i], &text);
    }
    document_add(document, DOCUMENT_TABLE, level, alignment, &text);
}

static bool fits(const struct month_table *table)
{
    struct document document = {0};
    struct util_text printed = {0};
    uint32_t column = 0;

    add_table(table, DOCUMENT_ALWAYS, &document);
    document_finish(&document, table->style, &printed);
    for (const char *at = util_text_string(&printed); *at != '\0' && column <= TABLE_COLUMNS_MAX;
         at++) {
        // The further bytes of a character take no column.
        column = *at == '\n' ? 0 : column + (((unsigned char)*at & 0xc0) != 0x80);
    }
    util_text_release(&printed);
    return column <= TABLE_COLUMNS_MAX;
}

// The margins give way from the left, so that the price keeps its own longest.
static void make_fit(struct month_table *table)
{
    size_t last = N_COLUMNS - 1;

    while (!table->has_total[columns[last].total]) {
        last--;
    }
    table->first_margin = last;
    table->stacks_units = !fits(table) && table->has_total[ADVISE_TOTAL_ADDED_SLOT_NS];
    table->first_margin = 0;
    while (table->first_margin <= last && !fits(table)) {
        table->first_margin++;
    }
}

void advice_monthly_add_table(const struct advise_input *input, const struct advice_month_row *rows,
                              uint32_t n_rows, uint32_t n_shown, const struct util_style *style,
                              enum document_level level, struct document *document)
{
    const bool are_remedies = rows[0].condition != NULL;
    struct month_table table = {
        .rows = rows,
        .n_rows = n_shown,
        .style = style,
        .has_total = {[ADVISE_TOTAL_UNFINISHED] = !are_remedies,
                      [ADVISE_TOTAL_DEADLINE_MISSED] = input->deadline_ns > 0,
                      [ADVISE_TOTAL_DELAY_NS] = true,
                      [ADVISE_TOTAL_LOST_NS] = true,
                      [ADVISE_TOTAL_NANOUSD] = !are_remedies && input->rates.has_slot_price}};

    // A row that ends runs badly must not look like one that only saves time.
    for (const struct advice_month_row *row = rows; row < rows + n_rows; row++) {
        const double *totals = row->month->totals;

        table.has_total[ADVISE_TOTAL_UNFINISHED] |= totals[ADVISE_TOTAL_UNFINISHED] > 0;
        table.has_total[ADVISE_TOTAL_WRONG_OUTPUT] |= totals[ADVISE_TOTAL_WRONG_OUTPUT] > 0;
        table.has_total[ADVISE_TOTAL_ADDED_SLOT_NS] |=
            !are_remedies &&
            totals[ADVISE_TOTAL_ADDED_SLOT_NS] > 0.01 * totals[ADVISE_TOTAL_LOST_NS];
    }
    make_fit(&table);
    add_table(&table, level, document);
}

// --- sentences -----------------------------------------------------------------------------------

#define NOTABLE_RISE 0.01 // in USD or hours per month

struct rise {
    const char *unit;
    double unit_size;
    double before, after;
    double margin; // of their difference; the two share their seeds, so it is an upper bound
};

// `other` is a total to add, or ADVISE_TOTALS.
static struct rise rise_of(const struct advise_monthly *before, const struct advise_monthly *after,
                           enum advise_total total, enum advise_total other, const char *unit)
{
    struct rise rise = {unit, total == ADVISE_TOTAL_NANOUSD ? 1e9 : (double)NS_PER_HOUR,
                        before->totals[total], after->totals[total],
                        hypot(before->margins[total], after->margins[total])};

    if (other < ADVISE_TOTALS) {
        rise.after += after->totals[other];
        rise.margin += after->margins[other];
    }
    return rise;
}

void advice_monthly_add_warning(const struct advise_input *input, const char *subject,
                                const struct advise_monthly *before,
                                const struct advise_monthly *after, struct document *document)
{
    const struct rise rises[] = {
        input->rates.has_slot_price
            ? rise_of(before, after, ADVISE_TOTAL_NANOUSD, ADVISE_TOTALS, "USD")
            : rise_of(before, after, ADVISE_TOTAL_LOST_NS, ADVISE_TOTAL_ADDED_SLOT_NS, "slot-h"),
        rise_of(before, after, ADVISE_TOTAL_DELAY_NS, ADVISE_TOTALS, "h of delay")};
    struct util_text amounts = {0};
    bool is_clear = false;

    for (const struct rise *r = rises; r < rises + sizeof(rises) / sizeof(rises[0]); r++) {
        if (r->after > (1 + STATS_CLEAR_SHARE) * r->before &&
            r->after - r->before >= NOTABLE_RISE * r->unit_size) {
            util_text_format(&amounts, "%s%s %s instead of %s", amounts.size > 0 ? ", and " : "",
                             word_total(NULL, r->unit_size, r->after, (double)NAN).text, r->unit,
                             word_total(NULL, r->unit_size, r->before, (double)NAN).text);
            is_clear = is_clear || r->after - r->before > r->margin;
        }
    }
    // A job that never finishes costs little only because it does little.
    if (amounts.size > 0 && before->runs > 0 &&
        before->totals[ADVISE_TOTAL_UNFINISHED] < 0.999 * before->runs) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "At your rates, %s %s more per month: %s.", subject,
                        is_clear ? "costs" : "may cost", util_text_string(&amounts));
    }
    util_text_release(&amounts);
}

void advice_monthly_describe_limits(const struct advise_input *input,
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

// --- JSON ----------------------------------------------------------------------------------------

// JSON has only integers here, so expected numbers are in thousandths.
static void put_scaled(struct util_json *json, const char *key, bool is_known, double value)
{
    util_json_put_optional(json, key, is_known, is_known ? advise_whole(value + 0.5) : 0);
}

void advice_monthly_json(const struct advise_input *input, const char *key,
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
                               [ADVISE_TOTAL_LOG_NANOUSD] = {"io_cost_nanousd", 1},
                               [ADVISE_TOTAL_ADDED_SLOT_NS] = {"added_slot_time_ns", 1},
                               [ADVISE_TOTAL_NANOUSD] = {"cost_nanousd", 1}};
    util_json_key(json, key);
    if (month->runs <= 0) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    put_scaled(json, "runs_milli", true, 1000 * month->runs);
    put_scaled(json, "failures_milli", true, 1000 * month->failures);
    put_scaled(json, "crashes_milli", true, 1000 * month->failures_of[SCENARIO_FAILURE_KILLED]);
    for (int pass = 0; pass < 2; pass++) {
        if (pass == 1) {
            util_json_put_object(json, "margins");
        }
        for (enum advise_total i = 0; i < ADVISE_TOTALS; i++) {
            const bool is_known = (i != ADVISE_TOTAL_DEADLINE_MISSED || input->deadline_ns > 0) &&
                                  (i != ADVISE_TOTAL_NANOUSD || input->rates.has_slot_price);

            put_scaled(json, totals[i].name, is_known,
                       totals[i].scale * (pass == 0 ? month->totals[i] : month->margins[i]));
        }
    }
    util_json_end_object(json);
    util_json_end_object(json);
}
