// SPDX-License-Identifier: GPL-3.0-or-later
//
// The numbers of the settings chart: the values, the unit and the scale of each row.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "charts/settings_parts.h"
#include "experiment/run/cut_off.h"

#define EXTREME_RATIO_MIN 4.0 // of a value to the next lower one, from which it leaves the scale
#define KIB 1024.0

bool settings_counts_runs(enum settings_cost cost)
{
    return cost == SETTINGS_FAILED || cost == SETTINGS_WRONG_OUTPUT;
}

static uint32_t count_runs(const struct run_outcomes *outcomes, enum settings_cost cost)
{
    const uint32_t finished_wrong = outcomes->counts[MODEL_OUTCOME_WRONG_OUTPUT];

    return cost == SETTINGS_FAILED ? outcomes->bad - finished_wrong
                                   : finished_wrong + outcomes->left_rows;
}

enum grid_metric settings_metric(enum settings_cost cost)
{
    static const enum grid_metric metrics[SETTINGS_COSTS] = {[SETTINGS_LOST_WORK] = GRID_LOST_WORK,
                                                             [SETTINGS_DELAY] = GRID_DELAY,
                                                             [SETTINGS_DURATION] = GRID_MAKESPAN,
                                                             [SETTINGS_BYTES] = GRID_BYTES,
                                                             [SETTINGS_REQUESTS] = GRID_REQUESTS};
    return metrics[cost];
}

double settings_value(const struct settings_cell *cell, enum settings_cost cost)
{
    if (cell->point == NULL) {
        return (double)NAN;
    }
    if (settings_counts_runs(cost)) {
        return count_runs(&cell->point->outcomes, cost) / fmax(1, cell->point->outcomes.runs);
    }
    const struct run_spread *estimate = &cell->point->all[settings_metric(cost)];
    return estimate->n > 0 ? estimate->mean : (double)NAN;
}

struct util_estimate settings_format(const struct settings_row *row,
                                     const struct settings_cell *cell)
{
    const struct run_outcomes *outcomes = &cell->point->outcomes;
    const double value = settings_value(cell, row->cost);
    struct util_estimate words = {""};
    if (settings_counts_runs(row->cost)) {
        (void)snprintf(words.text, sizeof(words.text), "%" PRIu32 "/%" PRIu32,
                       count_runs(outcomes, row->cost), outcomes->runs);
    } else if (row->cost == SETTINGS_REQUESTS && row->unit.size <= 1) {
        (void)snprintf(words.text, sizeof(words.text), "%.0f", round(value));
    } else {
        const bool is_lower_bound = row->cost == SETTINGS_DELAY &&
                                    run_cut_off_count(outcomes) > 0 && !outcomes->has_early_cut;
        (void)snprintf(words.text, sizeof(words.text), "%s%.30s", is_lower_bound ? ">" : "",
                       util_estimate(&(struct util_style){0}, row->unit, value, (double)NAN).text);
    }
    return words;
}

bool settings_is_flat(const struct settings_line *line, enum settings_cost cost)
{
    double low = (double)INFINITY;
    double high = 0;
    for (uint32_t i = 0; i < SETTINGS_VALUES_MAX; i++) {
        low = fmin(low, settings_value(&line->cells[i], cost));
        high = fmax(high, settings_value(&line->cells[i], cost));
    }
    return high - low <= FIGURE_FLAT_SHARE * high;
}

// The largest cost in the columns, unless one value of one setting dwarfs all others. It is NAN if
// no cost is known.
static double find_scale_end(const struct settings_column *columns, uint32_t n,
                             enum settings_cost cost)
{
    double first = (double)NAN;
    double second = 0;
    uint32_t n_known = 0;
    for (const struct settings_column *column = columns; column < columns + n; column++) {
        for (uint32_t place = 0; place < column->n_values; place++) {
            double value = (double)NAN;
            for (uint32_t line = 0; line < column->n_lines; line++) {
                value = fmax(value, settings_value(&column->lines[line].cells[place], cost));
            }
            if (!isnan(value)) {
                second = n_known++ > 0 ? fmax(second, fmin(first, value)) : 0;
                first = fmax(first, value);
            }
        }
    }
    const bool is_extreme = n_known > 2 && second > 0 && first >= EXTREME_RATIO_MIN * second;
    return is_extreme && !settings_counts_runs(cost) ? second : first;
}

static struct util_unit choose_unit(const struct settings_chart *chart, enum settings_cost cost,
                                    double high)
{
    static const struct util_unit sizes[] = {
        {1, "bytes"}, {KIB, "KiB"}, {KIB * KIB, "MiB"}, {KIB * KIB * KIB, "GiB"}};
    size_t size = 0;
    switch (cost) {
    case SETTINGS_FAILED:
    case SETTINGS_WRONG_OUTPUT:
        return (struct util_unit){0.01, "% of runs"};
    case SETTINGS_LOST_WORK:
        return chart->work_unit;
    case SETTINGS_DELAY:
        return chart->delay_unit;
    case SETTINGS_DURATION:
        return chart->duration_unit;
    case SETTINGS_BYTES:
        while (size + 1 < sizeof(sizes) / sizeof(sizes[0]) && high >= sizes[size + 1].size) {
            size++;
        }
        return sizes[size];
    case SETTINGS_REQUESTS:
    case SETTINGS_COSTS:
        break;
    }
    return high < 1e5 ? (struct util_unit){1, ""} : (struct util_unit){1e3, "thousand"};
}

static bool are_all_flat(const struct settings_column *columns, uint32_t n, enum settings_cost cost)
{
    for (const struct settings_column *column = columns; column < columns + n; column++) {
        for (uint32_t line = 0; line < column->n_lines; line++) {
            if (!settings_is_flat(&column->lines[line], cost)) {
                return false;
            }
        }
    }
    return true;
}

bool settings_has_effect(const struct settings_column *column)
{
    for (enum settings_cost cost = 0; cost < SETTINGS_COSTS; cost++) {
        if (!are_all_flat(column, 1, cost)) {
            return true;
        }
    }
    return false;
}

struct settings_row settings_row_of(const struct settings_chart *chart,
                                    const struct settings_column *columns, uint32_t n,
                                    enum settings_cost cost)
{
    static const char *const titles[SETTINGS_COSTS] = {
        "Failed", "Wrong output", "Lost work", "Delay", "Duration", "Written", "Requests"};
    const double high = find_scale_end(columns, n, cost);
    struct settings_row row = {.cost = cost,
                               .title = titles[cost],
                               .unit = choose_unit(chart, cost, high),
                               .is_shown = settings_counts_runs(cost) ? high > 0 : !isnan(high)};
    row.is_shown &= cost != (chart->has_durations ? SETTINGS_DELAY : SETTINGS_DURATION);
    row.high = high > 0 ? high : row.unit.size;
    // As in their tables, timeouts have no rows for the I/O that they do not change.
    if (columns->is_sensitivity && cost >= SETTINGS_BYTES && are_all_flat(columns, n, cost)) {
        row.is_shown = false;
    }
    return row;
}
