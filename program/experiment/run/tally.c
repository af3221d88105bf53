// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/tally.h"

void run_tally_add(struct run_tally *tally, const struct run_observation *run)
{
    const bool is_unfinished = !run_has_finished(run);

    tally->runs++;
    tally->finished += !is_unfinished;
    tally->cut_off += model_is_cut_off(run->cause);
    if (run->cause == MODEL_ROOT_EVENTS_MAX) {
        tally->limited++;
        return;
    }
    tally->left_rows += is_unfinished && run->has_wrong_output;
    if (run->misses_expect) {
        tally->unmet_seed = tally->unmet++ == 0 ? run->seed : tally->unmet_seed;
        tally->unfinished += is_unfinished;
    }
    if (run->outcome == MODEL_OUTCOME_WRONG_OUTPUT) {
        const enum model_root_cause cause = scenario_output_cause(run->cause, run->lacks_rows);

        if (tally->wrong.runs[cause]++ == 0) {
            tally->wrong_seeds[cause] = run->seed;
        }
    }
}

void run_tally_add_own(struct run_tally *tally, const struct run_observation *run,
                       const struct run_record *record)
{
    const uint64_t heap_bytes = (uint64_t)run->costs[RUN_COST_HEAP];

    run_tally_add(tally, run);
    if (run->has_cost[RUN_COST_HEAP] && heap_bytes > tally->heap_bytes) {
        tally->heap_bytes = heap_bytes;
    }
    if (record != NULL) {
        tally->has_bug |= record->facts.unexplained;
        tally->lacks_heap_model |= !run_record_has_heap_model(record);
    }
}

void run_tally_add_record(struct run_tally *tally, const struct run_record *record, uint64_t seed)
{
    if (record == NULL) {
        tally->missing++;
        return;
    }
    const struct run_observation run = run_observe(record, seed);

    run_tally_add_own(tally, &run, record);
}

void run_tally_note_faults(struct run_tally *tally, const struct run_fault_counts *faults)
{
    const struct run_fault_count *absent = run_fault_counts_find_absent(faults);

    tally->hits = faults->hits;
    tally->lacks_injection = run_fault_counts_are_zero(faults);
    // Jobs that an earlier fault has ended need no later one.
    if (absent != NULL && (tally->lacks_injection || tally->finished > 0)) {
        tally->absent = absent->name;
    }
}

struct run_tally run_tally_of_run(const struct run_view *run)
{
    const struct model_config *config = &run->scenario->config;
    const struct model_result *result = run->result;
    struct run_tally tally = {.tests_expect = true,
                              .has_bug = run->verdict->unexplained,
                              .heap_bytes = result->jobmanager.heap_needed_bytes,
                              .lacks_injection = run_lacks_injection(result),
                              .verdict = run->verdict,
                              .no_statistic = RUN_BOUND_ONE_RUN};

    run_tally_add(&tally,
                  &(struct run_observation){.seed = config->seed,
                                            .outcome = model_result_outcome(result),
                                            .cause = result->diagnosis.root,
                                            .has_wrong_output = model_has_wrong_output(result),
                                            .lacks_rows = result->splits_missing > 0,
                                            .misses_expect = !run->verdict->ok});
    for (uint32_t i = 0; tally.absent == NULL && i < result->n_fired; i++) {
        if (run_lacks_fault(config, result, &result->fired[i])) {
            tally.absent = config->faults[result->fired[i].fault].name;
        }
    }
    return tally;
}
