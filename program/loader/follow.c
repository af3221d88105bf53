// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from Flink's configuration for the rest of the world: the storage of its directory
// and, where a whole file was read (config-file), Flink's default for what it lacks. A key that the
// scenario gives itself is merged with that.
#include <string.h>

#include "loader/flink/facts.h"
#include "loader/storage_profiles.h"
#include "sim/time_units.h"

struct scenario_node *scenario_follow(struct scenario_loader *loader, const char *key,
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

static void merge_storage(struct scenario_loader *loader, const struct scenario_node *directory,
                          const struct scenario_storage_scheme *scheme)
{
    const struct scenario_node *storage = scenario_node_find(loader->root, "storage");
    const struct scenario_node *stated = storage != NULL && storage->kind == SCENARIO_NODE_MAP
                                             ? scenario_node_find(storage, "profile")
                                             : storage;
    int64_t kind = 0;
    if (stated == NULL || stated->kind != SCENARIO_NODE_SCALAR ||
        !scenario_scalar_read(scenario_options_find(SCENARIO_SECTION_STORAGE, "profile"),
                              stated->text, &kind)) {
        return;
    }
    struct scenario_evidence shown = scenario_option_evidence(
        loader, directory, scenario_print(&loader->memory, "on %s://", scheme->scheme));
    shown.value = scheme->written;
    shown.agrees = !scenario_storage_contradicts((enum model_storage_kind)kind, scheme);
    shown.is_guess = scheme->source != NULL; // Recoup only assumes the profile of this scheme
    if (scenario_merge_fact(loader, SCENARIO_FACT_STORAGE, stated, &shown)) {
        scenario_node_remove(loader->root, "storage");
    }
}

// File systems without a profile of their own run with the nearest one's values, marked as assumed.
static void follow_storage(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *node = scenario_config_node(config, "high-availability.storageDir");
    const struct scenario_storage_scheme *scheme =
        node != NULL && node->kind == SCENARIO_NODE_SCALAR ? scenario_storage_scheme_of(node->text)
                                                           : NULL;
    if (scheme != NULL) {
        merge_storage(loader, node, scheme);
    }
    if (scheme != NULL && scheme->source != NULL &&
        scenario_node_find(loader->root, "storage") == NULL) {
        struct scenario_node *storage = scenario_follow(
            loader, "storage", scheme->written, "high-availability.storageDir", scheme->source);
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        *note = *storage->note;
        note->assumed = true;
        storage->note = note;
        for (struct scenario_node *child = storage->first; child != NULL; child = child->next) {
            child->note = note;
        }
    }
}

// The result becomes part of its section, so that an exported or simplified scenario keeps it.
void scenario_follow_member(struct scenario_loader *loader, struct scenario_node *section,
                            const char *key, const char *text, const char *detail)
{
    if (section->kind == SCENARIO_NODE_MAP && scenario_node_find(section, key) == NULL) {
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        note->detail = detail;
        struct scenario_node *node = scenario_node_default(loader, text, SCENARIO_CONFIG, note);
        node->key = key;
        scenario_node_append(section, node);
    }
}

static void follow_master(struct scenario_loader *loader, const char *key, const char *text,
                          const char *detail)
{
    struct scenario_node *master = scenario_node_find(loader->root, "master");
    if (master == NULL) {
        master = scenario_follow(loader, "master", "{}", detail, NULL);
    }
    scenario_follow_member(loader, master, key, text, detail);
}

static const struct scenario_node *find_in_master(struct scenario_loader *loader, const char *key)
{
    const struct scenario_node *master = scenario_node_find(loader->root, "master");
    return master != NULL && master->kind == SCENARIO_NODE_MAP ? scenario_node_find(master, key)
                                                               : NULL;
}

// Removes a key of `master` if the files' value counts instead. Unless `shown` agrees already, it
// does so only with the same text.
static void merge_master(struct scenario_loader *loader, enum scenario_fact fact, const char *key,
                         struct scenario_evidence shown)
{
    const struct scenario_node *stated = find_in_master(loader, key);
    if (stated == NULL) {
        return;
    }
    shown.rank = scenario_rank_of_files(loader);
    shown.agrees = shown.agrees || (stated->kind == SCENARIO_NODE_SCALAR &&
                                    scenario_choice_index(shown.value, stated->text, true) == 0);
    if (scenario_merge_fact(loader, fact, stated, &shown)) {
        scenario_node_remove(scenario_node_find(loader->root, "master"), key);
    }
}

// Where Flink starts its own TaskManagers, the platform tells it of their exits.
static void follow_exit_notice(struct scenario_loader *loader, const struct scenario_node *config)
{
    struct scenario_node *cluster = scenario_node_find(loader->root, "cluster");
    if (cluster != NULL && strncmp(loader->preset, "yarn", strlen("yarn")) == 0) {
        scenario_follow_member(loader, cluster, "exit-notice", "{uniform: {from: 0 s, to: 5 s}}",
                               "YARN's heartbeat interval");
    } else if (cluster != NULL && config != NULL && config->cluster != NULL &&
               scenario_flink_starts_workers(config->cluster)) {
        scenario_follow_member(loader, cluster, "exit-notice", "1 s",
                               "config-file: native Kubernetes");
    }
}

static void follow_process(struct scenario_loader *loader, const struct config *cluster)
{
    bool is_container =
        config_is_for_kubernetes(cluster) || strncmp(loader->preset, "kubernetes", 10) == 0;
    bool is_pid_1 = is_container && cluster->process_namespace != CONFIG_NAMESPACE_SHARED;
    // An image can start the JVM as a child of another process, so only this option is evidence.
    if (cluster->process_namespace == CONFIG_NAMESPACE_SHARED) {
        merge_master(loader, SCENARIO_FACT_PID_1, "pid-1",
                     (struct scenario_evidence){.value = "false",
                                                .clause = "the pod has shareProcessNamespace",
                                                .place = cluster->namespace_place});
    }
    follow_master(loader, "pid-1", is_pid_1 ? "true" : "false",
                  !is_container ? "config-file: not a Kubernetes manifest"
                  : is_pid_1    ? "config-file: no shareProcessNamespace"
                                : "config-file: shareProcessNamespace");
}

static void follow_grace(struct scenario_loader *loader, const struct config_grace *grace)
{
    const struct scenario_node *stated = find_in_master(loader, "grace");
    const int64_t grace_ns = grace->seconds * NS_PER_S;
    int64_t stated_ns = 0;
    if (grace->scope == CONFIG_GRACE_UNSET) {
        return;
    }
    const char *text = scenario_print(&loader->memory, "%u s", (unsigned)grace->seconds);
    if (stated != NULL && stated->kind == SCENARIO_NODE_SCALAR &&
        scenario_units_duration(stated->text, &stated_ns) == SCENARIO_UNITS_OK) {
        merge_master(
            loader, SCENARIO_FACT_GRACE, "grace",
            (struct scenario_evidence){
                .value = text,
                .clause = scenario_print(&loader->memory,
                                         "the JobManager's pod has a grace period of %s", text),
                .place = grace->place,
                .agrees = stated_ns == grace_ns});
    }
    // A manifest that spells out the default describes the same scenario.
    if (grace_ns != SCENARIO_DEFAULT_GRACE_NS) {
        follow_master(loader, "grace", text, "config-file: terminationGracePeriodSeconds");
    }
}

static void follow_restart(struct scenario_loader *loader, const struct config *cluster)
{
    const struct config_restart *restart = &cluster->restart;
    // If the file states no policy, something outside it may restart the JobManager.
    struct scenario_evidence shown = {
        .value = "never",
        .clause = "nothing starts another JobManager",
        .place = {restart->file != NULL ? restart->file : cluster->path, restart->line},
        .is_guess = restart->is_default};
    if (restart->kind == CONFIG_RESTART_NEVER) {
        merge_master(loader, SCENARIO_FACT_RESTART, "restart", shown);
        follow_master(loader, "restart", "never", "config-file: restart policy");
    }
    if (restart->kind >= CONFIG_RESTART_SAME_NODE) {
        shown.clause = "nothing starts a JobManager on another node";
        merge_master(loader, SCENARIO_FACT_REPLACE, "replace", shown);
        follow_master(loader, "replace", "never", "config-file: restart policy");
    }
}

static void follow_worker_restart(struct scenario_loader *loader, const struct config *cluster)
{
    const struct config_restart *restart = &cluster->worker_restart;
    struct scenario_node *section = scenario_node_find(loader->root, "cluster");
    if (restart->kind != CONFIG_RESTART_NEVER || section == NULL ||
        section->kind != SCENARIO_NODE_MAP) {
        return;
    }
    const struct scenario_node *stated = scenario_node_find(section, "restart");
    const struct scenario_evidence shown = {
        .value = "never",
        .clause = "nothing restarts a TaskManager",
        .place = {restart->file != NULL ? restart->file : cluster->path, restart->line},
        .rank = scenario_rank_of_files(loader),
        .agrees = stated != NULL && stated->kind == SCENARIO_NODE_SCALAR &&
                  strcmp(stated->text, "never") == 0,
        .is_guess = restart->is_default};
    if (scenario_merge_fact(loader, SCENARIO_FACT_WORKER_RESTART, stated, &shown)) {
        scenario_node_remove(section, "restart");
        scenario_follow_member(loader, section, "restart", "never", "config-file: restart policy");
    }
}

static void merge_timeout(struct scenario_loader *loader, enum scenario_fact fact, const char *key,
                          const char *master_key, const struct scenario_flink_value *own)
{
    const struct config *cluster = scenario_config_file(loader);
    const struct scenario_node *stated = find_in_master(loader, master_key);
    char text[SCENARIO_UNITS_TEXT];
    int64_t stated_ns = 0;
    if (stated == NULL || stated->kind != SCENARIO_NODE_SCALAR || own->is_wrong ||
        scenario_units_duration(stated->text, &stated_ns) != SCENARIO_UNITS_OK ||
        !(own->is_set || scenario_shows_all_options(cluster))) {
        return;
    }
    scenario_units_duration_text(own->number, text);
    merge_master(
        loader, fact, master_key,
        (struct scenario_evidence){
            .value = text,
            .clause = scenario_print(&loader->memory, "the JobManager's %s is %s", key, text),
            .place = own->is_set ? config_place_of(cluster, own->setting)
                                 : (struct config_place){cluster->path, cluster->line},
            .agrees = stated_ns == own->number});
}

// The option `key` is the TaskManagers' value, and `master_key` gets the JobManager's. The
// scenario's own option replaces those of both roles.
static void follow_timeout(struct scenario_loader *loader, const struct scenario_node *config,
                           enum scenario_fact fact, const char *key, const char *master_key)
{
    const struct scenario_node *node = scenario_config_node(config, key);
    const struct scenario_flink_value own =
        scenario_flink_value(config->cluster, CONFIG_MASTER, key);
    const struct scenario_flink_value workers =
        scenario_flink_value(config->cluster, scenario_flink_reader(config->cluster, key), key);
    char text[SCENARIO_UNITS_TEXT];
    if (node != NULL && !node->from_file) {
        return;
    }
    merge_timeout(loader, fact, key, master_key, &own);
    if (own.number == workers.number || workers.is_wrong) {
        return;
    }
    if (own.is_wrong) {
        scenario_error(loader, config->place,
                       "Flink rejects the JobManager's %s; write a duration such as 50 s", key);
        return;
    }
    scenario_units_duration_text(own.number, text);
    follow_master(loader, master_key, scenario_copy_text(&loader->memory, text),
                  scenario_print(&loader->memory, "config-file: the JobManager's %s", key));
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
    follow_exit_notice(loader, config);
    if (config != NULL && config->cluster != NULL) {
        loader->draft.standby = config->cluster->masters > 1;
        follow_process(loader, config->cluster);
        follow_grace(loader, &config->cluster->grace);
        follow_restart(loader, config->cluster);
        follow_worker_restart(loader, config->cluster);
        follow_timeout(loader, config, SCENARIO_FACT_HEARTBEAT_TIMEOUT, "heartbeat.timeout",
                       "heartbeat-timeout");
        follow_timeout(loader, config, SCENARIO_FACT_ASK_TIMEOUT, "pekko.ask.timeout",
                       "ask-timeout");
    }
    scenario_merge_election(loader, config);
}

// --- the platform --------------------------------------------------------------------------------

void scenario_select_value(struct scenario_loader *loader, const char *key, const char *text,
                           const char *origin)
{
    const struct scenario_node *old = scenario_node_find(loader->root, key);
    if (old != NULL && strcmp(old->text, text) == 0) {
        return;
    }
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = origin;
    struct scenario_node *node = scenario_node_default(loader, text, SCENARIO_CONFIG, note);
    node->key = key;
    scenario_node_put(loader->root, node);
}

// Every preset but YARN's can describe processes on Kubernetes.
static void follow_preset(struct scenario_loader *loader, const struct config *cluster)
{
    const struct scenario_node *stated = scenario_node_find(loader->root, "preset");
    const bool is_yarn = config_is_for_yarn(cluster);
    if ((!is_yarn && !config_is_for_kubernetes(cluster)) ||
        (stated != NULL && (stated->kind != SCENARIO_NODE_SCALAR ||
                            scenario_choice_index(SCENARIO_PRESETS, stated->text, false) < 0))) {
        return;
    }
    struct scenario_evidence shown = {
        .value = is_yarn ? "yarn-zookeeper" : "kubernetes",
        .clause = is_yarn ? "the configuration is for YARN" : "the configuration is for Kubernetes",
        .rank = scenario_rank_of_files(loader),
        .agrees =
            stated != NULL && (strncmp(stated->text, "yarn", strlen("yarn")) == 0) == is_yarn};
    shown.is_guess = !config_shows_platform(cluster, &shown.place);
    if (scenario_merge_fact(loader, SCENARIO_FACT_PRESET, stated, &shown)) {
        scenario_select_value(loader, "preset", shown.value, "config-file");
    }
}

void scenario_follow_platform(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct config *cluster = config != NULL ? config->cluster : NULL;
    scenario_follow_release(loader);
    if (cluster == NULL) {
        return;
    }
    follow_preset(loader, cluster);
    // The readers warn about the other kinds of incomplete files.
    if (cluster->is_fragment && cluster->unread == NULL && cluster->session == NULL &&
        (cluster->n_blocks == 0 || cluster->blocks[0].style != CONFIG_STYLE_PATCH)) {
        scenario_warning(loader, scenario_file_place(config->place.file),
                         "Recoup cannot see %s, so this configuration is incomplete; to read the "
                         "running cluster, use --config URL",
                         config_missing(cluster));
    }
}
