// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/timeouts.h"

#include <stdarg.h>
#include <stdio.h>

#include "advisor/advise/dependents.h"
#include "flink/hazards/check.h"
#include "sim/assert.h"

#define TOLERANCE_MIN_NS (15 * NS_PER_S) // gives the shortest heartbeat.timeout that lint accepts
#define LONG_WORKER_WAIT_NS (2 * NS_PER_MIN)
// These are always too short. They show in the tables what such a value gains and risks.
#define SHORT_SESSION_NS (15 * NS_PER_S)
#define SHORT_WORKER_WAIT_NS NS_PER_S

static int64_t larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

struct search {
    struct advice *advice;
    struct advice_choice *choice;
    struct hazard_finding finding; // of the last candidate
};

// Gives the last candidate the reason why it is not chosen.
static void reject(struct search *s, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void reject(struct search *s, const char *format, ...)
{
    struct advice_candidate *last = &s->advice->candidates[s->advice->n_candidates - 1];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(last->reason, sizeof(last->reason), format, arguments);
    va_end(arguments);
}

// Lists one value of an option or, if `key` is NULL, the timeouts of a choice.
static struct advice_candidate *list(struct search *s, const struct advice_choice *choice,
                                     const char *key, int64_t value_ns)
{
    SIM_ALWAYS(s->advice->n_candidates < ADVICE_CANDIDATES_MAX);
    struct advice_candidate *listed = &s->advice->candidates[s->advice->n_candidates++];
    *listed =
        (struct advice_candidate){.key = key, .value_ns = value_ns, .tolerances = choice->timeouts};
    reject(s, "a later test ruled it out"); // this remains if it is chosen here
    return listed;
}

static void reject_as_short(struct search *s)
{
    int64_t pause_ns = scenario_failure_pause_ns(&s->advice->job.input.failure);
    // The tables have only the longest pause, after which an early timeout can even save delay.
    reject(s, "it can already expire in a JobManager pause shorter than %s (--longest-pause)",
           hazard_duration(larger(pause_ns, TOLERANCE_MIN_NS)).text);
}

// Lists and simulates a candidate. Returns its difference from the choice so far, which has no
// pairs if the candidate changes no option.
static struct results_comparison try_setting(struct search *s,
                                             const struct advice_choice *candidate, const char *key,
                                             enum scenario_failure_type type)
{
    struct advice *advice = s->advice;
    const struct advise_trial *before = advice_try(advice, s->choice, ADVISE_ONLY(type)).of[type];
    const struct advise_trial *after = advice_try(advice, candidate, ADVISE_ONLY(type)).of[type];
    struct advice_candidate *listed = list(s, candidate, key, candidate->timeouts.worker_wait_ns);
    struct hazard_report plan = {0};
    advice_build_plan(advice, candidate, &plan);
    const struct hazard_finding *finding = hazard_report_find(&plan, hazard_find("TIMEOUTS"));
    listed->is_tried = finding != NULL && after != before;
    if (listed->is_tried) {
        s->finding = *finding;
        // If the candidate is withheld, it is offered alone, and needs the lease that followed it.
        const struct hazard_option *lease = hazard_plan_option(&plan, KEY_LEASE);
        if (lease != NULL && hazard_plan_option(&plan, KEY_RENEW_DEADLINE) != NULL &&
            !hazard_plan_sets_again(&plan, lease)) {
            hazard_fix_set(&advice->job.context, &s->finding.fix, lease->processes, KEY_LEASE,
                           lease->value);
        }
        listed->fix = finding->fix;
        listed->failure = type;
        listed->summary = advise_summarize(&advice->job, after);
    }
    hazard_report_release(&plan);
    return advise_compare(&advice->job, before, listed->is_tried ? after : NULL);
}

// Accepts the last candidate, unless it harms a type of failure. Returns whether it does not.
static bool accept(struct search *s, const struct advice_choice *candidate,
                   enum scenario_failure_type harmed)
{
    if (harmed != SCENARIO_FAILURE_COUNT) {
        reject(s, "it adds failures, delay or lost work %s",
               scenario_failure_occasion(harmed).text);
    } else if (s->advice->job.status == ADVISE_OK) {
        *s->choice = *candidate;
        s->advice->candidates[s->advice->n_candidates - 1].is_chosen = true;
    }
    return harmed == SCENARIO_FAILURE_COUNT;
}

// `change` is what try_setting has returned.
static bool gains(struct search *s, const struct advice_choice *candidate,
                  const struct results_comparison *change, enum scenario_failure_type type)
{
    const struct advise_test test = {
        .harm = ADVISE_HARM_DELAY, .needs_gain = true, .types = ADVISE_ONLY(type)};
    bool has_gain = change->pairs > 0 &&
                    advice_test(s->advice, s->choice, candidate, test) == SCENARIO_FAILURE_COUNT;
    if (!has_gain) {
        reject(s, "it does not clearly help %s", scenario_failure_occasion(type).text);
    }
    return has_gain;
}

static int64_t tolerance_ns(const struct advice *advice)
{
    return hazard_pause_tolerance_ns(scenario_failure_pause_ns(&advice->job.input.failure));
}

// Prevented failures justify any cost, and a stated pause justifies slower failovers. If another
// timeout still expires, subtasks that survive longer can lose more work.
static enum scenario_failure_type find_harm_of_raise(struct search *s,
                                                     const struct advice_choice *candidate,
                                                     const struct results_comparison *change)
{
    const struct advise_job *job = &s->advice->job;
    const unsigned paused = ADVISE_ONLY(SCENARIO_FAILURE_PAUSED);
    const struct advise_change pauses = {.types = paused, .has_timeout = true};
    const struct advise_test failover = {.harm = ADVISE_HARM_DELAY,
                                         .types = ADVISE_ONLY(SCENARIO_FAILURE_KILLED)};
    if (results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER) {
        return SCENARIO_FAILURE_COUNT;
    }
    if (job->input.failure.pause_ns == 0 &&
        advice_test(s->advice, s->choice, candidate, failover) != SCENARIO_FAILURE_COUNT) {
        return SCENARIO_FAILURE_KILLED;
    }
    return job->fleet.simulate == NULL ? advice_test_change(s->advice, s->choice, candidate, pauses)
                                       : SCENARIO_FAILURE_COUNT;
}

// Takes the shortest setting that clearly helps after a pause. The scenario's own faults can have
// longer pauses, so with them, each further setting is tried on top.
static void raise_timeouts(struct search *s)
{
    static const int64_t percents[] = {100, 150, 250};
    struct advice_choice candidate = *s->choice;
    // For an assumed pause, that option is only an alternative.
    candidate.timeouts.split_wait_ns = s->advice->job.input.failure.pause_ns;
    const bool tries_all = scenario_count_kept_faults(&s->advice->job.scenario) > 0;
    bool helped = false;
    for (size_t i = 0; i < sizeof(percents) / sizeof(percents[0]); i++) {
        candidate.timeouts.raised_for_ns =
            advice_timeout_round_up(tolerance_ns(s->advice) / 100 * percents[i]);
        if (helped && !tries_all) {
            (void)list(s, &candidate, NULL, 0);
            reject(s, "shorter timeouts already help after a JobManager pause");
            continue;
        }
        struct results_comparison change =
            try_setting(s, &candidate, NULL, SCENARIO_FAILURE_PAUSED);
        if (!gains(s, &candidate, &change, SCENARIO_FAILURE_PAUSED)) {
            continue;
        }
        const struct advice_withheld harm = {.finding = s->finding,
                                             .harm = ADVISE_HARM_DELAY,
                                             .failure = find_harm_of_raise(s, &candidate, &change)};
        if (!accept(s, &candidate, harm.failure) && !helped) {
            advice_withhold(s->advice, &harm);
        }
        helped = true;
    }
}

// Returns whether a shorter timeout clearly helps after this failure. If the JobManager fails, the
// outage decides, because it does not depend on the snapshot pause, which is tuned later.
static bool lower_if_harmless(struct search *s, const struct advice_choice *candidate,
                              const char *key, enum scenario_failure_type type)
{
    bool has_outage = type != SCENARIO_FAILURE_WORKER_NODE_LOST;
    if (s->advice->job.input.failure.pause_ns == 0) {
        (void)list(s, candidate, key, candidate->timeouts.worker_wait_ns);
        reject(s, "timeouts are shortened only with --longest-pause");
        return false;
    }
    struct results_comparison change = try_setting(s, candidate, key, type);
    if (results_prefer(&change, has_outage ? RESULTS_COST_OUTAGE : RESULTS_COST_EFFECTIVE_DELAY) !=
        RESULTS_CLEARLY_BETTER) {
        reject(s, "it does not clearly shorten the %s %s", has_outage ? "failover" : "delay",
               scenario_failure_occasion(type).text);
        return false;
    }
    const struct advise_change test = {.types = advise_tested_types(&s->advice->job),
                                       .has_timeout = true};
    (void)accept(s, candidate, advice_test_change(s->advice, s->choice, candidate, test));
    return true;
}

// The election decides the delay after a crash, and the heartbeat that after a silent TaskManager.
static void lower_timeouts(struct search *s, const struct hazard_context *planned)
{
    const struct hazard *rule = advice_rule_against_short_session(planned);
    struct advice_choice candidate = *s->choice;
    candidate.timeouts.lowered_to_ns = larger(
        TOLERANCE_MIN_NS, larger(tolerance_ns(s->advice), s->choice->timeouts.raised_for_ns));
    if (!lower_if_harmless(s, &candidate, NULL, SCENARIO_FAILURE_KILLED)) {
        (void)lower_if_harmless(s, &candidate, NULL, SCENARIO_FAILURE_WORKER_NODE_LOST);
    }
    candidate.timeouts = (struct advice_tolerances){.lowered_to_ns = TOLERANCE_MIN_NS};
    (void)list(s, &candidate, NULL, 0);
    reject_as_short(s);
    (void)list(s, s->choice, KEY_SESSION_TIMEOUT, SHORT_SESSION_NS);
    if (rule != NULL) {
        reject(s, "%s (%s)", rule->title, rule->name);
    } else {
        reject_as_short(s);
    }
}

// The recovery timeout expires when a TaskManager is lost together with the JobManager.
static void tune_worker_wait(struct search *s, struct hazard_check *planned)
{
    const enum scenario_failure_type type = SCENARIO_FAILURE_NODE_LOST;
    const struct advise_job *job = &s->advice->job;
    int64_t wait_ns =
        hazard_value(&(struct hazard_check){.context = &job->context}, KEY_WORKER_WAIT).number;
    int64_t report_ns = ADVICE_TIMEOUT_STEP_NS + job->context.job.reconnect_ns;
    struct advice_choice candidate = *s->choice;
    candidate.timeouts.worker_wait_ns =
        advice_timeout_round_up(larger(3 * report_ns, tolerance_ns(s->advice) + report_ns));
    if (advice_timeout_is_too_long(wait_ns, candidate.timeouts.worker_wait_ns)) {
        (void)lower_if_harmless(s, &candidate, KEY_WORKER_WAIT, type);
    }
    if (s->choice->timeouts.worker_wait_ns == 0 && wait_ns < LONG_WORKER_WAIT_NS) {
        candidate.timeouts.worker_wait_ns = LONG_WORKER_WAIT_NS;
        struct results_comparison change = try_setting(s, &candidate, KEY_WORKER_WAIT, type);
        if (gains(s, &candidate, &change, type)) {
            (void)accept(s, &candidate, SCENARIO_FAILURE_COUNT);
        } else if (hazard_value(planned, KEY_WORKER_WAIT).number > LONG_WORKER_WAIT_NS) {
            reject(s, "it gains little, and is too short for a retried registration (WAIT-SHORT)");
        }
    }
    (void)list(s, s->choice, KEY_WORKER_WAIT, SHORT_WORKER_WAIT_NS);
    reject_as_short(s);
}

// Saved work is not enough, because the delay also slows down every other restart.
static void tune_restart_delay(struct search *s, struct hazard_check *planned)
{
    const enum scenario_failure_type type = SCENARIO_FAILURE_WORKER_LOST;
    const char *key = hazard_restart_delay_key(planned);
    const int64_t noticed_ns = hazard_loss_noticed_ns(planned);
    struct advice_choice candidate = *s->choice;
    if (key == NULL) {
        return;
    }
    candidate.delays_restart = true;
    const struct advise_trial *before =
        advice_try(s->advice, s->choice, ADVISE_ONLY(type)).of[type];
    const struct advise_trial *after =
        advice_try(s->advice, &candidate, ADVISE_ONLY(type)).of[type];
    struct results_comparison change = advise_compare(&s->advice->job, before, after);
    list(s, &candidate, key, noticed_ns)->is_tried = after != before;
    if (after == before) {
        reject(s, noticed_ns < hazard_value(planned, key).number
                      ? "the advice never shortens a restart delay"
                      : "the fix RESTART-DELAY does not apply");
    } else if (results_prefer(&change, RESULTS_COST_EFFECTIVE_DELAY) != RESULTS_CLEARLY_BETTER) {
        reject(s, "it does not clearly shorten the delay %s", scenario_failure_occasion(type).text);
    } else {
        (void)accept(s, &candidate, SCENARIO_FAILURE_COUNT);
    }
    (void)list(s, &candidate, key, 2 * noticed_ns);
    reject(s, "a lost TaskManager is noticed within %s", hazard_duration(noticed_ns).text);
}

void advice_choose_timeouts(struct advice *advice, struct advice_choice *choice)
{
    struct search s = {.advice = advice, .choice = choice};
    struct hazard_report plan = {0};
    struct hazard_context planned = advice->job.context;
    if (advice_has_unlisted_timeout(&advice->job.input)) {
        return;
    }
    raise_timeouts(&s);
    if (!advice->job.input.tunes) {
        return;
    }
    planned.applied = &plan;
    advice_build_plan(advice, choice, &plan);
    lower_timeouts(&s, &planned);
    tune_worker_wait(&s, &(struct hazard_check){.context = &planned});
    advice_build_plan(advice, choice, &plan);
    tune_restart_delay(&s, &(struct hazard_check){.context = &planned});
    hazard_report_release(&plan);
}

bool advice_pause_suspends_zookeeper(const struct advice *advice)
{
    const struct results_summary *paused = &advice->effects[SCENARIO_FAILURE_PAUSED].recommended;
    const struct hazard_context context = advice_context_with_plan(advice);
    return hazard_ha(&(struct hazard_check){.context = &context}) == MODEL_HA_ZOOKEEPER &&
           paused->costs[RESULTS_COST_OUTAGE].mean > 0;
}
