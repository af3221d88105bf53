// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/lint_files.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/output.h"
#include "config/config.h"
#include "experiment/scenario_files.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/input/held.h"
#include "util/names.h"

#define KEY_SIZE 160u // longer than any option of Flink

static bool has_line(const char *text, const char *start)
{
    for (const char *at = strstr(text, start); at != NULL; at = strstr(at + 1, start)) {
        if (at == text || at[-1] == '\n') {
            return true;
        }
    }
    return false;
}

// Baselines, bases without a job and scenarios without a version contain Flink options too.
static bool is_recoup_file(const char *text)
{
    return has_line(text, "baseline:") ||
           (has_line(text, "config:") && has_line(text, "version: 1")) ||
           (has_line(text, "job:") && strstr(text, "stages:") != NULL);
}

static bool mentions_flink_option(const char *text)
{
    static const char *const letters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-";
    char word[KEY_SIZE];

    while (*text != '\0') {
        size_t size = strspn(text, letters);

        if (size < sizeof(word) && memchr(text, '.', size) != NULL) {
            memcpy(word, text, size);
            word[size] = '\0';
            if (config_key_is_flink(strncmp(word, "-D", 2) == 0 ? word + 2 : word)) {
                return true;
            }
        }
        text += size > 0 ? size : 1;
    }
    return false;
}

// A file that the reader rejects, such as an empty one, may have nothing to do with Flink.
static bool is_configuration(const struct config_file *file, int error)
{
    if ((file->is_foreign && !file->is_python) || file->text == NULL ||
        is_recoup_file(file->text)) {
        return false;
    }
    if (error != CONFIG_OK) {
        return mentions_flink_option(file->text) || strstr(file->text, "flink run") != NULL;
    }
    const struct config *config = &file->configs[0];

    return config->n_settings > 0 || config->jobmanager.kind != CONFIG_WORKLOAD_NONE ||
           (config->n_blocks > 0 && util_ends_with(config->blocks[0].path, "flinkConfiguration"));
}

size_t cli_lint_path_size(const char *given)
{
    const char *mark = strrchr(given, '#');
    bool selects = mark != NULL && mark != given && !util_is_url(given) && access(given, F_OK) != 0;

    return selects ? (size_t)(mark - given) : strlen(given);
}

static enum cli_lint_type type_of(const char *path)
{
    struct config_file file;
    struct stat status;

    if (util_is_url(path) || path[cli_lint_path_size(path)] != '\0') {
        return CLI_LINT_CONFIG;
    }
    if (strcmp(path, "-") != 0 &&
        (stat(path, &status) != 0 || !S_ISREG(status.st_mode) || access(path, R_OK) != 0)) {
        return CLI_LINT_SCENARIO;
    }
    enum experiment_kind kind = experiment_kind_of(path);

    if (kind != EXPERIMENT_KIND_OTHER) {
        return kind == EXPERIMENT_KIND_SWEEP ? CLI_LINT_SWEEP : CLI_LINT_SCENARIO;
    }
    int error = config_read(&file, path);
    // The configuration linter reports a lack of memory.
    bool is_config = error == CONFIG_ENOMEM || is_configuration(&file, error);

    config_release(&file);
    return is_config ? CLI_LINT_CONFIG : CLI_LINT_OTHER;
}

static void add(struct cli_lint_files *files, const char *path, enum cli_lint_type type,
                bool is_named)
{
    files->counts[type]++;
    if (type == CLI_LINT_OTHER && !is_named) {
        return;
    }
    char *copy = util_strdup(path);

    UTIL_ARRAY_RESERVE(files->list, files->capacity, files->count + 1);
    files->list[files->count++] = (struct cli_lint_file){copy, type, is_named};
}

// Documents and programs mention options too, so a folder's files are selected by their names.
static bool may_be_configuration(const char *path)
{
    static const char *const endings[] = {".yaml", ".yml", ".json", ".sh",         ".sql",
                                          ".tf",   ".env", ".py",   ".properties", ".tfvars"};
    const char *dot = strrchr(path, '.');
    struct stat status;

    for (size_t i = 0; dot != NULL && i < sizeof(endings) / sizeof(endings[0]); i++) {
        if (strcasecmp(dot, endings[i]) == 0) {
            return stat(path, &status) == 0 && S_ISREG(status.st_mode);
        }
    }
    return false;
}

static int add_folder(struct cli_lint_files *files, const char *path, bool is_config)
{
    struct experiment_files found;
    int code = experiment_files_find_all(&found, &path, 1) ? CLI_DONE : CLI_USAGE;

    files->has_folder = true;
    if (code != CLI_DONE) {
        cli_complain("%s", found.message);
    }
    for (uint32_t i = 0; code == CLI_DONE && i < found.count; i++) {
        // A file that cannot be read may be either, and must fail.
        bool is_skipped = is_config && found.list[i].readable;

        add(files, found.list[i].path, is_skipped ? CLI_LINT_OTHER : CLI_LINT_SCENARIO, false);
    }
    for (uint32_t i = 0; code == CLI_DONE && i < found.n_others; i++) {
        const char *other = found.others[i];
        enum cli_lint_type type = may_be_configuration(other) ? type_of(other) : CLI_LINT_OTHER;

        add(files, other, is_config && type == CLI_LINT_SWEEP ? CLI_LINT_OTHER : type, false);
    }
    experiment_files_release(&found);
    return code;
}

int cli_lint_files_add(struct cli_lint_files *files, const char *path, bool is_config)
{
    if (util_is_folder(path)) {
        return add_folder(files, path, is_config);
    }
    add(files, path, is_config ? CLI_LINT_CONFIG : type_of(path), true);
    return CLI_DONE;
}

void cli_lint_complain(struct cli_lint_files *files, const struct scenario_message *messages,
                       uint32_t n_messages, const char *severity)
{
    for (uint32_t i = 0; i < n_messages; i++) {
        if (run_printed_add(&files->printed, &messages[i])) {
            cli_complain_input(&messages[i], 1, severity);
        }
    }
}

void cli_lint_files_release(struct cli_lint_files *files)
{
    for (uint32_t i = 0; i < files->count; i++) {
        free(files->list[i].path);
    }
    free(files->list);
    run_printed_release(&files->printed);
    *files = (struct cli_lint_files){0};
}

static char *find_below(const struct stat *base, const char *const *paths, uint32_t n_paths)
{
    struct experiment_files files;
    char *user = NULL;

    // After an error, the files found so far are still valid. If none of them uses the base, the
    // caller reports the base's own errors.
    (void)experiment_files_find(&files, paths, n_paths);
    for (uint32_t i = 0; user == NULL && i < files.count; i++) {
        struct stat other;

        if (files.list[i].base != NULL && stat(files.list[i].base, &other) == 0 &&
            other.st_dev == base->st_dev && other.st_ino == base->st_ino) {
            user = util_strdup(files.list[i].path);
        }
    }
    experiment_files_release(&files);
    return user;
}

char *cli_lint_find_user(const char *base, const char *const *paths, uint32_t n_paths)
{
    struct stat status;
    char *copy = stat(base, &status) == 0 ? util_strdup(base) : NULL;

    if (copy == NULL) {
        return NULL;
    }
    const char *const folders[] = {dirname(copy), "."};
    char *user = find_below(&status, paths, n_paths);

    for (size_t i = 0; user == NULL && i < sizeof(folders) / sizeof(folders[0]); i++) {
        user = find_below(&status, &folders[i], 1);
    }
    free(copy);
    return user;
}
