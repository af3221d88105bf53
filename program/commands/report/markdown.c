// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report for a pull request: Markdown; and single figures.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "commands/report/parts.h"
#include "commands/report/timeline.h"
#include "util/allocate.h"

// The count of the runs identifies the file as a report that may be replaced (util/output_file.c).
void overview_markdown(const struct overview *overview, struct util_text *text)
{
    const struct grid *grid = overview->grid;
    const uint32_t end = overview->screen.n_blocks;

    util_text_add(text, "### ");
    util_markup_markdown(text, grid->name);
    util_text_add(text, "\n\n");
    overview_blocks(overview, 0, end, false, DOCUMENT_MARKDOWN, text);
    util_text_format(text, "%" PRIu64 " runs, simulated with Recoup ", grid_count_runs(grid).runs);
    util_markup_markdown(text, grid->versions);
    util_text_add(text, ".\n\n");
    util_text_add(text, "<details><summary>All configurations and reasons</summary>\n\n");
    overview_blocks(overview, 0, end, true, DOCUMENT_MARKDOWN, text);
    overview_reproduce(overview, DOCUMENT_MARKDOWN, text);
    util_text_add(text, "</details>\n");
}

static bool svg_of_axes(const struct figure_focus *focus, const struct overview_choice *choice,
                        struct drawing *drawing, const char **why)
{
    uint32_t first = GRID_NONE;
    uint32_t second = GRID_NONE;

    figure_axes(focus, choice->metric, &first, &second);
    if (choice->axis != GRID_NONE) {
        second = first != choice->axis ? first : second;
        first = choice->axis;
    }
    *why = "it needs an axis with at least two values, and there is none";
    if (choice->figure == OVERVIEW_AXIS) {
        struct figure_lines lines;

        if (first == GRID_NONE) {
            return false;
        }
        figure_lines_init(&lines, focus, first);
        *why = "no run has the values that it needs";
        return figure_axis(drawing, &lines, choice->metric);
    }
    *why = "it needs two axes with at least two values each";
    return figure_heat(drawing, focus, first, second, choice->metric);
}

static bool svg_of_timeline(const struct figure_focus *focus, struct drawing *drawing)
{
    struct timeline *timeline = util_calloc(1, sizeof(*timeline));
    struct util_text reason;
    bool made;

    util_text_init(&reason);
    made = timeline_make(timeline, focus, &reason);
    if (made) {
        timeline_draw(timeline, focus, drawing);
    }
    util_text_release(&reason);
    timeline_release(timeline);
    free(timeline);
    return made;
}

bool overview_draw(const struct overview *overview, const struct overview_choice *choice,
                   struct drawing *drawing, const char **why)
{
    const struct figure_focus *focus = &overview->focus;

    switch (choice->figure) {
    case OVERVIEW_SETTINGS:
        *why = "it needs two points that differ in only one setting; try --figure pareto";
        return overview_draw_comparison(overview, drawing) ||
               figure_settings(drawing, &overview->chart);
    case OVERVIEW_PARETO:
        *why = "no run has the values that it needs";
        return figure_ranking(drawing, focus);
    case OVERVIEW_REQUESTS:
    case OVERVIEW_PRICE:
        *why = "no run has the values that it needs";
        return figure_pareto(drawing, focus,
                             choice->figure == OVERVIEW_REQUESTS ? GRID_REQUESTS : GRID_COST);
    case OVERVIEW_AXIS:
    case OVERVIEW_HEAT:
        return svg_of_axes(focus, choice, drawing, why);
    case OVERVIEW_CAUSES:
        *why = "no run lost any work";
        return figure_causes(drawing, focus);
    case OVERVIEW_OUTAGE:
        *why = "no finished run had a failover";
        return figure_outage(drawing, focus);
    case OVERVIEW_DIFFERENCE:
        *why = "it needs two points with common seeds";
        return figure_difference(drawing, focus);
    case OVERVIEW_CURVE:
        if (choice->metric != GRID_LOST_WORK && choice->metric != GRID_DELAY) {
            *why = "it shows only lost-work or delay; try --figure axis";
            return false;
        }
        *why = "it needs runs with one failover each, at different times";
        return figure_curve(drawing, focus, choice->metric);
    case OVERVIEW_TIMELINE:
    case OVERVIEW_FIGURES:
        break;
    }
    *why = "it needs a failover that can be simulated again; the HTML report gives the reason";
    return svg_of_timeline(focus, drawing);
}

bool overview_svg(const struct overview *overview, const struct overview_choice *choice,
                  struct util_text *text, const char **why)
{
    struct drawing drawing = {.text = text,
                              .width = DRAWING_WIDE,
                              .alone = true,
                              .note = overview_figure_note(overview, choice->figure)};

    return overview_draw(overview, choice, &drawing, why);
}
