// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report as one page that opens offline and is complete without scripts. It has the answer
// and the options, and then the sweep's tables with a chart. Further charts and the details are
// collapsed.
#define _POSIX_C_SOURCE 200809L
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "charts/web/web.h"
#include "commands/report/parts.h"
#include "commands/report/timeline.h"
#include "util/allocate.h"

struct html {
    const struct overview *overview;
    const struct grid *grid;
    struct util_text *text;
};

static void add(struct html *page, const char *markup)
{
    util_text_add(page->text, markup);
}

static void file(struct html *page, const struct web_file *web)
{
    util_text_bytes(page->text, web->bytes, web->size);
}

static void escaped(struct html *page, const char *string)
{
    util_markup(page->text, string);
}

// --- head ----------------------------------------------------------------------------------------

static void head(struct html *page)
{
    add(page, "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
              "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
              "<meta name=\"color-scheme\" content=\"light dark\">\n"
              "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
              "style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:\">\n"
              "<meta name=\"generator\" content=\"recoup ");
    escaped(page, page->grid->versions);
    add(page, "\">\n<title>");
    escaped(page, page->grid->name);
    add(page, " \xc2\xb7 Recoup report</title>\n<style>\n");
    file(page, &web_figure_css);
    file(page, &web_page_css);
    add(page, "</style>\n</head>\n");
}

static void fold(struct html *page, const char *id, const char *title, const char *remark,
                 bool is_open)
{
    util_text_format(page->text, "<details class=\"fold\" id=\"%s\"%s><summary>%s%s</summary>\n",
                     id, is_open ? " open" : "", title, remark);
}

// Completes the title of a section that shows the runs of the sweep's rows.
static const char *remark_on_rows(const struct html *page)
{
    return selection_departs_from_rows(&page->overview->selection) ? " (not the advised options)"
                                                                   : "";
}

// --- details of the sweep ------------------------------------------------------------------------

static void fact(struct html *page, const char *term, const char *value)
{
    if (value[0] != '\0') {
        util_text_format(page->text, "<dt>%s</dt><dd>", term);
        escaped(page, value);
        add(page, "</dd>\n");
    }
}

static void axis_facts(struct html *page)
{
    for (uint32_t a = 0; a < page->grid->n_axes; a++) {
        const struct grid_axis *axis = &page->grid->axes[a];
        char words[UTIL_UNITS_SIZE];

        add(page, "<dt>");
        escaped(page, grid_axis_title(axis));
        add(page, "</dt><dd><code>");
        escaped(page, axis->path);
        util_text_format(page->text, "</code>, %s%u value%s: ",
                         figure_is_condition(page->grid, a) ? "a condition with " : "",
                         axis->n_values, axis->n_values == 1 ? "" : "s");
        for (uint32_t v = 0; v < axis->n_values; v++) {
            if (axis->n_values > FIGURE_VALUES_MAX && v == 3) {
                add(page, " \xe2\x80\xa6 ");
                v = axis->n_values - 1;
            }
            add(page, v > 0 && !(axis->n_values > FIGURE_VALUES_MAX && v > 3) ? ", " : "");
            escaped(page, grid_value(axis, v, words));
        }
        add(page, "</dd>\n");
    }
}

static void about(struct html *page)
{
    const struct grid *grid = page->grid;
    char line[160];

    fold(page, "about", "Inputs and build", "", false);
    add(page, "<dl>\n");
    fact(page, "Description", grid->about);
    axis_facts(page);
    const struct grid_totals totals = grid_count_runs(grid);
    (void)snprintf(line, sizeof(line), "%" PRIu64 ", of which %" PRIu64 " had a failover",
                   totals.runs, totals.failover_runs);
    fact(page, "Runs", line);
    fact(page, "Recoup", grid->versions);
    fact(page, "Build", grid->builds);
    if (grid->started[0] != '\0') {
        (void)snprintf(line, sizeof(line), "%.40s to %.40s (UTC)", grid->started, grid->ended);
        fact(page, "Simulated", line);
    }
    fact(page, "Sweep key", grid->key);
    add(page, "</dl>\n");
    overview_reproduce(page->overview, DOCUMENT_HTML, page->text);
    add(page, "</details>\n");
}

// --- figures -------------------------------------------------------------------------------------

struct request {
    enum overview_figure figure;
    const struct timeline *timeline; // of that figure, so that its runs are simulated only once
};

static bool draw(const struct overview *overview, const struct request *request,
                 struct drawing *drawing)
{
    const struct overview_choice choice = {
        .figure = request->figure, .metric = GRID_LOST_WORK, .axis = GRID_NONE};
    const char *why;

    if (request->timeline != NULL) {
        timeline_draw(request->timeline, &overview->focus, drawing);
        return true;
    }
    return overview_draw(overview, &choice, drawing, &why);
}

static void add_caption(struct html *page, enum overview_figure figure, const char *caption)
{
    const char *condition = overview_figure_note(page->overview, figure);

    add(page, "<figcaption>");
    if (condition != NULL) {
        add(page, "<strong>");
        escaped(page, condition);
        add(page, "</strong> ");
    }
    util_text_format(page->text, "%s</figcaption>\n", caption);
}

// Appends a figure for both page widths. Returns false if it has nothing to show.
static bool figure(struct html *page, const struct request *request, const char *caption)
{
    struct util_text svg = {0};
    struct drawing drawing = {.text = &svg, .width = DRAWING_WIDE};

    util_text_add(&svg, "<div class=\"wide\">");
    bool drawn = draw(page->overview, request, &drawing);
    if (drawn) {
        util_text_add(&svg, "</div><div class=\"narrow\">");
        drawing.width = DRAWING_NARROW;
        drawn = draw(page->overview, request, &drawing);
    }
    if (drawn) {
        add(page, "<figure>\n");
        util_text_bytes(page->text, svg.data, svg.size);
        add(page, "</div>");
        if (caption[0] != '\0') {
            add_caption(page, request->figure, caption);
        }
        add(page, "</figure>\n");
    }
    util_text_release(&svg);
    return drawn;
}

// --- the answer and the options ------------------------------------------------------------------

static void ranking_chart(struct html *page)
{
    (void)figure(page, &(struct request){.figure = OVERVIEW_PARETO}, FIGURE_PARETO_CAPTION);
}

// A sample has no two points that differ in just one setting, so it gets the trade-off chart.
static void screen(struct html *page)
{
    const struct overview *overview = page->overview;

    add(page, "<section id=\"answer\" aria-label=\"Answer\">\n");
    overview_blocks(overview, 0, overview->n_leading, false, DOCUMENT_HTML, page->text);
    util_text_format(page->text, "</section>\n<section id=\"runs\">\n<h2>%s%s</h2>\n",
                     overview->selection.comparison.grid != NULL ? "Compared files"
                     : page->grid->n_points > 1                  ? "Compared settings"
                                                                 : "Runs",
                     remark_on_rows(page));
    if (!figure(page, &(struct request){.figure = OVERVIEW_SETTINGS}, "") &&
        page->grid->n_points > 1 && overview->focus.has_alternatives) {
        ranking_chart(page);
    }
    overview_blocks(overview, overview->n_leading, overview->screen.n_blocks, false, DOCUMENT_HTML,
                    page->text);
    add(page, "</section>\n");
    fold(page, "details", "All configurations and reasons", "", false);
    overview_blocks(overview, 0, overview->screen.n_blocks, true, DOCUMENT_HTML, page->text);
    add(page, "</details>\n");
}

// --- collapsed sections --------------------------------------------------------------------------

static void list_copies(struct html *page, const struct timeline *lanes)
{
    struct util_text lines = {0};
    char *rest = NULL;

    timeline_describe_copies(lanes, &page->overview->focus, &lines);
    if (lines.size > 0) {
        char *copy = util_strdup(util_text_string(&lines));

        add(page, "<ul class=\"aside\">\n");
        for (const char *line = strtok_r(copy, "\n", &rest); line != NULL;
             line = strtok_r(NULL, "\n", &rest)) {
            add(page, "<li>");
            escaped(page, line);
            add(page, "</li>\n");
        }
        add(page, "</ul>\n");
        free(copy);
    }
    util_text_release(&lines);
}

static void timeline(struct html *page)
{
    struct timeline *lanes = util_calloc(1, sizeof(*lanes));
    struct request request = {.figure = OVERVIEW_TIMELINE, .timeline = lanes};
    struct util_text why = {0};
    char caption[128];

    if (timeline_make(lanes, &page->overview->focus, &why)) {
        (void)snprintf(caption, sizeof(caption),
                       "One run, simulated again with seed %" PRIu64
                       ". The dashed line marks the end of the job.",
                       lanes->lanes[0].seed);
        (void)figure(page, &request, caption);
        list_copies(page, lanes);
    }
    if (why.size > 0) {
        add(page, "<p class=\"aside\">No timeline: ");
        escaped(page, util_text_string(&why));
        add(page, "</p>\n");
    }
    util_text_release(&why);
    timeline_release(lanes);
    free(lanes);
}

static void failovers(struct html *page)
{
    struct request curve = {.figure = OVERVIEW_CURVE};

    fold(page, "failovers", "Where work and time are lost", remark_on_rows(page),
         page->grid->n_points == 1);
    timeline(page);
    (void)figure(page, &curve,
                 "Each dot is a run with exactly one failover. Lines connect means, and "
                 "vertical bars show their 95% confidence intervals.");
    (void)figure(page, &(struct request){.figure = OVERVIEW_CAUSES}, "Lost work by cause.");
    (void)figure(page, &(struct request){.figure = OVERVIEW_OUTAGE},
                 "Time from the JobManager failure to the next deployment, by phase.");
    add(page, "</details>\n");
}

static void comparisons(struct html *page)
{
    const struct figure_focus *focus = &page->overview->focus;
    uint32_t axis;
    uint32_t other;

    // Without a settings chart, the trade-off chart is at the top, and a heat map would average.
    if (page->overview->chart.n_columns == 0) {
        return;
    }
    fold(page, "comparisons", "More comparisons", remark_on_rows(page), false);
    ranking_chart(page);
    figure_axes(focus, GRID_LOST_WORK, &axis, &other);
    if (other != GRID_NONE && focus->is_shown[axis] && focus->is_shown[other] &&
        !figure_is_condition(page->grid, other) && figure_is_crossed(focus, axis, other)) {
        (void)figure(page, &(struct request){.figure = OVERVIEW_HEAT},
                     "Mean lost work for the two options with the largest effect.");
    }
    add(page, "</details>\n");
}

static void foot(struct html *page)
{
    const char *path = page->grid->database.path;
    const char *slash = strrchr(path, '/');

    add(page, "</main>\n<footer><p>Generated by <code>recoup report</code> from <code>");
    escaped(page, slash != NULL ? slash + 1 : path);
    add(page, "</code>. Lost work is the slot time spent on results that were discarded.</p>\n");
    add(page, "</footer>\n<script>\n");
    file(page, &web_prose_js);
    file(page, &web_page_js);
    add(page, "</script>\n</body>\n</html>\n");
}

void overview_html(const struct overview *overview, struct util_text *text)
{
    const struct grid *grid = overview->grid;
    struct html page = {overview, grid, text};

    head(&page);
    add(&page, "<body>\n<header>\n<h1>");
    escaped(&page, grid->name);
    add(&page, " <span class=\"kind\">Recoup report</span></h1>\n</header>\n<main>\n");
    screen(&page);
    if (grid->n_points > 1 && overview->focus.has_alternatives) {
        comparisons(&page);
    }
    failovers(&page);
    about(&page);
    foot(&page);
}
