// SPDX-License-Identifier: GPL-3.0-or-later
//
// --vary PATH=V1,V2: each is a small document of its own, so that a message can point into it.
#include <string.h>

#include "loader/sweep/parts.h"
#include "loader/vocabulary.h"

#define NAME "--vary"

static void add_member(struct scenario_node *map, const char *key, struct scenario_node *node)
{
    node->key = key;
    node->key_place = node->place;
    scenario_node_append(map, node);
}

static void add_text(struct scenario_loader *loader, struct scenario_node *map, const char *key,
                     const char *text)
{
    struct scenario_node *node =
        scenario_node_new(loader, SCENARIO_NODE_SCALAR, SCENARIO_OVERRIDE, map->place);
    node->text = text;
    node->plain = true;
    add_member(map, key, node);
}

// The parser sees spaces in place of the path, and brackets in place of '=' and of a last space.
static struct scenario_node *parse_values(struct scenario_loader *loader,
                                          struct scenario_file *file, size_t path_size)
{
    char *parsed = scenario_copy(&loader->memory, file->text, file->size);
    memset(parsed, ' ', path_size);
    parsed[path_size] = '[';
    parsed[file->size - 1] = ']';
    file->parsed = parsed;
    return scenario_tree_parse(loader, file, SCENARIO_OVERRIDE, SCENARIO_TREE_VALUE);
}

// Returns an item of `axes`, or NULL after an error.
static struct scenario_node *parse_axis(struct scenario_loader *loader, const char *given)
{
    const char *text = scenario_print(&loader->memory, "%s ", given);
    struct scenario_file *file = scenario_file_text(loader, NAME, "", text, strlen(text));
    const struct scenario_place place = {file, 1, 1};
    const size_t path_size = strcspn(file->text, "=");
    file->is_argument = true;
    if (path_size == 0 || path_size + 2 >= file->size || strchr(file->text, '\n') != NULL) {
        scenario_error(loader, place, "expected KEY=V1,V2,... such as min-pause=10s,1min");
        return NULL;
    }
    struct scenario_node *values = parse_values(loader, file, path_size);
    if (values == NULL) {
        scenario_error(
            loader, scenario_file_place(file),
            "expected KEY=V1,V2,... with no empty value, and with each bracket and quote closed");
        return NULL;
    }
    const char *path = scenario_copy(&loader->memory, file->text, path_size);
    const char *name = scenario_option_short_name(path);
    struct scenario_node *axis =
        scenario_node_new(loader, SCENARIO_NODE_MAP, SCENARIO_OVERRIDE, place);
    if (name != NULL) {
        add_text(loader, axis, "name", name);
    }
    add_text(loader, axis, "path", path);
    add_member(axis, "values", values);
    return axis;
}

// The fixes can change whether values fit together, so only what fails before that check counts.
static void check_point(struct sweep_reader *reader, const uint32_t *values)
{
    struct scenario_loader *loader = &reader->loader;
    struct scenario scenario;
    if (sweep_load(reader, sweep_select_point(reader, values), NULL, NULL, &scenario) ==
        SCENARIO_ENOMEM) {
        scenario_release(&scenario);
        scenario_out_of_memory(&loader->memory);
    }
    loader->memory.cleanup = sweep_release_scenario;
    loader->memory.cleanup_context = &scenario;
    const struct scenario_loader *own = scenario.memory;
    for (uint32_t i = 0; !own->is_bound && i < scenario.n_errors; i++) {
        if (strcmp(scenario.errors[i].file, NAME) == 0) {
            scenario_error_take(loader, &scenario.errors[i], false);
        }
    }
    loader->memory.cleanup = NULL;
    scenario_release(&scenario);
}

void sweep_check_varied(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    struct scenario_node *axes =
        scenario_node_new(loader, SCENARIO_NODE_LIST, SCENARIO_OVERRIDE, scenario_no_place());
    for (uint32_t i = 0; i < reader->flags.n_varied; i++) {
        struct scenario_node *axis = parse_axis(loader, reader->flags.varied[i]);
        if (axis != NULL) {
            scenario_node_append(axes, axis);
        }
    }
    sweep_read_axes(reader, axes);
    if (loader->errors_total == 0) {
        sweep_type_axes(reader);
    }
    if (loader->errors_total == 0) {
        sweep_publish_axes(reader);
    }
    // Each value is tried with the first values of the other axes.
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        uint32_t values[SCENARIO_SWEEP_AXES_MAX] = {0};
        for (values[a] = a > 0 ? 1 : 0;
             values[a] < reader->axes[a].n_values && loader->errors_total == 0; values[a]++) {
            check_point(reader, values);
        }
    }
}
