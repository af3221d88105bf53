// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/ranking.h"

#include <math.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "database/definition.h"
#include "database/grid/review.h"
#include "database/query.h"
#include "experiment/statistics/warnings.h"
#include "loader/flink_keys.h"
#include "tuning/choice/parts.h"
#include "util/allocate.h"
#include "util/sort.h"

// Twice the bytes must save a fifth of the lost work, and twice the requests 5%.
#define BYTES_EXPONENT 0.32
#define REQUESTS_EXPONENT 0.07

// --- points as rows ------------------------------------------------------------------------------

struct rating_cell ranking_sample(const struct grid *grid, const struct grid_point *point)
{
    return (struct rating_cell){point->runs, point->n_runs,
                                point->faults.hits.runs > 0 && grid_has_own_faults(grid, point)};
}

static uint64_t accepted_causes_of(const struct grid *grid)
{
    return rating_with_duplicates(grid->accepted_causes, grid->accepts_duplicates);
}

struct rating ranking_rate(const struct ranking *t, const struct grid_point *baseline,
                           const struct grid_point *candidate, unsigned measures)
{
    const struct rating_cell before = ranking_sample(t->grid, baseline);
    const struct rating_cell after = ranking_sample(t->grid, candidate);
    struct rating_terms terms = t->terms;

    terms.measures = measures;
    return rating_of_change(&before, &after, 1, terms);
}

// A pooled point has a part for each condition. Any other point is its only part.
static uint32_t count_parts(const struct grid_point *point)
{
    return point->n_members > 0 ? point->n_members : 1;
}

static const struct grid_point *part_of(const struct grid_point *point, uint32_t index)
{
    return point->n_members > 0 ? point->members[index] : point;
}

bool ranking_has_bad_runs(const struct grid *grid, const struct grid_point *point)
{
    for (uint32_t m = 0; m < count_parts(point); m++) {
        if (choice_cell_of(ranking_sample(grid, part_of(point, m)), accepted_causes_of(grid)).bad >
            0) {
            return true;
        }
    }
    return false;
}

struct choice_cell ranking_count(const struct grid_point *point)
{
    struct choice_cell cell = {0};

    for (uint32_t m = 0; m < count_parts(point); m++) {
        for (uint32_t i = 0; i < part_of(point, m)->n_runs; i++) {
            choice_count(&cell, &part_of(point, m)->runs[i]);
        }
    }
    return cell;
}

static double mean_of(const struct grid_point *point, enum grid_metric metric)
{
    return point->all[metric].n > 0 ? point->all[metric].mean : 0;
}

// The distance from the current values, in steps along the axes.
static uint32_t count_steps(const struct grid *grid, const struct grid_point *point)
{
    uint32_t steps = 0;

    for (uint32_t a = 0; grid->fixed != GRID_NONE && a < grid->n_axes; a++) {
        const uint32_t own = grid->points[grid->fixed].values[a];

        steps += point->values[a] > own ? point->values[a] - own : own - point->values[a];
    }
    return steps;
}

struct table {
    const struct grid *grid;
    const double *costs; // by point
    uint64_t accepted_causes;
    const bool *are_harmful; // by point; may be NULL
    uint32_t *points;    // of the rows
    struct choice_row *rows;
    struct choice_cell *cells;
    bool *has_silent_runs; // the current point, by cell
    uint32_t n_rows, n_cells, current;
};

// The fewest changes, then the lowest cost, the least I/O, and the values nearest to the current.
static bool is_preferred(const void *left, const void *right, const void *context)
{
    const struct table *table = context;
    const struct grid *grid = table->grid;
    const struct grid_point *a = &grid->points[*(const uint32_t *)left];
    const struct grid_point *b = &grid->points[*(const uint32_t *)right];
    const double differences[] = {(double)grid_count_changes(grid, a) - grid_count_changes(grid, b),
                                  table->costs[a - grid->points] - table->costs[b - grid->points],
                                  mean_of(a, GRID_BYTES) - mean_of(b, GRID_BYTES),
                                  mean_of(a, GRID_REQUESTS) - mean_of(b, GRID_REQUESTS),
                                  (double)count_steps(grid, a) - count_steps(grid, b)};

    for (size_t i = 0; i < sizeof(differences) / sizeof(differences[0]); i++) {
        if (fabs(differences[i]) > 0) {
            return differences[i] < 0;
        }
    }
    return false;
}

static void fill_row(struct table *table, uint32_t index, uint32_t current, double cost)
{
    const struct grid *grid = table->grid;
    const struct grid_point *point = &grid->points[table->points[index]];
    struct choice_cell *cells = table->cells + (size_t)index * table->n_cells;
    struct choice_row *row = &table->rows[index];

    *row = (struct choice_row){.cells = cells, .cost = cost};
    for (uint32_t m = 0; m < table->n_cells; m++) {
        cells[m] = choice_cell_of(ranking_sample(grid, part_of(point, m)), table->accepted_causes);
        if (current != GRID_NONE) {
            // A sweep does not read from the options whether the job can repeat rows today.
            row->risks_output |= cells[m].silent > 0 && !table->has_silent_runs[m];
            row->slowdown = fmax(row->slowdown, grid_slowdown(part_of(&grid->points[current], m),
                                                              part_of(point, m)));
        }
    }
    table->current = table->points[index] == current ? index : table->current;
}

static void make_table(struct table *table, uint32_t current)
{
    const struct grid *grid = table->grid;
    const double *costs = table->costs;

    table->points = util_calloc((size_t)grid->n_points + 1, sizeof(*table->points));
    for (uint32_t i = 0; i < grid->n_points; i++) {
        if (i == current || !isnan(costs[i])) {
            table->points[table->n_rows++] = i;
            table->n_cells = count_parts(&grid->points[i]);
        }
    }
    util_sort(table->points, table->n_rows, sizeof(*table->points), is_preferred, table);
    table->rows = util_calloc((size_t)table->n_rows + 1, sizeof(*table->rows));
    table->cells = util_calloc((size_t)table->n_rows * table->n_cells + 1, sizeof(*table->cells));
    table->has_silent_runs = util_calloc((size_t)table->n_cells + 1, sizeof(bool));
    for (uint32_t m = 0; current != GRID_NONE && m < table->n_cells; m++) {
        const struct rating_cell own = ranking_sample(grid, part_of(&grid->points[current], m));

        table->has_silent_runs[m] = choice_cell_of(own, table->accepted_causes).silent > 0;
    }
    for (uint32_t i = 0; i < table->n_rows; i++) {
        fill_row(table, i, current, costs[table->points[i]]);
    }
}

static uint32_t choose_row(struct table *table, struct ranking_row *rows)
{
    for (uint32_t i = 0; i < table->n_rows; i++) {
        struct choice_row *row = &table->rows[i];
        const uint32_t point = table->points[i];

        if (!isnan(row->cost)) {
            const bool is_harmful = table->are_harmful != NULL && table->are_harmful[point];

            rows[point].rule = ranking_rejecting_rule(table->grid, &table->grid->points[point]);
            row->is_candidate = rows[point].rule == NULL && !is_harmful;
            row->step = rows[point].rule != NULL ? CHOICE_REJECTED : CHOICE_HARMFUL_TUNING;
        }
    }
    return choose_for_all(table->rows, table->n_rows, table->n_cells, table->current);
}

// The rows that set the limits of the second and the third step must be checked too.
static const struct grid_point *find_unchecked(const struct table *table)
{
    const struct choice_row *cheapest = NULL;

    for (const struct choice_row *row = table->rows; row < table->rows + table->n_rows; row++) {
        const struct grid_point *point = &table->grid->points[table->points[row - table->rows]];

        if (row->is_candidate && row->step == CHOICE_CHOSEN && point->pending) {
            return point;
        }
        if (row->is_candidate && row->step >= CHOICE_EQUALLY_GOOD &&
            (cheapest == NULL || row->cost < cheapest->cost)) {
            cheapest = row;
        }
    }
    const struct grid_point *point =
        cheapest != NULL ? &table->grid->points[table->points[cheapest - table->rows]] : NULL;

    return point != NULL && point->pending ? point : NULL;
}

// `table` has only what it is made from.
static int choose_point(struct table table, uint32_t current, struct ranking_row *rows,
                        uint32_t *best)
{
    const struct grid *grid = table.grid;

    table.current = CHOICE_NONE;
    ranking_flag_current(grid);
    current = current != GRID_NONE && grid->points[current].n_runs > 0 ? current : GRID_NONE;
    make_table(&table, current);
    uint32_t chosen = choose_row(&table, rows);

    while (find_unchecked(&table) != NULL) {
        grid_flag_point(grid, find_unchecked(&table));
        chosen = choose_row(&table, rows);
    }
    for (uint32_t i = 0; i < table.n_rows; i++) {
        if (!isnan(table.rows[i].cost)) {
            rows[table.points[i]].step = table.rows[i].step;
        }
    }
    *best = chosen != CHOICE_NONE ? table.points[chosen] : GRID_NONE;
    free(table.points);
    free(table.rows);
    free(table.cells);
    free(table.has_silent_runs);
    return grid->queries->code;
}

int ranking_choose(const struct grid *grid, uint32_t current, const double *costs,
                   struct ranking_row *rows, uint32_t *best)
{
    const struct table table = {
        .grid = grid, .costs = costs, .accepted_causes = accepted_causes_of(grid)};

    return choose_point(table, current, rows, best);
}

static bool only_costs(const struct ranking *t, const struct grid_point *point)
{
    const struct grid_point *fixed = &t->grid->points[t->grid->fixed];

    for (uint32_t m = 0; m < count_parts(point); m++) {
        const struct rating rating =
            ranking_rate(t, part_of(fixed, m), part_of(point, m), RATING_WITHOUT_IO);

        if (rating_only_costs(&rating)) {
            return true;
        }
    }
    return false;
}

// Less I/O does not pay for clearly more lost work or delay than with the current values, unless a
// rule rejects those.
int ranking_choose_by_own_costs(const struct ranking *t, uint32_t current, const double *costs,
                                struct ranking_row *rows, uint32_t *best)
{
    const struct grid *grid = t->grid;
    bool *are_harmful = util_calloc((size_t)grid->n_points + 1, sizeof(*are_harmful));

    ranking_flag_current(grid);
    const bool can_stay = grid->fixed != GRID_NONE && grid->points[grid->fixed].n_runs > 0 &&
                          ranking_rejecting_rule(grid, &grid->points[grid->fixed]) == NULL;

    for (uint32_t i = 0; can_stay && i < grid->n_points; i++) {
        are_harmful[i] = i != grid->fixed && !isnan(costs[i]) && only_costs(t, &grid->points[i]);
    }
    const struct table table = {.grid = grid,
                                .costs = costs,
                                .accepted_causes = t->terms.accepted_causes,
                                .are_harmful = are_harmful};
    const int code = choose_point(table, current, rows, best);

    free(are_harmful);
    return code;
}

// --- the cost ------------------------------------------------------------------------------------

// A row without an event log would cost nothing, so it counts with the smallest log of the sweep.
static double find_least_io(const struct grid *grid, enum grid_metric metric)
{
    double least = HUGE_VAL;

    for (uint32_t i = 0; i < grid->n_points; i++) {
        const double mean = mean_of(&grid->points[i], metric);

        least = mean > 0 ? fmin(least, mean) : least;
    }
    return isfinite(least) ? least : 1;
}

// `axis` is the one that a step varies, or GRID_NONE for all.
static bool acts_only_on_delay(const struct grid *grid, uint32_t axis)
{
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if ((axis == GRID_NONE || a == axis) && ranking_is_varied(&grid->axes[a]) &&
            !grid->axes[a].acts_on_delay) {
            return false;
        }
    }
    return true;
}

enum setting_kind { LOG_SETTING, OTHER_SETTING };

static bool varies(const struct grid *grid, enum setting_kind kind)
{
    for (const struct grid_axis *axis = grid->axes; axis < grid->axes + grid->n_axes; axis++) {
        if (ranking_is_varied(axis) && axis->is_log_setting == (kind == LOG_SETTING)) {
            return true;
        }
    }
    return false;
}

bool ranking_varies_log(const struct grid *grid)
{
    return varies(grid, LOG_SETTING);
}

static bool compares_durations(const struct grid *grid)
{
    const bool can_differ = !grid->has_earlier_rule && varies(grid, OTHER_SETTING);
    const struct grid_point *first = NULL;

    // Speculative execution buys time with lost work, also where only a fault makes it act.
    for (uint32_t a = 0; can_differ && a < grid->n_axes; a++) {
        if (ranking_is_varied(&grid->axes[a]) &&
            scenario_flink_is_of_speculation(grid->axes[a].key)) {
            return true;
        }
    }
    for (uint32_t i = 0; can_differ && i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];

        if (!ranking_is_in_grid(grid, i) || point->all[GRID_MAKESPAN].n == 0) {
            continue;
        }
        for (uint32_t m = 0; first != NULL && m < count_parts(point); m++) {
            if (fabs(grid_slowdown(part_of(first, m), part_of(point, m))) > STATS_SAME_DURATION) {
                return true;
            }
        }
        first = first != NULL ? first : point;
    }
    return false;
}

// Duplicates are accepted to keep a job running, which the settings of its log need no consent for.
// So these get the same values whether or not the owner accepts duplicates.
static struct rating_terms find_terms(const struct grid *grid)
{
    const bool accepts = grid->accepts_duplicates && varies(grid, OTHER_SETTING);

    return (struct rating_terms){.accepted_causes =
                                     rating_with_duplicates(grid->accepted_causes, accepts),
                                 .compares_durations = compares_durations(grid)};
}

struct ranking ranking_begin(const struct grid *grid, struct ranking_row *rows)
{
    struct ranking t = {.grid = grid,
                        .rows = rows,
                        .terms = find_terms(grid),
                        .gap = RANKING_INCOMPLETE,
                        .runs_needed = STATS_FEW_RUNS,
                        .best = GRID_NONE,
                        .recommended = GRID_NONE,
                        .center = grid->least_lost_work};

    for (uint32_t a = 0; a < GRID_AXES_MAX; a++) {
        t.centers[a] = GRID_NONE;
        t.winners[a] = GRID_NONE;
    }
    return t;
}

struct measure {
    enum grid_metric metric;
    bool weighs_io;
    double least_bytes, least_requests;
    double *unavoidable_ns; // of the metric, by part
};

// The geometric mean over the conditions, so that a small job counts as much as a large one.
static double cost_of(const struct grid_point *point, const struct measure *measure)
{
    double sum = 0;

    for (uint32_t m = 0; m < count_parts(point); m++) {
        const struct grid_point *part = part_of(point, m);
        const double negligible_ns = stats_negligible_ns(
            mean_of(part, GRID_MAKESPAN), stats_spared_share(part->runs, part->n_runs));

        sum += log(fmax(mean_of(part, measure->metric) - measure->unavoidable_ns[m],
                        fmax(1, negligible_ns)));
        if (measure->weighs_io) {
            sum += BYTES_EXPONENT * log(fmax(mean_of(part, GRID_BYTES), measure->least_bytes)) +
                   REQUESTS_EXPONENT *
                       log(fmax(mean_of(part, GRID_REQUESTS), measure->least_requests));
        }
    }
    return exp(sum / count_parts(point));
}

// Against a whole duration, the I/O of the log would outweigh everything that the log saves.
static void find_least_durations(const struct grid *grid, double *least_ns)
{
    for (uint32_t i = 0; i < grid->n_points; i++) {
        for (uint32_t m = 0; ranking_is_in_grid(grid, i) && m < count_parts(&grid->points[i]);
             m++) {
            const double ns = grid_summarize_faultless(part_of(&grid->points[i], m)).mean;

            least_ns[m] = ns > 0 && (least_ns[m] <= 0 || ns < least_ns[m]) ? ns : least_ns[m];
        }
    }
}

// The caller frees `unavoidable_ns`.
static struct measure find_measure(const struct ranking *t, uint32_t axis)
{
    const struct grid *grid = t->grid;
    const bool is_duration = t->terms.compares_durations;
    const struct measure measure = {
        .metric = is_duration                      ? GRID_MAKESPAN
                  : acts_only_on_delay(grid, axis) ? GRID_DELAY
                                                   : GRID_LOST_WORK,
        .weighs_io = !is_duration || varies(grid, LOG_SETTING),
        .least_bytes = find_least_io(grid, GRID_BYTES),
        .least_requests = find_least_io(grid, GRID_REQUESTS),
        .unavoidable_ns = util_calloc((size_t)grid_unpooled(grid)->n_points + 1, sizeof(double))};

    if (is_duration && measure.weighs_io) {
        find_least_durations(grid, measure.unavoidable_ns);
    }
    return measure;
}

double *ranking_list_costs(const struct ranking *t, uint32_t axis)
{
    const struct grid *grid = t->grid;
    const struct measure measure = find_measure(t, axis);
    double *costs = util_calloc((size_t)grid->n_points + 1, sizeof(*costs));

    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        const bool is_row = ranking_is_in_grid(grid, i) && !point->is_excluded &&
                            (axis == GRID_NONE || ranking_is_in_table(t, axis, i));

        costs[i] = is_row ? cost_of(point, &measure) : (double)NAN;
    }
    free(measure.unavoidable_ns);
    return costs;
}

double ranking_lowest_cost(const struct ranking *t, uint32_t axis, uint32_t point, uint32_t rival)
{
    const struct measure measure = find_measure(t, axis);
    const struct grid_point *other = &t->grid->points[rival];
    struct grid_point lucky = t->grid->points[point];
    const struct claim change = ranking_compare(other, &lucky, measure.metric);
    const double low_percent = (change.change.value + change.change.interval.low) / 2;

    if (!change.is_identical) {
        lucky.all[measure.metric].mean =
            isfinite(low_percent) ? mean_of(other, measure.metric) * (1 + low_percent / 100) : 0;
    }
    const double cost = cost_of(&lucky, &measure);

    free(measure.unavoidable_ns);
    return cost;
}

static void choose_along(struct ranking *t, uint32_t axis, uint32_t current)
{
    if (t->grid->first != NULL) {
        race_choose(t, axis, current);
        return;
    }
    double *costs = ranking_list_costs(t, axis);

    ranking_choose_by_own_costs(t, current, costs, t->rows, &t->best);
    free(costs);
}

int ranking_choose_among_all(struct ranking *t)
{
    choose_along(t, GRID_NONE, t->grid->fixed);
    return t->grid->queries->code;
}

int ranking_follow_steps(struct ranking *t, uint32_t n_steps)
{
    const struct grid *grid = t->grid;
    uint32_t center = grid->fixed;
    uint32_t last = GRID_NONE;

    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        last = database_axis_is_tuned_last(grid->axes[axis].path) ? axis : last;
    }
    t->best = center;
    for (uint32_t step = 0; step < n_steps; step++) {
        const uint32_t axis = database_step_axis(step, grid->n_axes, last);

        t->centers[axis] = center;
        if (center != GRID_NONE && ranking_is_varied(&grid->axes[axis])) {
            choose_along(t, axis, center);
            t->winners[axis] = t->best;
            center = t->best != GRID_NONE ? t->best : center;
        }
    }
    return grid->queries->code;
}

// Whether a point has every value in which another differs from the grid's `fixed` point.
static bool has_changes_of(const struct grid *grid, uint32_t point, uint32_t other)
{
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const uint32_t value = grid->points[other].values[a];

        if (grid->points[point].values[a] != value &&
            (grid->fixed == GRID_NONE || grid->points[grid->fixed].values[a] != value)) {
            return false;
        }
    }
    return true;
}

// A race has ended early for the next best points, so these are ranked by the first runs.
uint32_t ranking_rank(const struct ranking *ranking, uint32_t *points, uint32_t n_max)
{
    struct ranking paired = *ranking;

    paired.grid = ranking->grid->first != NULL ? ranking->grid->first : ranking->grid;
    const struct ranking *t = &paired;
    const struct grid *grid = t->grid;
    struct ranking_row *rows = util_calloc((size_t)grid->n_points + 1, sizeof(*rows));
    double *costs = ranking_list_costs(t, GRID_NONE);
    uint32_t next = t->best;
    uint32_t n = 0;

    while (next != GRID_NONE && next != grid->fixed && n < n_max) {
        points[n++] = next;
        for (uint32_t i = 0; i < grid->n_points; i++) {
            costs[i] = has_changes_of(grid, i, next) ? (double)NAN : costs[i];
        }
        if (n == n_max ||
            ranking_choose_by_own_costs(t, grid->fixed, costs, rows, &next) != SQLITE_OK) {
            break;
        }
    }
    free(costs);
    free(rows);
    return n;
}

// --- the decision --------------------------------------------------------------------------------

bool ranking_is_incomplete(const struct grid *grid)
{
    // Of a sweep without `tune`, --where may have selected a part on purpose.
    return grid->is_interrupted || (grid->tuning > 0 && grid->lacks_runs) || grid_has_gaps(grid);
}

// The point that stands for a condition apart from any choice.
static uint32_t own_point(const struct grid *grid)
{
    return grid->fixed != GRID_NONE ? grid->fixed : grid->least_lost_work;
}

// A slower row meets more failures, so the choice must not select the row that is counted.
const struct grid_point *ranking_sampled_point(const struct ranking *t)
{
    const struct grid *grid = t->grid;

    return part_of(&grid->points[own_point(grid)], 0);
}

// Without high availability, the log is written, but no new JobManager reads it.
static bool lacks_log(const struct grid *grid)
{
    bool has_bytes = false;
    struct grid_review review;

    if (varies(grid, OTHER_SETTING) || !varies(grid, LOG_SETTING)) {
        return false;
    }
    for (uint32_t i = 0; i < grid->n_points; i++) {
        has_bytes |= ranking_is_in_grid(grid, i) && mean_of(&grid->points[i], GRID_BYTES) > 0;
    }
    if (!has_bytes || grid->source != NULL) {
        return !has_bytes;
    }
    database_check(grid->queries, grid_review_init(&review, grid, &grid->points[own_point(grid)]));
    const bool lacks_reader = review.restored && review.scenario.config.ha.kind == MODEL_HA_NONE;

    grid_review_release(&review);
    return lacks_reader;
}

static bool needs_runs(const struct ranking *t)
{
    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        if (t->rows[i].needs_runs) {
            return true;
        }
    }
    return false;
}

static enum ranking_gap check_runs(const struct ranking *t)
{
    if (ranking_is_incomplete(t->grid) || needs_runs(t)) {
        return RANKING_INCOMPLETE;
    }
    if (lacks_log(t->grid)) {
        return RANKING_NO_LOG;
    }
    if (run_fault_counts_lack_hits(&ranking_sampled_point(t)->faults)) {
        return RANKING_FEW_HITS;
    }
    // A lost TaskManager causes no failover, so it counts by its lost work.
    return t->grid->n_failover_runs > 0 || t->grid->n_causes > 0 || t->terms.compares_durations
               ? RANKING_NO_GAP
               : RANKING_NO_FAILURE;
}

void ranking_conclude(struct ranking *t, uint32_t nearest)
{
    const struct grid *grid = t->grid;

    t->center = t->best != GRID_NONE ? t->best : nearest != GRID_NONE ? nearest : own_point(grid);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        t->centers[a] = t->centers[a] != GRID_NONE ? t->centers[a] : t->center;
    }
    grid_read_setup(grid, &grid->points[t->center], &t->setup);
    if (t->gap == RANKING_NO_GAP) {
        const bool has_few_runs =
            grid->n_points > 1 && grid->points[t->center].n_runs < t->runs_needed;

        t->gap = t->best == GRID_NONE         ? RANKING_ALL_DROPPED
                 : t->setup.moment[0] != '\0' ? RANKING_ONE_MOMENT
                 : has_few_runs               ? RANKING_FEW_RUNS
                                              : RANKING_NO_GAP;
    }
    t->recommended = t->gap == RANKING_NO_GAP ? t->best : GRID_NONE;
    t->status = t->recommended == GRID_NONE       ? RANKING_NONE
                : t->recommended == grid->current ? RANKING_KEEP
                                                  : RANKING_CHANGE;
}

void ranking_decide(struct ranking *t)
{
    const struct grid *grid = t->grid;

    if (grid->is_stepwise && grid->fixed != GRID_NONE) {
        ranking_follow_steps(t, grid->n_axes);
    } else {
        ranking_choose_among_all(t);
    }
    t->gap = check_runs(t);
    // Such runs compare nothing. What a rule says of a value still holds.
    for (uint32_t i = 0; t->gap != RANKING_NO_GAP && i < grid->n_points; i++) {
        t->rows[i].step = t->rows[i].rule != NULL ? CHOICE_REJECTED : CHOICE_NOT_COMPARED;
        t->best = GRID_NONE;
    }
    ranking_conclude(t, GRID_NONE);
    // The best of the listed values can be worse than the current one.
    if (grid->fixed == GRID_NONE) {
        t->recommended = GRID_NONE;
        t->status = RANKING_NONE;
    }
}

bool ranking_is_in_grid(const struct grid *grid, uint32_t point)
{
    return grid->points[point].n_runs > 0 &&
           (point != grid->current || grid->fixed == GRID_NONE ||
            ranking_are_comparable(grid, &grid->points[point], &grid->points[grid->fixed]));
}

bool ranking_is_in_table(const struct ranking *t, uint32_t axis, uint32_t point)
{
    const struct grid_point *center = &t->grid->points[t->centers[axis]];
    const struct grid_point *own = &t->grid->points[point];

    return own->n_runs > 0 && grid_distance(t->grid, center, own) ==
                                  (own->values[axis] != center->values[axis] ? 1 : 0);
}

const char *ranking_gap_name(enum ranking_gap gap)
{
    static const char *const names[] = {[RANKING_EARLIER_RULE] = "earlier-rule",
                                        [RANKING_INCOMPLETE] = "incomplete",
                                        [RANKING_NO_SETTINGS] = "no-settings",
                                        [RANKING_FEW_HITS] = "few-hits",
                                        [RANKING_NO_FAILURE] = "no-failover",
                                        [RANKING_ALL_DROPPED] = "all-ruled-out",
                                        [RANKING_ONE_MOMENT] = "one-moment",
                                        [RANKING_FEW_RUNS] = "few-runs",
                                        [RANKING_NO_LOG] = "no-log",
                                        [RANKING_UNTESTED_FIXES] = "untested-fixes",
                                        [RANKING_CHANGED_JOB] = "changed-job",
                                        [RANKING_NO_BEST_FILE] = "no-best-file"};

    return names[gap];
}
