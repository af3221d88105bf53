// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a sweep on a terminal.
#include <string.h>

#include "results/recommend/tables.h"

#define GAP 2u // between columns
#define SPACED_TABLES_MAX 5u

// Tables with the same kind of columns get the same widths, so that they read as one.
static void align_columns(struct sweep_tables *tables)
{
    for (uint32_t i = 0; i < tables->n; i++) {
        struct util_table *cells = &tables->tables[i].cells;
        for (uint32_t k = 0; k < tables->n; k++) {
            const struct util_table *other = &tables->tables[k].cells;
            for (uint32_t c = 0;
                 strcmp(cells->alignment, other->alignment) == 0 && cells->alignment[c] != '\0';
                 c++) {
                cells->widths[c] =
                    other->widths[c] > cells->widths[c] ? other->widths[c] : cells->widths[c];
            }
        }
    }
}

static void print_sides(struct sweep_table *table, struct results_page *page)
{
    uint32_t *widths = table->cells.widths;
    results_text_repeat(page->text, " ", widths[0]);
    for (uint32_t side = 0; side < 2; side++) {
        uint32_t first = 1 + side * SWEEP_TABLE_SIDE_COLUMNS;
        uint32_t needed = results_columns_of(table->sides[side]) + GAP;
        uint32_t width = 0;
        for (uint32_t c = first; c < first + SWEEP_TABLE_SIDE_COLUMNS; c++) {
            width += GAP + widths[c];
        }
        widths[first] += needed > width ? needed - width : 0;
        results_page_right(page, table->sides[side], needed > width ? needed : width);
    }
    results_page_line(page);
}

static void print_cells(struct util_table *cells, struct results_page *page)
{
    struct results_text lines = {0};
    util_table_finish(cells, 0, &lines);
    char *rows = lines.size > 0 ? memchr(lines.data, '\n', lines.size) : NULL;
    if (rows != NULL) {
        *rows = '\0';
        results_page_color(page, RESULTS_BOLD, lines.data);
        *rows = '\n';
        results_text_bytes(page->text, rows, lines.size - (size_t)(rows - lines.data));
    }
    results_text_release(&lines);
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
