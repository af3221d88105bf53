// SPDX-License-Identifier: GPL-3.0-or-later
//
// What differs between two points of a sweep: their results, and their options.
#include <stdio.h>
#include <math.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/redact.h"
#include "loader/units.h"
#include "loader/vocabulary.h"
#include "tuning/choice/ranking.h"
#include "util/names.h"

// The rows of a shard have few seeds in common, and only those are compared.
static bool lacks_pairs(size_t n_pairs, uint64_t n_baseline, uint64_t n_candidate)
{
    // One row may have a subset of the other's seeds, unless that is a single seed.
    return n_pairs > 1 ? n_pairs < n_baseline && n_pairs < n_candidate
                       : n_pairs < n_baseline || n_pairs < n_candidate;
}

// A few pairs can agree by chance. Their interval then has no width, and would claim certainty.
struct claim ranking_judge(const struct grid_point *baseline, const struct grid_point *candidate,
                           const struct stats_difference *difference)
{
    const bool has_width = difference->interval.low < difference->interval.high;

    return !has_width && lacks_pairs(difference->n, baseline->n_runs, candidate->n_runs)
               ? claim_unknown()
               : claim_of_cost(difference);
}

struct claim ranking_compare(const struct grid_point *baseline, const struct grid_point *candidate,
                             enum grid_metric metric)
{
    const struct stats_difference difference = grid_compare_metric(baseline, candidate, metric);
    struct claim claim = ranking_judge(baseline, candidate, &difference);
    const struct stats_interval interval = claim.change.interval;

    // The size must agree with the means in the tables, which are scaled after a race.
    if ((baseline->has_fewer_runs || candidate->has_fewer_runs) && claim.state != CLAIM_UNKNOWN &&
        baseline->all[metric].mean > 0) {
        const double percent = 100 * (candidate->all[metric].mean / baseline->all[metric].mean - 1);

        claim.change.value = fmax(interval.low, fmin(interval.high, percent));
    }
    return claim;
}

struct claim ranking_lost_change(const struct grid *grid, uint32_t point)
{
    if (grid->fixed == GRID_NONE || grid->is_sensitivity) {
        return claim_unknown();
    }
    return ranking_compare(&grid->points[grid->fixed], &grid->points[point], GRID_LOST_WORK);
}

// --- options -------------------------------------------------------------------------------------

const char *ranking_option_of(const char *path, const char *value)
{
    const char *key = scenario_flink_key_of_path(path);

    if (key == NULL && scenario_path_is_setting(path) &&
        (!scenario_path_is_secret(path) || scenario_value_is_public(path, value))) {
        key = util_starts_with(path, "config.") ? path + strlen("config.") : path;
    }
    return strlen(value) < HAZARD_VALUE_SIZE ? key : NULL;
}

static void unquote(const char *text, char value[HAZARD_VALUE_SIZE])
{
    const size_t length = strlen(text);
    const bool is_single = length >= 2 && text[0] == '\'' && text[length - 1] == '\'';
    // Escapes need the quotes, and are rare enough to leave as they are.
    const bool is_double =
        length >= 2 && text[0] == '"' && strpbrk(text + 1, "\"\\") == text + length - 1;
    const size_t quote = is_single || is_double ? 1 : 0;
    size_t n = 0;

    for (size_t i = quote; i < length - quote && n + 1 < HAZARD_VALUE_SIZE; i++) {
        value[n++] = text[i];
        i += is_single && text[i] == '\'' ? 1 : 0;
    }
    value[n] = '\0';
}

// Flink reads durations as scenario files write them, but for microseconds, which it calls "µs".
void ranking_option_value(const char *key, const char *text, char value[HAZARD_VALUE_SIZE])
{
    const struct scenario_option *row = scenario_options_find(SCENARIO_SECTION_CONFIG, key);
    int64_t number;

    unquote(text, value);
    if (row != NULL && row->type == SCENARIO_SIZE &&
        scenario_units_flink_size(text, &number) == SCENARIO_UNITS_OK) {
        scenario_units_size_text(number, value);
    } else if (row != NULL && row->type == SCENARIO_DURATION &&
               scenario_units_flink_duration(text, &number) == SCENARIO_UNITS_OK) {
        scenario_units_duration_text(number, value);
        if (strstr(value, " us") != NULL) {
            (void)snprintf(value, HAZARD_VALUE_SIZE, "%lld ns", (long long)number);
        }
    }
}
