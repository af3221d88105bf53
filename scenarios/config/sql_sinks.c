// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables that SQL scripts write, create and delete. Options can hold secrets, so no result
// contains their text.
#define _POSIX_C_SOURCE 200809L
#include <string.h>
#include <strings.h>

#include "scenarios/config/sql_scanner.h"
#include "sim/time_units.h"

#define CLAUSES_MAX 32u // that are searched for an option

static bool equals(const char *value, const char *expected)
{
    return value != NULL && strcasecmp(value, expected) == 0;
}

static bool is_connector(const struct scenario_connector *connector, const char *name)
{
    return connector != NULL && strcmp(connector->name, name) == 0;
}

static struct config_place current_place(const struct scanner *s)
{
    return (struct config_place){s->path, s->position.line};
}

// --- definitions ---------------------------------------------------------------------------------

void sql_add_options(struct scanner *s, struct table *table, const char *from)
{
    struct option_clause *clause = scenario_allocate(s->memory, sizeof(*clause));
    *clause = (struct option_clause){from, table->options};
    table->options = clause;
}

static const char *option_of(struct scanner *s, const struct table *table, const char *key)
{
    const struct option_clause *clause = table->options;
    const char *value = NULL;
    for (uint32_t i = 0; i < CLAUSES_MAX && clause != NULL && value == NULL; i++) {
        value = sql_find_option(s, clause->at, key);
        clause = clause->previous;
    }
    return value;
}

static bool has_primary_key(struct sql_token rest)
{
    struct sql_token columns = sql_is(rest, "(") ? sql_token_at(rest.end) : rest;
    return !sql_is(rest, "DROP") && sql_is(sql_find(columns, "PRIMARY )"), "PRIMARY");
}

void sql_define_table(struct scanner *s, struct name name, struct name parent,
                      struct sql_token rest)
{
    struct table *table = &sql_qualified(s, name)->table;
    const char *connector = option_of(s, table, "connector");
    bool is_redefined = table == &sql_qualified(s, parent)->table && sql_is(rest, "(");
    *table = sql_qualified(s, parent)->table;
    sql_add_options(s, table, sql_find(rest, "WITH SET TBLPROPERTIES").at);
    // Of two definitions, the one without a key can duplicate rows.
    table->has_primary_key = is_redefined && connector != NULL
                                 ? table->has_primary_key && has_primary_key(rest)
                                 : table->has_primary_key || has_primary_key(rest);
    table->is_described |= table == &sql_qualified(s, parent)->table && sql_is(rest, "( WITH AS");
    table->is_reset |= sql_is(rest, "RESET");
    table->is_ambiguous |=
        connector != NULL && !equals(option_of(s, table, "connector"), connector);
}

static const char *catalog_type(struct scanner *s, struct name name)
{
    return option_of(s, &sql_catalog_of(s, name.catalog)->table, "type");
}

static struct symbol *database_of(struct scanner *s, struct name name)
{
    name.table = "";
    return sql_qualified(s, name);
}

// --- sinks ---------------------------------------------------------------------------------------

// strtoll depends on the locale, which the inputs of a simulation must not.
static int64_t read_timeout_ms(const char *text)
{
    int64_t ms = 0;
    for (text += strspn(text, " \t+"); *text >= '0' && *text <= '9' && ms <= INT32_MAX; text++) {
        ms = ms * 10 + (*text - '0');
    }
    return ms;
}

static void note_transaction_timeout(struct scanner *s, const struct table *table)
{
    const char *text = option_of(s, table, "properties.transaction.timeout.ms");
    int64_t ms = text != NULL ? read_timeout_ms(text) : 0;
    int64_t ns = ms > 0 && ms <= INT32_MAX ? ms * NS_PER_MS : CONFIG_TRANSACTION_TIMEOUT_NS;
    if (s->result->transaction_timeout_ns == 0 || ns < s->result->transaction_timeout_ns) {
        s->result->transaction_timeout_ns = ns;
    }
}

static void read_write_mode(struct scanner *s, const struct table *table, struct config_sink *sink)
{
    if (is_connector(sink->connector, "kafka")) {
        sink->is_transactional =
            equals(option_of(s, table, "sink.delivery-guarantee"), "exactly-once") ||
            equals(option_of(s, table, "sink.semantic"), "exactly-once");
    } else if (is_connector(sink->connector, "iceberg")) {
        const char *hint = option_of(s, table, "upsert-enabled");
        sink->upserts =
            !table->is_reset &&
            equals(hint != NULL ? hint : option_of(s, table, "write.upsert.enabled"), "true");
    } else if (is_connector(sink->connector, "hive")) {
        sink->compacts = equals(option_of(s, table, "auto-compaction"), "true");
    } else {
        sink->upserts = table->has_primary_key || option_of(s, table, "primary-key") != NULL;
    }
    // Paimon's other types of table have other sinks, and Iceberg can overwrite by a hint.
    s->result->hides_writes |= !table->is_described || table->is_reset ||
                               option_of(s, table, "type") != NULL ||
                               option_of(s, table, "overwrite-enabled") != NULL;
}

static bool is_same_kind(const struct config_sink *a, const struct config_sink *b)
{
    return a->connector == b->connector && a->overwrites == b->overwrites &&
           a->upserts == b->upserts && a->is_transactional == b->is_transactional &&
           a->compacts == b->compacts;
}

static void add_sink(struct scanner *s, const struct config_sink *sink)
{
    struct config_sink **link = &s->result->sinks;
    while (*link != NULL && !is_same_kind(*link, sink)) {
        link = &(*link)->next;
    }
    if (*link == NULL) {
        *link = scenario_allocate(s->memory, sizeof(**link));
        **link = *sink;
    }
}

void sql_read_sink(struct scanner *s, struct sql_token target, bool overwrites)
{
    struct name name = sql_take_name(s, &target);
    const struct symbol *symbol = sql_qualified(s, name);
    struct table table = symbol->table;
    struct config_sink sink = {.overwrites = overwrites, .place = current_place(s)};
    sql_add_options(s, &table, target.hint);
    const char *own = option_of(s, &table, "connector");
    const char *identifier = own != NULL ? own : catalog_type(s, name);
    if (identifier != NULL && !table.is_ambiguous) {
        sink.connector = scenario_connectors_find_sql(identifier);
    }
    read_write_mode(s, &table, &sink);
    if (sink.is_transactional) {
        note_transaction_timeout(s, &table);
    }
    add_sink(s, &sink);
    // A catalog has only the definition of a table in Kafka, a database or a plain folder.
    bool is_managed = own == NULL || (sink.connector != NULL && sink.connector->has_catalog);
    if (is_managed && s->result->deletion.line == 0) {
        s->result->deletion =
            symbol->deletion.line != 0 ? symbol->deletion : database_of(s, name)->deletion;
    }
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

const struct scenario_connector *config_sink_connector(const struct config *config,
                                                       const struct config_sink *sink)
{
    if (sink->is_transactional) {
        return scenario_connectors_find("kafka-exactly-once");
    }
    if (is_connector(sink->connector, "jdbc") && sink->upserts) {
        return scenario_connectors_find("jdbc-upsert");
    }
    if (!is_connector(sink->connector, "iceberg")) {
        return sink->connector;
    }
    const struct config_setting *v2 =
        config_find(config, CONFIG_CLIENT, sink->connector->commit_option);
    if (v2 != NULL && equals(v2->value, "true")) {
        return sink->connector;
    }
    return scenario_connectors_find(sink->overwrites ? "iceberg-overwrite"
                                    : sink->upserts  ? "iceberg-upsert"
                                                     : "iceberg-append");
}

// --- statements that are not safe to repeat ------------------------------------------------------

static bool is_persistent(struct scanner *s, struct name name)
{
    return !equals(name.catalog, "default_catalog") &&
           !equals(catalog_type(s, name), "generic_in_memory");
}

void sql_read_catalog_change(struct scanner *s, struct sql_token first)
{
    // This stops at TEMPORARY, because such an object ends with its JobManager.
    struct sql_token kind = sql_skip(first, "CREATE OR REPLACE DROP TRUNCATE ALTER EXTERNAL");
    if (kind.at == first.at || !sql_is(kind, "TABLE DATABASE VIEW")) {
        return;
    }
    bool is_conditional = sql_is(sql_token_at(kind.end), "IF");
    bool replaces = sql_is(sql_skip(first, "CREATE OR"), "REPLACE");
    struct sql_token target = sql_skip(sql_token_at(kind.end), "IF NOT EXISTS");
    struct sql_token rest = target;
    struct name name = sql_take_name(s, &rest);
    if (sql_is(kind, "DATABASE")) {
        name = (struct name){name.parts > 1 ? name.database : s->catalog, name.table, "", 0};
    }
    struct symbol *symbol = sql_qualified(s, name);
    bool drops_partition =
        sql_is(rest, "DROP") && sql_is(sql_skip(rest, "DROP IF EXISTS"), "PARTITION");
    bool deletes = replaces || drops_partition || sql_is(first, "DROP TRUNCATE");
    bool needs_absence = sql_is(first, "CREATE") && !is_conditional && !symbol->is_dropped &&
                         !database_of(s, name)->is_dropped;
    if (deletes && is_persistent(s, name)) {
        symbol->deletion = current_place(s);
        symbol->is_dropped |= sql_is(first, "DROP");
    } else if (needs_absence && s->result->creation.line == 0 && is_persistent(s, name)) {
        s->result->creation = current_place(s);
    }
    if (sql_is(first, "CREATE REPLACE") && sql_is(kind, "TABLE") &&
        sql_is(sql_find_query(rest), "AS")) {
        sql_read_sink(s, target, false);
    }
}
