// SPDX-License-Identifier: GPL-3.0-or-later
//
// A fuzzing campaign. Fill in the inputs of a zeroed struct, then call open, search, shrink, write,
// report and release. Memory grows with the distinct failures, not with the runs.
#ifndef RECOUP_TOOLS_FUZZ_FUZZ_H
#define RECOUP_TOOLS_FUZZ_FUZZ_H

#include "experiment/run/cost.h"
#include "experiment/table.h"
#include "hazards/catalogue.h"
#include "tools/fuzz/shrink.h"

#define FUZZ_EXAMPLES_MAX 8u
#define FUZZ_GENERATED_FILE "generated scenario" // its name in the messages of the loader

struct fuzz_example {
    uint64_t run;
    uint32_t size; // its stages and faults
};

struct fuzz_group { // the runs with one failure
    struct fuzz_failure failure;
    uint64_t runs, first_run;
    struct fuzz_example examples[FUZZ_EXAMPLES_MAX]; // the smallest runs, in ascending order
    uint32_t n_examples;
    bool needs_isolation; // it aborts, or a candidate of the shrinker does
    bool is_pending;      // it has yet to be shrunk
    struct fuzz_shrunk shrunk;
    char *body;                  // of the shrunk scenario; NULL if there is none
    struct util_text path;       // of its file; empty if there is none
};

struct fuzz {
    // Inputs, all borrowed.
    const struct scenario *given; // the user's scenario, without faults; NULL: draw whole ones
    struct scenario_overrides overrides; // of `given`; its sets also change drawn scenarios
    const char *override_words;          // the options behind them, for commands; may be NULL
    bool is_audit_set;                   // the overrides decide on engine.audit
    const char *profile;          // NULL: that of `given`, or flink-1.20
    const char *folder;
    uint64_t seed;
    uint64_t runs_max;
    int64_t time_max_ns; // 0: no limit
    uint32_t workers;
    struct pool_events events;

    // Results.
    uint64_t runs;
    uint64_t runs_incomplete; // ended by events-max or a lack of memory
    uint64_t runs_unaudited;
    uint64_t runs_skipped; // the overrides made their scenarios invalid; not part of `runs`
    uint64_t first_skipped_run;
    char skip_reason[320]; // of that run
    int64_t search_ns;
    struct run_outcomes outcomes;
    uint64_t reached[FUZZ_KINDS][FUZZ_PHASES];
    struct fuzz_group *groups; // in the order of fuzz_failure_compare
    uint32_t n_groups;
    char message[512]; // why a function returned false

    // Private.
    int64_t duration_ns; // of `given` without faults
    bool has_created_folder;
    struct sim_arena arena;
    struct fuzz_verdict verdict;
};

// Loads the first drawn scenario that is valid with the overrides, so that a wrong override is
// reported before the search. Returns a code of scenario_load. Release `scenario` in any case.
int fuzz_load_sample(const struct fuzz *fuzz, struct scenario *scenario);
// Creates the output folder, so that a wrong path is reported before the search.
bool fuzz_open(struct fuzz *fuzz);
// Makes runs until a limit is reached or `events.drain` returns true.
bool fuzz_search(struct fuzz *fuzz);
// Shrinks the examples of each group until one is small, and keeps the smallest result.
bool fuzz_shrink_all(struct fuzz *fuzz);
// Writes the shrunk scenarios. A file with other content is kept, and the new one gets a suffix.
bool fuzz_write(struct fuzz *fuzz);
// Appends the outcomes, the failures and the coverage table.
void fuzz_report(const struct fuzz *fuzz, const struct util_style *style, struct util_text *text);
// Frees the results, and removes the output folder if it is new and empty.
void fuzz_release(struct fuzz *fuzz);

// Gets the overrides that turn `given` into the scenario of a run.
void fuzz_overrides(const struct fuzz *fuzz, uint64_t run, struct fuzz_draw *draw,
                    struct hazard_overrides *sets);
// Appends the sentences that open the report of `fuzz` and of `explore`, for n distinct problems.
void fuzz_describe_findings(uint32_t n, uint32_t n_unexplained, uint64_t seed,
                            const struct run_outcomes *outcomes, struct util_text *text);

#endif
