// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/array.h"

#include <string.h>

#include "util/allocate.h"

#define CAPACITY_MIN 8u

static void reserve(void *array, size_t *capacity, uint64_t needed, size_t size, size_t limit)
{
    size_t wanted;
    void *items;

    if (needed <= *capacity) {
        return;
    }
    limit = limit < PTRDIFF_MAX / size ? limit : PTRDIFF_MAX / size;
    if (needed > limit) {
        util_out_of_memory();
    }
    wanted = *capacity == 0 ? CAPACITY_MIN : *capacity * 2;
    if (wanted < needed || wanted > limit) {
        wanted = (size_t)needed;
    }
    // Copied because the caller's pointer has another type than void *.
    memcpy(&items, array, sizeof(items));
    items = util_realloc(items, wanted * size);
    memcpy(array, &items, sizeof(items));
    *capacity = wanted;
}

void util_array_reserve(void *array, size_t *capacity, uint64_t needed, size_t size)
{
    reserve(array, capacity, needed, size, SIZE_MAX);
}

void util_array_reserve_u32(void *array, uint32_t *capacity, uint64_t needed, size_t size)
{
    size_t wide = *capacity;
    // One less than the maximum, so that a caller's count + 1 never wraps.
    reserve(array, &wide, needed, size, UINT32_MAX - 1);
    *capacity = (uint32_t)wide;
}
