// SPDX-License-Identifier: GPL-3.0-or-later
//
// The headline of the advice, and its table of the failure types.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/plan.h"
#include "flink/hazards/print.h"
#include "util/table.h"
#include "util/units.h"

#define NONE SCENARIO_FAILURE_NONE
#define CELL_SIZE 32u

static const char *mean_text(char text[RESULTS_PAGE_WIDTH_MIN],
                             const struct results_summary *summary, enum results_cost cost)
{
    if (summary->costs[cost].n == 0) {
        return "-";
    }
    return results_cost_format(text, cost, advise_whole(summary->costs[cost].mean));
}

// "after a node loss" or "without a failure".
static void add_occasion(enum scenario_failure_type type, struct results_text *text)
{
    results_text_format(text, "%s %s", type == NONE ? "without" : "after",
                        type == NONE ? "a failure" : scenario_failure_info(type)->phrase);
}

void advice_describe_withheld(const struct advice_withheld *withheld, struct results_text *text)
{
    static const char *const clauses[] = {[ADVICE_HARM_WRONG_OUTPUT] = "it leads to wrong output ",
                                          [ADVICE_HARM_FAILURES] = "more runs then fail or hang ",
                                          [ADVICE_HARM_DELAY] = "it increases the delay "};
    if (withheld->harm != ADVICE_HARM_SLOWER) {
        results_text_add(text, clauses[withheld->harm]);
        add_occasion(withheld->failure, text);
    } else if (isinf(withheld->slowdown)) {
        results_text_add(text, "runs without a failure then reach the time limit");
    } else if (withheld->slowdown < 1) {
        results_text_format(text, "it makes every run %.0f%% slower", 100 * withheld->slowdown);
    } else {
        results_text_format(text, "every run then takes %.1f times as long",
                            1 + withheld->slowdown);
    }
}

// --- the headline --------------------------------------------------------------------------------

static void describe_current(const struct advice *advice, struct results_text *text)
{
    enum scenario_failure_type worst = advice_worst_type(advice, false);
    const struct results_summary *summary = &advice->effects[worst].current;
    char delay[RESULTS_PAGE_WIDTH_MIN];
    if (summary->outcomes.bad > 0) {
        results_outcomes_describe(&summary->outcomes, text);
        results_text_format(text, " after %s, the worst of six failure types.",
                            scenario_failure_info(worst)->phrase);
    } else {
        results_text_format(text,
                            "no run failed or hung. The worst of six failure types is %s, with a "
                            "mean delay of %s.",
                            scenario_failure_info(worst)->phrase,
                            mean_text(delay, summary, RESULTS_COST_EFFECTIVE_DELAY));
    }
}

static void describe_gain(const struct advice *advice, struct results_text *text)
{
    const struct advice_effect *crash = &advice->effects[SCENARIO_FAILURE_KILLED];
    const struct results_comparison *usual = &advice->effects[NONE].change;
    char before[RESULTS_PAGE_WIDTH_MIN];
    char after[RESULTS_PAGE_WIDTH_MIN];
    uint32_t bad_before = 0;
    uint32_t bad_after = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        bad_before += advice->effects[type].current.outcomes.bad;
        bad_after += advice->effects[type].recommended.outcomes.bad;
    }
    enum results_cost cost = crash->change.costs[RESULTS_COST_EFFECTIVE_DELAY].clear
                                 ? RESULTS_COST_EFFECTIVE_DELAY
                                 : RESULTS_COST_LOST_WORK;
    bool is_cheaper = crash->change.costs[cost].clear && crash->change.costs[cost].mean < 0 &&
                      !advice_has_cost(advice, SCENARIO_FAILURE_KILLED);
    bool is_safe = bad_before > 0 && bad_after == 0;
    if (is_safe) {
        results_text_format(text, "all runs finish%s", is_cheaper ? ", and " : "");
    }
    if (is_cheaper) {
        results_text_format(text, "a crash costs %s instead of %s",
                            mean_text(after, &crash->recommended, cost),
                            mean_text(before, &crash->current, cost));
    } else if (!is_safe && bad_after < bad_before) {
        results_text_format(text, "the runs with a bad outcome fall from %" PRIu32 " to %" PRIu32,
                            bad_before, bad_after);
    } else if (!is_safe && results_prefer(usual, RESULTS_COST_BYTES) == RESULTS_CLEARLY_BETTER) {
        results_text_format(
            text, "a run writes %s instead of %s",
            mean_text(after, &advice->effects[NONE].recommended, RESULTS_COST_BYTES),
            mean_text(before, &advice->effects[NONE].current, RESULTS_COST_BYTES));
    } else if (!is_safe) {
        results_text_add(text, "the job avoids the known issues listed there");
    }
}

static void describe_remaining(const struct advice *advice, struct results_text *text)
{
    enum scenario_failure_type worst = advice_worst_type(advice, true);
    const struct results_summary *summary = &advice->effects[worst].recommended;
    char delay[RESULTS_PAGE_WIDTH_MIN];
    results_text_format(text, ". The worst remaining type is %s",
                        scenario_failure_info(worst)->phrase);
    if (summary->outcomes.bad > 0) {
        results_text_add(text, ": ");
        results_outcomes_describe(&summary->outcomes, text);
    } else {
        results_text_format(text, ", with a mean delay of %s",
                            mean_text(delay, summary, RESULTS_COST_EFFECTIVE_DELAY));
    }
    results_text_char(text, '.');
    // The types are ranked by severity, so another one can end badly far more often.
    enum scenario_failure_type frequent = worst;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice->effects[type].recommended.outcomes.bad >
            advice->effects[frequent].recommended.outcomes.bad) {
            frequent = type;
        }
    }
    if (frequent != worst) {
        results_text_add(text, " Also, ");
        results_outcomes_describe(&advice->effects[frequent].recommended.outcomes, text);
        results_text_char(text, ' ');
        add_occasion(frequent, text);
        results_text_char(text, '.');
    }
}

static void describe_cost(const struct results_comparison *change, struct results_text *text)
{
    const struct results_difference *delay = &change->costs[RESULTS_COST_EFFECTIVE_DELAY];
    char value[RESULTS_PAGE_WIDTH_MIN];
    if (change->wrong.after > change->wrong.before) {
        results_text_add(text, "more wrong output");
    } else if (change->bad.after > change->bad.before || change->hung.after > change->hung.before) {
        results_text_add(text, "more failed or hung runs");
    } else if (delay->interval.low > 0) {
        results_text_format(text, "%s more delay",
                            results_duration(value, advise_whole(delay->mean)));
    } else if (advice_is_usual_increase(delay)) {
        results_text_add(text, "more delay in most runs");
    } else if (change->costs[RESULTS_COST_LOST_WORK].interval.low <= 0) {
        results_text_add(text, "more lost work in most runs");
    } else {
        results_text_format(
            text, "%s more lost work",
            results_cost_format(value, RESULTS_COST_LOST_WORK,
                                advise_whole(change->costs[RESULTS_COST_LOST_WORK].mean)));
    }
}

static void describe_costs(const struct advice *advice, struct results_text *text)
{
    uint32_t n = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_cost(advice, type)) {
            results_text_add(text, n++ == 0 ? " The changes have a cost: " : ", ");
            describe_cost(&advice->effects[type].change, text);
            results_text_char(text, ' ');
            add_occasion(type, text);
        }
    }
    results_text_add(text, n > 0 ? "." : "");
}

static void describe_missed_deadlines(const struct advice *advice, struct results_text *text)
{
    enum scenario_failure_type worst = SCENARIO_FAILURE_KILLED;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice->effects[type].recommended.deadline_missed >
            advice->effects[worst].recommended.deadline_missed) {
            worst = type;
        }
    }
    const struct results_summary *summary = &advice->effects[worst].recommended;
    if (summary->deadline_missed > 0) {
        results_text_format(text, " %" PRIu32 " of %" PRIu32 " runs still miss the deadline ",
                            summary->deadline_missed, summary->outcomes.runs);
        add_occasion(worst, text);
        results_text_char(text, '.');
    }
}

void advice_print_headline(const struct advice *advice, const char *subject,
                           struct results_page *page)
{
    uint32_t n = advice_count_options(advice);
    struct results_text text = {0};
    results_text_format(&text, "%s: ", subject);
    describe_current(advice, &text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
    if (advice->job.status == ADVISE_INTERRUPTED) {
        results_text_format(&text,
                            "The simulation was interrupted, so this advice is incomplete.%s",
                            n == 0 ? " No change had been tested yet." : "");
    } else if (n > 0) {
        results_text_format(&text, "With the %" PRIu32 " change%s below, ", n, n == 1 ? "" : "s");
        describe_gain(advice, &text);
        describe_remaining(advice, &text);
        describe_costs(advice, &text);
    } else if (advice->effects[advice_worst_type(advice, false)].current.outcomes.bad > 0) {
        results_text_add(&text, "Recoup found no safe option that prevents this. The remaining "
                                "risks below name the causes.");
    } else {
        results_text_add(&text, "No change is recommended.");
    }
    describe_missed_deadlines(advice, &text);
    hazard_print_incomplete(advice->job.scenario.missing, &text);
    results_page_paragraph(page, "", 0, RESULTS_BOLD, &text);
}

// --- the table -----------------------------------------------------------------------------------

enum column { COLUMN_BAD, COLUMN_DEADLINE, COLUMN_DELAY, COLUMN_LOST, COLUMNS };

struct layout {
    bool has_changes;
    double units_ns[COLUMNS];
    char cells[COLUMNS][SCENARIO_FAILURE_COUNT][2][CELL_SIZE]; // before and after
    int widths[COLUMNS][2];
};

static enum results_cost cost_of(enum column column)
{
    return column == COLUMN_DELAY ? RESULTS_COST_EFFECTIVE_DELAY : RESULTS_COST_LOST_WORK;
}

static double largest_mean(const struct advice *advice, enum results_cost cost)
{
    double largest = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        largest = fmax(largest, fmax(advice->effects[type].current.costs[cost].mean,
                                     advice->effects[type].recommended.costs[cost].mean));
    }
    return largest;
}

static void format_cell(const struct layout *layout, enum column column,
                        const struct results_summary *summary, char cell[CELL_SIZE])
{
    const struct results_spread *spread = &summary->costs[cost_of(column)];
    if (summary->outcomes.runs == 0 || (column >= COLUMN_DELAY && spread->n == 0)) {
        (void)snprintf(cell, CELL_SIZE, "-");
    } else if (column < COLUMN_DELAY) {
        (void)snprintf(cell, CELL_SIZE, "%" PRIu32,
                       column == COLUMN_BAD ? summary->outcomes.bad : summary->deadline_missed);
    } else {
        double value = spread->mean / layout->units_ns[column];
        int decimals = fabs(value) >= 100 || fabs(value) < 0.005 ? 0 : fabs(value) >= 10 ? 1 : 2;
        (void)snprintf(cell, CELL_SIZE, "%.*f", decimals, fabs(value) < 0.005 ? 0 : value);
    }
}

static void lay_out(const struct advice *advice, struct layout *layout)
{
    double delay_ns = largest_mean(advice, RESULTS_COST_EFFECTIVE_DELAY);
    memset(layout, 0, sizeof(*layout));
    layout->has_changes = advice->plan.n_findings > 0;
    layout->units_ns[COLUMN_DELAY] = (double)(delay_ns < 5.0 * NS_PER_MIN     ? NS_PER_S
                                              : delay_ns < 10.0 * NS_PER_HOUR ? NS_PER_MIN
                                                                              : NS_PER_HOUR);
    layout->units_ns[COLUMN_LOST] =
        (double)(largest_mean(advice, RESULTS_COST_LOST_WORK) < 0.25 * NS_PER_HOUR ? NS_PER_S
                                                                                   : NS_PER_HOUR);
    for (enum column column = 0; column < COLUMNS; column++) {
        for (int i = 0; i < 2 * SCENARIO_FAILURE_COUNT; i++) {
            const struct advice_effect *effect = &advice->effects[i / 2];
            char *cell = layout->cells[column][i / 2][i % 2];
            format_cell(layout, column, i % 2 == 0 ? &effect->current : &effect->recommended, cell);
            if ((int)strlen(cell) > layout->widths[column][i % 2]) {
                layout->widths[column][i % 2] = (int)strlen(cell);
            }
        }
    }
}

static void add_headings(const struct advice *advice, const struct layout *layout,
                         struct util_table *table)
{
    bool has_deadline = advice->job.input.deadline_ns > 0;
    double delay_ns = layout->units_ns[COLUMN_DELAY];
    uint32_t wrong = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        wrong += advice->effects[type].current.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] +
                 advice->effects[type].recommended.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    }
    util_table_format(table, "%" PRIu32 " runs each",
                      advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs);
    util_table_add(table, wrong > 0 ? "Failed, hung" : "Failed");
    if (has_deadline) {
        util_table_add(table, "Missed");
    }
    util_table_add(table, "Mean effective");
    util_table_add(table, "Mean lost");
    util_table_add(table, layout->has_changes ? "now -> with changes" : "");
    util_table_add(table, wrong > 0 ? "or wrong" : "or hung");
    if (has_deadline) {
        util_table_add(table, "deadline");
    }
    util_table_format(table, "delay (%s)",
                      delay_ns < (double)NS_PER_MIN    ? "s"
                      : delay_ns < (double)NS_PER_HOUR ? "min"
                                                       : "h");
    util_table_format(table, "work (slot-%s)",
                      layout->units_ns[COLUMN_LOST] < (double)NS_PER_HOUR ? "s" : "h");
}

static void print_table(const struct advice *advice, struct results_page *page)
{
    bool has_deadline = advice->job.input.deadline_ns > 0;
    struct util_table table;
    struct layout layout;
    lay_out(advice, &layout);
    util_table_init(&table, has_deadline ? "lrrrr" : "lrrr");
    add_headings(advice, &layout, &table);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        util_table_add(&table, scenario_failure_info(type)->label);
        for (enum column column = 0; column < COLUMNS; column++) {
            if (column == COLUMN_DEADLINE && !has_deadline) {
                continue;
            }
            if (layout.has_changes) {
                util_table_format(&table, "%s -> %*s", layout.cells[column][type][0],
                                  layout.widths[column][1], layout.cells[column][type][1]);
            } else {
                util_table_add(&table, layout.cells[column][type][0]);
            }
        }
    }
    results_page_line(page);
    util_table_finish(&table, 0, page->text);
}

static void describe_usual_run(const struct advice *advice, struct results_text *text)
{
    const struct advice_effect *usual = &advice->effects[NONE];
    char value[RESULTS_PAGE_WIDTH_MIN];
    results_text_format(text, "Without a failure, a run takes a mean of %s",
                        mean_text(value, &usual->current, RESULTS_COST_FAULTLESS));
    if (fabs(usual->change.costs[RESULTS_COST_FAULTLESS].mean) >=
        0.01 * usual->current.costs[RESULTS_COST_FAULTLESS].mean) {
        results_text_format(text, " (%s with the changes)",
                            mean_text(value, &usual->recommended, RESULTS_COST_FAULTLESS));
    }
    results_text_format(text, " and logs %s",
                        mean_text(value, &usual->current, RESULTS_COST_BYTES));
    if (usual->change.costs[RESULTS_COST_BYTES].any) {
        results_text_format(text, " (%s with the changes)",
                            mean_text(value, &usual->recommended, RESULTS_COST_BYTES));
    }
    results_text_char(text, '.');
}

// The job of a fleet's advice is only one of its jobs, so its faults are not named.
static void describe_own_faults(const struct advise_job *job, struct results_text *text)
{
    const struct model_config *config = &job->scenario.config;
    uint32_t kept = 0;
    for (uint32_t i = 0; job->fleet.simulate == NULL && i < config->n_faults; i++) {
        kept += !scenario_failure_replaces(&config->faults[i]);
    }
    if (kept > 0) {
        results_text_format(text,
                            " Every run, even in the last row, also has the scenario's %" PRIu32
                            " fault%s outside the JobManager.",
                            kept, kept == 1 ? "" : "s");
    }
}

void advice_print_effects(const struct advice *advice, struct results_page *page)
{
    const struct scenario_failure *failure = &advice->job.input.failure;
    struct results_text text = {0};
    char time[RESULTS_UNITS_SIZE];
    print_table(advice, page);
    describe_usual_run(advice, &text);
    results_text_format(&text, " The pause lasts %s%s.",
                        results_duration(time, scenario_failure_pause_ns(failure)),
                        failure->pause_ns > 0 ? "" : " (assumed; see --longest-pause)");
    if (advice->job.input.deadline_ns > 0) {
        results_text_format(&text, " The deadline is %s.",
                            results_duration(time, advice->job.input.deadline_ns));
    }
    describe_own_faults(&advice->job, &text);
    results_page_line(page);
    results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
}
