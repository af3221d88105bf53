// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink options as a sweep stores them, turned back into Flink's syntax.
#include <stdio.h>
#include <string.h>

#include "results/recommend/stored/plan.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/options.h"

bool recommend_unquote(const char *text, char *value, size_t size)
{
    size_t length = strlen(text);
    bool is_single = length >= 2 && text[0] == '\'' && text[length - 1] == '\'';
    // Escapes need the quotes, and are rare enough to leave as they are.
    bool is_double =
        length >= 2 && text[0] == '"' && strpbrk(text + 1, "\"\\") == text + length - 1;
    size_t quote = is_single || is_double ? 1 : 0;
    size_t n = 0;

    for (size_t i = quote; i < length - quote && n + 1 < size; i++) {
        value[n++] = text[i];
        i += is_single && text[i] == '\'' ? 1 : 0;
    }
    value[n] = '\0';
    return length - 2 * quote < size;
}

// A duration or size as a number; false for all else.
static bool number_of(const struct scenario_option *row, const char *text, int64_t *number)
{
    if (row->type == SCENARIO_DURATION) {
        return scenario_units_flink_duration(text, number) == SCENARIO_UNITS_OK;
    }
    return row->type == SCENARIO_SIZE &&
           scenario_units_flink_size(text, number) == SCENARIO_UNITS_OK;
}

// Flink reads durations as scenario files write them, but for microseconds, which it calls "µs".
static void write_value(const struct scenario_option *row, const char *text, bool sampled,
                        char value[RECOMMEND_TEXT])
{
    int64_t number;
    size_t size;

    (void)recommend_unquote(text, value, RECOMMEND_TEXT);
    if (row == NULL || !number_of(row, text, &number)) {
        return;
    }
    if (row->type == SCENARIO_DURATION) {
        if (sampled) {
            scenario_units_written_text(number, value);
        } else {
            scenario_units_duration_text(number, value);
        }
        size = strlen(value);
        if (size > 3 && strcmp(value + size - 3, " us") == 0) {
            (void)snprintf(value, RECOMMEND_TEXT, "%lld ns", (long long)number);
        }
    } else {
        scenario_units_size_text(number, value);
    }
}

void recommend_flink_value(const char *key, const char *text, bool is_sampled,
                           char value[RECOMMEND_TEXT])
{
    write_value(scenario_options_find(SCENARIO_SECTION_CONFIG, key), text, is_sampled, value);
}
