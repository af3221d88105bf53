// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proposes the fixes. The catalogue (hazards/) derives them from the job and its
// configuration, until no rule asks for another one. A rule needs no run that shows its problem,
// because a few dozen runs miss rare failures. Only the heap, the restart limit and the
// duration of the run without a failure are measured.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fixes/dependents.h"
#include "fixes/proposal.h"
#include "hazards/check.h"
#include "hazards/heap.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "sim/assert.h"
#include "util/allocate.h"

#define NONE SCENARIO_FAILURE_NONE
#define RESTART_TEST_RUNS 320u

static uint32_t index_of(const struct hazard *rule)
{
    uint32_t index = 0;

    while (hazard_at(index) != rule) {
        index++;
    }
    SIM_ALWAYS(index < PROPOSAL_RULES_MAX);
    return index;
}

bool proposal_rules_have(const struct proposal_rules *rules, const struct hazard *rule)
{
    const uint32_t index = index_of(rule);

    return (rules->bits[index / 64] >> index % 64 & 1) != 0;
}

struct proposal_rules proposal_rules_set(struct proposal_rules rules, const struct hazard *rule,
                                         bool is_member)
{
    const uint32_t index = index_of(rule);
    const uint64_t bit = UINT64_C(1) << index % 64;

    rules.bits[index / 64] =
        is_member ? rules.bits[index / 64] | bit : rules.bits[index / 64] & ~bit;
    return rules;
}

// --- the plan of a choice ------------------------------------------------------------------------

// The table cannot weigh a fix for damage that no run shows: it would see only the fix's cost.
static bool prevents_unseen_damage(const struct hazard *hazard)
{
    return hazard->fix != NULL && hazard->severity != HAZARD_NOTE && !hazard_is_simulated(hazard);
}

// Anything is better than a job that Flink rejects, or one that a recovery damages.
bool proposal_requires(const struct proposal *proposal, const struct hazard *hazard)
{
    const struct hazard_context *context = &proposal->job->context;
    // No run shows the rows that a resubmission repeats in such a sink.
    const bool guards_unknown_sink = hazard == hazard_of_root(MODEL_ROOT_RESUBMITTED) &&
                                     hazard_has_unknown_sink(context) &&
                                     hazard_forbids_duplicates(context);

    return hazard->loses_rows || hazard->rules_out_recovery || hazard->prevents_start ||
           prevents_unseen_damage(hazard) || guards_unknown_sink ||
           hazard == hazard_of_root(proposal->job->scenario.config.rejection);
}

static bool skips(const struct proposal *proposal, const struct proposal_choice *choice,
                  const struct hazard *hazard)
{
    for (uint32_t i = 0; i < choice->n_left_out; i++) {
        if (choice->left_out[i] == hazard) {
            return true;
        }
    }
    return (choice->lacks_recovery && hazard->enables_recovery) ||
           proposal_rules_have(&choice->withheld, hazard) ||
           (choice->keeps_restart_strategy && hazard == hazard_find("NO-RESTART")) ||
           (!choice->has_fixes && !proposal_requires(proposal, hazard));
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
                                      const struct proposal_choice *choice,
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

static void add_fixes(const struct proposal *proposal, const struct hazard_context *context,
                      const struct proposal_choice *choice, struct hazard_report *plan)
{
    const struct hazard **skipped = util_calloc((size_t)hazard_count() + 1, sizeof(void *));
    const struct hazard *restart = hazard_find("NO-RESTART");
    const struct hazard *suspension = hazard_find("ZOOKEEPER-BREAK");
    const struct hazard *delay = hazard_find("RESTART-DELAY");

    for (uint32_t i = 0, n = 0; i < hazard_count(); i++) {
        if (skips(proposal, choice, hazard_at(i))) {
            skipped[n++] = hazard_at(i);
        }
    }
    if (choice->lacks_recovery) {
        disable_recovery(context, plan);
    }
    if (!skips(proposal, choice, restart) && hazard_restart_limit_is_low(context)) {
        add_remedy(context, restart, plan);
    }
    hazard_plan_extend(context, skipped, plan);
    if (!skips(proposal, choice, suspension) && pause_suspends_connection(context, choice, plan)) {
        add_remedy(context, suspension, plan);
    }
    if (!skips(proposal, choice, delay) && choice->delays_restarts) {
        add_remedy(context, delay, plan);
    }
    free((void *)skipped);
}

// The timeouts come first, because other fixes follow from them. They are then moved to the end.
void proposal_build_plan(const struct proposal *proposal, const struct proposal_choice *choice,
                       struct hazard_report *plan)
{
    struct hazard_context context = proposal->job->context;
    struct hazard_finding timeouts;

    context.job.needs_parallelism = choice->raises_parallelism;
    context.job.fixed_parallelism = choice->fixed_parallelism;
    context.unsuppressed = choice->ignores_comment ? hazard_find("RECOVERY-OFF") : NULL;
    hazard_report_release(plan);
    add_fixes(proposal, &context, choice, plan);
    advise_timeouts_fix(&context, plan, &choice->timeouts, &timeouts);
    if (timeouts.fix.n_options == 0 || skips(proposal, choice, timeouts.hazard)) {
        return;
    }
    hazard_report_release(plan);
    hazard_report_add(plan, &timeouts);
    add_fixes(proposal, &context, choice, plan);
    advise_timeouts_complete(&context, plan, &timeouts);
    memmove(plan->findings, plan->findings + 1, (plan->n_findings - 1) * sizeof(*plan->findings));
    plan->findings[plan->n_findings - 1] = timeouts;
}

// --- what is measured ----------------------------------------------------------------------------

struct advise_cells proposal_simulate(struct proposal *proposal,
                                      const struct proposal_choice *choice,
                                      struct advise_variant variant, unsigned types)
{
    struct hazard_report plan = {0};

    proposal_build_plan(proposal, choice, &plan);
    variant.plan = &plan;
    const struct advise_cells cells = advise_simulate(proposal->job, &variant, types);

    hazard_report_release(&plan);
    return cells;
}

static const struct advise_cell *try_usual(struct proposal *proposal,
                                           const struct proposal_choice *choice, uint32_t runs)
{
    const struct advise_variant variant = {.runs = runs};

    return proposal_simulate(proposal, choice, variant, ADVISE_ONLY(NONE)).of[NONE];
}

static double slowdown_of(struct proposal *proposal, const struct proposal_choice *choice)
{
    const uint32_t runs = advise_few_runs(proposal->job);
    const struct advise_cell *before = try_usual(proposal, &(struct proposal_choice){0}, runs);

    return advise_slowdown(proposal->job, before, try_usual(proposal, choice, runs));
}

// The catalogue only estimates the heap, and knows nothing of snapshots that wait for the storage.
// What the runs need corrects the estimate, until the plan fits or no longer changes.
static void fit_heap(struct proposal *proposal)
{
    struct advise_job *job = proposal->job;

    for (uint32_t round = 0; round < HAZARD_PAUSES; round++) {
        const struct run_spread heap =
            advise_summarize(job, try_usual(proposal, &proposal->choice, advise_few_runs(job)))
                .costs[RUN_COST_HEAP];

        proposal_build_plan(proposal, &proposal->choice, &proposal->plan);
        const struct hazard_context context = proposal_context(proposal);
        const int64_t pause_ns = hazard_lookup(&context, CONFIG_MASTER, KEY_MIN_PAUSE).number;

        if (heap.n == 0 || (uint64_t)heap.max <= hazard_heap_limit_bytes(&context) ||
            (uint64_t)heap.max <= hazard_job_heap_bytes(&job->context.job, pause_ns)) {
            break;
        }
        hazard_job_observe_heap(&job->context.job, pause_ns, (uint64_t)heap.max);
    }
}

// Every cell keeps the scenario's faults of TaskManagers, and these can use up the restart limit.
static void fit_restart_limit(struct proposal *proposal)
{
    static const int64_t limits[] = {HAZARD_RESTART_LIMITS};
    struct advise_job *job = proposal->job;

    for (size_t i = 0;
         scenario_count_kept_faults(&job->scenario) > 0 && i < sizeof(limits) / sizeof(limits[0]);
         i++) {
        const struct advise_cell *cell = try_usual(proposal, &proposal->choice, RESTART_TEST_RUNS);

        if (advise_summarize(job, cell).outcomes.causes.runs[MODEL_ROOT_NO_RESTART] == 0) {
            break;
        }
        job->context.job.needed_restarts = limits[i];
    }
}

// One parallelism for all stages can leave a long stage with a last wave on a few slots. The
// neighbouring multiples of the slots have no such wave.
static void fit_parallelism(struct proposal *proposal)
{
    const struct hazard_job *job = &proposal->job->context.job;
    const uint64_t slots = (uint64_t)job->workers * job->slots;

    proposal->choice.raises_parallelism =
        slowdown_of(proposal, &proposal->choice) > STATS_SLOWDOWN_MAX;
    if (slots == 0 || job->auto_parallelism <= slots || hazard_job_has(job, JOB_UNSCALED_STAGE)) {
        return;
    }
    const uint64_t below = job->auto_parallelism / slots * slots;
    double least = slowdown_of(proposal, &proposal->choice);

    for (uint64_t subtasks = below; least > STATS_SAME_DURATION && subtasks <= below + slots &&
                                    subtasks <= RECOUP_PARALLELISM_MAX;
         subtasks += slots) {
        struct proposal_choice other = proposal->choice;

        other.fixed_parallelism = (uint32_t)subtasks;
        const double slowdown = slowdown_of(proposal, &other);

        if (slowdown < least - STATS_SAME_DURATION) {
            proposal->choice = other;
            least = slowdown;
        }
    }
}

static struct proposal_choice leave_out(struct proposal_choice choice, const struct hazard *hazard)
{
    if (choice.n_left_out < PROPOSAL_LEFT_OUT_MAX) {
        choice.left_out[choice.n_left_out++] = hazard;
    }
    return choice;
}

// Job recovery is not enabled without the fix of an error that it brings in.
static struct proposal_choice leave_out_fix(const struct proposal *proposal,
                                          const struct hazard_finding *finding)
{
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    const struct proposal_choice disabled = leave_out(proposal->choice, recovery);
    struct hazard_report plan = {0};

    proposal_build_plan(proposal, &disabled, &plan);
    const bool comes_with_recovery = hazard_report_find(&plan, finding->hazard) == NULL;
    const bool is_needed = finding->severity == HAZARD_ERROR || finding->hazard->loses_rows;

    hazard_report_release(&plan);
    if (comes_with_recovery && is_needed) {
        return leave_out(disabled, finding->hazard);
    }
    return proposal_requires(proposal, finding->hazard)
               ? proposal->choice
               : leave_out(proposal->choice, finding->hazard);
}

// The later fixes of a plan follow from the earlier ones, so they are tried first.
static void leave_out_slow_fixes(struct proposal *proposal)
{
    double slowdown = slowdown_of(proposal, &proposal->choice);
    struct hazard_report plan = {0};

    proposal_build_plan(proposal, &proposal->choice, &plan);
    for (uint32_t i = plan.n_findings; slowdown > STATS_SLOWDOWN_MAX && i-- > 0;) {
        const struct proposal_choice without = leave_out_fix(proposal, &plan.findings[i]);
        const double left = slowdown_of(proposal, &without);

        if (left < fmax(STATS_SLOWDOWN_MAX, slowdown / 2)) {
            proposal->choice = without;
            slowdown = left;
        }
    }
    hazard_report_release(&plan);
}

void proposal_make(struct proposal *proposal, const struct scenario_sweep *sweep)
{
    struct advise_job *job = proposal->job;

    hazard_lint(&job->context, &proposal->findings);
    proposal->choice.has_fixes = true;
    proposal->choice.keeps_restart_strategy = advise_varies_restart_strategy(&job->context, sweep);
    if (job->input.path != NULL) {
        if (!advise_has_unlisted_timeout(sweep)) {
            proposal->choice.timeouts = advise_fit_tolerances(job);
        }
        fit_restart_limit(proposal);
        fit_heap(proposal);
        fit_parallelism(proposal);
        leave_out_slow_fixes(proposal);
    }
    proposal_build_plan(proposal, &proposal->choice, &proposal->plan);
}

void proposal_release(struct proposal *proposal)
{
    hazard_report_release(&proposal->findings);
    hazard_report_release(&proposal->plan);
    *proposal = (struct proposal){.job = proposal->job};
}

struct hazard_context proposal_context(const struct proposal *proposal)
{
    struct hazard_context context = proposal->job->context;

    context.applied = &proposal->plan;
    return context;
}

uint32_t proposal_count_fixes(const struct hazard_report *plan)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_finding *finding = &plan->findings[i];

        n += finding->hazard != hazard_find("TUNING") && hazard_plan_keeps(plan, &finding->fix);
    }
    return n;
}
