// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/timeouts.h"

#include "flink/hazards/check.h"
#include "sim/assert.h"

#define TOLERANCE_MIN_NS (15 * NS_PER_S) // gives the shortest heartbeat.timeout that lint accepts
#define LONG_WORKER_WAIT_NS (2 * NS_PER_MIN)

static int64_t larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

struct search {
    struct advice *advice;
    struct advice_choice *choice;
    struct hazard_finding finding; // of the last candidate
};

// Simulates and records a candidate. Returns its difference from the choice so far, which has no
// pairs if the candidate changes no option.
static struct results_comparison try_setting(struct search *s,
                                             const struct advice_choice *candidate,
                                             enum scenario_failure_type type)
{
    struct advice *advice = s->advice;
    const struct advise_trial *before = advice_try(advice, s->choice, ADVISE_ONLY(type)).of[type];
    const struct advise_trial *after = advice_try(advice, candidate, ADVISE_ONLY(type)).of[type];
    struct hazard_report plan = {0};
    advice_build_plan(advice, candidate, &plan);
    const struct hazard_finding *finding = hazard_report_find(&plan, hazard_find("TIMEOUTS"));
    bool is_new = finding != NULL && after != before;
    if (is_new) {
        SIM_ALWAYS(advice->n_timeouts < ADVICE_TIMEOUT_TRIALS_MAX);
        s->finding = *finding;
        // If the candidate is withheld, it is offered alone, and needs the lease that followed it.
        const struct hazard_option *lease = hazard_plan_option(&plan, KEY_LEASE);
        if (lease != NULL && hazard_plan_option(&plan, KEY_RENEW_DEADLINE) != NULL &&
            !hazard_plan_sets_again(&plan, lease)) {
            hazard_fix_set(&advice->job.context, &s->finding.fix, lease->processes, KEY_LEASE,
                           lease->value);
        }
        advice->timeouts[advice->n_timeouts++] = (struct advice_timeouts){
            .fix = finding->fix, .failure = type, .summary = advise_summarize(&advice->job, after)};
    }
    hazard_report_release(&plan);
    return advise_compare(&advice->job, before, is_new ? after : NULL);
}

static void accept(struct search *s, const struct advice_choice *candidate)
{
    if (s->advice->job.status == ADVISE_OK) {
        *s->choice = *candidate;
        s->advice->timeouts[s->advice->n_timeouts - 1].is_chosen = true;
    }
}

// Returns a type that the candidate makes clearly worse, or SCENARIO_FAILURE_COUNT.
static enum scenario_failure_type find_harm(struct search *s, const struct advice_choice *candidate,
                                            unsigned types)
{
    const struct advise_test test = {.harm = ADVISE_HARM_DELAY,
                                     .types = types & ~ADVISE_ONLY(SCENARIO_FAILURE_NONE)};
    return advice_test(s->advice, s->choice, candidate, test);
}

// `change` is what try_setting has returned.
static bool gains(struct search *s, const struct advice_choice *candidate,
                  const struct results_comparison *change, enum scenario_failure_type type)
{
    const struct advise_test test = {
        .harm = ADVISE_HARM_DELAY, .needs_gain = true, .types = ADVISE_ONLY(type)};
    return change->pairs > 0 &&
           advice_test(s->advice, s->choice, candidate, test) == SCENARIO_FAILURE_COUNT;
}

static int64_t tolerance_ns(const struct advice *advice)
{
    return hazard_pause_tolerance_ns(scenario_failure_pause_ns(&advice->job.input.failure));
}

// Takes the shortest setting that clearly helps after a pause. A pause that is only assumed does
// not justify slower failovers, unless it makes runs fail.
static void raise_timeouts(struct search *s)
{
    static const int64_t percents[] = {100, 150, 250};
    struct advice_choice candidate = *s->choice;
    // For an assumed pause, that option is only an alternative.
    candidate.timeouts.split_wait_ns = s->advice->job.input.failure.pause_ns;
    for (size_t i = 0; i < sizeof(percents) / sizeof(percents[0]); i++) {
        candidate.timeouts.raised_for_ns =
            advice_timeout_round_up(tolerance_ns(s->advice) / 100 * percents[i]);
        struct results_comparison change = try_setting(s, &candidate, SCENARIO_FAILURE_PAUSED);
        if (!gains(s, &candidate, &change, SCENARIO_FAILURE_PAUSED)) {
            continue;
        }
        bool is_needed = s->advice->job.input.failure.pause_ns > 0 ||
                         results_judge_outcomes(&change) == RESULTS_CLEARLY_BETTER;
        enum scenario_failure_type harmed =
            find_harm(s, &candidate, is_needed ? 0 : ADVISE_ONLY(SCENARIO_FAILURE_KILLED));
        if (harmed == SCENARIO_FAILURE_COUNT) {
            accept(s, &candidate);
        } else {
            advice_withhold(s->advice,
                            &(struct advice_withheld){s->finding, ADVISE_HARM_DELAY, harmed, 0});
        }
        return;
    }
}

// The outage decides, because it does not depend on the snapshot pause, which is tuned later.
static void lower_if_harmless(struct search *s, const struct advice_choice *candidate,
                              enum scenario_failure_type type)
{
    struct results_comparison change = try_setting(s, candidate, type);
    if (results_prefer(&change, RESULTS_COST_OUTAGE) == RESULTS_CLEARLY_BETTER &&
        find_harm(s, candidate, advise_usual_types(&s->advice->job)) == SCENARIO_FAILURE_COUNT) {
        accept(s, candidate);
    }
}

// The recovery timeout expires when a TaskManager is lost together with the JobManager.
static void tune_worker_wait(struct search *s)
{
    const struct advise_job *job = &s->advice->job;
    int64_t wait_ns =
        hazard_value(&(struct hazard_check){.context = &job->context}, KEY_WORKER_WAIT).number;
    int64_t report_ns = ADVICE_TIMEOUT_STEP_NS + job->context.job.reconnect_ns;
    struct advice_choice candidate = *s->choice;
    candidate.timeouts.worker_wait_ns =
        advice_timeout_round_up(larger(3 * report_ns, tolerance_ns(s->advice) + report_ns));
    if (job->input.failure.pause_ns > 0 &&
        advice_timeout_is_too_long(wait_ns, candidate.timeouts.worker_wait_ns)) {
        lower_if_harmless(s, &candidate, SCENARIO_FAILURE_NODE_LOST);
    }
    if (s->choice->timeouts.worker_wait_ns == 0 && wait_ns < LONG_WORKER_WAIT_NS) {
        candidate.timeouts.worker_wait_ns = LONG_WORKER_WAIT_NS;
        struct results_comparison change = try_setting(s, &candidate, SCENARIO_FAILURE_NODE_LOST);
        if (gains(s, &candidate, &change, SCENARIO_FAILURE_NODE_LOST)) {
            accept(s, &candidate);
        }
    }
}

// Saved work is not enough, because the delay also slows down every other restart.
static void tune_restart_delay(struct search *s)
{
    const enum scenario_failure_type type = SCENARIO_FAILURE_WORKER_LOST;
    struct advice_choice candidate = *s->choice;
    struct hazard_report plan = {0};
    candidate.delays_restart = true;
    advice_build_plan(s->advice, &candidate, &plan);
    if (hazard_report_find(&plan, hazard_find("RESTART-DELAY")) != NULL) {
        const struct advise_trial *before =
            advice_try(s->advice, s->choice, ADVISE_ONLY(type)).of[type];
        const struct advise_trial *after =
            advice_try(s->advice, &candidate, ADVISE_ONLY(type)).of[type];
        struct results_comparison change = advise_compare(&s->advice->job, before, after);
        s->choice->delays_restart =
            results_prefer(&change, RESULTS_COST_EFFECTIVE_DELAY) == RESULTS_CLEARLY_BETTER;
    }
    hazard_report_release(&plan);
}

void advice_choose_timeouts(struct advice *advice, struct advice_choice *choice)
{
    struct search s = {.advice = advice, .choice = choice};
    if (advice_timeouts_are_varied(&advice->job.input)) {
        return;
    }
    raise_timeouts(&s);
    if (!advice->job.input.tunes) {
        return;
    }
    if (advice->job.input.failure.pause_ns > 0) {
        struct advice_choice candidate = *choice;
        candidate.timeouts.lowered_to_ns =
            larger(TOLERANCE_MIN_NS, larger(tolerance_ns(advice), choice->timeouts.raised_for_ns));
        lower_if_harmless(&s, &candidate, SCENARIO_FAILURE_KILLED);
    }
    tune_worker_wait(&s);
    tune_restart_delay(&s);
}

// The ask timeout comes first, because it does not slow down a failover.
bool advice_prevent_pause_failures(struct advice *advice, const struct advise_variant *current,
                                   struct advice_choice *choice)
{
    const enum scenario_failure_type type = SCENARIO_FAILURE_PAUSED;
    const struct advise_test adds_failures = {.baseline = *current,
                                              .harm = ADVISE_HARM_FAILURES,
                                              .is_strict = true,
                                              .types = ADVISE_ONLY(type)};
    struct search s = {.advice = advice, .choice = choice};
    struct advice_choice candidate = *choice;
    if (advice_timeouts_are_varied(&advice->job.input) ||
        advice_test(advice, NULL, choice, adds_failures) == SCENARIO_FAILURE_COUNT) {
        return false;
    }
    candidate.timeouts.split_wait_ns = scenario_failure_pause_ns(&advice->job.input.failure);
    for (int step = 0; step < 2; step++) {
        if (try_setting(&s, &candidate, type).pairs > 0 &&
            advice_test(advice, NULL, &candidate, adds_failures) == SCENARIO_FAILURE_COUNT) {
            accept(&s, &candidate);
            return true;
        }
        candidate.timeouts.raised_for_ns =
            larger(candidate.timeouts.raised_for_ns, advice_timeout_round_up(tolerance_ns(advice)));
    }
    return false;
}

bool advice_pause_suspends_zookeeper(const struct advice *advice)
{
    const struct results_summary *paused = &advice->effects[SCENARIO_FAILURE_PAUSED].recommended;
    const struct hazard_context context = advice_context_with_plan(advice);
    return hazard_ha(&(struct hazard_check){.context = &context}) == MODEL_HA_ZOOKEEPER &&
           paused->costs[RESULTS_COST_OUTAGE].mean > 0;
}
