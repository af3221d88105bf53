// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/design.h"

#include <stdlib.h>
#include <string.h>

#include "sim/assert.h"
#include "util/allocate.h"

static int load_cell(const struct experiment_design *experiment, uint32_t index,
                     struct scenario *scenario)
{
    struct scenario_overrides overrides = *experiment->overrides;

    overrides.failure = &experiment->failures[index];
    return scenario_load_with(scenario, experiment->path, &overrides, experiment->sets,
                              experiment->n_sets);
}

// Loading a scenario takes about as long as simulating it. A sequence therefore copies the faults
// that the loader made of `failures`, followed by those that a failure does not replace.
static void lend(const struct scenario *lender, const struct scenario_failure *failures,
                 const struct experiment_sequence *sequence, struct experiment_cell *one)
{
    const struct model_fault *of_type[SCENARIO_FAILURE_COUNT] = {NULL};
    const struct model_fault *kept = lender->config.faults;
    for (; failures != NULL; failures = failures->next) {
        of_type[failures->type] = kept++;
    }
    uint32_t n_kept = lender->config.n_faults - (uint32_t)(kept - lender->config.faults);
    SIM_ASSERT(sequence->n_strikes + n_kept <= MODEL_FAULTS_MAX);
    one->faults = util_calloc(sequence->n_strikes + n_kept, sizeof(*one->faults));
    // Random numbers go by a fault's index, and a cell has the kept faults after its one failure.
    uint32_t first_kept = sequence->repeats_cell ? 1 : sequence->n_strikes;
    for (uint32_t i = 0; i < sequence->n_strikes; i++) {
        const struct model_fault *fault = of_type[sequence->strikes[i].type];
        SIM_ALWAYS(fault != NULL && fault->trigger == MODEL_TRIGGER_AT_SHARE);
        struct model_fault *copy = &one->faults[i < first_kept ? i : n_kept + i];
        *copy = *fault;
        copy->is_spread = lender->config.faults[0].is_spread; // the loader marks only one
        if (i > 0 || !sequence->repeats_cell) {
            sim_law_constant(&copy->law, sequence->strikes[i].share_nano);
        }
    }
    memcpy(one->faults + first_kept, kept, n_kept * sizeof(*kept));
    one->scenario = *lender;
    one->scenario.memory = NULL;
    one->scenario.config.seed = sequence->seed;
    one->scenario.config.faults = one->faults;
    one->scenario.config.n_faults = sequence->n_strikes + n_kept;
}

static int load_sequences(struct experiment_table *many, const struct experiment_design *experiment,
                          struct scenario **invalid)
{
    SIM_ASSERT(experiment->n_failures == 1);
    experiment_init(many, experiment->n_sequences, 0, 1);
    *invalid = &many->lender;
    int status = load_cell(experiment, 0, &many->lender);
    for (uint32_t i = 0; status == SCENARIO_OK && i < experiment->n_sequences; i++) {
        lend(&many->lender, experiment->failures, &experiment->sequences[i], &many->cases[i]);
        int64_t faultless_ns = experiment->sequences[i].faultless_ns;
        many->runs[i].twin =
            (struct experiment_twin){.is_known = faultless_ns > 0, .makespan_ns = faultless_ns};
    }
    return status;
}

static int load_cells(struct experiment_table *many, const struct experiment_design *experiment,
                      struct scenario **invalid)
{
    experiment_init(many, experiment->n_failures, 0, experiment->runs);
    for (uint32_t i = 0; i < experiment->n_failures; i++) {
        *invalid = &many->cases[i].scenario;
        int status = load_cell(experiment, i, *invalid);
        if (status != SCENARIO_OK) {
            return status;
        }
        many->cases[i].has_own_faults = experiment->failures[i].type == SCENARIO_FAILURE_SCENARIO;
        many->cases[i].is_usual_run = experiment->failures[i].type == SCENARIO_FAILURE_NONE;
        many->cases[i].differs_only_in_failure = i > 0;
    }
    experiment_stratify(many, many->cases[0].scenario.config.seed);
    return SCENARIO_OK;
}

int experiment_load(struct experiment_table *many, const struct experiment_design *experiment,
                    struct scenario **invalid)
{
    SIM_ASSERT(experiment->n_failures > 0);
    int status = experiment->sequences != NULL ? load_sequences(many, experiment, invalid)
                                               : load_cells(many, experiment, invalid);
    *invalid = status == SCENARIO_OK ? NULL : *invalid;
    many->invariants_on = experiment->needs_findings;
    many->version = RECOUP_VERSION;
    return status;
}

// A scenario without a type or a history keeps its own seed for the first run.
void experiment_adopt(struct experiment_table *many, const struct scenario *scenario, bool has_type,
                      uint32_t runs)
{
    experiment_init(many, 1, scenario->config.seed, runs);
    many->cases[0].scenario = *scenario;
    many->version = RECOUP_VERSION;
    if (has_type || scenario->config.history.is_random) {
        experiment_stratify(many, scenario->config.seed);
    }
}

void experiment_reuse(struct experiment_table *many, const struct run_observation *usual, size_t n)
{
    // Faults that no failure replaces were in those runs too, so they are no twins.
    const struct experiment_cell *first = &many->cases[0];
    if (first->is_usual_run ||
        (first->has_own_faults ? scenario_count_kept_faults(&first->scenario) > 0
                               : first->scenario.config.n_faults > 1)) {
        return;
    }
    for (size_t i = 0; i < n && i < many->n_seeds && usual[i].seed == many->seeds[i]; i++) {
        const int64_t *costs = usual[i].costs;
        many->runs[i].twin =
            (struct experiment_twin){.is_known = usual[i].has_cost[RUN_COST_FAULTLESS],
                                     .makespan_ns = costs[RUN_COST_FAULTLESS],
                                     .io = {.is_known = true,
                                            .bytes = (uint64_t)costs[RUN_COST_BYTES],
                                            .server_requests = (uint64_t)costs[RUN_COST_REQUESTS],
                                            .cost_nanousd = (uint64_t)costs[RUN_COST_PRICE],
                                            .heap_needed_bytes = (uint64_t)costs[RUN_COST_HEAP]}};
    }
}

// The scenario's own faults can end or repeat a job, which would distort its usual I/O.
static void use_fault_free_io(const struct run_record *record, struct run_observation *run)
{
    const struct run_value *values = record->facts.values;
    if (!values[RUN_COLUMN_io_faultless_event_store_bytes].null) {
        run->costs[RUN_COST_BYTES] = values[RUN_COLUMN_io_faultless_event_store_bytes].value;
        run->costs[RUN_COST_REQUESTS] = values[RUN_COLUMN_io_faultless_server_requests].value;
        run->costs[RUN_COST_PRICE] = values[RUN_COLUMN_io_faultless_cost_nanousd].value;
    }
}

uint32_t experiment_observe(const struct experiment_table *many, uint32_t cell,
                            struct run_observation *runs)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < many->n_seeds; i++) {
        const struct experiment_run *run = &many->runs[(uint64_t)cell * many->n_seeds + i];
        if (!run->ended) {
            continue;
        }
        runs[n] = run_observe(&run->record, many->seeds[i]);
        if (many->cases[cell].is_usual_run) {
            use_fault_free_io(&run->record, &runs[n]);
        }
        n++;
    }
    return n;
}

bool experiment_lacks_cause(const struct model_result *result)
{
    return model_result_outcome(result) != MODEL_OUTCOME_FINISHED &&
           result->diagnosis.root == MODEL_ROOT_UNKNOWN;
}

// Most starts in a history meet no failure, and would make every risk look small.
static bool counts(const struct run_observation *run, bool replays_history)
{
    return !replays_history || run->is_hit || run->has_failover ||
           run->outcome != MODEL_OUTCOME_FINISHED;
}

uint32_t experiment_counted_runs(const struct run_observation *run, bool replays_history,
                                 struct run_observation counted[static 2])
{
    uint32_t n = 0;

    counted[n] = *run;
    n += counts(&counted[n], replays_history);
    if (run_has_spared(run)) {
        counted[n] = run_spared(run);
        n += counts(&counted[n], true);
    }
    return n;
}
