// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tunes the timeouts that detect failures. Short values detect a failure sooner, and turn a pause
// into one. A job survives a pause only if all of them allow it, so they are varied together: each
// setting tolerates a pause of some length. No value is lowered unless the user has stated the
// longest pause.
#ifndef RECOUP_ADVISOR_ADVISE_TIMEOUTS_H
#define RECOUP_ADVISOR_ADVISE_TIMEOUTS_H

#include "advisor/advise/plan.h"

// Simulates settings under the failure types that they affect, and adds the best to the choice.
void advice_choose_timeouts(struct advice *advice, struct advice_choice *choice);
// Writes the options of a choice, given the other `fixes`. There may be none.
void advice_timeouts_fix(const struct hazard_context *context, const struct hazard_report *fixes,
                         const struct advice_choice *choice, struct hazard_finding *finding);
// Adds the lease that these options need, unless the finished `plan` provides it.
void advice_timeouts_complete(const struct hazard_context *context,
                              const struct hazard_report *plan, struct hazard_finding *finding);
// Whether a pause still causes a failover with ZooKeeper in the runs with the recommended options.
bool advice_pause_suspends_zookeeper(const struct advice *advice);

#endif
