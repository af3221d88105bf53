// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a sweep on a terminal.
#include <string.h>

#include "results/recommend/table_parts.h"

#define GAP 2u // between columns
#define WIDTH 80u // that tables may use even on a narrower terminal
#define SPACED_TABLES_MAX 5u

// Tables with the same kind of columns get the same widths, so that they read as one.
static void align_columns(struct sweep_tables *tables)
{
    for (uint32_t i = 0; i < tables->n; i++) {
        struct util_table *cells = &tables->tables[i].cells;
        for (uint32_t k = 0; k < tables->n; k++) {
            const struct util_table *other = &tables->tables[k].cells;
            for (uint32_t c = 0;
                 tables->tables[i].kind == tables->tables[k].kind &&
                 strcmp(cells->alignment, other->alignment) == 0 && cells->alignment[c] != '\0';
                 c++) {
                cells->widths[c] =
                    other->widths[c] > cells->widths[c] ? other->widths[c] : cells->widths[c];
            }
        }
    }
}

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

// The columns by which a table exceeds the terminal.
static uint32_t find_excess(struct sweep_table *table, const struct results_style *style)
{
    uint32_t limit = style->width > WIDTH ? style->width : WIDTH;
    uint32_t width = 0;
    for (uint32_t side = 0; table->kind == SWEEP_TABLE_SIDES && side < 2; side++) {
        (void)fit_side(table, side);
    }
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
        if (!is_wide[table->kind] && find_excess(table, style) > 0) {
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

// Narrows the last column of labels until the table fits, but not below its heading.
static void narrow_labels(struct sweep_table *table, const struct results_style *style)
{
    size_t last = strspn(table->alignment, "l") - 1;
    const char *heading = table->cells.cells.data;
    for (size_t c = 0; c < last; c++) {
        heading += strlen(heading) + 1;
    }
    uint32_t spare = table->cells.widths[last] - results_columns_of(heading);
    uint32_t excess = find_excess(table, style);
    table->cells.widths[last] -= excess < spare ? excess : spare;
}

// A label that is wider than its column ends its line, and the row continues on the next.
static void print_cells(const struct util_table *cells, struct results_page *page)
{
    size_t n = strlen(cells->alignment);
    struct results_text line = {0};
    uint32_t end = 0; // of the current column
    for (size_t at = 0, i = 0; at < cells->cells.size; at += strlen(cells->cells.data + at) + 1) {
        const char *cell = cells->cells.data + at;
        uint32_t c = (uint32_t)(i++ % n);
        uint32_t start = c > 0 ? end + GAP : 0;
        uint32_t used = results_columns_of(results_text_string(&line));
        end = start + cells->widths[c];
        start = cells->alignment[c] == 'r' ? end - results_columns_of(cell) : start;
        if (c > 0 && used + GAP > start) {
            results_text_format(page->text, "%s\n", results_text_string(&line));
            results_text_clear(&line);
            used = 0;
        }
        results_text_repeat(&line, " ", start - used);
        results_text_add(&line, cell);
        if (c == n - 1) {
            results_page_color(page, i == n ? RESULTS_BOLD : RESULTS_PLAIN,
                               results_text_string(&line));
            results_page_line(page);
            results_text_clear(&line);
        }
    }
    results_text_release(&line);
}

void sweep_tables_print(struct sweep_tables *tables, struct results_page *page)
{
    // A screen has no room for empty lines between all the tables of a default sweep.
    bool is_spaced = tables->n <= SPACED_TABLES_MAX;
    align_columns(tables);
    for (uint32_t i = 0; i < tables->n; i++) {
        struct sweep_table *table = &tables->tables[i];
        bool has_sides = table->sides[0][0] != '\0' || table->sides[1][0] != '\0';
        const char *notes = results_text_string(&table->notes);
        if (table->caption.size > 0 || is_spaced) {
            results_page_line(page);
        }
        if (table->caption.size > 0) {
            results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&table->caption));
        }
        narrow_labels(table, &page->style);
        if (has_sides) {
            print_sides(table, page);
        }
        print_cells(&table->cells, page);
        // Adjacent tables share a note that they both have.
        if (table->notes.size > 0 && (is_spaced || i + 1 == tables->n ||
                                      strcmp(notes, results_text_string(&table[1].notes)) != 0)) {
            results_page_wrap(page, "", 2, RESULTS_DIM, notes);
        }
    }
}
