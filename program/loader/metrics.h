// SPDX-License-Identifier: GPL-3.0-or-later
//
// The metrics of a run, by name: for expectations, sweeps and the database.
#ifndef RECOUP_LOADER_METRICS_H
#define RECOUP_LOADER_METRICS_H

#include <stdbool.h>
#include <stdint.h>

#include "loader/scenario.h"
#include "models/metrics.h"
#include "util/scale.h"

// The metrics that baselines, trails and a database's summaries store: the first of the table.
uint32_t scenario_metric_count(void);
const struct model_metric *scenario_metric_at(uint32_t index); // index < count
// By name, short name or column, as scenario_name_matches compares them; NULL if there is none.
const struct model_metric *scenario_metric_find(const char *name);

#define SCENARIO_METRIC_MESSAGE_SIZE 200u
struct scenario_nearest;
// Writes and returns the error for an unknown metric. `nearest` has been initialized with the
// name, and may have been offered other keys that are valid in its place.
const char *scenario_metric_unknown(struct scenario_nearest *nearest, const char *shown,
                                    char message[SCENARIO_METRIC_MESSAGE_SIZE]);

// The value of `metric` (a name or a column). `faultless_ns` is the makespan without faults,
// negative where it was not computed. Returns 0; 1 where the run has no such value; -1 for an
// unknown name.
[[nodiscard]] int scenario_metric_value(const struct model_result *result, int64_t faultless_ns,
                                        const char *metric, int64_t *value);

#define SCENARIO_UNMEASURED_REASON "only Flink's job recovery has this metric"
// Whether the run measures the metric at all. If not, its value is 0.
bool scenario_metric_is_measured(const struct model_result *result, const char *metric);

// The metric of which screens show this one as a percentage; NULL if there is none.
const char *scenario_metric_whole(const struct model_metric *metric);

// Reads "mean", "max", or a percentile such as "p95" or "p99.9". Returns false for any other word.
bool scenario_statistic_parse(const char *word, struct scenario_statistic *statistic);

// --- expectations --------------------------------------------------------------------------------

enum scenario_outcome_kind {
    SCENARIO_OUTCOME_STATE,      // the job's final state, or its outcome
    SCENARIO_OUTCOME_BOUND,      // a bound of a metric
    SCENARIO_OUTCOME_FINDING,    // an expected finding
    SCENARIO_OUTCOME_UNEXPECTED, // findings of an invariant that were not expected
};

struct scenario_outcome {
    enum scenario_outcome_kind kind;
    const char *metric; // "outcome", "lost-work", "findings"; lives as long as the scenario
    bool ok;            // it was not missed, which is a pass only if it was tested
    bool computed;      // the metric has a value (BOUND)
    bool is_cut_off;    // that value is incomplete
    int64_t value;          // BOUND: the metric's value; UNEXPECTED: how many findings
    const struct scenario_expectation *expectation;  // BOUND; else NULL
    struct scenario_expectation resolved; // what that points to: percentages have become values
    const char *invariant;  // FINDING, UNEXPECTED: its id; else NULL
    bool explained;         // UNEXPECTED: every one carries the hazard of an active policy
    char text[192];         // the outcome as a sentence
};

// Whether the run has decided an expectation.
static inline bool scenario_outcome_is_tested(const struct scenario_outcome *outcome)
{
    return outcome->computed && !outcome->is_cut_off;
}

struct scenario_verdict {
    struct scenario_outcome *outcomes;
    uint32_t n_outcomes;
    bool ok;          // every outcome is
    bool unexplained; // a finding that no active policy explains occurred, expected or not
    enum model_root_cause spared_cause; // of a bad outcome; see experiment/run/spared.h
};

#define SCENARIO_EXPECTATION_NAME_SIZE 160u
// Writes a bound in words: "lost-work at most 2 slot-h", or "lost-work p95 at most 2 slot-h".
void scenario_expectation_name(const struct scenario_expectation *expectation,
                               char name[SCENARIO_EXPECTATION_NAME_SIZE]);

// Writes a value of a bound's metric, with enough digits to tell it from the limits.
void scenario_expectation_value(const struct scenario_expectation *expectation, int64_t value,
                                char text[SCENARIO_VALUE_TEXT]);

// Ends a message about wrong output.
#define SCENARIO_OUTPUT_ADVICE "to accept it, add `allow: [wrong-output]` to `expect`"

// Whether `expect` accepts any wrong output.
bool scenario_allows_wrong_output(const struct scenario *scenario);
// Whether `expect` or a comment that has not expired accepts the duplicates of SINK-TWICE.
bool scenario_accepts_duplicates(const struct scenario *scenario);
// Returns the cause under which a run's wrong output must be accepted. Accepted duplicates of a
// sink cover no missing rows.
enum model_root_cause scenario_output_cause(enum model_root_cause cause, bool lacks_rows);

// Judges a run by the scenario's expectations and the default ones (the job finishes, its output is
// right, no findings). `accepted_causes` are those of hazard_accepted_causes.
// Returns 0 or SCENARIO_ENOMEM; `verdict` is to be released.
[[nodiscard]] int scenario_evaluate(const struct scenario *scenario,
                                    const struct model_result *result, int64_t faultless_ns,
                                    uint64_t accepted_causes, struct scenario_verdict *verdict);
void scenario_verdict_release(struct scenario_verdict *verdict);  // accepts a zeroed verdict

#endif
