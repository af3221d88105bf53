// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/statistics/compare.h"

#include <stdlib.h>
#include <string.h>

#include "results/run/many.h"

void results_sample_spread(const struct results_sample *sample, struct results_spread *spread)
{
    struct results_moments moments;
    struct results_interval interval;

    results_sample_moments(sample, &moments);
    results_sample_mean_interval(sample, RESULTS_CONFIDENCE, &interval);
    *spread = (struct results_spread){.n = sample->n,
                                      .min = sample->min,
                                      .max = sample->max,
                                      .mean = moments.mean,
                                      .sd = moments.sd,
                                      .low_95 = interval.low,
                                      .high_95 = interval.high,
                                      .p5 = results_sample_quantile(sample, 0.05),
                                      .p50 = results_sample_quantile(sample, 0.5),
                                      .p95 = results_sample_quantile(sample, 0.95),
                                      .p99 = results_sample_quantile(sample, 0.99)};
}

bool results_spread_of(const int64_t *values, const uint32_t *positions, size_t n,
                       struct results_spread *spread)
{
    struct results_sample sample;
    bool ok = results_sample_init(&sample, values, n);

    if (ok) {
        sample.positions = positions;
        results_sample_spread(&sample, spread);
    }
    results_sample_release(&sample);
    return ok;
}

static bool has_cost(const struct results_record *record, uint32_t cost, int64_t *value)
{
    return record != NULL && results_record_cost(record, (enum results_cost)cost, value);
}

// Runs without a position are not stratified.
static const uint32_t *if_stratified(const uint32_t *positions)
{
    return positions[0] != 0 ? positions : NULL;
}

bool results_summarize(const struct results_record *const *records, size_t n,
                       struct results_summary *summary)
{
    int64_t *values = calloc(n + 1, sizeof(*values));
    uint32_t *positions = calloc(n + 1, sizeof(*positions));
    bool ok = values != NULL && positions != NULL;

    memset(summary, 0, sizeof(*summary));
    for (size_t i = 0; i < n; i++) {
        if (records[i] != NULL) {
            results_outcomes_add(&summary->outcomes, results_record_outcome(records[i]));
        }
    }
    for (uint32_t cost = 0; ok && cost < RESULTS_COST_COUNT; cost++) {
        size_t known = 0;

        for (size_t i = 0; i < n; i++) {
            if (has_cost(records[i], cost, &values[known])) {
                positions[known++] = records[i]->position;
            }
        }
        ok = results_spread_of(values, if_stratified(positions), known, &summary->costs[cost]);
    }
    free(positions);
    free(values);
    return ok;
}

bool results_many_summarize(const struct results_many *many, struct results_many_summary *summary)
{
    results_many_count(many, summary);
    return results_summarize(many->records, many->n, &summary->overall);
}

bool results_is_clear(double difference, struct results_interval interval, double baseline_mean)
{
    return (interval.low > 0.0 || interval.high < 0.0) &&
           fabs(difference) >= RESULTS_CLEAR_SHARE * fabs(baseline_mean);
}

bool results_difference_of(const int64_t *baseline, const int64_t *candidate,
                           const uint32_t *positions, size_t n,
                           struct results_difference *difference)
{
    struct results_pairs pairs;
    struct results_spread base;
    struct results_spread change;
    bool ok = results_pairs_init(&pairs, candidate, baseline, n) &&
              results_spread_of(baseline, NULL, n, &base);

    if (ok) {
        pairs.differences.positions = positions;
        results_sample_spread(&pairs.differences, &change);
        *difference = (struct results_difference){.n = n,
                                                  .baseline_mean = base.mean,
                                                  .mean = change.mean,
                                                  .sd = change.sd,
                                                  .interval = {change.low_95, change.high_95},
                                                  .any = change.min != 0 || change.max != 0};
        difference->clear = results_is_clear(change.mean, difference->interval, base.mean);
    }
    results_pairs_release(&pairs);
    return ok;
}

bool results_compare(const struct results_record *const *baseline,
                     const struct results_record *const *candidate, size_t n,
                     struct results_comparison *comparison)
{
    int64_t *before = calloc(n + 1, sizeof(*before));
    int64_t *after = calloc(n + 1, sizeof(*after));
    uint32_t *positions = calloc(n + 1, sizeof(*positions));
    bool ok = before != NULL && after != NULL && positions != NULL;

    memset(comparison, 0, sizeof(*comparison));
    for (size_t i = 0; ok && i < n; i++) {
        if (baseline[i] != NULL && candidate[i] != NULL) {
            uint32_t pair = comparison->pairs++;

            positions[pair] = candidate[i]->position;
            before[pair] = results_record_outcome(baseline[i]) != MODEL_OUTCOME_FINISHED;
            after[pair] = results_record_outcome(candidate[i]) != MODEL_OUTCOME_FINISHED;
            comparison->rescued += after[pair] < before[pair] ? 1 : 0;
            comparison->broken += after[pair] > before[pair] ? 1 : 0;
        }
    }
    ok = ok && results_difference_of(before, after, if_stratified(positions), comparison->pairs,
                                     &comparison->bad);
    for (uint32_t cost = 0; ok && cost < RESULTS_COST_COUNT; cost++) {
        size_t known = 0;

        for (size_t i = 0; i < n; i++) {
            if (has_cost(baseline[i], cost, &before[known]) &&
                has_cost(candidate[i], cost, &after[known])) {
                positions[known++] = candidate[i]->position;
            }
        }
        ok = results_difference_of(before, after, if_stratified(positions), known,
                                   &comparison->costs[cost]);
    }
    free(positions);
    free(before);
    free(after);
    return ok;
}

enum results_preference results_prefer(const struct results_difference *bad,
                                       const struct results_difference *cost)
{
    // In whole runs, because a mean of equally many +1 and -1 need not be exactly zero.
    double more_bad_runs = round(bad->mean * (double)bad->n);

    if (bad->clear) {
        return bad->mean < 0.0 ? RESULTS_CLEARLY_BETTER : RESULTS_CLEARLY_WORSE;
    }
    if (!cost->clear || more_bad_runs * cost->mean < 0.0) {
        return RESULTS_NO_CLEAR_DIFFERENCE;
    }
    return cost->mean < 0.0 ? RESULTS_CLEARLY_BETTER : RESULTS_CLEARLY_WORSE;
}
