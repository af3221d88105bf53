// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/trunk.h"

#include <stdlib.h>

#include "experiment/design.h"
#include "experiment/run/spared.h"
#include "hazards/catalogue.h"
#include "models/faults/history.h"
#include "models/outcome.h"
#include "sim/assert.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"

#define RECENT_BYTES (UINT32_C(1) << 20)

struct run {
    struct experiment_trunk *trunk;
    const struct experiment_request *request;
    struct model_tracked options;
};

void experiment_trunk_init(struct experiment_trunk *trunk,
                           const struct experiment_trunk_options *options)
{
    *trunk = (struct experiment_trunk){.options = *options,
                                       .recent = experiment_cache_create(RECENT_BYTES),
                                       .memo = util_calloc(1, sizeof(*trunk->memo))};
    sim_arena_init(&trunk->arena, options->memory_bytes);
}

void experiment_trunk_release(struct experiment_trunk *trunk)
{
    experiment_cache_destroy(trunk->recent);
    free(trunk->memo);
    sim_arena_release(&trunk->arena);
}

void experiment_trunk_forget(struct experiment_trunk *trunk)
{
    trunk->prefix.world = NULL;
    trunk->saved.faults = trunk->saved.times = (struct model_digest){0, 0};
}

// --- earlier results -----------------------------------------------------------------------------

static void enter_family(struct experiment_trunk *trunk, const struct model_config *config)
{
    const uint64_t numbers[] = {config->seed, trunk->options.omits_fingerprints};
    struct model_digest family = model_digest_setup(config);

    model_digest_add(&family, numbers, sizeof(numbers));
    if (!model_digest_equals(family, trunk->family)) {
        experiment_cache_clear(trunk->recent);
        trunk->family = family;
    }
}

static bool is_checked(const struct experiment_trunk *trunk)
{
    return trunk->options.invariants == MODEL_INVARIANTS_ON;
}

static bool recall(const struct run *run, struct model_digest key, struct model_result *result)
{
    const struct experiment_trunk *trunk = run->trunk;

    return !run->request->is_repetition &&
           (experiment_cache_find(trunk->recent, key, &run->options, result) ||
            (!is_checked(trunk) &&
             experiment_cache_find(trunk->options.cache, key, &run->options, result)));
}

// The shared cache has runs without checks. Checks add only their findings, because every bad run
// gets its cause.
static void remember(const struct run *run, struct model_digest key,
                     const struct model_result *result)
{
    struct experiment_trunk *trunk = run->trunk;
    struct model_result unchecked = *result;

    if (run->request->is_repetition) {
        return;
    }
    experiment_cache_add(trunk->recent, key, &run->options, result);
    unchecked.n_findings = 0;
    unchecked.findings_total = 0;
    experiment_cache_add(trunk->options.cache, key, &run->options, &unchecked);
}

// The key of a twin is the family. A twin that the caller supplies may lack some of its figures.
static struct model_digest key_of_whole(const struct run *run, const struct model_result *twin)
{
    const uint64_t numbers[] = {run->request->twin.is_known, (uint64_t)twin->makespan_ns,
                                twin->faultless_io.is_known};
    struct model_digest key = run->trunk->family;

    model_digest_add(&key, numbers, sizeof(numbers));
    model_digest_faults(&key, &run->request->scenario->config);
    return key;
}

// --- the saved state -----------------------------------------------------------------------------

static struct model_digest key_of_state(const struct run *run, const struct model_config *config)
{
    struct model_digest key = run->trunk->family;

    model_digest_sleeping_faults(&key, config);
    return key;
}

static struct model_digest key_of_times(const struct model_config *config)
{
    struct model_digest key = {0, 0};

    model_digest_fault_times(&key, config);
    return key;
}

static void note_state(const struct run *run, const struct model_config *config, bool is_exact)
{
    run->trunk->saved.options = run->options;
    run->trunk->saved.faults = key_of_state(run, config);
    run->trunk->saved.times = is_exact ? key_of_times(config) : (struct model_digest){0, 0};
}

static bool fits_state(const struct run *run)
{
    const struct experiment_trunk *trunk = run->trunk;

    return model_digest_equals(trunk->saved.faults,
                               key_of_state(run, &run->request->scenario->config)) &&
           model_tracked_agree(&trunk->saved.options, &run->options, trunk->prefix.used_options);
}

// --- simulating ----------------------------------------------------------------------------------

static struct model_run_options options_of(const struct run *run)
{
    const struct experiment_trunk *trunk = run->trunk;

    return (struct model_run_options){.invariants = trunk->options.invariants,
                                      .omits_fingerprint = trunk->options.omits_fingerprints,
                                      .memo = run->request->is_repetition ? NULL : trunk->memo};
}

// Repeats a bad run with invariant checks, which only some causes need, and takes its diagnosis.
// The repetition has an arena of its own, so that the saved state survives.
static int find_cause(const struct run *run, struct model_run_options options,
                      struct model_result *result)
{
    struct model_result checked = {0};
    struct sim_arena arena;

    if (is_checked(run->trunk) || !experiment_lacks_cause(result)) {
        return 0;
    }
    options.invariants = MODEL_INVARIANTS_ON;
    options.omits_fingerprint = true;
    options.prefix = NULL;
    if (result->history.n_spared > 0) {
        options.horizon_ns = result->history.spared[MODEL_METRIC_job_makespan_ns];
    }
    run->trunk->n_simulations++;
    experiment_counter_increment(run->trunk->options.simulations);
    sim_arena_init(&arena, run->trunk->options.memory_bytes);
    const int error = model_run(&run->request->scenario->config, &options, &arena, &checked);

    if (error == 0) {
        SIM_ASSERT(checked.state == result->state && checked.makespan_ns == result->makespan_ns);
        result->diagnosis = checked.diagnosis;
        result->used_options |= checked.used_options;
    }
    model_result_release(&checked);
    sim_arena_release(&arena);
    return error;
}

// On its way, the twin saves its state before the first of the faults of `config`.
static int simulate_twin(const struct run *run, const struct model_config *config,
                         struct model_result *twin)
{
    struct experiment_trunk *trunk = run->trunk;
    struct model_run_options options = options_of(run);

    options.without_faults = true;
    options.prefix = config->n_faults > 0 ? &trunk->prefix : NULL;
    experiment_trunk_forget(trunk);
    trunk->prefix.expected_ns = *run->request->expected_ns;
    trunk->n_simulations++;
    experiment_counter_increment(trunk->options.simulations);
    int error = model_run(config, &options, &trunk->arena, twin);
    error = error == 0 ? find_cause(run, options, twin) : error;
    if (error != 0) {
        return error;
    }
    *run->request->expected_ns = trunk->prefix.expected_ns;
    twin->n_fired = 0;
    remember(run, trunk->family, twin);
    // It could only guess the time of a fault at a share of its own duration.
    note_state(run, config, !model_needs_makespan(config) || trunk->prefix.at_ns == 0);
    return 0;
}

static int find_twin(const struct run *run, struct model_result *twin)
{
    const struct experiment_twin *given = &run->request->twin;

    // A weighted run needs all figures of its twin.
    if (given->is_known &&
        run->request->scenario->config.history.sampling != MODEL_SAMPLING_WEIGHTED) {
        *twin = (struct model_result){.state = MODEL_JOB_FINISHED,
                                      .makespan_ns = given->makespan_ns,
                                      .faultless_io = given->io};
        return 0;
    }
    return recall(run, run->trunk->family, twin)
               ? 0
               : simulate_twin(run, &run->request->scenario->config, twin);
}

// All failure types of a job have the same span. Its run has an arena of its own, so that the saved
// state survives. A weighted run finds its spans itself, because they depend on its start.
static int find_span(const struct run *run, struct model_run_options *options)
{
    const struct model_config *config = &run->request->scenario->config;
    struct model_digest key = run->trunk->family;
    struct model_result others = {0};
    int error = 0;

    if (!model_needs_span(config) || config->history.sampling == MODEL_SAMPLING_WEIGHTED) {
        return 0;
    }
    model_digest_add(&key, &options->faultless_makespan_ns, sizeof(options->faultless_makespan_ns));
    model_digest_unspread_faults(&key, config);
    if (!recall(run, key, &others)) {
        struct sim_arena arena;

        run->trunk->n_simulations++;
        experiment_counter_increment(run->trunk->options.simulations);
        sim_arena_init(&arena, run->trunk->options.memory_bytes);
        error = model_run_for_span(config, options, &arena, &others);
        sim_arena_release(&arena);
        if (error == 0) {
            remember(run, key, &others);
        }
    }
    options->span = model_span_of(&others, options->faultless_makespan_ns);
    model_result_release(&others);
    return error;
}

// `result` has the twin, and receives the run. If successors need it, the run saves its state at
// the exact time of its first fault.
static int simulate_faults(const struct run *run, struct model_result *result)
{
    struct experiment_trunk *trunk = run->trunk;
    const struct model_config *config = &run->request->scenario->config;
    struct model_run_options options = options_of(run);

    options.faultless_makespan_ns = result->makespan_ns > 0 ? result->makespan_ns : 1;
    int error = find_span(run, &options);

    if (error != 0) {
        return error;
    }
    if (!fits_state(run)) {
        experiment_trunk_forget(trunk);
    }
    bool saves = run->request->has_successors &&
                 !model_digest_equals(trunk->saved.times, key_of_times(config));
    options.prefix = &trunk->prefix;
    trunk->prefix.branches = saves;
    trunk->n_simulations++;
    experiment_counter_increment(trunk->options.simulations);
    trunk->n_continued += trunk->prefix.world != NULL ? 1 : 0;
    error = model_run_beside(config, &options, &trunk->arena, result);
    trunk->prefix.branches = false;
    if (saves) {
        note_state(run, config, true);
    }
    return error == 0 ? find_cause(run, options, result) : error;
}

static int find_with_faults(const struct run *run, struct model_result *result,
                            int64_t *faultless_ns)
{
    struct model_result known;
    int error = find_twin(run, result);
    if (error != 0) {
        return error;
    }
    const struct model_digest key = key_of_whole(run, result);

    *faultless_ns =
        result->state == MODEL_JOB_FINISHED ? result->makespan_ns : MODEL_MAKESPAN_UNKNOWN;
    if (recall(run, key, &known)) {
        model_result_release(result);
        *result = known;
        return 0;
    }
    error = simulate_faults(run, result);
    if (error == 0) {
        remember(run, key, result);
    }
    return error;
}

// A twin that saves its state gives up its fingerprint. So any twin can be this run only if nobody
// needs that.
static int find_without_faults(const struct run *run, struct model_result *result)
{
    const struct experiment_request *request = run->request;
    const struct model_config *config = &request->scenario->config;

    if (request->waives_fingerprint || run->trunk->options.omits_fingerprints) {
        config = request->with_faults != NULL ? request->with_faults : config;
        return recall(run, run->trunk->family, result) ? 0 : simulate_twin(run, config, result);
    }
    const struct model_digest key = key_of_whole(run, &(struct model_result){0});
    if (recall(run, key, result)) {
        return 0;
    }
    int error = simulate_twin(run, config, result);
    if (error == 0) {
        remember(run, key, result);
    }
    return error;
}

static int find_result(const struct run *run, struct model_result *result, int64_t *faultless_ns)
{
    const struct model_config *config = &run->request->scenario->config;
    const struct model_run_options options = options_of(run);
    uint64_t limit_bytes = run->trunk->options.memory_bytes;

    // Failing now spares a run that would fill the memory first.
    if (limit_bytes != 0 && model_run_memory_floor(config, &options) > limit_bytes) {
        return SIM_ENOMEM;
    }
    if (model_differs_from_twin(config)) {
        return find_with_faults(run, result, faultless_ns);
    }
    int error = find_without_faults(run, result);
    bool has_duration = result->state == MODEL_JOB_FINISHED ||
                        (run->request->is_own_twin && result->state != MODEL_JOB_FAILED);
    *faultless_ns = has_duration ? result->makespan_ns : MODEL_MAKESPAN_UNKNOWN;
    return error;
}

// --- records -------------------------------------------------------------------------------------

static int evaluate_own(struct run_view *run, const struct model_result *result,
                        int64_t faultless_ns, struct scenario_verdict *verdict)
{
    run->result = result;
    run->verdict = verdict;
    run->faultless_known = faultless_ns >= 0;
    run->faultless_makespan_ns = faultless_ns;
    return scenario_evaluate(run->scenario, result, faultless_ns,
                             hazard_accepted_causes(run->scenario), verdict) == SCENARIO_OK
               ? 0
               : SIM_ENOMEM;
}

int experiment_evaluate(struct run_view *run, const struct model_result *result,
                        int64_t faultless_ns, struct scenario_verdict *verdict)
{
    const int error = evaluate_own(run, result, faultless_ns, verdict);

    return error == 0 ? run_evaluate_spared(run, NULL, util_memory_share(1), verdict) : error;
}

// If all faults belong to the history, the spared run is the twin, which needs no simulation.
static int evaluate_spared(const struct run *run, const struct run_view *evaluated,
                           struct scenario_verdict *verdict)
{
    struct model_result twin = {0};
    const bool is_known = run_needs_spared(evaluated) &&
                          model_history_is_alone(&run->request->scenario->config) &&
                          recall(run, run->trunk->family, &twin);
    const int error = run_evaluate_spared(evaluated, is_known ? &twin : NULL,
                                          run->trunk->options.memory_bytes, verdict);

    model_result_release(&twin);
    return error;
}

int experiment_trunk_record(struct experiment_trunk *trunk,
                            const struct experiment_request *request, struct util_text *record)
{
    struct run run = {.trunk = trunk, .request = request};
    struct run_view evaluated = {.scenario = request->scenario,
                                 .invariants_on = trunk->options.invariants == MODEL_INVARIANTS_ON,
                                 .version = trunk->options.version};
    struct model_result result = {0};
    struct scenario_verdict verdict = {0};
    int64_t faultless_ns = MODEL_MAKESPAN_UNKNOWN;

    model_tracked_read(&run.options, &request->scenario->config);
    enter_family(trunk, &request->scenario->config);
    int error = find_result(&run, &result, &faultless_ns);
    // Earlier runs leave blocks in the arena. Whether a run fits must not depend on them.
    if (error == SIM_ENOMEM) {
        sim_arena_release(&trunk->arena);
        experiment_trunk_forget(trunk);
        error = find_result(&run, &result, &faultless_ns);
    }
    if (error == 0) {
        error = evaluate_own(&evaluated, &result, faultless_ns, &verdict);
    }
    if (error == 0) {
        error = evaluate_spared(&run, &evaluated, &verdict);
    }
    if (error == 0) {
        util_text_clear(record);
        run_record_write(&evaluated, record);
    } else {
        experiment_trunk_forget(trunk);
    }
    scenario_verdict_release(&verdict);
    model_result_release(&result);
    return error;
}
