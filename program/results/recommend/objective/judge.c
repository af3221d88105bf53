// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures every point, chooses, and compares: paired over the seeds that two points share.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/statement.h"
#include "results/recommend/objective/parts.h"
#include "results/statistics/bootstrap.h"
#include "results/statistics/compare.h"
#include "results/statistics/warnings.h"
#include "sim/assert.h"
#include "util/allocate.h"

static bool is_of_mean(const struct recommendation *r)
{
    return r->question->goal.statistic.kind == SCENARIO_MEAN;
}

static struct recommend_measured measure(const struct results_sample *sample,
                                         struct scenario_statistic statistic)
{
    struct recommend_measured measured = {
        (double)sample->max, {RESULTS_UNKNOWN, RESULTS_UNKNOWN}, true, NULL, 0};
    struct results_spread spread;

    if (statistic.kind == SCENARIO_MEAN) {
        results_sample_spread(sample, &spread);
        measured.value = spread.mean;
        measured.interval = (struct results_interval){spread.low_95, spread.high_95};
    } else if (statistic.kind == SCENARIO_QUANTILE) {
        measured.value = results_sample_quantile(sample, statistic.share);
        results_sample_quantile_interval(sample, statistic.share, RESULTS_CONFIDENCE,
                                         &measured.interval);
    }
    return measured;
}

// Measures a bound or the goal, and sorts the runs for the resamples of a quantile.
static struct recommend_measured measure_runs(struct recommendation *r, struct recommend_runs *runs,
                                              uint32_t index)
{
    const struct scenario_statistic statistic = recommend_statistic(r->question, index);
    struct results_sample sample;

    results_sample_init(&sample, runs->values[index], runs->source->n_runs);
    sample.positions = runs->positions;
    struct recommend_measured measured = measure(&sample, statistic);

    if (statistic.kind != SCENARIO_MEAN) {
        runs->orders[index] = recommend_alloc(r, sample.n, sizeof(uint32_t));
        results_sample_order(&sample, runs->orders[index]);
    }
    results_sample_release(&sample);
    measured.worst = runs->source;
    measured.worst_value = measured.value;
    return measured;
}

static struct recommend_measured measure_parts(struct recommendation *r,
                                               struct recommend_point *point, uint32_t index)
{
    struct recommend_measured worst = {.value = -HUGE_VAL};
    struct recommend_measured mean = {0};

    for (uint32_t m = 0; m < point->n_parts; m++) {
        const struct recommend_measured part = measure_runs(r, &point->parts[m], index);

        worst = part.value > worst.value ? part : worst;
        mean.value += part.value / point->n_parts;
        mean.interval.low += part.interval.low / point->n_parts;
        mean.interval.high += part.interval.high / point->n_parts;
    }
    if (index != RECOMMEND_GOAL) {
        worst.meets = worst.value <= (double)r->question->bounds[index].limit;
        return worst;
    }
    // The pooled runs give a mean a narrower interval than the parts do.
    mean = is_of_mean(r) ? measure_runs(r, &point->runs, index) : mean;
    return (struct recommend_measured){mean.value, mean.interval, true, worst.worst, worst.value};
}

static void measure_point(struct recommendation *r, struct recommend_point *point)
{
    const struct survey_point *source = point->source;
    const int64_t *values = point->runs.values[RECOMMEND_GOAL];
    int64_t *hit = util_calloc(source->n_runs, sizeof(*hit)); // by a failure of a master
    struct results_sample sample;
    size_t n = 0;

    point->goal = measure_parts(r, point, RECOMMEND_GOAL);
    results_sample_init(&sample, values, source->n_runs);
    point->warnings = results_sample_warnings(&sample);
    results_sample_release(&sample);
    point->warnings |= source->n_failover == 0 ? RESULTS_WARNING_NO_FAILURE : 0;
    point->warnings |=
        source->outcomes.counts[MODEL_OUTCOME_HUNG] > 0 ? RESULTS_WARNING_CENSORED : 0;
    point->meets = source->outcomes.bad == 0;
    for (uint32_t b = 0; b < r->question->n_bounds; b++) {
        point->bounds[b] = measure_parts(r, point, b);
        point->meets = point->meets && point->bounds[b].meets;
    }
    for (uint32_t i = 0; i < source->n_runs; i++) {
        hit[n] = values[i];
        n += source->runs[i].failovers > 0 ? 1 : 0;
    }
    results_sample_init(&sample, hit, n);
    point->goal_hit = measure(&sample, (struct scenario_statistic){SCENARIO_MEAN, 0});
    results_sample_release(&sample);
    free(hit);
}

// By how much of its limits a point misses: the worst bound counts.
static double excess_of(const struct recommend_question *q, const struct recommend_point *point)
{
    double worst = 0.0;

    for (uint32_t b = 0; b < q->n_bounds; b++) {
        double limit = (double)q->bounds[b].limit;
        double excess = point->bounds[b].value - limit;

        excess = excess / (limit > 1.0 ? limit : 1.0);
        worst = excess > worst ? excess : worst;
    }
    return worst;
}

// Writes the goal in the runs with common seeds, and returns their number. Both lists are sorted by
// seed.
static size_t pair_up(const struct recommend_runs *a, const struct recommend_runs *b, int64_t *left,
                      int64_t *right)
{
    size_t n = 0;

    for (uint32_t i = 0, j = 0; i < a->source->n_runs; i++) {
        while (j < b->source->n_runs && b->seeds[j] < a->seeds[i]) {
            j++;
        }
        if (j < b->source->n_runs && b->seeds[j] == a->seeds[i]) {
            left[n] = a->values[RECOMMEND_GOAL][i];
            right[n++] = b->values[RECOMMEND_GOAL][j++];
        }
    }
    return n;
}

// Of equal points, the one that needs fewer changes, so that no option without an effect is pasted.
static bool is_better(const struct recommendation *r, const struct recommend_point *a,
                      const struct recommend_point *b)
{
    double goal_a = a->goal.value;
    double goal_b = b->goal.value;

    // In a sweep of 0.6.0, points can differ in their runs.
    if (r->survey->has_close_runs && a->source->n_runs != b->source->n_runs) {
        struct recommend_difference difference;

        recommend_compare(r, (uint32_t)(a - r->points), (uint32_t)(b - r->points), &difference);
        goal_a = goal_b + difference.mean;
    }
    return survey_ranks_before(a->source, goal_a, b->source, goal_b) ||
           (!survey_ranks_before(b->source, goal_b, a->source, goal_a) &&
            survey_count_changes(r->survey, a->source) <
                survey_count_changes(r->survey, b->source));
}

// A run that did not finish is worse than any excess; of points that miss alike the better one.
static bool is_nearer(const struct recommendation *r, const struct recommend_point *a,
                      const struct recommend_point *b)
{
    const struct recommend_question *q = r->question;
    int order = results_rank(results_outcomes_bad_share(&a->source->outcomes), excess_of(q, a),
                             results_outcomes_bad_share(&b->source->outcomes), excess_of(q, b));

    return order != 0 ? order < 0 : is_better(r, a, b);
}

static void choose(struct recommendation *r)
{
    r->best = r->nearest = r->runner_up = RECOMMEND_NONE;
    for (uint32_t i = 0; i < r->n_points; i++) {
        struct recommend_point *point = &r->points[i];

        if (r->nearest == RECOMMEND_NONE || is_nearer(r, point, &r->points[r->nearest])) {
            r->nearest = i;
        }
        if (!point->meets) {
            continue;
        }
        if (r->best == RECOMMEND_NONE || is_better(r, point, &r->points[r->best])) {
            r->runner_up = r->best;
            r->best = i;
        } else if (r->runner_up == RECOMMEND_NONE ||
                   is_better(r, point, &r->points[r->runner_up])) {
            r->runner_up = i;
        }
    }
}

// Returns a chosen point that has not been checked for known issues, or NULL.
static const struct survey_point *pending_choice(const struct recommendation *r)
{
    const struct survey_point *point = r->points[recommend_answer(r)].source;

    if (!point->pending && r->runner_up != RECOMMEND_NONE) {
        point = r->points[r->runner_up].source;
    }
    return point->pending ? point : NULL;
}

static bool is_negligible(const struct recommendation *r, const struct recommend_point *point,
                          double gain)
{
    return strcmp(r->question->goal.unit, "ns") == 0 &&
           fabs(gain) < results_negligible_ns(point->source->all[SURVEY_MAKESPAN].mean);
}

// A change must bring a clear gain. The best point gives way to the one with the fewest changes
// that is not clearly worse, and becomes the runner-up. Returns false when out of memory.
static bool keep_current_values(struct recommendation *r)
{
    uint32_t best = r->best;

    for (uint32_t i = 0;
         best != RECOMMEND_NONE && r->survey->fixed != SURVEY_NONE && i < r->n_points; i++) {
        const struct recommend_point *point = &r->points[i];
        uint32_t changes = survey_count_changes(r->survey, point->source);
        uint32_t fewest = survey_count_changes(r->survey, r->points[r->best].source);
        struct recommend_difference difference;

        if (!point->meets ||
            !survey_undoes_changes(r->survey, point->source, r->points[best].source) ||
            changes > fewest || (changes == fewest && !is_better(r, point, &r->points[r->best]))) {
            continue;
        }
        if (survey_flag_point(r->survey, point->source) != SQLITE_OK) {
            return false;
        }
        recommend_compare(r, best, i, &difference);
        // One run gives a mean no interval, and so no evidence that the gain is not real.
        if (point->source->flagged == NULL &&
            (is_negligible(r, point, difference.mean) ||
             (!difference.clear && (!isnan(difference.t.low) || !is_of_mean(r))))) {
            r->best = i;
            r->runner_up = best;
            r->keeps_values = true;
        }
    }
    return true;
}

bool recommend_judge(struct recommendation *r)
{
    for (uint32_t i = 0; i < r->n_points; i++) {
        measure_point(r, &r->points[i]);
    }
    for (choose(r); pending_choice(r) != NULL; choose(r)) {
        if (survey_flag_point(r->survey, pending_choice(r)) != SQLITE_OK) {
            return false;
        }
    }
    if (!keep_current_values(r)) {
        return false;
    }
    if (r->runner_up != RECOMMEND_NONE) {
        recommend_compare(r, r->runner_up, r->best, &r->runner_up_difference);
    }
    return true;
}

// A flagged point competes only if the answer is flagged, too.
static bool competes(const struct recommendation *r, const struct recommend_point *point)
{
    return point->source->flagged == NULL || r->points[recommend_answer(r)].source->flagged != NULL;
}

uint32_t recommend_equals(const struct recommendation *r)
{
    uint32_t n = 0;

    SIM_ASSERT(r->best != RECOMMEND_NONE);
    for (uint32_t i = 0; i < r->n_points; i++) {
        n += i != r->best && r->points[i].meets && competes(r, &r->points[i]) &&
                     !(r->points[i].goal.value > r->points[r->best].goal.value)
                 ? 1
                 : 0;
    }
    return n;
}

uint32_t recommend_answer(const struct recommendation *r)
{
    return r->best != RECOMMEND_NONE ? r->best : r->nearest;
}

// --- differences ---------------------------------------------------------------------------------

static void test_pairs(const int64_t *left, const int64_t *right, struct recommend_difference *d)
{
    struct results_pairs pairs;
    struct results_pairs_tests tests = {0};

    results_pairs_init(&pairs, left, right, d->n);
    d->runs_independent = pairs.runs_independent;
    results_bootstrap_mean(&pairs.differences, RESULTS_CONFIDENCE, &d->bootstrap);
    results_pairs_test(&pairs, &tests);
    d->wilcoxon = tests.wilcoxon;
    results_pairs_release(&pairs);
}

static bool excludes_zero(const struct results_interval *interval)
{
    return interval->low > 0.0 || interval->high < 0.0;
}

// The tables also say "too few runs" if a few pairs leave the interval of the ratio unbounded.
static bool lacks_common_runs(const struct recommend_difference *d, const struct survey_point *a,
                              const struct survey_point *b)
{
    if (d->claim.state == CLAIM_UNKNOWN) {
        return d->n < a->n_runs || d->n < b->n_runs;
    }
    return d->claim.state == CLAIM_UNCLEAR && isinf(d->claim.change.interval.high) &&
           d->n < a->n_runs && d->n < b->n_runs;
}

void recommend_compare(const struct recommendation *r, uint32_t point, uint32_t other,
                       struct recommend_difference *d)
{
    const struct recommend_point *a = &r->points[point];
    const struct recommend_point *b = &r->points[other];
    const struct results_interval unknown = {RESULTS_UNKNOWN, RESULTS_UNKNOWN};
    struct results_difference difference;

    // A difference of quantiles has no exact interval. The resamples say how sure the choice is.
    *d = (struct recommend_difference){.mean = a->goal.value - b->goal.value,
                                       .t = unknown,
                                       .bootstrap = unknown,
                                       .wilcoxon = RESULTS_UNKNOWN,
                                       .runs_independent = RESULTS_UNKNOWN,
                                       .claim = claim_unknown()};
    if (!is_of_mean(r)) {
        d->clear = fabs(d->mean) > RESULTS_CLEAR_SHARE * fabs(b->goal.value);
        return;
    }
    int64_t *left = util_calloc(2 * (size_t)a->source->n_runs, sizeof(*left));
    int64_t *right = left + a->source->n_runs;

    d->n = r->common ? pair_up(&a->runs, &b->runs, left, right) : 0;
    if (d->n > 0) {
        results_difference_of(right, left, d->n == a->source->n_runs ? a->runs.positions : NULL,
                              d->n, a->source->method, &difference);
        test_pairs(left, right, d);
    } else {
        results_difference_of_samples(b->runs.values[RECOMMEND_GOAL], b->source->n_runs,
                                      a->runs.values[RECOMMEND_GOAL], a->source->n_runs,
                                      &difference);
    }
    d->mean = difference.mean;
    d->t = difference.interval;
    // Only a sweep with independent seeds is compared without pairs.
    if (d->n > 0 || !r->common) {
        d->claim = claims_judge(b->source, a->source, &difference);
    }
    // A shard may have no seed that its points share, although the whole sweep has.
    d->lacks_common_runs =
        (r->common || r->survey->lacks_runs) && lacks_common_runs(d, a->source, b->source);
    d->clear = difference.clear && !d->lacks_common_runs;
    d->certain = !d->lacks_common_runs && excludes_zero(&d->t) &&
                 (isnan(d->bootstrap.low) || excludes_zero(&d->bootstrap));
    free(left);
}

// --- resamples -----------------------------------------------------------------------------------

// As gsl_stats_quantile_from_sorted_data over the values, each as often as its weight.
static double weighted_quantile(const struct recommend_runs *runs, uint32_t index,
                                const uint32_t *weights, double share, uint64_t total)
{
    const uint32_t *order = runs->orders[index];
    double position = share * (double)(total - 1);
    uint64_t left = (uint64_t)position;
    double fraction = position - (double)left;
    double low = 0.0;
    uint64_t seen = 0;
    bool found = false;

    for (uint32_t i = 0; i < runs->source->n_runs; i++) {
        double value = (double)runs->values[index][order[i]];

        seen += weights[runs->seeds[order[i]]];
        if (!found && seen > left) {
            low = value;
            found = true;
        }
        if (seen > left + 1 || (found && seen == total)) {
            return (1.0 - fraction) * low + fraction * value;
        }
    }
    return low;
}

// A bound or the goal in a resample that has each seed as often as its weight. It is infinite if
// the resample has none of these runs.
static double resample(const struct recommend_question *q, const struct recommend_runs *runs,
                       uint32_t index, const uint32_t *weights)
{
    const struct scenario_statistic statistic = recommend_statistic(q, index);
    double sum = 0.0;
    uint64_t n = 0;

    for (uint32_t i = 0; i < runs->source->n_runs; i++) {
        sum += weights[runs->seeds[i]] * (double)runs->values[index][i];
        n += weights[runs->seeds[i]];
    }
    if (n == 0 || statistic.kind == SCENARIO_MEAN) {
        return n > 0 ? sum / (double)n : HUGE_VAL;
    }
    return weighted_quantile(runs, index, weights,
                             statistic.kind == SCENARIO_MAX ? 1.0 : statistic.share, n);
}

// Returns the goal, or infinity unless every part meets the requirements.
static double resample_point(const struct recommend_question *q,
                             const struct recommend_point *point, const uint32_t *weights)
{
    double goal = 0;

    for (const struct recommend_runs *runs = point->parts; runs < point->parts + point->n_parts;
         runs++) {
        for (uint32_t i = 0; runs->source->outcomes.bad > 0 && i < runs->source->n_runs; i++) {
            if (runs->source->runs[i].outcome != MODEL_OUTCOME_FINISHED &&
                weights[runs->seeds[i]] > 0) {
                return HUGE_VAL;
            }
        }
        for (uint32_t b = 0; b < q->n_bounds; b++) {
            if (!(resample(q, runs, b, weights) <= (double)q->bounds[b].limit)) {
                return HUGE_VAL;
            }
        }
        goal += resample(q, runs, RECOMMEND_GOAL, weights) / point->n_parts;
    }
    return goal;
}

static void judge_resample(struct recommendation *r, const uint32_t *weights, double *goals)
{
    double least = HUGE_VAL;
    bool any = false;

    for (uint32_t i = 0; i < r->n_points; i++) {
        double goal = resample_point(r->question, &r->points[i], weights);

        goals[i] = isfinite(goal) && competes(r, &r->points[i]) ? goal : RESULTS_UNKNOWN;
        least = goals[i] < least ? goal : least;
        any = any || isfinite(goal);
        r->points[i].kept += isfinite(goal) ? 1 : 0;
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        r->points[i].wins += goals[i] <= least ? 1 : 0; // several, where they are equal
    }
    r->none_met += any ? 0 : 1;
}

// A resample is a list of seeds, drawn with replacement, that all points share: what one world did
// to all of them stays together.
void recommend_resample(struct recommendation *r)
{
    uint32_t *weights = recommend_alloc(r, r->n_seeds, sizeof(*weights));
    double *goals = recommend_alloc(r, r->n_points, sizeof(*goals));
    struct results_resampler resampler;

    results_resampler_init(&resampler);
    for (uint32_t b = 0; b < RECOMMEND_RESAMPLES; b++) {
        memset(weights, 0, r->n_seeds * sizeof(*weights));
        for (uint32_t i = 0; i < r->n_seeds; i++) {
            weights[results_resampler_pick(&resampler, b, i, r->n_seeds)]++;
        }
        judge_resample(r, weights, goals);
    }
    results_resampler_release(&resampler);
}
