// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many runs of one scenario, each with a seed of its own: medians and ranges, lost work by cause,
// findings; as a page and as JSON (schema in docs/results.md).
#ifndef RECOUP_RESULTS_RUN_MANY_H
#define RECOUP_RESULTS_RUN_MANY_H

#include "results/run/backlog.h"
#include "results/run/bounds.h"
#include "results/run/cost.h"
#include "results/run/fault_counts.h"
#include "results/run/rules.h"
#include "util/document.h"

struct results_many { // everything here is borrowed
    const struct scenario *scenario;
    const uint64_t *seeds;
    const struct results_record *const *records; // NULL where there is none: the run failed
    const char *const *failures;                 // why
    uint32_t n;                                  // runs that were made
    uint32_t asked;                              // more than `n` after an interruption
    const char *version;
    const char *command; // that repeats one run, but for the seed
    int64_t deadline_ns; // 0: none
    const struct results_bound *bounds; // one for each statistical bound of the scenario
    struct results_fault_counts faults;
};

struct results_many_cause {
    uint32_t runs; // in which it occurred
    uint64_t attempts;
    int64_t total_ns; // at most INT64_MAX
};

#define RESULTS_MANY_FINDINGS_MAX 64u

struct results_many_summary {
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
    struct results_summary overall;
    struct results_spread hit_delay; // of the random starts that met a failure of the history
    struct results_many_cause causes[MODEL_CAUSE_COUNT];
    struct results_backlog backlog;
    struct results_violation findings[RESULTS_MANY_FINDINGS_MAX]; // they borrow from the records
    uint32_t n_findings;
    bool bug; // a finding that no active policy explains
};

// Everything of the summary but `overall` and `hit_delay`, which results_many_summarize adds
// (results/statistics/compare.h).
void results_many_count(const struct results_many *many, struct results_many_summary *summary);

// Appends the answer of a screen of `made` runs, with the warnings that go with it. Releases
// `answer`. `noun` names a run.
void results_many_add_answer(const struct scenario *scenario, uint32_t made, uint32_t asked,
                             const char *noun, enum results_color color,
                             struct results_text *answer, struct document *document);
// Appends the screen of `recoup run --runs`.
void results_many_report(const struct results_many *many,
                         const struct results_many_summary *summary,
                         const struct results_style *style, struct results_text *text);
// Writes what every list of runs has of a run, as members of the open object.
void results_record_json(const struct results_record *record, struct results_json *json);
// Appends the runs and their summary as one object.
void results_many_json(const struct results_many *many, const struct results_many_summary *summary,
                       struct results_text *text);

#endif
