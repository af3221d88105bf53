// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first lines of the advice: what failures cost now, what the changes gain, and what they cost.
#include <inttypes.h>

#include "advisor/advise/text/month.h"
#include "advisor/advise/text/text.h"
#include "flink/hazards/print.h"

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

static void describe_outcomes(struct headline *h, const struct results_summary *summary,
                              enum scenario_failure_type type)
{
    results_outcomes_describe(&summary->outcomes, &h->text);
    results_text_format(&h->text, " %s.", scenario_failure_occasion(type).text);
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

// --- with rates ----------------------------------------------------------------------------------

// Names the most severe total that is large enough to be printed. Returns false if none is, because
// the cost of one failure then says more.
static bool describe_month(struct headline *h, uint32_t n_changes)
{
    static const struct {
        enum advise_total total;
        const char *noun;
    } totals[] = {{ADVISE_TOTAL_WRONG_OUTPUT, "runs with wrong output"},
                  {ADVISE_TOTAL_UNFINISHED, "failed runs"},
                  {ADVISE_TOTAL_DEADLINE_MISSED, "missed deadlines"},
                  {ADVISE_TOTAL_DELAY_NS, "h of delay"}};
    const struct advise_monthly *before = &h->advice->month_current;
    const struct advise_monthly *after = &h->advice->month_recommended;
    size_t i = 0;
    while (before->totals[totals[i].total] <= 0 ||
           advise_monthly_is_tiny(before, totals[i].total)) {
        if (++i == sizeof(totals) / sizeof(totals[0])) {
            return false;
        }
    }
    enum advise_total total = totals[i].total;
    results_text_format(&h->text, "%s %s a month.",
                        advise_monthly_total(h->style, before, total).text, totals[i].noun);
    if (n_changes > 0) {
        results_text_format(
            &h->text, " With the %" PRIu32 " change%s below: %s.", n_changes,
            n_changes == 1 ? "" : "s",
            after->totals[total] > 0 ? advise_monthly_total(h->style, after, total).text : "none");
    }
    return true;
}

// --- per failure ---------------------------------------------------------------------------------

static void describe_current(struct headline *h)
{
    enum scenario_failure_type worst = advice_worst_type(h->advice, false);
    const struct results_summary *summary = &h->advice->effects[worst].current;
    const char *rejection = model_root_cause_name(h->advice->job.scenario.config.rejection);
    if (rejection != NULL) {
        results_text_format(&h->text, "Flink rejects the job at its submission (%s).", rejection);
    } else if (summary->outcomes.bad > 0) {
        describe_outcomes(h, summary, worst);
    } else {
        results_text_format(&h->text, "no run failed or hung. The longest delay is %s, %s.",
                            mean_of(h, summary, DELAY).text, scenario_failure_occasion(worst).text);
    }
}

static void describe_gain(struct headline *h)
{
    const struct advice_effect *crash = &h->advice->effects[SCENARIO_FAILURE_KILLED];
    const struct advice_effect *usual = &h->advice->effects[NONE];
    uint32_t bad_before = 0;
    uint32_t bad_after = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        bad_before += h->advice->effects[type].current.outcomes.bad;
        bad_after += h->advice->effects[type].recommended.outcomes.bad;
    }
    enum results_cost cost = crash->change.costs[DELAY].clear ? DELAY : RESULTS_COST_LOST_WORK;
    bool is_cheaper =
        crash->change.costs[cost].clear && crash->change.costs[cost].mean < 0 && !crash->has_cost;
    bool is_safe = bad_before > 0 && bad_after == 0;
    if (is_safe) {
        results_text_format(&h->text, "all runs finish%s", is_cheaper ? ", and " : "");
    }
    if (is_cheaper) {
        results_text_format(&h->text, "a crash costs %s instead of %s",
                            mean_of(h, &crash->recommended, cost).text,
                            mean_of(h, &crash->current, cost).text);
    } else if (!is_safe && bad_after < bad_before) {
        results_text_format(&h->text,
                            "the runs with a bad outcome fall from %" PRIu32 " to %" PRIu32,
                            bad_before, bad_after);
    } else if (!is_safe) {
        bool writes_less =
            results_prefer(&usual->change, RESULTS_COST_BYTES) == RESULTS_CLEARLY_BETTER;
        results_text_add(&h->text, writes_less ? "every run writes less"
                                               : "the job avoids the known issues listed there");
    }
    results_text_char(&h->text, '.');
}

// The month hides the types without a rate, and a gain hides what remains.
static void describe_remaining_failures(struct headline *h)
{
    const struct advice_effect *effects = h->advice->effects;
    enum scenario_failure_type worst = advice_worst_type(h->advice, true);
    // The types are ranked by severity, so another one can end badly far more often.
    enum scenario_failure_type frequent = worst;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (effects[type].recommended.outcomes.bad > effects[frequent].recommended.outcomes.bad) {
            frequent = type;
        }
    }
    if (effects[worst].recommended.outcomes.bad > 0) {
        results_text_add(&h->text, " Still, ");
        describe_outcomes(h, &effects[worst].recommended, worst);
    }
    if (frequent != worst) {
        results_text_add(&h->text, " Also, ");
        describe_outcomes(h, &effects[frequent].recommended, frequent);
    }
}

// Runs that all finish can all be late.
static void describe_late_runs(struct headline *h)
{
    const struct advice_effect *effects = h->advice->effects;
    enum scenario_failure_type latest = NONE;
    for (enum scenario_failure_type type = 0; type < NONE; type++) {
        if (effects[type].recommended.deadline_missed >
            effects[latest].recommended.deadline_missed) {
            latest = type;
        }
    }
    const struct results_summary *summary = &effects[latest].recommended;
    if (summary->deadline_missed > summary->outcomes.bad) {
        results_text_format(&h->text,
                            " %" PRIu32 " of %" PRIu32 " runs still miss the deadline %s.",
                            summary->deadline_missed, summary->outcomes.runs,
                            scenario_failure_occasion(latest).text);
    }
}

static void describe_cost(struct headline *h, const struct results_comparison *change)
{
    const struct results_difference *delay = &change->costs[DELAY];
    bool is_work = delay->mean <= 0 || (delay->interval.low <= 0 &&
                                        change->costs[RESULTS_COST_LOST_WORK].interval.low > 0);
    enum results_cost cost = is_work ? RESULTS_COST_LOST_WORK : DELAY;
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
                            more->interval.low > 0 ? results_mean(h->style, cost, &spread).text
                                                   : "probably",
                            is_work ? "lost work" : "delay");
    }
}

static void describe_costs(struct headline *h)
{
    uint32_t n = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (h->advice->effects[type].has_cost) {
            results_text_add(&h->text, n++ == 0 ? " The changes have a cost: " : ", ");
            describe_cost(h, &h->advice->effects[type].change);
            results_text_format(&h->text, " %s", scenario_failure_occasion(type).text);
        }
    }
    results_text_add(&h->text, n > 0 ? "." : "");
}

void advice_print_headline(const struct advice *advice, const char *subject,
                           struct results_page *page)
{
    struct headline h = {.advice = advice, .style = &page->style};
    uint32_t n = advice_count_options(advice);
    describe_subject(&h, subject);
    bool has_month =
        advice->month_current.runs > 0 && advice->job.status == ADVISE_OK && describe_month(&h, n);
    if (!has_month) {
        describe_current(&h);
    }
    if (advice->job.status == ADVISE_INTERRUPTED) {
        results_text_format(&h.text,
                            " The simulation was interrupted, so this advice is incomplete.%s",
                            n == 0 ? " No change had been tested yet." : "");
    } else if (n > 0) {
        if (!has_month) {
            results_text_format(&h.text, " With the %" PRIu32 " change%s below, ", n,
                                n == 1 ? "" : "s");
            describe_gain(&h);
        }
        describe_remaining_failures(&h);
        describe_costs(&h);
    } else if (advice->effects[advice_worst_type(advice, false)].current.outcomes.bad > 0) {
        results_text_add(&h.text, " Recoup found no safe option that prevents the failures. The "
                                  "warnings below name the causes.");
    } else if (advice->n_remedies > 0) {
        results_text_add(&h.text, " The remedies below make TaskManager losses cheaper.");
    } else {
        results_text_add(&h.text, " No change is recommended.");
    }
    if (!has_month && advice->job.status == ADVISE_OK) {
        describe_late_runs(&h);
    }
    if (advice_has_few_runs(advice)) {
        results_text_format(&h.text,
                            " These are too few runs to choose reliably; use --runs %u or more.",
                            RESULTS_CHOICE_RUNS);
    }
    hazard_print_incomplete(advice->job.scenario.missing, &h.text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &h.text);
}
