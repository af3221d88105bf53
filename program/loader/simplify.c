// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/simplify.h"

#include <inttypes.h>
#include <string.h>

#include "loader/loader.h"
#include "util/digits.h"
#include "util/json.h"

#define CONFIG_PREFIX "config."
#define RECOVERY_KEY "execution.batch.job-recovery.enabled"
#define AUTO_AS_NUMBER "8" // `parallelism: auto` shrinks like this number
#define HA_KEY "high-availability.type"

// Edits are numbered in the order in which the writer passes the places where they apply.
struct writer {
    const struct scenario_loader *loader;
    struct util_text *text;
    enum scenario_edit edit;
    uint32_t index, passed;
    bool is_compact;
    const struct scenario_node *removed; // the stage of SCENARIO_EDIT_STAGE
};

static bool take(struct writer *w, enum scenario_edit edit)
{
    return w->edit == edit && w->passed++ == w->index;
}

static bool is_key(const struct scenario_node *node, const char *keys)
{
    return node->key != NULL && scenario_choice_index(keys, node->key, false) >= 0;
}

static void add_scalar(struct util_text *text, const char *value)
{
    static const char amount[] = "0123456789abcdefghijklmnopqrstuvwxyz .%";
    if (value[0] >= '0' && value[0] <= '9' && value[strspn(value, amount)] == '\0') {
        util_text_add(text, value);
    } else {
        util_yaml_scalar(text, value);
    }
}

// Returns false if no edit replaced the number.
static bool add_smaller(struct writer *w, const struct scenario_node *node)
{
    const char *unit = strcmp(node->text, "auto") == 0 ? AUTO_AS_NUMBER : node->text;
    uint64_t n;
    unit += util_read_digits(unit, 18, &n);
    if (n < 2 || (*unit != '\0' && *unit != ' ') ||
        !is_key(node, "parallelism|duration|workers|slots|splits|nth|count|for|heals-after")) {
        return false;
    }
    const uint64_t smaller[] = {1, n / 2, n - 1};
    size_t n_smaller = n == 2 ? 1 : n <= 8 ? 3 : 2;
    for (size_t i = 0; i < n_smaller; i++) {
        if (take(w, SCENARIO_EDIT_SIZE)) {
            util_text_format(w->text, "%" PRIu64 "%s", smaller[i], unit);
            return true;
        }
    }
    return false;
}

// Returns false if no edit replaced the distribution.
static bool add_constant(struct writer *w, const struct scenario_node *node)
{
    static const char *const durations[] = {"1 s", "10 s", "60 s", "600 s"};
    static const char *const sizes[] = {"1 kb", "1 mb", "64 mb", "1 gb"};
    for (size_t i = 0; is_key(node, "duration|output") && i < 4; i++) {
        if (take(w, SCENARIO_EDIT_SIZE)) {
            util_text_add(w->text, is_key(node, "duration") ? durations[i] : sizes[i]);
            return true;
        }
    }
    return false;
}

// Writes the values of a trace in place of its file. Returns false for any other node.
static bool add_trace(struct writer *w, const struct scenario_node *node)
{
    const struct scenario_trace_column *column = scenario_trace_of(w->loader, node);
    if (column == NULL) {
        return false;
    }
    util_text_add(w->text, "{values: [");
    for (uint32_t i = 0; i < column->count; i++) {
        util_text_format(w->text, "%s%" PRId64 " %s", i > 0 ? ", " : "", column->points[i].value,
                         column->law == SCENARIO_LAW_BYTES ? "b" : "ns");
    }
    util_text_add(w->text, "]}");
    return true;
}

static const char *member_text(const struct scenario_node *map, const char *key)
{
    const struct scenario_node *node =
        map != NULL && map->kind == SCENARIO_NODE_MAP ? scenario_node_find(map, key) : NULL;
    return node != NULL && node->kind == SCENARIO_NODE_SCALAR ? node->text : NULL;
}

static bool is_removed(const struct writer *w, const char *stage)
{
    const char *removed = member_text(w->removed, "name");
    return removed != NULL && stage != NULL && strcmp(stage, removed) == 0;
}

// Returns the first producer of the removed stage, or NULL.
static const char *substitute(const struct writer *w)
{
    const struct scenario_node *inputs = scenario_node_find(w->removed, "inputs");
    return inputs != NULL ? member_text(inputs->first, "from") : NULL;
}

// Whether `input` reads the removed stage and cannot read that stage's producer instead.
static bool is_dangling(const struct writer *w, const struct scenario_node *inputs,
                        const struct scenario_node *input)
{
    if (!is_removed(w, member_text(input, "from"))) {
        return false;
    }
    const char *producer = substitute(w);
    for (const struct scenario_node *n = inputs->first; producer != NULL && n != NULL;
         n = n->next) {
        const char *from = member_text(n, "from");
        if (from != NULL && strcmp(from, producer) == 0) {
            return true;
        }
    }
    return producer == NULL;
}

static bool is_omitted(struct writer *w, const struct scenario_node *parent,
                       const struct scenario_node *node)
{
    if (is_key(parent, "faults")) {
        return take(w, SCENARIO_EDIT_FAULT);
    }
    if (is_key(parent, "stages")) {
        w->removed = take(w, SCENARIO_EDIT_STAGE) ? node : w->removed;
        return w->removed == node;
    }
    if (is_key(parent, "inputs")) {
        return is_dangling(w, parent, node) ||
               (parent->count > 1 && take(w, SCENARIO_EDIT_DEFAULT));
    }
    if (is_key(node, "inputs") && node->count == 1 && is_dangling(w, node, node->first)) {
        return true;
    }
    if (is_key(node, "count") && scenario_node_find(parent, "every") != NULL) {
        return false; // the faults must stop
    }
    // Without its limits, a slow run could pass for a hung one.
    return node->key != NULL &&
           !is_key(node, "stop-at|events-max|profile|job|stages|faults|name|from|to") &&
           take(w, SCENARIO_EDIT_DEFAULT);
}

// Writes a node in flow style.
// NOLINTNEXTLINE(misc-no-recursion): the loader limits the depth
static void add_node(struct writer *w, const struct scenario_node *node)
{
    if (node->kind == SCENARIO_NODE_SCALAR) {
        if (is_key(node, "from|stage") && is_removed(w, node->text) && substitute(w) != NULL) {
            add_scalar(w->text, substitute(w));
        } else if (!add_smaller(w, node)) {
            add_scalar(w->text, node->text);
        }
        return;
    }
    if (add_constant(w, node) || add_trace(w, node)) {
        return;
    }
    bool has_lines = !w->is_compact && is_key(node, "stages|faults");
    uint32_t n = 0;
    util_text_char(w->text, node->kind == SCENARIO_NODE_MAP ? '{' : '[');
    for (const struct scenario_node *child = node->first; child != NULL; child = child->next) {
        if (is_omitted(w, node, child)) {
            continue;
        }
        util_text_add(w->text, n > 0 ? "," : "");
        util_text_add(w->text, has_lines ? "\n  " : n > 0 ? " " : "");
        n++;
        if (node->kind == SCENARIO_NODE_MAP) {
            util_text_format(w->text, "%s: ", child->key);
        }
        add_node(w, child);
    }
    util_text_char(w->text, node->kind == SCENARIO_NODE_MAP ? '}' : ']');
}

static void add_option(struct writer *w, const char *key, const char *value, uint32_t *n)
{
    if (take(w, SCENARIO_EDIT_DEFAULT)) {
        return;
    }
    util_text_add(w->text, (*n)++ == 0 ? "config: {" : ",");
    util_text_add(w->text, w->is_compact ? " " : "\n  ");
    add_scalar(w->text, key);
    util_text_add(w->text, ": ");
    add_scalar(w->text, value);
}

// The options come from the resolved values, which omit those without an effect.
static void add_options(struct writer *w, const struct scenario *scenario)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strncmp(value->path, CONFIG_PREFIX, strlen(CONFIG_PREFIX)) != 0 ||
            value->origin == SCENARIO_PRESET || value->origin == SCENARIO_DEFAULT) {
            continue;
        }
        const char *key = value->path + strlen(CONFIG_PREFIX);
        // An application without high availability restarts like a job without recovery.
        if (!w->loader->starts_over ||
            scenario_choice_index(RECOVERY_KEY "|" HA_KEY, key, false) < 0) {
            add_option(w, key, value->value, &n);
        }
    }
    if (w->loader->draft.standby) {
        add_option(w, SCENARIO_REPLICAS_KEY, "2", &n);
    }
    util_text_add(w->text, n > 0 ? "}\n" : "");
}

bool scenario_simplify(const struct scenario *scenario, enum scenario_edit edit, uint32_t index,
                       bool is_compact, struct util_text *text)
{
    struct writer w = {.loader = scenario->memory,
                       .text = text,
                       .edit = edit,
                       .index = index,
                       .is_compact = is_compact};
    const struct scenario_node *root = w.loader->root;
    add_options(&w, scenario);
    for (const struct scenario_node *node = root->first; node != NULL; node = node->next) {
        if (!is_key(node, "version|name|about|tags|base|expect|config|config-file") &&
            !is_omitted(&w, root, node)) {
            util_text_format(text, "%s: ", node->key);
            add_node(&w, node);
            util_text_char(text, '\n');
        }
    }
    return edit == SCENARIO_EDIT_NONE || w.passed > index;
}
