// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answer of the advice, and the warnings that must be read together with it.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "experiment/run/cut_off.h"
#include "hazards/print.h"
#include "util/shown.h"

#define NONE SCENARIO_FAILURE_NONE

// --- the limits of the figures -------------------------------------------------------------------

static void describe_late_runs(const struct advice *advice, struct util_text *text)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct run_summary *summary = &advice->effects[type].recommended;
        const double share = summary->deadline_missed / fmax(1, summary->outcomes.runs);

        worst = share > largest ? type : worst;
        largest = fmax(largest, share);
    }
    if (largest > 0) {
        const bool is_hit =
            worst == SCENARIO_FAILURE_SCENARIO && advice->rows[advice->chosen].has_hits;

        util_text_format(text, "%s%s of the runs miss the deadline %s.", text->size > 0 ? " " : "",
                         advice_percent(largest).text,
                         is_hit ? "if the history hits them"
                                : scenario_failure_occasion(worst).text);
    }
}

// Such runs count as failed above, although the job might have finished.
static void describe_cut_off(const struct advice *advice, struct util_text *text)
{
    struct run_outcomes all = {0};
    struct util_text sentences = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        run_outcomes_merge(&all, &advice->effects[type].current.outcomes);
        run_outcomes_merge(&all, &advice->effects[type].recommended.outcomes);
    }
    run_cut_off_describe(&all, "some runs", &sentences);
    util_text_format(text, "%s%s", text->size > 0 && sentences.size > 0 ? " " : "",
                     util_text_string(&sentences));
    util_text_release(&sentences);
}

// --- what must be read first ---------------------------------------------------------------------

static const char *lead_of_blocker(const struct hazard *held_by)
{
    if (held_by == NULL) {
        return "Correct this first; no advised option fixes it.";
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
    struct util_text text = {0};

    if (rejection != NULL) {
        util_text_format(&text, "With the current settings, Flink rejects the job: %s (%s). ",
                         rejection->title, rejection->name);
    }
    hazard_print_output_risks(context, &text);
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard *hazard = advice->plan.findings[i].hazard;

        if (hazard->rules_out_recovery && hazard->impact != HAZARD_WRONG_OUTPUT &&
            !hazard_is_simulated(hazard)) {
            util_text_format(&text, "The runs do not show that %s (%s). ", hazard->title,
                             hazard->name);
        }
    }
    for (uint32_t i = 0; i < advice->changes.n_findings; i++) {
        if (advice_is_held_back(&advice->changes.findings[i].fix)) {
            util_text_add(&text, "The figures include changes that were not written. ");
            break;
        }
    }
    text.size -= text.size > 0; // the last space
    hazard_print_incomplete(config_missing(context->config), &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
}

static void add_not_modelled(const struct advice *advice, struct document *document)
{
    const struct scenario *scenario = &advice->job.scenario;
    struct util_text text = {0};

    for (uint32_t i = 0; i < scenario->n_not_modelled; i++) {
        util_text_add(&text, i > 0 ? ", "
                                   : "The figures ignore these options, which affect recovery but "
                                     "are not modelled: ");
        util_shown(&text, scenario->not_modelled[i]);
    }
    util_text_add(&text, text.size > 0 ? "." : "");
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
}

static void add_warnings(const struct advice *advice, struct document *document)
{
    const struct scenario_overrides *overrides = advice->job.input.overrides;
    const bool is_recorded =
        overrides != NULL && overrides->text != NULL && advice->job.scenario.cluster == NULL;
    struct util_text text = {0};
    struct util_page page;

    if (is_recorded) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS,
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
            util_text_format(&text, "%s%s", text.size > 0 ? " " : "", finding->warning);
        }
        document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    }
    util_page_init(&page, &text, &(struct util_style){.width = 80});
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        struct hazard_finding risk = advice->risks.findings[i];

        if (advice_is_blocking(advice, &risk)) {
            // The position would be in the scenario that was made from the record.
            risk.path = is_recorded ? NULL : risk.path;
            document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, "%s",
                            lead_of_blocker(risk.held_by));
            hazard_print_finding(&advice->job.context, &risk, &page);
            advice_add_page(&page, document);
        }
    }
}

static void describe_without_job(const struct advice *advice, struct util_text *text)
{
    hazard_print_output_risks(&advice->job.context, text);
    if (advice->plan.n_findings < advice->proposal.plan.n_findings) {
        util_text_format(text,
                         "Fixes are withheld, because they can turn a failed job into one with "
                         "duplicate rows. %s To accept duplicates instead, suppress the rule; "
                         "`recoup help SINK-TWICE` shows how.",
                         hazard_has_unknown_sink(&advice->job.context)
                             ? "Recoup does not know whether a retry of the script's sink repeats "
                               "rows."
                             : "With a job, Recoup measures that.");
    } else {
        util_text_add(text, advice->plan.n_findings > 0
                                ? "These changes suit a batch job that takes less than a day."
                                : "No change is recommended.");
    }
    hazard_print_incomplete(config_missing(advice->job.context.config), text);
    util_text_add(text, " Nothing was simulated. For advice on your job, name it too: recoup "
                        "advise JOB --config FILE.");
}

void advice_add_answer(const struct advice *advice, const char *subject, struct document *document)
{
    struct util_text text = {0};

    if (advice->job.input.path == NULL) {
        describe_without_job(advice, &text);
    } else if (!advice_has_runs(advice)) {
        document_format(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS,
                        "No recommendation, because the runs were interrupted.");
        return;
    } else if (advice_opens_with_decision(advice)) {
        advice_add_question(advice, DOCUMENT_ANSWER, document);
    } else {
        advice_describe_opening(advice, subject, &text);
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
    describe_late_runs(advice, &text);
    describe_cut_off(advice, &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    if (advice->job.input.path != NULL) {
        add_unmeasured(advice, document);
    }
    add_not_modelled(advice, document);
    add_warnings(advice, document);
}
