// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink configuration in an outline, with its SQL scripts. A text of the user's is only stored
// if it cannot be a secret.
#include <string.h>

#include "results/recommend/stored/archive.h"
#include "results/recommend/stored/outline.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"
#include "scenarios/loader/storage_profiles.h"
#include "util/names.h"
#include "util/secrets.h"

#define SCRIPT_NAME "the SQL script"
#define YARN_ID_PREFIX "application_"
// The values of options that no run depends on, but that rules compare.
#define PUBLIC_WORDS                                                                               \
    "batch|streaming|automatic|reactive|local|remote|embedded|yarn-session|yarn-per-job|"          \
    "yarn-application|kubernetes-session|kubernetes-application"

_Static_assert(CONFIG_WRAPPER_SCENARIO == 8 && CONFIG_STYLE_SQL == 10 && CONFIG_CLIENT == 3 &&
                   CONFIG_MODE_APPLICATION == 2 && CONFIG_LAYOUT_VARIABLE == 3 &&
                   CONFIG_WORKLOAD_SERVICE == 3 && CONFIG_NAMESPACE_SHARED == 2 &&
                   CONFIG_RESTART_NEVER == 3 && CONFIG_HINT_MANIFEST == 3 &&
                   SCENARIO_SOURCE_INPUT_FORMAT == 6 && CONFIG_PROCESS_STARTED == 2,
               "outlines store these as numbers, so new ones belong at the end");

// --- removing secrets ----------------------------------------------------------------------------

static const char *keep(struct archive *a, struct results_text *text, size_t start)
{
    char *copy = archive_allocate(a, text->size - start + 1, 1);
    memcpy(copy, results_text_string(text) + start, text->size - start);
    results_text_release(text);
    return copy;
}

// A rule can copy such a value into its fix, so it must read as a placeholder.
static const char *placeholder_for(struct archive *a, const char *value)
{
    struct results_text text = {0};
    if (scenario_storage_scheme_of(value) == NULL || strstr(value, "://") == NULL) {
        return util_starts_with(value, YARN_ID_PREFIX) ? YARN_ID_PREFIX "YOUR-ID" : "YOUR-VALUE";
    }
    results_text_format(&text, "%.*s://YOUR-HOST", (int)strcspn(value, ":"), value);
    return keep(a, &text, 0);
}

static const char *public_value(struct archive *a, const char *key, const char *value)
{
    if (scenario_choice_index(SCENARIO_JVM_KEYS, key, false) >= 0) {
        return scenario_flink_has_xrs(value) ? "-Xrs" : "";
    }
    if (value[0] == '\0' || scenario_choice_index(PUBLIC_WORDS, value, true) >= 0) {
        return value;
    }
    struct results_text set = {0};
    struct results_text redacted = {0};
    results_text_format(&set, "config.%s=%s", key, value);
    scenario_set_redact(&redacted, results_text_string(&set));
    results_text_release(&set);
    const char *kept = keep(a, &redacted, strlen("config.=") + strlen(key));
    return strcmp(kept, SCENARIO_REDACTED) == 0 ? placeholder_for(a, value) : kept;
}

// A key that Flink does not have can itself be a secret. Connectors have switches of their own.
static bool is_public_key(const char *key, const char *value)
{
    const bool is_switch = scenario_choice_index("true|false", value, true) >= 0;
    return scenario_flink_keys_find(key) != NULL ||
           (strchr(key, '=') == NULL && !scenario_key_is_secret(key) &&
            (config_key_is_flink(key) || scenario_key_is_policy(key) || is_switch ||
             util_starts_with(key, "$internal.")));
}

static void redact_settings(struct archive *a, struct config *config)
{
    struct config_setting *kept = archive_allocate(a, config->n_settings, sizeof(*kept));
    uint32_t count = 0;
    config->script.iceberg_version = config_iceberg_version(config);
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (is_public_key(setting->key, setting->value)) {
            kept[count] = *setting;
            kept[count++].value = public_value(a, setting->key, setting->value);
        }
    }
    config->settings = kept;
    config->n_settings = count;
}

// The catalogue recognizes the reason of a suppression that it has proposed. Any other is free
// text.
static const char *public_reason(const struct hazard *rule, const char *reason)
{
    const struct hazard_job job = {.is_known = true, .has_fixed_parallelism = true};
    const char *own = rule != NULL && rule->exemption != NULL ? rule->exemption(&job) : NULL;
    return reason[0] == '\0' || (own != NULL && strcmp(reason, own) == 0) ? reason
                                                                          : SCENARIO_REDACTED;
}

// --- scripts -------------------------------------------------------------------------------------

static uint32_t visit_line(struct archive *a, const char *name, uint32_t line)
{
    return archive_u32(a, name, line, UINT32_MAX);
}

static struct config_place visit_place(struct archive *a, const char *name,
                                       struct config_place place)
{
    return (struct config_place){.path = SCRIPT_NAME, .line = visit_line(a, name, place.line)};
}

static const struct scenario_connector *visit_connector(struct archive *a,
                                                        const struct scenario_connector *connector)
{
    const char *name = archive_optional(a, "connector", connector != NULL ? connector->name : NULL);
    return name != NULL ? scenario_connectors_find(name) : NULL;
}

static void visit_source(struct archive *a, void *item)
{
    struct config_source *source = item;
    source->connector = visit_connector(a, source->connector);
    source->kind = archive_u32(a, "kind", source->kind, SCENARIO_SOURCE_INPUT_FORMAT);
    source->path = SCRIPT_NAME;
    source->line = visit_line(a, "line", source->line);
}

static void visit_assignment(struct archive *a, void *item)
{
    struct config_assignment *set = item;
    if (a->json != NULL) {
        set->key = is_public_key(set->key, set->value) ? set->key : SCENARIO_REDACTED;
        set->value = public_value(a, set->key, set->value);
    }
    set->key = archive_text(a, "key", set->key);
    set->value = archive_text(a, "value", set->value);
    set->place = visit_place(a, "line", set->place);
}

static void visit_table(struct archive *a, void *item)
{
    struct config_table *table = item;
    table->catalog = archive_optional(a, "catalog", table->catalog);
    table->database = archive_optional(a, "database", table->database);
    table->name = archive_optional(a, "name", table->name);
    table->place = visit_place(a, "line", table->place);
    table->precommit_key = archive_optional(a, "precommit_key", table->precommit_key);
    table->precommit_sets =
        archive_list(a, "precommit_sets", table->precommit_sets, sizeof(struct config_assignment),
                     offsetof(struct config_assignment, next), visit_assignment);
}

static void visit_sink(struct archive *a, void *item)
{
    struct config_sink *sink = item;
    sink->connector = visit_connector(a, sink->connector);
    sink->overwrites = archive_bool(a, "overwrites", sink->overwrites);
    sink->upserts = archive_bool(a, "upserts", sink->upserts);
    sink->is_transactional = archive_bool(a, "transactional", sink->is_transactional);
    sink->compacts = archive_bool(a, "compacts", sink->compacts);
    sink->is_unpartitioned = archive_bool(a, "unpartitioned", sink->is_unpartitioned);
    sink->is_rebalanced = archive_bool(a, "rebalanced", sink->is_rebalanced);
    sink->has_commit_option = archive_bool(a, "commit_option", sink->has_commit_option);
    sink->tables = archive_list(a, "tables", sink->tables, sizeof(struct config_table),
                                offsetof(struct config_table, next), visit_table);
    sink->place = visit_place(a, "line", sink->place);
}

static void visit_script(struct archive *a, void *item)
{
    struct config_script *s = item;
    s->path = s->unknown.path = SCRIPT_NAME;
    s->second_job_line = visit_line(a, "second_job_line", s->second_job_line);
    s->sources = archive_list(a, "sources", s->sources, sizeof(struct config_source),
                              offsetof(struct config_source, next), visit_source);
    s->unknown.names = archive_text(a, "unknown_tables", s->unknown.names);
    s->unknown.line = visit_line(a, "unknown_line", s->unknown.line);
    s->unknown.count = archive_u32(a, "unknown_count", s->unknown.count, UINT32_MAX);
    s->sinks = archive_list(a, "sinks", s->sinks, sizeof(struct config_sink),
                            offsetof(struct config_sink, next), visit_sink);
    s->transaction_timeout_ns = (int64_t)archive_number(
        a, "transaction_timeout_ns", (uint64_t)s->transaction_timeout_ns, INT64_MAX);
    s->deletion = visit_place(a, "deletion_line", s->deletion);
    s->creation = visit_place(a, "creation_line", s->creation);
    s->offset_commit = visit_place(a, "offset_commit_line", s->offset_commit);
    s->offset_end = visit_place(a, "offset_end_line", s->offset_end);
    s->listed_offsets = visit_place(a, "listed_offsets_line", s->listed_offsets);
    s->iceberg_version = archive_u32(a, "iceberg", s->iceberg_version, UINT16_MAX);
    s->disables_chaining = archive_bool(a, "disables_chaining", s->disables_chaining);
}

// --- the configuration ---------------------------------------------------------------------------

static void visit_block(struct archive *a, void *item)
{
    struct config_block *block = item;
    block->path = "";
    block->wrapper = archive_u32(a, "wrapper", block->wrapper, CONFIG_WRAPPER_SCENARIO);
    block->style = archive_u32(a, "style", block->style, CONFIG_STYLE_SQL);
    block->role = archive_u32(a, "role", block->role, CONFIG_CLIENT);
    block->process = (struct config_process){
        .number = archive_u32(a, "process", block->process.number, UINT32_MAX),
        .kind = archive_u32(a, "process_kind", block->process.kind, CONFIG_PROCESS_STARTED)};
    block->layout = archive_u32(a, "layout", block->layout, CONFIG_LAYOUT_VARIABLE);
    block->writable = archive_bool(a, "writable", block->writable);
    block->of_job = archive_bool(a, "of_job", block->of_job);
    block->is_unprinted = archive_bool(a, "unprinted", block->is_unprinted);
}

static void visit_setting(struct archive *a, void *item)
{
    struct config_setting *setting = item;
    setting->key = archive_text(a, "key", setting->key);
    setting->value = archive_text(a, "value", setting->value);
    setting->line = visit_line(a, "line", setting->line);
    setting->block = archive_u32(a, "block", setting->block, UINT32_MAX);
    setting->overridden = archive_bool(a, "overridden", setting->overridden);
}

static void visit_allowance(struct archive *a, void *item)
{
    struct config_allowance *comment = item;
    if (a->json != NULL) {
        const struct hazard *rule = hazard_find(comment->rule);
        const bool is_date = comment->until[strspn(comment->until, "-0123456789")] == '\0';
        comment->rule = rule != NULL ? rule->name : "";
        comment->until = is_date ? comment->until : "";
        comment->reason = public_reason(rule, comment->reason);
    }
    comment->rule = archive_text(a, "rule", comment->rule);
    comment->until = archive_text(a, "until", comment->until);
    comment->reason = archive_text(a, "reason", comment->reason);
}

// Rules only ask whether a template fills in an option that Recoup knows.
static void visit_later_key(struct archive *a, void *item)
{
    const char **key = item;
    *key =
        archive_text(a, "key", *key != NULL && scenario_flink_keys_find(*key) != NULL ? *key : "");
}

static void visit_platform(struct archive *a, void *item)
{
    struct config *c = item;
    c->mode = archive_u32(a, "mode", c->mode, CONFIG_MODE_APPLICATION);
    c->masters = archive_u32(a, "jobmanagers", c->masters, UINT32_MAX);
    c->kubernetes_hint = archive_u32(a, "kubernetes", c->kubernetes_hint, CONFIG_HINT_MANIFEST);
    c->is_standalone = archive_bool(a, "standalone", c->is_standalone);
    c->streams = archive_bool(a, "streams", c->streams);
    c->process_namespace =
        archive_u32(a, "namespace", c->process_namespace, CONFIG_NAMESPACE_SHARED);
    c->jobmanager.kind = archive_u32(a, "workload", c->jobmanager.kind, CONFIG_WORKLOAD_SERVICE);
    c->restart.kind = archive_u32(a, "restart", c->restart.kind, CONFIG_RESTART_NEVER);
    c->restart.reason = archive_text(a, "restart_reason", c->restart.reason);
    c->restart.remedy = archive_text(a, "restart_remedy", c->restart.remedy);
    c->restart.repeats = archive_optional(a, "restart_repeats", c->restart.repeats);
    c->restart.is_default = archive_bool(a, "restart_is_default", c->restart.is_default);
}

void outline_visit_config(struct archive *archive, void *item)
{
    struct config *c = item;
    if (archive->json != NULL) {
        redact_settings(archive, c);
    }
    c->name = "";
    c->is_unnamed = true;
    c->version = archive_text(archive, "version", c->version);
    c->is_fragment = archive_bool(archive, "incomplete", config_missing(c) != NULL);
    c->blocks =
        archive_array(archive, "blocks", c->blocks, &c->n_blocks, sizeof(*c->blocks), visit_block);
    c->settings = archive_array(archive, "settings", c->settings, &c->n_settings,
                                sizeof(*c->settings), visit_setting);
    c->allowances = archive_array(archive, "suppressions", c->allowances, &c->n_allowances,
                                  sizeof(*c->allowances), visit_allowance);
    c->later_keys = archive_array(archive, "later_keys", (const void *)c->later_keys,
                                  &c->n_later_keys, sizeof(*c->later_keys), visit_later_key);
    archive_object(archive, "platform", c, visit_platform);
    archive_object(archive, "script", &c->script, visit_script);
    for (uint32_t i = 0; archive->code == SQLITE_OK && i < c->n_settings; i++) {
        archive->code = c->settings[i].block < c->n_blocks ? SQLITE_OK : SQLITE_CORRUPT;
    }
}
