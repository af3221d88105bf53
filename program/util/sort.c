// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bottom-up merge sort. Runs are merged in place by rotation.
#include "util/sort.h"

#include <string.h>

#define INSERTION_RUN 8u

struct sort {
    unsigned char *items;
    size_t size;
    util_sort_before *before;
    const void *context;
};

static bool is_before(const struct sort *sort, size_t i, size_t j)
{
    return sort->before(sort->items + i * sort->size, sort->items + j * sort->size, sort->context);
}

// Swaps two ranges of `count` items that do not overlap.
static void swap(const struct sort *sort, size_t i, size_t j, size_t count)
{
    unsigned char *a = sort->items + i * sort->size;
    unsigned char *b = sort->items + j * sort->size;
    size_t bytes = count * sort->size;
    size_t at = 0;

    for (uint64_t word; bytes - at >= sizeof(word); at += sizeof(word)) {
        memcpy(&word, a + at, sizeof(word));
        memcpy(a + at, b + at, sizeof(word));
        memcpy(b + at, &word, sizeof(word));
    }
    for (; at < bytes; at++) {
        unsigned char byte = a[at];

        a[at] = b[at];
        b[at] = byte;
    }
}

// Exchanges the adjacent ranges [first, middle) and [middle, end).
static void rotate(const struct sort *sort, size_t first, size_t middle, size_t end)
{
    size_t left = middle - first;
    size_t right = end - middle;

    while (left > 0 && right > 0) {
        if (left > right) {
            swap(sort, middle - left, middle, right);
            left -= right;
        } else {
            swap(sort, middle - left, middle + right - left, left);
            right -= left;
        }
    }
}

// Where the item at `pivot` belongs in the sorted range [first, end), which does not contain it.
// It stays on its present side of equal items.
static size_t find_position(const struct sort *sort, size_t first, size_t end, size_t pivot)
{
    while (first < end) {
        size_t at = first + (end - first) / 2;

        if (pivot < at ? is_before(sort, at, pivot) : !is_before(sort, pivot, at)) {
            first = at + 1;
        } else {
            end = at;
        }
    }
    return first;
}

// NOLINTNEXTLINE(misc-no-recursion): each level halves the longer run, so depth is logarithmic.
static void merge(const struct sort *sort, size_t first, size_t middle, size_t end)
{
    size_t left = first + (middle - first) / 2;
    size_t right = middle + (end - middle) / 2;

    if (first == middle || middle == end || !is_before(sort, middle, middle - 1)) {
        return;
    }
    if (end - first == 2) {
        swap(sort, first, middle, 1);
        return;
    }
    if (middle - first > end - middle) {
        right = find_position(sort, middle, end, left);
    } else {
        left = find_position(sort, first, middle, right);
    }
    rotate(sort, left, middle, right);
    middle = left + (right - middle);
    merge(sort, first, left, middle);
    merge(sort, middle, right, end);
}

void util_sort(void *items, size_t count, size_t size, util_sort_before *before,
               const void *context)
{
    const struct sort sort = {items, size, before, context};

    for (size_t i = 1; i < count; i++) {
        for (size_t j = i; j % INSERTION_RUN != 0 && is_before(&sort, j, j - 1); j--) {
            swap(&sort, j - 1, j, 1);
        }
    }
    for (size_t run = INSERTION_RUN; run < count; run *= 2) {
        for (size_t middle = run; middle < count; middle += 2 * run) {
            merge(&sort, middle - run, middle, count - middle < run ? count : middle + run);
        }
    }
}

static bool i64_before(const void *a, const void *b, const void *context)
{
    (void)context;
    return *(const int64_t *)a < *(const int64_t *)b;
}

void util_sort_i64(int64_t *values, size_t count)
{
    util_sort(values, count, sizeof(*values), i64_before, NULL);
}
