// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tables as people save them: commas, semicolons, tabs or bars between the cells, a title above the
// header, empty rows, totals below, decimal commas. What a table shows by itself is read; what is
// ambiguous is refused with its cause.
#ifndef RECOUP_SCENARIOS_LOADER_TABLE_H
#define RECOUP_SCENARIOS_LOADER_TABLE_H

#include "scenarios/loader/loader.h"

#define SCENARIO_CELL_BYTES 128u

// One column of a table.
struct scenario_table {
    const struct scenario_file *file;
    char separator;   // of the cells; '\0': each line is one cell
    const char *name; // of the column that is read
    uint32_t header;  // line of the names
    uint32_t n_columns;
    uint32_t column;  // index of the one that is read
    int decimal;      // '.' or ',' as its numbers show it; '\0': none does
    uint32_t *filled; // for each column, in how many rows it holds something
    uint32_t rows;    // that are not empty
};

struct scenario_cell {
    char text[SCENARIO_CELL_BYTES]; // without quotes and blanks around it
    bool alone; // no other row is like it: named as a total, or lacking what all others have
    bool cut;                       // it was longer
    struct scenario_place place;
};

// Finds the column called `name`. False after an error, reported at `node`.
bool scenario_table_open(struct scenario_loader *loader, struct scenario_table *table,
                         const struct scenario_file *file, const struct scenario_node *node,
                         const char *path, const char *name);

// How many lines the row that begins at `line` takes: a cell in quotes may hold line ends.
uint32_t scenario_table_lines(const struct scenario_file *file, uint32_t line);

// What stands in one row.
enum scenario_row {
    SCENARIO_ROW_VALUE,
    SCENARIO_ROW_EMPTY, // separators and blanks
    SCENARIO_ROW_TOTAL, // it is called so, and lacks cells that other rows have
    SCENARIO_ROW_DOUBT, // one of both: a total if its value is one
    SCENARIO_ROW_WRONG  // reported
};
enum scenario_row scenario_table_row(struct scenario_loader *loader,
                                     const struct scenario_table *table, uint32_t line,
                                     struct scenario_cell *cell);

// The number in a cell as "1234.5", with what stands behind it: decimal comma and thousands are
// gone. False after an error: the number may mean two things.
bool scenario_table_number(struct scenario_loader *loader, const struct scenario_table *table,
                           struct scenario_cell *cell);

#endif
