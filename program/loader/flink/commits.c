// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the rows of a stage's sink become visible, when they expire, and which commit repeats them.
#include <string.h>

#include "loader/flink/tables.h"

// Returns the typed value of a key that the scenario gives, or -1 if it gives no valid one.
static int64_t read_stated(enum scenario_section section, const struct scenario_node *stated)
{
    int64_t value = -1;
    return stated != NULL && stated->kind == SCENARIO_NODE_SCALAR &&
                   scenario_scalar_read(scenario_options_find(section, stated->key), stated->text,
                                        &value)
               ? value
               : -1;
}

// Binds and records the value that counts, which may be NULL. Returns it, or -1 if there is none.
static int64_t bind_merged(struct scenario_loader *loader, enum scenario_section section,
                           const char *path, const char *key, const struct scenario_node *node)
{
    const char *canonical = "";
    int64_t value = -1;
    if (node == NULL || !scenario_bind_scalar(loader, scenario_options_find(section, key), node,
                                              &value, &canonical)) {
        return -1;
    }
    scenario_record(loader, scenario_key_path(loader, path, key), canonical, node);
    return value;
}

// A stored scenario has no script and no manifest, so it needs the key. A value that equals the
// default leaves the scenario's identity alone.
static const struct scenario_node *shown_value(struct scenario_loader *loader, const char *text,
                                               const char *source, bool is_default)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));
    *note =
        (struct scenario_note){.source = source, .is_from_script = true, .is_unkeyed = is_default};
    return scenario_node_default(loader, text, SCENARIO_DEFAULT, note);
}

static void reject_key(struct scenario_loader *loader, const struct scenario_node *map,
                       const char *key, const char *sinks)
{
    const struct scenario_node *given = scenario_node_find(map, key);
    if (given != NULL) {
        scenario_error(loader, given->key_place, "%s needs %s; remove it, or name that sink", key,
                       sinks);
    }
}

static void bind_transactions(struct scenario_loader *loader, const struct scenario_node *map,
                              const char *path, struct model_stage *stage,
                              const struct scenario_connector *sink)
{
    static const char key[] = "transaction-timeout";
    const struct scenario_node *node = scenario_node_find(map, key);
    const int64_t stated_ns = read_stated(SCENARIO_SECTION_STAGE, node);
    const struct scenario_evidence shown = scenario_timeout_evidence(loader, stated_ns);
    if ((node == NULL || stated_ns >= 0) &&
        scenario_merge_fact(loader, SCENARIO_FACT_TRANSACTION_TIMEOUT, node, &shown) &&
        scenario_config_file(loader)->script.transaction_timeout_ns !=
            sink->transaction_timeout_ns) {
        node = shown_value(loader, shown.value, "transaction.timeout.ms in the SQL script", false);
    }
    const int64_t timeout_ns = bind_merged(loader, SCENARIO_SECTION_STAGE, path, key, node);
    stage->transaction_timeout_ns = timeout_ns > 0 ? timeout_ns : sink->transaction_timeout_ns;
}

// Returns NULL if the scripts do not show the mode, or append to only some of their tables.
static const struct scenario_node *find_write_mode(struct scenario_loader *loader,
                                                   const struct scenario_connector *sink)
{
    const struct config *file = scenario_config_file(loader);
    const char *mode = NULL;
    for (const struct config_sink *at = file != NULL ? file->script.sinks : NULL; at != NULL;
         at = at->next) {
        const char *own = scenario_table_write_mode(at);
        if (config_sink_connector(scenario_config_so_far(loader), at) != sink) {
            continue;
        }
        if (own == NULL ||
            (mode != NULL && (strcmp(mode, "append") == 0) != (strcmp(own, "append") == 0))) {
            return NULL;
        }
        mode = own;
    }
    return mode != NULL ? shown_value(loader, mode, "the table that the SQL script writes",
                                      strcmp(mode, "append") == 0)
                        : NULL;
}

static void bind_write_mode(struct scenario_loader *loader, const struct scenario_node *map,
                            const char *path, struct model_stage *stage,
                            const struct scenario_connector *sink)
{
    const struct scenario_node *stated = scenario_node_find(map, "write-mode");
    if (read_stated(SCENARIO_SECTION_STAGE, stated) >= 0) {
        const struct scenario_evidence shown =
            scenario_write_mode_evidence(loader, sink, stated->text);
        (void)scenario_merge_fact(loader, SCENARIO_FACT_WRITE_MODE, stated, &shown);
    }
    const int64_t mode = bind_merged(loader, SCENARIO_SECTION_STAGE, path, "write-mode",
                                     stated != NULL ? stated : find_write_mode(loader, sink));
    // job.overwrite is bound by now if the scenario gives it. That of a script is for other tables.
    const bool overwrites = mode < 0 && loader->draft.config.overwrites;
    stage->appends_once = mode <= 0 && !overwrites;
    stage->is_append_assumed = mode < 0 && !overwrites;
}

// Nobody accepts an empty table, so a comment on the rule says that the user's build has the fix.
// The runs then show what else can happen to the rows.
static void bind_lost_commit(struct scenario_loader *loader, const char *path,
                             struct model_stage *stage, const struct scenario_connector *sink)
{
    const struct config *files = scenario_config_so_far(loader);
    const char *rule = sink->loses_commit_rule;
    if (config_allows(files, rule, loader->scenario->today) ||
        config_avoids_defect(files, sink->loses_commit)) {
        scenario_buffer_print(&loader->memory, &loader->canonical, "%s.fixed = %s\n", path, rule);
        loader->fixed_rules |= UINT64_C(1) << model_root_cause_named(rule);
    } else {
        stage->commit_lost_to = model_root_cause_named(rule);
    }
}

void scenario_bind_commit(struct scenario_loader *loader, const struct scenario_node *map,
                          const char *path, struct model_stage *stage)
{
    static const struct scenario_connector none = {0};
    const struct scenario_connector *sink =
        stage->sink_connector != NULL ? scenario_connectors_find(stage->sink_connector) : &none;
    if (sink->transaction_timeout_ns != 0) {
        bind_transactions(loader, map, path, stage, sink);
    } else {
        reject_key(loader, map, "transaction-timeout",
                   "'sink: kafka-exactly-once' or 'sink: kafka-upsert-exactly-once'");
    }
    if (scenario_connector_commits_once(sink)) {
        bind_write_mode(loader, map, path, stage, sink);
    } else {
        reject_key(loader, map, "write-mode", "'sink: paimon' or 'sink: iceberg'");
    }
    if (sink->loses_commit != NULL &&
        scenario_exposure_to(loader, sink->loses_commit) == FLINK_AFFECTED) {
        bind_lost_commit(loader, path, stage, sink);
    }
}

// How a new JobManager gets the job, as a value of job.resubmission; NULL if it has the stored one.
static const char *find_resubmission(const struct scenario_loader *loader)
{
    const struct model_config *config = &loader->draft.config;
    const struct config *file = scenario_config_file(loader);
    if (!loader->starts_over && !(config->changes_name && loader->flink >= FLINK_2_3)) {
        return NULL;
    }
    return file != NULL && config_fixes_job_id(file) ? "same-id" : "new-id";
}

// The operator draws a new ID when it resubmits a failed job, unless the user has fixed one.
static void bind_fixed_job_id(struct scenario_loader *loader, const struct model_stage *stages)
{
    struct model_config *config = &loader->draft.config;
    const struct config *files = scenario_config_so_far(loader);
    bool depends_on_id = false;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        depends_on_id = depends_on_id || (stages[i].appends_once && stages[i].commits_by_job_id);
    }
    config->keeps_job_id = config->resubmits_failed && depends_on_id &&
                           (config_find(files, CONFIG_MASTER, CONFIG_JOB_ID) != NULL ||
                            scenario_flink_is_later(files, CONFIG_JOB_ID));
    if (config->keeps_job_id) {
        scenario_record(loader, "config." CONFIG_JOB_ID, "fixed",
                        shown_value(loader, "fixed", "the configuration sets it", false));
    }
}

void scenario_bind_resubmission(struct scenario_loader *loader, struct model_stage *stages)
{
    enum { NEW_ID, SAME_ID };
    const uint32_t n_stages = loader->draft.config.n_stages;
    bool appends = false;
    for (uint32_t i = 0; i < n_stages; i++) {
        appends = appends || stages[i].appends_once;
    }
    const struct config *file = scenario_config_file(loader);
    const struct scenario_node *node =
        scenario_node_find(scenario_node_find(loader->root, "job"), "resubmission");
    const int64_t stated = read_stated(SCENARIO_SECTION_JOB, node);
    struct scenario_evidence shown = {.value = appends ? find_resubmission(loader) : NULL,
                                      .rank = scenario_rank_of_files(loader),
                                      .agrees = stated < 0 || !scenario_shows_all_options(file)};
    if (shown.value != NULL && file != NULL) {
        const bool is_same = strcmp(shown.value, "same-id") == 0;
        shown.clause =
            is_same ? "the application has a fixed job ID" : "the application has no fixed job ID";
        shown.place = (struct config_place){file->path, file->line};
        shown.agrees = shown.agrees || (stated == SAME_ID) == is_same;
    }
    if (scenario_merge_fact(loader, SCENARIO_FACT_RESUBMISSION, node, &shown)) {
        node = shown_value(loader, shown.value, "a new JobManager runs main() again", false);
    }
    const int64_t kind = bind_merged(loader, SCENARIO_SECTION_JOB, "job", "resubmission", node);
    for (uint32_t i = 0; i < n_stages; i++) {
        stages[i].appends_per_master =
            stages[i].appends_once &&
            (kind == NEW_ID || (kind == SAME_ID && !stages[i].commits_by_job_id));
    }
    bind_fixed_job_id(loader, stages);
}

static bool is_single(const struct model_stage *stage)
{
    return (stage->parallelism != 0 ? stage->parallelism : stage->recorded_parallelism) == 1;
}

// Iceberg has a single aggregator between its writers and its committers.
static uint32_t find_collector(const struct model_stage *stages, uint32_t index)
{
    const struct model_stage *sink = &stages[index];
    const struct model_stage *input = sink->n_inputs == 1 ? &stages[sink->inputs[0].stage] : NULL;
    if (sink->commits_by_job_id && input != NULL && is_single(input) && input->n_inputs > 0) {
        return sink->inputs[0].stage;
    }
    return sink->n_inputs > 0 && (sink->commits || is_single(sink)) ? index : MODEL_NO_STAGE;
}

// `commits` without a connector stands for a FileSink.
static bool allows_copies(const struct model_stage *sink)
{
    return sink->sink_connector == NULL ||
           scenario_connectors_find(sink->sink_connector)->allows_copies;
}

// `sink` may be NULL.
static void mark_writer(struct model_stage *writer, const struct scenario_connector *sink)
{
    writer->is_writer = true;
    if (sink != NULL && sink->has_coordinator) {
        writer->coordinator.present = true;
        writer->coordinator.batch_snapshot = false;
        writer->is_collected = sink->commit == SCENARIO_COMMIT_COLLECTS;
        writer->keeps_stale_files = sink->keeps_stale_files;
    }
}

void scenario_find_writers(struct model_stage *stages, uint32_t n_stages)
{
    for (uint32_t i = 0; i < n_stages; i++) {
        struct model_stage *sink = &stages[i];
        const struct scenario_connector *connector =
            sink->sink_connector != NULL ? scenario_connectors_find(sink->sink_connector) : NULL;
        sink->is_writer = sink->is_writer || sink->writes_directly || sink->is_published;
        // No committer runs twice at once, and neither does anything that is chained to one.
        sink->forbids_copies = sink->commits || sink->is_idle_committer || sink->writes_directly ||
                               !allows_copies(sink);
        if (!sink->commits && !sink->appends_once && sink->commit_lost_to == MODEL_ROOT_UNKNOWN &&
            (connector == NULL || !connector->has_coordinator)) {
            continue;
        }
        sink->collector = find_collector(stages, i);
        if (sink->collector == MODEL_NO_STAGE) {
            mark_writer(sink, connector);
            continue;
        }
        sink->forbids_copies = stages[sink->collector].forbids_copies = true;
        for (uint32_t k = 0; k < stages[sink->collector].n_inputs; k++) {
            struct model_stage *writer = &stages[stages[sink->collector].inputs[k].stage];
            mark_writer(writer, connector);
            writer->forbids_copies = writer->forbids_copies || !allows_copies(sink);
        }
    }
}
