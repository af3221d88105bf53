// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/faults/history.h"

#include "models/strata.h"
#include "models/wide.h"
#include "sim/assert.h"
#include "sim/time_units.h"

#include "sim/banned.h"

uint32_t model_history_find_row(const struct model_fault *fault, int64_t time_ns)
{
    uint32_t low = 0;
    uint32_t high = fault->law.count;

    SIM_ASSERT(fault->is_recorded && fault->law.kind == SIM_LAW_TRACE);
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;

        if (fault->law.points[middle].value < time_ns) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

// The earliest time of any list that is not before `from_ns`, or INT64_MAX.
static int64_t find_next_ns(const struct model_config *config, int64_t from_ns)
{
    int64_t next_ns = INT64_MAX;

    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        const uint32_t row = fault->is_recorded ? model_history_find_row(fault, from_ns) : 0;

        if (fault->is_recorded && row < fault->law.count &&
            fault->law.points[row].value < next_ns) {
            next_ns = fault->law.points[row].value;
        }
    }
    return next_ns;
}

// Nodes that fail together have one time, and count once.
void model_history_measure(struct model_config *config)
{
    struct model_history *history = &config->history;
    int64_t n_gaps = -1;

    history->first_ns = find_next_ns(config, 0);
    SIM_ASSERT(history->first_ns != INT64_MAX);
    for (int64_t ns = history->first_ns; ns != INT64_MAX; ns = find_next_ns(config, ns + 1)) {
        history->last_ns = ns;
        n_gaps++;
    }
    const int64_t gap_s =
        n_gaps > 0 ? (history->last_ns - history->first_ns) / n_gaps / NS_PER_S : 0;
    history->gap_ns = (gap_s > 0 ? gap_s : 1) * NS_PER_S;
}

int64_t model_history_period_ns(const struct model_history *history)
{
    SIM_ASSERT(history->is_random && history->gap_ns > 0);
    return history->last_ns - history->first_ns + history->gap_ns;
}

int64_t model_history_start_ns(const struct model_config *config)
{
    const struct model_history *history = &config->history;

    SIM_ASSERT(history->has_start);
    if (!history->is_random) {
        return history->start_ns;
    }
    const int64_t period_ns = model_history_period_ns(history);
    // Whole seconds give starts that a user can read and type.
    const uint64_t offset_s = wide_muldiv((uint64_t)(period_ns / NS_PER_S),
                                          model_history_position(config->seed), UINT64_C(1) << 32);
    // The gap comes first, so that a job meets the first failure without passing the last one.
    const int64_t start_ns = history->first_ns - history->gap_ns + (int64_t)offset_s * NS_PER_S;
    return start_ns >= 0 ? start_ns : start_ns + period_ns;
}

// A row whose length is drawn counts as a moment.
static int64_t row_end_ns(const struct model_fault *fault, uint32_t row)
{
    const bool has_own_length = model_fault_lasts_for_length(fault);

    if (has_own_length && fault->length.kind != SIM_LAW_CONSTANT) {
        return fault->law.points[row].value +
               (fault->length.kind == SIM_LAW_TRACE ? fault->length.points[row].value : 0);
    }
    return fault->law.points[row].value + fault->lasts_ns;
}

// When the last of the failures that begin from `from_ns` to `to_ns` ends; -1 if there is none.
static int64_t find_end_ns(const struct model_config *config, int64_t from_ns, int64_t to_ns)
{
    int64_t end_ns = -1;

    for (const struct model_fault *f = config->faults; f < config->faults + config->n_faults; f++) {
        for (uint32_t row = f->is_recorded ? model_history_find_row(f, from_ns) : UINT32_MAX;
             row < f->law.count && f->law.points[row].value <= to_ns; row++) {
            end_ns = row_end_ns(f, row) > end_ns ? row_end_ns(f, row) : end_ns;
        }
    }
    return end_ns;
}

int64_t model_history_end_ns(const struct model_config *config)
{
    return find_end_ns(config, 0, INT64_MAX);
}

// A start leads to a failure if it is less than the duration before it, or before its end.
int64_t model_history_exposure_ns(const struct model_config *config, int64_t duration_ns)
{
    const struct model_history *history = &config->history;
    const int64_t period_ns = model_history_period_ns(history);
    int64_t counted_ns = model_history_end_ns(config) - period_ns; // the starts up to here
    int64_t exposure_ns = 0;

    SIM_ASSERT(history->is_random && duration_ns >= 0);
    for (int64_t ns = history->first_ns; ns != INT64_MAX; ns = find_next_ns(config, ns + 1)) {
        const int64_t from_ns = ns - duration_ns > counted_ns ? ns - duration_ns : counted_ns;
        const int64_t end_ns = find_end_ns(config, ns, ns);

        if (end_ns > from_ns) {
            exposure_ns += end_ns - from_ns;
            counted_ns = end_ns;
        }
    }
    SIM_ASSERT(exposure_ns <= period_ns);
    return exposure_ns;
}
