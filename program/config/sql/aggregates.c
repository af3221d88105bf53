// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether the merge engine of a Paimon table gives another result if a job writes its rows twice.
#define _POSIX_C_SOURCE 200809L
#include <string.h>
#include <strings.h>

#include "config/parts.h"
#include "config/sql/scanner.h"
#include "util/names.h"

#define FIELDS "fields."
#define FUNCTION ".aggregate-function"
#define DEFAULT_FUNCTION FIELDS "default-aggregate-function"
#define TABLE_DEFAULT "table-default."
#define FIELDS_MAX 256u // whose functions are judged; any further one counts as a sum

// The functions of Paimon 1.3 that give the same result for a repeated row.
#define IDEMPOTENT_FUNCTIONS                                                                       \
    "max min last_value last_non_null_value first_value first_non_null_value "                     \
    "first_not_null_value bool_and bool_or merge_map merge_map_with_keytime rbm32 rbm64 "          \
    "hll_sketch theta_sketch primary-key"

struct paimon_table {
    struct scanner *scanner;
    const struct table *catalog, *table;
    struct config_sink *sink;
};

// A catalog's table-default options apply to the tables that are created in it.
static const char *find_option(const struct paimon_table *paimon, const char *key)
{
    struct scanner *s = paimon->scanner;
    const char *own = sql_read_sink_option(s, paimon->table, key, "write-mode", paimon->sink);

    return own != NULL ? own
                       : sql_read_sink_option(s, paimon->catalog,
                                              scenario_print(s->memory, TABLE_DEFAULT "%s", key),
                                              "write-mode", paimon->sink);
}

// Returns the value of fields.NAME.`suffix`, where `key` is fields.NAME.aggregate-function.
static const char *find_field_option(const struct paimon_table *paimon, const char *key,
                                     const char *suffix)
{
    const int size = (int)(strlen(key) - strlen(FUNCTION));

    return find_option(paimon,
                       scenario_print(paimon->scanner->memory, "%.*s.%s", size, key, suffix));
}

static bool accumulates_field(const struct paimon_table *paimon, const char *key)
{
    const char *function = find_option(paimon, key);

    if (function == NULL || config_is_one_of(function, IDEMPOTENT_FUNCTIONS)) {
        return false;
    }
    if (strcmp(key, DEFAULT_FUNCTION) == 0) {
        return true;
    }
    if (strcmp(function, "collect") == 0) {
        const char *distinct = find_field_option(paimon, key, "distinct");

        return distinct == NULL || strcasecmp(distinct, "true") != 0;
    }
    return !config_is_one_of(function, "nested_update nested_partial_update") ||
           find_field_option(paimon, key, "nested-key") == NULL;
}

// Looks at each field for which a clause of `owner` has a function under `prefix`.
static bool accumulates_any_field(const struct paimon_table *paimon, const struct table *owner,
                                  const char *prefix)
{
    const struct option_clause *clause = owner->options;
    uint32_t n_fields = 0;

    for (uint32_t i = 0; i < SQL_CLAUSES_MAX && clause != NULL; i++, clause = clause->previous) {
        for (struct sql_token token = sql_token_at(clause->at != NULL ? clause->at : "");
             strchr(";*", *token.at) == NULL && !sql_is(token, "AS");
             token = sql_token_at(token.end)) {
            const char *key = sql_text(paimon->scanner->memory, token);

            if (util_starts_with(key, prefix) && util_ends_with(key, FUNCTION) &&
                (++n_fields > FIELDS_MAX ||
                 accumulates_field(paimon, key + strlen(prefix) - strlen(FIELDS)))) {
                return true;
            }
        }
    }
    return false;
}

bool sql_accumulates_rows(struct scanner *s, const struct table *catalog, const struct table *table,
                          struct config_sink *sink)
{
    const struct paimon_table paimon = {s, catalog, table, sink};
    const char *engine = find_option(&paimon, "merge-engine");
    const bool aggregates = engine != NULL && strcasecmp(engine, "aggregation") == 0;

    if (!aggregates && (engine == NULL || strcasecmp(engine, "partial-update") != 0)) {
        return false;
    }
    // The catalog has the functions of a table that the script does not define.
    return (aggregates && !table->is_described) || accumulates_field(&paimon, DEFAULT_FUNCTION) ||
           accumulates_any_field(&paimon, table, FIELDS) ||
           accumulates_any_field(&paimon, catalog, TABLE_DEFAULT FIELDS);
}
