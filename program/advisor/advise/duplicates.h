// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures the user's choice between failed jobs and duplicate rows.
#ifndef RECOUP_ADVISOR_ADVISE_DUPLICATES_H
#define RECOUP_ADVISOR_ADVISE_DUPLICATES_H

#include "advisor/advise/advice.h"

// Fills `duplicates`. `plan` has the options to paste, and `command` runs `recoup advise` on the
// job.
void advice_weigh_duplicates(struct advice *advice, const struct hazard_report *plan,
                             const char *command);

#endif
