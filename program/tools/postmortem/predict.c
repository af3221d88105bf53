// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/predict.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/scenario_files.h"
#include "import/import.h"
#include "loader/flink_keys.h"
#include "loader/run_once.h"
#include "loader/scenario.h"
#include "loader/storage_profiles.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/shown.h"

#define FAULT_SIZE 80u
#define SETS_MAX 256u
#define TRIALS_MAX 16u // runs that look for the moment

// Settings, each ended by a zero.
struct sets {
    struct util_text texts;
    const char *list[SETS_MAX];
    uint32_t n;
};

// The deaths as faults of a scenario, one behind the other; the first `first_ms` after its start.
static void write_faults(const struct story *story, int64_t first_ms, char *texts,
                         const char **faults)
{
    int64_t start_ms = story->failovers[0].death_ms - first_ms;

    for (uint32_t i = 0; i < story->n_failovers; i++) {
        const struct story_failover *f = &story->failovers[i];

        faults[i] = texts + (size_t)i * FAULT_SIZE;
        if (f->how == STORY_DEATH_HUNG) {
            (void)snprintf(texts + (size_t)i * FAULT_SIZE, FAULT_SIZE,
                           "{at: %" PRId64 " ms, freeze: jobmanager, for: %" PRId64 " ms}",
                           f->death_ms - start_ms, f->back_ms - f->death_ms);
            continue;
        }
        (void)snprintf(texts + (size_t)i * FAULT_SIZE, FAULT_SIZE,
                       "{at: %" PRId64 " ms, %s: jobmanager}", f->death_ms - start_ms,
                       f->how == STORY_DEATH_STOPPED ? "terminate" : "kill");
    }
}

// Whether a setting decides something in a simulation. A storage of somebody's own is none that
// Recoup knows; then the scenario's counts.
static bool is_modelled(const struct config_setting *setting)
{
    return !setting->overridden && scenario_flink_keys_find(setting->key) != NULL &&
           (strstr(setting->key, "storageDir") == NULL ||
            scenario_storage_scheme_of(setting->value) != NULL);
}

static void add_set(struct sets *sets, const char *key, const char *value)
{
    if (sets->n < SETS_MAX) {
        util_text_format(&sets->texts, "config.%s='%s'", key, value);
        util_text_char(&sets->texts, '\0');
        sets->n++;
    }
}

// What the scenario says of Flink and the JobManager had not read is Flink's default.
static void write_defaults(const char *path, const struct scenario_overrides *overrides,
                           const struct config *logged, struct sets *sets)
{
    struct scenario scenario;
    bool good = scenario_or_exit(scenario_load(&scenario, path, overrides)) ==
                SCENARIO_OK; // a run reports errors

    for (uint32_t i = 0; good && i < scenario.n_values; i++) {
        const struct scenario_value *value = &scenario.values[i];
        const char *key = strncmp(value->path, "config.", 7) == 0 ? value->path + 7 : NULL;
        struct scenario_flink_value flinks;

        if (key == NULL || value->origin == SCENARIO_PRESET || value->origin == SCENARIO_DEFAULT ||
            scenario_flink_keys_find(key) == NULL) {
            continue;
        }
        flinks = scenario_flink_value(logged, CONFIG_MASTER, key);
        if (!flinks.is_set && flinks.text[0] != '\0') {
            add_set(sets, key, flinks.text);
        }
    }
    scenario_release(&scenario);
}

// What the new JobManager had read, as far as Recoup models it: it counts for the scenario's job.
static void write_sets(const struct story *story, const char *scenario,
                       const struct scenario_overrides *overrides, struct sets *sets)
{
    static const char enabled[] = "execution.batch.job-recovery.enabled";
    const struct story_event *after = &story->events[story->failovers[0].after];
    const struct util_text *lines = &story->processes[after->process].settings;
    const char *at;
    struct config_file file;
    bool known = lines->size > 0 &&
                 config_parse(&file, "flink-conf.yaml", lines->data, lines->size) == CONFIG_OK;

    for (uint32_t i = 0; known && i < file.configs[0].n_settings; i++) {
        const struct config_setting *setting = &file.configs[0].settings[i];

        if (is_modelled(setting)) {
            add_set(sets, setting->key, setting->value);
        }
    }
    if (known) {
        write_defaults(scenario, overrides, &file.configs[0], sets);
    }
    if (known && config_find(&file.configs[0], CONFIG_MASTER, enabled) == NULL) {
        add_set(sets, enabled, "false");
    }
    at = util_text_string(&sets->texts);
    for (uint32_t i = 0; i < sets->n; i++) {
        sets->list[i] = at;
        at += strlen(at) + 1;
    }
    if (lines->size > 0) {
        config_release(&file);
    }
}

static bool run(struct model_result *result, const char *path,
                const struct scenario_overrides *overrides, struct util_text *errors)
{
    struct sim_arena arena;
    struct scenario_run_once trial = {
        .path = path, .overrides = *overrides, .replace_faults = true, .arena = &arena};

    sim_arena_init(&arena, util_memory_share(1));
    bool succeeded = scenario_run_once(&trial, result, NULL, errors);
    sim_arena_release(&arena);
    return succeeded;
}

struct trial {
    const struct story *story;
    const char *scenario;
    struct scenario_overrides overrides;
    char *texts;
    const char **faults;
    struct util_text *errors;
};

// Runs the scenario with the first death at that time, and keeps the result in the place of the one
// before.
static bool try_at(struct trial *t, int64_t first_ms, struct model_result *result)
{
    model_result_release(result);
    memset(result, 0, sizeof *result);
    write_faults(t->story, first_ms, t->texts, t->faults);
    return run(result, t->scenario, &t->overrides, t->errors);
}

// How many subtasks had finished at the first death. UINT64_MAX: the job had ended before.
static uint64_t finished_of(const struct model_result *result)
{
    return result->n_failovers == 0 ? UINT64_MAX
                                    : result->failovers[0].finished_recovered +
                                          result->failovers[0].finished_forgotten;
}

// A cluster is seldom as fast as the scenario. What a crash costs depends on how far the job was,
// so it strikes when as many subtasks have finished as had then, or about so many.
static bool strike(struct trial *t, struct model_result *result)
{
    const struct story_failover *first = &t->story->failovers[0];
    int64_t at_ms = first->death_ms - t->story->events[first->before].at_ms;
    int64_t low_ms = 0;
    int64_t high_ms = -1; // not found yet
    int64_t best_ms = at_ms;
    bool good = try_at(t, at_ms, result);

    for (uint32_t i = 0; i < TRIALS_MAX && good && finished_of(result) != first->finished; i++) {
        bool late = finished_of(result) > first->finished;

        best_ms = finished_of(result) != UINT64_MAX ? at_ms : best_ms;
        low_ms = late ? low_ms : at_ms;
        high_ms = late ? at_ms : high_ms;
        at_ms = high_ms < 0 ? 2 * at_ms + 1 : low_ms + (high_ms - low_ms) / 2;
        good = try_at(t, at_ms, result);
    }
    return good && (finished_of(result) != UINT64_MAX || try_at(t, best_ms, result));
}

// Imports a recorded job, and leaves `imported` empty for a scenario. False after a message.
static bool open_job(const char *path, struct util_text *imported, struct util_text *errors)
{
    size_t size = errors->size;

    if (experiment_kind_of(path) == EXPERIMENT_KIND_OTHER) {
        const char *warning = import_scenario(path, imported, errors);

        if (errors->size > size) {
            return false;
        }
        if (warning != NULL) {
            util_text_format(errors, "warning: %s\n", warning);
        }
    }
    return true;
}

// Without a failover there is nothing to simulate, but a wrong file is still an error.
static bool is_valid(const char *path, const struct scenario_overrides *overrides,
                     struct util_text *errors)
{
    struct scenario scenario;
    int status = scenario_or_exit(scenario_load(&scenario, path, overrides));

    for (uint32_t i = 0; i < scenario.n_errors; i++) {
        run_print_message(errors, &scenario.errors[i], NULL);
    }
    scenario_release(&scenario);
    return status == SCENARIO_OK;
}

bool predict(struct model_result *result, const char *scenario, const struct util_held *held,
             const struct story *story, struct util_text *errors)
{
    struct trial t = {.story = story, .scenario = scenario, .errors = errors};
    struct sets sets = {.n = 0};
    struct util_text imported = {0};
    bool good;

    memset(result, 0, sizeof *result);
    if (util_held_find(held, scenario) == NULL && !open_job(scenario, &imported, errors)) {
        util_text_release(&imported);
        return false;
    }
    t.overrides.held = held;
    t.overrides.text = imported.size > 0 ? &imported : NULL;
    t.texts = util_calloc((size_t)story->n_failovers + 1, FAULT_SIZE);
    t.faults = util_calloc((size_t)story->n_failovers + 1, sizeof *t.faults);
    if (story->n_failovers > 0) {
        write_sets(story, scenario, &t.overrides, &sets);
        t.overrides.faults = t.faults;
        t.overrides.n_faults = story->n_failovers;
        t.overrides.sets = sets.list;
        t.overrides.n_sets = sets.n;
        good = strike(&t, result);
    } else {
        good = is_valid(scenario, &t.overrides, errors);
    }
    util_text_release(&sets.texts);
    util_text_release(&imported);
    free(t.texts);
    free(t.faults);
    return good;
}
