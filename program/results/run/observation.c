// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sweeps store observations, so this file is part of the source digest.
#include "results/run/observation.h"

#include "results/run/cut_off.h"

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
    run.has_failover = record->facts.n_failovers > 0;
    run.misses_expect = !record->facts.expectations_met;
    run.is_cut_early = !results_has_finished(&run) && results_record_is_cut_early(record);
    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        run.has_cost[cost] = results_record_cost(record, (enum results_cost)cost, &run.costs[cost]);
    }
    results_censor(&run);
    return run;
}

// A failed job seems short, and the outage of a hung one lasts until the time limit.
void results_censor(struct results_observation *run)
{
    if (!results_has_finished(run)) {
        run->has_cost[RESULTS_COST_MAKESPAN] = false;
        run->has_cost[RESULTS_COST_OUTAGE] = false;
    }
}

bool results_has_finished(const struct results_observation *run)
{
    return run->outcome != MODEL_OUTCOME_FAILED && run->outcome != MODEL_OUTCOME_HUNG;
}

bool results_has_cost(const struct results_observation *run, enum results_cost cost,
                      unsigned filter)
{
    return run->has_cost[cost] && ((filter & RESULTS_WITH_FAILOVER) == 0 || run->has_failover) &&
           ((filter & RESULTS_HIT) == 0 || run->is_hit) &&
           ((filter & RESULTS_NOT_HUNG) == 0 || run->outcome != MODEL_OUTCOME_HUNG);
}

bool results_misses_deadline(const struct results_observation *run, int64_t deadline_ns)
{
    return deadline_ns > 0 && (!run->has_cost[RESULTS_COST_MAKESPAN] ||
                               run->costs[RESULTS_COST_MAKESPAN] > deadline_ns);
}
