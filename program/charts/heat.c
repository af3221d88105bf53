// SPDX-License-Identifier: GPL-3.0-or-later
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "charts/figures.h"
#include "sim/assert.h"
#include "util/allocate.h"

#define SHADES 7u
#define RANGE_MIN 0.05 // of the highest value, so that the shades do not magnify noise
#define CELL_HEIGHT 32.0
#define LEGEND_ROW 18.0
#define COLUMNS_MAX 7u // of a wide map whose cells have room for their values

struct heat_cell {
    struct run_spread estimate;
    bool is_recommended; // one of its points
    bool is_ruled_out;   // all of them
};

struct heat {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct grid_axis *across;
    const struct grid_axis *down;
    enum grid_metric metric;
    struct figure_cell plane;
    struct heat_cell *cells; // [down * across->n_groups + across]
    uint32_t n_empty, n_recommended, n_ruled_out;
    double low;
    double high;
    double left;
    double cell_width;
    double cell_height;
};

static void fill_cell(const struct heat *h, struct figure_cell cell, uint32_t *points,
                      struct heat_cell *filled)
{
    const struct grid *grid = h->focus->grid;
    uint32_t n = figure_select(grid, &cell, points);

    grid_average(grid, points, n, h->metric, &filled->estimate);
    filled->is_ruled_out = filled->estimate.n > 0;
    for (uint32_t i = 0; filled->estimate.n > 0 && i < n; i++) {
        enum figure_verdict verdict = h->focus->verdicts[points[i]];

        // A mean over several conditions has no recommendation.
        filled->is_recommended |= verdict == FIGURE_RECOMMENDED && cell.like != GRID_NONE;
        filled->is_ruled_out &= verdict == FIGURE_RULED_OUT;
    }
}

static bool fill(struct heat *h)
{
    uint32_t *points = util_malloc(((size_t)h->focus->grid->n_points + 1) * sizeof(*points));
    uint32_t n_cells = h->across->n_groups * h->down->n_groups;

    h->cells = util_calloc((size_t)n_cells + 1, sizeof(*h->cells));
    h->low = (double)INFINITY;
    h->high = -(double)INFINITY;
    for (uint32_t i = 0; i < n_cells; i++) {
        struct figure_cell cell = h->plane;
        const struct run_spread *e = &h->cells[i].estimate;

        cell.group = i % h->across->n_groups;
        cell.other_group = i / h->across->n_groups;
        fill_cell(h, cell, points, &h->cells[i]);
        h->n_recommended += h->cells[i].is_recommended;
        h->n_ruled_out += h->cells[i].is_ruled_out;
        h->n_empty += e->n == 0;
        if (e->n > 0) {
            h->low = fmin(h->low, e->mean);
            h->high = fmax(h->high, e->mean);
        }
    }
    free(points);
    return isfinite(h->low);
}

static uint32_t shade_of(const struct heat *h, double value)
{
    double range = fmax(h->high - h->low, RANGE_MIN * fabs(h->high));
    double share = range > 0 ? (value - h->low) / range : 0;
    uint32_t shade = (uint32_t)(share * SHADES);

    return shade < SHADES ? shade : SHADES - 1;
}

static bool fits(const struct heat *h, const char *text)
{
    return (double)strlen(text) * DRAWING_CHARACTER < h->cell_width - 2;
}

static void draw_cell(const struct heat *h, uint32_t i, double x, double y)
{
    const struct run_spread *cell = &h->cells[i].estimate;
    enum model_quantity quantity = grid_metric_fact(h->metric)->quantity;
    uint32_t shade = shade_of(h, cell->mean);
    char class[16];
    char mean[UTIL_UNITS_SIZE];
    char marks[4];
    char value[UTIL_UNITS_SIZE + sizeof(marks)];
    struct util_text title;

    (void)snprintf(marks, sizeof(marks), "%s", h->cells[i].is_ruled_out ? " x" : "");
    (void)snprintf(value, sizeof(value), "%s%s", util_quantity(mean, quantity, cell->mean), marks);
    util_text_init(&title);
    util_text_format(&title, "%s = %s, %s = %s: %s", h->across->name,
                     h->across->group_texts[i % h->across->n_groups], h->down->name,
                     h->down->group_texts[i / h->across->n_groups], value);
    (void)snprintf(class, sizeof(class), "h%u cell", shade);
    drawing_box(h->drawing, class, x, y, h->cell_width, h->cell_height, util_text_string(&title));
    const char *ink = shade >= SHADES - 2 ? "on-high" : "on-low";
    const char *shown = fits(h, value) ? value : marks;
    // If only the marks leave no room, they move to a corner.
    if (shown == marks && fits(h, mean) && h->cell_height >= CELL_HEIGHT) {
        drawing_text(h->drawing, ink, x + h->cell_width - 3, y + 9, DRAWING_END, marks);
        shown = mean;
    }
    if (shown[0] != '\0') {
        drawing_text(h->drawing, ink, x + h->cell_width / 2, y + h->cell_height / 2 + 4,
                     DRAWING_MIDDLE, shown);
    }
    util_text_release(&title);
}

static void draw_cells(const struct heat *h, double top)
{
    uint32_t n = h->across->n_groups;
    uint32_t columns = (uint32_t)(h->cell_width / DRAWING_CHARACTER);

    SIM_ASSERT(n > 0);
    for (uint32_t i = 0; i < n * h->down->n_groups; i++) {
        double x = h->left + (i % n) * h->cell_width;
        uint32_t row = i / n;
        double y = top + row * h->cell_height;

        if (h->cells[i].estimate.n > 0) {
            draw_cell(h, i, x, y);
        }
        if (i % n == 0) {
            drawing_text_cut(h->drawing, "tick", h->left - 6, y + h->cell_height / 2 + 4,
                             DRAWING_END, h->down->group_texts[row],
                             (uint32_t)(h->left / DRAWING_CHARACTER));
        }
        if (i < n && columns >= 3) {
            drawing_text_cut(h->drawing, "tick", x + h->cell_width / 2,
                             top + h->down->n_groups * h->cell_height + 16, DRAWING_MIDDLE,
                             h->across->group_texts[i], columns);
        }
    }
    for (uint32_t i = 0; i < n * h->down->n_groups; i++) { // last, so that no cell covers a frame
        uint32_t row = i / n;

        if (h->cells[i].is_recommended) {
            drawing_box(h->drawing, "best", h->left + (i % n) * h->cell_width,
                        top + row * h->cell_height, h->cell_width, h->cell_height, NULL);
        }
    }
}

static void draw_legend(const struct heat *h)
{
    enum model_quantity quantity = grid_metric_fact(h->metric)->quantity;
    char value[UTIL_UNITS_SIZE];
    double step = h->drawing->width > 500 ? 18 : 9;
    double x = 0;

    (void)util_quantity(value, quantity, h->low);
    drawing_text(h->drawing, "legend", x, 12, DRAWING_START, value);
    x += (double)strlen(value) * DRAWING_CHARACTER + 10;
    for (uint32_t s = 0; s < SHADES; s++) {
        char class[16];

        (void)snprintf(class, sizeof(class), "h%u", s);
        drawing_box(h->drawing, class, x + s * step, 2, step, 12, NULL);
    }
    x += SHADES * step + 8;
    (void)util_quantity(value, quantity, h->high);
    drawing_text(h->drawing, "legend", x, 12, DRAWING_START, value);
    x += (double)strlen(value) * DRAWING_CHARACTER + 22;
    if (h->n_recommended > 0) {
        // A phone has no room for it next to the scale.
        double y = h->drawing->width > 500 ? 12 : 12 + LEGEND_ROW;

        x = h->drawing->width > 500 ? x : 2;
        drawing_box(h->drawing, "best", x, y - 9, 12, 10, NULL);
        drawing_text(h->drawing, "legend", x + 18, y, DRAWING_START, "recommended");
    }
}

static double label_width(const struct grid_axis *axis, double most)
{
    size_t longest = 0;

    for (uint32_t v = 0; v < axis->n_groups; v++) {
        size_t size = strlen(axis->group_texts[v]);

        longest = size > longest ? size : longest;
    }
    return fmin((double)longest * DRAWING_CHARACTER + 10, most);
}

static void draw(struct heat *h)
{
    const struct grid_metric_fact *fact = grid_metric_fact(h->metric);
    double top = 46 + (h->drawing->width > 500 || h->n_recommended == 0 ? 0 : LEGEND_ROW);
    double height;
    char label[240];

    h->left = label_width(h->down, h->drawing->width / 3);
    h->cell_width = fmin((h->drawing->width - h->left - 4) / h->across->n_groups, 110);
    h->cell_height = h->down->n_groups > 14 ? 22 : CELL_HEIGHT;
    height = top + h->down->n_groups * h->cell_height + 46;
    (void)snprintf(label, sizeof(label), "Mean %s over %.60s and %.60s; darker is more",
                   fact->title, h->across->name, h->down->name);
    drawing_begin(h->drawing, height, label);
    draw_legend(h);
    drawing_text_cut(h->drawing, "name", 0, top - 10, DRAWING_START, h->down->name,
                     (uint32_t)(h->drawing->width / DRAWING_CHARACTER));
    draw_cells(h, top);
    drawing_text_cut(h->drawing, "name", h->left + h->cell_width * h->across->n_groups / 2,
                     height - 10, DRAWING_MIDDLE, h->across->name,
                     (uint32_t)((h->drawing->width - h->left) / DRAWING_CHARACTER));
    drawing_end(h->drawing);
}

static void explain(const struct heat *h, uint32_t across, uint32_t down, struct util_text *note)
{
    const struct grid *grid = h->focus->grid;
    struct util_text held = {0};

    figure_name_conditions(grid, across, down, h->plane.like, true, &held);
    if (held.size > 0) {
        util_text_format(note, "%s %s.\n",
                         h->plane.like != GRID_NONE ? "Condition:" : "Averaged over all values of",
                         util_text_string(&held));
    }
    figure_explain_held(h->focus, &h->plane, NULL, note);
    if (h->n_ruled_out > 0) {
        util_text_add(note, "x: ruled out.\n");
    }
    if (grid->has_usual_io && h->metric >= GRID_BYTES) {
        util_text_add(note, "I/O is that of a run without a failure.\n");
    }
    if (h->n_empty > 0) {
        util_text_format(note, "%u of %u cells are empty, because they have no runs.\n", h->n_empty,
                         h->across->n_groups * h->down->n_groups);
    }
    util_text_release(&held);
}

bool figure_heat(struct drawing *drawing, const struct figure_focus *focus, uint32_t across,
                 uint32_t down, enum grid_metric metric)
{
    const struct grid *grid = focus->grid;
    struct drawing noted = *drawing;
    struct util_text note = {0};
    struct heat h = {.drawing = &noted, .focus = focus, .metric = metric};
    bool drawn;

    if (across == GRID_NONE || down == GRID_NONE) {
        return false;
    }
    // The longer axis runs down where the cells would be narrow.
    if ((drawing->width < 500 || grid->axes[across].n_groups > COLUMNS_MAX) &&
        grid->axes[across].n_groups > grid->axes[down].n_groups) {
        uint32_t swap = across;

        across = down;
        down = swap;
    }
    h.across = &grid->axes[across];
    h.down = &grid->axes[down];
    h.plane = figure_plane(focus, across, down);
    drawn = fill(&h);
    if (drawn) {
        explain(&h, across, down, &note);
        noted.note = util_text_string(&note);
        draw(&h);
    }
    util_text_release(&note);
    free(h.cells);
    return drawn;
}
