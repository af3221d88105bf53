// SPDX-License-Identifier: GPL-3.0-or-later
//
// Scripts of Flink SQL: the options that they set, and the jobs that they submit.
#include "config/sql/sql.h"

#include <ctype.h>
#include <string.h>

#include "util/names.h"

#define BLANKS CONFIG_BLANKS

// Takes a string, or the bare text that the SQL client also accepts, up to one of `stops`.
static const char *take_operand(struct scenario_memory *memory, const char **at, const char *stops)
{
    struct sql_token token = sql_token_at(*at);
    if (*token.at != '\'') {
        token.end = token.at + strcspn(token.at, stops);
        while (token.end > token.at && isspace((unsigned char)token.end[-1]) != 0) {
            token.end--;
        }
    }
    *at = token.end;
    return sql_text(memory, token);
}

bool sql_read_set(struct scenario_memory *memory, struct sql_token first, const char **key,
                  const char **value)
{
    const char *at = first.end;
    *key = sql_is(first, "SET") ? take_operand(memory, &at, "=;" BLANKS) : "";
    at = sql_token_at(at).at;
    *value = *at++ == '=' ? take_operand(memory, &at, ";\n") : NULL;
    // A single word is a variable of Hive's dialect.
    return *value != NULL && (*key)[strcspn(*key, ".-")] != '\0';
}

const char *sql_read_reset(struct scenario_memory *memory, const char *at)
{
    return take_operand(memory, &at, ";" BLANKS);
}

static void reset(struct config_reader *reader, uint32_t cluster, const char *at)
{
    struct config_cluster *to = &reader->clusters[cluster];
    const char *key = sql_read_reset(reader->memory, at);
    uint32_t n = 0;
    for (uint32_t i = 0; i < to->config.n_settings; i++) {
        if (key[0] != '\0' && strcmp(to->settings[i].key, key) != 0) {
            to->settings[n++] = to->settings[i];
        }
    }
    to->config.n_settings = n;
}

// Hive's STORED AS and NULL DEFINED AS do not begin a query.
struct sql_token sql_find_query(struct sql_token token)
{
    token = sql_find(token, "STORED DEFINED AS");
    while (sql_is(token, "STORED DEFINED")) {
        struct sql_token next = sql_token_at(token.end);
        // A table can have one of these names, too.
        if (sql_is(next, "AS") && !sql_is(sql_token_at(next.end), "SELECT WITH VALUES TABLE (")) {
            next = sql_token_at(next.end);
        }
        token = sql_find(next, "STORED DEFINED AS");
    }
    return token;
}

bool sql_refreshes_table(struct sql_token first)
{
    if (!sql_is(first, "CREATE ALTER") ||
        !sql_is(sql_skip(first, "CREATE OR ALTER"), "MATERIALIZED")) {
        return false;
    }
    const struct sql_token word = sql_find(first, "REFRESH REFRESH_MODE AS");
    return sql_is(word, "REFRESH") ||
           (sql_is(word, "REFRESH_MODE") && sql_is(sql_skip(word, "REFRESH_MODE ="), "FULL"));
}

static bool submits_job(struct sql_token first)
{
    if (sql_is(first, "ALTER")) {
        return sql_refreshes_table(first);
    }
    if (sql_is(first, "CALL")) { // Paimon's procedures with these prefixes only change metadata
        struct sql_token name = first;
        for (struct sql_token at = first; strchr("(;", *at.at) == NULL; at = sql_token_at(at.end)) {
            name = (struct sql_token){.at = at.at + (*at.at == '`')};
        }
        name.end = name.at + strcspn(name.at, "_(;");
        return !sql_is(name, "CREATE DELETE DROP EXPIRE RENAME RESET ROLLBACK");
    }
    if (sql_is(first, "CREATE")) {
        return sql_is(sql_skip(first, "CREATE OR REPLACE TEMPORARY"), "TABLE") &&
               sql_is(sql_find_query(first), "AS");
    }
    return sql_is(sql_skip(first, "COMPILE AND"), "INSERT UPSERT EXECUTE BEGIN SELECT WITH VALUES "
                                                  "TABLE ( UPDATE DELETE MERGE REPLACE ANALYZE");
}

// The statements of a statement set count as one.
static struct sql_token next_submission(struct sql_token first)
{
    bool is_set = sql_is(sql_find(first, "BEGIN SELECT FROM"), "BEGIN") && !sql_is(first, "SET");
    while (is_set && *first.at != '\0' && !sql_is(first, "END")) {
        first = sql_next_statement(first);
    }
    return sql_next_statement(first);
}

// Copies the options that still apply after the previous job.
static void inherit(struct config_reader *reader, uint32_t cluster, uint32_t block)
{
    const struct config_cluster *previous = &reader->clusters[cluster - 1];
    struct config_cluster *to = &reader->clusters[cluster];
    reader->visits += previous->config.n_settings + previous->config.n_later_keys;
    for (uint32_t i = 0; i < previous->config.n_later_keys; i++) {
        to->later_keys = config_grow(reader->memory, to->later_keys, i, &to->later_capacity,
                                     sizeof(*to->later_keys));
        to->later_keys[to->config.n_later_keys++] = previous->later_keys[i];
        to->config.later_keys = to->later_keys;
    }
    for (uint32_t i = 0; i < previous->config.n_settings; i++) {
        struct config_setting setting = previous->settings[i];
        if (!setting.overridden) {
            setting.block = block;
            config_setting_add(reader, cluster, &setting);
        }
    }
}

// A cluster with the previous one's options, as changed by the statements from `position` to `end`.
static void read_options(struct config_reader *reader, struct config_position position,
                         const char *end, const struct config_block *block, uint32_t line)
{
    uint32_t cluster = config_cluster_add(reader, "", line);
    uint32_t index = config_block_add(reader, cluster, block);
    const char *key = NULL;
    const char *value = NULL;
    reader->clusters[cluster].config.is_fragment = true;
    if (cluster > 0) {
        inherit(reader, cluster, index);
    }
    for (struct sql_token first = sql_token_at(position.at); first.at < end;
         first = sql_next_statement(first)) {
        config_position_advance(&position, first.at);
        if (sql_read_set(reader->memory, first, &key, &value)) {
            if (strchr(value, ' ') != NULL && *sql_token_at(sql_find(first, "=").end).at != '\'') {
                config_complain(reader, false, position.line, 1,
                                "Flink's SQL client rejects a value with spaces but no quotes; "
                                "write SET 'key' = 'value'");
            }
            config_setting_add_at(reader, cluster, index, &position, key, value);
        } else if (sql_is(first, "RESET")) {
            reset(reader, cluster, first.end);
        }
    }
}

// A job gets the options that are set when its statement runs. Jobs with the same ones share a
// cluster. Returns the line of the second job, or 0.
static uint32_t read_submissions(struct config_reader *reader, struct config_block *block)
{
    struct config_position position = config_position_start(reader), unread = position;
    struct sql_token first = sql_token_at(position.at);
    uint32_t changed_line = 1; // of the first change that no job has used; 0: none
    uint32_t jobs = 0, second_line = 0;
    block->position = "before the job's statement";
    for (; *first.at != 0 && reader->visits < reader->visits_max; first = next_submission(first)) {
        bool is_job = submits_job(first);
        config_position_advance(&position, first.at);
        second_line = is_job && ++jobs == 2 ? position.line : second_line;
        if (sql_is(first, "SET RESET")) {
            changed_line = changed_line != 0 ? changed_line : position.line;
        } else if (changed_line != 0 && is_job) {
            block->line = position.line;
            read_options(reader, unread, next_submission(first).at, block, changed_line);
            unread = position;
            changed_line = 0;
        }
    }
    if (reader->n_clusters == 0) { // an initialization file
        block->position = NULL;
        read_options(reader, unread, first.at, block, 1);
    } else if (changed_line != 0) {
        config_complain(reader, false, changed_line, 1,
                        "options that are set after the last job have no effect and are skipped");
    }
    return second_line;
}

bool config_is_sql(const struct config_file *file)
{
    const char *path = file->path;
    if (util_ends_with(path, ".yaml") || util_ends_with(path, ".yml") ||
        util_ends_with(path, ".sh")) {
        return false;
    }
    struct sql_token first = sql_token_at(file->text);
    struct sql_token second = sql_token_at(first.end);
    // Neither a key of YAML nor the shell's `set -e` has a name or a string as its second token.
    bool has_operand = sql_is_name(second) || *second.at == '\'' || *second.at == '*';
    return util_ends_with(path, ".sql") || util_ends_with(path, ".hql") ||
           (has_operand && sql_is(first, "ADD ALTER ANALYZE BEGIN CALL COMPILE CREATE DELETE DESC "
                                         "DESCRIBE DROP EXECUTE EXPLAIN INSERT LOAD MERGE REPLACE "
                                         "RESET SELECT SET SHOW TABLE TRUNCATE UPDATE USE WITH"));
}

bool config_has_sql_job(const char *path, const char *text)
{
    if (!config_is_sql(&(struct config_file){.path = path, .text = text})) {
        return false;
    }
    struct sql_token first = sql_token_at(text);
    while (*first.at != '\0' && !submits_job(first)) {
        first = sql_next_statement(first);
    }
    return *first.at != '\0';
}

// Such a script may prepare another, as with `sql-client -i`, but its job may also be unreadable.
static void warn_if_idle(struct config_reader *reader)
{
    struct sql_token first = sql_token_at(reader->file->text);
    while (*first.at != '\0' && !submits_job(first) && !sql_refreshes_table(first) &&
           !sql_is(first, "SET RESET") && !sql_begins_with_variable(first)) {
        first = sql_next_statement(first);
    }
    if (*first.at == '\0') {
        config_complain(reader, false, 1, 1,
                        "this script submits no job and sets no option; without an INSERT, its "
                        "sink is unknown");
    }
}

bool config_sql_read(struct config_reader *reader)
{
    const struct config_file *file = reader->file;
    const char *first = sql_token_at(file->text).at;
    const char *key = NULL, *value = NULL;
    // Above another file, the jobs and tables of a script count even if it sets no option.
    bool found = reader->is_layer && config_is_sql(file);
    struct config_block block = {.wrapper = CONFIG_WRAPPER_DYNAMIC,
                                 .style = CONFIG_STYLE_SQL,
                                 .path = "",
                                 .line = 1,
                                 .writable = true};
    const char *target = reader->client.target != NULL ? reader->client.target : "";
    // YAML and shell scripts may contain SQL, but do not begin with it.
    size_t word = strcspn(first, BLANKS);
    bool is_sql = config_is_sql(file) ||
                  (isalpha((unsigned char)*first) != 0 && strcspn(first, ":=") >= word);
    for (struct sql_token token = sql_token_at(first); is_sql && *token.at != '\0';
         token = sql_next_statement(token)) {
        if (sql_read_set(reader->memory, token, &key, &value)) {
            found = found || config_key_is_flink(key);
            target = strcmp(key, CONFIG_TARGET) == 0 ? value : target;
        }
    }
    if (config_is_sql(file) && sql_refuse_stray_text(reader)) {
        return true;
    }
    if (!found) {
        return false;
    }
    warn_if_idle(reader);
    // Even an application's script runs inside a JobManager that has already started.
    block.of_job = strstr(target, "per-job") == NULL;
    reader->file->has_client = true;
    struct config_script script = {.path = file->path, .text_path = file->path, .text = file->text};
    script.second_job_line = read_submissions(reader, &block);
    script.has_branches = sql_has_tag(file->text, file->text + file->size, "IF");
    // Layers are scanned together, once the last one is known.
    if (!reader->is_layer) {
        config_sql_find_tables(reader->memory, &script);
    }
    struct sql_token last = sql_token_at(first);
    struct config_position end = config_position_start(reader);
    while (*last.end != '\0') {
        last = sql_token_at(last.end);
    }
    config_position_advance(&end, last.at);
    for (uint32_t i = 0; i < reader->n_clusters; i++) {
        reader->clusters[i].config.script = script;
        if (last.is_unclosed) {
            config_unread(reader, i, end.line, (uint32_t)(end.at - end.line_start) + 1,
                          "what follows an unclosed quote or comment");
        }
    }
    return true;
}
