// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise`: the result, the options to paste, alternatives and remaining
// risks.
#include <inttypes.h>
#include <stdio.h>

#include "advisor/advise/advice.h"
#include "flink/hazards/print.h"
#include "util/shown.h"
#include "util/table.h"
#include "util/units.h"

static const char *mean_text(char text[RESULTS_PAGE_WIDTH_MIN],
                             const struct results_summary *summary, enum results_cost cost)
{
    if (summary->costs[cost].n == 0) {
        return "-";
    }
    return results_cost_format(text, cost, (int64_t)summary->costs[cost].mean);
}

// An error that no option fixes. The simulation assumes that it has been corrected.
static bool is_blocking(const struct hazard_finding *risk)
{
    return risk->severity == HAZARD_ERROR && hazard_finding_is_open(risk);
}

void advice_print_warnings(const struct advice *advice, struct results_page *page)
{
    const struct scenario_overrides *overrides = advice->job.input.overrides;
    if (overrides != NULL && overrides->text != NULL && advice->job.scenario.cluster == NULL) {
        results_page_wrap(page, "", 0, RESULTS_YELLOW,
                          "Only the Flink options in the recorded job are known. For advice on "
                          "your cluster's configuration, pass it with --config FILE.");
        results_page_line(page);
    }
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (is_blocking(&advice->risks.findings[i])) {
            results_text_add(page->text, "Correct this first; the changes below do not fix it.\n");
            hazard_print_finding(&advice->job.context, &advice->risks.findings[i], page);
        }
    }
    for (uint32_t i = 0; i < advice->plan.n_findings + advice->risks.n_findings; i++) {
        const struct hazard_finding *finding =
            i < advice->plan.n_findings ? &advice->plan.findings[i]
                                        : &advice->risks.findings[i - advice->plan.n_findings];
        if (finding->warning != NULL) {
            results_page_wrap(page, "", 0, RESULTS_YELLOW, finding->warning);
            results_page_line(page);
        }
    }
}

// --- the result ----------------------------------------------------------------------------------

static void describe_no_wrong_output(const struct results_summary *before,
                                     const struct results_summary *after, struct results_text *text)
{
    if (before->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 &&
        after->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] == 0) {
        results_text_add(text, " and none produced wrong output");
    }
}

static void describe_result(const struct advice_effect *crash, struct results_text *text)
{
    char before[RESULTS_PAGE_WIDTH_MIN];
    char after[RESULTS_PAGE_WIDTH_MIN];
    if (crash->current.outcomes.bad + crash->recommended.outcomes.bad > 0) {
        results_outcomes_describe(&crash->recommended.outcomes, text);
        describe_no_wrong_output(&crash->current, &crash->recommended, text);
        results_text_char(text, '.');
    } else if (advice_is_worthwhile(&crash->change)) {
        const struct results_difference *delay = &crash->change.costs[RESULTS_COST_EFFECTIVE_DELAY];
        enum results_cost cost =
            delay->clear ? RESULTS_COST_EFFECTIVE_DELAY : RESULTS_COST_LOST_WORK;
        results_text_format(text, "a crash costs %s instead of %s.",
                            mean_text(after, &crash->recommended, cost),
                            mean_text(before, &crash->current, cost));
    } else if (crash->change.costs[RESULTS_COST_BYTES].clear &&
               crash->change.costs[RESULTS_COST_BYTES].mean < 0) {
        results_text_format(text, "a run writes %s instead of %s.",
                            mean_text(after, &crash->recommended, RESULTS_COST_BYTES),
                            mean_text(before, &crash->current, RESULTS_COST_BYTES));
    } else {
        results_text_add(text, "the job also avoids the known issues listed there.");
    }
}

static void print_headline(const struct advice *advice, struct results_page *page)
{
    const struct advice_effect *crash = &advice->effects[ADVISE_CRASH];
    uint32_t n = advice_count_options(advice);
    struct results_text text = {0};
    results_text_format(&text, "%s: ", advice->job.scenario.name);
    results_outcomes_describe(&crash->current.outcomes, &text);
    results_text_add(&text, " after a simulated JobManager crash.");
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    if (advice->job.status == ADVISE_INTERRUPTED) {
        results_text_add(&text, "The simulation was interrupted, so this advice is incomplete.");
    } else if (n == 0) {
        results_text_add(&text, "No change is recommended.");
    } else {
        results_text_format(&text, "With the %" PRIu32 " change%s below, ", n, n == 1 ? "" : "s");
        describe_result(crash, &text);
    }
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
}

static void add_row(struct util_table *table, const char *label,
                    const struct results_summary *summary)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK,
                                              RESULTS_COST_BYTES};
    char text[RESULTS_PAGE_WIDTH_MIN];
    util_table_add(table, label);
    util_table_format(table, "%" PRIu32 " of %" PRIu32, summary->outcomes.bad,
                      summary->outcomes.runs);
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        util_table_add(table, mean_text(text, summary, costs[i]));
    }
}

static void print_table(const struct advice *advice, struct results_page *page)
{
    uint32_t wrong = 0;
    for (int failure = 0; failure < ADVISE_FAILURES; failure++) {
        wrong += advice->effects[failure].current.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] +
                 advice->effects[failure].recommended.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    }
    const char *const headings[] = {
        "", wrong > 0 ? "Failed, hung" : "Failed",     "Mean effective", "Mean",      "Mean bytes",
        "", wrong > 0 ? "or wrong output" : "or hung", "delay",          "lost work", "written"};
    struct util_table table;
    util_table_init(&table, "lrrrr");
    for (size_t i = 0; i < sizeof(headings) / sizeof(headings[0]); i++) {
        util_table_add(&table, headings[i]);
    }
    for (int failure = 0; failure < ADVISE_FAILURES; failure++) {
        const struct advice_effect *effect = &advice->effects[failure];
        add_row(&table, advise_failure_info((enum advise_failure)failure)->label, &effect->current);
        if (advice->plan.n_findings > 0) {
            add_row(&table, "  with the changes", &effect->recommended);
        }
    }
    results_page_line(page);
    util_table_finish(&table, 0, page->text);
    results_page_line(page);
}

static void describe_saving(const struct results_difference *delay, struct results_text *text)
{
    bool saves = delay->mean < 0;
    char time[RESULTS_UNITS_SIZE];
    if (!delay->clear) {
        results_text_add(text, "The changes have no clear effect on the delay per crash. ");
        return;
    }
    results_text_format(text, "The changes %s a mean of %s per crash", saves ? "save" : "cost",
                        results_duration(time, (int64_t)fabs(delay->mean)));
    results_text_format(
        text, " (95%% CI %s",
        results_duration(time, (int64_t)(saves ? -delay->interval.high : delay->interval.low)));
    results_text_format(
        text, " to %s). ",
        results_duration(time, (int64_t)(saves ? -delay->interval.low : delay->interval.high)));
}

static void print_interpretation(const struct advice *advice, struct results_page *page)
{
    const struct advice_effect *crash = &advice->effects[ADVISE_CRASH];
    struct results_text text = {0};
    char time[RESULTS_PAGE_WIDTH_MIN];
    if (advice->plan.n_findings > 0 && crash->change.pairs > 1) {
        describe_saving(&crash->change.costs[RESULTS_COST_EFFECTIVE_DELAY], &text);
    }
    results_text_format(&text,
                        "Effective delay includes the time to rerun a failed job. Without a "
                        "failure, the job takes a mean of %s",
                        mean_text(time, &crash->current, RESULTS_COST_FAULTLESS));
    if (crash->change.costs[RESULTS_COST_FAULTLESS].clear) {
        results_text_format(&text, " now, and %s with the changes",
                            mean_text(time, &crash->recommended, RESULTS_COST_FAULTLESS));
    }
    results_text_format(&text, ". Node loss kills the JobManager %s TaskManager.",
                        advise_node_workers(&advice->job) > 0 ? "and one" : "but no");
    for (uint32_t i = 0; crash->current.outcomes.counts[MODEL_OUTCOME_FAILED] > 0 &&
                         i < advice->findings.n_findings;
         i++) {
        hazard_print_estimate(&advice->job.scenario, advice->findings.findings[i].hazard, &text);
    }
    if (advice->is_tuned && hazard_report_find(&advice->plan, hazard_find("TUNING")) == NULL) {
        results_text_add(&text, " Other values of the snapshot pause, flush interval, buffer size "
                                "and recovery timeout were not clearly better.");
    }
    results_text_format(&text, " %s", advice->job.note);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    advice_print_not_modelled(advice, page);
}

void advice_print_not_modelled(const struct advice *advice, struct results_page *page)
{
    const struct scenario *scenario = &advice->job.scenario;
    struct results_text text = {0};
    for (uint32_t i = 0; i < scenario->n_not_modelled; i++) {
        results_text_add(&text,
                         i > 0 ? ", " : "These options affect recovery but are not modelled: ");
        results_shown(&text, scenario->not_modelled[i]);
    }
    if (scenario->n_not_modelled > 0) {
        results_page_line(page);
        results_page_paragraph(page, "", 0, RESULTS_YELLOW, &text);
    }
}

// --- alternatives and risks ----------------------------------------------------------------------

static void print_alternative(const struct advice *advice,
                              const struct advice_alternative *alternative,
                              struct results_page *page)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK,
                                              RESULTS_COST_BYTES};
    static const char *const labels[] = {"effective delay", "lost work", "bytes written"};
    const struct results_summary *recommended = &advice->effects[alternative->failure].recommended;
    struct results_text text = {0};
    char value[RESULTS_PAGE_WIDTH_MIN];
    results_text_add(&text, alternative->title);
    if (alternative->instead_of != NULL) {
        results_text_format(&text, " instead of the %s fix", alternative->instead_of->name);
    }
    results_text_add(&text, alternative->fix.n_options > 0 ? ", with " : "");
    hazard_print_options(&alternative->fix, &text);
    results_text_format(&text, ". %s %s: ", alternative->fix.cost,
                        advise_failure_info(alternative->failure)->label);
    results_outcomes_describe(&alternative->summary.outcomes, &text);
    describe_no_wrong_output(recommended, &alternative->summary, &text);
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        if (alternative->change.costs[costs[i]].clear) {
            results_text_format(&text, ", %s %s", labels[i],
                                mean_text(value, &alternative->summary, costs[i]));
            results_text_format(&text, " instead of %s", mean_text(value, recommended, costs[i]));
        }
    }
    results_text_char(&text, '.');
    results_page_paragraph(page, "  -", 4, RESULTS_PLAIN, &text);
}

static void print_alternatives(const struct advice *advice, bool preferred,
                               struct results_page *page)
{
    const char *heading = preferred ? "\nConsider first:\n" : "\nAlternatives:\n";
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        if (advice->alternatives[i].is_preferred == preferred) {
            results_text_add(page->text, heading);
            heading = "";
            print_alternative(advice, &advice->alternatives[i], page);
        }
    }
}

static void describe_risk(const struct advice *advice, const struct hazard_finding *risk,
                          struct results_text *text)
{
    char comment[HAZARD_TEXT_SIZE];
    if (risk->exemption == NULL) {
        results_text_add(text, risk->message);
        return;
    }
    results_text_format(text,
                        "Does not apply while %s. Other jobs on this cluster may be affected.",
                        risk->exemption);
    if (advice->job.scenario.cluster != NULL &&
        !hazard_suppression_text(&advice->job.context, risk, comment)) {
        results_text_add(text, " lint still reports it, because this file cannot hold a comment.");
    }
}

void advice_print_risks(const struct advice *advice, struct results_page *page)
{
    const char *heading = "\nRemaining risks:\n";
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard_finding *risk = &advice->risks.findings[i];
        struct results_text text = {0};
        char label[32];
        results_text_add(page->text, heading);
        heading = "";
        describe_risk(advice, risk, &text);
        (void)snprintf(label, sizeof(label), "  %s", risk->hazard->name);
        results_page_paragraph(page, label, HAZARD_LABEL_COLUMNS, RESULTS_PLAIN, &text);
    }
    const struct hazard_report *named =
        advice->risks.n_findings > 0 ? &advice->risks : &advice->plan;
    if (named->n_findings > 0) {
        results_text_format(page->text,
                            "\nFor evidence and remedies, run for example: recoup help %s\n",
                            named->findings[0].hazard->name);
    }
}

void advice_print(const struct advice *advice, struct results_page *page)
{
    advice_print_warnings(advice, page);
    if (advice->job.input.path != NULL) {
        print_headline(advice, page);
        print_table(advice, page);
        print_interpretation(advice, page);
    } else {
        results_text_add(page->text,
                         advice->plan.n_findings > 0
                             ? "These changes suit a batch job that takes less than a day.\n"
                             : "No change is recommended.\n");
        results_text_add(
            page->text,
            "Nothing was simulated. For advice on your job, add --job SCENARIO.yaml.\n");
    }
    print_alternatives(advice, true, page);
    hazard_print_changes(&advice->job.context, &advice->changes, page);
    print_alternatives(advice, false, page);
    advice_print_risks(advice, page);
}
