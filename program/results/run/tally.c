// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/tally.h"

#include "results/run/cost.h"

void results_tally_add(struct results_tally *tally, struct results_tallied_run run)
{
    const bool is_unfinished =
        run.outcome == MODEL_OUTCOME_FAILED || run.outcome == MODEL_OUTCOME_HUNG;

    tally->runs++;
    tally->finished += !is_unfinished;
    tally->cut_off += model_is_cut_off(run.cause);
    if (run.cause == MODEL_ROOT_EVENTS_MAX) {
        tally->limited++;
        return;
    }
    tally->left_rows += is_unfinished && run.has_wrong_output;
    if (run.misses_expect) {
        tally->unmet_seed = tally->unmet++ == 0 ? run.seed : tally->unmet_seed;
        tally->unfinished += is_unfinished;
    }
    if (run.outcome == MODEL_OUTCOME_WRONG_OUTPUT) {
        const enum model_root_cause cause = scenario_output_cause(run.cause, run.lacks_rows);

        if (tally->wrong.runs[cause]++ == 0) {
            tally->wrong_seeds[cause] = run.seed;
        }
    }
}

void results_tally_add_record(struct results_tally *tally, const struct results_record *record,
                              uint64_t seed)
{
    if (record == NULL) {
        tally->missing++;
        return;
    }
    const struct results_record_facts *facts = &record->facts;
    int64_t heap_bytes = 0;

    results_tally_add(
        tally, (struct results_tallied_run){
                   .seed = seed,
                   .outcome = results_record_outcome(record),
                   .cause = facts->diagnosis.root,
                   .has_wrong_output = facts->values[RESULTS_COLUMN_job_wrong_output].value > 0,
                   .lacks_rows = facts->values[RESULTS_COLUMN_job_splits_missing].value > 0,
                   .misses_expect = !facts->expectations_met});
    tally->has_bug |= facts->unexplained;
    tally->lacks_heap_model |= !results_record_has_heap_model(record);
    if (results_record_cost(record, RESULTS_COST_HEAP, &heap_bytes) &&
        (uint64_t)heap_bytes > tally->heap_bytes) {
        tally->heap_bytes = (uint64_t)heap_bytes;
    }
}

void results_tally_note_faults(struct results_tally *tally,
                               const struct results_fault_counts *faults)
{
    const struct results_fault_count *absent = results_fault_counts_find_absent(faults);

    tally->hits = faults->hits;
    tally->lacks_injection = results_fault_counts_are_zero(faults);
    // Jobs that an earlier fault has ended need no later one.
    if (absent != NULL && (tally->lacks_injection || tally->finished > 0)) {
        tally->absent = absent->name;
    }
}

struct results_tally results_tally_of_run(const struct results_run *run)
{
    const struct model_config *config = &run->scenario->config;
    const struct model_result *result = run->result;
    struct results_tally tally = {.tests_expect = true,
                                  .has_bug = run->verdict->unexplained,
                                  .heap_bytes = result->jobmanager.heap_needed_bytes,
                                  .lacks_injection = results_lacks_injection(result),
                                  .verdict = run->verdict,
                                  .no_statistic = RESULTS_BOUND_ONE_RUN};

    results_tally_add(
        &tally, (struct results_tallied_run){.seed = config->seed,
                                             .outcome = model_result_outcome(result),
                                             .cause = result->diagnosis.root,
                                             .has_wrong_output = model_has_wrong_output(result),
                                             .lacks_rows = result->splits_missing > 0,
                                             .misses_expect = !run->verdict->ok});
    for (uint32_t i = 0; tally.absent == NULL && i < result->n_fired; i++) {
        if (results_lacks_fault(config, result, &result->fired[i])) {
            tally.absent = config->faults[result->fired[i].fault].name;
        }
    }
    return tally;
}
