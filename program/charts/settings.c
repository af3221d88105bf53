// SPDX-License-Identifier: GPL-3.0-or-later
//
// The layout of the settings chart. Its columns fill bands, each of which has all rows.
#include <math.h>
#include <stdio.h>

#include "charts/settings_parts.h"

#define TICKS_WIDTH 40.0  // left of the panels
#define TITLES_WIDTH 72.0 // left of the ticks, unless the chart is narrow
#define COLUMN_GAP 10.0
#define COLUMN_WIDTH_MIN 144.0
#define VALUE_WIDTH 28.0      // that a value wants
#define VALUE_WIDTH_MAX 120.0 // to which spare room stretches it
#define PANEL_HEIGHT 78.0
#define TALL_PANEL_HEIGHT 104.0 // for several lines, and for lost work with its dashed line
#define ROW_GAP 10.0
#define BAND_GAP 14.0
#define BAR_HEIGHT 11.0
#define BAR_LABEL_WIDTH 110.0 // right of the longest bar

struct layout {
    struct drawing *drawing;
    const struct settings_chart *chart;
    struct settings_row rows[SETTINGS_COSTS];
    bool has_several_lines;
    double panel_height; // of the current row
    double left;         // of the panels
    double y;            // the end of what is drawn
    bool has_interval, has_extreme;
};

static bool is_narrow(const struct layout *layout)
{
    return layout->drawing->width <= DRAWING_NARROW;
}

static double wanted_width(const struct settings_column *column)
{
    return fmax(COLUMN_WIDTH_MIN, VALUE_WIDTH * column->n_values);
}

// --- rows ----------------------------------------------------------------------------------------

// The scale has 0 and the largest round value that it reaches.
static void draw_ticks(const struct layout *layout, const struct settings_row *row,
                       struct label_box area)
{
    const double high = row->high / row->unit.size;
    const double power = pow(10, floor(log10(high) + 1e-9));
    const double ticks[] = {0, power * floor(high / power + 1e-9)};
    for (size_t i = 0; i < sizeof(ticks) / sizeof(ticks[0]); i++) {
        const double y = settings_place_y(row, area, fmin(ticks[i] * row->unit.size, row->high));
        char label[UTIL_UNITS_SIZE];
        (void)snprintf(label, sizeof(label), "%g", ticks[i]);
        drawing_line(layout->drawing, "axis", area.x - 3, y, area.x, y);
        drawing_text(layout->drawing, "tick scale", area.x - 5, y + 4, DRAWING_END, label);
    }
}

// A phone has no room for the title on the left, so it goes above the row.
static void draw_row_title(struct layout *layout, const struct settings_row *row)
{
    char unit[UTIL_UNITS_SIZE] = "";
    if (row->unit.name[0] != '\0') {
        (void)snprintf(unit, sizeof(unit), "(%s)", row->unit.name);
    }
    if (is_narrow(layout)) {
        char title[2 * UTIL_UNITS_SIZE];
        (void)snprintf(title, sizeof(title), "%s%s%s", row->title, unit[0] != '\0' ? " " : "",
                       unit);
        layout->y += SETTINGS_TEXT_ROW + 4;
        drawing_text(layout->drawing, "", 0, layout->y - 6, DRAWING_START, title);
        return;
    }
    const double y = layout->y + layout->panel_height / 2;
    drawing_text(layout->drawing, "", 0, y, DRAWING_START, row->title);
    if (unit[0] != '\0') {
        drawing_text(layout->drawing, "tick", 0, y + SETTINGS_TEXT_ROW + 1, DRAWING_START, unit);
    }
}

static bool has_extreme(const struct settings_column *column, const struct settings_row *row)
{
    for (uint32_t i = 0; i < column->n_lines * column->n_values; i++) {
        const struct settings_line *line = &column->lines[i / column->n_values];
        if (settings_value(&line->cells[i % column->n_values], row->cost) > row->high) {
            return true;
        }
    }
    return false;
}

// --- bands ---------------------------------------------------------------------------------------

// The horizontal extent of one of the n columns of a band, at the current height.
static struct label_box area_of(const struct layout *layout, const struct settings_column *columns,
                                uint32_t n, uint32_t index)
{
    const double room = layout->drawing->width - layout->left - COLUMN_GAP * (n - 1);
    struct label_box area = {.x = layout->left, .y = layout->y, .height = layout->panel_height};
    double wanted = 0;
    for (uint32_t i = 0; i < n; i++) {
        wanted += wanted_width(&columns[i]);
    }
    for (uint32_t i = 0; i <= index; i++) {
        area.x += i > 0 ? area.width + COLUMN_GAP : 0;
        area.width =
            fmin(room * wanted_width(&columns[i]) / wanted, VALUE_WIDTH_MAX * columns[i].n_values);
    }
    return area;
}

static void draw_band(struct layout *layout, const struct settings_column *columns, uint32_t n)
{
    double end = layout->y;
    for (uint32_t i = 0; i < n; i++) {
        end = fmax(end, settings_draw_heading(layout->drawing, &columns[i],
                                              area_of(layout, columns, n, i)));
    }
    layout->y = end + 4;
    for (const struct settings_row *row = layout->rows; row < layout->rows + SETTINGS_COSTS;
         row++) {
        if (!row->is_shown) {
            continue;
        }
        const bool is_tall = layout->has_several_lines || row->cost == SETTINGS_LOST_WORK;
        layout->panel_height = is_tall ? TALL_PANEL_HEIGHT : PANEL_HEIGHT;
        draw_row_title(layout, row);
        draw_ticks(layout, row, area_of(layout, columns, n, 0));
        for (uint32_t i = 0; i < n; i++) {
            const struct settings_panel panel = {&columns[i], row, area_of(layout, columns, n, i)};
            layout->has_interval |= settings_draw_panel(layout->drawing, &panel);
            layout->has_extreme |= has_extreme(&columns[i], row);
        }
        layout->y += layout->panel_height + ROW_GAP;
    }
    layout->y -= ROW_GAP - 6;
    for (uint32_t i = 0; i < n; i++) {
        end = fmax(end, settings_draw_footing(layout->drawing, &columns[i],
                                              area_of(layout, columns, n, i)));
    }
    layout->y = end + BAND_GAP;
}

// How many of the n columns fit one band; at least one.
static uint32_t count_fitting(const struct layout *layout, const struct settings_column *columns,
                              uint32_t n)
{
    double end = layout->left + wanted_width(columns);
    uint32_t count = 1;
    for (; count < n; count++) {
        end += COLUMN_GAP + wanted_width(&columns[count]);
        if (end > layout->drawing->width) {
            break;
        }
    }
    return count;
}

// Draws n columns that share their scales, in bands of similar length.
static void draw_group(struct layout *layout, const struct settings_column *columns, uint32_t n)
{
    for (enum settings_cost cost = 0; n > 0 && cost < SETTINGS_COSTS; cost++) {
        layout->rows[cost] = settings_row_of(layout->chart, columns, n, cost);
    }
    layout->has_several_lines = false;
    for (uint32_t i = 0; i < n; i++) {
        layout->has_several_lines |= columns[i].n_lines > 1;
    }
    while (n > 0) {
        const uint32_t most = count_fitting(layout, columns, n);
        const uint32_t n_bands = (n + most - 1) / most;
        const uint32_t count = (n + n_bands - 1) / n_bands;
        draw_band(layout, columns, count);
        columns += count;
        n -= count;
    }
}

// --- the chart -----------------------------------------------------------------------------------

// The bars have their own scale, because the loss without the fixes would flatten every curve.
static void draw_bars(struct layout *layout)
{
    const struct settings_chart *chart = layout->chart;
    const double left = TICKS_WIDTH + TITLES_WIDTH;
    const double room = layout->drawing->width - left - BAR_LABEL_WIDTH;
    double most_ns = 1;
    for (uint32_t i = 0; i < chart->n_bars; i++) {
        most_ns = fmax(most_ns, chart->bars[i].point->all[GRID_LOST_WORK].mean);
    }
    for (uint32_t i = 0; i < chart->n_bars; i++) {
        const double lost_ns = chart->bars[i].point->all[GRID_LOST_WORK].mean;
        const double width = room * lost_ns / most_ns;
        const double baseline = layout->y + BAR_HEIGHT - 1;
        struct util_text label = {0};
        util_text_format(&label, "%s %s lost",
                         util_estimate(NULL, chart->work_unit, lost_ns, (double)NAN).text,
                         chart->work_unit.name);
        drawing_text(layout->drawing, "", 0, baseline, DRAWING_START, chart->bars[i].name);
        drawing_box(layout->drawing, i == 0 ? "before bar" : "s0 bar", left, layout->y, width,
                    BAR_HEIGHT, NULL);
        drawing_text(layout->drawing, "tick total", left + width + 5, baseline, DRAWING_START,
                     util_text_string(&label));
        util_text_release(&label);
        layout->y += SETTINGS_TEXT_ROW + 2;
    }
    layout->y += chart->n_bars > 0 ? ROW_GAP : 0;
}

// All columns of the sweep itself have the same conditions.
static void draw_legend(struct layout *layout)
{
    const struct settings_column *column = layout->chart->columns;
    struct drawing_legend legend;
    drawing_legend_begin(&legend, 0, layout->y + 12);
    for (uint32_t i = 0; !column->has_legend && i < column->n_lines; i++) {
        if (column->lines[i].name != NULL) {
            drawing_legend_add(layout->drawing, &legend, column->lines[i].series, NULL,
                               column->lines[i].name);
            layout->y = legend.y + 10;
        }
    }
}

bool figure_settings(struct drawing *drawing, const struct settings_chart *chart)
{
    if (chart->n_columns == 0) {
        return false;
    }
    // The height is known only at the end, but the file begins with it.
    struct util_text body = {0};
    struct drawing inner = {.text = &body, .width = drawing->width};
    struct layout layout = {.drawing = &inner, .chart = chart};
    uint32_t n_own = 0;
    while (n_own < chart->n_columns && !chart->columns[n_own].is_sensitivity) {
        n_own++;
    }
    layout.left = TICKS_WIDTH + (is_narrow(&layout) ? 0 : TITLES_WIDTH);
    layout.y = settings_draw_title(&inner, chart) + ROW_GAP;
    draw_bars(&layout);
    draw_legend(&layout);
    draw_group(&layout, chart->columns, n_own);
    if (chart->idle != NULL) {
        layout.y = settings_draw_sentences(&inner, "idle", layout.y - ROW_GAP, chart->idle);
        layout.y += BAND_GAP;
    }
    draw_group(&layout, chart->columns + n_own, chart->n_columns - n_own);

    struct util_text note = {0};
    struct drawing noted = *drawing;
    util_text_bytes(&note, chart->caption.data, chart->caption.size);
    util_text_format(&note, "Grey lines change by at most 5%%.%s%s",
                     layout.has_interval
                         ? " Whiskers: 95% CI of the paired difference from your own value."
                         : "",
                     layout.has_extreme ? " A triangle at the top is beyond the scale." : "");
    noted.note = util_text_string(&note);
    drawing_begin(&noted, layout.y - BAND_GAP / 2,
                  "Lost work, delay and I/O for each value of each setting");
    util_text_bytes(drawing->text, body.data, body.size);
    drawing_end(drawing);
    util_text_release(&note);
    util_text_release(&body);
    return true;
}
