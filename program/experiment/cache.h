// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of earlier runs. A result serves every configuration with the same key that agrees in
// the tracked options which the run used (models/tracked.h).
//
// Processes that are forked after a cache was created share it. It has a fixed size and takes no
// further results when it is full, so that those runs are simulated again.
#ifndef RECOUP_EXPERIMENT_CACHE_H
#define RECOUP_EXPERIMENT_CACHE_H

#include "models/result.h"
#include "models/tracked.h"

struct experiment_cache;

// Reserves less than 4 GiB of addresses, which take memory only when they are used. Returns NULL
// if the system refuses. All functions treat NULL as a cache without room.
struct experiment_cache *experiment_cache_create(uint32_t size_bytes);
// Releases the cache in this process.
void experiment_cache_destroy(struct experiment_cache *cache);
// Removes all results. No other process may use the cache.
void experiment_cache_clear(struct experiment_cache *cache);
// Stores a copy of a result, if there is room.
void experiment_cache_add(struct experiment_cache *cache, struct model_digest key,
                          const struct model_tracked *options, const struct model_result *result);
// Copies a result that serves these options, if there is one. The copy is to be released.
bool experiment_cache_find(const struct experiment_cache *cache, struct model_digest key,
                           const struct model_tracked *options, struct model_result *result);

#endif
