// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/labels.h"

#include <math.h>
#include <string.h>

#define HEIGHT 12.0
#define BOLD_CHARACTER 7.3
#define BOLD_PADDING 14.0 // a short word can have many wide letters
#define VALUE_COLUMNS_MAX 14u
#define MARKER_RADIUS 5.0
#define RING_RADIUS 9.0

static bool overlap(struct label_box a, struct label_box b, double gap)
{
    return a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height + gap &&
           b.y < a.y + a.height + gap;
}

bool labels_overlap(struct label_box a, struct label_box b)
{
    return overlap(a, b, 0);
}

static double clamp(double value, double low, double high)
{
    return fmax(low, fmin(value, high));
}

static double distance_to(const struct labels *labels, uint32_t point, struct label_box box)
{
    const double x = labels->x[point];
    const double y = labels->y[point];
    return hypot(x - clamp(x, box.x, box.x + box.width), y - clamp(y, box.y, box.y + box.height));
}

static bool overlaps_any(struct label_box box, const struct label_box *others, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (overlap(box, others[i], 1)) {
            return true;
        }
    }
    return false;
}

void labels_avoid_line(struct labels *labels, uint32_t from, uint32_t to)
{
    const double *x = labels->x;
    const double *y = labels->y;
    if (labels->n_lines < LABELS_LINES_MAX) {
        labels->lines[labels->n_lines++] =
            (struct label_box){fmin(x[from], x[to]), fmin(y[from], y[to]), fabs(x[to] - x[from]),
                               fabs(y[to] - y[from])};
    }
}

static uint32_t count_covered(const struct labels *labels, struct label_box box, double radius)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < labels->n_points; i++) {
        n += overlap(box, (struct label_box){labels->x[i], labels->y[i], 0, 0}, radius) ? 1 : 0;
    }
    return n;
}

static void add(struct labels *labels, uint32_t point, struct label_box box)
{
    labels->boxes[labels->n] = box;
    labels->points[labels->n++] = point;
}

// In pixels of distance from the point.
static double cost_of(const struct labels *labels, uint32_t point, struct label_box box)
{
    const double x = labels->x[point];
    const double distance = distance_to(labels, point, box);
    double cost = distance +
                  0.1 * hypot(x - box.x - box.width / 2, labels->y[point] - box.y - box.height / 2);
    // The point's interval runs through it vertically.
    cost += x > box.x - 4 && x < box.x + box.width + 4 ? 15 : 0;
    cost += overlaps_any(box, labels->boxes, labels->n) || distance < RING_RADIUS + 5 ? 10000 : 0;
    cost += overlaps_any(box, labels->lines, labels->n_lines) ? 50 : 0;
    // The wider radius leaves room for the values of other points.
    cost += 8 * sqrt(count_covered(labels, box, 2 * RING_RADIUS));
    return cost + 80 * sqrt(count_covered(labels, box, RING_RADIUS));
}

static struct label_box find_place(const struct labels *labels, uint32_t point, double width)
{
    const uint32_t steps = 30;
    const struct label_box area = labels->area;
    struct label_box best = {area.x, area.y, width, HEIGHT};
    double least = (double)INFINITY;
    for (uint32_t row = 0; row <= steps; row++) {
        for (uint32_t column = 0; column <= steps; column++) {
            struct label_box box = {area.x + 4 + (area.width - 4 - width) * column / steps,
                                    area.y + (area.height - 4 - HEIGHT) * row / steps, width,
                                    HEIGHT};
            double cost = cost_of(labels, point, box);
            if (cost < least) {
                least = cost;
                best = box;
            }
        }
    }
    return best;
}

void labels_add_callout(struct labels *labels, uint32_t point, const char *text)
{
    if (labels->n == LABELS_MAX) {
        return;
    }
    const double width =
        fmin((double)strlen(text), LABELS_CALLOUT_COLUMNS_MAX) * BOLD_CHARACTER + BOLD_PADDING;
    const struct label_box box = find_place(labels, point, width);
    const double x = labels->x[point];
    const double y = labels->y[point];
    // Fonts differ in width, so the text is aligned at the end that the line meets.
    const bool is_left = box.x + width / 2 < x;
    drawing_line(labels->drawing, "leader", x, y, clamp(x, box.x - 2, box.x + width + 2),
                 clamp(y, box.y, box.y + HEIGHT));
    drawing_text_cut(labels->drawing, "callout strong", is_left ? box.x + width : box.x, box.y + 10,
                     is_left ? DRAWING_END : DRAWING_START, text, LABELS_CALLOUT_COLUMNS_MAX);
    add(labels, point, box);
}

static bool is_labelled(const struct labels *labels, double x, double y)
{
    for (uint32_t i = 0; i < labels->n; i++) {
        const uint32_t other = labels->points[i];
        if (hypot(labels->x[other] - x, labels->y[other] - y) < MARKER_RADIUS) {
            return true;
        }
    }
    return false;
}

static bool is_free(const struct labels *labels, struct label_box box)
{
    const struct label_box area = labels->area;
    return box.x >= area.x && box.x + box.width <= area.x + area.width && box.y >= area.y - 4 &&
           box.y + box.height <= area.y + area.height &&
           !overlaps_any(box, labels->boxes, labels->n) &&
           count_covered(labels, box, MARKER_RADIUS) == 0;
}

void labels_add_value(struct labels *labels, uint32_t point, const char *class, const char *text)
{
    const double width = fmin((double)strlen(text), VALUE_COLUMNS_MAX) * DRAWING_CHARACTER;
    const double x = labels->x[point];
    const double y = labels->y[point];
    const struct label_box places[] = {{x + 10, y - 9, width, HEIGHT},
                                       {x - 10 - width, y - 5, width, HEIGHT},
                                       {x - width / 2, y - 8 - HEIGHT, width, HEIGHT},
                                       {x - width / 2, y + 9, width, HEIGHT}};
    if (labels->n == LABELS_MAX || is_labelled(labels, x, y)) {
        return;
    }
    const struct label_box *best = NULL;
    for (size_t i = 0; i < sizeof(places) / sizeof(*places); i++) {
        if (!is_free(labels, places[i])) {
            continue;
        }
        if (!overlaps_any(places[i], labels->lines, labels->n_lines)) {
            best = &places[i];
            break;
        }
        best = best != NULL ? best : &places[i];
    }
    if (best != NULL) {
        drawing_text_cut(labels->drawing, class, best->x + width / 2, best->y + 10, DRAWING_MIDDLE,
                         text, VALUE_COLUMNS_MAX);
        add(labels, point, *best);
    }
}
