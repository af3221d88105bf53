// SPDX-License-Identifier: GPL-3.0-or-later
//
// What stands around the answer: its neighbours along each axis, and which axis matters at all.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/statement.h"
#include "results/recommend/objective/parts.h"
#include "sim/assert.h"

// Counts the values that the candidates have on an axis. `levels`, unless NULL, receives the rank
// of each candidate's value among them.
static uint32_t count_levels(struct recommendation *r, uint32_t axis, uint32_t *levels)
{
    uint32_t n_values = r->survey->axes[axis].n_values;
    uint32_t *ranks = recommend_alloc(r, n_values, sizeof(*ranks)); // from 1; 0: not used
    uint32_t n = 0;

    for (uint32_t i = 0; i < r->n_points; i++) {
        if (r->points[i].source->values[axis] != SURVEY_NONE) {
            ranks[r->points[i].source->values[axis]] = 1;
        }
    }
    for (uint32_t value = 0; value < n_values; value++) {
        ranks[value] = ranks[value] != 0 ? ++n : 0;
    }
    for (uint32_t i = 0; levels != NULL && i < r->n_points; i++) {
        levels[i] = ranks[r->points[i].source->values[axis]] - 1;
    }
    return n;
}

// Whether every candidate has another number on the axis, as in a Sobol sample.
static bool is_sampled(const struct recommendation *r, uint32_t axis, uint32_t n_levels)
{
    return r->survey->axes[axis].numeric && n_levels == r->n_points &&
           r->n_points >= RESULTS_SENSITIVITY_POINTS_MIN;
}

// The candidate that differs from the answer only by this value on `axis`, or RECOMMEND_NONE.
static uint32_t find_beside(const struct recommendation *r, uint32_t axis, uint32_t value)
{
    const struct survey_point *answer = r->points[recommend_answer(r)].source;

    for (uint32_t i = 0; i < r->n_points; i++) {
        const struct survey_point *point = r->points[i].source;

        if (point != answer && point->values[axis] == value &&
            survey_distance(r->survey, point, answer) == (answer->values[axis] != value ? 1 : 0)) {
            return i;
        }
    }
    return RECOMMEND_NONE;
}

static bool add_neighbour(struct recommendation *r, uint32_t axis, uint32_t point)
{
    struct recommend_neighbour *n = &r->neighbours[r->n_neighbours++];

    n->axis = axis;
    n->point = point;
    recommend_compare(r, point, recommend_answer(r), &n->goal);
    return survey_flag_point(r->survey, r->points[point].source) == SQLITE_OK;
}

// The nearest point that there is, below (step -1) or above.
static bool add_beside(struct recommendation *r, uint32_t axis, int step)
{
    uint32_t level = r->points[recommend_answer(r)].source->values[axis];

    if (level == SURVEY_NONE) {
        return true;
    }
    while (step < 0 ? level > 0 : level + 1 < r->survey->axes[axis].n_values) {
        uint32_t point;

        level = step < 0 ? level - 1 : level + 1;
        point = find_beside(r, axis, level);
        if (point != RECOMMEND_NONE) {
            return add_neighbour(r, axis, point);
        }
    }
    return true;
}

static bool add_others(struct recommendation *r, uint32_t axis)
{
    bool ok = true;

    for (uint32_t level = 0; ok && level < r->survey->axes[axis].n_values; level++) {
        uint32_t point = find_beside(r, axis, level);

        ok = point == RECOMMEND_NONE || add_neighbour(r, axis, point);
    }
    return ok;
}

bool recommend_find_neighbours(struct recommendation *r)
{
    size_t most = 0;
    bool ok = true;

    for (uint32_t axis = 0; axis < r->survey->n_axes; axis++) {
        most += r->survey->axes[axis].numeric ? 2 : r->survey->axes[axis].n_values;
    }
    r->neighbours = recommend_alloc(r, most, sizeof(*r->neighbours));
    for (uint32_t axis = 0; ok && axis < r->survey->n_axes; axis++) {
        if (!is_sampled(r, axis, count_levels(r, axis, NULL))) {
            ok = r->survey->axes[axis].numeric ? add_beside(r, axis, -1) && add_beside(r, axis, 1)
                                               : add_others(r, axis);
        }
    }
    return ok;
}

// --- which axis matters --------------------------------------------------------------------------

// The goal of every point in the same runs: those whose seed all points have, or as many of each
// as all have.
struct table {
    int64_t *values; // [point * n_runs + run]
    uint32_t n_runs;
    bool blocks;
};

// Whether the run before it has the same seed (one with and one without invariants, say).
static bool repeats(const struct recommend_point *point, uint32_t run)
{
    return run > 0 && point->runs.seeds[run - 1] == point->runs.seeds[run];
}

static void common_runs(struct recommendation *r, struct table *table, uint32_t *held)
{
    table->n_runs = 0;
    for (uint32_t i = 0; i < r->n_points; i++) {
        for (uint32_t k = 0; k < r->points[i].source->n_runs; k++) {
            held[r->points[i].runs.seeds[k]] += repeats(&r->points[i], k) ? 0 : 1;
        }
    }
    for (uint32_t seed = 0; seed < r->n_seeds; seed++) {
        table->n_runs += held[seed] == r->n_points ? 1 : 0;
    }
    table->blocks = table->n_runs > 0;
    for (uint32_t i = 0; !table->blocks && i < r->n_points; i++) {
        uint32_t n = r->points[i].source->n_runs;

        table->n_runs = i == 0 || n < table->n_runs ? n : table->n_runs;
    }
    table->values = recommend_alloc(r, (size_t)r->n_points * table->n_runs, sizeof(int64_t));
}

static void fill_table(struct recommendation *r, struct table *table)
{
    uint32_t *held = recommend_alloc(r, r->n_seeds, sizeof(*held));

    common_runs(r, table, held);
    for (uint32_t i = 0; i < r->n_points; i++) {
        const struct recommend_point *point = &r->points[i];
        uint32_t n = 0;

        for (uint32_t k = 0; k < point->source->n_runs && n < table->n_runs; k++) {
            if (!table->blocks ||
                (held[point->runs.seeds[k]] == r->n_points && !repeats(point, k))) {
                table->values[(size_t)i * table->n_runs + n++] =
                    point->runs.values[RECOMMEND_GOAL][k];
            }
        }
        SIM_ASSERT(n == table->n_runs);
    }
}

// The variance of a point's mean that is neither the point's own nor its seeds'.
static double noise_of_means(const struct recommendation *r, const struct table *table,
                             const double *means)
{
    double n = (double)table->n_runs;
    double points = (double)r->n_points;
    double grand = 0.0;
    double sum = 0.0;

    if (table->n_runs < 2) {
        return 0.0;
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        grand += means[i] / points;
    }
    for (uint32_t run = 0; run < table->n_runs; run++) {
        double block = 0.0;

        for (uint32_t i = 0; table->blocks && i < r->n_points; i++) {
            block += (double)table->values[(size_t)i * table->n_runs + run] / points;
        }
        block = table->blocks ? block - grand : 0.0;
        for (uint32_t i = 0; i < r->n_points; i++) {
            double off = (double)table->values[(size_t)i * table->n_runs + run] - means[i] - block;

            sum += off * off;
        }
    }
    return sum / ((table->blocks ? points - 1.0 : points) * (n - 1.0)) / n;
}

static void find_indices(struct recommendation *r, const struct table *table)
{
    const int64_t **inputs = recommend_alloc(r, r->survey->n_axes, sizeof(*inputs));
    double *means = recommend_alloc(r, r->n_points, sizeof(*means));

    r->indices = recommend_alloc(r, r->survey->n_axes, sizeof(*r->indices));
    for (uint32_t i = 0; i < r->n_points; i++) {
        for (uint32_t run = 0; run < table->n_runs; run++) {
            means[i] += (double)table->values[(size_t)i * table->n_runs + run] / table->n_runs;
        }
    }
    for (uint32_t axis = 0; axis < r->survey->n_axes; axis++) {
        int64_t *input = recommend_alloc(r, r->n_points, sizeof(*input));

        for (uint32_t i = 0; i < r->n_points; i++) {
            input[i] = r->points[i].source->settings[axis].number;
        }
        inputs[axis] = input;
    }
    results_sensitivity(inputs, r->survey->n_axes, means, r->n_points,
                        noise_of_means(r, table, means), r->indices);
    if (isnan(r->indices[0].first)) {
        r->indices = NULL; // all points are the same, so that no axis matters
    }
}

void recommend_find_effects(struct recommendation *r)
{
    struct results_factor factors[RECOMMEND_AXES_MAX];
    struct table table;
    bool numeric = true;
    bool sampled = false;

    for (uint32_t axis = 0; axis < r->survey->n_axes; axis++) {
        for (uint32_t i = 0; i < r->n_points; i++) {
            if (r->points[i].source->values[axis] == SURVEY_NONE) {
                return; // an explicit point without this axis: no design
            }
        }
    }
    r->too_large = r->n_points >= 2 && r->survey->n_axes > RECOMMEND_AXES_MAX;
    // An analysis of variance explains means.
    if (r->survey->n_axes == 0 || r->n_points < 2 || r->too_large ||
        r->question->goal.statistic.kind != SCENARIO_MEAN) {
        return;
    }
    for (uint32_t axis = 0; axis < r->survey->n_axes; axis++) {
        uint32_t *levels = recommend_alloc(r, r->n_points, sizeof(*levels));
        uint32_t n_levels = count_levels(r, axis, levels);

        factors[axis] = (struct results_factor){r->survey->axes[axis].name, n_levels, levels};
        numeric = numeric && r->survey->axes[axis].numeric;
        sampled = sampled || is_sampled(r, axis, n_levels);
    }
    fill_table(r, &table);
    // In a sample some axis has another value at every point; counts (workers, say) may repeat.
    if (sampled && numeric && r->survey->n_axes >= 2 &&
        r->n_points <= RESULTS_SENSITIVITY_POINTS_MAX) {
        find_indices(r, &table);
        return;
    }
    enum results_factorial_status status =
        results_factorial_analyse(factors, r->survey->n_axes, table.values, r->n_points,
                                  table.n_runs, table.blocks, &r->effects);
    r->too_large = status == RESULTS_FACTORIAL_TOO_LARGE;
}
