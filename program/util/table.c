// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/table.h"

#include <string.h>

#include "sim/assert.h"

#define COLUMN_GAP 2u

// Counts code points. Colour sequences, ESC [ ... m, take no space.
static uint32_t cell_width(const char *cell)
{
    uint32_t width = 0;

    while (*cell != '\0') {
        if (*cell == '\x1b') {
            cell += 1 + strspn(cell + 1, "[0123456789;");
            cell += *cell == 'm';
        } else {
            width += ((unsigned char)*cell++ & 0xc0) != 0x80;
        }
    }
    return width;
}

void util_table_init(struct util_table *table, const char *alignment)
{
    SIM_ASSERT(alignment[0] != '\0' && strlen(alignment) <= UTIL_TABLE_COLUMNS_MAX);
    *table = (struct util_table){.alignment = alignment};
}

void util_table_format(struct util_table *table, const char *format, ...)
{
    size_t start = table->cells.size;
    va_list arguments;
    uint32_t width;

    va_start(arguments, format);
    util_text_arguments(&table->cells, format, arguments);
    va_end(arguments);
    util_text_char(&table->cells, '\0');
    width = cell_width(table->cells.data + start);
    if (width > table->widths[table->column]) {
        table->widths[table->column] = width;
    }
    table->column = table->alignment[table->column + 1] == '\0' ? 0 : table->column + 1;
}

void util_table_add(struct util_table *table, const char *cell)
{
    util_table_format(table, "%s", cell);
}

void util_table_end_row(struct util_table *table)
{
    while (table->column != 0) {
        util_table_add(table, "");
    }
}

// Prints the row whose first cell is at `offset` and returns the offset of the next row.
static size_t print_row(const struct util_table *table, size_t offset, size_t spaces,
                        struct util_text *out)
{
    for (uint32_t column = 0; table->alignment[column] != '\0'; column++) {
        const char *cell = table->cells.data + offset;
        uint32_t padding = table->widths[column] - cell_width(cell);
        bool right = table->alignment[column] == 'r';

        spaces += right ? padding : 0;
        if (*cell != '\0') {
            util_text_repeat(out, " ", spaces);
            util_text_add(out, cell);
            spaces = 0;
        }
        spaces += COLUMN_GAP + (right ? 0 : padding);
        offset += strlen(cell) + 1;
    }
    // A cell can end in spaces to line up with others that end in a mark.
    while (out->size > 0 && out->data[out->size - 1] == ' ') {
        out->size--;
    }
    util_text_char(out, '\n');
    return offset;
}

void util_table_finish(struct util_table *table, uint32_t indent, struct util_text *out)
{
    util_table_end_row(table);
    for (size_t offset = 0; offset < table->cells.size;) {
        offset = print_row(table, offset, indent, out);
    }
    util_text_release(&table->cells);
}
