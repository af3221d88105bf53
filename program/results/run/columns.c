// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/columns.h"

#include "sim/assert.h"

const struct results_column *results_column(uint32_t id)
{
    static const struct results_column columns[RESULTS_COLUMN_COUNT] = {
#define X(metric, is_added) {#metric, MODEL_METRIC_##metric, is_added},
        RESULTS_COLUMNS(X)
#undef X
    };

    SIM_ASSERT(id < RESULTS_COLUMN_COUNT);
    return &columns[id];
}

bool results_column_is_nullable(const struct results_column *column)
{
    return column->is_added || model_metric(column->metric)->known != MODEL_KNOWN_ALWAYS;
}

enum results_column_id results_column_of(enum model_metric_id metric)
{
    static const enum results_column_id columns[MODEL_METRIC_COUNT] = {
#define X(metric, is_added) [MODEL_METRIC_##metric] = RESULTS_COLUMN_##metric,
        RESULTS_COLUMNS(X)
#undef X
    };

    SIM_ASSERT(results_column(columns[metric])->metric == metric);
    return columns[metric];
}

void results_columns_fill(const struct results_run *run,
                          struct results_value values[RESULTS_COLUMN_COUNT])
{
    int64_t faultless_ns = run->faultless_known ? run->faultless_makespan_ns : -1;

    for (uint32_t i = 0; i < RESULTS_COLUMN_COUNT; i++) {
        values[i].null = !model_metric_value(results_column(i)->metric, run->result, faultless_ns,
                                             &values[i].value);
    }
    // The released formats have 0 here without the heap model. Readers test the heap peak instead.
    values[RESULTS_COLUMN_jobmanager_partition_report_bytes].null = false;
}
