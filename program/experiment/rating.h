// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one test of whether a change of options is clearly better or worse. The advice and the sweep
// use no other. docs/reference/advice.md states it, and a change to it raises
// DATABASE_SELECTION_VERSION.
#ifndef RECOUP_EXPERIMENT_RATING_H
#define RECOUP_EXPERIMENT_RATING_H

#include "experiment/statistics/claim.h"

enum rating_measure {
    // Shares of the runs.
    RATING_FAILED, // or hung
    RATING_WRONG,  // finished with wrong output that is not accepted
    // Means.
    RATING_LOST_WORK,
    RATING_DELAY,    // the effective delay
    RATING_DURATION, // of the finished runs
    RATING_BYTES,
    RATING_REQUESTS,
    RATING_MEASURES
};

// Sets of measures.
#define RATING_ONLY(measure) (1u << (measure))
#define RATING_OUTCOMES (RATING_ONLY(RATING_FAILED) | RATING_ONLY(RATING_WRONG))
#define RATING_WITHOUT_IO (RATING_ONLY(RATING_BYTES) - 1)

struct rating_cell { // the runs of one job with one set of options and one failure type; borrowed
    const struct run_observation *runs;
    size_t n;
    bool replays_history; // only the runs that meet a failure are then counted
};

struct rating_terms {
    uint64_t accepted_causes; // of duplicate rows, with the bit 1 << cause for each
    bool compares_durations;  // in place of the lost work and the delay
    unsigned measures;        // the set to rate; 0: all
};

struct rating_change {
    enum claim_state state; // CLAIM_UNKNOWN for a measure that was not rated
    double before, after;   // in the runs that were compared
    // Of a share that has risen, but not clearly: the runs do not rule out a rise of five points.
    bool may_rise_far;
};

struct rating {
    struct rating_change of[RATING_MEASURES];
    // A job that fails early costs little, so costs decide only if no share clearly changes. I/O
    // never does.
    enum claim_state overall;
    enum rating_measure deciding; // if `overall` is better or worse
};

// Rates the change from one cell to another. A cell of several jobs has an entry for each.
struct rating rating_of_change(const struct rating_cell *before, const struct rating_cell *after,
                               uint32_t n_jobs, struct rating_terms terms);
// Whether a measure is clearly better or worse.
bool rating_is_clear(const struct rating *rating, enum rating_measure measure);
// Whether the change clearly adds a cost, and does not make up for it by being clearly safer.
bool rating_only_costs(const struct rating *rating);
// Whether a run has wrong output that is not accepted. That includes what a failed run has left.
bool rating_is_wrong(const struct run_observation *run, uint64_t accepted_causes);
// Sets or clears the bit of SINK-TWICE in a set of accepted causes.
uint64_t rating_with_duplicates(uint64_t accepted_causes, bool accepts_duplicates);

#endif
