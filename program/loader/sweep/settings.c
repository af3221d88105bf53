// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings that all points of a sweep share: `set`, --set and `fixes`.
#include <string.h>

#include "loader/redact.h"
#include "loader/sweep/parts.h"
#include "loader/vocabulary.h"

static void release_text(void *text)
{
    util_text_release(text);
}

const char *sweep_redact(struct scenario_memory *memory, const char *set)
{
    struct util_text text = {0};
    scenario_set_redact(&text, set);
    memory->cleanup = release_text;
    memory->cleanup_context = &text;
    const char *copy = scenario_copy(memory, text.data, text.size);
    memory->cleanup = NULL;
    memory->cleanup_context = NULL;
    util_text_release(&text);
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

static void add_node(struct sweep_reader *reader, struct sweep_settings *settings,
                     const struct scenario_node *node)
{
    if (node != NULL && settings->count >= SCENARIO_SWEEP_SETTINGS_MAX) {
        scenario_error(&reader->loader, node->key_place,
                       "a sweep can set at most %u paths; move some to the scenario",
                       SCENARIO_SWEEP_SETTINGS_MAX);
    } else if (node != NULL) {
        sweep_settings_add(reader, settings, scenario_full_name(SCENARIO_NAMES_PATH, node->key),
                           node);
    }
}

static void read_map(struct sweep_reader *reader, const struct scenario_node *map,
                     struct sweep_settings *settings)
{
    if (map == NULL) {
        return;
    }
    if (map->kind != SCENARIO_NODE_MAP || map->count > SCENARIO_SWEEP_SETTINGS_MAX) {
        scenario_error(&reader->loader, map->place,
                       "%s must be %sa map of at most %u paths and values, such as "
                       "{cluster.workers: 50}",
                       map->key, settings == &reader->fixes ? "'advised', or " : "",
                       SCENARIO_SWEEP_SETTINGS_MAX);
        return;
    }
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        add_node(reader, settings, node);
    }
}

// `own` is the file's map of fixes, or NULL.
static void check_advised(struct sweep_reader *reader, const struct scenario_node *own)
{
    const struct scenario_node *key = scenario_node_find(reader->root, "fixes");
    if (own != NULL) {
        scenario_error(
            &reader->loader, own->key_place,
            "the advised fixes would replace '%s'; remove this key, or do not ask for them",
            own->key);
    } else if (sweep_lists_axis(reader, "scenario") ||
               sweep_lists_axis(reader, SCENARIO_SWEEP_CONFIG_AXIS)) {
        scenario_error(&reader->loader, key != NULL ? key->key_place : reader->root->place,
                       "fixes are advised for one job and one configuration, but an axis varies "
                       "these; remove %s",
                       key != NULL ? "this key" : "--fixes");
    }
}

static void read_fixes(struct sweep_reader *reader)
{
    struct scenario_sweep *sweep = reader->sweep;
    const struct scenario_node *fixes = scenario_node_find(reader->root, "fixes");
    const bool has_key =
        fixes != NULL && fixes->kind == SCENARIO_NODE_SCALAR && strcmp(fixes->text, "advised") == 0;
    sweep->is_advised = has_key || reader->flags.is_advised;
    sweep->adds_current = sweep->is_advised || sweep->replications.tuning > 0;
    if (sweep->is_advised) {
        check_advised(reader, has_key ? NULL : fixes);
        fixes = reader->plan != reader->root ? scenario_node_find(reader->plan, "fixes") : NULL;
    } else if (fixes != NULL && fixes->kind == SCENARIO_NODE_MAP && !sweep->adds_current) {
        scenario_error(&reader->loader, fixes->key_place,
                       "'fixes' needs 'tune: true'; without it, use 'set'");
    }
    read_map(reader, fixes, &reader->fixes);
}

// A later setting replaces an earlier one, so what is only assumed comes first.
void sweep_read_settings(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    if (reader->assumes_flink) {
        add_node(reader, &reader->settings, scenario_set_parse(loader, "", "profile=flink-1.20"));
        scenario_warning(loader, scenario_no_place(),
                         "the scenario has no 'profile', so Flink 1.20 is assumed");
    }
    if (reader->plan != reader->root) {
        read_map(reader, scenario_node_find(reader->plan, "set"), &reader->settings);
    }
    read_map(reader, scenario_node_find(reader->root, "set"), &reader->settings);
    for (uint32_t i = 0; i < reader->flags.n_sets; i++) {
        add_node(reader, &reader->settings, scenario_set_parse(loader, "", reader->flags.sets[i]));
    }
    read_fixes(reader);
}
