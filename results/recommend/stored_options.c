// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink options as a sweep stores them, turned back into Flink's syntax.
#include <stdio.h>
#include <string.h>

#include "results/recommend/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/options.h"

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

    (void)snprintf(value, RECOMMEND_TEXT, "%s", text);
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
