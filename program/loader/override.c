// SPDX-License-Identifier: GPL-3.0-or-later
//
// --set PATH=VALUE, --fault '{...}' and --seed: changes of the tree before it is bound, so that
// they are typed and checked like the file itself.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "config/config.h"
#include "loader/flink_keys.h"
#include "loader/loader.h"
#include "loader/metrics.h"
#include "loader/old_keys.h"
#include "loader/vocabulary.h"
#include "util/names.h"

#define SEGMENTS_MAX 16u

struct path {
    struct scenario_loader *loader;
    struct scenario_place place; // of its first character
    const char *expected;        // what a wrong one should have been
    const char *segments[SEGMENTS_MAX];
    uint32_t offsets[SEGMENTS_MAX];
    uint32_t count;
    const struct scenario_short_name *short_name; // if it was written as one
};

static struct scenario_place place_at(const struct path *path, uint32_t offset)
{
    struct scenario_place place = path->place;
    place.column += path->short_name == NULL ? offset : 0;
    return place;
}

static struct scenario_place segment_place(const struct path *path, uint32_t i)
{
    return place_at(path, path->offsets[i]);
}

bool scenario_path_starts_with_key(const char *path)
{
    char first[SCENARIO_NAME_BYTES_MAX + 1];
    (void)snprintf(first, sizeof(first), "%.*s", (int)strcspn(path, "."), path);
    return scenario_options_find(SCENARIO_SECTION_ROOT, first) != NULL;
}

static bool is_bare_option(const char *path)
{
    return scenario_flink_keys_find(path) != NULL ||
           (!scenario_path_starts_with_key(path) && config_key_is_flink(path));
}

const char *scenario_path_option(const char *path)
{
    if (util_starts_with(path, "config.")) {
        return path + strlen("config.");
    }
    return is_bare_option(path) ? path : NULL;
}

bool scenario_path_is_secret(const char *path)
{
    const char *key = scenario_path_option(path);
    return key != NULL && scenario_key_is_secret(key);
}

// Whether the dot at `at` is inside the key that starts at `from`. Flink's keys have dots, and so
// do metrics such as lost-work.not-recorded.
static bool is_inside_key(const struct path *path, const char *text, size_t from, size_t at)
{
    if (path->count != 1 || strcmp(path->segments[0], "expect") != 0) {
        return path->count == 1 && strcmp(path->segments[0], "config") == 0;
    }
    size_t end = at + 1 + strcspn(text + at + 1, ".=");
    const char *longer = scenario_copy(&path->loader->memory, text + from, end - from);
    return scenario_metric_find(longer) != NULL;
}

// Splits at dots. "config." may be left out before a key of Flink.
static bool path_split(struct path *path, const char *text, size_t size)
{
    size_t from = 0;
    if (size > 0 && is_bare_option(scenario_copy(&path->loader->memory, text, size))) {
        path->segments[path->count++] = "config";
    }
    for (size_t i = 0; i <= size; i++) {
        if (i < size && (text[i] != '.' || is_inside_key(path, text, from, i))) {
            continue;
        }
        if (i == from || path->count == SEGMENTS_MAX) {
            scenario_error(path->loader, place_at(path, (uint32_t)from),
                           "expected %s such as cluster.workers or job.stages.scan.parallelism",
                           path->expected);
            return false;
        }
        path->offsets[path->count] = (uint32_t)from;
        path->segments[path->count++] = scenario_copy(&path->loader->memory, text + from, i - from);
        from = i + 1;
    }
    return true;
}

bool scenario_value_counts_path(const char *value, size_t offset)
{
    for (const char *at = strchr(value, '\n'); at != NULL; at = strchr(at + 1, '\n')) {
        const size_t indent = strspn(at + 1, " ");
        if (indent < offset && strchr("\r\n#", at[1 + indent]) == NULL) {
            return false;
        }
    }
    return true;
}

// The value behind '=', with places inside the whole text of the option.
static struct scenario_node *value_parse(struct scenario_loader *loader, const char *name,
                                         const struct scenario_file *shown, const char *folder,
                                         size_t offset)
{
    if (shown->size == offset) {
        scenario_error(loader, (struct scenario_place){shown, 1, (uint32_t)offset + 1},
                       "a value is missing here");
        return NULL;
    }
    // The parser sees blanks in the place of the path, so that columns are those of the option;
    // messages show the option as it was written (and know by the path what is secret).
    struct scenario_file *file = scenario_file_text(loader, name, folder, shown->text, shown->size);
    char *parsed = scenario_copy(&loader->memory, shown->text, shown->size);
    if (scenario_value_counts_path(shown->text + offset, offset)) {
        memset(parsed, ' ', offset);
    } else {
        // The value is YAML by itself, so its first line must begin in the first column too.
        const size_t size = strcspn(shown->text + offset, "\r\n");
        memcpy(parsed, shown->text + offset, size);
        memset(parsed + size, ' ', offset);
        file->first_line_shift = (uint32_t)offset;
    }
    file->parsed = parsed;
    return scenario_tree_parse(loader, file, SCENARIO_OVERRIDE, SCENARIO_TREE_VALUE);
}

// The item of a list that is called `name` or has that index; NULL after an error.
static struct scenario_node *list_item(const struct path *path, uint32_t i,
                                       struct scenario_node *list, struct scenario_node **before)
{
    const char *name = path->segments[i];
    struct scenario_nearest nearest;
    int64_t index = -1;
    int64_t at = 0;
    scenario_nearest_init(&nearest, name);
    if (scenario_units_integer(name, &index) != SCENARIO_UNITS_OK) {
        index = -1;
    }
    *before = NULL;
    for (struct scenario_node *item = list->first; item != NULL; item = item->next, at++) {
        const struct scenario_node *named = scenario_node_find(item, "name");
        const char *text = named != NULL && named->kind == SCENARIO_NODE_SCALAR ? named->text : "";
        if (at == index || (text[0] != '\0' && strcmp(text, name) == 0)) {
            return item;
        }
        scenario_nearest_offer(&nearest, text);
        *before = item;
    }
    if (index >= 0) {
        scenario_error(path->loader, segment_place(path, i), "no item %s; '%s' has %u", name,
                       i > 0 ? path->segments[i - 1] : "", (unsigned)list->count);
    } else {
        scenario_error(path->loader, segment_place(path, i), "'%s' has no item named '%s'%s",
                       i > 0 ? path->segments[i - 1] : "", scenario_quote(path->loader, name),
                       scenario_nearest_text(path->loader, &nearest));
    }
    return NULL;
}

static void replace_item(struct scenario_node *list, struct scenario_node *before,
                         struct scenario_node *item, struct scenario_node *value)
{
    value->next = item->next;
    if (before == NULL) {
        list->first = value;
    } else {
        before->next = value;
    }
    list->last = list->last == item ? value : list->last;
}

// A map to walk on in: the child of that key, made if there is none.
static struct scenario_node *map_child(const struct path *path, uint32_t i,
                                       struct scenario_node *map)
{
    struct scenario_node *child = scenario_node_find(map, path->segments[i]);
    const bool is_ha = strcmp(path->segments[0], "ha") == 0;
    bool shorthand = child != NULL && child->kind == SCENARIO_NODE_SCALAR && i == 0 &&
                     (is_ha || strcmp(path->segments[0], "storage") == 0);
    if (child != NULL && !shorthand) {
        return child;
    }
    struct scenario_node *made = scenario_node_new(path->loader, SCENARIO_NODE_MAP,
                                                   SCENARIO_OVERRIDE, segment_place(path, i));
    made->key = path->segments[i];
    made->key_place = segment_place(path, i);
    scenario_node_put(map, made);
    if (shorthand) {
        child->key = is_ha ? "type" : "profile";
        scenario_node_append(made, child);
    }
    return made;
}

static void put_value(const struct path *path, uint32_t i, struct scenario_node *map,
                      struct scenario_node *value)
{
    value->key = path->segments[i];
    value->key_place = segment_place(path, i);
    if (map->count >= SCENARIO_MAP_KEYS_MAX) {
        scenario_error(path->loader, value->key_place, "more than %u keys in one map",
                       SCENARIO_MAP_KEYS_MAX);
        return;
    }
    scenario_node_put(map, value);
}

// An input that is only the name of a stage stands for {from: NAME}.
static void expand_input(struct scenario_loader *loader, struct scenario_node *input)
{
    struct scenario_node *from = scenario_allocate_array(&loader->memory, 1, sizeof(*from));

    *from = *input;
    from->key = "from";
    from->key_place = input->place;
    from->next = NULL;
    input->kind = SCENARIO_NODE_MAP;
    scenario_node_append(input, from);
}

// NOLINTNEXTLINE(misc-no-recursion): the loader limits the depth
static void mark_as_set(struct scenario_node *node)
{
    node->is_set = true;
    for (struct scenario_node *child = node->first; child != NULL; child = child->next) {
        mark_as_set(child);
    }
}

static void path_apply(const struct path *path, struct scenario_node *value)
{
    struct scenario_node *at = path->loader->root;
    path->loader->lacked_profile |= scenario_node_find(at, "profile") == NULL;
    mark_as_set(value);
    path->loader->has_set_config |= strcmp(path->segments[0], "config-file") == 0;
    for (uint32_t i = 0; i < path->count; i++) {
        bool last = i + 1 == path->count;
        struct scenario_node *before = NULL;
        if (at->kind == SCENARIO_NODE_SCALAR && i >= 2 &&
            strcmp(path->segments[i - 2], "inputs") == 0) {
            expand_input(path->loader, at);
        }
        if (at->kind == SCENARIO_NODE_SCALAR) {
            scenario_error(path->loader, segment_place(path, i),
                           "'%s' is a single value and has no keys",
                           i > 0 ? path->segments[i - 1] : "");
            return;
        }
        if (at->kind == SCENARIO_NODE_MAP && last) {
            put_value(path, i, at, value);
            if (i == 0 && strcmp(value->key, "expect") == 0) {
                scenario_expect_normalise(path->loader, value);
            }
            if (i == 0 && strcmp(value->key, "config-file") == 0 &&
                scenario_config_file_is_valid(value)) {
                scenario_config_file_apply(path->loader, value, SCENARIO_CONFIG);
            }
            return;
        }
        struct scenario_node *next = at->kind == SCENARIO_NODE_MAP
                                         ? map_child(path, i, at)
                                         : list_item(path, i, at, &before);
        if (next == NULL) {
            return;
        }
        if (last) {
            replace_item(at, before, next, value);
            return;
        }
        at = next;
    }
}

// Keys that decide what is read at all cannot be changed once it has been read.
static bool may_be_set(const struct path *path)
{
    static const char *const fixed[] = {"base", "version"};
    for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++) {
        if (strcmp(path->segments[0], fixed[i]) == 0) {
            scenario_error(path->loader, segment_place(path, 0),
                           "'%s' cannot be set here; change the file", fixed[i]);
            return false;
        }
    }
    return true;
}

static struct scenario_file *argument_file(struct scenario_loader *loader, const char *name,
                                           const char *folder, const char *text)
{
    struct scenario_file *file = scenario_file_text(loader, name, folder, text, strlen(text));
    file->is_argument = true;
    return file;
}

// The scenario would reject a misspelled short name too, but could not suggest the right one.
static bool is_misspelled(const struct path *path)
{
    const char *key = path->segments[0];
    const struct scenario_short_name *row;
    struct scenario_nearest nearest;
    if (path->count > 1 || scenario_options_find(SCENARIO_SECTION_ROOT, key) != NULL) {
        return false;
    }
    if (strcmp(key, "failure") == 0) {
        scenario_error(path->loader, path->place,
                       "'failure' is not a path; use --failure TYPE, or the top-level key "
                       "'failure' of a sweep file");
        return true;
    }
    scenario_nearest_init(&nearest, key);
    for (uint32_t i = 0; (row = scenario_short_name_at(i)) != NULL; i++) {
        if (row->kind == SCENARIO_NAMES_PATH) {
            scenario_nearest_offer(&nearest, row->name);
        }
    }
    if (nearest.best != NULL) {
        scenario_error(path->loader, path->place, "unknown path '%s'%s",
                       scenario_quote(path->loader, key),
                       scenario_nearest_text(path->loader, &nearest));
    }
    return nearest.best != NULL;
}

// `config` as a whole has no place here: its keys have origins of their own.
static bool path_check(struct path *path, const char *text, size_t size, const char *config_hint)
{
    struct scenario_loader *loader = path->loader;
    text = scenario_upgrade_path(loader, scenario_copy(&loader->memory, text, size), path->place);
    path->short_name = scenario_short_name_find(SCENARIO_NAMES_PATH, text);
    text = path->short_name != NULL ? path->short_name->full : text;
    size = strlen(text);
    if (!path_split(path, text, size) || !may_be_set(path) || is_misspelled(path)) {
        return false;
    }
    if (path->count > 1 && strcmp(path->segments[0], "expect") == 0) {
        const struct model_metric *metric = scenario_metric_find(path->segments[1]);
        path->segments[1] = metric != NULL ? metric->name : path->segments[1];
    }
    if (path->count == 1 && strcmp(path->segments[0], "config") == 0) {
        scenario_error(path->loader, segment_place(path, 0), "specify one key: %s", config_hint);
        return false;
    }
    return true;
}

// Flink reads a bare number as milliseconds or bytes, but min-pause=10 may not mean 10 ms.
static void warn_of_bare_number(const struct path *path, const struct scenario_node *value)
{
    const char *key = scenario_flink_key_of_path(path->short_name->full);
    int64_t number = 0;
    if (key != NULL && value->kind == SCENARIO_NODE_SCALAR &&
        scenario_units_integer(value->text, &number) == SCENARIO_UNITS_OK && number != 0) {
        bool is_size = scenario_flink_keys_find(key)->option.type == SCENARIO_SIZE;
        scenario_warning(path->loader, value->place,
                         "as in Flink, a number without a unit is in %s; add a unit such as %s",
                         is_size ? "bytes" : "milliseconds", is_size ? "kb" : "s");
    }
}

// Returns the value of "PATH=VALUE", or NULL after an error.
static struct scenario_node *set_parse(struct scenario_loader *loader, const char *folder,
                                       const char *text, struct path *path)
{
    const struct scenario_file *file = argument_file(loader, "--set", folder, text);
    *path = (struct path){.loader = loader, .place = {file, 1, 1}};
    path->expected = "PATH=VALUE with a path";
    const char *equals = strchr(file->text, '=');
    if (equals == NULL) {
        scenario_error(loader, path->place, "expected PATH=VALUE, as in cluster.workers=50");
        return NULL;
    }
    size_t size = (size_t)(equals - file->text);
    if (!path_check(path, file->text, size, "config.KEY=VALUE")) {
        return NULL;
    }
    struct scenario_node *value = value_parse(loader, "--set", file, folder, size + 1);
    if (value != NULL && path->short_name != NULL) {
        warn_of_bare_number(path, value);
    }
    return value;
}

static void set_apply(struct scenario_loader *loader, const char *folder, const char *text)
{
    struct path path;
    struct scenario_node *value = set_parse(loader, folder, text, &path);
    if (value != NULL) {
        path_apply(&path, value);
    }
}

const struct scenario_node *scenario_set_parse(struct scenario_loader *loader, const char *folder,
                                               const char *text)
{
    struct path path;
    struct scenario_node *value = set_parse(loader, folder, text, &path);
    if (value != NULL) {
        value->key = scenario_copy(&loader->memory, text, strcspn(text, "="));
        value->key_place = path.place;
    }
    return value;
}

static bool change_path(struct scenario_loader *loader, const struct scenario_change *change,
                        struct path *path)
{
    *path = (struct path){.loader = loader, .place = change->place, .expected = "a path"};
    return path_check(path, change->path, strlen(change->path), "config.KEY");
}

bool scenario_change_check(struct scenario_loader *loader, const struct scenario_change *change)
{
    struct path path;
    return change_path(loader, change, &path);
}

bool scenario_change_apply(struct scenario_loader *loader, const struct scenario_change *change,
                           struct scenario_node *value)
{
    struct path path;
    uint64_t errors = loader->errors_total;
    if (change_path(loader, change, &path)) {
        path_apply(&path, value);
    }
    return loader->errors_total == errors;
}

static void fault_apply(struct scenario_loader *loader, const char *folder, const char *text)
{
    const struct scenario_file *shown = argument_file(loader, "--fault", folder, text);
    struct scenario_node *value = value_parse(loader, "--fault", shown, folder, 0);
    if (value == NULL) {
        return;
    }
    struct scenario_node *list = scenario_node_find(loader->root, "faults");
    if (list == NULL) {
        list = scenario_node_new(loader, SCENARIO_NODE_LIST, SCENARIO_OVERRIDE, value->place);
        list->key = "faults";
        list->key_place = value->place;
        scenario_node_append(loader->root, list);
    }
    if (list->kind == SCENARIO_NODE_LIST) {
        scenario_node_append(list, value);
    }
}

static void seed_apply(struct scenario_loader *loader, uint64_t seed)
{
    const struct scenario_file *file =
        argument_file(loader, "--seed", "", scenario_print(&loader->memory, "%" PRIu64, seed));
    struct scenario_place place = {file, 1, 1};
    struct scenario_node *node =
        scenario_node_new(loader, SCENARIO_NODE_SCALAR, SCENARIO_OVERRIDE, place);
    node->text = file->text;
    node->key = "seed";
    node->key_place = place;
    scenario_node_put(loader->root, node);
}

bool scenario_override(struct scenario_loader *loader, const struct scenario_file *file,
                       const struct scenario_overrides *overrides)
{
    uint64_t errors = loader->errors_total;
    if (overrides == NULL) {
        return true;
    }
    for (uint32_t i = 0; i < overrides->n_sets; i++) {
        set_apply(loader, file->folder, overrides->sets[i]);
    }
    for (uint32_t i = 0; i < overrides->n_faults; i++) {
        fault_apply(loader, file->folder, overrides->faults[i]);
    }
    if (overrides->seed_given) {
        seed_apply(loader, overrides->seed);
    }
    return loader->errors_total == errors;
}
