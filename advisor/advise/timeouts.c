// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/timeouts.h"

#include <string.h>

#include "flink/hazards/check.h"
#include "sim/assert.h"

#define STEP_NS (5 * NS_PER_S)
#define TOLERANCE_MIN_NS (15 * NS_PER_S) // gives the shortest heartbeat.timeout that lint accepts
#define LONG_WORKER_WAIT_NS (2 * NS_PER_MIN)

static int64_t round_up(int64_t ns)
{
    return (ns + STEP_NS - 1) / STEP_NS * STEP_NS;
}

static int64_t larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

// --- the options of a setting --------------------------------------------------------------------

struct setting {
    const struct hazard_context *context;
    const struct advice_choice *choice;
    struct hazard_check fixed; // reads values with the other fixes
    struct hazard_fix *fix;
    bool is_raised, is_lowered;
};

static int64_t current_ns(const struct setting *s, const char *key)
{
    return hazard_value(&(struct hazard_check){.context = s->context}, key).number;
}

static void set(struct setting *s, unsigned processes, const char *key, int64_t ns)
{
    hazard_fix_set(s->context, s->fix, processes, key, hazard_duration(ns).text);
}

// A value within a quarter of its target is not worth a change.
static bool is_needlessly_long(int64_t ns, int64_t target_ns)
{
    return ns > target_ns + target_ns / 4;
}

// Sets a timeout that must exceed a pause by `percent` and by `extra_ns`. Returns its value.
static int64_t adjust(struct setting *s, unsigned processes, const char *key, int64_t percent,
                      int64_t extra_ns)
{
    int64_t ns = current_ns(s, key);
    int64_t raised_ns = s->choice->raised_for_ns / 100 * (100 + percent);
    int64_t lowered_ns = round_up(s->choice->lowered_to_ns / 100 * (100 + percent) + extra_ns);
    // The tolerance has a margin of a fifth over the pause. A value that lacks only that stays.
    if (raised_ns > 0 && ns <= raised_ns / 6 * 5 + extra_ns) {
        ns = round_up(raised_ns + extra_ns);
        s->is_raised = true;
        set(s, processes, key, ns);
    } else if (s->choice->lowered_to_ns > 0 && is_needlessly_long(ns, lowered_ns)) {
        ns = lowered_ns;
        s->is_lowered = true;
        set(s, processes, key, ns);
    }
    return ns;
}

static int64_t adjust_heartbeat(struct setting *s)
{
    int64_t tolerance_ns = s->choice->lowered_to_ns;
    int64_t interval_ns = current_ns(s, KEY_HEARTBEAT_INTERVAL);
    int64_t shorter_ns = tolerance_ns / 3 / NS_PER_S * NS_PER_S;
    if (tolerance_ns > 0 && shorter_ns < interval_ns &&
        is_needlessly_long(current_ns(s, KEY_HEARTBEAT_TIMEOUT),
                           round_up(tolerance_ns + shorter_ns))) {
        interval_ns = shorter_ns;
        set(s, HAZARD_CLUSTER, KEY_HEARTBEAT_INTERVAL, interval_ns);
    }
    return adjust(s, HAZARD_CLUSTER, KEY_HEARTBEAT_TIMEOUT, 0, interval_ns);
}

// The fix for K8S-RACE raises the lease to follow the heartbeat, so here it is only lowered.
static void adjust_lease(struct setting *s, int64_t heartbeat_ns)
{
    int64_t retry_ns = current_ns(s, KEY_LEASE_RETRY);
    int64_t lease_ns = adjust(s, HAZARD_JOBMANAGER, KEY_RENEW_DEADLINE, 0, retry_ns) + retry_ns;
    if (hazard_recovers(&s->fixed)) {
        lease_ns = larger(lease_ns, heartbeat_ns + retry_ns + HAZARD_LEASE_MARGIN_NS);
    }
    if (s->choice->lowered_to_ns > 0 && is_needlessly_long(current_ns(s, KEY_LEASE), lease_ns)) {
        s->is_lowered = true;
        set(s, HAZARD_JOBMANAGER, KEY_LEASE, lease_ns);
    }
}

// These options depend on each other, so none is changed if a template or a sweep sets one.
static const char *const coupled_keys[] = {KEY_HEARTBEAT_TIMEOUT, KEY_HEARTBEAT_INTERVAL, KEY_LEASE,
                                           KEY_LEASE_RETRY,       KEY_RENEW_DEADLINE,     NULL};

static bool has_template(const struct hazard_context *context)
{
    const char *const *key = coupled_keys;
    while (*key != NULL && !scenario_flink_is_later(context->config, *key)) {
        key++;
    }
    return *key != NULL;
}

static bool is_varied(const struct advise_input *input)
{
    for (uint32_t i = 0; i < input->n_vary; i++) {
        const char *path = input->vary[i];
        path += strncmp(path, "config.", strlen("config.")) == 0 ? strlen("config.") : 0;
        for (const char *const *key = coupled_keys; *key != NULL; key++) {
            if (strncmp(path, *key, strlen(*key)) == 0 && path[strlen(*key)] == '=') {
                return true;
            }
        }
    }
    return false;
}

static void describe_cost(const struct setting *s)
{
    const struct advice_choice *choice = s->choice;
    if (s->is_raised) {
        hazard_cost(s->fix, "With it, the JobManager can pause for longer, but a hung process is "
                            "replaced later.");
    }
    if (s->is_lowered) {
        hazard_cost(s->fix,
                    "Failures are detected sooner, but a pause of over %s in any process then "
                    "counts as one.",
                    hazard_duration(choice->lowered_to_ns).text);
    }
    if (choice->worker_wait_ns > 0) {
        hazard_cost(s->fix, "A new JobManager waits up to %s for the TaskManagers.",
                    hazard_duration(choice->worker_wait_ns).text);
    }
}

void advice_timeouts_fix(const struct hazard_context *context, const struct hazard_report *fixes,
                         const struct advice_choice *choice, struct hazard_finding *finding)
{
    const struct hazard *rule = hazard_find("TIMEOUTS");
    struct hazard_context fixed = *context;
    struct setting s = {context, choice, {.context = &fixed}, &finding->fix, false, false};
    *finding = (struct hazard_finding){.hazard = rule, .severity = rule->severity};
    fixed.applied = fixes;
    if (!has_template(context)) {
        int64_t heartbeat_ns = adjust_heartbeat(&s);
        if (hazard_ha(&s.fixed) == MODEL_HA_KUBERNETES) {
            adjust_lease(&s, heartbeat_ns);
        } else if (hazard_ha(&s.fixed) == MODEL_HA_ZOOKEEPER) {
            // The client pings after a third of the session timeout and suspends its connection
            // after two thirds, so a pause that begins just before a ping has only one third.
            (void)adjust(&s, HAZARD_CLUSTER, KEY_SESSION_TIMEOUT, 200, 0);
        }
    }
    if (choice->worker_wait_ns > 0 && hazard_recovers(&s.fixed)) {
        set(&s, HAZARD_JOBMANAGER, KEY_WORKER_WAIT, choice->worker_wait_ns);
    }
    describe_cost(&s);
    hazard_protect_split_requests(&(struct hazard_check){.context = context, .finding = finding},
                                  choice->split_wait_ns);
}

void advice_timeouts_complete(const struct hazard_context *context,
                              const struct hazard_report *plan, struct hazard_finding *finding)
{
    struct hazard_context fixed = *context;
    struct hazard_check check = {.context = &fixed};
    fixed.applied = plan;
    int64_t renew_ns = hazard_value(&check, KEY_RENEW_DEADLINE).number;
    if (hazard_plan_option(plan, KEY_RENEW_DEADLINE) != NULL &&
        hazard_value(&check, KEY_LEASE).number <= renew_ns) {
        int64_t lease_ns = renew_ns + hazard_value(&check, KEY_LEASE_RETRY).number;
        hazard_fix_set(context, &finding->fix, HAZARD_JOBMANAGER, KEY_LEASE,
                       hazard_duration(lease_ns).text);
    }
}

// --- the sweep -----------------------------------------------------------------------------------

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
    struct advise_trials before = advice_try(s->advice, s->choice, types);
    struct advise_trials after = advice_try(s->advice, candidate, types);
    enum scenario_failure_type type = 0;
    for (; type < SCENARIO_FAILURE_COUNT; type++) {
        struct results_comparison change =
            advise_compare(&s->advice->job, before.of[type], after.of[type]);
        if (advice_is_harmful(&change)) {
            break;
        }
    }
    return type;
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
    candidate.split_wait_ns = s->advice->job.input.failure.pause_ns;
    for (size_t i = 0; i < sizeof(percents) / sizeof(percents[0]); i++) {
        candidate.raised_for_ns = round_up(tolerance_ns(s->advice) / 100 * percents[i]);
        struct results_comparison change = try_setting(s, &candidate, SCENARIO_FAILURE_PAUSED);
        if (!advice_is_worthwhile(&change)) {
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
                            &(struct advice_withheld){s->finding, ADVICE_HARM_DELAY, harmed, 0});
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
        find_harm(s, candidate, ADVISE_ALL_TYPES) == SCENARIO_FAILURE_COUNT) {
        accept(s, candidate);
    }
}

// The recovery timeout expires when a TaskManager is lost together with the JobManager.
static void tune_worker_wait(struct search *s)
{
    const struct advise_job *job = &s->advice->job;
    int64_t wait_ns =
        hazard_value(&(struct hazard_check){.context = &job->context}, KEY_WORKER_WAIT).number;
    int64_t report_ns = STEP_NS + job->context.job.reconnect_ns;
    struct advice_choice candidate = *s->choice;
    candidate.worker_wait_ns = round_up(larger(3 * report_ns, tolerance_ns(s->advice) + report_ns));
    if (job->input.failure.pause_ns > 0 && is_needlessly_long(wait_ns, candidate.worker_wait_ns)) {
        lower_if_harmless(s, &candidate, SCENARIO_FAILURE_NODE_LOST);
    }
    if (s->choice->worker_wait_ns == 0 && wait_ns < LONG_WORKER_WAIT_NS) {
        candidate.worker_wait_ns = LONG_WORKER_WAIT_NS;
        struct results_comparison change = try_setting(s, &candidate, SCENARIO_FAILURE_NODE_LOST);
        if (advice_is_worthwhile(&change)) {
            accept(s, &candidate);
        }
    }
}

void advice_choose_timeouts(struct advice *advice, struct advice_choice *choice)
{
    struct search s = {.advice = advice, .choice = choice};
    if (is_varied(&advice->job.input)) {
        return;
    }
    raise_timeouts(&s);
    if (!advice->job.input.tunes) {
        return;
    }
    if (advice->job.input.failure.pause_ns > 0) {
        struct advice_choice candidate = *choice;
        candidate.lowered_to_ns =
            larger(TOLERANCE_MIN_NS, larger(tolerance_ns(advice), choice->raised_for_ns));
        lower_if_harmless(&s, &candidate, SCENARIO_FAILURE_KILLED);
    }
    tune_worker_wait(&s);
}

bool advice_pause_suspends_zookeeper(const struct advice *advice)
{
    const struct results_summary *paused = &advice->effects[SCENARIO_FAILURE_PAUSED].recommended;
    const struct hazard_context context = advice_context_with_plan(advice);
    return hazard_ha(&(struct hazard_check){.context = &context}) == MODEL_HA_ZOOKEEPER &&
           paused->costs[RESULTS_COST_OUTAGE].mean > 0;
}
