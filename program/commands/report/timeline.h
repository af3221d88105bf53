// SPDX-License-Identifier: GPL-3.0-or-later
//
// Before and after: the same seed at two points, simulated again, as slots in use over time. What
// was kept, lost and done again is told apart, and outages are shaded.
#ifndef RECOUP_COMMANDS_REPORT_TIMELINE_H
#define RECOUP_COMMANDS_REPORT_TIMELINE_H

#include "charts/figures.h"
#include "experiment/run/copies.h"
#include "models/outcome.h"

#define TIMELINE_BINS 240u

enum timeline_work {
    TIMELINE_KEPT,
    TIMELINE_AGAIN,
    TIMELINE_LOST,
    TIMELINE_COPY_WON,
    TIMELINE_COPY_LOST,
    TIMELINE_WORK
};

struct timeline_outage {
    int64_t at_ns;
    int64_t until_ns;
};

#define TIMELINE_OUTAGES_MAX 64u // drawn; the drawing says when there were more

struct timeline_lane {
    uint32_t point;
    uint64_t seed;
    enum model_outcome outcome;
    int64_t makespan_ns;
    int64_t lost_ns;
    struct run_copies copies;
    double slots[TIMELINE_WORK][TIMELINE_BINS]; // in use, on average over a bin
    double slots_most;
    uint32_t n_outages; // may be more than are kept
    struct timeline_outage outages[TIMELINE_OUTAGES_MAX];
};

struct timeline {
    uint32_t n_lanes;
    struct timeline_lane lanes[2]; // the focus's contrast, then its center; or the only point
    int64_t end_ns;                // of the longer one; a hung one is cut short
};

// Simulates the runs. False where there is nothing to draw; `why` says in a sentence what is
// missing. The timeline must be released in any case.
bool timeline_make(struct timeline *timeline, const struct figure_focus *focus,
                   struct util_text *why);
void timeline_draw(const struct timeline *timeline, const struct figure_focus *focus,
                   struct drawing *drawing);
// Appends a line for each stage of each lane that has speculative copies.
void timeline_describe_copies(const struct timeline *timeline, const struct figure_focus *focus,
                              struct util_text *text);
void timeline_release(struct timeline *timeline);

#endif
