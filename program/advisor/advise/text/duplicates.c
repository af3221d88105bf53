// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user's decision on duplicate rows, as text and JSON.
#include "advisor/advise/text/text.h"
#include "results/recommend/text/tables.h"

void advice_print_duplicates(const struct advice *advice, struct results_page *page)
{
    struct sweep_tables tables;
    sweep_tables_init_sink(&tables, &advice->duplicates.choice);
    sweep_tables_print(&tables, page);
    sweep_tables_release(&tables);
}

static void put_shares(const struct sink_costs *costs, struct results_json *json)
{
    results_json_put_rounded(json, "unfinished_ppm", 1e6 * costs->failed);
    results_json_put_rounded(json, "wrong_output_ppm", 1e6 * costs->wrong);
}

// Scripts find an item by its `options`, so the crash is a member of it and no further item.
void advice_duplicates_json(const struct advice *advice, struct results_json *json)
{
    static const char *const names[SINK_ROWS] = {[SINK_AS_ADVISED] = "recommended",
                                                 [SINK_ACCEPTED] = "with-withheld",
                                                 [SINK_COMPACTED] = "with-compaction"};
    const struct advice_duplicates *duplicates = &advice->duplicates;
    results_json_put_array(json, "duplicates");
    for (enum sink_row row = SINK_AS_ADVISED; row < SINK_ROWS; row++) {
        if (duplicates->choice.rows[row].is_known) {
            results_json_object(json);
            results_json_put_string(json, "options", names[row]);
            results_json_put_string(json, "death",
                                    scenario_failure_info(duplicates->failure)->name);
            put_shares(&duplicates->costs[row][duplicates->failure], json);
            results_json_put_object(json, scenario_failure_info(SCENARIO_FAILURE_KILLED)->name);
            put_shares(&duplicates->costs[row][SCENARIO_FAILURE_KILLED], json);
            results_json_end_object(json);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
    sink_choice_json(&duplicates->choice, json);
}
