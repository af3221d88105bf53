// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proposes the fixes. The catalogue (hazards/) derives them from the job, the configuration
// and the rates, until no rule asks for another one. A rule needs no run that shows its problem,
// because a few dozen runs miss rare failures. Only the heap, the restart limit and delay, and the
// duration of the run without a failure are measured.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "commands/advise/advice.h"
#include "commands/advise/dependents.h"
#include "hazards/check.h"
#include "hazards/heap.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "util/allocate.h"

#define NONE SCENARIO_FAILURE_NONE
#define RESTART_TEST_RUNS 320u

// --- the plan of a choice ------------------------------------------------------------------------

// The table cannot weigh a fix for damage that no run shows: it would see only the fix's cost.
static bool prevents_unseen_damage(const struct hazard *hazard)
{
    return hazard->fix != NULL && hazard->severity != HAZARD_NOTE && !hazard_is_simulated(hazard);
}

// Anything is better than a job that Flink rejects, or one that a recovery damages.
static bool is_required(const struct advice *advice, const struct hazard *hazard)
{
    return hazard->loses_rows || hazard->rules_out_recovery || hazard->prevents_start ||
           prevents_unseen_damage(hazard) ||
           hazard == hazard_of_root(advice->job.scenario.config.rejection);
}

static bool skips(const struct advice *advice, const struct advice_choice *choice,
                  const struct hazard *hazard)
{
    for (uint32_t i = 0; i < choice->n_left_out; i++) {
        if (choice->left_out[i] == hazard) {
            return true;
        }
    }
    return (choice->lacks_recovery && hazard->enables_recovery) ||
           (choice->lacks_xrs && hazard == hazard_find("STOP")) ||
           (choice->keeps_restart_strategy && hazard == hazard_find("NO-RESTART")) ||
           (!choice->has_fixes && !is_required(advice, hazard));
}

// It comes first, because it makes the fixes of a recovery unnecessary. A rule that demands it
// gives the better reason.
static void disable_recovery(const struct hazard_context *context, struct hazard_report *plan)
{
    struct hazard_finding removal = {.hazard = hazard_find("TUNING"), .severity = HAZARD_NOTE};
    struct hazard_check check = {.context = context, .finding = &removal};

    for (uint32_t i = 0; i < hazard_count(); i++) {
        struct hazard_finding demand;
        if (hazard_at(i)->rules_out_recovery && hazard_test(context, hazard_at(i), &demand) &&
            hazard_finding_is_open(&demand) && !demand.is_uncertain && demand.fix.n_options > 0) {
            hazard_report_add(plan, &demand);
            return;
        }
    }
    if (hazard_recovers(&check)) {
        hazard_disable_recovery(&check);
        hazard_cost(&removal.fix, "%s",
                    hazard_job_has(&context->job, JOB_COMMITTER)
                        ? "Starts over, because a recovery can duplicate rows (SINK-TWICE)."
                        : "This job is safer, or loses less work, if it starts over.");
        hazard_report_add(plan, &removal);
    }
}

// For fixes that no rule of `lint` asks for.
static void add_remedy(const struct hazard_context *context, const struct hazard *hazard,
                       struct hazard_report *plan)
{
    struct hazard_context fixed = *context;
    struct hazard_finding finding;

    fixed.applied = plan;
    hazard_remedy(&fixed, hazard, &finding);
    if (finding.accepted == NULL && finding.fix.n_options > 0) {
        hazard_report_add(plan, &finding);
    }
}

// ZooKeeper's client suspends its connection in a pause of a third of the session, which the
// servers limit. The longer timeouts then gain nothing unless the JobManager tolerates that.
static bool pause_suspends_connection(const struct hazard_context *context,
                                      const struct advice_choice *choice,
                                      const struct hazard_report *plan)
{
    struct hazard_context fixed = *context;
    struct hazard_check check = {.context = &fixed};
    const int64_t granted_ns = context->job.session_granted_max_ns;

    fixed.applied = plan;
    const int64_t asked_ns = hazard_value(&check, KEY_SESSION_TIMEOUT).number;
    const int64_t session_ns = granted_ns > 0 && granted_ns < asked_ns ? granted_ns : asked_ns;

    return hazard_ha(&check) == MODEL_HA_ZOOKEEPER &&
           choice->timeouts.split_wait_ns > session_ns / 3;
}

static void add_fixes(const struct advice *advice, const struct hazard_context *context,
                      const struct advice_choice *choice, struct hazard_report *plan)
{
    const struct hazard **skipped = util_calloc((size_t)hazard_count() + 1, sizeof(void *));
    const struct hazard *restart = hazard_find("NO-RESTART");
    const struct hazard *suspension = hazard_find("ZOOKEEPER-BREAK");
    const struct hazard *delay = hazard_find("RESTART-DELAY");

    for (uint32_t i = 0, n = 0; i < hazard_count(); i++) {
        if (skips(advice, choice, hazard_at(i))) {
            skipped[n++] = hazard_at(i);
        }
    }
    if (choice->lacks_recovery) {
        disable_recovery(context, plan);
    }
    if (!skips(advice, choice, restart) && hazard_restart_limit_is_low(context)) {
        add_remedy(context, restart, plan);
    }
    hazard_plan_extend(context, skipped, plan);
    if (!skips(advice, choice, suspension) && pause_suspends_connection(context, choice, plan)) {
        add_remedy(context, suspension, plan);
    }
    if (!skips(advice, choice, delay) && choice->delays_restarts) {
        add_remedy(context, delay, plan);
    }
    free((void *)skipped);
}

// The timeouts come first, because other fixes follow from them. They are then moved to the end.
void advice_build_plan(const struct advice *advice, const struct advice_choice *choice,
                       struct hazard_report *plan)
{
    struct hazard_context context = advice->job.context;
    struct hazard_finding timeouts;

    context.job.needs_parallelism = choice->raises_parallelism;
    context.unsuppressed = choice->ignores_comment ? hazard_find("RECOVERY-OFF") : NULL;
    hazard_report_release(plan);
    add_fixes(advice, &context, choice, plan);
    advice_timeouts_fix(&context, plan, &choice->timeouts, &timeouts);
    if (timeouts.fix.n_options == 0 || skips(advice, choice, timeouts.hazard)) {
        return;
    }
    hazard_report_release(plan);
    hazard_report_add(plan, &timeouts);
    add_fixes(advice, &context, choice, plan);
    advice_timeouts_complete(&context, plan, &timeouts);
    memmove(plan->findings, plan->findings + 1, (plan->n_findings - 1) * sizeof(*plan->findings));
    plan->findings[plan->n_findings - 1] = timeouts;
}

// --- what is measured ----------------------------------------------------------------------------

static struct advise_cells try_failures(struct advice *advice, const struct advice_choice *choice,
                                        uint32_t runs, unsigned types)
{
    struct hazard_report plan = {0};

    advice_build_plan(advice, choice, &plan);
    const struct advise_cells cells =
        advise_simulate(&advice->job, &(struct advise_variant){.plan = &plan, .runs = runs}, types);

    hazard_report_release(&plan);
    return cells;
}

static const struct advise_cell *try_usual(struct advice *advice,
                                           const struct advice_choice *choice, uint32_t runs)
{
    return try_failures(advice, choice, runs, ADVISE_ONLY(NONE)).of[NONE];
}

static double slowdown_of(struct advice *advice, const struct advice_choice *choice)
{
    const uint32_t runs = advise_few_runs(&advice->job);
    const struct advise_cell *before = try_usual(advice, &(struct advice_choice){0}, runs);

    return advise_slowdown(&advice->job, before, try_usual(advice, choice, runs));
}

// The catalogue only estimates the heap, and knows nothing of snapshots that wait for the storage.
// What the runs need corrects the estimate, until the plan fits or no longer changes.
static void fit_heap(struct advice *advice)
{
    struct advise_job *job = &advice->job;

    for (uint32_t round = 0; round < HAZARD_PAUSES; round++) {
        const struct run_spread heap =
            advise_summarize(job, try_usual(advice, &advice->choice, advise_few_runs(job)))
                .costs[RUN_COST_HEAP];

        advice_build_plan(advice, &advice->choice, &advice->proposed);
        const struct hazard_context context = advice_context_with_all_fixes(advice);
        const int64_t pause_ns = hazard_lookup(&context, CONFIG_MASTER, KEY_MIN_PAUSE).number;

        if (heap.n == 0 || (uint64_t)heap.max <= hazard_heap_limit_bytes(&context) ||
            (uint64_t)heap.max <= hazard_job_heap_bytes(&job->context.job, pause_ns)) {
            break;
        }
        hazard_job_observe_heap(&job->context.job, pause_ns, (uint64_t)heap.max);
    }
}

// Every cell keeps the scenario's faults of TaskManagers, and these can use up the restart limit.
static void fit_restart_limit(struct advice *advice)
{
    static const int64_t limits[] = {HAZARD_RESTART_LIMITS};
    struct advise_job *job = &advice->job;

    for (size_t i = 0;
         scenario_count_kept_faults(&job->scenario) > 0 && i < sizeof(limits) / sizeof(limits[0]);
         i++) {
        const struct advise_cell *cell = try_usual(advice, &advice->choice, RESTART_TEST_RUNS);

        if (advise_summarize(job, cell).outcomes.causes.runs[MODEL_ROOT_NO_RESTART] == 0) {
            break;
        }
        job->context.job.needed_restarts = limits[i];
    }
}

static struct advice_choice leave_out(struct advice_choice choice, const struct hazard *hazard)
{
    if (choice.n_left_out < ADVICE_LEFT_OUT_MAX) {
        choice.left_out[choice.n_left_out++] = hazard;
    }
    return choice;
}

// Job recovery is not enabled without the fix of an error that it brings in.
static struct advice_choice leave_out_fix(const struct advice *advice,
                                          const struct hazard_finding *finding)
{
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    const struct advice_choice disabled = leave_out(advice->choice, recovery);
    struct hazard_report plan = {0};

    advice_build_plan(advice, &disabled, &plan);
    const bool comes_with_recovery = hazard_report_find(&plan, finding->hazard) == NULL;
    const bool is_needed = finding->severity == HAZARD_ERROR || finding->hazard->loses_rows;

    hazard_report_release(&plan);
    if (comes_with_recovery && is_needed) {
        return leave_out(disabled, finding->hazard);
    }
    return is_required(advice, finding->hazard) ? advice->choice
                                                : leave_out(advice->choice, finding->hazard);
}

// The later fixes of a plan follow from the earlier ones, so they are tried first.
static void leave_out_slow_fixes(struct advice *advice)
{
    double slowdown = slowdown_of(advice, &advice->choice);
    struct hazard_report plan = {0};

    advice_build_plan(advice, &advice->choice, &plan);
    for (uint32_t i = plan.n_findings; slowdown > STATS_SLOWDOWN_MAX && i-- > 0;) {
        const struct advice_choice without = leave_out_fix(advice, &plan.findings[i]);
        const double left = slowdown_of(advice, &without);

        if (left < fmax(STATS_SLOWDOWN_MAX, slowdown / 2)) {
            advice->choice = without;
            slowdown = left;
        }
    }
    hazard_report_release(&plan);
}

// Whether a change is below a share of the baseline by twice its margin of 95%.
static bool stays_below(const struct stats_difference *change, double share)
{
    const double width = change->any ? change->interval.high - change->interval.low : 0;

    return change->n == 0 || change->mean + width <= share * fabs(change->baseline_mean);
}

struct delay_test {
    struct advise_cells before, after;
};

// Simulates the choice with and without the restart delay. A few runs settle a type only if the
// change stays below `share`. They never reject the delay, because its gain can lie in rare runs.
static struct delay_test test_restart_delay(struct advice *advice, unsigned types, double share)
{
    struct advise_job *job = &advice->job;
    struct advice_choice delayed = advice->choice;
    unsigned open = 0;

    delayed.delays_restarts = true;
    struct delay_test test = {try_failures(advice, &advice->choice, advise_few_runs(job), types),
                              try_failures(advice, &delayed, advise_few_runs(job), types)};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct stats_comparison change =
            advise_compare(job, test.before.of[type], test.after.of[type]);

        if (!stays_below(&change.costs[RUN_COST_EFFECTIVE_DELAY], share) ||
            !stays_below(&change.costs[RUN_COST_LOST_WORK], STATS_CLEAR_SHARE)) {
            open |= ADVISE_ONLY(type);
        }
    }
    const struct delay_test more = {
        try_failures(advice, &advice->choice, advise_many_runs(job), open),
        try_failures(advice, &delayed, advise_many_runs(job), open)};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (more.before.of[type] != NULL) {
            test.before.of[type] = more.before.of[type];
            test.after.of[type] = more.after.of[type];
        }
    }
    return test;
}

// The delay gains only if subtasks are long, and every other restart pays for it.
static bool restart_delay_helps(struct advice *advice)
{
    const enum scenario_failure_type lost = SCENARIO_FAILURE_WORKER_LOST;
    struct advise_job *job = &advice->job;
    const struct delay_test gain =
        test_restart_delay(advice, ADVISE_ONLY(lost), -STATS_CLEAR_SHARE);
    const struct stats_comparison change =
        advise_compare(job, gain.before.of[lost], gain.after.of[lost]);
    const struct stats_difference *delay = &change.costs[RUN_COST_EFFECTIVE_DELAY];

    if (!delay->clear || delay->mean >= 0) {
        return false;
    }
    const struct delay_test harm =
        test_restart_delay(advice, advise_tested_types(job), STATS_CLEAR_SHARE);

    return advise_find_harm(job, &harm.before, &harm.after) == SCENARIO_FAILURE_COUNT;
}

static bool can_delay_restarts(const struct advice *advice)
{
    struct advice_choice delayed = advice->choice;
    struct hazard_report plan = {0};

    delayed.delays_restarts = true;
    advice_build_plan(advice, &delayed, &plan);
    const bool has_fix = hazard_report_find(&plan, hazard_find("RESTART-DELAY")) != NULL;

    hazard_report_release(&plan);
    return has_fix;
}

void advice_propose(struct advice *advice, const struct scenario_sweep *sweep)
{
    struct advise_job *job = &advice->job;
    const struct advise_exposure hour =
        advise_exposure_of(&job->input.rates, NS_PER_HOUR, job->context.job.workers);

    hazard_lint(&job->context, &advice->findings);
    advice->choice.has_fixes = true;
    advice->choice.keeps_restart_strategy = advice_varies_restart_strategy(&job->context, sweep);
    if (job->input.path != NULL) {
        job->context.job.losses_per_hour =
            hour.total - hour.of[SCENARIO_FAILURE_KILLED] - hour.of[SCENARIO_FAILURE_STOPPED];
        if (!advice_has_unlisted_timeout(sweep)) {
            advice->choice.timeouts = advice_fit_tolerances(job);
        }
        fit_restart_limit(advice);
        fit_heap(advice);
        advice->choice.raises_parallelism =
            slowdown_of(advice, &advice->choice) > STATS_SLOWDOWN_MAX;
        leave_out_slow_fixes(advice);
        advice->choice.delays_restarts = can_delay_restarts(advice) && restart_delay_helps(advice);
    }
    advice_build_plan(advice, &advice->choice, &advice->proposed);
}

static void hide_jvm_options(struct hazard_report *plan)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        struct hazard_fix *fix = &plan->findings[i].fix;

        for (struct hazard_option *o = fix->options; o < fix->options + fix->n_options; o++) {
            if (scenario_flink_has_xrs(o->value) && strcmp(o->value, "-Xrs") != 0) {
                (void)snprintf(o->value, sizeof(o->value), "YOUR-JVM-OPTIONS -Xrs");
            }
        }
    }
}

void advice_hide_jvm_options(struct advice *advice)
{
    hide_jvm_options(&advice->plan);
    hide_jvm_options(&advice->changes);
}
