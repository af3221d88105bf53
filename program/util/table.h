// SPDX-License-Identifier: GPL-3.0-or-later
//
// A table for the terminal. Each column is as wide as its widest cell, columns are two spaces
// apart, and no line ends in a space. Cells may contain UTF-8 and colour sequences.
#ifndef RECOUP_UTIL_TABLE_H
#define RECOUP_UTIL_TABLE_H

#include "util/text.h"

#define UTIL_TABLE_COLUMNS_MAX 32u

struct util_table {
    const char *alignment;
    struct util_text cells; // row by row, each terminated by a zero
    uint32_t widths[UTIL_TABLE_COLUMNS_MAX];
    uint32_t column; // of the next cell
};

// Starts an empty table. `alignment` is borrowed and has 'l' or 'r' for each column: "lrr".
void util_table_init(struct util_table *table, const char *alignment);
// Adds a copy of `cell`. A new row begins after the last column.
void util_table_add(struct util_table *table, const char *cell);
// Adds a cell formatted as by printf.
void util_table_format(struct util_table *table, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
// Fills the rest of an incomplete row with empty cells.
void util_table_end_row(struct util_table *table);
// Appends the table to `out`, indented by `indent` spaces, and releases the table.
void util_table_finish(struct util_table *table, uint32_t indent, struct util_text *out);

#endif
