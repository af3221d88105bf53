// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from the runs of a grid: its totals, averages over points, and the points with the
// least and the most lost work.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "database/grid/parts.h"
#include "database/grid/review.h"
#include "experiment/statistics/compare.h"
#include "util/allocate.h"

double grid_shown_low(const struct run_spread *estimate)
{
    return estimate->min >= 0 && estimate->low_95 < 0 ? 0 : estimate->low_95;
}

struct run_spread grid_summarize_faultless(const struct grid_point *point)
{
    struct run_spread spread =
        stats_summarize_cost(point->runs, point->n_runs, RUN_COST_FAULTLESS, 0);

    if (point->scaled_faultless_ns > 0 && spread.mean > 0) {
        spread.low_95 *= point->scaled_faultless_ns / spread.mean;
        spread.high_95 *= point->scaled_faultless_ns / spread.mean;
        spread.mean = point->scaled_faultless_ns;
    }
    return spread;
}

struct run_spread grid_summarize(const struct grid_point *point, enum grid_metric metric,
                                 unsigned filter)
{
    struct run_spread spread =
        stats_summarize_cost(point->runs, point->n_runs, grid_metric_fact(metric)->cost, filter);

    spread.mean = spread.n > 0 ? spread.mean : 0;
    return spread;
}

void grid_describe(const struct grid_point *point, const struct util_style *style,
                   struct util_text *text)
{
    struct run_summary summary = {.outcomes = point->outcomes,
                                  .has_usual_bytes = point->faultless_bytes > 0};

    summary.costs[RUN_COST_EFFECTIVE_DELAY] = point->all[GRID_DELAY];
    summary.costs[RUN_COST_LOST_WORK] = point->all[GRID_LOST_WORK];
    summary.costs[RUN_COST_BYTES] = point->all[GRID_BYTES];
    if (point->n_members == 0) {
        summary.hit_delay = grid_summarize(point, GRID_DELAY, RUN_HIT);
        summary.hit_lost_work = grid_summarize(point, GRID_LOST_WORK, RUN_HIT);
    }
    run_summary_describe(&summary, style, text);
}

bool grid_describe_history(const struct grid *grid, struct util_text *text)
{
    const struct grid_point *point = NULL;

    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        if (p->n_runs > 0 && !p->outcomes.is_weighted) {
            return false;
        }
        point = p->n_runs > 0 && (point == NULL || p->is_fixed) ? p : point;
    }
    if (point == NULL) {
        return false;
    }
    util_text_add(text, "the history, per run");
    if (point->n_members > 0 || grid->n_conditions > 1) {
        util_text_add(text, " (intervals omit its sampling error)");
        return true;
    }
    const struct run_spread delay = grid_summarize(point, GRID_DELAY, RUN_HIT);

    util_text_add(text, " (it hits ");
    run_add_share(point->outcomes.hit_sum / point->outcomes.runs, text);
    if (delay.n > 0) {
        util_text_format(text, " and delays those by %s",
                         run_mean(NULL, RUN_COST_EFFECTIVE_DELAY, &delay).text);
    }
    util_text_add(text, "; intervals omit its sampling error)");
    return true;
}

// --- averages over points ------------------------------------------------------------------------

static bool same_seeds(const struct grid_point *a, const struct grid_point *b)
{
    bool same = a->n_runs == b->n_runs;

    for (uint32_t i = 0; same && i < a->n_runs; i++) {
        same = a->runs[i].seed == b->runs[i].seed;
    }
    return same;
}

// Averages each seed over the points at which its run has the metric.
static struct run_spread average_paired(const struct grid *grid, const uint32_t *points, uint32_t n,
                                        enum run_cost cost)
{
    const uint32_t n_runs = grid->points[points[0]].n_runs;
    double *means = util_calloc((size_t)n_runs + 1, sizeof(*means));

    for (uint32_t i = 0; i < n_runs; i++) {
        uint32_t known = 0;

        for (uint32_t p = 0; p < n; p++) {
            const struct run_observation *run = &grid->points[points[p]].runs[i];

            means[i] +=
                run->has_cost[cost] ? run_weighted_mean(run_weighted_cost(run, cost, 0)) : 0;
            known += run->has_cost[cost];
        }
        means[i] = known > 0 ? means[i] / known : STATS_UNKNOWN;
    }
    const struct run_spread spread = stats_spread_of_means(means, NULL, n_runs);
    free(means);
    return spread;
}

// Means of different draws: their variances add up. The interval is the normal one.
static struct run_spread average_independent(const struct grid *grid, const uint32_t *points,
                                             uint32_t n, enum grid_metric metric)
{
    struct run_spread average = {.low_95 = STATS_UNKNOWN, .high_95 = STATS_UNKNOWN};
    double squares = 0;
    uint32_t known = 0;

    for (uint32_t p = 0; p < n; p++) {
        const struct run_spread *one = &grid->points[points[p]].all[metric];

        if (one->n > 0) {
            known++;
            average.n += one->n;
            average.mean += one->mean;
            average.min = one->min < average.min ? one->min : average.min;
            squares += (one->high_95 - one->mean) * (one->high_95 - one->mean);
        }
    }
    if (known > 0) {
        average.mean /= known;
        average.low_95 = average.mean - sqrt(squares) / known;
        average.high_95 = average.mean + sqrt(squares) / known;
    }
    return average;
}

void grid_average(const struct grid *grid, const uint32_t *points, uint32_t n,
                  enum grid_metric metric, struct run_spread *estimate)
{
    if (n == 1) {
        *estimate = grid->points[points[0]].all[metric];
    } else if (n > 1 && grid->common_seeds) {
        *estimate = average_paired(grid, points, n, grid_metric_fact(metric)->cost);
    } else {
        *estimate = average_independent(grid, points, n, metric);
    }
}

// --- all of it -----------------------------------------------------------------------------------

// A run that fails early loses little work, so bad outcomes and flagged values come first.
static bool loses_less(const struct grid_point *a, const struct grid_point *b)
{
    double bad_a = run_outcomes_bad_share(&a->outcomes);
    double bad_b = run_outcomes_bad_share(&b->outcomes);
    int order = run_rank(bad_a, a->flagged != NULL, bad_b, b->flagged != NULL);

    if (order == 0) {
        order = run_rank(bad_a, a->all[GRID_LOST_WORK].mean, bad_b, b->all[GRID_LOST_WORK].mean);
    }
    return order != 0 ? order < 0 : a->all[GRID_BYTES].mean < b->all[GRID_BYTES].mean;
}

static void find_least_lost_work(struct grid *grid)
{
    const struct grid_point *least = NULL;

    // Checking a point can flag it, and another one may then come first.
    do {
        if (least != NULL) {
            grid_flag_point(grid, least);
        }
        least = NULL;
        for (uint32_t i = 0; i < grid->n_points; i++) {
            const struct grid_point *point = &grid->points[i];

            least =
                point->n_runs > 0 && (least == NULL || loses_less(point, least)) ? point : least;
        }
    } while (least != NULL && least->pending);
    grid->least_lost_work = least != NULL ? (uint32_t)(least - grid->points) : GRID_NONE;
}

static void count_runs(struct grid *grid)
{
    grid->n_runs = grid->n_failover_runs = grid->n_bugs = 0;
    grid->outcomes = (struct run_outcomes){0};
    memset(grid->n_broken, 0, sizeof(grid->n_broken));
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];

        grid->n_runs += point->n_runs;
        grid->n_failover_runs += point->n_failover;
        grid->n_bugs += point->n_bugs;
        run_outcomes_merge(&grid->outcomes, &point->outcomes);
        for (int state = 0; state < GRID_BROKEN; state++) {
            grid->n_broken[state] += point->n_broken[state];
        }
    }
}

static void compare_points(struct grid *grid)
{
    grid->common_seeds = true;
    grid->worst = GRID_NONE;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];

        grid->common_seeds &= point->n_runs > 0 && same_seeds(&grid->points[0], point);
        if (point->n_runs > 0 &&
            (grid->worst == GRID_NONE || point->all[GRID_LOST_WORK].mean >
                                             grid->points[grid->worst].all[GRID_LOST_WORK].mean)) {
            grid->worst = i;
        }
    }
}

// The causes that occurred, by their lost work over all points.
static void rank_causes(struct grid *grid)
{
    double sums[MODEL_CAUSE_COUNT] = {0};

    grid->n_causes = 0;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            sums[c] += grid->points[i].causes[c];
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
        grid->causes[grid->n_causes++] = most;
        sums[most] = 0;
    }
}

void grid_digest(struct grid *grid)
{
    find_least_lost_work(grid);
    count_runs(grid);
    compare_points(grid);
    rank_causes(grid);
}
