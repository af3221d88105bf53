// SPDX-License-Identifier: GPL-3.0-or-later
//
// The verdict on a sample, compared with a statistical baseline for each failure type.
#ifndef RECOUP_COMMANDS_CHECK_PAIRED_H
#define RECOUP_COMMANDS_CHECK_PAIRED_H

#include "commands/check/sample.h"
#include "commands/check/significance.h"
#include "util/document.h"

enum check_verdict {
    CHECK_VERDICT_UNCHANGED, // every run has the recorded result
    CHECK_VERDICT_NO_REGRESSION,
    CHECK_VERDICT_FEWER_FAILURES,
    CHECK_VERDICT_REGRESSION
};

// A failure type is shown with the last of its measures' ratings in this order.
enum check_rating {
    CHECK_RATING_TOLERATED,
    CHECK_RATING_PRICE, // it exceeds the tolerance, in return for an improvement
    CHECK_RATING_BETTER,
    CHECK_RATING_UNCERTAIN, // it exceeds the tolerance, but that may be chance
    CHECK_RATING_WORSE
};

// The judgement on a rise in wrong output.
enum check_wrong_output {
    CHECK_WRONG_OUTPUT_NO_CLEAR_RISE,
    CHECK_WRONG_OUTPUT_REGRESSION,
    CHECK_WRONG_OUTPUT_TURNED,  // a regression only because of the runs in `n_turned`
    CHECK_WRONG_OUTPUT_ACCEPTED // it is due to SINK-TWICE, which a file accepts
};

struct check_paired_type {
    enum scenario_failure_type type;
    const struct scenario_baseline_crash *before;
    const struct run_observation *after;
    uint32_t n_changed; // pairs with different results
    uint32_t n_turned;  // pairs that turned from right to wrong output, by a new cause
    struct stats_comparison comparison;
    // The failures that the job meets, as a share of those of the baseline's job. At most 1.
    double exposure;
    // That of a measure which is not judged on this type is TOLERATED.
    enum check_rating ratings[SCENARIO_MEASURE_COUNT];
    // What the rating of the outcomes is about. WORSE: exactly this outcome, which rose most.
    // Otherwise this outcome with all worse ones.
    enum model_outcome outcome;
    struct run_causes causes;       // of the runs whose outcome is worse
    struct run_causes wrong_causes; // of the runs whose wrong output is new
    enum check_wrong_output wrong_output;
    // The bad runs that the known issues of a change cause; none unless the bad runs rose.
    struct run_causes new_issues;
    // The most frequent of these causes if only they make the outcomes WORSE; otherwise unknown.
    enum model_root_cause deciding_issue;
    // For each cost, the known issue of a change that raises it beyond its tolerance, or unknown.
    enum model_root_cause costly_issues[SCENARIO_MEASURE_COUNT];
};

struct check_paired {
    const struct scenario_baseline *baseline; // borrowed
    const struct check_sample *sample;        // borrowed
    uint32_t n_pairs;                         // of each type: the leading runs with the same seeds
    uint32_t n_changed;                       // of all types
    bool scenario_changed, model_changed;
    bool had_wrong_output[MODEL_ROOT_COUNT]; // the baseline, by cause
    struct check_levels levels;
    struct check_paired_type types[SCENARIO_FAILURE_COUNT];
    uint32_t n_types;                   // that both have; 1: only the process crash
    enum scenario_failure_type io_type; // on which I/O is judged
    bool disables_recovery;
    enum check_verdict verdict;
    bool has_worse_runs;               // otherwise only the rule below makes a regression
    const struct hazard *severe_issue; // the first severe one that a change brought in; or NULL
    bool is_unclear; // there is no regression, but a rise needs more runs to be judged
    // What the verdict quotes: the largest regression, unclear rise or improvement, in this order.
    enum scenario_failure_type main_type;
    enum scenario_measure main_measure;
    uint32_t worst_run; // in which that measure rose most
};

// Compares and judges. There is nothing to release.
void check_paired_compare(struct check_paired *paired, const struct scenario_baseline *baseline,
                          const struct check_sample *sample);
// Whether one run with wrong output of this cause fails the check: the baseline has no such run,
// and no comment accepts the risk.
bool check_paired_is_new_cause(const struct check_paired *paired, enum model_root_cause cause);
// Returns the change in a measure other than the outcome.
const struct stats_difference *check_paired_cost(const struct check_paired_type *type,
                                                 enum scenario_measure measure);
// Returns the change in the runs with this bad outcome or a worse one.
const struct stats_shift *check_paired_shift(const struct check_paired_type *type,
                                             enum model_outcome outcome);
// Returns the runs with exactly this bad outcome, now or in the baseline.
uint32_t check_paired_count(const struct check_paired_type *type, enum model_outcome outcome,
                            bool is_now);
// Returns by how many the runs with exactly this bad outcome rose; negative if they fell.
int64_t check_paired_rise(const struct check_paired_type *type, enum model_outcome outcome);
// Whether the rise in the type's `outcome` is suspect, after the allowance for a shorter job.
bool check_paired_is_suspect(const struct check_paired_type *type);
// Returns the rating of a failure type as a whole.
enum check_rating check_paired_rating(const struct check_paired_type *type);
// Whether a change since the baseline has brought in a known issue.
bool check_paired_brings_in(const struct check_paired *paired, const struct hazard *hazard);
// Whether such an issue fails the check, because it is severe, ends runs badly or raises a cost.
bool check_paired_fails_by(const struct check_paired *paired, const struct hazard *hazard);

// Appends a line for each severe rule that the baseline lacks, although no change is known to have
// brought it in, and for new damage that is not simulated. Returns whether there is any.
bool check_paired_tell_unknown_issues(const struct check_paired *paired, struct util_text *text);

// Returns the name of a rating in JSON.
const char *check_rating_name(enum check_rating rating);
// Rounds a mean. That of an edited baseline can be at the limits of the type.
int64_t check_paired_round(double value);
// Appends the verdict, the changed settings, the causes, and the known issues that fail the check
// with their fixes; nothing if nothing changed.
void check_paired_text(const struct check_paired *paired, struct util_text *text);
// Appends the results before and after as tables, and as lines for a terminal; nothing if no run
// changed. The lines omit the runs without a failure if none of those changed.
void check_paired_tables(const struct check_paired *paired, struct document *document,
                         struct util_text *lines);
// Appends warnings for other new known issues, a few more bad outcomes, and cut-off runs.
void check_paired_warnings(const struct check_paired *paired, struct util_text *text);
// Writes the comparison as one object.
void check_paired_json(const struct check_paired *paired, struct util_json *json);

#endif
