// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run with its output files: trace, trail, database and event log. Fill in the inputs of a
// zeroed struct, then call open, run, write and release.
#ifndef RECOUP_CAMPAIGNS_SINGLE_H
#define RECOUP_CAMPAIGNS_SINGLE_H

#include "campaigns/store_export.h"
#include "campaigns/trail/record.h"
#include "models/run.h"
#include "results/database/database.h"
#include "results/run/trace_file.h"

enum campaign_single_status {
    CAMPAIGN_SINGLE_OK,
    CAMPAIGN_SINGLE_REJECTED, // an output would overwrite other data
    CAMPAIGN_SINGLE_SYSTEM_ERROR,
    CAMPAIGN_SINGLE_DIFFERS // the database has another result for the same run
};

struct campaign_single {
    // Inputs, all borrowed. A NULL path turns that output off.
    const char *trace_path, *trail_path, *database_path, *store_path;
    uint64_t trail_at; // first event of the trail's window
    void (*print_message)(const char *format, ...) __attribute__((format(printf, 1, 2)));
    struct model_run_options options; // tie seed, invariants and interruption
    struct results_run run;           // scenario, command and words; the run adds the rest

    // Results.
    struct model_result result;
    struct scenario_verdict verdict;

    // Private.
    struct results_trace_file trace;
    struct results_database database;
    struct results_store_export store;
    struct results_trail_recorder recorder;
    struct results_trail trail;
    struct model_prefix prefix;
    struct sim_arena arena;
    char started_at[32];
};

// Opens the outputs, so that a wrong path is reported before a long run. Release in any case.
enum campaign_single_status campaign_single_open(struct campaign_single *single);
// Runs the scenario without and with its faults and evaluates it. Returns 0 or a SIM_E code.
int campaign_single_run(struct campaign_single *single);
// Writes every output, even if another one fails. `wall_ns` is stored in the database.
enum campaign_single_status campaign_single_write(struct campaign_single *single, int64_t wall_ns);
// Closes the outputs and removes an incomplete trace.
void campaign_single_release(struct campaign_single *single);

#endif
