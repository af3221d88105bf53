// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "import/config_path.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "config/config.h"
#include "import/read.h"
#include "loader/scenario.h"
#include "util/allocate.h"
#include "util/names.h"

static bool reject(const char *config, const char *reason, struct util_text *errors)
{
    import_complain(errors, &(struct import_place){config, 0, 0}, "%s", reason);
    return false;
}

// Loads a minimal scenario with the configuration.
static bool loads(const char *const *layers, uint32_t n, bool *shows_platform,
                  struct util_text *errors)
{
    struct util_text text = {0};
    struct scenario scenario = {0};

    util_text_add(&text, "config-file: ");
    (void)import_config_value(layers, n, NULL, &text, NULL);
    util_text_add(&text, "\nversion: 1\nname: probe\nprofile: flink-1.20\n"
                         "cluster: {workers: 1, slots: 1}\n"
                         "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n");
    int status = scenario_parse(&scenario, "--config", text.data, text.size,
                                &(struct scenario_overrides){0});
    for (uint32_t i = 0; i < scenario.n_errors; i++) {
        if (strcmp(scenario.errors[i].file, "--config") == 0) {
            (void)reject("--config", scenario.errors[i].text, errors);
        } else {
            run_print_message(errors, &scenario.errors[i], NULL);
        }
    }
    *shows_platform = status == SCENARIO_OK && scenario.cluster != NULL &&
                      (config_is_for_kubernetes(scenario.cluster) ||
                       config_is_for_yarn(scenario.cluster));
    scenario_release(&scenario);
    util_text_release(&text);
    if (status == SCENARIO_ENOMEM) {
        util_out_of_memory();
    }
    return status == SCENARIO_OK;
}

static bool is_usable(const char *config, struct util_text *errors)
{
    struct stat status;

    for (const char *at = config; *at != '\0'; at++) {
        if ((unsigned char)*at < ' ') {
            return reject(config, "the path has a control character; rename the file", errors);
        }
    }
    if (strcmp(config, "-") == 0 || (stat(config, &status) == 0 && !S_ISREG(status.st_mode))) {
        return reject(config, "this must be a regular file, because every run reads it again",
                      errors);
    }
    return true;
}

bool import_config_is_valid(const char *const *layers, uint32_t n, bool *shows_platform,
                            struct util_text *errors)
{
    for (uint32_t i = 0; i < n; i++) {
        if (!is_usable(layers[i], errors)) {
            return false;
        }
    }
    return loads(layers, n, shows_platform, errors);
}

static bool find_relative(const char *config, const char *folder, struct util_text *path,
                          struct util_text *errors)
{
    char *relative = util_relative_path(folder, config);

    if (relative == NULL) {
        const char *reason = strerror(errno);

        return reject(util_is_folder(folder) ? config : folder, reason, errors);
    }
    util_text_add(path, relative);
    free(relative);
    return true;
}

bool import_config_value(const char *const *layers, uint32_t n, const char *folder,
                         struct util_text *value, struct util_text *errors)
{
    struct util_text path = {0};
    bool ok = true;

    util_text_add(value, n > 1 ? "[" : "");
    for (uint32_t i = 0; ok && i < n; i++) {
        util_text_clear(&path);
        ok = folder == NULL || find_relative(layers[i], folder, &path, errors);
        util_text_add(value, i > 0 ? ", '" : "'");
        for (const char *at = folder != NULL ? util_text_string(&path) : layers[i]; *at != '\0';
             at++) {
            util_text_add(value, *at == '\'' ? "'" : "");
            util_text_char(value, *at);
        }
        util_text_char(value, '\'');
    }
    util_text_add(value, n > 1 ? "]" : "");
    util_text_release(&path);
    return ok;
}
