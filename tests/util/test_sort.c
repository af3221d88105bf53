// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include "util/sort.h"

#define COUNT_MAX 300u

struct item {
    uint32_t key;
    uint32_t position;
    uint32_t check; // makes the size no multiple of eight
};

static bool remainder_before(const void *a, const void *b, const void *context)
{
    uint32_t modulus = *(const uint32_t *)context;

    return ((const struct item *)a)->key % modulus < ((const struct item *)b)->key % modulus;
}

static void check_sort(uint32_t count, uint32_t modulus)
{
    struct item items[COUNT_MAX];
    uint32_t key = count;

    for (uint32_t i = 0; i < count; i++) {
        key = key * 1664525u + 1013904223u;
        items[i] = (struct item){key, i, key ^ i};
    }
    util_sort(items, count, sizeof(*items), remainder_before, &modulus);
    for (uint32_t i = 1; i < count; i++) {
        uint32_t a = items[i - 1].key % modulus;
        uint32_t b = items[i].key % modulus;

        assert_true(a < b || (a == b && items[i - 1].position < items[i].position));
        assert_u64(items[i].check, items[i].key ^ items[i].position);
    }
}

static void sorts_every_length_stably(void **state)
{
    (void)state;
    for (uint32_t count = 0; count <= COUNT_MAX; count++) {
        for (uint32_t modulus = 1; modulus < 1000; modulus *= 3) {
            check_sort(count, modulus);
        }
    }
}

static void sorts_extreme_numbers(void **state)
{
    int64_t values[] = {INT64_MAX, 0, INT64_MIN, -1};
    const int64_t sorted[] = {INT64_MIN, -1, 0, INT64_MAX};

    (void)state;
    util_sort_i64(NULL, 0);
    util_sort_i64(values, 4);
    assert_memory_equal(values, sorted, sizeof(sorted));
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(sorts_every_length_stably),
    cmocka_unit_test(sorts_extreme_numbers),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_sort", tests);
}
