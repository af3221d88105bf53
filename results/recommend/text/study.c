// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup sweep`, and of `recoup recommend` without an objective.
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "models/version.h"
#include "results/recommend/text/parts.h"
#include "util/allocate.h"
#include "util/shown.h"

#define OWN_LEAD "For the scenario's "

// --- the headline --------------------------------------------------------------------------------

// Appends "size" or "size and storage": the conditions that have several values.
static void name_conditions(const struct survey *survey, const char *last_separator,
                            struct results_text *text)
{
    uint32_t left = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        left += survey->axes[a].is_condition && survey->axes[a].n_values > 1 ? 1 : 0;
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (survey->axes[a].is_condition && survey->axes[a].n_values > 1) {
            results_shown(text, survey_axis_title(&survey->axes[a]));
            left--;
            results_text_add(text, left > 1 ? ", " : left == 1 ? last_separator : "");
        }
    }
}

// Appends sentences on the shown condition, and names it unless the sweep has no conditions.
static void add_about_shown(const struct study *study, struct results_text *sentences,
                            struct results_text *text)
{
    const struct survey_condition *condition = &study->survey->conditions[study->shown];
    if (sentences->size > 0) {
        table_begin_sentence(text);
    }
    // The sentences on failures may have named it already.
    bool is_named = strstr(results_text_string(text), OWN_LEAD) != NULL;
    if (sentences->size > 0 && condition->label[0] != '\0' && !is_named) {
        results_text_add(text, condition->is_own ? OWN_LEAD : "For ");
        results_shown(text, condition->label);
        results_text_add(text, condition->is_own ? ": " : ", which the scenario does not have: ");
        sentences->data[0] = (char)tolower((unsigned char)sentences->data[0]);
    }
    results_text_add(text, results_text_string(sentences));
    results_text_release(sentences);
}

// The column "Failed" does not tell wrong output from a failure, so the worst case is named.
static void describe_wrong_output(const struct survey *survey, struct results_text *text)
{
    const struct survey_point *worst = NULL;
    uint64_t most = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (survey->points[i].outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > most) {
            worst = &survey->points[i];
            most = worst->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
        }
    }
    if (worst != NULL) {
        table_begin_sentence(text);
        results_text_add(text, "With ");
        results_shown(text, survey->conditions[worst->condition].label);
        results_text_add(text, ", ");
        results_outcomes_explain(&worst->outcomes, text);
        results_text_char(text, '.');
    }
}

void study_describe_failures(const struct study *study, struct results_text *text)
{
    struct results_text failures = {0};
    // The table of a sweep without settings has one row for each condition, with its failures.
    if (study->has_choice) {
        tradeoff_describe_failures(&study->tradeoffs[study->shown], &failures);
    } else if (study->survey->n_conditions > 1) {
        describe_wrong_output(study->survey, text);
    }
    add_about_shown(study, &failures, text);
    if (study->survey->has_held_fixes) {
        table_begin_sentence(text);
        results_text_add(
            text, "Fixes await your decision, and no row has them: a run that continues instead "
                  "of failing can commit rows twice (SINK-TWICE). `recoup advise` shows both "
                  "sides. To sweep with them, add this comment to the configuration: "
                  "\"# recoup: allow SINK-TWICE until YYYY-MM-DD, YOUR REASON\".");
    }
}

static const struct tradeoff *find_conclusive(const struct study *study, uint32_t *n)
{
    const struct tradeoff *first = NULL;
    *n = 0;
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        if (tradeoff_is_conclusive(&study->tradeoffs[c])) {
            first = first != NULL ? first : &study->tradeoffs[c];
            ++*n;
        }
    }
    return first;
}

static bool is_equally_good(const struct tradeoff *t, uint32_t axis, const char *value)
{
    bool is_good[SURVEY_GROUPS_MAX];
    uint32_t n_good = tradeoff_find_good_values(t, axis, is_good);
    for (uint32_t v = 0; n_good > 0 && v < t->survey->axes[axis].n_values; v++) {
        if (is_good[v] && strcmp(survey_stored_value(t->survey, axis, v), value) == 0) {
            return true;
        }
    }
    return false;
}

// One configuration may have to serve all conditions. With several settings, each one's equally
// good values hold only beside the recommended values of the others, so nothing is claimed.
static void describe_compromise(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    uint32_t axis = SURVEY_NONE;
    uint32_t n_settings = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (!tradeoff_is_given(&survey->axes[a]) && survey->axes[a].n_values > 1) {
            axis = a;
            n_settings++;
        }
    }
    // The largest value comes first, because it has the least I/O.
    for (uint32_t v = n_settings == 1 ? survey->axes[axis].n_values : 0; v-- > 0;) {
        const char *value = survey_stored_value(survey, axis, v);
        bool suits_all = true;
        for (uint32_t c = 0; suits_all && c < survey->n_conditions; c++) {
            suits_all =
                !study_has_runs(study, c) || is_equally_good(&study->tradeoffs[c], axis, value);
        }
        if (suits_all) {
            results_text_char(text, ' ');
            results_shown(text, survey->axes[axis].texts[v]);
            results_text_add(text, " is among the equally good values in all of them.");
            return;
        }
    }
}

static void describe_dependence(const struct study *study, struct results_text *text)
{
    uint32_t n = 0;
    const struct tradeoff *first = find_conclusive(study, &n);
    table_begin_sentence(text);
    if (n > 1) {
        results_text_add(text, study->agrees ? "The recommended setting does not depend on "
                                             : "The recommended setting depends on ");
        name_conditions(study->survey, study->agrees ? " or " : " and ", text);
        results_text_add(text, study->agrees ? ": " : ".");
    }
    if (n > 1 && study->agrees) {
        tradeoff_describe_values(first, text);
        results_text_char(text, '.');
    } else if (n > 1) {
        describe_compromise(study, text);
    }
    if (n < study->n_with_runs) {
        results_text_format(text,
                            "%sNothing is recommended in %" PRIu32 " of %" PRIu32 " conditions.",
                            n > 1 ? " " : "", study->n_with_runs - n, study->n_with_runs);
    }
}

// The conditions with the least and the most lost work.
static void describe_extremes(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    uint32_t ends[2] = {study->shown, study->shown};
    double means_ns[2] = {(double)INFINITY, -(double)INFINITY};
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        const struct tradeoff *t = &study->tradeoffs[c];
        if (study_has_runs(study, c)) {
            double mean_ns = t->survey->points[t->balanced].all[SURVEY_LOST_WORK].mean;
            ends[0] = mean_ns < means_ns[0] ? c : ends[0];
            ends[1] = mean_ns > means_ns[1] ? c : ends[1];
            means_ns[0] = fmin(means_ns[0], mean_ns);
            means_ns[1] = fmax(means_ns[1], mean_ns);
        }
    }
    for (int i = 0; ends[0] != ends[1] && i < 2; i++) {
        struct util_unit unit = util_slot_time_unit(means_ns[1]);
        results_text_format(text, "%s%s%s (", i == 0 && text->size > 0 ? " " : "",
                            i == 0 ? "Mean lost work ranges from " : " to ",
                            util_estimate_in(NULL, unit, means_ns[i], (double)NAN).text);
        results_shown(text, survey->conditions[ends[i]].label);
        results_text_add(text, i == 0 ? ")" : ").");
    }
}

static void describe_result(const struct study *study, struct results_text *text)
{
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    if (!study->has_choice) {
        describe_extremes(study, text);
    }
    if (!study->has_choice && !study_is_incomplete(study) &&
        study_varies_a_setting(study->survey)) {
        // As in a sample of both settings and conditions.
        table_begin_sentence(text);
        results_text_add(text, "Each condition has only one setting, so nothing is recommended.");
        return;
    }
    if (!study->has_choice || study_is_incomplete(study)) {
        tradeoff_describe_headline(shown, text);
        return;
    }
    if (study->n_with_runs > 1) {
        describe_dependence(study, text);
    }
    if (study->n_with_runs == 1 || study->survey->conditions[study->shown].is_own) {
        struct results_text headline = {0};
        tradeoff_describe_headline(shown, &headline);
        add_about_shown(study, &headline, text);
    } else {
        tradeoff_describe_gaps(study->survey, text);
    }
}

void study_describe_headline(const struct study *study, struct results_text *text)
{
    study_describe_unused_options(study->survey, text);
    describe_result(study, text);
    study_describe_bounds(study, text);
}

void study_describe_model(const struct survey *survey, struct results_text *text)
{
    if (survey->model != 0 && survey->model < MODEL_VERSION) {
        results_text_format(text,
                            "These results come from model version %" PRIu32 ", and this release "
                            "has version %u. For current results, run the sweep again into another "
                            "database.",
                            survey->model, (unsigned)MODEL_VERSION);
    }
}

void study_describe_notes(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    study_describe_idle_faults(survey, text);
    if (!study->has_choice) {
        table_begin_sentence(text);
        results_text_add(text,
                         "To choose among these values, give their axis \"role: setting\", or "
                         "add --minimize to `recoup recommend`.");
    } else if (study_has_options(study)) {
        tradeoff_describe_notes(&study->tradeoffs[study->shown], text);
    } else if (!study_is_incomplete(study)) {
        table_begin_sentence(text);
        results_text_add(text, "No options are printed, because the sweep lacks the scenario's own "
                               "value of ");
        name_conditions(survey, " and ", text);
        results_text_add(text, ". To select a condition, add --where to `recoup recommend`.");
    }
}

// --- known issues --------------------------------------------------------------------------------

// Leftover files cost only disk space, and a late flush only the work that it failed to record.
static bool has_effect(const struct survey_point *point, const struct results_violation *violation)
{
    if (violation->root == MODEL_ROOT_UNKNOWN || point->outcomes.causes.runs[violation->root] > 0) {
        return true;
    }
    if (results_is_late_flush(violation->root, violation->invariant)) {
        return point->causes[MODEL_CAUSE_NOT_RECORDED] >
               RESULTS_CLEAR_SHARE * point->all[SURVEY_LOST_WORK].mean;
    }
    return violation->root != MODEL_ROOT_LEFT_OVERS;
}

// Copies a point with only the violations to show, which are stored in `kept`.
static struct survey_point filter_violations(const struct survey_point *point, bool keeps_all,
                                             struct results_violation *kept)
{
    struct survey_point copy = *point;
    copy.violations = kept;
    copy.n_violations = 0;
    for (uint32_t i = 0; i < point->n_violations; i++) {
        if (keeps_all || has_effect(point, &point->violations[i])) {
            kept[copy.n_violations++] = point->violations[i];
        }
    }
    return copy;
}

static double count_affected(const struct survey_point *point, bool counts_all)
{
    uint32_t most = 0;
    for (uint32_t i = 0; !point->is_stopped && i < point->n_violations; i++) {
        if (point->violations[i].runs > most &&
            (counts_all || has_effect(point, &point->violations[i]))) {
            most = point->violations[i].runs;
        }
    }
    return most;
}

static void print_violations(const struct survey *survey, struct results_page *page)
{
    bool shows_all = page->style.verbose;
    const struct survey_point *most = NULL;
    struct results_text lines = {0};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        double n = count_affected(point, shows_all);
        if (n > 0 && (most == NULL || results_rank(results_outcomes_bad_share(&point->outcomes), n,
                                                   results_outcomes_bad_share(&most->outcomes),
                                                   count_affected(most, shows_all)) > 0)) {
            most = point;
        }
    }
    if (most == NULL) {
        return;
    }
    struct results_violation *kept = util_calloc(most->n_violations, sizeof(*kept));
    const struct survey_point shown = filter_violations(most, shows_all, kept);
    results_text_add(&lines, "Known issues at the most affected point (");
    results_shown(&lines, most->label);
    results_text_add(&lines, "):");
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &lines);
    survey_describe_violations(survey, &shown, &lines);
    results_violations_print(page, "", 2, &lines);
    free(kept);
}

// --- the screen ----------------------------------------------------------------------------------

void study_print(const struct study *study, const struct tradeoff_changes *changes,
                 struct results_page *page)
{
    const struct survey *survey = study->survey;
    struct results_text text = {0};
    struct sweep_tables tables;
    if (!sweep_tables_init(&tables, study, &page->style)) {
        util_out_of_memory();
    }
    study_describe_failures(study, &text);
    study_describe_headline(study, &text);
    results_text_format(&text, "%s%s", tables.warnings.size > 0 ? " " : "",
                        results_text_string(&tables.warnings));
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    tradeoff_print_resume(survey, page);
    sweep_tables_print(&tables, page);
    sweep_tables_release(&tables);
    study_describe_notes(study, &text);
    if (text.size > 0) {
        results_page_line(page);
        results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    }
    // A tuning sweep has fixed the known issues, and a violation can harm the output unnoticed.
    if (page->style.verbose || survey->tuning == 0) {
        print_violations(survey, page);
    }
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        if (changes->plan.findings[i].warning != NULL) {
            results_page_wrap(page, "", 0, RESULTS_YELLOW, changes->plan.findings[i].warning);
        }
    }
    hazard_print_changes(&changes->context, &changes->plan, page);
}
