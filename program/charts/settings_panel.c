// SPDX-License-Identifier: GPL-3.0-or-later
//
// One panel of the settings chart: a cost along the values of one setting.
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "charts/settings_parts.h"

#define HEADROOM 20.0   // above the scale, for labels and for a value beyond it
#define MARKER_SIZE 6.5 // the next is that of a recommended value
#define LARGE_MARKER_SIZE 12.0
#define WHISKER_ROOM 4.0
#define LABEL_HEIGHT 13.0
#define DISTANT_STEPS 17u // of 2 px, by which a label may move away from its marker
#define TRIANGLE 2u // the series with that marker
#define CELLS_MAX (SETTINGS_LINES_MAX * SETTINGS_VALUES_MAX)

struct plot {
    struct drawing *drawing;
    const struct settings_column *column;
    const struct settings_row *row;
    struct label_box area;
    double x[SETTINGS_VALUES_MAX];
    double y[SETTINGS_LINES_MAX][SETTINGS_VALUES_MAX];          // NAN if there is no marker
    struct label_box taken[2 * CELLS_MAX + SETTINGS_LINES_MAX]; // by markers, labels and intervals
    uint32_t n_taken;
    double rise[SETTINGS_LINES_MAX][SETTINGS_VALUES_MAX]; // of an interval above its marker
    struct util_estimate labels[SETTINGS_LINES_MAX][SETTINGS_VALUES_MAX]; // those that are drawn
};

double settings_place_x(const struct settings_column *column, struct label_box area, uint32_t place)
{
    return area.x + area.width * (place + 0.5) / column->n_values;
}

double settings_place_y(const struct settings_row *row, struct label_box area, double value)
{
    if (value > row->high) {
        return area.y + LABEL_HEIGHT / 2;
    }
    return area.y + area.height - (area.height - HEADROOM) * fmax(value, 0) / row->high;
}

bool settings_is_ruled_out(const struct settings_column *column, uint32_t place)
{
    for (uint32_t line = 0; line < column->n_lines; line++) {
        const struct settings_cell *cell = &column->lines[line].cells[place];
        if (cell->point != NULL && cell->objection == NULL) {
            return false;
        }
    }
    return true;
}

static double value_at(const struct plot *plot, uint32_t line, uint32_t place)
{
    return settings_value(&plot->column->lines[line].cells[place], plot->row->cost);
}

// The height of the work that was still running, or NAN.
static double running_y(const struct plot *plot, uint32_t line, uint32_t place)
{
    const double running_ns = plot->column->lines[line].cells[place].running_ns;
    return plot->row->cost == SETTINGS_LOST_WORK && running_ns > 0
               ? settings_place_y(plot->row, plot->area, running_ns)
               : (double)NAN;
}

// Failed runs stand out even if every value has as many.
static bool is_grey(const struct plot *plot, uint32_t line)
{
    for (uint32_t i = 0; settings_counts_runs(plot->row->cost) && i < plot->column->n_values; i++) {
        if (value_at(plot, line, i) > 0) {
            return false;
        }
    }
    return settings_is_flat(&plot->column->lines[line], plot->row->cost);
}

// The colour of a named line is that of its legend. Otherwise it tells losses from I/O.
static const char *class_of(const struct plot *plot, uint32_t line, const char *kind,
                            char class[DRAWING_CLASS_SIZE])
{
    const struct settings_line *own = &plot->column->lines[line];
    const bool is_stroke = strncmp(kind, "line", strlen("line")) == 0;
    const bool is_flat = is_grey(plot, line) && (own->name == NULL || is_stroke);
    if (is_flat || (own->name == NULL && settings_counts_runs(plot->row->cost))) {
        (void)snprintf(class, DRAWING_CLASS_SIZE, "%s %s", is_flat ? "flat" : "failed", kind);
        return class;
    }
    const uint32_t by_cost = plot->row->cost >= SETTINGS_BYTES ? 1 : 0;
    return drawing_class(class, own->name != NULL ? own->series : by_cost, kind);
}

// --- lines and markers ---------------------------------------------------------------------------

static void draw_frame(const struct plot *plot)
{
    const struct label_box area = plot->area;
    const double step = area.width / plot->column->n_values;
    const double bottom = area.y + area.height;
    for (uint32_t i = 0; i < plot->column->n_values; i++) {
        if (settings_is_ruled_out(plot->column, i)) {
            drawing_box(plot->drawing, "shade", area.x + i * step, area.y, step, area.height, NULL);
        }
        drawing_line(plot->drawing, "axis", plot->x[i], bottom, plot->x[i], bottom + 3);
    }
    drawing_line(plot->drawing, "axis", area.x, area.y, area.x, bottom);
    drawing_line(plot->drawing, "axis", area.x, bottom, area.x + area.width, bottom);
}

// The slope to a value beyond the scale means nothing, so that part is dashed.
static void draw_line(const struct plot *plot, uint32_t line)
{
    uint32_t from = GRID_NONE;
    for (uint32_t to = 0; plot->column->axis->numeric && to < plot->column->n_values; to++) {
        if (isnan(plot->y[line][to])) {
            continue;
        }
        if (from != GRID_NONE) {
            const double high = fmax(value_at(plot, line, from), value_at(plot, line, to));
            const char *kind = high > plot->row->high ? "line dashed" : "line";
            char class[DRAWING_CLASS_SIZE];
            drawing_line(plot->drawing, class_of(plot, line, kind, class), plot->x[from],
                         plot->y[line][from], plot->x[to], plot->y[line][to]);
        }
        from = to;
    }
}

static void describe(const struct plot *plot, const struct settings_cell *cell,
                     struct util_text *title)
{
    const struct settings_row *row = plot->row;
    const bool has_unit = !settings_counts_runs(row->cost) && row->unit.name[0] != '\0';
    util_text_format(title, "%s %s. %s: %s%s%s", cell->point->short_name, cell->point->label,
                     row->title, settings_format(row, cell).text, has_unit ? " " : "",
                     has_unit ? row->unit.name : "");
}

static double marker_size(const struct plot *plot, uint32_t line, uint32_t place)
{
    return place == plot->column->lines[line].recommended ? LARGE_MARKER_SIZE : MARKER_SIZE;
}

static void draw_marker(struct plot *plot, uint32_t line, uint32_t place)
{
    const struct settings_line *own = &plot->column->lines[line];
    const struct settings_cell *cell = &own->cells[place];
    const bool is_beyond = value_at(plot, line, place) > plot->row->high;
    const double size = fmax(marker_size(plot, line, place), is_beyond ? 9 : 0);
    const double x = plot->x[place];
    const double y = plot->y[line][place];
    struct util_text title = {0};
    char class[DRAWING_CLASS_SIZE];
    describe(plot, cell, &title);
    // Only the uppermost of coinciding markers can show its tooltip.
    for (uint32_t other = 0; other < plot->column->n_lines; other++) {
        if (other != line && fabs(plot->y[other][place] - y) <= size / 2) {
            util_text_add(&title, ". Also here: ");
            describe(plot, &plot->column->lines[other].cells[place], &title);
        }
    }
    drawing_marker(plot->drawing, is_beyond ? TRIANGLE : own->series,
                   class_of(plot, line, cell->objection != NULL ? "hollow" : "mark", class), x, y,
                   size, util_text_string(&title));
    util_text_release(&title);
    plot->taken[plot->n_taken++] = (struct label_box){x - size / 2, y - size / 2, size, size};
}

// --- uncertainty ---------------------------------------------------------------------------------

// The choice is between the current value and the recommended one or, if the current one stays,
// the permitted one that looks best. Returns that place, or GRID_NONE.
static uint32_t find_rival(const struct plot *plot, uint32_t line)
{
    const struct settings_line *own = &plot->column->lines[line];
    if (own->recommended != GRID_NONE && own->recommended != own->current) {
        return own->recommended;
    }
    double least = (1 - FIGURE_FLAT_SHARE) * value_at(plot, line, own->current);
    uint32_t rival = GRID_NONE;
    for (uint32_t i = 0; i < plot->column->n_values; i++) {
        if (own->cells[i].objection == NULL && value_at(plot, line, i) < least) {
            least = value_at(plot, line, i);
            rival = i;
        }
    }
    return rival;
}

// The interval of a mean would mostly reflect the time of the failure, which all points share.
static bool draw_interval(struct plot *plot, uint32_t line)
{
    const struct settings_line *own = &plot->column->lines[line];
    const enum settings_cost cost = plot->row->cost;
    if (cost < SETTINGS_LOST_WORK || cost > SETTINGS_DURATION || own->current == GRID_NONE ||
        own->cells[own->current].point->runs == NULL || is_grey(plot, line)) {
        return false;
    }
    const uint32_t place = find_rival(plot, line);
    // The interval of a difference from a value beyond the scale would dwarf the panel.
    if (place == GRID_NONE || !(value_at(plot, line, place) <= plot->row->high) ||
        !(value_at(plot, line, own->current) <= plot->row->high)) {
        return false;
    }
    const struct stats_difference difference = grid_compare_metric(
        own->cells[own->current].point, own->cells[place].point, settings_metric(cost));
    if (!(difference.interval.low < difference.interval.high)) {
        return false;
    }
    const double base = value_at(plot, line, place) - difference.mean;
    const double low = settings_place_y(plot->row, plot->area, base + difference.interval.low);
    const double high = settings_place_y(plot->row, plot->area, base + difference.interval.high);
    if (low - high <= marker_size(plot, line, place) + WHISKER_ROOM) {
        return false; // the marker would hide it
    }
    char class[DRAWING_CLASS_SIZE];
    drawing_interval(plot->drawing, class_of(plot, line, "error", class), plot->x[place], low,
                     high);
    plot->taken[plot->n_taken++] = (struct label_box){plot->x[place] - 3, high, 6, low - high};
    plot->rise[line][place] = plot->y[line][place] - high;
    return true;
}

// --- labels --------------------------------------------------------------------------------------

static bool is_free(const struct plot *plot, struct label_box box)
{
    const struct label_box area = plot->area;
    for (uint32_t i = 0; i < plot->n_taken; i++) {
        if (labels_overlap(box, plot->taken[i])) {
            return false;
        }
    }
    return box.x >= area.x && box.x + box.width <= area.x + area.width + 3 && box.y >= area.y - 2 &&
           box.y + box.height <= area.y + area.height;
}

static bool is_crossed(const struct plot *plot, struct label_box box)
{
    for (uint32_t line = 0; line < plot->column->n_lines; line++) {
        const double *y = plot->y[line];
        for (uint32_t i = 1; i < plot->column->n_values; i++) {
            const double left = fmax(box.x + 2, plot->x[i - 1]);
            const double right = fmin(box.x + box.width - 2, plot->x[i]);
            const double slope = (y[i] - y[i - 1]) / (plot->x[i] - plot->x[i - 1]);
            const double from = y[i - 1] + slope * (left - plot->x[i - 1]);
            const double to = y[i - 1] + slope * (right - plot->x[i - 1]);
            if (left < right && fmax(from, to) > box.y + 1 &&
                fmin(from, to) < box.y + box.height - 1) {
                return true;
            }
        }
    }
    return false;
}

// The dashes would read as a minus sign or a decimal point, so no value may lie on them.
static bool is_on_running_line(const struct plot *plot, uint32_t place, struct label_box box)
{
    for (uint32_t line = 0; line < plot->column->n_lines; line++) {
        const double y = running_y(plot, line, place);
        if (y > box.y + 1 && y < box.y + box.height - 1) {
            return true;
        }
    }
    return false;
}

// A label must not seem to belong to the marker of another line.
static bool is_nearest(const struct plot *plot, uint32_t line, uint32_t place, struct label_box box)
{
    const double middle = box.y + box.height / 2;
    for (uint32_t other = 0; other < plot->column->n_lines; other++) {
        if (fabs(plot->y[other][place] - middle) + 1 < fabs(plot->y[line][place] - middle)) {
            return false;
        }
    }
    return true;
}

// Finds a free box next to a marker, preferably one that no line crosses.
static bool find_box(const struct plot *plot, uint32_t line, uint32_t place, double width,
                     struct label_box *box)
{
    const double x = plot->x[place];
    const double y = plot->y[line][place];
    const double gap = fmax(marker_size(plot, line, place), 9) / 2 + 0.5;
    const double above = y - gap - LABEL_HEIGHT;
    const struct label_box area = plot->area;
    const double centred = fmax(area.x, fmin(x - width / 2, area.x + area.width - width));
    const double corners[][2] = {
        {centred, y - fmax(gap, plot->rise[line][place] + 1) - LABEL_HEIGHT},
        {centred, y + gap},
        {x + 3, above},
        {x - 3 - width, above},
        {x + gap, y - LABEL_HEIGHT / 2},
        {x - gap - width, y - LABEL_HEIGHT / 2}};
    // Among crowded values, a label at the side would seem to be that of a neighbour.
    const bool is_crowded = width > area.width / plot->column->n_values;
    const size_t n = is_crowded ? 2 : sizeof(corners) / sizeof(corners[0]);
    for (size_t i = 0; i < 2 * n; i++) {
        *box = (struct label_box){corners[i % n][0], corners[i % n][1], width, LABEL_HEIGHT};
        // At the height of its marker, a line would strike the whole label through.
        const bool may_cross = i >= n && (fabs(box->y + LABEL_HEIGHT / 2 - y) > 1 ||
                                          value_at(plot, line, place) > plot->row->high);
        if (is_free(plot, *box) && is_nearest(plot, line, place, *box) &&
            !is_on_running_line(plot, place, *box) && (may_cross || !is_crossed(plot, *box))) {
            return true;
        }
    }
    return false;
}

// Finds a box within three rows of a marker. Only its colour then ties the label to its line.
static bool find_distant_box(const struct plot *plot, uint32_t line, uint32_t place, double width,
                             struct label_box *box)
{
    const double x = plot->x[place];
    const double lefts[] = {x - width / 2, x + 4, x - 4 - width};
    for (uint32_t step = 0; step < DISTANT_STEPS; step++) {
        const double gap = LARGE_MARKER_SIZE / 2 + 2.0 * step;
        const double tops[] = {plot->y[line][place] + gap,
                               plot->y[line][place] - gap - LABEL_HEIGHT};
        for (size_t i = 0; i < 6; i++) {
            *box = (struct label_box){lefts[i % 3], tops[i / 3], width, LABEL_HEIGHT};
            if (is_free(plot, *box) && !is_crossed(plot, *box) &&
                !is_on_running_line(plot, place, *box)) {
                return true;
            }
        }
    }
    return false;
}

static void draw_label(struct plot *plot, uint32_t line, uint32_t place)
{
    if (place == GRID_NONE || isnan(plot->y[line][place])) {
        return;
    }
    const struct util_estimate label =
        settings_format(plot->row, &plot->column->lines[line].cells[place]);
    for (uint32_t other = 0; other < plot->column->n_lines; other++) {
        if (strcmp(plot->labels[other][place].text, label.text) == 0) {
            return;
        }
    }
    struct label_box box;
    const double width = drawing_text_width(label.text) + 4;
    const struct settings_line *own = &plot->column->lines[line];
    const bool is_needed = place == own->recommended || place == own->current;
    if (find_box(plot, line, place, width, &box) ||
        (is_needed && find_distant_box(plot, line, place, width, &box))) {
        char class[DRAWING_CLASS_SIZE];
        drawing_text(plot->drawing, class_of(plot, line, "callout value", class),
                     box.x + box.width / 2, box.y + LABEL_HEIGHT - 2.5, DRAWING_MIDDLE, label.text);
        plot->taken[plot->n_taken++] = box;
        plot->labels[line][place] = label;
    }
}

// The labels that matter most get their room first. One label serves for a flat line.
static void draw_labels(struct plot *plot)
{
    const struct settings_column *column = plot->column;
    for (uint32_t i = 0; i < column->n_lines * column->n_values; i++) {
        if (value_at(plot, i / column->n_values, i % column->n_values) > plot->row->high) {
            draw_label(plot, i / column->n_values, i % column->n_values);
        }
    }
    for (uint32_t line = 0; line < column->n_lines; line++) {
        const struct settings_line *own = &column->lines[line];
        const uint32_t fallback = own->current != GRID_NONE ? own->current : 0;
        draw_label(plot, line, own->recommended != GRID_NONE ? own->recommended : fallback);
        draw_label(plot, line, is_grey(plot, line) ? GRID_NONE : own->current);
    }
    for (uint32_t i = 0; i < column->n_lines * column->n_values; i++) {
        if (!is_grey(plot, i / column->n_values)) {
            draw_label(plot, i / column->n_values, i % column->n_values);
        }
    }
}

// --- the work that was still running -------------------------------------------------------------

// It reaches the edges, so that it stays visible where all lost work was still running.
static void draw_running(const struct plot *plot, uint32_t line)
{
    const struct settings_line *own = &plot->column->lines[line];
    double x[SETTINGS_VALUES_MAX + 2] = {plot->area.x};
    double y[SETTINGS_VALUES_MAX + 2];
    uint32_t n = 1;
    for (uint32_t place = 0; place < plot->column->n_values; place++) {
        x[n] = plot->x[place];
        y[n] = running_y(plot, line, place);
        n += isnan(y[n]) ? 0 : 1;
    }
    if (n == 1) {
        return;
    }
    y[0] = y[1];
    x[n] = plot->area.x + plot->area.width;
    y[n] = y[n - 1];
    const char *class = "plain line dashed running";
    char buffer[DRAWING_CLASS_SIZE];
    if (own->name != NULL) {
        class = drawing_class(buffer, own->series, "line dashed running");
    }
    drawing_path(plot->drawing, class, x, y, n + 1);
}

// One label serves for all lines. It prefers the room below the lowest, which no curve can enter.
static void label_running(const struct plot *plot)
{
    static const char label[] = "still running";
    const struct label_box area = plot->area;
    const double width = drawing_text_width(label);
    const uint32_t n = plot->column->n_values;
    for (uint32_t i = 0; i < 2 * n; i++) {
        const uint32_t place = n - 1 - (i < n ? i : i - n);
        double y = (double)NAN;
        for (uint32_t line = 0; line < plot->column->n_lines; line++) {
            y = fmax(y, running_y(plot, line, place));
        }
        const double x =
            fmax(area.x + 2, fmin(plot->x[place] - width / 2, area.x + area.width - width));
        // The larger gap clears the markers of a curve that lies on the dashed line. Above such a
        // curve, the label would seem to name the curve.
        const uint32_t n_steps = i < n ? 2 : 1;
        for (uint32_t step = 0; !isnan(y) && step < n_steps; step++) {
            const double gap = 1 + step * LARGE_MARKER_SIZE / 2;
            const struct label_box box = {x, i < n ? y + gap : y - gap - LABEL_HEIGHT, width,
                                          LABEL_HEIGHT};
            if (is_free(plot, box) && !is_crossed(plot, box)) {
                drawing_text(plot->drawing, "tick", x + width / 2, box.y + LABEL_HEIGHT - 2.5,
                             DRAWING_MIDDLE, label);
                return;
            }
        }
    }
}

// --- the panel -----------------------------------------------------------------------------------

bool settings_draw_panel(struct drawing *drawing, const struct settings_panel *panel)
{
    const struct settings_column *column = panel->column;
    struct plot plot = {
        .drawing = drawing, .column = column, .row = panel->row, .area = panel->area};
    bool has_interval = false;
    for (uint32_t i = 0; i < column->n_values; i++) {
        plot.x[i] = settings_place_x(column, panel->area, i);
        for (uint32_t line = 0; line < column->n_lines; line++) {
            const double value = value_at(&plot, line, i);
            plot.y[line][i] =
                isnan(value) ? value : settings_place_y(panel->row, panel->area, value);
        }
    }
    draw_frame(&plot);
    for (uint32_t line = 0; line < column->n_lines; line++) {
        draw_running(&plot, line);
        draw_line(&plot, line);
        has_interval = draw_interval(&plot, line) || has_interval;
    }
    // Circles come last, because they leave the corners of other markers visible.
    for (uint32_t line = column->n_lines; line-- > 0;) {
        for (uint32_t i = 0; i < column->n_values; i++) {
            if (!isnan(plot.y[line][i])) {
                draw_marker(&plot, line, i);
            }
        }
    }
    draw_labels(&plot);
    label_running(&plot);
    return has_interval;
}
