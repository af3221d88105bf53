// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of a sweep. With stored advice, that gives the answer and the options. Otherwise the
// screen names the best row, and the command that gives the options.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/source_digest.h"
#include "experiment/run/cut_off.h"
#include "models/version.h"
#include "tuning/stored/original.h"
#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/shell.h"
#include "util/shown.h"

#define USUAL_RUNS 40u

// --- the answer ----------------------------------------------------------------------------------

static void describe_gap(const struct ranking *t, struct util_text *text)
{
    switch (t->gap) {
    case RANKING_EARLIER_RULE:
        util_text_add(text, "an earlier rule decided this sweep");
        break;
    case RANKING_INCOMPLETE:
        util_text_add(text, t->grid->is_interrupted
                                ? "the sweep has not ended"
                                : "runs are missing, as in a shard or after --where");
        break;
    case RANKING_NO_SETTINGS:
        util_text_add(text, "the sweep varies no setting");
        break;
    case RANKING_FEW_HITS:
        run_hits_describe_lack(ranking_sampled_point(t)->faults.hits, text);
        util_text_add(text, "; " RUN_HITS_REMEDY);
        break;
    case RANKING_NO_FAILURE:
        util_text_add(text, "no run met a failure; sweep with --failure crash");
        break;
    case RANKING_ALL_DROPPED:
        util_text_add(text, "every configuration is ruled out");
        break;
    case RANKING_NO_BEST_FILE:
        util_text_add(text, "each file is clearly worse than another in some condition");
        break;
    case RANKING_ONE_MOMENT:
        util_text_format(text,
                         "every run fails %s, which can make the worst value look best; sweep "
                         "with --failure crash",
                         t->setup.moment);
        break;
    case RANKING_NO_LOG:
        util_text_add(text,
                      t->grid->current != GRID_NONE &&
                              point_writes_log(&t->grid->points[t->grid->current]) &&
                              !point_writes_log(&t->grid->points[t->center])
                          ? "the fixes disable job recovery, so no event log is read"
                          : "without job recovery or high availability, no event log is read");
        break;
    case RANKING_FEW_RUNS:
        util_text_format(text,
                         "this choice needs %" PRIu32 " runs per configuration, not %" PRIu32
                         "; use --runs %" PRIu32,
                         t->runs_needed, t->grid->points[t->center].n_runs,
                         t->runs_needed > USUAL_RUNS ? t->runs_needed : USUAL_RUNS);
        break;
    case RANKING_UNTESTED_FIXES:
        util_text_add(text, "the sweep's fixes can add duplicate rows, which only recoup advise "
                            "measures");
        break;
    case RANKING_CHANGED_JOB:
        util_text_add(text, SELECTION_CHANGED_JOB);
        break;
    case RANKING_NO_GAP:
        break;
    }
}

void selection_describe_untuned(const struct selection *selection, struct util_text *text)
{
    util_text_add(text, "No setting is tuned, because ");
    describe_gap(&selection->rankings[selection->shown], text);
    util_text_char(text, '.');
}

bool selection_has_failing_best(const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    return t->fails_sweep && !t->grid->has_earlier_rule && !t->grid->has_fixes &&
           selection->comparison.grid == NULL && t->grid->points[t->best].outcomes.bad > 0;
}

static bool has_compared_files(const struct selection *selection)
{
    const enum ranking_gap gap = selection->rankings[selection->shown].gap;

    return selection->comparison.grid != NULL &&
           (gap == RANKING_NO_GAP || gap == RANKING_NO_BEST_FILE);
}

bool selection_opens_with_rows(const struct selection *selection)
{
    return !selection_has_advice(selection) || has_compared_files(selection) ||
           (!selection->grid->is_stepwise &&
            selection->rankings[selection->shown].gap == RANKING_NO_GAP);
}

void selection_describe_answer(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    if (has_compared_files(selection)) {
        comparison_describe_best(&selection->comparison, text);
    } else if (selection_has_failing_best(selection)) {
        util_text_add(text, "Fix the failures before you tune: in the best configuration, ");
        run_outcomes_explain(&t->grid->points[t->best].outcomes, text);
        util_text_char(text, '.');
    } else if (t->gap == RANKING_NO_SETTINGS && selection_describe_conditions(selection, text)) {
        util_text_add(text, " The sweep varies no setting, so it recommends none.");
    } else if (t->gap != RANKING_NO_GAP && (t->grid->is_sweep || t->grid->n_points > 1)) {
        util_text_add(text, "No recommendation, because ");
        describe_gap(t, text);
        util_text_char(text, '.');
    } else if (t->grid->n_points == 1 && !t->grid->is_advised) {
        grid_describe(t->grid->points, NULL, text);
    } else {
        selection_describe_best(selection, text);
    }
}

// No condition is a choice, so the one that ends badly most often stands for all.
static void add_worst_condition(const struct grid *grid, struct document *document)
{
    const struct grid_point *worst = NULL;
    struct util_text text = {0};
    double highest = 0;

    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        // The note on the fixes has the job without them.
        if (p->n_runs > 0 && !(grid->n_fixed_rules > 0 && p->is_current && !p->is_fixed) &&
            run_outcomes_bad_share(&p->outcomes) > highest) {
            highest = run_outcomes_bad_share(&p->outcomes);
            worst = p;
        }
    }
    if (worst != NULL) {
        util_text_add(&text, "With ");
        util_shown(&text, worst->label);
        util_text_add(&text, ", ");
        run_outcomes_explain(&worst->outcomes, &text);
        util_text_char(&text, '.');
        document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    }
}

static void add_bad_runs(const struct selection *selection, struct document *document)
{
    const uint32_t worst = selection_worst_condition(selection);
    const struct ranking *t = &selection->rankings[worst];
    const struct grid_point *center = &t->grid->points[t->center];
    struct util_text text = {0};

    if (ranking_count(center).bad == 0) {
        return;
    }
    util_text_add(&text,
                  t->best != GRID_NONE ? "In the best configuration" : "In one configuration");
    if (selection->n_with_runs > 1) {
        util_text_add(&text, " for ");
        util_shown(&text, selection->grid->conditions[worst].label);
    }
    util_text_add(&text, ", ");
    run_outcomes_explain(&center->outcomes, &text);
    util_text_char(&text, '.');
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
}

static void add_answer(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    struct util_text text = {0};

    selection_describe_fixes(selection, &text);
    if (t->gap == RANKING_NO_GAP && !selection_has_failing_best(selection)) {
        selection_describe_failing_value(selection, &text);
        selection_describe_effect(selection, &text);
    }
    selection_describe_answer(selection, &text);
    if (selection_has_failing_best(selection)) {
        document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
        selection_add_command(selection, document);
        return;
    }
    if (t->gap == RANKING_NO_GAP) {
        selection_describe_best_gain(selection, &text);
    } else if (t->gap == RANKING_EARLIER_RULE && t->best != GRID_NONE) {
        util_text_add(&text, " The configuration that it chose is marked as best.");
    }
    selection_describe_assumptions(selection, &text);
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
    if (t->gap == RANKING_NO_SETTINGS) {
        add_worst_condition(selection->grid, document);
    } else {
        add_bad_runs(selection, document);
    }
}

static void add_varied_answer(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    struct util_text text = {0};

    selection_describe_fixes(selection, &text);
    selection_describe_failing_value(selection, &text);
    selection_describe_effect(selection, &text);
    selection_describe_best(selection, &text);
    selection_describe_best_gain(selection, &text);
    selection_describe_assumptions(selection, &text);
    if (t->recommended != t->best && t->status == RANKING_CHANGE) {
        util_text_add(&text, " The advice below tries every failure type, and has other "
                             "options than that configuration.");
    } else if (t->recommended != t->best) {
        util_text_add(&text, " The advice below does not use that configuration.");
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
    add_bad_runs(selection, document);
}

static bool has_all_failure_types(const struct selection *selection)
{
    unsigned missing = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        missing |= scenario_failure_info(type)->action != NULL ? 1u << type : 0;
    }
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const struct grid_setup *setup = &selection->rankings[c].setup;

        missing &= setup->adds_failure ? ~(1u << setup->failure) : ~0u;
    }
    return missing == 0;
}

// `check` tests a limit under every failure type. Restarts, for example, add no duplicates after a
// crash, but do after a TaskManager loss.
static void describe_untested_limit(const struct selection *selection, struct util_text *text)
{
    const struct comparison *c = &selection->comparison;

    if (c->best != GRID_NONE && c->best != c->base && c->objections[c->best].limits_duplicates &&
        !has_all_failure_types(selection)) {
        util_text_add(text, " After another type of failure, it may exceed the limit on SINK-TWICE "
                            "and fail recoup check. Test that first with --failure all.");
    }
}

static void add_compared_answer(const struct selection *selection, struct document *document)
{
    struct util_text text = {0};

    comparison_describe_best(&selection->comparison, &text);
    describe_untested_limit(selection, &text);
    comparison_describe_reasons(&selection->comparison, &text);
    selection_describe_assumptions(selection, &text);
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
}

// --- notes ---------------------------------------------------------------------------------------

void selection_describe_staleness(const struct grid *grid, struct util_text *text)
{
    if (grid->model != 0 && grid->model < MODEL_VERSION) {
        util_text_format(text,
                         "These results come from model version %" PRIu32 ", and this release "
                         "has version %u. For current results, run the sweep again into another "
                         "database.",
                         grid->model, (unsigned)MODEL_VERSION);
    } else if (database_sources_differ(grid->source_digest)) {
        util_text_add(text, "These results come from a build with another source digest. For "
                            "current results, run the sweep again into another database.");
    } else if (grid->mixes_sources) {
        util_text_add(text, "These runs mix builds with different source digests, so "
                            "differences may come from the code.");
    } else if (grid->has_changed_job) {
        original_describe_change(grid, text);
    }
}

// Appends a warning for each reason to distrust the result, such as missing runs.
static void selection_add_warnings(const struct selection *selection, struct document *document)
{
    const struct grid *grid = selection->grid;
    const struct ranking *t = &selection->rankings[selection->shown];
    struct util_text text = {0};

    if (selection_has_advice(selection) && t->gap != RANKING_NO_GAP) {
        selection_describe_untuned(selection, &text);
        document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    }
    for (enum grid_broken b = GRID_CRASHED; b < GRID_BROKEN; b++) {
        if (grid->n_broken[b] > 0) {
            document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                            "%" PRIu64 " planned runs have no result: %s.", grid->n_broken[b],
                            grid_broken_name(b));
        }
    }
    if (grid->n_bugs > 0) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
                        "%" PRIu64 " runs violated an invariant without a known cause. This is a "
                        "bug in Recoup, and their results may be wrong.",
                        grid->n_bugs);
    }
    run_cut_off_describe(&grid->outcomes, "some runs", &text);
    document_add(document, DOCUMENT_WARNING,
                 grid->outcomes.has_early_cut ? DOCUMENT_ALWAYS : DOCUMENT_VERBOSE, NULL, &text);
}

static void add_common(const struct selection *selection, struct document *document)
{
    const struct grid *grid = selection->grid;
    struct util_text text = {0};

    if (selection->common == GRID_NONE) {
        return;
    }
    util_text_add(&text, grid->has_earlier_rule
                             ? "The setting that the earlier release chose for all conditions has "
                             : "One setting for all conditions has ");
    ranking_describe_values(selection->pooled, &selection->pooled->points[selection->common], NULL,
                            " ", &text);
    if (grid->has_earlier_rule) {
        util_text_char(&text, '.');
        document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
        return;
    }
    util_text_add(&text, ". For its results, run:");
    document_add(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, NULL, &text);
    util_text_add(&text, "recoup recommend ");
    util_shell_file(&text, grid->database.path);
    for (const struct grid_axis *a = grid->axes; a < grid->axes + grid->n_axes; a++) {
        if (a->is_condition && a->n_values > 1) {
            util_text_add(&text, " --across ");
            util_shell_word(&text, a->name);
        }
    }
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, NULL, &text);
}

static void add_notes(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid_point *center = &t->grid->points[t->center];
    struct util_text text = {0};

    selection_add_other_effects(selection, document);
    if (t->gap == RANKING_NO_SETTINGS && selection->n_with_runs > 1) {
        selection_explain_conditions(selection, document);
    }
    selection_add_linked(selection, document);
    selection_add_fixes(selection, document);
    if (selection->grid->is_stepwise && !selection_has_advice(selection)) {
        // It names the values that were not simulated.
        util_shown(&text, selection->grid->about);
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "About", &text);
    }
    add_common(selection, document);
    for (uint32_t i = 0; text.size == 0 && i <= selection->grid->n_points; i++) {
        const struct grid_point *point = i == 0 ? center : &selection->grid->points[i - 1];

        if (run_backlog_matters(&point->backlog)) {
            run_backlog_describe(&point->backlog, i == 0 ? "" : " for some configurations", &text);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Storage", &text);
    selection_describe_unused_options(selection->grid, &text);
    selection_describe_bounds(selection, &text);
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Note", &text);
    selection_describe_idle_faults(selection->grid, &text);
    document_add(document, DOCUMENT_NOTE,
                 selection_has_often_idle_fault(selection->grid) ? DOCUMENT_ALWAYS
                                                                 : DOCUMENT_VERBOSE,
                 "Faults", &text);
}

// The verdict on an advice covers all failure types.
static void describe_coverage(const struct selection *selection, struct util_text *text)
{
    if (selection->advice.screen.n_blocks == 0 && !has_all_failure_types(selection)) {
        const struct ranking *t = &selection->rankings[selection->shown];
        const uint32_t n_runs = t->grid->points[t->center].n_runs;

        if (t->gap == RANKING_FEW_RUNS) {
            util_text_format(text, " That covers only %" PRIu32 " run%s with ", n_runs,
                             n_runs == 1 ? "" : "s");
        } else {
            util_text_add(text, " That covers only runs with ");
        }
        selection_describe_failure(selection, text);
        util_text_add(text, "; recoup check tries all failure types.");
    }
}

// While the user must decide, nothing is advised.
static const char *describe_pass(const struct selection *selection)
{
    if (selection->advice.screen.n_blocks == 0) {
        return selection->rankings[selection->shown].best != GRID_NONE
                   ? "The best configuration passes."
               : selection->grid->has_fixes ? "Every configuration with the fixes passes."
                                            : "Every configuration passes.";
    }
    if (selection->grid->has_earlier_rule) {
        return selection->advice.status == RANKING_NONE
                   ? "That release advised no change, and passed the current options."
                   : "That release passed the options that it advised.";
    }
    return selection_status(selection) == RANKING_NONE ? "The current options pass."
                                                       : "The advised options pass.";
}

static void add_result(const struct selection *selection, struct document *document)
{
    const struct run_judgement *result = &selection->result;
    const struct grid *grid = selection->grid;
    struct util_text text = {0};

    if (!grid->is_sweep || grid->is_selection || grid->is_sensitivity) {
        return;
    }
    if (!selection->is_judged) {
        util_text_add(&text, "Not judged.");
        util_text_add(&text, grid->has_earlier_rule ? ""
                                                    : " Repeat the sweep's command with the "
                                                      "complete database as --db.");
    } else if (run_judgement_verdict(result) == UTIL_FAIL) {
        util_text_format(&text, "Fail: %s.", run_judgement_first(result, RUN_REASON));
        util_text_add(&text, selection_has_advice(selection)
                                 ? " CI fails until you fix that, or accept it in a file."
                                 : "");
        describe_coverage(selection, &text);
    } else if (run_judgement_verdict(result) == UTIL_CANNOT_TELL) {
        util_text_format(&text, "Cannot tell: %s.", run_judgement_first(result, RUN_DOUBT));
    } else if (selection->blames_fixes) {
        util_text_format(&text, "Pass, because only the sweep's fixes cause this: %s.",
                         run_judgement_first(result, RUN_WARNING));
        describe_coverage(selection, &text);
    } else {
        util_text_add(&text, describe_pass(selection));
        describe_coverage(selection, &text);
        if (run_judgement_first(result, RUN_WARNING) != NULL) {
            util_text_format(&text, " Risk: %s.", run_judgement_first(result, RUN_WARNING));
        }
    }
    if (grid->lacks_job && !grid->has_changed_job) {
        util_text_add(&text, " The job's files were not found, so Recoup could not check whether "
                             "they have changed since.");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Result", &text);
}

static void add_comparisons(const struct selection *selection, struct document *document)
{
    if (selection->comparison.grid != NULL) {
        comparison_add_tables(&selection->comparison, document);
    } else {
        selection_add_tables(selection, document);
    }
    add_notes(selection, document);
    selection_add_timeouts(selection, document);
}

void selection_add_evidence(const struct selection *selection, struct document *document)
{
    selection_add_warnings(selection, document);
    add_comparisons(selection, document);
}

// The blocks of the stored advice that precede its options, unless the rows give the answer.
static uint32_t count_leading(const struct selection *selection)
{
    return selection_opens_with_rows(selection) ? 0 : selection->advice.n_leading;
}

// Most readers stop after the first paragraph, and the line with the result comes last.
static void add_verdict(const struct selection *selection, struct document_block *answer)
{
    const enum util_verdict verdict = run_judgement_verdict(&selection->result);
    struct util_text text = {0};

    // The answer says itself that runs are missing, or that an earlier rule has decided.
    if (!selection->is_judged || selection_is_incomplete(selection) ||
        selection->grid->has_earlier_rule || verdict == UTIL_PASS) {
        return;
    }
    util_text_add(&text, answer->text);
    run_judgement_conclude(&selection->result, selection_has_failing_best(selection), &text);
    free(answer->text);
    answer->text = util_strdup(util_text_string(&text));
    util_text_release(&text);
}

static void add_opening(const struct selection *selection, struct document *document)
{
    const uint32_t first = document->n_blocks;

    if (has_compared_files(selection)) {
        add_compared_answer(selection, document);
    } else if (!selection_has_advice(selection)) {
        add_answer(selection, document);
    } else if (selection_opens_with_rows(selection)) {
        add_varied_answer(selection, document);
    } else {
        document_append(document, &selection->advice.screen, 0, count_leading(selection));
    }
    for (uint32_t i = first; i < document->n_blocks; i++) {
        if (document->blocks[i].kind == DOCUMENT_ANSWER) {
            add_verdict(selection, &document->blocks[i]);
            break;
        }
    }
    selection_add_warnings(selection, document);
}

static void add_actions(const struct selection *selection, struct document *document)
{
    const struct document *advice = &selection->advice.screen;
    const bool is_old = advice->n_blocks > 0 && !selection_has_advice(selection);

    if (is_old) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS,
                        "The release that made this sweep also gave advice. These are its figures. "
                        "Its options are not shown, because old advice can be harmful.%s",
                        selection->advice.asks_to_decide
                            ? " It asked whether duplicate rows are acceptable. Choice 1 accepts "
                              "them."
                            : "");
    }
    document_append(document, advice, count_leading(selection), advice->n_blocks);
    // After the command, the old verdict would seem to be that of today's advice.
    if (is_old) {
        add_result(selection, document);
    }
    if (!selection_has_failing_best(selection)) {
        selection_add_command(selection, document);
    }
    if (!is_old) {
        add_result(selection, document);
    }
}

// A terminal shows the end of a long screen, so the options come last.
void selection_document(const struct selection *selection, struct document *document)
{
    add_opening(selection, document);
    add_comparisons(selection, document);
    add_actions(selection, document);
}

uint32_t selection_report_document(const struct selection *selection, struct document *document)
{
    add_opening(selection, document);
    const uint32_t n_opening = document->n_blocks;

    add_actions(selection, document);
    // Without options to paste, the chart is what the reader came for.
    const bool has_options =
        selection_has_advice(selection) || selection_has_own_options(selection);
    const uint32_t n_leading = has_options ? document->n_blocks : n_opening;

    add_comparisons(selection, document);
    return n_leading;
}
