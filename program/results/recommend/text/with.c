// SPDX-License-Identifier: GPL-3.0-or-later
//
// The further values that the rows of a table change: those of `with`, and the options in which
// configuration files differ.
#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/recommend/text/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/vocabulary.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/shown.h"
#include "util/stored.h"

#define DIFFERENCES_MAX 8u // of one configuration file, unless the style is verbose

const struct survey_point *table_own_point(const struct survey *survey)
{
    return survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed] : NULL;
}

// Appends "PATH=VALUE" to a list, with a Flink option named as an axis would be.
static void add_change(const char *path, const char *value, struct results_text *list)
{
    const char *name = scenario_option_short_name(path);
    if (name == NULL && scenario_path_is_setting(path)) {
        const char *last = strrchr(path, '.');
        // The last word of an option that is not modelled says nothing.
        name = scenario_flink_key_of_path(path) == NULL && util_starts_with(path, "config.")
                   ? path + strlen("config.")
                   : results_axis_title(last != NULL ? last + 1 : path, path);
    }
    results_text_add(list, list->size > 0 ? ", " : "");
    results_shown(list, name != NULL ? name : path);
    results_text_char(list, '=');
    results_shown(list, value);
}

static void list_with(const struct survey_setting *setting, const struct survey_setting *own,
                      struct results_text *list)
{
    for (uint32_t i = 0; i < setting->n_with; i++) {
        if (own == NULL || i >= own->n_with ||
            strcmp(own->with[i].text, setting->with[i].text) != 0) {
            add_change(setting->with[i].path, setting->with[i].text, list);
        }
    }
}

// Lists the options of a scenario that the other lacks or, with `compares_values`, has with another
// value. `n` counts them, and at most `n_max` are listed.
static void list_options(const char *own, const char *other, bool compares_values, uint32_t *n,
                         uint32_t n_max, struct results_text *list)
{
    for (struct stored_line line, same; stored_next(&own, "config.", &line);) {
        bool differs = !stored_find_same_path(other, &line, &same) ||
                       (compares_values && !stored_values_equal(&line, &same));
        if (differs && ++*n <= n_max) {
            char *path = util_format("%.*s", line.path_size, line.path);
            char *value = util_format("%.*s", line.value_size, line.value);
            add_change(path, compares_values ? value : "(unset)", list);
            free(path);
            free(value);
        }
    }
}

static int list_differences(const struct table_builder *b, const struct survey *survey,
                            const struct survey_point *point, const struct survey_point *base,
                            struct results_text *list)
{
    struct results_text lines[2] = {{0}};
    uint32_t n_max = b->style->verbose ? UINT32_MAX : DIFFERENCES_MAX;
    uint32_t n = 0;
    int code = survey_read_scenario(survey, point, &lines[0]);
    code = code == SQLITE_OK ? survey_read_scenario(survey, base, &lines[1]) : code;
    const char *own = results_text_string(&lines[0]);
    const char *other = results_text_string(&lines[1]);
    list_options(own, other, true, &n, n_max, list);
    list_options(other, own, false, &n, n_max, list);
    if (n > n_max) {
        results_text_format(list, " and %" PRIu32 " more (--verbose)", n - DIFFERENCES_MAX);
    }
    results_text_release(&lines[0]);
    results_text_release(&lines[1]);
    return code;
}

// The point with a value that differs least from `base` otherwise.
static const struct survey_point *find_nearest(const struct survey *survey, uint32_t axis,
                                               uint32_t value, const struct survey_point *base)
{
    const struct survey_point *nearest = NULL;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->values[axis] == value &&
            (nearest == NULL ||
             survey_distance(survey, point, base) < survey_distance(survey, nearest, base))) {
            nearest = point;
        }
    }
    return nearest;
}

void table_note_with(struct table_builder *b, const struct survey *survey, uint32_t a,
                     const struct survey_point *own, struct results_text *text)
{
    const struct survey_axis *axis = &survey->axes[a];
    const struct survey_point *base = own != NULL ? own : &survey->points[0];
    bool has_files = strcmp(axis->path, "config-file") == 0;
    if (axis->n_values > SURVEY_GROUPS_MAX && base->settings[a].n_with > 0) {
        table_begin_sentence(text);
        results_text_add(text, "The table axis_with has the further values that each row sets.");
    }
    for (uint32_t v = 0; axis->n_values <= SURVEY_GROUPS_MAX && v < axis->n_values; v++) {
        const struct survey_point *point = find_nearest(survey, a, v, base);
        struct results_text list = {0};
        // The default sweep shows a current timeout with the current values that depend on it.
        if (!b->study->survey->is_stepwise || !survey->is_sensitivity ||
            strcmp(point->settings[a].text, survey->current_value) != 0) {
            list_with(&point->settings[a], own != NULL ? &own->settings[a] : NULL, &list);
        }
        if (has_files && point != base && b->code == SQLITE_OK) {
            b->code = list_differences(b, survey, point, base, &list);
        }
        if (list.size > 0) {
            table_begin_sentence(text);
            results_shown(text, axis->texts[v]);
            results_text_add(text, has_files ? " differs from " : " also sets");
            results_shown(text, has_files ? axis->texts[base->values[a]] : "");
            results_text_format(text, "%s %s.", has_files ? " in" : "", results_text_string(&list));
        }
        results_text_release(&list);
    }
}
