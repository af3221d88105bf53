// SPDX-License-Identifier: GPL-3.0-or-later
//
// Paired differences: two points whose runs share their random numbers.
#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>

#include "experiment/statistics/statistics.h"
#include "util/allocate.h"

static int64_t difference(int64_t a, int64_t b)
{
    int64_t result;

    if (__builtin_sub_overflow(a, b, &result)) {
        return a < b ? INT64_MIN : INT64_MAX;
    }
    return result;
}

void stats_differences_init(struct stats_sample *sample, const int64_t *a, const int64_t *b,
                            size_t n)
{
    int64_t *differences = util_calloc(n, sizeof(*differences));

    for (size_t i = 0; i < n; i++) {
        differences[i] = difference(a[i], b[i]);
    }
    stats_sample_init(sample, differences, n);
    free(differences);
}

// With the degrees of freedom of Welch and Satterthwaite.
void stats_difference_interval(const struct stats_sample *a, const struct stats_sample *b,
                               double confidence, double *difference,
                               struct stats_interval *interval)
{
    struct stats_moments ma;
    struct stats_moments mb;
    double va;
    double vb;
    double half = 0.0;

    stats_sample_moments(a, &ma);
    stats_sample_moments(b, &mb);
    *difference = ma.mean - mb.mean;
    *interval = (struct stats_interval){STATS_UNKNOWN, STATS_UNKNOWN};
    if (a->n < 2 || b->n < 2) {
        return;
    }
    va = ma.sd * ma.sd / (double)a->n;
    vb = mb.sd * mb.sd / (double)b->n;
    if (va + vb > 0.0) {
        double freedom =
            (va + vb) * (va + vb) / (va * va / (double)(a->n - 1) + vb * vb / (double)(b->n - 1));

        half = gsl_cdf_tdist_Qinv((1.0 - confidence) / 2.0, freedom) * sqrt(va + vb);
    }
    *interval = (struct stats_interval){*difference - half, *difference + half};
}
