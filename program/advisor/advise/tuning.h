// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds the result of the default sweep to the plan.
#ifndef RECOUP_ADVISOR_ADVISE_TUNING_H
#define RECOUP_ADVISOR_ADVISE_TUNING_H

#include "advisor/advise/advice.h"

// Runs the default sweep and adopts its result. Does nothing unless the input asks for tuning and
// the plan leaves the job with recovery.
void advice_tune(struct advice *advice);

#endif
