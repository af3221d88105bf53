// SPDX-License-Identifier: GPL-3.0-or-later
//
// One column of a table, for a trace. What the whole column shows decides how its cells are read:
// the decimal mark, the order of day and month, and which rows are totals.
#ifndef RECOUP_LOADER_TRACES_TABLE_H
#define RECOUP_LOADER_TRACES_TABLE_H

#include "loader/loader.h"
#include "util/input/table.h"

struct scenario_table {
    const struct scenario_file *file;
    const char *name;
    struct util_input_table reader;
    size_t at;        // the offset of the next row
    int decimal;      // '.' or ',' as its numbers show it; '\0': none does
    uint32_t *filled; // for each column, in how many rows it holds something
    uint32_t rows;    // that are not empty
    unsigned excluded_orders; // of its dates
    bool has_only_hours; // every cell is like 2027013114
};

struct scenario_cell {
    char *text; // without quotes and blanks around it; valid until the next row
    bool alone; // no other row is like it: named as a total, or lacking what all others have
    struct scenario_place place;
};

// Finds the column called `name`, and looks over it. False after an error; one of the whole file is
// reported at `node`.
bool scenario_table_open(struct scenario_loader *loader, struct scenario_table *table,
                         const struct scenario_file *file, const struct scenario_node *node,
                         const char *path, const char *name);

// What stands in one row.
enum scenario_row {
    SCENARIO_ROW_END,
    SCENARIO_ROW_VALUE,
    SCENARIO_ROW_TOTAL, // it is called so, and lacks cells that other rows have
    SCENARIO_ROW_DOUBT, // one of both: a total if its value is one
    SCENARIO_ROW_WRONG  // reported
};
// Reads the next row that is not empty.
enum scenario_row scenario_table_row(struct scenario_loader *loader, struct scenario_table *table,
                                     struct scenario_cell *cell);
// Whether the last row has a date and its time of day in two columns, of which one is read.
bool scenario_table_splits_time(const struct scenario_table *table);

// The number in a cell as "1234.5", with what stands behind it: decimal comma and thousands are
// gone. False after an error: the number may mean two things.
bool scenario_table_number(struct scenario_loader *loader, const struct scenario_table *table,
                           struct scenario_cell *cell);

#endif
