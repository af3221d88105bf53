// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's option keys: which versions have them, their older names, and what Recoup does with each.
//
// A new key of Flink takes one row in flink/keys.c. Where it acts, models/ read the field that the
// row names (an offset into struct scenario_draft, whose `config` is the model's configuration).
// Reference, schema, `recoup list options`, lint and sweeps follow from the row.
#ifndef RECOUP_LOADER_FLINK_KEYS_H
#define RECOUP_LOADER_FLINK_KEYS_H

#include "config/config.h"
#include "loader/options.h"

struct scenario_loader;
struct scenario_node;

#define SCENARIO_SPECULATION_KEY "execution.batch.speculative.enabled"
#define SCENARIO_BLOCK_DURATION_KEY "execution.batch.speculative.block-slow-node-duration"
#define SCENARIO_SQL_PARALLELISM_KEY "table.exec.resource.default-parallelism"
#define SCENARIO_CONSTRAINT_KEY "jobmanager.partition.hybrid.partition-data-consume-constraint"
#define SCENARIO_UNFINISHED_PRODUCERS "UNFINISHED_PRODUCERS"
#define SCENARIO_CHECK_INTERVAL_KEY "slow-task-detector.check-interval"
#define SCENARIO_LOWER_BOUND_KEY "slow-task-detector.execution-time.baseline-lower-bound"
#define SCENARIO_RESTART_FAILED_KEY "kubernetes.operator.job.restart.failed"
#define SCENARIO_REMOTE_TIER_KEY                                                                   \
    "taskmanager.network.hybrid-shuffle.external-remote-tier-factory.class"

#define SCENARIO_REMOTE_THREADS_MIN_KEY "pekko.remote-fork-join-executor.parallelism-min"
#define SCENARIO_REMOTE_THREADS_MAX_KEY "pekko.remote-fork-join-executor.parallelism-max"
#define SCENARIO_SLOTS_KEY "taskmanager.numberOfTaskSlots"
#define SCENARIO_SLOT_LIMIT_KEY "slotmanager.number-of-slots.max"

// The default of both Flink's attempts on YARN and YARN's cap, and the time for which one counts.
#define SCENARIO_YARN_ATTEMPTS 2
#define SCENARIO_YARN_INTERVAL_NS INT64_C(10000000000)

// In the order of their release; 0 stands for "no version". Those before 1.20 have no profile.
enum scenario_flink_version {
    FLINK_OLDER,
    FLINK_1_16,
    FLINK_1_17,
    FLINK_1_18,
    FLINK_1_19,
    FLINK_1_20,
    FLINK_2_0,
    FLINK_2_1,
    FLINK_2_2,
    FLINK_2_3,
    FLINK_2_4,
    FLINK_VERSIONS
};

struct scenario_flink_key {
    struct scenario_option option;     // of SCENARIO_SECTION_CONFIG
    const char *old;                   // older names, "a|b" in the order in which Flink asks them
    enum scenario_flink_version since; // the first version that has it
    enum scenario_flink_version until; // the first version without it; 0: all have it
    uint8_t since_patch[FLINK_VERSIONS]; // the patch release that added it to an earlier version
    // Earlier versions take this duration only as a number of milliseconds; FLINK_VERSIONS: all do.
    enum scenario_flink_version units_since;
    enum scenario_flink_version default_since; // earlier versions have `earlier_default`
    const char *earlier_default;
    // Flink's default, if a resolved scenario omits the option unless it is set. Setting this value
    // must not change a run.
    const char *implied_default;
    const char *words; // its values, "a|b" in any case; the number of a value is its index
    // Reads a value whose type does not say how. Returns false if Flink rejects it.
    bool (*read)(const char *text, int64_t *number);
    bool is_advised; // part of a fix, so a scenario may set it without a warning
    // For values that more than their type decides; records the value itself.
    void (*bind)(struct scenario_loader *loader, const struct scenario_option *row,
                 const struct scenario_node *node);
};

uint32_t scenario_flink_keys_count(void);
const struct scenario_flink_key *scenario_flink_keys_at(uint32_t index);
// The row of `key` by its present name, else by an older one; NULL if there is none.
const struct scenario_flink_key *scenario_flink_keys_find(const char *key);
// The present name of the option that a path of --set or of an axis refers to, with or without the
// prefix "config." or by a short name; NULL if the path is not an option of the table.
const char *scenario_flink_key_of_path(const char *path);
// Whether a key of `config` is a policy of Recoup, and therefore not an option of Flink.
bool scenario_key_is_policy(const char *key);

struct scenario_unused { // "USER does not use NAME"
    char user[40];
    const char *name; // the end of the key
    char instead[80]; // the option that matters there, as --set and --vary take it
};

// Whether the scenario with this canonical text ignores an option, because that belongs to another
// HA service or restart strategy, or to speculation that is off. Fills `out` if so.
bool scenario_flink_find_unused(const char *canonical, const char *key,
                                struct scenario_unused *out);
// Warns of each such option that an override sets.
void scenario_warn_of_unused_options(struct scenario_loader *loader);

bool scenario_flink_key_exists(const struct scenario_flink_key *key,
                               enum scenario_flink_version version);
// Whether a version reads this name, be it as an older one of another key.
bool scenario_flink_key_is_read(const char *name, enum scenario_flink_version version);

const char *scenario_flink_version_text(enum scenario_flink_version version); // "2.1"
// The version of "flink-2.1", "2.1", "2.1.3" or "v2_1"; FLINK_OLDER for any other text.
enum scenario_flink_version scenario_flink_version_read(const char *text);
// The same for every version: 1.16 for an earlier one, and the latest for a later one.
enum scenario_flink_version scenario_flink_release(const char *version);
// Whether a version is later than all that Recoup knows. "2" alone may be any 2.x, and is not.
bool scenario_flink_is_newer(const char *version);
// The warning about such a version. Its arguments are that version and the latest known one.
#define SCENARIO_NEWER_FLINK                                                                       \
    "Flink %.10s is newer than any version that Recoup knows; the latest known version is %s"
// The name by which a version reads an option, given by any of its names; NULL if it lacks the
// option. A key that is not in the table is returned as it is.
const char *scenario_flink_name_in(const char *key, enum scenario_flink_version version);
// The present name of an option that is given by any of its names.
const char *scenario_flink_name(const char *key);
// The default of an option in a version, as one would write it; NULL if it has none.
const char *scenario_flink_default(const struct scenario_flink_key *key,
                                   enum scenario_flink_version version);
// The value that acts like leaving an option out of the scenario with this canonical text. NULL if
// the text has the option, or no such value is known.
const char *scenario_flink_implied_default(const struct scenario_flink_key *key,
                                           const char *canonical);
// Whether a version takes this option only as a number of milliseconds, without a unit.
bool scenario_flink_needs_ms(const struct scenario_flink_key *key,
                             enum scenario_flink_version version);
// If `name` is the present name of an option that a version lacks, writes a clause about that.
// A version without a patch number, such as "2.1", stands for its latest patch release.
bool scenario_flink_lacks(const char *name, const char *version_text, char *clause, size_t size);
// The profile for a version such as "2.1.3": the latest for a later one, NULL for an earlier one.
const char *scenario_flink_profile(const char *version);
// Whether the value of a key, by any of its names, is filled in later.
bool scenario_flink_is_later(const struct config *config, const char *key);
// The first option that affects recovery and has a template or a mask as its value; or NULL.
// Addresses do not count.
const char *scenario_flink_find_template(const struct config *config);
// Whether it names a version before 1.20, the first that recovers batch jobs: "1.17.2", "v1_17".
bool scenario_flink_recovers_nothing(const char *version);

// Whose configuration decides on `key` when a master dies: CONFIG_WORKERS for what workers go by,
// if they have one of their own, likewise CONFIG_CLIENT, else CONFIG_MASTER.
enum config_role scenario_flink_reader(const struct config *config, const char *key);

#define SCENARIO_CLAUSE_SIZE 256u
// Whether Flink starts the TaskManagers itself, on YARN or native Kubernetes. They then inherit the
// JobManager's options.
bool scenario_flink_starts_workers(const struct config *config);
// If Flink ignores a setting of a known option, writes a clause with the reason.
bool scenario_flink_ignores(const struct config *config, const struct config_setting *setting,
                            char *clause, size_t size);
// Reads a value of a row as Flink does. lint and the simulator share this function.
bool scenario_flink_read(const struct scenario_flink_key *key, const char *text, int64_t *number);

// What counts for one key in a configuration of Flink, whatever its name there.
struct scenario_flink_value {
    const char *text; // as set, else Flink's default; "" without either
    int64_t number;   // ns, bytes, a count, or 0 and 1 for false and true; 0 where it is a text
    bool is_set;
    bool is_wrong;                        // set to what Flink cannot read, or refuses
    const struct config_setting *setting; // NULL: the default
};
// `text` as a value of `key`.
struct scenario_flink_value scenario_flink_value_parse(const char *key, const char *text);
// `key` is a present name of the table, or a key that the table lacks, whose value is a text. If
// the role has several processes, the value is that of scenario_flink_worst_view.
struct scenario_flink_value scenario_flink_value(const struct config *config, enum config_role role,
                                                 const char *key);
// What is wrong with a setting, in `text`: a value that Flink refuses, or a key that it does not
// know though it looks like one. False: nothing.
bool scenario_flink_setting_check(const struct config_setting *setting, char *text, size_t size);

// The view of the process whose value of `key` is the worst for recovery. If the values have no
// order, that is a process without the option, or else the last one. It is `config` itself if the
// role has one process, or if Recoup does not use the option.
struct config scenario_flink_worst_view(const struct config *config, enum config_role role,
                                        const char *key);

// Whether an option names a server, a folder or the cluster. Processes may spell it differently.
bool scenario_flink_is_address(const char *key);

#define SCENARIO_DIFFERENCE_SIZE 320u
struct scenario_difference {
    const char *key;
    enum config_role role;
    bool is_ordered; // the value that counts is known to be the worse one
    bool is_heartbeat;   // it matters without job recovery too
    bool is_doubt;       // the values may be two names of one thing
    bool splits_cluster; // the processes do not find each other, which is not simulated
    // "KEY is not set in a, but 1 d in b", where the value of `process` comes first. No secrets.
    char clause[SCENARIO_DIFFERENCE_SIZE];
    const char *process; // whose value counts
    uint32_t next;       // of the iteration
};

// Moves to the next option that differs within a role, and is simulated or names the cluster.
// `difference` starts zeroed. Returns false after the last one.
bool scenario_flink_next_difference(const struct config *config,
                                    struct scenario_difference *difference);

// The problems of a file as messages with their source lines: errors and warnings of `scenario`,
// which is to be released. Returns SCENARIO_OK or SCENARIO_ENOMEM.
struct scenario;
[[nodiscard]] int scenario_config_messages(struct scenario *scenario,
                                           const struct config_file *file);

// Whether a high-availability.type is a platform's own, which also provides the storage.
bool scenario_flink_ha_is_managed(const char *text);

// The election that a value of high-availability.type names, as enum model_ha_kind; -1: another.
int scenario_flink_ha_type(const char *text);

// Whether a value of shuffle-service-factory.class names Flink's own shuffle service.
bool scenario_flink_is_builtin_shuffle(const char *factory);
// The keys that hold JVM options of the JobManager.
#define SCENARIO_JVM_KEYS                                                                          \
    "env.java.opts.jobmanager|env.java.opts.all|env.java.opts|"                                    \
    "env.java.default-opts.jobmanager|env.java.default-opts.all"
// Whether JVM options include -Xrs, with which SIGTERM runs no shutdown hooks.
bool scenario_flink_has_xrs(const char *options);

// What decides whether Flink accepts the exchanges of a batch job. The texts are "" if not set.
struct scenario_flink_exchanges {
    enum scenario_flink_version version;
    const char *scheduler, *shuffle_mode;
    bool is_dataset, is_pipelined; // properties of the job
};
// Whether the job has pipelined exchanges and gets a scheduler that rejects them.
bool scenario_flink_rejects_exchanges(const struct scenario_flink_exchanges *exchanges);

// The values that flink/keys.c reads and binds by hand (flink/values.c).
bool scenario_flink_read_ha_type(const char *text, int64_t *number);
bool scenario_flink_read_attempts(const char *text, int64_t *number);
bool scenario_flink_read_parallelism(const char *text, int64_t *number);
bool scenario_flink_read_yarn_interval(const char *text, int64_t *number);
typedef void scenario_flink_bind(struct scenario_loader *loader, const struct scenario_option *row,
                                 const struct scenario_node *node);
scenario_flink_bind scenario_flink_bind_ha_type;
scenario_flink_bind scenario_flink_bind_storage_dir;
scenario_flink_bind scenario_flink_bind_restart_type;
scenario_flink_bind scenario_flink_bind_attempts;
scenario_flink_bind scenario_flink_bind_scheduler;
scenario_flink_bind scenario_flink_bind_shuffle_mode;
scenario_flink_bind scenario_flink_bind_hybrid_constraint;
scenario_flink_bind scenario_flink_bind_shuffle_service;
scenario_flink_bind scenario_flink_bind_remote_tier;
scenario_flink_bind scenario_flink_bind_default_parallelism;
scenario_flink_bind scenario_flink_bind_yarn_attempts;
scenario_flink_bind scenario_flink_bind_yarn_interval;
scenario_flink_bind scenario_flink_bind_max_parallelism;
scenario_flink_bind scenario_flink_bind_slot_limit;
// Notes whether the JobManager has one remote thread.
scenario_flink_bind scenario_flink_bind_remote_threads;

// Whether an option, which may be NULL, belongs to speculative execution or its detector.
bool scenario_flink_is_of_speculation(const char *key);
// Whether Flink reads this option, and so can reject its value, only with speculative execution.
bool scenario_flink_needs_speculation(const char *key);

#endif
