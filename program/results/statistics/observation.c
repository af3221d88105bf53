// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sweeps store observations, so this file is part of the source digest.
#include "results/run/cut_off.h"
#include "results/statistics/compare.h"

struct results_observation results_observe(const struct results_record *record, uint64_t seed)
{
    const struct results_value *values = record->facts.values;
    struct results_observation run = {.seed = seed,
                                      .position = record->position,
                                      .outcome = results_record_outcome(record),
                                      .cause = record->facts.diagnosis.root};

    run.busy_ns = values[RESULTS_COLUMN_job_busy_ns].value;
    run.has_wrong_output = values[RESULTS_COLUMN_job_wrong_output].value > 0;
    run.lacks_rows = values[RESULTS_COLUMN_job_splits_missing].value > 0;
    run.damaged =
        (uint32_t)(run.lacks_rows ? values[RESULTS_COLUMN_job_splits_missing].value
                                  : values[RESULTS_COLUMN_job_tasks_duplicated].value +
                                        values[RESULTS_COLUMN_job_leftover_writers].value);
    run.is_hit = values[RESULTS_COLUMN_history_failures].value > 0;
    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        run.has_cost[cost] = results_record_cost(record, (enum results_cost)cost, &run.costs[cost]);
    }
    // A failed job seems short, and the outage of a hung one lasts until the time limit.
    if (run.outcome == MODEL_OUTCOME_FAILED || run.outcome == MODEL_OUTCOME_HUNG) {
        run.has_cost[RESULTS_COST_MAKESPAN] = false;
        run.has_cost[RESULTS_COST_OUTAGE] = false;
        run.is_cut_early = results_record_is_cut_early(record);
    }
    return run;
}
