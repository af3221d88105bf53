// SPDX-License-Identifier: GPL-3.0-or-later
//
// The failure and the storage of a stored point, from the lines "PATH = VALUE" of its scenario.
#include <stdio.h>
#include <string.h>

#include "database/grid/grid.h"
#include "database/query.h"
#include "loader/sweep/sweep.h"
#include "util/estimate.h"
#include "util/names.h"
#include "util/stored.h"

#define FAULTS "faults."
#define HISTORY_START "history-start"
#define UNORDERED_FAULTS_MODEL_MIN 10u // earlier sweeps keep the type of their first fault
#define LISTED_TIMES_MODEL_MIN 15u     // earlier sweeps used only the first time of a list
#define WINDOW_SHARE_MAX 0.25          // of the job's duration
#define WINDOW_FAILURES_MIN 5          // fewer are often close to each other by chance

struct faults {
    char first[MODEL_NAME_MAX + 16];     // "faults.NAME."
    char of_master[MODEL_NAME_MAX + 16]; // the same for one that strikes the JobManager
    uint32_t n, n_of_master;
    bool has_repeated, lists_times;
};

// Copies the value of the path that is `prefix` followed by `key`, or "". Returns whether there is
// one.
static bool get(const char *lines, const char *prefix, const char *key, char *value, size_t size)
{
    char path[MODEL_NAME_MAX + 96];
    struct stored_line line;
    (void)snprintf(path, sizeof(path), "%s%s", prefix, key);
    bool is_found = stored_find(lines, path, &line);
    (void)snprintf(value, size, "%.*s", is_found ? line.value_size : 0, is_found ? line.value : "");
    return is_found;
}

static bool is(const char *lines, const char *prefix, const char *key, const char *expected)
{
    char value[64];
    return get(lines, prefix, key, value, sizeof(value)) && strcmp(value, expected) == 0;
}

// What follows "faults.NAME" in a line.
static const char *key_of(const struct stored_line *line)
{
    return line->path + strlen(FAULTS) + strcspn(line->path + strlen(FAULTS), ".\n");
}

// Apart from names, only an effect has a process as its value.
static bool strikes(const struct stored_line *line, const char *process)
{
    return stored_value_is(line, process) && !util_starts_with(key_of(line), ".name ") &&
           !util_starts_with(key_of(line), ".when.");
}

// Whether a resolved value is `values` or `trace`, which is the same in every run.
static bool is_list(const char *value)
{
    return util_starts_with(value, "{values: ") || util_starts_with(value, "{trace: ");
}

// Whether the fault of this line belongs to a history, which no failure type replaces.
static bool is_recorded(const char *lines, const struct stored_line *line)
{
    char fault[MODEL_NAME_MAX + 16];
    char value[16];
    (void)snprintf(fault, sizeof(fault), "%.*s", (int)(key_of(line) - line->path) + 1, line->path);
    return get(lines, "", HISTORY_START, value, sizeof(value)) &&
           get(lines, fault, "at", value, sizeof(value)) && is_list(value);
}

static struct faults find_faults(const char *lines, bool has_listed_times)
{
    struct faults faults = {0};
    const char *previous = "";
    const char *at = lines;
    for (struct stored_line line; stored_next(&at, FAULTS, &line); previous = line.path) {
        const char *key = key_of(&line);
        int size = (int)(key - line.path) + 1;
        if (strncmp(previous, line.path, (size_t)size) != 0 && faults.n++ == 0) {
            (void)snprintf(faults.first, sizeof(faults.first), "%.*s", size, line.path);
        }
        if (strikes(&line, "master") && !is_recorded(lines, &line)) {
            (void)snprintf(faults.of_master, sizeof(faults.of_master), "%.*s", size, line.path);
            faults.n_of_master++;
        }
        faults.lists_times |=
            has_listed_times && util_starts_with(key, ".at ") && is_list(line.value);
        faults.has_repeated |= faults.lists_times || util_starts_with(key, ".every ");
    }
    return faults;
}

// SCENARIO_FAILURE_COUNT if no type has the fault's effect.
static enum scenario_failure_type type_of_fault(const char *lines, const char *fault)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct scenario_failure_info *info = scenario_failure_info(type);
        if (info->action != NULL && is(lines, fault, info->action, info->process)) {
            return type;
        }
    }
    return SCENARIO_FAILURE_COUNT;
}

// The type on the point's axis of failures, or SCENARIO_FAILURE_COUNT.
static enum scenario_failure_type listed_type(const struct grid *grid,
                                              const struct grid_point *point)
{
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (strcmp(grid->axes[a].path, SCENARIO_SWEEP_FAILURE_AXIS) == 0 &&
            point->values[a] != GRID_NONE) {
            return scenario_failure_find(point->settings[a].text);
        }
    }
    return SCENARIO_FAILURE_COUNT;
}

// The type that the sweep selected, or SCENARIO if the point has the scenario's own faults.
static enum scenario_failure_type selected_type(const struct grid *grid,
                                                const struct grid_point *point, const char *lines,
                                                const struct faults *faults)
{
    if (listed_type(grid, point) != SCENARIO_FAILURE_COUNT) {
        return listed_type(grid, point);
    }
    // Without an axis, the type is stored as the first fault. It has a random time, and replaces
    // all other faults of the JobManager.
    bool has_no_other = faults->n_of_master == 0 || strcmp(faults->of_master, faults->first) == 0;
    enum scenario_failure_type first = type_of_fault(lines, faults->first);
    if (has_no_other && first != SCENARIO_FAILURE_COUNT &&
        is(lines, faults->first, "at", SCENARIO_FAILURE_RANDOM_TIME)) {
        return first;
    }
    return grid->changes_faults && faults->n_of_master == 0 ? SCENARIO_FAILURE_NONE
                                                            : SCENARIO_FAILURE_SCENARIO;
}

static void read_failure(const struct grid *grid, const struct grid_point *point, const char *lines,
                         struct grid_setup *setup)
{
    const bool has_listed_times = grid->model >= LISTED_TIMES_MODEL_MIN;
    const struct faults faults = find_faults(lines, has_listed_times);

    setup->n_faults = faults.n;
    setup->failure = selected_type(grid, point, lines, &faults);
    setup->adds_failure =
        setup->failure != SCENARIO_FAILURE_SCENARIO && setup->failure != SCENARIO_FAILURE_NONE;
    // On an axis, the scenario's faults must not share their name with another value.
    if (setup->failure == SCENARIO_FAILURE_SCENARIO &&
        listed_type(grid, point) == SCENARIO_FAILURE_COUNT && !faults.has_repeated &&
        faults.n_of_master <= 1) {
        setup->failure = faults.n_of_master == 1 && grid->model >= UNORDERED_FAULTS_MODEL_MIN
                             ? type_of_fault(lines, faults.of_master)
                         : faults.n > 0 ? type_of_fault(lines, faults.first)
                                        : SCENARIO_FAILURE_NONE;
    }
}

// Appends a trigger that is a list. Its digest tells it from other lists, whatever the file's name.
static void add_list(const char *lines, const char *fault, const char *key,
                     struct util_text *triggers)
{
    enum { DIGEST_DIGITS = 16 };
    char path[MODEL_NAME_MAX + 32];
    struct stored_line line;
    (void)snprintf(path, sizeof(path), "%s%s", fault, key);
    if (stored_find(lines, path, &line) && line.value_size > DIGEST_DIGITS) {
        util_text_format(triggers, "%slist of %s %.*s", triggers->size > 0 ? ", " : "", key,
                         DIGEST_DIGITS, line.value + line.value_size - DIGEST_DIGITS - 1);
    }
}

// Appends the triggers of the faults that strike a process. Returns false if one can fire any time.
static bool list_triggers(const char *lines, const char *process, struct util_text *triggers)
{
    static const char *const keys[] = {"at",     "every", "when.stage", "when.finished",
                                       "during", "on",    "nth"};
    struct stored_line line;
    for (const char *at = lines; stored_next(&at, FAULTS, &line);) {
        char fault[MODEL_NAME_MAX + 16];
        char value[MODEL_NAME_MAX + 32];
        // A slowdown lasts, and destroys no work at its beginning.
        if (!strikes(&line, process) || util_starts_with(key_of(&line), ".slow ")) {
            continue;
        }
        (void)snprintf(fault, sizeof(fault), "%.*s", (int)(key_of(&line) - line.path) + 1,
                       line.path);
        for (size_t k = 0; k < sizeof(keys) / sizeof(keys[0]); k++) {
            if (!get(lines, fault, keys[k], value, sizeof(value))) {
                continue;
            }
            const bool is_shifted = is_list(value) && strcmp(keys[k], "at") == 0 &&
                                    is(lines, "", HISTORY_START, "random");
            if (is_list(value) && !is_shifted) {
                add_list(lines, fault, keys[k], triggers);
                continue;
            }
            if (is_shifted || strcmp(value, SCENARIO_FAILURE_RANDOM_TIME) == 0 ||
                (value[0] == '{' && strcmp(keys[k], "every") == 0)) {
                return false;
            }
            util_text_format(triggers, "%s%s %s", triggers->size > 0 ? ", " : "", keys[k], value);
        }
    }
    return true;
}

// Leaves `triggers` empty if the failure can occur any time. What a recovery loses depends on
// when the JobManager fails, so random faults of other processes do not spread its moment.
static void find_triggers(const char *lines, struct util_text *triggers)
{
    static const char *const processes[] = {"master", "worker", "zookeeper", "job"};
    for (size_t i = 0; triggers->size == 0 && i < sizeof(processes) / sizeof(processes[0]); i++) {
        if (!list_triggers(lines, processes[i], triggers)) {
            util_text_clear(triggers);
            return;
        }
    }
}

// A distribution can be so narrow that it is one moment too. The runs show how much it covers.
static void read_window(const struct grid *grid, const struct grid_point *point,
                        struct grid_setup *setup)
{
    struct database_statement s =
        DATABASE_PREPARE(grid->queries,
                         "SELECT min(at_ns), max(at_ns), avg(job_faultless_makespan_ns), count(*)"
                         " FROM failover JOIN run ON run.id = run_id WHERE point_id = ?",
                         point->id);
    if (database_statement_row(&s) && sqlite3_column_int64(s.statement, 3) >= WINDOW_FAILURES_MIN) {
        const double from_ns = sqlite3_column_double(s.statement, 0);
        const double to_ns = sqlite3_column_double(s.statement, 1);
        const struct util_unit unit = util_time_unit(to_ns);
        if (to_ns - from_ns < WINDOW_SHARE_MAX * sqlite3_column_double(s.statement, 2)) {
            (void)snprintf(setup->moment, sizeof(setup->moment), "between %.3g and %.3g %s",
                           from_ns / unit.size, to_ns / unit.size, unit.name);
        }
    }
    database_statement_release(&s);
}

// A pooled point has one moment only if all its members have the same.
static void read_moment(const struct grid *grid, const struct grid_point *point, const char *lines,
                        struct grid_setup *setup)
{
    struct util_text triggers = {0};
    find_triggers(lines, &triggers);
    for (uint32_t m = 1; triggers.size > 0 && m < point->n_members; m++) {
        struct util_text scenario = {0};
        struct util_text other = {0};
        grid_read_scenario(grid, point->members[m], &scenario);
        find_triggers(util_text_string(&scenario), &other);
        if (strcmp(util_text_string(&triggers), util_text_string(&other)) != 0) {
            util_text_clear(&triggers);
        }
        util_text_release(&scenario);
        util_text_release(&other);
    }
    const char *all = util_text_string(&triggers);
    const bool is_one_time = util_starts_with(all, "at ") && strchr(all, ',') == NULL;
    if (strchr(all, '{') != NULL) {
        read_window(grid, point, setup);
    } else if (triggers.size > 0) {
        (void)snprintf(setup->moment, sizeof(setup->moment), "%s",
                       is_one_time ? all : "at the same times or triggers");
    }
    util_text_release(&triggers);
}

int grid_read_setup(const struct grid *grid, const struct grid_point *point,
                    struct grid_setup *setup)
{
    struct util_text text = {0};

    grid_read_scenario(grid, point, &text);
    const char *lines = util_text_string(&text);

    *setup = (struct grid_setup){0};
    read_failure(grid, point, lines, setup);
    read_moment(grid, point, lines, setup);
    util_text_release(&text);
    return grid->queries->code;
}
