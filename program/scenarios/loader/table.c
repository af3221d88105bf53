// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenarios/loader/table.h"

#include <string.h>

#include "util/input/csv.h"

#define TITLE_LINES_MAX 20u // above the header
#define ROW_LINES_MAX 100u  // of a cell in quotes

// --- cells ---------------------------------------------------------------------------------------

static size_t line_end(const struct scenario_file *file, uint32_t line)
{
    return line < file->n_lines ? file->lines[line] - 1 : file->size;
}

uint32_t scenario_table_lines(const struct scenario_file *file, uint32_t line)
{
    bool quoted = false;
    for (uint32_t n = 1; n <= ROW_LINES_MAX && line + n - 1 <= file->n_lines; n++) {
        size_t end = line_end(file, line + n - 1);
        size_t start = file->lines[line + n - 2];
        quoted = util_csv_ends_in_quotes(file->text + start, end - start, quoted);
        if (!quoted) {
            return n;
        }
    }
    return 1; // the quote does not end, which its row will say
}

static struct util_csv_row row_at(const struct scenario_file *file, uint32_t line, char separator)
{
    size_t from = file->lines[line - 1];
    size_t to = line_end(file, line + scenario_table_lines(file, line) - 1);
    while (to > from && file->text[to - 1] == '\r') {
        to--;
    }
    return (struct util_csv_row){
        .text = file->text + from, .size = to - from, .separator = separator};
}

static bool cell_next(struct util_csv_row *row, struct scenario_cell *cell)
{
    return util_csv_next(row, cell->text, sizeof(cell->text), &cell->cut);
}

// --- the header ----------------------------------------------------------------------------------

static uint32_t cells_in(const struct scenario_file *file, uint32_t line, char separator)
{
    struct util_csv_row row = row_at(file, line, separator);
    struct scenario_cell cell;
    uint32_t n = 0;
    while (n < LIMIT_COLUMNS && cell_next(&row, &cell)) {
        n++;
    }
    return n;
}

// Looks for `name` among the cells of a line, as it is written or else nearly so. Returns how often
// it stands there.
static uint32_t name_count(struct scenario_table *table, uint32_t line, char separator,
                           const char *name)
{
    uint32_t count = 0;
    for (int nearly = 0; nearly < 2 && count == 0; nearly++) {
        struct util_csv_row row = row_at(table->file, line, separator);
        struct scenario_cell cell;
        for (uint32_t i = 0; i < LIMIT_COLUMNS && cell_next(&row, &cell); i++) {
            if (nearly == 0 ? strcmp(cell.text, name) == 0 : util_csv_same_name(cell.text, name)) {
                table->column = count == 0 ? i : table->column;
                count++;
            }
        }
    }
    return count;
}

// Whether a cell holds a number, a time or a date. A name rarely begins with a digit.
static bool is_data(const char *text)
{
    return text[0] >= '0' && text[0] <= '9';
}

static void no_column(struct scenario_loader *loader, const struct scenario_file *file,
                      const struct scenario_node *node, const char *path, const char *name)
{
    static const char separators[] = UTIL_CSV_SEPARATORS;
    struct scenario_nearest nearest;
    struct scenario_cell cell;
    char best = ',';
    uint32_t most = 0;
    bool has_data = false;
    for (const char *s = separators; *s != '\0'; s++) {
        uint32_t n = cells_in(file, 1, *s);
        if (n > most) {
            best = *s;
            most = n;
        }
    }
    struct util_csv_row row = row_at(file, 1, best);
    scenario_nearest_init(&nearest, name);
    for (uint32_t i = 0; i < 64 && cell_next(&row, &cell); i++) {
        has_data = has_data || is_data(cell.text);
        if (!is_data(cell.text)) {
            scenario_nearest_offer(&nearest, scenario_copy_text(&loader->memory, cell.text));
        }
    }
    scenario_error(loader, node->place, "'%s' has no column '%s'%s", scenario_quote(loader, path),
                   scenario_quote(loader, name),
                   has_data && nearest.best == NULL ? "; its first row must name the columns"
                                                    : scenario_nearest_text(loader, &nearest));
}

static void no_header(struct scenario_loader *loader, const struct scenario_file *file,
                      const struct scenario_node *node, const char *path, const char *name)
{
    const char first = file->text[strspn(file->text, " \t\r\n")];
    if (first == '\0') {
        scenario_error(loader, node->place,
                       "'%s' is empty; it needs a row that names the columns, and then the values",
                       scenario_quote(loader, path));
    } else if (strchr("[{<", first) != NULL) {
        scenario_error(loader, node->place,
                       "'%s' is not CSV; convert it to a table whose first row names the columns",
                       scenario_quote(loader, path));
    } else {
        no_column(loader, file, node, path, name);
    }
}

// Earlier releases read such a file, so this is no error.
static void warn_of_data_as_name(struct scenario_loader *loader, const struct scenario_node *node,
                                 const char *path, const char *name)
{
    if (is_data(name) && name[strspn(name, "0123456789.,:-+/TZ ")] == '\0') {
        scenario_warning(loader, node->place,
                         "'%s' is taken as a column's name, so its row is not used; the first row "
                         "of '%s' must name the columns",
                         scenario_quote(loader, name), scenario_quote(loader, path));
    }
}

static bool find_header(struct scenario_loader *loader, struct scenario_table *table,
                        const struct scenario_node *node, const char *path, const char *name)
{
    static const char separators[] = UTIL_CSV_SEPARATORS;
    const struct scenario_file *file = table->file;
    for (uint32_t line = 1; line <= file->n_lines && line <= TITLE_LINES_MAX; line++) {
        for (const char *s = separators; *s != '\0'; s++) {
            uint32_t count = name_count(table, line, *s, name);
            if (count > 1) {
                scenario_error(loader, node->place, "'%s' has more than one column '%s'",
                               scenario_quote(loader, path), scenario_quote(loader, name));
                return false;
            }
            if (count == 1) {
                table->header = line;
                table->separator = *s;
                table->n_columns = cells_in(file, line, *s);
                // A name alone on its line shows no separator.
                if (table->n_columns == 1) {
                    table->separator = '\0';
                }
                warn_of_data_as_name(loader, node, path, name);
                return true;
            }
        }
    }
    no_header(loader, file, node, path, name);
    return false;
}

// --- numbers -------------------------------------------------------------------------------------

bool scenario_table_number(struct scenario_loader *loader, const struct scenario_table *table,
                           struct scenario_cell *cell)
{
    if (util_csv_is_ambiguous(cell->text, table->separator, table->decimal)) {
        scenario_error(loader, cell->place,
                       "'%s' is ambiguous between a fraction and thousands; remove the separator, "
                       "or add a digit (12.3450)",
                       scenario_quote(loader, cell->text));
        return false;
    }
    util_csv_normalize_number(cell->text, table->decimal);
    return true;
}

// --- rows ----------------------------------------------------------------------------------------

static bool is_total_word(const char *text)
{
    static const char words[] = "total|totals|sum|subtotal|subtotals|average|avg|mean|count|summe|"
                                "gesamt|gesamtergebnis|ergebnis|mittelwert|anzahl|somme|moyenne|"
                                "totale|suma|promedio";
    size_t size = strlen(text);
    while (size > 0 && (text[size - 1] == ':' || text[size - 1] == ' ')) {
        size--;
    }
    char word[32];
    (void)snprintf(word, sizeof(word), "%.*s", size < sizeof(word) ? (int)size : 0, text);
    return scenario_choice_index(words, word, true) >= 0;
}

// "Total", or as spreadsheets name what they add below a group: "scan Total", "Subtotal scan".
static bool is_total_name(const char *text)
{
    const char *last = strrchr(text, ' ');
    char first[SCENARIO_CELL_BYTES];
    (void)snprintf(first, sizeof(first), "%.*s", (int)strcspn(text, " "), text);
    return is_total_word(text) ||
           (last != NULL && (is_total_word(last + 1) || is_total_word(first)));
}

// Looks over all rows once: which columns are filled, and what the numbers show of their decimals.
static bool survey(struct scenario_loader *loader, struct scenario_table *table)
{
    int shown = '\0';
    table->filled =
        scenario_allocate_array(&loader->memory, table->n_columns + 1, sizeof(*table->filled));
    for (uint32_t line = table->header + 1; line <= table->file->n_lines;
         line += scenario_table_lines(table->file, line)) {
        struct util_csv_row row = row_at(table->file, line, table->separator);
        struct scenario_cell cell;
        bool empty = true;
        for (uint32_t i = 0; i < table->n_columns && cell_next(&row, &cell); i++) {
            bool filled = cell.text[0] != '\0';
            table->filled[i] += filled ? 1 : 0;
            empty = empty && !filled;
            int decimal = i == table->column ? util_csv_decimal_mark(cell.text) : '\0';
            if (decimal != '\0' && shown != '\0' && decimal != shown) {
                scenario_error(loader, (struct scenario_place){table->file, line, 1},
                               "'%s' uses the decimal separator '%c', but earlier rows use '%c'",
                               scenario_quote(loader, cell.text), decimal, shown);
                return false;
            }
            shown = decimal != '\0' ? decimal : shown;
        }
        table->rows += empty ? 0 : 1;
    }
    table->decimal = shown;
    return true;
}

bool scenario_table_open(struct scenario_loader *loader, struct scenario_table *table,
                         const struct scenario_file *file, const struct scenario_node *node,
                         const char *path, const char *name)
{
    memset(table, 0, sizeof(*table));
    table->file = file;
    table->name = name;
    return find_header(loader, table, node, path, name) && survey(loader, table);
}

enum scenario_row scenario_table_row(struct scenario_loader *loader,
                                     const struct scenario_table *table, uint32_t line,
                                     struct scenario_cell *cell)
{
    struct util_csv_row row = row_at(table->file, line, table->separator);
    struct scenario_cell other;
    struct scenario_place place = {table->file, line, 1};
    bool found = false;
    bool empty = true;
    bool lacks = false; // a cell that most rows have
    bool gap = false;   // an empty cell
    bool named = false;
    bool alone = false;
    uint32_t n = 0;
    for (; cell_next(&row, &other); n++) {
        bool filled = other.text[0] != '\0';
        empty = empty && !filled;
        gap = gap || !filled;
        lacks = lacks || (!filled && n < table->n_columns && table->rows > 2 &&
                          table->filled[n] > table->rows / 2);
        alone = alone || (lacks && !filled && table->filled[n] + 1 == table->rows);
        named = named || (n != table->column && is_total_name(other.text));
        place.column = (uint32_t)row.from + 1;
        if (n == table->column) {
            *cell = other;
            cell->place = place;
            found = true;
        }
    }
    if (empty) {
        return SCENARIO_ROW_EMPTY;
    }
    if (row.open_quote) {
        scenario_error(loader, place, "this cell's quote is not closed in its row");
        return SCENARIO_ROW_WRONG;
    }
    if (!found || n != table->n_columns) {
        if (found) {
            scenario_error(loader, place, "this row has %u cells, but the header has %u",
                                          (unsigned)n,
                           (unsigned)table->n_columns);
        } else {
            scenario_error(loader, place, "this row has no column '%s'",
                           scenario_quote(loader, table->name));
        }
        return SCENARIO_ROW_WRONG;
    }
    cell->alone = named || alone;
    return named && gap     ? SCENARIO_ROW_TOTAL
           : named || lacks ? SCENARIO_ROW_DOUBT
                            : SCENARIO_ROW_VALUE;
}
