// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of a sweep. With stored advice, that gives the answer and the options. Otherwise the
// screen names the best row, and the command that gives the options.
#include <inttypes.h>
#include <string.h>

#include "models/version.h"
#include "results/database/source_digest.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/text/text.h"
#include "results/run/cut_off.h"
#include "scenarios/loader/vocabulary.h"
#include "util/shell.h"
#include "util/shown.h"

#define COMMAND_VALUES_MAX 12u // of an axis that a command lists

// --- the answer ----------------------------------------------------------------------------------

static void describe_gap(const struct tradeoff *t, struct results_text *text)
{
    switch (t->gap) {
    case TRADEOFF_EARLIER_RULE:
        results_text_add(text, "an earlier rule decided this sweep");
        break;
    case TRADEOFF_INCOMPLETE:
        results_text_add(text, t->survey->is_interrupted
                                   ? "the sweep has not ended"
                                   : "runs are missing, as in a shard or after --where");
        break;
    case TRADEOFF_NO_SETTINGS:
        results_text_add(text, "the sweep varies no setting");
        break;
    case TRADEOFF_FEW_HITS:
        results_hits_describe_lack(tradeoff_sampled_point(t)->faults.hits, text);
        results_text_add(text, " (--runs)");
        break;
    case TRADEOFF_NO_FAILURE:
        results_text_add(text, "no run met a failure; add --failure crash");
        break;
    case TRADEOFF_ALL_DROPPED:
        results_text_add(text, "every row is ruled out");
        break;
    case TRADEOFF_ONE_MOMENT:
        results_text_format(text,
                            "every run fails %s, which can make the worst value look best; add "
                            "--failure crash",
                            t->setup.moment);
        break;
    case TRADEOFF_UNMEASURED:
        results_text_add(text, "the other failure types have not run; repeat the sweep's command "
                               "with this database as --db");
        break;
    case TRADEOFF_NO_GAP:
        break;
    }
}

void study_describe_untuned(const struct study *study, struct results_text *text)
{
    results_text_add(text, "No setting is tuned, because ");
    describe_gap(&study->tradeoffs[study->shown], text);
    results_text_char(text, '.');
}

static const struct document_block *find_answer(const struct document *document)
{
    for (uint32_t i = 0; i < document->n_blocks; i++) {
        if (document->blocks[i].kind == DOCUMENT_ANSWER) {
            return &document->blocks[i];
        }
    }
    return NULL;
}

// A sweep file without fixes can only choose between rows that all have the job's known issues.
static bool has_failing_best(const struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];

    return study->advice.screen.n_blocks == 0 && t->fails_sweep && !t->survey->has_fixes &&
           t->survey->points[t->best].outcomes.bad > 0;
}

bool study_opens_with_rows(const struct study *study)
{
    return study->advice.screen.n_blocks == 0 ||
           (!study->survey->is_stepwise && study->tradeoffs[study->shown].gap == TRADEOFF_NO_GAP);
}

void study_describe_answer(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct document_block *advised = find_answer(&study->advice.screen);

    if (advised != NULL) {
        const char *end = strstr(advised->text, ". ");

        results_text_bytes(text, advised->text,
                           end != NULL ? (size_t)(end + 1 - advised->text) : strlen(advised->text));
    } else if (has_failing_best(study)) {
        results_text_add(text, "Fix the failures before you tune: in the best row, ");
        results_outcomes_explain(&t->survey->points[t->best].outcomes, text);
        results_text_char(text, '.');
    } else if (t->gap == TRADEOFF_NO_SETTINGS && study_describe_conditions(study, text)) {
        results_text_add(text, " The sweep varies no setting, so it recommends none.");
    } else if (t->gap != TRADEOFF_NO_GAP && (t->survey->is_sweep || t->survey->n_points > 1)) {
        results_text_add(text, "No recommendation, because ");
        describe_gap(t, text);
        results_text_char(text, '.');
    } else if (t->survey->n_points == 1) {
        survey_describe(t->survey->points, NULL, text);
    } else {
        study_describe_best(study, text);
    }
}

void study_describe_advised_effect(const struct study *study, struct results_text *text)
{
    const struct document_block *advised = find_answer(&study->advice.screen);
    const char *end = advised != NULL ? strstr(advised->text, ". ") : NULL;

    while (end != NULL) {
        const char *start = end + 2;

        end = strstr(start, ". ");
        results_text_bytes(text, start, end != NULL ? (size_t)(end + 1 - start) : strlen(start));
        results_text_char(text, '\n');
    }
}

// No condition is a choice, so the one that ends badly most often stands for all.
static void add_worst_condition(const struct survey *survey, struct document *document)
{
    const struct survey_point *worst = NULL;
    struct results_text text = {0};
    double highest = 0;

    for (const struct survey_point *p = survey->points; p < survey->points + survey->n_points;
         p++) {
        if (p->n_runs > 0 && results_outcomes_bad_share(&p->outcomes) > highest) {
            highest = results_outcomes_bad_share(&p->outcomes);
            worst = p;
        }
    }
    if (worst != NULL) {
        results_text_add(&text, "With ");
        results_shown(&text, worst->label);
        results_text_add(&text, ", ");
        results_outcomes_explain(&worst->outcomes, &text);
        results_text_char(&text, '.');
        document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    }
}

static void add_bad_runs(const struct tradeoff *t, struct document *document)
{
    const struct choice_cell cell = tradeoff_count(&t->survey->points[t->center]);
    const struct results_outcomes *outcomes = &t->survey->points[t->center].outcomes;
    struct results_text text = {0};

    if (cell.bad == 0) {
        return;
    }
    results_text_add(&text, t->best != SURVEY_NONE ? "In the best row, " : "In one row, ");
    results_outcomes_explain(outcomes, &text);
    results_text_char(&text, '.');
    if (cell.wrong > outcomes->counts[MODEL_OUTCOME_WRONG_OUTPUT]) {
        results_text_format(&text,
                            " With the failed runs that left rows, %" PRIu32 " have wrong output.",
                            cell.wrong);
    }
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
}

static void add_answer(const struct study *study, struct document *document)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct results_text text = {0};

    study_describe_answer(study, &text);
    if (has_failing_best(study)) {
        document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
        study_add_command(study, document);
        return;
    }
    if (t->gap == TRADEOFF_NO_GAP) {
        study_describe_best_gain(study, &text);
    } else if (t->gap == TRADEOFF_EARLIER_RULE && t->best != SURVEY_NONE) {
        results_text_add(&text, " The row that it chose is marked as best.");
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
    if (t->gap == TRADEOFF_NO_SETTINGS) {
        add_worst_condition(study->survey, document);
    } else {
        add_bad_runs(t, document);
    }
}

static void add_varied_answer(const struct study *study, struct document *document)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct results_text text = {0};

    study_describe_best(study, &text);
    study_describe_best_gain(study, &text);
    if (t->recommended != t->best && t->recommended != t->survey->current) {
        results_text_add(&text, " The advice below tries every failure type, and has other "
                                "options than that row.");
    } else if (t->recommended != t->best) {
        results_text_add(&text, " The advice below does not use that row.");
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
    add_bad_runs(t, document);
}

// --- the command ---------------------------------------------------------------------------------

static void add_argument(const char *option, const char *path, const char *values,
                         struct results_text *text)
{
    struct results_text word = {0};
    const char *name = scenario_option_short_name(path);

    results_shown(&word, name != NULL ? name : path);
    results_text_char(&word, '=');
    results_shown(&word, values);
    results_text_format(text, " --%s ", option);
    results_shell_word(text, results_text_string(&word));
    results_text_release(&word);
}

static void add_failure(const struct tradeoff *t, struct results_text *text)
{
    if (t->survey->changes_faults && t->setup.failure < SCENARIO_FAILURE_SCENARIO &&
        t->setup.failure != SCENARIO_FAILURE_KILLED && t->setup.failure != SCENARIO_FAILURE_NONE) {
        results_text_format(text, " --failure %s", scenario_failure_info(t->setup.failure)->word);
    }
}

// Lists the settings of the sweep again, or those of its best row, each behind `option`.
static void add_settings(const struct tradeoff *t, const char *option, bool has_all,
                         struct results_text *text)
{
    const struct survey *survey = t->survey;

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        const struct survey_point *center = &survey->points[t->center];
        const bool lists_all = has_all && axis->n_values <= COMMAND_VALUES_MAX;
        struct results_text values = {0};

        if (!tradeoff_is_set(survey, center, a) ||
            (!has_all && survey->fixed != SURVEY_NONE &&
             survey->points[survey->fixed].values[a] == center->values[a])) {
            continue;
        }
        for (uint32_t v = 0; v < axis->n_values; v++) {
            if (lists_all || v == center->values[a]) {
                results_text_format(&values, "%s%s", values.size > 0 ? "," : "",
                                    survey_stored_value(survey, a, v));
            }
        }
        add_argument(option, axis->path, results_text_string(&values), text);
        for (uint32_t k = 0; k < center->settings[a].n_with; k++) {
            add_argument(option, center->settings[a].with[k].path, center->settings[a].with[k].text,
                         text);
        }
        results_text_release(&values);
    }
}

void study_describe_command(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct survey *survey = t->survey;

    if (study->advice.screen.n_blocks > 0 || !survey->is_sweep) {
        return;
    }
    if (t->gap == TRADEOFF_EARLIER_RULE) {
        original_command(survey, "sweep", text);
        if (!survey->is_stepwise) {
            add_settings(t, "vary", true, text);
        }
        add_failure(t, text);
    } else if (study_has_own_options(study)) {
        original_command(survey, "advise", text);
        add_settings(t, "set", false, text);
        results_text_add(text, " --no-tune");
    } else if (t->gap == TRADEOFF_NO_GAP && t->best == survey->fixed) {
        original_command(survey, "advise", text);
    } else if (t->gap == TRADEOFF_NO_GAP) {
        original_command(survey, "sweep", text);
        add_settings(t, "vary", false, text);
        add_failure(t, text);
    }
}

void study_add_command(const struct study *study, struct document *document)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct results_text command = {0};
    const char *lead = t->gap == TRADEOFF_EARLIER_RULE ? "For today's advice, sweep again:"
                       : study_has_own_options(study)
                           ? "They have met only the sweep's failures. Once they are set, this "
                             "command tries the other types, and prints any further fixes:"
                       : has_failing_best(study)
                           ? "This command prints the fixes:"
                           : "This command also tries the other failure types and the fixes of "
                             "known issues, and prints the options to paste:";

    study_add_own_options(study, document);
    study_describe_command(study, &command);
    if (t->gap == TRADEOFF_INCOMPLETE && t->survey->resume_command[0] != '\0') {
        lead = "To resume the sweep, run:";
        results_shown(&command, t->survey->resume_command);
    }
    if (command.size > 0) {
        document_format(document, DOCUMENT_LEAD, DOCUMENT_SHORTEST, "%s", lead);
    }
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_SHORTEST, NULL, &command);
}

// --- notes ---------------------------------------------------------------------------------------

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

// Appends a warning for each reason to distrust the result, such as missing runs.
static void study_add_warnings(const struct study *study, struct document *document)
{
    const struct survey *survey = study->survey;
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct results_text text = {0};

    if (study->advice.screen.n_blocks > 0 && t->gap != TRADEOFF_NO_GAP) {
        study_describe_untuned(study, &text);
        document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    }
    for (enum survey_broken b = SURVEY_CRASHED; b < SURVEY_BROKEN; b++) {
        if (survey->n_broken[b] > 0) {
            document_format(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST,
                            "%" PRIu64 " planned runs have no result: %s.", survey->n_broken[b],
                            survey_broken_name(b));
        }
    }
    if (survey->n_bugs > 0) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST,
                        "%" PRIu64 " runs violated an invariant without a known cause. This is a "
                        "bug in Recoup, and their results may be wrong.",
                        survey->n_bugs);
    }
    results_cut_off_describe(&survey->outcomes, "some runs", &text);
    document_add(document, DOCUMENT_WARNING,
                 survey->outcomes.has_early_cut ? DOCUMENT_SHORTEST : DOCUMENT_VERBOSE, NULL,
                 &text);
}

static void add_common(const struct study *study, struct document *document)
{
    const struct survey *survey = study->survey;
    struct results_text text = {0};

    if (study->common == SURVEY_NONE) {
        return;
    }
    results_text_add(&text, "One setting for all conditions has ");
    tradeoff_describe_values(study->pooled, &study->pooled->points[study->common], NULL, " ",
                             &text);
    results_text_add(&text, ". For its results, run:");
    document_add(document, DOCUMENT_LEAD, DOCUMENT_SHORTEST, NULL, &text);
    results_text_add(&text, "recoup recommend ");
    results_shell_file(&text, survey->database.path);
    for (const struct survey_axis *a = survey->axes; a < survey->axes + survey->n_axes; a++) {
        if (a->is_condition && a->n_values > 1) {
            results_text_add(&text, " --across ");
            results_shell_word(&text, a->name);
        }
    }
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_SHORTEST, NULL, &text);
}

static void add_notes(const struct study *study, struct document *document)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct survey_point *center = &t->survey->points[t->center];
    struct results_text text = {0};

    study_add_linked(study, document);
    add_common(study, document);
    loss_describe_groups(center, &text);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_FULL, "Lost", &text);
    for (uint32_t i = 0; text.size == 0 && i <= study->survey->n_points; i++) {
        const struct survey_point *point = i == 0 ? center : &study->survey->points[i - 1];

        if (results_backlog_matters(&point->backlog)) {
            results_backlog_describe(&point->backlog, i == 0 ? "" : " for some rows", &text);
        }
    }
    document_add(document, DOCUMENT_NOTE,
                 results_backlog_matters(&center->backlog) ? DOCUMENT_SHORTEST : DOCUMENT_FULL,
                 "Storage", &text);
    study_describe_object_store(study, &text);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Storage", &text);
    study_describe_unused_options(study->survey, &text);
    study_describe_bounds(study, &text);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Note", &text);
    study_describe_idle_faults(study->survey, &text);
    document_add(document, DOCUMENT_NOTE,
                 study_has_often_idle_fault(study->survey) ? DOCUMENT_SHORTEST : DOCUMENT_VERBOSE,
                 "Faults", &text);
}

static void add_first_line(const char *lead, const struct results_text *lines,
                           struct results_text *text)
{
    const char *end = lines->size > 0 ? memchr(lines->data, '\n', lines->size) : NULL;

    if (end != NULL) {
        results_text_format(text, "%s: %.*s.", lead, (int)(end - lines->data), lines->data);
    }
}

static void add_result(const struct study *study, struct document *document)
{
    const struct results_judgement *result = &study->result;
    const struct survey *survey = study->survey;
    struct results_text text = {0};

    if (!survey->is_sweep || survey->is_selection || survey->is_sensitivity) {
        return;
    }
    if (!study->is_judged) {
        results_text_add(&text, "Not judged.");
        results_text_add(&text, survey->has_earlier_rule ? ""
                                                         : " Repeat the sweep's command with the "
                                                           "complete database as --db.");
    } else if (results_judgement_verdict(result) == UTIL_FAIL) {
        add_first_line("Fail", &result->reasons, &text);
    } else if (results_judgement_verdict(result) == UTIL_CANNOT_TELL) {
        add_first_line("Cannot tell", &result->doubts, &text);
    } else {
        results_text_add(&text, study->advice.screen.n_blocks > 0 ? "The advised options pass."
                                : study->tradeoffs[study->shown].best != SURVEY_NONE
                                    ? "The best row passes."
                                    : "Every row passes.");
        add_first_line(" Risk", &result->warnings, &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Result", &text);
}

void study_add_evidence(const struct study *study, struct document *document)
{
    study_add_warnings(study, document);
    study_add_tables(study, document);
    add_notes(study, document);
    study_add_timeouts(study, document);
}

void study_document(const struct study *study, struct document *document)
{
    const struct sweep_advice *advice = &study->advice;
    const uint32_t n_leading = study_opens_with_rows(study) ? 0 : advice->n_leading;

    if (advice->screen.n_blocks == 0) {
        add_answer(study, document);
    } else if (study_opens_with_rows(study)) {
        add_varied_answer(study, document);
    } else {
        document_append(document, &advice->screen, 0, n_leading);
    }
    study_add_evidence(study, document);
    if (advice->screen.n_blocks > 0) {
        document_append(document, &advice->screen, n_leading, advice->screen.n_blocks);
    }
    if (!has_failing_best(study)) {
        study_add_command(study, document);
    }
    add_result(study, document);
}

// A user who has listed a few values expects a row for each.
void study_print(const struct study *study, const struct document *document,
                 struct results_page *page)
{
    const bool is_shortened = study->survey->is_stepwise ||
                              (study->n_with_runs == 1 && sweep_has_sections(study->survey));

    document_print(document, is_shortened ? DOCUMENT_SCREEN_LINES : UINT32_MAX, page);
}
