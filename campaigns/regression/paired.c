// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/paired.h"

#include <stdlib.h>
#include <string.h>

#include "models/version.h"

// The limit of McNemar's statistic for more failures. Chance reaches it in under 1% of checks,
// where a 95% interval would raise 2.5% false alarms. Six new failures reach it if none went away.
#define MCNEMAR_LIMIT 6

// An outcome counts as 1 if it is bad.
static int64_t value_of(const struct scenario_baseline_crash *crash, uint32_t measure)
{
    return measure == SCENARIO_MEASURE_OUTCOME ? crash->values[measure] != MODEL_OUTCOME_FINISHED
                                               : crash->values[measure];
}

static void count_pairs(struct campaign_paired *paired)
{
    const struct scenario_baseline_crash *old = paired->baseline->crashes;
    const struct scenario_baseline_crash *now = paired->sample->crashes;

    for (uint32_t i = 0; i < paired->baseline->n_crashes && i < paired->sample->n_crashes &&
                         old[i].seed == now[i].seed;
         i++) {
        bool was_bad = value_of(&old[i], SCENARIO_MEASURE_OUTCOME) != 0;
        bool is_bad = value_of(&now[i], SCENARIO_MEASURE_OUTCOME) != 0;

        paired->n_pairs++;
        paired->n_changed += memcmp(old[i].values, now[i].values, sizeof(old[i].values)) != 0;
        paired->bad_before += was_bad;
        paired->bad_after += is_bad;
        paired->broken += is_bad && !was_bad;
        paired->rescued += was_bad && !is_bad;
    }
}

static bool find_differences(struct campaign_paired *paired)
{
    size_t n = paired->n_pairs;
    int64_t *before = calloc(n + 1, sizeof(*before));
    int64_t *after = calloc(n + 1, sizeof(*after));
    uint32_t *positions = calloc(n + 1, sizeof(*positions));
    bool ok = before != NULL && after != NULL && positions != NULL;

    for (uint32_t measure = 0; ok && measure < SCENARIO_MEASURE_COUNT; measure++) {
        for (size_t i = 0; i < n; i++) {
            before[i] = value_of(&paired->baseline->crashes[i], measure);
            after[i] = value_of(&paired->sample->crashes[i], measure);
            positions[i] = paired->sample->many.runs[i].record.position;
        }
        ok = results_difference_of(before, after, positions, n, &paired->differences[measure]);
    }
    free(positions);
    free(after);
    free(before);
    return ok;
}

// --- the verdict ---------------------------------------------------------------------------------

// The increase of a measure's mean that a tolerance allows.
static double allowance(const struct campaign_paired *paired, uint32_t measure, uint32_t tolerance)
{
    return (double)paired->baseline->tolerances_nano[tolerance] / 1e9 *
           fabs(paired->differences[measure].baseline_mean);
}

static enum campaign_rating rate_outcomes(const struct campaign_paired *paired)
{
    const struct results_difference *bad = &paired->differences[SCENARIO_MEASURE_OUTCOME];
    int64_t excess = (int64_t)paired->broken - paired->rescued;

    if (excess <= 0) {
        return bad->clear ? CAMPAIGN_RATING_BETTER : CAMPAIGN_RATING_TOLERATED;
    }
    if (bad->mean <= allowance(paired, SCENARIO_MEASURE_OUTCOME, SCENARIO_MEASURE_OUTCOME)) {
        return CAMPAIGN_RATING_TOLERATED;
    }
    return excess * excess >= (int64_t)MCNEMAR_LIMIT * (paired->broken + paired->rescued)
               ? CAMPAIGN_RATING_WORSE
               : CAMPAIGN_RATING_UNCERTAIN;
}

static enum campaign_rating rate_cost(const struct campaign_paired *paired, uint32_t measure)
{
    const struct results_difference *cost = &paired->differences[measure];
    double allowed = allowance(paired, measure, measure);
    bool is_io = measure == SCENARIO_MEASURE_BYTES || measure == SCENARIO_MEASURE_REQUESTS;

    if (cost->mean <= allowed) {
        return cost->clear && cost->mean < 0 ? CAMPAIGN_RATING_BETTER : CAMPAIGN_RATING_TOLERATED;
    }
    if (paired->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_BETTER) {
        return CAMPAIGN_RATING_PRICE;
    }
    // Tuning buys less lost work with I/O. So does enabling recovery, which starts from no I/O.
    if (is_io && paired->ratings[SCENARIO_MEASURE_LOST_WORK] == CAMPAIGN_RATING_BETTER &&
        (cost->baseline_mean <= 0 ||
         cost->interval.low <= allowance(paired, measure, SCENARIO_TOLERANCE_TRADE))) {
        return CAMPAIGN_RATING_PRICE;
    }
    return cost->interval.low > allowed ? CAMPAIGN_RATING_WORSE : CAMPAIGN_RATING_UNCERTAIN;
}

// The switch is not the only way: without high availability, for example, nothing is recovered.
static bool disables_recovery(const struct campaign_paired *paired)
{
    if (!paired->sample->scenario->config.options.recovery_enabled) {
        return paired->differences[SCENARIO_MEASURE_BYTES].baseline_mean > 0 ||
               paired->differences[SCENARIO_MEASURE_REQUESTS].baseline_mean > 0;
    }
    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (paired->sample->crashes[i].values[SCENARIO_MEASURE_RECOVERED] > 0) {
            return false;
        }
    }
    return paired->differences[SCENARIO_MEASURE_RECOVERED].clear;
}

static uint32_t find_worst_run(const struct campaign_paired *paired)
{
    uint32_t worst = 0;
    double worst_increase = -HUGE_VAL;

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        double increase = (double)value_of(&paired->sample->crashes[i], paired->worst_measure) -
                          (double)value_of(&paired->baseline->crashes[i], paired->worst_measure);

        if (increase > worst_increase) {
            worst = i;
            worst_increase = increase;
        }
    }
    return worst;
}

static void judge(struct campaign_paired *paired)
{
    bool is_worse = false;

    paired->worst_measure = SCENARIO_MEASURE_LOST_WORK;
    for (uint32_t i = 0; i < CAMPAIGN_RATED_COUNT; i++) {
        paired->ratings[i] =
            i == SCENARIO_MEASURE_OUTCOME ? rate_outcomes(paired) : rate_cost(paired, i);
        if (paired->ratings[i] == CAMPAIGN_RATING_WORSE && !is_worse) {
            paired->worst_measure = (enum scenario_measure)i;
            is_worse = true;
        }
    }
    paired->disables_recovery = disables_recovery(paired);
    // A job that fails early or logs nothing is cheaper, which is no improvement.
    if (paired->disables_recovery ||
        paired->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_WORSE) {
        for (uint32_t i = SCENARIO_MEASURE_DELAY; i < CAMPAIGN_RATED_COUNT; i++) {
            if (paired->ratings[i] == CAMPAIGN_RATING_BETTER) {
                paired->ratings[i] = CAMPAIGN_RATING_TOLERATED;
            }
        }
    }
    paired->worst_run = find_worst_run(paired);
    if (is_worse || paired->disables_recovery) {
        paired->verdict = CAMPAIGN_VERDICT_REGRESSION;
    } else if (paired->ratings[SCENARIO_MEASURE_OUTCOME] == CAMPAIGN_RATING_BETTER) {
        paired->verdict = CAMPAIGN_VERDICT_FEWER_FAILURES;
    } else {
        paired->verdict = CAMPAIGN_VERDICT_NO_REGRESSION;
    }
}

// --- causes of new failures ----------------------------------------------------------------------

// Returns the new failures that show a hazard. One that is not known to fail jobs counts only if it
// is much rarer in finished runs.
static uint32_t count_caused(const struct campaign_paired *paired,
                             const struct hazard_context *context, const struct hazard *hazard)
{
    uint32_t in_broken = 0;
    uint32_t in_finished = 0;

    for (uint32_t i = 0; i < paired->n_pairs; i++) {
        if (!results_record_shows(context, &paired->sample->many.runs[i].record, hazard)) {
            continue;
        }
        if (value_of(&paired->sample->crashes[i], SCENARIO_MEASURE_OUTCOME) == 0) {
            in_finished++;
        } else if (value_of(&paired->baseline->crashes[i], SCENARIO_MEASURE_OUTCOME) == 0) {
            in_broken++;
        }
    }
    uint32_t finished = paired->n_pairs - paired->bad_after;
    bool is_typical = in_broken * finished >= 2 * in_finished * paired->broken;
    return hazard->severity == HAZARD_ERROR || is_typical ? in_broken : 0;
}

// Not every failure violates an invariant. The linter's errors are then the best hint.
static bool suggest_causes(struct campaign_paired *paired, const struct hazard_context *context)
{
    struct hazard_report report = {0};
    bool ok = hazard_lint(context, &report);

    for (uint32_t h = 0; ok && h < hazard_count() && paired->n_causes < CAMPAIGN_CAUSES_MAX; h++) {
        const struct hazard_finding *finding = hazard_report_find(&report, hazard_at(h));

        if (finding != NULL && finding->severity == HAZARD_ERROR &&
            hazard_finding_is_open(finding)) {
            paired->causes[paired->n_causes++] = (struct campaign_cause){finding->hazard, 0};
        }
    }
    hazard_report_release(&report);
    return ok;
}

static bool find_causes(struct campaign_paired *paired)
{
    const struct hazard_context context = hazard_context_of_scenario(paired->sample->scenario);

    for (uint32_t h = 0; h < hazard_count(); h++) {
        struct campaign_cause cause = {hazard_at(h), count_caused(paired, &context, hazard_at(h))};

        paired->n_causes += cause.runs > 0 && paired->n_causes < CAMPAIGN_CAUSES_MAX;
        for (uint32_t i = 0; i < paired->n_causes; i++) {
            if (cause.runs > paired->causes[i].runs) {
                struct campaign_cause displaced = paired->causes[i];

                paired->causes[i] = cause;
                cause = displaced;
            }
        }
    }
    return paired->n_causes > 0 || suggest_causes(paired, &context);
}

bool campaign_paired_compare(struct campaign_paired *paired,
                             const struct scenario_baseline *baseline,
                             const struct campaign_sample *sample)
{
    *paired = (struct campaign_paired){
        .baseline = baseline,
        .sample = sample,
        .scenario_changed = strcmp(baseline->scenario, sample->digest) != 0,
        .model_changed = baseline->model != MODEL_VERSION,
    };
    count_pairs(paired);
    if (!find_differences(paired)) {
        return false;
    }
    if (paired->n_changed > 0) {
        judge(paired);
    }
    return paired->ratings[SCENARIO_MEASURE_OUTCOME] < CAMPAIGN_RATING_UNCERTAIN ||
           find_causes(paired);
}
