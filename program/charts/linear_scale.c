// SPDX-License-Identifier: GPL-3.0-or-later
//
// Linear scales whose ticks differ when they are printed.
#include "charts/figures.h"
#include "sim/time_units.h"

#define CENT 1e7 // in nano-USD

// The length of a scale on which all values are 0.
static double span_of_zeros(enum model_quantity quantity)
{
    if (quantity == MODEL_QUANTITY_SLOT_TIME) {
        return (double)NS_PER_HOUR;
    }
    if (quantity == MODEL_QUANTITY_DURATION) {
        return (double)NS_PER_S;
    }
    return quantity == MODEL_QUANTITY_PRICE ? CENT : 1;
}

void figure_scale_linear(struct util_scale *scale, enum model_quantity quantity, double low,
                         double high, uint32_t n_ticks)
{
    const bool has_only_zeros = low >= 0 && high <= 0;
    util_scale_init(scale, quantity, low, has_only_zeros ? span_of_zeros(quantity) : high, false,
                    n_ticks);
}
