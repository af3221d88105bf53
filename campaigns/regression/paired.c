// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/paired.h"

#include <stdlib.h>
#include <string.h>

#include "models/strata.h"
#include "models/version.h"
#include "util/allocate.h"

const struct results_difference *campaign_paired_cost(const struct campaign_paired_type *type,
                                                      enum scenario_measure measure)
{
    return &type->comparison.costs[campaign_sample_cost(measure)];
}

const struct results_shift *campaign_paired_shift(const struct campaign_paired_type *type,
                                                  enum model_outcome outcome)
{
    return outcome == MODEL_OUTCOME_WRONG_OUTPUT ? &type->comparison.wrong
           : outcome == MODEL_OUTCOME_HUNG       ? &type->comparison.hung
                                                 : &type->comparison.bad;
}

uint32_t campaign_paired_count(const struct campaign_paired_type *type, enum model_outcome outcome,
                               bool is_now)
{
    const struct results_shift *shift = campaign_paired_shift(type, outcome);
    uint32_t count = is_now ? shift->after : shift->before;

    if (outcome != MODEL_OUTCOME_WRONG_OUTPUT) {
        shift = campaign_paired_shift(type, (enum model_outcome)(outcome + 1));
        count -= is_now ? shift->after : shift->before;
    }
    return count;
}

enum campaign_rating campaign_paired_rating(const struct campaign_paired_type *type)
{
    enum campaign_rating rating = CAMPAIGN_RATING_TOLERATED;

    for (uint32_t i = 0; i < SCENARIO_MEASURE_COUNT; i++) {
        rating = type->ratings[i] > rating ? type->ratings[i] : rating;
    }
    return rating;
}

// A later release has new rules, which no change of the user brought in.
bool campaign_paired_brings_in(const struct campaign_paired *paired, const struct hazard *hazard)
{
    bool is_same_release =
        !paired->model_changed && strcmp(paired->baseline->recoup, RECOUP_VERSION) == 0;

    return paired->n_types > 1 && (paired->scenario_changed || is_same_release) &&
           campaign_known_issue_is_new(&paired->sample->issues, paired->baseline, hazard);
}

// --- the comparison ------------------------------------------------------------------------------

static int64_t value_of(const struct results_observation *run, enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_OUTCOME ? (int64_t)run->outcome
                                               : run->costs[campaign_sample_cost(measure)];
}

static void compare_type(const struct campaign_paired *paired, struct campaign_paired_type *type)
{
    struct results_observation *before = util_calloc((size_t)paired->n_pairs + 1, sizeof(*before));

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        const struct scenario_baseline_crash *row = &type->before[i];
        struct results_observation *run = &before[i];

        run->seed = row->seed;
        run->position = model_crash_position(row->seed);
        run->outcome = (enum model_outcome)row->values[SCENARIO_MEASURE_OUTCOME];
        bool has_changed = run->outcome != type->after[i].outcome;
        for (uint32_t k = SCENARIO_MEASURE_DELAY; k < scenario_measure_count(type->type); k++) {
            enum results_cost cost = campaign_sample_cost((enum scenario_measure)k);

            run->has_cost[cost] = true;
            run->costs[cost] = row->values[k];
            has_changed = has_changed || row->values[k] != type->after[i].costs[cost];
        }
        type->n_changed += has_changed;
    }
    results_compare_runs(before, paired->n_pairs, type->after, paired->n_pairs, &type->comparison);
    free(before);
}

static bool is_io(enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_BYTES || measure == SCENARIO_MEASURE_REQUESTS;
}

static bool is_judged(const struct campaign_paired *paired, enum scenario_failure_type type,
                      enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_DELAY || measure == SCENARIO_MEASURE_LOST_WORK ||
           (is_io(measure) && type == paired->io_type) ||
           (measure == SCENARIO_MEASURE_DURATION && type == SCENARIO_FAILURE_NONE);
}

static struct campaign_levels correct_levels(const struct campaign_paired *paired)
{
    const struct results_comparison *comparisons[SCENARIO_FAILURE_COUNT];
    uint32_t n_costs = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct campaign_paired_type *type = &paired->types[i];

        comparisons[i] = &type->comparison;
        for (enum scenario_measure k = SCENARIO_MEASURE_DELAY; k < SCENARIO_MEASURE_COUNT; k++) {
            n_costs += is_judged(paired, type->type, k) && campaign_paired_cost(type, k)->any;
        }
    }
    return campaign_levels_correct(comparisons, paired->n_types, n_costs);
}

// --- ratings -------------------------------------------------------------------------------------

// The increase of a mean that a tolerance allows.
static double allowance(const struct campaign_paired *paired,
                        const struct results_difference *difference, uint32_t tolerance)
{
    return (double)paired->baseline->tolerances_nano[tolerance] / 1e9 *
           fabs(difference->baseline_mean);
}

struct shift_context {
    const struct campaign_paired *paired;
    const struct campaign_paired_type *type;
};

// No tolerance covers wrong output.
static bool exceeds_tolerance(const struct shift_context *context,
                              const struct results_shift *shift)
{
    return shift->added > shift->removed &&
           (shift == &context->type->comparison.wrong ||
            shift->share.mean >
                allowance(context->paired, &shift->share, SCENARIO_MEASURE_OUTCOME));
}

static enum results_preference test_shift(const struct results_shift *shift, const void *data)
{
    const struct shift_context *context = data;

    if (shift->added < shift->removed && shift->share.clear) {
        return RESULTS_CLEARLY_BETTER;
    }
    return exceeds_tolerance(context, shift) &&
                   campaign_levels_confirm_rise(&context->paired->levels, shift)
               ? RESULTS_CLEARLY_WORSE
               : RESULTS_NO_CLEAR_DIFFERENCE;
}

// Also selects the outcome to quote.
static enum campaign_rating rate_outcomes(const struct campaign_paired *paired,
                                          struct campaign_paired_type *type)
{
    static const enum model_outcome quoted[] = {MODEL_OUTCOME_WRONG_OUTPUT, MODEL_OUTCOME_FAILED,
                                                MODEL_OUTCOME_HUNG};
    const struct shift_context context = {paired, type};
    enum results_preference preference =
        results_judge_outcomes_by(&type->comparison, test_shift, &context);

    for (size_t i = 0; i < sizeof(quoted) / sizeof(quoted[0]); i++) {
        const struct results_shift *shift = campaign_paired_shift(type, quoted[i]);

        type->outcome = quoted[i];
        if (preference == RESULTS_NO_CLEAR_DIFFERENCE && exceeds_tolerance(&context, shift)) {
            return CAMPAIGN_RATING_UNCERTAIN;
        }
        if (preference != RESULTS_NO_CLEAR_DIFFERENCE &&
            preference == test_shift(shift, &context)) {
            return preference == RESULTS_CLEARLY_WORSE ? CAMPAIGN_RATING_WORSE
                                                       : CAMPAIGN_RATING_BETTER;
        }
    }
    type->outcome = MODEL_OUTCOME_FAILED;
    return CAMPAIGN_RATING_TOLERATED;
}

static bool improves_any_type(const struct campaign_paired *paired, enum scenario_measure measure)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        if (paired->types[i].ratings[measure] == CAMPAIGN_RATING_BETTER) {
            return true;
        }
    }
    return false;
}

// Fewer failures pay for the costs of their own failure type and for I/O, but never for a slower
// job. Less lost work pays for I/O up to a limit, unless there was none, as without recovery.
static bool is_paid_for(const struct campaign_paired *paired,
                        const struct campaign_paired_type *type, enum scenario_measure measure)
{
    const struct results_difference *cost = campaign_paired_cost(type, measure);

    if (!is_io(measure)) {
        return measure != SCENARIO_MEASURE_DURATION &&
               type->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_BETTER;
    }
    return improves_any_type(paired, SCENARIO_MEASURE_OUTCOME) ||
           (improves_any_type(paired, SCENARIO_MEASURE_LOST_WORK) &&
            (cost->baseline_mean <= 0 || campaign_levels_lower_limit(&paired->levels, cost) <=
                                             allowance(paired, cost, SCENARIO_TOLERANCE_TRADE)));
}

static enum campaign_rating rate_cost(const struct campaign_paired *paired,
                                      const struct campaign_paired_type *type,
                                      enum scenario_measure measure)
{
    const struct results_difference *cost = campaign_paired_cost(type, measure);
    double allowed = allowance(paired, cost, measure);

    if (cost->mean <= allowed) {
        // A job that fails early or logs nothing is cheaper, which is no improvement.
        bool is_deceptive = paired->disables_recovery ||
                            type->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_WORSE;

        return cost->clear && cost->mean < 0 && !is_deceptive ? CAMPAIGN_RATING_BETTER
                                                              : CAMPAIGN_RATING_TOLERATED;
    }
    if (is_paid_for(paired, type, measure)) {
        return CAMPAIGN_RATING_PRICE;
    }
    return campaign_levels_lower_limit(&paired->levels, cost) > allowed ? CAMPAIGN_RATING_WORSE
                                                                        : CAMPAIGN_RATING_UNCERTAIN;
}

// The switch is not the only way: without high availability, for example, nothing is recovered.
static bool disables_recovery(const struct campaign_paired *paired)
{
    const struct campaign_paired_type *crash = &paired->types[SCENARIO_FAILURE_KILLED];

    if (!paired->sample->scenario->config.options.recovery_enabled) {
        return campaign_paired_cost(crash, SCENARIO_MEASURE_BYTES)->baseline_mean > 0 ||
               campaign_paired_cost(crash, SCENARIO_MEASURE_REQUESTS)->baseline_mean > 0;
    }
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (value_of(&crash->after[i], SCENARIO_MEASURE_RECOVERED) > 0) {
            return false;
        }
    }
    return campaign_paired_cost(crash, SCENARIO_MEASURE_RECOVERED)->clear;
}

// Measure by measure, because a rating depends on those of earlier measures.
static void rate(struct campaign_paired *paired)
{
    for (enum scenario_measure k = SCENARIO_MEASURE_OUTCOME; k < SCENARIO_MEASURE_COUNT; k++) {
        for (uint32_t i = 0; i < paired->n_types; i++) {
            struct campaign_paired_type *type = &paired->types[i];

            if (k == SCENARIO_MEASURE_OUTCOME) {
                type->ratings[k] = rate_outcomes(paired, type);
            } else if (is_judged(paired, type->type, k)) {
                type->ratings[k] = rate_cost(paired, type, k);
            }
        }
    }
}

// --- the verdict ---------------------------------------------------------------------------------

// Selects the most serious measure with this rating, and the first failure type that has it. Wrong
// output goes before other outcomes. Returns false if there is none.
static bool select_main(struct campaign_paired *paired, enum campaign_rating rating)
{
    static const enum scenario_measure order[] = {
        SCENARIO_MEASURE_OUTCOME,   SCENARIO_MEASURE_DURATION, SCENARIO_MEASURE_DELAY,
        SCENARIO_MEASURE_LOST_WORK, SCENARIO_MEASURE_BYTES,    SCENARIO_MEASURE_REQUESTS};
    const struct campaign_paired_type *found = NULL;

    for (size_t k = 0; found == NULL && k < sizeof(order) / sizeof(order[0]); k++) {
        for (uint32_t i = 0; i < paired->n_types; i++) {
            const struct campaign_paired_type *type = &paired->types[i];
            bool goes_first = found == NULL || (order[k] == SCENARIO_MEASURE_OUTCOME &&
                                                type->outcome == MODEL_OUTCOME_WRONG_OUTPUT &&
                                                found->outcome != MODEL_OUTCOME_WRONG_OUTPUT);

            if (type->ratings[order[k]] == rating && goes_first) {
                found = type;
                paired->main_type = type->type;
                paired->main_measure = order[k];
            }
        }
    }
    return found != NULL;
}

static uint32_t find_worst_run(const struct campaign_paired *paired)
{
    const struct campaign_paired_type *type = &paired->types[paired->main_type];
    uint32_t worst = 0;
    double worst_increase = -HUGE_VAL;

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        double increase = (double)value_of(&type->after[i], paired->main_measure) -
                          (double)type->before[i].values[paired->main_measure];

        if (increase > worst_increase) {
            worst = i;
            worst_increase = increase;
        }
    }
    return worst;
}

static void judge(struct campaign_paired *paired)
{
    paired->disables_recovery = disables_recovery(paired);
    if (paired->n_types > 1) {
        paired->levels = correct_levels(paired);
    }
    rate(paired);
    paired->main_measure = SCENARIO_MEASURE_LOST_WORK;
    if (select_main(paired, CAMPAIGN_RATING_WORSE) || paired->disables_recovery) {
        paired->verdict = CAMPAIGN_VERDICT_REGRESSION;
        paired->worst_run = find_worst_run(paired);
    } else if (select_main(paired, CAMPAIGN_RATING_BETTER) &&
               paired->main_measure == SCENARIO_MEASURE_OUTCOME) {
        paired->verdict = CAMPAIGN_VERDICT_FEWER_FAILURES;
    } else {
        paired->verdict = CAMPAIGN_VERDICT_NO_REGRESSION;
    }
}

static void count_causes(const struct campaign_paired *paired, struct campaign_paired_type *type)
{
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (type->after[i].outcome > type->before[i].values[SCENARIO_MEASURE_OUTCOME]) {
            type->causes.runs[type->after[i].cause]++;
        }
    }
}

void campaign_paired_compare(struct campaign_paired *paired,
                             const struct scenario_baseline *baseline,
                             const struct campaign_sample *sample)
{
    uint32_t n_types = sample->request.n_types < baseline->n_failure_types
                           ? sample->request.n_types
                           : baseline->n_failure_types;

    *paired = (struct campaign_paired){
        .baseline = baseline,
        .sample = sample,
        .scenario_changed = strcmp(baseline->scenario, sample->digest) != 0,
        .model_changed = baseline->model != MODEL_VERSION,
        .n_types = n_types,
        .io_type = n_types > 1 ? SCENARIO_FAILURE_NONE : SCENARIO_FAILURE_KILLED,
    };
    while (paired->n_pairs < baseline->n_crashes && paired->n_pairs < sample->request.runs &&
           baseline->crashes[0][paired->n_pairs].seed == sample->many.seeds[paired->n_pairs]) {
        paired->n_pairs++;
    }
    for (uint32_t i = 0; i < n_types; i++) {
        paired->types[i] = (struct campaign_paired_type){.type = (enum scenario_failure_type)i,
                                                         .before = baseline->crashes[i],
                                                         .after = sample->runs[i],
                                                         .outcome = MODEL_OUTCOME_FAILED};
        compare_type(paired, &paired->types[i]);
        paired->n_changed += paired->types[i].n_changed;
    }
    if (paired->n_changed > 0) {
        judge(paired);
    }
    for (uint32_t i = 0; i < n_types; i++) {
        if (paired->types[i].ratings[SCENARIO_MEASURE_OUTCOME] >= CAMPAIGN_RATING_UNCERTAIN) {
            count_causes(paired, &paired->types[i]);
        }
    }
}
