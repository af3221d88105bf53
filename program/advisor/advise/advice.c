// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/advice.h"

#include <stdlib.h>

#include "advisor/advise/experiments/sequence.h"
#include "util/array.h"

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

// A fix that needs a held one has no record of its own, and neither has one that was not tested.
bool advice_holds(const struct advice *advice, const struct hazard *hazard)
{
    const struct advice_withheld *withheld = advice_find_withheld(advice, hazard);
    if (withheld != NULL) {
        return withheld->is_held;
    }
    const bool is_untested = (hazard_job_has(&advice->job.context.job, JOB_UNSTATED_EXCHANGE) ||
                              advice_lacks_output_test(advice)) &&
                             hazard->benefit != NULL && !hazard->is_manual && !hazard->loses_rows;
    return (is_untested || hazard_report_find(&advice->accepted_plan, hazard) != NULL) &&
           hazard_report_find(&advice->plan, hazard) == NULL;
}

bool advice_lacks_output_test(const struct advice *advice)
{
    return advice->job.input.path == NULL && hazard_forbids_duplicates(&advice->job.context);
}

void advice_withhold(struct advice *advice, const struct advice_withheld *withheld)
{
    UTIL_ARRAY_RESERVE(advice->withheld, advice->withheld_capacity, advice->n_withheld + 1);
    advice->withheld[advice->n_withheld++] = *withheld;
}

void advice_explain_withheld(const struct advice_withheld *withheld, struct results_text *text)
{
    static const char *const clauses[] = {[ADVISE_HARM_WRONG_OUTPUT] = "it leads to wrong output",
                                          [ADVISE_HARM_SECOND_COMMIT] = "it can duplicate rows",
                                          [ADVISE_HARM_FAILURES] = "more runs then fail or hang",
                                          [ADVISE_HARM_DELAY] = "it adds delay or lost work",
                                          [ADVISE_HARM_ANY_BAD_RUN] = "more runs then end badly"};
    if (withheld->harm != ADVISE_HARM_SLOWER) {
        results_text_format(text, "%s %s", clauses[withheld->harm],
                            scenario_failure_occasion(withheld->failure).text);
    } else if (isinf(withheld->slowdown)) {
        results_text_add(text, "runs without a failure then reach the time limit");
    } else if (withheld->slowdown < 1) {
        results_text_format(text, "it makes every run %.0f%% slower", 100 * withheld->slowdown);
    } else {
        results_text_format(text, "every run then takes %.1f times as long",
                            1 + withheld->slowdown);
    }
}

uint32_t advice_count_options(const struct advice *advice)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_fix *fix = &advice->plan.findings[i].fix;
        for (uint32_t k = 0; k < fix->n_options; k++) {
            n += hazard_plan_sets_again(&advice->plan, &fix->options[k]) ? 0 : 1;
        }
    }
    return n;
}

// --- the effects ---------------------------------------------------------------------------------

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

bool advice_is_worse_type(const struct advice *advice, bool is_recommended,
                          enum scenario_failure_type type, enum scenario_failure_type other)
{
    const struct advice_effect *a = &advice->effects[type];
    const struct advice_effect *b = &advice->effects[other];
    return is_recommended ? is_worse(&a->recommended, &b->recommended)
                          : is_worse(&a->current, &b->current);
}

bool advice_has_type(const struct advice *advice, enum scenario_failure_type type)
{
    unsigned types = advise_usual_types(&advice->job) | advice->job.input.rates.types;
    return type != SCENARIO_FAILURE_NONE && (types & ADVISE_ONLY(type)) != 0;
}

enum scenario_failure_type advice_worst_type(const struct advice *advice, bool is_recommended)
{
    enum scenario_failure_type worst = SCENARIO_FAILURE_KILLED;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) &&
            advice_is_worse_type(advice, is_recommended, type, worst)) {
            worst = type;
        }
    }
    return worst;
}

enum scenario_failure_type advice_most_frequent_type(const struct advice *advice,
                                                     bool is_recommended)
{
    enum scenario_failure_type frequent = advice_worst_type(advice, is_recommended);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct advice_effect *a = &advice->effects[type];
        const struct advice_effect *b = &advice->effects[frequent];
        if (is_recommended ? a->recommended.outcomes.bad > b->recommended.outcomes.bad
                           : a->current.outcomes.bad > b->current.outcomes.bad) {
            frequent = type;
        }
    }
    return frequent;
}

// --- a month -------------------------------------------------------------------------------------

int64_t advice_duration_ns(const struct advice *advice)
{
    const struct results_spread *duration =
        &advice->effects[SCENARIO_FAILURE_NONE].current.costs[RESULTS_COST_FAULTLESS];
    return duration->n > 0 ? advise_whole(duration->mean) : 0;
}

int64_t advice_period_ns(const struct advice *advice)
{
    int64_t given_ns = advice->job.input.rates.period_ns;
    return given_ns > 0 ? given_ns
                        : (advice_duration_ns(advice) / ASSUMED_PERIOD_NS + 1) * ASSUMED_PERIOD_NS;
}

struct advise_monthly advice_estimate_month(struct advice *advice,
                                            const struct advise_variant *variant)
{
    struct advise_job *job = &advice->job;
    const struct model_cluster *cluster = &job->scenario.config.cluster;
    const int64_t duration = advice_duration_ns(advice);
    const uint64_t slots = (uint64_t)cluster->workers * cluster->slots;
    const struct advise_schedule schedule = {advice_period_ns(advice), &duration, &cluster->workers,
                                             &slots};
    struct advise_monthly month = {.runs = 0};
    if (job->input.rates.types != 0 && duration > 0) {
        advise_monthly_estimate(job, variant, &schedule, &month);
    }
    return month;
}

double advice_weigh_delay(const struct advice *advice, enum scenario_failure_type type,
                          double delay_ns)
{
    const struct advise_monthly *month = &advice->month_recommended;
    return month->runs > 0 ? month->failures_of[type] * delay_ns : delay_ns;
}

enum scenario_failure_type advice_costliest_type(const struct advice *advice)
{
    enum scenario_failure_type costliest = SCENARIO_FAILURE_NONE;
    double largest_ns = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_summary *summary = &advice->effects[type].recommended;
        double delay_ns =
            advice_weigh_delay(advice, type, summary->costs[RESULTS_COST_EFFECTIVE_DELAY].mean);
        if (scenario_failure_info(type)->action != NULL && delay_ns > largest_ns) {
            costliest = type;
            largest_ns = delay_ns;
        }
    }
    return costliest;
}

bool advice_exceeds_exposure(const struct advice *advice)
{
    const struct advise_job *job = &advice->job;
    return advise_exposure_of(&job->input.rates, advice_duration_ns(advice),
                              job->scenario.config.cluster.workers)
               .total > ADVISE_SEQUENCE_EXPOSURE_MAX;
}

void advice_release(struct advice *advice)
{
    hazard_report_release(&advice->findings);
    hazard_report_release(&advice->plan);
    hazard_report_release(&advice->accepted_plan);
    sink_choice_release(&advice->duplicates.choice);
    hazard_report_release(&advice->changes);
    hazard_report_release(&advice->risks);
    results_fault_counts_release(&advice->faults);
    free(advice->withheld);
    advice->withheld = NULL;
    advise_job_release(&advice->job);
}

struct claim advice_monthly_claim(const struct advice *advice, enum advise_total total)
{
    const struct advise_monthly *before = &advice->month_current;
    const struct advise_monthly *after = &advice->month_recommended;
    return claim_of_estimates(before->totals[total], before->margins[total], after->totals[total],
                              after->margins[total]);
}
