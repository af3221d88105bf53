// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/metrics.h"

#include <stddef.h>

#include "models/outcome.h"
#include "sim/assert.h"

#include "sim/banned.h"

#define UNIT_DURATION "ns"
#define UNIT_SLOT_TIME "ns"
#define UNIT_SIZE "bytes"
#define UNIT_COUNT "count"
#define UNIT_PRICE "nano-usd"
#define BETTER_LOWER "lower"
#define BETTER_HIGHER "higher"
#define BETTER_NEITHER ""

// clang-format off
#define ROW(id, name, column, quantity, better, known, definition)                                 \
    [id] = {id, name, column, UNIT_##quantity, MODEL_QUANTITY_##quantity, BETTER_##better,       \
            MODEL_KNOWN_##known, definition},
#define COLUMN_ROW(column, name, quantity, better, known, value, definition)                       \
    ROW(MODEL_METRIC_##column, name, #column, quantity, better, known, definition)
#define CAUSE_ROW(cause, name)                                                                     \
    ROW(MODEL_METRIC_FIRST_CAUSE + (int)(cause), "lost-work." name, NULL, SLOT_TIME, LOWER,        \
        ALWAYS, "Lost work with the cause " name ".")

static const struct model_metric metrics[MODEL_METRIC_COUNT] = {
    MODEL_STORED_METRICS(COLUMN_ROW)
    MODEL_CAUSES(CAUSE_ROW)
    MODEL_EXTRA_METRICS(COLUMN_ROW)
    ROW(MODEL_METRIC_finished_kept, NULL, NULL, COUNT, HIGHER, ALWAYS,
        "Finished subtasks that failovers recovered.")
    MODEL_UNNAMED_METRICS(COLUMN_ROW)
};
// clang-format on

const struct model_metric *model_metric(uint32_t id)
{
    SIM_ASSERT(id < MODEL_METRIC_COUNT);
    return &metrics[id];
}

static int64_t clamp_unsigned(uint64_t value)
{
    return value > INT64_MAX ? INT64_MAX : (int64_t)value;
}

static int64_t keep_signed(int64_t value)
{
    return value;
}

// A count or size that is unsigned must not turn negative; times keep their sign.
#define TO_INT64(expression)                                                                       \
    _Generic((expression), int64_t                                                                 \
             : keep_signed, uint64_t                                                               \
             : clamp_unsigned, uint32_t                                                            \
             : clamp_unsigned)(expression)

static int64_t lost_by_cause(const struct model_result *result, uint32_t cause)
{
    int64_t sum = 0;
    for (uint32_t s = 0; result->lost != NULL && s < result->n_stages; s++) {
        sum += result->lost[(size_t)s * MODEL_CAUSE_COUNT + cause].ns;
    }
    return sum;
}

static int64_t count_recovered(const struct model_result *result)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < result->n_failovers; i++) {
        sum += result->failovers[i].finished_recovered;
    }
    return clamp_unsigned(sum);
}

#define VALUE_CASE(column, name, quantity, better, known, value, definition)                       \
    case MODEL_METRIC_##column:                                                                    \
        return TO_INT64(value);

static int64_t compute(uint32_t id, const struct model_result *r, int64_t faultless_ns)
{
    switch (id) {
        MODEL_STORED_METRICS(VALUE_CASE)
        MODEL_EXTRA_METRICS(VALUE_CASE)
        MODEL_UNNAMED_METRICS(VALUE_CASE)
    case MODEL_METRIC_finished_kept:
        return count_recovered(r);
    default:
        SIM_ASSERT(id >= MODEL_METRIC_FIRST_CAUSE && id <= MODEL_METRIC_LAST_CAUSE);
        return lost_by_cause(r, id - MODEL_METRIC_FIRST_CAUSE);
    }
}

static bool is_known(enum model_metric_id id, const struct model_result *result,
                     int64_t faultless_ns)
{
    switch (model_metric(id)->known) {
    case MODEL_KNOWN_FAULTLESS_RUN:
        return result->faultless_io.is_known;
    case MODEL_KNOWN_FAULTLESS_END:
        return faultless_ns >= 0;
    case MODEL_KNOWN_HEAP_MODEL:
        return result->jobmanager.heap_peak_bytes > 0;
    case MODEL_KNOWN_HISTORY:
        return result->history.has_start;
    case MODEL_KNOWN_WEIGHT:
        return result->history.is_weighted;
    case MODEL_KNOWN_NOT_ZERO:
        return compute(id, result, faultless_ns) != 0;
    case MODEL_KNOWN_ALWAYS:
        break;
    }
    return true;
}

bool model_metric_value(enum model_metric_id id, const struct model_result *result,
                        int64_t faultless_ns, int64_t *value)
{
    bool has_value = is_known(id, result, faultless_ns);

    *value = has_value ? compute(id, result, faultless_ns) : 0;
    return has_value;
}
