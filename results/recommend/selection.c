// SPDX-License-Identifier: GPL-3.0-or-later
//
// The whole rule by which a sweep chooses its setting. It applies to each condition separately.
//
//   1. A candidate has no value that `lint` rejects, fits the JobManager's heap and, with `tune`,
//      does not slow down a run without a failure.
//   2. Candidates are equally good if they add neither bad outcomes nor wrong output, and lose at
//      most 10% more work than the best one.
//   3. The current values stay if they are among these. Otherwise the choice has the fewest
//      changes, unless those take over twice the bytes, and then the least I/O.
//   4. A choice is close if moving the 10% by two standard errors would change it, or if it has no
//      wrong output although another candidate has. With `tune`, it is then made again with twice
//      the runs: once in a grid, and up to twice in a step.
//   5. With `tune`, seeds that did not choose test the choice. It stands unless they show that it
//      is clearly worse than the current values.
//   6. If the current values are no candidate and the choice clearly has more bad outcomes than
//      they have, nothing is recommended.
//
// A grid is one choice among all points. A stepwise sweep makes one for each axis, from the last to
// the first, and each keeps the values that were chosen before it.
#include "results/recommend/selection.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

#define IO_MARGIN 0.05      // bytes or requests within this share of the fewest count as equal
#define INTERVAL_ERRORS 4.0 // standard errors in the width of a 95% interval
#define CLOSE_ERRORS 2.0
#define BYTES_FACTOR_MAX 2.0 // that saving a change may cost

struct choice {    // both are SURVEY_NONE without a candidate
    uint32_t best; // the point with which the others are compared
    uint32_t chosen;
    double bad_max; // the share of bad outcomes that a good point may have
    double wrong_max; // the same for wrong output
};

// --- candidates ----------------------------------------------------------------------------------

bool tradeoff_is_given(const struct survey_axis *axis)
{
    return axis->is_condition || strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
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

// Whether a value lies between the current one and one that no rule rejects.
static bool is_toward_sound_value(const struct survey *survey, uint32_t axis, uint32_t value)
{
    uint32_t current = survey->points[survey->fixed].values[axis];
    for (uint32_t i = 0; survey->axes[axis].numeric && i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        if (other->n_runs > 0 && !other->pending && other->settings[axis].flagged == NULL &&
            (value < current ? other->values[axis] < value : other->values[axis] > value)) {
            return true;
        }
    }
    return false;
}

// The fixes of a tuning sweep have dealt with the current values, which the user may have accepted.
// A value that has less of the same problem is then acceptable too.
const struct hazard *tradeoff_rejecting_rule(const struct survey *survey,
                                             const struct survey_point *point, uint32_t axis)
{
    const struct hazard *rule = point->settings[axis].flagged;
    if (rule == NULL || survey->tuning == 0 || survey->fixed == SURVEY_NONE) {
        return rule;
    }
    const struct survey_point *fixed = &survey->points[survey->fixed];
    bool is_accepted = point->values[axis] == fixed->values[axis] ||
                       (survey->selection >= 3 && rule == fixed->settings[axis].flagged &&
                        is_toward_sound_value(survey, axis, point->values[axis]));
    return is_accepted ? NULL : rule;
}

bool selection_is_flagged(const struct selection *s, const struct survey_point *point)
{
    for (uint32_t a = 0; a < s->survey->n_axes; a++) {
        if (tradeoff_rejecting_rule(s->survey, point, a) != NULL) {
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
            sum.wrong += run->outcome == MODEL_OUTCOME_WRONG_OUTPUT ? 1 : 0;
            sum.lost_ns += run->values[SURVEY_LOST_WORK];
            sum.bytes += run->values[SURVEY_BYTES];
            sum.requests += run->values[SURVEY_REQUESTS];
            n++;
        }
    }
    return n > 0 ? (struct selection_score){sum.bad / n,
                                            sum.lost_ns / n,
                                            sum.bytes / n,
                                            sum.requests / n,
                                            !point->is_stopped && !point->is_excluded,
                                            sum.wrong / n}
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
                            .shift = survey->selection < 3 ? SELECTION_VERSION_2_SHIFT : 0,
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

static void select_by(struct selection *s, uint32_t runs)
{
    for (uint32_t i = 0; runs != s->runs && i < s->survey->n_points; i++) {
        bool is_candidate = s->scores[i].is_candidate;
        s->scores[i] = score_of(&s->survey->points[i], runs);
        s->scores[i].is_candidate = is_candidate;
    }
    s->runs = runs;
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

static uint32_t find_least(const struct selection *s)
{
    uint32_t least = SURVEY_NONE;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (s->scores[i].is_candidate && selection_ranks_before(s, i, least)) {
            least = i;
        }
    }
    return least;
}

// Lists the points with runs that differ from `center` at most in one axis. Returns their number.
static uint32_t list_row(const struct survey *survey, uint32_t center, uint32_t axis,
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
                      struct choice *choice)
{
    uint32_t safest = SURVEY_NONE;
    // Wrong output is worse than a failure, so it is never accepted in exchange for one.
    double wrong_max =
        s->survey->selection >= 3 && kept != SURVEY_NONE && s->scores[kept].is_candidate
            ? s->scores[kept].wrong
            : 1;
    for (uint32_t i = 0; i < n; i++) {
        if (s->scores[points[i]].is_candidate && s->scores[points[i]].wrong <= wrong_max &&
            selection_ranks_before(s, points[i], safest)) {
            safest = points[i];
        }
    }
    *choice = (struct choice){safest, safest, 0, wrong_max};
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
        if (score->is_candidate && score->bad <= choice->bad_max && score->wrong <= wrong_max &&
            score->lost_ns < s->scores[choice->best].lost_ns) {
            choice->best = points[i];
        }
    }
}

static bool is_good(const struct selection *s, const struct choice *choice, uint32_t point)
{
    const struct selection_score *score = &s->scores[point];
    if (choice->best == SURVEY_NONE || !score->is_candidate || score->bad > choice->bad_max ||
        score->wrong > choice->wrong_max || selection_is_flagged(s, &s->survey->points[point])) {
        return false;
    }
    double excess_ns = score->lost_ns - s->scores[choice->best].lost_ns;
    double margin_ns = TRADEOFF_LOST_WORK_MARGIN * s->scores[choice->best].lost_ns;
    if (fabs(s->shift) > 0) {
        struct results_comparison change = selection_compare(s, choice->best, point);
        const struct results_interval *interval = &change.costs[RESULTS_COST_LOST_WORK].interval;
        double error_ns = (interval->high - interval->low) / INTERVAL_ERRORS;
        // With few runs, the shift alone would make every value good.
        margin_ns += isfinite(error_ns) ? fmin(s->shift * error_ns, margin_ns) : 0;
    }
    return point == choice->best || excess_ns <= margin_ns;
}

// --- the choice ----------------------------------------------------------------------------------

enum criterion { IS_CHANGED, EXCESS_BYTES, CHANGES, BYTES, REQUESTS, STEPS, LOST_WORK, CRITERIA };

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
        [IS_CHANGED] = point != kept,
        [EXCESS_BYTES] = survey->selection >= 3 ? s->scores[point].bytes : 0,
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
        least *= criterion == BYTES || criterion == REQUESTS ? 1 + IO_MARGIN
                 : criterion == EXCESS_BYTES                 ? BYTES_FACTOR_MAX
                                                             : 1;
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

// Chooses among n points. `kept` is the one of them that stays if it is good enough, or
// SURVEY_NONE. Flagged points cease to be candidates.
static int choose_among(struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                        struct choice *choice)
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
            n_good += is_good(s, choice, points[i]) ? 1 : 0;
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

// --- close choices -------------------------------------------------------------------------------

// If a setting can cause wrong output, a few runs without any do not show that a value is safe.
static bool may_hide_wrong_output(const struct selection *s, const uint32_t *points, uint32_t n,
                                  uint32_t chosen)
{
    bool has_wrong = false;
    for (uint32_t i = 0; i < n; i++) {
        has_wrong =
            has_wrong || (s->scores[points[i]].is_candidate && s->scores[points[i]].wrong > 0);
    }
    return s->survey->selection >= 4 && has_wrong && chosen != SURVEY_NONE &&
           s->scores[chosen].wrong <= 0;
}

static int test_closeness(struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                          bool *is_close)
{
    struct choice strict;
    struct choice lenient;
    s->shift = -CLOSE_ERRORS;
    int code = choose_among(s, points, n, kept, &strict);
    s->shift = CLOSE_ERRORS;
    code = code == SQLITE_OK ? choose_among(s, points, n, kept, &lenient) : code;
    s->shift = 0;
    *is_close = code == SQLITE_OK && (strict.chosen != lenient.chosen ||
                                      may_hide_wrong_output(s, points, n, strict.chosen));
    return code;
}

// Leaves the number of runs that made the choice in `s->runs`. A step may not have them yet.
static int choose_with_enough_runs(struct selection *s, const uint32_t *points, uint32_t n,
                                   uint32_t kept, struct choice *choice)
{
    const struct survey *survey = s->survey;
    uint32_t runs = survey->tuning > 0 ? survey->tuning : SELECTION_ALL_RUNS;
    // A selection from a stepwise sweep mixes the rows of several steps, whose runs differ.
    uint32_t factor = survey->is_stepwise      ? TRADEOFF_CLOSE_RUNS_FACTOR
                      : survey->has_close_runs ? 1
                                               : 2;
    bool is_close = survey->selection >= 3;
    int code = SQLITE_OK;
    select_by(s, runs);
    while (code == SQLITE_OK && is_close && s->runs < factor * survey->tuning) {
        code = test_closeness(s, points, n, kept, &is_close);
        select_by(s, is_close ? 2 * s->runs : s->runs);
    }
    return code == SQLITE_OK ? choose_among(s, points, n, kept, choice) : code;
}

// --- grids and steps -----------------------------------------------------------------------------

static int choose_in_grid(struct selection *s, struct choice *choice)
{
    const struct survey *survey = s->survey;
    uint32_t *all = util_calloc((size_t)survey->n_points + 1, sizeof(*all));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        all[i] = i;
    }
    int code = choose_with_enough_runs(s, all, survey->n_points, survey->fixed, choice);
    free(all);
    return code;
}

// Steps can differ in their runs, so their best points are compared in pairs.
static bool loses_less(const struct survey *survey, uint32_t point, uint32_t other)
{
    struct results_comparison change;
    survey_compare(&survey->points[other], &survey->points[point], 0, SELECTION_ALL_RUNS, &change);
    return change.bad.after != change.bad.before ? change.bad.after < change.bad.before
                                                 : change.costs[RESULTS_COST_LOST_WORK].mean < 0;
}

// Repeats the choices of a stepwise sweep, with the points that it has.
static int follow_path(struct selection *s, struct tradeoff_path *path)
{
    const struct survey *survey = s->survey;
    uint32_t *row = util_calloc((size_t)survey->n_points + 1, sizeof(*row));
    int code = SQLITE_OK;
    *path = (struct tradeoff_path){.end = survey->fixed, .least = survey->fixed};
    for (uint32_t axis = 0; axis < SURVEY_AXES_MAX; axis++) {
        path->centers[axis] = SURVEY_NONE;
    }
    for (uint32_t axis = survey->n_axes;
         code == SQLITE_OK && path->end != SURVEY_NONE && axis-- > 0;) {
        struct choice choice = {.best = SURVEY_NONE, .chosen = SURVEY_NONE};
        uint32_t n = list_row(survey, path->end, axis, row);
        path->centers[axis] = path->end;
        code = choose_with_enough_runs(s, row, n, path->end, &choice);
        path->runs[axis] = s->runs;
        for (uint32_t i = 0; s->runs > survey->tuning && i < n; i++) {
            path->lacks_runs |= survey_count_ended(&survey->points[row[i]]) < s->runs;
        }
        if (choice.chosen != SURVEY_NONE) {
            bool is_least = !s->scores[path->least].is_candidate ||
                            loses_less(survey, choice.best, path->least);
            path->least = is_least ? choice.best : path->least;
            path->end = choice.chosen;
        }
    }
    free(row);
    return code;
}

int tradeoff_follow_path(const struct survey *survey, struct tradeoff_path *path)
{
    struct selection s;
    selection_init(&s, survey);
    int code = follow_path(&s, path);
    selection_release(&s);
    return code;
}

int selection_choose(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    uint32_t fallback = find_least(s);
    struct choice choice = {.best = SURVEY_NONE, .chosen = SURVEY_NONE};
    int code = choose_in_grid(s, &choice);
    t->balanced = choice.chosen;
    t->least = find_least(s);
    while (code == SQLITE_OK && t->least != SURVEY_NONE && survey->points[t->least].pending) {
        code = survey_flag_point(survey, &survey->points[t->least]);
        s->scores[t->least].is_candidate = !selection_is_flagged(s, &survey->points[t->least]);
        t->least = find_least(s);
    }
    if (code == SQLITE_OK && survey->is_stepwise && survey->fixed != SURVEY_NONE) {
        code = follow_path(s, &t->path);
        t->balanced = s->scores[t->path.end].is_candidate ? t->path.end : SURVEY_NONE;
        t->least = survey->has_close_runs ? t->path.least : t->least;
    }
    if (t->balanced == SURVEY_NONE) {
        t->least = t->balanced = fallback != SURVEY_NONE ? fallback : survey->best;
        t->verdict = TRADEOFF_ALL_FLAGGED;
    }
    return code;
}

// The values are graded by the very choice that recommends one of them.
int selection_grade_values(const struct tradeoff *t, uint32_t axis, enum selection_grade *grades)
{
    const struct survey *survey = t->survey;
    bool has_steps = survey->is_stepwise && survey->fixed != SURVEY_NONE;
    uint32_t center = has_steps ? t->path.centers[axis] : t->balanced;
    uint32_t *row = util_calloc((size_t)survey->n_points + 1, sizeof(*row));
    uint32_t n = list_row(survey, center, axis, row);
    struct choice choice;
    struct selection s;
    selection_init(&s, survey);
    int code = has_steps ? choose_with_enough_runs(&s, row, n, center, &choice)
                         : choose_in_grid(&s, &choice);
    for (uint32_t i = 0; code == SQLITE_OK && i < n; i++) {
        uint32_t value = survey->points[row[i]].values[axis];
        code = survey_flag_point(survey, &survey->points[row[i]]);
        if (value != SURVEY_NONE) {
            grades[value] = is_good(&s, &choice, row[i]) ? SELECTION_GOOD : SELECTION_POOR;
        }
    }
    selection_release(&s);
    free(row);
    return code;
}

// --- the test with new seeds ---------------------------------------------------------------------

static const struct survey_point *find_same_point(const struct survey *other,
                                                  const struct survey_point *point)
{
    for (uint32_t i = 0; other != NULL && i < other->n_points; i++) {
        if (strcmp(other->points[i].stored_label, point->stored_label) == 0) {
            return &other->points[i];
        }
    }
    return NULL;
}

// Compares the choice with the current values, by seeds that did not make it if the sweep has
// `tune`. Returns false if such runs are missing.
static bool test_choice(const struct selection *s, const struct tradeoff *t,
                        struct results_comparison *change)
{
    const struct survey *survey = t->survey;
    const struct survey_point *before = &survey->points[survey->fixed];
    const struct survey_point *after = &survey->points[t->balanced];
    uint32_t from = survey->tuning > 0 && !survey->is_stepwise ? s->runs : 0;
    if (survey->is_stepwise) {
        before = find_same_point(survey->confirmation, before);
        after = find_same_point(survey->confirmation, after);
    }
    if (before != NULL && after != NULL) {
        survey_compare(before, after, from, SELECTION_ALL_RUNS, change);
    }
    return before != NULL && after != NULL;
}

// The choice may be only a little better than a current value just outside the equally good ones,
// so any gain counts that is not due to chance.
static bool is_improvement(const struct results_comparison *change)
{
    if (results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE) {
        return results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER;
    }
    return change->costs[RESULTS_COST_LOST_WORK].interval.high < 0 &&
           change->wrong.after <= change->wrong.before;
}

void selection_confirm(const struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    struct results_comparison test;
    t->verdict = t->balanced == survey->fixed ? TRADEOFF_KEEP : TRADEOFF_UNCONFIRMED;
    if (survey->fixed == SURVEY_NONE || t->verdict == TRADEOFF_KEEP) {
        return;
    }
    if (!test_choice(s, t, &test)) {
        t->verdict = TRADEOFF_INCOMPLETE;
        return;
    }
    t->n_new_seeds = survey->tuning > 0 ? test.pairs : 0;
    // Sentences quote the figures of the tables.
    survey_compare(&survey->points[survey->fixed], &survey->points[t->balanced], 0,
                   SELECTION_ALL_RUNS, &t->change);
    bool may_stay = s->scores[survey->fixed].is_candidate;
    if (!may_stay && survey->selection >= 3 &&
        results_judge_outcomes(&t->change) == RESULTS_CLEARLY_WORSE) {
        t->verdict = TRADEOFF_HARMFUL;
        t->balanced = survey->fixed;
    } else if (!may_stay || (test.pairs > 0 && is_improvement(&test))) {
        t->verdict = t->n_new_seeds > 0 ? TRADEOFF_CONFIRMED : TRADEOFF_UNCONFIRMED;
    } else if (survey->selection < 3) {
        selection_fall_back_version_2(&test, t);
    } else if (t->n_new_seeds > 0 &&
               results_prefer(&test, RESULTS_COST_LOST_WORK) == RESULTS_CLEARLY_WORSE) {
        t->verdict = TRADEOFF_REFUTED;
        t->balanced = survey->fixed;
    }
}
