// SPDX-License-Identifier: GPL-3.0-or-later
//
// What keeps a point from being recommended, however little work it loses.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "database/grid/review.h"
#include "hazards/catalogue.h"
#include "hazards/check.h"
#include "loader/flink_keys.h"
#include "tuning/choice/ranking.h"
#include "util/allocate.h"

bool ranking_is_given(const struct grid_axis *axis)
{
    return axis->is_condition || strcmp(axis->path, SCENARIO_SWEEP_FIXES_AXIS) == 0;
}

bool ranking_is_varied(const struct grid_axis *axis)
{
    return !ranking_is_given(axis) && axis->n_values > 1;
}

bool ranking_is_set(const struct grid *grid, const struct grid_point *point, uint32_t axis)
{
    return !ranking_is_given(&grid->axes[axis]) && point->values[axis] != GRID_NONE &&
           (grid->axes[axis].n_values > 1 || !point->settings[axis].is_current);
}

bool ranking_are_comparable(const struct grid *grid, const struct grid_point *a,
                            const struct grid_point *b)
{
    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        if (ranking_is_given(&grid->axes[axis]) && a->values[axis] != b->values[axis]) {
            return false;
        }
    }
    return true;
}

// Checks one point with each value of an axis.
static void flag_values(const struct grid *grid, uint32_t axis)
{
    bool *is_checked = util_calloc((size_t)grid->axes[axis].n_values + 1, sizeof(*is_checked));
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        const uint32_t value = point->values[axis];
        if (point->n_runs > 0 && value != GRID_NONE && !is_checked[value]) {
            is_checked[value] = true;
            grid_flag_point(grid, point);
        }
    }
    free(is_checked);
}

void ranking_flag_current(const struct grid *grid)
{
    if (grid->fixed == GRID_NONE) {
        return;
    }
    const struct grid_point *fixed = &grid->points[grid->fixed];
    grid_flag_point(grid, fixed);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (fixed->settings[a].flagged != NULL) {
            flag_values(grid, a);
        }
    }
}

// Whether a swept value of the axis has no known issue.
static bool has_sound_value(const struct grid *grid, uint32_t axis)
{
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];
        const struct grid_setting *setting = &point->settings[axis];
        if (point->n_runs > 0 && !point->pending && setting->flagged == NULL &&
            !setting->can_stop_logging) {
            return true;
        }
    }
    return false;
}

// An issue with several options in its fix can show on another axis in each point.
static const struct grid_setting *find_current_issue(const struct grid *grid,
                                                     const struct hazard *rule)
{
    const struct grid_setting *settings = grid->points[grid->fixed].settings;
    for (uint32_t axis = 0; axis < grid->n_axes; axis++) {
        if (settings[axis].flagged == rule) {
            return &settings[axis];
        }
    }
    return NULL;
}

// Whether the job has the known issue of a value anyway, so that it does not separate the values.
static bool shares_issue(const struct grid *grid, const struct grid_setting *setting, uint32_t axis)
{
    const struct hazard *rule = setting->flagged;
    // The current value is unknown. But no advice fixes such an issue, and no value removes it.
    if (grid->fixed == GRID_NONE) {
        return rule->is_manual && rule->is_partial;
    }
    const struct grid_setting *current = find_current_issue(grid, rule);
    // A value that turns a warning into an error would make `lint` fail.
    if (current == NULL || (setting->is_error && !current->is_error)) {
        return false;
    }
    // A sweep of a job begins by fixing what it can. A file that has the fixing value must not
    // come to another answer for lack of that step.
    return grid->adds_current || rule->is_manual || !has_sound_value(grid, axis);
}

static const struct hazard *rule_against_value(const struct grid *grid,
                                               const struct grid_point *point, uint32_t axis)
{
    const struct grid_setting *setting = &point->settings[axis];
    return setting->flagged != NULL && !shares_issue(grid, setting, axis) ? setting->flagged : NULL;
}

// The runs are too few to show the risks of these changes.
static const struct hazard *rule_against_step(const struct grid_setting *setting,
                                              const struct hazard_change *change)
{
    return setting->can_stop_logging ? hazard_find("ZERO-PAUSE") : hazard_rejecting(change, NULL);
}

static const struct hazard *rule_against_change(const struct grid *grid,
                                                const struct grid_point *point, uint32_t axis)
{
    const struct grid_setting *setting = &point->settings[axis];
    const struct grid_point *fixed = grid->fixed != GRID_NONE ? &grid->points[grid->fixed] : NULL;

    if (ranking_is_given(&grid->axes[axis]) ||
        (fixed != NULL && fixed->values[axis] == point->values[axis])) {
        return NULL;
    }
    if (fixed == NULL) {
        return rule_against_step(setting, &(struct hazard_change){0});
    }
    const struct grid_point *unfixed =
        grid->current != GRID_NONE ? &grid->points[grid->current] : fixed;

    return rule_against_step(setting,
                             &(struct hazard_change){.key = grid->axes[axis].key,
                                                     .before = fixed->settings[axis].number,
                                                     .after = setting->number,
                                                     .unfixed = unfixed->settings[axis].number,
                                                     .is_from_advice = grid->is_advised});
}

// The estimate decides, so that no seed does. Without the current values, the row that needs the
// least takes their place.
static const struct hazard *rule_against_heap(const struct grid *grid,
                                              const struct grid_point *point)
{
    if (grid_exceeds_heap(point)) {
        return hazard_find("HEAP");
    }
    if (point->is_current) {
        return NULL;
    }
    uint64_t before_bytes = grid->fixed != GRID_NONE
                                ? grid->points[grid->fixed].heap_estimated_bytes
                                : point->heap_estimated_bytes;

    for (uint32_t i = 0; grid->fixed == GRID_NONE && i < grid->n_points; i++) {
        const struct grid_point *other = &grid->points[i];

        if (other->n_runs > 0 && !other->pending && other->heap_estimated_bytes < before_bytes) {
            before_bytes = other->heap_estimated_bytes;
        }
    }
    return hazard_rejecting(&(struct hazard_change){.heap_before_bytes = before_bytes,
                                                    .heap_after_bytes = point->heap_estimated_bytes,
                                                    .heap_stated_bytes = point->heap_stated_bytes},
                            NULL);
}

const struct hazard *ranking_rejecting_rule(const struct grid *grid, const struct grid_point *point)
{
    const struct hazard *rule = NULL;

    for (uint32_t a = 0; rule == NULL && a < grid->n_axes; a++) {
        rule = rule_against_value(grid, point, a);
    }
    rule = rule != NULL ? rule : rule_against_heap(grid, point);
    for (uint32_t a = 0; rule == NULL && a < grid->n_axes; a++) {
        rule = rule_against_change(grid, point, a);
    }
    return rule;
}

static const struct hazard *rule_against_option(const struct grid_review *base,
                                                const struct grid_review *file, const char *key)
{
    const struct scenario_flink_value before =
        hazard_value(&(struct hazard_check){.context = &base->context}, key);
    const struct scenario_flink_value after =
        hazard_value(&(struct hazard_check){.context = &file->context}, key);
    struct grid_setting setting = {0};

    // The number of a text is 0, and any other number can have several spellings.
    if (before.number == after.number &&
        (after.number != 0 || strcmp(before.text, after.text) == 0)) {
        return NULL;
    }
    grid_review_setting(file, key, &setting);
    if (setting.flagged != NULL) {
        const struct hazard_finding *own = hazard_report_find(&base->report, setting.flagged);

        if (own == NULL || !hazard_finding_is_open(own) ||
            (setting.is_error && own->severity != HAZARD_ERROR)) {
            return setting.flagged;
        }
    }
    return rule_against_step(&setting, &(struct hazard_change){.key = key,
                                                               .before = before.number,
                                                               .after = after.number,
                                                               .unfixed = before.number});
}

const struct hazard *ranking_rule_against_file(const struct scenario *base,
                                               const struct scenario *file)
{
    const struct hazard *rule = NULL;
    struct grid_review before;
    struct grid_review after;

    grid_review_borrow(&before, base);
    grid_review_borrow(&after, file);
    for (uint32_t i = 0; rule == NULL && i < scenario_flink_keys_count(); i++) {
        rule = rule_against_option(&before, &after, scenario_flink_keys_at(i)->option.key);
        rule = rule != NULL && hazard_is_suppressed(&after.context, rule) ? NULL : rule;
    }
    grid_review_release(&before);
    grid_review_release(&after);
    return rule;
}

static bool is_open_in(const struct hazard_report *report, const struct hazard *rule)
{
    const struct hazard_finding *finding = hazard_report_find(report, rule);

    return finding != NULL && hazard_finding_is_open(finding);
}

const struct hazard *ranking_find_new_issue(const struct scenario *base,
                                            const struct scenario *file, bool accepts_duplicates)
{
    const struct hazard_context contexts[] = {hazard_context_of_scenario(base),
                                              hazard_context_of_scenario(file)};
    const struct hazard *accepted =
        accepts_duplicates ? hazard_of_root(MODEL_ROOT_SINK_TWICE) : NULL;
    const struct hazard *rule = NULL;
    struct hazard_report before = {0};
    struct hazard_report planned = {0};
    struct hazard_report after = {0};

    hazard_lint(&contexts[0], &before);
    hazard_plan(&contexts[0], NULL, &planned);
    hazard_lint(&contexts[1], &after);
    for (uint32_t i = 0; rule == NULL && i < after.n_findings; i++) {
        const struct hazard *own = after.findings[i].hazard;

        if (hazard_finding_is_severe(&after.findings[i]) && own != accepted &&
            !is_open_in(&before, own) && !is_open_in(&planned, own)) {
            rule = own;
        }
    }
    hazard_report_release(&before);
    hazard_report_release(&planned);
    hazard_report_release(&after);
    return rule;
}

bool ranking_exceeds_limit(const struct grid *grid, const struct grid_point *point,
                           uint64_t accepted_causes)
{
    if (grid->current == GRID_NONE || grid->points[grid->current].n_runs == 0) {
        return false;
    }
    const uint64_t others = rating_with_duplicates(accepted_causes, false);
    const struct choice_cell before =
        choice_cell_of(ranking_sample(grid, &grid->points[grid->current]), others);
    const struct choice_cell after = choice_cell_of(ranking_sample(grid, point), others);

    return choice_find_added_output(&before, &after, 1) != CHOICE_NONE;
}

// As in `lint`, only the advice can tell whether a fix adds duplicate rows.
int ranking_check_fixes(const struct grid *grid, const struct grid_point *point, bool *are_safe)
{
    int code = SQLITE_OK;

    *are_safe = true;
    for (uint32_t m = 0; code == SQLITE_OK && (m == 0 || m < point->n_members); m++) {
        struct grid_review review;

        code = grid_review_init(&review, grid_unpooled(grid),
                                point->n_members > 0 ? point->members[m] : point);
        *are_safe &= review.restored &&
                     (grid->accepts_duplicates || !hazard_forbids_duplicates(&review.context));
        grid_review_release(&review);
    }
    return code;
}
