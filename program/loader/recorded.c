// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stages with recorded-parallelism: their total work is the same at every parallelism.
#include "loader/loader.h"
#include "models/wide.h"

struct ratio {
    uint32_t recorded, actual; // subtasks
};

static int64_t saturating_add(int64_t a, int64_t b)
{
    return a > INT64_MAX - b ? INT64_MAX : a + b;
}

static int64_t scale_value(int64_t value, uint64_t times, uint64_t parts)
{
    if ((uint64_t)value / parts >= INT64_MAX / times) {
        return INT64_MAX;
    }
    return (int64_t)wide_muldiv((uint64_t)value, times, parts);
}

// Scales any distribution except a mixture.
static void scale_plain(struct scenario_loader *loader, struct sim_law *law, struct ratio ratio)
{
    law->a = scale_value(law->a, ratio.recorded, ratio.actual);
    if (law->kind == SIM_LAW_UNIFORM || law->kind == SIM_LAW_NORMAL) {
        law->b = scale_value(law->b, ratio.recorded, ratio.actual);
    }
    if (law->kind != SIM_LAW_TRACE && law->kind != SIM_LAW_QUANTILES) {
        return;
    }
    struct sim_law_point *points =
        scenario_allocate_array(&loader->memory, law->count, sizeof(*points));
    for (uint32_t i = 0; i < law->count; i++) {
        points[i] = law->points[i];
        points[i].value = scale_value(points[i].value, ratio.recorded, ratio.actual);
    }
    law->points = points;
}

static void scale(struct scenario_loader *loader, struct sim_law *law, struct ratio ratio)
{
    if (law->kind != SIM_LAW_MIXTURE) {
        scale_plain(loader, law, ratio);
        return;
    }
    struct sim_law *parts = scenario_allocate_array(&loader->memory, law->count, sizeof(*parts));
    for (uint32_t i = 0; i < law->count; i++) {
        parts[i] = law->parts[i];
        scale_plain(loader, &parts[i], ratio);
    }
    law->parts = parts;
}

// Gives each subtask a contiguous range of the recorded ones, as Flink divides key groups.
static void repartition(struct scenario_loader *loader, struct sim_law *law, struct ratio ratio)
{
    struct sim_law_point *points =
        scenario_allocate_array(&loader->memory, ratio.actual, sizeof(*points));
    for (uint64_t at = 0; at < (uint64_t)ratio.recorded * ratio.actual;) {
        uint64_t from = at / ratio.actual;
        uint64_t to = at / ratio.recorded;
        uint64_t from_left = ratio.actual - at % ratio.actual;
        uint64_t to_left = ratio.recorded - at % ratio.recorded;
        uint64_t overlap = from_left < to_left ? from_left : to_left;
        int64_t part = scale_value(law->points[from % law->count].value, overlap, ratio.actual);
        points[to].value = saturating_add(points[to].value, part);
        at += overlap;
    }
    law->points = points;
    law->count = ratio.actual;
}

static void divide(struct scenario_loader *loader, const struct scenario_node *map,
                   const struct model_stage *stage, struct sim_law *law)
{
    struct ratio ratio = {stage->recorded_parallelism, stage->parallelism};
    bool is_per_split = law == &stage->duration && stage->source.present &&
                        stage->source.splits > 0 &&
                        stage->source.assignment == MODEL_ASSIGNMENT_PULL;
    const char *problem = NULL;
    if (law->kind == SIM_LAW_TRACE && !is_per_split) {
        repartition(loader, law, ratio);
    } else {
        scale(loader, law, ratio);
    }
    if (sim_law_check(law, &problem) != 0) {
        scenario_error(loader, map->place,
                       "the recorded work cannot be divided among %u subtasks (%s); use a "
                       "parallelism closer to recorded-parallelism",
                       (unsigned)ratio.actual, problem);
    }
}

void scenario_apply_recorded(struct scenario_loader *loader, const struct scenario_node *map,
                             struct model_stage *stage)
{
    if (stage->is_forward && stage->recorded_parallelism == 0) {
        scenario_error(loader, map->place, "'forward' needs 'recorded-parallelism'; add it");
    }
    if (stage->is_forward && stage->parallelism == 0) {
        stage->parallelism = stage->recorded_parallelism;
    }
    if (loader->n_errors > 0 || stage->recorded_parallelism == 0 || stage->parallelism == 0 ||
        stage->parallelism == stage->recorded_parallelism) {
        return;
    }
    divide(loader, map, stage, &stage->duration);
    if (stage->has_rerun_duration) {
        divide(loader, map, stage, &stage->rerun_duration);
    }
    divide(loader, map, stage, &stage->output);
}
