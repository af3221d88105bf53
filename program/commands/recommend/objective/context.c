// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much of an objective's variance each axis explains.
#include <math.h>

#include "commands/recommend/objective/parts.h"
#include "util/sort.h"

// The goal of every candidate in the same runs: those whose seed all have, or else as many of each
// as all have.
struct table {
    int64_t *values; // [candidate * n_runs + run]
    uint32_t n_runs;
    bool blocks; // the runs have common seeds
};

static const struct grid_point *candidate_at(const struct recommendation *r, uint32_t index)
{
    return &r->grid->points[r->candidates[index]];
}

// Gets the rank of each candidate's value on an axis, and returns the number of such values.
static uint32_t count_levels(struct recommendation *r, uint32_t axis, uint32_t *levels)
{
    uint32_t n_values = r->grid->axes[axis].n_values;
    uint32_t *ranks = recommend_alloc(r, n_values, sizeof(*ranks)); // from 1; 0: not used
    uint32_t n = 0;

    for (uint32_t i = 0; i < r->n_candidates; i++) {
        ranks[candidate_at(r, i)->values[axis]] = 1;
    }
    for (uint32_t value = 0; value < n_values; value++) {
        ranks[value] = ranks[value] != 0 ? ++n : 0;
    }
    for (uint32_t i = 0; i < r->n_candidates; i++) {
        levels[i] = ranks[candidate_at(r, i)->values[axis]] - 1;
    }
    return n;
}

// Counts the seeds that all candidates have, and copies their costs if the table has room for them.
static uint32_t gather_common_runs(struct recommendation *r, struct table *table)
{
    const struct grid_point *first = candidate_at(r, 0);
    uint32_t *next = recommend_alloc(r, r->n_candidates, sizeof(*next)); // run of each candidate
    uint32_t n = 0;

    for (uint32_t k = 0; k < first->n_runs; k++) {
        // A seed can have two runs, such as one with and one without invariants.
        bool is_common = k == 0 || first->runs[k - 1].seed != first->runs[k].seed;

        for (uint32_t i = 0; is_common && i < r->n_candidates; i++) {
            const struct grid_point *point = candidate_at(r, i);

            while (next[i] + 1 < point->n_runs && point->runs[next[i]].seed < first->runs[k].seed) {
                next[i]++;
            }
            is_common = point->runs[next[i]].seed == first->runs[k].seed;
        }
        for (uint32_t i = 0; is_common && table->values != NULL && i < r->n_candidates; i++) {
            table->values[(size_t)i * table->n_runs + n] =
                r->points[r->candidates[i]].costs[next[i]];
        }
        n += is_common;
    }
    return n;
}

static struct table make_table(struct recommendation *r)
{
    struct table table = {0};

    table.n_runs = gather_common_runs(r, &table);
    table.blocks = table.n_runs > 0;
    for (uint32_t i = 0; !table.blocks && i < r->n_candidates; i++) {
        const uint32_t n = candidate_at(r, i)->n_runs;

        table.n_runs = i == 0 || n < table.n_runs ? n : table.n_runs;
    }
    table.values = recommend_alloc(r, (size_t)r->n_candidates * table.n_runs, sizeof(int64_t));
    if (table.blocks) {
        (void)gather_common_runs(r, &table);
    }
    for (size_t i = 0; !table.blocks && i < (size_t)r->n_candidates * table.n_runs; i++) {
        table.values[i] = r->points[r->candidates[i / table.n_runs]].costs[i % table.n_runs];
    }
    return table;
}

// The variance of a point's mean that is neither the point's own nor its seeds'.
static double noise_of_means(const struct recommendation *r, const struct table *table,
                             const double *means)
{
    double n = (double)table->n_runs;
    double points = (double)r->n_candidates;
    double grand = 0.0;
    double sum = 0.0;

    if (table->n_runs < 2) {
        return 0.0;
    }
    for (uint32_t i = 0; i < r->n_candidates; i++) {
        grand += means[i] / points;
    }
    for (uint32_t run = 0; run < table->n_runs; run++) {
        double block = 0.0;

        for (uint32_t i = 0; table->blocks && i < r->n_candidates; i++) {
            block += (double)table->values[(size_t)i * table->n_runs + run] / points;
        }
        block = table->blocks ? block - grand : 0.0;
        for (uint32_t i = 0; i < r->n_candidates; i++) {
            double off = (double)table->values[(size_t)i * table->n_runs + run] - means[i] - block;

            sum += off * off;
        }
    }
    return sum / ((table->blocks ? points - 1.0 : points) * (n - 1.0)) / n;
}

static void find_indices(struct recommendation *r, const struct table *table)
{
    const int64_t **inputs = recommend_alloc(r, r->grid->n_axes, sizeof(*inputs));
    double *means = recommend_alloc(r, r->n_candidates, sizeof(*means));

    r->indices = recommend_alloc(r, r->grid->n_axes, sizeof(*r->indices));
    for (uint32_t i = 0; i < r->n_candidates; i++) {
        for (uint32_t run = 0; run < table->n_runs; run++) {
            means[i] += (double)table->values[(size_t)i * table->n_runs + run] / table->n_runs;
        }
    }
    for (uint32_t axis = 0; axis < r->grid->n_axes; axis++) {
        int64_t *input = recommend_alloc(r, r->n_candidates, sizeof(*input));

        for (uint32_t i = 0; i < r->n_candidates; i++) {
            input[i] = candidate_at(r, i)->settings[axis].number;
        }
        inputs[axis] = input;
    }
    stats_sensitivity(inputs, r->grid->n_axes, means, r->n_candidates,
                      noise_of_means(r, table, means), r->indices);
    if (isnan(r->indices[0].first)) {
        r->indices = NULL; // all points are the same, so that no axis matters
    }
}

// An effect that cannot be told apart from the others has no share, and comes last.
static bool explains_more(const void *a, const void *b, const void *context)
{
    (void)context;
    return fmax(0, ((const struct stats_effect *)a)->share) >
           fmax(0, ((const struct stats_effect *)b)->share);
}

void recommend_find_effects(struct recommendation *r)
{
    struct stats_factor factors[STATS_FACTORS_MAX];
    bool numeric = true;
    bool sampled = false;

    for (uint32_t axis = 0; axis < r->grid->n_axes; axis++) {
        for (uint32_t i = 0; i < r->n_candidates; i++) {
            if (candidate_at(r, i)->values[axis] == GRID_NONE) {
                return; // an explicit point without this axis: no design
            }
        }
    }
    r->too_large = r->n_candidates >= 2 && r->grid->n_axes > STATS_FACTORS_MAX;
    // An analysis of variance explains means.
    if (r->grid->n_axes == 0 || r->n_candidates < 2 || r->too_large ||
        r->question->goal.statistic.kind != SCENARIO_MEAN) {
        return;
    }
    for (uint32_t axis = 0; axis < r->grid->n_axes; axis++) {
        uint32_t *levels = recommend_alloc(r, r->n_candidates, sizeof(*levels));
        uint32_t n_levels = count_levels(r, axis, levels);

        factors[axis] = (struct stats_factor){r->grid->axes[axis].name, n_levels, levels};
        numeric = numeric && r->grid->axes[axis].numeric;
        sampled |= n_levels == r->n_candidates && n_levels >= STATS_SENSITIVITY_POINTS_MIN;
    }
    const struct table table = make_table(r);

    // In a sample some axis has another value at every point; counts (workers, say) may repeat.
    if (sampled && numeric && r->grid->n_axes >= 2 &&
        r->n_candidates <= STATS_SENSITIVITY_POINTS_MAX) {
        find_indices(r, &table);
        return;
    }
    enum stats_factorial_status status =
        stats_factorial_analyse(factors, r->grid->n_axes, table.values, r->n_candidates,
                                table.n_runs, table.blocks, &r->effects);
    r->too_large = status == STATS_FACTORIAL_TOO_LARGE;
    util_sort(r->effects.effects, r->effects.n_effects, sizeof(r->effects.effects[0]),
              explains_more, NULL);
}
