// SPDX-License-Identifier: GPL-3.0-or-later
//
// A grid as one table: a column for each value of one setting, and a row for each combination of
// the others. The cells have the lost work. Every other figure is beside a row or below a column,
// as a range that covers all its cells, or else in a further table of the same shape.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "results/recommend/text/parts.h"
#include "util/shown.h"
#include "util/sort.h"

#define ROWS_MAX 30u
#define COLUMNS_MAX 8u

enum figure { LOST_WORK, BAD_RUNS, DELAY, BYTES, REQUESTS, FIGURES };
enum place { OMITTED, BESIDE_ROWS, BELOW_COLUMNS, IN_CELLS, OWN_TABLE };
enum mark { CHOSEN, GUESS, RULED_OUT, MISSES_BOUND, MARKS };

static const char symbols[MARKS] = {'*', '?', 'x', '!'};
static const enum survey_metric metrics[FIGURES] = {[LOST_WORK] = SURVEY_LOST_WORK,
                                                    [DELAY] = SURVEY_DELAY,
                                                    [BYTES] = SURVEY_BYTES,
                                                    [REQUESTS] = SURVEY_REQUESTS};

struct title {
    char text[32];
};

struct line { // a row or a column
    const struct survey_point *points[ROWS_MAX];
    uint32_t n;
};

struct grid {
    struct table_builder *builder;
    uint32_t column_axis;
    uint32_t row_axes[SCENARIO_SWEEP_AXES_MAX];
    uint32_t n_row_axes;
    struct line rows[ROWS_MAX], columns[COLUMNS_MAX];
    uint32_t n_rows, n_columns;
    enum place places[FIGURES];
};

// --- the layout ----------------------------------------------------------------------------------

static bool has_lower_row(const void *a, const void *b, const void *context)
{
    const struct grid *g = context;
    const uint32_t *left = ((const struct line *)a)->points[0]->values;
    const uint32_t *right = ((const struct line *)b)->points[0]->values;
    for (const uint32_t *axis = g->row_axes; axis < g->row_axes + g->n_row_axes; axis++) {
        if (left[*axis] != right[*axis]) {
            return left[*axis] < right[*axis];
        }
    }
    return false;
}

static bool is_in_row(const struct grid *g, const struct line *row,
                      const struct survey_point *point)
{
    const struct line own = {{point}, 1};
    return !has_lower_row(row, &own, g) && !has_lower_row(&own, row, g);
}

// Returns false if the grid has no room for the point.
static bool add_point(struct grid *g, const struct survey_point *point)
{
    const uint32_t column = point->values[g->column_axis];
    uint32_t row = 0;
    while (row < g->n_rows && !is_in_row(g, &g->rows[row], point)) {
        row++;
    }
    if (row == ROWS_MAX || column >= COLUMNS_MAX || g->rows[row].n == COLUMNS_MAX ||
        g->columns[column].n == ROWS_MAX) {
        return false;
    }
    g->n_rows += row == g->n_rows ? 1 : 0;
    g->rows[row].points[g->rows[row].n++] = point;
    g->columns[column].points[g->columns[column].n++] = point;
    return true;
}

// Returns false if the points do not fit, or leave most cells empty, as those of a sample do.
static bool add_points(struct grid *g, struct row points)
{
    for (uint32_t i = 0; i < points.n; i++) {
        if (!add_point(g, &points.survey->points[points.points[i]])) {
            return false;
        }
    }
    for (uint32_t c = 0; c < COLUMNS_MAX; c++) {
        if (g->columns[c].n > 0) {
            g->columns[g->n_columns++] = g->columns[c];
        }
    }
    util_sort(g->rows, g->n_rows, sizeof(g->rows[0]), has_lower_row, g);
    return 2 * points.n > g->n_rows * g->n_columns;
}

static struct results_interval find_range(const struct line *line, enum figure figure)
{
    struct results_interval range = {RESULTS_UNKNOWN, RESULTS_UNKNOWN};
    for (uint32_t i = 0; i < line->n; i++) {
        const struct survey_estimate *e = &line->points[i]->all[metrics[figure]];
        if (e->n > 0) {
            range = (struct results_interval){fmin(range.low, e->mean), fmax(range.high, e->mean)};
        }
    }
    return range;
}

// The mean width of the ranges, relative to their upper ends.
static double measure_spread(const struct line *lines, uint32_t n, enum figure figure)
{
    double spread = 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct results_interval range = find_range(&lines[i], figure);
        spread += range.high > 0 ? (range.high - range.low) / range.high / n : 0;
    }
    return spread;
}

static bool have_uniform_outcomes(const struct line *lines, uint32_t n)
{
    for (const struct line *line = lines; line < lines + n; line++) {
        for (uint32_t i = 1; i < line->n; i++) {
            if (line->points[i]->outcomes.bad != line->points[0]->outcomes.bad ||
                line->points[i]->outcomes.runs != line->points[0]->outcomes.runs) {
                return false;
            }
        }
    }
    return true;
}

// The event log changes the delay through the lost work. Another setting can change it alone, and
// for a timeout the decision has tested that.
static bool needs_delay(const struct grid *g, uint32_t axis)
{
    const struct tradeoff *t = g->builder->tradeoff;
    bool is_needed = !t->survey->axes[axis].is_timeout || t->recommendation.best == SURVEY_NONE ||
                     t->forgone.candidate != NULL;
    for (uint32_t i = 0; i < t->survey->n_points; i++) {
        is_needed |= t->rows[i].grade == TRADEOFF_MORE_DELAY;
    }
    return is_needed && !t->survey->axes[axis].is_log_setting;
}

static void place_figures(struct grid *g)
{
    g->places[BAD_RUNS] = g->builder->is_brief && g->builder->survey->outcomes.bad == 0 ? OMITTED
                          : have_uniform_outcomes(g->columns, g->n_columns) ? BELOW_COLUMNS
                          : have_uniform_outcomes(g->rows, g->n_rows)       ? BESIDE_ROWS
                                                                            : IN_CELLS;
    for (enum figure figure = BYTES; figure <= REQUESTS; figure++) {
        const bool follows_rows = measure_spread(g->rows, g->n_rows, figure) <
                                  measure_spread(g->columns, g->n_columns, figure);
        g->places[figure] = follows_rows ? BESIDE_ROWS : BELOW_COLUMNS;
    }
    if (needs_delay(g, g->column_axis)) {
        g->places[DELAY] = OWN_TABLE;
    }
    for (uint32_t k = 0; g->places[DELAY] == OMITTED && k < g->n_row_axes; k++) {
        g->places[DELAY] = needs_delay(g, g->row_axes[k]) ? BESIDE_ROWS : OMITTED;
    }
}

// --- cells ---------------------------------------------------------------------------------------

static struct util_estimate format_mean(const struct table_builder *b, enum survey_metric metric,
                                        double mean)
{
    struct util_estimate cell;
    char value[RESULTS_PAGE_WIDTH_MIN];
    if (metric == SURVEY_LOST_WORK || metric == SURVEY_DELAY || isnan(mean)) {
        return util_estimate(b->style, metric == SURVEY_DELAY ? b->delay_unit : b->work_unit, mean,
                             RESULTS_UNKNOWN);
    }
    const enum results_cost cost =
        metric == SURVEY_BYTES ? RESULTS_COST_BYTES : RESULTS_COST_REQUESTS;
    (void)snprintf(cell.text, sizeof(cell.text), "%s",
                   results_cost_format(value, cost, llround(mean)));
    return cell;
}

// `padding` aligns it with cells that have a mark.
static void add_figure(const struct grid *g, const struct line *line, enum figure figure,
                       const char *padding, struct util_table *cells)
{
    if (figure == BAD_RUNS) {
        const struct results_outcomes *outcomes = &line->points[0]->outcomes;
        util_table_format(cells, "%" PRIu32 "/%" PRIu32 "%s", outcomes->bad, outcomes->runs,
                          padding);
        return;
    }
    const struct results_interval range = find_range(line, figure);
    const struct util_estimate low = format_mean(g->builder, metrics[figure], range.low);
    const struct util_estimate high = format_mean(g->builder, metrics[figure], range.high);
    const size_t digits = strcspn(low.text, " ");
    const bool shares_unit = strcmp(low.text + digits, high.text + strcspn(high.text, " ")) == 0;
    if (strcmp(low.text, high.text) == 0) {
        util_table_format(cells, "%s%s", low.text, padding);
    } else {
        util_table_format(cells, "%.*s%s%s%s", (int)(shares_unit ? digits : strlen(low.text)),
                          low.text, range.low < 0 ? " to " : "-", high.text, padding);
    }
}

static struct tradeoff_row verdict_of(const struct grid *g, const struct survey_point *point)
{
    return g->builder->tradeoff->rows[point - g->builder->survey->points];
}

static bool has_mark(const struct grid *g, const struct survey_point *point, enum mark mark)
{
    const struct tradeoff_row row = verdict_of(g, point);
    const bool marks[MARKS] = {
        [CHOSEN] = recommendation_label(&g->builder->tradeoff->recommendation,
                                        (uint32_t)(point - g->builder->survey->points)) != NULL,
        [GUESS] = row.grade == TRADEOFF_BEST_GUESS,
        [RULED_OUT] = point->exclusion != NULL && row.grade != TRADEOFF_NOT_COMPARED,
        [MISSES_BOUND] = survey_misses_bound(point)};
    return marks[mark];
}

static void add_cell(const struct grid *g, const struct survey_point *point, enum figure shown,
                     struct util_table *cells)
{
    struct results_text cell = {0};
    const struct survey_estimate *e = &point->all[metrics[shown]];
    if (g->places[BAD_RUNS] == IN_CELLS && point->outcomes.bad > 0) {
        results_text_format(&cell, "(%" PRIu32 "/%" PRIu32 ") ", point->outcomes.bad,
                            point->outcomes.runs);
    }
    if (shown == BAD_RUNS) {
        results_text_format(&cell, "%" PRIu32 "/%" PRIu32 " ", point->outcomes.bad,
                            point->outcomes.runs);
    } else {
        const double mean = e->n > 0 ? e->mean : RESULTS_UNKNOWN;
        results_text_format(&cell, "%s ", format_mean(g->builder, metrics[shown], mean).text);
    }
    const size_t unmarked = cell.size;
    for (enum mark mark = 0; mark < MARKS; mark++) {
        if (has_mark(g, point, mark)) {
            results_text_char(&cell, symbols[mark]);
        }
    }
    results_text_add(&cell, cell.size == unmarked ? " " : "");
    util_table_add(cells, results_text_string(&cell));
    results_text_release(&cell);
}

static void add_value(const struct grid *g, const struct survey_point *point, uint32_t axis,
                      struct util_table *cells)
{
    const struct survey *survey = g->builder->survey;
    const uint32_t value = point->values[axis];
    struct results_text rest = {0};
    char words[RESULTS_UNITS_SIZE];
    if (survey->current != SURVEY_NONE && survey->points[survey->current].values[axis] == value) {
        results_text_add(&rest, " (current)");
    } else if (axis == g->column_axis) {
        results_text_add(&rest, "  ");
    }
    table_add_label(
        cells, value != SURVEY_NONE ? survey_value(&survey->axes[axis], value, words) : "-", &rest);
}

// --- the table -----------------------------------------------------------------------------------

static struct title title_of(const struct table_builder *b, enum figure figure)
{
    const char *const names[FIGURES] = {"Lost work", table_outcome_heading(b), "Delay", "Written",
                                        "Requests"};
    const char *const units[FIGURES] = {
        [LOST_WORK] = b->work_unit.name, [DELAY] = b->delay_unit.name};
    struct title title;
    if (units[figure] != NULL) {
        (void)snprintf(title.text, sizeof(title.text), "%s (%s)", names[figure], units[figure]);
    } else {
        (void)snprintf(title.text, sizeof(title.text), "%s", names[figure]);
    }
    return title;
}

static struct sweep_table *begin_table(const struct grid *g)
{
    const struct survey_axis *axes = g->builder->survey->axes;
    uint32_t n_figures = g->n_columns;
    for (enum figure figure = 0; figure < FIGURES; figure++) {
        n_figures += g->places[figure] == BESIDE_ROWS ? 1 : 0;
    }
    struct sweep_table *table =
        table_begin_with(g->builder, g->n_row_axes, n_figures, SWEEP_TABLE_GRID);
    for (uint32_t k = 0; k < g->n_row_axes; k++) {
        table_add_label(&table->cells, survey_axis_title(&axes[g->row_axes[k]]), NULL);
    }
    for (uint32_t c = 0; c < g->n_columns; c++) {
        add_value(g, g->columns[c].points[0], g->column_axis, &table->cells);
    }
    for (enum figure figure = 0; figure < FIGURES; figure++) {
        if (g->places[figure] == BESIDE_ROWS) {
            util_table_add(&table->cells, title_of(g->builder, figure).text);
        }
    }
    return table;
}

static void add_row(const struct grid *g, const struct line *row, enum figure shown,
                    struct util_table *cells)
{
    for (uint32_t k = 0; k < g->n_row_axes; k++) {
        add_value(g, row->points[0], g->row_axes[k], cells);
    }
    for (uint32_t c = 0, next = 0; c < g->n_columns; c++) {
        const uint32_t value = g->columns[c].points[0]->values[g->column_axis];
        if (next < row->n && row->points[next]->values[g->column_axis] == value) {
            add_cell(g, row->points[next++], shown, cells);
        } else {
            util_table_add(cells, "-  ");
        }
    }
    for (enum figure figure = 0; figure < FIGURES; figure++) {
        if (g->places[figure] == BESIDE_ROWS) {
            add_figure(g, row, figure, "", cells);
        }
    }
}

static void add_footer(const struct grid *g, enum figure figure, struct util_table *cells)
{
    util_table_add(cells, title_of(g->builder, figure).text);
    for (uint32_t k = 1; k < g->n_row_axes; k++) {
        util_table_add(cells, "");
    }
    for (uint32_t c = 0; c < g->n_columns; c++) {
        add_figure(g, &g->columns[c], figure, "  ", cells);
    }
    util_table_end_row(cells);
}

static struct sweep_table *add_table(const struct grid *g, enum figure shown)
{
    const struct table_builder *b = g->builder;
    struct sweep_table *table = begin_table(g);
    results_text_format(&table->others, "%s, with a column for each ", title_of(b, shown).text);
    results_shown(&table->others, survey_axis_title(&b->survey->axes[g->column_axis]));
    results_text_char(&table->others, ':');
    for (uint32_t r = 0; r < g->n_rows; r++) {
        add_row(g, &g->rows[r], shown, &table->cells);
    }
    for (enum figure figure = 0; figure < FIGURES; figure++) {
        if (g->places[figure] == BELOW_COLUMNS) {
            add_footer(g, figure, &table->cells);
        }
    }
    return table;
}

// Appends the reason against a point, unless the list has it.
static void list_reason(const struct grid *g, uint32_t point, struct results_text *reasons)
{
    struct tradeoff_row row = g->builder->tradeoff->rows[point];
    struct results_text reason = {0};
    // A known issue explains the failures that it causes.
    row.grade = row.rule != NULL ? TRADEOFF_FLAGGED : row.grade;
    tradeoff_describe_reason(g->builder->survey, point, row, &reason);
    if (strstr(results_text_string(reasons), results_text_string(&reason)) == NULL) {
        results_text_format(reasons, "%s%s", reasons->size > 0 ? "; or " : ": ",
                            results_text_string(&reason));
    }
    results_text_release(&reason);
}

static void add_legend(const struct grid *g, struct row points, struct results_text *notes)
{
    const struct sweep_recommendation *r = &g->builder->tradeoff->recommendation;
    const char *const meanings[MARKS] = {recommendation_label(r, r->best), "best guess",
                                         "ruled out", "misses a bound"};
    for (enum mark mark = 0; mark < MARKS; mark++) {
        struct results_text reasons = {0};
        bool is_used = false;
        for (uint32_t i = 0; i < points.n; i++) {
            const bool is_marked = has_mark(g, &points.survey->points[points.points[i]], mark);
            is_used |= is_marked;
            if (is_marked && mark == RULED_OUT) {
                list_reason(g, points.points[i], &reasons);
            }
        }
        if (is_used) {
            table_begin_sentence(notes);
            results_text_format(notes, "%c %s%s.", symbols[mark], meanings[mark],
                                results_text_string(&reasons));
        }
        results_text_release(&reasons);
    }
    if (g->places[BAD_RUNS] == IN_CELLS) {
        table_begin_sentence(notes);
        results_text_add(notes, "In parentheses: the runs that ended badly, if any.");
    }
}

// Moves one figure out of the rows. Returns false if there is none.
static bool make_narrower(struct grid *g)
{
    for (enum figure figure = BAD_RUNS; figure < FIGURES; figure++) {
        if (g->places[figure] == BESIDE_ROWS || g->places[figure] == IN_CELLS) {
            const bool follows_columns =
                figure >= BYTES &&
                measure_spread(g->columns, g->n_columns, figure) < RESULTS_CLEAR_SHARE;
            g->places[figure] = follows_columns ? BELOW_COLUMNS : OWN_TABLE;
            return true;
        }
    }
    return false;
}

static bool add_grid(struct grid *g, struct row points)
{
    struct table_builder *b = g->builder;
    if (!add_points(g, points)) {
        return false;
    }
    place_figures(g);
    struct sweep_table *table = add_table(g, LOST_WORK);
    while (table_find_excess(table, b->style) > 0) {
        table_discard(b->out);
        if (!make_narrower(g)) {
            return false;
        }
        table = add_table(g, LOST_WORK);
    }
    add_legend(g, points, &table->notes);
    struct grid bare = *g;
    memset(bare.places, 0, sizeof(bare.places));
    for (enum figure figure = 0; figure < FIGURES; figure++) {
        if (g->places[figure] == OWN_TABLE) {
            table = add_table(&bare, figure);
        }
    }
    table->outcomes = table_count_outcomes(points);
    return true;
}

bool table_add_grid(struct table_builder *b, struct row points, const uint32_t *axes,
                    uint32_t n_axes)
{
    // The first axis is tried last as the columns, so that the table follows the sweep file.
    for (uint32_t attempt = 1; attempt <= n_axes; attempt++) {
        struct grid g = {.builder = b, .column_axis = axes[attempt % n_axes]};
        for (uint32_t k = 0; k < n_axes; k++) {
            if (axes[k] != g.column_axis) {
                g.row_axes[g.n_row_axes++] = axes[k];
            }
        }
        if (add_grid(&g, points)) {
            return true;
        }
    }
    return false;
}
