// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/comparison.h"

#include <math.h>

#define NAMES_WIDTH 142.0
#define NAME_COLUMNS 22u
#define TEXT_WIDTH 66.0 // behind the longest bar
#define BAR 12.0
#define GROUP_GAP 9.0
#define HEADING 24.0

static double group_height(const struct comparison_chart *chart)
{
    return chart->n_files * BAR + GROUP_GAP;
}

static double find_longest(const struct comparison_chart *chart,
                           const struct comparison_panel *panel)
{
    double longest = 0;

    for (uint32_t group = 0; group < chart->n_groups; group++) {
        for (uint32_t file = 0; file < chart->n_files; file++) {
            longest = fmax(longest, panel->bars[group][file].size);
        }
    }
    return longest;
}

static void draw_names(struct drawing *drawing, struct comparison_chart *chart, double top)
{
    for (uint32_t group = 0; group < chart->n_groups; group++) {
        const double y = top + HEADING + group * group_height(chart);

        drawing_line(drawing, "grid", 0, y - GROUP_GAP / 2, drawing->width, y - GROUP_GAP / 2);
        drawing_text_cut(drawing, "tick", 0, y + chart->n_files * BAR / 2 + 4, DRAWING_START,
                         util_text_string(&chart->groups[group]), NAME_COLUMNS);
    }
}

static void draw_panel(struct drawing *drawing, struct comparison_chart *chart,
                       struct comparison_panel *panel, double left, double top, double width)
{
    const double longest = find_longest(chart, panel);

    drawing_text(drawing, "strong", left, top + 13, DRAWING_START, util_text_string(&panel->title));
    for (uint32_t group = 0; group < chart->n_groups; group++) {
        for (uint32_t file = 0; file < chart->n_files; file++) {
            struct comparison_bar *bar = &panel->bars[group][file];
            const double y = top + HEADING + group * group_height(chart) + file * BAR;
            const double length = bar->size > 0 ? (width - TEXT_WIDTH) * bar->size / longest : 0;
            char class[DRAWING_CLASS_SIZE];

            // A bar of 0 keeps a sliver, whose colour tells its file.
            drawing_box(drawing, drawing_class(class, file, "bar"), left, y, fmax(2, length), BAR,
                        util_text_string(&chart->files[file]));
            drawing_text(drawing, "value", left + fmax(2, length) + 3, y + BAR - 2, DRAWING_START,
                         util_text_string(&bar->text));
        }
    }
}

// Returns its height.
static double draw_heading(struct drawing *drawing, struct comparison_chart *chart)
{
    const double top = drawing_rows(drawing, "strong", 0, 0, util_text_string(&chart->title)) + 8;
    const char *names[DRAWING_SERIES];
    struct drawing_legend legend;

    drawing_legend_begin(&legend, 0, top + 12);
    for (uint32_t file = 0; file < chart->n_files; file++) {
        char class[DRAWING_CLASS_SIZE];

        names[file] = util_text_string(&chart->files[file]);
        drawing_legend_add(drawing, &legend, 0, drawing_class(class, file, "bar"), names[file]);
    }
    return top + 8 + drawing_legend_height(drawing->width, names, chart->n_files);
}

void figure_comparison(struct drawing *drawing, struct comparison_chart *chart)
{
    // The height is known only at the end, but the file begins with it.
    struct util_text body = {0};
    struct drawing inner = {.text = &body, .width = drawing->width};
    const uint32_t n_across = drawing->width < DRAWING_WIDE ? 1 : chart->n_panels;
    const double width = (drawing->width - NAMES_WIDTH) / n_across;
    double y = draw_heading(&inner, chart);

    for (uint32_t first = 0; first < chart->n_panels; first += n_across) {
        draw_names(&inner, chart, y);
        for (uint32_t i = 0; i < n_across; i++) {
            draw_panel(&inner, chart, &chart->panels[first + i], NAMES_WIDTH + i * width, y, width);
        }
        y += HEADING + chart->n_groups * group_height(chart) + GROUP_GAP;
    }
    y += drawing_rows(&inner, "note", 0, y, util_text_string(&chart->caption));
    drawing_begin(drawing, y + 4, util_text_string(&chart->title));
    util_text_bytes(drawing->text, body.data, body.size);
    drawing_end(drawing);
    util_text_release(&body);
}

void comparison_chart_release(struct comparison_chart *chart)
{
    util_text_release(&chart->title);
    util_text_release(&chart->caption);
    for (uint32_t file = 0; file < chart->n_files; file++) {
        util_text_release(&chart->files[file]);
    }
    for (uint32_t group = 0; group < chart->n_groups; group++) {
        util_text_release(&chart->groups[group]);
    }
    for (uint32_t i = 0; i < chart->n_panels; i++) {
        util_text_release(&chart->panels[i].title);
        for (uint32_t k = 0; k < chart->n_groups * chart->n_files; k++) {
            util_text_release(&chart->panels[i].bars[k / chart->n_files][k % chart->n_files].text);
        }
    }
}
