// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/statistics/warnings.h"

#include <math.h>

#include "experiment/statistics/stopping.h"
#include "sim/assert.h"

double stats_sample_tail_index(const struct stats_sample *sample)
{
    size_t n = sample->n;
    size_t k = (size_t)floor(sqrt((double)n));
    double median;
    double threshold;
    double sum = 0.0;

    if (n < STATS_HILL_RUNS) {
        return STATS_UNKNOWN;
    }
    median = stats_sample_quantile(sample, 0.5) - (double)sample->base;
    threshold = sample->sorted[n - k - 1] - median;
    if (!(threshold > 0.0)) {
        return STATS_UNKNOWN;
    }
    for (size_t i = n - k; i < n; i++) {
        sum += log((sample->sorted[i] - median) / threshold);
    }
    return sum > 0.0 ? (double)k / sum : HUGE_VAL;
}

static bool is_heavy(const struct stats_sample *sample)
{
    double alpha = stats_sample_tail_index(sample);
    double k = floor(sqrt((double)sample->n));

    return alpha * (1.0 + 1.0 / sqrt(k)) < 2.0; // false for NAN
}

unsigned stats_sample_warnings(const struct stats_sample *sample)
{
    struct stats_moments moments;
    unsigned warnings = 0;

    if (sample->n < STATS_FEW_RUNS) {
        warnings |= STATS_WARNING_FEW_RUNS;
    }
    if (sample->n < stats_quantile_runs_needed(0.95, STATS_CONFIDENCE)) {
        warnings |= STATS_WARNING_FEW_FOR_P95;
    }
    if (sample->n < stats_quantile_runs_needed(0.99, STATS_CONFIDENCE)) {
        warnings |= STATS_WARNING_FEW_FOR_P99;
    }
    if (sample->n < STATS_FEW_RUNS || sample->min == sample->max) {
        return warnings;
    }
    stats_sample_moments(sample, &moments);
    if ((double)sample->n < STATS_STOP_SKEWNESS_FACTOR * moments.skewness * moments.skewness) {
        warnings |= STATS_WARNING_SKEWED;
    }
    if (is_heavy(sample)) {
        warnings |= STATS_WARNING_HEAVY_TAIL;
    }
    return warnings;
}

const char *stats_warning_name(enum stats_warning_id id)
{
    static const char *const names[] = {
#define X(id, name, text) name,
        STATS_WARNINGS(X)
#undef X
    };

    SIM_ASSERT(id < STATS_WARNING_COUNT);
    return names[id];
}

const char *stats_warning_sentence(enum stats_warning_id id)
{
    static const char *const sentences[] = {
#define X(id, name, text) text,
        STATS_WARNINGS(X)
#undef X
    };

    SIM_ASSERT(id < STATS_WARNING_COUNT);
    return sentences[id];
}

void stats_warnings_add(struct util_text *text, unsigned warnings)
{
    const char *between = "";

    for (unsigned id = 0; id < STATS_WARNING_COUNT; id++) {
        if ((warnings & 1u << id) != 0) {
            util_text_format(text, "%s%s", between, stats_warning_name((enum stats_warning_id)id));
            between = ", ";
        }
    }
}
