// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tunes the timeouts that detect failures. Short values detect a failure sooner, and turn a pause
// into one. No value is lowered unless the user has stated the longest pause.
#ifndef RECOUP_ADVISOR_ADVISE_TIMEOUTS_H
#define RECOUP_ADVISOR_ADVISE_TIMEOUTS_H

#include "advisor/advise/choice.h"

// Lists the candidates, simulates those that no rule excludes under the failure types that they
// affect, and adds the best to the choice.
void advice_choose_timeouts(struct advice *advice, struct advice_choice *choice);
// Whether a pause still causes a failover with ZooKeeper in the runs with the recommended options.
bool advice_pause_suspends_zookeeper(const struct advice *advice);

#endif
