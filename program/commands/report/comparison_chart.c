// SPDX-License-Identifier: GPL-3.0-or-later
//
// The chart of a comparison of files, with the figures and the marks of its table.
#include <inttypes.h>
#include <stdlib.h>

#include "charts/comparison.h"
#include "commands/report/parts.h"
#include "tuning/text/text.h"
#include "util/allocate.h"

static void fill_panel(const struct comparison *c, enum rating_measure measure,
                       struct comparison_panel *panel)
{
    comparison_name_measure(c, measure, &panel->title);
    for (uint32_t k = 0; k < c->grid->n_conditions; k++) {
        for (uint32_t column = 0; column < c->n_files; column++) {
            struct comparison_bar *bar = &panel->bars[k][column];

            bar->size =
                comparison_describe_cell(c, k, comparison_file_at(c, column), measure, &bar->text);
        }
    }
}

bool overview_draw_comparison(const struct overview *overview, struct drawing *drawing)
{
    const struct comparison *c = &overview->selection.comparison;

    if (c->grid == NULL || c->n_files > DRAWING_SERIES ||
        c->grid->n_conditions > COMPARISON_GROUPS_MAX) {
        return false;
    }
    struct comparison_chart *chart = util_calloc(1, sizeof(*chart));

    selection_describe_answer(&overview->selection, &chart->title);
    util_text_format(&chart->caption, "Each bar has %" PRIu32 " runs. ",
                     comparison_point(c, 0, c->base)->n_runs);
    comparison_explain_marks(c, &chart->caption);
    for (; chart->n_files < c->n_files; chart->n_files++) {
        comparison_name_file(c, comparison_file_at(c, chart->n_files),
                             &chart->files[chart->n_files]);
    }
    for (; chart->n_groups < c->grid->n_conditions; chart->n_groups++) {
        comparison_name_case(c, chart->n_groups, &chart->groups[chart->n_groups]);
    }
    for (enum rating_measure measure = 0; measure < COMPARISON_MEASURES; measure++) {
        if (comparison_has_measure(c, measure)) {
            fill_panel(c, measure, &chart->panels[chart->n_panels++]);
        }
    }
    figure_comparison(drawing, chart);
    comparison_chart_release(chart);
    free(chart);
    return true;
}
