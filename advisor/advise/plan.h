// SPDX-License-Identifier: GPL-3.0-or-later
//
// Selects the fixes to recommend, for one job or for a fleet. A plan is a function of a few
// choices, and each choice is made by comparing trials.
#ifndef RECOUP_ADVISOR_ADVISE_PLAN_H
#define RECOUP_ADVISOR_ADVISE_PLAN_H

#include "advisor/advise/advice.h"

// An option that prolongs the run without a failure by more than this share is never pasted.
#define ADVICE_SLOWDOWN_MAX 0.05
#define ADVICE_SKIPPED_MAX 31u

struct advice_choice {
    const struct hazard *skipped[ADVICE_SKIPPED_MAX + 1]; // ends with NULL
    bool shortens_flush;                                  // as for a short job
    bool raises_parallelism;                              // to what the job has in the simulation
    bool replaces_restart_strategy;                       // although no rule objects to it
    // The pause that raised, and lowered, timeouts must tolerate. 0: none is raised, or lowered.
    int64_t raised_for_ns, lowered_to_ns;
    int64_t split_wait_ns;  // the pause that a split request must outlast; 0: its timeout stays
    int64_t worker_wait_ns; // 0: the recovery timeout stays
};

// Sets `plan`, `withheld` and `timeouts` for the open job. The plan stays empty after an
// interruption.
void advice_choose_plan(struct advice *advice);
// Replaces `plan` by that of a choice.
void advice_build_plan(struct advice *advice, const struct advice_choice *choice,
                       struct hazard_report *plan);
// Returns the trials of a choice for a set of failure types.
struct advise_trials advice_try(struct advice *advice, const struct advice_choice *choice,
                                unsigned types);
// Records that a fix is withheld.
void advice_withhold(struct advice *advice, const struct advice_withheld *withheld);

// Whether a change clearly reduces bad outcomes, effective delay or lost work without clearly
// increasing one that comes earlier in this list.
bool advice_is_worthwhile(const struct results_comparison *change);
// The same for a clear increase.
bool advice_is_harmful(const struct results_comparison *change);

#endif
