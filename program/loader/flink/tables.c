// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares what a scenario says of its sinks and sources with the tables of its SQL scripts.
#include "loader/flink/tables.h"

#include <string.h>

#include "loader/flink/facts.h"

static const struct config_sink *first_table(struct scenario_loader *loader)
{
    const struct config *file = scenario_config_file(loader);

    return file != NULL ? file->script.sinks : NULL;
}

static const struct scenario_connector *sink_of(struct scenario_loader *loader,
                                                const struct config_sink *table)
{
    return config_sink_connector(scenario_config_so_far(loader), table);
}

static struct scenario_evidence describe_table(struct scenario_loader *loader,
                                               const struct config_sink *table, const char *lead)
{
    const struct scenario_connector *sink = sink_of(loader, table);
    const char *name = sink != NULL ? sink->name : "a table that keeps no rows";

    return (struct scenario_evidence){
        .value = name,
        .clause = scenario_print(&loader->memory, "the script %s %s", lead, name),
        .place = table->place};
}

// --- the connector -------------------------------------------------------------------------------

bool scenario_script_refines(const struct scenario_connector *shown,
                             const struct scenario_connector *named)
{
    return shown->refines != NULL && scenario_choice_index(shown->refines, named->name, false) >= 0;
}

// The names of one connector's sinks begin with the same word.
static bool is_same_family(const struct scenario_connector *a, const struct scenario_connector *b)
{
    const size_t size = strcspn(a->name, "-");

    return size == strcspn(b->name, "-") && strncmp(a->name, b->name, size) == 0;
}

// Whether the script leaves open that its table has the sink `named`.
static bool may_have_sink(struct scenario_loader *loader, const struct config_sink *table,
                          const struct scenario_connector *named)
{
    const struct config *config = scenario_config_so_far(loader);
    const struct scenario_connector *shown = sink_of(loader, table);

    if (shown == NULL || shown->commit == SCENARIO_COMMIT_UNKNOWN) {
        return !table->keeps_no_rows;
    }
    if (shown == named || scenario_script_refines(shown, named)) {
        return true;
    }
    // Hive's catalog also stores the tables of other connectors.
    if (shown->writer == SCENARIO_WRITER_PUBLISHED) {
        return named->writer == SCENARIO_WRITER_PUBLISHED ||
               (shown->has_catalog && !table->is_described);
    }
    if (!is_same_family(shown, named)) {
        return false;
    }
    // Hudi's catalog also has the table's write operation.
    const bool has_unseen_key = !table->is_described && shown->upsert != NULL &&
                                (shown->has_coordinator || strcmp(shown->upsert, named->name) == 0);
    const bool may_lack_v2 = config_requests_iceberg_v2(config, table) &&
                             config_iceberg_version(config) == 0 &&
                             named == config_default_iceberg_sink(table);

    return has_unseen_key || may_lack_v2 || table->has_doubtful_key || table->has_assumed_key ||
           config_sink_template(config, table) != NULL;
}

// Whether each table of the scripts is the sink of a stage, so that a further sink hides none.
static bool names_all_tables(struct scenario_loader *loader)
{
    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        const struct scenario_connector *sink = sink_of(loader, at);

        if (sink == NULL || !scenario_stage_names_sink(loader, sink)) {
            return false;
        }
    }
    return true;
}

void scenario_merge_sink(struct scenario_loader *loader, const struct scenario_node *stated,
                         const struct scenario_connector *named)
{
    const struct config_sink *first = first_table(loader);

    if (first != NULL) {
        struct scenario_evidence shown = describe_table(loader, first, "writes to");

        shown.agrees = names_all_tables(loader);
        for (const struct config_sink *at = first; at != NULL; at = at->next) {
            shown.agrees = shown.agrees || may_have_sink(loader, at, named);
        }
        (void)scenario_merge_fact(loader, SCENARIO_FACT_SINK, stated, &shown);
    }
}

void scenario_merge_commits(struct scenario_loader *loader, const struct scenario_node *stated,
                            const struct scenario_connector *sink)
{
    const struct config_sink *table = first_table(loader);

    while (sink_of(loader, table) != sink) {
        table = table->next;
    }
    const struct scenario_evidence shown = describe_table(loader, table, "writes to");

    (void)scenario_merge_fact(loader, SCENARIO_FACT_COMMITS, stated, &shown);
}

unsigned scenario_rank_risk(const struct scenario_connector *sink)
{
    if (sink == NULL || sink->writer == SCENARIO_WRITER_PUBLISHED) {
        return 0;
    }
    // Without transactions, any rerun gives duplicates.
    if (sink->commit == SCENARIO_COMMIT_DIRECT) {
        return 3;
    }
    return scenario_connector_can_duplicate(sink) ? 2 : sink->transaction_timeout_ns != 0;
}

// Returns the first `sink` of the scenario if all last stages have one, and otherwise NULL.
static const struct scenario_node *find_named_sinks(struct scenario_loader *loader)
{
    const struct scenario_node *first = NULL;

    for (const struct scenario_node *map = scenario_first_stage(loader); map != NULL;
         map = map->next) {
        const struct scenario_node *named = scenario_node_find(map, "sink");

        if (named == NULL && scenario_is_last_stage(map)) {
            return NULL;
        }
        first = first != NULL ? first : named;
    }
    return first;
}

// Each stage's sink may be in the script, and all of them may still hide its riskiest table.
static void check_hidden_tables(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *stated = find_named_sinks(loader);

    for (const struct config_sink *at = first_table(loader); stated != NULL && at != NULL;
         at = at->next) {
        const unsigned risk = scenario_rank_risk(sink_of(loader, at));
        struct scenario_evidence shown = describe_table(loader, at, "also writes to");

        shown.agrees = risk == 0;
        for (uint32_t i = 0; i < config->n_stages && !shown.agrees; i++) {
            const char *name = config->stages[i].sink_connector;
            const struct scenario_connector *own =
                name != NULL ? scenario_connectors_find(name) : NULL;

            shown.agrees =
                own != NULL && (scenario_rank_risk(own) >= risk || may_have_sink(loader, at, own));
        }
        (void)scenario_merge_fact(loader, SCENARIO_FACT_SINK, stated, &shown);
    }
}

// --- the write mode and the transactions ---------------------------------------------------------

const char *scenario_table_write_mode(const struct config_sink *table)
{
    if (table->overwrites) {
        return "overwrite";
    }
    // Only the catalog knows whether a table that the script does not define has a primary key.
    if (table->template_key != NULL || (!table->upserts && !table->is_described)) {
        return NULL;
    }
    return table->upserts ? "upsert" : "append";
}

struct scenario_evidence scenario_write_mode_evidence(struct scenario_loader *loader,
                                                      const struct scenario_connector *sink,
                                                      const char *stated)
{
    struct scenario_evidence shown = {0};

    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        const char *mode = scenario_table_write_mode(at);

        if (sink_of(loader, at) != sink) {
            continue;
        }
        // Even without the table's definition, INSERT INTO is no overwrite.
        shown.agrees = shown.agrees || (mode != NULL ? strcmp(mode, stated) == 0
                                                     : at->template_key != NULL ||
                                                           strcmp(stated, "overwrite") != 0);
        shown.value = mode != NULL ? mode : "append";
        shown.clause = mode != NULL ? scenario_print(&loader->memory, "the script %ss", mode)
                                    : "the script does not overwrite";
        shown.place = at->place;
    }
    return shown;
}

// Like check_hidden_tables, for a script that appends to some tables and replaces rows in others.
static void check_hidden_appends(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;

    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        const struct scenario_connector *sink = sink_of(loader, at);
        const char *mode = scenario_table_write_mode(at);
        const struct scenario_node *map = scenario_first_stage(loader);
        const struct scenario_node *stated = NULL;
        struct scenario_evidence shown = {
            .value = "append", .clause = "the script also appends", .place = at->place};

        if (sink == NULL || mode == NULL || strcmp(mode, "append") != 0) {
            continue;
        }
        for (uint32_t i = 0; i < config->n_stages; i++, map = map->next) {
            const struct model_stage *stage = &config->stages[i];

            if (stage->sink_connector == sink->name) {
                stated = stated != NULL ? stated : scenario_node_find(map, "write-mode");
                shown.agrees = shown.agrees || stage->appends_once;
            }
        }
        (void)scenario_merge_fact(loader, SCENARIO_FACT_WRITE_MODE, stated, &shown);
    }
}

struct scenario_evidence scenario_timeout_evidence(struct scenario_loader *loader,
                                                   int64_t stated_ns)
{
    const struct config *file = scenario_config_file(loader);
    struct scenario_evidence shown = {0};
    uint32_t n_sinks = 0;

    for (const struct scenario_node *map = scenario_first_stage(loader); map != NULL;
         map = map->next) {
        n_sinks += scenario_is_last_stage(map) ? 1 : 0;
    }
    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        const bool is_shortest = at->transaction_timeout_ns == file->script.transaction_timeout_ns;
        // A single last stage stands for all tables of its job.
        const bool may_be_own = is_shortest || n_sinks > 1 || file->script.second_job_line != 0;

        if (!at->is_transactional) {
            continue;
        }
        shown.agrees = shown.agrees || at->transaction_timeout_ns == 0 ||
                       (may_be_own && at->transaction_timeout_ns == stated_ns);
        if (is_shortest) {
            char text[SCENARIO_UNITS_TEXT];

            scenario_units_duration_text(at->transaction_timeout_ns, text);
            shown.value = scenario_copy_text(&loader->memory, text);
            shown.clause =
                scenario_print(&loader->memory, "the script's transactions expire after %s", text);
            shown.place = at->place;
        }
    }
    return shown;
}

struct scenario_evidence scenario_overwrite_evidence(struct scenario_loader *loader, bool stated)
{
    const struct config *file = scenario_config_file(loader);
    const struct config_sink *table = file != NULL ? config_find_overwrite(&file->script) : NULL;
    bool overwrites_any = false;
    bool keeps_any = false;

    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        overwrites_any = overwrites_any || at->overwrites || at->template_key != NULL;
        keeps_any = keeps_any || !at->overwrites;
    }
    if (table != NULL) {
        // The scenario can be that of another job of the script, and an unknown table need not be
        // one of files.
        return (struct scenario_evidence){.value = "true",
                                          .clause = "the script overwrites a table",
                                          .place = table->place,
                                          .agrees =
                                              stated || table->connector == NULL ||
                                              (keeps_any && file->script.second_job_line != 0)};
    }
    if (keeps_any && !overwrites_any) {
        return (struct scenario_evidence){.value = "false",
                                          .clause = "the script overwrites no table",
                                          .place = first_table(loader)->place,
                                          .agrees = !stated};
    }
    return (struct scenario_evidence){0};
}

// --- sources -------------------------------------------------------------------------------------

static enum scenario_source_kind kind_of(const struct model_stage *stage)
{
    return stage->source.is_input_format       ? SCENARIO_SOURCE_INPUT_FORMAT
           : stage->source.is_hybrid           ? SCENARIO_SOURCE_FAILS_JOB
           : stage->coordinator.batch_snapshot ? SCENARIO_SOURCE_SNAPSHOTS
                                               : SCENARIO_SOURCE_RESTARTS;
}

void scenario_merge_source(struct scenario_loader *loader, const struct scenario_node *stated,
                           const struct model_stage *stage)
{
    const struct config *file = scenario_config_file(loader);

    if (file == NULL || !scenario_shows_all_sources(file)) {
        return;
    }
    const struct config_source *first = file->script.sources;
    // A script does not show whether the planner prunes a scan, and `import` infers a connector
    // from the names of JARs.
    struct scenario_evidence shown = {
        .value = first->connector->name,
        .clause = scenario_print(&loader->memory, "the script reads %s, which recovers differently",
                                 first->connector->name),
        .place = {first->path, first->line},
        .agrees = stage->source.is_pruned,
        .is_guess = scenario_node_is_recorded(stated),
        .key = scenario_print(&loader->memory, "source.%s", stated->key)};

    for (const struct config_source *at = first; at != NULL; at = at->next) {
        shown.agrees = shown.agrees ||
                       config_source_kind(scenario_config_so_far(loader), at) == kind_of(stage);
    }
    (void)scenario_merge_fact(loader, SCENARIO_FACT_SOURCE, stated, &shown);
}

// --- templates -----------------------------------------------------------------------------------

// Whether a stage states what a template in this table's options leaves open.
static bool settles_template(struct scenario_loader *loader, const struct config_sink *table)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_connector *shown = sink_of(loader, table);
    const char *key = config_template_remedy(scenario_config_so_far(loader), table);
    const struct scenario_node *map = scenario_first_stage(loader);

    for (uint32_t i = 0; key != NULL && i < config->n_stages; i++, map = map->next) {
        const char *name = config->stages[i].sink_connector;

        if (name != NULL && scenario_node_find(map, key) != NULL &&
            (shown == NULL || is_same_family(shown, scenario_connectors_find(name)))) {
            return true;
        }
    }
    return false;
}

void scenario_check_tables(struct scenario_loader *loader)
{
    const struct config *file = scenario_config_file(loader);

    if (first_table(loader) == NULL || loader->errors_total != 0) {
        return;
    }
    // A scenario describes only one of a script's jobs.
    if (file->script.second_job_line == 0) {
        check_hidden_tables(loader);
        check_hidden_appends(loader);
    }
    for (const struct config_sink *at = first_table(loader); at != NULL; at = at->next) {
        if (loader->scenario->open_table == NULL &&
            config_sink_template(scenario_config_so_far(loader), at) != NULL &&
            !settles_template(loader, at)) {
            loader->scenario->open_table = at;
        }
    }
}
