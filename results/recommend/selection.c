// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/selection.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "util/allocate.h"

#define IO_MARGIN 0.05      // bytes or requests within this share of the fewest count as equal
#define INTERVAL_ERRORS 4.0 // standard errors in the width of a 95% interval

// --- candidates ----------------------------------------------------------------------------------

bool tradeoff_is_given(const struct survey_axis *axis)
{
    return results_axis_is_given(axis->path) || strcmp(axis->path, "profile") == 0 ||
           strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
}

static bool is_comparable(const struct selection *s, const struct survey_point *point)
{
    for (uint32_t a = 0; a < s->survey->n_axes; a++) {
        if (tradeoff_is_given(&s->survey->axes[a]) && point->values[a] != s->anchor->values[a]) {
            return false;
        }
    }
    return true;
}

// The fixes of a tuning sweep have dealt with the current values, which the user may have accepted.
bool selection_is_flagged(const struct selection *s, const struct survey_point *point)
{
    for (uint32_t a = 0; a < s->survey->n_axes; a++) {
        bool is_accepted =
            s->survey->tuning > 0 && s->fixed != NULL && point->values[a] == s->fixed->values[a];
        if (point->settings[a].flagged != NULL && !is_accepted) {
            return true;
        }
    }
    return survey_exceeds_heap(point);
}

static struct selection_score score_of(const struct survey_point *point, uint32_t runs)
{
    struct selection_score sum = {0};
    double n = 0;
    for (uint32_t i = 0; i < point->n_runs; i++) {
        const struct survey_run *run = &point->runs[i];
        if (run->replication < runs) {
            sum.bad += run->outcome != MODEL_OUTCOME_FINISHED ? 1 : 0;
            sum.lost_ns += run->values[SURVEY_LOST_WORK];
            sum.bytes += run->values[SURVEY_BYTES];
            sum.requests += run->values[SURVEY_REQUESTS];
            n++;
        }
    }
    return n > 0 ? (struct selection_score){sum.bad / n, sum.lost_ns / n, sum.bytes / n,
                                            sum.requests / n, !point->is_stopped}
                 : sum;
}

// Frequent large snapshots slow every run down, which neither lost work nor delay shows.
static bool is_too_slow(const struct selection *s, const struct survey_point *point)
{
    struct results_comparison change;
    if (s->survey->tuning == 0 || s->fixed == NULL) {
        return false;
    }
    survey_compare(s->fixed, point, 0, SELECTION_ALL_RUNS, &change);
    return results_slowdown(&change) > RESULTS_SLOWDOWN_MAX;
}

void selection_init(struct selection *s, const struct survey *survey)
{
    *s = (struct selection){.survey = survey,
                            .runs = survey->tuning > 0 ? survey->tuning : SELECTION_ALL_RUNS,
                            .allowance = 1,
                            .scores = util_calloc((size_t)survey->n_points + 1, sizeof(*s->scores)),
                            .fixed = survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed]
                                                                  : NULL};
    s->anchor = s->fixed;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        s->scores[i] = score_of(point, s->runs);
        if (s->scores[i].is_candidate) {
            s->anchor = s->anchor != NULL ? s->anchor : point;
            s->scores[i].is_candidate = is_comparable(s, point) && !is_too_slow(s, point);
        }
    }
}

void selection_release(struct selection *s)
{
    free(s->scores);
    s->scores = NULL;
}

uint32_t selection_count_changes(const struct selection *s, uint32_t point)
{
    return s->fixed != NULL ? survey_distance(s->survey, &s->survey->points[point], s->fixed) : 0;
}

struct results_comparison selection_compare(const struct selection *s, uint32_t baseline,
                                            uint32_t candidate)
{
    struct results_comparison comparison;
    survey_compare(&s->survey->points[baseline], &s->survey->points[candidate], 0, s->runs,
                   &comparison);
    return comparison;
}

bool selection_ranks_before(const struct selection *s, uint32_t a, uint32_t b)
{
    if (b == SURVEY_NONE) {
        return true;
    }
    const struct selection_score *x = &s->scores[a];
    const struct selection_score *y = &s->scores[b];
    int order = results_rank(x->bad, x->lost_ns, y->bad, y->lost_ns);
    if (order == 0) {
        order = results_rank(x->bytes, selection_count_changes(s, a), y->bytes,
                             selection_count_changes(s, b));
    }
    return order < 0;
}

uint32_t selection_find_least(const struct selection *s)
{
    uint32_t least = SURVEY_NONE;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (s->scores[i].is_candidate && selection_ranks_before(s, i, least)) {
            least = i;
        }
    }
    return least;
}

uint32_t selection_list_row(const struct survey *survey, uint32_t center, uint32_t axis,
                            uint32_t *points)
{
    const struct survey_point *middle = &survey->points[center];
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        uint32_t own = point->values[axis] != middle->values[axis] ? 1 : 0;
        if (point->n_runs > 0 && survey_distance(survey, middle, point) == own) {
            points[n++] = i;
        }
    }
    return n;
}

// --- the equally good points ---------------------------------------------------------------------

// One failure more or less is often chance, so the kept point may have the bad outcomes that it
// has, unless another point clearly has fewer. No other point may have more.
static void find_best(const struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                      struct selection_choice *choice)
{
    uint32_t safest = SURVEY_NONE;
    for (uint32_t i = 0; i < n; i++) {
        if (s->scores[points[i]].is_candidate && selection_ranks_before(s, points[i], safest)) {
            safest = points[i];
        }
    }
    *choice = (struct selection_choice){safest, safest, 0};
    if (safest == SURVEY_NONE) {
        return;
    }
    choice->bad_max = s->scores[safest].bad;
    if (kept != SURVEY_NONE && s->scores[kept].is_candidate) {
        struct results_comparison change = selection_compare(s, safest, kept);
        if (results_judge_outcomes(&change) != RESULTS_CLEARLY_WORSE) {
            choice->bad_max = s->scores[kept].bad;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct selection_score *score = &s->scores[points[i]];
        if (score->is_candidate && score->bad <= choice->bad_max &&
            score->lost_ns < s->scores[choice->best].lost_ns) {
            choice->best = points[i];
        }
    }
}

bool selection_is_good(const struct selection *s, const struct selection_choice *choice,
                       uint32_t point)
{
    const struct selection_score *score = &s->scores[point];
    if (choice->best == SURVEY_NONE || !score->is_candidate || score->bad > choice->bad_max ||
        selection_is_flagged(s, &s->survey->points[point])) {
        return false;
    }
    // Without the allowance, a few unlucky runs would often move the choice by several values.
    struct results_comparison change = selection_compare(s, choice->best, point);
    const struct results_interval *interval = &change.costs[RESULTS_COST_LOST_WORK].interval;
    double error_ns = (interval->high - interval->low) / INTERVAL_ERRORS;
    double excess_ns = score->lost_ns - s->scores[choice->best].lost_ns;
    double margin_ns = TRADEOFF_LOST_WORK_MARGIN * s->scores[choice->best].lost_ns;
    // With few runs, the allowance alone would make every value good.
    double allowed_ns = isfinite(error_ns) ? fmin(s->allowance * error_ns, margin_ns) : 0;
    return point == choice->best || excess_ns <= margin_ns + allowed_ns;
}

// --- the choice ----------------------------------------------------------------------------------

enum criterion { CHANGES, BYTES, REQUESTS, STEPS, LOST_WORK, CRITERIA };

// How far the numeric values of two points are apart, in places on their axes.
static double count_steps(const struct survey *survey, uint32_t a, uint32_t b)
{
    double steps = 0;
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        if (survey->axes[axis].numeric) {
            steps += fabs((double)survey->points[a].values[axis] - survey->points[b].values[axis]);
        }
    }
    return steps;
}

static double measure(const struct selection *s, enum criterion criterion, uint32_t point,
                      uint32_t kept)
{
    const struct survey *survey = s->survey;
    const double values[CRITERIA] = {
        [CHANGES] = kept != SURVEY_NONE
                        ? survey_distance(survey, &survey->points[point], &survey->points[kept])
                        : 0,
        [BYTES] = s->scores[point].bytes,
        [REQUESTS] = s->scores[point].requests,
        [STEPS] = kept != SURVEY_NONE ? count_steps(survey, point, kept) : 0,
        [LOST_WORK] = s->scores[point].lost_ns};
    return values[criterion];
}

// Narrows the n good points down by each criterion in turn.
static uint32_t pick(const struct selection *s, uint32_t *good, uint32_t n, uint32_t kept)
{
    for (enum criterion criterion = 0; criterion < CRITERIA; criterion++) {
        double least = (double)INFINITY;
        uint32_t left = 0;
        for (uint32_t i = 0; i < n; i++) {
            least = fmin(least, measure(s, criterion, good[i], kept));
        }
        least *= criterion == BYTES || criterion == REQUESTS ? 1 + IO_MARGIN : 1;
        for (uint32_t i = 0; i < n; i++) {
            // A value that is not known rules nothing out.
            if (!(measure(s, criterion, good[i], kept) > least)) {
                good[left++] = good[i];
            }
        }
        n = left;
    }
    return good[0];
}

int selection_choose(struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                     struct selection_choice *choice)
{
    const struct survey *survey = s->survey;
    uint32_t *good = util_calloc((size_t)n + 1, sizeof(*good));
    int code = SQLITE_OK;
    // Large sweeps are checked against the catalogue lazily, so a chosen point may turn out
    // flagged.
    while (code == SQLITE_OK) {
        uint32_t n_good = 0;
        for (uint32_t i = 0; i < n; i++) {
            struct selection_score *score = &s->scores[points[i]];
            score->is_candidate =
                score->is_candidate && !selection_is_flagged(s, &survey->points[points[i]]);
        }
        find_best(s, points, n, kept, choice);
        if (choice->best == SURVEY_NONE) {
            break;
        }
        for (uint32_t i = 0; i < n; i++) {
            good[n_good] = points[i];
            n_good += selection_is_good(s, choice, points[i]) ? 1 : 0;
        }
        choice->chosen = pick(s, good, n_good, kept);
        const struct survey_point *unchecked =
            &survey->points[survey->points[choice->best].pending ? choice->best : choice->chosen];
        if (!unchecked->pending) {
            break;
        }
        code = survey_flag_point(survey, unchecked);
    }
    free(good);
    return code;
}
