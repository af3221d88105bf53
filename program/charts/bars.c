// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stacked bars, one per point: lost work by cause, outage by phase.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "charts/distinct.h"
#include "charts/figures.h"
#include "experiment/run/loss_causes.h"
#include "experiment/run/report_parts.h"
#include "util/allocate.h"
#include "util/sort.h"

#define PARTS_MAX DISTINCT_VALUES_MAX
#define PARTS_SHOWN 7u // of their own; more are drawn together as "other"
#define OTHER PARTS_SHOWN
#define BAR 14.0 // its height

struct bars {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct grid *grid;
    uint32_t reference;             // the point against which the others are named
    enum model_quantity quantity;   // a duration unless set
    const char *title;              // of the scale
    const char *about;              // for those who do not see it
    const char *empty;              // explains a row without a bar; may be NULL
    uint32_t n_parts;
    const char *names[PARTS_MAX];
    uint32_t parts[PARTS_MAX];                                 // in the order in which they stand
    const double *(*values)(const struct grid_point *point);   // by part
    struct distinct_row *shown;
    uint32_t n_shown;
    uint32_t n_all;
    struct util_scale x;
    double left;
};

static const double *causes_of(const struct grid_point *point)
{
    return point->causes;
}

// The outage of a hung job lasts until the time limit, and would hide all others.
static const double *phases_of(const struct grid_point *point)
{
    return point->finished_phases;
}

static double total(const struct bars *b, const struct grid_point *point)
{
    double sum = 0;

    for (uint32_t i = 0; i < b->n_parts; i++) {
        sum += b->values(point)[b->parts[i]];
    }
    return sum;
}

static bool has_lower_point(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct distinct_row *)a)->point < ((const struct distinct_row *)b)->point;
}

// The distinct bars in the order of their points; of too many, the shortest and the longest.
static bool choose(struct bars *b)
{
    const uint32_t half = FIGURE_BARS_MAX / 2;

    b->shown = util_calloc((size_t)b->grid->n_points + 1, sizeof(*b->shown));
    for (uint32_t i = 0; i < b->grid->n_points; i++) {
        const struct grid_point *point = &b->grid->points[i];

        if (point->all[GRID_LOST_WORK].n > 0) {
            struct distinct_row *row = &b->shown[b->n_all++];

            *row = (struct distinct_row){.point = i, .rank = total(b, point)};
            for (uint32_t part = 0; part < b->n_parts; part++) {
                row->values[part] = b->values(point)[b->parts[part]];
            }
        }
    }
    b->n_shown = b->n_all = distinct_merge(b->focus, b->shown, b->n_all);
    if (b->n_all > FIGURE_BARS_MAX) {
        memmove(b->shown + half, b->shown + b->n_all - half, half * sizeof(*b->shown));
        b->n_shown = FIGURE_BARS_MAX;
    } else {
        util_sort(b->shown, b->n_all, sizeof(*b->shown), has_lower_point, NULL);
    }
    return b->n_all > 0;
}

static void draw_bar(const struct bars *b, const struct grid_point *point, double y, double size)
{
    const double *values = b->values(point);
    double from = 0;

    for (uint32_t i = 0; i < b->n_parts; i++) {
        double value = values[b->parts[i]];
        double left = util_scale_place(&b->x, from);
        char class[DRAWING_CLASS_SIZE];
        char amount[UTIL_UNITS_SIZE];
        struct util_text title;

        if (value <= 0) {
            continue;
        }
        from += value;
        util_text_init(&title);
        util_text_format(&title, "%s %s: %s %s", point->short_name, point->label, b->names[i],
                         util_quantity(amount, b->x.quantity, value));
        drawing_box(b->drawing, drawing_class(class, i < OTHER ? i : OTHER, "bar"), left, y,
                    util_scale_place(&b->x, from) - left, size, util_text_string(&title));
        util_text_release(&title);
    }
}

static void draw_legend(const struct bars *b)
{
    struct drawing_legend legend;
    struct util_text rest;

    util_text_init(&rest);
    drawing_legend_begin(&legend, 0, 12);
    for (uint32_t i = 0; i < b->n_parts; i++) {
        char class[DRAWING_CLASS_SIZE];

        if (i < OTHER) {
            drawing_legend_add(b->drawing, &legend, 0, drawing_class(class, i, "bar"), b->names[i]);
        } else {
            util_text_format(&rest, "%s%s", rest.size > 0 ? ", " : "", b->names[i]);
        }
    }
    if (rest.size > 0) {
        char class[DRAWING_CLASS_SIZE];

        drawing_legend_add(b->drawing, &legend, 0, drawing_class(class, OTHER, "bar"),
                           util_text_string(&rest));
    }
    util_text_release(&rest);
}

static void draw_rows(const struct bars *b, double y)
{
    for (uint32_t i = 0; i < b->n_shown; i++) {
        y += distinct_label(b->drawing, "tick", b->grid, &b->shown[i], b->reference, 0, y);
        draw_bar(b, &b->grid->points[b->shown[i].point], y, BAR);
        if (b->shown[i].rank <= 0 && b->empty != NULL) {
            drawing_text(b->drawing, "note", b->left + 4, y + 11, DRAWING_START, b->empty);
        }
        y += BAR + 2;
    }
}

static void draw(struct bars *b)
{
    double top = 14 + drawing_legend_height(b->drawing->width, b->names, b->n_parts);
    double bottom = top;
    char note[128];

    for (uint32_t i = 0; i < b->n_shown; i++) {
        bottom += distinct_label(b->drawing, NULL, b->grid, &b->shown[i], b->reference, 0, 0);
        bottom += BAR + 2;
    }
    b->left = 2;
    util_scale_span(&b->x, b->left, b->drawing->width - 30);
    drawing_begin(b->drawing, bottom + 46 + (b->n_shown < b->n_all ? 18 : 0), b->about);
    draw_legend(b);
    drawing_axis_x(b->drawing, &b->x, top, bottom, b->title);
    draw_rows(b, top);
    if (b->n_shown < b->n_all) {
        (void)snprintf(note, sizeof(note),
                       "%u of %u distinct results: the %u lowest and %u highest", b->n_shown,
                       b->n_all, b->n_shown / 2, b->n_shown / 2);
        drawing_text(b->drawing, "note", 0, bottom + 54, DRAWING_START, note);
    }
    drawing_end(b->drawing);
}

static bool bars_draw(struct bars *b)
{
    double most = 0;
    bool drawn = b->n_parts > 0 && choose(b);

    for (uint32_t i = 0; drawn && i < b->n_shown; i++) {
        most = fmax(most, b->shown[i].rank);
    }
    drawn = drawn && most > 0;
    if (drawn) {
        struct drawing *plain = b->drawing, noted = *plain;
        struct util_text note = {0};

        util_text_add(&note, noted.note != NULL ? noted.note : "");
        distinct_explain_names(b->grid, b->reference, &note);
        noted.note = util_text_string(&note);
        b->drawing = &noted;
        util_scale_init(&b->x, b->quantity, 0, most, false, noted.width > 500 ? 6 : 4);
        draw(b);
        b->drawing = plain;
        util_text_release(&note);
    }
    free(b->shown);
    return drawn;
}

bool figure_causes(struct drawing *drawing, const struct figure_focus *focus)
{
    const struct grid *grid = focus->grid;
    struct bars b = {.drawing = drawing,
                     .focus = focus,
                     .grid = grid,
                     .reference = focus->center,
                     .title = "mean lost work per run (slot time)",
                     .quantity = MODEL_QUANTITY_SLOT_TIME,
                     .about = "Mean lost work per run by cause, one bar per setting",
                     .n_parts = grid->n_causes,
                     .values = causes_of};

    _Static_assert(MODEL_CAUSE_COUNT <= PARTS_MAX, "every cause has a place");
    for (uint32_t i = 0; i < grid->n_causes; i++) {
        b.parts[i] = grid->causes[i];
        b.names[i] = run_loss_label((enum model_cause)grid->causes[i]);
    }
    return bars_draw(&b);
}

bool figure_outage(struct drawing *drawing, const struct figure_focus *focus)
{
    const struct grid *grid = focus->grid;
    struct bars b = {.drawing = drawing,
                     .focus = focus,
                     .grid = grid,
                     .reference = focus->center,
                     .title = "mean outage per failover of a finished job",
                     .about = "Mean outage per failover by phase, one bar per setting",
                     .empty = "no failover in a finished run",
                     .n_parts = MODEL_PHASE_COUNT,
                     .values = phases_of};

    _Static_assert(MODEL_PHASE_COUNT <= PARTS_SHOWN, "every phase has a colour");
    for (uint32_t i = 0; i < MODEL_PHASE_COUNT; i++) {
        b.parts[i] = i;
        b.names[i] = run_report_phase((enum model_phase)i);
    }
    return bars_draw(&b);
}
