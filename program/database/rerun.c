// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/rerun.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "loader/storage_profiles.h"
#include "models/run.h"
#include "sim/arena.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/names.h"
#include "util/stored.h"

#define DEPTH_MAX 12u // of a path

// The values as a tree: a path's steps are the keys. Texts are slices of the canonical text.
struct node {
    const char *key;
    size_t key_size;
    const char *value; // NULL: a map or a list
    size_t value_size;
    struct node *first;
    struct node *last;
    struct node *next;
};

static bool is(const struct node *node, const char *key)
{
    return node->key_size == strlen(key) && memcmp(node->key, key, node->key_size) == 0;
}

static struct node *child(struct sim_arena *arena, struct node *parent, const char *key,
                          size_t size)
{
    struct node *node = parent->first;

    while (node != NULL && (node->key_size != size || memcmp(node->key, key, size) != 0)) {
        node = node->next;
    }
    if (node == NULL) {
        node = SIM_ARENA_NEW(arena, struct node, 1);
    }
    if (node != NULL && node->key == NULL) {
        node->key = key;
        node->key_size = size;
        if (parent->last != NULL) {
            parent->last->next = node;
        } else {
            parent->first = node;
        }
        parent->last = node;
    }
    return node;
}

// A key of `config` is one step however many dots it has.
static bool insert(struct sim_arena *arena, struct node *root, const char *path, size_t size,
                   const char *value, size_t value_size)
{
    struct node *node = root;
    const char *end = path + size;

    for (uint32_t depth = 0; node != NULL && path < end; depth++) {
        bool whole = depth == 1 && is(node, "config");
        const char *dot = whole ? NULL : memchr(path, '.', (size_t)(end - path));
        size_t step = (size_t)((dot != NULL ? dot : end) - path);

        if (depth == DEPTH_MAX || step == 0) {
            return false;
        }
        node = child(arena, node, path, step);
        path += step + (dot != NULL ? 1 : 0);
    }
    if (node == NULL) {
        return false;
    }
    node->value = value;
    node->value_size = value_size;
    return true;
}

// What is no input (the name, what was expected), what is given otherwise (the seed), and what the
// reader takes from the rest.
static bool is_left_out(const struct stored_line *line)
{
    if (stored_path_is(line, "storage.bandwidth")) {
        return stored_value_is(line, "unlimited");
    }
    if (stored_path_is(line, "config.high-availability.type")) {
        return stored_value_is(line, "NONE");
    }
    return stored_path_is(line, "seed") || stored_path_is(line, "name") ||
           stored_path_is(line, "about") || util_starts_with(line->path, "expect.");
}

// An override can give a scenario another storage than its directory has, which a file cannot.
static bool contradicts_storage(const struct stored_line *line, const char *canonical)
{
    const struct scenario_storage_scheme *scheme =
        stored_path_is(line, "config.high-availability.storageDir")
            ? scenario_storage_scheme_of(line->value)
            : NULL;

    if (scheme == NULL || scheme->kind == MODEL_STORAGE_POSIX) {
        return scheme != NULL && !stored_is(canonical, "storage.profile", "posix") &&
               !stored_is(canonical, "storage.profile", "nfs");
    }
    return !scheme->is_third_party &&
           !stored_is(canonical, "storage.profile", scenario_storage_profile(scheme->kind)->name);
}

static bool read_lines(struct sim_arena *arena, struct node *root, const char *canonical)
{
    struct stored_line line;

    for (const char *at = canonical; stored_next(&at, "", &line);) {
        if (is_left_out(&line) || contradicts_storage(&line, canonical)) {
            continue;
        }
        if (line.path_size == line.size || !insert(arena, root, line.path, (size_t)line.path_size,
                                                   line.value, (size_t)line.value_size)) {
            return false;
        }
    }
    return root->first != NULL;
}

static bool is_list(const struct node *node)
{
    bool digits = node->first != NULL;

    for (const struct node *n = node->first; digits && n != NULL; n = n->next) {
        digits = n->key_size > 0 && strspn(n->key, "0123456789") >= n->key_size;
    }
    return digits || is(node, "stages") || is(node, "faults");
}

// The depth is bounded by DEPTH_MAX, so this recursion is.
static void write_node(struct util_text *yaml, const struct node *node)
{
    bool list = is_list(node);
    bool typed = is(node, "ha") && node->value != NULL && node->first != NULL;

    // Where details of another named choice follow, they come with it.
    if (node->value != NULL && !typed) {
        util_text_bytes(yaml, node->value, node->value_size);
        return;
    }
    util_text_char(yaml, list ? '[' : '{');
    if (typed) {
        util_text_add(yaml, "type: ");
        util_text_bytes(yaml, node->value, node->value_size);
        util_text_add(yaml, ",\n  ");
    }
    for (const struct node *n = node->first; n != NULL; n = n->next) {
        util_text_add(yaml, n == node->first ? "" : ",\n  ");
        if (!list) {
            util_text_bytes(yaml, n->key, n->key_size);
            util_text_add(yaml, ": ");
        }
        write_node(yaml, n);
    }
    util_text_char(yaml, list ? ']' : '}');
}

bool database_rerun_scenario(const char *canonical, struct util_text *yaml)
{
    struct node root = {"", 0, NULL, 0, NULL, NULL, NULL};
    struct sim_arena arena;
    bool read;

    sim_arena_init(&arena, util_memory_share(1));
    read = read_lines(&arena, &root, canonical);
    util_text_add(yaml, "name: rerun\n");
    for (const struct node *n = root.first; read && n != NULL; n = n->next) {
        util_text_bytes(yaml, n->key, n->key_size);
        util_text_add(yaml, ": ");
        write_node(yaml, n);
        util_text_char(yaml, '\n');
    }
    sim_arena_release(&arena);
    return read;
}

static bool run(const struct scenario *scenario, const char *fingerprint,
                const struct sim_trace *trace, struct model_result *result, struct util_text *why)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF, .trace = trace};
    struct sim_arena arena;
    int error;

    sim_arena_init(&arena, util_memory_share(1));
    errno = 0;
    error = model_run_pair(&scenario->config, &options, &arena, result, NULL);
    // A report without this run must not replace a complete one just because memory is short now.
    if (error == SIM_ENOMEM && errno == ENOMEM) {
        util_out_of_memory();
    }
    sim_arena_release(&arena);
    if (error != 0) {
        util_text_add(why, "The run could not be simulated again.");
        return false;
    }
    for (uint32_t i = 0; i < sizeof(result->fingerprint); i++) {
        static const char digits[] = "0123456789abcdef";

        if (fingerprint[2 * i] != digits[result->fingerprint[i] >> 4] ||
            fingerprint[2 * i + 1] != digits[result->fingerprint[i] & 15]) {
            util_text_add(why, "The run is not drawn, because this version simulates it with a "
                               "different result.");
            return false;
        }
    }
    return true;
}

static bool reads_trace(const char *canonical)
{
    struct stored_line line;

    for (const char *at = canonical; stored_next(&at, "", &line);) {
        if (!is_left_out(&line) && stored_value_contains(&line, "{trace: ")) {
            return true;
        }
    }
    return false;
}

bool database_rerun(const char *canonical, uint64_t seed, const char *fingerprint,
                    const struct sim_trace *trace, struct model_result *result,
                    struct util_text *why)
{
    struct scenario_overrides overrides = {.seed_given = true, .seed = seed};
    struct util_text yaml;
    struct scenario scenario;
    bool same = false;

    util_text_init(&yaml);
    memset(&scenario, 0, sizeof(scenario));
    if (reads_trace(canonical)) {
        util_text_add(why, "The run cannot be simulated again, because its scenario reads a "
                           "file that is not in the database.");
    } else if (strlen(fingerprint) != 2 * sizeof(result->fingerprint) ||
               !database_rerun_scenario(canonical, &yaml)) {
        util_text_add(why, "The database does not contain the run's scenario.");
    } else if (scenario_or_exit(scenario_parse(&scenario, "the recorded scenario", yaml.data,
                                               yaml.size, &overrides)) != SCENARIO_OK) {
        util_text_format(why, "The recorded scenario cannot be read again%s%s.",
                         scenario.n_errors > 0 ? ": " : "",
                         scenario.n_errors > 0 ? scenario.errors[0].text : "");
    } else {
        same = run(&scenario, fingerprint, trace, result, why);
    }
    scenario_release(&scenario);
    util_text_release(&yaml);
    return same;
}
