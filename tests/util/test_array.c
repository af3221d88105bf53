// SPDX-License-Identifier: GPL-3.0-or-later
#include "check.h"

#include <stdlib.h>

#include "util/array.h"

static void growth_keeps_the_items(void **state)
{
    uint64_t *items = NULL;
    uint32_t capacity = 0;

    (void)state;
    for (uint32_t i = 0; i < 1000; i++) {
        assert_true(UTIL_ARRAY_RESERVE(items, capacity, i + 1));
        items[i] = i;
    }
    assert_u64(capacity, 1024);
    assert_false(UTIL_ARRAY_RESERVE(items, capacity, UINT32_MAX));
    assert_u64(capacity, 1024);
    assert_true(UTIL_ARRAY_RESERVE(items, capacity, 5000));
    assert_u64(capacity, 5000);
    for (uint32_t i = 0; i < 1000; i++) {
        assert_u64(items[i], i);
    }
    free(items);
}

static void rejects_a_size_that_overflows(void **state)
{
    uint64_t *items = NULL;
    size_t capacity = 0;

    (void)state;
    assert_false(UTIL_ARRAY_RESERVE(items, capacity, SIZE_MAX / 8 + 2));
    assert_null(items);
    assert_u64(capacity, 0);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(growth_keeps_the_items),
    cmocka_unit_test(rejects_a_size_that_overflows),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_array", tests);
}
