// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps of the advice, in order.
#include <string.h>

#include "advisor/advise/choice.h"
#include "advisor/advise/duplicates.h"
#include "advisor/advise/plan.h"
#include "advisor/advise/recovery.h"
#include "advisor/advise/tuning.h"
#include "advisor/advise/withhold.h"

// Half of what counts as clear, because other seeds could make such a difference clear.
static bool is_notable(const struct results_difference *difference, double increase)
{
    return increase > 0 && increase >= RESULTS_CLEAR_SHARE / 2 * fabs(difference->baseline_mean);
}

// A few large savings can make the mean uncertain although most runs cost more.
static bool is_probable_increase(const struct results_difference *difference)
{
    return difference->n > 1 && difference->mean > 0 &&
           (is_notable(difference, difference->median) ||
            (difference->interval.low > 0 && is_notable(difference, difference->mean)));
}

static bool has_cost(const struct advice_effect *effect)
{
    const struct results_comparison *change = &effect->change;
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    if (effect->is_worse || change->bad.after > change->bad.before ||
        change->hung.after > change->hung.before || change->wrong.after > change->wrong.before) {
        return true;
    }
    // A job that fails early seems cheap, so fewer failures excuse all but a clear rise in delay.
    if (results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER) {
        return delay->clear && delay->mean > 0;
    }
    return is_probable_increase(delay) ||
           is_probable_increase(&change->costs[RESULTS_COST_LOST_WORK]);
}

static void judge_effect(struct advice_effect *effect)
{
    const struct results_difference *costs = effect->change.costs;
    const struct results_difference *delay = &costs[RESULTS_COST_EFFECTIVE_DELAY];
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        effect->claims[cost] = claim_of_cost(&costs[cost]);
    }
    const bool is_work = delay->mean <= 0 || (delay->interval.low <= 0 &&
                                              costs[RESULTS_COST_LOST_WORK].interval.low > 0);
    effect->has_cost = has_cost(effect);
    effect->cost = is_work ? RESULTS_COST_LOST_WORK : RESULTS_COST_EFFECTIVE_DELAY;
    effect->is_cost_certain = costs[effect->cost].interval.low > 0;
}

void advice_measure(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    unsigned types = advise_usual_types(job) | job->input.rates.types;
    struct advise_trials current = advise_simulate(job, &(struct advise_variant){0}, types);
    struct advise_trials recommended =
        advise_simulate(job, &(struct advise_variant){.plan = &advice->plan}, types);
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->effects[type] = (struct advice_effect){
            .current = advise_summarize(job, current.of[type]),
            .recommended = advise_summarize(job, recommended.of[type]),
            .change = advise_compare(job, current.of[type], recommended.of[type]),
            .is_worse =
                advise_does_harm(job, ADVISE_HARM_DELAY, current.of[type], recommended.of[type])};
        judge_effect(&advice->effects[type]);
    }
    const struct advise_trial *own = current.of[SCENARIO_FAILURE_SCENARIO];
    results_fault_counts_release(&advice->faults);
    for (uint64_t i = 0; own != NULL && own->records != NULL && i < own->jobs[0]->n; i++) {
        results_fault_counts_add(&advice->faults, &own->records[i]);
    }
}

static void choose_plan_without_job(struct advice *advice)
{
    advice_build_plan(advice, &advice->choice, &advice->plan);
    if (advice_lacks_output_test(advice)) {
        const uint32_t n_fixes = advice->plan.n_findings;
        advice_keep_required_fixes(advice, &advice->choice);
        advice_build_plan(advice, &advice->choice, &advice->plan);
        advice->omits_untested_fixes = advice->plan.n_findings < n_fixes;
    }
}

enum advise_status advice_find(struct advice *advice, const struct advise_input *input)
{
    struct advise_job *job = &advice->job;
    memset(advice, 0, sizeof(*advice));
    if (advise_job_open(job, input) != ADVISE_OK) {
        return job->status;
    }
    hazard_lint(&job->context, &advice->findings);
    if (input->path == NULL) {
        choose_plan_without_job(advice);
        advice_review_plan(advice);
        return job->status;
    }
    advice_choose_plan(advice);
    advice_tune(advice);
    advice_measure(advice);
    advice_measure_recovery(advice);
    advice_review_plan(advice);
    advice_review_runs(advice);
    advice_weigh_duplicates(advice, &advice->plan, input->command);
    if (advice->duplicates.choice.status != SINK_EXCHANGE_UNSTATED) {
        advice_find_alternatives(advice);
    }
    advice->month_current = advice_estimate_month(advice, &(struct advise_variant){0});
    advice->month_recommended =
        advice_estimate_month(advice, &(struct advise_variant){.plan = &advice->plan});
    advice_find_remedies(advice);
    return job->status;
}

enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input)
{
    memset(advice, 0, sizeof(*advice));
    if (advise_job_open(&advice->job, input) == ADVISE_OK) {
        advice_choose_plan(advice);
        advice_tune(advice);
    }
    return advice->job.status;
}
