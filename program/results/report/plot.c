// SPDX-License-Identifier: GPL-3.0-or-later
//
// Data of the interactive plots. Integers only, as JSON in a script element: '<' never occurs in
// it, so no text can end the element.
#include <math.h>
#include <string.h>

#include "results/report/parts.h"
#include "util/json.h"

#define CRASHES_MAX 3000u // dots of a plot of crashes

static const char *unit_of(enum results_quantity quantity)
{
    static const char *const units[] = {"ns", "bytes", "count", "nano-usd", "plain", "slot-ns"};

    return units[quantity];
}

static void put_scale(struct results_json *json, const char *key, const char *title,
                      enum results_quantity quantity, bool logarithmic)
{
    results_json_put_object(json, key);
    results_json_put_string(json, "title", title);
    results_json_put_string(json, "unit", unit_of(quantity));
    results_json_put_bool(json, "log", logarithmic);
    results_json_end_object(json);
}

static void begin(struct results_json *json, const char *kind)
{
    results_json_object(json);
    results_json_put_string(json, "kind", kind);
}

// Writes the JSON as an element, with every '<' as an escape.
static void embed(struct results_text *data, struct results_text *text)
{
    const char *p = results_text_string(data);

    results_text_add(text, "<script type=\"application/json\" class=\"plot\">");
    while (*p != '\0') {
        size_t size = strcspn(p, "<");

        results_text_bytes(text, p, size);
        p += size;
        if (*p == '<') {
            results_text_add(text, "\\u003c");
            p++;
        }
    }
    results_text_add(text, "</script>\n");
}

static void put_place(struct results_json *json, double x, double y, const char *label)
{
    results_json_array(json);
    results_json_i64(json, llround(x));
    results_json_i64(json, llround(y));
    results_json_string(json, label);
    results_json_end_array(json);
}

static void begin_series(struct results_json *json, const char *label)
{
    results_json_object(json);
    results_json_put_string(json, "label", label);
    results_json_put_array(json, "points");
}

static void end_series(struct results_json *json)
{
    results_json_end_array(json);
    results_json_end_object(json);
}

void overview_plot_pareto(const struct figure_focus *focus, enum survey_metric io,
                          struct results_text *text)
{
    static const char *const labels[] = {"Pareto front", "other settings", "ruled out"};
    const struct survey *survey = focus->survey;
    const struct survey_metric_fact *fact = survey_metric_fact(io);
    const enum survey_metric loss = figure_pareto_loss(focus);
    struct results_text data;
    struct results_json json;

    results_text_init(&data);
    results_json_init(&json, &data);
    begin(&json, "pareto");
    put_scale(&json, "x", figure_metric_title(survey, io), fact->quantity, true);
    put_scale(&json, "y", survey_metric_fact(loss)->axis, survey_metric_fact(loss)->quantity,
              false);
    results_json_put_array(&json, "series");
    for (uint32_t kind = 0; kind < sizeof(labels) / sizeof(labels[0]); kind++) {
        begin_series(&json, labels[kind]);
        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *point = &survey->points[i];
            bool is_on_front = point->front[io] && loss == SURVEY_LOST_WORK;
            uint32_t of = point->exclusion != NULL ? 2 : is_on_front ? 0 : 1;
            struct results_text label;

            if (of != kind || !figure_is_plotted(focus, i)) {
                continue;
            }
            results_text_init(&label);
            results_text_format(&label, "%s %s", point->short_name, point->label);
            if (point->exclusion != NULL) {
                results_text_format(&label, " (ruled out: %s)", point->exclusion);
            }
            put_place(&json, point->all[io].mean, point->all[loss].mean,
                      results_text_string(&label));
            results_text_release(&label);
        }
        end_series(&json);
    }
    results_json_end_array(&json);
    results_json_end_object(&json);
    embed(&data, text);
    results_text_release(&data);
}

static bool is_focused(const struct figure_focus *focus, const struct survey_crash *crash)
{
    const struct survey_point *points = focus->survey->points;

    return points[crash->point].condition == points[focus->center].condition;
}

static uint32_t count_focused(const struct figure_focus *focus)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < focus->survey->n_crashes; i++) {
        n += is_focused(focus, &focus->survey->crashes[i]);
    }
    return n;
}

void overview_plot_curve(const struct figure_focus *focus, enum survey_metric metric,
                         struct results_text *text)
{
    const struct survey *survey = focus->survey;
    uint32_t every = count_focused(focus) / CRASHES_MAX + 1;
    struct results_text label;
    struct results_text data;
    struct results_json json;

    results_text_init(&label);
    results_text_init(&data);
    results_json_init(&json, &data);
    begin(&json, "curve");
    put_scale(&json, "x", "time of the JobManager failure", RESULTS_QUANTITY_DURATION, false);
    put_scale(&json, "y", survey_metric_fact(metric)->axis, survey_metric_fact(metric)->quantity,
              false);
    results_json_put_array(&json, "series");
    if (every > 1) {
        results_text_format(&label, "1 of %u runs", every);
    } else {
        results_text_add(&label, "runs");
    }
    begin_series(&json, results_text_string(&label));
    results_text_release(&label);
    // Of very many every k-th: more dots show no more, and the page must stay one that loads.
    for (uint32_t i = 0, seen = 0; i < survey->n_crashes; i++) {
        const struct survey_crash *crash = &survey->crashes[i];
        double value = metric == SURVEY_DELAY ? crash->delay_ns : crash->lost_ns;

        if (is_focused(focus, crash) && seen++ % every == 0 && isfinite(value)) {
            put_place(&json, crash->at_ns, value, survey->points[crash->point].short_name);
        }
    }
    end_series(&json);
    results_json_end_array(&json);
    results_json_end_object(&json);
    embed(&data, text);
    results_text_release(&data);
}
