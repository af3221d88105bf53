// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures every point, chooses, and compares: paired over the seeds that two points share.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>

#include "results/database/statement.h"
#include "results/recommend/parts.h"
#include "results/statistics/bootstrap.h"
#include "results/statistics/compare.h"
#include "results/statistics/warnings.h"
#include "sim/assert.h"
#include "util/allocate.h"

static void sample_point(const struct recommend_point *point, const int64_t *values,
                         struct results_sample *sample)
{
    results_sample_init(sample, values, point->source->n_runs);
    sample->positions = point->positions;
}

static void measure(const struct results_sample *sample, const struct recommend_bound *bound,
                    struct recommend_measured *measured)
{
    struct results_spread spread;

    switch (bound == NULL ? SCENARIO_MEAN : bound->statistic.kind) {
    case SCENARIO_MEAN:
        results_sample_spread(sample, &spread);
        measured->value = spread.mean;
        measured->interval = (struct results_interval){spread.low_95, spread.high_95};
        break;
    case SCENARIO_QUANTILE:
        measured->value = results_sample_quantile(sample, bound->statistic.share);
        results_sample_quantile_interval(sample, bound->statistic.share, RESULTS_CONFIDENCE,
                                         &measured->interval);
        break;
    case SCENARIO_MAX:
        measured->value = (double)sample->max;
        measured->interval = (struct results_interval){RESULTS_UNKNOWN, RESULTS_UNKNOWN};
        break;
    }
    measured->meets = bound == NULL || measured->value <= (double)bound->limit;
}

// The goal over the runs alone that a failure of a master hit.
static void measure_hit(struct recommend_point *point)
{
    struct results_sample sample = {0};
    int64_t *values = util_malloc((point->source->n_runs + 1) * sizeof(*values));
    size_t n = 0;

    for (uint32_t i = 0; i < point->source->n_runs; i++) {
        if (point->source->runs[i].failovers > 0) {
            values[n++] = point->goal_values[i];
        }
    }
    results_sample_init(&sample, values, n);
    measure(&sample, NULL, &point->goal_hit);
    results_sample_release(&sample);
    free(values);
}

static void measure_point(const struct recommend_question *q, struct recommend_point *point)
{
    const struct survey_point *source = point->source;
    struct results_sample sample;

    sample_point(point, point->goal_values, &sample);
    measure(&sample, NULL, &point->goal);
    point->warnings = results_sample_warnings(&sample);
    results_sample_release(&sample);
    point->warnings |= source->n_failover == 0 ? RESULTS_WARNING_NO_FAILURE : 0;
    point->warnings |=
        source->outcomes.counts[MODEL_OUTCOME_HUNG] > 0 ? RESULTS_WARNING_CENSORED : 0;
    point->meets = source->outcomes.bad == 0;
    for (uint32_t b = 0; b < q->n_bounds; b++) {
        sample_point(point, point->bound_values[b], &sample);
        measure(&sample, &q->bounds[b], &point->bounds[b]);
        point->meets = point->meets && point->bounds[b].meets;
        results_sample_release(&sample);
    }
    measure_hit(point);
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

static uint32_t count_changes(const struct survey *survey, const struct survey_point *point)
{
    uint32_t n = 0;

    for (uint32_t a = 0; survey->fixed != SURVEY_NONE && a < survey->n_axes; a++) {
        n += point->values[a] != survey->points[survey->fixed].values[a];
    }
    return n;
}

// The mean goal of a point. After a close choice, points differ in their runs, and only those that
// the other point has too can be compared. Both lists are sorted by seed.
static double goal_beside(const struct recommendation *r, const struct recommend_point *point,
                          const struct recommend_point *other)
{
    uint32_t n_others = other->source->n_runs;
    double sum = 0;
    uint32_t n = 0;

    if (!r->survey->has_close_runs || point->source->n_runs <= n_others) {
        return point->goal.value;
    }
    for (uint32_t i = 0, j = 0; i < point->source->n_runs; i++) {
        while (j < n_others && other->seeds[j] < point->seeds[i]) {
            j++;
        }
        if (j < n_others && other->seeds[j] == point->seeds[i]) {
            sum += (double)point->goal_values[i];
            n++;
        }
    }
    return n > 0 ? sum / n : point->goal.value;
}

// Of equal points, the one that needs fewer changes, so that no option without an effect is pasted.
static bool is_better(const struct recommendation *r, const struct recommend_point *a,
                      const struct recommend_point *b)
{
    double goal_a = goal_beside(r, a, b);
    double goal_b = goal_beside(r, b, a);

    return survey_ranks_before(a->source, goal_a, b->source, goal_b) ||
           (!survey_ranks_before(b->source, goal_b, a->source, goal_a) &&
            count_changes(r->survey, a->source) < count_changes(r->survey, b->source));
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

// Whether `simple` is `point` with some of its changes undone.
static bool undoes_changes(const struct survey *survey, const struct survey_point *simple,
                           const struct survey_point *point)
{
    return simple != point &&
           count_changes(survey, simple) + survey_distance(survey, simple, point) ==
               count_changes(survey, point);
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
        uint32_t changes = count_changes(r->survey, point->source);
        uint32_t fewest = count_changes(r->survey, r->points[r->best].source);
        struct recommend_difference difference;

        if (!point->meets || !undoes_changes(r->survey, point->source, r->points[best].source) ||
            changes > fewest || (changes == fewest && !is_better(r, point, &r->points[r->best]))) {
            continue;
        }
        if (survey_flag_point(r->survey, point->source) != SQLITE_OK) {
            return false;
        }
        recommend_compare(r, best, i, &difference);
        // One run gives no interval, and so no evidence that the gain is not real.
        if (point->source->flagged == NULL && (is_negligible(r, point, difference.mean) ||
                                               (!difference.clear && !isnan(difference.t.low)))) {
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
        measure_point(r->question, &r->points[i]);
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

// Both lists are sorted by seed.
static size_t pair_up(const struct recommend_point *a, const struct recommend_point *b,
                      int64_t *left, int64_t *right)
{
    size_t n = 0;
    uint32_t j = 0;

    for (uint32_t i = 0; i < a->source->n_runs; i++) {
        while (j < b->source->n_runs && b->seeds[j] < a->seeds[i]) {
            j++;
        }
        if (j < b->source->n_runs && b->seeds[j] == a->seeds[i]) {
            left[n] = a->goal_values[i];
            right[n++] = b->goal_values[j++];
        }
    }
    return n;
}

static void compare_paired(const int64_t *left, const int64_t *right, const uint32_t *positions,
                           size_t n, enum results_method method, struct recommend_difference *d)
{
    struct results_pairs pairs;
    struct results_pairs_tests tests = {0};
    struct results_difference difference;
    results_pairs_init(&pairs, left, right, n);
    results_difference_of(right, left, positions, n, method, &difference);

    d->n = n;
    d->mean = difference.mean;
    d->t = difference.interval;
    d->clear = difference.clear;
    d->runs_independent = pairs.runs_independent;
    results_bootstrap_mean(&pairs.differences, RESULTS_CONFIDENCE, &d->bootstrap);
    results_pairs_test(&pairs, &tests);
    d->wilcoxon = tests.wilcoxon;
    results_pairs_release(&pairs);
}

// Two samples without common seeds: Welch's interval.
static void compare_independent(const struct recommend_point *a, const struct recommend_point *b,
                                struct recommend_difference *d)
{
    struct results_difference difference;

    results_difference_of_samples(b->goal_values, b->source->n_runs, a->goal_values,
                                  a->source->n_runs, &difference);
    d->mean = difference.mean;
    d->t = difference.interval;
    d->clear = difference.clear;
}

static bool excludes_zero(const struct results_interval *interval)
{
    return interval->low > 0.0 || interval->high < 0.0;
}

void recommend_compare(const struct recommendation *r, uint32_t point, uint32_t other,
                       struct recommend_difference *d)
{
    const struct recommend_point *a = &r->points[point];
    const struct recommend_point *b = &r->points[other];
    int64_t *left = util_malloc((a->source->n_runs + 1) * sizeof(*left));
    int64_t *right = util_malloc((b->source->n_runs + 1) * sizeof(*right));

    memset(d, 0, sizeof(*d));
    d->bootstrap = (struct results_interval){RESULTS_UNKNOWN, RESULTS_UNKNOWN};
    d->t = d->bootstrap;
    d->wilcoxon = d->runs_independent = RESULTS_UNKNOWN;
    size_t n = r->common ? pair_up(a, b, left, right) : 0;

    if (n > 0) {
        compare_paired(left, right, n == a->source->n_runs ? a->positions : NULL, n,
                       a->source->method, d);
    } else {
        compare_independent(a, b, d);
    }
    d->certain = excludes_zero(&d->t) && (isnan(d->bootstrap.low) || excludes_zero(&d->bootstrap));
    free(left);
    free(right);
}

// --- resamples -----------------------------------------------------------------------------------

struct resampling {
    uint32_t *weights; // of each seed in the current resample
    uint32_t **orders; // [bound]: runs of all points, each point's by that value
    uint32_t *offsets; // of each point in them
    double *goals;     // of each point in the current resample; NAN: it does not keep the bounds
};

static double weighted_mean(const struct recommend_point *point, const uint32_t *weights,
                            const int64_t *values, uint64_t *total)
{
    double sum = 0.0;
    uint64_t n = 0;

    for (uint32_t i = 0; i < point->source->n_runs; i++) {
        uint32_t weight = weights[point->seeds[i]];

        sum += weight * (double)values[i];
        n += weight;
    }
    *total = n;
    return n > 0 ? sum / (double)n : HUGE_VAL;
}

// As gsl_stats_quantile_from_sorted_data over the values, each as often as its weight.
static double weighted_quantile(const struct recommend_point *point, const uint32_t *order,
                                const uint32_t *weights, const int64_t *values, double share,
                                uint64_t total)
{
    double position = share * (double)(total - 1);
    uint64_t left = (uint64_t)position;
    double fraction = position - (double)left;
    double low = 0.0;
    uint64_t seen = 0;
    bool found = false;

    for (uint32_t i = 0; i < point->source->n_runs; i++) {
        double value = (double)values[order[i]];

        seen += weights[point->seeds[order[i]]];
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

static bool meets(const struct recommend_question *q, const struct recommend_point *point,
                  const struct resampling *s, uint32_t offset)
{
    for (uint32_t i = 0; point->source->outcomes.bad > 0 && i < point->source->n_runs; i++) {
        if (point->source->runs[i].outcome != MODEL_OUTCOME_FINISHED &&
            s->weights[point->seeds[i]] > 0) {
            return false;
        }
    }
    for (uint32_t b = 0; b < q->n_bounds; b++) {
        const struct recommend_bound *bound = &q->bounds[b];
        uint64_t total;
        double value = weighted_mean(point, s->weights, point->bound_values[b], &total);

        if (total > 0 && bound->statistic.kind != SCENARIO_MEAN) {
            double share = bound->statistic.kind == SCENARIO_MAX ? 1.0 : bound->statistic.share;

            value = weighted_quantile(point, &s->orders[b][offset], s->weights,
                                      point->bound_values[b], share, total);
        }
        if (!(value <= (double)bound->limit)) {
            return false;
        }
    }
    return true;
}

static void judge_resample(struct recommendation *r, const struct resampling *s)
{
    double least = HUGE_VAL;
    bool any = false;

    for (uint32_t i = 0; i < r->n_points; i++) {
        struct recommend_point *point = &r->points[i];
        uint64_t total;
        double goal = weighted_mean(point, s->weights, point->goal_values, &total);

        s->goals[i] = RESULTS_UNKNOWN;
        if (total > 0 && meets(r->question, point, s, s->offsets[i])) {
            s->goals[i] = competes(r, point) ? goal : RESULTS_UNKNOWN;
            least = s->goals[i] < least ? goal : least;
            any = true;
            point->kept++;
        }
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        r->points[i].wins += s->goals[i] <= least ? 1 : 0; // several, where they are equal
    }
    r->none_met += any ? 0 : 1;
}

static void sort_runs(struct recommendation *r, uint32_t bound, const uint32_t *offsets,
                      uint32_t *order)
{
    for (uint32_t i = 0; i < r->n_points; i++) {
        struct results_sample sample;

        sample_point(&r->points[i], r->points[i].bound_values[bound], &sample);
        results_sample_order(&sample, &order[offsets[i]]);
        results_sample_release(&sample);
    }
}

static bool prepare(struct recommendation *r, struct resampling *s)
{
    const struct recommend_question *q = r->question;
    uint32_t n = 0;

    s->weights = recommend_alloc(r, r->n_seeds, sizeof(*s->weights));
    s->offsets = recommend_alloc(r, r->n_points, sizeof(*s->offsets));
    s->orders = recommend_alloc(r, RECOMMEND_BOUNDS_MAX, sizeof(*s->orders));
    s->goals = recommend_alloc(r, r->n_points, sizeof(*s->goals));
    if (s->weights == NULL || s->offsets == NULL || s->orders == NULL || s->goals == NULL) {
        return false;
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        s->offsets[i] = n;
        n += r->points[i].source->n_runs;
    }
    for (uint32_t b = 0; b < q->n_bounds; b++) {
        s->orders[b] = recommend_alloc(r, n, sizeof(*s->orders[b]));
        if (s->orders[b] == NULL) {
            return false;
        }
        sort_runs(r, b, s->offsets, s->orders[b]);
    }
    return true;
}

// A resample is a list of seeds, drawn with replacement, that all points share: what one world did
// to all of them stays together.
bool recommend_resample(struct recommendation *r)
{
    struct results_resampler resampler;
    struct resampling s;
    bool ok = prepare(r, &s);

    results_resampler_init(&resampler);
    for (uint32_t b = 0; ok && b < RECOMMEND_RESAMPLES; b++) {
        memset(s.weights, 0, r->n_seeds * sizeof(*s.weights));
        for (uint32_t i = 0; i < r->n_seeds; i++) {
            s.weights[results_resampler_pick(&resampler, b, i, r->n_seeds)]++;
        }
        judge_resample(r, &s);
    }
    results_resampler_release(&resampler);
    return ok;
}
