// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the sensitivity sweeps. Each varies one timeout under some failure types, and
// chooses nothing.
#include <inttypes.h>
#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"

#define TAB DOCUMENT_CELL
#define UNIT DOCUMENT_UNIT

int selection_name_side(const struct grid *grid, const struct grid_point *point,
                        struct util_text *text)
{
    struct grid_setup setup = {.failure = SCENARIO_FAILURE_COUNT};
    const int code = grid_read_setup(grid, point, &setup);

    for (uint32_t a = 1; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        char value[UTIL_UNITS_SIZE];

        util_text_add(text, a > 1 ? ", " : "");
        if (setup.failure != SCENARIO_FAILURE_COUNT &&
            (strcmp(axis->path, "faults") == 0 || strcmp(axis->path, "failure") == 0)) {
            util_text_add(text, scenario_failure_info(setup.failure)->label);
        } else if (point->values[a] != GRID_NONE) {
            util_shown(text, grid_axis_title(axis));
            util_text_char(text, '=');
            util_shown(text, grid_value(axis, point->values[a], value));
        }
    }
    return code;
}

// The point under the same failure whose value is that of the fixes; or NULL.
static const struct grid_point *find_start(const struct grid *grid, const struct grid_point *point)
{
    for (const struct grid_point *other = grid->points; other < grid->points + grid->n_points;
         other++) {
        if (other->n_runs > 0 && other->settings[0].text != NULL &&
            strcmp(other->settings[0].text, grid->fixed_value) == 0 &&
            grid_distance(grid, point, other) == (point->values[0] != other->values[0])) {
            return other;
        }
    }
    return NULL;
}

// Of the points with one value, that which ends badly most often, or else adds the most delay.
static const struct grid_point *find_most_harmed(const struct grid *grid, uint32_t value)
{
    const struct grid_point *worst = NULL;
    double worst_bad = 0;
    double worst_ns = 0;

    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        const struct grid_point *start = find_start(grid, p);

        if (p->n_runs == 0 || p->values[0] != value || start == NULL || start == p) {
            continue;
        }
        const double bad = (double)p->outcomes.bad - start->outcomes.bad;
        const double ns = p->all[GRID_DELAY].mean - start->all[GRID_DELAY].mean;

        if (worst == NULL || run_rank(bad, ns, worst_bad, worst_ns) > 0) {
            worst = p;
            worst_bad = bad;
            worst_ns = ns;
        }
    }
    return worst;
}

// Appends the cells with the failure of a point and its outcomes.
static void add_outcomes(const struct grid *grid, const struct grid_point *point, bool has_wrong,
                         struct util_text *text)
{
    const struct choice_cell cell = ranking_count(point);

    util_text_add(text, TAB);
    const int code = selection_name_side(grid, point, text);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    util_text_format(text, TAB "%" PRIu32 "/%" PRIu32, cell.failed, cell.runs);
    if (has_wrong) {
        util_text_format(text, TAB "%" PRIu32, cell.silent);
    }
}

static void add_value(const struct grid *grid, const struct grid_point *point,
                      struct util_text *text)
{
    char value[UTIL_UNITS_SIZE];

    util_shown(text, grid_value(&grid->axes[0], point->values[0], value));
}

static void add_amount(double amount, struct util_text *text)
{
    util_text_format(text, "%.*f",
                     fabs(amount) < 0.005 || amount >= 9.95 ? 0
                     : amount >= 0.995                      ? 1
                                                            : 2,
                     amount);
}

// A pause that a timeout outlasts costs almost nothing, so percentages would say little.
static void add_change(const struct selection *selection, const struct grid_point *start,
                       const struct grid_point *point, enum grid_metric metric,
                       struct util_text *text)
{
    const struct claim change = ranking_compare(start, point, metric);
    const double unit = sweep_find_unit(selection->grid, metric).size;

    util_text_add(text, TAB);
    if (claim_is_clear(&change)) {
        add_amount(start->all[metric].mean / unit, text);
        util_text_add(text, " -> ");
        add_amount(point->all[metric].mean / unit, text);
    } else {
        ranking_describe_change(&change, true, text);
    }
}

// Each other value, under the failure that harms it most.
static void add_changes(const struct selection *selection, const struct grid *grid, bool has_wrong,
                        struct util_text *text)
{
    bool has_name = true;

    for (uint32_t value = 0; value < grid->axes[0].n_values; value++) {
        const struct grid_point *point = find_most_harmed(grid, value);

        if (point == NULL) {
            continue;
        }
        util_shown(text, has_name ? grid_axis_title(&grid->axes[0]) : "");
        util_text_add(text, has_name ? "\n  " : "  ");
        add_value(grid, find_start(grid, point), text);
        util_text_add(text, " -> ");
        add_value(grid, point, text);
        add_outcomes(grid, point, has_wrong, text);
        for (enum grid_metric metric = GRID_LOST_WORK; metric <= GRID_DELAY; metric++) {
            add_change(selection, find_start(grid, point), point, metric, text);
        }
        util_text_char(text, '\n');
        has_name = false;
    }
}

static void add_all(const struct selection *selection, const struct grid *grid, bool has_wrong,
                    struct util_text *text)
{
    // The advice can have another value, such as a longer restart delay.
    const char *start_mark =
        selection_has_advice(selection) ? TAB "in the sweep\n" : TAB "with the fixes\n";
    bool has_name = true;

    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        if (p->n_runs > 0 && p->values[0] != GRID_NONE) {
            util_shown(text, has_name ? grid_axis_title(&grid->axes[0]) : "");
            util_text_add(text, TAB);
            add_value(grid, p, text);
            add_outcomes(grid, p, has_wrong, text);
            table_add_mean(p, GRID_LOST_WORK, sweep_find_unit(selection->grid, GRID_LOST_WORK),
                           text);
            table_add_mean(p, GRID_DELAY, sweep_find_unit(selection->grid, GRID_DELAY), text);
            util_text_add(text, find_start(grid, p) == p ? start_mark : "\n");
            has_name = false;
        }
    }
}

static bool any_has_wrong_output(const struct grid *whole)
{
    for (const struct grid *s = whole->sensitivities;
         s < whole->sensitivities + whole->n_sensitivities; s++) {
        for (uint32_t i = 0; i < s->n_points; i++) {
            if (ranking_count(&s->points[i]).silent > 0) {
                return true;
            }
        }
    }
    return false;
}

void selection_add_timeouts(const struct selection *selection, struct document *document)
{
    const struct grid *whole = selection->grid;

    if (whole->hides_sensitivities || whole->n_sensitivities == 0) {
        return;
    }
    const bool has_wrong = any_has_wrong_output(whole);
    const char *wrong = has_wrong ? TAB "Wrong" : "";
    struct util_text changes = {0};
    struct util_text all = {0};

    util_text_format(&changes,
                     "Timeout" TAB "Worst case" TAB "Failed%s" TAB "Lost" UNIT "%s" TAB
                     "Delay" UNIT "%s\n",
                     wrong, sweep_find_unit(whole, GRID_LOST_WORK).name,
                     sweep_find_unit(whole, GRID_DELAY).name);
    util_text_format(&all,
                     "Timeout" TAB "Value" TAB "Failure" TAB "Failed%s" TAB "Lost" UNIT "%s" TAB
                     "Delay" UNIT "%s" TAB "\n",
                     wrong, sweep_find_unit(whole, GRID_LOST_WORK).name,
                     sweep_find_unit(whole, GRID_DELAY).name);
    for (uint32_t i = 0; i < whole->n_sensitivities; i++) {
        if (whole->sensitivities[i].n_axes > 0) {
            add_changes(selection, &whole->sensitivities[i], has_wrong, &changes);
            add_all(selection, &whole->sensitivities[i], has_wrong, &all);
        }
    }
    document_format(document, DOCUMENT_LEAD, DOCUMENT_BRIEF,
                    "Other timeouts change no I/O. Each starts from its value with the fixes, and "
                    "has the failure that harms it most:");
    document_add(document, DOCUMENT_TABLE, DOCUMENT_BRIEF, has_wrong ? "llrrrr" : "llrrr",
                 &changes);
    document_add(document, DOCUMENT_TABLE, DOCUMENT_VERBOSE, has_wrong ? "lrlrrrrl" : "lrlrrrl",
                 &all);
    document_format(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE,
                    "No timeout changes the I/O. The advice fits the timeouts to the longest "
                    "pause, and shortens them only with --longest-pause.");
    for (uint32_t i = 0; i < whole->n_sensitivities; i++) {
        struct util_text about = {0};

        util_shown(&about, whole->sensitivities[i].about);
        document_add(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE, NULL, &about);
    }
}
