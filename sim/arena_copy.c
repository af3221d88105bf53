// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saving an arena: its allocations are copied piece by piece to a memory of their own, and back to
// where they were, so that every pointer between them holds again. The blocks of the save are not
// freed before the arena is released, so they still exist at the restore.
#include "sim/arena_copy.h"

#include <stdlib.h>
#include <string.h>

#include "sim/banned.h"

struct piece {
    unsigned char *start;
    size_t bytes;
};

struct sim_arena_copy {
    bool valid;
    unsigned char *cursor; // of the arena, as the next two
    unsigned char *end;
    struct sim_arena_block *current;
    struct piece *pieces;
    size_t n_pieces;
    size_t pieces_limit;
    unsigned char *bytes; // the pieces' content, one behind the other
    size_t n_bytes;
    size_t bytes_limit;
};

void sim_arena__forget(struct sim_arena *arena)
{
    SIM_ASSERT(arena != NULL);
    if (arena->copy != NULL) {
        free(arena->copy->pieces);
        free(arena->copy->bytes);
        free(arena->copy);
        arena->copy = NULL;
    }
}

// By address; there are few.
static void sort_idle(struct sim_arena_idle *idle, uint32_t n)
{
    for (uint32_t i = 1; i < n; i++) {
        struct sim_arena_idle one = idle[i];
        uint32_t k = i;

        while (k > 0 && (uintptr_t)idle[k - 1].start > (uintptr_t)one.start) {
            idle[k] = idle[k - 1];
            k--;
        }
        idle[k] = one;
    }
    SIM_ASSERT(SIM_ERGO(n > 1, (uintptr_t)idle[0].start <= (uintptr_t)idle[n - 1].start));
}

static bool add_piece(struct sim_arena_copy *copy, unsigned char *start, size_t bytes)
{
    SIM_ASSERT(start != NULL);
    SIM_ASSERT(copy->n_pieces <= copy->pieces_limit);
    if (bytes == 0) {
        return true;
    }
    if (copy->n_pieces == copy->pieces_limit) {
        size_t limit = copy->pieces_limit != 0 ? 2 * copy->pieces_limit : 64;
        struct piece *grown = realloc(copy->pieces, limit * sizeof(*grown));

        if (grown == NULL) {
            return false;
        }
        copy->pieces = grown;
        copy->pieces_limit = limit;
    }
    copy->pieces[copy->n_pieces] = (struct piece){start, bytes};
    copy->n_pieces++;
    copy->n_bytes += bytes;
    SIM_ASSERT(copy->n_bytes >= bytes);
    return true;
}

// Adds what is not idle of the bytes from start on.
static bool add_range(struct sim_arena_copy *copy, unsigned char *start, size_t bytes,
                      const struct sim_arena_idle *idle, uint32_t n_idle)
{
    uintptr_t at = (uintptr_t)start;
    uintptr_t end = at + bytes;
    uint32_t low = 0;
    uint32_t high = n_idle;

    while (low < high) { // the first idle range that ends behind the start
        uint32_t middle = low + (high - low) / 2;

        if ((uintptr_t)idle[middle].start + idle[middle].bytes <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    for (; low < n_idle && (uintptr_t)idle[low].start < end; low++) {
        uintptr_t from = (uintptr_t)idle[low].start;

        SIM_ASSERT(from >= at); // idle ranges lie within allocations, and do not overlap
        if (!add_piece(copy, start + (at - (uintptr_t)start), from - at)) {
            return false;
        }
        at = from + idle[low].bytes;
    }
    SIM_ASSERT(at <= end);
    return add_piece(copy, start + (at - (uintptr_t)start), end - at);
}

static bool add_blocks(struct sim_arena *arena, const struct sim_arena_idle *idle, uint32_t n_idle)
{
    struct sim_arena_copy *copy = arena->copy;

    copy->n_pieces = 0;
    copy->n_bytes = 0;
    for (struct sim_arena_block *block = arena->first; block != NULL; block = block->next) {
        unsigned char *payload = sim_arena__payload(block);
        bool last = block == arena->current;

        if (!add_range(copy, payload,
                       last ? (size_t)(arena->cursor - payload) : block->filled_bytes, idle,
                       n_idle)) {
            return false;
        }
        if (last) {
            break;
        }
        block->saved_bytes = block->filled_bytes;
    }
    for (struct sim_arena_block *block = arena->large; block != NULL; block = block->next) {
        block->kept = block->used;
        block->saved_bytes = block->filled_bytes;
        if (block->used &&
            !add_range(copy, sim_arena__payload(block), block->filled_bytes, idle, n_idle)) {
            return false;
        }
    }
    SIM_ASSERT(SIM_ERGO(arena->first != NULL, arena->current != NULL));
    return true;
}

bool sim_arena__fits(const struct sim_arena *arena, uint64_t bytes)
{
    uint64_t copied = arena->copy != NULL ? arena->copy->bytes_limit : 0;
    uint64_t taken = arena->bytes + copied;

    SIM_ASSERT(taken >= copied);
    return arena->bytes_limit == 0 ||
           (taken <= arena->bytes_limit && bytes <= arena->bytes_limit - taken);
}

// Room for the content; false when memory or the arena's bound does not allow it.
static bool make_room(const struct sim_arena *arena)
{
    struct sim_arena_copy *copy = arena->copy;

    if (copy->n_bytes > copy->bytes_limit) {
        size_t unit = copy->n_bytes >= SIM_HUGE_BYTES ? SIM_HUGE_BYTES : SIM_CACHE_LINE;
        size_t wanted = (copy->n_bytes + copy->n_bytes / 8 + unit - 1) & ~(unit - 1);

        free(copy->bytes);
        copy->bytes = NULL;
        copy->bytes_limit = 0;
        copy->bytes = sim_arena__fits(arena, wanted) ? sim_arena__system(wanted, unit) : NULL;
        copy->bytes_limit = copy->bytes != NULL ? wanted : 0;
    }
    return copy->n_bytes <= copy->bytes_limit;
}

int sim_arena_save(struct sim_arena *arena, struct sim_arena_idle *idle, uint32_t n_idle)
{
    struct sim_arena_copy *copy = arena->copy;
    unsigned char *to;

    SIM_ASSERT(SIM_ERGO(n_idle != 0, idle != NULL));
    SIM_ASSERT(SIM_ERGO(arena->first != NULL, arena->cursor != NULL));
    if (copy == NULL) {
        copy = arena->copy = calloc(1, sizeof(*copy));
        if (copy == NULL) {
            return SIM_ENOMEM;
        }
    }
    copy->valid = false;
    sort_idle(idle, n_idle);
    if (!add_blocks(arena, idle, n_idle) || !make_room(arena)) {
        return SIM_ENOMEM;
    }
    to = copy->bytes;
    for (size_t i = 0; i < copy->n_pieces; i++) {
        memcpy(to, copy->pieces[i].start, copy->pieces[i].bytes);
        to += copy->pieces[i].bytes;
    }
    copy->cursor = arena->cursor;
    copy->end = arena->end;
    copy->current = arena->current;
    copy->valid = true;
    return 0;
}

bool sim_arena_restore(struct sim_arena *arena)
{
    const struct sim_arena_copy *copy = arena->copy;
    const unsigned char *from;

    if (copy == NULL || !copy->valid) {
        return false;
    }
    from = copy->bytes;
    for (size_t i = 0; i < copy->n_pieces; i++) {
        memcpy(copy->pieces[i].start, from, copy->pieces[i].bytes);
        from += copy->pieces[i].bytes;
    }
    for (struct sim_arena_block *block = arena->large; block != NULL; block = block->next) {
        block->used = block->kept;
        block->given_back = false;
        block->filled_bytes = block->kept ? block->saved_bytes : 0;
    }
    // A run in between may have filled the blocks differently, and the next save goes by that.
    for (struct sim_arena_block *block = arena->first;
         copy->current != NULL && block != copy->current; block = block->next) {
        block->filled_bytes = block->saved_bytes;
    }
    arena->cursor = copy->cursor;
    arena->end = copy->end;
    arena->current = copy->current;
    SIM_ASSERT(from == copy->bytes + copy->n_bytes);
    return true;
}

uint64_t sim_arena_saved_bytes(const struct sim_arena *arena)
{
    SIM_ASSERT(arena != NULL);
    return arena->copy != NULL && arena->copy->valid ? arena->copy->n_bytes : 0;
}
