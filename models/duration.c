// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/duration.h"

#include "models/wide.h"

#include "sim/banned.h"

// Draws for the variation are numbered after those of all possible attempts.
#define VARIATION_DRAW (UINT64_C(1) << 32)

int64_t duration_sample_ns(struct model_world *w, const struct model_attempt *attempt,
                           enum model_stream stream, uint64_t entity, uint64_t row)
{
    const struct model_stage *stage = &w->config->stages[attempt->stage];
    uint64_t draw = stage->rerun_fresh ? attempt->number : 0;
    int64_t ns = world_sample(w, &stage->duration, stream, entity, draw, row);

    if (stage->variation_nano == 0) {
        return ns;
    }
    SIM_ASSERT(ns >= 0);
    SIM_ASSERT(stage->variation_nano <= SIM_LAW_NANO);
    const struct sim_law factors = {.kind = SIM_LAW_UNIFORM,
                                    .a = SIM_LAW_NANO - stage->variation_nano,
                                    .b = SIM_LAW_NANO + stage->variation_nano};
    int64_t factor_nano = world_sample(w, &factors, stream, entity, VARIATION_DRAW + draw, 0);
    ns = (int64_t)wide_muldiv((uint64_t)ns, (uint64_t)factor_nano, SIM_LAW_NANO);
    return ns < SIM_LAW_MAX ? ns : SIM_LAW_MAX;
}
