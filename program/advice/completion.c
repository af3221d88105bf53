// SPDX-License-Identifier: GPL-3.0-or-later
//
// The fixes that only the advice proposes. A sweep makes neither their runs nor their assumptions,
// so `sweep` and `advise` tune the same configurations.
#include <math.h>

#include "advice/advice.h"
#include "fixes/cells/sequence.h"
#include "hazards/keys.h"

#define CHEAP_PARALLELISM 100u // of the largest stage

// Whether a change is below a share of the baseline by twice its margin of 95%.
static bool stays_below(const struct stats_difference *change, double share)
{
    const double width = change->any ? change->interval.high - change->interval.low : 0;

    return change->n == 0 || change->mean + width <= share * fabs(change->baseline_mean);
}

struct delay_test {
    struct advise_cells before, after;
};

// Simulates the choice without and with the restart delay.
static struct delay_test simulate_both(struct proposal *proposal, struct advise_variant variant,
                                       unsigned types)
{
    struct proposal_choice delayed = proposal->choice;

    delayed.delays_restarts = true;
    const struct advise_cells before =
        proposal_simulate(proposal, &proposal->choice, variant, types);

    return (struct delay_test){before, proposal_simulate(proposal, &delayed, variant, types)};
}

// A few runs settle a type only if the change stays below `share`. They never reject the delay,
// because its gain can lie in rare runs. `set` is as in struct advise_variant.
static struct delay_test test_restart_delay(struct proposal *proposal, unsigned types, double share,
                                            const char *set)
{
    struct advise_job *job = proposal->job;
    struct delay_test test = simulate_both(
        proposal, (struct advise_variant){.runs = advise_few_runs(job), .set = set}, types);
    unsigned open = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct stats_comparison change =
            advise_compare(job, test.before.of[type], test.after.of[type]);

        if (!stays_below(&change.costs[RUN_COST_EFFECTIVE_DELAY], share) ||
            !stays_below(&change.costs[RUN_COST_LOST_WORK], STATS_CLEAR_SHARE)) {
            open |= ADVISE_ONLY(type);
        }
    }
    const struct delay_test more = simulate_both(
        proposal, (struct advise_variant){.runs = advise_many_runs(job), .set = set}, open);

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (more.before.of[type] != NULL) {
            test.before.of[type] = more.before.of[type];
            test.after.of[type] = more.after.of[type];
        }
    }
    return test;
}

// Many jobs gain about as much as a clear change needs, and the seed should not decide for them.
// Within a narrow interval, neither answer is much better, so only cheap runs are worth making.
static bool is_close_call(struct advise_job *job, const struct delay_test *gain)
{
    const enum scenario_failure_type lost = SCENARIO_FAILURE_WORKER_LOST;
    const struct stats_difference change =
        advise_compare(job, gain->before.of[lost], gain->after.of[lost])
            .costs[RUN_COST_EFFECTIVE_DELAY];
    const double limit_ns = -STATS_CLEAR_SHARE * fabs(change.baseline_mean);

    return change.any && change.interval.low < limit_ns && change.interval.high > limit_ns &&
           (change.interval.high - change.interval.low > -limit_ns ||
            job->context.job.max_parallelism <= CHEAP_PARALLELISM);
}

// The delay gains only if subtasks are long, and every other restart pays for it.
static bool restart_delay_helps(struct proposal *proposal)
{
    const enum scenario_failure_type lost = SCENARIO_FAILURE_WORKER_LOST;
    struct advise_job *job = proposal->job;
    // Only a new JobManager reads the event log, and writing it is most of a run's CPU time.
    const bool needs_log =
        job->fleet.has_own_faults || scenario_count_kept_faults(&job->scenario) > 0;
    const char *set = needs_log ? NULL : "config." KEY_RECOVERY "=false";
    struct delay_test gain =
        test_restart_delay(proposal, ADVISE_ONLY(lost), -STATS_CLEAR_SHARE, set);

    if (is_close_call(job, &gain)) {
        gain = simulate_both(proposal,
                             (struct advise_variant){.runs = advise_most_runs(job), .set = set},
                             ADVISE_ONLY(lost));
    }
    const struct rating rating =
        advise_rate(job, gain.before.of[lost], gain.after.of[lost],
                    (struct rating_terms){.measures = RATING_ONLY(RATING_DELAY)});

    if (rating.of[RATING_DELAY].state != CLAIM_BETTER) {
        return false;
    }
    const struct delay_test harm =
        test_restart_delay(proposal, advise_tested_types(job), STATS_CLEAR_SHARE, NULL);

    return advise_find_harm(job, &harm.before, &harm.after, false) == SCENARIO_FAILURE_COUNT;
}

static bool can_delay_restarts(const struct proposal *proposal)
{
    struct proposal_choice delayed = proposal->choice;
    struct hazard_report plan = {0};

    delayed.delays_restarts = true;
    proposal_build_plan(proposal, &delayed, &plan);
    const bool has_fix = hazard_report_find(&plan, hazard_find("RESTART-DELAY")) != NULL;

    hazard_report_release(&plan);
    return has_fix;
}

void advice_complete_proposal(struct advice *advice)
{
    struct proposal *proposal = &advice->proposal;
    struct advise_job *job = proposal->job;
    const struct advise_exposure hour =
        advise_exposure_of(&job->input.rates, NS_PER_HOUR, job->context.job.workers);

    job->context.job.losses_per_hour =
        hour.total - hour.of[SCENARIO_FAILURE_KILLED] - hour.of[SCENARIO_FAILURE_STOPPED];
    proposal->choice.delays_restarts =
        can_delay_restarts(proposal) && restart_delay_helps(proposal);
    proposal_build_plan(proposal, &proposal->choice, &proposal->plan);
}

void advice_propose(struct advice *advice)
{
    advice->proposal.job = &advice->job;
    proposal_make(&advice->proposal, NULL);
    advice_complete_proposal(advice);
}
