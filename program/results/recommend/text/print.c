// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a sweep on a terminal.
#include <string.h>

#include "results/recommend/text/parts.h"
#include "sim/assert.h"

#define GAP 2u    // between columns
#define WIDTH 80u // that tables may use even on a narrower terminal
#define COMMAND_LEAD ", run: "

// The width of a side, which its title may increase.
static uint32_t fit_side(struct sweep_table *table, uint32_t side)
{
    uint32_t *widths = table->cells.widths;
    uint32_t first = 1 + side * SWEEP_TABLE_SIDE_COLUMNS;
    uint32_t needed = results_columns_of(table->sides[side]) + GAP;
    uint32_t width = 0;
    for (uint32_t c = first; c < first + SWEEP_TABLE_SIDE_COLUMNS; c++) {
        width += GAP + widths[c];
    }
    widths[first] += needed > width ? needed - width : 0;
    return needed > width ? needed : width;
}

// Tables with the same kind of columns get the same widths, so that they read as one.
static void align_columns(struct sweep_tables *tables)
{
    for (uint32_t i = 0; i < tables->n; i++) {
        for (uint32_t side = 0; tables->tables[i].kind == SWEEP_TABLE_SIDES && side < 2; side++) {
            (void)fit_side(&tables->tables[i], side);
        }
    }
    for (uint32_t i = 0; i < tables->n; i++) {
        struct util_table *cells = &tables->tables[i].cells;
        for (uint32_t k = 0; k < tables->n; k++) {
            const struct util_table *other = &tables->tables[k].cells;
            for (uint32_t c = 0;
                 tables->tables[i].kind == tables->tables[k].kind &&
                 tables->tables[i].kind != SWEEP_TABLE_GRID &&
                 (tables->tables[i].condition == SURVEY_NONE) ==
                     (tables->tables[k].condition == SURVEY_NONE) &&
                 strcmp(cells->alignment, other->alignment) == 0 && cells->alignment[c] != '\0';
                 c++) {
                cells->widths[c] =
                    other->widths[c] > cells->widths[c] ? other->widths[c] : cells->widths[c];
            }
        }
    }
}

uint32_t table_find_excess(const struct sweep_table *table, const struct results_style *style)
{
    uint32_t limit = style->width > WIDTH ? style->width : WIDTH;
    uint32_t width = 0;
    for (uint32_t c = 0; table->alignment[c] != '\0'; c++) {
        width += (c > 0 ? GAP : 0) + table->cells.widths[c];
    }
    return width > limit ? width - limit : 0;
}

bool sweep_tables_find_wide(struct sweep_tables *tables, const struct results_style *style,
                            bool is_wide[SWEEP_TABLE_KINDS])
{
    bool is_new = false;
    align_columns(tables);
    for (uint32_t i = 0; i < tables->n; i++) {
        struct sweep_table *table = &tables->tables[i];
        if (!is_wide[table->kind] && table_find_excess(table, style) > 0) {
            is_new = is_wide[table->kind] = true;
        }
    }
    return is_new;
}

static void print_sides(struct sweep_table *table, struct results_page *page)
{
    results_text_repeat(page->text, " ", table->cells.widths[0]);
    for (uint32_t side = 0; side < 2; side++) {
        results_page_right(page, table->sides[side], fit_side(table, side));
    }
    results_page_line(page);
}

// Where a heading can be broken into two lines: after the '.' or '-' nearest to its middle; or 0.
static size_t find_break(const char *heading)
{
    size_t size = strlen(heading);
    size_t best = 0;
    for (size_t at = 1; at < size; at++) {
        size_t longer = at > size - at ? at : size - at;
        if (strchr(".-", heading[at - 1]) != NULL &&
            longer < (best > size - best ? best : size - best)) {
            best = at;
        }
    }
    return best;
}

// The widest value of a column, below its heading.
static uint32_t measure_values(const struct util_table *cells, size_t column)
{
    size_t n = strlen(cells->alignment);
    uint32_t width = 0;
    if (n == 0) {
        return 0;
    }
    for (size_t at = 0, i = 0; at < cells->cells.size; at += strlen(cells->cells.data + at) + 1) {
        uint32_t own = i >= n && i % n == column ? results_columns_of(cells->cells.data + at) : 0;
        width = own > width ? own : width;
        i++;
    }
    return width;
}

// Narrows the columns of labels until the table fits. Of several, the headings are broken first, at
// `breaks`. The last one has the marks, and its labels may take a line of their own.
static void narrow_labels(struct sweep_table *table, const struct results_style *style,
                          size_t breaks[UTIL_TABLE_COLUMNS_MAX])
{
    size_t last = strspn(table->alignment, "l") - 1;
    uint32_t *widths = table->cells.widths;
    const char *headings[UTIL_TABLE_COLUMNS_MAX] = {table->cells.cells.data};
    for (size_t c = 1; c <= last; c++) {
        headings[c] = headings[c - 1] + strlen(headings[c - 1]) + 1;
    }
    const bool must_break = last > 0;
    for (size_t c = 0; c <= last; c++) {
        uint32_t excess = table_find_excess(table, style);
        uint32_t whole = results_columns_of(headings[c]);
        uint32_t at = must_break ? (uint32_t)find_break(headings[c]) : 0;
        uint32_t least = at == 0 ? whole : at > whole - at ? at : whole - at;
        uint32_t wanted = c < last             ? measure_values(&table->cells, c)
                          : widths[c] > excess ? widths[c] - excess
                                               : 0;
        if (excess > 0 && (must_break || c == last)) {
            widths[c] = wanted > least ? wanted : least;
            breaks[c] = widths[c] < whole ? at : 0;
        }
    }
}

static void print_broken_headings(const struct util_table *cells, const size_t *breaks,
                                  struct results_page *page)
{
    struct results_text line = {0};
    const char *heading = cells->cells.data;
    for (uint32_t c = 0, start = 0; cells->alignment[c] == 'l'; start += cells->widths[c++] + GAP) {
        if (breaks[c] > 0) {
            results_text_repeat(&line, " ", start - line.size);
            results_text_bytes(&line, heading, breaks[c]);
        }
        heading += strlen(heading) + 1;
    }
    if (line.size > 0) {
        results_page_color(page, RESULTS_BOLD, results_text_string(&line));
        results_page_line(page);
    }
    results_text_release(&line);
}

// A long unit extends to the left, where the column of the failed runs has none.
static void print_units(const struct sweep_table *table, struct results_page *page)
{
    struct results_text line = {0};
    for (uint32_t c = 0, end = 0; table->alignment[c] != '\0'; c++) {
        end += (c > 0 ? GAP : 0) + table->cells.widths[c];
        if (table->units[c] != NULL) {
            size_t used = line.size + results_columns_of(table->units[c]);
            results_text_repeat(&line, " ", used < end ? end - used : 1);
            results_text_add(&line, table->units[c]);
        }
    }
    if (line.size > 0) {
        results_page_color(page, RESULTS_BOLD, results_text_string(&line));
        results_page_line(page);
    }
    results_text_release(&line);
}

// A label that is wider than its column ends its line, and the row continues on the next.
static void print_cells(const struct sweep_table *table, const size_t *breaks,
                        struct results_page *page)
{
    const struct util_table *cells = &table->cells;
    size_t n = strlen(cells->alignment);
    struct results_text line = {0};
    uint32_t end = 0; // of the current column
    SIM_ALWAYS(n > 0);
    for (size_t at = 0, i = 0; at < cells->cells.size; at += strlen(cells->cells.data + at) + 1) {
        const char *cell = cells->cells.data + at + (i < n ? breaks[i] : 0);
        uint32_t c = (uint32_t)(i++ % n);
        uint32_t start = c > 0 ? end + GAP : 0;
        uint32_t used = results_columns_of(results_text_string(&line));
        end = start + cells->widths[c];
        start = cells->alignment[c] == 'r' ? end - results_columns_of(cell) : start;
        if (c > 0 && used >= start) {
            results_text_format(page->text, "%s\n", results_text_string(&line));
            results_text_clear(&line);
            used = 0;
        }
        results_text_repeat(&line, " ", start - used);
        results_text_add(&line, cell);
        if (c == n - 1) {
            while (line.size > 0 && line.data[line.size - 1] == ' ') {
                line.data[--line.size] = '\0';
            }
            results_page_color(page, i == n ? RESULTS_BOLD : RESULTS_PLAIN,
                               results_text_string(&line));
            results_page_line(page);
            results_text_clear(&line);
        }
        if (i == n) {
            print_units(table, page);
        }
    }
    results_text_release(&line);
}

static void print_paragraphs(const char *bullet, const char *lines, struct results_page *page)
{
    for (; *lines != '\0'; lines = strchr(lines, '\n') + 1) {
        const char *end = strchr(lines, '\n');
        const char *lead = strstr(lines, COMMAND_LEAD);
        const char *command = lead != NULL && lead < end ? lead + strlen(COMMAND_LEAD) : NULL;
        struct results_text line = {0};
        results_text_bytes(&line, lines, (size_t)((command != NULL ? command - 1 : end) - lines));
        results_page_paragraph(page, bullet, *bullet != '\0' ? 2 : 0, RESULTS_PLAIN, &line);
        if (command != NULL) {
            results_text_format(page->text, "  %.*s\n", (int)(end - command), command);
        }
    }
}

void table_print_lines(const char *bullet, const char *lines, struct results_page *page)
{
    if (*lines != '\0' && page->text->size > 0) {
        results_page_line(page);
    }
    print_paragraphs(bullet, lines, page);
}

void sweep_tables_print(struct sweep_tables *tables, struct results_page *page)
{
    align_columns(tables);
    for (uint32_t i = 0; i < tables->n; i++) {
        struct sweep_table *table = &tables->tables[i];
        size_t breaks[UTIL_TABLE_COLUMNS_MAX] = {0};
        results_page_line(page);
        if (table->caption.size > 0) {
            results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&table->caption));
        }
        if (table->others.size > 0) {
            results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&table->others));
        }
        if (table->cells.cells.size > 0) {
            narrow_labels(table, &page->style, breaks);
            print_broken_headings(&table->cells, breaks, page);
        }
        if (table->sides[0][0] != '\0' || table->sides[1][0] != '\0') {
            print_sides(table, page);
        }
        print_cells(table, breaks, page);
        if (table->notes.size > 0) {
            results_page_wrap(page, "", 2, RESULTS_DIM, results_text_string(&table->notes));
        }
        print_paragraphs("", results_text_string(&table->lines), page);
    }
}
