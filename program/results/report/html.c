// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report as one page that opens offline and is complete without scripts. The answer and its
// chart come first, then the tables of the settings. Everything else is collapsed.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/text/text.h"
#include "results/report/parts.h"
#include "results/report/timeline.h"
#include "results/web/web.h"
#include "util/allocate.h"

#define OPEN_ROWS_MAX 30u // conditions in a table that is not folded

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
        results_text_format(page->text, "</code>, %s%u value%s: ",
                            figure_is_condition(page->survey, a) ? "a condition with " : "",
                            axis->n_values, axis->n_values == 1 ? "" : "s");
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
        overview_query(page->overview, figure, &sql);
    }
    if (sql.size > 0) {
        results_text_format(page->text, "<details><summary>SQL: %s</summary>", title);
        overview_code(OVERVIEW_HTML, results_text_string(&sql), sql.size, page->text);
        add(page, "</details>\n");
    }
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
    const struct survey_totals totals = survey_count_runs(survey);
    (void)snprintf(line, sizeof(line), "%" PRIu64 ", of which %" PRIu64 " had a failover",
                   totals.runs, totals.failover_runs);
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
    if (page->overview->chart.n_columns > 0) {
        query(page, overview_figure_name(OVERVIEW_SETTINGS), OVERVIEW_SETTINGS);
    }
    for (enum overview_figure figure = 0; figure <= OVERVIEW_TIMELINE; figure++) {
        bool compares = figure == OVERVIEW_PARETO || figure == OVERVIEW_DIFFERENCE;

        if (!compares || page->overview->study.has_choice) {
            query(page, overview_figure_name(figure), figure);
        }
    }
    add(page, "</details>\n");
}

// --- figures -------------------------------------------------------------------------------------

struct request {
    enum overview_figure figure; // OVERVIEW_FIGURES: the distributions
    enum survey_metric metric;   // of OVERVIEW_PARETO: the one to explore
    uint32_t axis;
    uint32_t other;
    const struct timeline *timeline;
};

static bool draw(const struct overview *overview, const struct request *request,
                 struct drawing *drawing)
{
    const struct figure_focus *focus = &overview->focus;

    switch (request->figure) {
    case OVERVIEW_SETTINGS:
        return figure_settings(drawing, &overview->chart);
    case OVERVIEW_PARETO:
        return figure_tradeoff(drawing, focus);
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
    case OVERVIEW_AXIS:
    case OVERVIEW_DIFFERENCE:
    case OVERVIEW_REQUESTS:
    case OVERVIEW_PRICE:
        return false; // only --figure draws these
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
        overview_plot_pareto(&page->overview->focus, request->metric, page->text);
    } else if (request->figure == OVERVIEW_CURVE && !page->survey->adds_current) {
        overview_plot_curve(&page->overview->focus, request->metric, page->text);
    }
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
    results_text_format(page->text, "%s</figcaption>\n", caption);
}

// Appends a figure for both page widths. Returns false if it has nothing to show.
static bool figure(struct html *page, const struct request *request, const char *caption)
{
    struct results_text svg = {0};
    struct drawing drawing = {.text = &svg, .width = DRAWING_WIDE};

    results_text_add(&svg, "<div class=\"wide\">");
    bool drawn = draw(page->overview, request, &drawing);
    if (drawn) {
        results_text_add(&svg, "</div><div class=\"narrow\">");
        drawing.width = DRAWING_NARROW;
        drawn = draw(page->overview, request, &drawing);
    }
    if (drawn) {
        add(page, "<figure>\n");
        results_text_bytes(page->text, svg.data, svg.size);
        add(page, "</div>");
        plot_data(page, request);
        if (caption[0] != '\0') {
            add_caption(page, request->figure, caption);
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

// How far the compared points differ in a metric, as a share of its maximum.
static double spread_of(const struct figure_focus *focus, enum survey_metric metric)
{
    double low = (double)INFINITY;
    double high = 0;

    for (uint32_t i = 0; i < focus->survey->n_points; i++) {
        const struct survey_estimate *e = &focus->survey->points[i].all[metric];

        if (figure_is_plotted(focus, i) && e->n > 0) {
            low = fmin(low, e->mean);
            high = fmax(high, e->mean);
        }
    }
    return high > 0 ? (high - low) / high : 0;
}

// The trade-off chart explores bytes, unless the settings change only the requests.
static enum survey_metric main_io(const struct figure_focus *focus)
{
    return spread_of(focus, SURVEY_BYTES) < FIGURE_IO_CHANGE_MIN &&
                   spread_of(focus, SURVEY_REQUESTS) >= FIGURE_IO_CHANGE_MIN
               ? SURVEY_REQUESTS
               : SURVEY_BYTES;
}

static void tradeoff_chart(struct html *page)
{
    const struct request chart = {.figure = OVERVIEW_PARETO,
                                  .metric = main_io(&page->overview->focus)};

    (void)figure(page, &chart, FIGURE_PARETO_CAPTION);
}

// A sample has no two points that differ in just one setting, so it opens with the trade-off chart.
static void answer(struct html *page)
{
    const struct overview *overview = page->overview;

    add(page, "<section id=\"answer\" aria-label=\"Recommendation\">\n<div>\n");
    overview_headline(overview, OVERVIEW_HTML, page->text);
    if (page->survey->n_points > 1) {
        add(page, "<div id=\"changes\">\n");
        overview_changes(overview, OVERVIEW_HTML, page->text);
        if (overview->changes.plan.n_findings == 0) { // they explain why there is nothing to paste
            notes(page);
        }
        add(page, "</div>\n");
    }
    add(page, "</div>\n");
    if (!figure(page, &(struct request){.figure = OVERVIEW_SETTINGS}, "") &&
        page->survey->n_points > 1 && overview->focus.has_alternatives) {
        tradeoff_chart(page);
    }
    add(page, "</section>\n");
}

// --- the tables ----------------------------------------------------------------------------------

// Of many conditions, only the tables of the shown one stay open.
static bool is_folded(const struct html *page, const struct sweep_table *table)
{
    const struct study *study = &page->overview->study;

    return study->n_with_runs > FIGURE_LINES_MAX && table->condition != SURVEY_NONE &&
           table->condition != study->shown;
}

static void add_table(struct html *page, const struct sweep_tables *tables, uint32_t i)
{
    const bool lists_many = i == 0 && tables->tables[0].condition == SURVEY_NONE &&
                            page->overview->study.n_with_runs > OPEN_ROWS_MAX;

    if (i > 0 && tables->tables[i].condition != tables->tables[i - 1].condition) {
        add(page, "<hr>\n");
    }
    if (lists_many) {
        fold(page, "all-conditions", "Table of all conditions", false);
    }
    overview_table(&tables->tables[i], OVERVIEW_HTML, page->text);
    add(page, lists_many ? "</details>\n" : "");
}

static void add_tables(struct html *page, const struct sweep_tables *tables)
{
    bool has_folded = false;

    for (uint32_t i = 0; i < tables->n; i++) {
        if (is_folded(page, &tables->tables[i])) {
            has_folded = true;
        } else {
            add_table(page, tables, i);
        }
    }
    if (has_folded) {
        fold(page, "other-conditions", "Other conditions", false);
        for (uint32_t i = 0; i < tables->n; i++) {
            if (is_folded(page, &tables->tables[i])) {
                add_table(page, tables, i);
            }
        }
        add(page, "</details>\n");
    }
}

// The terminal omits some of many conditions, and refers to this page for them.
static void add_tables_of_all_conditions(struct html *page)
{
    const struct results_style style = {.utf8 = true, .width = 80, .verbose = true};
    struct sweep_tables tables;

    if (!sweep_tables_init(&tables, &page->overview->study, &style)) {
        util_out_of_memory();
    }
    add_tables(page, &tables);
    sweep_tables_release(&tables);
}

static void values(struct html *page)
{
    const bool has_conditions = page->survey->n_conditions > 1;

    results_text_format(page->text, "<section id=\"values\">\n<h2>Results by %s</h2>\n",
                        has_conditions ? "condition" : "setting");
    if (has_conditions) {
        add_tables_of_all_conditions(page);
    } else {
        add_tables(page, &page->overview->tables);
    }
    if (page->overview->changes.plan.n_findings > 0) {
        notes(page);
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
    struct request heat = {.figure = OVERVIEW_HEAT, .metric = SURVEY_LOST_WORK};

    // Without a settings chart, the trade-off chart is at the top, and a heat map would average.
    if (page->overview->chart.n_columns == 0) {
        return;
    }
    fold(page, "comparisons", "More comparisons", false);
    tradeoff_chart(page);
    figure_axes(focus, SURVEY_LOST_WORK, &heat.axis, &heat.other);
    if (heat.other != SURVEY_NONE && focus->is_shown[heat.axis] && focus->is_shown[heat.other] &&
        !figure_is_condition(page->survey, heat.other) &&
        figure_is_crossed(focus, heat.axis, heat.other)) {
        (void)figure(page, &heat, "Mean lost work for the two options with the largest effect.");
    }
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
    add(&page, " <span class=\"kind\">Recoup report</span></h1>\n</header>\n<main>\n");
    answer(&page);
    if (survey->n_points > 1) {
        values(&page);
    }
    if (survey->n_points > 1 && overview->focus.has_alternatives) {
        comparisons(&page);
    }
    diagnostics(&page);
    failovers(&page);
    settings(&page);
    about(&page);
    foot(&page);
}
