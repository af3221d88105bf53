// SPDX-License-Identifier: GPL-3.0-or-later
//
// The results of earlier runs. A result serves every configuration with the same key that agrees in
// the tracked options which the run used (models/tracked.h).
//
// Processes that are forked after a cache was created share it. It has a fixed size and takes no
// further results when it is full, so that those runs are simulated again.
#ifndef RECOUP_CAMPAIGNS_CACHE_H
#define RECOUP_CAMPAIGNS_CACHE_H

#include "models/result.h"
#include "models/tracked.h"

struct campaign_cache;

// Reserves less than 4 GiB of addresses, which take memory only when they are used. Returns NULL
// if the system refuses. All functions treat NULL as a cache without room.
struct campaign_cache *campaign_cache_create(uint32_t size_bytes);
// Releases the cache in this process.
void campaign_cache_destroy(struct campaign_cache *cache);
// Removes all results. No other process may use the cache.
void campaign_cache_clear(struct campaign_cache *cache);
// Stores a copy of a result, if there is room.
void campaign_cache_add(struct campaign_cache *cache, struct model_digest key,
                        const struct model_tracked *options, const struct model_result *result);
// Copies a result that serves these options, if there is one. The copy is to be released.
bool campaign_cache_find(const struct campaign_cache *cache, struct model_digest key,
                         const struct model_tracked *options, struct model_result *result);

#endif
