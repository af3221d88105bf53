// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/sweep/sweep.h"

#include <stdlib.h>
#include <string.h>

#include "loader/sweep/parts.h"

struct sweep_source {
    struct scenario_sweep_source given;
    const char *text; // NULL: the file is read
    size_t size;
    uint64_t fail_at;
    bool assumes_flink;
};

// --- loading -------------------------------------------------------------------------------------

static void load(struct sweep_reader *reader, const char *path, const struct sweep_source *source)
{
    struct scenario_loader *loader = &reader->loader;
    const struct scenario_sweep_draft *draft = source->given.draft;
    if (source->text == NULL) {
        reader->file =
            scenario_file_read(loader, path, path, SCENARIO_FILE_BYTES_MAX, scenario_no_place());
    } else if (source->size <= SCENARIO_FILE_BYTES_MAX) {
        reader->file = scenario_file_text(loader, path, scenario_folder_of(loader, path),
                                          source->text, source->size);
    } else {
        scenario_error(loader, scenario_no_place(), "'%s' exceeds the size limit of %zu MiB",
                       scenario_quote(loader, path), SCENARIO_FILE_BYTES_MAX >> 20);
    }
    if (reader->file == NULL) {
        return;
    }
    reader->root = draft != NULL ? sweep_draft_read(loader, path, draft)
                                 : scenario_tree_parse(loader, reader->file, SCENARIO_OVERRIDE,
                                                       SCENARIO_TREE_SWEEP);
    reader->plan = reader->root;
    if (source->given.plan != NULL) {
        reader->plan = sweep_draft_read(loader, SWEEP_PLAN_FILE, source->given.plan);
    }
    if (reader->root == NULL || reader->plan == NULL) {
        return;
    }
    reader->sweep->file_text = draft != NULL ? sweep_draft_print(loader, reader->root) : NULL;
    sweep_read(reader);
    if (loader->errors_total == 0 && reader->flags.n_varied == 0) {
        sweep_expand(reader);
    }
}

static void publish_messages(struct scenario_sweep *sweep, struct sweep_reader *reader)
{
    scenario_messages_publish(&reader->loader);
    sweep->warnings = reader->self.warnings;
    sweep->n_warnings = reader->self.n_warnings;
    sweep->errors = reader->self.errors;
    sweep->n_errors = reader->self.n_errors;
    sweep->errors_cut = reader->self.errors_cut;
}

// After running out of memory nothing of what was read may be used.
static int out_of_memory(struct scenario_sweep *sweep)
{
    scenario_sweep_release(sweep);
    return SCENARIO_ENOMEM;
}

static int load_one(struct scenario_sweep *sweep, const struct sweep_source *source,
                    uint32_t sensitivity_index, uint64_t *allocations)
{
    memset(sweep, 0, sizeof(*sweep));
    struct sweep_reader *reader = calloc(1, sizeof(*reader));
    if (reader == NULL) {
        return SCENARIO_ENOMEM;
    }
    scenario_memory_init(&reader->loader.memory);
    reader->loader.memory.fail_at = source->fail_at;
    reader->loader.scenario = &reader->self;
    reader->sweep = sweep;
    reader->importer = source->given.importer;
    reader->loader.held = source->given.held;
    reader->flags = source->given.flags;
    reader->given.type = SCENARIO_FAILURE_COUNT;
    if (reader->flags.failure != NULL) {
        reader->given = *reader->flags.failure;
    }
    reader->assumes_flink = source->assumes_flink;
    reader->sensitivity_index = sensitivity_index;
    sweep->memory = reader;
    if (setjmp(reader->loader.memory.out) != 0) {
        return out_of_memory(sweep);
    }
    sweep->path = scenario_copy_text(&reader->loader.memory, source->given.path);
    reader->self.path = sweep->path;
    load(reader, sweep->path, source);
    publish_messages(sweep, reader);
    if (allocations != NULL) {
        *allocations = reader->loader.memory.allocations;
    }
    return reader->loader.errors_total == 0 ? SCENARIO_OK : SCENARIO_INVALID;
}

// The assumed profile is set at every point, so it must not replace that of any scenario.
static bool lacks_profile(const struct scenario_sweep *sweep)
{
    const struct sweep_reader *reader = sweep->memory;
    bool is_missing = false;
    for (uint32_t i = 0; i < sweep->n_errors; i++) {
        is_missing |= strstr(sweep->errors[i].text, SCENARIO_PROFILE_MISSING) != NULL;
    }
    for (uint32_t i = 0; is_missing && i < reader->n_trees; i++) {
        is_missing = scenario_node_find(reader->trees[i].root, "profile") == NULL &&
                     scenario_node_find(reader->trees[i].root, "config-file") == NULL;
    }
    return is_missing;
}

static int load_sweep(struct scenario_sweep *sweep, struct sweep_source source,
                      uint64_t *allocations)
{
    int status = load_one(sweep, &source, 0, allocations);
    const struct sweep_reader *reader = sweep->memory;
    if (status == SCENARIO_INVALID && lacks_profile(sweep)) {
        struct scenario_sweep first = *sweep;
        source.text = reader->file->text;
        source.size = reader->file->size;
        source.assumes_flink = true;
        status = load_one(sweep, &source, 0, allocations);
        reader = sweep->memory;
        scenario_sweep_release(&first);
    }
    if (status != SCENARIO_OK || reader->n_sensitivities == 0) {
        return status;
    }
    sweep->sensitivities = calloc(reader->n_sensitivities, sizeof(*sweep->sensitivities));
    // The text is the one that was read, because a pipe cannot be read again.
    source.text = reader->file->text;
    source.size = reader->file->size;
    status = sweep->sensitivities != NULL ? status : SCENARIO_ENOMEM;
    while (status == SCENARIO_OK && sweep->n_sensitivities < reader->n_sensitivities) {
        struct scenario_sweep *next = &sweep->sensitivities[sweep->n_sensitivities++];
        status = load_one(next, &source, sweep->n_sensitivities, NULL);
        sweep->errors = next->errors;
        sweep->n_errors = next->n_errors;
        sweep->errors_cut = next->errors_cut;
    }
    return status == SCENARIO_ENOMEM ? out_of_memory(sweep) : status;
}

int sweep_load_counted(struct scenario_sweep *sweep, const char *path, const char *text,
                       size_t size, uint64_t fail_at, uint64_t *allocations)
{
    return load_sweep(
        sweep,
        (struct sweep_source){.given.path = path, .text = text, .size = size, .fail_at = fail_at},
        allocations);
}

int scenario_sweep_import(struct scenario_sweep *sweep, const struct scenario_sweep_source *source)
{
    return load_sweep(
        sweep, (struct sweep_source){.given = *source, .text = source->draft != NULL ? "" : NULL},
        NULL);
}

int scenario_sweep_add_plan(struct scenario_sweep *sweep,
                            const struct scenario_sweep_source *source)
{
    struct scenario_sweep first = *sweep;
    const struct sweep_reader *reader = first.memory;
    const struct sweep_source again = {.given = *source,
                                       .text = reader->file->text,
                                       .size = reader->file->size,
                                       .assumes_flink = reader->assumes_flink};
    int status = load_sweep(sweep, again, NULL);
    scenario_sweep_release(&first);
    return status;
}

int scenario_sweep_load(struct scenario_sweep *sweep, const char *path)
{
    return sweep_load_counted(sweep, path, NULL, 0, 0, NULL);
}

int scenario_sweep_parse(struct scenario_sweep *sweep, const char *file, const char *text,
                         size_t size)
{
    return sweep_load_counted(sweep, file, text, size, 0, NULL);
}

static void release_reader(struct sweep_reader *reader)
{
    if (reader != NULL) {
        scenario_memory_release(&reader->loader.memory);
        free(reader);
    }
}

void scenario_sweep_release(struct scenario_sweep *sweep)
{
    for (uint32_t i = 0; i < sweep->n_sensitivities; i++) {
        release_reader(sweep->sensitivities[i].memory);
    }
    free(sweep->sensitivities);
    release_reader(sweep->memory);
    memset(sweep, 0, sizeof(*sweep));
}

// --- points --------------------------------------------------------------------------------------

// Only a file that the scenario reads by itself can have changed since.
static int point_changed(struct scenario *scenario, const struct scenario_point *point)
{
    struct scenario_loader *loader = scenario->memory;
    if (setjmp(loader->memory.out) != 0) {
        scenario_release(scenario);
        return SCENARIO_ENOMEM;
    }
    scenario_error(
        loader, scenario_no_place(),
        "a file that this scenario reads has changed since the sweep was expanded; start "
        "the sweep again (at the configuration %s)",
        point->label);
    scenario_messages_publish(loader);
    return SCENARIO_INVALID;
}

int scenario_point_load(const struct scenario_sweep *sweep, const struct scenario_point *point,
                        uint64_t seed, struct scenario *scenario)
{
    const struct sweep_reader *reader = sweep->memory;
    char key[SCENARIO_SWEEP_KEY_SIZE];
    int status = sweep_load(reader, sweep_select_point(reader, point->values), point->failure_set,
                            &seed, scenario);
    if (status != SCENARIO_OK) {
        return status;
    }
    memcpy(scenario->today, sweep->today, sizeof(scenario->today));
    scenario_point_key(scenario->canonical, key);
    return strcmp(key, point->key) == 0 ? SCENARIO_OK : point_changed(scenario, point);
}

size_t scenario_point_excluded_text(const struct scenario_sweep *sweep,
                                    const struct scenario_point *point, char *text, size_t size)
{
    const struct sweep_reader *reader = sweep->memory;
    if (size > 0) {
        text[0] = '\0';
    }
    return reader->where == NULL ? 0
                                 : sweep_where_explain(reader->where, point->values, text, size);
}

// --- filters from elsewhere ----------------------------------------------------------------------

struct where_memory {
    struct scenario_loader loader;
    struct scenario self;
    const struct sweep_where_program *program;
};

static void where_compile(struct where_memory *memory, const struct scenario_axis *axes,
                          uint32_t n_axes, const char *name, const char *text)
{
    struct scenario_loader *loader = &memory->loader;
    struct scenario_file *file = scenario_file_text(loader, name, "", text, strlen(text));
    file->is_argument = true;
    if (!scenario_file_check(loader, file)) {
        return;
    }
    struct scenario_node *node = scenario_node_new(loader, SCENARIO_NODE_SCALAR, SCENARIO_OVERRIDE,
                                                   (struct scenario_place){file, 1, 1});
    node->text = file->text;
    node->plain = true;
    memory->program = sweep_where_compile(loader, axes, n_axes, node);
}

int scenario_where_parse(struct scenario_where *where, const struct scenario_sweep *sweep,
                         const char *name, const char *text)
{
    return scenario_where_parse_axes(where, sweep->axes, sweep->n_axes, name, text);
}

int scenario_where_parse_axes(struct scenario_where *where, const struct scenario_axis *axes,
                              uint32_t n_axes, const char *name, const char *text)
{
    memset(where, 0, sizeof(*where));
    struct where_memory *memory = calloc(1, sizeof(*memory));
    if (memory == NULL) {
        return SCENARIO_ENOMEM;
    }
    scenario_memory_init(&memory->loader.memory);
    memory->loader.scenario = &memory->self;
    where->memory = memory;
    if (setjmp(memory->loader.memory.out) != 0) {
        scenario_where_release(where);
        return SCENARIO_ENOMEM;
    }
    memory->self.path = scenario_copy_text(&memory->loader.memory, name);
    where_compile(memory, axes, n_axes, memory->self.path, text);
    scenario_messages_publish(&memory->loader);
    where->errors = memory->self.errors;
    where->n_errors = memory->self.n_errors;
    return memory->loader.errors_total == 0 ? SCENARIO_OK : SCENARIO_INVALID;
}

bool scenario_where_holds(const struct scenario_where *where, const struct scenario_point *point)
{
    const struct where_memory *memory = where->memory;
    return sweep_where_holds(memory->program, point->values);
}

void scenario_where_release(struct scenario_where *where)
{
    struct where_memory *memory = where->memory;
    if (memory != NULL) {
        scenario_memory_release(&memory->loader.memory);
        free(memory);
    }
    memset(where, 0, sizeof(*where));
}
