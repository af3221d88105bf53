// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/input/table.h"

#include <stdio.h>
#include <string.h>

#include "util/input/limits.h"
#include "util/nearest.h"

#define TITLE_LINES_MAX 20u // above the header

// --- the header ----------------------------------------------------------------------------------

// A name rarely begins with a digit, but a number, a time and a date do.
static bool is_data(const char *cell)
{
    return cell[0] >= '0' && cell[0] <= '9';
}

struct matches {
    uint32_t count, first; // of the cells with a name
    uint32_t n_cells;
    bool has_data;
    bool is_too_wide;
    size_t end; // of the row
};

// A cell that has the name as it is written takes precedence over those that nearly have it.
static struct matches match(struct util_csv_row start, const char *name)
{
    struct matches found = {0};
    char cell[UTIL_CELL_SIZE];
    bool is_cut;
    for (int is_near = 0; is_near < 2 && found.count == 0; is_near++) {
        struct util_csv_row row = start;
        found = (struct matches){.first = UTIL_NO_COLUMN};
        for (; found.n_cells < LIMIT_COLUMNS && util_csv_next(&row, cell, sizeof(cell), &is_cut);
             found.n_cells++) {
            if (is_near != 0 ? util_csv_same_name(cell, name) : strcmp(cell, name) == 0) {
                found.first = found.count++ == 0 ? found.n_cells : found.first;
            }
            found.has_data = found.has_data || is_data(cell);
        }
        found.is_too_wide = found.n_cells == LIMIT_COLUMNS && !row.end;
        found.end = row.at < row.size ? row.at : row.size;
    }
    return found;
}

// The row at `text` with the first separator that shows the name, or else the most cells.
static struct util_csv_row split(const char *text, size_t size, const char *name)
{
    struct util_csv_row best = {0};
    uint32_t most = 0;
    for (const char *separator = UTIL_CSV_SEPARATORS; *separator != '\0'; separator++) {
        const struct util_csv_row row = {.text = text, .size = size, .separator = *separator};
        const struct matches found = match(row, name);
        if (found.count > 0) {
            return row;
        }
        best = found.n_cells > most ? row : best;
        most = found.n_cells > most ? found.n_cells : most;
    }
    return best;
}

static void explain_width(struct util_input_table *table)
{
    (void)snprintf(table->problem, sizeof(table->problem),
                   "has more than the limit of %u columns; export only those that you need",
                   (unsigned)LIMIT_COLUMNS);
}

static void explain_missing_name(struct util_input_table *table, struct util_csv_row row)
{
    struct cli_nearest nearest;
    char cell[UTIL_CELL_SIZE];
    char remedy[100] = "";
    bool is_cut;
    cli_nearest_init(&nearest, table->names[0]);
    for (uint32_t n = 0; n < LIMIT_COLUMNS && util_csv_next(&row, cell, sizeof(cell), &is_cut);
         n++) {
        if (n == 0 && row.end && strstr(cell, "  ") != NULL) {
            (void)snprintf(table->problem, sizeof(table->problem),
                           "is not CSV, because spaces separate its columns; save it with commas");
            return;
        }
        nearest.best = NULL;
        if (!is_data(cell)) {
            cli_nearest_offer(&nearest, cell);
        }
        if (nearest.best != NULL) {
            (void)snprintf(remedy, sizeof(remedy), "; did you mean '%.60s'?", cell);
        } else if (is_data(cell) && remedy[0] == '\0') {
            (void)snprintf(remedy, sizeof(remedy), "; its first row must name the columns");
        }
    }
    (void)snprintf(table->problem, sizeof(table->problem), "has no column '%.60s'%s",
                   table->names[0], remedy);
}

static void explain_missing_header(struct util_input_table *table, const char *text, size_t size)
{
    size_t at = 0;
    while (at < size && strchr(" \t\r\n", text[at]) != NULL) {
        at++;
    }
    table->line = 1;
    if (at == size) {
        (void)snprintf(table->problem, sizeof(table->problem),
                       "is empty; it needs a row that names the columns, and then the values");
    } else if (strchr("[{<", text[at]) != NULL) {
        (void)snprintf(table->problem, sizeof(table->problem),
                       "is not CSV; convert it to a table whose first row names the columns");
    } else if (match(split(text + at, size - at, table->names[0]), table->names[0]).is_too_wide) {
        explain_width(table);
    } else {
        explain_missing_name(table, split(text + at, size - at, table->names[0]));
    }
}

// A title can begin with the name too, so the header is the last row with it above the data.
static bool find_header(struct util_input_table *table, const char *text, size_t size)
{
    const char *at = text;
    for (uint64_t line = 1; line <= TITLE_LINES_MAX + 1 && at < text + size; line++) {
        const size_t rest = size - (size_t)(at - text);
        const struct util_csv_row row = split(at, rest, table->names[0]);
        const struct matches found = match(row, table->names[0]);
        const char *end = memchr(at, '\n', rest);
        if (table->line != 0 && found.has_data) {
            break;
        }
        if (found.count > 0) {
            table->row = row;
            table->line = line;
        }
        at = end != NULL ? end + 1 : text + size;
    }
    return table->line != 0;
}

static void count_lines(struct util_input_table *table, const char *text, size_t size)
{
    table->next_line = table->line;
    for (size_t i = 0; i < size; i++) {
        table->next_line += text[i] == '\n' ? 1 : 0;
    }
}

size_t util_table_read_header(struct util_input_table *table, const char *text, size_t size)
{
    struct matches found = {0};
    size = size < UTIL_TABLE_HEAD_BYTES ? size : UTIL_TABLE_HEAD_BYTES;
    if (!find_header(table, text, size)) {
        explain_missing_header(table, text, size);
        return 0;
    }
    for (uint32_t i = 0; i < table->n_names; i++) {
        found = match(table->row, table->names[i]);
        table->columns[i] = found.first;
        if (found.is_too_wide) {
            explain_width(table);
            return 0;
        }
        if (found.count > 1) {
            (void)snprintf(table->problem, sizeof(table->problem),
                           "has more than one column '%.60s'", table->names[i]);
            return 0;
        }
    }
    table->n_columns = found.n_cells;
    // A name alone on its line shows no separator.
    table->separator = found.n_cells > 1 ? table->row.separator : '\0';
    count_lines(table, table->row.text, found.end);
    return (size_t)(table->row.text - text) + found.end;
}

// --- rows ----------------------------------------------------------------------------------------

// Copies the named cells. Returns the number of all, or 0 if all are empty.
static uint32_t read_cells(struct util_input_table *table, struct util_csv_row *row)
{
    char cell[UTIL_CELL_SIZE];
    bool is_cut;
    bool is_empty = true;
    uint32_t n = 0;
    for (; util_csv_next(row, cell, sizeof(cell), &is_cut); n++) {
        is_empty = is_empty && cell[0] == '\0';
        for (uint32_t i = 0; i < table->n_names; i++) {
            if (table->columns[i] != n) {
                continue;
            }
            memcpy(table->cells[i].text, cell, strlen(cell) + 1);
            table->cells[i].offset = row->from;
            if (is_cut) {
                (void)snprintf(table->problem, sizeof(table->problem),
                               "%.60s is over 1,023 bytes long", table->names[i]);
                table->problem_offset = row->from;
            }
        }
    }
    return is_empty ? 0 : n;
}

enum util_row util_table_read_row(struct util_input_table *table, const char *text, size_t size,
                                  bool is_all, size_t *used)
{
    struct util_csv_row row = {.text = text, .size = size, .separator = table->separator};
    table->row = row;
    table->line = table->next_line;
    table->problem[0] = '\0';
    const uint32_t n = read_cells(table, &row);
    if (row.at > size && !is_all) {
        return UTIL_ROW_PARTIAL;
    }
    *used = row.at < size ? row.at : size;
    count_lines(table, text, *used);
    if (row.open_quote) {
        (void)snprintf(table->problem, sizeof(table->problem),
                       "this cell's quote is not closed in its row");
        table->problem_offset = row.from;
    } else if (n != 0 && n != table->n_columns) {
        (void)snprintf(table->problem, sizeof(table->problem),
                       "this row has %u cell%s, but the header has %u", (unsigned)n,
                       n == 1 ? "" : "s", (unsigned)table->n_columns);
        table->problem_offset = 0;
    }
    return table->problem[0] != '\0' ? UTIL_ROW_WRONG : n == 0 ? UTIL_ROW_EMPTY : UTIL_ROW_READ;
}
