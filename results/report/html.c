// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report as one page that opens offline and is complete without scripts. The answer comes
// first, then the effect of each option. Everything else is collapsed.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "results/report/parts.h"
#include "results/report/timeline.h"
#include "results/web/web.h"
#include "util/allocate.h"

#define CHART_WIDTH 600.0 // next to the answer
#define CHART_CAPTION "Lower left is better. Bars are 95% confidence intervals."

struct html {
    const struct overview *overview;
    const struct survey *survey;
    struct results_text *text;
};

static void add(struct html *page, const char *markup)
{
    results_text_add(page->text, markup);
}

static void file(struct html *page, const struct results_web_file *web)
{
    results_text_bytes(page->text, web->bytes, web->size);
}

static void escaped(struct html *page, const char *string)
{
    results_markup(page->text, string);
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
    escaped(page, page->survey->versions);
    add(page, "\">\n<title>");
    escaped(page, page->survey->name);
    add(page, " \xc2\xb7 Recoup report</title>\n<style>\n");
    file(page, &results_web_figure_css);
    file(page, &results_web_page_css);
    file(page, &results_web_uplot_css);
    add(page, "</style>\n</head>\n");
}

static void fold(struct html *page, const char *id, const char *title, bool is_open)
{
    results_text_format(page->text, "<details class=\"fold\" id=\"%s\"%s><summary>%s</summary>\n",
                        id, is_open ? " open" : "", title);
}

// --- details of the sweep ------------------------------------------------------------------------

static void fact(struct html *page, const char *term, const char *value)
{
    if (value[0] != '\0') {
        results_text_format(page->text, "<dt>%s</dt><dd>", term);
        escaped(page, value);
        add(page, "</dd>\n");
    }
}

static void axis_facts(struct html *page)
{
    for (uint32_t a = 0; a < page->survey->n_axes; a++) {
        const struct survey_axis *axis = &page->survey->axes[a];
        char words[RESULTS_UNITS_SIZE];

        add(page, "<dt>");
        escaped(page, survey_axis_title(axis));
        add(page, "</dt><dd><code>");
        escaped(page, axis->path);
        results_text_format(page->text, "</code>, %u value%s: ", axis->n_values,
                            axis->n_values == 1 ? "" : "s");
        for (uint32_t v = 0; v < axis->n_values; v++) {
            if (axis->n_values > FIGURE_VALUES_MAX && v == 3) {
                add(page, " \xe2\x80\xa6 ");
                v = axis->n_values - 1;
            }
            add(page, v > 0 && !(axis->n_values > FIGURE_VALUES_MAX && v > 3) ? ", " : "");
            escaped(page, survey_value(axis, v, words));
        }
        add(page, "</dd>\n");
    }
}

static void query(struct html *page, const char *title, enum overview_figure figure)
{
    struct results_text sql = {0};

    if (figure == OVERVIEW_FIGURES) {
        overview_query_points(page->survey, &sql);
    } else {
        overview_query(page->survey, figure, &sql);
    }
    results_text_format(page->text, "<details><summary>SQL: %s</summary>", title);
    overview_code(OVERVIEW_HTML, results_text_string(&sql), sql.size, page->text);
    add(page, "</details>\n");
    results_text_release(&sql);
}

static void about(struct html *page)
{
    const struct survey *survey = page->survey;
    char line[160];

    fold(page, "about", "Inputs, build and SQL", false);
    add(page, "<dl>\n");
    fact(page, "Description", survey->about);
    axis_facts(page);
    (void)snprintf(line, sizeof(line), "%" PRIu64 ", of which %" PRIu64 " had a failover",
                   survey->n_runs, survey->n_failover_runs);
    fact(page, "Runs", line);
    fact(page, "Recoup", survey->versions);
    fact(page, "Build", survey->builds);
    if (survey->started[0] != '\0') {
        (void)snprintf(line, sizeof(line), "%.40s to %.40s (UTC)", survey->started, survey->ended);
        fact(page, "Simulated", line);
    }
    fact(page, "Sweep key", survey->key);
    add(page, "</dl>\n");
    if (survey->definition[0] != '\0') {
        add(page, "<details><summary>Sweep file</summary>");
        overview_code(OVERVIEW_HTML, survey->definition, strlen(survey->definition), page->text);
        add(page, "</details>\n");
    }
    query(page, "all settings", OVERVIEW_FIGURES);
    for (enum overview_figure figure = 0; figure <= OVERVIEW_TIMELINE; figure++) {
        // These two average over the other axes, which the figures of a tuning sweep hold fixed.
        if (survey->tuning == 0 || (figure != OVERVIEW_AXIS && figure != OVERVIEW_HEAT)) {
            query(page, overview_figure_name(figure), figure);
        }
    }
    add(page, "</details>\n");
}

// --- figures -------------------------------------------------------------------------------------

struct request {
    enum overview_figure figure; // OVERVIEW_FIGURES: the distributions
    enum survey_metric metric;
    uint32_t axis;
    uint32_t other;
    double width; // on a wide page; 0 for the default
    const struct timeline *timeline;
};

static bool draw(const struct figure_focus *focus, const struct request *request,
                 struct drawing *drawing)
{
    switch (request->figure) {
    case OVERVIEW_PARETO:
    case OVERVIEW_REQUESTS:
    case OVERVIEW_PRICE:
        return figure_pareto(drawing, focus, request->metric);
    case OVERVIEW_AXIS:
        return figure_axis(drawing, focus, request->axis, request->other, request->metric);
    case OVERVIEW_DIFFERENCE:
        return figure_difference(drawing, focus);
    case OVERVIEW_HEAT:
        return figure_heat(drawing, focus, request->axis, request->other, request->metric);
    case OVERVIEW_CAUSES:
        return figure_causes(drawing, focus->survey);
    case OVERVIEW_OUTAGE:
        return figure_outage(drawing, focus->survey);
    case OVERVIEW_CURVE:
        return figure_curve(drawing, focus, request->metric);
    case OVERVIEW_TIMELINE:
        timeline_draw(request->timeline, focus, drawing);
        return true;
    case OVERVIEW_FIGURES:
        break;
    }
    return figure_spread(drawing, focus->survey, request->metric);
}

static void plot_data(struct html *page, const struct request *request)
{
    if (results_web_uplot_js.size == 0) {
        return;
    }
    if (request->figure == OVERVIEW_PARETO) {
        overview_plot_pareto(page->survey, request->metric, page->text);
    } else if (request->figure == OVERVIEW_AXIS) {
        overview_plot_axis(&page->overview->focus, request->axis, request->other, request->metric,
                           page->text);
    } else if (request->figure == OVERVIEW_CURVE && page->survey->tuning == 0) {
        overview_plot_curve(page->survey, request->metric, page->text);
    }
}

// Appends a figure for both page widths. Returns false if it has nothing to show.
static bool figure(struct html *page, const struct request *request, const char *caption)
{
    const struct figure_focus *focus = &page->overview->focus;
    struct results_text svg = {0};
    struct drawing drawing = {.text = &svg,
                              .width = request->width > 0 ? request->width : DRAWING_WIDE};
    bool is_small = drawing.width <= DRAWING_NARROW;

    results_text_add(&svg, is_small ? "<div class=\"half\">" : "<div class=\"wide\">");
    bool drawn = draw(focus, request, &drawing);
    if (drawn && !is_small) {
        results_text_add(&svg, "</div><div class=\"narrow\">");
        drawing.width = DRAWING_NARROW;
        drawn = draw(focus, request, &drawing);
    }
    if (drawn) {
        add(page, "<figure>\n");
        results_text_bytes(page->text, svg.data, svg.size);
        add(page, "</div>");
        plot_data(page, request);
        if (caption[0] != '\0') {
            results_text_format(page->text, "<figcaption>%s</figcaption>\n", caption);
        }
        add(page, "</figure>\n");
    }
    results_text_release(&svg);
    return drawn;
}

// --- the answer and the options ------------------------------------------------------------------

static void notes(struct html *page)
{
    struct results_text lines = {0};

    study_describe_notes(&page->overview->study, &lines);
    overview_lines(OVERVIEW_HTML, "<p>", "</p>\n", &lines, page->text);
}

static uint32_t count_stopped(const struct survey *survey)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        n += survey->points[i].is_stopped ? 1 : 0;
    }
    return n;
}

static void answer(struct html *page)
{
    struct request chart = {
        .figure = OVERVIEW_PARETO, .metric = SURVEY_BYTES, .width = CHART_WIDTH};

    add(page, "<section id=\"answer\" aria-label=\"Recommendation\">\n<div>\n");
    overview_tables(page->overview, OVERVIEW_HTML, 0, 1, page->text);
    add(page, "<div id=\"changes\">\n");
    overview_changes(page->overview, OVERVIEW_HTML, page->text);
    if (page->overview->changes.plan.n_findings ==
        0) { // they explain why there is nothing to paste
        notes(page);
    }
    add(page, "</div>\n</div>\n");
    (void)figure(page, &chart,
                 count_stopped(page->survey) > 0 ? CHART_CAPTION
                     " The charts omit the settings that stopped early."
                                                 : CHART_CAPTION);
    add(page, "</section>\n");
    if (page->overview->tables.n > 1) {
        add(page, "<section id=\"values\">\n<h2>Results by setting</h2>\n");
        overview_tables(page->overview, OVERVIEW_HTML, 1, UINT32_MAX, page->text);
        add(page, "</section>\n");
    }
}

// Names the values in the curve of an axis that differ from the recommended ones.
static void held_values(struct html *page, uint32_t axis)
{
    const struct figure_focus *focus = &page->overview->focus;
    struct results_text line = {0};

    figure_name_held(focus, focus->anchors[axis], axis, SURVEY_NONE, &line);
    overview_lines(OVERVIEW_HTML, "<p class=\"aside\">Simulated with ", ".</p>\n", &line,
                   page->text);
}

// The pause mostly changes the bytes, and the flush interval the requests.
static enum survey_metric io_metric(const struct figure_focus *focus, uint32_t axis)
{
    double low;
    double bytes;
    double requests;

    if (focus->survey->tuning == 0) {
        return focus->survey->cost;
    }
    double bytes_range = figure_axis_range(focus, axis, SURVEY_BYTES, &low, &bytes);
    double requests_range = figure_axis_range(focus, axis, SURVEY_REQUESTS, &low, &requests);
    return requests_range * bytes > bytes_range * requests ? SURVEY_REQUESTS : SURVEY_BYTES;
}

static void effect(struct html *page, uint32_t axis)
{
    const struct figure_focus *focus = &page->overview->focus;
    const struct survey_axis *shown = &page->survey->axes[axis];
    const enum survey_metric metrics[] = {SURVEY_LOST_WORK, figure_time_metric(page->survey),
                                          io_metric(focus, axis)};
    struct request request = {.figure = OVERVIEW_AXIS,
                              .axis = axis,
                              .other = figure_series(focus, axis),
                              .width = DRAWING_NARROW};

    add(page, "<h3>");
    escaped(page, shown->name);
    add(page, " <code>");
    escaped(page, shown->key != NULL ? shown->key : shown->path);
    add(page, "</code></h3>\n");
    held_values(page, axis);
    add(page, "<div class=\"charts\">\n");
    for (size_t m = 0; m < sizeof(metrics) / sizeof(metrics[0]); m++) {
        request.metric = metrics[m];
        (void)figure(page, &request, "");
    }
    add(page, "</div>\n");
}

// A line for each failure type shows both sides of a timeout.
static void sensitivity(const struct html *page, const struct survey *survey)
{
    const struct overview overview = {
        .survey = survey, .focus = {.survey = survey, .is_shown = {true, survey->n_axes > 1}}};
    struct html part = {&overview, survey, page->text};

    if (survey->n_axes > 0) {
        effect(&part, 0);
    }
}

static void effects(struct html *page)
{
    const struct figure_focus *focus = &page->overview->focus;
    const struct survey *survey = page->survey;
    double ranges[SURVEY_AXES_MAX]; // negative if the axis is not, or already, shown
    double low;
    double high;
    uint32_t n = 0;

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        ranges[a] =
            focus->is_shown[a] ? figure_axis_range(focus, a, SURVEY_LOST_WORK, &low, &high) : -1;
        n += focus->is_shown[a] ? 1 : 0;
    }
    add(page, n + survey->n_sensitivities > 0
                  ? "<section id=\"effects\">\n<h2>Effect of each option</h2>\n"
                  : "<section id=\"effects\">\n");
    if (page->overview->changes.plan.n_findings > 0) {
        notes(page);
    }
    if (n > 0 && survey->n_axes > 1) {
        add(page,
            survey->tuning > 0
                ? "<p class=\"aside\">Largest effect first. Other options have their recommended "
                  "values, unless a chart names others.</p>\n"
                : "<p class=\"aside\">Largest effect first, averaged over the other "
                  "options.</p>\n");
    }
    for (; n > 0; n--) {
        uint32_t next = 0;

        for (uint32_t a = 1; a < survey->n_axes; a++) {
            next = ranges[a] > ranges[next] ? a : next;
        }
        effect(page, next);
        ranges[next] = -1;
    }
    for (uint32_t i = 0; i < survey->n_sensitivities; i++) {
        sensitivity(page, &survey->sensitivities[i]);
    }
    add(page, "</section>\n");
}

// --- collapsed sections --------------------------------------------------------------------------

static void timeline(struct html *page)
{
    struct timeline *lanes = util_calloc(1, sizeof(*lanes));
    struct request request = {.figure = OVERVIEW_TIMELINE, .timeline = lanes};
    struct results_text why = {0};
    char caption[128];

    if (timeline_make(lanes, &page->overview->focus, &why)) {
        (void)snprintf(caption, sizeof(caption),
                       "One run, simulated again with seed %" PRIu64
                       ". The dashed line marks the end of the job.",
                       lanes->lanes[0].seed);
        (void)figure(page, &request, caption);
    }
    overview_lines(OVERVIEW_HTML, "<p class=\"aside\">No timeline: ", "</p>\n", &why, page->text);
    free(lanes);
}

static void failovers(struct html *page)
{
    struct request curve = {.figure = OVERVIEW_CURVE, .metric = SURVEY_LOST_WORK};

    fold(page, "failovers", "Where work and time are lost", page->survey->n_points == 1);
    timeline(page);
    (void)figure(page, &curve, "Each dot is a run with exactly one failover. Lines connect means.");
    (void)figure(page, &(struct request){.figure = OVERVIEW_CAUSES}, "Lost work by cause.");
    (void)figure(page, &(struct request){.figure = OVERVIEW_OUTAGE},
                 "Time from the JobManager failure to the next deployment, by phase.");
    add(page, "</details>\n");
}

static void comparisons(struct html *page)
{
    const struct figure_focus *focus = &page->overview->focus;
    struct request chart = {.figure = OVERVIEW_PARETO, .metric = SURVEY_REQUESTS};
    struct request heat = {.figure = OVERVIEW_HEAT, .metric = SURVEY_LOST_WORK};
    bool is_priced = false;

    for (uint32_t i = 0; i < page->survey->n_points; i++) {
        is_priced = is_priced || page->survey->points[i].all[SURVEY_COST].mean > 0;
    }
    fold(page, "comparisons", "More comparisons", false);
    (void)figure(page, &chart, "Lost work against storage requests.");
    chart.metric = SURVEY_COST;
    if (is_priced) {
        (void)figure(page, &chart, "Lost work against the price of these requests.");
    }
    figure_axes(focus, SURVEY_LOST_WORK, &heat.axis, &heat.other);
    if (heat.other != SURVEY_NONE && focus->is_shown[heat.axis] && focus->is_shown[heat.other] &&
        figure_is_crossed(focus, heat.axis, heat.other)) {
        (void)figure(page, &heat, "Mean lost work for the two options with the largest effect.");
    }
    (void)figure(page, &(struct request){.figure = OVERVIEW_DIFFERENCE},
                 "Paired differences from the setting with the least lost work, with 95% "
                 "confidence intervals.");
    add(page, "</details>\n");
}

static void diagnostics(struct html *page)
{
    const struct survey *survey = page->survey;
    struct request spread = {.figure = OVERVIEW_FIGURES, .metric = SURVEY_LOST_WORK};
    struct results_text lines = {0};
    char caption[128];

    overview_diagnostics(page->overview, &lines);
    if (lines.size > 0) {
        fold(page, "diagnostics", "Known issues and diagnostics",
             survey->n_points == 1 && survey->outcomes.bad > 0);
        add(page, "<ul>\n");
        overview_lines(OVERVIEW_HTML, "<li>", "</li>\n", &lines, page->text);
        add(page, "</ul>\n");
        (void)snprintf(
            caption, sizeof(caption),
            "Distributions of the settings with skewed results or outliers (at most %u).",
            FIGURE_BARS_MAX);
        (void)figure(page, &spread, caption);
        add(page, "</details>\n");
    }
    results_text_release(&lines);
}

static void settings(struct html *page)
{
    fold(page, "points", "All settings", false);
    if (count_stopped(page->survey) > 0) {
        add(page, "<p>Settings that stopped early have fewer runs, and so fewer failure times. Do "
                  "not compare their means with the others.</p>\n");
    }
    overview_html_table(page->overview, page->text);
    add(page, "</details>\n");
}

static void foot(struct html *page)
{
    const char *path = page->survey->database.path;
    const char *slash = strrchr(path, '/');

    add(page, "</main>\n<footer><p>Generated by <code>recoup report</code> from <code>");
    escaped(page, slash != NULL ? slash + 1 : path);
    add(page, "</code>. Lost work is the slot time spent on results that were discarded.</p>\n");
    if (results_web_uplot_js.size > 0) {
        add(page, "<details><summary>uPlot licence</summary>"
                  "<pre tabindex=\"0\">");
        file(page, &results_web_uplot_licence);
        add(page, "</pre></details>\n");
    }
    add(page, "</footer>\n<script>\n");
    file(page, &results_web_uplot_js);
    add(page, "\n</script>\n<script>\n");
    file(page, &results_web_page_js);
    add(page, "</script>\n</body>\n</html>\n");
}

void overview_html(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;
    struct html page = {overview, survey, text};

    head(&page);
    add(&page, "<body>\n<header>\n<h1>");
    escaped(&page, survey->name);
    add(&page, " <span class=\"kind\">Recoup report</span></h1>\n");
    overview_headline(overview, OVERVIEW_HTML, text);
    add(&page, "</header>\n<main>\n");
    if (survey->n_points > 1) {
        answer(&page);
        effects(&page);
        comparisons(&page);
    }
    diagnostics(&page);
    failovers(&page);
    settings(&page);
    about(&page);
    foot(&page);
}
