// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values of a recovery setting that are equally good, in words.
#include <sqlite3.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "results/recommend/selection.h"
#include "util/allocate.h"
#include "util/shown.h"

bool tradeoff_is_log_setting(const struct survey_axis *axis)
{
    return axis->key != NULL &&
           (strcmp(axis->key, KEY_MIN_PAUSE) == 0 || strcmp(axis->key, KEY_FLUSH_INTERVAL) == 0 ||
            strcmp(axis->key, KEY_BUFFER_SIZE) == 0);
}

// Returns false if the axis has no equally good values.
static bool grade(const struct tradeoff *tradeoff, uint32_t axis,
                  enum selection_grade grades[SURVEY_GROUPS_MAX])
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_axis *values = &survey->axes[axis];
    // An older sweep was judged by another rule, and an objective has its own. Where the choice was
    // overruled, its equally good values are no longer an alternative.
    bool stands = tradeoff->verdict == TRADEOFF_KEEP || tradeoff->verdict == TRADEOFF_CONFIRMED ||
                  tradeoff->verdict == TRADEOFF_UNCONFIRMED;
    if (!tradeoff_is_log_setting(values) || values->is_condition || !values->numeric || !stands ||
        survey->selection == 1 || values->n_values > SURVEY_GROUPS_MAX || survey->is_sensitivity) {
        return false;
    }
    int code = selection_grade_values(tradeoff, axis, grades);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    return true;
}

uint32_t tradeoff_find_good_values(const struct tradeoff *tradeoff, uint32_t axis,
                                   bool is_good[SURVEY_GROUPS_MAX])
{
    enum selection_grade grades[SURVEY_GROUPS_MAX] = {SELECTION_UNTRIED};
    uint32_t n_good = 0;
    (void)grade(tradeoff, axis, grades);
    for (uint32_t v = 0; v < SURVEY_GROUPS_MAX; v++) {
        is_good[v] = grades[v] == SELECTION_GOOD;
        n_good += is_good[v] ? 1 : 0;
    }
    return n_good;
}

uint32_t tradeoff_describe_range(const struct tradeoff *tradeoff, uint32_t axis,
                                 struct results_text *text)
{
    const struct survey_axis *values = &tradeoff->survey->axes[axis];
    enum selection_grade grades[SURVEY_GROUPS_MAX] = {SELECTION_UNTRIED};
    uint32_t n_good = 0;
    if (!grade(tradeoff, axis, grades)) {
        return 0;
    }
    for (uint32_t first = 0, end = 0; first < values->n_values; first = end + 1) {
        uint32_t last = first;
        end = first;
        if (grades[first] != SELECTION_GOOD) {
            continue;
        }
        results_text_add(text, n_good > 0 ? ", " : "");
        for (; end < values->n_values && grades[end] != SELECTION_POOR; end++) {
            last = grades[end] == SELECTION_GOOD ? end : last;
            n_good += grades[end] == SELECTION_GOOD ? 1 : 0;
        }
        results_shown(text, values->texts[first]);
        if (last > first) {
            results_text_add(text, " to ");
            results_shown(text, values->texts[last]);
        }
    }
    return n_good;
}
