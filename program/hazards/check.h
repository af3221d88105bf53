// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the conditions and fixes of the catalogue's entries are written with.
#ifndef RECOUP_HAZARDS_CHECK_H
#define RECOUP_HAZARDS_CHECK_H

#include "hazards/catalogue.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "sim/time_units.h"

#define HAZARD_CLUSTER (HAZARD_JOBMANAGER | HAZARD_TASKMANAGER)

// The evaluation of one entry.
struct hazard_check {
    const struct hazard_context *context;
    struct hazard_finding *finding;
    bool is_unknown; // a value that was read is a template variable, or masked
};

// A duration as a configuration value. The text lasts until the end of the full expression.
struct hazard_duration {
    char text[SCENARIO_VALUE_TEXT];
};
struct hazard_duration hazard_duration(int64_t ns);

// The value of an option for one role, with the applied fixes.
struct scenario_flink_value hazard_lookup(const struct hazard_context *context,
                                          enum config_role role, const char *key);
// The same within a condition.
struct scenario_flink_value hazard_value_for(struct hazard_check *check, enum config_role role,
                                             const char *key);
// The value for the process on which the option acts.
struct scenario_flink_value hazard_value(struct hazard_check *check, const char *key);
// Whether that value is one of "a|b", in any case.
bool hazard_value_is(struct hazard_check *check, const char *key, const char *choices);

// The user's configuration file; NULL for a scenario without one, whose preset stands in for it.
const struct config *hazard_file(const struct hazard_context *context);
// What the SQL scripts show; zeroed if there is none.
const struct config_script *hazard_script(const struct hazard_context *context);
// Whether the job or a script has a sink with the connector of this name.
bool hazard_has_sink(const struct hazard_context *context, const char *name);
// Whether the job or a script writes to Kafka with transactions.
bool hazard_has_transactions(const struct hazard_context *context);
// Whether the job, or else a script, has a sink that a rerun can make repeat its rows (SINK-TWICE).
bool hazard_has_repeating_sink(const struct hazard_context *context);
// Makes the finding a note that the remedy at `place` needs something which the files do not show.
void hazard_doubt_remedy(struct hazard_check *check, struct config_place place, const char *remedy);
// Notes that a missing fact decides whether rows are damaged, and ends the finding's message with
// how to supply it. `risk` is a clause, and `remedy` an imperative or NULL for the rule's comment.
void hazard_doubt_rows(struct hazard_check *check, const char *risk, const char *remedy);
// The path of the file that contains a block, which may be NULL.
const char *hazard_path(const struct hazard_context *context, const struct config_block *block);
// The process bit of a role other than CONFIG_ALL.
unsigned hazard_process_of(enum config_role role);

// The high-availability service as enum model_ha_kind; -1 for a custom one.
int hazard_ha(struct hazard_check *check);
// Flink's version as major * 100 + minor; 0 if it is not known.
unsigned hazard_version(const struct hazard_check *check);
// Whether the exchanges are hybrid.
bool hazard_is_hybrid(struct hazard_check *check);
// The option that selects an external shuffle service or tier; NULL if Flink's own is used.
const char *hazard_remote_shuffle_key(struct hazard_check *check);
// Whether the job gets the Default scheduler because it uses the DataSet API.
bool hazard_has_dataset_scheduler(struct hazard_check *check);
// Whether the job's API, its exchanges and the shuffle service allow job recovery.
bool hazard_supports_recovery(struct hazard_check *check);
// Whether the JobManager records events and has a successor that replays them.
bool hazard_recovers(struct hazard_check *check);
// Whether job recovery is disabled without the applied fixes.
bool hazard_recovery_was_off(const struct hazard_check *check);
// Whether the storage makes a file readable only when it is closed.
bool hazard_is_object_store(struct hazard_check *check);
// Whether a scenario, which may be NULL, names its storage instead of deriving it from a directory.
bool hazard_states_storage(const struct scenario *scenario);
// The same, unless only its preset does.
bool hazard_names_storage(const struct scenario *scenario);
// The title of the storage that holds the event log of a scenario, if no file names that storage.
// Otherwise, and without job recovery, NULL.
const char *hazard_assumed_storage(const struct hazard_context *context,
                                   const struct scenario *scenario);
// Whether a scenario, which may be NULL, has this key itself or from an override.
bool hazard_states(const struct scenario *scenario, const char *path);
// Whether there is no job and the configuration looks like that of a streaming job.
bool hazard_is_streaming(struct hazard_check *check);
// Where main() runs. CONFIG_MODE_SESSION: in the client, and so only once.
enum config_mode hazard_main_mode(const struct hazard_context *context);
// Whether other jobs run on the cluster: it is a session cluster, or is set up for streaming.
bool hazard_is_shared(const struct hazard_context *context);
// Whether a failed task is restarted.
bool hazard_has_restart_strategy(struct hazard_check *check);
// The option with the first delay of the restart strategy; NULL if there is no strategy.
const char *hazard_restart_delay_key(struct hazard_check *check);
// The longest time until the JobManager notices a TaskManager's crash, rounded up to 5 s.
int64_t hazard_loss_noticed_ns(struct hazard_check *check);
// Whether a JobManager that loses its latch node in ZooKeeper never leads again (LEADER-LATCH).
bool hazard_needs_latch_node(struct hazard_check *check);

struct hazard_yarn_limit {
    int64_t requested, cap; // attempts of the JobManager; YARN grants the lesser number
    int64_t interval_ns;    // for which a failure counts; INT64_MAX: indefinitely
};
// How often YARN starts the JobManager.
struct hazard_yarn_limit hazard_yarn_limit(struct hazard_check *check);

// Sets the finding's message, and its position to that of `key`.
void hazard_describe(struct hazard_check *check, const char *key, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
// Sets the finding's position to where `role` has or would get `key`.
void hazard_locate(struct hazard_check *check, enum config_role role, const char *key);
// Adds an option to the finding's fix.
void hazard_set(struct hazard_check *check, unsigned processes, const char *key, const char *value);
// The same, unless the duration is already at least `ns`.
void hazard_raise(struct hazard_check *check, unsigned processes, const char *key, int64_t ns);
// Appends a sentence to the cost of a fix. A fix without one gets the entry's general cost.
void hazard_cost(struct hazard_fix *fix, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

// The lease outlasts heartbeat.timeout and one retry-period by this much (K8S-RACE).
#define HAZARD_LEASE_MARGIN_NS (20 * NS_PER_S)
// A fix should make at most one in this many crashes hang the job (FIRST-SECOND).
#define HAZARD_CRASHES_PER_HANG 500
#define HAZARD_SHORT_FLUSH_NS (100 * NS_PER_MS)
// The value of net.ipv4.tcp_retries2 that SILENT-HOST names, and the override that simulates it.
#define HAZARD_SHORT_TCP_RETRIES 8u
#define HAZARD_SHORT_TCP_RETRIES_SET "cluster.tcp-retries=8"
// The cost of the short flush interval, where it is part of another rule's fix.
#define HAZARD_SHORT_FLUSH_COST "Up to ten flushes per second keep hangs rare."
// Whether Flink decides the parallelism of stages that have none.
bool hazard_decides_parallelism(struct hazard_check *check);
// Adds the options that give those stages a fixed parallelism to the finding's fix, with its cost.
void hazard_disable_auto_parallelism(struct hazard_check *check);
#define HAZARD_FIXED_PARALLELISM_COST                                                              \
    "In every run, stages without their own parallelism use parallelism.default, whatever their "  \
    "input size."
#define HAZARD_FIXED_PARALLELISM_EFFECTS                                                           \
    "Stages without their own parallelism no longer adapt to their input, which changes the "      \
    "duration and the number of output files. Sources no longer infer their parallelism at run "   \
    "time."
// Adds the option that disables job recovery to the finding's fix.
void hazard_disable_recovery(struct hazard_check *check);
#define HAZARD_NO_RECOVERY_EFFECTS                                                                 \
    "No event log is written. On Flink 2.x, adaptive joins become possible again."
// Adds the short flush interval to the finding's fix if the job needs it for that.
void hazard_limit_early_hangs(struct hazard_check *check);
// False if the storage would fall behind with a flush interval of HAZARD_SHORT_FLUSH_NS.
bool hazard_can_flush_often(const struct hazard_check *check);
// The time that a timeout must tolerate for a pause of this length: a fifth more, rounded up.
int64_t hazard_pause_tolerance_ns(int64_t pause_ns);
// Adds a longer pekko.ask.timeout to the finding's fix if a JobManager pause of this length can
// fail subtasks that start or request a split. Each role gets it only if its own is too short.
void hazard_raise_ask_timeout(struct hazard_check *check, int64_t pause_ns);

// The entries, by subject. Each list ends with NULL.
extern const struct hazard *const hazards_of_files[];
extern const struct hazard *const hazards_of_availability[];
extern const struct hazard *const hazards_of_applications[];
extern const struct hazard *const hazards_of_output[];
extern const struct hazard *const hazards_of_missing_rows[];
extern const struct hazard *const hazards_of_commits[];
extern const struct hazard *const hazards_of_features[];
extern const struct hazard *const hazards_of_sources[];
extern const struct hazard *const hazards_of_shutdown[];
extern const struct hazard *const hazards_of_partitions[];
extern const struct hazard *const hazards_of_workers[];
extern const struct hazard *const hazards_of_event_log[];
extern const struct hazard *const hazards_of_recovery[];
extern const struct hazard *const hazards_of_resources[];
extern const struct hazard *const hazards_of_restarts[];
extern const struct hazard *const hazards_of_failed_recovery[];

#endif
