// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the stored points of a sweep against the hazard catalogue. Functions that return int
// return a SQLite code.
#ifndef RECOUP_RESULTS_SURVEY_REVIEW_H
#define RECOUP_RESULTS_SURVEY_REVIEW_H

#include "results/survey/survey.h"

struct survey_review { // must not be moved
    bool restored;     // false if the scenario needs a file that is not in the database
    struct scenario scenario;
    struct hazard_context context;
    struct hazard_report report;   // of lint
    uint64_t heap_estimated_bytes; // before the runs correct it
};

// Restores the scenario of a point and lints it. To be released in all cases.
int survey_review_init(struct survey_review *review, const struct survey *survey,
                       const struct survey_point *point);
// Frees a review. Accepts a zeroed one.
void survey_review_release(struct survey_review *review);

// Sets `flagged` and `unchecked` in all points and their settings. Restoring a scenario is slow, so
// the points of a large sweep stay `pending` and count as unflagged. Whoever selects a pending
// point must call survey_flag_point and select again.
void survey_flag_points(struct survey *survey);
// Checks one of the survey's points if it is pending.
int survey_flag_point(const struct survey *survey, const struct survey_point *selected);

// Appends one line for each of these that holds: the point has a flagged value; it could not be
// checked; other points were ranked lower because of a flagged value.
void survey_describe_flags(const struct survey *survey, const struct survey_point *chosen,
                           struct results_text *lines);

// Appends the lines of results_violations_describe for a point. Exits on errors.
void survey_describe_violations(const struct survey *survey, const struct survey_point *point,
                                struct results_text *lines);

#endif
