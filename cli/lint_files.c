// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/lint_files.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "campaigns/scenario_files.h"
#include "scenarios/config/config.h"
#include "util/input/held.h"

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
    if (file->is_foreign || file->text == NULL || is_recoup_file(file->text)) {
        return false;
    }
    if (error != CONFIG_OK) {
        return mentions_flink_option(file->text);
    }
    return file->configs[0].n_settings > 0 ||
           file->configs[0].jobmanager.kind != CONFIG_WORKLOAD_NONE;
}

enum cli_lint_type cli_lint_type_of(const char *path)
{
    struct config_file file;
    struct stat status;

    if (util_is_url(path)) {
        return CLI_LINT_CONFIG;
    }
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode) || access(path, R_OK) != 0) {
        return CLI_LINT_SCENARIO;
    }
    enum campaign_kind kind = campaign_kind_of(path);

    if (kind != CAMPAIGN_KIND_OTHER) {
        return kind == CAMPAIGN_KIND_SWEEP ? CLI_LINT_SWEEP : CLI_LINT_SCENARIO;
    }
    int error = config_read(&file, path);
    // The configuration linter reports a lack of memory.
    bool is_config = error == CONFIG_ENOMEM || is_configuration(&file, error);

    config_release(&file);
    return is_config ? CLI_LINT_CONFIG : CLI_LINT_OTHER;
}

static char *find_below(const struct stat *base, const char *const *paths, uint32_t n_paths)
{
    struct campaign_files files;
    char *user = NULL;

    // After an error, the files found so far are still valid. If none of them uses the base, the
    // caller reports the base's own errors.
    (void)campaign_files_find(&files, paths, n_paths);
    for (uint32_t i = 0; user == NULL && i < files.count; i++) {
        struct stat other;

        if (files.list[i].base != NULL && stat(files.list[i].base, &other) == 0 &&
            other.st_dev == base->st_dev && other.st_ino == base->st_ino) {
            user = strdup(files.list[i].path);
        }
    }
    campaign_files_release(&files);
    return user;
}

char *cli_lint_find_user(const char *base, const char *const *paths, uint32_t n_paths)
{
    struct stat status;
    char *copy = stat(base, &status) == 0 ? strdup(base) : NULL;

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
