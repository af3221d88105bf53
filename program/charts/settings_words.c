// SPDX-License-Identifier: GPL-3.0-or-later
//
// The words of the settings chart. Those above and below a column stay within its width, so that
// they cannot meet those of another column.
#include <math.h>
#include <string.h>

#include "charts/settings_parts.h"

#define HEADING_FACTOR 1.25 // bold 12 px against plain 11 px
#define HEADING_ROWS_MAX 3u
#define VALUE_ROWS_MAX 4u
#define OBJECTION_ROWS_MAX 11u
#define SENTENCE_ROWS_MAX 16u
#define SENTENCE_FACTOR 1.05 // plain 12 px, in rows so long that wide letters average out
#define TITLE_FACTOR 1.4     // bold 14 px
#define TITLE_LEADING 4.0
#define LEGEND_MARK 13.0

struct paragraph {
    const char *class;
    enum drawing_anchor anchor;
    double x, y; // the anchor and the top of the next row
    double room; // as drawing_text_width measures it
    uint32_t n_rows_max;
    double leading; // between rows, for larger letters
};

// The number of bytes of the whole characters that fit the room; at least one character.
static size_t count_fitting(const char *string, double room)
{
    size_t size = 0;
    while (string[size] != '\0') {
        room -= drawing_character_width(string[size]);
        if (room < 0 && size > 0 && ((unsigned char)string[size] & 0xc0U) != 0x80U) {
            break;
        }
        size++;
    }
    return size;
}

// A row ends after a word, or after a part of an option's name.
static bool can_break(const char *string, size_t end)
{
    return string[end] == '\0' || string[end] == ' ' ||
           (end > 1 && strchr(".-", string[end - 1]) != NULL && string[end - 2] >= 'a' &&
            string[end - 2] <= 'z');
}

// The end of a row that has room for `size` bytes. Only a narrow column splits a quantity.
static size_t find_break(const char *string, size_t size)
{
    size_t in_quantity = 0;
    for (size_t end = size; end > 0; end--) {
        if (can_break(string, end) && !drawing_splits_quantity(string, end)) {
            return end;
        }
        in_quantity = in_quantity == 0 && can_break(string, end) ? end : in_quantity;
    }
    return in_quantity > 0 ? in_quantity : size;
}

static void draw_paragraph(struct drawing *drawing, struct paragraph *paragraph, const char *string)
{
    static const char ellipsis[] = "\xe2\x80\xa6";
    struct util_text row = {0};
    for (uint32_t n = 1; *string != '\0' && n <= paragraph->n_rows_max; n++) {
        size_t size = count_fitting(string, paragraph->room);
        const bool is_cut = string[size] != '\0' && n == paragraph->n_rows_max;
        size = find_break(string, size);
        if (is_cut) {
            size = count_fitting(string, paragraph->room - drawing_text_width(ellipsis));
        }
        util_text_clear(&row);
        util_text_bytes(&row, string, size);
        util_text_add(&row, is_cut ? ellipsis : "");
        paragraph->y += SETTINGS_TEXT_ROW + paragraph->leading;
        drawing_text(drawing, paragraph->class, paragraph->x, paragraph->y - 3, paragraph->anchor,
                     util_text_string(&row));
        string += size + strspn(string + size, " ");
    }
    util_text_release(&row);
}

// Each line that is not empty becomes a paragraph. `lines` may be NULL.
static void draw_paragraphs(struct drawing *drawing, struct paragraph *paragraph, const char *lines)
{
    struct util_text line = {0};
    while (lines != NULL && *lines != '\0') {
        const size_t size = strcspn(lines, "\n");
        if (size > 0) {
            util_text_clear(&line);
            util_text_bytes(&line, lines, size);
            paragraph->y += 3;
            draw_paragraph(drawing, paragraph, util_text_string(&line));
        }
        lines += size + strspn(lines + size, "\n");
    }
    util_text_release(&line);
}

double settings_draw_sentences(struct drawing *drawing, const char *class, double y,
                               const char *lines)
{
    struct paragraph paragraph = {.class = class,
                                  .y = y,
                                  .room = drawing->width / SENTENCE_FACTOR,
                                  .n_rows_max = SENTENCE_ROWS_MAX,
                                  .leading = 1};
    draw_paragraphs(drawing, &paragraph, lines);
    return paragraph.y;
}

double settings_draw_title(struct drawing *drawing, const struct settings_chart *chart)
{
    struct paragraph title = {.class = "strong result",
                              .room = drawing->width / TITLE_FACTOR,
                              .n_rows_max = SENTENCE_ROWS_MAX,
                              .leading = TITLE_LEADING};
    draw_paragraph(drawing, &title, chart->title);
    return settings_draw_sentences(drawing, "subtitle", title.y + 1, chart->subtitle);
}

double settings_draw_heading(struct drawing *drawing, const struct settings_column *column,
                             struct label_box area)
{
    struct paragraph title = {.class = "strong heading",
                              .anchor = DRAWING_MIDDLE,
                              .x = area.x + area.width / 2,
                              .y = area.y,
                              .room = area.width / HEADING_FACTOR,
                              .n_rows_max = HEADING_ROWS_MAX};
    draw_paragraph(drawing, &title, grid_axis_title(column->axis));
    struct paragraph name = {.class = "tick key",
                             .x = area.x + LEGEND_MARK,
                             .y = title.y + 2,
                             .room = area.width - LEGEND_MARK,
                             .n_rows_max = 2};
    for (uint32_t i = 0; column->has_legend && i < column->n_lines; i++) {
        const struct settings_line *line = &column->lines[i];
        char class[DRAWING_CLASS_SIZE];
        if (line->name != NULL) {
            drawing_marker(drawing, line->series, drawing_class(class, line->series, "mark"),
                           area.x + 5, name.y + SETTINGS_TEXT_ROW / 2, 8, NULL);
            draw_paragraph(drawing, &name, line->name);
        }
    }
    return name.y;
}

// --- below the column ----------------------------------------------------------------------------

static const char *value_text(const struct settings_column *column, uint32_t place,
                              char buffer[UTIL_UNITS_SIZE])
{
    return grid_value(column->axis, column->values[place], buffer);
}

// Draws a text in the first of the rows from `area.y` in which it meets none of the n boxes, below
// its value if the column's edges allow. It is left out if that takes more than `n_rows` rows.
static struct label_box draw_below(struct drawing *drawing, struct label_box area, double x,
                                   const struct label_box *boxes, uint32_t n, const char *text,
                                   uint32_t n_rows)
{
    const double width = fmin(drawing_text_width(text) + 5, area.width);
    struct label_box box = {fmax(area.x, fmin(x - width / 2, area.x + area.width - width)), area.y,
                            width, SETTINGS_TEXT_ROW - 1};
    for (uint32_t row = 0; row < n_rows; row++) {
        uint32_t i = 0;
        box.y = area.y + row * SETTINGS_TEXT_ROW;
        while (i < n && !labels_overlap(box, boxes[i])) {
            i++;
        }
        if (i == n) {
            struct paragraph words = {.class = "tick",
                                      .anchor = DRAWING_MIDDLE,
                                      .x = box.x + width / 2,
                                      .y = box.y,
                                      .room = width,
                                      .n_rows_max = 1};
            draw_paragraph(drawing, &words, text);
            return box;
        }
    }
    return (struct label_box){.y = area.y - SETTINGS_TEXT_ROW};
}

// Values that are too close alternate between rows. Their marks follow below all of them.
static double draw_values(struct drawing *drawing, const struct settings_column *column,
                          struct label_box area)
{
    struct label_box boxes[SETTINGS_VALUES_MAX + SETTINGS_MARKS_MAX] = {0};
    double end = area.y;
    uint32_t n = 0;
    for (uint32_t place = 0; place < column->n_values; place++, n++) {
        char buffer[UTIL_UNITS_SIZE];
        boxes[n] = draw_below(drawing, area, settings_place_x(column, area, place), boxes, n,
                              value_text(column, place, buffer),
                              column->axis->numeric ? VALUE_ROWS_MAX : SETTINGS_VALUES_MAX);
        end = fmax(end, boxes[n].y + SETTINGS_TEXT_ROW);
    }
    const bool is_staggered = end > area.y + SETTINGS_TEXT_ROW + 1;
    struct util_text text = {0};
    area.y = end;
    for (const struct settings_mark *mark = column->marks; mark < column->marks + column->n_marks;
         mark++, n++) {
        char buffer[UTIL_UNITS_SIZE];
        // Its position alone would not show to which of the crowded values a mark belongs.
        util_text_clear(&text);
        util_text_format(&text, "%s%s%s", mark->text, is_staggered ? ": " : "",
                         is_staggered ? value_text(column, mark->place, buffer) : "");
        boxes[n] = draw_below(drawing, area, settings_place_x(column, area, mark->place), boxes, n,
                              util_text_string(&text), SETTINGS_MARKS_MAX);
        end = fmax(end, boxes[n].y + SETTINGS_TEXT_ROW);
    }
    util_text_release(&text);
    return end;
}

// Appends why a value is ruled out, and on which line unless it is on all.
static void describe_objection(const struct settings_column *column, uint32_t place,
                               struct util_text *text)
{
    const char *separator = " (";
    for (uint32_t i = 0; i < column->n_lines; i++) {
        const struct settings_line *line = &column->lines[i];
        const char *objection = line->cells[place].objection;
        if (objection == NULL) {
            continue;
        }
        util_text_add(text, text->size == 0 ? objection : "");
        if (!settings_is_ruled_out(column, place) && line->name != NULL) {
            util_text_format(text, "%s%s", separator, line->name);
            separator = "; ";
        }
    }
    util_text_add(text, separator[0] == ';' ? ")" : "");
}

// If all values share an objection, another setting may be to blame.
static void name_range(const struct settings_column *column, uint32_t first, uint32_t last,
                       struct util_text *text)
{
    char buffer[UTIL_UNITS_SIZE];
    if (last - first + 1 == column->n_values) {
        util_text_add(text, "With any of these values");
        return;
    }
    util_text_format(text, "Not %s", value_text(column, first, buffer));
    if (last > first) {
        util_text_format(text, last > first + 1 ? " to %s" : " or %s",
                         value_text(column, last, buffer));
    }
}

// Neighbours with the same objection share its sentence.
void settings_list_objections(const struct settings_column *column, const char *separator,
                              struct util_text *text)
{
    struct util_text texts[SETTINGS_VALUES_MAX + 1] = {0};
    for (uint32_t place = 0; place < column->n_values; place++) {
        describe_objection(column, place, &texts[place]);
    }
    for (uint32_t place = 0, first = 0; place < column->n_values; place++) {
        const char *objection = util_text_string(&texts[place]);
        if (strcmp(objection, util_text_string(&texts[place + 1])) == 0) {
            continue;
        }
        if (objection[0] != '\0') {
            util_text_add(text, separator);
            name_range(column, first, place, text);
            util_text_format(text, ": %s.", objection);
        }
        first = place + 1;
    }
    for (uint32_t place = 0; place <= column->n_values; place++) {
        util_text_release(&texts[place]);
    }
}

double settings_draw_footing(struct drawing *drawing, const struct settings_column *column,
                             struct label_box area)
{
    const double top = draw_values(drawing, column, area) + 3;
    struct util_text words = {0};
    struct paragraph paragraph = {.class = "tick objection",
                                  .x = area.x + 4,
                                  .y = top,
                                  .room = area.width - 8,
                                  .n_rows_max = OBJECTION_ROWS_MAX};
    struct util_text objections = {0};
    settings_list_objections(column, "\n", &objections);
    // The shade lies behind the words, whose height is known only once they are drawn.
    draw_paragraphs(&(struct drawing){.text = &words}, &paragraph, util_text_string(&objections));
    util_text_release(&objections);
    if (words.size > 0) {
        paragraph.y += 4;
        drawing_box(drawing, "shade", area.x, top, area.width, paragraph.y - top, NULL);
        util_text_bytes(drawing->text, words.data, words.size);
    }
    util_text_release(&words);
    return paragraph.y;
}
