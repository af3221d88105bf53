// SPDX-License-Identifier: GPL-3.0-or-later
//
// The alternatives to the advice, and its method.
#include <inttypes.h>

#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "flink/hazards/print.h"

static void describe_usual_bytes(const struct results_difference *bytes, struct results_text *text)
{
    char size[RESULTS_UNITS_SIZE];
    if (bytes->clear) {
        results_text_format(
            text, " A run without a failure logs %s",
            results_size(size, (uint64_t)llround(bytes->baseline_mean + bytes->mean)));
        results_text_format(text, " instead of %s.",
                            results_size(size, (uint64_t)llround(bytes->baseline_mean)));
    }
}

void advice_describe_alternative(const struct advice_alternative *alternative, bool has_details,
                                 const struct results_style *style, struct results_text *text)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
    const struct results_summary *before = &alternative->before;
    const struct results_summary *after = &alternative->summary;
    results_text_add(text, alternative->title);
    if (!has_details) {
        for (uint32_t i = 0; i < alternative->fix.n_options; i++) {
            const struct hazard_option *option = &alternative->fix.options[i];
            if (i == 0 || option->key != option[-1].key) {
                results_text_format(text, "%s%s: %s", i == 0 ? " (" : ", ", option->key,
                                    option->value);
            }
        }
        if (alternative->set != NULL) {
            results_text_format(text, "%s--set %s", alternative->fix.n_options > 0 ? ", " : " (",
                                alternative->set);
        }
        results_text_add(text,
                         alternative->set != NULL || alternative->fix.n_options > 0 ? "): " : ": ");
    }
    if (!has_details && after->outcomes.bad < before->outcomes.bad) {
        results_text_format(text, "bad outcomes %s fall from %" PRIu32 " to %" PRIu32 ".",
                            scenario_failure_occasion(alternative->failure).text,
                            before->outcomes.bad, after->outcomes.bad);
        return;
    }
    if (!has_details) {
        results_text_format(text, "%s costs %s instead of %s.",
                            scenario_failure_info(alternative->failure)->phrase,
                            results_mean(style, costs[0], &after->costs[costs[0]]).text,
                            results_mean(style, costs[0], &before->costs[costs[0]]).text);
        return;
    }
    if (alternative->instead_of != NULL) {
        results_text_format(text, " instead of the %s fix", alternative->instead_of->name);
    }
    results_text_add(text, alternative->fix.n_options > 0 ? ", with " : "");
    hazard_print_options(&alternative->fix, text);
    results_text_format(text, ". %s %s: ", alternative->fix.cost,
                        scenario_failure_info(alternative->failure)->label);
    results_outcomes_describe(&after->outcomes, text);
    if (before->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 &&
        after->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] == 0) {
        results_text_add(text, " and none produced wrong output");
    }
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        const struct claim claim = claim_of_cost(&alternative->change.costs[costs[i]]);
        if (claim_is_clear(&claim)) {
            results_text_format(text, ", %s %s instead of %s", results_cost_label(costs[i]),
                                results_mean(style, costs[i], &after->costs[costs[i]]).text,
                                results_mean(style, costs[i], &before->costs[costs[i]]).text);
        }
    }
    results_text_char(text, '.');
    describe_usual_bytes(&alternative->usual.costs[RESULTS_COST_BYTES], text);
}

static void describe_month(const struct advice *advice, struct results_text *text)
{
    char value[RESULTS_UNITS_SIZE];
    results_text_format(
        text, "The job runs %.2g%% of the time, so your rates give it %s failures per month.",
        100 * (double)advice_duration_ns(advice) / (double)advice_period_ns(advice),
        advise_expected_count(value, advice->month_current.failures));
    advise_monthly_describe_limits(&advice->job.input, &advice->month_current, text);
    results_text_char(text, ' ');
}

static void describe_timeouts(const struct advice *advice, struct results_text *text)
{
    const struct advise_input *input = &advice->job.input;
    bool has_trials = false;
    for (uint32_t i = 0; i < advice->n_candidates; i++) {
        has_trials = has_trials || advice->candidates[i].fix.n_options > 0;
    }
    if (hazard_report_find(&advice->plan, hazard_find("TIMEOUTS")) != NULL) {
        results_text_add(text, "The timeouts were tuned for a JobManager pause and a node loss.");
    } else if (has_trials) {
        results_text_add(text, "Other timeouts were not clearly better after a JobManager pause or "
                               "a node loss.");
    }
    if (input->failure.pause_ns == 0) {
        results_text_format(text, "%sShorter timeouts are tried only with --longest-pause.",
                            has_trials ? " " : "");
    }
}

static void print_method(const struct advice *advice, struct results_page *page)
{
    const struct advice_effect *crash = &advice->effects[SCENARIO_FAILURE_KILLED];
    const struct model_config *config = &advice->job.scenario.config;
    struct results_text text = {0};
    bool replaces_faults = false;
    if (advice->month_current.runs > 0) {
        describe_month(advice, &text);
    }
    for (uint32_t i = 0; i < config->n_faults; i++) {
        replaces_faults = replaces_faults || scenario_failure_replaces(&config->faults[i]);
    }
    results_text_format(&text,
                        "Costs are means with their 95%% confidence intervals. Failed runs include "
                        "hung ones. Delay includes the time to rerun a failed job. Each failure "
                        "occurs at a random time%s. A node loss or drain hits the JobManager %s.",
                        replaces_faults ? ", and replaces the scenario's JobManager faults" : "",
                        scenario_node_workers(config) > 1    ? "and the TaskManagers of its node"
                        : scenario_node_workers(config) == 1 ? "and one TaskManager"
                                                             : "but no TaskManager");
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
        describe_timeouts(advice, &text);
    }
    results_text_add(&text, " To search for combinations of failures, run recoup fuzz.");
    results_text_add(page->text, "\nMethod:\n");
    results_page_paragraph(page, "", 2, RESULTS_PLAIN, &text);
}

void advice_print_details(const struct advice *advice, struct results_page *page)
{
    const char *heading = "\nAlternatives:\n";
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        struct results_text text = {0};
        if (!advice->alternatives[i].is_preferred) {
            results_text_add(page->text, heading);
            heading = "";
            advice_describe_alternative(&advice->alternatives[i], true, &page->style, &text);
            results_page_paragraph(page, "  -", 4, RESULTS_PLAIN, &text);
        }
    }
    print_method(advice, page);
}
