// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one changed setting does: differences between runs that share their seeds, run by run, as a
// page and as JSON (schema in docs/results.md).
#ifndef RECOUP_RESULTS_WHAT_IF_WHAT_IF_H
#define RECOUP_RESULTS_WHAT_IF_WHAT_IF_H

#include "flink/hazards/catalogue.h"
#include "results/run/many.h"
#include "results/statistics/compare.h"

enum results_owner { // who has the setting
    RESULTS_OWNER_FLINK,
    RESULTS_OWNER_HARDENED, // Recoup's profile `hardened` alone
    RESULTS_OWNER_CLUSTER   // where the job runs
};

struct results_change { // everything here is borrowed
    const char *what;   // "heartbeat.timeout: 50 s -> 25 s"
    const char *key;    // "heartbeat.timeout"
    const char *to;     // "25 s"
    const char *set;    // as --set wants it
    const char *const *more_sets; // further options of a remedy, in the same form
    uint32_t n_more_sets;
    bool is_plan;
    const struct scenario *scenario; // with the change, unless that is refused
    const char *flagged; // the rule that rejects the new value, or NULL
    enum results_owner owner;
    const struct results_record *const *records; // a run per seed, NULL where there is none
    const char *refused;                         // why it cannot be; NULL where it can
};

enum results_effect {
    RESULTS_EFFECT_RESCUES, // fewer runs fail or hang
    RESULTS_EFFECT_SOONER,  // the job ends clearly sooner
    RESULTS_EFFECT_LATER,
    RESULTS_EFFECT_UNCLEAR,    // something differs, but delay not clearly
    RESULTS_EFFECT_NONE,       // no run differs in anything
    RESULTS_EFFECT_UNFINISHED, // more runs fail or hang
    RESULTS_EFFECT_REFUSED,
    RESULTS_EFFECT_NOT_RUN // interrupted before there were two pairs of runs: nothing can be said
};

struct results_outcome {
    uint32_t change; // its index
    enum results_effect effect;
    struct results_comparison comparison;
    struct results_outcomes runs; // with the change
    const char *remaining; // a rule: the change rescues runs, but removes none of their causes
};

struct results_what_if {
    const struct scenario *scenario; // as it is
    const struct hazard_report *plan;     // the options to paste; may be empty
    const struct hazard_context *context; // of the plan
    const struct results_record *const *base;
    const uint64_t *seeds;
    uint32_t n_seeds;
    const struct results_change *changes;
    uint32_t n_changes;
    uint64_t made, asked; // runs; fewer made than asked for after an interruption
    const char *version;
    const char *command;   // that runs it as it is
    double confidence;     // of all intervals of a metric together; set by results_what_if_judge
    double confidence_one; // of each
    struct results_summary summary; // of `base`
    // By effect, then what a user of Flink can change, then the best first; belongs to this.
    struct results_outcome *outcomes;
    bool bug; // a finding that no active policy explains
};

// Returns the effect on the effective delay alone: SOONER, LATER, UNCLEAR or NONE.
enum results_effect results_what_if_delay_effect(const struct results_comparison *comparison);

// Whether a Flink user can make the change.
bool results_change_is_in_flink(const struct results_change *change);
// Whether a difference in the effective delay or the lost work is clear and not negligible.
bool results_what_if_matters(const struct results_what_if *what_if,
                             const struct results_outcome *outcome, enum results_cost cost);
// Returns the best change that a Flink user can make, or NULL if none helps enough. Only the plan
// may disable recovery. A single change must not be flagged or leave the cause of the failures.
const struct results_outcome *results_what_if_best(const struct results_what_if *what_if);

// Compares, judges and sorts.
void results_what_if_judge(struct results_what_if *what_if);
void results_what_if_release(struct results_what_if *what_if);

void results_what_if_report(const struct results_what_if *what_if,
                            const struct results_style *style, struct results_text *text);
void results_what_if_json(const struct results_what_if *what_if, struct results_text *text);

const char *results_owner_words(enum results_owner owner); // "Flink", "only hardened", "cluster"

#endif
