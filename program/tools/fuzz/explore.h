// SPDX-License-Identifier: GPL-3.0-or-later
//
// Enumerates JobManager crashes: before, during and after every store operation, and at regular
// times between them. Fill in the inputs of a zeroed struct, then call plan, run, report, release.
#ifndef RECOUP_TOOLS_FUZZ_EXPLORE_H
#define RECOUP_TOOLS_FUZZ_EXPLORE_H

#include "experiment/run/cost.h"
#include "experiment/table.h"
#include "hazards/catalogue.h"
#include "models/prefix.h"
#include "tools/fuzz/verdict.h"
#include "util/page.h"

#define EXPLORE_TIMED_POINTS 100u
#define EXPLORE_NO_RESULT UINT8_MAX
// The scenario must be loaded with these faults. The runs change only their triggers.
#define EXPLORE_FAULTS "faults=[{at: 1 s, kill: jobmanager}, {at: 1 s, kill: jobmanager}]"

// A run is numbered point * FUZZ_PHASES + variant. Variant 0 is the single crash; variant
// 1 + phase adds a second crash in the middle of that phase of the recovery.
struct explore_point {
    int64_t issued_ns; // of the operation; of a timed point, its time
    int64_t at_ns;     // of the crash
    enum model_storage_op op;
    uint64_t nth; // 0: a timed point
    enum model_fault_moment moment;
    int64_t second_ns[FUZZ_PHASES]; // by variant; 0: no second crash
    uint8_t outcomes[FUZZ_PHASES];  // by variant: enum model_outcome or EXPLORE_NO_RESULT
};

struct explore_finding {
    struct fuzz_failure failure;
    uint64_t runs;
    uint64_t example; // its first run, with one crash if possible
};

struct explore {
    // Inputs, all borrowed.
    const struct scenario *scenario;
    const char *config_words; // options that select its configuration, for commands; may be NULL
    uint32_t depth; // 1 or 2
    uint32_t workers;
    struct pool_events events;

    // Results.
    int64_t duration_ns; // without faults
    uint64_t n_operations;
    struct explore_point *points; // by issued_ns
    size_t n_points;
    struct explore_finding *findings; // in the order of fuzz_failure_compare
    uint32_t n_findings;
    uint64_t runs, runs_planned, runs_incomplete;
    struct run_outcomes outcomes;
    char message[512]; // why a function failed

    // Private.
    size_t points_capacity;
    uint32_t findings_capacity;
    uint32_t crashes; // in each run of the current round
    struct sim_arena arena;
    struct model_prefix trunk;
    struct model_config config;
    struct model_fault faults[2];
    struct fuzz_verdict verdict;
};

enum explore_status { EXPLORE_OK, EXPLORE_NOT_FINISHED, EXPLORE_SYSTEM_ERROR };

// Runs the job without faults and lists the crash points.
enum explore_status explore_plan(struct explore *explore);
// Makes the runs, until `events.drain` returns true.
enum explore_status explore_run(struct explore *explore);
// Makes one run in this process, from saved state where possible. All calls must have the same
// number of crashes. Returns a code of model_run; `result` is to be released.
int explore_simulate(struct explore *explore, uint64_t run, struct model_result *result);
// Appends the override "faults=[...]" that repeats a run.
void explore_faults(const struct explore *explore, uint64_t run, struct util_text *text);
// Appends the time windows with a bad outcome, and the findings.
void explore_report(const struct explore *explore, const struct util_style *style,
                    struct util_text *text);
// Frees the results. Accepts a zeroed struct.
void explore_release(struct explore *explore);

#endif
