// SPDX-License-Identifier: GPL-3.0-or-later
//
// Passes the costs of an objective to the sweep's rule. Also finds the closest point if none
// qualifies, and compares the runner-up with the best point.
#include <math.h>
#include <stdlib.h>

#include "commands/recommend/objective/parts.h"
#include "database/grid/review.h"
#include "database/statement.h"
#include "tuning/choice/result.h"
#include "util/allocate.h"

// Chooses among the candidates that meet the requirements, apart from one. Returns a SQLite code.
static int choose_point(struct recommendation *r, uint32_t omitted, struct ranking_row *rows,
                        uint32_t *chosen)
{
    const struct grid *grid = r->grid;
    double *costs = recommend_alloc(r, grid->n_points, sizeof(*costs));

    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct recommend_point *point = &r->points[i];
        const bool meets = point->costs != NULL && point->excess <= 0 && point->objection == NULL &&
                           !ranking_has_bad_runs(grid, &grid->points[i]);

        rows[i].step = point->costs != NULL ? CHOICE_EXCEEDS_BOUND : CHOICE_NOT_COMPARED;
        if (point->costs != NULL && point->rule != NULL) {
            rows[i] = (struct ranking_row){.step = CHOICE_REJECTED, .rule = point->rule};
        }
        costs[i] = meets && i != omitted ? fmax(1, point->goal.value) : STATS_UNKNOWN;
    }
    // The points of other conditions have no current one in common.
    return ranking_choose(grid, r->selects_condition ? GRID_NONE : grid->fixed, costs, rows,
                          chosen);
}

// A rule that rejects a point counts most, then bad runs, then the bounds, and last the goal.
static bool is_nearer(const struct recommendation *r, uint32_t a, uint32_t b)
{
    const struct grid_point *points = r->grid->points;
    const bool rejects_a =
        r->points[a].rule != NULL || ranking_rejecting_rule(r->grid, &points[a]) != NULL;
    const bool rejects_b =
        r->points[b].rule != NULL || ranking_rejecting_rule(r->grid, &points[b]) != NULL;
    const int order = run_rank(run_outcomes_bad_share(&points[a].outcomes), r->points[a].excess,
                               run_outcomes_bad_share(&points[b].outcomes), r->points[b].excess);

    if (rejects_a != rejects_b) {
        return rejects_b;
    }
    return order != 0 ? order < 0 : r->points[a].goal.value < r->points[b].goal.value;
}

// A large sweep checks a point against the rules only once it is selected. Returns a SQLite code.
static int find_nearest(struct recommendation *r)
{
    int code = SQLITE_OK;

    for (bool is_checked = false; code == SQLITE_OK && !is_checked;) {
        r->answer = r->candidates[0];
        for (uint32_t i = 1; i < r->n_candidates; i++) {
            r->answer = is_nearer(r, r->candidates[i], r->answer) ? r->candidates[i] : r->answer;
        }
        is_checked = !r->grid->points[r->answer].pending;
        code = grid_flag_point(r->grid, &r->grid->points[r->answer]);
    }
    return code;
}

// Compares the costs of the runs with common seeds, or of all runs if there are no such seeds.
// Returns the number of pairs.
static size_t compare_means(const struct recommendation *r, struct stats_difference *difference)
{
    const struct grid_point *a = &r->grid->points[r->runner_up];
    const struct grid_point *b = &r->grid->points[r->answer];
    int64_t *left = util_calloc(2 * (size_t)a->n_runs, sizeof(*left));
    int64_t *right = left + a->n_runs;
    uint32_t *positions = recommend_positions(r->grid, a);
    size_t n = 0;

    for (uint32_t i = 0, j = 0; i < a->n_runs; i++) {
        while (j < b->n_runs && b->runs[j].seed < a->runs[i].seed) {
            j++;
        }
        if (j < b->n_runs && b->runs[j].seed == a->runs[i].seed) {
            left[n] = r->points[r->runner_up].costs[i];
            right[n++] = r->points[r->answer].costs[j++];
        }
    }
    if (n > 0) {
        stats_difference_of(right, left, n == a->n_runs ? positions : NULL, n, STATS_SATTERTHWAITE,
                            difference);
    } else {
        stats_difference_of_samples(r->points[r->answer].costs, b->n_runs,
                                    r->points[r->runner_up].costs, a->n_runs, difference);
    }
    free(positions);
    free(left);
    return n;
}

static void compare_runner_up(struct recommendation *r)
{
    const struct grid_point *a = &r->grid->points[r->runner_up];
    const struct grid_point *b = &r->grid->points[r->answer];
    const double best = r->points[r->answer].goal.value;
    struct recommend_difference *d = &r->difference;

    d->claim = claim_unknown();
    // A difference of quantiles has no exact interval.
    if (r->question->goal.statistic.kind != SCENARIO_MEAN) {
        d->goal.mean = r->points[r->runner_up].goal.value - best;
        d->goal.interval = (struct stats_interval){STATS_UNKNOWN, STATS_UNKNOWN};
        d->goal.clear = fabs(d->goal.mean) > STATS_CLEAR_SHARE * fabs(best);
        return;
    }
    const size_t pairs = compare_means(r, &d->goal);
    // A shard may have no seed that its points share, although the whole sweep has.
    const bool shares_seeds = pairs > 0 || r->grid->lacks_runs || grid_has_gaps(r->grid);

    d->goal.n = pairs;
    if (pairs > 0 || !shares_seeds) {
        d->claim = ranking_judge(b, a, &d->goal);
    }
    // The tables also say "too few runs" if a few pairs leave the interval of the ratio unbounded.
    if (shares_seeds && d->claim.state == CLAIM_UNKNOWN) {
        d->lacks_common_runs = pairs < a->n_runs || pairs < b->n_runs;
    } else if (shares_seeds && d->claim.state == CLAIM_UNCLEAR) {
        d->lacks_common_runs =
            isinf(d->claim.change.interval.high) && pairs < a->n_runs && pairs < b->n_runs;
    }
    d->goal.clear &= !d->lacks_common_runs;
}

// A pooled point has the objections of all its conditions.
static void find_objections(struct recommendation *r)
{
    struct grid *whole = &r->opened;
    struct sweep_objection *all = util_calloc((size_t)whole->n_points + 1, sizeof(*all));

    sweep_find_objections(whole, all);
    for (uint32_t i = 0; i < r->n_candidates; i++) {
        const struct grid_point *source = &r->grid->points[r->candidates[i]];
        struct recommend_point *point = &r->points[r->candidates[i]];

        for (uint32_t m = 0; point->rule == NULL && (m == 0 || m < source->n_members); m++) {
            const struct grid_point *part = source->n_members > 0 ? source->members[m] : source;
            const struct sweep_objection *own = &all[grid_point_index(whole, part->id)];

            if (own->reason != NULL) {
                point->objection = grid_copy(whole, own->reason);
                point->rule = own->rule;
            }
        }
    }
    for (uint32_t i = 0; i < whole->n_points; i++) {
        free(all[i].reason);
    }
    free(all);
}

int recommend_judge(struct recommendation *r)
{
    struct ranking_row *rows = recommend_alloc(r, r->grid->n_points, sizeof(*rows));
    struct ranking_row *others = recommend_alloc(r, r->grid->n_points, sizeof(*others));

    find_objections(r);
    int code = choose_point(r, GRID_NONE, rows, &r->objective.point);

    r->objective.rows = rows;
    r->answer = r->objective.point;
    r->runner_up = GRID_NONE;
    if (code != SQLITE_OK || r->answer == GRID_NONE) {
        return code == SQLITE_OK ? find_nearest(r) : code;
    }
    code = choose_point(r, r->answer, others, &r->runner_up);
    if (r->runner_up != GRID_NONE) {
        compare_runner_up(r);
    }
    return code;
}
