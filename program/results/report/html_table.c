// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of points: every number with its interval, sortable, with the command that repeats it.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "results/report/parts.h"

static const enum survey_metric columns[] = {SURVEY_DELAY, SURVEY_MAKESPAN, SURVEY_LOST_WORK,
                                             SURVEY_BYTES, SURVEY_REQUESTS, SURVEY_COST};
#define COMMANDS_MAX 500u // points that all have their command, and columns for runs that were hit
#define COLUMNS (sizeof(columns) / sizeof(columns[0]))

static bool is_shown(const struct survey *survey, enum survey_metric metric)
{
    if (metric == SURVEY_MAKESPAN) {
        return figure_time_metric(survey) == metric;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_estimate *e = &survey->points[i].all[metric];

        if (e->n > 0 && (metric != SURVEY_COST || e->mean > 0)) {
            return true;
        }
    }
    return false;
}

static bool has_hits(const struct survey *survey)
{
    return survey->n_failover_runs != survey->n_runs && survey->n_points <= COMMANDS_MAX;
}

static void header(struct results_text *text, const char *class, const char *title)
{
    results_text_format(text, "<th scope=\"col\"%s><button type=\"button\">", class);
    results_markup(text, title);
    results_text_add(text, "</button></th>\n");
}

static void head(const struct survey *survey, const bool *shown, struct results_text *text)
{
    results_text_add(text, "<thead><tr>\n");
    header(text, " aria-sort=\"ascending\"", "#");
    if (survey->outcomes.bad > 0) {
        header(text, "", "failed or hung");
    }
    if (survey->n_axes == 0) {
        header(text, "", "setting");
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        header(text, "", survey_axis_title(&survey->axes[a]));
    }
    header(text, " class=\"number\"", "runs");
    for (size_t i = 0; i < COLUMNS; i++) {
        if (shown[columns[i]]) {
            header(text, " class=\"number\"", survey_metric_fact(columns[i])->title);
        }
    }
    if (has_hits(survey)) {
        header(text, " class=\"number\"", "runs with a failover");
        header(text, " class=\"number\"", "their lost work");
    }
    header(text, " class=\"number\"", "issues");
    results_text_add(text, "<th scope=\"col\">reproduce</th>\n</tr></thead>\n");
}

static void number_cell(struct results_text *text, double key, const char *words)
{
    results_text_format(text, "<td data-sort=\"%.7g\">", isfinite(key) ? key : -1);
    results_markup(text, words);
    results_text_add(text, "</td>");
}

static void estimate_cell(struct results_text *text, const struct survey_estimate *e,
                          enum results_quantity quantity)
{
    char mean[RESULTS_UNITS_SIZE];
    char low[RESULTS_UNITS_SIZE];
    char high[RESULTS_UNITS_SIZE];

    if (e->n == 0) {
        results_text_add(text, "<td data-sort=\"-1\">\xe2\x80\x93</td>");
        return;
    }
    results_text_format(text, "<td data-sort=\"%.7g\">", e->mean);
    results_markup(text, results_quantity(mean, quantity, e->mean));
    (void)results_quantity(low, quantity, survey_shown_low(e));
    (void)results_quantity(high, quantity, e->high);
    if (isfinite(e->low) && strcmp(low, high) != 0) {
        results_text_format(text, "<small>%s \xe2\x80\x93 %s</small>", low, high);
    }
    results_text_add(text, "</td>");
}

static void axis_cells(const struct survey *survey, const struct survey_point *point,
                       struct results_text *text)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        uint32_t value = point->values[a];
        char words[RESULTS_UNITS_SIZE];

        results_text_format(text, "<td class=\"word\" data-sort=\"%u\">", value);
        results_markup(text, value == SURVEY_NONE ? "" : survey_value(axis, value, words));
        results_text_add(text, "</td>");
    }
    if (survey->n_axes == 0) {
        results_text_add(text, "<td class=\"text\">");
        results_markup(text, point->label);
        results_text_add(text, "</td>");
    }
}

static void end_cell(const struct survey_point *point, struct results_text *text)
{
    results_text_format(text, "<td class=\"word%s\" data-sort=\"%.4g\">",
                        point->outcomes.bad > 0 ? " trouble" : "",
                        results_outcomes_bad_share(&point->outcomes));
    if (point->outcomes.bad > 0) {
        results_text_format(text, "%u of %u", point->outcomes.bad, point->n_runs);
    } else {
        results_text_add(text, point->n_runs > 0 ? "none" : "\xe2\x80\x93");
    }
    results_text_add(text, "</td>");
}

// What went wrong in the runs of a point; sorted by how much.
static void trouble_cell(const struct survey_point *point, struct results_text *text)
{
    uint32_t broken = 0;
    struct results_text words;

    results_text_init(&words);
    for (uint32_t b = 0; b < SURVEY_BROKEN; b++) {
        if (point->n_broken[b] > 0) {
            results_text_format(&words, ", %u %s", point->n_broken[b],
                                survey_broken_name((enum survey_broken)b));
            broken += point->n_broken[b];
        }
    }
    if (point->flagged != NULL) {
        results_text_format(&words, ", %s", point->flagged->name);
    }
    if (point->n_bugs > 0) {
        results_text_format(&words, ", %u with bugs", point->n_bugs);
    }
    if (point->n_findings > 0) {
        results_text_format(&words, ", %u with violations", point->n_findings);
    }
    // A violation such as LEFT-OVERS costs only disk space.
    const bool is_bad = broken > 0 || point->flagged != NULL || point->n_bugs > 0 ||
                        (point->n_findings > 0 && point->outcomes.bad > 0);
    results_text_format(text, "<td%s data-sort=\"%u\">", is_bad ? " class=\"trouble\"" : "",
                        point->n_findings + broken + point->n_bugs);
    results_markup(text, words.size > 0 ? results_text_string(&words) + strlen(", ") : "none");
    results_text_add(text, "</td>");
    results_text_release(&words);
}

// A page of thousands of commands would be twice as large: there the front has them, and the query
// below the table gives all.
static void command_cell(const struct overview *overview, uint32_t index, bool is_marked,
                         struct results_text *text)
{
    const struct survey *survey = overview->survey;
    const struct survey_point *point = &survey->points[index];
    struct results_text command;

    if (survey->n_points > COMMANDS_MAX && !is_marked &&
        strcmp(overview_front_tag(overview, index), "front") != 0) {
        results_text_add(text, "<td></td></tr>\n");
        return;
    }
    results_text_init(&command);
    overview_command(survey, point, overview->program, &command);
    results_text_add(text, "<td><details name=\"command\"><summary>command</summary><code>");
    results_markup(text, results_text_string(&command));
    results_text_add(text, "</code></details></td></tr>\n");
    results_text_release(&command);
}

static void row(const struct overview *overview, uint32_t index, const bool *shown,
                struct results_text *text)
{
    const struct survey *survey = overview->survey;
    const struct survey_point *point = &survey->points[index];
    const char *tag = overview_front_tag(overview, index);
    char words[RESULTS_UNITS_SIZE];
    struct figure_focus focus;

    overview_focus(overview, index, &focus);
    results_text_format(text, "<tr%s><th scope=\"row\" data-sort=\"%u\">%s",
                        focus.recommends && index == focus.center ? " class=\"best\"" : "",
                        index + 1, point->short_name);
    if (tag[0] != '\0') {
        results_text_format(text, " <span class=\"tag%s\">%s</span>",
                            strcmp(tag, "near") == 0 ? " near" : "", tag);
    }
    if (figure_is_marked(&focus, index)) {
        results_text_add(text, "<small>");
        figure_name_point(&focus, index, text);
        results_text_add(text, "</small>");
    }
    results_text_add(text, point->is_stopped ? "<small>stopped early</small></th>" : "</th>");
    if (survey->outcomes.bad > 0) {
        end_cell(point, text);
    }
    axis_cells(survey, point, text);
    number_cell(text, point->n_runs, results_count(words, point->n_runs));
    for (size_t i = 0; i < COLUMNS; i++) {
        if (shown[columns[i]]) {
            estimate_cell(text, &point->all[columns[i]], survey_metric_fact(columns[i])->quantity);
        }
    }
    if (has_hits(survey)) {
        number_cell(text, point->n_failover, results_count(words, point->n_failover));
        estimate_cell(text, &point->hit[SURVEY_LOST_WORK], RESULTS_QUANTITY_SLOT_TIME);
    }
    trouble_cell(point, text);
    command_cell(overview, index, figure_is_marked(&focus, index), text);
}

void overview_html_table(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;
    bool shown[SURVEY_METRICS];

    for (uint32_t m = 0; m < SURVEY_METRICS; m++) {
        shown[m] = is_shown(survey, (enum survey_metric)m);
    }
    results_text_add(
        text, "<div class=\"scroll\" role=\"region\" aria-label=\"All settings\" "
              "tabindex=\"0\"><table class=\"sortable\">\n"
              "<caption><span>Lost work is slot time. Values are means per run with 95% confidence "
              "intervals.");
    if (overview->study.has_choice) {
        results_text_add(text, " \"front\" marks the Pareto front of lost work and bytes, and "
                               "\"near\" a setting that is not clearly worse.");
        results_text_add(text, survey_has_unified_rule(survey)
                                   ? " Settings that are ruled out have neither mark."
                                   : " Both marks ignore known issues.");
        results_text_add(text, survey->n_conditions > 1 ? " Marks apply within a condition." : "");
    }
    results_text_add(text, "</span></caption>\n");
    head(survey, shown, text);
    results_text_add(text, "<tbody>\n");
    for (uint32_t i = 0; i < survey->n_points; i++) {
        row(overview, i, shown, text);
    }
    results_text_add(text, "</tbody></table></div>\n");
}
