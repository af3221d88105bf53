// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the stored points of a sweep against the hazard catalogue. Functions that return int
// return a SQLite code.
#ifndef RECOUP_DATABASE_GRID_REVIEW_H
#define RECOUP_DATABASE_GRID_REVIEW_H

#include "database/grid/grid.h"

struct grid_review {   // must not be moved
    bool restored;     // false if the scenario needs a file that is not in the database
    struct scenario scenario;
    struct hazard_context context;
    struct hazard_report report;   // of lint
    uint64_t heap_estimated_bytes; // before the runs correct it
};

// Restores the scenario of a point and lints it. To be released in all cases.
int grid_review_init(struct grid_review *review, const struct grid *grid,
                     const struct grid_point *point);
// Lints a scenario that was loaded from its files, and so has their comments. It must outlive the
// review, whose own `scenario` stays zeroed.
void grid_review_borrow(struct grid_review *review, const struct scenario *scenario);
// Frees a review. Accepts a zeroed one.
void grid_review_release(struct grid_review *review);

// Sets `flagged`, `is_error` and `can_stop_logging` for the reviewed value of a path.
void grid_review_setting(const struct grid_review *review, const char *path,
                         struct grid_setting *setting);

// Sets `flagged` and `unchecked` in all points and their settings. Restoring a scenario is slow, so
// the points of a large sweep stay `pending` and count as unflagged. Whoever selects a pending
// point must call grid_flag_point and select again.
void grid_flag_points(struct grid *grid);
// Checks one of the grid's points if it is pending.
int grid_flag_point(const struct grid *grid, const struct grid_point *selected);

// Appends one line for each of these that holds: the point has a flagged value; it could not be
// checked; other points were ranked lower because of a flagged value.
void grid_describe_flags(const struct grid *grid, const struct grid_point *chosen,
                         struct util_text *lines);

// Appends the lines of run_violations_describe for a point. Exits on errors.
void grid_describe_violations(const struct grid *grid, const struct grid_point *point,
                              struct util_text *lines);

#endif
