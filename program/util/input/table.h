// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the named columns of a table as people save it: with commas, semicolons, tabs or bars
// between the cells, and with titles or empty rows above its header. It allocates nothing, and
// takes the text in any pieces, so the loader and the importers both use it.
#ifndef RECOUP_UTIL_INPUT_TABLE_H
#define RECOUP_UTIL_INPUT_TABLE_H

#include <stdint.h>

#include "util/input/csv.h"

#define UTIL_TABLE_NAMES_MAX 8u
#define UTIL_TABLE_HEAD_BYTES ((size_t)1 << 20) // within which the header must end
#define UTIL_CELL_SIZE 1024u
#define UTIL_NO_COLUMN UINT32_MAX

struct util_cell {
    char text[UTIL_CELL_SIZE]; // "" if the table has no such column
    size_t offset;             // in its row
};

// The caller sets the first two members and zeroes the rest.
struct util_input_table {
    const char *const *names; // of the columns to read; the header is the row with the first
    uint32_t n_names;

    uint32_t columns[UTIL_TABLE_NAMES_MAX]; // of each name, or UTIL_NO_COLUMN
    uint32_t n_columns;
    char separator; // '\0': the table has one column

    uint64_t line, next_line; // on which the last row and the next one begin
    struct util_cell cells[UTIL_TABLE_NAMES_MAX];
    struct util_csv_row row; // a cursor before the first cell of the last row

    char problem[200];     // after a failure
    size_t problem_offset; // in the row at `line`
};

// Finds the header in the first `size` bytes of a table, and returns the offset of the next row.
// Returns 0 if there is none. `problem` then continues a sentence about the file: "has no column".
size_t util_table_read_header(struct util_input_table *table, const char *text, size_t size);

enum util_row {
    UTIL_ROW_READ,
    UTIL_ROW_EMPTY,   // it has only separators and blanks
    UTIL_ROW_PARTIAL, // call again with more text
    UTIL_ROW_WRONG    // `problem` says why
};

// Reads the row at the start of `text`, and sets the bytes that it takes. `is_all`: the table ends
// with this text.
enum util_row util_table_read_row(struct util_input_table *table, const char *text, size_t size,
                                  bool is_all, size_t *used);

#endif
