// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/shipped.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/auxv.h>
#endif

#include "cli/output.h"
#include "experiment/scenario_files.h"
#include "util/allocate.h"
#include "util/copy_folder.h"
#include "util/json.h"
#include "util/shell.h"

// The program's own file, into CLI_PATH_SIZE bytes. Where /proc is not mounted, as in an empty
// container, the kernel's note of what was executed tells. False where neither does.
static bool find_program(char *path)
{
    ssize_t n = readlink("/proc/self/exe", path, CLI_PATH_SIZE - 1);
#ifdef __linux__
    const char *executed = (const char *)getauxval(AT_EXECFN);
#else
    const char *executed = NULL;
#endif

    if (n > 0) {
        path[n] = '\0';
        return true;
    }
    return executed != NULL && realpath(executed, path) != NULL;
}

bool cli_shipped_path(const char *name, char path[CLI_PATH_SIZE])
{
    char folder[CLI_PATH_SIZE];

    if (!find_program(folder)) {
        return false;
    }
    // A build has share/ next to the program, and an installation has it next to bin/.
    for (int up = 0; up < 2; up++) {
        char *slash = strrchr(folder, '/');

        if (slash == NULL) {
            return false;
        }
        *slash = '\0';
        if (snprintf(path, CLI_PATH_SIZE, "%s/share/recoup/%s", folder, name) <
                (int)CLI_PATH_SIZE &&
            access(path, R_OK) == 0) {
            return true;
        }
    }
    return false;
}

// A name below the shipped folder; what leads out of it is none.
static bool is_name(const char *word)
{
    return word[0] != '\0' && word[0] != '/' && word[0] != '.' && strstr(word, "/..") == NULL;
}

// Returns the path of what `word` names, with or without its .yaml, or NULL.
static char *find(const char *folder, const char *word)
{
    for (int i = 0; i < 2; i++) {
        char *path = util_format("%s%s%s", folder, word, i == 0 ? "" : ".yaml");

        if (access(path, R_OK) == 0) {
            return path;
        }
        free(path);
    }
    return NULL;
}

void cli_shipped_resolve(struct cli_arguments *arguments)
{
    char folder[CLI_PATH_SIZE];
    bool known = false;

    for (uint32_t i = 0; i < arguments->n_words; i++) {
        const char *word = arguments->words[i];
        char *path;

        if (!is_name(word) || access(word, F_OK) == 0) {
            continue;
        }
        if (!known && !cli_shipped_folder(folder)) {
            return;
        }
        known = true;
        path = find(folder, word);
        if (path != NULL) {
            arguments->shipped[arguments->n_shipped++] = path;
            arguments->words[i] = path;
        }
    }
}

bool cli_shipped_folder(char path[CLI_PATH_SIZE])
{
    return cli_shipped_path("scenarios/", path);
}

// "tpcds/q72-defaults" of the whole path.
static void put_name(struct util_text *name, const char *path, size_t folder)
{
    size_t size = strlen(path + folder);

    while (path[folder] == '/') {
        folder++;
        size--;
    }
    util_text_bytes(name, path + folder, size - (size > 5 ? strlen(".yaml") : 0));
}

static void put_scenario(const struct experiment_file *file, size_t folder, struct util_json *json,
                         struct util_page *page)
{
    const struct scenario_overrides none = {0};
    struct util_text name;
    struct scenario scenario;

    util_text_init(&name);
    put_name(&name, file->path, folder);
    (void)scenario_or_exit(scenario_load(&scenario, file->path, &none));
    if (json != NULL) {
        util_json_object(json);
        util_json_put_string(json, "name", util_text_string(&name));
        util_json_put_string(json, "about", scenario.about);
        util_json_end_object(json);
    } else {
        util_page_color(page, UTIL_BOLD, util_text_string(&name));
        util_text_char(page->text, '\n');
        util_page_wrap(page, "", 4, UTIL_PLAIN, scenario.about != NULL ? scenario.about : "");
    }
    scenario_release(&scenario);
    util_text_release(&name);
}

int cli_shipped_list(bool as_json)
{
    char folder[CLI_PATH_SIZE];
    const char *const paths[] = {folder};
    struct experiment_files files;
    struct util_style style;
    struct util_page page;
    struct util_text text;
    struct util_json json;
    int code;

    if (!cli_shipped_folder(folder)) {
        cli_complain("the bundled scenarios are missing from share/recoup; reinstall Recoup");
        return CLI_OUTSIDE;
    }
    util_text_init(&text);
    util_json_init(&json, &text);
    cli_style(&style, NULL);
    util_page_init(&page, &text, &style);
    code = experiment_files_find(&files, paths, 1) ? CLI_DONE : CLI_OUTSIDE;
    if (code != CLI_DONE) {
        cli_complain("%s", files.message);
    }
    if (as_json) {
        util_json_array(&json);
    }
    for (uint32_t i = 0; code == CLI_DONE && i < files.count; i++) {
        if (!files.list[i].serves) {
            put_scenario(&files.list[i], strlen(folder), as_json ? &json : NULL, &page);
        }
    }
    if (as_json) {
        util_json_end_array(&json);
        util_text_char(&text, '\n');
    }
    code = code == CLI_DONE ? cli_output_page(&text) : code;
    experiment_files_release(&files);
    util_text_release(&text);
    return code;
}

// --- recoup examples -----------------------------------------------------------------------------

static int print_next_step(const char *folder)
{
    struct util_text text;

    util_text_init(&text);
    util_text_add(&text, "Copied the examples. README.md describes them. Try:\n  cd ");
    util_shell_file(&text, folder);
    util_text_add(&text, "\n  recoup run orders.yaml\n  recoup sweep orders-grid.yaml\n");
    int code = cli_output_page(&text);
    util_text_release(&text);
    return code;
}

static int examples_execute(const struct cli_program *program,
                            const struct cli_arguments *arguments)
{
    const char *folder = arguments->n_words > 0 ? arguments->words[0] : "recoup-examples";
    char bundled[CLI_PATH_SIZE];

    (void)program;
    if (!cli_shipped_path("examples", bundled)) {
        cli_complain("the examples are missing from share/recoup; reinstall Recoup");
        return CLI_OUTSIDE;
    }
    int error = util_copy_folder(bundled, folder);
    if (error == ENOTEMPTY || error == ENOTDIR) {
        cli_complain("%s is not an empty folder. Specify a new one: recoup examples DIR", folder);
        return CLI_USAGE;
    }
    if (error != 0) {
        cli_complain("cannot copy the examples to %s: %s", folder, strerror(error));
        return CLI_OUTSIDE;
    }
    return print_next_step(folder);
}

const struct cli_command cli_examples = {
    .name = "examples",
    .usage = "[DIR]",
    .summary = "Copy the example files to a folder",
    .about = "The examples in the manual and in --help use these files. DIR must be new or\n"
             "empty. The default is recoup-examples.\n\n",
    .words_max = 1,
    .examples = "recoup examples tutorial  # start the tutorial\n",
    .execute = examples_execute,
};
