// SPDX-License-Identifier: GPL-3.0-or-later
//
// A drawing in SVG. Colours are classes of charts/web/figure.css, so that one drawing serves light
// and dark; every text is escaped. A drawing that stands alone carries the style sheet.
#ifndef RECOUP_CHARTS_DRAWING_H
#define RECOUP_CHARTS_DRAWING_H

#include "util/markup.h"
#include "util/scale.h"

#define DRAWING_WIDE 720.0    // of a page
#define DRAWING_NARROW 344.0  // of a phone
#define DRAWING_SERIES 8u     // classes s0 to s7, each with a marker of its own
#define DRAWING_CHARACTER 6.4 // average width of a character, for what must fit
#define DRAWING_ROW 16.0      // height of a row of drawing_rows

struct drawing {
    struct util_text *text; // borrowed
    double width;
    bool alone;       // with its style sheet and the namespace
    const char *note; // lines that drawing_begin puts below the drawing; may be NULL
};

struct drawing_legend { // one row of marks and words that wraps
    double x;
    double y;
};

enum drawing_anchor { DRAWING_START, DRAWING_MIDDLE, DRAWING_END };

// `label` says in a sentence what is shown, for those who do not see it.
void drawing_begin(struct drawing *drawing, double height, const char *label);
void drawing_end(struct drawing *drawing);
// Begins a file that holds a drawing in two widths, each begun with drawing_begin_variant. It shows
// the narrow one on a phone. `height` is that of the wide one. It ends with drawing_end.
void drawing_begin_variants(struct drawing *drawing, double height, const char *label);
// Begins the variant of this drawing's width, DRAWING_WIDE or DRAWING_NARROW.
void drawing_begin_variant(struct drawing *drawing, double height);
// The style sheet of a drawing that stands alone, also for programs that know no custom properties.
void drawing_style(struct util_text *text);

void drawing_line(struct drawing *drawing, const char *class, double x1, double y1, double x2,
                  double y2);
// A rectangle; `title` is shown when it is pointed at, and may be NULL.
void drawing_box(struct drawing *drawing, const char *class, double x, double y, double width,
                 double height, const char *title);
void drawing_text(struct drawing *drawing, const char *class, double x, double y,
                  enum drawing_anchor anchor, const char *string);
// At most `columns` characters of it.
void drawing_text_cut(struct drawing *drawing, const char *class, double x, double y,
                      enum drawing_anchor anchor, const char *string, uint32_t columns);
// A text, which may be NULL, in as many rows below `top` as it needs. Returns their height. With
// NULL as the class, it draws nothing.
double drawing_rows(struct drawing *drawing, const char *class, double x, double top,
                    const char *string);
// Whether a row that ends at this byte would part a number from its unit, or "slot-" from "h".
bool drawing_splits_quantity(const char *string, size_t end);
// An upper estimate of the width of a text of 11 px in any common font, and of one of its bytes.
double drawing_text_width(const char *string);
double drawing_character_width(char byte);
// The marker of a series at a place: circle, square, triangle, diamond, ...
void drawing_marker(struct drawing *drawing, uint32_t series, const char *class, double x, double y,
                    double size, const char *title);
// An open line through n places.
void drawing_path(struct drawing *drawing, const char *class, const double *x, const double *y,
                  uint32_t n);
// Dots at n places as one element: where there are so many that none is pointed at.
void drawing_dots(struct drawing *drawing, const char *class, const double *x, const double *y,
                  uint32_t n);
// A closed area with n corners.
void drawing_area(struct drawing *drawing, const char *class, const double *x, const double *y,
                  uint32_t n, const char *title);
// A vertical interval with its whiskers.
void drawing_interval(struct drawing *drawing, const char *class, double x, double low,
                      double high);

// Grid, ticks and titles of the two axes of a plot. Scales have their coordinates already.
void drawing_axis_x(struct drawing *drawing, const struct util_scale *x, double top, double bottom,
                    const char *title);
void drawing_axis_y(struct drawing *drawing, const struct util_scale *y, double left, double right,
                    const char *title);

void drawing_legend_begin(struct drawing_legend *legend, double x, double y);
// A mark and its word: a line or a box of a class, the marker of a series in a class of markers, or
// the filled marker when `class` is NULL.
void drawing_legend_add(struct drawing *drawing, struct drawing_legend *legend, uint32_t series,
                        const char *class, const char *word);
// The width that a word takes in a legend with its mark and the gap behind it.
double drawing_word_width(const char *word);
// The height that a legend of these words needs.
double drawing_legend_height(double width, const char *const *words, uint32_t n);

// The class of a series for `kind`: "s3 mark".
#define DRAWING_CLASS_SIZE 32u
const char *drawing_class(char buffer[DRAWING_CLASS_SIZE], uint32_t series, const char *kind);

#endif
