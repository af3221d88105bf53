// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many runs of one scenario, each with a seed of its own: medians and ranges, lost work by cause,
// findings; as a page and as JSON (schema in docs/results.md).
#ifndef RECOUP_EXPERIMENT_RUN_MANY_H
#define RECOUP_EXPERIMENT_RUN_MANY_H

#include "experiment/run/backlog.h"
#include "experiment/run/bounds.h"
#include "experiment/run/cost.h"
#include "experiment/run/fault_counts.h"
#include "experiment/run/rules.h"
#include "util/document.h"

struct run_many { // everything here is borrowed
    const struct scenario *scenario;
    const uint64_t *seeds;
    const struct run_record *const *records;     // NULL where there is none: the run failed
    const char *const *failures;                 // why
    uint32_t n;                                  // runs that were made
    uint32_t asked;                              // more than `n` after an interruption
    const char *version;
    const char *command; // that repeats one run, but for the seed
    int64_t deadline_ns; // 0: none
    const struct run_bound *bounds; // one for each statistical bound of the scenario
    struct run_fault_counts faults;
};

struct run_many_cause {
    uint32_t runs; // in which it occurred
    uint64_t attempts;
    int64_t total_ns; // with the weights of the runs; at most INT64_MAX
};

#define RUN_MANY_FINDINGS_MAX 64u

struct run_many_summary {
    uint32_t n;                       // runs that ended
    uint32_t states[8];               // by enum model_job_state
    uint32_t hit;                     // in which a master died
    uint32_t censored;                // cut by a limit of time or events
    uint32_t unmet;                   // that did not meet the expectations
    uint32_t failed;                  // that left no result
    uint64_t unmet_seed, failed_seed; // the first
    uint64_t cause_seeds[MODEL_ROOT_COUNT]; // the first of each cause of a bad outcome
    uint64_t worst_seed;                    // the largest delay, or makespan
    int64_t longest_ns;               // of any run, even if it did not finish
    struct run_summary overall;
    struct run_many_cause causes[MODEL_CAUSE_COUNT];
    struct run_backlog backlog;
    struct run_violation findings[RUN_MANY_FINDINGS_MAX]; // they borrow from the records
    uint32_t n_findings;
    bool bug; // a finding that no active policy explains
};

// Everything of the summary but `overall`, which stats_many_summarize adds
// (experiment/statistics/compare.h).
void run_many_count(const struct run_many *many, struct run_many_summary *summary);

// Appends the answer of a screen of `made` runs, with the warnings that go with it. Releases
// `answer`. `noun` names a run.
void run_many_add_answer(const struct scenario *scenario, uint32_t made, uint32_t asked,
                         const char *noun, enum util_color color, struct util_text *answer,
                         struct document *document);
// Appends the screen of `recoup run --runs`.
void run_many_report(const struct run_many *many, const struct run_many_summary *summary,
                     const struct util_style *style, struct util_text *text);
// Writes what every list of runs has of a run, as members of the open object.
void run_record_json(const struct run_record *record, struct util_json *json);
// Appends the runs and their summary as one object.
void run_many_json(const struct run_many *many, const struct run_many_summary *summary,
                   struct util_text *text);

#endif
