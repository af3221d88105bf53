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

// Visits the distinct times of all lists in order. Starts zeroed.
struct walk {
    int64_t time_ns;
    int64_t end_ns;                  // of the last failure that begins at that time
    uint32_t rows[MODEL_FAULTS_MAX]; // the next one of each list
};

// Returns false after the last time.
static bool advance(const struct model_config *config, struct walk *walk)
{
    SIM_ASSERT(config->n_faults <= MODEL_FAULTS_MAX);
    walk->time_ns = INT64_MAX;
    walk->end_ns = -1;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];

        if (fault->is_recorded && walk->rows[i] < fault->law.count &&
            fault->law.points[walk->rows[i]].value < walk->time_ns) {
            walk->time_ns = fault->law.points[walk->rows[i]].value;
        }
    }
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];

        while (fault->is_recorded && walk->rows[i] < fault->law.count &&
               fault->law.points[walk->rows[i]].value == walk->time_ns) {
            const int64_t end_ns = row_end_ns(fault, walk->rows[i]++);

            walk->end_ns = end_ns > walk->end_ns ? end_ns : walk->end_ns;
        }
    }
    return walk->time_ns != INT64_MAX;
}

// Nodes that fail together have one time, and count once.
void model_history_measure(struct model_config *config)
{
    struct model_history *history = &config->history;
    struct walk walk = {0};
    int64_t n_gaps = -1;

    while (advance(config, &walk)) {
        history->first_ns = n_gaps < 0 ? walk.time_ns : history->first_ns;
        history->last_ns = walk.time_ns;
        n_gaps++;
    }
    SIM_ASSERT(n_gaps >= 0);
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

int64_t model_history_end_ns(const struct model_config *config)
{
    struct walk walk = {0};
    int64_t end_ns = -1;

    while (advance(config, &walk)) {
        end_ns = walk.end_ns > end_ns ? walk.end_ns : end_ns;
    }
    return end_ns;
}

// A start leads to a failure if it is less than the duration before it, or before its end.
int64_t model_history_exposure_ns(const struct model_config *config, int64_t duration_ns)
{
    const struct model_history *history = &config->history;
    const int64_t period_ns = model_history_period_ns(history);
    int64_t counted_ns = model_history_end_ns(config) - period_ns; // the starts up to here
    int64_t exposure_ns = 0;
    struct walk walk = {0};

    SIM_ASSERT(history->is_random && duration_ns >= 0);
    while (advance(config, &walk)) {
        const int64_t earliest_ns = walk.time_ns - duration_ns;
        const int64_t from_ns = earliest_ns > counted_ns ? earliest_ns : counted_ns;

        if (walk.end_ns > from_ns) {
            exposure_ns += walk.end_ns - from_ns;
            counted_ns = walk.end_ns;
        }
    }
    SIM_ASSERT(exposure_ns <= period_ns);
    return exposure_ns;
}
