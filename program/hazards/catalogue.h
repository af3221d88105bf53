// SPDX-License-Identifier: GPL-3.0-or-later
//
// The catalogue of known issues ("hazards") in Flink's batch job recovery. One entry holds a
// hazard's name, text, evidence, condition and remedy. Every command takes them from here, and
// docs/flink-hazards.md is generated from the entries.
//
// A context names the configuration and, if there is one, the job. It answers three questions:
//
//     hazard_lint      Which hazards does this configuration have?
//     hazard_plan      Which options remove all of them, including those that a fix brings in?
//     hazard_remedy    This hazard occurred in a run or a log: which options prevent it?
//
// Results point into the configuration or scenario of the context and must not outlive it.
#ifndef RECOUP_HAZARDS_CATALOGUE_H
#define RECOUP_HAZARDS_CATALOGUE_H

#include "config/config.h"
#include "hazards/job.h"
#include "loader/failure.h"
#include "models/diagnosis.h"

#define HAZARD_OPTIONS_MAX 16u        // of one remedy, counting each place of an option
#define HAZARD_FURTHER_PLACES_MAX 24u // in addition, if a role has several processes
#define HAZARD_PRECONDITIONS_MAX 2u
#define HAZARD_CHECK_LEAD "Check that " // begins a sentence of a cost that screens never omit
#define HAZARD_ICEBERG_V2                                                                          \
    "Sink V2 (table.exec.iceberg.use-v2-sink, Iceberg 1.8 or later, never on Flink 1.19.3, "       \
    "1.20.2 or 2.1.0)"
#define HAZARD_ICEBERG_REMEDY "For Iceberg, use " HAZARD_ICEBERG_V2 ", but see JOB-ID."
#define HAZARD_ICEBERG_UPGRADE_REMEDY                                                              \
    "For Iceberg, first upgrade to Flink 1.20.3, 2.1.1 or a later patch. Then use Sink V2 "        \
    "(table.exec.iceberg.use-v2-sink, Iceberg 1.8 or later), but see JOB-ID."
#define HAZARD_SHUFFLE_WORKERS                                                                     \
    "Celeborn's workers need stable nodes. If one is lost, the job needs restarts for several "    \
    "minutes, and can duplicate rows."
#define HAZARD_VALUE_SIZE 200u
#define HAZARD_DOUBT_SIZE 320u
#define HAZARD_TEXT_SIZE 512u

enum hazard_severity {
    HAZARD_ERROR,   // the job can fail, hang, lose all finished work or have wrong output
    HAZARD_WARNING, // a failure costs more than necessary
    HAZARD_NOTE     // the risk depends on something that a configuration does not show
};

// The processes that must see an option, as a bit set.
enum hazard_process { HAZARD_JOBMANAGER = 1, HAZARD_TASKMANAGER = 2, HAZARD_CLIENT = 4 };

// The worst that an issue can do, from the most to the least harmful. Every entry must state it.
enum hazard_impact {
    HAZARD_WRONG_OUTPUT = 1,
    HAZARD_FAILED_JOB,
    HAZARD_LOST_WORK,
    HAZARD_MISCONFIGURATION
};

enum hazard_basis {
    HAZARD_WAS_READ,       // in Flink's source or documentation
    HAZARD_WAS_RUN,        // on Flink, as far as `evidence` says
    HAZARD_WAS_PARTLY_RUN, // `evidence` names a part of the description that was only read
    HAZARD_IS_OWN          // it describes Recoup, and not Flink
};

struct hazard_check;
struct util_text;

// A change of a configuration. A part that is zeroed does not change.
struct hazard_change {
    const char *key;                              // of the option that changes; may be NULL
    int64_t before, after;                        // its values
    int64_t unfixed;                              // its value without the fixes that `before` has
    bool is_from_advice;                          // `before` is the value with all advised fixes
    uint64_t heap_before_bytes, heap_after_bytes; // that the JobManager needs
    uint64_t heap_stated_bytes;                   // 0: the options state none
};

struct hazard {
    const char *name;    // "K8S-RACE"
    const char *numbers; // the H-numbers of invariant violations, such as "H35 H31"; may be NULL
    const char *topics;  // other words ("a|b") for which `recoup help` prints it; may be NULL
    const char *option;  // whose value decides how much work is lost; may be NULL
    const char *ticket;  // a related one in Apache's Jira; may be NULL
    const struct flink_defect *defect; // the releases that lose rows; NULL: they do not differ
    enum hazard_impact impact;
    enum hazard_basis basis;
    enum hazard_severity severity;
    enum scenario_failure_type failure; // that shows the effect of the fix; by default a crash
    const char *title;                  // a clause without a full stop
    const char *description;            // this and the following are sentences
    const char *evidence;
    const char *remedy;      // in general terms; `fix` computes the values
    const char *last_resort; // what is left to do when `fix` has nothing to add; may be NULL
    const char *benefit;     // of the fix, as one short sentence; NULL if it has no fix
    const char *cost;        // of the remedy, in general terms; may be NULL
    const char *caveat;      // may be NULL
    // What the fix changes in a run without a failure, and in the job's next run. Every entry with
    // a `benefit` has it.
    const char *side_effects;
    // The issues that the fix can bring into a healthy job. It is held back while the files show
    // one of them. If they leave one open, its `doubt` is added to the cost.
    const char *preconditions[HAZARD_PRECONDITIONS_MAX];
    const char *residual;       // how it can still occur with job recovery and all fixes; or NULL
    const char *example;        // arguments of `recoup run` that provoke it, unless a bug has them
    const char *example_result; // a phrase of that run's output
    const char *estimate;       // the scenario key on which its simulated rate rests; may be NULL
    const char *estimate_event; // of which that key is the probability, as a clause
    const char *estimate_overrides; // keys ("a|b") with which a scenario replaces that estimate
    bool is_verified;               // the fix was seen to work on real Flink
    bool is_partial;                // the fix only makes it rarer or less harmful
    bool is_milder_if_shorter;      // any shorter value of its option has less of the problem
    bool is_manual;                 // the user must decide on the fix, so no plan includes it
    bool is_advice_only;            // it is no misconfiguration, so plans fix it but lint omits it
    bool prevents_start;            // the cluster does not start, or rejects every job
    bool stops_program;             // as an error, it fails every run, which is not simulated
    bool is_silent;                 // it spoils the output unnoticed, so advice shows even a note
    bool loses_rows;                // so its fix is never traded for anything else
    bool rules_out_recovery;        // a job that has it must run without job recovery
    bool enables_recovery;          // its fix does, so every such issue is a precondition
    bool is_always_shown;           // its note is about a value that the user has set
    bool is_missing_option;         // it is the lack of an option that every cluster needs
    bool hides_input;               // the other rules may miss something, so `lint` cannot tell
    bool has_policy;                // a policy of `hardened` removes it: that of its first H-number

    // The condition. NULL: no configuration shows the hazard.
    bool (*applies)(struct hazard_check *check);
    // A condition that is tested for each setting. May be NULL.
    bool (*applies_to)(struct hazard_check *check, const struct config_setting *setting);
    // Whether a change brings a risk that neither of its two configurations shows alone. If so, it
    // appends a sentence to `reason`. May be NULL.
    bool (*rejects_change)(const struct hazard_change *change, struct util_text *reason);
    // Of a precondition: what the user must check because the files do not show it, as a clause
    // after HAZARD_CHECK_LEAD. NULL if they rule the issue out.
    const char *(*doubt)(struct hazard_check *check);
    // Why this job cannot be affected, or NULL if it can. NULL: every job can be.
    const char *(*exemption)(const struct hazard_job *job);
    // Computes the options and their cost. NULL: no option helps.
    void (*fix)(struct hazard_check *check);
};

// One option in one place.
struct hazard_option {
    const char *key;
    char value[HAZARD_VALUE_SIZE];         // as in config.yaml
    unsigned processes;                    // that need it
    unsigned elsewhere;                    // those of them that may not read `block`
    unsigned unlisted;                     // those of them with more places than a fix can hold
    const struct config_block *block;      // NULL: the file has no place for it
    const struct config_setting *replaces; // NULL: it is new
    bool is_for_job; // it would harm other jobs on the cluster, so only the batch job gets it
    bool is_held;    // --write omits it, because it needs a step that only the user can make
};

struct hazard_fix {
    // The main option is the first.
    struct hazard_option options[HAZARD_OPTIONS_MAX + HAZARD_FURTHER_PLACES_MAX];
    uint32_t n_options;
    char cost[2 * HAZARD_TEXT_SIZE]; // sentences, of which screens show the first; or ""
};

// What makes the output wrong.
enum hazard_damage {
    HAZARD_DAMAGE_NONE, // nothing that the files show
    HAZARD_DAMAGE_BY_RECOVERY,
    HAZARD_DAMAGE_BY_RERUN, // also without job recovery
    HAZARD_DAMAGE_ALWAYS    // also without a failure
};

struct hazard_finding {
    const struct hazard *hazard;
    enum hazard_severity severity;
    enum hazard_damage damage; // starts as the entry says; a condition may differ
    bool only_warns;           // it holds back no fix
    bool doubts_remedy;        // the files have the remedy, but do not show what it needs
    bool is_uncertain; // the files do not show whether it applies, so no plan includes its fix
    const char *path;  // the file and line of the cause
    uint32_t line;
    char message[HAZARD_TEXT_SIZE]; // the condition with this configuration's values, or ""
    // If a fact that the files lack decides whether rows are damaged: the risk, and how to supply
    // that fact. Otherwise "".
    char row_doubt[HAZARD_DOUBT_SIZE];
    const char *run_doubt; // the same if that fact decides what the runs should simulate; or NULL
    struct hazard_fix fix;
    struct hazard_fix alternative;           // another way; usually empty
    const char *remedy;                      // replaces the hazard's general remedy; or NULL
    const struct hazard *held_by;            // the precondition that has emptied `fix`; or NULL
    bool prefers_alternative;                // it is much cheaper, if its caveat is acceptable
    const char *warning;                     // to be read before the fix is applied; or NULL
    const char *exemption;                   // why the job cannot be affected; or NULL
    const struct config_allowance *accepted; // the comment that suppresses it; or NULL
    const struct config_allowance *expired;  // a comment that is incomplete or has expired
    const struct config_allowance *refuted;  // a comment whose reason is false for this job
    uint32_t step;                           // in a plan that has steps: its index
};

struct hazard_report {
    struct hazard_finding *findings;
    uint32_t n_findings, capacity;
    uint32_t n_errors, n_warnings, n_notes; // neither accepted nor exempt
    uint32_t n_accepted;
    uint32_t n_rules;   // that were tested
    uint32_t n_passed;  // of them
    uint32_t n_unknown; // rules that depend on a template variable or a masked value
};

struct hazard_context {
    const struct config *config;
    const struct scenario *scenario;     // may be NULL
    const char *config_path;             // as shown to the user
    struct hazard_job job;               // may be replaced, for example by that of many jobs
    const char *today;                   // "2026-12-18"; NULL: suppressions do not expire
    const struct hazard_report *applied; // fixes that count as made; may be NULL
    bool accepts_duplicates;             // as if a comment suppressed SINK-TWICE
    const struct hazard *unsuppressed;   // as if no comment suppressed it; may be NULL
};

// The context of a configuration without a job. NULL stands for Flink's defaults.
struct hazard_context hazard_context_of_config(const struct config *config);
// The context of a valid scenario: its job, its config-file and its own options.
struct hazard_context hazard_context_of_scenario(const struct scenario *scenario);

// Whether the file is the response of a JobManager whose TaskManagers have options of their own.
bool hazard_lacks_worker_options(const struct hazard_context *context);

// The number of entries, and each of them, in the order in which findings are reported.
uint32_t hazard_count(void);
const struct hazard *hazard_at(uint32_t index);
// The entry with this name, in any case; NULL if there is none.
const struct hazard *hazard_find(const char *name);
// Whether a scenario shows the hazard: its example, or that of one of its bugs.
bool hazard_is_simulated(const struct hazard *hazard);
// Whether `number`, in any case, is a word of `numbers`. Either may be NULL.
bool hazard_numbers_include(const char *numbers, const char *number);
// Copies an entry's first H-number into `number` and returns it; NULL if it has none.
#define HAZARD_NUMBER_SIZE 8u
const char *hazard_first_number(const struct hazard *hazard, char number[HAZARD_NUMBER_SIZE]);
// The entry of a root cause. NULL if that is unknown or a key of the scenario.
const struct hazard *hazard_of_root(enum model_root_cause root);
// Whether the configuration has the hazard's condition, and the job is not exempt.
bool hazard_applies(const struct hazard_context *context, const struct hazard *hazard);
// The same, and the finding if it does.
bool hazard_test(const struct hazard_context *context, const struct hazard *hazard,
                 struct hazard_finding *finding);
// The first entry that rejects a change, or NULL. `reason` receives its sentence, and may be NULL.
const struct hazard *hazard_rejecting(const struct hazard_change *change, struct util_text *reason);
// Whether a scenario fails its JobManager without job recovery, although the job could have it.
// If so, `warning` receives the message about it.
bool hazard_forgoes_recovery(const struct scenario *scenario, struct scenario_message *warning);

// Whether a fault freezes a TaskManager for longer than any timeout should wait (FROZEN-WORKER).
bool hazard_fault_hangs_worker(const struct model_fault *fault);

#define HAZARD_RESTART_LIMITS 30, 100, 300, 1000 // that a fix sets, in ascending order
// Whether a restart limit that satisfies lint can still be too low for this job's cluster, its
// rates or its own faults.
bool hazard_restart_limit_is_low(const struct hazard_context *context);
// Whether a sink of the job, or else of its SQL script, can or may write rows twice, and the user
// accepts no more of that risk than today. A fix that turns failed runs into such runs is then the
// user's decision.
bool hazard_forbids_duplicates(const struct hazard_context *context);
// Whether the files show a sink that may write rows twice, but that no run simulates.
bool hazard_has_unknown_sink(const struct hazard_context *context);
// Whether a change of options gives such a sink a new way to write rows twice.
bool hazard_retries_unknown_sink(const struct hazard_context *before,
                                 const struct hazard_context *after);
// Why the rows that a scenario's job leaves when it loses its JobManager may be wrong output
// already, as in `row_doubt`; or NULL.
const char *hazard_doubt_leftovers(const struct hazard_context *context);
// Whether the job has such a sink, whatever the user accepts.
bool hazard_can_duplicate(const struct hazard_job *job);

// The remedy for a hazard that occurred. It has no options if none helps or all are set.
void hazard_remedy(const struct hazard_context *context, const struct hazard *hazard,
                   struct hazard_finding *finding);

// Removes a finding's options if only simulations can show whether they are safe, and makes its
// remedy refer to `advise`. Every command but `advise` calls it before it prints a fix.
void hazard_defer_to_advice(const struct hazard_context *context, struct hazard_finding *finding);

// Tests every condition. Findings are ordered by severity, with accepted ones last. The report must
// be released.
void hazard_lint(const struct hazard_context *context, struct hazard_report *report);
// Applies fixes until no condition asks for another one, and returns them in that order. Accepted
// and exempt findings, notes, manual fixes and `skipped` (may be NULL) are omitted. The plan must
// be released.
void hazard_plan(const struct hazard_context *context, const struct hazard *skipped,
                 struct hazard_report *plan);
// The same for a plan that may have findings already. `skipped` ends with NULL.
void hazard_plan_extend(const struct hazard_context *context, const struct hazard *const *skipped,
                        struct hazard_report *plan);
// Appends the errors that remain with a plan but cannot affect the job, so that printing the plan
// suppresses them.
void hazard_plan_add_exempt(const struct hazard_context *context, struct hazard_report *plan);
// Whether an option has this key, or an older name of it.
bool hazard_option_is(const struct hazard_option *option, const char *key);
// The first option of a plan with this key, or NULL.
const struct hazard_option *hazard_plan_option(const struct hazard_report *plan, const char *key);
// Whether a later fix of the plan sets one of its options again, in the same place.
bool hazard_plan_sets_again(const struct hazard_report *plan, const struct hazard_option *option);
// Whether a fix of the plan has an option that no later fix sets again.
bool hazard_plan_keeps(const struct hazard_report *plan, const struct hazard_fix *fix);
// Begins a part of a value that the user must replace.
#define HAZARD_PLACEHOLDER "YOUR-"
// Stands for the user's own JVM options, which can have secrets.
#define HAZARD_HIDDEN_XRS HAZARD_PLACEHOLDER "JVM-OPTIONS -Xrs"
// Whether the option's value has such a part.
bool hazard_has_placeholder(const struct hazard_option *option);
// Appends a copy of a finding.
void hazard_report_add(struct hazard_report *report, const struct hazard_finding *finding);
// The first finding of a hazard, or NULL.
const struct hazard_finding *hazard_report_find(const struct hazard_report *report,
                                                const struct hazard *hazard);
// Frees the findings. Accepts a zeroed report.
void hazard_report_release(struct hazard_report *report);
// Whether a finding is an error or warning that is neither accepted nor exempt.
bool hazard_finding_is_open(const struct hazard_finding *finding);
// Whether it is open, and is an error, damage to the output, or a failure that no run can show.
bool hazard_finding_is_severe(const struct hazard_finding *finding);
// Whether a finding has a doubt about rows that nothing has settled. The verdict is then at best
// "cannot tell", whatever its severity.
bool hazard_finding_is_in_doubt(const struct hazard_finding *finding);
// Returns the causes whose wrong output a scenario's files accept, with the bit 1 << cause for
// each. Those are all if `expect` allows it. Otherwise they are the rules that damage the output,
// and have a comment that has not expired.
uint64_t hazard_accepted_causes(const struct scenario *scenario);
// Whether screens that omit notes still show this finding.
bool hazard_finding_is_always_shown(const struct hazard_finding *finding);
// Whether a comment of the configuration suppresses the hazard, even if that does not apply now.
bool hazard_is_suppressed(const struct hazard_context *context, const struct hazard *hazard);
// That comment, or NULL.
const struct config_allowance *hazard_find_suppression(const struct hazard_context *context,
                                                       const struct hazard *hazard);
// The comment that limits duplicate rows to those of today, or NULL. It suppresses SINK-TWICE too,
// and wins over one that allows it.
const struct config_allowance *hazard_find_limit(const struct hazard_context *context);

// The processes that read an option, for a change that no entry computes.
unsigned hazard_processes_of(const char *key);
// Adds an option to a fix, once for each place from which `processes` read it. Places that have
// the value already are omitted. The name and the value are written for the configuration's version
// of Flink, and an option that this version lacks is omitted. `key` is borrowed.
void hazard_fix_set(const struct hazard_context *context, struct hazard_fix *fix,
                    unsigned processes, const char *key, const char *value);

// Overrides ("PATH=VALUE") that apply fixes to a scenario. Starts zeroed.
struct hazard_overrides {
    const char **sets;
    uint32_t n_sets, capacity;
};
// Appends one override.
void hazard_overrides_add(struct hazard_overrides *overrides, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
// Appends the overrides that simulate a fix.
void hazard_overrides_add_fix(struct hazard_overrides *overrides,
                              const struct hazard_context *context, const struct hazard_fix *fix);
// Appends the overrides that put a configuration into a scenario, with the profile of its Flink
// version and the preset of its platform. `path` is "FILE" or "FILE#NAME".
void hazard_overrides_add_config(const struct config *config, const char *path,
                                 struct hazard_overrides *overrides);
// Frees the overrides and zeroes the list.
void hazard_overrides_release(struct hazard_overrides *overrides);

#endif
