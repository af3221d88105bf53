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

// The name of the script in a word such as --sql=/opt/a.sql. NULL if it has none, or a template.
static const char *script_name(const char *word)
{
    const char *name = word + strlen(word);
    while (name > word && strchr("/=<, ", name[-1]) == NULL) {
        name--;
    }
    const bool is_script = util_ends_with(name, ".sql") || util_ends_with(name, ".hql");
    return is_script && strpbrk(name, "${}*`)") == NULL ? name : NULL;
}

static void need_script(struct scenario_memory *memory, struct config_unread_sql *sql,
                        struct config_needed_script script)
{
    struct config_needed_script *copy = scenario_allocate(memory, sizeof(*copy));
    *copy = script;
    copy->next = sql->scripts;
    sql->scripts = copy;
}

void config_note_sql_argument(struct config_reader *reader, struct config *config, const char *text,
                              uint32_t line)
{
    struct config_unread_sql *sql = &config->unread_sql;
    const bool is_embedded = has_any_statement(text);
    reader->visits += (uint32_t)(strlen(text) / 64);
    if (!is_embedded && !names_sql(text)) {
        return;
    }
    if (is_embedded || sql->place.line == 0) {
        sql->place = (struct config_place){reader->file->path, line};
        sql->is_embedded = is_embedded;
    }
    sql->is_run = true;
    // A runner's other arguments name its script.
    const char *name = is_embedded ? NULL : script_name(text);
    if (name != NULL && sql->scripts != NULL && sql->scripts->name == NULL) {
        sql->scripts = sql->scripts->next;
    }
    if (name != NULL || sql->scripts == NULL) {
        need_script(reader->memory, sql,
                    (struct config_needed_script){name, line, reader->file->path, true, NULL});
    }
}

// --- the scripts of a command --------------------------------------------------------------------

// Such a file has no source of the same name.
static bool is_written_here(struct config_reader *reader, const char *name)
{
    const struct config_file *file = reader->file;
    reader->visits += (uint32_t)(file->size / 64);
    for (const char *at = strchr(file->text, '>'); at != NULL; at = strchr(at, '>')) {
        at += strspn(at, "> \t\"'");
        const size_t size = strcspn(at, " \t\r\n\"';>");
        const size_t length = strlen(name);
        if (size >= length && memcmp(at + size - length, name, length) == 0 &&
            (size == length || at[size - length - 1] == '/')) {
            return true;
        }
    }
    return false;
}

// `docker compose run` has only the name of the service, and not that of its program.
static bool runs_client_service(const struct config_command *command)
{
    return command->program == CONFIG_PROGRAM_OTHER && has_word(command, "sql-client") &&
           has_word(command, "run exec") && has_word(command, "docker docker-compose podman");
}

bool config_note_scripts(struct config_reader *reader, const struct config_command *command,
                         struct config_unread_sql *sql)
{
    bool runs_sql = command->program == CONFIG_PROGRAM_SQL_CLIENT || runs_client_service(command);
    if (!runs_sql && !config_command_submits(command)) {
        return false;
    }
    struct config_needed_script script = {.line = command->words[command->n - 1].end_line,
                                          .path = reader->file->path};
    bool names_job = false;
    for (uint32_t i = command->start; i < command->n && reader->visits < reader->visits_max; i++) {
        const char *word = command->words[i].text;
        const char *before = i > 0 ? command->words[i - 1].text : "";
        runs_sql = runs_sql || names_sql(word);
        script.name = util_starts_with(word, "-D") ? NULL : script_name(word);
        if (script.name != NULL && !is_written_here(reader, script.name)) {
            names_job = names_job || !(config_is_one_of(before, "-i --init") ||
                                       util_starts_with(word, "--init="));
            need_script(reader->memory, sql, script);
        }
    }
    if (runs_sql && !names_job) {
        script.name = NULL;
        need_script(reader->memory, sql, script);
    }
    return runs_sql;
}

// --- layers --------------------------------------------------------------------------------------

struct config_unread_sql config_merge_unread(struct scenario_memory *memory,
                                             const struct config_unread_sql *under,
                                             const struct config_unread_sql *over)
{
    const bool replaces = under->place.line == 0 || (over->is_run && !under->is_run) ||
                          (over->is_embedded && (over->is_run || !under->is_run));
    struct config_unread_sql all = replaces ? *over : *under;
    const bool has_arguments = over->scripts != NULL && over->scripts->is_argument;
    all.scripts = over->scripts;
    for (const struct config_needed_script *at = under->scripts; at != NULL; at = at->next) {
        if (!at->is_argument || !has_arguments) {
            need_script(memory, &all, *at);
        }
    }
    return all;
}

static bool is_needed_by_name(const struct config *config, const struct config_script *layer)
{
    const struct config_needed_script *at = config->unread_sql.scripts;
    while (at != NULL &&
           (at->name == NULL || strcmp(at->name, util_base_name(layer->text_path)) != 0)) {
        at = at->next;
    }
    return at != NULL;
}

// Only the name connects a layer to a command, because the command's folders are a container's.
static bool is_supplied(const struct config *config, const struct config_needed_script *script)
{
    for (const struct config_script *at = &config->script; at != NULL && at->text != NULL;
         at = at->previous) {
        if (script->name != NULL
                ? strcmp(script->name, util_base_name(at->text_path)) == 0
                : !is_needed_by_name(config, at) && (config->script.sinks != NULL ||
                                                     config_has_sql_job(at->text_path, at->text))) {
            return true;
        }
    }
    return false;
}

const struct config_needed_script *config_find_missing_script(const struct config *config)
{
    const struct config_needed_script *at = config->unread_sql.scripts;
    while (at != NULL && config_has_sql_layer(config) && is_supplied(config, at)) {
        at = at->next;
    }
    return at;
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
        if (config_note_scripts(reader, &command, &sql) && sql.place.line == 0) {
            sql.place.line = first_line(&words, at);
        }
        at += command.n;
    }
    sql.is_run = sql.place.line != 0;
    uint32_t line = sql.is_run ? find_sql_for_client(reader, &words) : find_any_sql(reader);
    sql.is_embedded = line != 0;
    sql.place.line = line != 0 ? line : sql.place.line;
    return sql;
}
