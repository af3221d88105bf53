// SPDX-License-Identifier: GPL-3.0-or-later
//
// util_vsnprintf gives the results of vsnprintf for every size of the buffer.
#include "check.h"

#include <limits.h>
#include <stdio.h>

#include "util/format.h"

#define BUFFER_BYTES 80u

__attribute__((format(printf, 1, 2))) static void compare(const char *format, ...)
{
    for (size_t capacity = 0; capacity < BUFFER_BYTES; capacity++) {
        char expected[BUFFER_BYTES] = "untouched";
        char actual[BUFFER_BYTES] = "untouched";
        va_list arguments;
        va_start(arguments, format);
        int expected_size = vsnprintf(expected, capacity, format, arguments);
        va_end(arguments);
        va_start(arguments, format);
        int actual_size = util_vsnprintf(actual, capacity, format, arguments);
        va_end(arguments);
        assert_int_equal(actual_size, expected_size);
        assert_memory_equal(actual, expected, BUFFER_BYTES);
    }
}

static void equals_the_c_library(void **state)
{
    (void)state;
    compare("%s", "");
    compare("%s.%s:%u", "job", "stages", 0u);
    compare("%d %u %ld %lu", INT_MAX, UINT_MAX, LONG_MAX, ULONG_MAX);
    compare("%s %d %ld", "negative", -1, LONG_MIN);
    compare("%s %5u%% %.*s %lld %.1f", "other", 7u, 2, "abc", 1LL, 0.5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(equals_the_c_library)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
