// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/fuzz/explore.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/run.h"
#include "sim/error.h"
#include "sim/time_units.h"
#include "util/array.h"
#include "util/memory_limit.h"
#include "util/sort.h"

static enum explore_status fail(struct explore *e, const char *message)
{
    (void)snprintf(e->message, sizeof(e->message), "%s", message);
    return EXPLORE_SYSTEM_ERROR;
}

// --- crash points --------------------------------------------------------------------------------

static void add_point(struct explore *e, struct explore_point point)
{
    UTIL_ARRAY_RESERVE(e->points, e->points_capacity, (uint64_t)e->n_points + 1);
    memset(point.outcomes, EXPLORE_NO_RESULT, sizeof(point.outcomes));
    e->points[e->n_points++] = point;
}

static void see_operation(void *context, const struct sim_trace_record *record)
{
    if (record->track != MODEL_TRACK_STORE || record->phase != SIM_TRACE_SPAN) {
        return;
    }
    for (int op = 0; op < MODEL_STORAGE_OPS; op++) {
        if (strcmp(record->name, model_storage_op_name((enum model_storage_op)op)) != 0) {
            continue;
        }
        for (int moment = MODEL_MOMENT_BEFORE; moment <= MODEL_MOMENT_AFTER; moment++) {
            add_point(context, (struct explore_point){.issued_ns = record->time_ns,
                                                      .at_ns = record->time_ns +
                                                               record->duration_ns * moment / 2,
                                                      .op = (enum model_storage_op)op,
                                                      .nth = 1,
                                                      .moment = (enum model_fault_moment)moment});
        }
    }
}

static bool is_issued_before(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct explore_point *)a)->issued_ns <
           ((const struct explore_point *)b)->issued_ns;
}

// The trace lists operations as they end, but `nth` counts them as they are issued.
static void number_operations(struct explore *e)
{
    uint64_t counts[MODEL_STORAGE_OPS] = {0};
    util_sort(e->points, e->n_points, sizeof(*e->points), is_issued_before, NULL);
    for (size_t i = 0; i < e->n_points; i++) {
        struct explore_point *point = &e->points[i];
        if (point->nth != 0) {
            counts[point->op] += point->moment == MODEL_MOMENT_BEFORE ? 1 : 0;
            e->n_operations += point->moment == MODEL_MOMENT_BEFORE ? 1 : 0;
            point->nth = counts[point->op];
        }
    }
}

enum explore_status explore_plan(struct explore *e)
{
    struct sim_trace trace = {see_operation, e};
    struct model_run_options options = {.trace = &trace, .without_faults = true};
    struct model_result result = {0};
    sim_arena_init(&e->arena, util_memory_share(e->workers));
    int error = model_run(&e->scenario->config, &options, &e->arena, &result);
    enum model_job_state state = result.state;
    e->duration_ns = result.makespan_ns;
    model_result_release(&result);
    sim_arena_release(&e->arena);
    if (error != 0) {
        return fail(e, sim_strerror(error));
    }
    if (state != MODEL_JOB_FINISHED) {
        (void)snprintf(e->message, sizeof(e->message),
                       "the job ends as %s without any fault; `recoup run` shows why",
                       model_job_state_name(state));
        return EXPLORE_NOT_FINISHED;
    }
    int64_t half_ns = e->duration_ns / EXPLORE_TIMED_POINTS / 2;
    for (int64_t i = 0; i < EXPLORE_TIMED_POINTS; i++) {
        int64_t at_ns = half_ns * (2 * i + 1);
        at_ns -= half_ns > NS_PER_MS ? at_ns % NS_PER_MS : 0;
        add_point(e, (struct explore_point){.issued_ns = at_ns, .at_ns = at_ns});
    }
    number_operations(e);
    e->runs_planned = e->n_points;
    return EXPLORE_OK;
}

static void add_time(struct util_text *text, int64_t ns)
{
    bool is_whole = ns % NS_PER_MS == 0;
    util_text_format(text, "{at: %" PRId64 " %s, kill: jobmanager}", is_whole ? ns / NS_PER_MS : ns,
                     is_whole ? "ms" : "ns");
}

void explore_faults(const struct explore *e, uint64_t run, struct util_text *text)
{
    static const char *const moments[] = {"before", "mid", "after"};
    const struct explore_point *point = &e->points[run / FUZZ_PHASES];
    util_text_add(text, "faults=[");
    if (point->nth == 0) {
        add_time(text, point->at_ns);
    } else {
        util_text_format(text, "{on: store.%s, nth: %" PRIu64 ", moment: %s, kill: jobmanager}",
                         model_storage_op_name(point->op), point->nth, moments[point->moment]);
    }
    if (run % FUZZ_PHASES != 0) {
        util_text_add(text, ", ");
        add_time(text, point->second_ns[run % FUZZ_PHASES]);
    }
    util_text_char(text, ']');
}

// --- runs ----------------------------------------------------------------------------------------

static void set_faults(struct explore *e, uint64_t run)
{
    const struct explore_point *point = &e->points[run / FUZZ_PHASES];
    e->config = e->scenario->config;
    memcpy(e->faults, e->config.faults, sizeof(e->faults));
    e->config.faults = e->faults;
    e->config.n_faults = run % FUZZ_PHASES == 0 ? 1 : 2;
    e->config.stop_at_ns = fuzz_stop_at_hours(e->duration_ns) * 3600 * NS_PER_S;
    sim_law_constant(&e->faults[0].law, point->at_ns);
    sim_law_constant(&e->faults[1].law, point->second_ns[run % FUZZ_PHASES]);
    if (point->nth != 0) {
        e->faults[0].trigger = MODEL_TRIGGER_ON;
        e->faults[0].op = point->op;
        e->faults[0].nth = point->nth;
        e->faults[0].moment = point->moment;
    }
}

// Timed crashes move the saved state forward. A crash at an operation only starts from it, because
// a state that is saved there would carry the pending crash into later runs.
int explore_simulate(struct explore *e, uint64_t run, struct model_result *result)
{
    const struct explore_point *point = &e->points[run / FUZZ_PHASES];
    struct model_run_options options = {.faultless_makespan_ns = e->duration_ns};
    struct model_prefix start = e->trunk;
    set_faults(e, run);
    if (point->nth == 0) {
        e->trunk.branches = true;
        options.prefix = &e->trunk;
    } else if (start.world != NULL && start.at_ns < point->issued_ns) {
        start.branches = false;
        options.prefix = &start;
    } else {
        e->trunk.world = NULL; // a run from the beginning resets the arena
    }
    return model_run(&e->config, &options, &e->arena, result);
}

static void work(void *context, void *worker, uint64_t run, struct pool_reply *reply)
{
    struct explore *e = context;
    struct model_result result = {0};
    (void)worker;
    int error = explore_simulate(e, run, &result);
    e->trunk.world = error == 0 ? e->trunk.world : NULL;
    fuzz_verdict_read(e->scenario, error, &result, &e->verdict);
    fuzz_verdict_send(&e->verdict, reply);
    model_result_release(&result);
}

static bool is_in_round(void *context, uint64_t run)
{
    const struct explore *e = context;
    uint64_t variant = run % FUZZ_PHASES;
    return e->crashes == 1 ? variant == 0 : e->points[run / FUZZ_PHASES].second_ns[variant] > 0;
}

static void add_finding(struct explore *e, const struct fuzz_failure *failure, uint64_t run)
{
    uint32_t i = 0;
    while (i < e->n_findings && fuzz_failure_compare(&e->findings[i].failure, failure) < 0) {
        i++;
    }
    if (i == e->n_findings || fuzz_failure_compare(&e->findings[i].failure, failure) != 0) {
        UTIL_ARRAY_RESERVE(e->findings, e->findings_capacity, (uint64_t)e->n_findings + 1);
        memmove(&e->findings[i + 1], &e->findings[i], (e->n_findings++ - i) * sizeof(*e->findings));
        e->findings[i] = (struct explore_finding){.failure = *failure, .example = run};
    }
    struct explore_finding *finding = &e->findings[i];
    finding->runs++;
    if (run < finding->example && (e->crashes == 1 || finding->example % FUZZ_PHASES != 0)) {
        finding->failure = *failure;
        finding->example = run;
    }
}

static void plan_second_crashes(struct explore *e, struct explore_point *point)
{
    const struct model_failover *failover = &e->verdict.failover;
    int64_t start_ns = failover->at_ns;
    for (uint32_t phase = 0; phase < MODEL_PHASE_COUNT; phase++) {
        if (failover->phase_ns[phase] > 0) {
            point->second_ns[phase + 1] = start_ns + (failover->phase_ns[phase] + 1) / 2;
            e->runs_planned++;
        }
        start_ns += failover->phase_ns[phase];
    }
}

static bool done(void *context, uint64_t run, const struct pool_outcome *outcome)
{
    struct explore *e = context;
    struct explore_point *point = &e->points[run / FUZZ_PHASES];
    fuzz_verdict_receive(outcome, &e->verdict);
    e->runs++;
    if (fuzz_verdict_is_incomplete(&e->verdict)) {
        e->runs_incomplete++;
    } else if (e->verdict.has_result) {
        point->outcomes[run % FUZZ_PHASES] = (uint8_t)e->verdict.outcome;
        run_outcomes_add(&e->outcomes, e->verdict.outcome, e->verdict.cause);
    }
    if (e->crashes < e->depth) {
        plan_second_crashes(e, point);
    }
    for (uint32_t i = 0; i < e->verdict.n_failures; i++) {
        add_finding(e, &e->verdict.failures[i], run);
    }
    return true;
}

enum explore_status explore_run(struct explore *e)
{
    struct pool_options options = {.workers = e->workers};
    struct pool_tasks tasks = {.context = e,
                               .work = work,
                               .done = done,
                               .range = {e->n_points * FUZZ_PHASES, is_in_round, 0, e->events,
                                         &e->runs, &e->runs_planned}};
    enum pool_result result = POOL_COMPLETE;
    sim_arena_init(&e->arena, util_memory_share(e->workers));
    for (e->crashes = 1; e->crashes <= e->depth && result == POOL_COMPLETE; e->crashes++) {
        result = pool_execute(&options, &tasks, e->message, sizeof(e->message));
    }
    return result == POOL_OUTSIDE ? EXPLORE_SYSTEM_ERROR : EXPLORE_OK;
}

void explore_release(struct explore *e)
{
    free(e->points);
    free(e->findings);
    sim_arena_release(&e->arena);
}
