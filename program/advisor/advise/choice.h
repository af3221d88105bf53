// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds and tries the plan of a struct advice_choice.
#ifndef RECOUP_ADVISOR_ADVISE_CHOICE_H
#define RECOUP_ADVISOR_ADVISE_CHOICE_H

#include "advisor/advise/advice.h"
#include "advisor/advise/experiments/change.h"

// Whether a choice skips the fix of a hazard.
bool advice_choice_skips(const struct advice_choice *choice, const struct hazard *hazard);
// Returns a choice that also skips this fix.
struct advice_choice advice_choice_without(struct advice_choice choice,
                                           const struct hazard *hazard);
// Returns a choice that no longer skips this fix.
struct advice_choice advice_choice_with(struct advice_choice choice, const struct hazard *hazard);
// Returns a choice that disables job recovery.
struct advice_choice advice_choice_without_recovery(struct advice_choice choice,
                                                    enum advice_recovery_removal reason);
// Returns whether a choice has the fix of a hazard, and copies it.
bool advice_find_fix(struct advice *advice, const struct advice_choice *choice,
                     const struct hazard *hazard, struct hazard_finding *finding);
// Replaces `plan` by that of a choice.
void advice_build_plan(struct advice *advice, const struct advice_choice *choice,
                       struct hazard_report *plan);
// Returns the trials of a choice for a set of failure types.
struct advise_trials advice_try(struct advice *advice, const struct advice_choice *choice,
                                unsigned types);
// Runs a test for the harm of a choice. Its baseline is another choice.
enum scenario_failure_type advice_test(struct advice *advice, const struct advice_choice *baseline,
                                       const struct advice_choice *choice, struct advise_test test);
// The same with the test of tuned values. Returns a harmed type, or SCENARIO_FAILURE_COUNT.
enum scenario_failure_type advice_test_change(struct advice *advice,
                                              const struct advice_choice *baseline,
                                              const struct advice_choice *choice,
                                              struct advise_change change);

#endif
