// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/tradeoff.h"

#include <math.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "results/recommend/choice/earlier_rules.h"
#include "results/recommend/stored/plan.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/names.h"

bool tradeoff_is_incomplete(const struct survey *survey)
{
    // The definition of an older tuning sweep does not give the runs of each point.
    for (uint32_t i = 0; selection_rule_of(survey)->has_stopped && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && !point->is_stopped &&
            survey_count_ended(point) < 2 * survey->tuning) {
            return true;
        }
    }
    // Of another sweep, --where may have selected a part on purpose.
    return survey->is_interrupted || (survey->tuning > 0 && survey->lacks_runs) ||
           (selection_rule_of(survey)->needs_all_runs && survey_has_gaps(survey));
}

// A lost TaskManager causes no failover, so a sweep for it counts by its lost work.
static bool has_failures(const struct survey *survey)
{
    return survey->n_failover_runs > 0 ||
           ((survey->tuning > 0 || selection_rule_of(survey)->has_safeguards) &&
            survey->n_causes > 0);
}

// A slower row meets more failures, so the choice must not select the row that is counted.
const struct survey_point *tradeoff_sampled_point(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const bool has_fixed = survey->fixed != SURVEY_NONE && survey->points[survey->fixed].n_runs > 0;
    const struct survey_point *point = &survey->points[has_fixed ? survey->fixed : t->balanced];
    return point->n_members > 0 ? point->members[0] : point;
}

void tradeoff_check_runs(struct tradeoff *t)
{
    if (tradeoff_is_incomplete(t->survey)) {
        t->verdict = TRADEOFF_INCOMPLETE;
    } else if (results_fault_counts_lack_hits(&tradeoff_sampled_point(t)->faults)) {
        t->verdict = TRADEOFF_FEW_HITS;
    } else if (!has_failures(t->survey)) {
        t->verdict = TRADEOFF_NO_FAILOVER;
    }
}

struct tradeoff_row tradeoff_sensitivity_row(const struct survey *survey, uint32_t point)
{
    const struct survey_point *own = &survey->points[point];
    const char *value = survey->n_axes > 0 ? own->settings[0].text : NULL;
    return (struct tradeoff_row){.grade = value != NULL && strcmp(value, survey->fixed_value) == 0
                                              ? TRADEOFF_RECOMMENDED
                                          : own->reason != NULL ? TRADEOFF_NOT_ADVISED
                                                                : TRADEOFF_NOT_COMPARED};
}

bool tradeoff_fixes_matter(const struct survey *survey)
{
    static const enum survey_metric shown[] = {SURVEY_LOST_WORK, SURVEY_DELAY, SURVEY_BYTES};
    if (survey->fixed == SURVEY_NONE || survey->fixed == survey->current) {
        return false;
    }
    if (survey->current == SURVEY_NONE) {
        return true;
    }
    const struct survey_point *current = &survey->points[survey->current];
    const struct survey_point *fixed = &survey->points[survey->fixed];
    bool differs = current->outcomes.bad != fixed->outcomes.bad;
    for (size_t i = 0; i < sizeof(shown) / sizeof(shown[0]); i++) {
        double mean = current->all[shown[i]].mean;
        differs = differs || fabs(fixed->all[shown[i]].mean - mean) > 0.01 * fabs(mean);
    }
    return differs;
}

uint32_t tradeoff_pasted_point(const struct tradeoff *tradeoff)
{
    const uint32_t fixed = tradeoff->survey->fixed;
    return tradeoff->verdict == TRADEOFF_ONE_MOMENT && fixed != SURVEY_NONE ? fixed
                                                                            : tradeoff->balanced;
}

uint64_t tradeoff_fixed_axes(const struct tradeoff *tradeoff)
{
    const struct survey *survey = tradeoff->survey;
    uint64_t axes = 0;
    if (survey->current == SURVEY_NONE || survey->fixed == SURVEY_NONE) {
        return 0;
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const uint32_t value = survey->points[survey->fixed].values[a];
        // The action names a change of job recovery in words of its own.
        const bool is_named = !tradeoff_is_given(&survey->axes[a]) && survey->axes[a].key != NULL &&
                              strcmp(survey->axes[a].key, KEY_RECOVERY) != 0;
        if (is_named && value != survey->points[survey->current].values[a] &&
            value == survey->points[tradeoff->balanced].values[a]) {
            axes |= SURVEY_AXIS(a);
        }
    }
    return axes;
}

uint32_t tradeoff_center(const struct tradeoff *tradeoff, uint32_t axis)
{
    const struct survey *survey = tradeoff->survey;
    return survey->is_stepwise && survey->fixed != SURVEY_NONE ? tradeoff->path.centers[axis]
                                                               : tradeoff->balanced;
}

bool tradeoff_rejects_value(const struct tradeoff *tradeoff, uint32_t axis, uint32_t point)
{
    const struct hazard *rule = tradeoff->rows[point].rule;
    return rule != NULL && tradeoff_is_in_table(tradeoff, axis, point) &&
           (rule != tradeoff->rows[tradeoff_center(tradeoff, axis)].rule ||
            rule == tradeoff->survey->points[point].settings[axis].flagged);
}

bool tradeoff_is_in_grid(const struct survey *survey, uint32_t point)
{
    return survey->points[point].n_runs > 0 &&
           (point != survey->current || survey->fixed == SURVEY_NONE ||
            tradeoff_are_comparable(survey, &survey->points[point],
                                    &survey->points[survey->fixed]));
}

bool tradeoff_grid_has_fixes(const struct survey *survey)
{
    return survey->fixed != SURVEY_NONE && survey->fixed != survey->current &&
           (survey->current == SURVEY_NONE || !tradeoff_is_in_grid(survey, survey->current));
}

bool tradeoff_is_in_table(const struct tradeoff *tradeoff, uint32_t axis, uint32_t point)
{
    const struct survey_point *center = &tradeoff->survey->points[tradeoff_center(tradeoff, axis)];
    const struct survey_point *own = &tradeoff->survey->points[point];
    return own->n_runs > 0 && survey_distance(tradeoff->survey, center, own) ==
                                  (own->values[axis] != center->values[axis] ? 1 : 0);
}

bool tradeoff_is_for_one_moment(const struct tradeoff *tradeoff)
{
    return tradeoff->setup.moment[0] != '\0' && survey_has_unified_rule(tradeoff->survey) &&
           !tradeoff->survey->is_sensitivity;
}

bool tradeoff_is_conclusive(const struct tradeoff *tradeoff)
{
    return tradeoff->verdict < TRADEOFF_INCOMPLETE;
}

bool tradeoff_changes_axis(const struct tradeoff *tradeoff, uint32_t axis)
{
    return (tradeoff->recommendation.changed_axes & SURVEY_AXIS(axis)) != 0;
}

uint64_t tradeoff_option_axes(const struct tradeoff *tradeoff, uint64_t axes)
{
    const struct survey *survey = tradeoff->survey;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const char *value = survey->points[tradeoff->balanced].settings[a].text;
        if (value == NULL || tradeoff_option_of(survey->axes[a].path, value) == NULL) {
            axes &= ~SURVEY_AXIS(a);
        }
    }
    return axes;
}

const struct survey_test *tradeoff_failed_test(const struct tradeoff *tradeoff)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *point = &survey->points[tradeoff->balanced];
    const struct survey_test *test = survey_find_test(survey, point, SURVEY_TEST_HARMFUL);
    return tradeoff->verdict == TRADEOFF_CHOSEN ? test : NULL;
}

bool tradeoff_changes_timeout(const struct tradeoff *tradeoff)
{
    bool changes = false;
    for (uint32_t a = 0; a < tradeoff->survey->n_axes; a++) {
        changes |= tradeoff->survey->axes[a].is_timeout && tradeoff_changes_axis(tradeoff, a);
    }
    return changes;
}

const char *tradeoff_option_of(const char *path, const char *value)
{
    const char *key = scenario_flink_key_of_path(path);
    if (key == NULL && scenario_path_is_setting(path) &&
        (!scenario_path_is_secret(path) || scenario_value_is_public(path, value))) {
        key = util_starts_with(path, "config.") ? path + strlen("config.") : path;
    }
    return strlen(value) < RECOMMEND_TEXT ? key : NULL;
}

const char *tradeoff_verdict_name(enum tradeoff_verdict verdict)
{
    static const char *const names[] = {"keep",       "unclear",     "confirmed",  "unconfirmed",
                                        "refuted",    "chosen",      "one-moment", "known-issue",
                                        "incomplete", "no-failover", "few-hits",   "all-flagged",
                                        "harmful",    "no-settings"};
    return names[verdict];
}

const char *tradeoff_grade_name(enum tradeoff_grade grade)
{
    static const char *const names[TRADEOFF_GRADES] = {[TRADEOFF_NOT_COMPARED] = "not-compared",
                                                       [TRADEOFF_RECOMMENDED] = "recommended",
                                                       [TRADEOFF_EQUALLY_GOOD] = "equally-good",
                                                       [TRADEOFF_MORE_FAILURES] = "more-failures",
                                                       [TRADEOFF_FLAGGED] = "flagged",
                                                       [TRADEOFF_SLOWS_JOB] = "slows-job",
                                                       [TRADEOFF_WRONG_OUTPUT] = "wrong-output",
                                                       [TRADEOFF_MORE_DELAY] = "more-delay",
                                                       [TRADEOFF_MORE_LOST_WORK] = "more-lost-work",
                                                       [TRADEOFF_OVERRULED] = "overruled",
                                                       [TRADEOFF_EXCEEDS_BOUND] = "exceeds-bound",
                                                       [TRADEOFF_NOT_BEST] = "not-best",
                                                       [TRADEOFF_NOT_ADVISED] = "not-advised",
                                                       [TRADEOFF_BEST_GUESS] = "best-guess",
                                                       [TRADEOFF_BEST_AT_MOMENT] = "best-at-moment",
                                                       [TRADEOFF_BEST] = "best",
                                                       [TRADEOFF_MORE_IO] = "more-io"};
    return names[grade];
}
