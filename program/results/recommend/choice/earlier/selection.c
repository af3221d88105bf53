// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rule of 0.7.0, of which those of the releases before it are variants. It serves only stored
// sweeps, which keep their recommendations, and must not change. New sweeps use decision.c.
//
//   1. A candidate has no value that `lint` rejects, fits the JobManager's heap and, with `tune`,
//      does not slow down a run without a failure.
//   2. Candidates are equally good if they add neither bad outcomes nor wrong output, and lose at
//      most 10% more work than the best one, or less than what the job does in 10 s more.
//      Among points that differ only in timeouts, a clearly shorter delay decides first, and lost
//      work counts only if it differs clearly. Across conditions, their means count, but if some
//      of these points are also that good in every single condition, only they remain.
//   3. The current values stay if they are among these. Otherwise the choice has the fewest
//      changes, unless those take over twice the bytes, and then the least I/O.
//   4. With `tune`, half of a grid's runs choose, or all if the choice is close: moving the 10% by
//      two standard errors would change it, or it has no wrong output although another candidate
//      has. Timeouts always count as close. The rows of a stepwise sweep all have the same runs.
//   5. With `tune`, seeds that did not choose test the choice. It stands unless they show that it
//      is clearly worse than the current values, or that only it has wrong output.
//   6. If the current values are no candidate and the choice clearly has more bad outcomes than
//      they have, nothing is recommended.
//
// A grid is one choice among all points. A stepwise sweep makes one for each axis, from the last to
// the first, and each keeps the values that were chosen before it.
#include "results/recommend/choice/earlier/selection.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

#define LOST_WORK_MARGIN 0.10
#define IO_MARGIN 0.05      // bytes or requests within this share of the fewest count as equal
#define INTERVAL_ERRORS 4.0 // standard errors in the width of a 95% interval
#define CLOSE_ERRORS 2.0
#define BYTES_FACTOR_MAX 2.0 // that saving a change may cost

struct choice {    // both are SURVEY_NONE without a candidate
    uint32_t best; // the point with which the others are compared
    uint32_t chosen;
    double bad_max;   // the share of bad outcomes that a good point may have
    double wrong_max; // the same for wrong output
};

// --- candidates ----------------------------------------------------------------------------------

static bool is_flagged(const struct selection *s, uint32_t point)
{
    return tradeoff_rejecting_rule(s->survey, &s->survey->points[point]) != NULL;
}

// Returns the number of runs that were scored.
static double score_point(const struct survey_point *point, uint32_t runs,
                          struct selection_score *score)
{
    struct selection_score sum = {0};
    double n = 0;
    for (uint32_t i = 0; i < point->n_runs; i++) {
        const struct survey_run *run = &point->runs[i];
        if (run->replication < runs) {
            sum.bad += run->outcome != MODEL_OUTCOME_FINISHED ? 1 : 0;
            sum.wrong += run->outcome == MODEL_OUTCOME_WRONG_OUTPUT ? 1 : 0;
            sum.lost_ns += run->values[SURVEY_LOST_WORK];
            sum.delay_ns += run->values[SURVEY_DELAY];
            sum.bytes += run->values[SURVEY_BYTES];
            sum.requests += run->values[SURVEY_REQUESTS];
            n++;
        }
    }
    double d = fmax(n, 1);
    *score = (struct selection_score){sum.bad / d,         sum.wrong / d,    sum.lost_ns / d,
                                      sum.delay_ns / d,    sum.bytes / d,    sum.requests / d,
                                      score->is_candidate, score->slows_job, false};
    // A pooled run has only the worst outcome of its members.
    if (point->n_members > 0) {
        score->bad = results_outcomes_bad_share(&point->outcomes);
        score->wrong =
            (double)point->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] / point->outcomes.runs;
    }
    return n;
}

void selection_init(struct selection *s, const struct survey *survey)
{
    *s = (struct selection){.survey = survey,
                            .runs = survey->tuning > 0 ? survey->tuning : SELECTION_ALL_RUNS,
                            .rule = selection_rule_of(survey),
                            .shift = selection_rule_of(survey)->shift,
                            .scores = util_calloc((size_t)survey->n_points + 1, sizeof(*s->scores)),
                            .fixed = survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed]
                                                                  : NULL};
    s->anchor = s->fixed;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (score_point(point, s->runs, &s->scores[i]) > 0 && !point->is_stopped &&
            !point->is_excluded) {
            s->anchor = s->anchor != NULL ? s->anchor : point;
            bool is_comparable = tradeoff_are_comparable(survey, s->anchor, point);
            s->scores[i].slows_job = is_comparable && tradeoff_slows_job(survey, point);
            s->scores[i].is_candidate = is_comparable && !s->scores[i].slows_job;
        }
    }
}

static void select_by(struct selection *s, uint32_t runs)
{
    for (uint32_t i = 0; runs != s->runs && i < s->survey->n_points; i++) {
        (void)score_point(&s->survey->points[i], runs, &s->scores[i]);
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
    return survey_count_changes(s->survey, &s->survey->points[point]);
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

// --- the equally good points ---------------------------------------------------------------------

bool selection_differ_in_timeouts(const struct survey *survey, uint32_t a, uint32_t b)
{
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        if (!survey->axes[axis].is_timeout &&
            survey->points[a].values[axis] != survey->points[b].values[axis]) {
            return false;
        }
    }
    return a != b && survey->n_axes > 0 && selection_rule_of(survey)->weighs_delay;
}

static bool is_safe(const struct selection *s, const struct choice *choice, uint32_t point)
{
    const struct selection_score *score = &s->scores[point];
    return score->is_candidate && score->bad <= choice->bad_max &&
           score->wrong <= choice->wrong_max;
}

// The test is that of the advisor's timeouts, so that a sweep does not contradict the advice.
static bool is_faster(const struct selection *s, uint32_t point, uint32_t other)
{
    struct results_comparison change = selection_compare(s, other, point);
    return results_prefer(&change, RESULTS_COST_EFFECTIVE_DELAY) == RESULTS_CLEARLY_BETTER;
}

static bool is_slower(const struct selection *s, const uint32_t *points, uint32_t n,
                      const struct choice *choice, uint32_t point)
{
    uint32_t fastest = point;
    for (uint32_t i = 0; i < n; i++) {
        if (s->scores[points[i]].delay_ns < s->scores[fastest].delay_ns &&
            is_safe(s, choice, points[i]) &&
            selection_differ_in_timeouts(s->survey, point, points[i])) {
            fastest = points[i];
        }
    }
    return fastest != point && is_faster(s, fastest, point);
}

static bool weighs_delay(const struct selection *s)
{
    bool has_timeout = false;
    for (uint32_t a = 0; a < s->survey->n_axes; a++) {
        has_timeout |= s->survey->axes[a].is_timeout && s->survey->axes[a].n_values > 1;
    }
    return has_timeout && s->rule->weighs_delay;
}

// One failure more or less is often chance, so the kept point may have the bad outcomes that it
// has, unless another point clearly has fewer. No other point may have more.
static void find_best(struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                      struct choice *choice)
{
    uint32_t safest = SURVEY_NONE;
    // Wrong output is worse than a failure, so it is never accepted in exchange for one.
    double wrong_max =
        s->rule->has_safeguards && kept != SURVEY_NONE && s->scores[kept].is_candidate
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
    for (uint32_t i = 0; weighs_delay(s) && i < n; i++) {
        s->scores[points[i]].is_slower = is_slower(s, points, n, choice, points[i]);
    }
    // A value between the kept and the fastest one may not clearly differ from either.
    for (uint32_t i = 0; kept != SURVEY_NONE && s->scores[kept].is_slower && i < n; i++) {
        s->scores[points[i]].is_slower |=
            selection_differ_in_timeouts(s->survey, kept, points[i]) &&
            !is_faster(s, points[i], kept);
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct selection_score *score = &s->scores[points[i]];
        const struct selection_score *best = &s->scores[choice->best];
        if (is_safe(s, choice, points[i]) && !score->is_slower &&
            (best->is_slower || score->lost_ns < best->lost_ns)) {
            choice->best = points[i];
        }
    }
}

// A share of the best shrinks to nothing if the best loses little, and would then buy seconds with
// many times the bytes. The work of a few seconds is the floor of the margin.
static bool loses_little_more(const struct selection *s, uint32_t best, uint32_t point)
{
    double excess_ns = s->scores[point].lost_ns - s->scores[best].lost_ns;
    double margin_ns = LOST_WORK_MARGIN * s->scores[best].lost_ns;
    bool needs_clear_loss = selection_differ_in_timeouts(s->survey, best, point);
    if (fabs(s->shift) > 0 || needs_clear_loss) {
        struct results_comparison change = selection_compare(s, best, point);
        const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
        double error_ns = (lost->interval.high - lost->interval.low) / INTERVAL_ERRORS;
        if (needs_clear_loss && !lost->clear) {
            return true;
        }
        // With few runs, the shift alone would make every value good.
        margin_ns += isfinite(error_ns) ? fmin(s->shift * error_ns, margin_ns) : 0;
    }
    return point == best || excess_ns <= margin_ns ||
           (excess_ns >= 0 &&
            excess_ns < s->rule->negligible_ns * s->survey->points[best].busy_slots);
}

static enum tradeoff_grade grade_of(const struct selection *s, const struct choice *choice,
                                    uint32_t point)
{
    const struct selection_score *score = &s->scores[point];
    if (choice->best != SURVEY_NONE && score->bad > choice->bad_max) {
        return TRADEOFF_MORE_FAILURES;
    }
    if (choice->best == SURVEY_NONE || !score->is_candidate) {
        return score->slows_job ? TRADEOFF_SLOWS_JOB : TRADEOFF_NOT_COMPARED;
    }
    return score->wrong > choice->wrong_max            ? TRADEOFF_WRONG_OUTPUT
           : score->is_slower                          ? TRADEOFF_MORE_DELAY
           : loses_little_more(s, choice->best, point) ? TRADEOFF_EQUALLY_GOOD
                                                       : TRADEOFF_MORE_LOST_WORK;
}

// A mean hides the small jobs. Keeps those of n good points that lose little more than the best of
// them in every condition, unless none does. Returns their number.
static uint32_t keep_good_everywhere(struct selection *s, uint32_t *good, uint32_t n)
{
    const struct survey_point *points = s->survey->points;
    struct selection_score *scores = util_calloc((size_t)n + 1, sizeof(*scores));
    bool *falls_short = util_calloc((size_t)n + 1, sizeof(*falls_short));
    uint32_t left = 0;
    for (uint32_t m = 0; n > 0 && m < points[good[0]].n_members; m++) {
        uint32_t least = 0;
        for (uint32_t i = 0; i < n; i++) {
            (void)score_point(points[good[i]].members[m], s->runs, &scores[i]);
            least = scores[i].lost_ns < scores[least].lost_ns ? i : least;
        }
        double margin_ns = fmax(LOST_WORK_MARGIN * scores[least].lost_ns,
                                s->rule->negligible_ns * points[good[0]].members[m]->busy_slots);
        // Timeouts are judged by their clear differences alone.
        for (uint32_t i = 0; i < n; i++) {
            falls_short[i] |= scores[i].lost_ns - scores[least].lost_ns > margin_ns &&
                              !selection_differ_in_timeouts(s->survey, good[i], good[least]);
        }
    }
    bool has_any = memchr(falls_short, false, n) != NULL;
    for (uint32_t i = 0; i < n; i++) {
        if (!has_any || !falls_short[i]) {
            good[left++] = good[i];
        } else if (s->rows != NULL) {
            s->rows[good[i]].grade = TRADEOFF_MORE_LOST_WORK;
        }
    }
    free(scores);
    free(falls_short);
    return left;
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
        [EXCESS_BYTES] = s->rule->has_safeguards ? s->scores[point].bytes : 0,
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
    // flagged. With timeouts, any point can rule out another.
    for (uint32_t i = 0; code == SQLITE_OK && weighs_delay(s) && i < n; i++) {
        code = survey_flag_point(survey, &survey->points[points[i]]);
    }
    while (code == SQLITE_OK) {
        uint32_t n_good = 0;
        for (uint32_t i = 0; i < n; i++) {
            s->scores[points[i]].is_candidate &= !is_flagged(s, points[i]);
        }
        find_best(s, points, n, kept, choice);
        for (uint32_t i = 0; i < n; i++) {
            enum tradeoff_grade grade = grade_of(s, choice, points[i]);
            good[n_good] = points[i];
            n_good += grade == TRADEOFF_EQUALLY_GOOD ? 1 : 0;
            if (s->rows != NULL) {
                s->rows[points[i]].grade = grade;
            }
        }
        if (choice->best == SURVEY_NONE) {
            break;
        }
        n_good = keep_good_everywhere(s, good, n_good);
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
    return s->rule->checks_output && has_wrong && chosen != SURVEY_NONE &&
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
    *is_close = code == SQLITE_OK && (strict.chosen != lenient.chosen || weighs_delay(s) ||
                                      may_hide_wrong_output(s, points, n, strict.chosen));
    return code;
}

// Leaves the number of runs that made the choice in `s->runs`. A step may not have them yet.
static int choose_with_enough_runs(struct selection *s, const uint32_t *points, uint32_t n,
                                   uint32_t kept, struct choice *choice)
{
    const struct survey *survey = s->survey;
    uint32_t runs = survey->tuning > 0 ? survey->tuning : SELECTION_ALL_RUNS;
    // A selection from a stepwise sweep has no further runs that all its points share.
    uint32_t factor = survey->is_stepwise ? s->rule->step_factor : survey->has_steps ? 1 : 2;
    bool is_close = s->rule->has_safeguards;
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

// In older sweeps, steps can differ in their runs, so their best points are compared in pairs.
static bool loses_less(const struct survey *survey, uint32_t point, uint32_t other)
{
    struct results_comparison change;
    survey_compare(&survey->points[other], &survey->points[point], 0, SELECTION_ALL_RUNS, &change);
    return change.bad.after != change.bad.before ? change.bad.after < change.bad.before
                                                 : change.costs[RESULTS_COST_LOST_WORK].mean < 0;
}

static int follow_path(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    struct tradeoff_path *path = &t->path;
    uint32_t *row = util_calloc((size_t)survey->n_points + 1, sizeof(*row));
    int code = SQLITE_OK;
    path->end = s->best_of_steps = survey->fixed;
    for (uint32_t axis = survey->n_axes; code == SQLITE_OK && axis-- > 0;) {
        struct choice choice = {.best = SURVEY_NONE, .chosen = SURVEY_NONE};
        uint32_t n = 0;
        path->centers[axis] = path->end;
        for (uint32_t i = 0; path->end != SURVEY_NONE && i < survey->n_points; i++) {
            row[n] = i;
            n += tradeoff_is_in_table(t, axis, i) ? 1 : 0;
        }
        code = choose_with_enough_runs(s, row, n, path->end, &choice);
        path->runs[axis] = s->runs;
        for (uint32_t i = 0; s->runs > survey->tuning && i < n; i++) {
            s->lacks_runs |= survey_count_ended(&survey->points[row[i]]) < s->runs;
        }
        if (choice.chosen != SURVEY_NONE) {
            bool is_best = !s->scores[s->best_of_steps].is_candidate ||
                           loses_less(survey, choice.best, s->best_of_steps);
            s->best_of_steps = is_best ? choice.best : s->best_of_steps;
            path->end = choice.chosen;
        }
    }
    free(row);
    return code;
}

int selection_follow_path(const struct survey *survey, struct tradeoff_path *path)
{
    struct tradeoff t = {.survey = survey};
    struct selection s;
    selection_init(&s, survey);
    int code = follow_path(&s, &t);
    *path = t.path;
    selection_release(&s);
    return code;
}

int selection_choose(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    uint32_t fallback = find_least(s);
    struct choice choice = {.best = SURVEY_NONE, .chosen = SURVEY_NONE};
    s->rows = t->rows;
    int code = choose_in_grid(s, &choice);
    t->balanced = choice.chosen;
    t->least = find_least(s);
    while (code == SQLITE_OK && t->least != SURVEY_NONE && survey->points[t->least].pending) {
        code = survey_flag_point(survey, &survey->points[t->least]);
        s->scores[t->least].is_candidate = !is_flagged(s, t->least);
        t->least = find_least(s);
    }
    if (code == SQLITE_OK && survey->is_stepwise && survey->fixed != SURVEY_NONE) {
        code = follow_path(s, t);
        t->balanced = s->scores[t->path.end].is_candidate ? t->path.end : SURVEY_NONE;
        t->least = survey->has_close_runs ? s->best_of_steps : t->least;
    }
    if (t->balanced == SURVEY_NONE) {
        t->least = t->balanced = fallback != SURVEY_NONE ? fallback : survey->best;
        t->verdict = TRADEOFF_ALL_FLAGGED;
    }
    return code;
}

// --- the test with new seeds ---------------------------------------------------------------------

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
        before = survey_find_confirmation(survey, survey->fixed);
        after = survey_find_confirmation(survey, t->balanced);
    }
    if (before != NULL && after != NULL) {
        survey_compare(before, after, from, SELECTION_ALL_RUNS, change);
    }
    return before != NULL && after != NULL;
}

// The choice may be only a little better than a current value just outside the equally good ones,
// so any gain counts that is not due to chance.
static bool is_improvement(const struct results_comparison *change, enum results_cost cost)
{
    if (results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE) {
        return results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER;
    }
    return change->costs[cost].interval.high < 0 && change->wrong.after <= change->wrong.before;
}

bool selection_confirm(const struct selection *s, struct tradeoff *t,
                       struct results_comparison *test)
{
    const struct survey *survey = t->survey;
    struct results_comparison all;
    t->verdict = t->balanced == survey->fixed ? TRADEOFF_KEEP : TRADEOFF_UNCONFIRMED;
    if (survey->fixed == SURVEY_NONE || t->verdict == TRADEOFF_KEEP) {
        return false;
    }
    if (!test_choice(s, t, test)) {
        t->verdict = TRADEOFF_INCOMPLETE;
        return false;
    }
    t->n_new_seeds = survey->tuning > 0 ? test->pairs : 0;
    survey_compare(s->fixed, &survey->points[t->balanced], 0, SELECTION_ALL_RUNS, &all);
    // The test is of what the current values were given up for.
    enum results_cost cost =
        s->scores[survey->fixed].is_slower ? RESULTS_COST_EFFECTIVE_DELAY : RESULTS_COST_LOST_WORK;
    bool may_stay = s->scores[survey->fixed].is_candidate;
    bool adds_wrong_output = s->rule->checks_output && t->n_new_seeds > 0 &&
                             test->wrong.after > 0 && test->wrong.before + all.wrong.before == 0;
    if (!may_stay && s->rule->has_safeguards &&
        results_judge_outcomes(&all) == RESULTS_CLEARLY_WORSE) {
        t->verdict = TRADEOFF_HARMFUL;
    } else if (!may_stay || (test->pairs > 0 && !adds_wrong_output && is_improvement(test, cost))) {
        t->verdict = t->n_new_seeds > 0 ? TRADEOFF_CONFIRMED : TRADEOFF_UNCONFIRMED;
        return false;
    } else if (adds_wrong_output ||
               (t->n_new_seeds > 0 && results_prefer(test, cost) == RESULTS_CLEARLY_WORSE)) {
        t->verdict = TRADEOFF_REFUTED;
    }
    return may_stay;
}
