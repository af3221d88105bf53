// SPDX-License-Identifier: GPL-3.0-or-later
//
// The stages of a job as named bars along a time axis, as in Flink's timeline.
#ifndef RECOUP_CHARTS_STAGE_BAND_H
#define RECOUP_CHARTS_STAGE_BAND_H

#include "charts/drawing.h"
#include "models/config.h"

struct stage_bar {
    const char *name; // borrowed from the configuration
    int64_t from_ns, to_ns;
    uint32_t row;
};

struct stage_band {
    struct stage_bar *bars; // the longest first
    uint32_t n_bars;
    uint32_t n_rows;
    uint32_t n_omitted; // stages for which no row has room
};

// Simulates the job. Returns 0 or an error of model_run. To be released in any case.
int stage_band_make(struct stage_band *band, const struct model_config *config,
                    int64_t faultless_ns);
// The height of the drawn band.
double stage_band_height(const struct stage_band *band);
// Draws the band from `top` downwards.
void stage_band_draw(const struct stage_band *band, struct drawing *drawing,
                     const struct util_scale *x, double top);
// Frees the bars. Accepts a zeroed band.
void stage_band_release(struct stage_band *band);

#endif
