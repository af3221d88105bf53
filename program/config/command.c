// SPDX-License-Identifier: GPL-3.0-or-later
//
// The arguments of Flink's commands, by the rules of Flink's own parsers. `flink run` stops at its
// first argument that is no option of Flink's, and reads either -D or -yD, never both.
#define _POSIX_C_SOURCE 200809L
#include "config/command.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "util/names.h"

#define FLAG_SIZE 32u
#define KEY_SIZE 160u // longer than any option of Flink

// The options of `flink run` and the session scripts, with and without a value.
#define VALUED_OPTIONS                                                                             \
    "-D -yD -a --arguments -c --class -C --classpath -cm --claimMode -e --executor -j --jarfile "  \
    "-m --jobmanager -p --parallelism -rm --restoreMode -s --fromSavepoint -t --target -z "        \
    "--zookeeperNamespace -py --python -pym --pyModule -pyfs --pyFiles -pyreq --pyRequirements "   \
    "-pyarch --pyArchives -pyexec --pyExecutable -pyclientexec --pyClientExecutable -pypath "      \
    "--pyPythonPath -yat --yarnapplicationType -yid --yarnapplicationId -yj --yarnjar -yjm "       \
    "--yarnjobManagerMemory -ynl --yarnnodeLabel -ynm --yarnname -yqu --yarnqueue -ys "            \
    "--yarnslots -yt --yarnship -ytm --yarntaskManagerMemory -yz --yarnzookeeperNamespace "        \
    "-nm --name -jm --jobManagerMemory"
#define FLAGS                                                                                      \
    "-d --detached -n --allowNonRestoredState -sae --shutdownOnAttachedExit -v --verbose -yd "     \
    "--yarndetached"
// The same for standalone-job, which takes any other option for an argument of the program.
#define JOB_VALUED_OPTIONS                                                                         \
    "-D -j --job-classname -jid --job-id -jars --jars -c --configDir -r --webui-port -h --host "   \
    "-s --fromSavepoint"
#define JOB_FLAGS "-n --allowNonRestoredState start start-foreground"

struct argument {
    const struct config_word *word;
    const char *flag;  // one of VALUED_OPTIONS, or "" for any other word
    const char *value; // of the flag; otherwise the word
    const char *second; // the value in "-D key value", or NULL
    const struct config_word *value_word;
    bool is_for_program; // Flink's parser has stopped before it
    uint32_t next;
    char flag_text[FLAG_SIZE];
};

static bool is_property(const struct argument *argument)
{
    return config_is_one_of(argument->flag, "-D -yD");
}

static bool is_unknown(const char *text)
{
    return text[0] == '$';
}

static bool contains_folded(const char *text, const char *part)
{
    for (; *text != '\0'; text++) {
        if (strncasecmp(text, part, strlen(part)) == 0) {
            return true;
        }
    }
    return false;
}

// Whether a word is a variable that may stand for options. Only its name can tell a JAR.
static bool may_be_options(const char *word)
{
    return is_unknown(word) && !util_ends_with(word, ".jar") &&
           (!contains_folded(word, "jar") || contains_folded(word, "opt") ||
            contains_folded(word, "arg"));
}

static bool stops_at_unknown_argument(const struct config_command *command)
{
    return command->program == CONFIG_PROGRAM_RUN ||
           command->program == CONFIG_PROGRAM_RUN_APPLICATION ||
           command->program == CONFIG_PROGRAM_STANDALONE_JOB;
}

// The length of the flag at the start of "-Dkey=value", "-p8" or "--target=remote".
static size_t flag_size(const char *word)
{
    if (util_starts_with(word, "-yD")) {
        return strlen("-yD");
    }
    if (util_starts_with(word, "-D") ||
        (util_starts_with(word, "-p") && isdigit((unsigned char)word[2]) != 0)) {
        return 2;
    }
    return strcspn(word, "=");
}

// A value may begin with '-', as -1 and -Xrs do, unless it is an option of Flink's.
static bool is_value_at(const struct config_command *command, uint32_t at)
{
    const char *text = at < command->n ? command->words[at].text : "-D";
    char flag[FLAG_SIZE] = "";
    memcpy(flag, text, flag_size(text) < sizeof(flag) ? flag_size(text) : 0);
    return text[0] != '-' ||
           !(config_is_one_of(flag, VALUED_OPTIONS) || config_is_one_of(flag, FLAGS));
}

// Moves to the next argument; `argument` starts zeroed. Returns false after the last.
static bool next_argument(const struct config_command *command, struct argument *argument)
{
    bool is_first = argument->word == NULL;
    bool is_job = command->program == CONFIG_PROGRAM_STANDALONE_JOB;
    if (!is_first && argument->flag[0] == '\0' && stops_at_unknown_argument(command) &&
        !config_is_one_of(argument->value, is_job ? JOB_FLAGS : FLAGS) &&
        !may_be_options(argument->value)) {
        argument->is_for_program = true;
    }
    uint32_t at = is_first ? command->start : argument->next;
    if (at >= command->n) {
        return false;
    }
    const char *text = command->words[at].text;
    size_t size = flag_size(text);
    size = size < sizeof(argument->flag_text) ? size : 0;
    memcpy(argument->flag_text, text, size);
    argument->flag_text[size] = '\0';
    argument->word = argument->value_word = &command->words[at];
    argument->flag =
        config_is_one_of(argument->flag_text, is_job ? JOB_VALUED_OPTIONS : VALUED_OPTIONS)
            ? argument->flag_text
            : "";
    argument->value = text;
    argument->second = NULL;
    if (argument->flag[0] != '\0' && text[size] != '\0') {
        argument->value = text + size + (text[size] == '=' ? 1 : 0);
    } else if (argument->flag[0] != '\0' && is_value_at(command, at + 1)) {
        argument->value_word = &command->words[++at];
        argument->value = argument->value_word->text;
        if (is_property(argument) && strpbrk(argument->value, "=$") == NULL &&
            is_value_at(command, at + 1)) {
            argument->second = command->words[++at].text;
        }
    }
    argument->next = at + 1;
    return true;
}

// The value of `key` if the argument is a property that sets it, otherwise NULL.
static const char *property_value(const struct argument *argument, const char *key)
{
    size_t size = strlen(key);
    if (!is_property(argument) || strcspn(argument->value, "=") != size ||
        strncmp(argument->value, key, size) != 0) {
        return NULL;
    }
    if (argument->value[size] == '=') {
        return argument->value + size + 1;
    }
    return argument->second != NULL ? argument->second : "true";
}

static bool sets_flink_key(const struct argument *argument)
{
    char key[KEY_SIZE] = "";
    size_t size = strcspn(argument->value, "=");
    memcpy(key, argument->value, size < sizeof(key) ? size : 0);
    return is_property(argument) && config_key_is_flink(key);
}

// --- the program ---------------------------------------------------------------------------------

static enum config_program program_at(const struct config_word *words, uint32_t i)
{
    const char *name = util_base_name(words[i].text);
    const char *before = i > 0 ? util_base_name(words[i - 1].text) : "";
    if (strcmp(name, "run-application") == 0) {
        return CONFIG_PROGRAM_RUN_APPLICATION;
    }
    if (strcmp(name, "run") == 0 && (config_is_one_of(before, "flink flink.sh") ||
                                     (is_unknown(before) && contains_folded(before, "flink")))) {
        return CONFIG_PROGRAM_RUN;
    }
    if (config_is_one_of(name, "yarn-session.sh kubernetes-session.sh")) {
        return CONFIG_PROGRAM_SESSION;
    }
    // The image's entrypoint takes these words, but they are also common names of containers.
    bool follows_image =
        i == 0 || util_ends_with(before, "entrypoint.sh") ||
        ((contains_folded(before, "flink") || contains_folded(before, "image")) &&
         before[0] != '-' && (i < 2 || !config_is_one_of(words[i - 2].text, "--name --network")));
    static const struct {
        const char *word, *script;
        enum config_program program;
    } processes[] = {{"standalone-job", "standalone-job.sh", CONFIG_PROGRAM_STANDALONE_JOB},
                     {"jobmanager", "jobmanager.sh", CONFIG_PROGRAM_JOBMANAGER},
                     {"taskmanager", "taskmanager.sh", CONFIG_PROGRAM_TASKMANAGER},
                     {"sql-client", "sql-client.sh", CONFIG_PROGRAM_SQL_CLIENT}};
    for (size_t k = 0; k < sizeof(processes) / sizeof(processes[0]); k++) {
        if (strcmp(name, processes[k].script) == 0 ||
            (follows_image && strcmp(name, processes[k].word) == 0)) {
            return processes[k].program;
        }
    }
    return CONFIG_PROGRAM_OTHER;
}

static void find_program(struct config_command *command)
{
    if (util_starts_with(command->words[0].text, "-D") ||
        config_is_one_of(command->words[0].text, "-yD -t --target")) {
        command->program = CONFIG_PROGRAM_ARGUMENTS;
        return;
    }
    for (uint32_t i = 0; i < command->n && command->program == CONFIG_PROGRAM_OTHER; i++) {
        command->program =
            command->words[i].is_assignment ? CONFIG_PROGRAM_OTHER : program_at(command->words, i);
        command->start = command->program != CONFIG_PROGRAM_OTHER ? i + 1 : 0;
    }
}

// Flink prefers -t or a configured target to its YARN options, and those to -m. A property
// overrides -t. Of a repeated flag, the first counts.
static void find_target(struct config_command *command, struct config_client client)
{
    struct argument generic = {.value = client.target};
    struct argument yarn = {0};
    const char *property = NULL;
    if (client.has_yarn_id && command->program == CONFIG_PROGRAM_RUN) {
        yarn = (struct argument){.value_word = command->words, .value = "yarn-session"};
    }
    for (struct argument at = {0}; next_argument(command, &at) && !at.is_for_program;) {
        bool is_address = config_is_one_of(at.flag, "-m --jobmanager");
        if (config_is_one_of(at.flag, "-t --target -e --executor") && generic.word == NULL) {
            generic = at;
        } else if (config_is_one_of(at.flag, "-yid --yarnapplicationId")) {
            yarn = (struct argument){.value_word = at.value_word, .value = "yarn-session"};
        } else if (is_address && strcmp(at.value, "yarn-cluster") == 0 && yarn.value == NULL) {
            yarn = (struct argument){.value_word = at.value_word, .value = "yarn-per-job"};
        } else if (strcmp(at.flag, "-D") == 0 && property_value(&at, CONFIG_TARGET) != NULL) {
            property = property_value(&at, CONFIG_TARGET);
        }
    }
    command->has_configured_target = client.target != NULL;
    command->uses_yarn_options = generic.value == NULL && yarn.value != NULL;
    const struct argument *chosen = command->uses_yarn_options ? &yarn : &generic;
    if (property != NULL && !command->uses_yarn_options) {
        command->target = property;
    } else if (chosen->value != NULL) {
        command->target = chosen->value;
        command->target_word = chosen->value_word;
    } else if (command->program == CONFIG_PROGRAM_RUN) {
        command->target = "remote";
        command->target_word = &command->words[command->start - 1];
    }
}

static void find_name_and_options(struct config_command *command)
{
    static const char *const keys[] = {"pipeline.name", "kubernetes.cluster-id",
                                       "yarn.application.name"};
    size_t rank = 0;
    for (struct argument at = {0}; next_argument(command, &at);) {
        command->has_options = command->has_options || sets_flink_key(&at);
        if (at.is_for_program) {
            continue;
        }
        bool is_file = at.flag[0] == '\0' ? util_ends_with(at.value, ".jar")
                                          : config_is_one_of(at.flag, "-py --python");
        command->has_jar =
            command->has_jar || (at.flag[0] == '\0' && at.value[0] != '-' &&
                                 !may_be_options(at.value) && config_command_submits(command));
        command->name = is_file && rank == 0 ? util_base_name(at.value) : command->name;
        // The ID of a running cluster is the same for all of its jobs.
        size_t n_keys = command->joins_cluster ? 1 : sizeof(keys) / sizeof(keys[0]);
        for (size_t i = rank; i < n_keys; i++) {
            const char *value = i == 2 && config_is_one_of(at.flag, "-ynm --yarnname -nm --name")
                                    ? at.value
                                    : property_value(&at, keys[i]);
            if (value != NULL && strpbrk(value, "$/#") == NULL) {
                command->name = value;
                rank = i + 1;
            }
        }
    }
}

struct config_command config_command_at(const struct config_words *words, uint32_t from,
                                        struct config_client client)
{
    struct config_command command = {.words = words->items + from, .target = "", .name = ""};
    while (from + command.n < words->n && command.words[command.n++].end_line == 0) {
    }
    find_program(&command);
    if (command.program == CONFIG_PROGRAM_SESSION) {
        command.target_word = &command.words[command.start - 1];
        command.target = util_ends_with(command.target_word->text, "yarn-session.sh")
                             ? "yarn-session"
                             : "kubernetes-session";
    } else if (command.program != CONFIG_PROGRAM_OTHER &&
               config_command_role(&command) == CONFIG_ALL) {
        find_target(&command, client);
        command.joins_cluster =
            strcmp(command.target, "remote") == 0 || util_ends_with(command.target, "-session") ||
            (command.program == CONFIG_PROGRAM_SQL_CLIENT && command.target[0] == '\0');
    }
    find_name_and_options(&command);
    return command;
}

bool config_command_submits(const struct config_command *command)
{
    return command->program == CONFIG_PROGRAM_RUN ||
           command->program == CONFIG_PROGRAM_RUN_APPLICATION ||
           command->program == CONFIG_PROGRAM_SQL_CLIENT;
}

enum config_role config_command_role(const struct config_command *command)
{
    bool is_master = command->program == CONFIG_PROGRAM_JOBMANAGER ||
                     command->program == CONFIG_PROGRAM_STANDALONE_JOB;
    return is_master                                        ? CONFIG_MASTER
           : command->program == CONFIG_PROGRAM_TASKMANAGER ? CONFIG_WORKERS
                                                            : CONFIG_ALL;
}

// --- its options ---------------------------------------------------------------------------------

static struct config_setting setting_at(const struct config_word *word, uint32_t block,
                                        const char *key, const char *value)
{
    return (struct config_setting){
        .key = key, .value = value, .line = word->line, .column = word->column, .block = block};
}

// Why Flink ignores a property, or NULL.
static const char *why_ignored(const struct config_command *command,
                               const struct argument *argument)
{
    bool is_yarn = strcmp(argument->flag, "-yD") == 0;
    if (argument->is_for_program) {
        return command->has_jar ? "it comes after the JAR; move it before the JAR"
                                : "it comes after an argument of the program; move it before them";
    }
    if (!config_command_submits(command) || is_yarn == command->uses_yarn_options) {
        return NULL;
    }
    if (is_yarn && command->has_configured_target) {
        return "the configuration sets " CONFIG_TARGET ", which disables -yD; write -D";
    }
    return is_yarn ? "-yD works only with -m yarn-cluster or -yid, and without -t; write -D"
                   : "-D does not work with -m yarn-cluster or a YARN application ID; write -yD, "
                     "or use -t";
}

static void read_property(struct config_reader *reader, uint32_t cluster, uint32_t block,
                          const struct config_command *command, const struct argument *argument)
{
    const struct config_word *word = argument->value_word;
    size_t size = strcspn(argument->value, "=");
    const char *key = scenario_copy(reader->memory, argument->value, size);
    const char *reason = config_ignores_jvm_option(&reader->clusters[cluster].blocks[block], key)
                             ? "start scripts read JVM options only from config.yaml; move it there"
                             : why_ignored(command, argument);
    if (reason != NULL && config_key_is_flink(key)) {
        config_complain(reader, false, word->line, word->column,
                        "Flink ignores '%.100s', because %s", key, reason);
    } else if (reason == NULL && is_unknown(key)) {
        config_unread(reader, cluster, word->line, word->column, "the value of %.64s", key);
    } else if (reason == NULL && size > 0 && key[0] != '-') {
        struct config_setting setting = setting_at(word, block, key, property_value(argument, key));
        config_setting_add(reader, cluster, &setting);
    }
}

// An option with flags of its own, of which the first counts. A number gets `unit`.
static void read_flag(struct config_reader *reader, uint32_t cluster, uint32_t block,
                      const struct config_command *command, const char *flags, const char *key,
                      const char *unit)
{
    for (struct argument at = {0}; next_argument(command, &at) && !at.is_for_program;) {
        if (config_is_one_of(at.flag, flags)) {
            struct config_setting setting =
                setting_at(at.word, block, key,
                           scenario_print(reader->memory, "%s%s", at.value,
                                          config_count(at.value, 0) != 0 ? unit : ""));
            setting.field = scenario_copy_text(reader->memory, at.flag);
            config_setting_add(reader, cluster, &setting);
            return;
        }
    }
}

// The index of the first argument after the action of a start script.
static uint32_t after_action(const struct config_command *command)
{
    bool has_action =
        command->start < command->n &&
        config_is_one_of(command->words[command->start].text, "start start-foreground");
    return command->start + (has_action ? 1 : 0);
}

// jobmanager.sh takes its first two arguments for a host and a port, up to a separate -D.
static void check_host_and_port(struct config_reader *reader, const struct config_command *command)
{
    uint32_t first = after_action(command);
    for (uint32_t i = first; i < first + 2 && i < command->n; i++) {
        const struct config_word *word = &command->words[i];
        if (strcmp(word->text, "-D") == 0 || is_unknown(word->text)) {
            return;
        }
        if (util_starts_with(word->text, "-D")) {
            config_complain(reader, true, word->line, word->column,
                            "jobmanager.sh takes this argument for the JobManager's %s; write -D "
                            "and key=value as two arguments",
                            i == first ? "host" : "port");
            return;
        }
    }
}

// Spellings of a property that stop a command.
static void check_spelling(struct config_reader *reader, const struct config_command *command,
                           const struct argument *argument)
{
    const struct config_word *word = argument->word;
    if (argument->second != NULL && config_command_role(command) != CONFIG_ALL) {
        config_complain(reader, true, word->line, word->column,
                        "a start script rejects a key and a value in two arguments; write "
                        "-D key=value");
    } else if (command->program != CONFIG_PROGRAM_OTHER && !argument->is_for_program &&
               word != argument->value_word && argument->second == NULL &&
               strpbrk(argument->value, "=$") == NULL) {
        config_complain(reader, true, word->line, word->column,
                        "Flink rejects this option, because it has no value; write key=value");
    } else if (config_command_submits(command) && !argument->is_for_program &&
               util_starts_with(word->text, "-yD") && word == argument->value_word) {
        config_complain(reader, true, word->line, word->column,
                        "Flink takes this argument for the JAR; write -yD and key=value as two "
                        "arguments");
    }
}

// Where Flink's parser certainly reads further options; NULL if it does so anywhere.
static const char *position_of(struct config_reader *reader, const struct config_command *command)
{
    if (command->program == CONFIG_PROGRAM_JOBMANAGER) {
        return "at the end of the command";
    }
    bool is_before_jar = command->has_jar;
    for (struct argument at = {0}; next_argument(command, &at) && !at.is_for_program;) {
        is_before_jar = is_before_jar && !config_is_one_of(at.flag, "-j --jarfile -py --python");
    }
    if (!stops_at_unknown_argument(command)) {
        return NULL;
    }
    return is_before_jar
               ? "before the JAR"
               : scenario_print(reader->memory, "directly after %s",
                                util_base_name(command->words[after_action(command) - 1].text));
}

static void follow_target(struct config_reader *reader, uint32_t cluster, uint32_t block,
                          const struct config_command *command)
{
    struct config_cluster *to = &reader->clusters[cluster];
    const struct config_word *word = command->target_word;
    if (command->program == CONFIG_PROGRAM_RUN_APPLICATION ||
        command->program == CONFIG_PROGRAM_STANDALONE_JOB) {
        to->config.mode = CONFIG_MODE_APPLICATION;
    } else if (command->joins_cluster && to->config.mode == CONFIG_MODE_UNKNOWN) {
        to->config.mode = CONFIG_MODE_SESSION;
    }
    if (is_unknown(command->target) && command->program == CONFIG_PROGRAM_RUN) {
        // The job may go to a running cluster, which ignores most options.
        to->blocks[block].writable = false;
        word = word != NULL ? word : command->words;
        config_unread(reader, cluster, word->line, word->column, "the target %.64s",
                      command->target);
    } else if (word != NULL && (!command->joins_cluster ||
                                config_find(&to->config, CONFIG_ALL, CONFIG_TARGET) == NULL)) {
        struct config_setting setting = setting_at(word, block, CONFIG_TARGET, command->target);
        config_setting_add(reader, cluster, &setting);
    }
}

void config_command_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_command *command, struct config_block place)
{
    place.wrapper = CONFIG_WRAPPER_DYNAMIC;
    place.style = command->uses_yarn_options                      ? CONFIG_STYLE_YARN
                  : command->program == CONFIG_PROGRAM_JOBMANAGER ? CONFIG_STYLE_SPACED
                                                                  : CONFIG_STYLE_DYNAMIC;
    // The arguments of a container pass through the entrypoint of its image.
    place.is_unprinted |= config_command_role(command) != CONFIG_ALL &&
                          !util_ends_with(command->words[command->start - 1].text, ".sh");
    place.of_job = command->joins_cluster && place.role != CONFIG_CLIENT;
    place.position = position_of(reader, command);
    if (command->program == CONFIG_PROGRAM_JOBMANAGER) {
        check_host_and_port(reader, command);
    }
    uint32_t block = config_block_add(reader, cluster, &place);
    follow_target(reader, cluster, block, command);
    // A property overrides the flag for memory, but not the flag for parallelism.
    if (command->uses_yarn_options || command->program == CONFIG_PROGRAM_SESSION) {
        read_flag(reader, cluster, block, command,
                  command->uses_yarn_options ? "-yjm --yarnjobManagerMemory"
                                             : "-jm --jobManagerMemory",
                  "jobmanager.memory.process.size", "m");
    }
    for (struct argument at = {0}; next_argument(command, &at);) {
        reader->visits++;
        if (is_property(&at)) {
            check_spelling(reader, command, &at);
            read_property(reader, cluster, block, command, &at);
        } else if (at.flag[0] == '\0' && !at.is_for_program && may_be_options(at.value) &&
                   command->program != CONFIG_PROGRAM_OTHER) {
            config_unread(reader, cluster, at.word->line, at.word->column, "the value of %.64s",
                          at.value);
        }
    }
    if (config_command_submits(command)) {
        read_flag(reader, cluster, block, command, "-p --parallelism", "parallelism.default", "");
    } else if (command->program == CONFIG_PROGRAM_STANDALONE_JOB) {
        read_flag(reader, cluster, block, command, "-jid --job-id", CONFIG_JOB_ID, "");
    }
}
