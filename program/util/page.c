// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/page.h"

#include <string.h>

#define PAGE_BAR_MAX 80u

void util_page_init(struct util_page *page, struct util_text *text, const struct util_style *style)
{
    page->text = text;
    page->style = *style;
    if (page->style.width < UTIL_PAGE_WIDTH_MIN) {
        page->style.width = UTIL_PAGE_WIDTH_MIN;
    }
    if (page->style.width > UTIL_PAGE_WIDTH_MAX) {
        page->style.width = UTIL_PAGE_WIDTH_MAX;
    }
}

static const char *color_code(enum util_color color)
{
    switch (color) {
    case UTIL_PLAIN:
        return "";
    case UTIL_BOLD:
        return "\033[1m";
    case UTIL_DIM:
        return "\033[2m";
    case UTIL_RED:
        return "\033[31m";
    case UTIL_GREEN:
        return "\033[32m";
    case UTIL_YELLOW:
        return "\033[33m";
    case UTIL_CYAN:
        return "\033[36m";
    }
    return "";
}

static void color_start(struct util_page *page, enum util_color color)
{
    if (page->style.color && color != UTIL_PLAIN) {
        util_text_add(page->text, color_code(color));
    }
}

static void color_end(struct util_page *page, enum util_color color)
{
    if (page->style.color && color != UTIL_PLAIN) {
        util_text_add(page->text, "\033[0m");
    }
}

void util_page_color(struct util_page *page, enum util_color color, const char *text)
{
    color_start(page, color);
    util_text_add(page->text, text);
    color_end(page, color);
}

static uint32_t columns_of_bytes(const char *text, size_t size)
{
    uint32_t columns = 0;

    for (size_t i = 0; i < size; i++) {
        columns += ((unsigned char)text[i] & 0xc0) != 0x80;
    }
    return columns;
}

uint32_t util_columns_of(const char *text)
{
    return columns_of_bytes(text, strlen(text));
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static bool is_plus_minus(const char *word)
{
    return strncmp(word, "\xc2\xb1 ", 3) == 0 || strncmp(word, "+/- ", 4) == 0;
}

// True when a line must not end here: a number stays with its unit or noun, the two parts of a
// duration stay together, and no line begins with the dot between two facts.
static bool keeps_together(const char *words, size_t size, const char *next)
{
    bool letter = (*next >= 'a' && *next <= 'z') || (*next >= 'A' && *next <= 'Z');
    bool large_unit = (size == 3 && memcmp(words, "min", 3) == 0) ||
                      (size == 1 && (words[0] == 'h' || words[0] == 'd'));

    if (strncmp(next, "\xc2\xb7 ", 3) == 0 || is_plus_minus(words) || is_plus_minus(next)) {
        return true;
    }
    if (large_unit) {
        return is_digit(*next);
    }
    return size > 0 && is_digit(words[size - 1]) && (letter || *next == '%');
}

// Bytes of the words at the start of `words` that stay on one line.
static size_t unbroken(const char *words)
{
    size_t size = strcspn(words, " ");
    size_t start = 0;

    while (words[size] == ' ' && keeps_together(words + start, size - start, words + size + 1)) {
        start = size + 1;
        size = start + strcspn(words + start, " ");
    }
    return size;
}

void util_page_wrap(struct util_page *page, const char *label, uint32_t indent,
                    enum util_color color, const char *words)
{
    uint32_t column = indent;
    bool first = true;

    util_page_left(page, label, indent);
    color_start(page, color);
    while (*words != '\0') {
        size_t size = unbroken(words);
        uint32_t columns = columns_of_bytes(words, size);

        if (!first && column + 1 + columns > page->style.width) {
            color_end(page, color);
            util_text_char(page->text, '\n');
            util_text_repeat(page->text, " ", indent);
            color_start(page, color);
            column = indent;
        } else if (!first) {
            util_text_char(page->text, ' ');
            column++;
        }
        util_text_bytes(page->text, words, size);
        column += columns;
        first = false;
        words += size + (words[size] == ' ' ? 1 : 0);
    }
    color_end(page, color);
    util_text_char(page->text, '\n');
}

void util_page_lines(struct util_page *page, const char *lines)
{
    struct util_text line;

    util_text_init(&line);
    while (*lines != '\0') {
        size_t size = strcspn(lines, "\n");
        size_t blanks = strspn(lines, " ");
        // A line that is all indentation has no word to stand under.
        uint32_t indent = blanks < size && blanks < page->style.width / 2 ? (uint32_t)blanks : 0;

        util_text_clear(&line);
        util_text_bytes(&line, lines + indent, size - indent);
        util_page_wrap(page, "", indent, UTIL_PLAIN, util_text_string(&line));
        lines += size + (lines[size] == '\n' ? 1 : 0);
    }
    util_text_release(&line);
}

// Bytes of the first `columns` code points.
static size_t bytes_of_columns(const char *text, uint32_t columns)
{
    size_t i = 0;

    for (uint32_t n = 0; text[i] != '\0'; i++) {
        n += ((unsigned char)text[i] & 0xc0) != 0x80;
        if (n > columns) {
            break;
        }
    }
    return i;
}

void util_page_left(struct util_page *page, const char *text, uint32_t columns)
{
    uint32_t has = util_columns_of(text);

    if (has <= columns) {
        util_text_add(page->text, text);
        util_text_repeat(page->text, " ", columns - has);
    } else if (columns > 0) {
        util_text_bytes(page->text, text, bytes_of_columns(text, columns - 1));
        util_text_add(page->text, page->style.utf8 ? "\xe2\x80\xa6" : "~");
    }
}

void util_page_right(struct util_page *page, const char *text, uint32_t columns)
{
    uint32_t has = util_columns_of(text);
    size_t size = page->text->size;

    if (has < columns) {
        util_text_repeat(page->text, " ", columns - has);
    } else if (size > 0 && strchr(" \n", page->text->data[size - 1]) == NULL) {
        util_text_char(page->text, ' '); // two figures must not read as one
    }
    util_text_add(page->text, text);
}

// value / largest in units of 1 / steps, rounded, at least 1 for a value above 0.
static uint32_t bar_steps(uint64_t value, uint64_t largest, uint32_t steps)
{
    bool some = value > 0;
    uint64_t filled;

    while (largest > UINT64_MAX / 2 / (8 * PAGE_BAR_MAX)) {
        largest >>= 1;
        value >>= 1;
    }
    if (!some || largest == 0 || steps == 0) {
        return 0;
    }
    filled = (value * steps + largest / 2) / largest;
    return filled == 0 ? 1 : filled > steps ? steps : (uint32_t)filled;
}

void util_page_bar(struct util_page *page, uint64_t value, uint64_t largest, uint32_t columns,
                   enum util_color color)
{
    // Left eighths of a block, U+258F (one eighth) to U+2588 (full).
    static const char *const eighths[] = {"",
                                          "\xe2\x96\x8f",
                                          "\xe2\x96\x8e",
                                          "\xe2\x96\x8d",
                                          "\xe2\x96\x8c",
                                          "\xe2\x96\x8b",
                                          "\xe2\x96\x8a",
                                          "\xe2\x96\x89",
                                          "\xe2\x96\x88"};
    uint32_t room = columns > PAGE_BAR_MAX ? PAGE_BAR_MAX : columns;
    uint32_t per_column = page->style.utf8 ? 8 : 1;
    uint32_t steps = bar_steps(value, largest, room * per_column);
    uint32_t full = steps / per_column;
    uint32_t part = steps % per_column;

    if (steps > 0) {
        color_start(page, color);
        util_text_repeat(page->text, page->style.utf8 ? eighths[8] : "#", full);
        util_text_add(page->text, eighths[part]);
        color_end(page, color);
    }
    util_text_repeat(page->text, " ", columns - full - (part > 0 ? 1 : 0));
}

void util_page_line(struct util_page *page)
{
    struct util_text *text = page->text;

    while (text->size > 0 && text->data[text->size - 1] == ' ') {
        text->size--;
    }
    util_text_char(text, '\n');
}

void util_page_paragraph(struct util_page *page, const char *label, uint32_t indent,
                         enum util_color color, struct util_text *words)
{
    util_page_wrap(page, label, indent, color, util_text_string(words));
    util_text_release(words);
}
