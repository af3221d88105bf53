// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lines of Flink's configuration that follow from the best point: of the profile flink-1.20
// alone, of axes that are keys of Flink, and only where the runs show that it is clearly
// better.
#include <stdio.h>
#include <string.h>

#include "flink/hazards/catalogue.h"
#include "results/database/statement.h"
#include "results/recommend/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/options.h"
#include "scenarios/loader/sweep/sweep.h"
#include "sim/assert.h"

// The row of the option table when an axis is a key that Flink has; else NULL.
static const struct scenario_option *flink_key(const struct recommend_axis *axis)
{
    const char *key = scenario_flink_key_of_path(axis->path);

    return key != NULL ? scenario_options_find(SCENARIO_SECTION_CONFIG, key) : NULL;
}

// A duration or size as a number; false for all else.
static bool number_of(const struct scenario_option *row, const char *text, int64_t *number)
{
    if (row->type == SCENARIO_DURATION) {
        return scenario_units_flink_duration(text, number) == SCENARIO_UNITS_OK;
    }
    return row->type == SCENARIO_SIZE &&
           scenario_units_flink_size(text, number) == SCENARIO_UNITS_OK;
}

// Flink reads durations as scenario files write them, but for microseconds, which it calls "µs".
static void write_value(const struct scenario_option *row, const char *text, bool sampled,
                        char value[RECOMMEND_TEXT])
{
    int64_t number;
    size_t size;

    (void)snprintf(value, RECOMMEND_TEXT, "%s", text);
    if (!number_of(row, text, &number)) {
        return;
    }
    if (row->type == SCENARIO_DURATION) {
        if (sampled) {
            scenario_units_written_text(number, value);
        } else {
            scenario_units_duration_text(number, value);
        }
        size = strlen(value);
        if (size > 3 && strcmp(value + size - 3, " us") == 0) {
            (void)snprintf(value, RECOMMEND_TEXT, "%lld ns", (long long)number);
        }
    } else {
        scenario_units_size_text(number, value);
    }
}

void recommend_flink_value(const char *key, const char *text, bool is_sampled,
                           char value[RECOMMEND_TEXT])
{
    write_value(scenario_options_find(SCENARIO_SECTION_CONFIG, key), text, is_sampled, value);
}

static bool equals(const struct scenario_option *row, const char *a, const char *b)
{
    int64_t left;
    int64_t right;

    if (a == NULL || b == NULL) {
        return false;
    }
    if (number_of(row, a, &left) && number_of(row, b, &right)) {
        return left == right;
    }
    return strcmp(a, b) == 0;
}

// Whether the best point is clearly better than `other`, in the goal or in what is bounded.
// What may be the same, or is worse, is no reason to change a configuration.
static bool is_better(struct recommendation *r, struct recommend_line *line, uint32_t other)
{
    struct recommend_difference d;

    SIM_ASSERT(r->question != NULL);
    line->reference = other;
    if (survey_flag_point(r->survey, r->points[other].source) != SQLITE_OK ||
        !recommend_compare(r, r->best, other, RECOMMEND_NONE, &d)) {
        return false;
    }
    if (d.clear && d.mean < 0.0) {
        line->because = r->question->goal.text;
        return true;
    }
    for (uint32_t b = 0; line->because == NULL && b < r->question->n_bounds; b++) {
        if (!recommend_compare(r, r->best, other, b, &d)) {
            return false;
        }
        line->because = d.clear && d.mean < 0.0 ? r->question->bounds[b].metric->name : NULL;
    }
    if (line->because == NULL && r->points[r->best].n_unfinished == 0 &&
        r->points[other].n_unfinished > 0) {
        line->because = "risk of an unfinished job"; // which has ruled the other out
    }
    if (line->because == NULL && r->points[other].source->settings[line->axis].flagged != NULL) {
        line->because = "risk of a known issue";
    }
    return true;
}

#define NEAR 0.1 // of an axis' values: how far a sampled point may lie from the one that is wanted

// How far two values lie apart, as a share of the axis' values in their order.
static double apart(const struct recommend_axis *axis, uint32_t a, uint32_t b)
{
    return (double)(a > b ? a - b : b - a) / axis->n_levels;
}

// In a sample no two points share a value: the one that comes nearest to the best point with
// Flink's default on this axis. RECOMMEND_NONE where none is near.
static uint32_t sampled_default(const struct recommendation *r, uint32_t axis,
                                const struct scenario_option *row)
{
    int64_t fallback;
    uint32_t wanted = 0;
    uint32_t found = RECOMMEND_NONE;
    double least = NEAR;

    if (!r->axes[axis].sampled || row->fallback == NULL ||
        !number_of(row, row->fallback, &fallback)) {
        return RECOMMEND_NONE;
    }
    while (wanted < r->axes[axis].n_levels && r->axes[axis].levels[wanted].number < fallback) {
        wanted++;
    }
    for (uint32_t i = 0; i < r->n_points; i++) {
        double farthest = 0;

        for (uint32_t a = 0; a < r->n_axes && farthest < least; a++) {
            uint32_t level = a == axis ? wanted : r->points[r->best].levels[a];
            bool exact = !r->axes[a].sampled && r->points[i].levels[a] != level;
            double distance = exact ? 1 : apart(&r->axes[a], r->points[i].levels[a], level);

            farthest = distance > farthest ? distance : farthest;
        }
        if (i != r->best && farthest < least) {
            least = farthest;
            found = i;
        }
    }
    return found;
}

// Flink's default is what a user has now; where the sweep has no such point, its neighbours tell.
static bool judge_line(struct recommendation *r, struct recommend_line *line,
                       const struct scenario_option *row)
{
    const struct recommend_axis *axis = &r->axes[line->axis];

    for (uint32_t level = 0; level < axis->n_levels; level++) {
        if (equals(row, axis->levels[level].text, row->fallback)) {
            uint32_t other = recommend_point_at(r, r->best, line->axis, level);

            if (other != RECOMMEND_NONE) {
                return is_better(r, line, other);
            }
        }
    }
    uint32_t near = sampled_default(r, line->axis, row);
    if (near != RECOMMEND_NONE) {
        return is_better(r, line, near);
    }
    for (uint32_t i = 0; line->because == NULL && i < r->n_neighbours; i++) {
        if (r->neighbours[i].axis == line->axis && !is_better(r, line, r->neighbours[i].point)) {
            return false;
        }
    }
    // A tuning sweep stops most points early, so the best one may have no neighbour on this axis.
    for (uint32_t i = 0; line->reference == RECOMMEND_NONE && i < r->n_points; i++) {
        uint32_t level = r->points[i].levels[line->axis];

        if (r->survey->tuning > 0 && r->points[i].source - r->survey->points == r->survey->fixed &&
            level != RECOMMEND_NONE && level != r->points[r->best].levels[line->axis]) {
            return is_better(r, line, i);
        }
    }
    return true;
}

bool recommend_find_lines(struct recommendation *r)
{
    const struct recommend_point *best;

    if (r->best == RECOMMEND_NONE || strcmp(r->points[r->best].profile, "flink-1.20") != 0) {
        return true;
    }
    best = &r->points[r->best];
    r->lines = recommend_alloc(r, r->n_axes, sizeof(*r->lines));
    if (r->lines == NULL) {
        return false;
    }
    for (uint32_t axis = 0; axis < r->n_axes; axis++) {
        const struct scenario_option *row = flink_key(&r->axes[axis]);
        struct recommend_line *line = &r->lines[r->n_lines];
        const char *text;

        if (row == NULL || best->levels[axis] == RECOMMEND_NONE) {
            continue;
        }
        r->n_lines++;
        text = r->axes[axis].levels[best->levels[axis]].text;
        line->axis = axis;
        line->fallback = row->fallback;
        line->reference = RECOMMEND_NONE;
        line->is_default = equals(row, text, row->fallback);
        write_value(row, text, r->axes[axis].sampled, line->value);
        line->flagged = best->source->settings[axis].flagged;
        if (!line->is_default && line->flagged == NULL && !judge_line(r, line, row)) {
            return false;
        }
    }
    return true;
}

static bool is_listed(const struct recommendation *r, const char *key)
{
    for (uint32_t i = 0; i < r->n_lines; i++) {
        if (r->lines[i].because != NULL &&
            strcmp(flink_key(&r->axes[r->lines[i].axis])->key, key) == 0) {
            return true;
        }
    }
    for (uint32_t i = 0; i < r->n_companions; i++) {
        if (strcmp(r->companions[i].option.key, key) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_fixes(const struct recommendation *r)
{
    for (uint32_t a = 0; r->lines != NULL && a < r->n_axes; a++) {
        uint32_t level = r->points[r->best].levels[a];

        if (strcmp(r->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) == 0 && level != RECOMMEND_NONE) {
            return strcmp(r->axes[a].levels[level].text, "applied") == 0;
        }
    }
    return false;
}

bool recommend_parse_fix(struct sim_arena *arena, const char *set, struct hazard_option *option)
{
    static const char prefix[] = "config.";
    size_t length = strcspn(set, "=");
    char *path = SIM_ARENA_NEW(arena, char, length + 1);

    *option = (struct hazard_option){0};
    if (path == NULL) {
        return false;
    }
    memcpy(path, set, length);
    path[length] = '\0';
    if (set[length] == '=') {
        option->key = scenario_flink_key_of_path(path);
        // JVM options are not in the option table.
        if (option->key == NULL && strncmp(path, prefix, strlen(prefix)) == 0) {
            option->key = path + strlen(prefix);
        }
        (void)snprintf(option->value, sizeof(option->value), "%s", set + length + 1);
    }
    return true;
}

// Returns false when out of memory.
static bool add_fix(struct recommendation *r, const char *set)
{
    struct hazard_option option;

    if (!recommend_parse_fix(&r->arena, set, &option)) {
        return false;
    }
    if (option.key != NULL && !is_listed(r, option.key)) {
        r->companions[r->n_companions++] = (struct recommend_companion){NULL, option};
    }
    return true;
}

int recommend_find_companions(struct recommendation *r)
{
    struct hazard_report needed = {0};
    struct hazard_overrides fixes = {0};
    int code =
        has_fixes(r) ? recommend_read_origin(r->survey, "$.origin.fixes", &fixes) : SQLITE_OK;

    for (uint32_t i = 0; code == SQLITE_OK && i < r->n_lines; i++) {
        struct recommend_line *line = &r->lines[i];

        if (line->because != NULL) {
            code =
                survey_review_value(&r->review, r->axes[line->axis].path, &line->flagged, &needed);
        }
    }
    r->companions = recommend_alloc(
        r, (size_t)needed.n_findings * HAZARD_OPTIONS_MAX + fixes.n_sets, sizeof(*r->companions));
    code = r->companions == NULL ? SQLITE_NOMEM : code;
    for (uint32_t i = 0; code == SQLITE_OK && i < fixes.n_sets; i++) {
        code = add_fix(r, fixes.sets[i]) ? SQLITE_OK : SQLITE_NOMEM;
    }
    hazard_overrides_release(&fixes);
    for (uint32_t i = 0; code == SQLITE_OK && i < needed.n_findings; i++) {
        const struct hazard_finding *finding = &needed.findings[i];

        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (!is_listed(r, finding->fix.options[k].key)) {
                r->companions[r->n_companions++] =
                    (struct recommend_companion){finding->hazard, finding->fix.options[k]};
            }
        }
    }
    hazard_report_release(&needed);
    return code;
}
