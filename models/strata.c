// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/strata.h"

#include "models/world.h"
#include "sim/random.h"

#include "sim/banned.h"

// Coprime to MODEL_STRATA, so that a block visits every stratum. Its multiples leave small gaps.
#define STRATUM_STEP 11u
// Coprime too. It spreads the pairs of a crash time and a start over all quarters of both.
#define HISTORY_STEP 13u
// Separates these seeds from the others that are derived from the master seed.
#define PURPOSE_OFFSET (UINT64_C(1) << 40)
#define PURPOSE_CANDIDATES (UINT64_C(1) << 41)

uint32_t model_crash_position(uint64_t seed)
{
    uint64_t draw = 0;
    sim_random_peek(seed, MODEL_STREAM_FAULT, 0, 0, &draw);
    return (uint32_t)(draw >> 32) | 1;
}

uint32_t model_history_position(uint64_t seed)
{
    const uint64_t scaled = (uint64_t)model_crash_position(seed) * MODEL_STRATA;
    const uint64_t stratum = (scaled >> 32) * HISTORY_STEP % MODEL_STRATA;
    return (uint32_t)((stratum << 32 | (scaled & UINT32_MAX)) / MODEL_STRATA);
}

uint64_t model_stratified_seed(uint64_t master_seed, uint32_t replication)
{
    uint64_t offset = 0;
    uint64_t seed = 0;
    sim_seed_derive(master_seed, PURPOSE_OFFSET + replication / MODEL_STRATA, &offset);
    uint64_t stratum = (offset + (uint64_t)replication * STRATUM_STEP) % MODEL_STRATA;
    sim_seed_derive(master_seed, PURPOSE_CANDIDATES + replication, &seed);
    // Rejection sampling, which takes MODEL_STRATA attempts on average.
    for (uint64_t n = 0; (uint64_t)model_crash_position(seed) * MODEL_STRATA >> 32 != stratum;
         n++) {
        sim_seed_derive(seed, n, &seed);
    }
    return seed;
}
