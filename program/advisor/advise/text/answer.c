// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first lines of the advice: what to do, what that gains and costs, and what still goes wrong.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "advisor/advise/text/text.h"
#include "flink/hazards/check.h"
#include "flink/hazards/print.h"
#include "results/run/cut_off.h"
#include "util/shown.h"

#define NONE SCENARIO_FAILURE_NONE
#define DELAY RESULTS_COST_EFFECTIVE_DELAY
#define TYPES_NAMED_MAX 1u

struct share {
    char text[16];
};

// A share that is not zero never reads as zero.
static struct share share_of(double share)
{
    struct share words;

    (void)snprintf(words.text, sizeof(words.text), "%.*f%%", share > 0 && share < 0.095 ? 1 : 0,
                   share > 0 ? fmax(0.1, 100 * share) : 0);
    return words;
}

static const struct choice_cell *cell_of(const struct advice *advice, enum advice_row_id id,
                                         enum scenario_failure_type type)
{
    return &advice->rows[id].cells[type];
}

static double share_in(const struct choice_cell *cell, bool is_wrong)
{
    return choice_share(cell, is_wrong ? cell->wrong : cell->failed);
}

// --- what to do ----------------------------------------------------------------------------------

static void describe_action(const struct advice *advice, struct results_text *text)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    const bool disables =
        hazard_recovers(&(struct hazard_check){.context = &advice->job.context}) &&
        !hazard_recovers(&(struct hazard_check){.context = &context});
    const bool tunes = advice_has_tuning(advice) && advice->plan.n_findings > 0;
    uint32_t n_fixes = 0;

    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &advice->plan.findings[i];

        n_fixes += finding->hazard != hazard_find("TUNING") &&
                   hazard_plan_keeps(&advice->plan, &finding->fix);
    }
    if (n_fixes > 0) {
        results_text_format(text, "Apply %" PRIu32 " fix%s", n_fixes, n_fixes == 1 ? "" : "es");
    }
    if (disables) {
        results_text_add(text, n_fixes > 0 ? ", and disable job recovery" : "Disable job recovery");
    } else if (tunes) {
        results_text_format(text, "%s %s", n_fixes > 0 ? ", and set" : "Set", advice->tuned_values);
    }
    results_text_add(text, advice->plan.n_findings > 0 ? "." : "Keep the current options.");
}

static double mean_share(const struct advice *advice, enum advice_row_id id, bool is_wrong)
{
    double sum = 0;
    uint32_t n = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        sum += advice_has_type(advice, type) ? share_in(cell_of(advice, id, type), is_wrong) : 0;
        n += advice_has_type(advice, type);
    }
    return n > 0 ? sum / n : 0;
}

static void describe_gain(const struct advice *advice, const char *subject,
                          struct results_text *text)
{
    const enum results_cost lost = RESULTS_COST_LOST_WORK;
    const struct advice_effect *crash = &advice->effects[SCENARIO_FAILURE_KILLED];
    const double before = mean_share(advice, ADVICE_AS_WRITTEN, false);
    const double after = mean_share(advice, advice->chosen, false);
    const double wrong_before = mean_share(advice, ADVICE_AS_WRITTEN, true);
    const double wrong_after = mean_share(advice, advice->chosen, true);
    const struct results_difference *delay = &crash->change.costs[DELAY];
    // A job that never finishes loses little work only because it does little.
    const bool compares = crash->change.costs[lost].clear && advice_duration_ns(advice) > 0;
    const double old_ns = crash->current.costs[lost].mean;
    const double new_ns = crash->recommended.costs[lost].mean;
    const struct util_unit unit = advice_work_unit(advice);

    if (before > after) {
        // A monthly table has other shares.
        results_text_add(text, advice->rows[ADVICE_AS_WRITTEN].month.runs > 0
                                   ? " Across all failure types, failed runs of "
                                   : " Failed runs of ");
        results_shown(text, subject);
        results_text_format(text, " then fall from %s to %s.", share_of(before).text,
                            share_of(after).text);
    } else if (wrong_before > wrong_after &&
               strcmp(share_of(wrong_before).text, share_of(wrong_after).text) == 0) {
        results_text_format(text, " Wrong output stays at %s of the runs.",
                            share_of(wrong_after).text);
    } else if (wrong_before > wrong_after) {
        results_text_format(text, " Wrong output then falls from %s to %s of the runs.",
                            share_of(wrong_before).text, share_of(wrong_after).text);
    }
    results_text_format(
        text, " A JobManager crash %sloses %s of work",
        advice->plan.n_findings > 0 && before <= after && wrong_before <= wrong_after ? "then "
                                                                                      : "",
        util_estimate_in(NULL, unit, new_ns, (double)NAN).text);
    if (compares) {
        results_text_format(text, " instead of %s",
                            util_estimate_in(NULL, unit, old_ns, (double)NAN).text);
    }
    // More lost work needs its reason.
    if (compares && new_ns > old_ns && delay->clear && delay->mean < 0) {
        results_text_format(text, ", but delays the job by %s instead of %s",
                            results_mean(NULL, DELAY, &crash->recommended.costs[DELAY]).text,
                            results_mean(NULL, DELAY, &crash->current.costs[DELAY]).text);
    }
    results_text_char(text, '.');
}

// A job that fails early seems quick, so only a type without fewer failures counts.
static void describe_cost(const struct advice *advice, struct results_text *text)
{
    enum scenario_failure_type worst = NONE;
    double worst_ns = 0;
    char time[RESULTS_UNITS_SIZE];

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_difference *delay = &advice->effects[type].change.costs[DELAY];

        if (advice_has_type(advice, type) && delay->clear && delay->mean > worst_ns &&
            cell_of(advice, advice->chosen, type)->failed >=
                cell_of(advice, ADVICE_AS_WRITTEN, type)->failed) {
            worst = type;
            worst_ns = delay->mean;
        }
    }
    if (worst != NONE && worst_ns >= NS_PER_S) {
        results_text_format(text, " The cost is %s more delay %s.",
                            results_duration(time, llround(worst_ns / NS_PER_S) * NS_PER_S),
                            scenario_failure_occasion(worst).text);
    }
}

// --- what still goes wrong -----------------------------------------------------------------------

// Appends the most frequent known cause whose impact fits, in plain words before its name.
static void describe_cause(const struct results_outcomes *outcomes, bool is_wrong,
                           struct results_text *text)
{
    const struct hazard *found = NULL;
    uint32_t most = 0;

    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const struct hazard *hazard = hazard_of_root(root);

        if (hazard != NULL && outcomes->causes.runs[root] > most &&
            (hazard->impact == HAZARD_WRONG_OUTPUT) == is_wrong) {
            found = hazard;
            most = outcomes->causes.runs[root];
        }
    }
    if (found != NULL) {
        results_text_format(text, ": %s (%s)", found->title, found->name);
    }
}

// Names the type with the largest share, and counts the others.
static void describe_remaining(const struct advice *advice, bool is_wrong,
                               struct results_text *text)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;
    uint32_t n_types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const double share = share_in(cell_of(advice, advice->chosen, type), is_wrong);

        n_types += advice_has_type(advice, type) && share > 0;
        if (advice_has_type(advice, type) && share > largest) {
            worst = type;
            largest = share;
        }
    }
    if (n_types == 0) {
        return;
    }
    results_text_format(text, "%s%s of the runs still %s %s", text->size > 0 ? " " : "",
                        share_of(largest).text, is_wrong ? "have wrong output" : "fail",
                        scenario_failure_occasion(worst).text);
    if (n_types > TYPES_NAMED_MAX) {
        results_text_format(text, ", and some after %" PRIu32 " other failure type%s", n_types - 1,
                            n_types > 2 ? "s" : "");
    }
    describe_cause(&advice->effects[worst].recommended.outcomes, is_wrong, text);
    results_text_char(text, '.');
}

static void describe_late_runs(const struct advice *advice, struct results_text *text)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_summary *summary = &advice->effects[type].recommended;
        const double share = summary->deadline_missed / fmax(1, summary->outcomes.runs);

        worst = share > largest ? type : worst;
        largest = fmax(largest, share);
    }
    if (largest > 0) {
        results_text_format(text, "%s%s of the runs miss the deadline %s.",
                            text->size > 0 ? " " : "", share_of(largest).text,
                            scenario_failure_occasion(worst).text);
    }
}

// Such runs count as failed above, although the job might have finished.
static void describe_cut_off(const struct advice *advice, struct results_text *text)
{
    struct results_outcomes all = {0};
    struct results_text sentences = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        results_outcomes_merge(&all, &advice->effects[type].current.outcomes);
        results_outcomes_merge(&all, &advice->effects[type].recommended.outcomes);
    }
    results_cut_off_describe(&all, "some runs", &sentences);
    results_text_format(text, "%s%s", text->size > 0 && sentences.size > 0 ? " " : "",
                        results_text_string(&sentences));
    results_text_release(&sentences);
}

static void describe_added_wrong_output(const struct advice *advice, struct results_text *text)
{
    const enum scenario_failure_type type = advice_find_added_wrong_output(advice);

    if (type != SCENARIO_FAILURE_COUNT) {
        const struct choice_cell *after = cell_of(advice, advice->chosen, type);

        results_text_format(text,
                            "These options raise wrong output from %" PRIu32 " to %" PRIu32
                            " of %" PRIu32 " runs %s.",
                            cell_of(advice, ADVICE_AS_WRITTEN, type)->wrong, after->wrong,
                            after->runs, scenario_failure_occasion(type).text);
    }
}

// Nothing else matters if the job cannot even finish undisturbed.
static void describe_unfinished(const struct advice *advice, const char *subject,
                                struct results_text *text)
{
    const struct choice_cell *usual = cell_of(advice, advice->chosen, NONE);

    if (2 * usual->failed > usual->runs) {
        results_shown(text, subject);
        results_text_format(text, " fails in %s of its runs %s",
                            share_of(share_in(usual, false)).text,
                            scenario_count_kept_faults(&advice->job.scenario) > 0
                                ? "with its own faults alone, whatever the options"
                                : "without any failure, whatever the options");
        describe_cause(&advice->effects[NONE].recommended.outcomes, false, text);
        results_text_add(text, ". ");
    }
}

// --- what must be read first ---------------------------------------------------------------------

static const char *lead_of_blocker(const struct hazard *held_by)
{
    if (held_by == NULL) {
        return "Correct this first; the changes below do not fix it.";
    }
    if (held_by->loses_rows) {
        return "Job recovery stays off, because it can lose rows.";
    }
    return held_by->rules_out_recovery && held_by->impact == HAZARD_FAILED_JOB
               ? "Job recovery stays off, because a recovered job can fail or hang."
               : "Correct this first, and then repeat the command.";
}

// No figure shows these reasons for the changes, or these limits of the answer.
static void add_unmeasured(const struct advice *advice, struct document *document)
{
    const struct hazard_context *context = &advice->job.context;
    const struct hazard *rejection = hazard_of_root(advice->job.scenario.config.rejection);
    struct results_text text = {0};

    if (rejection != NULL) {
        results_text_format(&text, "With the current settings, Flink rejects the job: %s (%s). ",
                            rejection->title, rejection->name);
    }
    hazard_print_output_risks(context, &text);
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard *hazard = advice->plan.findings[i].hazard;

        if (hazard->rules_out_recovery && hazard->impact != HAZARD_WRONG_OUTPUT) {
            results_text_format(&text, "The runs do not show that %s (%s). ", hazard->title,
                                hazard->name);
        }
    }
    for (uint32_t i = 0; i < advice->changes.n_findings; i++) {
        if (advice_is_held_back(&advice->changes.findings[i].fix)) {
            results_text_add(&text, "The figures include changes that were not written. ");
            break;
        }
    }
    text.size -= text.size > 0; // the last space
    hazard_print_incomplete(config_missing(context->config), &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
}

static void add_warnings(const struct advice *advice, struct document *document)
{
    const struct scenario_overrides *overrides = advice->job.input.overrides;
    struct results_text text = {0};
    struct results_page page;

    if (overrides != NULL && overrides->text != NULL && advice->job.scenario.cluster == NULL) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST,
                        "Only the Flink options in the recorded job are known. For advice on your "
                        "cluster's configuration, pass it with --config: a file, or the URL of "
                        "the JobManager.");
    }
    for (uint32_t i = 0; i < advice->plan.n_findings + advice->risks.n_findings; i++) {
        const struct hazard_finding *finding =
            i < advice->plan.n_findings ? &advice->plan.findings[i]
                                        : &advice->risks.findings[i - advice->plan.n_findings];

        hazard_print_refuted(finding, &text);
        if (finding->warning != NULL) {
            results_text_format(&text, "%s%s", text.size > 0 ? " " : "", finding->warning);
        }
        document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    }
    results_page_init(&page, &text, &(struct results_style){.width = 80});
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (advice_is_blocking(advice, &advice->risks.findings[i])) {
            document_format(document, DOCUMENT_LEAD, DOCUMENT_SHORTEST, "%s",
                            lead_of_blocker(advice->risks.findings[i].held_by));
            hazard_print_finding(&advice->job.context, &advice->risks.findings[i], &page);
            advice_add_page(&page, DOCUMENT_SHORTEST, document);
        }
    }
}

static void describe_without_job(const struct advice *advice, struct results_text *text)
{
    hazard_print_output_risks(&advice->job.context, text);
    if (advice->plan.n_findings < advice->proposed.n_findings) {
        results_text_add(text,
                         "Fixes are withheld, because they can turn a failed job into one with "
                         "duplicate rows. With a job, Recoup measures that. To accept duplicates "
                         "instead, suppress the rule; `recoup help SINK-TWICE` shows how.");
    } else {
        results_text_add(text, advice->plan.n_findings > 0
                                   ? "These changes suit a batch job that takes less than a day."
                                   : "No change is recommended.");
    }
    hazard_print_incomplete(config_missing(advice->job.context.config), text);
    results_text_add(text, " Nothing was simulated. For advice on your job, name it too: recoup "
                           "advise JOB --config FILE.");
}

void advice_add_answer(const struct advice *advice, const char *subject, struct document *document)
{
    struct results_text text = {0};

    if (advice->job.input.path == NULL) {
        describe_without_job(advice, &text);
    } else if (advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs == 0) {
        document_format(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST,
                        "No recommendation, because the runs were interrupted.");
        return;
    } else {
        describe_unfinished(advice, subject, &text);
        describe_action(advice, &text);
        describe_gain(advice, subject, &text);
        describe_cost(advice, &text);
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
    describe_added_wrong_output(advice, &text);
    describe_remaining(advice, false, &text);
    describe_remaining(advice, true, &text);
    describe_late_runs(advice, &text);
    describe_cut_off(advice, &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    if (advice->job.input.path != NULL) {
        add_unmeasured(advice, document);
    }
    add_warnings(advice, document);
}
