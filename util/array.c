// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/array.h"

#include <stdlib.h>
#include <string.h>

#define CAPACITY_MIN 8u

static bool reserve(void *array, size_t *capacity, uint64_t needed, size_t size, size_t limit)
{
    size_t wanted;
    void *items;

    if (needed <= *capacity) {
        return true;
    }
    limit = limit < PTRDIFF_MAX / size ? limit : PTRDIFF_MAX / size;
    if (needed > limit) {
        return false;
    }
    wanted = *capacity == 0 ? CAPACITY_MIN : *capacity * 2;
    if (wanted < needed || wanted > limit) {
        wanted = (size_t)needed;
    }
    // Copied because the caller's pointer has another type than void *.
    memcpy(&items, array, sizeof(items));
    items = realloc(items, wanted * size);
    if (items == NULL) {
        return false;
    }
    memcpy(array, &items, sizeof(items));
    *capacity = wanted;
    return true;
}

bool util_array_reserve(void *array, size_t *capacity, uint64_t needed, size_t size)
{
    return reserve(array, capacity, needed, size, SIZE_MAX);
}

bool util_array_reserve_u32(void *array, uint32_t *capacity, uint64_t needed, size_t size)
{
    size_t wide = *capacity;
    // One less than the maximum, so that a caller's count + 1 never wraps.
    bool reserved = reserve(array, &wide, needed, size, UINT32_MAX - 1);

    *capacity = (uint32_t)wide;
    return reserved;
}
