// SPDX-License-Identifier: GPL-3.0-or-later
//
// Withholds each fix that turns a failed job into one that finishes with wrong rows.
#ifndef RECOUP_ADVISOR_ADVISE_WITHHOLD_H
#define RECOUP_ADVISOR_ADVISE_WITHHOLD_H

#include "advisor/advise/choice.h"

// Reduces a choice to the fixes without which the job does not start, or loses rows.
void advice_keep_required_fixes(struct advice *advice, struct advice_choice *choice);
// Reduces a choice to the fixes that add neither wrong output nor failed runs to the job as
// written, and records the others as withheld.
void advice_keep_harmless_fixes(struct advice *advice, struct advice_choice *choice);

#endif
