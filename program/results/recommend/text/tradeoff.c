// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reasons, failures and notes of the trade-off of one condition.
#include <inttypes.h>

#include "results/recommend/text/parts.h"
#include "util/shown.h"

static const char *const reasons[TRADEOFF_GRADES] = {
    [TRADEOFF_NOT_COMPARED] = "it took no part in a choice",
    [TRADEOFF_RECOMMENDED] = "it was chosen",
    [TRADEOFF_EQUALLY_GOOD] = "no other setting is enough of a gain over it",
    [TRADEOFF_MORE_FAILURES] = "more runs end badly",
    [TRADEOFF_FLAGGED] = "a rule rejects it",
    [TRADEOFF_SLOWS_JOB] = "a run without a failure takes over 5% longer",
    [TRADEOFF_WRONG_OUTPUT] = "more runs have wrong output",
    [TRADEOFF_MORE_DELAY] = "other timeouts clearly shorten the delay",
    [TRADEOFF_MORE_LOST_WORK] = "it loses more work than the equally good ones",
    [TRADEOFF_OVERRULED] = "it was selected, but a further test went against it",
    [TRADEOFF_EXCEEDS_BOUND] = "it exceeds a bound",
    [TRADEOFF_NOT_BEST] = "another setting suits the objective better",
    [TRADEOFF_NOT_ADVISED] = "",
    [TRADEOFF_BEST_GUESS] = "it seems better, but its gain is not clear",
    [TRADEOFF_BEST_AT_MOMENT] = "it is best only for the moment at which all runs fail",
    [TRADEOFF_BEST] = "it is the best row, but the answer is not to use its values",
    [TRADEOFF_MORE_IO] = "it saves too little work for its I/O and its changes"};

void tradeoff_describe_reason(const struct survey *survey, uint32_t point, struct tradeoff_row row,
                              struct results_text *text)
{
    const struct survey_test *test =
        survey_find_test(survey, &survey->points[point], SURVEY_TEST_HARMFUL);
    if (row.grade == TRADEOFF_NOT_ADVISED && survey->points[point].reason != NULL) {
        results_shown(text, survey->points[point].reason);
    } else if (row.grade == TRADEOFF_FLAGGED && row.rule != NULL) {
        results_text_format(text, "%s (%s)", row.rule->title, row.rule->name);
    } else if (row.grade == TRADEOFF_MORE_FAILURES &&
               tradeoff_mostly_fails(survey, &survey->points[point])) {
        results_text_add(text, "most runs end badly");
    } else if (row.grade == TRADEOFF_OVERRULED && test != NULL &&
               !survey_test_ran_under(test, &survey->points[point])) {
        results_text_add(text, "it does harm with ");
        results_shown(text, test->condition_label);
    } else if (row.grade == TRADEOFF_OVERRULED && test != NULL &&
               test->effects[test->swept].runs > 0) {
        tradeoff_describe_harm(test, "it does harm: ", text);
    } else if (row.grade == TRADEOFF_OVERRULED && point == survey->rejected) {
        results_text_format(text, "it adds failures or delay %s",
                            scenario_failure_occasion(survey->rejected_after).text);
    } else {
        results_text_add(text, reasons[row.grade]);
    }
}

uint32_t tradeoff_columns(const struct tradeoff *tradeoff,
                          struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX])
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *points = survey->points;
    uint32_t n = 0;
    if (survey->current != SURVEY_NONE) {
        columns[n++] = (struct tradeoff_column){"current", "Current", &points[survey->current]};
    }
    if (tradeoff_fixes_matter(survey)) {
        columns[n++] = (struct tradeoff_column){"fixed", "With fixes", &points[survey->fixed]};
    }
    columns[n++] =
        (struct tradeoff_column){"least_lost_work", "Least lost work", &points[tradeoff->least]};
    columns[n++] = (struct tradeoff_column){"balanced", NULL, &points[tradeoff->balanced]};
    return n;
}

void tradeoff_describe_values(const struct survey *survey, uint32_t index,
                              struct results_text *text)
{
    uint64_t axes = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        axes |= (uint64_t)(survey->axes[a].is_varied && !tradeoff_is_given(&survey->axes[a])) << a;
    }
    table_describe_values(survey, index, axes, "=", text);
    results_shown(text, axes == 0 ? survey->points[index].label : "");
}

// --- failures ------------------------------------------------------------------------------------

void tradeoff_describe_failures(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    if (survey->current != SURVEY_NONE && survey->points[survey->current].outcomes.bad > 0) {
        table_begin_sentence(text);
        results_text_add(text, "With the current settings, ");
        results_outcomes_explain(&survey->points[survey->current].outcomes, text);
        results_text_char(text, '.');
    }
    if (balanced->outcomes.bad == 0) {
        return;
    }
    if (tradeoff->balanced != survey->current && tradeoff_is_conclusive(tradeoff) &&
        !recommendation_is_blocked(&tradeoff->recommendation)) {
        table_begin_sentence(text);
        results_text_add(text, "With the chosen setting, ");
        results_outcomes_explain(&balanced->outcomes, text);
        results_text_char(text, '.');
    }
    if (!survey->has_held_fixes) {
        results_text_add(text, survey->adds_current || balanced->flagged != NULL
                                   ? " `recoup advise` lists the remaining risks."
                                   : " Run `recoup advise` first.");
    }
}

// --- notes ---------------------------------------------------------------------------------------

void tradeoff_describe_moment(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey_setup *setup = &tradeoff->setup;
    if (setup->moment[0] == '\0' || !tradeoff->survey->is_sweep) {
        return;
    }
    const bool has_type = setup->failure != SCENARIO_FAILURE_COUNT &&
                          scenario_failure_info(setup->failure)->action != NULL;
    table_begin_sentence(text);
    results_text_format(
        text, "Every run has its failure %s, so the results hold for that moment only%s. ",
        setup->moment,
        tradeoff_is_for_one_moment(tradeoff) ? ", and no tuning is recommended" : "");
    if (setup->lists_times) {
        results_text_add(text, "To tune for the whole history, set `history-start: random`.");
        return;
    }
    // A statistical bound is tested only with the scenario's own faults.
    if (tradeoff->survey->points[tradeoff->balanced].n_bounds > 0) {
        results_text_add(text, "For random times, give the fault " RESULTS_RANDOM_TIME ".");
        return;
    }
    results_text_format(
        text, "For random times, use `recoup sweep` with --failure %s.",
        scenario_failure_info(has_type ? setup->failure : SCENARIO_FAILURE_KILLED)->word);
}

void tradeoff_describe_few_hits(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct results_hits hits = tradeoff_sampled_point(tradeoff)->faults.hits;
    const uint32_t needed = results_hits_runs_needed(hits);
    results_hits_describe_lack(hits, text);
    // A tuning grid doubles the runs that the user asks for.
    results_text_format(text, " (--runs %" PRIu32 ")",
                        survey->tuning > 0 && !survey->has_steps ? needed / 2 : needed);
}

static void describe_other_change(const char *path, const char *value, struct results_text *text)
{
    if (tradeoff_option_of(path, value) == NULL) {
        table_begin_sentence(text);
        results_text_add(text, "The recommended setting also needs ");
        results_shown(text, path);
        results_text_char(text, '=');
        results_shown(text, value);
        results_text_add(text,
                         scenario_path_is_setting(path) ? "." : ", which is not a Flink option.");
    }
}

static void describe_other_changes(const struct tradeoff *t, struct results_text *text)
{
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        const struct survey_setting *setting = &t->survey->points[t->balanced].settings[a];
        if (!tradeoff_changes_axis(t, a)) {
            continue;
        }
        describe_other_change(t->survey->axes[a].path, setting->text, text);
        for (uint32_t i = 0; i < setting->n_with; i++) {
            describe_other_change(setting->with[i].path, setting->with[i].text, text);
        }
    }
}

void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    describe_other_changes(tradeoff, text);
    table_end_note(text);
    // The tables mark the other points that a rule rejects.
    if (tradeoff->verdict == TRADEOFF_ALL_FLAGGED ||
        (balanced->flagged == NULL && balanced->unchecked && tradeoff->balanced != survey->fixed)) {
        survey_describe_flags(survey, balanced, text);
    }
}
