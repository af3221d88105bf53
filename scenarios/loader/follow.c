// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from Flink's configuration for the rest of the world: the storage of its directory
// and, where a whole file was read (config-file), Flink's default for what it lacks. Sections that
// the scenario gives itself are left alone.
#include <string.h>

#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/storage_profiles.h"

static struct scenario_node *follow(struct scenario_loader *loader, const char *key,
                                    const char *text, const char *detail, const char *source)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = detail;
    note->source = source;
    struct scenario_node *node = scenario_node_default(loader, text, SCENARIO_CONFIG, note);
    node->key = key;
    scenario_node_append(loader->root, node);
    return node;
}

// Without high availability, YARN makes only one attempt unless it is told otherwise.
static bool is_restarted(const struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *attempts =
        scenario_config_node(config, "yarn.application-attempts");
    if (strncmp(loader->preset, "yarn", 4) == 0) {
        return attempts != NULL && strcmp(attempts->text, "1") != 0;
    }
    return config->cluster->restart.kind != CONFIG_RESTART_NEVER;
}

// Without an election nobody takes over. A session's job ends with its master. An application
// starts from the beginning if the platform restarts its master.
static void follow_no_election(struct scenario_loader *loader, const struct scenario_node *config)
{
    static const char key[] = "high-availability.type";
    struct scenario_place place = config->place;
    if (config->cluster->mode == CONFIG_MODE_APPLICATION && is_restarted(loader, config)) {
        (void)follow(loader, "ha", "{detect: 0 s}", "config-file: no high-availability",
                     "the platform restarts an application's JobManager");
        loader->starts_over = true;
        scenario_warning(loader, place,
                         "%s is not set, so the application restarts from the beginning after each "
                         "JobManager failure",
                         key);
    } else {
        (void)follow(loader, "ha", "none", "config-file: no high-availability",
                     "Flink's default, NONE");
        scenario_warning(loader, place,
                         "%s is not set, so a JobManager failure ends the job", key);
    }
}

// File systems without a profile of their own run with the nearest one's values, marked as assumed.
static void follow_storage(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *node = scenario_config_node(config, "high-availability.storageDir");
    const struct scenario_storage_scheme *scheme =
        node != NULL && node->kind == SCENARIO_NODE_SCALAR ? scenario_storage_scheme_of(node->text)
                                                           : NULL;
    if (scheme != NULL && scheme->source != NULL &&
        scenario_node_find(loader->root, "storage") == NULL) {
        struct scenario_node *storage = follow(loader, "storage", scheme->written,
                                               "high-availability.storageDir", scheme->source);
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        *note = *storage->note;
        note->assumed = true;
        storage->note = note;
        for (struct scenario_node *child = storage->first; child != NULL; child = child->next) {
            child->note = note;
        }
    }
}

// The result becomes part of `master`, so that an exported or simplified scenario keeps it.
static void follow_master(struct scenario_loader *loader, const char *key, const char *text,
                          const char *detail)
{
    struct scenario_node *master = scenario_node_find(loader->root, "master");
    if (master == NULL) {
        master = follow(loader, "master", "{}", detail, NULL);
    }
    if (master->kind == SCENARIO_NODE_MAP && scenario_node_find(master, key) == NULL) {
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        note->detail = detail;
        struct scenario_node *node = scenario_node_default(loader, text, SCENARIO_CONFIG, note);
        node->key = key;
        scenario_node_append(master, node);
    }
}

static void follow_process(struct scenario_loader *loader, const struct config *cluster)
{
    bool is_container = cluster->kubernetes || strncmp(loader->preset, "kubernetes", 10) == 0;
    bool is_pid_1 = is_container && cluster->process_namespace != CONFIG_NAMESPACE_SHARED;
    follow_master(loader, "pid-1", is_pid_1 ? "true" : "false",
                  !is_container ? "config-file: not a Kubernetes manifest"
                  : is_pid_1    ? "config-file: no shareProcessNamespace"
                                : "config-file: shareProcessNamespace");
    if (cluster->restart.kind == CONFIG_RESTART_NEVER) {
        follow_master(loader, "restart", "never", "config-file: restart policy");
    }
    if (cluster->restart.kind >= CONFIG_RESTART_SAME_NODE) {
        follow_master(loader, "replace", "never", "config-file: restart policy");
    }
}

bool scenario_follow_jobmanager(struct scenario_loader *loader, const struct scenario_node *node)
{
    int64_t replicas = 0;
    if (node->kind != SCENARIO_NODE_SCALAR) {
        return false;
    }
    if (strcmp(node->key, SCENARIO_REPLICAS_KEY) == 0 &&
        scenario_units_integer(node->text, &replicas) == SCENARIO_UNITS_OK) {
        loader->draft.standby = replicas > 1 || (node->from_file && loader->draft.standby);
        return true;
    }
    if (scenario_choice_index(SCENARIO_JVM_KEYS, node->key, false) < 0 ||
        !scenario_flink_has_xrs(node->text)) {
        return false;
    }
    loader->draft.config.master.dies_on_sigterm = true;
    // The other JVM options may contain passwords.
    scenario_record(loader, scenario_key_path(loader, "config", node->key), "-Xrs", node);
    return true;
}

void scenario_follow_config(struct scenario_loader *loader, const struct scenario_node *config)
{
    follow_storage(loader, config);
    if (config == NULL || config->cluster == NULL) {
        return;
    }
    loader->draft.standby = config->cluster->masters > 1;
    follow_process(loader, config->cluster);
    const struct scenario_node *type = scenario_config_node(config, "high-availability.type");
    bool none = type == NULL || (type->kind == SCENARIO_NODE_SCALAR &&
                                 scenario_choice_index("none", type->text, true) == 0);
    if (none && scenario_node_find(loader->root, "ha") == NULL) {
        follow_no_election(loader, config);
    }
}
