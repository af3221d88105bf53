// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/definition.h"

#include <string.h>

#include "hazards/catalogue.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "loader/flink_keys.h"
#include "loader/metrics.h"
#include "util/json.h"

const char *database_axis_kind_name(enum scenario_axis_kind kind)
{
    static const char *const names[] = {"text", "ns", "bytes", "count", "nano"};

    return names[kind];
}

static void define_axis(const struct scenario_axis *axis, struct util_json *json)
{
    util_json_object(json);
    util_json_put_string(json, "name", axis->name);
    util_json_put_string(json, "path", axis->path);
    util_json_put_string(json, "kind", database_axis_kind_name(axis->kind));
    util_json_put_string(json, "unit", axis->unit);
    util_json_put_bool(json, "sampled", axis->sampled);
    util_json_put_array(json, "values");
    for (uint32_t i = 0; i < axis->n_values; i++) {
        util_json_string(json, axis->values[i].text);
    }
    util_json_end_array(json);
    util_json_end_object(json);
}

static void define_replications(const struct scenario_replications *replications,
                                struct util_json *json)
{
    util_json_object(json);
    util_json_put_u64(json, "at_least", replications->at_least);
    if (replications->tuning > 0) {
        util_json_put_u64(json, "tuning", replications->tuning);
    }
    if (replications->is_stepwise) {
        util_json_put_bool(json, "one_at_a_time", true);
    }
    if (replications->is_raced) {
        util_json_put_u64(json, "raced_to", replications->at_most);
    }
    if (replications->until) {
        util_json_put_u64(json, "at_most", replications->at_most);
        util_json_put_u64(json, "batch", replications->batch);
        util_json_put_string(json, "metric", replications->metric->name);
        util_json_put_bool(json, "relative", replications->relative);
        util_json_put_i64(json, "half_width", replications->half_width);
        util_json_put_i64(json, "confidence_nano", replications->confidence_nano);
    }
    util_json_end_object(json);
}

static const char *label_of(const struct scenario_sweep *sweep, uint32_t point)
{
    return point != SCENARIO_SWEEP_NO_POINT ? sweep->points[point].label : NULL;
}

int64_t database_sweep_accepted_causes(const struct scenario_sweep *sweep)
{
    struct scenario scenario = {0};
    const uint64_t causes = sweep->n_points > 0 && scenario_point_load(sweep, sweep->points, 1,
                                                                       &scenario) == SCENARIO_OK
                                ? hazard_accepted_causes(&scenario)
                                : 0;

    scenario_release(&scenario);
    return (int64_t)(causes & INT64_MAX);
}

static void define_origin(const struct scenario_sweep *sweep, struct util_json *json)
{
    const int64_t accepted_causes = database_sweep_accepted_causes(sweep);

    util_json_object(json);
    util_json_put_string(json, "scenario", sweep->scenario);
    util_json_put_strings(json, "set", sweep->sets, sweep->n_sets);
    util_json_put_strings(json, "fixes", sweep->fixes, sweep->n_fixes);
    util_json_put_string(json, "key", sweep->current_key);
    if (sweep->identity != NULL) {
        util_json_put_string(json, "identity", sweep->identity);
        util_text_format(json->text, ",\"jobs\":%s", sweep->jobs);
    }
    util_json_put_string(json, "current", label_of(sweep, sweep->current_point));
    util_json_put_string(json, "fixed", label_of(sweep, sweep->fixed_point));
    if (sweep->accepts_duplicates) {
        util_json_put_bool(json, "accepts_duplicates", true);
    }
    if (accepted_causes != 0) {
        util_json_put_i64(json, "accepted_causes", accepted_causes);
    }
    if (sweep->is_advised) {
        util_json_put_bool(json, "advised", true);
    }
    if (sweep->n_fixed_rules > 0) {
        util_json_put_u64(json, "fixed_rules", sweep->n_fixed_rules);
    }
    if (sweep->changes_faults) {
        util_json_put_u64(json, "replaced_faults", sweep->n_replaced_faults);
    }
    if (sweep->parent != NULL) {
        util_json_put_string(json, "parent", sweep->parent);
        util_json_put_string(json, "current_value", sweep->current_value);
        util_json_put_string(json, "fixed_value", sweep->fixed_value);
    }
    util_json_end_object(json);
}

bool database_point_is_in_step(const struct scenario_sweep *sweep, uint32_t center, uint32_t axis,
                               uint32_t point)
{
    const struct scenario_axis *varied = &sweep->axes[axis];

    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        if (a != axis && sweep->points[point].values[a] != sweep->points[center].values[a]) {
            return false;
        }
    }
    return point == center ||
           (!varied->is_condition && strcmp(varied->path, SCENARIO_SWEEP_FIXES_AXIS) != 0);
}

// The gain of a short flush interval shows only once the snapshot pause is short.
bool database_axis_is_tuned_last(const char *path)
{
    const char *key = scenario_flink_key_of_path(path);

    return key != NULL && strcmp(key, KEY_FLUSH_INTERVAL) == 0;
}

uint32_t database_step_axis(uint32_t step, uint32_t n_axes, uint32_t last)
{
    const uint32_t axis = n_axes - 1 - step;

    if (last >= n_axes || axis > last) {
        return axis;
    }
    return axis > 0 ? axis - 1 : last;
}

bool database_point_is_in_first_path(const struct scenario_sweep *sweep, uint32_t point)
{
    const struct scenario_condition *condition = &sweep->conditions[sweep->points[point].condition];
    bool is_included = !sweep->replications.is_stepwise || point == condition->current_point ||
                       point == condition->fixed_point;

    for (uint32_t a = 0; !is_included && a < sweep->n_axes; a++) {
        is_included = database_point_is_in_step(sweep, condition->fixed_point, a, point);
    }
    return is_included;
}

uint32_t database_point_least_runs(const struct scenario_sweep *sweep, uint32_t point)
{
    const struct scenario_condition *condition = &sweep->conditions[sweep->points[point].condition];
    const bool is_start = point == condition->current_point || point == condition->fixed_point;

    return sweep->replications.is_raced && is_start ? sweep->replications.at_most
                                                    : sweep->replications.at_least;
}

uint32_t database_sweep_count_points(const struct scenario_sweep *sweep)
{
    uint32_t n = 0;

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        n += database_point_is_in_first_path(sweep, p) ? 1 : 0;
    }
    return n;
}

void database_sweep_definition(const struct scenario_sweep *sweep, struct util_text *text)
{
    struct util_json json;

    util_json_begin(&json, text);
    util_json_put_string(&json, "name", sweep->name);
    util_json_put_u64(&json, "points", database_sweep_count_points(sweep));
    util_json_put_array(&json, "axes");
    for (uint32_t i = 0; i < sweep->n_axes; i++) {
        define_axis(&sweep->axes[i], &json);
    }
    util_json_end_array(&json);
    util_json_put_string(&json, "where", sweep->where_text);
    util_json_key(&json, "replications");
    define_replications(&sweep->replications, &json);
    util_json_put_string(&json, "random_numbers", scenario_sweep_random_numbers(sweep));
    util_json_put_u64(&json, "seed", sweep->seed);
    util_json_put_i64(&json, "wall_time_ns", sweep->wall_time_ns);
    if (sweep->memory_bytes > 0) {
        util_json_put_i64(&json, "memory_bytes", sweep->memory_bytes);
    }
    util_json_key(&json, "origin");
    define_origin(sweep, &json);
    util_json_end_object(&json);
}

const char *database_axis_title(const char *name, const char *path)
{
    const char *last = strrchr(path, '.');
    const char *start = last;

    if (last == NULL || strchr(last, '-') != NULL || scenario_flink_key_of_path(path) == NULL) {
        return name;
    }
    while (start > path && start[-1] != '.') {
        start--;
    }
    size_t size = (size_t)(last - start);
    bool has_both = strcmp(start, scenario_flink_key_of_path(path)) == 0 &&
                    strncmp(name, start, size) == 0 && name[size] == '-';

    return strcmp(has_both ? name + size + 1 : name, last + 1) == 0 ? start : name;
}
