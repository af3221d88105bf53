// SPDX-License-Identifier: GPL-3.0-or-later
//
// The curve as a drawing: delay as a line, and below it lost work by cause as stacked bars, over
// the same time.
#include "results/figures/crash_curve.h"

#include <inttypes.h>
#include <stdio.h>

#include "results/figures/drawing.h"
#include "results/run/loss_causes.h"

#define LEFT 74.0
#define RIGHT 18.0
#define STAGES_TOP 40.0
#define PLOT 190.0 // height of one of the two
#define OTHER 7u   // causes beyond this many are one
#define POINTS_MAX 1000u
#define MARKERS_MAX 80u // points that are marked; more are a line alone
#define UNFINISHED 5u   // the series of crashes after which the job does not finish
#define UNFINISHED_WIDTH 170.0
#define STAGE_ENDS_MAX 8u // that are marked in the plots

struct picture {
    const struct results_crash_curve *curve;
    const struct stage_band *stages;
    struct drawing drawing;
    struct results_scale x, delay, lost;
    uint32_t causes[MODEL_CAUSE_COUNT];
    uint32_t n_causes;
    double top[2], bottom[2];
};

static int64_t value_of(const struct results_record *record, enum results_cost metric)
{
    int64_t value = 0;

    (void)results_record_cost(record, metric, &value);
    return value;
}

static void scale(const struct picture *p, struct results_scale *y, enum results_cost metric)
{
    const struct results_spread *spread = &p->curve->summary.costs[metric];
    double most = spread->max > 0 ? (double)spread->max : 0;
    double least = spread->min < 0 ? (double)spread->min : 0;

    results_scale_init(y, RESULTS_QUANTITY_DURATION, least, most, false, 5);
}

static void draw_legend(struct picture *p)
{
    struct drawing_legend legend;
    char class[DRAWING_CLASS_SIZE];

    drawing_legend_begin(&legend, 0, p->bottom[0] + 44);
    for (uint32_t i = 0; i < p->n_causes && i <= OTHER; i++) {
        drawing_legend_add(&p->drawing, &legend, 0, drawing_class(class, i, "bar"),
                           i == OTHER && p->n_causes > OTHER + 1
                               ? "other causes"
                               : results_loss_label((enum model_cause)p->causes[i]));
    }
}

static void draw_delay(struct picture *p)
{
    double x[POINTS_MAX] = {0};
    double y[POINTS_MAX] = {0};
    uint32_t n = 0;

    for (uint32_t i = 0; i < p->curve->n && n < POINTS_MAX; i++) {
        if (p->curve->records[i] != NULL) {
            int64_t delay = value_of(p->curve->records[i], RESULTS_COST_EFFECTIVE_DELAY);

            x[n] = results_scale_place(&p->x, (double)p->curve->at_ns[i]);
            y[n] = results_scale_place(&p->delay, (double)delay);
            n++;
        }
    }
    if (n > 0) {
        drawing_path(&p->drawing, "s0 line", x, y, n);
    }
    for (uint32_t i = 0; i < n && n <= MARKERS_MAX; i++) {
        drawing_marker(&p->drawing, 0, "s0 mark", x[i], y[i], 5, NULL);
    }
}

// Marks the crashes after which the job fails or hangs.
static void draw_unfinished(struct picture *p)
{
    struct drawing_legend legend;
    uint32_t n = 0;

    for (uint32_t i = 0; i < p->curve->n; i++) {
        double x = results_scale_place(&p->x, (double)p->curve->at_ns[i]);

        if (p->curve->records[i] != NULL && !results_crash_curve_finishes(p->curve, i)) {
            drawing_line(&p->drawing, "wait", x, p->top[0], x, p->bottom[0]);
            drawing_marker(
                &p->drawing, UNFINISHED, "s5 mark", x, p->top[0] + 6, 9,
                model_job_state_name((enum model_job_state)p->curve->records[i]->facts.state));
            n++;
        }
    }
    if (n > 0) {
        drawing_legend_begin(&legend, p->drawing.width - RIGHT - UNFINISHED_WIDTH, p->top[0] - 10);
        drawing_legend_add(&p->drawing, &legend, UNFINISHED, NULL, "the job does not finish");
    }
}

static void draw_crash(struct picture *p, uint32_t i, double width)
{
    const struct results_record *record = p->curve->records[i];
    double middle = results_scale_place(&p->x, (double)p->curve->at_ns[i]);
    double from = 0;

    for (uint32_t c = 0; c < p->n_causes; c++) {
        char class[DRAWING_CLASS_SIZE];
        char at[RESULTS_UNITS_SIZE];
        char amount[RESULTS_UNITS_SIZE];
        char title[160];
        uint64_t attempts;
        int64_t ns = results_record_lost_ns(record, p->causes[c], &attempts);
        double low = results_scale_place(&p->lost, from);
        double high = results_scale_place(&p->lost, from + (double)ns);

        if (ns == 0) {
            continue;
        }
        (void)snprintf(
            title, sizeof(title), "failure at %s: %s %s", results_duration(at, p->curve->at_ns[i]),
            results_loss_label((enum model_cause)p->causes[c]), results_duration(amount, ns));
        drawing_box(&p->drawing, drawing_class(class, c < OTHER ? c : OTHER, "bar"),
                    middle - width / 2, high, width, low - high, title);
        from += (double)ns;
    }
}

static void draw_lost(struct picture *p)
{
    double room = (p->drawing.width - LEFT - RIGHT) / (p->curve->n > 0 ? p->curve->n : 1);

    for (uint32_t i = 0; i < p->curve->n; i++) {
        if (p->curve->records[i] != NULL) {
            draw_crash(p, i, room * 0.86);
        }
    }
}

// The end of a stage is where the cost of a failure drops.
static void draw_stage_ends(struct picture *p)
{
    for (uint32_t i = 0; i < p->stages->n_bars && i < STAGE_ENDS_MAX; i++) {
        double x = results_scale_place(&p->x, (double)p->stages->bars[i].to_ns);

        for (uint32_t plot = 0; plot < 2; plot++) {
            drawing_line(&p->drawing, "axis", x, p->top[plot], x, p->bottom[plot]);
        }
    }
}

// Returns the height of the picture.
static double lay_out(struct picture *p)
{
    const char *words[OTHER + 1];
    double width = p->drawing.width;
    double plot = width < DRAWING_WIDE ? PLOT * 0.8 : PLOT;

    p->n_causes = results_crash_curve_causes(p->curve, p->causes);
    for (uint32_t i = 0; i < p->n_causes && i <= OTHER; i++) {
        words[i] = results_loss_label((enum model_cause)p->causes[i]);
    }
    double legend =
        drawing_legend_height(width, words, p->n_causes < OTHER + 1 ? p->n_causes : OTHER + 1);
    p->top[0] = STAGES_TOP + stage_band_height(p->stages) + 28;
    p->bottom[0] = p->top[0] + plot;
    p->top[1] = p->bottom[0] + 38 + legend + 20;
    p->bottom[1] = p->top[1] + plot;
    results_scale_init(&p->x, RESULTS_QUANTITY_DURATION, 0, (double)p->curve->faultless_ns, false,
                       width < DRAWING_WIDE ? 4 : 8);
    results_scale_span(&p->x, LEFT, width - RIGHT);
    scale(p, &p->delay, RESULTS_COST_EFFECTIVE_DELAY);
    scale(p, &p->lost, RESULTS_COST_LOST_WORK);
    results_scale_span(&p->delay, p->bottom[0], p->top[0]);
    results_scale_span(&p->lost, p->bottom[1], p->top[1]);
    return p->bottom[1] + 48;
}

static void draw_variant(struct picture *p)
{
    const struct results_crash_curve *curve = p->curve;
    double right = p->drawing.width - RIGHT;
    uint32_t columns = (uint32_t)(p->drawing.width / DRAWING_CHARACTER);
    char line[MODEL_NAME_MAX + 96];

    drawing_begin_variant(&p->drawing, lay_out(p));
    (void)snprintf(line, sizeof(line), "%s (%s)", curve->scenario->name,
                   results_scenario_profile(curve->scenario));
    drawing_text_cut(&p->drawing, "strong", 0, 12, DRAWING_START, line, columns);
    (void)snprintf(line, sizeof(line), "The cost of one %s, by its time",
                   results_crash_curve_noun(curve));
    drawing_text_cut(&p->drawing, "title", 0, 28, DRAWING_START, line, columns);
    stage_band_draw(p->stages, &p->drawing, &p->x, STAGES_TOP);
    drawing_axis_x(&p->drawing, &p->x, p->top[0], p->bottom[0], "");
    drawing_axis_y(&p->drawing, &p->delay, LEFT, right, "effective delay");
    drawing_axis_x(&p->drawing, &p->x, p->top[1], p->bottom[1], "time of the failure");
    drawing_axis_y(&p->drawing, &p->lost, LEFT, right, "lost work (slot time)");
    draw_stage_ends(p);
    draw_delay(p);
    draw_unfinished(p);
    draw_legend(p);
    draw_lost(p);
    drawing_end(&p->drawing);
}

void results_crash_curve_svg(const struct results_crash_curve *curve,
                             const struct stage_band *stages, struct results_text *text)
{
    struct picture p = {
        .curve = curve, .stages = stages, .drawing = {text, DRAWING_WIDE, true, NULL}};
    struct results_text label = {0};

    results_text_format(&label,
                        "Delay and lost work by cause against the time of the %s in "
                        "%s (%s), %" PRIu32 " runs",
                        results_crash_curve_noun(curve), curve->scenario->name,
                        results_scenario_profile(curve->scenario), curve->n);
    drawing_begin_variants(&p.drawing, lay_out(&p), results_text_string(&label));
    draw_variant(&p);
    p.drawing.width = DRAWING_NARROW;
    draw_variant(&p);
    drawing_end(&p.drawing);
    results_text_release(&label);
}
