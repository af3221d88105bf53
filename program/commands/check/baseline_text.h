// SPDX-License-Identifier: GPL-3.0-or-later
//
// A baseline (loader/baseline.h) from trails and results, and as the text of its file.
#ifndef RECOUP_COMMANDS_CHECK_BASELINE_TEXT_H
#define RECOUP_COMMANDS_CHECK_BASELINE_TEXT_H

#include "commands/check/sample.h"
#include "commands/check/unsimulated.h"
#include "loader/baseline.h"
#include "trail/trail.h"
#include "util/text.h"

// The points of a trail as a baseline keeps them, in `points` of SCENARIO_BASELINE_POINTS_MAX.
// Returns how many.
uint32_t check_baseline_points(const struct trail *trail,
                               struct scenario_baseline_point points[SCENARIO_BASELINE_POINTS_MAX]);

struct check_baseline_new {
    const struct scenario_baseline *old; // keeps reasons, tolerances and gates; NULL: none
    const char *head;                    // comment lines to begin with; ""
    const char *why;                     // the reason that is added
    const struct trail *trails;          // one a run, of one scenario
    uint32_t n_trails;
    const char *passed_as;               // as in struct scenario_baseline; may be NULL
    const char *scenario_file;           // relative to the baseline's folder; may be NULL
    struct check_arguments unsimulated;  // borrowed
    const struct scenario_tried_value *tried_values;
    uint32_t n_tried_values;
};

// The file's text. Metrics without a policy get the direction of the metric's definition and a
// tolerance of 1 %; those that say what a crash costs are gated.
void check_baseline_text(const struct check_baseline_new *baseline, struct util_text *text);

// The text of a statistical baseline of `sample`. `baseline->trails` is unused.
void check_baseline_sample_text(const struct check_baseline_new *baseline,
                                const struct check_sample *sample, struct util_text *text);

// Whether a reason can be kept: one line of text that says something. Else `*problem` says what is
// wrong.
bool check_baseline_why_is_good(const char *why, const char **problem);

#endif
