// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/run/crash_curve.h"

#include <inttypes.h>
#include <string.h>

#include "results/run/history.h"
#include "results/run/loss_causes.h"
#include "results/run/report_parts.h"
#include "scenarios/loader/loader.h"
#include "util/json.h"
#include "util/shell.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define TABLE_COLUMNS 64u // without the two bars

const char *results_crash_curve_noun(const struct results_crash_curve *curve)
{
    return strchr(scenario_failure_info(curve->failure.type)->phrase, ' ') + 1;
}

int64_t results_crash_curve_cost(const struct results_record *record, enum results_cost cost)
{
    int64_t value = 0;

    (void)results_record_cost(record, cost, &value);
    return value;
}

enum model_cause results_crash_curve_main_cause(const struct results_record *record)
{
    enum model_cause found = MODEL_CAUSE_COUNT;
    int64_t most = 0;

    for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
        uint64_t attempts;
        int64_t ns = results_record_lost_ns(record, c, &attempts);

        if (ns > most) {
            most = ns;
            found = c;
        }
    }
    return found;
}

// --- the screen ----------------------------------------------------------------------------------

static int64_t worst_time_ns(const struct results_crash_curve *curve)
{
    return curve->at_ns[results_worst_run(curve->records, curve->n)];
}

static void add_answer(const struct results_crash_curve *curve, struct document *document)
{
    const char *noun = results_crash_curve_noun(curve);
    struct results_text words = {0};
    char time[RESULTS_UNITS_SIZE];

    results_text_format(&words, "%s (%s): ", curve->scenario->name,
                        results_scenario_profile(curve->scenario));
    if (curve->summary.outcomes.runs == 0) {
        results_text_format(&words, "no %s was simulated.", noun);
    } else {
        results_summary_describe(&curve->summary, NULL, &words);
        results_text_format(&words, " The worst time for a %s is %s.", noun,
                            results_duration(time, worst_time_ns(curve)));
    }
    results_many_add_answer(curve->scenario, curve->n, curve->asked, "point", RESULTS_BOLD, &words,
                            document);
    results_describe_start(&curve->scenario->config, curve->faultless_ns, &words);
    results_text_add(&words,
                     words.size > 0 ? " Every run also meets the failures from there on." : "");
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &words);
}

// Appends the cells of a cost and of its bar.
static void add_cost(const struct results_crash_curve *curve, const struct results_record *record,
                     enum results_cost cost, struct results_page *cells)
{
    const int64_t value = results_crash_curve_cost(record, cost);
    const int64_t most = curve->summary.costs[cost].max > 0 ? curve->summary.costs[cost].max : 0;
    const bool is_work = cost == RESULTS_COST_LOST_WORK;
    char time[RESULTS_PAGE_WIDTH_MIN];

    results_text_format(cells->text, TAB "%s" TAB,
                        is_work ? results_slot_time_like(time, value, most)
                                : results_duration(time, value));
    results_page_bar(cells, value > 0 ? (uint64_t)value : 0, (uint64_t)most,
                     results_report_bar_room(cells, TABLE_COLUMNS) / 2,
                     is_work ? RESULTS_YELLOW : RESULTS_CYAN);
}

// Marks the cause of lost work that the row names.
static void add_row(const struct results_crash_curve *curve, const struct results_record *record,
                    bool is_named[MODEL_CAUSE_COUNT], struct results_page *cells)
{
    const enum model_outcome outcome = results_record_outcome(record);
    const enum model_cause cause = results_crash_curve_main_cause(record);
    const char *root = model_root_cause_name(record->facts.diagnosis.root);

    add_cost(curve, record, RESULTS_COST_EFFECTIVE_DELAY, cells);
    add_cost(curve, record, RESULTS_COST_LOST_WORK, cells);
    results_text_add(cells->text, TAB);
    if (outcome != MODEL_OUTCOME_FINISHED) {
        results_page_color(cells, RESULTS_RED,
                           outcome == MODEL_OUTCOME_WRONG_OUTPUT
                               ? "WRONG OUTPUT"
                               : model_job_state_name((enum model_job_state)record->facts.state));
        if (root != NULL) {
            results_text_format(cells->text, " (%s)", root);
        }
    } else if (cause < MODEL_CAUSE_COUNT) {
        results_text_add(cells->text, model_cause_name(cause));
        is_named[cause] = true;
    }
}

static void add_table(const struct results_crash_curve *curve, const struct results_style *style,
                      struct document *document)
{
    bool is_named[MODEL_CAUSE_COUNT] = {false};
    struct results_text text = {0};
    struct results_page cells;
    char time[RESULTS_UNITS_SIZE];

    results_page_init(&cells, &text, style);
    results_text_add(&text,
                     "failure at" TAB "eff. delay" TAB TAB "lost work" TAB TAB "main cause\n");
    for (uint32_t i = 0; i < curve->n; i++) {
        results_text_add(&text, results_duration(time, curve->at_ns[i]));
        if (curve->records[i] != NULL) {
            add_row(curve, curve->records[i], is_named, &cells);
        }
        results_text_add(&text, curve->records[i] != NULL ? "\n" : TAB "no result\n");
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_SHORTEST, "rrlrll", &text);
    results_text_add(&text, curve->summary.outcomes.bad > 0 ? RESULTS_EFFECTIVE_DELAY_NOTE : "");
    document_add_colored(document, DOCUMENT_NOTE, "Delay", RESULTS_DIM, &text);
    for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
        if (is_named[c]) {
            results_text_format(&text, "%s: %s\n", model_cause_name(c), results_loss_phrase(c));
        }
    }
    document_add_colored(document, DOCUMENT_NOTE, "Lost work", RESULTS_DIM, &text);
}

static void add_method(const struct results_crash_curve *curve, struct document *document)
{
    const struct model_config *config = &curve->scenario->config;
    struct results_text words = {0};
    char time[RESULTS_UNITS_SIZE];
    uint32_t kept = 0;

    for (uint32_t i = 0; i < config->n_faults; i++) {
        kept += !scenario_failure_replaces(&config->faults[i]);
    }
    results_report_plural(&words, curve->n, "run");
    results_text_format(
        &words, " with one %s each, %s without faults, seed %" PRIu64 "%s%s",
        results_crash_curve_noun(curve), results_duration(time, curve->faultless_ns), config->seed,
        kept < config->n_faults ? ", the scenario's JobManager faults are replaced" : "",
        kept > 0 ? ", the scenario's other faults stay" : "");
    document_add_colored(document, DOCUMENT_NOTE, "Runs", RESULTS_DIM, &words);
}

static void add_worst_run(const struct results_crash_curve *curve, struct document *document)
{
    struct scenario_failure failure = curve->failure;
    struct results_text set = {0};
    struct results_text command = {0};
    char at[SCENARIO_UNITS_TEXT];

    scenario_units_duration_text(worst_time_ns(curve), at);
    failure.at = at;
    results_text_add(&set, "faults=");
    scenario_failure_faults(curve->scenario, &failure, &set);
    results_text_format(&command, "%s --set ", curve->command);
    results_shell_word(&command, results_text_string(&set));
    results_text_release(&set);
    document_add(document, DOCUMENT_COMMAND, DOCUMENT_SHORTEST, "Worst run", &command);
}

void results_crash_curve_report(const struct results_crash_curve *curve,
                                const struct results_style *style, struct results_text *text)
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

static const enum results_cost data_metrics[] = {RESULTS_COST_DELAY, RESULTS_COST_LOST_WORK,
                                                 RESULTS_COST_OUTAGE, RESULTS_COST_KEPT,
                                                 RESULTS_COST_FORGOTTEN};

#define DATA_METRICS (sizeof(data_metrics) / sizeof(data_metrics[0]))

static void put_point(struct results_json *json, const struct results_crash_curve *curve,
                      uint32_t i)
{
    const struct results_record *record = curve->records[i];

    results_json_object(json);
    results_json_put_i64(json, "at_ns", curve->at_ns[i]);
    if (record == NULL) {
        results_json_put_string(json, "state", NULL);
        results_json_end_object(json);
        return;
    }
    results_record_json(record, json);
    for (size_t m = 0; m < DATA_METRICS; m++) {
        results_json_put_i64(json, results_cost_name(data_metrics[m]),
                             results_crash_curve_cost(record, data_metrics[m]));
    }
    results_json_put_i64(json, "effective_delay_ns",
                         results_crash_curve_cost(record, RESULTS_COST_EFFECTIVE_DELAY));
    results_json_end_object(json);
}

void results_crash_curve_json(const struct results_crash_curve *curve, struct results_text *text)
{
    struct results_json json;

    results_json_begin(&json, text);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", curve->version);
    results_json_put_string(&json, "scenario", curve->scenario->name);
    results_json_put_string(&json, "profile", results_scenario_profile(curve->scenario));
    results_json_put_string(&json, "failure", scenario_failure_info(curve->failure.type)->name);
    results_json_put_u64(&json, "seed", curve->scenario->config.seed);
    results_json_put_i64(&json, "faultless_makespan_ns", curve->faultless_ns);
    results_json_put_u64(&json, "asked", curve->asked);
    results_json_put_u64(&json, "made", curve->n);
    results_outcomes_json(&curve->summary.outcomes, &json);
    results_json_put_array(&json, "points");
    for (uint32_t i = 0; i < curve->n; i++) {
        put_point(&json, curve, i);
    }
    results_json_end_array(&json);
    results_json_end(&json);
}

void results_crash_curve_csv(const struct results_crash_curve *curve, struct results_text *text)
{
    results_text_add(text, "at_ns,state");
    for (size_t m = 0; m < DATA_METRICS; m++) {
        results_text_format(text, ",%s", results_cost_name(data_metrics[m]));
    }
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        results_text_add(text, ",lost_");
        for (const char *p = model_cause_name((enum model_cause)c); *p != '\0'; p++) {
            results_text_char(text, *p == '-' ? '_' : *p);
        }
        results_text_add(text, "_ns");
    }
    results_text_add(text, ",effective_delay_ns\n"); // last, so that released columns do not move
    for (uint32_t i = 0; i < curve->n; i++) {
        const struct results_record *record = curve->records[i];

        if (record == NULL) {
            continue;
        }
        results_text_format(text, "%" PRId64 ",%s", curve->at_ns[i],
                            model_job_state_name((enum model_job_state)record->facts.state));
        for (size_t m = 0; m < DATA_METRICS; m++) {
            results_text_format(text, ",%" PRId64,
                                results_crash_curve_cost(record, data_metrics[m]));
        }
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            uint64_t attempts;

            results_text_format(text, ",%" PRId64, results_record_lost_ns(record, c, &attempts));
        }
        results_text_format(text, ",%" PRId64 "\n",
                            results_crash_curve_cost(record, RESULTS_COST_EFFECTIVE_DELAY));
    }
}
