// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of a sweep as tables with one row per value, for the terminal and for reports.
//
// A small grid is one table. In a large one, each setting varies while the others stay at the
// recommended point, and a last table has the failing points that no row accounts for. A stepwise
// sweep has a table for each step. With more than a few conditions, a table with one row for each
// comes first, and then the tables of each condition. Unless the style is verbose, a setting
// without an effect has only a line.
#ifndef RECOUP_RESULTS_RECOMMEND_TEXT_TABLES_H
#define RECOUP_RESULTS_RECOMMEND_TEXT_TABLES_H

#include "results/recommend/text/text.h"
#include "util/estimate.h"
#include "util/table.h"

#define SWEEP_TABLE_SIDE_COLUMNS 3u
#define SWEEP_FEW_CONDITIONS 4u

enum sweep_table_kind {
    SWEEP_TABLE_ANSWER, // a row for each cost
    SWEEP_TABLE_COSTS,
    SWEEP_TABLE_CHANGES,  // with the change in lost work
    SWEEP_TABLE_SIDES,    // two failure types side by side
    SWEEP_TABLE_GRID,     // a column for each value of a setting
    SWEEP_TABLE_TIMEOUTS, // a row for each timeout
    SWEEP_TABLE_KINDS
};

struct sweep_table { // must not be moved
    enum sweep_table_kind kind;
    uint32_t condition; // whose settings it shows, if there are several; otherwise SURVEY_NONE
    struct results_text caption; // sentences before it; may be empty
    struct results_text others;  // then a line with the values of the other settings; may be empty
    // The failure types of two groups of SWEEP_TABLE_SIDE_COLUMNS after the first column; or "".
    char sides[2][48];
    struct util_table cells; // the first row has the headings
    const char *units[UTIL_TABLE_COLUMNS_MAX]; // that the headings lack; or NULL
    struct results_outcomes outcomes;          // of all rows
    bool has_same; // a row has the same lost work as the current one in every run
    char alignment[UTIL_TABLE_COLUMNS_MAX + 1];
    struct results_text notes; // sentences after it; may be empty
    struct results_text lines; // then a line for each of some settings
};

struct sweep_tables {
    struct results_text warnings; // sentences on the values that fail runs, for the answer
    struct sweep_table *tables;
    uint32_t n;
};

// The unit of the delay or the lost work in all tables and charts of a sweep.
struct util_unit sweep_find_unit(const struct survey *survey, enum survey_metric metric);
// Makes the tables around the balanced points. Tables that exceed the style's width, if it has one,
// omit the margins of their means. Of many conditions, only a verbose style gets all tables.
// Returns false when out of memory. To be released in both cases.
bool sweep_tables_init(struct sweep_tables *tables, const struct study *study,
                       const struct results_style *style);
// The same for the screen of an answer, which has the general notes only if it is verbose.
bool sweep_tables_init_screen(struct sweep_tables *tables, const struct study *study,
                              const struct results_style *style);
// Makes the table of the choice on duplicate rows, or none. To be released.
void sweep_tables_init_sink(struct sweep_tables *tables, const struct sink_choice *choice);
// Frees the tables. Accepts zeroed ones.
void sweep_tables_release(struct sweep_tables *tables);
// Appends an empty line and the tables.
void sweep_tables_print(struct sweep_tables *tables, struct results_page *page);

#endif
