// SPDX-License-Identifier: GPL-3.0-or-later
//
// The labelled lines after the options: what can still go wrong, what is left, and what was
// assumed. Whatever can fail the job or harm its output is named without --verbose.
#include <inttypes.h>
#include <string.h>

#include "advisor/advise/text/text.h"
#include "advisor/advise/timeouts.h"
#include "flink/hazards/keys.h"
#include "flink/hazards/print.h"
#include "flink/hazards/verdict.h"
#include "results/run/assumptions.h"
#include "results/statistics/claim.h"
#include "util/names.h"
#include "util/shown.h"
#include "util/units.h"

#define DELAY RESULTS_COST_EFFECTIVE_DELAY

// Prints the text unless it is empty, and releases it.
static void print_line(struct results_page *page, const char *label, enum results_color color,
                       struct results_text *text)
{
    if (text->size > 0) {
        results_page_paragraph(page, label, HAZARD_COSTS_COLUMNS, color, text);
    }
}

bool advice_is_blocking(const struct advice *advice, const struct hazard_finding *risk)
{
    // A violated precondition harms every run, although it is only a warning for lint.
    bool is_severe = risk->severity == HAZARD_ERROR || risk->held_by != NULL ||
                     risk->hazard->rules_out_recovery ||
                     (risk->hazard->doubt != NULL && !risk->only_warns);
    return is_severe && hazard_finding_is_open(risk) &&
           advice_find_withheld(advice, risk->hazard) == NULL &&
           !advice_holds(advice, risk->hazard);
}

static void describe_exemption(const struct advice *advice, const struct hazard_finding *risk,
                               bool is_verbose, struct results_text *text)
{
    char comment[HAZARD_TEXT_SIZE];
    results_text_format(text, "%s applies unless %s.", risk->hazard->name, risk->exemption);
    if (is_verbose) {
        results_text_format(text, " Then %s. Other jobs on this cluster may be affected.",
                            risk->hazard->title);
    }
    if (advice->job.scenario.cluster != NULL &&
        hazard_suppression_text(&advice->job.context, risk, comment) == NULL) {
        results_text_add(text, " lint still reports it, because this file cannot hold a comment.");
    }
}

// The decisions on job recovery and on duplicate rows have already named these.
static bool is_decided_above(const struct advice *advice, const struct hazard *hazard)
{
    const enum sink_status status = advice->duplicates.choice.status;
    return advice_holds(advice, hazard) ||
           (hazard == hazard_find("RECOVERY-OFF") && advice->choice.disables_recovery) ||
           (hazard == hazard_find("SINK-TWICE") && status != SINK_NO_CHOICE);
}

static void print_risks(const struct advice *advice, struct results_page *page)
{
    struct results_text text = {0};
    uint32_t n_notes = 0;
    bool has_verdict = hazard_plan_needs_verdict(&advice->job.context, &advice->changes);
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard_finding *risk = &advice->risks.findings[i];
        bool is_note = risk->severity == HAZARD_NOTE;
        bool is_about_rows = risk->hazard->loses_rows || risk->hazard->rules_out_recovery;
        if (is_note && is_about_rows && !risk->doubts_remedy && has_verdict &&
            !page->style.verbose) {
            continue;
        }
        if (risk->exemption != NULL) {
            describe_exemption(advice, risk, page->style.verbose, &text);
            print_line(page, "Check", RESULTS_YELLOW, &text);
        } else if (is_note && (risk->hazard->is_silent || hazard_finding_is_always_shown(risk))) {
            results_text_format(&text, "%s (%s)", risk->message, risk->hazard->name);
            print_line(page, "Check", RESULTS_YELLOW, &text);
        } else if (is_note && !page->style.verbose) {
            n_notes++;
        } else if (!advice_is_blocking(advice, risk) && // those open the screen
                   (page->style.verbose || !is_decided_above(advice, risk->hazard))) {
            results_text_format(&text, "%s (%s)", risk->message, risk->hazard->name);
            print_line(page, is_note ? "Risk" : "Warning", is_note ? RESULTS_PLAIN : RESULTS_YELLOW,
                       &text);
        }
    }
    if (n_notes > 0) {
        results_text_format(
            &text, "%" PRIu32 " rare risk%s, which no simulated result includes; see --verbose.",
            n_notes, n_notes == 1 ? " remains" : "s remain");
    }
    print_line(page, "Risks", RESULTS_PLAIN, &text);
}

static void print_not_modelled(const struct advice *advice, struct results_page *page)
{
    const struct scenario *scenario = &advice->job.scenario;
    struct results_text text = {0};
    for (uint32_t i = 0; i < scenario->n_not_modelled; i++) {
        results_text_add(&text,
                         i > 0 ? ", " : "These options affect recovery but are not modelled: ");
        results_shown(&text, scenario->not_modelled[i]);
    }
    print_line(page, "Warning", RESULTS_YELLOW, &text);
}

// What the changes do to every run, which no row of the table shows.
static void print_usual_run(const struct advice *advice, struct results_page *page)
{
    static const char *const lead = "A run without a failure";
    const struct advice_effect *usual = &advice->effects[SCENARIO_FAILURE_NONE];
    const struct results_spread *before = usual->current.costs;
    const struct results_spread *after = usual->recommended.costs;
    struct results_text text = {0};
    char size[RESULTS_UNITS_SIZE];
    if (fabs(results_slowdown(&usual->change)) >= 0.01) {
        const enum results_cost cost = RESULTS_COST_FAULTLESS;
        results_text_format(&text, "%s takes %s instead of %s", lead,
                            results_mean(&page->style, cost, &after[cost]).text,
                            results_mean(&page->style, cost, &before[cost]).text);
    }
    if (claim_is_clear(&usual->claims[RESULTS_COST_BYTES])) {
        results_text_format(&text, "%s logs %s", text.size > 0 ? ", and" : lead,
                            results_size(size, (uint64_t)after[RESULTS_COST_BYTES].mean));
        results_text_format(&text, " instead of %s",
                            results_size(size, (uint64_t)before[RESULTS_COST_BYTES].mean));
    }
    results_text_add(&text, text.size > 0 ? "." : "");
    print_line(page, "Effect", RESULTS_PLAIN, &text);
}

// Sums the work that the runs with the changes lost after a TaskManager loss, by cause. Returns the
// total, which is 0 if their records were not kept.
static double sum_worker_loss_ns(const struct advice *advice, double by_cause_ns[MODEL_CAUSE_COUNT])
{
    const struct advise_trial *trial = advice->job.trials;
    struct results_text key = {0};
    double total_ns = 0;
    advise_variant_key(&advice->job, &(struct advise_variant){.plan = &advice->plan}, &key);
    while (trial != NULL && (trial->type != SCENARIO_FAILURE_WORKER_LOST ||
                             strcmp(trial->key, results_text_string(&key)) != 0)) {
        trial = trial->next;
    }
    results_text_release(&key);
    for (uint64_t i = 0; trial != NULL && trial->records != NULL && i < trial->jobs[0]->n; i++) {
        const struct results_record *record = &trial->records[i];
        for (uint32_t k = 0; k < record->facts.n_lost; k++) {
            by_cause_ns[record->lost[k].cause] += (double)record->lost[k].ns;
            total_ns += (double)record->lost[k].ns;
        }
    }
    return total_ns;
}

// Readers expect one of many TaskManagers to cost less than the JobManager.
static void explain_costly_worker_loss(const struct advice *advice, struct results_text *text)
{
    const struct results_spread *worker =
        &advice->effects[SCENARIO_FAILURE_WORKER_LOST].recommended.costs[DELAY];
    const struct results_spread *crash =
        &advice->effects[SCENARIO_FAILURE_KILLED].recommended.costs[DELAY];
    double by_cause_ns[MODEL_CAUSE_COUNT] = {0};
    double total_ns = sum_worker_loss_ns(advice, by_cause_ns);
    double later_ns = by_cause_ns[MODEL_CAUSE_DOWNSTREAM_OF_RESET];
    double producers_ns =
        by_cause_ns[MODEL_CAUSE_PARTITION_LOST] + by_cause_ns[MODEL_CAUSE_PARTITION_RELEASED];
    if (crash->n > 0 && worker->low_95 > crash->high_95 && later_ns + producers_ns > total_ns / 2) {
        results_text_format(text,
                            "%sA TaskManager loss costs more than a crash: %s (%.0f%% of its "
                            "lost work).",
                            text->size > 0 ? " " : "",
                            later_ns > producers_ns ? "a lost partition restarts every later stage"
                                                    : "its partitions must be produced again",
                            100 * fmax(later_ns, producers_ns) / total_ns);
    }
}

// --verbose lists all alternatives elsewhere.
static const struct advice_alternative *shown_alternative(const struct advice *advice,
                                                          const struct results_page *page)
{
    return page->style.verbose ? NULL : advice_best_alternative(advice);
}

// An alternative that prevents bad outcomes is described by their number instead.
static bool alternative_quotes_delay(const struct advice *advice, const struct results_page *page,
                                     enum scenario_failure_type type)
{
    const struct advice_alternative *best = shown_alternative(advice, page);
    return best != NULL && best->failure == type &&
           best->summary.outcomes.bad >= best->before.outcomes.bad;
}

static void print_largest_delay(const struct advice *advice, bool is_brief,
                                struct results_page *page)
{
    enum scenario_failure_type largest = advice_costliest_type(advice);
    struct results_text text = {0};
    // Without changes and rates, the headline has said the same.
    bool is_new = largest != SCENARIO_FAILURE_NONE &&
                  (advice->plan.n_findings > 0 || advice->month_current.runs > 0);
    bool names_reason = is_new && scenario_failure_is_of_workers(largest);
    if (is_new) {
        const struct results_spread *delay = &advice->effects[largest].recommended.costs[DELAY];
        results_text_format(&text, "%s of delay remain %s",
                            results_mean(&page->style, DELAY, delay).text,
                            scenario_failure_occasion(largest).text);
        if (names_reason) {
            results_text_format(&text, ": %s. --rate compares the remedies",
                                advice_explain_worker_loss(advice));
        }
        results_text_char(&text, '.');
    }
    const size_t delay_size = text.size;
    if (!is_brief && !names_reason) {
        explain_costly_worker_loss(advice, &text);
    }
    // The line is omitted if it has nothing that the line "Consider" lacks.
    if (!names_reason && text.size == delay_size &&
        alternative_quotes_delay(advice, page, largest)) {
        results_text_release(&text);
    }
    print_line(page, "Slowest", RESULTS_PLAIN, &text);
}

static void print_best_alternative(const struct advice *advice, struct results_page *page)
{
    const struct advice_alternative *best = shown_alternative(advice, page);
    struct results_text text = {0};
    if (best != NULL) {
        advice_describe_alternative(best, false, &page->style, &text);
        print_line(page, "Consider", RESULTS_PLAIN, &text);
    }
}

static const char *value_in(const struct hazard_fix *fix, const char *key)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        if (strcmp(fix->options[i].key, key) == 0) {
            return fix->options[i].value;
        }
    }
    return NULL;
}

// On an object store, no setting saves the finished work of a running stage. HDFS is therefore
// named even if another alternative ranks higher. Where lost TaskManagers cost most, their remedies
// need the room.
static void print_hdfs(const struct advice *advice, struct results_page *page)
{
    const enum results_cost lost = RESULTS_COST_LOST_WORK;
    const struct advice_alternative *shown = shown_alternative(advice, page);
    if (page->style.verbose || advice->n_remedies > 0) {
        return;
    }
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        const struct advice_alternative *one = &advice->alternatives[i];
        if (one == shown || value_in(&one->fix, KEY_STORAGE_DIR) == NULL ||
            claim_of_cost(&one->change.costs[lost]).state != CLAIM_BETTER) {
            continue;
        }
        struct results_text text = {0};
        advice_describe_hdfs(one, results_mean(&page->style, lost, &one->summary.costs[lost]).text,
                             results_mean(&page->style, lost, &one->before.costs[lost]).text,
                             &text);
        results_text_char(&text, '.');
        print_line(page, "Storage", RESULTS_PLAIN, &text);
    }
}

static void describe_kept_faults(const struct scenario *scenario, struct results_text *text)
{
    uint32_t n_kept = scenario_count_kept_faults(scenario);
    const char *name = NULL;
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        name = scenario_failure_replaces(fault) ? name : fault->name;
    }
    // A fault without a name is called "fault-0", which tells the user nothing.
    if (n_kept == 1 && name != NULL && !util_starts_with(name, "fault-")) {
        results_text_format(text, " Every run also includes the fault %s.", name);
    } else if (n_kept > 0) {
        results_text_format(text,
                            " Every run also includes %" PRIu32 " other fault%s of the scenario.",
                            n_kept, n_kept == 1 ? "" : "s");
    }
}

static void print_assumptions(const struct advice *advice, struct results_page *page)
{
    const struct advise_job *job = &advice->job;
    const struct model_config *config = &job->scenario.config;
    struct results_text text = {0};
    char time[RESULTS_UNITS_SIZE];
    results_text_format(&text, "%s JobManager pause of %s%s",
                        job->scenario.is_preset_assumed ? "Kubernetes (--set preset=NAME); a" : "A",
                        results_duration(time, scenario_failure_pause_ns(&job->input.failure)),
                        job->input.failure.pause_ns > 0 ? "" : " (--longest-pause)");
    if (advice->month_current.runs > 0) {
        results_text_format(&text, "; one run in %s%s",
                            results_duration(time, advice_period_ns(advice)),
                            job->input.rates.period_ns > 0 ? "" : " (--period)");
    }
    results_text_char(&text, '.');
    // The job of a fleet's advice is only one of its jobs, so its faults are not named.
    if (job->fleet.simulate == NULL && !advice_has_type(advice, SCENARIO_FAILURE_SCENARIO)) {
        scenario_describe_random_times(&job->scenario, " Failures occur", &text);
    }
    if (job->fleet.simulate == NULL) {
        describe_kept_faults(&job->scenario, &text);
    }
    if (config->ha.session_granted_max_ns > 0 && advice_pause_suspends_zookeeper(advice)) {
        results_text_format(&text, " ZooKeeper's maxSessionTimeout is %s (ha.session-granted-max).",
                            results_duration(time, config->ha.session_granted_max_ns));
    }
    results_describe_assumed_reading(&job->scenario, &text);
    results_describe_assumed_assignment(&job->scenario, &text);
    if (hazard_lacks_worker_options(&job->context)) {
        results_text_add(&text, " The TaskManagers have the JobManager's options.");
    }
    if (job->note[0] != '\0') {
        results_text_format(&text, " %s", job->note);
    }
    print_line(page, "Assumed", RESULTS_PLAIN, &text);
}

static void print_tuning(const struct advice *advice, struct results_page *page)
{
    const enum scenario_failure_type swept = advice->job.input.failure.type;
    struct results_text text = {0};
    if (advice->good_pauses[0] != '\0' && advice->choice.snapshot_pause_ns == 0 &&
        (advice->n_remedies == 0 || page->style.verbose)) {
        results_text_format(&text, "The snapshot pause stays: %s lose about the same work",
                            advice->good_pauses);
        // Readers assume a crash, which the headline is about.
        if (swept != SCENARIO_FAILURE_KILLED) {
            results_text_format(&text, " %s", scenario_failure_occasion(swept).text);
        }
        results_text_char(&text, '.');
    }
    results_text_add(&text, advice->best_guess);
    print_line(page, "Tuning", RESULTS_PLAIN, &text);
}

static void describe_hits(struct results_hits hits, struct results_text *text)
{
    if (results_hits_are_few(hits)) {
        results_text_add(text, "The sample is too small to show what the history costs: ");
        results_hits_describe_lack(hits, text);
        results_text_add(text, " (--runs). ");
    } else if (hits.runs > 0) {
        results_hits_describe(hits, text);
        results_text_add(text, ". ");
    }
}

static bool has_cost(const struct advice *advice)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice->effects[type].has_cost) {
            return true;
        }
    }
    return false;
}

void advice_print_remainder(const struct advice *advice, bool offers_write, uint32_t remedies_max,
                            struct results_page *page)
{
    bool is_brief = remedies_max < ADVICE_REMEDIES_MAX; // the screen is too long otherwise
    struct results_text next = {0};
    advice_print_duplicates(advice, page);
    results_page_line(page);
    if (advice->n_remedies > 0 && remedies_max > 0) {
        advice_print_remedies(advice, remedies_max, page);
    }
    // Remedies are listed if TaskManager failures cost the most, and then matter more than crashes.
    // So does a withheld fix.
    if ((advice->n_remedies == 0 && !advice->has_accepted_plan) ||
        advice->choice.disables_recovery || page->style.verbose) {
        advice_print_recovery(advice, page);
    }
    advice_describe_remaining(advice, &next);
    print_line(page, "Remains", RESULTS_YELLOW, &next);
    describe_hits(advice->faults.hits, &next);
    results_fault_counts_describe(&advice->faults, &next);
    print_line(page, "Faults", RESULTS_YELLOW, &next);
    print_not_modelled(advice, page);
    print_risks(advice, page);
    if (advice->job.input.path != NULL) {
        print_usual_run(advice, page);
        if (advice->n_remedies == 0) {
            print_largest_delay(advice, is_brief, page);
            print_best_alternative(advice, page);
        }
        print_hdfs(advice, page);
        print_tuning(advice, page);
        print_assumptions(advice, page);
    }
    results_text_format(&next, "%s%s", offers_write ? "--write makes the changes. " : "",
                        page->style.verbose ? "recoup help RULE has the evidence."
                        : advice->n_remedies > remedies_max
                            ? "--verbose has reasons and more remedies."
                            : "--verbose has reasons and alternatives.");
    // The job of a fleet's advice has no baseline. A failed check names bless itself.
    if (page->style.verbose && has_cost(advice) && advice->job.fleet.simulate == NULL) {
        results_text_add(&next, " If these costs make recoup check fail, run recoup bless.");
    }
    print_line(page, "Next", RESULTS_DIM, &next);
}
