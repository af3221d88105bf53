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

// Failed runs take the place of missed deadlines if a remedy has any and there is no deadline.
static bool choose_count(const struct advice *advice, enum advise_total *total)
{
    bool has_failed_runs = false;
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        has_failed_runs |= advice->remedies[i].month.totals[ADVISE_TOTAL_UNFINISHED] > 0;
    }
    bool has_deadline = advice->job.input.deadline_ns > 0;
    *total = has_deadline ? ADVISE_TOTAL_DEADLINE_MISSED : ADVISE_TOTAL_UNFINISHED;
    return has_deadline || has_failed_runs;
}

void advice_print_remedies(const struct advice *advice, struct results_page *page)
{
    enum advise_total totals[] = {ADVISE_TOTAL_UNFINISHED, ADVISE_TOTAL_DELAY_NS,
                                  ADVISE_TOTAL_LOST_NS};
    size_t first = choose_count(advice, &totals[0]) ? 0 : 1;
    const char *const headings[] = {totals[0] == ADVISE_TOTAL_UNFINISHED ? "Failed" : "Missed",
                                    "Delay (h)", "Lost slot-h"};
    struct util_table table;
    results_text_format(page->text, "TaskManager losses cost most: %s.\n",
                        advice_explain_worker_loss(advice));
    util_table_init(&table, first == 0 ? "lrrrl" : "lrrl");
    util_table_add(&table, "Remedy, monthly");
    for (size_t c = first; c < 3; c++) {
        util_table_add(&table, headings[c]);
    }
    util_table_add(&table, "Condition");
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        const struct advice_remedy *remedy = &advice->remedies[i];
        util_table_add(&table, remedy->title);
        for (size_t c = first; c < 3; c++) {
            util_table_add(&table,
                           advise_monthly_total(&page->style, &remedy->month, totals[c]).text);
        }
        util_table_add(&table, remedy->note);
    }
    util_table_finish(&table, 0, page->text);
    for (uint32_t i = 0; page->style.verbose && i < advice->n_remedies; i++) {
        struct results_text text = {0};
        results_text_format(&text, "%s: %s", advice->remedies[i].title,
                            advice->remedies[i].details);
        results_page_paragraph(page, "  -", 4, RESULTS_PLAIN, &text);
    }
}

void advice_remedies_json(const struct advice *advice, struct results_json *json)
{
    results_json_key(json, "remedies");
    results_json_array(json);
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
