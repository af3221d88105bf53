// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/columns.h"

#include <math.h>

#include "sim/assert.h"

double run_weighted_mean(struct run_weighted figure)
{
    const double own = figure.own.null ? 0 : (double)figure.own.value;
    const double spared = (double)figure.spared.value;

    if (figure.spared.null || figure.spared_share <= 0) {
        return own;
    }
    return figure.own.null ? spared : spared + (1 - figure.spared_share) * (own - spared);
}

int64_t run_weighted_round(struct run_weighted figure)
{
    return figure.spared_share > 0 ? llround(fmax(-9e18, fmin(9e18, run_weighted_mean(figure))))
                                   : figure.own.value;
}

const struct run_column *run_column(uint32_t id)
{
    static const struct run_column columns[RUN_COLUMN_COUNT] = {
#define X(metric, is_added) {#metric, MODEL_METRIC_##metric, is_added},
        RUN_COLUMNS(X)
#undef X
    };

    SIM_ASSERT(id < RUN_COLUMN_COUNT);
    return &columns[id];
}

bool run_column_is_nullable(const struct run_column *column)
{
    return column->is_added || model_metric(column->metric)->known != MODEL_KNOWN_ALWAYS;
}

enum run_column_id run_column_of(enum model_metric_id metric)
{
    static const enum run_column_id columns[MODEL_METRIC_COUNT] = {
#define X(metric, is_added) [MODEL_METRIC_##metric] = RUN_COLUMN_##metric,
        RUN_COLUMNS(X)
#undef X
    };

    SIM_ASSERT(run_column(columns[metric])->metric == metric);
    return columns[metric];
}

void run_columns_fill(const struct run_view *run, struct run_value values[RUN_COLUMN_COUNT])
{
    int64_t faultless_ns = run->faultless_known ? run->faultless_makespan_ns : -1;

    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        values[i].null =
            !model_metric_value(run_column(i)->metric, run->result, faultless_ns, &values[i].value);
    }
    // The released formats have 0 here without the heap model. Readers test the heap peak instead.
    values[RUN_COLUMN_jobmanager_partition_report_bytes].null = false;
}
