// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rule by which Recoup 0.4.0 and earlier selected a setting. It remains so that their tuning
// sweeps keep their recommendations, and must not change.
//
// The setting writes the fewest bytes among those that have no more bad outcomes than the one with
// the least lost work, and lose at most 15% more. Changes without a clear gain are then undone.
#include <sqlite3.h>
#include <stdlib.h>

#include "results/recommend/selection.h"
#include "util/allocate.h"

#define LOST_WORK_MARGIN 0.15
#define BYTES_MARGIN 0.10

// Whether `simple` is `point` with some of its changes undone.
static bool is_simplification(const struct selection *s, uint32_t simple, uint32_t point)
{
    const struct survey_point *points = s->survey->points;
    return s->fixed != NULL && simple != point &&
           selection_count_changes(s, simple) +
                   survey_distance(s->survey, &points[simple], &points[point]) ==
               selection_count_changes(s, point);
}

static bool is_near_least(const struct selection *s, uint32_t point, uint32_t least)
{
    const struct selection_score *score = &s->scores[point];
    return score->is_candidate && score->bad <= s->scores[least].bad &&
           score->lost_ns <= (1 + LOST_WORK_MARGIN) * s->scores[least].lost_ns;
}

static uint32_t find_balanced(const struct selection *s, uint32_t least, const bool *is_passed_over)
{
    double fewest_bytes = s->scores[least].bytes;
    uint32_t balanced = SURVEY_NONE;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (is_near_least(s, i, least) && !is_passed_over[i]) {
            fewest_bytes = fmin(fewest_bytes, s->scores[i].bytes);
        }
    }
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (!is_near_least(s, i, least) || is_passed_over[i] ||
            s->scores[i].bytes > (1 + BYTES_MARGIN) * fewest_bytes) {
            continue;
        }
        if (i == s->survey->fixed) {
            return i;
        }
        balanced = selection_ranks_before(s, i, balanced) ? i : balanced;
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
            lost->mean <= LOST_WORK_MARGIN * lost->baseline_mean &&
            bytes->baseline_mean > (1 + BYTES_MARGIN) * (bytes->baseline_mean + bytes->mean));
}

// Undoes as many changes as possible without a clear loss.
static uint32_t simplify(const struct selection *s, uint32_t point)
{
    uint32_t simplest = point;
    for (uint32_t i = 0; i < s->survey->n_points; i++) {
        if (!s->scores[i].is_candidate || !is_simplification(s, i, point) ||
            selection_count_changes(s, i) > selection_count_changes(s, simplest) ||
            (selection_count_changes(s, i) == selection_count_changes(s, simplest) &&
             !selection_ranks_before(s, i, simplest))) {
            continue;
        }
        struct results_comparison change = selection_compare(s, i, point);
        simplest = is_improvement(&change) ? simplest : i;
    }
    return simplest;
}

static void confirm(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    t->verdict = t->balanced == survey->fixed ? TRADEOFF_KEEP : TRADEOFF_UNCONFIRMED;
    if (survey->fixed == SURVEY_NONE || t->verdict == TRADEOFF_KEEP) {
        return;
    }
    survey_compare(&survey->points[survey->fixed], &survey->points[t->balanced], survey->tuning,
                   SELECTION_ALL_RUNS, &t->change);
    t->n_new_seeds = t->change.pairs;
    bool must_change = survey_exceeds_heap(&survey->points[survey->fixed]);
    t->verdict = must_change || is_improvement(&t->change) ? TRADEOFF_CONFIRMED : TRADEOFF_REFUTED;
    t->balanced = t->verdict == TRADEOFF_CONFIRMED ? t->balanced : survey->fixed;
}

// A choice whose gain is not clear gives way to a simpler setting. If that one is outside the
// margins, the next choice is tried, and in the end the setting with the least lost work.
int selection_repeat_version_1(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    bool *is_passed_over = util_calloc((size_t)survey->n_points + 1, sizeof(*is_passed_over));
    int code = SQLITE_OK;
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        if (s->scores[i].is_candidate) {
            code = survey_flag_point(survey, &survey->points[i]);
            s->scores[i].is_candidate = !selection_is_flagged(s, &survey->points[i]);
        }
    }
    while (code == SQLITE_OK) {
        uint32_t choice = find_balanced(s, t->least, is_passed_over);
        *t =
            (struct tradeoff){.survey = survey, .least = t->least, .balanced = simplify(s, choice)};
        confirm(t);
        bool is_near = is_near_least(s, t->balanced, t->least);
        double bytes_max = (1 + BYTES_MARGIN) * s->scores[choice].bytes;
        if ((is_near && s->scores[t->balanced].bytes <= bytes_max) || choice == t->least) {
            t->verdict = !is_near && t->verdict == TRADEOFF_KEEP ? TRADEOFF_UNCLEAR : t->verdict;
            break;
        }
        is_passed_over[choice] = true;
    }
    free(is_passed_over);
    return code;
}
