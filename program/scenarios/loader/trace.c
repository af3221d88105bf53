// SPDX-License-Identifier: GPL-3.0-or-later
//
// Columns of CSV files as laws. A cell is a value with a unit ("12 s"), or a bare number whose unit
// is given by `unit:` or by the end of the column's name ("duration_ms", "shuffle_write_bytes").
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/loader/loader.h"
#include "scenarios/loader/table.h"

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
    int64_t parts[3] = {0};
    uint32_t n = 0;
    uint32_t digits = 0;
    for (; *text != '\0'; text++) {
        bool digit = *text >= '0' && *text <= '9';
        if (digit ? digits == 6 : *text != ':' || digits == 0 || n == 2) {
            return false;
        }
        parts[n] = digit ? parts[n] * 10 + (*text - '0') : parts[n];
        digits = digit ? digits + 1 : 0;
        n += digit ? 0 : 1;
    }
    *value = (parts[0] * 3600 + parts[1] * 60 + parts[2]) * INT64_C(1000000000);
    return n == 2 && digits != 0 && parts[1] < 60 && parts[2] < 60;
}

static bool cell_value(struct scenario_loader *loader, const struct scenario_table *table,
                       struct scenario_cell *cell, const char *unit, enum scenario_law_unit law,
                       int64_t *value)
{
    char text[SCENARIO_CELL_BYTES + 32];
    const char *written = scenario_copy_text(&loader->memory, cell->text);
    if (law != SCENARIO_LAW_BYTES && clock_value(written, value)) {
        return true;
    }
    const enum scenario_date date = scenario_read_date(loader, written, cell->place, law, value);
    if (date != SCENARIO_NO_DATE) {
        return date == SCENARIO_DATE;
    }
    if (!scenario_table_number(loader, table, cell)) {
        return false;
    }
    size_t size = strlen(cell->text);
    bool bare = size > 0 && cell->text[size - 1] >= '0' && cell->text[size - 1] <= '9';
    (void)snprintf(text, sizeof(text), "%s%s%.24s", cell->text, bare && unit != NULL ? " " : "",
                   bare && unit != NULL ? unit : "");
    enum scenario_units status =
        cell->cut ? SCENARIO_UNITS_NO_NUMBER
                  : scenario_units_measured(text, law == SCENARIO_LAW_BYTES, value);
    int64_t unix_ns = 0;
    const bool is_unix_time =
        status == SCENARIO_UNITS_NO_UNIT && scenario_read_unix_time(cell->text, &unix_ns);
    if (is_unix_time && law == SCENARIO_LAW_TIME) {
        *value = unix_ns;
        return true;
    }
    if (status == SCENARIO_UNITS_NO_UNIT) {
        scenario_error(
            loader, cell->place,
            "'%s' has no unit; add 'unit: ...' next to 'column', or end the column's name with the "
            "unit%s",
            scenario_quote(loader, written),
            is_unix_time && law == SCENARIO_LAW_NS ? ". For Unix times, set history-start" : "");
    } else if (status != SCENARIO_UNITS_OK && strchr(written, ':') != NULL &&
               written[strspn(written, "0123456789:.,")] == '\0') {
        scenario_error(loader, cell->place,
                       "'%s' may be minutes or hours; write hours:minutes:seconds, or a unit",
                       scenario_quote(loader, written));
    } else if (status != SCENARIO_UNITS_OK && law == SCENARIO_LAW_TIME) {
        scenario_error(loader, cell->place,
                       "'%s' is not a time; write a date such as 2027-01-31 14:05:00, a Unix time, "
                       "or a duration such as '36 h'",
                       scenario_quote(loader, written));
    } else if (status != SCENARIO_UNITS_OK) {
        struct scenario_node node = {.text = written, .place = cell->place};
        scenario_type_error(loader, &node,
                            law == SCENARIO_LAW_BYTES ? SCENARIO_SIZE : SCENARIO_DURATION, false,
                            status);
    }
    return status == SCENARIO_UNITS_OK;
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

static bool read_column(struct scenario_loader *loader, const struct scenario_table *table,
                        struct scenario_trace_column *column, enum scenario_law_unit law)
{
    struct sim_law_point *points =
        scenario_allocate_array(&loader->memory, table->rows + 1, sizeof(*points));
    bool good = true;
    uint64_t sum = 0;
    column->points = points;
    column->digest = SCENARIO_DIGEST_START;
    for (uint32_t line = table->header + 1;
         line <= table->file->n_lines && loader->n_errors < SCENARIO_ERRORS_MAX;
         line += scenario_table_lines(table->file, line)) {
        struct scenario_cell cell;
        int64_t value = 0;
        enum scenario_row row = scenario_table_row(loader, table, line, &cell);
        if (row == SCENARIO_ROW_TOTAL) {
            leave_out(loader, cell.place);
        }
        good = good && row != SCENARIO_ROW_WRONG;
        if (row != SCENARIO_ROW_EMPTY && row != SCENARIO_ROW_WRONG && column->count == 0 &&
            is_unit_row(loader, column, &cell, law, &good)) {
            continue;
        }
        if (row != SCENARIO_ROW_VALUE && row != SCENARIO_ROW_DOUBT) {
            continue;
        }
        good = cell_value(loader, table, &cell, column->unit, law, &value) && good;
        // Any Unix time is close to the mean of the others, and a length must stay with its time.
        if (row == SCENARIO_ROW_DOUBT && !loader->reads_history &&
            is_total(column, value, sum, cell.alone)) {
            leave_out(loader, cell.place);
            continue;
        }
        if (column->decrease == NULL && column->count > 0 &&
            value < points[column->count - 1].value) {
            struct scenario_place *place = scenario_allocate(&loader->memory, sizeof(*place));
            *place = cell.place;
            column->decrease = place;
        }
        points[column->count].value = value;
        column->digest = scenario_digest_add(column->digest, value);
        column->count++;
        sum += (uint64_t)value;
    }
    return good && loader->n_errors < SCENARIO_ERRORS_MAX;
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
    const struct scenario_file *file =
        scenario_file_read(loader, name, path, SCENARIO_TRACE_BYTES_MAX, node->place);
    if (file == NULL) {
        return NULL;
    }
    struct scenario_table table;
    struct scenario_trace_column *read = scenario_allocate(&loader->memory, sizeof(*read));
    read->file = name;
    read->column = column;
    read->unit = unit;
    read->law = law;
    if (!scenario_table_open(loader, &table, file, node, path, column) ||
        !read_column(loader, &table, read, law)) {
        return NULL;
    }
    if (read->count == 0) {
        scenario_error(loader, node->place, "'%s' has no rows", scenario_quote(loader, path));
        return NULL;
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
