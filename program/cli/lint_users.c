// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/lint_users.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "hazards/catalogue.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/names.h"

// One file that one scenario reads.
struct cli_lint_use {
    const struct scenario *scenario;
    dev_t device;
    ino_t inode;
    bool is_script;
};

struct cli_lint_copy {
    struct config config;
    struct cli_lint_copy *next;
    struct config_allowance comments[];
};

static bool is_script_of(const struct scenario *scenario, const char *path)
{
    for (const struct config_script *at = &scenario->cluster->script;
         at != NULL && at->text != NULL; at = at->previous) {
        if (strcmp(at->text_path, path) == 0) {
            return true;
        }
    }
    return false;
}

static void add_uses(struct cli_lint_users *users, const struct scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->n_config_paths; i++) {
        const char *path = scenario->config_paths[i];
        struct stat status;

        if (stat(path, &status) == 0) {
            UTIL_ARRAY_RESERVE(users->uses, users->uses_capacity, users->n_uses + 1);
            users->uses[users->n_uses++] = (struct cli_lint_use){
                scenario, status.st_dev, status.st_ino, is_script_of(scenario, path)};
        }
    }
}

void cli_lint_users_find(struct cli_lint_users *users, const struct cli_lint_files *files)
{
    users->scenarios =
        util_calloc((size_t)files->counts[CLI_LINT_SCENARIO] + 1, sizeof(*users->scenarios));
    for (uint32_t i = 0; i < files->count; i++) {
        const char *path = files->list[i].path;
        struct scenario *scenario = &users->scenarios[users->n_scenarios];

        // A pipe can be read only once.
        if (files->list[i].type != CLI_LINT_SCENARIO || !util_is_file(path)) {
            continue;
        }
        if (scenario_or_exit(scenario_load(scenario, path, NULL)) == SCENARIO_OK &&
            scenario->cluster != NULL) {
            add_uses(users, scenario);
            users->n_scenarios++;
        } else {
            scenario_release(scenario);
        }
    }
}

static bool is_use_of(const struct cli_lint_use *use, const struct stat *status)
{
    return use->device == status->st_dev && use->inode == status->st_ino;
}

bool cli_lint_users_judge_script(const struct cli_lint_users *users, const char *path)
{
    struct stat status;
    const uint32_t n = stat(path, &status) == 0 ? users->n_uses : 0;

    for (uint32_t i = 0; i < n; i++) {
        if (users->uses[i].is_script && is_use_of(&users->uses[i], &status)) {
            return true;
        }
    }
    return false;
}

// The comment by which a configuration suppresses a rule today, or NULL.
static const struct config_allowance *find_comment(const struct config *config,
                                                   const struct hazard *rule, const char *today)
{
    struct hazard_context context = hazard_context_of_config(config);

    context.today = today;
    return hazard_find_suppression(&context, rule);
}

// Fills `found` with the options of each user of a configuration. Returns their number.
static uint32_t find_users(const struct cli_lint_users *users, const struct config_file *file,
                           const struct config *config, const struct config **found)
{
    struct stat status;
    const uint32_t n_uses = stat(file->path, &status) == 0 ? users->n_uses : 0;
    uint32_t n = 0;

    for (uint32_t i = 0; i < n_uses; i++) {
        const struct cli_lint_use *use = &users->uses[i];
        const struct config *used = use->scenario->flink;

        if (is_use_of(use, &status) &&
            (file->n_configs == 1 || strcmp(used->name, config->name) == 0)) {
            found[n++] = used;
        }
    }
    return n;
}

static struct cli_lint_copy *add_copy(struct cli_lint_users *users, const struct config *config)
{
    const size_t n = (size_t)config->n_allowances + hazard_count();
    struct cli_lint_copy *copy = util_calloc(1, sizeof(*copy) + n * sizeof(*copy->comments));

    copy->config = *config;
    copy->config.allowances = copy->comments;
    for (uint32_t i = 0; i < config->n_allowances; i++) {
        copy->comments[i] = config->allowances[i];
    }
    copy->next = users->copies;
    users->copies = copy;
    return copy;
}

const struct config *cli_lint_users_add_comments(struct cli_lint_users *users,
                                                 const struct config_file *file,
                                                 const struct config *config, const char *today)
{
    const struct config **found =
        util_calloc((size_t)users->n_uses + 1, sizeof(const struct config *));
    const uint32_t n = find_users(users, file, config, found);
    struct cli_lint_copy *copy = n > 0 ? add_copy(users, config) : NULL;

    for (uint32_t k = 0; copy != NULL && k < hazard_count(); k++) {
        const struct config_allowance *comment = find_comment(found[0], hazard_at(k), today);

        for (uint32_t i = 1; comment != NULL && i < n; i++) {
            comment = find_comment(found[i], hazard_at(k), today);
        }
        if (comment != NULL && find_comment(config, hazard_at(k), today) == NULL) {
            copy->comments[copy->config.n_allowances++] = *comment;
        }
    }
    free(found);
    return copy != NULL ? &copy->config : config;
}

void cli_lint_users_release(struct cli_lint_users *users)
{
    for (uint32_t i = 0; i < users->n_scenarios; i++) {
        scenario_release(&users->scenarios[i]);
    }
    for (struct cli_lint_copy *copy = users->copies, *next; copy != NULL; copy = next) {
        next = copy->next;
        free(copy);
    }
    free(users->scenarios);
    free(users->uses);
    *users = (struct cli_lint_users){0};
}
