// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the separate clusters among the processes of one file. A JobManager forms a cluster with
// the processes that would find it: those with its cluster ID and its root in ZooKeeper, or without
// high availability those that have its address.
#include <string.h>

#include "config/parts.h"

struct identity {           // how a process finds its cluster
    const char *cluster_id; // NULL without high availability
    const char *root;       // of ZooKeeper's paths; "" for another service
    const char *address;    // of the JobManager; "" if it is not set
};

// The last value that the process reads from the shared file or from its own blocks.
static const char *value_of(const struct config *config, const struct config_members *members,
                            const struct config_member *member, const char *key)
{
    for (uint32_t i = config->n_settings; i > 0; i--) {
        const struct config_setting *setting = &config->settings[i - 1];
        const bool is_own = setting->block >= member->first_block &&
                            setting->block < member->first_block + member->n_blocks;

        if ((is_own || setting->block < members->list[0].first_block) &&
            strcmp(setting->key, key) == 0) {
            return setting->value;
        }
    }
    return NULL;
}

// The value under the first of several names that the process has, without its leading slashes.
static const char *path_of(const struct config *config, const struct config_members *members,
                           const struct config_member *member, const char *const *keys,
                           const char *usual)
{
    for (; *keys != NULL; keys++) {
        const char *value = value_of(config, members, member, *keys);

        if (value != NULL) {
            return value + strspn(value, "/");
        }
    }
    return usual;
}

static struct identity identity_of(const struct config *config,
                                   const struct config_members *members,
                                   const struct config_member *member)
{
    static const char *const kubernetes_ids[] = {"kubernetes.cluster-id", NULL};
    static const char *const ids[] = {"high-availability.cluster-id",
                                      "high-availability.zookeeper.path.namespace",
                                      "recovery.zookeeper.path.namespace", NULL};
    static const char *const roots[] = {"high-availability.zookeeper.path.root",
                                        "recovery.zookeeper.path.root", NULL};
    const char *type = value_of(config, members, member, "high-availability.type");
    const char *address = value_of(config, members, member, "jobmanager.rpc.address");
    struct identity identity = {NULL, "", address != NULL ? address : ""};

    type = type != NULL ? type : value_of(config, members, member, "high-availability");
    if (type != NULL && !config_is_one_of(type, "NONE none None")) {
        const bool is_kubernetes = config_mentions(type, strlen(type), "kubernetes|KUBERNETES");

        identity.cluster_id =
            path_of(config, members, member, is_kubernetes ? kubernetes_ids : ids, "default");
        identity.root = is_kubernetes ? "" : path_of(config, members, member, roots, "flink");
    }
    return identity;
}

bool config_namespaces_meet(const char *a, const char *b)
{
    return a[0] == '\0' || b[0] == '\0' || strcmp(a, b) == 0;
}

static bool is_master(const struct config_member *member)
{
    return member->role == CONFIG_MASTER && member->process.kind != CONFIG_PROCESS_HELPER;
}

static bool is_worker(const struct config_member *member)
{
    return member->role == CONFIG_WORKERS && member->process.kind != CONFIG_PROCESS_HELPER;
}

static bool finds(struct identity own, struct identity master, const char *master_name)
{
    if (own.cluster_id != NULL || master.cluster_id != NULL) {
        return own.cluster_id != NULL && master.cluster_id != NULL &&
               strcmp(own.cluster_id, master.cluster_id) == 0 && strcmp(own.root, master.root) == 0;
    }
    return strcmp(own.address, master.address) == 0 || strcmp(own.address, master_name) == 0;
}

// The cluster of the first JobManager that process `index` joins, or CONFIG_EVERY_CLUSTER.
// Without `identities`, only the namespace decides.
static uint32_t cluster_of(const struct config_members *members, const struct identity *identities,
                           uint32_t index)
{
    const struct config_process *own = &members->list[index].process;

    for (uint32_t i = 0; i < members->n_clusters; i++) {
        const uint32_t first = members->first_masters[i];
        const struct config_process *master = &members->list[first].process;

        if (config_namespaces_meet(own->namespace_name, master->namespace_name) &&
            (identities == NULL || finds(identities[index], identities[first], master->name))) {
            return i;
        }
    }
    return CONFIG_EVERY_CLUSTER;
}

static void assign(struct config_members *members, const struct identity *identities)
{
    members->n_clusters = 0;
    for (uint32_t i = 0; i < members->n && members->n_clusters < CONFIG_CLUSTERS_MAX; i++) {
        if (is_master(&members->list[i]) &&
            cluster_of(members, identities, i) == CONFIG_EVERY_CLUSTER) {
            members->first_masters[members->n_clusters++] = i;
        }
    }
    for (uint32_t i = 0; i < members->n; i++) {
        struct config_member *member = &members->list[i];
        const bool is_placed =
            identities != NULL || is_master(member) || member->process.namespace_name[0] != '\0';

        member->cluster = is_placed ? cluster_of(members, identities, i) : CONFIG_EVERY_CLUSTER;
        // A sidecar has no options of its own to go by.
        if (i > 0 && !is_master(member) && !is_worker(member) &&
            config_is_same_process(&member->process, &member[-1].process)) {
            member->cluster = member[-1].cluster;
        }
    }
}

// A TaskManager without a JobManager, or the other way round, is more likely a mistake in one
// cluster. MIXED-OPTIONS and the other rules report that.
static bool are_complete(const struct config_members *members, const struct identity *identities)
{
    uint32_t n_with_workers = 0;
    bool have_ids = true;

    for (uint32_t c = 0; c < members->n_clusters; c++) {
        bool has_worker = false;

        for (uint32_t i = 0; i < members->n; i++) {
            const struct config_member *member = &members->list[i];

            if (is_worker(member) && member->cluster == CONFIG_EVERY_CLUSTER) {
                return false;
            }
            has_worker = has_worker || (is_worker(member) && member->cluster == c);
        }
        n_with_workers += has_worker ? 1 : 0;
        have_ids = have_ids && identities[members->first_masters[c]].cluster_id != NULL;
    }
    return n_with_workers == members->n_clusters || (n_with_workers == 0 && have_ids);
}

void config_members_assign(struct config_reader *reader)
{
    struct config_members *members = &reader->members;
    struct identity *identities =
        scenario_allocate_array(reader->memory, (size_t)members->n + 1, sizeof(*identities));

    members->first_masters =
        scenario_allocate_array(reader->memory, (size_t)members->n + 1, sizeof(uint32_t));
    for (uint32_t i = 0; i < members->n; i++) {
        identities[i] = identity_of(&reader->clusters[0].config, members, &members->list[i]);
    }
    assign(members, identities);
    if (!are_complete(members, identities)) {
        assign(members, NULL);
    }
}

static void *copy_array(struct scenario_memory *memory, const void *items, uint32_t n, size_t size)
{
    void *copy = scenario_allocate_array(memory, (size_t)n + 1, size);

    return n > 0 ? memcpy(copy, items, n * size) : copy;
}

struct config_cluster config_cluster_copy(struct scenario_memory *memory,
                                          const struct config_cluster *cluster)
{
    const struct config *config = &cluster->config;
    struct config_cluster copy = *cluster;

    copy.config.blocks = copy.blocks =
        copy_array(memory, cluster->blocks, config->n_blocks, sizeof(*copy.blocks));
    copy.config.settings = copy.settings =
        copy_array(memory, cluster->settings, config->n_settings, sizeof(*copy.settings));
    copy.config.later_keys = copy.later_keys = (const char **)copy_array(
        memory, (const void *)cluster->later_keys, config->n_later_keys, sizeof(*copy.later_keys));
    copy.config.removed_keys = copy.removed_keys =
        (const char **)copy_array(memory, (const void *)cluster->removed_keys,
                                  config->n_removed_keys, sizeof(*copy.removed_keys));
    copy.blocks_capacity = config->n_blocks;
    copy.settings_capacity = config->n_settings;
    copy.later_capacity = config->n_later_keys;
    copy.removed_capacity = config->n_removed_keys;
    return copy;
}

const char *config_members_name(const struct config_members *members, uint32_t cluster)
{
    const struct config_process *own = &members->list[members->first_masters[cluster]].process;

    for (uint32_t i = 0; i < members->n_clusters; i++) {
        const struct config_process *other = &members->list[members->first_masters[i]].process;

        if (i != cluster && config_namespaces_meet(own->namespace_name, other->namespace_name)) {
            return own->name;
        }
    }
    return own->namespace_name;
}
