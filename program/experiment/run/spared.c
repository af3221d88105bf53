// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/spared.h"

#include <stdio.h>
#include <stdlib.h>

#include "hazards/catalogue.h"
#include "models/outcome.h"
#include "models/run.h"
#include "sim/error.h"

static bool ends_badly(const struct model_result *result)
{
    return result->history.spared_state != MODEL_JOB_FINISHED ||
           result->history.spared[MODEL_METRIC_job_wrong_output] > 0;
}

// With a weight of 0, the run is its own spared run. With a weight of 1, no start is spared.
bool run_needs_spared(const struct run_view *run)
{
    const struct model_result *result = run->result;

    return result->history.n_spared > 0 && result->history.weight_nano > 0 &&
           result->history.weight_nano < SIM_LAW_NANO &&
           (run->scenario->expects || ends_badly(result));
}

// Only the invariant checks can name some causes of a bad outcome.
static int simulate(const struct run_view *run, uint64_t memory_bytes, struct model_result *spared)
{
    const bool is_checked = run->invariants_on || ends_badly(run->result);
    const struct model_run_options options = {.invariants = is_checked ? MODEL_INVARIANTS_ON
                                                                       : MODEL_INVARIANTS_OFF,
                                              .omits_fingerprint = true};
    struct model_config config = run->scenario->config;
    struct sim_arena arena;
    int64_t faultless_ns = 0;

    config.history.sampling = MODEL_SAMPLING_SPARED;
    sim_arena_init(&arena, memory_bytes);
    *spared = (struct model_result){.state = MODEL_JOB_FINISHED,
                                    .makespan_ns = run->faultless_makespan_ns,
                                    .faultless_io = run->result->faultless_io};
    const int error = run->faultless_known
                          ? model_run_beside(&config, &options, &arena, spared)
                          : model_run_pair(&config, &options, &arena, spared, &faultless_ns);

    sim_arena_release(&arena);
    spared->n_findings = run->invariants_on ? spared->n_findings : 0;
    return error;
}

static int add_misses(struct scenario_verdict *verdict, const struct scenario_verdict *spared)
{
    const size_t room = (size_t)verdict->n_outcomes + spared->n_outcomes;
    struct scenario_outcome *outcomes = realloc(verdict->outcomes, room * sizeof(*outcomes));

    if (outcomes == NULL) {
        return SIM_ENOMEM;
    }
    verdict->outcomes = outcomes;
    for (uint32_t i = 0; i < spared->n_outcomes; i++) {
        if (!spared->outcomes[i].ok) {
            struct scenario_outcome *miss = &outcomes[verdict->n_outcomes++];

            *miss = spared->outcomes[i];
            (void)snprintf(miss->text, sizeof(miss->text), "without the history, %.170s",
                           spared->outcomes[i].text);
        }
    }
    // Each bound points into its own outcome, which may have moved.
    for (uint32_t i = 0; i < verdict->n_outcomes; i++) {
        outcomes[i].expectation = outcomes[i].expectation != NULL ? &outcomes[i].resolved : NULL;
    }
    verdict->ok &= spared->ok;
    verdict->unexplained |= spared->unexplained;
    return 0;
}

static int evaluate(const struct run_view *run, const struct model_result *spared,
                    struct scenario_verdict *verdict)
{
    struct scenario_verdict own;

    verdict->spared_cause = spared->diagnosis.root;
    // A run that stopped at the event limit neither meets nor misses anything.
    if (spared->limited) {
        return 0;
    }
    const int error = scenario_evaluate(run->scenario, spared, run->faultless_makespan_ns,
                                        hazard_accepted_causes(run->scenario), &own) == SCENARIO_OK
                          ? add_misses(verdict, &own)
                          : SIM_ENOMEM;

    scenario_verdict_release(&own);
    return error;
}

int run_evaluate_spared(const struct run_view *run, const struct model_result *known,
                        uint64_t memory_bytes, struct scenario_verdict *verdict)
{
    struct model_result spared = {0};

    if (!run_needs_spared(run)) {
        return 0;
    }
    if (known != NULL) {
        return evaluate(run, known, verdict);
    }
    int error = simulate(run, memory_bytes, &spared);

    error = error == 0 ? evaluate(run, &spared, verdict) : error;
    model_result_release(&spared);
    return error;
}
