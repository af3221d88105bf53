// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shell scripts. Each submission is one configuration. A job that is sent to a running cluster also
// gets the options of the processes that the script has started before it.
#include <string.h>

#include "config/command.h"
#include "util/names.h"

static const char properties_name[] = "FLINK_PROPERTIES=";

struct script {
    struct config_reader *reader;
    struct config_command *commands;
    uint32_t n_commands;
    uint32_t n_before;               // clusters that other readers found in this file
    bool has_used_first;             // a submission has joined the only one of those
    const struct config_word *edits; // a word that selects or changes config.yaml; or NULL
};

// The value if a word sets FLINK_PROPERTIES, as a variable or for a container; otherwise NULL.
static const char *properties_of(const struct config_word *word)
{
    const char *text = word->text + (util_starts_with(word->text, "--env=") ? 6 : 0);
    return util_starts_with(text, properties_name) ? text + sizeof(properties_name) - 1 : NULL;
}

static void read_properties(struct script *script, uint32_t cluster, enum config_role role,
                            const struct config_word *word)
{
    struct config_reader *reader = script->reader;
    struct config_cluster *to = &reader->clusters[cluster];
    const char *value = properties_of(word);
    for (uint32_t i = 0; !word->is_assignment && i < to->config.n_blocks; i++) {
        if (to->blocks[i].wrapper == CONFIG_WRAPPER_PROPERTIES &&
            to->blocks[i].line == word->value_line) { // the same variable again
            to->blocks[i].role = to->blocks[i].role == role ? role : CONFIG_ALL;
            return;
        }
    }
    struct config_text lines = {value, strlen(value), word->value_line, 0, true};
    config_properties_read(reader, cluster, role, &lines);
}

// Docker does not restart a container unless it is told to.
static void follow_docker(struct config *config, const struct config_command *command)
{
    const bool is_master = config_command_role(command) == CONFIG_MASTER;
    struct config_restart *restart = is_master ? &config->restart : &config->worker_restart;
    bool is_container = false;
    const char *policy = NULL;
    bool has_variable = false;
    for (uint32_t i = 1; i < command->start; i++) {
        const char *word = command->words[i].text;
        is_container = is_container || (strcmp(word, "run") == 0 &&
                                        config_is_one_of(command->words[i - 1].text, "docker"));
        has_variable = has_variable || word[0] == '$';
        if (util_starts_with(word, "--restart=")) {
            policy = word + strlen("--restart=");
        } else if (strcmp(word, "--restart") == 0 && i + 1 < command->n) {
            policy = command->words[i + 1].text;
        }
    }
    if (is_container && policy != NULL && config_is_one_of(policy, "always unless-stopped")) {
        *restart =
            (struct config_restart){.kind = CONFIG_RESTART_ALWAYS,
                                    .line = command->words[0].line,
                                    .repeats = "The container is restarted after every exit"};
    } else if (is_container && policy != NULL && config_is_template(policy)) {
        *restart = config_restart_in_doubt(command->words[0].line, CONFIG_RESTART_TEMPLATE);
    } else if (is_container && policy != NULL && config_restart_limit(policy) > 0) {
        *restart = (struct config_restart){.kind = CONFIG_RESTART_ALWAYS,
                                           .line = command->words[0].line,
                                           .limit = config_restart_limit(policy)};
    } else if (is_container && !has_variable && (policy == NULL || strcmp(policy, "no") == 0)) {
        *restart = (struct config_restart){.kind = CONFIG_RESTART_NEVER,
                                           .line = command->words[0].line,
                                           .reason = "The container has no restart policy",
                                           .remedy = "Add --restart on-failure to docker run."};
    }
    if (is_container && is_master) {
        config->masters++;
        config->masters_place.line = command->words[0].line;
    }
}

// The program's folder, as in /opt/flink-1.20.1/bin/flink, or the image of its container.
static void follow_release(struct config_reader *reader, struct config *config,
                           const struct config_command *command, enum config_role role)
{
    const bool is_cluster = role == CONFIG_MASTER || role == CONFIG_WORKERS;
    const char *origin = role == CONFIG_MASTER ? "the JobManager's command"
                         : is_cluster          ? "the TaskManagers' command"
                                               : "the client's command";
    for (uint32_t i = command->start > 2 ? command->start - 2 : 0; i < command->start; i++) {
        const char *word = command->words[i].text;
        const char *folder = strstr(word, "flink-");
        const char *version = folder != NULL ? folder + strlen("flink-") : NULL;
        size_t size = version != NULL ? strspn(version, "0123456789.") : 0;
        struct config_release release = config_release_of_image(reader, word, origin);
        if (size > 2 && version[1] == '.' && version[size] == '/') {
            release.text = scenario_copy(reader->memory, version, size);
        }
        release.weight = is_cluster ? release.weight : CONFIG_RELEASE_CLIENT;
        if (release.text[0] != '\0') {
            config_release_add(reader, config, release, command->words[i].line);
        }
    }
}

static void read_command(struct script *script, uint32_t cluster,
                         const struct config_command *command)
{
    struct config_reader *reader = script->reader;
    enum config_role role = config_command_role(command);
    reader->visits += command->n;
    for (uint32_t i = 0; i < command->n; i++) {
        if (properties_of(&command->words[i]) != NULL) {
            read_properties(script, cluster, command->joins_cluster ? CONFIG_CLIENT : role,
                            &command->words[i]);
        }
    }
    follow_release(reader, &reader->clusters[cluster].config, command, role);
    (void)config_note_scripts(reader, command, &reader->clusters[cluster].config.unread_sql);
    if (role == CONFIG_MASTER || role == CONFIG_WORKERS) {
        follow_docker(&reader->clusters[cluster].config, command);
    }
    // The options of a container are best added to its FLINK_PROPERTIES.
    bool is_silent = role != CONFIG_ALL && !command->has_options &&
                     config_target(&reader->clusters[cluster].config, role) != NULL &&
                     command->start == command->n;
    if (command->program != CONFIG_PROGRAM_OTHER && !is_silent) {
        uint32_t line = command->words[command->start > 0 ? command->start - 1 : 0].line;
        config_command_read(
            reader, cluster, command,
            (struct config_block){.role = role, .path = "", .line = line, .writable = true});
    }
}

static bool starts_processes(const struct config_command *command)
{
    bool has_properties = false;
    for (uint32_t i = 0; i < command->n; i++) {
        has_properties = has_properties || properties_of(&command->words[i]) != NULL;
    }
    return !config_command_submits(command) &&
           (command->program != CONFIG_PROGRAM_OTHER || has_properties);
}

// A cluster begins after the previous command, so that the comments above it belong to it.
static uint32_t add_cluster(struct script *script, uint32_t index)
{
    struct config_reader *reader = script->reader;
    const struct config_command *before = &script->commands[index > 0 ? index - 1 : 0];
    const struct config_word *first = script->commands[index].words;
    if (script->n_before == 1 && !script->has_used_first) {
        script->has_used_first = true;
        return 0;
    }
    const char *name = script->commands[index].name;
    size_t size = strlen(name) - (util_ends_with(name, ".jar")  ? strlen(".jar")
                                  : util_ends_with(name, ".py") ? strlen(".py")
                                                                : 0);
    uint32_t line = index > 0 ? before->words[before->n - 1].end_line + 1 : 1;
    uint32_t cluster = config_cluster_add(
        reader, strchr(name, '$') == NULL ? scenario_copy(reader->memory, name, size) : "",
        reader->n_clusters == 0 ? 1
        : line < first->line    ? line
                                : first->line);
    if (script->n_before > 0) {
        config_unread(reader, cluster, first->line, first->column,
                      "which cluster of this file runs this job");
    }
    if (script->edits != NULL) {
        config_unread(reader, cluster, script->edits->line, script->edits->column,
                      "the config.yaml that the script selects or changes");
    }
    return cluster;
}

// Returns whether any of the commands starts processes.
static bool read_processes(struct script *script, uint32_t cluster, uint32_t from, uint32_t to)
{
    bool found = false;
    for (uint32_t i = from; i < to && script->reader->visits < script->reader->visits_max; i++) {
        script->reader->visits++;
        if (starts_processes(&script->commands[i])) {
            read_command(script, cluster, &script->commands[i]);
            found = true;
        }
    }
    return found;
}

// The commands from the start of one session to that of the next.
static void read_section(struct script *script, uint32_t from, uint32_t to)
{
    struct config_reader *reader = script->reader;
    uint32_t unused = UINT32_MAX; // the first command whose processes no job has used
    for (uint32_t i = from; i < to && reader->visits < reader->visits_max; i++) {
        const struct config_command *command = &script->commands[i];
        unused = unused == UINT32_MAX && starts_processes(command) ? i : unused;
        if (!config_command_submits(command)) {
            continue;
        }
        uint32_t cluster = add_cluster(script, i);
        if (command->joins_cluster) {
            bool is_described = cluster < script->n_before;
            is_described = read_processes(script, cluster, from, i) || is_described;
            reader->clusters[cluster].config.is_fragment = !is_described;
            unused = UINT32_MAX;
        }
        read_command(script, cluster, command);
    }
    if (unused != UINT32_MAX) {
        uint32_t cluster = add_cluster(script, unused);
        (void)read_processes(script, cluster, from, to);
        reader->clusters[cluster].config.is_fragment = script->commands[unused].joins_cluster;
    }
}

static bool manages_job(const struct config_command *command)
{
    for (uint32_t i = 1; i < command->n; i++) {
        if (strcmp(util_base_name(command->words[i - 1].text), "flink") == 0 &&
            config_is_one_of(command->words[i].text,
                             "list cancel stop savepoint checkpoint info")) {
            return true;
        }
    }
    return false;
}

// Another program may or may not pass its -D arguments on to Flink.
static void read_other_programs(struct script *script)
{
    struct config_reader *reader = script->reader;
    bool has_flink_command = reader->n_clusters > script->n_before || script->has_used_first;
    uint32_t cluster = UINT32_MAX;
    for (uint32_t i = 0; i < script->n_commands; i++) {
        const struct config_command *command = &script->commands[i];
        const struct config_word *first = command->words;
        if (command->program != CONFIG_PROGRAM_OTHER || !command->has_options ||
            manages_job(command) || strchr(first->text, '=') != NULL) {
            continue;
        }
        if (has_flink_command) {
            config_complain(reader, false, first->line, first->column,
                            "the -D arguments of '%.60s' are skipped, because it is not one of "
                            "Flink's commands",
                            first->text);
            continue;
        }
        cluster = cluster == UINT32_MAX ? add_cluster(script, i) : cluster;
        config_command_read(reader, cluster, command,
                            (struct config_block){.path = "", .line = first->line});
        config_unread(reader, cluster, first->line, first->column,
                      "how '%.60s' passes its arguments to Flink", first->text);
    }
}

static bool selects_configuration(const struct config_word *word)
{
    return util_starts_with(word->text, "FLINK_CONF_DIR=") ||
           util_ends_with(word->text, "flink-conf.yaml") ||
           (util_ends_with(word->text, "/config.yaml") &&
            (strstr(word->text, "conf/") != NULL || strstr(word->text, "CONF") != NULL));
}

void config_dynamic_read(struct config_reader *reader, const struct config_text *text)
{
    struct script script = {.reader = reader, .n_before = reader->n_clusters};
    struct config_words split = {0};
    uint32_t capacity = 0;
    reader->has_commands = true;
    config_shell_split(reader, text, &split);
    struct config_words words = config_shell_unwrap(reader, &split);
    for (uint32_t at = 0; at < words.n;) {
        script.commands = config_grow(reader->memory, script.commands, script.n_commands, &capacity,
                                      sizeof(*script.commands));
        struct config_command *command = &script.commands[script.n_commands++];
        *command = config_command_at(&words, at, reader->client);
        reader->file->has_client |=
            config_command_submits(command) || command->program == CONFIG_PROGRAM_ARGUMENTS;
        for (uint32_t i = 0; i < (command->start > 0 ? command->start : command->n); i++) {
            script.edits =
                selects_configuration(&command->words[i]) ? &command->words[i] : script.edits;
        }
        at += command->n;
    }
    uint32_t from = 0;
    for (uint32_t i = 0; i <= script.n_commands; i++) {
        if (i == script.n_commands || script.commands[i].program == CONFIG_PROGRAM_SESSION) {
            read_section(&script, from, i);
            from = i;
        }
    }
    read_other_programs(&script);
    // The quote that lacks its partner may be an earlier one, so any submission can be misread.
    for (uint32_t i = script.n_before; words.open_quote_line != 0 && i < reader->n_clusters; i++) {
        config_unread(reader, i, words.open_quote_line, words.open_quote_column,
                      "the arguments after a quote that is never closed");
    }
    if (reader->n_clusters == 1 && script.n_before == 0) {
        reader->clusters[0].config.name = ""; // an overlay applies to it whatever it submits
    }
}

// --- recognising a script ------------------------------------------------------------------------

bool config_dynamic_properties(const struct config_text *text)
{
    const char *at = text->text;
    while ((at = strstr(at, properties_name)) != NULL) {
        at += sizeof(properties_name) - 1;
        if (*at == '"' || *at == '\'') {
            return true;
        }
    }
    return false;
}

bool config_dynamic_is_env(const struct config_text *text)
{
    for (const char *line = text->text; line != NULL; line = strchr(line, '\n')) {
        line += *line == '\n' ? 1 : 0;
        line += util_starts_with(line, "export ") ? strlen("export ") : 0;
        if (util_starts_with(line, properties_name)) {
            return true;
        }
    }
    return false;
}

uint32_t config_dynamic_known(const struct config_text *text)
{
    uint32_t known = 0;
    for (size_t at = 0; at < text->size; at++) {
        // Where a word begins: behind a blank, "-D" or a quote.
        const char *from = text->text + at;
        bool begins = at == 0 || strchr(CONFIG_BLANKS "D'\"", from[-1]) != NULL;
        size_t left = text->size - at;
        const char *equals = begins ? memchr(from, '=', left < 128 ? left : 128) : NULL;
        char key[128];
        size_t size = equals != NULL ? (size_t)(equals - from) : 0;
        while (size > 0 && strchr(CONFIG_BLANKS "\"", from[size - 1]) != NULL) {
            size--;
        }
        if (size == 0 || size >= sizeof(key)) {
            continue;
        }
        memcpy(key, from, size);
        key[size] = '\0';
        const char *bare =
            util_starts_with(key, CONFIG_DATAPROC_PREFIX) ? strchr(key, ':') + 1 : key;
        known += bare[strcspn(bare, " \t\r\n\"'{}:,")] == '\0' && config_key_is_flink(bare) ? 1 : 0;
    }
    return known;
}
