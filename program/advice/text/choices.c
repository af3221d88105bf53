// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rows between which the rule has chosen, for --verbose and JSON.
#include <math.h>

#include "advice/text/month.h"
#include "advice/text/text.h"
#include "advice/text/words.h"

#define TAB DOCUMENT_CELL

// Each failure type counts the same.
struct figures {
    double failed, wrong, lost_ns, delay_ns;
};

static struct figures figures_of(const struct advice *advice, enum advice_row_id id)
{
    const struct advice_row *row = &advice->rows[id];
    struct figures sum = {0};
    uint32_t n_types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        n_types += advice_has_type(advice, type);
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct choice_cell *cell = &row->counts[type];
        const double weight = advice_has_type(advice, type) ? 1.0 / n_types : 0;

        sum.failed += weight * choice_share(cell, cell->failed);
        sum.wrong += weight * choice_share(cell, cell->wrong);
        sum.lost_ns += weight * row->lost_ns[type];
        sum.delay_ns += weight * row->delay_ns[type];
    }
    return sum;
}

bool advice_lists_row(const struct advice *advice, enum advice_row_id id)
{
    const struct advice_row *row = &advice->rows[id];

    return advice_offers_row(advice, id) || (row->is_measured && !row->is_repeated &&
                                             !advice_rows_agree(advice, id, ADVICE_AS_WRITTEN));
}

// The row as written stands for the candidate that has its options.
static const struct advice_row *find_judged(const struct advice *advice, enum advice_row_id id)
{
    if (id != ADVICE_AS_WRITTEN || !advice_rows_agree(advice, id, ADVICE_CURRENT)) {
        return &advice->rows[id];
    }
    return &advice->rows[advice_rows_agree(advice, id, advice->chosen) ? advice->chosen
                                                                       : ADVICE_CURRENT];
}

const char *advice_row_verdict(const struct advice *advice, enum advice_row_id id)
{
    if (!advice_rows_agree(advice, id, advice->chosen)) {
        return choice_step_name(find_judged(advice, id)->step);
    }
    return advice_status(advice) != RANKING_NONE ? "recommended" : choice_step_name(CHOICE_CHOSEN);
}

// --- the screen ----------------------------------------------------------------------------------

static void add_number(double value, struct util_text *text)
{
    util_text_format(text, TAB "%.*f",
                     fabs(value) >= 100  ? 0
                     : fabs(value) >= 10 ? 1
                                         : 2,
                     fabs(value) >= 0.005 ? value : 0);
}

static void add_share(double value, struct util_text *text)
{
    util_text_format(text, value > 0 && value < 0.0005 ? TAB "<0.1%%" : TAB "%.1f%%", 100 * value);
}

// The job as written comes first.
static enum advice_row_id row_at(uint32_t place)
{
    return place == 0 ? ADVICE_AS_WRITTEN : place <= ADVICE_AS_WRITTEN ? place - 1 : place;
}

static const char *brief_label(const struct advice *advice, enum advice_row_id id)
{
    return id == advice->chosen            ? "Recommended"
           : id == advice->with_duplicates ? "With duplicates"
           : id == ADVICE_COMPACTED        ? "With enableCompact"
           : id == ADVICE_HELD_BACK        ? "With job recovery"
                                           : advice_row_label(id);
}

void advice_add_months(const struct advice *advice, const struct util_style *style,
                       struct document *document)
{
    struct advice_month_row rows[ADVICE_ROWS] = {{0}};
    uint32_t n_rows = 0;

    for (uint32_t i = 0; i < ADVICE_ROWS; i++) {
        if (advice_offers_row(advice, row_at(i))) {
            rows[n_rows++] = (struct advice_month_row){brief_label(advice, row_at(i)),
                                                       &advice->rows[row_at(i)].month, NULL};
        }
    }
    advice_monthly_add_table(&advice->job.input, rows, n_rows, n_rows, style, DOCUMENT_ALWAYS,
                             document);
}

static void describe_step(const struct advice *advice, const struct advice_row *row,
                          struct util_text *text)
{
    static const char *const risks[] = {
        [ADVICE_FIRST_DUPLICATES] = "it would let the sink repeat rows in a way that it cannot "
                                    "today, whatever the runs show",
        [ADVICE_UNKNOWN_SINK] = "it would retry a sink that Recoup does not know",
        [ADVICE_DAMAGING_ERROR] = "it would bring in an error of lint that damages the output"};
    const enum advice_risk risk = row->step == CHOICE_ADDS_WRONG_OUTPUT
                                      ? advice_find_risk(advice, &row->plan)
                                      : ADVICE_NO_RISK;

    if (risk != ADVICE_NO_RISK) {
        util_text_add(text, risks[risk]);
        return;
    }
    util_text_add(text, choice_step_reason(row->step));
    if (choice_rules_out(row->step) && row->step != CHOICE_SLOWS_JOB) {
        util_text_format(text, " %s", scenario_failure_occasion(row->failure).text);
    }
}

static void add_table(const struct advice *advice, struct document *document)
{
    const struct util_unit work = advice_work_unit(advice);
    const struct util_unit delay = advice_delay_unit(advice);
    struct util_text text = {0};

    util_text_format(&text,
                     "Means for the choice" TAB "Failed" TAB "Wrong output" TAB "Lost %s" TAB
                     "Delay %s\n",
                     work.name, delay.name);
    for (uint32_t i = 0; i < ADVICE_ROWS; i++) {
        const enum advice_row_id id = row_at(i);
        const struct figures figures = figures_of(advice, id);

        if (!advice_lists_row(advice, id)) {
            continue;
        }
        util_text_add(&text, advice_row_label(id));
        add_share(figures.failed, &text);
        if (figures.wrong > 0) {
            add_share(figures.wrong, &text);
        } else {
            util_text_add(&text, advice->job.scenario.unsimulated_damage != NULL ? TAB "unknown"
                                                                                 : TAB "none seen");
        }
        add_number(figures.lost_ns / work.size, &text);
        add_number(figures.delay_ns / delay.size, &text);
        util_text_char(&text, '\n');
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_VERBOSE, "lrrrr", &text);
}

static void add_reasons(const struct advice *advice, struct document *document)
{
    for (enum advice_row_id id = 0; id <= ADVICE_CURRENT; id++) {
        struct util_text text = {0};

        if (advice_lists_row(advice, id)) {
            util_text_format(&text, "%s: ", advice_row_label(id));
            describe_step(advice, &advice->rows[id], &text);
            util_text_char(&text, '.');
        }
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE,
                     id == advice->chosen ? "Chosen" : "Dropped", &text);
    }
}

void advice_add_choices(const struct advice *advice, struct document *document)
{
    if (advice_has_runs(advice)) {
        add_table(advice, document);
        add_reasons(advice, document);
    }
}

// --- JSON ----------------------------------------------------------------------------------------

void advice_cells_json(const struct advice *advice, const struct advice_row *row,
                       struct util_json *json)
{
    util_json_put_object(json, "failures");
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice->runs[type] > 0) {
            util_json_put_object(json, scenario_failure_info(type)->name);
            util_json_put_u64(json, "runs", row->counts[type].runs);
            util_json_put_u64(json, "failed", row->counts[type].failed);
            util_json_put_u64(json, "wrong_output", row->counts[type].wrong);
            util_json_put_u64(json, "finished_wrong", row->counts[type].silent);
            util_json_put_rounded(json, "lost_work_ns", row->lost_ns[type]);
            util_json_put_rounded(json, "effective_delay_ns", row->delay_ns[type]);
            util_json_end_object(json);
        }
    }
    util_json_end_object(json);
}

static void put_row(const struct advice *advice, enum advice_row_id id, struct util_json *json)
{
    const struct advice_row *row = &advice->rows[id];
    const struct figures figures = figures_of(advice, id);
    const bool is_chosen = advice_rows_agree(advice, id, advice->chosen);
    struct util_text reason = {0};

    describe_step(advice, find_judged(advice, id), &reason);
    util_json_object(json);
    util_json_put_string(json, "row", advice_row_name(id));
    util_json_put_string(json, "verdict", advice_row_verdict(advice, id));
    util_json_put_string(json, "reason", util_text_string(&reason));
    util_json_put_bool(json, "needs_acceptance",
                       advice_offers_duplicates(advice) && id == advice->with_duplicates);
    util_json_put_bool(json, "is_better",
                       (id == ADVICE_COMPACTED || id == ADVICE_HELD_BACK) &&
                           advice_offers_row(advice, id));
    util_json_put_rounded(json, "failed_ppm", 1e6 * figures.failed);
    util_json_put_rounded(json, "wrong_output_ppm", 1e6 * figures.wrong);
    util_json_put_rounded(json, "lost_work_ns", figures.lost_ns);
    util_json_put_rounded(json, "effective_delay_ns", figures.delay_ns);
    advice_cells_json(advice, row, json);
    advice_damage_json(&row->damage, json);
    util_text_clear(&reason);
    if (!is_chosen && id != ADVICE_AS_WRITTEN && advice_offers_row(advice, id)) {
        advice_describe_command(advice, id, &reason);
    }
    util_json_put_string(json, "command", reason.size > 0 ? util_text_string(&reason) : NULL);
    util_json_end_object(json);
    util_text_release(&reason);
}

void advice_choices_json(const struct advice *advice, struct util_json *json)
{
    util_json_put_array(json, "choices");
    for (enum advice_row_id id = 0; advice_has_runs(advice) && id < ADVICE_ROWS; id++) {
        if (advice_lists_row(advice, id)) {
            put_row(advice, id, json);
        }
    }
    util_json_end_array(json);
    advice_decision_json(advice, json);
    advice_steps_json(advice, json);
    advice_ci_json(advice, json);
    util_json_put_string(json, "unsimulated_damage", advice->job.scenario.unsimulated_damage);
}
