// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise`: the result, the options to paste, alternatives and remaining
// risks.
#include <inttypes.h>
#include <stdio.h>

#include "advisor/advise/advice.h"
#include "advisor/advise/sequence.h"
#include "advisor/advise/timeouts.h"
#include "flink/hazards/check.h"
#include "flink/hazards/print.h"
#include "util/shown.h"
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
static bool is_blocking(const struct advice *advice, const struct hazard_finding *risk)
{
    return risk->severity == HAZARD_ERROR && hazard_finding_is_open(risk) &&
           advice_find_withheld(advice, risk->hazard) == NULL;
}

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
        if (is_blocking(advice, &advice->risks.findings[i])) {
            results_text_add(page->text, "Correct this first; the changes below do not fix it.\n");
            hazard_print_finding(&advice->job.context, &advice->risks.findings[i], page);
        }
    }
    for (uint32_t i = 0; i < advice->plan.n_findings + advice->risks.n_findings; i++) {
        const struct hazard_finding *finding =
            i < advice->plan.n_findings ? &advice->plan.findings[i]
                                        : &advice->risks.findings[i - advice->plan.n_findings];
        struct results_text text = {0};
        hazard_print_refuted(finding, &text);
        if (finding->warning != NULL) {
            results_text_format(&text, "%s%s", text.size > 0 ? " " : "", finding->warning);
        }
        if (text.size > 0 || text.failed) {
            results_page_paragraph(page, "", 0, RESULTS_YELLOW, &text);
            results_page_line(page);
        }
    }
}

// --- the month and the method --------------------------------------------------------------------

static void print_month(const struct advice *advice, struct results_page *page)
{
    const struct advise_input *input = &advice->job.input;
    const struct advise_monthly *month = &advice->month_current;
    struct results_text text = {0};
    char value[RESULTS_UNITS_SIZE];
    if (input->rates.types == 0 || advice->job.status != ADVISE_OK) {
        return;
    }
    if (month->runs > 0) {
        advise_monthly_print(input, month,
                             advice->plan.n_findings > 0 ? &advice->month_recommended : NULL, page);
        results_text_format(&text, "The job runs once in %s%s",
                            results_duration(value, advice_period_ns(advice)),
                            input->rates.period_ns > 0 ? "" : " (assumed; see --period)");
        results_text_format(
            &text, ", which is %.2g%% of the time, so your rates give it %s failures per month.",
            100 *
                advice->effects[SCENARIO_FAILURE_NONE].current.costs[RESULTS_COST_FAULTLESS].mean /
                (double)advice_period_ns(advice),
            advise_expected_count(value, month->failures));
        advise_monthly_describe_limits(input, month, &text);
    } else if (advice_exceeds_exposure(advice)) {
        results_text_format(&text,
                            "There is no monthly estimate, because these rates give over %.0f "
                            "failures in each run. A rate is per process and month.",
                            ADVISE_SEQUENCE_EXPOSURE_MAX);
    } else {
        results_text_add(&text, "There is no monthly estimate, because the job does not finish "
                                "even without a failure.");
    }
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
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

void advice_describe_timeouts(const struct advice *advice, struct results_text *text)
{
    const struct advise_input *input = &advice->job.input;
    if (hazard_report_find(&advice->plan, hazard_find("TIMEOUTS")) != NULL) {
        results_text_add(text, "The timeouts were tuned for a pause and for a node loss.");
    } else if (advice->n_timeouts > 0) {
        results_text_add(text,
                         "Other timeouts were not clearly better after a pause or a node loss.");
    }
    if (input->failure.pause_ns == 0) {
        results_text_format(text, "%sShorter timeouts are tried only with --longest-pause.",
                            advice->n_timeouts > 0 ? " " : "");
    }
}

static void describe_session_limit(const struct advice *advice, struct results_text *text)
{
    int64_t max_ns = advice->job.scenario.config.ha.session_granted_max_ns;
    char time[RESULTS_UNITS_SIZE];
    if (max_ns > 0 && advice_pause_suspends_zookeeper(advice)) {
        results_text_format(text,
                            " The simulation limits a ZooKeeper session to %s; if your servers' "
                            "maxSessionTimeout differs, set ha.session-granted-max.",
                            results_duration(time, max_ns));
    }
}

static void print_method(const struct advice *advice, struct results_page *page)
{
    const struct advice_effect *crash = &advice->effects[SCENARIO_FAILURE_KILLED];
    const struct model_config *config = &advice->job.scenario.config;
    struct results_text text = {0};
    bool replaces_faults = false;
    if (advice->plan.n_findings > 0 && crash->change.pairs > 1) {
        describe_saving(&crash->change.costs[RESULTS_COST_EFFECTIVE_DELAY], &text);
    }
    for (uint32_t i = 0; i < config->n_faults; i++) {
        replaces_faults = replaces_faults || scenario_failure_replaces(&config->faults[i]);
    }
    results_text_format(&text,
                        "Effective delay includes the time to rerun a failed job. Each failure "
                        "occurs at a random time%s. A node loss or drain hits the JobManager %s "
                        "TaskManager.",
                        replaces_faults ? ", and replaces the scenario's JobManager faults" : "",
                        scenario_node_workers(config) > 0 ? "and one" : "but no");
    for (uint32_t i = 0; crash->current.outcomes.counts[MODEL_OUTCOME_FAILED] > 0 &&
                         i < advice->findings.n_findings;
         i++) {
        hazard_print_estimate(&advice->job.scenario, advice->findings.findings[i].hazard, &text);
    }
    if (advice->is_tuned && hazard_report_find(&advice->plan, hazard_find("TUNING")) == NULL) {
        results_text_add(&text,
                         " Other values of the snapshot pause, flush interval and buffer size "
                         "were not clearly better.");
    }
    if (advice->ruled_out[0] != '\0') {
        results_text_format(&text, " %s", advice->ruled_out);
    }
    if (advice->job.input.tunes) {
        results_text_char(&text, ' ');
        advice_describe_timeouts(advice, &text);
    }
    describe_session_limit(advice, &text);
    results_text_add(page->text, "\nMethod:\n");
    results_page_paragraph(page, "", 2, RESULTS_PLAIN, &text);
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

static void describe_no_wrong_output(const struct results_summary *before,
                                     const struct results_summary *after, struct results_text *text)
{
    if (before->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 &&
        after->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] == 0) {
        results_text_add(text, " and none produced wrong output");
    }
}

static void print_alternative(const struct advice *advice,
                              const struct advice_alternative *alternative,
                              struct results_page *page)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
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
                        scenario_failure_info(alternative->failure)->label);
    results_outcomes_describe(&alternative->summary.outcomes, &text);
    describe_no_wrong_output(recommended, &alternative->summary, &text);
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        if (alternative->change.costs[costs[i]].clear) {
            results_text_format(&text, ", %s %s", results_cost_label(costs[i]),
                                mean_text(value, &alternative->summary, costs[i]));
            results_text_format(&text, " instead of %s", mean_text(value, recommended, costs[i]));
        }
    }
    results_text_char(&text, '.');
    if (alternative->usual.costs[RESULTS_COST_BYTES].clear) {
        const struct results_difference *bytes = &alternative->usual.costs[RESULTS_COST_BYTES];
        results_text_format(
            &text, " A run without a failure logs %s",
            results_size(value, (uint64_t)(bytes->baseline_mean + bytes->mean + 0.5)));
        results_text_format(&text, " instead of %s.",
                            results_size(value, (uint64_t)(bytes->baseline_mean + 0.5)));
    }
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
        results_text_add(page->text,
                         "To search for combinations of failures, run recoup fuzz on the job.\n");
    }
}

void advice_print(const struct advice *advice, struct results_page *page)
{
    advice_print_warnings(advice, page);
    if (advice->job.input.path != NULL) {
        advice_print_headline(advice, advice->job.scenario.name, page);
        advice_print_effects(advice, page);
        if (advice->job.note[0] != '\0') {
            results_page_wrap(page, "", 0, RESULTS_PLAIN, advice->job.note);
        }
        advice_print_not_modelled(advice, page);
        print_month(advice, page);
    } else {
        struct results_text text = {0};
        results_text_add(&text, advice->plan.n_findings > 0
                                    ? "These changes suit a batch job that takes less than a day."
                                    : "No change is recommended.");
        hazard_print_incomplete(config_missing(advice->job.context.config), &text);
        results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
        results_text_add(
            page->text,
            "Nothing was simulated. For advice on your job, add --job SCENARIO.yaml.\n");
    }
    print_alternatives(advice, true, page);
    hazard_print_changes(&advice->job.context, &advice->changes, page);
    print_alternatives(advice, false, page);
    if (advice->job.input.path != NULL) {
        print_method(advice, page);
    }
    advice_print_risks(advice, page);
}
