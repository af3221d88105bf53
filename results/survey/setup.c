// SPDX-License-Identifier: GPL-3.0-or-later
//
// The failure and the storage of a stored point, from the lines "PATH = VALUE" of its scenario.
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "results/database/statement.h"
#include "results/survey/survey.h"
#include "util/names.h"

// Copies the value of the first path that is `prefix` followed by `key`, or "". Returns whether
// there is one. `lines` starts with a line feed.
static bool get(const char *lines, const char *prefix, const char *key, char *value, size_t size)
{
    char start[MODEL_NAME_MAX + 96];
    (void)snprintf(start, sizeof(start), "\n%s%s = ", prefix, key);
    const char *found = strstr(lines, start);
    found = found != NULL ? found + strlen(start) : NULL;
    (void)snprintf(value, size, "%.*s", found != NULL ? (int)strcspn(found, "\n") : 0,
                   found != NULL ? found : "");
    return found != NULL;
}

static bool is(const char *lines, const char *prefix, const char *key, const char *expected)
{
    char value[32];
    return get(lines, prefix, key, value, sizeof(value)) && strcmp(value, expected) == 0;
}

// Writes "faults.NAME." of the first fault, and returns the number of faults.
static uint32_t find_faults(const char *lines, char first[MODEL_NAME_MAX + 16])
{
    static const char start[] = "\nfaults.";
    const char *previous = NULL;
    uint32_t n = 0;
    for (const char *at = strstr(lines, start); at != NULL; at = strstr(at + 1, start)) {
        size_t size = strlen(start) + strcspn(at + strlen(start), ".\n") + 1;
        if (previous == NULL) {
            (void)snprintf(first, MODEL_NAME_MAX + 16, "%.*s", (int)size - 1, at + 1);
        }
        n += previous == NULL || strncmp(previous, at, size) != 0 ? 1 : 0;
        previous = at;
    }
    return n;
}

// Whether one failure type cannot describe the faults. Only a fault's effect has the value
// "master".
static bool has_many_failures(const char *lines)
{
    static const char start[] = "\nfaults.";
    uint32_t n = 0;
    for (const char *at = strstr(lines, start); at != NULL; at = strstr(at + 1, start)) {
        const char *key = at + strlen(start) + strcspn(at + strlen(start), ".\n");
        const char *value = key + strcspn(key, " \n");
        n += util_starts_with(value, " = master\n") && !util_starts_with(key, ".name ") &&
             !util_starts_with(key, ".when.");
        n += util_starts_with(key, ".every ") ? 2 : 0;
    }
    return n > 1;
}

static void read_failure(const char *lines, struct survey_setup *setup)
{
    char fault[MODEL_NAME_MAX + 16] = "";
    char interval[2];
    setup->n_faults = find_faults(lines, fault);
    setup->first = setup->n_faults > 0 ? SCENARIO_FAILURE_COUNT : SCENARIO_FAILURE_NONE;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct scenario_failure_info *info = scenario_failure_info(type);
        if (setup->n_faults > 0 && info->action != NULL &&
            is(lines, fault, info->action, info->process)) {
            setup->first = type;
        }
    }
    setup->repeats = setup->n_faults > 0 && get(lines, fault, "every", interval, sizeof(interval));
    setup->failure = has_many_failures(lines) ? SCENARIO_FAILURE_SCENARIO : setup->first;
    (void)get(lines, fault, "for", setup->pause, sizeof(setup->pause));
    (void)get(lines, fault, "at", setup->failure_time, sizeof(setup->failure_time));
    if (setup->failure_time[0] == '{') {
        setup->failure_time[0] = '\0';
    }
    if (setup->pause[0] == '{') {
        (void)snprintf(setup->pause, sizeof(setup->pause), "random length");
    }
}

static bool has_lower_bounds(const char *lines)
{
    static const char pruned[] = "pruned = true\n";
    for (const char *at = strstr(lines, pruned); at != NULL; at = strstr(at + 1, pruned)) {
        char source[MODEL_NAME_MAX + 32], share[32];
        const char *start = at;
        while (start[-1] != '\n') {
            start--;
        }
        (void)snprintf(source, sizeof(source), "%.*s", (int)(at - start), start);
        if (!get(lines, source, "filter-keeps", share, sizeof(share))) {
            return true;
        }
    }
    return false;
}

int survey_read_setup(const struct survey *survey, const struct survey_point *point,
                      struct survey_setup *setup)
{
    struct results_text text = {0};
    results_text_char(&text, '\n');
    int code = survey_read_scenario(survey, point, &text);
    const char *lines = results_text_string(&text);
    *setup = (struct survey_setup){
        .is_durable_at_close = is(lines, "storage.", "durable-at", "close"),
        .recovers = !is(lines, "config.", "execution.batch.job-recovery.enabled", "false"),
        .restarts = is(lines, "config.", "restart-strategy.type", "exponential-delay") ||
                    is(lines, "config.", "restart-strategy.type", "fixed-delay") ||
                    is(lines, "config.", "restart-strategy.type", "failure-rate")};
    setup->has_lower_bounds = has_lower_bounds(lines);
    read_failure(lines, setup);
    (void)get(lines, "storage.", "profile", setup->storage, sizeof(setup->storage));
    // All names but this one are acronyms.
    if (strcmp(setup->storage, "ideal") == 0) {
        (void)snprintf(setup->storage, sizeof(setup->storage), "ideal storage");
    } else {
        for (char *at = setup->storage; *at != '\0'; at++) {
            *at = (char)toupper((unsigned char)*at);
        }
    }
    results_text_release(&text);
    return code;
}
