// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/advice.h"

#include <stdlib.h>
#include <string.h>

#include "advisor/advise/plan.h"
#include "advisor/advise/sequence.h"
#include "advisor/advise/tuning.h"

#define ASSUMED_PERIOD_NS NS_PER_DAY

struct hazard_context advice_context_with_plan(const struct advice *advice)
{
    struct hazard_context context = advice->job.context;
    context.applied = &advice->plan;
    return context;
}

const struct advice_withheld *advice_find_withheld(const struct advice *advice,
                                                   const struct hazard *hazard)
{
    for (uint32_t i = 0; i < advice->n_withheld; i++) {
        if (advice->withheld[i].finding.hazard == hazard) {
            return &advice->withheld[i];
        }
    }
    return NULL;
}

uint32_t advice_count_options(const struct advice *advice)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        n += advice->plan.findings[i].fix.n_options;
    }
    return n;
}

// --- the effects ---------------------------------------------------------------------------------

void advice_measure(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    struct advise_trials current =
        advise_simulate(job, &(struct advise_variant){0}, ADVISE_ALL_TYPES);
    struct advise_trials recommended =
        advise_simulate(job, &(struct advise_variant){.plan = &advice->plan}, ADVISE_ALL_TYPES);
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        advice->effects[type] = (struct advice_effect){
            .current = advise_summarize(job, current.of[type]),
            .recommended = advise_summarize(job, recommended.of[type]),
            .change = advise_compare(job, current.of[type], recommended.of[type])};
    }
}

static bool is_worse(const struct results_summary *a, const struct results_summary *b)
{
    uint32_t wrong_a = a->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    uint32_t wrong_b = b->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    if (wrong_a != wrong_b) {
        return wrong_a > wrong_b;
    }
    return a->outcomes.runs > 0 && results_rank(results_outcomes_bad_share(&a->outcomes),
                                                a->costs[RESULTS_COST_EFFECTIVE_DELAY].mean,
                                                results_outcomes_bad_share(&b->outcomes),
                                                b->costs[RESULTS_COST_EFFECTIVE_DELAY].mean) > 0;
}

enum scenario_failure_type advice_worst_type(const struct advice *advice, bool is_recommended)
{
    enum scenario_failure_type worst = SCENARIO_FAILURE_KILLED;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_NONE; type++) {
        const struct advice_effect *a = &advice->effects[type];
        const struct advice_effect *b = &advice->effects[worst];
        if (is_recommended ? is_worse(&a->recommended, &b->recommended)
                           : is_worse(&a->current, &b->current)) {
            worst = type;
        }
    }
    return worst;
}

// Half of what counts as clear, because other seeds could make such a difference clear.
static bool is_notable(const struct results_difference *difference, double increase)
{
    return increase > 0 && increase >= RESULTS_CLEAR_SHARE / 2 * fabs(difference->baseline_mean);
}

bool advice_is_usual_increase(const struct results_difference *difference)
{
    return difference->n > 1 && difference->interval.high > 0 &&
           is_notable(difference, difference->median);
}

static bool is_probable_increase(const struct results_difference *difference)
{
    return advice_is_usual_increase(difference) ||
           (difference->n > 1 && difference->interval.low > 0 &&
            is_notable(difference, difference->mean));
}

bool advice_has_cost(const struct advice *advice, enum scenario_failure_type type)
{
    const struct results_comparison *change = &advice->effects[type].change;
    if (change->bad.after > change->bad.before || change->hung.after > change->hung.before ||
        change->wrong.after > change->wrong.before || advice_is_harmful(change)) {
        return true;
    }
    return results_judge_outcomes(change) != RESULTS_CLEARLY_BETTER &&
           (is_probable_increase(&change->costs[RESULTS_COST_EFFECTIVE_DELAY]) ||
            is_probable_increase(&change->costs[RESULTS_COST_LOST_WORK]));
}

// --- a month -------------------------------------------------------------------------------------

static int64_t duration_ns(const struct advice *advice)
{
    const struct results_spread *duration =
        &advice->effects[SCENARIO_FAILURE_NONE].current.costs[RESULTS_COST_FAULTLESS];
    return duration->n > 0 ? advise_whole(duration->mean) : 0;
}

int64_t advice_period_ns(const struct advice *advice)
{
    int64_t given_ns = advice->job.input.rates.period_ns;
    return given_ns > 0 ? given_ns
                        : (duration_ns(advice) / ASSUMED_PERIOD_NS + 1) * ASSUMED_PERIOD_NS;
}

bool advice_exceeds_exposure(const struct advice *advice)
{
    const struct advise_job *job = &advice->job;
    return advise_exposure_of(&job->input.rates, duration_ns(advice),
                              job->scenario.config.cluster.workers)
               .total > ADVISE_SEQUENCE_EXPOSURE_MAX;
}

static void estimate_month(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct model_cluster *cluster = &job->scenario.config.cluster;
    const int64_t duration = duration_ns(advice);
    const uint64_t slots = (uint64_t)cluster->workers * cluster->slots;
    const struct advise_schedule schedule = {advice_period_ns(advice), &duration, &cluster->workers,
                                             &slots};
    if (job->input.rates.types != 0 && duration > 0) {
        advise_monthly_estimate(job, &(struct advise_variant){0}, &schedule,
                                &advice->month_current);
        advise_monthly_estimate(job, &(struct advise_variant){.plan = &advice->plan}, &schedule,
                                &advice->month_recommended);
    }
}

// --- the whole -----------------------------------------------------------------------------------

enum advise_status advice_find(struct advice *advice, const struct advise_input *input)
{
    struct advise_job *job = &advice->job;
    memset(advice, 0, sizeof(*advice));
    if (advise_job_open(job, input) != ADVISE_OK) {
        return job->status;
    }
    (void)advise_job_check(job, hazard_lint(&job->context, &advice->findings));
    if (input->path == NULL) {
        advice_build_plan(advice, &(struct advice_choice){.shortens_flush = false}, &advice->plan);
        advice_review_plan(advice);
        return job->status;
    }
    advice_choose_plan(advice);
    advice_tune(advice);
    advice_measure(advice);
    advice_review_plan(advice);
    advice_review_runs(advice);
    advice_find_alternatives(advice);
    estimate_month(advice);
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

void advice_release(struct advice *advice)
{
    hazard_report_release(&advice->findings);
    hazard_report_release(&advice->plan);
    hazard_report_release(&advice->changes);
    hazard_report_release(&advice->risks);
    free(advice->withheld);
    advice->withheld = NULL;
    advise_job_release(&advice->job);
}
