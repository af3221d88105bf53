// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise`: the result, the options to paste, and what remains.
#include <string.h>

#include "advisor/advise/experiments/sequence.h"
#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "flink/hazards/print.h"
#include "flink/hazards/verdict.h"
#include "scenarios/config/edit.h"

#define SCREEN_LINES 50u
#define FEW_REMEDIES 3u

// What a screen leaves to --verbose, in the order in which it is given up. The options, their costs
// and all warnings stay.
enum omission { OMIT_NOTHING, OMIT_FAILURE_TYPES, OMIT_WEAKER_REMEDIES, OMIT_REMEDIES };

void advice_print_warnings(const struct advice *advice, struct results_page *page)
{
    const struct scenario_overrides *overrides = advice->job.input.overrides;
    if (overrides != NULL && overrides->text != NULL && advice->job.scenario.cluster == NULL) {
        results_page_wrap(page, "", 0, RESULTS_YELLOW,
                          "Only the Flink options in the recorded job are known. For advice on "
                          "your cluster's configuration, pass it with --config: a file, or the "
                          "URL of the JobManager.");
        results_page_line(page);
    }
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (advice_is_blocking(advice, &advice->risks.findings[i])) {
            const struct hazard *held_by = advice->risks.findings[i].held_by;
            if (held_by == NULL) {
                results_text_add(page->text,
                                 "Correct this first; the changes below do not fix it.\n");
            } else if (held_by->loses_rows) {
                results_text_add(page->text, "Job recovery stays off, because it can lose rows.\n");
            } else if (held_by->rules_out_recovery && held_by->impact == HAZARD_FAILED_JOB) {
                results_text_add(page->text,
                                 "Job recovery stays off, because a recovered job can fail or "
                                 "hang.\n");
            } else {
                results_text_add(page->text, "Correct this first, and then repeat the command.\n");
            }
            hazard_print_finding(&advice->job.context, &advice->risks.findings[i], page);
        }
    }
    for (uint32_t i = 0; i < advice->plan.n_findings + advice->risks.n_findings; i++) {
        const struct hazard_finding *finding =
            i < advice->plan.n_findings ? &advice->plan.findings[i]
                                        : &advice->risks.findings[i - advice->plan.n_findings];
        struct results_text text = {0};
        hazard_print_refuted(finding, &text);
        if (finding->warning != NULL && strcmp(finding->warning, HAZARD_DUPLICATES_DECISION) != 0) {
            results_text_format(&text, "%s%s", text.size > 0 ? " " : "", finding->warning);
        }
        if (text.size > 0) {
            results_page_paragraph(page, "", 0, RESULTS_YELLOW, &text);
            results_page_line(page);
        }
    }
}

static void print_month(const struct advice *advice, struct results_page *page)
{
    const struct advise_input *input = &advice->job.input;
    struct results_text text = {0};
    if (input->rates.types == 0 || advice->job.status != ADVISE_OK) {
        return;
    }
    if (advice->month_current.runs > 0) {
        advise_monthly_print(input, &advice->month_current,
                             advice->plan.n_findings > 0 ? &advice->month_recommended : NULL, page);
        return;
    }
    if (advice_exceeds_exposure(advice)) {
        results_text_format(&text,
                            "There is no monthly estimate, because these rates give over %.0f "
                            "failures in each run. A rate is per process and month.",
                            ADVISE_SEQUENCE_EXPOSURE_MAX);
    } else {
        results_text_add(&text, "There is no monthly estimate, because the job does not finish "
                                "even without a failure.");
    }
    results_page_paragraph(page, "", 0, RESULTS_YELLOW, &text);
}

static void print_without_job(const struct advice *advice, struct results_page *page)
{
    struct results_text text = {0};
    hazard_print_output_risks(&advice->job.context, &text);
    if (advice->omits_untested_fixes) {
        results_text_add(&text,
                         "Fixes are withheld, because they can turn a failed job into one with "
                         "duplicate rows. With a job, Recoup tests each fix. To accept duplicates "
                         "instead, suppress the rule; `recoup help SINK-TWICE` shows how.");
    } else {
        results_text_add(&text, advice->plan.n_findings > 0
                                    ? "These changes suit a batch job that takes less than a day."
                                    : "No change is recommended.");
    }
    hazard_print_incomplete(config_missing(advice->job.context.config), &text);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    results_text_add(page->text,
                     "Nothing was simulated. For advice on your job, add --job SCENARIO.yaml.\n");
}

// Such an alternative is much cheaper than its fix, so it must be read before that is applied.
static void print_preferred_alternatives(const struct advice *advice, struct results_page *page)
{
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        struct results_text text = {0};
        if (advice->alternatives[i].is_preferred) {
            results_text_add(&text, "Consider first: ");
            advice_describe_alternative(&advice->alternatives[i], true, &page->style, &text);
            results_page_line(page);
            results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
        }
    }
}

static bool can_write(const struct advice *advice)
{
    struct advice_cursor at = {0};
    const struct hazard_option *option = advice_next_option(advice, &at);
    while (option != NULL &&
           !(advice_is_for_file(option) && config_edit_unsupported(option->block) == NULL)) {
        option = advice_next_option(advice, &at);
    }
    return option != NULL;
}

static void print_screen(const struct advice *advice, const struct advice_write *write,
                         enum omission omission, struct results_page *page)
{
    advice_print_warnings(advice, page);
    if (advice->job.input.path != NULL) {
        advice_print_headline(advice, advice->job.scenario.name, page);
        print_month(advice, page);
        // The month sums up the types, and the headline names those that still end badly.
        if (omission < OMIT_FAILURE_TYPES || advice->month_current.runs <= 0) {
            advice_print_effects(advice, page);
        }
    } else {
        print_without_job(advice, page);
    }
    hazard_print_assumed_version(&advice->job.context, &advice->plan, page);
    print_preferred_alternatives(advice, page);
    if (write == NULL || write->status != ADVICE_WRITE_OK) {
        hazard_print_changes(&advice->job.context, &advice->changes, page);
    }
    if (write != NULL) {
        advice_print_written(advice, write, page);
    }
    if (write != NULL && write->status == ADVICE_WRITE_OK) {
        hazard_print_verdict(&advice->job.context, &advice->changes, page);
    }
    if (page->style.verbose && advice->job.input.path != NULL) {
        advice_print_details(advice, page);
    }
    advice_print_remainder(advice, write == NULL && can_write(advice),
                           omission < OMIT_WEAKER_REMEDIES ? ADVICE_REMEDIES_MAX
                           : omission < OMIT_REMEDIES      ? FEW_REMEDIES
                                                           : 0,
                           page);
}

void advice_print(const struct advice *advice, const struct advice_write *write,
                  struct results_page *page)
{
    size_t start = page->text->size;
    for (enum omission omission = OMIT_NOTHING;; omission++) {
        uint32_t lines = 0;
        page->text->size = start;
        print_screen(advice, write, omission, page);
        for (size_t i = start; i < page->text->size; i++) {
            lines += page->text->data[i] == '\n';
        }
        if (lines <= SCREEN_LINES || page->style.verbose || omission == OMIT_REMEDIES) {
            return;
        }
    }
}
