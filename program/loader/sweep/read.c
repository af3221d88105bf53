// SPDX-License-Identifier: GPL-3.0-or-later
//
// The keys of a sweep file that are no axes: what, how often, within which limits.
#include <inttypes.h>
#include <string.h>

#include "loader/sweep/parts.h"

#define REPLICATIONS_DEFAULT 40u
#define AT_LEAST_DEFAULT 30u
#define CONFIDENCE_DEFAULT INT64_C(950000000)

// --- keys ----------------------------------------------------------------------------------------

static void unknown_key(struct sweep_reader *reader, enum sweep_section section,
                        const struct scenario_node *child)
{
    struct scenario_loader *loader = &reader->loader;
    struct scenario_nearest nearest;
    struct scenario_buffer known = {0};
    scenario_nearest_init(&nearest, child->key);
    for (uint32_t i = 0; i < sweep_keys_count(); i++) {
        const struct sweep_key *row = sweep_keys_at(i);
        if (row->section == section) {
            scenario_nearest_offer(&nearest, row->key);
            scenario_buffer_print(&loader->memory, &known, "%s%s", known.size == 0 ? "" : ", ",
                                  row->key);
        }
    }
    scenario_unknown_key(loader, child, &nearest, known.text, sweep_section_path(section));
}

bool sweep_check_keys(struct sweep_reader *reader, enum sweep_section section,
                      const struct scenario_node *map)
{
    const char *path = sweep_section_path(section);
    if (map->kind != SCENARIO_NODE_MAP) {
        scenario_error(&reader->loader, map->place, "%s must be a map of keys and values, found %s",
                       path, scenario_node_kind_text(map));
        return false;
    }
    for (const struct scenario_node *child = map->first; child != NULL; child = child->next) {
        if (sweep_keys_find(section, child->key) == NULL) {
            unknown_key(reader, section, child);
        }
    }
    for (uint32_t i = 0; i < sweep_keys_count(); i++) {
        const struct sweep_key *row = sweep_keys_at(i);
        if (row->section == section && row->required && scenario_node_find(map, row->key) == NULL) {
            scenario_error(&reader->loader, map->place, "key '%s' is missing%s%s", row->key,
                           path[0] != '\0' ? " in " : "", path);
        }
    }
    return true;
}

bool sweep_scalar(struct sweep_reader *reader, enum sweep_section section,
                  const struct scenario_node *map, const char *key, int64_t *value)
{
    const struct sweep_key *row = sweep_keys_find(section, key);
    const struct scenario_node *node = scenario_node_find(map, key);
    const char *canonical;
    if (row == NULL || node == NULL) {
        return false;
    }
    const struct scenario_option option = {.section = SCENARIO_SECTION_ROOT,
                                           .key = row->key,
                                           .type = row->type,
                                           .choices = row->choices,
                                           .min = row->min,
                                           .max = row->max};
    return scenario_bind_scalar(&reader->loader, &option, node, value, &canonical);
}

const char *sweep_text(struct sweep_reader *reader, const struct scenario_node *map,
                       const char *key)
{
    const struct scenario_node *node = scenario_node_find(map, key);
    if (node == NULL) {
        return NULL;
    }
    if (node->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(&reader->loader, node->place, "%s must be a single text, found %s", key,
                       scenario_node_kind_text(node));
        return NULL;
    }
    return node->text;
}

struct scenario_place sweep_place_inside(const struct scenario_node *node, size_t offset)
{
    const struct scenario_file *file = node->place.file;
    struct scenario_place place = node->place;
    if (file == NULL || node->place.line == 0 || node->place.line > file->n_lines) {
        return place;
    }
    size_t at = file->lines[node->place.line - 1];
    for (uint32_t column = 1; column < node->place.column && at < file->size; column++) {
        at++;
        while (at < file->size && ((unsigned char)file->text[at] & 0xc0) == 0x80) {
            at++;
        }
    }
    size_t quote = node->plain ? 0 : 1;
    size_t size = strlen(node->text);
    bool found =
        at + quote + size <= file->size && memcmp(file->text + at + quote, node->text, size) == 0;
    for (size_t i = 0; found && i < offset && i < size; i++) {
        place.column += ((unsigned char)node->text[i] & 0xc0) == 0x80 ? 0 : 1;
    }
    place.column += found ? (uint32_t)quote : 0;
    return place;
}

// --- what is run ---------------------------------------------------------------------------------

static void read_names(struct sweep_reader *reader)
{
    const char *name = sweep_text(reader, reader->root, "name");
    const char *about = sweep_text(reader, reader->root, "about");
    if (name != NULL && !scenario_name_is_legal(name)) {
        scenario_error(&reader->loader, scenario_node_find(reader->root, "name")->place,
                       "'%s' is not a valid name; use up to %u letters, digits, '-' and '_', and "
                       "not only digits",
                       scenario_quote(&reader->loader, name), SCENARIO_NAME_BYTES_MAX);
    }
    reader->sweep->name = name != NULL ? name : "";
    reader->sweep->about = about != NULL ? about : "";
}

bool sweep_lists_axis(const struct sweep_reader *reader, const char *path)
{
    const struct scenario_node *axes = scenario_node_find(reader->root, "axes");
    const struct scenario_node *axis =
        axes != NULL && axes->kind == SCENARIO_NODE_LIST ? axes->first : NULL;
    for (; axis != NULL; axis = axis->next) {
        const struct scenario_node *node = scenario_node_find(axis, "path");
        if (node != NULL && strcmp(node->text, path) == 0) {
            return true;
        }
    }
    return false;
}

// An axis `path: scenario` names the files, or `scenario` names the one.
static void read_scenario(struct sweep_reader *reader)
{
    const struct scenario_node *node = scenario_node_find(reader->root, "scenario");
    bool files = sweep_lists_axis(reader, "scenario");
    if (node != NULL && files) {
        scenario_error(&reader->loader, node->key_place,
                       "an axis has the path 'scenario'; remove either this key or that axis");
        return;
    }
    if (node == NULL && !files) {
        scenario_error(&reader->loader, reader->root->place,
                       "key 'scenario' is missing: the path of the scenario file");
    }
    if (node == NULL || sweep_text(reader, reader->root, "scenario") == NULL) {
        return;
    }
    uint32_t tree = sweep_read_tree(reader, node);
    if (tree != UINT32_MAX) {
        reader->sweep->scenario = reader->trees[tree].path;
    }
}

// --- how often -----------------------------------------------------------------------------------

static void read_half_width(struct sweep_reader *reader, const struct scenario_node *node)
{
    struct scenario_replications *r = &reader->sweep->replications;
    const struct model_metric *metric = r->metric;
    if (node->kind != SCENARIO_NODE_SCALAR || metric == NULL) {
        if (metric != NULL) {
            scenario_error(&reader->loader, node->place,
                           "half-width must be a single value, found %s",
                           scenario_node_kind_text(node));
        }
        return;
    }
    r->relative = scenario_units_share(node->text, &r->half_width) == SCENARIO_UNITS_OK;
    if (!r->relative) {
        (void)scenario_units_quantity(node->text, metric->quantity, &r->half_width);
    }
    if (r->half_width == 0) {
        scenario_error(&reader->loader, node->place,
                       "'%s' is not a valid half-width for %s; expected a positive share of the "
                       "mean such as '2%%', or %s",
                       scenario_quote(&reader->loader, node->text), metric->name,
                       scenario_units_example(metric->quantity));
    }
}

static const struct model_metric *read_metric(struct sweep_reader *reader,
                                              const struct scenario_node *node)
{
    struct scenario_loader *loader = &reader->loader;
    struct scenario_nearest nearest;
    const char *name = node->text;
    const struct model_metric *metric = scenario_metric_find(name);
    if (metric != NULL) {
        return metric;
    }
    char message[SCENARIO_METRIC_MESSAGE_SIZE];
    scenario_nearest_init(&nearest, name);
    scenario_error(loader, node->place, "%s",
                   scenario_metric_unknown(&nearest, scenario_quote(loader, name), message));
    return NULL;
}

static void read_until(struct sweep_reader *reader, const struct scenario_node *map)
{
    struct scenario_replications *r = &reader->sweep->replications;
    if (!sweep_check_keys(reader, SWEEP_UNTIL, map)) {
        return;
    }
    if (sweep_text(reader, map, "metric") != NULL) {
        r->metric = read_metric(reader, scenario_node_find(map, "metric"));
    }
    const struct scenario_node *width = scenario_node_find(map, "half-width");
    if (width != NULL) {
        read_half_width(reader, width);
    }
    (void)sweep_scalar(reader, SWEEP_UNTIL, map, "confidence", &r->confidence_nano);
}

static void read_sequential(struct sweep_reader *reader, const struct scenario_node *map)
{
    struct scenario_replications *r = &reader->sweep->replications;
    int64_t at_least = AT_LEAST_DEFAULT;
    int64_t at_most = 0;
    r->until = true;
    if (!sweep_check_keys(reader, SWEEP_REPLICATIONS, map)) {
        return;
    }
    const struct scenario_node *until = scenario_node_find(map, "until");
    if (until != NULL) {
        read_until(reader, until);
    }
    bool given = sweep_scalar(reader, SWEEP_REPLICATIONS, map, "at-least", &at_least);
    bool bounded = sweep_scalar(reader, SWEEP_REPLICATIONS, map, "at-most", &at_most);
    if (bounded && at_most < at_least) {
        scenario_error(&reader->loader, scenario_node_find(map, "at-most")->place,
                       "at-most is less than at-least, which is %" PRId64 "%s", at_least,
                       given ? "" : " by default");
    }
    int64_t batch = at_least;
    (void)sweep_scalar(reader, SWEEP_REPLICATIONS, map, "batch", &batch);
    r->at_least = (uint32_t)at_least;
    r->at_most = (uint32_t)at_most;
    r->batch = (uint32_t)batch;
}

static void read_search(struct sweep_reader *reader, bool tunes)
{
    static const char *const excluded[] = {"where", "points", "sobol"};
    struct scenario_loader *loader = &reader->loader;
    int64_t is_set = 0;
    if (!sweep_scalar(reader, SWEEP_ROOT, reader->root, "one-at-a-time", &is_set) || is_set == 0) {
        return;
    }
    reader->sweep->replications.is_stepwise = true;
    if (!tunes) {
        scenario_error(loader, scenario_node_find(reader->root, "one-at-a-time")->key_place,
                       "'one-at-a-time' needs 'tune: true'");
    }
    for (size_t i = 0; i < sizeof(excluded) / sizeof(excluded[0]); i++) {
        const struct scenario_node *node = scenario_node_find(reader->root, excluded[i]);
        if (node != NULL) {
            scenario_error(loader, node->key_place,
                           "'%s' and 'one-at-a-time' cannot be combined; remove one of them",
                           excluded[i]);
        }
    }
}

static void read_replications(struct sweep_reader *reader)
{
    struct scenario_replications *r = &reader->sweep->replications;
    const struct scenario_node *node = scenario_node_find(reader->root, "replications");
    int64_t tunes = 0;
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "tune", &tunes);
    int64_t count = REPLICATIONS_DEFAULT;
    r->is_default = node == NULL && reader->flags.replications == 0;
    if (reader->flags.replications > 0) {
        count = reader->flags.replications;
        node = NULL;
    }
    const char *canonical;
    r->confidence_nano = CONFIDENCE_DEFAULT;
    if (tunes != 0 &&
        (!reader->sweep->common || (node != NULL && node->kind == SCENARIO_NODE_MAP))) {
        scenario_error(&reader->loader, scenario_node_find(reader->root, "tune")->key_place,
                       "'tune' needs a plain number of replications, and random-numbers that are "
                       "common or stratified");
    }
    read_search(reader, tunes != 0);
    if (node != NULL && node->kind == SCENARIO_NODE_MAP) {
        read_sequential(reader, node);
        return;
    }
    const struct scenario_option option = {.section = SCENARIO_SECTION_ROOT,
                                           .key = "replications",
                                           .type = SCENARIO_COUNT32,
                                           .min = 1,
                                           .max = SCENARIO_SWEEP_REPLICATIONS_MAX};
    if (node != NULL) {
        (void)scenario_bind_scalar(&reader->loader, &option, node, &count, &canonical);
    }
    r->at_least = r->at_most = r->batch = (uint32_t)count;
    r->tuning = tunes != 0 ? (uint32_t)count : 0;
}

// --- limits --------------------------------------------------------------------------------------

// A limit is the scenario's own key, so it is part of what a point is.
static void limit_add(struct sweep_reader *reader, const struct scenario_node *map, const char *key,
                      const char *path)
{
    int64_t value;
    if (sweep_scalar(reader, SWEEP_LIMITS, map, key, &value)) {
        sweep_settings_add(reader, &reader->settings, path, scenario_node_find(map, key));
    }
}

static void read_limits(struct sweep_reader *reader)
{
    const struct scenario_node *map = scenario_node_find(reader->root, "limits");
    if (map == NULL || !sweep_check_keys(reader, SWEEP_LIMITS, map)) {
        return;
    }
    limit_add(reader, map, "virtual-time", "stop-at");
    limit_add(reader, map, "events", "events-max");
    (void)sweep_scalar(reader, SWEEP_LIMITS, map, "wall-time", &reader->sweep->wall_time_ns);
    (void)sweep_scalar(reader, SWEEP_LIMITS, map, "memory", &reader->sweep->memory_bytes);
}

static void read_random(struct sweep_reader *reader)
{
    int64_t version;
    enum { COMMON, INDEPENDENT, STRATIFIED };
    int64_t kind = sweep_adds_failure(reader) ? STRATIFIED : COMMON;
    int64_t seed = 1;
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "version", &version);
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "random-numbers", &kind);
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "seed", &seed);
    reader->sweep->common = kind != INDEPENDENT;
    reader->sweep->stratified = kind == STRATIFIED;
    reader->states_random_numbers = scenario_node_find(reader->root, "random-numbers") != NULL;
    reader->sweep->seed = reader->flags.seed != NULL ? *reader->flags.seed : (uint64_t)seed;
}

static void read_where(struct sweep_reader *reader)
{
    const struct scenario_node *node = scenario_node_find(reader->root, "where");
    reader->sweep->where_text = "";
    if (node == NULL) {
        return;
    }
    if (sweep_text(reader, reader->root, "where") != NULL) {
        reader->sweep->where_text = node->text;
        reader->where =
            sweep_where_compile(&reader->loader, reader->sweep->axes, reader->sweep->n_axes, node);
    }
}

const struct scenario_node *sweep_list(struct sweep_reader *reader, const struct scenario_node *map,
                                       const char *key)
{
    const struct scenario_node *list = scenario_node_find(map, key);
    if (list != NULL && list->kind != SCENARIO_NODE_LIST) {
        scenario_error(&reader->loader, list->place, "%s must be a list, found %s", key,
                       scenario_node_kind_text(list));
        return NULL;
    }
    if (list != NULL && list->count == 0) {
        scenario_error(&reader->loader, list->place, "%s is empty; remove the key", key);
    }
    return list;
}

// Counts the items of `sensitivity`, each of which is then loaded as a sweep of its own.
static void check_sensitivity(struct sweep_reader *reader)
{
    const struct scenario_node *list = sweep_list(reader, reader->root, "sensitivity");
    if (list == NULL) {
        return;
    }
    if (reader->sweep->replications.tuning == 0 || list->count > SCENARIO_SWEEP_SENSITIVITIES_MAX) {
        scenario_error(&reader->loader, list->key_place,
                       "'sensitivity' needs 'tune: true', and can have at most %u sweeps",
                       SCENARIO_SWEEP_SENSITIVITIES_MAX);
        return;
    }
    for (const struct scenario_node *map = list->first; map != NULL; map = map->next) {
        const char *name = sweep_check_keys(reader, SWEEP_SENSITIVITY, map)
                               ? sweep_text(reader, map, "name")
                               : NULL;
        bool is_valid = name == NULL || scenario_name_is_legal(name);
        for (const struct scenario_node *other = list->first; name != NULL && other != map;
             other = other->next) {
            const struct scenario_node *taken = scenario_node_find(other, "name");
            is_valid = is_valid && (taken == NULL || strcmp(taken->text, name) != 0);
        }
        if (!is_valid) {
            scenario_error(&reader->loader, scenario_node_find(map, "name")->place,
                           "each sweep needs its own name of letters, digits, '-' and '_'");
        }
    }
    reader->n_sensitivities = list->count;
}

// A sensitivity sweep has the file's scenario, settings, fixes and seeds, and its own axes.
static void read_sensitivity(struct sweep_reader *reader)
{
    struct scenario_sweep *sweep = reader->sweep;
    const struct scenario_node *map = scenario_node_find(reader->root, "sensitivity")->first;
    for (uint32_t i = 1; i < reader->sensitivity_index; i++) {
        map = map->next;
    }
    int64_t own = 0;
    const uint32_t runs = sweep_scalar(reader, SWEEP_SENSITIVITY, map, "replications", &own) &&
                                  reader->flags.replications == 0
                              ? (uint32_t)own
                              : sweep->replications.tuning;
    const char *about = sweep_text(reader, map, "about");
    const struct scenario_node *axes = sweep_list(reader, map, "axes");
    sweep->parent = sweep->name;
    sweep->name = scenario_print(&reader->loader.memory, "%s/%s", sweep->parent,
                                 sweep_text(reader, map, "name"));
    sweep->about = about != NULL ? about : "";
    sweep->where_text = "";
    sweep->replications = (struct scenario_replications){
        .at_least = runs, .at_most = runs, .batch = runs, .confidence_nano = CONFIDENCE_DEFAULT};
    if (axes != NULL) {
        sweep_read_axes(reader, axes);
    }
    if (reader->loader.errors_total == 0 && reader->n_trees == 0) {
        scenario_error(&reader->loader, map->place,
                       "this sweep has no scenario, because the file's scenarios are an axis; add "
                       "an axis with the path 'scenario' here too");
    }
    if (reader->loader.errors_total == 0) {
        sweep_type_axes(reader);
        sweep_publish_axes(reader);
        sweep_find_own_values(reader);
    }
}

void sweep_read(struct sweep_reader *reader)
{
    struct scenario_sweep *sweep = reader->sweep;
    sweep->scenario = "";
    if (!sweep_check_keys(reader, SWEEP_ROOT, reader->root)) {
        return;
    }
    read_names(reader);
    sweep_read_failure(reader);
    read_random(reader);
    read_replications(reader);
    sweep_read_settings(reader);
    read_limits(reader);
    read_scenario(reader);
    sweep_add_given_config(reader);
    if (reader->sensitivity_index > 0) {
        read_sensitivity(reader);
        return;
    }
    if (reader->flags.n_varied > 0) {
        sweep_check_varied(reader);
        return;
    }
    check_sensitivity(reader);
    const struct scenario_node *axes = sweep_list(reader, reader->root, "axes");
    const struct scenario_node *points = sweep_list(reader, reader->root, "points");
    const struct scenario_node *sobol = scenario_node_find(reader->root, "sobol");
    if (axes != NULL) {
        sweep_read_axes(reader, axes);
    }
    if (reader->failure.is_all) {
        sweep_add_failure_axis(reader);
    }
    if (sobol != NULL) {
        sweep_read_sobol(reader, sobol);
    }
    if (reader->loader.errors_total != 0) {
        return;
    }
    if (sweep->adds_current) {
        sweep_add_current(reader);
    }
    if (points != NULL) {
        sweep_read_points(reader, points);
    }
    sweep_type_axes(reader);
    if (reader->loader.errors_total == 0 && sweep->adds_current) {
        sweep_add_current_of_points(reader);
    }
    if (reader->loader.errors_total == 0) {
        sweep_publish_axes(reader);
        read_where(reader);
    }
}
