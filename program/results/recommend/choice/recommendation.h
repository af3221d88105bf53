// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer of a sweep under one condition. It is built once from the choice, the known issues and
// the tests for harm, and is stored. The screen, JSON, SQL, reports and charts only print it.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_RECOMMENDATION_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_RECOMMENDATION_H

#include "results/survey/harm_tests.h"

struct tradeoff;

enum recommendation_status { // the trade-off's verdict gives the reason
    RECOMMENDATION_NONE,
    RECOMMENDATION_FIX_FIRST,
    RECOMMENDATION_UNTESTED,
    RECOMMENDATION_KEEP,
    RECOMMENDATION_CHANGE,
    RECOMMENDATION_STATUSES
};

struct sweep_recommendation {
    enum recommendation_status status;
    uint32_t best;  // the point that was chosen, even if it is not advised; or SURVEY_NONE
    uint32_t point; // has exactly the advised values; or SURVEY_NONE
    // The options to paste: the values of the balanced point on these axes, and the sweep's fixes.
    uint64_t changed_axes;
    bool has_fixes;
    const struct hazard *blocker;   // the known issue that spoils the balanced point; or NULL
    const struct survey_test *test; // that the changes passed under this condition; or NULL
    const char *gap; // what the test of an earlier release could miss, so that it does not count
    bool is_stored;  // the status, point, axes and blocker come from the database
};

// Completes the recommendation of a trade-off that has its choice, setup and effects, and gives the
// chosen row its grade. `has_objective`: the user's objective chose. Returns a SQLite code.
int recommendation_build(struct tradeoff *t, bool has_objective);
// The name of a status in JSON and SQL.
const char *recommendation_status_name(enum recommendation_status status);
// Whether the status is to keep or to change the values, without a reservation.
bool recommendation_is_final(const struct sweep_recommendation *r);
// Whether the blocker leaves nothing to recommend. Otherwise the sweep's fixes can remain.
bool recommendation_is_blocked(const struct sweep_recommendation *r);
// The label of a point in every table and chart, such as "recommended"; or NULL.
const char *recommendation_label(const struct sweep_recommendation *r, uint32_t point);
// The label of the best point's value on one axis; or NULL.
const char *recommendation_value_label(const struct sweep_recommendation *r, uint32_t axis);

#endif
