// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cost of a crash with high availability alone and with job recovery, as text and JSON.
#include <inttypes.h>

#include "advisor/advise/text/text.h"
#include "util/table.h"

#define DELAY RESULTS_COST_EFFECTIVE_DELAY
#define LOST RESULTS_COST_LOST_WORK

// Both sides have the same unit.
static struct util_unit find_unit(const struct advice_recovery *recovery, enum results_cost cost)
{
    const double largest_ns =
        fmax(recovery->without.costs[cost].mean, recovery->with.costs[cost].mean);
    return cost == DELAY ? util_time_unit(largest_ns) : util_slot_time_unit(largest_ns);
}

static void add_side(const struct advice_recovery *recovery, const struct results_summary *side,
                     const char *name, struct util_table *table)
{
    static const enum results_cost costs[] = {DELAY, LOST};
    util_table_add(table, name);
    util_table_format(table, "%" PRIu32 "/%" PRIu32, side->outcomes.bad, side->outcomes.runs);
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        const struct util_unit unit = find_unit(recovery, costs[i]);
        util_table_add(table,
                       util_estimate(NULL, unit, side->costs[costs[i]].mean, RESULTS_UNKNOWN).text);
    }
}

void advice_print_recovery(const struct advice *advice, struct results_page *page)
{
    const struct advice_recovery *recovery = &advice->recovery;
    struct util_table table;
    if (!recovery->is_known) {
        return;
    }
    util_table_init(&table, "lrrr");
    util_table_add(&table, "JobManager crash with");
    util_table_add(&table, "Failed or wrong");
    util_table_format(&table, "Delay (%s)", find_unit(recovery, DELAY).name);
    util_table_format(&table, "Lost %s", find_unit(recovery, LOST).name);
    add_side(recovery, &recovery->without, "high availability alone", &table);
    add_side(recovery, &recovery->with, "job recovery", &table);
    util_table_finish(&table, 0, page->text);
    results_page_line(page);
}

static void put_side(struct results_json *json, const char *key, const struct results_summary *side)
{
    results_json_put_object(json, key);
    results_outcomes_json(&side->outcomes, json);
    results_json_put_rounded(json, "effective_delay_ns", side->costs[DELAY].mean);
    results_json_put_rounded(json, "lost_work_ns", side->costs[LOST].mean);
    results_json_end_object(json);
}

void advice_recovery_json(const struct advice *advice, struct results_json *json)
{
    results_json_key(json, "job_recovery");
    if (!advice->recovery.is_known) {
        results_json_null(json);
        return;
    }
    results_json_object(json);
    put_side(json, "without", &advice->recovery.without);
    put_side(json, "with", &advice->recovery.with);
    results_json_end_object(json);
}
