// SPDX-License-Identifier: GPL-3.0-or-later
//
// The role of each axis, and the table of the combinations of values on the condition axes.
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/sweep/parts.h"

#define POLICY_PREFIX "recoup."

bool scenario_path_is_setting(const char *path)
{
    return strcmp(path, SCENARIO_SWEEP_FIXES_AXIS) == 0 ||
           scenario_flink_key_of_path(path) != NULL ||
           strncmp(path, POLICY_PREFIX, strlen(POLICY_PREFIX)) == 0 ||
           scenario_path_option(path) != NULL;
}

void sweep_read_role(struct sweep_reader *reader, struct sweep_axis *axis)
{
    enum { SETTING, CONDITION };
    int64_t role = scenario_path_is_setting(axis->path) ? SETTING : CONDITION;
    (void)sweep_scalar(reader, axis->sampled ? SWEEP_SAMPLED : SWEEP_AXIS, axis->map, "role",
                       &role);
    axis->is_condition = role == CONDITION;
}

// A sample can repeat a value, so its rows are compared by their numbers.
static int64_t identity(const struct sweep_axis *axis, uint32_t value)
{
    if (!axis->is_condition) {
        return 0;
    }
    return axis->sampled && axis->unit != SWEEP_UNIT_TEXT ? axis->values[value].quantity.number
                                                          : value;
}

static bool is_same_condition(const struct sweep_reader *reader, const uint32_t *a,
                              const uint32_t *b)
{
    for (uint32_t i = 0; i < reader->n_axes; i++) {
        if (identity(&reader->axes[i], a[i]) != identity(&reader->axes[i], b[i])) {
            return false;
        }
    }
    return true;
}

// The bucket that holds the condition of `values`, or the empty one where it belongs.
static struct sweep_condition **find_bucket(const struct sweep_reader *reader,
                                            const uint32_t *values)
{
    const struct sweep_conditions *table = &reader->conditions;
    uint64_t hash = 0;
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].is_condition) {
            hash = (hash ^ (hash >> 32)) + (uint64_t)identity(&reader->axes[a], values[a]);
            hash *= UINT64_C(0x9e3779b97f4a7c15);
        }
    }
    uint32_t at = (uint32_t)(hash >> 32) % table->n_buckets;
    while (table->buckets[at] != NULL &&
           !is_same_condition(reader, table->buckets[at]->values, values)) {
        at = (at + 1) % table->n_buckets;
    }
    return &table->buckets[at];
}

static void grow(struct sweep_reader *reader)
{
    struct sweep_conditions *table = &reader->conditions;
    table->n_buckets = table->n_buckets == 0 ? 16 : 2 * table->n_buckets;
    table->buckets = scenario_allocate_array(&reader->loader.memory, table->n_buckets,
                                             sizeof(struct sweep_condition *));
    for (struct sweep_condition *c = table->first; c != NULL; c = c->next) {
        *find_bucket(reader, c->values) = c;
    }
}

struct sweep_condition *sweep_condition_of(struct sweep_reader *reader, const uint32_t *values)
{
    struct sweep_conditions *table = &reader->conditions;
    if (2 * table->count >= table->n_buckets) {
        grow(reader);
    }
    struct sweep_condition **bucket = find_bucket(reader, values);
    if (*bucket == NULL) {
        struct sweep_condition *added = scenario_allocate(&reader->loader.memory, sizeof(*added));
        memcpy(added->values, values, reader->n_axes * sizeof(*values));
        added->index = SCENARIO_SWEEP_NO_POINT;
        *(table->last != NULL ? &table->last->next : &table->first) = added;
        *bucket = table->last = added;
        table->count++;
    }
    return *bucket;
}
