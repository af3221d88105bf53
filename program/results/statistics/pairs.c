// SPDX-License-Identifier: GPL-3.0-or-later
//
// Paired differences: two points whose runs share their random numbers.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics.h>

#include "results/statistics/statistics.h"
#include "util/allocate.h"

static int64_t difference(int64_t a, int64_t b)
{
    int64_t result;

    if (__builtin_sub_overflow(a, b, &result)) {
        return a < b ? INT64_MIN : INT64_MAX;
    }
    return result;
}

// What pairing gained. Without it a difference of two means has variance (var a + var b) / n.
static void compare_variances(struct results_pairs *pairs, const struct results_sample *a,
                              const struct results_sample *b)
{
    size_t n = a->n;
    bool a_varies = a->min != a->max;
    bool b_varies = b->min != b->max;
    struct results_moments moments;
    double sum;

    pairs->correlation = RESULTS_UNKNOWN;
    pairs->variance_ratio = RESULTS_UNKNOWN;
    pairs->runs_independent = RESULTS_UNKNOWN;
    if (n < 2) {
        return;
    }
    if (a_varies && b_varies) {
        pairs->correlation = gsl_stats_correlation(a->above, 1, b->above, 1, n);
    }
    sum = gsl_stats_variance(a->above, 1, n) + gsl_stats_variance(b->above, 1, n);
    results_sample_moments(&pairs->differences, &moments);
    if (moments.sd > 0.0) {
        pairs->variance_ratio = sum / (moments.sd * moments.sd);
    } else {
        pairs->variance_ratio = sum > 0.0 ? HUGE_VAL : 1.0;
    }
    pairs->runs_independent = (double)n * pairs->variance_ratio;
}

void results_differences_init(struct results_sample *sample, const int64_t *a, const int64_t *b,
                              size_t n)
{
    int64_t *differences = util_calloc(n, sizeof(*differences));

    for (size_t i = 0; i < n; i++) {
        differences[i] = difference(a[i], b[i]);
    }
    results_sample_init(sample, differences, n);
    free(differences);
}

void results_pairs_init(struct results_pairs *pairs, const int64_t *a, const int64_t *b, size_t n)
{
    struct results_sample sample_a = {0};
    struct results_sample sample_b = {0};

    memset(pairs, 0, sizeof(*pairs));
    results_differences_init(&pairs->differences, a, b, n);
    results_sample_init(&sample_a, a, n);
    results_sample_init(&sample_b, b, n);
    compare_variances(pairs, &sample_a, &sample_b);
    results_sample_release(&sample_a);
    results_sample_release(&sample_b);
}

void results_pairs_release(struct results_pairs *pairs)
{
    results_sample_release(&pairs->differences);
    memset(pairs, 0, sizeof(*pairs));
}

// With the degrees of freedom of Welch and Satterthwaite.
void results_difference_interval(const struct results_sample *a, const struct results_sample *b,
                                 double confidence, double *difference,
                                 struct results_interval *interval)
{
    struct results_moments ma;
    struct results_moments mb;
    double va;
    double vb;
    double half = 0.0;

    results_sample_moments(a, &ma);
    results_sample_moments(b, &mb);
    *difference = ma.mean - mb.mean;
    *interval = (struct results_interval){RESULTS_UNKNOWN, RESULTS_UNKNOWN};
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
    *interval = (struct results_interval){*difference - half, *difference + half};
}
