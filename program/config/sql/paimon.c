// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a table is written with Paimon's precommit-compact. The job's option
// paimon.CATALOG.DATABASE.TABLE.KEY overrides its option KEY, which overrides the table and its
// hint.
#define _POSIX_C_SOURCE 200809L
#include <string.h>
#include <strings.h>

#include "config/sql/scanner.h"
#include "util/names.h"

#define PREFIX "paimon."

// Paimon's option, and its older name.
static const char *const precommit_keys[] = {"precommit-compact", "changelog.precommit-compact"};
#define PRECOMMIT_KEYS (sizeof(precommit_keys) / sizeof(precommit_keys[0]))

// --- the script ----------------------------------------------------------------------------------

static void add_assignment(struct scanner *s, struct config_assignment assignment)
{
    struct config_assignment *copy = scenario_allocate(s->memory, sizeof(*copy));
    *copy = assignment;
    copy->next = s->precommit_sets;
    s->precommit_sets = copy;
}

// Earlier statements share the list, so the items before the removed one are copied.
static void remove_assignment(struct scanner *s, const char *key)
{
    const struct config_assignment *first = s->precommit_sets, *found = first;
    while (found != NULL && strcmp(found->key, key) != 0) {
        found = found->next;
    }
    if (found != NULL) {
        s->precommit_sets = found->next;
        for (const struct config_assignment *at = first; at != found; at = at->next) {
            add_assignment(s, *at);
        }
    }
}

void sql_note_paimon_option(struct scanner *s, const char *key, const char *value)
{
    if (key[0] == '\0') {
        s->precommit_sets = NULL;
    } else if (util_ends_with(key, precommit_keys[0])) {
        remove_assignment(s, key);
        if (value != NULL) {
            add_assignment(
                s, (struct config_assignment){key, value, {s->path, s->position.line}, NULL});
        }
    }
}

// A template may turn the option on.
static bool may_be_on(const char *value)
{
    return value != NULL && (strcasecmp(value, "true") == 0 || sql_is_template(value));
}

// A catalog's table-default options apply to the tables that are created in it.
static const char *find_own_key(struct scanner *s, const struct table *catalog,
                                const struct table *table)
{
    for (size_t i = 0; i < PRECOMMIT_KEYS; i++) {
        const char *value = sql_option_of(s, table, precommit_keys[i]);
        if (value != NULL) {
            return may_be_on(value) ? precommit_keys[i] : NULL;
        }
    }
    for (size_t i = 0; i < PRECOMMIT_KEYS; i++) {
        const char *key = scenario_print(s->memory, "table-default.%s", precommit_keys[i]);
        if (may_be_on(sql_option_of(s, catalog, key))) {
            return precommit_keys[i];
        }
    }
    return NULL;
}

void sql_read_paimon_options(struct scanner *s, const struct table *table,
                             struct config_table *written)
{
    const struct table *catalog = &sql_catalog_of(s, written->catalog)->table;
    written->precommit_key = find_own_key(s, catalog, table);
    written->precommit_sets = s->precommit_sets;
    if (strcmp(written->database, "default_database") == 0 &&
        sql_option_is(s, catalog, "type", "paimon")) {
        const char *database = sql_option_of(s, catalog, "default-database");
        written->database = database != NULL ? database : "default";
    }
}

// --- the decision --------------------------------------------------------------------------------

// From weak to strong. Paimon does not order two patterns that match one table, so "true" wins.
enum rank { RANK_NONE, RANK_OWN_ON, RANK_JOB_OFF, RANK_JOB_ON, RANK_PATTERN_OFF, RANK_PATTERN_ON };

// Takes a name and its dot from the start of `key`. The name may be written as '*'.
static bool take_name(const char **key, const char *name)
{
    size_t size = strcspn(*key, ".");
    bool matches =
        (*key)[size] == '.' && (name == NULL || util_starts_with(*key, "*.") ||
                                (strlen(name) == size && strncmp(*key, name, size) == 0));
    *key += matches ? size + 1 : 0;
    return matches;
}

static enum rank rank_of(const struct config_table *table, const char *option, const char *key,
                         const char *value)
{
    bool is_on = may_be_on(value);
    if (!is_on && strcasecmp(value, "false") != 0) {
        return RANK_NONE;
    }
    if (strcmp(key, option) == 0) {
        return is_on ? RANK_JOB_ON : RANK_JOB_OFF;
    }
    if (!util_starts_with(key, PREFIX)) {
        return RANK_NONE;
    }
    key += strlen(PREFIX);
    // A script need not show the current database, so "true" counts for any database.
    if (take_name(&key, table->catalog) && take_name(&key, is_on ? NULL : table->database) &&
        take_name(&key, table->name) && strcmp(key, option) == 0) {
        return is_on ? RANK_PATTERN_ON : RANK_PATTERN_OFF;
    }
    return RANK_NONE;
}

static bool turns_on(enum rank rank)
{
    return rank == RANK_OWN_ON || rank == RANK_JOB_ON || rank == RANK_PATTERN_ON;
}

static bool has_option(const struct config *config, const struct config_table *table,
                       const char *option, struct config_cause *cause)
{
    const bool is_own = table->precommit_key != NULL && strcmp(table->precommit_key, option) == 0;
    enum rank best = is_own ? RANK_OWN_ON : RANK_NONE;
    *cause = (struct config_cause){.place = table->place};
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        enum rank rank = rank_of(table, option, setting->key, setting->value);
        // Only a SET before the statement surely turns the option off. Paimon may not see the
        // cluster's configuration, and `config` has a script's last value.
        if (rank > best && !setting->overridden && turns_on(rank)) {
            best = rank;
            *cause = (struct config_cause){.setting = setting};
        }
    }
    for (const struct config_assignment *at = table->precommit_sets; at != NULL; at = at->next) {
        enum rank rank = rank_of(table, option, at->key, at->value);
        if (rank > best) {
            best = rank;
            *cause = (struct config_cause){.place = at->place};
        }
    }
    return turns_on(best);
}

// Older versions know only the older name, so one name does not turn off the other.
bool config_compacts_before_commit(const struct config *config, const struct config_table *table,
                                   struct config_cause *cause)
{
    static const struct config_table any = {0};
    for (size_t i = 0; i < PRECOMMIT_KEYS; i++) {
        if (has_option(config, table != NULL ? table : &any, precommit_keys[i], cause)) {
            return true;
        }
    }
    return false;
}
