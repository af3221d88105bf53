// SPDX-License-Identifier: GPL-3.0-or-later
//
// Cells, column names and numbers of CSV files as spreadsheets and other programs save them.
#ifndef RECOUP_UTIL_INPUT_CSV_H
#define RECOUP_UTIL_INPUT_CSV_H

#include <stdbool.h>
#include <stddef.h>

#define UTIL_CSV_SEPARATORS ",;\t|" // in the order in which to try them

// A cursor over the cells of one row. The caller sets the first three members and zeroes the rest.
struct util_csv_row {
    const char *text; // the row ends at its first line feed outside quotes
    size_t size;
    char separator; // '\0' if the row is one cell
    size_t at;       // after the last cell: behind the line feed, or size + 1 without one
    size_t from;     // the offset of the last cell read
    bool open_quote; // that cell has a quote that does not end
    bool end;
};

// Copies the next cell without its quotes and surrounding blanks. As in RFC 4180, a quote opens
// only at the start of a cell. Sets `*is_truncated` if the cell needs more than `capacity`
// bytes. Returns false after the last cell.
bool util_csv_next(struct util_csv_row *row, char *cell, size_t capacity, bool *is_truncated);
// Whether two column names differ only in case and punctuation, as "Run (ms)" and "run_ms" do.
bool util_csv_same_name(const char *a, const char *b);

// Returns the decimal mark that a number reveals, '.' or ',', or '\0' if it reveals none.
int util_csv_decimal_mark(const char *number);
// Whether the number's only mark may separate thousands or decimals. `decimal_mark` is the one that
// other numbers of the table reveal, or '\0'.
bool util_csv_is_ambiguous(const char *number, char separator, int decimal_mark);
// Rewrites a number in place as "1234.5", and keeps what follows it, such as a unit.
void util_csv_normalize_number(char *number, int decimal_mark);

#endif
