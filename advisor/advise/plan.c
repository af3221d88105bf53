// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/plan.h"

#include <string.h>

#include "advisor/advise/timeouts.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"

#define NONE SCENARIO_FAILURE_NONE

static const struct advise_trial *try_one(struct advice *advice, const struct advice_choice *choice,
                                          enum scenario_failure_type type)
{
    return advice_try(advice, choice, ADVISE_ONLY(type)).of[type];
}

// What a fix must not make worse. Anything is better than a job that Flink rejects, so such a job
// is measured with only that error fixed.
static const struct advise_trial *current(struct advice *advice, enum scenario_failure_type type)
{
    const struct hazard *rejection = hazard_of_root(advice->job.scenario.config.rejection);
    struct advise_variant variant = {0};
    struct hazard_finding finding;
    if (rejection != NULL) {
        hazard_remedy(&advice->job.context, rejection, &finding);
        variant.extra = &finding.fix;
    }
    return advise_simulate(&advice->job, &variant, ADVISE_ONLY(type)).of[type];
}

static bool plans(struct advice *advice, const struct advice_choice *choice,
                  const struct hazard *hazard)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    bool is_planned = hazard_report_find(&plan, hazard) != NULL;
    hazard_report_release(&plan);
    return is_planned;
}

// --- fixes that depend on the results ------------------------------------------------------------

// The catalogue only estimates the heap, and knows nothing of snapshots that wait for the storage.
// What the runs need corrects the estimate, until the plan fits or no longer changes.
static void fit_heap(struct advice *advice, const struct advice_choice *choice)
{
    struct hazard_job *described = &advice->job.context.job;
    struct hazard_report plan = {0};
    struct hazard_context context = advice->job.context;
    context.applied = &plan;
    for (uint32_t round = 0; round < HAZARD_PAUSES; round++) {
        const struct advise_trial *trial = try_one(advice, choice, NONE);
        struct results_spread heap = advise_summarize(&advice->job, trial).costs[RESULTS_COST_HEAP];
        advice_build_plan(advice, choice, &plan);
        int64_t pause_ns = hazard_lookup(&context, CONFIG_MASTER, KEY_MIN_PAUSE).number;
        if (heap.n == 0 || (uint64_t)heap.max <= hazard_heap_limit_bytes(&context) ||
            (uint64_t)heap.max <= hazard_job_heap_bytes(described, pause_ns)) {
            break;
        }
        hazard_job_observe_heap(described, pause_ns, (uint64_t)heap.max);
    }
    hazard_report_release(&plan);
}

static void decide_on_recovery(struct advice *advice, struct advice_choice *choice)
{
    const enum scenario_failure_type crash = SCENARIO_FAILURE_KILLED;
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    struct advise_job *job = &advice->job;
    if (!plans(advice, choice, recovery)) {
        return;
    }
    struct advice_choice disabled = advice_choice_without(*choice, recovery);
    choice->shortens_flush =
        advise_summarize(job, try_one(advice, choice, crash)).outcomes.counts[MODEL_OUTCOME_HUNG] >
        0;
    const struct advise_trial *baseline = try_one(advice, &disabled, crash);
    const struct advise_trial *enabled = try_one(advice, choice, crash);
    struct results_comparison change = advise_compare(job, baseline, enabled);
    // A few runs can hide even a large gain, so they must show harm to overrule the catalogue.
    bool is_rejected = advice_has_few_runs(advice)
                           ? advise_does_harm(job, ADVISE_HARM_DELAY, baseline, enabled)
                           : !advise_is_worthwhile(&change);
    if (is_rejected && job->status == ADVISE_OK) {
        *choice = disabled;
    }
}

static uint32_t count_outcomes(struct advice *advice, const struct advise_trials *trials,
                               enum model_outcome outcome)
{
    uint32_t n = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        n += advise_summarize(&advice->job, trials->of[type]).outcomes.counts[outcome];
    }
    return n;
}

// A limit on restarts that satisfies the rule can still be too low for this job.
static void decide_on_restarts(struct advice *advice, struct advice_choice *choice)
{
    struct advise_trials trials = advice_try(advice, choice, ADVISE_ALL_TYPES);
    uint32_t failed = count_outcomes(advice, &trials, MODEL_OUTCOME_FAILED);
    if (failed == 0 || plans(advice, choice, hazard_find("NO-RESTART"))) {
        return;
    }
    choice->replaces_restart_strategy = true;
    trials = advice_try(advice, choice, ADVISE_ALL_TYPES);
    choice->replaces_restart_strategy =
        count_outcomes(advice, &trials, MODEL_OUTCOME_FAILED) < failed &&
        advice->job.status == ADVISE_OK;
}

// --- harm ----------------------------------------------------------------------------------------

static double slowdown_of(struct advice *advice, const struct advice_choice *choice)
{
    const struct advise_trial *baseline = current(advice, NONE);
    return advise_slowdown(&advice->job, baseline, try_one(advice, choice, NONE));
}

// `baseline` is NULL for the current configuration.
static bool does_harm(struct advice *advice, enum advise_harm harm,
                      const struct advice_choice *baseline, const struct advice_choice *candidate,
                      enum scenario_failure_type type)
{
    const struct advise_trial *before =
        baseline != NULL ? try_one(advice, baseline, type) : current(advice, type);
    return advise_does_harm(&advice->job, harm, before, try_one(advice, candidate, type));
}

// Whether the harm of a choice disappears in the reduced one, and no worse harm takes its place.
static bool removes_harm(struct advice *advice, const struct advice_choice *choice,
                         const struct advice_choice *reduced, const struct advice_withheld *harm)
{
    if (harm->harm == ADVISE_HARM_SLOWER) {
        return !does_harm(advice, harm->harm, NULL, reduced, NONE) ||
               slowdown_of(advice, reduced) < harm->slowdown / 2;
    }
    if (harm->harm == ADVISE_HARM_WRONG_OUTPUT) {
        return does_harm(advice, harm->harm, reduced, choice, harm->failure);
    }
    bool is_removed = !does_harm(advice, ADVISE_HARM_FAILURES, NULL, reduced, harm->failure);
    for (enum scenario_failure_type type = 0; is_removed && type < SCENARIO_FAILURE_COUNT; type++) {
        is_removed = !does_harm(advice, ADVISE_HARM_FAILURES, choice, reduced, type);
    }
    return is_removed;
}

// Skips the fix that removes a harm and takes the fewest other fixes with it. Returns false if
// there is none. Fixes of errors stay unless they slow the job down: they prevent failures that may
// be too rare to show in these runs.
static bool withhold_cause(struct advice *advice, struct advice_choice *choice,
                           struct advice_withheld *harm)
{
    struct hazard_report plan = {0};
    struct hazard_report rest = {0};
    uint32_t kept = 0;
    advice_build_plan(advice, choice, &plan);
    harm->finding.hazard = NULL;
    for (uint32_t i = 0; i < plan.n_findings; i++) {
        const struct hazard_finding *finding = &plan.findings[i];
        struct advice_choice reduced = advice_choice_without(*choice, finding->hazard);
        advice_build_plan(advice, &reduced, &rest);
        if ((harm->finding.hazard == NULL || rest.n_findings > kept) &&
            (finding->severity != HAZARD_ERROR || harm->harm == ADVISE_HARM_SLOWER) &&
            removes_harm(advice, choice, &reduced, harm)) {
            harm->finding = *finding;
            kept = rest.n_findings;
        }
    }
    hazard_report_release(&plan);
    hazard_report_release(&rest);
    if (harm->finding.hazard == NULL || advice->job.status != ADVISE_OK) {
        return false;
    }
    advice_withhold(advice, harm);
    *choice = advice_choice_without(*choice, harm->finding.hazard);
    return true;
}

// Job recovery is not enabled without the fix of an error that it brings in.
static void withhold_slow_fixes(struct advice *advice, struct advice_choice *choice)
{
    struct advice_withheld harm = {.harm = ADVISE_HARM_SLOWER, .failure = NONE};
    choice->raises_parallelism = does_harm(advice, harm.harm, NULL, choice, NONE);
    for (;;) {
        struct advice_choice disabled = advice_choice_without(*choice, hazard_find("RECOVERY-OFF"));
        harm.slowdown = slowdown_of(advice, choice);
        if (!does_harm(advice, harm.harm, NULL, choice, NONE) ||
            !withhold_cause(advice, choice, &harm)) {
            return;
        }
        if (harm.finding.severity == HAZARD_ERROR &&
            !plans(advice, &disabled, harm.finding.hazard)) {
            *choice = advice_choice_without(disabled, harm.finding.hazard);
        }
    }
}

static bool withhold_one_harmful_fix(struct advice *advice, struct advice_choice *choice)
{
    struct advise_trials trials = advice_try(advice, choice, ADVISE_ALL_TYPES);
    struct advice_withheld harm = {.harm = ADVISE_HARM_WRONG_OUTPUT};
    for (harm.failure = 0; harm.failure < SCENARIO_FAILURE_COUNT; harm.failure++) {
        struct results_outcomes outcomes =
            advise_summarize(&advice->job, trials.of[harm.failure]).outcomes;
        if (outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 &&
            withhold_cause(advice, choice, &harm)) {
            return true;
        }
    }
    harm.harm = ADVISE_HARM_FAILURES;
    for (harm.failure = 0; harm.failure < SCENARIO_FAILURE_COUNT; harm.failure++) {
        if (does_harm(advice, ADVISE_HARM_FAILURES, NULL, choice, harm.failure) &&
            withhold_cause(advice, choice, &harm)) {
            return true;
        }
    }
    return false;
}

// --- the whole -----------------------------------------------------------------------------------

void advice_choose_plan(struct advice *advice)
{
    struct advice_choice choice = {.shortens_flush = false};
    // Together, the types share their fault-free runs. An interruption then leaves a result, too.
    (void)advise_simulate(&advice->job, &(struct advise_variant){0}, ADVISE_ALL_TYPES);
    fit_heap(advice, &choice);
    withhold_slow_fixes(advice, &choice);
    const struct advice_choice undecided = choice;
    decide_on_recovery(advice, &choice);
    advice_choose_timeouts(advice, &choice);
    // Longer timeouts also delay a job without recovery, so recovery may pay off with them.
    if (choice.timeouts.raised_for_ns > 0 &&
        advice_choice_skips(&choice, hazard_find("RECOVERY-OFF"))) {
        memcpy((void *)choice.skipped, (const void *)undecided.skipped, sizeof(choice.skipped));
        decide_on_recovery(advice, &choice);
    }
    decide_on_restarts(advice, &choice);
    while (withhold_one_harmful_fix(advice, &choice)) {
        // Each round skips another fix, so this ends.
    }
    // Options that were not tested for harm must not be printed.
    if (advice->job.status == ADVISE_OK) {
        advice_build_plan(advice, &choice, &advice->plan);
    }
}
