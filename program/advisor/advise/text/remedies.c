// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the remedies for lost TaskManagers.
#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "util/table.h"

const char *advice_explain_worker_loss(const struct advice *advice)
{
    if (!model_workers_hold_partitions(&advice->job.scenario.config)) {
        return "its running subtasks start over";
    }
    return advice_costliest_type(advice) == SCENARIO_FAILURE_WORKER_NODE_LOST
               ? "readers wait for the node, then stages restart"
               : "a lost partition restarts every later stage";
}

static const struct {
    const char *heading;
    enum advise_total total;
} columns[] = {{"Failed", ADVISE_TOTAL_UNFINISHED},
               {"Wrong", ADVISE_TOTAL_WRONG_OUTPUT},
               {"Late", ADVISE_TOTAL_DEADLINE_MISSED},
               {"Delay (h)", ADVISE_TOTAL_DELAY_NS},
               {"Lost slot-h", ADVISE_TOTAL_LOST_NS}};
#define N_COLUMNS (sizeof(columns) / sizeof(columns[0]))

static bool is_shown(const struct advice *advice, enum advise_total total)
{
    if (total == ADVISE_TOTAL_DEADLINE_MISSED) {
        return advice->job.input.deadline_ns > 0;
    }
    // A remedy that ends runs badly must not look like one that only saves time.
    bool is_needed = total == ADVISE_TOTAL_DELAY_NS || total == ADVISE_TOTAL_LOST_NS;
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        is_needed = is_needed || advice->remedies[i].month.totals[total] > 0;
    }
    return is_needed;
}

static void print_break_even(const struct advice_remedy *remedy, struct results_page *page)
{
    char percent[RESULTS_UNITS_SIZE];
    if (remedy->break_even > 0) {
        results_text_format(
            page->text, "%s save money if they cost at most %s%% more than your nodes.\n",
            remedy->title, advise_expected_count(percent, 100 * remedy->break_even));
    }
}

void advice_print_remedies(const struct advice *advice, uint32_t rows_max,
                           struct results_page *page)
{
    char alignment[N_COLUMNS + 3] = "l";
    size_t shown[N_COLUMNS];
    size_t n = 0;
    struct util_table table;
    for (size_t c = 0; c < N_COLUMNS; c++) {
        if (is_shown(advice, columns[c].total)) {
            shown[n++] = c;
            alignment[n] = 'r';
        }
    }
    alignment[n + 1] = 'l';
    results_text_format(page->text, "TaskManager losses cost most: %s.\n",
                        advice_explain_worker_loss(advice));
    util_table_init(&table, alignment);
    util_table_add(&table, "Remedy, monthly");
    for (size_t c = 0; c < n; c++) {
        util_table_add(&table, columns[shown[c]].heading);
    }
    util_table_add(&table, "Condition");
    for (uint32_t i = 0; i < advice->n_remedies && i < rows_max; i++) {
        const struct advice_remedy *remedy = &advice->remedies[i];
        util_table_add(&table, remedy->title);
        for (size_t c = 0; c < n; c++) {
            enum advise_total total = columns[shown[c]].total;
            util_table_add(&table, advise_monthly_total(&page->style, &remedy->month, total).text);
        }
        util_table_add(&table, remedy->note);
    }
    util_table_finish(&table, 0, page->text);
    for (uint32_t i = 0; i < advice->n_remedies && i < rows_max; i++) {
        print_break_even(&advice->remedies[i], page);
    }
    for (uint32_t i = 0; page->style.verbose && i < advice->n_remedies; i++) {
        struct results_text text = {0};
        results_text_format(&text, "%s: %s", advice->remedies[i].title,
                            advice->remedies[i].details);
        results_page_paragraph(page, "  -", 4, RESULTS_PLAIN, &text);
    }
}

void advice_remedies_json(const struct advice *advice, struct results_json *json)
{
    results_json_put_array(json, "remedies");
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        const struct advice_remedy *remedy = &advice->remedies[i];
        results_json_object(json);
        results_json_put_string(json, "name", remedy->name);
        results_json_put_string(json, "title", remedy->title);
        results_json_put_string(json, "cost", remedy->note);
        results_json_put_string(json, "details", remedy->details);
        advise_monthly_json(&advice->job.input, "month", &remedy->month, json);
        if (remedy->shuffle_peak_bytes > 0) {
            results_json_put_u64(json, "shuffle_peak_bytes", remedy->shuffle_peak_bytes);
        }
        if (remedy->break_even > 0) {
            results_json_put_i64(json, "break_even_milli", advise_whole(1000 * remedy->break_even));
        }
        results_json_end_object(json);
    }
    results_json_end_array(json);
}
