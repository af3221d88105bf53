// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/job.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/lint_config.h"
#include "cli/output.h"
#include "experiment/scenario_files.h"
#include "import/import.h"
#include "util/allocate.h"
#include "util/input/input.h"
#include "util/replace_file.h"

// A file without a name, such as the one that replaces a shell's pipe, cannot be found again.
// A URL has been fetched, and stays in memory.
static bool can_be_reopened(const char *path)
{
    struct stat status;
    return util_is_url(path) || (strcmp(path, "-") != 0 && stat(path, &status) == 0 &&
                                 S_ISREG(status.st_mode) && status.st_nlink > 0);
}

// Each simulation reads the configuration, but a pipe can be read only once.
static bool keep_copy(struct cli_job *job)
{
    job->copy_fd =
        util_temporary_open(getenv("TMPDIR"), "recoup-config", (uint64_t)getpid(), &job->copy);
    int error =
        job->copy_fd >= 0 ? util_write_bytes(job->copy_fd, job->file.text, job->file.size) : errno;
    if (error != 0) {
        cli_complain("cannot copy the configuration to the temporary file %s: %s; specify a file "
                     "instead of a pipe",
                     job->copy, strerror(error));
    }
    return error == 0;
}

// A scenario resolves paths from its own folder. Returns the length of that folder's prefix in the
// absolute `path`, or 0 if the file is not below it.
static size_t folder_prefix(const char *scenario, const char *path)
{
    const char *slash = scenario != NULL ? strrchr(scenario, '/') : NULL;
    char *given = slash != NULL ? util_strndup(scenario, (size_t)(slash - scenario) + 1) : NULL;
    char *folder = given != NULL ? realpath(given, NULL) : NULL;
    size_t size = folder != NULL ? strlen(folder) : 0;
    bool is_below = size > 1 && strncmp(path, folder, size) == 0 && path[size] == '/';
    free(given);
    free(folder);
    return is_below ? size + 1 : 0;
}

// The path by which the scenario finds a file, followed by `name`. NULL after a message.
static char *path_for_scenario(const struct cli_job *job, const char *path, const char *name)
{
    bool is_in_working_directory = job->path != NULL && strchr(job->path, '/') == NULL;
    bool is_copy = path == job->copy;
    bool is_as_given = util_is_url(path) || (!is_copy && is_in_working_directory);
    char *file = is_as_given ? util_strdup(path) : realpath(path, NULL);
    if (file == NULL) {
        cli_complain("cannot resolve the path %s: %s", path, strerror(errno));
        return NULL;
    }
    char *found = util_format("%s%s", file + (is_copy ? 0 : folder_prefix(job->path, file)), name);
    free(file);
    return found;
}

// `name` is "" or "#NAME".
static bool find_path(struct cli_job *job, const char *path, const char *name)
{
    if (!can_be_reopened(path) && !keep_copy(job)) {
        return false;
    }
    job->config_path = path_for_scenario(job, job->copy != NULL ? job->copy : path, name);
    return job->config_path != NULL;
}

static int apply_overlays(struct cli_job *job)
{
    int code = CLI_DONE;
    for (uint32_t i = 0; code == CLI_DONE && i < job->overlays.n; i++) {
        const struct config_file *overlay = &job->overlays.files[i];
        if (!can_be_reopened(overlay->path)) {
            cli_complain("--overlay %s: a pipe cannot be read once per run; save it as a file",
                         overlay->path);
            return CLI_USAGE;
        }
        char *path = path_for_scenario(job, overlay->path, "");
        code = path != NULL ? cli_overlay_apply(&job->file, &job->overlays, i, path) : CLI_OUTSIDE;
        free(path);
    }
    return code;
}

// `given` is FILE or FILE#NAME.
static int read_config(struct cli_job *job, const struct cli_arguments *arguments,
                       const char *given)
{
    const struct util_held *held = &arguments->held;
    const bool is_loaded_again = job->overlays.is_loaded_again;
    const char *name = strrchr(given, '#');
    char *path = util_strndup(given, name != NULL ? (size_t)(name - given) : strlen(given));
    int error = cli_read_config(&job->file, held, path, job->overlays.n > 0);
    int code = error == CONFIG_ENOMEM ? CLI_OUTSIDE : CLI_USAGE;
    if (error != CONFIG_OK || !is_loaded_again) {
        cli_complain_config(&job->file);
    }
    int applied = error == CONFIG_OK ? apply_overlays(job) : CLI_DONE;
    if (applied != CLI_DONE) {
        free(path);
        return applied;
    }
    if (error == CONFIG_OK) {
        job->config = config_named(&job->file, name != NULL ? name + 1 : NULL);
    }
    if (job->config != NULL) {
        if (!is_loaded_again) {
            cli_complain_version(job->config);
        }
        code = find_path(job, path, name != NULL ? name : "") ? CLI_DONE : CLI_OUTSIDE;
    } else if (error == CONFIG_OK) {
        const char *first = job->file.configs[0].name;
        cli_complain("cannot select a cluster in %s; add its name or number, as in --config %s#%s",
                     path, path, first[0] != '\0' ? first : "1");
    }
    free(path);
    return code;
}

static int import(struct cli_job *job, const struct util_held *held)
{
    const struct util_held_input *fetched = util_held_find(held, job->path);
    struct util_text errors = {0};
    struct stat status;
    bool is_file = util_input_stat(job->path, &status) == 0 && S_ISREG(status.st_mode);
    if (fetched != NULL) {
        util_text_bytes(&job->imported, fetched->text.data, fetched->text.size);
    } else if (is_file ? experiment_kind_of(job->path) == EXPERIMENT_KIND_OTHER
                       : import_is_job_folder(job->path)) {
        const char *warning = import_scenario(job->path, &job->imported, &errors);
        if (warning != NULL) {
            cli_complain("warning: %s", warning);
        }
    }
    int code = errors.size > 0 ? CLI_USAGE : CLI_DONE;
    cli_complain_lines(&errors);
    util_text_release(&errors);
    return code;
}

// Whether the paths of `recoup check` are one job. Other scenarios get an absolute path to the
// configuration.
static bool is_one_job(const struct cli_arguments *arguments)
{
    struct stat status;
    const char *path = arguments->words[0];
    return arguments->n_words == 1 &&
           (util_is_url(path) || (util_input_stat(path, &status) == 0 &&
                                  (S_ISREG(status.st_mode) || import_is_job_folder(path))));
}

// Returns false after a message if one of several paths is a recorded job.
static bool has_only_scenarios(const struct cli_arguments *arguments)
{
    for (uint32_t i = 0; i < arguments->n_words; i++) {
        const char *path = arguments->words[i];
        const char *what =
            util_is_url(path) ? "a recorded job"
            : can_be_reopened(path) && experiment_kind_of(path) == EXPERIMENT_KIND_OTHER
                ? import_what(path)
                : NULL;
        if (what != NULL) {
            cli_complain("%s is %s; give it as the only path, or convert it with recoup import",
                         path, what);
            return false;
        }
    }
    return true;
}

int cli_job_open(struct cli_job *job, const struct cli_arguments *arguments)
{
    const char *config = cli_arguments_value(arguments, "config");
    *job = (struct cli_job){.path = arguments->n_words > 0 ? arguments->words[0]
                                                           : cli_arguments_value(arguments, "job")};
    if (arguments->command->job == CLI_CHECKS_JOBS && !is_one_job(arguments)) {
        job->path = NULL;
        if (!has_only_scenarios(arguments)) {
            return CLI_USAGE;
        }
    }
    int code = job->path != NULL ? import(job, &arguments->held) : CLI_DONE;
    const bool is_simulated = arguments->command->job == CLI_SIMULATES_JOB && job->path != NULL;
    code = code == CLI_DONE ? cli_overlays_read(&job->overlays, arguments, is_simulated) : code;
    return code == CLI_DONE && config != NULL ? read_config(job, arguments, config) : code;
}

void cli_job_release(struct cli_job *job)
{
    util_text_release(&job->imported);
    config_release(&job->file);
    cli_overlays_release(&job->overlays);
    if (job->copy != NULL && job->copy_fd >= 0) {
        (void)close(job->copy_fd);
        (void)unlink(job->copy);
    }
    free(job->copy);
    free(job->config_path);
    *job = (struct cli_job){0};
}
