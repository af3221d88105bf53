// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/paired.h"

#include <stdlib.h>
#include <string.h>

#include "commands/check/check.h"
#include "models/version.h"
#include "util/allocate.h"

const struct stats_difference *check_paired_cost(const struct check_paired_type *type,
                                                 enum scenario_measure measure)
{
    return &type->comparison.costs[check_sample_cost(measure)];
}

static const struct stats_shift *shift_of(const struct stats_comparison *comparison,
                                          enum model_outcome outcome)
{
    return outcome == MODEL_OUTCOME_WRONG_OUTPUT ? &comparison->wrong
           : outcome == MODEL_OUTCOME_HUNG       ? &comparison->hung
                                                 : &comparison->bad;
}

const struct stats_shift *check_paired_shift(const struct check_paired_type *type,
                                             enum model_outcome outcome)
{
    return shift_of(&type->comparison, outcome);
}

uint32_t check_paired_count(const struct check_paired_type *type, enum model_outcome outcome,
                            bool is_now)
{
    const struct stats_shift *shift = check_paired_shift(type, outcome);
    uint32_t count = is_now ? shift->after : shift->before;

    if (outcome != MODEL_OUTCOME_WRONG_OUTPUT) {
        shift = check_paired_shift(type, (enum model_outcome)(outcome + 1));
        count -= is_now ? shift->after : shift->before;
    }
    return count;
}

int64_t check_paired_rise(const struct check_paired_type *type, enum model_outcome outcome)
{
    return (int64_t)check_paired_count(type, outcome, true) -
           check_paired_count(type, outcome, false);
}

enum check_rating check_paired_rating(const struct check_paired_type *type)
{
    enum check_rating rating = CHECK_RATING_TOLERATED;

    for (uint32_t i = 0; i < SCENARIO_MEASURE_COUNT; i++) {
        rating = type->ratings[i] > rating ? type->ratings[i] : rating;
    }
    return rating;
}

static bool is_same_release(const struct check_paired *paired)
{
    return !paired->model_changed && strcmp(paired->baseline->recoup, RECOUP_VERSION) == 0;
}

// A later release has new rules, which no change of the user brought in.
bool check_paired_brings_in(const struct check_paired *paired, const struct hazard *hazard)
{
    return paired->baseline->lists_known_issues &&
           (paired->scenario_changed || is_same_release(paired)) &&
           check_known_issue_is_new(&paired->sample->issues, paired->baseline, hazard);
}

// The baseline of another release may lack a rule only because that release did. The rule must then
// not apply with the baseline's options.
static bool is_due_to_change(const struct check_paired *paired, const struct hazard *hazard)
{
    return hazard != NULL && check_paired_brings_in(paired, hazard) &&
           (is_same_release(paired) ||
            !check_settings_had_issue(&paired->sample->settings, paired->baseline, hazard));
}

// The runs need not show the harm of such an issue.
static bool brings_in_severe(const struct check_paired *paired, const struct hazard *hazard)
{
    return check_known_issue_is_new_and_severe(&paired->sample->issues, paired->baseline, hazard) &&
           is_due_to_change(paired, hazard);
}

bool check_paired_fails_by(const struct check_paired *paired, const struct hazard *hazard)
{
    enum model_root_cause root = model_root_cause_named(hazard->name);

    for (uint32_t i = 0; i < paired->n_types; i++) {
        if (paired->types[i].new_issues.runs[root] > 0) {
            return true;
        }
        for (uint32_t k = 0; root != MODEL_ROOT_UNKNOWN && k < SCENARIO_MEASURE_COUNT; k++) {
            if (paired->types[i].costly_issues[k] == root) {
                return true;
            }
        }
    }
    return brings_in_severe(paired, hazard);
}

// --- the comparison ------------------------------------------------------------------------------

static void find_old_causes(struct check_paired *paired)
{
    const struct scenario_baseline_list *causes = &paired->baseline->wrong_output_causes;

    for (uint32_t i = 0; i < causes->count; i++) {
        paired->had_wrong_output[model_root_cause_named(causes->items[i])] = true;
    }
}

bool check_paired_is_new_cause(const struct check_paired *paired, enum model_root_cause cause)
{
    return !paired->had_wrong_output[cause] &&
           (cause != MODEL_ROOT_SINK_TWICE || paired->sample->allowance == NULL);
}

static void compare_type(const struct check_paired *paired, struct check_paired_type *type)
{
    struct run_observation *before = util_calloc((size_t)paired->n_pairs + 1, sizeof(*before));

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        const struct scenario_baseline_crash *row = &type->before[i];
        struct run_observation *run = &before[i];

        run->seed = row->seed;
        run->position = type->after[i].position;
        run->outcome = (enum model_outcome)row->values[SCENARIO_MEASURE_OUTCOME];
        bool has_changed = run->outcome != type->after[i].outcome;
        for (uint32_t k = SCENARIO_MEASURE_DELAY; k < scenario_measure_count(type->type); k++) {
            enum run_cost cost = check_sample_cost((enum scenario_measure)k);

            run->has_cost[cost] = true;
            run->costs[cost] = row->values[k];
            has_changed = has_changed || row->values[k] != check_sample_value(&type->after[i], k);
        }
        type->n_changed += has_changed;
        if (type->after[i].outcome == MODEL_OUTCOME_WRONG_OUTPUT &&
            run->outcome != MODEL_OUTCOME_WRONG_OUTPUT) {
            type->wrong_causes.runs[type->after[i].cause]++;
            type->n_turned += run->outcome == MODEL_OUTCOME_FINISHED &&
                              check_paired_is_new_cause(paired, type->after[i].cause);
        }
    }
    // The tests of significance.c are calibrated for Student's intervals.
    stats_compare_runs_with(before, paired->n_pairs, type->after, paired->n_pairs, STATS_STUDENT,
                            STATS_COMPARE_ALL, &type->comparison);
    free(before);
}

static bool is_io(enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_BYTES || measure == SCENARIO_MEASURE_REQUESTS;
}

static bool is_judged(const struct check_paired *paired, enum scenario_failure_type type,
                      enum scenario_measure measure)
{
    return measure == SCENARIO_MEASURE_DELAY || measure == SCENARIO_MEASURE_LOST_WORK ||
           (is_io(measure) && type == paired->io_type) ||
           (measure == SCENARIO_MEASURE_DURATION && type == SCENARIO_FAILURE_NONE);
}

static struct check_levels correct_levels(const struct check_paired *paired)
{
    const struct stats_comparison *comparisons[SCENARIO_FAILURE_COUNT];
    uint32_t n_costs = 0;

    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct check_paired_type *type = &paired->types[i];

        comparisons[i] = &type->comparison;
        for (enum scenario_measure k = SCENARIO_MEASURE_DELAY; k < SCENARIO_MEASURE_COUNT; k++) {
            n_costs += is_judged(paired, type->type, k) && check_paired_cost(type, k)->any;
        }
    }
    return check_levels_correct(comparisons, paired->n_types, n_costs);
}

// --- ratings -------------------------------------------------------------------------------------

// The increase of a mean that a tolerance allows.
static double allowance(const struct check_paired *paired,
                        const struct stats_difference *difference, uint32_t tolerance)
{
    return (double)paired->baseline->tolerances_nano[tolerance] / 1e9 *
           fabs(difference->baseline_mean);
}

// A shorter job meets fewer failures. Returns the shift that is left if it escapes that share of
// its bad runs. Bad runs that would still double have another cause, and get no such benefit.
static struct stats_shift discount(const struct check_paired_type *type,
                                   const struct stats_shift *shift)
{
    const double escaped = 1 - type->exposure;
    const uint32_t of_added = (uint32_t)round(escaped * shift->added);
    const uint32_t of_kept = (uint32_t)round(escaped * (shift->after - shift->added));
    struct stats_shift rest = *shift;

    if (of_added + of_kept > 0 && type->exposure * shift->after < 2.0 * shift->before) {
        rest.added -= of_added;
        rest.removed += of_kept;
        rest.share.mean -= (double)(of_added + of_kept) / shift->n_after;
    }
    return rest;
}

static bool is_suspect(const struct check_paired_type *type, const struct stats_shift *shift)
{
    const struct stats_shift rest = discount(type, shift);

    return check_rise_is_suspect(&rest);
}

bool check_paired_is_suspect(const struct check_paired_type *type)
{
    return is_suspect(type, check_paired_shift(type, type->outcome));
}

struct shift_context {
    const struct check_paired *paired;
    const struct check_paired_type *type;
    const struct stats_comparison *comparison;
};

// No tolerance covers wrong output.
static bool exceeds_tolerance(const struct shift_context *context, const struct stats_shift *shift)
{
    const struct stats_shift rest = discount(context->type, shift);

    return rest.added > rest.removed &&
           (shift == &context->comparison->wrong ||
            rest.share.mean > allowance(context->paired, &rest.share, SCENARIO_MEASURE_OUTCOME));
}

static enum stats_preference test_shift(const struct stats_shift *shift, const void *data)
{
    const struct shift_context *context = data;
    const struct stats_shift rest = discount(context->type, shift);

    if (shift->added < shift->removed && shift->share.clear) {
        return STATS_CLEARLY_BETTER;
    }
    return exceeds_tolerance(context, shift) &&
                   check_levels_confirm_rise(&context->paired->levels, &rest)
               ? STATS_CLEARLY_WORSE
               : STATS_NO_CLEAR_DIFFERENCE;
}

static bool rises_clearly(const struct shift_context *context, enum model_outcome outcome)
{
    return test_shift(shift_of(context->comparison, outcome), context) == STATS_CLEARLY_WORSE;
}

// Returns the outcome that rose most, among those that a clear rise counts.
static enum model_outcome find_largest_rise(const struct shift_context *context,
                                            const struct check_paired_type *type)
{
    enum model_outcome largest = MODEL_OUTCOME_FAILED;

    while (largest < MODEL_OUTCOME_WRONG_OUTPUT && !rises_clearly(context, largest)) {
        largest++;
    }
    for (enum model_outcome k = largest; k < MODEL_OUTCOME_COUNT; k++) {
        // Accepted wrong output counts only in the total of bad outcomes.
        bool counts = k != MODEL_OUTCOME_WRONG_OUTPUT || context->comparison == &type->comparison ||
                      rises_clearly(context, MODEL_OUTCOME_FAILED);

        if (counts && check_paired_rise(type, k) >= check_paired_rise(type, largest)) {
            largest = k;
        }
    }
    return largest;
}

// Also selects the outcome to quote.
static enum check_rating rate_shifts(const struct shift_context *context,
                                     struct check_paired_type *type)
{
    static const enum model_outcome quoted[] = {MODEL_OUTCOME_WRONG_OUTPUT, MODEL_OUTCOME_FAILED,
                                                MODEL_OUTCOME_HUNG};
    enum stats_preference preference =
        stats_judge_outcomes_by(context->comparison, test_shift, context);

    if (preference == STATS_CLEARLY_WORSE || rises_clearly(context, MODEL_OUTCOME_FAILED)) {
        type->outcome = find_largest_rise(context, type);
        return CHECK_RATING_WORSE;
    }
    bool has_small_rise = false;

    for (size_t i = 0; i < sizeof(quoted) / sizeof(quoted[0]); i++) {
        const struct stats_shift *shift = shift_of(context->comparison, quoted[i]);

        if (preference == STATS_NO_CLEAR_DIFFERENCE && exceeds_tolerance(context, shift)) {
            if (is_suspect(type, shift)) {
                type->outcome = quoted[i];
                return CHECK_RATING_UNCERTAIN;
            }
            type->outcome = has_small_rise ? type->outcome : quoted[i];
            has_small_rise = true;
        }
        if (preference == STATS_CLEARLY_BETTER && preference == test_shift(shift, context)) {
            type->outcome = quoted[i];
            return CHECK_RATING_BETTER;
        }
    }
    if (has_small_rise) {
        return CHECK_RATING_UNCERTAIN;
    }
    type->outcome = MODEL_OUTCOME_FAILED;
    return CHECK_RATING_TOLERATED;
}

static struct run_observation observe_as(const struct run_observation *run,
                                         enum model_outcome outcome, enum model_outcome wrong)
{
    return (struct run_observation){.seed = run->seed,
                                    .position = run->position,
                                    .outcome =
                                        outcome == MODEL_OUTCOME_WRONG_OUTPUT ? wrong : outcome};
}

// Compares the outcomes as if runs with wrong output had the outcome `wrong`.
static void compare_as(const struct check_paired *paired, const struct check_paired_type *type,
                       enum model_outcome wrong, struct stats_comparison *comparison)
{
    uint32_t n = paired->n_pairs;
    struct run_observation *runs = util_calloc(2 * (size_t)n + 1, sizeof(*runs));

    for (uint32_t i = 0; i < n; i++) {
        const int64_t before = type->before[i].values[SCENARIO_MEASURE_OUTCOME];

        runs[i] = observe_as(&type->after[i], (enum model_outcome)before, wrong);
        runs[n + i] = observe_as(&type->after[i], type->after[i].outcome, wrong);
    }
    stats_compare_runs_with(runs, n, runs + n, n, STATS_STUDENT, STATS_COMPARE_OUTCOMES,
                            comparison);
    free(runs);
}

// Whether duplicates from a sink are better than a failed job is the user's decision. If the user
// accepts them, they count as failed runs, so the total of bad outcomes still must not rise.
static enum check_rating rate_outcomes(const struct check_paired *paired,
                                       struct check_paired_type *type)
{
    const struct stats_shift *wrong = &type->comparison.wrong;
    struct stats_comparison comparison;
    const struct shift_context strict = {paired, type, &type->comparison};
    const struct shift_context lenient = {paired, type, &comparison};

    type->wrong_output = rises_clearly(&strict, MODEL_OUTCOME_WRONG_OUTPUT)
                             ? CHECK_WRONG_OUTPUT_REGRESSION
                             : CHECK_WRONG_OUTPUT_NO_CLEAR_RISE;
    if (wrong->added <= wrong->removed ||
        type->wrong_causes.runs[MODEL_ROOT_SINK_TWICE] < wrong->added ||
        !scenario_accepts_duplicates(paired->sample->scenario)) {
        return rate_shifts(&strict, type);
    }
    compare_as(paired, type, MODEL_OUTCOME_FAILED, &comparison);
    if (!rises_clearly(&lenient, MODEL_OUTCOME_FAILED)) {
        type->wrong_output = CHECK_WRONG_OUTPUT_ACCEPTED;
    }
    return rate_shifts(&lenient, type);
}

// A job that fails or hangs delivers no result, so less wrong output cannot offset such a rise.
static void rate_unfinished(const struct check_paired *paired, struct check_paired_type *type)
{
    struct stats_comparison comparison;
    const struct shift_context context = {paired, type, &comparison};

    if (type->ratings[SCENARIO_MEASURE_OUTCOME] == CHECK_RATING_WORSE ||
        type->comparison.wrong.added + type->comparison.wrong.removed == 0) {
        return;
    }
    compare_as(paired, type, MODEL_OUTCOME_FINISHED, &comparison);
    if (rises_clearly(&context, MODEL_OUTCOME_FAILED) ||
        rises_clearly(&context, MODEL_OUTCOME_HUNG)) {
        type->ratings[SCENARIO_MEASURE_OUTCOME] = CHECK_RATING_WORSE;
        type->outcome = check_paired_rise(type, MODEL_OUTCOME_HUNG) >=
                                check_paired_rise(type, MODEL_OUTCOME_FAILED)
                            ? MODEL_OUTCOME_HUNG
                            : MODEL_OUTCOME_FAILED;
    }
}

// Wrong output raises no alarm on a cluster, so one run with a new cause needs no significance. For
// a cause that the baseline has, any change in timing moves single runs into and out of its window.
static void rate_turned(struct check_paired_type *type)
{
    if (type->n_turned > 0 && type->ratings[SCENARIO_MEASURE_OUTCOME] != CHECK_RATING_WORSE) {
        type->ratings[SCENARIO_MEASURE_OUTCOME] = CHECK_RATING_WORSE;
        type->outcome = MODEL_OUTCOME_WRONG_OUTPUT;
        type->wrong_output = CHECK_WRONG_OUTPUT_TURNED;
    }
}

// The cause of these runs is known and new, so they need no significance either. A mere warning may
// cost one run in a hundred, which is what a timer that moves by a few percent does.
static void rate_new_issues(const struct check_paired *paired, struct check_paired_type *type)
{
    enum model_root_cause roots[MODEL_ROOT_COUNT];

    if (type->comparison.bad.after <= type->comparison.bad.before) {
        return;
    }
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        type->new_issues.runs[type->after[i].cause] +=
            type->after[i].outcome != MODEL_OUTCOME_FINISHED;
    }
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const struct hazard *hazard = hazard_of_root(root);
        const uint32_t runs = type->new_issues.runs[root];

        if (runs > 0 && (!is_due_to_change(paired, hazard) ||
                         (100 * runs <= paired->n_pairs && !brings_in_severe(paired, hazard)))) {
            type->new_issues.runs[root] = 0;
        }
    }
    if (type->ratings[SCENARIO_MEASURE_OUTCOME] == CHECK_RATING_WORSE ||
        run_causes_sort(&type->new_issues, roots) == 0) {
        return;
    }
    type->ratings[SCENARIO_MEASURE_OUTCOME] = CHECK_RATING_WORSE;
    type->deciding_issue = roots[0];
    type->outcome = MODEL_OUTCOME_FAILED;
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (type->after[i].cause == roots[0] && type->after[i].outcome > type->outcome) {
            type->outcome = type->after[i].outcome;
        }
    }
}

// A few more wrong runs make the outcomes uncertain, but do not undo a clear fall of the bad ones.
static bool improves(const struct check_paired_type *type, enum scenario_measure measure)
{
    const struct stats_shift *bad = &type->comparison.bad;

    return type->ratings[measure] == CHECK_RATING_BETTER ||
           (measure == SCENARIO_MEASURE_OUTCOME &&
            type->ratings[measure] == CHECK_RATING_UNCERTAIN && bad->added < bad->removed &&
            bad->share.clear);
}

static bool improves_any_type(const struct check_paired *paired, enum scenario_measure measure)
{
    for (uint32_t i = 0; i < paired->n_types; i++) {
        if (improves(&paired->types[i], measure)) {
            return true;
        }
    }
    return false;
}

// Fewer failures pay for the costs of their own failure type and for I/O, but never for a slower
// job. Less lost work pays for I/O up to a limit, unless there was none, as without recovery.
static bool is_paid_for(const struct check_paired *paired, const struct check_paired_type *type,
                        enum scenario_measure measure)
{
    const struct stats_difference *cost = check_paired_cost(type, measure);

    if (!is_io(measure)) {
        return measure != SCENARIO_MEASURE_DURATION && improves(type, SCENARIO_MEASURE_OUTCOME);
    }
    return improves_any_type(paired, SCENARIO_MEASURE_OUTCOME) ||
           (improves_any_type(paired, SCENARIO_MEASURE_LOST_WORK) &&
            (cost->baseline_mean <= 0 || check_levels_lower_limit(&paired->levels, cost) <=
                                             allowance(paired, cost, SCENARIO_TOLERANCE_TRADE)));
}

static enum check_rating rate_cost(const struct check_paired *paired,
                                   const struct check_paired_type *type,
                                   enum scenario_measure measure)
{
    const struct stats_difference *cost = check_paired_cost(type, measure);
    double allowed = allowance(paired, cost, measure);

    // Each failure of a shorter job may cost so much more without any loss.
    if (type->exposure < 1 &&
        (measure == SCENARIO_MEASURE_DELAY || measure == SCENARIO_MEASURE_LOST_WORK)) {
        allowed =
            (fabs(cost->baseline_mean) + allowed) / type->exposure - fabs(cost->baseline_mean);
    }
    if (cost->mean <= allowed) {
        // A job that fails early or logs nothing is cheaper, which is no improvement.
        bool is_deceptive = paired->disables_recovery ||
                            type->ratings[SCENARIO_MEASURE_OUTCOME] == CHECK_RATING_WORSE;

        return cost->clear && cost->mean < 0 && !is_deceptive ? CHECK_RATING_BETTER
                                                              : CHECK_RATING_TOLERATED;
    }
    if (is_paid_for(paired, type, measure)) {
        return CHECK_RATING_PRICE;
    }
    return check_levels_lower_limit(&paired->levels, cost) > allowed ? CHECK_RATING_WORSE
                                                                     : CHECK_RATING_UNCERTAIN;
}

static double increase_of(const struct check_paired_type *type, uint32_t run,
                          enum scenario_measure measure)
{
    return (double)check_sample_value(&type->after[run], measure) -
           (double)type->before[run].values[measure];
}

// A cost above its tolerance needs no significance if most of its rise is in the runs that a new
// known issue hits.
static void rate_costly_issues(const struct check_paired *paired, struct check_paired_type *type,
                               enum scenario_measure measure)
{
    double largest = check_paired_cost(type, measure)->mean * paired->n_pairs / 2;

    if (type->ratings[measure] < CHECK_RATING_UNCERTAIN) {
        return;
    }
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        double rise = 0;

        for (uint32_t i = 0; i < paired->n_pairs; i++) {
            if (check_sample_is_hit(paired->sample, type->type, i, root)) {
                rise += increase_of(type, i, measure);
            }
        }
        if (rise > largest && is_due_to_change(paired, hazard_of_root(root))) {
            largest = rise;
            type->costly_issues[measure] = root;
            type->ratings[measure] = CHECK_RATING_WORSE;
        }
    }
}

// The switch is not the only way: without high availability, for example, nothing is recovered.
static bool disables_recovery(const struct check_paired *paired)
{
    const struct check_paired_type *crash = &paired->types[SCENARIO_FAILURE_KILLED];

    // The advice suppresses RECOVERY-OFF when it disables job recovery. The runs then decide.
    if (!paired->sample->scenario->config.options.recovery_enabled) {
        return !paired->sample->allows_no_recovery &&
               (check_paired_cost(crash, SCENARIO_MEASURE_BYTES)->baseline_mean > 0 ||
                check_paired_cost(crash, SCENARIO_MEASURE_REQUESTS)->baseline_mean > 0);
    }
    uint32_t n_ended = 0; // runs that finished only in the baseline

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (check_sample_value(&crash->after[i], SCENARIO_MEASURE_RECOVERED) > 0) {
            return false;
        }
        n_ended += crash->before[i].values[SCENARIO_MEASURE_OUTCOME] == MODEL_OUTCOME_FINISHED &&
                   !run_has_finished(&crash->after[i]);
    }
    // A job that now mostly fails recovers nothing either, and those failures are the regression.
    return (paired->sample->scenario->config.ha.kind == MODEL_HA_NONE ||
            2 * n_ended <= paired->n_pairs) &&
           check_paired_cost(crash, SCENARIO_MEASURE_RECOVERED)->clear;
}

// Measure by measure, because a rating depends on those of earlier measures.
static void rate(struct check_paired *paired)
{
    for (enum scenario_measure k = SCENARIO_MEASURE_OUTCOME; k < SCENARIO_MEASURE_COUNT; k++) {
        for (uint32_t i = 0; i < paired->n_types; i++) {
            struct check_paired_type *type = &paired->types[i];

            if (k == SCENARIO_MEASURE_OUTCOME) {
                type->ratings[k] = rate_outcomes(paired, type);
                rate_unfinished(paired, type);
                rate_turned(type);
                rate_new_issues(paired, type);
            } else if (is_judged(paired, type->type, k)) {
                type->ratings[k] = rate_cost(paired, type, k);
                rate_costly_issues(paired, type, k);
            }
        }
    }
}

// --- the verdict ---------------------------------------------------------------------------------

// Returns the size of the change in outcomes that is quoted for a failure type.
static int64_t count_quoted(const struct check_paired_type *type)
{
    const struct stats_shift *shift = check_paired_shift(type, type->outcome);

    return type->ratings[SCENARIO_MEASURE_OUTCOME] == CHECK_RATING_WORSE
               ? check_paired_rise(type, type->outcome)
               : llabs((int64_t)shift->before - shift->after);
}

static bool is_quotable(const struct check_paired_type *type, enum scenario_measure measure)
{
    return measure != SCENARIO_MEASURE_OUTCOME ||
           type->ratings[measure] != CHECK_RATING_UNCERTAIN || check_paired_is_suspect(type);
}

// Selects the most serious measure with this rating, and the failure type with the largest change
// in outcomes or, for a cost, the first one. Returns false if there is none.
static bool select_main(struct check_paired *paired, enum check_rating rating)
{
    static const enum scenario_measure order[] = {
        SCENARIO_MEASURE_OUTCOME,   SCENARIO_MEASURE_DURATION, SCENARIO_MEASURE_DELAY,
        SCENARIO_MEASURE_LOST_WORK, SCENARIO_MEASURE_BYTES,    SCENARIO_MEASURE_REQUESTS};
    const struct check_paired_type *found = NULL;

    for (size_t k = 0; found == NULL && k < sizeof(order) / sizeof(order[0]); k++) {
        for (uint32_t i = 0; i < paired->n_types; i++) {
            const struct check_paired_type *type = &paired->types[i];
            bool goes_first = found == NULL || (order[k] == SCENARIO_MEASURE_OUTCOME &&
                                                count_quoted(type) > count_quoted(found));

            if (type->ratings[order[k]] == rating && is_quotable(type, order[k]) && goes_first) {
                found = type;
                paired->main_type = type->type;
                paired->main_measure = order[k];
            }
        }
    }
    return found != NULL;
}

static uint32_t find_worst_run(const struct check_paired *paired)
{
    const struct check_paired_type *type = &paired->types[paired->main_type];
    uint32_t worst = 0;
    double worst_increase = -HUGE_VAL;

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        double increase = increase_of(type, i, paired->main_measure);
        bool is_quoted = paired->main_measure != SCENARIO_MEASURE_OUTCOME ||
                         (type->after[i].outcome == type->outcome &&
                          (type->deciding_issue == MODEL_ROOT_UNKNOWN ||
                           type->after[i].cause == type->deciding_issue));

        if (is_quoted && increase > worst_increase) {
            worst = i;
            worst_increase = increase;
        }
    }
    return worst;
}

// Faults with a rate or a fixed time already spare a shorter job. Others strike each run once.
static bool strikes_every_run(const struct check_paired *paired, enum scenario_failure_type type)
{
    const struct model_config *config = &paired->sample->many.cases[type].scenario.config;

    for (uint32_t i = 0; type == SCENARIO_FAILURE_SCENARIO && i < config->n_faults; i++) {
        if (config->faults[i].trigger != MODEL_TRIGGER_AT_SHARE) {
            return false;
        }
    }
    return type != SCENARIO_FAILURE_NONE;
}

static void find_exposure(struct check_paired *paired)
{
    if (paired->n_types <= SCENARIO_FAILURE_NONE) {
        return;
    }
    const struct stats_difference *duration =
        check_paired_cost(&paired->types[SCENARIO_FAILURE_NONE], SCENARIO_MEASURE_DURATION);
    const double share = 1 + duration->mean / duration->baseline_mean;

    for (uint32_t i = 0; share > 0 && share < 1 && i < paired->n_types; i++) {
        if (strikes_every_run(paired, paired->types[i].type)) {
            paired->types[i].exposure = share;
        }
    }
}

static void judge(struct check_paired *paired)
{
    find_exposure(paired);
    paired->disables_recovery = disables_recovery(paired);
    paired->levels = correct_levels(paired);
    rate(paired);
    paired->main_measure = SCENARIO_MEASURE_LOST_WORK;
    if (select_main(paired, CHECK_RATING_WORSE) || paired->disables_recovery) {
        paired->verdict = CHECK_VERDICT_REGRESSION;
        paired->has_worse_runs = true;
        paired->worst_run = find_worst_run(paired);
    } else if (select_main(paired, CHECK_RATING_BETTER) &&
               paired->main_measure == SCENARIO_MEASURE_OUTCOME) {
        paired->verdict = CHECK_VERDICT_FEWER_FAILURES;
    } else {
        paired->verdict = CHECK_VERDICT_NO_REGRESSION;
    }
    paired->is_unclear =
        paired->verdict != CHECK_VERDICT_REGRESSION && select_main(paired, CHECK_RATING_UNCERTAIN);
}

static void judge_severe_issues(struct check_paired *paired)
{
    for (uint32_t i = 0, n = hazard_count(); paired->severe_issue == NULL && i < n; i++) {
        if (brings_in_severe(paired, hazard_at(i))) {
            paired->severe_issue = hazard_at(i);
            paired->verdict = CHECK_VERDICT_REGRESSION;
            paired->is_unclear = false;
        }
    }
}

static void count_causes(const struct check_paired *paired, struct check_paired_type *type)
{
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (type->after[i].outcome > type->before[i].values[SCENARIO_MEASURE_OUTCOME]) {
            type->causes.runs[type->after[i].cause]++;
        }
    }
}

void check_paired_compare(struct check_paired *paired, const struct scenario_baseline *baseline,
                          const struct check_sample *sample)
{
    uint32_t n_types = sample->request.n_types < baseline->n_failure_types
                           ? sample->request.n_types
                           : baseline->n_failure_types;

    *paired = (struct check_paired){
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
    find_old_causes(paired);
    for (uint32_t i = 0; i < n_types; i++) {
        paired->types[i] = (struct check_paired_type){.type = (enum scenario_failure_type)i,
                                                      .before = baseline->crashes[i],
                                                      .after = sample->runs[i],
                                                      .exposure = 1,
                                                      .outcome = MODEL_OUTCOME_FAILED};
        compare_type(paired, &paired->types[i]);
        paired->n_changed += paired->types[i].n_changed;
    }
    if (paired->n_changed > 0) {
        judge(paired);
    }
    judge_severe_issues(paired);
    for (uint32_t i = 0; i < n_types; i++) {
        if (paired->types[i].ratings[SCENARIO_MEASURE_OUTCOME] >= CHECK_RATING_UNCERTAIN) {
            count_causes(paired, &paired->types[i]);
        }
    }
}
