// SPDX-License-Identifier: GPL-3.0-or-later
//
// The fixes that Recoup proposes for a job. The configurations of the job's sweep have them, and
// the advice chooses among variants of them.
#ifndef RECOUP_FIXES_PROPOSAL_H
#define RECOUP_FIXES_PROPOSAL_H

#include "fixes/cells/cell.h"
#include "fixes/timeout_options.h"

#define PROPOSAL_LEFT_OUT_MAX 8u

#define PROPOSAL_RULES_MAX 128u

struct proposal_rules { // a set of them; plain data
    uint64_t bits[PROPOSAL_RULES_MAX / 64];
};

// Whether a set has a rule.
bool proposal_rules_have(const struct proposal_rules *rules, const struct hazard *rule);
// Returns a set with or without a rule.
struct proposal_rules proposal_rules_set(struct proposal_rules rules, const struct hazard *rule,
                                         bool is_member);

// A plan is a function of these choices.
struct proposal_choice {
    bool has_fixes; // false: only those that belong to every row
    struct proposal_rules withheld; // as if they were suppressed
    bool lacks_recovery;            // it is turned off if the job has it
    bool delays_restarts;
    bool keeps_restart_strategy; // because a sweep varies one of its options
    bool ignores_comment;        // that suppresses RECOVERY-OFF
    bool raises_parallelism;     // to what the job has in the simulation
    uint32_t fixed_parallelism;  // as in struct hazard_job
    // The fixes that make the job slower without a failure.
    const struct hazard *left_out[PROPOSAL_LEFT_OUT_MAX];
    uint32_t n_left_out;
    struct advise_tolerances timeouts;
};

struct proposal {                  // starts zeroed
    struct advise_job *job;        // borrowed
    struct hazard_report findings; // of the current configuration
    struct proposal_choice choice; // with all fixes
    struct hazard_report plan;     // of that choice
    // A sentence on the snapshot pauses that the job's default sweep omits, or "".
    char ruled_out[HAZARD_TEXT_SIZE];
};

// Proposes the fixes for the open `job`. `sweep` has the axes that the user varies, or is NULL.
void proposal_make(struct proposal *proposal, const struct scenario_sweep *sweep);
// Frees a proposal, which keeps only its job.
void proposal_release(struct proposal *proposal);
// Replaces `plan` by that of a choice.
void proposal_build_plan(const struct proposal *proposal, const struct proposal_choice *choice,
                         struct hazard_report *plan);
// Whether a rule's fix belongs to every plan.
bool proposal_requires(const struct proposal *proposal, const struct hazard *rule);
// Simulates a variant with the plan of a choice, under a set of failure types.
struct advise_cells proposal_simulate(struct proposal *proposal,
                                      const struct proposal_choice *choice,
                                      struct advise_variant variant, unsigned types);
// The context in which all proposed fixes count as applied.
struct hazard_context proposal_context(const struct proposal *proposal);
// The number of fixes in a plan. Tuned values are none.
uint32_t proposal_count_fixes(const struct hazard_report *plan);

#endif
