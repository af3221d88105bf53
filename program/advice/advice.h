// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice: the options to change for a job, and their simulated effect on each failure type.
//
// Data flows one way. proposal.h proposes the fixes, and a sweep tunes the settings for them
// (tuning.c). table.c chooses one of the rows that rows.c measures and that search.c finds, and
// text/ prints the result.
#ifndef RECOUP_ADVICE_ADVICE_H
#define RECOUP_ADVICE_ADVICE_H

#include "advice/damage.h"
#include "advice/gains.h"
#include "advice/monthly.h"
#include "experiment/choose.h"
#include "experiment/run/entries.h"
#include "experiment/statistics/claim.h"
#include "fixes/cells/cell.h"
#include "fixes/proposal.h"
#include "tuning/stored/advice.h"

#define ADVICE_ALTERNATIVES_MAX 8u
#define ADVICE_REMEDIES_MAX 6u
#define ADVICE_STEPS_MAX 3u
#define ADVICE_TITLE_SIZE 64u
#define ADVICE_TUNINGS_MAX 3u

enum advice_row_id {
    // The choices, in the order of preference.
    ADVICE_TUNED,
    ADVICE_ALL_FIXES,
    ADVICE_NO_XRS, // tuned
    ADVICE_NO_RECOVERY,
    // The fixes that add no wrong output, and the same two variants. They are measured only if all
    // fixes add some.
    ADVICE_SAFE,
    ADVICE_SAFE_NO_XRS,
    ADVICE_SAFE_NO_RECOVERY,
    ADVICE_CURRENT, // with the fixes that belong to every row
    // These are only shown.
    ADVICE_AS_WRITTEN,
    ADVICE_COMPACTED,
    ADVICE_HELD_BACK, // all fixes without the comment `holding_comment`; measured only if it exists
    ADVICE_ACCEPTING, // the choice with accepted duplicates; measured only if no other row has it
    ADVICE_ROWS
};

struct advice_recipe { // how a row departs from all fixes; plain data
    struct proposal_rules withheld;
    bool lacks_recovery;
    bool is_tuned;
};

// Why a plan adds wrong output, whatever its runs show.
enum advice_risk {
    ADVICE_NO_RISK,
    ADVICE_FIRST_DUPLICATES, // the job cannot finish with duplicates today
    ADVICE_UNKNOWN_SINK,     // it lets a job continue whose sink no run simulates
    ADVICE_DAMAGING_ERROR    // of `lint`
};

struct advice_row {
    struct advice_recipe recipe;
    struct hazard_report plan;
    bool is_measured;
    bool is_repeated; // an earlier row has the same options
    // The failure types under which it adds wrong output, if only more runs than its own show that.
    unsigned rare_output_types;
    struct advise_cells cells;
    struct choice_cell counts[SCENARIO_FAILURE_COUNT]; // whatever the user accepts
    double lost_ns[SCENARIO_FAILURE_COUNT], delay_ns[SCENARIO_FAILURE_COUNT]; // means
    bool has_hits;                    // of a history, in weighted runs
    double hit_lost_ns, hit_delay_ns; // the means of those
    double faultless_ns;              // the mean duration without a failure
    double slowdown;
    struct advice_damage damage;
    struct advise_monthly month; // of a row that the user can choose; it has no runs without rates
    enum choice_step step;
    enum scenario_failure_type failure; // under which the step has ruled the row out
};

// A part of the options, after which the user can stop.
struct advice_step {
    struct advice_row row; // with all options up to it; it has no plan
    // What it gains over the step before, by measure. One that is not clear has no `measure`.
    struct advice_gain gains[ADVICE_GAIN_FAILED + 1];
    double bytes_with, bytes_without; // of the event log, if they clearly fall; otherwise 0
    bool only_tunes;
    // Its largest clear harm, compared with the job as written. Without one, it has no `measure`.
    struct advice_gain setback;
    struct advice_gain added_output; // likewise, the silently wrong runs over the step before
};

// The effect of the recommended options on one type of failure.
struct advice_effect {
    struct run_summary current, recommended;
    struct stats_comparison change;
    struct rating rating;
};

// A simulated change that the user may prefer, but that Recoup cannot decide on.
struct advice_alternative {
    char title[ADVICE_TITLE_SIZE];   // a sentence without a full stop
    const struct hazard *instead_of; // the fix that it replaces; NULL: it is an addition
    struct hazard_fix fix;
    enum scenario_failure_type failure;     // that was simulated
    struct run_summary before, summary;     // with the recommended options, and with the change
    struct stats_comparison change;         // from the recommended options
    struct rating rating;                   // of that change
    struct stats_comparison usual;          // the same without a failure
};

// A way to lessen the cost of lost TaskManagers, on top of the recommended options.
struct advice_remedy {
    const char *name; // in JSON
    char title[ADVICE_TITLE_SIZE];
    char note[ADVICE_TITLE_SIZE]; // its main cost or condition, for a table
    const char *condition;        // sentences that must accompany that table; may be NULL
    const char *details;          // sentences on how to apply it
    struct advise_monthly month;
    uint64_t shuffle_peak_bytes; // per TaskManager, if it keeps partitions; else 0
    double break_even;           // of nodes that are not reclaimed, as a share of the price; else 0
};

// The values of one point of a sweep.
struct advice_tuning {
    struct hazard_overrides options; // pairs of a key and a value
    char values[HAZARD_TEXT_SIZE];   // "min-pause to 10 s"
    uint32_t point;                  // in the grid of the shown condition
};

// Where most of the work is lost with the recommended options.
struct advice_loss {
    const struct model_stage *stage; // in its running subtasks; or NULL
    bool is_in_open_file;            // in an event file that was not closed
};

struct advice {
    struct advise_job job;
    struct proposal proposal; // for that job

    // The best values and the next best. If the table drops them all, the row ADVICE_TUNED has the
    // best ones, and its `step` and `failure` say why.
    struct advice_tuning tunings[ADVICE_TUNINGS_MAX];
    uint32_t n_tunings;
    uint32_t tuning;                     // the index of those in the tuned rows
    char tuned_values[HAZARD_TEXT_SIZE]; // their `values`
    bool compares_durations;             // the sweep did, as in struct rating_terms
    bool is_tuned;                       // a sweep has chosen, even if it changed nothing
    char untuned[HAZARD_TEXT_SIZE];      // a sentence on why it has not, or ""

    uint32_t runs[SCENARIO_FAILURE_COUNT]; // of each cell; 0 for a type that the table lacks
    struct advice_row rows[ADVICE_ROWS];
    enum advice_row_id chosen;
    enum advice_row_id with_duplicates; // the choice if the user accepted them
    bool asks_to_decide;                // see advice_asks_to_decide
    bool is_wrong_anyway;               // see advice_is_wrong_anyway
    bool prefers_compaction;            // that row would be chosen over `chosen`
    // A comment that suppresses RECOVERY-OFF and so holds fixes back, or NULL.
    const struct config_allowance *holding_comment;
    bool prefers_held_back; // without it, the row ADVICE_HELD_BACK would be chosen over `chosen`

    struct hazard_report plan;    // the recommended fixes
    struct hazard_report changes; // the plan, and the exempt errors to suppress
    struct hazard_report risks;   // what remains with the plan
    struct advice_effect effects[SCENARIO_FAILURE_COUNT];
    int64_t duration_ns;                // of the job as written; see advise_job_duration_ns
    struct run_outcomes fixed_outcomes; // with all fixes, and no added failure
    struct run_fault_counts faults;     // of a single job's own faults, without the changes

    struct advice_step steps[ADVICE_STEPS_MAX]; // the findings of the plan have their indices
    uint32_t n_steps;
    bool is_judged;                   // only a scenario file can be
    struct run_judgement judgement;   // of `bless` and `check`, once the changes are pasted
    struct run_outcomes own_outcomes; // of their runs with the scenario's own faults

    struct advice_alternative alternatives[ADVICE_ALTERNATIVES_MAX];
    uint32_t n_alternatives;
    struct advice_remedy remedies[ADVICE_REMEDIES_MAX]; // by the delay that remains
    uint32_t n_remedies;
    struct advice_loss loss;
    struct advice_gains gains;
};

// --- the work, in order --------------------------------------------------------------------------

// Does all of it. The advice can be printed after ADVISE_OK and ADVISE_INTERRUPTED, and must be
// released in any case.
enum advise_status advice_find(struct advice *advice, const struct advise_input *input);
// Does the work that follows the tuning. Unless the job is in a fleet, that includes what every
// screen has: the steps, the verdict of CI and the alternatives.
void advice_conclude(struct advice *advice);
// Adds the monthly totals, and the remedies for lost TaskManagers.
void advice_find_costs(struct advice *advice);
// Adds what only --verbose and JSON have.
void advice_find_details(struct advice *advice);
// Does all of it but advice_find_costs and advice_find_details.
enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input);
// Frees the advice. Accepts a zeroed one.
void advice_release(struct advice *advice);
// Makes the complete proposal for the open job, if nothing is to be tuned.
void advice_propose(struct advice *advice);
// Runs the default sweep in memory, and takes its best values.
void advice_tune(struct advice *advice);
// Takes the best values of a sweep of the job, or notes why it has none.
void advice_take_tuning(struct advice *advice, const struct selection *selection);
// Puts the values with this index into the tuned rows that are built from now on.
void advice_select_tuning(struct advice *advice, uint32_t index);
// Whether those values can act in a job with this plan.
bool advice_can_tune(const struct advice *advice, const struct hazard_report *plan);
// Adds them to a plan.
void advice_add_tuning(const struct advice *advice, struct hazard_report *plan);
// Adds the fixes that no sweep has to the proposal: the restart limit that the rates need, and the
// restart delay if its test shows a gain.
void advice_complete_proposal(struct advice *advice);
// Measures the rows and chooses one. Fills `plan` and `effects`, unless the job's status changes.
void advice_decide(struct advice *advice);
// Its last part: fills `plan`, `effects` and `faults` from the chosen row.
void advice_describe_effects(struct advice *advice);
// Fills `changes` and `risks` from the plan.
void advice_review_plan(struct advice *advice);
// Whether a part of the chosen options is a safe place to stop.
bool advice_is_harmless(struct advice *advice, const struct hazard_report *part);
// Divides the plan and the changes into steps, and measures them.
void advice_find_steps(struct advice *advice);
// Replaces the user's own JVM options, which can have secrets, before the advice goes into a file.
void advice_hide_jvm_options(struct advice *advice);
// The same for the plan of a row, which must then not be simulated again.
void advice_hide_row_options(struct advice *advice, enum advice_row_id id);
// Adds the risks that the runs with the plan show, and fills `loss`.
void advice_review_runs(struct advice *advice);
// Simulates the alternatives to the plan.
void advice_find_alternatives(struct advice *advice);
// Simulates the month of a variant. It has no runs if the input has no rates.
struct advise_monthly advice_estimate_month(struct advice *advice,
                                            const struct advise_variant *variant);
// Simulates the remedies, if lost TaskManagers cost the most in the month.
void advice_find_remedies(struct advice *advice);

// --- questions -----------------------------------------------------------------------------------

// The context in which the plan counts as applied.
struct hazard_context advice_context_with_plan(const struct advice *advice);
// Whether the job has job recovery with a plan.
bool advice_recovers_with(const struct advice *advice, const struct hazard_report *plan);
// Whether two rows have the same options.
bool advice_rows_agree(const struct advice *advice, enum advice_row_id a, enum advice_row_id b);
// Whether accepting duplicate rows would change the options.
bool advice_offers_duplicates(const struct advice *advice);
// Whether the owner must decide between the rows `chosen` and `with_duplicates`, because the second
// one adds wrong output, but fails far less often or costs far less.
bool advice_asks_to_decide(const struct advice *advice);
// Whether the job finishes with wrong output even without a failure, and without the scenario's
// own faults.
bool advice_is_wrong_anyway(const struct advice *advice);
// The status of the answer. It describes the row `chosen`, even if the owner must decide.
enum ranking_status advice_status(const struct advice *advice);
// Whether the screen shows a row without --verbose.
bool advice_offers_row(const struct advice *advice, enum advice_row_id id);
// The name of a row on screens, and in JSON.
const char *advice_row_label(enum advice_row_id id);
const char *advice_row_name(enum advice_row_id id);
// Whether the chosen row has the tuned values.
bool advice_has_tuning(const struct advice *advice);
// Whether it lacks them, although other tuned values could be chosen.
bool advice_blames_tuning(const struct advice *advice);
// Whether `bless` and `check` can take the job, and would simulate what the advice does.
bool advice_can_be_checked(const struct advice *advice);
// Whether the user accepts duplicate rows.
bool advice_accepts_duplicates(const struct advice *advice);
// Whether the job's sink can or may duplicate rows, and the user does not accept more of them.
bool advice_guards_output(const struct advice *advice);
// Rates the change from one row to another under a failure type. Accepted wrong output does not
// count.
struct rating advice_rate(const struct advice *advice, const struct advice_row *before,
                          const struct advice_row *after, enum scenario_failure_type type);
// Rates the change in the runs that finish with wrong output, whether it is accepted or not.
struct rating_change advice_rate_output(const struct advice *advice,
                                        const struct advice_row *before,
                                        const struct advice_row *after,
                                        enum scenario_failure_type type);
// Why a plan adds wrong output whatever its runs show. The row ADVICE_CURRENT must be measured.
enum advice_risk advice_find_risk(const struct advice *advice, const struct hazard_report *plan);
// Whether a script's sink can duplicate rows, but there is no job with which to measure that.
bool advice_lacks_output_test(const struct advice *advice);
// Why a hazard's fix is not in the plan; CHOICE_NOT_COMPARED if it is, or was never proposed.
// `failure` receives the type that has decided, or SCENARIO_FAILURE_NONE.
enum choice_step advice_find_omission(const struct advice *advice, const struct hazard *hazard,
                                      enum scenario_failure_type *failure);
// Whether `effects` has this type of failure. NONE is not one.
bool advice_has_type(const struct advice *advice, enum scenario_failure_type type);
// The type whose delay is largest with the recommended options, in the month if there are rates;
// NONE if none has a delay.
enum scenario_failure_type advice_costliest_type(const struct advice *advice);
// The failure type with the worst result under the recommended options.
enum scenario_failure_type advice_worst_type(const struct advice *advice);
// Whether the job has too many failures in one run for a monthly estimate.
bool advice_exceeds_exposure(const struct advice *advice);
// The time in which the job runs once, as given or as assumed.
int64_t advice_period_ns(const struct advice *advice);

#endif
