// SPDX-License-Identifier: GPL-3.0-or-later
#ifndef RECOUP_RESULTS_FIGURES_CRASH_CURVE_H
#define RECOUP_RESULTS_FIGURES_CRASH_CURVE_H

#include "results/figures/stage_band.h"
#include "results/run/crash_curve.h"

// The curve as an SVG file of its own, below the stages of the job.
void results_crash_curve_svg(const struct results_crash_curve *curve,
                             const struct stage_band *stages, struct results_text *text);

#endif
