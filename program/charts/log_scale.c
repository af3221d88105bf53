// SPDX-License-Identifier: GPL-3.0-or-later
//
// Logarithmic scales, with several ticks per decade if the values span less than three.
#include "charts/figures.h"

#define LOG_RATIO_MIN 2.0   // of the largest to the smallest value
#define LOG_RATIO_MAX 300.0 // up to which the axis has several ticks per decade

bool figure_scale_logarithmic(struct util_scale *scale, enum model_quantity quantity, double low,
                              double high, uint32_t n_ticks)
{
    static const double steps[] = {1, 2, 5, 10, 20, 50, 100, 200, 500};
    static const double time_steps[] = {1, 2, 5, 10, 20};
    bool is_time = quantity == MODEL_QUANTITY_DURATION;
    size_t n_steps =
        is_time ? sizeof(time_steps) / sizeof(*time_steps) : sizeof(steps) / sizeof(*steps);
    double microhour_ns = 3.6e6;
    double unit = is_time ? 1e9 : quantity == MODEL_QUANTITY_SLOT_TIME ? microhour_ns : 1;
    if (low < unit || high < LOG_RATIO_MIN * low || high > LOG_RATIO_MAX * low) {
        util_scale_init(scale, quantity, low / 1.3, high * 1.3, true, n_ticks);
        return scale->logarithmic;
    }
    *scale = (struct util_scale){
        .quantity = quantity, .low = low / 1.3, .high = high * 1.3, .logarithmic = true};
    for (uint32_t power = 0; power < 7; power++) {
        for (size_t i = 0; i < n_steps; i++) {
            double tick = unit * (is_time ? time_steps[i] : steps[i]);
            if (tick >= scale->low && tick <= scale->high &&
                scale->n_ticks < UTIL_SCALE_TICKS_MAX) {
                scale->ticks[scale->n_ticks++] = tick;
            }
        }
        unit *= is_time ? (power < 2 ? 60 : 50) : quantity == MODEL_QUANTITY_SIZE ? 1024 : 1000;
    }
    return true;
}
