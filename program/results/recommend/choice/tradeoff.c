// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/tradeoff.h"

#include <math.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/survey/review.h"
#include "util/allocate.h"
#include "util/sort.h"

// Twice the bytes must save a fifth of the lost work, and twice the requests 5%.
#define BYTES_EXPONENT 0.32
#define REQUESTS_EXPONENT 0.07

// --- points as rows ------------------------------------------------------------------------------

// Most starts in a history meet no failure, and would make every risk look small.
static struct choice_cell count_for_choice(const struct survey *survey,
                                           const struct survey_point *point)
{
    struct choice_cell cell = {0};

    for (const struct results_observation *run = point->runs; run < point->runs + point->n_runs;
         run++) {
        if (point->faults.hits.runs == 0 || run->is_hit || run->has_failover ||
            run->outcome != MODEL_OUTCOME_FINISHED) {
            choice_count(&cell, run, survey->accepts_duplicates);
        }
    }
    return cell;
}

// A pooled point has a part for each condition. Any other point is its only part.
static uint32_t count_parts(const struct survey_point *point)
{
    return point->n_members > 0 ? point->n_members : 1;
}

static const struct survey_point *part_of(const struct survey_point *point, uint32_t index)
{
    return point->n_members > 0 ? point->members[index] : point;
}

bool tradeoff_has_bad_runs(const struct survey *survey, const struct survey_point *point)
{
    for (uint32_t m = 0; m < count_parts(point); m++) {
        if (count_for_choice(survey, part_of(point, m)).bad > 0) {
            return true;
        }
    }
    return false;
}

struct choice_cell tradeoff_count(const struct survey_point *point)
{
    struct choice_cell cell = {0};

    for (uint32_t m = 0; m < count_parts(point); m++) {
        for (uint32_t i = 0; i < part_of(point, m)->n_runs; i++) {
            choice_count(&cell, &part_of(point, m)->runs[i], false);
        }
    }
    return cell;
}

static double mean_of(const struct survey_point *point, enum survey_metric metric)
{
    return point->all[metric].n > 0 ? point->all[metric].mean : 0;
}

// The distance from the current values, in steps along the axes.
static uint32_t count_steps(const struct survey *survey, const struct survey_point *point)
{
    uint32_t steps = 0;

    for (uint32_t a = 0; survey->fixed != SURVEY_NONE && a < survey->n_axes; a++) {
        const uint32_t own = survey->points[survey->fixed].values[a];

        steps += point->values[a] > own ? point->values[a] - own : own - point->values[a];
    }
    return steps;
}

struct table {
    const struct survey *survey;
    const double *costs; // by point
    uint32_t *points;    // of the rows
    struct choice_row *rows;
    struct choice_cell *cells;
    uint32_t n_rows, n_cells, current;
};

// The fewest changes, then the lowest cost, the least I/O, and the values nearest to the current.
static bool is_preferred(const void *left, const void *right, const void *context)
{
    const struct table *table = context;
    const struct survey *survey = table->survey;
    const struct survey_point *a = &survey->points[*(const uint32_t *)left];
    const struct survey_point *b = &survey->points[*(const uint32_t *)right];
    const double differences[] = {
        (double)survey_count_changes(survey, a) - survey_count_changes(survey, b),
        table->costs[a - survey->points] - table->costs[b - survey->points],
        mean_of(a, SURVEY_BYTES) - mean_of(b, SURVEY_BYTES),
        mean_of(a, SURVEY_REQUESTS) - mean_of(b, SURVEY_REQUESTS),
        (double)count_steps(survey, a) - count_steps(survey, b)};

    for (size_t i = 0; i < sizeof(differences) / sizeof(differences[0]); i++) {
        if (fabs(differences[i]) > 0) {
            return differences[i] < 0;
        }
    }
    return false;
}

static void fill_row(struct table *table, uint32_t index, uint32_t current, double cost)
{
    const struct survey *survey = table->survey;
    const struct survey_point *point = &survey->points[table->points[index]];
    struct choice_cell *cells = table->cells + (size_t)index * table->n_cells;
    struct choice_row *row = &table->rows[index];

    *row = (struct choice_row){.cells = cells, .cost = cost};
    for (uint32_t m = 0; m < table->n_cells; m++) {
        cells[m] = count_for_choice(survey, part_of(point, m));
        if (current != SURVEY_NONE) {
            row->slowdown =
                fmax(row->slowdown,
                     survey_slowdown(part_of(&survey->points[current], m), part_of(point, m)));
        }
    }
    table->current = table->points[index] == current ? index : table->current;
}

static void make_table(struct table *table, uint32_t current)
{
    const struct survey *survey = table->survey;
    const double *costs = table->costs;

    table->points = util_calloc((size_t)survey->n_points + 1, sizeof(*table->points));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (i == current || !isnan(costs[i])) {
            table->points[table->n_rows++] = i;
            table->n_cells = count_parts(&survey->points[i]);
        }
    }
    util_sort(table->points, table->n_rows, sizeof(*table->points), is_preferred, table);
    table->rows = util_calloc((size_t)table->n_rows + 1, sizeof(*table->rows));
    table->cells = util_calloc((size_t)table->n_rows * table->n_cells + 1, sizeof(*table->cells));
    for (uint32_t i = 0; i < table->n_rows; i++) {
        fill_row(table, i, current, costs[table->points[i]]);
    }
}

static uint32_t choose_row(struct table *table, struct tradeoff_row *rows)
{
    for (uint32_t i = 0; i < table->n_rows; i++) {
        struct choice_row *row = &table->rows[i];

        if (!isnan(row->cost)) {
            rows[table->points[i]].rule =
                tradeoff_rejecting_rule(table->survey, &table->survey->points[table->points[i]]);
            row->is_candidate = rows[table->points[i]].rule == NULL;
            row->step = CHOICE_REJECTED;
        }
    }
    return choose(table->rows, table->n_rows, table->n_cells, table->current);
}

// The rows that set the limits of the second and the third step must be checked too.
static const struct survey_point *find_unchecked(const struct table *table)
{
    const struct choice_row *cheapest = NULL;

    for (const struct choice_row *row = table->rows; row < table->rows + table->n_rows; row++) {
        const struct survey_point *point = &table->survey->points[table->points[row - table->rows]];

        if (row->is_candidate && row->step == CHOICE_CHOSEN && point->pending) {
            return point;
        }
        if (row->is_candidate && row->step >= CHOICE_EQUALLY_GOOD &&
            (cheapest == NULL || row->cost < cheapest->cost)) {
            cheapest = row;
        }
    }
    const struct survey_point *point =
        cheapest != NULL ? &table->survey->points[table->points[cheapest - table->rows]] : NULL;

    return point != NULL && point->pending ? point : NULL;
}

int tradeoff_choose(const struct survey *survey, uint32_t current, const double *costs,
                    struct tradeoff_row *rows, uint32_t *best)
{
    struct table table = {.survey = survey, .costs = costs, .current = CHOICE_NONE};

    tradeoff_flag_current(survey);
    current = current != SURVEY_NONE && survey->points[current].n_runs > 0 ? current : SURVEY_NONE;
    make_table(&table, current);
    uint32_t chosen = choose_row(&table, rows);

    while (find_unchecked(&table) != NULL) {
        survey_flag_point(survey, find_unchecked(&table));
        chosen = choose_row(&table, rows);
    }
    for (uint32_t i = 0; i < table.n_rows; i++) {
        if (!isnan(table.rows[i].cost)) {
            rows[table.points[i]].step = table.rows[i].step;
        }
    }
    *best = chosen != CHOICE_NONE ? table.points[chosen] : SURVEY_NONE;
    free(table.points);
    free(table.rows);
    free(table.cells);
    return survey->queries->code;
}

// --- the cost ------------------------------------------------------------------------------------

// A row without an event log would cost nothing, so it counts with the smallest log of the sweep.
static double find_least_io(const struct survey *survey, enum survey_metric metric)
{
    double least = HUGE_VAL;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        const double mean = mean_of(&survey->points[i], metric);

        least = mean > 0 ? fmin(least, mean) : least;
    }
    return isfinite(least) ? least : 1;
}

// Timeouts act on the delay. `axis` is the one that a step varies, or SURVEY_NONE for all.
static bool varies_only_timeouts(const struct survey *survey, uint32_t axis)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if ((axis == SURVEY_NONE || a == axis) && tradeoff_is_varied(&survey->axes[a]) &&
            !survey->axes[a].is_timeout) {
            return false;
        }
    }
    return true;
}

// The geometric mean over the conditions, so that a small job counts as much as a large one.
static double cost_of(const struct survey_point *point, enum survey_metric metric,
                      double least_bytes, double least_requests)
{
    double sum = 0;

    for (uint32_t m = 0; m < count_parts(point); m++) {
        const struct survey_point *part = part_of(point, m);
        const double negligible_ns = results_negligible_ns(mean_of(part, SURVEY_MAKESPAN));

        sum += log(fmax(mean_of(part, metric), fmax(1, negligible_ns))) +
               BYTES_EXPONENT * log(fmax(mean_of(part, SURVEY_BYTES), least_bytes)) +
               REQUESTS_EXPONENT * log(fmax(mean_of(part, SURVEY_REQUESTS), least_requests));
    }
    return exp(sum / count_parts(point));
}

// Returns the costs by point, for the points of one step or, with SURVEY_NONE, for all.
static double *list_costs(const struct tradeoff *t, uint32_t axis)
{
    const struct survey *survey = t->survey;
    const enum survey_metric metric =
        varies_only_timeouts(survey, axis) ? SURVEY_DELAY : SURVEY_LOST_WORK;
    const double least_bytes = find_least_io(survey, SURVEY_BYTES);
    const double least_requests = find_least_io(survey, SURVEY_REQUESTS);
    double *costs = util_calloc((size_t)survey->n_points + 1, sizeof(*costs));

    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        const bool is_row = tradeoff_is_in_grid(survey, i) && !point->is_excluded &&
                            (axis == SURVEY_NONE || tradeoff_is_in_table(t, axis, i));

        costs[i] = is_row ? cost_of(point, metric, least_bytes, least_requests) : (double)NAN;
    }
    return costs;
}

static void choose_along(struct tradeoff *t, uint32_t axis, uint32_t current)
{
    double *costs = list_costs(t, axis);

    tradeoff_choose(t->survey, current, costs, t->rows, &t->best);
    free(costs);
}

int tradeoff_follow_steps(struct tradeoff *t, uint32_t n_steps)
{
    const struct survey *survey = t->survey;
    uint32_t center = survey->fixed;
    uint32_t last = SURVEY_NONE;

    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        last = results_axis_is_tuned_last(survey->axes[axis].path) ? axis : last;
    }
    t->best = center;
    for (uint32_t step = 0; step < n_steps; step++) {
        const uint32_t axis = results_step_axis(step, survey->n_axes, last);

        t->centers[axis] = center;
        if (center != SURVEY_NONE && tradeoff_is_varied(&survey->axes[axis])) {
            choose_along(t, axis, center);
            center = t->best != SURVEY_NONE ? t->best : center;
        }
    }
    return survey->queries->code;
}

// Whether a point has every value in which another differs from the survey's `fixed` point.
static bool has_changes_of(const struct survey *survey, uint32_t point, uint32_t other)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const uint32_t value = survey->points[other].values[a];

        if (survey->points[point].values[a] != value &&
            (survey->fixed == SURVEY_NONE || survey->points[survey->fixed].values[a] != value)) {
            return false;
        }
    }
    return true;
}

uint32_t tradeoff_rank(const struct tradeoff *t, uint32_t *points, uint32_t n_max)
{
    const struct survey *survey = t->survey;
    struct tradeoff_row *rows = util_calloc((size_t)survey->n_points + 1, sizeof(*rows));
    double *costs = list_costs(t, SURVEY_NONE);
    uint32_t next = t->best;
    uint32_t n = 0;

    while (next != SURVEY_NONE && next != survey->fixed && n < n_max) {
        points[n++] = next;
        for (uint32_t i = 0; i < survey->n_points; i++) {
            costs[i] = has_changes_of(survey, i, next) ? (double)NAN : costs[i];
        }
        if (n == n_max || tradeoff_choose(survey, survey->fixed, costs, rows, &next) != SQLITE_OK) {
            break;
        }
    }
    free(costs);
    free(rows);
    return n;
}

// --- the decision --------------------------------------------------------------------------------

bool tradeoff_is_incomplete(const struct survey *survey)
{
    // Of a sweep without `tune`, --where may have selected a part on purpose.
    return survey->is_interrupted || (survey->tuning > 0 && survey->lacks_runs) ||
           survey_has_gaps(survey);
}

// The point that stands for a condition apart from any choice.
static uint32_t own_point(const struct survey *survey)
{
    return survey->fixed != SURVEY_NONE ? survey->fixed : survey->least_lost_work;
}

// A slower row meets more failures, so the choice must not select the row that is counted.
const struct survey_point *tradeoff_sampled_point(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;

    return part_of(&survey->points[own_point(survey)], 0);
}

static enum tradeoff_gap check_runs(const struct tradeoff *t)
{
    if (tradeoff_is_incomplete(t->survey)) {
        return TRADEOFF_INCOMPLETE;
    }
    if (results_fault_counts_lack_hits(&tradeoff_sampled_point(t)->faults)) {
        return TRADEOFF_FEW_HITS;
    }
    // A lost TaskManager causes no failover, so it counts by its lost work.
    return t->survey->n_failover_runs > 0 || t->survey->n_causes > 0 ? TRADEOFF_NO_GAP
                                                                     : TRADEOFF_NO_FAILURE;
}

void tradeoff_conclude(struct tradeoff *t)
{
    const struct survey *survey = t->survey;

    t->center = t->best != SURVEY_NONE ? t->best : own_point(survey);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        t->centers[a] = t->centers[a] != SURVEY_NONE ? t->centers[a] : t->center;
    }
    survey_read_setup(survey, &survey->points[t->center], &t->setup);
    if (t->gap == TRADEOFF_NO_GAP) {
        t->gap = t->best == SURVEY_NONE       ? TRADEOFF_ALL_DROPPED
                 : t->setup.moment[0] != '\0' ? TRADEOFF_ONE_MOMENT
                                              : TRADEOFF_NO_GAP;
    }
    t->recommended = t->gap == TRADEOFF_NO_GAP ? t->best : SURVEY_NONE;
    t->status = t->recommended == SURVEY_NONE       ? TRADEOFF_NONE
                : t->recommended == survey->current ? TRADEOFF_KEEP
                                                    : TRADEOFF_CHANGE;
}

void tradeoff_decide(struct tradeoff *t)
{
    const struct survey *survey = t->survey;

    if (survey->is_stepwise && survey->fixed != SURVEY_NONE) {
        tradeoff_follow_steps(t, survey->n_axes);
    } else {
        choose_along(t, SURVEY_NONE, survey->fixed);
    }
    t->gap = check_runs(t);
    // Such runs compare nothing. What a rule says of a value still holds.
    for (uint32_t i = 0; t->gap != TRADEOFF_NO_GAP && i < survey->n_points; i++) {
        t->rows[i].step = t->rows[i].rule != NULL ? CHOICE_REJECTED : CHOICE_NOT_COMPARED;
        t->best = SURVEY_NONE;
    }
    tradeoff_conclude(t);
    // The best of the listed values can be worse than the current one.
    if (survey->fixed == SURVEY_NONE) {
        t->recommended = SURVEY_NONE;
        t->status = TRADEOFF_NONE;
    }
}

bool tradeoff_is_in_grid(const struct survey *survey, uint32_t point)
{
    return survey->points[point].n_runs > 0 &&
           (point != survey->current || survey->fixed == SURVEY_NONE ||
            tradeoff_are_comparable(survey, &survey->points[point],
                                    &survey->points[survey->fixed]));
}

bool tradeoff_is_in_table(const struct tradeoff *t, uint32_t axis, uint32_t point)
{
    const struct survey_point *center = &t->survey->points[t->centers[axis]];
    const struct survey_point *own = &t->survey->points[point];

    return own->n_runs > 0 && survey_distance(t->survey, center, own) ==
                                  (own->values[axis] != center->values[axis] ? 1 : 0);
}

const char *tradeoff_gap_name(enum tradeoff_gap gap)
{
    static const char *const names[] = {
        [TRADEOFF_EARLIER_RULE] = "earlier-rule", [TRADEOFF_INCOMPLETE] = "incomplete",
        [TRADEOFF_NO_SETTINGS] = "no-settings",   [TRADEOFF_FEW_HITS] = "few-hits",
        [TRADEOFF_NO_FAILURE] = "no-failover",    [TRADEOFF_ALL_DROPPED] = "all-ruled-out",
        [TRADEOFF_ONE_MOMENT] = "one-moment",     [TRADEOFF_UNMEASURED] = "unmeasured"};

    return names[gap];
}
