// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/crash_curve.h"

#include <inttypes.h>
#include <string.h>

#include "experiment/run/history.h"
#include "experiment/run/loss_causes.h"
#include "experiment/run/report_parts.h"
#include "loader/units.h"
#include "models/faults/history.h"
#include "util/json.h"
#include "util/shell.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define TABLE_COLUMNS 64u // without the two bars

const char *run_crash_curve_noun(const struct run_crash_curve *curve)
{
    return strchr(scenario_failure_info(curve->failure.type)->phrase, ' ') + 1;
}

int64_t run_crash_curve_cost(const struct run_record *record, enum run_cost cost)
{
    int64_t value = 0;

    (void)run_record_cost(record, cost, &value);
    return value;
}

enum model_cause run_crash_curve_main_cause(const struct run_record *record)
{
    enum model_cause found = MODEL_CAUSE_COUNT;
    int64_t most = 0;

    for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
        uint64_t attempts;
        int64_t ns = run_record_lost_ns(record, c, &attempts);

        if (ns > most) {
            most = ns;
            found = c;
        }
    }
    return found;
}

// --- the screen ----------------------------------------------------------------------------------

static int64_t worst_time_ns(const struct run_crash_curve *curve)
{
    return curve->at_ns[run_worst_run(curve->records, curve->n)];
}

static void add_answer(const struct run_crash_curve *curve, struct document *document)
{
    const char *noun = run_crash_curve_noun(curve);
    struct util_text words = {0};
    char time[UTIL_UNITS_SIZE];

    util_text_format(&words, "%s (%s): ", curve->scenario->name,
                     run_scenario_profile(curve->scenario));
    if (curve->summary.outcomes.runs == 0) {
        util_text_format(&words, "no %s was simulated.", noun);
    } else {
        run_summary_describe(&curve->summary, NULL, &words);
        util_text_format(&words, " The worst time for a %s is %s.", noun,
                         util_duration(time, worst_time_ns(curve)));
    }
    run_many_add_answer(curve->scenario, curve->n, curve->asked, "point", UTIL_BOLD, &words,
                        document);
    if (curve->scenario->config.history.has_start) {
        // A failure type has plain starts.
        run_describe_start(&curve->scenario->config,
                           model_history_plain_start_ns(&curve->scenario->config),
                           curve->faultless_ns, &words);
    }
    util_text_add(&words,
                  words.size > 0 ? " Every run also meets the failures from there on." : "");
    document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &words);
}

// Appends the cells of a cost and of its bar.
static void add_cost(const struct run_crash_curve *curve, const struct run_record *record,
                     enum run_cost cost, struct util_page *cells)
{
    const int64_t value = run_crash_curve_cost(record, cost);
    const int64_t most = curve->summary.costs[cost].max > 0 ? curve->summary.costs[cost].max : 0;
    const bool is_work = cost == RUN_COST_LOST_WORK;
    char time[UTIL_PAGE_WIDTH_MIN];

    util_text_format(cells->text, TAB "%s" TAB,
                     is_work ? run_slot_time_like(time, value, most) : util_duration(time, value));
    util_page_bar(cells, value > 0 ? (uint64_t)value : 0, (uint64_t)most,
                  run_report_bar_room(cells, TABLE_COLUMNS) / 2, is_work ? UTIL_YELLOW : UTIL_CYAN);
}

// Marks the cause of lost work that the row names.
static void add_row(const struct run_crash_curve *curve, const struct run_record *record,
                    bool is_named[MODEL_CAUSE_COUNT], struct util_page *cells)
{
    const enum model_outcome outcome = run_record_outcome(record);
    const enum model_cause cause = run_crash_curve_main_cause(record);
    const char *root = model_root_cause_name(record->facts.diagnosis.root);

    add_cost(curve, record, RUN_COST_EFFECTIVE_DELAY, cells);
    add_cost(curve, record, RUN_COST_LOST_WORK, cells);
    util_text_add(cells->text, TAB);
    if (outcome != MODEL_OUTCOME_FINISHED) {
        util_page_color(cells, UTIL_RED,
                        outcome == MODEL_OUTCOME_WRONG_OUTPUT
                            ? "WRONG OUTPUT"
                            : model_job_state_name((enum model_job_state)record->facts.state));
        if (root != NULL) {
            util_text_format(cells->text, " (%s)", root);
        }
    } else if (cause < MODEL_CAUSE_COUNT) {
        util_text_add(cells->text, model_cause_name(cause));
        is_named[cause] = true;
    }
}

static void add_table(const struct run_crash_curve *curve, const struct util_style *style,
                      struct document *document)
{
    bool is_named[MODEL_CAUSE_COUNT] = {false};
    struct util_text text = {0};
    struct util_page cells;
    char time[UTIL_UNITS_SIZE];

    util_page_init(&cells, &text, style);
    util_text_add(&text, "failure at" TAB "eff. delay" TAB TAB "lost work" TAB TAB "main cause\n");
    for (uint32_t i = 0; i < curve->n; i++) {
        util_text_add(&text, util_duration(time, curve->at_ns[i]));
        if (curve->records[i] != NULL) {
            add_row(curve, curve->records[i], is_named, &cells);
        }
        util_text_add(&text, curve->records[i] != NULL ? "\n" : TAB "no result\n");
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, "rrlrll", &text);
    util_text_add(&text, curve->summary.outcomes.bad > 0 ? RUN_EFFECTIVE_DELAY_NOTE : "");
    document_add_colored(document, DOCUMENT_NOTE, "Delay", UTIL_DIM, &text);
    for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
        if (is_named[c]) {
            util_text_format(&text, "%s: %s\n", model_cause_name(c), run_loss_phrase(c));
        }
    }
    document_add_colored(document, DOCUMENT_NOTE, "Lost work", UTIL_DIM, &text);
}

static void add_method(const struct run_crash_curve *curve, struct document *document)
{
    const struct model_config *config = &curve->scenario->config;
    struct util_text words = {0};
    char time[UTIL_UNITS_SIZE];
    uint32_t kept = 0;

    for (uint32_t i = 0; i < config->n_faults; i++) {
        kept += !scenario_failure_replaces(&config->faults[i]);
    }
    run_report_plural(&words, curve->n, "run");
    util_text_format(
        &words, " with one %s each, %s without faults, seed %" PRIu64 "%s%s",
        run_crash_curve_noun(curve), util_duration(time, curve->faultless_ns), config->seed,
        kept < config->n_faults ? ", the scenario's JobManager faults are replaced" : "",
        kept > 0 ? ", the scenario's other faults stay" : "");
    document_add_colored(document, DOCUMENT_NOTE, "Runs", UTIL_DIM, &words);
}

static void add_worst_run(const struct run_crash_curve *curve, struct document *document)
{
    struct scenario_failure failure = curve->failure;
    struct util_text set = {0};
    struct util_text command = {0};
    char at[SCENARIO_UNITS_TEXT];

    scenario_units_duration_text(worst_time_ns(curve), at);
    failure.at = at;
    util_text_add(&set, "faults=");
    scenario_failure_faults(curve->scenario, &failure, &set);
    util_text_format(&command, "%s --set ", curve->command);
    util_shell_word(&command, util_text_string(&set));
    util_text_release(&set);
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_ALWAYS, "Worst run", &command);
}

void run_crash_curve_report(const struct run_crash_curve *curve, const struct util_style *style,
                            struct util_text *text)
{
    struct document document = {0};

    add_answer(curve, &document);
    if (curve->n > 0) {
        add_table(curve, style, &document);
        add_method(curve, &document);
        add_worst_run(curve, &document);
    }
    document_finish(&document, style, text);
}

// --- data ----------------------------------------------------------------------------------------

static const enum run_cost data_metrics[] = {RUN_COST_DELAY, RUN_COST_LOST_WORK, RUN_COST_OUTAGE,
                                             RUN_COST_KEPT, RUN_COST_FORGOTTEN};

#define DATA_METRICS (sizeof(data_metrics) / sizeof(data_metrics[0]))

static void put_point(struct util_json *json, const struct run_crash_curve *curve, uint32_t i)
{
    const struct run_record *record = curve->records[i];

    util_json_object(json);
    util_json_put_i64(json, "at_ns", curve->at_ns[i]);
    if (record == NULL) {
        util_json_put_string(json, "state", NULL);
        util_json_end_object(json);
        return;
    }
    run_record_json(record, json);
    for (size_t m = 0; m < DATA_METRICS; m++) {
        util_json_put_i64(json, run_cost_name(data_metrics[m]),
                          run_crash_curve_cost(record, data_metrics[m]));
    }
    util_json_put_i64(json, "effective_delay_ns",
                      run_crash_curve_cost(record, RUN_COST_EFFECTIVE_DELAY));
    util_json_end_object(json);
}

void run_crash_curve_json(const struct run_crash_curve *curve, struct util_text *text)
{
    struct util_json json;

    util_json_begin(&json, text);
    util_json_put_u64(&json, "schema", 1);
    util_json_put_string(&json, "recoup", curve->version);
    util_json_put_string(&json, "scenario", curve->scenario->name);
    util_json_put_string(&json, "profile", run_scenario_profile(curve->scenario));
    util_json_put_string(&json, "failure", scenario_failure_info(curve->failure.type)->name);
    util_json_put_u64(&json, "seed", curve->scenario->config.seed);
    util_json_put_i64(&json, "faultless_makespan_ns", curve->faultless_ns);
    util_json_put_u64(&json, "asked", curve->asked);
    util_json_put_u64(&json, "made", curve->n);
    run_outcomes_json(&curve->summary.outcomes, &json);
    util_json_put_array(&json, "points");
    for (uint32_t i = 0; i < curve->n; i++) {
        put_point(&json, curve, i);
    }
    util_json_end_array(&json);
    util_json_end(&json);
}

void run_crash_curve_csv(const struct run_crash_curve *curve, struct util_text *text)
{
    util_text_add(text, "at_ns,state");
    for (size_t m = 0; m < DATA_METRICS; m++) {
        util_text_format(text, ",%s", run_cost_name(data_metrics[m]));
    }
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        util_text_add(text, ",lost_");
        for (const char *p = model_cause_name((enum model_cause)c); *p != '\0'; p++) {
            util_text_char(text, *p == '-' ? '_' : *p);
        }
        util_text_add(text, "_ns");
    }
    util_text_add(text, ",effective_delay_ns\n"); // last, so that released columns do not move
    for (uint32_t i = 0; i < curve->n; i++) {
        const struct run_record *record = curve->records[i];

        if (record == NULL) {
            continue;
        }
        util_text_format(text, "%" PRId64 ",%s", curve->at_ns[i],
                         model_job_state_name((enum model_job_state)record->facts.state));
        for (size_t m = 0; m < DATA_METRICS; m++) {
            util_text_format(text, ",%" PRId64, run_crash_curve_cost(record, data_metrics[m]));
        }
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            uint64_t attempts;

            util_text_format(text, ",%" PRId64, run_record_lost_ns(record, c, &attempts));
        }
        util_text_format(text, ",%" PRId64 "\n",
                         run_crash_curve_cost(record, RUN_COST_EFFECTIVE_DELAY));
    }
}
