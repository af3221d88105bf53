// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/advice.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fixes/cells/sequence.h"
#include "hazards/check.h"
#include "loader/flink_keys.h"
#include "loader/metrics.h"
#include "util/array.h"

#define ASSUMED_PERIOD_NS NS_PER_DAY

struct hazard_context advice_context_with_plan(const struct advice *advice)
{
    struct hazard_context context = advice->job.context;
    context.applied = &advice->plan;
    return context;
}

bool advice_recovers_with(const struct advice *advice, const struct hazard_report *plan)
{
    struct hazard_context context = advice->job.context;

    context.applied = plan;
    return hazard_recovers(&(struct hazard_check){.context = &context});
}

bool advice_lacks_output_test(const struct advice *advice)
{
    return advice->job.input.path == NULL && hazard_forbids_duplicates(&advice->job.context);
}

bool advice_can_be_checked(const struct advice *advice)
{
    const struct advise_input *input = &advice->job.input;

    return input->path != NULL && !input->is_in_fleet && !advice->job.replaces_profile &&
           (input->overrides == NULL || input->overrides->text == NULL);
}

bool advice_accepts_duplicates(const struct advice *advice)
{
    return advice->job.input.accepts_duplicates ||
           scenario_accepts_duplicates(&advice->job.scenario);
}

bool advice_guards_output(const struct advice *advice)
{
    const struct hazard_context *context = &advice->job.context;

    return (hazard_can_duplicate(&context->job) || hazard_has_unknown_sink(context)) &&
           !advice_accepts_duplicates(advice);
}

struct rating advice_rate(const struct advice *advice, const struct advice_row *before,
                          const struct advice_row *after, enum scenario_failure_type type)
{
    const struct rating_terms terms = {.accepted_causes = advise_accepted_causes(&advice->job),
                                       .compares_durations =
                                           advice->compares_durations &&
                                           before->recipe.is_tuned != after->recipe.is_tuned};

    return advise_rate(&advice->job, before->cells.of[type], after->cells.of[type], terms);
}

struct rating_change advice_rate_output(const struct advice *advice,
                                        const struct advice_row *before,
                                        const struct advice_row *after,
                                        enum scenario_failure_type type)
{
    const struct rating_terms terms = {.measures = RATING_ONLY(RATING_WRONG)};

    return advise_rate(&advice->job, before->cells.of[type], after->cells.of[type], terms)
        .of[RATING_WRONG];
}

bool advice_rows_agree(const struct advice *advice, enum advice_row_id a, enum advice_row_id b)
{
    return advice->rows[a].cells.of[SCENARIO_FAILURE_NONE] ==
           advice->rows[b].cells.of[SCENARIO_FAILURE_NONE];
}

bool advice_offers_duplicates(const struct advice *advice)
{
    return !advice_rows_agree(advice, advice->with_duplicates, advice->chosen);
}

bool advice_asks_to_decide(const struct advice *advice)
{
    return advice->asks_to_decide;
}

enum ranking_status advice_status(const struct advice *advice)
{
    if (advice->job.status != ADVISE_OK) {
        return RANKING_NONE;
    }
    if (advice->plan.n_findings > 0) {
        return RANKING_CHANGE;
    }
    return advice_asks_to_decide(advice) ? RANKING_NONE : RANKING_KEEP;
}

bool advice_offers_row(const struct advice *advice, enum advice_row_id id)
{
    if (id == ADVICE_COMPACTED || id == ADVICE_HELD_BACK) {
        return id == ADVICE_COMPACTED ? advice->prefers_compaction : advice->prefers_held_back;
    }
    if (id == ADVICE_AS_WRITTEN) {
        return true;
    }
    return !advice_rows_agree(advice, id, ADVICE_AS_WRITTEN) &&
           (id == advice->chosen ||
            (id == advice->with_duplicates && advice_offers_duplicates(advice)));
}

enum choice_step advice_find_omission(const struct advice *advice, const struct hazard *hazard,
                                      enum scenario_failure_type *failure)
{
    *failure = SCENARIO_FAILURE_NONE;
    for (uint32_t i = 0; i < advice->proposal.choice.n_left_out; i++) {
        if (advice->proposal.choice.left_out[i] == hazard) {
            return CHOICE_SLOWS_JOB;
        }
    }
    if (hazard_report_find(&advice->proposal.plan, hazard) == NULL ||
        hazard_report_find(&advice->plan, hazard) != NULL) {
        return CHOICE_NOT_COMPARED;
    }
    // The search may have kept the fix, and the choice among its variants has dropped it.
    const struct advice_row *safe = &advice->rows[ADVICE_SAFE];
    const struct advice_row *row =
        safe->is_measured && hazard_report_find(&safe->plan, hazard) != NULL
            ? safe
            : &advice->rows[ADVICE_ALL_FIXES];

    *failure = choice_rules_out(row->step) ? row->failure : SCENARIO_FAILURE_NONE;
    return advice_lacks_output_test(advice) ? CHOICE_ADDS_WRONG_OUTPUT : row->step;
}

// --- the effects ---------------------------------------------------------------------------------

static bool is_worse(const struct run_summary *a, const struct run_summary *b)
{
    uint32_t wrong_a = a->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    uint32_t wrong_b = b->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    if (wrong_a != wrong_b) {
        return wrong_a > wrong_b;
    }
    return a->outcomes.runs > 0 &&
           run_rank(run_outcomes_bad_share(&a->outcomes), a->costs[RUN_COST_EFFECTIVE_DELAY].mean,
                    run_outcomes_bad_share(&b->outcomes),
                    b->costs[RUN_COST_EFFECTIVE_DELAY].mean) > 0;
}

bool advice_has_type(const struct advice *advice, enum scenario_failure_type type)
{
    return type != SCENARIO_FAILURE_NONE && advice->runs[type] > 0;
}

enum scenario_failure_type advice_worst_type(const struct advice *advice)
{
    enum scenario_failure_type worst = SCENARIO_FAILURE_KILLED;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) &&
            is_worse(&advice->effects[type].recommended, &advice->effects[worst].recommended)) {
            worst = type;
        }
    }
    return worst;
}

// --- a month -------------------------------------------------------------------------------------

int64_t advice_period_ns(const struct advice *advice)
{
    int64_t given_ns = advice->job.input.rates.period_ns;
    return given_ns > 0 ? given_ns
                        : (advice->duration_ns / ASSUMED_PERIOD_NS + 1) * ASSUMED_PERIOD_NS;
}

struct advise_monthly advice_estimate_month(struct advice *advice,
                                            const struct advise_variant *variant)
{
    struct advise_job *job = &advice->job;
    const struct model_cluster *cluster = &job->scenario.config.cluster;
    const int64_t duration = advice->duration_ns;
    const uint64_t slots = (uint64_t)cluster->workers * cluster->slots;
    const struct advise_schedule schedule = {advice_period_ns(advice), &duration, &cluster->workers,
                                             &slots};
    struct advise_monthly month = {.runs = 0};
    struct advise_variant sampled = *variant;

    sampled.runs = advise_has_history(job) && !variant->lacks_faults
                       ? advice->runs[SCENARIO_FAILURE_SCENARIO]
                       : 0;
    if (advise_has_month(job) && duration > 0) {
        advise_monthly_estimate(job, &sampled, &schedule, &month);
    }
    return month;
}

static double weigh_delay(const struct advice *advice, enum scenario_failure_type type,
                          double delay_ns)
{
    const struct advise_monthly *month = &advice->rows[advice->chosen].month;
    // The runs with a history have its failures as often as a month does.
    const double weight =
        type == SCENARIO_FAILURE_SCENARIO ? month->runs : month->failures_of[type];

    return month->runs > 0 ? weight * delay_ns : delay_ns;
}

enum scenario_failure_type advice_costliest_type(const struct advice *advice)
{
    enum scenario_failure_type costliest = SCENARIO_FAILURE_NONE;
    double largest_ns = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct run_summary *summary = &advice->effects[type].recommended;
        double delay_ns = weigh_delay(advice, type, summary->costs[RUN_COST_EFFECTIVE_DELAY].mean);
        const bool is_compared = type == SCENARIO_FAILURE_SCENARIO
                                     ? advice->rows[advice->chosen].month.failures_of[type] > 0
                                     : scenario_failure_info(type)->action != NULL;

        if (is_compared && delay_ns > largest_ns) {
            costliest = type;
            largest_ns = delay_ns;
        }
    }
    return costliest;
}

bool advice_exceeds_exposure(const struct advice *advice)
{
    const struct advise_job *job = &advice->job;
    return advise_exposure_of(&job->input.rates, advice->duration_ns,
                              job->scenario.config.cluster.workers)
               .total > ADVISE_SEQUENCE_EXPOSURE_MAX;
}

static void hide_jvm_options(struct hazard_report *plan)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        struct hazard_fix *fix = &plan->findings[i].fix;

        for (struct hazard_option *o = fix->options; o < fix->options + fix->n_options; o++) {
            if (scenario_flink_has_xrs(o->value) && strcmp(o->value, "-Xrs") != 0) {
                (void)snprintf(o->value, sizeof(o->value), HAZARD_HIDDEN_XRS);
            }
        }
    }
}

void advice_hide_jvm_options(struct advice *advice)
{
    hide_jvm_options(&advice->plan);
    hide_jvm_options(&advice->changes);
}

void advice_hide_row_options(struct advice *advice, enum advice_row_id id)
{
    hide_jvm_options(&advice->rows[id].plan);
}

void advice_release(struct advice *advice)
{
    hazard_report_release(&advice->plan);
    proposal_release(&advice->proposal);
    for (uint32_t i = 0; i < ADVICE_TUNINGS_MAX; i++) {
        hazard_overrides_release(&advice->tunings[i].options);
    }
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        hazard_report_release(&advice->rows[id].plan);
    }
    hazard_report_release(&advice->changes);
    hazard_report_release(&advice->risks);
    run_judgement_release(&advice->judgement);
    run_fault_counts_release(&advice->faults);
    advise_job_release(&advice->job);
}
