// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a setting changes, over all values of the other settings.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_EFFECT_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_EFFECT_H

#include "results/recommend/choice/tradeoff.h"

enum effect {     // in ascending order
    EFFECT_NONE,  // no run differs
    EFFECT_SMALL, // the outcomes are equal, and every cost and the I/O are CLAIM_SAME
    EFFECT_IO,    // the same, except for the I/O
    EFFECT_OTHER  // or not known
};

// Compares every point with the one that has the balanced value of the axis instead.
enum effect effect_of_axis(const struct tradeoff *tradeoff, uint32_t axis);

#endif
