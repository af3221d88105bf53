// SPDX-License-Identifier: GPL-3.0-or-later
//
// The adapter for the sweeps of earlier releases. It repeats their rules, so that they keep their
// recommendations when they are merged or have no stored decision. It must not change.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/recommend/choice/earlier/selection.h"
#include "sim/time_units.h"
#include "util/allocate.h"

// --- 0.4.0 and earlier ---------------------------------------------------------------------------

// The setting writes the fewest bytes among those that have no more bad outcomes than the one with
// the least lost work, and lose at most 15% more. Changes without a clear gain are then undone.
#define LOST_WORK_MARGIN 0.15
#define BYTES_MARGIN 0.10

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
        if (!s->scores[i].is_candidate ||
            !survey_undoes_changes(s->survey, &s->survey->points[i], &s->survey->points[point]) ||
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
    struct results_comparison test;
    survey_compare(&survey->points[survey->fixed], &survey->points[t->balanced], survey->tuning,
                   SELECTION_ALL_RUNS, &test);
    t->n_new_seeds = test.pairs;
    bool must_change = survey_exceeds_heap(&survey->points[survey->fixed]);
    t->verdict = must_change || is_improvement(&test) ? TRADEOFF_CONFIRMED : TRADEOFF_REFUTED;
    t->balanced = t->verdict == TRADEOFF_CONFIRMED ? t->balanced : survey->fixed;
}

// A choice whose gain is not clear gives way to a simpler setting. If that one is outside the
// margins, the next choice is tried, and in the end the setting with the least lost work.
static int conclude_version_1(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = s->survey;
    bool *is_passed_over = util_calloc((size_t)survey->n_points + 1, sizeof(*is_passed_over));
    int code = SQLITE_OK;
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        if (s->scores[i].is_candidate) {
            code = survey_flag_point(survey, &survey->points[i]);
            s->scores[i].is_candidate = tradeoff_rejecting_rule(survey, &survey->points[i]) == NULL;
        }
        // This rule had other margins, so only the failures of a point are a reason.
        t->rows[i].grade = t->rows[i].grade == TRADEOFF_MORE_FAILURES ? TRADEOFF_MORE_FAILURES
                                                                      : TRADEOFF_NOT_COMPARED;
    }
    while (code == SQLITE_OK) {
        uint32_t choice = find_balanced(s, t->least, is_passed_over);
        t->balanced = simplify(s, choice);
        t->n_new_seeds = 0;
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

// --- later releases ------------------------------------------------------------------------------

// In 0.5.0, a choice that was not shown to be better gave way to the current values.
static int conclude_version_2(struct selection *s, struct tradeoff *t)
{
    struct results_comparison test;
    if (selection_confirm(s, t, &test)) {
        bool is_gain = test.costs[RESULTS_COST_LOST_WORK].mean < 0;
        t->verdict = is_gain || t->survey->tuning == 0 ? TRADEOFF_UNCLEAR : TRADEOFF_REFUTED;
    }
    return SQLITE_OK;
}

const struct selection_rule *selection_rule_of(const struct survey *survey)
{
    static const struct selection_rule rules[] = {
        {.shift = 1, .has_stopped = true, .conclude = conclude_version_1},
        {.shift = 1, .conclude = conclude_version_2},
        {.step_factor = 4, .has_safeguards = true}, // 0.6.0
        {.negligible_ns = 10 * NS_PER_S,
         .has_safeguards = true,
         .weighs_delay = true,
         .has_ties = true,
         .checks_output = true,
         .needs_all_runs = true}};
    const uint32_t n = sizeof(rules) / sizeof(rules[0]);
    // A damaged file can have any number.
    return &rules[survey->selection > n   ? n - 1
                  : survey->selection > 0 ? survey->selection - 1
                                          : 1];
}

bool selection_is_earlier(const struct survey *survey)
{
    return survey->selection <= RESULTS_SELECTION_VERSION_0_7;
}

// --- the whole -----------------------------------------------------------------------------------

#define UNSEEN_SHARE 0.001 // results are shown with three digits

// A difference below the three digits that are shown does not justify a separate setting.
static bool loses_as_little(const struct selection *s, uint32_t point, uint32_t least)
{
    struct results_comparison change = selection_compare(s, least, point);
    const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
    return s->scores[point].is_candidate && change.bad.after <= change.bad.before &&
           lost->mean <= UNSEEN_SHARE * lost->baseline_mean;
}

static bool looks_equal(double a, double b)
{
    return fabs(a - b) <= UNSEEN_SHARE * fabs(b);
}

// Among equally good points, less I/O is a reason to choose one, unless they are timeouts.
static bool are_tied(const struct selection *s, uint32_t a, uint32_t b)
{
    const struct selection_score *x = &s->scores[a];
    const struct selection_score *y = &s->scores[b];
    return selection_differ_in_timeouts(s->survey, a, b) ||
           (s->rule->has_ties && looks_equal(x->lost_ns, y->lost_ns) &&
            looks_equal(x->delay_ns, y->delay_ns) && looks_equal(x->bytes, y->bytes) &&
            looks_equal(x->requests, y->requests));
}

// Without the current values, nothing is known about them, and a tie is no reason to leave them.
static bool are_all_tied(const struct selection *s, const struct tradeoff *t)
{
    uint32_t n_good = 0;
    for (uint32_t i = 0; t->survey->fixed == SURVEY_NONE && i < t->survey->n_points; i++) {
        bool is_rival = t->rows[i].grade != TRADEOFF_NOT_COMPARED && i != t->balanced;
        if (is_rival &&
            (t->rows[i].grade != TRADEOFF_EQUALLY_GOOD || !are_tied(s, i, t->balanced))) {
            return false;
        }
        n_good += is_rival ? 1 : 0;
    }
    return n_good > 0;
}

static void overrule(struct tradeoff *t, enum tradeoff_verdict verdict)
{
    t->rows[t->balanced].grade = TRADEOFF_OVERRULED;
    t->balanced = t->survey->fixed;
    t->verdict = verdict;
}

static int conclude(struct selection *s, struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    struct results_comparison test;
    int code = SQLITE_OK;
    if (s->rule->conclude != NULL) {
        code = s->rule->conclude(s, t);
    } else {
        (void)selection_confirm(s, t, &test);
    }
    t->verdict = are_all_tied(s, t) ? TRADEOFF_KEEP : t->verdict;
    if (t->verdict == TRADEOFF_REFUTED || t->verdict == TRADEOFF_UNCLEAR ||
        t->verdict == TRADEOFF_HARMFUL) {
        overrule(t, t->verdict);
    }
    t->least = loses_as_little(s, t->balanced, t->least) ? t->balanced : t->least;
    if (tradeoff_is_conclusive(t) && survey->fixed != SURVEY_NONE &&
        t->balanced == survey->rejected) {
        overrule(t, TRADEOFF_REFUTED);
    }
    return code;
}

int selection_decide(struct tradeoff *t)
{
    struct selection s;
    selection_init(&s, t->survey);
    t->verdict = TRADEOFF_KEEP;
    int code = selection_choose(&s, t);
    tradeoff_check_runs(t);
    t->verdict = s.lacks_runs ? TRADEOFF_INCOMPLETE : t->verdict;
    if (code == SQLITE_OK && tradeoff_is_conclusive(t)) {
        code = conclude(&s, t);
    }
    selection_release(&s);
    return code;
}

// --- known issues, up to 0.8.0 -------------------------------------------------------------------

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
const struct hazard *selection_rule_against_value(const struct survey *survey,
                                                  const struct survey_point *point, uint32_t axis)
{
    const struct hazard *rule = point->settings[axis].flagged;
    if (rule == NULL || survey->tuning == 0 || survey->fixed == SURVEY_NONE) {
        return rule;
    }
    const struct survey_point *fixed = &survey->points[survey->fixed];
    bool is_milder = selection_rule_of(survey)->checks_output && rule->is_milder_if_shorter &&
                     survey->axes[axis].numeric && point->values[axis] < fixed->values[axis];
    bool is_accepted =
        point->values[axis] == fixed->values[axis] ||
        (selection_rule_of(survey)->has_safeguards && rule == fixed->settings[axis].flagged &&
         (is_milder || is_toward_sound_value(survey, axis, point->values[axis])));
    return is_accepted ? NULL : rule;
}

bool selection_has_no_best(const struct tradeoff *t)
{
    return survey_predates_status(t->survey) && t->verdict == TRADEOFF_KEEP &&
           t->survey->fixed == SURVEY_NONE && !t->survey->is_sensitivity;
}

uint64_t selection_find_pasted_axes(const struct tradeoff *t, uint64_t axes, bool *is_exact)
{
    const struct survey *survey = t->survey;
    const struct survey_test *passed =
        survey_find_test(survey, &survey->points[t->balanced], SURVEY_TEST_PASSED);
    uint64_t idle = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        axes &= survey->axes[a].is_varied ? axes : ~SURVEY_AXIS(a);
        idle |= t->has_no_effect[a] ? SURVEY_AXIS(a) : 0;
    }
    if (passed == NULL) {
        // Values that do not differ from each other can still be better than the current ones.
        return (axes & ~idle) == 0 && survey_has_tests(survey) ? axes : axes & ~idle;
    }
    // An axis that has an effect and is in no test already has its best value.
    for (uint32_t i = 0; i < survey->tests->count; i++) {
        idle |= survey_test_axes(&survey->tests->list[i], survey);
    }
    *is_exact &= (axes & idle & ~survey_test_axes(passed, survey)) == 0;
    return strcmp(passed->stored_result, "no-gain") != 0 ? survey_test_axes(passed, survey) : 0;
}
