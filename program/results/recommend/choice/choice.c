// SPDX-License-Identifier: GPL-3.0-or-later
//
// A grid is one table of all points. A stepwise sweep has a table for each axis, from the last to
// the first, and each keeps the values that were chosen before it.
#include "results/recommend/choice/choice.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "results/recommend/choice/decision.h"
#include "util/allocate.h"

#define ALL_AXES UINT32_MAX

struct choice {
    const struct survey *survey;
    struct decision_row *rows;
    bool *slows_job; // by row
    struct decision_table table;
    struct decision decision;
};

// --- one table -----------------------------------------------------------------------------------

static uint32_t point_of(const struct choice *c, uint32_t row)
{
    return row != SURVEY_NONE ? (uint32_t)(c->rows[row].point - c->survey->points) : SURVEY_NONE;
}

// A finding of harm holds under every condition. Up to 0.9.0, a sweep noted only one harmful point.
static bool is_harmful(const struct survey *survey, const struct survey_point *point)
{
    return !point->is_fixed && (point - survey->points == survey->rejected ||
                                survey_find_test(survey, point, SURVEY_TEST_HARMFUL) != NULL);
}

static bool changes_timeout(const struct survey *survey, const struct survey_point *point)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (survey->axes[a].is_timeout &&
            point->values[a] != survey->points[survey->fixed].values[a]) {
            return true;
        }
    }
    return false;
}

// Whether the tests for harm keep a point from being chosen, even if they did not reach it.
static bool is_ruled_out(const struct survey *survey, const struct survey_point *point)
{
    return is_harmful(survey, point) ||
           (survey->fixed != SURVEY_NONE && !point->is_fixed &&
            (survey_find_test(survey, NULL, SURVEY_TEST_GAVE_UP) != NULL ||
             (survey->rejected != SURVEY_NONE && changes_timeout(survey, point))));
}

// The fix SNAPSHOT-PAUSE has only shown that job recovery can help, so its value has no advantage.
// The user's own value is ruled out, because job recovery does not help with that.
static void open_searched_pause(struct choice *c)
{
    const struct survey *survey = c->survey;
    const uint32_t axis = tradeoff_find_searched_pause(survey);
    if (axis == SURVEY_NONE) {
        return;
    }
    c->table.open_axes = SURVEY_AXIS(axis);
    for (uint32_t row = 0; row < c->table.n_rows; row++) {
        c->rows[row].has_issue |=
            c->rows[row].point->values[axis] == survey->points[survey->current].values[axis];
    }
}

// Collects the points of an axis or of the grid. The current row has the center's other values.
static void begin(struct choice *c, const struct tradeoff *t, uint32_t axis)
{
    const struct survey *survey = t->survey;
    const struct survey_point *fixed =
        survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed] : NULL;
    const struct survey_point *anchor = fixed;
    *c = (struct choice){.survey = survey,
                         .rows = util_calloc((size_t)survey->n_points + 1, sizeof(*c->rows)),
                         .slows_job = util_calloc((size_t)survey->n_points + 1, sizeof(bool))};
    c->table = (struct decision_table){
        .axes = survey->axes, .n_axes = survey->n_axes, .rows = c->rows, .current = SURVEY_NONE};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs == 0 || (axis != ALL_AXES && !tradeoff_is_in_table(t, axis, i))) {
            continue;
        }
        anchor = anchor != NULL ? anchor : point;
        if (!tradeoff_are_comparable(survey, anchor, point)) {
            continue;
        }
        const uint32_t row = c->table.n_rows++;
        c->slows_job[row] = tradeoff_slows_job(survey, point);
        c->rows[row].point = point;
        c->rows[row].mostly_fails = tradeoff_mostly_fails(survey, point);
        c->rows[row].has_issue = c->slows_job[row] || point->is_excluded ||
                                 tradeoff_rejecting_rule(survey, point) != NULL;
        if (point == fixed ||
            (fixed != NULL && axis != ALL_AXES && point->values[axis] == fixed->values[axis])) {
            c->table.current = row;
        }
    }
    open_searched_pause(c);
}

// The steps of a search come before its tests, so only the whole grid takes these into account. If
// they leave no row and there is no current one, the recommendation omits the harmful values.
static void exclude_harm(struct choice *c)
{
    bool has_other = c->table.current != SURVEY_NONE;
    for (uint32_t row = 0; row < c->table.n_rows; row++) {
        has_other |= !c->rows[row].has_issue && !is_ruled_out(c->survey, c->rows[row].point);
    }
    for (uint32_t row = 0; has_other && row < c->table.n_rows; row++) {
        c->rows[row].has_issue |= is_ruled_out(c->survey, c->rows[row].point);
    }
}

static void release(struct choice *c)
{
    decision_release(&c->decision);
    free(c->rows);
    free(c->slows_job);
}

// With timeouts, a row can rule out another without being good itself.
static bool affects_decision(const struct choice *c, uint32_t row)
{
    bool has_timeout = false;
    for (uint32_t a = 0; a < c->survey->n_axes; a++) {
        has_timeout |= c->survey->axes[a].is_timeout && c->survey->axes[a].n_values > 1;
    }
    return has_timeout || c->decision.grades[row] == TRADEOFF_EQUALLY_GOOD ||
           row == c->decision.least || row == c->table.current;
}

// Of a large sweep, only the points that affect the decision are checked for known issues. If one
// turns out to have an issue, the decision is made again.
static int decide(struct choice *c)
{
    int code = SQLITE_OK;
    bool has_new_issue = true;
    while (code == SQLITE_OK && has_new_issue) {
        has_new_issue = false;
        decision_release(&c->decision);
        decision_make(&c->decision, &c->table);
        for (uint32_t i = 0; code == SQLITE_OK && i < c->table.n_rows; i++) {
            struct decision_row *row = &c->rows[i];
            if (row->point->pending && !row->has_issue && affects_decision(c, i)) {
                code = survey_flag_point(c->survey, row->point);
                row->has_issue = tradeoff_rejecting_rule(c->survey, row->point) != NULL;
                has_new_issue |= row->has_issue;
            }
        }
    }
    return code;
}

static void store_grades(const struct choice *c, struct tradeoff *t)
{
    for (uint32_t row = 0; t->rows != NULL && row < c->table.n_rows; row++) {
        enum tradeoff_grade grade = c->decision.grades[row];
        if (is_harmful(c->survey, c->rows[row].point)) {
            grade = TRADEOFF_OVERRULED;
        } else if (row == c->decision.best_guess) {
            grade = TRADEOFF_BEST_GUESS;
        } else if (grade == TRADEOFF_NOT_COMPARED && c->slows_job[row]) {
            grade = TRADEOFF_SLOWS_JOB;
        }
        t->rows[point_of(c, row)].grade = grade;
    }
}

// --- grids and steps -----------------------------------------------------------------------------

// A search of an earlier release has runs only along the path that its own rule took. The end of
// that path is the point that got new seeds.
static uint32_t find_earlier_step(const struct choice *step, uint32_t axis)
{
    const struct survey *survey = step->survey;
    uint32_t value = survey->points[survey->fixed].values[axis];
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (i != survey->fixed && survey_find_confirmation(survey, i) != NULL) {
            value = survey->points[i].values[axis];
        }
    }
    for (uint32_t row = 0; row < step->table.n_rows; row++) {
        if (step->rows[row].point->values[axis] == value) {
            return row;
        }
    }
    return SURVEY_NONE;
}

static int follow_path(struct tradeoff *t)
{
    struct tradeoff_path *path = &t->path;
    int code = SQLITE_OK;
    path->end = t->survey->fixed;
    for (uint32_t axis = t->survey->n_axes; code == SQLITE_OK && axis-- > 0;) {
        path->centers[axis] = path->end;
        path->runs[axis] = t->survey->tuning;
        if (path->end == SURVEY_NONE) {
            continue;
        }
        struct choice step;
        begin(&step, t, axis);
        code = decide(&step);
        store_grades(&step, t);
        const uint32_t row = survey_predates_status(t->survey) ? find_earlier_step(&step, axis)
                                                               : step.decision.recommended;
        path->end = row != SURVEY_NONE ? point_of(&step, row) : path->end;
        release(&step);
    }
    return code;
}

int choice_follow_path(const struct survey *survey, struct tradeoff_path *path)
{
    struct tradeoff t = {.survey = survey};
    int code = follow_path(&t);
    *path = t.path;
    return code;
}

// A step sees only its own rows. The end of the path must also stand against those of the others.
static uint32_t check_path_end(const struct choice *grid, struct tradeoff *t)
{
    for (uint32_t row = 0; row < grid->table.n_rows; row++) {
        if (point_of(grid, row) != t->path.end) {
            continue;
        }
        if (grid->decision.is_unreliable[row]) {
            t->rows[t->path.end].grade = TRADEOFF_MORE_FAILURES;
        } else if (!grid->rows[row].has_issue) {
            return t->path.end;
        }
    }
    return SURVEY_NONE;
}

static enum tradeoff_verdict find_verdict(const struct tradeoff *t)
{
    if (t->balanced == SURVEY_NONE) {
        const bool has_harm = survey_find_test(t->survey, NULL, SURVEY_TEST_HARMFUL) != NULL;
        return t->least == SURVEY_NONE && !has_harm ? TRADEOFF_ALL_FLAGGED : TRADEOFF_HARMFUL;
    }
    if (t->balanced != t->survey->fixed) {
        return TRADEOFF_UNCONFIRMED;
    }
    enum tradeoff_verdict verdict = TRADEOFF_KEEP;
    for (uint32_t i = 0; verdict != TRADEOFF_REFUTED && i < t->survey->n_points; i++) {
        verdict = t->rows[i].grade == TRADEOFF_OVERRULED    ? TRADEOFF_REFUTED
                  : t->rows[i].grade == TRADEOFF_BEST_GUESS ? TRADEOFF_UNCLEAR
                                                            : verdict;
    }
    return verdict;
}

static int choose(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    struct choice grid;
    const bool has_steps = survey->is_stepwise && survey->fixed != SURVEY_NONE;
    begin(&grid, t, ALL_AXES);
    exclude_harm(&grid);
    int code = decide(&grid);
    t->least = point_of(&grid, grid.decision.least);
    code = code == SQLITE_OK && has_steps ? follow_path(t) : code;
    if (has_steps && !is_ruled_out(survey, &survey->points[t->path.end])) {
        t->balanced = check_path_end(&grid, t);
    } else {
        store_grades(&grid, t);
        t->balanced = point_of(&grid, grid.decision.recommended);
    }
    t->verdict = find_verdict(t);
    release(&grid);
    // Without a recommendation, the tables still need a point to be built around.
    t->least = t->least != SURVEY_NONE ? t->least : survey->best;
    if (t->verdict == TRADEOFF_ALL_FLAGGED) {
        t->balanced = t->least;
    } else if (t->verdict == TRADEOFF_HARMFUL) {
        t->balanced = survey->fixed != SURVEY_NONE ? survey->fixed : t->least;
    }
    // The point without the sweep's fixes is in no table.
    if (survey->current != SURVEY_NONE && survey->current != survey->fixed &&
        results_outcomes_bad_share(&survey->points[survey->current].outcomes) >
            results_outcomes_bad_share(&survey->points[t->balanced].outcomes)) {
        t->rows[survey->current].grade = TRADEOFF_MORE_FAILURES;
    }
    return code;
}

void choice_find_contenders(const struct tradeoff *t, uint32_t axis, bool *is_contender)
{
    struct choice c;
    begin(&c, t, axis);
    bool *by_row = util_calloc((size_t)c.table.n_rows + 1, sizeof(*by_row));
    // The points of a large sweep are not checked again when its decision is read.
    for (uint32_t row = 0; row < c.table.n_rows; row++) {
        c.rows[row].has_issue |=
            t->rows[point_of(&c, row)].rule != NULL || is_harmful(t->survey, c.rows[row].point);
    }
    decision_find_contenders(&c.table, by_row);
    for (uint32_t row = 0; row < c.table.n_rows; row++) {
        if (by_row[row] && c.rows[row].point->values[axis] != SURVEY_NONE) {
            is_contender[c.rows[row].point->values[axis]] = true;
        }
    }
    free(by_row);
    release(&c);
}

// --- the test with new seeds ---------------------------------------------------------------------

static bool may_keep_current(const struct survey *survey)
{
    const struct survey_point *fixed = &survey->points[survey->fixed];
    return tradeoff_rejecting_rule(survey, fixed) == NULL && !fixed->is_excluded &&
           !tradeoff_mostly_fails(survey, fixed) &&
           tradeoff_find_safer(survey, survey->fixed) == SURVEY_NONE;
}

// Returns to the current values, which are recommended only if nothing rules them out.
static void withdraw_change(struct tradeoff *t, enum tradeoff_verdict verdict)
{
    for (uint32_t i = 0; i < t->survey->n_points; i++) {
        // Such a guess may rest on the change.
        if (t->rows[i].grade == TRADEOFF_BEST_GUESS) {
            t->rows[i].grade = TRADEOFF_EQUALLY_GOOD;
        }
    }
    t->rows[t->balanced].grade =
        verdict == TRADEOFF_UNCLEAR ? TRADEOFF_BEST_GUESS : TRADEOFF_OVERRULED;
    t->balanced = t->survey->fixed;
    t->verdict = may_keep_current(t->survey) ? verdict : TRADEOFF_HARMFUL;
}

// The best of many rows can look better than it is, which new seeds reveal.
static void confirm(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const struct survey_point *fixed = &survey->points[survey->fixed];
    const struct survey_point *before = survey_find_confirmation(survey, survey->fixed);
    const struct survey_point *after = survey_find_confirmation(survey, t->balanced);
    struct results_comparison test;
    if (before == NULL || after == NULL) {
        t->verdict = TRADEOFF_INCOMPLETE;
        return;
    }
    survey_compare(before, after, 0, UINT32_MAX, &test);
    t->n_new_seeds = test.pairs;
    // The test is of what the current values were given up for.
    const enum tradeoff_grade grade = t->rows[survey->fixed].grade;
    const enum results_cost cost =
        grade == TRADEOFF_MORE_DELAY ? RESULTS_COST_EFFECTIVE_DELAY : RESULTS_COST_LOST_WORK;
    const enum results_preference outcomes = results_judge_outcomes(&test);
    const uint32_t searched = tradeoff_find_searched_pause(survey);
    const bool replaces_search =
        searched != SURVEY_NONE &&
        fixed->values[searched] != survey->points[t->balanced].values[searched];
    const bool may_stay = may_keep_current(survey) && !replaces_search;
    if (outcomes == RESULTS_CLEARLY_WORSE ||
        (may_stay && results_prefer(&test, cost) == RESULTS_CLEARLY_WORSE)) {
        withdraw_change(t, TRADEOFF_REFUTED);
    } else if (outcomes == RESULTS_CLEARLY_BETTER || test.costs[cost].interval.high < 0) {
        t->verdict = TRADEOFF_CONFIRMED;
    } else if (may_stay && !(test.costs[cost].mean < 0)) {
        withdraw_change(t, TRADEOFF_UNCLEAR);
    }
}

// --- the whole -----------------------------------------------------------------------------------

static bool loses_as_little(const struct survey_point *point, const struct survey_point *least)
{
    return results_outcomes_bad_share(&point->outcomes) <=
               results_outcomes_bad_share(&least->outcomes) &&
           point->all[SURVEY_LOST_WORK].mean <=
               (1 + DECISION_UNSEEN_SHARE) * least->all[SURVEY_LOST_WORK].mean;
}

int choice_make(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    int code = tradeoff_flag_current(survey);
    if (code != SQLITE_OK) {
        return code;
    }
    code = choose(t);
    tradeoff_check_runs(t);
    // Only the end of the path has runs with new seeds.
    if (t->verdict == TRADEOFF_UNCONFIRMED && survey->is_stepwise && survey->fixed != SURVEY_NONE &&
        t->balanced == t->path.end) {
        confirm(t);
    }
    if (tradeoff_is_conclusive(t) &&
        loses_as_little(&survey->points[t->balanced], &survey->points[t->least])) {
        t->least = t->balanced;
    }
    return code;
}
