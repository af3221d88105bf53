// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/prefer.h"

#include "experiment/choose.h"

static uint32_t count_of(const struct stats_shift *shift, bool is_candidate)
{
    return is_candidate && shift->share.clear ? shift->after : shift->before;
}

static struct choice_cell cell_of(const struct stats_comparison *comparison, bool is_candidate)
{
    const uint32_t bad = count_of(&comparison->bad, is_candidate);
    const uint32_t silent = count_of(&comparison->wrong, is_candidate);

    return (struct choice_cell){.runs = comparison->pairs,
                                .failed = bad > silent ? bad - silent : 0,
                                .wrong = count_of(&comparison->any_wrong, is_candidate),
                                .silent = silent};
}

enum stats_preference choice_prefer(const struct stats_comparison *comparison, enum run_cost cost)
{
    const struct stats_difference *difference = &comparison->costs[cost];
    const struct choice_cell cells[] = {cell_of(comparison, false), cell_of(comparison, true)};
    // A delay can be zero or negative, so the rule gets only the direction of the change.
    const double factor = !difference->clear ? 1 : difference->mean < 0 ? 0.5 : 2;
    struct choice_row rows[] = {{.cells = &cells[0], .cost = 1, .is_candidate = true},
                                {.cells = &cells[1], .cost = factor, .is_candidate = true}};

    if (choose(rows, 2, 1, 0) == 1) {
        return STATS_CLEARLY_BETTER;
    }
    return rows[1].step == CHOICE_EQUALLY_GOOD ? STATS_NO_CLEAR_DIFFERENCE : STATS_CLEARLY_WORSE;
}
