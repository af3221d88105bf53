// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether the answer of a sweep meets the `expect` of its scenario. A sweep tries bad values on
// purpose, so only the row that the answer leads to counts, in each condition.
#ifndef RECOUP_RESULTS_RECOMMEND_EXPECTATIONS_H
#define RECOUP_RESULTS_RECOMMEND_EXPECTATIONS_H

#include "results/recommend/choice/study.h"

enum expectations_state { // in ascending order of severity
    EXPECTATIONS_NOT_STATED,
    EXPECTATIONS_MET,
    EXPECTATIONS_UNTESTED, // the answer has no row, or its runs lack a fault or cannot test a bound
    EXPECTATIONS_MISSED
};

// The worst state of any condition. If that is UNTESTED, `gap`, which must be empty, receives the
// reason as a clause. With `needs_failure`, runs without any fault test nothing.
enum expectations_state expectations_judge(const struct study *study, bool needs_failure,
                                           struct results_text *gap);
// Appends a sentence on the first condition that misses them, if there is one.
void expectations_describe_miss(const struct study *study, struct results_text *text);

#endif
