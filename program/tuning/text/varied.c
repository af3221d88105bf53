// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a sweep says of the axes that the user has varied: their best values, and the options that
// move with them.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "tuning/text/text.h"
#include "util/shown.h"

#define LINKED_VALUES_MAX 6u // of more, only the first and the last are listed
#define NAMED_CONDITIONS_MAX 4u

// --- the result ----------------------------------------------------------------------------------

static void describe_gain(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const bool has_durations = t->terms.compares_durations;
    const enum grid_metric metrics[] = {has_durations ? GRID_MAKESPAN : GRID_LOST_WORK,
                                        has_durations ? GRID_LOST_WORK : GRID_DELAY, GRID_BYTES};
    const char *const names[] = {has_durations ? "duration" : "lost work",
                                 has_durations ? "lost work" : "delay", "bytes written"};
    const struct grid *grid = t->grid;
    const char *lead = ": ";

    util_text_add(text, grid->fixed == grid->current ? " Against the current values"
                                                     : " Against the unchanged configuration");
    if (selection->n_with_runs > 1) {
        util_text_add(text, " for ");
        util_shown(text, selection->grid->conditions[selection->shown].label);
    }
    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        const struct claim change =
            ranking_compare(&grid->points[grid->fixed], &grid->points[t->best], metrics[i]);

        util_text_format(text, "%s%s ", lead, names[i]);
        ranking_describe_change(&change, true, text);
        lead = ", ";
    }
    util_text_char(text, '.');
}

static void describe_best_values(const struct ranking *t, struct util_text *text)
{
    if (t->best != GRID_NONE) {
        ranking_describe_values(t->grid, &t->grid->points[t->best], NULL, " ", text);
    } else {
        util_text_add(text, "none");
    }
}

// The number of conditions whose best row has the values of the shown one.
static uint32_t count_agreeing(const struct selection *selection)
{
    struct util_text shown = {0};
    struct util_text other = {0};
    uint32_t n = 0;

    describe_best_values(&selection->rankings[selection->shown], &shown);
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            util_text_clear(&other);
            describe_best_values(&selection->rankings[c], &other);
            n += strcmp(util_text_string(&shown), util_text_string(&other)) == 0;
        }
    }
    util_text_release(&shown);
    util_text_release(&other);
    return n;
}

static void describe_best_of_conditions(const struct selection *selection, struct util_text *text)
{
    const uint32_t n_agreeing = count_agreeing(selection);
    const char *separator = "The best configuration depends on the condition: ";

    if (n_agreeing == selection->n_with_runs || selection->n_with_runs > NAMED_CONDITIONS_MAX) {
        const struct ranking *t = &selection->rankings[selection->shown];

        util_text_format(text, "The best configuration %s ",
                         t->best == t->grid->fixed ? "keeps" : "has");
        describe_best_values(t, text);
        util_text_format(text, " in %" PRIu32 " of %" PRIu32 " conditions.", n_agreeing,
                         selection->n_with_runs);
        return;
    }
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            util_text_add(text, separator);
            describe_best_values(&selection->rankings[c], text);
            util_text_add(text, " for ");
            util_shown(text, selection->grid->conditions[c].label);
            separator = "; ";
        }
    }
    util_text_char(text, '.');
}

// A sweep of conditions compares only the job with and without the fixes.
static bool sets_a_value(const struct ranking *t)
{
    struct util_text values = {0};

    describe_best_values(t, &values);
    const bool has_value = values.size > 0;

    util_text_release(&values);
    return has_value;
}

void selection_describe_best(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = t->grid;

    if (selection->n_with_runs > 1) {
        describe_best_of_conditions(selection, text);
        return;
    }
    if (!sets_a_value(t)) {
        util_text_add(text, t->best == grid->current ? "The current options are best."
                                                     : "The best configuration has the fixes.");
        return;
    }
    util_text_add(text, t->best != grid->fixed ? "The best configuration has "
                        : t->best == grid->current
                            ? "The current values are best: "
                            : "With the fixes, the best configuration keeps ");
    describe_best_values(t, text);
    if (selection->grid->n_conditions > 1) {
        util_text_add(text, " for ");
        util_shown(text, selection->grid->conditions[selection->shown].label);
    }
    util_text_char(text, '.');
}

void selection_describe_best_gain(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    if (t->grid->fixed != GRID_NONE && t->best != t->grid->fixed) {
        describe_gain(selection, text);
    }
}

static void describe_ends(const struct grid *whole, const struct grid_point *const ends[2],
                          enum grid_metric metric, const char *lead, bool has_labels,
                          struct util_text *text)
{
    const struct util_unit unit = sweep_find_unit(whole, metric);

    for (size_t i = 0; i < 2; i++) {
        util_text_format(text, "%s%s",
                         i == 0       ? lead
                         : has_labels ? " to "
                                      : " and ",
                         util_estimate_in(NULL, unit, ends[i]->all[metric].mean, (double)NAN).text);
        if (has_labels) {
            util_text_add(text, " with ");
            util_shown(text, whole->conditions[ends[i]->condition].label);
        }
    }
    util_text_char(text, '.');
}

bool selection_describe_conditions(const struct selection *selection, struct util_text *text)
{
    const struct grid *whole = selection->grid;
    const enum grid_metric metric =
        selection_has_no_faults(selection) ? GRID_MAKESPAN : GRID_LOST_WORK;
    const struct grid_point *ends[2] = {NULL, NULL}; // with the least and the most of the metric

    for (uint32_t c = 0; c < whole->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            const struct grid_point *point =
                &whole->points[whole->conditions[c].points[selection->rankings[c].center]];
            const double mean = point->all[metric].mean;

            ends[0] = ends[0] == NULL || mean < ends[0]->all[metric].mean ? point : ends[0];
            ends[1] = ends[1] == NULL || mean >= ends[1]->all[metric].mean ? point : ends[1];
        }
    }
    if (ends[0] == ends[1]) {
        return false;
    }
    if (metric == GRID_MAKESPAN) {
        describe_ends(whole, ends, metric, "The duration ranges from ", true, text);
    } else {
        describe_ends(whole, ends, metric, "Lost work ranges from ", true, text);
        describe_ends(whole, ends, GRID_DELAY, " Their delays are ", false, text);
    }
    return true;
}

// --- options that move with an axis --------------------------------------------------------------

// The value of a path in the rows that have one value of an axis, or NULL.
static const char *find_linked(const struct grid *grid, uint32_t axis, uint32_t value,
                               const char *path)
{
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_setting *setting = &grid->points[i].settings[axis];

        if (grid->points[i].values[axis] != value || !ranking_is_in_grid(grid, i)) {
            continue;
        }
        for (uint32_t k = 0; k < setting->n_with; k++) {
            if (strcmp(setting->with[k].path, path) == 0) {
                return setting->with[k].text;
            }
        }
    }
    return NULL;
}

static void describe_linked(const struct grid *grid, uint32_t a, const char *path,
                            struct util_text *text)
{
    const struct grid_axis *axis = &grid->axes[a];
    const char *key = scenario_flink_key_of_path(path);
    const uint32_t step = axis->n_values > LINKED_VALUES_MAX ? axis->n_values - 1 : 1;
    const char *separator = ": ";

    util_shown(text, key != NULL ? key : path);
    util_text_add(text, " moves with ");
    util_shown(text, grid_axis_title(axis));
    for (uint32_t v = 0; v < axis->n_values; v += step) {
        const char *linked = find_linked(grid, a, v, path);
        char value[UTIL_UNITS_SIZE];

        if (linked != NULL) {
            util_text_add(text, separator);
            util_shown(text, linked);
            util_text_add(text, " at ");
            util_shown(text, grid_value(axis, v, value));
            separator = ", ";
        }
    }
    util_text_char(text, '.');
}

void selection_add_linked(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = t->grid;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_setting *setting = &grid->points[t->center].settings[a];

        for (uint32_t k = 0; ranking_is_varied(&grid->axes[a]) && k < setting->n_with; k++) {
            struct util_text text = {0};

            describe_linked(grid, a, setting->with[k].path, &text);
            document_add(document, DOCUMENT_NOTE,
                         grid->is_stepwise ? DOCUMENT_VERBOSE : DOCUMENT_SHORTEST, "Linked", &text);
        }
    }
}
