// SPDX-License-Identifier: GPL-3.0-or-later
//
// From axes to points: every combination that `where` leaves, and every single point, is resolved
// as the scenario that it is. What is wrong with one is reported where the value stands.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/sweep/parts.h"
#include "models/tracked.h"
#include "util/names.h"

#define CHANGES_MAX                                                                                \
    (SWEEP_EXTRA_SETTINGS_MAX + 2 * SCENARIO_SWEEP_SETTINGS_MAX +                                  \
     SCENARIO_SWEEP_AXES_MAX * (SCENARIO_SWEEP_WITH_MAX + 1u))
#define BAD_POINTS_MAX 64u // then no more are looked at
#define RUNS_MAX UINT64_C(10000000)

// --- loading -------------------------------------------------------------------------------------

static struct scenario_source source_of(const struct sweep_reader *reader, uint32_t tree)
{
    const struct sweep_tree *t = &reader->trees[tree];
    return (struct scenario_source){.path = t->path,
                                    .folder = t->folder,
                                    .root = t->root,
                                    .held = reader->loader.held,
                                    .secrets = reader->loader.secrets,
                                    .files = reader->loader.files,
                                    .changes_file = reader->file};
}

// The changes of one load, in order, and each of them as --set takes it.
struct change_list {
    const struct scenario_change *changes[CHANGES_MAX];
    const char *sets[CHANGES_MAX];
    uint32_t count;
    bool has_config; // of an axis, which replaces that of `set`
};

static void list_add(struct change_list *list, const struct scenario_change *change,
                     const char *set)
{
    list->changes[list->count] = change;
    list->sets[list->count++] = set;
}

static void list_settings(struct change_list *list, const struct sweep_settings *settings)
{
    for (uint32_t i = 0; i < settings->count; i++) {
        if (!list->has_config ||
            strcmp(settings->changes[i]->path, SCENARIO_SWEEP_CONFIG_AXIS) != 0) {
            list_add(list, settings->changes[i], settings->sets[i]);
        }
    }
}

// A configuration comes first, as with --config, because it can replace the scenario's storage.
static void list_changes(const struct sweep_reader *reader, struct sweep_selection selection,
                         struct change_list *list)
{
    list->count = 0;
    list->has_config = false;
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].configs && sweep_selects(reader, selection, a) &&
            reader->axes[a].values[selection.values[a]].changes != NULL) {
            const struct sweep_value *value = &reader->axes[a].values[selection.values[a]];
            list_add(list, value->changes[0], value->sets[0]);
            list->has_config = true;
        }
    }
    list_settings(list, &reader->settings);
    if (selection.with_fixes) {
        list_settings(list, &reader->fixes);
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        uint32_t count = sweep_selects(reader, selection, a) ? sweep_axis_changes(axis) : 0;
        if (count > 1 && axis->with_needs_fixes && reader->fixes.count > 0 &&
            !selection.with_fixes) {
            count = 1;
        }
        for (uint32_t i = axis->configs ? 1 : 0; i < count; i++) {
            const struct sweep_value *value = &axis->values[selection.values[a]];
            list_add(list, value->changes[i], value->sets[i]);
        }
    }
}

int sweep_load_change(const struct sweep_reader *reader, uint32_t tree,
                      const struct scenario_change *change, struct scenario *scenario)
{
    struct change_list list;
    struct scenario_source source = source_of(reader, tree);
    list_changes(reader, (struct sweep_selection){.with_fixes = true}, &list);
    list_add(&list, change, NULL);
    source.changes = list.changes;
    source.n_changes = list.count;
    return scenario_load_source(scenario, &source);
}

static bool has_fixes(const struct sweep_reader *reader, const uint32_t *values)
{
    // Their axis is the last. A sensitivity sweep has none, and always applies them.
    return reader->fixes.count > 0 &&
           (reader->sensitivity_index > 0 || values[reader->n_axes - 1] == 0);
}

struct sweep_selection sweep_select_point(const struct sweep_reader *reader, const uint32_t *values)
{
    return (struct sweep_selection){.values = values, .with_fixes = has_fixes(reader, values)};
}

bool sweep_selects(const struct sweep_reader *reader, struct sweep_selection selection,
                   uint32_t axis)
{
    return selection.values != NULL &&
           (!selection.only_conditions || reader->axes[axis].is_condition);
}

static uint32_t tree_of(const struct sweep_reader *reader, struct sweep_selection selection)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].files && sweep_selects(reader, selection, a)) {
            return reader->axes[a].values[selection.values[a]].tree;
        }
    }
    return 0;
}

int sweep_load(const struct sweep_reader *reader, struct sweep_selection selection,
               const char *failure_set, const uint64_t *seed, struct scenario *scenario)
{
    struct change_list list;
    struct scenario_source source = source_of(reader, tree_of(reader, selection));
    list_changes(reader, selection, &list);
    for (uint32_t a = 0; selection.defaults != NULL && a < reader->n_axes; a++) {
        if (selection.defaults[a] != NULL) {
            list_add(&list, selection.defaults[a], NULL);
        }
    }
    source.changes = list.changes;
    source.n_changes = list.count;
    source.failure_set = failure_set;
    source.seed_given = seed != NULL;
    source.seed = seed != NULL ? *seed : 0;
    return scenario_load_source(scenario, &source);
}

// --- points --------------------------------------------------------------------------------------

struct combinations {
    struct sweep_reader *reader;
    struct scenario_point *points, *excluded;
    uint32_t n_points, n_excluded, points_capacity, excluded_capacity;
    uint32_t n_bad;
    uint32_t n_conditions;
    uint32_t *buckets; // the points by their content, from 1
    uint32_t n_buckets;
    bool has_faults; // at some point
};

static struct scenario_point *point_add(struct scenario_loader *loader,
                                        struct scenario_point **points, uint32_t *count,
                                        uint32_t *capacity)
{
    if (*count == *capacity) {
        uint32_t more = *capacity == 0 ? 64 : *capacity * 2;
        struct scenario_point *grown =
            scenario_allocate_array(&loader->memory, more, sizeof(*grown));
        if (*count != 0) {
            memcpy(grown, *points, *count * sizeof(*grown));
        }
        *points = grown;
        *capacity = more;
    }
    return &(*points)[(*count)++];
}

static const char *label_of(struct sweep_reader *reader, const uint32_t *values)
{
    struct scenario_memory *memory = &reader->loader.memory;
    struct scenario_buffer text = {0};
    if (reader->n_axes == 0) {
        return "all";
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        scenario_buffer_print(memory, &text, "%s%s=%s", a == 0 ? "" : ", ", reader->axes[a].name,
                              reader->axes[a].values[values[a]].label);
    }
    return text.text;
}

const char *const *sweep_list_sets(struct sweep_reader *reader, struct sweep_selection selection,
                                   uint32_t *count)
{
    struct change_list list;
    list_changes(reader, selection, &list);
    const char **sets = scenario_allocate_array(&reader->loader.memory, list.count, sizeof(*sets));
    for (uint32_t i = 0; i < list.count; i++) {
        sets[i] = list.sets[i];
    }
    *count = list.count;
    return sets;
}

// Adds a combination, to the points or to what `where` leaves out. False when there are too many.
static bool combination_add(struct combinations *c, const uint32_t *values, bool explicit_one)
{
    struct sweep_reader *reader = c->reader;
    struct scenario_loader *loader = &reader->loader;
    bool holds = reader->where == NULL || sweep_where_holds(reader->where, values);
    if (holds && c->n_points == SCENARIO_SWEEP_POINTS_MAX) {
        scenario_error(loader, scenario_file_place(reader->file), "more than %u configurations",
                       SCENARIO_SWEEP_POINTS_MAX);
        return false;
    }
    if (!holds && explicit_one) {
        return true; // reported by the caller
    }
    struct scenario_point *point =
        holds ? point_add(loader, &c->points, &c->n_points, &c->points_capacity)
              : point_add(loader, &c->excluded, &c->n_excluded, &c->excluded_capacity);
    uint32_t *copy = scenario_allocate_array(&loader->memory, reader->n_axes + 1, sizeof(*copy));
    if (reader->n_axes != 0) {
        memcpy(copy, values, reader->n_axes * sizeof(*copy));
    }
    point->values = copy;
    point->label = label_of(reader, copy);
    point->failure_set = NULL;
    const struct sweep_selection selection = sweep_select_point(reader, copy);
    point->sets = sweep_list_sets(reader, selection, &point->n_sets);
    point->scenario = reader->trees[tree_of(reader, selection)].path;
    if (holds) {
        struct sweep_condition *condition = sweep_condition_of(reader, values);
        if (condition->index == SCENARIO_SWEEP_NO_POINT) {
            condition->index = c->n_conditions++;
        }
        point->condition = condition->index;
    }
    return true;
}

// Samples move together: all but their first axis follow it.
static bool follows(const struct sweep_reader *reader, uint32_t axis)
{
    return reader->axes[axis].sampled && axis > 0 && reader->axes[axis - 1].sampled;
}

static uint32_t count_choices(const struct sweep_axis *axis)
{
    return axis->n_listed + (axis->has_own_value ? 1 : 0);
}

bool sweep_product_fits(struct sweep_reader *reader)
{
    uint64_t product = 1;
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        product *= follows(reader, a) ? 1 : count_choices(&reader->axes[a]);
        if (product > SCENARIO_SWEEP_PRODUCT_MAX) {
            scenario_error(&reader->loader, scenario_file_place(reader->file),
                           "the axes have more than %u combinations", SCENARIO_SWEEP_PRODUCT_MAX);
            return false;
        }
    }
    return true;
}

bool sweep_product_next(const struct sweep_reader *reader, uint32_t *values)
{
    bool more = false;
    for (uint32_t a = reader->n_axes; a > 0 && !more; a--) {
        more = !follows(reader, a - 1) && ++values[a - 1] < count_choices(&reader->axes[a - 1]);
        values[a - 1] = more ? values[a - 1] : 0;
    }
    for (uint32_t a = 1; a < reader->n_axes; a++) {
        values[a] = follows(reader, a) ? values[a - 1] : values[a];
    }
    return more;
}

// Replaces the choices that stand for own values. False if the condition has no such value, or if
// that value is listed.
static bool take_own_values(struct sweep_reader *reader, const uint32_t *choices, uint32_t *values)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        values[a] = choices[a];
        if (choices[a] == axis->n_listed) {
            const struct sweep_start *fixed = &sweep_condition_of(reader, choices)->fixed;
            values[a] = fixed->values[a];
            if (!fixed->is_loaded || values[a] == SWEEP_NO_VALUE || values[a] < axis->n_listed) {
                return false;
            }
        }
    }
    return true;
}

static bool has_product(const struct sweep_reader *reader)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (count_choices(&reader->axes[a]) == 0) {
            return false;
        }
    }
    return true;
}

static void add_product(struct combinations *c)
{
    struct sweep_reader *reader = c->reader;
    uint32_t choices[SCENARIO_SWEEP_AXES_MAX] = {0};
    uint32_t values[SCENARIO_SWEEP_AXES_MAX] = {0};
    for (bool more = has_product(reader) && sweep_product_fits(reader); more;
         more = sweep_product_next(reader, choices)) {
        if (take_own_values(reader, choices, values) && !combination_add(c, values, false)) {
            return;
        }
    }
}

// Whether the product has this point only because `tune` adds an own value.
static bool is_added_by_tune(struct sweep_reader *reader, const uint32_t *values)
{
    const struct sweep_start *fixed = &sweep_condition_of(reader, values)->fixed;
    bool has_own = false;
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        if (values[a] >= axis->n_listed) {
            has_own = true;
            if (!axis->has_own_value || values[a] != fixed->values[a]) {
                return false;
            }
        }
    }
    return has_own;
}

static void add_explicit(struct combinations *c)
{
    struct sweep_reader *reader = c->reader;
    for (uint32_t i = 0; i < reader->n_explicits; i++) {
        const struct sweep_explicit *point = &reader->explicits[i];
        uint32_t before = c->n_points;
        if (is_added_by_tune(reader, point->values)) {
            continue;
        }
        if (!combination_add(c, point->values, true)) {
            return;
        }
        if (c->n_points == before) {
            char why[512];
            (void)sweep_where_explain(reader->where, point->values, why, sizeof(why));
            scenario_error(&reader->loader, point->map->place,
                           "'where' excludes this configuration: %s", why);
        }
    }
}

// --- resolving -----------------------------------------------------------------------------------

// Errors of the sweep file stay what they are; those of other files say which point found them.
static void take_errors(struct combinations *c, const struct scenario_point *point,
                        const struct scenario *scenario)
{
    struct scenario_loader *loader = &c->reader->loader;
    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        struct scenario_message message = scenario->errors[i];
        bool own = message.line != 0 && strcmp(message.file, c->reader->file->name) == 0;
        if (!own && c->n_bad > 0) {
            continue; // most likely the same again, at each point
        }
        if (!own && c->reader->n_axes > 0) {
            message.text = scenario_print(&loader->memory, "%s (at the configuration %s)",
                                          message.text, point->label);
        }
        scenario_error_take(loader, &message, !own);
    }
    c->n_bad++;
}

void sweep_release_scenario(void *scenario)
{
    scenario_release(scenario);
}

// Leaves of "{trace: a.csv, column: run_ms, ..., digest: ...}" what says the same of the same
// values.
static void forget_file_names(char *canonical)
{
    static const char trace[] = "{trace: ";
    char *to = canonical;
    for (const char *at = canonical; *at != '\0';) {
        if (strncmp(at, trace, sizeof(trace) - 1) == 0) {
            const char *end = strstr(at, ", column: ");
            at = end != NULL ? end : at + sizeof(trace) - 1;
        } else {
            *to++ = *at++;
        }
    }
    *to = '\0';
}

static void add_failure(struct sweep_reader *reader, struct scenario_point *point)
{
    point->n_own_sets = point->n_sets;
    point->failure_set = sweep_failure_set(reader, sweep_select_point(reader, point->values));
    if (point->failure_set != NULL && reader->has_plain_starts) {
        point->sets = sweep_sets_with(reader, point->sets, point->n_sets++, SCENARIO_PLAIN_STARTS);
    }
    if (point->failure_set != NULL) {
        point->sets = sweep_sets_with(reader, point->sets, point->n_sets++, point->failure_set);
    }
}

static void resolve(struct combinations *c, struct scenario_point *point)
{
    struct scenario_loader *loader = &c->reader->loader;
    struct scenario scenario;
    add_failure(c->reader, point);
    int status = sweep_load(c->reader, sweep_select_point(c->reader, point->values),
                            point->failure_set, NULL, &scenario);
    if (status == SCENARIO_ENOMEM) {
        scenario_release(&scenario);
        scenario_out_of_memory(&loader->memory);
    }
    // A jump out of here would lose the scenario, were it not for this.
    loader->memory.cleanup = sweep_release_scenario;
    loader->memory.cleanup_context = &scenario;
    for (uint32_t i = 0; i < scenario.n_warnings; i++) {
        const char *file = scenario.warnings[i].file;

        // The user cannot change those lines.
        if (file == NULL || strcmp(file, SWEEP_PLAN_FILE) != 0) {
            scenario_warning_take(loader, &scenario.warnings[i]);
        }
    }
    if (status == SCENARIO_OK) {
        c->has_faults = c->has_faults || scenario.config.n_faults > 0;
        // Only a point shows whether the starts are random, which changes the default.
        c->reader->sweep->stratified |=
            scenario.config.history.is_random && !c->reader->states_random_numbers;
        scenario_point_key(scenario.canonical, point->key);
        point->setup = model_digest_setup(&scenario.config).low;
        forget_file_names(scenario.canonical);
        scenario_point_key(scenario.canonical, point->content);
    } else {
        take_errors(c, point, &scenario);
    }
    loader->memory.cleanup = NULL;
    scenario_release(&scenario);
}

// --- equal points --------------------------------------------------------------------------------

// Two points that are one scenario: some value changes nothing. Reported at the first value of the
// later point in which they differ.
static void report_equal(struct combinations *c, const struct scenario_point *first,
                         const struct scenario_point *second)
{
    struct sweep_reader *reader = c->reader;
    struct scenario_loader *loader = &reader->loader;
    uint32_t axis = 0;
    uint32_t differ = 0;
    for (uint32_t a = reader->n_axes; a > 0; a--) {
        if (first->values[a - 1] != second->values[a - 1]) {
            axis = a - 1;
            differ++;
        }
    }
    if (differ == 0) {
        const struct sweep_explicit *last = &reader->explicits[reader->n_explicits - 1];
        while (last > reader->explicits &&
               memcmp(last->values, second->values, reader->n_axes * sizeof(*last->values)) != 0) {
            last--;
        }
        scenario_error(loader, last->map->place, "duplicate configuration %s", second->label);
        return;
    }
    const struct sweep_value *value = &reader->axes[axis].values[second->values[axis]];
    if (differ == 1 && reader->axes[axis].configs) {
        const char *other = reader->axes[axis].values[first->values[axis]].text;
        scenario_error(loader, value->node->place,
                       "'%s' gives the same scenario as '%s', because they differ only in options "
                       "that are not simulated or that this sweep sets; remove one of the files, "
                       "or stop setting the option in which they differ",
                       scenario_quote(loader, value->text), scenario_quote(loader, other));
        return;
    }
    scenario_error(loader, value->node->place,
                   "this value changes nothing: %s is the same scenario as %s", second->label,
                   first->label);
}

// Returns an earlier point with the same content. If there is none, it enters the point in the
// table and returns NULL.
static const struct scenario_point *enter_content(struct combinations *c, uint32_t index)
{
    const char *content = c->points[index].content;
    uint32_t at = 0;
    for (uint32_t k = 0; k < 8; k++) {
        at = at * 31 + (uint32_t)(unsigned char)content[k];
    }
    for (at %= c->n_buckets; c->buckets[at] != 0; at = (at + 1) % c->n_buckets) {
        const struct scenario_point *other = &c->points[c->buckets[at] - 1];
        if (strcmp(other->content, content) == 0) {
            return other;
        }
    }
    c->buckets[at] = index + 1;
    return NULL;
}

static void find_equal(struct combinations *c)
{
    // Each condition can still get two points.
    for (c->n_buckets = 16; c->n_buckets < 2 * (c->n_points + 2 * c->n_conditions);) {
        c->n_buckets *= 2;
    }
    c->buckets =
        scenario_allocate_array(&c->reader->loader.memory, c->n_buckets, sizeof(*c->buckets));
    for (uint32_t i = 0; i < c->n_points; i++) {
        const struct scenario_point *other = enter_content(c, i);
        if (other != NULL) {
            report_equal(c, other, &c->points[i]);
            return;
        }
    }
}

static bool have_same_files(struct sweep_reader *reader, const struct scenario_point *a,
                            const struct scenario_point *b)
{
    struct scenario left;
    struct scenario right;
    const int first = sweep_load(reader, sweep_select_point(reader, a->values), NULL, NULL, &left);
    const int second =
        sweep_load(reader, sweep_select_point(reader, b->values), NULL, NULL, &right);
    bool are_same = left.n_config_paths == right.n_config_paths;
    for (uint32_t i = 0; are_same && i < left.n_config_paths; i++) {
        are_same = strcmp(left.config_paths[i], right.config_paths[i]) == 0 ||
                   util_is_same_file(left.config_paths[i], right.config_paths[i]);
    }
    scenario_release(&left);
    scenario_release(&right);
    if (first == SCENARIO_ENOMEM || second == SCENARIO_ENOMEM) {
        scenario_out_of_memory(&reader->loader.memory);
    }
    return are_same;
}

// Only the job's own file may stand for the job as written. Rules can judge another one
// differently.
static void reject_equal_file(struct sweep_reader *reader, const struct scenario_point *listed,
                              const struct scenario_point *own)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_value *value = &reader->axes[a].values[listed->values[a]];
        if (reader->axes[a].configs && listed->values[a] != own->values[a] &&
            !have_same_files(reader, listed, own)) {
            scenario_error(
                &reader->loader, value->node->place,
                "'%s' differs from the job as written only in what the runs ignore, such "
                "as options that are not simulated or that the scenario overrides; "
                "remove it here, and test it with recoup check --config",
                scenario_quote(&reader->loader, value->text));
        }
    }
}

// The point may exist already. For example, the fixes may change nothing that is simulated, or only
// what an axis changes too.
static void add_start(struct combinations *c, const struct sweep_start *start)
{
    uint32_t last = c->n_points;
    for (uint32_t a = 0; a < c->reader->n_axes; a++) {
        if (start->values[a] == SWEEP_NO_VALUE) {
            return;
        }
    }
    if (!start->is_loaded || c->reader->loader.errors_total != 0 ||
        !combination_add(c, start->values, true) || c->n_points == last) {
        return;
    }
    resolve(c, &c->points[last]);
    const struct scenario_point *equal = enter_content(c, last);
    if (equal != NULL) {
        reject_equal_file(c->reader, equal, &c->points[last]);
        c->n_points = last;
    }
}

static bool is_in_product(const struct sweep_reader *reader, const struct sweep_start *start)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (start->values[a] >= reader->axes[a].n_listed && !reader->axes[a].has_own_value) {
            return false;
        }
    }
    return true;
}

// With `tune`, each condition runs its current values without and with the fixes.
static void add_starts(struct combinations *c)
{
    struct sweep_reader *reader = c->reader;
    for (const struct sweep_condition *at = reader->conditions.first; at != NULL; at = at->next) {
        if (at->index != SCENARIO_SWEEP_NO_POINT && !is_in_product(reader, &at->fixed)) {
            add_start(c, &at->fixed);
        }
        if (at->index != SCENARIO_SWEEP_NO_POINT && reader->fixes.count > 0) {
            add_start(c, &at->current);
        }
    }
}

// --- what comes out ------------------------------------------------------------------------------

static void check_runs(struct sweep_reader *reader, uint32_t n_points)
{
    const struct scenario_node *node = scenario_node_find(reader->root, "replications");
    uint64_t runs = (uint64_t)n_points * reader->sweep->replications.at_most;
    if (runs > RUNS_MAX) {
        scenario_error(&reader->loader, node != NULL ? node->place : reader->root->place,
                       "%u configurations with %u replications make %" PRIu64 " runs; the limit is "
                       "%" PRIu64,
                       (unsigned)n_points, (unsigned)reader->sweep->replications.at_most, runs,
                       RUNS_MAX);
    }
}

void sweep_expand(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    struct combinations c = {.reader = reader};
    add_product(&c);
    add_explicit(&c);
    if (c.n_points == 0 && loader->errors_total == 0) {
        scenario_error(
            loader, scenario_node_find(reader->root, "where")->place,
            "no configuration is left, because this condition is false for all %u combinations",
            (unsigned)c.n_excluded);
    }
    if (loader->errors_total != 0) {
        return;
    }
    check_runs(reader, c.n_points);
    for (uint32_t i = 0; i < c.n_points && c.n_bad < BAD_POINTS_MAX; i++) {
        resolve(&c, &c.points[i]);
    }
    if (loader->errors_total == 0) {
        find_equal(&c);
    }
    if (loader->errors_total == 0 && reader->sweep->adds_current) {
        add_starts(&c);
    }
    reader->sweep->points = c.points;
    reader->sweep->n_points = c.n_points;
    reader->sweep->excluded = c.excluded;
    reader->sweep->n_excluded = c.n_excluded;
    if (loader->errors_total == 0) {
        sweep_find_current(reader, c.n_conditions);
    }
    if (loader->errors_total == 0) {
        sweep_warn_of_failure(reader, c.has_faults);
        sweep_warn_of_replaced_sets(reader);
    }
}
