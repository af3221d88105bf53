// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of SQL scripts. In doubt, a table counts as read: names ignore case, and all
// definitions of a name apply everywhere.
#define _POSIX_C_SOURCE 200809L
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "config/jars.h"
#include "config/sql/scanner.h"
#include "util/names.h"

#define UNKNOWN_NAMED_MAX 3u
#define PLACEHOLDER "< > % = @ - ." // what continues a name such as <db>.orders or @db@.orders

// Adds `source` as the options at `from` change it. Lists have no duplicates, so they stay short.
static void add(struct scanner *s, struct config_source **list, struct config_source source,
                const char *from)
{
    const char *key = source.connector != NULL ? source.connector->source_option : NULL;
    const char *value = sql_find_option(s, from, key);
    value = value == NULL && key != NULL && sql_symbol_of(s, key)->is_disabled ? "false" : value;
    source.kind = value != NULL ? scenario_connector_source(source.connector, value) : source.kind;
    source.next = NULL;
    while (*list != NULL &&
           ((*list)->connector != source.connector || (*list)->kind != source.kind)) {
        list = &(*list)->next;
    }
    if (*list == NULL) {
        *list = memcpy(scenario_allocate(s->memory, sizeof(source)), &source, sizeof(source));
    }
}

// Adds what `name` can stand for, with the options at `from`. Returns whether all of it is known.
static bool resolve(struct scanner *s, struct config_source **list, struct name name,
                    const char *from, bool may_be_in_catalog)
{
    bool is_known = !may_be_in_catalog || sql_qualified(s, name)->is_defined;
    const struct config_source *lists[2] = {
        sql_symbol_of(s, name.table)->definitions,
        is_known ? NULL : sql_catalog_of(s, name.catalog)->definitions};
    // Hive's catalog also stores the tables of other connectors.
    is_known |= lists[1] != NULL && lists[1]->connector != scenario_connectors_find("hive");
    for (size_t i = 0; i < 2; i++) {
        for (const struct config_source *at = lists[i]; at != NULL; at = at->next) {
            add(s, list, *at, from);
            is_known &= at->connector != NULL && at->connector->source != SCENARIO_SOURCE_UNKNOWN;
        }
    }
    return is_known;
}

// Adds the connector that the options at `from` name, if any.
static bool add_named(struct scanner *s, struct config_source **list, const char *from,
                      const char *key)
{
    const char *named = sql_find_option(s, from, key);
    struct config_source source = {.path = s->path, .line = s->position.line};
    if (named != NULL) {
        source.connector = scenario_connectors_find_sql(named);
        add(s, list, source, from);
    }
    return named != NULL;
}

// A name with a variable may stand for one of these tables.
static void list_risks(struct scanner *s, struct name name)
{
    const char *identifier = sql_option_of(s, &sql_qualified(s, name)->table, "connector");
    const struct scenario_connector *connector =
        identifier != NULL ? scenario_connectors_find_sql(identifier) : NULL;

    if (connector != NULL && connector->writer != SCENARIO_WRITER_PUBLISHED) {
        sql_list_name(s, &s->risky_sinks, name);
    }
    if (connector != NULL && connector->source == SCENARIO_SOURCE_INPUT_FORMAT) {
        sql_list_name(s, &s->input_formats, name);
    }
}

// `kind` is TABLE, VIEW or CATALOG. A table without a connector has that of the table which it is
// LIKE or was renamed from, or else that of its catalog.
static void read_definition(struct scanner *s, struct sql_token kind)
{
    struct sql_token rest = sql_skip(sql_token_at(kind.end), "IF NOT EXISTS");
    struct name name = sql_take_name(s, &rest), parent = name;
    const char *options = sql_find(rest, "WITH SET AS").at;
    struct sql_token link = sql_find(rest, "LIKE TO AS"), other = sql_token_at(link.end);
    if (sql_is(kind, "CATALOG")) {
        (void)add_named(s, &sql_catalog_of(s, name.table)->definitions, options, "type");
        sql_add_options(s, &sql_catalog_of(s, name.table)->table, options);
        return;
    }
    if (sql_is(link, "LIKE") || sql_is(sql_skip(rest, "RENAME"), "TO")) {
        *(sql_is(link, "LIKE") ? &parent : &name) = sql_take_name(s, &other);
    }
    struct symbol *table = sql_symbol_of(s, name.table);
    if (sql_is(kind, "TABLE") && !add_named(s, &table->definitions, options, "connector") &&
        !resolve(s, &table->definitions, parent, options, true)) {
        add(s, &table->definitions, (struct config_source){0}, NULL);
    }
    for (struct config_source *at = table->definitions; at != NULL; at = at->next) {
        at->kind = sql_is(rest, "RESET") ? SCENARIO_SOURCE_UNKNOWN : at->kind;
    }
    sql_define_table(s, name, parent, rest);
    list_risks(s, name);
    sql_qualified(s, name)->is_defined = true;
}

// The name reaches comments in configuration files, so only harmless characters are kept.
static void report_unknown(struct scanner *s, const char *name)
{
    struct config_unknown_tables *unknown = &s->result->unknown;
    char *shown = scenario_copy(s->memory, name, strnlen(name, 40));
    for (char *at = shown; *at != '\0'; at++) {
        *at = isalnum((unsigned char)*at) != 0 || strchr("_-", *at) != NULL ? *at : '?';
    }
    if (unknown->count++ == 0) {
        *unknown = (struct config_unknown_tables){shown, s->path, s->position.line, 1};
    } else if (unknown->count <= UNKNOWN_NAMED_MAX + 1) {
        unknown->names = scenario_print(s->memory, "%s, %s", unknown->names,
                                        unknown->count <= UNKNOWN_NAMED_MAX ? shown : "and more");
    }
}

// Notes the statement if the start or the end of a scan depends on committed offsets. A value that
// a template fills in may be group-offsets.
static void note_scan_mode(struct scanner *s, const char *mode, struct config_place *place)
{
    static const char *const fixed[] = {"earliest-offset", "latest-offset", "timestamp",
                                        "unbounded"};
    for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++) {
        if (strcasecmp(mode, fixed[i]) == 0) {
            return;
        }
    }
    place = strcasecmp(mode, "specific-offsets") == 0 ? &s->result->listed_offsets : place;
    if (place->line == 0) {
        *place = (struct config_place){s->path, s->position.line};
    }
}

// A batch job has no checkpoints, so only Kafka's own client commits its offsets.
static void note_offset_commit(struct scanner *s, struct name name, const char *hint)
{
    struct table table = sql_qualified(s, name)->table;
    sql_add_options(s, &table, hint);
    const char *start = sql_option_of(s, &table, "scan.startup.mode");
    const char *end = sql_option_of(s, &table, "scan.bounded.mode");
    const char *connector = sql_option_of(s, &table, "connector");
    // A table from a catalog has an unknown connector, but only Kafka's has this property.
    if (connector != NULL && strcasecmp(connector, "kafka") != 0 && !sql_is_template(connector)) {
        return;
    }
    const char *commits = sql_option_of(s, &table, "properties.enable.auto.commit");
    const bool is_open = sql_is_template(commits);
    if (is_open || (commits != NULL && strcasecmp(commits, "true") == 0)) {
        note_scan_mode(s, start != NULL ? start : "group-offsets",
                       is_open ? &s->result->open_offsets : &s->result->offset_commit);
        note_scan_mode(s, end != NULL ? end : "unbounded",
                       is_open ? &s->result->open_offsets : &s->result->offset_end);
    }
}

// The incremental sources of Flink CDC are the default except for PostgreSQL and MongoDB.
static void note_source_events(struct scanner *s, const struct table *table, const char *identifier)
{
    const char *incremental = sql_option_of(s, table, "scan.incremental.snapshot.enabled");
    const bool is_cdc =
        util_ends_with(identifier, "-cdc") &&
        (incremental != NULL ? strcasecmp(incremental, "false") != 0
                             : config_is_one_of(identifier, "mysql-cdc oracle-cdc sqlserver-cdc "
                                                            "db2-cdc"));
    if (is_cdc || strcasecmp(identifier, "dynamic-kafka") == 0) {
        s->result->unattributed_source = (struct config_named_place){
            is_cdc ? "a source of Flink CDC" : "DynamicKafkaSource", {s->path, s->position.line}};
    }
}

static void note_open_source(struct scanner *s, struct name name, const char *hint)
{
    struct table table = sql_qualified(s, name)->table;
    sql_add_options(s, &table, hint);
    const char *identifier = sql_option_of(s, &table, "connector");
    if (identifier == NULL) {
        identifier = sql_option_of(s, &sql_catalog_of(s, name.catalog)->table, "type");
    }
    const struct scenario_connector *connector =
        identifier != NULL ? scenario_connectors_find_sql(identifier) : NULL;
    const char *key = connector != NULL ? connector->source_option : NULL;
    if (identifier != NULL) {
        note_source_events(s, &table, identifier);
    }
    if (s->result->open_source.line == 0 &&
        (sql_is_template(identifier) || (key != NULL && sql_has_open_options(&table)) ||
         (sql_symbol_of(s, name.table)->definitions == NULL &&
          sql_find_open_match(s, s->input_formats, name) != NULL) ||
         (key != NULL &&
          (sql_is_template(sql_option_of(s, &table, key)) || sql_symbol_of(s, key)->is_open)))) {
        s->result->open_source = (struct config_place){s->path, s->position.line};
    }
}

// Takes the name at `token`, which is in a table's place.
static void read_table(struct scanner *s, struct sql_token before, struct sql_token *token)
{
    struct name name = sql_take_name(s, token);
    struct symbol *symbol = sql_symbol_of(s, name.table);
    // With a timestamp instead of the other table's column, this is time travel, which scans.
    struct sql_token time = sql_skip(*token, "FOR SYSTEM_TIME AS OF");
    bool is_lookup = sql_is(before, "JOIN") && sql_is(*token, "FOR") &&
                     (sql_is(time, "PROCTIME") || *sql_token_at(time.end).at == '.');
    bool is_expression = name.parts == 1 && symbol->depth <= s->depth &&
                         s->levels[symbol->depth].start == symbol->scope;
    if (is_lookup || *token->at == '(') {
        return;
    }
    (void)add_named(s, &s->result->sources, token->hint, "connector");
    note_offset_commit(s, name, token->hint);
    note_open_source(s, name, token->hint);
    if (!resolve(s, &s->result->sources, name, token->hint, !is_expression) &&
        !symbol->is_reported) {
        symbol->is_reported = true;
        report_unknown(s, name.table);
    }
}

// Such a name is almost always a column. But there is no parser, and a missed InputFormat
// duplicates rows, so it is worth a note.
static void note_namesake(struct scanner *s, struct sql_token token)
{
    struct symbol *symbol = sql_symbol_of(s, sql_text(s->memory, token));
    for (const struct config_source *at = symbol->definitions; at != NULL; at = at->next) {
        if (!symbol->is_reported && at->connector != NULL &&
            at->connector->source == SCENARIO_SOURCE_INPUT_FORMAT) {
            symbol->is_reported = true;
            report_unknown(s, symbol->key);
        }
    }
}

static void enter(struct scanner *s, uint32_t depth, const char *start, enum clause clause)
{
    s->levels = config_grow(s->memory, s->levels, depth, &s->capacity, sizeof(*s->levels));
    s->levels[s->depth = depth] = (struct level){start, clause, NULL};
}

// `word` follows INSERT.
static void read_insert(struct scanner *s, struct sql_token word)
{
    if (sql_is(word, "INTO OVERWRITE") || sql_has_variable(word)) {
        sql_read_sink(s, sql_skip(sql_token_at(word.end), "TABLE"),
                      sql_is(word, "INTO")        ? SQL_APPENDS
                      : sql_is(word, "OVERWRITE") ? SQL_OVERWRITES
                                                  : SQL_MAY_OVERWRITE);
    }
}

static void read_query(struct scanner *s, struct sql_token token)
{
    bool is_table = false; // the token is in a table's place
    enter(s, 0, token.at, CLAUSE_OTHER);
    for (struct sql_token before = token, next; strchr(";", *token.at) == NULL; token = next) {
        struct level *level = &s->levels[s->depth];
        next = sql_token_at(token.end);
        // In its own definition, the name of an expression still means a table.
        if (level->expression != NULL && sql_is(token, ", SELECT")) {
            level->expression->scope = level->start;
            level->expression->depth = s->depth;
        }
        if (sql_is(token, "( [")) {
            enter(s, s->depth + 1, token.end, is_table ? CLAUSE_FROM : CLAUSE_OTHER);
        } else if (sql_is(token, ") ]")) {
            s->depth -= s->depth > 0;
        } else if (sql_is(token, "SELECT DELETE") ||
                   (sql_is(token, "WITH") && !sql_is(next, "ORDINALITY"))) {
            level->clause = sql_is(token, "WITH") ? CLAUSE_WITH : CLAUSE_SELECT;
        } else if (sql_is(token, "WHERE BY HAVING WINDOW VALUES")) {
            level->clause = CLAUSE_OTHER;
        } else if (sql_is(token, "FROM") && (level->clause == CLAUSE_SELECT || s->depth == 0)) {
            // Hive's dialect can put FROM before INSERT.
            level->clause = sql_is(before, "DISTINCT") ? level->clause : CLAUSE_FROM;
        } else if (sql_is(before, "INSERT")) {
            read_insert(s, token);
        } else if (level->clause == CLAUSE_WITH && sql_is(before, "WITH ,")) {
            level->expression = sql_symbol_of(s, sql_text(s->memory, token));
        } else if (is_table && sql_is_name(token) && !sql_is(token, "TABLE LATERAL")) {
            next = token;
            read_table(s, before, &next);
        } else if (sql_is_name(token) && sql_is(before, "INTO OVERWRITE") &&
                   !sql_is(token, "TABLE")) {
            next = token;
            (void)sql_take_name(s, &next);
        } else if (sql_is_name(token) && !sql_is(before, "AS") && !sql_is(next, "( .")) {
            note_namesake(s, token);
        }
        if (sql_is(token, "TABLE") && sql_is(before, "INTO OVERWRITE")) {
            continue;
        }
        // In "FROM {% if a %} x {% else %} y", the tokens make y look like an alias of x.
        is_table = (is_table && (sql_is(token, PLACEHOLDER) || sql_is(next, PLACEHOLDER))) ||
                   sql_is(token, "JOIN APPLY UPDATE") ||
                   (sql_is(token, "INTO") && sql_is(before, "MERGE")) ||
                   (sql_is(token, "TABLE USING") && *next.at != '(') ||
                   (s->levels[s->depth].clause == CLAUSE_FROM &&
                    (sql_is(token, "FROM , (") || sql_has_tag(token.end, next.at, "ELSE ELIF")) &&
                    !sql_is(before, "DISTINCT"));
        before = token;
    }
}

// Only the options that change a sink are followed from statement to statement.
static void read_reset(struct scanner *s, struct sql_token operand)
{
    sql_note_paimon_option(s, sql_read_reset(s->memory, operand.at), NULL);
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const char *key = scenario_connectors_at(i)->commit_option;
        if (key != NULL && (strchr(";", *operand.at) != NULL ||
                            util_starts_with(operand.at + (*operand.at == '\''), key))) {
            sql_symbol_of(s, key)->is_enabled = false;
        }
    }
}

static void read_statement(struct scanner *s, struct sql_token first, bool defines)
{
    struct sql_token kind = sql_skip(first, "CREATE OR REPLACE ALTER TEMPORARY MATERIALIZED");
    const char *key = NULL, *value = NULL;
    if (sql_is(first, "USE")) {
        struct sql_token second = sql_token_at(first.end), rest = sql_skip(second, "CATALOG");
        struct name name = sql_take_name(s, &rest);
        s->catalog = sql_is(second, "CATALOG") ? name.table
                     : name.parts > 1          ? name.database
                                               : s->catalog;
        s->database = sql_is(second, "CATALOG") ? "default_database" : name.table;
    } else if (sql_read_set(s->memory, first, &key, &value)) {
        sql_symbol_of(s, key)->is_disabled |= strcasecmp(value, "false") == 0;
        sql_symbol_of(s, key)->is_open |= sql_is_template(value);
        sql_symbol_of(s, key)->is_enabled = !defines && strcasecmp(value, "true") == 0;
        sql_note_paimon_option(s, key, defines ? NULL : value);
    } else if (sql_is(first, "RESET")) {
        read_reset(s, sql_token_at(first.end));
    } else if (sql_is(first, "ADD")) {
        struct sql_token path = sql_skip(first, "ADD JAR");
        if (*path.at != '\'') { // Hive's dialect needs no quotes
            path.end = path.at + strcspn(path.at, ";\n");
        }
        config_note_jars(sql_text(s->memory, path),
                         (struct config_place){s->path, s->position.line}, &s->result->jars);
    } else if (defines && kind.at != first.at && sql_is(kind, "TABLE VIEW CATALOG")) {
        sql_count_changing_calls(s, kind, true);
        read_definition(s, kind);
    } else if (!defines && !sql_is(first, "SHOW DESC DESCRIBE EXPLAIN DROP TRUNCATE SET")) {
        if (sql_refreshes_table(first)) {
            sql_read_sink(s, sql_skip(sql_token_at(kind.end), "IF NOT EXISTS"), SQL_OVERWRITES);
        }
        s->compiles_plan |= sql_is(first, "COMPILE");
        if (!s->compiles_plan && sql_is(first, "EXECUTE") &&
            sql_is(sql_token_at(first.end), "PLAN")) {
            sql_add_unknown_sink(s);
        }
        read_query(s, kind.at != first.at ? sql_find_query(kind) : first);
    }
}

static void note_open_statement(struct scanner *s, struct sql_token first)
{
    const struct sql_token start =
        sql_is(first, "EXECUTE") ? sql_skip(first, "EXECUTE STATEMENT SET BEGIN") : first;
    if (s->result->open_statement.line == 0 && sql_begins_with_variable(start)) {
        s->result->open_statement = (struct config_place){s->path, s->position.line};
    }
}

static void read_scripts(struct scanner *s, const struct config_script *script, bool defines)
{
    s->catalog = "default_catalog";
    s->database = "default_database";
    if (script->previous != NULL) {
        read_scripts(s, script->previous, defines);
    }
    s->path = script->text_path;
    s->position = (struct config_position){script->text, script->text, 1};
    for (struct sql_token first = sql_token_at(script->text); *first.at != '\0';
         first = sql_next_statement(first)) {
        config_position_advance(&s->position, first.at);
        if (!defines) {
            s->in_statement = (struct changing_calls){0};
            sql_count_changing_calls(s, first, false);
            sql_read_catalog_change(s, first);
            note_open_statement(s, first);
        }
        read_statement(s, first, defines);
    }
}

void config_sql_find_tables(struct scenario_memory *memory, struct config_script *script)
{
    struct scanner s = {.memory = memory, .result = script};
    script->sources = NULL;
    script->unknown.count = 0;
    script->sinks = NULL;
    script->transaction_timeout_ns = 0;
    script->deletion = script->creation = script->offset_commit = (struct config_place){0};
    script->offset_end = script->listed_offsets = (struct config_place){0};
    script->open_offsets = script->open_source = script->open_statement = (struct config_place){0};
    script->is_deletion_open = false;
    script->jars = (struct config_jars){0};
    script->unattributed_source = (struct config_named_place){0};
    // Definitions come first, so that the order of the overlays hides none.
    read_scripts(&s, script, true);
    read_scripts(&s, script, false);
    script->disables_chaining = sql_symbol_of(&s, CONFIG_CHAINING)->is_disabled ||
                                sql_symbol_of(&s, CONFIG_CHAINING_OLD)->is_disabled;
}

enum scenario_source_kind config_source_kind(const struct config *config,
                                             const struct config_source *source)
{
    if (source->kind != SCENARIO_SOURCE_UNKNOWN || source->connector == NULL) {
        return source->kind;
    }
    const char *key = source->connector->source_option;
    // Any other option acts only in a table's definition or a hint.
    bool is_global = key != NULL && util_starts_with(key, "table.");
    const struct config_setting *set = is_global ? config_find(config, CONFIG_CLIENT, key) : NULL;
    return scenario_connector_source(source->connector, set != NULL ? set->value : NULL);
}

const struct config_source *config_find_input_format(const struct config *config)
{
    const struct config_source *found = NULL;
    for (const struct config_source *at = config->script.sources; at != NULL; at = at->next) {
        if (config_source_kind(config, at) == SCENARIO_SOURCE_INPUT_FORMAT &&
            (found == NULL || found->connector->input_format_versions != NULL)) {
            found = at;
        }
    }
    return found;
}
