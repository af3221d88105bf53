// SPDX-License-Identifier: GPL-3.0-or-later
//
// Selects the fixes to recommend, for one job or for a fleet. plan.c describes the
// algorithm.
#ifndef RECOUP_ADVISOR_ADVISE_PLAN_H
#define RECOUP_ADVISOR_ADVISE_PLAN_H

#include "advisor/advise/advice.h"

// Sets `plan`, `withheld` and `timeouts` for the open job. The plan stays empty after an
// interruption.
void advice_choose_plan(struct advice *advice);

#endif
