// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a file is, and the clusters that it describes.
#define _POSIX_C_SOURCE 200809L
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "config/command.h"
#include "util/date.h"
#include "util/decode.h"
#include "util/input/input.h"
#include "util/names.h"

#define DATE "dddd-dd-dd"
#define WHERE                                                                                      \
    "Expected conf/config.yaml, a FlinkDeployment with spec.flinkConfiguration, a ConfigMap, "     \
    "or the response of /jobmanager/config"
#define SHELL_UNREAD                                                                               \
    "this is a shell script, and Recoup has read no options from it. It reads only Flink's own "   \
    "commands, FLINK_PROPERTIES and JSON. Save the options as key=value lines, or read the "       \
    "running cluster with --config URL"

static struct config_text whole(const struct config_file *file)
{
    return (struct config_text){file->text, file->size, 1, 0, true};
}

// --- plain files ---------------------------------------------------------------------------------

static void read_lines(struct config_reader *reader)
{
    struct config_text text = whole(reader->file);
    uint32_t cluster = config_cluster_add(reader, "", 1);
    struct config_block block = {.wrapper = CONFIG_WRAPPER_LINES,
                                 .style = CONFIG_STYLE_LINES,
                                 .path = "",
                                 .line = 1,
                                 .writable = true};
    config_lines_read(reader, cluster, config_block_add(reader, cluster, &block), &text);
}

static void read_dynamic(struct config_reader *reader)
{
    struct config_text text = whole(reader->file);
    const char *name = util_base_name(reader->file->path);
    if (util_ends_with(name, ".env") && reader->n_clusters == 0 && config_env_read(reader)) {
        return;
    }
    bool is_terraform = util_ends_with(name, ".tf");
    bool has_command = config_mentions_command(text.text, text.size);
    bool has_pairs = (is_terraform || !has_command) && config_pairs_read(reader);
    if (!is_terraform || (has_command && !has_pairs)) {
        config_dynamic_read(reader, &text);
    }
}

// --- what it is ----------------------------------------------------------------------------------

// "flink-conf.yaml", "flink-conf-production.yaml", but no "flink-configmap.yaml".
static bool has_lines_name(const char *path)
{
    const char *name = util_base_name(path);
    static const char start[] = "flink-conf";
    return util_starts_with(name, start) && strcspn(name + strlen(start), ".-_") == 0;
}

// Whether a file that is not YAML, or is YAML only by accident, is a script with options.
static bool read_script(struct config_reader *reader, const struct config_document *document)
{
    const struct config_file *file = reader->file;
    const struct config_node *root = document != NULL ? &document->nodes[document->root] : NULL;
    bool is_command = root == NULL || root->kind == CONFIG_NODE_SCALAR ||
                      (root->kind == CONFIG_NODE_MAP && root->n > 0 &&
                       strchr(document->nodes[root->items[0]].text, ' ') != NULL);
    if (!is_command || config_manifest_style(reader) == CONFIG_STYLE_JSON ||
        util_ends_with(file->path, ".yaml") || util_ends_with(file->path, ".yml")) {
        return false;
    }
    if (config_sql_read(reader) || config_dataproc_read(reader)) {
        return true;
    }
    struct config_text text = whole(file);
    bool has_json = config_inner_json_read(reader);
    if (has_json && config_dynamic_known(&text) > 0 && reader->n_errors == 0) {
        read_dynamic(reader);
    }
    return has_json;
}

// A script may also be valid YAML, and its commands need not have any option.
static bool is_submission_script(const struct config_reader *reader)
{
    const struct config_file *file = reader->file;
    // Without options, these scripts say something only above another layer.
    bool starts_process = reader->is_layer && (strstr(file->text, "manager.sh") != NULL ||
                                               strstr(file->text, "standalone-job.sh") != NULL);
    return (util_starts_with(file->text, "#!") || util_starts_with(file->text, "flink run") ||
            util_ends_with(file->path, ".sh")) &&
           (starts_process || config_mentions_command(file->text, file->size));
}

static bool is_python(const struct config_file *file)
{
    const char *interpreter = strstr(file->text, "python");
    return util_ends_with(file->path, ".py") ||
           (util_starts_with(file->text, "#!") && interpreter != NULL &&
            interpreter < file->text + strcspn(file->text, "\n"));
}

// Whether a file may describe pods, as charts do. Others may as well be for YARN.
static enum config_hint hint_of_words(const struct config_file *file)
{
    const char *marks = "image|eplica|ubernetes|k8s|flinkConfiguration|apiVersion|amespace";
    if (config_mentions(file->text, file->size, marks) ||
        strstr(util_base_name(file->path), "values") != NULL) {
        return CONFIG_HINT_WORDS;
    }
    return config_mentions(file->text, file->size, "flinkVersion") ? CONFIG_HINT_VERSION
                                                                   : CONFIG_HINT_NONE;
}

const uint32_t *config_line_starts(struct scenario_memory *memory, const char *text, size_t size,
                                   uint32_t *n_lines)
{
    size_t n = 1;
    for (size_t i = 0; i < size; i++) {
        n += text[i] == '\n' ? 1 : 0;
    }
    uint32_t *starts = scenario_allocate_array(memory, n, sizeof(*starts));
    *n_lines = 1;
    for (size_t i = 0; i < size; i++) {
        if (text[i] == '\n') {
            starts[(*n_lines)++] = (uint32_t)i + 1;
        }
    }
    return starts;
}

static void read_invalid_as_lines(struct config_reader *reader, const char *fault, uint32_t line,
                                  uint32_t column)
{
    if (config_is_shell(reader->file)) {
        config_complain(reader, false, 1, 1,
                        "this is a shell script; Recoup reads only its 'key: value' lines, as "
                        "flink-conf.yaml");
    } else {
        config_complain(reader, false, line, column,
                        "this is not valid YAML (%s), so it is read as flink-conf.yaml", fault);
    }
    read_lines(reader);
}

static void reject_invalid(struct config_reader *reader, const char *fault, uint32_t line,
                           uint32_t column)
{
    if (config_is_shell(reader->file)) {
        config_complain(reader, true, 1, 1, SHELL_UNREAD);
    } else {
        config_complain(reader, true, line, column, "this is not valid YAML: %s", fault);
    }
}

static void read_any(struct config_reader *reader)
{
    struct config_text text = whole(reader->file);
    const char *fault = NULL;
    uint32_t line = 0;
    uint32_t column = 0;
    uint32_t known = 0;
    uint32_t other = 0;
    // Its comments may look like any other format.
    if (config_is_sql(reader->file) && config_sql_read(reader)) {
        return;
    }
    config_lines_known(&text, &known, &other);
    if (has_lines_name(reader->file->path) && (known != 0 || other == 0)) {
        read_lines(reader);
        return;
    }
    struct config_document *document =
        config_documents(reader->memory, &text, &fault, &line, &column);
    if (known == 0 && read_script(reader, document)) {
        return;
    }
    bool words = document != NULL && document->nodes[document->root].kind == CONFIG_NODE_SCALAR;
    bool properties =
        config_dynamic_properties(&text) &&
        (document == NULL || words || known == 0 || config_dynamic_is_env(&text));
    if (properties || is_submission_script(reader) ||
        ((fault != NULL || words) && config_dynamic_known(&text) > known)) {
        read_dynamic(reader);
    } else if (fault != NULL && known > other &&
               !util_ends_with(util_base_name(reader->file->path), "config.yaml")) {
        read_invalid_as_lines(reader, fault, line, column);
    } else if (fault != NULL) {
        reader->file->is_foreign = known == 0;
        reject_invalid(reader, fault, line, column);
    } else if (document == NULL) {
        read_lines(reader); // nothing but comments: every key has Flink's default
    } else {
        config_objects_read(reader, document);
    }
}

// --- accepted findings ---------------------------------------------------------------------------

// A word of letters, digits and '-' at *at, which moves on behind it and the blanks that follow.
static const char *word_take(struct scenario_memory *memory, const char **at)
{
    size_t size = strcspn(*at, " ,\r\n");
    const char *word = scenario_copy(memory, *at, size);
    *at += size + strspn(*at + size, " ,\r");
    return word;
}

// In `form`, d stands for any digit.
static bool starts_like(const char *text, const char *form)
{
    while (*form != '\0' && (*form == 'd' ? *text >= '0' && *text <= '9' : *text == *form)) {
        text++, form++;
    }
    return *form == '\0';
}

// "recoup: allow RULE until 2027-03-01, reason", in a comment. False: it is something else.
static bool allowance_read(struct scenario_memory *memory, const char *at, const char *end,
                           uint32_t line, struct config_allowance *out)
{
    static const char mark[] = "recoup:";
    static const char verb[] = "allow ";
    static const char limit[sizeof(verb)] = "limit ";
    at += strspn(at, "#-/* ");
    if (at >= end || !util_starts_with(at, mark)) {
        return false;
    }
    at += sizeof(mark) - 1;
    at += strspn(at, " ");
    const bool is_limit = util_starts_with(at, limit);
    if (!is_limit && !util_starts_with(at, verb)) {
        return false;
    }
    at += sizeof(verb) - 1;
    *out = (struct config_allowance){.until = "", .reason = "", .line = line, .is_limit = is_limit};
    out->rule = word_take(memory, &at);
    if (util_starts_with(at, "until ")) {
        at += strlen("until ");
        out->until = word_take(memory, &at);
    }
    at = at < end ? at : end;
    while (end > at && (end[-1] == '\r' || end[-1] == ' ')) {
        end--;
    }
    out->reason = scenario_copy(memory, at, (size_t)(end - at));
    return true;
}

// The cluster that a line belongs to: the last one that begins at or above it, else the first.
static struct config *config_at(struct config *configs, uint32_t n, uint32_t line)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < n; i++) {
        bool nearer = configs[i].line <= line &&
                      (configs[found].line > line || configs[i].line > configs[found].line);
        found = nearer ? i : found;
    }
    return &configs[found];
}

#define ALLOWANCES_MAX 256u

// The first of a pair of characters between `at` and `end`, or NULL.
static const char *find_pair(const char *at, const char *end, const char *pair)
{
    while (at + 1 < end && (at[0] != pair[0] || at[1] != pair[1])) {
        at++;
    }
    return at + 1 < end ? at : NULL;
}

// The comment in the line from `at` to *end, or NULL. If it closes earlier, *end is moved.
static const char *find_comment(const char *at, const char **end, bool is_sql)
{
    const char *dashes = is_sql ? find_pair(at, *end, "--") : NULL;
    const char *block = is_sql ? find_pair(at, dashes != NULL ? dashes : *end, "/*") : NULL;
    if (block != NULL) {
        const char *closing = find_pair(block + 2, *end, "*/");
        *end = closing != NULL ? closing : *end;
        return block;
    }
    return dashes != NULL ? dashes : memchr(at, '#', (size_t)(*end - at));
}

// Without a reader, a wrong date counts as a missing one.
static void read_allowances(struct config_reader *reader, struct scenario_memory *memory,
                            const struct config_include *file, struct config *configs, uint32_t n)
{
    const bool is_sql = reader != NULL && configs[0].script.text != NULL;
    uint32_t line = 1;
    for (const char *at = file->text, *stop; at < file->text + file->size; at = stop + 1, line++) {
        const char *end = stop = at + strcspn(at, "\n");
        const char *comment = find_comment(at, &end, is_sql);
        struct config_allowance allowance;
        if (comment == NULL || !allowance_read(memory, comment, end, line, &allowance)) {
            continue;
        }
        if (allowance.is_limit && strcasecmp(allowance.rule, CONFIG_LIMITED_RULE) != 0) {
            if (reader != NULL) {
                config_complain(reader, false, line, 1,
                                "only " CONFIG_LIMITED_RULE " can be limited, so this comment "
                                "suppresses nothing; write 'allow' instead");
            }
            continue;
        }
        struct util_date date;
        bool is_date = starts_like(allowance.until, DATE) &&
                       strlen(allowance.until) == strlen(DATE) &&
                       util_date_read(allowance.until, &date);
        if (!is_date && allowance.until[0] != '\0' && reader != NULL) {
            config_complain(reader, false, line, 1,
                            "'%.40s' is not a date such as 2027-03-01, so this comment suppresses "
                            "nothing",
                            allowance.until);
            continue;
        }
        allowance.until = is_date ? allowance.until : "";
        allowance.path = file->path;
        struct config *config = config_at(configs, n, line);
        struct config_allowance *list =
            scenario_allocate_array(memory, config->n_allowances + 1, sizeof(*list));
        if (config->n_allowances != 0) {
            memcpy(list, config->allowances, config->n_allowances * sizeof(*list));
        }
        list[config->n_allowances] = allowance;
        config->allowances = list;
        config->n_allowances += config->n_allowances < ALLOWANCES_MAX ? 1 : 0;
    }
}

bool config_allowance_holds(const struct config_allowance *comment, const char *today)
{
    return comment->until[0] != '\0' && comment->reason[0] != '\0' &&
           (today == NULL || strcmp(comment->until, today) >= 0);
}

const struct config_allowance *config_find_limit(const struct config *config, const char *today)
{
    for (uint32_t i = 0; config != NULL && i < config->n_allowances; i++) {
        if (config->allowances[i].is_limit &&
            config_allowance_holds(&config->allowances[i], today)) {
            return &config->allowances[i];
        }
    }
    return NULL;
}

bool config_allows(const struct config *config, const char *rule, const char *today)
{
    for (uint32_t i = 0; i < config->n_allowances; i++) {
        if (strcasecmp(config->allowances[i].rule, rule) == 0 &&
            config_allowance_holds(&config->allowances[i], today)) {
            return true;
        }
    }
    return false;
}

void config_add_allowances(struct config *config, struct scenario_memory *memory, const char *path,
                           const char *text, size_t size)
{
    read_allowances(NULL, memory, &(struct config_include){path, text, size, NULL}, config, 1);
}

// --- the result ----------------------------------------------------------------------------------

// Whether a setting is about a cluster. What the operator alone reads is about itself, unless it
// stands in a deployment.
static bool is_of_cluster(const struct config *config, const struct config_setting *setting)
{
    return config_key_is_flink(setting->key) &&
           (!util_starts_with(setting->key, "kubernetes.operator.") ||
            config->blocks[setting->block].wrapper == CONFIG_WRAPPER_DEPLOYMENT);
}

static bool any_is_flink(const struct config_reader *reader)
{
    uint32_t settings = 0;
    bool script = false;
    for (uint32_t i = 0; i < reader->n_clusters; i++) {
        const struct config *config = &reader->clusters[i].config;
        script = script ||
                 (config->n_blocks == 1 && config->blocks[0].wrapper == CONFIG_WRAPPER_DYNAMIC &&
                  !config_block_is_command(&config->blocks[0]));
        for (uint32_t k = 0; k < config->n_settings; k++, settings++) {
            if (is_of_cluster(config, &config->settings[k])) {
                return true;
            }
        }
    }
    return settings == 0 && reader->n_clusters != 0 && !script;
}

// What the settings themselves say about the cluster, where the file around them is silent.
static void complete(struct config *config)
{
    const struct config_setting *target = config_find(config, CONFIG_MASTER, "execution.target");
    const struct config_setting *replicas =
        config_find(config, CONFIG_MASTER, "kubernetes.jobmanager.replicas");
    const char *text = target != NULL ? target->value : "";
    if (config->mode == CONFIG_MODE_UNKNOWN) {
        // A cluster of one job is the application mode's older sister.
        bool own = strstr(text, "application") != NULL || strstr(text, "per-job") != NULL;
        config->mode = own                               ? CONFIG_MODE_APPLICATION
                       : strstr(text, "session") != NULL ? CONFIG_MODE_SESSION
                                                         : CONFIG_MODE_UNKNOWN;
    }
    if (strcmp(text, "local") == 0) {
        config->restart = (struct config_restart){
            .kind = CONFIG_RESTART_NEVER,
            .file = config->blocks[target->block].file,
            .line = target->line,
            .reason = "The target local runs the JobManager inside the client",
            .remedy = "Submit the job to a cluster."};
    }
    if (config->masters == 0 && replicas != NULL) {
        config->masters = config_count(replicas->value, 0);
        config->masters_place = config_place_of(config, replicas);
    }
}

static void release_from_options(struct config_reader *reader, struct config *config)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const bool is_image = config_is_one_of(
            setting->key, "kubernetes.container.image.ref kubernetes.container.image");
        struct config_release release =
            is_image ? config_release_of_image(reader, setting->value, CONFIG_IMAGE_ORIGIN)
                     : config_release_of_jar(reader, setting->key, setting->value);
        release.option_value = setting->value;
        // The options of a running cluster do not contradict a later overlay.
        if (config->blocks[setting->block].wrapper == CONFIG_WRAPPER_ANSWER) {
            release.weight = CONFIG_RELEASE_GUESS;
        }
        if (!setting->overridden && (is_image || release.text[0] != '\0')) {
            config_release_add(reader, config, release, setting->line);
        }
    }
    config_settle_release(config);
}

// config.sh joins the default and the other JVM options, and removes a double quote from either
// end of the result. The shell then fails on the remaining quote.
static void check_jvm_quotes(struct config_reader *reader, struct config *config)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const struct config_block *block = &config->blocks[setting->block];
        bool loses_quote =
            config_is_one_of(setting->key, "env.java.opts.jobmanager env.java.opts.all")
                ? util_ends_with(setting->value, "\"")
                : config_is_one_of(setting->key,
                                   "env.java.default-opts.jobmanager env.java.default-opts.all") &&
                      setting->value[0] == '"';
        if (loses_quote && !setting->overridden && block->wrapper != CONFIG_WRAPPER_DYNAMIC &&
            block->wrapper != CONFIG_WRAPPER_ANSWER && !block->is_included &&
            !config_is_for_yarn(config)) {
            config->loses_jvm_options = true;
            config_complain(reader, false, setting->line, setting->column,
                            "the start scripts of Flink 1.20 and later remove one quote of '%s', "
                            "and the JobManager then gets no JVM options, not even -Xrs; remove "
                            "the double quotes",
                            setting->key);
        }
    }
}

// Whether an earlier configuration has the name of this one, for example in another namespace.
static bool has_namesake(const struct config *configs, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++) {
        if (strcmp(configs[i].name, configs[index].name) == 0) {
            return true;
        }
    }
    return false;
}

static void publish(struct config_reader *reader)
{
    struct config *configs =
        scenario_allocate_array(reader->memory, reader->n_clusters + 1, sizeof(*configs));
    for (uint32_t i = 0; i < reader->n_clusters; i++) {
        configs[i] = reader->clusters[i].config;
        configs[i].path = reader->file->path;
        if (configs[i].unread_sql.place.line == 0) {
            // Of several submissions, each needs only its own scripts.
            const struct config_needed_script *own = configs[i].unread_sql.scripts;
            configs[i].unread_sql = reader->unread_sql;
            if (own != NULL && reader->n_clusters > 1) {
                configs[i].unread_sql.scripts = own;
            }
        }
        configs[i].is_unnamed = configs[i].name[0] == '\0';
        config_mark_equal_processes(reader->memory, &configs[i], reader->clusters[i].blocks);
        configs[i].masters_place.path = reader->file->path;
        complete(&configs[i]);
        check_jvm_quotes(reader, &configs[i]);
        release_from_options(reader, &configs[i]);
        if (configs[i].name[0] == '\0' && reader->n_clusters > 1) {
            configs[i].name = scenario_print(reader->memory, "%u", (unsigned)i + 1);
        }
        const char *name = configs[i].name;
        // A third of the same name gets its position, so that finding a free name stays cheap.
        for (unsigned n = 2; has_namesake(configs, i); n = n > i ? n + 1 : i + 1) {
            configs[i].name = scenario_print(reader->memory, "%s-%u", name, n);
        }
    }
    // The processes of the clusters of a `whole` can be in any order, so all share the comments.
    // So do the jobs of a script, which share its tables.
    const bool is_shared =
        reader->n_clusters != 0 && (configs[0].whole != NULL || configs[0].script.text != NULL);
    const struct config_include file = {reader->file->path, reader->file->text, reader->file->size,
                                        NULL};
    if (reader->n_clusters != 0) {
        read_allowances(reader, reader->memory, &file, configs, is_shared ? 1 : reader->n_clusters);
    }
    for (uint32_t i = 1; is_shared && i < reader->n_clusters; i++) {
        configs[i].allowances = configs[0].allowances;
        configs[i].n_allowances = configs[0].n_allowances;
    }
    reader->file->configs = configs;
    reader->file->n_configs = reader->n_clusters;
}

// Whether a line begins with a date and a time, as only logs have it. A JobManager's log quotes its
// command line, whose few -D words are not the configuration.
static bool is_log(const char *text)
{
    for (const char *line = text; line != NULL; line = strchr(line, '\n')) {
        line += *line == '\n' ? 1 : 0;
        if (starts_like(line, DATE " dd:dd:dd") || starts_like(line, DATE "Tdd:dd:dd")) {
            return true;
        }
    }
    return false;
}

static bool is_dockerfile(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    return util_starts_with(name, "Dockerfile") || util_starts_with(name, "Containerfile") ||
           util_ends_with(name, ".Dockerfile") || util_ends_with(name, ".dockerfile");
}

// Reports a file that has given no options, and what a shell script has besides its options.
static void report_unread(struct config_reader *reader)
{
    const bool is_shell = config_is_shell(reader->file);
    if ((is_shell || reader->has_commands) && reader->visits < reader->visits_max) {
        reader->unread_sql = config_find_unread(reader);
    }
    bool is_empty = reader->n_errors == 0 &&
                    (reader->is_layer ? reader->n_clusters == 0 : !any_is_flink(reader));
    if (is_empty && is_dockerfile(reader->file->path)) {
        config_complain(reader, !reader->is_layer, 0, 0, CONFIG_DOCKERFILE_UNREAD);
    } else if (is_empty && (is_shell || reader->unread_sql.place.line != 0)) {
        config_complain(reader, !reader->is_layer, 1, 1, SHELL_UNREAD);
    } else if (is_empty) {
        config_complain(reader, !reader->is_layer, 0, 0,
                        reader->is_layer ? "this layer has no Flink options"
                                         : "the file has no Flink options. " WHERE);
    }
    if (is_empty && reader->is_layer) {
        (void)config_cluster_add(reader, "", 1);
    }
    reader->file->is_foreign |= is_empty && !reader->is_layer;
    // A rejected file gets no finding about its SQL.
    if (reader->n_errors > 0 && reader->unread_sql.is_embedded) {
        config_complain(reader, false, reader->unread_sql.place.line, 1, CONFIG_SQL_UNREAD);
    }
}

static int parse_into(struct config_file *file, struct scenario_memory *memory, const char *path,
                      const char *text, size_t size, bool is_layer, struct config_client client)
{
    struct config_reader *reader = scenario_allocate(memory, sizeof(*reader));
    memset(file, 0, sizeof(*file));
    reader->memory = memory;
    reader->file = file;
    reader->is_layer = is_layer;
    reader->client = client;
    file->path = scenario_copy_text(memory, path);
    file->text = scenario_decode(memory, text, size, &file->size);
    if (size > CONFIG_FILE_BYTES_MAX) {
        config_complain(reader, true, 0, 0, "the file exceeds the size limit of %zu MiB",
                        CONFIG_FILE_BYTES_MAX >> 20);
        return CONFIG_INVALID;
    }
    if (strlen(file->text) != file->size) {
        config_complain(reader, true, 0, 0,
                        "the file contains a zero byte, so it is not text; save it as UTF-8");
        return CONFIG_INVALID;
    }
    if (!is_layer && file->text[strspn(file->text, " \t\r\n")] == '\0') {
        config_complain(reader, true, 0, 0, "the file is empty. " WHERE);
        return CONFIG_INVALID;
    }
    file->is_log = !util_ends_with(path, ".sql") && is_log(file->text);
    if (file->is_log) {
        file->is_foreign = true;
        config_complain(reader, true, 0, 0,
                        "this is a log, not a configuration; analyse it with `recoup postmortem`. "
                        WHERE);
        return CONFIG_INVALID;
    }
    file->is_python = is_python(file);
    if (file->is_python) {
        file->is_foreign = true;
        config_complain(reader, true, 0, 0,
                        "Recoup does not read Python. Save the flink command as a shell script, or "
                        "read the running cluster with --config URL");
        return CONFIG_INVALID;
    }
    reader->visits_max = CONFIG_VISITS_FREE + (uint32_t)file->size;
    reader->kubernetes_hint = hint_of_words(file);
    reader->is_classified = strstr(file->text, "flink-conf") != NULL;
    reader->line_starts = config_line_starts(memory, file->text, file->size, &reader->n_lines);
    read_any(reader);
    if (reader->n_errors == 0 && reader->visits >= reader->visits_max) {
        config_complain(reader, true, 0, 0, "its aliases or variables expand to too many values");
    }
    report_unread(reader);
    publish(reader);
    return reader->n_errors == 0 ? CONFIG_OK : CONFIG_INVALID;
}

int config_parse_into(struct config_file *file, struct scenario_memory *memory, const char *path,
                      const char *text, size_t size)
{
    return parse_into(file, memory, path, text, size, false, (struct config_client){0});
}

int config_parse_layer_into(struct config_file *file, struct scenario_memory *memory,
                            const char *path, const char *text, size_t size)
{
    return parse_into(file, memory, path, text, size, true, (struct config_client){0});
}

int config_parse_above(struct config_file *file, struct scenario_memory *memory,
                       const struct config_file *layer, struct config_client client)
{
    return parse_into(file, memory, layer->path, layer->text, layer->size, true, client);
}

static int read_into(struct config_file *file, struct scenario_memory *memory, const char *path,
                     const char *text, size_t size, bool is_layer)
{
    struct util_input_status status = {UTIL_INPUT_OK, NULL};
    if (text == NULL) {
        text = util_input_load(memory, path, CONFIG_FILE_BYTES_MAX, &size, &status);
    }
    if (text != NULL) {
        return parse_into(file, memory, path, text, size, is_layer, (struct config_client){0});
    }
    struct config_reader reader = {.memory = memory, .file = file};
    file->path = scenario_copy_text(memory, path);
    file->text = "";
    if (status.error == UTIL_INPUT_TOO_LARGE) {
        config_complain(&reader, true, 0, 0, "it is larger than %d MiB", LIMIT_CONFIG_MIB);
    } else {
        config_complain(&reader, true, 0, 0, "cannot read it: %s", status.problem);
    }
    return CONFIG_INVALID;
}

static int parse(struct config_file *file, const char *path, const char *text, size_t size,
                 bool is_layer)
{
    struct scenario_memory *memory = calloc(1, sizeof(*memory));
    memset(file, 0, sizeof(*file));
    if (memory == NULL) {
        return CONFIG_ENOMEM;
    }
    scenario_memory_init(memory);
    file->memory = memory;
    if (setjmp(memory->out) != 0) {
        file->memory = memory;
        config_release(file);
        return CONFIG_ENOMEM;
    }
    int code = read_into(file, memory, path, text, size, is_layer);
    file->memory = memory; // reading starts with an empty result
    return code;
}

int config_parse(struct config_file *file, const char *path, const char *text, size_t size)
{
    return parse(file, path, text, size, false);
}

int config_parse_layer(struct config_file *file, const char *path, const char *text, size_t size)
{
    return parse(file, path, text, size, true);
}

int config_read(struct config_file *file, const char *path)
{
    return config_parse(file, path, NULL, 0);
}

void config_release(struct config_file *file)
{
    if (file->memory != NULL) {
        scenario_memory_release(file->memory);
        free(file->memory);
    }
    memset(file, 0, sizeof(*file));
}
