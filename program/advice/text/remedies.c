// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of the remedies for lost TaskManagers.
#include "advice/text/month.h"
#include "advice/text/text.h"

const char *advice_explain_worker_loss(const struct advice *advice)
{
    if (!model_workers_hold_partitions(&advice->job.scenario.config)) {
        return "its running subtasks start over";
    }
    return advice_costliest_type(advice) == SCENARIO_FAILURE_WORKER_NODE_LOST
               ? "readers wait for the node, then stages restart"
               : "a lost partition restarts every later stage";
}

void advice_add_remedies(const struct advice *advice, const struct util_style *style,
                         struct document *document)
{
    struct advice_month_row rows[ADVICE_REMEDIES_MAX] = {{0}};
    struct util_text prices = {0};
    struct util_text conditions = {0};
    struct util_text details = {0};
    char percent[UTIL_UNITS_SIZE];

    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        const struct advice_remedy *remedy = &advice->remedies[i];

        rows[i] = (struct advice_month_row){remedy->title, &remedy->month, remedy->note};
        if (remedy->break_even > 0) {
            util_text_format(
                &prices, "%s pay off if they cost at most %s%% more than yours.\n",
                remedy->title, advice_expected_count(percent, 100 * remedy->break_even));
        }
        if (remedy->condition != NULL) {
            util_text_format(&conditions, "%s\n", remedy->condition);
        }
        util_text_format(&details, "%s: %s\n", remedy->title, remedy->details);
    }
    document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, "TaskManager losses cost most: %s.",
                    advice_explain_worker_loss(advice));
    advice_monthly_add_table(&advice->job.input, rows, advice->n_remedies, advice->n_remedies,
                             style, DOCUMENT_ALWAYS, document);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Price", &prices);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Needs", &conditions);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Remedy", &details);
}

void advice_remedies_json(const struct advice *advice, struct util_json *json)
{
    util_json_put_array(json, "remedies");
    for (uint32_t i = 0; i < advice->n_remedies; i++) {
        const struct advice_remedy *remedy = &advice->remedies[i];
        util_json_object(json);
        util_json_put_string(json, "name", remedy->name);
        util_json_put_string(json, "title", remedy->title);
        util_json_put_string(json, "cost", remedy->note);
        util_json_put_string(json, "condition", remedy->condition);
        util_json_put_string(json, "details", remedy->details);
        advice_monthly_json(&advice->job.input, "month", &remedy->month, json);
        if (remedy->shuffle_peak_bytes > 0) {
            util_json_put_u64(json, "shuffle_peak_bytes", remedy->shuffle_peak_bytes);
        }
        if (remedy->break_even > 0) {
            util_json_put_i64(json, "break_even_milli", advise_whole(1000 * remedy->break_even));
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
}
