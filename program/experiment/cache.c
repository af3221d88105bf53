// SPDX-License-Identifier: GPL-3.0-or-later
//
// A hash table that only grows. An entry becomes visible in one atomic step, after it has been
// written. There is no lock, because a worker can be killed at any time.
#define _DEFAULT_SOURCE
#include "experiment/cache.h"

#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>

#include "sim/assert.h"
#include "util/allocate.h"

#define BYTES_PER_BUCKET 8192u

_Static_assert(ATOMIC_INT_LOCK_FREE == 2, "atomics must work between processes");

// Entries are named by their offset from the start of the cache, and 0 is none.
struct experiment_cache {
    uint32_t size_bytes;
    uint32_t n_buckets;
    atomic_uint used_bytes;
    atomic_uint buckets[];
};

// It is followed by the arrays of its result, whose own pointers mean nothing. The texts of the
// findings are static, and so have the same address in every forked process.
struct entry {
    struct model_digest key;
    uint32_t next;
    uint32_t n_losses;
    struct model_tracked options;
    struct model_result result;
};

struct loss { // most stages lose nothing for most causes
    uint64_t index;
    struct model_lost lost;
};

static size_t align(size_t size)
{
    return (size + _Alignof(struct entry) - 1) / _Alignof(struct entry) * _Alignof(struct entry);
}

struct experiment_cache *experiment_cache_create(uint32_t size_bytes)
{
    SIM_ASSERT(size_bytes >= BYTES_PER_BUCKET);
    struct experiment_cache *cache =
        mmap(NULL, size_bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (cache == MAP_FAILED) {
        return NULL;
    }
    cache->size_bytes = size_bytes;
    cache->n_buckets = size_bytes / BYTES_PER_BUCKET;
    experiment_cache_clear(cache);
    return cache;
}

void experiment_cache_destroy(struct experiment_cache *cache)
{
    if (cache != NULL) {
        (void)munmap(cache, cache->size_bytes);
    }
}

void experiment_cache_clear(struct experiment_cache *cache)
{
    if (cache == NULL) {
        return;
    }
    for (uint32_t i = 0; i < cache->n_buckets; i++) {
        atomic_store_explicit(&cache->buckets[i], 0, memory_order_relaxed);
    }
    atomic_store(&cache->used_bytes,
                 (unsigned)align(sizeof(*cache) + cache->n_buckets * sizeof(cache->buckets[0])));
}

// --- adding --------------------------------------------------------------------------------------

// Returns the offset of the room, or 0.
static uint32_t reserve(struct experiment_cache *cache, size_t size)
{
    unsigned offset = atomic_load(&cache->used_bytes);
    do {
        if (size > cache->size_bytes - offset) {
            return 0;
        }
    } while (!atomic_compare_exchange_weak(&cache->used_bytes, &offset, offset + (unsigned)size));
    return offset;
}

// `out` is NULL to count only. Returns the offset after the bytes.
static size_t put(unsigned char *out, size_t offset, const void *bytes, size_t size)
{
    if (out != NULL && size > 0) {
        memcpy(out + offset, bytes, size);
    }
    return offset + size;
}

// Returns the size of the entry. `out` is NULL to find only that.
static size_t write_entry(struct entry *entry, unsigned char *out)
{
    const struct model_result *r = &entry->result;
    size_t at = sizeof(*entry);

    at = put(out, at, r->stage_parallelism, r->n_stages * sizeof(*r->stage_parallelism));
    at = put(out, at, r->failovers, r->n_failovers * sizeof(*r->failovers));
    at = put(out, at, r->fired, r->n_fired * sizeof(*r->fired));
    at = put(out, at, r->findings, r->n_findings * sizeof(*r->findings));
    at = put(out, at, r->history.spared, r->history.n_spared * sizeof(*r->history.spared));
    entry->n_losses = 0;
    for (uint32_t i = 0; i < r->n_stages * MODEL_CAUSE_COUNT; i++) {
        if (r->lost[i].attempts != 0 || r->lost[i].ns != 0) {
            at = put(out, at, &(struct loss){i, r->lost[i]}, sizeof(struct loss));
            entry->n_losses++;
        }
    }
    (void)put(out, 0, entry, sizeof(*entry));
    return align(at);
}

void experiment_cache_add(struct experiment_cache *cache, struct model_digest key,
                          const struct model_tracked *options, const struct model_result *result)
{
    struct entry entry = {.key = key, .options = *options, .result = *result};
    uint32_t offset = cache != NULL ? reserve(cache, write_entry(&entry, NULL)) : 0;
    if (offset == 0) {
        return;
    }
    void *room = (unsigned char *)cache + offset;
    struct entry *stored = room;
    atomic_uint *bucket = &cache->buckets[key.low % cache->n_buckets];
    unsigned first = atomic_load(bucket);

    (void)write_entry(&entry, room);
    do {
        stored->next = first;
    } while (!atomic_compare_exchange_weak(bucket, &first, offset));
}

// --- finding -------------------------------------------------------------------------------------

static void *take(const unsigned char **in, size_t size)
{
    void *copy = size > 0 ? memcpy(util_malloc(size), *in, size) : NULL;
    *in += size;
    return copy;
}

static void read_entry(const struct entry *entry, struct model_result *r)
{
    const unsigned char *in = (const unsigned char *)(entry + 1);

    *r = entry->result;
    r->stage_parallelism = take(&in, r->n_stages * sizeof(*r->stage_parallelism));
    r->failovers = take(&in, r->n_failovers * sizeof(*r->failovers));
    r->fired = take(&in, r->n_fired * sizeof(*r->fired));
    r->findings = take(&in, r->n_findings * sizeof(*r->findings));
    r->history.spared = take(&in, r->history.n_spared * sizeof(*r->history.spared));
    r->lost = util_calloc((size_t)r->n_stages * MODEL_CAUSE_COUNT, sizeof(*r->lost));
    for (uint32_t i = 0; i < entry->n_losses; i++) {
        struct loss loss;
        memcpy(&loss, in + i * sizeof(loss), sizeof(loss));
        r->lost[loss.index] = loss.lost;
    }
}

static bool serves(const struct entry *entry, const struct model_tracked *options)
{
    uint32_t relevant = entry->result.used_options;
    if (options->values[MODEL_OPTION_WORKER_WAIT] > entry->result.sufficient_wait_ns) {
        relevant &= ~MODEL_OPTION_BIT(MODEL_OPTION_WORKER_WAIT);
    }
    return model_tracked_agree(&entry->options, options, relevant);
}

bool experiment_cache_find(const struct experiment_cache *cache, struct model_digest key,
                           const struct model_tracked *options, struct model_result *result)
{
    uint32_t offset = cache != NULL ? atomic_load(&cache->buckets[key.low % cache->n_buckets]) : 0;
    while (offset != 0) {
        const struct entry *entry = (const void *)((const unsigned char *)cache + offset);
        if (model_digest_equals(entry->key, key) && serves(entry, options)) {
            read_entry(entry, result);
            return true;
        }
        offset = entry->next;
    }
    return false;
}
