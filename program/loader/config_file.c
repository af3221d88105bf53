// SPDX-License-Identifier: GPL-3.0-or-later
//
// config-file: a whole configuration of Flink below the scenario's own keys, and one in the place
// of another.
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "loader/loader.h"
#include "loader/storage_profiles.h"
#include "util/names.h"

#define KEY_RECOVERY "execution.batch.job-recovery.enabled"
#define KEY_WORKER_RECOVERY "recoup.worker.recovery-enabled"
#define KEYS_OF_AUTO_STAGES                                                                        \
    "parallelism.default|" SCENARIO_SQL_PARALLELISM_KEY                                            \
    "|execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task"                          \
    "|execution.batch.adaptive.auto-parallelism.default-source-parallelism"

struct layer {
    struct scenario_file file;
    struct config_file read;
    struct scenario_place place; // where it is named
    bool is_kept;                // a script of the replaced configuration, whose warnings are known
};

// The file at `path` that a layer includes, for messages; NULL if it includes no such file.
static const struct scenario_file *included(struct scenario_loader *loader,
                                            const struct config_file *read, const char *path)
{
    for (const struct config_include *at = read->includes; at != NULL; at = at->next) {
        if (at->path == path) {
            struct scenario_file *file = scenario_file_text(loader, path, "", at->text, at->size);
            file->is_config = true;
            return file;
        }
    }
    return NULL;
}

// The file of each block.
static const struct scenario_file **
files_of(struct scenario_loader *loader, const struct layer *layers, const struct config *config)
{
    const struct scenario_file **files = scenario_allocate_array(
        &loader->memory, config->n_blocks + 1, sizeof(const struct scenario_file *));
    for (uint32_t k = 0; k < config->n_blocks; k++) {
        const char *path = config->blocks[k].file;
        files[k] = k > 0 && path == config->blocks[k - 1].file ? files[k - 1] : NULL;
        for (uint32_t i = 0; i <= config->n_overlays && files[k] == NULL; i++) {
            files[k] = i > 0 && layers[i].read.path == path
                           ? &layers[i].file
                           : included(loader, &layers[i].read, path);
        }
        files[k] = files[k] != NULL ? files[k] : &layers[0].file;
    }
    return files;
}

// "deployment.yaml#nightly" names one of several configurations of a file.
static const char *cluster_name(struct scenario_loader *loader, const char *text, const char **path)
{
    const char *mark = strrchr(text, '#');
    bool names = mark != NULL && mark != text && strchr(mark, '/') == NULL;
    *path = names ? scenario_copy(&loader->memory, text, (size_t)(mark - text)) : text;
    return names ? mark + 1 : NULL;
}

static void take_problems(struct scenario_loader *loader, const struct scenario_file *main,
                          const struct config_file *read)
{
    const struct scenario_file *file = main;
    for (uint32_t i = 0; i < read->n_problems; i++) {
        const struct config_problem *problem = &read->problems[i];
        if (i == 0 || problem->file != problem[-1].file) {
            file = problem->file != NULL ? included(loader, read, problem->file) : main;
        }
        struct scenario_place place = {file, problem->line, problem->column};
        // To the YAML library, the end of a file is on a line of its own.
        place.line = place.line > file->n_lines ? file->n_lines : place.line;
        if (problem->is_error) {
            scenario_error(loader, place, "%s", problem->text);
        } else {
            scenario_warning(loader, place, "%s", problem->text);
        }
    }
}

int scenario_config_messages(struct scenario *scenario, const struct config_file *file)
{
    memset(scenario, 0, sizeof(*scenario));
    struct scenario_loader *loader = calloc(1, sizeof(*loader));
    if (loader == NULL) {
        return SCENARIO_ENOMEM;
    }
    scenario_memory_init(&loader->memory);
    scenario->memory = loader;
    loader->scenario = scenario;
    if (setjmp(loader->memory.out) != 0) {
        scenario_release(scenario);
        return SCENARIO_ENOMEM;
    }
    scenario->path = file->path;
    struct scenario_file *text = scenario_allocate(&loader->memory, sizeof(*text));
    *text = *scenario_file_text(loader, file->path, "", file->text, file->size);
    text->is_config = true;
    take_problems(loader, text, file);
    scenario_messages_publish(loader);
    return SCENARIO_OK;
}

static const struct config *choose(struct scenario_loader *loader, const struct scenario_node *node,
                                   const struct config_file *read, const char *name)
{
    const struct config *config = config_named(read, name);
    struct scenario_buffer names = {0};
    for (uint32_t i = 0; config == NULL && i < read->n_configs; i++) {
        scenario_buffer_print(&loader->memory, &names, "%s%s (line %u)", i == 0 ? "" : ", ",
                              read->configs[i].name, (unsigned)read->configs[i].line);
    }
    if (config == NULL) {
        scenario_error(loader, node->place,
                       "the file has %u configurations: %s; select one with '#', as in '%s#%s'",
                       (unsigned)read->n_configs, names.text, scenario_quote(loader, read->path),
                       scenario_quote(loader, read->configs[0].name));
    }
    return config;
}

static void config_put(struct scenario_loader *loader, const struct scenario_file *file,
                       const struct config_setting *setting, const char *key,
                       enum scenario_origin origin, struct scenario_node *map)
{
    struct scenario_place place = {file, setting->line, setting->column};
    struct scenario_node *node = scenario_node_new(loader, SCENARIO_NODE_SCALAR, origin, place);
    node->key = key;
    node->key_place = place;
    node->text = setting->value;
    node->plain = true;
    node->from_file = true;
    if (map->count < SCENARIO_MAP_KEYS_MAX) {
        scenario_node_put(map, node);
    } else {
        scenario_error(loader, place, "more than %u keys in one file", SCENARIO_MAP_KEYS_MAX);
    }
}

static bool is_simulated(const struct config *config, const struct config_setting *setting)
{
    const struct config_block *block = &config->blocks[setting->block];
    if (block->role == CONFIG_ALL || block->role != scenario_flink_reader(config, setting->key)) {
        return block->role == CONFIG_ALL;
    }
    const struct config worst = scenario_flink_worst_view(config, block->role, setting->key);
    return config_shows(&worst, block);
}

static const struct config_setting *recovery_switch(const struct config *config,
                                                    enum config_role role)
{
    const struct config worst = scenario_flink_worst_view(config, role, KEY_RECOVERY);
    return config_find(&worst, role, KEY_RECOVERY);
}

// The settings as a flat map, each from the process that reads it. Recovery has a switch in both.
static struct scenario_node *config_nodes(struct scenario_loader *loader,
                                          const struct layer *layers,
                                          const struct config *config, enum scenario_origin origin)
{
    const struct scenario_file *file = &layers[0].file;
    struct scenario_node *map = scenario_node_new(loader, SCENARIO_NODE_MAP, origin,
                                                  (struct scenario_place){file, config->line, 1});
    const struct scenario_file **files = files_of(loader, layers, config);
    map->cluster = config;
    bool own = config_has_role(config, CONFIG_WORKERS);
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        char clause[SCENARIO_CLAUSE_SIZE];
        struct scenario_place place = {files[setting->block], setting->line, setting->column};
        if (scenario_key_is_policy(setting->key)) {
            scenario_warning(loader, place,
                             "'%s' is not available in Flink and changes only the simulation; move "
                             "this policy to the scenario's config",
                             setting->key);
        }
        if (scenario_flink_ignores(config, setting, clause, sizeof(clause))) {
            scenario_warning(loader, place, "%s", clause);
        } else if (is_simulated(config, setting)) {
            config_put(loader, files[setting->block], setting, setting->key, origin, map);
        }
    }
    const struct config_setting *master = recovery_switch(config, CONFIG_MASTER);
    const struct config_setting *workers = recovery_switch(config, CONFIG_WORKERS);
    if (own && workers != NULL) {
        config_put(loader, files[workers->block], workers, KEY_WORKER_RECOVERY, origin, map);
    } else if (own && master != NULL) {
        struct config_setting off = *master;
        off.value = "false";
        config_put(loader, files[master->block], &off, KEY_WORKER_RECOVERY, origin, map);
    }
    for (struct scenario_node *node = map->first; node != NULL; node = node->next) {
        if (scenario_key_is_secret(node->key)) {
            scenario_secret_add(loader, node);
        }
    }
    return map;
}

// Reads the text of the file that `node` names. Returns false after an error.
static bool layer_open(struct scenario_loader *loader, const struct scenario_node *node,
                       const char *written, struct layer *layer)
{
    const char *path = scenario_path_join(loader, node->place.file, written);
    struct stat found;
    // On the command line a path may also start where one stands.
    if (node->origin == SCENARIO_OVERRIDE && stat(path, &found) != 0 &&
        stat(written, &found) == 0) {
        path = written;
    }
    const struct scenario_file *file =
        scenario_file_read(loader, path, written, CONFIG_FILE_BYTES_MAX, node->place);
    if (file != NULL) {
        *layer = (struct layer){.file = *file, .place = node->place};
    }
    return file != NULL;
}

static bool has_layer(const struct layer *layers, uint32_t n, const char *text)
{
    for (uint32_t i = 0; i < n; i++) {
        if (strcmp(layers[i].file.text, text) == 0) {
            return true;
        }
    }
    return false;
}

static uint32_t count_scripts(const struct config *config)
{
    uint32_t n = 0;
    for (const struct config_script *at = config != NULL ? &config->script : NULL;
         at != NULL && at->text != NULL; at = at->previous) {
        n++;
    }
    return n;
}

// A script is the job itself, and may be all that shows that it can damage its output. So only
// another job's script replaces it. Returns the new number of layers.
static uint32_t keep_scripts(struct scenario_loader *loader, const struct config *replaced,
                             struct layer *layers, uint32_t n_given)
{
    if (replaced == NULL) {
        return n_given;
    }
    for (uint32_t i = 0; i < n_given; i++) {
        if (config_has_sql_job(layers[i].file.name, layers[i].file.text)) {
            return n_given;
        }
    }
    uint32_t n = n_given;
    for (uint32_t later = count_scripts(replaced); later-- > 0;) {
        const struct config_script *script = &replaced->script;
        for (uint32_t i = 0; i < later; i++) {
            script = script->previous;
        }
        if (!has_layer(layers, n_given, script->text)) {
            const struct scenario_file *file = scenario_file_text(
                loader, script->text_path, "", script->text, strlen(script->text));
            layers[n++] = (struct layer){.file = *file, .place = layers[0].place, .is_kept = true};
        }
    }
    return n;
}

// Parses the layer at `index` of `n`, and lays it over the first. Returns false after an error.
static bool layer_apply(struct scenario_loader *loader, struct layer *layers, uint32_t index,
                        uint32_t n)
{
    struct layer *layer = &layers[index];
    layer->file.is_config = true;
    const int code = (n > 1 ? config_parse_layer_into : config_parse_into)(
        &layer->read, &loader->memory, layer->file.name, layer->file.text, layer->file.size);
    if (code != CONFIG_OK || index == 0) {
        take_problems(loader, &layer->file, &layer->read);
        return code == CONFIG_OK;
    }
    const bool is_used = config_overlay(&layers[0].read, &loader->memory, &layer->read,
                                        layer->read.path, index + 1 == n);
    if (!layer->is_kept) {
        take_problems(loader, &layer->file,
                      layer->read.has_client ? layers[0].read.last_overlay : &layer->read);
    }
    if (!is_used) {
        scenario_error(loader, layer->place, CONFIG_OVERLAY_UNUSED);
    }
    return is_used;
}

bool scenario_config_file_is_valid(const struct scenario_node *named)
{
    bool is_list = named->kind == SCENARIO_NODE_LIST && named->first != NULL;
    for (const struct scenario_node *item = named->first; is_list && item != NULL;
         item = item->next) {
        is_list = item->kind == SCENARIO_NODE_SCALAR;
    }
    return is_list || named->kind == SCENARIO_NODE_SCALAR;
}

static void add_text(struct scenario_loader *loader, struct config *config,
                     struct config_include file)
{
    struct config_include *kept = scenario_allocate(&loader->memory, sizeof(*kept));
    *kept = file;
    kept->next = config->texts;
    config->texts = kept;
}

// The identity of a stored result covers these texts.
static const struct config *with_texts(struct scenario_loader *loader, const struct config *config,
                                       const struct layer *layers, uint32_t n)
{
    struct config *copy = scenario_allocate(&loader->memory, sizeof(*copy));
    *copy = *config;
    for (const struct layer *layer = layers; layer < layers + n; layer++) {
        const struct scenario_file *file = &layer->file;
        add_text(loader, copy, (struct config_include){file->name, file->text, file->size, NULL});
        for (const struct config_include *at = layer->read.includes; at != NULL; at = at->next) {
            add_text(loader, copy, *at);
        }
    }
    return copy;
}

// `replaced` may be NULL.
static struct scenario_node *config_file_read(struct scenario_loader *loader,
                                              const struct scenario_node *named,
                                              const struct config *replaced,
                                              enum scenario_origin origin)
{
    const bool is_list = named->kind == SCENARIO_NODE_LIST;
    const struct scenario_node *node = is_list ? named->first : named;
    uint32_t n = is_list ? named->count : 1;
    struct layer *layers =
        scenario_allocate_array(&loader->memory, n + count_scripts(replaced), sizeof(*layers));
    const char *written;
    const char *name = cluster_name(loader, node->text, &written);
    const struct scenario_node *item = node;
    for (uint32_t i = 0; i < n; i++, item = item->next) {
        if (!layer_open(loader, item, i == 0 ? written : item->text, &layers[i])) {
            return NULL;
        }
    }
    n = keep_scripts(loader, replaced, layers, n);
    for (uint32_t i = 0; i < n; i++) {
        if (!layer_apply(loader, layers, i, n)) {
            return NULL;
        }
    }
    struct config_file *read = &layers[0].read;
    read->path = written;
    const struct config *config = choose(loader, node, read, name);
    if (config == NULL) {
        return NULL;
    }
    return config_nodes(loader, layers, with_texts(loader, config, layers, n), origin);
}

// Leaves out what an earlier config-file gave: a whole configuration replaces another one.
void scenario_file_keys_drop(struct scenario_node *config)
{
    struct scenario_node *next;
    struct scenario_node *child = config->first;
    config->first = config->last = NULL;
    config->count = 0;
    for (; child != NULL; child = next) {
        next = child->next;
        if (!child->from_file) {
            scenario_node_append(config, child);
        }
    }
}

// Puts every child of `over` into `under`.
static void lay_over(struct scenario_node *under, struct scenario_node *over)
{
    struct scenario_node *next;
    for (struct scenario_node *child = over->first; child != NULL; child = next) {
        next = child->next;
        scenario_node_put(under, child);
    }
}

void scenario_config_file_lay(struct scenario_loader *loader, struct scenario_node *root,
                              const struct scenario_node *named, enum scenario_origin origin)
{
    struct scenario_node *config = scenario_node_find(root, "config");
    struct scenario_node *file =
        config_file_read(loader, named, config != NULL ? config->cluster : NULL, origin);
    if (file == NULL) {
        return;
    }
    if (config != NULL && config->kind == SCENARIO_NODE_MAP) {
        scenario_file_keys_drop(config);
        lay_over(file, config);
    }
    file->key = "config";
    file->key_place = config != NULL ? config->key_place : named->key_place;
    scenario_node_put(root, file);
}

static bool is_own(const struct scenario_node *node)
{
    return node != NULL && (node->origin == SCENARIO_GIVEN || node->origin == SCENARIO_BASE);
}

// What the scenario says itself of Flink, but for Recoup's policies.
static bool drop_own_keys(struct scenario_node *config)
{
    struct scenario_node *next;
    struct scenario_node *child = config != NULL ? config->first : NULL;
    bool dropped = false;
    if (config != NULL) {
        config->first = config->last = NULL;
        config->count = 0;
    }
    for (; child != NULL; child = next) {
        next = child->next;
        if (!is_own(child) || child->from_file || strncmp(child->key, "recoup.", 7) == 0) {
            scenario_node_append(config, child);
        } else {
            dropped = true;
        }
    }
    return dropped;
}

// The storage of the scenario stays where the configuration means the same or says nothing.
static bool storage_differs(const struct scenario_node *root)
{
    const struct scenario_node *config = scenario_node_find(root, "config");
    const struct scenario_node *storage = scenario_node_find(root, "storage");
    const struct scenario_node *directory =
        scenario_config_node(config, "high-availability.storageDir");
    const struct scenario_storage_scheme *scheme =
        directory != NULL && directory->kind == SCENARIO_NODE_SCALAR
            ? scenario_storage_scheme_of(directory->text)
            : NULL;
    const struct scenario_node *profile = storage != NULL && storage->kind == SCENARIO_NODE_MAP
                                              ? scenario_node_find(storage, "profile")
                                              : storage;
    return is_own(storage) && scheme != NULL && !scheme->is_third_party && profile != NULL &&
           profile->kind == SCENARIO_NODE_SCALAR && strcmp(profile->text, scheme->written) != 0;
}

void scenario_config_file_apply(struct scenario_loader *loader, const struct scenario_node *named,
                                enum scenario_origin origin)
{
    struct scenario_node *config = scenario_node_find(loader->root, "config");
    bool dropped =
        drop_own_keys(config != NULL && config->kind == SCENARIO_NODE_MAP ? config : NULL);
    scenario_config_file_lay(loader, loader->root, named, origin);
    if (storage_differs(loader->root)) {
        scenario_node_remove(loader->root, "storage");
        dropped = true;
    }
    dropped = scenario_drop_election(loader->root) || dropped;
    if (dropped) {
        // The setting may come from --config, so its place would quote what nobody wrote.
        scenario_warning(loader, scenario_no_place(),
                         "the given configuration replaces the scenario's Flink options, HA "
                         "service and storage");
    }
}

const struct config *scenario_config_file(const struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    return config != NULL ? config->cluster : NULL;
}

// A copy of an array with room for `extra` more items.
static void *extended(struct scenario_loader *loader, const void *items, size_t n, size_t extra,
                      size_t size)
{
    void *copy = scenario_allocate_array(&loader->memory, n + extra + 1, size);
    return n != 0 ? memcpy(copy, items, n * size) : copy;
}

// The place of the scenario's own options.
static struct config_block own_block(const struct scenario_node *config,
                                     const struct scenario_file *file)
{
    struct config_block block = {.wrapper = CONFIG_WRAPPER_SCENARIO,
                                 .path = "config",
                                 .line = 1,
                                 .indent = 2,
                                 .writable = true,
                                 .layout = CONFIG_LAYOUT_ABSENT};
    // A map that extends the one of `base` has the origin of that, but its own place.
    if (config != NULL && config->place.column > 0 &&
        (config->origin == SCENARIO_GIVEN ||
         (config->origin == SCENARIO_BASE && config->place.file == file))) {
        block.line = config->key_place.line;
        block.indent = config->place.column - 1;
        // Only a map in braces starts on the line of its key.
        block.layout = config->place.line == block.line ? CONFIG_LAYOUT_FLOW : CONFIG_LAYOUT_LINES;
    }
    return block;
}

void scenario_check_differences(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct config *file = config != NULL ? config->cluster : NULL;
    for (struct scenario_difference at = {0};
         file != NULL && scenario_flink_next_difference(file, &at);) {
        bool is_switch = at.role == CONFIG_WORKERS && strcmp(at.key, KEY_RECOVERY) == 0;
        const struct scenario_node *node =
            scenario_config_node(config, is_switch ? KEY_WORKER_RECOVERY : at.key);
        // The scenario's own value replaces those of all processes.
        if (node != NULL && !node->from_file) {
            continue;
        }
        if (at.is_doubt) {
            scenario_warning(loader, scenario_no_place(),
                             "%s; the simulation takes them for one ensemble (MIXED-OPTIONS)",
                             at.clause);
        } else if (at.is_ordered || file->unread != NULL) {
            // The unread part of a file may give all processes the same value.
            scenario_warning(loader, scenario_no_place(),
                             "%s; the value of %s is simulated for all %s (MIXED-OPTIONS)",
                             at.clause, at.process,
                             at.role == CONFIG_MASTER ? "JobManagers" : "TaskManagers");
        } else {
            scenario_error(loader, scenario_file_place(config->place.file),
                           "%s, %s; give them the same value (MIXED-OPTIONS)", at.clause,
                           at.splits_cluster ? "so they are not one cluster"
                                             : "which Recoup cannot simulate");
        }
    }
}

static bool has_auto_stage(const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (config->stages[i].is_auto) {
            return true;
        }
    }
    return false;
}

// Whether the value of an option can change the runs of the bound job.
static bool job_uses(const struct model_config *config, const char *key)
{
    static const char *const strategies[] = {
        [MODEL_RESTART_FIXED_DELAY] = "restart-strategy.fixed-delay.",
        [MODEL_RESTART_FAILURE_RATE] = "restart-strategy.failure-rate.",
        [MODEL_RESTART_EXPONENTIAL_DELAY] = "restart-strategy.exponential-delay."};
    for (size_t i = MODEL_RESTART_FIXED_DELAY; i <= MODEL_RESTART_EXPONENTIAL_DELAY; i++) {
        if (util_starts_with(key, strategies[i])) {
            // Without a strategy, the advice can choose this one.
            return config->restart.kind == i || config->restart.kind == MODEL_RESTART_NONE;
        }
    }
    return has_auto_stage(config) || scenario_choice_index(KEYS_OF_AUTO_STAGES, key, false) < 0;
}

// The scenario or --set can supply the value of a template, and the job may not need it.
static void keep_needed_templates(struct scenario_loader *loader,
                                  const struct scenario_node *config, struct config *all)
{
    const char **keys =
        scenario_allocate_array(&loader->memory, all->n_later_keys + 1, sizeof(*keys));
    uint32_t n = 0;
    for (uint32_t i = 0; i < all->n_later_keys; i++) {
        const char *key = scenario_flink_name(all->later_keys[i]);
        const struct scenario_node *own = scenario_config_node(config, key);
        if ((own == NULL || own->from_file) && job_uses(&loader->draft.config, key)) {
            keys[n++] = all->later_keys[i];
        }
    }
    all->later_keys = keys;
    all->n_later_keys = n;
}

// `file` may be NULL.
static void add_comments(struct scenario_loader *loader, const struct scenario_file *file,
                         struct config *all)
{
    if (file != NULL) {
        config_add_allowances(all, &loader->memory, file->name, file->text, file->size);
    }
}

const struct config *scenario_config_combine(struct scenario_loader *loader,
                                             const struct scenario_node *config)
{
    const struct config *file = config != NULL ? config->cluster : NULL;
    struct config *all = scenario_allocate(&loader->memory, sizeof(*all));
    *all = file != NULL ? *file : (struct config){.path = "", .name = "", .version = "", .line = 1};
    all->version = loader->flink_version;
    all->other_release = NULL; // the scenario is valid only if an override has settled that
    struct config_block *blocks = extended(loader, all->blocks, all->n_blocks, 1, sizeof(*blocks));
    struct config_setting *settings =
        extended(loader, all->settings, all->n_settings, config != NULL ? config->count : 0,
                 sizeof(*settings));
    blocks[all->n_blocks] = own_block(config, loader->root->place.file);
    const struct scenario_file *own = loader->root->place.file;
    bool is_imported = own != NULL && own->is_imported;
    blocks[all->n_blocks].writable = !is_imported;
    for (const struct scenario_node *node = config != NULL ? config->first : NULL; node != NULL;
         node = node->next) {
        if (!node->from_file && node->key != NULL && node->kind == SCENARIO_NODE_SCALAR) {
            settings[all->n_settings++] = (struct config_setting){
                .key = node->key,
                .value = node->text,
                .unmasked = node->unmasked,
                .line = node->origin == SCENARIO_GIVEN && !is_imported ? node->key_place.line : 0,
                .column = node->key_place.column,
                .outer = node->origin == SCENARIO_GIVEN ? node->outer : 0,
                .block = all->n_blocks};
        }
    }
    keep_needed_templates(loader, config, all);
    const struct scenario_node *base = scenario_node_find(loader->root, "base");
    add_comments(loader, base != NULL ? base->named_file : NULL, all);
    add_comments(loader, own, all);
    all->blocks = blocks;
    all->n_blocks++;
    all->settings = settings;
    return all;
}

const struct config *scenario_config_so_far(struct scenario_loader *loader)
{
    if (loader->config_so_far == NULL) {
        const struct scenario_node *config = scenario_node_find(loader->root, "config");
        loader->config_so_far = scenario_config_combine(
            loader, config != NULL && config->kind == SCENARIO_NODE_MAP ? config : NULL);
    }
    return loader->config_so_far;
}
