// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/original.h"

#include <ctype.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "importers/import.h"
#include "models/version.h"
#include "results/database/definition.h"
#include "results/database/query.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/shell.h"
#include "util/shown.h"

// Reading a pipe or a terminal again could block.
static bool is_regular_file(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

// Such a path leads to other content in each process, even if that is a regular file.
static bool names_descriptor(const char *text)
{
    return strstr(text, "/dev/stdin") != NULL || strstr(text, "/dev/fd/") != NULL ||
           strstr(text, "/proc/self/fd/") != NULL;
}

// An override can name one configuration file or a list of them.
static bool can_read_again(const char *scenario_path, const struct hazard_overrides *sets)
{
    for (uint32_t i = 0; i < sets->n_sets; i++) {
        if (util_starts_with(sets->sets[i], "config-file=") && names_descriptor(sets->sets[i])) {
            return false;
        }
    }
    return !names_descriptor(scenario_path) && is_regular_file(scenario_path);
}

static bool has_key(const struct scenario *scenario, const char *stored_key)
{
    char key[SCENARIO_SWEEP_KEY_SIZE];

    scenario_point_key(scenario->canonical, key);
    return strcmp(key, stored_key) == 0;
}

// Appends the value, or the items, of a member of the sweep's definition. Returns a SQLite code.
static int read_origin(const struct survey *survey, const char *path, struct hazard_overrides *list)
{

    struct results_statement s =
        RESULTS_PREPARE(survey->queries,
                        "SELECT value FROM sweep, json_each(" RESULTS_SWEEP_DEFINITION_SQL
                        ", ?) WHERE sweep_key = ?",
                        path, survey->key);
    while (results_statement_row(&s)) {
        hazard_overrides_add(list, "%s", results_column_text(s.statement, 0));
    }
    return results_statement_release(&s);
}

int original_read_fixes(const struct survey *survey, struct hazard_overrides *fixes)
{
    return read_origin(survey, "$.origin.fixes", fixes);
}

// Leaves `scenario` zeroed if the files cannot be loaded.
static int load(const struct survey *survey, struct scenario *scenario, bool *has_changed)
{
    struct hazard_overrides names = {0}; // the scenario's path and key
    struct hazard_overrides sets = {0};
    struct results_text imported = {0};
    struct results_text errors = {0};
    read_origin(survey, "$.origin.scenario", &names);
    read_origin(survey, "$.origin.key", &names);
    int code = read_origin(survey, "$.origin.set", &sets);
    *has_changed = false;
    if (code == SQLITE_OK && names.n_sets == 2 && names.sets[1][0] != '\0' &&
        can_read_again(names.sets[0], &sets)) {
        results_import_scenario(names.sets[0], &imported, &errors);
        const struct scenario_overrides overrides = {
            .sets = sets.sets, .n_sets = sets.n_sets, .text = imported.size > 0 ? &imported : NULL};
        int status = scenario_load(scenario, names.sets[0], &overrides);
        code = status == SCENARIO_ENOMEM ? SQLITE_NOMEM : code;
        if (status == SCENARIO_OK) {
            *has_changed = !has_key(scenario, names.sets[1]);
        } else {
            scenario_release(scenario);
        }
    }
    hazard_overrides_release(&names);
    hazard_overrides_release(&sets);
    results_text_release(&imported);
    results_text_release(&errors);
    return code;
}

void original_command(const struct survey *survey, const char *name, struct results_text *text)
{
    const char *arguments = survey->points[0].job_arguments;
    if (arguments != NULL && arguments[0] != '\0') {
        results_text_format(text, "recoup %s ", name);
        results_shown(text, arguments);
        return;
    }
    struct hazard_overrides path = {0};
    struct hazard_overrides sets = {0};
    read_origin(survey, "$.origin.scenario", &path);
    int code = read_origin(survey, "$.origin.set", &sets);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    struct results_text command = {0};
    results_text_format(&command, "recoup %s ", name);
    results_shell_file(&command,
                       path.n_sets == 1 && path.sets[0][0] != '\0' ? path.sets[0] : "JOB");
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        // The last one is the failure of the sweep, which the command replaces by its own.
        if (i + 1 < sets.n_sets || !util_starts_with(sets.sets[i], "faults=")) {
            results_text_add(&command, " --set ");
            results_shell_word(&command, sets.sets[i]);
        }
    }
    results_shown(text, results_text_string(&command));
    results_text_release(&command);
    hazard_overrides_release(&path);
    hazard_overrides_release(&sets);
}

// --- the newer database --------------------------------------------------------------------------

static bool has_sweep_of(const char *path, const char *name, const struct scenario *scenario)
{
    struct survey other = {0};
    struct hazard_overrides key = {0};
    bool matches = survey_read_one(&other, path, name) == SURVEY_OK &&
                   read_origin(&other, "$.origin.key", &key) == SQLITE_OK && key.n_sets == 1 &&
                   has_key(scenario, key.sets[0]);
    hazard_overrides_release(&key);
    survey_release(&other);
    return matches;
}

// Searches STEM.db, STEM-2.db and so on, as `sweep` names them. The caller frees the result.
static char *search_series(const struct survey *survey, int stem_size,
                           const struct scenario *scenario)
{
    const char *stem = survey->database.path;
    for (unsigned n = 1;; n++) {
        char *path = n == 1 ? util_format("%.*s.db", stem_size, stem)
                            : util_format("%.*s-%u.db", stem_size, stem, n);
        bool exists = is_regular_file(path);
        if (exists && strcmp(path, stem) != 0 && has_sweep_of(path, survey->name, scenario)) {
            return path;
        }
        free(path);
        if (!exists) {
            return NULL;
        }
    }
}

// A number at the end of the database's name may belong to the job or to the series.
static char *find_newer_database(const struct survey *survey, const struct scenario *scenario)
{
    const char *path = survey->database.path;
    const char *suffix = strrchr(path, '.');
    if (suffix == NULL || strcmp(suffix, ".db") != 0) {
        return NULL;
    }
    int size = (int)(suffix - path);
    char *found = search_series(survey, size, scenario);
    while (size > 0 && isdigit((unsigned char)path[size - 1]) != 0) {
        size--;
    }
    bool has_number = size > 0 && path[size - 1] == '-';
    return found == NULL && has_number ? search_series(survey, size - 1, scenario) : found;
}

void original_describe_change(const struct survey *survey, struct results_text *text)
{
    struct scenario scenario = {0};
    bool has_changed;
    // Another model can resolve the same files differently.
    if (survey->model != MODEL_VERSION) {
        return;
    }
    if (load(survey, &scenario, &has_changed) != SQLITE_OK) {
        results_text_add(text, "These results could not be compared with the scenario's files.");
    } else if (has_changed) {
        char *newer = find_newer_database(survey, &scenario);
        results_shown(text, scenario.path);
        results_text_add(text, " or its configuration has changed since this sweep. For current "
                               "results, ");
        results_text_add(text, newer != NULL ? "use " : "run the sweep again");
        results_shown(text, newer != NULL ? newer : "");
        results_text_char(text, '.');
        free(newer);
    }
    scenario_release(&scenario);
}
