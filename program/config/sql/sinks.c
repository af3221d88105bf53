// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables that SQL scripts write. Options can hold secrets, so no result contains their text.
#define _POSIX_C_SOURCE 200809L
#include <string.h>
#include <strings.h>

#include "config/sql/scanner.h"
#include "sim/time_units.h"
#include "util/digits.h"

static bool equals(const char *value, const char *expected)
{
    return value != NULL && strcasecmp(value, expected) == 0;
}

static bool is_connector(const struct scenario_connector *connector, const char *name)
{
    return connector != NULL && strcmp(connector->name, name) == 0;
}

static int64_t read_count(const char *text)
{
    uint64_t n;
    (void)util_read_digits(text + strspn(text, " \t+"), SIZE_MAX, &n);
    return (int64_t)(n < UINT32_MAX ? n : UINT32_MAX);
}

static void note_template(struct config_sink *sink, const char *key, const char *remedy)
{
    if (sink->template_key == NULL) {
        sink->template_key = key;
        sink->template_remedy = remedy;
    }
}

const char *sql_read_sink_option(struct scanner *s, const struct table *table, const char *key,
                                 const char *remedy, struct config_sink *sink)
{
    const char *value = sql_option_of(s, table, key);
    if (sql_is_template(value)) {
        note_template(sink, key, remedy);
    }
    return value;
}

static void read_transaction_timeout(struct scanner *s, const struct table *table,
                                     struct config_sink *sink)
{
    static const char key[] = "properties.transaction.timeout.ms";
    const char *text = sql_option_of(s, table, key);
    const bool is_number = text != NULL && text[strspn(text, " 0123456789")] == '\0';
    const int64_t ms = is_number ? read_count(text) : 0;
    const bool is_valid = ms > 0 && ms <= INT32_MAX;
    const int64_t ns = is_valid ? ms * NS_PER_MS : CONFIG_TRANSACTION_TIMEOUT_NS;
    if (text != NULL && !is_valid) {
        s->result->has_unread_timeout = true;
        note_template(sink, key, "transaction-timeout");
    } else {
        sink->transaction_timeout_ns = ns;
    }
    if (s->result->transaction_timeout_ns == 0 || ns < s->result->transaction_timeout_ns) {
        s->result->transaction_timeout_ns = ns;
    }
}

static void read_guarantee(struct scanner *s, const struct table *table, struct config_sink *sink)
{
    // The deprecated option wins (KafkaDynamicTableFactory).
    const char *guarantee = sql_read_sink_option(s, table, "sink.semantic", "sink", sink);
    if (guarantee == NULL) {
        guarantee = sql_read_sink_option(s, table, "sink.delivery-guarantee", "sink", sink);
    }
    sink->is_transactional = equals(guarantee, "exactly-once");
    if (sink->is_transactional) {
        read_transaction_timeout(s, table, sink);
    }
}

static void read_iceberg_mode(struct scanner *s, const struct table *table,
                              struct config_sink *sink)
{
    const char *upserts = sql_read_sink_option(s, table, "upsert-enabled", "sink", sink);
    if (upserts == NULL) {
        upserts = sql_read_sink_option(s, table, "write.upsert.enabled", "sink", sink);
    }
    sink->upserts = equals(upserts, "true");
    sink->overwrites |=
        equals(sql_read_sink_option(s, table, "overwrite-enabled", "sink", sink), "true");
    sink->has_commit_option = sql_symbol_of(s, sink->connector->commit_option)->is_enabled;
}

// Hudi upserts by default, but a table in a catalog may have any operation.
static void read_hudi_mode(struct scanner *s, const struct table *table, struct config_sink *sink)
{
    const char *operation = sql_read_sink_option(s, table, "write.operation", "sink", sink);
    const char *clusters = sql_read_sink_option(s, table, "write.insert.cluster", "sink", sink);
    sink->overwrites |=
        equals(operation, "insert_overwrite") || equals(operation, "insert_overwrite_table");
    sink->upserts = operation != NULL ? equals(operation, "upsert") : table->is_described;
    sink->is_bulk = equals(operation, "bulk_insert") ||
                    (equals(operation, "insert") && equals(clusters, "true") &&
                     !sql_option_is(s, table, "table.type", "MERGE_ON_READ"));
}

static void read_write_mode(struct scanner *s, const struct table *catalog,
                            const struct table *table, struct config_sink *sink)
{
    const struct scenario_connector *connector = sink->connector;
    if (is_connector(connector, "kafka") || is_connector(connector, "kafka-upsert")) {
        read_guarantee(s, table, sink);
    } else if (is_connector(connector, "iceberg")) {
        read_iceberg_mode(s, table, sink);
    } else if (is_connector(connector, "hudi")) {
        read_hudi_mode(s, table, sink);
    } else if (is_connector(connector, "hive")) {
        sink->compacts = sql_option_is(s, table, "auto-compaction", "true");
    } else {
        const bool may_merge = connector == NULL || is_connector(connector, "paimon");
        sink->upserts =
            (table->has_primary_key || sql_option_of(s, table, "primary-key") != NULL) &&
            !(may_merge && sql_accumulates_rows(s, catalog, table, sink));
    }
    const char *parallelism = sql_option_of(s, table, "sink.parallelism");
    sink->is_rebalanced = parallelism != NULL && read_count(parallelism) != 1;
}

// A retry replaces the rows of an earlier attempt only if they get the same keys.
static void read_key(struct scanner *s, const struct table *table, struct sql_token rest,
                     struct config_sink *sink)
{
    const bool is_kafka = is_connector(sink->connector, "kafka-upsert");
    const bool needs_key =
        is_kafka || (sink->upserts && sink->connector != NULL &&
                     (sink->connector->upsert != NULL || is_connector(sink->connector, "iceberg")));
    const enum key_kind kind =
        sink->upserts || is_kafka ? sql_judge_key(s, table, rest) : KEY_REPEATS;
    sink->has_doubtful_key = needs_key && kind == KEY_IS_DOUBTFUL;
    sink->has_assumed_key = kind == KEY_LIKELY_CHANGES;
    if (kind >= KEY_LIKELY_CHANGES) {
        sink->upserts = false;
        sink->connector = is_kafka ? scenario_connectors_find("kafka") : sink->connector;
    }
}

static bool is_same_kind(const struct config_sink *a, const struct config_sink *b)
{
    return a->connector == b->connector && a->overwrites == b->overwrites &&
           a->upserts == b->upserts && a->is_transactional == b->is_transactional &&
           a->compacts == b->compacts && a->is_unpartitioned == b->is_unpartitioned &&
           a->is_rebalanced == b->is_rebalanced && a->has_commit_option == b->has_commit_option &&
           a->keeps_no_rows == b->keeps_no_rows && a->has_doubtful_key == b->has_doubtful_key &&
           a->is_described == b->is_described && a->has_assumed_key == b->has_assumed_key &&
           a->transaction_timeout_ns == b->transaction_timeout_ns &&
           a->template_key == b->template_key && a->is_bulk == b->is_bulk;
}

static void add_sink(struct scanner *s, struct name name, const struct table *table,
                     const struct config_sink *sink)
{
    struct config_sink **link = &s->result->sinks;
    while (*link != NULL && !is_same_kind(*link, sink)) {
        link = &(*link)->next;
    }
    if (*link == NULL) {
        *link = scenario_allocate(s->memory, sizeof(**link));
        **link = *sink;
    }
    struct config_table *written = scenario_allocate(s->memory, sizeof(*written));
    *written = (struct config_table){.catalog = name.catalog,
                                     .database = name.database,
                                     .name = name.table,
                                     .place = sink->place,
                                     .next = (*link)->tables};
    sql_read_paimon_options(s, table, written);
    (*link)->tables = written;
}

static void note_open_statement(struct scanner *s, struct name name, const struct table *table,
                                enum sql_write write, struct config_sink *sink)
{
    const bool may_damage =
        !sink->keeps_no_rows &&
        (sink->connector == NULL || sink->connector->writer != SCENARIO_WRITER_PUBLISHED);

    if (write == SQL_MAY_OVERWRITE && !sink->keeps_no_rows) {
        note_template(sink, "kind of INSERT", NULL);
    }
    if (may_damage && sql_has_open_options(table)) {
        note_template(sink, "list of options", "sink");
    }
    if (table->options->previous == NULL && sql_find_open_match(s, s->risky_sinks, name) != NULL) {
        note_template(sink, "table name", "sink");
    }
}

void sql_read_sink(struct scanner *s, struct sql_token target, enum sql_write write)
{
    struct name name = sql_take_name(s, &target);
    struct table table = sql_qualified(s, name)->table;
    struct config_sink sink = {.overwrites = write == SQL_OVERWRITES,
                               .place = {s->path, s->position.line}};
    sql_add_options(s, &table, target.hint);
    const char *identifier = sql_read_sink_option(s, &table, "connector", "sink", &sink);
    // A table of the legacy factories is not one of its catalog, nor of today's connector.
    if (identifier == NULL && sql_option_of(s, &table, "connector.type") == NULL) {
        identifier =
            sql_read_sink_option(s, &sql_catalog_of(s, name.catalog)->table, "type", "sink", &sink);
    }
    if (identifier != NULL && !table.is_ambiguous) {
        sink.connector = scenario_connectors_find_sql(identifier);
        sink.keeps_no_rows = equals(identifier, "print") || equals(identifier, "blackhole");
    }
    // Iceberg's connector uses a table that exists already, with the partitions that it has.
    sink.is_unpartitioned = table.is_described && !table.has_partitions &&
                            !sql_is(target, "PARTITION") &&
                            !sql_option_is(s, &table, "connector", "iceberg");
    sink.is_described = table.is_described;
    read_write_mode(s, &sql_catalog_of(s, name.catalog)->table, &table, &sink);
    read_key(s, &table, target, &sink);
    note_open_statement(s, name, &table, write, &sink);
    add_sink(s, name, &table, &sink);
    sql_note_write(s, name, &table, target);
}

void sql_add_unknown_sink(struct scanner *s)
{
    add_sink(s, (struct name){"", "", "", 0}, &(struct table){0},
             &(struct config_sink){.place = {s->path, s->position.line}});
}

const struct config_sink *config_find_overwrite(const struct config_script *script)
{
    const struct config_sink *unknown = NULL; // such a table is most likely one of Hive
    for (const struct config_sink *at = script->sinks; at != NULL; at = at->next) {
        if (at->overwrites && at->connector == NULL) {
            unknown = at;
        } else if (at->overwrites && at->connector->writer == SCENARIO_WRITER_PUBLISHED) {
            return at;
        }
    }
    return unknown;
}

bool config_requests_iceberg_v2(const struct config *config, const struct config_sink *sink)
{
    if (!is_connector(sink->connector, "iceberg")) {
        return false;
    }
    const struct config_setting *v2 =
        config_find(config, CONFIG_CLIENT, sink->connector->commit_option);
    // `config` has a script's last value, but a SET after the statement comes too late. On Flink,
    // no configuration undoes a SET that selects the sink.
    bool is_from_script = v2 != NULL && config->blocks[v2->block].style == CONFIG_STYLE_SQL;
    return sink->has_commit_option || (v2 != NULL && !is_from_script && equals(v2->value, "true"));
}

bool config_predates_iceberg_v2(const struct config *config)
{
    unsigned flink = config_version_number(config->version);
    return flink > 100 && flink < 119; // the image tag "1" shows no minor version
}

bool config_ignores_iceberg_v2(const struct config *config)
{
    unsigned iceberg = config_iceberg_version(config);
    return config_predates_iceberg_v2(config) ||
           (iceberg != 0 && iceberg < CONFIG_ICEBERG_V2_VERSION);
}

const struct scenario_connector *config_sink_connector(const struct config *config,
                                                       const struct config_sink *sink)
{
    if (sink->is_transactional && is_connector(sink->connector, "kafka")) {
        return scenario_connectors_find("kafka-exactly-once");
    }
    if (sink->is_transactional && is_connector(sink->connector, "kafka-upsert")) {
        return scenario_connectors_find("kafka-upsert-exactly-once");
    }
    if (is_connector(sink->connector, "hudi") && (sink->overwrites || sink->is_bulk)) {
        return scenario_connectors_find(sink->overwrites ? "hudi-overwrite" : "hudi-bulk");
    }
    if (sink->connector != NULL && sink->connector->upsert != NULL && sink->upserts) {
        return scenario_connectors_find(sink->connector->upsert);
    }
    if (!is_connector(sink->connector, "iceberg")) {
        return sink->connector;
    }
    if (config_requests_iceberg_v2(config, sink) && !config_ignores_iceberg_v2(config)) {
        return sink->connector;
    }
    return config_default_iceberg_sink(sink);
}

const struct scenario_connector *config_default_iceberg_sink(const struct config_sink *sink)
{
    return scenario_connectors_find(sink->overwrites ? "iceberg-overwrite"
                                    : sink->upserts  ? "iceberg-upsert"
                                                     : "iceberg-append");
}

bool config_is_later(const struct config *config, const char *key)
{
    for (uint32_t i = 0; key != NULL && i < config->n_later_keys; i++) {
        if (strcmp(config->later_keys[i], key) == 0) {
            return true;
        }
    }
    return false;
}

const char *config_sink_template(const struct config *config, const struct config_sink *sink)
{
    const char *option = sink->connector != NULL ? sink->connector->commit_option : NULL;
    return config_is_later(config, option) ? option : sink->template_key;
}

const char *config_template_remedy(const struct config *config, const struct config_sink *sink)
{
    return config_sink_template(config, sink) == sink->template_key ? sink->template_remedy
                                                                    : "sink";
}
