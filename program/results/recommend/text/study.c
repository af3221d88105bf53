// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup sweep`, and of `recoup recommend` without an objective.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "models/version.h"
#include "results/database/source_digest.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/parts.h"
#include "util/allocate.h"
#include "util/shown.h"

void study_describe_staleness(const struct survey *survey, struct results_text *text)
{
    if (survey->model != 0 && survey->model < MODEL_VERSION) {
        results_text_format(text,
                            "These results come from model version %" PRIu32 ", and this release "
                            "has version %u. For current results, run the sweep again into another "
                            "database.",
                            survey->model, (unsigned)MODEL_VERSION);
    } else if (results_sources_differ(survey->source_digest)) {
        results_text_add(text, "These results come from a build with another source digest. For "
                               "current results, run the sweep again into another database.");
    } else if (survey->mixes_sources) {
        results_text_add(text, "These runs mix builds with different source digests, so "
                               "differences may come from the code.");
    } else {
        original_describe_change(survey, text);
    }
}

static void describe_options(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    if (!study->has_choice) {
        table_begin_sentence(text);
        results_text_add(text,
                         "To choose among these values, give their axis \"role: setting\", or "
                         "add --minimize to `recoup recommend`.");
    } else if (study_has_options(study)) {
        tradeoff_describe_notes(&study->tradeoffs[study->shown], text);
    } else if (!study_is_incomplete(study) && study_status(study) == RECOMMENDATION_NONE &&
               survey->n_conditions > 1) {
        table_begin_sentence(text);
        results_text_add(text, "No options are printed, because the sweep lacks the scenario's own "
                               "value of ");
        table_name_conditions(survey, ", ", " and ", text);
        results_text_add(text, ". To select a condition, add --where to `recoup recommend`.");
    }
}

void study_describe_notes(const struct study *study, struct results_text *text)
{
    study_describe_idle_faults(study->survey, text);
    describe_options(study, text);
}

// --- known issues --------------------------------------------------------------------------------

// Leftover files cost only disk space, and a late flush only the work that it failed to record.
// An issue is named once, unless `screen`, the text so far, is NULL.
static bool needs_mention(const struct survey_point *point,
                          const struct results_violation *violation, const char *screen)
{
    if (screen == NULL || violation->root == MODEL_ROOT_UNKNOWN) {
        return true;
    }
    const struct hazard *rule = hazard_of_root(violation->root);
    if (rule != NULL && strstr(screen, rule->name) != NULL) {
        return false;
    }
    // The tables have weighed an issue of a swept value, and its general remedy could contradict
    // them. The plain fix for a current value is still needed.
    if (point->outcomes.causes.runs[violation->root] > 0) {
        return point->flagged == NULL ||
               model_root_cause_named(point->flagged->name) != violation->root ||
               (point->is_current && !point->flagged->is_manual);
    }
    if (results_is_late_flush(violation->root, violation->invariant)) {
        return point->causes[MODEL_CAUSE_NOT_RECORDED] >
               RESULTS_CLEAR_SHARE * point->all[SURVEY_LOST_WORK].mean;
    }
    return violation->root != MODEL_ROOT_LEFT_OVERS;
}

// Copies a point with only the violations to show, which are stored in `kept`.
static struct survey_point filter_violations(const struct survey_point *point, const char *screen,
                                             struct results_violation *kept)
{
    struct survey_point copy = *point;
    copy.violations = kept;
    copy.n_violations = 0;
    for (uint32_t i = 0; i < point->n_violations; i++) {
        if (needs_mention(point, &point->violations[i], screen)) {
            kept[copy.n_violations++] = point->violations[i];
        }
    }
    return copy;
}

static double count_affected(const struct survey_point *point, const char *screen)
{
    uint32_t most = 0;
    for (uint32_t i = 0; !point->is_stopped && i < point->n_violations; i++) {
        if (point->violations[i].runs > most &&
            needs_mention(point, &point->violations[i], screen)) {
            most = point->violations[i].runs;
        }
    }
    return most;
}

static bool affects_all_alike(const struct survey *survey, const struct survey_point *most,
                              const char *screen)
{
    bool is_alike = true;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        is_alike &=
            point->n_runs == 0 || (point->outcomes.bad == most->outcomes.bad &&
                                   count_affected(point, screen) >= count_affected(most, screen));
    }
    return is_alike;
}

static void print_violations(const struct survey *survey, struct results_page *page)
{
    char *screen = page->style.verbose ? NULL : util_strdup(results_text_string(page->text));
    const struct survey_point *most = NULL;
    struct results_text lines = {0};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        double n = count_affected(point, screen);
        if (n > 0 && (most == NULL || results_rank(results_outcomes_bad_share(&point->outcomes), n,
                                                   results_outcomes_bad_share(&most->outcomes),
                                                   count_affected(most, screen)) > 0)) {
            most = point;
        }
    }
    if (most == NULL) {
        free(screen);
        return;
    }
    struct results_violation *kept = util_calloc(most->n_violations, sizeof(*kept));
    const struct survey_point shown = filter_violations(most, screen, kept);
    if (affects_all_alike(survey, most, screen)) {
        results_text_add(&lines, "Known issues, at every point:");
    } else {
        results_text_add(&lines, "Known issues, at the point that they affect most (");
        results_shown(&lines, most->label);
        results_text_add(&lines, "):");
    }
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &lines);
    survey_describe_violations(survey, &shown, &lines);
    results_violations_print(page, "", 2, &lines);
    free(kept);
    free(screen);
}

// --- the screen ----------------------------------------------------------------------------------

void study_print(const struct study *study, const struct tradeoff_changes *changes,
                 struct results_page *page)
{
    const struct survey *survey = study->survey;
    struct results_text text = {0};
    struct sweep_answer answer;
    struct sweep_tables tables;
    if (!sweep_tables_init_screen(&tables, study, &page->style)) {
        util_out_of_memory();
    }
    sweep_answer_init(&answer, study, changes, &tables);
    sweep_answer_print(&answer, survey, page);
    sweep_answer_release(&answer);
    sweep_tables_print(&tables, page);
    sweep_tables_release(&tables);
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        const char *warning = changes->plan.findings[i].warning;
        // An advised fix has passed the test for wrong output, so nothing is left to decide.
        if (warning != NULL && strcmp(warning, HAZARD_DUPLICATES_DECISION) != 0) {
            results_page_line(page);
            results_page_wrap(page, "", 0, RESULTS_YELLOW, warning);
        }
    }
    hazard_print_brief_changes(&changes->context, &changes->plan, page);
    study_print_missing_test(study, changes, page);
    if (page->style.verbose || study_has_often_idle_fault(survey)) {
        study_describe_idle_faults(survey, &text);
    }
    describe_options(study, &text);
    table_end_note(&text);
    table_print_lines("", results_text_string(&text), page);
    results_text_release(&text);
    // A tuning sweep has fixed the known issues, and a violation can harm the output unnoticed.
    if (page->style.verbose || !survey->adds_current) {
        print_violations(survey_unpooled(survey), page);
    }
}
