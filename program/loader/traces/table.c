// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/traces/table.h"

#include <string.h>

#include "util/date.h"

#define WORD_SIZE 128u // of a cell that is only looked at

static struct scenario_place place_at(const struct scenario_table *table, size_t offset)
{
    return (struct scenario_place){table->file, (uint32_t)table->reader.line, (uint32_t)offset + 1};
}

static bool next_word(struct util_csv_row *row, char word[WORD_SIZE])
{
    bool is_cut;
    return util_csv_next(row, word, WORD_SIZE, &is_cut);
}

// Skips empty rows, and returns UTIL_ROW_EMPTY at the end.
static enum util_row next_row(struct scenario_table *table)
{
    enum util_row row = UTIL_ROW_EMPTY;
    for (size_t used = 0; row == UTIL_ROW_EMPTY && table->at < table->file->size;
         table->at += used) {
        row = util_table_read_row(&table->reader, table->file->text + table->at,
                                  table->file->size - table->at, true, &used);
    }
    return row;
}

// --- numbers -------------------------------------------------------------------------------------

bool scenario_table_number(struct scenario_loader *loader, const struct scenario_table *table,
                           struct scenario_cell *cell)
{
    if (util_csv_is_ambiguous(cell->text, table->reader.separator, table->decimal)) {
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
    char first[WORD_SIZE];
    (void)snprintf(first, sizeof(first), "%.*s", (int)strcspn(text, " "), text);
    return is_total_word(text) ||
           (last != NULL && (is_total_word(last + 1) || is_total_word(first)));
}

static bool is_moment(const char *text)
{
    int64_t time_ns;
    return scenario_looks_like_date(text) || scenario_read_unix_time(text, &time_ns);
}

// A row with a date is a record, whatever its other cells say.
static bool has_moment(const struct scenario_table *table)
{
    struct util_csv_row row = table->reader.row;
    char word[WORD_SIZE];
    while (next_word(&row, word)) {
        if (is_moment(word)) {
            return true;
        }
    }
    return false;
}

// The other cells of a failure are free text, such as "Count exceeded", and are often empty.
static enum scenario_row classify_record(const struct scenario_table *table)
{
    struct util_csv_row row = table->reader.row;
    char word[WORD_SIZE];
    (void)next_word(&row, word);
    if ((word[0] >= '0' && word[0] <= '9') || !is_total_word(word) || has_moment(table)) {
        return SCENARIO_ROW_VALUE;
    }
    bool has_gap = table->reader.columns[0] == 0;
    while (next_word(&row, word)) {
        has_gap = has_gap || word[0] == '\0';
    }
    return has_gap ? SCENARIO_ROW_TOTAL : SCENARIO_ROW_VALUE;
}

static enum scenario_row classify(const struct scenario_table *table, struct scenario_cell *cell)
{
    struct util_csv_row row = table->reader.row;
    char word[WORD_SIZE];
    bool lacks = false; // a cell that most rows have
    bool gap = false;   // an empty cell
    bool named = false;
    for (uint32_t n = 0; next_word(&row, word); n++) {
        const bool filled = word[0] != '\0';
        gap = gap || !filled;
        lacks = lacks || (!filled && table->rows > 2 && table->filled[n] > table->rows / 2);
        cell->alone = cell->alone || (lacks && !filled && table->filled[n] + 1 == table->rows);
        named = named || (n != table->reader.columns[0] && is_total_name(word));
    }
    cell->alone = cell->alone || named;
    if ((!named && !lacks) || has_moment(table)) {
        return SCENARIO_ROW_VALUE;
    }
    return named && gap ? SCENARIO_ROW_TOTAL : SCENARIO_ROW_DOUBT;
}

enum scenario_row scenario_table_row(struct scenario_loader *loader, struct scenario_table *table,
                                     struct scenario_cell *cell)
{
    struct util_input_table *reader = &table->reader;
    const enum util_row row = next_row(table);
    if (row == UTIL_ROW_EMPTY) {
        return SCENARIO_ROW_END;
    }
    if (row == UTIL_ROW_WRONG) {
        scenario_error(loader, place_at(table, reader->problem_offset), "%s", reader->problem);
        return SCENARIO_ROW_WRONG;
    }
    *cell = (struct scenario_cell){.text = reader->cells[0].text,
                                   .place = place_at(table, reader->cells[0].offset)};
    return loader->reads_history ? classify_record(table) : classify(table, cell);
}

static bool is_time_of_day(const char *text)
{
    struct util_date date;
    char moment[WORD_SIZE + 16];
    if (strchr(text, ':') == NULL) {
        return false;
    }
    (void)snprintf(moment, sizeof(moment), "2000-01-01 %s", text);
    return util_date_read(moment, &date);
}

static bool is_day(const char *text)
{
    return scenario_looks_like_date(text) && strpbrk(text, ":T") == NULL;
}

bool scenario_table_splits_time(const struct scenario_table *table)
{
    struct util_csv_row row = table->reader.row;
    const char *own = table->reader.cells[0].text;
    const bool is_own_day = is_day(own);
    char word[WORD_SIZE];
    if (!is_own_day && (scenario_looks_like_date(own) || !is_time_of_day(own))) {
        return false;
    }
    // A clock that does not follow the date at once is more likely a length.
    for (uint32_t n = 0; next_word(&row, word); n++) {
        if (is_own_day ? n == table->reader.columns[0] + 1 && is_time_of_day(word) : is_day(word)) {
            return true;
        }
    }
    return false;
}

// --- the whole column ----------------------------------------------------------------------------

// Looks over all rows once: which columns are filled, and what the cells show of their form.
static bool grid(struct scenario_loader *loader, struct scenario_table *table)
{
    const char *text = table->reader.cells[0].text;
    char word[WORD_SIZE];
    table->filled =
        scenario_allocate_array(&loader->memory, table->reader.n_columns, sizeof(*table->filled));
    table->has_only_hours = true;
    for (enum util_row row; (row = next_row(table)) != UTIL_ROW_EMPTY; table->rows++) {
        struct util_csv_row cells = table->reader.row;
        if (row == UTIL_ROW_WRONG) {
            continue; // it is reported when it is read
        }
        for (uint32_t i = 0; !loader->reads_history && next_word(&cells, word); i++) {
            table->filled[i] += word[0] != '\0' ? 1 : 0;
        }
        const int decimal = scenario_looks_like_date(text) ? '\0' : util_csv_decimal_mark(text);
        if (decimal != '\0' && table->decimal != '\0' && decimal != table->decimal) {
            scenario_error(loader, place_at(table, 0),
                           "'%s' uses the decimal separator '%c', but earlier rows use '%c'",
                           scenario_quote(loader, text), decimal, table->decimal);
            return false;
        }
        table->decimal = decimal != '\0' ? decimal : table->decimal;
        table->has_only_hours = table->has_only_hours && scenario_looks_like_hour(text);
        table->excluded_orders = scenario_exclude_date_orders(table->excluded_orders, text);
    }
    return true;
}

bool scenario_table_open(struct scenario_loader *loader, struct scenario_table *table,
                         const struct scenario_file *file, const struct scenario_node *node,
                         const char *path, const char *name)
{
    *table = (struct scenario_table){.file = file, .name = name};
    table->reader = (struct util_input_table){.names = &table->name, .n_names = 1};
    const size_t first = util_table_read_header(&table->reader, file->text, file->size);
    const uint64_t first_line = table->reader.next_line;
    if (first == 0) {
        scenario_error(loader, node->place, "'%s' %s", scenario_quote(loader, path),
                       table->reader.problem);
        return false;
    }
    if (name[0] >= '0' && name[0] <= '9' && name[strspn(name, "0123456789.,:-+/TZ ")] == '\0') {
        scenario_error(loader, node->place,
                       "'%s' is a value, so its row would be lost; the first row of '%s' must name "
                       "the columns",
                       scenario_quote(loader, name), scenario_quote(loader, path));
        return false;
    }
    table->at = first;
    const bool is_consistent = grid(loader, table);
    table->at = first;
    table->reader.next_line = first_line;
    return is_consistent;
}
