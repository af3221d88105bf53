// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cost of a crash with high availability alone and with job recovery, as text and JSON.
#include "advisor/advise/text/text.h"

#define DELAY RESULTS_COST_EFFECTIVE_DELAY
#define LOST RESULTS_COST_LOST_WORK

// Both sides have the same unit.
static struct util_estimate format_mean(const struct advice_recovery *recovery,
                                        const struct results_summary *side, enum results_cost cost)
{
    const double largest_ns =
        fmax(recovery->without.costs[cost].mean, recovery->with.costs[cost].mean);
    const struct util_unit unit =
        cost == DELAY ? util_time_unit(largest_ns) : util_slot_time_unit(largest_ns);
    return util_estimate_in(NULL, unit, side->costs[cost].mean, RESULTS_UNKNOWN);
}

static void describe_side(const struct advice_recovery *recovery,
                          const struct results_summary *side, const char *name,
                          struct results_text *text)
{
    results_text_format(text, "%s and %s with %s", format_mean(recovery, side, DELAY).text,
                        format_mean(recovery, side, LOST).text, name);
    if (side->outcomes.bad > 0) {
        results_text_add(text, " (");
        results_outcomes_describe(&side->outcomes, text);
        results_text_char(text, ')');
    }
}

void advice_describe_recovery(const struct advice *advice, struct results_text *text)
{
    const struct advice_recovery *recovery = &advice->recovery;
    if (recovery->is_known) {
        results_text_add(text, "Mean delay and lost work of a crash: ");
        describe_side(recovery, &recovery->without, "high availability alone", text);
        results_text_add(text, "; ");
        describe_side(recovery, &recovery->with, "job recovery", text);
        results_text_char(text, '.');
    }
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
