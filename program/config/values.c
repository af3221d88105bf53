// SPDX-License-Identifier: GPL-3.0-or-later
//
// Helm values, and any other YAML that carries Flink's configuration somewhere: charts name the
// place as they like, so it is known by what stands there.
#include <ctype.h>
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

#define TEXT_BYTES_A_VISIT 64u // as long as reading them takes

struct frame {
    uint32_t node;
    uint32_t next;
    const char *path;
};

static enum config_role role_of_path(const char *path)
{
    bool master = strstr(path, "jobmanager") != NULL || strstr(path, "jobManager") != NULL;
    bool workers = strstr(path, "taskmanager") != NULL || strstr(path, "taskManager") != NULL;
    return master && !workers ? CONFIG_MASTER : workers && !master ? CONFIG_WORKERS : CONFIG_ALL;
}

// One document's walk.
struct places {
    struct config_reader *reader;
    const char *name;     // of the object; "" where it has none
    uint32_t n_before;    // clusters that were there already
    bool is_object;       // of Kubernetes: what it says of itself is no configuration
    uint32_t spec, spec_block; // the map that has flinkConfiguration, and the block of that
    uint32_t job;              // a map `job` with a parallelism; like `spec`, UINT32_MAX if none
    struct config shown;       // only its releases, which the document's clusters then get
};

static uint32_t the_cluster(const struct places *places, uint32_t line)
{
    struct config_reader *reader = places->reader;
    uint32_t cluster = reader->n_clusters > places->n_before
                           ? reader->n_clusters - 1
                           : config_cluster_add(reader, places->name, line);
    reader->clusters[cluster].config.kubernetes_hint = reader->kubernetes_hint;
    return cluster;
}

// Whether a key (in lower case, between dots) names a file that Flink never loads.
static bool is_other_file(const char *name)
{
    bool is_file = util_ends_with(name, ".yaml.") || util_ends_with(name, ".yml.") ||
                   util_ends_with(name, ".json.") || util_ends_with(name, ".properties.");
    return is_file && strcmp(name, ".config.yaml.") != 0 && strstr(name, "flink") == NULL;
}

// Whether a path (in lower case, between dots) leads through the application's own settings.
static bool is_of_application(const char *path)
{
    return config_mentions(path, strlen(path),
                           ".app.|.application.|.appconf|.appprop|.applicationconf|.jobconf|"
                           ".jobprop|.files.");
}

// Flink is known to read a place that is named as a configuration, if it is named as Flink's or
// already has options of the cluster. Many tools also have sections for the options of one job,
// such as `pipeline` or `table`.
static void judge_place(const struct places *places, uint32_t cluster, uint32_t index,
                        const char *key)
{
    struct config_reader *reader = places->reader;
    struct config_cluster *to = &reader->clusters[cluster];
    struct config_block *block = &to->blocks[index];
    char *path = scenario_print(reader->memory, ".%s.", block->path);
    bool has_cluster_options = false;
    for (char *at = path; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    for (uint32_t i = 0; i < to->config.n_settings; i++) {
        const char *own = to->settings[i].block == index ? to->settings[i].key : "";
        // An application may have an actor system of its own.
        has_cluster_options |= config_key_scope(own) >= CONFIG_FOR_JOBMANAGER &&
                               !util_starts_with(own, "akka.") && !util_starts_with(own, "pekko.");
    }
    const char *name = path + strlen(block->path) - strlen(key);
    bool is_flinks = strstr(name, "flink") != NULL || block->is_prefixed || reader->is_classified ||
                     (!is_of_application(path) &&
                      (strstr(path, "flink") != NULL || strstr(path, "config.yaml") != NULL));
    block->writable = (strstr(path, "conf") != NULL || strstr(path, "propert") != NULL) &&
                      (is_flinks || has_cluster_options) && strstr(path, ".pipeline.") == NULL &&
                      strstr(path, ".table.") == NULL && strstr(path, ".sql.") == NULL &&
                      !is_other_file(name);
    if (!block->writable && has_cluster_options) {
        config_unread(reader, cluster, block->line, 1,
                      "whether the options under '%.100s' reach the cluster", block->path);
    }
}

// A text that is a document itself, such as Argo's `values: |` or a patch of Kustomize, is read
// later. True if it is one; *is_config tells that it is a nested config.yaml instead.
static bool document_inside(struct config_reader *reader, const struct config_text *text,
                            bool *is_config)
{
    const char *fault = NULL;
    uint32_t line;
    uint32_t column;
    *is_config = false;
    if (memchr(text->text, '\n', text->size) == NULL) {
        return false;
    }
    struct config_document *document =
        config_documents(reader->memory, text, &fault, &line, &column);
    if (document == NULL || document->nodes[document->root].kind == CONFIG_NODE_SCALAR) {
        return false;
    }
    if (config_map_known(reader, document, document->root) != 0) {
        *is_config = true;
        return false;
    }
    struct config_document **last = &reader->inner;
    while (*last != NULL) {
        last = &(*last)->next;
    }
    *last = document;
    return true;
}

// A text whose lines set keys of Flink, or which is a document itself.
static void text_read(const struct places *places, const struct config_node *node,
                      const char *path, const char *name)
{
    struct config_reader *reader = places->reader;
    struct config_text text = config_inner_text(reader, node);
    uint32_t known = 0;
    uint32_t other = 0;
    reader->visits += (uint32_t)(text.size / TEXT_BYTES_A_VISIT); // aliases may multiply a text
    config_lines_known(&text, &known, &other);
    bool named = strcmp(name, "config.yaml") == 0;
    if (!named && other != 0 && document_inside(reader, &text, &named)) {
        return;
    }
    if (known == 0 && !(named && node->literal)) {
        return;
    }
    struct config_block block = {.wrapper = CONFIG_WRAPPER_VALUES,
                                 .role = role_of_path(path),
                                 .path = path};
    uint32_t cluster = the_cluster(places, node->line);
    uint32_t index = reader->clusters[cluster].config.n_blocks;
    config_embedded_read(reader, cluster, &block, named ? "config.yaml" : "flink-conf.yaml", node);
    judge_place(places, cluster, index, name);
}

static bool map_read(const struct places *places, const struct config_document *document,
                     uint32_t map, const char *path, const char *name)
{
    struct config_reader *reader = places->reader;
    const struct config_node *node = &document->nodes[map];
    if (config_map_known(reader, document, map) == 0) {
        return false;
    }
    struct config_block block = {.wrapper = CONFIG_WRAPPER_VALUES,
                                 .style = config_manifest_style(reader),
                                 .role = role_of_path(path),
                                 .path = path,
                                 .line = node->line,
                                 .indent = node->column - 1};
    uint32_t cluster = the_cluster(places, node->line);
    uint32_t index = config_block_add(reader, cluster, &block);
    config_map_read(reader, cluster, index, document, map, false);
    judge_place(places, cluster, index, name);
    return true;
}

// A chart's values often leave the operator's map empty, for the user to fill.
static bool empty_place_read(const struct places *places, const struct config_document *document,
                             uint32_t parent, uint32_t child, const char *path)
{
    struct config_reader *reader = places->reader;
    const struct config_node *node = &document->nodes[child];
    const bool is_map = node->kind == CONFIG_NODE_MAP && node->n == 0;
    if (child != config_node_value(document, parent, "flinkConfiguration") ||
        (!is_map && (node->kind != CONFIG_NODE_SCALAR || !node->plain || node->size > 0))) {
        return false;
    }
    const struct config_node *key = config_node_key(document, parent, "flinkConfiguration");
    const struct config_block block = {.wrapper = CONFIG_WRAPPER_VALUES,
                                       .style = config_manifest_style(reader),
                                       .role = role_of_path(path),
                                       .path = path,
                                       .line = key->line,
                                       .indent = key->column + 1,
                                       .writable = true,
                                       .layout = is_map ? CONFIG_LAYOUT_FLOW : CONFIG_LAYOUT_LINES};
    (void)config_block_add(reader, the_cluster(places, key->line), &block);
    return true;
}

// Whether Flink's own keys stand in this map, not only in maps below it.
static bool is_place(struct config_reader *reader, const struct config_document *document,
                     uint32_t map)
{
    const struct config_node *node = &document->nodes[map];
    for (uint32_t i = 0; i + 1 < node->n; i += 2) {
        const char *key = document->nodes[node->items[i]].text;
        if (strchr(key, '.') != NULL && config_key_is_flink(key)) {
            return true;
        }
    }
    // All nested: most of what it says must be Flink's, else it only contains the place.
    uint32_t below = 0;
    for (uint32_t i = 0; i + 1 < node->n; i += 2) {
        below += document->nodes[node->items[i + 1]].kind == CONFIG_NODE_MAP ? 1 : 0;
    }
    return below * 2 > node->n / 2 && config_map_known(reader, document, map) != 0;
}

// A map with options can also hold a map of further ones, as flink-conf in a pipeline of Flink CDC.
// Its own options come first, so the inner ones win.
static void inner_places_read(const struct places *places, const struct config_document *document,
                              uint32_t map, const char *path)
{
    const struct config_node *node = &document->nodes[map];
    for (uint32_t i = 0; i + 1 < node->n; i += 2) {
        const char *key = document->nodes[node->items[i]].text;
        const uint32_t child = node->items[i + 1];
        // In a nested config.yaml, any other map continues the keys of the outer one.
        if (document->nodes[child].kind == CONFIG_NODE_MAP &&
            config_mentions(key, strlen(key), "conf|propert") && strchr(key, '.') == NULL &&
            config_map_known(places->reader, document, child) != 0) {
            (void)map_read(places, document, child,
                           scenario_print(places->reader->memory, "%s.%s", path, key), key);
        }
    }
}

// The next child of the frame on top, with its name; UINT32_MAX when there is none left.
static uint32_t child_next(struct config_reader *reader, const struct config_document *document,
                           struct frame *frame, const char **name)
{
    const struct config_node *node = &document->nodes[frame->node];
    bool map = node->kind == CONFIG_NODE_MAP;
    uint32_t at = frame->next;
    frame->next += map ? 2 : 1;
    if (frame->next > node->n) {
        return UINT32_MAX;
    }
    const char *named = map ? "" : config_node_text(document, node->items[at], "name");
    *name = map                ? document->nodes[node->items[at]].text
            : named[0] != '\0' ? named
                               : scenario_print(reader->memory, "%u", (unsigned)at);
    return node->items[map ? at + 1 : at];
}

// What an object of Kubernetes says of itself: copies of it in annotations, and its past.
static bool is_skipped(const struct places *places, uint32_t depth, const char *name)
{
    return places->is_object && depth == 1 &&
           (strcmp(name, "metadata") == 0 || strcmp(name, "status") == 0);
}

// Notes where the fields are that override options. Call it before the child is read.
static void note_fields(struct places *places, const struct config_document *document,
                        uint32_t parent, uint32_t child, const char *key)
{
    const struct config_reader *reader = places->reader;
    if (strcmp(key, "flinkConfiguration") == 0) {
        places->spec = parent;
        places->spec_block = reader->n_clusters > places->n_before
                                 ? reader->clusters[reader->n_clusters - 1].config.n_blocks
                                 : 0;
    } else if (strcmp(key, "job") == 0 &&
               config_count(config_node_text(document, child, "parallelism"), 0) > 0) {
        places->job = child;
    }
}

// Whether the image at `origin` surely runs the job, and not a client or another program.
static bool runs_job(const char *origin)
{
    return config_is_one_of(origin, CONFIG_IMAGE_ORIGIN " flink.image") ||
           util_ends_with(origin, "podTemplate") || role_of_path(origin) != CONFIG_ALL;
}

static void note_image(struct places *places, const struct config_document *document,
                       uint32_t parent, uint32_t child, const char *path)
{
    struct config_reader *reader = places->reader;
    const struct config_node *node = &document->nodes[child];
    const char *origin = config_image_origin(reader, path);
    if (origin == NULL ||
        (util_ends_with(origin, "podTemplate") &&
         strcmp(config_node_text(document, parent, "name"), CONFIG_MAIN_CONTAINER) != 0)) {
        return;
    }
    const char *image = node->kind == CONFIG_NODE_SCALAR
                            ? node->text
                            : scenario_print(reader->memory, "%s:%s",
                                             config_node_text(document, child, "repository"),
                                             config_node_text(document, child, "tag"));
    struct config_release release = config_release_of_image(reader, image, origin);
    release.weight = runs_job(origin) ? release.weight : CONFIG_RELEASE_GUESS;
    // In an overlay, any other image replaces the one below it, and so does a tag alone.
    if (release.is_flink_image || (reader->is_layer && strlen(image) > strlen(":"))) {
        config_release_add(reader, &places->shown, release, node->line);
    }
}

// An overlay can change the release or the replicas, and no option.
static void give_to_clusters(const struct places *places, const struct config_document *document,
                             uint32_t root, bool is_complete)
{
    struct config_reader *reader = places->reader;
    const uint32_t patched = config_node_value(document, root, "spec");
    const uint32_t spec = places->spec != UINT32_MAX ? places->spec
                          : patched != UINT32_MAX    ? patched
                                                     : root;
    struct config pods = {0};
    if (places->spec != UINT32_MAX || reader->is_layer) {
        config_replicas_read(reader, &pods, document, spec);
    }
    // The source of the type "values" only generates rows for tests.
    const uint32_t source = config_node_value(document, root, "source");
    const bool reads_cdc = root == document->root && config_is_cdc_pipeline(document) &&
                           strcmp(config_node_text(document, source, "type"), "values") != 0;
    if (reader->is_layer &&
        (places->shown.releases != NULL || pods.masters + pods.workers > 0 || reads_cdc)) {
        (void)the_cluster(places, document->line);
    }
    for (uint32_t i = places->n_before; i < reader->n_clusters; i++) {
        struct config *config = &reader->clusters[i].config;
        config->releases = places->shown.releases;
        if (reads_cdc) {
            config->cdc_pipeline = (struct config_place){
                reader->file->path, config_node_key_line(document, source, "type")};
        }
        if (pods.masters + pods.workers > 0) {
            config_replicas_read(reader, config, document, spec);
        }
        config->is_fragment =
            !is_complete && config->n_blocks > 0 && !config->blocks[0].is_prefixed;
    }
}

// A chart copies the neighbours of flinkConfiguration into the operator's spec. A job's parallelism
// overrides parallelism.default in any other chart too, wherever the chart has its options.
static void fields_read(const struct places *places, const struct config_document *document)
{
    struct config_reader *reader = places->reader;
    if (reader->n_clusters == places->n_before &&
        !(reader->is_layer && places->job != UINT32_MAX)) {
        return;
    }
    uint32_t cluster = the_cluster(places, document->line);
    bool has_spec = places->spec != UINT32_MAX &&
                    places->spec_block < reader->clusters[cluster].config.n_blocks;
    if (has_spec) {
        config_fields_read(reader, cluster, places->spec_block, document, places->spec);
    }
    if (places->job == UINT32_MAX ||
        (has_spec && config_node_value(document, places->spec, "job") != UINT32_MAX)) {
        return;
    }
    const struct config_node *key = config_node_key(document, places->job, "parallelism");
    const struct config_block block = {.wrapper = CONFIG_WRAPPER_VALUES,
                                       .style = config_manifest_style(reader),
                                       .path = "job",
                                       .line = key->line,
                                       .writable = true,
                                       .is_unprinted = true};
    config_setting_add(
        reader, cluster,
        &(struct config_setting){.key = "parallelism.default",
                                 .value = config_node_text(document, places->job, "parallelism"),
                                 .line = key->line,
                                 .column = key->column,
                                 .block = config_block_add(reader, cluster, &block),
                                 .field = "parallelism"});
}

void config_values_read(struct config_reader *reader, const struct config_document *document,
                        uint32_t root, const char *name)
{
    struct frame stack[CONFIG_DEPTH_MAX];
    uint32_t depth = 1;
    struct places places = {.reader = reader,
                            .name = name,
                            .n_before = reader->n_clusters,
                            .is_object = config_node_text(document, root, "apiVersion")[0] != '\0',
                            .spec = UINT32_MAX,
                            .job = UINT32_MAX};
    bool is_complete = false; // a platform's own description of a cluster
    stack[0] = (struct frame){root, 0, ""};
    while (depth > 0 && reader->visits < reader->visits_max) {
        const char *key = "";
        uint32_t child = child_next(reader, document, &stack[depth - 1], &key);
        reader->visits++;
        if (child == UINT32_MAX) {
            depth--;
            continue;
        }
        const struct config_node *node = &document->nodes[child];
        const char *above = stack[depth - 1].path;
        const char *path =
            scenario_print(reader->memory, "%s%s%s", above, above[0] != '\0' ? "." : "", key);
        if (is_skipped(&places, depth, key)) {
            continue;
        }
        note_fields(&places, document, stack[depth - 1].node, child, key);
        if (strcmp(key, "image") == 0) {
            note_image(&places, document, stack[depth - 1].node, child, path);
        }
        if (strcmp(key, "flinkConfiguration") == 0 &&
            empty_place_read(&places, document, stack[depth - 1].node, child, path)) {
            continue;
        }
        if (node->kind == CONFIG_NODE_SCALAR) {
            const bool is_version = strcmp(key, CONFIG_VERSION_ORIGIN) == 0 && node->size > 0;
            if (is_version) {
                struct config_release release = config_release_of_version(reader, node->text);
                // Values can describe several jobs, each with its own version.
                release.weight = depth > 2 ? CONFIG_RELEASE_GUESS : release.weight;
                config_release_add(reader, &places.shown, release, node->line);
            }
            is_complete = is_complete || strcmp(node->text, "flink-conf") == 0 ||
                          (depth == 1 && util_starts_with(node->text, "Flink")) ||
                          (places.is_object && is_version);
            text_read(&places, node, path, key);
        } else if (node->kind == CONFIG_NODE_MAP && is_place(reader, document, child) &&
                   map_read(&places, document, child, path, key)) {
            inner_places_read(&places, document, child, path);
        } else if (depth < CONFIG_DEPTH_MAX) {
            stack[depth++] = (struct frame){child, 0, path};
        }
    }
    fields_read(&places, document);
    give_to_clusters(&places, document, root, is_complete);
}
