// SPDX-License-Identifier: GPL-3.0-or-later
//
// job.stages: names to indices, inputs, sources and coordinators.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "config/connectors.h"
#include "config/symbols.h"
#include "loader/flink/tables.h"

#define SPLIT_BYTES_ASSUMED 200u
// A file split caches its serialized form, and holds its path as a text and as a URI.
#define FILE_SPLIT_HEAP_BYTES 250u
#define FILE_SPLIT_COPIES 3u

struct names {
    const struct model_stage *stages;
    struct config_symbols *table; // of those stages
};

static void unknown_stage(struct scenario_loader *loader, const struct scenario_node *node,
                          const struct model_stage *stages, uint32_t count)
{
    struct scenario_nearest nearest;
    scenario_nearest_init(&nearest, node->text);
    for (uint32_t i = 0; i < count; i++) {
        scenario_nearest_offer(&nearest, stages[i].name);
    }
    scenario_error(loader, node->place, "unknown stage '%s'%s",
                   scenario_quote(loader, node->text), scenario_nearest_text(loader, &nearest));
}

uint32_t scenario_stage_find(struct scenario_loader *loader, const struct scenario_node *node)
{
    const struct model_config *config = &loader->draft.config;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (strcmp(config->stages[i].name, node->text) == 0) {
            return i;
        }
    }
    unknown_stage(loader, node, config->stages, config->n_stages);
    return MODEL_NO_STAGE;
}

// --- inputs --------------------------------------------------------------------------------------

static bool input_stage(struct scenario_loader *loader, const struct names *names,
                        const struct scenario_node *from, uint32_t self, uint32_t count,
                        struct model_input *input)
{
    if (from->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(loader, from->place, "from must be the name of a stage, found %s",
                       scenario_node_kind_text(from));
        return false;
    }
    const struct model_stage *found = config_symbols_find(names->table, from->text);
    if (found == NULL) {
        unknown_stage(loader, from, names->stages, count);
        return false;
    }
    input->stage = (uint32_t)(found - names->stages);
    if (input->stage == self) {
        scenario_error(loader, from->place, "stage '%s' cannot read itself", from->text);
    } else if (input->stage > self) {
        scenario_error(loader, from->place,
                       "stage '%s' comes later; list producers before their consumers", from->text);
    }
    return input->stage < self;
}

static bool input_is_new(struct scenario_loader *loader, const struct scenario_node *from,
                         const struct model_input *inputs, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (inputs[i].stage == inputs[n].stage) {
            scenario_error(loader, from->place, "'%s' is already an input", from->text);
            return false;
        }
    }
    return true;
}

static bool has_same_width(const struct model_stage *a, const struct model_stage *b)
{
    return a->is_auto == b->is_auto && a->parallelism == b->parallelism &&
           a->recorded_parallelism == b->recorded_parallelism;
}

// `reason` says what every committer is like, and this stage is not.
static void reject_committer(struct scenario_loader *loader, const struct scenario_node *input,
                             const struct model_stage *stage, const char *reason)
{
    scenario_error(
        loader, input->place,
        "a committer %s; if '%s' is the writer, add the stage {name: commit, "
        "parallelism: %s, duration: 1 s, inputs: [%s], %s} in place of its own sink, and "
        "otherwise state this input's exchange",
        reason, stage->name,
        stage->is_auto ? "auto" : scenario_print(&loader->memory, "%" PRIu32, stage->parallelism),
        stage->name,
        stage->sink_connector != NULL
            ? scenario_print(&loader->memory, "sink: %s", stage->sink_connector)
            : "commits: true");
}

static const struct scenario_node *with_pointwise_exchange(struct scenario_loader *loader,
                                                           const struct scenario_node *map,
                                                           const struct scenario_note *note)
{
    struct scenario_node *fed = scenario_node_copy(loader, map, NULL, NULL);
    struct scenario_node *exchange =
        scenario_node_default(loader, "pointwise", SCENARIO_DEFAULT, note);
    exchange->key = "exchange";
    scenario_node_append(fed, exchange);
    return fed;
}

// Flink feeds a committer pointwise from its writer, so both have the same parallelism. Returns the
// input `map` with that exchange if the stage is a committer and the map has none.
static const struct scenario_node *feed_committer(struct scenario_loader *loader,
                                                  const struct names *names,
                                                  const struct scenario_node *map,
                                                  const struct model_stage *stage)
{
    static const struct scenario_note note = {.source = "Flink feeds a committer pointwise"};
    const struct scenario_node *from = scenario_node_find(map, "from");
    const struct model_stage *writer = from != NULL && from->kind == SCENARIO_NODE_SCALAR
                                           ? config_symbols_find(names->table, from->text)
                                           : NULL;
    if (!stage->commits || stage->appends_again || writer == NULL || writer >= stage ||
        scenario_node_find(map, "exchange") != NULL) {
        return map;
    }
    if (stage->parallelism != 1 && !has_same_width(writer, stage)) {
        reject_committer(
            loader, map, stage,
            scenario_print(&loader->memory,
                           "has the parallelism of its writer, but '%s' and '%s' differ",
                           stage->name, writer->name));
        return map;
    }
    // Otherwise a long writer would pass for a committer, and its transactions would seem short.
    if (loader->errors_total == 0 &&
        sim_law_mean_approximate(&stage->duration) > sim_law_mean_approximate(&writer->duration)) {
        reject_committer(loader, map, stage,
                         scenario_print(&loader->memory,
                                        "is quicker than its writer, but '%s' takes longer than "
                                        "'%s'",
                                        stage->name, writer->name));
        return map;
    }
    // A single subtask reads all writers with either exchange.
    return stage->parallelism == 1 ? map : with_pointwise_exchange(loader, map, &note);
}

// Returns the only input `map` of a forward stage with a pointwise exchange, unless it states one.
static const struct scenario_node *feed_forward(struct scenario_loader *loader,
                                                const struct scenario_node *map,
                                                const struct model_stage *stage)
{
    static const struct scenario_note note = {.source = "a forward edge is pointwise"};
    const bool is_stated = scenario_node_find(map, "exchange") != NULL ||
                           scenario_node_find(map, "also-pointwise") != NULL;
    return stage->is_forward && stage->is_auto && !is_stated
               ? with_pointwise_exchange(loader, map, &note)
               : map;
}

// Otherwise the stage would have no forward edge, and no run would lose that edge's rows.
static void require_forward_input(struct scenario_loader *loader, const struct scenario_node *list,
                                  const struct model_stage *stage)
{
    bool has_pointwise = false;
    bool has_default = false;
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        has_pointwise |=
            stage->inputs[k].exchange == RECOUP_POINTWISE || stage->inputs[k].is_also_pointwise;
    }
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        has_default |=
            item->kind != SCENARIO_NODE_MAP || scenario_node_find(item, "exchange") == NULL;
    }
    if (loader->errors_total == 0 && has_default && !has_pointwise) {
        scenario_error(loader, list->place,
                       "'%s' has 'forward', but none of its inputs is pointwise; write its "
                       "forward input as {from: STAGE, exchange: pointwise}",
                       stage->name);
    }
}

static void bind_input(struct scenario_loader *loader, const struct names *names,
                       const struct scenario_node *item, const char *path, uint32_t self,
                       uint32_t count, bool is_only, struct model_input *inputs, uint32_t *n)
{
    char part[24];
    (void)snprintf(part, sizeof(part), "inputs.%" PRIu32, *n);
    const char *item_path = scenario_key_path(loader, path, part);
    // A stage's name is short for {from: NAME}.
    struct scenario_node named = *item;
    const struct scenario_node map = {
        .kind = SCENARIO_NODE_MAP, .place = item->place, .first = &named, .count = 1};
    if (item->kind == SCENARIO_NODE_SCALAR) {
        named.key = "from";
        named.key_place = item->place;
        named.next = NULL;
        item = &map;
    }
    if (!scenario_bind_keys(loader, SCENARIO_SECTION_INPUT, item, item_path)) {
        return;
    }
    item = feed_committer(loader, names, item, &names->stages[self]);
    if (is_only) {
        item = feed_forward(loader, item, &names->stages[self]);
    }
    item_path = scenario_copy_text(&loader->memory, item_path);
    scenario_bind_section(loader, SCENARIO_SECTION_INPUT, item, item_path, &inputs[*n]);
    const struct scenario_node *from = scenario_node_find(item, "from");
    if (from != NULL && input_stage(loader, names, from, self, count, &inputs[*n])
        && input_is_new(loader, from, inputs, *n)) {
        scenario_record(loader, scenario_key_path(loader, item_path, "from"), from->text, from);
        (*n)++;
    }
}

static void bind_inputs(struct scenario_loader *loader, const struct names *names,
                        const struct scenario_node *list, const char *path, uint32_t self,
                        uint32_t count, struct model_stage *stage)
{
    if (list->kind != SCENARIO_NODE_LIST) {
        scenario_error(loader, list->place,
                       "inputs must be a list of stages or of {from: STAGE, ...}, found %s",
                       scenario_node_kind_text(list));
        return;
    }
    if (list->count > count) {
        scenario_error(loader, list->place, "%u inputs, but the job has %u stages",
                       (unsigned)list->count, (unsigned)count);
        return;
    }
    struct model_input *inputs =
        scenario_allocate_array(&loader->memory, list->count + 1, sizeof(*inputs));
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        bind_input(loader, names, item, path, self, count, list->count == 1, inputs,
                   &stage->n_inputs);
    }
    stage->inputs = inputs;
    if (stage->is_forward && stage->is_auto) {
        require_forward_input(loader, list, stage);
    }
}

// --- source and coordinator ----------------------------------------------------------------------

static bool bind_boolean(struct scenario_loader *loader, enum scenario_section section,
                         const char *key, const struct scenario_node *node, const char *path,
                         bool *out)
{
    const struct scenario_option *row = scenario_options_find(section, key);
    int64_t value = 0;
    const char *canonical = "";
    if (!scenario_bind_scalar(loader, row, node, &value, &canonical)) {
        return false;
    }
    *out = value != 0;
    scenario_record(loader, scenario_key_path(loader, path, key), canonical, node);
    return true;
}

static const struct scenario_connector *connector_of(struct scenario_loader *loader,
                                                     const struct scenario_node *node,
                                                     const char *alternative)
{
    struct scenario_nearest nearest;
    const char *text = node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
    const struct scenario_connector *found = scenario_connectors_find(text);
    if (found != NULL) {
        return found;
    }
    scenario_nearest_init(&nearest, text);
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        scenario_nearest_offer(&nearest, scenario_connectors_at(i)->name);
    }
    scenario_error(loader, node->place, "unknown connector '%s'%s", scenario_quote(loader, text),
                   nearest.best != NULL
                       ? scenario_nearest_text(loader, &nearest)
                       : scenario_print(&loader->memory,
                                        "; see `recoup list connectors`, or %s", alternative));
    return NULL;
}

// The value of the option that selects the connector's kind of source, or NULL.
static const char *source_option_value(const struct scenario_loader *loader,
                                       const struct scenario_connector *connector)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = connector->source_option != NULL
                                           ? scenario_node_find(config, connector->source_option)
                                           : NULL;
    return node != NULL && node->kind == SCENARIO_NODE_SCALAR ? node->text : NULL;
}

// Records what the connector stands for, so that a stored scenario does not depend on the table.
static void bind_connector(struct scenario_loader *loader, const struct scenario_node *map,
                           const char *path, struct model_stage *stage)
{
    const struct scenario_node *named = scenario_node_find(map, "connector");
    const struct scenario_connector *connector = connector_of(
        loader, named, "use 'input-format' for an InputFormat and 'other' for the Source API");
    if (connector == NULL) {
        return;
    }
    enum scenario_source_kind kind =
        scenario_connector_source(connector, source_option_value(loader, connector));
    stage->source.connector = connector->name;
    stage->source.has_known_connector = kind != SCENARIO_SOURCE_UNKNOWN;
    stage->coordinator.batch_snapshot = kind == SCENARIO_SOURCE_SNAPSHOTS;
    if (kind == SCENARIO_SOURCE_NONE) {
        scenario_error(loader, named->place, "'%s' is only a sink; see `recoup list connectors`",
                       connector->name);
        return;
    }
    if (kind == SCENARIO_SOURCE_FAILS_JOB) {
        stage->source.is_hybrid = stage->coordinator.batch_snapshot = true;
        scenario_record(loader, scenario_key_path(loader, path, "connector"), connector->name,
                        named);
        return;
    }
    if (kind == SCENARIO_SOURCE_UNPRUNED && scenario_node_find(map, "pruned") == NULL) {
        stage->source.is_pruned = true;
        scenario_record(loader, scenario_key_path(loader, path, "pruned"), "true", named);
    }
    if (kind == SCENARIO_SOURCE_INPUT_FORMAT) {
        stage->source.is_input_format = true;
        stage->source.present = stage->coordinator.present = false;
        scenario_record(loader, scenario_key_path(loader, path, "connector"), SCENARIO_INPUT_FORMAT,
                        named);
        return;
    }
    // No key of the scenario shows it, but only its effects are a part of the identity.
    if (named->note != NULL && named->note->is_from_script) {
        scenario_record_unkeyed(loader, scenario_key_path(loader, path, "connector"),
                                connector->name, named);
    }
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->detail = scenario_print(&loader->memory, "connector %s", connector->name);
    note->source = connector->source_evidence;
    note->assumed = kind == SCENARIO_SOURCE_UNKNOWN;
    const char *text = stage->coordinator.batch_snapshot ? "true" : "false";
    scenario_record(loader, scenario_key_path(loader, path, "batch-snapshot"), text,
                    scenario_node_default(loader, text, SCENARIO_DEFAULT, note));
}

static void bind_sink(struct scenario_loader *loader, const struct scenario_node *map,
                      const char *path, struct model_stage *stage)
{
    const struct scenario_node *named = scenario_find_sink(loader, map, stage);
    const struct scenario_node *commits = scenario_node_find(map, "commits");
    const struct scenario_connector *connector =
        named != NULL ? connector_of(loader, named, "set commits instead") : NULL;
    if (connector == NULL) {
        return;
    }
    stage->sink_connector = connector->name;
    stage->writes_directly = connector->commit == SCENARIO_COMMIT_DIRECT;
    stage->is_idle_committer =
        connector->has_idle_committer && (stage->commits || stage->is_forward);
    stage->appends_again = connector->commit == SCENARIO_COMMIT_APPENDS;
    stage->replaces_rows = connector->commit == SCENARIO_COMMIT_REPLACES;
    const bool has_committer = scenario_connector_has_committer(connector);
    if (connector->commit == SCENARIO_COMMIT_NONE) {
        scenario_error(loader, named->place, "'%s' is only a source; see `recoup list connectors`",
                       connector->name);
    } else if (commits != NULL && stage->commits != has_committer && !stage->is_idle_committer) {
        scenario_error(loader, commits->key_place,
                       "the sink determines commits; remove one of the two");
    } else if (stage->appends_again && !scenario_is_single_committer(map, stage)) {
        scenario_warning(loader, named->place,
                         "this sink has one committer, so these subtasks overstate the duplicates; "
                         "move it to a further stage with parallelism 1");
    }
    stage->commits = has_committer;
    stage->has_known_sink = connector->commit != SCENARIO_COMMIT_UNKNOWN;
    stage->is_published = connector->writer == SCENARIO_WRITER_PUBLISHED;
    stage->empties_folder = connector->writer == SCENARIO_WRITER_DELETED;
    stage->commits_by_job_id = connector->commit == SCENARIO_COMMIT_BY_JOB_ID;
    scenario_record(loader, scenario_key_path(loader, path, "sink"), connector->name, named);
}

static void default_splits(struct scenario_loader *loader, struct model_stage *stage,
                           const char *path)
{
    const struct model_auto_parallelism *rule = &loader->draft.config.auto_parallelism;
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    uint32_t tasks = stage->parallelism != 0                  ? stage->parallelism
                     : rule->default_source_parallelism != 0 ? rule->default_source_parallelism
                                                              : rule->max;
    tasks = stage->recorded_parallelism != 0 ? stage->recorded_parallelism : tasks;
    stage->source.splits = tasks;
    note->source = "assumption: one per subtask";
    note->assumed = true;
    const char *text = scenario_print(&loader->memory, "%" PRIu32, tasks);
    scenario_record(loader, scenario_key_path(loader, path, "splits"), text,
                    scenario_node_default(loader, text, SCENARIO_DEFAULT, note));
}

static void assume_size(struct scenario_loader *loader, const char *path, uint64_t bytes,
                        const struct scenario_connector *connector, const char *source)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    char size[SCENARIO_UNITS_TEXT];
    note->detail =
        connector != NULL ? scenario_print(&loader->memory, "connector %s", connector->name) : NULL;
    note->source = source;
    note->assumed = true;
    scenario_units_size_text((int64_t)bytes, size);
    const char *text = scenario_copy_text(&loader->memory, size);
    scenario_record(loader, path, text,
                    scenario_node_default(loader, text, SCENARIO_DEFAULT, note));
}

static void default_split_sizes(struct scenario_loader *loader, const struct scenario_node *map,
                                struct model_source *source, const char *path)
{
    const struct scenario_node *named = scenario_node_find(map, "connector");
    const struct scenario_connector *connector =
        named != NULL && named->kind == SCENARIO_NODE_SCALAR ? scenario_connectors_find(named->text)
                                                             : NULL;
    connector = connector != NULL && connector->split_bytes != 0 ? connector : NULL;
    if (scenario_node_find(map, "split-state") == NULL) {
        source->split_state_bytes =
            connector != NULL ? connector->split_bytes : SPLIT_BYTES_ASSUMED;
        assume_size(loader, scenario_key_path(loader, path, "split-state"),
                    source->split_state_bytes, connector,
                    connector != NULL ? connector->split_source : "assumption");
    }
    if (scenario_node_find(map, "split-heap") == NULL && connector != NULL &&
        connector->has_file_splits) {
        source->split_heap_bytes =
            FILE_SPLIT_HEAP_BYTES + FILE_SPLIT_COPIES * source->split_state_bytes;
        assume_size(loader, scenario_key_path(loader, path, "split-heap"), source->split_heap_bytes,
                    connector, "Flink 1.20.5: 850 b for a file split of 200 b");
    }
}

// Import gives a source that pulls its splits `assignment: fixed` with the recorded durations
// and their variation. A list of durations alone may be that of a source with real shares.
static void decide_split_requests(const struct scenario_node *connector, struct model_stage *stage)
{
    struct model_source *source = &stage->source;
    bool is_fixed = source->assignment == MODEL_ASSIGNMENT_FIXED;
    bool is_recorded = stage->duration.kind == SIM_LAW_TRACE && stage->variation_nano > 0;
    source->pushes_splits = connector != NULL && connector->kind == SCENARIO_NODE_SCALAR
                                ? strcmp(connector->text, "kafka") == 0
                                : is_fixed && !is_recorded;
    source->pools_reruns = source->present && is_fixed && is_recorded && !source->pushes_splits;
}

static void bind_source(struct scenario_loader *loader, const struct scenario_node *map,
                        const char *path, struct model_stage *stage)
{
    if (!scenario_bind_keys(loader, SCENARIO_SECTION_SOURCE, map, path)) {
        return;
    }
    const struct scenario_node *named = scenario_node_find(map, "connector");
    const struct scenario_node *given = scenario_node_find(map, "batch-snapshot");
    const uint64_t errors = loader->errors_total;
    scenario_bind_section(loader, SCENARIO_SECTION_SOURCE, map, path, &stage->source);
    stage->source.present = true;
    stage->coordinator.present = true;
    default_split_sizes(loader, map, &stage->source, path);
    if (scenario_node_find(map, "splits") == NULL) {
        default_splits(loader, stage, path);
    } else {
        stage->source.splits_unknown = false;
    }
    if (named != NULL && given != NULL) {
        scenario_error(loader, given->key_place,
                       "the connector determines batch-snapshot; remove one of the two");
    } else if (named != NULL) {
        bind_connector(loader, map, path, stage);
    } else if (given != NULL) {
        (void)bind_boolean(loader, SCENARIO_SECTION_SOURCE, "batch-snapshot", given, path,
                           &stage->coordinator.batch_snapshot);
    } else {
        scenario_error(loader, map->place,
                       "a source needs 'batch-snapshot' or 'connector', as in connector: "
                       "filesystem");
    }
    const struct scenario_node *pruned = scenario_node_find(map, "pruned");
    if (stage->source.kept_nano != 0 && pruned != NULL && !stage->source.is_pruned) {
        scenario_error(loader, pruned->key_place,
                       "filter-keeps describes a pruned scan; remove one of the two");
    }
    stage->source.is_pruned = stage->source.is_pruned || stage->source.kept_nano != 0;
    decide_split_requests(named, stage);
    if (map->origin != SCENARIO_DEFAULT && loader->errors_total == errors) {
        scenario_merge_source(loader, named != NULL ? named : given, stage);
    }
}

static void bind_coordinator(struct scenario_loader *loader, const struct scenario_node *map,
                             const char *path, struct model_stage *stage)
{
    if (!scenario_bind_keys(loader, SCENARIO_SECTION_COORDINATOR, map, path)) {
        return;
    }
    scenario_bind_section(loader, SCENARIO_SECTION_COORDINATOR, map, path, &stage->coordinator);
    stage->coordinator.present = true;
    const struct scenario_node *given = scenario_node_find(map, "batch-snapshot");
    if (given != NULL && stage->source.present) {
        scenario_error(loader, given->key_place,
                       "the source determines batch-snapshot; set it under source");
    } else if (given != NULL) {
        (void)bind_boolean(loader, SCENARIO_SECTION_COORDINATOR, "batch-snapshot", given, path,
                           &stage->coordinator.batch_snapshot);
    } else if (!stage->source.present) {
        struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
        note->source =
            scenario_options_find(SCENARIO_SECTION_COORDINATOR, "batch-snapshot")->source;
        scenario_record(loader, scenario_key_path(loader, path, "batch-snapshot"), "false",
                        scenario_node_default(loader, "false", SCENARIO_DEFAULT, note));
    }
}

// --- stages --------------------------------------------------------------------------------------

static void check_rerun_duration(struct scenario_loader *loader, const struct scenario_node *map,
                                 struct model_stage *stage)
{
    const struct scenario_node *later = scenario_node_find(map, "rerun-duration");
    stage->has_rerun_duration = later != NULL;
    if (later != NULL && stage->source.present && stage->source.splits > 0 &&
        stage->source.assignment == MODEL_ASSIGNMENT_PULL) {
        scenario_error(loader, later->key_place,
                       "this source's splits decide how long a rerun takes; remove "
                       "rerun-duration, or set 'assignment: fixed'");
    }
}

static void bind_rerun(struct scenario_loader *loader, const struct scenario_node *map,
                       const char *path, struct model_stage *stage)
{
    const struct scenario_node *node = scenario_node_find(map, "rerun");
    int64_t value = 0;
    const char *canonical = "";
    if (node != NULL &&
        scenario_bind_scalar(loader, scenario_options_find(SCENARIO_SECTION_STAGE, "rerun"), node,
                             &value, &canonical)) {
        stage->rerun_fresh = value != 0;
        scenario_record(loader, scenario_key_path(loader, path, "rerun"), canonical, node);
    }
}

// "job.stages.scan", or "job.stages.3" for a stage without a good name.
static const char *stage_path(struct scenario_loader *loader, const struct scenario_node *map,
                              uint32_t index)
{
    const struct scenario_node *name = scenario_node_find(map, "name");
    if (name != NULL && name->kind == SCENARIO_NODE_SCALAR && scenario_name_is_legal(name->text)) {
        return scenario_print(&loader->memory, "job.stages.%s", name->text);
    }
    return scenario_print(&loader->memory, "job.stages.%" PRIu32, index);
}

static void bind_name(struct scenario_loader *loader, struct names *names,
                      const struct scenario_node *map, struct model_stage *stage)
{
    const struct scenario_node *name = scenario_node_find(map, "name");
    if (name == NULL || name->kind != SCENARIO_NODE_SCALAR || !scenario_name_is_legal(name->text)) {
        return;  // bind_section reports it
    }
    if (config_symbols_find(names->table, name->text) != NULL) {
        scenario_error(loader, name->place, "duplicate stage name '%s'", name->text);
        return;
    }
    memcpy(stage->name, name->text, strlen(name->text) + 1);
    config_symbols_add(&loader->memory, &names->table, stage->name, stage);
}

static void bind_stage(struct scenario_loader *loader, const struct names *names,
                       const struct scenario_node *map, uint32_t index, uint32_t count,
                       struct model_stage *stage)
{
    const char *path = stage_path(loader, map, index);
    if (!scenario_bind_keys(loader, SCENARIO_SECTION_STAGE, map, path)) {
        return;
    }
    scenario_bind_section(loader, SCENARIO_SECTION_STAGE, map, path, stage);
    const struct scenario_option *row = scenario_options_find(SCENARIO_SECTION_STAGE, "name");
    const struct scenario_node *name = scenario_node_find(map, "name");
    if (name != NULL) {
        (void)scenario_bind_row(loader, row, name, scenario_key_path(loader, path, "name"), NULL);
    }
    const struct model_config *config = &loader->draft.config;
    stage->is_auto = stage->parallelism == 0;
    if (stage->is_auto && !config->auto_parallelism.enabled) {
        stage->parallelism = config->default_parallelism != 0 ? config->default_parallelism : 1;
    }
    bind_rerun(loader, map, path, stage);
    bind_sink(loader, map, path, stage);
    scenario_bind_commit(loader, map, path, stage);
    const struct scenario_node *inputs = scenario_node_find(map, "inputs");
    if (inputs != NULL) {
        bind_inputs(loader, names, inputs, path, index, count, stage);
    }
    const struct scenario_node *source = scenario_find_source(loader, map, stage);
    if (source != NULL) {
        bind_source(loader, source, scenario_key_path(loader, path, "source"), stage);
    }
    const struct scenario_node *coordinator = scenario_node_find(map, "coordinator");
    if (coordinator != NULL) {
        bind_coordinator(loader, coordinator, scenario_key_path(loader, path, "coordinator"),
                         stage);
    }
    check_rerun_duration(loader, map, stage);
    scenario_apply_recorded(loader, map, stage);
    scenario_bind_reading(loader, map, path, stage);
}

static void bind_stages(struct scenario_loader *loader, const struct scenario_node *list)
{
    struct model_config *config = &loader->draft.config;
    if (list->kind != SCENARIO_NODE_LIST || list->count == 0 || list->count > MODEL_STAGES_MAX) {
        scenario_error(loader, list->place, "job.stages must be a list of 1 to %u stages",
                       MODEL_STAGES_MAX);
        return;
    }
    struct model_stage *stages =
        scenario_allocate_array(&loader->memory, list->count, sizeof(*stages));
    config->stages = stages;
    config->n_stages = list->count;
    struct names names = {.stages = stages};
    uint32_t i = 0;
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next, i++) {
        bind_name(loader, &names, item, &stages[i]);
    }
    i = 0;
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next, i++) {
        bind_stage(loader, &names, item, i, list->count, &stages[i]);
    }
    scenario_describe_outputs(loader, stages);
}

void scenario_bind_job(struct scenario_loader *loader, const struct scenario_node *map)
{
    if (map == NULL || !scenario_bind_keys(loader, SCENARIO_SECTION_JOB, map, "job")) {
        return;  // a missing job is reported by its row
    }
    scenario_bind_section(loader, SCENARIO_SECTION_JOB, map, "job", &loader->draft);
    const struct scenario_node *delay = scenario_node_find(map, "scheduling-delay");
    if (delay != NULL) {
        scenario_law_refuse_list(loader, delay, &loader->draft.config.scheduling_delay);
    }
    const struct scenario_node *list = scenario_node_find(map, "stages");
    if (list != NULL) {
        bind_stages(loader, list);
    }
}
