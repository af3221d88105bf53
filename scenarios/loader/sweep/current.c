// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings that all points of a sweep share, and the points that have the scenario's own
// values.
#include <string.h>

#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/redact.h"
#include "scenarios/loader/sweep/parts.h"

enum { FIXES_APPLIED, FIXES_NONE }; // the values of their axis

// --- `set` and `fixes` ---------------------------------------------------------------------------

static void release_text(void *text)
{
    results_text_release(text);
}

const char *sweep_redact(struct scenario_memory *memory, const char *set)
{
    struct results_text text = {0};
    scenario_set_redact(&text, set);
    memory->cleanup = release_text;
    memory->cleanup_context = &text;
    const char *copy = scenario_copy(memory, text.data, text.size);
    memory->cleanup = NULL;
    memory->cleanup_context = NULL;
    results_text_release(&text);
    return copy;
}

void sweep_settings_add(struct sweep_reader *reader, struct sweep_settings *settings,
                        const char *path, const struct scenario_node *node)
{
    struct scenario_memory *memory = &reader->loader.memory;
    struct scenario_change *change = scenario_allocate(memory, sizeof(*change));
    *change = (struct scenario_change){path, node->key_place, node};
    if (scenario_change_check(&reader->loader, change)) {
        settings->changes[settings->count] = change;
        settings->sets[settings->count++] =
            sweep_redact(memory, scenario_print(memory, "%s=%s", path,
                                                scenario_node_text(&reader->loader, node)));
    }
}

const char *const *sweep_sets_with(struct sweep_reader *reader, const char *const *sets,
                                   uint32_t count, const char *last)
{
    const char **all = scenario_allocate_array(&reader->loader.memory, count + 1, sizeof(*all));
    for (uint32_t i = 0; i < count; i++) {
        all[i] = sets[i];
    }
    all[count] = last;
    return all;
}

static void read_map(struct sweep_reader *reader, const char *key, struct sweep_settings *settings)
{
    const struct scenario_node *map = scenario_node_find(reader->root, key);
    if (map == NULL) {
        return;
    }
    if (map->kind != SCENARIO_NODE_MAP || map->count > SCENARIO_SWEEP_SETTINGS_MAX) {
        scenario_error(&reader->loader, map->place,
                       "%s must be a map of at most %u paths and values, such as "
                       "{cluster.workers: 50}",
                       key, SCENARIO_SWEEP_SETTINGS_MAX);
        return;
    }
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        const char *path = sweep_full_path(reader, node->key, node->key_place);
        if (path != NULL) {
            sweep_settings_add(reader, settings, path, node);
        }
    }
}

void sweep_read_settings(struct sweep_reader *reader)
{
    const struct scenario_node *fixes = scenario_node_find(reader->root, "fixes");
    read_map(reader, "set", &reader->settings);
    read_map(reader, "fixes", &reader->fixes);
    if (fixes != NULL && reader->sweep->replications.tuning == 0) {
        scenario_error(&reader->loader, fixes->key_place,
                       "'fixes' needs 'tune: true'; without it, use 'set'");
    }
}

// --- the current values --------------------------------------------------------------------------

// Returns whether the scenario is valid. It must be passed to `finish` in both cases.
static bool load(struct sweep_reader *reader, bool with_fixes, struct scenario *scenario)
{
    const char *failure_set = sweep_failure_set(reader, NULL, with_fixes);
    int status = sweep_load_current(reader, with_fixes, failure_set, scenario);
    if (status == SCENARIO_ENOMEM) {
        scenario_release(scenario);
        scenario_out_of_memory(&reader->loader.memory);
    }
    reader->loader.memory.cleanup = sweep_release_scenario;
    reader->loader.memory.cleanup_context = scenario;
    return status == SCENARIO_OK;
}

static void finish(struct sweep_reader *reader, struct scenario *scenario)
{
    reader->loader.memory.cleanup = NULL;
    scenario_release(scenario);
}

// The scenario's value at the path of an axis, or NULL.
static const struct scenario_node *current_value(struct sweep_reader *reader,
                                                 const struct scenario *scenario,
                                                 const struct sweep_axis *axis)
{
    struct scenario_memory *memory = &reader->loader.memory;
    const char *key = scenario_flink_key_of_path(axis->path);
    const char *path = key != NULL ? scenario_print(memory, "config.%s", key)
                       : strcmp(axis->path, "storage") == 0 ? "storage.profile"
                                                            : axis->path;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strcmp(value->path, path) == 0 && strchr("{[", value->value[0]) == NULL) {
            struct scenario_node *node = scenario_node_new(&reader->loader, SCENARIO_NODE_SCALAR,
                                                           SCENARIO_OVERRIDE, axis->path_place);
            node->text = scenario_copy_text(memory, value->value);
            node->plain = true;
            return node;
        }
    }
    return NULL;
}

// Adds the scenario's values to the axes and stores their indices. Returns whether all were found.
static bool add_values(struct sweep_reader *reader, bool with_fixes, uint32_t *indices)
{
    const struct scenario_node *nodes[SCENARIO_SWEEP_AXES_MAX] = {NULL};
    struct scenario scenario;
    bool is_valid = load(reader, with_fixes, &scenario);
    bool has_all = true;
    for (uint32_t a = 0; is_valid && a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        if (sweep_axis_changes(axis) == 1 && !axis->sampled) {
            nodes[a] = current_value(reader, &scenario, axis);
        }
    }
    finish(reader, &scenario);
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        has_all = has_all && nodes[a] != NULL;
        if (nodes[a] != NULL) {
            indices[a] = sweep_value_find(reader, &reader->axes[a], nodes[a]);
        }
    }
    return has_all;
}

static void add_fixes_axis(struct sweep_reader *reader, bool has_unfixed)
{
    static const char *const labels[] = {[FIXES_APPLIED] = "applied", [FIXES_NONE] = "none"};
    const struct scenario_node *map = scenario_node_find(reader->root, "fixes");
    struct sweep_axis *axis = sweep_axis_append(reader, map->key_place);
    if (axis == NULL) {
        return;
    }
    *axis = (struct sweep_axis){.map = map,
                                .name = SCENARIO_SWEEP_FIXES_AXIS,
                                .path = SCENARIO_SWEEP_FIXES_AXIS,
                                .fixes = true,
                                .n_listed = 1};
    for (uint32_t i = 0; i < (has_unfixed ? 2 : 1); i++) {
        struct sweep_value *value = sweep_value_add(reader, axis, map, labels[i]);
        value->text = value->written = labels[i];
    }
}

void sweep_add_current(struct sweep_reader *reader)
{
    uint32_t *indices = scenario_allocate_array(&reader->loader.memory, SCENARIO_SWEEP_AXES_MAX + 1,
                                                sizeof(*indices));
    sweep_type_axes(reader);
    (void)add_values(reader, true, indices);
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        reader->axes[a].n_listed = reader->axes[a].n_values;
    }
    if (reader->fixes.count == 0) {
        return;
    }
    if (add_values(reader, false, indices)) {
        indices[reader->n_axes] = FIXES_NONE;
        reader->unfixed = indices;
    }
    add_fixes_axis(reader, reader->unfixed != NULL);
}

static const char *find_own_value(struct sweep_reader *reader, bool with_fixes)
{
    const struct sweep_axis *axis = &reader->axes[0];
    struct scenario scenario;
    const struct scenario_node *node =
        load(reader, with_fixes, &scenario) ? current_value(reader, &scenario, axis) : NULL;
    finish(reader, &scenario);
    for (uint32_t i = 0; node != NULL && i < axis->n_values; i++) {
        const struct sweep_value *value = &axis->values[i];
        struct sweep_quantity own = sweep_quantity_parse(node->text);
        if (strcmp(value->text, node->text) == 0 ||
            (own.unit != SWEEP_UNIT_TEXT && own.unit == value->quantity.unit &&
             own.number == value->quantity.number)) {
            return value->text;
        }
    }
    return NULL;
}

void sweep_find_own_values(struct sweep_reader *reader)
{
    reader->sweep->current_value = find_own_value(reader, false);
    reader->sweep->fixed_value = find_own_value(reader, true);
}

// --- the current points --------------------------------------------------------------------------

static uint32_t find_point(struct sweep_reader *reader, bool with_fixes,
                           char key[SCENARIO_SWEEP_KEY_SIZE])
{
    const struct scenario_sweep *sweep = reader->sweep;
    struct scenario scenario;
    key[0] = '\0';
    if (load(reader, with_fixes, &scenario) && reader->n_trees == 1) {
        scenario_point_key(scenario.canonical, key);
    }
    finish(reader, &scenario);
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        if (strcmp(sweep->points[i].key, key) == 0) {
            return i;
        }
    }
    return SCENARIO_SWEEP_NO_POINT;
}

void sweep_find_current(struct sweep_reader *reader)
{
    struct scenario_sweep *sweep = reader->sweep;
    char fixed_key[SCENARIO_SWEEP_KEY_SIZE];
    sweep->sets = reader->settings.sets;
    sweep->n_sets = reader->settings.count;
    const char *failure_set = sweep_failure_set(reader, NULL, false);
    if (failure_set != NULL) {
        sweep->sets = sweep_sets_with(reader, sweep->sets, sweep->n_sets++, failure_set);
    }
    sweep->fixes = reader->fixes.sets;
    sweep->n_fixes = reader->fixes.count;
    sweep->current_point = find_point(reader, false, sweep->current_key);
    sweep->fixed_point =
        sweep->n_fixes > 0 ? find_point(reader, true, fixed_key) : sweep->current_point;
    if (sweep->replications.is_stepwise && sweep->fixed_point == SCENARIO_SWEEP_NO_POINT) {
        scenario_error(&reader->loader,
                       scenario_node_find(reader->root, "one-at-a-time")->key_place,
                       "'one-at-a-time' starts from the scenario's own values, but an axis lacks "
                       "its value; add that value, or remove this key");
    }
}
