// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables that SQL scripts define, and the statements that are not safe to repeat.
#define _POSIX_C_SOURCE 200809L
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "config/sql/scanner.h"

#define DROPPED_PARTITIONS_MAX 64u // that are compared with a write; any further one counts as hit

static struct config_place current_place(const struct scanner *s)
{
    return (struct config_place){s->path, s->position.line};
}

// --- definitions ---------------------------------------------------------------------------------

void sql_add_options(struct scanner *s, struct table *table, const char *from)
{
    struct option_clause *clause = scenario_allocate(s->memory, sizeof(*clause));
    *clause = (struct option_clause){from, from != NULL && sql_is(sql_token_at(from), "RESET"),
                                     table->options};
    table->options = clause;
}

static bool lists_key(struct scanner *s, const char *from, const char *key)
{
    struct sql_token token = sql_token_at(from);
    while (strchr(";", *token.at) == NULL && strcasecmp(sql_text(s->memory, token), key) != 0) {
        token = sql_token_at(token.end);
    }
    return strchr(";", *token.at) == NULL;
}

const char *sql_option_of(struct scanner *s, const struct table *table, const char *key)
{
    const struct option_clause *clause = table->options;
    const char *value = NULL;
    for (uint32_t i = 0; i < SQL_CLAUSES_MAX && clause != NULL && value == NULL; i++) {
        if (clause->resets && lists_key(s, clause->at, key)) {
            return NULL;
        }
        value = sql_find_option(s, clause->at, key);
        clause = clause->previous;
    }
    return value;
}

bool sql_option_is(struct scanner *s, const struct table *table, const char *key,
                   const char *expected)
{
    const char *value = sql_option_of(s, table, key);
    return value != NULL && strcasecmp(value, expected) == 0;
}

static bool has_primary_key(struct sql_token rest)
{
    struct sql_token columns = sql_is(rest, "(") ? sql_token_at(rest.end) : rest;
    return !sql_is(rest, "DROP") && sql_is(sql_find(columns, "PRIMARY )"), "PRIMARY");
}

// Flink has no other kind of constraint.
static bool drops_primary_key(struct sql_token rest)
{
    return sql_is(rest, "DROP") && sql_is(sql_token_at(rest.end), "PRIMARY CONSTRAINT");
}

// Whether the LIKE clause of a definition excludes a feature. In either order, the feature's own
// name takes precedence over ALL.
static bool like_excludes(struct sql_token rest, const char *feature)
{
    struct sql_token like = sql_find(rest, "LIKE AS");
    bool excludes_all = false;
    if (!sql_is(like, "LIKE")) {
        return false;
    }
    for (struct sql_token token = sql_find(like, "("); strchr(";)", *token.at) == NULL;) {
        struct sql_token next = sql_token_at(token.end);
        if (sql_is(next, feature)) {
            return sql_is(token, "EXCLUDING");
        }
        excludes_all |= sql_is(token, "EXCLUDING") && sql_is(next, "ALL");
        token = next;
    }
    return excludes_all;
}

static struct table inherit(struct table parent, struct sql_token rest)
{
    parent.has_primary_key &= !like_excludes(rest, "CONSTRAINTS") && !drops_primary_key(rest);
    parent.has_partitions &= !like_excludes(rest, "PARTITIONS");
    parent.options = like_excludes(rest, "OPTIONS") ? NULL : parent.options;
    return parent;
}

void sql_define_table(struct scanner *s, struct name name, struct name parent,
                      struct sql_token rest)
{
    struct table *table = &sql_qualified(s, name)->table;
    const char *connector = sql_option_of(s, table, "connector");
    bool is_own_parent = table == &sql_qualified(s, parent)->table;
    bool is_redefined = is_own_parent && sql_is(rest, "(");
    *table = inherit(sql_qualified(s, parent)->table, rest);
    sql_add_options(s, table, sql_find(rest, "WITH SET RESET TBLPROPERTIES").at);
    // Of two definitions, the one without a key can duplicate rows.
    table->has_primary_key = is_redefined && connector != NULL
                                 ? table->has_primary_key && has_primary_key(rest)
                                 : table->has_primary_key || has_primary_key(rest);
    if (!sql_is(rest, "SET RESET RENAME")) {
        table->columns = is_redefined && connector == NULL ? rest.at : NULL;
    }
    table->has_partitions |= sql_is(sql_find(rest, "PARTITIONED AS"), "PARTITIONED");
    table->is_described |= is_own_parent && sql_is(rest, "( WITH AS");
    table->is_ambiguous |= connector != NULL && !sql_option_is(s, table, "connector", connector);
}

// --- deletions -----------------------------------------------------------------------------------

static bool has_catalog_type(struct scanner *s, struct name name, const char *type)
{
    return sql_option_is(s, &sql_catalog_of(s, name.catalog)->table, "type", type);
}

static bool is_persistent(struct scanner *s, struct name name)
{
    return strcasecmp(name.catalog, "default_catalog") != 0 &&
           !has_catalog_type(s, name, "generic_in_memory");
}

static struct symbol *database_of(struct scanner *s, struct name name)
{
    name.table = "";
    return sql_qualified(s, name);
}

static void note_dropped_partitions(struct scanner *s, struct symbol *symbol, struct sql_token rest)
{
    for (rest = sql_find(rest, "PARTITION"); sql_is(rest, "PARTITION");
         rest = sql_find(sql_token_at(rest.end), "PARTITION")) {
        struct dropped_partition *dropped = scenario_allocate(s->memory, sizeof(*dropped));
        *dropped =
            (struct dropped_partition){rest.end, current_place(s), symbol->dropped_partitions};
        symbol->dropped_partitions = dropped;
    }
}

// This also deletes the rows of a table that a temporary definition stands for.
static void note_truncation(struct scanner *s, struct name name)
{
    sql_list_name(s, &s->deletions, name);
    sql_qualified(s, name)->truncation = current_place(s);
}

// A procedure's table is its argument `table`, or else its first string.
static void read_call(struct scanner *s, struct sql_token rest)
{
    const struct name procedure = sql_take_name(s, &rest);
    struct sql_token table = {0};
    if (!sql_is(
            sql_token_at(procedure.table),
            "PURGE_FILES DROP_PARTITION ROLLBACK_TO ROLLBACK_TO_TIMESTAMP ROLLBACK_TO_WATERMARK")) {
        return;
    }
    for (bool is_named = false; strchr(";", *rest.at) == NULL; rest = sql_token_at(rest.end)) {
        table = *rest.at == '\'' && (is_named || table.at == NULL) ? rest : table;
        is_named =
            *rest.at != '\'' && (is_named || strcasecmp(sql_text(s->memory, rest), "table") == 0);
    }
    if (table.at == NULL) {
        return;
    }
    table = sql_token_at(sql_text(s->memory, table));
    struct name name = sql_take_name(s, &table);
    name.catalog = name.parts > 2 ? name.catalog : procedure.catalog;
    note_truncation(s, name);
    // The scanner has Flink's name for the current database until a script selects one.
    if (strcasecmp(name.database, "default") == 0) {
        name.database = "default_database";
        note_truncation(s, name);
    }
}

static void read_row_deletion(struct scanner *s, struct sql_token first)
{
    struct sql_token rest = sql_skip(sql_token_at(first.end), "TABLE FROM");
    if (sql_is(first, "TRUNCATE DELETE")) {
        note_truncation(s, sql_take_name(s, &rest));
    } else if (sql_is(first, "CALL")) {
        read_call(s, rest);
    }
}

void sql_read_catalog_change(struct scanner *s, struct sql_token first)
{
    read_row_deletion(s, first);
    // This stops at TEMPORARY, because such an object ends with its JobManager.
    struct sql_token kind = sql_skip(first, "CREATE OR REPLACE DROP ALTER EXTERNAL");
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
    if (is_persistent(s, name)) {
        struct symbol *symbol = sql_qualified(s, name);
        bool needs_absence = sql_is(first, "CREATE") && !is_conditional && !symbol->is_dropped &&
                             !database_of(s, name)->is_dropped;
        // The files of a renamed table leave with it.
        bool removes = sql_is(first, "DROP") ||
                       (sql_is(rest, "RENAME") && sql_is(sql_token_at(rest.end), "TO"));
        if (sql_is(kind, "TABLE") && (replaces || removes)) {
            sql_list_name(s, &s->deletions, name);
        }
        if (replaces || removes) {
            symbol->deletion = current_place(s);
            symbol->is_dropped |= !replaces;
        } else if (sql_is(rest, "DROP") ||
                   (sql_is(rest, "PARTITION") && sql_is(sql_find(rest, "RENAME"), "RENAME"))) {
            note_dropped_partitions(s, symbol, rest);
        } else if (needs_absence && s->result->creation.line == 0) {
            s->result->creation = current_place(s);
        }
    }
    if (sql_is(first, "CREATE REPLACE") && sql_is(kind, "TABLE") &&
        sql_is(sql_find_query(rest), "AS")) {
        sql_read_sink(s, target, SQL_APPENDS);
    }
}

// Takes "column = literal" and the separator before it. Returns false for anything else, such as a
// column without a value, or a value that a template fills in.
static bool take_fixed_column(struct sql_token *token, struct sql_token *column,
                              struct sql_token *value)
{
    *column = sql_token_at(token->end);
    struct sql_token sign = sql_token_at(column->end);
    *value = sql_token_at(sign.end);
    struct sql_token end = sql_token_at(value->end);
    *token = sql_find(*column, ", )");
    for (const char *at = value->at; at < value->end; at++) {
        if (isalnum((unsigned char)*at) == 0 && strchr("'-_:. ", *at) == NULL) {
            return false;
        }
    }
    return *sign.at == '=' && end.at == token->at &&
           (*value->at == '\'' || isdigit((unsigned char)*value->at) != 0);
}

// The column's type is not known, so '2027-1-1' may be '2027-01-01', and 1 may be '1'. Zeros at the
// start of a number, quotes and letter case therefore do not count.
static const char *normalize(struct scanner *s, struct sql_token literal)
{
    char *text = sql_text(s->memory, literal);
    size_t size = 0;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at != '0' || (size > 0 && isdigit((unsigned char)text[size - 1]) != 0)) {
            text[size++] = (char)tolower((unsigned char)*at);
        }
    }
    text[size] = '\0';
    return text;
}

// The normalized value that the parentheses at `columns` give to a column, or NULL.
static const char *find_fixed_value(struct scanner *s, const char *columns, struct sql_token wanted)
{
    struct sql_token token = sql_token_at(columns), column, value;
    for (uint32_t i = 0; i < SQL_CLAUSES_MAX && sql_is(token, "( ,"); i++) {
        if (take_fixed_column(&token, &column, &value) &&
            strcasecmp(sql_text(s->memory, column), sql_text(s->memory, wanted)) == 0) {
            return normalize(s, value);
        }
    }
    return NULL;
}

// Two partitions certainly differ only if both give one column a literal, and not the same.
static bool are_disjoint(struct scanner *s, const char *dropped, const char *written)
{
    struct sql_token token = sql_token_at(dropped), column, value;
    for (uint32_t i = 0; i < SQL_CLAUSES_MAX && sql_is(token, "( ,"); i++) {
        const char *other = take_fixed_column(&token, &column, &value)
                                ? find_fixed_value(s, written, column)
                                : NULL;
        if (other != NULL && strcmp(other, normalize(s, value)) != 0) {
            return true;
        }
    }
    return false;
}

static struct config_place find_dropped_partition(struct scanner *s, const struct symbol *symbol,
                                                  struct sql_token rest)
{
    uint32_t n = 0;
    for (const struct dropped_partition *at = symbol->dropped_partitions; at != NULL;
         at = at->previous) {
        if (!sql_is(rest, "PARTITION") || n++ == DROPPED_PARTITIONS_MAX ||
            !are_disjoint(s, at->columns, rest.end)) {
            return at->place;
        }
    }
    return (struct config_place){0};
}

void sql_note_write(struct scanner *s, struct name name, const struct table *table,
                    struct sql_token rest)
{
    const char *own = sql_option_of(s, table, "connector");
    const struct scenario_connector *connector =
        own != NULL && !table->is_ambiguous ? scenario_connectors_find_sql(own) : NULL;
    // A catalog has only the definition of a table in Kafka, a database or a plain folder.
    if ((s->result->deletion.line != 0 && !s->result->is_deletion_open) ||
        (own != NULL && (connector == NULL || !connector->has_catalog))) {
        return;
    }
    // Outside its own catalog, a table with Iceberg's connector is a mapping to the real table.
    bool is_mapping =
        sql_option_is(s, table, "connector", "iceberg") && !has_catalog_type(s, name, "iceberg");
    const struct symbol *symbol = sql_qualified(s, name);
    const struct config_place none = {0};
    const struct config_place deletions[] = {is_mapping ? none : symbol->deletion,
                                             symbol->truncation,
                                             find_dropped_partition(s, symbol, rest),
                                             is_mapping ? none : database_of(s, name)->deletion};
    for (size_t i = 0; i < sizeof(deletions) / sizeof(deletions[0]); i++) {
        if (deletions[i].line != 0) {
            s->result->deletion = deletions[i];
            s->result->is_deletion_open = false;
            return;
        }
    }
    const struct listed_name *open = is_mapping ? NULL : sql_find_open_match(s, s->deletions, name);
    if (open != NULL) {
        s->result->deletion = open->place;
        s->result->is_deletion_open = true;
    }
}
