// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/bitset.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/error.h"

#include "sim/banned.h"

static uint32_t words_for(uint32_t bits)
{
    return bits / 64u + (bits % 64u != 0 ? 1u : 0u);
}

int bitset_init(struct model_bitset *set, struct sim_arena *arena, uint32_t size)
{
    uint32_t bits = size == 0 ? 1 : size;

    *set = (struct model_bitset){.size = size};
    do {
        uint32_t words = words_for(bits);
        SIM_ALWAYS(set->levels < MODEL_BITSET_LEVELS);
        set->level[set->levels] = SIM_ARENA_NEW(arena, uint64_t, words);
        if (set->level[set->levels] == NULL)
            return SIM_ENOMEM;
        set->bits[set->levels++] = bits;
        bits = words;
    } while (bits > 1);
    SIM_DEBUG_ASSERT(set->levels >= 1);
    return 0;
}

void bitset_add(struct model_bitset *set, uint32_t member)
{
    SIM_DEBUG_ASSERT(member < set->size);
    if (bitset_has(set, member))
        return;
    set->count++;
    for (uint32_t k = 0, at = member; k < set->levels; k++, at /= 64u) {
        uint64_t before = set->level[k][at / 64u];
        set->level[k][at / 64u] = before | UINT64_C(1) << (at % 64u);
        if (before != 0)
            break;
    }
    SIM_DEBUG_ASSERT(bitset_has(set, member));
}

void bitset_remove(struct model_bitset *set, uint32_t member)
{
    SIM_DEBUG_ASSERT(member < set->size);
    if (!bitset_has(set, member))
        return;
    SIM_DEBUG_ASSERT(set->count > 0);
    set->count--;
    for (uint32_t k = 0, at = member; k < set->levels; k++, at /= 64u) {
        set->level[k][at / 64u] &= ~(UINT64_C(1) << (at % 64u));
        if (set->level[k][at / 64u] != 0)
            break;
    }
    SIM_DEBUG_ASSERT(!bitset_has(set, member));
}

void bitset_clear(struct model_bitset *set)
{
    SIM_DEBUG_ASSERT(set->levels >= 1);
    for (uint32_t k = 0; k < set->levels; k++)
        memset(set->level[k], 0, (size_t)words_for(set->bits[k]) * sizeof(uint64_t));
    set->count = 0;
    SIM_DEBUG_ASSERT(bitset_first(set) == MODEL_BITSET_END);
}

bool bitset_has(const struct model_bitset *set, uint32_t member)
{
    SIM_DEBUG_ASSERT(member < set->size);
    return (set->level[0][member / 64u] >> (member % 64u) & 1u) != 0;
}

uint32_t bitset_first(const struct model_bitset *set)
{
    uint32_t at = 0;

    SIM_DEBUG_ASSERT(set->levels >= 1);
    for (uint32_t k = set->levels; k-- > 0;) {
        uint64_t word = set->level[k][at];
        if (word == 0) {
            SIM_DEBUG_ASSERT(k == set->levels - 1);
            return MODEL_BITSET_END;
        }
        at = at * 64u + (uint32_t)__builtin_ctzll(word);
    }
    return at;
}

uint32_t bitset_take(struct model_bitset *set)
{
    uint32_t member = bitset_first(set), at = member;

    SIM_DEBUG_ASSERT(set->count > 0 && member != MODEL_BITSET_END);
    set->count--;
    for (uint32_t k = 0; k < set->levels; k++, at /= 64u) {
        // The lowest member is the lowest bit of its word on every level.
        uint64_t rest = set->level[k][at / 64u] & (set->level[k][at / 64u] - 1);
        set->level[k][at / 64u] = rest;
        if (rest != 0)
            break;
    }
    SIM_DEBUG_ASSERT(!bitset_has(set, member));
    return member;
}

// --- ranges --------------------------------------------------------------------------------------

// The bits of the range at .. end - 1 that are in the same word as `at`.
static uint64_t mask_of(uint64_t at, uint64_t end)
{
    uint64_t from_at = ~UINT64_C(0) << at % 64u;

    return end / 64u > at / 64u ? from_at : from_at & ~(~UINT64_C(0) << end % 64u);
}

static uint64_t next_word(uint64_t at)
{
    return (at / 64u + 1) * 64u;
}

// The compiler's built-in would call its run-time library on some CPUs.
static uint32_t count_bits(uint64_t word)
{
    word -= word >> 1 & UINT64_C(0x5555555555555555);
    word = (word & UINT64_C(0x3333333333333333)) + (word >> 2 & UINT64_C(0x3333333333333333));
    word = (word + (word >> 4)) & UINT64_C(0x0f0f0f0f0f0f0f0f);
    return (uint32_t)(word * UINT64_C(0x0101010101010101) >> 56);
}

static void store_word(struct model_bitset *set, uint32_t index, uint64_t word)
{
    set->count -= count_bits(set->level[0][index]);
    set->count += count_bits(word);
    for (uint32_t k = 0;; k++, index /= 64u) {
        bool was_empty = set->level[k][index] == 0;

        set->level[k][index] = word;
        if (k + 1 == set->levels || was_empty == (word == 0))
            return;
        word = set->level[k + 1][index / 64u] ^ UINT64_C(1) << index % 64u;
    }
}

void bitset_add_range(struct model_bitset *set, uint32_t first, uint32_t count)
{
    uint64_t end = (uint64_t)first + count;

    SIM_ASSERT(end <= set->size);
    for (uint64_t at = first; at < end; at = next_word(at))
        store_word(set, (uint32_t)(at / 64u), set->level[0][at / 64u] | mask_of(at, end));
}

void bitset_remove_range(struct model_bitset *set, uint32_t first, uint32_t count)
{
    uint64_t end = (uint64_t)first + count;

    SIM_ASSERT(end <= set->size);
    for (uint64_t at = first; at < end; at = next_word(at))
        store_word(set, (uint32_t)(at / 64u), set->level[0][at / 64u] & ~mask_of(at, end));
}

uint32_t bitset_count_range(const struct model_bitset *set, uint32_t first, uint32_t count)
{
    uint64_t end = (uint64_t)first + count;
    uint32_t found = 0;

    SIM_ASSERT(end <= set->size);
    for (uint64_t at = first; at < end; at = next_word(at))
        found += count_bits(set->level[0][at / 64u] & mask_of(at, end));
    return found;
}

uint32_t bitset_count_run(const struct model_bitset *set, uint32_t first, uint32_t count)
{
    uint64_t end = (uint64_t)first + count;

    SIM_ASSERT(end <= set->size);
    for (uint64_t at = first; at < end; at = next_word(at)) {
        uint64_t absent = ~set->level[0][at / 64u] & mask_of(at, end);

        if (absent != 0)
            return (uint32_t)(at / 64u * 64u + (uint32_t)__builtin_ctzll(absent) - first);
    }
    return count;
}

uint32_t bitset_next(const struct model_bitset *set, uint32_t from)
{
    SIM_ASSERT(from <= set->size);
    for (uint64_t at = from; at < set->size; at = next_word(at)) {
        const uint64_t present = set->level[0][at / 64u] & mask_of(at, set->size);

        if (present != 0)
            return (uint32_t)(at / 64u * 64u + (uint32_t)__builtin_ctzll(present));
    }
    return MODEL_BITSET_END;
}
