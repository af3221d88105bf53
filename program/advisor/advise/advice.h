// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise`: the options to change for a job, and their simulated effect on each failure
// type.
//
// plan.c describes how the options are chosen. Calls go one way: text/ reads the advice, and the
// files here choose it from the trials of experiments/.
#ifndef RECOUP_ADVISOR_ADVISE_ADVICE_H
#define RECOUP_ADVISOR_ADVISE_ADVICE_H

#include "advisor/advise/experiments/harm.h"
#include "advisor/advise/experiments/monthly.h"
#include "advisor/advise/experiments/output.h"
#include "advisor/advise/timeout_options.h"
#include "results/recommend/stored/sink_choice.h"
#include "results/run/fault_counts.h"
#include "results/statistics/claim.h"

#define ADVICE_ALTERNATIVES_MAX 24u // the fixed ones, and one for each fix that can be withheld
#define ADVICE_CANDIDATES_MAX 20u
#define ADVICE_SKIPPED_MAX 47u
#define ADVICE_REMEDIES_MAX 6u
#define ADVICE_TITLE_SIZE 64u

// The effect of the recommended options on one type of failure.
struct advice_effect {
    struct results_summary current, recommended;
    struct results_comparison change;
    bool is_worse; // by ADVISE_HARM_DELAY
    struct claim claims[RESULTS_COST_COUNT];
    bool has_cost;          // the headline must name it, even if it is too small to be CLAIM_WORSE
    enum results_cost cost; // the delay or the lost work, whichever shows that best
    bool is_cost_certain;
};

// A simulated change that the user may prefer, but that Recoup cannot decide on.
struct advice_alternative {
    char title[ADVICE_TITLE_SIZE];   // a sentence without a full stop
    const struct hazard *instead_of; // the fix that it replaces; NULL: it is an addition
    struct hazard_fix fix;
    const char *set; // the override that simulates what is no Flink option; or NULL
    bool is_preferred;
    bool is_withheld;                   // it is a fix that did harm
    enum scenario_failure_type failure; // that was simulated
    struct results_summary before, summary; // with the recommended options, and with the change
    struct results_comparison change; // from the recommended options
    struct results_comparison usual;  // the same without a failure
};

// A way to lessen the cost of lost TaskManagers, on top of the recommended options.
struct advice_remedy {
    const char *name; // in JSON
    char title[ADVICE_TITLE_SIZE];
    char note[ADVICE_TITLE_SIZE]; // its main cost or condition, for a table
    const char *details;          // sentences on how to apply it
    struct advise_monthly month;
    uint64_t shuffle_peak_bytes; // per TaskManager, if it keeps partitions; else 0
    double break_even;           // of nodes that are not reclaimed, as a share of the price; else 0
};

// A fix that is not among the options to paste, because it did harm in the simulation.
struct advice_withheld {
    struct hazard_finding finding;
    enum advise_harm harm;
    enum scenario_failure_type failure;
    double slowdown;                  // of ADVISE_HARM_SLOWER, as a share
    bool is_held;                     // only until the user accepts duplicate rows
    double wrong_before, wrong_after; // of ADVISE_HARM_SECOND_COMMIT, as shares of the failures
};

// The user's choice between failed jobs and duplicate rows.
struct advice_duplicates {
    struct sink_choice choice;
    enum scenario_failure_type failure; // that has decided
    struct sink_costs costs[SINK_ROWS][SCENARIO_FAILURE_COUNT];
};

// Why the advice disables job recovery although the user has enabled it.
enum advice_recovery_removal {
    ADVICE_KEEPS_RECOVERY,
    ADVICE_RECOVERY_COSTS_MORE,
    ADVICE_RECOVERY_DUPLICATES_ROWS
};

// A plan is a function of these choices, so candidates can be built and tried without keeping them.
struct advice_choice {
    const struct hazard *skipped[ADVICE_SKIPPED_MAX + 1]; // ends with NULL
    bool raises_parallelism;                              // to what the job has in the simulation
    bool delays_restart;                                  // until a lost TaskManager is noticed
    bool pause_needs_restart; // so the ask timeout is raised if NO-RESTART is skipped
    enum advice_recovery_removal disables_recovery;
    int64_t snapshot_pause_ns; // that job recovery needs; 0: any
    struct advice_tolerances timeouts;
};

// A setting of the timeouts on which the advice has decided. The tables of a sweep show these.
struct advice_candidate {
    const char *key; // of its one option; NULL if it has the options of `tolerances`
    int64_t value_ns;
    struct advice_tolerances tolerances;
    char reason[HAZARD_VALUE_SIZE]; // why the plan does not have it, as a clause
    bool is_tried, is_chosen;
    // Of a trial of the fix TIMEOUTS; `fix` is empty for any other candidate.
    struct hazard_fix fix;
    enum scenario_failure_type failure;
    struct results_summary summary;
};

// The crashes with high availability alone, and with job recovery.
struct advice_recovery {
    bool is_known; // false if a known issue rules out job recovery, or the user must decide
    struct results_summary without, with;
};

// Where most of the work is lost with the recommended options.
struct advice_loss {
    const struct model_stage *stage; // in its running subtasks; or NULL
    bool is_in_open_file;            // in an event file that was not closed
};

struct advice {
    struct advise_job job;
    struct hazard_report findings; // of the current configuration
    struct hazard_report plan;     // the recommended fixes
    // The fixes if the user accepts duplicate rows. They are known only if that changes them.
    struct hazard_report accepted_plan;
    bool has_accepted_plan;
    bool omits_untested_fixes; // see advice_lacks_output_test
    struct hazard_report changes;  // the plan, and the exempt errors to suppress
    struct hazard_report risks;    // what remains with the plan
    struct advice_withheld *withheld;
    uint32_t n_withheld, withheld_capacity;
    struct advice_choice choice; // of the plan, before it is tuned
    struct advice_candidate candidates[ADVICE_CANDIDATES_MAX];
    uint32_t n_candidates;
    struct advice_effect effects[SCENARIO_FAILURE_COUNT];
    struct results_fault_counts faults; // of a single job's own faults, without the changes
    struct advice_alternative alternatives[ADVICE_ALTERNATIVES_MAX];
    uint32_t n_alternatives;
    struct advice_remedy remedies[ADVICE_REMEDIES_MAX]; // by the delay that remains
    uint32_t n_remedies;
    struct advice_loss loss;
    struct advice_recovery recovery;
    struct advise_output_harm recovery_harm; // of the last test that job recovery has failed
    struct advice_duplicates duplicates;
    struct advise_monthly month_current, month_recommended; // if the input has rates
    bool has_recovery_axis; // that its sweep has only for the curve, and must not choose
    bool is_tuned; // the default sweep ran, whether or not it changed the plan
    char good_pauses[ADVICE_TITLE_SIZE]; // the equally good pauses if the current one stays
    char best_guess[HAZARD_TEXT_SIZE];   // sentences on tuning whose gain is not clear
    char ruled_out[HAZARD_TEXT_SIZE]; // a sentence on the pauses that it omits, or ""
};

// Finds the advice. It can be printed after ADVISE_OK and ADVISE_INTERRUPTED, and must be released
// in any case.
enum advise_status advice_find(struct advice *advice, const struct advise_input *input);
// The same for a job, but sets only the plans, `choice`, `withheld` and `candidates`.
enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input);
// Frees the advice. Accepts a zeroed one.
void advice_release(struct advice *advice);

// Fills `effects` from the plan. A part of advice_find, like the next two.
void advice_measure(struct advice *advice);
// Fills `changes` and `risks` from the plan.
void advice_review_plan(struct advice *advice);
// Adds the risks that the runs with the plan show, and fills `loss`.
void advice_review_runs(struct advice *advice);
// Simulates the alternatives to the plan.
void advice_find_alternatives(struct advice *advice);
// Simulates only the move of the event log from an object store to HDFS.
void advice_try_hdfs(struct advice *advice);
// Appends a sentence without a full stop on the lost work with and without the alternative of HDFS.
void advice_describe_hdfs(const struct advice_alternative *hdfs, const char *lost,
                          const char *lost_before, struct results_text *text);
// Simulates the remedies, if lost TaskManagers cost the most in the month.
void advice_find_remedies(struct advice *advice);
// Simulates the month of a variant. It has no runs if the input has no rates.
struct advise_monthly advice_estimate_month(struct advice *advice,
                                            const struct advise_variant *variant);

// The context in which the plan counts as applied.
struct hazard_context advice_context_with_plan(const struct advice *advice);
// Returns the withheld fix of a hazard, or NULL.
const struct advice_withheld *advice_find_withheld(const struct advice *advice,
                                                   const struct hazard *hazard);
// Whether a hazard's fix is withheld because it can duplicate rows, which the user may accept.
bool advice_holds(const struct advice *advice, const struct hazard *hazard);
// Whether a script's sink can duplicate rows, but there is no job for the test for wrong output.
bool advice_lacks_output_test(const struct advice *advice);
// Records that a fix is withheld.
void advice_withhold(struct advice *advice, const struct advice_withheld *withheld);
// Appends why a fix was withheld, as a clause: "it makes every run 40% slower".
void advice_explain_withheld(const struct advice_withheld *withheld, struct results_text *text);
// The alternative that clearly prevents the most bad outcomes, or else saves the most delay. NULL
// if none gains enough for the short screen.
const struct advice_alternative *advice_best_alternative(const struct advice *advice);
// How the recommended options change a monthly total.
struct claim advice_monthly_claim(const struct advice *advice, enum advise_total total);
// The number of recommended options.
uint32_t advice_count_options(const struct advice *advice);
// Whether `effects` has this type of failure. NONE is not one.
bool advice_has_type(const struct advice *advice, enum scenario_failure_type type);
// The delay of one failure, times the failures of its type per month if there are rates.
double advice_weigh_delay(const struct advice *advice, enum scenario_failure_type type,
                          double delay_ns);
// The type with the largest such delay under the recommended options; NONE if none has a delay.
enum scenario_failure_type advice_costliest_type(const struct advice *advice);
// The failure type with the worst result, under the current or the recommended options.
enum scenario_failure_type advice_worst_type(const struct advice *advice, bool is_recommended);
// The failure type with the most bad runs; of several, the one with the worst result.
enum scenario_failure_type advice_most_frequent_type(const struct advice *advice,
                                                     bool is_recommended);
// Whether a type has a worse result than another, under the current or the recommended options.
bool advice_is_worse_type(const struct advice *advice, bool is_recommended,
                          enum scenario_failure_type type, enum scenario_failure_type other);
// The mean duration of the job without a failure; 0 if it does not finish.
int64_t advice_duration_ns(const struct advice *advice);
// Whether the job has too many failures in one run for a monthly estimate.
bool advice_exceeds_exposure(const struct advice *advice);
// The time in which the job runs once, as given or as assumed.
int64_t advice_period_ns(const struct advice *advice);

#endif
