// SPDX-License-Identifier: GPL-3.0-or-later
//
// Columns of CSV files as laws. A cell is a value with a unit ("12 s"), or a bare number whose unit
// is given by `unit:` or by the end of the column's name ("duration_ms", "shuffle_write_bytes").
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/times.h"
#include "loader/traces/table.h"
#include "sim/time_units.h"
#include "util/digits.h"

#define UNIX_DIGITS 10u // of a Unix time in seconds

// The unit of a column's bare numbers, at the end of its name: "run_ms", "run (s)"; NULL if nothing
// says so.
static const char *column_unit(struct scenario_loader *loader, const char *column,
                               enum scenario_law_unit law)
{
    size_t end = strlen(column);
    while (end > 0 && strchr(")] ", column[end - 1]) != NULL) {
        end--;
    }
    size_t from = end;
    while (from > 0 && strchr("_ ([", column[from - 1]) == NULL) {
        from--;
    }
    const char *last = scenario_copy(&loader->memory, column + from, end - from);
    return scenario_units_name(last, law == SCENARIO_LAW_BYTES) ? last : NULL;
}

// "0:12:30" in nanoseconds, as spreadsheets write durations. False: it is no such text, or it has
// two parts alone, which may be hours or minutes.
static bool clock_value(const char *text, int64_t *value)
{
    uint64_t parts[3];
    for (uint32_t i = 0; i < 3; i++) {
        const size_t size = util_read_digits(text, 6, &parts[i]);
        if (size == 0 || text[size] != (i < 2 ? ':' : '\0')) {
            return false;
        }
        text += size + 1;
    }
    *value = (int64_t)(parts[0] * 3600 + parts[1] * 60 + parts[2]) * INT64_C(1000000000);
    return parts[1] < 60 && parts[2] < 60;
}

// Whether a number such as 1.79672E+12 has lost the digits of its seconds.
static bool is_rounded(const char *number)
{
    const size_t size = strspn(number, "0123456789.");
    return (number[size] == 'E' || number[size] == 'e') && size <= UNIX_DIGITS;
}

static void refuse_cell(struct scenario_loader *loader, const struct scenario_cell *cell,
                        const char *written, enum scenario_law_unit law, enum scenario_units status)
{
    int64_t unix_ns;
    const bool is_unix_time =
        scenario_read_unix_time(cell->text, &unix_ns) && !loader->draft.config.history.has_start;
    if (status == SCENARIO_UNITS_NO_UNIT) {
        scenario_error(
            loader, cell->place,
            "'%s' has no unit; add 'unit: ...' next to 'column', or end the column's name with the "
            "unit%s",
            scenario_quote(loader, written),
            law == SCENARIO_LAW_TIME ? ". Format a spreadsheet's dates as 2027-01-31 14:05:00"
            : is_unix_time && law == SCENARIO_LAW_NS ? ". For Unix times, set history-start"
                                                     : "");
    } else if (strchr(written, ':') != NULL &&
               written[strspn(written, "0123456789:.,")] == '\0') {
        scenario_error(loader, cell->place,
                       "'%s' may be minutes or hours; write hours:minutes:seconds, or a unit",
                       scenario_quote(loader, written));
    } else if (law == SCENARIO_LAW_TIME) {
        scenario_error(loader, cell->place,
                       "'%s' is not a time; write a date such as 2027-01-31 14:05:00, a Unix time, "
                       "or a duration such as '36 h'",
                       scenario_quote(loader, written));
    } else {
        struct scenario_node node = {.text = written, .place = cell->place};
        scenario_type_error(loader, &node,
                            law == SCENARIO_LAW_BYTES ? SCENARIO_SIZE : SCENARIO_DURATION, false,
                            status);
    }
}

static bool number_value(struct scenario_loader *loader, const struct scenario_table *table,
                         struct scenario_cell *cell, const struct scenario_trace_column *column,
                         int64_t *value)
{
    char written[UTIL_CELL_SIZE];
    char text[UTIL_CELL_SIZE + 32];
    memcpy(written, cell->text, strlen(cell->text) + 1);
    if (!scenario_table_number(loader, table, cell)) {
        return false;
    }
    const size_t size = strlen(cell->text);
    const bool takes_unit = column->unit != NULL && size > 0 && cell->text[size - 1] >= '0' &&
                            cell->text[size - 1] <= '9';
    (void)snprintf(text, sizeof(text), "%s%s%.24s", cell->text, takes_unit ? " " : "",
                   takes_unit ? column->unit : "");
    enum scenario_units status =
        scenario_units_measured(text, column->law == SCENARIO_LAW_BYTES, value);
    if (status == SCENARIO_UNITS_NO_UNIT && column->law == SCENARIO_LAW_TIME &&
        scenario_read_unix_time(cell->text, value)) {
        status = SCENARIO_UNITS_OK;
    }
    if (status != SCENARIO_UNITS_OK) {
        refuse_cell(loader, cell, written, column->law, status);
        return false;
    }
    if (column->law == SCENARIO_LAW_TIME && scenario_time_is_date(*value) &&
        is_rounded(cell->text)) {
        scenario_error(loader, cell->place,
                       "'%s' has lost the last digits of its time; export it with all of them",
                       scenario_quote(loader, written));
        return false;
    }
    return true;
}

static bool cell_value(struct scenario_loader *loader, const struct scenario_table *table,
                       struct scenario_cell *cell, struct scenario_trace_column *column,
                       int64_t *value)
{
    if (column->law != SCENARIO_LAW_BYTES && clock_value(cell->text, value)) {
        return true;
    }
    const enum scenario_date date =
        scenario_read_date(loader, cell->text, cell->place, column->law, &column->dates, value);
    return date != SCENARIO_NO_DATE ? date == SCENARIO_DATE
                                    : number_value(loader, table, cell, column, value);
}

// Refuses the times that would be read as others. These mistakes concern every row.
static bool check_time(struct scenario_loader *loader, const struct scenario_table *table,
                       const struct scenario_cell *cell, const struct scenario_trace_column *column)
{
    if (table->has_only_hours && column->unit == NULL) {
        scenario_error(loader, cell->place,
                       "'%s' may be a date with its hour, or a Unix time; write dates such as "
                       "2027-01-31 14:00, or add 'unit: s'",
                       scenario_quote(loader, cell->text));
        return false;
    }
    if (scenario_table_splits_time(table)) {
        scenario_error(loader, cell->place,
                       "this row has its date and its time of day in two columns; join them into "
                       "one, as in 2027-01-31 14:05:00");
        return false;
    }
    return true;
}

// Refuses the ends of a history's failures in place of their lengths. A number with a unit is left
// to the fault, which also checks the lists that come from no file.
static bool check_length(struct scenario_loader *loader, const struct scenario_cell *cell,
                         const struct scenario_trace_column *column)
{
    int64_t time_ns;
    if (scenario_looks_like_date(cell->text) ||
        (column->unit == NULL && scenario_read_unix_time(cell->text, &time_ns))) {
        scenario_error(loader, cell->place, SCENARIO_TIMES_AS_LENGTHS);
        return false;
    }
    return true;
}

// The clock values at the start of a history's column, while all are below 24 h.
struct clocks {
    bool has_other;
    int64_t last_ns;
    struct scenario_place decrease; // the first one
};

static void note_clock(struct clocks *clocks, const struct scenario_cell *cell)
{
    int64_t value_ns = 0;
    clocks->has_other =
        clocks->has_other || !clock_value(cell->text, &value_ns) || value_ns >= NS_PER_DAY;
    if (value_ns < clocks->last_ns && clocks->decrease.file == NULL) {
        clocks->decrease = cell->place;
    }
    clocks->last_ns = value_ns;
}

// Ascending ones may count from the start of the history. Others would all fall on one day.
static bool check_clocks(struct scenario_loader *loader, const struct clocks *clocks)
{
    if (!clocks->has_other && clocks->decrease.file != NULL) {
        scenario_error(loader, clocks->decrease,
                       "this time is earlier than the one before it, so the column holds times of "
                       "day; join each with its date in one column, as in 2027-01-31 14:05:00");
        return false;
    }
    return true;
}

uint64_t scenario_digest_add(uint64_t digest, int64_t value)
{
    for (unsigned i = 0; i < 8; i++) {
        digest = (digest ^ ((uint64_t)value >> (8 * i) & 0xff)) * UINT64_C(0x100000001b3);
    }
    return digest;
}

static bool is_nearly(uint64_t value, uint64_t wanted)
{
    return (value > wanted ? value - wanted : wanted - value) <= wanted / 1000;
}

// Whether a value is the sum of those above it, be it of the last of them, within what rounding
// does; or the average of all, `all` being their sum, where no other row looks like this one.
static bool is_total(const struct scenario_trace_column *column, int64_t value, uint64_t all,
                     bool alone)
{
    uint64_t one = (uint64_t)value;
    uint64_t sum = 0;
    bool found = alone && column->count > 1 && is_nearly(one, all / column->count);
    for (uint32_t n = 1; n <= column->count && !found && one > 0 && sum <= one + one / 100; n++) {
        sum += (uint64_t)column->points[column->count - n].value;
        found = n > 1 && is_nearly(one, sum);
    }
    return found;
}

static void leave_out(struct scenario_loader *loader, struct scenario_place place)
{
    scenario_warning(loader, place, "this row is a total of the earlier rows and is skipped");
}

// A row of units below the names, as measuring programs write it: ",ms,".
static bool is_unit_row(struct scenario_loader *loader, struct scenario_trace_column *column,
                        const struct scenario_cell *cell, enum scenario_law_unit law, bool *good)
{
    if (!scenario_units_name(cell->text, law == SCENARIO_LAW_BYTES)) {
        return false;
    }
    const char *unit = scenario_copy_text(&loader->memory, cell->text);
    if (column->unit != NULL && scenario_choice_index(column->unit, unit, true) != 0) {
        scenario_error(loader, cell->place,
                       "this row gives '%s' in %s, but its name or 'unit' specifies %s",
                       column->column,
                       unit, column->unit);
        *good = false;
    }
    column->unit = unit;
    return true;
}

static void add_value(struct scenario_loader *loader, struct scenario_trace_column *column,
                      struct sim_law_point *points, int64_t value, struct scenario_place place)
{
    if (!loader->reads_history && column->decrease == NULL && column->count > 0 &&
        value < points[column->count - 1].value) {
        column->decrease =
            memcpy(scenario_allocate(&loader->memory, sizeof(place)), &place, sizeof(place));
    }
    points[column->count++].value = value;
    column->digest = scenario_digest_add(column->digest, value);
}

static bool read_column(struct scenario_loader *loader, struct scenario_table *table,
                        struct scenario_trace_column *column)
{
    struct sim_law_point *points =
        scenario_allocate_array(&loader->memory, table->rows + 1, sizeof(*points));
    struct scenario_cell cell;
    struct clocks clocks = {.has_other = column->law != SCENARIO_LAW_TIME};
    bool good = true;
    uint64_t sum = 0;
    column->points = points;
    column->digest = SCENARIO_DIGEST_START;
    column->dates.excluded_orders = table->excluded_orders;
    enum scenario_row row;
    while (loader->n_errors < SCENARIO_ERRORS_MAX &&
           (row = scenario_table_row(loader, table, &cell)) != SCENARIO_ROW_END) {
        int64_t value = 0;
        good = good && row != SCENARIO_ROW_WRONG;
        if (row == SCENARIO_ROW_WRONG ||
            (column->count == 0 && is_unit_row(loader, column, &cell, column->law, &good))) {
            continue;
        }
        if (column->law == SCENARIO_LAW_TIME && !check_time(loader, table, &cell, column)) {
            return false;
        }
        if (loader->reads_lengths && !check_length(loader, &cell, column)) {
            return false;
        }
        if (row != SCENARIO_ROW_TOTAL) {
            note_clock(&clocks, &cell);
        }
        if (row != SCENARIO_ROW_TOTAL && !cell_value(loader, table, &cell, column, &value)) {
            // The first time shows the form of a history, so all rows would get its message.
            if (column->count == 0 && column->law == SCENARIO_LAW_TIME) {
                return false;
            }
            good = false;
        }
        if (row == SCENARIO_ROW_TOTAL ||
            (row == SCENARIO_ROW_DOUBT && is_total(column, value, sum, cell.alone))) {
            leave_out(loader, cell.place);
            continue;
        }
        add_value(loader, column, points, value, cell.place);
        sum += (uint64_t)value;
    }
    return good && loader->n_errors < SCENARIO_ERRORS_MAX && check_clocks(loader, &clocks);
}

static bool read_file(struct scenario_loader *loader, const struct scenario_node *node,
                      const char *path, struct scenario_trace_column *column)
{
    struct scenario_table table;
    const struct scenario_file *file =
        scenario_file_read(loader, column->file, path, SCENARIO_TRACE_BYTES_MAX, node->place);
    if (file == NULL || !scenario_table_open(loader, &table, file, node, path, column->column) ||
        !read_column(loader, &table, column)) {
        return false;
    }
    if (column->count == 0) {
        scenario_error(loader, node->place, "'%s' has no rows", scenario_quote(loader, path));
        return false;
    }
    const struct sim_law law = {
        .kind = SIM_LAW_TRACE, .count = column->count, .points = column->points};
    return scenario_law_check(loader, node, &law);
}

struct kept_column { // what a command remembers of a column, besides its values
    uint32_t count;
    uint64_t digest;
    struct scenario_dates dates;
    const struct sim_law_point *points;
};

// A history can have millions of rows, and a command loads its scenario for every setting.
static bool read_history(struct scenario_loader *loader, const struct scenario_node *node,
                         const char *path, struct scenario_trace_column *column)
{
    struct util_memo *memo = util_held_memo(loader->held);
    const char *key = scenario_print(&loader->memory, "column %d %d\n%s\n%s\n%s", (int)column->law,
                                     loader->draft.config.history.every_ns > 0,
                                     column->unit != NULL ? column->unit : "", column->column,
                                     column->file);
    const struct kept_column *kept = util_memo_find(memo, key);
    const uint32_t n_warnings = loader->n_warnings;
    if (kept != NULL) {
        column->count = kept->count;
        column->digest = kept->digest;
        column->dates = kept->dates;
        column->points = kept->points;
        return true;
    }
    if (!read_file(loader, node, path, column)) {
        return false;
    }
    // A later load could not repeat a warning about a row.
    if (memo != NULL && loader->n_warnings == n_warnings) {
        struct scenario_offsets *offsets = &column->dates.offsets;
        const size_t size = offsets->count * sizeof(*offsets->rows);
        offsets->rows = size > 0 ? util_memo_copy(memo, offsets->rows, size) : NULL;
        offsets->room = NULL;
        const struct kept_column read = {
            column->count, column->digest, column->dates,
            util_memo_copy(memo, column->points, column->count * sizeof(*column->points))};
        util_memo_add(memo, key, &read, sizeof(read));
    }
    return true;
}

static const struct scenario_trace_column *known_column(const struct scenario_loader *loader,
                                                        const char *file, const char *column,
                                                        const char *unit,
                                                        enum scenario_law_unit law)
{
    for (const struct scenario_trace_column *c = loader->traces; c != NULL; c = c->next) {
        if (c->law == law && strcmp(c->file, file) == 0 && strcmp(c->column, column) == 0 &&
            (c->unit == unit || (c->unit != NULL && unit != NULL && strcmp(c->unit, unit) == 0))) {
            return c;
        }
    }
    return NULL;
}

const struct scenario_trace_column *scenario_trace_read(struct scenario_loader *loader,
                                                        const struct scenario_node *node,
                                                        const char *path, const char *column,
                                                        const char *unit,
                                                        enum scenario_law_unit law)
{
    const char *name = scenario_path_join(loader, node->place.file, path);
    const struct scenario_trace_column *known = NULL;
    unit = unit != NULL ? unit : column_unit(loader, column, law);
    if (law == SCENARIO_LAW_SHARE) {
        scenario_error(loader, node->place, "a trace must contain durations or sizes, not "
                                            "percentages");
        return NULL;
    }
    known = known_column(loader, name, column, unit, law);
    if (known != NULL) {
        return known;
    }
    struct scenario_trace_column *read = scenario_allocate(&loader->memory, sizeof(*read));
    read->file = name;
    read->column = column;
    read->unit = unit;
    read->law = law;
    if (!(loader->reads_history ? read_history : read_file)(loader, node, path, read)) {
        return NULL;
    }
    scenario_note_zones(loader, &read->dates, node->place);
    if (read->dates.has_date && !read->dates.has_clock) {
        scenario_warning(loader, node->place,
                         "these dates have no time of day, so every failure is at midnight");
    }
    read->next = loader->traces;
    loader->traces = read;
    return read;
}

const struct scenario_trace_column *scenario_trace_of(const struct scenario_loader *loader,
                                                      const struct scenario_node *node)
{
    for (const struct scenario_trace_use *use = loader->trace_uses; use != NULL; use = use->next) {
        if (use->node == node) {
            return use->column;
        }
    }
    return NULL;
}
