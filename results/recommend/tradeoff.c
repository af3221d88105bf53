// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/tradeoff.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "util/allocate.h"

#define ALL_RUNS UINT32_MAX

struct score { // means over the selecting runs
    double bad, lost_ns, bytes;
    bool is_candidate;
    bool is_passed_over; // was selected, but its gain is not clear
};

struct selection {
    const struct survey *survey;
    uint32_t runs; // the replications below this number select
    struct score *scores;
    const struct survey_point *fixed;  // may be NULL
    const struct survey_point *anchor; // has the values of the given axes
    uint32_t choice;                   // the balanced point before any change was undone
};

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
static bool is_flagged(const struct selection *s, const struct survey_point *point)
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

static struct score score_of(const struct survey_point *point, uint32_t runs)
{
    struct score sum = {0};
    double n = 0;
    for (uint32_t i = 0; i < point->n_runs; i++) {
        const struct survey_run *run = &point->runs[i];
        if (run->replication < runs) {
            sum.bad += run->outcome != MODEL_OUTCOME_FINISHED ? 1 : 0;
            sum.lost_ns += run->values[SURVEY_LOST_WORK];
            sum.bytes += run->values[SURVEY_BYTES];
            n++;
        }
    }
    return n > 0 ? (struct score){sum.bad / n, sum.lost_ns / n, sum.bytes / n, true, false} : sum;
}

// Frequent large snapshots slow every run down, which neither lost work nor delay shows.
static bool is_too_slow(struct selection *s, const struct survey_point *point)
{
    struct results_comparison change;
    if (s->survey->tuning == 0 || s->fixed == NULL) {
        return false;
    }
    survey_compare(s->fixed, point, 0, ALL_RUNS, &change);
    return results_slowdown(&change) > RESULTS_SLOWDOWN_MAX;
}

// Scores all points. A candidate has runs and is comparable with the current setting.
static void selection_init(struct selection *s, const struct survey *survey, uint32_t runs)
{
    *s = (struct selection){.survey = survey,
                            .runs = runs,
                            .scores = util_calloc((size_t)survey->n_points + 1, sizeof(*s->scores)),
                            .fixed = survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed]
                                                                  : NULL};
    s->anchor = s->fixed;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        s->scores[i] = score_of(point, runs);
        if (s->scores[i].is_candidate) {
            s->anchor = s->anchor != NULL ? s->anchor : point;
            s->scores[i].is_candidate = is_comparable(s, point) && !is_too_slow(s, point);
        }
    }
}

static uint32_t count_changes(const struct selection *s, uint32_t point)
{
    return s->fixed != NULL ? survey_distance(s->survey, &s->survey->points[point], s->fixed) : 0;
}

// Whether `simple` is `point` with some of its changes undone.
static bool is_simplification(const struct selection *s, uint32_t simple, uint32_t point)
{
    const struct survey_point *points = s->survey->points;
    return s->fixed != NULL && simple != point &&
           count_changes(s, simple) + survey_distance(s->survey, &points[simple], &points[point]) ==
               count_changes(s, point);
}

static struct results_comparison compare(struct selection *s, uint32_t baseline, uint32_t candidate)
{
    struct results_comparison comparison;
    survey_compare(&s->survey->points[baseline], &s->survey->points[candidate], 0, s->runs,
                   &comparison);
    return comparison;
}

static bool ranks_before(const struct selection *s, uint32_t a, uint32_t b)
{
    if (b == SURVEY_NONE) {
        return true;
    }
    const struct score *x = &s->scores[a];
    const struct score *y = &s->scores[b];
    int order = results_rank(x->bad, x->lost_ns, y->bad, y->lost_ns);
    if (order == 0) {
        order = results_rank(x->bytes, count_changes(s, a), y->bytes, count_changes(s, b));
    }
    return order < 0;
}

static uint32_t find_least(const struct selection *s)
{
    uint32_t least = SURVEY_NONE;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (s->scores[i].is_candidate && ranks_before(s, i, least)) {
            least = i;
        }
    }
    return least;
}

// --- screening -----------------------------------------------------------------------------------

static bool has_clearly_lost(struct selection *s, uint32_t point, uint32_t leader)
{
    struct results_comparison change = compare(s, leader, point);
    const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
    return results_judge_outcomes(&change) == RESULTS_CLEARLY_WORSE ||
           lost->interval.low > TRADEOFF_LOST_WORK_MARGIN * lost->baseline_mean;
}

static bool cannot_gain_clearly(const struct results_difference *difference)
{
    return difference->interval.low >= -RESULTS_CLEAR_SHARE * difference->baseline_mean;
}

// Whether one of the point's changes brings no clear gain, so that it would be undone in the end.
static bool is_redundant(struct selection *s, uint32_t point)
{
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (s->scores[i].is_candidate && is_simplification(s, i, point)) {
            struct results_comparison change = compare(s, i, point);
            if (change.bad.removed + change.wrong.removed == 0 &&
                cannot_gain_clearly(&change.costs[RESULTS_COST_LOST_WORK]) &&
                cannot_gain_clearly(&change.costs[RESULTS_COST_BYTES])) {
                return true;
            }
        }
    }
    return false;
}

int tradeoff_screen(const struct survey *survey, uint32_t runs, bool *continues)
{
    struct selection s;
    int code = SQLITE_OK;
    selection_init(&s, survey, runs);
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        code = survey_flag_point(survey, &survey->points[i]);
        if (s.scores[i].is_candidate && is_flagged(&s, &survey->points[i])) {
            s.scores[i].is_candidate = false;
            continues[i] = continues[i] && i == survey->fixed; // the others are compared with it
        }
        s.scores[i].is_candidate = s.scores[i].is_candidate && continues[i];
    }
    uint32_t leader = code == SQLITE_OK ? find_least(&s) : SURVEY_NONE;
    for (uint32_t i = 0; leader != SURVEY_NONE && i < survey->n_points; i++) {
        if (s.scores[i].is_candidate && i != survey->fixed) {
            continues[i] =
                (i == leader || !has_clearly_lost(&s, i, leader)) && !is_redundant(&s, i);
        }
    }
    // The leader's simplifications must remain, so that its changes can be undone one by one.
    for (uint32_t i = 0; leader != SURVEY_NONE && i < survey->n_points; i++) {
        if (s.scores[i].is_candidate && !continues[i] && is_simplification(&s, i, leader)) {
            continues[i] = !is_redundant(&s, i);
        }
    }
    free(s.scores);
    return code;
}

// --- the balanced setting ------------------------------------------------------------------------

static bool is_near_least(const struct selection *s, uint32_t point, uint32_t least)
{
    const struct score *score = &s->scores[point];
    return score->is_candidate && score->bad <= s->scores[least].bad &&
           score->lost_ns <= (1 + TRADEOFF_LOST_WORK_MARGIN) * s->scores[least].lost_ns;
}

static uint32_t find_balanced(const struct selection *s, uint32_t least)
{
    double fewest_bytes = s->scores[least].bytes;
    uint32_t balanced = SURVEY_NONE;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (is_near_least(s, i, least) && !s->scores[i].is_passed_over) {
            fewest_bytes = fmin(fewest_bytes, s->scores[i].bytes);
        }
    }
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (!is_near_least(s, i, least) || s->scores[i].is_passed_over ||
            s->scores[i].bytes > (1 + TRADEOFF_BYTES_MARGIN) * fewest_bytes) {
            continue;
        }
        if (i == s->survey->fixed) {
            return i;
        }
        balanced = ranks_before(s, i, balanced) ? i : balanced;
    }
    return balanced;
}

// Fewer bytes count only beyond the margin of equality, and if lost work stays within its margin.
static bool is_improvement(const struct results_comparison *change)
{
    const struct results_difference *lost = &change->costs[RESULTS_COST_LOST_WORK];
    const struct results_difference *bytes = &change->costs[RESULTS_COST_BYTES];
    if (results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE) {
        return results_judge_outcomes(change) == RESULTS_CLEARLY_BETTER;
    }
    return results_prefer(change, RESULTS_COST_LOST_WORK) == RESULTS_CLEARLY_BETTER ||
           (results_prefer(change, RESULTS_COST_BYTES) == RESULTS_CLEARLY_BETTER &&
            lost->mean <= TRADEOFF_LOST_WORK_MARGIN * lost->baseline_mean &&
            bytes->baseline_mean >
                (1 + TRADEOFF_BYTES_MARGIN) * (bytes->baseline_mean + bytes->mean));
}

// Undoes as many changes as possible without a clear loss.
static uint32_t simplify(struct selection *s, uint32_t point)
{
    uint32_t simplest = point;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (!s->scores[i].is_candidate || !is_simplification(s, i, point) ||
            count_changes(s, i) > count_changes(s, simplest) ||
            (count_changes(s, i) == count_changes(s, simplest) && !ranks_before(s, i, simplest))) {
            continue;
        }
        struct results_comparison change = compare(s, i, point);
        simplest = is_improvement(&change) ? simplest : i;
    }
    return simplest;
}

// Large sweeps are checked against the catalogue lazily, so a selected point may turn out flagged.
static int select_points(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    uint32_t fallback = find_least(s);
    for (;;) {
        for (uint32_t i = 0; i < survey->n_points; i++) {
            s->scores[i].is_candidate =
                s->scores[i].is_candidate && !is_flagged(s, &survey->points[i]);
        }
        t->least = find_least(s);
        if (t->least == SURVEY_NONE) {
            t->least = t->balanced = fallback != SURVEY_NONE ? fallback : survey->best;
            t->verdict = TRADEOFF_ALL_FLAGGED;
            return SQLITE_OK;
        }
        s->choice = find_balanced(s, t->least);
        t->balanced = simplify(s, s->choice);
        const struct survey_point *unchecked =
            &survey->points[survey->points[t->least].pending ? t->least : t->balanced];
        if (!unchecked->pending) {
            return SQLITE_OK;
        }
        int code = survey_flag_point(survey, unchecked);
        if (code != SQLITE_OK) {
            return code;
        }
    }
}

static void confirm(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    t->verdict = t->balanced == survey->fixed ? TRADEOFF_KEEP : TRADEOFF_UNCONFIRMED;
    if (survey->fixed == SURVEY_NONE || t->verdict == TRADEOFF_KEEP) {
        return;
    }
    survey_compare(&survey->points[survey->fixed], &survey->points[t->balanced], survey->tuning,
                   ALL_RUNS, &t->change);
    if (survey->tuning > 0) {
        bool must_change = survey_exceeds_heap(&survey->points[survey->fixed]);
        t->verdict =
            must_change || is_improvement(&t->change) ? TRADEOFF_CONFIRMED : TRADEOFF_REFUTED;
        t->balanced = t->verdict == TRADEOFF_CONFIRMED ? t->balanced : survey->fixed;
    }
}

// --- options without an effect -------------------------------------------------------------------

static bool has_effect(const struct results_comparison *change)
{
    return results_judge_outcomes(change) != RESULTS_NO_CLEAR_DIFFERENCE ||
           change->costs[RESULTS_COST_LOST_WORK].clear ||
           change->costs[RESULTS_COST_EFFECTIVE_DELAY].clear ||
           change->costs[RESULTS_COST_BYTES].clear;
}

// Compares the shown settings with the points that differ from them in one axis.
static void find_effects(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t shown[] = {t->balanced, t->least, survey->fixed};
    bool is_effective[SURVEY_AXES_MAX] = {false};
    for (size_t k = 0; k < sizeof(shown) / sizeof(shown[0]) && shown[k] != SURVEY_NONE; k++) {
        const struct survey_point *center = &survey->points[shown[k]];
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *other = &survey->points[i];
            struct results_comparison change;
            uint32_t axis = 0;
            if (other->n_runs == 0 || survey_distance(survey, center, other) != 1) {
                continue;
            }
            survey_compare(center, other, 0, ALL_RUNS, &change);
            while (center->values[axis] == other->values[axis]) {
                axis++;
            }
            is_effective[axis] = is_effective[axis] || has_effect(&change) ||
                                 (survey->fixed != SURVEY_NONE && tradeoff_changes_axis(t, axis));
            t->has_no_effect[axis] = !is_effective[axis] && change.pairs > 1;
        }
    }
}

// --- the whole -----------------------------------------------------------------------------------

static bool is_complete(const struct survey *survey)
{
    for (uint32_t i = 0; survey->tuning > 0 && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        uint32_t ended =
            point->n_runs + point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT];
        if (point->n_runs > 0 && !point->is_stopped && ended < 2 * survey->tuning) {
            return false;
        }
    }
    return survey->tuning == 0 || !survey->lacks_shard;
}

// A lost TaskManager causes no failover, so a tuning sweep for it counts by its lost work.
static bool has_failures(const struct survey *survey)
{
    return survey->n_failover_runs > 0 || (survey->tuning > 0 && survey->n_causes > 0);
}

// A difference below the three digits that are shown does not justify a separate setting.
static bool loses_as_little(const struct selection *s, uint32_t point, uint32_t least)
{
    return s->scores[point].is_candidate && s->scores[point].bad <= s->scores[least].bad &&
           s->scores[point].lost_ns <= 1.001 * s->scores[least].lost_ns;
}

// A choice whose gain is not clear gives way to a simpler setting. If that one is outside the
// margins, the next choice is tried, and in the end the setting with the least lost work.
static int select_and_confirm(struct selection *s, struct tradeoff *t)
{
    for (;;) {
        int code = select_points(s, t);
        if (code != SQLITE_OK) {
            return code;
        }
        if (!is_complete(s->survey)) {
            t->verdict = TRADEOFF_INCOMPLETE;
        } else if (!has_failures(s->survey)) {
            t->verdict = TRADEOFF_NO_FAILOVER;
        }
        if (!tradeoff_is_conclusive(t)) {
            return SQLITE_OK;
        }
        confirm(t);
        bool is_near = is_near_least(s, t->balanced, t->least);
        double bytes_max = (1 + TRADEOFF_BYTES_MARGIN) * s->scores[s->choice].bytes;
        if ((is_near && s->scores[t->balanced].bytes <= bytes_max) || s->choice == t->least) {
            t->verdict = !is_near && t->verdict == TRADEOFF_KEEP ? TRADEOFF_UNCLEAR : t->verdict;
            t->least = loses_as_little(s, t->balanced, t->least) ? t->balanced : t->least;
            find_effects(t);
            return SQLITE_OK;
        }
        s->scores[s->choice].is_passed_over = true;
        *t = (struct tradeoff){.survey = s->survey};
    }
}

// One failure type shows only one side of a timeout, so a sensitivity sweep selects nothing.
static void keep_fixed_value(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    for (uint32_t i = survey->n_points; survey->n_axes > 0 && i-- > 0;) {
        const char *value = survey->points[i].settings[0].text;
        if (survey->points[i].n_runs > 0 && value != NULL &&
            strcmp(value, survey->fixed_value) == 0) {
            t->balanced = i;
        }
    }
    t->verdict = TRADEOFF_KEEP;
}

int tradeoff_find(struct tradeoff *tradeoff, const struct survey *survey)
{
    struct selection s;
    *tradeoff = (struct tradeoff){.survey = survey};
    selection_init(&s, survey, survey->tuning > 0 ? survey->tuning : ALL_RUNS);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        s.scores[i].is_candidate = s.scores[i].is_candidate && !survey->points[i].is_stopped;
    }
    int code = select_and_confirm(&s, tradeoff);
    if (code == SQLITE_OK && tradeoff_is_conclusive(tradeoff) && survey->fixed != SURVEY_NONE &&
        tradeoff->balanced == survey->rejected) {
        tradeoff->verdict = TRADEOFF_REFUTED;
        tradeoff->balanced = survey->fixed;
        tradeoff->is_rejected = true;
    }
    if (code == SQLITE_OK && survey->is_sensitivity) {
        keep_fixed_value(tradeoff);
    }
    if (code == SQLITE_OK && survey->current != SURVEY_NONE && tradeoff_is_conclusive(tradeoff)) {
        survey_compare(&survey->points[survey->current], &survey->points[tradeoff->balanced], 0,
                       ALL_RUNS, &tradeoff->overall);
    }
    free(s.scores);
    return code;
}

bool tradeoff_is_conclusive(const struct tradeoff *tradeoff)
{
    return tradeoff->verdict < TRADEOFF_INCOMPLETE;
}

bool tradeoff_changes_axis(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    uint32_t value = survey->points[tradeoff->balanced].values[axis];
    if (!tradeoff_is_conclusive(tradeoff) || value == SURVEY_NONE ||
        tradeoff_is_given(&survey->axes[axis])) {
        return false;
    }
    if (survey->fixed == SURVEY_NONE) {
        return tradeoff->verdict == TRADEOFF_CHOSEN ||
               (!survey->is_sensitivity && survey->axes[axis].n_values > 1 &&
                !tradeoff->has_no_effect[axis]);
    }
    return value != survey->points[survey->fixed].values[axis];
}
