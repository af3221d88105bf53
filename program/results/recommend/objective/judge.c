// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures every point, chooses, and compares: paired over the seeds that two points share.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/objective/parts.h"
#include "results/database/statement.h"
#include "results/statistics/compare.h"
#include "results/statistics/warnings.h"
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

// Measures a bound or the goal.
static struct recommend_measured measure_runs(struct recommendation *r, struct recommend_runs *runs,
                                              uint32_t index)
{
    const struct scenario_statistic statistic = recommend_statistic(r->question, index);
    struct results_sample sample;

    results_sample_init(&sample, runs->values[index], runs->source->n_runs);
    sample.positions = runs->positions;
    struct recommend_measured measured = measure(&sample, statistic);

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
    point->meets = !tradeoff_has_bad_runs(r->survey, source);
    for (uint32_t b = 0; b < r->question->n_bounds; b++) {
        point->bounds[b] = measure_parts(r, point, b);
        point->meets = point->meets && point->bounds[b].meets;
    }
    for (uint32_t i = 0; i < source->n_runs; i++) {
        hit[n] = values[i];
        n += source->runs[i].has_failover;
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

// A run that did not finish is worse than any excess; of points that miss alike the better one.
static bool is_nearer(const struct recommendation *r, const struct recommend_point *a,
                      const struct recommend_point *b)
{
    const struct recommend_question *q = r->question;
    int order = results_rank(results_outcomes_bad_share(&a->source->outcomes), excess_of(q, a),
                             results_outcomes_bad_share(&b->source->outcomes), excess_of(q, b));

    return order != 0 ? order < 0 : a->goal.value < b->goal.value;
}

// Chooses among the points that meet the requirements, apart from one. `index` receives the choice,
// or RECOMMEND_NONE. Returns a SQLite code.
static int choose_point(struct recommendation *r, uint32_t omitted, struct tradeoff_row *rows,
                        uint32_t *index)
{
    const struct survey *survey = r->survey;
    double *costs = recommend_alloc(r, survey->n_points, sizeof(*costs));
    uint32_t best = SURVEY_NONE;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        costs[i] = RESULTS_UNKNOWN;
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        const ptrdiff_t own = r->points[i].source - survey->points;

        rows[own].step = CHOICE_EXCEEDS_BOUND;
        if (r->points[i].meets && i != omitted) {
            costs[own] = fmax(1, r->points[i].goal.value);
        }
    }
    // The points of other conditions have no current one in common.
    const int code = tradeoff_choose(survey, r->selects_condition ? SURVEY_NONE : survey->fixed,
                                     costs, rows, &best);

    *index = RECOMMEND_NONE;
    for (uint32_t i = 0; best != SURVEY_NONE && i < r->n_points; i++) {
        *index = r->points[i].source == &survey->points[best] ? i : *index;
    }
    return code;
}

static bool is_rejected(const struct recommendation *r, const struct recommend_point *point)
{
    return tradeoff_rejecting_rule(r->survey, point->source) != NULL;
}

// A point that a rule rejects is named only if a rule rejects all. Returns a SQLite code.
static int find_nearest(struct recommendation *r)
{
    int code = SQLITE_OK;

    for (bool is_checked = false; code == SQLITE_OK && !is_checked;) {
        const struct recommend_point *nearest = r->points;

        for (const struct recommend_point *p = r->points; p < r->points + r->n_points; p++) {
            if (is_rejected(r, p) != is_rejected(r, nearest) ? is_rejected(r, nearest)
                                                             : is_nearer(r, p, nearest)) {
                nearest = p;
            }
        }
        r->nearest = (uint32_t)(nearest - r->points);
        is_checked = !nearest->source->pending;
        code = survey_flag_point(r->survey, nearest->source);
    }
    return code;
}

int recommend_judge(struct recommendation *r)
{
    struct tradeoff_row *others = recommend_alloc(r, r->survey->n_points, sizeof(*others));

    r->rows = recommend_alloc(r, r->survey->n_points, sizeof(*r->rows));
    r->nearest = 0;
    r->runner_up = RECOMMEND_NONE;
    for (uint32_t i = 0; i < r->n_points; i++) {
        measure_point(r, &r->points[i]);
    }
    int code = choose_point(r, RECOMMEND_NONE, r->rows, &r->best);

    if (code == SQLITE_OK && r->best == RECOMMEND_NONE) {
        code = find_nearest(r);
    }
    if (code == SQLITE_OK && r->best != RECOMMEND_NONE) {
        code = choose_point(r, r->best, others, &r->runner_up);
    }
    if (r->runner_up != RECOMMEND_NONE) {
        recommend_compare(r, r->runner_up, r->best, &r->runner_up_difference);
    }
    return code;
}

uint32_t recommend_answer(const struct recommendation *r)
{
    return r->best != RECOMMEND_NONE ? r->best : r->nearest;
}

// --- differences ---------------------------------------------------------------------------------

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

    // A difference of quantiles has no exact interval.
    *d = (struct recommend_difference){
        .mean = a->goal.value - b->goal.value, .t = unknown, .claim = claim_unknown()};
    if (!is_of_mean(r)) {
        d->clear = fabs(d->mean) > RESULTS_CLEAR_SHARE * fabs(b->goal.value);
        return;
    }
    int64_t *left = util_calloc(2 * (size_t)a->source->n_runs, sizeof(*left));
    int64_t *right = left + a->source->n_runs;

    d->n = r->common ? pair_up(&a->runs, &b->runs, left, right) : 0;
    if (d->n > 0) {
        results_difference_of(right, left, d->n == a->source->n_runs ? a->runs.positions : NULL,
                              d->n, RESULTS_SATTERTHWAITE, &difference);
    } else {
        results_difference_of_samples(b->runs.values[RECOMMEND_GOAL], b->source->n_runs,
                                      a->runs.values[RECOMMEND_GOAL], a->source->n_runs,
                                      &difference);
    }
    d->mean = difference.mean;
    d->t = difference.interval;
    // Only a sweep with independent seeds is compared without pairs.
    if (d->n > 0 || !r->common) {
        d->claim = tradeoff_judge(b->source, a->source, &difference);
    }
    // A shard may have no seed that its points share, although the whole sweep has.
    d->lacks_common_runs =
        (r->common || r->survey->lacks_runs) && lacks_common_runs(d, a->source, b->source);
    d->clear = difference.clear && !d->lacks_common_runs;
    d->certain = !d->lacks_common_runs && excludes_zero(&d->t);
    free(left);
}
