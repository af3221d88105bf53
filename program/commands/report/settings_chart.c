// SPDX-License-Identifier: GPL-3.0-or-later
//
// The columns of the settings chart. A line has the points of one table: they differ from its
// center in one setting, and are never averaged.
#include <math.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "commands/report/settings_builder.h"
#include "util/allocate.h"

struct source { // of the lines of a column
    const struct grid *grid;
    uint32_t axis;
    const struct grid_point *anchors[SETTINGS_LINES_MAX];
    uint32_t current[SETTINGS_LINES_MAX], recommended[SETTINGS_LINES_MAX]; // values; or GRID_NONE
    const char *labels[SETTINGS_LINES_MAX]; // of the recommended values
    uint32_t n_lines;
};

const char *settings_keep(struct settings_builder *builder, struct util_text *text)
{
    char *copy = NULL;
    if (text->size > 0) {
        copy = sim_arena_alloc(&builder->chart->arena, text->size + 1, 1);
        if (copy == NULL) {
            util_out_of_memory();
        }
        memcpy(copy, util_text_string(text), text->size + 1);
    }
    util_text_release(text);
    return copy;
}

// --- the points of a column ----------------------------------------------------------------------

static bool is_on_line(const struct source *source, uint32_t line, const struct grid_point *point)
{
    const struct grid_point *anchor = source->anchors[line];
    const uint32_t value = point->values[source->axis];
    return figure_is_drawn(point) && value != GRID_NONE &&
           grid_distance(source->grid, anchor, point) ==
               (value != anchor->values[source->axis] ? 1 : 0);
}

static bool is_marked(const struct source *source, uint32_t value)
{
    for (uint32_t line = 0; line < source->n_lines; line++) {
        if (source->current[line] == value || source->recommended[line] == value) {
            return true;
        }
    }
    return false;
}

// Takes the values that any line has. Of too many, it takes the marked ones and evenly spaced
// others. Returns the number of all.
static uint32_t choose_values(const struct source *source, struct settings_column *column)
{
    const struct grid *grid = source->grid;
    bool *is_present = util_calloc((size_t)column->axis->n_values + 1, sizeof(*is_present));
    uint32_t n_marked = 0;
    uint32_t n_others = 0;
    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        for (uint32_t line = 0; line < source->n_lines; line++) {
            if (is_on_line(source, line, p) && !is_present[p->values[source->axis]]) {
                is_present[p->values[source->axis]] = true;
                (*(is_marked(source, p->values[source->axis]) ? &n_marked : &n_others))++;
            }
        }
    }
    const uint64_t room = SETTINGS_VALUES_MAX - n_marked;
    for (uint32_t value = 0, rank = 0, n_taken = 0; value < column->axis->n_values; value++) {
        bool is_taken = is_present[value];
        if (is_taken && !is_marked(source, value)) {
            is_taken =
                n_others <= room || rank++ == n_taken * (uint64_t)(n_others - 1) / (room - 1);
            n_taken += is_taken ? 1 : 0;
        }
        if (is_taken) {
            column->values[column->n_values++] = value;
        }
    }
    free(is_present);
    return n_marked + n_others;
}

static uint32_t place_of(const struct settings_column *column, uint32_t value)
{
    for (uint32_t place = 0; place < column->n_values; place++) {
        if (column->values[place] == value) {
            return place;
        }
    }
    return GRID_NONE;
}

static void fill_line(struct settings_builder *b, const struct source *source, uint32_t index,
                      struct settings_column *column)
{
    const struct grid *grid = source->grid;
    struct settings_line *line = &column->lines[index];
    line->current = line->recommended = GRID_NONE;
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        const uint32_t value = point->values[source->axis];
        const uint32_t place =
            is_on_line(source, index, point) ? place_of(column, value) : GRID_NONE;
        struct util_text objection = {0};
        if (place == GRID_NONE) {
            continue;
        }
        line->current = value == source->current[index] ? place : line->current;
        // The choice of an earlier step has the verdict of a later one, on another setting.
        if (value == source->recommended[index]) {
            line->recommended = place;
        } else if (!grid->is_sensitivity) {
            settings_describe_objection(b->selection, i, &objection);
        }
        // The failure types of a timeout cross each other, and leave no room for more lines.
        const double running_ns = column->is_sensitivity ? 0 : loss_group_ns(point, LOSS_RUNNING);
        line->cells[place] =
            (struct settings_cell){point, settings_keep(b, &objection), running_ns};
    }
}

// --- marks ---------------------------------------------------------------------------------------

static void add_mark(struct settings_builder *b, struct settings_column *column, uint32_t place,
                     const char *name, const char *word)
{
    struct util_text text = {0};
    if (place != GRID_NONE) {
        util_text_format(&text, "%s%s%s", word, name != NULL ? " for " : "",
                         name != NULL ? name : "");
        column->marks[column->n_marks++] = (struct settings_mark){place, settings_keep(b, &text)};
    }
}

// A mark names its line only if the lines disagree.
static void add_marks(struct settings_builder *b, const struct source *source,
                      struct settings_column *column)
{
    const struct settings_line *lines = column->lines;
    const char *const *labels = source->labels;
    bool shares_choice = labels[0] != NULL;
    bool shares_current = true;
    for (uint32_t i = 1; i < column->n_lines; i++) {
        shares_choice = shares_choice && lines[i].recommended == lines->recommended &&
                        labels[i] != NULL && strcmp(labels[i], labels[0]) == 0;
        shares_current = shares_current && lines[i].current == lines->current;
    }
    for (uint32_t i = 0; i < (shares_choice ? 1 : column->n_lines); i++) {
        add_mark(b, column, lines[i].recommended, shares_choice ? NULL : lines[i].name, labels[i]);
    }
    for (uint32_t i = 0; i < (shares_current ? 1 : column->n_lines); i++) {
        add_mark(b, column, lines[i].current, shares_current ? NULL : lines[i].name, "current");
    }
}

// Completes the next column, whose lines have their names. Returns false if it has only one value.
static bool add_column(struct settings_builder *b, const struct source *source)
{
    struct settings_column *column = &b->chart->columns[b->chart->n_columns];
    column->axis = &source->grid->axes[source->axis];
    column->has_legend = column->is_sensitivity = source->grid != b->selection->grid;
    column->n_lines = source->n_lines;
    const uint32_t n_all = choose_values(source, column);
    if (n_all < 2) {
        *column = (struct settings_column){0};
        return false;
    }
    if (n_all > column->n_values) {
        util_text_format(&b->omissions, "%u of %u values of %s are drawn. ", column->n_values,
                         n_all, grid_axis_title(column->axis));
    }
    for (uint32_t line = 0; line < source->n_lines; line++) {
        fill_line(b, source, line, column);
    }
    add_marks(b, source, column);
    b->chart->n_columns++;
    return true;
}

// --- the sweep's own settings --------------------------------------------------------------------

// Takes evenly spaced conditions. The shown one replaces its nearest neighbour.
static void choose_conditions(struct settings_builder *b)
{
    const struct selection *selection = b->selection;
    const uint32_t last = selection->n_with_runs - 1;
    const uint32_t steps = last < SETTINGS_LINES_MAX ? last : SETTINGS_LINES_MAX - 1;
    if (!selection->has_choice || last == 0) {
        b->conditions[b->n_conditions++] = selection->shown;
        return;
    }
    uint32_t own = 0;
    for (uint32_t c = 0, rank = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            own = c == selection->shown ? rank : own;
            if (rank++ == (uint64_t)b->n_conditions * last / steps) {
                b->conditions[b->n_conditions++] = c;
            }
        }
    }
    b->conditions[((uint64_t)own * steps + last / 2) / last] = selection->shown;
    if (steps < last) {
        util_text_format(&b->omissions, "%u of %u conditions are drawn. ", steps + 1, last + 1);
    }
}

const struct grid_point *settings_center(const struct selection *selection, uint32_t condition)
{
    const struct grid *grid = selection->grid;
    return &grid->points[grid->conditions[condition].points[selection->rankings[condition].center]];
}

static void add_condition(struct settings_builder *b, struct source *source, uint32_t index)
{
    const struct grid *grid = source->grid;
    const struct grid_condition *condition = &grid->conditions[index];
    const struct ranking *ranking = &b->selection->rankings[index];
    const uint32_t axis = source->axis;
    const uint32_t line = source->n_lines++;
    const uint32_t current =
        condition->grid->current != GRID_NONE ? condition->grid->current : condition->grid->fixed;
    uint32_t anchor = condition->points[ranking->centers[axis]];

    // Unless the steps are known, a sparse sweep may have its line of values elsewhere.
    if (!grid->is_stepwise || grid->has_earlier_rule) {
        anchor = figure_anchor(grid, anchor, axis, GRID_NONE);
    }
    source->anchors[line] = &grid->points[anchor];
    source->current[line] = current != GRID_NONE && (b->selection->has_choice || condition->is_own)
                                ? grid->points[condition->points[current]].values[axis]
                                : GRID_NONE;
    source->labels[line] = ranking->best != GRID_NONE ? "best" : NULL;
    source->recommended[line] = source->labels[line] != NULL && grid->axes[axis].unused == NULL
                                    ? settings_center(b->selection, index)->values[axis]
                                    : GRID_NONE;
    b->chart->columns[b->chart->n_columns].lines[line] = (struct settings_line){
        .name = b->n_conditions > 1 ? condition->label : NULL, .series = line};
}

// A sweep without settings has a column for each of its conditions instead.
static void add_axis(struct settings_builder *b, uint32_t axis)
{
    const struct grid *grid = b->selection->grid;
    struct source source = {.grid = grid, .axis = axis};
    const bool is_wanted = b->selection->has_choice ? !ranking_is_given(&grid->axes[axis])
                                                    : grid->axes[axis].is_condition;
    if (!is_wanted || grid->axes[axis].n_values < 2) {
        return;
    }
    for (uint32_t i = 0; i < b->n_conditions; i++) {
        add_condition(b, &source, b->conditions[i]);
    }
    if (add_column(b, &source)) {
        memcpy((void *)b->anchors[axis], (const void *)source.anchors, sizeof(source.anchors));
    } else if (!grid->is_stepwise) {
        util_text_format(&b->omissions, "No configuration differs from these only in %s. ",
                         grid_axis_title(&grid->axes[axis]));
    }
}

// --- sensitivity sweeps --------------------------------------------------------------------------

static const char *name_side(struct settings_builder *b, const struct grid *grid,
                             const struct grid_point *point)
{
    struct util_text name = {0};
    const int code = selection_name_side(grid, point, &name);

    b->code = b->code == SQLITE_OK ? code : b->code;
    return settings_keep(b, &name);
}

// The series of a failure type is the same in all columns, and unused by any other line.
static uint32_t series_of(const struct settings_builder *b, const char *name)
{
    uint32_t next = 0;
    for (uint32_t c = 0; c <= b->chart->n_columns; c++) {
        for (uint32_t i = 0; i < SETTINGS_LINES_MAX; i++) {
            const struct settings_line *line = &b->chart->columns[c].lines[i];
            if (line->name != NULL && name != NULL && strcmp(line->name, name) == 0) {
                return line->series;
            }
            next = line->name != NULL && line->series >= next ? line->series + 1 : next;
        }
    }
    return next;
}

static uint32_t find_stored(const struct grid *grid, const char *text)
{
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const char *own = grid->points[i].settings[0].text;
        if (own != NULL && strcmp(own, text) == 0) {
            return grid->points[i].values[0];
        }
    }
    return GRID_NONE;
}

static void add_sensitivity(struct settings_builder *b, const struct grid *grid)
{
    struct source source = {.grid = grid};
    bool has_more = false;
    for (const struct grid_point *p = grid->points; p < grid->points + grid->n_points; p++) {
        bool is_new = figure_is_drawn(p) && p->values[0] != GRID_NONE;
        for (uint32_t line = 0; is_new && line < source.n_lines; line++) {
            is_new = !is_on_line(&source, line, p);
        }
        has_more = has_more || (is_new && source.n_lines == SETTINGS_LINES_MAX);
        if (is_new && !has_more) {
            const uint32_t line = source.n_lines++;
            const char *name = name_side(b, grid, p);
            const uint32_t series = series_of(b, name);
            source.anchors[line] = p;
            // The advice can have another value, such as a longer restart delay.
            source.labels[line] =
                selection_has_advice(b->selection) ? "in the sweep" : "with the fixes";
            source.current[line] = find_stored(grid, grid->current_value);
            source.recommended[line] = find_stored(grid, grid->fixed_value);
            b->chart->columns[b->chart->n_columns].lines[line] =
                (struct settings_line){.name = name, .series = series};
        }
    }
    if (add_column(b, &source) && has_more) {
        util_text_format(&b->omissions, "Only %u lines of %s are drawn. ", SETTINGS_LINES_MAX,
                         grid_axis_title(&grid->axes[0]));
    }
}

// --- the chart -----------------------------------------------------------------------------------

int settings_chart_init(struct settings_chart *chart, const struct selection *selection)
{
    const struct grid *grid = selection->grid;
    struct settings_builder b = {.chart = chart, .selection = selection};
    *chart = (struct settings_chart){
        .columns =
            util_calloc((size_t)grid->n_axes + grid->n_sensitivities + 1, sizeof(*chart->columns)),
        .work_unit = sweep_find_unit(grid, GRID_LOST_WORK),
        .delay_unit = sweep_find_unit(grid, GRID_DELAY),
        .duration_unit = sweep_find_unit(grid, GRID_MAKESPAN),
        .has_durations =
            selection_shows_durations(selection, &selection->rankings[selection->shown])};
    sim_arena_init(&chart->arena, 0);
    choose_conditions(&b);
    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        add_axis(&b, axis);
    }
    for (uint32_t i = 0; !grid->hides_sensitivities && i < grid->n_sensitivities; i++) {
        const struct grid *timeout = &grid->sensitivities[i];
        // The default sweep tries timeouts unasked. Those that stay have a table and an axis chart.
        if (timeout->n_axes > 0 &&
            (!grid->is_stepwise || strcmp(timeout->current_value, timeout->fixed_value) != 0)) {
            add_sensitivity(&b, timeout);
        }
    }
    // A user who has chosen the settings gets a column for each.
    if (grid->is_stepwise) {
        settings_replace_idle_columns(&b);
    }
    if (chart->n_columns > 0) {
        settings_state_result(&b);
        settings_write_caption(&b);
    }
    util_text_release(&b.omissions);
    return b.code;
}

void settings_chart_release(struct settings_chart *chart)
{
    if (chart->columns != NULL) {
        sim_arena_release(&chart->arena);
    }
    util_text_release(&chart->caption);
    free(chart->columns);
    *chart = (struct settings_chart){0};
}
