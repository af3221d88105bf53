// SPDX-License-Identifier: GPL-3.0-or-later
//
// The test for harm that guards every tuned value before it is printed to paste.
#ifndef RECOUP_ADVISOR_ADVISE_GUARD_H
#define RECOUP_ADVISOR_ADVISE_GUARD_H

#include "advisor/advise/advice.h"

// A condition under which the answer of a study has options that await this test; or SURVEY_NONE.
uint32_t advice_find_unguarded(const struct study *study);
// Tests the choice of that condition against the advice's job with its plan, and then the next best
// ones until one passes. The tests are added to the survey, and `study` is decided again. Returns a
// SQLite code; other errors go to the status of the advice's job.
int advice_guard_choice(struct advice *advice, struct survey *survey, struct study *study);

#endif
