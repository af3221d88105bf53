// SPDX-License-Identifier: GPL-3.0-or-later
//
// One configuration over another, merged as Helm, Kustomize and Compose merge their files.
#include <string.h>

#include "config/sql/sql.h"

static void *joined(struct scenario_memory *memory, const void *first, size_t n_first,
                    const void *second, size_t n_second, size_t size)
{
    char *all = scenario_allocate_array(memory, n_first + n_second + 1, size);
    if (n_first != 0) {
        memcpy(all, first, n_first * size);
    }
    if (n_second != 0) {
        memcpy(all + n_first * size, second, n_second * size);
    }
    return all;
}

static bool is_replaced(const struct config_block *block, const struct config *over)
{
    for (uint32_t i = 0; i < over->n_blocks; i++) {
        const struct config_block *top = &over->blocks[i];
        bool is_same = top->style == CONFIG_STYLE_PATCH
                           ? block->wrapper == CONFIG_WRAPPER_DEPLOYMENT
                           : top->role == block->role && strcmp(top->path, block->path) == 0;
        if (top->is_whole && is_same && config_blocks_meet(top, block)) {
            return true;
        }
    }
    return false;
}

static bool contains(const char *const *keys, uint32_t n, const char *key)
{
    for (uint32_t i = 0; i < n; i++) {
        if (strcmp(keys[i], key) == 0) {
            return true;
        }
    }
    return false;
}

// Removing a map removes the keys in it.
static bool is_removed(const struct config *over, const char *key)
{
    for (uint32_t i = 0; i < over->n_removed_keys; i++) {
        size_t size = strlen(over->removed_keys[i]);
        if (strncmp(key, over->removed_keys[i], size) == 0 &&
            (key[size] == '\0' || key[size] == '.')) {
            return true;
        }
    }
    return false;
}

// Returns the blocks of `all`.
static struct config_block *merge_blocks(struct scenario_memory *memory, struct config *all,
                                         const struct config *under, const struct config *over)
{
    struct config_block *blocks = joined(memory, under->blocks, under->n_blocks, over->blocks,
                                         over->n_blocks, sizeof(*blocks));
    all->n_blocks = under->n_blocks + over->n_blocks;
    for (uint32_t i = 0; i < all->n_blocks; i++) {
        struct config_block *block = &blocks[i];
        if (i < under->n_blocks) {
            block->writable = block->writable && !is_replaced(block, over);
            continue;
        }
        block->file = block->file != NULL ? block->file : over->path;
        // A new variable in the overlay would hide all options of the one below it.
        if (block->layout == CONFIG_LAYOUT_VARIABLE && !block->is_whole && under->n_blocks > 0) {
            block->writable = false;
        }
    }
    all->blocks = blocks;
    return blocks;
}

static void merge_settings(struct scenario_memory *memory, struct config *all,
                           const struct config *under, const struct config *over)
{
    struct config_setting *settings = scenario_allocate_array(
        memory, (size_t)under->n_settings + over->n_settings + 1, sizeof(*settings));
    uint32_t n = 0;
    for (uint32_t i = 0; i < under->n_settings; i++) {
        const struct config_setting *old = &under->settings[i];
        bool is_parallelism = strcmp(old->key, "parallelism.default") == 0;
        if ((old->field != NULL && (is_parallelism || !is_removed(over, old->key))) ||
            (!is_replaced(&under->blocks[old->block], over) && !is_removed(over, old->key) &&
             !contains(over->later_keys, over->n_later_keys, old->key))) {
            settings[n++] = *old;
        }
    }
    uint32_t n_under = n;
    for (uint32_t i = 0; i < over->n_settings; i++) {
        struct config_setting top = over->settings[i];
        const struct config_block *block = &over->blocks[top.block];
        bool counts = true;
        for (uint32_t k = 0; k < n_under; k++) {
            struct config_setting *old = &settings[k];
            if (strcmp(old->key, top.key) != 0) {
                continue;
            }
            // The operator applies a manifest's fields after its options.
            counts = counts && (old->field == NULL || top.field != NULL);
            old->overridden =
                old->overridden ||
                (counts && config_overrides(block, &top, &under->blocks[old->block], old));
        }
        top.block += under->n_blocks;
        settings[n] = top;
        n += counts ? 1 : 0;
    }
    all->settings = settings;
    all->n_settings = n;
}

static void merge_later_keys(struct scenario_memory *memory, struct config *all,
                             const struct config *under, const struct config *over)
{
    const char **keys = joined(memory, over->later_keys, over->n_later_keys, under->later_keys,
                               under->n_later_keys, sizeof(*keys));
    all->n_later_keys = over->n_later_keys;
    for (uint32_t i = 0; i < under->n_later_keys; i++) {
        const char *key = under->later_keys[i];
        if (config_find(over, CONFIG_ALL, key) == NULL && !is_removed(over, key)) {
            keys[all->n_later_keys++] = key;
        }
    }
    all->later_keys = keys;
}

// An overlay states the version of a cluster on any platform. So that word is no hint, and nor are
// the name and comments of an overlay without options, unless it continues a chart's values.
static enum config_hint joined_hint(const struct config *under, const struct config *over)
{
    bool is_values = under->n_blocks == 0 || under->blocks[0].wrapper == CONFIG_WRAPPER_VALUES;
    bool counts = over->kubernetes_hint == CONFIG_HINT_MANIFEST ||
                  (over->kubernetes_hint == CONFIG_HINT_WORDS && (over->n_blocks > 0 || is_values));
    return counts && over->kubernetes_hint > under->kubernetes_hint ? over->kubernetes_hint
                                                                    : under->kubernetes_hint;
}

// Gives the processes of an overlay the numbers that they have below it. A patch can have any name,
// so only a command of its own makes an unknown name a further process.
static struct config renumbered(struct scenario_memory *memory, const struct config *under,
                                const struct config *over)
{
    struct config_block *blocks =
        joined(memory, over->blocks, over->n_blocks, NULL, 0, sizeof(*blocks));
    struct config result = *over;
    for (uint32_t i = 0; i < over->n_blocks; i++) {
        struct config_process *process = &blocks[i].process;
        bool is_new = false;
        if (process->number == 0) {
            continue;
        }
        uint32_t number = config_process_number(under, blocks[i].role, process, &is_new);
        // Kustomize can move all objects into the namespace of the overlay.
        if (is_new) {
            process->namespace_name = "";
            number = config_process_number(under, blocks[i].role, process, &is_new);
        }
        bool is_patch = over->kubernetes_hint == CONFIG_HINT_MANIFEST &&
                        process->kind != CONFIG_PROCESS_STARTED;
        process->number = !is_new ? number : is_patch ? 0 : number + process->number;
    }
    result.blocks = blocks;
    return result;
}

static void merge_pods(struct config *all, const struct config *over)
{
    if (over->masters != 0 && (!over->has_default_masters || all->masters == 0)) {
        all->masters = over->masters;
        all->masters_place = over->masters_place;
    }
    if (over->workers != 0 && (!over->has_default_workers || all->workers == 0)) {
        all->workers = over->workers;
        all->workers_place = over->workers_place;
    }
    if (over->process_namespace != CONFIG_NAMESPACE_UNSET) {
        all->process_namespace = over->process_namespace;
        all->namespace_place = over->namespace_place;
    }
    config_grace_merge(&all->grace, over->grace);
}

static void merge_restart(struct config_restart *all, const struct config_restart *over,
                          const char *path)
{
    if (over->kind != CONFIG_RESTART_UNKNOWN &&
        (!over->is_default || all->kind == CONFIG_RESTART_UNKNOWN)) {
        *all = *over;
        all->file = path;
    }
}

struct config config_merge(struct scenario_memory *memory, const struct config *under,
                           const struct config *over)
{
    const struct config numbered = renumbered(memory, under, over);
    struct config all = *under;
    over = &numbered;
    struct config_block *blocks = merge_blocks(memory, &all, under, over);
    merge_settings(memory, &all, under, over);
    config_mark_equal_processes(memory, &all, blocks);
    merge_later_keys(memory, &all, under, over);
    all.allowances = joined(memory, under->allowances, under->n_allowances, over->allowances,
                            over->n_allowances, sizeof(*all.allowances));
    all.n_allowances += over->n_allowances;
    config_merge_releases(memory, &all, under, over);
    // A patch without a job does not turn an application into a session.
    if (under->mode == CONFIG_MODE_UNKNOWN || over->mode == CONFIG_MODE_APPLICATION ||
        (over->mode != CONFIG_MODE_UNKNOWN &&
         config_find(over, CONFIG_ALL, CONFIG_TARGET) != NULL)) {
        all.mode = over->mode;
    }
    merge_pods(&all, over);
    merge_restart(&all.restart, &over->restart, over->path);
    merge_restart(&all.worker_restart, &over->worker_restart, over->path);
    all.unread = over->unread != NULL ? over->unread : under->unread;
    all.kubernetes_hint = joined_hint(under, over);
    all.script = over->script.text != NULL ? over->script : under->script;
    all.unread_sql = config_merge_unread(memory, &under->unread_sql, &over->unread_sql);
    all.cdc_pipeline = over->cdc_pipeline.line != 0 ? over->cdc_pipeline : under->cdc_pipeline;
    all.streams = under->streams || over->streams;
    if (under->jobmanager.kind == CONFIG_WORKLOAD_NONE) {
        all.jobmanager = over->jobmanager;
        all.taskmanager = over->taskmanager;
    }
    // Helm values still lack their chart's templates, and patches their manifest.
    all.is_fragment =
        under->is_fragment && under->n_blocks > 0 && (over->is_fragment || over->n_blocks == 0);
    return all;
}

static bool has_process(const struct config *config, const struct config_block *block)
{
    bool is_new = false;
    (void)config_process_number(config, block->role, &block->process, &is_new);
    return !is_new;
}

// The overlay without what it sets for the processes of the other clusters in the file of `under`.
static struct config part_for(struct scenario_memory *memory, const struct config *under,
                              const struct config *over)
{
    struct config part = *over;
    struct config_block *blocks =
        joined(memory, over->blocks, over->n_blocks, NULL, 0, sizeof(*blocks));
    struct config_setting *settings =
        joined(memory, over->settings, over->n_settings, NULL, 0, sizeof(*settings));
    uint32_t *indices =
        scenario_allocate_array(memory, (size_t)over->n_blocks + 1, sizeof(*indices));
    bool has_master = false;
    part.n_blocks = part.n_settings = 0;
    for (uint32_t i = 0; i < over->n_blocks; i++) {
        const struct config_block *block = &over->blocks[i];
        const bool is_foreign = block->process.number != 0 && !has_process(under, block) &&
                                (has_process(under->whole, block) ||
                                 !config_namespaces_meet(block->process.namespace_name,
                                                         under->jobmanager.namespace_name));
        indices[i] = is_foreign ? UINT32_MAX : part.n_blocks;
        if (!is_foreign) {
            blocks[part.n_blocks++] = *block;
            has_master = has_master || block->role == CONFIG_MASTER;
        }
    }
    for (uint32_t i = 0; i < over->n_settings; i++) {
        if (indices[over->settings[i].block] != UINT32_MAX) {
            settings[part.n_settings] = over->settings[i];
            settings[part.n_settings++].block = indices[over->settings[i].block];
        }
    }
    if (!has_master && config_has_role(over, CONFIG_MASTER)) {
        part.mode = CONFIG_MODE_UNKNOWN;
        part.masters = 0;
        part.process_namespace = CONFIG_NAMESPACE_UNSET;
        part.grace = (struct config_grace){0};
        part.restart = (struct config_restart){.kind = CONFIG_RESTART_UNKNOWN};
    }
    if (!config_has_role(&(struct config){.blocks = blocks, .n_blocks = part.n_blocks},
                         CONFIG_WORKERS)) {
        part.worker_restart = (struct config_restart){.kind = CONFIG_RESTART_UNKNOWN};
    }
    part.blocks = blocks;
    part.settings = settings;
    part.releases = config_releases_for(memory, under, over);
    return part;
}

static bool applies(const struct config_file *file, const struct config *under,
                    const struct config_file *overlay, const struct config *over)
{
    if (over->session != NULL && under->name[0] != '\0') {
        return strcmp(over->session, under->name) == 0;
    }
    return over->is_unnamed || strcmp(over->name, under->name) == 0 ||
           ((file->n_configs == 1 || under->whole != NULL) && overlay->n_configs == 1) ||
           (under->whole != NULL && strcmp(over->name, under->whole->name) == 0);
}

static struct config_client client_of(const struct config *config)
{
    const struct config_setting *target = config_find(config, CONFIG_CLIENT, CONFIG_TARGET);
    struct config_client client = {
        .has_yarn_id = config_find(config, CONFIG_CLIENT, "yarn.application.id") != NULL};
    if (contains(config->later_keys, config->n_later_keys, CONFIG_TARGET)) {
        client.target = "${" CONFIG_TARGET "}";
    } else if (target != NULL && !config_block_is_command(&config->blocks[target->block])) {
        client.target = target->value;
    }
    return client;
}

// A client chooses the parser of its arguments after it has loaded its configuration file.
static const struct config_file *read_above(const struct config_file *file,
                                            struct scenario_memory *memory,
                                            const struct config_file *overlay)
{
    struct config_client client = {0};
    for (uint32_t i = 0; overlay->has_client && i < file->n_configs; i++) {
        struct config_client own = client_of(&file->configs[i]);
        bool is_same = own.has_yarn_id == client.has_yarn_id &&
                       strcmp(own.target != NULL ? own.target : "",
                              client.target != NULL ? client.target : "") == 0;
        client = i == 0 || is_same ? own : (struct config_client){"${" CONFIG_TARGET "}", false};
    }
    if (client.target == NULL && !client.has_yarn_id) {
        return overlay;
    }
    struct config_file *again = scenario_allocate(memory, sizeof(*again));
    (void)config_parse_above(again, memory, overlay, client); // the caller reports its problems
    struct config *configs =
        joined(memory, again->configs, again->n_configs, NULL, 0, sizeof(*configs));
    for (uint32_t i = 0; i < again->n_configs; i++) {
        configs[i].path = overlay->path; // its address identifies the layer
    }
    again->configs = configs;
    return again;
}

// The last value of each option counts, so most jobs of a long script need no merge.
static struct config merge_jobs(struct scenario_memory *memory, const struct config_file *script)
{
    struct config all = script->configs[script->n_configs - 1];
    for (uint32_t k = script->n_configs; k-- > 0;) {
        const struct config *job = &script->configs[k];
        for (uint32_t i = 0; i < job->n_settings; i++) {
            if (config_find(&all, CONFIG_ALL, job->settings[i].key) == NULL &&
                !contains(all.later_keys, all.n_later_keys, job->settings[i].key)) {
                all = config_merge(memory, job, &all);
            }
        }
    }
    // Each job has all comments of the script.
    all.allowances = script->configs[0].allowances;
    all.n_allowances = script->configs[0].n_allowances;
    return all;
}

static void follow_script(struct config_script *script, const struct config_script *previous)
{
    if (script->second_job_line == 0) {
        script->path = previous->path;
        script->second_job_line = previous->second_job_line;
        script->has_branches = previous->has_branches;
    }
    script->previous = previous;
}

bool config_overlay(struct config_file *file, struct scenario_memory *memory,
                    const struct config_file *overlay, const char *path, bool is_last)
{
    struct config *configs =
        joined(memory, file->configs, file->n_configs, NULL, 0, sizeof(*configs));
    const char *copy = scenario_copy_text(memory, path);
    bool is_used = false;
    overlay = file->last_overlay = read_above(file, memory, overlay);
    struct config_file merged = *overlay;
    struct config jobs;
    if (overlay->n_configs > 0 && overlay->configs[0].script.text != NULL) {
        jobs = merge_jobs(memory, overlay);
        // Scripts name no cluster, so all clusters have the same ones.
        if (file->n_configs > 0 && file->configs[0].script.text != NULL) {
            follow_script(&jobs.script, &file->configs[0].script);
        }
        merged.configs = &jobs;
        merged.n_configs = 1;
        overlay = &merged;
    } else if (overlay->n_configs > 0 && overlay->configs[0].whole != NULL) {
        // The file below decides which cluster each process is in.
        jobs = *overlay->configs[0].whole;
        jobs.path = overlay->configs[0].path;
        jobs.allowances = overlay->configs[0].allowances;
        jobs.n_allowances = overlay->configs[0].n_allowances;
        merged.configs = &jobs;
        merged.n_configs = 1;
        overlay = &merged;
    }
    for (uint32_t i = 0; i < file->n_configs; i++) {
        struct config *config = &configs[i];
        for (uint32_t k = 0; k < overlay->n_configs; k++) {
            if (applies(file, config, overlay, &overlay->configs[k])) {
                const struct config over = config->whole != NULL
                                               ? part_for(memory, config, &overlay->configs[k])
                                               : overlay->configs[k];
                *config = config_merge(memory, config, &over);
                is_used = is_used || over.n_blocks > 0 || overlay->configs[k].n_blocks == 0;
            }
        }
        config->overlays =
            joined(memory, config->overlays, config->n_overlays, &copy, 1, sizeof(copy));
        config->n_overlays++;
    }
    if (is_last && file->n_configs > 0 && configs[0].script.text != NULL) {
        config_sql_find_tables(memory, &configs[0].script);
        for (uint32_t i = 1; i < file->n_configs; i++) {
            configs[i].script = configs[0].script;
        }
    }
    file->configs = configs;
    return is_used;
}

int config_file_overlay(struct config_file *file, const struct config_file *overlay,
                        const char *path)
{
    struct scenario_memory *memory = file->memory;
    if (setjmp(memory->out) != 0) {
        return CONFIG_ENOMEM;
    }
    return config_overlay(file, memory, overlay, path, true) ? CONFIG_OK : CONFIG_INVALID;
}

int config_file_join(struct config_file *file, const struct config *session,
                     const struct config *job, const struct config **joined_config)
{
    struct scenario_memory *memory = file->memory;
    if (setjmp(memory->out) != 0) {
        return CONFIG_ENOMEM;
    }
    struct config *all = scenario_allocate(memory, sizeof(*all));
    *all = config_merge(memory, session, job);
    struct config_block *blocks =
        joined(memory, all->blocks, all->n_blocks, NULL, 0, sizeof(*blocks));
    for (uint32_t i = 0; i < session->n_blocks; i++) {
        blocks[i].file = blocks[i].file != NULL ? blocks[i].file : session->path;
    }
    all->blocks = blocks;
    all->path = job->path;
    all->name = job->name;
    *joined_config = all;
    return CONFIG_OK;
}
