// SPDX-License-Identifier: GPL-3.0-or-later
//
// Samples of weighted runs. Each seed gives two values: that of its run, with the run's weight, and
// that of its spared run, with the rest. The seeds are the independent observations.
#include <stdlib.h>

#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics.h>

#include "experiment/statistics/statistics.h"
#include "util/allocate.h"
#include "util/sort.h"

static bool is_smaller(const void *left, const void *right, const void *context)
{
    (void)context;
    return ((const struct stats_atom *)left)->value < ((const struct stats_atom *)right)->value;
}

static void add_atom(struct stats_sample *sample, struct run_value value, double share)
{
    if (!value.null && share > 0) {
        sample->atoms[sample->n_atoms++] = (struct stats_atom){value.value, share, sample->n};
    }
}

static double above_base(const struct stats_sample *sample, const struct stats_atom *atom)
{
    return (double)((uint64_t)atom->value - (uint64_t)sample->base);
}

// The mean is a ratio of two sums over the runs. The delta method makes it a mean of one value per
// run, which is simply the run's own mean if both of its values count.
static void find_contributions(struct stats_sample *sample)
{
    struct stats_atom *const end = sample->atoms + sample->n_atoms;
    double total = 0;
    double mean = 0;

    util_sort(sample->atoms, sample->n_atoms, sizeof(*sample->atoms), is_smaller, NULL);
    sample->base = sample->min = sample->atoms[0].value;
    sample->max = end[-1].value;
    for (const struct stats_atom *atom = sample->atoms; atom < end; atom++) {
        total += atom->share;
    }
    for (struct stats_atom *atom = sample->atoms; atom < end; atom++) {
        atom->share /= total;
        mean += atom->share * above_base(sample, atom);
    }
    sample->above = util_calloc(sample->n, sizeof(*sample->above));
    sample->sorted = util_calloc(sample->n, sizeof(*sample->sorted));
    for (const struct stats_atom *atom = sample->atoms; atom < end; atom++) {
        sample->above[atom->run] +=
            (double)sample->n * atom->share * (above_base(sample, atom) - mean);
    }
    for (size_t i = 0; i < sample->n; i++) {
        sample->above[i] += mean;
        sample->sorted[i] = sample->above[i];
    }
    gsl_sort(sample->sorted, 1, sample->n);
}

static void drop_weights(struct stats_sample *sample)
{
    const size_t n = sample->n_atoms;
    int64_t *values = util_calloc(n + 1, sizeof(*values));

    for (size_t i = 0; i < n; i++) {
        values[i] = sample->atoms[i].value;
    }
    stats_sample_release(sample);
    stats_sample_init(sample, values, n);
    free(values);
}

void stats_sample_init_weighted(struct stats_sample *sample, const struct run_weighted *values,
                                uint32_t *positions, size_t n)
{
    bool has_weights = false;

    *sample = (struct stats_sample){.atoms = util_calloc(2 * n + 1, sizeof(*sample->atoms))};
    for (size_t i = 0; i < n; i++) {
        const size_t n_atoms = sample->n_atoms;

        add_atom(sample, values[i].own, 1 - values[i].spared_share);
        add_atom(sample, values[i].spared, values[i].spared_share);
        if (sample->n_atoms == n_atoms) {
            continue;
        }
        if (positions != NULL) {
            positions[sample->n] = positions[i];
        }
        has_weights = has_weights || values[i].spared_share > 0;
        sample->n++;
    }
    if (has_weights) {
        find_contributions(sample);
    } else {
        drop_weights(sample);
    }
    sample->positions = sample->n > 0 && positions != NULL && positions[0] != 0 ? positions : NULL;
}

double stats_weighted_sd(const struct stats_sample *sample)
{
    const double mean = gsl_stats_mean(sample->above, 1, sample->n);
    double variance = 0;

    for (size_t i = 0; i < sample->n_atoms; i++) {
        const double deviation = above_base(sample, &sample->atoms[i]) - mean;

        variance += sample->atoms[i].share * deviation * deviation;
    }
    return sample->n >= 2 ? sqrt(variance) : STATS_UNKNOWN;
}

static const struct stats_atom *find_quantile(const struct stats_sample *sample, double share)
{
    const struct stats_atom *atom = sample->atoms;
    double sum = atom->share;

    while (sum < share && atom + 1 < sample->atoms + sample->n_atoms) {
        atom++;
        sum += atom->share;
    }
    return atom;
}

double stats_weighted_quantile(const struct stats_sample *sample, double share)
{
    return (double)find_quantile(sample, share)->value;
}

// Woodruff (JASA 47, 1952): the error of the share below the quantile, mapped back to values.
struct stats_interval stats_weighted_quantile_interval(const struct stats_sample *sample,
                                                       double share, double confidence)
{
    if (sample->n < 2) {
        return (struct stats_interval){-HUGE_VAL, HUGE_VAL};
    }
    const int64_t quantile = find_quantile(sample, share)->value;
    double *below = util_calloc(sample->n, sizeof(*below));

    for (size_t i = 0; i < sample->n_atoms; i++) {
        const struct stats_atom *atom = &sample->atoms[i];

        below[atom->run] += (double)sample->n * atom->share * ((atom->value <= quantile) - share);
    }
    const double half =
        stats_t_half_width(gsl_stats_sd(below, 1, sample->n), sample->n, confidence);

    free(below);
    return (struct stats_interval){
        share - half > 0 ? stats_weighted_quantile(sample, share - half) : -HUGE_VAL,
        share + half < 1 ? stats_weighted_quantile(sample, share + half) : HUGE_VAL};
}
