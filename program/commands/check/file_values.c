// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/file_values.h"

#include <inttypes.h>
#include <string.h>

#include "util/shown.h"

// Returns "" if the baseline has no value for the key.
static const char *find_recorded(const struct scenario_baseline *baseline, const char *key)
{
    for (uint32_t i = 0; i < baseline->n_file_values; i++) {
        if (strcmp(baseline->file_values[i].path, key) == 0) {
            return baseline->file_values[i].value;
        }
    }
    return "";
}

static bool is_hidden_change(const struct scenario_tried_value *value,
                             const struct scenario_baseline *baseline)
{
    return scenario_hides_change(value, find_recorded(baseline, value->key));
}

static void describe(const struct scenario_tried_value *value,
                     const struct scenario_baseline *baseline, struct util_text *text)
{
    const char *before = find_recorded(baseline, value->key);

    util_text_format(text, "%s: ", value->key);
    if (value->shown[0] != '\0') {
        util_shown(text, value->path != NULL ? value->path : "the configuration");
        if (value->line > 0) {
            util_text_format(text, ":%" PRIu32, value->line);
        }
        util_text_format(text, " has %s", value->shown);
    } else {
        util_text_add(text, "the files have no value");
    }
    util_text_add(text, !baseline->lists_file_values ? " (the baseline is too old to record it"
                        : before[0] != '\0'          ? " (was "
                                                     : " (was not set");
    util_shown(text, before);
    util_text_format(text, "), but the scenario has %s\n", value->stated);
}

bool check_file_values_text(const struct scenario *scenario,
                            const struct scenario_baseline *baseline, struct util_text *text)
{
    const size_t size = text->size;

    for (uint32_t i = 0; i < scenario->n_tried_values; i++) {
        if (is_hidden_change(&scenario->tried_values[i], baseline)) {
            describe(&scenario->tried_values[i], baseline, text);
        }
    }
    return text->size > size;
}

void check_file_values_json(const struct scenario *scenario,
                            const struct scenario_baseline *baseline, struct util_json *json)
{
    util_json_array(json);
    for (uint32_t i = 0; i < scenario->n_tried_values; i++) {
        const struct scenario_tried_value *value = &scenario->tried_values[i];
        const char *before = find_recorded(baseline, value->key);

        if (is_hidden_change(value, baseline)) {
            util_json_object(json);
            util_json_put_string(json, "key", value->key);
            util_json_put_string(json, "before", before[0] != '\0' ? before : NULL);
            util_json_put_string(json, "after", value->shown[0] != '\0' ? value->shown : NULL);
            util_json_put_string(json, "scenario", value->stated);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
}

bool check_file_values_match(const struct scenario *scenario,
                             const struct scenario_baseline *baseline)
{
    uint32_t n_shown = 0;

    for (uint32_t i = 0; i < scenario->n_tried_values; i++) {
        const struct scenario_tried_value *value = &scenario->tried_values[i];

        if (strcmp(value->shown, find_recorded(baseline, value->key)) != 0) {
            return false;
        }
        n_shown += value->shown[0] != '\0' ? 1 : 0;
    }
    return n_shown == baseline->n_file_values;
}
