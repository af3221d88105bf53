// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies an objective to a grid: which points are candidates, and what their runs cost.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "commands/recommend/objective/parts.h"
#include "database/statement.h"
#include "util/allocate.h"
#include "util/label.h"

void *recommend_alloc(struct recommendation *r, size_t count, size_t size)
{
    void *memory = sim_arena_alloc_zero(&r->arena, count > 0 ? count : 1, size, 16);

    if (memory == NULL) {
        util_out_of_memory();
    }
    return memory;
}

const char *recommend_label(const struct grid_point *point)
{
    if (point->stored_label[0] != '\0') {
        return point->stored_label;
    }
    return point->command[0] != '\0' ? util_label_of_command(point->command) : "all";
}

uint32_t recommend_count_failovers(const struct grid_point *point)
{
    uint32_t n = point->n_members == 0 ? point->n_failover : 0;

    for (uint32_t m = 0; m < point->n_members; m++) {
        n += point->members[m]->n_failover;
    }
    return n;
}

uint32_t *recommend_positions(const struct grid *grid, const struct grid_point *point)
{
    uint32_t *positions =
        grid->is_stratified ? util_calloc(point->n_runs, sizeof(*positions)) : NULL;

    for (uint32_t i = 0; positions != NULL && i < point->n_runs; i++) {
        positions[i] = point->runs[i].position;
    }
    return positions;
}

static struct run_value whole_price(double nanousd)
{
    return (struct run_value){.value = llround(fmax(-9e18, fmin(9e18, nanousd)))};
}

// Reads the goal in each run of a point. Rankings use the effective delay, so `delay` means that.
static int read_costs(struct recommendation *r, const struct grid_point *point,
                      const struct recommend_goal *goal, struct run_weighted *costs)
{
    struct run_weighted *read = util_calloc(point->n_runs, sizeof(*read));
    double *prices = util_calloc(2 * (size_t)point->n_runs, sizeof(*prices));
    double *spared_prices = prices + point->n_runs;
    int code = SQLITE_OK;

    for (uint32_t t = 0; code == SQLITE_OK && t < goal->n_terms; t++) {
        const struct model_metric *metric = goal->terms[t].metric;
        const bool is_delay = strcmp(metric->name, "delay") == 0;

        code = grid_read_metric(r->grid, point,
                                is_delay ? scenario_metric_find("effective-delay") : metric, read);
        for (uint32_t i = 0; i < point->n_runs; i++) {
            r->missing = r->missing == NULL && read[i].own.null ? metric : r->missing;
            prices[i] += (double)read[i].own.value * goal->terms[t].nanousd;
            spared_prices[i] += (double)read[i].spared.value * goal->terms[t].nanousd;
            costs[i] = read[i];
            costs[i].own.null = costs[i].spared.null = false; // `missing` reports that
            if (goal->priced) {
                costs[i].own = whole_price(prices[i]);
                costs[i].spared = whole_price(spared_prices[i]);
            }
        }
    }
    free(read);
    free(prices);
    return code;
}

static struct recommend_measured measure_costs(const struct grid *grid,
                                               const struct grid_point *point,
                                               struct scenario_statistic statistic,
                                               const struct run_weighted *costs)
{
    struct recommend_measured measured = {.interval = {STATS_UNKNOWN, STATS_UNKNOWN},
                                          .worst = point};
    uint32_t *positions = recommend_positions(grid, point);
    struct stats_sample sample;
    struct run_spread spread;

    stats_sample_init_weighted(&sample, costs, positions, point->n_runs);
    if (statistic.kind == SCENARIO_MEAN) {
        stats_sample_spread(&sample, &spread);
        measured.value = spread.mean;
        measured.interval = (struct stats_interval){spread.low_95, spread.high_95};
    } else if (statistic.kind == SCENARIO_QUANTILE) {
        measured.value = stats_sample_quantile(&sample, statistic.share);
        stats_sample_quantile_interval(&sample, statistic.share, STATS_CONFIDENCE,
                                       &measured.interval);
    } else {
        measured.value = (double)sample.max;
    }
    measured.worst_value = measured.value;
    stats_sample_release(&sample);
    free(positions);
    return measured;
}

// Measures a goal under each condition of a point, and gets the highest and the mean of these.
static int measure_parts(struct recommendation *r, const struct grid_point *point,
                         const struct recommend_goal *goal, struct recommend_measured *highest,
                         struct recommend_measured *mean)
{
    const uint32_t n = point->n_members > 0 ? point->n_members : 1;
    int code = SQLITE_OK;

    *mean = (struct recommend_measured){0};
    for (uint32_t m = 0; code == SQLITE_OK && m < n; m++) {
        const struct grid_point *part = point->n_members > 0 ? point->members[m] : point;
        struct run_weighted *costs = util_calloc(part->n_runs, sizeof(*costs));

        code = read_costs(r, part, goal, costs);
        const struct recommend_measured own = measure_costs(r->grid, part, goal->statistic, costs);

        *highest = m == 0 || own.value > highest->value ? own : *highest;
        mean->value += own.value / n;
        mean->interval.low += own.interval.low / n;
        mean->interval.high += own.interval.high / n;
        free(costs);
    }
    return code;
}

static int measure_point(struct recommendation *r, const struct grid_point *source,
                         struct recommend_point *point)
{
    const struct recommend_question *q = r->question;
    struct recommend_measured highest = {0};
    struct recommend_measured mean;

    struct run_weighted *costs = util_calloc(source->n_runs, sizeof(*costs));
    int code = read_costs(r, source, &q->goal, costs);

    point->costs = recommend_alloc(r, source->n_runs, sizeof(*point->costs));
    for (uint32_t i = 0; i < source->n_runs; i++) {
        point->costs[i] = run_weighted_round(costs[i]);
    }
    point->goal = measure_costs(r->grid, source, q->goal.statistic, costs);
    free(costs);
    if (code == SQLITE_OK && source->n_members > 0) {
        code = measure_parts(r, source, &q->goal, &highest, &mean);
        // The pooled runs give a mean a narrower interval than the parts do.
        point->goal = q->goal.statistic.kind == SCENARIO_MEAN ? point->goal : mean;
        point->goal.worst = highest.worst;
        point->goal.worst_value = highest.value;
    }
    for (uint32_t b = 0; code == SQLITE_OK && b < q->n_bounds; b++) {
        const struct recommend_bound *bound = &q->bounds[b];
        const struct recommend_goal bounded = {
            .statistic = bound->statistic, .n_terms = 1, .terms = {{bound->metric, 1}}};
        const double limit = (double)bound->limit;

        code = measure_parts(r, source, &bounded, &point->bounds[b], &mean);
        point->excess = fmax(point->excess, (point->bounds[b].value - limit) / fmax(1, limit));
    }
    return code;
}

int recommend_measure(struct recommendation *r)
{
    const struct grid *grid = r->grid;
    int code = SQLITE_OK;

    r->points = recommend_alloc(r, grid->n_points, sizeof(*r->points));
    r->candidates = recommend_alloc(r, grid->n_points, sizeof(*r->candidates));
    for (uint32_t i = 0; code == SQLITE_OK && i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];

        if (!point->is_excluded && point->n_runs > 0) {
            r->candidates[r->n_candidates++] = i;
            r->selects_condition |= point->condition != grid->points[r->candidates[0]].condition;
            code = measure_point(r, point, &r->points[i]);
        }
    }
    return code;
}
