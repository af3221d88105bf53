// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink configurations in a sweep: the axis `config-file`, and --config.
#define _POSIX_C_SOURCE 200809L
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "loader/sweep/parts.h"

#define LABEL_SIZE 256u

// --- paths ---------------------------------------------------------------------------------------

// The length of "FILE" in "FILE#NAME".
static size_t file_size(const char *text)
{
    const char *mark = strrchr(text, '#');
    return mark != NULL && mark != text && strchr(mark, '/') == NULL ? (size_t)(mark - text)
                                                                     : strlen(text);
}

// A scenario resolves the path from its own folder, as it does in the command of a point.
static const char *path_for_scenario(struct sweep_reader *reader, const char *written)
{
    struct scenario_loader *loader = &reader->loader;
    const char *path = scenario_path_join(loader, reader->file, written);
    char current[PATH_MAX];
    if (path[0] == '/' || util_is_url(path)) {
        return path;
    }
    if (reader->sweep->scenario[0] != '\0') {
        const char *folder = reader->trees[0].folder;
        // For a missing file, the scenario would try the shortened path in the current folder.
        if (folder[0] == '\0' ||
            (strncmp(path, folder, strlen(folder)) == 0 &&
             access(scenario_copy(&loader->memory, path, file_size(path)), F_OK) == 0)) {
            return path + strlen(folder);
        }
    }
    return getcwd(current, sizeof(current)) != NULL
               ? scenario_path_tidy(loader, scenario_print(&loader->memory, "%s/%s", current, path))
               : path;
}

const struct scenario_node *sweep_config_node(struct sweep_reader *reader,
                                              const struct scenario_node *node)
{
    if (!scenario_config_file_is_valid(node)) {
        scenario_error(&reader->loader, node->place,
                       "expected the path of a Flink configuration, or a list of that path and its "
                       "overlays, found %s",
                       scenario_node_kind_text(node));
        return node;
    }
    struct scenario_node *copy = scenario_node_copy(&reader->loader, node, NULL, NULL);
    for (struct scenario_node *item = copy->first != NULL ? copy->first : copy; item != NULL;
         item = item->next) {
        item->text = path_for_scenario(reader, item->text);
    }
    return copy;
}

void sweep_add_given_config(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    struct sweep_settings *settings = &reader->settings;
    const struct sweep_settings written = *settings;
    struct scenario_place place = scenario_file_place(reader->file);
    if (reader->flags.n_config_paths == 0) {
        return;
    }
    struct scenario_node *list =
        scenario_node_new(loader, SCENARIO_NODE_LIST, SCENARIO_OVERRIDE, place);
    for (uint32_t i = 0; i < reader->flags.n_config_paths; i++) {
        struct scenario_node *item =
            scenario_node_new(loader, SCENARIO_NODE_SCALAR, SCENARIO_OVERRIDE, place);
        item->text = scenario_copy_text(&loader->memory, reader->flags.config_paths[i]);
        item->key_place = list->key_place = place;
        scenario_node_append(list, item);
    }
    settings->count = 0;
    sweep_settings_add(reader, settings, SCENARIO_SWEEP_CONFIG_AXIS,
                       sweep_config_node(reader, list->count > 1 ? list : list->first));
    for (uint32_t i = 0; i < written.count; i++) {
        if (strcmp(written.changes[i]->path, SCENARIO_SWEEP_CONFIG_AXIS) != 0) {
            settings->changes[settings->count] = written.changes[i];
            settings->sets[settings->count++] = written.sets[i];
        }
    }
}

// --- labels --------------------------------------------------------------------------------------

// From the shortest to the longest: "b", "a/b", "b.yaml", "x/a/b.yaml".
enum label_form { LABEL_STEM, LABEL_FOLDER, LABEL_NAME, LABEL_PATH };

// The start of the name that ends at `end`.
static const char *name_start(const char *path, const char *end)
{
    while (end > path && end[-1] != '/') {
        end--;
    }
    return end;
}

static void append_label(const char *path, enum label_form form, char label[LABEL_SIZE])
{
    const char *cluster = path + file_size(path);
    const char *start = name_start(path, cluster);
    const char *end = cluster;
    size_t size = strlen(label);
    for (const char *at = start + 1; form <= LABEL_FOLDER && at < cluster; at++) {
        end = *at == '.' ? at : end;
    }
    if (form == LABEL_PATH) {
        start = path;
    } else if (form == LABEL_FOLDER && start > path) {
        start = name_start(path, start - 1);
    }
    (void)snprintf(label + size, LABEL_SIZE - size, "%s%.*s%s%s", size > 0 ? "+" : "",
                   (int)(end - start), start, *cluster != '\0' ? "-" : "",
                   *cluster != '\0' ? cluster + 1 : "");
}

static void write_label(const struct scenario_node *node, enum label_form form,
                        char label[LABEL_SIZE])
{
    label[0] = '\0';
    if (node->kind == SCENARIO_NODE_SCALAR) {
        append_label(node->text, form, label);
    }
    for (const struct scenario_node *item = node->first; item != NULL; item = item->next) {
        append_label(item->text, form, label);
    }
}

static bool is_shared(const struct sweep_axis *axis, const struct sweep_value *value,
                      enum label_form form, const char *label)
{
    for (uint32_t i = 0; i < axis->n_values; i++) {
        char other[LABEL_SIZE];
        write_label(axis->values[i].node, form, other);
        if (&axis->values[i] != value && strcmp(other, label) == 0) {
            return true;
        }
    }
    return false;
}

const char *sweep_config_label(struct sweep_reader *reader, const struct sweep_axis *axis,
                               const struct sweep_value *value)
{
    char label[LABEL_SIZE];
    for (enum label_form form = LABEL_STEM; form <= LABEL_PATH; form++) {
        write_label(value->node, form, label);
        if (!is_shared(axis, value, form, label)) {
            break;
        }
    }
    return scenario_copy_text(&reader->loader.memory, label);
}
