// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run with its output files: trace, trail, steps, database and event log. Fill in the inputs of
// a zeroed struct, then call open, run, write and release.
#ifndef RECOUP_COMMANDS_RUN_SINGLE_H
#define RECOUP_COMMANDS_RUN_SINGLE_H

#include "commands/run/steps_file.h"
#include "commands/run/store_export.h"
#include "database/database.h"
#include "experiment/run/trace_file.h"
#include "models/run.h"
#include "trail/record.h"

enum run_single_status {
    RUN_SINGLE_OK,
    RUN_SINGLE_REJECTED, // an output would overwrite other data
    RUN_SINGLE_SYSTEM_ERROR,
    RUN_SINGLE_DIFFERS // the database has another result for the same run
};

struct run_single {
    // Inputs, all borrowed. A NULL path turns that output off.
    const char *trace_path, *trail_path, *steps_path, *database_path, *store_path;
    uint64_t trail_at; // first event of the trail's window
    void (*print_message)(const char *format, ...) __attribute__((format(printf, 1, 2)));
    struct model_run_options options; // tie seed, invariants and interruption
    struct run_view run;              // scenario, command and words; the run adds the rest

    // Results.
    struct model_result result;
    struct scenario_verdict verdict;

    // Private.
    struct run_trace_file trace;
    struct run_steps_file steps;
    struct database database;
    struct run_store_export store;
    struct trail_recorder recorder;
    struct trail trail;
    struct model_prefix prefix;
    struct sim_arena arena;
    char started_at[32];
};

// Opens the outputs, so that a wrong path is reported before a long run. Release in any case.
enum run_single_status run_single_open(struct run_single *single);
// Runs the scenario without and with its faults and evaluates it. Returns 0 or a SIM_E code.
int run_single_run(struct run_single *single);
// Writes every output, even if another one fails. `wall_ns` is stored in the database.
enum run_single_status run_single_write(struct run_single *single, int64_t wall_ns);
// Closes the outputs and removes an incomplete trace.
void run_single_release(struct run_single *single);

#endif
