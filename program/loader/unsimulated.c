// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files say, but the runs would not show. If a key can supply it, the scenario is refused.
// Otherwise it gets a warning, and no run can confirm its `expect.outcome`.
#include <string.h>

#include "loader/loader.h"

static bool recovers(const struct model_config *config)
{
    return config->options.recovery_enabled && config->ha.kind != MODEL_HA_NONE;
}

static struct scenario_place job_place(const struct scenario_loader *loader)
{
    return scenario_node_find(loader->root, "job")->key_place;
}

// `damage` is a clause, and `remedy` another one or NULL.
static void add_damage(struct scenario_loader *loader, const char *damage, const char *remedy)
{
    scenario_warning(loader, scenario_no_place(), "%s%s%s", damage, remedy != NULL ? "; " : "",
                     remedy != NULL ? remedy : "");
    if (loader->scenario->unsimulated_damage == NULL) {
        loader->scenario->unsimulated_damage = damage;
    }
}

static bool script_has_sink(const struct config *file, const char *name)
{
    for (const struct config_sink *at = file->script.sinks; at != NULL; at = at->next) {
        if (at->connector != NULL && strcmp(config_sink_connector(file, at)->name, name) == 0) {
            return true;
        }
    }
    return false;
}

// Whether a stage has this sink of the script, which may be NULL. A stage with a sink that the
// script does not show states what the script's other tables are.
static bool is_sink_of_a_stage(const struct model_config *config, const struct config *file,
                               const struct scenario_connector *sink)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const char *name = config->stages[i].sink_connector;
        if (name != NULL &&
            ((sink != NULL && strcmp(name, sink->name) == 0) || !script_has_sink(file, name))) {
            return true;
        }
    }
    return false;
}

// --- refusals ------------------------------------------------------------------------------------

static void check_templates(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    struct config one = *scenario_config_combine(loader, config);
    const uint32_t n_keys = one.n_later_keys;
    struct scenario_buffer keys = {0};
    struct scenario_buffer sets = {0};
    uint32_t n = 0;
    one.n_later_keys = 1;
    for (uint32_t i = 0; i < n_keys; i++, one.later_keys++) {
        const char *key = scenario_flink_find_template(&one);
        if (key == NULL || (scenario_config_find(key)->flags & SCENARIO_NOT_MODELLED) != 0) {
            continue;
        }
        const char *set = scenario_print(&loader->memory, " --set %s=VALUE", key);
        if (n == 0 || strstr(sets.text, set) == NULL) {
            scenario_buffer_print(&loader->memory, &keys, "%s%s", n++ > 0 ? " and " : "", key);
            scenario_buffer_print(&loader->memory, &sets, "%s", set);
        }
    }
    if (n > 0) {
        scenario_error(loader, scenario_no_place(),
                       "the value%s of %s %s unknown, so the job cannot be simulated; use the "
                       "rendered file, or add%s (TEMPLATE)",
                       n > 1 ? "s" : "", keys.text, n > 1 ? "are" : "is", sets.text);
    }
}

// Whether a script overwrites a table that may be published, and no stage says that it is not.
static bool has_published_overwrite(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    if (!config->overwrites || scenario_config_file(loader) == NULL) {
        return false;
    }
    const struct config *file = scenario_config_so_far(loader);
    const struct config_sink *table = config_find_overwrite(&file->script);
    return table != NULL && (table->connector != NULL || !is_sink_of_a_stage(config, file, NULL));
}

static void check_overwrite(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    bool publishes = false;
    bool has_lake = false;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const char *sink = config->stages[i].sink_connector;
        publishes = publishes || config->stages[i].is_published;
        has_lake |= sink != NULL && scenario_connector_commits_once(scenario_connectors_find(sink));
    }
    if (!publishes && has_published_overwrite(loader)) {
        loader->scenario->hides_overwrite = true;
        if (recovers(config)) {
            add_damage(loader,
                       "no stage writes the table that the script overwrites, so the runs do not "
                       "show its missing rows (OVERWRITE)",
                       NULL);
        }
    } else if (!publishes && has_lake && !loader->has_script_overwrite) {
        return; // job.overwrite describes that table
    } else if (config->overwrites && !publishes) {
        add_damage(loader,
                   "the job overwrites, but no stage writes a filesystem or Hive table, so "
                   "OVERWRITE is not checked",
                   "give that stage 'sink: sql-filesystem'");
    } else if (config->overwrites && recovers(config) &&
               scenario_node_find(job, "publish") == NULL) {
        scenario_error(loader, job_place(loader),
                       "the job overwrites, so a crash while it publishes loses rows (OVERWRITE); "
                       "add the time that this takes, as in --set job.publish=30s");
    }
}

// A record, or a stage that names the Source API, shows which kind a connector's version has.
static bool settles_version(const struct model_stage *stage)
{
    return stage->recorded_parallelism != 0 ||
           (stage->source.connector != NULL &&
            strcmp(stage->source.connector, SCENARIO_OTHER_CONNECTOR) == 0);
}

static void check_input_format(struct scenario_loader *loader, const struct config *file)
{
    const struct model_config *config = &loader->draft.config;
    const struct config_source *source = config_find_input_format(file);
    const bool is_certain = source != NULL && source->connector->input_format_versions == NULL;
    bool has_sources = true;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        has_sources = has_sources && (stage->n_inputs > 0 || stage->source.present);
        if (stage->source.is_input_format || (!is_certain && settles_version(stage))) {
            return;
        }
    }
    if (source == NULL || !recovers(config)) {
        return;
    }
    const char *damage =
        scenario_print(&loader->memory,
                       "the %s source at %s:%u %s an InputFormat, which can duplicate rows "
                       "(INPUT-TWICE)",
                       source->connector->name, source->path, (unsigned)source->line,
                       is_certain ? "is" : "can be");
    const char *remedy = scenario_print(
        &loader->memory, "give its stage 'source: {connector: input-format}'%s",
        is_certain ? "" : ", or 'connector: other' for a version with the Source API");
    // The table may belong to another job of the script.
    if (has_sources && file->script.second_job_line != 0) {
        add_damage(loader, damage, remedy);
    } else {
        scenario_error(loader, job_place(loader), "%s; %s", damage, remedy);
    }
}

// --- damage that no key can supply ---------------------------------------------------------------

// The model loses rows on the edge between a writer and its committer.
static void check_forward_edge(struct scenario_loader *loader, const struct model_stage *stage)
{
    const struct model_config *config = &loader->draft.config;
    bool has_edge = false;
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        has_edge |= config->stages[stage->inputs[k].stage].forward_max_parallelism != 0;
    }
    if (config->forgets_forward_groups && config->auto_parallelism.enabled &&
        config->options.recovery_enabled && stage->is_auto && stage->commits && !has_edge &&
        scenario_exposure_to(loader, &flink_spreads_forward_rows) != FLINK_UNAFFECTED) {
        add_damage(loader,
                   scenario_print(&loader->memory, "the runs cannot show FORWARD-EDGE for '%s'",
                                  stage->name),
                   "make the sink's writer a stage of its own, with 'parallelism: auto'");
    }
}

static void check_sink(struct scenario_loader *loader, const struct scenario_connector *sink)
{
    if (sink->commit == SCENARIO_COMMIT_UNKNOWN) {
        loader->scenario->has_unknown_sink = true;
        add_damage(loader,
                   scenario_print(&loader->memory,
                                  "a retry of the sink %s may write rows twice, which is not "
                                  "simulated",
                                  sink->name),
                   NULL);
    } else if (sink->writer == SCENARIO_WRITER_EXPIRED && recovers(&loader->draft.config)) {
        add_damage(loader,
                   "a recovered overwrite can lose its files later, which the runs do not show "
                   "(ICEBERG-OVERWRITE)",
                   NULL);
    }
}

static void check_stages(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        check_forward_edge(loader, stage);
        if (stage->sink_connector != NULL) {
            check_sink(loader, scenario_connectors_find(stage->sink_connector));
        }
    }
}

static void check_script_sink(struct scenario_loader *loader, const struct config *file,
                              const struct config_sink *table)
{
    const struct scenario_connector *sink = config_sink_connector(file, table);
    const bool is_covered = is_sink_of_a_stage(&loader->draft.config, file, sink);
    const char *place =
        scenario_print(&loader->memory, "%s:%u", table->place.path, (unsigned)table->place.line);
    if (sink != NULL && table->has_doubtful_key && !scenario_stage_names_sink(loader, sink)) {
        loader->scenario->has_unknown_sink = true;
        add_damage(loader,
                   scenario_print(&loader->memory,
                                  "a retry may give the rows at %s other keys and so write them "
                                  "twice, which is not simulated",
                                  place),
                   scenario_print(&loader->memory,
                                  "if the keys stay the same, give that stage 'sink: %s'",
                                  sink->name));
    }
    if (sink != NULL && !is_covered) {
        check_sink(loader, sink);
    } else if (sink == NULL && !is_covered && !table->keeps_no_rows) {
        loader->scenario->has_unknown_sink = true;
        add_damage(
            loader,
            scenario_print(&loader->memory,
                           "a retry of the unknown sink at %s may write rows twice, which "
                           "is not simulated",
                           place),
            "if it works like a sink in `recoup list connectors`, give its stage that 'sink'");
    }
}

static void check_hangs(struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    if (config->caches_result && config->options.recovery_enabled) {
        add_damage(loader, "a recovered job can hang, which the runs do not show (CACHE-HANG)",
                   NULL);
    }
}

static void check_script(struct scenario_loader *loader, const struct config *file)
{
    const struct config_script *script = &file->script;
    const struct config_unread_sql *sql = &file->unread_sql;
    const bool is_recovered = recovers(&loader->draft.config);
    for (const struct config_sink *at = script->sinks; at != NULL; at = at->next) {
        check_script_sink(loader, file, at);
    }
    check_input_format(loader, file);
    if (loader->scenario->open_table != NULL) {
        add_damage(loader,
                   scenario_print(&loader->memory,
                                  "the value of the script's %s is unknown, so the runs may not "
                                  "show what happens to its rows (TEMPLATE)",
                                  config_sink_template(file, loader->scenario->open_table)),
                   NULL);
    }
    if (config_find_missing_script(file) != NULL ||
        (sql->is_embedded && !config_has_sql_layer(file))) {
        add_damage(loader,
                   scenario_print(&loader->memory, "%s:%u: " CONFIG_SQL_UNREAD, sql->place.path,
                                  (unsigned)sql->place.line),
                   NULL);
    }
    if (script->offset_commit.line != 0 || script->offset_end.line != 0) {
        add_damage(loader, "a rerun can skip rows, which the runs do not show (KAFKA-OFFSETS)",
                   NULL);
    }
    if (is_recovered && script->deletion.line != 0 && file->mode == CONFIG_MODE_APPLICATION) {
        add_damage(loader, "a failover can lose rows, which the runs do not show (MAIN-AGAIN)",
                   NULL);
    }
}

void scenario_check_unsimulated(struct scenario_loader *loader)
{
    check_overwrite(loader);
    check_stages(loader);
    check_hangs(loader);
    if (scenario_config_file(loader) != NULL) {
        check_templates(loader);
        check_script(loader, scenario_config_so_far(loader));
    }
}
