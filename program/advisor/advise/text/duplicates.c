// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user's decision on duplicate rows, as text and JSON.
#include <stdlib.h>

#include "advisor/advise/text/text.h"
#include "flink/hazards/iceberg.h"
#include "flink/hazards/print.h"
#include "util/shown.h"
#include "util/table.h"

static void print_held_options(const struct advice *advice, struct results_page *page)
{
    results_page_wrap(page, "", 0, RESULTS_YELLOW,
                      "These options are your decision, and --write leaves them out. With them, a "
                      "run that continues instead of failing can commit rows twice (SINK-TWICE):");
    for (uint32_t i = 0; i < advice->with_held.n_findings; i++) {
        const struct hazard_finding *finding = &advice->with_held.findings[i];
        for (uint32_t k = 0; advice_holds(advice, finding->hazard) && k < finding->fix.n_options;
             k++) {
            const struct hazard_option *option = &finding->fix.options[k];
            if (!hazard_plan_sets_again(&advice->with_held, option) &&
                (k == 0 || option->key != option[-1].key)) {
                results_text_format(page->text, "- %s: %s\n", option->key, option->value);
            }
        }
    }
}

static void add_shares(const struct advice_duplicates *duplicates, int row,
                       struct util_table *table)
{
    util_table_format(table, "%.0f%%", 100 * duplicates->rows[row].unfinished);
    // The runs cannot show that a window of seconds is safe.
    util_table_format(
        table, duplicates->rows[row].wrong > 0 || row == ADVICE_SINK_PLAN ? "%.1f%%" : "rare",
        100 * duplicates->rows[row].wrong);
}

static void add_rows(const struct advice_duplicates *duplicates, struct util_table *table)
{
    static const char *const labels[2][ADVICE_SINK_ROWS] = {
        {"As recommended", "", "With enableCompact"},
        {"Without these options", "With them", "With them and enableCompact"}};
    if (!duplicates->rows[ADVICE_SINK_PLAN].is_known) {
        return;
    }
    util_table_format(table, "After %s", scenario_failure_info(duplicates->failure)->phrase);
    util_table_add(table, "Failed");
    util_table_add(table, "Duplicate rows");
    for (int row = 0; row < ADVICE_SINK_ROWS; row++) {
        if (duplicates->rows[row].is_known) {
            util_table_add(table, labels[duplicates->rows[ADVICE_SINK_HELD].is_known][row]);
            add_shares(duplicates, row, table);
        }
    }
}

static void print_table(const struct advice *advice, struct results_page *page)
{
    struct util_table table;
    util_table_init(&table, "lrr");
    add_rows(&advice->duplicates, &table);
    add_rows(&advice->crash_duplicates, &table);
    util_table_finish(&table, 0, page->text);
}

void advice_print_duplicates(const struct advice *advice, struct results_page *page)
{
    const struct hazard_context *context = &advice->job.context;
    const struct advice_duplicates *duplicates = &advice->duplicates;
    bool holds = advice->with_held.n_findings > 0 && advice->job.status == ADVISE_OK;
    bool compacts = duplicates->rows[ADVICE_SINK_COMPACT].is_known;
    struct results_text text = {0};
    if (!holds && !compacts) {
        return;
    }
    results_page_line(page);
    if (holds) {
        print_held_options(advice, page);
    } else {
        results_text_add(page->text,
                         "After a failure, the FileSink can commit rows twice (SINK-TWICE).\n");
    }
    if (duplicates->rows[ADVICE_SINK_PLAN].is_known) {
        print_table(advice, page);
    }
    if (compacts) {
        results_text_add(&text, duplicates->does_compaction_help
                                    ? "The first remedy is enableCompact in the FileSink's "
                                      "builder. It copies every file, which makes the commit "
                                      "longer than simulated. "
                                    : "The FileSink's enableCompact did not clearly help. ");
    }
    if (hazard_job_has(&context->job, JOB_APPENDING_COMMIT)) {
        results_text_format(&text, "%s ", hazard_iceberg_remedy(context->config));
    }
    if (holds) {
        results_text_add(&text, "To accept the risk, put this in ");
        results_shown(&text, context->config_path);
        results_text_char(&text, ':');
    }
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    if (holds) {
        char *month = NULL;
        long year = strtol(context->today, &month, 10);
        results_text_format(page->text,
                            "# recoup: allow SINK-TWICE until %ld%.3s-01, YOUR REASON\n", year + 1,
                            month);
    }
}

static void put_shares(const struct advice_duplicates *duplicates, int row,
                       struct results_json *json)
{
    results_json_put_rounded(json, "unfinished_ppm", 1e6 * duplicates->rows[row].unfinished);
    results_json_put_rounded(json, "wrong_output_ppm", 1e6 * duplicates->rows[row].wrong);
}

// Scripts find an item by its `options`, so the crash is a member of it and no further item.
void advice_duplicates_json(const struct advice *advice, struct results_json *json)
{
    static const char *const names[] = {"recommended", "with-withheld", "with-compaction"};
    const struct advice_duplicates *duplicates = &advice->duplicates;
    const struct advice_duplicates *crash =
        duplicates->failure == SCENARIO_FAILURE_KILLED ? duplicates : &advice->crash_duplicates;
    results_json_put_array(json, "duplicates");
    for (int row = 0; row < ADVICE_SINK_ROWS; row++) {
        if (duplicates->rows[row].is_known) {
            results_json_object(json);
            results_json_put_string(json, "options", names[row]);
            results_json_put_string(json, "death",
                                    scenario_failure_info(duplicates->failure)->name);
            put_shares(duplicates, row, json);
            if (crash->rows[row].is_known) {
                results_json_put_object(json, scenario_failure_info(crash->failure)->name);
                put_shares(crash, row, json);
                results_json_end_object(json);
            }
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}
