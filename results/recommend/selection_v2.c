// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Recoup 0.5.0 did differently from selection.c. It remains so that the sweeps of that release
// keep their recommendations, and must not change.
//
// The margin of lost work was wider by one standard error (SELECTION_VERSION_2_SHIFT), all steps
// had the same runs, and a choice that was not shown to be better gave way to the current values.
#include "results/recommend/selection.h"

void selection_fall_back_version_2(const struct results_comparison *test, struct tradeoff *t)
{
    bool is_gain = test->costs[RESULTS_COST_LOST_WORK].mean < 0;
    t->verdict = is_gain || t->survey->tuning == 0 ? TRADEOFF_UNCLEAR : TRADEOFF_REFUTED;
    t->balanced = t->survey->fixed;
}
