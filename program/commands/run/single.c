// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "commands/run/single.h"

#include <errno.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "experiment/trunk.h"
#include "util/date.h"
#include "util/memory_limit.h"
#include "util/replace_file.h"

// Reports `error`, an errno value, unless it is 0.
static bool succeeded(const struct run_single *single, int error, const char *path,
                      const char *problem)
{
    if (error != 0) {
        single->print_message("%s: %s: %s", path, problem, strerror(error));
    }
    return error == 0;
}

static enum run_single_status open_database(struct run_single *single)
{
    util_date_text(time(NULL) * INT64_C(1000000000), single->started_at);
    if (!database_open(&single->database, single->database_path, DATABASE_WAIT_MS)) {
        single->print_message("%s", util_text_string(&single->database.message));
        return single->database.refused ? RUN_SINGLE_REJECTED : RUN_SINGLE_SYSTEM_ERROR;
    }
    return RUN_SINGLE_OK;
}

enum run_single_status run_single_open(struct run_single *single)
{
    single->store = (struct run_store_export){-1, -1, 0};
    sim_arena_init(&single->arena, util_memory_share(1));
    if (single->store_path != NULL) {
        int error = run_store_export_open(&single->store, single->store_path);

        if (error == ENOTEMPTY) {
            single->print_message(
                "%s: the folder is not empty; --store-out requires a new or empty folder",
                single->store_path);
            return RUN_SINGLE_REJECTED;
        }
        if (!succeeded(single, error, single->store_path, "the folder cannot be created")) {
            return RUN_SINGLE_SYSTEM_ERROR;
        }
        single->options.store_piece = run_store_export_piece;
        single->options.store_context = &single->store;
    }
    if (single->trace_path != NULL) {
        int error = run_trace_file_open(&single->trace, single->trace_path,
                                        &single->run.scenario->config, (uint64_t)getpid());

        if (!succeeded(single, error, single->trace_path, "the trace cannot be written")) {
            return RUN_SINGLE_SYSTEM_ERROR;
        }
        single->options.trace = &single->trace.observer;
    }
    if (single->steps_path != NULL) {
        int error = run_steps_file_open(&single->steps, single->steps_path, (uint64_t)getpid());

        if (!succeeded(single, error, single->steps_path, "the steps cannot be written")) {
            return RUN_SINGLE_SYSTEM_ERROR;
        }
        single->options.steps = &single->steps.sink;
    }
    if (single->trail_path != NULL) {
        trail_recorder_init(&single->recorder, &single->trail, TRAIL_POINTS, single->trail_at,
                            TRAIL_WINDOW);
        single->options.observer = &single->recorder.observer;
        single->options.prefix = &single->prefix;
    }
    return single->database_path != NULL ? open_database(single) : RUN_SINGLE_OK;
}

int run_single_run(struct run_single *single)
{
    struct run_view *run = &single->run;
    int64_t faultless_ns = -1;
    int error = model_run_pair(&run->scenario->config, &single->options, &single->arena,
                               &single->result, &faultless_ns);

    if (error == 0 && single->trail_path != NULL) {
        error = trail_record_finish(&single->recorder, run->scenario, &single->options,
                                    &single->arena, &single->result, faultless_ns, run->command);
    }
    run->invariants_on = single->options.invariants == MODEL_INVARIANTS_ON;
    run->version = RECOUP_VERSION;
    return error != 0 ? error
                      : experiment_evaluate(run, &single->result, faultless_ns, &single->verdict);
}

static bool write_trace(struct run_single *single)
{
    single->options.trace = NULL;
    return succeeded(single, run_trace_file_finish(&single->trace), single->trace_path,
                     "the trace could not be written");
}

static bool write_trail(struct run_single *single)
{
    struct util_text text = {0};
    int error;

    trail_text(&single->trail, &text);
    error = util_replace_file(single->trail_path, &text, (uint64_t)getpid());
    util_text_release(&text);
    return succeeded(single, error, single->trail_path, "the trail could not be written");
}

enum run_single_status run_single_write(struct run_single *single, int64_t wall_ns)
{
    struct database_execution execution = {single->started_at, wall_ns, (uint64_t)getpid()};
    enum database_status status = DATABASE_ADDED;
    bool trace = single->trace_path == NULL || write_trace(single);
    bool trail = single->trail_path == NULL || write_trail(single);
    bool steps = single->steps_path == NULL ||
                 succeeded(single, run_steps_file_finish(&single->steps), single->steps_path,
                           "the steps could not be written");
    bool store = succeeded(single, run_store_export_close(&single->store), single->store_path,
                           "the event log could not be written");

    if (single->database_path != NULL) {
        status = database_append(&single->database, &single->run, &execution);
        single->print_message("%s", util_text_string(&single->database.message));
    }
    if (status == DATABASE_DIFFERS) {
        return RUN_SINGLE_DIFFERS;
    }
    if (single->database.refused) {
        return RUN_SINGLE_REJECTED;
    }
    if (!trace || !trail || !steps || !store || status == DATABASE_FAILED) {
        return RUN_SINGLE_SYSTEM_ERROR;
    }
    return RUN_SINGLE_OK;
}

void run_single_release(struct run_single *single)
{
    if (single->options.trace != NULL) {
        run_trace_file_abandon(&single->trace);
    }
    run_steps_file_release(&single->steps);
    (void)run_store_export_close(&single->store);
    trail_recorder_release(&single->recorder);
    trail_release(&single->trail);
    database_close(&single->database);
    scenario_verdict_release(&single->verdict);
    model_result_release(&single->result);
    sim_arena_release(&single->arena);
}
