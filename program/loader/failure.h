// SPDX-License-Identifier: GPL-3.0-or-later
//
// The failure types that every command simulates. A failure replaces the scenario's JobManager
// faults and becomes its first fault. The scenario's other faults stay, and so does a failure
// history. The type SCENARIO changes nothing.
#ifndef RECOUP_LOADER_FAILURE_H
#define RECOUP_LOADER_FAILURE_H

#include "loader/scenario.h"
#include "sim/time_units.h"

// The order is that of `deaths` in the JSON of `recoup advise`, and of baselines. Later types
// follow NONE, so that an older baseline has the first ones. `advise` includes them if they have a
// rate, and SCENARIO if the scenario needs it.
enum scenario_failure_type {
    SCENARIO_FAILURE_KILLED,
    SCENARIO_FAILURE_STOPPED,
    SCENARIO_FAILURE_NODE_LOST,
    SCENARIO_FAILURE_DRAINED,
    SCENARIO_FAILURE_WORKER_LOST,
    SCENARIO_FAILURE_PAUSED,
    SCENARIO_FAILURE_NONE, // the run without a failure
    SCENARIO_FAILURE_WORKER_NODE_LOST,
    SCENARIO_FAILURE_SCENARIO, // the scenario's own faults, as they are written
    SCENARIO_FAILURE_COUNT
};

// The words of all types but NONE and SCENARIO, for help and messages.
#define SCENARIO_FAILURE_WORDS                                                                     \
    "crash, shutdown, node-loss, drain, taskmanager-loss, taskmanager-node-loss, pause"
#define SCENARIO_FAILURE_CHOICES                                                                   \
    "crash|shutdown|node-loss|drain|taskmanager-loss|taskmanager-node-loss|pause|scenario|none"
#define SCENARIO_FAILURE_ALL "all"                                     // only for a sweep
#define SCENARIO_FAILURE_RANDOM_TIME "{uniform: {from: 0%, to: 100%}}" // as a fault's `at`
#define SCENARIO_ASSUMED_PAUSE_NS (30 * NS_PER_S)

struct scenario_failure_info {
    const char *name;   // in JSON and stored files
    const char *word;   // on command lines
    const char *label;  // in tables
    const char *phrase; // in sentences: "a JobManager crash"
    const char *action, *process; // its fault: "kill" and "master"
};

// The override that gives plain starts in a failure history.
#define SCENARIO_PLAIN_STARTS "history-sampling=plain"

struct scenario_failure {
    enum scenario_failure_type type;
    bool is_all;      // a sweep runs every type, and `type` is only that of its own condition
    int64_t pause_ns; // of PAUSED; 0: SCENARIO_ASSUMED_PAUSE_NS
    bool has_grace;   // of STOPPED and DRAINED; otherwise it is the scenario's
    int64_t grace_ns;
    const char *at;   // a value of a fault's `at`; NULL: a uniformly distributed time
    const struct scenario_failure *next; // a further failure in the same run, or NULL
};

// Describes a type.
const struct scenario_failure_info *scenario_failure_info(enum scenario_failure_type type);
// Returns the type with this word, label or name, or SCENARIO_FAILURE_COUNT. Case does not matter,
// and a space equals a hyphen.
enum scenario_failure_type scenario_failure_find(const char *name);
// The label of a type's row in a table. The runs of NONE keep those faults of the scenario that no
// type replaces, so their label must not deny them.
const char *scenario_failure_row_label(enum scenario_failure_type type);
// Such as "after a node loss". The text lasts until the end of the full expression.
struct scenario_failure_occasion {
    char text[40];
};
struct scenario_failure_occasion scenario_failure_occasion(enum scenario_failure_type type);
// The scenario's first graceful shutdown or drain, if no crash comes before it in the list.
// Otherwise a crash.
struct scenario_failure scenario_failure_of(const struct scenario *scenario);
// The length of the failure's pause, as given or as assumed.
int64_t scenario_failure_pause_ns(const struct scenario_failure *failure);
// Whether a failure replaces this fault of a scenario.
bool scenario_failure_replaces(const struct model_fault *fault);
// Whether a failure replaces what a path such as "faults.0.at" or "faults.jm" sets.
bool scenario_failure_replaces_path(const struct scenario *scenario, const char *path);
// Whether a failure would replace a fault that an override has added or changed.
bool scenario_failure_replaces_override(const struct scenario *scenario);
// Whether the faults that a failure makes differ from the scenario's by more than a name.
bool scenario_failure_changes(const struct scenario *scenario,
                              const struct scenario_failure *failure);
// Whether the scenario has faults, other than a single one that another type covers. `pause_ns` is
// as in struct scenario_failure.
bool scenario_needs_own_failure(const struct scenario *scenario, int64_t pause_ns);
// Whether one failure cannot stand for the scenario's JobManager faults: they are repeated, or
// there are several.
bool scenario_has_many_failures(const struct scenario *scenario);
// Appends " in place of the scenario's 2 JobManager faults"; nothing if n is 0.
void scenario_describe_replaced(uint32_t n, struct util_text *text);
// Appends `lead` and " at random times, in place of the scenario's JobManager fault.", unless the
// scenario has no such fault, or has only a crash at a random time.
void scenario_describe_random_times(const struct scenario *scenario, const char *lead,
                                    struct util_text *text);
// The number of the scenario's faults that a failure does not replace.
uint32_t scenario_count_kept_faults(const struct scenario *scenario);
// Whether a failure type adds SCENARIO_PLAIN_STARTS to the overrides of a loaded scenario.
bool scenario_failure_has_plain_starts(const struct scenario *scenario);
// Whether the type concerns TaskManagers alone.
bool scenario_failure_is_of_workers(enum scenario_failure_type type);
// The number of TaskManagers on the JobManager's node; 0 if none would be left for good.
unsigned scenario_node_workers(const struct model_config *config);
// Appends the fault of one failure, which must have one.
void scenario_failure_append(const struct scenario *scenario,
                             const struct scenario_failure *failure, struct util_text *text);
// Appends a value for the path `faults`: the failure, followed by the faults that it does not
// replace. These include the faults of `--fault`, which must not be applied again. `failure` may be
// NULL, which is like NONE. It must not be SCENARIO.
void scenario_failure_faults(const struct scenario *scenario,
                             const struct scenario_failure *failure, struct util_text *faults);

// scenario_load with further `sets` after those of `overrides`.
[[nodiscard]] int scenario_load_with(struct scenario *scenario, const char *path,
                                     const struct scenario_overrides *overrides,
                                     const char *const *sets, uint32_t n_sets);

#endif
