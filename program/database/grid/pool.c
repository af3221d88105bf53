// SPDX-License-Identifier: GPL-3.0-or-later
//
// Averages a grid over some of its conditions. The result is a grid again, so one setting for
// several jobs is chosen and shown by the code that serves one job.
//
// A pooled run is the mean of the members' runs with one replication. With common seeds, these runs
// are correlated, and averaging them first keeps the intervals valid.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/grid/parts.h"
#include "loader/vocabulary.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

const struct grid *grid_unpooled(const struct grid *grid)
{
    return grid->source != NULL ? grid->source : grid;
}

// Whether a grid is pooled over this axis of its source.
static bool pools_axis(const struct grid *pooled, const struct grid_axis *axis)
{
    for (uint32_t a = 0; a < pooled->n_axes; a++) {
        if (pooled->axes[a].id == axis->id) {
            return false;
        }
    }
    return true;
}

// --- one point -----------------------------------------------------------------------------------

static uint32_t count_replications(const struct grid_point *point)
{
    uint32_t n = 0;
    for (uint32_t m = 0; m < point->n_members; m++) {
        for (uint32_t i = 0; i < point->members[m]->n_runs; i++) {
            uint32_t replication = point->members[m]->runs[i].replication;
            n = replication >= n ? replication + 1 : n;
        }
    }
    return n;
}

// Returns a table with a row for each replication, which has the run of each member, or NULL. The
// caller frees it.
static const struct run_observation **align_members(const struct grid_point *point)
{
    const struct run_observation **table =
        util_calloc((size_t)count_replications(point) * point->n_members, sizeof(void *));
    for (uint32_t m = 0; m < point->n_members; m++) {
        for (uint32_t i = 0; i < point->members[m]->n_runs; i++) {
            const struct run_observation *run = &point->members[m]->runs[i];
            table[(size_t)run->replication * point->n_members + m] = run;
        }
    }
    return table;
}

// It is unknown unless all n runs have the cost.
static double mean_of(const struct run_observation *const *runs, uint32_t n, enum run_cost cost)
{
    double sum = 0;
    for (uint32_t m = 0; m < n; m++) {
        sum += runs[m]->has_cost[cost] ? run_weighted_mean(run_weighted_cost(runs[m], cost, 0))
                                       : STATS_UNKNOWN;
    }
    return sum / n;
}

// The pooled run has the seed of the first run, and the worst outcome. Returns false if a run is
// missing.
static bool pool_run(const struct run_observation *const *runs, uint32_t n,
                     struct run_observation *pooled)
{
    for (uint32_t m = 0; m < n; m++) {
        if (runs[m] == NULL) {
            return false;
        }
        *pooled = m == 0 ? *runs[0] : *pooled;
        pooled->has_failover |= runs[m]->has_failover;
        if (runs[m]->outcome > pooled->outcome) {
            pooled->outcome = runs[m]->outcome;
            pooled->cause = runs[m]->cause;
        }
    }
    for (enum run_cost cost = 0; cost < RUN_OBSERVED_COSTS; cost++) {
        const double mean = mean_of(runs, n, cost);
        pooled->has_cost[cost] = !isnan(mean);
        pooled->costs[cost] = isnan(mean) ? 0 : llround(mean);
    }
    pooled->spared.share = 0; // the means have used the weights
    return true;
}

// A pooled run has rounded costs, which would shift the mean of a small count.
static void summarize(struct grid_point *point, const struct run_observation *const *table)
{
    double *means = util_calloc((size_t)point->n_runs + 1, sizeof(*means));
    uint32_t *positions = util_calloc((size_t)point->n_runs + 1, sizeof(*positions));
    for (enum grid_metric metric = 0; metric < GRID_METRICS; metric++) {
        for (uint32_t i = 0; i < point->n_runs; i++) {
            means[i] = mean_of(&table[(size_t)point->runs[i].replication * point->n_members],
                               point->n_members, grid_metric_fact(metric)->cost);
            positions[i] = point->runs[i].position;
        }
        point->all[metric] = stats_spread_of_means(means, positions, point->n_runs);
    }
    free(means);
    free(positions);
}

// Keeps the replications that all members have, in the order of the first.
static void pool_runs(struct grid_point *point, struct run_observation *runs)
{
    const struct grid_point *first = point->members[0];
    const struct run_observation **table = align_members(point);
    point->runs = runs;
    for (uint32_t i = 0; i < first->n_runs; i++) {
        if (pool_run(&table[(size_t)first->runs[i].replication * point->n_members],
                     point->n_members, &runs[point->n_runs])) {
            point->n_failover += runs[point->n_runs++].has_failover;
        }
    }
    summarize(point, table);
    free((void *)table);
}

void grid_pool_metric(const struct grid *pooled, const struct grid_point *point,
                      const struct model_metric *metric, struct run_weighted *values)
{
    uint32_t n = count_replications(point);
    struct run_weighted *read = util_calloc(n, sizeof(*read));
    double *sums = util_calloc(n, sizeof(*sums));
    for (uint32_t m = 0; m < point->n_members; m++) {
        const struct grid_point *member = point->members[m];
        grid_read_metric(pooled->source, member, metric, read);
        for (uint32_t i = 0; i < member->n_runs; i++) {
            sums[member->runs[i].replication] +=
                read[i].own.null ? STATS_UNKNOWN : run_weighted_mean(read[i]);
        }
    }
    for (uint32_t i = 0; i < point->n_runs; i++) {
        double mean = sums[point->runs[i].replication] / point->n_members;
        values[i] = (struct run_weighted){.own = {isnan(mean), isnan(mean) ? 0 : llround(mean)}};
    }
    free(read);
    free(sums);
}

void grid_pool_flags(const struct grid *pooled, struct grid_point *point)
{
    const struct grid *source = pooled->source;
    point->pending = point->unchecked = false;
    for (uint32_t m = 0; m < point->n_members; m++) {
        const struct grid_point *member = point->members[m];
        point->pending = point->pending || member->pending;
        point->unchecked = point->unchecked || member->unchecked;
        point->flagged = point->flagged != NULL ? point->flagged : member->flagged;
        for (uint32_t a = 0, own = 0; a < source->n_axes; a++) {
            if (!pools_axis(pooled, &source->axes[a])) {
                struct grid_setting *setting = &point->settings[own++];
                setting->flagged =
                    setting->flagged != NULL ? setting->flagged : member->settings[a].flagged;
                setting->is_current &= member->settings[a].is_current;
                setting->is_error |= member->settings[a].is_error;
                setting->can_stop_logging |= member->settings[a].can_stop_logging;
            }
        }
    }
}

// What cannot be averaged is that of the worst member.
static void add_worst(struct grid_point *point, const struct grid_point *member)
{
    bool exceeds = grid_exceeds_heap(member);
    if (exceeds != grid_exceeds_heap(point)
            ? exceeds
            : member->heap_needed_bytes > point->heap_needed_bytes) {
        point->heap_needed_bytes = member->heap_needed_bytes;
        point->heap_stated_bytes = member->heap_stated_bytes;
    }
    if (member->n_findings > point->n_findings) {
        point->n_findings = member->n_findings;
        point->violations = member->violations;
        point->n_violations = member->n_violations;
    }
    if (point->n_bounds == 0 || (grid_misses_bound(member) && !grid_misses_bound(point))) {
        point->bounds = member->bounds;
        point->n_bounds = member->n_bounds;
    }
}

static void add_member(struct grid_point *point, const struct grid_point *member)
{
    double share = 1.0 / point->n_members;
    point->is_current = point->is_current && member->is_current;
    point->is_fixed = point->is_fixed && member->is_fixed;
    point->has_own_condition = point->has_own_condition || member->has_own_condition;
    point->is_excluded = point->is_excluded || member->is_excluded;
    point->n_bugs += member->n_bugs;
    point->faultless_bytes += share * member->faultless_bytes;
    point->faultless_requests += share * member->faultless_requests;
    run_backlog_add(&point->backlog, &member->backlog, share);
    run_outcomes_merge(&point->outcomes, &member->outcomes);
    for (uint32_t cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        point->causes[cause] += share * member->causes[cause];
    }
    for (uint32_t phase = 0; phase < MODEL_PHASE_COUNT; phase++) {
        point->finished_phases[phase] += share * member->finished_phases[phase];
    }
    add_worst(point, member);
}

// Appends the point of n members.
static void add_point(struct grid *pooled, const struct grid_point *const *members, uint32_t n)
{
    const struct grid *source = pooled->source;
    const struct grid_point *first = members[0];
    struct grid_point *point = &pooled->points[pooled->n_points];
    uint32_t *values = GRID_NEW(pooled, uint32_t, source->n_axes);
    struct run_observation *runs = GRID_NEW(pooled, struct run_observation, first->n_runs);
    *point = (struct grid_point){.id = first->id,
                                 .label = "all",
                                 .short_name = first->short_name,
                                 .scenario = first->scenario,
                                 .command = "",
                                 .values = values,
                                 .is_current = true,
                                 .settings = GRID_NEW(pooled, struct grid_setting, source->n_axes),
                                 .is_fixed = true,
                                 .members = members,
                                 .n_members = n};
    for (uint32_t a = 0, own = 0; a < source->n_axes; a++) {
        if (!pools_axis(pooled, &source->axes[a])) {
            values[own] = first->values[a];
            point->settings[own++] = first->settings[a];
        }
    }
    pool_runs(point, runs);
    for (uint32_t m = 0; m < n; m++) {
        add_member(point, members[m]);
    }
    grid_pool_flags(pooled, point);
    pooled->n_points += point->n_runs > 0 ? 1 : 0;
}

// --- the grid ----------------------------------------------------------------------------------

struct grouping {
    const struct grid *source;
    const bool *is_pooled;
};

// Orders two points by the remaining conditions, or else by their settings.
static int compare_values(const struct grouping *g, const struct grid_point *a,
                          const struct grid_point *b, bool by_conditions)
{
    for (uint32_t axis = 0; axis < g->source->n_axes; axis++) {
        if (!g->is_pooled[axis] && g->source->axes[axis].is_condition == by_conditions &&
            a->values[axis] != b->values[axis]) {
            return a->values[axis] < b->values[axis] ? -1 : 1;
        }
    }
    return 0;
}

static bool comes_first(const void *left, const void *right, const void *context)
{
    const struct grid_point *a = *(const struct grid_point *const *)left;
    const struct grid_point *b = *(const struct grid_point *const *)right;
    int order = compare_values(context, a, b, true);
    order = order != 0 ? order : compare_values(context, a, b, false);
    return order != 0 ? order < 0 : a->condition < b->condition;
}

// Pools the n points of one remaining condition.
static void add_points(struct grid *pooled, const struct grouping *g,
                       const struct grid_point *const *points, uint32_t n, bool *is_seen)
{
    uint32_t n_conditions = 0;
    for (uint32_t i = 0; i < n; i++) {
        n_conditions += is_seen[points[i]->condition] ? 0 : 1;
        is_seen[points[i]->condition] = true;
    }
    for (uint32_t from = 0, to = 0; from < n; from = to) {
        while (to < n && compare_values(g, points[from], points[to], false) == 0) {
            to++;
        }
        if (to - from == n_conditions) {
            add_point(pooled, points + from, to - from);
        }
    }
}

static void add_all_points(struct grid *pooled, const struct grouping *g)
{
    const struct grid *source = g->source;
    const struct grid_point **points =
        GRID_NEW(pooled, const struct grid_point *, source->n_points);
    bool *is_seen = GRID_NEW(pooled, bool, source->n_conditions);
    uint32_t n = 0;
    for (uint32_t i = 0; i < source->n_points; i++) {
        points[n] = &source->points[i];
        n += source->points[i].n_runs > 0 ? 1 : 0;
    }
    util_sort((void *)points, n, sizeof(const struct grid_point *), comes_first, g);
    for (uint32_t from = 0, to = 0; from < n; from = to) {
        while (to < n && compare_values(g, points[from], points[to], true) == 0) {
            to++;
        }
        add_points(pooled, g, points + from, to - from, is_seen);
    }
}

// Narrows the axes to the values that are left, and finds the conditions again.
static void finish(struct grid *pooled)
{
    const struct grid whole = *pooled;
    uint32_t *all = util_calloc(whole.n_points, sizeof(*all));
    for (uint32_t i = 0; i < whole.n_points; i++) {
        all[i] = i;
    }
    grid_take_points(pooled, &whole, all, whole.n_points, pooled);
    free(all);
    for (uint32_t i = 0; i < pooled->n_points; i++) {
        grid_label_point(pooled, &pooled->points[i]);
        pooled->points[i].stored_label = pooled->points[i].label;
    }
    grid_split(pooled);
}

void grid_pool(struct grid *pooled, const struct grid *source, const bool *is_pooled)
{
    *pooled = *source;
    sim_arena_init(&pooled->arena, 0);
    pooled->database =
        (struct database){.connection = source->database.connection, .path = source->database.path};
    pooled->source = source;
    pooled->first = NULL;
    pooled->is_borrowed = pooled->is_selection = true;
    // Each condition took its own steps, so what they have in common is judged as a grid.
    pooled->is_stepwise = false;
    pooled->n_sensitivities = pooled->n_axes = pooled->n_points = 0;
    pooled->axes = GRID_NEW(pooled, struct grid_axis, source->n_axes);
    pooled->points = GRID_NEW(pooled, struct grid_point, source->n_points);
    for (uint32_t a = 0; a < source->n_axes; a++) {
        if (!is_pooled[a]) {
            pooled->axes[pooled->n_axes++] = source->axes[a];
        }
    }
    add_all_points(pooled, &(struct grouping){source, is_pooled});
    if (pooled->n_points > 0) {
        finish(pooled);
    }
}

// --- axes by name --------------------------------------------------------------------------------

static bool mark_axis(struct grid *source, const char *name, bool *is_pooled)
{
    struct util_text *message = &source->database.message;
    uint32_t n_conditions = 0;
    for (uint32_t a = 0; a < source->n_axes; a++) {
        const struct grid_axis *axis = &source->axes[a];
        if (axis->is_condition &&
            (scenario_name_matches(name, axis->name) || strcmp(name, axis->path) == 0 ||
             grid_find_axis(source, name) == a)) {
            is_pooled[a] = true;
            return true;
        }
    }
    util_text_add(message, "--across: '");
    util_shown(message, name);
    util_text_add(message, "' is not a condition of this sweep");
    for (uint32_t a = 0; a < source->n_axes; a++) {
        if (source->axes[a].is_condition) {
            util_text_add(message, n_conditions++ == 0 ? "; its conditions are " : ", ");
            util_shown(message, source->axes[a].name);
        }
    }
    util_text_add(message, n_conditions == 0 ? ", which has none" : "");
    return false;
}

enum grid_status grid_pool_named(struct grid *pooled, struct grid *source, const char *names)
{
    bool is_pooled[GRID_AXES_MAX] = {false};
    bool is_known = true;
    for (const char *at = names; is_known; at += strcspn(at, ",") + 1) {
        at += strspn(at, " ");
        char *name = util_format("%.*s", (int)strcspn(at, ","), at);
        is_known = mark_axis(source, name, is_pooled);
        free(name);
        if (strchr(at, ',') == NULL) {
            break;
        }
    }
    if (!is_known) {
        return GRID_USAGE;
    }
    if (source->is_interrupted || grid_has_gaps(source)) {
        util_text_add(&source->database.message,
                      "--across: the sweep is incomplete; resume it, or merge its shards");
        return GRID_USAGE;
    }
    grid_pool(pooled, source, is_pooled);
    if (pooled->n_points == 0) {
        util_text_add(&source->database.message,
                      "--across: no setting has runs under all of these conditions; give the "
                      "sweep the same settings for each, or select some with --where");
    }
    return pooled->n_points > 0 ? grid_report_error(source) : GRID_USAGE;
}
