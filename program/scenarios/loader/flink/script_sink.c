// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives the last stages of a job the sink that its SQL scripts show.
#include <string.h>

#include "scenarios/config/config.h"
#include "scenarios/loader/loader.h"
#include "util/names.h"

// The later stages are not yet checked, so any node can have the wrong kind.
static const struct scenario_node *find_member(const struct scenario_node *map, const char *key,
                                               enum scenario_node_kind kind)
{
    const struct scenario_node *member =
        map->kind == SCENARIO_NODE_MAP ? scenario_node_find(map, key) : NULL;
    return member != NULL && member->kind == kind ? member : NULL;
}

static bool is_named_by_a_stage(const struct scenario_loader *loader,
                                const struct scenario_connector *sink)
{
    const struct scenario_node *job = find_member(loader->root, "job", SCENARIO_NODE_MAP);
    const struct scenario_node *stages =
        job != NULL ? find_member(job, "stages", SCENARIO_NODE_LIST) : NULL;
    const struct scenario_node *stage = stages != NULL ? stages->first : NULL;
    for (; stage != NULL; stage = stage->next) {
        const struct scenario_node *named = find_member(stage, "sink", SCENARIO_NODE_SCALAR);
        if (named != NULL && strcmp(named->text, sink->name) == 0) {
            return true;
        }
    }
    return false;
}

// 0 if the runs show no duplicate rows for the sink. Without transactions, any rerun gives some.
static unsigned rank_risk(const struct scenario_connector *sink)
{
    if (sink == NULL || sink->writer == SCENARIO_WRITER_PUBLISHED) {
        return 0;
    }
    if (sink->commit == SCENARIO_COMMIT_DIRECT) {
        return 2;
    }
    return sink->commit == SCENARIO_COMMIT_DUPLICATES || sink->commit == SCENARIO_COMMIT_APPENDS;
}

struct script_sink {
    const struct scenario_connector *connector; // may be NULL
    bool is_assumed;                            // the script has other kinds of sink too
};

// A script does not show which stage writes which table. Of several kinds of sink, the riskiest
// that no stage names is assumed, because leaving it out would hide its duplicate rows.
static struct script_sink find_script_sink(const struct scenario_loader *loader)
{
    const struct scenario_node *options = scenario_node_find(loader->root, "config");
    const struct config *file = options != NULL ? options->cluster : NULL;
    if (file == NULL || file->script.sinks == NULL) {
        return (struct script_sink){0};
    }
    const struct scenario_connector *first = config_sink_connector(file, file->script.sinks);
    const struct scenario_connector *riskiest = NULL;
    bool is_mixed = false;
    for (const struct config_sink *at = file->script.sinks; at != NULL; at = at->next) {
        const struct scenario_connector *sink = config_sink_connector(file, at);
        is_mixed = is_mixed || sink != first;
        if (rank_risk(sink) > rank_risk(riskiest) && !is_named_by_a_stage(loader, sink)) {
            riskiest = sink;
        }
    }
    return (struct script_sink){.connector = is_mixed ? riskiest : first, .is_assumed = is_mixed};
}

static bool has_consumer(const struct scenario_node *map, const char *name)
{
    for (const struct scenario_node *later = map->next; later != NULL; later = later->next) {
        const struct scenario_node *inputs = find_member(later, "inputs", SCENARIO_NODE_LIST);
        const struct scenario_node *input = inputs != NULL ? inputs->first : NULL;
        for (; input != NULL; input = input->next) {
            const struct scenario_node *from = find_member(input, "from", SCENARIO_NODE_SCALAR);
            if (from != NULL && strcmp(from->text, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

// An archive does not show the write mode, so `import` names the sink that appends.
static bool is_write_mode_of(const struct scenario_connector *sink,
                             const struct scenario_node *named)
{
    if (named->kind != SCENARIO_NODE_SCALAR || sink->commit != SCENARIO_COMMIT_SAFE) {
        return false;
    }
    return (strcmp(named->text, "iceberg-append") == 0 &&
            util_starts_with(sink->name, "iceberg-")) ||
           (strcmp(named->text, "jdbc") == 0 && util_starts_with(sink->name, "jdbc-"));
}

static bool contradicts_commits(const struct scenario_connector *sink,
                                const struct scenario_node *map, const struct model_stage *stage)
{
    bool commits =
        sink->commit == SCENARIO_COMMIT_DUPLICATES || sink->commit == SCENARIO_COMMIT_APPENDS;
    return scenario_node_find(map, "commits") != NULL && stage->commits != commits &&
           !sink->has_idle_committer;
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
    const struct script_sink found = find_script_sink(loader);
    const struct scenario_connector *sink = found.connector;
    // A stage without a sink is already simulated as one that the JobManager publishes.
    if (sink == NULL || sink->writer == SCENARIO_WRITER_PUBLISHED ||
        sink->commit == SCENARIO_COMMIT_UNKNOWN || contradicts_commits(sink, map, stage)) {
        return named;
    }
    if (named != NULL ? !is_write_mode_of(sink, named) : has_consumer(map, stage->name)) {
        return named;
    }
    // Such a stage has the writers, which commit nothing. SINK-TWICE still warns of the committer.
    if (sink->commit == SCENARIO_COMMIT_APPENDS && !scenario_is_single_committer(map, stage)) {
        return named;
    }
    if (found.is_assumed) {
        scenario_warning(loader, map->place,
                         SCENARIO_SINKS_WARNING ", so the stage %s is assumed to write to %s, "
                                                "which can duplicate rows; give each last stage "
                                                "its 'sink'",
                         stage->name, sink->name);
    }
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    note->source = "the table that the SQL script writes";
    loader->has_script_sink = loader->has_script_sink || !stage->commits;
    return scenario_node_default(loader, sink->name, SCENARIO_DEFAULT, note);
}
