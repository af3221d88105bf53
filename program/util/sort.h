// SPDX-License-Identifier: GPL-3.0-or-later
//
// A stable sort. qsort is banned because its order of equal items depends on the C library.
#ifndef RECOUP_UTIL_SORT_H
#define RECOUP_UTIL_SORT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Returns true if item `a` must come before item `b`, and false for equal items.
typedef bool util_sort_before(const void *a, const void *b, const void *context);

// Sorts `count` items of `size` bytes; equal items keep their order. It allocates nothing and so
// cannot fail. Takes O(n log n) comparisons and O(n log^2 n) swaps. `items` may be NULL if empty.
void util_sort(void *items, size_t count, size_t size, util_sort_before *before,
               const void *context);

// Sorts numbers in ascending order.
void util_sort_i64(int64_t *values, size_t count);

#endif
