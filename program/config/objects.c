// SPDX-License-Identifier: GPL-3.0-or-later
//
// YAML documents: config.yaml itself, or manifests, values and answers that hold it somewhere.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

// Flat keys under another name than config.yaml may as well be flink-conf.yaml's, whose rules are
// milder.
static bool is_config_yaml(const struct config_reader *reader,
                           const struct config_document *document)
{
    const struct config_node *root = &document->nodes[document->root];
    bool nested = false;
    for (uint32_t i = 0; i + 1 < root->n; i += 2) {
        nested = nested || document->nodes[root->items[i + 1]].kind == CONFIG_NODE_MAP;
    }
    return nested || util_ends_with(util_base_name(reader->file->path), "config.yaml");
}

static void read_map(struct config_reader *reader, const struct config_document *document)
{
    uint32_t cluster = config_cluster_add(reader, "", document->line);
    struct config_block block = {.wrapper = CONFIG_WRAPPER_YAML,
                                 .style = CONFIG_STYLE_YAML,
                                 .path = "",
                                 .line = document->line,
                                 .writable = true};
    uint32_t index = config_block_add(reader, cluster, &block);
    config_map_read(reader, cluster, index, document, document->root,
                    is_config_yaml(reader, document));
}

// Flink's answer about a job, which people hand over for its configuration.
static bool is_job_answer(const struct config_document *document)
{
    return config_node_value(document, document->root, "jid") != UINT32_MAX &&
           config_node_value(document, document->root, "vertices") != UINT32_MAX;
}

// Whether a map is an object of Kubernetes.
static bool is_object(const struct config_document *document, uint32_t map)
{
    return config_node_text(document, map, "kind")[0] != '\0' &&
           config_node_text(document, map, "apiVersion")[0] != '\0';
}

// The objects of a document: those of a `kind: List`, or the document's own.
static uint32_t objects_of(const struct config_document *document, const uint32_t **objects)
{
    uint32_t items = util_ends_with(config_node_text(document, document->root, "kind"), "List")
                         ? config_node_value(document, document->root, "items")
                         : UINT32_MAX;
    if (items != UINT32_MAX && document->nodes[items].kind == CONFIG_NODE_LIST) {
        *objects = document->nodes[items].items;
        return document->nodes[items].n;
    }
    *objects = &document->root;
    return 1;
}

bool config_is_cdc_pipeline(const struct config_document *document)
{
    return config_node_field(document, document->root, "source", "type") != UINT32_MAX &&
           config_node_field(document, document->root, "sink", "type") != UINT32_MAX;
}

// Whether a document is config.yaml itself: by the file's name, or by what stands in it.
static bool is_plain(struct config_reader *reader, const struct config_document *document)
{
    const struct config_node *root = &document->nodes[document->root];
    return root->kind == CONFIG_NODE_MAP && !is_object(document, document->root) &&
           config_node_value(document, document->root, "services") == UINT32_MAX &&
           !config_is_cdc_pipeline(document) &&
           (root->n == 0 || util_ends_with(util_base_name(reader->file->path), "config.yaml") ||
            config_map_known(reader, document, document->root) != 0);
}

static void read_object(struct config_reader *reader, const struct config_document *document,
                        uint32_t object)
{
    if (config_deployment_read(reader, document, object) ||
        config_config_map_read(reader, document, object) ||
        config_pod_of(document, object) != UINT32_MAX) {
        return;
    }
    if (strcmp(config_node_text(document, object, "kind"), "Kustomization") == 0) {
        config_patch_warn(reader, &document->nodes[object]);
    }
    // Argo's applications, releases of Flux, patches of Kustomize, resources of other operators.
    config_values_read(reader, document, object, config_metadata_text(document, object, "name"));
}

static void read_other(struct config_reader *reader, const struct config_document *document)
{
    enum config_node_kind kind = document->nodes[document->root].kind;
    if (kind == CONFIG_NODE_LIST && (config_answer_read(reader, document, document->root) ||
                                     config_patch_read(reader, document, document->root))) {
        return;
    }
    if (kind != CONFIG_NODE_SCALAR) {
        config_values_read(reader, document, document->root, "");
    }
}

static bool is_session_job(const struct config_document *document, uint32_t object)
{
    return strcmp(config_node_text(document, object, "kind"), "FlinkSessionJob") == 0;
}

// One document. Processes come in the second pass: they go on top of the file's ConfigMap. So do a
// session's jobs, whose session may stand below them.
static void read_document(struct config_reader *reader, const struct config_document *document,
                          bool second)
{
    const uint32_t *objects = NULL;
    uint32_t n = objects_of(document, &objects);
    for (uint32_t i = 0; i < n && reader->visits < reader->visits_max; i++) {
        bool object = is_object(document, objects[i]);
        bool services = config_node_value(document, objects[i], "services") != UINT32_MAX;
        if (object && is_session_job(document, objects[i])) {
            (void)(second && config_deployment_read(reader, document, objects[i]));
        } else if (second && (object || services)) {
            config_pods_read(reader, document, objects[i]);
        } else if (!second && object) {
            read_object(reader, document, objects[i]);
        } else if (!second && !services) {
            read_other(reader, document);
            return;
        }
    }
}

static void read_processes(struct config_reader *reader, const struct config_document *first)
{
    for (const struct config_document *document = first; document != NULL;
         document = document->next) {
        if (!document->is_plain) {
            read_document(reader, document, true);
        }
    }
}

// `shared` is the file's ConfigMap, or has no blocks. Its pods must be in its namespace.
static void read_each_cluster(struct config_reader *reader, const struct config_document *first,
                              const struct config_cluster *shared)
{
    struct config_members *members = &reader->members;
    struct config *whole = scenario_allocate(reader->memory, sizeof(*whole));
    *whole = reader->clusters[0].config;
    whole->is_unnamed = whole->name[0] == '\0';
    reader->n_clusters = 0;
    for (uint32_t i = 0; i < members->n_clusters; i++) {
        const struct config_member *master = &members->list[members->first_masters[i]];
        const uint32_t cluster = config_cluster_add(reader, "", master->line);
        if (shared->config.n_blocks > 0 &&
            config_namespaces_meet(shared->namespace_name, master->process.namespace_name)) {
            reader->clusters[cluster] = config_cluster_copy(reader->memory, shared);
        }
        members->next = 0;
        reader->visits = 0; // the first reading has shown that the file is within the limit
        read_processes(reader, first);
        reader->clusters[cluster].config.name = config_members_name(members, i);
        reader->clusters[cluster].config.line = master->line;
        reader->clusters[cluster].config.whole = whole;
    }
}

static void read_list(struct config_reader *reader, struct config_document *first)
{
    for (struct config_document *document = first; document != NULL; document = document->next) {
        if (is_job_answer(document)) {
            config_complain(reader, true, document->line, 1,
                            "this is a job (/jobs/ID), not a configuration; use the response of "
                            "/jobmanager/config, or read this file with recoup import");
            return;
        }
        if (reader->visits >= reader->visits_max) {
            return;
        }
        document->is_plain = is_plain(reader, document);
        if (document->is_plain) {
            read_map(reader, document);
        } else {
            config_document_merge(reader, document);
            read_document(reader, document, false);
        }
    }
    struct config_cluster shared = {0};
    if (reader->n_clusters == 1) {
        shared = config_cluster_copy(reader->memory, &reader->clusters[0]);
    }
    const bool may_split = reader->n_clusters == 0 || shared.namespace_name != NULL;
    reader->members = (struct config_members){0};
    read_processes(reader, first);
    // Documents inside others are read later, and need the one cluster that they belong to.
    if (may_split && reader->n_clusters == 1 && reader->inner == NULL && reader->n_errors == 0 &&
        reader->visits < reader->visits_max) {
        config_members_assign(reader);
    }
    if (reader->members.n_clusters > 1) {
        read_each_cluster(reader, first, &shared);
    }
}

void config_objects_read(struct config_reader *reader, struct config_document *first)
{
    reader->inner = first;
    while (reader->inner != NULL && reader->visits < reader->visits_max) {
        struct config_document *documents = reader->inner;
        reader->inner = NULL;
        read_list(reader, documents);
    }
}
