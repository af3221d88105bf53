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
#include "util/sort.h"
#include "util/units.h"

void results_crash_curve_set(const struct results_crash_curve *curve, int64_t at_ns,
                             struct results_text *set)
{
    struct scenario_failure failure = curve->failure;
    char at[SCENARIO_UNITS_TEXT];

    scenario_units_duration_text(at_ns, at);
    failure.at = at;
    results_text_add(set, "faults=");
    scenario_failure_faults(curve->scenario, &failure, set);
}

const char *results_crash_curve_noun(const struct results_crash_curve *curve)
{
    return strchr(scenario_failure_info(curve->failure.type)->phrase, ' ') + 1;
}

bool results_crash_curve_finishes(const struct results_crash_curve *curve, uint32_t i)
{
    return curve->records[i] != NULL &&
           results_record_outcome(curve->records[i]) == MODEL_OUTCOME_FINISHED;
}

static bool loses_more(const void *a, const void *b, const void *context)
{
    const double *sums = context;

    return sums[*(const uint32_t *)a] > sums[*(const uint32_t *)b];
}

uint32_t results_crash_curve_causes(const struct results_crash_curve *curve,
                                    uint32_t causes[MODEL_CAUSE_COUNT])
{
    double sums[MODEL_CAUSE_COUNT] = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < curve->n; i++) {
        for (uint32_t c = 0; curve->records[i] != NULL && c < MODEL_CAUSE_COUNT; c++) {
            uint64_t attempts;

            sums[c] += (double)results_record_lost_ns(curve->records[i], c, &attempts);
        }
    }
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        if (sums[c] > 0) {
            causes[n++] = c;
        }
    }
    util_sort(causes, n, sizeof(*causes), loses_more, sums);
    return n;
}

static int64_t value_of(const struct results_record *record, enum results_cost metric)
{
    int64_t value = 0;

    (void)results_record_cost(record, metric, &value);
    return value;
}

// --- page ----------------------------------------------------------------------------------------

#define AT 12u
#define TIME 12u
#define CAUSE 18u

static uint32_t main_cause(const struct results_record *record)
{
    uint32_t found = MODEL_CAUSE_COUNT;
    int64_t most = 0;

    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        uint64_t attempts;
        int64_t ns = results_record_lost_ns(record, c, &attempts);

        if (ns > most) {
            most = ns;
            found = c;
        }
    }
    return found;
}

static uint64_t largest(const struct results_crash_curve *curve, enum results_cost metric)
{
    int64_t most = curve->summary.costs[metric].max;

    return most > 0 ? (uint64_t)most : 0;
}

static void heading(struct results_page *page, const struct results_crash_curve *curve,
                    struct results_text *words)
{
    const char *noun = results_crash_curve_noun(curve);
    const struct model_config *config = &curve->scenario->config;
    uint32_t kept = 0;
    char a[RESULTS_UNITS_SIZE];

    results_text_format(words, "%s (%s): ", curve->scenario->name,
                        results_scenario_profile(curve->scenario));
    if (curve->summary.outcomes.runs == 0) {
        results_text_format(words, "no %s was simulated.", noun);
    } else {
        results_summary_describe(&curve->summary, NULL, words);
        results_text_format(
            words, " The worst time for a %s is %s.", noun,
            results_duration(a, curve->at_ns[results_worst_run(curve->records, curve->n)]));
    }
    results_page_wrap(page, "", 0, RESULTS_BOLD, results_text_string(words));
    results_text_clear(words);
    results_report_plural(words, curve->n, "run");
    results_text_format(words, " with one %s each%s%s without faults%sseed %" PRIu64, noun,
                        results_report_dot(page), results_duration(a, curve->faultless_ns),
                        results_report_dot(page), config->seed);
    for (uint32_t i = 0; i < config->n_faults; i++) {
        kept += !scenario_failure_replaces(&config->faults[i]);
    }
    if (kept < config->n_faults) {
        results_text_format(words, "%sthe scenario's JobManager faults are replaced",
                            results_report_dot(page));
    }
    if (kept > 0) {
        results_text_format(words, "%sthe scenario's other faults stay", results_report_dot(page));
    }
    results_page_wrap(page, "", 0, RESULTS_DIM, results_text_string(words));
    results_text_clear(words);
    results_describe_start(config, curve->faultless_ns, words);
    if (words->size > 0) {
        results_text_add(words, " Every run also meets the failures from there on.");
        results_page_wrap(page, "", 0, RESULTS_YELLOW, results_text_string(words));
        results_text_clear(words);
    }
}

static void crash_line(struct results_page *page, const struct results_crash_curve *curve,
                       uint32_t i, const uint64_t most[2], uint32_t room)
{
    static const enum results_cost metrics[2] = {RESULTS_COST_EFFECTIVE_DELAY,
                                                 RESULTS_COST_LOST_WORK};
    const struct results_record *record = curve->records[i];
    char time[RESULTS_PAGE_WIDTH_MIN];
    uint32_t cause;

    results_page_right(page, results_duration(time, curve->at_ns[i]), AT);
    if (record == NULL) {
        results_text_add(page->text, "  no result\n");
        return;
    }
    for (uint32_t m = 0; m < 2; m++) {
        int64_t value = value_of(record, metrics[m]);

        results_text_add(page->text, "  ");
        results_page_bar(page, value > 0 ? (uint64_t)value : 0, most[m], room,
                         m == 0 ? RESULTS_CYAN : RESULTS_YELLOW);
        results_page_right(page,
                           m == 0 ? results_duration(time, value)
                                  : results_slot_time_like(time, value, (int64_t)most[m]),
                           TIME);
    }
    cause = main_cause(record);
    results_text_add(page->text, "  ");
    if (!results_crash_curve_finishes(curve, i)) {
        results_page_color(page, RESULTS_RED,
                           results_record_outcome(record) == MODEL_OUTCOME_WRONG_OUTPUT
                               ? "WRONG OUTPUT"
                               : model_job_state_name((enum model_job_state)record->facts.state));
        const char *root = model_root_cause_name(record->facts.diagnosis.root);
        if (root != NULL) {
            results_text_format(page->text, " (%s)", root);
        }
    } else if (cause < MODEL_CAUSE_COUNT) {
        results_text_add(page->text, model_cause_name((enum model_cause)cause));
    }
    results_page_line(page);
}

static void causes_lines(struct results_page *page, const struct results_crash_curve *curve,
                         struct results_text *words)
{
    uint32_t causes[MODEL_CAUSE_COUNT];
    uint32_t n = results_crash_curve_causes(curve, causes);

    if (n > 0) {
        results_page_line(page);
    }
    for (uint32_t i = 0; i < n; i++) {
        results_text_format(words, "%s: %s", model_cause_name((enum model_cause)causes[i]),
                            results_loss_phrase((enum model_cause)causes[i]));
        results_page_wrap(page, "", 2, RESULTS_DIM, results_text_string(words));
        results_text_clear(words);
    }
}

void results_crash_curve_report(const struct results_crash_curve *curve,
                                const struct results_style *style, struct results_text *text)
{
    const uint64_t most[2] = {largest(curve, RESULTS_COST_EFFECTIVE_DELAY),
                              largest(curve, RESULTS_COST_LOST_WORK)};
    struct results_page page;
    struct results_text words;
    uint32_t room;

    results_page_init(&page, text, style);
    results_text_init(&words);
    room = results_report_bar_room(&page, AT + 2 + TIME + 2 + TIME + 2 + CAUSE) / 2;
    results_report_interrupted(&page, curve->n, curve->asked, "point", &words);
    heading(&page, curve, &words);
    results_report_default_profile(&page, curve->scenario);
    if (curve->n > 0) {
        results_page_line(&page);
        results_page_right(&page, "failure at", AT);
        results_page_right(&page, room > 1 ? "effective delay" : "eff. delay", 2 + room + TIME);
        results_page_right(&page, "lost work", 2 + room + TIME);
        results_text_add(text, "  main cause\n");
    }
    for (uint32_t i = 0; i < curve->n; i++) {
        crash_line(&page, curve, i, most, room);
    }
    if (curve->summary.outcomes.bad > 0) {
        results_page_wrap(&page, "", 2, RESULTS_DIM, RESULTS_EFFECTIVE_DELAY_NOTE);
    }
    causes_lines(&page, curve, &words);
    if (curve->n > 0) {
        results_page_line(&page);
        results_page_left(&page, "Worst run", REPORT_INDENT);
        results_crash_curve_set(curve, curve->at_ns[results_worst_run(curve->records, curve->n)],
                                &words);
        results_text_format(text, "%s --set ", curve->command);
        results_shell_word(text, results_text_string(&words));
        results_text_char(text, '\n');
    }
    results_text_release(&words);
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
    results_json_put_string(json, "state",
                            model_job_state_name((enum model_job_state)record->facts.state));
    results_json_put_string(json, "outcome", model_outcome_name(results_record_outcome(record)));
    results_diagnosis_json(&record->facts.diagnosis, json);
    results_json_put_hex(json, "fingerprint", record->facts.fingerprint,
                         sizeof(record->facts.fingerprint));
    for (size_t m = 0; m < DATA_METRICS; m++) {
        results_json_put_i64(json, results_cost_name(data_metrics[m]),
                             value_of(record, data_metrics[m]));
    }
    results_json_put_i64(json, "effective_delay_ns",
                         value_of(record, RESULTS_COST_EFFECTIVE_DELAY));
    results_many_put_lost(json, record);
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
            results_text_format(text, ",%" PRId64, value_of(record, data_metrics[m]));
        }
        for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
            uint64_t attempts;

            results_text_format(text, ",%" PRId64, results_record_lost_ns(record, c, &attempts));
        }
        results_text_format(text, ",%" PRId64 "\n", value_of(record, RESULTS_COST_EFFECTIVE_DELAY));
    }
}
