// SPDX-License-Identifier: GPL-3.0-or-later
//
// The points of a sweep as tables with one row each. A small grid is listed in full. In a large or
// a stepwise one, each setting varies around one point. A sample shows its best points.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

#define GRID_ROWS_MAX 30u
#define VERBOSE_ROWS_MAX 400u
#define SAMPLE_ROWS 12u
#define FEW_CONDITIONS 4u
#define HEADING_COLUMNS_MAX 27u
#define OBJECTIONS_MAX 4u
#define DECIMALS_MAX 6
#define TAB DOCUMENT_CELL
#define UNIT DOCUMENT_UNIT

struct table {
    const struct selection *selection;
    const struct ranking *t; // NULL if the rows are conditions
    const struct grid *grid; // of the rows
    struct util_unit work, delay, duration;
    bool has_durations; // in place of the delay
    bool has_faults;
    bool has_wrong, has_change, is_verbose;
    bool is_brief;     // a change has no interval, for lack of room
    uint32_t section;  // the only axis that the present rows show; or GRID_NONE
    uint32_t baseline; // the point with which they are compared; or GRID_NONE
    struct util_text text;
};

struct util_unit sweep_find_unit(const struct grid *grid, enum grid_metric metric)
{
    double largest = 0;

    for (uint32_t k = 0; k <= grid->n_sensitivities; k++) {
        const struct grid *one = k > 0 ? &grid->sensitivities[k - 1] : grid;

        for (uint32_t i = 0; i < one->n_points; i++) {
            const struct run_spread *e = &one->points[i].all[metric];

            largest = e->n > 0 ? fmax(largest, e->mean) : largest;
        }
    }
    return metric != GRID_LOST_WORK ? util_time_unit(largest) : util_slot_time_unit(largest);
}

// --- cells ---------------------------------------------------------------------------------------

// A rare history costs little per run, and its rows must still differ.
int table_count_decimals(const struct grid_point *point, double size)
{
    int decimals = size >= 100 ? 0 : size >= 10 ? 1 : 2;

    while (point->outcomes.is_weighted && size > 0 && size < pow(10, 1 - decimals) &&
           decimals < DECIMALS_MAX) {
        decimals++;
    }
    return decimals;
}

static void add_spread(const struct grid_point *point, const struct run_spread *spread,
                       const char *lead, struct util_unit unit, struct util_text *text)
{
    const double value = spread->mean / unit.size;
    const int decimals = table_count_decimals(point, fabs(value));

    util_text_add(text, TAB);
    if (spread->n == 0) {
        util_text_char(text, '-');
        return;
    }
    util_text_format(text, "%s%.*f", lead, decimals,
                     fabs(value) >= pow(10, -decimals) / 2 ? value : 0);
}

void table_add_mean(const struct grid_point *point, enum grid_metric metric, struct util_unit unit,
                    struct util_text *text)
{
    // The delay of a run that was cut off is only a lower bound.
    add_spread(point, &point->all[metric],
               metric == GRID_DELAY && point->outcomes.has_early_cut ? ">" : "", unit, text);
}

static void add_io(const struct grid_point *point, struct util_text *text)
{
    char size[UTIL_UNITS_SIZE];

    util_text_format(text, TAB "%s" TAB "%.0f",
                     util_size(size, (uint64_t)llround(point->all[GRID_BYTES].mean)),
                     point->all[GRID_REQUESTS].mean);
}

static const struct selection_objective *objective_column(const struct table *table)
{
    const struct selection_objective *objective = table->selection->objective;

    return objective != NULL && objective->name != NULL ? objective : NULL;
}

// A screen has no room for both durations and the I/O.
static bool has_io(const struct table *table)
{
    return !table->has_durations || !table->has_faults || table->is_verbose ||
           ranking_varies_log(table->grid);
}

static void add_headings(struct table *table)
{
    struct util_text *text = &table->text;
    const char *change = !table->has_change ? ""
                         : table->is_brief  ? TAB "Change"
                                            : TAB "Change" UNIT "95% CI";

    util_text_format(text, TAB "Failed%s", table->has_wrong ? TAB "Wrong" UNIT "output" : "");
    if (table->has_durations) {
        util_text_format(text, TAB "Duration" UNIT "%s%s", table->duration.name, change);
        if (table->has_faults) {
            util_text_format(text, TAB "No fault" UNIT "%s", table->duration.name);
        }
        util_text_format(text, TAB "Lost" UNIT "%s", table->work.name);
    } else {
        util_text_format(text, TAB "Lost" UNIT "%s%s" TAB "Delay" UNIT "%s", table->work.name,
                         change, table->delay.name);
    }
    util_text_add(text, has_io(table) ? TAB "Written" TAB "Requests" : "");
    if (objective_column(table) != NULL) {
        util_text_format(text, TAB "%s", objective_column(table)->name);
    }
    util_text_add(text, table->is_verbose && table->t != NULL ? TAB "Verdict\n" : "\n");
}

// Whether a row has the values of the job as written, in the settings that it shows.
static bool has_current_values(const struct table *table, uint32_t index)
{
    const struct grid *grid = table->grid;

    if (table->t == NULL || grid->current == GRID_NONE) {
        return index == grid->fixed;
    }
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (!ranking_is_given(&grid->axes[a]) &&
            (table->section == GRID_NONE || table->section == a) &&
            grid->points[index].values[a] != grid->points[grid->current].values[a]) {
            return false;
        }
    }
    return ranking_is_in_grid(grid, index);
}

// A later step compares the winner of a section with other rows than those beside it.
static struct ranking_row row_in_section(const struct table *table, uint32_t index)
{
    struct ranking_row row = table->t->rows[index];

    if (table->section != GRID_NONE && table->t->winners[table->section] == index &&
        row.step != CHOICE_NOT_COMPARED && row.rule == NULL) {
        row.step = CHOICE_CHOSEN;
    }
    return row;
}

// What the choice says of a row, or NULL.
static const char *find_verdict(const struct table *table, uint32_t index)
{
    if (table->t != NULL && index == table->t->best) {
        return "best";
    }
    if (table->t != NULL &&
        ranking_says_avoid(table->t, &table->grid->points[index], row_in_section(table, index))) {
        return "avoid";
    }
    return NULL;
}

// A screen has room for one label beside the values. The column of the change takes a second.
static const char *find_mark(const struct table *table, uint32_t index)
{
    const bool has_verdict = find_verdict(table, index) != NULL;

    if (!has_current_values(table, index)) {
        return has_verdict                                      ? find_verdict(table, index)
               : grid_misses_bound(&table->grid->points[index]) ? "misses bound"
                                                                : NULL;
    }
    if (!has_verdict) {
        return "current";
    }
    if (table->has_change && index == table->baseline) {
        return find_verdict(table, index);
    }
    return index == table->t->best ? "current, best" : "current, avoid";
}

static void add_costs(struct table *table, uint32_t index)
{
    const struct grid_point *point = &table->grid->points[index];
    const enum grid_metric first = table->has_durations ? GRID_MAKESPAN : GRID_LOST_WORK;
    struct util_text *text = &table->text;

    table_add_mean(point, first, table->has_durations ? table->duration : table->work, text);
    if (table->has_change && table->baseline != GRID_NONE && index != table->baseline) {
        const struct claim change =
            ranking_compare(&table->grid->points[table->baseline], point, first);

        util_text_add(text, TAB);
        ranking_describe_change(&change, table->is_brief, text);
    } else if (table->has_change) {
        const bool lacks_label = index == table->baseline && has_current_values(table, index) &&
                                 find_verdict(table, index) != NULL;

        util_text_add(text, lacks_label ? TAB "current" : TAB "-");
    }
    if (!table->has_durations) {
        table_add_mean(point, GRID_DELAY, table->delay, text);
        return;
    }
    if (table->has_faults) {
        const struct run_spread faultless = grid_summarize_faultless(point);

        add_spread(point, &faultless, "", table->duration, text);
    }
    table_add_mean(point, GRID_LOST_WORK, table->work, text);
}

// Completes a row that has its values.
static void add_results(struct table *table, uint32_t index)
{
    const struct grid_point *point = &table->grid->points[index];
    const struct choice_cell cell = ranking_count(point);
    struct util_text *text = &table->text;

    if (find_mark(table, index) != NULL) {
        util_text_format(text, " %s", find_mark(table, index));
    }
    util_text_format(text, TAB "%" PRIu32 "/%" PRIu32, cell.failed, cell.runs);
    if (table->has_wrong) {
        util_text_format(text, TAB "%" PRIu32, cell.silent);
    }
    if (table->has_wrong && table->grid->first != NULL) {
        util_text_format(text, "/%" PRIu32, cell.runs);
    }
    add_costs(table, index);
    if (has_io(table)) {
        add_io(point, text);
    }
    if (objective_column(table) != NULL) {
        const char *own =
            objective_column(table)->cells[grid_point_index(table->selection->grid, point->id)];

        util_text_format(text, TAB "%s", own != NULL ? own : "-");
    }
    if (table->is_verbose && table->t != NULL) {
        util_text_format(
            text, TAB "%s",
            ranking_verdict_name(row_in_section(table, index), index == table->t->recommended));
    }
    util_text_char(text, '\n');
}

// --- rows ----------------------------------------------------------------------------------------

static bool is_column(const struct table *table, uint32_t axis)
{
    const struct grid_axis *own = &table->grid->axes[axis];

    return table->t != NULL ? ranking_is_varied(own) : own->is_condition && own->n_values > 1;
}

static uint32_t count_columns(const struct table *table)
{
    uint32_t n = 0;

    for (uint32_t a = 0; a < table->grid->n_axes; a++) {
        n += is_column(table, a);
    }
    return n;
}

// Appends the values of a point, or with NULL the names of their axes.
static void add_values(struct table *table, const struct grid_point *point)
{
    const size_t start = table->text.size;

    for (uint32_t a = 0; a < table->grid->n_axes; a++) {
        const struct grid_axis *axis = &table->grid->axes[a];
        char value[UTIL_UNITS_SIZE];

        if (is_column(table, a)) {
            util_text_add(&table->text, table->text.size > start ? ", " : "");
            util_shown(&table->text, point == NULL ? grid_axis_title(axis)
                                     : point->values[a] != GRID_NONE
                                         ? grid_value(axis, point->values[a], value)
                                         : "-");
        }
    }
    if (table->text.size == start) {
        util_shown(&table->text, point != NULL ? point->label : "Setting");
    }
}

static double mean_loss(const struct grid_point *point)
{
    return point->all[GRID_LOST_WORK].mean;
}

static bool loses_less(const void *a, const void *b, const void *context)
{
    const struct grid_point *points = ((const struct grid *)context)->points;

    return mean_loss(&points[*(const uint32_t *)a]) < mean_loss(&points[*(const uint32_t *)b]);
}

// A current value that the user has not listed is the last point, but belongs between the others.
static bool has_lower_values(const void *a, const void *b, const void *context)
{
    const struct grid *grid = context;
    const uint32_t *left = grid->points[*(const uint32_t *)a].values;
    const uint32_t *right = grid->points[*(const uint32_t *)b].values;

    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        if (left[axis] != right[axis]) {
            return left[axis] < right[axis];
        }
    }
    return false;
}

// Appends the row of a condition's job as written, if that differs from the row with the fixes.
static void add_written(struct table *table, const struct grid *part, const char *name)
{
    if (part->current != GRID_NONE && !ranking_is_in_grid(part, part->current)) {
        util_text_add(&table->text, name);
        add_results(table, grid_point_index(table->grid, part->points[part->current].id));
    }
}

// Lists all points or, of more than `rows_max`, those with the least lost work and the marked ones.
// Returns the number of the others.
static uint32_t add_points(struct table *table, uint32_t rows_max)
{
    const struct grid *grid = table->grid;
    uint32_t *order = util_calloc((size_t)grid->n_points + 1, sizeof(*order));
    uint32_t n = 0;
    uint32_t n_omitted = 0;

    for (uint32_t i = 0; i < grid->n_points; i++) {
        // Each condition can have a row without the fixes.
        const struct grid *part =
            table->t != NULL ? grid : grid->conditions[grid->points[i].condition].grid;

        order[n] = i;
        n += ranking_is_in_grid(part, grid_point_index(part, grid->points[i].id));
    }
    util_sort(order, n, sizeof(*order), n > rows_max ? loses_less : has_lower_values, grid);
    add_values(table, NULL);
    add_headings(table);
    for (uint32_t i = 0; i < n; i++) {
        const bool is_marked =
            order[i] == grid->fixed || (table->t != NULL && order[i] == table->t->center);

        if (n <= rows_max || i < (table->is_verbose ? rows_max : SAMPLE_ROWS) || is_marked) {
            add_values(table, &grid->points[order[i]]);
            add_results(table, order[i]);
            if (table->t == NULL) {
                add_written(table, grid->conditions[grid->points[order[i]].condition].grid,
                            "  as written");
            }
        } else {
            n_omitted++;
        }
    }
    free(order);
    return n_omitted;
}

// Lists the points of an axis in the order of its values. Returns their number.
static uint32_t list_line(const struct ranking *t, uint32_t axis, uint32_t *line)
{
    const struct grid *grid = t->grid;
    uint32_t n = 0;

    for (uint32_t v = 0; v < grid->axes[axis].n_values; v++) {
        line[v] = GRID_NONE;
    }
    for (uint32_t i = 0; i < grid->n_points; i++) {
        if (ranking_is_in_table(t, axis, i) && grid->points[i].values[axis] != GRID_NONE) {
            line[grid->points[i].values[axis]] = i;
        }
    }
    for (uint32_t v = 0; v < grid->axes[axis].n_values; v++) {
        line[n] = line[v];
        n += line[v] != GRID_NONE;
    }
    return n;
}

// The row of a section that has the current value of its axis, or GRID_NONE.
static uint32_t find_baseline(const struct grid *grid, uint32_t axis, const uint32_t *line,
                              uint32_t n)
{
    for (uint32_t i = 0; grid->fixed != GRID_NONE && i < n; i++) {
        if (grid->points[line[i]].values[axis] == grid->points[grid->fixed].values[axis]) {
            return line[i];
        }
    }
    return GRID_NONE;
}

// A flat setting has a note instead, unless the best point changes it.
static bool needs_section(const struct table *table, uint32_t axis)
{
    const struct grid *grid = table->grid;

    return table->is_verbose || ranking_axis_effect(table->t, axis) != AXIS_FLAT ||
           (grid->fixed != GRID_NONE &&
            grid->points[table->t->center].values[axis] != grid->points[grid->fixed].values[axis]);
}

// Appends a sentence if the rows of a section differ from the current values in other settings.
static void describe_others(const struct table *table, uint32_t axis, struct util_text *text)
{
    const struct grid *grid = table->grid;
    struct grid_point start = grid->points[table->t->centers[axis]];
    uint32_t values[GRID_AXES_MAX];
    struct util_text others = {0};

    if (grid->fixed == GRID_NONE) {
        return;
    }
    memcpy(values, start.values, grid->n_axes * sizeof(*values));
    values[axis] = grid->points[grid->fixed].values[axis];
    start.values = values;
    ranking_describe_values(grid, &start, &grid->points[grid->fixed], " ", &others);
    if (others.size > 0) {
        util_text_add(text, " The rows of ");
        util_shown(text, grid_axis_title(&grid->axes[axis]));
        util_text_format(text, " have %s.", util_text_string(&others));
    }
    util_text_release(&others);
}

// Without current values, the rows are compared with the one that the answer names.
static uint32_t find_table_baseline(const struct table *table)
{
    const struct selection *selection = table->selection;
    const struct grid *grid = table->grid;

    if (grid->fixed != GRID_NONE || grid->n_points < 2 || !grid->common_seeds) {
        return grid->fixed;
    }
    return table->t != NULL ? table->t->center
                            : grid->conditions[selection->shown]
                                  .points[selection->rankings[selection->shown].center];
}

static void add_section(struct table *table, uint32_t axis, const uint32_t *line, uint32_t n)
{
    const struct grid *grid = table->grid;
    const bool is_first = table->text.size == 0;

    table->section = axis;
    table->baseline = find_baseline(grid, axis, line, n);
    util_shown(&table->text, grid_axis_title(&grid->axes[axis]));
    is_first ? add_headings(table) : util_text_char(&table->text, '\n');
    for (uint32_t i = 0; i < n; i++) {
        char value[UTIL_UNITS_SIZE];

        util_text_add(&table->text, "  ");
        util_shown(&table->text,
                   grid_value(&grid->axes[axis], grid->points[line[i]].values[axis], value));
        add_results(table, line[i]);
    }
    table->section = GRID_NONE;
    table->baseline = find_table_baseline(table);
}

// Lists a section for each setting, and appends to `others` what else their rows have. Returns
// whether any setting has several rows, which a sample does not.
static bool add_sections(struct table *table, struct util_text *others)
{
    const struct grid *grid = table->grid;
    bool has_lines = false;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        uint32_t *line = util_calloc((size_t)grid->axes[a].n_values + 1, sizeof(*line));
        const uint32_t n = is_column(table, a) ? list_line(table->t, a, line) : 0;

        has_lines |= n > 1;
        if (n > 1 && needs_section(table, a)) {
            add_section(table, a, line, n);
            describe_others(table, a, others);
        }
        free(line);
    }
    if (has_lines && table->text.size == 0) {
        util_text_add(&table->text, "Setting");
        add_headings(table);
        util_text_add(&table->text, "Any value,");
        add_results(table, table->t->center);
    }
    return has_lines;
}

// --- one table -----------------------------------------------------------------------------------

static bool has_sections(const struct table *table)
{
    const struct grid *grid = table->grid;

    return table->t != NULL && !grid->has_earlier_rule &&
           (grid->is_stepwise || (grid->n_points > GRID_ROWS_MAX + 1 && !table->is_verbose));
}

// The names of several axes would make the first column too wide, so they get a line of their own.
static void add_long_heading(struct table *table, enum document_level level,
                             struct document *document)
{
    const char *all = util_text_string(&table->text);
    const size_t size = strcspn(all, TAB);
    struct util_text shortened = {0};

    if (size > HEADING_COLUMNS_MAX && memchr(all, ',', size) != NULL) {
        document_format(document, DOCUMENT_LEAD, level, "The values are those of %.*s.", (int)size,
                        all);
        util_text_format(&shortened, "Values%s", all + size);
        util_text_release(&table->text);
        table->text = shortened;
    }
}

static void explain_baseline(const struct table *table, struct util_text *text)
{
    const struct grid *grid = table->grid;
    const struct grid_point *baseline = &grid->points[table->baseline];

    util_text_add(text, " Each change is against ");
    if (table->t == NULL) {
        util_shown(text, grid->conditions[baseline->condition].label);
    } else if (table->baseline != grid->fixed) {
        ranking_describe_values(grid, baseline, NULL, " ", text);
    } else {
        ranking_describe_values(grid, baseline, &grid->points[grid->current], " ", text);
        util_text_add(text, ", which the fixes set");
    }
    util_text_char(text, '.');
}

// `others` has sentences on what else the rows of the sections have.
static void explain_rows(const struct table *table, struct util_text *others,
                         enum document_level level, struct document *document)
{
    const struct grid *grid = table->grid;
    struct util_text text = {0};
    bool has_fewer = false;

    if (table->has_change && !has_current_values(table, table->baseline) && has_sections(table) &&
        grid->fixed != GRID_NONE) {
        util_text_add(&text, " Each change is against the setting's value with the fixes.");
    } else if (table->has_change && !has_current_values(table, table->baseline)) {
        explain_baseline(table, &text);
    } else if (others->size > 0) {
        util_text_add(&text, " Each change is against the setting's current value.");
    }
    util_text_add(&text, util_text_string(others));
    for (uint32_t i = 0; i < grid->n_points; i++) {
        has_fewer |= grid->points[i].has_fewer_runs;
    }
    if (has_fewer && !selection_is_incomplete(table->selection)) {
        util_text_format(&text,
                         " Values that could not win have only %" PRIu32 " runs. Their means are "
                         "scaled to match the other rows.",
                         grid->least_runs);
    }
    if (text.size > 0) {
        document_format(document, DOCUMENT_TEXT, level, "%s", util_text_string(&text) + 1);
    }
    util_text_release(&text);
}

static void add_table(struct table *table, enum document_level level, struct document *document)
{
    const struct grid *grid = table->grid;
    struct util_text others = {0};
    uint32_t n_omitted = 0;
    char alignment[16] = "l";

    table->is_verbose = level == DOCUMENT_VERBOSE;
    table->baseline = find_table_baseline(table);
    table->has_change = table->baseline != GRID_NONE;
    table->is_brief = !table->is_verbose &&
                      (table->has_wrong || (!has_sections(table) && count_columns(table) > 1));
    if (!has_sections(table) || !add_sections(table, &others)) {
        n_omitted = add_points(table, table->is_verbose ? VERBOSE_ROWS_MAX : GRID_ROWS_MAX);
    }
    if (table->t != NULL) {
        add_written(table, grid, "As written");
    }
    add_long_heading(table, level, document);
    size_t n = 1;

    for (const char *at = table->text.data; *at != '\n'; at++) {
        alignment[n] = 'r';
        n += *at == TAB[0];
    }
    alignment[n] = '\0';
    alignment[n - 1] = table->is_verbose && table->t != NULL ? 'l' : 'r';
    document_add(document, DOCUMENT_TABLE, level, alignment, &table->text);
    explain_rows(table, &others, level, document);
    util_text_release(&others);
    if (n_omitted > 0) {
        document_format(document, DOCUMENT_TEXT, level,
                        "%" PRIu32 " configurations with more lost work are omitted.", n_omitted);
    }
}

// Whether each point is the mean of several failure types.
static bool pools_failures(const struct grid *grid)
{
    const struct grid *source = grid_unpooled(grid);
    const struct grid_point *point = &grid->points[0];

    for (uint32_t a = 0; a < source->n_axes; a++) {
        for (uint32_t m = 1; strcmp(source->axes[a].path, "failure") == 0 && m < point->n_members;
             m++) {
            if (point->members[m]->values[a] != point->members[0]->values[a]) {
                return true;
            }
        }
    }
    return false;
}

// Returns whether that is one type at random times.
static bool describe_failure(const struct grid *grid, const struct grid_setup *setup,
                             struct util_text *text)
{
    bool has_one_type = setup->failure < SCENARIO_FAILURE_SCENARIO &&
                        setup->failure != SCENARIO_FAILURE_NONE &&
                        (setup->n_faults == 1 || setup->adds_failure);

    if (pools_failures(grid)) {
        util_text_add(text, "all swept failure types together");
        return false;
    }
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];

        has_one_type &=
            axis->n_values < 2 || (strcmp(axis->path, "failure") != 0 &&
                                   (setup->adds_failure || strncmp(axis->path, "faults", 6) != 0));
    }
    util_text_add(text, has_one_type          ? scenario_failure_info(setup->failure)->phrase
                        : setup->n_faults > 0 ? "the simulated faults"
                                              : "no failure");
    return has_one_type && setup->adds_failure;
}

void selection_describe_failure(const struct selection *selection, struct util_text *text)
{
    (void)describe_failure(selection->grid, &selection->rankings[selection->shown].setup, text);
}

static void add_caption(const struct table *table, const struct ranking *t, const char *condition,
                        enum document_level level, struct document *document)
{
    struct util_text text = {0};

    if (condition[0] != '\0') {
        util_shown(&text, condition);
        util_text_add(&text, ": ");
    }
    util_text_add(&text, text.size > 0 ? "means with " : "Means with ");
    if (!grid_describe_history(table->grid, &text) &&
        describe_failure(table->grid, &t->setup, &text)) {
        util_text_add(&text, " at random times");
    }
    // One failure can stand for one fault, but not for several.
    if (table->grid->n_replaced_faults > 1) {
        scenario_describe_replaced(table->grid->n_replaced_faults, &text);
    }
    util_text_format(&text, "%s%s%s:", table->grid->has_fixes ? ", and all fixes" : "",
                     selection_departs_from_rows(table->selection) ? " (not the advised options)"
                                                                   : "",
                     table->grid->has_usual_io && has_io(table) ? "; I/O without failure" : "");
    document_add(document, DOCUMENT_LEAD, level, NULL, &text);
}

static bool has_same_objection(const struct ranking *t, uint32_t a, uint32_t b)
{
    return t->rows[a].step == t->rows[b].step && t->rows[a].rule == t->rows[b].rule;
}

// Whether no point with the same objection is nearer to the center, and so names fewer settings.
static bool is_nearest(const struct ranking *t, uint32_t point)
{
    const struct grid *grid = t->grid;
    const struct grid_point *center = &grid->points[t->center];
    const uint32_t distance = grid_distance(grid, center, &grid->points[point]);

    for (uint32_t i = 0; i < grid->n_points; i++) {
        if (has_same_objection(t, i, point) && ranking_is_in_grid(grid, i) &&
            grid_distance(grid, center, &grid->points[i]) < distance) {
            return false;
        }
    }
    return true;
}

// One line for each reason, with one point that has it.
static void add_objections(const struct ranking *t, enum document_level level,
                           struct document *document)
{
    const struct grid *grid = t->grid;
    uint32_t named[OBJECTIONS_MAX];

    for (uint32_t i = 0, n = 0; i < grid->n_points && n < OBJECTIONS_MAX; i++) {
        struct util_text text = {0};
        uint32_t k = 0;

        while (k < n && !has_same_objection(t, named[k], i)) {
            k++;
        }
        // The values of a point without the fixes are not what rules it out.
        // The column of the change shows why harmful tuning has lost.
        if (k < n || !choice_rules_out(t->rows[i].step) ||
            t->rows[i].step == CHOICE_HARMFUL_TUNING || !ranking_is_in_grid(grid, i) ||
            !is_nearest(t, i)) {
            continue;
        }
        // A stepwise sweep has varied one setting of such a point, around some center.
        const struct grid_point *center = &grid->points[t->center];

        for (uint32_t a = 0; a < grid->n_axes; a++) {
            center = ranking_is_in_table(t, a, i) && t->centers[a] != i && t->winners[a] != i
                         ? &grid->points[t->centers[a]]
                         : center;
        }
        ranking_describe_values(grid, &grid->points[i], i != t->center ? center : NULL, " ", &text);
        util_text_add(&text, text.size > 0 ? ": " : "");
        ranking_describe_reason(&grid->points[i], t->rows[i], &text);
        util_text_char(&text, '.');
        named[n++] = i;
        document_add(document, DOCUMENT_NOTE, level,
                     ranking_says_avoid(t, &grid->points[i], t->rows[i]) ? "Avoid" : "Note", &text);
    }
}

bool selection_has_no_faults(const struct selection *selection)
{
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c) && selection->rankings[c].setup.n_faults > 0) {
            return false;
        }
    }
    return !selection->grid->has_earlier_rule && selection->grid->n_failover_runs == 0;
}

bool selection_shows_durations(const struct selection *selection, const struct ranking *t)
{
    return t->terms.compares_durations || selection_has_no_faults(selection);
}

// `t` describes the runs, and `is_compared` says whether the rows are its points.
static void add_tables(const struct selection *selection, const struct ranking *t, bool is_compared,
                       const char *condition, enum document_level level, struct document *document)
{
    struct table table = {.selection = selection,
                          .t = is_compared ? t : NULL,
                          .grid = is_compared ? t->grid : selection->grid,
                          .work = sweep_find_unit(selection->grid, GRID_LOST_WORK),
                          .delay = sweep_find_unit(selection->grid, GRID_DELAY),
                          .duration = sweep_find_unit(selection->grid, GRID_MAKESPAN),
                          .has_durations = selection_shows_durations(selection, t),
                          .has_faults = t->setup.n_faults > 0,
                          .section = GRID_NONE};

    for (uint32_t i = 0; !table.has_wrong && i < table.grid->n_points; i++) {
        table.has_wrong = ranking_count(&table.grid->points[i]).silent > 0;
    }
    add_caption(&table, t, condition, level, document);
    if (level != DOCUMENT_VERBOSE) {
        add_table(&table, DOCUMENT_BRIEF, document);
    }
    add_table(&table, DOCUMENT_VERBOSE, document);
    if (is_compared) {
        add_objections(t, level, document);
    }
    // The rows of the other table are conditions, and `t` has only one of them.
    if (is_compared || selection->n_with_runs == 1) {
        ranking_add_explanations(t, level, document);
    }
}

// --- conditions ----------------------------------------------------------------------------------

static void add_condition_results(struct table *table, const struct ranking *t, uint32_t index)
{
    const struct grid_point *point = &t->grid->points[index];
    const struct choice_cell cell = ranking_count(point);
    const struct claim change = ranking_lost_change(t->grid, index);
    struct util_text *text = &table->text;

    util_text_format(text, TAB "%" PRIu32 "/%" PRIu32, cell.failed, cell.runs);
    if (table->has_wrong) {
        util_text_format(text, TAB "%" PRIu32, cell.silent);
    }
    table_add_mean(point, GRID_LOST_WORK, table->work, text);
    if (table->has_change) {
        util_text_add(text, t->grid->fixed != GRID_NONE ? TAB : TAB "-");
        if (t->grid->fixed != GRID_NONE) {
            ranking_describe_change(&change, false, text);
        }
    }
    add_io(point, text);
    util_text_char(text, '\n');
}

static void add_condition(struct table *table, const struct ranking *t, const char *label)
{
    const struct grid *grid = t->grid;
    struct util_text *text = &table->text;

    util_shown(text, label);
    util_text_add(text, t->best != GRID_NONE ? TAB : TAB "none");
    if (t->best != GRID_NONE) {
        ranking_describe_values(
            grid, &grid->points[t->center],
            grid->is_stepwise && grid->fixed != GRID_NONE ? &grid->points[grid->fixed] : NULL, " ",
            text);
        util_text_add(text, grid->is_stepwise && t->best == grid->fixed ? "current" : "");
    }
    add_condition_results(table, t, t->center);
    // With few conditions, each has this row in its own table.
    if (table->has_change && grid->current != GRID_NONE &&
        !ranking_is_in_grid(grid, grid->current)) {
        util_text_add(text, TAB "as written");
        add_condition_results(table, t, grid->current);
    }
}

// The change by the best setting would seem to compare the conditions, so it is left to their own
// tables if those are shown.
static void add_summary(const struct selection *selection, struct document *document)
{
    struct table table = {.work = sweep_find_unit(selection->grid, GRID_LOST_WORK),
                          .has_change = selection->n_with_runs > FEW_CONDITIONS};
    char alignment[] = "llrrrrrr";

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const struct ranking *t = &selection->rankings[c];

        table.has_wrong |= selection_has_runs(selection, c) &&
                           ranking_count(&t->grid->points[t->center]).silent > 0;
        table.has_wrong |= table.has_change && t->grid->current != GRID_NONE &&
                           ranking_count(&t->grid->points[t->grid->current]).silent > 0;
    }
    util_text_format(&table.text,
                     "Condition" TAB "Best setting" TAB "Failed%s" TAB "Lost" UNIT "%s%s" TAB
                     "Written" TAB "Requests\n",
                     table.has_wrong ? TAB "Wrong" UNIT "output" : "", table.work.name,
                     table.has_change ? TAB "Change" UNIT "95% CI" : "");
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            add_condition(&table, &selection->rankings[c], selection->grid->conditions[c].label);
        }
    }
    alignment[6 + table.has_wrong + table.has_change] = '\0';
    document_add(document, DOCUMENT_TABLE, DOCUMENT_ALWAYS, alignment, &table.text);
}

void selection_add_tables(const struct selection *selection, struct document *document)
{
    const struct grid *grid = selection->grid;

    if (!selection->has_choice) {
        add_tables(selection, &selection->rankings[selection->shown], false, "", DOCUMENT_ALWAYS,
                   document);
        return;
    }
    if (selection->n_with_runs > 1) {
        add_summary(selection, document);
    }
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        const bool is_shown = c == selection->shown || selection->n_with_runs <= FEW_CONDITIONS;

        if (selection_has_runs(selection, c)) {
            add_tables(selection, &selection->rankings[c], true, grid->conditions[c].label,
                       is_shown ? DOCUMENT_ALWAYS : DOCUMENT_VERBOSE, document);
        }
    }
}
