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

static void add_count_change(const char *verb, uint32_t before, uint32_t after, uint32_t runs,
                             struct util_text *lines)
{
    if (before != after) {
        util_text_format(lines, "%s %" PRIu32 " of %" PRIu32 " runs instead of %" PRIu32 "\n", verb,
                         after, runs, before);
    }
}

static void list_gains(const struct ranking *t, struct util_text *lines)
{
    static const struct {
        enum rating_measure measure;
        const char *verb, *less, *more;
    } costs[] = {{RATING_DURATION, "takes", "less time", "more time"},
                 {RATING_LOST_WORK, "loses", "less work", "more work"},
                 {RATING_DELAY, "has", "less delay", "more delay"},
                 {RATING_BYTES, "writes", "less", "more"},
                 {RATING_REQUESTS, "makes", "fewer requests", "more requests"}};
    const struct grid_point *fixed = &t->grid->points[t->grid->fixed];
    const struct grid_point *best = &t->grid->points[t->best];
    const struct choice_cell before = ranking_count(fixed);
    const struct choice_cell after = ranking_count(best);
    const struct rating rating = ranking_rate(t, fixed, best, 0);

    if (before.runs == after.runs) {
        add_count_change("fails", before.failed, after.failed, after.runs, lines);
        add_count_change("has wrong output in", before.silent, after.silent, after.runs, lines);
    }
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        const struct rating_change change = rating.of[costs[i].measure];

        if (!rating_is_clear(&rating, costs[i].measure) ||
            costs[i].measure == (t->terms.compares_durations ? RATING_DELAY : RATING_DURATION)) {
            continue;
        }
        util_text_format(lines, "%s ", costs[i].verb);
        if (change.before > 0) {
            util_text_format(lines, "%.0f%% ", fabs(100 * (change.after / change.before - 1)));
        }
        util_text_format(lines, "%s\n",
                         change.state == CLAIM_BETTER ? costs[i].less : costs[i].more);
    }
}

// Whether the job as written has the values of the point with the fixes, where `other` differs from
// that point. Without `other`, all settings count.
static bool has_own_values(const struct grid *grid, const struct grid_point *other)
{
    const struct grid_point *fixed = &grid->points[grid->fixed];

    for (uint32_t a = 0; grid->current != GRID_NONE && a < grid->n_axes; a++) {
        if (!ranking_is_given(&grid->axes[a]) &&
            (other == NULL || other->values[a] != fixed->values[a]) &&
            grid->points[grid->current].values[a] != fixed->values[a]) {
            return false;
        }
    }
    return true;
}

// Appends the values of a point without their names, where it differs from another.
static void add_bare_values(const struct grid *grid, const struct grid_point *point,
                            const struct grid_point *other, struct util_text *text)
{
    const char *separator = "";

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        char value[UTIL_UNITS_SIZE];

        if (ranking_is_set(grid, point, a) && point->values[a] != other->values[a]) {
            util_text_add(text, separator);
            util_shown(text, grid_value(&grid->axes[a], point->values[a], value));
            separator = " and ";
        }
    }
}

static void describe_gain(const struct selection *selection, struct util_text *text)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = t->grid;
    const struct grid_point *fixed = &grid->points[grid->fixed];
    const struct grid_point *best = &grid->points[t->best];
    struct util_text lines = {0};

    util_text_add(text, has_own_values(grid, best) ? " Against the current " : " Against ");
    add_bare_values(grid, fixed, best, text);
    util_text_add(text, has_own_values(grid, best) ? "" : " of the fixes");
    if (selection->n_with_runs > 1) {
        util_text_add(text, " for ");
        util_shown(text, selection->grid->conditions[selection->shown].label);
    }
    list_gains(t, &lines);
    util_text_add(text, lines.size > 0 ? ", it " : ", no result clearly changes");
    sentence_add_clauses(&lines, text);
    util_text_char(text, '.');
    if (t->rows[grid->fixed].rule != NULL) {
        util_text_add(text, " The current value is ruled out: ");
        ranking_describe_reason(fixed, t->rows[grid->fixed], text);
        util_text_char(text, '.');
    }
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
                         t->best == t->grid->fixed && t->best != GRID_NONE &&
                                 has_own_values(t->grid, NULL)
                             ? "keeps"
                             : "has");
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
    const struct grid_point *best = &grid->points[t->best];

    if (t->best != grid->fixed) {
        util_text_add(text, "The best configuration has ");
        ranking_describe_values(
            grid, best, grid->fixed != GRID_NONE ? &grid->points[grid->fixed] : NULL, " ", text);
    } else if (has_own_values(grid, NULL)) {
        util_text_add(text, "The current values are best: ");
        describe_best_values(t, text);
    } else {
        util_text_add(text, "The best configuration has ");
        ranking_describe_values(grid, best, &grid->points[grid->current], " ", text);
        util_text_add(text, ", which the fixes set in place of ");
        add_bare_values(grid, &grid->points[grid->current], best, text);
    }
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

// Gets the points with the least and the most of a metric: the center of each condition, or its job
// as written. Returns whether there are two.
static bool find_ends(const struct selection *selection, enum grid_metric metric,
                      bool is_as_written, const struct grid_point *ends[2])
{
    const struct grid *whole = selection->grid;

    ends[0] = ends[1] = NULL;
    for (uint32_t c = 0; c < whole->n_conditions; c++) {
        const struct ranking *t = &selection->rankings[c];
        const uint32_t index = is_as_written ? t->grid->current : t->center;

        if (selection_has_runs(selection, c) && index != GRID_NONE) {
            const struct grid_point *point = &whole->points[whole->conditions[c].points[index]];
            const double mean = point->all[metric].mean;

            ends[0] = ends[0] == NULL || mean < ends[0]->all[metric].mean ? point : ends[0];
            ends[1] = ends[1] == NULL || mean >= ends[1]->all[metric].mean ? point : ends[1];
        }
    }
    return ends[0] != ends[1];
}

static bool look_equal(const struct grid *whole, const struct grid_point *const ends[2],
                       enum grid_metric metric)
{
    const struct util_unit unit = sweep_find_unit(whole, metric);

    return strcmp(util_estimate_in(NULL, unit, ends[0]->all[metric].mean, (double)NAN).text,
                  util_estimate_in(NULL, unit, ends[1]->all[metric].mean, (double)NAN).text) == 0;
}

// `lead` ends with the name of the metric.
static void describe_range(const struct grid *whole, const struct grid_point *const ends[2],
                           enum grid_metric metric, const char *lead, struct util_text *text)
{
    util_text_add(text, lead);
    if (!look_equal(whole, ends, metric)) {
        describe_ends(whole, ends, metric, " ranges from ", true, text);
        return;
    }
    util_text_format(text, " is %s in every condition.",
                     util_estimate_in(NULL, sweep_find_unit(whole, metric),
                                      ends[0]->all[metric].mean, (double)NAN)
                         .text);
}

bool selection_describe_conditions(const struct selection *selection, struct util_text *text)
{
    const struct grid *whole = selection->grid;
    const bool has_durations = selection_has_no_faults(selection);
    const enum grid_metric metric = has_durations ? GRID_MAKESPAN : GRID_LOST_WORK;
    const struct grid_point *ends[2];
    const struct grid_point *written[2];

    if (!find_ends(selection, metric, false, ends)) {
        return false;
    }
    if (whole->has_fixes && find_ends(selection, metric, true, written)) {
        describe_range(whole, written, metric,
                       has_durations ? "As written, the duration" : "As written, the lost work",
                       text);
        describe_range(whole, ends, metric, " With the fixes, it", text);
    } else {
        describe_range(whole, ends, metric, has_durations ? "The duration" : "Lost work", text);
    }
    if (!has_durations && !look_equal(whole, ends, metric)) {
        describe_ends(whole, ends, GRID_DELAY, " Their delays are ", false, text);
    } else if (!has_durations && find_ends(selection, GRID_DELAY, false, ends)) {
        describe_range(whole, ends, GRID_DELAY, " The delay", text);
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
                         grid->is_stepwise ? DOCUMENT_VERBOSE : DOCUMENT_ALWAYS, "Linked", &text);
        }
    }
}
