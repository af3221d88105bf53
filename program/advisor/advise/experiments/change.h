// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a change of tuned options does under each type of failure.
#ifndef RECOUP_ADVISOR_ADVISE_EXPERIMENTS_CHANGE_H
#define RECOUP_ADVISOR_ADVISE_EXPERIMENTS_CHANGE_H

#include "advisor/advise/experiments/harm.h"
#include "results/survey/harm_tests.h"

struct advise_change {
    const struct hazard_report *before, *after; // plans
    unsigned types;
    // These also get more runs while a gain in lost work is possible, but unclear.
    unsigned gain_types;
    bool needs_all_costs; // a harm does not end the comparison
    bool has_timeout;     // JobManager pauses below the longest one are compared too
    // Lost work is no harm, because the alternative is to do without job recovery.
    bool may_lose_work;
    // The test for wrong output follows. A fix needs none here, because its veto includes it.
    bool tests_output;
};

// Compares paired runs, and adds blocks of them until each harm is clear or ruled out, up to 320
// runs. A harm is more bad outcomes, more delay, more lost work, or a slower fault-free run.
// Returns the length of the JobManager pause that `effects` describes. Not for a fleet.
int64_t advise_compare_change(struct advise_job *job, const struct advise_change *change,
                              struct survey_effect effects[SCENARIO_FAILURE_COUNT]);
// The set of the types that are harmed.
unsigned advise_harmed_types(const struct survey_effect *effects);
// The set of the types whose outcomes have this state.
unsigned advise_types_with_outcomes(const struct survey_effect *effects, enum claim_state state);

#endif
