// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a sweep passes: what it recommends is judged as `recoup run --runs` would judge it.
#ifndef RECOUP_ADVISOR_ADVISE_VERDICT_H
#define RECOUP_ADVISOR_ADVISE_VERDICT_H

#include "advisor/advise/advice.h"
#include "results/recommend/choice/study.h"
#include "util/verdict.h"

// Judges the options of the advice if the study has adopted it, and the best row of every other
// condition. A condition without a best row is judged by all its rows. `reason` receives a clause
// unless the sweep passes. Errors go to the status of the advice's job.
enum util_verdict advice_judge_sweep(struct advice *advice, const struct study *study,
                                     struct results_text *reason);

#endif
