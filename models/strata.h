// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stratified crash times. The time of a scenario's first fault is a quantile of its distribution,
// and the seed alone determines that quantile. Choosing seeds by it spreads the crashes evenly over
// the job, while each run remains an ordinary run that `recoup run --seed` repeats.
#ifndef RECOUP_MODELS_STRATA_H
#define RECOUP_MODELS_STRATA_H

#include <stdint.h>

#define MODEL_STRATA 40u

// Returns that quantile as a multiple of 2^-32. It is never 0, so 0 can mean "not stratified".
uint32_t model_crash_position(uint64_t seed);

// Returns the quantile of a plain start in a failure history, likewise. Its strata are those of
// the crash in another order, so that an added crash is not early whenever the start is.
// Statistics must treat such runs as not stratified: a failure is met from a small part of one
// stratum, and neighbouring runs do not show how many starts fall into that part by chance.
uint32_t model_history_position(uint64_t seed);

// Returns the seed (0 to 2^63 - 1) of a replication. Each block of MODEL_STRATA replications has
// one crash in each stratum, and any part of a block is spread about evenly. Each seed on its own
// is uniformly distributed, so means are unbiased for any number of replications.
uint64_t model_stratified_seed(uint64_t master_seed, uint32_t replication);

#endif
