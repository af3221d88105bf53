// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables with a line for each failure type, and the notes on them: what gets worse.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/check.h"

#define TAB DOCUMENT_CELL
#define WORSE_MARK "!"
#define TITLE_COLUMNS_MAX 36u // beside three columns of figures

// --- what gets worse -----------------------------------------------------------------------------

// A faster job can have a longer delay, and still end sooner.
bool advice_adds_delay(const struct advice *advice, enum scenario_failure_type type)
{
    const bool compares_durations = advice->compares_durations && advice_has_tuning(advice);
    const struct rating *rating = &advice->effects[type].rating;

    return advice_has_type(advice, type) &&
           rating->of[compares_durations ? RATING_DURATION : RATING_DELAY].state == CLAIM_WORSE;
}

bool advice_gets_worse(const struct advice *advice, enum scenario_failure_type type)
{
    return advice_has_type(advice, type) && advice->effects[type].rating.overall == CLAIM_WORSE;
}

static void add_worse(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_gets_worse(advice, type)) {
            util_text_add(&text, text.size == 0 ? "Clearly worse: " : "; ");
            advice_describe_harm(advice, type, &text);
        }
    }
    util_text_add(&text, text.size > 0 ? "." : "");
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, WORSE_MARK, &text);
    if (advice_adds_delay(advice, SCENARIO_FAILURE_WORKER_NODE_LOST)) {
        util_text_add(&text, "To wait less for a lost node: recoup help SILENT-HOST");
    } else if (advice_adds_delay(advice, SCENARIO_FAILURE_WORKER_LOST) && advice->n_remedies == 0) {
        util_text_add(&text, "For lost TaskManagers, see: recoup help WORKER-LOST");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Delay", &text);
}

// --- the tables ----------------------------------------------------------------------------------

enum column { FAILED, SILENT, LOST, DELAY, COLUMNS };

// A line of the table. Those of the failure types come first.
#define EACH_RUN SCENARIO_FAILURE_COUNT

struct table { // a cell has the figures of two rows, or one figure if they are equal
    enum advice_row_id before, after;
    bool has_column[COLUMNS];
    bool is_decision; // it has only the lines that differ
};

// Runs without wrong output say nothing if the model lacks the sink.
static struct advice_words word_wrong(const struct advice *advice, double share)
{
    if (!(share > 0) && advice->job.scenario.unsimulated_damage != NULL) {
        return (struct advice_words){"unknown"};
    }
    return advice_percent(share);
}

static bool has_wrong_runs(const struct advice *advice)
{
    return advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_WRONG, 0) != 0 ||
           advice_find_types(advice, advice->chosen, ADVICE_WRONG, 0) != 0;
}

static bool shows_wrong_output(const struct advice *advice)
{
    return hazard_can_duplicate(&advice->job.context.job) ||
           advice->job.scenario.unsimulated_damage != NULL || has_wrong_runs(advice);
}

// A mean over all runs of a job can be far below the cost of one failure.
static struct advice_words word_small(double value)
{
    struct advice_words words = {"<0.001"};

    if (value <= 0 || value >= 0.0095) {
        return advice_number(value);
    }
    if (value >= 0.001) {
        (void)snprintf(words.text, sizeof(words.text), "%.3f", value);
    }
    return words;
}

// Like every other line, that of a history shows what one failure costs.
static bool shows_hit(const struct advice *advice, uint32_t line)
{
    return line == SCENARIO_FAILURE_SCENARIO && advice->rows[ADVICE_AS_WRITTEN].has_hits &&
           advice->rows[advice->chosen].has_hits;
}

static struct advice_words word_type(const struct advice *advice, enum advice_row_id id,
                                     enum scenario_failure_type type, enum column column)
{
    const struct advice_row *row = &advice->rows[id];
    const bool is_hit = shows_hit(advice, type);

    if (column == LOST) {
        return advice_number((is_hit ? row->hit_lost_ns : row->lost_ns[type]) /
                             advice_work_unit(advice).size);
    }
    if (column == DELAY) {
        return advice_number((is_hit ? row->hit_delay_ns : row->delay_ns[type]) /
                             advice_delay_unit(advice).size);
    }
    if (column == FAILED) {
        return advice_percent(advice_share(advice, id, type, ADVICE_FAILED));
    }
    const struct advice_words wrong =
        word_wrong(advice, advice_share(advice, id, type, ADVICE_SILENT));

    // No run finishes, with whatever rows.
    return row->counts[type].failed == row->counts[type].runs ? advice_percent(0) : wrong;
}

// A month does not tell the rows that a failed run leaves from other wrong output.
static struct advice_words word_each_run(const struct advice *advice, enum advice_row_id id,
                                         enum column column)
{
    const struct advise_monthly *month = &advice->rows[id].month;
    const double wrong = month->totals[ADVISE_TOTAL_WRONG_OUTPUT] / month->runs;

    if (column == LOST) {
        return word_small(month->totals[ADVISE_TOTAL_LOST_NS] / month->runs /
                          advice_work_unit(advice).size);
    }
    if (column == DELAY) {
        return word_small(month->totals[ADVISE_TOTAL_DELAY_NS] / month->runs /
                          advice_delay_unit(advice).size);
    }
    if (column == FAILED) {
        return advice_percent(month->totals[ADVISE_TOTAL_UNFINISHED] / month->runs);
    }
    if (wrong > 0 && month->totals[ADVISE_TOTAL_UNFINISHED] > 0) {
        return (struct advice_words){"-"};
    }
    return wrong > 0 || !hazard_can_duplicate(&advice->job.context.job)
               ? word_wrong(advice, wrong)
               : (struct advice_words){"rare"};
}

// Returns whether the two figures differ.
static bool add_cell(const struct advice *advice, const struct table *table, uint32_t line,
                     enum column column, struct util_text *text)
{
    const struct advice_words before = line == EACH_RUN
                                           ? word_each_run(advice, table->before, column)
                                           : word_type(advice, table->before, line, column);
    const struct advice_words after = line == EACH_RUN
                                          ? word_each_run(advice, table->after, column)
                                          : word_type(advice, table->after, line, column);
    const bool differs = strcmp(before.text, after.text) != 0;

    util_text_format(text, TAB "%s%s%s", before.text, differs ? " -> " : "",
                     differs ? after.text : "");
    return differs;
}

static bool shows_line(const struct advice *advice, const struct table *table, uint32_t line)
{
    const struct advice_row *before = &advice->rows[table->before];
    const struct advice_row *after = &advice->rows[table->after];

    if (line == EACH_RUN) {
        return before->month.runs > 0 && after->month.runs > 0;
    }
    const struct scenario *scenario = &advice->job.scenario;

    // Without an added failure, such a scenario has exactly its own faults.
    if (line == SCENARIO_FAILURE_NONE && advice_has_type(advice, SCENARIO_FAILURE_SCENARIO) &&
        advice->job.fleet.simulate == NULL &&
        scenario_count_kept_faults(scenario) == scenario->config.n_faults) {
        return false;
    }
    return advice_has_type(advice, line) || before->counts[line].bad + after->counts[line].bad > 0;
}

static void add_line(const struct advice *advice, const struct table *table, uint32_t line,
                     struct util_text *text)
{
    const bool is_worse =
        line != EACH_RUN && !table->is_decision && advice_gets_worse(advice, line);
    const size_t start = text->size;
    bool differs = false;

    util_text_format(text, "\n%s%s",
                     line == EACH_RUN          ? "Per run of the job"
                     : shows_hit(advice, line) ? "Hit by the history"
                                               : scenario_failure_row_label(line),
                     is_worse ? " " WORSE_MARK : "");
    for (enum column column = 0; column < COLUMNS; column++) {
        if (table->has_column[column]) {
            differs |= add_cell(advice, table, line, column, text);
        }
    }
    text->size = differs || !table->is_decision ? text->size : start;
}

static void add_table(const struct advice *advice, const struct table *table, const char *title,
                      struct document *document)
{
    const char *const headings[COLUMNS][2] = {{"Failed", ""},
                                              {advice_head_output(advice), ""},
                                              {"Lost ", advice_work_unit(advice).name},
                                              {"Delay ", advice_delay_unit(advice).name}};
    struct util_text text = {0};
    char alignment[COLUMNS + 2] = "l";

    util_text_add(&text, title);
    for (enum column column = 0; column < COLUMNS; column++) {
        if (table->has_column[column]) {
            alignment[strlen(alignment)] = 'r';
            util_text_format(&text, TAB "%s%s", headings[column][0], headings[column][1]);
        }
    }
    const size_t heading_size = text.size;

    for (uint32_t line = 0; line <= EACH_RUN; line++) {
        if (shows_line(advice, table, line)) {
            add_line(advice, table, line, &text);
        }
    }
    // A decision lists only the lines that differ, and its columns may not show the difference.
    if (text.size == heading_size) {
        util_text_release(&text);
        return;
    }
    util_text_char(&text, '\n');
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, alignment, &text);
}

static struct table describe_main_table(const struct advice *advice)
{
    return (struct table){
        ADVICE_AS_WRITTEN, advice->chosen, {true, shows_wrong_output(advice), true, true}, false};
}

void advice_add_decision_table(const struct advice *advice, struct document *document)
{
    const struct table table = {advice->chosen,
                                advice->with_duplicates,
                                {true, true, !advice_trades_failures(advice), false},
                                true};
    struct util_text title = {0};

    util_text_add(&title, "With ");
    advice_name_further_fixes(advice, &title);
    add_table(advice, &table,
              title.size <= TITLE_COLUMNS_MAX ? util_text_string(&title) : "With these fixes",
              document);
    util_text_release(&title);
}

// Runs without wrong output do not rule it out if the sink has an unsafe window. The bound of the
// smallest such sample holds for each 0% of the column.
static void add_bound(const struct advice *advice, struct document *document)
{
    const struct table table = describe_main_table(advice);
    const enum advice_row_id ids[] = {table.before, table.after};
    struct util_text text = {0};
    double bound = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        for (size_t i = 0; shows_line(advice, &table, type) && i < 2; i++) {
            const struct choice_cell *cell = &advice->rows[ids[i]].counts[type];

            if (cell->silent == 0 && cell->runs > cell->failed) {
                bound = fmax(bound, 1 - pow(0.05, 1.0 / cell->runs));
            }
        }
    }
    if (bound > 0 && hazard_can_duplicate(&advice->job.context.job) &&
        advice->job.scenario.unsimulated_damage == NULL && !advice_is_wrong_anyway(advice)) {
        util_text_format(&text, "\"%s\" may be up to %s where it shows 0%% (95%% confidence).",
                         advice_head_output(advice), advice_percent(bound).text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Margin", &text);
}

// ZooKeeper's client gives up after two thirds of a session, and its last ping can be a third ago.
static void add_pause(const struct advice *advice, struct document *document)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    const struct database_runs *runs =
        advise_cell_runs(advice->rows[advice->chosen].cells.of[SCENARIO_FAILURE_PAUSED], 0);
    const int64_t granted_ns = advice->job.scenario.config.ha.session_granted_max_ns;
    const int64_t pause_ns = scenario_failure_pause_ns(&advice->job.input.failure);
    const int64_t needed_ns = advise_timeout_round_up(3 * (pause_ns + pause_ns / 5));
    struct util_text text = {0};
    char time[UTIL_UNITS_SIZE];
    uint32_t n = 0;

    for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
        n += !run->has_cost[RUN_COST_OUTAGE] || run->costs[RUN_COST_OUTAGE] > 0;
    }
    if (n == 0 || granted_ns == 0 || granted_ns >= needed_ns ||
        hazard_ha(&(struct hazard_check){.context = &context}) != MODEL_HA_ZOOKEEPER) {
        return;
    }
    util_text_format(&text, "%s of the pauses still cause a failover, because ZooKeeper grants ",
                     advice_percent((double)n / (double)runs->n).text);
    util_text_format(&text,
                     "sessions of at most %s. Raise its maxSessionTimeout to %" PRId64
                     " s, and repeat recoup advise with --set ha.session-granted-max=%" PRId64 "s.",
                     util_duration(time, granted_ns), needed_ns / NS_PER_S, needed_ns / NS_PER_S);
    // An expired session can lose all finished work, whatever the options are.
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Pause", &text);
}

void advice_add_failures(const struct advice *advice, struct document *document)
{
    if (advice_has_runs(advice)) {
        const struct table table = describe_main_table(advice);

        add_table(advice, &table, "After one failure", document);
        add_worse(advice, document);
        advice_add_remains(advice, document);
        advice_add_damage(advice, document);
        add_bound(advice, document);
        add_pause(advice, document);
    }
}
