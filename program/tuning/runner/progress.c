// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a running sweep says: its progress, and remarks.
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include "database/definition.h"
#include "database/query.h"
#include "tuning/runner/parts.h"

#define CONTENDERS_ONE_IN 6u // of the points of a race; a rough share

void sweep_remark(struct sweep_runner *runner, const char *format, ...)
{
    char line[POOL_ERRORS_MAX + 1024];
    va_list arguments;

    if (runner->options->events.remark == NULL) {
        return;
    }
    va_start(arguments, format);
    (void)vsnprintf(line, sizeof(line), format, arguments);
    va_end(arguments);
    runner->options->events.remark(runner->options->events.context, line);
}

void sweep_command(const struct sweep_runner *runner, uint64_t item, struct util_text *text)
{
    const struct scenario_point *point = &runner->sweep->points[experiment_item_cell(item)];
    uint64_t seed =
        scenario_replication_seed(runner->sweep, point, experiment_item_replication(item));

    util_text_add(text, "recoup ");
    scenario_point_command(point, text);
    util_text_format(text, " --seed %" PRIu64, seed);
}

static uint64_t count_likely_runs(const struct scenario_sweep *sweep)
{
    const struct scenario_replications *replications = &sweep->replications;
    uint64_t n = 0;

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        n += database_point_is_in_first_path(sweep, p) ? database_point_least_runs(sweep, p) : 0;
    }
    if (replications->is_raced) {
        n += (uint64_t)database_sweep_count_points(sweep) *
             (replications->at_most - replications->at_least) / CONTENDERS_ONE_IN;
    }
    return n;
}

// The plan of a single round is exact, and so needs no estimate.
void sweep_progress_estimate(struct sweep_runner *runner)
{
    const struct sweep_options *options = runner->options;
    const struct scenario_sweep *sweep = options->sweep;
    const bool has_rounds = sweep->replications.is_stepwise || sweep->replications.is_raced ||
                            sweep->n_sensitivities > 0;

    if (!has_rounds || options->where != NULL) {
        return;
    }
    const uint64_t stored = (uint64_t)DATABASE_QUERY(
        &runner->database,
        "SELECT count(*) FROM run JOIN point ON point.id = point_id JOIN sweep"
        " ON sweep.id = sweep_id WHERE ? IN (name, " DATABASE_SWEEP_PARENT_SQL ")",
        sweep->name);
    uint64_t all =
        count_likely_runs(sweep) / (sweep->replications.is_stepwise ? 1 : options->shards);

    for (uint32_t i = 0; i < sweep->n_sensitivities; i++) {
        all += count_likely_runs(&sweep->sensitivities[i]) / options->shards;
    }
    runner->expected = all > stored ? all - stored : 0;
}

void sweep_progress_report(const struct sweep_runner *runner)
{
    const struct pool_events *events = &runner->options->events;
    const uint64_t planned = runner->outcome->ran + (runner->total - runner->ended);

    if (events->tick != NULL) {
        events->tick(events->context, runner->outcome->ran,
                     planned > runner->expected ? planned : runner->expected);
    }
}
