// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of a scan for the tables that SQL scripts read (tables.c), write (sinks.c, keys.c), and
// create or delete (catalog.c).
#ifndef RECOUP_CONFIG_SQL_SCANNER_H
#define RECOUP_CONFIG_SQL_SCANNER_H

#include "config/sql/sql.h"
#include "config/symbols.h"

#define SQL_CLAUSES_MAX 32u // that are searched for an option

// The WITH, SET or RESET clauses that apply to a table, from the last to the first.
struct option_clause {
    const char *at;
    bool resets; // it lists keys that no longer have a value
    const struct option_clause *previous;
};

struct table {
    const struct option_clause *options;
    const char *columns; // the parenthesis before them, if one statement has them all; or NULL
    bool has_primary_key, has_partitions;
    bool is_described; // a script has its whole definition
    bool is_ambiguous; // its definitions name different connectors
};

// The partitions that statements have dropped from a table, from the last to the first.
struct dropped_partition {
    const char *columns; // what follows the word PARTITION
    struct config_place place;
    const struct dropped_partition *previous;
};

// What a name stands for. Its key is "table", "catalog." or "catalog.database.table".
struct symbol {
    const char *key;
    struct config_source *definitions;
    bool is_defined, is_reported;
    bool is_disabled;  // it is an option, which is set to false for some job
    bool is_enabled;   // it is an option, which is true after the statements so far
    bool is_open;      // it is an option, which a template sets for some job
    const char *scope; // of a common table expression: the `start` of its level
    uint32_t depth;
    struct table table;           // of a qualified name or a catalog
    struct config_place deletion; // the last statement so far that drops or replaces it
    struct config_place truncation;
    const struct dropped_partition *dropped_partitions;
    bool is_dropped;
};

struct name {
    const char *catalog, *database, *table;
    uint32_t parts;
};

struct listed_name {
    struct name name;
    struct config_place place;
    const struct listed_name *previous;
};

enum clause { CLAUSE_OTHER, CLAUSE_WITH, CLAUSE_SELECT, CLAUSE_FROM };

// A query, or a pair of parentheses in it.
struct level {
    const char *start;
    enum clause clause;
    struct symbol *expression; // that its WITH clause is defining
};

// The calls of functions that give a row another value in each attempt.
struct changing_calls {
    uint32_t count;
    bool has_uuid;
};

// Whether a retry gives the rows of a table the keys that they had before.
enum key_kind { KEY_REPEATS, KEY_IS_DOUBTFUL, KEY_LIKELY_CHANGES, KEY_CHANGES };

struct scanner {
    struct scenario_memory *memory;
    struct config_script *result;
    const char *path, *catalog, *database;
    struct config_position position;
    struct config_symbols *symbols; // of struct symbol
    const struct config_assignment *precommit_sets; // in force after the statements so far
    struct changing_calls in_statement, in_definitions;
    struct config_symbols *proctime_columns; // by name; they count only where a statement uses them
    // The defined tables whose sink or source can damage rows, and the tables deleted so far.
    const struct listed_name *risky_sinks, *input_formats, *deletions;
    bool compiles_plan; // so the statements so far show the tables of a plan
    struct level *levels;
    uint32_t depth, capacity;
};

// The symbol of a key, of a table's whole name, or of a catalog. Each is created on first use.
struct symbol *sql_symbol_of(struct scanner *s, const char *key);
struct symbol *sql_qualified(struct scanner *s, struct name name);
struct symbol *sql_catalog_of(struct scanner *s, const char *name);
// Moves `token` past a name, and completes that with the current catalog and database.
struct name sql_take_name(struct scanner *s, struct sql_token *token);
// The last value of 'key' = 'value' in the statement or hint at `from`. Either may be NULL.
const char *sql_find_option(struct scanner *s, const char *from, const char *key);

// Whether the value of an option that Recoup expects to be a word, and which may be NULL, is filled
// in later, as ${MODE} or {{ mode }} is.
bool sql_is_template(const char *value);

// Whether a token is or contains a variable of a template outside a string.
bool sql_has_variable(struct sql_token token);
// Whether a part of a name has such a variable.
bool sql_is_open_name(struct name name);
// Adds a name to a list, with the place of the current statement.
void sql_list_name(struct scanner *s, const struct listed_name **list, struct name name);
// Returns an item that is the same table for some values of the variables of the two names, or
// NULL.
const struct listed_name *sql_find_open_match(struct scanner *s, const struct listed_name *list,
                                              struct name name);
// Whether a variable stands for whole options of a table.
bool sql_has_open_options(const struct table *table);

// Lays the options at `from` over those of a table or catalog.
void sql_add_options(struct scanner *s, struct table *table, const char *from);
// The value of a table's option, or NULL.
const char *sql_option_of(struct scanner *s, const struct table *table, const char *key);
// Whether that value is `expected`, in any case.
bool sql_option_is(struct scanner *s, const struct table *table, const char *key,
                   const char *expected);
// Notes the definition that continues at `rest`. It extends `parent`, which may be `name` itself.
void sql_define_table(struct scanner *s, struct name name, struct name parent,
                      struct sql_token rest);
// Notes what a statement creates or deletes. Statements must come in the order in which they run.
void sql_read_catalog_change(struct scanner *s, struct sql_token first);
// Notes whether an earlier statement has deleted the rows that a job now writes. `rest` follows the
// table's name.
void sql_note_write(struct scanner *s, struct name name, const struct table *table,
                    struct sql_token rest);

// Notes a SET, or a RESET if `value` is NULL. The key "" stands for all options.
void sql_note_paimon_option(struct scanner *s, const char *key, const char *value);
// Completes `written`, which has its name, with what decides Paimon's precommit-compact.
void sql_read_paimon_options(struct scanner *s, const struct table *table,
                             struct config_table *written);

// Whether Paimon adds a repeated row to the first one with its key, so that the key replaces
// nothing. `sink` notes a template that decides it.
bool sql_accumulates_rows(struct scanner *s, const struct table *catalog, const struct table *table,
                          struct config_sink *sink);

// Adds the calls from `token` to the end of its statement.
void sql_count_changing_calls(struct scanner *s, struct sql_token token, bool defines);
// Judges the key that the current statement writes. `rest` follows the table's name.
enum key_kind sql_judge_key(struct scanner *s, const struct table *table, struct sql_token rest);

// The value of an option that decides the kind of a sink, or NULL. If it is a template, the sink
// notes that, with the key of a stage that can stand for the option.
const char *sql_read_sink_option(struct scanner *s, const struct table *table, const char *key,
                                 const char *remedy, struct config_sink *sink);
enum sql_write { SQL_APPENDS, SQL_OVERWRITES, SQL_MAY_OVERWRITE };

// Adds the table at `target` to the sinks.
void sql_read_sink(struct scanner *s, struct sql_token target, enum sql_write write);
// Adds a sink of which the scripts show nothing.
void sql_add_unknown_sink(struct scanner *s);

#endif
