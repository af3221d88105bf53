// SPDX-License-Identifier: GPL-3.0-or-later
//
// The `reasons` of a sweep's fixes. An option takes its value from `fixes`, so that an edited file
// cannot print one value and simulate another.
#include <string.h>

#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/sweep/parts.h"

static const char *canonical_key(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    return row != NULL ? row->option.key : key;
}

static bool sets_option(const struct scenario_change *change, const char *key)
{
    const char *path = change->path;
    path += strncmp(path, "config.", strlen("config.")) == 0 ? strlen("config.") : 0;
    return strcmp(canonical_key(path), canonical_key(key)) == 0;
}

// The value that `fixes` gives an option, without secrets; or NULL.
static const char *fixed_value(struct sweep_reader *reader, const char *key)
{
    struct scenario_memory *memory = &reader->loader.memory;
    const char *value = NULL;
    for (uint32_t i = 0; i < reader->fixes.count; i++) {
        const struct scenario_change *change = reader->fixes.changes[i];
        if (sets_option(change, key)) {
            // The stored override is YAML, which may have quotes.
            const char *set =
                change->value->kind != SCENARIO_NODE_SCALAR
                    ? reader->fixes.sets[i]
                    : sweep_redact(memory, scenario_print(memory, "%s=%s", change->path,
                                                          change->value->text));
            value = strchr(set, '=') + 1;
        }
    }
    return value;
}

static unsigned read_readers(struct sweep_reader *reader, const struct scenario_node *map)
{
    static const char *const names[] = {SCENARIO_READER_NAMES};
    const size_t n = sizeof(names) / sizeof(names[0]);
    const char *word = sweep_text(reader, map, "for");
    unsigned readers = 0;
    while (word != NULL && (*word != '\0' || readers == 0)) {
        size_t size = strcspn(word, " ");
        size_t i = 0;
        while (i < n && (strlen(names[i]) != size || strncmp(names[i], word, size) != 0)) {
            i++;
        }
        if (i == n) {
            scenario_error(&reader->loader, scenario_node_find(map, "for")->place,
                           "expected any of jobmanager, taskmanager, client and job, separated by "
                           "spaces");
            break;
        }
        readers |= 1U << i;
        word += size + strspn(word + size, " ");
    }
    return readers;
}

// Returns false after an error.
static bool read_option(struct sweep_reader *reader, const struct scenario_node *map,
                        struct scenario_reason *reason)
{
    if (!sweep_check_keys(reader, SWEEP_OPTION, map) || sweep_text(reader, map, "key") == NULL) {
        return false;
    }
    const char *own = sweep_text(reader, map, "value");
    reason->key = sweep_text(reader, map, "key");
    reason->readers = read_readers(reader, map);
    reason->value = fixed_value(reader, reason->key);
    if ((own == NULL) == (reason->value == NULL)) {
        scenario_error(&reader->loader, map->place,
                       own == NULL ? "'fixes' does not set this option; remove it here too"
                                   : "'fixes' sets this option; remove 'value' here");
        return false;
    }
    // No value of an unknown option may reach the database, because it could be a secret.
    if (own != NULL && scenario_flink_keys_find(reason->key) == NULL && strcmp(own, "-Xrs") != 0) {
        scenario_error(&reader->loader, map->place,
                       "Recoup does not know this option; move its value to 'fixes'");
        return false;
    }
    reason->value = own != NULL ? own : reason->value;
    return true;
}

void sweep_read_reasons(struct sweep_reader *reader)
{
    const struct scenario_node *list = sweep_list(reader, reader->plan, "reasons");
    struct scenario_sweep *sweep = reader->sweep;
    uint32_t capacity = 1;
    uint32_t fix = 0;
    if (list == NULL) {
        return;
    }
    for (const struct scenario_node *map = list->first; map != NULL; map = map->next) {
        const struct scenario_node *options = scenario_node_find(map, "options");
        capacity += options != NULL ? options->count : 0;
    }
    struct scenario_reason *reasons =
        scenario_allocate_array(&reader->loader.memory, capacity, sizeof(*reasons));
    sweep->reasons = reasons;
    for (const struct scenario_node *map = list->first; map != NULL; map = map->next, fix++) {
        if (!sweep_check_keys(reader, SWEEP_REASON, map)) {
            continue;
        }
        const struct scenario_node *options = sweep_list(reader, map, "options");
        const char *cost = sweep_text(reader, map, "cost");
        struct scenario_reason reason = {.fix = fix,
                                         .rule = sweep_text(reader, map, "rule"),
                                         .cost = cost != NULL ? cost : "",
                                         .warning = sweep_text(reader, map, "warning")};
        for (const struct scenario_node *option = options != NULL ? options->first : NULL;
             option != NULL; option = option->next) {
            if (read_option(reader, option, &reason)) {
                reasons[sweep->n_reasons++] = reason;
            }
        }
    }
}

bool sweep_is_about_advice(const struct sweep_reader *reader,
                           const struct scenario_message *message)
{
    for (uint32_t i = 0; message->file != NULL && i < reader->fixes.count; i++) {
        const struct scenario_change *change = reader->fixes.changes[i];
        const bool is_here = change->place.file != NULL && change->place.line == message->line &&
                             strcmp(change->place.file->name, message->file) == 0;
        for (uint32_t k = 0; is_here && k < reader->sweep->n_reasons; k++) {
            if (sets_option(change, reader->sweep->reasons[k].key)) {
                return true;
            }
        }
    }
    return false;
}
