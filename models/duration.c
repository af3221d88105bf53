// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/duration.h"

#include "models/wide.h"

#include "sim/banned.h"

// Draws for the variation are numbered after those of all possible attempts.
#define VARIATION_DRAW (UINT64_C(1) << 32)
// An entity after those of all subtasks. With the default seed, this one draws a factor close to 1,
// so a single run has the scenario's own durations.
#define WHOLE_RUN ((UINT64_C(1) << 32) + 615)
// Likewise, this one draws almost the shortest scheduling delay with the default seed.
#define WHOLE_RUN_DELAY ((UINT64_C(1) << 32) + 17049)
#define WHOLE_STAGE (UINT64_C(1) << 32)
#define DEFAULT_SEED 1u
#define ROOT_SCALE 256u // square roots are computed in 1/256

static int64_t draw_factor_nano(struct model_world *w, int64_t variation_nano,
                                enum model_stream stream, uint64_t entity, uint64_t draw)
{
    const struct sim_law factors = {.kind = SIM_LAW_UNIFORM,
                                    .a = SIM_LAW_NANO - variation_nano,
                                    .b = SIM_LAW_NANO + variation_nano};

    SIM_ASSERT(variation_nano >= 0 && variation_nano <= SIM_LAW_NANO);
    return variation_nano > 0 ? world_sample(w, &factors, stream, entity, draw, 0) : SIM_LAW_NANO;
}

static int64_t scale_ns(int64_t ns, int64_t factor_nano)
{
    if (factor_nano == SIM_LAW_NANO) {
        return ns;
    }
    SIM_ASSERT(ns >= 0);
    ns = (int64_t)wide_muldiv((uint64_t)ns, (uint64_t)factor_nano, SIM_LAW_NANO);
    return ns < SIM_LAW_MAX ? ns : SIM_LAW_MAX;
}

// The draws are shifted so that the default seed gets the factor 1, and a single run has the
// scenario's own durations. They remain uniform over the seeds.
static int64_t draw_stage_factor_nano(struct model_world *w, uint32_t stage)
{
    int64_t variation_nano = w->config->stages[stage].run_variation_nano;
    uint64_t drawn, origin;

    if (variation_nano == 0) {
        return SIM_LAW_NANO;
    }
    sim_random_draw(&w->draws, MODEL_STREAM_DURATION, WHOLE_STAGE, stage, &drawn);
    sim_random_peek(DEFAULT_SEED, MODEL_STREAM_DURATION, WHOLE_STAGE, stage, &origin);
    uint64_t position = (drawn - origin + (UINT64_C(1) << 63)) >> 32;
    return SIM_LAW_NANO - variation_nano + (int64_t)((uint64_t)variation_nano * position >> 31);
}

void duration_init(struct model_world *w)
{
    int64_t factor_nano =
        draw_factor_nano(w, w->config->variation_nano, MODEL_STREAM_DURATION, WHOLE_RUN, 0);

    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        w->stages[i].duration_factor_nano = scale_ns(factor_nano, draw_stage_factor_nano(w, i));
        w->stages[i].drawn_factor_nano = w->stages[i].duration_factor_nano;
    }
    // Delays of single subtasks would average out. The master's load holds for a whole run.
    w->scheduling_delay_ns =
        world_sample(w, &w->config->scheduling_delay, MODEL_STREAM_DEPLOY, WHOLE_RUN_DELAY, 0, 0);
}

// Applies the variation of the stage, averaged over `count` durations, and that of the run.
static int64_t vary_ns(struct model_world *w, const struct model_attempt *attempt,
                       enum model_stream stream, uint64_t entity, int64_t ns, uint32_t count)
{
    const struct model_stage *stage = &w->config->stages[attempt->stage];
    uint64_t draw = VARIATION_DRAW + (stage->rerun_fresh ? attempt->number : 0);
    int64_t factor_nano = draw_factor_nano(w, stage->variation_nano, stream, entity, draw);

    if (count > 1) {
        factor_nano = duration_average_ns(factor_nano, SIM_LAW_NANO, count);
    }
    return scale_ns(scale_ns(ns, factor_nano), w->stages[attempt->stage].duration_factor_nano);
}

int64_t duration_sample_ns(struct model_world *w, const struct model_attempt *attempt,
                           enum model_stream stream, uint64_t entity, uint64_t row)
{
    const struct model_stage *stage = &w->config->stages[attempt->stage];
    uint64_t draw = stage->rerun_fresh ? attempt->number : 0;
    const struct sim_law *law = stage->has_rerun_duration && attempt->number > 0
                                    ? &stage->rerun_duration
                                    : &stage->duration;

    return vary_ns(w, attempt, stream, entity, world_sample(w, law, stream, entity, draw, row), 1);
}

// Recorded values are averaged exactly, so that a straggler stays where it is.
static int64_t average_rows_ns(const struct sim_law *trace, uint64_t row, uint32_t count)
{
    struct sim_wide sum_ns = {0, 0};
    uint32_t at = (uint32_t)(row % trace->count);

    for (uint32_t i = 0; i < count; i++, at = at + 1 < trace->count ? at + 1 : 0) {
        sum_ns = sim_wide_add(sum_ns, (uint64_t)trace->points[at].value);
    }
    return (int64_t)sim_wide_quotient(sum_ns, count);
}

int64_t duration_sample_rows_ns(struct model_world *w, const struct model_attempt *attempt,
                                enum model_stream stream, uint64_t entity, uint64_t row,
                                uint32_t count, int64_t mean_ns)
{
    const struct sim_law *law = &w->config->stages[attempt->stage].duration;

    if (count > 1 && law->kind == SIM_LAW_TRACE) {
        return vary_ns(w, attempt, stream, entity, average_rows_ns(law, row, count), count);
    }
    int64_t ns = duration_sample_ns(w, attempt, stream, entity, row);
    return count > 1 ? duration_average_ns(ns, mean_ns, count) : ns;
}

int64_t duration_mean_ns(struct model_world *w, uint32_t stage)
{
    const struct sim_law *law = &w->config->stages[stage].duration;
    bool is_mixture = law->kind == SIM_LAW_MIXTURE;

    for (uint32_t i = 0; i < (is_mixture ? law->count : 1); i++) {
        const struct sim_law *part = is_mixture ? &law->parts[i] : law;

        if (part->kind == SIM_LAW_PARETO && part->b <= 2 * SIM_LAW_NANO) {
            return -1;
        }
    }
    return scale_ns(sim_law_mean_approximate(law), w->stages[stage].duration_factor_nano);
}

// Newton's method, from above.
static uint64_t square_root(uint64_t value)
{
    uint64_t root = UINT64_C(1) << (65 - __builtin_clzll(value)) / 2;

    for (uint64_t next = (root + value / root) / 2; next < root; next = (root + value / root) / 2) {
        root = next;
    }
    return root;
}

int64_t duration_average_ns(int64_t draw_ns, int64_t mean_ns, uint32_t count)
{
    SIM_ASSERT(draw_ns >= 0 && mean_ns >= 0 && count > 0);
    uint64_t root = square_root((uint64_t)count * ROOT_SCALE * ROOT_SCALE);
    uint64_t distance_ns = (uint64_t)(draw_ns > mean_ns ? draw_ns - mean_ns : mean_ns - draw_ns);
    int64_t scaled_ns = (int64_t)wide_muldiv(distance_ns, ROOT_SCALE, root);

    return draw_ns > mean_ns ? mean_ns + scaled_ns : mean_ns - scaled_ns;
}
