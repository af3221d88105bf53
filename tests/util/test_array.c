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
        UTIL_ARRAY_RESERVE(items, capacity, i + 1);
        items[i] = i;
    }
    assert_u64(capacity, 1024);
    UTIL_ARRAY_RESERVE(items, capacity, 5000);
    assert_u64(capacity, 5000);
    for (uint32_t i = 0; i < 1000; i++) {
        assert_u64(items[i], i);
    }
    free(items);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(growth_keeps_the_items),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "util_array", tests);
}
