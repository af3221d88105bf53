// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/significance.h"

#include <gsl/gsl_cdf.h>
#include <math.h>

// The two shares of 1%. Costs need less, because their tolerance is a further margin.
#define OUTCOMES_LEVEL 0.008
#define COSTS_LEVEL 0.002

// Chance reaches this value of McNemar's statistic in under 1% of tests. Six new failures reach it
// if none went away.
#define MCNEMAR_LIMIT 6

// A rise is suspect if it is significant without a correction, or affects one run in so many.
#define SUSPECT_LEVEL 0.05
#define SUSPECT_ONE_IN 20u

// A test with d discordant pairs has a p-value of at least 2^-d.
static bool can_reach(const struct stats_shift *shift, double level)
{
    return ldexp(1, -(int)(shift->added + shift->removed)) <= level;
}

static bool is_same_test(const struct stats_shift *a, const struct stats_shift *b)
{
    return a->added == b->added && a->removed == b->removed;
}

static uint32_t count_tests(const struct stats_comparison *comparison, double level)
{
    uint32_t n = can_reach(&comparison->wrong, level);

    n +=
        can_reach(&comparison->hung, level) && !is_same_test(&comparison->hung, &comparison->wrong);
    n += can_reach(&comparison->bad, level) && !is_same_test(&comparison->bad, &comparison->hung);
    return n;
}

// Costs get Bonferroni's correction. Outcomes get Tarone's (Biometrics 46, 1990), which counts only
// the tests that have enough discordant pairs to be significant. Failure types whose outcomes do
// not change then cost no power.
struct check_levels check_levels_correct(const struct stats_comparison *const *comparisons,
                                         uint32_t n, uint32_t n_costs)
{
    uint32_t divisor = 0;
    uint32_t tests;

    do {
        divisor++;
        tests = 0;
        for (uint32_t i = 0; i < n; i++) {
            tests += count_tests(comparisons[i], OUTCOMES_LEVEL / divisor);
        }
    } while (tests > divisor);
    return (struct check_levels){.outcomes = OUTCOMES_LEVEL / divisor,
                                 .costs = COSTS_LEVEL / (n_costs > 0 ? n_costs : 1)};
}

bool check_levels_confirm_rise(const struct check_levels *levels, const struct stats_shift *shift)
{
    int64_t excess = (int64_t)shift->added - shift->removed;
    uint32_t discordant = shift->added + shift->removed;

    if (excess <= 0) {
        return false;
    }
    if (levels->outcomes <= 0) {
        return excess * excess >= (int64_t)MCNEMAR_LIMIT * discordant;
    }
    return gsl_cdf_binomial_P(shift->removed, 0.5, discordant) <= levels->outcomes;
}

bool check_rise_is_suspect(const struct stats_shift *shift)
{
    const struct check_levels uncorrected = {.outcomes = SUSPECT_LEVEL};

    return shift->added > shift->removed &&
           ((shift->added - shift->removed) * SUSPECT_ONE_IN >= shift->n_after ||
            check_levels_confirm_rise(&uncorrected, shift));
}

double check_levels_lower_limit(const struct check_levels *levels,
                                const struct stats_difference *cost)
{
    if (levels->costs <= 0 || cost->n < 2) {
        return cost->interval.low;
    }
    // Widening the 95% interval keeps the gain of stratification.
    double widening = stats_t_half_width(1, cost->n, 1 - 2 * levels->costs) /
                      stats_t_half_width(1, cost->n, STATS_CONFIDENCE);
    return cost->mean - (cost->mean - cost->interval.low) * widening;
}
