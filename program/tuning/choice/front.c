// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/front.h"

#include <stdlib.h>
#include <string.h>

#include "database/grid/review.h"
#include "util/allocate.h"
#include "util/sort.h"

#define SAME_IO_SHARE 0.01 // a smaller saving of I/O does not count

// Bytes come last, because only their front has points that are reported as near it.
static const enum grid_metric io_metrics[] = {GRID_COST, GRID_REQUESTS, GRID_BYTES};

struct front { // of one condition and one metric
    const struct grid *grid;
    enum grid_metric io;
    uint32_t *candidates; // by their I/O, and then by their lost work
    uint32_t n_candidates;
    uint32_t *members;
    uint32_t n_members;
};

// --- the permitted points ------------------------------------------------------------------------

static const char *find_exclusion(const struct ranking *t, uint32_t index)
{
    static const char *const reasons[CHOICE_STEPS] = {
        [CHOICE_REJECTED] = "a rule rejects it",
        [CHOICE_EXCEEDS_BOUND] = "misses a requirement",
        [CHOICE_SLOWS_JOB] = "slows the job",
        [CHOICE_ADDS_WRONG_OUTPUT] = "adds wrong output",
        [CHOICE_MORE_WRONG_OUTPUT] = "more runs end badly",
        [CHOICE_MORE_FAILURES] = "more runs end badly",
        [CHOICE_RARE_WRONG_OUTPUT] = "adds wrong output"};
    const struct grid *grid = t->grid;
    const struct grid_point *point = &grid->points[index];
    const struct ranking_row row = t->rows[index];

    if (point->n_runs > 0 && !ranking_is_in_grid(grid, index)) {
        return "lacks the fixes";
    }
    if (row.rule != NULL || reasons[row.step] != NULL) {
        return row.rule != NULL ? row.rule->name : reasons[row.step];
    }
    if (point->is_excluded) {
        return "not selected";
    }
    // Only a comparison can show that bad runs are not the fault of a point's values.
    return point->outcomes.bad > 0 && row.step == CHOICE_NOT_COMPARED ? "some runs end badly"
                                                                      : NULL;
}

static bool is_cheaper(const void *a, const void *b, const void *context)
{
    const struct front *front = context;
    const struct run_spread *left = front->grid->points[*(const uint32_t *)a].all;
    const struct run_spread *right = front->grid->points[*(const uint32_t *)b].all;
    return run_rank(left[front->io].mean, left[GRID_LOST_WORK].mean, right[front->io].mean,
                    right[GRID_LOST_WORK].mean) < 0;
}

static void list_candidates(struct front *front)
{
    const struct grid *grid = front->grid;
    front->n_candidates = 0;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        if (grid->points[i].exclusion == NULL && grid->points[i].n_runs > 0) {
            front->candidates[front->n_candidates++] = i;
        }
    }
    util_sort(front->candidates, front->n_candidates, sizeof(*front->candidates), is_cheaper,
              front);
}

static void check_for_issues(struct ranking *t, uint32_t index)
{
    struct grid_point *point = &t->grid->points[index];
    grid_flag_point(t->grid, point);
    t->rows[index].rule = ranking_rejecting_rule(t->grid, point);
    if (t->rows[index].rule != NULL) {
        t->rows[index].step = CHOICE_REJECTED;
        point->exclusion = find_exclusion(t, index);
    }
}

// --- comparisons ---------------------------------------------------------------------------------

static bool dominates(const struct grid_point *a, const struct grid_point *b, enum grid_metric io)
{
    double lost = a->all[GRID_LOST_WORK].mean - b->all[GRID_LOST_WORK].mean;
    double cost = a->all[io].mean - b->all[io].mean;
    const double negligible_ns =
        stats_negligible_ns(a->all[GRID_MAKESPAN].mean, stats_spared_share(a->runs, a->n_runs));

    // Otherwise any amount of I/O would be on the front for the milliseconds that it saves.
    if (cost <= 0) {
        return cost < 0 ? lost <= negligible_ns : lost < 0;
    }
    return cost < SAME_IO_SHARE * a->all[io].mean && lost < -negligible_ns;
}

// Whether it is certain that `a` needs no more of the metric than `b`.
static bool surely_no_more(const struct grid *grid, uint32_t a, uint32_t b, enum grid_metric metric)
{
    const struct run_spread difference =
        grid_difference(&grid->points[a], &grid->points[b], metric, 0);

    if (difference.n > 1) {
        return difference.high_95 <= 0;
    }
    if (difference.n == 1) {
        return false; // one pair says nothing of the spread
    }
    return grid->points[a].all[metric].high_95 <= grid->points[b].all[metric].low_95;
}

// Whether `a` has clearly less of one metric than `b`, and at most negligibly more of the other.
static bool beats(const struct grid *grid, uint32_t a, uint32_t b, enum grid_metric metric,
                  enum grid_metric other)
{
    const struct grid_point *p = &grid->points[a];
    const struct grid_point *q = &grid->points[b];

    return p->all[metric].mean < q->all[metric].mean &&
           p->all[other].mean <= (1 + STATS_CLEAR_SHARE) * q->all[other].mean &&
           grid_clearly_less(grid, a, b, metric);
}

static bool is_near(const struct grid *grid, uint32_t point, const uint32_t *front,
                    uint32_t n_front, enum grid_metric io)
{
    for (uint32_t i = 0; i < n_front; i++) {
        if (beats(grid, front[i], point, GRID_LOST_WORK, io) ||
            beats(grid, front[i], point, io, GRID_LOST_WORK) ||
            (dominates(&grid->points[front[i]], &grid->points[point], io) &&
             surely_no_more(grid, front[i], point, GRID_LOST_WORK) &&
             surely_no_more(grid, front[i], point, io))) {
            return false;
        }
    }
    return true;
}

// --- the front -----------------------------------------------------------------------------------

// In the order of the candidates, only the latest member can dominate the next one, and that one
// only the last members. Checking a
// point is slow, so that waits until it is about to join.
static void find_members(struct front *front, struct ranking *t)
{
    const struct grid_point *latest = NULL;
    front->n_members = 0;
    for (uint32_t i = 0; i < front->n_candidates; i++) {
        const uint32_t index = front->candidates[i];
        struct grid_point *point = &front->grid->points[index];
        if (latest != NULL && dominates(latest, point, front->io)) {
            continue;
        }
        if (point->pending) {
            check_for_issues(t, index);
            if (point->exclusion != NULL) {
                continue;
            }
        }
        for (; front->n_members > 0; front->n_members--) {
            struct grid_point *last = &front->grid->points[front->members[front->n_members - 1]];
            if (!dominates(point, last, front->io)) {
                break;
            }
            last->front[front->io] = false;
        }
        point->front[front->io] = true;
        front->members[front->n_members++] = index;
        latest = point;
    }
}

static void mark_near(const struct front *front)
{
    for (uint32_t i = 0; i < front->n_candidates; i++) {
        const uint32_t index = front->candidates[i];
        struct grid_point *point = &front->grid->points[index];
        point->is_near_front =
            !point->front[front->io] &&
            is_near(front->grid, index, front->members, front->n_members, front->io);
    }
}

static void mark_condition(struct ranking *t)
{
    const struct grid *grid = t->grid;
    const size_t room = (size_t)grid->n_points + 1;
    struct front front = {.grid = grid,
                          .candidates = util_calloc(room, sizeof(*front.candidates)),
                          .members = util_calloc(room, sizeof(*front.members))};
    for (uint32_t i = 0; i < grid->n_points; i++) {
        struct grid_point *point = &grid->points[i];
        point->exclusion = find_exclusion(t, i);
        memset(point->front, 0, sizeof(point->front));
        point->is_near_front = false;
    }
    for (size_t m = 0; m < sizeof(io_metrics) / sizeof(*io_metrics); m++) {
        front.io = io_metrics[m];
        list_candidates(&front);
        find_members(&front, t);
    }
    // The checks may have excluded further points.
    list_candidates(&front);
    mark_near(&front);
    free(front.candidates);
    free(front.members);
}

static void copy_to_whole(const struct grid *whole, const struct grid_condition *condition)
{
    for (uint32_t i = 0; condition->grid != whole && i < condition->n_points; i++) {
        const struct grid_point *marked = &condition->grid->points[i];
        struct grid_point *point = &whole->points[condition->points[i]];
        point->exclusion = marked->exclusion;
        memcpy(point->front, marked->front, sizeof(point->front));
        point->is_near_front = marked->is_near_front;
    }
}

// The front of an earlier rule is a stored result.
static void restore_front(const struct grid *grid)
{
    for (struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        p->front[GRID_BYTES] = p->earlier.has_front ? p->earlier.is_on_front : p->front[GRID_BYTES];
    }
}

void front_mark(struct selection *selection)
{
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        mark_condition(&selection->rankings[c]);
        if (!selection->grid->is_selection && selection->objective == NULL) {
            restore_front(selection->rankings[c].grid);
        }
        copy_to_whole(selection->grid, &selection->grid->conditions[c]);
    }
}
