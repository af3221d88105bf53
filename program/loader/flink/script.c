// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives the first and last stages of a job the sources and sinks that its SQL scripts show.
#include <string.h>

#include "loader/flink/tables.h"

// The later stages are not yet checked, so any node can have the wrong kind.
static const struct scenario_node *find_member(const struct scenario_node *map, const char *key,
                                               enum scenario_node_kind kind)
{
    const struct scenario_node *member =
        map->kind == SCENARIO_NODE_MAP ? scenario_node_find(map, key) : NULL;
    return member != NULL && member->kind == kind ? member : NULL;
}

const struct scenario_node *scenario_first_stage(const struct scenario_loader *loader)
{
    return scenario_node_find(scenario_node_find(loader->root, "job"), "stages")->first;
}

// --- sinks ---------------------------------------------------------------------------------------

bool scenario_stage_names_sink(const struct scenario_loader *loader,
                               const struct scenario_connector *sink)
{
    for (const struct scenario_node *stage = scenario_first_stage(loader); stage != NULL;
         stage = stage->next) {
        const struct scenario_node *named = find_member(stage, "sink", SCENARIO_NODE_SCALAR);
        if (named != NULL && strcmp(named->text, sink->name) == 0) {
            return true;
        }
    }
    return false;
}

struct script_sink {
    const struct scenario_connector *connector; // may be NULL
    bool is_mixed;                              // the script has other kinds of sink too
};

// Of several kinds of sink, returns the riskiest that no stage names.
static struct script_sink find_script_sink(struct scenario_loader *loader)
{
    if (scenario_config_file(loader) == NULL ||
        scenario_config_file(loader)->script.sinks == NULL) {
        return (struct script_sink){0};
    }
    const struct config *file = scenario_config_so_far(loader);
    const struct scenario_connector *first = config_sink_connector(file, file->script.sinks);
    const struct scenario_connector *riskiest = NULL;
    bool is_mixed = false;
    for (const struct config_sink *at = file->script.sinks; at != NULL; at = at->next) {
        const struct scenario_connector *sink = config_sink_connector(file, at);
        is_mixed = is_mixed || sink != first;
        if (scenario_rank_risk(sink) > scenario_rank_risk(riskiest) &&
            !scenario_stage_names_sink(loader, sink)) {
            riskiest = sink;
        }
    }
    return (struct script_sink){.connector = is_mixed ? riskiest : first, .is_mixed = is_mixed};
}

// Returns the riskiest sink of the scripts that `named` stands for, unless one is `named` itself.
static struct script_sink find_refinement(struct scenario_loader *loader,
                                          const struct scenario_connector *named)
{
    const struct config *file = scenario_config_file(loader);
    const struct scenario_connector *riskiest = NULL;
    for (const struct config_sink *at = file != NULL && named != NULL ? file->script.sinks : NULL;
         at != NULL; at = at->next) {
        const struct scenario_connector *sink =
            config_sink_connector(scenario_config_so_far(loader), at);
        if (sink == named) {
            return (struct script_sink){0};
        }
        if (sink != NULL && scenario_script_refines(sink, named) &&
            (riskiest == NULL || scenario_rank_risk(sink) > scenario_rank_risk(riskiest))) {
            riskiest = sink;
        }
    }
    return (struct script_sink){.connector = riskiest};
}

static bool has_consumer(const struct scenario_node *map, const char *name)
{
    for (const struct scenario_node *later = map->next; later != NULL; later = later->next) {
        const struct scenario_node *inputs = find_member(later, "inputs", SCENARIO_NODE_LIST);
        const struct scenario_node *input = inputs != NULL ? inputs->first : NULL;
        for (; input != NULL; input = input->next) {
            const struct scenario_node *from =
                input->kind == SCENARIO_NODE_SCALAR
                    ? input
                    : find_member(input, "from", SCENARIO_NODE_SCALAR);
            if (from != NULL && strcmp(from->text, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

bool scenario_is_last_stage(const struct scenario_node *map)
{
    const struct scenario_node *name = find_member(map, "name", SCENARIO_NODE_SCALAR);
    return name != NULL && !has_consumer(map, name->text);
}

// Whether the stage at `map` writes every table of the scripts.
static bool writes_all_tables(const struct scenario_loader *loader, const struct scenario_node *map)
{
    for (const struct scenario_node *stage = scenario_first_stage(loader); stage != NULL;
         stage = stage->next) {
        if (stage != map && scenario_is_last_stage(stage)) {
            return false;
        }
    }
    return scenario_config_file(loader)->script.second_job_line == 0;
}

// Returns the connector that a `sink` names, or NULL.
static const struct scenario_connector *find_named(const struct scenario_node *named)
{
    return named != NULL && named->kind == SCENARIO_NODE_SCALAR
               ? scenario_connectors_find(named->text)
               : NULL;
}

static bool contradicts_commits(const struct scenario_connector *sink,
                                const struct scenario_node *map, const struct model_stage *stage)
{
    return scenario_node_find(map, "commits") != NULL &&
           stage->commits != scenario_connector_has_committer(sink) && !sink->has_idle_committer;
}

bool scenario_is_single_committer(const struct scenario_node *map, const struct model_stage *stage)
{
    return (stage->is_auto ? stage->recorded_parallelism : stage->parallelism) == 1 ||
           scenario_node_find(map, "commits") != NULL;
}

const struct scenario_node *scenario_find_sink(struct scenario_loader *loader,
                                               const struct scenario_node *map,
                                               const struct model_stage *stage)
{
    const struct scenario_node *named = scenario_node_find(map, "sink");
    const struct scenario_connector *own = find_named(named);
    const struct script_sink found =
        named != NULL ? find_refinement(loader, own) : find_script_sink(loader);
    const struct scenario_connector *sink = found.connector;
    if (own != NULL) {
        scenario_merge_sink(loader, named, own);
    }
    // A stage without a sink is already simulated as one that the JobManager publishes.
    if (sink == NULL || sink->writer == SCENARIO_WRITER_PUBLISHED ||
        sink->commit == SCENARIO_COMMIT_UNKNOWN) {
        return named;
    }
    if (named == NULL && has_consumer(map, stage->name)) {
        return named;
    }
    if (contradicts_commits(sink, map, stage)) {
        // Of several last stages, this one may write another table.
        if (named == NULL && (!found.is_mixed || writes_all_tables(loader, map))) {
            scenario_merge_commits(loader, scenario_node_find(map, "commits"), sink);
        }
        return named;
    }
    // Such a stage has the writers, which commit nothing. SINK-TWICE still warns of the committer.
    if (sink->commit == SCENARIO_COMMIT_APPENDS && !scenario_is_single_committer(map, stage)) {
        return named;
    }
    if (found.is_mixed && !writes_all_tables(loader, map)) {
        scenario_error(loader, map->place,
                       "the SQL script has several kinds of sink, of which %s can damage rows; "
                       "name the one that this stage writes, as in 'sink: %s', or with --set "
                       "job.stages.%s.sink=%s",
                       sink->name, sink->name, stage->name, sink->name);
        return named;
    }
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->source = "the table that the SQL script writes";
    note->is_from_script = true;
    loader->has_script_sink = loader->has_script_sink || !stage->commits;
    return scenario_node_default(loader, sink->name, SCENARIO_DEFAULT, note);
}

// --- sources -------------------------------------------------------------------------------------

static bool has_stated_source(const struct scenario_loader *loader)
{
    for (const struct scenario_node *stage = scenario_first_stage(loader); stage != NULL;
         stage = stage->next) {
        if (find_member(stage, "source", SCENARIO_NODE_MAP) != NULL) {
            return true;
        }
    }
    return false;
}

// The name of a connector that has the kind of this source, which its table's options can change.
static const char *name_of_source(const struct config *file, const struct config_source *source)
{
    const enum scenario_source_kind kind = config_source_kind(file, source);
    if (kind == source->connector->source) {
        return source->connector->name;
    }
    return kind == SCENARIO_SOURCE_INPUT_FORMAT ? SCENARIO_INPUT_FORMAT : SCENARIO_OTHER_CONNECTOR;
}

// A connector's version is not in the scripts.
bool scenario_shows_all_sources(const struct config *file)
{
    for (const struct config_source *at = file->script.sources; at != NULL; at = at->next) {
        if (at->connector == NULL || at->connector->input_format_versions != NULL ||
            config_source_kind(file, at) <= SCENARIO_SOURCE_NONE) {
            return false;
        }
    }
    return file->script.sources != NULL && file->script.unknown.count == 0 &&
           file->script.open_source.line == 0;
}

const struct scenario_node *scenario_find_source(struct scenario_loader *loader,
                                                 const struct scenario_node *map,
                                                 const struct model_stage *stage)
{
    static const struct scenario_note note = {.source = "the table that the SQL script reads",
                                              .is_from_script = true};
    const struct config *file = scenario_config_file(loader);
    if (stage->n_inputs > 0 || scenario_node_find(map, "source") != NULL || file == NULL ||
        scenario_node_find(map, "coordinator") != NULL || !scenario_shows_all_sources(file) ||
        has_stated_source(loader)) {
        return scenario_node_find(map, "source");
    }
    file = scenario_config_so_far(loader);
    const struct config_source *first = file->script.sources;
    for (const struct config_source *at = first->next; at != NULL; at = at->next) {
        if (config_source_kind(file, at) != config_source_kind(file, first)) {
            scenario_error(loader, map->place,
                           "the SQL script reads %s and %s, which recover differently; name the "
                           "one that this stage reads, as in 'source: {connector: %s}'",
                           first->connector->name, at->connector->name, name_of_source(file, at));
            return NULL;
        }
    }
    // A rerun has a duration of its own only if its subtask keeps its splits.
    const bool is_fixed = scenario_node_find(map, "rerun-duration") != NULL;
    struct scenario_node *source = scenario_node_default(
        loader,
        scenario_print(&loader->memory, "{connector: %s%s}", name_of_source(file, first),
                       is_fixed ? ", assignment: fixed" : ""),
        SCENARIO_DEFAULT, &note);
    for (struct scenario_node *child = source->first; child != NULL; child = child->next) {
        child->note = &note;
    }
    return source;
}
