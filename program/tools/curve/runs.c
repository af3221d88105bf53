// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/curve/runs.h"

#include <stdlib.h>

#include "experiment/statistics/compare.h"
#include "loader/units.h"
#include "sim/time_units.h"
#include "util/allocate.h"

// The middle of one of the job's equal parts, computed without overflow.
static int64_t crash_time_ns(const struct run_crash_curve *result, uint32_t point)
{
    int64_t halves = 2 * (int64_t)result->asked;
    int64_t position = 2 * (int64_t)point + 1;
    int64_t half_ns = result->span_ns / halves;
    int64_t at_ns = half_ns * position + result->span_ns % halves * position / halves;

    // Whole milliseconds make the command that reproduces the crash easier to read.
    return half_ns > NS_PER_S ? at_ns - at_ns % NS_PER_MS : at_ns;
}

const struct scenario *curve_prepare(struct curve *curve, const char *path,
                                     const struct scenario_overrides *overrides)
{
    const struct run_crash_curve *result = &curve->result;

    experiment_init(&curve->crashes, result->asked, result->scenario->config.seed, 1);
    curve->crashes.invariants_on = true;
    curve->crashes.branches = true;
    curve->crashes.version = RECOUP_VERSION;
    for (uint32_t i = 0; i < result->asked; i++) {
        struct experiment_cell *crash = &curve->crashes.cases[i];
        struct scenario_failure failure = result->failure;
        struct scenario_overrides timed = *overrides;
        char at[SCENARIO_UNITS_TEXT];

        scenario_units_duration_text(crash_time_ns(result, i), at);
        failure.at = at;
        timed.failure = &failure;
        curve->crashes.runs[i].twin =
            (struct experiment_twin){.is_known = true, .makespan_ns = result->faultless_ns};
        if (scenario_or_exit(scenario_load(&crash->scenario, path, &timed)) != SCENARIO_OK) {
            return &crash->scenario;
        }
    }
    return NULL;
}

void curve_collect(struct curve *curve)
{
    struct run_crash_curve *result = &curve->result;

    result->at_ns = util_calloc(result->asked, sizeof(*result->at_ns));
    result->records = util_calloc(result->asked, sizeof(const struct run_record *));
    result->version = RECOUP_VERSION;
    for (uint32_t i = 0; i < result->asked; i++) {
        const struct experiment_run *run = &curve->crashes.runs[i];

        if (run->ended || run->failure != NULL) {
            result->at_ns[result->n] = crash_time_ns(result, i);
            result->records[result->n++] = run->ended ? &run->record : NULL;
        }
    }
    stats_summarize(result->records, result->n, &result->summary);
}

void curve_release(struct curve *curve)
{
    experiment_release(&curve->crashes);
    free(curve->result.at_ns);
    free(curve->result.records);
}
