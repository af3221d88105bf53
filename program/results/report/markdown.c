// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report for a pull request: Markdown; and single figures.
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#include "results/recommend/text/text.h"
#include "results/report/parts.h"
#include "results/report/timeline.h"
#include "util/allocate.h"

#define ROWS_MAX 20u // of the table; the report says how many are left out

static void cell(struct results_text *text, const struct survey_estimate *e, enum results_cost cost)
{
    char mean[RESULTS_PAGE_WIDTH_MIN];

    results_text_format(text, " %s |",
                        e->n > 0 ? results_cost_format(mean, cost, llround(e->mean)) : "-");
}

static void row(const struct overview *overview, const struct figure_focus *focus, uint32_t index,
                enum survey_metric time, struct results_text *text)
{
    const struct survey_point *point = &focus->survey->points[index];

    results_text_format(text, "| %u | ", index + 1);
    results_markup_markdown(text, point->label);
    if (figure_is_marked(focus, index)) {
        results_text_add(text, " (");
        figure_name_point(focus, index, text);
        results_text_char(text, ')');
    }
    results_text_format(text, " | %u | %u | %u |", point->n_runs, point->outcomes.bad,
                        point->n_failover);
    cell(text, &point->all[time], RESULTS_COST_EFFECTIVE_DELAY);
    cell(text, &point->all[SURVEY_LOST_WORK], RESULTS_COST_LOST_WORK);
    cell(text, &point->hit[SURVEY_LOST_WORK], RESULTS_COST_LOST_WORK);
    cell(text, &point->all[SURVEY_BYTES], RESULTS_COST_BYTES);
    cell(text, &point->all[SURVEY_REQUESTS], RESULTS_COST_REQUESTS);
    results_text_format(text, " %s |\n", overview_front_tag(overview, index));
}

// The header identifies the file as a report that may be replaced (util/output_file.c).
static void table(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;
    enum survey_metric time = figure_time_metric(survey);
    uint32_t shown = 0;

    results_text_format(text,
                        "| # | point | runs | failed or hung | with a failover | %s | lost work "
                        "| lost work with a failover | bytes | requests | Pareto front |\n"
                        "|---|---|---|---|---|---|---|---|---|---|---|\n",
                        survey_metric_fact(time)->title);
    // If there are too many, the marked settings come first, then the front.
    for (uint32_t pass = 0; pass < 3; pass++) {
        for (uint32_t i = 0; i < survey->n_points && shown < ROWS_MAX; i++) {
            struct figure_focus focus;

            overview_focus(overview, i, &focus);
            bool is_first = survey->n_points <= ROWS_MAX || figure_is_marked(&focus, i);
            uint32_t rank = is_first ? 0 : survey->points[i].front[SURVEY_BYTES] ? 1 : 2;

            if (rank == pass && !survey->points[i].is_stopped) {
                row(overview, &focus, i, time, text);
                shown++;
            }
        }
    }
    if (shown < survey->n_points) {
        results_text_format(text, "\n%u of %u settings are shown. The HTML report has all.\n",
                            shown, survey->n_points);
    }
}

// What could end a block of code, or hide in it, is no command to be copied.
static bool is_plain(const char *command)
{
    for (; *command != '\0'; command++) {
        if ((unsigned char)*command < 0x20 || (unsigned char)*command >= 0x7f || *command == '`') {
            return false;
        }
    }
    return true;
}

void overview_markdown(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;
    struct results_text lines = {0};

    results_text_add(text, "### ");
    results_markup_markdown(text, survey->name);
    results_text_add(text, "\n\n");
    overview_headline(overview, OVERVIEW_MARKDOWN, text);
    if (survey->n_points > 1) {
        overview_changes(overview, OVERVIEW_MARKDOWN, text);
        for (uint32_t i = 0; i < overview->tables.n; i++) {
            overview_table(&overview->tables.tables[i], OVERVIEW_MARKDOWN, text);
        }
        study_describe_notes(&overview->study, &lines);
    } else {
        study_describe_idle_faults(survey, &lines);
    }
    overview_lines(OVERVIEW_MARKDOWN, "", "\n\n", &lines, text);
    results_text_format(text, "<details%s><summary>Settings and diagnostics</summary>\n\n",
                        survey->n_points == 1 ? " open" : "");
    table(overview, text);
    results_text_char(text, '\n');
    results_text_add(&lines, survey->about);
    overview_lines(OVERVIEW_MARKDOWN, "", "\n\n", &lines, text);
    overview_diagnostics(overview, &lines);
    results_text_format(&lines, "%" PRIu64 " runs, simulated with Recoup %s.",
                        survey_count_runs(survey).runs, survey->versions);
    overview_lines(OVERVIEW_MARKDOWN, "- ", "\n", &lines, text);
    overview_command(survey, &survey->points[overview->focus.center], overview->program, &lines);
    if (is_plain(results_text_string(&lines))) {
        results_text_format(text, "\nTo reproduce one run%s:\n\n```sh\n%s\n```\n",
                            overview->focus.recommends ? " of the recommended setting" : "",
                            results_text_string(&lines));
    }
    results_text_add(text, "\n</details>\n");
    results_text_release(&lines);
}

static bool svg_of_axes(const struct figure_focus *focus, const struct overview_choice *choice,
                        struct drawing *drawing, const char **why)
{
    uint32_t first = SURVEY_NONE;
    uint32_t second = SURVEY_NONE;

    figure_axes(focus, choice->metric, &first, &second);
    if (choice->axis != SURVEY_NONE) {
        second = first != choice->axis ? first : second;
        first = choice->axis;
    }
    *why = "it needs an axis with at least two values, and there is none";
    if (choice->figure == OVERVIEW_AXIS) {
        struct figure_lines lines;

        if (first == SURVEY_NONE) {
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
    struct results_text reason;
    bool made;

    results_text_init(&reason);
    made = timeline_make(timeline, focus, &reason);
    if (made) {
        timeline_draw(timeline, focus, drawing);
    }
    results_text_release(&reason);
    free(timeline);
    return made;
}

bool overview_svg(const struct overview *overview, const struct overview_choice *choice,
                  struct results_text *text, const char **why)
{
    const struct figure_focus *focus = &overview->focus;
    struct drawing drawing = {.text = text,
                              .width = DRAWING_WIDE,
                              .alone = true,
                              .note = overview_figure_note(overview, choice->figure)};

    switch (choice->figure) {
    case OVERVIEW_SETTINGS:
        *why = "it needs two points that differ in only one setting; try --figure pareto";
        return figure_settings(&drawing, &overview->chart);
    case OVERVIEW_PARETO:
        *why = "no run has the values that it needs";
        return figure_tradeoff(&drawing, focus);
    case OVERVIEW_REQUESTS:
    case OVERVIEW_PRICE:
        *why = "no run has the values that it needs";
        return figure_pareto(&drawing, focus,
                             choice->figure == OVERVIEW_REQUESTS ? SURVEY_REQUESTS : SURVEY_COST);
    case OVERVIEW_AXIS:
    case OVERVIEW_HEAT:
        return svg_of_axes(focus, choice, &drawing, why);
    case OVERVIEW_CAUSES:
        *why = "no run lost any work";
        return figure_causes(&drawing, focus->survey);
    case OVERVIEW_OUTAGE:
        *why = "no finished run had a failover";
        return figure_outage(&drawing, focus->survey);
    case OVERVIEW_DIFFERENCE:
        *why = "it needs two points with common seeds";
        return figure_difference(&drawing, focus);
    case OVERVIEW_CURVE:
        if (choice->metric != SURVEY_LOST_WORK && choice->metric != SURVEY_DELAY) {
            *why = "it shows only lost-work or delay; try --figure axis";
            return false;
        }
        *why = "it needs runs with one failover each, at different times";
        return figure_curve(&drawing, focus, choice->metric);
    case OVERVIEW_TIMELINE:
    case OVERVIEW_FIGURES:
        break;
    }
    *why = "it needs a failover that can be simulated again; the HTML report gives the reason";
    return svg_of_timeline(focus, &drawing);
}
