// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a sweep that varies only conditions, and so recommends nothing: how the lost work
// depends on them.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_TREND_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_TREND_H

#include "results/recommend/choice/study.h"

// Whether a study is such a sweep, with several conditions and the runs of all.
bool trend_is_the_answer(const struct study *study);
// Appends a sentence without its full stop.
void trend_describe(const struct study *study, struct results_text *text);

#endif
