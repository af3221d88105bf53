// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice that each job of a fleet gets alone, and what follows from it for the shared options.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_DECISION_H
#define RECOUP_COMMANDS_ADVISE_FLEET_DECISION_H

#include "advice/outcome.h"
#include "commands/advise/fleet/own_options.h"

// Jobs of one kind can share their options, if they also withhold the same fixes.
enum fleet_kind {
    FLEET_ALL_FIXES,
    FLEET_NO_XRS,
    FLEET_NO_RECOVERY,
    FLEET_SAFE,
    FLEET_SAFE_NO_RECOVERY,
    FLEET_NO_FIXES,
    FLEET_KINDS
};

struct fleet_option {
    char key[HAZARD_VALUE_SIZE];
    char value[HAZARD_VALUE_SIZE];
    char rule[HAZARD_VALUE_SIZE]; // whose fix it is
};

struct fleet_decision { // plain data: it is copied between processes, and stored
    struct advice_outcome outcome;
    uint32_t kind; // enum fleet_kind
    uint32_t n_options;
    uint32_t sets_size; // of the overrides that follow the options, each with a final zero
    alignas(uint64_t) struct fleet_option options[]; // so that they begin where the rest ends
};

// How a job's options must differ from the shared ones.
struct fleet_difference {
    const char *key;
    const char *value; // NULL: the shared option is to be left out
    const char *rule;  // whose fix the value is
    const char *place; // where the job's own files set the option; or NULL
    bool needs_own_cluster; // a job cannot make this change on a session cluster
};

// Appends the decision of an advice that has a plan. Its JVM options must be hidden.
void fleet_decision_write(const struct advice *advice, struct util_text *bytes);
// Returns a copy of such bytes, which the caller frees; NULL if they are malformed.
struct fleet_decision *fleet_decision_read(const void *bytes, size_t size);
// Whether Flink reads an option when its processes start, so that no job can change it later.
bool fleet_is_startup_option(const char *key);
// Appends the overrides that simulate its options, or with `is_session` those that a job can set.
void fleet_decision_overrides(const struct fleet_decision *decision, bool is_session,
                              struct hazard_overrides *overrides);
// Whether two jobs can share their options.
bool fleet_decisions_agree(const struct fleet_decision *a, const struct fleet_decision *b);
// Whether a decision leaves out more fixes than another.
bool fleet_decision_is_more_cautious(const struct fleet_decision *a,
                                     const struct fleet_decision *b);
// Returns the default parallelism that a decision sets, or 0.
uint32_t fleet_decision_parallelism(const struct fleet_decision *decision);
// Copies a shared plan into an empty one. The job's own advice decides on its default parallelism,
// and on the options in its own files.
void fleet_decision_adapt_plan(const struct fleet_decision *decision,
                               const struct fleet_own_options *own_options,
                               const struct hazard_report *shared, struct hazard_report *plan);
// Whether a shared plan sets every option that a decision sets, with any value.
bool fleet_decision_fits_plan(const struct fleet_decision *decision,
                              const struct hazard_report *plan);
// Returns the differences from a shared plan, and their number in `n`. If the job takes that plan,
// they are only what its own advice decides and the options that the plan lacks. They point into
// the arguments. The caller frees the array.
struct fleet_difference *fleet_decision_compare(const struct fleet_decision *decision,
                                                const struct fleet_own_options *own_options,
                                                const struct hazard_report *plan, bool takes_plan,
                                                uint32_t *n);
// Returns the row of the advice that stands for a kind.
enum advice_row_id fleet_kind_row(enum fleet_kind kind);

#endif
