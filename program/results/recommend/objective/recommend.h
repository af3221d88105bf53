// SPDX-License-Identifier: GPL-3.0-or-later
//
// The point of a sweep that suits the user's own objective. The points within the bounds are the
// rows for choice/choose.h, and the objective is their cost. An appendix shows which axes matter.
#ifndef RECOUP_RESULTS_RECOMMEND_OBJECTIVE_RECOMMEND_H
#define RECOUP_RESULTS_RECOMMEND_OBJECTIVE_RECOMMEND_H

#include "models/result.h"
#include "results/recommend/choice/study.h"
#include "results/database/database.h"
#include "results/statistics/factorial.h"
#include "results/statistics/sensitivity.h"
#include "results/statistics/statistics.h"
#include "results/survey/review.h"
#include "scenarios/loader/metrics.h"
#include "sim/arena.h"
#include "util/page.h"

#define RECOMMEND_BOUNDS_MAX 8u
#define RECOMMEND_TERMS_MAX 8u
#define RECOMMEND_AXES_MAX RESULTS_FACTORS_MAX
#define RECOMMEND_NONE UINT32_MAX

// --- what is asked (recommend_ask.c) -------------------------------------------------------------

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
    uint32_t n_terms;
    struct recommend_term terms[RECOMMEND_TERMS_MAX];
    char text[RECOMMEND_TEXT];
    const char *unit; // "ns", "bytes", "count", "nano-usd"
};

struct recommend_question {
    const char *sweep;  // a name, or the beginning of a key; NULL: the only one
    const char *where;  // selects points; NULL: all
    const char *across; // conditions to average over, as for survey_pool_named; or NULL
    uint32_t n_bounds;
    struct recommend_bound bounds[RECOMMEND_BOUNDS_MAX];
    struct recommend_goal goal;
};

// Both return true; else `message` says what is wrong with `text`.
bool recommend_parse_bound(const char *text, struct recommend_bound *bound,
                           struct results_text *message);
bool recommend_parse_goal(const char *text, struct recommend_goal *goal,
                          struct results_text *message);

// --- what there is (candidates.c) ----------------------------------------------------------------

// One number over the runs of a point. Across conditions, the goal is the mean of theirs, and a
// bound has the highest.
struct recommend_measured {
    double value;
    struct results_interval interval; // 95 %
    bool meets;                       // of a bound
    const struct survey_point *worst; // the member with the highest value, or the point itself
    double worst_value;
};

#define RECOMMEND_GOAL RECOMMEND_BOUNDS_MAX // its index after those of the bounds

struct recommend_runs { // of a point; the arrays follow their order
    const struct survey_point *source;
    int64_t *values[RECOMMEND_GOAL + 1]; // a price is in nano-USD
    uint32_t *seeds;                     // indices into the seeds of the recommendation
    uint32_t *positions;                 // as in struct results_sample
};

// What the question adds to a point of the survey.
struct recommend_point {
    const struct survey_point *source;
    const char *label; // never empty
    struct recommend_runs runs;
    struct recommend_runs *parts; // of each member of a pooled point; otherwise `runs` alone
    uint32_t n_parts;
    struct recommend_measured goal;
    struct recommend_measured goal_hit; // over the runs that a failure hit; NAN without any
    struct recommend_measured bounds[RECOMMEND_BOUNDS_MAX];
    bool meets;        // every run finished, and all bounds are kept
    unsigned warnings; // of the goal's runs
};

struct recommend_difference { // point less the best, in the goal
    uint64_t n;               // pairs; 0: the points share no seeds, or the goal is no mean
    double mean;
    struct results_interval t;
    bool certain;           // the interval excludes zero
    bool clear;             // by results_is_clear
    struct claim claim;     // unknown if the goal is no mean
    bool lacks_common_runs; // the points share too few seeds to compare their means
};

struct recommend_neighbour {
    uint32_t axis;
    uint32_t point;
    struct recommend_difference goal;
};

struct recommend_cause {
    enum model_cause cause;
    double ns; // mean per run
};

struct recommendation {
    struct sim_arena arena;             // owns everything below
    struct survey opened;               // by recommend(); its database has the error message
    struct survey pooled;               // across the conditions of the question, if it has some
    const struct survey *survey;        // one of these two
    const struct model_metric *missing; // asked for, but not measured
    const struct recommend_question *question; // borrowed
    bool common;                               // points share seeds: differences are paired
    uint32_t n_points;                         // with runs
    struct recommend_point *points;
    uint32_t n_without_runs; // points left out
    uint32_t n_seeds;
    const int64_t *seeds;
    const char *scenario; // canonical text of the answer's point
    // The answer.
    uint32_t best;      // RECOMMEND_NONE: no point meets what is asked
    uint32_t nearest;   // then the one that misses by least
    uint32_t runner_up; // RECOMMEND_NONE: no other meets
    struct recommend_difference runner_up_difference;
    struct recommend_neighbour *neighbours;
    uint32_t n_neighbours;
    struct survey_review review; // of the answer's point
    struct scenario_where where; // has the errors of the question's expression
    bool selects_condition;      // the candidates have several conditions
    struct tradeoff_row *rows;   // by point of the survey
    struct study_objective objective;
    struct study study;                  // with the answer as its choice
    struct results_factorial effects;    // n_effects is 0 where there is nothing to tell
    bool too_large;                      // for an analysis of variance
    struct results_sensitivity *indices; // of each axis of a sample; else NULL
    struct recommend_cause causes[MODEL_CAUSE_COUNT]; // of the answer's point, most first
    uint32_t n_causes;
    double phases[MODEL_PHASE_COUNT]; // mean ns per run of the answer's point
};

enum recommend_status {
    RECOMMEND_FOUND,
    RECOMMEND_NO_POINT, // none meets the bounds; `nearest` does so by least
    RECOMMEND_USAGE,    // `database.message`: no such sweep, several, no runs, not measured
    RECOMMEND_OUTSIDE   // `database.message`: the file, or memory
};

// Only reads the sweep that the question selects, into `survey`. To be released always.
enum recommend_status recommend_open(struct recommendation *r, const char *path,
                                     const struct recommend_question *question);
// Answers the question from the database at `path`, which is never changed. To be released always.
enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question);
void recommendation_release(struct recommendation *r); // accepts a zeroed one

// --- how it is told ------------------------------------------------------------------------------

void recommend_text(const struct recommendation *r, const struct results_style *style,
                    struct results_text *text);
void recommend_json(const struct recommendation *r, struct results_text *text);
// Explains a cause of lost work and names the command that shows its remedies. Returns `text`.
const char *recommend_remedy(char text[HAZARD_TEXT_SIZE], const struct recommendation *r,
                             enum model_cause cause);

#endif
