// SPDX-License-Identifier: GPL-3.0-or-later
//
// Changes that depend on the user's circumstances. Each is offered only with its simulated effect.
#include <stdio.h>

#include "advice/advice.h"
#include "hazards/check.h"
#include "hazards/heap.h"
#include "sim/assert.h"

// Returns whether the alternative is as safe as the plan.
static bool simulate(struct advice *advice, struct advice_alternative *alternative, const char *set)
{
    struct advise_job *job = &advice->job;
    enum scenario_failure_type type = alternative->failure;
    const struct advise_variant variant = {.plan = &advice->plan,
                                           .omitted = alternative->instead_of,
                                           .extra = &alternative->fix,
                                           .runs = advice->runs[type],
                                           .set = set};
    unsigned types = ADVISE_ONLY(type) | ADVISE_ONLY(SCENARIO_FAILURE_NONE);
    struct advise_cells before = advise_simulate(
        job, &(struct advise_variant){.plan = &advice->plan, .runs = variant.runs}, types);
    struct advise_cells after = advise_simulate(job, &variant, types);
    alternative->before = advise_summarize(job, before.of[type]);
    alternative->summary = advise_summarize(job, after.of[type]);
    alternative->change = advise_compare(job, before.of[type], after.of[type]);
    alternative->rating =
        advise_rate(job, before.of[type], after.of[type], (struct rating_terms){0});
    alternative->usual =
        advise_compare(job, before.of[SCENARIO_FAILURE_NONE], after.of[SCENARIO_FAILURE_NONE]);
    return alternative->change.bad.after <= alternative->change.bad.before &&
           alternative->change.wrong.after <= alternative->change.wrong.before;
}

static void add(struct advice *advice, const struct advice_alternative *alternative)
{
    if (advice->job.status == ADVISE_OK) {
        SIM_ALWAYS(advice->n_alternatives < ADVICE_ALTERNATIVES_MAX);
        advice->alternatives[advice->n_alternatives++] = *alternative;
    }
}

// A replacement for a fix must be as safe as that fix. An addition must be a clear gain or prevent
// bad outcomes.
static void try_alternative(struct advice *advice, struct advice_alternative *alternative,
                            const char *set)
{
    const struct stats_comparison *change = &alternative->change;
    const struct rating *rating = &alternative->rating;
    bool is_as_safe = simulate(advice, alternative, set);
    const struct hazard_context context = advice_context_with_plan(advice);
    const struct run_spread *heap = &alternative->summary.costs[RUN_COST_HEAP];
    bool fits = heap->n == 0 || (uint64_t)heap->max <= hazard_heap_limit_bytes(&context);
    double slowdown = stats_slowdown(&alternative->usual);
    if (slowdown >= 0.01) {
        hazard_cost(&alternative->fix, "Every run takes %.0f%% longer.", 100 * slowdown);
    }
    const bool gains = rating->of[RATING_DELAY].state == CLAIM_BETTER ||
                       rating->of[RATING_LOST_WORK].state == CLAIM_BETTER ||
                       change->bad.after < change->bad.before;
    if (is_as_safe && fits && (alternative->instead_of != NULL || gains)) {
        add(advice, alternative);
    }
}

// HDFS keeps the subtasks of a running stage only up to the last snapshot, so the pause matters.
static void try_hdfs(struct advice *advice)
{
    const struct hazard *store_hang = hazard_find("STORE-HANG");
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_check check = {.context = &context};
    struct hazard_finding finding;
    if (!hazard_recovers(&check) || !hazard_is_object_store(&check)) {
        return;
    }
    hazard_remedy(&context, store_hang, &finding);
    struct advice_alternative alternative = {
        .title = "Keep the event log on HDFS",
        .instead_of = hazard_report_find(&advice->plan, store_hang) != NULL ? store_hang : NULL,
        .fix = finding.alternative};
    int64_t pause_ns = (context.job.min_duration_ns < 5 * NS_PER_MIN ? 5 : 30) * NS_PER_S;
    if (hazard_value(&check, KEY_MIN_PAUSE).number > pause_ns &&
        hazard_heap_fits(&context, pause_ns)) {
        hazard_cost(&alternative.fix, "This snapshot pause needs about %s.",
                    hazard_heap_words_for(&context, pause_ns).text);
        hazard_fix_set(&context, &alternative.fix, HAZARD_JOBMANAGER, KEY_MIN_PAUSE,
                       hazard_duration(pause_ns).text);
    }
    try_alternative(advice, &alternative, NULL);
}

// Without the fix for K8S-RACE, the lease may be too short for the plan's renew-deadline.
static void keep_renew_deadline(const struct advice *advice, struct hazard_fix *fix)
{
    const struct hazard_context *context = &advice->job.context;
    struct hazard_finding finding = {.fix = *fix};
    const struct hazard_report alone = {.findings = &finding, .n_findings = 1};
    struct hazard_context changed = *context;
    changed.applied = &alone;
    const struct hazard_option *renew = hazard_plan_option(&advice->plan, KEY_RENEW_DEADLINE);
    if (renew != NULL && scenario_flink_value_parse(renew->key, renew->value).number >
                             hazard_lookup(&changed, CONFIG_MASTER, KEY_LEASE).number) {
        hazard_fix_set(context, fix, HAZARD_JOBMANAGER, KEY_RENEW_DEADLINE,
                       hazard_lookup(context, CONFIG_MASTER, KEY_RENEW_DEADLINE).text);
    }
}

static void try_heartbeat(struct advice *advice)
{
    const struct hazard_finding *race = hazard_report_find(&advice->plan, hazard_find("K8S-RACE"));
    // With a stated pause, the heartbeat has been tuned.
    if (race == NULL || race->alternative.n_options == 0 ||
        advice->job.input.failure.pause_ns > 0) {
        return;
    }
    struct advice_alternative alternative = {
        .title = "Shorten the heartbeat", .instead_of = race->hazard, .fix = race->alternative};
    keep_renew_deadline(advice, &alternative.fix);
    try_alternative(advice, &alternative, NULL);
}

static void try_standby(struct advice *advice)
{
    const struct scenario *scenario = &advice->job.scenario;
    bool is_yarn = scenario->config.master.attempts != 0; // YARN runs one JobManager at a time
    if (scenario->config.master.standby || is_yarn) {
        return;
    }
    struct advice_alternative alternative = {.title = "Run a standby JobManager on another node",
                                             .failure = SCENARIO_FAILURE_NODE_LOST};
    hazard_cost(&alternative.fix, "A second JobManager runs all the time.");
    try_alternative(advice, &alternative, "master.standby=true");
}

static void try_shorter_stall(struct advice *advice)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    const struct model_config *config = &advice->job.scenario.config;
    struct hazard_finding finding;
    if (!model_workers_hold_partitions(config)) {
        return;
    }
    hazard_remedy(&context, hazard_find("SILENT-HOST"), &finding);
    struct advice_alternative timeout = {.title = "Shorten the connect timeout",
                                         .failure = SCENARIO_FAILURE_WORKER_NODE_LOST,
                                         .fix = finding.fix};
    struct advice_alternative sysctl = timeout;
    if (finding.fix.n_options > 0) {
        try_alternative(advice, &timeout, NULL);
    }
    if (config->cluster.tcp_retries > HAZARD_SHORT_TCP_RETRIES) {
        (void)snprintf(sysctl.title, sizeof(sysctl.title),
                       "Set the sysctl net.ipv4.tcp_retries2=8");
        hazard_cost(&sysctl.fix, "%s", finding.hazard->caveat);
        try_alternative(advice, &sysctl, HAZARD_SHORT_TCP_RETRIES_SET);
    }
}

void advice_find_alternatives(struct advice *advice)
{
    try_heartbeat(advice);
    try_hdfs(advice);
    try_standby(advice);
    try_shorter_stall(advice);
}
