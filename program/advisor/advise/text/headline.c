// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first lines of the advice: one sentence for the gain of the changes, and one for their cost.
#include <inttypes.h>

#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "advisor/advise/write.h"
#include "flink/hazards/print.h"
#include "results/run/cut_off.h"

#define NONE SCENARIO_FAILURE_NONE
#define DELAY RESULTS_COST_EFFECTIVE_DELAY

struct headline {
    const struct advice *advice;
    const struct results_style *style;
    struct results_text text;
};

static struct util_estimate mean_of(const struct headline *h, const struct results_summary *summary,
                                    enum results_cost cost)
{
    return results_mean(h->style, cost, &summary->costs[cost]);
}

static void describe_outcomes(const struct results_summary *summary,
                              enum scenario_failure_type type, struct results_text *text)
{
    results_outcomes_describe(&summary->outcomes, text);
    results_text_format(text, " %s.", scenario_failure_occasion(type).text);
}

// The job of a fleet's advice is only one of its jobs, so its duration is not named.
static void describe_subject(struct headline *h, const char *subject)
{
    const struct advise_job *job = &h->advice->job;
    double duration_ns = (double)advice_duration_ns(h->advice);
    struct util_unit unit = util_time_unit(duration_ns);
    results_text_add(&h->text, subject);
    if (job->fleet.simulate == NULL && duration_ns > 0) {
        results_text_format(&h->text, " (%.*f %s", unit.size > 1e12 ? 1 : 0,
                            duration_ns / unit.size, unit.name);
        if (job->input.deadline_ns > 0) {
            results_text_format(&h->text, ", deadline %.4g %s",
                                (double)job->input.deadline_ns / unit.size, unit.name);
        }
        results_text_char(&h->text, ')');
    }
    results_text_add(&h->text, ": ");
}

// --- the present ---------------------------------------------------------------------------------

// By severity.
static const struct {
    enum advise_total total;
    const char *noun;
} totals[] = {{ADVISE_TOTAL_WRONG_OUTPUT, "runs with wrong output"},
              {ADVISE_TOTAL_UNFINISHED, "failed runs"},
              {ADVISE_TOTAL_DEADLINE_MISSED, "missed deadlines"},
              {ADVISE_TOTAL_DELAY_NS, "h of delay"}};

// The most severe monthly total that is large enough to be printed and, if `must_fall`, that the
// changes reduce. -1 if there is none, and the cost of one failure then says more.
static int find_total(const struct advice *advice, bool must_fall)
{
    const struct advise_monthly *before = &advice->month_current;
    for (int i = 0; before->runs > 0 && i < (int)(sizeof(totals) / sizeof(totals[0])); i++) {
        enum advise_total total = totals[i].total;
        if (before->totals[total] > 0 && !advise_monthly_is_tiny(before, total) &&
            (!must_fall || advice_monthly_claim(advice, total).state == CLAIM_BETTER)) {
            return i;
        }
    }
    return -1;
}

static void describe_all_bad_runs(struct headline *h, uint32_t n_named)
{
    uint32_t runs = 0, bad = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(h->advice, type)) {
            runs += h->advice->effects[type].current.outcomes.runs;
            bad += h->advice->effects[type].current.outcomes.bad;
        }
    }
    if (bad > n_named) {
        results_text_format(&h->text, " In all, %" PRIu32 " of %" PRIu32 " ended badly.", bad,
                            runs);
    }
}

static void describe_current(struct headline *h)
{
    enum scenario_failure_type worst = advice_most_frequent_type(h->advice, false);
    const struct results_summary *summary = &h->advice->effects[worst].current;
    const char *rejection = model_root_cause_name(h->advice->job.scenario.config.rejection);
    int total = h->advice->job.status == ADVISE_OK ? find_total(h->advice, false) : -1;
    if (rejection != NULL) {
        results_text_format(&h->text, "Flink rejects the job at its submission (%s).", rejection);
    } else if (total >= 0) {
        results_text_format(
            &h->text, "%s %s a month.",
            advise_monthly_total(h->style, &h->advice->month_current, totals[total].total).text,
            totals[total].noun);
    } else if (summary->outcomes.bad > 0) {
        describe_outcomes(summary, worst, &h->text);
        describe_all_bad_runs(h, summary->outcomes.bad);
    } else {
        results_text_format(&h->text, "no run failed or hung. The longest delay is %s, %s.",
                            mean_of(h, summary, DELAY).text, scenario_failure_occasion(worst).text);
    }
}

// --- the gain ------------------------------------------------------------------------------------

// Returns whether the changes prevent bad outcomes.
static bool describe_fewer_failures(struct headline *h, const char *lead)
{
    uint32_t runs = 0, before = 0, after = 0, silent = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_comparison *change = &h->advice->effects[type].change;
        if (advice_has_type(h->advice, type)) {
            runs += h->advice->effects[type].current.outcomes.runs;
            before += change->bad.before;
            after += change->bad.after;
            silent += change->hung.before + change->hung.after + change->wrong.before;
        }
    }
    if (after < before) {
        results_text_format(&h->text, "%s%s from %" PRIu32 " to %" PRIu32 " of %" PRIu32, lead,
                            silent > 0 ? "failed, hung or wrong runs" : "failed runs", before,
                            after, runs);
    }
    return after < before;
}

// Whether the plan disables job recovery for a source that a script shows, but not the scenario.
static bool fixes_unsimulated_source(const struct advice *advice)
{
    return !hazard_job_has(&advice->job.context.job, JOB_INPUT_FORMAT) &&
           hazard_report_find(&advice->plan, hazard_find("INPUT-TWICE")) != NULL;
}

static bool is_only_tuning(const struct hazard_report *plan)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        if (plan->findings[i].fix.n_options > 0 &&
            plan->findings[i].hazard != hazard_find("TUNING")) {
            return false;
        }
    }
    return true;
}

// Job recovery is never disabled for the sake of its bytes.
static bool saves_bytes(const struct advice_effect *usual)
{
    return usual->recommended.costs[RESULTS_COST_BYTES].mean > 0 &&
           usual->claims[RESULTS_COST_BYTES].state == CLAIM_BETTER;
}

static enum results_cost telling_cost(const struct advice_effect *effect)
{
    return claim_is_clear(&effect->claims[DELAY]) ? DELAY : RESULTS_COST_LOST_WORK;
}

// The first type of failure that clearly costs less, or NONE. A crash is the first of all.
static enum scenario_failure_type find_cheaper_type(const struct advice *advice)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct advice_effect *effect = &advice->effects[type];
        if (advice_has_type(advice, type) &&
            effect->claims[telling_cost(effect)].state == CLAIM_BETTER &&
            (!effect->has_cost || advice->choice.disables_recovery)) {
            return type;
        }
    }
    return NONE;
}

static void describe_gain(struct headline *h, uint32_t n)
{
    const struct advice *advice = h->advice;
    const enum scenario_failure_type cheaper = find_cheaper_type(advice);
    const bool is_crash = cheaper == SCENARIO_FAILURE_KILLED;
    int i = find_total(advice, true);
    results_text_add(&h->text, n == 1 ? "the change below " : "the changes below ");
    if (fixes_unsimulated_source(advice)) {
        results_text_format(&h->text, "prevent%s duplicate rows from a table of the SQL script",
                            n == 1 ? "s" : "");
        (void)describe_fewer_failures(h, n == 1 ? ", and reduces " : ", and reduce ");
        results_text_add(&h->text,
                         ". The runs show no duplicates, because the scenario lacks that source.");
        return;
    }
    size_t verb = h->text.size;
    results_text_add(&h->text, n == 1 ? "reduces " : "reduce ");
    if (i >= 0) {
        enum advise_total total = totals[i].total;
        bool is_delay = total == ADVISE_TOTAL_DELAY_NS;
        results_text_format(&h->text, "%s from %s to %s%s a month.",
                            is_delay ? "the delay" : totals[i].noun,
                            advise_monthly_total(h->style, &advice->month_current, total).text,
                            advise_monthly_total(h->style, &advice->month_recommended, total).text,
                            is_delay ? " h" : "");
        return;
    }
    bool is_safer = describe_fewer_failures(h, "");
    if (is_crash || (cheaper != NONE && !is_safer)) {
        const struct advice_effect *effect = &advice->effects[cheaper];
        const enum results_cost cost = telling_cost(effect);
        results_text_format(&h->text, "%sthe %s %s from %s to %s", is_safer ? ", and " : "",
                            cost == DELAY ? "delay" : "lost work",
                            is_crash ? "of a crash" : scenario_failure_occasion(cheaper).text,
                            mean_of(h, &effect->current, cost).text,
                            mean_of(h, &effect->recommended, cost).text);
    } else if (!is_safer && saves_bytes(&advice->effects[NONE])) {
        results_text_add(&h->text, "the bytes that every run writes");
    } else if (!is_safer && is_only_tuning(&advice->plan)) {
        results_text_add(&h->text, "lost work in the tuning runs, but not clearly in those below");
    } else if (!is_safer) {
        h->text.size = verb;
        results_text_format(&h->text, "prevent%s known issues, with no clear gain in these runs",
                            n == 1 ? "s" : "");
    }
    results_text_char(&h->text, '.');
}

// --- the cost ------------------------------------------------------------------------------------

static void describe_cost(struct headline *h, const struct advice_effect *effect)
{
    const struct results_comparison *change = &effect->change;
    const enum results_cost cost = effect->cost;
    const struct results_difference *more = &change->costs[cost];
    const struct results_spread spread = {.n = more->n,
                                          .mean = more->mean,
                                          .low_95 = more->interval.low,
                                          .high_95 = more->interval.high};
    if (change->wrong.after > change->wrong.before) {
        results_text_add(&h->text, "more wrong output");
    } else if (change->bad.after > change->bad.before || change->hung.after > change->hung.before) {
        results_text_add(&h->text, "more failed or hung runs");
    } else {
        results_text_format(&h->text, "%s more %s",
                            effect->is_cost_certain ? results_mean(h->style, cost, &spread).text
                                                    : "probably",
                            cost == DELAY ? "delay" : "lost work");
    }
}

static int severity_of(const struct advice_effect *effect)
{
    const struct results_comparison *change = &effect->change;
    return !effect->has_cost                            ? 0
           : change->wrong.after > change->wrong.before ? 3
           : change->bad.after > change->bad.before     ? 2
                                                        : 1;
}

// Names the most severe cost, and every type that ends badly more often. The table has the rest.
static void describe_costs(struct headline *h)
{
    const struct advice_effect *effects = h->advice->effects;
    enum scenario_failure_type worst = 0;
    uint32_t n = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        int excess = severity_of(&effects[type]) - severity_of(&effects[worst]);
        n += effects[type].has_cost ? 1 : 0;
        if (excess > 0 || (excess == 0 && effects[type].change.costs[DELAY].mean >
                                              effects[worst].change.costs[DELAY].mean)) {
            worst = type;
        }
    }
    if (n == 0) {
        results_text_add(&h->text, " No type of failure costs more.");
        return;
    }
    results_text_add(&h->text, n == 1 ? " The cost is " : " The largest cost is ");
    describe_cost(h, &effects[worst]);
    results_text_format(&h->text, " %s.", scenario_failure_occasion(worst).text);
    uint32_t n_others = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (type != worst && severity_of(&effects[type]) > 1) {
            results_text_format(&h->text, "%s %s",
                                n_others++ == 0 ? " Failed runs or wrong output also increase"
                                                : " and",
                                scenario_failure_occasion(type).text);
        }
    }
    results_text_add(&h->text, n_others > 0 ? "." : "");
}

// --- what remains --------------------------------------------------------------------------------

void advice_describe_remaining(const struct advice *advice, struct results_text *text)
{
    const struct advice_effect *effects = advice->effects;
    enum scenario_failure_type worst = advice_worst_type(advice, true);
    // The types are ranked by severity, so another one can end badly far more often.
    enum scenario_failure_type frequent = advice_most_frequent_type(advice, true);
    enum scenario_failure_type latest = NONE;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_summary *summary = &effects[type].recommended;
        latest =
            summary->deadline_missed > effects[latest].recommended.deadline_missed ? type : latest;
    }
    // Without changes and rates, the headline has said the same.
    if (effects[frequent].recommended.outcomes.bad > 0 &&
        (advice->plan.n_findings > 0 || advice->month_current.runs > 0)) {
        describe_outcomes(&effects[frequent].recommended, frequent, text);
    }
    if (frequent != worst) {
        results_text_add(text, text->size > 0 ? " " : "");
        describe_outcomes(&effects[worst].recommended, worst, text);
    }
    // Runs that all finish can all be late.
    const struct results_summary *late = &effects[latest].recommended;
    if (advice->month_current.runs <= 0 && late->deadline_missed > late->outcomes.bad) {
        results_text_format(text, "%s%" PRIu32 " of %" PRIu32 " runs miss the deadline %s.",
                            text->size > 0 ? " " : "", late->deadline_missed, late->outcomes.runs,
                            scenario_failure_occasion(latest).text);
    }
}

// A gain in anything else must not hide wrong output, which nobody notices in production.
static void describe_wrong_output(struct headline *h)
{
    if (find_total(h->advice, false) == 0 && find_total(h->advice, true) != 0) {
        results_text_format(
            &h->text, " %s %s a month remain.",
            advise_monthly_total(h->style, &h->advice->month_recommended, totals[0].total).text,
            totals[0].noun);
    }
}

// The figures are those of all changes, of which --write may have made only some.
static void describe_held_back(struct headline *h)
{
    const struct hazard_report *changes = &h->advice->changes;
    for (uint32_t i = 0; i < changes->n_findings; i++) {
        if (advice_is_held_back(&changes->findings[i].fix)) {
            results_text_add(&h->text, " These figures include changes that were not written.");
            return;
        }
    }
}

static void describe_decision(struct headline *h)
{
    if (h->advice->choice.disables_recovery == ADVICE_RECOVERY_DUPLICATES_ROWS) {
        results_text_add(&h->text, " Job recovery is disabled, because it adds wrong output.");
    } else if (h->advice->has_accepted_plan) {
        results_text_add(&h->text, " Other fixes can duplicate rows, so they are your decision.");
    }
}

// A limit that cuts every run short makes all figures meaningless, so it comes first.
static void describe_limit(struct headline *h)
{
    static const enum model_root_cause limits[] = {MODEL_ROOT_STOP_AT, MODEL_ROOT_EVENTS_MAX};
    const struct results_causes *causes = &h->advice->effects[NONE].current.outcomes.causes;
    for (size_t i = 0; i < sizeof(limits) / sizeof(limits[0]); i++) {
        if (causes->runs[limits[i]] > 0) {
            results_text_format(&h->text,
                                "The job reaches the limit '%s' even without a failure, so these "
                                "figures are not valid. Raise or remove it. ",
                                model_root_cause_name(limits[i]));
        }
    }
}

static void describe_cut_off(struct headline *h)
{
    const struct advice_effect *effects = h->advice->effects;
    struct results_outcomes all = {0};
    if (results_cut_off_count(&effects[NONE].current.outcomes) > 0) {
        return; // describe_limit has reported it
    }
    for (uint32_t type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        results_outcomes_merge(&all, &effects[type].recommended.outcomes);
    }
    const char *runs =
        results_cut_off_count(&all) > 0 ? "some runs" : "some runs with the current options";
    for (uint32_t type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        results_outcomes_merge(&all, &effects[type].current.outcomes);
    }
    results_cut_off_describe(&all, runs, &h->text);
}

static void describe_changes(struct headline *h)
{
    const struct advice *advice = h->advice;
    const uint32_t n = advice_count_options(advice);
    const bool is_interrupted = advice->job.status == ADVISE_INTERRUPTED;
    if (n == 0 || is_interrupted || advice->job.scenario.config.rejection != MODEL_ROOT_UNKNOWN) {
        describe_current(h);
        results_text_char(&h->text, ' ');
    }
    size_t start = h->text.size;
    if (is_interrupted) {
        results_text_format(&h->text,
                            "The simulation was interrupted, so this advice is incomplete.%s",
                            n == 0 ? " No change had been tested yet." : "");
    } else if (n > 0) {
        describe_gain(h, n);
        describe_costs(h);
        describe_wrong_output(h);
        describe_held_back(h);
        describe_decision(h);
        h->text.data[start] = h->text.data[start - 2] == '.' ? 'T' : 't';
    } else if (advice->has_accepted_plan) {
        results_text_add(&h->text, "The fixes can duplicate rows, so they are your decision.");
    } else if (advice->duplicates.choice.status != SINK_NO_CHOICE) {
        sink_choice_describe_action(&advice->duplicates.choice, &h->text);
        results_text_char(&h->text, '.');
    } else if (advice->effects[advice_worst_type(advice, false)].current.outcomes.bad > 0) {
        results_text_add(&h->text, "Recoup found no safe option that prevents the failures. The "
                                   "warnings below name the causes.");
    } else if (advice->n_remedies > 0) {
        results_text_add(&h->text, "The remedies below make TaskManager losses cheaper.");
    } else {
        results_text_add(&h->text, "No change is recommended.");
    }
}

void advice_print_headline(const struct advice *advice, const char *subject,
                           struct results_page *page)
{
    struct headline h = {.advice = advice, .style = &page->style};
    hazard_print_output_risks(&advice->job.context, &h.text);
    describe_limit(&h);
    describe_subject(&h, subject);
    if (advice->duplicates.choice.status == SINK_EXCHANGE_UNSTATED) {
        results_text_add(&h.text, "state the exchange of the committer's input first. Until then, "
                                  "these figures hide duplicate rows.");
    } else {
        describe_changes(&h);
    }
    describe_cut_off(&h);
    if (scenario_has_lower_bounds(&advice->job.scenario.config)) {
        results_text_add(&h.text, " " SCENARIO_LOWER_BOUNDS);
    }
    hazard_print_incomplete(advice->job.scenario.missing, &h.text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &h.text);
}
