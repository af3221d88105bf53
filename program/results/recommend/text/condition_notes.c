// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notes of a sweep's answer on the conditions that its action is not about.
#include <inttypes.h>
#include <string.h>

#include "results/recommend/text/parts.h"
#include "sim/assert.h"
#include "util/shown.h"

// The least lost work of the settings that are as safe, in the condition of a pooled point's
// member.
static double find_least_loss(const struct survey *pooled, const struct survey_point *point,
                              uint32_t m)
{
    double least_ns = point->members[m]->all[SURVEY_LOST_WORK].mean;
    for (uint32_t i = 0; i < pooled->n_points; i++) {
        const struct survey_point *other = &pooled->points[i];
        if (other->condition == point->condition && other->flagged == NULL &&
            other->members[m]->outcomes.bad <= point->members[m]->outcomes.bad) {
            least_ns = fmin(least_ns, other->members[m]->all[SURVEY_LOST_WORK].mean);
        }
    }
    return least_ns;
}

// The largest job always loses the most. So the worst condition is the one with the most bad
// outcomes, and then the one that is farthest from its own best.
static void describe_worst_condition(const struct survey *pooled, uint32_t index,
                                     struct results_text *text)
{
    const struct survey_point *point = &pooled->points[index];
    const struct survey_point *worst = NULL;
    double worst_ratio = 0;
    double least_ns = 0;
    for (uint32_t m = 0; m < point->n_members; m++) {
        const struct survey_point *member = point->members[m];
        double own_ns = find_least_loss(pooled, point, m);
        double ratio = member->all[SURVEY_LOST_WORK].mean / fmax(own_ns, 1);
        if (worst == NULL ||
            results_rank(results_outcomes_bad_share(&member->outcomes), ratio,
                         results_outcomes_bad_share(&worst->outcomes), worst_ratio) > 0) {
            worst = member;
            worst_ratio = ratio;
            least_ns = own_ns;
        }
    }
    SIM_ALWAYS(worst != NULL);
    const struct util_unit unit = util_slot_time_unit(worst->all[SURVEY_LOST_WORK].mean);
    const struct util_estimate own =
        util_estimate_in(NULL, unit, worst->all[SURVEY_LOST_WORK].mean, (double)NAN);
    const struct util_estimate least = util_estimate_in(NULL, unit, least_ns, (double)NAN);
    if (worst->outcomes.bad == 0 && strcmp(own.text, least.text) == 0) {
        results_text_add(text, "No safe setting loses less in any condition.");
        return;
    }
    results_text_add(text, "The worst condition is ");
    results_shown(text, pooled->source->conditions[worst->condition].label);
    if (worst->outcomes.bad > 0) {
        results_text_add(text, ", where ");
        results_outcomes_explain(&worst->outcomes, text);
    } else {
        results_text_format(text, ", with %s where the best setting loses %s", own.text,
                            least.text);
    }
    results_text_char(text, '.');
}

void study_describe_moment(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = study_find_one_moment(study);
    bool is_everywhere = true;
    if (t == NULL) {
        return;
    }
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        is_everywhere &= !study_has_runs(study, c) ||
                         strcmp(study->tradeoffs[c].setup.moment, t->setup.moment) == 0;
    }
    if (is_everywhere) {
        tradeoff_describe_moment(t, text);
        return;
    }
    results_text_add(text, "Where every run has its failure at one moment, as with ");
    results_shown(text, study->survey->conditions[t - study->tradeoffs].label);
    results_text_add(text, ", the results hold for that moment only. For random times, sweep the "
                           "settings alone with --failure crash.");
}

// The answer has a table for only a few conditions, and the runs of another can end worse. A sweep
// without settings has a row for each, but that does not tell wrong output from a failure.
static void describe_other_failures(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    const struct survey_point *worst = NULL;
    double most = 0;
    for (uint32_t i = 0; survey->n_conditions > 1 && i < survey->n_points; i++) {
        const struct results_outcomes *outcomes = &survey->points[i].outcomes;
        const enum tradeoff_grade grade = study_row(study, i).grade;
        const bool is_chosen = grade == TRADEOFF_RECOMMENDED || grade == TRADEOFF_BEST;
        const double amount = !study->has_choice
                                  ? (double)outcomes->counts[MODEL_OUTCOME_WRONG_OUTPUT]
                              : is_chosen ? results_outcomes_bad_share(outcomes)
                                          : 0;
        if (amount > most) {
            worst = &survey->points[i];
            most = amount;
        }
    }
    if (worst != NULL && (!study->has_choice || worst->condition != study->shown)) {
        results_text_add(text, "With ");
        results_shown(text, survey->conditions[worst->condition].label);
        results_text_add(text, ", ");
        results_outcomes_explain(&worst->outcomes, text);
        results_text_add(text, ".\n");
    }
}

void study_describe_conditions(const struct study *study, struct results_text *text)
{
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    uint32_t n_without = 0;
    bool has_untested = false;
    describe_other_failures(study, text);
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const struct sweep_recommendation *r = &study->tradeoffs[c].recommendation;
        n_without += study_has_runs(study, c) && recommendation_label(r, r->best) == NULL;
        has_untested |= r->status == RECOMMENDATION_UNTESTED;
    }
    if (has_untested && shown->recommendation.test != NULL) {
        results_text_add(text, "The test for harm ran only with ");
        results_shown(text, study->survey->conditions[study->shown].label);
        results_text_add(text, ".\n");
    }
    if (n_without > 0 && n_without < study->n_with_runs) {
        results_text_format(text,
                            "Nothing is recommended in %" PRIu32 " of %" PRIu32 " conditions.\n",
                            n_without, study->n_with_runs);
    }
    if (study->common != SURVEY_NONE) {
        results_text_add(text, "One setting for all conditions is ");
        tradeoff_describe_values(study->pooled, study->common, text);
        results_text_add(text, ". For its results, use `recoup recommend` with --across ");
        table_name_conditions(survey_unpooled(study->survey), ",", ",", text);
        results_text_char(text, '.');
    } else if (!study->agrees && !survey_has_gaps(study->survey)) {
        results_text_add(text, "No swept setting suits all conditions.");
    } else if (study->survey->source != NULL && study->n_with_runs == 1 &&
               shown->recommendation.best != SURVEY_NONE) {
        describe_worst_condition(shown->survey, shown->balanced, text);
    }
}
