// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables with a line for each failure type, and the notes on them: what gets worse, and how
// large the damage to the output is.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "config/connectors.h"
#include "hazards/check.h"
#include "util/shown.h"

#define TAB DOCUMENT_CELL
#define WORSE_MARK "!"
#define NOTABLE_NS (10 * NS_PER_S)

// --- what gets worse -----------------------------------------------------------------------------

static bool costs_more(const struct advice *advice, enum scenario_failure_type type,
                       enum run_cost cost)
{
    const enum advice_row_id shown = advice_shown_row(advice);
    const struct stats_comparison change =
        shown == advice->chosen ? advice->effects[type].change
                                : advise_compare_job(advice->rows[ADVICE_AS_WRITTEN].cells.of[type],
                                                     advice->rows[shown].cells.of[type], 0);
    // A faster job can have a longer delay and more lost work, and still end sooner.
    const bool ends_sooner = advice->compares_durations && advice_has_tuning(advice) &&
                             change.costs[RUN_COST_MAKESPAN].mean < 0;

    return !ends_sooner && change.costs[cost].clear &&
           change.costs[cost].mean >= NOTABLE_NS * (1 - change.spared_share);
}

bool advice_adds_delay(const struct advice *advice, enum scenario_failure_type type)
{
    return advice_has_type(advice, type) && costs_more(advice, type, RUN_COST_EFFECTIVE_DELAY);
}

bool advice_gets_worse(const struct advice *advice, enum scenario_failure_type type)
{
    const struct choice_cell *a = &advice->rows[ADVICE_AS_WRITTEN].counts[type];
    const struct choice_cell *b = &advice->rows[advice_shown_row(advice)].counts[type];

    if (!advice_has_type(advice, type)) {
        return false;
    }
    if (choice_rises_clearly(a, a->failed, b, b->failed) ||
        (!advice_accepts_duplicates(advice) && choice_rises_clearly(a, a->silent, b, b->silent))) {
        return true;
    }
    // A job that fails early costs less than one that goes on, but has no result.
    return !choice_rises_clearly(b, b->failed, a, a->failed) &&
           (advice_adds_delay(advice, type) || costs_more(advice, type, RUN_COST_LOST_WORK));
}

static void add_worse(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    if (advice_asks_to_decide(advice)) {
        return;
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (text.size == 0 && advice_gets_worse(advice, type)) {
            util_text_add(&text, "Clearly worse.");
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, WORSE_MARK, &text);
    if (advice_adds_delay(advice, SCENARIO_FAILURE_WORKER_NODE_LOST)) {
        util_text_add(&text, "To wait less for a lost node: recoup help SILENT-HOST");
    } else if (advice_adds_delay(advice, SCENARIO_FAILURE_WORKER_LOST) && advice->n_remedies == 0) {
        util_text_add(&text, "For lost TaskManagers, see: recoup help WORKER-LOST");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Delay", &text);
}

// --- the tables ----------------------------------------------------------------------------------

enum column { FAILED, SILENT, LEFT_ROWS, LOST, DELAY, COLUMNS };

// A line of the table. Those of the failure types come first.
#define EACH_RUN SCENARIO_FAILURE_COUNT

// Returns the number of the rows whose figures a cell has.
static uint32_t list_shown_rows(const struct advice *advice, enum advice_row_id ids[3])
{
    uint32_t n = 0;

    ids[n++] = ADVICE_AS_WRITTEN;
    if (advice_asks_to_decide(advice)) {
        ids[n++] = advice->with_duplicates;
    }
    ids[n++] = advice->chosen;
    return n;
}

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
           advice_find_types(advice, advice_shown_row(advice), ADVICE_WRONG, 0) != 0;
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
    return word_wrong(advice, advice_share(advice, id, type,
                                           column == SILENT ? ADVICE_SILENT : ADVICE_LEFT_ROWS));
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
    if (column == LEFT_ROWS || (wrong > 0 && month->totals[ADVISE_TOTAL_UNFINISHED] > 0)) {
        return (struct advice_words){"-"};
    }
    return wrong > 0 || !hazard_can_duplicate(&advice->job.context.job)
               ? word_wrong(advice, wrong)
               : (struct advice_words){"rare"};
}

static void add_cell(const struct advice *advice, uint32_t line, enum column column,
                     struct util_text *text)
{
    enum advice_row_id ids[3];
    struct advice_words words[3];
    const uint32_t n = list_shown_rows(advice, ids);
    bool differs = false;

    for (uint32_t i = 0; i < n; i++) {
        words[i] = line == EACH_RUN ? word_each_run(advice, ids[i], column)
                                    : word_type(advice, ids[i], line, column);
        differs |= strcmp(words[i].text, words[0].text) != 0;
    }
    util_text_format(text, TAB "%s", words[0].text);
    for (uint32_t i = 1; differs && i < n; i++) {
        util_text_format(text, n == 2 ? " -> %s" : " / %s", words[i].text);
    }
}

static bool shows_line(const struct advice *advice, uint32_t line)
{
    enum advice_row_id ids[3];
    bool has_months = true;
    bool has_bad_runs = false;

    for (uint32_t i = 0, n = list_shown_rows(advice, ids); i < n; i++) {
        has_months &= advice->rows[ids[i]].month.runs > 0;
        has_bad_runs |= line != EACH_RUN && advice->rows[ids[i]].counts[line].bad > 0;
    }
    return line == EACH_RUN ? has_months : advice_has_type(advice, line) || has_bad_runs;
}

// `columns` ends with COLUMNS.
static void add_table(const struct advice *advice, const enum column *columns,
                      struct document *document)
{
    static const char *const headings[COLUMNS] = {"Failed", "Finished wrong", "Failed, rows left",
                                                  "Lost ", "Delay "};
    struct util_text text = {0};
    char alignment[COLUMNS + 2] = "l";

    util_text_add(&text, "After one failure");
    for (size_t i = 0; columns[i] != COLUMNS; i++) {
        alignment[i + 1] = 'r';
        util_text_format(&text, TAB "%s%s", headings[columns[i]],
                         columns[i] == LOST    ? advice_work_unit(advice).name
                         : columns[i] == DELAY ? advice_delay_unit(advice).name
                                               : "");
    }
    for (uint32_t line = 0; line <= EACH_RUN; line++) {
        if (!shows_line(advice, line)) {
            continue;
        }
        const bool is_worse =
            line != EACH_RUN && !advice_asks_to_decide(advice) && advice_gets_worse(advice, line);

        util_text_format(&text, "\n%s%s",
                         line == EACH_RUN          ? "Per run of the job"
                         : shows_hit(advice, line) ? "Hit by the history"
                                                   : scenario_failure_row_label(line),
                         is_worse ? " " WORSE_MARK : "");
        for (size_t i = 0; columns[i] != COLUMNS; i++) {
            add_cell(advice, line, columns[i], &text);
        }
    }
    util_text_char(&text, '\n');
    document_add(document, DOCUMENT_TABLE, DOCUMENT_SHORTEST, alignment, &text);
}

// Five columns do not fit a terminal.
static void add_tables(const struct advice *advice, struct document *document)
{
    if (advice_asks_to_decide(advice)) {
        document_format(document, DOCUMENT_LEAD, DOCUMENT_SHORTEST,
                        "Figures that differ are for today / choice 1 / choice 2.");
    }
    if (shows_wrong_output(advice)) {
        add_table(advice, (enum column[]){FAILED, SILENT, LEFT_ROWS, COLUMNS}, document);
        add_table(advice, (enum column[]){LOST, DELAY, COLUMNS}, document);
    } else {
        add_table(advice, (enum column[]){FAILED, LOST, DELAY, COLUMNS}, document);
    }
}

// Runs without wrong output do not rule it out if the sink has an unsafe window. The bound of the
// smallest such sample holds for each 0% of the column.
static void add_bound(const struct advice *advice, struct document *document)
{
    const enum advice_row_id ids[] = {ADVICE_AS_WRITTEN, advice_shown_row(advice)};
    struct util_text text = {0};
    double bound = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        for (size_t i = 0; shows_line(advice, type) && i < 2; i++) {
            const struct choice_cell *cell = &advice->rows[ids[i]].counts[type];

            if (cell->silent == 0 && cell->runs > cell->failed) {
                bound = fmax(bound, 1 - pow(0.05, 1.0 / cell->runs));
            }
        }
    }
    if (bound > 0 && hazard_can_duplicate(&advice->job.context.job) &&
        advice->job.scenario.unsimulated_damage == NULL && !advice_is_wrong_anyway(advice)) {
        util_text_format(&text,
                         "\"Finished wrong\" may be up to %s where it shows 0%% (95%% confidence).",
                         advice_percent(bound).text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Margin", &text);
}

// --- the damage ----------------------------------------------------------------------------------

static void describe_size(const struct advice_damage *damage, enum advice_damage_kind kind,
                          struct util_text *text)
{
    static const char *const leads[ADVICE_DAMAGE_KINDS] = {
        "a wrong run repeats", "a failed job leaves", "a run with missing rows lacks"};
    const struct advice_damage_size *size = &damage->of[kind];
    const bool is_first = text->size == 0;

    util_text_format(text, is_first ? "On average, %s the rows of " : ", and %s those of ",
                     leads[kind]);
    if (damage->writers > 0 && kind != ADVICE_DAMAGE_MISSING) {
        util_text_format(text, "%s of %s", advice_percent(size->mean / damage->writers).text,
                         is_first ? "the sink's subtasks" : "them");
    } else {
        util_text_format(text, "%.0f %s", size->mean,
                         kind == ADVICE_DAMAGE_MISSING ? "splits or subtasks" : "subtasks");
    }
    util_text_add(text, kind == ADVICE_DAMAGE_LEFT ? " for its rerun to repeat" : "");
}

// Each kind has its size in the row that shows it more often.
static void add_damage(const struct advice *advice, struct document *document)
{
    const struct advice_damage *shown = &advice->rows[advice_shown_row(advice)].damage;
    const struct advice_damage *written = &advice->rows[ADVICE_AS_WRITTEN].damage;
    const char *unsimulated = advice->job.scenario.unsimulated_damage;
    struct util_text text = {0};

    for (enum advice_damage_kind kind = 0; kind < ADVICE_DAMAGE_KINDS; kind++) {
        const struct advice_damage *damage =
            shown->of[kind].runs >= written->of[kind].runs ? shown : written;

        if (damage->of[kind].runs > 0) {
            describe_size(damage, kind, &text);
        }
    }
    util_text_add(&text, text.size > 0 ? "." : "");
    if (unsimulated != NULL) {
        util_text_begin_sentence(&text);
        util_text_add(&text, "The figures may be too low: ");
        util_shown(&text, unsimulated);
        util_text_char(&text, '.');
    } else if (!has_wrong_runs(advice) && hazard_can_duplicate(&advice->job.context.job)) {
        util_text_add(&text, "No run had wrong output, but a failure at the wrong moment can "
                             "make this sink repeat rows (SINK-TWICE).");
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Damage", &text);
}

// The rule's own remedy for these sinks takes three lines.
static void describe_direct_remedy(const struct hazard_context *context, struct util_text *text)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);

        if (connector->upsert != NULL && hazard_has_sink(context, connector->name)) {
            util_text_format(text, "Write by a stable primary key, and then state `sink: %s`.",
                             connector->upsert);
            return;
        }
    }
    util_text_add(text, "Give a table a primary key, or let a stream's readers drop duplicates.");
}

static bool compacts_in_vain(const struct advice *advice)
{
    const struct advice_row *compacted = &advice->rows[ADVICE_COMPACTED];
    const struct advice_row *fixed = &advice->rows[advice->with_duplicates];

    return compacted->is_measured && choice_mean(compacted->counts, SCENARIO_FAILURE_COUNT).wrong >=
                                         choice_mean(fixed->counts, SCENARIO_FAILURE_COUNT).wrong;
}

// The command of the row with compaction follows later, and says the same.
static void add_remedy(const struct advice *advice, struct document *document)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_finding finding;
    struct util_text text = {0};

    if (!advice->prefers_compaction && !advice_accepts_duplicates(advice) &&
        !advice_is_wrong_anyway(advice) && !compacts_in_vain(advice) &&
        advice_find_types(advice, advice_shown_row(advice), ADVICE_WRONG, 0) != 0 &&
        hazard_test(&context, hazard_find("SINK-TWICE"), &finding) && finding.remedy != NULL) {
        if (hazard_job_has(&context.job, JOB_DIRECT_WRITER)) {
            describe_direct_remedy(&context, &text);
        } else {
            util_text_add(&text, finding.remedy);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Remedy", &text);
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
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Pause", &text);
}

void advice_add_failures(const struct advice *advice, struct document *document)
{
    if (advice_has_runs(advice)) {
        add_tables(advice, document);
        add_bound(advice, document);
        add_worse(advice, document);
        add_damage(advice, document);
        add_remedy(advice, document);
        add_pause(advice, document);
    }
}

void advice_damage_json(const struct advice_damage *damage, struct util_json *json)
{
    static const char *const names[ADVICE_DAMAGE_KINDS] = {"repeated", "left", "missing"};

    util_json_put_object(json, "damage");
    util_json_put_optional(json, "writers", damage->writers > 0, damage->writers);
    for (enum advice_damage_kind kind = 0; kind < ADVICE_DAMAGE_KINDS; kind++) {
        util_json_put_object(json, names[kind]);
        util_json_put_u64(json, "runs", damage->of[kind].runs);
        util_json_put_rounded(json, "mean_milli", 1000 * damage->of[kind].mean);
        util_json_put_u64(json, "max", damage->of[kind].largest);
        util_json_end_object(json);
    }
    util_json_end_object(json);
}
