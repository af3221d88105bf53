// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cost of one run, and the summary of a set of runs. models/outcome.h defines outcomes and
// effective delay; results/statistics/compare.h computes and compares summaries.
#ifndef RECOUP_RESULTS_RUN_COST_H
#define RECOUP_RESULTS_RUN_COST_H

#include "models/outcome.h"
#include "results/run/diagnosis.h"
#include "results/run/record.h"
#include "util/estimate.h"

// X(ID, label, JSON name, metric of models/metrics.h), in display order. Text shows
// EFFECTIVE_DELAY; DELAY exists for finished runs only.
#define RESULTS_COSTS(X)                                                                           \
    X(EFFECTIVE_DELAY, "effective delay", "effective_delay_ns", effective_delay_ns)                \
    X(LOST_WORK, "lost work", "lost_work_ns", job_lost_work_ns)                                    \
    X(BYTES, "event log written", "io_event_store_bytes", io_event_store_bytes)                    \
    X(REQUESTS, "event log requests", "io_requests", io_server_requests)                           \
    X(PRICE, "event log price", "io_cost_nanousd", io_cost_nanousd)                                \
    X(OUTAGE, "outage", "outage_ns", job_outage_ns)                                                \
    X(KEPT, "subtasks recovered", "finished_kept", finished_kept)                                  \
    X(FORGOTTEN, "subtasks lost", "finished_forgotten", job_finished_forgotten)                    \
    X(MAKESPAN, "job duration", "makespan_ns", job_makespan_ns)                                    \
    X(FAULTLESS, "fault-free duration", "faultless_makespan_ns", job_faultless_makespan_ns)        \
    X(DELAY, "delay of finished runs", "delay_ns", job_delay_ns)                                   \
    X(HEAP, "heap needed", "heap_needed_bytes", jobmanager_heap_needed_bytes)

enum results_cost {
#define X(id, label, name, metric) RESULTS_COST_##id,
    RESULTS_COSTS(X)
#undef X
        RESULTS_COST_COUNT,
    // Only the report of a database shows the log lag, so summaries and comparisons omit it.
    RESULTS_COST_LOG_LAG = RESULTS_COST_COUNT,
    RESULTS_OBSERVED_COSTS
};

// Printed with every summary that has bad outcomes.
#define RESULTS_EFFECTIVE_DELAY_NOTE                                                               \
    "The effective delay of a failed job is the time until it failed; that of a hung job is its "  \
    "fault-free duration."

// Returns the label for text, such as "effective delay".
const char *results_cost_label(enum results_cost cost);
// Returns the name for JSON, such as "effective_delay_ns".
const char *results_cost_name(enum results_cost cost);
// Formats a value, which may be negative, with its unit. Returns `buffer`.
const char *results_cost_format(char buffer[RESULTS_PAGE_WIDTH_MIN], enum results_cost cost,
                                int64_t value);
// Formats slot time in the unit that suits `unit_ns`, such as the smallest value of a column.
const char *results_slot_time_like(char buffer[RESULTS_PAGE_WIDTH_MIN], int64_t ns,
                                   int64_t unit_ns);

// Returns the outcome of a recorded run.
enum model_outcome results_record_outcome(const struct results_record *record);
// Returns a metric of a recorded run, as the database stores it.
struct results_value results_record_metric(const struct results_record *record,
                                           enum model_metric_id metric);
// Whether a recorded run measures the metrics with MODEL_KNOWN_HEAP_MODEL.
bool results_record_has_heap_model(const struct results_record *record);
// Gets one cost of a recorded run. Returns false if the run has no such value; for example, delays
// need the fault-free duration.
bool results_record_cost(const struct results_record *record, enum results_cost cost,
                         int64_t *value);
// Returns the work that a run lost to one cause in all stages, and gets the number of attempts.
int64_t results_record_lost_ns(const struct results_record *record, uint32_t cause,
                               uint64_t *attempts);

// Gets the effective delay of a run that is still in memory. Returns false if the fault-free
// duration is unknown.
bool results_run_effective_delay(const struct results_run *run, int64_t *delay_ns);

// The number of runs with each outcome. Zero-initialize it.
struct results_outcomes {
    uint32_t runs;
    uint32_t bad; // runs with any outcome except FINISHED
    uint32_t counts[MODEL_OUTCOME_COUNT];
    uint32_t left_rows;           // failed or hung runs that also have wrong output
    struct results_causes causes; // of the bad ones
    bool has_early_cut;           // see results_is_cut_early
};

// Counts one run. `root` is the cause of a bad outcome.
void results_outcomes_add(struct results_outcomes *outcomes, enum model_outcome outcome,
                          enum model_root_cause root);
// Adds all runs of `outcomes` to `sum`.
void results_outcomes_merge(struct results_outcomes *sum, const struct results_outcomes *outcomes);
// Returns the share of bad outcomes in [0, 1], or 0 without runs.
double results_outcomes_bad_share(const struct results_outcomes *outcomes);
// Appends "15 of 40 runs failed", "15 of 40 runs failed and 2 hung" or "0 of 40 runs failed or
// hung".
void results_outcomes_describe(const struct results_outcomes *outcomes, struct results_text *text);
// The same, followed by the causes: "15 of 40 runs failed (K8S-RACE)".
void results_outcomes_explain(const struct results_outcomes *outcomes, struct results_text *text);
// Writes the members "outcomes", with one count per outcome, "wrong_output" and "causes" into the
// open object, and then that of results_cut_off_json.
struct results_json;
void results_outcomes_json(const struct results_outcomes *outcomes, struct results_json *json);

// The distribution of one cost. A statistic that needs more runs is NAN.
struct results_spread {
    size_t n; // runs that have a value
    int64_t min, max;
    double mean, sd;
    double low_95, high_95; // confidence interval of the mean
    double p5, p50, p95, p99;
};

// Formats a mean with its unit and, unless `style` is NULL, its margin: "17 ± 5 min".
struct util_estimate results_mean(const struct results_style *style, enum results_cost cost,
                                  const struct results_spread *spread);

struct results_summary {
    struct results_outcomes outcomes;
    struct results_spread costs[RESULTS_COST_COUNT];
    int64_t deadline_ns;      // of the job's duration; 0: none
    uint32_t deadline_missed; // runs that took longer, failed or hung
    bool has_usual_bytes;     // they are those of the runs without a failure
};

// Writes the member "deadline_missed", which is null without a deadline, into the open JSON object.
void results_deadline_json(const struct results_summary *summary, struct results_json *json);

// Appends the sentences that open a summary: bad outcomes, then the means of effective delay, lost
// work and bytes written, as by results_mean. The summary must have at least one run.
void results_summary_describe(const struct results_summary *summary,
                              const struct results_style *style, struct results_text *text);
// The unit for values of a cost up to `largest`. That of a count has no name.
struct util_unit results_cost_unit(enum results_cost cost, double largest);

// The order of every ranking: the smaller share of bad outcomes, then the lower cost, with NAN
// last. Returns a negative number if a is better, a positive number if b is better, and otherwise
// 0.
int results_rank(double bad_share_a, double cost_a, double bad_share_b, double cost_b);
// Returns the index of the last run in that order, by effective delay or, where that is unknown, by
// duration. NULL entries are skipped. Returns 0 if there is no run.
uint32_t results_worst_run(const struct results_record *const *records, uint32_t n);

#endif
