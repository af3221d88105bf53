// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/tally.h"

// Returns MODEL_ROOT_COUNT unless the run has finished with wrong output.
static enum model_root_cause find_wrong_cause(const struct run_observation *run)
{
    return run->outcome == MODEL_OUTCOME_WRONG_OUTPUT
               ? scenario_output_cause(run->cause, run->lacks_rows)
               : MODEL_ROOT_COUNT;
}

static void count_wrong(struct run_tally *tally, enum model_root_cause cause, uint64_t seed)
{
    if (cause != MODEL_ROOT_COUNT && tally->wrong.runs[cause]++ == 0) {
        tally->wrong_seeds[cause] = seed;
    }
}

void run_tally_add(struct run_tally *tally, const struct run_observation *run)
{
    const struct run_observation spared = run_has_spared(run) ? run_spared(run) : *run;
    const bool is_unfinished = !run_has_finished(run) || !run_has_finished(&spared);
    const enum model_root_cause spared_cause = find_wrong_cause(&spared);

    tally->runs++;
    tally->finished += run_has_finished(run);
    tally->cut_off += model_is_cut_off(run->cause) || model_is_cut_off(spared.cause);
    tally->limited += run->cause == MODEL_ROOT_EVENTS_MAX || spared.cause == MODEL_ROOT_EVENTS_MAX;
    if (spared_cause != MODEL_ROOT_COUNT && spared_cause != find_wrong_cause(run)) {
        count_wrong(tally, spared_cause, run->seed);
        tally->wrong_spared.runs[spared_cause]++;
    }
    if (run->cause == MODEL_ROOT_EVENTS_MAX) {
        return;
    }
    tally->left_rows += (!run_has_finished(run) && run->has_wrong_output) ||
                        (!run_has_finished(&spared) && spared.has_wrong_output);
    tally->left_by_master +=
        !run_has_finished(run) && run->has_wrong_output && run->cause == MODEL_ROOT_NO_HA;
    if (run->misses_expect) {
        tally->unmet_seed = tally->unmet++ == 0 ? run->seed : tally->unmet_seed;
        tally->unfinished += is_unfinished;
    }
    count_wrong(tally, find_wrong_cause(run), run->seed);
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
    tally->has_no_faults = faults->n == 0 && tally->runs > 0;
    tally->lacks_injection = run_fault_counts_are_zero(faults);
    // Jobs that an earlier fault has ended need no later one.
    if (absent != NULL && (tally->lacks_injection || tally->finished > 0)) {
        tally->absent = absent->name;
    }
}

// Returns what run_tally_add reads of a run that is still in memory.
static struct run_observation observe_view(const struct run_view *run)
{
    const struct model_result *result = run->result;
    const int64_t *spared = result->history.spared;
    struct run_observation observed = {.seed = run->scenario->config.seed,
                                       .outcome = model_result_outcome(result),
                                       .cause = result->diagnosis.root,
                                       .has_wrong_output = model_has_wrong_output(result),
                                       .lacks_rows = result->splits_missing > 0,
                                       .misses_expect = !run->verdict->ok};

    if (result->history.n_spared > 0) {
        observed.spared.share = 1 - (double)result->history.weight_nano / 1e9;
        observed.spared.has_wrong_output = spared[MODEL_METRIC_job_wrong_output] > 0;
        observed.spared.lacks_rows = spared[MODEL_METRIC_job_splits_missing] > 0;
        observed.spared.outcome =
            model_outcome_of(result->history.spared_state, observed.spared.has_wrong_output);
        observed.spared.cause = run->verdict->spared_cause;
    }
    return observed;
}

struct run_tally run_tally_of_run(const struct run_view *run)
{
    const struct model_config *config = &run->scenario->config;
    const struct model_result *result = run->result;
    struct run_tally tally = {.tests_expect = true,
                              .has_bug = run->verdict->unexplained,
                              .heap_bytes = result->jobmanager.heap_needed_bytes,
                              .has_no_faults = config->n_faults == 0,
                              .lacks_injection = run_lacks_injection(result),
                              .verdict = run->verdict,
                              .no_statistic = RUN_BOUND_ONE_RUN};
    const struct run_observation observed = observe_view(run);

    run_tally_add(&tally, &observed);
    for (uint32_t i = 0; tally.absent == NULL && i < result->n_fired; i++) {
        if (run_lacks_fault(config, result, &result->fired[i])) {
            tally.absent = config->faults[result->fired[i].fault].name;
        }
    }
    return tally;
}
