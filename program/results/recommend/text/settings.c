// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables that compare the settings of one condition.
#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/keys.h"
#include "results/recommend/text/losses.h"
#include "results/recommend/text/parts.h"
#include "util/shown.h"
#include "util/sort.h"

#define GRID_POINTS_MAX 30u
#define FAILING_POINTS_MAX 5u
#define SHORT_ROWS_MAX 5u
#define WARNINGS_MAX 160u // bytes, after which the note names no further value

// --- points and axes -----------------------------------------------------------------------------

static bool is_varied(const struct survey *survey, uint32_t axis)
{
    const struct survey_point *first = NULL;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (tradeoff_is_in_grid(survey, i)) {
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

bool table_is_grouped(const struct survey_axis *axis)
{
    return axis->n_groups > 0 && axis->n_groups < axis->n_values;
}

// The point around which an axis is varied.
static const struct survey_point *center_of(const struct table_builder *b, uint32_t axis)
{
    return &b->survey->points[tradeoff_center(b->tradeoff, axis)];
}

// An axis with many values cannot be held at one of them, so rows average over it.
static bool departs(const struct table_builder *b, const struct survey_point *point, uint32_t axis,
                    uint32_t other)
{
    return other != axis && !table_is_grouped(&b->survey->axes[other]) &&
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
        uint32_t distance = tradeoff_is_in_grid(survey, i) ? 0 : survey->n_axes;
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

// Whether the decision has found more bad outcomes or wrong output in any point of a row.
static bool fails_more(const struct table_builder *b, struct row row)
{
    bool fails = false;
    for (uint32_t i = 0; i < row.n; i++) {
        enum tradeoff_grade grade = b->tradeoff->rows[row.points[i]].grade;
        fails = fails || grade == TRADEOFF_MORE_FAILURES || grade == TRADEOFF_WRONG_OUTPUT;
    }
    return fails;
}

// --- one setting ---------------------------------------------------------------------------------

static const char *group_text(const struct survey_axis *axis, uint32_t group)
{
    return axis->n_groups > 0 ? axis->group_texts[group] : axis->texts[group];
}

// Accounts for the points with a value that fail no more than its row, and warns if it is to blame.
static void note_failures(const struct table_builder *b, uint32_t axis, uint32_t group,
                          struct row row)
{
    const struct survey *survey = b->survey;
    struct results_outcomes shown = table_count_outcomes(row);
    struct results_text *text = &b->out->warnings;
    for (uint32_t i = 0; shown.bad > 0 && i < survey->n_points; i++) {
        if (tradeoff_is_in_grid(survey, i) &&
            group_of(&survey->axes[axis], survey->points[i].values[axis]) == group) {
            b->is_accounted[i] |= results_outcomes_bad_share(&survey->points[i].outcomes) <=
                                  results_outcomes_bad_share(&shown);
        }
    }
    // The default sweep tries harmful values on purpose, and its tables mark them.
    // The answer is about one condition.
    bool is_named =
        b->condition == SURVEY_NONE || b->study->survey->conditions[b->condition].is_own;
    // It begins with the failures of the current setting.
    bool is_told = row.points[0] == survey->current;
    // If all rows fail as often, no value is to blame.
    bool is_worse =
        results_outcomes_bad_share(&shown) > results_outcomes_bad_share(&b->center->outcomes) ||
        b->tradeoff->recommendation.best != SURVEY_NONE;
    if (shown.bad > 0 && fails_more(b, row) && is_worse && text->size < WARNINGS_MAX &&
        !survey->is_stepwise && is_named && !is_told &&
        b->tradeoff->recommendation.blocker == NULL) {
        table_begin_sentence(text);
        results_text_add(text, "With ");
        results_shown(text, survey_axis_title(&survey->axes[axis]));
        results_text_char(text, '=');
        results_shown(text, group_text(&survey->axes[axis], group));
        results_text_add(text, ", ");
        results_outcomes_explain(&shown, text);
        results_text_char(text, '.');
    }
}

static void note_rule(const struct hazard *rule, const struct survey_point *point,
                      struct results_text *notes)
{
    if (rule == NULL || strstr(results_text_string(notes), rule->name) != NULL) {
        return;
    }
    const bool is_heap = rule == hazard_find("HEAP");
    const bool lacks_spare =
        is_heap && !survey_exceeds_heap(point) &&
        !hazard_heap_has_spare(0, point->heap_needed_bytes, point->heap_stated_bytes);
    table_begin_sentence(notes);
    results_text_format(notes, "Avoid: %s (%s).",
                        lacks_spare ? "a change should leave half of the heap free" : rule->title,
                        rule->name);
    if (lacks_spare || (is_heap && survey_exceeds_heap(point))) {
        results_text_format(
            notes, " The first such row needs %s.",
            hazard_heap_words(point->heap_needed_bytes, point->heap_stated_bytes).text);
    }
}

static void describe_verdict(const struct table_builder *b, struct row row,
                             struct results_text *text)
{
    static const char *const words[TRADEOFF_GRADES] = {[TRADEOFF_FLAGGED] = "avoid",
                                                       [TRADEOFF_WRONG_OUTPUT] = "wrong output",
                                                       [TRADEOFF_SLOWS_JOB] = "slows job",
                                                       [TRADEOFF_BEST_GUESS] = "best guess",
                                                       [TRADEOFF_EXCEEDS_BOUND] = "over limit"};
    const char *word = row.n == 1 ? words[b->tradeoff->rows[row.points[0]].grade] : NULL;
    bool misses_bound = false;
    if (word == NULL && fails_more(b, row)) {
        const struct results_outcomes outcomes = table_count_outcomes(row);
        bool is_all_wrong = outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] == outcomes.bad;
        word = is_all_wrong ? words[TRADEOFF_WRONG_OUTPUT] : "fails";
    }
    if (word != NULL) {
        results_text_format(text, "%s %s", text->size > 0 ? "," : "", word);
    }
    for (uint32_t i = 0; i < row.n; i++) {
        misses_bound = misses_bound || survey_misses_bound(&row.survey->points[row.points[i]]);
    }
    if (misses_bound) {
        results_text_add(text, text->size > 0 ? ", misses bound" : " misses bound");
    }
}

static void add_value_row(struct table_builder *b, uint32_t a, uint32_t group, struct row row,
                          struct sweep_table *table)
{
    const struct survey *survey = b->survey;
    const struct survey_axis *axis = &survey->axes[a];
    const struct survey_point *first = &survey->points[row.points[0]];
    const struct hazard *rule = row.n == 1 ? b->tradeoff->rows[row.points[0]].rule : NULL;
    struct results_text rest = {0};
    const struct sweep_recommendation *r = &b->tradeoff->recommendation;
    bool is_recommended = r->best != SURVEY_NONE && !tradeoff_is_given(axis) &&
                          axis->unused == NULL && group_of(axis, b->center->values[a]) == group;
    const bool is_unchanged =
        row.n == 1 && (first->is_current || first->is_fixed || survey->is_stepwise) &&
        survey->current != SURVEY_NONE &&
        group_of(axis, survey->points[survey->current].values[a]) == group;
    // "Current" is the job as written.
    table_describe_marks(!is_unchanged ? NULL : first->is_current ? "current" : "unchanged",
                         is_recommended ? recommendation_label(r, r->best) : NULL, &rest);
    // The choice of an earlier step has the verdict of a later one, which is about another setting.
    if (!is_recommended || !survey->is_stepwise || first == b->center) {
        describe_verdict(b, row, &rest);
    }
    note_rule(rule, first, &table->notes);
    for (uint32_t other = 0; tradeoff_is_in_grid(survey, row.points[0]) && other < survey->n_axes;
         other++) {
        if (departs(b, first, a, other) && first->values[other] != SURVEY_NONE) {
            results_text_format(&rest, ", %s=", survey_axis_title(&survey->axes[other]));
            results_shown(&rest, survey->axes[other].texts[first->values[other]]);
        }
    }
    results_text_add(&rest, tradeoff_is_in_grid(survey, row.points[0]) ? "" : ", no fixes");
    table_add_label(&table->cells, group_text(axis, group), &rest);
    table_add_costs(b, row, table);
}

// A value that a rule rejects has an effect, even if these runs do not show it.
static void note_rejected_values(struct table_builder *b, uint32_t a, struct results_text *notes)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    const struct hazard *rules[SURVEY_GROUPS_MAX + 1] = {NULL};
    for (uint32_t i = 0; i < b->survey->n_points; i++) {
        const uint32_t value = b->survey->points[i].values[a];
        if (value != SURVEY_NONE && tradeoff_rejects_value(b->tradeoff, a, i)) {
            rules[value] = b->tradeoff->rows[i].rule;
        }
    }
    for (uint32_t v = 0; v < axis->n_values; v++) {
        if (rules[v] == NULL) {
            continue;
        }
        results_text_add(notes, v > 0 && rules[v - 1] == rules[v] ? ", " : " Avoid ");
        results_shown(notes, axis->texts[v]);
        if (rules[v + 1] != rules[v]) {
            results_text_format(notes, ": %s (%s).", rules[v]->title, rules[v]->name);
        }
    }
}

// A short table has the user's own value, the chosen one, and its permitted neighbours.
static bool is_skipped(const struct table_builder *b, uint32_t a, uint32_t point)
{
    const struct survey *survey = b->survey;
    const uint32_t value = survey->points[point].values[a];
    if (!table_is_short(b) || survey->axes[a].n_values <= SHORT_ROWS_MAX ||
        survey->current == SURVEY_NONE ||
        value == survey->points[survey->current].values[a]) {
        return false;
    }
    const int distance = abs((int)value - (int)b->center->values[a]);
    return distance > 1 || (distance == 1 && tradeoff_rejects_value(b->tradeoff, a, point));
}

// Appends the notes on an axis. Adds its rows to `table`, unless that is NULL.
static void add_axis(struct table_builder *b, uint32_t a, struct sweep_table *table,
                     struct results_text *notes)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    uint32_t n_groups = axis->n_groups > 0 ? axis->n_groups : axis->n_values;
    if (b->effects[a] <= EFFECT_SMALL) {
        table_note_no_effect(b, a, notes);
    }
    for (uint32_t g = 0; g < n_groups; g++) {
        struct row row = select_row(b, a, g);
        if (row.n == 0) {
            continue;
        }
        if (!b->is_omitted[a]) {
            table_note_slow_failures(b, row, group_text(axis, g), notes);
            note_failures(b, a, g, row);
        }
        if (table != NULL && !is_skipped(b, a, row.points[0])) {
            add_value_row(b, a, g, row, table);
        }
    }
    if (b->is_omitted[a]) {
        note_rejected_values(b, a, notes);
    }
    // The answer explains a flat result, and a grid has no room for general notes.
    const bool has_room = !b->is_brief || table != NULL || b->is_omitted[a];
    const bool is_explained = b->is_brief && axis->is_log_setting && b->condition == SURVEY_NONE &&
                              losses_are_flat(b->tradeoff);
    if (b->effects[a] <= EFFECT_IO && has_room && !is_explained) {
        table_explain_flat(b, a, notes);
    }
    if (has_room) {
        table_note_other_side(b, axis, notes);
    }
    // The first table has the further paths once for all conditions.
    if (b->condition == b->out->tables[0].condition) {
        table_note_with(b, b->survey, a, table_own_point(b->survey), notes);
    }
}

static void add_axis_table(struct table_builder *b, uint32_t a)
{
    struct sweep_table *table = table_begin(b, 1, table_kind_of(b, b->survey));
    struct results_text notes = {0};
    table_add_label(&table->cells, survey_axis_title(&b->survey->axes[a]), NULL);
    table_add_cost_headings(b, table);
    table_describe_other_settings(b, center_of(b, a), a, &table->others);
    add_axis(b, a, table, &notes);
    if (notes.size > 0) {
        table_begin_sentence(&table->notes);
        results_text_add(&table->notes, results_text_string(&notes));
    }
    results_text_release(&notes);
}

static void summarize_axis(const struct table_builder *b, uint32_t a, struct results_text *text)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    const bool is_fixed = (tradeoff_fixed_axes(b->tradeoff) & SURVEY_AXIS(a)) != 0;
    if (b->effects[a] <= EFFECT_SMALL && !is_fixed) {
        table_note_no_effect(b, a, text);
        return;
    }
    results_text_add(text, is_fixed ? "A fix sets " : "Stays at ");
    results_shown(text, axis->texts[b->center->values[a]]);
    // The fixes of a sweep file can also lengthen the interval.
    const bool flushes_sooner =
        is_fixed && strcmp(axis->key, KEY_FLUSH_INTERVAL) == 0 &&
        b->center->values[a] < b->survey->points[b->survey->current].values[a];
    results_text_add(text, flushes_sooner ? ", which keeps hangs after a failover rare."
                                          : ". For the other values, add --verbose.");
}

// A setting without a table of its own has its notes on a line below the last table.
static void add_axis_line(struct table_builder *b, uint32_t a)
{
    struct results_text *lines = &b->out->tables[b->out->n - 1].lines;
    struct results_text notes = {0};
    if (table_is_short(b)) {
        summarize_axis(b, a, &notes);
    } else {
        add_axis(b, a, NULL, &notes);
    }
    if (notes.size > 0) {
        results_shown(lines, survey_axis_title(&b->survey->axes[a]));
        results_text_format(lines, ": %s\n", results_text_string(&notes));
    }
    results_text_release(&notes);
}

// --- whole points --------------------------------------------------------------------------------

// A point stands for those that differ from it only in omitted settings.
static bool is_shown(const struct table_builder *b, uint32_t point)
{
    for (uint32_t a = 0; a < b->survey->n_axes; a++) {
        if (b->is_omitted[a] && b->survey->points[point].values[a] != b->center->values[a]) {
            return false;
        }
    }
    return tradeoff_is_in_grid(b->survey, point);
}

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
    const bool has_change = n > 1 || n_axes > 0 || b->study->objective != NULL;
    // A label is about the whole point, so it must not join the value of one axis.
    struct sweep_table *table =
        table_begin(b, n_axes + 1, has_change ? table_kind_of(b, survey) : SWEEP_TABLE_COSTS);
    for (uint32_t c = 0; c < n_axes; c++) {
        table_add_label(&table->cells, survey_axis_title(&survey->axes[axes[c]]), NULL);
    }
    util_table_add(&table->cells, n_axes > 0 ? "" : "Setting");
    table_add_cost_headings(b, table);
    for (uint32_t i = 0; i < n; i++) {
        const struct row row = {survey, &b->selected[i], 1};
        const struct survey_point *point = &survey->points[b->selected[i]];
        struct results_text rest = {0};
        char value[RESULTS_UNITS_SIZE];
        table_describe_marks(
            b->selected[i] == survey->current ? "current" : NULL,
            survey->n_axes > 0 || survey->n_points > 1
                ? recommendation_label(&b->tradeoff->recommendation, b->selected[i])
                : NULL,
            &rest);
        describe_verdict(b, row, &rest);
        note_rule(b->tradeoff->rows[b->selected[i]].rule, point, &table->notes);
        for (uint32_t c = 0; c < n_axes; c++) {
            uint32_t index = point->values[axes[c]];
            table_add_label(
                &table->cells,
                index != SURVEY_NONE ? survey_value(&survey->axes[axes[c]], index, value) : "-",
                NULL);
        }
        // The only row of a sweep whose settings are all omitted needs no values.
        if (n_axes > 0 || (n == 1 && survey->n_points > 1 && point->is_fixed && rest.size > 0)) {
            table_add_label(&table->cells, rest.size > 0 ? results_text_string(&rest) + 1 : "",
                            NULL);
            results_text_release(&rest);
        } else {
            table_add_label(&table->cells, point->label, &rest);
        }
        table_add_costs(b, row, table);
    }
    return table;
}

static void add_failing_points(struct table_builder *b, const uint32_t *axes, uint32_t n_axes)
{
    const struct survey *survey = b->survey;
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (is_shown(b, i) && survey->points[i].outcomes.bad > 0 && !b->is_accounted[i]) {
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

// A setting needs its rows if the answer changes it, or is about another metric. The answer has
// already reported an unused option.
static bool can_omit(const struct table_builder *b, uint32_t axis)
{
    const struct survey *survey = b->survey;
    const char *key = survey->axes[axis].key;
    const bool is_minor = table_is_short(b) && survey->axes[axis].is_log_setting &&
                          (strcmp(key, KEY_MIN_PAUSE) != 0 || b->effects[axis] <= EFFECT_IO ||
                           losses_are_flat(b->tradeoff));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const bool is_named =
            i == survey->fixed || (b->tradeoff->rows[i].grade == TRADEOFF_BEST_GUESS && !is_minor);
        if (is_named && survey->points[i].values[axis] != b->center->values[axis]) {
            return false;
        }
    }
    return (b->effects[axis] <= EFFECT_SMALL || is_minor) && survey->axes[axis].unused == NULL &&
           survey->axes[axis].n_values <= SURVEY_GROUPS_MAX && !b->style->verbose &&
           b->study->objective == NULL;
}

// Lists the axes that tables show, and marks the omitted ones. Returns the number of the former.
static uint32_t select_axes(struct table_builder *b, uint32_t axes[SCENARIO_SWEEP_AXES_MAX])
{
    uint32_t n = 0;
    for (uint32_t a = 0; a < b->survey->n_axes && n < SCENARIO_SWEEP_AXES_MAX; a++) {
        if (!is_varied(b->survey, a)) {
            continue;
        }
        b->effects[a] = effect_of_axis(b->tradeoff, a);
        b->is_omitted[a] = can_omit(b, a);
        if (!b->is_omitted[a]) {
            axes[n++] = a;
        }
    }
    return n;
}

// Adds one table with all shown points. Returns false if they are too many, or have steps.
static bool add_whole(struct table_builder *b, const uint32_t *axes, uint32_t n_axes)
{
    const struct survey *survey = b->survey;
    uint32_t n = 0;
    if (n_axes == 1 || (n_axes > 1 && survey->is_stepwise)) {
        return false;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (is_shown(b, i)) {
            b->selected[n++] = i;
        }
    }
    util_sort(b->selected, n, sizeof(*b->selected), has_lower_values, survey);
    if (n_axes > 1 && !b->style->verbose && b->study->objective == NULL &&
        table_add_grid(b, (struct row){survey, b->selected, n}, axes, n_axes)) {
        return true;
    }
    if (n_axes > 1 && n > GRID_POINTS_MAX) {
        return false;
    }
    // The answer has the only row, so this table holds just the sentences on the settings.
    if (n_axes == 0 && table_is_short(b) && n == 1) {
        (void)table_begin_with(b, 1, 0, SWEEP_TABLE_COSTS);
    } else {
        (void)add_points(b, n, axes, n_axes);
    }
    return true;
}

void table_add_settings(struct table_builder *b)
{
    uint32_t axes[SCENARIO_SWEEP_AXES_MAX];
    const uint32_t n_axes = select_axes(b, axes);
    const bool is_whole = add_whole(b, axes, n_axes);
    for (uint32_t c = 0; c < n_axes; c++) {
        (is_whole ? add_axis_line : add_axis_table)(b, axes[c]);
    }
    if (!is_whole && !table_is_short(b)) {
        add_failing_points(b, axes, n_axes);
    }
    for (uint32_t a = 0; a < b->survey->n_axes; a++) {
        if (b->is_omitted[a]) {
            add_axis_line(b, a);
        }
    }
}
