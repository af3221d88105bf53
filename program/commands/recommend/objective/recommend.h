// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer to a question about a stored sweep. The user's own objective only supplies a cost and
// bounds: choice/ chooses the point, and text/ has the screen.
#ifndef RECOUP_COMMANDS_RECOMMEND_OBJECTIVE_RECOMMEND_H
#define RECOUP_COMMANDS_RECOMMEND_OBJECTIVE_RECOMMEND_H

#include "experiment/statistics/factorial.h"
#include "experiment/statistics/sensitivity.h"
#include "loader/metrics.h"
#include "sim/arena.h"
#include "tuning/choice/selection.h"
#include "util/page.h"

#define RECOMMEND_BOUNDS_MAX 8u
#define RECOMMEND_TERMS_MAX 8u

// --- the question (ask.c) ------------------------------------------------------------------------

#define RECOMMEND_TEXT 160u

struct recommend_bound { // 'METRIC [mean|max|pN] VALUE'
    const struct model_metric *metric;
    struct scenario_statistic statistic;
    int64_t limit;             // at most, in the metric's unit
    char text[RECOMMEND_TEXT]; // "delay p95"
};

struct recommend_term { // of a price: metric times nano-USD
    const struct model_metric *metric;
    double nanousd; // per ns, byte, or piece
};

// A statistic of one metric in its unit, or the mean of a price in nano-USD.
struct recommend_goal {
    struct scenario_statistic statistic;
    bool priced;
    uint32_t n_terms; // 0: the sweep's own rule chooses
    struct recommend_term terms[RECOMMEND_TERMS_MAX];
    char text[RECOMMEND_TEXT];
    const char *unit; // "ns", "bytes", "count", "nano-usd"
};

struct recommend_question {
    const char *sweep;  // a name, or the beginning of a key; NULL: the only one
    const char *where;  // selects points; NULL: all
    const char *across; // conditions to average over, as for grid_pool_named; or NULL
    uint32_t n_bounds;
    struct recommend_bound bounds[RECOMMEND_BOUNDS_MAX];
    struct recommend_goal goal;
};

// Both return true; else `message` says what is wrong with `text`.
bool recommend_parse_bound(const char *text, struct recommend_bound *bound,
                           struct util_text *message);
bool recommend_parse_goal(const char *text, struct recommend_goal *goal, struct util_text *message);

// --- the answer ----------------------------------------------------------------------------------

// One number over the runs of a point. Across conditions, the goal is the mean of theirs, and a
// bound has the highest.
struct recommend_measured {
    double value;
    struct stats_interval interval; // 95%
    const struct grid_point *worst; // the member with the highest value, or the point itself
    double worst_value;
};

struct recommend_point { // what an objective adds to a point of the grid
    int64_t *costs;      // the goal in each run, a price in nano-USD; NULL if it is no candidate
    struct recommend_measured goal;
    struct recommend_measured bounds[RECOMMEND_BOUNDS_MAX];
    double excess; // over its worst bound, as a share of that limit; 0 if all bounds hold
    const char *objection;     // why it fails the sweep or `lint`, as a clause; or NULL
    const struct hazard *rule; // of that objection; or NULL
};

struct recommend_difference {       // the runner-up less the best point, in the goal
    struct stats_difference goal;   // without pairs if the seeds differ, or the goal is no mean
    struct claim claim;             // unknown if the goal is no mean
    bool lacks_common_runs;         // the points share too few seeds to compare their means
};

struct recommendation {
    struct sim_arena arena;                    // owns the arrays
    struct grid opened;                        // its database has the error message
    struct grid pooled;                        // across the conditions of the question, if any
    const struct grid *grid;                   // one of these two
    const struct recommend_question *question; // borrowed
    struct scenario_where where;               // has the errors of the question's expression
    struct selection selection;
    bool is_incomplete; // runs are missing

    // The remaining members need an objective. Points are indices in the grid.
    const struct model_metric *missing; // asked for, but not measured
    struct recommend_point *points;
    uint32_t *candidates; // the points that have runs, and that the question selects
    uint32_t n_candidates;
    bool selects_condition;           // the candidates have several conditions
    struct selection_objective objective; // has the best point, if any meets the requirements
    uint32_t answer;                  // the best point, or else the one that misses by least
    uint32_t runner_up;               // GRID_NONE: no other point meets the requirements
    struct recommend_difference difference;
    struct stats_factorial effects;      // of the axes, largest first; there may be none
    bool too_large;                      // for an analysis of variance
    struct stats_sensitivity *indices;   // of each axis of a sample; else NULL
};

enum recommend_status {
    RECOMMEND_FOUND,
    RECOMMEND_NO_POINT, // no point meets the requirements of the objective
    RECOMMEND_USAGE,    // `database.message`: no such sweep, several, no runs, not measured
    RECOMMEND_OUTSIDE   // `database.message`: the file, or memory
};

// Answers the question from the database at `path`, which is never changed. To be released always.
enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question);
// Frees a recommendation. Accepts a zeroed one.
void recommendation_release(struct recommendation *r);

// Prints the sweep's screen. With an objective, it begins with the answer to that.
void recommend_print(const struct recommendation *r, struct util_page *page);
// Appends the same as one JSON object; see docs/results.md.
void recommend_json(const struct recommendation *r, struct util_text *text);

#endif
