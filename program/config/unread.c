// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the parts of a shell script or manifest that no reader takes, so that they are not thought
// checked.
#include <ctype.h>
#include <string.h>

#include "config/command.h"
#include "config/sql/sql.h"
#include "util/names.h"

#define STATEMENT_SIZE 512u // of the start of a statement, which keeps a long line's search linear

bool config_is_shell(const struct config_file *file)
{
    bool has_interpreter = util_starts_with(file->text, "#!") &&
                           config_mentions(file->text, strcspn(file->text, "\n"), "sh");
    return has_interpreter || util_ends_with(file->path, ".sh") ||
           util_ends_with(file->path, ".bash");
}

bool config_has_sql_layer(const struct config *config)
{
    const char *shell = config->unread_sql.place.path;
    return config->script.text != NULL &&
           (shell == NULL || strcmp(config->script.text_path, shell) != 0);
}

static bool has_word(const struct config_command *command, const char *words)
{
    for (uint32_t i = 0; i < command->n; i++) {
        if (config_is_one_of(util_base_name(command->words[i].text), words)) {
            return true;
        }
    }
    return false;
}

// --- SQL -----------------------------------------------------------------------------------------

static bool begins_statement(const char *at, const char *end)
{
    char text[STATEMENT_SIZE];
    const size_t size = (size_t)(end - at) < sizeof(text) ? (size_t)(end - at) : sizeof(text) - 1;
    memcpy(text, at, size);
    text[size] = '\0';
    struct sql_token first = sql_token_at(text);
    if (!sql_is(first, "INSERT CREATE EXECUTE BEGIN SET SELECT")) {
        return false;
    }
    struct sql_token second = sql_token_at(first.end);
    return (sql_is(first, "INSERT") && sql_is(second, "INTO OVERWRITE")) ||
           (sql_is(first, "CREATE") && sql_is(second, "TABLE TEMPORARY CATALOG")) ||
           (sql_is(first, "EXECUTE BEGIN") && sql_is(second, "STATEMENT PLAN")) ||
           (sql_is(first, "SET") && *second.at == '\'') ||
           (sql_is(first, "SELECT") && sql_is(sql_find(second, "FROM"), "FROM"));
}

// Comments and messages are not SQL, whatever they say.
static bool has_statement(const char *line)
{
    const char *first = line + strspn(line, " \t");
    const char *end = first + strcspn(first, "\n");
    bool prints = util_starts_with(first, "echo ") || util_starts_with(first, "printf ");
    if (prints && first + strcspn(first, "|>\\\n") == end) {
        return false;
    }
    for (const char *at = first; at < end; at++) {
        bool begins_word = at == first || strchr(" \t\"';=", at[-1]) != NULL;
        if (*at == '#' && (at == first || at[-1] == ' ')) {
            break;
        }
        if (begins_word && isalpha((unsigned char)*at) != 0 && begins_statement(at, end)) {
            return true;
        }
    }
    return false;
}

// A word from a variable has the line of its assignment, which precedes the previous command's end.
static uint32_t first_line(const struct config_words *words, uint32_t at)
{
    uint32_t last = at;
    while (last + 1 < words->n && words->items[last].end_line == 0) {
        last++;
    }
    bool is_own = at == 0 || words->items[at].line > words->items[at - 1].end_line;
    return is_own ? words->items[at].line : words->items[last].end_line;
}

// Any other program uses the statements itself.
static bool passes_text_on(const struct config_command *command)
{
    return command->program == CONFIG_PROGRAM_SQL_CLIENT || command->n == 0 ||
           (command->n == 1 && strchr(command->words[0].text, '=') != NULL) ||
           config_is_one_of(command->words[0].text, "cat echo printf tee read export local");
}

// Returns the line of the first statement that can reach the SQL client, or 0. A here-document has
// no words, so each line belongs to the last command that begins above it.
static uint32_t find_sql_for_client(struct config_reader *reader, const struct config_words *words)
{
    bool can_reach = true;
    uint32_t next = 0;
    uint32_t next_line = words->n > 0 ? first_line(words, 0) : UINT32_MAX;
    for (uint32_t line = 1; line <= reader->n_lines; line++) {
        while (next_line <= line) {
            struct config_command command = config_command_at(words, next, reader->client);
            can_reach = passes_text_on(&command);
            next += command.n;
            next_line = next < words->n ? first_line(words, next) : UINT32_MAX;
        }
        if (can_reach && has_statement(reader->file->text + reader->line_starts[line - 1])) {
            return line;
        }
    }
    return 0;
}

static uint32_t find_any_sql(const struct config_reader *reader)
{
    for (uint32_t line = 1; line <= reader->n_lines; line++) {
        if (has_statement(reader->file->text + reader->line_starts[line - 1])) {
            return line;
        }
    }
    return 0;
}

// --- a job's arguments ---------------------------------------------------------------------------

// The operator's example and Flink itself have programs that only run a script.
static bool names_sql(const char *text)
{
    return util_ends_with(text, ".sql") || util_ends_with(text, ".hql") ||
           config_mentions(text, strlen(text), "sql-runner|SqlRunner|SqlDriver");
}

static bool has_any_statement(const char *text)
{
    for (const char *line = text; line != NULL; line = strchr(line, '\n')) {
        line += *line == '\n' ? 1 : 0;
        if (has_statement(line)) {
            return true;
        }
    }
    return false;
}

void config_note_sql_argument(struct config_reader *reader, struct config *config, const char *text,
                              uint32_t line)
{
    const bool is_embedded = has_any_statement(text);
    reader->visits += (uint32_t)(strlen(text) / 64);
    if (is_embedded || (names_sql(text) && config->unread_sql.place.line == 0)) {
        config->unread_sql = (struct config_unread_sql){
            .place = {reader->file->path, line}, .is_embedded = is_embedded, .is_run = true};
    }
}

// --- the whole script ----------------------------------------------------------------------------

// Only a cluster's properties have the prefix that config_dataproc_read looks for.
static void check_dataproc(struct config_reader *reader, const struct config_command *command)
{
    if (!has_word(command, "dataproc") || !has_word(command, "submit") ||
        !has_word(command, "flink")) {
        return;
    }
    for (uint32_t i = 0; i < command->n; i++) {
        const struct config_word *word = &command->words[i];
        bool has_next = strchr(word->text, '=') == NULL && i + 1 < command->n;
        const char *value = has_next ? word[1].text : word->text;
        if (util_starts_with(word->text, "--properties") &&
            strstr(value, CONFIG_DATAPROC_PREFIX) == NULL) {
            config_complain(reader, false, word->line, word->column,
                            "Recoup does not read the properties of a Dataproc job; save them as "
                            "key=value lines, and pass that file with --overlay");
        }
    }
}

struct config_unread_sql config_find_unread(struct config_reader *reader)
{
    const struct config_file *file = reader->file;
    const struct config_text text = {file->text, file->size, 1, 0, true};
    const uint32_t visits = reader->visits;
    struct config_unread_sql sql = {.place.path = file->path};
    struct config_words split = {0};
    reader->visits = 0; // the readers have paid for the same words
    config_shell_split(reader, &text, &split);
    const struct config_words words = config_shell_unwrap(reader, &split);
    reader->visits = visits;
    for (uint32_t at = 0; at < words.n;) {
        struct config_command command = config_command_at(&words, at, reader->client);
        check_dataproc(reader, &command);
        if (command.program == CONFIG_PROGRAM_SQL_CLIENT && sql.place.line == 0) {
            sql.place.line = first_line(&words, at);
        }
        for (uint32_t i = command.start; config_command_submits(&command) && i < command.n; i++) {
            if (sql.place.line == 0 && names_sql(command.words[i].text)) {
                sql.place.line = first_line(&words, at);
            }
        }
        at += command.n;
    }
    sql.is_run = sql.place.line != 0;
    uint32_t line = sql.is_run ? find_sql_for_client(reader, &words) : find_any_sql(reader);
    sql.is_embedded = line != 0;
    sql.place.line = line != 0 ? line : sql.place.line;
    return sql;
}
