// SPDX-License-Identifier: GPL-3.0-or-later
//
// The points of a sweep that have the scenario's own values.
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/sweep/parts.h"

enum { FIXES_APPLIED, FIXES_NONE }; // the values of their axis

// --- the current values --------------------------------------------------------------------------

// Returns whether the scenario is valid. It must be passed to `finish` in both cases.
static bool load(struct sweep_reader *reader, struct sweep_selection selection,
                 struct scenario *scenario)
{
    if (reader->n_trees == 0) { // only `points` names the files, and it is read later
        *scenario = (struct scenario){0};
        return false;
    }
    int status =
        sweep_load(reader, selection, sweep_failure_set(reader, selection), NULL, scenario);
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

const struct scenario_node *sweep_value_node(struct sweep_reader *reader,
                                             const struct sweep_axis *axis, const char *text)
{
    struct scenario_node *node = scenario_node_new(&reader->loader, SCENARIO_NODE_SCALAR,
                                                   SCENARIO_OVERRIDE, axis->path_place);
    node->text = scenario_copy_text(&reader->loader.memory, text);
    node->plain = true;
    return node;
}

// The key in `config` that a path refers to, which can be a policy; or NULL.
static const char *config_key_of(const char *path)
{
    const char *key = scenario_flink_key_of_path(path);
    return key != NULL ? key : scenario_path_option(path);
}

// The option of an axis that sets nothing else, or NULL.
static const struct scenario_flink_key *option_of(const struct sweep_axis *axis)
{
    const char *key = scenario_flink_key_of_path(axis->path);
    return key != NULL && sweep_axis_changes(axis) == 1 ? scenario_flink_keys_find(key) : NULL;
}

// Flink's default for the option of an axis, if the scenario leaves it implied; or NULL.
static const char *implied_default(const struct scenario *scenario, const struct sweep_axis *axis)
{
    const struct scenario_flink_key *key = option_of(axis);
    return key != NULL ? scenario_flink_implied_default(key, scenario->canonical) : NULL;
}

// The value of an axis that Flink reads like `text`, or NULL.
static const struct sweep_value *find_equivalent(const struct sweep_axis *axis, const char *text)
{
    const struct scenario_flink_key *key = option_of(axis);
    int64_t wanted = scenario_flink_value_parse(key->option.key, text).number;
    for (uint32_t i = 0; i < axis->n_values; i++) {
        const struct scenario_node *node = axis->values[i].node;
        int64_t number = 0;
        if (node->kind == SCENARIO_NODE_SCALAR && scenario_flink_read(key, node->text, &number) &&
            number == wanted) {
            return &axis->values[i];
        }
    }
    return NULL;
}

// The scenario's value at a path, unless that is a map or a list; or NULL.
static const struct scenario_value *find_record(struct sweep_reader *reader,
                                                const struct scenario *scenario, const char *path)
{
    const char *key = config_key_of(path);
    path = key != NULL                    ? scenario_print(&reader->loader.memory, "config.%s", key)
           : strcmp(path, "storage") == 0 ? "storage.profile"
                                          : path;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strcmp(value->path, path) == 0 && strchr("{[", value->value[0]) == NULL) {
            return value;
        }
    }
    return NULL;
}

static const char *find_scalar(struct sweep_reader *reader, const struct scenario *scenario,
                               const char *path)
{
    const struct scenario_value *record = find_record(reader, scenario, path);
    return record != NULL ? record->value : NULL;
}

// The scenario's value on an axis, if that is a default which its key omits; or NULL.
static const char *unkeyed_default(struct sweep_reader *reader, const struct scenario *scenario,
                                   const struct sweep_axis *axis)
{
    const struct scenario_value *record = find_record(reader, scenario, axis->path);
    struct scenario_memory *memory = &reader->loader.memory;
    return record != NULL && record->is_unkeyed ? scenario_copy_text(memory, record->value) : NULL;
}

static bool has_text(const struct sweep_value *value, const char *text)
{
    const struct sweep_quantity own = sweep_quantity_parse(text);
    return strcmp(value->text, text) == 0 ||
           (own.unit != SWEEP_UNIT_TEXT && own.unit == value->quantity.unit &&
            own.number == value->quantity.number);
}

static const struct sweep_value *find_text(const struct sweep_axis *axis, const char *text)
{
    for (uint32_t i = 0; text != NULL && i < axis->n_values; i++) {
        if (has_text(&axis->values[i], text)) {
            return &axis->values[i];
        }
    }
    return NULL;
}

// The scenario's value at the path of an axis, or NULL.
static const struct scenario_node *current_value(struct sweep_reader *reader,
                                                 const struct scenario *scenario,
                                                 const struct sweep_axis *axis)
{
    if (axis->failures && reader->failure.type != SCENARIO_FAILURE_COUNT) {
        return sweep_value_node(reader, axis, scenario_failure_info(reader->failure.type)->word);
    }
    const char *stated = find_scalar(reader, scenario, axis->path);
    if (stated != NULL) {
        return sweep_value_node(reader, axis, stated);
    }
    const char *implied = implied_default(scenario, axis);
    if (implied == NULL) {
        return NULL;
    }
    const struct sweep_value *listed = find_equivalent(axis, implied);
    return sweep_value_node(reader, axis, listed != NULL ? listed->node->text : implied);
}

static bool has_companions(struct sweep_reader *reader, const struct scenario *scenario,
                           const struct sweep_axis *axis, const struct sweep_value *value)
{
    for (uint32_t i = 0; i < axis->n_with; i++) {
        const char *own = find_scalar(reader, scenario, value->changes[i + 1]->path);
        if (own == NULL || strcmp(own, value->with_texts[i]) != 0) {
            return false;
        }
    }
    return true;
}

// The index of the scenario's value on an axis, or SWEEP_NO_VALUE. With `is_exact`, the scenario
// must also have the values of `with`.
static uint32_t find_listed_value(struct sweep_reader *reader, const struct scenario *scenario,
                                  const struct sweep_axis *axis, bool is_exact)
{
    const struct scenario_node *node = current_value(reader, scenario, axis);
    for (uint32_t i = 0; node != NULL && i < axis->n_values; i++) {
        const struct sweep_value *value = &axis->values[i];
        if (has_text(value, node->text) &&
            (!is_exact || has_companions(reader, scenario, axis, value))) {
            return i;
        }
    }
    return SWEEP_NO_VALUE;
}

static bool has_axis(const struct sweep_reader *reader, bool is_condition)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].is_condition == is_condition) {
            return true;
        }
    }
    return false;
}

// Without this value, the rows of `with-fixes` would be compared with options other than those that
// are printed. Another condition may have other values, and then has no such comparison.
static uint32_t find_required_value(struct sweep_reader *reader, const struct scenario *scenario,
                                    const struct sweep_axis *axis, bool with_fixes)
{
    const uint32_t value = find_listed_value(reader, scenario, axis, with_fixes);
    if (value == SWEEP_NO_VALUE && !has_axis(reader, true)) {
        scenario_error(&reader->loader, axis->map->place,
                       "an axis with 'with-fixes' must list the values that the scenario has %s "
                       "its fixes; add them",
                       with_fixes ? "with" : "without");
    }
    return value;
}

// Whether the selection leaves open which of several scenario files it means.
static bool lacks_file(const struct sweep_reader *reader, struct sweep_selection selection)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].files && !sweep_selects(reader, selection, a)) {
            return reader->n_trees > 1;
        }
    }
    return false;
}

// Every point sets the options of all axes. So a scenario that leaves a default implied has the key
// of a point only after that default is spelled out.
static void spell_out_defaults(struct sweep_reader *reader, struct sweep_selection selection,
                               const char *const *implied, const char *const *unkeyed,
                               struct sweep_start *start)
{
    const struct scenario_change *defaults[SCENARIO_SWEEP_AXES_MAX] = {NULL};
    struct scenario scenario;
    memcpy(start->point_key, start->key, sizeof(start->key));
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_value *value = implied[a] != NULL
                                              ? find_equivalent(&reader->axes[a], implied[a])
                                              : find_text(&reader->axes[a], unkeyed[a]);
        if (value != NULL) {
            defaults[a] = value->changes[0];
            selection.defaults = defaults;
        }
    }
    if (selection.defaults == NULL) {
        return;
    }
    if (load(reader, selection, &scenario)) {
        scenario_point_key(scenario.canonical, start->point_key);
    }
    finish(reader, &scenario);
}

// The job's own configuration need not be a file, so its value changes nothing.
static uint32_t find_own_config(struct sweep_reader *reader, struct sweep_axis *axis)
{
    if (axis->values[axis->n_values - 1].changes != NULL) {
        const struct scenario_node *node =
            sweep_value_node(reader, axis, SCENARIO_SWEEP_OWN_CONFIG);
        (void)sweep_value_add(reader, axis, node, SCENARIO_SWEEP_OWN_CONFIG);
    }
    return axis->n_values - 1;
}

// Loads the selected scenario for its key. With `adds_values`, it also adds that scenario's values:
// to the setting axes if the selection is a condition, and otherwise to the condition axes.
static void load_start(struct sweep_reader *reader, struct sweep_selection selection,
                       bool adds_values, struct sweep_start *start)
{
    const struct scenario_node *nodes[SCENARIO_SWEEP_AXES_MAX] = {NULL};
    const char *implied[SCENARIO_SWEEP_AXES_MAX] = {NULL};
    const char *unkeyed[SCENARIO_SWEEP_AXES_MAX] = {NULL};
    struct scenario scenario;
    bool is_valid = load(reader, selection, &scenario);
    start->is_loaded = true;
    if (is_valid && !lacks_file(reader, selection)) {
        scenario_point_key(scenario.canonical, start->key);
        for (uint32_t a = 0; a < reader->n_axes; a++) {
            implied[a] = implied_default(&scenario, &reader->axes[a]);
            unkeyed[a] = unkeyed_default(reader, &scenario, &reader->axes[a]);
        }
    }
    for (uint32_t a = 0; is_valid && adds_values && a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        if (axis->is_condition != selection.only_conditions && !axis->configs &&
            (axis->failures || sweep_axis_changes(axis) == 1) && !axis->sampled) {
            nodes[a] = current_value(reader, &scenario, axis);
        }
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        const bool is_needed = is_valid && !axis->is_condition && !axis->sampled;
        start->values[a] = SWEEP_NO_VALUE;
        if (is_needed && axis->with_needs_fixes) {
            start->values[a] = find_required_value(reader, &scenario, axis, selection.with_fixes);
        } else if (is_needed && adds_values && selection.only_conditions && axis->configs &&
                   axis->n_with == 0 && axis->n_listed > 0) {
            start->values[a] = find_own_config(reader, &reader->axes[a]);
        } else if (is_needed && !adds_values) {
            start->values[a] = find_listed_value(reader, &scenario, axis, true);
        }
    }
    finish(reader, &scenario);
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        struct sweep_axis *axis = &reader->axes[a];
        start->values[a] = sweep_selects(reader, selection, a) ? selection.values[a]
                           : axis->fixes      ? (selection.with_fixes ? FIXES_APPLIED : FIXES_NONE)
                           : nodes[a] != NULL ? sweep_value_find(reader, axis, nodes[a])
                                              : start->values[a];
    }
    spell_out_defaults(reader, selection, implied, unkeyed, start);
}

// Loads the starts that the conditions still lack, without or with the fixes.
static void load_starts(struct sweep_reader *reader, bool with_fixes, bool adds_values)
{
    for (struct sweep_condition *at = reader->conditions.first;
         at != NULL && reader->loader.errors_total == 0; at = at->next) {
        struct sweep_start *start = with_fixes ? &at->fixed : &at->current;
        if (start->is_loaded || (!adds_values && at->index == SCENARIO_SWEEP_NO_POINT)) {
            continue;
        }
        if (reader->fixes.count == 0 && at->fixed.is_loaded) {
            *start = at->fixed;
        } else {
            const struct sweep_selection condition = {
                .values = at->values, .only_conditions = true, .with_fixes = with_fixes};
            load_start(reader, condition, adds_values, start);
        }
    }
}

// Gets the key of the first condition that has a value of an axis; "" if it is not valid.
static void find_condition_key(struct sweep_reader *reader, uint32_t axis, uint32_t value,
                               char key[SCENARIO_SWEEP_KEY_SIZE])
{
    uint32_t values[SCENARIO_SWEEP_AXES_MAX] = {0};
    struct scenario scenario;
    values[axis] = value;
    key[0] = '\0';
    if (load(reader, (struct sweep_selection){.values = values, .only_conditions = true},
             &scenario)) {
        scenario_point_key(scenario.canonical, key);
    }
    finish(reader, &scenario);
}

// The job's own configuration is a further condition, unless a listed file gives the same runs.
static void add_own_config_condition(struct sweep_reader *reader, uint32_t a)
{
    char own[SCENARIO_SWEEP_KEY_SIZE];
    char listed[SCENARIO_SWEEP_KEY_SIZE];
    const uint32_t index = find_own_config(reader, &reader->axes[a]);
    find_condition_key(reader, a, index, own);
    bool is_new = own[0] != '\0';
    for (uint32_t i = 0; is_new && i < index; i++) {
        find_condition_key(reader, a, i, listed);
        is_new = strcmp(listed, own) != 0;
    }
    reader->axes[a].n_values = is_new ? index + 1 : index;
}

static bool lists_conditions(const struct sweep_reader *reader)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].is_condition && reader->axes[a].n_listed == 0) {
            return false;
        }
    }
    return true;
}

// If the fixes change the path of a condition axis, both of its values become conditions.
static void add_own_condition(struct sweep_reader *reader)
{
    struct sweep_start start = {0};
    load_start(reader, (struct sweep_selection){.with_fixes = true}, true, &start);
    if (reader->fixes.count > 0) {
        load_start(reader, (struct sweep_selection){0}, true, &start);
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        if (axis->configs && axis->is_condition && axis->n_with == 0 && lists_conditions(reader)) {
            add_own_config_condition(reader, a);
        }
        reader->axes[a].n_listed = reader->axes[a].n_values;
    }
}

static void add_listed_conditions(struct sweep_reader *reader)
{
    uint32_t values[SCENARIO_SWEEP_AXES_MAX] = {0};
    if (!lists_conditions(reader)) {
        return;
    }
    for (bool more = sweep_product_fits(reader); more; more = sweep_product_next(reader, values)) {
        (void)sweep_condition_of(reader, values);
    }
}

static void add_fixes_value(struct sweep_reader *reader, struct sweep_axis *axis, const char *label)
{
    struct sweep_value *value = sweep_value_add(reader, axis, axis->map, label);
    value->text = value->written = label;
}

static void add_fixes_axis(struct sweep_reader *reader)
{
    const struct scenario_node *map = scenario_node_find(reader->plan, "fixes");
    struct sweep_axis *axis = sweep_axis_append(reader, map->key_place);
    if (axis != NULL) {
        *axis = (struct sweep_axis){.map = map,
                                    .name = SCENARIO_SWEEP_FIXES_AXIS,
                                    .path = SCENARIO_SWEEP_FIXES_AXIS,
                                    .fixes = true,
                                    .n_listed = 1};
        add_fixes_value(reader, axis, "applied");
    }
}

// Whether some condition has a point without the fixes.
static bool has_unfixed(const struct sweep_reader *reader)
{
    for (const struct sweep_condition *at = reader->conditions.first; at != NULL; at = at->next) {
        uint32_t a = 0;
        while (a < reader->n_axes && at->current.values[a] != SWEEP_NO_VALUE) {
            a++;
        }
        if (a == reader->n_axes) {
            return true;
        }
    }
    return false;
}

void sweep_add_current(struct sweep_reader *reader)
{
    sweep_type_axes(reader);
    if (has_axis(reader, true)) {
        add_own_condition(reader);
        sweep_type_axes(reader);
    }
    if (reader->fixes.count > 0) {
        add_fixes_axis(reader);
    }
    if (!has_axis(reader, false)) {
        return;
    }
    add_listed_conditions(reader);
    load_starts(reader, true, true);
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        struct sweep_axis *axis = &reader->axes[a];
        // A listed file can equal the job's own configuration, which only its point will show.
        axis->has_own_value = axis->n_values > axis->n_listed && !axis->configs;
    }
    load_starts(reader, false, true);
}

void sweep_add_current_of_points(struct sweep_reader *reader)
{
    if (!has_axis(reader, false)) {
        return;
    }
    for (uint32_t i = 0; i < reader->n_explicits; i++) {
        (void)sweep_condition_of(reader, reader->explicits[i].values);
    }
    load_starts(reader, true, true);
    load_starts(reader, false, true);
    if (reader->fixes.count > 0 && has_unfixed(reader)) {
        add_fixes_value(reader, &reader->axes[reader->n_axes - 1], "none");
    }
    sweep_type_axes(reader);
}

static const char *find_own_value(struct sweep_reader *reader, bool with_fixes)
{
    const struct sweep_axis *axis = &reader->axes[0];
    struct scenario scenario;
    bool is_valid = load(reader, (struct sweep_selection){.with_fixes = with_fixes}, &scenario);
    const uint32_t value =
        is_valid ? find_listed_value(reader, &scenario, axis, false) : SWEEP_NO_VALUE;
    finish(reader, &scenario);
    return value != SWEEP_NO_VALUE ? axis->values[value].text : NULL;
}

void sweep_find_own_values(struct sweep_reader *reader)
{
    reader->sweep->current_value = find_own_value(reader, false);
    reader->sweep->fixed_value = find_own_value(reader, true);
}

bool scenario_point_lacks_fixes(const struct scenario_sweep *sweep, uint32_t point)
{
    const uint32_t last = sweep->n_axes - 1;
    return sweep->n_axes > 0 && strcmp(sweep->axes[last].path, SCENARIO_SWEEP_FIXES_AXIS) == 0 &&
           sweep->points[point].values[last] == FIXES_NONE;
}

// --- the current points --------------------------------------------------------------------------

static uint32_t find_point(const struct scenario_sweep *sweep, const char *key)
{
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        if (strcmp(sweep->points[i].key, key) == 0) {
            return i;
        }
    }
    return SCENARIO_SWEEP_NO_POINT;
}

static void publish_conditions(struct sweep_reader *reader, uint32_t count)
{
    struct scenario_sweep *sweep = reader->sweep;
    struct scenario_condition *conditions =
        scenario_allocate_array(&reader->loader.memory, count, sizeof(*conditions));
    // Without settings and fixes, each point is a whole condition, so nothing is loaded again.
    bool is_point = !has_axis(reader, false) && reader->fixes.count == 0;
    if (!is_point) {
        load_starts(reader, true, false);
        load_starts(reader, false, false);
    }
    for (const struct sweep_condition *at = reader->conditions.first; at != NULL; at = at->next) {
        if (at->index == SCENARIO_SWEEP_NO_POINT) {
            continue;
        }
        const struct sweep_selection selection = {
            .values = at->values, .only_conditions = true, .with_fixes = true};
        struct scenario_condition *own = &conditions[at->index];
        own->current_point = own->fixed_point = SCENARIO_SWEEP_NO_POINT;
        own->sets = sweep_list_sets(reader, selection, &own->n_sets);
        memcpy(own->own_values, is_point ? at->values : at->fixed.values, sizeof(at->values));
    }
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        const struct scenario_point *point = &sweep->points[i];
        const struct sweep_condition *condition = sweep_condition_of(reader, point->values);
        if (is_point || strcmp(point->key, condition->current.point_key) == 0) {
            conditions[point->condition].current_point = i;
        }
        if (is_point || strcmp(point->key, condition->fixed.point_key) == 0) {
            conditions[point->condition].fixed_point = i;
        }
    }
    sweep->conditions = conditions;
    sweep->n_conditions = count;
}

static uint32_t find_own_condition(const struct sweep_reader *reader)
{
    const struct scenario_sweep *sweep = reader->sweep;
    if (!has_axis(reader, true)) {
        return 0;
    }
    for (const struct sweep_condition *at = reader->conditions.first; at != NULL; at = at->next) {
        if (at->index != SCENARIO_SWEEP_NO_POINT && sweep->current_key[0] != '\0' &&
            strcmp(at->current.key, sweep->current_key) == 0) {
            return at->index;
        }
    }
    uint32_t point =
        sweep->current_point != SCENARIO_SWEEP_NO_POINT ? sweep->current_point : sweep->fixed_point;
    return point != SCENARIO_SWEEP_NO_POINT ? sweep->points[point].condition : point;
}

static bool is_same_path(const char *a, const char *b)
{
    const char *key_a = config_key_of(a);
    const char *key_b = config_key_of(b);
    return key_a != NULL && key_b != NULL ? strcmp(key_a, key_b) == 0 : strcmp(a, b) == 0;
}

// The axis that sets this path at every point, or NULL.
static const struct sweep_axis *find_replacing_axis(const struct sweep_reader *reader,
                                                    const char *path)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        for (uint32_t i = 0; axis->n_values > 0 && i < sweep_axis_changes(axis); i++) {
            if (is_same_path(axis->values[0].changes[i]->path, path)) {
                return axis;
            }
        }
    }
    return NULL;
}

// Whether some point has the value of a shared setting, as the scenario reads that value.
static bool is_listed(struct sweep_reader *reader, const struct sweep_axis *axis, const char *set)
{
    const char *value = strchr(set, '=') + 1;
    struct sweep_quantity quantity = sweep_quantity_parse(value);
    bool is_found = reader->sweep->own_condition != SCENARIO_SWEEP_NO_POINT && axis->is_condition;
    for (uint32_t i = 0; !is_found && i < axis->n_values && axis->values[i].sets != NULL; i++) {
        const struct sweep_value *listed = &axis->values[i];
        is_found = strcmp(strchr(listed->sets[0], '=') + 1, value) == 0 ||
                   (quantity.unit != SWEEP_UNIT_TEXT && quantity.unit == listed->quantity.unit &&
                    quantity.number == listed->quantity.number);
    }
    return is_found;
}

void sweep_warn_of_replaced_sets(struct sweep_reader *reader)
{
    // The current point has every shared setting. A sensitivity sweep repeats its parent's.
    if (reader->sweep->current_point != SCENARIO_SWEEP_NO_POINT || reader->sensitivity_index > 0) {
        return;
    }
    for (uint32_t i = 0; i < reader->settings.count; i++) {
        const struct scenario_change *change = reader->settings.changes[i];
        const struct sweep_axis *axis = find_replacing_axis(reader, change->path);
        if (axis != NULL && !is_listed(reader, axis, reader->settings.sets[i])) {
            scenario_warning(&reader->loader, change->place,
                             "no run uses %s, because the axis '%s' replaces it; to simulate it, "
                             "add it to the values of that axis",
                             scenario_quote(&reader->loader, reader->settings.sets[i]), axis->name);
        }
    }
}

static void check_search_starts(struct sweep_reader *reader)
{
    const struct scenario_sweep *sweep = reader->sweep;
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        const struct scenario_point *point = &sweep->points[i];
        if (sweep->conditions[point->condition].fixed_point == SCENARIO_SWEEP_NO_POINT) {
            scenario_error(
                &reader->loader, scenario_node_find(reader->root, "one-at-a-time")->key_place,
                "'one-at-a-time' starts from the scenario's own values, but an axis lacks its "
                "value%s%s; add that value, or remove this key",
                sweep->n_conditions > 1 ? " in the condition of the configuration " : "",
                sweep->n_conditions > 1 ? point->label : "");
            return;
        }
    }
}

void sweep_find_current(struct sweep_reader *reader, uint32_t n_conditions)
{
    struct scenario_sweep *sweep = reader->sweep;
    struct sweep_start start = {0};
    sweep->sets = reader->settings.sets;
    sweep->n_sets = sweep->n_own_sets = reader->settings.count;
    sweep->pause_ns = reader->failure.pause_ns;
    const char *failure_set = sweep_failure_set(reader, (struct sweep_selection){0});
    if (failure_set != NULL) {
        sweep->sets = sweep_sets_with(reader, sweep->sets, sweep->n_sets++, failure_set);
    }
    sweep->fixes = reader->fixes.sets;
    sweep->n_fixes = reader->fixes.count;
    load_start(reader, (struct sweep_selection){0}, false, &start);
    memcpy(sweep->current_key, start.key, sizeof(start.key));
    sweep->current_point = find_point(sweep, start.point_key);
    if (sweep->n_fixes > 0) {
        start.key[0] = '\0';
        load_start(reader, (struct sweep_selection){.with_fixes = true}, false, &start);
    }
    sweep->fixed_point = find_point(sweep, start.point_key);
    publish_conditions(reader, n_conditions);
    sweep->own_condition = find_own_condition(reader);
    if (sweep->replications.is_stepwise) {
        check_search_starts(reader);
    }
}
