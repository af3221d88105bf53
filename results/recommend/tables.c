// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/tables.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "results/recommend/table_parts.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/sort.h"

#define GRID_POINTS_MAX 20u
#define GRID_LABELS_MAX 28u // columns that a whole grid has for its axes
#define FAILING_POINTS_MAX 5u
#define WARNINGS_MAX 160u // bytes, after which the headline names no further value
#define COST_COLUMNS 5u

// --- cells ---------------------------------------------------------------------------------------

static struct survey_estimate estimate_of(struct row row, enum survey_metric metric)
{
    struct survey_estimate estimate = {0};
    if (row.n == 1) {
        return row.survey->points[row.points[0]].all[metric];
    }
    if (row.n > 1) {
        survey_average(row.survey, row.points, row.n, metric, &estimate);
    }
    return estimate;
}

static void add_outcomes(struct results_outcomes *sum, const struct results_outcomes *outcomes)
{
    sum->runs += outcomes->runs;
    sum->bad += outcomes->bad;
    for (int i = 0; i < MODEL_OUTCOME_COUNT; i++) {
        sum->counts[i] += outcomes->counts[i];
    }
    for (int root = 0; root < MODEL_ROOT_COUNT; root++) {
        sum->causes.runs[root] += outcomes->causes.runs[root];
    }
}

static struct results_outcomes outcomes_of(struct row row)
{
    struct results_outcomes sum = {0};
    for (uint32_t i = 0; i < row.n; i++) {
        add_outcomes(&sum, &row.survey->points[row.points[i]].outcomes);
    }
    return sum;
}

static void add_change(const struct table_builder *b, struct row row, struct util_table *cells)
{
    double percent;
    double margin;
    if (row.n != 1 || row.points[0] == row.survey->fixed ||
        !survey_lost_change(row.survey, row.points[0], &percent, &margin)) {
        util_table_add(cells, "-");
    } else if (margin >= 0.5) {
        util_table_format(cells, "%s%lld %s %.0f%%", percent >= 0.5 ? "+" : "", llround(percent),
                          b->style->utf8 ? "\xc2\xb1" : "+/-", margin);
    } else {
        util_table_format(cells, "%s%lld%%", percent >= 0.5 ? "+" : "", llround(percent));
    }
}

static void add_losses(const struct table_builder *b, struct row row, struct sweep_table *table)
{
    static const enum survey_metric metrics[] = {SURVEY_LOST_WORK, SURVEY_DELAY};
    struct results_outcomes outcomes = outcomes_of(row);
    util_table_format(&table->cells, "%" PRIu32 "/%" PRIu32, outcomes.bad, outcomes.runs);
    for (size_t m = 0; m < sizeof(metrics) / sizeof(metrics[0]); m++) {
        struct survey_estimate e = estimate_of(row, metrics[m]);
        double margin = b->omits_margins[table->kind] ? (double)NAN : (e.high - e.low) / 2;
        util_table_add(&table->cells,
                       util_estimate(b->style,
                                     metrics[m] == SURVEY_DELAY ? b->delay_unit : b->work_unit,
                                     e.n > 0 ? e.mean : (double)NAN, margin)
                           .text);
        if (table->kind == SWEEP_TABLE_CHANGES && metrics[m] == SURVEY_LOST_WORK) {
            add_change(b, row, &table->cells);
        }
    }
}

static void add_costs(const struct table_builder *b, struct row row, struct sweep_table *table)
{
    static const struct {
        enum survey_metric metric;
        enum results_cost cost;
    } columns[] = {{SURVEY_BYTES, RESULTS_COST_BYTES}, {SURVEY_REQUESTS, RESULTS_COST_REQUESTS}};
    char value[RESULTS_PAGE_WIDTH_MIN];
    add_losses(b, row, table);
    for (size_t c = 0; c < sizeof(columns) / sizeof(columns[0]); c++) {
        struct survey_estimate e = estimate_of(row, columns[c].metric);
        util_table_add(&table->cells,
                       e.n > 0 ? results_cost_format(value, columns[c].cost, llround(e.mean))
                               : "-");
    }
}

// Adds a user's text and `rest`, which can be NULL, as one cell, and releases `rest`.
static void add_label(struct util_table *cells, const char *value, struct results_text *rest)
{
    struct results_text label = {0};
    results_shown(&label, value);
    if (rest != NULL) {
        results_text_add(&label, results_text_string(rest));
        results_text_release(rest);
    }
    util_table_add(cells, results_text_string(&label));
    results_text_release(&label);
}

static void describe_marks(bool is_current, bool is_recommended, struct results_text *text)
{
    results_text_format(text, "%s%s%s", is_current ? " current" : "",
                        is_current && is_recommended ? "," : "",
                        is_recommended ? " recommended" : "");
}

// Starts a table with `n_labels` columns of text. The caller adds their headings.
static struct sweep_table *add_table(struct table_builder *b, uint32_t n_labels,
                                     enum sweep_table_kind kind)
{
    static const uint32_t numbers[SWEEP_TABLE_KINDS] = {[SWEEP_TABLE_COSTS] = COST_COLUMNS,
                                                        [SWEEP_TABLE_CHANGES] = COST_COLUMNS + 1,
                                                        [SWEEP_TABLE_SIDES] =
                                                            2 * SWEEP_TABLE_SIDE_COLUMNS};
    struct sweep_table *table = &b->out->tables[b->out->n++];
    table->kind = kind;
    memset(table->alignment, 'r', n_labels + numbers[kind]);
    memset(table->alignment, 'l', n_labels);
    util_table_init(&table->cells, table->alignment);
    return table;
}

// The kind of the tables that vary the settings.
static enum sweep_table_kind setting_kind(const struct table_builder *b)
{
    double percent;
    double margin;
    return b->survey->n_points > 1 &&
                   survey_lost_change(b->survey, b->survey->fixed, &percent, &margin)
               ? SWEEP_TABLE_CHANGES
               : SWEEP_TABLE_COSTS;
}

// Next to the change, the headings have no room for units, so the caption names them.
static void add_cost_headings(const struct table_builder *b, struct sweep_table *table)
{
    struct util_table *cells = &table->cells;
    util_table_add(cells, "Failed");
    if (table->kind == SWEEP_TABLE_CHANGES) {
        util_table_add(cells, "Lost");
        util_table_add(cells, "Change");
        util_table_add(cells, "Delay");
    } else {
        util_table_format(cells, "Lost %s", b->work_unit.name);
        util_table_format(cells, "Delay (%s)", b->delay_unit.name);
    }
    util_table_add(cells, "Written");
    util_table_add(cells, "Requests");
}

// --- points and axes -----------------------------------------------------------------------------

// Whether a point has runs, and is not the one without the sweep's fixes.
static bool is_in_grid(const struct survey *survey, uint32_t point)
{
    return survey->points[point].n_runs > 0 &&
           (point != survey->current || survey->fixed == survey->current ||
            survey->fixed == SURVEY_NONE);
}

static bool is_varied(const struct survey *survey, uint32_t axis)
{
    const struct survey_point *first = NULL;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (is_in_grid(survey, i)) {
            first = first != NULL ? first : &survey->points[i];
            if (survey->points[i].values[axis] != first->values[axis]) {
                return true;
            }
        }
    }
    return false;
}

// Many numbers are shown in groups. Any other value is a group of its own.
static uint32_t group_of(const struct survey_axis *axis, uint32_t value)
{
    return axis->n_groups > 0 && value != SURVEY_NONE ? axis->group_of[value] : value;
}

static bool is_grouped(const struct survey_axis *axis)
{
    return axis->n_groups > 0 && axis->n_groups < axis->n_values;
}

// The point around which an axis is varied.
static const struct survey_point *center_of(const struct table_builder *b, uint32_t axis)
{
    return b->survey->is_stepwise && b->path.centers[axis] != SURVEY_NONE
               ? &b->survey->points[b->path.centers[axis]]
               : b->center;
}

// An axis with many values cannot be held at one of them, so rows average over it.
static bool departs(const struct table_builder *b, const struct survey_point *point, uint32_t axis,
                    uint32_t other)
{
    return other != axis && !is_grouped(&b->survey->axes[other]) &&
           point->values[other] != center_of(b, axis)->values[other];
}

// Selects the points with a value that are the most similar to the center.
static struct row select_row(const struct table_builder *b, uint32_t axis, uint32_t group)
{
    const struct survey *survey = b->survey;
    struct row row = {survey, b->selected, 0};
    uint32_t least = UINT32_MAX;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        uint32_t distance = is_in_grid(survey, i) ? 0 : survey->n_axes;
        if (point->n_runs == 0 || group_of(&survey->axes[axis], point->values[axis]) != group) {
            continue;
        }
        for (uint32_t other = 0; other < survey->n_axes; other++) {
            distance += departs(b, point, axis, other) ? 1 : 0;
        }
        // A label names the departures of one point, so such points are not averaged.
        if (distance < least || distance == 0) {
            row.n = distance < least ? 0 : row.n;
            b->selected[row.n++] = i;
            least = distance;
        }
    }
    return row;
}

static bool fails_more(const struct survey_point *than, const struct results_outcomes *outcomes)
{
    return results_outcomes_bad_share(outcomes) >
           (1 + RESULTS_CLEAR_SHARE) * results_outcomes_bad_share(&than->outcomes);
}

static bool is_alike(const struct survey_point *center, struct row row)
{
    struct results_comparison change;
    for (uint32_t i = 0; i < row.n; i++) {
        survey_compare(center, &row.survey->points[row.points[i]], 0, UINT32_MAX, &change);
        // With few runs, even a large difference is not clear.
        const struct results_difference *lost = &change.costs[RESULTS_COST_LOST_WORK];
        if (change.bad.added + change.bad.removed > 0 ||
            fabs(lost->mean) > RESULTS_CLEAR_SHARE * lost->baseline_mean ||
            change.costs[RESULTS_COST_EFFECTIVE_DELAY].clear) {
            return false;
        }
    }
    return true;
}

// --- one setting ---------------------------------------------------------------------------------

static const char *group_text(const struct survey_axis *axis, uint32_t group)
{
    return axis->n_groups > 0 ? axis->group_texts[group] : axis->texts[group];
}

// Accounts for all points with a value whose row has failures, and warns if it is to blame.
static void note_failures(const struct table_builder *b, uint32_t axis, uint32_t group,
                          struct row row)
{
    const struct survey *survey = b->survey;
    struct results_outcomes shown = outcomes_of(row);
    struct results_outcomes all = {0};
    struct results_text *text = &b->out->warnings;
    for (uint32_t i = 0; shown.bad > 0 && i < survey->n_points; i++) {
        if (is_in_grid(survey, i) &&
            group_of(&survey->axes[axis], survey->points[i].values[axis]) == group) {
            b->is_accounted[i] = true;
            add_outcomes(&all, &survey->points[i].outcomes);
        }
    }
    // The default sweep tries harmful values on purpose, and its tables mark them.
    if (all.bad > 0 && fails_more(b->center, &shown) && text->size < WARNINGS_MAX &&
        !survey->is_stepwise) {
        table_begin_sentence(text);
        results_text_add(text, "With ");
        results_shown(text, survey_axis_title(&survey->axes[axis]));
        results_text_char(text, '=');
        results_shown(text, group_text(&survey->axes[axis], group));
        results_text_add(text, ", ");
        results_outcomes_explain(&all, text);
        results_text_char(text, '.');
    }
}

static const struct hazard *flag_of(const struct table_builder *b, const struct survey_point *point,
                                    uint32_t axis)
{
    return point->settings[axis].flagged != NULL ? point->settings[axis].flagged
           : survey_exceeds_heap(point) && !survey_exceeds_heap(b->center) ? point->flagged
                                                                           : NULL;
}

static void note_rule(const struct hazard *rule, const struct survey_point *point,
                      struct results_text *notes)
{
    if (rule == NULL || strstr(results_text_string(notes), rule->name) != NULL) {
        return;
    }
    table_begin_sentence(notes);
    results_text_format(notes, "Avoid: %s (%s).", rule->title, rule->name);
    if (rule == point->flagged && survey_exceeds_heap(point)) {
        results_text_format(
            notes, " The first such row needs %s.",
            hazard_heap_words(point->heap_needed_bytes, point->heap_stated_bytes).text);
    }
}

static void describe_verdict(const struct survey_point *recommended, struct row row,
                             const struct hazard *rule, struct results_text *text)
{
    struct results_outcomes outcomes = outcomes_of(row);
    if (fails_more(recommended, &outcomes) || rule != NULL) {
        results_text_format(text, "%s %s", text->size > 0 ? "," : "",
                            fails_more(recommended, &outcomes) ? "fails" : "avoid");
    }
}

static void add_value_row(const struct table_builder *b, uint32_t a, uint32_t group, struct row row,
                          const struct survey_point *recommended, struct sweep_table *table)
{
    const struct survey *survey = b->survey;
    const struct survey_axis *axis = &survey->axes[a];
    const struct survey_point *first = &survey->points[row.points[0]];
    const struct hazard *rule = row.n == 1 ? flag_of(b, first, a) : NULL;
    struct results_text rest = {0};
    describe_marks(survey->current != SURVEY_NONE &&
                       group_of(axis, survey->points[survey->current].values[a]) == group,
                   tradeoff_is_conclusive(b->tradeoff) && !tradeoff_is_given(axis) &&
                       group_of(axis, b->center->values[a]) == group,
                   &rest);
    describe_verdict(recommended, row, rule, &rest);
    note_rule(rule, first, &table->notes);
    for (uint32_t other = 0; is_in_grid(survey, row.points[0]) && other < survey->n_axes; other++) {
        if (departs(b, first, a, other) && first->values[other] != SURVEY_NONE) {
            results_text_format(&rest, ", %s=", survey_axis_title(&survey->axes[other]));
            results_shown(&rest, survey->axes[other].texts[first->values[other]]);
        }
    }
    results_text_add(&rest, is_in_grid(survey, row.points[0]) ? "" : ", no fixes");
    add_label(&table->cells, group_text(axis, group), &rest);
    add_costs(b, row, table);
}

// The row of an axis's table that has the recommended value. In a stepwise sweep, it lacks the
// choices of the later steps.
static const struct survey_point *find_recommended_row(const struct table_builder *b, uint32_t a)
{
    struct row row = {0};
    if (b->survey->is_stepwise && b->center->values[a] != SURVEY_NONE) {
        row = select_row(b, a, group_of(&b->survey->axes[a], b->center->values[a]));
    }
    return row.n == 1 ? &b->survey->points[row.points[0]] : b->center;
}

// Adds the notes on an axis to a table and, unless that is a whole grid, its rows.
static void add_axis(const struct table_builder *b, uint32_t a, bool is_grid,
                     struct sweep_table *table)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    const struct survey_point *recommended = find_recommended_row(b, a);
    struct results_text notes = {0};
    struct table_losses losses = {0};
    bool is_flat = true;
    for (uint32_t g = 0; g < (axis->n_groups > 0 ? axis->n_groups : axis->n_values); g++) {
        struct row row = select_row(b, a, g);
        if (row.n == 0) {
            continue;
        }
        if (is_in_grid(b->survey, row.points[0])) {
            is_flat = is_flat && is_alike(center_of(b, a), row);
            table_losses_add(&losses, row);
        }
        note_failures(b, a, g, row);
        if (!is_grid) {
            add_value_row(b, a, g, row, recommended, table);
        }
    }
    table_note_earlier_steps(b, center_of(b, a), &notes);
    bool has_range = table_note_range(b, a, &notes);
    // A value that a rule rejects has an effect, even if these runs do not show it.
    if (is_flat && b->tradeoff->verdict != TRADEOFF_INCOMPLETE &&
        (is_grid || table->notes.size == 0 || tradeoff_is_log_setting(axis))) {
        table_explain_flat(b, axis, &losses, has_range, &notes);
    }
    table_note_other_side(b, axis, &notes);
    if (notes.size > 0 && is_grid) {
        table_begin_sentence(&table->notes);
        results_text_format(&table->notes, "%s: %s", survey_axis_title(axis),
                            results_text_string(&notes));
    } else if (notes.size > 0) {
        results_text_format(&notes, "%s%s", table->notes.size > 0 ? " " : "",
                            results_text_string(&table->notes));
        results_text_clear(&table->notes);
        results_text_add(&table->notes, results_text_string(&notes));
    }
    results_text_release(&notes);
}

// --- whole points --------------------------------------------------------------------------------

static bool has_lower_values(const void *a, const void *b, const void *context)
{
    const struct survey *survey = context;
    const uint32_t *left = survey->points[*(const uint32_t *)a].values;
    const uint32_t *right = survey->points[*(const uint32_t *)b].values;
    uint32_t axis = 0;
    while (axis < survey->n_axes && left[axis] == right[axis]) {
        axis++;
    }
    return axis < survey->n_axes && left[axis] < right[axis];
}

static bool has_more_failures(const void *a, const void *b, const void *context)
{
    const struct survey *survey = context;
    return results_outcomes_bad_share(&survey->points[*(const uint32_t *)a].outcomes) >
           results_outcomes_bad_share(&survey->points[*(const uint32_t *)b].outcomes);
}

// A table of the first n selected points, with a column for each of the `n_axes` varied axes.
static struct sweep_table *add_points(struct table_builder *b, uint32_t n, const uint32_t *axes,
                                      uint32_t n_axes)
{
    const struct survey *survey = b->survey;
    struct sweep_table *table = add_table(b, n_axes > 0 ? n_axes : 1, setting_kind(b));
    for (uint32_t c = 0; c < (n_axes > 0 ? n_axes : 1); c++) {
        add_label(&table->cells, n_axes > 0 ? survey_axis_title(&survey->axes[axes[c]]) : "Setting",
                  NULL);
    }
    add_cost_headings(b, table);
    for (uint32_t i = 0; i < n; i++) {
        const struct row row = {survey, &b->selected[i], 1};
        const struct survey_point *point = &survey->points[b->selected[i]];
        const char *last = point->label;
        struct results_text rest = {0};
        char value[RESULTS_UNITS_SIZE];
        describe_marks(b->selected[i] == survey->current,
                       point == b->center && tradeoff_is_conclusive(b->tradeoff) && n > 1, &rest);
        describe_verdict(b->center, row, point->flagged, &rest);
        note_rule(point->flagged, point, &table->notes);
        for (uint32_t c = 0; c < n_axes; c++) {
            uint32_t index = point->values[axes[c]];
            last = index != SURVEY_NONE ? survey_value(&survey->axes[axes[c]], index, value) : "-";
            if (c + 1 < n_axes) {
                add_label(&table->cells, last, NULL);
            }
        }
        add_label(&table->cells, last, &rest);
        add_costs(b, row, table);
    }
    return table;
}

static void add_failing_points(struct table_builder *b, const uint32_t *axes, uint32_t n_axes)
{
    const struct survey *survey = b->survey;
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (is_in_grid(survey, i) && survey->points[i].outcomes.bad > 0 && !b->is_accounted[i]) {
            b->selected[n++] = i;
        }
    }
    if (n == 0) {
        return;
    }
    util_sort(b->selected, n, sizeof(*b->selected), has_more_failures, survey);
    uint32_t shown = n > FAILING_POINTS_MAX && !b->style->verbose ? FAILING_POINTS_MAX : n;
    struct sweep_table *table = add_points(b, shown, axes, n_axes);
    results_text_add(&table->caption, "These combinations fail runs too:");
    if (shown < n) {
        table_begin_sentence(&table->notes);
        results_text_format(&table->notes,
                            "%" PRIu32 " more do; use --verbose, or query v_setting.", n - shown);
    }
}

// The first table has the gain as a whole, which no single setting shows if fixes are part of it.
static void add_comparison(struct table_builder *b)
{
    const struct survey *survey = b->survey;
    const uint32_t points[] = {survey->current, b->tradeoff->balanced};
    if (survey->current == SURVEY_NONE || is_in_grid(survey, survey->current)) {
        return;
    }
    struct sweep_table *table = add_table(b, 1, SWEEP_TABLE_COSTS);
    util_table_add(&table->cells, "Configuration");
    add_cost_headings(b, table);
    for (uint32_t i = 0; i < (tradeoff_is_conclusive(b->tradeoff) ? 2 : 1); i++) {
        util_table_add(&table->cells, i == 0 ? "current" : "recommended, with fixes");
        add_costs(b, (struct row){survey, &points[i], 1}, table);
    }
}

// The columns that the titles of these axes need.
static uint32_t label_width(const struct survey *survey, const uint32_t *axes, uint32_t n_axes)
{
    uint32_t width = 0;
    for (uint32_t c = 0; c < n_axes; c++) {
        width += results_columns_of(survey_axis_title(&survey->axes[axes[c]])) + (c > 0 ? 2 : 0);
    }
    return width;
}

static void add_grid(struct table_builder *b)
{
    const struct survey *survey = b->survey;
    uint32_t axes[SCENARIO_SWEEP_AXES_MAX];
    uint32_t n_axes = 0;
    uint32_t n = 0;
    for (uint32_t a = 0; a < survey->n_axes && n_axes < SCENARIO_SWEEP_AXES_MAX; a++) {
        axes[n_axes] = a;
        n_axes += is_varied(survey, a) ? 1 : 0;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        b->selected[n] = i;
        n += is_in_grid(survey, i) ? 1 : 0;
    }
    bool is_whole = n_axes == 0 || (n_axes > 1 && n <= GRID_POINTS_MAX && !survey->is_stepwise &&
                                    label_width(survey, axes, n_axes) <= GRID_LABELS_MAX);
    add_comparison(b);
    uint32_t first = b->out->n;
    util_sort(b->selected, n, sizeof(*b->selected), has_lower_values, survey);
    struct sweep_table *table = is_whole ? add_points(b, n, axes, n_axes) : NULL;
    for (uint32_t c = 0; c < n_axes; c++) {
        if (!is_whole) {
            table = add_table(b, 1, setting_kind(b));
            add_label(&table->cells, survey_axis_title(&survey->axes[axes[c]]), NULL);
            add_cost_headings(b, table);
        }
        add_axis(b, axes[c], is_whole, table);
    }
    if (!is_whole) {
        add_failing_points(b, axes, n_axes);
    }
    table_describe_conditions(b, &b->out->tables[0].caption);
    table_describe_columns(b, b->out->tables[first].kind, !is_whole && n_axes > 1,
                           &b->out->tables[first].caption);
}

// --- sensitivity sweeps --------------------------------------------------------------------------

// Names a side by its failure type, or else by its value. Returns false when out of memory.
static bool name_side(const struct survey *survey, const struct survey_point *point, char *name,
                      size_t size)
{
    struct survey_conditions c;
    if (survey_read_conditions(survey, point, &c) != SQLITE_OK) {
        return false;
    }
    bool is_typed =
        c.failure != SCENARIO_FAILURE_COUNT && strcmp(survey->axes[1].path, "faults") == 0;
    bool is_pause = is_typed && c.failure == SCENARIO_FAILURE_PAUSED;
    (void)snprintf(name, size, "%.24s%s%.16s",
                   is_typed ? scenario_failure_info(c.failure)->label
                            : survey->axes[1].texts[point->values[1]],
                   is_pause ? " of " : "", is_pause ? c.pause : "");
    return true;
}

// Selects the points with a value of the first axis and, unless `side` is SURVEY_NONE, of the
// second.
static struct row select_side(const struct table_builder *b, const struct survey *survey,
                              uint32_t value, uint32_t side)
{
    struct row row = {survey, b->selected, 0};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && point->values[0] == value &&
            (side == SURVEY_NONE || point->values[1] == side)) {
            b->selected[row.n++] = i;
        }
    }
    return row;
}

// Two failure types go side by side. Rows average over any other axes.
static bool add_sensitivity(struct table_builder *b, const struct survey *survey)
{
    bool has_sides = survey->n_axes == 2 && survey->axes[1].n_values == 2;
    struct sweep_table *table = add_table(b, 1, has_sides ? SWEEP_TABLE_SIDES : SWEEP_TABLE_COSTS);
    bool ok = true;
    add_label(&table->cells, survey_axis_title(&survey->axes[0]), NULL);
    for (uint32_t c = 0; has_sides && c < 2 * SWEEP_TABLE_SIDE_COLUMNS; c++) {
        static const char *const headings[SWEEP_TABLE_SIDE_COLUMNS] = {"Failed", "Lost", "Delay"};
        util_table_add(&table->cells, headings[c % SWEEP_TABLE_SIDE_COLUMNS]);
    }
    if (!has_sides) {
        add_cost_headings(b, table);
    }
    for (uint32_t v = 0; v < survey->axes[0].n_values; v++) {
        struct row row = select_side(b, survey, v, SURVEY_NONE);
        struct results_text marks = {0};
        if (row.n == 0) {
            continue;
        }
        const char *stored = survey->points[row.points[0]].settings[0].text;
        describe_marks(strcmp(stored, survey->current_value) == 0,
                       strcmp(stored, survey->fixed_value) == 0, &marks);
        add_label(&table->cells, survey->axes[0].texts[v], &marks);
        if (!has_sides) {
            add_costs(b, row, table);
        }
        for (uint32_t side = 0; has_sides && side < 2; side++) {
            row = select_side(b, survey, v, side);
            ok = ok && (row.n == 0 || name_side(survey, &survey->points[row.points[0]],
                                                table->sides[side], sizeof(table->sides[side])));
            add_losses(b, row, table);
        }
    }
    table_note_late_reports(survey, &table->notes);
    results_text_add(&table->notes, table->notes.size > 0 && survey->about[0] != '\0' ? " " : "");
    results_shown(&table->notes, survey->about);
    return ok;
}

static bool add_sensitivities(struct table_builder *b)
{
    uint32_t first = b->out->n;
    bool ok = true;
    for (uint32_t i = 0; ok && i < b->survey->n_sensitivities; i++) {
        const struct survey *survey = &b->survey->sensitivities[i];
        ok = survey->n_axes == 0 || add_sensitivity(b, survey);
    }
    if (b->out->n > first) {
        bool has_fixes = b->survey->fixed != b->survey->current;
        results_text_format(&b->out->tables[first].caption,
                            "With %s%s (lost work in %s, delay in %s):",
                            has_fixes ? "the fixes" : "your settings",
                            b->tradeoff->balanced != b->survey->fixed ? ", before tuning" : "",
                            b->work_unit.name, b->delay_unit.name);
    }
    return ok;
}

// --- the whole -----------------------------------------------------------------------------------

static double largest_mean(const struct survey *survey, enum survey_metric metric)
{
    double largest = 0;
    for (uint32_t k = 0; k <= survey->n_sensitivities; k++) {
        const struct survey *one = k > 0 ? &survey->sensitivities[k - 1] : survey;
        for (uint32_t i = 0; i < one->n_points; i++) {
            const struct survey_estimate *e = &one->points[i].all[metric];
            largest = e->n > 0 ? fmax(largest, e->mean) : largest;
        }
    }
    return largest;
}

static bool build(struct table_builder *b, size_t points)
{
    const struct survey *survey = b->survey;
    *b->out = (struct sweep_tables){
        .tables = util_calloc((size_t)survey->n_axes + survey->n_sensitivities + 3,
                              sizeof(*b->out->tables))};
    memset(b->is_accounted, 0, points * sizeof(*b->is_accounted));
    add_grid(b);
    // They answer no objective of the user.
    return b->tradeoff->verdict == TRADEOFF_CHOSEN || add_sensitivities(b);
}

bool sweep_tables_init(struct sweep_tables *tables, const struct tradeoff *tradeoff,
                       const struct results_style *style)
{
    const struct survey *survey = tradeoff->survey;
    size_t points = (size_t)survey->n_points + 1;
    for (uint32_t i = 0; i < survey->n_sensitivities; i++) {
        points += survey->sensitivities[i].n_points;
    }
    *tables = (struct sweep_tables){0};
    struct table_builder b = {.tradeoff = tradeoff,
                              .survey = survey,
                              .center = &survey->points[tradeoff->balanced],
                              .style = style,
                              .delay_unit = util_time_unit(largest_mean(survey, SURVEY_DELAY)),
                              .work_unit =
                                  util_slot_time_unit(largest_mean(survey, SURVEY_LOST_WORK)),
                              // The change is more precise than the means that it compares.
                              .omits_margins = {[SWEEP_TABLE_CHANGES] = true},
                              .out = tables,
                              .selected = util_calloc(points, sizeof(*b.selected)),
                              .is_accounted = util_calloc(points, sizeof(*b.is_accounted))};
    bool ok = survey_read_conditions(survey, b.center, &b.conditions) == SQLITE_OK &&
              (!survey->is_stepwise || tradeoff_follow_path(survey, &b.path) == SQLITE_OK) &&
              build(&b, points);
    if (ok && style->width > 0 && sweep_tables_find_wide(tables, style, b.omits_margins)) {
        sweep_tables_release(tables);
        ok = build(&b, points);
    }
    free(b.selected);
    free(b.is_accounted);
    return ok;
}

void sweep_tables_release(struct sweep_tables *tables)
{
    for (uint32_t i = 0; i < tables->n; i++) {
        results_text_release(&tables->tables[i].caption);
        results_text_release(&tables->tables[i].cells.cells);
        results_text_release(&tables->tables[i].notes);
    }
    results_text_release(&tables->warnings);
    free(tables->tables);
    *tables = (struct sweep_tables){0};
}
