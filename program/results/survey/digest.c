// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from the runs of a survey: means with intervals (Student's t, as in table
// `summary`), paired differences, the best and the worst point.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics.h>

#include "results/statistics/compare.h"
#include "results/survey/parts.h"
#include "results/survey/review.h"
#include "util/allocate.h"

// `positions` is NULL, or has the position of each value's run. Both arrays are changed.
static void estimate_values(struct survey_estimate *estimate, double *values, uint32_t *positions,
                            uint32_t n, enum results_method method)
{
    uint32_t known = 0;

    *estimate = (struct survey_estimate){.low = (double)NAN, .high = (double)NAN};
    for (uint32_t i = 0; i < n; i++) {
        if (positions != NULL) {
            positions[known] = positions[i];
        }
        if (isfinite(values[i])) {
            values[known++] = values[i];
        }
    }
    if (known == 0) {
        return;
    }
    double min = gsl_stats_min(values, 1, known);
    double max = gsl_stats_max(values, 1, known);
    // Averages and differences are not integers, so the sample refers to them in place.
    struct results_sample sample = {.n = known,
                                    .min = llround(floor(min)),
                                    .max = llround(ceil(max)),
                                    .above = values,
                                    .sorted = values,
                                    .method = method};
    struct results_interval interval;
    struct results_spread spread;

    sample.positions = positions != NULL && positions[0] != 0 ? positions : NULL;
    results_sample_mean_interval(&sample, RESULTS_CONFIDENCE, &interval);
    sample.positions = NULL;
    gsl_sort(values, 1, known);
    results_sample_spread(&sample, &spread);
    *estimate = (struct survey_estimate){.n = known,
                                         .mean = spread.mean,
                                         .low = interval.low,
                                         .high = interval.high,
                                         .p50 = spread.p50,
                                         .p95 = spread.p95,
                                         .min = min,
                                         .max = max};
}

void survey_estimate(struct survey_estimate *estimate, double *values, uint32_t n)
{
    estimate_values(estimate, values, NULL, n, RESULTS_STUDENT);
}

double survey_shown_low(const struct survey_estimate *estimate)
{
    return estimate->min >= 0 && estimate->low < 0 ? 0 : estimate->low;
}

// Returns NAN for a run that the filter excludes.
static double value_of(const struct survey_run *run, enum survey_metric metric, unsigned filter)
{
    bool excluded = ((filter & SURVEY_WITH_FAILOVER) != 0 && run->failovers == 0) ||
                    ((filter & SURVEY_HIT) != 0 && !run->is_hit) ||
                    ((filter & SURVEY_NOT_HUNG) != 0 && run->outcome == MODEL_OUTCOME_HUNG);

    return excluded ? RESULTS_UNKNOWN : run->values[metric];
}

void survey_estimate_runs(const struct survey_point *point, enum survey_metric metric,
                          unsigned filter, struct survey_estimate *estimate)
{
    double *values = util_calloc((size_t)point->n_runs + 1, sizeof(*values));
    uint32_t *positions = util_calloc((size_t)point->n_runs + 1, sizeof(*positions));

    for (uint32_t i = 0; i < point->n_runs; i++) {
        values[i] = value_of(&point->runs[i], metric, filter);
        positions[i] = point->runs[i].position;
    }
    estimate_values(estimate, values, positions, point->n_runs, RESULTS_STUDENT);
    free(values);
    free(positions);
}

static struct results_spread spread_of(const struct survey_estimate *e)
{
    return (struct results_spread){
        .n = e->n, .mean = e->mean, .low_95 = e->low, .high_95 = e->high};
}

void survey_describe(const struct survey_point *point, const struct results_style *style,
                     struct results_text *text)
{
    struct results_summary summary = {.outcomes = point->outcomes,
                                      .has_usual_bytes = point->faultless_bytes > 0};

    summary.costs[RESULTS_COST_EFFECTIVE_DELAY] = spread_of(&point->all[SURVEY_DELAY]);
    summary.costs[RESULTS_COST_LOST_WORK] = spread_of(&point->all[SURVEY_LOST_WORK]);
    summary.costs[RESULTS_COST_BYTES] = spread_of(&point->all[SURVEY_BYTES]);
    results_summary_describe(&summary, style, text);
}

void survey_difference_runs(const struct survey_point *p, const struct survey_point *q,
                            enum survey_metric metric, unsigned filter,
                            struct survey_estimate *difference)
{
    uint32_t room = p->n_runs < q->n_runs ? p->n_runs : q->n_runs;
    double *values = util_malloc(((size_t)room + 1) * sizeof(*values));
    uint32_t *positions = util_calloc((size_t)room + 1, sizeof(*positions));
    uint32_t n = 0;
    uint32_t i = 0;
    uint32_t j = 0;

    while (i < p->n_runs && j < q->n_runs) {
        if (p->runs[i].seed == q->runs[j].seed) {
            positions[n] = p->runs[i].position;
            values[n++] =
                value_of(&p->runs[i++], metric, filter) - value_of(&q->runs[j++], metric, filter);
        } else if (p->runs[i].seed < q->runs[j].seed) {
            i++;
        } else {
            j++;
        }
    }
    *difference = (struct survey_estimate){.n = 0};
    estimate_values(difference, values, positions, n, RESULTS_SATTERTHWAITE);
    free(values);
    free(positions);
}

void survey_difference(const struct survey *survey, uint32_t a, uint32_t b,
                       enum survey_metric metric, struct survey_estimate *difference)
{
    survey_difference_runs(&survey->points[a], &survey->points[b], metric, 0, difference);
}

bool survey_clearly_less(const struct survey *survey, uint32_t a, uint32_t b,
                         enum survey_metric metric)
{
    struct survey_estimate d;

    survey_difference(survey, a, b, metric, &d);
    if (d.n == 0) { // no common seeds
        survey_average_difference(survey, &a, 1, &b, 1, metric, &d);
    }
    return d.n > 0 && d.mean < 0 &&
           results_is_clear(d.mean, (struct results_interval){d.low, d.high},
                            survey->points[b].all[metric].mean);
}

// --- averages over points ------------------------------------------------------------------------

static bool same_seeds(const struct survey_point *a, const struct survey_point *b)
{
    bool same = a->n_runs == b->n_runs;

    for (uint32_t i = 0; same && i < a->n_runs; i++) {
        same = a->runs[i].seed == b->runs[i].seed;
    }
    return same;
}

// Adds `weight` times each run's value, averaged over the points at which it ended, to values[run].
static void add_runs(const struct survey *survey, const uint32_t *points, uint32_t n,
                     enum survey_metric metric, double weight, double *values)
{
    uint32_t runs = n > 0 ? survey->points[points[0]].n_runs : 0;

    for (uint32_t i = 0; i < runs; i++) {
        double sum = 0;
        uint32_t known = 0;

        for (uint32_t p = 0; p < n; p++) {
            double value = survey->points[points[p]].runs[i].values[metric];

            sum += isfinite(value) ? value : 0;
            known += isfinite(value) ? 1 : 0;
        }
        values[i] += known > 0 ? weight * sum / known : (double)NAN;
    }
}

static void average_paired(const struct survey *survey, const uint32_t *points, uint32_t n,
                           const uint32_t *others, uint32_t n_others, enum survey_metric metric,
                           struct survey_estimate *estimate)
{
    uint32_t runs = survey->points[points[0]].n_runs;
    double *values = util_calloc((size_t)runs + 1, sizeof(*values));

    *estimate = (struct survey_estimate){.n = 0};
    add_runs(survey, points, n, metric, 1, values);
    add_runs(survey, others, n_others, metric, -1, values);
    estimate_values(estimate, values, NULL, runs,
                    n_others > 0 ? RESULTS_SATTERTHWAITE : RESULTS_STUDENT);
    free(values);
}

// Means of different draws: their variances add up. The interval is the normal one.
static void average_independent(const struct survey *survey, const uint32_t *points, uint32_t n,
                                enum survey_metric metric, struct survey_estimate *estimate)
{
    double variance = 0;
    uint32_t known = 0;

    *estimate = (struct survey_estimate){.low = (double)NAN, .high = (double)NAN};
    for (uint32_t p = 0; p < n; p++) {
        const struct survey_estimate *one = &survey->points[points[p]].all[metric];
        double half = (one->high - one->mean) / 1.96;

        if (one->n == 0) {
            continue;
        }
        known++;
        estimate->n += one->n;
        estimate->mean += one->mean;
        estimate->p50 += one->p50;
        estimate->p95 += one->p95;
        estimate->max = one->max > estimate->max ? one->max : estimate->max;
        estimate->min = one->min < estimate->min ? one->min : estimate->min;
        variance += half * half;
    }
    if (known > 0) {
        estimate->mean /= known;
        estimate->p50 /= known;
        estimate->p95 /= known;
        estimate->low = estimate->mean - 1.96 * sqrt(variance) / known;
        estimate->high = estimate->mean + 1.96 * sqrt(variance) / known;
    }
}

void survey_average(const struct survey *survey, const uint32_t *points, uint32_t n,
                    enum survey_metric metric, struct survey_estimate *estimate)
{
    *estimate = (struct survey_estimate){.n = 0};
    if (n == 1) {
        *estimate = survey->points[points[0]].all[metric];
    } else if (n > 1 && survey->common_seeds) {
        average_paired(survey, points, n, NULL, 0, metric, estimate);
    } else if (n > 1) {
        average_independent(survey, points, n, metric, estimate);
    }
}

void survey_average_difference(const struct survey *survey, const uint32_t *points, uint32_t n,
                               const uint32_t *others, uint32_t n_others, enum survey_metric metric,
                               struct survey_estimate *estimate)
{
    struct survey_estimate other;

    *estimate = (struct survey_estimate){.n = 0};
    if (n == 0 || n_others == 0) {
        return;
    }
    if (survey->common_seeds) {
        average_paired(survey, points, n, others, n_others, metric, estimate);
        return;
    }
    survey_average(survey, points, n, metric, estimate);
    survey_average(survey, others, n_others, metric, &other);
    if (estimate->n > 0 && other.n > 0) {
        double half =
            sqrt(pow(estimate->high - estimate->mean, 2) + pow(other.high - other.mean, 2));

        estimate->mean -= other.mean;
        estimate->low = estimate->mean - half;
        estimate->high = estimate->mean + half;
    } else {
        estimate->n = 0;
    }
}

// --- the points that can be ranked ---------------------------------------------------------------

// --- all of it -----------------------------------------------------------------------------------

// A run that fails early loses little work, so bad outcomes and flagged values come first.
static bool loses_less(const struct survey_point *a, const struct survey_point *b)
{
    double bad_a = results_outcomes_bad_share(&a->outcomes);
    double bad_b = results_outcomes_bad_share(&b->outcomes);
    int order = results_rank(bad_a, a->flagged != NULL, bad_b, b->flagged != NULL);

    if (order == 0) {
        order = results_rank(bad_a, a->all[SURVEY_LOST_WORK].mean, bad_b,
                             b->all[SURVEY_LOST_WORK].mean);
    }
    return order != 0 ? order < 0 : a->all[SURVEY_BYTES].mean < b->all[SURVEY_BYTES].mean;
}

static int find_least_lost_work(struct survey *survey)
{
    int code = SQLITE_OK;

    while (code == SQLITE_OK) {
        survey->best = SURVEY_NONE;
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *point = &survey->points[i];

            if (point->n_runs > 0 &&
                (survey->best == SURVEY_NONE || loses_less(point, &survey->points[survey->best]))) {
                survey->best = i;
            }
        }
        if (survey->best == SURVEY_NONE || !survey->points[survey->best].pending) {
            break;
        }
        code = survey_flag_point(survey, &survey->points[survey->best]);
    }
    return code;
}

static void count_points(struct survey *survey)
{
    const struct survey_point *first = NULL;

    survey->common_seeds = true;
    survey->n_failover_runs = 0;
    survey->worst = SURVEY_NONE;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        double lost = point->all[SURVEY_LOST_WORK].mean;

        if (point->n_runs == 0) {
            survey->common_seeds = false;
            continue;
        }
        first = first == NULL ? point : first;
        survey->common_seeds = survey->common_seeds && same_seeds(first, point);
        survey->n_failover_runs += point->n_failover;
        if ((survey->worst == SURVEY_NONE ||
             lost > survey->points[survey->worst].all[SURVEY_LOST_WORK].mean)) {
            survey->worst = i;
        }
    }
}

static void find_seeds(struct survey *survey)
{
    survey->seeds_min = UINT64_MAX;
    survey->seeds_max = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];

        if (point->n_runs > 0) {
            uint64_t first = (uint64_t)point->runs[0].seed;
            uint64_t last = (uint64_t)point->runs[point->n_runs - 1].seed;

            survey->seeds_min = first < survey->seeds_min ? first : survey->seeds_min;
            survey->seeds_max = last > survey->seeds_max ? last : survey->seeds_max;
        }
    }
}

// In which of the costs the points that one may choose lie furthest apart, as a ratio.
static void find_cost(struct survey *survey)
{
    static const enum survey_metric costs[] = {SURVEY_BYTES, SURVEY_REQUESTS, SURVEY_COST};
    double widest = 1.1; // what differs by less is as good as equal

    survey->cost = SURVEY_BYTES;
    for (size_t c = 0; c < sizeof(costs) / sizeof(costs[0]); c++) {
        double low = (double)INFINITY;
        double high = 0;

        for (uint32_t i = 0; i < survey->n_points; i++) {
            if (survey->points[i].n_runs > 0 && survey->points[i].outcomes.bad == 0) {
                low = fmin(low, survey->points[i].all[costs[c]].mean);
                high = fmax(high, survey->points[i].all[costs[c]].mean);
            }
        }
        if (high > 0 && high / fmax(low, 1) > widest) {
            widest = 1.1 * high / fmax(low, 1);
            survey->cost = costs[c];
        }
    }
}

// The causes that occurred, by their lost work over all points.
static void rank_causes(struct survey *survey)
{
    double sums[MODEL_CAUSE_COUNT] = {0};

    survey->n_causes = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            sums[c] += survey->points[i].causes[c];
        }
    }
    for (uint32_t n = 0; n < MODEL_CAUSE_COUNT; n++) {
        uint32_t most = 0;

        for (uint32_t c = 1; c < MODEL_CAUSE_COUNT; c++) {
            most = sums[c] > sums[most] ? c : most;
        }
        if (sums[most] <= 0) {
            break;
        }
        survey->causes[survey->n_causes++] = most;
        sums[most] = 0;
    }
}

int survey_digest(struct survey *survey)
{
    int code = find_least_lost_work(survey);

    count_points(survey);
    find_seeds(survey);
    find_cost(survey);
    rank_causes(survey);
    return code;
}
