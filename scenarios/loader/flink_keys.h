// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's option keys: which versions have them, their older names, and what Recoup does with each.
//
// A new key of Flink takes one row in flink_keys.c. Where it acts, models/ read the field that the
// row names (an offset into struct scenario_draft, whose `config` is the model's configuration).
// Reference, schema, `recoup list options`, lint and sweeps follow from the row.
#ifndef RECOUP_SCENARIOS_LOADER_FLINK_KEYS_H
#define RECOUP_SCENARIOS_LOADER_FLINK_KEYS_H

#include "scenarios/config/config.h"
#include "scenarios/loader/options.h"

struct scenario_loader;
struct scenario_node;

#define SCENARIO_REMOTE_TIER_KEY                                                                   \
    "taskmanager.network.hybrid-shuffle.external-remote-tier-factory.class"

// In the order of their release; 0 stands for what came before, and for "no version".
enum scenario_flink_version {
    FLINK_OLDER,
    FLINK_1_20,
    FLINK_2_0,
    FLINK_2_1,
    FLINK_2_2,
    FLINK_2_3,
    FLINK_VERSIONS
};

struct scenario_flink_key {
    struct scenario_option option;     // of SCENARIO_SECTION_CONFIG
    const char *old;                   // older names, "a|b" in the order in which Flink asks them
    enum scenario_flink_version since; // the first version that has it
    enum scenario_flink_version until; // the first version without it; 0: all have it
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
// prefix "config."; NULL if the path is not an option of the table.
const char *scenario_flink_key_of_path(const char *path);
bool scenario_flink_key_exists(const struct scenario_flink_key *key,
                               enum scenario_flink_version version);
// Whether a version reads this name, be it as an older one of another key.
bool scenario_flink_key_is_read(const char *name, enum scenario_flink_version version);

const char *scenario_flink_version_text(enum scenario_flink_version version); // "2.1"
// The version of "flink-2.1", "2.1", "2.1.3" or "v2_1"; FLINK_OLDER for any other text.
enum scenario_flink_version scenario_flink_version_read(const char *text);
// The profile for a version such as "2.1.3": the latest for a later one, NULL for an earlier one.
const char *scenario_flink_profile(const char *version);
// Whether the value of a key, by any of its names, is filled in later.
bool scenario_flink_is_later(const struct config *config, const char *key);
// Whether it names a version before 1.20, the first that recovers batch jobs: "1.17.2", "v1_17".
bool scenario_flink_recovers_nothing(const char *version);

// Whose configuration decides on `key` when a master dies: CONFIG_WORKERS for what workers go by,
// if they have one of their own, likewise CONFIG_CLIENT, else CONFIG_MASTER.
enum config_role scenario_flink_reader(const struct config *config, const char *key);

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
// `key` is a present name of the table, or a key that the table lacks, whose value is a text.
struct scenario_flink_value scenario_flink_value(const struct config *config, enum config_role role,
                                                 const char *key);
// What is wrong with a setting, in `text`: a value that Flink refuses, or a key that it does not
// know though it looks like one. False: nothing.
bool scenario_flink_setting_check(const struct config_setting *setting, char *text, size_t size);

// The problems of a file as messages with their source lines: errors and warnings of `scenario`,
// which is to be released. Returns SCENARIO_OK or SCENARIO_ENOMEM.
struct scenario;
int scenario_config_messages(struct scenario *scenario, const struct config_file *file);

// Whether a high-availability.type is a platform's own, which also provides the storage.
bool scenario_flink_ha_is_managed(const char *text);

// The election that a value of high-availability.type names, as enum model_ha_kind; -1: another.
int scenario_flink_ha_type(const char *text);

// Whether a value of shuffle-service-factory.class names Flink's own shuffle service.
bool scenario_flink_is_builtin_shuffle(const char *factory);
// The keys that hold JVM options of the JobManager.
#define SCENARIO_JVM_KEYS \
    "env.java.opts.jobmanager|env.java.opts.all|env.java.opts|" \
    "env.java.default-opts.jobmanager|env.java.default-opts.all"
// Whether JVM options include -Xrs, with which SIGTERM runs no shutdown hooks.
bool scenario_flink_has_xrs(const char *options);

// The values that flink_keys.c binds by hand (flink_values.c).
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

#endif
